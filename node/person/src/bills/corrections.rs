//! The person's changes to documents: correcting values, joining documents, and marking a bill as
//! paid.

use allod_api::{CorrectDocument, DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, InstalmentState};
use allod_app::{
    index::with_index,
    server::{Api, Reply, bad_parameter, input::parse_record_path},
};
use allod_core::failure::NodeRefusal;
use allod_protocol::model::{
    refusal::Refusal,
    value::{Scalar, Value},
};
use allod_text::account::{self, Account};

use super::{
    debts::Joins,
    document::{Confirmations, Document, DocumentOrigin, OTHER, PAID_BY_HAND},
    earlier_answers::EarlierAnswers,
    listing::ListedDocument,
};
use crate::companies::stored_record;

/// Writes the corrected values in one step. An empty value removes its field.
pub async fn correct_values(
    api: &Api,
    document: &Document,
    correction: CorrectDocument,
) -> Reply<()> {
    let record = document.record_path();
    let mut values = Vec::new();
    let mut emptied = Vec::new();
    for (name, text) in &correction.values {
        let known = DOCUMENT_FIELDS.into_iter().find(|(known, _)| known == name);
        let (name, value_type) = known
            .ok_or_else(|| bad_parameter("values", "names something that can't be corrected"))?;
        let text = match name {
            "currency" => text.trim().to_uppercase(),
            "iban" => read_typed_accounts(text),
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

    stored_record::set_fields(api, &record, values).await?;
    for name in emptied {
        remove_field(api, &record, name).await?;
    }
    Ok(())
}

/// Writes the accounts that the person typed as a list. A comma may also stand inside one, as in
/// "Sort code 20-45-77, account 41928365".
fn read_typed_accounts(text: &str) -> String {
    let is_list = text.split(',').all(|part| Account::parse(part).is_some());
    let found = account::find(text);
    let list = if is_list || found.is_empty() {
        account::join(account::split(text))
    } else {
        account::join(found)
    };
    list.unwrap_or_default()
}

/// Marks a bill as paid, by the `transaction` record `payment` if one is named. Of a bill with
/// later instalments, it marks those that are due.
pub async fn mark_paid(api: &Api, bill: &ListedDocument, payment: Option<String>) -> Reply<()> {
    let payment = match payment {
        Some(payment) => {
            let record = format!(
                "transaction/{}",
                payment.strip_prefix("transaction/").unwrap_or(&payment)
            );
            let path = parse_record_path(&record)?.to_string();
            let amount = with_index(api, move |index| index.field_text(&path, "amount")).await?;
            amount.ok_or(Refusal::NoRecord {
                record: record.clone(),
            })?;
            if bill.is_offered_as_part(&record) {
                let entry = Confirmations::part_payment(&bill.document.id, &record);
                let accept = move |row: &mut Confirmations| row.confirmed.extend([entry]);
                return api.change_row(accept).await.map(drop);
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

    let named = payment.map(|id| {
        format!(
            "transaction/{}",
            id.strip_prefix("transaction/").unwrap_or(&id)
        )
    });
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
