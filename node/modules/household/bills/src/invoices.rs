//! Lists the invoices that connected companies sent, with what is left to pay of each.
//!
//! It needs no bank statement and no file reader, so a phone runs it too. `bills` settles them, and
//! this file gives each document its share of the result.

use std::collections::BTreeMap;

use allod_api::{
    INVOICE_KIND, InvoiceJson, InvoiceState, Items, ListInvoices, OwedAmountJson, OwedSumJson,
    SumInvoices, TransferJson, invoice::format_with_cents,
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, input::parse_kind},
};
use allod_messages::plain;
use allod_protocol::{
    model::sorting::CompactSort,
    sharing::gift::acceptance::{Decision, ListDecisions},
};
use allod_text::{
    account::{self, Account},
    time_text,
};
use rust_decimal::Decimal;

use crate::{
    debts::{Debt, Joins, group_into_debts, is_follow_up, suggest_joins},
    document::{CREDIT_NOTE, Document, OTHER, parse_amount},
    payment_matching::Ledger,
};

/// The most invoices of one company, which alone decides how many it sends.
const PER_COMPANY_MAX: u32 = 200;
/// The most letters of a text that an answer has. The longest real one is a number of 40.
const TEXT_MAX_CHARS: usize = 64;
/// The fields that say what to pay, by when and where.
const DEMAND_FIELDS: [&str; 4] = ["total", "payable", "due", "iban"];

/// Handles `GET /v1/invoices`.
pub(super) async fn list_invoices(api: Api, _: ListInvoices) -> Reply<Items<InvoiceJson>> {
    let kind = parse_kind(INVOICE_KIND)?;
    let mut senders = Vec::new();
    for (giver, given_kind, _) in with_index(&api, |index| index.gift_counts()).await? {
        if given_kind == INVOICE_KIND {
            senders.push((giver, kind.clone()));
        }
    }
    let mut decisions = api.output(ListDecisions(senders)).await?;
    decisions.retain(|decision| decision.kind == kind && decision.accepted != Some(false));

    let mut invoices = with_index(&api, move |index| {
        let mut invoices = Vec::new();
        for decision in &decisions {
            let mut documents = Vec::new();
            index.for_each_gift(decision.giver, INVOICE_KIND, PER_COMPANY_MAX, &mut |row| {
                let record = format!("{INVOICE_KIND}/{}", row.id);
                let received = index.first_written_at(&record).and_then(time_text::to_jiff);
                let shop = decision.giver.to_full_string();
                documents.push(Document {
                    added_later: index.fields_given_after(&record, "number"),
                    ..Document::from_invoice(row, shop, &decision.peer, received)
                });
            });
            invoices.extend(describe_all(decision, documents));
        }
        invoices
    })
    .await?;

    invoices.compact_sort_by(|one, other| other.date.cmp(&one.date));
    invoices.compact_sort_by_cached_key(|invoice| match invoice.state {
        InvoiceState::Due => (false, invoice.due.is_none(), invoice.due.clone()),
        _ => (true, true, None),
    });
    Ok(Items::single_page(invoices))
}

/// Handles `GET /v1/invoices/owed`.
pub(super) async fn sum_invoices(api: Api, _: SumInvoices) -> Reply<OwedSumJson> {
    Ok(sum_due(
        &list_invoices(api, ListInvoices::new()).await?.items,
    ))
}

/// Counts the invoices of accepted senders that are due, and adds up what is left of them in each
/// currency. One that names another account may be a scam, and is left out.
fn sum_due(invoices: &[InvoiceJson]) -> OwedSumJson {
    let mut count = 0;
    let mut by_currency = BTreeMap::<&str, Decimal>::new();
    for invoice in invoices {
        if let Some(left) = invoice.left.as_deref().and_then(parse_amount)
            && invoice.accepted
            && !invoice.account_changed
            && invoice.state == InvoiceState::Due
        {
            *by_currency.entry(&invoice.currency).or_default() += left;
            count += 1;
        }
    }

    let amounts = by_currency
        .into_iter()
        .map(|(currency, amount)| OwedAmountJson {
            amount: format_with_cents(amount),
            currency: currency.to_owned(),
        });
    OwedSumJson {
        count,
        amounts: amounts.collect(),
    }
}

