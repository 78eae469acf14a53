//! A home from before packs, whose node is killed while it packs the records.

use std::{fs, time::Duration};

use allod_crypto::Vault;
use allod_harness::{
    Engine, Node, World, on_both_engines,
    raw_store::{self, rows},
    until,
};
use allod_protocol::{
    model::{
        codec::Coded,
        path::RecordPath,
        time::{Now, Timestamp},
        value::Value,
    },
    record::Counts,
    step::{
        table::{Key, Table},
        tx::Tx,
    },
};
use serde::{Deserialize, Serialize};

on_both_engines![an_older_home_keeps_every_record_through_kills_while_it_is_packed];

const RECORDS: u64 = 3_000;

/// A record as format 1 stored it. A field has a name, 0 for a value that follows, a version, a time and a source.
#[derive(Serialize, Deserialize)]
struct OlderRow {
    path: RecordPath,
    last_version: u64,
    fields: Vec<(String, u8, Value, u64, Timestamp, String)>,
}

impl Coded for OlderRow {}

fn fill_as_format_1(node: &Node, engine: Engine) {
    let vault = Vault::read(&fs::read(node.home.join("vault")).unwrap()).unwrap().unlock_open().unwrap();
    let (mut store, mut rng) = (raw_store::open(node, engine), allod_platform::rng());
    let wall = Timestamp::from_millis(1_700_000_000_000);
    let mut tx = Tx::new(&*store, &vault, &mut rng, Now { wall, running: Duration::ZERO });
    for number in 0..RECORDS {
        let path: RecordPath = format!("note/{number}").parse().unwrap();
        let key = Key::record(tx.kind_tag(&path.kind), tx.record_tag(&path));
        let fields = vec![("text".into(), 0, Value::text(format!("note {number}")), 1, wall, "typed".into())];
        tx.put(&key, &OlderRow { path, last_version: 1, fields });
    }
    tx.put(&Key::meta("counts"), &Counts { records: RECORDS, fields: RECORDS });
    let (batch, _) = tx.finish();
    store.commit(&batch).unwrap();
    let settings = node.home.join("config.toml");
    fs::write(&settings, fs::read_to_string(&settings).unwrap().replace("format = 2", "format = 1")).unwrap();
}

fn an_older_home_keeps_every_record_through_kills_while_it_is_packed(engine: Engine) {
    let world = World::new(engine);
    let mut alice = world.person("alice");
    alice.stop();
    fill_as_format_1(&alice, engine);
    let mut lives = 0;
    until("all records are packed", 120, || {
        alice.start();
        assert_eq!(alice.get(&format!("note/{lives}/text")), format!("note {lives}"));
        alice.does(&format!("set note/{lives}/text=changed"));
        alice.kill();
        lives += 1;
        rows(&alice, engine, Table::Records) == 0
    });
    assert!(fs::read_to_string(alice.home.join("config.toml")).unwrap().contains("format = 2"));
    alice.start();
    (0..lives).for_each(|number| assert_eq!(alice.get(&format!("note/{number}/text")), "changed"));
    assert_eq!(alice.does("status")["records"], RECORDS);
    // This counts the records in the packs.
    assert_eq!(alice.does("log --verify")["ok"], true);
}
