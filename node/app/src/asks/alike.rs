//! Finds values that the person typed under another name than the one that an ask uses.
//!
//! An example is `contact/moi/telephone` when `contact/me/phone` is empty. Only values typed by
//! hand count, since a number in the address book is somebody else's.

use allod_api::AlikeJson;
use allod_formats::json;
use allod_messages::things::ALSO_ME;
use allod_protocol::{
    model::{
        path::{FieldPath, Path, Selector},
        schema::Schema,
    },
    record::SOURCE_TYPED,
    step::command::{self, AskView, FieldView, Page},
};

use crate::server::{Api, Reply};

/// Records are searched in pages of this size, up to [`PAGES_MAX`] pages.
const PAGE: usize = 500;
const PAGES_MAX: usize = 20;
/// The most fields whose source is checked.
const CANDIDATES_MAX: usize = 64;
/// A field that every imported vCard has.
const CARD: &str = "vcard_version";

/// Finds a similar value, if there is one, for each field of an open ask to us that has no value.
pub async fn find(api: &Api, ask: &AskView, values: &[FieldView]) -> Reply<Vec<AlikeJson>> {
    let has_value = |selector: &Selector| {
        values
            .iter()
            .any(|value| value.selector.as_ref() == Some(selector))
    };
    let mut found = Vec::new();
    for (selector, _) in ask
        .selectors
        .iter()
        .filter(|(selector, _)| !has_value(selector))
    {
        let Selector::Field(field) = selector else {
            continue;
        };

        let candidates = candidates(api, field).await?;
        if candidates.is_empty() {
            continue;
        }

        let fields = api.output(command::Get::new(candidates, None)).await?;
        let is_empty = |field: &FieldView| field.value.to_string().trim().is_empty();
        let typed = fields
            .iter()
            .filter(|field| field.source == SOURCE_TYPED && !is_empty(field));
        let best = typed.min_by_key(|alike| match alike.path.parse::<FieldPath>() {
            Ok(alike) if alike.record == field.record => 0,
            Ok(alike) if ALSO_ME.contains(&alike.record.id.as_str()) => 1,
            _ => 2,
        });

        found.extend(best.map(|best| AlikeJson {
            selector: field.to_string(),
            path: best.path.clone(),
            value: json::to_json(&best.value),
            r#type: best.value.kind_of().into(),
        }));
    }
    Ok(found)
}

/// Returns the fields that mean the same as `wanted`, in records of the same kind.
async fn candidates(api: &Api, wanted: &FieldPath) -> Reply<Vec<Path>> {
    let kind = &wanted.record.kind;
    let Some(schema) = Schema::of(kind) else {
        return Ok(Vec::new());
    };

    let mut candidates = Vec::new();
    let mut after = None;
    for _ in 0..PAGES_MAX {
        let page = Page { limit: PAGE, after };
        let list = command::List {
            kind: Some(kind.clone()),
            record: None,
            from: None,
            page,
        };
        let listing = api.output(list).await?;
        for record in listing
            .items
            .iter()
            .filter(|record| !record.fields.iter().any(|field| field == CARD))
        {
            let paths = record
                .fields
                .iter()
                .filter_map(|field| format!("{}/{field}", record.id).parse::<FieldPath>().ok());
            let alike =
                paths.filter(|path| path != wanted && schema.is_called(&wanted.field, &path.field));
            candidates.extend(alike.map(Path::Field));
        }

        after = listing.next;
        if after.is_none() || candidates.len() >= CANDIDATES_MAX {
            break;
        }
    }

    candidates.truncate(CANDIDATES_MAX);
    Ok(candidates)
}
