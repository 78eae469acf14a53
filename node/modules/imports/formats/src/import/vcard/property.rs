//! Parses one vCard property into its name, parameters and value.
//!
//! Lines are unfolded as bytes, since a fold may split a character. Quoted-printable and Base64 are
//! decoded here. calcard parses plain values, with their escapes, structure and `data:` URLs.

use std::panic::catch_unwind;

use calcard::{Entry, Parser, vcard::VCardValue};
use data_encoding::{BASE64, BASE64_NOPAD, HEXUPPER_PERMISSIVE};
use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};

/// A property whose value is not decoded yet.
pub(super) struct Property {
    /// In capitals, without its group.
    pub(super) name: String,
    /// The group that links it to its label, such as `item1` in `item1.TEL`.
    pub(super) group: Option<String>,
    parameters: Vec<Parameter>,
    /// The unfolded value, still in its transfer encoding. An AGENT keeps its lines.
    value: Vec<u8>,
    charset: Charset,
    transfer_encoding: TransferEncoding,
}

/// A parameter such as `TYPE=WORK`. A bare word, as in version 2.1, is a type.
struct Parameter {
    /// In capitals.
    name: String,
    value: String,
}

/// A value's transfer encoding. Both `;quoted-printable` and `;ENCODING=B` occur.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TransferEncoding {
    Plain,
    QuotedPrintable,
    Base64,
}

impl TransferEncoding {
    /// Reads the encoding from the parameters before the colon.
    pub(super) fn from_parameters(head: &[u8]) -> Self {
        let head = String::from_utf8_lossy(head);
        for parameter in head.split(';').skip(1) {
            let parameter = parameter.trim().to_ascii_uppercase();
            let (is_named, word) = match parameter.split_once('=') {
                Some((name, word)) if name.trim_end() == "ENCODING" => {
                    (true, word.trim().trim_matches('"'))
                }
                Some(_) => continue,
                None => (false, parameter.as_str()),
            };
            match word {
                "QUOTED-PRINTABLE" => return Self::QuotedPrintable,
                "BASE64" => return Self::Base64,
                "Q" if is_named => return Self::QuotedPrintable,
                "B" if is_named => return Self::Base64,
                _ => {}
            }
        }
        Self::Plain
    }
}

/// The character sets in which a property may be written.
#[derive(Clone, Copy)]
struct Charset {
    /// The declared charset, unless it is UTF-8, which is tried first anyway.
    declared: Option<&'static Encoding>,
    /// The detected encoding of the file.
    of_file: &'static Encoding,
}

impl Charset {
    /// Decodes a property's bytes to text. A declared multi-byte charset is trusted. Otherwise text
    /// that is mostly valid UTF-8 is read as that, since version 2.1 sometimes declares the wrong
    /// charset. The rest is read in the declared charset or the file's.
    fn decode(self, bytes: &[u8]) -> String {
        if let Some(wide) = self.multi_byte() {
            return wide.decode_without_bom_handling(bytes).0.into_owned();
        }

        let as_utf_8 = String::from_utf8_lossy(bytes);
        let count = |is: fn(&char) -> bool| as_utf_8.chars().filter(is).count();
        let broken = count(|letter| *letter == char::REPLACEMENT_CHARACTER);
        if broken == 0 || count(|letter| !letter.is_ascii()) > 2 * broken {
            return as_utf_8.into_owned();
        }

        let of_file = if self.of_file == UTF_8 {
            WINDOWS_1252
        } else {
            self.of_file
        };
        self.declared
            .unwrap_or(of_file)
            .decode_without_bom_handling(bytes)
            .0
            .into_owned()
    }

    /// The declared charset if it is multi-byte. Its bytes may look like ASCII letters or escapes.
    fn multi_byte(self) -> Option<&'static Encoding> {
        self.declared.filter(|charset| !charset.is_single_byte())
    }
}

/// A property's decoded value.
pub(super) enum Content {
    Text(String),
    /// The parts of N, ADR or ORG, or the members of CATEGORIES or NICKNAME.
    Parts(Vec<String>),
    Bytes {
        bytes: Vec<u8>,
        media_type: Option<String>,
    },
}