/// Describes the invoices of one sender, after its corrections and credit notes. A record without a
/// number is none, since its sender can still change it.
fn describe_all(sender: &Decision, mut documents: Vec<Document>) -> Vec<InvoiceJson> {
    documents.retain(|document| document.category != OTHER);
    for document in &mut documents {
        // No register names the company here.
        document.company_id = sender.giver.to_full_string();
    }
    let known = known_accounts(&documents);

    let joins = Joins::default();
    let debts = group_into_debts(documents, &joins);
    let suggestions = suggest_joins(&debts, &vec![false; debts.len()], &joins);

    let mut invoices = Vec::new();
    for (debt, whole) in debts.iter().zip(suggestions) {
        let is_repeated = whole.is_some() && !is_follow_up(&debt.bill);
        for (position, document) in debt.documents.iter().enumerate() {
            let (mut state, left) = share_of(debt, position);
            if is_repeated && state == InvoiceState::Due {
                state = InvoiceState::Repeated;
            }

            let mut invoice = InvoiceJson {
                state,
                left: left.map(format_with_cents),
                ..describe(sender, document)
            };
            if document.id == debt.bill.id {
                let later = debt.documents[position + 1..].iter();
                let credits = later.filter(|later| later.category == CREDIT_NOTE);
                invoice.credit_notes = credits.map(|credit| credit.id.clone()).collect();
            }
            invoices.push(with_transfer(invoice, &known));
        }
    }
    invoices
}

/// Where the document at this `position` of a debt stands, and the amount that is shown with it.
///
/// The main document has what is to pay. Money that is due back stands on the newest document,
/// where the person's next mark belongs.
fn share_of(debt: &Debt, position: usize) -> (InvoiceState, Option<Decimal>) {
    let document = &debt.documents[position];
    let is_main = document.id == debt.bill.id;
    if !is_main && document.category != CREDIT_NOTE {
        return (InvoiceState::Replaced, document.balance());
    }

    let left = Ledger::default().remaining(debt);
    let is_newest = position + 1 == debt.documents.len();
    let is_marked = debt.documents[position..]
        .iter()
        .any(|it| !it.paid_by.is_empty());
    let marked = debt.marked_paid.unwrap_or_default();
    let is_refunded = marked < Decimal::ZERO;
    match left {
        None if is_marked => (InvoiceState::Paid, None),
        None => (InvoiceState::Due, None),
        Some(left) if left > Decimal::ZERO && is_main => (InvoiceState::Due, Some(left)),
        Some(left) if left < Decimal::ZERO && is_newest => (InvoiceState::Credit, Some(left)),
        Some(left) if left > Decimal::ZERO || !is_marked => {
            (InvoiceState::Settled, Some(Decimal::ZERO))
        }
        _ if is_main && !is_refunded || is_newest && is_refunded => {
            (InvoiceState::Paid, Some(marked))
        }
        _ => (InvoiceState::Settled, Some(Decimal::ZERO)),
    }
}

/// Describes a document by its own values.
fn describe(sender: &Decision, document: &Document) -> InvoiceJson {
    let text = |text: &str| String::from_iter(plain(text).chars().take(TEXT_MAX_CHARS));
    let mut added_later = document.added_later.clone();
    added_later.retain(|field| DEMAND_FIELDS.contains(&field.as_str()));

    InvoiceJson {
        invoice: document.id.clone(),
        peer: sender.peer.clone(),
        id: sender.giver.to_full_string(),
        accepted: sender.accepted == Some(true),
        number: text(&document.reference),
        date: document.date.map(|day| day.to_string()),
        due: document.due.map(|day| day.to_string()),
        total: document.amount.map(format_with_cents),
        currency: text(&document.currency),
        iban: text(&document.account_list),
        refers_to: text(&document.refers_to),
        file_name: text(&document.file_name),
        added_later,
        ..InvoiceJson::default()
    }
}

/// The accounts on a sender's first invoice, and on those that the person has paid.
fn known_accounts(documents: &[Document]) -> Vec<Account> {
    let invoices = documents.iter().filter(|it| it.category != CREDIT_NOTE);
    let first = invoices.min_by_key(|document| document.received);
    let paid = documents.iter().filter(|it| !it.paid_by.is_empty());
    paid.chain(first).flat_map(Document::accounts).collect()
}

