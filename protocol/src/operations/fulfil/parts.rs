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

use super::holdings::Holding;
use crate::{
    exchanges::rights::{
        Request, RequestId, Right, SystemKeeps, SystemOutcome, tasks::is_in_doubt,
    },
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{FIELDS_PER_RECORD_MAX, PART_GROUND_MAX_BYTES, PART_KINDS_MAX, STEP_MAX_BYTES},
        path::{FieldName, Kind, RecordPath},
        refusal::Refusal,
        time::Timestamp,
        value::Value,
    },
    peer::{case::Case, chosen::Chosen, relationship::Relationship},
    sharing::{
        feed::Head,
        systems::{self, System},
    },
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

/// What a page says beside its records.
#[derive(Debug, Serialize, Deserialize)]
struct Said {
    erased: Vec<(Kind, u32)>,
    kept: Vec<SystemKeeps>,
}

/// Page 0 of a part.
#[derive(Debug, Default, Serialize, Deserialize)]
struct PartRow {
    pages: Vec<Said>,
    /// The kinds and fields of its records. The signed answer names them all, so they are bounded.
    columns: Vec<(Kind, FieldName)>,
    is_complete: bool,
}

#[derive(Serialize, Deserialize)]
struct PageRow(Vec<SystemRecord>);

impl Coded for PartRow {}
impl Coded for PageRow {}

impl PartRow {
    fn outcome(self, name: String) -> SystemOutcome {
        let mut outcome = SystemOutcome {
            name,
            ..SystemOutcome::default()
        };
        for Said { erased, kept } in self.pages {
            erased
                .into_iter()
                .for_each(|(kind, records)| count(&mut outcome.erased, &kind, records));
            outcome.kept.extend(kept);
        }
        outcome
    }

    fn is_within_limits(&self) -> bool {
        let sum = |length: fn(&Said) -> usize| self.pages.iter().map(length).sum::<usize>();
        let kinds = self.columns.chunk_by(|one, next| one.0 == next.0).count();
        self.columns.len() <= FIELDS_PER_RECORD_MAX
            && kinds
                .max(sum(|page| page.erased.len()))
                .max(sum(|page| page.kept.len()))
                <= PART_KINDS_MAX
    }
}

/// Adds records to the count of their kind.
pub(super) fn count(list: &mut Vec<(Kind, u32)>, kind: &Kind, records: u32) {
    match list.iter_mut().find(|one| one.0 == *kind) {
        Some(one) => one.1 = one.1.saturating_add(records),
        None => list.push((kind.clone(), records)),
    }
}

fn key(tx: &Tx<'_>, request: &Request, system: &str, page: u32) -> Key {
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
    /// What each system says, with its records. Nothing is counted as given yet.
    pub(super) given: Vec<(SystemOutcome, Vec<Holding>)>,
    pub(super) waiting_for: Vec<String>,
}

impl Parts {
    pub(super) fn of(tx: &Tx<'_>, request: &Request) -> StoreResult<Self> {
        let mut parts = Self::default();
        for System { name, .. } in System::all(tx)?
            .into_iter()
            .filter(|system| system.answers_rights)
        {
            let Some(row) = complete(tx, request, &name)? else {
                parts.waiting_for.push(name);
                continue;
            };

            // A record that a later page repeats counts once.
            let mut records = BTreeMap::new();
            for page in (1..).take(row.pages.len()) {
                let page: Option<PageRow> = tx.get(&key(tx, request, &name, page))?;
                records.extend(
                    page.ok_or_else(|| {
                        StoreFault::damaged("a page of a system's part is missing")
                    })?
                    .0,
                );
            }

            let records = records
                .into_iter()
                .map(|(record, fields)| Holding { record, fields })
                .collect();
            parts.given.push((row.outcome(name), records));
        }
        Ok(parts)
    }
}

fn complete(tx: &Tx<'_>, request: &Request, system: &str) -> StoreResult<Option<PartRow>> {
    Ok(tx
        .get::<PartRow>(&key(tx, request, system, 0))?
        .filter(|row| row.is_complete))
}

fn waiting_for(tx: &Tx<'_>, request: &Request, systems: &[System]) -> StoreResult<Vec<String>> {
    let mut names = Vec::new();
    for system in systems.iter().filter(|system| system.answers_rights) {
        if complete(tx, request, &system.name)?.is_none() {
            names.push(system.name.clone());
        }
    }
    Ok(names)
}

/// An open request, as a company's systems see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenRequest {
    pub request: RequestId,
    pub person: RelationshipId,
    /// The customer number, or else the account.
    pub customer: Option<String>,
    pub right: Right,
    /// What it is about. An empty list means everything.
    pub paths: Vec<String>,
    pub due: Timestamp,
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

/// Lists the open requests to a company, by due date. Those whose asker is in doubt are left out,
/// since a system could not undo what it did for a thief.
#[derive(Debug)]
pub struct ListOpen(pub Page);

impl Task for ListOpen {
    type Output = Listing<OpenRequest>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Head::of(tx)?;
        let systems = System::all(tx)?;
        let mut all = Request::all_open(tx)?;
        let mut items = Vec::new();

        // The cursor is the place in the order, so that it stays good when its own request ends.
        let place = |request: &Request| place(request.answer_due(), &request.shown.long());
        all.retain(|request| {
            !request.is_ours
                && self
                    .0
                    .after
                    .as_ref()
                    .is_none_or(|after| place(request) > *after)
        });
        all.sort_by_cached_key(place);
        let mut last = None;

