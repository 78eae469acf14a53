//! Finds payments that two stored files have brought twice, and counts a marked copy only once.
//!
//! A copy is marked and not removed, so that its file can be imported or undone as before.

use std::collections::HashSet;

use super::{Example, Statement, Statements, comparison::Comparison};
use allod_text::row::Row;

/// The field in which a copy has the id of the payment that it repeats.
pub const COPY_OF: &str = "copy_of";

/// The payments that two files seem to share.
pub struct Duplicates {
    pub files: [String; 2],
    /// The accounts as the files name them.
    pub accounts: [String; 2],
    /// The id of each copy, with that of the payment which stays.
    pub copies: Vec<(String, String)>,
    pub example: Example,
}

/// Compares the stored files with each other. Of two payments, the one stays that the person has
/// edited, or whose id `is_named` by a bill.
pub fn find(
    visit_records: impl Fn(&str, &mut dyn FnMut(&Row)),
    is_named: impl Fn(&str) -> bool,
) -> Vec<Duplicates> {
    let statements = Statements::default().read(visit_records, |row| row.text(COPY_OF).is_empty());

    let mut found = Vec::new();
    for (index, new) in statements.iter().enumerate() {
        let overlapping = statements[..index]
            .iter()
            .filter(|old| old.first_day() <= new.last_day() && new.first_day() <= old.last_day());
        found.extend(overlapping.filter_map(|old| compare(new, old, &is_named)));
    }
    found
}

fn compare(
    new: &Statement,
    old: &Statement,
    is_named: &impl Fn(&str) -> bool,
) -> Option<Duplicates> {
    let mut comparison = Comparison::new(new, old, &old.no_marks());
    comparison.weigh(&new.no_marks());
    if !comparison.is_same_account && !comparison.is_covering {
        return None;
    }

    let example = new.entries[comparison.pairs.first()?.new].example();
    let mut copies = Vec::new();
    for pair in &comparison.pairs {
        let mut copy = &new.entries[pair.new];
        let mut original = &old.entries[pair.old];
        // The person has told these apart when they imported one of them.
        if copy.other_id == original.id || original.other_id == copy.id {
            return None;
        }

        if copy.is_edited || is_named(&copy.id) {
            std::mem::swap(&mut copy, &mut original);
        }
        copies.push((copy.id.clone(), original.id.clone()));
    }

    Some(Duplicates {
        files: [old, new].map(|statement| statement.file().to_owned()),
        accounts: [old, new].map(|statement| statement.account().to_owned()),
        copies,
        example,
    })
}

/// Visits the payments that count. A copy counts only in the place of a payment that is gone.
pub(crate) fn visit_originals(
    visit_records: &impl Fn(&str, &mut dyn FnMut(&Row)),
    visit: &mut dyn FnMut(&Row),
) {
    let mut missing = HashSet::new();
    visit_records("transaction", &mut |row| match row.text(COPY_OF) {
        "" => visit(row),
        original => {
            missing.insert(original.to_owned());
        }
    });
    if missing.is_empty() {
        return;
    }

    visit_records("transaction", &mut |row| {
        missing.remove(&row.id);
    });
    visit_records("transaction", &mut |row| {
        if missing.remove(row.text(COPY_OF)) {
            visit(row);
        }
    });
}
