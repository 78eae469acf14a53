//! Paths of records (`kind/id`) and fields (`kind/id/field`), and selectors, which may have `*` as
//! the id.
//!
//! Kind and field are `[a-z][a-z0-9_.-]{0,63}`. An id is 1 to 128 bytes of NFC text without
//! `/ * =`, spaces or control characters, which [`RecordId::escape`] percent-encodes. The built-in
//! field `id` holds the record's own id, and is lent only by name. See `docs/protocol/core.md`
//! §4.1.
//!
//! Every read decodes and copies several paths, so their parts are stored inline if they are short.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};
use smol_str::SmolStr;
use unicode_normalization::UnicodeNormalization;

use crate::model::limits::{NAME_MAX_BYTES, RECORD_ID_MAX_BYTES};

/// The built-in field that holds a record's own id.
pub const ID_FIELD: &str = "id";

/// The suffix of the field that holds the criteria by which a company inferred another field's
/// value.
pub const CONCLUDED: &str = ".concluded";

/// The kind of what a person fills in for one company alone. A record's id is that of the
/// relationship, and the company asks for `only_for/*/NAME`.
pub const ONLY_FOR: &str = "only_for";

/// Why a text is not a path.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PathError {
    /// Not `kind/id` or `kind/id/field`.
    #[error("a path has the form kind/id/field")]
    Shape,
    /// Kind or field has other letters than `[a-z][a-z0-9_.-]{0,63}`.
    #[error("\"{0}\" is not a name: a to z, then a to z, 0 to 9, _ . -, 64 at most")]
    Name(String),
    /// The id is empty, too long, or holds a character that must be escaped.
    #[error(
        "\"{0}\" is not a record id: 1 to 128 bytes without / * = spaces or control characters"
    )]
    Id(String),
}

macro_rules! name {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(try_from = "SmolStr")]
        pub struct $name(SmolStr);

        impl $name {
            /// Parses a name of the form `[a-z][a-z0-9_.-]{0,63}`.
            pub fn parse(text: &str) -> Result<Self, PathError> {
                Self::try_from(SmolStr::new(text))
            }

            /// The text.
            #[must_use]
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl TryFrom<SmolStr> for $name {
            type Error = PathError;

            fn try_from(text: SmolStr) -> Result<Self, PathError> {
                if is_name(&text) { Ok(Self(text)) } else { Err(PathError::Name(text.into())) }
            }
        }

        impl From<$name> for String {
            fn from(name: $name) -> Self {
                name.0.into()
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }
    };
}

/// Whether a text may name a kind or a field: `[a-z][a-z0-9_.-]{0,63}`.
fn is_name(text: &str) -> bool {
    let mut bytes = text.bytes();
    text.len() <= NAME_MAX_BYTES
        && bytes.next().is_some_and(|first| first.is_ascii_lowercase())
        && bytes.all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"_.-".contains(&b))
}

name!(
    /// The type of a record, such as `contact` or `transaction`.
    Kind
);
name!(
    /// The name of one value in a record.
    FieldName
);

impl FieldName {
    /// The built-in field `id`.
    #[must_use]
    pub fn id() -> Self {
        Self(SmolStr::new_static(ID_FIELD))
    }

    /// A name that is known to be valid, such as a literal.
    pub fn from_literal(text: &str) -> Self {
        Self::parse(text).expect("a plain name")
    }

    /// Whether this is the built-in field `id`.
    #[must_use]
    pub fn is_id(&self) -> bool {
        self.0 == ID_FIELD
    }
}

/// Identifies a record within its kind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "SmolStr")]
pub struct RecordId(SmolStr);

impl RecordId {
    /// Parses an id, and normalises it to NFC.
    pub fn parse(text: &str) -> Result<Self, PathError> {
        // ASCII is always NFC.
        let text = if text.is_ascii() {
            SmolStr::new(text)
        } else {
            text.nfc().collect()
        };
        if is_id(&text) {
            Ok(Self(text))
        } else {
            Err(PathError::Id(text.into()))
        }
    }

    /// Makes an id from any text. It percent-encodes `%` and forbidden characters, and cuts a long
    /// text at a character boundary.
    ///
    /// # Errors
    /// [`PathError::Id`] if the text is empty.
    pub fn escape(text: &str) -> Result<Self, PathError> {
        let mut escaped = String::new();
        for character in text.nfc() {
            let next = escape_character(character);
            if escaped.len() + next.len() > RECORD_ID_MAX_BYTES {
                break;
            }
            escaped.push_str(&next);
        }
        Self::parse(&escaped)
    }