        for request in all {
            if is_in_doubt(tx, &Relationship::load(tx, request.relationship)?)? {
                continue;
            }
            if items.len() == self.0.limit {
                return Ok(Listing { items, next: last });
            }

            last = Some(place(&request));
            items.push(OpenRequest {
                request: request.shown,
                person: request.relationship,
                customer: Chosen::of(tx, request.relationship)?.number(),
                right: request.body.right,
                due: request.answer_due(),
                waiting_for: waiting_for(tx, &request, &systems)?,
                paths: request.body.paths,
            });
        }
        Ok(Listing { items, next: None })
    }
}

/// The place of a request in [`ListOpen`], which is also the cursor after it.
#[must_use]
pub fn place(due: Timestamp, request: &str) -> String {
    format!("{:020}{request}", due.as_millis())
}

/// Stores one page of a system's part. Its output is the systems that the answer still waits for.
///
/// A page replaces the one of its number and drops all later ones, so page 1 begins anew. A request
/// that is another person's, our own, or in doubt is not found.
pub struct PutPart {
    pub system: String,
    /// The whole id of the person whose request it must be.
    pub person: Option<String>,
    pub request: String,
    /// From 1 to [`PAGES_MAX`].
    pub page: u32,
    /// Whether another page follows. Until the last one has come, the part counts as missing.
    pub more: bool,
    /// Only for access and portability. At most [`PAGE_RECORDS_MAX`], of 512 KiB in all.
    pub records: Vec<SystemRecord>,
    pub erased: Vec<(Kind, u32)>,
    pub kept: Vec<SystemKeeps>,
}

/// Prints no content, since it holds values.
impl fmt::Debug for PutPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PutPart(..)")
    }
}

impl PutPart {
    fn find(&self, tx: &Tx<'_>) -> StepResult<Request> {
        let is_theirs = |one: &Request| {
            self.person
                .as_ref()
                .is_none_or(|person| *person == one.relationship.long())
        };
        let request =
            Request::named_among(tx, &self.request, |one| !one.is_ours && is_theirs(one))?;
        if request.is_over() {
            return Err(Refusal::CaseIsOver {
                id: request.shown.to_string(),
                verb: "rights".to_owned(),
            }
            .into());
        }
        if is_in_doubt(tx, &Relationship::load(tx, request.relationship)?)? {
            return Err(Request::not_found(&self.request).into());
        }
        Ok(request)
    }

    fn check(&self, request: &Request, now: Timestamp) -> Result<(), Refusal> {
        if !self.records.is_empty() && !request.body.right.brings_records() {
            return Err(Refusal::PartTakesNoRecords {});
        }

        let mut seen = BTreeSet::new();
        for (record, fields) in &self.records {
            if !seen.insert(record) {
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
                    .checked()
                    .map_err(|error| Refusal::bad_value(&path(), &error))?;
            }
        }

        for one in &self.kept {
            if one.ground.trim().is_empty() || one.until.is_some_and(|until| until <= now) {
                return Err(Refusal::PartKeepsBadly {
                    kind: one.kind.to_string(),
                });
            }
            Refusal::check_length("ground", &one.ground, PART_GROUND_MAX_BYTES)?;
        }
        Ok(())
    }
}

impl Task for PutPart {
    type Output = Vec<String>;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Vec<String>> {
        if !System::named(tx, &self.system)?.answers_rights {
            return Err(Refusal::OwesNoPart { name: self.system }.into());
        }

        let request = self.find(tx)?;
        self.erased.retain(|(_, records)| *records > 0);
        self.kept.retain(|one| one.records > 0);
        self.check(&request, tx.wall())?;
        crate::sharing::audit::note_deed(
            tx,
            request.relationship,
            crate::model::audit::Deed::Answered,
        );

        let Self {
            system,
            page,
            more,
            records,
            erased,
            kept,
            ..
        } = self;
        let first = key(tx, &request, &system, 0);
        let mut row = match tx.get::<PartRow>(&first)? {
            Some(row) if page != 1 => row,
            _ => PartRow::default(),
        };
        let next = row.pages.len() as u64 + 1;

        if !(1..=next).contains(&page.into()) {
            return Err(Refusal::PartPageOutOfOrder {
                page: page.into(),
                next,
            }
            .into());
        }

        let columns = records
            .iter()
            .flat_map(|(record, fields)| fields.iter().map(|one| (&record.kind, &one.0)));
        row.columns.extend(
            BTreeSet::from_iter(columns)
                .into_iter()
                .map(|(kind, name)| (kind.clone(), name.clone())),
        );
        row.columns.sort_unstable();
        row.columns.dedup();
        row.pages.truncate(page as usize - 1);
        row.pages.push(Said { erased, kept });
        row.is_complete = !more;
        let records = PageRow(records);
        let fits = records.0.len() <= PAGE_RECORDS_MAX && records.encoded_bytes() <= PAGE_MAX_BYTES;
        if !fits || page + u32::from(more) > PAGES_MAX || !row.is_within_limits() {
            return Err(Refusal::PartTooLarge {}.into());
        }

        let from = key(tx, &request, &system, page);
        let last = key(tx, &request, &system, PAGES_MAX);
        let all = Key::system_parts_of(request.relationship, request.body.request.into());
        systems::shred_parts(tx, &all, |row| (&from..=&last).contains(&row))?;
        tx.put(&from, &records);
        tx.put(&first, &row);
        Ok(waiting_for(tx, &request, &System::all(tx)?)?)
    }
}
