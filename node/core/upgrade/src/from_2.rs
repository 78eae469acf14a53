//! The step from format 2 to format 8.
//!
//! Two programs wrote format 2. The earlier one had no live keys, and the later one converted such
//! rows only as it met them, so both forms occur side by side. A table is named by its byte here,
//! as it was then.

mod addresses;
mod codes;
mod layouts;
mod quote_requests;
mod relationships;
mod secrets;
mod singletons;

use allod_crypto::Vault;
use allod_protocol::{model::target::IS_PHONE_BUILD, step::store::StoreResult};

use crate::{
    Format, Step, UpgradeError,
    fields::{Case, Id, NewRow, unreadable},
    rows::Rows,
};

pub(crate) const STEP: Step = Step {
    from: Format {
        home: 2,
        backup: 5,
        phone: 1,
        postgres: 1,
        relay: 1,
    },
    rows: convert_home,
    settings: convert_settings,
    relay_sql: include_str!("from_2/relay.sql"),
};

fn convert_home(rows: &mut Rows<'_>) -> Result<(), UpgradeError> {
    // Records outside packs, logs by their ids, and gifts without their givers came before format 2.
    let has_unnoted_gifts =
        rows.get(b"M\0gifts")?.is_some() && rows.get(b"M\0gifts-era")?.is_none();
    if rows.has_any(b"R")? || rows.has_any(b"d")? || rows.has_any(b"l")? || has_unnoted_gifts {
        return Err(UpgradeError::Older);
    }

    relationships::convert(rows)?;
    addresses::convert(rows)?;
    quote_requests::convert(rows)?;
    secrets::convert(rows)?;
    singletons::convert(rows)?;
    let mut code_names = codes::CodeNames::new();
    if !IS_PHONE_BUILD {
        secrets::convert_back_office(rows)?;
        let code_ids = codes::convert_codes(rows, &mut code_names)?;
        singletons::convert_of_company(rows, &code_ids)?;
    }
    codes::convert_scans(rows, &code_names)?;
    convert_jobs(rows)?;
    // These held where a `once` loan's entries are, and who came by which code.
    rows.delete_where(b"n", |_| true)?;
    rows.delete_where(b"[", |_| true)?;

    if rows.is_of_backup {
        drop_what_no_backup_holds(rows)?;
    }
    convert_assistants(rows)
}

fn convert_jobs(rows: &mut Rows<'_>) -> StoreResult<()> {
    const PURGE: Case = 1;
    const PACK: Case = 8;
    const RESUME_GIFTS: Case = 9;

    rows.for_each(b"J", &mut |rows, key, old| {
        let mut fields = old.fields();
        let mut new = NewRow::new();
        match fields.read()? {
            PURGE => {
                new.put(PURGE);
                // The flag that followed said whether to confirm the purge, and always did.
                new.copy(fields.pass::<(Id, Id, Vec<u16>)>()?);
            }
            PACK => {
                rows.delete(key);
                return Ok(());
            }
            RESUME_GIFTS => {
                new.put(RESUME_GIFTS - 1);
                new.copy(fields.rest());
            }
            _ => return Ok(()),
        }
        rows.put(key, new);
        Ok(())
    })
}

/// The earlier program's backups held lent values and live keys. A value may have been taken back
/// since, and a restore fetches the others again.
fn drop_what_no_backup_holds(rows: &mut Rows<'_>) -> StoreResult<()> {
    // Cells, their keys, waiting payloads, hint keys, invitations and posts.
    for table in *b"CF2hv{" {
        rows.delete_where(&[table], |_| true)?;
    }
    rows.delete_where(b"L", |key| key.ends_with(&[2]))?;
    // The counter's mailboxes stay, since recalls arrive there.
    rows.delete_where(b";", |key| key[1..] != [0; 16] && key[1..] != [0xff; 16])
}

/// Each assistant is a home within the person's, under a vault of its own.
fn convert_assistants(rows: &mut Rows<'_>) -> Result<(), UpgradeError> {
    let mut homes = Vec::new();
    rows.for_each(b"@", &mut |rows, key, agent| {
        let (_name, _company, _peer, prefix): (&str, Option<&str>, Id, Id) = agent.read()?;
        let stored = rows
            .get(&[b"$", &key[1..]].concat())?
            .ok_or_else(unreadable)?;
        let locked = Vault::read(stored.read()?).map_err(|_| unreadable())?;
        let vault = locked.unlock_unprotected().map_err(|_| unreadable())?;
        homes.push(([b"#", prefix.as_slice()].concat(), vault));
        Ok(())
    })?;

    for (namespace, vault) in homes {
        rows.within(namespace, &vault, convert_home)?;
    }
    Ok(())
}

fn convert_settings(text: &str) -> String {
    let mut converted = String::new();
    for line in text.split_inclusive('\n') {
        let (name, value) = line.split_once('=').unwrap_or_default();
        converted += &match name.trim_start_matches('\u{feff}').trim() {
            "format" => format!("{name}={}", value.replacen('2', "8", 1)),
            "kind" => line.replacen("vendor", "company", 1),
            "reached_by_market_ms" => line.replacen("market", "relay", 1),
            _ => line.replace(r#"# "person" or "vendor""#, r#"# "person" or "company""#),
        };
    }
    converted
}
