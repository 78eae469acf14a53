//! Collects each system's part of the answer to a rights request.
//!
//! A company's systems list the open requests, and each puts what it gives, erased and keeps. The
//! answer waits until all parts are complete. Their rows are shredded when the request ends, in
//! whatever way.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use serde::{Deserialize, Serialize};

use super::holdings::HeldRecord;
use crate::{
    back_office::{
        audit,
        systems::{self, System},
    },
    exchanges::rights::{
        Request, RequestId, Right, SystemKeeps, SystemOutcome, tasks::is_in_doubt,
    },
    model::{
        audit::AuditAction,
        codec::Coded,
        id::RelationshipId,
        limits::{FIELDS_PER_RECORD_MAX, PART_GROUND_MAX_BYTES, PART_KINDS_MAX, STEP_MAX_BYTES},
        path::{FieldName, Kind, RecordPath},
        refusal::Refusal,
        time::Timestamp,
        value::Value,
    },
    peer::{case::Case, chosen_labels::ChosenLabels, relationship::Relationship, subject},
    step::{
        command::{Listing, Page},
        store::{StoreFault, StoreResult},
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most pages of one part. The step that signs the answer seals them all.
pub const PAGES_MAX: u32 = 32;
/// Most records on one page.
pub const PAGE_RECORDS_MAX: usize = 1_000;
/// The encoded size of a page's records: enough for the largest value and some smaller ones.
const PAGE_MAX_BYTES: usize = 2 * STEP_MAX_BYTES;

/// A record of a system, under the system's own name for it.
pub type SystemRecord = (RecordPath, Vec<(FieldName, Value)>);

/// What a page reports beside its records.
#[derive(Debug, Serialize, Deserialize)]
struct PageReport {
    erased: Vec<(Kind, u32)>,
    kept: Vec<SystemKeeps>,
}

/// The summary of one system's part of an answer. It is stored as page 0, before the pages with the
/// records.
#[derive(Debug, Default, Serialize, Deserialize)]
struct PartRow {
    pages: Vec<PageReport>,
    /// The kinds and fields of its records. The signed answer names them all, so they are bounded.
    columns: Vec<(Kind, FieldName)>,
    is_complete: bool,
}

#[derive(Serialize, Deserialize)]
struct PageRow(Vec<SystemRecord>);

impl Coded for PartRow {}
impl Coded for PageRow {}

impl PartRow {
    /// Sums up all pages, for the system of this name.
    fn into_outcome(self, name: String) -> SystemOutcome {
        let mut outcome = SystemOutcome {
            name,
            ..SystemOutcome::default()
        };
        for PageReport { erased, kept } in self.pages {
            for (kind, records) in erased {
                add_to_count(&mut outcome.erased, &kind, records);
            }
            outcome.kept.extend(kept);
        }
        outcome
    }

    fn is_within_limits(&self) -> bool {
        let disclosed_kinds = self
            .columns
            .chunk_by(|(kind, _), (next, _)| kind == next)
            .count();
        let erased_kinds: usize = self.pages.iter().map(|page| page.erased.len()).sum();
        let kept_kinds: usize = self.pages.iter().map(|page| page.kept.len()).sum();
        self.columns.len() <= FIELDS_PER_RECORD_MAX
            && disclosed_kinds.max(erased_kinds).max(kept_kinds) <= PART_KINDS_MAX
    }

    /// Adds the kinds and fields of these records to the sorted list of columns.
    fn add_columns(&mut self, records: &[SystemRecord]) {
        let mut columns = BTreeSet::new();
        for (record, fields) in records {
            columns.extend(fields.iter().map(|(name, _)| (&record.kind, name)));
        }

        for (kind, name) in columns {
            self.columns.push((kind.clone(), name.clone()));
        }
        self.columns.sort_unstable();
        self.columns.dedup();
    }
}

/// Adds records to the count of their kind.
pub(super) fn add_to_count(list: &mut Vec<(Kind, u32)>, kind: &Kind, records: u32) {
    match list.iter_mut().find(|(counted, _)| counted == kind) {
        Some((_, total)) => *total = total.saturating_add(records),
        None => list.push((kind.clone(), records)),
    }
}

/// The key of one page of a system's part of the answer to a request. Page 0 is the summary.
fn page_key(tx: &Tx<'_>, request: &Request, system: &str, page: u32) -> Key {
    Key::system_part(
        request.relationship,
        request.body.request.into(),
        tx.petname_tag(system),
        page,
    )
}

/// The complete parts of one answer.
#[derive(Default)]
pub(super) struct Parts {
    /// What each system reports, with its records. Nothing is counted as given yet.
    pub(super) given: Vec<(SystemOutcome, Vec<HeldRecord>)>,
    /// The names of the systems whose part is missing or incomplete.
    pub(super) waiting_for: Vec<String>,
}

impl Parts {
    /// Loads the parts that the company's systems have submitted for the answer to this request,
    /// and lists the systems that still owe theirs.
    pub(super) fn load(tx: &Tx<'_>, request: &Request) -> StoreResult<Self> {
        let mut parts = Self::default();
        for System { name, .. } in System::load_all(tx)?
            .into_iter()
            .filter(|system| system.answers_rights)
        {
            let Some(row) = find_complete_part(tx, request, &name)? else {
                parts.waiting_for.push(name);
                continue;
            };

            // A record that a later page repeats counts once.
            let mut records = BTreeMap::new();
            for page in (1..).take(row.pages.len()) {
                let PageRow(of_page) = tx
                    .get(&page_key(tx, request, &name, page))?
                    .ok_or_else(|| StoreFault::damaged("a page of a system's part is missing"))?;
                records.extend(of_page);
            }

            let records = records
                .into_iter()
                .map(|(record, fields)| HeldRecord { record, fields })
                .collect();
            parts.given.push((row.into_outcome(name), records));
        }
        Ok(parts)
    }
}

/// Loads the summary of a system's part of the answer. `None` until its last page has arrived.
fn find_complete_part(
    tx: &Tx<'_>,
    request: &Request,
    system: &str,
) -> StoreResult<Option<PartRow>> {
    Ok(tx
        .get::<PartRow>(&page_key(tx, request, system, 0))?
        .filter(|row| row.is_complete))
}

/// The names of the systems that owe a part of this answer, and have not completed it.
fn systems_without_part(
    tx: &Tx<'_>,
    request: &Request,
    systems: &[System],
) -> StoreResult<Vec<String>> {
    let mut names = Vec::new();
    for system in systems.iter().filter(|system| system.answers_rights) {
        if find_complete_part(tx, request, &system.name)?.is_none() {
            names.push(system.name.clone());
        }
    }
    Ok(names)
}

/// An open request, as a company's systems see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenRequest {
    /// The request's id.
    pub request: RequestId,
    /// The customer who made it.
    pub person: RelationshipId,
    /// The customer number, or else the account.
    pub customer: Option<String>,
    /// The right that it exercises.
    pub right: Right,
    /// What it is about. An empty list means everything.
    pub paths: Vec<String>,
    /// When the answer is due.
    pub due: Timestamp,
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

/// Lists the open requests to a company, by due date. Those whose asker is in doubt are left out,
/// since a system could not undo what it did for a thief.
#[derive(Debug)]
pub struct ListOpenRequests(pub Page);

impl Task for ListOpenRequests {
    type Output = Listing<OpenRequest>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        subject::require_company(tx)?;
        let Self(page) = self;
        let systems = System::load_all(tx)?;

        // The cursor is the position in the order, so that it stays valid when its own request
        // ends.
        let position = |request: &Request| {
            request_cursor(request.answer_due(), &request.shown_id.to_full_string())
        };
        let mut requests = Request::load_all_open(tx)?;
        requests.retain(|request| !request.is_ours);
        if let Some(after) = &page.after {
            requests.retain(|request| position(request) > *after);
        }
        requests.sort_by_cached_key(position);

        let mut items = Vec::new();
        let mut last = None;
        for request in requests {
            if is_in_doubt(tx, &Relationship::load(tx, request.relationship)?)? {
                continue;
            }
            if items.len() == page.limit {
                return Ok(Listing { items, next: last });
            }

            last = Some(position(&request));
            items.push(OpenRequest {
                request: request.shown_id,
                person: request.relationship,
                customer: ChosenLabels::load_or_default(tx, request.relationship)?
                    .customer_or_account(),
                right: request.body.right,
                due: request.answer_due(),
                waiting_for: systems_without_part(tx, &request, &systems)?,
                paths: request.body.paths,
            });
        }
        Ok(Listing { items, next: None })
    }
}

/// The position of a request in [`ListOpenRequests`], as text that sorts in that order. It is also
/// the cursor after the request.
#[must_use]
pub fn request_cursor(due: Timestamp, request: &str) -> String {
    format!("{:020}{request}", due.as_millis())
}

/// Stores one page of a system's part. Its output is the systems that the answer still waits for.
///
/// A page replaces the one of its number and drops all later ones, so page 1 begins anew. A request
/// that is another person's, our own, or in doubt is not found.
pub struct PutPart {
    /// The name of the system whose part it is.
    pub system: String,
    /// The whole id of the person whose request it must be.
    pub person: Option<String>,
    /// The request's id, or an unambiguous prefix of it.
    pub request: String,
    /// The number of the page, from 1 to [`PAGES_MAX`].
    pub page: u32,
    /// Whether another page follows. Until the last one has come, the part counts as missing.
    pub more: bool,
    /// Only for access and portability. At most [`PAGE_RECORDS_MAX`], of 512 KiB in all.
    pub records: Vec<SystemRecord>,
    /// How many records of each kind the system has erased.
    pub erased: Vec<(Kind, u32)>,
    /// What the system keeps, on which grounds and for how long.
    pub kept: Vec<SystemKeeps>,
}

/// Prints no content, since it holds values.
impl fmt::Debug for PutPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PutPart(..)")
    }
}

