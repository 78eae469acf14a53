//! Fetches the user's own records for several screens.

use allod_api::{FieldJson, SetFields, SetItemJson, Text};
use allod_client::JsonRequest;
use allod_messages::fields::{self, ME};
use maud::html;

use super::{
    context::PageContext,
    frame::{PageError, Tab},
    parts::*,
    places::record_path,
};

/// How long a page waits for the search index.
const INDEX_AWAITED: std::time::Duration = std::time::Duration::from_secs(2);

/// Calls a route that needs the search index. If the index is still being built, after unlocking or
/// a large import, returns a waiting screen instead.
pub async fn indexed<R: JsonRequest>(
    context: &PageContext,
    request: R,
) -> Result<R::Answer, PageError> {
    context
        .within(INDEX_AWAITED, context.call(request))
        .await
        .unwrap_or_else(|| {
            let content = html! {
                (heading("page-data-reading", "page-data-reading-how"))
                div.actions data-wait {
                    (button_to(context.here.to_string(), "page-look-again"))
                    (link_to(record_path(ME), "page-about-me"))
                }
            };
            Err(context
                .screen(Tab::Data, "page-place-data")
                .response(content)
                .into())
        })
}

/// The person's own details, by field name; empty where there are none.
pub async fn own_details(context: &PageContext) -> Result<Vec<FieldJson>, PageError> {
    Ok(fields::in_schema_order(&context.fields_or_none(ME).await?))
}

/// The text of one of those details, which is empty if it is missing.
pub fn own_detail<'c>(card: &'c [FieldJson], name: &str) -> &'c str {
    card.iter()
        .find(|field| field.path == format!("{ME}/{name}"))
        .map_or("", |field| field.value.as_text())
}

pub fn set_own_detail(name: &str, value: &str) -> SetFields {
    SetFields::new(vec![SetItemJson::new(format!("{ME}/{name}"), value)])
}
