//! The fuzz target of the upgrade, which reads whatever rows a backup holds.

use std::time::Duration;

use allod_crypto::{Protection, Vault};
use allod_protocol::{
    model::time::{Now, Timestamp},
    step::{
        store::{Batch, Store},
        tx::seal_row,
    },
};
use allod_runtime::memory_store::MemoryStore;
use allod_sim::rng::TestRng;
use allod_upgrade::{Context, Upgrade};

/// Rows of format 2, each as the length of its key, its key, the length of its fields and those. An
/// upgrade either fails, or leaves nothing for a second one.
pub fn upgrade(mut bytes: &[u8]) {
    let rng = &mut TestRng::stream(1, "upgrade");
    let (vault, _) = Vault::create(Protection::None, rng);
    let mut batch = Batch::new();
    while let Some((key, fields)) = take_part(&mut bytes).zip(take_part(&mut bytes)) {
        if (2..=64).contains(&key.len()) {
            let plain = [&[1, 0], fields].concat();
            batch.put(key.to_vec(), seal_row(&vault, key, &plain, rng));
        }
    }
    let mut store = MemoryStore::new();
    store.commit(&batch).expect("memory does not fail");

    let upgrade = Upgrade::of_backup(5).expect("a step reads it");
    let mut context = Context {
        vault: &vault,
        rng,
        now: Now {
            wall: Timestamp::from_millis(0),
            running: Duration::ZERO,
        },
        name_database: |_| None,
    };
    if let Ok(writes) = upgrade.rows(&store, &mut context) {
        store.commit(&writes).expect("memory does not fail");
        assert_eq!(upgrade.rows(&store, &mut context), Ok(Batch::new()));
    }
}

fn take_part<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = *bytes.split_off_first()?;
    bytes.split_off(..usize::from(length))
}
