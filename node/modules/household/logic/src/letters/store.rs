//! Stores each request by letter as one of the person's own records, `request/ID`.
//!
//! Each member is a field of its own, such as `steps.0.letter.subject`, so that `get`,
//! `data search` and `export` show readable values.

use std::sync::Arc;

use allod_api::Proceeding;
use allod_handlers::{
    records::sender::{field_name, field_text, load_fields},
    server::{
        Api, Reply,
        input::{parse_field_path, parse_kind, parse_path},
    },
};
use allod_protocol::{
    model::{
        refusal::Refusal,
        value::{Type, Value},
    },
    operations::view,
    step::command::{self, FieldView, Input, Page, SetItem},
};
use allod_runtime::limits::PAGE_MAX;
use allod_text::{
    address::{Address, Line},
    json,
};
use itertools::Itertools;
use serde_json::{Value as Json, json};
use tokio::sync::{Mutex, OwnedMutexGuard};

/// One item in a list of a [`Proceeding`], by its index.
#[derive(Clone, Copy)]
pub enum ListItem {
    Step(usize),
    Mailing(usize),
    Reply(usize),
    OwnReply(usize),
}

impl ListItem {
    /// The name of its list in JSON, and its index.
    fn location(self) -> (&'static str, usize) {
        match self {
            Self::Step(index) => ("steps", index),
            Self::Mailing(index) => ("mailings", index),
            Self::Reply(index) => ("replies", index),
            Self::OwnReply(index) => ("own_replies", index),
        }
    }
}

#[derive(Default)]
struct WriteLock(Arc<Mutex<()>>);

/// Takes the lock that is held from loading a request to storing its changes, so that two steps or
/// replies can't get the same index.
pub async fn lock(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<WriteLock>().0).lock_owned().await
}

/// Loads the person's address from before the street last changed. Returns `None` if the street
/// never changed. A line that she has removed since has no history, and is left out.
pub async fn load_former_address(api: &Api) -> Reply<Option<Address>> {
    let streets = load_own_history(api, Line::Street.name()).await?;
    let Some([older @ .., old, new]) = streets.as_deref() else {
        return Ok(None);
    };

    // The other lines may have been typed a little before or after their street, so all are read as
    // they were halfway between the two streets.
    let halfway_millis = old.at.as_millis().midpoint(new.at.as_millis());
    let since_millis = older
        .last()
        .map_or(0, |older| older.at.as_millis().midpoint(old.at.as_millis()));
    let card = load_fields(api, "contact/me").await?;

    let mut address = Address::default();
    for line in Line::ALL {
        let versions = load_own_history(api, line.name()).await?;
        let versions = versions.unwrap_or_default();
        let mut former = versions
            .iter()
            .rfind(|version| version.at.as_millis() <= halfway_millis);

        // A line that is empty today may have been emptied by an earlier move.
        if card.iter().all(|field| field_name(field) != line.name()) {
            former = former.filter(|version| version.at.as_millis() >= since_millis);
        }
        // The old address had a town, even if she typed it late. A flat may belong to the new one.
        if former.is_none() && matches!(line, Line::Postcode | Line::City) {
            former = versions
                .first()
                .filter(|first| first.at.as_millis() > halfway_millis && first.at < new.at);
        }
        address.set(line, &former.map(field_text).unwrap_or_default());
    }
    Ok(Some(address))
}

/// Loads the versions of one of the person's own details, oldest first and without those that
/// repeat the text before. Returns `None` if they can't be read.
async fn load_own_history(api: &Api, field: &str) -> Reply<Option<Vec<FieldView>>> {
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
    Ok(Some(versions))
}

/// Loads all requests by letter. A record that was edited and does not parse is skipped.
pub async fn load_all(api: &Api) -> Reply<Vec<Proceeding>> {
    load_with_id_prefix(api, "").await
}

async fn load_with_id_prefix(api: &Api, id_prefix: &str) -> Reply<Vec<Proceeding>> {
    let kind = parse_kind("request")?;
    let list_page = |page| command::List {
        kind: Some(kind.clone()),
        record: None,
        from: None,
        page,
    };

    let mut proceedings = Vec::new();
    for record in api.list_all(list_page).await? {
        let id = record.id.trim_start_matches("request/");
        if !id.starts_with("r-") || !id.starts_with(id_prefix) {
            continue;
        }

        let fields = load_fields(api, &format!("request/{id}")).await?;
        if let Some(proceeding) = parse_proceeding(&fields)
            && proceeding.request == id
            && !proceeding.steps.is_empty()
        {
            proceedings.push(proceeding);
        }
    }
    Ok(proceedings)
}

