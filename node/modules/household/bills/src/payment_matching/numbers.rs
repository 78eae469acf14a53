//! What the invoice number in a payment's text decides.
//!
//! It decides only if it names exactly one open bill. A payment that quotes any other number is a
//! question. The answer holds for all payments to that payee with that number, since a standing
//! order quotes one for ever.

use std::collections::{HashMap, HashSet};

use allod_text::account::compact_reference;
use itertools::Itertools;
use jiff::civil::Date;

use super::{
    ClaimPriority,
    claims::{REFERENCE_MIN, TransactionIndex},
    ledger::{Evidence, Settlement},
};
use crate::{debts::Debt, document::Confirmations, transaction::Transaction};

/// What a person writes before the number of an invoice, and what may stand between the two.
const INVOICE_WORDS: [&str; 9] = [
    "INV", "INVOICE", "FACT", "FACTURE", "RG", "RECHNUNG", "FACTUUR", "FACTURA", "FATTURA",
];
const FILLERS: [&str; 4] = ["N", "NO", "NR", "NUMBER"];
/// The most words into which a bank's text splits one number.
const NUMBER_WORDS_MAX: usize = 3;
/// The fewest digits of an invoice number, and how many first digits two of one series share.
const DIGITS_MIN: usize = 3;
const SERIES_DIGITS: usize = 2;

/// What the numbers in a payment's text mean for its claim to a debt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Stands,
    Ask,
    Denied,
}

/// What the person has answered about payments that quote another number than their bill's.
pub(super) struct NumberAnswers {
    /// For a payee and a number, whether such a payment may pay other bills.
    answers: HashMap<(String, String), bool>,
    /// The numbers that several confirmed issuers use.
    shared: HashSet<String>,
}

impl NumberAnswers {
    pub(super) fn new(
        debts: &[Debt],
        priorities: &[ClaimPriority],
        transactions: &TransactionIndex<'_>,
        confirmations: &Confirmations,
    ) -> Self {
        let mut answers = HashMap::new();
        for debt in debts {
            for document in &debt.documents {
                let denials = confirmations
                    .not_paid_by
                    .range((document.id.clone(), String::new())..);
                let denials = denials.take_while(|(id, _)| *id == document.id);
                let denied = denials.filter_map(|(_, record)| transactions.find(record));
                for key in denied.filter_map(|payment| key_of(debt, payment)) {
                    answers.entry(key).or_insert(false);
                }
            }

            let named = transactions.find_named(debt, confirmations).into_iter();
            let keys = named.filter_map(|named| key_of(debt, named.transaction));
            answers.extend(keys.map(|key| (key, true)));
        }

        let trusted = debts.iter().zip(priorities);
        let trusted = trusted.filter(|(_, priority)| **priority == ClaimPriority::Trusted);
        let uses = trusted.flat_map(|(debt, _)| {
            let numbers = debt.references();
            numbers.map(|(number, _)| (number, &debt.bill.company_id))
        });
        let shared = uses.unique().map(|(number, _)| number).duplicates();
        Self {
            answers,
            shared: shared.collect(),
        }
    }

    pub(super) fn judge(&self, debt: &Debt, claim: &Settlement<'_>) -> Verdict {
        let payment = claim.transaction;
        if claim.evidence == Evidence::Reference {
            let is_to_issuer =
                payment.went_to_account_of(&debt.bill) || payment.is_to_company_of(&debt.bill);
            let mut numbers = debt.references();
            let is_shared = numbers.any(|(number, _)| self.shared.contains(&number));
            return if is_shared && !is_to_issuer {
                Verdict::Ask
            } else {
                Verdict::Stands
            };
        }

        match key_of(debt, payment).map(|key| self.answers.get(&key)) {
            None | Some(Some(true)) => Verdict::Stands,
            Some(Some(false)) => Verdict::Denied,
            Some(None) => Verdict::Ask,
        }
    }
}

/// The payee of a payment, and the other number that it quotes.
fn key_of(debt: &Debt, payment: &Transaction) -> Option<(String, String)> {
    Some((payment.payee.clone(), find_other(debt, payment)?))
}

/// The number of another invoice that a payment quotes, unless it quotes the debt's own. Such a
/// number has the form of the debt's, or the person wrote a word for an invoice before it.
pub(super) fn find_other(debt: &Debt, payment: &Transaction) -> Option<String> {
    let own = debt.references().map(|(number, _)| number).collect_vec();
    let is_quoted = |number: &String| {
        payment.quoted_numbers.contains(number)
            || number.len() >= REFERENCE_MIN && payment.label.contains(number)
    };
    if own.is_empty() || own.iter().any(is_quoted) {
        return None;
    }

    let words = payment.text.split_whitespace().map(compact_reference);
    let words = words
        .filter(|word| !FILLERS.contains(&word.as_str()))
        .collect_vec();
    let runs =
        (1..=NUMBER_WORDS_MAX).flat_map(|length| words.windows(length).map(<[String]>::concat));
    let mut candidates = payment.quoted_numbers.iter().cloned().chain(runs);
    let of_same_form = candidates.find(|other| own.iter().any(|own| has_same_form(own, other)));

    let announced = words.iter().tuple_windows().find(|(word, number)| {
        let digits = number.bytes().filter(u8::is_ascii_digit).count();
        INVOICE_WORDS.contains(&word.as_str()) && digits >= DIGITS_MIN && !payment.is_direct_debit
    });
    of_same_form.or_else(|| Some(announced?.1.clone()))
}

/// Whether two compact numbers differ only in their digits. Without letters, they must begin alike,
/// and `other` must be no date.
fn has_same_form(own: &str, other: &str) -> bool {
    let form = |number: &str| number.replace(|letter: char| letter.is_ascii_digit(), "0");
    if form(own) != form(other) {
        return false;
    }

    own.contains(|letter: char| letter.is_ascii_alphabetic())
        || own.len() > DIGITS_MIN + 1
            && own[..SERIES_DIGITS] == other[..SERIES_DIGITS]
            && other.parse::<Date>().is_err()
}
