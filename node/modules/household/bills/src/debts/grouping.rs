//! Decides which documents are about one debt.
//!
//! Allod joins two documents by itself only if they have the same proven issuer or came in one
//! mail, so that no stranger's document changes a bill. A reminder can add no more than a fee, so
//! it needs only the bill's sender. The person's own decisions come last.

use std::collections::{BTreeMap, HashMap};

use allod_api::Subtype;
use allod_handlers::server::rows::SingletonRow;
use allod_protocol::model::codec::Coded;
use allod_text::account::compact_reference;
use itertools::Itertools;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::{
    comparison::{
        CARRIED_WITHIN_DAYS, COMPARED_MAX, FOLLOWS_WITHIN_DAYS, SAME_WITHIN_DAYS, came_in_one_mail,
        days_after, differ_in_currency, differ_in_seller, has_number, has_same_number,
        may_be_grouped, names_another_account, refers_to,
    },
    is_follow_up,
};
use crate::document::{Document, DocumentOrigin};

/// A bill with the same number is a new version of an earlier one within this time. Numbers may
/// begin anew each year.
const REISSUED_WITHIN_DAYS: i64 = 120;

/// The person's decisions on grouping. The id of a document maps to that of another document about
/// the same debt, or to `None` if it stands alone.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Joins(pub BTreeMap<String, Option<String>>);

impl Coded for Joins {}

impl SingletonRow for Joins {
    const NAME: &'static str = "documents.joins";
}

impl Joins {
    /// Whether the person joined this document to another.
    pub(super) fn is_joined(&self, document: &Document) -> bool {
        matches!(self.0.get(&document.id), Some(Some(_)))
    }

    /// Whether the person said that this document is a bill of its own.
    pub(super) fn is_separated(&self, document: &Document) -> bool {
        matches!(self.0.get(&document.id), Some(None))
    }
}

/// Splits documents into those of each debt, in the order of each debt's first document.
pub(super) fn group(documents: Vec<Document>, joins: &Joins) -> Vec<Vec<Document>> {
    let mut group_of = group_by_rules(&documents, joins);
    apply_joins(&mut group_of, &documents, joins);

    let mut groups = BTreeMap::<usize, Vec<Document>>::new();
    for (group, document) in group_of.into_iter().zip(documents) {
        groups.entry(group).or_default().push(document);
    }
    groups.into_values().collect()
}

/// What a document shares with the earlier ones that it is compared with.
#[derive(PartialEq, Eq, Hash)]
enum Key {
    /// A proven issuer, and a number.
    Number(String, String),
    /// A proven issuer, and what a bill asks for.
    Balance(String, Decimal),
    /// The id of a company or the sender of saved mail, and the number of a confirmed bill of it.
    Reminded(String, String),
    /// Where a mail came from, and its digest.
    Mail(String, String),
}

impl Key {
    /// The keys under which later documents find this one.
    fn of(document: &Document) -> impl Iterator<Item = Self> {
        let keys = [
            Self::mail(document),
            Self::number(document, &document.reference),
            Self::balance(document, document.owed()),
        ];
        let is_confirmed = is_own_or_answered(document) && !is_follow_up(document);
        let senders = [Some(document.company_id.clone()), document.claim_key()];
        let senders = senders.into_iter().flatten();
        let reminded = senders.filter_map(|sender| Self::reminded(sender, document));
        let reminded = if is_confirmed {
            reminded.collect()
        } else {
            Vec::new()
        };
        keys.into_iter().flatten().chain(reminded)
    }

    /// The keys under which this document looks for earlier ones, the best first.
    fn sought_by(document: &Document) -> impl Iterator<Item = Self> {
        let keys = [
            Self::number(document, &document.refers_to),
            Self::mail(document),
            Self::number(document, &document.reference),
            Self::balance(document, carried_balance(document)),
            Self::sought_by_reminder(document),
        ];
        keys.into_iter().flatten()
    }

