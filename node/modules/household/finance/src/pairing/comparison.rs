//! Compares two statements: which payments pair, and whether that shows one account.
//!
//! They are of one account if they name the same or share a bank's id, or if they share several
//! payments and everything on their shared days pairs. If only some payments pair, or equal amounts
//! a few days apart stay unpaired, there is a doubt. Otherwise they have nothing to do with each
//! other.

use std::{
    collections::{BTreeSet, HashMap},
    ops::RangeInclusive,
};

use allod_text::time_text::{add_days, days_between};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::statement::{Entry, NEAR_DAYS, Statement};
use crate::coverage::name_pattern;

/// The most payments of one amount and day, or of one id, that a payment is compared with.
const COMPARED_MAX: usize = 64;
/// Two accounts may share one payment by chance.
const SEVERAL: usize = 2;
/// So many pairs outweigh a few payments that a bank had not booked yet.
const MANY: usize = 5;

/// Why two payments pair, from the best reason to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Evidence {
    /// The person has said so.
    Answer,
    /// Their readers know them by the same identity.
    Identity,
    BankId,
    /// They have the same day, amount, currency and payee.
    Likeness,
    /// They have the same amount, currency and payee, and are a few days apart.
    NearDay,
    /// Only their amount and currency are the same, and they are at most a few days apart.
    Amount,
}

/// Two payments, by their positions in their statements.
#[derive(Clone, Copy)]
pub(super) struct Pair {
    pub(super) new: usize,
    pub(super) old: usize,
    pub(super) evidence: Evidence,
}

impl Pair {
    /// Whether the two are one payment if they are of one account.
    pub(super) fn is_exact(self) -> bool {
        self.evidence <= Evidence::Likeness
    }
}

/// What two statements have in common. The verdicts hold after [`Self::weigh`].
pub(super) struct Comparison<'s> {
    new: &'s Statement,
    old: &'s Statement,
    pub(super) pairs: Vec<Pair>,
    pub(super) is_same_account: bool,
    /// Whether several payments pair, and they are most of those on the shared days.
    pub(super) is_covering: bool,
    /// Whether the pairs that are not exact are worth a question.
    has_near_doubt: bool,
}

impl<'s> Comparison<'s> {
    /// Pairs the payments of two statements, except the old ones that are `taken`.
    pub(super) fn new(new: &'s Statement, old: &'s Statement, taken: &[bool]) -> Self {
        let mut pairs = Vec::new();
        let reach =
            add_days(old.first_day(), -NEAR_DAYS - 1)..=add_days(old.last_day(), NEAR_DAYS + 1);
        let candidates = new.positions_in(&reach);
        if !candidates.is_empty() && new.names_account_of(old) != Some(false) {
            let pairing = Pairing {
                new,
                old,
                unpaired_new: candidates.collect(),
                unpaired_old: taken.iter().positions(|is_taken| !is_taken).collect(),
                pairs,
            };
            pairs = pairing.run();
        }

        Self {
            new,
            old,
            pairs,
            is_same_account: false,
            is_covering: false,
            has_near_doubt: false,
        }
    }

    /// Orders comparisons by how much speaks for one account.
    pub(super) fn strength(&self) -> (usize, usize, usize) {
        let count_up_to = |worst| {
            self.pairs
                .iter()
                .filter(|pair| pair.evidence <= worst)
                .count()
        };
        (
            self.pairs.len(),
            count_up_to(Evidence::Answer),
            count_up_to(Evidence::Identity),
        )
    }

    /// Removes and returns the pairs whose new payment `is_paired` already, and marks the others.
    pub(super) fn give_up(&mut self, is_paired: &mut [bool]) -> Vec<Pair> {
        let is_lost = |pair: &mut Pair| std::mem::replace(&mut is_paired[pair.new], true);
        self.pairs.extract_if(.., is_lost).collect()
    }

    /// Decides what the pairs show. `is_paired` marks the new payments that have a partner in any
    /// statement.
    pub(super) fn weigh(&mut self, is_paired: &[bool]) {
        let shared = self.shared_days();
        let larger_count = usize::max(
            self.new.positions_in(&shared).len(),
            self.old.positions_in(&shared).len(),
        );
        self.is_covering = self.pairs.len() >= SEVERAL && self.pairs.len() * 2 > larger_count;

        self.has_near_doubt = self.keep_telling_near_pairs();
        self.is_same_account = self.shows_same_account(is_paired);
    }

    pub(super) fn certain_pairs(&self) -> impl Iterator<Item = Pair> {
        let pairs = self.pairs.iter().copied();
        pairs.filter(|pair| self.is_same_account && pair.is_exact())
    }

    pub(super) fn doubtful_pairs(&self) -> impl Iterator<Item = Pair> {
        self.pairs.iter().copied().filter(|pair| {
            if pair.is_exact() {
                !self.is_same_account
            } else {
                self.has_near_doubt
            }
        })
    }

