//! Reads records from JSON.
//!
//! The file may be an object, an array of objects, one object on each line, an object that wraps
//! the list, or our own export.
//!
//! Only one record at a time is parsed into a JSON tree. Nested objects become dotted names
//! (`venue.location.city`), arrays of scalars become lists, and anything deeper stays JSON text. A
//! number that neither an integer nor a decimal holds exactly (`1e400`) stays text. `null` is
//! omitted. A duplicate member name gets a number, like a duplicate column title.
//!
//! `{"version":3,"items":[…]}` and `{"data":{"items":[…]}}` are wrappers, and their items are the
//! records. An object with an id, a name or fields of the schema is itself a record that contains a
//! list.

use std::{collections::HashMap, fmt};

use allod_protocol::{
    model::{
        limits::{FIELDS_PER_RECORD_MAX, ITEMS_PER_VALUE_MAX, VALUE_MAX_BYTES},
        path::{FieldName, ID_FIELD, Kind, RecordPath},
        schema::{Field, Schema},
        value::{Scalar, Type, Value, ValueError},
    },
    sharing::gift::SOURCE_PREFIX,
};
use serde::{
    Deserializer as _,
    de::{Error, MapAccess, SeqAccess, Visitor},
};
use serde_json::{Value as Json, error::Category, value::RawValue};

use super::{
    Collected, Encoded, Format, Hints, ImportError, ImportItem, JsonFault, Notes, Position, Reason,
    digest::Content,
    drafts::{Draft, Drafts, uid},
    limits::{JSON_ITEM_MAX_BYTES, RECORDS_MAX},
    names::{Naming, digits_of, fitting, numbered, plain_name},
    text::decode,
    too_large, too_many_fields,
};
use crate::{
    export::{ACCEPTED, MARK, RECORDS, VERSION},
    json::{Members, from_json, untyped_scalar},
};

/// The depths to which objects are flattened. The next is tried if one gives too many fields.
const DEPTHS: [usize; 3] = [usize::MAX, 2, 1];
const LEVELS_MAX: usize = 128;
/// The most levels of wrapper objects around a list.
const WRAPPINGS_MAX: usize = 6;
/// Common names of identifiers, most reliable first. `id_str` keeps the digits that floating point
/// would lose.
const IDENTIFIERS: [&str; 6] = ["uid", "uuid", "guid", "id_str", "id", "_id"];
/// An identifier of this length is unlikely to collide with another service's.
const IDENTIFIER_MIN_BYTES: usize = 8;

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with(['{', '['])
}

pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<Encoded, ImportError> {
    let kind = hints.kind;
    let (text, encoding) = decode(bytes);
    let schema = kind.and_then(Schema::of);
    let mut reader = Reader {
        text: &text,
        kind,
        schema,
        naming: Naming::new(schema),
        drafts: kind.map(Drafts::of),
        collected: Collected::of(bytes),
        items: 0,
        is_export: false,
    };
    let documents = serde_json::Deserializer::from_str(&text).into_iter::<&RawValue>();
    for document in documents {
        reader.document(document.map_err(|broken| reader.broken(&broken))?)?;
    }

    let Reader {
        drafts,
        mut collected,
        is_export,
        ..
    } = reader;
    if let Some(drafts) = drafts {
        drafts.settle(&Reason::SameItem {}, &mut collected)?;
    }

    let format = if is_export {
        Format::Allod
    } else {
        Format::Json
    };
    Ok(collected.finish(
        format,
        Notes {
            encoding: encoding.name(),
            ..Notes::default()
        },
    ))
}

struct Reader<'t, 'k> {
    text: &'t str,
    kind: Option<&'k Kind>,
    schema: Option<&'static Schema>,
    naming: Naming<'static>,
    drafts: Option<Drafts<'k>>,
    collected: Collected,
    items: u64,
    is_export: bool,
}

/// A list of objects within an object.
struct List<'t> {
    /// Its path, such as `data.items`.
    name: String,
    items: Vec<&'t RawValue>,
    /// How many fields of the schema its first item has.
    fits: usize,
    bytes: usize,
}

