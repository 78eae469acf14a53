//! A company's index of its own contacts, and of the records that wait for a customer number.
//!
//! It has only their words, deflated, and what is shown is read from the store again. So a company
//! serves its customers without the index of all records, which is several times as large. Records
//! that somebody gave are left out, since a stranger can give any name and any number.

mod entry;
mod matching;
mod reading;
#[cfg(test)]
mod tests;

use std::{
    collections::{BinaryHeap, HashSet},
    hash::RandomState,
};

use allod_protocol::{
    model::path::RecordPath,
    step::{command::Command, tx::RecordChange},
};
use allod_runtime::{
    changes::{Changes, RecordReader},
    failure::Failure,
    system::{System, downcast_answer},
};

pub use self::{
    entry::significant_part,
    matching::{SEARCH_WORDS_MAX, all_words_mask},
    reading::{Contact, RecordKey, load_contacts, load_contacts_of},
};
use self::{
    entry::{Class, Head, Text, hash_number},
    matching::ContactSearch,
    reading::{Fill, Reload},
};
use super::blocks::Blocks;

/// After more changes than this, the index is filled anew, and screens don't wait for it. Each change
/// rewrites a block, while the fill goes through them in order.
const STALE_MAX: usize = 2_000;

/// The index. It is empty until [`Self::advance`] fills it.
#[derive(Default)]
pub struct ContactIndex {
    blocks: Blocks,
    hasher: RandomState,
    /// The last record that the fill has read.
    after: Option<RecordPath>,
    is_filled: bool,
    /// How many steps the fill has taken.
    steps: usize,
    /// The records that have changed since they were read.
    stale: Vec<RecordPath>,
}

impl ContactIndex {
    /// Reads some of the records that are new or have changed. Returns whether none is left. If this
    /// fails or is cancelled, nothing is lost.
    ///
    /// # Errors
    /// If the engine can't read the records, for example because the node is locked.
    pub async fn advance(
        &mut self,
        system: &dyn System,
        changes: &Changes,
    ) -> Result<bool, Failure> {
        match changes.take_record_changes(RecordReader::Contacts) {
            Some(changed) => self.stale.extend(changed.into_iter().filter_map(record_of)),
            None => *self = Self::default(),
        }
        if self.stale.len() > STALE_MAX {
            *self = Self::default();
        }

        let hasher = self.hasher.clone();
        if !self.stale.is_empty() {
            let start = self.stale.len().saturating_sub(Reload::RECORDS_MAX);
            let records = self.stale[start..].to_vec();
            let answer = system.run_erased(Reload { hasher, records }.into_any());
            let ((entries, count), _): ((_, usize), _) = downcast_answer(answer.await?)?;
            self.blocks.apply(entries);
            self.stale.drain(start..start + count);
        } else if !self.is_filled {
            let after = self.after.clone();
            let answer = system.run_erased(Fill { hasher, after }.into_any());
            let ((entries, after), _): ((_, Option<RecordPath>), _) =
                downcast_answer(answer.await?)?;
            self.blocks.apply(entries);
            self.is_filled = after.is_none();
            self.after = after;
            self.steps += 1;
        }
        Ok(self.is_filled && self.stale.is_empty())
    }

    /// About how many records it has read, while it is being filled. Afterwards it is `None`.
    #[must_use]
    pub const fn filled_so_far(&self) -> Option<usize> {
        if self.is_filled {
            None
        } else {
            Some(self.steps * Fill::RECORDS)
        }
    }

    /// The memory that its entries take.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        self.blocks.size_bytes()
    }

    /// Returns the keys of the customers whose contacts match at least one of these words, sorted.
    /// Each comes with a mask in which bit `i` is set if word `i` matched.
    #[must_use]
    pub fn search_customers(&self, words: &[String]) -> Vec<(u64, u32)> {
        let search = ContactSearch::new(words);
        let mut found = Vec::new();
        self.blocks.scan(
            |head| Head::decode(head).class == Class::CustomersContact,
            |_, head, text| match search.match_mask(Text::decode(text).fields) {
                0 => {}
                mask => found.push((Head::decode(head).customer, mask)),
            },
        );

        found.sort_unstable();
        found.dedup_by(|(customer, mask), (first, all_masks)| {
            let is_same = customer == first;
            if is_same {
                *all_masks |= *mask;
            }
            is_same
        });
        found
    }

    /// Returns how many contacts that are linked to no customer have all these words, and a page of
    /// them by name.
    #[must_use]
    pub fn search_unlinked(
        &self,
        words: &[String],
        skip: usize,
        limit: usize,
    ) -> (usize, Vec<RecordKey>) {
        let is_unlinked = |head: &[u8]| Head::decode(head).class == Class::UnlinkedContact;
        if words.is_empty() && limit == 0 {
            let unlinked = self.blocks.heads().filter(|(_, head)| is_unlinked(head));
            return (unlinked.count(), Vec::new());
        }

        let search = ContactSearch::new(words);
        let mut total = 0;
        // The first by name, of which the last is on top.
        let mut first = BinaryHeap::<(Vec<u8>, u64)>::new();
        self.blocks.scan(is_unlinked, |key, _, text| {
            let Text { name, fields, .. } = Text::decode(text);
            if search.match_mask(fields) != all_words_mask(words) {
                return;
            }

            total += 1;
            if first.len() < skip + limit {
                first.push((name.to_vec(), key));
            } else if let Some(mut last) = first.peek_mut()
                && name < &last.0[..]
            {
                *last = (name.to_vec(), key);
            }
        });

        let page = first.into_sorted_vec().into_iter().skip(skip);
        (
            total,
            page.map(|(_, key)| RecordKey::contact(key)).collect(),
        )
    }

    /// The contacts that may carry one of these customer numbers, or one with the same
    /// [`significant_part`].
    #[must_use]
    pub fn contacts_with_numbers(&self, numbers: &[String]) -> Vec<RecordKey> {
        self.with_numbers(numbers, |class| class != Class::UnlinkedRecord)
    }

    /// The same for the records of any kind that are linked to nobody.
    #[must_use]
    pub fn unlinked_with_numbers(&self, numbers: &[String]) -> Vec<RecordKey> {
        self.with_numbers(numbers, |class| {
            matches!(class, Class::UnlinkedContact | Class::UnlinkedRecord)
        })
    }

    fn with_numbers(&self, numbers: &[String], has_class: fn(Class) -> bool) -> Vec<RecordKey> {
        let hashes = numbers.iter().map(|it| hash_number(&self.hasher, it));
        let hashes: HashSet<u32> = hashes.collect();
        // Most look-ups have one number, and a million comparisons are quicker than a million hashes.
        let range = hashes.iter().min().zip(hashes.iter().max());
        let is_wanted = |head: &[u8]| {
            let Head { class, number, .. } = Head::decode(head);
            range.is_some_and(|(min, max)| (*min..=*max).contains(&number))
                && has_class(class)
                && hashes.contains(&number)
        };

        let mut found = Vec::new();
        self.blocks.scan(is_wanted, |key, _, text| {
            found.push(RecordKey::new(Text::decode(text).kind, key));
        });
        found
    }
}

/// The record of a change. The index has no gifts.
fn record_of(change: RecordChange) -> Option<RecordPath> {
    match change {
        RecordChange::Record(record) => Some(record),
        RecordChange::Gift(..) => None,
    }
}
