//! Writes the records of one file, in pages of one engine step each. Only two pages are decoded at a
//! time: one while the engine works on the other.

use allod_api::{ImportedJson, SUMMED_RECORDS_MAX, SkippedJson, convert_all, file_format::Format};
use allod_formats::import::{Position, Reason, Records, Skipped};
use allod_handlers::{
    server::{Api, Reply},
    warm_up::warm_up,
};
use allod_imports_engine::{
    commands::Import,
    import::{Plan, TagItems},
    page::{ImportPage, PlannedRecord},
};
use allod_platform::process;
use allod_protocol::{
    model::{
        id::ImportId,
        limits::{HELD_BACK_MAX, IMPORT_LISTED_MAX, IMPORT_STEPS_MIN},
    },
    record::SOURCE_OWN_EXPORT,
    step::command::{
        AboutOtherView, Consent, ErasedRowView, HeldBackView, ImportCounts, ImportItem,
        ImportOrigin, ImportProgress, ImportedView,
    },
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    limits::{IMPORT_CHUNK_MAX_BYTES, IMPORT_WRITES_MAX},
};
use allod_text::row::COLLECTED_PREFIX;
use futures::future::join;
use tokio::task::spawn_blocking;

/// The prefix of an imported field's source. The file's name follows it.
const SOURCE: &str = "import";
/// A file with at most this many records is imported in its own order, which is the order in which
/// the answer lists them. A larger one is sorted first by [`plan_order`].
const UNPLANNED_MAX: usize = 1_000;
/// For how many records one step of [`plan_order`] computes the blinded names (tags).
const TAGGED_MAX: usize = 2_000;

/// The index of a record in its file. It comes with the blinded names of the record to write, if
/// [`plan_order`] has found that its identities match no other record.
pub(super) type QueuedRecord = (u32, Option<PlannedRecord>);

/// How the records of one file are written.
pub struct ImportWriter {
    pub name: String,
    pub import: Option<ImportId>,
    pub dry_run: bool,
    /// Whether values that peers hold, or that the person typed, may change.
    pub may_change_lent: bool,
    pub origin: ImportOrigin,
    /// Whether it is an export that the person has called their own.
    pub is_own_export: bool,
    /// The records and customer numbers that come in although a customer had them erased.
    pub allowed: Vec<String>,
}

impl ImportWriter {
    /// Writes the records, after the person's own card if there is one. Of records with the same
    /// identity, only the newest is written.
    pub async fn write(
        self,
        api: &Api,
        format: &'static str,
        own_card: Option<ImportItem>,
        mut records: Records,
    ) -> Reply<ImportedJson> {
        let total_read = records.len();
        let records = blocking(move || {
            records.drop_superseded();
            Ok(records)
        });
        let records = records.await?;
        let superseded = (total_read - records.len()) as u64;

        let mut total = ImportedView {
            progress: ImportProgress::new(self.import).allowing(self.allowed.clone()),
            ..ImportedView::default()
        };

        if let Some(own_card) = own_card {
            let page = ImportPage {
                items: vec![own_card],
                is_me: true,
                ..ImportPage::default()
            };
            self.write_page(api, page, &mut total).await?;
        }

        let order = plan_order(api, &records, self.dry_run).await?;
        let mut rest = &order[..];
        let mut whole_max = None;
        let mut page = take_page(&records, &mut rest, whole_max);
        while !page.items.is_empty() {
            page.has_whole_records = format == Format::AppleHealth.as_str();
            let writing = self.write_page(api, page, &mut total);
            let decoding = async { take_page(&records, &mut rest, whole_max) };
            let (were_whole, next_page) = join(writing, decoding).await;
            whole_max = were_whole?.then_some(order.len() / IMPORT_STEPS_MIN);
            page = next_page;
        }

        let release_memory = move || {
            drop((records, order));
            process::give_back_memory();
        };
        let _ = spawn_blocking(release_memory).await;

        if !self.dry_run && total.counts.records <= SUMMED_RECORDS_MAX {
            tokio::spawn(warm_up(api.clone()));
        }

        let ImportCounts {
            records,
            new,
            changed,
            unchanged,
        } = total.counts;
        let about_others = total.about_others;
        Ok(ImportedJson {
            import: total.progress.import.map(|import| import.to_full_string()),
            format: format.to_owned(),
            records: records + superseded,
            new,
            changed,
            unchanged: unchanged + superseded,
            stay_removed: total.stay_removed,
            brought: convert_all(total.listed_records),
            held_back: [convert_all(total.held_back), convert_all(&about_others)].concat(),
            held_back_more: total.held_back_more,
            skipped: about_others
                .into_iter()
                .map(skipped_about_other)
                .chain(total.erased_rows.into_iter().map(skipped_erased))
                .collect(),
            ..ImportedJson::default()
        })
    }