impl PutPart {
    /// Finds the open request that this part is for.
    fn find_request(&self, tx: &Tx<'_>) -> StepResult<Request> {
        let is_theirs = |request: &Request| {
            self.person
                .as_ref()
                .is_none_or(|person| *person == request.relationship.to_full_string())
        };
        let request = Request::find_by_prefix_where(tx, &self.request, |request| {
            !request.is_ours && is_theirs(request)
        })?;
        if request.is_over() {
            return Err(Refusal::CaseIsOver {
                id: request.shown_id.to_string(),
                verb: "letter list".to_owned(),
            }
            .into());
        }
        if is_in_doubt(tx, &Relationship::load(tx, request.relationship)?)? {
            return Err(Request::not_found(&self.request).into());
        }
        Ok(request)
    }

    /// Refuses invalid or repeated records, and anything that is kept without a ground or until a
    /// time in the past.
    fn validate(&self, request: &Request, now: Timestamp) -> Result<(), Refusal> {
        if !self.records.is_empty() && !request.body.right.brings_records() {
            return Err(Refusal::PartTakesNoRecords {});
        }

        let mut paths_seen = BTreeSet::new();
        for (record, fields) in &self.records {
            if !paths_seen.insert(record) {
                return Err(Refusal::PartRecordTwice {
                    record: record.to_string(),
                });
            }
            for (name, value) in fields {
                let path = || record.field(name.clone()).to_string();
                if name.is_id() {
                    return Err(Refusal::IdIsBuiltIn { path: path() });
                }
                value
                    .clone()
                    .validated()
                    .map_err(|error| Refusal::bad_value(&path(), &error))?;
            }
        }

        for kept in &self.kept {
            if kept.ground.trim().is_empty() || kept.until.is_some_and(|until| until <= now) {
                return Err(Refusal::PartKeepsBadly {
                    kind: kept.kind.to_string(),
                });
            }
            Refusal::check_length("ground", &kept.ground, PART_GROUND_MAX_BYTES)?;
        }
        Ok(())
    }
}

