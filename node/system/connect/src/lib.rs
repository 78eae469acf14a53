//! Opens TCP connections to peers, relays, websites and mail servers.
//!
//! A [`Connector`] tries every path that its [`Route`] allows: the system's proxy, and both IP
//! families as RFC 8305 says. If none works, a [`ConnectError`] says what was tried and whose side
//! failed, and [`failures`] remembers that for those who later explain a delay.
//!
//! A browser connects by itself, so WebAssembly gets only the routes, the error and [`failures`].

#[cfg(not(target_arch = "wasm32"))]
mod attempt;
#[cfg(not(target_arch = "wasm32"))]
mod connector;
#[cfg(not(target_arch = "wasm32"))]
mod direct;
mod error;
pub mod failures;
#[cfg(not(target_arch = "wasm32"))]
pub mod network;
#[cfg(not(target_arch = "wasm32"))]
mod proxy;
#[cfg(not(target_arch = "wasm32"))]
mod race;
mod route;
#[cfg(not(target_arch = "wasm32"))]
mod stream;
#[cfg(not(target_arch = "wasm32"))]
pub mod system_proxy;
#[cfg(test)]
mod tests;
#[cfg(not(target_arch = "wasm32"))]
mod tls;

#[cfg(not(target_arch = "wasm32"))]
pub use self::{
    connector::{Connector, look_up, probe_socks},
    proxy::Proxy,
    stream::Stream,
};
pub use self::{
    error::{Cause, ConnectError},
    route::{Reach, Route},
};
