//! Routes under `/v1/mail`, which connect, list and remove mailboxes.
//!
//! Finding the servers and logging in are two requests, so a password goes only to a host that the caller has seen.

use std::time::Duration;

use allod_core::failure::{Failure, NodeRefusal};
use allod_mail::{
    Account, Error, Imap, Password, Server, Service, Smtp,
    provider::{self, Provider, Settings},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Mailbox, Mailboxes, State, discovery::discover, failure};
use crate::api::{Api, Body, Items, Reply, Routes, input::Secret, known_time, routes};

/// With [`CA_MAX_BYTES`], this many fit in one row.
const MAILBOXES_MAX: usize = 10;
pub const CA_MAX_BYTES: usize = 16 << 10;
const EVERY_DEFAULT: Duration = Duration::from_secs(15 * 60);
const EVERY_MAX_S: u64 = 30 * 86_400;

pub fn routes() -> Routes {
    routes!("records", [mail_list, mail_servers, mail_add, mail_remove])
}

/// A connected mailbox.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailboxJson {
    /// Its address.
    pub mailbox: String,
    pub imap: String,
    /// Without it, the mailbox is only read.
    pub smtp: Option<String>,
    pub state: State,
    /// When it was last read to its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<String>,
    /// How many of its mails were read.
    pub mails: u64,
}

impl From<Mailbox> for MailboxJson {
    fn from(Mailbox { account, state, last, mails, .. }: Mailbox) -> Self {
        let (imap, smtp) = (account.imap.url(Service::Imap), account.smtp.map(|smtp| smtp.url(Service::Smtp)));
        Self { mailbox: account.address, imap, smtp, state, last: last.map(known_time), mails }
    }
}

/// What `POST /v1/mail/servers` takes. What is left out is looked up.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailServersRequest {
    mailbox: String,
    imap: Option<String>,
    smtp: Option<String>,
    user: Option<String>,
}

/// Where the password of a mailbox would go.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct MailServersJson {
    pub mailbox: String,
    pub imap: String,
    pub smtp: Option<String>,
    pub user: String,
    /// Whether the provider wants a password that is made for one program.
    pub app_password: bool,
    /// Whether these are the settings of a mailbox that is connected already.
    pub connected: bool,
}

/// What `POST /v1/mail` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailAddRequest {
    /// Its address.
    mailbox: String,
    #[schema(value_type = String)]
    password: Secret,
    /// `imaps://HOST:PORT` for TLS, or `imap://` for STARTTLS. With it, all settings are replaced. Without it, the
    /// mailbox must be connected already, and keeps the settings that are left out.
    imap: Option<String>,
    /// `smtps://HOST:PORT` or `smtp://`.
    smtp: Option<String>,
    /// The name to log in with, if it is not the address.
    user: Option<String>,
    /// Certificates in PEM, which this mailbox trusts in place of the system's.
    ca: Option<String>,
    /// The seconds between two checks. The default is 900.
    every_s: Option<u64>,
}

/// What `POST /v1/mail/remove` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailRemoveRequest {
    mailbox: String,
}

fn bad(what: &str) -> Failure {
    NodeRefusal::BadMailbox { what: what.to_owned() }.into()
}

/// Reads a setting, if it was given.
fn setting<G, T>(what: &str, given: Option<G>, read: impl FnOnce(G) -> Option<T>) -> Result<Option<T>, Failure> {
    given.map(|given| read(given).ok_or_else(|| bad(what))).transpose()
}

/// The settings that both requests have, validated.
struct Given {
    address: String,
    imap: Option<Server>,
    smtp: Option<Server>,
    user: Option<String>,
}

impl Given {
    fn read(MailServersRequest { mailbox, imap, smtp, user }: MailServersRequest) -> Result<Self, Failure> {
        let address = Some(mailbox.trim().to_ascii_lowercase()).filter(|address| allod_mail::is_address(address));
        let address = address.ok_or_else(|| bad("address"))?;
        let imap = setting("imap", imap, |url| Server::parse(&url, Service::Imap))?;
        if imap.as_ref().is_some_and(provider::needs_oauth) {
            return Err(NodeRefusal::MailNeedsOauth { mailbox: address }.into());
        }
        let smtp = setting("smtp", smtp, |url| Server::parse(&url, Service::Smtp))?;
        let user = setting("user", user, |user| allod_mail::is_user(&user).then_some(user))?;
        Ok(Self { address, imap, smtp, user })
    }
}

/// The connected mailboxes.
#[utoipa::path(get, path = "/v1/mail", responses((status = 200, body = Items<MailboxJson>)))]
async fn mail_list(api: Api) -> Reply<Items<MailboxJson>> {
    Ok(Json(Items::all(super::all(&api).await?)))
}

