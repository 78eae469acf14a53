//! A person's quote requests as records of the kind `intent`, for the export. Their keys and
//! mailboxes are not exported.

use std::collections::BTreeSet;

use super::row::QuoteRequestRow;
use crate::{
    exchanges::offers::PeerQuoteRequest,
    model::{
        path::{FieldName, Kind, RecordPath},
        value::{Scalar, Value},
    },
    peer::relationship::Relationship,
    record::SOURCE_TYPED,
    step::{
        command::{ExportedRecord, FieldView, Listing},
        store::StoreResult,
        tx::Tx,
    },
};

const KIND: &str = "intent";

/// Adds the user's quote requests to the last page of an export. On every page, it removes the
/// records that importing an earlier export made of the same quote requests.
pub(crate) fn add_to_export(
    tx: &Tx<'_>,
    kind: Option<&Kind>,
    page: &mut Listing<ExportedRecord>,
) -> StoreResult<()> {
    let has_copies = page
        .items
        .iter()
        .any(|item| item.record.kind.as_str() == KIND);
    let is_other_kind = kind.is_some_and(|kind| kind.as_str() != KIND);
    if is_other_kind || (page.next.is_some() && !has_copies) {
        return Ok(());
    }

    for quote_request in QuoteRequestRow::load_all(tx)? {
        let exported = to_exported_record(tx, &quote_request)?;
        page.items.retain(|item| item.record != exported.record);
        if page.next.is_none() {
            page.items.push(exported);
        }
    }
    Ok(())
}

/// Converts a quote request into a record of the export, with what was revealed about it and to
/// whom.
fn to_exported_record(tx: &Tx<'_>, quote_request: &QuoteRequestRow) -> StoreResult<ExportedRecord> {
    let record: RecordPath = format!("{KIND}/{}", quote_request.id.to_full_string())
        .parse()
        .expect("an id is a plain name");
    let mut sent_to = Vec::new();
    for (peer, _) in &quote_request.copies {
        sent_to.extend(Relationship::find(tx, *peer)?.map(|peer| peer.petname));
    }

    // What the user revealed to a company is stored only while that copy is open.
    let copies = PeerQuoteRequest::load_open(tx, &quote_request.copies)?;
    let mut descriptions = BTreeSet::new();
    let mut answers = BTreeSet::new();
    for need in quote_request
        .published
        .iter()
        .chain(copies.iter().map(|copy| &copy.need))
    {
        if !need.says.is_empty() {
            descriptions.insert(need.says.clone());
        }
        for (answer, value) in &need.tells {
            answers.insert(format!("{}: {value}", answer.path()));
        }
    }

    let area = quote_request
        .area
        .as_ref()
        .map(|area| Value::text(area.to_string()));
    let price = quote_request.price_max.as_ref();
    let price_max = price.map(|price| Value::Scalar(Scalar::Decimal(price.value)));
    let chosen_name = quote_request
        .deal
        .as_ref()
        .map(|deal| &deal.offer.offer.name);
    let values = [
        ("item", Some(Value::text(&quote_request.text))),
        ("description", text_list(descriptions)),
        ("answers", text_list(answers)),
        (
            "category",
            Some(Value::text(quote_request.category.as_str())),
        ),
        ("area", area),
        ("price_max", price_max),
        ("currency", price.map(|price| Value::text(&price.currency))),
        ("open_until", Some(Value::from(quote_request.until))),
        ("terms", quote_request.terms.as_ref().map(Value::text)),
        ("ended_at", quote_request.ended.map(Value::from)),
        ("sent_to", text_list(sent_to)),
        ("chosen_offer", chosen_name.map(Value::text)),
    ];

    let mut fields = Vec::new();
    for (name, value) in values {
        let Some(value) = value else { continue };
        let name = FieldName::from_literal(name);
        let path = record.field(name.clone()).text();
        let view = FieldView::new(path, value, 1, quote_request.added, SOURCE_TYPED.to_owned());
        fields.push((name, view));
    }
    Ok(ExportedRecord::new(record, fields))
}

/// A list of these texts. `None` if there are none.
fn text_list(texts: impl IntoIterator<Item = String>) -> Option<Value> {
    let items: Vec<_> = texts.into_iter().map(Scalar::Text).collect();
    (!items.is_empty()).then_some(Value::List(items))
}