    fn sought_by_reminder(document: &Document) -> Option<Self> {
        if document.subtype != Some(Subtype::Reminder) {
            None
        } else if is_own_or_answered(document) {
            Self::reminded(document.company_id.clone(), document)
        } else {
            Self::reminded(document.claim_key()?, document)
        }
    }

    fn reminded(sender: String, document: &Document) -> Option<Self> {
        let number = compact_reference(&document.reference);
        (!sender.is_empty() && !number.is_empty()).then_some(Self::Reminded(sender, number))
    }

    fn number(document: &Document, number: &str) -> Option<Self> {
        let number = compact_reference(number);
        if number.is_empty() {
            return None;
        }
        Some(Self::Number(document.proven_issuer()?, number))
    }

    fn balance(document: &Document, amount: Option<Decimal>) -> Option<Self> {
        Some(Self::Balance(document.proven_issuer()?, amount?))
    }

    fn mail(document: &Document) -> Option<Self> {
        if document.mail_digest.is_empty() {
            return None;
        }
        let origin = format!("{:?}", document.origin);
        Some(Self::Mail(origin, document.mail_digest.clone()))
    }
}

/// Whether the person chose a document, or said who its sender is.
fn is_own_or_answered(document: &Document) -> bool {
    matches!(
        document.origin,
        DocumentOrigin::Typed | DocumentOrigin::File
    ) || document.identity.answer.is_some()
}

/// Gives each document the number of its group, which is the position of that group's first.
fn group_by_rules(documents: &[Document], joins: &Joins) -> Vec<usize> {
    let referring = documents
        .iter()
        .filter(|document| !document.refers_to.is_empty());
    let referred: HashMap<&str, &str> = referring
        .map(|document| (document.reference.as_str(), document.refers_to.as_str()))
        .collect();
    // Of corrections that came at once, each follows the one that it names.
    let depth = |document: &Document| {
        let first = Some(document.reference.as_str());
        let chain = std::iter::successors(first, |number| referred.get(number).copied());
        chain.take(COMPARED_MAX).count()
    };

    // Bills come first, since what follows them may arrive earlier or be backdated.
    let order = documents
        .iter()
        .enumerate()
        .filter(|(_, document)| may_be_grouped(document) && !document.lacks_credited_amount())
        .sorted_by_cached_key(|(_, it)| {
            (is_follow_up(it), it.day(), it.received, depth(it), &it.id)
        });

    let mut group_of = Vec::from_iter(0..documents.len());
    let mut earlier = HashMap::<Key, Vec<usize>>::new();
    for (index, document) in order {
        let same_debt = Key::sought_by(document)
            .filter_map(|key| earlier.get(&key))
            .flat_map(|others| others.iter().rev().take(COMPARED_MAX))
            .find(|other| is_same_debt(document, &documents[**other]));
        if let Some(other) = same_debt
            && !joins.0.contains_key(&document.id)
        {
            group_of[index] = group_of[*other];
        }

        // What names a number that a shop has used twice is about the first invoice.
        let namesakes = Key::number(document, &document.reference).and_then(|it| earlier.get(&it));
        let first = namesakes.map(|namesakes| &documents[namesakes[0]]);
        if is_plain_shop_invoice(document)
            && first.is_some_and(|first| days_after(document, first) <= SAME_WITHIN_DAYS)
        {
            continue;
        }

        for key in Key::of(document) {
            earlier.entry(key).or_default().push(index);
        }
    }
    group_of
}

/// Merges the groups of the documents that the person joined, unless one is a scam.
fn apply_joins(group_of: &mut [usize], documents: &[Document], joins: &Joins) {
    let index_by_id: HashMap<&String, usize> = documents
        .iter()
        .enumerate()
        .filter(|(_, document)| !document.is_scam())
        .map(|(index, document)| (&document.id, index))
        .collect();
    let pairs = joins.0.iter().filter_map(|(part, whole)| {
        Some((*index_by_id.get(part)?, *index_by_id.get(whole.as_ref()?)?))
    });

    for (part, whole) in pairs {
        let from = group_of[part];
        let to = group_of[whole];
        for group in group_of.iter_mut().filter(|group| **group == from) {
            *group = to;
        }
    }
}

