//! The keys with which a company's programs call its gateway.
//!
//! A key's row is found by the hash of its secret. The secret itself never reaches the engine.

use std::{fmt, str::FromStr, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded, id::id, limits::NAME_MAX_BYTES, purpose::Purpose, refusal::Refusal,
        time::Timestamp,
    },
    peer::unreviewed::Unreviewed,
    sharing::feed::Head,
    step::{
        shared::{self, Sort, UNREADABLE},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most keys of one company, unless two shards add the last one at once. Listing and removing read
/// them all.
const KEYS_MAX: usize = 256;
/// A key's last use is written at most this often, so that a call costs no commit.
const USE_NOTED_EVERY: Duration = Duration::from_secs(600);

id!(
    /// One key of the gateway. The id is no secret.
    KeyId, "k-");

/// The SHA-256 of a key's secret.
#[derive(Clone, Copy, Debug)]
pub struct SecretHash([u8; 32]);

impl SecretHash {
    /// Hashes a secret. Secrets are 256 random bits, so a slow hash would add nothing.
    #[must_use]
    pub fn of(secret: &[u8]) -> Self {
        Self(allod_crypto::sha256(&[b"allod/api-key/1", secret]))
    }
}

/// What a key may do.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Scope {
    Connect,
    Ask,
    Feed,
    Give,
    Rights,
    Metrics,
    /// Reads what is lent for this purpose.
    Read(Purpose),
    /// Reads wishes, and publishes and makes offers.
    Offers,
    /// Reads and writes messages.
    Messages,
}

impl Scope {
    const WORDS: [(&str, Self); 8] = [
        ("connect", Self::Connect),
        ("ask", Self::Ask),
        ("feed", Self::Feed),
        ("give", Self::Give),
        ("rights", Self::Rights),
        ("offers", Self::Offers),
        ("messages", Self::Messages),
        ("metrics", Self::Metrics),
    ];

    /// Its word, without the purpose.
    #[must_use]
    pub fn word(&self) -> &'static str {
        Self::WORDS
            .into_iter()
            .find(|(_, scope)| scope == self)
            .map_or("read", |(word, _)| word)
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(purpose) => write!(f, "read:{purpose}"),
            other => f.write_str(other.word()),
        }
    }
}

impl FromStr for Scope {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        let shown = |word: &str| word.chars().take(NAME_MAX_BYTES).collect();
        match text.strip_prefix("read:") {
            Some(word) => {
                Purpose::parse(word)
                    .map(Self::Read)
                    .map_err(|nearest| Refusal::UnknownPurpose {
                        word: shown(word),
                        nearest: nearest.join(", "),
                    })
            }
            None => {
                let known = Self::WORDS.into_iter().find(|(word, _)| *word == text);
                known
                    .map(|(_, scope)| scope)
                    .ok_or_else(|| Refusal::BadScope { word: shown(text) })
            }
        }
    }
}

/// One key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKey {
    pub id: KeyId,
    /// Several keys may share a name, as they do while one replaces another.
    pub name: String,
    pub scopes: Vec<Scope>,
    /// The system that keeps what this key reads.
    pub system: Option<String>,
    pub until: Option<Timestamp>,
    /// It may have been used for up to ten minutes after this.
    pub last_use: Option<Timestamp>,
}

impl Coded for ApiKey {}

impl ApiKey {
    /// The purposes for which it may read.
    #[must_use]
    pub fn purposes(&self) -> Vec<Purpose> {
        let purpose = |scope: &Scope| {
            if let Scope::Read(purpose) = scope {
                Some(purpose.clone())
            } else {
                None
            }
        };
        self.scopes.iter().filter_map(purpose).collect()
    }

    /// Stores it under the hash of its secret.
    pub(crate) fn add(mut self, tx: &mut Tx<'_>, hash: SecretHash) -> StepResult<Self> {
        Head::of(tx)?;
        if !(1..=NAME_MAX_BYTES).contains(&self.name.len())
            || self.name.chars().any(char::is_control)
        {
            return Err(Refusal::BadKeyName {
                most: NAME_MAX_BYTES as u64,
            }
            .into());
        }

        if self.scopes.is_empty() {
            return Err(Refusal::BadScope {
                word: String::new(),
            }
            .into());
        }
        if self.until.is_some_and(|until| until <= tx.wall()) {
            return Err(Refusal::BadEnd {}.into());
        }

        if rows(tx)?.len() >= KEYS_MAX {
            return Err(Refusal::TooManyKeys {
                most: KEYS_MAX as u64,
            }
            .into());
        }

        self.scopes.sort();
        self.scopes.dedup();
        tx.put(&Key::api_key(hash.0), &self);
        SHARED.changed(tx, &shared_id(&Key::api_key(hash.0)));
        Ok(self)
    }
}

fn rows(tx: &Tx<'_>) -> StoreResult<Vec<(Key, ApiKey)>> {
    tx.scan_all(&Key::table(Table::ApiKeys))
}

