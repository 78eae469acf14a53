//! Requests for fields, and their answers.

pub mod alike;
pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::{AskJson, AskedJson};
use super::grants::routes::GrantedJson;
use crate::{api::reply::DoneJson, cli::notes::Notes};

super::verbs! {
    Ask(verbs::AskArgs) => verbs::ask,
        Notes::json::<AskedJson>().example("allod ask Ana contact/me/phone --purpose delivery");
    Asks(verbs::AsksArgs) => verbs::asks, Notes::items::<AskJson>().example("allod asks");
    Answer(verbs::AnswerArgs) => verbs::answer, Notes::json::<GrantedJson>().example("allod asks --in");
    Decline(verbs::DeclineArgs) => verbs::decline, Notes::json::<DoneJson>().example("allod asks --in");
}