/// Whether a document is certainly about the same debt as an earlier one of the same issuer or
/// mail.
fn is_same_debt(document: &Document, earlier: &Document) -> bool {
    if must_stay_apart(document, earlier) {
        false
    } else if came_in_one_mail(document, earlier) && document.category == earlier.category {
        is_copy_in_one_mail(document, earlier)
    } else if is_follow_up(document) {
        follows_up(document, earlier)
    } else {
        is_new_version(document, earlier) || carries_over(document, earlier)
    }
}

/// Whether joining the two would be wrong or unsafe, whatever their numbers say.
fn must_stay_apart(document: &Document, earlier: &Document) -> bool {
    // A sender's mail account may be in other hands. The real bill then stays as it is.
    let may_give_first_account = earlier.account_list.is_empty()
        && document.proven_issuer().is_some()
        && document.proven_issuer() == earlier.proven_issuer();
    let is_redirected = !came_in_one_mail(document, earlier)
        && !may_give_first_account
        && names_another_account(document, earlier);
    // A billing service writes for many sellers, whose numbers may coincide.
    let is_of_other_seller = differ_in_seller(document, earlier);

    is_redirected
        || is_plain_shop_invoice(document)
        || is_of_other_seller
        || differ_in_currency(document, earlier)
}

/// Any employee sends a shop's invoices. Only its owner changes one, by a correction or a credit
/// note.
fn is_plain_shop_invoice(document: &Document) -> bool {
    matches!(document.origin, DocumentOrigin::Shop(_)) && !is_follow_up(document)
}

/// Whether two files of one mail are one invoice. If one is XML and the other a PDF, Allod may have
/// misread either the number or the amount of the PDF.
fn is_copy_in_one_mail(document: &Document, other: &Document) -> bool {
    let has_same_amount = document.amount == other.amount;
    let is_one_exact = document.is_exact() != other.is_exact();
    let is_number_sure = |it: &Document| has_number(it) && !it.is_guessed("reference");

    if refers_to(document, other) {
        true
    } else if has_same_number(document, other) {
        has_same_amount || is_one_exact || is_follow_up(document)
    } else {
        has_same_amount && is_one_exact && !(is_number_sure(document) && is_number_sure(other))
    }
}

/// Whether a reminder, a correction or a credit note names the earlier bill, and came in time.
fn follows_up(document: &Document, earlier: &Document) -> bool {
    let is_named = refers_to(document, earlier) || has_same_number(document, earlier);
    is_named && (-SAME_WITHIN_DAYS..=FOLLOWS_WITHIN_DAYS).contains(&days_after(document, earlier))
}

/// Whether a bill is the earlier one, sent again.
fn is_new_version(document: &Document, earlier: &Document) -> bool {
    if !has_same_number(document, earlier) {
        return false;
    }

    let gap_days = days_after(document, earlier);
    if !document.is_guessed("reference") && !earlier.is_guessed("reference") {
        return gap_days <= REISSUED_WITHIN_DAYS;
    }

    // A guessed number may be the customer's, which each month's bill has.
    let is_announced_bill = document.subtype != earlier.subtype && gap_days <= SAME_WITHIN_DAYS;
    document.amount == earlier.amount && (gap_days == 0 || is_announced_bill)
}

/// Whether a bill asks for the earlier one's balance on top of its own charges.
fn carries_over(document: &Document, earlier: &Document) -> bool {
    carried_balance(document).is_some_and(|carried| earlier.owed() == Some(carried))
        && (1..=CARRIED_WITHIN_DAYS).contains(&days_after(document, earlier))
}

/// What a bill asks for beyond its own total.
fn carried_balance(document: &Document) -> Option<Decimal> {
    let carried = document.owed()? - document.amount?;
    (carried > Decimal::ZERO).then_some(carried)
}
