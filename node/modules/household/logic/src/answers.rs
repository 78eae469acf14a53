//! The route `/v1/answers`, which lists the computed answers.

use allod_api::{ComputedAnswerJson, Items, ListComputedAnswers};
use allod_handlers::server::{Api, Reply, Routes};
use allod_protocol::model::{relay::ComputedAnswer, value::Scalar};
use allod_text::json::scalar_to_json;
use jiff::civil::Date;
use strum::IntoEnumIterator;

use crate::computed;

pub fn routes() -> Routes {
    routes!("answers", [computed_answers])
}

/// Lists each computed answer with its value for this month. A company's node has no values, and
/// lists only the names that it can ask for.
async fn computed_answers(api: Api, _: ListComputedAnswers) -> Reply<Items<ComputedAnswerJson>> {
    let month = computed::current_month(&api);
    let answers: Vec<_> = ComputedAnswer::iter().collect();

    let mut items = Vec::new();
    if api.is_company() {
        for answer in answers {
            items.push(answer_json(
                answer,
                Err(ComputedAnswerJson::PERSON),
                month.first_day,
            ));
        }
    } else {
        for state in computed::evaluate(&api, &month, &answers).await? {
            let value = state.value.map_err(|missing| missing.as_str());
            items.push(ComputedAnswerJson {
                fixed: state.is_fixed && value.is_ok(),
                ..answer_json(state.answer, value, month.first_day)
            });
        }
    }
    Ok(Items { items, next: None })
}

/// Describes an answer that is not fixed yet. An error in `value` names the data that is missing.
fn answer_json(
    answer: ComputedAnswer,
    value: Result<Scalar, &str>,
    as_of: Date,
) -> ComputedAnswerJson {
    ComputedAnswerJson {
        path: answer.as_str().to_owned(),
        value: value.as_ref().ok().map(scalar_to_json),
        as_of: as_of.to_string(),
        fixed: false,
        missing: value.err().map(str::to_owned),
        delicate: answer.is_sensitive(),
    }
}
