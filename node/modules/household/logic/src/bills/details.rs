//! The customer number, the issuer's addresses and the other [`Details`] that a document prints.

use allod_formats::import::document::Details;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_protocol::model::value::{Date, Decimal};

use allod_bills::document::Document;

/// Loads the details of a document from its record.
pub async fn load_details(api: &Api, document: &Document) -> Reply<Details> {
    let record = document.record_path();
    with_index(api, move |index| {
        let field = |name: &str| index.field_text(&record, name);
        Details {
            customer_number: field("customer_number"),
            author_address: field("author_address"),
            author_email: field("author_email"),
            yearly_kwh: field("yearly_kwh").and_then(|kwh| Decimal::parse(&kwh)),
            renews_on: field("renews_on").and_then(|day| Date::parse(&day)),
        }
    })
    .await
}
