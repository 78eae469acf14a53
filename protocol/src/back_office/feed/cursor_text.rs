//! The text of a feed's cursor, which says whose feed it is.
//!
//! Shard 0 and a home without shards write the plain [`Cursor`]. Any other shard writes its number
//! first, as two hexadecimal digits and `-`, so that one node's cursor confirms nothing at another.
//!
//! A program may have stored a cursor from when one feed covered all shards. It has such a part for
//! each, joined by dots. A part has `r` in place of `-` if its feed was beginning again, and no
//! cursor if it was at its start.

use super::Cursor;
use crate::model::refusal::Refusal;

/// Writes a cursor of this shard's feed.
#[must_use]
pub fn format(shard: u8, cursor: Cursor) -> String {
    if shard == 0 {
        cursor.to_string()
    } else {
        format!("{shard:02x}-{cursor}")
    }
}

/// Reads the position in this shard's feed. It is `None` if the text has none from which a reader
/// can go on.
///
/// # Errors
/// [`Refusal::BadCursor`] if no feed has written this text.
pub fn parse(shard: u8, text: &str) -> Result<Option<Cursor>, Refusal> {
    if let Ok(cursor) = text.parse() {
        return Ok((shard == 0).then_some(cursor));
    }

    let mut own = None;
    for part in text.split('.') {
        let (digits, cursor) = part.split_once(['-', 'r']).ok_or(Refusal::BadCursor {})?;
        let number = u8::from_str_radix(digits, 16).map_err(|_| Refusal::BadCursor {})?;
        if format!("{number:02x}") != digits {
            return Err(Refusal::BadCursor {});
        }
        if cursor.is_empty() {
            continue;
        }

        let cursor = cursor.parse()?;
        if number == shard && !part.contains('r') {
            own = Some(cursor);
        }
    }
    Ok(own)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: &str = "000000ab0000000000000007";
    const SECOND: &str = "000000000000000000000009";

    #[test]
    fn each_shard_goes_on_from_its_own_part_of_a_stored_cursor() {
        let stored = format!("01-{SECOND}.00-{FIRST}.02r{FIRST}.03-");
        assert_eq!(parse(0, &stored), Ok(FIRST.parse().ok()));
        assert_eq!(parse(1, &stored), Ok(SECOND.parse().ok()));
        for shard in 2..5 {
            assert_eq!(parse(shard, &stored), Ok(None));
        }
    }

    #[test]
    fn a_cursor_counts_only_at_the_shard_that_wrote_it() {
        let cursor = FIRST.parse().unwrap();
        assert_eq!(format(0, cursor), FIRST);
        for writer in [0, 1, 255] {
            for reader in [0, 1, 255] {
                let expected = (writer == reader).then_some(cursor);
                assert_eq!(parse(reader, &format(writer, cursor)), Ok(expected));
            }
        }
    }

    #[test]
    fn any_other_text_is_refused() {
        for text in ["", ".", "1-", "+1-", "0A-", "100-", "01", "01-7", "01-."] {
            assert_eq!(parse(0, text), Err(Refusal::BadCursor {}), "{text}");
        }
    }
}
