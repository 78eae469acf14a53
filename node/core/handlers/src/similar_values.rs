//! Finds values that the person typed under another name than the one that an ask uses.
//!
//! An example is `contact/moi/telephone` when `contact/me/phone` is empty. Only values typed by
//! hand count, since a number in the address book is somebody else's.

use allod_api::AlikeJson;
use allod_messages::fields::ALSO_ME;
use allod_protocol::{
    model::{
        path::{FieldPath, Path, Selector},
        schema::Schema,
    },
    record::SOURCE_TYPED,
    step::command::{self, AskView, FieldView, Page},
};
use allod_text::json;

use crate::server::{Api, Reply};

/// Records are searched in pages of this size, up to [`PAGES_MAX`] pages.
const PAGE_SIZE: usize = 500;
const PAGES_MAX: usize = 20;
/// The most fields whose source is checked.
const CANDIDATES_MAX: usize = 64;
/// A field that every imported vCard has.
const VCARD_FIELD: &str = "vcard_version";

/// Finds a similar value, if there is one, for each field of an open ask to us that has no value.
pub async fn find(api: &Api, ask: &AskView, values: &[FieldView]) -> Reply<Vec<AlikeJson>> {
    let mut found = Vec::new();
    for (selector, _) in &ask.selectors {
        let has_value = values
            .iter()
            .any(|value| value.selector.as_ref() == Some(selector));
        if !has_value && let Selector::Field(missing) = selector {
            found.extend(find_best(api, missing).await?);
        }
    }
    Ok(found)
}

/// Finds the hand-typed value that most likely stands for the `missing` field.
async fn find_best(api: &Api, missing: &FieldPath) -> Reply<Option<AlikeJson>> {
    let candidates = find_candidates(api, missing).await?;
    if candidates.is_empty() {
        return Ok(None);
    }

    let fields = api.output(command::Get::new(candidates, None)).await?;
    let is_empty = |field: &FieldView| field.value.to_string().trim().is_empty();
    let best = fields
        .iter()
        .filter(|field| field.source == SOURCE_TYPED && !is_empty(field))
        .min_by_key(|field| distance(field, missing));

    Ok(best.map(|best| AlikeJson {
        selector: missing.to_string(),
        path: best.path.clone(),
        value: json::to_json(&best.value),
        r#type: best.value.value_type().into(),
    }))
}

/// Ranks a candidate: the same record is closest, then another record about the person.
fn distance(candidate: &FieldView, missing: &FieldPath) -> u8 {
    match candidate.path.parse::<FieldPath>() {
        Ok(path) if path.record == missing.record => 0,
        Ok(path) if ALSO_ME.contains(&path.record.id.as_str()) => 1,
        _ => 2,
    }
}

/// Returns the fields that mean the same as `missing`, in records of the same kind.
async fn find_candidates(api: &Api, missing: &FieldPath) -> Reply<Vec<Path>> {
    let kind = &missing.record.kind;
    let Some(schema) = Schema::for_kind(kind) else {
        return Ok(Vec::new());
    };

    let mut candidates = Vec::new();
    let mut after = None;
    for _ in 0..PAGES_MAX {
        let page = Page {
            limit: PAGE_SIZE,
            after,
        };
        let list = command::List {
            kind: Some(kind.clone()),
            record: None,
            from: None,
            page,
        };
        let listing = api.output(list).await?;

        for record in &listing.items {
            let is_imported_card = record.fields.iter().any(|field| field == VCARD_FIELD);
            if is_imported_card {
                continue;
            }
            for field in &record.fields {
                if let Ok(path) = format!("{}/{field}", record.id).parse::<FieldPath>()
                    && path != *missing
                    && schema.is_name_or_alias(&missing.field, &path.field)
                {
                    candidates.push(Path::Field(path));
                }
            }
        }

        after = listing.next;
        if after.is_none() || candidates.len() >= CANDIDATES_MAX {
            break;
        }
    }

    candidates.truncate(CANDIDATES_MAX);
    Ok(candidates)
}
