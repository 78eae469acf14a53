//! Takes the text and the files out of a mail that `mail-parser` has parsed. Only sandboxed
//! children call this.

mod html;

use itertools::Itertools;
use mail_parser::{
    Message, MessageParser, MessagePart, MimeHeaders, PartType,
    decoders::{base64::base64_decode, quoted_printable::quoted_printable_decode},
};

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
    let text_of_part = |id: &u32| match &mail.part(*id)?.body {
        PartType::Text(text) => Some(text.to_string()),
        PartType::Html(text) => Some(html::to_text(text)),
        _ => None,
    };
    [&mail.text_body, &mail.html_body].map(|parts| parts.iter().filter_map(text_of_part).join("\n"))
}

/// A part's media type in lower case, such as `application/pdf`.
#[cfg_attr(
    target_arch = "wasm32",
    expect(dead_code, reason = "a phone reads no mail")
)]
pub(crate) fn media_type(part: &MessagePart<'_>) -> String {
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

/// The bytes of a part as they were attached, or `None` if they can't be decoded. They are decoded
/// from the raw mail, since the parser would convert a text to UTF-8, and so change an XML invoice.
#[cfg_attr(
    target_arch = "wasm32",
    expect(dead_code, reason = "a phone reads no mail")
)]
pub(crate) fn part_bytes(mail: &Message<'_>, part: &MessagePart<'_>) -> Option<Vec<u8>> {
    if let PartType::Binary(bytes) | PartType::InlineBinary(bytes) = &part.body
        && !part.is_encoding_problem
    {
        return Some(bytes.to_vec());
    }

    let raw = mail
        .raw_message
        .get(part.offset_body as usize..part.offset_end as usize)?;
    let encoding = part.content_transfer_encoding().unwrap_or_default();
    match encoding.trim().to_ascii_lowercase().as_str() {
        "base64" => {
            // RFC 2045 has all other characters ignored.
            let is_digit = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/=".contains(byte);
            let digits: Vec<u8> = raw.iter().copied().filter(is_digit).collect();
            base64_decode(&digits)
        }
        "quoted-printable" => quoted_printable_decode(raw),
        _ => Some(raw.to_vec()),
    }
}
