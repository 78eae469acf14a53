//! What passes between an assistant and the person: its limits, and the text that both see.

use serde_json::Value;

use crate::plain;

/// Fields in one ask or read: as many as a person still checks one by one.
pub const FIELDS_MAX: usize = 20;
/// The longest reason that an assistant may give for an ask.
pub const REASON_MAX_CHARS: usize = 200;
/// The limit for one value, about a page of text.
pub const VALUE_MAX_CHARS: usize = 2_000;

/// Returns the text on one line, without characters that a model reads but a person cannot see.
pub fn visible_text(text: &str) -> String {
    let is_hidden =
        |c| allod_protocol::peer::petname::is_invisible(c) || matches!(c, '\u{fe00}'..='\u{fe0f}');
    plain(text).replace(is_hidden, "")
}

/// Formats a value as an assistant receives it. The person previews the same text.
pub fn value_for_assistant(value: &Value) -> String {
    let text = visible_text(&allod_api::value_text(value));
    if text.chars().count() <= VALUE_MAX_CHARS {
        return text;
    }
    text.chars()
        .take(VALUE_MAX_CHARS - 1)
        .chain(['…'])
        .collect()
}
