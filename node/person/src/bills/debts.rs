//! Groups the documents that are about one debt, and computes what they ask for together.
//!
//! Documents are grouped automatically only if they have the same proven issuer or came in one
//! mail, so that no stranger's document changes a bill. For any other pair, the person is asked.

use std::collections::{BTreeMap, HashMap, HashSet};

use allod_api::{ACCOUNT_SEPARATOR, Subtype};
use allod_app::server::rows::SingletonRow;
use allod_finance::{days_between, row::compact_reference};
use allod_protocol::model::codec::Coded;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::document::{BILL, CREDIT_NOTE, Document, DocumentOrigin};

/// A document is compared with at most this many others that share a number or an amount, since a
/// stranger can send thousands.
const COMPARED_MAX: usize = 16;
/// A bill with the same number is a new version of an earlier one within this time. Numbers may
/// begin anew each year.
const REISSUED_WITHIN_DAYS: i64 = 120;
/// A reminder, a correction or a credit note follows its bill within this time.
const FOLLOWS_WITHIN_DAYS: i64 = 330;
/// Two bills of one amount that lie further apart are those of two months.
const SAME_WITHIN_DAYS: i64 = 20;
/// The highest fixed fee of a reminder. One that adds more than this plus a fifth of the bill is
/// about several bills.
const FEE_MAX: i64 = 40;
/// The most changes that are listed for a debt. The first of them includes all that came before.
const CHANGES_MAX: usize = 16;

/// The person's decisions on grouping. The id of a document maps to that of another document about
/// the same debt, or to `None` if it stands alone.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Joins(pub BTreeMap<String, Option<String>>);

impl Coded for Joins {}

impl SingletonRow for Joins {
    const NAME: &'static str = "documents.joins";
}

/// The documents about one bill. A document that is not a bill forms a group of its own.
pub struct Debt {
    /// Its documents, oldest first.
    pub documents: Vec<Document>,
    /// The main document, which states the debt, with the accounts and the due day of later ones.
    pub bill: Document,
    /// The day of its first document. Without one, it is its due day or the day on which it was
    /// stored, whichever is earlier.
    pub first_day: Option<Date>,
    /// What its documents ask for, without a reminder's fee. It is negative if the company owes
    /// money.
    pub owed: Option<Decimal>,
    /// The day of the last reminder, and the fee that it adds.
    pub reminder: Option<(Date, Decimal)>,
    /// What its last reminders ask for, oldest first.
    pub reminder_sums: Vec<ReminderSum>,
    /// What was owed when the person marked it as paid.
    pub marked_paid: Option<Decimal>,
    /// What its further documents changed, in the order in which they came, and then what its shop
    /// added to them.
    pub changes: Vec<Change>,
}

/// What a reminder asks for, after the payments that its issuer had got.
pub struct ReminderSum {
    pub day: Date,
    pub asked: Decimal,
    /// Whether it also states the bill's total. Otherwise it may be about one instalment.
    pub is_for_whole_bill: bool,
}

/// Whether a reminder about a bill of which `owed` is to pay may add this much as a fee.
pub fn is_plausible_fee(fee: Decimal, owed: Decimal) -> bool {
    owed > Decimal::ZERO
        && fee > Decimal::ZERO
        && fee <= Decimal::from(FEE_MAX) + owed / Decimal::from(5)
}

/// What a debt's documents ask of the person.
#[derive(Clone, PartialEq, Eq)]
pub struct Demand {
    /// With a reminder's fee, and without payments.
    pub amount: Option<Decimal>,
    pub due: Option<Date>,
    pub account_list: String,
}

/// What a further document did to a debt.
pub struct Change {
    pub document: Document,
    pub before: Demand,
    pub after: Demand,
}

