//! Detects money that stays with its owner: transfers between their accounts, and repayments of
//! their cards.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::RangeInclusive,
};

use allod_api::Means;
use allod_text::time_text::{add_days, days_between};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    INCOME, Payment,
    label::{Label, Party, card_marks},
    movement::{Ledger, Movement, Role},
};
use crate::payee::{
    Payee,
    category::{OTHER, TRANSFERS},
};

/// Two banks may book one transfer this many days apart, over a long weekend.
const TRANSFER_MAX_DAYS: i64 = 5;
/// The most credits of the same amount that are compared with a debit.
const COMPARED_MAX: usize = 64;
/// The most days in a card's billing period, and between its end and the repayment.
const PERIOD_MAX_DAYS: i64 = 35;
/// The fewest days in a card's billing period.
const PERIOD_MIN_DAYS: i64 = 26;
/// Each repayment is compared with each ledger, so only the latest repayments and the first ledgers
/// are used.
const REPAYMENTS_MAX: usize = 2_000;
const LEDGERS_MAX: usize = 512;

/// Marks transfers and card repayments among the person's own movements, which are sorted by day.
pub(super) fn mark_transfers(movements: &mut [Movement], ledgers: &[Ledger]) {
    let destinations = match_transfers(movements, ledgers);
    let repayments = movements
        .iter()
        .positions(|movement| movement.role == Role::Repayment && !movement.is_credit)
        .tail(REPAYMENTS_MAX);
    if repayments.len() == 0 {
        return;
    }

    let mut cards = candidate_cards(movements, ledgers);
    let mut first_days: BTreeMap<usize, Date> = BTreeMap::new();
    for movement in movements
        .iter()
        .filter(|movement| movement.company.is_none())
    {
        first_days
            .entry(movement.ledger)
            .or_insert(movement.payment.day);
    }

    // A repayment is no spending if the card payments that it settles are counted themselves, or
    // predate the statements.
    for index in repayments {
        let debit = &movements[index];
        let destination = destinations.get(&index).copied();
        if repay_a_card(&mut cards, debit, destination)
            || destination
                .is_some_and(|card| predates_statements(debit.payment.day, card, &first_days))
        {
            movements[index].role = Role::Repaid;
        }
    }
}

/// Deducts a repayment from the unpaid purchases of the first card that it fits, and returns
/// whether there is such a card. `destination` is the ledger on which it arrived, if that is known.
/// Cards that this ledger or the label identifies are tried first, and by looser rules.
fn repay_a_card(cards: &mut [Card], debit: &Movement, destination: Option<usize>) -> bool {
    let Payment { day, amount, .. } = debit.payment;
    let (identified, others): (Vec<&mut Card>, Vec<&mut Card>) = cards
        .iter_mut()
        .filter(|card| card.may_be_repaid_by(debit))
        .partition(|card| {
            destination == Some(card.ledger) || !card.marks.is_disjoint(&debit.label.card_marks)
        });

    for card in identified {
        if card.repay_period(day, amount, PeriodRule::AnyDays)
            || (!card.is_on_current_account && card.repay_oldest(day, amount))
        {
            return true;
        }
    }
    others
        .into_iter()
        .any(|card| card.repay_period(day, amount, PeriodRule::WholePeriod))
}

/// Whether a repayment on `day` settles a month that began before the statements of every ledger
/// other than the card's own. `first_days` has the first day of each ledger.
fn predates_statements(day: Date, card_ledger: usize, first_days: &BTreeMap<usize, Date>) -> bool {
    let mut others = first_days
        .iter()
        .filter(|(ledger, _)| **ledger != card_ledger);
    others.all(|(_, first_day)| add_days(day, -30) < *first_day)
}

/// Finds the transfers between the person's accounts, by matching debits with credits of the same
/// amount in other ledgers, and marks both ends as `Own` or `Repayment`. Returns the credit's
/// ledger for the index of each matched debit.
fn match_transfers(movements: &mut [Movement], ledgers: &[Ledger]) -> BTreeMap<usize, usize> {
    let mut credits_by_amount: BTreeMap<Decimal, BTreeSet<(Date, usize)>> = BTreeMap::new();
    for (index, movement) in movements.iter().enumerate() {
        let payment = &movement.payment;
        let is_classified = movement.is_marked_refund || payment.category == INCOME;
        if movement.is_credit && movement.company.is_none() && !is_classified {
            credits_by_amount
                .entry(payment.amount)
                .or_default()
                .insert((payment.day, index));
        }
    }

    // Known transfers are matched first, so that a purchase of the same amount can't take their
    // credit.
    let debits = movements
        .iter()
        .positions(|movement| !movement.is_credit && movement.company.is_none())
        .sorted_by_key(|index| movements[*index].role == Role::Spent);

    let mut destinations = BTreeMap::new();
    for debit in debits {
        let Some(credits) = credits_by_amount.get_mut(&movements[debit].payment.amount) else {
            continue;
        };
        let Some((day, credit)) = find_arrival(&movements[debit], credits, movements, ledgers)
        else {
            continue;
        };
        credits.remove(&(day, credit));

        let is_repayment =
            movements[debit].role == Role::Repayment || movements[credit].role == Role::Repayment;
        let role = if is_repayment && !movements[credit].label.is_wallet {
            Role::Repayment
        } else {
            Role::Own
        };
        movements[debit].role = role;
        movements[credit].role = role;
        destinations.insert(debit, movements[credit].ledger);
    }
    destinations
}

