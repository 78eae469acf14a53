//! Finds the customers who match a search: by an exact number or code in the store, and by words in
//! the two indexes.

use std::{collections::HashSet, hash::RandomState};

use allod_handlers::{
    index::{
        contacts::{self, Wait},
        customer_numbers::link_queued,
    },
    server::{Api, Reply},
};
use allod_protocol::{
    model::id::RelationshipId,
    operations::{
        customer_list::FindByNumbers,
        roster::{self, List, Position},
    },
    sharing::parcels::FindOrderers,
    step::{
        task::Task,
        tx::{StepResult, Tx},
    },
};
use allod_search::{blocks::key_of, contacts::ContactIndex};
use tokio::sync::OwnedMutexGuard;

use super::{
    filter::CustomerFilter,
    reading::CUSTOMERS_PER_STEP,
    roster::list_for,
    terms::Query,
    word_index::{self, load_terms},
};

/// The most customers who are found by one short number. A million share each with about 110.
const HOLDERS_MAX: usize = 2_000;

/// The customers whom a search has found.
pub struct Matches {
    /// The order and the key of each, the most recently active first.
    ranked: Vec<(u64, u64)>,
    /// The keys of those whom a number or a code names.
    exact: HashSet<u64>,
    contact_masks: Vec<(u64, u32)>,
    filter: CustomerFilter,
    hasher: RandomState,
    /// Whether the search is a number or a code that names its customer, so that no words were searched.
    pub is_by_number: bool,
    /// Whether both indexes were filled.
    pub is_complete: bool,
}

impl Matches {
    /// Runs the search of a filter that has words. The roster must be up to date.
    pub async fn find(api: &Api, filter: &CustomerFilter, wait: Wait) -> Reply<Self> {
        let asked = filter.clone();
        let mut exact = api.step(move |tx| find_exact(tx, &asked)).await?;
        exact.sort_unstable();
        let ranked = Vec::from_iter(exact.iter().map(|it| (it.order, key_of(it.person.into()))));
        let mut matches = Self {
            exact: ranked.iter().map(|(_, key)| *key).collect(),
            is_by_number: !ranked.is_empty() && filter.is_long_number(),
            ranked,
            contact_masks: Vec::new(),
            filter: filter.clone(),
            hasher: RandomState::new(),
            is_complete: true,
        };
        if matches.is_by_number {
            return Ok(matches);
        }

        let contacts = lock_contacts(api, wait).await?;
        let has_all_contacts = contacts.filled_so_far().is_none();
        let words = filter.words.clone();
        let searching = move || Ok(contacts.search_customers(&words));
        matches.contact_masks = api.system().run_blocking(searching).await?;

        let index = word_index::lock(api, wait).await?;
        matches.hasher = index.hasher.clone();
        matches.is_complete = has_all_contacts && index.is_filled();

        let query = Query::new(filter, &index.hasher, api.now());
        let searching = move || {
            let mut found = index.search(&query, |key| matches.contact_mask_of(key));
            found.retain(|(_, key)| !matches.exact.contains(key));
            found.append(&mut matches.ranked);
            found.sort_unstable();
            matches.ranked = found;
            Ok(matches)
        };
        api.system().run_blocking(searching).await
    }

    pub const fn count(&self) -> usize {
        self.ranked.len()
    }

    /// Those of `limit` customers after the first `skip` who still match by what they lend now. So
    /// nobody else is read for a page or a file, and told of a use.
    pub async fn load(&self, api: &Api, skip: usize, limit: usize) -> Reply<Vec<RelationshipId>> {
        let keys = self.ranked.iter().skip(skip).take(limit);
        let keys = Vec::from_iter(keys.map(|(_, key)| *key));

        let mut confirmed = Vec::new();
        for keys in keys.chunks(CUSTOMERS_PER_STEP) {
            let keys = keys.to_vec();
            let people = api.step(move |tx| find_people(tx, &keys)).await?;
            if self.is_by_number || !self.filter.searches_values() {
                confirmed.extend(people);
                continue;
            }

            let terms = load_terms(api, &people, &self.hasher).await?;
            let query = Query::new(&self.filter, &self.hasher, api.now());
            for (person, terms) in people.into_iter().zip(terms) {
                let key = key_of(person.into());
                if self.exact.contains(&key) || query.matches(&terms, self.contact_mask_of(key)) {
                    confirmed.push(person);
                }
            }
        }
        Ok(confirmed)
    }

    fn contact_mask_of(&self, key: u64) -> u32 {
        let place = self.contact_masks.binary_search_by_key(&key, |it| it.0);
        place.map_or(0, |place| self.contact_masks[place].1)
    }
}

/// Brings the index of contacts up to date, and locks it. Once it is filled, this first links the
/// records of customers who have got a number, so that none of those is taken for a stranger's.
pub async fn lock_contacts(api: &Api, wait: Wait) -> Reply<OwnedMutexGuard<ContactIndex>> {
    let index = contacts::lock(api, wait).await?;
    if index.filled_so_far().is_some() {
        return Ok(index);
    }
    drop(index);

    // A node that can't write must still be able to search.
    let _ = link_queued(api).await;
    contacts::lock(api, wait).await
}

/// The customers who have the search as their number, their short number, or an order's number or
/// code.
fn find_exact(tx: &mut Tx<'_>, filter: &CustomerFilter) -> StepResult<Vec<Position>> {
    let mut people = FindOrderers(filter.text.clone()).run(tx)?;
    let numbered = FindByNumbers(vec![filter.text.clone()]).run(tx)?;
    people.extend(numbered.into_iter().flatten());
    if let Some(number) = filter.short_number() {
        let holders = roster::scan(tx, List::with_number(tx, number), None, HOLDERS_MAX)?;
        people.extend(holders.iter().map(|holder| holder.person));
    }

    people.sort_unstable();
    people.dedup();
    let list = list_for(tx, filter.purpose.as_ref());
    Ok(roster::find_positions(tx, list, &people)?)
}

fn find_people(tx: &Tx<'_>, keys: &[u64]) -> StepResult<Vec<RelationshipId>> {
    let mut people = Vec::new();
    for key in keys {
        people.extend(roster::find_by_beginning(tx, &key.to_be_bytes())?);
    }
    Ok(people)
}
