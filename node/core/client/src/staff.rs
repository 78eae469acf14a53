//! The extensions that the port for employees and the page behind it attach to requests and
//! responses.

use std::{net::IpAddr, sync::Arc};

/// The extension of a request that says where it came from.
#[derive(Clone, Copy)]
pub struct CallerAddress(pub IpAddr);

/// The extension of a request by which the page tells the port how far the request has come.
#[derive(Clone)]
pub struct Progress(pub Arc<dyn Fn(Stage) + Send + Sync>);

/// How far a request has come.
#[derive(Clone, Copy)]
pub enum Stage {
    /// All of it has arrived. Slow requests can't take the place of its connection.
    Complete,
    /// It is from somebody who is signed in. Strangers can't take the place of its connection.
    Admitted,
}
