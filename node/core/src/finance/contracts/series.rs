//! Splits the payments to one payee into series that each keep a rhythm.
//!
//! A series is followed backwards from its latest payment. It counts if a machine could have made
//! it: it keeps its day, and its price changes seldom. Only a bill may differ each time.

use allod_formats::payee::{
    category::{OTHER, TRANSFERS},
    means::Means,
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::Rhythm::{self, Months, Weeks};
use crate::finance::{CARD, GROCERIES, INSURANCE, Payment, SERVICES, SHOPPING, days_between};

/// Payments in these categories are never a contract, unless the person says so.
const NEVER: [&str; 2] = ["cash", CARD];
/// In these categories a card is used at visits, however regular they are.
const VISITS: [&str; 5] = [GROCERIES, "restaurants", "care", "health", "travel"];
/// In these categories a bill depends on what was used.
const METERED: [&str; 2] = ["energy", "phone"];
/// In these categories a company sends bills, however they are paid.
const BILLED: [&str; 6] = ["energy", "phone", INSURANCE, "taxes", "loans", "education"];
/// In these categories a direct debit of a changing amount is a purchase or another policy, and no
/// bill.
const PRICED: [&str; 5] = [GROCERIES, "restaurants", SHOPPING, "travel", INSURANCE];
/// Below this amount, a repeated price is a coffee or a loaf rather than a box of food or a yearly
/// fee.
const PRICE_MIN: u8 = 15;
/// A series is sought from the payments of this many days before the latest.
const STARTS_DAYS: i64 = 400;
/// After this many long series that did not count, the payee is a habit. This bounds the work.
const REJECTED_MAX: usize = 64;
/// Whether a series keeps its day is judged by this many of its latest payments, since the day can
/// be changed.
const JUDGED: usize = 8;
/// The days by which a machine's payments may differ: a weekend with a holiday at each end.
const BOOKING_DAYS: i64 = 5;

/// A payment while it is sorted into a series.
struct Paid<'p> {
    position: usize,
    payment: &'p Payment,
    /// Days since the first payment.
    day: i64,
    is_taken: bool,
}

/// Payments of one contract, oldest first. There are at least two.
pub(super) struct Series<'p> {
    pub(super) rhythm: Rhythm,
    /// Where its payments are among all.
    pub(super) positions: Vec<usize>,
    payments: Vec<&'p Payment>,
    /// The calendar months in which nothing is ever paid.
    pauses: Vec<i8>,
}

/// Returns the series among the payments at these `positions`, ended ones too. The payments are
/// sorted by day. With `is_sure` the user said that there is a contract, so any rhythm will do.
pub(super) fn find<'p>(
    payments: &'p [Payment],
    positions: &[usize],
    is_sure: bool,
) -> Vec<Series<'p>> {
    let day = |position: usize| days_between(payments[positions[0]].day, payments[position].day);
    let paid = |&position| Paid {
        position,
        payment: &payments[position],
        day: day(position),
        is_taken: false,
    };
    let mut all: Vec<Paid<'p>> = positions.iter().map(paid).collect();
    let mut found = Vec::new();
    let mut rejected = 0;

    for last in (1..all.len()).rev() {
        if all[all.len() - 1].day - all[last].day > STARTS_DAYS || rejected > REJECTED_MAX {
            break;
        }
        if all[last].is_taken || !(is_sure || may_be_contract(all[last].payment)) {
            continue;
        }

        let mut best: Option<(Vec<usize>, Series<'p>)> = None;
        for rhythm in Rhythm::FOLLOWED {
            let chain = follow(&all, last, rhythm);
            if chain.len() <= best.as_ref().map_or(1, |(best, _)| best.len()) {
                continue;
            }
            let series = Series::new(rhythm, &all, &chain);
            if series.counts(&all, &chain) {
                best = Some((chain, series));
            } else if chain.len() > JUDGED {
                rejected += 1;
            }
        }

        if let Some((chain, series)) = best {
            chain.iter().for_each(|at| all[*at].is_taken = true);
            found.push(series);
        }
    }

    if is_sure
        && !found
            .iter()
            .any(|series| series.next() > all[all.len() - 1].payment.day)
    {
        found.extend(nearest(&all));
    }
    found
}