impl Property {
    /// Parses a property, or returns `None` if it has no colon. `of_file` is the file's encoding.
    /// `indents_soft_breaks` says that a space follows each soft break.
    pub(super) fn parse(
        raw: &[u8],
        of_file: &'static Encoding,
        indents_soft_breaks: bool,
    ) -> Option<Self> {
        let carrier = TransferEncoding::from_parameters(&raw[..find_colon(raw)?]);
        let unfolded = unfold(raw, carrier, indents_soft_breaks);
        let undeclared = Charset {
            declared: None,
            of_file,
        };
        let mut colon = find_colon(&unfolded)?;
        let (mut group, mut name, mut parameters) = parse_head(&unfolded[..colon], undeclared);
        let ends_in_label = parameters.last().is_some_and(|last| last.name == "LABEL");

        if name == "ADR" && ends_in_label && !unfolded[..colon].ends_with(b"\"") {
            // The address label contains a colon that should have been quoted.
            let first_part = unfolded[colon + 1..]
                .split(|byte| *byte == b';')
                .next()
                .unwrap_or_default();
            colon += first_part
                .iter()
                .rposition(|byte| *byte == b':')
                .map_or(0, |index| index + 1);
            (group, name, parameters) = parse_head(&unfolded[..colon], undeclared);
        }

        let value = if name == "AGENT" {
            raw[self::find_colon(raw)? + 1..].to_vec()
        } else {
            unfolded[colon + 1..].to_vec()
        };
        let declared = parameters
            .iter()
            .find(|parameter| parameter.name == "CHARSET");
        let declared = declared.and_then(|charset| Encoding::for_label(charset.value.as_bytes()));
        let charset = Charset {
            declared: declared.filter(|declared| *declared != UTF_8),
            of_file,
        };

        Some(Self {
            name,
            group,
            parameters,
            value,
            charset,
            transfer_encoding: carrier,
        })
    }

    /// The property's types, with `pref` if it is the preferred one.
    pub(super) fn types(&self) -> Vec<String> {
        let mut types: Vec<String> = Vec::new();
        for parameter in &self.parameters {
            let words = match (parameter.name.as_str(), parameter.value.as_str()) {
                ("TYPE", words) => words,
                ("PREF", "1") => "pref",
                _ => continue,
            };
            for word in words.split(',').map(|word| word.trim().to_lowercase()) {
                // These are the defaults, and add nothing.
                if !matches!(&*word, "" | "internet" | "voice") && !types.contains(&word) {
                    types.push(word);
                }
            }
        }
        types
    }

