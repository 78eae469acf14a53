//! Reports the limits that others have made this node reach, in `doctor` and on Today.

pub mod page;
pub mod routes;
