//! Routes that merge two register entries into one company, and undo a merge.

use allod_core::failure::NodeRefusal;
use allod_protocol::{
    model::refusal::Refusal,
    step::command::{NodeKind, PeerState},
};
use axum::Json;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{
    register::{Merge, Register, Sources},
    stored::{Turn, remove},
    who::{self, CompanyJson},
};
use crate::{
    api::{Api, Body, PathPart, Reply, Routes, routes},
    messages::Facts,
};

pub fn routes() -> Routes {
    routes!("companies", [companies_merge, companies_reset])
}

/// What `POST /v1/companies/{who}/merge` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CompanyMergeRequest {
    /// The company whose name stays, and whose address counts where both have one.
    into: String,
    /// Answers with the company as it would be, and changes nothing.
    #[serde(default)]
    dry_run: bool,
}

/// Makes one company of two, for past and later payments, mail and letters. A peer among them gets its requests.
#[utoipa::path(post, path = "/v1/companies/{who}/merge", request_body = CompanyMergeRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_merge(
    api: Api,
    PathPart(who): PathPart,
    Body(request): Body<CompanyMergeRequest>,
) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let mut sources = Sources::read(&api).await?;
    let (who, into) =
        (Register::join(sources.clone()).take(&who)?, Register::join(sources.clone()).take(&request.into)?);
    if who.id() == into.id() {
        return Err(NodeRefusal::SameCompany { name: into.name }.into());
    }
    for peer in who.peers.iter().chain(&into.peers) {
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending { peer: peer.peer.clone() }.into());
        }
        if peer.kind != Some(NodeKind::Vendor) {
            return Err(NodeRefusal::MergesNoCompany { name: peer.peer.clone() }.into());
        }
    }
    let (merge, former) = (Merge::new(&who, &into), [who.merge_records(), into.merge_records()].concat());
    sources.merges.retain(|other| other.record.as_ref().is_none_or(|record| !former.contains(record)));
    sources.merges.push(merge.clone());
    let id = if into.keys.is_empty() && !who.keys.is_empty() { who.id() } else { into.id() };
    let merged = Register::join(sources).take(&id)?;
    if !request.dry_run {
        merge.write(&api, former).await?;
    }
    Ok(Json(who::described(&api, &[merged]).await?.remove(0)))
}

/// Undoes the person's corrections of a company, so that its parts are apart again. Notes and addresses stay.
#[utoipa::path(post, path = "/v1/companies/{who}/reset", responses((status = 200, body = CompanyJson)))]
async fn companies_reset(api: Api, PathPart(who): PathPart) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let entry = Register::find(&api, &who).await?;
    if entry.merges.is_empty() {
        return Err(NodeRefusal::NotMerged { name: entry.name }.into());
    }
    for record in entry.merge_records() {
        remove(&api, record).await?;
    }
    let entry = Register::find(&api, &entry.id()).await.unwrap_or(entry);
    Ok(Json(who::described(&api, &[entry]).await?.remove(0)))
}

/// Returns the effects of a merge as messages for the terminal and the page. `merged` is the answer to a dry run.
pub fn consequences(merged: &CompanyJson) -> Vec<(&'static str, Facts)> {
    let (who, named) = (&merged.who, || Facts::none().text("name", &merged.who.company));
    let mut all = vec![("companies-merge-counts", named())];
    match (&who.peer, who.email.as_ref().or(who.address.as_ref()).or(who.web.as_ref())) {
        (Some(peer), _) => all.push(("companies-merge-requests", named().text("peer", peer))),
        (None, Some(to)) if !who.guessed => {
            all.push(("companies-merge-letters", named().text("to", to.replace('\n', ", "))))
        }
        (None, _) => {}
    }
    all
}
