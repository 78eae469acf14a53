//! The files into which a company downloaded its customers. Allod can't reach into them.
//!
//! A download is recorded before its file leaves, with everybody who is in it. It becomes due when
//! one of them takes back or removes a value that it holds, when such a loan ends, or when one of
//! them is erased. It stays listed until the company says that it has deleted the file.

use serde::{Deserialize, Serialize};

pub use crate::model::id::DownloadId;
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    sharing::{feed::Head, grant::Grant},
    step::{
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most downloads that are not yet deleted. A revocation reads one row for each.
pub const DOWNLOADS_MAX: usize = 100;
/// The longest name of a file, with its folders.
pub const FILE_MAX_BYTES: usize = 1_024;
/// Most people that a listing names for one download. The whole file has to go anyway.
const NAMED_MAX: usize = 20;
/// Rows that one step deletes.
const FORGOTTEN_AT_ONCE: usize = 400;

/// One file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Download {
    pub id: DownloadId,
    pub file: String,
    pub at: Timestamp,
    /// What its values were lent for. Without one it holds names and customer numbers, and no lent
    /// value.
    pub purpose: Option<Purpose>,
    /// How many customers it holds.
    pub people: u64,
}

impl Coded for Download {}

/// The selectors of one customer whose values are in one file.
#[derive(Debug, Serialize, Deserialize)]
struct Rows(Vec<(GrantId, u16)>);

impl Coded for Rows {}

/// A row whose key says it all.
#[derive(Debug, Serialize, Deserialize)]
struct Mark;

impl Coded for Mark {}

impl Download {
    fn all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut all = Vec::new();
        let mut after = None;
        while let Some((key, download)) = tx
            .scan::<Self>(&Key::table(Table::Downloads), after.as_ref(), 1)?
            .pop()
        {
            // This skips the rows of its people, which stand behind its own.
            after = Some(key.and(&[u8::MAX]));
            all.push(download);
        }
        Ok(all)
    }

    fn named(tx: &Tx<'_>, beginning: &str) -> StepResult<Self> {
        let is_named = beginning.len() > DownloadId::PREFIX.len();
        let mut fitting = Self::all(tx)?;
        fitting.retain(|download| is_named && download.id.long().starts_with(beginning));
        match fitting.len() {
            0 => Err(Refusal::NoSuchCase {
                id: beginning.chars().take(64).collect(),
                verb: "downloads".into(),
            }
            .into()),
            1 => Ok(fitting.remove(0)),
            _ => Err(Refusal::ambiguous(
                beginning,
                fitting.iter().map(|download| download.id.long()),
            )
            .into()),
        }
    }
}

/// Records that a customer is in a file, with the values of these selectors. `ends` is when the
/// first of their loans ends.
pub(crate) fn add(
    tx: &mut Tx<'_>,
    id: DownloadId,
    person: RelationshipId,
    selectors: Vec<(GrantId, u16)>,
    ends: Option<Timestamp>,
) -> StepResult<()> {
    let missing = || Refusal::NoSuchCase {
        id: id.long(),
        verb: "downloads".into(),
    };
    let download: Download = tx.get(&Key::download(id))?.ok_or_else(missing)?;
    tx.put(
        &Key::download(id),
        &Download {
            people: download.people + 1,
            ..download
        },
    );
    tx.put(&Key::download_person(id, person), &Mark);
    tx.put(
        &Key::downloads_of(person).and(id.as_bytes()),
        &Rows(selectors),
    );
    if let Some(ends) = ends {
        tx.put(&Key::download_due(id, ends, person), &Mark);
    }
    Ok(())
}

/// Makes the files due that hold one of these selectors.
pub(crate) fn ended(tx: &mut Tx<'_>, grant: &Grant, places: &[u16]) -> StoreResult<()> {
    let holds = |rows: &Rows| {
        rows.0
            .iter()
            .any(|(id, place)| *id == grant.id && places.contains(place))
    };
    make_due(tx, grant.relationship, holds)
}

/// Makes all files due that hold this customer.
pub(crate) fn erased(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    make_due(tx, person, |_| true)
}

