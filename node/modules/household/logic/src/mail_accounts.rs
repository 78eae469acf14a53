//! The mail accounts that the person connected, with their passwords and their status.
//!
//! They are stored in one sealed row, and each password as an outside secret, so none is searched,
//! exported, granted or backed up. No route returns one. [`crate::mail`] reads their mail.

mod discovery;
pub mod routes;

use std::time::Duration;

use allod_api::MailAccountState;
use allod_handlers::server::{Api, Reply, rows::SingletonRow};
pub use allod_mail::Service;
use allod_mail::{Account, Error, LoginRefusal, Password};
use allod_protocol::{
    model::{codec::Coded, time::Timestamp},
    step::{
        outside_secrets::{SecretKind, SecretSlot},
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
};
use allod_runtime::{
    failed_path::FailedPath,
    failure::{Failure, NodeRefusal},
};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// A check that changes nothing but the time is written at most this often.
const LAST_READ_PRECISION: Duration = Duration::from_mins(1);

/// The stored row.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct MailAccounts {
    all: Vec<MailAccount>,
    /// The last revision that was given out.
    revision: u64,
}

impl Coded for MailAccounts {}

impl SingletonRow for MailAccounts {
    const NAME: &'static str = "mail_accounts";
}

impl MailAccounts {
    /// Loads the row, whose accounts have no passwords.
    fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(Self::NAME))?.unwrap_or_default())
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta(Self::NAME), self);
    }
}

fn password_slot(address: &str) -> SecretSlot {
    SecretSlot::new(SecretKind::Mail, address)
}

/// A connected mail account, with the outcome of its last check.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct MailAccount {
    /// Its address is in lower case.
    pub account: Account,
    /// The pause between two checks.
    pub interval: Duration,
    /// How its last check went.
    pub state: MailAccountState,
    /// When it was last read to its end.
    pub last_read_at: Option<Timestamp>,
    /// How many of its mails were read.
    pub mail_count: u64,
    /// It changes whenever the settings are saved.
    pub revision: u64,
}

/// The state of a mail account whose check ended with this error.
pub const fn state_for_error(error: &Error) -> MailAccountState {
    match error {
        Error::NoPassword => MailAccountState::NeedsPassword,
        Error::LoginRefused(LoginRefusal::Credentials, _) | Error::NeedsOauth => {
            MailAccountState::LoginRefused
        }
        Error::Untrusted | Error::NoTls => MailAccountState::Untrusted,
        Error::LoginRefused(..)
        | Error::Unreachable
        | Error::Misbehaved
        | Error::Rejected(_)
        | Error::OutcomeUnknown => MailAccountState::Unreachable,
    }
}

/// Loads all mail accounts, in the order in which they were added.
pub async fn load_all(api: &Api) -> Reply<Vec<MailAccount>> {
    api.step(|tx| {
        let mut all = MailAccounts::load(tx)?.all;
        for mail_account in &mut all {
            let stored = password_slot(&mail_account.account.address).load_text(tx)?;
            mail_account.account.password = stored.and_then(|text| Password::new(&text));
            if mail_account.account.password.is_none() {
                mail_account.state = MailAccountState::NeedsPassword;
            }
        }
        Ok(all)
    })
    .await
}

/// Loads the [`Account`] of each connected mail account.
pub async fn load_accounts(api: &Api) -> Reply<impl Iterator<Item = Account> + use<>> {
    Ok(load_all(api)
        .await?
        .into_iter()
        .map(|mail_account| mail_account.account))
}

/// Loads the mail account with this address, ignoring case, if there is one.
async fn find(api: &Api, address: &str) -> Reply<Option<MailAccount>> {
    let address = address.trim();
    let mut mail_accounts = load_all(api).await?.into_iter();
    Ok(mail_accounts
        .find(|mail_account| mail_account.account.address.eq_ignore_ascii_case(address)))
}

/// Loads the mail account with this address, ignoring case.
///
/// # Errors
/// No such mail account is connected.
pub async fn require(api: &Api, address: &str) -> Reply<MailAccount> {
    let mail_account = find(api, address).await?;
    Ok(mail_account.ok_or_else(|| NodeRefusal::NoMailAccount {
        mail_account: address.to_owned(),
    })?)
}

