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
//!
//! Payments are read as the rows of a table, except those of our own export, which states each type.

mod typing;

use std::{collections::HashMap, fmt};

use allod_api::{
    ACCEPTED_MEMBER,
    export_layout::{RECORDS_MEMBER, VERSION, VERSION_MEMBER},
    file_format::Format,
};
use allod_protocol::{
    model::{
        limits::{FIELDS_PER_RECORD_MAX, ITEMS_PER_VALUE_MAX, VALUE_MAX_BYTES},
        path::{FieldName, ID_FIELD, Kind, RecordPath},
        schema::{Field, Schema},
        value::{Scalar, Type, Value, ValueError},
    },
    sharing::gift::SOURCE_PREFIX,
};
use allod_text::{
    json::{Members, from_json, infer_scalar},
    names::{fit_name, name_digest, normalise_name},
};
use serde::{
    Deserializer as _,
    de::{Error, MapAccess, SeqAccess, Visitor},
};
use serde_json::{Value as Json, error::Category, value::RawValue};

use super::{
    Collector, EncodedImport, Hints, ImportError, ImportItem, JsonFault, Notes, Position, Reason,
    cell_parsing::unambiguous_number,
    csv::objects::Objects,
    digest::DigestBuilder,
    drafts::{Draft, Drafts, normalise_uid},
    limits::{JSON_ITEM_MAX_BYTES, RECORDS_MAX},
    names::{FieldNamer, numbered_name},
    text::decode,
    too_many_fields, value_too_large,
};

/// The depths to which objects are flattened. The next is tried if one gives too many fields.
const FLATTENING_DEPTHS: [usize; 3] = [usize::MAX, 2, 1];
const NESTING_MAX: usize = 128;
/// The most levels of wrapper objects around a list.
const WRAPPINGS_MAX: usize = 6;
/// Common names of identifiers, most reliable first. `id_str` keeps the digits that floating point
/// would lose.
const IDENTIFIERS: [&str; 6] = ["uid", "uuid", "guid", "id_str", "id", "_id"];
/// An identifier of this length is unlikely to collide with another service's.
const IDENTIFIER_MIN_BYTES: usize = 8;
/// The members that an item's identity takes its name from.
const NAME_MEMBERS: [&str; 3] = ["name", "given_name", "family_name"];

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with(['{', '['])
}

/// Reads a file of one or more JSON documents into records. Unless it is an export of Allod,
/// `hints` or their map must name their kind. Fails on invalid JSON, and then imports nothing.
/// Payments also have the errors of a table.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let kind = hints.kind.or_else(|| hints.map?.kind.as_ref());
    let (text, encoding) = decode(bytes);
    let schema = kind.and_then(Schema::for_kind);
    let mut reader = Reader {
        text: &text,
        kind,
        requested_kind: hints.kind,
        schema,
        naming: FieldNamer::new(schema),
        drafts: kind.map(Drafts::new),
        payments: Objects::default(),
        collected: Collector::for_file(bytes),
        item_count: 0,
        is_export: false,
    };

    let documents = serde_json::Deserializer::from_str(&text).into_iter::<&RawValue>();
    for document in documents {
        reader.read_document(document.map_err(|broken| reader.syntax_error(&broken))?)?;
    }

    let mut imported = reader.finish(hints)?;
    imported.notes.encoding = encoding.name();
    Ok(imported)
}

/// The state of reading one file.
struct Reader<'t, 'k> {
    text: &'t str,
    /// The kind of the items.
    kind: Option<&'k Kind>,
    /// The only kind that is taken from an export.
    requested_kind: Option<&'k Kind>,
    schema: Option<&'static Schema>,
    naming: FieldNamer<'static>,
    /// A draft for each item. That of a payment holds only what identifies it.
    drafts: Option<Drafts<'k>>,
    payments: Objects,
    collected: Collector,
    item_count: u64,
    is_export: bool,
}

/// A list of objects within an object.
struct List<'t> {
    /// Its path, such as `data.items`.
    path: String,
    items: Vec<&'t RawValue>,
    /// How many fields of the schema its first item has.
    known_fields: usize,
    bytes: usize,
}

