//! The route `/v1/answers`, which lists the computed answers.

use allod_api::{ComputedAnswerJson, Items, ListComputedAnswers};
use allod_app::{
    computed,
    computed::AnswerState,
    server::{Api, Reply, Routes},
};
use allod_formats::json::scalar_to_json;
use allod_protocol::model::{market::ComputedAnswer, value::Scalar};
use strum::IntoEnumIterator;

pub fn routes() -> Routes {
    routes!("answers", [computed_answers])
}

async fn computed_answers(api: Api, _: ListComputedAnswers) -> Reply<Items<ComputedAnswerJson>> {
    let as_of = computed::current_month(&api);
    let described =
        |answer: ComputedAnswer, value: Result<Scalar, &str>, is_fixed: bool| ComputedAnswerJson {
            path: answer.as_str().to_owned(),
            value: value.as_ref().ok().map(scalar_to_json),
            as_of: as_of.first_day.to_string(),
            fixed: is_fixed && value.is_ok(),
            missing: value.err().map(str::to_owned),
            delicate: answer.is_sensitive(),
        };

    let listed = |one: AnswerState| {
        described(
            one.answer,
            one.value.map_err(|lack| lack.as_str()),
            one.is_fixed,
        )
    };

    // A company sees the names that it can ask for.
    let items = if api.is_company() {
        ComputedAnswer::iter()
            .map(|answer| described(answer, Err(ComputedAnswerJson::PERSON), false))
            .collect()
    } else {
        computed::evaluate(&api, &as_of, &Vec::from_iter(ComputedAnswer::iter()))
            .await?
            .into_iter()
            .map(listed)
            .collect()
    };
    Ok(Items { items, next: None })
}
