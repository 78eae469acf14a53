//! Routes under `/v1/mail`, which connect, list and remove mailboxes.
//!
//! Finding the servers and logging in are two requests, so a password goes only to a host that the
//! caller has seen.

use std::time::Duration;

use allod_api::{
    AddMailbox, FindMailServers, Items, ListMailboxes, MAILBOX_CA_MAX_BYTES, MailServersJson,
    MailboxJson, MailboxState, RemoveMailbox, Time,
};
use allod_app::server::{Api, Reply, Routes};
use allod_core::failure::{Failure, NodeRefusal};
use allod_mail::{
    Account, Error, Imap, Password, Server, Service, Smtp, provider,
    provider::{Provider, Settings},
};

use super::{Mailbox, Mailboxes, discovery::discover, failure};

/// With [`MAILBOX_CA_MAX_BYTES`], this many fit in one row.
const MAILBOXES_MAX: usize = 10;
const EVERY_DEFAULT: Duration = Duration::from_secs(15 * 60);
const EVERY_MAX_S: u64 = 30 * 86_400;

pub fn routes() -> Routes {
    routes!("records", [mail_list, mail_servers, mail_add, mail_remove])
}

impl From<Mailbox> for MailboxJson {
    fn from(
        Mailbox {
            account,
            state,
            last,
            mails,
            ..
        }: Mailbox,
    ) -> Self {
        let imap = account.imap.url(Service::Imap);
        let smtp = account.smtp.map(|smtp| smtp.url(Service::Smtp));
        Self {
            mailbox: account.address,
            imap,
            smtp,
            state,
            last: last.map(Time),
            mails,
        }
    }
}

fn bad(what: &str) -> Failure {
    NodeRefusal::BadMailbox {
        what: what.to_owned(),
    }
    .into()
}

/// Reads a setting, if it was given.
fn setting<G, T>(
    what: &str,
    given: Option<G>,
    read: impl FnOnce(G) -> Option<T>,
) -> Reply<Option<T>> {
    given
        .map(|given| read(given).ok_or_else(|| bad(what)))
        .transpose()
}

/// The settings that both requests have, validated.
struct GivenSettings {
    address: String,
    imap: Option<Server>,
    smtp: Option<Server>,
    user: Option<String>,
}

impl GivenSettings {
    fn read(
        FindMailServers {
            mailbox,
            imap,
            smtp,
            user,
        }: FindMailServers,
    ) -> Reply<Self> {
        let address = Some(mailbox.trim().to_ascii_lowercase())
            .filter(|address| allod_mail::is_address(address));
        let address = address.ok_or_else(|| bad("address"))?;
        let imap = setting("imap", imap, |url| Server::parse(&url, Service::Imap))?;
        if imap.as_ref().is_some_and(provider::needs_oauth) {
            return Err(NodeRefusal::MailNeedsOauth { mailbox: address }.into());
        }

        let smtp = setting("smtp", smtp, |url| Server::parse(&url, Service::Smtp))?;
        let user = setting("user", user, |user| {
            allod_mail::is_user_name(&user).then_some(user)
        })?;
        Ok(Self {
            address,
            imap,
            smtp,
            user,
        })
    }
}

async fn mail_list(api: Api, _: ListMailboxes) -> Reply<Items<MailboxJson>> {
    Ok(Items::single_page(super::all(&api).await?))
}

async fn mail_servers(api: Api, request: FindMailServers) -> Reply<MailServersJson> {
    let GivenSettings {
        address: mailbox,
        imap,
        smtp,
        user,
    } = GivenSettings::read(request)?;
    let known = super::find(&api, &mailbox).await?;
    let connected = imap.is_none() && known.is_some();
    let found = match (imap, known.map(|known| known.account)) {
        (Some(imap), _) => Settings {
            imap,
            smtp: None,
            user: mailbox.clone(),
            wants_app_password: false,
        },
        (
            None,
            Some(Account {
                imap, smtp, user, ..
            }),
        ) => Settings {
            wants_app_password: provider::wants_app_password(&imap),
            imap,
            smtp,
            user,
        },
        (None, None) => match discover(&mailbox).await {
            Some(Provider::Known(settings)) => settings,
            Some(Provider::NeedsOauth) => {
                return Err(NodeRefusal::MailNeedsOauth { mailbox }.into());
            }
            None => return Err(NodeRefusal::MailServersUnknown { mailbox }.into()),
        },
    };

    Ok(MailServersJson {
        mailbox,
        imap: found.imap.url(Service::Imap),
        smtp: smtp.or(found.smtp).map(|smtp| smtp.url(Service::Smtp)),
        user: user.unwrap_or(found.user),
        app_password: found.wants_app_password,
        connected,
    })
}

