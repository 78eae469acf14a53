//! Lists the invoices that connected companies sent, with what is left to pay of each.
//!
//! It needs no bank statement and no file reader, so a phone runs it too. An invoice can replace or
//! credit only another of the same sender.

use std::collections::BTreeMap;

use allod_api::{
    INVOICE_KIND, InvoiceJson, InvoiceState, Items, ListInvoices, OwedAmountJson, OwedSumJson,
    SumInvoices, TransferJson, invoice::format_with_cents,
};
use allod_finance::days_between;
use allod_messages::{fields::split_path, plain, record_text::text_in};
use allod_protocol::{
    model::{sorting::CompactSort, time::Timestamp, value::Date},
    sharing::gift::acceptance::{Decision, ListDecisions},
};
use allod_text::account::{self, Account};
use rust_decimal::Decimal;
use serde_json::Value as Json;

use crate::{
    index::with_index,
    server::{Api, Reply, input::parse_kind},
};

/// The most invoices of one company, which alone decides how many it sends.
const PER_COMPANY_MAX: u32 = 200;
/// The most letters of a text that an answer has. The longest real one is a number of 40.
const TEXT_MAX_CHARS: usize = 64;
/// Two invoices with one number that are dated further apart are two debts, since numbers may begin
/// anew.
const REPEATED_WITHIN_DAYS: i64 = 20;
/// The fields that say what to pay, by when and where.
const DEMAND_FIELDS: [&str; 4] = ["total", "payable", "due", "iban"];
const FIELDS: [&str; 10] = [
    "number",
    "date",
    "due",
    "total",
    "payable",
    "currency",
    "iban",
    "refers_to",
    "file_name",
    "paid_by",
];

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
            let records = index.list_gifts(decision.giver, INVOICE_KIND, &FIELDS, PER_COMPANY_MAX);
            let documents = records.iter().map(|(record, fields)| {
                let mut document = Document::new(decision, record, fields);
                document.arrived = index.first_written_at(record);
                let added = &mut document.json.added_later;
                *added = index.fields_given_after(record, "number");
                added.retain(|field| DEMAND_FIELDS.contains(&field.as_str()));
                document
            });
            invoices.extend(describe_all(documents.collect()));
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

/// One invoice, with the numbers by which it is settled against the others of its sender.
struct Document {
    json: InvoiceJson,
    /// What it asks for after its credit notes, or `None` if its amount is missing.
    balance: Option<Decimal>,
    left: Option<Decimal>,
    is_credit: bool,
    is_marked_paid: bool,
    is_replaced: bool,
    is_repeated: bool,
    arrived: Option<Timestamp>,
}

impl Document {
    fn new(sender: &Decision, record: &str, fields: &Json) -> Self {
        let text = |name| {
            let text = plain(&text_in(fields, name));
            text.chars().take(TEXT_MAX_CHARS).collect::<String>()
        };
        let day = |name| Date::parse(&text(name)).map(|day| day.to_string());
        let total = parse_amount(&text("total"));
        // A company can add this field to an invoice later, and must not raise it that way.
        let payable = parse_amount(&text("payable")).filter(|payable| Some(*payable) <= total);
        let balance = payable.or(total);

        let json = InvoiceJson {
            invoice: split_path(record).1.to_owned(),
            peer: sender.peer.clone(),
            id: sender.giver.to_full_string(),
            accepted: sender.accepted == Some(true),
            number: text("number"),
            date: day("date"),
            due: day("due"),
            total: total.map(format_with_cents),
            currency: text("currency"),
            iban: text("iban"),
            refers_to: text("refers_to"),
            file_name: text("file_name"),
            ..InvoiceJson::default()
        };
        Self {
            json,
            balance,
            left: balance,
            is_credit: total.is_some_and(|total| total < Decimal::ZERO),
            is_marked_paid: !text("paid_by").is_empty(),
            is_replaced: false,
            is_repeated: false,
            arrived: None,
        }
    }

    /// Whether both seem to be versions of one invoice, or of one credit note.
    fn is_version_of(&self, other: &Self) -> bool {
        let day = |document: &Self| {
            document
                .json
                .date
                .as_ref()?
                .parse::<jiff::civil::Date>()
                .ok()
        };
        self.json.number == other.json.number
            && self.is_credit == other.is_credit
            && day(self)
                .zip(day(other))
                .is_none_or(|(own, others)| days_between(own, others).abs() <= REPEATED_WITHIN_DAYS)
    }

