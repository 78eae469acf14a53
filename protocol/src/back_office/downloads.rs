//! Tracks the files into which a company downloaded its customers, since Allod cannot change them.
//!
//! A download is recorded before its file leaves, with everybody who is in it. Its deletion becomes
//! due when one of them revokes or removes a value that it holds, when such a grant ends, or when
//! one of them is erased. It stays listed until the company confirms that it has deleted the file.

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
    peer::subject,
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

/// The record of one downloaded file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Download {
    /// Its id.
    pub id: DownloadId,
    /// The file's name, with its folders.
    pub file: String,
    /// When it was downloaded.
    pub at: Timestamp,
    /// What its values were lent for. Without one it holds names and customer numbers, and no lent
    /// value.
    pub purpose: Option<Purpose>,
    /// How many customers it holds.
    pub people: u64,
}

impl Coded for Download {}

/// The selectors of one customer whose values are in one file, each as a grant and an index in it.
#[derive(Debug, Serialize, Deserialize)]
struct DownloadedSelectors(Vec<(GrantId, u16)>);

impl Coded for DownloadedSelectors {}

/// A row whose key holds all the information.
#[derive(Debug, Serialize, Deserialize)]
struct Marker;

impl Coded for Marker {}

impl Download {
    /// Loads the records of all downloaded files that have not been confirmed as deleted.
    pub(crate) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut all = Vec::new();
        let mut after = None;
        while let Some((key, download)) = tx
            .scan::<Self>(&Key::table(Table::Downloads), after.as_ref(), 1)?
            .pop()
        {
            // The rows of a download's customers sort right after its own row, and this skips them.
            after = Some(key.join(&[u8::MAX]));
            all.push(download);
        }
        Ok(all)
    }

    /// Whether the file may hold values that this customer lent for this purpose, also if the grant
    /// has ended since.
    pub(crate) fn may_hold(
        &self,
        tx: &Tx<'_>,
        person: RelationshipId,
        purpose: &Purpose,
    ) -> StoreResult<bool> {
        Ok(self.purpose.as_ref() == Some(purpose)
            && tx.has(&Key::download_person(self.id, person))?)
    }

    fn find_by_prefix(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Self> {
        let is_long_enough = id_prefix.len() > DownloadId::PREFIX.len();
        let mut matches = Self::load_all(tx)?;
        matches.retain(|download| {
            is_long_enough && download.id.to_full_string().starts_with(id_prefix)
        });
        match matches.len() {
            0 => Err(Refusal::NoSuchCase {
                id: id_prefix.chars().take(64).collect(),
                verb: "customer download list".into(),
            }
            .into()),
            1 => Ok(matches.remove(0)),
            _ => Err(Refusal::ambiguous(
                id_prefix,
                matches.iter().map(|download| download.id.to_full_string()),
            )
            .into()),
        }
    }
}

/// Records that the downloaded file `id` holds a customer's values under these selectors. `ends` is
/// when the first of their grants expires, and the file is due for deletion from then on.
pub(crate) fn add_person(
    tx: &mut Tx<'_>,
    id: DownloadId,
    person: RelationshipId,
    selectors: Vec<(GrantId, u16)>,
    ends: Option<Timestamp>,
) -> StepResult<()> {
    let missing = || Refusal::NoSuchCase {
        id: id.to_full_string(),
        verb: "customer download list".into(),
    };
    let mut download: Download = tx.get(&Key::download(id))?.ok_or_else(missing)?;
    download.people += 1;
    tx.put(&Key::download(id), &download);

    tx.put(&Key::download_person(id, person), &Marker);
    tx.put(
        &Key::downloads_of(person).join(id.as_bytes()),
        &DownloadedSelectors(selectors),
    );
    if let Some(ends) = ends {
        tx.put(&Key::download_due(id, ends, person), &Marker);
    }
    Ok(())
}

/// Marks each downloaded file as due for deletion if it holds a value of the grant's selectors at
/// `indexes`.
pub(crate) fn mark_due_for_selectors(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    grant: GrantId,
    indexes: &[u16],
) -> StoreResult<()> {
    mark_due_if(tx, person, |DownloadedSelectors(selectors)| {
        selectors
            .iter()
            .any(|(id, index)| *id == grant && indexes.contains(index))
    })
}

/// Marks all files that hold this customer as due for deletion.
pub(crate) fn mark_due_for_person(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    mark_due_if(tx, person, |_| true)
}

