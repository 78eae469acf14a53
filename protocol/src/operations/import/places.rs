//! Matches the values of a newer card to the fields of an existing record.
//!
//! A card's second phone number arrives as `phone_2`, but positions change between exports. So a
//! known value keeps its field, a new value replaces one that left the card (of the same sort if
//! possible), and the rest get the next free number. Related fields, such as a street and its city,
//! move together.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use crate::{
    model::{
        path::{FieldName, Kind},
        schema::unnumbered,
        value::Value,
    },
    step::store::StoreResult,
};

/// Groups of fields that describe one thing. A group shares one number, and is named by its first
/// element.
const TOGETHER: [(&str, &[&str]); 9] = [
    (
        "name",
        &[
            "family_name",
            "given_name",
            "additional_names",
            "name_prefix",
            "name_suffix",
            "name_parts",
        ],
    ),
    (
        "address",
        &[
            "post_office_box",
            "address_extra",
            "street",
            "city",
            "region",
            "postcode",
            "country",
        ],
    ),
    ("organisation", &["department"]),
    ("birthday", &["birthday_text"]),
    ("anniversary", &["anniversary_text"]),
    ("revised", &["revised_text"]),
    ("photo", &["photo_url"]),
    ("logo", &["logo_url"]),
    ("sound", &["sound_url"]),
];

/// A field's group, and the number of that group in its record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    thing: String,
    number: usize,
}

/// The fields of one place, as the file has them.
pub(super) struct Slot {
    pub(super) place: Place,
    pub(super) fields: Vec<(FieldName, Value)>,
}

/// The existing contents of a record.
pub(super) trait ExistingRecord {
    fn names(&self) -> Vec<&FieldName>;

    /// Whether the field has this value, or had it by an import before a person changed it.
    fn knows(&self, name: &FieldName, value: &Value) -> StoreResult<bool>;

    /// Whether a person wrote the field, and no import ever did.
    fn is_typed(&self, name: &FieldName) -> StoreResult<bool>;
}

/// Whether records of this kind hold unordered lists of numbered fields. In other kinds a number
/// may be part of a name: `hour_2` is not a second `hour`.
pub(super) fn has_lists(kind: &Kind) -> bool {
    kind.as_str() == "contact"
}

impl Place {
    pub(super) fn of(kind: &Kind, name: &FieldName) -> Self {
        if !has_lists(kind) {
            return Self {
                thing: name.as_str().to_owned(),
                number: 1,
            };
        }

        let (base, number, _) = parts(name.as_str());
        let together = TOGETHER.iter().find(|(_, others)| others.contains(&base));
        Self {
            thing: together.map_or(base, |(first, _)| first).to_owned(),
            number,
        }
    }

    pub(super) fn thing(&self) -> &str {
        &self.thing
    }
}

/// Splits a field name. For example, `phone_2.property` becomes `phone`, 2 and `.property`.
fn parts(name: &str) -> (&str, usize, &str) {
    let (stem, rest) = name.split_at(name.find('.').unwrap_or(name.len()));
    let numbered =
        unnumbered(stem).and_then(|base| Some((base, stem[base.len() + 1..].parse().ok()?)));
    let (base, number) = numbered.unwrap_or((stem, 1));
    (base, number, rest)
}

fn renumbered(name: &FieldName, number: usize) -> Option<FieldName> {
    let (base, _, rest) = parts(name.as_str());
    let number = if number == 1 {
        String::new()
    } else {
        format!("_{number}")
    };
    FieldName::parse(&format!("{base}{number}{rest}")).ok()
}

