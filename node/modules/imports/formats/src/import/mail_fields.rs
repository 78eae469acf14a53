//! The header fields of one mail (RFC 5322). Only the few that matter are decoded.

use allod_protocol::model::time::Timestamp;
use allod_text::time_text::format_sortable;
use mail_parser::{HeaderForm, ParsedValue};

/// The most bytes in an address.
pub(super) const ADDRESS_MAX_BYTES: usize = 120;

/// An address, and the name that is shown for it.
pub(super) struct Mailbox {
    /// In lower case.
    pub(super) address: String,
    pub(super) name: String,
}

impl Mailbox {
    /// Builds a mailbox with its address in lower case. Returns `None` if the address is too long,
    /// or has other characters than letters, digits and common punctuation.
    pub(super) fn new(address: &str, name: &str) -> Option<Self> {
        let is_plain = address
            .chars()
            .all(|letter| letter.is_alphanumeric() || "@.-_+='".contains(letter));
        (is_plain && address.len() <= ADDRESS_MAX_BYTES).then(|| Self {
            address: address.to_ascii_lowercase(),
            name: name.to_owned(),
        })
    }
}

/// The undecoded header fields of a mail.
pub(super) struct HeaderFields<'m> {
    /// Each field's name and all its bytes, from the top.
    all: Vec<(&'m [u8], &'m [u8])>,
    /// Whether the empty line was reached. Otherwise more fields may hide behind a broken one, or
    /// behind the cut.
    pub(super) is_complete: bool,
}

impl<'m> HeaderFields<'m> {
    /// Splits the beginning of a mail into its header fields, without decoding them. It stops at
    /// the empty line, or at the first line that is not a field.
    pub(super) fn parse(mail: &'m [u8]) -> Self {
        let mut all = Vec::with_capacity(32);
        let mut start = 0;
        // A line that begins with a blank continues the field before it.
        let field_ends = memchr::memchr_iter(b'\n', mail)
            .filter(|end| !matches!(mail.get(end + 1), Some(b' ' | b'\t')));
        let ends_name =
            |byte: &u8| !matches!(byte, b'-' | b'_' | b'.') && !byte.is_ascii_alphanumeric();
        for end in field_ends {
            let header = &mail[start..=end];
            match header.iter().position(ends_name) {
                Some(colon @ 1..) if header[colon] == b':' => all.push((&header[..colon], header)),
                _ => break,
            }
            start = end + 1;
        }

        Self {
            all,
            is_complete: matches!(mail[start..], [b'\n', ..] | [b'\r', b'\n', ..]),
        }
    }

    /// The undecoded values of the fields of this name, each with its index from the top.
    pub(super) fn raw_values(&self, name: &'static str) -> impl Iterator<Item = (usize, String)> {
        let named = self
            .all
            .iter()
            .enumerate()
            .filter(|(_, (known, _))| known.eq_ignore_ascii_case(name.as_bytes()));
        named.map(|(index, (name, bytes))| {
            let value = String::from_utf8_lossy(&bytes[name.len() + 1..]);
            (
                index,
                value.split_ascii_whitespace().collect::<Vec<_>>().join(" "),
            )
        })
    }

    /// The undecoded value of the field `name`, if it occurs exactly once.
    pub(super) fn unique_value(&self, name: &'static str) -> Option<String> {
        let mut values = self.raw_values(name);
        let (_, value) = values.next()?;
        values.next().is_none().then_some(value)
    }

    /// The value of the topmost header of this name, parsed in this form.
    fn parsed(&self, name: &str, form: HeaderForm) -> Option<ParsedValue<'m>> {
        let (_, bytes) = self
            .all
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(name.as_bytes()))?;
        Some(form.parse(&bytes[name.len() + 1..]))
    }

    /// The decoded value of the topmost header of this name.
    pub(super) fn get(&self, name: &str) -> Option<String> {
        let parsed = self.parsed(name, HeaderForm::Text)?;
        Some(parsed.value().as_text().unwrap_or_default().to_owned())
    }

    /// The decoded value in lower case. It is empty if there is no such header.
    pub(super) fn lowercase(&self, name: &str) -> String {
        self.get(name).unwrap_or_default().to_lowercase()
    }

    /// The address and display name in the header `name`. Returns `None` unless it has exactly one
    /// address. It tolerates a name with a comma and no quotation marks, and an extra angle
    /// bracket.
    pub(super) fn mailbox(&self, name: &str) -> Option<Mailbox> {
        let parsed = self.parsed(name, HeaderForm::Addresses)?;
        let list = parsed.value().as_address()?;
        if list.has_groups() {
            return None;
        }

        let mailboxes = Vec::from_iter(list.mailboxes());
        let (last, before) = mailboxes.split_last()?;
        let address = last.address()?.rsplit('<').next()?;
        if before.iter().any(|part| part.address().is_some()) {
            return None;
        }

        let mut names: Vec<&str> = before
            .iter()
            .map(|part| part.name())
            .collect::<Option<_>>()?;
        names.extend(last.name());
        let has_others = names[..before.len()].iter().any(|name| name.contains('@'))
            || last.address()?.matches('@').count() != 1;
        if has_others {
            return None;
        }
        Mailbox::new(address.trim(), &names.join(", "))
    }

    /// The time in the `Date` header, which the author wrote, in RFC 3339.
    pub(super) fn written_at(&self) -> Option<String> {
        parse_time(&self.get("date")?)
    }

    /// The time at which the last server received the mail, from the topmost `Received` header, in
    /// RFC 3339.
    pub(super) fn received_at(&self) -> Option<String> {
        parse_time(self.get("received")?.rsplit_once(';')?.1)
    }
}

/// Whether a file that begins like this is an mbox, or one mail as a Maildir keeps it.
#[must_use]
pub(crate) fn recognises(beginning: &[u8]) -> bool {
    is_mail(strip_from_line(beginning).unwrap_or(beginning))
}

/// The bytes after the `From …` line that begins each mail in an mbox.
pub(super) fn strip_from_line(bytes: &[u8]) -> Option<&[u8]> {
    let line = bytes.strip_prefix(b"From ")?;
    Some(&line[memchr::memchr(b'\n', line)? + 1..])
}

pub(super) fn is_mail(bytes: &[u8]) -> bool {
    HeaderFields::parse(bytes).get("from").is_some()
}

/// Converts a header's date to RFC 3339. Only the years from 1980 to 2100 are accepted.
fn parse_time(text: &str) -> Option<String> {
    let parsed = HeaderForm::Date
        .parse(text.as_bytes())
        .value()
        .as_datetime()?;
    let at = Some(parsed.to_timestamp()).filter(|at| (315_532_800..4_102_444_800).contains(at))?;
    Some(format_sortable(Timestamp::from_millis(
        at.unsigned_abs() * 1_000,
    )))
}