impl Debt {
    /// Sums up documents as one debt. `is_joined_by_hand` selects those that the person joined to
    /// it.
    fn from_documents(
        mut documents: Vec<Document>,
        is_joined_by_hand: &dyn Fn(&Document) -> bool,
    ) -> Self {
        documents.sort_by_cached_key(|document| {
            (document.day(), is_follow_up(document), document.received)
        });
        let (main_index, owed) = main_document_and_balance(&documents, is_joined_by_hand);
        let marked = documents
            .iter()
            .rposition(|document| !document.paid_by.is_empty());
        let marked = marked.map(|last| {
            main_document_and_balance(&documents[..=last], is_joined_by_hand)
                .1
                .unwrap_or_default()
        });
        let mut bill = documents[main_index].clone();
        let is_later_reminder = |document: &&Document| {
            document.subtype == Some(Subtype::Reminder) && document.day() >= bill.day()
        };
        let reminders = documents.iter().filter(is_later_reminder).collect_vec();

        let fee = |reminder: &Document, owed: Decimal| {
            let fee = reminder.balance()? - owed;
            is_plausible_fee(fee, owed).then_some(fee)
        };
        let reminder = reminders.last().and_then(|last| {
            Some((
                last.day()?,
                reminders
                    .iter()
                    .filter_map(|reminder| fee(reminder, owed?))
                    .max()
                    .unwrap_or_default(),
            ))
        });

        let reminder_sums = reminders[reminders.len().saturating_sub(COMPARED_MAX)..]
            .iter()
            .filter_map(|reminder| {
                Some(ReminderSum {
                    day: reminder.day()?,
                    asked: reminder.owed()?,
                    is_for_whole_bill: reminder.amount == bill.amount,
                })
            })
            .collect();

        let copies = documents
            .iter()
            .filter(|document| document.category == BILL && document.day() >= bill.day());
        let accounts = bill
            .accounts()
            .chain(copies.flat_map(Document::accounts))
            .unique()
            .join(ACCOUNT_SEPARATOR);
        bill.account_list = accounts;
        let due = reminders
            .iter()
            .filter_map(|reminder| reminder.due)
            .chain(bill.due)
            .max();
        let document_with_due =
            due.and_then(|due| documents.iter().find(|document| document.due == Some(due)));

        if let Some(document) = document_with_due.or(documents
            .iter()
            .rfind(|document| document.category == BILL && document.due.is_some()))
            && !bill.is_due_typed
            && document.due != bill.due
        {
            bill.due = document.due;
            bill.guessed.retain(|field| field != "due");
            if document.is_guessed("due") {
                bill.guessed.push("due".to_owned());
            }
        }

        let since = documents
            .iter()
            .find_map(Document::day)
            .or_else(|| bill.due.into_iter().chain(bill.stored_on()).min());
        Self {
            documents,
            bill,
            first_day: since,
            owed,
            reminder,
            reminder_sums,
            marked_paid: marked,
            changes: Vec::new(),
        }
    }

    /// The last day that one of its documents bears.
    pub fn last_day(&self) -> Option<Date> {
        let days = self.documents.iter().filter_map(Document::day);
        days.chain(self.first_day).max()
    }

    /// The numbers that a payment may quote, each with whether it is certain.
    pub fn references(&self) -> impl Iterator<Item = (String, bool)> {
        let references = self.documents.iter().map(|document| {
            (
                compact_reference(&document.reference),
                !document.is_guessed("reference"),
            )
        });
        references
            .filter(|(reference, _)| reference.contains(|letter: char| letter.is_ascii_digit()))
    }

    /// The amounts with which one payment may have settled it, now or before a later document.
    pub fn settling_amounts(&self) -> Vec<Decimal> {
        let Some(owed) = self.owed else {
            return Vec::new();
        };
        if self.bill.category != BILL {
            return Vec::new();
        }

        let discounted = self
            .bill
            .discounts
            .iter()
            .map(|(_, discount)| owed - discount);
        let amounts = [owed, owed + self.reminder_fee()]
            .into_iter()
            .chain(discounted)
            .chain(self.documents.iter().filter_map(Document::owed));
        amounts
            .filter(|amount| *amount > Decimal::ZERO)
            .unique()
            .collect()
    }

    /// The fee that reminders add, or zero.
    pub fn reminder_fee(&self) -> Decimal {
        self.reminder.map(|(_, fee)| fee).unwrap_or_default()
    }
}

