//! The command `mail`, and the reading of the connected mailboxes.

pub mod commands;
mod ledger;
pub mod page;
pub mod polling;
mod reading;
pub mod routes;
mod sync;

use allod_api::{Items, MailSyncedJson, MailboxJson};

use crate::cli::notes::Notes;

super::commands! {
    Mail(commands::MailArgs) => commands::mail,
        Notes::items::<MailboxJson>()
            .or::<Items<MailSyncedJson>>("sync")
            .example("allod mail add ana@post.example");
}
