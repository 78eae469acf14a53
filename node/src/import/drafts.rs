//! Records of a file that have no id yet.
//!
//! Ids are given once all of a file is read, in the order of what identifies its records: of two people called Jan Novak, the place in the
//! file does not decide who becomes `jan-novak` and who `jan-novak-2`.

use std::collections::{HashMap, HashSet};

use allod_protocol::{
    codec::Coded,
    path::{FieldName, Kind, RecordPath},
    schema::Schema,
    value::Value,
};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use super::{
    Collected, Identity, ImportError, ImportItem, Place, Reason,
    digest::Digest,
    limits::RECORDS_MAX,
    names::{Ids, first_day, slug},
    text_of,
};

/// What tells people of one name apart, the best first.
const TELLING: [&str; 6] = ["email", "phone", "birthday", "birthday_text", "street", "organisation"];
/// Digits at the end of a phone number that stay the same with and without the code of the country.
pub(super) const PHONE_DIGITS: usize = 7;
/// What a program says about its own writing, and changes without a change.
const WRITERS_OWN: [&str; 3] = ["vcard_version", "prodid", "revised"];

/// A record, and where it stands.
pub(super) struct Draft {
    pub(super) fields: Vec<(FieldName, Value)>,
    /// An identifier that its writer gave it, as in [`Identity::given`].
    pub(super) given: Option<String>,
    /// What else it has of an identifier, too short to stand alone.
    pub(super) number: Option<String>,
    pub(super) content: Digest,
    pub(super) place: Place,
}

/// Those of one file.
pub(super) struct Drafts<'k> {
    kind: &'k Kind,
    schema: Option<&'static Schema>,
    all: Vec<Draft>,
}

impl<'k> Drafts<'k> {
    pub(super) fn of(kind: &'k Kind) -> Self {
        Self { kind, schema: Schema::of(kind), all: Vec::new() }
    }

    pub(super) fn push(&mut self, draft: Draft) -> Result<(), ImportError> {
        if self.all.len() >= RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }
        self.all.push(draft);
        Ok(())
    }

    /// Gives them their ids. `repeated` is said of one that is the same as another.
    pub(super) fn settle(self, repeated: &Reason, collected: &mut Collected) -> Result<(), ImportError> {
        let shared = shared_identifiers(&self.all);
        let mut counts: HashMap<Digest, usize> = HashMap::new();
        let identities: Vec<Identity> = self
            .all
            .iter()
            .map(|draft| {
                let count = counts.entry(draft.content).or_insert(0);
                *count += 1;
                let given = draft.given.clone().filter(|given| !shared.contains(given));
                Identity { given, likely: self.likely(draft, *count) }
            })
            .collect();
        let mut order: Vec<usize> = (0..self.all.len()).collect();
        order.sort_by_cached_key(|at| {
            let Identity { given, likely } = &identities[*at];
            (given.is_none(), given.clone(), likely.iter().min().cloned())
        });
        let mut ids = Ids::default();
        let mut given_ids = vec![None; self.all.len()];
        for at in order {
            let Draft { fields, content, .. } = &self.all[at];
            given_ids[at] = match self.plain_title(fields) {
                Some(title) => Some(ids.numbered(title)),
                None => ids.give(self.schema, fields, first_day(fields), *content),
            };
        }
        for ((draft, identity), id) in self.all.into_iter().zip(identities).zip(given_ids) {
            let Some(id) = id else {
                collected.skip(draft.place, repeated.clone());
                continue;
            };
            let record = RecordPath { kind: self.kind.clone(), id };
            collected.take(ImportItem { record, fields: draft.fields, identity, about: None }, draft.place)?;
        }
        Ok(())
    }

    /// What a record of a kind without a schema is called.
    fn plain_title(&self, fields: &[(FieldName, Value)]) -> Option<String> {
        slug(&self.schema.is_none().then(|| text_of(fields, "name").or_else(|| text_of(fields, "title")))??)
    }

    /// What identifies a record in life: never a name alone.
    fn likely(&self, draft: &Draft, count: usize) -> Vec<String> {
        let name = name_of(&draft.fields);
        let mut likely: Vec<String> = draft.number.iter().map(|number| format!("{number}:{name}")).collect();
        if self.schema.is_some_and(|schema| schema.kind.as_str() == "contact") {
            likely.extend(people(&draft.fields, &name));
        }
        if likely.is_empty() {
            likely.push(format!("content:{}:{count}", draft.content.short()));
        }
        likely
    }
}

