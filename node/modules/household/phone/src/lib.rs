//! The household's screens on a phone: the invoices that connected companies send. A computer's
//! screens use [`invoices`] and [`transfer`] too.

#[macro_use]
extern crate allod_messages;

pub mod invoices;
mod screens;
pub mod transfer;

use allod_interface::Interface;
use allod_messages::Catalogue;
use allod_page::framework::{
    NewsContext, PageContext, ReplaceableScreen, Routes, Screens, Tab,
    module::Added,
    news::NewsSource,
    parts::{Icon, Row},
};
use axum::response::Response;

/// The sentences of these screens.
pub const CATALOGUE: Catalogue = catalogue!["bills", "gifts"];

/// The place of the bills.
pub const BILLS_TAB: Tab = Tab::Added("/documents", "documents-place", Icon::Bill);

/// The household's interface on a phone.
#[allow(
    clippy::needless_update,
    reason = "only WebAssembly has no further fields"
)]
pub static INTERFACE: Interface = Interface {
    screens: &Bills,
    catalogues: &[CATALOGUE],
    ..Interface::NONE
};

struct Bills;

impl Screens for Bills {
    fn routes(&self) -> Routes {
        screens::routes()
    }

    fn tabs(&self, _: bool) -> &'static [Tab] {
        &[BILLS_TAB]
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        vec![Box::pin(screens::news(reader))]
    }

    fn replacement<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> Added<'c, Option<Response>> {
        Box::pin(async move {
            let ReplaceableScreen::Record(record) = screen else {
                return Ok(None);
            };
            let path = screens::screen_of(context, record).await?;
            Ok(path.map(|path| context.redirect_keeping_message(path)))
        })
    }

    fn gift_rows<'c>(
        &self,
        context: &'c PageContext,
        kind: &'c str,
    ) -> Added<'c, Vec<(String, Row)>> {
        Box::pin(invoices::gift_rows(context, kind))
    }
}
