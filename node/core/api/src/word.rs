//! Enums that JSON writes as strings, and that tolerate the strings of a newer release.

use std::{fmt, str::FromStr};

use allod_protocol::step::command::{AskDirection, Direction, PairingStage};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use strum::IntoEnumIterator;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{Object, RefOr, Schema, schema},
};

/// A variant of the enum `T`, which JSON writes as a string.
///
/// The command line may be older than the node that answers, so it can meet a string that it does
/// not know. A field of this type needs `#[schema(value_type = String)]`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Word<T> {
    Known(T),
    Unknown(String),
}

/// An enum whose variants each have a string form.
pub trait Words: Copy + PartialEq {
    /// The string form of this variant.
    fn word(self) -> &'static str;

    /// The variant that has this string form.
    fn from_word(word: &str) -> Option<Self>;
}

impl<T: Copy + PartialEq + Into<&'static str> + FromStr> Words for T {
    fn word(self) -> &'static str {
        self.into()
    }

    fn from_word(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// Declares enums with the derives that [`Word`] needs.
macro_rules! states {
    ($(
        $(#[$about:meta])*
        pub enum $name:ident {
            $($(#[$doc:meta])* $case:ident = $word:literal),+ $(,)?
        }
    )+) => {$(
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[derive(strum::EnumIter, strum::EnumString, strum::IntoStaticStr)]
        $(#[$about])*
        pub enum $name {
            $($(#[$doc])* #[strum(serialize = $word)] $case,)+
        }

        impl $name {
            /// The word on the command line and in JSON.
            #[must_use]
            pub fn as_str(self) -> &'static str {
                self.into()
            }

            /// The case that a word names.
            #[must_use]
            pub fn parse(word: &str) -> Option<Self> {
                word.parse().ok()
            }
        }
    )+};
}

/// Declares the schemas of the engine's enums that requests name, since the engine itself knows no
/// OpenAPI.
macro_rules! word_schemas {
    ($($name:ident: $words:ty),+) => {$(
        pub(crate) enum $name {}

        impl ToSchema for $name {}

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                let words = <$words>::iter().map(Words::word);
                Object::builder()
                    .schema_type(schema::Type::String)
                    .enum_values(Some(words))
                    .into()
            }
        }
    )+};
}

word_schemas!(
    AskDirectionSchema: AskDirection,
    DirectionSchema: Direction,
    PairingStageSchema: PairingStage
);

impl<T: Words> Word<T> {
    /// Parses a string. One that names no variant is retained as [`Word::Unknown`].
    #[must_use]
    pub fn parse(word: &str) -> Self {
        match T::from_word(word) {
            Some(case) => Self::Known(case),
            None => Self::Unknown(word.to_owned()),
        }
    }

    /// The variant, or `None` if this release does not know it.
    #[must_use]
    pub fn known(&self) -> Option<T> {
        if let Self::Known(case) = self {
            Some(*case)
        } else {
            None
        }
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        match self {
            Self::Known(case) => case.word(),
            Self::Unknown(word) => word,
        }
    }
}

/// What stands in for the message id of a word that has none, such as a newer node's.
///
/// No catalogue has this id, so the reader sees the id itself, which names the subject and the
/// word.
#[must_use]
pub fn placeholder_id(subject: &str, word: &str) -> String {
    format!("{subject}-{word}")
}

/// Compares a word that may be absent.
pub trait OptionalWord<T> {
    /// Whether it is present and equal to `case`.
    fn is(&self, case: T) -> bool;
}

impl<T: Words> OptionalWord<T> for Option<Word<T>> {
    fn is(&self, case: T) -> bool {
        *self == Some(Word::Known(case))
    }
}

impl<T> Default for Word<T> {
    fn default() -> Self {
        Self::Unknown(String::new())
    }
}

impl<T> From<T> for Word<T> {
    fn from(case: T) -> Self {
        Self::Known(case)
    }
}

impl<T: Words> PartialEq<T> for Word<T> {
    fn eq(&self, case: &T) -> bool {
        self.known() == Some(*case)
    }
}

impl<T: Words> fmt::Display for Word<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl<T: Words> Serialize for Word<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de, T: Words> Deserialize<'de> for Word<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::parse(&String::deserialize(deserializer)?))
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::step::command::GrantState;

    use super::*;

    #[test]
    fn a_word_of_a_newer_node_equals_no_case_and_is_passed_on() {
        let words: Vec<Word<GrantState>> = serde_json::from_str(r#"["active","dormant"]"#).unwrap();
        assert_eq!(
            Vec::from_iter(words.iter().map(Word::known)),
            [Some(GrantState::Active), None]
        );
        assert_eq!(
            serde_json::to_string(&words).unwrap(),
            r#"["active","dormant"]"#
        );
    }
}