/// All payments as one series, with the rhythm that is nearest to their usual interval.
fn nearest<'p>(all: &[Paid<'p>]) -> Option<Series<'p>> {
    let gaps = all.windows(2).rev().map(|pair| pair[1].day - pair[0].day);
    let mut gaps: Vec<i64> = gaps.filter(|gap| *gap > 0).take(JUDGED).collect();
    gaps.sort_unstable();
    let usual = *gaps.get(gaps.len() / 2)?;
    let rhythm = Rhythm::FOLLOWED
        .into_iter()
        .min_by_key(|rhythm| (rhythm.days(1) - usual).abs())?;
    let (positions, payments) = all.iter().map(|paid| (paid.position, paid.payment)).unzip();
    Some(Series {
        rhythm,
        positions,
        payments,
        pauses: Vec::new(),
    })
}

fn is_ordered(payment: &Payment) -> bool {
    matches!(payment.means, Some(Means::DirectDebit | Means::Rent))
}

fn is_bill(payment: &Payment) -> bool {
    is_ordered(payment) || BILLED.contains(&payment.category)
}

fn may_vary(payment: &Payment) -> bool {
    let is_debit = payment.means == Some(Means::DirectDebit);
    METERED.contains(&payment.category) || (is_debit && !PRICED.contains(&payment.category))
}

fn is_by_card(payment: &Payment) -> bool {
    matches!(payment.means, Some(Means::Card | Means::Unknown))
}

fn may_be_contract(payment: &Payment) -> bool {
    let is_box = payment.category == GROCERIES && payment.amount >= PRICE_MIN.into();
    let is_visit = VISITS.contains(&payment.category) && is_by_card(payment) && !is_box;
    !is_visit && !NEVER.contains(&payment.category)
}

fn is_within(one: Decimal, other: Decimal, percent: i64) -> bool {
    one == other || one.max(other) <= one.min(other) * Decimal::new(100 + percent, 2)
}

