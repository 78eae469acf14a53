//! The stored state of a company's mirror: where its database is, and how far it has come.
//!
//! The mirror is the built-in system [`MIRROR`]. Only these tasks add it, confirm for it and remove
//! it, so the settings never exist without the system that delays purges. The node does the
//! writing.
//!
//! A company's shards share one [`Setting`]. A shard that learns of a new one stays with its old
//! database, and delays purges, until its node has deleted its rows from that database and calls
//! [`FollowSetting`].
//!
//! The database's URL is an outside secret. A restored home therefore leaves the database alone,
//! which another home may still be filling, until its owner gives the URL again. The system stays,
//! so no purge is confirmed meanwhile.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{
    back_office::{
        feed::{Cursor, FeedHead},
        systems::{AddSystem, ConfirmProgress, MIRROR, RemoveSystem, ResetProgress, System},
    },
    model::{
        codec::Coded,
        id::{self, RelationshipId},
        refusal::Refusal,
        time::Timestamp,
    },
    step::{
        outside_secrets::{SecretKind, SecretSlot, SlotContent},
        shared::{self, SharedKind},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The URL of a database. It may hold a password, so it is wiped on drop and never printed.
#[derive(Clone)]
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

/// What tells a database from others, and opens nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DatabaseName {
    /// Its hosts, ports and name.
    pub location: String,
    /// A hash of the user and the options, by which a pooler may choose the database.
    pub selection_hash: [u8; 32],
}

/// What the database was last known to have committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The write counter in the database's table `writer`. A database with another value is not in
    /// the state that was confirmed.
    pub fence: i64,
    /// The position in the feed up to which the database is current.
    pub cursor: Cursor,
    /// Whether the end of the feed was reached since the mirror last began again.
    pub is_filled: bool,
}

/// This shard's database and progress.
#[derive(Debug, Serialize, Deserialize)]
struct MirrorRow {
    database: DatabaseName,
    progress: Option<Progress>,
    /// Whether another shard has changed the [`Setting`] since.
    is_outdated: bool,
}

impl Coded for MirrorRow {}

impl MirrorRow {
    fn key() -> Key {
        Key::table(Table::Mirror).join(&[0; 16])
    }

    /// Loads the row, and refuses if there is no mirror.
    fn load(tx: &Tx<'_>) -> StepResult<Self> {
        Ok(tx.get(&Self::key())?.ok_or(Refusal::NoMirror {})?)
    }

    fn require_exists(tx: &Tx<'_>) -> StepResult<()> {
        Self::load(tx).map(drop)
    }
}

fn url_slot() -> SecretSlot {
    SecretSlot::new(SecretKind::Mirror, "")
}

/// A company's latest configuration of its mirror. It includes the URL, so it is an outside secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Setting {
    /// `None` if the mirror was removed.
    pub database: Option<DatabaseName>,
    url: Option<SlotContent>,
    /// Whether the copies in a former database that can't be emptied were declared gone.
    pub old_copies_are_gone: bool,
    /// When it was made. This tells settings apart, since setting the same database again refills
    /// it.
    pub at: Timestamp,
}

impl Coded for Setting {}

impl Setting {
    fn slot() -> SecretSlot {
        SecretSlot::new(SecretKind::MirrorSetting, "")
    }

    /// Loads the setting. A home that set its mirror before it became a shard has none stored, and
    /// neither has a restored one, so it is derived from the mirror's row.
    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        if let Some(setting) = Self::slot().load_parts(tx)? {
            return Ok(Some(setting));
        }
        let Some(stored) = tx.get::<MirrorRow>(&MirrorRow::key())? else {
            return Ok(None);
        };
        Ok(Some(Self {
            database: Some(stored.database),
            url: url_slot().load(tx)?,
            old_copies_are_gone: false,
            at: Timestamp::default(),
        }))
    }

    /// Applies this setting of the mirror to our home, and queues it for the company's other shards
    /// if there are any.
    fn share_and_apply(self, tx: &mut Tx<'_>) -> StepResult<()> {
        if shared::load_shard(tx)?.is_some() {
            Self::slot().save_parts(tx, &self)?;
            SHARED.note_changed(tx, "");
        }
        self.apply(tx)
    }

    /// Switches the mirror to this setting's database, which is then filled from the start, or
    /// removes the mirror if the setting has none. The former database's URL is made unreadable.
    /// The node must have emptied that database before.
    fn apply(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let had_mirror = tx.has(&MirrorRow::key())?;
        url_slot().replace(tx, self.url)?;

        let Some(database) = self.database else {
            if had_mirror {
                tx.delete(&MirrorRow::key());
                RemoveSystem(MIRROR.to_owned()).remove(tx)?;
            }
            return Ok(());
        };

        let row = MirrorRow {
            database,
            progress: None,
            is_outdated: false,
        };
        tx.put(&MirrorRow::key(), &row);

        if !had_mirror {
            AddSystem {
                name: MIRROR.to_owned(),
                answers_rights: false,
                webhook: None,
            }
            .insert(tx)?;
        }
        ResetProgress(MIRROR.to_owned()).run(tx)
    }
}

/// The setting as the one item that shards share, with an empty id.
pub(crate) const SHARED: SharedKind = SharedKind {
    prefix: "mirror",
    rank: 40,
    ids: |tx| Ok(Setting::load(tx)?.iter().map(|_| String::new()).collect()),
    read: |tx, _| Ok(Setting::load(tx)?.map(|setting| setting.encode())),
    adopt,
};

