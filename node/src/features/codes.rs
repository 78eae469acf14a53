//! Counter codes: lasting codes that a company prints, by which anybody can connect with it.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::CodeJson;

use crate::cli::notes::Notes;

super::commands! {
    Code(commands::CodeArgs) => commands::code,
        Notes::items::<CodeJson>().example("allod code add --ask contact/me/email --purpose delivery --png code.png");
}
