//! Finding and adding up: `search`, `query`, and what was spent and used.

mod chart;
mod figures;
pub mod news;
pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::{ContractJson, SumJson};
use super::records::search::FoundJson;
use crate::cli::notes::Notes;

super::verbs! {
    Search(verbs::SearchArgs) => verbs::search, Notes::items::<FoundJson>().example("allod search lyon");
    Query(verbs::QueryArgs) => verbs::query,
        Notes::keys(r#"{"items":[{COLUMN:VALUE}],"next"?}"#).example("allod query 'SELECT name, city FROM contact'");
    Insights(verbs::InsightsArgs) => verbs::insights, Notes::items::<SumJson>().or::<ContractJson>("renews, items:");
}
