//! Routes that check the domains that peers claim.

use allod_api::{CheckDomain, Items, ListLostDomains, LostDomainJson, PeerJson};
use allod_protocol::{
    peer::domain::{Due, Lost},
    step::command,
};

use super::check;
use crate::{
    peers::{domain_json, peer_json},
    server::{Api, Reply, Routes},
};

pub fn routes() -> Routes {
    routes!("domain", [lost_domains, check_domain])
}

async fn lost_domains(api: Api, _: ListLostDomains) -> Reply<Items<LostDomainJson>> {
    let lost =
        api.run(Lost).await?.0.into_iter().map(|(peer, domain)| LostDomainJson { peer, domain: domain_json(domain) });
    Ok(Items::all(lost.collect()))
}

async fn check_domain(api: Api, CheckDomain { name }: CheckDomain) -> Reply<PeerJson> {
    if let (Some(due), _) = api.run(Due(Some(name.clone()))).await? {
        check::run(&api, due).await?;
    }
    Ok(peer_json(&api, api.run(command::Peer { name }).await?.0))
}
