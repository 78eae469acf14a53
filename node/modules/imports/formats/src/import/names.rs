//! Gives the columns and records of a file their field names and ids.

use std::collections::{HashMap, HashSet};

use allod_protocol::model::{
    path::{FieldName, ID_FIELD, RecordId},
    schema::{Field, Schema},
    value::{Date, Moment, Scalar, Value},
};
use allod_text::names::{derive_record_id, slug};

use super::{digest::Digest, field_text};

/// The field that holds a file's own `id`, since that name is reserved for the record's id.
pub(super) const SOURCE_ID: &str = "source_id";

/// Maps column titles or member names to fields, with or without a schema.
pub(super) struct FieldNamer<'s> {
    by_name: HashMap<&'s str, &'s Field>,
    by_alias: HashMap<&'s str, &'s Field>,
}

impl<'s> FieldNamer<'s> {
    pub(super) fn new(schema: Option<&'s Schema>) -> Self {
        let fields = || schema.into_iter().flat_map(|schema| &schema.fields);
        Self {
            by_name: fields().map(|field| (field.name.as_str(), field)).collect(),
            by_alias: fields()
                .flat_map(|field| field.also.iter().map(move |alias| (alias.as_str(), field)))
                .collect(),
        }
    }

    /// Whether a normalised name is the name or an alias of one of the schema's fields.
    pub(super) fn knows(&self, plain: &str) -> bool {
        self.by_name.contains_key(plain) || self.by_alias.contains_key(plain)
    }

    /// Gives each normalised name a distinct field name, with the schema's definition of that field
    /// if there is one. A field's own name wins over an alias, and the second of two equal names
    /// gets a number.
    pub(super) fn assign(&self, plain: &[String]) -> Vec<(FieldName, Option<&'s Field>)> {
        let mut taken: HashSet<String> = HashSet::new();
        let mut assigned: Vec<Option<(String, Option<&'s Field>)>> = vec![None; plain.len()];
        for lookup in [&self.by_name, &self.by_alias] {
            for (name, slot) in plain.iter().zip(&mut assigned) {
                if slot.is_none()
                    && let Some(field) = lookup.get(name.as_str())
                    && taken.insert(field.name.as_str().to_owned())
                {
                    *slot = Some((field.name.as_str().to_owned(), Some(*field)));
                }
            }
        }

        let mut last_number: HashMap<&str, usize> = HashMap::new();
        let mut fields = Vec::with_capacity(plain.len());
        for (name, slot) in plain.iter().zip(assigned) {
            let (text, field) = slot.unwrap_or_else(|| {
                let base = if name == ID_FIELD {
                    SOURCE_ID
                } else {
                    name.as_str()
                };
                let number = last_number.entry(base).or_insert(0);
                loop {
                    *number += 1;
                    let text = numbered_name(base, *number);
                    if taken.insert(text.clone()) {
                        return (text, self.by_name.get(base).copied());
                    }
                }
            });
            fields.push((
                FieldName::parse(&text).expect("plain names are field names"),
                field,
            ));
        }
        fields
    }
}

/// The id of the owner's card. No imported record gets it, even if a contact is called "Me".
const OWN_CARD: &str = "me";

/// `base` for the first, `base_2` for the second.
pub(super) fn numbered_name(base: &str, number: usize) -> String {
    if number == 1 {
        base.to_owned()
    } else {
        format!("{base}_{number}")
    }
}

/// Assigns unique ids within one file. Collisions are numbered in the order of the calls.
#[derive(Default)]
pub(super) struct IdAllocator {
    assigned: HashSet<String>,
    last_number: HashMap<String, usize>,
    named_records: HashSet<(String, Digest)>,
}

impl IdAllocator {
    /// Allocates the id of a record. If the record has the schema's key fields, such as a contact's
    /// name, the id is their slug. Otherwise it is the `day` and the `content` digest. Returns
    /// `None` if a record with the same slug and content already got an id.
    pub(super) fn allocate(
        &mut self,
        schema: Option<&Schema>,
        fields: &[(FieldName, Value)],
        day: Option<String>,
        content: Digest,
    ) -> Option<RecordId> {
        let base = match schema.and_then(|schema| key_slug(schema, fields)) {
            Some(name) => {
                if !self.named_records.insert((name.clone(), content)) {
                    return None;
                }
                name
            }
            None => match day {
                Some(day) => format!("{day}-{}", content.short_hex()),
                None => content.short_hex(),
            },
        };
        Some(self.allocate_numbered(base))
    }

