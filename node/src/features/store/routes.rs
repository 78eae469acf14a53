//! The commands of the store work on a stopped home, so they have no routes.

use crate::api::Routes;

pub fn routes() -> Routes {
    Routes::default()
}
