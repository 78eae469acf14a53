//! The bytes of one record, in memory and between the reader's process and the node.
//!
//! A record is its kind, whom it is about, its identifier, its id, its natural keys and its fields,
//! in this order. Each list begins with its length. Numbers are LEB128.
//!
//! | part | bytes |
//! |---|---|
//! | a text | 0 if there is none, 1 and its length and UTF-8, or 2 plus its number among the file's [`Dictionary`] |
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
    ImportItem, RecordIdentity,
    limits::{NATURAL_KEYS_MAX, WORD_MAX_BYTES, WORDS_MAX},
};

const TAG_ABSENT: usize = 0;
const TAG_LITERAL: usize = 1;
const TAG_FIRST_WORD: usize = 2;
const TAG_TEXT_VALUE: usize = 0;
const TAG_OTHER_VALUE: usize = 1;
/// Stands in a word for a short digest, which differs in each record.
const DIGEST_PLACEHOLDER: char = '\0';
const DIGEST_BYTES: usize = 6;

/// The texts that many records of a file repeat: names, and what surrounds the digests in ids and
/// natural keys.
#[derive(Clone, Default)]
pub(in crate::import) struct Dictionary {
    words: Vec<String>,
    numbers: HashMap<String, usize>,
}

/// What a record begins with, which is read without allocating.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct RecordPrefix<'b> {
    pub(super) kind: Cow<'b, str>,
    pub(super) about: Option<Cow<'b, str>>,
    pub(super) source_id: Option<Cow<'b, str>>,
}

impl Dictionary {
    /// Encodes the dictionary as its words in order, each after its length.
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        for word in &self.words {
            put_str(&mut bytes, word);
        }
        bytes
    }

    /// Decodes what [`Self::encode`] wrote. Returns `None` if it is malformed, exceeds the limits
    /// or has a word twice.
    pub(super) fn decode(mut bytes: &[u8]) -> Option<Self> {
        let mut words = Self::default();
        while !bytes.is_empty() {
            // A word that comes twice would shift the numbers of those behind it.
            let next = words.words.len();
            if words.intern(take_str(&mut bytes)?)? != next {
                return None;
            }
        }
        Some(words)
    }

    /// The number of a word in the dictionary, to which it is added if it is new. Returns `None` if
    /// the dictionary is full or the word is too long.
    fn intern(&mut self, word: &str) -> Option<usize> {
        if let Some(number) = self.numbers.get(word) {
            return Some(*number);
        }
        let number = self.words.len();
        if number >= WORDS_MAX || word.len() > WORD_MAX_BYTES {
            return None;
        }

        self.words.push(word.to_owned());
        self.numbers.insert(word.to_owned(), number);
        Some(number)
    }

    /// Appends the encoding of a whole record to `to`, and adds the texts that other records may
    /// repeat to the dictionary.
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
            None => put_varint(to, TAG_ABSENT),
        }

        match &identity.source_id {
            Some(given) => put_literal(to, given),
            None => put_varint(to, TAG_ABSENT),
        }

        self.put_key(to, record.id.as_str());
        put_varint(to, identity.natural_keys.len());
        for key in &identity.natural_keys {
            self.put_key(to, key);
        }
        self.put_fields(to, fields);
    }

    /// Appends the number of fields to `to`, and then each field's name and value. The names go
    /// into the dictionary.
    pub(in crate::import) fn put_fields(
        &mut self,
        to: &mut Vec<u8>,
        fields: &[(FieldName, Value)],
    ) {
        put_varint(to, fields.len());
        for (name, value) in fields {
            self.put_word(to, name.as_str());
            if let Value::Scalar(Scalar::Text(text)) = value {
                put_varint(to, TAG_TEXT_VALUE);
                put_str(to, text);
            } else {
                put_varint(to, TAG_OTHER_VALUE);
                let written =
                    bincode::serde::encode_into_std_write(value, to, bincode::config::standard());
                written.expect("a value always encodes");
            }
        }
    }

    /// Appends a text that many records may repeat: as its number in the dictionary, or spelled out
    /// if it can't be added there.
    fn put_word(&mut self, to: &mut Vec<u8>, text: &str) {
        let number = if text.contains(DIGEST_PLACEHOLDER) {
            None
        } else {
            self.intern(text)
        };
        match number {
            Some(number) => put_varint(to, TAG_FIRST_WORD + number),
            None => put_literal(to, text),
        }
    }

    /// Appends an id or a natural key. If it contains a short digest, the text around the digest
    /// goes into the dictionary, so only a number and the digest's six bytes are written. Any other
    /// text is spelled out.
    fn put_key(&mut self, to: &mut Vec<u8>, text: &str) {
        let found =
            extract_digest(text).and_then(|(word, digest)| Some((self.intern(&word)?, digest)));
        let Some((number, digest)) = found else {
            return put_literal(to, text);
        };
        put_varint(to, TAG_FIRST_WORD + number);
        to.extend_from_slice(&digest);
    }

    /// Decodes a record's kind, subject and source identifier from the front of `from`. Returns
    /// `None` if the bytes are malformed.
    pub(super) fn take_prefix<'b>(&'b self, from: &mut &'b [u8]) -> Option<RecordPrefix<'b>> {
        Some(RecordPrefix {
            kind: self.take_text(from)??,
            about: self.take_text(from)?,
            source_id: self.take_text(from)?,
        })
    }

    /// Decodes a record up to its fields, and returns it without them. The encoded fields remain in
    /// `from`. Returns `None` if the bytes are malformed.
    pub(super) fn take_head<'b>(&'b self, from: &mut &'b [u8]) -> Option<ImportItem> {
        let RecordPrefix {
            kind,
            about,
            source_id: given,
        } = self.take_prefix(from)?;
        let text = self.take_text(from)??;
        let id = RecordId::parse(&text)
            .ok()
            .filter(|id| id.as_str() == text)?;
        let count = take_varint(from).filter(|count| *count <= NATURAL_KEYS_MAX)?;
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
            identity: RecordIdentity {
                source_id: given.map(Cow::into_owned),
                natural_keys: likely,
            },
            about: about.map(Cow::into_owned),
        })
    }

    /// Decodes a list of fields from the front of `from`, and passes each value through `check`.
    /// Returns `None` if the bytes are malformed, or as soon as `check` does.
    pub(in crate::import) fn take_fields<'b>(
        &'b self,
        from: &mut &'b [u8],
        mut check: impl FnMut(Value) -> Option<Value>,
    ) -> Option<Vec<(FieldName, Value)>> {
        let count = take_varint(from)?;
        // The extra slot is for the amount that a table's row gets afterwards.
        let mut fields = Vec::with_capacity(count.min(FIELDS_PER_RECORD_MAX) + 1);
        for _ in 0..count {
            let name = FieldName::parse(&self.take_text(from)??).ok()?;
            fields.push((name, check(take_value(from)?)?));
        }
        Some(fields)
    }

    /// Decodes an optional text from the front of `from`. It is spelled out, or a word of the
    /// dictionary, into which a digest may be inserted. Returns `None` if the bytes are malformed,
    /// and `Some(None)` if the text is absent.
    fn take_text<'b>(&'b self, from: &mut &'b [u8]) -> Option<Option<Cow<'b, str>>> {
        let word = match take_varint(from)? {
            TAG_ABSENT => return Some(None),
            TAG_LITERAL => return Some(Some(take_str(from)?.into())),
            number => self.words.get(number - TAG_FIRST_WORD)?,
        };
        let Some(gap) = word
            .bytes()
            .position(|byte| char::from(byte) == DIGEST_PLACEHOLDER)
        else {
            return Some(Some(word.into()));
        };

        let mut text = String::with_capacity(word.len() + 2 * DIGEST_BYTES);
        text.push_str(&word[..gap]);
        HEXLOWER.encode_append(from.split_off(..DIGEST_BYTES)?, &mut text);
        text.push_str(&word[gap + 1..]);
        Some(Some(text.into()))
    }
}

