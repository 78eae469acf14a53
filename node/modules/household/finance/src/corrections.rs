//! The user's corrections of payees and companies, which override every guess.
//!
//! Each correction is one record of the kind `company`, which no gift and no stranger's file can
//! write. They are replayed in the order in which they were made, so that removing any one record
//! undoes that correction alone. A company is named by its keys ([`name_key`]), and a peer by its
//! `c-` id.

mod apply;
mod record;
#[cfg(test)]
mod tests;

use std::collections::HashMap;

use allod_text::sender_names::{name_key, short_name_key};
use itertools::Itertools;
use rust_decimal::Decimal;

pub(crate) use self::apply::assign_corrected_roles;
pub use self::record::{Change, Correction, MARKER_FIELDS, RecordFields};
pub use crate::categories::parse_category;
use crate::payee::Payee;

/// The combined corrections of one company.
#[derive(Clone, Default)]
pub struct CorrectedCompany {
    /// The name that Allod gave it. It is empty unless the company was renamed or merged, and for
    /// peers alone.
    pub name: String,
    pub renamed: Option<String>,
    /// In both lists, the target of the merges comes first.
    pub keys: Vec<String>,
    pub peers: Vec<String>,
    /// What the merged companies were called.
    pub merged_names: Vec<String>,
    pub category: Option<&'static str>,
    pub is_contract: Option<bool>,
    /// The prices of the regular payments that are no contract, where the payee has several.
    denied_contract_prices: Vec<Decimal>,
    pub is_removed: bool,
    /// The person does not want to be asked about its category.
    pub is_skipped: bool,
    /// Indexes into [`Corrections::all`].
    correction_indexes: Vec<usize>,
}

impl CorrectedCompany {
    /// Whether it was renamed or merged, so that its keys and peers are one company.
    #[must_use]
    pub fn is_renamed_or_merged(&self) -> bool {
        self.renamed.is_some() || !self.merged_names.is_empty()
    }

    /// The name in all sums and letters, if the company was renamed or merged.
    #[must_use]
    pub fn display_name(&self) -> Option<&str> {
        Some(self.renamed.as_deref().unwrap_or(&self.name)).filter(|name| !name.is_empty())
    }

    /// Merges another company into this one. The corrections of this one win.
    fn absorb(&mut self, other: Self) {
        self.keys.extend(other.keys);
        self.peers.extend(other.peers);
        self.merged_names.extend(other.merged_names);
        self.category = self.category.or(other.category);
        self.is_contract = self.is_contract.or(other.is_contract);
        self.denied_contract_prices
            .extend(other.denied_contract_prices);
        self.correction_indexes.extend(other.correction_indexes);
    }

    /// Applies the correction that has this index in [`Corrections::all`].
    fn apply(&mut self, index: usize, correction: &Correction) {
        self.correction_indexes.push(index);
        match &correction.change {
            Change::Merge(parts) => {
                let new: Vec<String> = parts
                    .iter()
                    .filter(|part| !self.merged_names.contains(part))
                    .cloned()
                    .collect();
                self.merged_names.extend(new);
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
                self.denied_contract_prices.clear();
            }
            Change::NoContractAtPrice(price) => self.denied_contract_prices.push(*price),
            Change::NoCompany => self.is_removed = true,
            Change::Skip => self.is_skipped = true,
            Change::Payment(..) => {}
        }
    }
}

/// All corrections, and what they add up to.
#[derive(Clone, Default)]
pub struct Corrections {
    all: Vec<Correction>,
    companies: Vec<CorrectedCompany>,
    /// Indexes into `companies` by key and by `c-` id.
    index_by_id: HashMap<String, usize>,
}

impl Corrections {
    /// Replays corrections, which may be given in any order.
    #[must_use]
    pub fn replay(mut all: Vec<Correction>) -> Self {
        all.sort_by(|a, b| (a.made_at, &a.id).cmp(&(b.made_at, &b.id)));

        let mut replayed = Self::default();
        for (index, correction) in all.iter().enumerate() {
            replayed.replay_one(index, correction);
        }
        for company in 0..replayed.companies.len() {
            replayed.index_display_name(company);
        }
        Self { all, ..replayed }
    }

