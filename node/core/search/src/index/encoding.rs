//! The bytes in which the index holds a record. They never leave memory, so they may change with
//! any release.
//!
//! ```text
//! record: length u32, day u64, offset of the naming field u32, flags u8, [giver], id, fields
//! field:  flags and type u8, name, [time u64, source], text, [searched text]
//! ```
//!
//! A text has its length in front, as a varint. Time and source are left out where they are those
//! of the field before.

use std::{borrow::Cow, cmp::Ordering, fmt::Write};

use allod_protocol::{
    model::{
        id::RelationshipId,
        limits::LABEL_MAX_BYTES,
        time::Timestamp,
        value::{Scalar, Type, Value},
    },
    operations::scan::{ScannedField, ScannedRecord},
    sharing::gift::ID_PREFIX,
};
use allod_text::json;
use serde_json::{Value as Json, json};
use strum::VariantArray;

use super::words;

/// Only this much of a text is searched, and kept of a value that awaits acceptance.
pub(super) const TEXT_MAX_BYTES: usize = 4_096;
/// The field that has a document's whole text.
pub(super) const DOCUMENT_TEXT: &str = "text";
/// A field that a document has only if it came by mail.
pub(super) const MAIL_RECEIVED_AT: &str = "received_at";

/// Fields by which a person would name a record, best first.
pub(super) const NAMING_FIELDS: [&str; 7] = [
    "name",
    "label",
    "title",
    "counterparty",
    "description",
    "given_name",
    "organisation",
];
/// The fields of the kinds that have most records. Each is written as one byte, counted from
/// [`FIRST_COMMON_CODE`].
const COMMON_FIELDS: [&str; 12] = [
    "date",
    "amount",
    "currency",
    "counterparty",
    "description",
    "account",
    "category",
    "start",
    "end",
    "unit",
    "meter",
    "source_id",
];
/// Any other name begins with its length, which is less.
const FIRST_COMMON_CODE: u8 = 128;

// The offsets in a record's header.
const LENGTH_OFFSET: usize = 0;
const DAY_OFFSET: usize = 4;
const NAME_OFFSET: usize = 12;
const FLAGS_OFFSET: usize = 16;

// The flags of a record.
const IS_LINKED: u8 = 1;
const HAS_GIVER: u8 = 2;

// The flags of a field.
const TYPE_BITS: u8 = 15;
const WAITS: u8 = 16;
const HAS_ORIGIN: u8 = 32;
const HAS_SEARCHED: u8 = 64;

/// How much of a record is encoded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Full,
    /// Without what is charged to a budget: the values that await acceptance, the long values of
    /// gifts, and the text of a mail's file.
    WithoutCharged,
}

/// Appends a record to `out` in the index's format, without its values of the type bytes. The
/// header gets the record's time for sorting, from its field `from` or else `date`, and the offset
/// of the field that best names it.
pub(super) fn encode(record: &ScannedRecord<'_>, detail: Detail, out: &mut Vec<u8>) {
    let start = out.len();
    put_header(record, out);

    let mut previous_origin = None;
    let mut best_name_rank = NAMING_FIELDS.len();
    let mut has_start = false;
    let mut buffer = String::new();
    for field in record
        .fields
        .iter()
        .filter(|field| field.value.value_type() != Type::Bytes)
    {
        let text = value_text(&field.value, &mut buffer);
        if detail == Detail::WithoutCharged && is_charged(record, field, text) {
            continue;
        }

        let is_start = field.name == "from" && field.value.value_type() == Type::Instant;
        has_start |= is_start;
        if is_start || (field.name == "date" && !has_start) {
            out[start + DAY_OFFSET..][..8].copy_from_slice(&sortable_time(text).to_le_bytes());
        }

        if let Some(rank) = NAMING_FIELDS[..best_name_rank]
            .iter()
            .position(|name| *name == field.name)
        {
            best_name_rank = rank;
            patch_length(out, start, NAME_OFFSET);
        }

        let origin = Some((field.at, field.source));
        let is_new_origin = origin != previous_origin;
        previous_origin = origin;
        put_field(field, text, is_new_origin, out);
    }

    patch_length(out, start, LENGTH_OFFSET);
}

/// Appends all that precedes the fields. The length, the day and the offset of the name are zero.
fn put_header(record: &ScannedRecord<'_>, out: &mut Vec<u8>) {
    let flags = flag(record.is_linked, IS_LINKED) | flag(record.giver.is_some(), HAS_GIVER);

    out.extend([0; FLAGS_OFFSET]);
    out.push(flags);
    if let Some(giver) = record.giver {
        out.extend(giver.as_bytes());
    }
    put_text(record.id, out);
}

/// A value as text. `buffer` holds it, unless the value is a text already.
fn value_text<'a>(value: &'a Value, buffer: &'a mut String) -> &'a str {
    if let Value::Scalar(Scalar::Text(text)) = value {
        return text;
    }
    buffer.clear();
    let _ = write!(buffer, "{value}");
    buffer
}