async fn mail_add(api: Api, request: AddMailbox) -> Reply<MailboxJson> {
    let AddMailbox {
        mailbox,
        password,
        imap,
        smtp,
        user,
        ca,
        every_s,
    } = request;

    let GivenSettings {
        address,
        imap,
        smtp,
        user,
    } = GivenSettings::read(FindMailServers {
        mailbox,
        imap,
        smtp,
        user,
    })?;
    let password = Password::new(&password.into_zeroizing()).ok_or_else(|| bad("password"))?;
    let ca = setting("ca", ca, |pem| {
        (pem.len() <= MAILBOX_CA_MAX_BYTES && allod_mail::is_certificate_bundle(&pem))
            .then_some(pem)
    })?;
    let every = setting("every", every_s, |s| {
        (1..=EVERY_MAX_S)
            .contains(&s)
            .then(|| Duration::from_secs(s))
    })?;

    // A locked home is refused here, before the password leaves.
    let (account, every) = match (imap, super::find(&api, &address).await?) {
        (Some(imap), _) => {
            let user = user.unwrap_or_else(|| address.clone());
            (
                Account {
                    address,
                    user,
                    password,
                    imap,
                    smtp,
                    ca,
                },
                every.unwrap_or(EVERY_DEFAULT),
            )
        }
        (
            None,
            Some(Mailbox {
                account: old,
                every: old_every,
                ..
            }),
        ) => {
            let user = user.unwrap_or(old.user);
            let smtp = smtp.or(old.smtp);
            let ca = ca.or(old.ca);
            (
                Account {
                    address,
                    user,
                    password,
                    imap: old.imap,
                    smtp,
                    ca,
                },
                every.unwrap_or(old_every),
            )
        }
        (None, None) => return Err(bad("imap")),
    };

    try_logins(&account)
        .await
        .map_err(|(service, error)| failure(&account, service, error))?;
    let address = account.address.clone();
    api.change_row(move |row| save(row, account, every)).await?;
    super::wake(&api);
    let saved = super::find(&api, &address)
        .await?
        .ok_or(NodeRefusal::TooManyMailboxes {
            most: MAILBOXES_MAX as u64,
        })?;
    Ok(saved.into())
}

async fn try_logins(account: &Account) -> Result<(), (Service, Error)> {
    Imap::connect(account)
        .await
        .map_err(|error| (Service::Imap, error))?
        .logout()
        .await;
    if account.smtp.is_some() {
        Smtp::connect(account)
            .await
            .map_err(|error| (Service::Smtp, error))?
            .quit()
            .await;
    }
    Ok(())
}

fn save(row: &mut Mailboxes, account: Account, every: Duration) {
    row.revision += 1;
    let new = Mailbox {
        account,
        every,
        state: MailboxState::Reading,
        last: None,
        mails: 0,
        revision: row.revision,
    };

    if let Some(old) = row
        .all
        .iter_mut()
        .find(|old| old.account.address == new.account.address)
    {
        *old = Mailbox {
            last: old.last,
            mails: old.mails,
            ..new
        };
    } else if row.all.len() < MAILBOXES_MAX {
        row.all.push(new);
    }
}

async fn mail_remove(api: Api, request: RemoveMailbox) -> Reply<Items<MailboxJson>> {
    let address = super::get(&api, &request.mailbox).await?.account.address;
    api.change_row(move |row: &mut Mailboxes| row.all.retain(|one| one.account.address != address))
        .await?;
    super::wake(&api);
    mail_list(api, ListMailboxes::new()).await
}
