//! Takes the text and the files out of a mail that `mail-parser` has parsed. Only sandboxed
//! children call this.

mod html;

use itertools::Itertools;
use mail_parser::{Charset, Message, MessageParser, MessagePart, PartKind};

use crate::text;

/// Parses a mail. Returns `None` if it has no headers.
#[must_use]
pub fn parse(bytes: &[u8]) -> Option<Message<'_>> {
    MessageParser::new().parse(bytes)
}

/// What a person reads in a mail: its plain version, or else the words of its HTML.
#[must_use]
pub fn readable_text(mail: &Message<'_>) -> String {
    plain_and_html_text(mail)
        .into_iter()
        .find(|text| !text.trim().is_empty())
        .unwrap_or_default()
}

/// The plain version and the HTML version as text. They are equal if the mail has only one.
pub(crate) fn plain_and_html_text(mail: &Message<'_>) -> [String; 2] {
    let text_of_part = |part: MessagePart<'_>| match part.kind() {
        PartKind::Html => Some(html::to_text(&decode_text(part)?)),
        _ => decode_text(part),
    };
    [
        mail.text_body().filter_map(text_of_part).join("\n"),
        mail.html_body().filter_map(text_of_part).join("\n"),
    ]
}

/// Decodes a text part. Returns `None` for any other part.
///
/// Senders mislabel their charset, and a misread no-break space would cut the thousands off an
/// amount. So valid UTF-8 is read as that, and other bytes are treated like a file's unless the
/// label names a charset that they can have.
fn decode_text(part: MessagePart<'_>) -> Option<String> {
    if !part.is_text() {
        return None;
    }

    let bytes = part.decoded();
    let declared = part
        .content_type()
        .and_then(|content_type| content_type.attribute("charset"))
        .and_then(|label| Charset::from_label(label.as_bytes()))
        .filter(|charset| *charset != Charset::Utf8);
    // UTF-7 and ISO-2022-JP consist of ASCII bytes.
    let is_clearly_utf_8 = !bytes.is_ascii() && str::from_utf8(&bytes).is_ok();

    let decoded = match declared {
        Some(charset) if !is_clearly_utf_8 => charset.decode(&bytes),
        _ => text::decode(&bytes).0,
    };
    Some(decoded.into_owned())
}

/// A part's media type in lower case, such as `application/pdf`.
pub(crate) fn media_type(part: MessagePart<'_>) -> String {
    let declared = part.content_type().map(|content_type| {
        format!(
            "{}/{}",
            content_type.ctype(),
            content_type.subtype().unwrap_or_default()
        )
    });
    declared
        .unwrap_or_else(|| "text/plain".to_owned())
        .to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOTAL: &str = "Total à régler : 1\u{a0}138,50 €";

    fn read(charset: &str, body: &[u8]) -> String {
        let header = format!("From: a@b.example\nContent-Type: text/plain; charset={charset}\n\n");
        readable_text(&parse(&[header.as_bytes(), body].concat()).unwrap())
    }

    #[test]
    fn a_mislabelled_charset_does_not_break_an_amount() {
        let windows_1252 = b"Total \xE0 r\xE9gler : 1\xA0138,50 \x80";
        for charset in ["utf-8", "us-ascii", "iso-8859-1", "x-unknown"] {
            assert_eq!(read(charset, TOTAL.as_bytes()), TOTAL, "{charset}");
            assert_eq!(read(charset, windows_1252), TOTAL, "{charset}");
        }
    }

    #[test]
    fn a_label_that_fits_its_bytes_decides() {
        assert_eq!(read("iso-8859-15", b"12 \xA4"), "12 €");
        assert_eq!(read("utf-7", b"12 +IKw-"), "12 €");
        assert_eq!(read("utf-16le", b"1\x002\x00 \x00\xAC\x20"), "12 €");
    }
}