/// Finds the other end of a debit among `credits`, which are the days and indexes of the credits of
/// its amount. The nearest in time wins.
fn find_arrival(
    debit: &Movement,
    credits: &BTreeSet<(Date, usize)>,
    movements: &[Movement],
    ledgers: &[Ledger],
) -> Option<(Date, usize)> {
    let earliest = (add_days(debit.payment.day, -TRANSFER_MAX_DAYS), 0);
    let latest = (add_days(debit.payment.day, TRANSFER_MAX_DAYS), usize::MAX);
    credits
        .range(earliest..=latest)
        .take(COMPARED_MAX)
        .filter(|(_, credit)| is_same_transfer(debit, &movements[*credit], ledgers))
        .min_by_key(|(day, _)| days_between(debit.payment.day, *day).abs())
        .copied()
}

/// Whether a debit and a credit of the same amount are the two ends of one transfer, rather than a
/// purchase and a friend's transfer.
fn is_same_transfer(debit: &Movement, credit: &Movement, ledgers: &[Ledger]) -> bool {
    if debit.ledger == credit.ledger || !debit.has_currency_of(credit) {
        return false;
    }

    let outgoing = &debit.label;
    let incoming = &credit.label;
    if outgoing.is_wallet && incoming.is_wallet {
        return true;
    }

    let is_known_transfer = debit.role != Role::Spent;
    if credit.role == Role::Repayment {
        // Many shops issue cards under their own names, and an amount with cents is seldom the same
        // by chance.
        let is_convincing = !debit.payment.amount.is_integer()
            || (names_no_purchase(debit) && !is_third_party(&outgoing.party));
        return is_known_transfer || (outgoing.means != Means::Card && is_convincing);
    }

    if is_within_household(debit, credit) {
        return true;
    }

    let source_account = credit.other_account();
    if !source_account.is_empty() && source_account == ledgers[debit.ledger].account {
        return is_known_transfer || (outgoing.means != Means::Card && names_no_purchase(debit));
    }

    let is_from_elsewhere = incoming.is_refund
        || (incoming.is_income && !matches!(outgoing.party, Party::Bank | Party::Owner))
        || (is_third_party(&incoming.party) && incoming.party != outgoing.party);
    if is_from_elsewhere {
        return debit.role == Role::Repayment
            && !incoming.is_refund
            && !incoming.is_income
            && incoming.means != Means::Transfer;
    }

    is_known_transfer || (names_no_purchase(debit) && do_parties_match(debit, credit))
}

/// Whether it is a transfer between the accounts of one household, which have different holders.
fn is_within_household(debit: &Movement, credit: &Movement) -> bool {
    let names_household = |label: &Label| label.is_relative || label.party == Party::Owner;
    let is_to_company = debit
        .payment
        .payee
        .as_deref()
        .is_some_and(Payee::is_company);

    debit.label.means == Means::Transfer
        && !is_to_company
        && (names_household(&debit.label) || debit.label.party == Party::Nobody)
        && names_household(&credit.label)
        && !credit.label.is_refund
}

/// Whether the counterparties in the two labels are consistent with one transfer.
fn do_parties_match(debit: &Movement, credit: &Movement) -> bool {
    let outgoing = &debit.label;
    let incoming = &credit.label;
    let payee_key = |movement: &Movement| {
        movement
            .payment
            .payee
            .as_ref()
            .map(|payee| payee.key.clone())
    };

    match outgoing.party {
        Party::Bank => true,
        _ if matches!(outgoing.means, Means::Card | Means::DirectDebit) => false,
        Party::Owner | Party::Nobody => true,
        Party::Unsure => {
            outgoing.means == Means::Transfer
                && (incoming.party != Party::Unsure || payee_key(debit) == payee_key(credit))
        }
        Party::Other(_) => outgoing.means == Means::Transfer && incoming.party == outgoing.party,
    }
}

fn is_third_party(party: &Party) -> bool {
    matches!(party, Party::Other(_))
}

/// Whether a debit's label does not show a purchase: its category is unknown, or it is a transfer
/// that names a purpose but no recipient. Such a debit may have gone to the owner's own account.
fn names_no_purchase(debit: &Movement) -> bool {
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
    is_on_current_account: bool,
    marks: BTreeSet<String>,
    /// What was paid on each day, less refunds and what has been repaid.
    unpaid: BTreeMap<Date, Decimal>,
}

/// Which days may add up to a repayment.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PeriodRule {
    /// Any consecutive days, since the card is known to be the right one.
    AnyDays,
    /// Only a whole billing period. Otherwise some days of any busy account would add up by chance.
    WholePeriod,
}

