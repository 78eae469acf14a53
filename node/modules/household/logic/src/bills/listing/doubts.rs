//! Decides which bills stay out of the total until the person has answered a question.
//!
//! The question whether two documents are one debt puts both in doubt, and each names the other.
//! The bill itself keeps counting in two cases: a yes would not change its amount, or the other
//! document is a stranger's, who must not be able to take a bill out of the total.
//!
//! A credit note whose amount could not be read keeps its bill in doubt until the person enters it.

use allod_api::{BillState, DocumentJson};
use allod_bills::{
    debts::{asked_by, comparison::may_carry_over, is_follow_up},
    document::{Document, DocumentOrigin},
};

use super::ListedDocument;
use crate::bills::views::summarize_document;

/// The most documents that a bill names as its possible parts. Anybody can send more.
const PARTS_MAX: usize = 3;

/// Marks the bills that are in doubt. `suggestions` has, for each, the position of the bill that it
/// may be a part of.
pub fn mark(bills: &mut [ListedDocument], suggestions: &[Option<usize>]) {
    for bill in bills.iter_mut() {
        let is_questioned = !bill.json.is_trusted() || bill.json.reading.is_some();
        bill.json.in_doubt = is_unsettled(&bill.json) && is_questioned;

        let mut documents = bill.documents.iter();
        if let Some(credit) = documents.find(|document| document.lacks_credited_amount())
            && is_unsettled(&bill.json)
        {
            bill.json.in_doubt = true;
            bill.json.maybe_parts.push(summarize_document(credit));
        }
    }

    let mut pairs = Vec::new();
    for (part, whole) in suggestions.iter().enumerate() {
        pairs.extend(whole.map(|whole| (part, whole)));
    }
    pairs.sort_by_key(|(part, _)| !bills[*part].json.is_trusted());

    for (part, whole) in pairs {
        let Ok([part, whole]) = bills.get_disjoint_mut([part, whole]) else {
            continue;
        };
        if may_carry_over(&whole.document, &part.document) {
            link_carried(part, whole);
        } else {
            link(part, whole);
        }
    }
}

/// Asks whether the `later` bill includes the `earlier` one, unless that was paid before. An unpaid
/// one then waits, so that it can't count twice. If it was paid since, the later one waits.
fn link_carried(earlier: &mut ListedDocument, later: &mut ListedDocument) {
    let issued = later.document.day().unwrap_or_default().to_string();
    let mut payments = earlier.json.payments.iter();
    let was_paid_since = payments.any(|payment| payment.date >= issued);
    let is_unpaid = is_unsettled(&earlier.json);
    if !later.json.is_trusted() || !(is_unpaid || (was_paid_since && is_unsettled(&later.json))) {
        return;
    }

    earlier.json.maybe_part_of = Some(summarize_document(&later.document));
    later
        .json
        .maybe_parts
        .push(summarize_document(&earlier.document));
    if is_unpaid {
        earlier.json.in_doubt = true;
    } else {
        later.json.in_doubt = true;
    }
}

fn link(part: &mut ListedDocument, whole: &mut ListedDocument) {
    part.json.maybe_part_of = Some(summarize_document(&whole.document));
    if !part.json.is_suspect() && whole.json.maybe_parts.len() < PARTS_MAX {
        let summary = summarize_document(&part.document);
        whole.json.maybe_parts.push(summary);
    }
    if part.document.lacks_credited_amount() {
        whole.json.in_doubt |= part.json.is_trusted() && is_unsettled(&whole.json);
        return;
    }
    if !is_unsettled(&part.json) || is_debt_of_its_own(&part.document, &whole.document) {
        return;
    }

    part.json.in_doubt = true;
    let may_doubt_whole =
        part.json.is_trusted() && is_unsettled(&whole.json) && !whole.json.in_doubt;
    if may_doubt_whole && would_change_amount(part, whole) {
        whole.json.in_doubt = true;
    }
}

fn is_unsettled(json: &DocumentJson) -> bool {
    matches!(
        json.state,
        BillState::Due | BillState::Earlier | BillState::Credit
    )
}

/// Whether `bill` counts by itself until the person joins it. Sellers reuse numbers, so that holds
/// for an invoice that the person imported, and that asks for another amount.
fn is_debt_of_its_own(bill: &Document, whole: &Document) -> bool {
    let is_exact = bill.is_exact() && whole.is_exact();
    let asks_the_same =
        whole.amount == bill.amount && (!is_exact || whole.balance() == bill.balance());
    bill.origin == DocumentOrigin::File && !is_follow_up(bill) && !asks_the_same
}

/// A plain copy that the person joins does not replace the bill, so only a follow-up can.
fn would_change_amount(part: &ListedDocument, whole: &ListedDocument) -> bool {
    let joined = || [&whole.documents[..], &part.documents[..]].concat();
    is_follow_up(&part.document) && asked_by(joined()) != asked_by(whole.documents.clone())
}
