//! The keys with which a company's programs call its gateway.
//!
//! A key's row is found by the hash of its secret. The secret itself never reaches the engine.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded, id::id, limits::NAME_MAX_BYTES, purpose::Purpose, refusal::Refusal,
        time::Timestamp,
    },
    peer::subject,
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// Most keys of one company. Listing and removing read them all.
const KEYS_MAX: usize = 256;
id!(
    /// One key of the gateway. The id is no secret.
    KeyId,
    "k-"
);

/// The SHA-256 of a key's secret.
#[derive(Clone, Copy, Debug)]
pub struct SecretHash(pub [u8; 32]);

impl SecretHash {
    /// Hashes a secret. Secrets are 256 random bits, so a slow hash would add nothing.
    #[must_use]
    pub fn from_secret(secret: &[u8]) -> Self {
        Self(allod_crypto::sha256(&[b"allod/api-key/1", secret]))
    }
}

/// What a key may do.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Scope {
    /// Connects customers.
    Connect,
    /// Asks customers for fields.
    Ask,
    /// Reads the feed.
    Feed,
    /// Gives records to customers.
    Give,
    /// Handles rights requests.
    Rights,
    /// Reads the node's metrics.
    Metrics,
    /// Reads what is lent for this purpose.
    Read(Purpose),
    /// Reads quote requests, and publishes and makes offers.
    Offers,
    /// Reads and writes messages.
    Messages,
}

impl Scope {
    const KEYWORDS: [(&str, Self); 8] = [
        ("connect", Self::Connect),
        ("ask", Self::Ask),
        ("feed", Self::Feed),
        ("give", Self::Give),
        ("rights", Self::Rights),
        ("offers", Self::Offers),
        ("messages", Self::Messages),
        ("metrics", Self::Metrics),
    ];

    /// The scope's keyword, without the purpose.
    #[must_use]
    pub fn keyword(&self) -> &'static str {
        Self::KEYWORDS
            .into_iter()
            .find(|(_, scope)| scope == self)
            .map_or("read", |(word, _)| word)
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(purpose) => write!(f, "read:{purpose}"),
            other => f.write_str(other.keyword()),
        }
    }
}

impl FromStr for Scope {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        let truncated = |word: &str| word.chars().take(NAME_MAX_BYTES).collect();

        if let Some(word) = text.strip_prefix("read:") {
            let purpose = Purpose::parse(word).map_err(|nearest| Refusal::UnknownPurpose {
                word: truncated(word),
                nearest: nearest.join(", "),
            })?;
            return Ok(Self::Read(purpose));
        }

        match Self::KEYWORDS.into_iter().find(|(word, _)| *word == text) {
            Some((_, scope)) => Ok(scope),
            None => Err(Refusal::BadScope {
                word: truncated(text),
            }),
        }
    }
}

/// The stored row of an API key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKey {
    /// Its public id.
    pub id: KeyId,
    /// Several keys may share a name, as they do while one replaces another.
    pub name: String,
    /// What it may do, sorted and without duplicates.
    pub scopes: Vec<Scope>,
    /// The system that stores what this key reads.
    pub system: Option<String>,
    /// When it expires. `None` if it never does.
    pub until: Option<Timestamp>,
    /// It may have been used for up to ten minutes after this.
    pub last_use: Option<Timestamp>,
}

impl Coded for ApiKey {}

impl ApiKey {
    /// The purposes for which it may read.
    #[must_use]
    pub fn purposes(&self) -> Vec<Purpose> {
        self.scopes
            .iter()
            .filter_map(|scope| match scope {
                Scope::Read(purpose) => Some(purpose.clone()),
                _ => None,
            })
            .collect()
    }

    /// Whether it has not expired by then.
    pub fn is_valid_at(&self, now: Timestamp) -> bool {
        self.until.is_none_or(|until| now < until)
    }

    /// Validates the key, and stores it under the hash of its secret.
    pub fn insert(mut self, tx: &mut Tx<'_>, hash: SecretHash) -> StepResult<Self> {
        subject::require_company(tx)?;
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
        if !self.is_valid_at(tx.wall()) {
            return Err(Refusal::BadEnd {}.into());
        }

        if load_rows(tx)?.len() >= KEYS_MAX {
            return Err(Refusal::TooManyKeys {
                most: KEYS_MAX as u64,
            }
            .into());
        }

        self.scopes.sort();
        self.scopes.dedup();
        tx.put(&Key::api_key(hash.0), &self);
        Ok(self)
    }
}

/// Loads all API keys, each with the store key of its row.
pub fn load_rows(tx: &Tx<'_>) -> StoreResult<Vec<(Key, ApiKey)>> {
    tx.scan_all(&Key::table(Table::ApiKeys))
}

/// Loads all keys, sorted by name.
pub fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<ApiKey>> {
    let mut keys: Vec<_> = load_rows(tx)?.into_iter().map(|(_, key)| key).collect();
    keys.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
    Ok(keys)
}

/// Deletes all API keys that belong to the system with this name.
pub(crate) fn remove_keys_of_system(tx: &mut Tx<'_>, system: &str) -> StoreResult<()> {
    for (row_key, _) in load_rows(tx)?
        .iter()
        .filter(|(_, key)| key.system.as_deref() == Some(system))
    {
        tx.delete(row_key);
    }
    Ok(())
}

/// Returns the names of the systems that have an unexpired API key with this scope.
pub(crate) fn systems_with_scope(tx: &Tx<'_>, scope: &Scope) -> StoreResult<Vec<String>> {
    let keys = load_rows(tx)?.into_iter().map(|(_, key)| key);
    Ok(keys
        .filter(|key| key.scopes.contains(scope) && key.is_valid_at(tx.wall()))
        .filter_map(|key| key.system)
        .collect())
}
