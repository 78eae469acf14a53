//! Splits the payments to one payee into series that each keep a rhythm.
//!
//! A series is followed backwards from its latest payment. It is a contract if it looks automatic:
//! it keeps its day, and its price seldom changes. Only a bill may differ each time, and a price in
//! another currency a little.

use allod_api::Means;
use allod_text::{
    rhythm::Rhythm::{self, Months, Weeks},
    time_text::days_between,
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::{
    CARD, GROCERIES, INSURANCE, Payment, SERVICES, SHOPPING,
    payee::category::{OTHER, TRANSFERS},
};

/// Payments in these categories are never a contract, unless the person says so.
const NON_CONTRACT_CATEGORIES: [&str; 2] = ["cash", CARD];
/// In these categories a card is used at visits, however regular they are.
const VISIT_CATEGORIES: [&str; 5] = [GROCERIES, "restaurants", "care", "health", "travel"];
/// In these categories a bill depends on what was used.
const METERED_CATEGORIES: [&str; 2] = ["energy", "phone"];
/// In these categories a company sends bills, however they are paid.
const BILLED_CATEGORIES: [&str; 6] = ["energy", "phone", INSURANCE, "taxes", "loans", "education"];
/// In these categories a direct debit of a changing amount is a purchase or another policy, and no
/// bill.
const FIXED_PRICE_CATEGORIES: [&str; 5] = [GROCERIES, "restaurants", SHOPPING, "travel", INSURANCE];
/// Below this amount, a repeated price is a coffee or a loaf rather than a box of food or a yearly
/// fee.
const PRICE_MIN: u8 = 15;
/// A series is sought from the payments of this many days before the latest.
const SEARCH_DAYS: i64 = 400;
/// The search stops after this many long series that were not automatic, since the payee is then a
/// shop that the person often visits. This bounds the work.
const REJECTED_MAX: usize = 64;
/// Whether a series keeps its day is judged by this many of its latest payments, since the day can
/// be changed.
const JUDGED_PAYMENTS: usize = 8;
/// The days by which automatic payments may differ: a weekend with a holiday at each end.
const BOOKING_DAYS: i64 = 5;
/// An exchange rate and a bank's fee move a price by at most this much from one month to the next.
const DRIFT_PERCENT: i64 = 12;

/// Why a payee may have a contract.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    /// Only the pattern of its payments can show it.
    PaymentsOnly,
    /// The user marked it as a contract, so any rhythm will do.
    ConfirmedByUser,
}

/// A payment while it is sorted into a series.
struct Candidate<'p> {
    position: usize,
    payment: &'p Payment,
    /// Days since the first payment.
    day: i64,
    is_assigned: bool,
}

/// Payments of one contract, oldest first. There is at least one.
pub(super) struct Series<'p> {
    pub(super) rhythm: Rhythm,
    /// The positions of its payments in the list of all payments.
    pub(super) positions: Vec<usize>,
    payments: Vec<&'p Payment>,
    /// The calendar months in which nothing is ever paid.
    paused_months: Vec<i8>,
}

/// Returns the series among the payments at these `positions`, including those that ended. The
/// payments are sorted by day.
pub(super) fn find<'p>(
    payments: &'p [Payment],
    positions: &[usize],
    evidence: Evidence,
) -> Vec<Series<'p>> {
    let is_confirmed = evidence == Evidence::ConfirmedByUser;
    let mut candidates: Vec<Candidate<'p>> = positions
        .iter()
        .map(|&position| Candidate {
            position,
            payment: &payments[position],
            day: days_between(payments[positions[0]].day, payments[position].day),
            is_assigned: false,
        })
        .collect();
    let Some(&Candidate {
        day: newest_day,
        payment: newest,
        ..
    }) = candidates.last()
    else {
        return Vec::new();
    };

    let mut found = Vec::new();
    let mut rejected = 0;
    for last in (1..candidates.len()).rev() {
        let candidate = &candidates[last];
        if newest_day - candidate.day > SEARCH_DAYS || rejected > REJECTED_MAX {
            break;
        }
        if candidate.is_assigned || !(is_confirmed || may_be_contract(candidate.payment)) {
            continue;
        }

        if let Some((chain, series)) = longest_series(&candidates, last, &mut rejected) {
            for index in chain {
                candidates[index].is_assigned = true;
            }
            found.push(series);
        }
    }

    // The person marked the payee as a contract, so it gets one even if no running series was
    // found.
    if is_confirmed
        && !found
            .iter()
            .any(|series| series.next_due_day() > newest.day)
    {
        found.extend(series_with_nearest_rhythm(&candidates));
    }
    found
}

