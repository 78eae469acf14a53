//! Records of a file that have no id yet.
//!
//! Ids are assigned after the whole file is read, in the order of the records' identities. So the
//! order in the file does not decide which Jan Novak becomes `jan-novak` and which `jan-novak-2`.

use std::collections::{HashMap, HashSet};

use allod_protocol::model::{
    codec::Coded,
    path::{FieldName, Kind, RecordPath},
    schema::Schema,
    value::Value,
};
use allod_text::names::slug;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use super::{
    Collector, ImportError, ImportItem, Position, Reason, RecordIdentity,
    digest::Digest,
    field_text,
    limits::RECORDS_MAX,
    names::{IdAllocator, first_day},
};

/// The fields that distinguish people with the same name, best first.
const DISTINGUISHING_FIELDS: [&str; 6] = [
    "email",
    "phone",
    "birthday",
    "birthday_text",
    "street",
    "organisation",
];
/// The number of final digits of a phone number that are the same with and without the country
/// code.
pub(super) const PHONE_DIGITS: usize = 7;
/// Metadata of the exporting program, which changes even if the record does not.
const EXPORTER_FIELDS: [&str; 3] = ["vcard_version", "prodid", "revised"];
/// The most names among the versions of one card. An identifier with more names belongs to several
/// people.
const NAMES_PER_PERSON_MAX: usize = 3;
const UUID_BYTES: usize = 36;

/// A record without an id.
pub(super) struct Draft {
    pub(super) fields: Vec<(FieldName, Value)>,
    /// The identifier that the source gave it, as in [`RecordIdentity::source_id`].
    pub(super) source_id: Option<String>,
    /// An identifier that is too short to be unique without the name.
    pub(super) weak_id: Option<String>,
    pub(super) content: Digest,
    pub(super) position: Position,
}

impl Draft {
    /// The digits of the day or moment of its last revision, which sort by time. Empty if it names
    /// none.
    fn revision_digits(&self) -> String {
        let written = field_text(&self.fields, "revised")
            .or_else(|| field_text(&self.fields, "revised_text"));
        written
            .unwrap_or_default()
            .chars()
            .filter(char::is_ascii_digit)
            .collect()
    }

    /// Whether this card is a version of `newest`, which has the same identifier. The identifier
    /// alone doesn't prove that, since some programs give all cards the same one.
    ///
    /// Under another name, the card must have been revised earlier. It must also share a word of
    /// the name or a detail such as the email address, unless the identifier is as long as a UUID.
    fn is_version_of(&self, newest: &Self) -> bool {
        let name = normalised_name(&self.fields);
        let new_name = normalised_name(&newest.fields);
        let is_uuid = self
            .source_id
            .as_ref()
            .is_some_and(|given| given.len() >= UUID_BYTES);
        let shares_word = || {
            name.split(' ')
                .any(|word| new_name.split(' ').any(|other| other == word))
        };
        let shares_detail = || {
            person_identities(&self.fields, "")
                .iter()
                .any(|identity| person_identities(&newest.fields, "").contains(identity))
        };
        let is_earlier = || self.revision_digits() < newest.revision_digits();
        (name == new_name && !name.is_empty())
            || self.position == newest.position
            || (is_earlier() && (is_uuid || shares_word() || shares_detail()))
    }
}

/// The drafts of one kind, in the order of the file.
pub(super) struct Drafts<'k> {
    kind: &'k Kind,
    schema: Option<&'static Schema>,
    drafts: Vec<Draft>,
}

impl<'k> Drafts<'k> {
    pub(super) fn new(kind: &'k Kind) -> Self {
        Self {
            kind,
            schema: Schema::for_kind(kind),
            drafts: Vec::new(),
        }
    }

