//! Converts what one person lends into rows that PostgreSQL accepts, whatever values the person
//! chose.

use std::time::{Duration, SystemTime};

use allod_api::LentAddressJson;
use allod_protocol::{
    model::{id::RelationshipId, path::FieldName, time::Timestamp, value::Value},
    step::command::{HeldGrantView, PersonView},
};
use allod_text::json::to_json;
use serde::Serializer as _;
use serde_json::{Value as Json, json};

use super::schema::ADDRESS_MEMBER;
use crate::lent_address;

/// The last second of the year 9999, which stands for "no limit". Programs that read the mirror
/// know no later time.
const LATEST: Duration = Duration::from_secs(253_402_300_799);

/// All rows of one person. Without grants, the person has none.
#[derive(Clone)]
pub(super) struct PersonRows {
    pub id: RelationshipId,
    pub customer: Option<String>,
    /// Whether values are left out.
    pub is_truncated: bool,
    pub grants: Vec<GrantRow>,
}

/// A row of `held`, with its rows of `lent`.
#[derive(Clone)]
pub(super) struct GrantRow {
    pub grant: String,
    pub purpose: String,
    pub ends: Option<SystemTime>,
    pub readable_until: SystemTime,
    pub records: Vec<RecordRow>,
}

/// A row of `lent`.
#[derive(Clone)]
pub(super) struct RecordRow {
    pub kind: String,
    pub id: String,
    /// A JSON object.
    pub fields: String,
    /// When its values were lent, if they do not follow changes.
    pub as_of: Option<SystemTime>,
}

impl PersonRows {
    /// A person of whom nothing may be stored. Writing this removes their rows.
    pub const fn absent(id: RelationshipId) -> Self {
        Self {
            id,
            customer: None,
            is_truncated: false,
            grants: Vec::new(),
        }
    }

    /// The same grants, without any value.
    pub fn without_values(&self) -> Self {
        let mut bare = self.clone();
        bare.is_truncated = true;
        for grant in &mut bare.grants {
            grant.records.clear();
        }
        bare
    }
}

impl From<PersonView> for PersonRows {
    fn from(view: PersonView) -> Self {
        let grant_rows = if view.is_paused {
            view.withheld.into_iter().map(GrantRow::paused).collect()
        } else {
            view.grants.into_iter().map(GrantRow::from).collect()
        };

        Self {
            id: view.id,
            customer: view.customer.map(replace_nul),
            is_truncated: view.is_truncated,
            grants: grant_rows,
        }
    }
}

impl GrantRow {
    /// The row of a grant that a restore has paused. The view `paused` recognises it by its time,
    /// and the other views hide it.
    fn paused(view: HeldGrantView) -> Self {
        Self {
            readable_until: SystemTime::UNIX_EPOCH,
            ..Self::from(view)
        }
    }
}

impl From<HeldGrantView> for GrantRow {
    fn from(view: HeldGrantView) -> Self {
        let as_of = view.as_of.map(to_system_time);
        let records = view.records.into_iter().map(|(path, fields)| {
            let address = lent_address::describe(&view.selectors, &path, &fields);
            RecordRow {
                kind: path.kind.into(),
                id: replace_nul(path.id.to_string()),
                fields: encode_fields(&fields, address),
                as_of,
            }
        });

        Self {
            grant: view.grant,
            purpose: replace_nul(view.purpose.to_string()),
            ends: view.ends.map(to_system_time),
            readable_until: to_system_time(view.readable_until.unwrap_or(Timestamp::NEVER)),
            records: records.collect(),
        }
    }
}

/// Converts what the engine has read of these people into their rows.
pub(super) fn to_rows(people: Vec<PersonView>) -> Vec<PersonRows> {
    people.into_iter().map(PersonRows::from).collect()
}

/// Encodes fields as a JSON object. It writes the members one by one, since a map would hash and
/// copy each name.
fn encode_fields(fields: &[(FieldName, Value)], address: Option<LentAddressJson>) -> String {
    let address = address.map(|address| {
        let member = json!({
            "label": address.label.join("\n"),
            "country_code": address.country_code,
            "incomplete": address.incomplete,
        });
        (ADDRESS_MEMBER, member)
    });
    let members = fields
        .iter()
        .map(|(name, value)| (name.as_str(), without_nul(to_json(value))))
        .chain(address);
    let mut writer = serde_json::Serializer::new(Vec::with_capacity(256));
    writer
        .collect_map(members)
        .expect("names are text, and a vector takes all bytes");
    String::from_utf8(writer.into_inner()).expect("JSON is text")
}

/// Converts a time, which is capped at [`LATEST`].
fn to_system_time(time: Timestamp) -> SystemTime {
    SystemTime::UNIX_EPOCH + Duration::from_millis(time.as_millis()).min(LATEST)
}

/// PostgreSQL can't hold the character NUL, so the replacement character stands for it.
fn replace_nul(text: String) -> String {
    if text.contains('\0') {
        text.replace('\0', "\u{fffd}")
    } else {
        text
    }
}

/// Replaces NUL in all strings and member names of a JSON value.
fn without_nul(json: Json) -> Json {
    match json {
        Json::String(string) => Json::String(replace_nul(string)),
        Json::Array(items) => items.into_iter().map(without_nul).collect(),
        Json::Object(pairs) => pairs
            .into_iter()
            .map(|(name, member)| (replace_nul(name), without_nul(member)))
            .collect(),
        other => other,
    }
}