/// Tries each rhythm, and returns the longest automatic series that ends at `last`, with its
/// indexes in `candidates`. Adds the long series that are not automatic to `rejected`.
fn longest_series<'p>(
    candidates: &[Candidate<'p>],
    last: usize,
    rejected: &mut usize,
) -> Option<(Vec<usize>, Series<'p>)> {
    let mut best = None;
    let mut best_length = 1;
    for rhythm in Rhythm::CANDIDATES {
        let chain = follow_rhythm(candidates, last, rhythm);
        if chain.len() <= best_length {
            continue;
        }

        let series = Series::new(rhythm, candidates, &chain);
        if series.looks_automatic(candidates, &chain) {
            best_length = chain.len();
            best = Some((chain, series));
        } else if chain.len() > JUDGED_PAYMENTS {
            *rejected += 1;
        }
    }
    best
}

/// All payments as one series, with the rhythm that is nearest to their usual interval.
fn series_with_nearest_rhythm<'p>(candidates: &[Candidate<'p>]) -> Option<Series<'p>> {
    let gaps = candidates
        .windows(2)
        .rev()
        .map(|pair| pair[1].day - pair[0].day);
    let mut gaps: Vec<i64> = gaps.filter(|gap| *gap > 0).take(JUDGED_PAYMENTS).collect();
    gaps.sort_unstable();
    let median = *gaps.get(gaps.len() / 2)?;
    let rhythm = Rhythm::nearest(median);

    let (positions, payments) = candidates
        .iter()
        .map(|candidate| (candidate.position, candidate.payment))
        .unzip();
    Some(Series {
        rhythm,
        positions,
        payments,
        paused_months: Vec::new(),
    })
}

/// Whether a payment is a direct debit, a rent or a standing order to a firm.
fn is_standing_payment(payment: &Payment) -> bool {
    matches!(payment.means, Some(Means::DirectDebit | Means::Rent))
}

/// Whether a payment probably settles a bill, judging by how it was paid or by its category.
fn is_bill(payment: &Payment) -> bool {
    is_standing_payment(payment) || BILLED_CATEGORIES.contains(&payment.category)
}

/// Whether a payment can belong to a contract whose amount differs each time, as a phone bill does.
fn may_vary_in_amount(payment: &Payment) -> bool {
    let is_debit = payment.means == Some(Means::DirectDebit);
    METERED_CATEGORIES.contains(&payment.category)
        || (is_debit && !FIXED_PRICE_CATEGORIES.contains(&payment.category))
}

/// Whether a payment may have been made by card in a shop. An unknown means is taken for a card.
fn is_by_card(payment: &Payment) -> bool {
    matches!(payment.means, Some(Means::Card | Means::Unknown))
}

/// Whether a payment can belong to a contract. Cash, card repayments and visits paid by card can't.
/// Groceries from [`PRICE_MIN`] up can, since they may be a subscription to a food box.
fn may_be_contract(payment: &Payment) -> bool {
    let is_food_box = payment.category == GROCERIES && payment.amount >= PRICE_MIN.into();
    let is_visit =
        VISIT_CATEGORIES.contains(&payment.category) && is_by_card(payment) && !is_food_box;
    !is_visit && !NON_CONTRACT_CATEGORIES.contains(&payment.category)
}

/// Whether the larger amount exceeds the smaller by at most `percent`.
pub fn is_within_percent(a: Decimal, b: Decimal, percent: i64) -> bool {
    a == b || a.max(b) <= a.min(b) * Decimal::new(100 + percent, 2)
}