/// Assigns each value of an item to a field.
pub(super) fn arrange(
    kind: &Kind,
    fields: Vec<(FieldName, Value)>,
    former: &impl ExistingRecord,
) -> StoreResult<Vec<Slot>> {
    if !has_lists(kind) {
        let alone = |field: (FieldName, Value)| Slot {
            place: Place::of(kind, &field.0),
            fields: vec![field],
        };
        return Ok(fields.into_iter().map(alone).collect());
    }

    let mut slots: Vec<Slot> = Vec::new();
    let mut known: BTreeMap<Place, usize> = BTreeMap::new();
    for (name, value) in fields {
        let place = Place::of(kind, &name);
        let at = *known.entry(place.clone()).or_insert_with(|| {
            slots.push(Slot {
                place,
                fields: Vec::new(),
            });
            slots.len() - 1
        });
        slots[at].fields.push((name, value));
    }

    let mut things: BTreeMap<String, Vec<Slot>> = BTreeMap::new();
    for slot in slots {
        things
            .entry(slot.place.thing.clone())
            .or_default()
            .push(slot);
    }

    let mut there: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for name in former.names() {
        let place = Place::of(kind, name);
        there.entry(place.thing).or_default().insert(place.number);
    }

    let mut arranged = Vec::new();
    for (thing, slots) in things {
        let there = there.remove(&thing).unwrap_or_default();
        let numbers = match there.is_empty() && slots.len() == 1 {
            true => vec![slots[0].place.number],
            false => numbers(&slots, &there, former)?,
        };
        for (mut slot, number) in slots.into_iter().zip(numbers) {
            slot.place.number = number;
            for (name, _) in &mut slot.fields {
                // A name that would become too long with the new number is left unchanged.
                *name = renumbered(name, number).unwrap_or_else(|| name.clone());
            }
            arranged.push(slot);
        }
    }
    Ok(arranged)
}

/// Assigns a number to each of these slots, which all belong to one group.
fn numbers(
    slots: &[Slot],
    there: &BTreeSet<usize>,
    former: &impl ExistingRecord,
) -> StoreResult<Vec<usize>> {
    let mut given: Vec<Option<usize>> = vec![None; slots.len()];
    // There are enough numbers even if every existing one is kept for a typed value.
    let mut free: BTreeSet<usize> = (1..=slots.len() + there.len())
        .chain(there.iter().copied())
        .collect();
    free.extend(slots.iter().map(|slot| slot.place.number));

    // Exact matches come first, then the closest ones. Labels tell equal phone numbers apart.
    let mut alike = Vec::new();
    for (at, slot) in slots.iter().enumerate() {
        for number in free.iter().copied() {
            let (common, all) = in_common(slot, number, former)?;
            if all || (common > 0 && there.contains(&number)) {
                alike.push((
                    Reverse((all, common, all && number == slot.place.number)),
                    at,
                    number,
                ));
            }
        }
    }
    alike.sort_unstable();
    for (_, at, number) in alike {
        if given[at].is_none() && free.remove(&number) {
            given[at] = Some(number);
        }
    }
    let mut numbers = Vec::with_capacity(slots.len());
    for (slot, given) in slots.iter().zip(given) {
        let number = match given {
            Some(number) => number,
            None => next_free(slot, &free, former)?,
        };
        free.remove(&number);
        numbers.push(number);
    }
    Ok(numbers)
}

/// Picks a free number for a slot. The first value may replace any earlier one, but a further value
/// never replaces a typed one.
fn next_free(
    slot: &Slot,
    free: &BTreeSet<usize>,
    former: &impl ExistingRecord,
) -> StoreResult<usize> {
    let own = slot.place.number;
    for number in free
        .contains(&own)
        .then_some(own)
        .into_iter()
        .chain(free.iter().copied())
    {
        let mut is_typed = false;
        for (name, _) in &slot.fields {
            is_typed |=
                renumbered(name, number).map_or(Ok(false), |name| former.is_typed(&name))?;
        }
        if !is_typed || (own, number) == (1, 1) {
            return Ok(number);
        }
    }
    Ok(own)
}

/// How many of a slot's values are stored at this number, and whether all of them are, labels
/// aside.
fn in_common(
    slot: &Slot,
    number: usize,
    former: &impl ExistingRecord,
) -> StoreResult<(usize, bool)> {
    let mut common = 0;
    let mut all = true;
    for (name, value) in &slot.fields {
        let is_there =
            renumbered(name, number).map_or(Ok(false), |name| former.knows(&name, value))?;
        common += usize::from(is_there);
        all &= is_there || name.as_str().contains('.');
    }
    Ok((common, all && common > 0))
}