    pub(super) fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters
            .iter()
            .find(|parameter| parameter.name == name)
            .map(|parameter| &*parameter.value)
    }

    /// The property's name followed by the parameters that no other field keeps, as in
    /// `EMAIL;LANGUAGE=fr`.
    pub(super) fn remaining_parameters(&self) -> String {
        let mut rest = self.name.clone();
        for Parameter { name, value } in &self.parameters {
            let has_own_field = matches!(
                &**name,
                "TYPE" | "ENCODING" | "CHARSET" | "VALUE" | "LABEL" | OMITTED_YEAR
            ) || (name == "PREF" && value == "1");
            if !has_own_field {
                rest.push_str(&format!(";{name}={value}"));
            }
        }
        rest
    }

    /// The value as it was written.
    pub(super) fn raw_text(&self) -> String {
        self.charset.decode(&self.value).trim().to_owned()
    }

    /// Decodes the value, or returns `None` if it is invalid.
    pub(super) fn decode(&self, version: Option<&str>) -> Option<Content> {
        if self.name == "AGENT" {
            return Some(Content::Text(self.raw_text().replace("\r\n", "\n")));
        }
        match self.transfer_encoding {
            TransferEncoding::Base64 => self.decode_base64(),
            TransferEncoding::QuotedPrintable => Some(self.decode_quoted_printable()),
            TransferEncoding::Plain => self.decode_plain(version.unwrap_or("3.0")),
        }
    }

    /// Parses a value that has no transfer encoding, by the rules of this vCard `version`. calcard
    /// parses only whole cards, so the property is wrapped in one. Returns `None` if calcard fails.
    fn decode_plain(&self, version: &str) -> Option<Content> {
        let value_type = self
            .parameter("VALUE")
            .map(|word| format!(";VALUE={word}"))
            .unwrap_or_default();
        let line = format!(
            "{}{value_type}:{}",
            self.name,
            self.charset.decode(&self.value)
        );
        let card = format!("BEGIN:VCARD\r\nVERSION:{version}\r\n{line}\r\nEND:VCARD\r\n");

        // Files are untrusted, so a panic in the parser must lose only this property.
        let entry = catch_unwind(|| Parser::new(&card).entry()).ok()?;
        let Entry::VCard(card) = entry else {
            return None;
        };

        let values = card.entries.into_iter().nth(1)?.values;
        if self.separator().is_some() {
            return Some(Content::Parts(values.into_iter().map(part_text).collect()));
        }

        let mut values = values.into_iter();
        match (values.next(), values.next()) {
            (Some(VCardValue::Text(text)), None) => Some(Content::Text(text.replace("\r\n", "\n"))),
            (Some(VCardValue::Binary(data)), None) => Some(Content::Bytes {
                bytes: data.data,
                media_type: data.content_type,
            }),
            // Numbers, dates and lists are kept as they were written.
            _ => Some(Content::Text(self.raw_text())),
        }
    }

    /// Decodes the Base64 of old cards. A picture stays binary even if it happens to be valid
    /// UTF-8.
    fn decode_base64(&self) -> Option<Content> {
        let digits: Vec<u8> = self
            .value
            .iter()
            .copied()
            .filter(|byte| !byte.is_ascii_whitespace())
            .collect();
        let bytes = BASE64
            .decode(&digits)
            .or_else(|_| BASE64_NOPAD.decode(&digits))
            .ok()?;
        let is_text = !matches!(&*self.name, "PHOTO" | "LOGO" | "SOUND" | "KEY");

        match String::from_utf8(bytes) {
            Ok(text) if is_text => Some(Content::Text(text)),
            Ok(text) => Some(Content::Bytes {
                bytes: text.into_bytes(),
                media_type: None,
            }),
            Err(bytes) => Some(Content::Bytes {
                bytes: bytes.into_bytes(),
                media_type: None,
            }),
        }
    }

    /// Decodes quoted-printable. A separator or an escape that is itself encoded is literal text.
    fn decode_quoted_printable(&self) -> Content {
        let separator = self.separator();
        let has_escapes = self.charset.multi_byte().is_none();
        let mut parts = vec![Vec::new()];
        let mut rest = self.value.trim_ascii_end();
        while let [first, after @ ..] = rest {
            rest = after;
            let hex = after
                .get(..2)
                .and_then(|pair| HEXUPPER_PERMISSIVE.decode(pair).ok());
            let byte = match (first, hex, after.first()) {
                (b'=', Some(byte), _) => {
                    rest = &after[2..];
                    byte[0]
                }
                (b'\\', _, Some(escaped)) if has_escapes && b"nN;,:\\".contains(escaped) => {
                    rest = &after[1..];
                    if matches!(escaped, b'n' | b'N') {
                        b'\n'
                    } else {
                        *escaped
                    }
                }
                (mark, ..) if separator == Some(*mark) => {
                    parts.push(Vec::new());
                    continue;
                }
                _ => *first,
            };
            parts.last_mut().expect("there is always one").push(byte);
        }

        let mut parts = parts
            .into_iter()
            .map(|part| self.charset.decode(&part).replace("\r\n", "\n"));
        if separator.is_some() {
            Content::Parts(parts.collect())
        } else {
            Content::Text(parts.next().unwrap_or_default())
        }
    }

    /// The character between the parts of this property's value, if the value is structured or a
    /// list.
    fn separator(&self) -> Option<u8> {
        match &*self.name {
            "N" | "ADR" | "ORG" => Some(b';'),
            "CATEGORIES" | "NICKNAME" => Some(b','),
            _ => None,
        }
    }
}

/// Apple's parameter for a birthday without a year: `BDAY;X-APPLE-OMIT-YEAR=1604:1604-02-29`.
pub(super) const OMITTED_YEAR: &str = "X-APPLE-OMIT-YEAR";