/// Where an item stands in its file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    /// It is the whole document, so it may be a wrapper even if it looks like a record.
    Document,
    Element,
}

impl<'t> Reader<'t, '_> {
    /// Turns the items into records.
    fn finish(mut self, hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
        let format = if self.is_export {
            Format::Allod
        } else {
            Format::Json
        };

        if let Some(mut drafts) = self.drafts {
            // An item is identified as it is written, so that no reading of it makes a duplicate.
            let identities = drafts.identities();
            if !self.payments.is_empty() {
                let table = self.payments.read(identities, hints, self.collected)?;
                return Ok(EncodedImport { format, ..table });
            }

            if let Some(schema) = self.schema {
                typing::type_texts(schema, drafts.as_mut_slice(), &mut self.collected);
            }
            drafts.collect_identified(identities, &Reason::SameItem {}, &mut self.collected)?;
        }
        Ok(self.collected.finish(format, Notes::default()))
    }

    /// Imports one top-level JSON value: an array of items, an export of Allod, or a single item or
    /// wrapper.
    fn read_document(&mut self, document: &'t RawValue) -> Result<(), ImportError> {
        match first_byte(document) {
            b'[' => self.read_items(self.parse_elements(document)?, Level::Element),
            b'{' => {
                let members = self.parse_members(document)?;
                match members.first() {
                    Some((name, version)) if name == VERSION_MEMBER => {
                        self.read_export(version, &members)
                    }
                    _ => self.read_items(vec![document], Level::Document),
                }
            }
            _ => self.read_item(document),
        }
    }

    /// Imports each item, or the list inside it if the item is only a wrapper.
    fn read_items(&mut self, items: Vec<&'t RawValue>, level: Level) -> Result<(), ImportError> {
        for item in items {
            let mut lists = Vec::new();
            let is_wrapper = self.collect_lists(item, "", level, &mut lists)?;
            lists.sort_by_key(|list| (list.known_fields, list.bytes));
            let Some(best) = lists.last() else {
                self.read_item(item)?;
                continue;
            };

            let is_list =
                is_wrapper || (level == Level::Document && self.is_main_content(item, best)?);
            if !is_list {
                self.read_item(item)?;
                continue;
            }

            // Lists with the same last name count as one, such as the `items` of a password
            // manager's several vaults.
            let taken = best.path.clone();
            for list in lists {
                if last_segment(&list.path) == last_segment(&taken) {
                    self.read_items(list.items, Level::Element)?;
                } else {
                    let reason = Reason::OtherList {
                        count: list.items.len() as u64,
                        taken: taken.clone(),
                    };
                    self.collected.skip(Position::List(list.path), reason);
                }
            }
        }
        Ok(())
    }

    /// Appends to `lists` the arrays of objects inside `json`, whose dotted path is `parent_path`.
    /// Returns whether `json` is only a wrapper, which is an object without an id, a name or a
    /// field of the schema. Except in a whole document, the search stops as soon as the object
    /// turns out to be a record.
    fn collect_lists(
        &self,
        json: &'t RawValue,
        parent_path: &str,
        level: Level,
        lists: &mut Vec<List<'t>>,
    ) -> Result<bool, ImportError> {
        if first_byte(json) != b'{' || parent_path.matches('.').count() >= WRAPPINGS_MAX {
            return Ok(false);
        }

        let mut is_wrapper = true;
        for (name, member) in self.parse_members(json)? {
            let plain = normalise_name(&name, "").unwrap_or_default();
            let path = if parent_path.is_empty() {
                name
            } else {
                format!("{parent_path}.{name}")
            };
            match first_byte(member) {
                b'[' if begins_with_object(member) => {
                    let items = self.parse_elements(member)?;
                    let fits = self.count_known_fields(items[0])?;
                    lists.push(List {
                        path,
                        known_fields: fits,
                        bytes: member.get().len(),
                        items,
                    });
                }
                b'{' if member.get().len() > 2 => {
                    is_wrapper &= self.collect_lists(member, &path, level, lists)?
                }
                // Other arrays, empty objects and `null` don't make an object a record.
                b'[' | b'{' | b'n' => {}
                _ => is_wrapper &= !self.marks_record(&plain),
            }

            if !is_wrapper && level == Level::Element {
                return Ok(false);
            }
        }
        Ok(is_wrapper)
    }

    /// Whether this list is the real content of the file, although the enclosing object looks like
    /// a record.
    fn is_main_content(&self, object: &'t RawValue, list: &List<'t>) -> Result<bool, ImportError> {
        let word = last_segment(&list.path).to_lowercase();
        let is_of_kind = self
            .kind
            .is_some_and(|kind| word.trim_end_matches('s') == kind.as_str());
        if is_of_kind || list.bytes > VALUE_MAX_BYTES {
            return Ok(true);
        }
        if word != "items" && list.known_fields <= self.count_known_fields(object)? {
            return Ok(false);
        }

        let members = self.parse_members(object)?;
        let has_record_member = members
            .iter()
            .filter(|(_, member)| !matches!(first_byte(member), b'[' | b'{' | b'n'))
            .filter_map(|(name, _)| normalise_name(name, ""))
            .any(|name| self.marks_record(&name));
        Ok(!has_record_member)
    }

    /// How many members of an object are named like fields of the schema. It is 0 for any other
    /// JSON value.
    fn count_known_fields(&self, json: &'t RawValue) -> Result<usize, ImportError> {
        let members = if first_byte(json) == b'{' {
            self.parse_members(json)?
        } else {
            Vec::new()
        };
        let plain = members
            .iter()
            .filter_map(|(name, _)| normalise_name(name, ""));
        Ok(plain.filter(|name| self.naming.knows(name)).count())
    }

    /// Whether a member with this name marks its object as a record.
    fn marks_record(&self, plain: &str) -> bool {
        IDENTIFIERS.contains(&plain)
            || matches!(plain, "name" | "title")
            || self.naming.knows(plain)
    }

    fn parse_members(
        &self,
        json: &'t RawValue,
    ) -> Result<Vec<(String, &'t RawValue)>, ImportError> {
        raw_members(json).map_err(|error| self.parse_error(json, &error))
    }

    fn parse_elements(&self, json: &'t RawValue) -> Result<Vec<&'t RawValue>, ImportError> {
        let elements =
            serde_json::Deserializer::from_str(json.get()).deserialize_seq(ElementsVisitor);
        elements.map_err(|error| self.parse_error(json, &error))
    }

    /// Converts a syntax error of `serde_json` in the whole text to an error with its line, column
    /// and cause.
    fn syntax_error(&self, error: &serde_json::Error) -> ImportError {
        let line = error.line();
        let column = error.column();
        let earlier_lines = self.text.split_inclusive('\n').take(line.saturating_sub(1));
        let line_start: usize = earlier_lines.map(str::len).sum();
        let offset = line_start + column.saturating_sub(1);
        let before = self.text.get(..offset).unwrap_or_default();

        let fault = match error.classify() {
            Category::Eof => JsonFault::Cut,
            _ if before.trim_end().ends_with(',')
                && self.text[before.len()..].starts_with([']', '}']) =>
            {
                JsonFault::TrailingComma
            }
            _ => JsonFault::from_message(&error.to_string()),
        };

        ImportError::Broken {
            line,
            column,
            fault,
        }
    }

    /// The error for a part that passed the syntax check but cannot be parsed.
    fn parse_error(&self, part: &RawValue, error: &serde_json::Error) -> ImportError {
        if error.to_string().starts_with(TOO_MANY) {
            return ImportError::TooManyRecords;
        }
        self.error_at(part, JsonFault::from_message(&error.to_string()))
    }

    /// The error for a part of the text, with the line and the column at which it begins.
    fn error_at(&self, part: &RawValue, fault: JsonFault) -> ImportError {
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

    /// Converts one JSON object to a draft, with nested objects flattened to dotted field names. An
    /// item that is not an object, is empty or has too many fields is reported and skipped. Fails
    /// if the item is too large, or if no kind was given.
    fn read_item(&mut self, raw: &'t RawValue) -> Result<(), ImportError> {
        self.item_count += 1;
        if raw.get().len() > JSON_ITEM_MAX_BYTES {
            return Err(ImportError::ItemTooLarge {
                item: self.item_count,
            });
        }

        let position = Position::Item(self.item_count);
        let json = parse_tree(raw, NESTING_MAX).map_err(|fault| self.error_at(raw, fault))?;
        let Json::Object(members) = &json else {
            let noun = type_name(&json).to_owned();
            self.collected.skip(position, Reason::NoObject { noun });
            return Ok(());
        };

        let Some(drafts) = &mut self.drafts else {
            return Err(ImportError::NeedsKind {
                format: Format::Json,
            });
        };

        let mut flat = flatten(members);
        if flat.len() > FIELDS_PER_RECORD_MAX {
            self.collected.skip(position, too_many_fields(flat.len()));
            return Ok(());
        }

        let is_payment = self.kind.is_some_and(|kind| kind.as_str() == "transaction");
        let mut cells: Vec<(String, String)> = Vec::new();
        if is_payment {
            cells.extend(
                flat.iter()
                    .map(|(name, json)| (name.clone(), to_cell(json))),
            );
            flat.retain(|(name, _)| NAME_MEMBERS.contains(&name.as_str()));
        }

        let (names, values): (Vec<_>, Vec<_>) = flat.into_iter().unzip();
        let mut fields = Vec::with_capacity(values.len());
        for ((name, field), json) in self.naming.assign(&names).into_iter().zip(values) {
            let field = field.or_else(|| self.schema.and_then(|schema| schema.field(&name)));
            if let Some(value) =
                self.collected
                    .check_value(convert_value(field, json), &position, name.as_str())
            {
                fields.push((name, value));
            }
        }

        let is_empty = if is_payment {
            cells.iter().all(|(_, cell)| cell.trim().is_empty())
        } else {
            fields.is_empty()
        };
        if is_empty {
            self.collected.skip(position, Reason::NoValue {});
            return Ok(());
        }
        if is_payment {
            self.payments.push(self.item_count, cells)?;
        }

        let mut content = DigestBuilder::default();
        content.add_members(members);
        let (source_id, weak_id) = find_identifier(members);
        drafts.push(Draft {
            fields,
            source_id,
            weak_id,
            content: content.finish(),
            position,
        })
    }

    /// Imports an export of Allod. Fails if its version is not [`VERSION`].
    fn read_export(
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

        for (_, records) in members.iter().filter(|(name, _)| name == RECORDS_MEMBER) {
            if first_byte(records) != b'[' {
                return Err(self.error_at(records, JsonFault::Records));
            }
            for record in self.parse_elements(records)? {
                let json = serde_json::from_str(record.get())
                    .map_err(|error| self.parse_error(record, &error))?;
                self.read_exported_record(&json)?;
            }
        }
        Ok(())
    }

    /// Imports one record of an export of Allod, under its own path. Invalid fields, gifts that
    /// were not accepted, and a record of another kind than the requested one are reported and
    /// skipped.
    fn read_exported_record(&mut self, json: &Json) -> Result<(), ImportError> {
        self.item_count += 1;
        let item = self.item_count;
        let position = Position::Record(item);
        let path = json["record"]
            .as_str()
            .and_then(|text| text.parse::<RecordPath>().ok());
        let (Some(record), Some(members)) = (path, json["fields"].as_object()) else {
            self.collected.skip(position, Reason::NoRecord {});
            return Ok(());
        };

        if let Some(kind) = self.requested_kind.filter(|kind| **kind != record.kind) {
            let wanted = kind.to_string();
            let kind = record.kind.to_string();
            self.collected
                .skip(position, Reason::OtherKind { kind, wanted });
            return Ok(());
        }

        let mut fields = Vec::with_capacity(members.len());
        let mut gift_reason = None;
        for (name, member) in members {
            // Older exports don't say whether a gift was accepted. The user accepts such gifts by
            // naming their kind.
            let is_gift = member["source"]
                .as_str()
                .is_some_and(|source| source.starts_with(SOURCE_PREFIX));
            match member[ACCEPTED_MEMBER].as_bool() {
                Some(false) => gift_reason = Some(Reason::WaitingGift {}),
                None if is_gift && self.requested_kind.is_none() => {
                    gift_reason = Some(Reason::OlderGift {
                        kind: record.kind.to_string(),
                    });
                }
                _ => match parse_exported_field(name, member) {
                    Ok(field) => fields.push(field),
                    Err(reason) => self.collected.skip(
                        Position::RecordField {
                            item,
                            field: name.clone(),
                        },
                        reason,
                    ),
                },
            }
        }

        if let Some(reason) = gift_reason {
            self.collected.skip(Position::Record(item), reason);
            if fields.is_empty() {
                return Ok(());
            }
        }

        let about = json["about"].as_str().map(str::to_owned);
        self.collected.add_record(
            ImportItem {
                about,
                ..ImportItem::new(record, fields)
            },
            position,
        )
    }
}

/// Finds an item's identifier among members such as `uid` and `id`. Returns `(Some(_), None)` if it
/// is long enough to be unique by itself, `(None, Some(_))` if it identifies the item only together
/// with its name, and `(None, None)` if there is none.
fn find_identifier(members: &Members) -> (Option<String>, Option<String>) {
    let member = |key: &str| {
        members
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(key))
    };
    let as_identifier = |json: &Json| match json {
        Json::String(text) => {
            Some(text.trim().to_owned()).filter(|text| (1..=256).contains(&text.len()))
        }
        Json::Number(number) => Some(number.to_string()),
        _ => None,
    };

    let Some(text) = IDENTIFIERS
        .iter()
        .find_map(|key| member(key).and_then(|(_, json)| as_identifier(json)))
    else {
        return (None, None);
    };

    let is_unique =
        text.len() >= IDENTIFIER_MIN_BYTES && text.bytes().any(|byte| byte.is_ascii_digit());
    if is_unique {
        (Some(normalise_uid(&text)), None)
    } else {
        (None, Some(format!("id:{text}")))
    }
}

