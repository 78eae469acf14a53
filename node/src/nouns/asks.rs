//! Requests for fields, and their answers.

pub mod alike;
pub mod routes;
pub mod verbs;

super::verbs! {
    Ask(verbs::AskArgs) => verbs::ask,
    Asks(verbs::AsksArgs) => verbs::asks,
    Answer(verbs::AnswerArgs) => verbs::answer,
    Decline(verbs::DeclineArgs) => verbs::decline,
}
