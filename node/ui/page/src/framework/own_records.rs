//! Fetches the user's own records for several screens.

use std::time::Duration;

use allod_api::{FieldJson, ReadHistory, SetFields, SetItemJson, Text};
use allod_client::JsonRequest;
use allod_messages::fields::{self, ME};
use maud::html;

use super::{
    context::PageContext, frame::Tab, navigation::record_path, page_error::PageError, parts::*,
};

/// How many versions of a value are read.
const VERSIONS_MAX: usize = 50;
/// How long a page waits for the search index.
const INDEX_TIMEOUT: Duration = Duration::from_secs(2);

/// Calls a route that needs the search index. If the index is still being built, after unlocking or
/// a large import, returns a waiting screen instead.
pub async fn call_with_index<R: JsonRequest>(
    context: &PageContext,
    request: R,
) -> Result<R::Answer, PageError> {
    if let Some(result) = context
        .with_timeout(INDEX_TIMEOUT, context.call(request))
        .await
    {
        return result;
    }

    let content = html! {
        (heading("page-data-reading", "page-data-reading-how"))
        div.actions data-wait {
            (button_to(context.current_uri.to_string(), "page-look-again"))
            (link_to(record_path(ME), "page-about-me"))
        }
    };
    let waiting_screen = context
        .screen(Tab::Data, "page-place-data")
        .response(content);
    Err(waiting_screen.into())
}

/// Fetches the fields of the person's own contact record, in the schema's order. There are none if
/// it does not exist.
pub async fn load_own_details(context: &PageContext) -> Result<Vec<FieldJson>, PageError> {
    Ok(fields::in_schema_order(
        &context.load_fields_or_empty(ME).await?,
    ))
}

/// The text of the field `name` among the person's own details, which is empty if it is missing.
pub fn own_detail<'c>(details: &'c [FieldJson], name: &str) -> &'c str {
    let path = format!("{ME}/{name}");
    details
        .iter()
        .find(|field| field.path == path)
        .map_or("", |field| field.value.as_text())
}

/// Builds the request that sets one field of the person's own contact record.
pub fn set_own_detail_request(name: &str, value: &str) -> SetFields {
    SetFields::new(vec![SetItemJson::new(format!("{ME}/{name}"), value)])
}

/// Loads a field's values, or only the current one if its history can't be read.
pub async fn load_versions(
    context: &PageContext,
    field: &FieldJson,
) -> Result<Vec<FieldJson>, PageError> {
    if field.version < 2 {
        return Ok(vec![field.clone()]);
    }

    let request = ReadHistory::new(&field.path).limit(VERSIONS_MAX);
    let versions = context.call_optional(request).await?;
    Ok(versions.map_or_else(|| vec![field.clone()], |versions| versions.items))
}
