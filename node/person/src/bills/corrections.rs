//! Corrects a paper's values, says which debt it is about, marks a bill as paid, and confirms its
//! sender.

use allod_api::{CorrectDocument, DOCUMENT_CATEGORIES, DOCUMENT_FIELDS};
use allod_app::{
    index::with_index,
    server::{Api, Reply, bad_parameter, input::parse_record_path},
};
use allod_core::failure::NodeRefusal;
use allod_protocol::model::{
    refusal::Refusal,
    value::{Scalar, Value},
};

use super::{
    debts::Joins,
    document::{BY_HAND, Confirmations, Document, OTHER, Origin},
    listing::ListedDocument,
};
use crate::companies::stored_record;

/// Writes the corrected values in one step. An empty value removes its field.
pub async fn correct(api: &Api, document: &Document, correction: CorrectDocument) -> Reply<()> {
    let record = document.record();
    let mut values = Vec::new();
    let mut emptied = Vec::new();
    for (name, text) in &correction.values {
        let known = DOCUMENT_FIELDS.into_iter().find(|(known, _)| known == name);
        let (name, of) = known
            .ok_or_else(|| bad_parameter("values", "names something that can't be corrected"))?;
        let text = if name == "currency" {
            text.trim().to_uppercase()
        } else {
            text.trim().to_owned()
        };
        if name == "category" && !DOCUMENT_CATEGORIES.contains(&text.as_str()) {
            return Err(bad_parameter(name, "must be bill, credit_note or other"));
        }

        let bad = |error| Refusal::bad_value(&format!("{record}/{name}"), &error);
        match text.is_empty() {
            true => emptied.push(name),
            false => values.push((name, Value::parse(of, &text).map_err(bad)?)),
        }
    }

    // A value that is about to be removed stays a guess until then.
    let is_settled = |name: &String| {
        !emptied.contains(&name.as_str())
            && (correction.rest_is_right || correction.values.contains_key(name))
    };
    if document.guessed.iter().any(is_settled) {
        let guessed = document.guessed.iter().filter(|name| !is_settled(name));
        values.push((
            "guessed",
            Value::List(guessed.cloned().map(Scalar::Text).collect()),
        ));
    }

    // Writing the same day again would change nothing, and it would stay the stranger's word.
    let is_strangers = document.origin == Origin::Unconfirmed && !document.is_due_typed;
    if is_strangers && values.iter().any(|(name, _)| *name == "due") {
        remove(api, &record, "due").await?;
    }

    stored_record::set(api, &record, values).await?;
    for name in emptied {
        remove(api, &record, name).await?;
    }
    Ok(())
}

/// Marks a bill as paid, by this payment if one is named.
pub async fn mark_paid(api: &Api, bill: &ListedDocument, by: Option<String>) -> Reply<()> {
    let by = match by {
        Some(by) => {
            let record = format!(
                "transaction/{}",
                by.strip_prefix("transaction/").unwrap_or(&by)
            );
            let wanted = parse_record_path(&record)?.to_string();
            let found = with_index(api, move |index| index.field_text(&wanted, "amount")).await?;
            found.ok_or(Refusal::NoRecord {
                record: record.clone(),
            })?;
            record
        }
        None => BY_HAND.to_owned(),
    };

    // The mark is on the newest paper, so that a correction or a credit note that comes later still
    // counts.
    let newest = bill.papers.last().unwrap_or(&bill.document);
    stored_record::set(api, &newest.record(), vec![("paid_by", Value::text(by))]).await
}

/// Rules out one payment, or the guessed one. Otherwise it rules out all, and takes back the
/// person's mark.
pub async fn mark_unpaid(api: &Api, bill: &ListedDocument, payment: Option<String>) -> Reply<()> {
    let named = payment.map(|by| {
        format!(
            "transaction/{}",
            by.strip_prefix("transaction/").unwrap_or(&by)
        )
    });
    let one = match named {
        None if bill.json.is_guessed("paid_by") => bill.json.paid_by.clone(),
        named => named,
    };

    let payments = match &one {
        Some(one) => vec![one.clone()],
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

    for paper in bill
        .papers
        .iter()
        .filter(|paper| one.as_ref().is_none_or(|one| paper.paid_by == *one))
    {
        remove(api, &paper.record(), "paid_by").await?;
    }

    // A bill may say by itself that nothing is left to pay.
    if one.is_none()
        && bill
            .document
            .payable
            .is_some_and(|payable| payable.is_zero())
    {
        remove(api, &bill.document.record(), "payable").await?;
    }
    Ok(())
}

/// Notes that a paper is about the debt of another, or about none but its own.
pub async fn join(api: &Api, paper: &Document, other: Option<&Document>) -> Reply<()> {
    if let Some(other) = other {
        let differs = !paper.currency.is_empty()
            && !other.currency.is_empty()
            && paper.currency != other.currency;
        if differs || paper.id == other.id || [paper, other].iter().any(|one| one.category == OTHER)
        {
            return Err(NodeRefusal::DocumentsNotJoined {}.into());
        }
    }

    let id = paper.id.clone();
    let other = other.map(|other| other.id.clone());
    api.change_row(move |joins: &mut Joins| drop(joins.0.insert(id, other)))
        .await
        .map(drop)
}

/// Vouches for a document's issuer and for the account that it names, or takes all of that back.
pub async fn confirm(api: &Api, document: &Document, undo: bool) -> Reply<()> {
    let issuer = document.issuer();
    let account = document.account.clone();
    let change = move |confirmations: &mut Confirmations| match undo {
        true => confirmations
            .confirmed
            .retain(|(known, _)| *known != issuer),
        false => confirmations.confirmed.extend([(issuer, account)]),
    };
    api.change_row(change).await.map(drop)
}

/// Removes a field, if the record has it.
async fn remove(api: &Api, record: &str, name: &'static str) -> Reply<()> {
    let field = format!("{record}/{name}");
    let record = record.to_owned();
    if with_index(api, move |index| index.field_text(&record, name))
        .await?
        .is_some()
    {
        stored_record::remove(api, &field).await?;
    }
    Ok(())
}
