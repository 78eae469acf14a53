//! Reads vCards of versions 2.1, 3.0 and 4.0.
//!
//! [`cards`] splits the file into cards and properties, so that every skip has its line and a
//! truncated card is noticed. [`property`] then decodes one property at a time, with the help of
//! calcard.
//!
//! | property | fields |
//! |---|---|
//! | FN | `name` |
//! | N | `family_name given_name additional_names name_prefix name_suffix` |
//! | ADR | `post_office_box address_extra street city region postcode country` |
//! | EMAIL TEL URL NOTE TITLE ROLE | `email phone url note title role` |
//! | NICKNAME GENDER LANG | `nickname gender language` |
//! | ORG | `organisation department` |
//! | BDAY ANNIVERSARY REV | `birthday anniversary revised`, or `birthday_text` and so on if incomplete |
//! | CATEGORIES | `categories`, a list |
//! | PHOTO LOGO SOUND KEY | bytes, or the address as `photo_url` and so on |
//! | VERSION | `vcard_version` |
//! | any other | its lowercase name, after `vcard-` if the schema means something else by it |
//!
//! A second email address is `email_2`. Its types and its group's label go into `email_2.label`
//! (`work, fax`, `Boat`), other parameters into `email_2.property` (`EMAIL;LANGUAGE=fr`), and a
//! media type into `photo.media_type`. The value itself is stored only once, so removing a field
//! leaves no copy.

mod cards;
mod property;

use std::collections::{HashMap, HashSet};

use allod_api::file_format::Format;
use allod_protocol::model::{
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, Kind},
    schema::Schema,
    value::{Moment, Scalar, Value},
};
use allod_text::{
    address::VCARD_PARTS,
    names::{fit_name, normalise_name},
};
use encoding_rs::Encoding;

use self::{
    cards::{Card, Cards, Piece, begins_card},
    property::{Content, OMITTED_YEAR, Property, count_soft_breaks},
};
use super::{
    Collector, EncodedImport, Hints, ImportError, Notes, Position, Reason,
    cell_parsing::DateFormat,
    drafts::{Draft, Drafts, content_digest, joined_name, normalise_uid},
    field_text,
    limits::PROPERTY_MAX_BYTES,
    names::numbered_name,
    text,
};

const NAME_PARTS: [&str; 5] = [
    "family_name",
    "given_name",
    "additional_names",
    "name_prefix",
    "name_suffix",
];

pub(super) fn recognises(text: &str) -> bool {
    text.lines().any(begins_card)
}

/// Reads a vCard file into one record for each card, which is a `contact` unless `hints` names
/// another kind. Broken and empty cards, duplicates and older versions of a card are reported and
/// skipped.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let (encoding, bom_length) = text::detect_encoding(bytes);
    let decoded;
    let body = if encoding.is_ascii_compatible() {
        &bytes[bom_length..]
    } else {
        decoded = encoding.decode_without_bom_handling(&bytes[bom_length..]).0;
        decoded.as_bytes()
    };

    // Classic Mac OS ends lines with a carriage return alone.
    let with_feeds;
    let body = if body.contains(&b'\n') || !body.contains(&b'\r') {
        body
    } else {
        with_feeds = body
            .iter()
            .map(|byte| if *byte == b'\r' { b'\n' } else { *byte })
            .collect::<Vec<_>>();
        &with_feeds
    };

    let kind = hints
        .kind
        .cloned()
        .unwrap_or_else(|| Kind::parse("contact").expect("a name"));
    let mut collected = Collector::for_file(bytes);
    let mut drafts = Drafts::new(&kind);
    for piece in Cards::new(body) {
        match piece {
            Piece::Broken { line, why: reason } => collected.skip(Position::Line(line), reason),
            Piece::Card(card) => {
                match read_card(&card, Schema::for_kind(&kind), encoding, &mut collected) {
                    Some(draft) => drafts.push(draft)?,
                    None => collected.skip(Position::Line(card.line), Reason::EmptyCard {}),
                }
            }
        }
    }

    drafts.drop_older_versions(&mut collected);
    drafts.collect_records(&Reason::SameCard {}, &mut collected)?;
    Ok(collected.finish(
        Format::VCard,
        Notes {
            encoding: encoding.name(),
            ..Notes::default()
        },
    ))
}

