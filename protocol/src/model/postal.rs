//! The lines of a postal address, and when selectors stand for an address
//! (`docs/protocol/lending.md` §10.9).
//!
//! Each line is a field of a `contact` or an `address`. Selectors *name an address* if they have
//! the street, the postcode and the city of one record. They cover it *whole* if they have all its
//! lines, and otherwise it is *incomplete*. Fewer lines, such as the city alone, are plain details.

use crate::model::path::{FieldName, FieldPath, RecordPath, Selector};

/// One line of an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Line {
    /// The street, with the number of the house.
    Street,
    /// The flat, the building or the neighbourhood.
    Extra,
    /// The box at a post office.
    PostBox,
    /// The postcode.
    Postcode,
    /// The city or the post town.
    City,
    /// The state, province or county.
    Region,
    /// The country, as a name or a code.
    Country,
}

/// The field names of [`Line::ALL`].
pub const LINE_NAMES: [&str; 7] = [
    "street",
    "address_extra",
    "post_office_box",
    "postcode",
    "city",
    "region",
    "country",
];

/// The kind of the addresses that a person saves beside her home.
pub const ADDRESS_KIND: &str = "address";

/// What a company writes to ask for all lines of the home address. It is no field.
pub const WHOLE: &str = "contact/me/address";

/// The longest line that may be typed, in bytes.
pub const LINE_MAX_BYTES: usize = 512;

impl Line {
    /// All lines.
    pub const ALL: [Self; 7] = [
        Self::Street,
        Self::Extra,
        Self::PostBox,
        Self::Postcode,
        Self::City,
        Self::Region,
        Self::Country,
    ];

    /// The line with this field name.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|line| line.name() == name)
    }

    /// The line that a selector names, if any.
    #[must_use]
    pub fn of(selector: &Selector) -> Option<Self> {
        Self::of_field(selector.kind().as_str(), selector.field())
    }

    /// The line at this path, if it is one.
    #[must_use]
    pub fn at(path: &FieldPath) -> Option<Self> {
        Self::of_field(path.record.kind.as_str(), &path.field)
    }

    fn of_field(kind: &str, field: &FieldName) -> Option<Self> {
        if has_addresses(kind) {
            Self::parse(field.as_str())
        } else {
            None
        }
    }

    /// The name of its field.
    #[must_use]
    pub const fn name(self) -> &'static str {
        LINE_NAMES[self as usize]
    }

    /// Its path in a record.
    #[must_use]
    pub fn path_in(self, record: &RecordPath) -> FieldPath {
        record.field(FieldName::from_literal(self.name()))
    }

    /// The selector of this line in the record, or the records, that `other` selects from.
    fn beside(self, other: &Selector) -> Selector {
        match other {
            Selector::Field(path) => Selector::Field(self.path_in(&path.record)),
            Selector::Column { kind, .. } => Selector::Column {
                kind: kind.clone(),
                field: FieldName::from_literal(self.name()),
            },
        }
    }
}

/// Whether the records of this kind can hold an address.
#[must_use]
pub fn has_addresses(kind: &str) -> bool {
    matches!(kind, "contact" | ADDRESS_KIND)
}

/// The record that holds a person's home address, `contact/me`.
#[must_use]
pub fn home() -> RecordPath {
    "contact/me".parse().expect("a plain path")
}

/// What the id of a [`removed`] address begins with.
const REMOVED_PREFIX: &str = "removed-";

/// The record that takes the place of a removed address in its grants. It never has a value, and
/// `number` tells it from other removed ones.
#[must_use]
pub(crate) fn removed(number: u64) -> RecordPath {
    let path = format!("{ADDRESS_KIND}/{REMOVED_PREFIX}{number:016x}");
    path.parse().expect("a plain path")
}

/// Whether this record stands for an address that was removed.
#[must_use]
pub fn is_removed(record: &RecordPath) -> bool {
    let number = record.id.as_str().strip_prefix(REMOVED_PREFIX);
    record.kind.as_str() == ADDRESS_KIND
        && number.is_some_and(|hex| hex.len() == 16 && u64::from_str_radix(hex, 16).is_ok())
}

