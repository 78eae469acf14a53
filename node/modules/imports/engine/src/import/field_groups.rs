//! Matches the values of a newer card to the fields of an existing record.
//!
//! A card's second phone number arrives as `phone_2`, but positions change between exports. So a
//! known value keeps its field, a new value replaces one that left the card (of the same kind if
//! possible), and the rest get the next free number. Related fields, such as a street and its city,
//! move together as a group.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use allod_protocol::{
    model::{
        path::{FieldName, Kind},
        postal::LINE_NAMES,
        schema::strip_number_suffix,
        value::Value,
    },
    step::store::StoreResult,
};

/// Groups of fields that describe one thing. A group shares one number, and is named by its first
/// element.
const FIELD_GROUPS: [(&str, &[&str]); 9] = [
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
    ("address", &LINE_NAMES),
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
pub(super) struct GroupId {
    name: String,
    number: usize,
}

/// The fields of one group, as the file has them.
pub(super) struct FieldGroup {
    pub(super) id: GroupId,
    pub(super) fields: Vec<(FieldName, Value)>,
}

/// The existing contents of a record.
pub(super) trait ExistingRecord {
    fn field_names(&self) -> Vec<&FieldName>;

    /// Whether the field has this value, or had it by an import before a person changed it.
    fn has_or_had(&self, name: &FieldName, value: &Value) -> StoreResult<bool>;

    /// Whether a person wrote the field, and no import ever did.
    fn is_typed(&self, name: &FieldName) -> StoreResult<bool>;
}

/// Whether records of this kind hold unordered lists of numbered fields. In other kinds a number
/// may be part of a name: `hour_2` is not a second `hour`.
pub(super) fn has_lists(kind: &Kind) -> bool {
    kind.as_str() == "contact"
}

impl GroupId {
    /// The group that a field belongs to. In a contact, `city_2` is in the second `address`. In
    /// other kinds each field is its own group.
    pub(super) fn of_field(kind: &Kind, name: &FieldName) -> Self {
        if !has_lists(kind) {
            return Self {
                name: name.as_str().to_owned(),
                number: 1,
            };
        }

        let (base, number, _) = split_name(name.as_str());
        let group = FIELD_GROUPS
            .iter()
            .find(|(_, members)| members.contains(&base));
        let group_name = match group {
            Some((group_name, _)) => group_name,
            None => base,
        };
        Self {
            name: group_name.to_owned(),
            number,
        }
    }

    pub(super) fn name(&self) -> &str {
        &self.name
    }
}

/// Splits a field name. For example, `phone_2.property` becomes `phone`, 2 and `.property`.
fn split_name(name: &str) -> (&str, usize, &str) {
    let (stem, rest) = name.split_at(name.find('.').unwrap_or(name.len()));
    if let Some(base) = strip_number_suffix(stem)
        && let Ok(number) = stem[base.len() + 1..].parse()
    {
        return (base, number, rest);
    }
    (stem, 1, rest)
}

/// A field's name with another number. `None` if that would be too long.
fn with_number(name: &FieldName, number: usize) -> Option<FieldName> {
    let (base, _, rest) = split_name(name.as_str());
    let number = if number == 1 {
        String::new()
    } else {
        format!("_{number}")
    };
    FieldName::parse(&format!("{base}{number}{rest}")).ok()
}

/// Groups an item's values, and numbers the groups so that they line up with those of the existing
/// record.
pub(super) fn arrange(
    kind: &Kind,
    fields: Vec<(FieldName, Value)>,
    existing: &impl ExistingRecord,
) -> StoreResult<Vec<FieldGroup>> {
    if !has_lists(kind) {
        let own_group = |(name, value)| FieldGroup {
            id: GroupId::of_field(kind, &name),
            fields: vec![(name, value)],
        };
        return Ok(fields.into_iter().map(own_group).collect());
    }

    let mut used_numbers: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for name in existing.field_names() {
        let id = GroupId::of_field(kind, name);
        used_numbers.entry(id.name).or_default().insert(id.number);
    }

    let mut arranged = Vec::new();
    for (group_name, groups) in group_by_name(kind, fields) {
        let used = used_numbers.remove(&group_name).unwrap_or_default();
        let assigned = if used.is_empty() && groups.len() == 1 {
            vec![groups[0].id.number]
        } else {
            assign_numbers(&groups, &used, existing)?
        };

        for (mut group, number) in groups.into_iter().zip(assigned) {
            group.id.number = number;
            for (name, _) in &mut group.fields {
                // A name that would become too long with the new number is left unchanged.
                *name = with_number(name, number).unwrap_or_else(|| name.clone());
            }
            arranged.push(group);
        }
    }
    Ok(arranged)
}

/// Collects fields into their groups. The groups of each name, such as all addresses, are in the
/// order of the file.
fn group_by_name(
    kind: &Kind,
    fields: Vec<(FieldName, Value)>,
) -> BTreeMap<String, Vec<FieldGroup>> {
    let mut by_name: BTreeMap<String, Vec<FieldGroup>> = BTreeMap::new();
    let mut indices: BTreeMap<GroupId, usize> = BTreeMap::new();
    for (name, value) in fields {
        let id = GroupId::of_field(kind, &name);
        let groups = by_name.entry(id.name.clone()).or_default();
        let index = *indices.entry(id.clone()).or_insert(groups.len());
        if index == groups.len() {
            groups.push(FieldGroup {
                id,
                fields: Vec::new(),
            });
        }
        groups[index].fields.push((name, value));
    }
    by_name
}

/// Gives each of these groups of one name, such as a card's addresses, the number under which it is
/// stored, and returns the numbers in the same order. A group keeps the number at which the
/// existing record has its values, and the others get free numbers. `used` are the numbers that the
/// record has for that name.
fn assign_numbers(
    groups: &[FieldGroup],
    used: &BTreeSet<usize>,
    existing: &impl ExistingRecord,
) -> StoreResult<Vec<usize>> {
    // There are enough numbers even if every existing one is reserved for a typed value.
    let mut free: BTreeSet<usize> = (1..=groups.len() + used.len()).collect();
    free.extend(used);
    free.extend(groups.iter().map(|group| group.id.number));

    // Exact matches come first, then the closest ones. Labels tell equal phone numbers apart.
    let mut pairs = Vec::new();
    for (index, group) in groups.iter().enumerate() {
        for &number in &free {
            let (common, is_exact) = count_common_values(group, number, existing)?;
            if is_exact || (common > 0 && used.contains(&number)) {
                let keeps_number = is_exact && number == group.id.number;
                pairs.push((Reverse((is_exact, common, keeps_number)), index, number));
            }
        }
    }
    pairs.sort_unstable();

    let mut matched: Vec<Option<usize>> = vec![None; groups.len()];
    for (_, index, number) in pairs {
        if matched[index].is_none() && free.remove(&number) {
            matched[index] = Some(number);
        }
    }

    let mut assigned = Vec::with_capacity(groups.len());
    for (group, matched) in groups.iter().zip(matched) {
        let number = match matched {
            Some(number) => number,
            None => pick_free_number(group, &free, existing)?,
        };
        free.remove(&number);
        assigned.push(number);
    }
    Ok(assigned)
}

/// Picks one of the `free` numbers for a group that matches no stored one, preferably the number
/// that it has in the file. It avoids overwriting a value that the user typed, except that the
/// file's first group may always take number 1.
fn pick_free_number(
    group: &FieldGroup,
    free: &BTreeSet<usize>,
    existing: &impl ExistingRecord,
) -> StoreResult<usize> {
    let own = group.id.number;
    let preferred = free.get(&own);
    for &number in preferred.into_iter().chain(free) {
        let mut replaces_typed = false;
        for (name, _) in &group.fields {
            if let Some(name) = with_number(name, number) {
                replaces_typed |= existing.is_typed(&name)?;
            }
        }

        if !replaces_typed || (own == 1 && number == 1) {
            return Ok(number);
        }
    }
    Ok(own)
}

/// How many of a group's values are stored at this number, and whether all of them are, labels
/// aside.
fn count_common_values(
    group: &FieldGroup,
    number: usize,
    existing: &impl ExistingRecord,
) -> StoreResult<(usize, bool)> {
    let mut common = 0;
    let mut has_all = true;
    for (name, value) in &group.fields {
        let is_label = name.as_str().contains('.');
        if let Some(name) = with_number(name, number)
            && existing.has_or_had(&name, value)?
        {
            common += 1;
        } else if !is_label {
            has_all = false;
        }
    }
    Ok((common, has_all && common > 0))
}
