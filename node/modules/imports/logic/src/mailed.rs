//! Records which imports came from a mail account. The person never started them, and can't repeat
//! them.
//!
//! They are known by their ids, since a file can have any name.

use std::collections::BTreeMap;

use allod_handlers::server::{Api, Reply, rows::SingletonRow};
use allod_protocol::model::codec::Coded;
use serde::{Deserialize, Serialize};

/// The label of an import that holds bills from mails.
pub const BILLS: &str = "bills";
/// The label of an import that holds the senders of mails.
pub const COMPANIES: &str = "companies";

/// The whole id of each such import, with [`BILLS`] or [`COMPANIES`].
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MailImports(pub BTreeMap<String, String>);

impl Coded for MailImports {}

impl SingletonRow for MailImports {
    const NAME: &'static str = "imports.mailed";
}

/// Remembers that the import with the id `import` came from a mail account. `what` is [`BILLS`] or
/// [`COMPANIES`]. It does nothing if `import` is `None`.
pub async fn record_import(api: &Api, import: Option<String>, what: &'static str) -> Reply<()> {
    api.change_row(move |mailed: &mut MailImports| {
        if let Some(id) = import {
            mailed.0.insert(id, what.to_owned());
        }
    })
    .await
    .map(drop)
}
