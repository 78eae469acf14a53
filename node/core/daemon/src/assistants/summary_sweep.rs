//! Removes the summaries of payments that no assistant needs any more.

use allod_handlers::server::Api;
use allod_protocol::sharing::summary::RenewSummaries;

/// Held from writing a summary until the ask that covers it exists, so that `remove_unused` does
/// not delete the summary in between.
#[derive(Default)]
pub struct SweepLock(pub tokio::sync::Mutex<()>);

/// Removes the summaries that are neither asked for nor lent.
pub async fn remove_unused(api: Api) {
    let lock = api.state::<SweepLock>();
    let _guard = lock.0.lock().await;
    // This fails while the node is locked or the disk is full, and the next sweep makes up for it.
    let _ = api.run(RenewSummaries(Vec::new())).await;
}