/// What these documents ask for as one debt, with a reminder's fee. There must be at least one.
pub fn asked_by(documents: Vec<Document>) -> Decimal {
    let debt = Debt::from_documents(documents, &|_| false);
    debt.owed.unwrap_or_default() + debt.reminder_fee()
}

/// Finds what a shop changed by adding values to an invoice that it had delivered.
fn find_addition(document: &Document) -> Option<Change> {
    if document.added_later.is_empty() {
        return None;
    }

    let after = Demand {
        amount: document.balance(),
        due: document.due,
        account_list: document.account_list.clone(),
    };
    let mut before = after.clone();
    if document.is_added_later("total") {
        before.amount = None;
    } else if document.is_added_later("payable") {
        before.amount = document.amount;
    }
    if document.is_added_later("due") {
        before.due = None;
    }
    if document.is_added_later("iban") {
        before.account_list.clear();
    }

    (before != after).then(|| Change {
        document: document.clone(),
        before,
        after,
    })
}

/// Finds what each further document changed. It goes by their arrival, since a sender chooses a
/// document's date.
fn list_changes(
    documents: &[Document],
    is_joined_by_hand: &dyn Fn(&Document) -> bool,
) -> Vec<Change> {
    if documents.len() < 2 {
        return Vec::new();
    }

    // A document that the person joined came after the bill that it was joined to.
    let mut documents = documents.to_vec();
    documents.sort_by_key(|document| {
        (
            is_joined_by_hand(document),
            document.received.or(document.stored),
        )
    });
    let demand_of_first = |count: usize| {
        let debt = Debt::from_documents(documents[..count].to_vec(), is_joined_by_hand);
        Demand {
            amount: debt.owed.map(|owed| owed + debt.reminder_fee()),
            due: debt.bill.due,
            account_list: debt.bill.account_list,
        }
    };

    // The files of the first mail are one invoice in several formats.
    let is_copy = |document: &&Document| {
        !document.mail_digest.is_empty()
            && document.mail_digest == documents[0].mail_digest
            && !is_follow_up(document)
    };
    let original_count = 1 + documents[1..].iter().take_while(is_copy).count();
    let first_listed = original_count.max(documents.len().saturating_sub(CHANGES_MAX));

    let mut changes = Vec::new();
    let mut before = demand_of_first(original_count);
    for (index, document) in documents.iter().enumerate().skip(first_listed) {
        let after = demand_of_first(index + 1);
        if after != before {
            changes.push(Change {
                document: document.clone(),
                before,
                after: after.clone(),
            });
        }
        before = after;
    }
    changes
}

/// Whether a document refers to an earlier bill: it is a credit note, a reminder or a correction.
pub fn is_follow_up(document: &Document) -> bool {
    document.category == CREDIT_NOTE
        || matches!(
            document.subtype,
            Some(Subtype::Reminder | Subtype::Correction)
        )
}

/// Returns the index of the main document, and what all documents ask for together. They must be
/// sorted by time.
fn main_document_and_balance(
    documents: &[Document],
    is_joined_by_hand: &dyn Fn(&Document) -> bool,
) -> (usize, Option<Decimal>) {
    let rank = |document: &Document| {
        let priority = match document.subtype {
            _ if document.category != BILL => 0,
            Some(Subtype::Reminder) => 1,
            Some(Subtype::Announcement) => 2,
            Some(Subtype::Correction) => 4,
            _ => 3,
        };

        // The first reminder has no fee yet.
        let day = if priority > 1 { document.day() } else { None };
        (
            priority,
            !is_joined_by_hand(document) || priority == 4,
            day,
            !document.is_guessed("amount"),
            document.file_name.ends_with(".pdf"),
        )
    };

    let main_index = (0..documents.len())
        .rev()
        .max_by_key(|index| rank(&documents[*index]))
        .unwrap_or_default();
    let bill = &documents[main_index];

    // A correction is often preceded by a credit note for the whole of the invoice that it
    // replaces.
    let is_deductible = |credit: &&Document| {
        let refers_to_bill =
            compact_reference(&credit.refers_to) == compact_reference(&bill.reference);
        bill.category == BILL
            && credit.category == CREDIT_NOTE
            && (bill.subtype != Some(Subtype::Correction)
                || refers_to_bill
                || credit.day() > bill.day())
    };
    // Credit notes of one amount and day are copies, unless they state different numbers.
    let mut numbers_by_credit = HashMap::<_, HashSet<String>>::new();
    for credit in documents.iter().filter(is_deductible) {
        let amount = credit.amount.unwrap_or_default().abs();
        let numbers = numbers_by_credit.entry((amount, credit.day())).or_default();
        if !credit.reference.is_empty() && !credit.is_guessed("reference") {
            numbers.insert(compact_reference(&credit.reference));
        }
    }
    let credited: Decimal = numbers_by_credit
        .iter()
        .map(|((amount, _), numbers)| *amount * Decimal::from(numbers.len().max(1)))
        .sum();
    (main_index, bill.balance().map(|balance| balance - credited))
}