    pub(super) fn push(&mut self, draft: Draft) -> Result<(), ImportError> {
        if self.drafts.len() >= RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }
        self.drafts.push(draft);
        Ok(())
    }

    /// Keeps the last revised version of each card, or else the last in the file, and lists the
    /// others as skipped.
    pub(super) fn drop_older_versions(&mut self, collected: &mut Collector) {
        let mut by_source_id: HashMap<&str, Vec<(usize, &Draft)>> = HashMap::new();
        for (index, draft) in self.drafts.iter().enumerate() {
            if let Some(source_id) = &draft.source_id {
                by_source_id
                    .entry(source_id)
                    .or_default()
                    .push((index, draft));
            }
        }

        let mut replaced_by = HashMap::new();
        for versions in by_source_id.values().filter(|versions| versions.len() > 1) {
            let Some((_, newest)) = versions
                .iter()
                .max_by_key(|(_, draft)| draft.revision_digits())
            else {
                continue;
            };

            let names: HashSet<String> = versions
                .iter()
                .map(|(_, draft)| normalised_name(&draft.fields))
                .collect();
            if let Position::Line(line) = newest.position
                && names.len() <= NAMES_PER_PERSON_MAX
                && versions
                    .iter()
                    .all(|(_, draft)| draft.is_version_of(newest))
            {
                // Exact duplicates are reported later, when the ids are assigned.
                let older = versions
                    .iter()
                    .filter(|(_, draft)| draft.content != newest.content);
                replaced_by.extend(older.map(|(index, _)| (*index, line)));
            }
        }

        for (index, draft) in std::mem::take(&mut self.drafts).into_iter().enumerate() {
            match replaced_by.remove(&index) {
                Some(later_line) => {
                    collected.skip(draft.position, Reason::OlderVersion { later_line })
                }
                None => self.drafts.push(draft),
            }
        }
    }

    pub(super) fn as_mut_slice(&mut self) -> &mut [Draft] {
        &mut self.drafts
    }

    /// The identity of each draft, in their order.
    pub(super) fn identities(&self) -> Vec<RecordIdentity> {
        let shared = shared_identifiers(&self.drafts);
        let mut counts: HashMap<Digest, usize> = HashMap::new();
        self.drafts
            .iter()
            .map(|draft| {
                let count = counts.entry(draft.content).or_insert(0);
                *count += 1;
                let given = draft
                    .source_id
                    .clone()
                    .filter(|given| !shared.contains(given));
                RecordIdentity {
                    source_id: given,
                    natural_keys: self.likely_identities(draft, *count),
                }
            })
            .collect()
    }

    /// Assigns the ids and identities, and adds the drafts to `collected` as records. Duplicates
    /// are skipped with the reason `duplicate_reason`. Fails if the file exceeds a limit.
    pub(super) fn collect_records(
        self,
        duplicate_reason: &Reason,
        collected: &mut Collector,
    ) -> Result<(), ImportError> {
        let identities = self.identities();
        self.collect_identified(identities, duplicate_reason, collected)
    }

    /// Like [`Self::collect_records`], with identities that were taken before the fields changed.
    pub(super) fn collect_identified(
        self,
        identities: Vec<RecordIdentity>,
        duplicate_reason: &Reason,
        collected: &mut Collector,
    ) -> Result<(), ImportError> {
        let mut order: Vec<usize> = (0..self.drafts.len()).collect();
        order.sort_by_cached_key(|index| {
            let RecordIdentity {
                source_id: given,
                natural_keys: likely,
            } = &identities[*index];
            (given.is_none(), given.clone(), likely.iter().min().cloned())
        });
        let mut ids = IdAllocator::default();
        let mut assigned_ids = vec![None; self.drafts.len()];

        for index in order {
            let Draft {
                fields, content, ..
            } = &self.drafts[index];
            assigned_ids[index] = match self.title_slug(fields) {
                Some(title) => Some(ids.allocate_numbered(title)),
                None => ids.allocate(self.schema, fields, first_day(fields), *content),
            };
        }

        for ((draft, identity), id) in self.drafts.into_iter().zip(identities).zip(assigned_ids) {
            let Some(id) = id else {
                collected.skip(draft.position, duplicate_reason.clone());
                continue;
            };

            let record = RecordPath {
                kind: self.kind.clone(),
                id,
            };
            collected.add_record(
                ImportItem {
                    record,
                    fields: draft.fields,
                    identity,
                    about: None,
                },
                draft.position,
            )?;
        }
        Ok(())
    }

    /// The slug of a record's name or title, for kinds without a schema.
    fn title_slug(&self, fields: &[(FieldName, Value)]) -> Option<String> {
        if self.schema.is_some() {
            return None;
        }
        let title = field_text(fields, "name").or_else(|| field_text(fields, "title"))?;
        slug(&title)
    }

    /// The natural keys by which a later import can recognise a record without its identifier. A
    /// name alone is never enough. If there is no other key, it is the content's digest with
    /// `count`, which is the draft's number among those with equal content.
    fn likely_identities(&self, draft: &Draft, count: usize) -> Vec<String> {
        let name = normalised_name(&draft.fields);
        let mut likely: Vec<String> = draft
            .weak_id
            .iter()
            .map(|number| format!("{number}:{name}"))
            .collect();
        if self
            .schema
            .is_some_and(|schema| schema.kind.as_str() == "contact")
        {
            likely.extend(person_identities(&draft.fields, &name));
        }
        if likely.is_empty() {
            likely.push(format!("content:{}:{count}", draft.content.short_hex()));
        }
        likely
    }
}

