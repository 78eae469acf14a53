//! Brings a data folder of an earlier format into the current one.

use std::path::Path;

use allod_crypto::Vault;
use allod_platform::rng;
use allod_protocol::step::store::{Store, StoreFault};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_store::postgres::DatabaseTarget;
use allod_upgrade::Context;

use crate::{clock::Clock, config::Settings, disk_reserve::DiskReserve};

/// Converts the rows in one commit, and then the settings. It can be repeated after an interruption,
/// and does nothing in a folder of the current format.
///
/// # Errors
/// If a row can't be read in its format, or the store or a file can't be written.
pub fn upgrade_folder(home: &Path, store: &mut dyn Store, vault: &Vault) -> Result<(), Failure> {
    let upgrade = Settings::load(home)?.upgrade();
    let mut context = Context {
        vault,
        rng: &mut rng(),
        now: Clock::start().now(),
        name_database: DatabaseTarget::name_of,
    };
    let writes = upgrade.rows(store, &mut context)?;

    // Taking back must work on a full disk, and needs the upgrade first.
    let _released = DiskReserve::for_home(home).release(writes.size_bytes() as u64);
    if !writes.is_empty() {
        store.commit(&writes).map_err(|fault| match fault {
            StoreFault::Full => NodeRefusal::NoRoomToStart {}.into(),
            other => Failure::from(other),
        })?;
        tracing::info!("the data of an earlier version was upgraded");
    }
    Settings::save_upgraded(home)
}
