//! Tests of a home of format 1 while it is packed.

use std::collections::BTreeSet;

use super::*;
use crate::{
    engine::fixtures::Ours,
    model::{path::FieldName, value::Value},
    operations::view,
    peer::relationship::Side,
    record,
    step::{
        command::{self, ExportedRecord, Identity, ImportItem, ImportPage, Page, PeerState},
        event::Event,
        store::StoreFault,
        tx::packs::Loose,
    },
};

const RECORDS: u64 = 600;

/// Imports the same records each time, under names that only their identities connect. Returns how many were new.
fn import(ours: &mut Ours, name: &str) -> u64 {
    let item = |number| {
        let fields = ["text", "title"].map(|name| (FieldName::known(name), Value::text(format!("{name} {number}."))));
        let item = ImportItem::new(format!("note/{name}{number}").parse().unwrap(), fields.into());
        ImportItem { identity: Identity { given: Some(format!("id:{number}")), likely: Vec::new() }, ..item }
    };
    let page = ImportPage { items: (0..RECORDS).map(item).collect(), source: "file".into(), ..ImportPage::default() };
    ours.does(command::Import { page }).unwrap().unwrap().counts.new
}

fn loosen<T: Packed>(tx: &mut Tx<'_>) {
    for (key, row) in tx.scan_packed::<T>(&Key::table(T::LOOSE), None, usize::MAX).unwrap() {
        tx.put(&key, &Loose(row));
    }
    tx.delete_all(&Key::table(T::PACKS)).unwrap();
}

/// A home that has just been opened with all its rows loose, and its records.
fn older() -> (Ours, Vec<ExportedRecord>) {
    let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
    assert_eq!(import(&mut ours, "n"), RECORDS);
    let records = exported(&mut ours);
    ours.begins_again_with(|tx| {
        loosen::<RecordRow>(tx);
        loosen::<IdentityRow>(tx);
    });
    assert_eq!(loose(&mut ours), 2 * RECORDS);
    (ours, records)
}

fn exported(ours: &mut Ours) -> Vec<ExportedRecord> {
    ours.sees(|tx| record::export(tx, None, &Page { limit: usize::MAX, after: None }).unwrap().items)
}

fn loose(ours: &mut Ours) -> u64 {
    let rows = |tx: &Tx<'_>, table| tx.scan_raw(&Key::table(table), None, usize::MAX).unwrap().len() as u64;
    ours.sees(|tx| rows(tx, Table::Records) + rows(tx, Table::Identities))
}

fn finishes_jobs(ours: &mut Ours) {
    for _ in 0..30 {
        ours.works();
    }
    assert_eq!(ours.sees(|tx| Job::next(tx, None).unwrap()), None);
}

#[test]
fn an_older_home_is_whole_after_a_kill_behind_any_step_of_its_packing() {
    let (mut ours, records) = older();
    let mut seen = BTreeSet::new();
    for steps in 1.. {
        // Each life is a step longer, so the kill also meets the steps that move nothing.
        for _ in 0..steps {
            assert_eq!(exported(&mut ours), records);
            assert_eq!(import(&mut ours, "renamed"), 0, "an identity is lost");
            seen.insert(loose(&mut ours));
            ours.works();
        }
        ours.starts_again();
        if loose(&mut ours) == 0 {
            break;
        }
        assert!(steps < 9, "it does not end");
    }
    finishes_jobs(&mut ours);
    assert!(seen.len() > 3, "{seen:?}");
    assert_eq!((exported(&mut ours), import(&mut ours, "renamed")), (records, 0));
    assert!(ours.does(view::Verify { peer: None }).unwrap().unwrap().ok);
}

#[test]
fn what_is_removed_while_a_home_is_packed_stays_away_and_its_old_rows_no_longer_open() {
    let (mut ours, mut records) = older();
    let old = ours.sees(|tx| tx.scan_raw(&Key::table(Table::Records), None, usize::MAX).unwrap());
    ours.works();
    // The first is packed by now, and the last is still loose.
    for gone in [records.remove(0), records.pop().unwrap()] {
        ours.does(command::Remove { path: gone.record.to_string().parse().unwrap() }).unwrap();
    }
    finishes_jobs(&mut ours);
    assert_eq!((exported(&mut ours), loose(&mut ours)), (records, 0));
    let opens = |place: usize, ours: &mut Ours| ours.sees(|tx| tx.reseal(&old[place].0, &old[place].1).is_ok());
    assert_eq!([0, old.len() / 2, old.len() - 1].map(|place| opens(place, &mut ours)), [false, true, false]);
}

#[test]
fn a_damaged_row_stays_damage_and_does_not_keep_the_others_from_being_packed() {
    let (mut ours, records) = older();
    ours.begins_again_with(|tx| tx.put_raw(&record::key_of(tx, &records[9].record).0, vec![0; 300]));
    finishes_jobs(&mut ours);
    assert_eq!(loose(&mut ours), 1);
    assert!(matches!(ours.sees(|tx| record::row_of(tx, &records[9].record)), Err(StoreFault::Damaged { .. })));
}

#[test]
fn packing_waits_for_the_next_start_if_the_disk_is_nearly_full() {
    let (mut ours, records) = older();
    ours.takes(Event::Room { is_short: true });
    finishes_jobs(&mut ours);
    assert_eq!((exported(&mut ours), loose(&mut ours)), (records, 2 * RECORDS));
    ours.starts_again();
    finishes_jobs(&mut ours);
    assert_eq!(loose(&mut ours), 0);
}
