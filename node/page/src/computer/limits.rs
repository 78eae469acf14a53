//! News about the limits that were reached.

use allod_api::{LimitJson, ListLimits};
use allod_client::ClientError;
use maud::html;

use crate::framework::{NewsContext, NewsItem, Rank, parts::*};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let item = |one: LimitJson| {
        let line = locale()
            .terminal_line(msg!(one.message_id(), name = &one.name))
            .unwrap_or_default();
        NewsItem::new(
            Rank::Waits,
            "limits-title",
            "/settings/check",
            html! { (line) },
        )
        .cause(format!("{} {:?}", one.message_id(), one.name))
        .without_done_button()
    };
    Ok(reader
        .list_first_page(ListLimits::new())
        .await?
        .into_iter()
        .map(item)
        .collect())
}
