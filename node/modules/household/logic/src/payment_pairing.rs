//! Points the payments of a file to those that other files have brought already.

use allod_api::invoice::format_with_cents;
use allod_finance::pairing::{self, Doubt, OTHER_ID, Placement, Statement, Statements};
use allod_formats::import::Records;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_imports::pairing::{PairPayments, Paired, Pairing};
use allod_protocol::{
    model::{
        path::{FieldName, RecordId},
        value::Value,
    },
    step::command::{ImportItem, RecordIdentity},
};
use allod_runtime::{computer::blocking, failure::NodeRefusal};
use allod_text::row::{Row, file_of_source};

const PAYMENT_KIND: &str = "transaction";

pub static PAIR: PairPayments = PairPayments(|api, how, records| Box::pin(pair(api, how, records)));

async fn pair(api: &Api, how: Pairing, records: Records) -> Reply<Paired> {
    let has_payments = records
        .kinds()
        .iter()
        .any(|kind| kind.as_str() == PAYMENT_KIND);
    if !has_payments || api.is_company() {
        return Ok(Ok(records));
    }
    if with_index(api, |index| index.revision(PAYMENT_KIND)).await? == 0 {
        return Ok(Ok(records));
    }

    let file = how.file.clone();
    let reading = blocking(move || Ok((read_statements(&file, &records), records)));
    let (incoming, mut records) = reading.await?;

    let around = Statements::around(&incoming);
    let ignored = how.is_read_anew.then(|| how.file.clone());
    let stored = with_index(api, move |index| {
        let is_wanted = |row: &Row| file_of_source(&row.source) != ignored.as_deref();
        around.read(|kind, visit| index.for_each_row(kind, visit), is_wanted)
    });
    let stored = stored.await?;

    blocking(move || {
        let mut placements = match pairing::place(&incoming, &stored, how.are_same) {
            Ok(placements) => placements,
            Err(doubt) => return Ok(Err(question(doubt))),
        };
        if !placements.is_empty() {
            records.edit(|index, item| {
                if let Some(placement) = placements.remove(&index) {
                    place(&how, item, &placement);
                }
            });
        }
        Ok(Ok(records))
    })
    .await
}

/// Makes the item known by its new path alone, since its identities may lead elsewhere.
fn place(how: &Pairing, item: &mut ImportItem, placement: &Placement) {
    let Ok(id) = RecordId::parse(&placement.id) else {
        return;
    };
    let own_id = std::mem::replace(&mut item.record.id, id);
    item.identity = RecordIdentity::default();

    if how.is_collected && !placement.kept_fields.is_empty() {
        item.fields.clear();
        return;
    }

    let is_kept = |name: &FieldName| {
        placement
            .kept_fields
            .iter()
            .any(|kept| kept == name.as_str())
    };
    item.fields
        .retain(|(name, _)| !is_kept(name) && name.as_str() != OTHER_ID);
    if placement.is_answered {
        let field = FieldName::parse(OTHER_ID).expect("a name");
        item.fields.push((field, Value::text(own_id.to_string())));
    }
}

fn read_statements(file: &str, records: &Records) -> Vec<Statement> {
    let mut statements = Statements::default();
    for (index, item) in records.iter().enumerate() {
        if item.record.kind.as_str() == PAYMENT_KIND {
            let row = Row {
                source: format!("import:{file}"),
                ..Row::from(&item)
            };
            statements.add(index, &row);
        }
    }
    statements.finish()
}

fn question(doubt: Doubt) -> NodeRefusal {
    let Doubt {
        file,
        count,
        example,
    } = doubt;
    NodeRefusal::ImportMayRepeat {
        count: count as u64,
        file,
        day: example.day.to_string(),
        payee: if example.payee.is_empty() {
            "?".to_owned()
        } else {
            example.payee
        },
        amount: format!(
            "{} {}",
            format_with_cents(example.amount.abs()),
            example.currency
        )
        .trim_end()
        .to_owned(),
    }
}