/// Parses the part of a property before the colon into its group, its name in capitals, and its
/// parameters. Parameters that name a transfer encoding in full are dropped.
fn parse_head(head: &[u8], charset: Charset) -> (Option<String>, String, Vec<Parameter>) {
    let head = charset.decode(head);
    let mut quoted = false;
    let mut parts = head.split(|letter| {
        quoted ^= letter == '"';
        letter == ';' && !quoted
    });
    let name = parts.next().unwrap_or_default().trim();
    let (group, name) = name.rsplit_once('.').map_or((None, name), |(group, name)| {
        (Some(group.to_lowercase()), name)
    });

    let parameter = |parameter: &str| {
        let (name, value) = parameter.split_once('=').unwrap_or(("TYPE", parameter));
        let name = name.trim().to_ascii_uppercase();
        let value = value.trim().replace('"', "");
        let is_transfer_encoding = matches!(
            &*value.to_ascii_uppercase(),
            "QUOTED-PRINTABLE" | "BASE64" | "8BIT" | "7BIT"
        );
        (!is_transfer_encoding && !value.is_empty()).then_some(Parameter { name, value })
    };

    (
        group,
        name.trim().to_ascii_uppercase(),
        parts.filter_map(parameter).collect(),
    )
}

fn part_text(value: VCardValue) -> String {
    match value {
        VCardValue::Text(text) => text,
        VCardValue::Component(texts) => texts.join(", "),
        _ => String::new(),
    }
}

/// The offset of the colon that ends a property's name and parameters. It is the first one outside
/// quotation marks, or else the first of all.
fn find_colon(property: &[u8]) -> Option<usize> {
    let mut quoted = false;
    let outside = property.iter().position(|byte| {
        quoted ^= *byte == b'"';
        *byte == b':' && !quoted
    });
    outside.or_else(|| property.iter().position(|byte| *byte == b':'))
}

/// Joins a property's lines. It removes the line ends, the blank that indents a continuation, and
/// the `=` of quoted-printable's soft breaks. A blank after a soft break is removed only if
/// `indents_soft_breaks` is set.
fn unfold(raw: &[u8], encoding: TransferEncoding, indents_soft_breaks: bool) -> Vec<u8> {
    let mut lines = raw
        .split(|byte| *byte == b'\n')
        .map(|line| line.strip_suffix(b"\r").unwrap_or(line));
    let mut unfolded = lines.next().unwrap_or_default().to_vec();
    for line in lines {
        let is_soft = encoding == TransferEncoding::QuotedPrintable && unfolded.ends_with(b"=");
        if is_soft {
            unfolded.pop();
        }
        let is_indented = (!is_soft || indents_soft_breaks) && starts_with_blank(line);
        unfolded.extend_from_slice(if is_indented { &line[1..] } else { line });
    }
    unfolded
}

fn starts_with_blank(line: &[u8]) -> bool {
    matches!(line, [b' ' | b'\t', ..])
}

