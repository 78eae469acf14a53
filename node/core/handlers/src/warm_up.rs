//! Prepares what a person's first screen needs.

use crate::{records::labels, server::Api};

/// Brings the index, and what modules derive from it, up to date ahead of its next use. A locked
/// node has none, and a company builds it only when it needs it.
pub async fn warm_up(api: Api) {
    if api.is_company() {
        return;
    }

    for warm_up in api.hooks(|logic| logic.warm_up) {
        warm_up(&api).await;
    }
    // A crash may have come between removing a record and removing the labels of its fields. Only
    // the index shows which labels are unused.
    let _ = labels::forget_unused(&api, None).await;
}
