//! Finds the debts that may be a part of another, so that the person can be asked.
//!
//! Of such a pair, the *whole* is the bill, and the *part* is the document that would join it: the
//! one that proves less about its sender, or else the later one. A bill whose balance the next
//! one carries over is a part of that one.

use std::collections::HashMap;

use allod_text::{account::compact_reference, sender_names::name_key, time_text::days_between};
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    Debt,
    comparison::{
        COMPARED_MAX, FOLLOWS_WITHIN_DAYS, SAME_WITHIN_DAYS, days_after, differ_in_currency,
        has_number, has_same_number, may_be_grouped, may_carry_over, names_another_account,
        refers_to,
    },
    grouping::Joins,
    is_follow_up,
};
use crate::document::{BILL, Document, DocumentOrigin};

/// A mail that announces a bill arrives at most this long before or after that bill.
const ANNOUNCED_WITHIN_DAYS: i64 = 2;

/// For each debt, finds the index of another debt that it may be a part of. `is_doubtful` marks the
/// debts with a warning about their sender or their account.
pub fn suggest_joins(debts: &[Debt], is_doubtful: &[bool], joins: &Joins) -> Vec<Option<usize>> {
    let candidates = debts
        .iter()
        .zip(is_doubtful.iter().copied())
        .enumerate()
        .map(|(index, (debt, is_doubtful))| Candidate {
            index,
            debt,
            is_doubtful,
        })
        .filter(|it| it.debt.owed.is_some() || it.bill().lacks_credited_amount())
        .filter(|it| may_be_grouped(it.bill()))
        .sorted_by_cached_key(|it| {
            (
                is_follow_up(it.bill()),
                it.debt.first_day,
                it.bill().received,
            )
        });

    let mut suggestions = vec![None; debts.len()];
    let mut by_key = HashMap::<Key, Vec<Candidate<'_>>>::new();
    let mut by_author = HashMap::<String, Vec<Candidate<'_>>>::new();
    for later in candidates {
        if later.is_plain_bill() {
            let former = by_author.entry(name_key(&later.bill().author)).or_default();
            let mut recent = former.iter().rev().take(COMPARED_MAX);
            if let Some(earlier) = recent.find(|earlier| later.may_replace(earlier, joins)) {
                suggestions[earlier.index].get_or_insert(later.index);
            }
            former.push(later);
        }

        let keys = Key::of(later.bill());
        let similar = keys
            .iter()
            .filter_map(|key| by_key.get(key))
            .flat_map(|others| others.iter().rev().take(COMPARED_MAX))
            .filter(|earlier| may_be_same_debt(later.bill(), earlier.bill()));

        for earlier in similar {
            let (part, whole) = if earlier.proves_less_than(&later) {
                (earlier, &later)
            } else {
                (&later, earlier)
            };
            if part.may_join(whole, joins) {
                suggestions[part.index].get_or_insert(whole.index);
            }
        }

        for key in keys {
            by_key.entry(key).or_default().push(later);
        }
    }
    suggestions
}

/// A debt, with its position among all.
#[derive(Clone, Copy)]
struct Candidate<'d> {
    index: usize,
    debt: &'d Debt,
    is_doubtful: bool,
}

impl Candidate<'_> {
    fn bill(&self) -> &Document {
        &self.debt.bill
    }

    fn is_plain_bill(&self) -> bool {
        let bill = self.bill();
        bill.category == BILL && !is_follow_up(bill) && !bill.author.is_empty()
    }

    /// Whether it may carry over the balance of an earlier bill under the same name.
    fn may_replace(&self, earlier: &Self, joins: &Joins) -> bool {
        let origin = &self.bill().origin;
        let is_as_credible = *origin == DocumentOrigin::File || *origin == earlier.bill().origin;
        is_as_credible
            && !self.is_doubtful
            && may_carry_over(self.bill(), earlier.bill())
            && earlier.may_join(self, joins)
    }

    fn has_issuer_of(&self, other: &Self) -> bool {
        let issuer = self.bill().proven_issuer();
        issuer.is_some() && issuer == other.bill().proven_issuer()
    }

    /// Whether it is the part although it came first, as a stranger's copy may.
    fn proves_less_than(&self, later: &Self) -> bool {
        if self.is_doubtful && !later.is_doubtful && !self.has_issuer_of(later) {
            return true;
        }

        let has_weaker_origin = match self.bill().origin {
            DocumentOrigin::Collected => later.bill().origin != DocumentOrigin::Collected,
            DocumentOrigin::Unconfirmed => self.is_doubtful && later.bill().has_proven_sender(),
            _ => false,
        };
        has_weaker_origin && !is_follow_up(later.bill())
    }

    /// Whether the person may be asked to join it to `whole`. They are not if they have said no, or
    /// if a yes would give a bill somebody else's account.
    fn may_join(&self, whole: &Self, joins: &Joins) -> bool {
        let mut documents = self.debt.documents.iter().chain(&whole.debt.documents);
        if documents.any(|document| joins.is_separated(document)) {
            return false;
        }

        let gives_first_account = !self.is_doubtful && whole.bill().account_list.is_empty();
        self.has_issuer_of(whole)
            || gives_first_account
            || !names_another_account(self.bill(), whole.bill())
    }
}

