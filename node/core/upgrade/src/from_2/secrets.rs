//! Moves the secrets that open something outside Allod into a table of their own, which backups
//! leave out.

use allod_protocol::step::store::StoreResult;
use serde::Serialize;

use super::layouts::{Duration, NamedBy, RelayAccess};
use crate::{
    fields::{Case, Id, NewRow, OldRow, Opaque, Time, unreadable},
    rows::Rows,
};

/// What a secret is for: its case, and its word in the row's key.
type Purpose = (Case, &'static str);

const MIRROR: Purpose = (0, "mirror");
const MIRROR_SETTING: Purpose = (1, "mirror_setting");
const PROXY: Purpose = (2, "proxy");
const MAIL: Purpose = (3, "mail");
const WEBHOOK: Purpose = (4, "webhook");

/// A proxy in format 8.
#[derive(Serialize)]
pub(super) struct Proxy {
    address: String,
    login_version: Option<u64>,
}

/// A relay's URL, its proxy, and the categories and areas that a company sells there.
type Relay<'a, Proxy = &'a str> = (&'a str, Option<Proxy>, Vec<Case>, Vec<&'a str>);

pub(super) fn convert(rows: &mut Rows<'_>) -> StoreResult<()> {
    rows.convert_each(b";", |rows, key, old| {
        let mut old = old.fields();
        let mut new = NewRow::new();
        new.copy(old.pass::<Opaque>()?);
        new.put(without_logins(rows, key, old.read()?));
        new.copy(old.rest());
        Ok(new)
    })?;
    convert_mail_accounts(rows)?;
    // This comes last, since the present login of a relay wins over one in an older copy.
    convert_relays(rows)
}

/// Converts a company's systems and its mirror.
pub(super) fn convert_back_office(rows: &mut Rows<'_>) -> StoreResult<()> {
    rows.convert_each(b"^", |rows, key, old| {
        let (name, system, webhook) = split_system(old)?;
        if let Some(webhook) = webhook {
            rows.shred(key);
            save(rows, WEBHOOK, name, Some(&webhook.into_bytes()));
        }
        Ok(system)
    })?;
    convert_mirror(rows)
}

/// Fills the slot of a secret. One without content is asked for, as after a restore.
fn save(rows: &mut Rows<'_>, (case, word): Purpose, name: &str, content: Option<&[u8]>) {
    let tag = rows.tag("outside-secret", format!("{word}/{name}").as_bytes());
    rows.put(
        &[&[0xa8], tag.as_slice()].concat(),
        NewRow::of((case, name, content)),
    );
}

fn split_login(url: &str) -> Proxy {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let host = rest.rsplit_once('@').map(|(_, host)| host);
    Proxy {
        address: host.map_or(url.to_owned(), |host| format!("{scheme}://{host}")),
        login_version: host.map(|_| 0),
    }
}

/// Takes the login out of the proxy of a relay, which the row with this key holds.
pub(super) fn without_login(rows: &mut Rows<'_>, key: &[u8], relay: &str, url: &str) -> Proxy {
    let proxy = split_login(url);
    if proxy.login_version.is_some() {
        rows.shred(key);
        save(rows, PROXY, relay, Some(url.as_bytes()));
    }
    proxy
}

/// Like [`without_login`], for each of these relays.
pub(super) fn without_logins<'a>(
    rows: &mut Rows<'_>,
    key: &[u8],
    relays: Vec<RelayAccess<'a>>,
) -> Vec<RelayAccess<'a, Proxy>> {
    let convert = |(relay, named_by): RelayAccess<'a>| match named_by {
        NamedBy::Us(url) => {
            let proxy = url.map(|url| without_login(rows, key, relay, url));
            (relay, NamedBy::Us(proxy))
        }
        NamedBy::Others => (relay, NamedBy::Others),
    };
    relays.into_iter().map(convert).collect()
}

