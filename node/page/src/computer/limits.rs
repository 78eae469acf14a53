//! News about the limits that were reached.

use allod_api::{LimitJson, ListLimits};
use allod_client::ClientError;
use maud::html;

use crate::framework::{Item, Rank, Reader, parts::*};

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let item = |one: LimitJson| {
        let line = locale()
            .terminal_line(msg!(one.message_id(), name = &one.name))
            .unwrap_or_default();
        Item::new(
            Rank::Waits,
            "limits-title",
            "/settings/check",
            html! { (line) },
        )
        .cause(format!("{} {:?}", one.message_id(), one.name))
        .lasting()
    };
    Ok(reader
        .items(ListLimits::new())
        .await?
        .into_iter()
        .map(item)
        .collect())
}
