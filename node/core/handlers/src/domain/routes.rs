//! Routes that check the domains that peers claim.

use allod_api::{CheckDomain, Items, ListLostDomains, LostDomainJson, PeerJson, ShowPeer};
use allod_protocol::peer::domain::{ListLostDomains as ListLostDomainsTask, NextCheck};

use super::check;
use crate::{
    peers::{domain_json, peer},
    server::{Api, Reply, Routes},
};

pub fn routes() -> Routes {
    routes!("domain", [lost_domains, check_domain])
}

/// Handles `GET /v1/domain/lost`.
async fn lost_domains(api: Api, _: ListLostDomains) -> Reply<Items<LostDomainJson>> {
    let lost = api.output(ListLostDomainsTask).await?;
    let items = lost.into_iter().map(|(peer, domain)| LostDomainJson {
        peer,
        domain: domain_json(domain),
    });
    Ok(items.collect())
}

/// Handles `POST /v1/peers/{name}/check`.
async fn check_domain(api: Api, CheckDomain { name }: CheckDomain) -> Reply<PeerJson> {
    if let Some(due) = api.output(NextCheck(Some(name.clone()))).await? {
        check::check_claim(&api, due).await?;
    }
    peer(api, ShowPeer { name }).await
}
