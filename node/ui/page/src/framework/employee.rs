//! The employee who has signed in at a company's port for employees.

use std::sync::Mutex;

use allod_protocol::back_office::staff::Role;
use maud::Html;

use super::{host::Visit, locked};

/// The address of the form that ends an employee's session.
pub const SIGN_OUT_PATH: &str = "/sign-out";

/// The employee of one session. Once a request's login is checked, the request has this among its
/// extensions, in an `Arc`.
pub struct Employee {
    /// The id of the login.
    pub login: String,
    pub name: String,
    pub role: Role,
    /// Whether the session is that of the counter's tablet, which does not end for being idle.
    pub is_at_counter: bool,
    /// The token that each form must carry.
    pub token: String,
    /// The status message for the next screen.
    pub flash: Mutex<Option<Html>>,
}

impl Employee {
    /// Describes the session for one request. Unless that is a refresh, it takes the status
    /// message.
    pub(super) fn record_visit(&self, is_refresh: bool) -> Visit {
        let message = if is_refresh {
            None
        } else {
            locked(&self.flash).take()
        };
        Visit {
            token: self.token.clone(),
            flash: message,
            needs_passphrase: false,
        }
    }
}
