//! Lists what each further document changed about a debt, so that no change is silent.

use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{Debt, comparison::came_in_one_mail, grouping::Joins, is_follow_up};
use crate::document::Document;

/// The most changes that are listed for a debt. The first of them includes all that came before.
const CHANGES_MAX: usize = 16;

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

/// Lists what the further documents changed, and then what a shop added to them.
pub(super) fn list(documents: &[Document], joins: &Joins) -> Vec<Change> {
    let mut changes = list_by_arrival(documents, joins);
    changes.extend(documents.iter().filter_map(find_addition).take(CHANGES_MAX));
    changes
}

/// Adds the documents one by one. It goes by their arrival, since a sender chooses their dates.
fn list_by_arrival(documents: &[Document], joins: &Joins) -> Vec<Change> {
    if documents.len() < 2 {
        return Vec::new();
    }

    // A document that the person joined came after the bill that it was joined to.
    let mut documents = documents.to_vec();
    documents.sort_by_key(|document| {
        let arrival = document.received.or(document.stored);
        (joins.is_joined(document), arrival)
    });
    let demand_of_first = |count: usize| {
        let debt = Debt::from_documents(documents[..count].to_vec(), joins);
        Demand {
            amount: debt.asked(),
            due: debt.bill.due,
            account_list: debt.bill.account_list,
        }
    };

    // The files of the first mail are one invoice in several formats.
    let is_copy =
        |document: &&Document| came_in_one_mail(document, &documents[0]) && !is_follow_up(document);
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
