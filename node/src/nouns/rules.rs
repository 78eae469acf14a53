//! Rules: who is always refused, and which company gets again what it had.

pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::RuleJson;
use crate::cli::notes::Notes;

super::verbs! {
    Rules(verbs::RulesArgs) => verbs::rules, Notes::items::<RuleJson>().example("allod rules add refuse --purpose marketing");
}