/// Whether a field is left out of the index when its record is over budget: a value that awaits
/// acceptance, a long value of a gift, or a document's text.
fn is_charged(record: &ScannedRecord<'_>, field: &ScannedField<'_>, text: &str) -> bool {
    if field.awaits_acceptance {
        true
    } else if record.id.starts_with(ID_PREFIX) {
        text.len() > LABEL_MAX_BYTES
    } else {
        field.name == DOCUMENT_TEXT
    }
}

/// Appends one field, whose value as text is `full_text`. With `has_origin` its time and source are
/// written too. A folded copy for searching is added for lists, maps and texts that are not ASCII.
/// A long value that awaits acceptance is stored as text, cut to [`TEXT_MAX_BYTES`].
fn put_field(field: &ScannedField<'_>, full_text: &str, has_origin: bool, out: &mut Vec<u8>) {
    let truncated = &full_text[..full_text.floor_char_boundary(TEXT_MAX_BYTES)];
    let (value_type, text) = match field.value.value_type() {
        _ if field.awaits_acceptance && truncated.len() > LABEL_MAX_BYTES => {
            (Type::Text, Cow::Borrowed(truncated))
        }
        value_type @ (Type::List | Type::Map) => {
            (value_type, json::to_json(&field.value).to_string().into())
        }
        value_type => (value_type, full_text.into()),
    };
    let needs_folding = matches!(value_type, Type::List | Type::Map) || !truncated.is_ascii();
    let searched = needs_folding.then(|| words::fold(truncated));

    out.push(
        value_type as u8
            | flag(field.awaits_acceptance, WAITS)
            | flag(has_origin, HAS_ORIGIN)
            | flag(searched.is_some(), HAS_SEARCHED),
    );

    match COMMON_FIELDS
        .iter()
        .zip(FIRST_COMMON_CODE..)
        .find(|(name, _)| **name == field.name)
    {
        Some((_, code)) => out.push(code),
        None => put_text(field.name, out),
    }

    if has_origin {
        out.extend(field.at.as_millis().to_le_bytes());
        put_text(field.source, out);
    }

    put_text(&text, out);
    if let Some(searched) = searched {
        put_text(&searched, out);
    }
}

const fn flag(is_set: bool, bit: u8) -> u8 {
    if is_set { bit } else { 0 }
}

/// Appends a text with its length as a varint.
fn put_text(text: &str, out: &mut Vec<u8>) {
    let mut length = text.len();
    while length >= 128 {
        out.push(length as u8 | 128);
        length >>= 7;
    }
    out.push(length as u8);
    out.extend_from_slice(text.as_bytes());
}

/// Writes the length so far of the record at `start` into its header, at `offset`.
fn patch_length(bytes: &mut [u8], start: usize, offset: usize) {
    let length = u32::try_from(bytes.len() - start)
        .expect("512 values of 256 KiB are far less, also as JSON");
    bytes[start + offset..][..4].copy_from_slice(&length.to_le_bytes());
}

/// The digits of a date or an instant as the number `YYYYMMDDhhmmss`, and 0 for a text without
/// digits.
fn sortable_time(text: &str) -> u64 {
    let digits = text
        .bytes()
        .filter(u8::is_ascii_digit)
        .chain(std::iter::repeat(b'0'));
    digits
        .take(14)
        .fold(0, |number, digit| number * 10 + u64::from(digit - b'0'))
}

/// An encoded record.
#[derive(Clone, Copy)]
pub struct EncodedRecord<'a>(&'a [u8]);

impl<'a> EncodedRecord<'a> {
    /// The record at the beginning of these bytes, unless they are empty.
    pub(super) fn from_prefix(bytes: &'a [u8]) -> Option<Self> {
        let length = u32::from_le_bytes(*bytes.first_chunk()?);
        bytes.get(..length as usize).map(Self)
    }

