//! The route `/v1/answers`, which lists the computed answers.

use allod_protocol::model::{market::ComputedAnswer, value::Value};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Items, Reply, Routes, routes},
    features::records::computed::{self, Computed},
};

pub fn routes() -> Routes {
    routes!("answers", [computed_answers])
}

/// One computed answer, as it would leave now.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ComputedAnswerJson {
    pub path: String,
    /// Absent if something is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<serde_json::Value>,
    /// The first day of the month.
    pub as_of: String,
    /// `birthday`, `address`, `readings`, `hourly_readings` or `statements`; `person` on a company's node, which
    /// computes no answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// It has left this month, and so stays the same for everybody until the next.
    pub fixed: bool,
    /// It needs a yes of its own, and never stands in a wish.
    pub delicate: bool,
}

/// The seven computed answers. Listing them fixes none.
#[utoipa::path(get, path = "/v1/answers", responses((status = 200, body = Items<ComputedAnswerJson>)))]
async fn computed_answers(api: Api) -> Reply<Items<ComputedAnswerJson>> {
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
    let items = if computed::is_company(&api) {
        ComputedAnswer::ALL.map(|answer| lacking(answer, Some("person"))).into()
    } else {
        computed::all(&api, &as_of, &ComputedAnswer::ALL).await?.into_iter().map(listed).collect()
    };
    Ok(Json(Items { items, next: None }))
}
