//! The employee who has signed in at a company's port for them.

use std::sync::Mutex;

use allod_protocol::sharing::staff::Role;
use maud::Markup;

/// The address of the form that ends an employee's session.
pub const SIGN_OUT: &str = "/sign-out";

/// One session. A request has it among its extensions, in an `Arc`, once its login was checked.
pub struct Employee {
    /// The id of the login.
    pub login: String,
    pub name: String,
    pub role: Role,
    /// The token that each form must carry.
    pub token: String,
    /// The status message for the next screen.
    pub said: Mutex<Option<Markup>>,
}
