//! Built-in schemas: the names, types and labels of the fields of well-known kinds.
//!
//! A schema only advises, so kinds and fields without one are stored all the same. It decides the
//! type of an untyped value, the field name of an imported column, and the labels on a screen. Each
//! version is its own file under `schemas/`, so an old version never changes its meaning.
//!
//! Further values of a field are numbered (`email`, `email_2`, `email_3`), and share its
//! definition.

use std::sync::LazyLock;

use serde::{Deserialize, Deserializer, de::Error};

use crate::model::{
    path::{FieldName, Kind, Selector},
    relay::ComputedAnswer,
    value::Type,
};

const FILES: [&str; 13] = [
    include_str!("../../schemas/contact.v1.toml"),
    include_str!("../../schemas/identity.v1.toml"),
    include_str!("../../schemas/address.v1.toml"),
    include_str!("../../schemas/account.v1.toml"),
    include_str!("../../schemas/transaction.v1.toml"),
    include_str!("../../schemas/consumption.v1.toml"),
    include_str!("../../schemas/preference.v1.toml"),
    include_str!("../../schemas/intent.v1.toml"),
    include_str!("../../schemas/document.v1.toml"),
    include_str!("../../schemas/event.v1.toml"),
    include_str!("../../schemas/order.v1.toml"),
    include_str!("../../schemas/health.v1.toml"),
    include_str!("../../schemas/check.v1.toml"),
];

static BUILT_IN: LazyLock<Vec<Schema>> = LazyLock::new(|| {
    FILES
        .iter()
        .map(|file| {
            toml::from_str(file).expect("every built-in schema is read by a test of this file")
        })
        .collect()
});

/// The fields of one kind of record.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Schema {
    /// The kind that it describes.
    pub kind: Kind,
    /// Which version of the description.
    pub version: u32,
    /// The kind in English.
    pub en: String,
    /// The kind in French.
    pub fr: String,
    /// The sets of fields that identify a record to a person, best first. The first set that a
    /// record has names it. It is never an assigned number, and is empty for kinds such as
    /// transactions.
    #[serde(default)]
    pub key: Vec<Vec<FieldName>>,
    /// Which of its fields are sensitive ([`Selector::is_sensitive`]).
    #[serde(default)]
    delicate: Vec<FieldName>,
    /// For a kind that holds other people's data: the id of the one record that is the person's
    /// own.
    delicate_except: Option<String>,
    /// The fields, in the order in which a screen shows them.
    pub fields: Vec<Field>,
}

/// The definition of one field in a schema.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    /// Its name in paths.
    pub name: FieldName,
    /// Its type.
    #[serde(rename = "type", deserialize_with = "deserialize_type")]
    pub value_type: Type,
    /// Its name in English.
    pub en: String,
    /// Its name in French.
    pub fr: String,
    /// Its aliases in other programs' exports, written as field names.
    #[serde(default)]
    pub also: Vec<String>,
    /// The century of years written with two digits, where such files leave no doubt: 20 for 2000
    /// to 2099.
    #[serde(default)]
    pub century: Option<u8>,
}

fn deserialize_type<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Type, D::Error> {
    let word = String::deserialize(deserializer)?;
    Type::parse(&word).ok_or_else(|| D::Error::custom(format!("\"{word}\" is no type")))
}

impl Schema {
    /// The built-in schemas.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &BUILT_IN
    }

    /// The newest built-in schema of a kind.
    #[must_use]
    pub fn for_kind(kind: &Kind) -> Option<&'static Self> {
        BUILT_IN
            .iter()
            .filter(|schema| schema.kind == *kind)
            .max_by_key(|schema| schema.version)
    }

    /// Kind and version in one word: `contact.v1`.
    #[must_use]
    pub fn id(&self) -> String {
        format!("{}.v{}", self.kind, self.version)
    }

    /// The definition of a field. `email_2` has that of `email`.
    #[must_use]
    pub fn field(&self, name: &FieldName) -> Option<&Field> {
        let find = |text: &str| self.fields.iter().find(|field| field.name.as_str() == text);
        find(name.as_str()).or_else(|| find(strip_number_suffix(name.as_str())?))
    }

    /// The field that has this alias or French label. Returns `None` for one of the schema's own
    /// names.
    #[must_use]
    pub fn field_by_alias(&self, alias: &FieldName) -> Option<&Field> {
        if self.field(alias).is_some() {
            return None;
        }
        let name = alias.as_str();
        self.fields.iter().find(|field| {
            field.fr.eq_ignore_ascii_case(name) || field.also.iter().any(|other| other == name)
        })
    }

    /// Whether `name` is `field` itself or an alias of it.
    #[must_use]
    pub fn is_name_or_alias(&self, field: &FieldName, name: &FieldName) -> bool {
        field == name
            || self
                .field_by_alias(name)
                .is_some_and(|aliased| aliased.name == *field)
    }

    /// The type of a field.
    #[must_use]
    pub fn type_of(&self, name: &FieldName) -> Option<Type> {
        self.field(name).map(|field| field.value_type)
    }

    /// Whether a field of the record `id` is known to be harmless: the schema defines it and does
    /// not mark it, and the record is about nobody but the owner. `id` may be `*`.
    fn is_harmless(&self, id: &str, name: &FieldName) -> bool {
        let is_about_another = self.delicate_except.as_ref().is_some_and(|own| own != id);
        let is_unmarked = |field: &Field| !self.delicate.contains(&field.name);
        !is_about_another && self.field(name).is_some_and(is_unmarked)
    }
}