/// Finds the request whose id starts with `id_prefix`.
///
/// # Errors
/// [`Refusal::Ambiguous`] if several match.
pub async fn find_by_id_prefix(api: &Api, id_prefix: &str) -> Reply<Option<Proceeding>> {
    let mut matching = load_with_id_prefix(api, id_prefix).await?;
    if matching.len() > 1 {
        return Err(Refusal::Ambiguous {
            beginning: id_prefix.to_owned(),
            fits: matching
                .iter()
                .map(|proceeding| &proceeding.request)
                .join(", "),
        }
        .into());
    }
    Ok(matching.pop())
}

/// Stores a new request durably.
pub async fn insert(api: &Api, proceeding: &Proceeding) -> Reply<()> {
    let mut fields = Vec::new();
    flatten_json("", &json!(proceeding), &mut fields);
    set_fields(api, proceeding, fields).await
}

/// Stores items of a request's lists durably, all or none.
pub async fn save_items(api: &Api, proceeding: &Proceeding, items: &[ListItem]) -> Reply<()> {
    let root = json!(proceeding);
    let mut fields = Vec::new();
    for item in items {
        let (list, index) = item.location();
        flatten_json(&format!("{list}.{index}."), &root[list][index], &mut fields);
    }
    set_fields(api, proceeding, fields).await
}

/// Removes all fields of an item but `except`, before the item is replaced. [`save_items()`] leaves
/// empty members out, so their former values would stay.
pub async fn clear_item_except(
    api: &Api,
    proceeding: &Proceeding,
    item: ListItem,
    except: &str,
) -> Reply<()> {
    let (list, index) = item.location();
    let mut fields = Vec::new();
    flatten_json("", &json!(proceeding)[list][index], &mut fields);

    let id = &proceeding.request;
    for (name, _) in fields {
        if name != except {
            let path = parse_path(&format!("request/{id}/{list}.{index}.{name}"))?;
            api.run(command::Remove { path }).await?;
        }
    }
    Ok(())
}

/// Writes named values to a request's record in one step. Each is a scalar or a list of scalars.
async fn set_fields(api: &Api, proceeding: &Proceeding, fields: Vec<(String, Json)>) -> Reply<()> {
    let mut items = Vec::new();
    for (name, member) in fields {
        let path = format!("request/{}/{name}", proceeding.request);
        let value = match json::infer_scalar(&member) {
            Some(scalar) => Value::Scalar(scalar),
            None => json::from_json(Type::List, &member)
                .map_err(|error| Refusal::bad_value(&path, &error))?,
        };

        items.push(SetItem {
            path: parse_field_path(&path)?,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(value),
        });
    }

    let about = Vec::new();
    api.run(command::Set { items, about }).await?;
    Ok(())
}

/// Appends the leaves of `json` to `fields` under dotted names, such as `steps.0.on`. Empty members
/// are left out, and read back as their defaults.
fn flatten_json(prefix: &str, json: &Json, fields: &mut Vec<(String, Json)>) {
    match json {
        Json::Object(members) => {
            for (name, member) in members {
                flatten_json(&format!("{prefix}{name}."), member, fields);
            }
        }
        Json::Array(items) if items.iter().all(Json::is_object) => {
            for (index, item) in items.iter().enumerate() {
                flatten_json(&format!("{prefix}{index}."), item, fields);
            }
        }
        Json::Null | Json::Bool(false) => {}
        _ if *json == "" || *json == 0 => {}
        _ => fields.push((prefix.trim_end_matches('.').to_owned(), json.clone())),
    }
}

/// Rebuilds a request from the fields that [`flatten_json`] produced.
fn parse_proceeding(fields: &[FieldView]) -> Option<Proceeding> {
    let mut root = Json::Null;
    for field in fields {
        let mut slot = &mut root;
        for segment in field_name(field).split('.') {
            slot = get_or_insert_child(slot, segment)?;
        }
        *slot = json::to_json(&field.value);
    }
    serde_json::from_value(root).ok()
}

/// Returns the array element or the object member that `segment` names, and creates what is
/// missing. Returns `None` if `parent` has the wrong type.
fn get_or_insert_child<'j>(parent: &'j mut Json, segment: &str) -> Option<&'j mut Json> {
    // An index is a `u8`, so that an edited field name can't allocate a huge array.
    let Ok(index) = segment.parse::<u8>() else {
        if parent.is_null() {
            *parent = json!({});
        }
        return Some(parent.as_object_mut()?.entry(segment).or_insert(Json::Null));
    };

    if parent.is_null() {
        *parent = json!([]);
    }
    let index = usize::from(index);
    let items = parent.as_array_mut()?;
    if items.len() <= index {
        items.resize(index + 1, Json::Null);
    }
    Some(&mut items[index])
}