/// Groups documents into debts, in the order of each debt's first document.
pub fn group_into_debts(documents: Vec<Document>, joins: &Joins) -> Vec<Debt> {
    let mut order =
        Vec::from_iter((0..documents.len()).filter(|index| may_be_grouped(&documents[*index])));
    order.sort_by_cached_key(|index| {
        (
            is_follow_up(&documents[*index]),
            documents[*index].day(),
            documents[*index].received,
        )
    });
    let mut group_of = Vec::from_iter(0..documents.len());
    let mut earlier = HashMap::<(String, String), Vec<usize>>::new();

    for index in order {
        let document = &documents[index];
        let issuer = document.proven_issuer();
        let key = |number: &str| {
            Some((issuer.clone()?, compact_reference(number)))
                .filter(|(_, number)| !number.is_empty())
        };
        let mail_key = if document.mail_digest.is_empty() {
            None
        } else {
            Some((
                format!("{:?}", document.origin),
                document.mail_digest.clone(),
            ))
        };
        let keys = [key(&document.refers_to), mail_key, key(&document.reference)];
        let others = keys.iter().flatten().filter_map(|key| earlier.get(key));
        let mut others = others.flat_map(|indexes| indexes.iter().rev().take(COMPARED_MAX));
        if let Some(other) = others.find(|other| is_same_debt(document, &documents[**other]))
            && !joins.0.contains_key(&document.id)
        {
            group_of[index] = group_of[*other];
        }

        keys.into_iter()
            .skip(1)
            .flatten()
            .for_each(|key| earlier.entry(key).or_default().push(index));
    }

    let index_by_id: HashMap<&str, usize> = documents
        .iter()
        .enumerate()
        .map(|(index, document)| (document.id.as_str(), index))
        .collect();
    for (document, other) in &joins.0 {
        if let (Some(document), Some(other)) = (
            index_by_id.get(document.as_str()),
            other.as_deref().and_then(|id| index_by_id.get(id)),
        ) && !documents[*document].is_scam()
            && !documents[*other].is_scam()
        {
            let from = group_of[*document];
            let to = group_of[*other];
            group_of
                .iter_mut()
                .filter(|group| **group == from)
                .for_each(|group| *group = to);
        }
    }

    let is_joined_by_hand =
        |document: &Document| joins.0.get(&document.id).is_some_and(Option::is_some);
    let mut groups = BTreeMap::<usize, Vec<Document>>::new();
    group_of
        .into_iter()
        .zip(documents)
        .for_each(|(group, document)| groups.entry(group).or_default().push(document));
    groups
        .into_values()
        .map(|documents| {
            let mut changes = list_changes(&documents, &is_joined_by_hand);
            changes.extend(documents.iter().filter_map(find_addition).take(CHANGES_MAX));
            Debt {
                changes,
                ..Debt::from_documents(documents, &is_joined_by_hand)
            }
        })
        .collect()
}

/// Whether a document is a bill or a credit note, and no scam.
fn may_be_grouped(document: &Document) -> bool {
    [BILL, CREDIT_NOTE].contains(&document.category.as_str()) && !document.is_scam()
}