fn make_due(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    holds: impl Fn(&Rows) -> bool,
) -> StoreResult<()> {
    for (key, rows) in tx.scan::<Rows>(&Key::downloads_of(person), None, DOWNLOADS_MAX)? {
        if holds(&rows) {
            tx.delete(&key);
            // The earliest time, so that no clock that is set back hides it.
            tx.put(
                &Key::download_due(key.last_id().into(), Timestamp::from_millis(0), person),
                &Mark,
            );
        }
    }
    Ok(())
}

/// Notes on the lender's side that the holder says it downloaded a selector.
pub(crate) fn heard(tx: &mut Tx<'_>, grant: &Grant, place: u16) {
    tx.put(&Key::downloaded(grant.relationship, grant.id, place), &Mark);
}

/// Whether the holder said that it downloaded this selector.
pub(crate) fn was_heard(tx: &Tx<'_>, grant: &Grant, place: u16) -> StoreResult<bool> {
    tx.has(&Key::downloaded(grant.relationship, grant.id, place))
}

/// Records an empty download. `ReadPeople` with `Usage::Downloaded` then fills it.
#[derive(Debug)]
pub struct BeginDownload {
    pub id: DownloadId,
    /// At most [`FILE_MAX_BYTES`].
    pub file: String,
    pub purpose: Option<Purpose>,
}

impl Task for BeginDownload {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self { id, file, purpose } = self;
        Head::of(tx)?;
        Refusal::check_length("file", &file, FILE_MAX_BYTES)?;
        if Download::all(tx)?.len() >= DOWNLOADS_MAX {
            return Err(Refusal::TooManyDownloads {
                most: DOWNLOADS_MAX as u64,
            }
            .into());
        }

        tx.put(
            &Key::download(id),
            &Download {
                id,
                file,
                at: tx.wall(),
                purpose,
                people: 0,
            },
        );
        Ok(())
    }
}

/// A download, and for whose sake its file has to be deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DownloadView {
    pub download: Download,
    /// At most twenty people. The file may stay while there is none.
    pub due_for: Vec<RelationshipId>,
    /// Whether there may be more of them.
    pub is_cut: bool,
}

/// Lists the downloads that are not yet deleted: those that are due first, and then the newest.
#[derive(Debug)]
pub struct ListDownloads;

impl Task for ListDownloads {
    type Output = Vec<DownloadView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<DownloadView>> {
        Head::of(tx)?;
        let mut views = Vec::new();
        for download in Download::all(tx)? {
            // A person has at most two rows: the end of a loan, and a revocation.
            let rows = tx.scan_raw(&Key::download_dues(download.id), None, 2 * NAMED_MAX + 1)?;
            let come = rows
                .iter()
                .filter(|(key, _)| key.number(17) <= tx.wall().as_millis());
            let mut due_for =
                Vec::from_iter(come.map(|(key, _)| RelationshipId::from_bytes(key.last_id())));
            due_for.sort_unstable();
            due_for.dedup();
            let is_cut = due_for.len() > NAMED_MAX;
            due_for.truncate(NAMED_MAX);
            views.push(DownloadView {
                download,
                due_for,
                is_cut,
            });
        }

        views.sort_by_key(|view| (view.due_for.is_empty(), std::cmp::Reverse(view.download.at)));
        Ok(views)
    }
}

/// Forgets a part of the download whose id begins so, because its file was deleted. Run it again
/// until it returns `true`. The download stays listed until then.
#[derive(Debug)]
pub struct ForgetDownload(pub String);

impl Task for ForgetDownload {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        Head::of(tx)?;
        let id = Download::named(tx, &self.0)?.id;
        let own = Key::download(id);
        let rows = tx.scan_raw(&own, Some(&own), FORGOTTEN_AT_ONCE)?;
        for (key, _) in &rows {
            tx.delete(key);
            tx.delete(&Key::downloads_of(key.last_id().into()).and(id.as_bytes()));
        }

        let is_done = rows.len() < FORGOTTEN_AT_ONCE;
        if is_done {
            tx.delete(&own);
        }
        Ok(is_done)
    }
}