/// Collects the payments that precede the one at `last` at the intervals of `rhythm`, and returns
/// their indexes in `candidates`, oldest first and with `last` at the end. A few payments may be
/// skipped, which is called a pause.
fn follow_rhythm(candidates: &[Candidate<'_>], last: usize, rhythm: Rhythm) -> Vec<usize> {
    let mut chain = vec![last];
    let mut length_at_last_pause = None;
    let mut current = last;
    loop {
        // Pauses that follow each other closely are a slower rhythm.
        let may_pause = length_at_last_pause.is_none_or(|length| chain.len() >= length + 4);
        let intervals_max = if may_pause {
            1 + rhythm.skipped_payments_max()
        } else {
            1
        };
        let previous = (1..=intervals_max).find_map(|intervals| {
            Some((
                intervals,
                find_previous(candidates, current, rhythm, intervals)?,
            ))
        });
        let Some((intervals, earlier)) = previous else {
            break;
        };

        if intervals > 1 {
            length_at_last_pause = Some(chain.len());
        }
        chain.push(earlier);
        current = earlier;
    }

    chain.reverse();
    chain
}

/// Finds the payment that precedes the one at `index` in a series: the unassigned one that lies
/// `intervals` earlier and has the nearest amount. Returns its index in `candidates`, or `None` if
/// there is none or its amount is too different to belong to the same contract.
fn find_previous(
    candidates: &[Candidate<'_>],
    index: usize,
    rhythm: Rhythm,
    intervals: i64,
) -> Option<usize> {
    let later = &candidates[index];
    let amount = later.payment.amount;
    let due = later.day - rhythm.days(intervals);

    let (earlier_index, earlier) = near_day(candidates, due, rhythm)
        .filter(|(_, candidate)| !candidate.is_assigned)
        .min_by_key(|(_, candidate)| {
            let amount_distance = (candidate.payment.amount - amount).abs();
            (amount_distance, (candidate.day - due).abs())
        })?;
    let former_amount = earlier.payment.amount;
    if former_amount == amount {
        return Some(earlier_index);
    }

    let is_similar = if may_vary_in_amount(later.payment) {
        rhythm == Months(1) || is_within_percent(former_amount, amount, 200)
    } else if is_bill(later.payment) {
        is_within_percent(former_amount, amount, 60)
    } else {
        // Among the purchases in a shop, some amount near the price is always found.
        let is_adjacent_or_punctual = index - earlier_index == 1 || (earlier.day - due).abs() <= 2;
        is_within_percent(former_amount, amount, 50) && is_adjacent_or_punctual
    };
    if !is_similar {
        return None;
    }

    // If the former price is still paid, it belongs to another contract.
    let is_still_paid = near_day(candidates, later.day, rhythm)
        .any(|(_, other)| other.payment.amount == former_amount);
    if is_still_paid {
        None
    } else {
        Some(earlier_index)
    }
}

/// The candidates within the rhythm's tolerance of `day`, with their indexes.
fn near_day<'c, 'p>(
    candidates: &'c [Candidate<'p>],
    day: i64,
    rhythm: Rhythm,
) -> impl Iterator<Item = (usize, &'c Candidate<'p>)> {
    let tolerance = rhythm.tolerance_days();
    let first = candidates.partition_point(|candidate| candidate.day < day - tolerance);
    candidates
        .iter()
        .enumerate()
        .skip(first)
        .take_while(move |(_, candidate)| candidate.day <= day + tolerance)
}

impl<'p> Series<'p> {
    /// Makes a series of the candidates at the indexes in `chain`. A monthly rhythm becomes four
    /// weeks if that fits the days clearly better.
    fn new(rhythm: Rhythm, candidates: &[Candidate<'p>], chain: &[usize]) -> Self {
        let (positions, payments) = chain
            .iter()
            .map(|index| (candidates[*index].position, candidates[*index].payment))
            .unzip();
        let mut series = Self {
            rhythm,
            positions,
            payments,
            paused_months: Vec::new(),
        };

        // Payments every four weeks drift through the month, and monthly ones through the week.
        if rhythm == Months(1) && series.spread_days(Weeks(4)) + 2 < series.spread_days(rhythm) {
            series.rhythm = Weeks(4);
        } else if rhythm == Months(1) {
            series.paused_months = series.months_never_paid();
        }
        series
    }

    /// Takes the payments at these `positions` for a series. There must be at least one.
    pub(super) fn assume(payments: &'p [Payment], positions: &[usize], rhythm: Rhythm) -> Self {
        Self {
            rhythm,
            positions: positions.to_vec(),
            payments: positions.iter().map(|index| &payments[*index]).collect(),
            paused_months: Vec::new(),
        }
    }

    /// Expects a tax that was paid from January to October again in January. France collects its
    /// local taxes in these ten instalments, and one year of statements does not show the pause.
    pub(super) fn pause_after_tax_year(&mut self) {
        let months = self.payments.iter().map(|payment| payment.day.month());
        if self.last().category == "taxes" && months.eq(1..=10) {
            self.paused_months = vec![11, 12];
        }
    }

    /// The calendar months (1 to 12) in which a monthly series skipped its payment every year. A
    /// month must have been skipped twice, or once if the payments are bills.
    fn months_never_paid(&self) -> Vec<i8> {
        // Months are counted from the first payment, and `skips` is indexed by that count
        // modulo 12.
        let mut skips = [0; 12];
        let mut last_month = 0;
        for pair in self.payments.windows(2) {
            let intervals =
                usize::try_from(self.rhythm.intervals_between(pair[0].day, pair[1].day))
                    .unwrap_or(1);
            for skipped in last_month + 1..last_month + intervals {
                skips[skipped % 12] += 1;
            }
            last_month += intervals;
        }

        let occurrences_min = if is_bill(self.last()) { 1 } else { 2 };
        let mut months = Vec::new();
        for (month, skip_count) in skips.into_iter().enumerate() {
            let occurrences = (month..=last_month).step_by(12).count();
            if skip_count == occurrences && occurrences >= occurrences_min {
                // Count back from the last payment, since the next one is counted on from it.
                let day = self
                    .rhythm
                    .add_intervals(self.last().day, month as i64 - last_month as i64);
                months.push(day.month());
            }
        }
        months
    }

    /// How many days the latest [`JUDGED_PAYMENTS`] payments scatter around the due days of
    /// `rhythm`.
    fn spread_days(&self, rhythm: Rhythm) -> i64 {
        let latest = self.payments.iter().tail(JUDGED_PAYMENTS);
        let days: Vec<Date> = latest.map(|payment| payment.day).collect();
        rhythm.spread_days(&days)
    }

    fn amounts(&self) -> impl Iterator<Item = Decimal> {
        self.payments.iter().map(|payment| payment.amount)
    }

    /// Whether the price seldom changes.
    fn has_steady_price(&self) -> bool {
        let last = self.last();
        let length = self.payments.len();
        let mut pairs = self.amounts().tuple_windows();
        if self.rhythm == Months(12) && (is_bill(last) || last.category == SERVICES) {
            return pairs.all(|(a, b)| is_within_percent(a, b, 25));
        }

        // A price in a foreign currency varies with the exchange rate.
        let may_be_foreign = last.means == Some(Means::Online) || last.category == SERVICES;
        let tolerance_percent = if may_be_foreign && self.rhythm == Months(1) && length > 4 {
            4
        } else {
            0
        };
        let changes = pairs
            .filter(|(a, b)| !is_within_percent(*a, *b, tolerance_percent))
            .count();

        // The price may change about once a year, or once in six payments if that is more.
        let years = (length + 2).div_ceil(usize::from(self.rhythm.per_year()).max(3));
        // Two equal purchases in a row are chance, and three are not.
        let changes_max = if is_bill(last) {
            (length - 1) / 2
        } else {
            (length - 1) / 3
        };
        changes <= years.max(length / 6).min(changes_max)
    }

    /// Whether it is a monthly charge to a card that differs a little most months, as a price in
    /// another currency does.
    fn has_drifting_price(&self) -> bool {
        let last = self.last();
        let length = self.payments.len();
        let length_min = match last.category {
            SERVICES | "leisure" => 4,
            // Somebody who visits an unknown shop does not keep one day for so long.
            OTHER => JUDGED_PAYMENTS,
            _ => return false,
        };
        let is_charged_to_card = is_by_card(last) || last.means == Some(Means::Online);
        if self.rhythm != Months(1) || length < length_min || !is_charged_to_card {
            return false;
        }

        let count_changes = |percent| {
            self.amounts()
                .tuple_windows()
                .filter(|(a, b)| !is_within_percent(*a, *b, percent))
                .count()
        };
        2 * count_changes(0) >= length && count_changes(DRIFT_PERCENT) <= length / 6
    }

    /// Whether its amount differs from one payment to the next, so that a higher one is no rise.
    pub(super) fn has_varying_price(&self) -> bool {
        !self.has_steady_price() || self.has_drifting_price()
    }

    /// Whether these payments look automatic. `chain` has their indexes in `candidates`, which are
    /// all payments to the payee.
    fn looks_automatic(&self, candidates: &[Candidate<'_>], chain: &[usize]) -> bool {
        let last = self.last();
        let length = chain.len();
        let due_count = self
            .rhythm
            .intervals_between(self.payments[0].day, last.day)
            + 1;
        // More than three quarters of the payments that were due must have been made.
        let has_most_due_payments = 4 * length as i64 > 3 * due_count;
        if length < self.length_min() || !self.is_punctual() || !has_most_due_payments {
            return false;
        }

        // These are the payments to the payee during the series that belong to no series.
        let others: Vec<&Payment> = (chain[0]..chain[length - 1])
            .filter(|index| !candidates[*index].is_assigned && chain.binary_search(index).is_err())
            .map(|index| candidates[index].payment)
            .collect();
        if self.has_drifting_price() && others.len() <= length / 6 {
            return true;
        }
        // Only a monthly or slower bill may change its amount often, and only if the payee gets few
        // other payments.
        if !self.has_steady_price() {
            let others_max = if METERED_CATEGORIES.contains(&last.category) {
                length
            } else {
                length / 3
            };
            return may_vary_in_amount(last)
                && matches!(self.rhythm, Months(_))
                && others.len() <= others_max;
        }
        if self.may_be_coincidence(candidates, others.len()) {
            return false;
        }

        // Among many payments of one amount, some always keep a rhythm. But two lines of one
        // supplier may cost the same.
        let alike_max = if is_bill(last) && self.rhythm == Months(1) {
            2 * length
        } else {
            length / 4
        };
        let alike = others
            .iter()
            .filter(|other| self.amounts().contains(&other.amount));
        alike.count() <= alike_max
    }

    /// The fewest payments that can show a contract of this rhythm and category.
    fn length_min(&self) -> usize {
        let last = self.last();
        match self.rhythm {
            _ if last.category == GROCERIES && is_by_card(last) => 6,
            Weeks(1 | 2) if is_bill(last) => 4,
            Weeks(1 | 2) => 6,
            Months(12) => 2,
            Months(6) => 3,
            _ if self.has_steady_price() => 3,
            _ => 4,
        }
    }

    /// Whether the payments are close enough to their due days.
    fn is_punctual(&self) -> bool {
        let last = self.last();
        let spread = self.spread_days(self.rhythm);
        match self.rhythm {
            Months(_) if is_standing_payment(last) && self.has_steady_price() => true,
            Months(_) if is_bill(last) => spread <= 2 * self.rhythm.tolerance_days(),
            // A person makes a transfer by hand, and less punctually.
            Months(1) if last.means == Some(Means::Transfer) && self.payments.len() > 4 => {
                spread <= 2 * BOOKING_DAYS
            }
            // Weekly payments fall on the same day of the week, so they are booked equally fast.
            Weeks(_) if !is_bill(last) => spread < BOOKING_DAYS - 1,
            _ => spread <= BOOKING_DAYS,
        }
    }

    /// Whether a series with a steady price may have arisen by chance, given the number of other
    /// payments to the payee during it.
    fn may_be_coincidence(&self, candidates: &[Candidate<'_>], other_count: usize) -> bool {
        let last = self.last();
        let length = self.payments.len();
        let is_billed = BILLED_CATEGORIES.contains(&last.category);

        if self.rhythm == Months(12) {
            // A present to somebody comes each year too, and a small fee may come twice by chance.
            let is_present = last.category == TRANSFERS;
            let is_small = last.amount < PRICE_MIN.into() && !is_billed;
            return is_present
                || is_small
                || (other_count > 3 && !self.has_distinct_price(candidates));
        }
        if is_billed || length >= JUDGED_PAYMENTS || other_count == 0 {
            return false;
        }

        // A short series among purchases needs one price, at which little else was ever bought.
        if !self.amounts().all_equal() {
            return length < 6;
        }
        let at_same_price = candidates
            .iter()
            .filter(|candidate| !candidate.is_assigned && candidate.payment.amount == last.amount);
        at_same_price.count() > length + length / 4
    }

    /// Whether payments a year apart stand out among many others to the payee: by their amount and
    /// their exact day, or as a policy that is far more expensive than all that is paid each month.
    fn has_distinct_price(&self, candidates: &[Candidate<'_>]) -> bool {
        let last = self.last();
        let is_billed = BILLED_CATEGORIES.contains(&last.category);
        let count_within = |percent| {
            candidates
                .iter()
                .filter(|candidate| {
                    is_within_percent(candidate.payment.amount, last.amount, percent)
                })
                .count()
        };

        if !self.amounts().all_equal() {
            return is_billed && count_within(25) <= 6;
        }
        if !is_billed && is_by_card(last) && last.category == OTHER {
            return false;
        }

        let is_on_exact_day =
            !VISIT_CATEGORIES.contains(&last.category) && self.spread_days(self.rhythm) <= 3;
        count_within(0) == self.payments.len() && (is_billed || is_on_exact_day)
    }

    pub(super) fn last(&self) -> &'p Payment {
        self.payments[self.payments.len() - 1]
    }

    /// The number of payments in a year, without the paused months.
    pub(super) fn per_year(&self) -> u8 {
        self.rhythm
            .per_year()
            .saturating_sub(self.paused_months.len() as u8)
    }

    /// The day on which the next payment is expected.
    pub(super) fn next_due_day(&self) -> Date {
        let after = |count| self.rhythm.add_intervals(self.last().day, count);
        (1..12)
            .map(after)
            .find(|day| !self.paused_months.contains(&day.month()))
            .unwrap_or(after(1))
    }

    /// Returns the current price and, if its last change was a rise, the former price with the
    /// first day of the new one.
    pub(super) fn price_and_rise(&self) -> (Decimal, Option<(Decimal, Date)>) {
        // A run is a stretch of consecutive payments of the same amount.
        let mut runs: Vec<&[&Payment]> = self
            .payments
            .chunk_by(|a, b| a.amount == b.amount)
            .collect();
        let amount = |run: &[&Payment]| run[0].amount;

        // A supplier settles the year with one payment that is far from the monthly price.
        if let [.., steady, outlier] = runs[..]
            && (steady.len() > 2
                && outlier.len() == 1
                && !is_within_percent(amount(steady), amount(outlier), 60))
        {
            runs.pop();
        }

        let Some((current, earlier)) = runs.split_last() else {
            return (self.last().amount, None);
        };

        let is_slow = self.rhythm.per_year() <= 2 && !may_vary_in_amount(self.last());
        let is_steady = self.has_steady_price();
        // The former price is that of the previous run if it was paid more than once, or if the
        // contract is paid rarely. Otherwise a single odd payment between two runs is passed over.
        let former = match earlier {
            [.., former]
                if former.len() > 1 || (is_steady && (is_slow || self.rhythm == Months(12))) =>
            {
                Some(former)
            }
            [.., former, _] if former.len() > 2 && current.len() > 1 => Some(former),
            _ => None,
        };

        // A bill that often differs has no new price until it has been paid twice.
        if (!is_steady && current.len() < 2) || self.has_drifting_price() {
            return (amount(current), None);
        }

        let rise = former
            .map(|run| amount(run))
            .filter(|former| *former < amount(current))
            .map(|former| (former, current[0].day));
        (amount(current), rise)
    }
}
