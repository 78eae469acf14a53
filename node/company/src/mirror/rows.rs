//! What one person lends, as rows that PostgreSQL accepts whatever the person chose.

use std::time::{Duration, SystemTime};

use allod_formats::json::to_json;
use allod_protocol::{
    model::{id::RelationshipId, path::FieldName, time::Timestamp, value::Value},
    step::command::PersonView,
};
use serde::Serializer as _;
use serde_json::Value as Json;

/// The last second of the year 9999, which stands for "no limit". Programs that read the mirror
/// know no later time.
const LATEST: Duration = Duration::from_secs(253_402_300_799);

/// All rows of one person. Without loans, the person has none.
#[derive(Clone)]
pub(super) struct Person {
    pub id: RelationshipId,
    pub customer: Option<String>,
    /// Whether values are left out.
    pub is_cut: bool,
    pub loans: Vec<Loan>,
}

/// A row of `held`, with its rows of `lent`.
#[derive(Clone)]
pub(super) struct Loan {
    pub grant: String,
    pub purpose: String,
    pub ends: Option<SystemTime>,
    pub readable_until: SystemTime,
    pub records: Vec<Record>,
}

/// A row of `lent`.
#[derive(Clone)]
pub(super) struct Record {
    pub kind: String,
    pub id: String,
    /// A JSON object.
    pub fields: String,
    /// When its values were lent, if they do not follow changes.
    pub as_of: Option<SystemTime>,
}

impl Person {
    /// Somebody of whom nothing may be kept.
    pub const fn absent(id: RelationshipId) -> Self {
        Self {
            id,
            customer: None,
            is_cut: false,
            loans: Vec::new(),
        }
    }

    /// The same loans, without any value.
    pub fn without_values(&self) -> Self {
        let mut bare = Self {
            is_cut: true,
            ..self.clone()
        };
        bare.loans.iter_mut().for_each(|loan| loan.records.clear());
        bare
    }
}

impl From<PersonView> for Person {
    fn from(view: PersonView) -> Self {
        // The view `paused` knows a paused loan by this time, and the other views hide it.
        let paused_at = view.is_paused.then_some(Timestamp::from_millis(0));
        let loans = if view.is_paused {
            view.withheld
        } else {
            view.grants
        };
        let loans = loans.into_iter().map(|loan| {
            let records = loan.records.into_iter().map(|(path, fields)| {
                let fields = object(&fields);
                Record {
                    kind: path.kind.into(),
                    id: text(path.id.to_string()),
                    fields,
                    as_of: loan.as_of.map(time),
                }
            });
            Loan {
                grant: loan.grant,
                purpose: text(loan.purpose.to_string()),
                ends: loan.ends.map(time),
                readable_until: time(
                    paused_at
                        .or(loan.readable_until)
                        .unwrap_or(Timestamp::NEVER),
                ),
                records: records.collect(),
            }
        });

        Self {
            id: view.id,
            customer: view.customer.map(text),
            is_cut: view.is_truncated,
            loans: loans.collect(),
        }
    }
}

pub(super) fn rows_of(people: Vec<PersonView>) -> Vec<Person> {
    people.into_iter().map(Person::from).collect()
}

/// Writes the members one by one, since a map would hash and copy each name.
fn object(fields: &[(FieldName, Value)]) -> String {
    let members = fields
        .iter()
        .map(|(name, value)| (name.as_str(), without_nul(to_json(value))));
    let mut writer = serde_json::Serializer::new(Vec::with_capacity(256));
    writer
        .collect_map(members)
        .expect("names are text, and a vector takes all bytes");
    String::from_utf8(writer.into_inner()).expect("JSON is text")
}

fn time(time: Timestamp) -> SystemTime {
    SystemTime::UNIX_EPOCH + Duration::from_millis(time.as_millis()).min(LATEST)
}

/// PostgreSQL can't hold the character NUL, so the replacement character stands for it.
fn text(text: String) -> String {
    if text.contains('\0') {
        text.replace('\0', "\u{fffd}")
    } else {
        text
    }
}

fn without_nul(json: Json) -> Json {
    match json {
        Json::String(string) => Json::String(text(string)),
        Json::Array(items) => items.into_iter().map(without_nul).collect(),
        Json::Object(pairs) => pairs
            .into_iter()
            .map(|(name, member)| (text(name), without_nul(member)))
            .collect(),
        other => other,
    }
}