/// Loads the account with this address, or all accounts if there is no address.
///
/// # Errors
/// No mail account has the address.
pub async fn select_accounts(api: &Api, address: Option<&str>) -> Reply<Vec<Account>> {
    Ok(match address {
        Some(address) => vec![require(api, address).await?.account],
        None => load_accounts(api).await?.collect(),
    })
}

/// Chooses the account to send through: the one that `from` names, or else the only one that can
/// send.
///
/// # Errors
/// There is no such account, it has no SMTP server, or several could send.
pub async fn choose_sending_account(api: &Api, from: Option<&str>) -> Reply<Account> {
    let (with_smtp, without_smtp): (Vec<_>, Vec<_>) = select_accounts(api, from)
        .await?
        .into_iter()
        .partition(|account| account.smtp.is_some());

    match (&with_smtp[..], without_smtp.first()) {
        ([only], _) => Ok(only.clone()),
        ([first, ..], _) => Err(NodeRefusal::SeveralMailAccounts {
            first: first.address.clone(),
        }
        .into()),
        ([], Some(first)) => Err(NodeRefusal::MailNoSmtp {
            mail_account: first.address.clone(),
        }
        .into()),
        ([], None) => Err(NodeRefusal::NoMailAccounts {}.into()),
    }
}

/// Stores how a check went, and how many mails were read in all if that is known. A check with
/// settings that were replaced meanwhile says nothing about the new ones, and is ignored.
pub async fn record_check(
    api: &Api,
    mail_account: &MailAccount,
    state: MailAccountState,
    mails: Option<u64>,
) -> Reply<()> {
    let revision = mail_account.revision;
    let now = api.now();
    let change = move |row: &mut MailAccounts| {
        let Some(stored) = row
            .all
            .iter_mut()
            .find(|stored| stored.revision == revision)
        else {
            return;
        };

        let mails = mails.unwrap_or(stored.mail_count);
        let is_unchanged = stored.state == state && stored.mail_count == mails;
        let is_recent = stored
            .last_read_at
            .is_some_and(|last| (last..last.after(LAST_READ_PRECISION)).contains(&now));
        if state == MailAccountState::Ok && !(is_recent && is_unchanged) {
            stored.last_read_at = Some(now);
        }

        stored.state = state;
        stored.mail_count = mails;
    };
    api.note_in_row(change).await
}

#[derive(Default)]
struct ChangeSignal(watch::Sender<()>);

/// Returns a receiver that is signalled whenever a mail account is saved or removed, and whenever
/// the node is locked or unlocked.
pub fn subscribe_to_changes(api: &Api) -> watch::Receiver<()> {
    api.state::<ChangeSignal>().0.subscribe()
}

/// Signals a change to all subscribers.
pub fn notify_change(api: &Api) {
    api.state::<ChangeSignal>().0.send_replace(());
}

/// The refusal for an error of one of an account's servers.
pub fn server_failure(account: &Account, service: Service, error: Error) -> Failure {
    let server = match &account.smtp {
        Some(smtp) if service == Service::Smtp => smtp,
        _ => &account.imap,
    };
    let mail_account = account.address.clone();
    let host = server.host.clone();
    if error == Error::Unreachable
        && let Some(path) = FailedPath::to_server(&server.url(service), &host, server.port)
    {
        return path.into();
    }

    Failure::from(match error {
        Error::NoPassword => NodeRefusal::MailNoPassword { mail_account },
        Error::LoginRefused(LoginRefusal::Credentials, said) => NodeRefusal::MailLoginRefused {
            mail_account,
            host,
            said,
        },
        Error::LoginRefused(LoginRefusal::Unclear, said) => NodeRefusal::MailLoginFailed {
            mail_account,
            host,
            said,
        },
        Error::LoginRefused(LoginRefusal::Busy, said) => NodeRefusal::MailBusy { host, said },
        Error::NeedsOauth => NodeRefusal::MailNeedsOauth { mail_account },
        Error::Untrusted => NodeRefusal::MailUntrusted { mail_account, host },
        Error::NoTls => NodeRefusal::MailNoTls {
            mail_account,
            host: server.url(service),
        },
        Error::Unreachable => NodeRefusal::MailUnreachable {
            host: server.url(service),
        },
        Error::Misbehaved => NodeRefusal::MailMisbehaved {
            host: server.url(service),
        },
        Error::Rejected(said) => NodeRefusal::MailRejected { host, said },
        Error::OutcomeUnknown => NodeRefusal::MailOutcomeUnknown { host },
    })
}