    /// The text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// The character itself if an id may hold it, or else its percent-encoding.
fn escape_character(character: char) -> String {
    if is_allowed_in_id(character) && character != '%' {
        return character.to_string();
    }

    let mut buffer = [0; 4];
    let utf8 = character.encode_utf8(&mut buffer);
    utf8.bytes()
        .map(percent_encoding::percent_encode_byte)
        .collect()
}

/// Whether a text has the length and the characters of a record's id. It does not check for NFC.
fn is_id(text: &str) -> bool {
    (1..=RECORD_ID_MAX_BYTES).contains(&text.len()) && text.chars().all(is_allowed_in_id)
}

fn is_allowed_in_id(character: char) -> bool {
    !(character.is_control() || character.is_whitespace() || "/*=".contains(character))
}

impl TryFrom<SmolStr> for RecordId {
    type Error = PathError;

    /// Refuses text that is not NFC, since the sender of an id has to normalise it.
    fn try_from(text: SmolStr) -> Result<Self, PathError> {
        let is_nfc = text.is_ascii() || text.nfc().eq(text.chars());
        if is_nfc && is_id(&text) {
            Ok(Self(text))
        } else {
            Err(PathError::Id(text.into()))
        }
    }
}

impl From<RecordId> for String {
    fn from(id: RecordId) -> Self {
        id.0.into()
    }
}

impl fmt::Display for RecordId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The path of a record: `kind/id`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RecordPath {
    /// The record's kind.
    pub kind: Kind,
    /// Its id within that kind.
    pub id: RecordId,
}

impl RecordPath {
    /// The path of one of this record's fields.
    #[must_use]
    pub fn field(&self, field: FieldName) -> FieldPath {
        FieldPath {
            record: self.clone(),
            field,
        }
    }
}

impl FromStr for RecordPath {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Self, PathError> {
        let (kind, id) = text.split_once('/').ok_or(PathError::Shape)?;
        if id.contains('/') {
            return Err(PathError::Shape);
        }
        Ok(Self {
            kind: Kind::parse(kind)?,
            id: RecordId::parse(id)?,
        })
    }
}

impl fmt::Display for RecordPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind, self.id)
    }
}

/// The path of a field: `kind/id/field`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct FieldPath {
    /// The record that has the field.
    pub record: RecordPath,
    /// The field's name.
    pub field: FieldName,
}

impl FromStr for FieldPath {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Self, PathError> {
        let (record, field) = text.rsplit_once('/').ok_or(PathError::Shape)?;
        if !record.contains('/') {
            return Err(PathError::Shape);
        }
        Ok(Self {
            record: record.parse()?,
            field: FieldName::parse(field)?,
        })
    }
}

impl FieldPath {
    /// The selector text of its column: `kind/*/field`.
    #[must_use]
    pub(crate) fn column_text(&self) -> String {
        [self.record.kind.as_str(), "/*/", self.field.as_str()].concat()
    }

    /// Its text. This avoids `fmt`, because every read needs it.
    #[must_use]
    pub fn text(&self) -> String {
        [
            self.record.kind.as_str(),
            "/",
            self.record.id.as_str(),
            "/",
            self.field.as_str(),
        ]
        .concat()
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

/// A record or a field: what `get`, `data history` and `data remove` take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Path {
    /// A whole record.
    Record(RecordPath),
    /// One field.
    Field(FieldPath),
}

impl FromStr for Path {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Self, PathError> {
        match text.matches('/').count() {
            1 => text.parse().map(Self::Record),
            2 => text.parse().map(Self::Field),
            _ => Err(PathError::Shape),
        }
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Record(record) => record.fmt(f),
            Self::Field(field) => field.fmt(f),
        }
    }
}

/// What is lent or asked for: one field, or one field in all present and future records of a kind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Selector {
    /// One field of one record: `kind/id/field`.
    Field(FieldPath),
    /// One field of every record of a kind: `kind/*/field`.
    Column {
        /// The kind of the records.
        kind: Kind,
        /// The field's name.
        field: FieldName,
    },
}

impl Selector {
    /// Whether `path` is among what this selects.
    #[must_use]
    pub fn covers(&self, path: &FieldPath) -> bool {
        match self {
            Self::Field(field) => field == path,
            Self::Column { kind, field } => *kind == path.record.kind && *field == path.field,
        }
    }