impl<'t> Reader<'t, '_> {
    fn document(&mut self, document: &'t RawValue) -> Result<(), ImportError> {
        match begins(document) {
            b'[' => self.items(self.elements(document)?, false),
            b'{' => {
                let members = self.pairs(document)?;
                match members.first() {
                    Some((name, version)) if name == MARK => self.export(version, &members),
                    _ => self.items(vec![document], true),
                }
            }
            _ => self.item(document),
        }
    }

    /// Imports each item, or the list inside it if the item is only a wrapper.
    fn items(&mut self, items: Vec<&'t RawValue>, is_whole_file: bool) -> Result<(), ImportError> {
        for item in items {
            let mut lists = Vec::new();
            let is_wrapping = self.lists(item, "", is_whole_file, &mut lists)?;
            lists.sort_by_key(|list| (list.fits, list.bytes));
            let Some(best) = lists.last() else {
                self.item(item)?;
                continue;
            };

            let is_list = is_wrapping || (is_whole_file && self.is_meant(item, best)?);
            if !is_list {
                self.item(item)?;
                continue;
            }

            // Lists with the same last name count as one, such as the `items` of a password
            // manager's several vaults.
            let taken = best.name.clone();
            for list in lists {
                if last_word(&list.name) == last_word(&taken) {
                    self.items(list.items, false)?;
                } else {
                    let reason = Reason::OtherList {
                        count: list.items.len() as u64,
                        taken: taken.clone(),
                    };
                    self.collected.skip(Position::List(list.name), reason);
                }
            }
        }
        Ok(())
    }

    /// Collects the lists of objects inside an object, and returns whether the object is only a
    /// wrapper. Unless `all` is set, the search stops as soon as the object turns out to be a
    /// record.
    fn lists(
        &self,
        json: &'t RawValue,
        above: &str,
        all: bool,
        lists: &mut Vec<List<'t>>,
    ) -> Result<bool, ImportError> {
        if begins(json) != b'{' || above.matches('.').count() >= WRAPPINGS_MAX {
            return Ok(false);
        }

        let mut is_wrapping = true;
        for (name, member) in self.pairs(json)? {
            let plain = plain_name(&name, "").unwrap_or_default();
            let path = if above.is_empty() {
                name
            } else {
                format!("{above}.{name}")
            };
            match begins(member) {
                b'[' if begins_with_object(member) => {
                    let items = self.elements(member)?;
                    let fits = self.fits(items[0])?;
                    lists.push(List {
                        name: path,
                        fits,
                        bytes: member.get().len(),
                        items,
                    });
                }
                b'{' if member.get().len() > 2 => {
                    is_wrapping &= self.lists(member, &path, all, lists)?
                }
                b'[' | b'{' | b'n' => {}
                _ => is_wrapping &= !self.is_telling(&plain),
            }

            if !is_wrapping && !all {
                return Ok(false);
            }
        }
        Ok(is_wrapping)
    }

    /// Whether this list is the real content of the file, although the enclosing object looks like
    /// a record.
    fn is_meant(&self, object: &'t RawValue, list: &List<'t>) -> Result<bool, ImportError> {
        let word = last_word(&list.name).to_lowercase();
        let is_of_kind = self
            .kind
            .is_some_and(|kind| word.trim_end_matches('s') == kind.as_str());
        let is_bare = || -> Result<bool, ImportError> {
            let members = self.pairs(object)?;
            let single = members
                .iter()
                .filter(|(_, member)| !matches!(begins(member), b'[' | b'{' | b'n'));
            Ok(!single
                .filter_map(|(name, _)| plain_name(name, ""))
                .any(|name| self.is_telling(&name)))
        };

        Ok(is_of_kind
            || list.bytes > VALUE_MAX_BYTES
            || ((word == "items" || list.fits > self.fits(object)?) && is_bare()?))
    }

    fn fits(&self, json: &'t RawValue) -> Result<usize, ImportError> {
        let members = if begins(json) == b'{' {
            self.pairs(json)?
        } else {
            Vec::new()
        };
        let plain = members.iter().filter_map(|(name, _)| plain_name(name, ""));
        Ok(plain.filter(|name| self.naming.knows(name)).count())
    }

    /// Whether a member with this name marks its object as a record.
    fn is_telling(&self, plain: &str) -> bool {
        IDENTIFIERS.contains(&plain)
            || matches!(plain, "name" | "title")
            || self.naming.knows(plain)
    }

    fn pairs(&self, json: &'t RawValue) -> Result<Vec<(String, &'t RawValue)>, ImportError> {
        pairs_of(json).map_err(|error| self.unreadable(json, &error))
    }

    fn elements(&self, json: &'t RawValue) -> Result<Vec<&'t RawValue>, ImportError> {
        let elements = serde_json::Deserializer::from_str(json.get()).deserialize_seq(Elements);
        elements.map_err(|error| self.unreadable(json, &error))
    }

    /// Converts the parser's syntax error.
    fn broken(&self, broken: &serde_json::Error) -> ImportError {
        let line = broken.line();
        let column = broken.column();
        let before: usize = self
            .text
            .split_inclusive('\n')
            .take(line.saturating_sub(1))
            .map(str::len)
            .sum();
        let before = self
            .text
            .get(..before + column.saturating_sub(1))
            .unwrap_or_default();

        let fault = match broken.classify() {
            Category::Eof => JsonFault::Cut,
            _ if before.trim_end().ends_with(',')
                && self.text[before.len()..].starts_with([']', '}']) =>
            {
                JsonFault::TrailingComma
            }
            _ => JsonFault::of(&broken.to_string()),
        };

        ImportError::Broken {
            line,
            column,
            fault,
        }
    }

    /// The error for a part that passed the syntax check but cannot be parsed.
    fn unreadable(&self, part: &RawValue, error: &serde_json::Error) -> ImportError {
        if error.to_string().starts_with(TOO_MANY) {
            return ImportError::TooManyRecords;
        }
        self.fault_at(part, JsonFault::of(&error.to_string()))
    }

    fn fault_at(&self, part: &RawValue, fault: JsonFault) -> ImportError {
        let offset = (part.get().as_ptr() as usize).saturating_sub(self.text.as_ptr() as usize);
        let before = &self.text.as_bytes()[..offset.min(self.text.len())];
        let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
        let column = before
            .iter()
            .rev()
            .take_while(|byte| **byte != b'\n')
            .count()
            + 1;
        ImportError::Broken {
            line,
            column,
            fault,
        }
    }

    /// Imports one item, which should be an object.
    fn item(&mut self, raw: &'t RawValue) -> Result<(), ImportError> {
        self.items += 1;
        if raw.get().len() > JSON_ITEM_MAX_BYTES {
            return Err(ImportError::ItemTooLarge { item: self.items });
        }

        let place = Position::Item(self.items);
        let json = whole(raw, LEVELS_MAX).map_err(|fault| self.fault_at(raw, fault))?;
        let Json::Object(members) = &json else {
            self.collected.skip(
                place,
                Reason::NoObject {
                    noun: noun(&json).to_owned(),
                },
            );
            return Ok(());
        };

        let Some(drafts) = &mut self.drafts else {
            return Err(ImportError::NeedsKind {
                format: Format::Json,
            });
        };

        let flat = flatten(members);
        if flat.len() > FIELDS_PER_RECORD_MAX {
            self.collected.skip(place, too_many_fields(flat.len()));
            return Ok(());
        }

        let (names, values): (Vec<_>, Vec<_>) = flat.into_iter().unzip();
        let mut fields = Vec::with_capacity(values.len());
        for ((name, field), json) in self.naming.assign(&names).into_iter().zip(values) {
            let field = field.or_else(|| self.schema.and_then(|schema| schema.field(&name)));
            if let Some(value) = self
                .collected
                .checked(value(field, json), &place, name.as_str())
            {
                fields.push((name, value));
            }
        }

        if fields.is_empty() {
            self.collected.skip(place, Reason::NoValue {});
            return Ok(());
        }

        let mut content = Content::default();
        content.members(members);
        let (given, number) = identifier(members);
        drafts.push(Draft {
            fields,
            given,
            number,
            content: content.finish(),
            place,
        })
    }

    fn export(
        &mut self,
        version: &RawValue,
        members: &[(String, &'t RawValue)],
    ) -> Result<(), ImportError> {
        self.is_export = true;
        if version.get() != VERSION.to_string() {
            return Err(ImportError::NewerExport {
                version: version.get().chars().take(64).collect(),
            });
        }

        for (_, records) in members.iter().filter(|(name, _)| name == RECORDS) {
            if begins(records) != b'[' {
                return Err(self.fault_at(records, JsonFault::Records));
            }
            for record in self.elements(records)? {
                let json = serde_json::from_str(record.get())
                    .map_err(|error| self.unreadable(record, &error))?;
                self.exported(&json)?;
            }
        }
        Ok(())
    }

    fn exported(&mut self, json: &Json) -> Result<(), ImportError> {
        self.items += 1;
        let item = self.items;
        let place = Position::Record(item);
        let path = json["record"]
            .as_str()
            .and_then(|text| text.parse::<RecordPath>().ok());
        let (Some(record), Some(members)) = (path, json["fields"].as_object()) else {
            self.collected.skip(place, Reason::NoRecord {});
            return Ok(());
        };

        if let Some(kind) = self.kind.filter(|kind| **kind != record.kind) {
            let wanted = kind.to_string();
            let kind = record.kind.to_string();
            self.collected
                .skip(place, Reason::OtherKind { kind, wanted });
            return Ok(());
        }

        let mut fields = Vec::with_capacity(members.len());
        let mut left_out = None;
        for (name, member) in members {
            // Older exports don't say whether a gift was accepted. The user accepts such gifts by
            // naming their kind.
            let is_given = member["source"]
                .as_str()
                .is_some_and(|source| source.starts_with(SOURCE_PREFIX));
            match member[ACCEPTED].as_bool() {
                Some(false) => left_out = Some(Reason::WaitingGift {}),
                None if is_given && self.kind.is_none() => {
                    left_out = Some(Reason::OlderGift {
                        kind: record.kind.to_string(),
                    });
                }
                _ => match exported_field(name, member) {
                    Ok(field) => fields.push(field),
                    Err(why) => self.collected.skip(
                        Position::RecordField {
                            item,
                            field: name.clone(),
                        },
                        why,
                    ),
                },
            }
        }

        if let Some(reason) = left_out {
            self.collected.skip(Position::Record(item), reason);
            if fields.is_empty() {
                return Ok(());
            }
        }

        let about = json["about"].as_str().map(str::to_owned);
        self.collected.take(
            ImportItem {
                about,
                ..ImportItem::new(record, fields)
            },
            place,
        )
    }
}

/// An item's identifier. It is returned first if it is unique by itself, and second if it needs the
/// name too.
fn identifier(members: &Members) -> (Option<String>, Option<String>) {
    let member = |wanted: &str| {
        members
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(wanted))
    };
    let written = |json: &Json| match json {
        Json::String(text) => {
            Some(text.trim().to_owned()).filter(|text| (1..=256).contains(&text.len()))
        }
        Json::Number(number) => Some(number.to_string()),
        _ => None,
    };

    let Some(text) = IDENTIFIERS
        .iter()
        .find_map(|wanted| member(wanted).and_then(|(_, json)| written(json)))
    else {
        return (None, None);
    };

    let stands_alone =
        text.len() >= IDENTIFIER_MIN_BYTES && text.bytes().any(|byte| byte.is_ascii_digit());
    if stands_alone {
        (Some(uid(&text)), None)
    } else {
        (None, Some(format!("id:{text}")))
    }
}

fn last_word(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or_default()
}

/// The first byte of a value, which says what it is.
fn begins(json: &RawValue) -> u8 {
    json.get().as_bytes().first().copied().unwrap_or_default()
}

fn begins_with_object(array: &RawValue) -> bool {
    array.get()[1..].trim_start().starts_with('{')
}

/// Parses a record. Two members with the same name are both kept, as `phone` and `phone_2`.
fn whole(raw: &RawValue, levels: usize) -> Result<Json, JsonFault> {
    let fault = |error: serde_json::Error| JsonFault::of(&error.to_string());
    let below = levels.checked_sub(1).ok_or(JsonFault::TooDeep)?;
    match begins(raw) {
        b'[' => {
            let items: Vec<&RawValue> = serde_json::from_str(raw.get()).map_err(fault)?;
            items.into_iter().map(|item| whole(item, below)).collect()
        }
        b'{' => {
            let pairs = pairs_of(raw).map_err(fault)?;
            let mut members = Members::with_capacity(pairs.len());
            let mut numbers: HashMap<String, usize> = HashMap::new();
            for (name, member) in pairs {
                let json = whole(member, below)?;
                let mut free = name.clone();
                while let Some(other) = members.get(&free) {
                    if *other == json {
                        break;
                    }
                    let number = numbers.entry(name.clone()).or_insert(1);
                    *number += 1;
                    free = numbered(&name, *number);
                }
                members.insert(free, json);
            }
            Ok(Json::Object(members))
        }
        _ => serde_json::from_str(raw.get()).map_err(fault),
    }
}

fn exported_field(name: &str, member: &Json) -> Result<(FieldName, Value), Reason> {
    let field = FieldName::parse(name).map_err(|_| Reason::NoName {
        text: name.to_owned(),
    })?;
    if name == ID_FIELD {
        return Err(Reason::OwnId {});
    }

    let word = member["type"].as_str().unwrap_or_default();
    let value_type = Type::parse(word).ok_or_else(|| Reason::NoType {
        word: word.to_owned(),
    })?;
    let value = from_json(value_type, &member["value"]).map_err(|refused| match refused {
        ValueError::NotA { expected, text } => Reason::NotOfType {
            text,
            expected: expected.to_string(),
        },
        ValueError::TooLarge { .. } => too_large(name),
        ValueError::Shape => Reason::BadShape {
            most: ITEMS_PER_VALUE_MAX as u64,
        },
    })?;
    Ok((field, value))
}

/// The name of a JSON value's type.
fn noun(json: &Json) -> &'static str {
    match json {
        Json::Null => "null",
        Json::Bool(_) => "boolean",
        Json::Number(_) => "number",
        Json::String(_) => "text",
        Json::Array(_) => "array",
        Json::Object(_) => "object",
    }
}

