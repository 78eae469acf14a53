//! Removes the members that are `null` from a request, so that no type has to know them.
//!
//! Many JSON libraries write an unset member as `null`, and others leave it out. The body may hold
//! a passphrase or a value, so its parts are only borrowed, and its one copy is wiped.

use std::fmt;

use serde::{
    Deserializer,
    de::{MapAccess, Visitor},
};
use serde_json::value::RawValue;
use zeroize::Zeroizing;

/// How many levels are searched. Each reads the text once more, and the deepest request has six.
const DEPTH_MAX: usize = 8;

/// Returns the JSON without its members that are `null`, and with all else as it was written. It is
/// `None` if there is nothing to remove, or if the text is not JSON.
pub(super) fn without_null_members(json: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    if !json.windows(4).any(|word| word == b"null") {
        return None;
    }

    // The copy is never longer, so it never moves and leaves nothing unwiped behind.
    let mut copy = Zeroizing::new(Vec::with_capacity(json.len()));
    let value = serde_json::from_slice(json).ok()?;
    write_value(value, DEPTH_MAX, &mut copy).ok()?;
    Some(copy)
}

/// Appends a value to `copy`, without the null members in its first `levels` levels.
fn write_value(value: &RawValue, levels: usize, copy: &mut Vec<u8>) -> serde_json::Result<()> {
    let text = value.get();
    if levels > 0 && text.starts_with('{') {
        let members = serde_json::Deserializer::from_str(text).deserialize_map(PresentMembers)?;
        copy.push(b'{');
        for (index, (name, member)) in members.into_iter().enumerate() {
            if index > 0 {
                copy.push(b',');
            }
            copy.extend(name.get().as_bytes());
            copy.push(b':');
            write_value(member, levels - 1, copy)?;
        }
        copy.push(b'}');
    } else if levels > 0 && text.starts_with('[') {
        let items: Vec<&RawValue> = serde_json::from_str(text)?;
        copy.push(b'[');
        for (index, item) in items.into_iter().enumerate() {
            if index > 0 {
                copy.push(b',');
            }
            write_value(item, levels - 1, copy)?;
        }
        copy.push(b']');
    } else {
        copy.extend(text.as_bytes());
    }
    Ok(())
}

/// Reads the members of an object that are not `null`. Unlike a map it keeps a name that stands
/// twice, so that the request is still refused for that.
struct PresentMembers;

impl<'json> Visitor<'json> for PresentMembers {
    type Value = Vec<(&'json RawValue, &'json RawValue)>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'json>>(self, mut object: A) -> Result<Self::Value, A::Error> {
        let mut members = Vec::new();
        while let Some((name, value)) = object.next_entry::<_, &RawValue>()? {
            if value.get() != "null" {
                members.push((name, value));
            }
        }
        Ok(members)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stripped(json: &str) -> Option<String> {
        let copy = without_null_members(json.as_bytes())?;
        assert_eq!(copy.capacity(), json.len(), "the copy has moved");
        Some(String::from_utf8(copy.to_vec()).unwrap())
    }

    #[test]
    fn null_members_go_at_each_depth_and_all_else_stays_as_written() {
        let json = r#" {"svg": null, "ask": {"optional" : null , "a\"": "null"},
            "items": [{"type": null}, null, 1.50], "n": 1, "n": 1e400, "last": null} "#;
        assert_eq!(
            stripped(json).unwrap(),
            r#"{"ask":{"a\"":"null"},"items":[{},null,1.50],"n":1,"n":1e400}"#
        );
    }

    #[test]
    fn broken_json_is_left_to_the_reader_of_the_request() {
        assert_eq!(stripped(r#"{"svg": null"#), None);
        assert_eq!(stripped(r#"{"svg": null} x"#), None);
    }

    #[test]
    fn a_very_deep_value_is_copied_without_recursion() {
        let json = format!("{}null{}", "[".repeat(100_000), "]".repeat(100_000));
        assert_eq!(stripped(&json), Some(json));
    }
}
