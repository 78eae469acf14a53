//! The mailboxes that the person connected, with their passwords and their status.
//!
//! They are one sealed row and no record, so a password is never searched, exported or lent. No
//! route returns one. The command `mail` and the reading are in the feature `mail`.

mod discovery;
pub mod routes;

use std::time::Duration;

use allod_api::MailboxState;
use allod_app::server::{Api, Reply, rows::SingletonRow};
use allod_core::failure::{Failure, NodeRefusal};
pub use allod_mail::Service;
use allod_mail::{Account, Error};
use allod_protocol::model::{codec::Coded, time::Timestamp};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// A check that changes nothing but the time is written at most this often.
const LAST_PRECISION: Duration = Duration::from_secs(60);

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Mailboxes {
    all: Vec<Mailbox>,
    /// The last revision that was given out.
    revision: u64,
}

impl Coded for Mailboxes {}

impl SingletonRow for Mailboxes {
    const NAME: &'static str = "mailboxes";
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Mailbox {
    /// Its address is in lower case.
    pub account: Account,
    /// The pause between two checks.
    pub every: Duration,
    pub state: MailboxState,
    /// When it was last read to its end.
    pub last: Option<Timestamp>,
    /// How many of its mails were read.
    pub mails: u64,
    /// It changes whenever the settings are saved.
    pub revision: u64,
}

/// The state of a mailbox whose check ended with this error.
pub const fn state_after(error: &Error) -> MailboxState {
    match error {
        Error::LoginRefused | Error::NeedsOauth => MailboxState::LoginRefused,
        Error::Untrusted | Error::NoTls => MailboxState::Untrusted,
        Error::Unreachable | Error::Misbehaved | Error::Rejected(_) | Error::OutcomeUnknown => {
            MailboxState::Unreachable
        }
    }
}

pub async fn all(api: &Api) -> Reply<Vec<Mailbox>> {
    Ok(api.load_row::<Mailboxes>().await?.all)
}

pub async fn accounts(api: &Api) -> Reply<impl Iterator<Item = Account> + use<>> {
    Ok(all(api).await?.into_iter().map(|mailbox| mailbox.account))
}

async fn find(api: &Api, address: &str) -> Reply<Option<Mailbox>> {
    Ok(all(api)
        .await?
        .into_iter()
        .find(|one| one.account.address.eq_ignore_ascii_case(address.trim())))
}

pub async fn get(api: &Api, address: &str) -> Reply<Mailbox> {
    find(api, address).await?.ok_or_else(|| {
        NodeRefusal::NoMailbox {
            mailbox: address.to_owned(),
        }
        .into()
    })
}

/// The account with this address, or else all accounts.
pub async fn named_or_all(api: &Api, address: Option<&str>) -> Reply<Vec<Account>> {
    Ok(match address {
        Some(address) => vec![get(api, address).await?.account],
        None => accounts(api).await?.collect(),
    })
}

/// The account to send through: the one that is named, or else the only one that can send.
pub async fn sender(api: &Api, from: Option<&str>) -> Reply<Account> {
    let (able, unable): (Vec<_>, Vec<_>) = named_or_all(api, from)
        .await?
        .into_iter()
        .partition(|account| account.smtp.is_some());
    match (&able[..], unable.first()) {
        ([only], _) => Ok(only.clone()),
        ([first, ..], _) => Err(NodeRefusal::SeveralMailboxes {
            first: first.address.clone(),
        }
        .into()),
        ([], Some(first)) => Err(NodeRefusal::MailNoSmtp {
            mailbox: first.address.clone(),
        }
        .into()),
        ([], None) => Err(NodeRefusal::NoMailboxes {}.into()),
    }
}

/// Notes how a check went, and how many mails were read in all. A check with settings that were
/// replaced meanwhile says nothing about the new ones, and is ignored.
pub async fn report(
    api: &Api,
    mailbox: &Mailbox,
    state: MailboxState,
    mails: Option<u64>,
) -> Reply<()> {
    let revision = mailbox.revision;
    let now = api.now();
    let change = move |row: &mut Mailboxes| {
        let Some(one) = row.all.iter_mut().find(|one| one.revision == revision) else {
            return;
        };

        let mails = mails.unwrap_or(one.mails);
        let is_recent = one
            .last
            .is_some_and(|last| (last..last.after(LAST_PRECISION)).contains(&now));
        if state == MailboxState::Ok && !(is_recent && (one.state, one.mails) == (state, mails)) {
            one.last = Some(now);
        }

        one.state = state;
        one.mails = mails;
    };
    api.change_row(change).await.map(drop)
}

#[derive(Default)]
struct ChangeSignal(watch::Sender<()>);

/// Signals each mailbox that is saved or removed, and each lock and unlock.
pub fn changes(api: &Api) -> watch::Receiver<()> {
    api.state::<ChangeSignal>().0.subscribe()
}

pub fn wake(api: &Api) {
    api.state::<ChangeSignal>().0.send_replace(());
}

/// The refusal for an error of one of an account's servers.
pub fn failure(account: &Account, service: Service, error: Error) -> Failure {
    let server = match &account.smtp {
        Some(smtp) if service == Service::Smtp => smtp,
        _ => &account.imap,
    };
    let mailbox = account.address.clone();
    let host = server.host.clone();
    Failure::from(match error {
        Error::LoginRefused => NodeRefusal::MailLoginRefused { mailbox, host },
        Error::NeedsOauth => NodeRefusal::MailNeedsOauth { mailbox },
        Error::Untrusted => NodeRefusal::MailUntrusted { mailbox, host },
        Error::NoTls => NodeRefusal::MailNoTls {
            mailbox,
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
