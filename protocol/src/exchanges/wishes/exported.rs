//! A person's quote requests as records of the kind `intent`, for the export. Their keys and
//! mailboxes stay at home.

use std::collections::BTreeSet;

use super::row::WishRow;
use crate::{
    exchanges::offers::PeerWish,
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

/// Adds the user's wishes to the last page of an export. On every page, it removes the records that
/// importing an earlier export made of the same wishes.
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

    for wish in WishRow::load_all(tx)? {
        let exported = to_exported_record(tx, &wish)?;
        page.items.retain(|item| item.record != exported.record);
        if page.next.is_none() {
            page.items.push(exported);
        }
    }
    Ok(())
}

/// Converts a wish into a record of the export, with what was revealed about it and to whom.
fn to_exported_record(tx: &Tx<'_>, wish: &WishRow) -> StoreResult<ExportedRecord> {
    let record: RecordPath = format!("{KIND}/{}", wish.id.to_full_string())
        .parse()
        .expect("an id is a plain name");
    let mut sent_to = Vec::new();
    for (peer, _) in &wish.copies {
        sent_to.extend(Relationship::find(tx, *peer)?.map(|peer| peer.petname));
    }

    // What the user revealed to a company is stored only while that copy is open.
    let copies = PeerWish::load_open(tx, &wish.copies)?;
    let mut descriptions = BTreeSet::new();
    let mut answers = BTreeSet::new();
    for need in wish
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

    let area = wish.area.as_ref().map(|area| Value::text(area.to_string()));
    let price = wish.price_max.as_ref();
    let price_max = price.map(|price| Value::Scalar(Scalar::Decimal(price.value)));
    let chosen_name = wish.deal.as_ref().map(|deal| &deal.offer.offer.name);
    let values = [
        ("item", Some(Value::text(&wish.text))),
        ("description", text_list(descriptions)),
        ("answers", text_list(answers)),
        ("category", Some(Value::text(wish.category.as_str()))),
        ("area", area),
        ("price_max", price_max),
        ("currency", price.map(|price| Value::text(&price.currency))),
        ("open_until", Some(Value::from(wish.until))),
        ("terms", wish.terms.as_ref().map(Value::text)),
        ("ended_at", wish.ended.map(Value::from)),
        ("sent_to", text_list(sent_to)),
        ("chosen_offer", chosen_name.map(Value::text)),
    ];

    let mut fields = Vec::new();
    for (name, value) in values {
        let Some(value) = value else { continue };
        let name = FieldName::from_literal(name);
        let path = record.field(name.clone()).text();
        let view = FieldView::new(path, value, 1, wish.added, SOURCE_TYPED.to_owned());
        fields.push((name, view));
    }
    Ok(ExportedRecord::new(record, fields))
}

/// A list of these texts. `None` if there are none.
fn text_list(texts: impl IntoIterator<Item = String>) -> Option<Value> {
    let items: Vec<_> = texts.into_iter().map(Scalar::Text).collect();
    (!items.is_empty()).then_some(Value::List(items))
}