/// Adds how to pay an invoice, unless anything about it is in doubt.
fn with_transfer(mut invoice: InvoiceJson, known: &[Account]) -> InvoiceJson {
    if invoice.state != InvoiceState::Due {
        return invoice;
    }

    invoice.account_changed = account::split(&invoice.iban).any(|it| !known.contains(&it));
    let is_in_doubt = invoice.account_changed || !invoice.added_later.is_empty();
    if invoice.accepted
        && !is_in_doubt
        && let Some(account) = Account::parse(&invoice.iban)
        && let Some(left) = &invoice.left
    {
        let currency = &invoice.currency;
        invoice.transfer =
            TransferJson::new(&invoice.peer, &account, "", &invoice.number, left, currency);
    }
    invoice
}

#[cfg(test)]
mod tests {
    use allod_protocol::{
        model::{id::RelationshipId, path::Kind},
        sharing::gift::ID_PREFIX,
    };
    use allod_text::row::{Cell, Row};

    use super::*;

    /// Describes invoices that are given as their number, total, `refers_to` and `paid_by`. The
    /// last to arrive comes first.
    fn standing(invoices: &[[&str; 4]]) -> Vec<String> {
        let sender = Decision {
            peer: "Shop".to_owned(),
            giver: RelationshipId::from_bytes([1; 16]),
            kind: Kind::parse(INVOICE_KIND).unwrap(),
            accepted: Some(true),
        };
        let documents = invoices.iter().zip((0..100).rev()).map(|(texts, seconds)| {
            let fields = ["number", "total", "refers_to", "paid_by"]
                .into_iter()
                .zip(texts);
            let cells = fields.map(|(field, text)| Cell {
                field: field.to_owned(),
                text: (*text).to_owned(),
                is_typed: field == "paid_by",
                ..Cell::default()
            });
            let row = Row {
                id: format!("{ID_PREFIX}{}", 200 - seconds),
                cells: cells.collect(),
                ..Row::default()
            };
            let received = format!("2027-01-09T12:{:02}:{:02}Z", seconds / 60, seconds % 60);
            Document::from_invoice(&row, "shop".to_owned(), "Shop", received.parse().ok())
        });

        let mut described = describe_all(&sender, documents.collect());
        described.sort_by_key(|invoice| invoice.invoice.clone());
        described
            .into_iter()
            .map(|invoice| format!("{:?} {}", invoice.state, invoice.left.unwrap_or_default()))
            .collect()
    }

    #[test]
    fn a_correction_replaces_its_invoice_and_asks_only_for_what_was_not_paid() {
        let unpaid = [["2", "130", "1", ""], ["1", "100", "", ""]];
        assert_eq!(standing(&unpaid), ["Due 130.00", "Replaced 100.00"]);

        let paid = [
            ["3", "90", "2", ""],
            ["2", "130", "1", ""],
            ["1", "100", "", "me"],
        ];
        assert_eq!(standing(&paid)[0], "Credit -10.00");

        let circle = [
            ["1", "5", "2", ""],
            ["2", "5", "1", ""],
            ["3", "lots", "3", ""],
        ];
        assert_eq!(standing(&circle), ["Due 5.00", "Replaced 5.00", "Due "]);
    }

    #[test]
    fn another_total_under_one_number_is_not_due_and_takes_no_credit() {
        let raised = [
            ["2", "-49", "1", ""],
            ["1", "749", "", ""],
            ["1", "249", "", ""],
        ];
        assert_eq!(
            standing(&raised),
            ["Settled 0.00", "Repeated 749.00", "Due 200.00"]
        );

        let after_paying = [["1", "80", "", ""], ["1", "500", "", "me"]];
        assert_eq!(standing(&after_paying), ["Repeated 80.00", "Paid 500.00"]);
    }