/// Returns what may be a card: each ledger as a whole, and its card payments alone, in each
/// currency.
fn candidate_cards(movements: &[Movement], ledgers: &[Ledger]) -> Vec<Card> {
    let mut owed_by_card: BTreeMap<(usize, bool, &str), BTreeMap<Date, Decimal>> = BTreeMap::new();
    for movement in movements {
        if movement.company.is_some() || movement.role == Role::Repayment {
            continue;
        }

        let payment = &movement.payment;
        let owed = if movement.is_credit {
            -payment.amount
        } else {
            payment.amount
        };
        for is_on_current_account in [false, true] {
            if !is_on_current_account || movement.label.means == Means::Card {
                let card = (movement.ledger, is_on_current_account, &*payment.currency);
                *owed_by_card
                    .entry(card)
                    .or_default()
                    .entry(payment.day)
                    .or_default() += owed;
            }
        }
    }

    let mut cards = Vec::new();
    for ((ledger, is_on_current_account, currency), unpaid) in
        owed_by_card.into_iter().take(LEDGERS_MAX)
    {
        cards.push(Card {
            ledger,
            currency: currency.to_owned(),
            is_on_current_account,
            marks: if is_on_current_account {
                BTreeSet::new()
            } else {
                ledger_marks(&ledgers[ledger])
            },
            unpaid,
        });
    }
    cards
}

/// The brand and the last four digits of a card, as far as a ledger's account and file name show
/// them.
fn ledger_marks(ledger: &Ledger) -> BTreeSet<String> {
    let [account, file] = &ledger.names;
    // The digits in a file's name are mostly a date.
    let file = file.replace(|letter: char| letter.is_ascii_digit(), " ");
    let digits: String = account.chars().filter(char::is_ascii_digit).collect();
    let words = account.replace(|letter: char| letter.is_ascii_digit(), " ");
    card_marks(&format!("{words} {digits} {file}"))
}

impl Card {
    /// Whether `debit` can be a repayment of this card. Card payments on a current account are
    /// repaid on that same account, and not to a card issuer. Any other card is repaid from another
    /// ledger. The currencies must not differ.
    fn may_be_repaid_by(&self, debit: &Movement) -> bool {
        let currency = &*debit.payment.currency;
        (self.ledger == debit.ledger) == self.is_on_current_account
            && !(self.is_on_current_account && debit.label.is_issuer)
            && (self.currency == currency || self.currency.is_empty() || currency.is_empty())
    }

    /// Marks one period before `day` as repaid if its days add up to exactly `amount`, and returns
    /// whether there is one.
    fn repay_period(&mut self, day: Date, amount: Decimal, rule: PeriodRule) -> bool {
        let Some(period) = self.find_period(day, amount, rule) else {
            return false;
        };
        for (_, owed) in self.unpaid.range_mut(period) {
            *owed = Decimal::ZERO;
        }
        true
    }

    /// Finds the earliest run of days up to `day` whose unpaid amounts add up to exactly `amount`.
    /// It spans at most one billing period, and begins at most two before `day`.
    fn find_period(
        &self,
        day: Date,
        amount: Decimal,
        rule: PeriodRule,
    ) -> Option<RangeInclusive<Date>> {
        let earliest = add_days(day, -2 * PERIOD_MAX_DAYS);
        for (&first, _) in self.unpaid.range(earliest..=day) {
            let mut sum = Decimal::ZERO;
            for (&last, owed) in self.unpaid.range(first..=day) {
                if days_between(first, last) > PERIOD_MAX_DAYS {
                    break;
                }
                sum += owed;
                if sum == amount
                    && (rule == PeriodRule::AnyDays || self.is_whole_period(first, last))
                {
                    return Some(first..=last);
                }
            }
        }
        None
    }

    /// Whether the days from `first` to `last` can be all the payments of one billing period: the
    /// gap between the payments just before and just after them is long enough for one, or one of
    /// the two is missing.
    fn is_whole_period(&self, first: Date, last: Date) -> bool {
        let before = self.unpaid.range(..first).next_back();
        let after = self.unpaid.range(add_days(last, 1)..).next();
        match (before, after) {
            (Some((before, _)), Some((after, _))) => {
                days_between(*before, *after) > PERIOD_MIN_DAYS
            }
            _ => true,
        }
    }

    /// Marks the oldest unpaid payments as repaid, for a partial repayment, and returns whether
    /// they cover it. The card's rows must span the month before it.
    fn repay_oldest(&mut self, day: Date, mut amount: Decimal) -> bool {
        let month_before = add_days(day, -30);
        let spans_month = self.unpaid.range(..=month_before).next().is_some()
            && self.unpaid.range(month_before..).next().is_some();
        let window = add_days(day, -2 * PERIOD_MAX_DAYS)..=day;
        let total_owed: Decimal = self
            .unpaid
            .range(window.clone())
            .map(|(_, owed)| owed)
            .sum();
        if !spans_month || total_owed < amount {
            return false;
        }

        for (_, owed) in self.unpaid.range_mut(window) {
            let repaid = amount.min(*owed);
            amount -= repaid;
            *owed -= repaid;
        }
        true
    }
}
