//! Computed answers, such as "over 18", which leave in place of the data behind them.
//!
//! [`allod_core::computed`] computes them, and the engine fixes each for its month when it leaves. Reading and lending
//! them goes through [`super::records::computed`].

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::ComputedAnswerJson;

use crate::cli::notes::Notes;

super::commands! {
    Answers(commands::AnswersArgs) => commands::answers, Notes::items::<ComputedAnswerJson>();
}
