//! The checkout of the shop's website.

use std::path::Path;

use allod_api::CheckoutJson;

use super::{
    actors::Actor,
    node::{DemoNode, DemoResult, ensure},
    progress::{DemoProgress, Step},
};

/// The address of the phone's app in the shop's codes. The demo's web shop opens Ana's page instead.
pub const APP: &str = "https://app.example/";
/// The page of the checkout, as the shop's file names it.
pub const PAGE: &str = "https://corner-shop.example/";

/// Sets up the checkout, and checks that the shop's site has its files.
pub(super) fn open(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    progress.begin(Step::Checkout);
    let shop = DemoNode::new(Actor::Shop, folder);
    shop.run(&["admin", "app", APP])?;

    let checkout: CheckoutJson = shop.run_json(&["checkout", "set", PAGE])?;
    ensure(
        !checkout.needs_upload,
        "the shop's site lacks the checkout's files",
    )
}
