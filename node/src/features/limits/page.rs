//! The news of the limits that were reached.

use maud::html;

use super::routes::LimitJson;
use crate::{
    client::{ClientError, Url},
    messages::Facts,
    page::{Item, Rank, Reader},
};

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let locale = &reader.locale;
    let item = |one: LimitJson| {
        let line = locale.terminal(one.message(), &Facts::none().text("name", &one.name)).unwrap_or_default();
        Item::new(Rank::Waits, locale.word("limits-title"), "/settings/check".to_owned(), html! { (line) })
    };
    Ok(reader.items(&Url::new("/v1/limits")).await?.into_iter().map(item).collect())
}
