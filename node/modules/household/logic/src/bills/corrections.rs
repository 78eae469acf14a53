//! The person's changes to documents: correcting values, joining documents, and marking a bill as
//! paid.

use allod_api::{
    BillState, CorrectDocument, DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, InstalmentState, OpenValue,
};
use allod_bills::{
    debts::grouping::Joins,
    document::{Confirmations, Document, DocumentOrigin, OTHER, parse_amount},
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, bad_parameter, input::parse_record_path},
};
use allod_protocol::model::{
    refusal::Refusal,
    value::{Scalar, Value},
};
use allod_runtime::failure::NodeRefusal;
use allod_text::{
    account::{self, Account},
    vocabulary::{is_currency_code, is_known_currency, parse_measure},
};
use rust_decimal::Decimal;

use super::{
    document::PAID_BY_HAND,
    earlier_answers::EarlierAnswers,
    listing::{
        ListedDocument, load_listing,
        readings::{self, Answer},
    },
};
use crate::{companies::stored_record, excerpt};

/// Writes the corrected values in one step. An empty value removes its field.
pub async fn correct_values(
    api: &Api,
    document: &Document,
    mut correction: CorrectDocument,
) -> Reply<()> {
    let record = document.record_path();
    complete(&mut correction, document);
    let mut values = Vec::new();
    let mut emptied = Vec::new();
    for (name, text) in &correction.values {
        let known = DOCUMENT_FIELDS.into_iter().find(|(known, _)| known == name);
        let (name, value_type) = known
            .ok_or_else(|| bad_parameter("values", "names something that can't be corrected"))?;
        let text = match name {
            _ if text.trim().is_empty() => String::new(),
            "currency" => read_typed_currency(text)?,
            "iban" => read_typed_accounts(text, document)?,
            _ => text.trim().to_owned(),
        };
        if name == "category" && !DOCUMENT_CATEGORIES.contains(&text.as_str()) {
            return Err(bad_parameter(name, "must be bill, credit_note or other"));
        }

        let to_refusal = |error| Refusal::bad_value(&format!("{record}/{name}"), &error);
        match text.is_empty() {
            true => emptied.push(name),
            false => values.push((name, Value::parse(value_type, &text).map_err(to_refusal)?)),
        }
    }

    // A value that is about to be removed stays a guess until then.
    let is_verified = |name: &String| {
        !emptied.contains(&name.as_str())
            && (correction.rest_is_right || correction.values.contains_key(name))
    };
    if document.guessed.iter().any(is_verified) {
        let guessed = document.guessed.iter().filter(|name| !is_verified(name));
        values.push((
            "guessed",
            Value::List(guessed.cloned().map(Scalar::Text).collect()),
        ));
    }

    // Writing the same day again would change nothing, so it would still not count as typed.
    let is_due_from_stranger =
        document.origin == DocumentOrigin::Unconfirmed && !document.is_due_typed;
    if is_due_from_stranger && values.iter().any(|(name, _)| *name == "due") {
        remove_field(api, &record, "due").await?;
    }

    // The same holds for the way to pay, in which the person's word overrules the payments.
    if document.is_paid_by_hand && values.iter().any(|(name, _)| *name == "direct_debit") {
        remove_field(api, &record, "direct_debit").await?;
    }

    // A crash in between leaves the question open.
    find_answer(&correction, document)
        .store(api, document)
        .await?;
    stored_record::set_fields(api, &record, values).await?;
    for name in emptied {
        remove_field(api, &record, name).await?;
    }
    Ok(())
}

/// Adds to a correction what follows from it. A new total keeps what was paid in advance, and a yes
/// to the rest keeps an amount and a currency that are shown otherwise than they were read.
fn complete(correction: &mut CorrectDocument, document: &Document) {
    let values = &mut correction.values;
    let total = values
        .get("amount")
        .and_then(|text| parse_amount(text.trim()));
    if let Some(total) = total
        && let Some(payable) = document.payable
    {
        let prepaid = document.amount.unwrap_or(payable) - payable;
        let payable = if payable.is_zero() {
            payable
        } else {
            total - prepaid
        };
        values
            .entry("payable".to_owned())
            .or_insert(payable.to_string());
    }

    if correction.rest_is_right && document.is_prose() {
        if let Some(balance) = document.payable.or(document.amount) {
            let field = document.balance_field().to_owned();
            values.entry(field).or_insert(balance.to_string());
        }
        if document.has_currency_guess && !document.currency.is_empty() {
            let currency = document.currency.clone();
            values.entry("currency".to_owned()).or_insert(currency);
        }
    }
}

