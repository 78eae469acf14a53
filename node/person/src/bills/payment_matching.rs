//! Matches each bill with its payment. A payment settles only one bill, which is the one with the best evidence.

use std::collections::{HashMap, HashSet};

use allod_core::finance::{days_between, row::compact};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::document::{Confirmations, Document};

/// A card is often charged a few days before the bill is written.
const EARLY_DAYS: i64 = 5;
/// How long after its due day, or after its date if it has none, a payment to its company may settle a bill.
const LATE_DAYS: i64 = 60;
/// The same for a payment of which only the amount fits.
const LATE_GUESS_DAYS: i64 = 15;
/// A shorter reference stands in many labels by chance.
const REFERENCE_MIN: usize = 6;

/// A payment from the user's own statements. It has no `Debug`, so that it can't reach a log.
#[derive(Clone, Default)]
pub struct Debit {
    pub record: String,
    pub day: Date,
    pub amount: Decimal,
    pub currency: String,
    pub payee: String,
    pub company_id: String,
    /// The bank's texts and the payee's account, made [`compact`].
    pub label: String,
    /// The person ordered it, and so chose its text and its account.
    pub is_transfer: bool,
    /// The IBAN that it went to, if the statement says so. That of a direct debit is left out, as no bill names it.
    pub account: String,
    pub is_at_till: bool,
}

impl Debit {
    pub fn went_to(&self, bill: &Document) -> bool {
        bill.accounts().any(|account| self.label.contains(account))
    }

    pub fn is_to_company_of(&self, bill: &Document) -> bool {
        !bill.company_id.is_empty() && bill.company_id == self.company_id
    }
}

/// What a payment has in common with a bill besides the amount, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    Person,
    Reference,
    Account,
    Company,
    Nothing,
}

#[derive(Clone, Copy)]
pub struct Settlement<'d> {
    pub debit: &'d Debit,
    pub evidence: Evidence,
    pub is_guess: bool,
}

/// How a bill's claim to a payment ranks, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Trusted,
    Unknown,
    /// Another sender wrote under this company's name before.
    Rival,
}

/// Returns the settlement of each document, in their order.
pub fn match_payments<'d>(
    documents: &[Document],
    standings: &[Standing],
    debits: &'d [Debit],
    confirmations: &Confirmations,
) -> Vec<Option<Settlement<'d>>> {
    let by_amount = debits.iter().into_group_map_by(|debit| debit.amount);
    let by_record: HashMap<_, _> = debits.iter().map(|debit| (&debit.record, debit)).collect();
    let met = documents.iter().filter_map(|bill| Some((bill.issuer(), bill.received?))).into_grouping_map().min();
    let mut claims = Vec::new();
    for (place, (bill, standing)) in documents.iter().zip(standings).enumerate() {
        let mut claim = |settlement: Settlement<'d>, distance| {
            let Settlement { evidence, is_guess, debit } = settlement;
            // A copy chooses its due day but not when it arrives, so the distance decides only within one issuer.
            let arrival = match evidence {
                Evidence::Reference => bill.received,
                Evidence::Nothing => None,
                _ => met.get(&bill.issuer()).copied(),
            };
            let (is_found, arrival) = (evidence != Evidence::Person, arrival.unwrap_or(jiff::Timestamp::MAX));
            let rank = (is_found, is_guess, *standing, evidence, arrival, distance, bill.received, debit.day);
            claims.push((rank, place, settlement));
        };
        if let Some(debit) = by_record.get(&bill.paid_by) {
            claim(Settlement { debit, evidence: Evidence::Person, is_guess: false }, 0);
            continue;
        }
        let Some(alike) = bill.owed().and_then(|owed| by_amount.get(&owed)) else { continue };
        let reference = unique_reference(bill, alike);
        for debit in
            alike.iter().filter(|debit| !confirmations.not_paid_by.contains(&(bill.id.clone(), debit.record.clone())))
        {
            if let Some((mut settlement, distance)) = fit(bill, reference.as_deref(), debit) {
                settlement.is_guess |= *standing == Standing::Rival;
                // A bill that the person marked as paid keeps its payment from the next bill, but needs no guess.
                if !settlement.is_guess || bill.paid_by.is_empty() {
                    claim(settlement, distance);
                }
            }
        }
    }
    claims.sort_by_key(|(rank, place, _)| (*rank, *place));
    let (mut settlements, mut used) = (vec![None; documents.len()], HashSet::new());
    for (_, place, settlement) in claims {
        if settlements[place].is_none() && used.insert(&settlement.debit.record) {
            settlements[place] = Some(settlement);
        }
    }
    settlements
}

/// The bill's reference, if it singles out one payment. A customer number stands in the label of every month.
fn unique_reference(bill: &Document, alike: &[&Debit]) -> Option<String> {
    let reference = compact(&bill.reference);
    let is_unique = reference.len() >= REFERENCE_MIN
        && reference.contains(|letter: char| letter.is_ascii_digit())
        && alike.iter().filter(|debit| debit.label.contains(&reference)).count() == 1;
    is_unique.then_some(reference)
}

/// Whether a payment of the bill's amount may have settled it, and by how many days it misses the time to pay.
fn fit<'d>(bill: &Document, reference: Option<&str>, debit: &'d Debit) -> Option<(Settlement<'d>, i64)> {
    let first = bill.day()?;
    let last = bill.due.map_or(first, |due| due.max(first));
    let (early, late) = (days_between(debit.day, first), days_between(last, debit.day));
    let is_other_currency = !bill.currency.is_empty() && !debit.currency.is_empty() && bill.currency != debit.currency;
    let is_other_payee = !debit.company_id.is_empty() && !bill.company_id.is_empty() && !debit.is_to_company_of(bill);
    let evidence = match () {
        () if is_other_currency || early > EARLY_DAYS => return None,
        () if reference.is_some_and(|reference| debit.label.contains(reference)) => Evidence::Reference,
        () if late > LATE_DAYS => return None,
        () if debit.went_to(bill) => Evidence::Account,
        () if debit.is_to_company_of(bill) => Evidence::Company,
        () if late > LATE_GUESS_DAYS || debit.is_at_till => return None,
        () if is_other_payee && !bill.namesakes().contains(&debit.company_id) => return None,
        () => Evidence::Nothing,
    };
    // Anybody can copy a bill's number and its company's name.
    let is_other_account = !debit.account.is_empty() && !bill.account.is_empty();
    let went_elsewhere = !debit.went_to(bill) && (is_other_account || is_other_payee);
    // A payment from before the bill may be that of the month before.
    let is_guess = evidence == Evidence::Nothing || went_elsewhere || early > 0 && evidence != Evidence::Reference;
    Some((Settlement { debit, evidence, is_guess }, early.max(late).max(0)))
}
