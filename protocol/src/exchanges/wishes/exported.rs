//! A person's quote requests as records of the kind `intent`, for the export. Their keys and boxes
//! stay at home.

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

/// Adds them to the last page of an export. They replace the records that importing an earlier
/// export made of them.
pub(crate) fn add_to_export(
    tx: &Tx<'_>,
    kind: Option<&Kind>,
    page: &mut Listing<ExportedRecord>,
) -> StoreResult<()> {
    let has_copies = page
        .items
        .iter()
        .any(|item| item.record.kind.as_str() == KIND);
    if kind.is_some_and(|kind| kind.as_str() != KIND) || page.next.is_some() && !has_copies {
        return Ok(());
    }

    for wish in WishRow::all(tx)? {
        let exported = exported(tx, &wish)?;
        page.items.retain(|item| item.record != exported.record);
        if page.next.is_none() {
            page.items.push(exported);
        }
    }
    Ok(())
}

fn exported(tx: &Tx<'_>, wish: &WishRow) -> StoreResult<ExportedRecord> {
    let record: RecordPath = format!("{KIND}/{}", wish.id.long())
        .parse()
        .expect("an id is a plain name");
    let mut sent_to = Vec::new();
    for (peer, _) in &wish.copies {
        sent_to.extend(Relationship::find(tx, *peer)?.map(|peer| Scalar::Text(peer.petname)));
    }

    // What the user told a company by name is kept only while that copy is open.
    let copies = PeerWish::copies(tx, &wish.copies)?;
    let needs = || {
        wish.published
            .iter()
            .chain(copies.iter().map(|copy| &copy.need))
    };
    let list = |texts: BTreeSet<String>| {
        (!texts.is_empty()).then(|| Value::List(texts.into_iter().map(Scalar::Text).collect()))
    };
    let said = needs()
        .map(|need| need.says.clone())
        .filter(|says| !says.is_empty());
    let told = needs()
        .flat_map(|need| &need.tells)
        .map(|(answer, value)| format!("{}: {value}", answer.path()));

    let fields = [
        ("item", Some(Value::text(&wish.text))),
        ("description", list(said.collect())),
        ("answers", list(told.collect())),
        ("category", Some(Value::text(wish.category.as_str()))),
        (
            "area",
            wish.area.as_ref().map(|area| Value::text(area.to_string())),
        ),
        (
            "price_max",
            wish.most
                .as_ref()
                .map(|most| Value::Scalar(Scalar::Decimal(most.value))),
        ),
        (
            "currency",
            wish.most.as_ref().map(|most| Value::text(&most.currency)),
        ),
        ("open_until", Some(Value::from(wish.until))),
        ("terms", wish.terms.as_ref().map(Value::text)),
        ("ended_at", wish.ended.map(Value::from)),
        (
            "sent_to",
            (!sent_to.is_empty()).then_some(Value::List(sent_to)),
        ),
        (
            "chosen_offer",
            wish.deal
                .as_ref()
                .map(|deal| Value::text(&deal.offer.offer.name)),
        ),
    ];

    let view = |(name, value): (&'static str, Option<Value>)| {
        let name = FieldName::known(name);
        let source = SOURCE_TYPED.to_owned();
        Some((
            name.clone(),
            FieldView::new(record.field(name).text(), value?, 1, wish.added, source),
        ))
    };

    Ok(ExportedRecord::new(
        record.clone(),
        fields.into_iter().filter_map(view).collect(),
    ))
}