    /// Whether the two stored statements share more days than those of one account do.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let ours = self.shared_days();
        let theirs = other.shared_days();
        let first = Date::max(*ours.start(), *theirs.start());
        let last = Date::min(*ours.end(), *theirs.end());
        days_between(first, last) > NEAR_DAYS
    }

    fn shared_days(&self) -> RangeInclusive<Date> {
        let first = Date::max(self.new.first_day(), self.old.first_day());
        let last = Date::min(self.new.last_day(), self.old.last_day());
        first..=last
    }

    fn entries_of(&self, pair: Pair) -> (&'s Entry, &'s Entry) {
        (&self.new.entries[pair.new], &self.old.entries[pair.old])
    }

    fn has_similar_name(&self) -> bool {
        name_pattern(self.new.file()) == name_pattern(self.old.file())
    }

    /// Drops the near pairs that lie outside the shared days, since the next statement may well have
    /// the same coffee again. They stay if the others are as many days apart, as with two formats
    /// that date payments differently. Returns whether the rest is worth a question.
    fn keep_telling_near_pairs(&mut self) -> bool {
        let shared = self.shared_days();
        let (mut kept, near): (Vec<Pair>, Vec<Pair>) =
            self.pairs.iter().partition(|pair| pair.is_exact());
        let (inside, outside): (Vec<Pair>, Vec<Pair>) = near.iter().partition(|pair| {
            let (new, old) = self.entries_of(**pair);
            shared.contains(&new.day) && shared.contains(&old.day)
        });

        // Short statements may share no day at all.
        let shorter_count = usize::min(self.new.entries.len(), self.old.entries.len());
        let is_near_day = |pair: &Pair| pair.evidence == Evidence::NearDay;
        let is_all_near = near.iter().filter(|pair| is_near_day(pair)).count() == shorter_count;
        if is_all_near && !self.has_similar_name() {
            return true;
        }

        let shift = |pair: &Pair| {
            let (new, old) = self.entries_of(*pair);
            days_between(old.day, new.day)
        };
        let shifts: BTreeSet<i64> = inside.iter().map(shift).collect();
        let is_named = self.new.names_account_of(self.old) == Some(true);
        let is_telling = inside.iter().any(|pair| {
            let (new, old) = self.entries_of(*pair);
            is_near_day(pair) || self.is_covering || (is_named && !new.has_other_bank_id_than(old))
        });

        if is_telling {
            kept.extend(
                outside
                    .into_iter()
                    .filter(|pair| shifts.contains(&shift(pair))),
            );
            kept.extend(inside);
        }
        self.pairs = kept;
        is_telling
    }

    fn shows_same_account(&self, is_paired: &[bool]) -> bool {
        let has = |evidence| self.pairs.iter().any(|pair| pair.evidence == evidence);
        let shares_bank_id = self.pairs.iter().any(|pair| {
            let (new, old) = self.entries_of(*pair);
            pair.is_exact() && !new.bank_id().is_empty() && new.bank_id() == old.bank_id()
        });
        if has(Evidence::Answer)
            || shares_bank_id
            || self.new.names_account_of(self.old) == Some(true)
        {
            return true;
        }

        let mut is_new_exact = is_paired.to_vec();
        let mut is_old_exact = self.old.no_marks();
        for pair in &self.pairs {
            is_new_exact[pair.new] = pair.is_exact();
            is_old_exact[pair.old] = pair.is_exact();
        }
        let exact_count = self.pairs.iter().filter(|pair| pair.is_exact()).count();
        let is_continued = continues(self.new, self.old) || continues(self.old, self.new);
        let is_lenient = is_continued || exact_count >= MANY;
        let is_old_complete = self.is_complete(self.old, self.new, &is_old_exact, is_lenient);
        let is_new_complete = self.is_complete(self.new, self.old, &is_new_exact, is_lenient);

        // The same file may have payments that the person has removed.
        let is_known = has(Evidence::Identity);
        let is_same_file = is_known && self.new.file() == self.old.file();
        let is_enough =
            exact_count >= SEVERAL || (is_known && (is_continued || self.has_similar_name()));
        is_old_complete && (is_same_file || (is_new_complete && is_enough))
    }

    /// Whether all that `one` has on the shared days pairs. If it `is_lenient`, `other` may lack part
    /// of its first day, and what was not yet booked on its last days.
    fn is_complete(
        &self,
        one: &Statement,
        other: &Statement,
        is_exact: &[bool],
        is_lenient: bool,
    ) -> bool {
        let is_cut_off = |day: Date| {
            let is_at_start = day == other.first_day() && one.first_day() < day;
            let is_at_end = days_between(day, other.last_day()) <= NEAR_DAYS
                && one.last_day() >= other.last_day();
            is_lenient && (is_at_start || is_at_end)
        };
        one.positions_in(&self.shared_days())
            .all(|position| is_exact[position] || is_cut_off(one.entries[position].day))
    }
}

