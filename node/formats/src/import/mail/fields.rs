//! The header fields of one mail (RFC 5322). Only the few that matter are decoded.

use allod_protocol::model::time::Timestamp;
use mailparse::{MailHeader, SingleInfo};

use crate::time_text::known_time;

/// The most bytes in an address.
pub(super) const ADDRESS_MAX: usize = 120;

pub(super) struct Fields<'m> {
    /// Each field's name and all its bytes, from the top.
    all: Vec<(&'m [u8], &'m [u8])>,
    /// Whether the empty line was reached. Otherwise more fields may hide behind a broken one, or behind the cut.
    pub(super) is_complete: bool,
}

impl<'m> Fields<'m> {
    pub(super) fn of(mail: &'m [u8]) -> Self {
        let (mut all, mut start) = (Vec::with_capacity(32), 0);
        for end in memchr::memchr_iter(b'\n', mail).filter(|end| !matches!(mail.get(end + 1), Some(b' ' | b'\t'))) {
            let header = &mail[start..=end];
            match header.iter().position(|byte| !matches!(byte, b'-' | b'_' | b'.') && !byte.is_ascii_alphanumeric()) {
                Some(colon @ 1..) if header[colon] == b':' => all.push((&header[..colon], header)),
                _ => break,
            }
            start = end + 1;
        }
        Self { all, is_complete: matches!(mail[start..], [b'\n', ..] | [b'\r', b'\n', ..]) }
    }

    /// The undecoded values of the fields of this name, each with its place from the top.
    pub(super) fn raw(&self, name: &'static str) -> impl Iterator<Item = (usize, String)> {
        let named = self.all.iter().enumerate().filter(|(_, (known, _))| known.eq_ignore_ascii_case(name.as_bytes()));
        named.map(|(place, (name, bytes))| {
            let value = String::from_utf8_lossy(&bytes[name.len() + 1..]);
            (place, value.split_ascii_whitespace().collect::<Vec<_>>().join(" "))
        })
    }

    /// The undecoded value of a field that stands exactly once.
    pub(super) fn only(&self, name: &'static str) -> Option<String> {
        let mut values = self.raw(name);
        values.next().filter(|_| values.next().is_none()).map(|(_, value)| value)
    }

    /// The topmost header of this name.
    pub(super) fn get(&self, name: &str) -> Option<MailHeader<'m>> {
        let (_, bytes) = self.all.iter().find(|(known, _)| known.eq_ignore_ascii_case(name.as_bytes()))?;
        Some(mailparse::parse_header(bytes).ok()?.0)
    }

    pub(super) fn text(&self, name: &str) -> String {
        self.get(name).map(|header| header.get_value().to_lowercase()).unwrap_or_default()
    }

    pub(super) fn mailbox(&self, name: &str) -> Option<SingleInfo> {
        let header = self.get(name)?;
        // Some senders forget the quotation marks around a name with a comma, or write a bracket too many.
        let careless = || {
            let text = header.get_value();
            let (name, address) = text.trim_end().strip_suffix('>')?.rsplit_once('<')?;
            let display_name = name.split('<').next().map(str::to_owned);
            (!name.contains('@')).then(|| SingleInfo { display_name, addr: address.to_owned() })
        };
        let parsed = mailparse::addrparse_header(&header).ok().and_then(|list| list.extract_single_info());
        let mut mailbox = parsed.filter(|parsed| !parsed.addr.contains('<')).or_else(careless)?;
        mailbox.addr.make_ascii_lowercase();
        let is_plain = mailbox.addr.chars().all(|letter| letter.is_alphanumeric() || "@.-_+='".contains(letter));
        (is_plain && mailbox.addr.len() <= ADDRESS_MAX).then_some(mailbox)
    }

    /// When the author says that it was written.
    pub(super) fn written(&self) -> Option<String> {
        time(&self.get("date")?.get_value())
    }

    /// When the last server took it.
    pub(super) fn received(&self) -> Option<String> {
        time(self.get("received")?.get_value().rsplit_once(';')?.1)
    }
}

fn time(text: &str) -> Option<String> {
    // Accept only 1980 to 2100, since the parser returns 0 for a text without a date.
    let at = mailparse::dateparse(text).ok().filter(|at| (315_532_800..4_102_444_800).contains(at))?;
    Some(known_time(Timestamp::from_millis(at.unsigned_abs() * 1_000)))
}