impl Task for PutPart {
    type Output = Vec<String>;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Vec<String>> {
        if !System::load(tx, &self.system)?.answers_rights {
            return Err(Refusal::OwesNoPart { name: self.system }.into());
        }

        let request = self.find_request(tx)?;
        self.erased.retain(|(_, records)| *records > 0);
        self.kept.retain(|kept| kept.records > 0);
        self.validate(&request, tx.wall())?;
        audit::note_action(tx, request.relationship, AuditAction::Answered);

        let Self {
            system,
            page,
            more,
            records,
            erased,
            kept,
            ..
        } = self;
        let summary_key = page_key(tx, &request, &system, 0);
        let mut summary = match tx.get::<PartRow>(&summary_key)? {
            Some(summary) if page != 1 => summary,
            _ => PartRow::default(),
        };
        let next = summary.pages.len() as u64 + 1;
        if !(1..=next).contains(&page.into()) {
            return Err(Refusal::PartPageOutOfOrder {
                page: page.into(),
                next,
            }
            .into());
        }

        summary.add_columns(&records);
        summary.pages.truncate(page as usize - 1);
        summary.pages.push(PageReport { erased, kept });
        summary.is_complete = !more;

        let record_count = records.len();
        let page_row = PageRow(records);
        let fits = record_count <= PAGE_RECORDS_MAX && page_row.encoded_len() <= PAGE_MAX_BYTES;
        if !fits || page + u32::from(more) > PAGES_MAX || !summary.is_within_limits() {
            return Err(Refusal::PartTooLarge {}.into());
        }

        // This page replaces the stored one of its number, and all later ones.
        let this_page = page_key(tx, &request, &system, page);
        let last_page = page_key(tx, &request, &system, PAGES_MAX);
        let prefix = Key::system_parts_of(request.relationship, request.body.request.into());
        systems::shred_parts(tx, &prefix, |row| (&this_page..=&last_page).contains(&row))?;
        tx.put(&this_page, &page_row);
        tx.put(&summary_key, &summary);
        Ok(systems_without_part(tx, &request, &System::load_all(tx)?)?)
    }
}