    /// Where it stands among its sender's documents. A computer's bills have the same order.
    fn position(&self) -> impl Ord {
        let is_correction = !self.is_credit && !self.json.refers_to.is_empty();
        (
            self.arrived,
            &self.json.date,
            self.is_credit || is_correction,
            is_correction,
            &self.json.number,
        )
    }

    /// Whether it credits the whole of `invoice` only so that `correction` can take its place.
    fn cancels(&self, invoice: &Self, correction: &Self) -> bool {
        self.is_credit
            && self.balance.map(|balance| -balance) == invoice.balance
            && self.json.date <= correction.json.date
    }

    fn into_json(self) -> InvoiceJson {
        let state = match self.left {
            _ if self.is_replaced => InvoiceState::Replaced,
            _ if self.is_marked_paid => InvoiceState::Paid,
            _ if self.is_repeated => InvoiceState::Repeated,
            Some(left) if left.is_zero() => InvoiceState::Settled,
            Some(left) if left < Decimal::ZERO => InvoiceState::Credit,
            _ => InvoiceState::Due,
        };
        InvoiceJson {
            state,
            left: self.left.map(format_with_cents),
            ..self.json
        }
    }
}

/// Describes the invoices of one sender, after its corrections and credit notes. A record without a
/// number is none, since its sender can still change it.
fn describe_all(mut documents: Vec<Document>) -> Vec<InvoiceJson> {
    documents.retain(|document| !document.json.number.is_empty());

    // A sender chooses dates and ids, so the first to arrive counts, or else the lowest.
    for index in 0..documents.len() {
        let rank = |index: usize| (documents[index].arrived, documents[index].balance, index);
        let is_repeated = (0..documents.len()).any(|other| {
            rank(other) < rank(index) && documents[index].is_version_of(&documents[other])
        });
        documents[index].is_repeated = is_repeated;
    }

    let mut oldest_first = Vec::from_iter(0..documents.len());
    oldest_first.compact_sort_by_key(|index| documents[*index].position());
    let targets = find_targets(&documents, &oldest_first);

    for invoice in 0..documents.len() {
        let mut followers = oldest_first.clone();
        followers.retain(|other| targets[*other] == Some(invoice));
        apply_credit_notes(&mut documents, invoice, &followers);
    }
    apply_corrections(&mut documents, &targets);

    let known = known_accounts(&documents);
    let invoices = documents.into_iter().map(Document::into_json);
    invoices.map(|json| with_transfer(json, &known)).collect()
}

/// Sets credit notes off against an invoice. `followers` are the documents that refer to it, oldest
/// first.
///
/// As on a computer, a mark stands on the newest document that the person saw, and says that she
/// paid what was left then. So a credit note that came after it is owed back.
fn apply_credit_notes(documents: &mut [Document], invoice: usize, followers: &[usize]) {
    let (credits, corrections): (Vec<usize>, Vec<usize>) =
        followers.iter().partition(|it| documents[**it].is_credit);

    // A mark on a credit note says nothing of an invoice that came later.
    let is_earlier = |credit: &usize| documents[*credit].position() < documents[invoice].position();
    let earlier_count = credits.partition_point(is_earlier);
    let (earlier, later) = credits.split_at(earlier_count);
    for &credit in earlier {
        set_off_credit(documents, invoice, credit);
    }

    let is_invoice_marked = documents[invoice].is_marked_paid;
    let seen_count = match later.iter().rposition(|it| documents[*it].is_marked_paid) {
        Some(last_marked) => last_marked + 1,
        None if is_invoice_marked => 0,
        None => later.len(),
    };
    let (seen, after_payment) = later.split_at(seen_count);
    for &credit in seen {
        set_off_credit(documents, invoice, credit);
        let id = documents[credit].json.invoice.clone();
        documents[invoice].json.credit_notes.push(id);
    }

    let is_rest_paid = seen.last().is_some_and(|last| {
        documents[*last].is_marked_paid && documents[*last].left == Some(Decimal::ZERO)
    });
    if is_rest_paid && !is_invoice_marked {
        documents[invoice].is_marked_paid = true;
        for &credit in seen {
            documents[credit].is_marked_paid = false;
        }
    }

    // The correction counts what she paid, which must not be owed back as well.
    if !corrections.is_empty() {
        for &credit in after_payment {
            documents[credit].left = Some(Decimal::ZERO);
        }
    }
}