fn last_segment(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or_default()
}

/// The first byte of a raw JSON value, which shows its type: `{`, `[`, `n` for null and so on.
fn first_byte(json: &RawValue) -> u8 {
    json.get().as_bytes().first().copied().unwrap_or_default()
}

fn begins_with_object(array: &RawValue) -> bool {
    array.get()[1..].trim_start().starts_with('{')
}

/// Parses raw JSON into a tree of at most `levels` levels. Two members with the same name and
/// different values are both kept, as `phone` and `phone_2`.
fn parse_tree(raw: &RawValue, levels: usize) -> Result<Json, JsonFault> {
    let fault = |error: serde_json::Error| JsonFault::from_message(&error.to_string());
    let levels_below = levels.checked_sub(1).ok_or(JsonFault::TooDeep)?;
    match first_byte(raw) {
        b'[' => {
            let items: Vec<&RawValue> = serde_json::from_str(raw.get()).map_err(fault)?;
            items
                .into_iter()
                .map(|item| parse_tree(item, levels_below))
                .collect()
        }
        b'{' => {
            let pairs = raw_members(raw).map_err(fault)?;
            let mut members = Members::with_capacity(pairs.len());
            let mut numbers: HashMap<String, usize> = HashMap::new();
            for (name, member) in pairs {
                let json = parse_tree(member, levels_below)?;
                let mut free_name = name.clone();
                while let Some(other) = members.get(&free_name) {
                    if *other == json {
                        break;
                    }
                    let number = numbers.entry(name.clone()).or_insert(1);
                    *number += 1;
                    free_name = numbered_name(&name, *number);
                }
                members.insert(free_name, json);
            }
            Ok(Json::Object(members))
        }
        _ => serde_json::from_str(raw.get()).map_err(fault),
    }
}