/// Stores the mirror's setting that another shard has sent. It applies at once only if this shard
/// has no database to empty first.
fn adopt(tx: &mut Tx<'_>, _: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let setting: Setting = shared::decode(bytes.unwrap_or_default())?;
    Setting::slot().save_parts(tx, &setting)?;
    let Some(mut stored) = tx.get::<MirrorRow>(&MirrorRow::key())? else {
        return setting.apply(tx);
    };

    stored.is_outdated = true;
    tx.put(&MirrorRow::key(), &stored);
    Ok(())
}

/// Applies the [`Setting`] that was made at this time, if it is still the latest. The caller must
/// have emptied any other database before.
#[derive(Debug)]
pub struct FollowSetting(pub Timestamp);

impl Task for FollowSetting {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        match Setting::load(tx)? {
            Some(setting) if setting.at == self.0 => setting.apply(tx),
            _ => Ok(()),
        }
    }
}

/// Reads the mirror's settings. A person's home refuses.
#[derive(Debug)]
pub struct ReadMirror;

/// The mirror's settings and progress.
#[derive(Clone, Debug)]
pub struct MirrorView {
    /// This node's name in the database. It comes from the vault, so a restored home finds its rows
    /// again. Each shard but the first adds its number.
    pub node: String,
    /// `None` if there is no mirror.
    pub database: Option<DatabaseName>,
    /// `None` if there is no mirror, or a restore left its URL out.
    pub url: Option<DatabaseUrl>,
    /// `None` if the database must be swept and filled, as after [`SetMirror`] or a restore of this
    /// home.
    pub progress: Option<Progress>,
    /// The people whose rows could not be brought up to date.
    pub except: Vec<RelationshipId>,
    /// What another shard has set since, which this one has to follow.
    pub next: Option<Setting>,
}

impl Task for ReadMirror {
    type Output = MirrorView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<MirrorView> {
        let shard_suffix = match shared::load_shard(tx)? {
            Some(shard) if shard > 0 => format!("-{shard}"),
            _ => String::new(),
        };
        let head = FeedHead::load_for_company(tx)?;
        let node = id::format_id("", &tx.writer_tag()) + &shard_suffix;

        let Some(stored) = tx.get::<MirrorRow>(&MirrorRow::key())? else {
            return Ok(MirrorView {
                node,
                database: None,
                url: None,
                progress: None,
                except: Vec::new(),
                next: None,
            });
        };

        let progress = stored
            .progress
            .filter(|progress| head.has_issued(progress.cursor));
        let next = if stored.is_outdated {
            Setting::load(tx)?
        } else {
            None
        };
        let except = System::load(tx, MIRROR)?.except;
        let url = url_slot().load_text(tx)?;
        Ok(MirrorView {
            node,
            database: Some(stored.database),
            url: url.map(|url| DatabaseUrl(url.as_str().to_owned())),
            progress,
            except,
            next,
        })
    }
}

/// Sets the mirror's database, and holds purges back until it was filled. The caller has emptied
/// any other before.
#[derive(Debug)]
pub struct SetMirror {
    /// The database.
    pub database: DatabaseName,
    /// Its URL.
    pub url: DatabaseUrl,
    /// See [`Setting::old_copies_are_gone`].
    pub old_copies_are_gone: bool,
}

impl Task for SetMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        if !tx.has(&MirrorRow::key())? {
            System::require_capacity(tx)?;
        }
        Setting {
            database: Some(self.database),
            url: Some(SlotContent::from_text(&self.url.0)),
            old_copies_are_gone: self.old_copies_are_gone,
            at: tx.wall(),
        }
        .share_and_apply(tx)
    }
}

/// Removes the mirror and shreds its URL, which declares that its copies are gone.
#[derive(Debug)]
pub struct RemoveMirror {
    /// See [`Setting::old_copies_are_gone`].
    pub old_copies_are_gone: bool,
}

impl Task for RemoveMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        MirrorRow::require_exists(tx)?;
        Setting {
            database: None,
            url: None,
            old_copies_are_gone: self.old_copies_are_gone,
            at: tx.wall(),
        }
        .share_and_apply(tx)
    }
}

/// Resets all that the mirror confirmed, and returns the cursor at the start of the feed.
#[derive(Debug)]
pub struct RefillMirror;

impl Task for RefillMirror {
    type Output = Cursor;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Cursor> {
        let stored = MirrorRow {
            progress: None,
            ..MirrorRow::load(tx)?
        };
        tx.put(&MirrorRow::key(), &stored);
        ResetProgress(MIRROR.to_owned()).run(tx)?;
        Ok(FeedHead::load_for_company(tx)?.cursor_at(0))
    }
}

/// Confirms what the database has committed, as [`ConfirmProgress`] does for other systems, and
/// stores the fence with it.
#[derive(Debug)]
pub struct ConfirmMirrored {
    /// What the database has committed.
    pub progress: Progress,
    /// The people whose rows could not be brought up to date.
    pub except: Vec<RelationshipId>,
}

impl Task for ConfirmMirrored {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let stored = MirrorRow {
            progress: Some(self.progress),
            ..MirrorRow::load(tx)?
        };
        tx.put(&MirrorRow::key(), &stored);
        ConfirmProgress {
            system: MIRROR.to_owned(),
            cursor: self.progress.cursor,
            except: self.except,
        }
        .confirm(tx)
    }
}

/// Returns the given customers whom the feed does not list, such as those who joined after a
/// restored backup was made.
#[derive(Debug)]
pub struct FilterUnlisted(pub Vec<RelationshipId>);

impl Task for FilterUnlisted {
    type Output = Vec<RelationshipId>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut unlisted = Vec::new();
        tx.prefetch([Table::FeedPositions], self.0.iter().copied())?;
        for person in self.0 {
            if !tx.has(&Key::feed_position_of(person))? {
                unlisted.push(person);
            }
        }
        Ok(unlisted)
    }
}
