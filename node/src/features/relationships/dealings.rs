//! The routes behind the screen of one peer: what goes on with it, and the values that a customer lends.

use allod_formats::json;
use allod_protocol::{
    operations::dealings::DealingsWith,
    step::command::{self, Mode, Usage},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, PathPart, Reply, Routes,
        input::read_purpose,
        json::{AskJson, FieldJson},
        routes,
    },
    features::{rights::json::RequestJson, terms::json::ProposalJson},
};

pub fn routes() -> Routes {
    routes!("peers", [dealings, read_lent])
}

/// What goes on with one peer besides grants. Each list has at most 50 items: the open ones, and then the newest.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DealingsJson {
    pub asks: Vec<AskJson>,
    pub requests: Vec<RequestJson>,
    pub proposals: Vec<ProposalJson>,
    /// On a company's node: the fields of each of the 20 records about this customer that changed last.
    pub records: Vec<Vec<FieldJson>>,
    /// How many records are about this customer. Counting stops at 1,000.
    pub record_count: u64,
    /// The systems for which the confirmation of a purge waits.
    pub waits_for: Vec<String>,
    /// How many other customers have this one's customer number.
    pub sharing_number: u64,
}

/// What `POST /v1/peers/{name}/read` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReadLentRequest {
    purpose: String,
    /// A few words for the lender, 128 bytes at most.
    #[serde(default)]
    reason: String,
}

/// What a customer lends for one purpose.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ReadLentJson {
    pub values: Vec<ReadValueJson>,
    /// What is lent without a copy, so that only `/v1/fields` reads it.
    pub live: Vec<String>,
    /// Whether values were left out, because there are more than one answer holds.
    pub is_cut: bool,
}

/// One lent value.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ReadValueJson {
    pub path: String,
    pub r#type: String,
    pub value: serde_json::Value,
    /// When it was lent, if it does not follow changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub as_of: Option<String>,
}

/// The asks, requests, terms and records of one peer. No other peer's rows are read.
#[utoipa::path(get, path = "/v1/peers/{name}/dealings", responses((status = 200, body = DealingsJson)))]
async fn dealings(api: Api, PathPart(name): PathPart) -> Reply<DealingsJson> {
    let (all, _) = api.run(DealingsWith(name)).await?;
    Ok(Json(DealingsJson {
        asks: all.asks.into_iter().map(Into::into).collect(),
        requests: all.requests.into_iter().map(Into::into).collect(),
        proposals: all.proposals.into_iter().map(Into::into).collect(),
        records: all.records.into_iter().map(|fields| fields.into_iter().map(Into::into).collect()).collect(),
        record_count: all.record_count,
        waits_for: all.waits_for,
        sharing_number: all.sharing_number,
    }))
}

/// On a company's node: all that a customer lends for one purpose. It counts as one use of each field.
#[utoipa::path(post, path = "/v1/peers/{name}/read", request_body = ReadLentRequest,
    responses((status = 200, body = ReadLentJson)))]
async fn read_lent(api: Api, PathPart(name): PathPart, Body(request): Body<ReadLentRequest>) -> Reply<ReadLentJson> {
    let (purposes, usage) = (Some(vec![read_purpose(&request.purpose)?]), Usage::Counted { reason: request.reason });
    let people = vec![api.run(command::Peer { name }).await?.0.id];
    let (read, _) = api.run(command::ReadPeople { people, purposes, usage }).await?;
    let is_cut = read.iter().any(|person| person.is_cut);
    let mut answer = ReadLentJson { values: Vec::new(), live: Vec::new(), is_cut };
    for loan in read.into_iter().flat_map(|person| person.loans) {
        if loan.mode == Mode::Reference {
            answer.live.extend(loan.selectors.iter().map(ToString::to_string));
        }
        for (record, fields) in loan.records {
            answer.values.extend(fields.into_iter().map(|(name, value)| ReadValueJson {
                path: record.field(name).to_string(),
                r#type: value.kind_of().as_str().into(),
                value: json::to_json(&value),
                as_of: loan.as_of.and_then(crate::api::time),
            }));
        }
    }
    Ok(Json(answer))
}