/// Parses a field `{"type","value"}` of an export of Allod, or returns the reason to skip it.
fn parse_exported_field(name: &str, member: &Json) -> Result<(FieldName, Value), Reason> {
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
        ValueError::TooLarge { .. } => value_too_large(name),
        ValueError::Shape => Reason::BadShape {
            most: ITEMS_PER_VALUE_MAX as u64,
        },
    })?;
    Ok((field, value))
}

/// The name of a JSON value's type.
fn type_name(json: &Json) -> &'static str {
    match json {
        Json::Null => "null",
        Json::Bool(_) => "boolean",
        Json::Number(_) => "number",
        Json::String(_) => "text",
        Json::Array(_) => "array",
        Json::Object(_) => "object",
    }
}

/// Flattens an object to its values under dotted names, such as `venue.location.city`. If that
/// gives more fields than a record holds, fewer levels are flattened.
fn flatten(members: &Members) -> Vec<(String, &Json)> {
    let mut flat = Vec::new();
    for depth in FLATTENING_DEPTHS {
        flat.clear();
        flatten_into(&mut flat, "", members, depth);
        if flat.len() <= FIELDS_PER_RECORD_MAX {
            break;
        }
    }
    flat
}

/// Appends the members of an object to `flat`, each under `parent_path` and its normalised name.
/// Nested objects are flattened down to `depth` levels, and `null` is omitted.
fn flatten_into<'j>(
    flat: &mut Vec<(String, &'j Json)>,
    parent_path: &str,
    members: &'j Members,
    depth: usize,
) {
    for (name, json) in members {
        // A name without Latin letters is replaced by its digest, since its position may change.
        let plain =
            normalise_name(name, "").unwrap_or_else(|| format!("member_{}", name_digest(name)));
        let path = if parent_path.is_empty() {
            plain
        } else {
            format!("{parent_path}.{plain}")
        };
        match json {
            Json::Null => {}
            Json::Object(inner) if !inner.is_empty() && depth > 1 => {
                flatten_into(flat, &path, inner, depth - 1)
            }
            _ => flat.push((fit_name(path.clone(), &path), json)),
        }
    }
}

