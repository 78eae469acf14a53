//! Tests of what a web shop publishes for its checkout: the files, the script and the WordPress
//! plugin. The forms and servers that they use are in `tests/checkout`.

mod files;
mod script;
mod woocommerce;
mod wordpress;

use allod_harness::{BackgroundCommand, Node, World};

use crate::shop::counter_codes::relay_of;

/// No node asks a name server for this host.
const PAGE: &str = "https://shop.localhost/checkout/";

/// A shop that has what a checkout needs, and its relay.
fn shop_with_app(world: &World, app: &str) -> (Node, BackgroundCommand) {
    let shop = world.company("shop");
    let (relay, _) = relay_of(world, &shop);
    shop.run(&format!("admin app {app}"));
    (shop, relay)
}