impl Selector {
    /// Whether it selects something sensitive: a field that its schema marks, another person's
    /// contact, or any field outside the schemas, since a name does not tell what a field holds.
    /// A computed answer has [its own rule](ComputedAnswer::is_sensitive).
    ///
    /// A sensitive field needs its own consent, is never preselected, and is named in no
    /// notification.
    #[must_use]
    pub fn is_sensitive(&self) -> bool {
        if let Ok(Some(answer)) = ComputedAnswer::from_selector(self) {
            return answer.is_sensitive();
        }

        let (id, field) = match self {
            Self::Field(path) => (path.record.id.as_str(), &path.field),
            Self::Column { field, .. } => ("*", field),
        };
        !Schema::for_kind(self.kind()).is_some_and(|schema| schema.is_harmless(id, field))
    }
}

impl Kind {
    /// Whether Allod itself uses this kind, for a person's private bookkeeping such as rules and
    /// quote requests. Such records can't be asked for, lent or given.
    #[must_use]
    pub fn is_reserved(&self) -> bool {
        matches!(
            self.as_str(),
            "company"
                | "request"
                | "terms"
                | "rule"
                | "intent"
                | "renewal"
                | "answer_file"
                | "waiting_document"
        )
    }
}

/// Strips a number from 2 upwards, so `email_2` gives `email`. Returns `None` if the name has none.
pub fn strip_number_suffix(name: &str) -> Option<&str> {
    let (base, number) = name.rsplit_once('_')?;
    let is_number = !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit());
    let is_two_or_more = is_number && !number.starts_with('0') && number != "1";
    is_two_or_more.then_some(base)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn schema(kind: &str) -> &'static Schema {
        Schema::for_kind(&Kind::parse(kind).unwrap()).unwrap()
    }

    fn type_of(kind: &str, field: &str) -> Option<Type> {
        schema(kind).type_of(&FieldName::parse(field).unwrap())
    }

    #[test]
    fn health_numbers_places_and_other_people_are_delicate() {
        let delicate = "health/*/pulse preference/allergies/value contact/me/iban_2 account/main/number \
            identity/card/document_number event/*/place event/*/attendee_3 contact/zoe/name contact/*/email";
        let plain = "contact/me/street contact/me/email identity/card/over_18 transaction/*/amount order/*/status";
        for (selectors, expected) in [(delicate, true), (plain, false)] {
            for selector in selectors.split(' ') {
                assert_eq!(
                    selector.parse::<Selector>().unwrap().is_sensitive(),
                    expected,
                    "{selector}"
                );
            }
        }
    }

    #[test]
    fn every_field_outside_the_schemas_is_sensitive() {
        let outside = "only_for/*/hiv_status only_for/*/door_code child/*/name bike/red/frame_cm \
            contact/me/hiv_status contact/me/name.of_my_doctor transaction/*/id answer/age/over-41";
        for selector in outside.split(' ') {
            assert!(
                selector.parse::<Selector>().unwrap().is_sensitive(),
                "{selector}"
            );
        }
    }

    #[test]
    fn the_schemas_mark_health_places_numbers_and_preferences() {
        let marked = "address/home/latitude address/*/longitude identity/card/birth_place \
            identity/card/tax_number identity/card/social_security_number document/*/iban \
            preference/diet/value preference/diet/values preference/*/name";
        let health = schema("health").fields.iter();
        let health = health.map(|field| format!("health/*/{}", field.name));
        for selector in marked.split(' ').map(str::to_owned).chain(health) {
            assert!(
                selector.parse::<Selector>().unwrap().is_sensitive(),
                "{selector}"
            );
        }

        for schema in Schema::all() {
            let is_field = |name| schema.type_of(name).is_some();
            assert!(schema.delicate.iter().all(is_field), "{}", schema.kind);
        }
    }

    #[test]
    fn every_built_in_schema_reads_and_names_each_field_once() {
        let kinds: Vec<_> = Schema::all().iter().map(|schema| schema.id()).collect();
        assert_eq!(
            kinds,
            [
                "contact.v1",
                "identity.v1",
                "address.v1",
                "account.v1",
                "transaction.v1",
                "consumption.v1",
                "preference.v1",
                "intent.v1",
                "document.v1",
                "event.v1",
                "order.v1",
                "health.v1",
                "check.v1"
            ]
        );

        for schema in Schema::all() {
            let names: BTreeSet<_> = schema.fields.iter().map(|field| &field.name).collect();
            assert_eq!(
                names.len(),
                schema.fields.len(),
                "{}: a name twice",
                schema.kind
            );
            assert!(
                schema.key.iter().flatten().all(|key| names.contains(key)),
                "{}: a key that is no field",
                schema.kind
            );
            assert!(
                schema.fields.iter().all(|field| !field.name.is_id()
                    && !field.en.is_empty()
                    && !field.fr.is_empty())
            );

            let mut others = BTreeSet::new();
            for other in schema.fields.iter().flat_map(|field| &field.also) {
                let name = FieldName::parse(other).unwrap();
                assert!(
                    !names.contains(&name),
                    "{}: {other} is a field already",
                    schema.kind
                );
                assert!(others.insert(name), "{}: {other} twice", schema.kind);
            }
        }
    }

    #[test]
    fn a_second_value_has_the_type_of_the_first() {
        assert_eq!(type_of("contact", "birthday"), Some(Type::Date));
        assert_eq!(type_of("contact", "birthday_2"), Some(Type::Date));
        assert_eq!(type_of("transaction", "amount"), Some(Type::Decimal));

        for no_number in [
            "birthday_",
            "birthday_1",
            "birthday_02",
            "birthday_x",
            "birthday.2",
            "shoe_size",
        ] {
            assert_eq!(type_of("contact", no_number), None, "{no_number}");
        }
    }

    #[test]
    fn a_kind_of_ones_own_has_no_schema() {
        assert!(Schema::for_kind(&Kind::parse("stamp").unwrap()).is_none());
    }
}
