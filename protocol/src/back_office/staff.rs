//! The logins of a company's employees, and the secret by which its proxy may name one.
//!
//! No password reaches the engine, and none is a key to anything: a login works only while the
//! vault is open.

use std::fmt;

use allod_crypto::{ct_eq, sha256};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    model::{
        audit::{Actor, LoginId},
        codec::Coded,
        limits::NAME_MAX_BYTES,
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

/// Most logins of one company. Signing in reads them all.
const LOGINS_MAX: usize = 256;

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
    pub(crate) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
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
    fn find_by_name(tx: &Tx<'_>, name: &str) -> StepResult<Vec<Self>> {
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
fn has_owner_rights(tx: &Tx<'_>) -> StepResult<bool> {
    let Some(id) = tx.audit.actor.as_ref().and_then(Actor::login_id) else {
        return Ok(true);
    };
    Ok(Login::load_active(tx, id)?.role == Role::Owner)
}

/// Checks that its caller may send a credit note, a correction or a file, which only an owner may.
///
/// It refuses with [`Refusal::OwnerSendsInvoice`].
#[derive(Debug)]
pub struct CheckRestrictedInvoice;

impl Task for CheckRestrictedInvoice {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        if has_owner_rights(tx)? {
            Ok(())
        } else {
            Err(Refusal::OwnerSendsInvoice {}.into())
        }
    }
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

/// Lists the logins by name. The flag beside each says whether it waits for the review after a
/// restore.
#[derive(Debug)]
pub struct ListLogins;

impl Task for ListLogins {
    type Output = Vec<(bool, Login)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        subject::require_company(tx)?;
        let unreviewed = Unreviewed::load_or_default(tx)?;
        Ok(Login::load_all(tx)?
            .into_iter()
            .map(|login| (unreviewed.contains(login.id), login))
            .collect())
    }
}

/// Adds a login.
#[derive(Debug)]
pub struct AddLogin {
    /// Up to 64 bytes, beginning with a letter or a digit.
    pub name: String,
    /// What the employee may do.
    pub role: Role,
    /// The hash of the password.
    pub password: PasswordHash,
}

impl Task for AddLogin {
    type Output = Login;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Login> {
        let name = self.name.trim().to_owned();
        // A name may be an email address, which is how single sign-on knows people.
        let is_plain = |letter: char| letter.is_alphanumeric() || " .-_@+'’".contains(letter);
        if name.len() > NAME_MAX_BYTES
            || !name.starts_with(char::is_alphanumeric)
            || !name.chars().all(is_plain)
        {
            return Err(Refusal::BadLoginName {
                most: NAME_MAX_BYTES as u64,
            }
            .into());
        }

        if !Login::find_by_name(tx, &name)?.is_empty() {
            return Err(Refusal::LoginExists { name }.into());
        }

        if tx.count_up_to(&Key::table(Table::Logins), LOGINS_MAX)? == LOGINS_MAX {
            return Err(Refusal::TooManyLogins {
                most: LOGINS_MAX as u64,
            }
            .into());
        }

        let login = Login {
            id: LoginId::random(tx.rng),
            name,
            role: self.role,
            since: tx.wall(),
            password: self.password,
        };
        tx.put(&Key::login(login.id.into()), &login);
        Ok(login)
    }
}

/// Removes the login of this name. Its lines stay in the audit.
#[derive(Debug)]
pub struct RemoveLogin(pub String);

impl Task for RemoveLogin {
    type Output = Login;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Login> {
        let mut logins = Login::find_by_name(tx, &self.0)?;
        for login in &logins {
            tx.delete(&Key::login(login.id.into()));
        }
        Ok(logins.pop().ok_or_else(|| Refusal::NoLogin {
            name: self.0.chars().take(NAME_MAX_BYTES).collect(),
        })?)
    }
}

/// Finds the working login of this name. With a proxy's secret, it finds none unless that is the
/// right one.
#[derive(Debug)]
pub struct FindLogin {
    /// The login's name, in any capitals.
    pub name: String,
    /// The secret that a proxy presented, if one names the employee.
    pub proxy: Option<ProxySecret>,
}

impl Task for FindLogin {
    type Output = Option<Login>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Login>> {
        if let Some(ProxySecret(presented)) = self.proxy {
            let stored = tx.get::<ProxySecret>(&ProxySecret::key())?;
            if !stored.is_some_and(|ProxySecret(stored)| ct_eq(&stored, &presented)) {
                return Ok(None);
            }
        }

        let unreviewed = Unreviewed::load_or_default(tx)?;
        Ok(Login::find_by_name(tx, &self.name)?
            .into_iter()
            .find(|login| !unreviewed.contains(login.id)))
    }
}

/// The SHA-256 of the secret of this shard's proxy. Secrets are 256 random bits, so a slow hash
/// would add nothing.
#[derive(Debug, Serialize, Deserialize)]
pub struct ProxySecret([u8; 32]);

impl Coded for ProxySecret {}

impl ProxySecret {
    /// Hashes a secret.
    #[must_use]
    pub fn from_secret(secret: &[u8]) -> Self {
        Self(sha256(&[b"allod/proxy-secret/1", secret]))
    }

    /// The key of its row.
    pub(crate) fn key() -> Key {
        Key::meta("proxy")
    }
}

/// Replaces the proxy's secret, or removes it.
#[derive(Debug)]
pub struct SetProxySecret(pub Option<ProxySecret>);

impl Task for SetProxySecret {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        subject::require_company(tx)?;
        match self.0 {
            Some(secret) => tx.put(&ProxySecret::key(), &secret),
            None => tx.delete(&ProxySecret::key()),
        }
        Ok(())
    }
}
