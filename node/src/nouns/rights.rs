//! Rights requests: what a company has about a person, and its erasure.

pub mod json;
pub mod letters;
pub mod outcome;
pub mod outcome_page;
mod outcome_verbs;
pub mod page;
pub mod queue_page;
pub mod right;
pub mod routes;
pub mod shown;
pub mod verbs;

use self::json::RequestJson;
use crate::cli::notes::Notes;

super::verbs! {
    Rights(verbs::RightsArgs) => verbs::rights,
        Notes::items::<RequestJson>().example("allod rights request 'Corner Shop' access");
}
