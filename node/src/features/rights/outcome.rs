//! Outcome of a request answered over Allod: previewing it, carrying it out, and reading the values that it brought.

use allod_core::failure::Failure;
use allod_formats::json;
use allod_protocol::{
    exchanges::rights::{self, COMPANY_LOG, CONCLUDED, Explanation, FORMER_VALUE, LENT_COPY, Step, View},
    model::limits::SELECTORS_MAX,
    operations::fulfil::{self, clues::Gather},
    step::command::DeliveryStatus,
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    json::{OutcomeWord, RequestJson, RightAnswerRequest, RightTallyJson, SystemPartJson, tallies},
    probable::{self, GuessesJson, Sought},
};
use crate::{
    api::{
        Api, Items, Parameters, PathPart, Reply, Routes, bad_parameter, input::record_path, json::FieldJson, read_time,
        routes,
    },
    page::things::parts,
};

pub fn routes() -> Routes {
    routes!("rights", [preview_right, right_values])
}

/// What the answer `done` would do now.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct RightPreviewJson {
    /// What it would give, erase or correct; none if the answer is only words.
    pub touches: Option<Vec<RightTallyJson>>,
    pub corrections: Vec<RightCorrectionJson>,
    /// The company's systems that have given their part.
    #[serde(default)]
    pub systems: Vec<SystemPartJson>,
    /// Those that have not. Until they have, `done` and `partly` are refused.
    #[serde(default)]
    pub waiting_for: Vec<String>,
    /// The asker's customer number, or else their account.
    pub customer: Option<String>,
    /// The company gave the asker no number, account or name, so it has only their word for who they are.
    #[serde(default)]
    pub unidentified: bool,
    /// Only for `access`, `port` and `erase`. None of these is included unless the answer names it.
    pub unlinked: Option<GuessesJson>,
}

impl RightPreviewJson {
    /// Whether a system keeps something, which makes the answer partial.
    pub fn is_partial(&self) -> bool {
        self.systems.iter().any(|system| !system.kept.is_empty())
    }
}

/// One value that a person wants corrected.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RightCorrectionJson {
    pub path: String,
    /// None if no single field is meant. Then the answer writes nothing.
    pub old: Option<serde_json::Value>,
    pub new: serde_json::Value,
}

impl RequestJson {
    /// Returns the message id for lent copies that an answered erasure may have left so far.
    pub fn copies_message(&self) -> Option<&'static str> {
        let id = if self.direction == "out" { "rights-copies-remain" } else { "rights-copies-remain-here" };
        self.outcome.copies_remain.then_some(id)
    }

    /// Returns the message id for a transfer of values that is not complete.
    pub fn transfer_message(&self) -> Option<&'static str> {
        let is_answer = self.outcome.given.is_some();
        let we_receive = is_answer == (self.direction == "out");
        match (self.outcome.transfer.as_deref().filter(|_| is_answer || self.next.is_some())?, we_receive) {
            ("under_way", true) => Some("rights-data-coming"),
            ("under_way", false) => Some("rights-data-ready"),
            ("held", _) => Some("rights-data-held"),
            ("lost", _) => Some("rights-data-lost"),
            _ => None,
        }
    }
}

/// Whether records of this kind only describe what a company keeps.
pub fn is_annex(kind: &str) -> bool {
    [LENT_COPY, FORMER_VALUE, COMPANY_LOG].contains(&kind)
}

/// Keeps the values of an answer that may be lent to another company. This drops the first company's conclusions, and
/// its ids, by which two companies could match a person.
pub fn lendable(mut values: Vec<FieldJson>) -> Vec<FieldJson> {
    let concluded: std::collections::BTreeSet<String> =
        values.iter().filter_map(|one| one.path.strip_suffix(CONCLUDED)).map(str::to_owned).collect();
    values.retain(|one| {
        let (kind, _, field) = parts(&one.path);
        !is_annex(kind) && field != "their_id" && !concluded.contains(one.path.trim_end_matches(CONCLUDED))
    });
    values
}

/// Answers a request that came over Allod.
pub async fn answer(
    api: &Api,
    request: String,
    answer: RightAnswerRequest,
) -> Result<(View, Vec<DeliveryStatus>), Failure> {
    let step = match answer.outcome {
        OutcomeWord::Done => Step::Done,
        OutcomeWord::Partly => Step::Partly,
        OutcomeWord::Refuse => Step::Refused,
        OutcomeWord::Extend => Step::Extended,
    };
    let explanation = Explanation { ground: answer.ground, text: answer.text, told: answer.told };
    let reply = rights::Reply { request, step, explanation };
    if answer.by_hand {
        if !answer.keep.is_empty() || answer.until.is_some() || !answer.include.is_empty() {
            return Err(bad_parameter("by_hand", "does not go with keep, until or include"));
        }
        return api.run(reply).await;
    }
    let until = answer.until.as_deref().map(read_time);
    if answer.include.len() > SELECTORS_MAX {
        return Err(bad_parameter("include", &format!("has more than {SELECTORS_MAX} records")));
    }
    let records = answer.include.iter().map(|record| record_path(record)).collect::<Result<_, _>>()?;
    let answer = fulfil::Fulfil { reply, keep: answer.keep, until: until.transpose()? };
    api.run(fulfil::Including { records, answer }).await
}

/// What the answer `done` to a request would give, erase or correct now.
#[utoipa::path(get, path = "/v1/rights/{id}/preview", responses((status = 200, body = RightPreviewJson)),
    params(
        ("q" = Option<String>, Query, description = "Also finds the unlinked records with these words"),
        ("record" = Option<Vec<String>>, Query, description = "Also shows these records")))]
async fn preview_right(api: Api, PathPart(id): PathPart, parameters: Parameters) -> Reply<RightPreviewJson> {
    let sought = Sought { words: parameters.one("q")?, records: parameters.all("record") };
    let Some(plan) = api.run(fulfil::Preview(id.clone())).await?.0 else { return Ok(Json::default()) };
    let asker = api.run(Gather(id)).await?.0;
    let customer = asker.chosen.clone().number();
    let unidentified = customer.is_none() && asker.chosen.name.is_none();
    let unlinked = probable::guess(&api, asker, sought).await?;
    let corrections = plan.corrections.iter().map(|one| RightCorrectionJson {
        path: one.path.to_string(),
        old: one.old.as_ref().map(json::to_json),
        new: json::to_json(&one.new),
    });
    Ok(Json(RightPreviewJson {
        touches: (!plan.is_only_words).then(|| tallies(&plan.outcome.done)),
        corrections: corrections.collect(),
        systems: plan.systems.iter().map(Into::into).collect(),
        waiting_for: plan.waiting_for,
        customer,
        unidentified,
        unlinked,
    }))
}

/// Our fields that the answer to a request brought, as they are now.
#[utoipa::path(get, path = "/v1/rights/{id}/values", responses((status = 200, body = Items<FieldJson>)))]
async fn right_values(api: Api, PathPart(id): PathPart) -> Reply<Items<FieldJson>> {
    Ok(Json(Items::all(api.run(rights::Arrived(id)).await?.0)))
}
