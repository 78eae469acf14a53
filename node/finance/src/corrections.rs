//! The user's corrections of payees and companies, which override every guess.
//!
//! Each correction is one record of the kind `company`, which no gift and no stranger's file can
//! write. They are replayed in the order in which they were made, so that removing any one record
//! undoes that correction alone. A company is named by its keys ([`key`]), and a peer by its `c-`
//! id.

mod apply;
mod record;
#[cfg(test)]
mod tests;

use std::collections::HashMap;

use allod_formats::{
    import::mail::{key, short_key},
    payee::Payee,
};
use itertools::Itertools;
use rust_decimal::Decimal;

pub(crate) use self::apply::settle_roles;
pub use self::record::{Change, Correction, MARKS, Written};
pub use crate::categories::category_named;

/// The combined corrections of one company.
#[derive(Clone, Default)]
pub struct Said {
    /// The name that Allod gave it. It is empty unless the company was renamed or merged, and for
    /// peers alone.
    pub name: String,
    pub renamed: Option<String>,
    /// In both lists, the target of the merges comes first.
    pub keys: Vec<String>,
    pub peers: Vec<String>,
    /// What the merged companies were called.
    pub parts: Vec<String>,
    pub category: Option<&'static str>,
    pub is_contract: Option<bool>,
    /// The prices of the regular payments that are no contract, where the payee has several.
    no_contracts: Vec<Decimal>,
    pub is_removed: bool,
    /// The person does not want to be asked about its category.
    pub is_left: bool,
    /// Indexes into [`Corrections::all`].
    made_by: Vec<usize>,
}

impl Said {
    /// Whether it was renamed or merged, so that its keys and peers are one company.
    #[must_use]
    pub fn is_joined(&self) -> bool {
        self.renamed.is_some() || !self.parts.is_empty()
    }

    /// The name in all sums and letters, if the company was renamed or merged.
    #[must_use]
    pub fn shown(&self) -> Option<&str> {
        Some(self.renamed.as_deref().unwrap_or(&self.name)).filter(|name| !name.is_empty())
    }

    /// Merges another company into this one. The corrections of this one win.
    fn absorb(&mut self, other: Self) {
        self.keys.extend(other.keys);
        self.peers.extend(other.peers);
        self.parts.extend(other.parts);
        self.category = self.category.or(other.category);
        self.is_contract = self.is_contract.or(other.is_contract);
        self.no_contracts.extend(other.no_contracts);
        self.made_by.extend(other.made_by);
    }

    /// Applies the correction that has this index in [`Corrections::all`].
    fn note(&mut self, index: usize, correction: &Correction) {
        self.made_by.push(index);
        match &correction.change {
            Change::Merge(parts) => {
                let new: Vec<String> = parts
                    .iter()
                    .filter(|part| !self.parts.contains(part))
                    .cloned()
                    .collect();
                self.parts.extend(new);
                self.name = correction.name.clone();
                self.is_removed = false;
            }
            Change::Rename(name) => {
                self.name = correction.name.clone();
                self.renamed = Some(name.clone());
            }
            Change::Category(category) => self.category = Some(category),
            Change::Contract(is_contract) => {
                self.is_contract = Some(*is_contract);
                self.no_contracts.clear();
            }
            Change::NoContractAt(price) => self.no_contracts.push(*price),
            Change::NoCompany => self.is_removed = true,
            Change::Leave => self.is_left = true,
            Change::Payment(..) => {}
        }
    }
}

/// All corrections, and what they add up to.
#[derive(Clone, Default)]
pub struct Corrections {
    all: Vec<Correction>,
    companies: Vec<Said>,
    /// Indexes into `companies` by key and by `c-` id.
    places: HashMap<String, usize>,
    /// The same for payees that an older Allod named differently when they were corrected.
    adopted: HashMap<String, usize>,
}

impl Corrections {
    /// Replays corrections, which may be given in any order.
    #[must_use]
    pub fn of(mut all: Vec<Correction>) -> Self {
        all.sort_by(|a, b| (a.at, &a.id).cmp(&(b.at, &b.id)));

        let mut replayed = Self::default();
        for (index, correction) in all.iter().enumerate() {
            replayed.replay_one(index, correction);
        }
        for company in 0..replayed.companies.len() {
            replayed.add_shown_name(company);
        }
        Self { all, ..replayed }
    }

