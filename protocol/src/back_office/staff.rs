//! The logins of a company's employees, and the secret by which its proxy may name one.
//!
//! No password reaches the engine, and none is a key to anything: a login works only while the
//! vault is open.

use std::fmt;

use allod_crypto::sha256;
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    model::{
        audit::{Actor, LoginId},
        codec::Coded,
        path::FieldPath,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{subject, unreviewed::Unreviewed},
    record,
    step::{
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// What an employee may do. Each role may do all that those before it may.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum Role {
    /// Looks at customers, and changes nothing.
    View,
    /// Also does the daily work with customers.
    Serve,
    /// May do everything.
    Owner,
}

impl Role {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the word that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// A password's Argon2id hash, with its salt.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordHash {
    /// The random salt.
    pub salt: [u8; 32],
    /// The hash of the password with that salt.
    pub hash: [u8; 32],
}

impl fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PasswordHash(..)")
    }
}

/// One employee's login.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Login {
    /// Its id.
    pub id: LoginId,
    /// The name with which the employee signs in, in any capitals.
    pub name: String,
    /// What the employee may do.
    pub role: Role,
    /// When it was added.
    pub since: Timestamp,
    /// The hash of its password.
    pub password: PasswordHash,
}

impl Coded for Login {}

impl Login {
    /// Loads all logins, sorted by name.
    pub fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut logins = tx.scan_values::<Self>(&Key::table(Table::Logins))?;
        logins.sort_by_cached_key(|login| login.name.to_lowercase());
        Ok(logins)
    }

    /// Loads the login with this id. Refuses if it was removed or waits for the review after a
    /// restore.
    pub(crate) fn load_active(tx: &Tx<'_>, id: LoginId) -> StepResult<Self> {
        let is_unreviewed = Unreviewed::load_or_default(tx)?.contains(id);
        match tx.get::<Self>(&Key::login(id.into()))? {
            Some(login) if !is_unreviewed => Ok(login),
            _ => Err(Refusal::LoginRefused {}.into()),
        }
    }

    /// The logins of this name, in any capitals. Two shards of an earlier version may both have added
    /// one.
    pub fn find_by_name(tx: &Tx<'_>, name: &str) -> StepResult<Vec<Self>> {
        subject::require_company(tx)?;
        let name = name.trim().to_lowercase();
        Ok(Self::load_all(tx)?
            .into_iter()
            .filter(|login| login.name.to_lowercase() == name)
            .collect())
    }
}

/// Whether this step's command has an owner's rights. Only an employee's login with a lower role
/// lacks them, so any caller that is not a login has them.
pub fn has_owner_rights(tx: &Tx<'_>) -> StepResult<bool> {
    let Some(id) = tx.audit.actor.as_ref().and_then(Actor::login_id) else {
        return Ok(true);
    };
    Ok(Login::load_active(tx, id)?.role == Role::Owner)
}

/// The company's own bank account, which is the only one that any employee may name.
const OWN_ACCOUNT: &str = "contact/me/iban";

/// Checks that its caller may name these IBANs to a customer. They are in capitals and without
/// blanks.
///
/// It refuses with [`Refusal::OwnerNamesAccounts`], unless an owner calls or each is
/// `contact/me/iban`.
#[derive(Debug)]
pub struct CheckAccounts(pub Vec<String>);

impl Task for CheckAccounts {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        if has_owner_rights(tx)? {
            return Ok(());
        }

        let path: FieldPath = OWN_ACCOUNT.parse().expect("it is a path");
        let stored = record::current_value(tx, &path)?;
        let typed = stored
            .map(|present| present.value.to_string())
            .unwrap_or_default();
        let own_iban = typed
            .split_whitespace()
            .collect::<String>()
            .to_ascii_uppercase();
        if self.0.iter().all(|iban| *iban == own_iban) {
            Ok(())
        } else {
            Err(Refusal::OwnerNamesAccounts {}.into())
        }
    }
}

/// The SHA-256 of the secret of this shard's proxy. Secrets are 256 random bits, so a slow hash
/// would add nothing.
#[derive(Debug, Serialize, Deserialize)]
pub struct ProxySecret(pub [u8; 32]);

impl Coded for ProxySecret {}

impl ProxySecret {
    /// Hashes a secret.
    #[must_use]
    pub fn from_secret(secret: &[u8]) -> Self {
        Self(sha256(&[b"allod/proxy-secret/1", secret]))
    }

    /// The key of its row.
    pub fn key() -> Key {
        Key::meta("proxy")
    }
}
