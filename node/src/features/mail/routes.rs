//! Routes that read the mailboxes.

use crate::api::Routes;

pub fn routes() -> Routes {
    Routes::new()
}