/// What a correction says about the other bills of the document's sender.
fn find_answer(correction: &CorrectDocument, document: &Document) -> Answer {
    let typed = |name: &str| correction.values.get(name).map(|text| text.trim());
    let is_swapped = document.other_days.as_ref().is_some_and(|other| {
        let is_other = |name, day, shown| {
            let typed = typed(name).and_then(|text| text.parse().ok());
            typed.is_some() && typed == day && typed != shown
        };
        is_other("date", other.date, document.date) || is_other("due", other.due, document.due)
    });

    let mut answer = Answer {
        amount: typed(document.balance_field()).and_then(parse_amount),
        is_month_first: is_swapped.then(|| !readings::is_month_first(document)),
        ..Answer::default()
    };
    if document.has_currency_guess {
        answer.currency = typed("currency").and_then(|text| read_typed_currency(text).ok());
    }
    // Otherwise it is an exception for this bill.
    if document.open_values.contains(&OpenValue::DirectDebit) {
        answer.is_direct_debit = typed("direct_debit").and_then(|text| text.parse().ok());
    }

    if correction.rest_is_right && typed("category") != Some(OTHER) {
        answer.or(Answer::as_read(document))
    } else {
        answer
    }
}

/// Reads the code of a currency, or a sign that only one has.
pub(super) fn read_typed_currency(text: &str) -> Reply<String> {
    let text = text.trim();
    let code = text.to_uppercase();
    let of_sign = parse_measure(text).filter(|code| is_currency_code(code));
    match of_sign {
        _ if is_known_currency(&code) => Ok(code),
        Some(code) if !text.is_ascii() => Ok(code.to_owned()),
        _ => Err(NodeRefusal::NotACurrency {
            text: excerpt(text),
        }
        .into()),
    }
}

/// Writes the accounts that the person typed as a list. A comma may also stand inside one, as in
/// "Sort code 20-45-77, account 41928365".
fn read_typed_accounts(text: &str, document: &Document) -> Reply<String> {
    let found = account::find(text);
    let is_list = text.split(',').all(|part| Account::parse(part).is_some());
    let accounts = if is_list || found.is_empty() {
        account::split(text).collect()
    } else {
        found
    };

    // An account in an unknown form can't be checked, so only its bill can state one.
    let is_checked = |account: &Account| {
        account.has_known_form() || document.accounts().any(|stated| stated == *account)
    };
    let has_wrong_iban = text.split(',').any(|part| {
        let part = part.trim().as_bytes();
        matches!(
            part,
            [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..]
        ) && !is_list
    });
    match account::join(accounts.iter().cloned()) {
        Some(list) if accounts.iter().all(is_checked) && !has_wrong_iban => Ok(list),
        _ => Err(NodeRefusal::NotAnAccount {
            text: excerpt(text),
        }
        .into()),
    }
}

/// Marks a bill as paid, by the `transaction` record `payment` if one is named. Of a bill with
/// later instalments, it marks those that are due.
pub async fn mark_paid(api: &Api, bill: &ListedDocument, payment: Option<String>) -> Reply<()> {
    let payment = match payment {
        Some(payment) => {
            let record = payment_record(&payment);
            let is_whole = pays_whole(api, bill, &record).await?;
            let ids = Vec::from_iter(bill.documents.iter().map(|document| document.id.clone()));
            let part = Confirmations::part_payment(&bill.document.id, &record);
            let accept = move |row: &mut Confirmations| {
                let is_taken_back =
                    |(id, denied): &(String, String)| ids.contains(id) && *denied == part.1;
                row.not_paid_by.retain(|entry| !is_taken_back(entry));
                if !is_whole {
                    row.confirmed.insert(part);
                }
            };
            api.change_row(accept).await?;
            if !is_whole {
                return Ok(());
            }
            record
        }
        None if bill.json.later.is_some() => return mark_due_instalments(api, bill).await,
        None => PAID_BY_HAND.to_owned(),
    };

    // The mark is on the newest document, so that a correction or a credit note that comes later
    // still counts.
    let newest = bill.documents.last().unwrap_or(&bill.document);
    stored_record::set_fields(
        api,
        &newest.record_path(),
        vec![("paid_by", Value::text(payment))],
    )
    .await
}

/// The record of a payment, which is given by its id or its record.
fn payment_record(payment: &str) -> String {
    let id = payment.strip_prefix("transaction/").unwrap_or(payment);
    format!("transaction/{id}")
}

/// Whether the payment with this `transaction` record pays all that is left of a bill, after what
/// the person has named of it for other bills. It is refused if those take all of it.
async fn pays_whole(api: &Api, bill: &ListedDocument, record: &str) -> Reply<bool> {
    let path = parse_record_path(record)?.to_string();
    let [amount, currency] = with_index(api, move |index| {
        ["amount", "currency"].map(|field| index.field_text(&path, field))
    })
    .await?;
    let amount = amount.ok_or_else(|| Refusal::NoRecord {
        record: record.to_owned(),
    })?;

    let json = &bill.json;
    let spent = -parse_amount(&amount).unwrap_or_default();
    let is_comparable = currency.is_none() || json.currency.is_none() || currency == json.currency;
    if spent <= Decimal::ZERO || !is_comparable {
        return Ok(true);
    }

    let listing = load_listing(api).await?;
    let others = listing.documents.iter();
    let others = others.filter(|other| other.document.id != bill.document.id);
    let named = others.flat_map(|other| &other.named_payments);
    let taken = named.filter(|(other, _)| other == record).map(|(_, it)| it);
    let free = spent - taken.sum::<Decimal>();
    if free <= Decimal::ZERO {
        return Err(NodeRefusal::PaymentUsedUp {}.into());
    }

    let is_counted = json.payments.iter().any(|payment| payment.record == record);
    if json.state == BillState::Paid {
        return Ok(is_counted || json.payments.is_empty());
    }
    let open = [&json.left, &json.later].into_iter().flatten();
    let open: Decimal = open.filter_map(|text| parse_amount(text)).sum();
    Ok(!is_counted && free >= open)
}