/// Takes the first run of twelve hex digits out of a text. Returns the text with a
/// [`DIGEST_PLACEHOLDER`] in their place, and the digits as bytes. Returns `None` if there is no
/// such run, or if the text already has a placeholder.
fn extract_digest(text: &str) -> Option<(String, [u8; DIGEST_BYTES])> {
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
    if text.contains(DIGEST_PLACEHOLDER) {
        return None;
    }

    let start = end - 2 * DIGEST_BYTES;
    let mut digest = [0; DIGEST_BYTES];
    HEXLOWER
        .decode_mut(&text.as_bytes()[start..end], &mut digest)
        .ok()?;
    Some((
        [
            &text[..start],
            DIGEST_PLACEHOLDER.encode_utf8(&mut [0]),
            &text[end..],
        ]
        .concat(),
        digest,
    ))
}

/// Decodes one field's value from the front of `from`. Returns `None` if it is malformed or claims
/// too much memory.
fn take_value(from: &mut &[u8]) -> Option<Value> {
    // bincode counts a number as its size in memory, which for a list is more than its encoding.
    const CLAIMED_MAX_BYTES: usize = 2 * VALUE_MAX_BYTES;
    match take_varint(from)? {
        TAG_TEXT_VALUE => Some(Value::text(take_str(from)?)),
        TAG_OTHER_VALUE => {
            let config = bincode::config::standard().with_limit::<CLAIMED_MAX_BYTES>();
            let (value, length) = bincode::serde::decode_from_slice(from, config).ok()?;
            from.split_off(..length).map(|_| value)
        }
        _ => None,
    }
}

fn put_literal(to: &mut Vec<u8>, text: &str) {
    put_varint(to, TAG_LITERAL);
    put_str(to, text);
}

fn put_str(to: &mut Vec<u8>, text: &str) {
    put_varint(to, text.len());
    to.extend_from_slice(text.as_bytes());
}

fn take_str<'b>(from: &mut &'b [u8]) -> Option<&'b str> {
    let length = take_varint(from)?;
    str::from_utf8(from.split_off(..length)?).ok()
}

/// Appends a number in LEB128: seven bits in each byte, the lowest first.
fn put_varint(to: &mut Vec<u8>, mut number: usize) {
    while number >= 0x80 {
        to.push(number as u8 | 0x80);
        number >>= 7;
    }
    to.push(number as u8);
}

/// Takes a number in LEB128 from the front of `from`. It may have up to five bytes, which is enough
/// for the length of any text in a file.
fn take_varint(from: &mut &[u8]) -> Option<usize> {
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