/// Whether a document is certainly about the same debt as an earlier one of the same issuer or
/// mail.
fn is_same_debt(document: &Document, other: &Document) -> bool {
    let document_number = compact_reference(&document.reference);
    let other_number = compact_reference(&other.reference);
    let has_same_number = !document_number.is_empty() && document_number == other_number;
    let refers_to_other =
        !other_number.is_empty() && compact_reference(&document.refers_to) == other_number;
    let gap_days = days_apart(other, document).unwrap_or_default();

    let is_same_mail =
        !document.mail_digest.is_empty() && document.mail_digest == other.mail_digest;

    // A sender's mail account may be in other hands. The real bill then stays as it is.
    let is_redirected =
        !is_same_mail && !other.account_list.is_empty() && names_another_account(document, other);
    match () {
        () if is_redirected || differ_in_currency(document, other) => false,
        // Any employee sends a shop's invoices. Only its owner changes one, by a correction or a
        // credit note.
        () if matches!(document.origin, DocumentOrigin::Shop(_)) && !is_follow_up(document) => {
            false
        }
        // A billing service writes for many sellers, whose numbers may coincide.
        () if differ_in_seller(document, other) => false,
        () if is_same_mail && document.category == other.category => {
            let is_unsure = |number: &str, document: &Document| {
                number.is_empty() || document.is_guessed("reference")
            };
            let is_one_exact = document.is_guessed("amount") != other.is_guessed("amount");
            refers_to_other
                || document.amount == other.amount
                    && (has_same_number
                        || is_one_exact
                            && (is_unsure(&document_number, document)
                                || is_unsure(&other_number, other)))
                || has_same_number && (is_one_exact || is_follow_up(document))
        }
        () if is_follow_up(document) => {
            (refers_to_other || has_same_number)
                && (-SAME_WITHIN_DAYS..=FOLLOWS_WITHIN_DAYS).contains(&gap_days)
        }
        // A guessed number may be the customer's, which each month's bill has.
        () if document.is_guessed("reference") || other.is_guessed("reference") => {
            has_same_number
                && document.amount == other.amount
                && (gap_days == 0
                    || document.subtype != other.subtype && gap_days <= SAME_WITHIN_DAYS)
        }
        () => has_same_number && gap_days <= REISSUED_WITHIN_DAYS,
    }
}

fn days_apart(earlier: &Document, later: &Document) -> Option<i64> {
    Some(days_between(earlier.day()?, later.day()?))
}

fn differ_in_currency(document: &Document, other: &Document) -> bool {
    !document.currency.is_empty()
        && !other.currency.is_empty()
        && document.currency != other.currency
}

/// Whether both documents state their seller exactly, and it is not the same.
fn differ_in_seller(document: &Document, other: &Document) -> bool {
    let is_exact =
        |document: &Document| !document.author.is_empty() && !document.is_guessed("author");
    is_exact(document)
        && is_exact(other)
        && compact_reference(&document.author) != compact_reference(&other.author)
}

/// Whether `document` names a bank account that `other` does not.
fn names_another_account(document: &Document, other: &Document) -> bool {
    document
        .accounts()
        .any(|account| !other.accounts().contains(&account))
}