/// Lowers an invoice by as much of a credit note as it can take.
fn set_off_credit(documents: &mut [Document], invoice: usize, credit: usize) {
    let (Some(owed), Some(credited)) = (documents[invoice].left, documents[credit].left) else {
        return;
    };

    let used = owed.min(-credited).max(Decimal::ZERO);
    documents[invoice].balance = Some(owed - used);
    documents[invoice].left = Some(owed - used);
    documents[credit].left = Some(credited + used);
}

/// Marks the invoices that are replaced, and takes what was paid on them off their corrections.
fn apply_corrections(documents: &mut [Document], targets: &[Option<usize>]) {
    for (index, target) in targets.iter().enumerate() {
        let Some(target) = *target else { continue };
        if documents[index].is_credit {
            continue;
        }
        documents[target].is_replaced = true;

        // A sender could make its corrections refer to each other in a circle.
        let earlier = std::iter::successors(Some(target), |earlier| targets[*earlier]);
        let mut earlier = earlier.take(targets.len());
        if let Some(paid) = earlier.find(|earlier| documents[*earlier].is_marked_paid) {
            let paid = documents[paid].balance.unwrap_or_default();
            documents[index].left = documents[index].left.map(|left| left - paid);
        }
    }
}

/// The accounts on a sender's first invoice, and on those that the person has paid.
fn known_accounts(documents: &[Document]) -> Vec<Account> {
    let first = documents
        .iter()
        .filter(|document| !document.is_credit)
        .min_by_key(|document| document.arrived);
    let paid = documents.iter().filter(|document| document.is_marked_paid);
    paid.chain(first)
        .flat_map(|document| account::split(&document.json.iban))
        .collect()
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
            TransferJson::new(&invoice.peer, &account, &invoice.number, left, currency);
    }
    invoice
}

/// For each document, the index of the invoice that it replaces or credits. If it names one that
/// was replaced already, it concerns the newest correction.
fn find_targets(documents: &[Document], oldest_first: &[usize]) -> Vec<Option<usize>> {
    let mut targets = vec![None; documents.len()];
    let mut corrections: Vec<Option<usize>> = vec![None; documents.len()];
    for &index in oldest_first {
        let Some(named) = find_named(documents, index) else {
            continue;
        };

        let next_version = |invoice: &usize| {
            let correction = corrections[*invoice]?;
            let is_cancelled =
                documents[index].cancels(&documents[*invoice], &documents[correction]);
            (correction != index && !is_cancelled).then_some(correction)
        };
        // A sender could make its corrections refer to each other in a circle.
        let versions = std::iter::successors(Some(named), next_version).take(documents.len());
        let target = versions.last().unwrap_or(named);

        targets[index] = Some(target);
        if !documents[index].is_credit {
            corrections[target] = Some(index);
        }
    }
    targets
}

/// The index of the invoice whose number the document at `index` refers to.
fn find_named(documents: &[Document], index: usize) -> Option<usize> {
    let own = &documents[index].json;
    if documents[index].is_repeated || own.refers_to.is_empty() || own.refers_to == own.number {
        return None;
    }
    documents.iter().position(|other| {
        other.json.number == own.refers_to
            && other.json.currency == own.currency
            && !other.is_credit
            && !other.is_repeated
    })
}

/// Parses an amount. One so large that a sum could overflow is rejected.
fn parse_amount(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>()
        .ok()
        .filter(|amount| amount.abs() < 1_000_000_000_000_i64.into())
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::{id::RelationshipId, path::Kind};
    use serde_json::json;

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
        let text = |text: &str| json!({ "type": "text", "value": text });
        let records = Vec::from_iter(invoices.iter().map(|[number, total, refers_to, paid_by]| {
            let fields = json!({
                "number": text(number),
                "total": text(total),
                "refers_to": text(refers_to),
                "paid_by": text(paid_by),
            });
            (format!("invoice/{number}"), fields)
        }));

        let documents = records
            .iter()
            .zip((0..100).rev())
            .map(|((record, fields), millis)| Document {
                arrived: Some(Timestamp::from_millis(millis)),
                ..Document::new(&sender, record, fields)
            });
        describe_all(documents.collect())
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
        assert_eq!(
            standing(&circle),
            ["Replaced 5.00", "Replaced 5.00", "Due "]
        );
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
        assert_eq!(standing(&unpaid)[0], "Due 70.00");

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
