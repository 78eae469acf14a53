//! Search, SQL queries, and sums of what the person spent and used.

pub mod cancelled;
pub mod chart;
pub mod commands;
pub mod contracts;
pub mod figures;
pub mod found;
pub mod health;
pub mod json;
pub mod news;
pub mod page;
pub mod period;
pub mod routes;

use allod_api::{ContractJson, FoundJson, ImportedJson, SumJson, UndoneJson};

use super::imports::batch::ImportArgs;
use crate::cli::notes::Notes;

super::commands! {
    Import(ImportArgs) => commands::import,
        Notes::json::<ImportedJson>().or::<UndoneJson>("--undo").example("allod import contacts.vcf").reminding();
    Search(commands::SearchArgs) => commands::search, Notes::items::<FoundJson>().example("allod search lyon");
    Query(commands::QueryArgs) => commands::query,
        Notes::keys(r#"{"items":[{COLUMN:VALUE}],"next"?}"#).example("allod query 'SELECT name, city FROM contact'");
    Insights(commands::InsightsArgs) => commands::insights,
        Notes::items::<SumJson>().or::<ContractJson>("renews, items:");
}
