//! Writes the records of one file, in pages of one engine step each. Only the current page is
//! decoded.

use allod_api::{ImportedJson, SUMMED_RECORDS_MAX, SkippedJson, convert_all};
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    limits::{IMPORT_CHUNK_MAX_BYTES, IMPORT_WRITES_MAX},
};
use allod_formats::import::{Position, Reason, Records, Skipped};
use allod_platform::process;
use allod_protocol::{
    model::{
        id::ImportId,
        limits::{BROUGHT_MAX, HELD_BACK_MAX, IMPORT_STEPS_MIN},
    },
    operations::import::{Plan, Tagging},
    step::command::{
        self, AboutOtherView, Consent, HeldBackView, ImportCounts, ImportItem, ImportPage,
        ImportSoFar, ImportedView, Settled,
    },
};

use crate::{
    books,
    events::are_fields_watched,
    server::{Api, Reply},
};

/// The prefix of an imported field's source. The file's name follows it.
const SOURCE: &str = "import";
/// The most records of a file that is imported without a plan. It keeps its order, in which the
/// answer lists it.
const UNPLANNED_MAX: usize = 1_000;
/// How many records get their tags in one step.
const TAGGED_MAX: usize = 2_000;

/// The index of a record in its file, and what the plan has settled about it.
pub(super) type Placed = (u32, Option<Settled>);

/// How the records of one file are written.
pub struct Writing {
    pub name: String,
    pub import: Option<ImportId>,
    pub dry_run: bool,
    /// Whether values that peers hold may change.
    pub yes: bool,
}

impl Writing {
    pub async fn write(
        self,
        api: &Api,
        format: &'static str,
        mine: Option<ImportItem>,
        mut records: Records,
    ) -> Reply<ImportedJson> {
        let found = records.len();
        let records = blocking(move || {
            records.keep_newest();
            Ok(records)
        });
        let records = records.await?;
        let superseded = (found - records.len()) as u64;
        let mut all = ImportedView {
            so_far: ImportSoFar::of(self.import),
            ..ImportedView::default()
        };

        if let Some(mine) = mine {
            self.send(
                api,
                ImportPage {
                    items: vec![mine],
                    is_me: true,
                    ..ImportPage::default()
                },
                &mut all,
            )
            .await?;
        }

        let order = plan(api, &records, self.dry_run).await?;
        let mut rest = &order[..];
        let mut whole_max = None;
        while !rest.is_empty() {
            let page = next_page(&records, &mut rest, whole_max);
            let were_whole = self.send(api, page, &mut all).await?;
            whole_max = were_whole.then_some(order.len() / IMPORT_STEPS_MIN);
        }

        let give_back = move || {
            drop((records, order));
            process::give_back_memory();
        };
        let _ = tokio::task::spawn_blocking(give_back).await;
        if !self.dry_run && all.counts.records <= SUMMED_RECORDS_MAX {
            tokio::spawn(books::prepare(api.clone()));
        }

        let ImportCounts {
            records,
            new,
            changed,
            unchanged,
        } = all.counts;
        let others = all.about_others;
        Ok(ImportedJson {
            import: all.so_far.import.map(|import| import.long()),
            format: format.to_owned(),
            records: records + superseded,
            new,
            changed,
            unchanged: unchanged + superseded,
            stay_removed: all.stay_removed,
            brought: convert_all(all.brought),
            held_back: [convert_all(all.held_back), convert_all(&others)].concat(),
            held_back_more: all.held_back_more,
            skipped: others.into_iter().map(about_other).collect(),
            ..ImportedJson::default()
        })
    }

    /// Imports a page, and adds its answer to `all`. Returns whether each of its records was
    /// written whole.
    async fn send(&self, api: &Api, page: ImportPage, all: &mut ImportedView) -> Reply<bool> {
        let page = ImportPage {
            source: if self.name.is_empty() {
                SOURCE.to_owned()
            } else {
                format!("{SOURCE}:{}", self.name)
            },
            dry_run: self.dry_run,
            consent: if self.yes {
                Consent::Given
            } else {
                Consent::Missing
            },
            is_watched: are_fields_watched(api),
            so_far: std::mem::take(&mut all.so_far),
            ..page
        };

        let cut_short = |failure: Failure| match failure.id {
            "disk-full" if all.counts.records > 0 => NodeRefusal::ImportCutShort {}.into(),
            _ => failure,
        };
        let page = api
            .output(command::Import { page })
            .await
            .map_err(cut_short)?;
        all.counts.records += page.counts.records;
        all.counts.new += page.counts.new;
        all.counts.changed += page.counts.changed;
        all.counts.unchanged += page.counts.unchanged;
        all.stay_removed += page.stay_removed;
        all.brought.extend(
            page.brought
                .into_iter()
                .take(BROUGHT_MAX - all.brought.len()),
        );

        hold_back(
            &mut all.held_back,
            &mut all.held_back_more,
            page.held_back,
            page.held_back_more,
        );
        all.about_others.extend(page.about_others);
        all.so_far = page.so_far;
        Ok(page.written_whole == page.counts.records)
    }
}

fn about_other(other: AboutOtherView) -> SkippedJson {
    let record = other.record.to_string();
    let about = other.about;
    super::skipped_json(Skipped {
        place: Position::RowOf(record.clone()),
        reason: Reason::AboutOther { record, about },
    })
}

pub(super) fn hold_back(
    all: &mut Vec<HeldBackView>,
    more: &mut u64,
    page: Vec<HeldBackView>,
    page_more: u64,
) {
    let room = HELD_BACK_MAX - all.len();
    *more += page_more + page.len().saturating_sub(room) as u64;
    all.extend(page.into_iter().take(room));
}

/// Returns the order in which the records are imported.
async fn plan(api: &Api, records: &Records, dry_run: bool) -> Reply<Vec<Placed>> {
    if records.len() <= UNPLANNED_MAX {
        return Ok((0..)
            .take(records.len())
            .map(|index| (index, None))
            .collect());
    }

    let mut plan = Plan::new(dry_run);
    for start in (0..records.len()).step_by(TAGGED_MAX) {
        plan = api
            .output(Tagging(
                plan,
                records.heads(start..records.len().min(start + TAGGED_MAX)),
            ))
            .await?;
    }

    plan = blocking(move || Ok(plan.sorted())).await?;
    while !plan.is_ready() {
        plan = api.output(plan).await?;
    }
    blocking(move || Ok(plan.into_order())).await
}

/// Takes as many records from the front of `rest` as fit one engine step. An oversized record gets
/// its own page.
///
/// A record that is written whole costs little. So after a page of those, this one takes up to
/// `whole_max` records.
pub(super) fn next_page(
    records: &Records,
    rest: &mut &[Placed],
    whole_max: Option<usize>,
) -> ImportPage {
    let mut page = ImportPage::default();
    let mut writes = 0;
    let mut size_bytes = 0;
    while let [(index, settled), later @ ..] = *rest {
        let item = records.get(*index as usize);
        // A new record writes its row and its identities. A changed one writes the former version
        // of each field.
        writes += item.fields.len().max(1 + item.identity.likely.len());
        size_bytes += records.size_bytes(*index as usize);
        let is_whole = settled.is_some() && Some(page.items.len()) < whole_max;
        let fits =
            (writes <= IMPORT_WRITES_MAX || is_whole) && size_bytes <= IMPORT_CHUNK_MAX_BYTES;
        if !fits && !page.items.is_empty() {
            break;
        }

        page.items.push(item);
        page.settled.extend(*settled);
        *rest = later;
    }
    page
}