/// Converts a card to a draft of a record. Properties that can't be decoded or don't fit are
/// reported to `collected`. Returns `None` if the card has no value besides its version.
fn read_card(
    card: &Card<'_>,
    schema: Option<&'static Schema>,
    encoding: &'static Encoding,
    collected: &mut Collector,
) -> Option<Draft> {
    // A blank after a soft line break of quoted-printable is normally part of the text. If all
    // soft breaks of the card have one, it is taken for indentation.
    let mut breaks = 0;
    let mut indented_breaks = 0;
    for line in &card.lines {
        let (all, indented) = count_soft_breaks(line.raw);
        breaks += all;
        indented_breaks += indented;
    }
    let indents_soft_breaks = indented_breaks == breaks;

    let mut properties = Vec::with_capacity(card.lines.len());
    for line in &card.lines {
        let position = Position::Line(line.number);
        if line.raw.len() > PROPERTY_MAX_BYTES {
            let bytes = line.raw.len() as u64;
            let most = PROPERTY_MAX_BYTES as u64;
            collected.skip(position, Reason::PropertyTooLarge { bytes, most });
        } else if let Some(property) = Property::parse(line.raw, encoding, indents_soft_breaks) {
            properties.push((position, property));
        } else {
            collected.skip(position, Reason::NoColon {});
        }
    }

    let version = properties
        .iter()
        .find(|(_, property)| property.name == "VERSION")
        .map(|(_, version)| version.raw_text());
    let version = version.filter(|version| matches!(version.as_str(), "2.1" | "3.0" | "4.0"));
    let mut builder = CardBuilder {
        schema,
        fields: Vec::new(),
        labels: extract_labels(&mut properties),
        ..CardBuilder::default()
    };

    for (position, property) in properties {
        let Some(content) = property.decode(version.as_deref()) else {
            let property = property.name;
            collected.skip(position, Reason::Unreadable { property });
            continue;
        };
        for (name, value) in builder.convert_property(&property, content) {
            let is_full = builder.fields.len() >= FIELDS_PER_RECORD_MAX;
            if is_full {
                let property = property.name;
                let most = FIELDS_PER_RECORD_MAX as u64;
                collected.skip(position, Reason::RecordFull { property, most });
                break;
            }

            match collected.check_value(value, &position, &property.name) {
                Some(value) => builder.fields.push((name, value)),
                None => break,
            }
        }
    }

    builder.add_name_from_parts();
    let fields = builder.fields;
    if fields
        .iter()
        .all(|(name, _)| name.as_str() == "vcard_version")
    {
        return None;
    }

    let source_id = field_text(&fields, "uid").map(|text| normalise_uid(&text));
    Some(Draft {
        source_id,
        weak_id: None,
        content: content_digest(&fields),
        position: Position::Line(card.line),
        fields,
    })
}

/// Removes the `X-ABLabel` properties that label another property of their group, as
/// `item1.X-ABLabel` does `item1.TEL`. Returns the label of each group.
fn extract_labels(properties: &mut Vec<(Position, Property)>) -> HashMap<String, String> {
    let is_label = |property: &Property| property.name == "X-ABLABEL";
    let labelled = properties
        .iter()
        .filter(|(_, property)| !is_label(property));
    let groups: HashSet<String> = labelled
        .filter_map(|(_, property)| property.group.clone())
        .collect();
    let mut labels = HashMap::new();
    properties.retain(|(_, property)| match &property.group {
        Some(group) if is_label(property) && groups.contains(group) => {
            let Some(Content::Text(text)) = property.decode(None) else {
                return true;
            };

            // Apple wraps its built-in labels, as in `_$!<Anniversary>!$_`.
            let text = text
                .trim()
                .trim_start_matches("_$!<")
                .trim_end_matches(">!$_")
                .to_owned();
            if !text.is_empty() {
                labels.insert(group.clone(), text);
            }
            false
        }
        _ => true,
    });
    labels
}

/// The fields of one card, while its properties are converted.
#[derive(Default)]
struct CardBuilder {
    schema: Option<&'static Schema>,
    fields: Vec<(FieldName, Value)>,
    /// How many properties there were of each base name.
    numbers: HashMap<String, usize>,
    taken: HashSet<String>,
    /// The label of each group.
    labels: HashMap<String, String>,
}