/// Follows a rhythm backwards from one payment, and returns the indexes, oldest first.
fn follow(all: &[Paid<'_>], last: usize, rhythm: Rhythm) -> Vec<usize> {
    let mut chain = vec![last];
    let mut last_pause = None;
    let mut at = last;
    loop {
        let step = |count| before(all, at, rhythm, count).map(|earlier| (count, earlier));
        // Pauses that follow each other closely are a slower rhythm.
        let may_pause = last_pause.is_none_or(|then| chain.len() >= then + 4);
        let Some((count, earlier)) =
            (1..=1 + if may_pause { rhythm.pause_max() } else { 0 }).find_map(step)
        else {
            chain.reverse();
            return chain;
        };

        last_pause = if count > 1 {
            Some(chain.len())
        } else {
            last_pause
        };
        chain.push(earlier);
        at = earlier;
    }
}

/// The free payment that lies `count` intervals before another and has the nearest amount.
fn before(all: &[Paid<'_>], at: usize, rhythm: Rhythm, count: i64) -> Option<usize> {
    let later = &all[at];
    let slack = rhythm.slack();
    let around = |day: i64| {
        let first = all.partition_point(|paid| paid.day < day - slack);
        all.iter()
            .enumerate()
            .skip(first)
            .take_while(move |(_, paid)| paid.day <= day + slack)
    };
    let due = later.day - rhythm.days(count);
    let amount = later.payment.amount;
    let free = around(due).filter(|(_, paid)| !paid.is_taken);
    let (earlier, paid) = free
        .min_by_key(|(_, paid)| ((paid.payment.amount - amount).abs(), (paid.day - due).abs()))?;
    let former = paid.payment.amount;
    if former == amount {
        return Some(earlier);
    }

    let is_near = match (may_vary(later.payment), is_bill(later.payment)) {
        (true, _) => rhythm == Months(1) || is_within(former, amount, 200),
        (_, true) => is_within(former, amount, 60),
        // Among the purchases in a shop, some amount near the price is always found.
        _ => is_within(former, amount, 50) && (at - earlier == 1 || (paid.day - due).abs() <= 2),
    };

    // If the former price is still paid, it belongs to another contract.
    (is_near && !around(later.day).any(|(_, beside)| beside.payment.amount == former))
        .then_some(earlier)
}

impl<'p> Series<'p> {
    fn new(rhythm: Rhythm, all: &[Paid<'p>], chain: &[usize]) -> Self {
        let (positions, payments) = chain
            .iter()
            .map(|at| (all[*at].position, all[*at].payment))
            .unzip();
        let mut series = Self {
            rhythm,
            positions,
            payments,
            pauses: Vec::new(),
        };
        if rhythm == Months(1) && series.spread(Weeks(4)) + 2 < series.spread(rhythm) {
            series.rhythm = Weeks(4);
        } else if rhythm == Months(1) {
            series.pauses = series.months_never_paid();
        }
        series
    }

    /// The calendar months that were left out each time. One gap is enough only for a bill.
    fn months_never_paid(&self) -> Vec<i8> {
        let mut left_out = [0; 12];
        let mut month = 0;
        for pair in self.payments.windows(2) {
            let count = usize::try_from(self.rhythm.count(pair[0].day, pair[1].day)).unwrap_or(1);
            (month + 1..month + count).for_each(|missed| left_out[missed % 12] += 1);
            month += count;
        }

        let is_pause = |at: &usize| {
            let times = (*at..=month).step_by(12).count();
            left_out[*at] == times && times >= if is_bill(self.last()) { 1 } else { 2 }
        };

        // Months are counted back from the last payment, as the next one is counted on from it.
        let month_of = |at: usize| {
            self.rhythm
                .after(self.last().day, at as i64 - month as i64)
                .month()
        };
        (0..12).filter(is_pause).map(month_of).collect()
    }

    fn spread(&self, rhythm: Rhythm) -> i64 {
        rhythm.spread(
            &self
                .payments
                .iter()
                .tail(JUDGED)
                .map(|payment| payment.day)
                .collect_vec(),
        )
    }

    fn amounts(&self) -> impl Iterator<Item = Decimal> {
        self.payments.iter().map(|payment| payment.amount)
    }

    /// Whether the price changes seldom. A price in a foreign currency wavers with the exchange
    /// rate.
    fn is_steady(&self) -> bool {
        let last = self.last();
        let length = self.payments.len();
        let is_abroad = last.means == Some(Means::Online) || last.category == SERVICES;
        let wavers = if is_abroad && self.rhythm == Months(1) && length > 4 {
            4
        } else {
            0
        };
        let mut pairs = self.amounts().tuple_windows();

        match self.rhythm {
            Months(12) if is_bill(last) || last.category == SERVICES => {
                pairs.all(|(a, b)| is_within(a, b, 25))
            }
            _ => {
                let changes = pairs
                    .filter(|(one, other)| !is_within(*one, *other, wavers))
                    .count();
                let yearly = (length + 2).div_ceil(usize::from(self.rhythm.per_year()).max(3));

                // Two equal purchases in a row are chance, and three are not.
                let most = if is_bill(last) {
                    (length - 1) / 2
                } else {
                    (length - 1) / 3
                };
                changes <= yearly.max(length / 6).min(most)
            }
        }
    }

    /// Whether a machine made these payments. `chain` has their indexes among `all` payments to the
    /// payee.
    fn counts(&self, all: &[Paid<'_>], chain: &[usize]) -> bool {
        let last = self.last();
        let length = chain.len();
        let spread = self.spread(self.rhythm);
        let is_bill = is_bill(last);
        let is_steady = self.is_steady();
        let slots = self.rhythm.count(self.payments[0].day, last.day) + 1;
        let length_min = match self.rhythm {
            _ if last.category == GROCERIES && is_by_card(last) => 6,
            Weeks(1 | 2) if is_bill => 4,
            Weeks(1 | 2) => 6,
            Months(12) => 2,
            Months(6) => 3,
            _ => 3 + usize::from(!is_steady),
        };

        let keeps_day = match self.rhythm {
            Months(_) if is_ordered(last) && is_steady => true,
            Months(_) if is_bill => spread <= 2 * self.rhythm.slack(),
            // A person makes a transfer by hand, and less punctually.
            Months(1) if last.means == Some(Means::Transfer) && length > 4 => {
                spread <= 2 * BOOKING_DAYS
            }
            // By the week, each payment falls on the same day of the week, and is booked as
            // quickly.
            Weeks(_) if !is_bill => spread < BOOKING_DAYS - 1,
            _ => spread <= BOOKING_DAYS,
        };

        if length < length_min || !keeps_day || 4 * length as i64 <= 3 * slots {
            return false;
        }

        let first = chain[0];
        let end = chain[length - 1];
        let others =
            (first..end).filter(|at| !all[*at].is_taken && chain.binary_search(at).is_err());
        if !is_steady {
            let others_max = if METERED.contains(&last.category) {
                length
            } else {
                length / 3
            };
            return may_vary(last)
                && matches!(self.rhythm, Months(_))
                && others.count() <= others_max;
        }

        // Some among many payments of one amount always keep a rhythm. Two lines of one supplier
        // may cost the same.
        let is_alike = |at: &usize| self.amounts().contains(&all[*at].payment.amount);
        let alike_max = if is_bill && self.rhythm == Months(1) {
            2 * length
        } else {
            length / 4
        };
        if self.rhythm == Months(12) {
            // A present to somebody comes each year too, and a small fee may come twice by chance.
            let is_present = last.category == TRANSFERS;
            let is_small = last.amount < PRICE_MIN.into() && !BILLED.contains(&last.category);
            if is_present || is_small || (others.clone().count() > 3 && !self.is_lone_price(all)) {
                return false;
            }
        } else if !BILLED.contains(&last.category)
            && length < JUDGED
            && others.clone().next().is_some()
        {
            // A short series among purchases needs one price, at which little else was ever bought.
            let at_its_price = all
                .iter()
                .filter(|paid| !paid.is_taken && paid.payment.amount == last.amount)
                .count();
            let changes = self
                .amounts()
                .filter(|amount| *amount != last.amount)
                .count();
            let is_proven = if changes == 0 {
                at_its_price <= length + length / 4
            } else {
                length >= 6
            };
            if !is_proven {
                return false;
            }
        }
        others.filter(is_alike).count() <= alike_max
    }

    /// Whether payments a year apart stand out among many others to the payee: by their amount and
    /// their very day, or as a policy that is far more expensive than all that is paid each month.
    fn is_lone_price(&self, all: &[Paid<'_>]) -> bool {
        let last = self.last();
        let near = |percent| {
            all.iter()
                .filter(|paid| is_within(paid.payment.amount, last.amount, percent))
                .count()
        };
        let is_billed = BILLED.contains(&last.category);
        match self.amounts().all_equal() {
            true if !is_billed && is_by_card(last) && last.category == OTHER => false,
            true => {
                near(0) == self.payments.len()
                    && (is_billed
                        || (!VISITS.contains(&last.category) && self.spread(self.rhythm) <= 3))
            }
            false => is_billed && near(25) <= 6,
        }
    }

    pub(super) fn last(&self) -> &'p Payment {
        self.payments[self.payments.len() - 1]
    }

    pub(super) fn per_year(&self) -> u8 {
        self.rhythm
            .per_year()
            .saturating_sub(self.pauses.len() as u8)
    }

    /// The day on which the next payment is expected.
    pub(super) fn next(&self) -> Date {
        let after = |count| self.rhythm.after(self.last().day, count);
        (1..12)
            .map(after)
            .find(|day| !self.pauses.contains(&day.month()))
            .unwrap_or(after(1))
    }

    /// The price, and if it last went up, the former price and the first day of the new one.
    pub(super) fn price(&self) -> (Decimal, Option<(Decimal, Date)>) {
        let mut runs: Vec<&[&Payment]> = self
            .payments
            .chunk_by(|a, b| a.amount == b.amount)
            .collect();
        let amount = |run: &[&Payment]| run[0].amount;

        // A supplier settles the year with one payment that is far from the monthly price.
        if let [.., steady, odd] = runs[..]
            && (steady.len() > 2 && odd.len() == 1 && !is_within(amount(steady), amount(odd), 60))
        {
            runs.pop();
        }
        let Some((now, earlier)) = runs.split_last() else {
            return (self.last().amount, None);
        };

        let is_slow = self.rhythm.per_year() <= 2 && !may_vary(self.last());
        let is_steady = self.is_steady();
        let former = match earlier {
            [.., former]
                if former.len() > 1 || (is_steady && (is_slow || self.rhythm == Months(12))) =>
            {
                Some(former)
            }
            [.., former, _] if former.len() > 2 && now.len() > 1 => Some(former),
            _ => None,
        };

        // A bill that often differs has no new price until it has been paid twice.
        if !is_steady && now.len() < 2 {
            return (amount(now), None);
        }

        let former = former.map(|run| amount(run));
        (
            amount(now),
            former
                .filter(|former| *former < amount(now))
                .map(|former| (former, now[0].day)),
        )
    }
}
