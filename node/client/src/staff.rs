//! What the port for employees and the page behind it tell each other about a request.

use std::net::IpAddr;

/// The extension of a request that says where it came from.
#[derive(Clone, Copy)]
pub struct CallerAddress(pub IpAddr);

/// The extension of a response to somebody who is signed in. Strangers can't take the place of that connection.
#[derive(Clone, Copy)]
pub struct Admitted;
