//! Finds a file that contradicts what is known. It is more often the wrong file than a correction.

use std::collections::BTreeMap;

use allod_api::{DOCUMENT_KIND, INVOICE_KIND, WAITING_DOCUMENT_KIND};
use allod_core::failure::NodeRefusal;
use allod_formats::import::{Format, Records};
use allod_protocol::{
    model::value::Value,
    step::command::{self, Compared, ImportPage, ImportSoFar},
};

use super::writing::{Placed, next_page};
use crate::server::{Api, Reply};

/// A file that changes fewer values of a field is a correction, however few it repeats.
const REPLACED_MIN: u64 = 3;
/// Of a longer file, this many records are compared at each end, and as many evenly between. A
/// newer export overlaps an older one at an end, and comparing all would double the time of an
/// import.
const COMPARED_MAX: usize = 400;
/// These say when a program last saved a record, or how it numbers it. They may change with each
/// export.
const STAMPS: [&str; 6] = [
    "revised",
    "last_modified",
    "sequence",
    "updated_at",
    "created",
    "fitid",
];
const EXAMPLE_MAX_CHARS: usize = 60;

/// The refusal of a file that would replace most known values of a field, or any value of a bill.
pub async fn contradiction(
    api: &Api,
    format: Format,
    records: &Records,
) -> Reply<Option<NodeRefusal>> {
    // Each export of health data holds newer sums for the same days, and a paper is named by its
    // content.
    if format == Format::AppleHealth || format.is_paper() {
        return Ok(None);
    }

    let count = records.len();
    let step = records.len().div_ceil(COMPARED_MAX).max(1);
    let sample =
        (0..count).filter(|at| *at < COMPARED_MAX || at + COMPARED_MAX >= count || at % step == 0);
    let is_most = |name: &str, one: &Compared| {
        one.replaced >= REPLACED_MIN && one.replaced * 2 > one.known && !STAMPS.contains(&name)
    };
    let found = compare(api, records, sample, is_most).await?;

    // An export names its records itself, so a stranger's could give a bill another bank account.
    if found.is_none() && format == Format::Allod {
        let kinds = [DOCUMENT_KIND, WAITING_DOCUMENT_KIND, INVOICE_KIND];
        let bills = records
            .iter()
            .enumerate()
            .filter(|(_, item)| kinds.contains(&item.record.kind.as_str()));
        return compare(api, records, bills.map(|(at, _)| at), |_, one| {
            one.replaced > 0
        })
        .await;
    }
    Ok(found)
}

async fn compare(
    api: &Api,
    records: &Records,
    indexes: impl Iterator<Item = usize>,
    is_contradicted: impl Fn(&str, &Compared) -> bool,
) -> Reply<Option<NodeRefusal>> {
    let order: Vec<Placed> = indexes
        .filter_map(|at| Some((u32::try_from(at).ok()?, None)))
        .collect();
    let mut rest = &order[..];
    let mut so_far = ImportSoFar::default();
    let mut all = BTreeMap::<_, Compared>::new();
    while !rest.is_empty() {
        let page = ImportPage {
            dry_run: true,
            so_far,
            ..next_page(records, &mut rest, None)
        };
        let view = api.output(command::Import { page }).await?;
        for (
            name,
            Compared {
                known,
                replaced,
                example,
            },
        ) in view.compared
        {
            let sum = all.entry(name).or_default();
            sum.known += known;
            sum.replaced += replaced;
            sum.example = sum.example.take().or(example);
        }
        so_far = view.so_far;
    }

    let contradicted = all
        .into_iter()
        .filter(|(name, one)| is_contradicted(name.as_str(), one));
    let worst = contradicted.max_by_key(|(name, one)| (one.replaced, name.as_str() == "amount"));
    Ok(worst.and_then(
        |(
            field,
            Compared {
                known,
                replaced,
                example,
            },
        )| {
            let short = |value: Value| value.to_string().chars().take(EXAMPLE_MAX_CHARS).collect();
            let (now, then, field) =
                example.map(|(now, then)| (short(now), short(then), field.to_string()))?;
            Some(NodeRefusal::ImportContradicts {
                changed: replaced,
                known,
                field,
                now,
                then,
            })
        },
    ))
}
