//! What a server tells about a mail without its body.

use data_encoding::{BASE64_NOPAD, HEXUPPER_PERMISSIVE};

use super::value::{Fetched, Value, after, number};
use crate::limits::{HEADER_MAX_BYTES, NAME_MAX_BYTES, PARTS_MAX};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    pub uid: u32,
    /// When the provider received it, in seconds since 1970. The sender has no say in it.
    pub arrived: Option<i64>,
    pub size: u32,
    /// All header lines, cut at 64 KiB. A stranger wrote them.
    pub header: Vec<u8>,
    /// The parts that have content, also inside attached mails. It is empty if the structure is unreadable.
    pub parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// Its place in the mail, such as `2.1`.
    pub section: String,
    /// In lower case, such as `application/pdf`.
    pub media_type: String,
    /// The file's name, which a stranger chose. Encoded words (RFC 2047) are left as they are.
    pub name: Option<String>,
    pub encoding: Encoding,
    /// Its size with that encoding.
    pub size: u32,
    /// Whether it is inside an attached mail, which anybody may have written.
    pub is_enclosed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    Identity,
    Base64,
    QuotedPrintable,
}

impl Head {
    /// Reads a `FETCH` response, without its `* `.
    #[must_use]
    pub fn read(response: &[u8]) -> Option<Self> {
        let fetched = Fetched::read(response)?;
        let (header, mut parts) = (fetched.body()?, Vec::new());
        gather(fetched.item("BODYSTRUCTURE").and_then(Value::list).unwrap_or_default(), "", &mut parts);
        let time = |text: &[u8]| jiff::Timestamp::strptime("%d-%b-%Y %H:%M:%S %z", text.trim_ascii()).ok();
        Some(Self {
            uid: fetched.number("UID")?,
            arrived: fetched.item("INTERNALDATE").and_then(Value::bytes).and_then(time).map(|at| at.as_second()),
            size: fetched.number("RFC822.SIZE").unwrap_or_default(),
            header: header[..header.len().min(HEADER_MAX_BYTES)].to_vec(),
            parts,
        })
    }
}

