//! The mirror, which keeps what customers lend in a company's PostgreSQL database.
//!
//! `allod_gateway::mirror` does the work.

pub mod commands;
pub mod routes;

use allod_api::{MirrorJson, MirrorRemovedJson};

use crate::cli::notes::Notes;

super::commands! {
    Mirror(commands::MirrorArgs) => commands::mirror,
        Notes::json::<MirrorJson>().or::<MirrorRemovedJson>("remove").example("allod mirror set --url-file db.url");
}
