//! The records behind the register. All have the kind `company`, which no gift and no stranger's
//! file can write.
//!
//! | id | holds |
//! |---|---|
//! | `corner-shop` | what the person typed |
//! | `c-…_peer` | what the person typed about a peer |
//! | `corner-shop.fr` | what the mail of one sender shows |
//! | `corner-shop_1798286400000` | one correction; see [`allod_finance::corrections`] |
//! | `sender_…` | one answer about a sender of bills; see [`super::sender_answers`] |

use std::{collections::BTreeMap, sync::Arc};

use allod_api::{Sender, addressee_id};
use allod_finance::corrections::MARKER_FIELDS;
use allod_handlers::server::{
    Api, Reply,
    input::{parse_field_path, parse_kind, parse_path},
};
use allod_protocol::{
    model::value::Value,
    operations::view,
    step::command::{self, Input, SetItem},
};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_text::{json, sender_names::name_key, time_text::format_sortable, untrusted::plain};
use serde_json::{Map, Value as Json};
use tokio::sync::{Mutex, OwnedMutexGuard};

use crate::non_empty;

/// The longest name or note, in characters.
const NAME_MAX_CHARS: usize = 200;

/// One record with its values.
#[derive(Clone)]
pub struct StoredRecord {
    /// Such as `company/corner-shop`.
    pub path: String,
    fields: Map<String, Json>,
}

impl StoredRecord {
    /// Loads all records of a kind, sorted by path.
    pub async fn load_all(api: &Api, kind: &str) -> Reply<Vec<Self>> {
        let kind = parse_kind(kind)?;
        let records = api
            .list_all(|page| view::Export {
                kind: Some(kind.clone()),
                page,
            })
            .await?;

        let mut loaded = Vec::new();
        for record in records {
            let fields = record.fields.iter();
            loaded.push(Self {
                path: record.record.to_string(),
                fields: fields
                    .map(|(name, field)| (name.to_string(), json::to_json(&field.value)))
                    .collect(),
            });
        }
        loaded.sort_by(|a, b| a.path.cmp(&b.path));
        Ok(loaded)
    }

    /// The text of a field, unless it is missing, empty or of another type.
    pub fn text(&self, name: &str) -> Option<String> {
        non_empty(self.fields.get(name)?.as_str()?)
    }

    /// The texts in a field that holds a list.
    pub fn texts(&self, name: &str) -> Vec<String> {
        let items = self.fields.get(name).and_then(Json::as_array);
        let texts = items.into_iter().flatten().filter_map(Json::as_str);
        texts.map(str::to_owned).collect()
    }

    /// The data that the person noted for this company, each with the time since which the company
    /// holds it, or `None` if the person denied that.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        let Some(Json::Object(notes)) = self.fields.get("has") else {
            return BTreeMap::new();
        };
        notes
            .iter()
            .map(|(data, since)| (data.clone(), since.as_str().map(str::to_owned)))
            .collect()
    }

    /// Reads the record as a sender of mail, if it is one.
    pub fn to_sender(&self) -> Option<Sender> {
        let text = |name| self.text(name).unwrap_or_default();
        let count = |name: &str| {
            self.fields
                .get(name)
                .and_then(|count| count.as_u64()?.try_into().ok())
                .unwrap_or(0)
        };

        Some(Sender {
            host: String::new(),
            sender: self.text("sender")?,
            name: self.text("name")?,
            proven: self.fields.get("proven") == Some(&Json::Bool(true)),
            mails: count("mails"),
            purchases: count("purchases"),
            ads: count("ads"),
            first: text("first"),
            last: text("last"),
            to: text("to"),
            reply: text("reply"),
            unsubscribe: text("unsubscribe"),
            last_ad: text("last_ad"),
        })
    }

    /// Whether the record stores a correction.
    pub fn is_correction(&self) -> bool {
        MARKER_FIELDS
            .iter()
            .any(|field| self.fields.contains_key(*field))
    }

    /// The id of the company to which a stored letter is written.
    pub fn addressee_id(&self) -> String {
        let id = self.text("company").unwrap_or_default();
        let name = self.text("who").unwrap_or_default();
        addressee_id(&id, &name)
    }
}

/// The refusal of a detail that the person typed. `detail` names it, such as `email`.
pub fn invalid_detail(detail: &str) -> Failure {
    NodeRefusal::BadCompanyDetail {
        what: detail.to_owned(),
    }
    .into()
}

/// Cleans and trims a name or a note, and refuses one that is too long or has no name key. `detail`
/// names it in the refusal.
pub fn validate_name(text: &str, detail: &str) -> Reply<String> {
    let text = plain(text).trim().to_owned();
    if name_key(&text).is_empty() || text.chars().count() > NAME_MAX_CHARS {
        Err(invalid_detail(detail))
    } else {
        Ok(text)
    }
}

/// The present time, in the form in which records store it.
pub fn now_as_text(api: &Api) -> String {
    format_sortable(api.now())
}

/// Writes these fields of a record in one step.
pub async fn set_fields(api: &Api, record: &str, fields: Vec<(&str, Value)>) -> Reply<()> {
    let mut items = Vec::new();
    for (name, value) in fields {
        let path = parse_field_path(&format!("{record}/{name}"))?;
        items.push(SetItem {
            path,
            explicit_type: Some(value.value_type()),
            schema_type: None,
            input: Input::Typed(value),
        });
    }

    if !items.is_empty() {
        api.run(command::Set {
            items,
            about: Vec::new(),
        })
        .await?;
    }
    Ok(())
}

/// Removes a record or a field.
pub async fn remove_path(api: &Api, path: &str) -> Reply<()> {
    let path = parse_path(path)?;
    api.run(command::Remove { path }).await?;
    Ok(())
}

#[derive(Default)]
struct RegisterLock(Arc<Mutex<()>>);

/// Serializes changes, since each one reads the register before it writes.
pub async fn lock_register(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<RegisterLock>().0)
        .lock_owned()
        .await
}
