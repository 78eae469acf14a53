//! What the engine keeps of a company's mirror: where its database is, and how far it has come.
//!
//! The mirror is the built-in system [`MIRROR`]. Only these tasks add it, confirm for it and remove it, so the settings
//! never exist without the system that holds purges back. The node does the writing.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{self, RelationshipId},
        refusal::Refusal,
    },
    sharing::{
        feed::{Cursor, Head},
        systems::{AddSystem, BeginAgain, Done, MIRROR, RemoveSystem, System},
    },
    step::{
        job::Job,
        table::{Key, Table},
        task::Task,
        tx::{StepError, Tx},
    },
};

/// The URL of a database. It may hold a password, so it is wiped on drop and never printed.
#[derive(Clone, Serialize, Deserialize)]
pub struct DatabaseUrl(pub String);

impl Drop for DatabaseUrl {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.0);
    }
}

impl fmt::Debug for DatabaseUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DatabaseUrl(..)")
    }
}

/// What the database was last known to have committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The position in its table `writer`. A database with another one is not the one that was confirmed.
    pub fence: i64,
    pub cursor: Cursor,
    /// Whether the end of the feed was reached since the mirror last began again.
    pub is_filled: bool,
}

#[derive(Debug, Serialize, Deserialize)]
struct Stored {
    url: DatabaseUrl,
    progress: Option<Progress>,
}

impl Coded for Stored {}

impl Stored {
    fn key() -> Key {
        Key::table(Table::Mirror).and(&[0; 16])
    }

    fn of(tx: &Tx<'_>) -> Result<Self, StepError> {
        Ok(tx.get(&Self::key())?.ok_or(Refusal::NoMirror {})?)
    }
}

/// Reads the mirror's settings. A person's home refuses.
#[derive(Debug)]
pub struct ReadMirror;

/// The mirror's settings, and where it goes on.
#[derive(Clone, Debug)]
pub struct MirrorView {
    /// This node's name in the database. It comes from the vault, so a restored home finds its rows again.
    pub node: String,
    /// `None` if there is no mirror.
    pub url: Option<DatabaseUrl>,
    /// `None` if the database must be swept and filled, as after [`SetMirror`] or a restore of this home.
    pub progress: Option<Progress>,
    /// The people whose rows could not be brought up to date.
    pub except: Vec<RelationshipId>,
}

impl Task for ReadMirror {
    type Output = MirrorView;

    fn run(self, tx: &mut Tx<'_>) -> Result<MirrorView, StepError> {
        let (head, node) = (Head::of(tx)?, id::long("", &tx.writer_tag()));
        let Some(Stored { url, progress }) = tx.get(&Stored::key())? else {
            return Ok(MirrorView { node, url: None, progress: None, except: Vec::new() });
        };
        let progress = progress.filter(|progress| head.knows(progress.cursor));
        Ok(MirrorView { node, url: Some(url), progress, except: System::named(tx, MIRROR)?.except })
    }
}

/// Sets the mirror's database, and holds purges back until it was filled. The caller has emptied any other before.
#[derive(Debug)]
pub struct SetMirror(pub DatabaseUrl);

impl Task for SetMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> Result<(), StepError> {
        if tx.has(&Stored::key())? {
            BeginAgain(MIRROR.to_owned()).run(tx)?;
            Job::reseal(tx, Stored::key().bucket())?;
        } else {
            AddSystem { name: MIRROR.to_owned(), answers_rights: false, webhook: None }.add(tx)?;
        }
        tx.put(&Stored::key(), &Stored { url: self.0, progress: None });
        Ok(())
    }
}

/// Removes the mirror and shreds its URL, which declares that its copies are gone.
#[derive(Debug)]
pub struct RemoveMirror;

impl Task for RemoveMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> Result<(), StepError> {
        Stored::of(tx)?;
        tx.delete(&Stored::key());
        Job::reseal(tx, Stored::key().bucket())?;
        RemoveSystem(MIRROR.to_owned()).remove(tx)
    }
}

/// Takes back all that the mirror confirmed, and returns the beginning of the feed.
#[derive(Debug)]
pub struct RefillMirror;

impl Task for RefillMirror {
    type Output = Cursor;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> Result<Cursor, StepError> {
        let stored = Stored { progress: None, ..Stored::of(tx)? };
        tx.put(&Stored::key(), &stored);
        BeginAgain(MIRROR.to_owned()).run(tx)?;
        Ok(Head::of(tx)?.at(0))
    }
}

/// Confirms what the database has committed, as [`Done`] does for other systems, and keeps the fence with it.
#[derive(Debug)]
pub struct Mirrored {
    pub progress: Progress,
    pub except: Vec<RelationshipId>,
}

impl Task for Mirrored {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> Result<(), StepError> {
        let stored = Stored { progress: Some(self.progress), ..Stored::of(tx)? };
        tx.put(&Stored::key(), &stored);
        Done { system: MIRROR.to_owned(), cursor: self.progress.cursor, except: self.except }.confirm(tx)
    }
}

/// Keeps those of these people whom the feed does not list, such as people who joined after a restored backup.
#[derive(Debug)]
pub struct Unlisted(pub Vec<RelationshipId>);

impl Task for Unlisted {
    type Output = Vec<RelationshipId>;

    fn run(self, tx: &mut Tx<'_>) -> Result<Self::Output, StepError> {
        let mut unlisted = Vec::new();
        for person in self.0 {
            if !tx.has(&Key::listed(person))? {
                unlisted.push(person);
            }
        }
        Ok(unlisted)
    }
}
