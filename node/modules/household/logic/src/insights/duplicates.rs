//! Handlers that offer the payments which two stored files have both brought, and take the person's
//! answer.

use std::{collections::BTreeSet, sync::Arc};

use allod_api::{AnswerDuplicates, DOCUMENT_KIND, DuplicatesJson, Items, ListDuplicates};
use allod_finance::pairing::duplicates::{self, COPY_OF, Duplicates};
use allod_formats::import::Records;
use allod_handlers::{
    index::with_index,
    server::{
        Api, Reply, bad_parameter,
        input::parse_record_path,
        rows::{SingletonRow, short_digest},
    },
};
use allod_household_wording::insights::decimal_text;
use allod_imports::routes::ImportWriter;
use allod_protocol::{
    model::{codec::Coded, path::FieldName, value::Value},
    step::command::{ImportItem, ImportOrigin},
};
use allod_search::Index;
use serde::{Deserialize, Serialize};

use crate::{books::books, import_writer::import_writer};

/// The name of the import that marks copies.
const IMPORT_NAME: &str = "duplicates";

/// The pairs of files whose payments the person has called different, by their [`digest`].
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DistinctFiles(BTreeSet<u64>);

impl Coded for DistinctFiles {}

impl SingletonRow for DistinctFiles {
    const NAME: &'static str = "statements.distinct";
}

pub(super) async fn list_duplicates(api: Api, _: ListDuplicates) -> Reply<Items<DuplicatesJson>> {
    Ok(Items::from_iter(load_unanswered(&api).await?))
}

pub(super) async fn answer_duplicates(
    api: Api,
    request: AnswerDuplicates,
) -> Reply<Items<DuplicatesJson>> {
    let all = load_all(&api).await?;
    let Some(found) = all.iter().find(|found| id_of(found) == request.id) else {
        return Err(bad_parameter("id", "names no pair of files"));
    };

    if request.same {
        mark_copies(&api, found).await?;
    } else {
        let digest = digest(found);
        let remember = move |distinct: &mut DistinctFiles| {
            distinct.0.insert(digest);
        };
        api.change_row(remember).await?;
    }
    list_duplicates(api, ListDuplicates::new()).await
}

pub(super) async fn load_unanswered(api: &Api) -> Reply<Vec<DuplicatesJson>> {
    let DistinctFiles(distinct) = api.load_row().await?;
    let all = load_all(api).await?;
    let unanswered = all
        .iter()
        .filter(|found| !distinct.contains(&digest(found)));
    Ok(unanswered.map(describe).collect())
}

/// The result is cached with the books.
async fn load_all(api: &Api) -> Reply<Arc<Vec<Duplicates>>> {
    let books = books(api).await?;
    with_index(api, move |index| books.get_or_derive(|_| find(index))).await
}

fn find(index: &Index) -> Vec<Duplicates> {
    let mut named = BTreeSet::new();
    index.for_each_row(DOCUMENT_KIND, &mut |row| {
        let payment = row.text("paid_by").strip_prefix("transaction/");
        named.extend(payment.map(str::to_owned));
    });
    duplicates::find(
        |kind, visit| index.for_each_row(kind, visit),
        |id| named.contains(id),
    )
}

async fn mark_copies(api: &Api, found: &Duplicates) -> Reply<()> {
    let mut records = Records::default();
    for (copy, original) in &found.copies {
        let record = parse_record_path(&format!("transaction/{copy}"))?;
        let mark = (
            FieldName::parse(COPY_OF).expect("a name"),
            Value::text(original.clone()),
        );
        records.push(&ImportItem::new(record, vec![mark]));
    }

    let writer = ImportWriter {
        origin: ImportOrigin::Chosen,
        ..import_writer(IMPORT_NAME, None, false)?
    };
    writer
        .write(api, IMPORT_NAME, None, records)
        .await
        .map(drop)
}

fn digest(found: &Duplicates) -> u64 {
    let names = [found.files.clone(), found.accounts.clone()].concat();
    short_digest(names.join("\n").as_bytes())
}

fn id_of(found: &Duplicates) -> String {
    format!("{:016x}", digest(found))
}

fn describe(found: &Duplicates) -> DuplicatesJson {
    let example = &found.example;
    DuplicatesJson {
        id: id_of(found),
        files: found.files.to_vec(),
        count: found.copies.len() as u64,
        date: example.day.to_string(),
        payee: example.payee.clone(),
        amount: decimal_text(example.amount.abs()),
        currency: example.currency.clone(),
    }
}