/// A multipart begins with its children. The depth is bounded by that of the values.
fn gather(body: &[Value<'_>], section: &str, parts: &mut Vec<Part>) {
    if body.first().and_then(Value::list).is_none() {
        let section = if section.is_empty() { "1" } else { section };
        // An attached mail has its own structure after its envelope.
        if let [kind, subtype, _, _, _, _, _, _, Value::List(inner), ..] = body
            && kind.is("message")
            && subtype.is("rfc822")
        {
            let (first, is_multipart) = (parts.len(), inner.first().and_then(Value::list).is_some());
            gather(inner, &if is_multipart { section.to_owned() } else { format!("{section}.1") }, parts);
            return parts[first..].iter_mut().for_each(|part| part.is_enclosed = true);
        }
        return parts.extend(Part::read(body, section).filter(|_| parts.len() < PARTS_MAX));
    }
    for (child, place) in body.iter().map_while(Value::list).zip(1..) {
        gather(child, format!("{section}.{place}").trim_start_matches('.'), parts);
    }
}

impl Part {
    fn read(body: &[Value<'_>], section: &str) -> Option<Self> {
        let [kind, subtype, parameters, _, _, encoding, size, more @ ..] = body else { return None };
        // The disposition's place depends on the media type, but it alone is a word followed by a list.
        let of_disposition = more.iter().filter_map(Value::list).find_map(|list| match list {
            [Value::Text(_), Value::List(parameters)] => parameter(parameters, "filename"),
            _ => None,
        });
        let known = [("base64", Encoding::Base64), ("quoted-printable", Encoding::QuotedPrintable)];
        Some(Self {
            section: section.to_owned(),
            media_type: text(&[kind.bytes()?, subtype.bytes()?].join(&b'/')).to_ascii_lowercase(),
            name: of_disposition.or_else(|| parameter(parameters.list()?, "name")),
            encoding: known.iter().find(|(word, _)| encoding.is(word)).map_or(Encoding::Identity, |(_, it)| *it),
            size: number(size.bytes()?)?,
            is_enclosed: false,
        })
    }
}

/// A parameter's value, which RFC 2231 lets come in pieces (`name*0`) and with escapes (`name*`).
fn parameter(parameters: &[Value<'_>], name: &str) -> Option<String> {
    let (mut plain, mut pieces) = (None, Vec::new());
    for [key, value] in parameters.as_chunks().0 {
        let (Some(suffix), Some(value)) = (key.bytes().and_then(|key| after(key, name)), value.bytes()) else {
            continue;
        };
        match suffix {
            [] => plain = Some(value.to_vec()),
            [b'*'] | [b'*', b'0', b'*'] => {
                pieces.extend(unescaped(value.splitn(3, |byte| *byte == b'\'').last()?, b'%'))
            }
            [b'*', .., b'*'] => pieces.extend(unescaped(value, b'%')),
            [b'*', ..] => pieces.extend(value),
            _ => {}
        }
    }
    Some(pieces).filter(|pieces| !pieces.is_empty()).or(plain).map(|bytes| text(&bytes))
}

/// Reads UTF-8, or else Latin-1.
fn text(bytes: &[u8]) -> String {
    let mut text =
        String::from_utf8(bytes.to_vec()).unwrap_or_else(|_| bytes.iter().copied().map(char::from).collect());
    text.truncate(text.floor_char_boundary(NAME_MAX_BYTES));
    text
}

impl Encoding {
    /// The most that content of this size takes once it is encoded, with its line ends.
    pub(super) const fn encoded_max_bytes(self, bytes: usize) -> usize {
        match self {
            Self::Identity => bytes,
            Self::Base64 => bytes.saturating_add(bytes / 2).saturating_add(16),
            Self::QuotedPrintable => bytes.saturating_mul(4),
        }
    }

    #[must_use]
    pub fn decode(self, bytes: Vec<u8>) -> Option<Vec<u8>> {
        match self {
            Self::Identity => Some(bytes),
            Self::QuotedPrintable => Some(unescaped(&bytes, b'=')),
            Self::Base64 => from_base64(&bytes),
        }
    }
}

/// RFC 2045 has all other characters ignored, and lets the data end at the padding. But some senders pad each piece
/// of a file, so what follows counts as long as it is nothing but whole base64.
fn from_base64(encoded: &[u8]) -> Option<Vec<u8>> {
    let is_digit = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/');
    let digits = |piece: &[u8]| Vec::from_iter(piece.iter().copied().filter(is_digit));
    let mut pieces = encoded.split(|byte| *byte == b'=').peekable();
    let mut decoded = BASE64_NOPAD.decode(&digits(pieces.next()?)).ok()?;
    while let Some(piece) = pieces.next_if(|piece| piece.iter().all(|byte| is_digit(byte) || b"\r\n".contains(byte))) {
        let digits = digits(piece);
        let is_whole = pieces.peek().is_some() || digits.len() % 4 == 0;
        let Some(more) = BASE64_NOPAD.decode(&digits).ok().filter(|_| is_whole) else { break };
        decoded.extend(more);
    }
    Some(decoded)
}

/// Replaces each `sign` and its two hexadecimal digits by their byte. A sign at the end of a line joins it to the next.
fn unescaped(mut rest: &[u8], sign: u8) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(rest.len());
    while let Some(byte) = rest.split_off_first() {
        let mut decoded = [*byte];
        if let Some(digits) = rest.get(..2).filter(|_| *byte == sign) {
            if digits == b"\r\n" {
                rest = &rest[2..];
                continue;
            }
            match HEXUPPER_PERMISSIVE.decode_mut(digits, &mut decoded) {
                Ok(_) => rest = &rest[2..],
                Err(_) => decoded = [sign],
            }
        }
        bytes.extend(decoded);
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_get_their_sections_names_and_encodings() {
        let response = concat!(
            r#"7 FETCH (UID 9 INTERNALDATE " 2-Feb-2026 01:00:00 +0100" RFC822.SIZE 900 BODYSTRUCTURE ("#,
            r#"(("TEXT" "PLAIN" NIL NIL NIL NIL 5 1)"#,
            r#"("text" "xml" ("name" "a.xml") NIL NIL "Quoted-Printable" 6 1) "x")"#,
            r#"("application" "pdf" ("name" "old") NIL NIL "base64" 8 NIL"#,
            r#" ("attachment" ("filename*0*" "utf-8''re%C3%A7" "filename*1" "u 5%25.pdf")) NIL) "mixed" ("a" "b"))"#,
            " BODY[HEADER]<0> {6}\r\nA: )\r\n)",
        );
        let head = Head::read(response.as_bytes()).unwrap();
        assert_eq!((head.uid, head.arrived, head.size, &*head.header), (9, Some(1_769_990_400), 900, &b"A: )\r\n"[..]));
        let parts: Vec<_> =
            head.parts.iter().map(|it| (&*it.section, &*it.media_type, it.name.as_deref(), it.encoding)).collect();
        let expected = [
            ("1.1", "text/plain", None, Encoding::Identity),
            ("1.2", "text/xml", Some("a.xml"), Encoding::QuotedPrintable),
            ("2", "application/pdf", Some("reçu 5%25.pdf"), Encoding::Base64),
        ];
        assert_eq!(parts, expected);
        assert_eq!(Encoding::QuotedPrintable.decode(b"a=3Db=\r\nc=zz=".to_vec()).unwrap(), b"a=bc=zz=");
        assert_eq!(Encoding::Base64.decode(b"JVBE\r\nRg==\r\nfooter".to_vec()).unwrap(), b"%PDF");
        assert_eq!(Encoding::Base64.decode(b"JQ==\r\nUEQ=Ri0x\r\n".to_vec()).unwrap(), b"%PDF-1");
    }

    #[test]
    fn the_files_of_attached_mails_are_found_and_marked() {
        let (text, pdf) =
            (r#"("text" "plain" NIL NIL NIL NIL 5 1)"#, r#"("application" "pdf" NIL NIL NIL "base64" 8)"#);
        let attached = |body: &str| format!(r#"("MESSAGE" "RFC822" NIL NIL NIL NIL 90 (NIL NIL) {body} 9)"#);
        let structure = [pdf, &attached(&format!(r#"({text}{pdf} "mixed")"#)), &attached(pdf)].concat();
        let response = format!(r#"1 FETCH (UID 1 BODYSTRUCTURE ({structure} "mixed") BODY[HEADER] "")"#);
        let parts = Head::read(response.as_bytes()).unwrap().parts;
        let found = Vec::from_iter(parts.iter().map(|part| (&*part.section, part.is_enclosed)));
        assert_eq!(found, [("1", false), ("2.1", true), ("2.2", true), ("3.1", true)]);
    }
}
