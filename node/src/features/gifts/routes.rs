//! Routes under `/v1/gifts`, which list, accept and refuse gifts by giver and kind.

use std::collections::BTreeMap;

use allod_core::failure::Failure;
use allod_protocol::{
    model::path::Kind,
    sharing::gift::acceptance::{Decide, Decided, Decision, Decisions},
    step::command::{self},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Items, Parameters, PathPart, Reply, Routes, ToldJson, input::read_kind, routes, told},
    features::records::search::with_index,
};

/// Records that are named as examples.
const NEWEST_SHOWN: usize = 5;

pub fn routes() -> Routes {
    routes!("gifts", [list_gifts, one_gift, accept_gift, refuse_gift])
}

/// What one giver gives of one kind.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct GiftJson {
    pub peer: String,
    /// The relationship to which the decision belongs. It is taken wherever a peer is named.
    pub id: String,
    pub kind: String,
    /// Records that came unasked. Those that only answer a request of ours are not among them.
    pub records: u64,
    /// Whether they count in sums, the register and queries.
    pub accepted: bool,
    /// Whether we said no. If neither is true, the gift waits for a decision.
    pub refused: bool,
    /// The newest five records; only where one gift is asked for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub newest: Vec<String>,
    /// After a no: who was told, if it ended a running gift.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub told: Vec<ToldJson>,
}

impl GiftJson {
    fn of(Decision { giver, peer, kind, accepted }: Decision, records: u64) -> Self {
        let (accepted, refused) = (accepted == Some(true), accepted == Some(false));
        Self { peer, id: giver.long(), kind: kind.to_string(), records, accepted, refused, ..Self::default() }
    }

    /// Whether the person can be asked about it, and has not answered.
    #[must_use]
    pub fn waits(&self) -> bool {
        !self.accepted && !self.refused && !self.is_reserved()
    }

    /// Whether an earlier version stored it under a kind that can't be accepted.
    #[must_use]
    pub fn is_reserved(&self) -> bool {
        Kind::parse(&self.kind).is_ok_and(|kind| kind.is_reserved())
    }
}

/// Each giver and kind that has records or a decision, by name and kind.
#[utoipa::path(get, path = "/v1/gifts", responses((status = 200, body = Items<GiftJson>)))]
async fn list_gifts(api: Api) -> Reply<Items<GiftJson>> {
    let given = with_index(&api, |index| Ok(index.gifts())).await?.into_iter();
    let counts: BTreeMap<_, _> =
        given.filter_map(|(giver, kind, records)| Some(((giver, Kind::parse(&kind).ok()?), records))).collect();
    let (decisions, _) = api.run(Decisions(counts.keys().cloned().collect())).await?;
    let json = |decision: Decision| {
        let records = counts.get(&(decision.giver, decision.kind.clone())).copied().unwrap_or(0);
        GiftJson::of(decision, records)
    };
    Ok(Json(Items { items: decisions.into_iter().map(json).collect(), next: None }))
}

/// What one giver gives of one kind, also where nothing has come yet.
#[utoipa::path(get, path = "/v1/gifts/{name}", responses((status = 200, body = GiftJson)),
    params(("kind" = String, Query)))]
async fn one_gift(api: Api, PathPart(peer): PathPart, parameters: Parameters) -> Reply<GiftJson> {
    let kind = parameters.required("kind")?;
    let (decision, _) = api.run(Decided { peer, kind: read_kind(&kind)? }).await?;
    let giver = decision.giver;
    let mut newest = with_index(&api, move |index| Ok(index.given(giver, &kind))).await?;
    let gift = GiftJson::of(decision, newest.len() as u64);
    newest.truncate(NEWEST_SHOWN);
    Ok(Json(GiftJson { newest, ..gift }))
}

/// Lets what this giver gave and will give of this kind count as our own. A company takes such gifts only from then on.
#[utoipa::path(post, path = "/v1/gifts/{name}/accept", responses((status = 200, body = GiftJson)),
    params(("kind" = String, Query)))]
async fn accept_gift(api: Api, PathPart(peer): PathPart, parameters: Parameters) -> Reply<GiftJson> {
    let kind = parameters.required("kind")?;
    Ok(Json(decide(&api, Decide { peer, kind: read_kind(&kind)?, accepts: true }).await?))
}

/// Keeps what this giver gave of this kind apart, and gives back the running gifts that are then unwanted. It removes
/// nothing.
#[utoipa::path(post, path = "/v1/gifts/{name}/refuse", responses((status = 200, body = GiftJson)),
    params(("kind" = String, Query)))]
async fn refuse_gift(api: Api, PathPart(peer): PathPart, parameters: Parameters) -> Reply<GiftJson> {
    let kind = parameters.required("kind")?;
    Ok(Json(decide(&api, Decide { peer, kind: read_kind(&kind)?, accepts: false }).await?))
}

async fn decide(api: &Api, decide: Decide) -> Result<GiftJson, Failure> {
    let own = api.clone();
    // Unwanted gifts must be given back even if the caller hangs up.
    let decided = api.node().to_its_end(|_| async move {
        let ((decision, unwanted), _) = own.run(decide).await?;
        let (giver, kind) = (decision.giver, decision.kind.to_string());
        let records = with_index(&own, move |index| Ok(index.given(giver, &kind))).await?;
        let mut gift = GiftJson::of(decision, records.len() as u64);
        for grant in unwanted {
            let (_, peers) = own.run(command::GiveBack { grant: grant.long() }).await?;
            gift.told = told(peers);
        }
        Ok(gift)
    });
    decided.await
}
