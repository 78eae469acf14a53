//! Takes the text and the files out of a mail that `mail-parser` has parsed. Only sandboxed
//! children call this.

mod html;

use itertools::Itertools;
use mail_parser::{Message, MessageParser, MessagePart, PartKind};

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
        PartKind::Html => Some(html::to_text(&part.text()?)),
        _ => Some(part.text()?.into_owned()),
    };
    [
        mail.text_body().filter_map(text_of_part).join("\n"),
        mail.html_body().filter_map(text_of_part).join("\n"),
    ]
}

/// A part's media type in lower case, such as `application/pdf`.
#[cfg_attr(
    target_arch = "wasm32",
    expect(dead_code, reason = "a phone reads no mail")
)]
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
