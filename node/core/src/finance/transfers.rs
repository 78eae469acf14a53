//! Detects money that stays with its owner: transfers between their accounts, and repayments of
//! their cards.

use std::collections::{BTreeMap, BTreeSet};

use allod_formats::payee::{
    Payee,
    category::{OTHER, TRANSFERS},
    means::Means,
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    INCOME, days_between,
    label::{Label, Party, card_marks},
    movement::{Ledger, Movement, Role},
    shifted,
};

/// Two banks may book one transfer this many days apart, over a long weekend.
const ARRIVES_WITHIN: i64 = 5;
/// The most credits of the same amount that are compared with a debit.
const COMPARED_MAX: usize = 64;
/// The most days in a card's billing period, and between its end and the repayment.
const PERIOD_MAX: i64 = 35;
/// The fewest days in a card's billing period.
const PERIOD_MIN: i64 = 26;
/// Each repayment is compared with each ledger, so only the latest repayments and the first ledgers
/// are used.
const REPAYMENTS_MAX: usize = 2_000;
const LEDGERS_MAX: usize = 512;

/// Marks transfers and card repayments among the person's own movements, which are sorted by day.
pub(super) fn settle(all: &mut [Movement], ledgers: &[Ledger]) {
    let arrivals = pair(all, ledgers);
    let repayments = all
        .iter()
        .positions(|one| one.role == Role::Repayment && !one.is_credit)
        .tail(REPAYMENTS_MAX);
    if repayments.len() == 0 {
        return;
    }

    let mut cards = cards(all, ledgers);
    let mut first_days: BTreeMap<usize, Date> = BTreeMap::new();
    for one in all.iter().filter(|one| one.company.is_none()) {
        first_days.entry(one.ledger).or_insert(one.payment.day);
    }

    for at in repayments {
        let debit = &all[at];
        let arrival = arrivals.get(&at);
        let is_it = |card: &Card| {
            arrival == Some(&card.ledger) || !card.marks.is_disjoint(&debit.label.marks)
        };
        let mut fitting = cards
            .iter_mut()
            .filter(|card| card.may_be_repaid_by(debit))
            .sorted_by_cached_key(|card| !is_it(card));
        let day = debit.payment.day;
        let amount = debit.payment.amount;
        let is_repaid = fitting.any(|card| {
            let is_known = is_it(card);
            card.take_period(day, amount, is_known)
                || (is_known && !card.is_part && card.take_oldest(day, amount))
        });

        // What it pays for belongs to no month that the other statements show.
        let is_early = |card: &usize| {
            let mut others = first_days.iter().filter(|(ledger, _)| *ledger != card);
            others.all(|(_, first)| shifted(day, -30) < *first)
        };
        if is_repaid || arrival.is_some_and(is_early) {
            all[at].role = Role::Repaid;
        }
    }
}

/// Matches debits with credits in other ledgers. Returns the credit's ledger for each matched
/// debit.
fn pair(all: &mut [Movement], ledgers: &[Ledger]) -> BTreeMap<usize, usize> {
    let mut credits: BTreeMap<Decimal, BTreeSet<(Date, usize)>> = BTreeMap::new();
    let is_open = |one: &Movement| {
        one.company.is_none() && !one.is_said_refund && one.payment.category != INCOME
    };
    for (at, one) in all
        .iter()
        .enumerate()
        .filter(|(_, one)| one.is_credit && is_open(one))
    {
        credits
            .entry(one.payment.amount)
            .or_default()
            .insert((one.payment.day, at));
    }

    let debits = all
        .iter()
        .positions(|one| !one.is_credit && one.company.is_none());

    // Known transfers are matched first, so that a purchase of the same amount can't take their
    // credit.
    let debits = debits.sorted_by_key(|at| all[*at].role == Role::Spent);
    let mut arrivals = BTreeMap::new();
    for at in debits {
        let debit = &all[at];
        let Some(alike) = credits.get_mut(&debit.payment.amount) else {
            continue;
        };

        let [first, last] =
            [-ARRIVES_WITHIN, ARRIVES_WITHIN].map(|days| shifted(debit.payment.day, days));
        let near = alike
            .range((first, 0)..=(last, usize::MAX))
            .take(COMPARED_MAX);
        let found = near.filter(|(_, credit)| is_same_money(debit, &all[*credit], ledgers));
        let Some(found) = found
            .min_by_key(|(day, _)| days_between(debit.payment.day, *day).abs())
            .copied()
        else {
            continue;
        };

        alike.remove(&found);
        let credit = found.1;
        let is_repayment = [at, credit]
            .iter()
            .any(|end| all[*end].role == Role::Repayment);
        let role = if is_repayment && !all[credit].label.is_wallet {
            Role::Repayment
        } else {
            Role::Own
        };
        all[at].role = role;
        all[credit].role = role;
        arrivals.insert(at, all[credit].ledger);
    }
    arrivals
}