/// A member as the cell of a table. A number keeps its zeros, which show that it is not in cents.
fn to_cell(json: &Json) -> String {
    let Json::Number(number) = json else {
        return convert_value(None, json).to_string();
    };

    let written = number.to_string();
    if written.contains(['e', 'E']) {
        unambiguous_number(convert_value(None, json).to_string())
    } else {
        unambiguous_number(written)
    }
}

/// Converts a member to the schema's type if possible, or else to the type that JSON gives it.
fn convert_value(field: Option<&Field>, json: &Json) -> Value {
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

    if let Some(scalar) = infer_scalar(json) {
        return Value::Scalar(scalar);
    }

    if let Json::Array(items) = json
        && items.len() <= ITEMS_PER_VALUE_MAX
        && let Some(scalars) = items
            .iter()
            .map(infer_scalar)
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
fn raw_members(json: &RawValue) -> serde_json::Result<Vec<(String, &RawValue)>> {
    serde_json::Deserializer::from_str(json.get()).deserialize_map(MembersVisitor)
}

/// Collects up to [`RECORDS_MAX`] items.
fn collect_bounded<T, E: Error>(
    mut next: impl FnMut() -> Result<Option<T>, E>,
) -> Result<Vec<T>, E> {
    let items: Vec<T> = std::iter::from_fn(|| next().transpose())
        .take(RECORDS_MAX + 1)
        .collect::<Result<_, E>>()?;
    if items.len() > RECORDS_MAX {
        Err(E::custom(TOO_MANY))
    } else {
        Ok(items)
    }
}

struct ElementsVisitor;

impl<'de> Visitor<'de> for ElementsVisitor {
    type Value = Vec<&'de RawValue>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut elements: A) -> Result<Self::Value, A::Error> {
        collect_bounded(|| elements.next_element())
    }
}

struct MembersVisitor;

impl<'de> Visitor<'de> for MembersVisitor {
    type Value = Vec<(String, &'de RawValue)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut pairs: A) -> Result<Self::Value, A::Error> {
        collect_bounded(|| pairs.next_entry())
    }
}