    /// Allocates a unique id: `base` the first time, then `base-2` and so on. The id `me` is never
    /// allocated.
    pub(super) fn allocate_numbered(&mut self, base: String) -> RecordId {
        // A cell that should hold a day may hold any text.
        let base = if RecordId::parse(&base).is_ok() {
            base
        } else {
            derive_record_id(&base)
        };
        let number = self.last_number.entry(base.clone()).or_insert(0);
        loop {
            *number += 1;
            let id = if *number == 1 {
                base.clone()
            } else {
                format!("{base}-{number}")
            };
            if id != OWN_CARD && self.assigned.insert(id.clone()) {
                return RecordId::parse(&id)
                    .expect("slugs, days and digests are ids, and their numbers fit behind");
            }
        }
    }
}

/// The slug of the first of the schema's keys for which the record has all fields.
fn key_slug(schema: &Schema, fields: &[(FieldName, Value)]) -> Option<String> {
    schema.key.iter().find_map(|key| {
        let parts: Option<Vec<String>> = key
            .iter()
            .map(|part| field_text(fields, part.as_str()))
            .collect();
        slug(&parts?.join(" "))
    })
}

/// The date, as `2026-03-14`, of the first field that holds a date or an instant.
pub(super) fn first_day(fields: &[(FieldName, Value)]) -> Option<String> {
    fields.iter().find_map(|(_, value)| day_of(value))
}

/// The date of a value that is a date or a moment, typed or as text.
fn day_of(value: &Value) -> Option<String> {
    match value {
        Value::Scalar(Scalar::Date(date)) => Some(date.to_string()),
        Value::Scalar(Scalar::Instant(moment)) => moment.to_string().get(..10).map(str::to_owned),
        Value::Scalar(Scalar::Text(text)) => {
            let is_date = Date::parse(text).is_some() || Moment::parse(text).is_some();
            is_date.then(|| text[..10].to_owned())
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::path::Kind;
    use allod_text::names::normalise_name;
    use proptest::prelude::*;

    use super::*;

    fn names(kind: &str, plain: &[&str]) -> Vec<String> {
        let schema = Schema::for_kind(&Kind::parse(kind).unwrap());
        let plain: Vec<_> = plain.iter().map(|name| (*name).to_owned()).collect();
        FieldNamer::new(schema)
            .assign(&plain)
            .into_iter()
            .map(|(name, _)| name.as_str().to_owned())
            .collect()
    }

    #[test]
    fn a_field_goes_to_the_column_that_has_its_own_name() {
        assert_eq!(
            names("transaction", &["betrag", "amount"]),
            ["betrag", "amount"]
        );
        assert_eq!(
            names("transaction", &["betrag", "bedrag"]),
            ["amount", "bedrag"]
        );
        assert_eq!(
            names("transaction", &["betrag", "betrag", "betrag"]),
            ["amount", "betrag", "betrag_2"]
        );
        assert_eq!(
            names("transaction", &["amount", "amount"]),
            ["amount", "amount_2"]
        );
        assert_eq!(
            names("stamp", &["id", "id", "source_id"]),
            ["source_id", "source_id_2", "source_id_3"]
        );
    }

    proptest! {
        #[test]
        fn any_text_gives_a_field_name_or_none(text in any::<String>()) {
            for keep in ["", "-"] {
                if let Some(name) = normalise_name(&text, keep) {
                    prop_assert!(FieldName::parse(&numbered_name(&name, 999)).is_ok(), "{name}");
                }
            }
        }

        #[test]
        fn any_text_gives_a_record_id_or_none(text in any::<String>()) {
            if let Some(slug) = slug(&text) {
                prop_assert!(RecordId::parse(&format!("{slug}-999")).is_ok(), "{slug}");
            }
        }
    }
}