/// Marks each downloaded file that holds this customer as due for deletion, if `is_affected`
/// accepts the selectors that it holds of them.
fn mark_due_if(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    is_affected: impl Fn(&DownloadedSelectors) -> bool,
) -> StoreResult<()> {
    for (key, selectors) in
        tx.scan::<DownloadedSelectors>(&Key::downloads_of(person), None, DOWNLOADS_MAX)?
    {
        if is_affected(&selectors) {
            tx.delete(&key);
            // It is due since time 0, so that it stays due even if the clock is set back.
            tx.put(
                &Key::download_due(key.last_id().into(), Timestamp::from_millis(0), person),
                &Marker,
            );
        }
    }
    Ok(())
}

/// Notes on the lender's side that the holder reported downloading a selector.
pub(crate) fn note_reported(tx: &mut Tx<'_>, person: RelationshipId, grant: GrantId, index: u16) {
    tx.put(&Key::downloaded(person, grant, index), &Marker);
}

/// Whether the holder reported that it downloaded this selector.
pub(crate) fn was_reported(
    tx: &Tx<'_>,
    person: RelationshipId,
    grant: GrantId,
    index: u16,
) -> StoreResult<bool> {
    tx.has(&Key::downloaded(person, grant, index))
}

/// Records an empty download. `ReadPeople` with `Usage::Downloaded` then fills it.
#[derive(Debug)]
pub struct BeginDownload {
    /// The id of the new download.
    pub id: DownloadId,
    /// At most [`FILE_MAX_BYTES`].
    pub file: String,
    /// What its values were lent for, if it holds any.
    pub purpose: Option<Purpose>,
}

impl Task for BeginDownload {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self { id, file, purpose } = self;
        subject::require_company(tx)?;
        Refusal::check_length("file", &file, FILE_MAX_BYTES)?;
        if Download::load_all(tx)?.len() >= DOWNLOADS_MAX {
            return Err(Refusal::TooManyDownloads {
                most: DOWNLOADS_MAX as u64,
            }
            .into());
        }

        let download = Download {
            id,
            file,
            at: tx.wall(),
            purpose,
            people: 0,
        };
        tx.put(&Key::download(id), &download);
        Ok(())
    }
}

/// A download, and for whose sake its file has to be deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DownloadView {
    /// The download.
    pub download: Download,
    /// At most twenty people. The file may stay while there is none.
    pub due_for: Vec<RelationshipId>,
    /// Whether there may be more of them.
    pub is_truncated: bool,
}

/// Lists the downloads that are not yet deleted: those that are due first, and then the newest.
#[derive(Debug)]
pub struct ListDownloads;

impl Task for ListDownloads {
    type Output = Vec<DownloadView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<DownloadView>> {
        subject::require_company(tx)?;

        let mut views = Vec::new();
        for download in Download::load_all(tx)? {
            // A person has at most two rows: the end of a grant, and a revocation.
            let rows = tx.scan_raw(&Key::download_dues(download.id), None, 2 * NAMED_MAX + 1)?;
            let mut due_for: Vec<_> = rows
                .iter()
                .filter(|(key, _)| key.due_at() <= tx.wall())
                .map(|(key, _)| RelationshipId::from_bytes(key.last_id()))
                .collect();
            due_for.sort_unstable();
            due_for.dedup();
            let is_cut = due_for.len() > NAMED_MAX;
            due_for.truncate(NAMED_MAX);
            views.push(DownloadView {
                download,
                due_for,
                is_truncated: is_cut,
            });
        }

        views.sort_by_key(|view| (view.due_for.is_empty(), std::cmp::Reverse(view.download.at)));
        Ok(views)
    }
}

/// Deletes one page of the rows of the download with this id prefix, because its file was deleted.
/// Run it again until it returns `true`. The download stays listed until then.
#[derive(Debug)]
pub struct ForgetDownload(pub String);

impl Task for ForgetDownload {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        subject::require_company(tx)?;
        let id = Download::find_by_prefix(tx, &self.0)?.id;
        let download_key = Key::download(id);
        let rows = tx.scan_raw(&download_key, Some(&download_key), FORGOTTEN_AT_ONCE)?;
        for (key, _) in &rows {
            tx.delete(key);
            tx.delete(&Key::downloads_of(key.last_id().into()).join(id.as_bytes()));
        }

        let is_done = rows.len() < FORGOTTEN_AT_ONCE;
        if is_done {
            tx.delete(&download_key);
        }
        Ok(is_done)
    }
}
