//! Computed answers, such as "over 18", which leave in place of the data behind them.
//!
//! [`allod_core::computed`] computes them, and the engine fixes each for its month when it leaves. Reading and lending
//! them goes through [`super::records::computed`].

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::ComputedAnswerJson;
use allod_core::failure::Failure;
use allod_protocol::model::{market::ComputedAnswer, value::Scalar};

use super::records::computed;
use crate::{api::Api, cli::notes::Notes};

super::commands! {
    Answers(commands::AnswersArgs) => commands::answers, Notes::items::<ComputedAnswerJson>();
}

/// Each answer with the value that would leave now, or `None` if its inputs are missing. Nothing is fixed.
pub async fn current(api: &Api) -> Result<Vec<(ComputedAnswer, Option<Scalar>)>, Failure> {
    if computed::is_company(api) {
        return Ok(ComputedAnswer::ALL.map(|answer| (answer, None)).into());
    }
    let all = computed::all(api, &computed::as_of(api), &ComputedAnswer::ALL).await?;
    Ok(all.into_iter().map(|one| (one.answer, one.value.ok())).collect())
}
