//! Pairs the payments of a file with those that other files have brought, in any format.
//!
//! Every payment belongs to an account, and pairs with at most one other payment of that account.
//! Many files name no account, so two [`Statement`]s are of the same one if their payments say so
//! (`comparison`). Where they leave a [`Doubt`], the person decides.
//!
//! [`place`] does this before an import. [`duplicates`] does it for files that are stored already.

mod comparison;
pub mod duplicates;
mod statement;
#[cfg(test)]
mod tests;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashSet},
};

use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use self::comparison::{Comparison, Evidence, Pair};
pub use self::statement::{Entry, Statement, Statements};

/// The field in which a payment has the id that another file gave it, once the person has said
/// whether it is the same as another. That file then raises no question again.
pub const OTHER_ID: &str = "other_id";

/// Where the payments of a file go, by their index in it. One that is not listed is imported as its
/// reader has named it.
pub type Placements = BTreeMap<usize, Placement>;

/// The record that a payment of a file is written to.
pub struct Placement {
    /// The record's id.
    pub id: String,
    /// The fields that keep their values, because another file has described this payment.
    pub kept_fields: Vec<String>,
    /// Whether the record is to get [`OTHER_ID`].
    pub is_answered: bool,
}

/// Payments that may or may not be those of another file.
#[derive(Debug)]
pub struct Doubt {
    /// The name of that file.
    pub file: String,
    pub count: usize,
    pub example: Example,
}

/// One payment, by which the person can tell what a question is about.
#[derive(Clone, Debug)]
pub struct Example {
    pub day: Date,
    /// Negative if money went out.
    pub amount: Decimal,
    pub currency: String,
    pub payee: String,
}

/// Decides where the payments of a file go. `incoming` has a statement for each of its accounts.
/// `are_same` is the person's answer to the doubt, if there is one yet.
///
/// # Errors
/// Some payments may be those of another file, and there is no answer.
pub fn place(
    incoming: &[Statement],
    stored: &[Statement],
    are_same: Option<bool>,
) -> Result<Placements, Doubt> {
    let mut placements = Placements::new();
    let mut taken: Vec<Vec<bool>> = stored.iter().map(Statement::no_marks).collect();
    for statement in incoming {
        let mut placing = Placing::new(statement, stored, &mut taken);
        placing.accept_certain_pairs();
        placing.settle_doubts(are_same)?;
        placements.extend(placing.finish());
    }
    Ok(placements)
}

/// The pairing of one statement of a file.
struct Placing<'s> {
    new: &'s Statement,
    stored: &'s [Statement],
    /// Which entries of each stored statement have a partner.
    taken: &'s mut [Vec<bool>],
    /// The stored statements that share anything with it, by index, with the most pairs first.
    comparisons: Vec<(usize, Comparison<'s>)>,
    /// For each entry, its stored partner.
    partners: Vec<Option<Partner<'s>>>,
    /// The entries that the store would mistake for a payment of another account.
    lookalikes: HashSet<usize>,
}

struct Partner<'s> {
    entry: &'s Entry,
    evidence: Evidence,
}

impl<'s> Placing<'s> {
    /// Compares `new` with each stored statement. Where several have a partner for a payment, the
    /// one with the most pairs gets it.
    fn new(new: &'s Statement, stored: &'s [Statement], taken: &'s mut [Vec<bool>]) -> Self {
        let mut comparisons = Vec::new();
        for (index, old) in stored.iter().enumerate() {
            let comparison = Comparison::new(new, old, &taken[index]);
            if !comparison.pairs.is_empty() {
                comparisons.push((index, comparison));
            }
        }
        comparisons.sort_by_cached_key(|(_, comparison)| Reverse(comparison.strength()));

        let mut is_paired = new.no_marks();
        let mut lookalikes = HashSet::new();
        for (_, comparison) in &mut comparisons {
            let lost = comparison.give_up(&mut is_paired);
            lookalikes.extend(
                lost.iter()
                    .filter(|pair| pair.is_exact())
                    .map(|pair| pair.new),
            );
        }
        for (_, comparison) in &mut comparisons {
            comparison.weigh(&is_paired);
        }

        Self {
            new,
            stored,
            taken,
            comparisons,
            partners: new.entries.iter().map(|_| None).collect(),
            lookalikes,
        }
    }