async fn mark_due_instalments(api: &Api, bill: &ListedDocument) -> Reply<()> {
    let states = bill.json.instalments.iter().map(|it| it.state);
    let count = states
        .take_while(|it| *it != InstalmentState::Later)
        .count();
    let entry = Confirmations::paid_instalments(&bill.document.id, count);
    let mark = move |row: &mut Confirmations| row.confirmed.extend([entry]);
    api.change_row(mark).await.map(drop)
}

/// Takes back the person's last mark on the instalments of a bill.
async fn unmark_instalments(api: &Api, bill: &ListedDocument) -> Reply<()> {
    let id = bill.document.id.clone();
    let count = bill.json.instalments.len();
    let unmark = move |row: &mut Confirmations| {
        for count in (1..=count).rev() {
            if row
                .confirmed
                .remove(&Confirmations::paid_instalments(&id, count))
            {
                break;
            }
        }
    };
    api.change_row(unmark).await.map(drop)
}

/// Records that the named payment, or else the guessed one, did not pay a bill. With neither, it
/// takes back a mark on instalments, or else rules out all payments and removes the person's mark.
pub async fn mark_unpaid(api: &Api, bill: &ListedDocument, payment: Option<String>) -> Reply<()> {
    if payment.is_none() && bill.json.has_marked_instalments() && !bill.json.is_guessed("paid_by") {
        return unmark_instalments(api, bill).await;
    }

    let named = payment.as_deref().map(payment_record);
    let selected = match named {
        None if bill.json.is_guessed("paid_by") => bill.json.paid_by.clone(),
        named => named,
    };

    let is_last_instalment_marked = bill.json.marked_paid && bill.json.instalments.len() > 1;
    let payments = match &selected {
        Some(selected) => vec![selected.clone()],
        // A mark on the last instalment says nothing about the payments of the others.
        None if is_last_instalment_marked => Vec::new(),
        None => Vec::from_iter(
            bill.json
                .payments
                .iter()
                .map(|payment| payment.record.clone()),
        ),
    };

    let denied = Vec::from_iter(
        payments
            .into_iter()
            .map(|payment| (bill.document.id.clone(), payment)),
    );
    api.change_row(move |confirmations: &mut Confirmations| {
        confirmations.not_paid_by.extend(denied)
    })
    .await?;

    for document in bill.documents.iter().filter(|document| {
        selected
            .as_ref()
            .is_none_or(|selected| document.paid_by == *selected)
    }) {
        remove_field(api, &document.record_path(), "paid_by").await?;
    }

    // This also answers the question about the bills from before the statements.
    if selected.is_none() && !is_last_instalment_marked {
        let ids = Vec::from_iter(bill.documents.iter().map(|document| document.id.clone()));
        let change = move |answers: &mut EarlierAnswers| {
            for id in ids {
                answers.record(&id, false);
            }
        };
        api.change_row(change).await?;
    }

    // A bill may say by itself that nothing is left to pay.
    if selected.is_none()
        && bill
            .document
            .payable
            .is_some_and(|payable| payable.is_zero())
    {
        remove_field(api, &bill.document.record_path(), "payable").await?;
    }
    Ok(())
}

/// Records that `document` is about the same debt as `other`, or with `None` that it stands alone.
///
/// # Errors
/// Fails if both are the same document, their currencies differ, or either is not a bill or a
/// credit note.
pub async fn join_documents(api: &Api, document: &Document, other: Option<&Document>) -> Reply<()> {
    if let Some(other) = other {
        let currencies_differ = !document.currency.is_empty()
            && !other.currency.is_empty()
            && document.currency != other.currency;
        if currencies_differ
            || document.id == other.id
            || [document, other]
                .iter()
                .any(|document| document.category == OTHER)
        {
            return Err(NodeRefusal::DocumentsNotJoined {}.into());
        }
    }

    let id = document.id.clone();
    let other = other.map(|other| other.id.clone());
    api.change_row(move |joins: &mut Joins| drop(joins.0.insert(id, other)))
        .await
        .map(drop)
}

/// Removes a field, if the record has it.
async fn remove_field(api: &Api, record: &str, name: &'static str) -> Reply<()> {
    let field = format!("{record}/{name}");
    let record = record.to_owned();
    if with_index(api, move |index| index.field_text(&record, name))
        .await?
        .is_some()
    {
        stored_record::remove_path(api, &field).await?;
    }
    Ok(())
}
