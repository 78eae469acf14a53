//! Automatic backups to a folder that the person chose. The folder keeps each day's first and
//! last one.

mod contents;
mod folder;
pub mod routes;
pub mod schedule;

use std::time::Duration;

use allod_handlers::{relay_backup, server::Api};
use tokio::time::timeout;

use crate::HasNode;

/// How long a lock or a stop waits for the last backups. A disk or a relay that hangs must not keep
/// the keys in memory.
const CATCH_UP_WITHIN: Duration = Duration::from_secs(5);

/// Brings the backups in the folder and at the relays up to date, before the node locks or stops.
/// What fails here, or takes too long, is made up for once the node is unlocked again.
pub async fn catch_up(api: &Api) {
    if api.node().shard.is_some() || api.is_retired() {
        return;
    }

    // The work is never cut off, since it holds a lock while another thread writes to the folder.
    let saving = api.run_to_completion(|api| async move {
        let (saved, ()) = tokio::join!(schedule::catch_up(&api), relay_backup::catch_up(&api));
        saved
    });
    let _ = timeout(CATCH_UP_WITHIN, saving).await;
}