    pub(super) const fn as_bytes(self) -> &'a [u8] {
        self.0
    }

    /// A number that grows with the time in `from`, or else with `date`. It is 0 without either.
    pub(super) fn sortable_time(self) -> u64 {
        self.0[DAY_OFFSET..]
            .first_chunk()
            .map_or(0, |day| u64::from_le_bytes(*day))
    }

    /// Whether the record is about one customer or about everybody.
    pub(super) fn is_linked(self) -> bool {
        self.0[FLAGS_OFFSET] & IS_LINKED != 0
    }

    /// The peer that gave this record unasked, if one did.
    pub(super) fn giver(self) -> Option<RelationshipId> {
        if self.0[FLAGS_OFFSET] & HAS_GIVER == 0 {
            return None;
        }
        let giver = self.0[FLAGS_OFFSET + 1..].first_chunk();
        giver.copied().map(RelationshipId::from_bytes)
    }

    pub fn id(self) -> &'a [u8] {
        take_text(&mut self.after_header()).unwrap_or_default()
    }

    pub(super) fn path(self, kind: &str) -> String {
        format!("{kind}/{}", as_str(self.id()))
    }

    pub(super) fn fields(self) -> Fields<'a> {
        let mut rest = self.after_header();
        take_text(&mut rest);
        Fields {
            rest,
            written_at_ms: 0,
            source: &[],
        }
    }

    /// The fields that do not await acceptance.
    pub fn accepted_fields(self) -> impl Iterator<Item = Field<'a>> {
        self.fields().filter(|field| !field.awaits_acceptance)
    }

    /// The field by which a person would name this record, which is the best of its
    /// [`NAMING_FIELDS`]. The returned field's time and source may be missing.
    pub(super) fn naming_field(self) -> Option<Field<'a>> {
        let offset = u32::from_le_bytes(*self.0[NAME_OFFSET..].first_chunk()?) as usize;
        if offset == 0 {
            return None;
        }
        let mut fields = Fields {
            rest: self.0.get(offset..)?,
            written_at_ms: 0,
            source: &[],
        };
        fields.next()
    }

    /// The order of lists by name. The id decides between equal names, so that pages never overlap.
    pub(super) fn compare_by_name(&self, other: &Self) -> Ordering {
        let name = |record: &Self| {
            record
                .naming_field()
                .map_or(&[][..], |field| field.search_text)
        };
        words::compare(name(self), name(other)).then_with(|| self.id().cmp(other.id()))
    }

    /// The order of lists: newest first, and then by name.
    pub(super) fn compare_newest_first(&self, other: &Self) -> Ordering {
        other
            .sortable_time()
            .cmp(&self.sortable_time())
            .then_with(|| self.compare_by_name(other))
    }

    /// Maps the names of the wanted fields to `{"value","type"}`.
    pub(super) fn to_json(self, is_wanted: impl Fn(&str) -> bool) -> Json {
        let mut object = serde_json::Map::new();
        for field in self.fields() {
            let name = as_str(field.name);
            if is_wanted(name) {
                let value =
                    json!({ "value": field.value_json(), "type": field.value_type.as_str() });
                object.insert(name.to_owned(), value);
            }
        }
        Json::Object(object)
    }

    /// The bytes from the record's id on.
    fn after_header(self) -> &'a [u8] {
        let giver_bytes = self.giver().map_or(0, |giver| giver.as_bytes().len());
        &self.0[FLAGS_OFFSET + 1 + giver_bytes..]
    }
}

/// One field of a [`EncodedRecord`]. Its texts are UTF-8, which is checked only where they are
/// shown ([`as_str`]).
#[derive(Clone, Copy)]
pub struct Field<'a> {
    pub name: &'a [u8],
    pub value_type: Type,
    pub awaits_acceptance: bool,
    pub written_at: Timestamp,
    pub source: &'a [u8],
    /// The written form of a scalar, or the JSON of a list or a map.
    pub text: &'a [u8],
    /// The form in which [`words`] compares it.
    pub search_text: &'a [u8],
}

impl Field<'_> {
    pub(super) fn value_json(&self) -> Json {
        let text = as_str(self.text);
        match self.value_type {
            Type::List | Type::Map => serde_json::from_str(text).unwrap_or_default(),
            scalar_type => Scalar::parse(scalar_type, text)
                .map_or(Json::Null, |scalar| json::scalar_to_json(&scalar)),
        }
    }
}

/// The fields of a [`EncodedRecord`].
pub(super) struct Fields<'a> {
    rest: &'a [u8],
    /// The time of the previous field, in milliseconds. It holds until a field has its own, and so
    /// does `source`.
    written_at_ms: u64,
    source: &'a [u8],
}

impl<'a> Iterator for Fields<'a> {
    type Item = Field<'a>;

    #[inline]
    fn next(&mut self) -> Option<Field<'a>> {
        let flags = *self.rest.split_off_first()?;
        let name = match self.rest.first()?.checked_sub(FIRST_COMMON_CODE) {
            Some(index) => {
                self.rest.split_off_first();
                COMMON_FIELDS.get(usize::from(index))?.as_bytes()
            }
            None => take_text(&mut self.rest)?,
        };

        if flags & HAS_ORIGIN != 0 {
            self.written_at_ms = u64::from_le_bytes(*self.rest.split_off(..8)?.first_chunk()?);
            self.source = take_text(&mut self.rest)?;
        }

        let text = take_text(&mut self.rest)?;
        let searched = if flags & HAS_SEARCHED == 0 {
            &text[..text.len().min(TEXT_MAX_BYTES)]
        } else {
            take_text(&mut self.rest)?
        };
        let value_type = *Type::VARIANTS.get(usize::from(flags & TYPE_BITS))?;
        let written_at = Timestamp::from_millis(self.written_at_ms);
        Some(Field {
            name,
            value_type,
            awaits_acceptance: flags & WAITS != 0,
            written_at,
            source: self.source,
            text,
            search_text: searched,
        })
    }
}

/// Takes a text with its varint length from the front of `rest`.
#[inline]
fn take_text<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let mut length = 0;
    let mut shift = 0;
    loop {
        let byte = *rest.split_off_first()?;
        length |= usize::from(byte & 127) << shift;
        if byte < 128 {
            return rest.split_off(..length);
        }
        shift += 7;
    }
}

/// A text of a record, which was encoded from a `str`.
pub fn as_str(text: &[u8]) -> &str {
    std::str::from_utf8(text).unwrap_or_default()
}
