//! Routes that manage this node's own domain, and check the domains that peers claim.

use allod_core::{
    daemon::ways,
    domain_file::{self, key_text},
    failure::Failure,
};
use allod_protocol::{
    model::refusal::Refusal,
    peer::domain::{Due, Found, Listed, Lost, Ours, usable},
    step::command::{self},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::check;
use crate::api::{
    Api, Body, DoneJson, Items, Parameters, PathPart, Reply, Routes,
    json::{DomainJson, PeerJson},
    routes,
};

pub fn routes() -> Routes {
    routes!("domain", [prove_domain, show_domain, remove_domain, lost_domains, check_domain])
}

/// What `POST /v1/domain` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DomainRequest {
    domain: String,
}

/// Our own domain.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OwnDomainJson {
    pub domain: String,
    pub key: String,
    /// Where the file has to be.
    pub url: String,
    /// The text of the file.
    pub file: String,
    /// What this node found there just now: `proven`, `denied`, or `unchecked` if there was no answer.
    pub state: String,
    /// The file that is published names the key, but lists other addresses than `file` does, or none.
    pub is_outdated: bool,
}

/// A peer whose proof is gone.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LostDomainJson {
    pub peer: String,
    pub domain: DomainJson,
}

async fn own(api: &Api, task: Ours, looks: bool) -> Reply<OwnDomainJson> {
    let claim = api.run(task).await?.0.ok_or(Refusal::NoDomain {})?;
    let (status, _) = api.run(command::Status {}).await?;
    let (found, listed) = if looks { domain_file::fetch(&claim).await } else { (Found::NoAnswer, Listed::default()) };
    let (file, wanted) = domain_file::write(&claim.key, to_list(api, &status.addresses)?);
    let is_outdated = found == Found::Named && !domain_file::covers(&listed, &wanted);
    let state = match found {
        Found::Named => "proven",
        Found::NotNamed => "denied",
        Found::NoAnswer => "unchecked",
    };
    let (key, url) = (key_text(&claim.key), domain_file::url(&claim));
    Ok(Json(OwnDomainJson { domain: claim.domain, key, url, file, state: state.to_owned(), is_outdated }))
}

/// What the file is to list: this node's addresses, or those of each shard if there are several.
fn to_list(api: &Api, own: &[String]) -> Result<Listed, Failure> {
    let members = api.node().shards_with_addresses()?;
    let [_, .., last] = &members[..] else { return Ok(Listed { addresses: usable(own), shards: Vec::new() }) };
    let mut shards = vec![Vec::new(); usize::from(last.row.shard) + 1];
    for member in &members {
        shards[usize::from(member.row.shard)] = usable(&ways::one_for_each_place(&member.row.notice.addresses));
    }
    Ok(Listed { addresses: usable(&ways::across(&members)), shards })
}

/// Names our domain to all peers from now on, and looks whether its file is in place.
#[utoipa::path(post, path = "/v1/domain", request_body = DomainRequest,
    responses((status = 200, body = OwnDomainJson)))]
async fn prove_domain(api: Api, Body(request): Body<DomainRequest>) -> Reply<OwnDomainJson> {
    own(&api, Ours::Prove(request.domain), true).await
}

/// Our domain, and whether its file is in place.
#[utoipa::path(get, path = "/v1/domain", responses((status = 200, body = OwnDomainJson)),
    params(("unchecked" = Option<bool>, Query, description = "Answers at once, without looking at the web site")))]
async fn show_domain(api: Api, parameters: Parameters) -> Reply<OwnDomainJson> {
    own(&api, Ours::Show, !parameters.flag("unchecked")?).await
}

/// Drops our domain and its key.
#[utoipa::path(post, path = "/v1/domain/remove", responses((status = 200, body = DoneJson)))]
async fn remove_domain(api: Api) -> Reply<DoneJson> {
    api.run(Ours::Show).await?.0.ok_or(Refusal::NoDomain {})?;
    api.run(Ours::Remove).await?;
    Ok(Json(DoneJson::done()))
}

/// The peers that proved a domain and no longer do.
#[utoipa::path(get, path = "/v1/domain/lost", responses((status = 200, body = Items<LostDomainJson>)))]
async fn lost_domains(api: Api) -> Reply<Items<LostDomainJson>> {
    let lost = api.run(Lost).await?.0.into_iter().map(|(peer, domain)| LostDomainJson { peer, domain: domain.into() });
    Ok(Json(Items::all(lost.collect())))
}

/// Checks a peer's domain now.
#[utoipa::path(post, path = "/v1/peers/{name}/check", responses((status = 200, body = PeerJson)))]
async fn check_domain(api: Api, PathPart(name): PathPart) -> Reply<PeerJson> {
    if let (Some(due), _) = api.run(Due(Some(name.clone()))).await? {
        check::run(&api, due).await?;
    }
    let (peer, _) = api.run(command::Peer { name }).await?;
    Ok(Json(peer.into()))
}