    fn replay_one(&mut self, index: usize, correction: &Correction) {
        let mut companies = Vec::new();
        for key in &correction.keys {
            companies.push(self.place(key, || Said {
                keys: vec![key.clone()],
                ..Said::default()
            }));
        }
        for peer in &correction.peers {
            companies.push(self.place(peer, || Said {
                peers: vec![peer.clone()],
                ..Said::default()
            }));
        }

        if matches!(correction.change, Change::Merge(_) | Change::Rename(_)) {
            for other in &companies {
                self.join(companies[0], *other);
            }
            companies.truncate(1);
        }

        for company in companies {
            self.companies[company].note(index, correction);
        }
    }

    /// Returns the index of the company with this key or `c-` id, which is created if it is
    /// unknown.
    fn place(&mut self, id: &str, create: impl FnOnce() -> Said) -> usize {
        *self.places.entry(id.to_owned()).or_insert_with(|| {
            self.companies.push(create());
            self.companies.len() - 1
        })
    }

    /// Moves all that is known about the company at index `source` to the one at `target`.
    fn join(&mut self, target: usize, source: usize) {
        if target == source {
            return;
        }

        let source = std::mem::take(&mut self.companies[source]);
        for id in source.keys.iter().chain(&source.peers) {
            self.places.insert(id.clone(), target);
        }
        self.companies[target].absorb(source);
    }

    /// Makes a company findable by its present name. Its former names are left free for others.
    fn add_shown_name(&mut self, index: usize) {
        let Some(key) = self.companies[index].shown().map(key) else {
            return;
        };
        match self.places.get(&key).copied() {
            Some(known) if known == index => {}
            // Undoing a rename can bring back a name that another company got meanwhile. That must
            // not merge the two.
            Some(known) if self.companies[known].is_joined() => {
                self.companies[index].renamed = None
            }
            Some(known) => self.join(index, known),
            None => {
                self.companies[index].keys.push(key.clone());
                self.places.insert(key, index);
            }
        }
    }

    /// Every correction, the oldest first.
    #[must_use]
    pub fn all(&self) -> &[Correction] {
        &self.all
    }

    /// The companies that were renamed or merged.
    pub fn joined(&self) -> impl Iterator<Item = &Said> {
        self.companies.iter().filter(|company| company.is_joined())
    }

    /// The corrections of the company with this key or `c-` id.
    #[must_use]
    pub fn about(&self, id: &str) -> Option<&Said> {
        self.places
            .get(id)
            .or_else(|| self.adopted.get(id))
            .map(|index| &self.companies[*index])
    }

    /// The corrections of a payee, even if its name has gained a word such as "SAS" or "Europe".
    #[must_use]
    pub fn about_payee(&self, payee: &Payee) -> Option<&Said> {
        self.place_of(payee).map(|index| &self.companies[index])
    }

    fn place_of(&self, payee: &Payee) -> Option<usize> {
        if self.all.is_empty() {
            return None;
        }
        let keys = [key(&payee.name), key(&payee.key), short_key(&payee.name)];
        keys.iter()
            .find_map(|key| self.places.get(key))
            .or_else(|| self.adopted.get(&keys[0]))
            .copied()
    }

    /// The corrections of the companies with these keys and `c-` ids, the newest first.
    pub fn made_about<'i>(&self, ids: impl Iterator<Item = &'i str>) -> Vec<Correction> {
        let indexes = ids
            .filter_map(|id| self.about(id))
            .flat_map(|company| &company.made_by);
        indexes
            .sorted()
            .rev()
            .dedup()
            .map(|index| self.all[*index].clone())
            .collect()
    }

    /// The name that the person gave to the company with this name, or else the name itself.
    #[must_use]
    pub fn name<'n>(&'n self, name: &'n str) -> &'n str {
        self.about(&key(name)).and_then(Said::shown).unwrap_or(name)
    }

    /// Whether the user marked this key or relationship as not being a company.
    pub fn is_removed(&self, id: &str) -> bool {
        self.about(id).is_some_and(|company| company.is_removed)
    }
}