/// Whether a debit and a credit of the same amount are the two ends of one transfer, rather than a
/// purchase and a friend's transfer.
fn is_same_money(debit: &Movement, credit: &Movement, ledgers: &[Ledger]) -> bool {
    if debit.ledger == credit.ledger || !debit.has_currency_of(credit) {
        return false;
    }

    let out = &debit.label;
    let back = &credit.label;
    if out.is_wallet && back.is_wallet {
        return true;
    }

    if credit.role == Role::Repayment {
        // Many shops issue cards under their own names, and an amount with cents is seldom the same
        // by chance.
        let is_telling =
            !debit.payment.amount.is_integer() || (is_plain(debit) && !is_other(&out.party));
        return debit.role != Role::Spent || (out.means != Means::Card && is_telling);
    }

    // The accounts of one household have different holders.
    let is_household = |label: &Label| label.is_relative || label.party == Party::Owner;
    let is_sent = out.means == Means::Transfer
        && !debit
            .payment
            .payee
            .as_deref()
            .is_some_and(Payee::is_company);
    if is_sent
        && is_household(back)
        && (is_household(out) || out.party == Party::Nobody)
        && !back.is_refund
    {
        return true;
    }
    if !credit.other_account().is_empty() && credit.other_account() == ledgers[debit.ledger].account
    {
        return debit.role != Role::Spent || (out.means != Means::Card && is_plain(debit));
    }

    let is_from_elsewhere =
        back.is_refund || (back.is_income && !matches!(out.party, Party::Bank | Party::Owner));
    if is_from_elsewhere || (is_other(&back.party) && back.party != out.party) {
        return debit.role == Role::Repayment
            && !back.is_refund
            && !back.is_income
            && back.means != Means::Transfer;
    }

    let payee = |one: &Movement| one.payment.payee.as_ref().map(|payee| payee.key.clone());
    match out.party {
        _ if debit.role != Role::Spent => true,
        _ if !is_plain(debit) => false,
        Party::Bank => true,
        _ if out.means == Means::Card || out.means == Means::DirectDebit => false,
        Party::Owner | Party::Nobody => true,
        Party::Unsure => {
            out.means == Means::Transfer
                && (back.party != Party::Unsure || payee(debit) == payee(credit))
        }
        Party::Other(_) => out.means == Means::Transfer && back.party == out.party,
    }
}

fn is_other(party: &Party) -> bool {
    matches!(party, Party::Other(_))
}

/// Whether nothing in its label says what it bought. A transfer that names only a purpose may still
/// be to oneself.
fn is_plain(debit: &Movement) -> bool {
    let is_purpose = debit
        .payment
        .payee
        .as_ref()
        .is_some_and(|payee| payee.is_charge() && payee.is_transfer);
    is_purpose || matches!(debit.payment.category, TRANSFERS | OTHER)
}

/// Payments that may be those of one card.
struct Card {
    ledger: usize,
    currency: String,
    /// Whether these are only the card payments of a current account, as with a card that is
    /// debited once a month.
    is_part: bool,
    marks: BTreeSet<String>,
    /// What was paid on each day, less refunds and what has been repaid.
    open: BTreeMap<Date, Decimal>,
}