impl CardBuilder {
    /// Converts a decoded property to its fields: its values, and its label, media type and other
    /// parameters. A repeated property gets numbered names, such as `email_2`. A blank one gives no
    /// fields.
    fn convert_property(
        &mut self,
        property: &Property,
        content: Content,
    ) -> Vec<(FieldName, Value)> {
        let known_name = known_base_name(&property.name);
        let base = known_name.map_or_else(|| self.derive_base_name(&property.name), str::to_owned);
        let content = without_omitted_year(property, content);
        let is_bytes = matches!(content, Content::Bytes { .. });
        let mut fields = property_values(&property.name, &base, content);
        if fields.is_empty() {
            return Vec::new();
        }

        let mut label = property.types();
        if is_bytes && fields.len() == 1 && !label.is_empty() {
            fields.push((
                format!("{base}.media_type"),
                Value::text(media_type(&property.name, &label.remove(0))),
            ));
        }

        // `pref` means nothing for a property that occurs only once.
        if !matches!(
            &*property.name,
            "ADR" | "EMAIL" | "IMPP" | "ORG" | "TEL" | "URL" | "LANG"
        ) {
            label.retain(|word| word != "pref");
        }

        if let Some(group) = &property.group
            && let Some(group_label) = self.labels.get(group)
        {
            label.push(group_label.clone());
        }
        if !label.is_empty() {
            fields.push((format!("{base}.label"), Value::text(label.join(", "))));
        }

        if let Some(address_label) = property.parameter("LABEL") {
            let address_label = address_label
                .replace("^n", "\n")
                .replace("\\n", "\n")
                .replace("^'", "\"")
                .replace("^^", "^");
            fields.push(("label".to_owned(), Value::text(address_label)));
        }

        let rest = property.remaining_parameters();
        let is_renamed = known_name.is_none() && property.name.to_ascii_lowercase() != base;
        if rest != property.name || is_renamed {
            fields.push((format!("{base}.property"), Value::text(rest)));
        }
        self.number_fields(base, fields)
    }

    /// Gives the fields of one property the next number of `base` for which all their names are
    /// free.
    fn number_fields(
        &mut self,
        base: String,
        fields: Vec<(String, Value)>,
    ) -> Vec<(FieldName, Value)> {
        let number = self.numbers.entry(base).or_insert(0);
        loop {
            *number += 1;
            let names: Vec<_> = fields
                .iter()
                .map(|(name, _)| number_within(name, *number))
                .collect();

            // A property may itself be called `EMAIL_2` or `PHOTO_URL`, so the name may be taken.
            if names.iter().all(|name| !self.taken.contains(name)) {
                self.taken.extend(names.iter().cloned());
                let name =
                    |name: String| FieldName::parse(&name).expect("made of plain names, and short");
                return names
                    .into_iter()
                    .map(name)
                    .zip(fields.into_iter().map(|(_, value)| value))
                    .collect();
            }
        }
    }

    /// Derives a field name for a property that is not known. It gets the prefix `vcard-` if it
    /// would otherwise be `id` or a field of the schema.
    fn derive_base_name(&self, name: &str) -> String {
        let plain =
            normalise_name(&name.to_ascii_lowercase(), "-").unwrap_or_else(|| "unnamed".to_owned());
        let field = FieldName::parse(&plain).expect("plain names are field names");
        let is_reserved = field.is_id()
            || self
                .schema
                .is_some_and(|schema| schema.field(&field).is_some());
        if is_reserved {
            fit_name(format!("vcard-{plain}"), name)
        } else {
            plain
        }
    }

    /// Builds the name from its parts if the card has no FN, which version 2.1 allows.
    fn add_name_from_parts(&mut self) {
        let name = joined_name(&self.fields);
        if !name.is_empty()
            && field_text(&self.fields, "name").is_none()
            && self.fields.len() < FIELDS_PER_RECORD_MAX
        {
            self.fields.insert(
                0,
                (FieldName::parse("name").expect("a name"), Value::text(name)),
            );
        }
    }
}

/// Rewrites a date with a placeholder year (`1604-02-29`) in the standard form (`--02-29`).
fn without_omitted_year(property: &Property, content: Content) -> Content {
    match (property.parameter(OMITTED_YEAR), content) {
        (Some(year), Content::Text(text)) => match text.trim().strip_prefix(year) {
            Some(day) if !year.is_empty() => {
                Content::Text(format!("--{}", day.trim_start_matches('-')))
            }
            _ => Content::Text(text),
        },
        (_, content) => content,
    }
}

/// The media type for a property's `TYPE` word: `image/jpeg` for a `PHOTO` whose type is `jpeg`.
fn media_type(property: &str, word: &str) -> String {
    match property {
        "PHOTO" | "LOGO" if !word.contains('/') => format!("image/{word}"),
        "SOUND" if !word.contains('/') => format!("audio/{word}"),
        _ => word.to_owned(),
    }
}

/// `street` and 2 give `street_2`; `photo.media_type` and 2 give `photo_2.media_type`.
fn number_within(name: &str, number: usize) -> String {
    match name.split_once('.') {
        Some((base, rest)) => format!("{}.{rest}", numbered_name(base, number)),
        None => numbered_name(name, number),
    }
}

