//! Finds a file that contradicts what is known. It is more often the wrong file than a correction.

use std::collections::BTreeMap;

use allod_api::{DOCUMENT_KIND, INVOICE_KIND, WAITING_DOCUMENT_KIND, file_format::Format};
use allod_formats::import::Records;
use allod_handlers::server::{Api, Reply};
use allod_imports_engine::{commands::Import, page::ImportPage};
use allod_protocol::{
    model::value::Value,
    step::command::{FieldComparison, ImportProgress},
};
use allod_runtime::failure::NodeRefusal;

use super::writing::{QueuedRecord, take_page};

/// A file that changes fewer values of a field is a correction, however few it repeats.
const REPLACED_MIN: u64 = 3;
/// Of a longer file, this many records are compared at each end, and as many evenly between. A
/// newer export overlaps an older one at an end, and comparing all would double the time of an
/// import.
const COMPARED_MAX: usize = 400;
/// These say when a program last saved a record, or how it numbers it. They may change with each
/// export.
const VOLATILE_FIELDS: [&str; 6] = [
    "revised",
    "last_modified",
    "sequence",
    "updated_at",
    "created",
    "fitid",
];
const EXAMPLE_MAX_CHARS: usize = 60;

/// Compares a sample of a file's records with the stored ones, without writing anything. Returns a
/// refusal if the file would replace most known values of one field, or if it is an Allod export
/// that would replace any value of a bill. Returns `None` if the file may be imported.
pub async fn find_contradiction(
    api: &Api,
    format: Format,
    records: &Records,
) -> Reply<Option<NodeRefusal>> {
    // Each export of health data holds newer sums for the same days, and a document is named by its
    // content.
    if format == Format::AppleHealth || format.is_document() {
        return Ok(None);
    }

    let count = records.len();
    let stride = count.div_ceil(COMPARED_MAX).max(1);
    let is_at_an_end = |index: usize| index < COMPARED_MAX || index + COMPARED_MAX >= count;
    let sample = (0..count).filter(|index| is_at_an_end(*index) || index % stride == 0);
    let found = compare(api, records, sample, replaces_most).await?;

    // An export names its records itself, so a stranger's could give a bill another bank account.
    if found.is_none() && format == Format::Allod {
        let kinds = [DOCUMENT_KIND, WAITING_DOCUMENT_KIND, INVOICE_KIND];
        let bills = records
            .iter()
            .enumerate()
            .filter(|(_, item)| kinds.contains(&item.record.kind.as_str()))
            .map(|(index, _)| index);
        return compare(api, records, bills, |_, field| field.replaced > 0).await;
    }
    Ok(found)
}

/// Whether the file replaces most of the known values of the field with this name.
fn replaces_most(name: &str, field: &FieldComparison) -> bool {
    field.replaced >= REPLACED_MIN
        && field.replaced * 2 > field.known
        && !VOLATILE_FIELDS.contains(&name)
}

/// Imports the records at `indexes` as a dry run, and counts for each field how many stored values
/// they would replace. Among the fields for which `is_contradicted` holds, it returns the refusal
/// for the one with the most replaced values. `amount` wins a tie.
async fn compare(
    api: &Api,
    records: &Records,
    indexes: impl Iterator<Item = usize>,
    is_contradicted: impl Fn(&str, &FieldComparison) -> bool,
) -> Reply<Option<NodeRefusal>> {
    let order: Vec<QueuedRecord> = indexes
        .filter_map(|index| Some((u32::try_from(index).ok()?, None)))
        .collect();
    let mut rest = &order[..];
    let mut so_far = ImportProgress::default();
    let mut totals = BTreeMap::<_, FieldComparison>::new();
    while !rest.is_empty() {
        let page = ImportPage {
            dry_run: true,
            progress: so_far,
            ..take_page(records, &mut rest, None)
        };
        let view = api.output(Import { page }).await?;
        for (name, compared) in view.compared {
            let total = totals.entry(name).or_default();
            total.known += compared.known;
            total.replaced += compared.replaced;
            total.example = total.example.take().or(compared.example);
        }
        so_far = view.progress;
    }

    let worst = totals
        .into_iter()
        .filter(|(name, total)| is_contradicted(name.as_str(), total))
        .max_by_key(|(name, total)| (total.replaced, name.as_str() == "amount"));
    Ok(worst.and_then(|(name, total)| refusal_for(name.to_string(), total)))
}

/// The refusal that shows one of the replaced values of a field.
fn refusal_for(field: String, compared: FieldComparison) -> Option<NodeRefusal> {
    let (stored, imported) = compared.example?;
    let shorten = |value: Value| value.to_string().chars().take(EXAMPLE_MAX_CHARS).collect();
    Some(NodeRefusal::ImportContradicts {
        changed: compared.replaced,
        known: compared.known,
        field,
        now: shorten(stored),
        then: shorten(imported),
    })
}