/// Finds identifiers that several different records carry. Some programs give all records the same
/// one.
fn shared_identifiers(drafts: &[Draft]) -> HashSet<String> {
    let mut owners: HashMap<&str, String> = HashMap::new();
    let mut shared = HashSet::new();
    for draft in drafts {
        let Some(given) = &draft.source_id else {
            continue;
        };
        let owner = Some(normalised_name(&draft.fields)).filter(|name| !name.is_empty());
        let owner = owner.unwrap_or_else(|| draft.content.short_hex());
        if *owners.entry(given).or_insert_with(|| owner.clone()) != owner {
            shared.insert(given.clone());
        }
    }
    shared
}

/// The natural keys of a contact: one for each combination of `name` with an email address or a
/// phone number, or else with the next best distinguishing field.
fn person_identities(fields: &[(FieldName, Value)], name: &str) -> Vec<String> {
    let mut identities = Vec::new();
    for distinguishing in DISTINGUISHING_FIELDS {
        // A birthday, street or employer is used only if there is nothing better.
        if !identities.is_empty() && !matches!(distinguishing, "email" | "phone") {
            break;
        }
        for (_, value) in fields
            .iter()
            .filter(|(field, _)| strip_field_number(field.as_str()) == distinguishing)
        {
            let value = value.to_string();
            let value = if distinguishing == "phone" {
                phone_digits(&value)
            } else {
                value.trim().to_lowercase()
            };
            if !value.is_empty() {
                identities.push(format!("{distinguishing}:{value}:{name}"));
            }
        }
    }
    identities
}

/// The given name and the family name, as far as a record has them.
pub(super) fn joined_name(fields: &[(FieldName, Value)]) -> String {
    ["given_name", "family_name"]
        .iter()
        .filter_map(|part| field_text(fields, part))
        .collect::<Vec<_>>()
        .join(" ")
}

/// The words of a name in alphabetical order, so that `Novák, Jan` equals `Jan Novak`.
pub(super) fn normalised_name(fields: &[(FieldName, Value)]) -> String {
    let name = field_text(fields, "name")
        .unwrap_or_else(|| joined_name(fields))
        .to_lowercase();
    let plain: String = name
        .nfkd()
        .filter(|letter| !is_combining_mark(*letter))
        .collect();
    let mut words: Vec<&str> = plain
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    words.sort_unstable();
    words.join(" ")
}

/// The last digits of a phone number without its extension, or an empty text if it has fewer than
/// three.
fn phone_digits(number: &str) -> String {
    let number = number.split([';', 'x', 'e']).next().unwrap_or_default();
    let digits: String = number
        .chars()
        .filter(char::is_ascii_digit)
        .skip_while(|digit| *digit == '0')
        .collect();
    let digits = &digits[digits.len().saturating_sub(PHONE_DIGITS)..];
    if digits.len() > 2 {
        digits.to_owned()
    } else {
        String::new()
    }
}

/// Removes the number from a field name, so that `phone_2.label` becomes `phone.label`.
fn strip_field_number(name: &str) -> String {
    let (field, attribute) = name
        .split_once('.')
        .map_or((name, None), |(field, attribute)| (field, Some(attribute)));
    let field = match field.rsplit_once('_') {
        Some((field, number))
            if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) =>
        {
            field
        }
        _ => field,
    };
    attribute.map_or_else(
        || field.to_owned(),
        |attribute| format!("{field}.{attribute}"),
    )
}

/// A digest of these fields that ignores their order, the numbers in names such as `phone_2`, and
/// the exporting program's metadata.
pub(super) fn content_digest(fields: &[(FieldName, Value)]) -> Digest {
    let is_exporter_field = |name: &FieldName| EXPORTER_FIELDS.contains(&name.as_str());
    let fields = fields.iter().filter(|(name, _)| !is_exporter_field(name));
    let mut parts: Vec<_> = fields
        .map(|(name, value)| (strip_field_number(name.as_str()), value.encode()))
        .collect();
    parts.sort_unstable();
    Digest::from_parts(
        parts
            .iter()
            .flat_map(|(name, value)| [name.as_bytes(), value]),
    )
}

/// Normalises a UID to the key `uid:…`. The prefix `urn:uuid:` and the case of a UUID are ignored.
pub(super) fn normalise_uid(text: &str) -> String {
    let text = text.trim();
    let bare = text
        .get(..9)
        .filter(|urn| urn.eq_ignore_ascii_case("urn:uuid:"))
        .map_or(text, |urn| &text[urn.len()..]);
    let is_uuid = bare.len() == UUID_BYTES
        && bare
            .bytes()
            .all(|byte| byte.is_ascii_hexdigit() || byte == b'-');

    if is_uuid {
        format!("uid:{}", bare.to_ascii_lowercase())
    } else {
        format!("uid:{bare}")
    }
}