/// The base name of the properties that we know.
fn known_base_name(property: &str) -> Option<&'static str> {
    Some(match property {
        "FN" => "name",
        "N" => "name_parts",
        "ADR" => "address",
        "EMAIL" => "email",
        "TEL" => "phone",
        "URL" => "url",
        "NOTE" => "note",
        "TITLE" => "title",
        "ROLE" => "role",
        "NICKNAME" => "nickname",
        "GENDER" => "gender",
        "LANG" => "language",
        "ORG" => "organisation",
        "BDAY" => "birthday",
        "ANNIVERSARY" => "anniversary",
        "REV" => "revised",
        "CATEGORIES" => "categories",
        "PHOTO" => "photo",
        "LOGO" => "logo",
        "SOUND" => "sound",
        "KEY" => "key",
        "VERSION" => "vcard_version",
        _ => return None,
    })
}

/// Converts the content of `property` to field names, which are not numbered yet, and their values.
/// `base` is the name for a single value. A blank property gives none.
fn property_values(property: &str, base: &str, content: Content) -> Vec<(String, Value)> {
    let single = |name: &str, value: Value| vec![(name.to_owned(), value)];
    match content {
        Content::Bytes { bytes, media_type } => {
            let mut fields = single(base, Value::Scalar(Scalar::Bytes(bytes)));
            if let Some(media_type) = media_type {
                fields.push((format!("{base}.media_type"), Value::text(media_type)));
            }
            fields
        }
        Content::Parts(parts) => match property {
            "N" => named_parts(&NAME_PARTS, parts),
            "ADR" => named_parts(&VCARD_PARTS, parts),
            "ORG" => {
                let mut parts = parts.into_iter();
                let first = parts.next().unwrap_or_default();
                let rest = parts
                    .filter(|part| !part.is_empty())
                    .collect::<Vec<_>>()
                    .join("; ");
                named_parts(&["organisation", "department"], vec![first, rest])
            }
            "CATEGORIES" => {
                let items: Vec<_> = parts
                    .into_iter()
                    .filter(|part| !part.is_empty())
                    .map(Scalar::Text)
                    .collect();
                if items.is_empty() {
                    Vec::new()
                } else {
                    single(base, Value::List(items))
                }
            }
            _ => named_parts(&[base], vec![parts.join(", ")]),
        },
        Content::Text(text) if text.trim().is_empty() => Vec::new(),
        Content::Text(text) => match property {
            "BDAY" | "ANNIVERSARY" => match parse_date(&text) {
                Some(date) => single(base, Value::Scalar(Scalar::Date(date))),
                None => single(&format!("{base}_text"), Value::text(text)),
            },
            "REV" => match parse_moment(&text) {
                Some(moment) => single(base, Value::Scalar(Scalar::Instant(moment))),
                None => single(&format!("{base}_text"), Value::text(text)),
            },
            "PHOTO" | "LOGO" | "SOUND" => single(&format!("{base}_url"), Value::text(text)),
            "TEL" => {
                let number = text
                    .get(..4)
                    .filter(|scheme| scheme.eq_ignore_ascii_case("tel:"))
                    .map(|_| &text[4..]);
                single(base, Value::text(number.unwrap_or(&text)))
            }
            _ => single(base, Value::text(text)),
        },
    }
}

/// Pairs the parts of a structured value with their field names, and leaves out the blank ones.
fn named_parts(names: &[&str], parts: Vec<String>) -> Vec<(String, Value)> {
    let filled = names
        .iter()
        .zip(parts)
        .filter(|(_, part)| !part.trim().is_empty());
    filled
        .map(|(name, part)| ((*name).to_owned(), Value::text(part)))
        .collect()
}

/// Parses a complete date such as `1977-11-09` or `19771109`, which a time of midnight may follow.
fn parse_date(text: &str) -> Option<allod_protocol::model::value::Date> {
    let (day, clock) = text.trim().split_once('T').unwrap_or((text.trim(), ""));
    let midnight = clock
        .chars()
        .all(|letter| matches!(letter, '0' | ':' | 'Z'));
    if midnight {
        DateFormat::default().parse_date(day, None)
    } else {
        None
    }
}

/// A moment, also in the short form `20260203T101500Z`.
fn parse_moment(text: &str) -> Option<Moment> {
    let text = text.trim();
    if let Some(moment) = Moment::parse(text) {
        return Some(moment);
    }

    let (day, clock) = text.split_once('T')?;
    let date = DateFormat::default().parse_date(day, None)?;
    let digits = clock.get(..6)?;
    let zone = clock.get(6..)?;
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let hour = &digits[..2];
    let minute = &digits[2..4];
    let second = &digits[4..];
    Moment::parse(&format!("{date}T{hour}:{minute}:{second}{zone}"))
}
