//! Members of requests that have a type, and that the node checks itself.

use allod_protocol::model::{purpose::Purpose, time::Timestamp};
use allod_text::time_text::rfc3339;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Text;

/// A member of a request: a `T`, or a text that is not parsed yet. JSON has both as a string.
///
/// Any string deserialises, as [`OrText::Text`]. The handler parses it, so that a wrong one gets a
/// refusal that says what to write instead. A field of this type needs
/// `#[schema(value_type = String)]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrText<T> {
    Value(T),
    /// It came from the wire, or from a form.
    Text(String),
}

impl<T> Default for OrText<T> {
    fn default() -> Self {
        Self::Text(String::new())
    }
}

impl Text for OrText<Purpose> {
    fn as_text(&self) -> &str {
        match self {
            Self::Value(purpose) => purpose.as_str(),
            Self::Text(text) => text,
        }
    }
}

impl Serialize for OrText<Purpose> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_text())
    }
}

impl Serialize for OrText<Timestamp> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Value(time) => serializer.serialize_str(&rfc3339(*time)),
            Self::Text(text) => serializer.serialize_str(text),
        }
    }
}

impl<'de, T> Deserialize<'de> for OrText<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(Self::Text)
    }
}

into_field! {
    [T] |value: T| -> OrText<T> { OrText::Value(value) }
    [T] |value: T| -> Option<OrText<T>> { Some(OrText::Value(value)) }
    [T] |value: Option<T>| -> Option<OrText<T>> { value.map(OrText::Value) }
    [] |text: &str| -> OrText<Purpose> { OrText::Text(text.to_owned()) }
    [] |text: &String| -> OrText<Purpose> { OrText::Text(text.clone()) }
}
