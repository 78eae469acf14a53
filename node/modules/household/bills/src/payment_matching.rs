//! Matches each debt with its payments and refunds.
//!
//! A payment settles at most its own amount. It goes to the debt with the best evidence, and to
//! several only if it quotes their numbers or the person names it for each. One of another amount
//! counts only if it quotes the number, is an instalment, or is exactly what is left.
//!
//! Where the evidence could mean two things, the payment is only offered, and counts for nothing
//! until the person answers. So is one from a collected statement that they have not accepted.

mod claims;
pub mod ledger;
mod numbers;

use std::{cmp::Reverse, collections::HashMap};

use itertools::Itertools;
use rust_decimal::Decimal;

pub use self::ledger::{Evidence, Ledger, Settlement};
use self::{
    claims::TransactionIndex,
    numbers::{NumberAnswers, Verdict},
};
use super::{
    debts::Debt,
    document::{BILL, Confirmations, Document},
    transaction::{PaymentHistory, Transaction},
};

/// The words, in compact form, with which banks label a payment that was returned.
const RETURN_KEYWORDS: [&str; 9] = [
    "RETOUR",
    "REJET",
    "IMPAYE",
    "RETURNED",
    "UNPAID",
    "REVERSAL",
    "RUECKLAST",
    "RCKLAST",
    "STORN",
];

/// How a bill's claim to a payment ranks, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClaimPriority {
    Trusted,
    Unknown,
    /// Another sender wrote under this company's name before.
    Rival,
}

/// Allocates payments and refunds to debts. `priorities` and the result are in the order of
/// `debts`.
pub fn match_payments<'d>(
    debts: &[Debt],
    priorities: &[ClaimPriority],
    history: &'d PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Ledger<'d>> {
    let transactions = TransactionIndex::new(debts, history);
    let open_ledger = |debt: &Debt| {
        let mut plan = transactions.find_plan(debt);
        if let Some(plan) = &mut plan {
            plan.read_marks(debt, confirmations);
        }
        Ledger::new(plan, transactions.find_latest_payment(debt))
    };
    let mut matching = Matching {
        ledgers: debts.iter().map(open_ledger).collect(),
        numbers: NumberAnswers::new(debts, priorities, &transactions, confirmations),
        debts,
        priorities,
        confirmations,
        transactions: &transactions,
        used: HashMap::new(),
        claimed_by: HashMap::new(),
    };

    let claims = matching.rank_claims().into_iter();
    let (mut guesses, certain): (Vec<_>, Vec<_>) = claims.partition(|(_, claim)| claim.is_guess);
    guesses.extend(matching.allocate_certain(&certain));
    matching.question_marked(&certain);
    matching.undo_returned();
    matching.allocate_remainders();
    matching.settle_bills_without_amount();
    matching.offer(guesses);
    matching.offer_second_payments();

    for ledger in &mut matching.ledgers {
        let payments = &mut ledger.payments;
        payments.sort_by_key(|(settlement, _)| settlement.transaction.day);
    }
    matching.ledgers
}

/// A payment, with the position of the debt that it may settle.
type Claim<'d> = (usize, Settlement<'d>);

/// The ledgers while payments are allocated to them.
struct Matching<'m, 'd> {
    debts: &'m [Debt],
    priorities: &'m [ClaimPriority],
    confirmations: &'m Confirmations,
    transactions: &'m TransactionIndex<'d>,
    numbers: NumberAnswers,
    ledgers: Vec<Ledger<'d>>,
    /// How much of each payment is allocated, by its record.
    used: HashMap<&'d str, Decimal>,
    /// The bill that took each certain payment.
    claimed_by: HashMap<&'d str, &'m Document>,
}

