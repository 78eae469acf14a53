//! The running node.

#[cfg(test)]
extern crate self as allod_core;

pub mod backup;
pub mod config;
pub mod daemon;
pub mod failure;
pub mod finance;
pub mod http_client;
pub mod index;