/// Whether `later` begins within the last days of `earlier`, and goes on after them.
fn continues(later: &Statement, earlier: &Statement) -> bool {
    later.first_day() >= earlier.first_day()
        && later.last_day() > earlier.last_day()
        && days_between(later.first_day(), earlier.last_day()) <= NEAR_DAYS
        && (later.first_day() > earlier.first_day()
            || earlier.days().start() == earlier.days().end())
}

/// Pairs payments one to one, by the best evidence first.
struct Pairing<'s> {
    new: &'s Statement,
    old: &'s Statement,
    unpaired_new: Vec<usize>,
    unpaired_old: BTreeSet<usize>,
    pairs: Vec<Pair>,
}

impl<'s> Pairing<'s> {
    fn run(mut self) -> Vec<Pair> {
        self.pair_by_key(Evidence::Answer, Entry::identity, Entry::other_identity);
        self.pair_by_key(Evidence::BankId, Entry::bank_id, Entry::bank_id);
        self.pair_by_key(Evidence::Identity, Entry::identity, Entry::identity);

        self.pairs.retain_mut(|pair| {
            let new = &self.new.entries[pair.new];
            let old = &self.old.entries[pair.old];
            if pair.evidence == Evidence::BankId && new.identity() == old.identity() {
                pair.evidence = Evidence::Identity;
            }
            // Only its reader knows whether another reference makes an equal row another payment.
            pair.evidence != Evidence::Identity || !new.has_other_bank_id_than(old)
        });

        let is_alike =
            |new: &Entry, old: &Entry| new.has_payee_of(old) && !new.has_other_bank_id_than(old);
        self.pair_by_amount(Evidence::Likeness, 0, is_alike);
        self.pair_by_amount(Evidence::NearDay, NEAR_DAYS, is_alike);
        self.pair_by_amount(Evidence::Amount, NEAR_DAYS, |_, _| true);
        self.pairs
    }

    /// Pairs the payments with equal keys that are not empty. Banks reuse ids, so the two must be
    /// near in time, and have the same amount or payee.
    fn pair_by_key(
        &mut self,
        evidence: Evidence,
        new_key: fn(&Entry) -> &str,
        old_key: fn(&Entry) -> &str,
    ) {
        let mut by_key: HashMap<&str, Vec<usize>> = HashMap::new();
        for &position in &self.unpaired_old {
            let key = old_key(&self.old.entries[position]);
            if !key.is_empty() {
                by_key.entry(key).or_default().push(position);
            }
        }

        let old = self.old;
        self.pair_each(evidence, |new| {
            let is_same = |position: &usize| {
                let old = &old.entries[*position];
                if evidence == Evidence::BankId && !new.has_lasting_id() {
                    return (new.day, new.amount) == (old.day, old.amount);
                }

                let is_near = days_between(old.day, new.day).abs() <= NEAR_DAYS + 1;
                (is_near || new.id == old.id) && (new.amount == old.amount || new.has_payee_of(old))
            };
            let positions = by_key.get_mut(new_key(new))?;
            let found = positions.iter().take(COMPARED_MAX).position(is_same)?;
            Some(positions.swap_remove(found))
        });
    }

    /// Pairs payments of equal amount and currency that are at most `days_max` apart, the nearest
    /// first.
    fn pair_by_amount(
        &mut self,
        evidence: Evidence,
        days_max: i64,
        fits: impl Fn(&Entry, &Entry) -> bool,
    ) {
        let old = self.old;
        let key_of = |position: &usize| {
            let entry = &old.entries[*position];
            (entry.amount, entry.day, *position)
        };
        let mut by_amount: BTreeSet<(Decimal, Date, usize)> =
            self.unpaired_old.iter().map(key_of).collect();

        self.pair_each(evidence, |new| {
            let earliest = (new.amount, add_days(new.day, -days_max), 0);
            let latest = (new.amount, add_days(new.day, days_max), usize::MAX);
            let is_candidate = |old: &Entry| {
                new.has_currency_of(old) && !new.is_across_wallet_from(old) && fits(new, old)
            };
            let found = *by_amount
                .range(earliest..=latest)
                .take(COMPARED_MAX)
                .filter(|(.., position)| is_candidate(&old.entries[*position]))
                .min_by_key(|(_, day, _)| days_between(*day, new.day).abs())?;
            by_amount.remove(&found);
            Some(found.2)
        });
    }

    fn pair_each(
        &mut self,
        evidence: Evidence,
        mut find_partner: impl FnMut(&'s Entry) -> Option<usize>,
    ) {
        for new in std::mem::take(&mut self.unpaired_new) {
            match find_partner(&self.new.entries[new]) {
                Some(old) => {
                    self.unpaired_old.remove(&old);
                    self.pairs.push(Pair { new, old, evidence });
                }
                None => self.unpaired_new.push(new),
            }
        }
    }
}
