//! The command `mail`, and the reading of the connected mailboxes.

pub mod commands;
pub mod routes;

use crate::cli::notes::Notes;

super::commands! {
    Mail(commands::MailArgs) => commands::mail,
        Notes::items::<super::mailboxes::routes::MailboxJson>().example("allod mail add ana@post.example");
}
