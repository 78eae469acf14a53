//! Requests for fields, and their answers.

pub mod alike;
pub mod commands;
pub mod everybody;
pub mod page;
pub mod routes;

use self::routes::AskedJson;
use super::grants::routes::GrantedJson;
use crate::{
    api::{json::AskJson, reply::DoneJson},
    cli::notes::Notes,
};

super::commands! {
    Ask(commands::AskArgs) => commands::ask,
        Notes::json::<AskedJson>().example("allod ask Ana contact/me/phone --purpose delivery");
    Asks(commands::AsksArgs) => commands::asks, Notes::items::<AskJson>().example("allod asks");
    Answer(commands::AnswerArgs) => commands::answer, Notes::json::<GrantedJson>().example("allod asks --in");
    Decline(commands::DeclineArgs) => commands::decline, Notes::json::<DoneJson>().example("allod asks --in");
}
