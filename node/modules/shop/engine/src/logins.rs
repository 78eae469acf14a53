//! Adds, finds and removes the logins of a company's employees.

use allod_crypto::ct_eq;
use allod_protocol::{
    back_office::staff::{Login, PasswordHash, ProxySecret, Role, has_owner_rights},
    model::{audit::LoginId, limits::NAME_MAX_BYTES, refusal::Refusal},
    peer::{subject, unreviewed::Unreviewed},
    step::{
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most logins of one company. Signing in reads them all.
const LOGINS_MAX: usize = 256;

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