    fn accept_certain_pairs(&mut self) {
        let certain = self
            .comparisons
            .iter()
            .flat_map(|(index, comparison)| comparison.certain_pairs().map(|pair| (*index, pair)));
        for (index, pair) in certain.collect_vec() {
            self.accept(index, pair);
        }
    }

    /// Applies the person's answer to the strongest doubt, and to each statement that pairs for the
    /// most part. A few pairs with any other statement are chance.
    fn settle_doubts(&mut self, are_same: Option<bool>) -> Result<(), Doubt> {
        let comparisons = std::mem::take(&mut self.comparisons);
        let own = comparisons
            .iter()
            .filter(|(_, other)| other.is_same_account);
        let own = own.map(|(_, comparison)| comparison).collect_vec();

        let mut has_asked = false;
        for (index, comparison) in &comparisons {
            let doubtful = comparison.doubtful_pairs().collect_vec();
            let Some(first) = doubtful.first() else {
                continue;
            };

            let is_explained = has_asked || own.iter().any(|own| own.overlaps(comparison));
            let is_chance = is_explained && !comparison.is_same_account && !comparison.is_covering;
            let is_same = match are_same {
                _ if is_chance => false,
                Some(answer) => answer,
                None => {
                    return Err(Doubt {
                        file: self.stored[*index].file().to_owned(),
                        count: doubtful.len(),
                        example: self.new.entries[first.new].example(),
                    });
                }
            };

            has_asked |= !is_chance;
            for pair in doubtful {
                if is_same {
                    let evidence = Evidence::Answer;
                    self.accept(*index, Pair { evidence, ..pair });
                } else if pair.is_exact() {
                    self.lookalikes.insert(pair.new);
                }
            }
        }
        Ok(())
    }

    fn accept(&mut self, statement: usize, pair: Pair) {
        self.taken[statement][pair.old] = true;
        self.partners[pair.new] = Some(Partner {
            entry: &self.stored[statement].entries[pair.old],
            evidence: pair.evidence,
        });
    }

    fn finish(self) -> Placements {
        let mut used_ids = HashSet::new();
        if !self.lookalikes.is_empty() {
            let entries = self.stored.iter().flat_map(|statement| &statement.entries);
            used_ids.extend(entries.map(|entry| entry.id.as_str()));
        }

        let mut placements = Placements::new();
        for (position, entry) in self.new.entries.iter().enumerate() {
            let is_lookalike = self.lookalikes.contains(&position);
            let placement = match &self.partners[position] {
                Some(partner) if partner.evidence == Evidence::Identity && !is_lookalike => {
                    continue;
                }
                Some(partner) => partner.place(entry),
                None if is_lookalike => place_apart(entry, &used_ids),
                None => continue,
            };
            placements.insert(entry.index, placement);
        }
        placements
    }
}

impl Partner<'_> {
    /// A file may update its own payment, or one that it had shown as pending. Otherwise it only
    /// adds the fields that are missing.
    fn place(&self, entry: &Entry) -> Placement {
        let has_changed = (entry.day, entry.amount) != (self.entry.day, self.entry.amount);
        let is_update = self.evidence == Evidence::Identity
            || (self.evidence == Evidence::BankId && has_changed);
        Placement {
            id: self.entry.id.clone(),
            kept_fields: if is_update {
                Vec::new()
            } else {
                self.entry.fields.to_vec()
            },
            is_answered: self.evidence == Evidence::Answer,
        }
    }
}

/// Gives a payment a record of its own, although one of another account looks the same.
fn place_apart(entry: &Entry, used_ids: &HashSet<&str>) -> Placement {
    let mut id = entry.id.clone();
    let mut account_number = 1;
    while used_ids.contains(id.as_str()) {
        account_number += 1;
        id = format!("{}-a{account_number}", entry.id);
    }

    Placement {
        id,
        kept_fields: Vec::new(),
        is_answered: account_number > 1,
    }
}
