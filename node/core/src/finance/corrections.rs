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

pub(super) use self::apply::{settle_roles, typed_category};
pub use self::record::{Change, Correction, MARKS, Written, category_named};

/// The sum of the corrections of one company.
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

    /// The name in all sums and letters, if it is joined.
    #[must_use]
    pub fn shown(&self) -> Option<&str> {
        Some(self.renamed.as_deref().unwrap_or(&self.name)).filter(|name| !name.is_empty())
    }

    /// Merges another company into this one. What was said about this one wins.
    fn absorb(&mut self, other: Self) {
        self.keys.extend(other.keys);
        self.peers.extend(other.peers);
        self.parts.extend(other.parts);
        self.category = self.category.or(other.category);
        self.is_contract = self.is_contract.or(other.is_contract);
        self.no_contracts.extend(other.no_contracts);
        self.made_by.extend(other.made_by);
    }

    fn note(&mut self, at: usize, correction: &Correction) {
        self.made_by.push(at);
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
                (self.name, self.renamed) = (correction.name.clone(), Some(name.clone()))
            }
            Change::Category(category) => self.category = Some(category),
            Change::Contract(is_contract) => {
                (self.is_contract, self.no_contracts) = (Some(*is_contract), Vec::new())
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
        all.sort_by(|one, other| (one.at, &one.id).cmp(&(other.at, &other.id)));
        let mut this = Self::default();
        for (at, correction) in all.iter().enumerate() {
            let keys = correction.keys.iter().map(|key| (key, false));
            let ids = keys.chain(correction.peers.iter().map(|id| (id, true)));
            let mut places: Vec<usize> = ids.map(|(id, is_peer)| this.place(id, is_peer)).collect();
            if matches!(correction.change, Change::Merge(_) | Change::Rename(_)) {
                places.iter().for_each(|other| this.join(places[0], *other));
                places.truncate(1);
            }
            places
                .into_iter()
                .for_each(|place| this.companies[place].note(at, correction));
        }

        (0..this.companies.len()).for_each(|place| this.add_shown_name(place));
        Self { all, ..this }
    }

    fn place(&mut self, id: &str, is_peer: bool) -> usize {
        *self.places.entry(id.to_owned()).or_insert_with(|| {
            let mut said = Said::default();
            if is_peer {
                &mut said.peers
            } else {
                &mut said.keys
            }
            .push(id.to_owned());
            self.companies.push(said);
            self.companies.len() - 1
        })
    }

    fn join(&mut self, into: usize, other: usize) {
        if into != other {
            let other = std::mem::take(&mut self.companies[other]);
            self.places.extend(
                other
                    .keys
                    .iter()
                    .chain(&other.peers)
                    .map(|id| (id.clone(), into)),
            );
            self.companies[into].absorb(other);
        }
    }

    /// Lets a company's present name lead to it. Its former names do not, so they are free for
    /// others.
    fn add_shown_name(&mut self, place: usize) {
        let Some(key) = self.companies[place].shown().map(key) else {
            return;
        };
        match self.places.get(&key).copied() {
            Some(known) if known == place => {}
            // Undoing a rename can bring back a name that another company got meanwhile. That must
            // not merge the two.
            Some(known) if self.companies[known].is_joined() => {
                self.companies[place].renamed = None
            }
            Some(known) => self.join(place, known),
            None => {
                self.companies[place].keys.push(key.clone());
                self.places.insert(key, place);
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
        self.companies.iter().filter(|said| said.is_joined())
    }

    /// What was said about the company with this key or `c-` id.
    #[must_use]
    pub fn about(&self, id: &str) -> Option<&Said> {
        self.places
            .get(id)
            .or_else(|| self.adopted.get(id))
            .map(|place| &self.companies[*place])
    }

    /// What was said about a payee, also if its name has gained a word such as "SAS" or "Europe".
    #[must_use]
    pub fn about_payee(&self, payee: &Payee) -> Option<&Said> {
        self.place_of(payee).map(|place| &self.companies[place])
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
        let made = ids
            .filter_map(|id| self.about(id))
            .flat_map(|said| &said.made_by);
        made.sorted()
            .rev()
            .dedup()
            .map(|at| self.all[*at].clone())
            .collect()
    }

    /// The name that the person gave to the company with this name, or else the name itself.
    #[must_use]
    pub fn name<'n>(&'n self, name: &'n str) -> &'n str {
        self.about(&key(name)).and_then(Said::shown).unwrap_or(name)
    }

    /// Whether the user said that this key or relationship is no company.
    pub fn is_removed(&self, id: &str) -> bool {
        self.about(id).is_some_and(|said| said.is_removed)
    }
}
