//! News about the limits that were reached.

use allod_api::{LimitJson, ListLimits};
use allod_client::ClientError;
use maud::ToHtml;

use crate::framework::{NewsContext, NewsItem, Rank, parts::*};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let limits = reader.list_first_page(ListLimits::new()).await?;
    Ok(limits.iter().map(limit_item).collect())
}

fn limit_item(limit: &LimitJson) -> NewsItem {
    let line = locale()
        .terminal_line(msg!(limit.message_id(), name = &limit.name))
        .unwrap_or_default();
    NewsItem::new(
        Rank::Waits,
        "limits-title",
        "/settings/check",
        line.to_html(),
    )
    .icon(Icon::Warning)
    .cause(format!("{} {:?}", limit.message_id(), limit.name))
    .without_done_button()
}