/// For each debt, finds the index of another debt that it may be a part of, to suggest to the
/// person. `is_doubtful` marks the debts with a warning about their sender.
///
/// The suggestion is attached to the doubtful document, and never to the bill that it resembles.
/// There is none if that document names a new account.
pub fn suggest_joins(debts: &[Debt], is_doubtful: &[bool], joins: &Joins) -> Vec<Option<usize>> {
    let mut order = Vec::from_iter(
        (0..debts.len())
            .filter(|index| debts[*index].owed.is_some() && may_be_grouped(&debts[*index].bill)),
    );
    order.sort_by_cached_key(|index| {
        (
            is_follow_up(&debts[*index].bill),
            debts[*index].first_day,
            debts[*index].bill.received,
        )
    });
    let mut suggestions = vec![None; debts.len()];
    let mut earlier = HashMap::<String, Vec<usize>>::new();

    for index in order {
        let document = &debts[index].bill;
        let numbers =
            [&document.refers_to, &document.reference].map(|number| compact_reference(number));
        let amount = document
            .amount
            .map(|amount| format!("{} {}", document.company_id, amount.abs().normalize()));
        // A copy is compared with its original first, since sellers reuse numbers.
        let copy_key = match document.balance() {
            Some(balance) if !numbers[1].is_empty() && !is_follow_up(document) => {
                format!("{} {}", numbers[1], balance.normalize())
            }
            _ => String::new(),
        };
        let keys = [copy_key]
            .into_iter()
            .chain(numbers)
            .chain(amount)
            .filter(|key| !key.is_empty())
            .collect_vec();
        let others = keys
            .iter()
            .filter_map(|key| earlier.get(key))
            .flat_map(|indexes| indexes.iter().rev().take(COMPARED_MAX));

        for other in others
            .copied()
            .filter(|other| may_be_same_debt(document, &debts[*other].bill))
        {
            let issuer = document.proven_issuer();
            let has_same_issuer = issuer.is_some() && issuer == debts[other].bill.proven_issuer();
            let is_collected = |debt: usize| debts[debt].bill.origin == DocumentOrigin::Collected;
            let proves_less = is_collected(other) && !is_collected(index)
                || is_doubtful[other]
                    && debts[other].bill.origin == DocumentOrigin::Unconfirmed
                    && document.has_proven_sender();
            let is_other_weaker = is_doubtful[other] && !is_doubtful[index] && !has_same_issuer
                || proves_less && !is_follow_up(document);
            let (part, whole) = if is_other_weaker {
                (other, index)
            } else {
                (index, other)
            };
            let part_bill = &debts[part].bill;
            let bill = &debts[whole].bill;
            let is_declined = debts[part]
                .documents
                .iter()
                .chain(&debts[whole].documents)
                .any(|member| joins.0.get(&member.id) == Some(&None));

            if !is_declined
                && (has_same_issuer
                    || !names_another_account(part_bill, bill)
                    || !is_doubtful[part] && bill.account_list.is_empty())
            {
                suggestions[part].get_or_insert(whole);
            }
        }

        keys.into_iter()
            .for_each(|key| earlier.entry(key).or_default().push(index));
    }
    suggestions
}

/// Whether a document may be about the debt of an earlier one that has its number or its amount.
fn may_be_same_debt(document: &Document, other: &Document) -> bool {
    let document_number = compact_reference(&document.reference);
    let other_number = compact_reference(&other.reference);
    let is_named_like = |first: &Document, other: &Document| {
        !other.company_id.is_empty() && first.lookalike_company_ids().contains(&other.company_id)
    };
    let has_same_number = !other_number.is_empty()
        && (document_number == other_number
            || compact_reference(&document.refers_to) == other_number);
    let lacks_number = other_number.is_empty()
        || if is_follow_up(document) {
            document.refers_to.is_empty()
                && (document_number.is_empty() || document.category != BILL)
        } else {
            document_number.is_empty()
        };
    let has_same_amount = document.amount.map(|amount| amount.abs()) == other.amount;
    let gap_days = days_apart(other, document).unwrap_or_default();

    let is_plausible = match is_follow_up(document) {
        true => {
            (has_same_number || lacks_number && has_same_amount)
                && (0..=FOLLOWS_WITHIN_DAYS).contains(&gap_days)
        }
        // Two mails that each announce the same amount are as likely two purchases.
        false => {
            let arrival_gap_days = document
                .received_on()
                .zip(other.received_on())
                .map(|(first, other)| days_between(other, first).abs());
            let is_close = gap_days <= SAME_WITHIN_DAYS
                || arrival_gap_days.is_some_and(|days| days <= 2)
                    && gap_days <= 2 * SAME_WITHIN_DAYS
                    && document.subtype != other.subtype;
            is_close
                && (has_same_number
                    || lacks_number
                        && has_same_amount
                        && (document.subtype != other.subtype || gap_days == 0))
        }
    };

    is_plausible
        && other.category == BILL
        && !differ_in_currency(document, other)
        && (is_named_like(document, other) || is_named_like(other, document))
}
