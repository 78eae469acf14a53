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
use allod_app::server::{Api, Reply, rows::SingletonRow};
use allod_protocol::model::codec::Coded;
use serde::{Deserialize, Serialize};

use super::folders::Waiting;

/// This many notes fit in one row, even with the longest paths. A file whose note was dropped is
/// read again after a restart.
const NOTES_MAX: usize = 200;

/// The notes, newest first.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GivenUp(Vec<Note>);

impl Coded for GivenUp {}

impl SingletonRow for GivenUp {
    const NAME: &'static str = "collect.given_up";
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Note {
    pub folder: String,
    /// The stamp of the file as it was read.
    pub stamp: u64,
    pub waiting: Waiting,
    run: u64,
}

/// A random number that distinguishes this run of the node from earlier ones.
struct Run(u64);

impl Default for Run {
    fn default() -> Self {
        Self(RandomState::new().hash_one(()))
    }
}

impl Note {
    pub fn path(&self) -> std::path::PathBuf {
        Path::new(&self.folder).join(&self.waiting.file)
    }
}

impl GivenUp {
    /// The notes, without those of files that this run is reading, or was reading when it was
    /// locked.
    pub async fn all(api: &Api) -> Reply<Vec<Note>> {
        let Self(mut notes) = api.load_row().await?;
        let run = api.state::<Run>().0;
        notes.retain(|note| note.waiting.why != CollectWhy::Interrupted || note.run != run);
        Ok(notes)
    }

    /// Stores a note about a file durably, replacing any earlier one.
    pub async fn note(api: &Api, folder: &str, stamp: u64, waiting: Waiting) -> Reply<()> {
        let new = Note {
            folder: folder.to_owned(),
            stamp,
            waiting,
            run: api.state::<Run>().0,
        };
        let change = move |Self(notes): &mut Self| {
            notes.retain(|note| {
                (&note.folder, &note.waiting.file) != (&new.folder, &new.waiting.file)
            });
            notes.truncate(NOTES_MAX - 1);
            notes.insert(0, new);
        };
        api.change_row(change).await.map(drop)
    }

    /// Removes these notes, so that their files count as new.
    pub async fn forget(
        api: &Api,
        is_it: impl Fn(&Note) -> bool + Send + Sync + 'static,
    ) -> Reply<()> {
        api.change_row(move |Self(notes): &mut Self| notes.retain(|note| !is_it(note)))
            .await
            .map(drop)
    }
}
