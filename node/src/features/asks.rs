//! Requests for fields, and their answers.

pub mod alike;
pub mod commands;
pub mod everybody;
pub mod page;
mod rounds;
pub mod routes;

use allod_api::{AskJson, AskedJson, DoneJson, GrantedJson};

use crate::cli::notes::Notes;

super::commands! {
    Ask(commands::AskArgs) => commands::ask,
        Notes::json::<AskedJson>().example("allod ask Ana contact/me/phone --purpose delivery");
    Asks(commands::AsksArgs) => commands::asks, Notes::items::<AskJson>().example("allod asks");
    Answer(commands::AnswerArgs) => commands::answer, Notes::json::<GrantedJson>().example("allod asks --in");
    Decline(commands::DeclineArgs) => commands::decline, Notes::json::<DoneJson>().example("allod asks --in");
}
