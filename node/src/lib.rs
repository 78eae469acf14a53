//! The node: the only part of Allod that touches the world.

pub mod api;
pub mod backup;
pub mod books;
mod cli;
pub mod client;
pub mod config;
pub mod control;
pub mod daemon;
pub mod demo;
pub mod desktop;
pub mod export;
pub mod failure;
pub mod import;
pub mod index;
pub mod json;
pub mod lang;
pub mod letter;
pub mod messages;
pub mod network;
mod nouns;
pub mod page;
pub mod payee;
pub mod program;
pub mod qr;
pub mod run;
pub mod sandbox;
mod screens;
pub mod store;
pub mod time_text;
pub mod typed;
pub mod web;

pub use nouns::agents::mcp::serve as serve_mcp;