/// The members of an object and of those within it, each under its dotted name.
fn flatten(members: &Members) -> Vec<(String, &Json)> {
    let mut flat = Vec::new();
    for depth in DEPTHS {
        flat.clear();
        flatten_into(&mut flat, "", members, depth);
        if flat.len() <= FIELDS_PER_RECORD_MAX {
            break;
        }
    }
    flat
}

fn flatten_into<'j>(
    flat: &mut Vec<(String, &'j Json)>,
    above: &str,
    members: &'j Members,
    depth: usize,
) {
    for (name, json) in members {
        // A name without Latin letters is replaced by its digest, since its position may change.
        let plain = plain_name(name, "").unwrap_or_else(|| format!("member_{}", digits_of(name)));
        let path = if above.is_empty() {
            plain
        } else {
            format!("{above}.{plain}")
        };
        match json {
            Json::Null => {}
            Json::Object(inner) if !inner.is_empty() && depth > 1 => {
                flatten_into(flat, &path, inner, depth - 1)
            }
            _ => flat.push((fitting(path.clone(), &path), json)),
        }
    }
}

/// Converts a member to the schema's type if possible, or else to the type that JSON gives it.
fn value(field: Option<&Field>, json: &Json) -> Value {
    if let Some(field) = field {
        match (field.value_type, json) {
            // A postcode that somebody wrote as a number.
            (Type::Text, Json::Number(number)) => return Value::text(number.to_string()),
            (value_type, json) => {
                if let Ok(value) = from_json(value_type, json) {
                    return value;
                }
            }
        }
    }

    if let Some(scalar) = untyped_scalar(json) {
        return Value::Scalar(scalar);
    }

    if let Json::Array(items) = json
        && items.len() <= ITEMS_PER_VALUE_MAX
        && let Some(scalars) = items
            .iter()
            .map(untyped_scalar)
            .collect::<Option<Vec<Scalar>>>()
    {
        return Value::List(scalars);
    }

    match json {
        Json::Number(number) => Value::text(number.to_string()),
        deeper => {
            let mut sorted = deeper.clone();
            sorted.sort_all_objects();
            Value::text(sorted.to_string())
        }
    }
}

