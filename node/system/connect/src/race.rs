//! Runs attempts one after another, without waiting for a slow one to fail (RFC 8305, section 5).

use std::time::Duration;

use futures::{StreamExt, stream::FuturesUnordered};
use tokio::time::sleep;

/// Returns the first success, and drops the other attempts. Each attempt begins when an earlier one
/// fails, or `delay` after the previous one began.
pub async fn race<T>(attempts: Vec<impl Future<Output = Option<T>>>, delay: Duration) -> Option<T> {
    let mut waiting = attempts.into_iter();
    let mut running = FuturesUnordered::new();

    loop {
        running.extend(waiting.next());
        let has_more = waiting.len() > 0;
        tokio::select! {
            ended = running.next() => {
                if let Some(value) = ended? {
                    return Some(value);
                }
            }
            () = sleep(delay), if has_more => {}
        }
    }
}