fn cards(all: &[Movement], ledgers: &[Ledger]) -> Vec<Card> {
    let mut days: BTreeMap<(usize, bool, &str), BTreeMap<Date, Decimal>> = BTreeMap::new();
    for one in all
        .iter()
        .filter(|one| one.company.is_none() && one.role != Role::Repayment)
    {
        let Movement {
            payment, ledger, ..
        } = one;
        let owed = if one.is_credit {
            -payment.amount
        } else {
            payment.amount
        };
        for is_part in [false, true]
            .into_iter()
            .filter(|is_part| !is_part || one.label.means == Means::Card)
        {
            *days
                .entry((*ledger, is_part, &payment.currency))
                .or_default()
                .entry(payment.day)
                .or_default() += owed;
        }
    }

    let card = |((ledger, is_part, currency), open): ((usize, bool, &str), _)| {
        let [account, file] = &ledgers[ledger].names;
        // The digits in a file's name are mostly a date.
        let file = file.replace(|letter: char| letter.is_ascii_digit(), " ");
        let digits: String = account.chars().filter(char::is_ascii_digit).collect();
        let words = account.replace(|letter: char| letter.is_ascii_digit(), " ");
        let marks = if is_part {
            BTreeSet::new()
        } else {
            card_marks(&format!("{words} {digits} {file}"))
        };

        Card {
            ledger,
            currency: currency.to_owned(),
            is_part,
            marks,
            open,
        }
    };
    days.into_iter().take(LEDGERS_MAX).map(card).collect()
}

impl Card {
    fn may_be_repaid_by(&self, debit: &Movement) -> bool {
        let currency = &*debit.payment.currency;
        (self.ledger == debit.ledger) == self.is_part
            && !(self.is_part && debit.label.is_issuer)
            && (self.currency == currency || self.currency.is_empty() || currency.is_empty())
    }

    /// Marks one period as repaid if its days add up to exactly `amount`. Unless the card is known
    /// to be the right one, the days must make a whole period. Otherwise some days of any busy
    /// account would add up by chance.
    fn take_period(&mut self, day: Date, amount: Decimal, is_known: bool) -> bool {
        let days: Vec<(Date, Decimal)> = self
            .open
            .range(shifted(day, -2 * PERIOD_MAX)..=day)
            .map(|(day, owed)| (*day, *owed))
            .collect();
        let is_whole = |first: Date, last: Date| {
            let before = self.open.range(..first).next_back();
            let after = self.open.range(shifted(last, 1)..).next();
            before
                .zip(after)
                .is_none_or(|((before, _), (after, _))| days_between(*before, *after) > PERIOD_MIN)
        };

        let period = days.iter().enumerate().find_map(|(start, (first, _))| {
            let mut sum = Decimal::ZERO;
            let mut within = days[start..]
                .iter()
                .take_while(|(last, _)| days_between(*first, *last) <= PERIOD_MAX);
            let (last, _) = within.find(|(last, owed)| {
                sum += owed;
                sum == amount && (is_known || is_whole(*first, *last))
            })?;
            Some(*first..=*last)
        });
        let Some(period) = period else { return false };

        self.open
            .range_mut(period)
            .for_each(|(_, owed)| *owed = Decimal::ZERO);
        true
    }

    /// Marks the oldest open payments as repaid, for a partial repayment. The card's rows must span
    /// the month before it.
    fn take_oldest(&mut self, day: Date, mut amount: Decimal) -> bool {
        let month_before = shifted(day, -30);
        let window = shifted(day, -2 * PERIOD_MAX)..=day;
        let spans = self.open.range(..=month_before).next().is_some()
            && self.open.range(month_before..).next().is_some();
        if !spans
            || self
                .open
                .range(window.clone())
                .map(|(_, owed)| owed)
                .sum::<Decimal>()
                < amount
        {
            return false;
        }

        for (_, owed) in self.open.range_mut(window) {
            let taken = amount.min(*owed);
            amount -= taken;
            *owed -= taken;
        }
        true
    }
}