/// How many soft breaks a quoted-printable property has, and how many of them a blank follows.
pub(super) fn count_soft_breaks(raw: &[u8]) -> (usize, usize) {
    if find_colon(raw).is_none_or(|colon| {
        TransferEncoding::from_parameters(&raw[..colon]) != TransferEncoding::QuotedPrintable
    }) {
        return (0, 0);
    }

    let lines = raw
        .split(|byte| *byte == b'\n')
        .map(|line| line.strip_suffix(b"\r").unwrap_or(line));
    let breaks = lines
        .clone()
        .zip(lines.skip(1))
        .filter(|(line, _)| line.ends_with(b"="));
    breaks.fold((0, 0), |(all, indented), (_, next)| {
        (all + 1, indented + usize::from(starts_with_blank(next)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(raw: &[u8]) -> Property {
        let (all, indented) = count_soft_breaks(raw);
        Property::parse(raw, WINDOWS_1252, all == indented).unwrap()
    }

    fn text(raw: &[u8], version: &str) -> String {
        match read(raw).decode(Some(version)).unwrap() {
            Content::Text(text) => text,
            Content::Parts(parts) => parts.join("|"),
            Content::Bytes { bytes, .. } => format!("{bytes:?}"),
        }
    }

    #[test]
    fn old_cards_are_read_in_the_charset_that_they_are_in() {
        for (raw, shown) in [
            (
                &b"FN;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:K=C3=B6hnlein"[..],
                "Köhnlein",
            ),
            (b"FN;ENCODING=QUOTED-PRINTABLE:K=C3=B6hnlein", "Köhnlein"),
            (b"FN;quoted-printable:K=C3=B6hnlein", "Köhnlein"),
            (
                b"FN;encoding=\"Quoted-Printable\":K=c3=b6hnlein",
                "Köhnlein",
            ),
            (b"FN;ENCODING=QUOTED-PRINTABLE:K=F6hnlein", "Köhnlein"),
            (b"FN;CHARSET=ISO-8859-1:K\xF6hnlein", "Köhnlein"),
            (b"FN:K\xF6hnlein", "Köhnlein"),
            (b"FN;CHARSET=ISO-8859-1:K\xC3\xB6hnlein", "Köhnlein"),
            (
                b"LABEL;CHARSET=Windows-1251;QUOTED-PRINTABLE:=CB=FC=E2=B3=E2",
                "Львів",
            ),
            (
                b"FN;CHARSET=SHIFT_JIS;ENCODING=QUOTED-PRINTABLE:=8ER=93c=91=BE=98Y",
                "山田太郎",
            ),
            (
                b"FN;CHARSET=SHIFT_JIS;ENCODING=QUOTED-PRINTABLE:=95\\=8E=A6",
                "表示",
            ),
            (b"NOTE;ENCODING=QUOTED-PRINTABLE:a=0D=0A=\nb", "a\nb"),
        ] {
            assert_eq!(text(raw, "2.1"), shown, "{}", String::from_utf8_lossy(raw));
        }
    }

    #[test]
    fn one_broken_byte_costs_one_letter() {
        assert_eq!(
            text(b"NOTE:Gr\xC3\xBC\xC3\x9Fe aus K\xC3\xB6ln\xC3", "3.0"),
            "Grüße aus Köln\u{fffd}"
        );
    }

    #[test]
    fn lines_are_joined_before_letters_are_read() {
        assert_eq!(text(b"NOTE:Gr\xC3\r\n \xBC\xC3\x9Fe", "3.0"), "Grüße");
        assert_eq!(
            text(
                b"FN;ENCODING=QUOTED-PRINTABLE:=D0=\r\n =92=D0=B5=D1=\r\n =80",
                "2.1"
            ),
            "Вер"
        );
        assert_eq!(
            text(b"NOTE;QUOTED-PRINTABLE:one=\r\n two=\r\nthree", "2.1"),
            "one twothree"
        );
    }

    #[test]
    fn encoded_separators_separate_nothing() {
        assert_eq!(text(b"ORG;QUOTED-PRINTABLE:A=3BB;C\\;D", "2.1"), "A;B|C;D");
        assert_eq!(text(b"CATEGORIES;QUOTED-PRINTABLE:a=2Cb,c", "2.1"), "a,b|c");
    }

    #[test]
    fn escapes_folds_and_parts_are_undone() {
        assert_eq!(text(b"NOTE:a\\nb\\, c\r\n  d", "3.0"), "a\nb, c d");
        assert_eq!(
            text(b"HOME.ADR:;;1 rue\\, A;\r\n Namur;WAL;5000;Belgique", "4.0"),
            "||1 rue, A|Namur|WAL|5000|Belgique"
        );
        assert_eq!(text(b"CATEGORIES:a,b\\,c", "4.0"), "a|b,c");
        assert_eq!(text(b"PHOTO;ENCODING=b:AAEC", "3.0"), "[0, 1, 2]");
        assert_eq!(
            text(b"PHOTO:data:image/png;base64,AAEC/w==", "4.0"),
            "[0, 1, 2, 255]"
        );
        assert_eq!(text(b"GEO:48.09,-4.32", "3.0"), "48.09,-4.32");
    }

    #[test]
    fn a_colon_in_an_address_label_does_not_shift_the_address() {
        let property = read(b"ADR;TYPE=work;LABEL=1 rue A^n: B:x\\ny:;;1 rue A;Lyon;;69001;France");
        assert_eq!(property.parameter("LABEL"), Some("1 rue A^n: B:x\\ny"));
        let Some(Content::Parts(parts)) = property.decode(Some("4.0")) else {
            panic!()
        };
        assert_eq!(parts, ["", "", "1 rue A", "Lyon", "", "69001", "France"]);
    }

    #[test]
    fn what_stands_before_the_colon_is_told_apart() {
        let property = read(b"item1.EMAIL;TYPE=\"a:b\",Home;type=pref;LANGUAGE=fr:x@y.z");
        assert_eq!(
            (property.name.as_str(), property.group.as_deref()),
            ("EMAIL", Some("item1"))
        );
        assert_eq!(property.remaining_parameters(), "EMAIL;LANGUAGE=fr");
        assert_eq!(read(b"TEL;WORK;VOICE;FAX;8BIT:1").types(), ["work", "fax"]);
        assert!(Property::parse(b"no colon", UTF_8, true).is_none());
    }
}
