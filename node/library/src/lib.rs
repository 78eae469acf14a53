//! A node of Allod inside your program. It keeps encrypted records, lends single fields of them to
//! other nodes, and takes them back.
//!
//! [`Node::builder`] starts a node in a data folder. [`Node::client`] calls it with the operations
//! of [`api`], which are the same that the program `allod` serves on its socket.
//!
//! # Example
//!
//! Ana pairs with a shop, lends it one field of her bike, and takes it back:
//!
#![doc = concat!("```no_run\n", include_str!("../examples/lend.rs"), "```")]
//!
//! # In your `Cargo.toml`
//!
//! ```toml
//! [dependencies]
//! allod = { path = "PATH/TO/allod/node/library" }
//! tokio = { version = "1", features = ["macros", "rt-multi-thread"] }
//! tempfile = "3" # Only the example needs it.
//!
//! # Without these lines, a debug build takes many seconds to check a passphrase.
//! [profile.dev.package]
//! allod-crypto.opt-level = 2
//! argon2.opt-level = 2
//! blake2.opt-level = 2
//! ```
//!
//! # Records of your own kind
//!
//! A field has the path `KIND/ID/FIELD`, such as `bike/red/frame_cm`. A kind needs no setup: the
//! first write creates it. A loan names its fields by their paths, and `bike/*/frame_cm` is that
//! field of every bike. The holder of such a column sees other ids than yours. A number with a
//! fraction is read back as a string, so that no digit is lost.
//!
//! Each loan has a purpose from a fixed list, such as `service`, `delivery`, `payment`, `support`,
//! `order`, `identity`, `advertising` or `research`. [`Purpose::all`](api::Purpose::all) has them
//! all, and the refusal of another word names the nearest.
//!
//! # Operations
//!
//! | to | call |
//! |---|---|
//! | pair | [`Invite`], [`AcceptInvitation`], [`ShowPairing`], [`ConfirmPairing`] |
//! | see the peers and the node | [`ListPeers`], [`ShowStatus`] |
//! | write and remove | [`SetFields`], [`RemovePath`] |
//! | read your own fields, or with `from` a peer's | [`ReadFields`], [`ListRecords`] |
//! | lend and take back | [`Lend`], [`ListGrants`], [`RevokeGrant`], [`RevokePeer`] |
//! | ask for a loan, and answer | [`SendAsk`], [`ListAsks`], [`AnswerAsk`], [`DeclineAsk`] |
//! | follow what happens | [`Client::watch`] |
//! | back up | [`Client::download`] with [`DownloadBackup`] |
//!
//! [`api`] also has operations that only the program `allod` serves: those of its page, imports,
//! assistants, the household and the market, and the OpenAPI documents. This node refuses them
//! with the code `not_found`.
//!
//! Every failure is a [`ClientError`]. Its text says what happened, and [`ClientError::code`] is
//! what a program matches on.
//!
//! # Your process stays yours
//!
//! A node sets no signal handler, logger, umask or resource limit, never exits, and starts no other
//! process. It logs through `tracing`, and never a value. Unlike the program `allod`, it does not
//! turn off core dumps, so a dump of your process would hold its keys. It wraps your panic hook
//! once, to keep a damaged store from printing its rows, and passes all other panics on to it.
//!
//! This crate turns on the features `arbitrary_precision` and `preserve_order` of `serde_json`,
//! which cargo then applies to your own use of it.
//!
//! [`AcceptInvitation`]: api::AcceptInvitation
//! [`AnswerAsk`]: api::AnswerAsk
//! [`ConfirmPairing`]: api::ConfirmPairing
//! [`DeclineAsk`]: api::DeclineAsk
//! [`DownloadBackup`]: api::DownloadBackup
//! [`Invite`]: api::Invite
//! [`Lend`]: api::Lend
//! [`ListAsks`]: api::ListAsks
//! [`ListGrants`]: api::ListGrants
//! [`ListPeers`]: api::ListPeers
//! [`ListRecords`]: api::ListRecords
//! [`ReadFields`]: api::ReadFields
//! [`RemovePath`]: api::RemovePath
//! [`RevokeGrant`]: api::RevokeGrant
//! [`RevokePeer`]: api::RevokePeer
//! [`SendAsk`]: api::SendAsk
//! [`SetFields`]: api::SetFields
//! [`ShowPairing`]: api::ShowPairing
//! [`ShowStatus`]: api::ShowStatus

#[macro_use]
extern crate allod_handlers;

pub mod api;
mod builder;
mod node;
#[doc(hidden)]
pub mod runtime;

pub use allod_client::{Client, ClientError, Download, Event, Events};

pub use self::{builder::NodeBuilder, node::Node};