/// The error message for an array or object with more than [`RECORDS_MAX`] items.
const TOO_MANY: &str = "too many";

/// The members of an object in their order, unparsed. Duplicate names are kept.
fn pairs_of(json: &RawValue) -> serde_json::Result<Vec<(String, &RawValue)>> {
    serde_json::Deserializer::from_str(json.get()).deserialize_map(Pairs)
}

/// Collects up to [`RECORDS_MAX`] items.
fn bounded<T, E: Error>(mut next: impl FnMut() -> Result<Option<T>, E>) -> Result<Vec<T>, E> {
    let all: Vec<T> = std::iter::from_fn(|| next().transpose())
        .take(RECORDS_MAX + 1)
        .collect::<Result<_, E>>()?;
    if all.len() > RECORDS_MAX {
        Err(E::custom(TOO_MANY))
    } else {
        Ok(all)
    }
}

struct Elements;

impl<'de> Visitor<'de> for Elements {
    type Value = Vec<&'de RawValue>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut elements: A) -> Result<Self::Value, A::Error> {
        bounded(|| elements.next_element())
    }
}

struct Pairs;

impl<'de> Visitor<'de> for Pairs {
    type Value = Vec<(String, &'de RawValue)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut pairs: A) -> Result<Self::Value, A::Error> {
        bounded(|| pairs.next_entry())
    }
}