/// Finds the servers of an address, and saves nothing. It may ask that domain, and then Thunderbird's list.
#[utoipa::path(post, path = "/v1/mail/servers", request_body = MailServersRequest,
    responses((status = 200, body = MailServersJson)))]
async fn mail_servers(api: Api, Body(request): Body<MailServersRequest>) -> Reply<MailServersJson> {
    let Given { address: mailbox, imap, smtp, user } = Given::read(request)?;
    let known = super::find(&api, &mailbox).await?.filter(|_| imap.is_none());
    let connected = known.is_some();
    let found = match (imap, known.map(|known| known.account)) {
        (Some(imap), _) => Settings { imap, smtp: None, user: mailbox.clone(), wants_app_password: false },
        (None, Some(Account { imap, smtp, user, .. })) => {
            Settings { wants_app_password: provider::wants_app_password(&imap), imap, smtp, user }
        }
        (None, None) => match discover(&mailbox).await {
            Some(Provider::Known(settings)) => settings,
            Some(Provider::NeedsOauth) => return Err(NodeRefusal::MailNeedsOauth { mailbox }.into()),
            None => return Err(NodeRefusal::MailServersUnknown { mailbox }.into()),
        },
    };
    Ok(Json(MailServersJson {
        mailbox,
        imap: found.imap.url(Service::Imap),
        smtp: smtp.or(found.smtp).map(|smtp| smtp.url(Service::Smtp)),
        user: user.unwrap_or(found.user),
        app_password: found.wants_app_password,
        connected,
    }))
}

/// Logs in at each server, and only then saves the mailbox. It is read from now on.
#[utoipa::path(post, path = "/v1/mail", request_body = MailAddRequest, responses((status = 200, body = MailboxJson)))]
async fn mail_add(api: Api, Body(request): Body<MailAddRequest>) -> Reply<MailboxJson> {
    let MailAddRequest { mailbox, password, imap, smtp, user, ca, every_s } = request;
    let Given { address, imap, smtp, user } = Given::read(MailServersRequest { mailbox, imap, smtp, user })?;
    let password = Password::new(&password.wiped()).ok_or_else(|| bad("password"))?;
    let ca = setting("ca", ca, |pem| (pem.len() <= CA_MAX_BYTES && allod_mail::is_authority(&pem)).then_some(pem))?;
    let every = setting("every", every_s, |s| (1..=EVERY_MAX_S).contains(&s).then(|| Duration::from_secs(s)))?;
    // A locked home is refused here, before the password leaves.
    let (account, every) = match (imap, super::find(&api, &address).await?) {
        (Some(imap), _) => {
            let user = user.unwrap_or_else(|| address.clone());
            (Account { address, user, password, imap, smtp, ca }, every.unwrap_or(EVERY_DEFAULT))
        }
        (None, Some(Mailbox { account: old, every: old_every, .. })) => {
            let (user, smtp, ca) = (user.unwrap_or(old.user), smtp.or(old.smtp), ca.or(old.ca));
            (Account { address, user, password, imap: old.imap, smtp, ca }, every.unwrap_or(old_every))
        }
        (None, None) => return Err(bad("imap").into()),
    };
    try_logins(&account).await.map_err(|(service, error)| failure(&account, service, error))?;
    let address = account.address.clone();
    api.change_row(move |row| save(row, account, every)).await?;
    super::wake(&api);
    let saved =
        super::find(&api, &address).await?.ok_or(NodeRefusal::TooManyMailboxes { most: MAILBOXES_MAX as u64 })?;
    Ok(Json(saved.into()))
}

async fn try_logins(account: &Account) -> Result<(), (Service, Error)> {
    Imap::connect(account).await.map_err(|error| (Service::Imap, error))?.logout().await;
    if account.smtp.is_some() {
        Smtp::connect(account).await.map_err(|error| (Service::Smtp, error))?.quit().await;
    }
    Ok(())
}

fn save(row: &mut Mailboxes, account: Account, every: Duration) {
    row.revision += 1;
    let new = Mailbox { account, every, state: State::Reading, last: None, mails: 0, revision: row.revision };
    if let Some(old) = row.all.iter_mut().find(|old| old.account.address == new.account.address) {
        *old = Mailbox { last: old.last, mails: old.mails, ..new };
    } else if row.all.len() < MAILBOXES_MAX {
        row.all.push(new);
    }
}

/// Stops reading a mailbox, and forgets its password. What it brought stays.
#[utoipa::path(post, path = "/v1/mail/remove", request_body = MailRemoveRequest,
    responses((status = 200, body = Items<MailboxJson>)))]
async fn mail_remove(api: Api, Body(request): Body<MailRemoveRequest>) -> Reply<Items<MailboxJson>> {
    let address = super::account(&api, &request.mailbox).await?.address;
    api.change_row(move |row: &mut Mailboxes| row.all.retain(|one| one.account.address != address)).await?;
    super::wake(&api);
    mail_list(api).await
}