fn convert_relays(rows: &mut Rows<'_>) -> StoreResult<()> {
    let key = b"M\0markets";
    let Some(old) = rows.get(key)? else {
        return Ok(());
    };

    let mut relays: Vec<Relay<'_, Proxy>> = Vec::new();
    for (relay, url, sells, areas) in old.read::<Vec<Relay<'_>>>()? {
        let proxy = url.map(|url| without_login(rows, key, relay, url));
        relays.push((relay, proxy, sells, areas));
    }
    rows.delete(key);
    rows.put(b"M\0relays", NewRow::of(relays));
    Ok(())
}

/// Splits a system's row into its name, its new row, and its webhook with all its secrets.
fn split_system(old: &OldRow) -> StoreResult<(&str, NewRow, Option<NewRow>)> {
    let mut old = old.fields();
    let (name, since, answers_rights): (&str, Time, bool) = old.read()?;
    let webhook: Option<[&str; 2]> = old.read()?;
    let progress: (u64, Vec<Id>) = old.read()?;
    let former_secrets: Vec<(&str, Time)> = old.read()?;
    old.finish()?;

    let system = NewRow::of((name, since, answers_rights, progress));
    let webhook = webhook.map(|webhook| NewRow::of((name, webhook, former_secrets)));
    Ok((name, system, webhook))
}

fn convert_mirror(rows: &mut Rows<'_>) -> StoreResult<()> {
    // A restored mirror waited for approval, and now waits for its URL.
    let is_unreviewed = match rows.get(b"M\0unreviewed")? {
        Some(row) => row.fields().read::<(bool, Vec<Id>, bool)>()?.2,
        None => false,
    };
    let keeps_url = !is_unreviewed && !rows.is_of_backup;

    rows.for_each(b")", &mut |rows, key, old| {
        rows.shred(key);
        let is_setting = key.len() > 17;
        if is_setting {
            rows.delete(key);
            if keeps_url {
                let setting = mirror_setting(rows, old)?.into_bytes();
                save(rows, MIRROR_SETTING, "", Some(&setting));
            }
            return Ok(());
        }

        let mut old = old.fields();
        let url: &str = old.read()?;
        let mut new = NewRow::of(name_database(rows, url)?);
        new.copy(old.rest());
        rows.put(key, new);
        save(rows, MIRROR, "", keeps_url.then_some(url.as_bytes()));
        Ok(())
    })
}

/// The mirror's setting as shards share it.
fn mirror_setting(rows: &Rows<'_>, old: &OldRow) -> StoreResult<NewRow> {
    let (url, old_copies_are_gone, at): (Option<&str>, bool, Time) = old.read()?;
    let database = url.map(|url| name_database(rows, url)).transpose()?;
    let slot = url.map(|url| Some(url.as_bytes()));
    Ok(NewRow::of((database, slot, old_copies_are_gone, at)))
}

fn name_database(rows: &Rows<'_>, url: &str) -> StoreResult<(String, [u8; 32])> {
    let name = (rows.name_database)(url).ok_or_else(unreadable)?;
    Ok((name.location, name.selection_hash))
}

fn convert_mail_accounts(rows: &mut Rows<'_>) -> StoreResult<()> {
    type Server<'a> = (&'a str, u16, Case);

    let key = b"M\0mailboxes";
    let Some(old) = rows.get(key)? else {
        return Ok(());
    };

    let mut old = old.fields();
    let count: u64 = old.read()?;
    let mut new = NewRow::of(count);
    for _ in 0..count {
        let [address, user, password]: [&str; 3] = old.read()?;
        save(rows, MAIL, address, Some(password.as_bytes()));
        new.put([address, user]);
        new.copy(old.pass::<(Server<'_>, Option<Server<'_>>, Option<&str>)>()?);
        new.copy(old.pass::<(Duration, Case, Option<Time>, [u64; 2])>()?);
    }
    new.copy(old.rest());

    rows.shred(key);
    rows.delete(key);
    rows.put(b"M\0mail_accounts", new);
    Ok(())
}
