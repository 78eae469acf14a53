//! The person's own records, as several screens fetch and summarise them.

use maud::html;
use serde_json::Value;

use super::{
    auth::Guest,
    frame::{Room, Trouble},
    json::items,
    locale::Speech,
    places::record_path,
    things,
    things::ME,
};
use crate::client::Url;

/// How long a page waits for the search index.
const INDEX_AWAITED: std::time::Duration = std::time::Duration::from_secs(2);

/// Asks the search index. After unlocking or a large import it is still being filled, and a page says so instead.
pub async fn indexed(guest: &Guest, url: &Url) -> Result<Value, Trouble> {
    tokio::time::timeout(INDEX_AWAITED, guest.get(url)).await.unwrap_or_else(|_| {
        let speech = &guest.speech;
        let content = html! {
            div.top { h1 { (speech.word("page-data-reading")) } p.lead { (speech.word("page-data-reading-how")) } }
            div.actions data-wait { a.button href=(guest.here.to_string()) { (speech.word("page-look-again")) } a href=(record_path(ME)) { (speech.word("page-about-me")) } }
        };
        Err(guest.screen(Room::Data, &speech.text("page-place-data", []), &content).into())
    })
}

/// What stands beside its name: an amount with its day, or how to reach a person.
pub fn beside(speech: &Speech, fields: &Value) -> String {
    let one = |name: &str| things::value(speech, &fields[name]);
    let amount = if fields["unit"].is_null() { things::money(speech, &fields["amount"]) } else { one("amount") };
    let amount = format!("{amount}\u{a0}{}{}", one("currency"), one("unit")).trim().to_owned();
    let parts = [amount, one("date"), one("phone"), one("city")];
    parts.into_iter().filter(|part| !part.is_empty()).take(3).collect::<Vec<_>>().join(", ")
}

/// The person's own details, by field name; empty where there are none.
pub async fn own_details(guest: &Guest) -> Result<Vec<Value>, Trouble> {
    Ok(things::in_order(items(&guest.get_or_null(&Url::new("/v1/fields").with("path", ME)).await?)))
}
