//! Daily backups to a folder that the person chose.

pub mod commands;
mod folder;
pub mod page;
pub mod routes;
pub mod schedule;

use allod_api::BackupsJson;

use crate::cli::notes::Notes;

super::commands! {
    Backups(commands::BackupsArgs) => commands::backups,
        Notes::json::<BackupsJson>().example("allod backups set /media/usb/allod");
}
