//! The route `/v1/answers`, which lists the computed answers.

use allod_api::{ComputedAnswerJson, Items, ListComputedAnswers};
use allod_app::{
    computed,
    computed::Computed,
    server::{Api, Reply, Routes},
};
use allod_protocol::model::{market::ComputedAnswer, value::Value};

pub fn routes() -> Routes {
    routes!("answers", [computed_answers])
}

async fn computed_answers(api: Api, _: ListComputedAnswers) -> Reply<Items<ComputedAnswerJson>> {
    let as_of = computed::as_of(&api);
    let lacking = |answer: ComputedAnswer, missing: Option<&str>| ComputedAnswerJson {
        path: answer.as_str().to_owned(),
        value: None,
        as_of: as_of.first.to_string(),
        missing: missing.map(str::to_owned),
        fixed: false,
        delicate: answer.is_delicate(),
    };
    let listed = |Computed { answer, value, is_fixed }| match value {
        Ok(value) => {
            let value = Some(allod_formats::json::to_json(&Value::Scalar(value)));
            ComputedAnswerJson { value, fixed: is_fixed, ..lacking(answer, None) }
        }
        Err(lack) => lacking(answer, Some(lack.as_str())),
    };
    // A company sees the names that it can ask for.
    let items = if api.is_company() {
        ComputedAnswer::ALL.map(|answer| lacking(answer, Some(ComputedAnswerJson::PERSON))).into()
    } else {
        computed::all(&api, &as_of, &ComputedAnswer::ALL).await?.into_iter().map(listed).collect()
    };
    Ok(Items { items, next: None })
}
