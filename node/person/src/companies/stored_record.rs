//! The records behind the register. All have the kind `company`, which no gift and no stranger's
//! file can write.
//!
//! | id | holds |
//! |---|---|
//! | `corner-shop` | what the person typed |
//! | `c-…_peer` | what the person typed about a peer |
//! | `corner-shop.fr` | what the mail of one sender shows |
//! | `corner-shop_1798286400000` | one correction; see [`allod_finance::corrections`] |
//! | `corner-shop_merged`, `corner-shop_removed` | the corrections of an older Allod |

use std::{collections::BTreeMap, sync::Arc};

use allod_api::addressee_id;
use allod_app::server::{
    Api, Reply,
    input::{parse_field_path, parse_kind, parse_path},
};
use allod_core::failure::{Failure, NodeRefusal};
use allod_finance::corrections::MARKER_FIELDS;
use allod_formats::{
    import::mail::{Sender, name_key},
    json,
    text::plain,
};
use allod_protocol::{
    model::value::Value,
    operations::view,
    step::command::{self, Input, SetItem},
};
use itertools::Itertools;
use serde_json::{Map, Value as Json};
use tokio::sync::{Mutex, OwnedMutexGuard};

use crate::non_empty;

/// The longest name or note, in characters.
const WORDS_MAX: usize = 200;

/// One record with its values.
#[derive(Clone)]
pub struct StoredRecord {
    pub path: String,
    fields: Map<String, Json>,
}

impl StoredRecord {
    pub async fn all(api: &Api, kind: &str) -> Reply<Vec<Self>> {
        let kind = parse_kind(kind)?;
        let records = api
            .list_all(|page| view::Export {
                kind: Some(kind.clone()),
                page,
            })
            .await?;
        let all = records.into_iter().map(|record| Self {
            path: record.record.to_string(),
            fields: record
                .fields
                .iter()
                .map(|(name, field)| (name.to_string(), json::to_json(&field.value)))
                .collect(),
        });

        Ok(all
            .sorted_by(|one, other| one.path.cmp(&other.path))
            .collect())
    }

    pub fn text(&self, name: &str) -> Option<String> {
        non_empty(self.fields.get(name)?.as_str()?)
    }

    /// Returns the noted things, each with the time since which the company has it, or `None` if
    /// the person denied it.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        let notes = self
            .fields
            .get("has")
            .and_then(Json::as_object)
            .into_iter()
            .flatten();
        notes
            .map(|(what, since)| (what.clone(), since.as_str().map(str::to_owned)))
            .collect()
    }

    pub fn sender(&self) -> Option<Sender> {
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

    pub fn is_correction(&self) -> bool {
        MARKER_FIELDS
            .iter()
            .any(|mark| self.fields.contains_key(*mark))
    }

    /// The id of the company to which a stored letter is written.
    pub fn addressee(&self) -> String {
        let [id, name] = ["company", "who"].map(|field| self.text(field).unwrap_or_default());
        addressee_id(&id, &name)
    }
}

/// The refusal of a detail that the user typed.
pub fn bad_detail(what: &str) -> Failure {
    NodeRefusal::BadCompanyDetail {
        what: what.to_owned(),
    }
    .into()
}

/// Validates a name or a note.
pub fn words(text: &str, what: &str) -> Reply<String> {
    let text = plain(text).trim().to_owned();
    if name_key(&text).is_empty() || text.chars().count() > WORDS_MAX {
        Err(bad_detail(what))
    } else {
        Ok(text)
    }
}

pub fn now(api: &Api) -> String {
    allod_formats::time_text::format_sortable(api.now())
}

/// Writes these fields of a record in one step.
pub async fn set(api: &Api, record: &str, fields: Vec<(&str, Value)>) -> Reply<()> {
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
pub async fn remove(api: &Api, at: &str) -> Reply<()> {
    api.run(command::Remove {
        path: parse_path(at)?,
    })
    .await
    .map(drop)
}

#[derive(Default)]
struct RegisterLock(Arc<Mutex<()>>);

/// Serializes changes, since each one reads the register before it writes.
pub async fn lock(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<RegisterLock>().0)
        .lock_owned()
        .await
}
