//! What the company's node did for an answer. It is signed with the answer and stays as proof, so it holds no value and no record id.

use serde::{Deserialize, Serialize};

use crate::{
    limits::{FIELDS_PER_RECORD_MAX, SELECTORS_MAX},
    path::{FieldName, Kind},
    time::Timestamp,
    wire::extras::WithinLimits,
};

/// Parts of one parcel: some three million values.
const PARTS_MAX: u32 = 16_384;

/// An extra on the answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// How many parts the person can fetch.
    pub parts: u32,
    /// What was given, erased or corrected, depending on the right.
    pub done: Vec<Tally>,
    /// What the request covers and the company left as it is.
    pub kept: Vec<Tally>,
    /// Until when that is kept.
    pub until: Option<Timestamp>,
}

/// Some records of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub kind: Kind,
    /// They are copies of what the person lent.
    pub lent: bool,
    pub records: u32,
    pub fields: Vec<FieldName>,
}

/// Adds one record to a list, unless it has no fields.
pub(super) fn count<'f>(list: &mut Vec<Tally>, kind: &Kind, lent: bool, fields: impl Iterator<Item = &'f FieldName>) {
    let mut fields = fields.peekable();
    if fields.peek().is_none() {
        return;
    }
    let place = list.binary_search_by(|one| (one.lent, &one.kind).cmp(&(lent, kind))).unwrap_or_else(|place| {
        list.insert(place, Tally { kind: kind.clone(), lent, records: 0, fields: Vec::new() });
        place
    });
    let tally = &mut list[place];
    tally.records += 1;
    for field in fields {
        if let Err(place) = tally.fields.binary_search(field) {
            tally.fields.insert(place, field.clone());
        }
    }
}

impl WithinLimits for Outcome {
    fn is_within_limits(&self) -> bool {
        let fits = |list: &[Tally]| {
            list.len() <= SELECTORS_MAX && list.iter().all(|one| one.fields.len() <= FIELDS_PER_RECORD_MAX)
        };
        self.parts <= PARTS_MAX && fits(&self.done) && fits(&self.kept)
    }
}
