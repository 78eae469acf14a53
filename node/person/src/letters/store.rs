//! Keeps each request by letter as one of the person's own records, `request/ID`.
//!
//! Each member is a field of its own, such as `steps.0.letter.subject`, so that `get`, `search` and
//! `export` show readable values.

use std::sync::Arc;

use allod_api::Proceeding;
use allod_app::{
    records::sender::{field_name, field_text, load_fields},
    server::{
        Api, Reply,
        input::{parse_field_path, parse_kind, parse_path},
    },
};
use allod_core::limits::PAGE_MAX;
use allod_formats::json;
use allod_protocol::{
    model::{
        refusal::Refusal,
        value::{Type, Value},
    },
    operations::view,
    step::command::{self, FieldView, Input, Page, SetItem},
};
use itertools::Itertools;
use serde_json::{Value as Json, json};
use tokio::sync::{Mutex, OwnedMutexGuard};

/// Lock held from reading a request to storing what is new, so that two steps or replies can't get
/// the same index.
#[derive(Default)]
struct WriteLock(Arc<Mutex<()>>);

pub async fn lock(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<WriteLock>().0).lock_owned().await
}

/// The address before the street last changed, as one line.
pub async fn former_address(api: &Api) -> Reply<Option<String>> {
    let mut parts = Vec::new();
    let mut halfway = None;
    for field in ["street", "postcode", "city"] {
        let path = parse_field_path(&format!("contact/me/{field}"))?;
        let page = Page {
            limit: PAGE_MAX,
            after: None,
        };
        let Ok(listing) = api.output(view::History { path, page }).await else {
            return Ok(None);
        };

        let mut versions = listing.items;
        versions.sort_by_key(|version| version.version);
        versions.dedup_by_key(|version| field_text(version));

        // The postcode and the city may have been typed a little before or after their street.
        let at = match (halfway, versions.as_slice()) {
            (Some(at), _) => at,
            (None, [.., old, new]) => {
                *halfway.insert(old.at.as_millis().midpoint(new.at.as_millis()))
            }
            (None, _) => return Ok(None),
        };
        let then = versions
            .iter()
            .rfind(|version| version.at.as_millis() <= at)
            .or(versions.first());
        parts.push(then.map(field_text).unwrap_or_default());
    }
    Ok(Some(format!("{}, {} {}", parts[0], parts[1], parts[2])))
}

/// Returns the requests whose ids start with `beginning`. A record that was edited and does not
/// parse is skipped.
pub async fn all(api: &Api, beginning: &str) -> Reply<Vec<Proceeding>> {
    let mut found = Vec::new();
    let kind = parse_kind("request")?;
    for record in api
        .list_all(|page| command::List {
            kind: Some(kind.clone()),
            record: None,
            from: None,
            page,
        })
        .await?
    {
        let id = record.id.trim_start_matches("request/");
        if id.starts_with("r-") && id.starts_with(beginning) {
            let read = read(&load_fields(api, &format!("request/{id}")).await?);
            found.extend(read.filter(|read| read.request == id && !read.steps.is_empty()));
        }
    }
    Ok(found)
}

/// The one request whose id begins like this.
pub async fn named(api: &Api, beginning: &str) -> Reply<Option<Proceeding>> {
    let mut found = all(api, beginning).await?;
    if found.len() > 1 {
        let fits = found.iter().map(|one| &one.request).join(", ");
        return Err(Refusal::Ambiguous {
            beginning: beginning.to_owned(),
            fits,
        }
        .into());
    }
    Ok(found.pop())
}

/// Stores a new request durably.
pub async fn add(api: &Api, proceeding: &Proceeding) -> Reply<()> {
    let mut leaves = Vec::new();
    flatten("", &json!(proceeding), &mut leaves);
    set(api, proceeding, leaves).await
}

/// Stores items of a request's lists durably, all or none. Each is named by its list and its index.
pub async fn write(api: &Api, proceeding: &Proceeding, items: &[(&str, usize)]) -> Reply<()> {
    let whole = json!(proceeding);
    let mut leaves = Vec::new();
    for (list, place) in items {
        flatten(
            &format!("{list}.{place}."),
            &whole[list][place],
            &mut leaves,
        );
    }
    set(api, proceeding, leaves).await
}

/// Removes the members of a list's item except for one, before the item is replaced. [`write`]
/// leaves empty members out, so their former values would stay.
pub async fn clear(
    api: &Api,
    proceeding: &Proceeding,
    (list, place): (&str, usize),
    except: &str,
) -> Reply<()> {
    let mut leaves = Vec::new();
    flatten("", &json!(proceeding)[list][place], &mut leaves);
    for (name, _) in leaves {
        if name != except {
            let path = parse_path(&format!(
                "request/{}/{list}.{place}.{name}",
                proceeding.request
            ))?;
            api.run(command::Remove { path }).await?;
        }
    }
    Ok(())
}

async fn set(api: &Api, proceeding: &Proceeding, leaves: Vec<(String, Json)>) -> Reply<()> {
    let record = format!("request/{}", proceeding.request);
    let mut items = Vec::new();
    for (name, leaf) in leaves {
        let at = format!("{record}/{name}");
        let value = json::infer_scalar(&leaf).map_or_else(
            || json::from_json(Type::List, &leaf),
            |one| Ok(Value::Scalar(one)),
        );
        let input = Input::Typed(value.map_err(|error| Refusal::bad_value(&at, &error))?);
        items.push(SetItem {
            path: parse_field_path(&at)?,
            explicit_type: None,
            schema_type: None,
            input,
        });
    }

    api.run(command::Set {
        items,
        about: Vec::new(),
    })
    .await?;
    Ok(())
}

/// Empty members are left out, and read back as their defaults.
fn flatten(prefix: &str, json: &Json, leaves: &mut Vec<(String, Json)>) {
    match json {
        Json::Object(members) => members
            .iter()
            .for_each(|(name, one)| flatten(&format!("{prefix}{name}."), one, leaves)),
        Json::Array(items) if items.iter().all(Json::is_object) => {
            items
                .iter()
                .enumerate()
                .for_each(|(place, one)| flatten(&format!("{prefix}{place}."), one, leaves));
        }
        Json::Null | Json::Bool(false) => {}
        _ if *json == "" || *json == 0 => {}
        _ => leaves.push((prefix.trim_end_matches('.').to_owned(), json.clone())),
    }
}

fn read(fields: &[FieldView]) -> Option<Proceeding> {
    let mut whole = Json::Null;
    for field in fields {
        let mut slot = &mut whole;
        for part in field_name(field).split('.') {
            let place = part.parse::<u8>().ok().map(usize::from);
            if slot.is_null() {
                *slot = if place.is_some() {
                    json!([])
                } else {
                    json!({})
                };
            }

            slot = match place {
                Some(place) => {
                    let items = slot.as_array_mut()?;
                    items.resize(items.len().max(place + 1), Json::Null);
                    &mut items[place]
                }
                None => slot.as_object_mut()?.entry(part).or_insert(Json::Null),
            };
        }
        *slot = json::to_json(&field.value);
    }
    serde_json::from_value(whole).ok()
}
