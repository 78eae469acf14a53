//! Rights requests: what a company has about a person, and its erasure.

pub mod commands;
pub mod letters;
pub mod outcome;
mod outcome_commands;
pub mod outcome_page;
pub mod page;
pub mod parts;
pub mod probable;
mod probable_page;
pub mod queue_page;
pub mod routes;
pub mod shown;

use allod_api::RequestJson;

use crate::cli::notes::Notes;

super::commands! {
    Rights(commands::RightsArgs) => commands::rights,
        Notes::items::<RequestJson>().example("allod rights request 'Corner Shop' access");
}