/// Whether this is a line of the home address.
#[must_use]
pub fn is_home_line(path: &FieldPath) -> bool {
    path.record.kind.as_str() == "contact"
        && path.record.id.as_str() == "me"
        && Line::at(path).is_some()
}

/// Whether this selector names a line of the home address.
#[must_use]
pub fn selects_home_line(selector: &Selector) -> bool {
    matches!(selector, Selector::Field(path) if is_home_line(path))
}

/// The field whose value is lent as `path`, if `address` fills the lines of the home address.
#[must_use]
pub fn source_of(address: &RecordPath, path: &FieldPath) -> FieldPath {
    if is_home_line(path) {
        address.field(path.field.clone())
    } else {
        path.clone()
    }
}

/// Her name, `contact/me/name`.
#[must_use]
pub fn home_name() -> FieldPath {
    home().field(FieldName::from_literal("name"))
}

/// Like [`source_of`] for the loan of an order, where a saved address also brings its recipient in
/// place of her name.
#[must_use]
pub fn source_for_order(address: &RecordPath, path: &FieldPath) -> FieldPath {
    if *path == home_name() && *address != home() {
        address.field(FieldName::from_literal("recipient"))
    } else {
        source_of(address, path)
    }
}

/// The selectors of all lines of the home address.
#[must_use]
pub fn own_selectors() -> Vec<Selector> {
    let home = home();
    Vec::from(Line::ALL.map(|line| Selector::Field(line.path_in(&home))))
}

/// Whether both selectors are lines of one record, or of all records of one kind.
#[must_use]
pub fn are_of_one_address(one: &Selector, other: &Selector) -> bool {
    let is_same_place = match (one, other) {
        (Selector::Field(one), Selector::Field(other)) => one.record == other.record,
        (Selector::Column { .. }, Selector::Column { .. }) => one.kind() == other.kind(),
        _ => false,
    };
    is_same_place && Line::of(one).is_some() && Line::of(other).is_some()
}

/// The lines among `selectors` of the address that `line` belongs to.
fn lines_beside<'s>(
    line: &Selector,
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Vec<Line> {
    selectors
        .into_iter()
        .filter(|other| are_of_one_address(line, other))
        .filter_map(Line::of)
        .collect()
}

/// Whether `line` belongs to an address that `selectors` name.
#[must_use]
pub fn is_in_named_address<'s>(
    line: &Selector,
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> bool {
    let lines = lines_beside(line, selectors);
    [Line::Street, Line::Postcode, Line::City]
        .iter()
        .all(|needed| lines.contains(needed))
}

/// Whether `line` belongs to an address that `selectors` cover whole.
#[must_use]
pub fn is_in_whole_address<'s>(
    line: &Selector,
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> bool {
    let lines = lines_beside(line, selectors);
    Line::ALL.iter().all(|needed| lines.contains(needed))
}

/// The lines that `selectors` lack of the addresses that they name.
#[must_use]
pub fn missing_lines<'s>(selectors: impl IntoIterator<Item = &'s Selector>) -> Vec<Selector> {
    let selectors: Vec<&Selector> = selectors.into_iter().collect();
    let mut missing = Vec::new();
    for street in &selectors {
        if Line::of(street) != Some(Line::Street)
            || !is_in_named_address(street, selectors.iter().copied())
        {
            continue;
        }
        for line in Line::ALL {
            let selector = line.beside(street);
            if !selectors.contains(&&selector) && !missing.contains(&selector) {
                missing.push(selector);
            }
        }
    }
    missing
}

/// Whether `selectors` name an address and lack one of its lines.
#[must_use]
pub fn is_incomplete<'s>(selectors: impl IntoIterator<Item = &'s Selector>) -> bool {
    !missing_lines(selectors).is_empty()
}

