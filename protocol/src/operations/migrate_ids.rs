//! Moves the logs and grants of an older home from their plain ids to [`crate::model::id::Scoped`] keys.
//!
//! This happens once, in the step that opens the home, so that no other step ever sees both layouts.

use crate::{
    peer::{case::Case, relationship::PeerRef},
    sharing::{ask::Ask, grant::Grant},
    step::{
        job::Job,
        short_id::ShownRow,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

const OF_A_LOG: [Table; 3] = [Table::Entries, Table::EntryKeys, Table::ForkProofs];
const OF_A_GRANT: [Table; 2] = [Table::FieldKeys, Table::Cells];

pub(crate) fn older_home(tx: &mut Tx<'_>) -> StoreResult<()> {
    let logs = tx.scan_all::<PeerRef>(&Key::table(Table::LogIds))?;
    if logs.is_empty() {
        return Ok(());
    }
    for (key, PeerRef(relationship)) in logs {
        let log = key.sixteen(0);
        move_rows(tx, &OF_A_LOG, &log, relationship.scope(log).as_bytes())?;
        tx.delete(&key);
    }
    let mut jobs = tx.scan_all::<Job>(&Key::table(Table::Jobs))?;
    for grant in Grant::all(tx)? {
        move_rows(tx, &OF_A_GRANT, grant.id.as_bytes(), grant.scoped().as_bytes())?;
        for (key, job) in &mut jobs {
            if let Job::DropOlder { grant: named, .. } = job
                && named.as_bytes() == grant.id.as_bytes()
            {
                *named = grant.scoped();
                tx.put(key, job);
            }
        }
        tx.put(&Key::grant_id(grant.id), &ShownRow { relationship: grant.relationship, id: grant.id.into() });
        Grant { shown: grant.id, ..grant }.save(tx);
    }
    for ask in Ask::all(tx)? {
        tx.put(&Key::ask_id(ask.id), &ShownRow { relationship: ask.relationship, id: ask.id.into() });
        Ask { shown: ask.id, ..ask }.save(tx);
    }
    Ok(())
}

pub(crate) fn move_rows(tx: &mut Tx<'_>, tables: &[Table], from: &[u8; 16], to: &[u8; 16]) -> StoreResult<()> {
    for table in tables {
        for (key, stored) in tx.scan_raw(&Key::table(*table).and(from), None, usize::MAX)? {
            let mut moved = key.as_bytes().to_vec();
            moved[1..=to.len()].copy_from_slice(to);
            tx.rename(&key, &Key::from_stored(moved), stored)?;
        }
    }
    Ok(())
}