    /// Imports a page in one step of the engine, and adds its counts to `total`. Returns whether
    /// all its records took the fast path for new records. Later pages may then be larger.
    async fn write_page(
        &self,
        api: &Api,
        page: ImportPage,
        total: &mut ImportedView,
    ) -> Reply<bool> {
        let page = ImportPage {
            source: if self.origin == ImportOrigin::Collected {
                format!("{COLLECTED_PREFIX}{}", self.name)
            } else if self.is_own_export {
                format!("{SOURCE_OWN_EXPORT}{}", self.name)
            } else if self.name.is_empty() {
                SOURCE.to_owned()
            } else {
                format!("{SOURCE}:{}", self.name)
            },
            dry_run: self.dry_run,
            origin: self.origin,
            consent: if self.may_change_lent {
                Consent::Given
            } else {
                Consent::Missing
            },
            progress: std::mem::take(&mut total.progress),
            ..page
        };

        let explain_full_disk = |failure: Failure| match failure.id {
            "disk-full" if total.counts.records > 0 => NodeRefusal::ImportCutShort {}.into(),
            _ => failure,
        };
        let page = api
            .output(Import { page })
            .await
            .map_err(explain_full_disk)?;

        total.counts.records += page.counts.records;
        total.counts.new += page.counts.new;
        total.counts.changed += page.counts.changed;
        total.counts.unchanged += page.counts.unchanged;
        total.stay_removed += page.stay_removed;
        total.listed_records.extend(
            page.listed_records
                .into_iter()
                .take(IMPORT_LISTED_MAX - total.listed_records.len()),
        );

        append_held_back(
            &mut total.held_back,
            &mut total.held_back_more,
            page.held_back,
            page.held_back_more,
        );
        total.about_others.extend(page.about_others);
        total.erased_rows.extend(page.erased_rows);
        total.progress = page.progress;
        Ok(page.written_whole == page.counts.records)
    }
}

/// The reason for skipping a row whose record is about another customer.
fn skipped_about_other(other: AboutOtherView) -> SkippedJson {
    let record = other.record.to_string();
    let about = other.about;
    super::skipped_json(Skipped {
        place: Position::RowOf(record.clone()),
        reason: Reason::AboutOther { record, about },
    })
}

/// The reason for skipping a row that a customer had erased.
fn skipped_erased(row: ErasedRowView) -> SkippedJson {
    let record = row.record.to_string();
    super::skipped_json(Skipped {
        place: Position::RowOf(record.clone()),
        reason: match row.number {
            Some(number) => Reason::ErasedNumber { number },
            None => Reason::Erased { record },
        },
    })
}

/// Appends one page's held-back changes to `listed`, up to [`HELD_BACK_MAX`]. Those that don't fit
/// are added to the count `unlisted`, and so is `page_unlisted`, which the page itself left out.
pub(super) fn append_held_back(
    listed: &mut Vec<HeldBackView>,
    unlisted: &mut u64,
    page: Vec<HeldBackView>,
    page_unlisted: u64,
) {
    let capacity = HELD_BACK_MAX - listed.len();
    *unlisted += page_unlisted + page.len().saturating_sub(capacity) as u64;
    listed.extend(page.into_iter().take(capacity));
}

/// Returns the order in which the records are imported. A small file keeps its own order. For a
/// large one the engine makes a plan in several short steps: it computes the records' blinded
/// names, which are then sorted, and matches them with the stored records ahead of the import.
async fn plan_order(api: &Api, records: &Records, dry_run: bool) -> Reply<Vec<QueuedRecord>> {
    if records.len() <= UNPLANNED_MAX {
        let in_file_order = (0..).take(records.len()).map(|index| (index, None));
        return Ok(in_file_order.collect());
    }

    let items_from = |start: usize| {
        let end = records.len().min(start + TAGGED_MAX);
        records.identifying_parts(start..end)
    };
    let mut plan = Plan::new(dry_run);
    let mut items = items_from(0);
    for start in (0..records.len()).step_by(TAGGED_MAX) {
        let tagging = api.output(TagItems(plan, items));
        let decoding = async { items_from(start + TAGGED_MAX) };
        let (tagged, next_items) = join(tagging, decoding).await;
        plan = tagged?;
        items = next_items;
    }

    plan = blocking(move || Ok(plan.sort())).await?;
    while !plan.is_ready() {
        plan = api.output(plan).await?;
    }
    blocking(move || Ok(plan.into_order())).await
}

/// Takes as many records from the front of `rest` as fit one engine step, and returns them as a
/// page. An oversized record gets its own page.
///
/// `whole_max` is set if all records of the last written page took the cheap path for new records.
/// This page may then exceed the limit on writes, until it has that many planned records. The limit
/// on bytes always applies.
pub(super) fn take_page(
    records: &Records,
    rest: &mut &[QueuedRecord],
    whole_max: Option<usize>,
) -> ImportPage {
    let mut page = ImportPage::default();
    let mut writes = 0;
    let mut size_bytes = 0;
    while let [(index, settled), later @ ..] = *rest {
        let item = records.get(*index as usize);
        // A new record writes its row and its identities. A changed one writes the former version
        // of each field.
        writes += item.fields.len().max(1 + item.identity.natural_keys.len());
        size_bytes += records.size_bytes(*index as usize);

        let is_whole = settled.is_some() && Some(page.items.len()) < whole_max;
        let fits =
            (writes <= IMPORT_WRITES_MAX || is_whole) && size_bytes <= IMPORT_CHUNK_MAX_BYTES;
        if !fits && !page.items.is_empty() {
            break;
        }

        page.items.push(item);
        page.planned.extend(*settled);
        *rest = later;
    }
    page
}
