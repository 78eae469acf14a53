//! Adds, lists, removes and checks the keys with which a company's programs call its gateway.

use std::time::Duration;

use allod_protocol::{
    back_office::{
        api_keys::{ApiKey, KeyId, Scope, SecretHash, load_all, load_rows},
        systems::{MIRROR, System},
    },
    model::{refusal::Refusal, time::Timestamp},
    peer::{subject, unreviewed::Unreviewed},
    step::{
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// A key's last use is written at most this often, so that a call costs no commit.
const LAST_USE_WRITE_INTERVAL: Duration = Duration::from_secs(600);

/// Lists the keys by name, including expired ones.
#[derive(Debug)]
pub struct ListKeys;

impl Task for ListKeys {
    type Output = Vec<ApiKey>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<ApiKey>> {
        subject::require_company(tx)?;
        Ok(load_all(tx)?)
    }
}

/// Removes the only key that has this name or id prefix, and returns it.
#[derive(Debug)]
pub struct RemoveKey(pub String);

impl Task for RemoveKey {
    type Output = ApiKey;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ApiKey> {
        subject::require_company(tx)?;

        let Self(name) = self;
        let may_be_id = name.len() > KeyId::PREFIX.len();
        let mut matches = load_rows(tx)?;
        matches.retain(|(_, key)| {
            key.name == name || (may_be_id && key.id.to_full_string().starts_with(&name))
        });
        if matches.len() > 1 {
            let ids = matches.iter().map(|(_, key)| key.id.to_full_string());
            return Err(Refusal::ambiguous(&name, ids).into());
        }

        let (row_key, key) = matches.pop().ok_or(Refusal::NoKey { name })?;
        tx.delete(&row_key);
        Ok(key)
    }
}

/// Authenticates a call to the gateway: returns the API key with this secret, and updates the time
/// of its last use.
///
/// # Errors
/// [`Refusal::Unauthorized`] if there is no such key, it has expired, or it waits for the review
/// after a restore.
#[derive(Debug)]
pub struct UseKey(pub SecretHash);

impl Task for UseKey {
    type Output = ApiKey;
    // A system must be able to confirm a purge on a full disk.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ApiKey> {
        let Self(SecretHash(hash)) = self;
        let row_key = Key::api_key(hash);
        let now = tx.wall();

        let stored = tx.get::<ApiKey>(&row_key)?;
        let mut key = stored
            .filter(|key| key.is_valid_at(now))
            .ok_or(Refusal::Unauthorized {})?;
        if Unreviewed::load_or_default(tx)?.contains(key.id) {
            return Err(Refusal::Unauthorized {}.into());
        }

        let was_noted_recently = key
            .last_use
            .is_some_and(|last| (last..last.after(LAST_USE_WRITE_INTERVAL)).contains(&now));
        if !was_noted_recently {
            key.last_use = Some(now);
            tx.mark_routine();
            tx.put(&row_key, &key);
        }
        Ok(key)
    }
}

/// Makes a key of the gateway, which may belong to a system. Its output is that key.
#[derive(Debug)]
pub struct AddKey {
    /// Up to 64 bytes.
    pub name: String,
    /// What it may do. At least one is needed.
    pub scopes: Vec<Scope>,
    /// The system that stores what this key reads.
    pub system: Option<String>,
    /// When it expires. `None` if it never does.
    pub until: Option<Timestamp>,
    /// The hash of its secret.
    pub hash: SecretHash,
}

impl Task for AddKey {
    type Output = ApiKey;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ApiKey> {
        let Self {
            name,
            scopes,
            system,
            until,
            hash,
        } = self;
        match system.as_deref() {
            // Such a key could confirm purges that the mirror has not made.
            Some(MIRROR) => return Err(Refusal::SystemIsMirror {}.into()),
            Some(system) => System::require_exists(tx, system)?,
            None => {}
        }

        ApiKey {
            id: KeyId::random(tx.rng),
            name,
            scopes,
            system,
            until,
            last_use: None,
        }
        .insert(tx, hash)
    }
}
