//! Routes under `/v1/mail`, which connect, list and remove mail accounts.
//!
//! Finding the servers and logging in are two requests, so a password goes only to a host that the
//! caller has seen.

use std::time::Duration;

use allod_api::{
    AddMailAccount, FindMailServers, Items, ListMailAccounts, MAIL_ACCOUNT_CA_MAX_BYTES,
    MailAccountJson, MailAccountState, MailServersJson, RemoveMailAccount, Time,
};
use allod_handlers::server::{Api, Reply, Routes};
use allod_mail::{
    Account, Imap, Password, Server, Service, Smtp, provider,
    provider::{Provider, Settings},
};
use allod_protocol::step::{store::StoreResult, tx::Tx};
use allod_runtime::failure::{Failure, NodeRefusal};

use super::{
    MailAccount, MailAccounts, discovery::discover_provider, password_slot, server_failure,
};

/// With [`MAIL_ACCOUNT_CA_MAX_BYTES`], this many fit in one row.
const MAIL_ACCOUNTS_MAX: usize = 10;
const DEFAULT_INTERVAL: Duration = Duration::from_mins(15);
const INTERVAL_MAX_SECONDS: u64 = 30 * 86_400;

pub fn routes() -> Routes {
    routes!("records", [mail_list, mail_servers, mail_add, mail_remove])
}

impl From<MailAccount> for MailAccountJson {
    fn from(mail_account: MailAccount) -> Self {
        let account = mail_account.account;
        Self {
            mail_account: account.address,
            imap: account.imap.url(Service::Imap),
            smtp: account.smtp.map(|smtp| smtp.url(Service::Smtp)),
            state: mail_account.state,
            last: mail_account.last_read_at.map(Time),
            mails: mail_account.mail_count,
        }
    }
}

/// The refusal of the setting with this name.
fn invalid_setting(name: &str) -> Failure {
    NodeRefusal::BadMailAccount {
        what: name.to_owned(),
    }
    .into()
}

/// Parses a setting if it was given, and refuses it by its name if `parse` returns `None`.
fn parse_optional<G, T>(
    name: &str,
    given: Option<G>,
    parse: impl FnOnce(G) -> Option<T>,
) -> Reply<Option<T>> {
    given
        .map(|given| parse(given).ok_or_else(|| invalid_setting(name)))
        .transpose()
}

/// The validated settings that [`FindMailServers`] and [`AddMailAccount`] have in common.
struct GivenSettings {
    address: String,
    imap: Option<Server>,
    smtp: Option<Server>,
    user: Option<String>,
}

impl GivenSettings {
    /// Validates the settings. It also refuses an IMAP server that accepts no passwords.
    fn parse(request: FindMailServers) -> Reply<Self> {
        let address = request.mail_account.trim().to_ascii_lowercase();
        if !allod_mail::is_address(&address) {
            return Err(invalid_setting("address"));
        }

        let imap = parse_optional("imap", request.imap, |url| {
            Server::parse(&url, Service::Imap)
        })?;
        if imap.as_ref().is_some_and(provider::needs_oauth) {
            return Err(NodeRefusal::MailNeedsOauth {
                mail_account: address,
            }
            .into());
        }

        let smtp = parse_optional("smtp", request.smtp, |url| {
            Server::parse(&url, Service::Smtp)
        })?;
        let user = parse_optional("user", request.user, |user| {
            allod_mail::is_user_name(&user).then_some(user)
        })?;
        Ok(Self {
            address,
            imap,
            smtp,
            user,
        })
    }

    /// Builds the account to connect. Without an IMAP server, the settings that are not given are
    /// those of the `existing` account.
    fn into_account(
        self,
        password: Password,
        ca: Option<String>,
        existing: Option<Account>,
    ) -> Reply<Account> {
        match (self.imap, existing) {
            (Some(imap), _) => Ok(Account {
                user: self.user.unwrap_or_else(|| self.address.clone()),
                address: self.address,
                password: Some(password),
                imap,
                smtp: self.smtp,
                ca,
            }),
            (None, Some(existing)) => Ok(Account {
                user: self.user.unwrap_or(existing.user),
                address: self.address,
                password: Some(password),
                imap: existing.imap,
                smtp: self.smtp.or(existing.smtp),
                ca: ca.or(existing.ca),
            }),
            (None, None) => Err(invalid_setting("imap")),
        }
    }
}

async fn mail_list(api: Api, _: ListMailAccounts) -> Reply<Items<MailAccountJson>> {
    Ok(Items::single_page(super::load_all(&api).await?))
}

/// Finds the servers of an address: those that are given, or else those of the connected mail
/// account, or else those of its provider.
async fn mail_servers(api: Api, request: FindMailServers) -> Reply<MailServersJson> {
    let given = GivenSettings::parse(request)?;
    let existing = super::find(&api, &given.address).await?;
    let is_connected = given.imap.is_none() && existing.is_some();

    let found = match (given.imap, existing) {
        (Some(imap), _) => Settings {
            imap,
            smtp: None,
            user: given.address.clone(),
            wants_app_password: false,
        },
        (None, Some(MailAccount { account, .. })) => Settings {
            wants_app_password: provider::wants_app_password(&account.imap),
            imap: account.imap,
            smtp: account.smtp,
            user: account.user,
        },
        (None, None) => discover_settings(&given.address).await?,
    };

    Ok(MailServersJson {
        mail_account: given.address,
        imap: found.imap.url(Service::Imap),
        smtp: given
            .smtp
            .or(found.smtp)
            .map(|smtp| smtp.url(Service::Smtp)),
        user: given.user.unwrap_or(found.user),
        app_password: found.wants_app_password,
        connected: is_connected,
    })
}