/// Identifiers that stand at people of different names, or at different things without one: some programs give the same to all.
fn shared_identifiers(drafts: &[Draft]) -> HashSet<String> {
    let mut bearers: HashMap<&str, String> = HashMap::new();
    let mut shared = HashSet::new();
    for draft in drafts {
        let Some(given) = &draft.given else { continue };
        let bearer = Some(name_of(&draft.fields)).filter(|name| !name.is_empty());
        let bearer = bearer.unwrap_or_else(|| draft.content.short());
        if *bearers.entry(given).or_insert_with(|| bearer.clone()) != bearer {
            shared.insert(given.clone());
        }
    }
    shared
}

/// A name with each e-mail address, each number and so on that stands beside it.
fn people(fields: &[(FieldName, Value)], name: &str) -> Vec<String> {
    let mut people = Vec::new();
    for telling in TELLING {
        // A day or an employer is looked at only where there is nothing better.
        if !people.is_empty() && !matches!(telling, "email" | "phone") {
            break;
        }
        for (_, value) in fields.iter().filter(|(field, _)| base(field.as_str()) == telling) {
            let value = value.to_string();
            let value = if telling == "phone" { digits(&value) } else { value.trim().to_lowercase() };
            if !value.is_empty() {
                people.push(format!("{telling}:{value}:{name}"));
            }
        }
    }
    people
}

/// The given name and the family name, as far as a record has them.
pub(super) fn joined_name(fields: &[(FieldName, Value)]) -> String {
    ["given_name", "family_name"].iter().filter_map(|part| text_of(fields, part)).collect::<Vec<_>>().join(" ")
}

/// The words of a name in alphabetical order, so that `Novák, Jan` equals `Jan Novak`.
pub(super) fn name_of(fields: &[(FieldName, Value)]) -> String {
    let name = text_of(fields, "name").unwrap_or_else(|| joined_name(fields)).to_lowercase();
    let plain: String = name.nfkd().filter(|letter| !is_combining_mark(*letter)).collect();
    let mut words: Vec<&str> =
        plain.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.sort_unstable();
    words.join(" ")
}

/// The last digits of a phone number, without an extension; nothing if it hardly has any.
fn digits(number: &str) -> String {
    let number = number.split([';', 'x', 'e']).next().unwrap_or_default();
    let digits: String = number.chars().filter(char::is_ascii_digit).skip_while(|digit| *digit == '0').collect();
    let digits = &digits[digits.len().saturating_sub(PHONE_DIGITS)..];
    if digits.len() > 2 { digits.to_owned() } else { String::new() }
}

/// `phone` of `phone_2`, `phone.label` of `phone_2.label`.
fn base(name: &str) -> String {
    let (field, about) = name.split_once('.').map_or((name, None), |(field, about)| (field, Some(about)));
    let field = match field.rsplit_once('_') {
        Some((field, number)) if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => field,
        _ => field,
    };
    about.map_or_else(|| field.to_owned(), |about| format!("{field}.{about}"))
}

/// A digest of these fields, whatever their order and numbers.
pub(super) fn content_of(fields: &[(FieldName, Value)]) -> Digest {
    let own = |name: &FieldName| WRITERS_OWN.contains(&name.as_str());
    let fields = fields.iter().filter(|(name, _)| !own(name));
    let mut parts: Vec<_> = fields.map(|(name, value)| (base(name.as_str()), value.encode())).collect();
    parts.sort_unstable();
    Digest::of(parts.iter().flat_map(|(name, value)| [name.as_bytes(), value]))
}

/// An identifier from the member or property that is called so: `urn:uuid:` in front of it, and capitals in a UUID, say nothing.
pub(super) fn uid(text: &str) -> String {
    let text = text.trim();
    let bare = text.get(..9).filter(|urn| urn.eq_ignore_ascii_case("urn:uuid:")).map_or(text, |urn| &text[urn.len()..]);
    let is_uuid = bare.len() == 36 && bare.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    format!("uid:{}", if is_uuid { bare.to_ascii_lowercase() } else { bare.to_owned() })
}