    /// Whether it names one record of the kind [`ONLY_FOR`], which holds what a person fills in for
    /// one company alone. Such records may be asked for and lent only with `*` as the id.
    #[must_use]
    pub fn names_only_for_record(&self) -> bool {
        matches!(self, Self::Field(path) if path.record.kind.as_str() == ONLY_FOR)
    }

    /// The kind that it selects from.
    #[must_use]
    pub fn kind(&self) -> &Kind {
        match self {
            Self::Field(path) => &path.record.kind,
            Self::Column { kind, .. } => kind,
        }
    }

    /// The field that it selects.
    #[must_use]
    pub fn field(&self) -> &FieldName {
        match self {
            Self::Field(path) => &path.field,
            Self::Column { field, .. } => field,
        }
    }
}

impl FromStr for Selector {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Self, PathError> {
        let parts: Vec<_> = text.split('/').collect();
        match parts[..] {
            [kind, "*", field] => Ok(Self::Column {
                kind: Kind::parse(kind)?,
                field: FieldName::parse(field)?,
            }),
            [_, _, _] => text.parse().map(Self::Field),
            _ => Err(PathError::Shape),
        }
    }
}

impl Selector {
    /// Its text, built without the overhead of `fmt`.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_parts().concat()
    }

    /// The pieces of its text, which is part of every cell's AAD.
    #[must_use]
    pub fn text_parts(&self) -> [&str; 5] {
        match self {
            Self::Field(FieldPath { record, field }) => [
                record.kind.as_str(),
                "/",
                record.id.as_str(),
                "/",
                field.as_str(),
            ],
            Self::Column { kind, field } => [kind.as_str(), "/*/", field.as_str(), "", ""],
        }
    }
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_read_and_print_the_same() {
        for text in [
            "contact/me/city",
            "transaction/2026-03-14-0007/amount",
            "document/café/title",
        ] {
            assert_eq!(text.parse::<FieldPath>().unwrap().to_string(), text);
        }
        assert_eq!(
            "transaction/*/amount"
                .parse::<Selector>()
                .unwrap()
                .to_string(),
            "transaction/*/amount"
        );
    }

    #[test]
    fn what_is_no_path_is_refused_for_its_reason() {
        assert_eq!("contact".parse::<FieldPath>(), Err(PathError::Shape));
        assert_eq!("contact/me".parse::<FieldPath>(), Err(PathError::Shape));
        assert_eq!("a/b/c/d".parse::<FieldPath>(), Err(PathError::Shape));
        assert!(matches!(
            "Contact/me/city".parse::<FieldPath>(),
            Err(PathError::Name(_))
        ));
        assert!(matches!(
            "contact/a b/city".parse::<FieldPath>(),
            Err(PathError::Id(_))
        ));
        assert!(matches!(
            "contact/*/city".parse::<FieldPath>(),
            Err(PathError::Id(_))
        ));
        assert!(matches!(
            "contact//city".parse::<FieldPath>(),
            Err(PathError::Id(_))
        ));
        let long = format!("contact/{}/city", "x".repeat(129));
        assert!(matches!(long.parse::<FieldPath>(), Err(PathError::Id(_))));
    }

    #[test]
    fn text_in_another_normal_form_names_the_same_record() {
        let composed: RecordPath = "contact/caf\u{e9}".parse().unwrap();
        let decomposed: RecordPath = "contact/cafe\u{301}".parse().unwrap();
        assert_eq!(composed, decomposed);
        assert!(
            RecordId::try_from(SmolStr::new("cafe\u{301}")).is_err(),
            "from elsewhere it must be NFC already"
        );
    }

    #[test]
    fn a_column_is_of_one_kind_and_one_field() {
        let column: Selector = "transaction/*/amount".parse().unwrap();
        let covers = |path: &str| column.covers(&path.parse().unwrap());
        assert!(covers("transaction/1/amount"));
        assert!(!covers("consumption/1/amount") && !covers("transaction/1/payee"));
    }

    #[test]
    fn any_text_can_be_escaped_into_an_id() {
        assert_eq!(
            RecordId::escape("a b/c=*%").unwrap().as_str(),
            "a%20b%2Fc%3D%2A%25"
        );
        assert!(RecordId::escape(&"é".repeat(100)).unwrap().as_str().len() <= RECORD_ID_MAX_BYTES);
        assert!(RecordId::escape("").is_err());
    }
}