/// `selectors`, followed by the lines that they lack of the addresses that they name.
#[must_use]
pub fn widen(selectors: &[Selector]) -> Vec<Selector> {
    [selectors, &missing_lines(selectors)].concat()
}

/// Whether this selector is the path [`WHOLE`].
#[must_use]
pub fn is_whole(selector: &Selector) -> bool {
    selector.text() == WHOLE
}

/// Replaces [`WHOLE`] with those of `lines` that `selectors` don't name yet. It stays if `lines` is
/// empty.
#[must_use]
pub fn expand_whole(selectors: &[Selector], lines: &[Selector]) -> Vec<Selector> {
    let mut expanded = Vec::new();
    for selector in selectors {
        if is_whole(selector) && !lines.is_empty() {
            let unnamed = lines.iter().filter(|line| !selectors.contains(line));
            expanded.extend(unnamed.cloned());
        } else {
            expanded.push(selector.clone());
        }
    }
    expanded
}

/// What an answer lends if it has `chosen` these of the `asked` selectors. [`WHOLE`] stands for the
/// asked lines of the home address, and an address gets its other lines as far as they were asked.
#[must_use]
pub fn widen_answer(chosen: &[Selector], asked: &[Selector]) -> Vec<Selector> {
    let mut lines = own_selectors();
    lines.retain(|line| asked.contains(line));
    if asked.iter().any(is_whole) {
        // Another program has asked for a field with that path.
        lines.clear();
    }

    let mut lent = expand_whole(chosen, &lines);
    let mut missing = missing_lines(&lent);
    missing.retain(|line| asked.contains(line));
    lent.extend(missing);
    lent
}

/// Makes each address that an ask names whole. It is required if one of its lines is.
pub(crate) fn widen_ask(required: &mut Vec<Selector>, optional: &mut Vec<Selector>) {
    optional.extend(missing_lines(required.iter().chain(optional.iter())));

    let asked = [required.as_slice(), optional.as_slice()].concat();
    let is_required = |line: &mut Selector| {
        is_in_whole_address(line, &asked)
            && required.iter().any(|other| are_of_one_address(line, other))
    };
    let promoted: Vec<Selector> = optional.extract_if(.., is_required).collect();
    required.extend(promoted);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn own(names: &str) -> Vec<Selector> {
        names
            .split_whitespace()
            .map(|name| format!("contact/me/{name}").parse().unwrap())
            .collect()
    }

    #[test]
    fn an_address_is_widened_and_a_city_or_a_postcode_is_not() {
        let address = own("city phone street postcode");
        assert!(is_incomplete(&address));
        assert_eq!(
            missing_lines(&address),
            own("address_extra post_office_box region country")
        );
        assert!(!is_incomplete(&widen(&address)));

        for details in ["city", "postcode", "postcode city country"] {
            assert_eq!(widen(&own(details)), own(details));
        }

        let mut of_two_records = own("street postcode");
        of_two_records.push("address/office/city".parse().unwrap());
        assert!(!is_incomplete(&of_two_records));
    }

    #[test]
    fn an_answer_gets_the_other_lines_of_an_address_only_if_they_were_asked() {
        let asked = own("name street postcode city country");
        let address = own("street postcode city country");
        assert_eq!(widen_answer(&own("street postcode city"), &asked), address);
        assert_eq!(widen_answer(&own("address"), &asked), address);
        assert_eq!(widen_answer(&own("name city"), &asked), own("name city"));

        let with_field = own("address city");
        assert_eq!(widen_answer(&own("address"), &with_field), own("address"));
    }

    #[test]
    fn an_asked_address_is_required_or_optional_as_a_whole() {
        let mut required = own("name postcode");
        let mut optional = own("street city phone");
        widen_ask(&mut required, &mut optional);
        assert_eq!(required.len(), 1 + Line::ALL.len());
        assert_eq!(optional, own("phone"));

        let mut required = own("name");
        let mut optional = own("street postcode city");
        widen_ask(&mut required, &mut optional);
        assert_eq!(required, own("name"));
        assert_eq!(optional.len(), Line::ALL.len());
    }
}
