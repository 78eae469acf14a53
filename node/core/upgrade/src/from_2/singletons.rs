//! Converts the rows that have a fixed name.

use std::collections::BTreeSet;

use allod_protocol::step::store::StoreResult;

use super::codes::CodeIds;
use crate::{
    fields::{Id, NewRow, OldRow, Opaque, Time},
    report::Loss,
    rows::Rows,
};

const RENAMED: [(&str, &str); 7] = [
    ("removed markets", "removed relays"),
    ("accepted-markets", "accepted-relays"),
    ("market-backup/plan", "relay-backup/plan"),
    ("market-backup/renewed", "relay-backup/renewed"),
    ("market-backup/revision", "relay-backup/revision"),
    ("boxes-a-day", "mailboxes-a-day"),
    ("wishes.switches", "quote_requests.switches"),
];

fn key(name: &str) -> Vec<u8> {
    [b"M\0", name.as_bytes()].concat()
}

pub(super) fn convert(rows: &mut Rows<'_>) -> StoreResult<()> {
    // This comes first, so that the later program's plan replaces it.
    if let Some(old) = rows.get(&key("market-backup"))? {
        rows.delete(&key("market-backup"));
        rows.put(&key("relay-backup/plan"), convert_backup_choice(&old)?);
    }
    for (from, to) in RENAMED {
        rows.rename(&key(from), &key(to))?;
    }
    rows.delete(&key("gifts-era"));
    convert_confirmed_senders(rows)
}

/// Converts the rows that only a company has.
pub(super) fn convert_of_company(rows: &mut Rows<'_>, code_ids: &CodeIds) -> StoreResult<()> {
    if let Some(old) = rows.get(&key("unreviewed"))? {
        let mut old = old.fields();
        let (systems, ids, _mirror): (bool, Vec<Id>, bool) = old.read()?;
        let ids = Vec::from_iter(ids.iter().map(|id| code_ids.get(id).unwrap_or(id)));
        let mut new = NewRow::of((systems, ids));
        new.copy(old.rest());
        rows.put(&key("unreviewed"), new);
    }
    if rows.get(&key("domain"))?.is_some() {
        rows.losses.push(Loss::DomainFile);
    }
    Ok(())
}

/// The earlier program kept one backup at one relay, without a version.
fn convert_backup_choice(old: &OldRow) -> StoreResult<NewRow> {
    type Marks = [Opaque; 2];
    type Choice<'a> = (
        Option<&'a str>,
        Option<(Time, Marks)>,
        Option<Marks>,
        Vec<&'a str>,
    );

    let (chosen, stored, _too_large, deleting): Choice<'_> = old.read()?;
    let stored_at = stored.map(|(at, _)| at);
    let since = stored_at.unwrap_or_default();
    let version = (since, 0_u64);

    let relays = BTreeSet::from_iter(deleting.into_iter().chain(chosen));
    let mut new = NewRow::of((chosen.as_slice(), since, relays.len() as u64));
    for relay in relays {
        // Marks of zeros match no home, so the next look uploads a new backup.
        let marks = ([0_u8; 32], [0_u64; 3]);
        let shortened: &[&str] = &[];
        let upload = stored_at.filter(|_| Some(relay) == chosen);
        let upload = upload.map(|at| (version, at, marks, shortened));
        let too_large = None::<()>;
        let is_tentative = false;
        new.put((relay, version, upload, too_large, is_tentative));
    }
    Ok(new)
}

/// The earlier program kept the senders of bills that she had confirmed under other keys.
fn convert_confirmed_senders(rows: &mut Rows<'_>) -> StoreResult<()> {
    let Some(old) = rows.get(&key("documents.said"))? else {
        return Ok(());
    };

    let mut old = old.fields();
    let mut confirmed: Vec<(String, String)> = old.read()?;
    for (sender, _) in &mut confirmed {
        if sender.starts_with("mail ") || sender.starts_with("shop ") {
            sender.insert_str(0, "accepted ");
        }
    }
    let mut new = NewRow::of(confirmed);
    new.copy(old.rest());
    rows.put(&key("documents.said"), new);
    Ok(())
}
