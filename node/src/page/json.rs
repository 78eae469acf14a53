//! The API's answers, read.

use allod_formats::time_text;
use allod_protocol::model::time::Timestamp;
use serde_json::Value;

/// A text; empty for none.
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// A number; 0 for none.
pub fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

/// A time.
pub fn time(value: &Value) -> Option<Timestamp> {
    time_text::parse_rfc3339(value.as_str()?)
}

/// A list; empty for none.
pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The texts of a list.
pub fn texts(value: &Value) -> Vec<&str> {
    list(value).iter().filter_map(Value::as_str).collect()
}

/// The items of a listing.
pub fn items(answer: &Value) -> &[Value] {
    list(&answer["items"])
}
