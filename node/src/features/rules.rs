//! Rules that answer asks automatically, by refusing them or by lending a company what it had before.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::RuleJson;

use crate::cli::notes::Notes;

super::commands! {
    Rules(commands::RulesArgs) => commands::rules,
        Notes::items::<RuleJson>().example("allod rules add refuse --purpose marketing");
}
