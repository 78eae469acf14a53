//! Notes on collected files that are not read again until they change or the person asks for it.
//!
//! A file is noted here before its content reaches the node, and the note is removed once it was
//! read. So a note that an earlier run left behind names the file that the node was reading when it
//! stopped.

use std::{
    hash::{BuildHasher, RandomState},
    path::Path,
};

use allod_api::CollectWhy;
use allod_handlers::server::{Api, Reply, rows::SingletonRow};
use allod_protocol::model::codec::Coded;
use serde::{Deserialize, Serialize};

use super::folders::WaitingFile;

/// This many notes fit in one row, even with the longest paths. A file whose note was dropped is
/// read again after a restart.
const NOTES_MAX: usize = 200;

/// The notes, newest first.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UnfinishedFiles(Vec<GivenUpNote>);

impl Coded for UnfinishedFiles {}

impl SingletonRow for UnfinishedFiles {
    const NAME: &'static str = "collect.given_up";
}

/// One file that was given up, or that is being read.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct GivenUpNote {
    /// The path of its collected folder.
    pub folder: String,
    /// The stamp of the file as it was read.
    pub stamp: u64,
    pub waiting: WaitingFile,
    /// The run of the node that wrote this note.
    run_id: u64,
}

/// A random number that distinguishes this run of the node from earlier ones.
struct RunId(u64);

impl Default for RunId {
    fn default() -> Self {
        Self(RandomState::new().hash_one(()))
    }
}

impl GivenUpNote {
    /// The file's absolute path.
    pub fn path(&self) -> std::path::PathBuf {
        Path::new(&self.folder).join(&self.waiting.file)
    }
}

impl UnfinishedFiles {
    /// Loads the notes, except those of files that this run is reading, or was reading when it was
    /// locked.
    pub async fn load(api: &Api) -> Reply<Vec<GivenUpNote>> {
        let Self(mut notes) = api.load_row().await?;
        let run = api.state::<RunId>().0;
        notes.retain(|note| note.waiting.reason != CollectWhy::Interrupted || note.run_id != run);
        Ok(notes)
    }

    /// Stores a note about a file durably, replacing any earlier one.
    pub async fn add(api: &Api, folder: &str, stamp: u64, waiting: WaitingFile) -> Reply<()> {
        let new = GivenUpNote {
            folder: folder.to_owned(),
            stamp,
            waiting,
            run_id: api.state::<RunId>().0,
        };

        let change = move |Self(notes): &mut Self| {
            notes.retain(|note| note.folder != new.folder || note.waiting.file != new.waiting.file);
            notes.truncate(NOTES_MAX - 1);
            notes.insert(0, new);
        };
        api.change_row(change).await.map(drop)
    }

    /// Removes the notes for which `predicate` is true, so that their files count as new.
    pub async fn remove_where(
        api: &Api,
        predicate: impl Fn(&GivenUpNote) -> bool + Send + Sync + 'static,
    ) -> Reply<()> {
        api.change_row(move |Self(notes): &mut Self| notes.retain(|note| !predicate(note)))
            .await
            .map(drop)
    }
}