impl<'d> Matching<'_, 'd> {
    /// All claims of all debts, the best first.
    fn rank_claims(&self) -> Vec<Claim<'d>> {
        let first_arrivals = self
            .debts
            .iter()
            .filter_map(|debt| Some((debt.bill.issuer(), debt.documents[0].received?)))
            .into_grouping_map()
            .min();

        let mut ranked = Vec::new();
        for (index, debt) in self.debts.iter().enumerate() {
            let received = debt.documents[0].received;
            for (settlement, distance) in self.find_claims(index) {
                // A copy chooses its due day but not when it arrives, so the distance decides only
                // within one issuer.
                let arrival = match settlement.evidence {
                    Evidence::Reference => received,
                    Evidence::Nothing => None,
                    _ => first_arrivals.get(&debt.bill.issuer()).copied(),
                };
                let rank = (
                    !settlement.evidence.is_named(),
                    settlement.is_guess,
                    self.priorities[index],
                    settlement.evidence,
                    !settlement.is_full_amount,
                    arrival.unwrap_or(jiff::Timestamp::MAX),
                    distance,
                    received,
                    settlement.transaction.day,
                    // No result depends on the order in which anything was imported.
                    (
                        debt.first_day,
                        &debt.bill.id,
                        &settlement.transaction.record,
                    ),
                );
                ranked.push((rank, (index, settlement)));
            }
        }

        ranked.sort_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, claim)| claim).collect()
    }

    /// The claims of one debt after the person's answers, each with its distance in days.
    fn find_claims(&self, index: usize) -> Vec<(Settlement<'d>, i64)> {
        let debt = &self.debts[index];
        let priority = self.priorities[index];
        if debt.bill.is_scam() {
            return Vec::new();
        }

        let mut claims = self.transactions.find_claims(debt, self.confirmations);
        if let Some(plan) = &self.ledgers[index].plan {
            let is_trusted = priority == ClaimPriority::Trusted;
            claims.extend(
                self.transactions
                    .find_instalment_claims(debt, plan, is_trusted),
            );
        }

        claims.retain_mut(|(claim, _)| {
            let payment = claim.transaction;
            if claim.evidence.is_named() {
                return true;
            }

            let verdict = self.numbers.judge(debt, claim);
            claim.is_guess |= verdict == Verdict::Ask
                || payment.collected_from.is_some()
                || priority == ClaimPriority::Rival;
            verdict != Verdict::Denied && !self.is_denied(debt, payment)
        });
        claims
    }

    /// Allocates the certain claims. Returns as guesses those that quote a bill's number and have
    /// its amount, but found the payment taken.
    fn allocate_certain(&mut self, claims: &[Claim<'d>]) -> Vec<Claim<'d>> {
        let mut outbid = Vec::new();
        for &(index, claim) in claims {
            let debt = &self.debts[index];
            let payment = claim.transaction;
            let used = self.used.get(payment.record.as_str()).copied();
            let unallocated = payment.amount - used.unwrap_or_default();
            let is_shared = payment
                .quoted_numbers
                .iter()
                .any(|quoted| debt.references().all(|(own, _)| own != *quoted));

            if unallocated > Decimal::ZERO
                && let Some(allocated) =
                    self.ledgers[index].allocate(debt, claim, unallocated, is_shared)
            {
                *self.used.entry(&payment.record).or_default() += allocated;
                self.claimed_by.insert(&payment.record, &debt.bill);
            } else if claim.evidence == Evidence::Reference && claim.is_full_amount {
                let guess = Settlement {
                    is_guess: true,
                    ..claim
                };
                outbid.push((index, guess));
            }
        }
        outbid
    }

    /// Turns into a question each payment whose amount alone fits both an open bill and one that
    /// the person marked as paid. It may be the very payment that the mark stands for.
    fn question_marked(&mut self, certain: &[Claim<'d>]) {
        let by_amount = certain.iter().filter(|(_, claim)| claim.is_by_amount());
        let by_payment = by_amount.into_group_map_by(|(_, claim)| &claim.transaction.record);
        let by_day = by_payment.into_values().sorted_by_key(|claims| {
            let payment = claims[0].1.transaction;
            (payment.day, &payment.record)
        });

        let mut questioned = vec![false; self.debts.len()];
        for claims in by_day {
            let payment = claims[0].1.transaction;
            let is_free_or_its = |ledger: &Ledger<'_>| {
                ledger.guess.is_none() && (ledger.payments.is_empty() || ledger.has(payment))
            };
            let mut rivals = claims.clone();
            rivals.retain(|(index, _)| is_free_or_its(&self.ledgers[*index]));

            let marked = rivals
                .iter()
                .find(|(index, _)| self.debts[*index].is_marked_by_hand() && !questioned[*index]);
            let open = rivals
                .iter()
                .find(|(index, _)| self.debts[*index].marked_paid.is_none());
            let (Some(&&(marked, _)), Some(&&(open, claim))) = (marked, open) else {
                continue;
            };
            let is_taken_by_amount = |index: usize| {
                let mut payments = self.ledgers[index].payments.iter();
                payments.any(|(by, _)| by.transaction.record == payment.record && by.is_by_amount())
            };
            if !is_taken_by_amount(marked) && !is_taken_by_amount(open) {
                continue;
            }

            questioned[marked] = true;
            for index in [marked, open] {
                let payments = &mut self.ledgers[index].payments;
                payments.retain(|(by, _)| by.transaction.record != payment.record);
            }
            self.ledgers[open].guess = Some(Settlement {
                is_guess: true,
                ..claim
            });
        }
    }

    /// Offers each paid debt a further payment that quotes its number, unless a standing order or
    /// an earlier answer explains that.
    fn offer_second_payments(&mut self) {
        for (index, debt) in self.debts.iter().enumerate() {
            let ledger = &self.ledgers[index];
            if ledger.remaining(debt) != Some(Decimal::ZERO)
                || ledger.payments.is_empty()
                || ledger.plan.is_some()
                || self.priorities[index] != ClaimPriority::Trusted
            {
                continue;
            }

            let quoting = self.transactions.find_second_payments(debt).collect_vec();
            let is_explained = |payment: &&Transaction| {
                payment.is_recurring
                    || self.is_denied(debt, payment)
                    || self.used.contains_key(payment.record.as_str()) && !ledger.has(payment)
            };
            if quoting.iter().any(is_explained) {
                continue;
            }
            if let Some(payment) = quoting.into_iter().find(|payment| !ledger.has(payment)) {
                self.used.insert(&payment.record, payment.amount);
                self.ledgers[index].guess = Some(Settlement {
                    is_guess: true,
                    ..Settlement::by_company(payment)
                });
            }
        }
    }

    /// Takes back each payment that the bank returned.
    fn undo_returned(&mut self) {
        for (index, debt) in self.debts.iter().enumerate() {
            let mut payments = self.ledgers[index].payments.clone();
            payments.retain(|(_, counted)| !counted.is_zero());

            for (settlement, counted) in payments {
                let payment = settlement.transaction;
                let returned = self
                    .transactions
                    .find_remainder_payments(debt, -payment.amount)
                    .filter(|refund| refund.day >= payment.day && is_labelled_as_return(refund))
                    .find(|refund| self.is_free_for(debt, refund));
                if let Some(refund) = returned {
                    self.book(index, refund, -counted);
                }
            }
        }
    }

    /// Allocates the payments of exactly what is left of a partly paid debt, and the refunds of
    /// what is due back.
    fn allocate_remainders(&mut self) {
        let order = (0..self.debts.len())
            .filter(|index| self.priorities[*index] != ClaimPriority::Rival)
            .filter(|index| !self.debts[*index].bill.is_scam())
            .sorted_by_key(|index| self.priorities[*index]);

        for index in order {
            let debt = &self.debts[index];
            let ledger = &self.ledgers[index];
            let left = ledger.remaining(debt).unwrap_or_default();
            let is_partly_paid = debt.marked_paid.is_some() || !ledger.payments.is_empty();
            if left.is_zero() || left > Decimal::ZERO && !is_partly_paid {
                continue;
            }

            let remainder = self
                .transactions
                .find_remainder_payments(debt, left)
                .filter(|payment| {
                    left < Decimal::ZERO || numbers::find_other(debt, payment).is_none()
                })
                .find(|payment| self.is_free_for(debt, payment));
            if let Some(payment) = remainder {
                self.book(index, payment, left);
            }
        }
    }

    /// Settles each mail that only says that a bill is ready by the next payment to its company,
    /// since nothing else ever could.
    fn settle_bills_without_amount(&mut self) {
        let order = self
            .debts
            .iter()
            .enumerate()
            .filter(|(index, _)| self.priorities[*index] == ClaimPriority::Trusted)
            .filter(|(_, debt)| debt.bill.category == BILL)
            .filter(|(_, debt)| debt.owed.is_none() && debt.marked_paid.is_none())
            .sorted_by_key(|(_, debt)| Reverse(debt.first_day));

        for (index, debt) in order {
            let next = self
                .transactions
                .find_following_payments(debt)
                .filter(|payment| self.is_free_for(debt, payment))
                .min_by_key(|payment| payment.day);
            if let Some(payment) = next {
                self.book(index, payment, payment.amount);
            }
        }
    }

    /// Offers each open debt its best guess.
    fn offer(&mut self, guesses: Vec<Claim<'d>>) {
        for (index, guess) in guesses {
            let debt = &self.debts[index];
            let ledger = &mut self.ledgers[index];
            let record = guess.transaction.record.as_str();
            // The bill that took a payment may be a stranger's copy that came first.
            let may_be_copied = |claimant: &&Document| {
                guess.evidence == Evidence::Reference
                    && claimant.issuer() != debt.bill.issuer()
                    && claimant.account_list == debt.bill.account_list
            };
            let is_free = !self.used.contains_key(record)
                || self.claimed_by.get(record).is_some_and(may_be_copied);
            let is_open = ledger.guess.is_none()
                && !ledger.is_covered(debt)
                && (ledger.payments.is_empty() || !guess.is_full_amount);

            if is_open && is_free {
                self.used.insert(record, guess.transaction.amount);
                ledger.guess = Some(guess);
            }
        }
    }

    /// Uses up a payment or a refund for the debt at `index`, of which it settles `counted`.
    fn book(&mut self, index: usize, transaction: &'d Transaction, counted: Decimal) {
        self.used.insert(&transaction.record, transaction.amount);
        self.ledgers[index].add_unless_collected(Settlement::by_company(transaction), counted);
    }

    fn is_free_for(&self, debt: &Debt, transaction: &Transaction) -> bool {
        !self.used.contains_key(transaction.record.as_str()) && !self.is_denied(debt, transaction)
    }

    /// Whether the person said that a payment is not this debt's.
    fn is_denied(&self, debt: &Debt, payment: &Transaction) -> bool {
        debt.documents.iter().any(|document| {
            let entry = (document.id.clone(), payment.record.clone());
            self.confirmations.not_paid_by.contains(&entry)
        })
    }
}

fn is_labelled_as_return(refund: &Transaction) -> bool {
    RETURN_KEYWORDS
        .iter()
        .any(|word| refund.label.contains(word))
}