/// What a bill shares with the others that it is compared with.
#[derive(PartialEq, Eq, Hash)]
enum Key {
    /// A number, and what is asked for under it.
    Copy(String, Decimal),
    Number(String),
    /// A company's id, and a total without its sign.
    Amount(String, Decimal),
}

impl Key {
    /// The keys of a bill. A copy is compared with its original first, since sellers reuse numbers.
    fn of(bill: &Document) -> Vec<Self> {
        let mut keys = Vec::new();
        if let Some(balance) = bill.balance()
            && has_number(bill)
            && !is_follow_up(bill)
        {
            keys.push(Self::Copy(compact_reference(&bill.reference), balance));
        }

        for number in [&bill.refers_to, &bill.reference] {
            let number = compact_reference(number);
            if !number.is_empty() {
                keys.push(Self::Number(number));
            }
        }

        if let Some(amount) = bill.amount {
            keys.push(Self::Amount(bill.company_id.clone(), amount.abs()));
        }
        keys
    }
}

/// Whether a document may be about the debt of an earlier one that has its number or its amount.
fn may_be_same_debt(document: &Document, earlier: &Document) -> bool {
    let is_comparable = earlier.category == BILL
        && !differ_in_currency(document, earlier)
        && (is_named_like(document, earlier) || is_named_like(earlier, document));

    if !is_comparable {
        false
    } else if is_follow_up(document) {
        may_follow_up(document, earlier)
    } else {
        may_be_copy(document, earlier)
    }
}

fn is_named_like(document: &Document, other: &Document) -> bool {
    !other.company_id.is_empty() && document.lookalike_company_ids().contains(&other.company_id)
}

fn has_same_amount(document: &Document, earlier: &Document) -> bool {
    document.amount.map(|amount| amount.abs()) == earlier.amount
}

/// Whether a reminder, a correction or a credit note names the earlier bill, or has its amount and
/// names no other.
fn may_follow_up(document: &Document, earlier: &Document) -> bool {
    if !(0..=FOLLOWS_WITHIN_DAYS).contains(&days_after(document, earlier)) {
        return false;
    }
    if has_same_number(document, earlier) || refers_to(document, earlier) {
        return true;
    }

    // The number on a credit note is its own, and that on a reminder is its bill's.
    let names_a_bill =
        !document.refers_to.is_empty() || document.category == BILL && has_number(document);
    let names_another_bill = names_a_bill && has_number(earlier);
    has_same_amount(document, earlier) && !names_another_bill
}

/// Whether a bill came soon after the earlier one, and has its number, or its amount and no other
/// number.
fn may_be_copy(document: &Document, earlier: &Document) -> bool {
    let gap_days = days_after(document, earlier);
    let is_other_form = document.subtype != earlier.subtype;
    let has_same_due_day = document.due.is_some() && document.due == earlier.due;
    // An announcement has the day of its mail, which may be weeks after the date of its bill.
    let is_announced =
        is_other_form && arrived_together(document, earlier) && gap_days <= 2 * SAME_WITHIN_DAYS;
    if gap_days > SAME_WITHIN_DAYS && !is_announced && !has_same_due_day {
        return false;
    }
    if has_same_number(document, earlier) || refers_to(document, earlier) {
        return true;
    }

    // Otherwise, two mails that each announce the same amount are as likely two purchases.
    let is_one_purchase = is_other_form || gap_days == 0 || has_same_due_day;
    let differ_in_number = has_number(document) && has_number(earlier);
    has_same_amount(document, earlier) && is_one_purchase && !differ_in_number
}

fn arrived_together(document: &Document, other: &Document) -> bool {
    let days = document.received_on().zip(other.received_on());
    days.is_some_and(|(first, second)| days_between(first, second).abs() <= ANNOUNCED_WITHIN_DAYS)
}
