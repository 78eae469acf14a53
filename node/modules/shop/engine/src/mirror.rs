//! The stored state of a company's mirror: where its database is, and how far it has come.
//!
//! The mirror is the built-in system [`MIRROR`]. Only these tasks add it, confirm for it and remove
//! it, so the settings never exist without the system that delays purges. The node does the
//! writing.
//!
//! The database's URL is an outside secret. A restored home therefore leaves the database alone,
//! which another home may still be filling, until its owner gives the URL again. The system stays,
//! so no purge is confirmed meanwhile.

use allod_protocol::{
    back_office::{
        feed::{Cursor, FeedHead},
        systems::{AddSystem, ConfirmProgress, MIRROR, RemoveSystem, ResetProgress, System},
    },
    model::{
        codec::Coded,
        database::{DatabaseName, DatabaseUrl},
        id::{self, RelationshipId},
        refusal::Refusal,
    },
    step::{
        outside_secrets::{SecretKind, SecretSlot},
        shard,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};
use serde::{Deserialize, Serialize};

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

/// The mirror's database and progress.
#[derive(Debug, Serialize, Deserialize)]
struct MirrorRow {
    database: DatabaseName,
    progress: Option<Progress>,
    /// It is only part of the row's layout.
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

/// Stores or removes the database's URL, and makes the former one unreadable.
fn replace_url(tx: &mut Tx<'_>, url: Option<&DatabaseUrl>) -> StoreResult<()> {
    SecretSlot::new(SecretKind::MirrorSetting, "").shred(tx)?;
    match url {
        Some(url) => url_slot().save_text(tx, &url.0),
        None => url_slot().shred(tx),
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
}

impl Task for ReadMirror {
    type Output = MirrorView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<MirrorView> {
        let shard_suffix = match shard::load_number(tx)? {
            Some(number) if number > 0 => format!("-{number}"),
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
            });
        };

        let progress = stored
            .progress
            .filter(|progress| head.has_issued(progress.cursor));
        let except = System::load(tx, MIRROR)?.except;
        let url = url_slot().load_text(tx)?;
        Ok(MirrorView {
            node,
            database: Some(stored.database),
            url: url.map(|url| DatabaseUrl(url.as_str().to_owned())),
            progress,
            except,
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
}

impl Task for SetMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        if !tx.has(&MirrorRow::key())? {
            System::require_capacity(tx)?;
            let system = AddSystem {
                name: MIRROR.to_owned(),
                answers_rights: false,
                webhook: None,
            };
            system.insert(tx)?;
        }

        replace_url(tx, Some(&self.url))?;
        let row = MirrorRow {
            database: self.database,
            progress: None,
            is_outdated: false,
        };
        tx.put(&MirrorRow::key(), &row);
        ResetProgress(MIRROR.to_owned()).run(tx)
    }
}

/// Removes the mirror and shreds its URL, which declares that its copies are gone.
#[derive(Debug)]
pub struct RemoveMirror;

impl Task for RemoveMirror {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        MirrorRow::require_exists(tx)?;
        replace_url(tx, None)?;
        tx.delete(&MirrorRow::key());
        RemoveSystem(MIRROR.to_owned()).remove(tx)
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

#[cfg(test)]
mod tests {
    use allod_engine_fixtures::Ours;
    use allod_protocol::{
        back_office::systems::{AddSystem, ListSystems, Webhook},
        model::relay::{Proxy, RelayUrl},
        operations::backup::export_row,
        peer::relays,
        step::{command::NodeKind, tx::open_row},
    };

    use super::*;

    #[test]
    fn outside_secrets_reach_no_backup() {
        let mut home = Ours::new(NodeKind::Company, &["ana"]);
        let webhook = Webhook {
            url: "https://crm.example/?token=sesame".to_owned(),
            secret: "whsec_sesame".to_owned(),
        };
        let add_system = AddSystem {
            name: "crm".to_owned(),
            answers_rights: false,
            webhook: Some(webhook.clone()),
        };
        let proxy_url = "socks5://sesame:sesame@proxy.example:1080";
        let relay = relays::Relay {
            url: RelayUrl::parse("relay.example").unwrap(),
            proxy: Some(Proxy::new(proxy_url)),
            sells: Vec::new(),
            areas: Vec::new(),
        };
        let database_url = "postgresql://shop:sesame@db";
        let set_mirror = SetMirror {
            database: DatabaseName {
                location: "db".to_owned(),
                selection_hash: [0; 32],
            },
            url: DatabaseUrl(database_url.to_owned()),
        };
        home.does(add_system).unwrap();
        home.does(relays::ManageRelays::Add(relay)).unwrap();
        home.does(set_mirror).unwrap();

        let mut relays = home.does(relays::ManageRelays::List).unwrap().unwrap();
        assert_eq!(relays.remove(0).proxy.unwrap().url(), Some(proxy_url));
        let systems = home.does(ListSystems).unwrap().unwrap();
        assert_eq!(systems[0].webhook, Some(webhook));
        let mirror = home.does(ReadMirror).unwrap().unwrap();
        assert_eq!(mirror.url.unwrap().0, database_url);

        let backup = home.sees(opened_backup);
        assert!(backup.contains("proxy.example") && !backup.contains("sesame"));
    }

    /// All that a backup holds of the sealed rows, opened.
    fn opened_backup(tx: &mut Tx<'_>) -> String {
        let (view, vault) = tx.snapshot();
        let mut text = String::new();
        for (key, stored) in view.scan(&[], None, usize::MAX).unwrap() {
            if let Some(exported) = export_row(vault, &key, &stored, tx.rng).unwrap()
                && let Ok((_, plain)) = open_row(vault, &key, &exported)
            {
                text += &String::from_utf8_lossy(&plain);
            }
        }
        text
    }
}