/// All keys, by name.
pub(crate) fn all(tx: &Tx<'_>) -> StoreResult<Vec<ApiKey>> {
    let mut all = Vec::from_iter(rows(tx)?.into_iter().map(|(_, key)| key));
    all.sort_by(|one, other| (&one.name, one.id).cmp(&(&other.name, other.id)));
    Ok(all)
}

fn remove(tx: &mut Tx<'_>, place: &Key) {
    tx.delete(place);
    SHARED.changed(tx, &shared_id(place));
}

/// All shards of a company have the same keys, each with its own last use.
pub(crate) const SHARED: Sort = Sort {
    word: "key",
    rank: 20,
    ids: |tx| {
        Ok(rows(tx)?
            .iter()
            .map(|(place, _)| shared_id(place))
            .collect())
    },
    read: |tx, id| {
        let key = shared_place(id)
            .map(|place| tx.get(&place))
            .transpose()?
            .flatten();
        Ok(key.map(|key| {
            ApiKey {
                last_use: None,
                ..key
            }
            .encode()
        }))
    },
    adopt,
};

fn shared_id(place: &Key) -> String {
    place.as_bytes()[1..]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

fn shared_place(id: &str) -> Option<Key> {
    let half = |digits| u128::from_str_radix(digits, 16).ok().map(u128::to_be_bytes);
    let (first, second) = id.split_at_checked(32)?;
    Some(
        Key::table(Table::ApiKeys)
            .and(&half(first)?)
            .and(&half(second)?),
    )
}

fn adopt(tx: &mut Tx<'_>, id: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let place = shared_place(id).ok_or(UNREADABLE)?;
    let Some(key) = bytes.map(shared::decode::<ApiKey>).transpose()? else {
        tx.delete(&place);
        return Ok(());
    };

    // Its system was removed while another shard made the key.
    if let Some(name) = &key.system
        && !tx.has(&Key::system(tx.petname_tag(name)))?
    {
        return Err(Refusal::NoSystem { name: name.clone() }.into());
    }

    tx.put(&place, &key);
    Ok(())
}

/// Removes the keys of a system.
pub(crate) fn remove_of(tx: &mut Tx<'_>, system: &str) -> StoreResult<()> {
    for (place, _) in rows(tx)?
        .iter()
        .filter(|(_, key)| key.system.as_deref() == Some(system))
    {
        remove(tx, place);
    }
    Ok(())
}

/// The systems that have a running key with this scope.
pub(crate) fn systems_with(tx: &Tx<'_>, scope: &Scope) -> StoreResult<Vec<String>> {
    let keys = rows(tx)?.into_iter().map(|(_, key)| key);
    let fitting = keys.filter(|key| {
        key.scopes.contains(scope) && key.until.is_none_or(|until| tx.wall() < until)
    });
    Ok(fitting.filter_map(|key| key.system).collect())
}

/// Lists the keys by name, with those whose time is over.
#[derive(Debug)]
pub struct ListKeys;

impl Task for ListKeys {
    type Output = Vec<ApiKey>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<ApiKey>> {
        Head::of(tx)?;
        Ok(all(tx)?)
    }
}

/// Removes the one key that has this name, or whose id begins so. Its output is that key.
#[derive(Debug)]
pub struct RemoveKey(pub String);

impl Task for RemoveKey {
    type Output = ApiKey;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ApiKey> {
        Head::of(tx)?;
        let mut fitting = rows(tx)?;
        let is_id = self.0.len() > KeyId::PREFIX.len();
        fitting
            .retain(|(_, key)| key.name == self.0 || is_id && key.id.long().starts_with(&self.0));
        if fitting.len() > 1 {
            return Err(
                Refusal::ambiguous(&self.0, fitting.iter().map(|(_, key)| key.id.long())).into(),
            );
        }

        let (place, key) = fitting.pop().ok_or(Refusal::NoKey { name: self.0 })?;
        remove(tx, &place);
        Ok(key)
    }
}

/// Finds the key of a secret, and notes its use.
///
/// # Errors
/// [`Refusal::Unauthorized`] if there is none, its time is over, or it waits for the review after a
/// restore.
#[derive(Debug)]
pub struct UseKey(pub SecretHash);

impl Task for UseKey {
    type Output = ApiKey;
    // A system must be able to confirm a purge on a full disk.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ApiKey> {
        let place = Key::api_key(self.0.0);
        let now = tx.wall();
        let found = tx
            .get::<ApiKey>(&place)?
            .filter(|key| key.until.is_none_or(|until| now < until));
        let mut key = found.ok_or(Refusal::Unauthorized {})?;
        if Unreviewed::of(tx)?.has(key.id) {
            return Err(Refusal::Unauthorized {}.into());
        }

        if key
            .last_use
            .is_none_or(|last| !(last..last.after(USE_NOTED_EVERY)).contains(&now))
        {
            key.last_use = Some(now);
            tx.put(&place, &key);
        }
        Ok(key)
    }
}