    /// Applies one correction to the companies that its keys and peers name, and creates those that
    /// are new. A merge or a rename first joins them into one. `index` is the correction's position
    /// in `all`.
    fn replay_one(&mut self, index: usize, correction: &Correction) {
        let mut companies = Vec::new();
        for key in &correction.keys {
            companies.push(self.find_or_insert(key, || CorrectedCompany {
                keys: vec![key.clone()],
                ..CorrectedCompany::default()
            }));
        }
        for peer in &correction.peers {
            companies.push(self.find_or_insert(peer, || CorrectedCompany {
                peers: vec![peer.clone()],
                ..CorrectedCompany::default()
            }));
        }

        if matches!(correction.change, Change::Merge(_) | Change::Rename(_)) {
            for other in &companies {
                self.merge_companies(companies[0], *other);
            }
            companies.truncate(1);
        }

        for company in companies {
            self.companies[company].apply(index, correction);
        }
    }

    /// Returns the index of the company with this key or `c-` id, which is created if it is
    /// unknown.
    fn find_or_insert(&mut self, id: &str, create: impl FnOnce() -> CorrectedCompany) -> usize {
        *self.index_by_id.entry(id.to_owned()).or_insert_with(|| {
            self.companies.push(create());
            self.companies.len() - 1
        })
    }

    /// Moves all that is known about the company at index `source` to the one at `target`.
    fn merge_companies(&mut self, target: usize, source: usize) {
        if target == source {
            return;
        }

        let source = std::mem::take(&mut self.companies[source]);
        for id in source.keys.iter().chain(&source.peers) {
            self.index_by_id.insert(id.clone(), target);
        }
        self.companies[target].absorb(source);
    }

    /// Makes a company findable by its present name. Its former names are left free for others.
    fn index_display_name(&mut self, index: usize) {
        let Some(key) = self.companies[index].display_name().map(name_key) else {
            return;
        };
        match self.index_by_id.get(&key).copied() {
            Some(known) if known == index => {}
            // Undoing a rename can bring back a name that another company got meanwhile. That must
            // not merge the two.
            Some(known) if self.companies[known].is_renamed_or_merged() => {
                self.companies[index].renamed = None
            }
            Some(known) => self.merge_companies(index, known),
            None => {
                self.companies[index].keys.push(key.clone());
                self.index_by_id.insert(key, index);
            }
        }
    }

    /// Every correction, the oldest first.
    #[must_use]
    pub fn all(&self) -> &[Correction] {
        &self.all
    }

    /// The companies that were renamed or merged.
    pub fn renamed_or_merged(&self) -> impl Iterator<Item = &CorrectedCompany> {
        self.companies
            .iter()
            .filter(|company| company.is_renamed_or_merged())
    }

    /// The corrections of the company with this key or `c-` id.
    #[must_use]
    pub fn find(&self, id: &str) -> Option<&CorrectedCompany> {
        self.index_by_id
            .get(id)
            .map(|index| &self.companies[*index])
    }

    /// The corrections of a payee, even if its name has gained a word such as "SAS" or "Europe".
    #[must_use]
    pub fn find_by_payee(&self, payee: &Payee) -> Option<&CorrectedCompany> {
        self.index_of_payee(payee)
            .map(|index| &self.companies[index])
    }

    /// The index in `companies` of a payee's corrections. The payee is looked up by its name, by
    /// its key, and by its name without a suffix such as "SAS".
    fn index_of_payee(&self, payee: &Payee) -> Option<usize> {
        if self.all.is_empty() {
            return None;
        }
        let keys = [
            name_key(&payee.name),
            name_key(&payee.key),
            short_name_key(&payee.name),
        ];
        keys.iter()
            .find_map(|key| self.index_by_id.get(key))
            .copied()
    }

    /// The corrections of the companies with these keys and `c-` ids, the newest first.
    pub fn history_of<'i>(&self, ids: impl Iterator<Item = &'i str>) -> Vec<Correction> {
        let indexes = ids
            .filter_map(|id| self.find(id))
            .flat_map(|company| &company.correction_indexes);
        indexes
            .sorted()
            .rev()
            .dedup()
            .map(|index| self.all[*index].clone())
            .collect()
    }

    /// The name that the person gave to the company with this name, or else the name itself.
    #[must_use]
    pub fn display_name<'n>(&'n self, name: &'n str) -> &'n str {
        self.find(&name_key(name))
            .and_then(CorrectedCompany::display_name)
            .unwrap_or(name)
    }

    /// Whether the user marked this key or relationship as not being a company.
    pub fn is_removed(&self, id: &str) -> bool {
        self.find(id).is_some_and(|company| company.is_removed)
    }
}
