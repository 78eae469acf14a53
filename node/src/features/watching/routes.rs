//! Routes under `/v1/breaches`, with which a company reports a breach and a person reads such reports.

use std::collections::BTreeSet;

use allod_core::failure::Failure;
use allod_protocol::exchanges::{
    breach::{self, Tell, View},
    rules::sort_of,
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, DoneJson, Items, PathPart, Reply, Routes, ToldJson, input::selectors, known_time, read_time, routes,
        time, told,
    },
    shards::Others,
};

pub fn routes() -> Routes {
    routes!("breaches", [report_breach, list_breaches, close_breach])
}

/// What `POST /v1/breaches` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BreachRequest {
    selectors: Vec<String>,
    /// RFC 3339. Loans that ended before are not touched.
    since: Option<String>,
    #[schema(max_length = 2048)]
    text: String,
    #[serde(default)]
    dry_run: bool,
}

/// Who hears of a breach.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct BreachToldJson {
    pub told: Vec<ToldJson>,
    /// Who is touched and gets no notice: a peer whose program reads none, and everybody in a dry run.
    pub untold: Vec<String>,
}

/// A notice that we received.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct BreachJson {
    pub breach: String,
    pub peer: String,
    pub at: String,
    pub since: Option<String>,
    pub text: String,
    pub grants: Vec<String>,
    pub selectors: Vec<String>,
    pub still_lent: Vec<String>,
    /// What to watch out for: `messages`, `bank`, `identity` or `others`.
    pub advice: Vec<String>,
    pub done: bool,
}

impl From<View> for BreachJson {
    fn from(View { id, peer, breach, still_lent }: View) -> Self {
        let distinct = |texts: BTreeSet<String>| texts.into_iter().collect();
        let sorts = breach.touched.iter().map(|(_, selector)| sort_of(selector));
        let advice = sorts.filter(|sort| ["bank", "identity", "others"].contains(sort)).chain(["messages"]);
        Self {
            breach: id,
            peer,
            at: known_time(breach.at),
            since: breach.since.and_then(time),
            grants: distinct(breach.touched.iter().map(|(grant, _)| grant.long()).collect()),
            selectors: distinct(breach.touched.iter().map(|(_, selector)| selector.text()).collect()),
            still_lent: distinct(still_lent.iter().map(ToString::to_string).collect()),
            advice: distinct(advice.map(str::to_owned).collect()),
            text: breach.text,
            done: breach.is_done,
        }
    }
}

/// Tells everybody whose lent fields a breach touches, also those who have left. After an interruption, or if a
/// shard was missing, it can be repeated.
#[utoipa::path(post, path = "/v1/breaches", request_body = BreachRequest,
    responses((status = 200, body = BreachToldJson)))]
async fn report_breach(api: Api, others: Others, Body(new): Body<BreachRequest>) -> Reply<BreachToldJson> {
    let (own, theirs) = futures::future::join(tell(&api, new), others.repeat::<BreachToldJson>()).await;
    let mut all = own?;
    for (_, BreachToldJson { told, untold }) in theirs {
        all.told.extend(told);
        all.untold.extend(untold);
    }
    Ok(Json(all))
}

async fn tell(api: &Api, new: BreachRequest) -> Result<BreachToldJson, Failure> {
    let since = new.since.as_deref().map(read_time).transpose()?;
    let mut page =
        Tell { selectors: selectors(&new.selectors)?, since, text: new.text, dry_run: new.dry_run, after: None };
    let mut all = BreachToldJson::default();
    loop {
        let ((touched, next), peers) = api.run(page.clone()).await?;
        all.untold.extend(touched.into_iter().filter(|name| peers.iter().all(|told| told.peer != *name)));
        all.told.extend(told(peers));
        if next.is_none() {
            return Ok(all);
        }
        page.after = next;
    }
}

/// The notices that we received, newest first.
#[utoipa::path(get, path = "/v1/breaches", responses((status = 200, body = Items<BreachJson>)))]
async fn list_breaches(api: Api) -> Reply<Items<BreachJson>> {
    Ok(Json(Items::all(api.run(breach::List).await?.0)))
}

/// Marks a notice as dealt with.
#[utoipa::path(post, path = "/v1/breaches/{id}/done", responses((status = 200, body = DoneJson)))]
async fn close_breach(api: Api, PathPart(id): PathPart) -> Reply<DoneJson> {
    api.run(breach::Done(id)).await?;
    Ok(Json(DoneJson::done()))
}
