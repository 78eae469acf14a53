//! Points the payments of a file to those that other files have brought already.

use allod_api::invoice::format_with_cents;
use allod_finance::pairing::{self, Doubt, OTHER_ID, Placement, Statement, Statements};
use allod_formats::import::Records;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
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

/// How the payments of one file are paired.
#[derive(Default)]
pub struct Pairing {
    pub file: String,
    /// The person's answer to whether doubtful payments are those of another file.
    pub are_same: Option<bool>,
    /// Whether the file may be read in another way than before. Its rows are then known by their
    /// cells, and their former values say nothing.
    pub is_read_anew: bool,
    /// Whether the person has not seen the file. It then adds nothing to a stored payment.
    pub is_collected: bool,
}

impl Pairing {
    /// Returns the records with each paired payment under the path of its partner.
    ///
    /// The inner error asks whether some payments are those of another file.
    pub async fn apply(self, api: &Api, records: Records) -> Reply<Result<Records, NodeRefusal>> {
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

        let file = self.file.clone();
        let reading = blocking(move || Ok((read_statements(&file, &records), records)));
        let (incoming, mut records) = reading.await?;

        let around = Statements::around(&incoming);
        let ignored = self.is_read_anew.then(|| self.file.clone());
        let stored = with_index(api, move |index| {
            let is_wanted = |row: &Row| file_of_source(&row.source) != ignored.as_deref();
            around.read(|kind, visit| index.for_each_row(kind, visit), is_wanted)
        });
        let stored = stored.await?;

        blocking(move || {
            let mut placements = match pairing::place(&incoming, &stored, self.are_same) {
                Ok(placements) => placements,
                Err(doubt) => return Ok(Err(question(doubt))),
            };
            if !placements.is_empty() {
                records.edit(|index, item| {
                    if let Some(placement) = placements.remove(&index) {
                        self.place(item, &placement);
                    }
                });
            }
            Ok(Ok(records))
        })
        .await
    }

    /// Makes the item known by its new path alone, since its identities may lead elsewhere.
    fn place(&self, item: &mut ImportItem, placement: &Placement) {
        let Ok(id) = RecordId::parse(&placement.id) else {
            return;
        };
        let own_id = std::mem::replace(&mut item.record.id, id);
        item.identity = RecordIdentity::default();

        if self.is_collected && !placement.kept_fields.is_empty() {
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