/// Looks up the settings of an address's provider. It refuses a provider that is unknown or that
/// accepts no passwords.
async fn discover_settings(address: &str) -> Reply<Settings> {
    let mail_account = address.to_owned();
    match discover_provider(address).await {
        Some(Provider::Known(settings)) => Ok(settings),
        Some(Provider::NeedsOauth) => Err(NodeRefusal::MailNeedsOauth { mail_account }.into()),
        None => Err(NodeRefusal::MailServersUnknown { mail_account }.into()),
    }
}

/// Connects a mail account, or changes one that is connected. Nothing is stored unless the logins
/// work.
async fn mail_add(api: Api, request: AddMailAccount) -> Reply<MailAccountJson> {
    let given = GivenSettings::parse(FindMailServers {
        mail_account: request.mail_account,
        imap: request.imap,
        smtp: request.smtp,
        user: request.user,
    })?;
    let password = Password::new(&request.password.into_zeroizing())
        .ok_or_else(|| invalid_setting("password"))?;
    let ca = parse_optional("ca", request.ca, validate_certificates)?;
    let interval = parse_optional("every", request.every_s, parse_interval)?;

    // A locked home is refused here, before the password leaves.
    let existing = super::find(&api, &given.address).await?;
    let default_interval = match &existing {
        Some(existing) if given.imap.is_none() => existing.interval,
        _ => DEFAULT_INTERVAL,
    };
    let interval = interval.unwrap_or(default_interval);
    let account = given.into_account(password, ca, existing.map(|existing| existing.account))?;
    check_logins(&account).await?;

    let address = account.address.clone();
    api.step(move |tx| Ok(upsert_mail_account(tx, account, interval)?))
        .await?;
    super::notify_change(&api);

    let saved = super::find(&api, &address)
        .await?
        .ok_or(NodeRefusal::TooManyMailAccounts {
            most: MAIL_ACCOUNTS_MAX as u64,
        })?;
    Ok(saved.into())
}

fn validate_certificates(pem: String) -> Option<String> {
    let is_valid =
        pem.len() <= MAIL_ACCOUNT_CA_MAX_BYTES && allod_mail::is_certificate_bundle(&pem);
    is_valid.then_some(pem)
}

fn parse_interval(seconds: u64) -> Option<Duration> {
    (1..=INTERVAL_MAX_SECONDS)
        .contains(&seconds)
        .then(|| Duration::from_secs(seconds))
}

/// Logs in to the IMAP server and out again, and likewise for the SMTP server if there is one.
async fn check_logins(account: &Account) -> Reply<()> {
    let imap = Imap::connect(account)
        .await
        .map_err(|error| server_failure(account, Service::Imap, error))?;
    imap.logout().await;

    if account.smtp.is_some() {
        let smtp = Smtp::connect(account)
            .await
            .map_err(|error| server_failure(account, Service::Smtp, error))?;
        smtp.quit().await;
    }
    Ok(())
}

/// Replaces the settings of the mail account with this address, or else adds one unless the row is
/// full.
fn upsert_mail_account(
    tx: &mut Tx<'_>,
    mut account: Account,
    interval: Duration,
) -> StoreResult<()> {
    let slot = password_slot(&account.address);
    let password = account.password.take();
    let mut row = MailAccounts::load(tx)?;
    row.revision += 1;
    let new = MailAccount {
        account,
        interval,
        state: MailAccountState::Reading,
        last_read_at: None,
        mail_count: 0,
        revision: row.revision,
    };

    let existing = row
        .all
        .iter_mut()
        .find(|old| old.account.address == new.account.address);
    if let Some(old) = existing {
        *old = MailAccount {
            last_read_at: old.last_read_at,
            mail_count: old.mail_count,
            ..new
        };
    } else if row.all.len() < MAIL_ACCOUNTS_MAX {
        row.all.push(new);
    } else {
        return Ok(());
    }

    row.save(tx);
    match password {
        Some(password) => slot.save_text(tx, password.expose()),
        None => Ok(()),
    }
}

async fn mail_remove(api: Api, request: RemoveMailAccount) -> Reply<Items<MailAccountJson>> {
    let address = super::require(&api, &request.mail_account)
        .await?
        .account
        .address;
    api.step(move |tx| {
        let mut row = MailAccounts::load(tx)?;
        row.all
            .retain(|mail_account| mail_account.account.address != address);
        row.save(tx);
        Ok(password_slot(&address).shred(tx)?)
    })
    .await?;

    super::notify_change(&api);
    mail_list(api, ListMailAccounts::new()).await
}