    #[test]
    fn only_an_accepted_invoice_with_the_usual_account_offers_a_transfer() {
        let usual = Account::parse("DE89370400440532013000").unwrap();
        let offer = |accepted, iban: &str| {
            let invoice = InvoiceJson {
                accepted,
                state: InvoiceState::Due,
                left: Some("20.00".to_owned()),
                iban: iban.to_owned(),
                ..InvoiceJson::default()
            };
            let invoice = with_transfer(invoice, std::slice::from_ref(&usual));
            (invoice.transfer.is_some(), invoice.account_changed)
        };

        assert_eq!(offer(true, "DE89370400440532013000"), (true, false));
        assert_eq!(offer(false, "DE89370400440532013000"), (false, false));
        assert_eq!(offer(true, "DE02120300000000202051"), (false, true));
    }

    #[test]
    fn a_record_without_a_number_is_no_invoice() {
        let given = [["", "749", "", ""], ["1", "249", "", ""]];
        assert_eq!(standing(&given), ["Due 249.00"]);
    }

    #[test]
    fn a_credit_note_lessens_an_unpaid_invoice_and_is_owed_back_after_a_paid_one() {
        let unpaid = [["2", "-30", "1", ""], ["1", "100", "", ""]];
        assert_eq!(standing(&unpaid), ["Settled 0.00", "Due 70.00"]);

        let paid = [["2", "-30", "1", ""], ["1", "100", "", "me"]];
        assert_eq!(standing(&paid), ["Credit -30.00", "Paid 100.00"]);
    }

    #[test]
    fn a_mark_on_a_credit_note_says_that_she_paid_what_was_left_after_it() {
        let rest_paid = [["2", "-30", "1", "me"], ["1", "100", "", ""]];
        assert_eq!(standing(&rest_paid), ["Settled 0.00", "Paid 70.00"]);

        let between = [
            ["4", "-5", "1", ""],
            ["3", "-10", "1", "me"],
            ["2", "-30", "1", ""],
            ["1", "100", "", ""],
        ];
        assert_eq!(
            standing(&between),
            ["Credit -5.00", "Settled 0.00", "Settled 0.00", "Paid 60.00"]
        );

        let nothing_to_pay = [["2", "-130", "1", "me"], ["1", "100", "", ""]];
        assert_eq!(standing(&nothing_to_pay), ["Paid -30.00", "Settled 0.00"]);
    }

    #[test]
    fn what_names_a_replaced_invoice_concerns_its_correction_unless_it_cancels_that_invoice() {
        let followed_by = |total| {
            standing(&[
                ["3", total, "1", ""],
                ["2", "550", "1", ""],
                ["1", "500", "", ""],
            ])
        };
        assert_eq!(followed_by("-50")[..2], ["Settled 0.00", "Due 500.00"]);
        assert_eq!(followed_by("-500")[..2], ["Settled 0.00", "Due 550.00"]);
        assert_eq!(followed_by("560")[..2], ["Due 560.00", "Replaced 550.00"]);
    }

    #[test]
    fn an_invoice_that_names_another_account_is_in_no_total() {
        let due = |account_changed| InvoiceJson {
            accepted: true,
            state: InvoiceState::Due,
            left: Some("20.00".to_owned()),
            account_changed,
            ..InvoiceJson::default()
        };
        let owed = sum_due(&[due(false), due(true)]);
        assert_eq!((owed.count, owed.amounts[0].amount.as_str()), (1, "20.00"));
    }

    #[test]
    fn a_settled_credit_note_does_not_pay_an_invoice_that_comes_later() {
        let unpaid = [["1", "100", "", ""], ["2", "-30", "1", "me"]];
        assert_eq!(standing(&unpaid)[0], "Due 100.00", "she got her refund");

        let paid = [["1", "100", "", "me"], ["2", "-30", "1", ""]];
        assert_eq!(standing(&paid), ["Paid 70.00", "Settled 0.00"]);
    }

    #[test]
    fn a_credit_note_that_precedes_a_correction_is_not_owed_back_as_well() {
        let corrected = |invoice_mark, credit_mark| {
            standing(&[
                ["3", "130", "1", ""],
                ["2", "-100", "1", credit_mark],
                ["1", "100", "", invoice_mark],
            ])
        };
        assert_eq!(corrected("", "")[..2], ["Due 130.00", "Settled 0.00"]);
        assert_eq!(corrected("me", "")[..2], ["Due 30.00", "Settled 0.00"]);
        assert_eq!(corrected("me", "me")[0], "Due 130.00", "she got her refund");
    }
}
