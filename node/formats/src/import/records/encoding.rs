//! The bytes of one record, in memory and between the reader's process and the node.
//!
//! A record is its kind, whom it is about, its identifier, its id, its natural keys and its fields,
//! in this order. Each list begins with its length. Numbers are LEB128.
//!
//! | part | bytes |
//! |---|---|
//! | a text | 0 if there is none, 1 and its length and UTF-8, or 2 plus its number among the file's [`Words`] |
//! | a text with a digest | a word with a zero byte in the digest's place, and the digest's six bytes |
//! | a value | 0 and the length and UTF-8 of a text, or 1 and any other value in bincode |
//!
//! Reading never panics, since the bytes may come from a hostile child.

use std::{borrow::Cow, collections::HashMap};

use allod_protocol::model::{
    limits::{FIELDS_PER_RECORD_MAX, VALUE_MAX_BYTES},
    path::{FieldName, Kind, RecordId, RecordPath},
    value::{Scalar, Value},
};
use data_encoding::HEXLOWER;

use crate::import::{
    Identity, ImportItem,
    limits::{NATURAL_KEYS_MAX, WORD_MAX_BYTES, WORDS_MAX},
};

const NONE: usize = 0;
const SPELLED: usize = 1;
const FIRST_WORD: usize = 2;
const TEXT: usize = 0;
const OTHER: usize = 1;
/// Stands in a word for a short digest, which differs in each record.
const GAP: char = '\0';
const DIGEST_BYTES: usize = 6;

/// The texts that many records of a file repeat: names, and what surrounds the digests in ids and
/// natural keys.
#[derive(Clone, Default)]
pub(in crate::import) struct Words {
    all: Vec<String>,
    numbers: HashMap<String, usize>,
}

/// What a record begins with, which is read without allocating.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct Label<'b> {
    pub(super) kind: Cow<'b, str>,
    pub(super) about: Option<Cow<'b, str>>,
    pub(super) given: Option<Cow<'b, str>>,
}

impl Words {
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        for word in &self.all {
            put_str(&mut bytes, word);
        }
        bytes
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn decode(mut bytes: &[u8]) -> Option<Self> {
        let mut words = Self::default();
        while !bytes.is_empty() {
            // A word that comes twice would shift the numbers of those behind it.
            let next = words.all.len();
            if words.number(take_str(&mut bytes)?)? != next {
                return None;
            }
        }
        Some(words)
    }

    /// The number of a word, which is added if it is new and within the limits.
    fn number(&mut self, word: &str) -> Option<usize> {
        if let Some(number) = self.numbers.get(word) {
            return Some(*number);
        }
        let number = self.all.len();
        if number >= WORDS_MAX || word.len() > WORD_MAX_BYTES {
            return None;
        }

        self.all.push(word.to_owned());
        self.numbers.insert(word.to_owned(), number);
        Some(number)
    }

    pub(super) fn put_item(&mut self, to: &mut Vec<u8>, item: &ImportItem) {
        let ImportItem {
            record,
            fields,
            identity,
            about,
        } = item;
        self.put_word(to, record.kind.as_str());
        match about {
            Some(about) => self.put_word(to, about),
            None => put_number(to, NONE),
        }

        match &identity.given {
            Some(given) => put_spelled(to, given),
            None => put_number(to, NONE),
        }

        self.put_key(to, record.id.as_str());
        put_number(to, identity.likely.len());
        for key in &identity.likely {
            self.put_key(to, key);
        }
        self.put_fields(to, fields);
    }

    pub(in crate::import) fn put_fields(
        &mut self,
        to: &mut Vec<u8>,
        fields: &[(FieldName, Value)],
    ) {
        put_number(to, fields.len());
        for (name, value) in fields {
            self.put_word(to, name.as_str());
            if let Value::Scalar(Scalar::Text(text)) = value {
                put_number(to, TEXT);
                put_str(to, text);
            } else {
                put_number(to, OTHER);
                let written =
                    bincode::serde::encode_into_std_write(value, to, bincode::config::standard());
                written.expect("a value always encodes");
            }
        }
    }

    fn put_word(&mut self, to: &mut Vec<u8>, text: &str) {
        let number = if text.contains(GAP) {
            None
        } else {
            self.number(text)
        };
        match number {
            Some(number) => put_number(to, FIRST_WORD + number),
            None => put_spelled(to, text),
        }
    }

    /// Writes a text that is unique in its file, but perhaps only by a digest.
    fn put_key(&mut self, to: &mut Vec<u8>, text: &str) {
        let found =
            around_digest(text).and_then(|(word, digest)| Some((self.number(&word)?, digest)));
        let Some((number, digest)) = found else {
            return put_spelled(to, text);
        };
        put_number(to, FIRST_WORD + number);
        to.extend_from_slice(&digest);
    }

    pub(super) fn take_label<'b>(&'b self, from: &mut &'b [u8]) -> Option<Label<'b>> {
        Some(Label {
            kind: self.take_text(from)??,
            about: self.take_text(from)?,
            given: self.take_text(from)?,
        })
    }

