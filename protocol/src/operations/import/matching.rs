//! Matches an imported item to an existing record, or names a new one.
//!
//! It matches by the source's identifier first and by natural keys second, never by position in the
//! file. It matches by name alone only if the file uses our own paths. Identities are stored
//! blinded, each with its records.
//!
//! On a company's node each customer has identities of their own, since invoice numbers may restart
//! for each branch.

use std::{cmp::Reverse, collections::BTreeMap};

use super::{
    payment::{is_another, is_another_than},
    places::Place,
};
use crate::{
    model::{
        path::{FieldName, Kind, RecordId, RecordPath},
        schema::Schema,
        value::Value,
    },
    operations::customer_list::NUMBER,
    peer::{
        about,
        petname::{EVERYBODY, NOBODY},
    },
    record::{
        RecordRow,
        identities::{self, Given, Known},
        import_digests::ImportDigests,
        load, present_in, row_of,
    },
    sharing::grant::hex,
    step::{
        command::{Identity, ImportItem, Settled, Whose},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// How many numbers are tried as a name's suffix before a hash is used instead.
const NUMBERS_MAX: usize = 100;
/// The fields that distinguish two people of the same name, when nothing else is known about them.
const TELLING: [&str; 4] = ["email", "phone", "birthday", "iban"];

/// The record that an item was matched to.
pub(super) struct Who {
    pub(super) record: RecordPath,
    pub(super) tag: [u8; 16],
    /// The stored record. `None` if it is new.
    pub(super) row: Option<RecordRow>,
    pub(super) is_known_by_identifier: bool,
    /// The person removed it, and the file has no value that it did not have before.
    pub(super) stays_removed: bool,
    given: Option<Given>,
    marks: Vec<[u8; 16]>,
}

/// The blinded forms of an item's identities.
pub(super) struct Marks {
    pub(super) given: Option<Given>,
    /// Those that are stored with its record. That of its identifier comes first.
    pub(super) kept: Vec<[u8; 16]>,
    former: Vec<[u8; 16]>,
}

impl Marks {
    pub(super) fn of(tx: &Tx<'_>, kind: &Kind, identity: &Identity, said: Option<Whose>) -> Self {
        let within = within(said);
        let mark = |text: &str| tx.identity_tag(kind, &within, text);
        let mut given = None;
        let mut kept = Vec::with_capacity(1 + identity.likely.len());
        let mut former = Vec::new();
        if let Some(text) = &identity.given {
            let whole = tx.identity_tag(kind, b"", text);
            given = Some(Given {
                sort: tx.identity_tag(kind, b"sort", sort_of(text)),
                whole,
            });
            kept.push(if within.is_empty() { whole } else { mark(text) });
        }

        for text in &identity.likely {
            match text.strip_prefix(Identity::FORMER) {
                Some(text) => former.push(mark(text)),
                None => kept.push(mark(text)),
            }
        }

        Self {
            given,
            kept,
            former,
        }
    }

    /// All other marks by which [`Who::of`] may find the item's record.
    pub(super) fn only_looked_up(
        &self,
        tx: &Tx<'_>,
        item: &ImportItem,
        said: Option<Whose>,
    ) -> impl Iterator<Item = [u8; 16]> {
        let unscoped = match self.given {
            Some(given) if said.is_some() => Some(given.whole),
            _ => None,
        };
        let listed = if said.is_some() && number_of(item).is_some() {
            &item.identity.likely[..]
        } else {
            &[]
        };
        let listed = listed
            .iter()
            .map(|text| tx.identity_tag(&item.record.kind, b"", text));
        self.former.iter().copied().chain(unscoped).chain(listed)
    }
}

pub(super) struct Circumstances<'i> {
    /// The person's own card. It is matched only if `is_me` is set.
    pub(super) me: &'i RecordPath,
    pub(super) me_tag: [u8; 16],
    pub(super) is_me: bool,
    /// The subject that the item names.
    pub(super) said: Option<Whose>,
    /// The subjects that this step has assigned to records.
    pub(super) assigned: &'i BTreeMap<[u8; 16], Whose>,
    /// Whether a record was taken by another item of the same import.
    pub(super) is_taken: &'i dyn Fn([u8; 16]) -> bool,
    pub(super) some_were_removed: bool,
}

impl Circumstances<'_> {
    /// Whom a record is about at this point of the step.
    pub(super) fn whose(&self, tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Whose> {
        match self.assigned.get(&tx.record_tag(record)) {
            Some(whose) => Ok(*whose),
            None => about::whose(tx, record),
        }
    }

    fn is_anothers(&self, tx: &Tx<'_>, record: &RecordPath) -> StoreResult<bool> {
        let Some(said) = self.said else {
            return Ok(false);
        };
        Ok(![said, Whose::Nobody].contains(&self.whose(tx, record)?))
    }
}

impl Who {
    /// What [`Self::of`] would find for a settled item, without reading an identity. `None` if its
    /// record turns out to be another item's.
    pub(super) fn of_settled(
        tx: &Tx<'_>,
        item: &ImportItem,
        Settled { kind, tag }: Settled,
        around: &Circumstances<'_>,
    ) -> StoreResult<Option<Self>> {
        let row: Option<RecordRow> = tx.packed(&Key::record(kind, tag))?;
        let is_other_payment = row
            .as_ref()
            .map_or(Ok(false), |row| is_another_than(tx, row, item))?;
        if is_other_payment || (around.is_taken)(tag) {
            return Ok(None);
        }

        Ok(Some(Self {
            record: item.record.clone(),
            tag,
            is_known_by_identifier: row.is_some() && item.identity.given.is_some(),
            stays_removed: row.is_none() && around.some_were_removed && is_no_news(tx, tag, item)?,
            row,
            given: None,
            marks: Vec::new(),
        }))
    }

    pub(super) fn of(
        tx: &Tx<'_>,
        item: &ImportItem,
        around: &Circumstances<'_>,
    ) -> StepResult<Self> {
        let kind = &item.record.kind;
        let own_words;
        let identity =
            if item.identity == Identity::default() && item.record == *around.me && !around.is_me {
                // This is the own card in somebody else's export, so its path identifies nothing
                // here.
                own_words = Identity {
                    given: None,
                    likely: vec![content(tx, item)],
                };
                &own_words
            } else {
                &item.identity
            };
        let within = within(around.said);
        let Marks {
            given,
            kept: marks,
            former,
        } = Marks::of(tx, kind, identity, around.said);
        let scoped = given.map(|_| marks[0]);
        let me = around.me_tag;
        let found = |record, is_known_by_identifier| -> StoreResult<Self> {
            let row: Option<RecordRow> = tx.packed(&Key::record(tx.kind_tag(kind), record))?;
            let path = row.as_ref().map(RecordRow::path);
            Ok(Self {
                record: path.unwrap_or_else(|| item.record.clone()),
                tag: record,
                row,
                is_known_by_identifier,
                stays_removed: false,
                given,
                marks: marks.clone(),
            })
        };
        let rows = |mark: &[u8; 16]| -> StoreResult<Vec<Known>> {
            let mut fitting = Vec::new();
            for known in identities::of(tx, *mark)? {
                if !is_another(tx, known.record, item)? {
                    fitting.push(known);
                }
            }
            Ok(fitting)
        };
        if around.is_me {
            let known = given.map_or(Ok(Vec::new()), |given| rows(&given.whole))?;
            return Ok(found(me, known.iter().any(|known| known.record == me))?);
        }

        let mut other_people = Vec::new();
        let mut candidates = Vec::new();
        if let Some(scoped) = scoped {
            candidates.extend(rows(&scoped)?.iter().map(|known| (known.record, true)));
        }
        if let Some(given) = given
            && candidates.is_empty()
            && around.said.is_some()
        {
            // Older programs stored identifiers without a scope, and so does an import that names
            // nobody.
            for known in rows(&given.whole)? {
                let who = found(known.record, true)?;
                let is_it = match &who.row {
                    None => is_no_news(tx, known.record, item)?,
                    Some(row) => match around.whose(tx, &who.record)? {
                        Whose::Nobody => reveals_nothing(tx, row, item)?,
                        whose => Some(whose) == around.said,
                    },
                };
                if is_it {
                    candidates.push((known.record, true));
                }
            }
        }
        let exact = identity
            .likely
            .iter()
            .find(|text| text.starts_with(Identity::EXACT));
        if let Some(exact) = exact
            && candidates.is_empty()
        {
            // A corrected reading may change day, amount and text at once, so no field is compared
            // here.
            let same = identities::of(tx, tx.identity_tag(kind, &within, exact))?;
            let free = same.iter().filter(|known| !(around.is_taken)(known.record));
            candidates.extend(free.map(|known| (known.record, false)));
        }
        if candidates.is_empty() {
            let mut common: Vec<([u8; 16], usize)> = Vec::new();
            for mark in marks[usize::from(given.is_some())..].iter().chain(&former) {
                for known in rows(mark)?
                    .iter()
                    .filter(|known| !(around.is_taken)(known.record))
                {
                    if differ(known.given, given) {
                        other_people.push(known.record);
                    } else if let Some((_, count)) = common
                        .iter_mut()
                        .find(|(record, _)| *record == known.record)
                    {
                        *count += 1;
                    } else {
                        common.push((known.record, 1));
                    }
                }
            }

            common.retain(|(record, _)| !other_people.contains(record));
            // On a tie, the record that was known first wins.
            common.sort_by_key(|(_, count)| Reverse(*count));
            candidates.extend(common.into_iter().map(|(record, _)| (record, false)));
        }
        if candidates.is_empty() && around.said.is_some() && number_of(item).is_some() {
            // A row of a customer list came in without a scope if its customer had not connected
            // yet.
            for text in &identity.likely {
                for Known { record, .. } in rows(&tx.identity_tag(kind, b"", text))? {
                    let who = found(record, false)?;
                    let is_it = match &who.row {
                        None => true,
                        Some(row) => {
                            !around.is_anothers(tx, &who.record)? && may_be_assigned(tx, row, item)?
                        }
                    };
                    if is_it && !(around.is_taken)(record) {
                        candidates.push((record, false));
                    }
                }
            }
        }
        candidates.retain(|(record, _)| *record != me);
        for (record, by_identifier) in &candidates {
            let who = found(*record, *by_identifier)?;
            if who.row.is_some() {
                return Ok(who);
            }
        }
        for (record, by_identifier) in candidates {
            if is_no_news(tx, record, item)? {
                return Ok(Self {
                    stays_removed: true,
                    ..found(record, by_identifier)?
                });
            }
        }

        let is_path = identity.given.is_none() && identity.likely.is_empty();
        for number in 1.. {
            let path = numbered(tx, &item.record, number)?;
            let tag = tx.record_tag(&path);
            if path == *around.me || (!is_path && (around.is_taken)(tag)) {
                continue;
            }

            let mut who = found(tag, false)?;
            who.record = path;
            let is_it = match &who.row {
                None => {
                    who.stays_removed = around.some_were_removed && is_no_news(tx, tag, item)?;
                    true
                }
                Some(_) if is_path => true,
                Some(_) if is_another(tx, tag, item)? => false,
                Some(row) => {
                    !around.is_anothers(tx, &who.record)?
                        && !other_people.contains(&tag)
                        && could_be(tx, row, item)?
                }
            };

            if is_it {
                return Ok(who);
            }
        }
        unreachable!("some number is free")
    }

    /// Stores the item's identities, so that they lead to this record.
    pub(super) fn remember(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let known = Known {
            record: self.tag,
            given: self.given,
        };
        self.marks
            .iter()
            .try_for_each(|mark| identities::note(tx, *mark, known))
    }
}

/// The scheme of an identifier, such as `uid` for `uid:77aa`.
fn sort_of(given: &str) -> &str {
    given.split_once(':').map_or(given, |(sort, _)| sort)
}

/// Whether two identifiers have the same scheme but different values, and so belong to different
/// records.
fn differ(one: Option<Given>, other: Option<Given>) -> bool {
    matches!((one, other), (Some(one), Some(other)) if one.sort == other.sort && one.whole != other.whole)
}

/// The scope of an item's identities, so that equal rows about two people stay two records.
fn within(said: Option<Whose>) -> Vec<u8> {
    match said {
        None | Some(Whose::Ours) => Vec::new(),
        Some(Whose::Peer(peer)) => peer.as_bytes().to_vec(),
        Some(Whose::Everybody) => EVERYBODY.into(),
        Some(Whose::Nobody) => NOBODY.into(),
    }
}

fn number_of(item: &ImportItem) -> Option<&Value> {
    item.fields
        .iter()
        .find(|(name, _)| name.as_str() == NUMBER)
        .map(|(_, value)| value)
}

/// Whether an import may give a record about nobody to the item's customer. It may if both carry
/// the same customer number, or if the customer would learn nothing beyond the item.
pub(super) fn may_be_assigned(
    tx: &Tx<'_>,
    row: &RecordRow,
    item: &ImportItem,
) -> StoreResult<bool> {
    let number = present_in(tx, row, &FieldName::known(NUMBER))?.map(|present| present.value);
    Ok(number.is_some() && number.as_ref() == number_of(item) || reveals_nothing(tx, row, item)?)
}

/// Whether the item repeats all of a record's values, and the record has no history. Any other
/// record about nobody could belong to another customer who has not paired.
fn reveals_nothing(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    let path = row.path();
    for field in &row.fields {
        let value = load(tx, &path.field(field.name.clone()), field)?;
        if !item
            .fields
            .iter()
            .any(|(name, other)| *name == field.name && *other == value)
        {
            return Ok(false);
        }
    }
    Ok(!tx.has_any(&Key::all_versions_of(tx.record_tag(&path)))?)
}

fn content(tx: &Tx<'_>, item: &ImportItem) -> String {
    let part = |(name, value): &(_, Value)| format!("{name} {:?}", tx.value_tag(value));
    let parts: Vec<String> = item.fields.iter().map(part).collect();
    parts.join(" ")
}

/// Whether all of these values had already been imported into a removed record. The field `revised`
/// is ignored, since it is only a timestamp.
fn is_no_news(tx: &Tx<'_>, record: [u8; 16], item: &ImportItem) -> StoreResult<bool> {
    let brought = ImportDigests::load(tx, record)?;
    let mut telling = item
        .fields
        .iter()
        .filter(|(name, _)| name.as_str() != "revised");
    Ok(!brought.is_empty() && telling.all(|(_, value)| brought.holds(tx, value)))
}

/// Whether the item matches a record without stored identities: one that was typed, or imported by
/// an older program.
fn could_be(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    let Some(schema) = Schema::of(&row.kind).filter(|schema| !schema.key.is_empty()) else {
        // Ids of this kind come from the record's content, so an equal id is a match.
        return Ok(true);
    };

    let path = row.path();
    let sort = item.identity.given.as_deref().map(sort_of);
    let is_contact = row.kind.as_str() == "contact";
    let mut agrees = false;
    for field in &row.fields {
        let thing = Place::of(&row.kind, &field.name);
        let is_identifier = sort == Some(field.name.as_str());
        let tells = if is_contact {
            TELLING.contains(&thing.thing()) && !field.name.as_str().contains('.')
        } else {
            !schema.key.iter().flatten().any(|key| *key == field.name)
        };
        if !is_identifier && !tells {
            continue;
        }

        let value = load(tx, &path.field(field.name.clone()), field)?;
        if is_identifier
            && item
                .fields
                .iter()
                .any(|(name, other)| *name == field.name && *other != value)
        {
            return Ok(false);
        }

        let same = |(name, other): &(_, Value)| {
            Place::of(&row.kind, name).thing() == thing.thing() && *other == value
        };
        agrees |= tells && item.fields.iter().any(same);
    }
    Ok(agrees)
}

/// The n-th candidate path for this name: `jean`, `jean-2`, and so on. After [`NUMBERS_MAX`] the
/// suffix is a hash.
fn numbered(tx: &Tx<'_>, proposed: &RecordPath, number: usize) -> StoreResult<RecordPath> {
    let kind = proposed.kind.clone();
    if number == 1 {
        return Ok(proposed.clone());
    }

    let whole = proposed.id.as_str();
    let mut base = whole;
    if let Some((name, count)) = whole.rsplit_once('-')
        && count.bytes().all(|byte| byte.is_ascii_digit())
        && let Ok(id) = RecordId::parse(name)
        && row_of(
            tx,
            &RecordPath {
                kind: kind.clone(),
                id,
            },
        )?
        .is_some()
    {
        base = name;
    }

    let digits = || hex(&tx.identity_tag(&kind, &number.to_be_bytes(), whole)[..6]);
    let text = if number <= NUMBERS_MAX {
        format!("{base}-{number}")
    } else {
        format!("{base}-{}", digits())
    };
    let id = RecordId::parse(&text)
        .or_else(|_| RecordId::parse(&digits()))
        .expect("digits are an id");
    Ok(RecordPath { kind, id })
}
