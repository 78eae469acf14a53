//! Reads texts and times from answers, where they may be missing.

use allod_protocol::model::time::Timestamp;
use serde_json::Value;

use crate::{OrText, Time, Word, Words};

/// A text in an answer. A missing one reads as empty.
pub trait Text {
    fn as_text(&self) -> &str;
}

impl Text for str {
    fn as_text(&self) -> &str {
        self
    }
}

impl Text for String {
    fn as_text(&self) -> &str {
        self
    }
}

impl Text for Option<String> {
    fn as_text(&self) -> &str {
        self.as_deref().unwrap_or_default()
    }
}

impl Text for Value {
    fn as_text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }
}

impl<T: Words> Text for Word<T> {
    fn as_text(&self) -> &str {
        self.as_str()
    }
}

impl<T: Words> Text for Option<Word<T>> {
    fn as_text(&self) -> &str {
        self.as_ref().map_or("", Word::as_str)
    }
}

/// A time in an answer, or a field's value that may be one.
pub trait MaybeTime {
    fn timestamp(&self) -> Option<Timestamp>;
}

impl MaybeTime for Time {
    fn timestamp(&self) -> Option<Timestamp> {
        self.known()
    }
}

impl MaybeTime for Option<Time> {
    fn timestamp(&self) -> Option<Timestamp> {
        self.and_then(Time::known)
    }
}

impl MaybeTime for Option<OrText<Timestamp>> {
    fn timestamp(&self) -> Option<Timestamp> {
        match self.as_ref()? {
            OrText::Value(time) => Some(*time),
            OrText::Text(text) => text.timestamp(),
        }
    }
}

impl<T: Text + ?Sized> MaybeTime for T {
    fn timestamp(&self) -> Option<Timestamp> {
        allod_text::time_text::parse_rfc3339(self.as_text())
    }
}

/// A value as people read it: text as it is, lists with commas, maps as `name: value`.
#[must_use]
pub fn value_text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(value_text).collect::<Vec<_>>().join(", "),
        Value::Object(pairs) => pairs
            .iter()
            .map(|(name, item)| format!("{name}: {}", value_text(item)))
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}