    /// Reads a record up to its fields, and leaves them in `from`.
    pub(super) fn take_head<'b>(&'b self, from: &mut &'b [u8]) -> Option<ImportItem> {
        let Label { kind, about, given } = self.take_label(from)?;
        let text = self.take_text(from)??;
        let id = RecordId::parse(&text)
            .ok()
            .filter(|id| id.as_str() == text)?;
        let count = take_number(from).filter(|count| *count <= NATURAL_KEYS_MAX)?;
        let mut likely = Vec::with_capacity(count);
        for _ in 0..count {
            likely.push(self.take_text(from)??.into_owned());
        }

        Some(ImportItem {
            record: RecordPath {
                kind: Kind::parse(&kind).ok()?,
                id,
            },
            fields: Vec::new(),
            identity: Identity {
                given: given.map(Cow::into_owned),
                likely,
            },
            about: about.map(Cow::into_owned),
        })
    }

    /// Reads fields, as long as `check` passes each value on.
    pub(in crate::import) fn take_fields<'b>(
        &'b self,
        from: &mut &'b [u8],
        mut check: impl FnMut(Value) -> Option<Value>,
    ) -> Option<Vec<(FieldName, Value)>> {
        let count = take_number(from)?;
        // A row may still get its amount.
        let mut fields = Vec::with_capacity(count.min(FIELDS_PER_RECORD_MAX) + 1);
        for _ in 0..count {
            let name = FieldName::parse(&self.take_text(from)??).ok()?;
            fields.push((name, check(take_value(from)?)?));
        }
        Some(fields)
    }

    /// The inner `None` says that there is no text.
    fn take_text<'b>(&'b self, from: &mut &'b [u8]) -> Option<Option<Cow<'b, str>>> {
        let word = match take_number(from)? {
            NONE => return Some(None),
            SPELLED => return Some(Some(take_str(from)?.into())),
            number => self.all.get(number - FIRST_WORD)?,
        };
        let Some(gap) = word.bytes().position(|byte| char::from(byte) == GAP) else {
            return Some(Some(word.into()));
        };

        let mut text = String::with_capacity(word.len() + 2 * DIGEST_BYTES);
        text.push_str(&word[..gap]);
        HEXLOWER.encode_append(from.split_off(..DIGEST_BYTES)?, &mut text);
        text.push_str(&word[gap + 1..]);
        Some(Some(text.into()))
    }
}

/// Splits a text into its first run of twelve hex digits, and the rest with a [`GAP`] in its place.
fn around_digest(text: &str) -> Option<(String, [u8; DIGEST_BYTES])> {
    let mut run = 0;
    let last = text.bytes().position(|byte| {
        run = if matches!(byte, b'0'..=b'9' | b'a'..=b'f') {
            run + 1
        } else {
            0
        };
        run == 2 * DIGEST_BYTES
    });
    let end = last? + 1;
    if text.contains(GAP) {
        return None;
    }

    let start = end - 2 * DIGEST_BYTES;
    let mut digest = [0; DIGEST_BYTES];
    HEXLOWER
        .decode_mut(&text.as_bytes()[start..end], &mut digest)
        .ok()?;
    Some((
        [&text[..start], GAP.encode_utf8(&mut [0]), &text[end..]].concat(),
        digest,
    ))
}

fn take_value(from: &mut &[u8]) -> Option<Value> {
    // bincode counts a number as its size in memory, which for a list is more than its encoding.
    const CLAIMED_MAX_BYTES: usize = 2 * VALUE_MAX_BYTES;
    match take_number(from)? {
        TEXT => Some(Value::text(take_str(from)?)),
        OTHER => {
            let config = bincode::config::standard().with_limit::<CLAIMED_MAX_BYTES>();
            let (value, length) = bincode::serde::decode_from_slice(from, config).ok()?;
            from.split_off(..length).map(|_| value)
        }
        _ => None,
    }
}

fn put_spelled(to: &mut Vec<u8>, text: &str) {
    put_number(to, SPELLED);
    put_str(to, text);
}

fn put_str(to: &mut Vec<u8>, text: &str) {
    put_number(to, text.len());
    to.extend_from_slice(text.as_bytes());
}

fn take_str<'b>(from: &mut &'b [u8]) -> Option<&'b str> {
    let length = take_number(from)?;
    str::from_utf8(from.split_off(..length)?).ok()
}

fn put_number(to: &mut Vec<u8>, mut number: usize) {
    while number >= 0x80 {
        to.push(number as u8 | 0x80);
        number >>= 7;
    }
    to.push(number as u8);
}

/// Reads a number of up to five bytes, which is enough for the length of any text in a file.
fn take_number(from: &mut &[u8]) -> Option<usize> {
    let mut number = 0_u64;
    for shift in [0, 7, 14, 21, 28] {
        let byte = *from.split_off_first()?;
        number |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return number.try_into().ok();
        }
    }
    None
}
