//! Routes under `/v1/relays`, which add, remove and list our relays.

use std::collections::BTreeSet;

use allod_api::{AddRelay, Items, ListRelays, RelayJson, RemoveRelay, to_texts};
use allod_protocol::{
    model::{
        limits::OFFER_ITEMS_MAX,
        relay::{Area, Category, Proxy, RelayUrl},
    },
    peer::{
        domain::{CheckResult, ManageDomain},
        relays::{ManageRelays, Relay},
    },
};
use allod_runtime::{
    domain_file, failure::NodeRefusal, http_client::Route, relay::client::RelayClient,
    system::Environment,
};
use futures::future::join_all;

use super::own_relays::{WAIT_MAX, apply_relay_list, clients, give_up, prove_company};
use crate::server::{Api, Reply, Routes};

const PROXY_MAX_BYTES: usize = 512;

pub fn routes() -> Routes {
    routes!("relays", [list_relays, add_relay, remove_relay])
}

/// Handles `GET /v1/relays`.
async fn list_relays(api: Api, _: ListRelays) -> Reply<Items<RelayJson>> {
    let relays = clients(&api).await?;
    let probes = relays
        .into_iter()
        .map(|(relay, client)| probe_relay(&api, relay, client));
    Ok(Items::single_page(join_all(probes).await))
}

/// Describes a relay, after asking it whether it is online.
async fn probe_relay(api: &Api, relay: Relay, client: RelayClient) -> RelayJson {
    let company_key = prove_company(api, &client).await.ok().flatten();
    let about = client.fetch_info_within(WAIT_MAX).await.ok();
    let round_s = about.as_ref().map(|about| about.round_s);
    let proxy = relay.proxy.as_ref();
    RelayJson {
        relay: relay.url.to_string(),
        online: round_s.is_some(),
        round_s,
        sells: to_texts(relay.sells.iter().map(|category| category.as_str())),
        areas: to_texts(&relay.areas),
        proxy: proxy.map(|proxy| proxy.address().to_owned()),
        needs_login: relay.needs_login(),
        company_key: company_key.as_ref().map(domain_file::format_key),
        allowance: about.and_then(|about| about.allowance),
    }
}

/// Handles `POST /v1/relays`.
async fn add_relay(api: Api, request: AddRelay) -> Reply<Items<RelayJson>> {
    let environment = api.system().environment();
    let keeps_proxy = request.proxy.is_none() && !request.no_proxy;
    let mut relay = parse_relay(environment, request)?;
    let ours = api.output(ManageRelays::List).await?;
    // Without its proxy, the relay would learn her IP address.
    if keeps_proxy && let Some(known) = ours.iter().find(|known| known.url == relay.url) {
        relay.proxy.clone_from(&known.proxy);
    }
    if !relay.sells.is_empty() {
        require_proven_domain(&api).await?;
    }

    let is_known = ours
        .iter()
        .any(|known| known.url == relay.url && proxy_url(known) == proxy_url(&relay));
    if !is_known {
        let client = RelayClient::new(environment, &relay.access());
        verify_relay(&client).await?;
    }
    change_and_list(api, ManageRelays::Add(relay)).await
}

/// Fetches the file of our own domain, and refuses unless it lists our key. Selling on a market
/// needs that proof.
async fn require_proven_domain(api: &Api) -> Reply<()> {
    let claim = api.output(ManageDomain::Show).await?;
    let claim = claim.ok_or(NodeRefusal::SellerUnproven {})?;

    let (found, _) = domain_file::fetch(api.system().environment(), &claim).await;
    if found != CheckResult::Named {
        return Err(NodeRefusal::SellerUnproven {}.into());
    }
    Ok(())
}

/// Handles `POST /v1/relays/remove`, and lists the remaining relays. If the removed relay does
/// not answer, our mailboxes there are recorded as lost.
async fn remove_relay(api: Api, request: RemoveRelay) -> Reply<Items<RelayJson>> {
    let url = RelayUrl::parse(&request.relay).ok_or(NodeRefusal::BadRelay {})?;
    let is_silent = match clients(&api)
        .await?
        .iter()
        .find(|(relay, _)| relay.url == url)
    {
        Some((_, client)) => client.fetch_info_within(WAIT_MAX).await.is_err(),
        None => false,
    };

    apply_relay_list(&api, &api.output(ManageRelays::Remove(url.clone())).await?);
    if is_silent {
        give_up(&api, &url).await?;
    }
    list_relays(api, ListRelays::new()).await
}

async fn change_and_list(api: Api, task: ManageRelays) -> Reply<Items<RelayJson>> {
    apply_relay_list(&api, &api.output(task).await?);
    list_relays(api, ListRelays::new()).await
}

/// Checks that a relay answers at the client's URL, and gives that same URL as its own.
async fn verify_relay(client: &RelayClient) -> Reply<()> {
    let relay = client.url();
    let about = client.fetch_info().await;
    let about = about.map_err(|error| error.to_failure(relay))?;

    match RelayUrl::parse(&about.url) {
        Some(own) if own == *relay => Ok(()),
        Some(own) => Err(NodeRefusal::RelayElsewhere {
            relay: relay.to_string(),
            own: own.to_string(),
        }
        .into()),
        None => Err(NodeRefusal::NotARelay {
            relay: relay.to_string(),
        }
        .into()),
    }
}

/// Validates a request to add a relay: its URL, its proxy, and the categories and areas in which a
/// company sells there. Those two are given together or not at all.
fn parse_relay(environment: &dyn Environment, request: AddRelay) -> Result<Relay, NodeRefusal> {
    let url = RelayUrl::parse(&request.relay).ok_or(NodeRefusal::BadRelay {})?;

    let bad = |what: &str| NodeRefusal::BadSelling {
        what: what.to_owned(),
    };
    let sells: Option<BTreeSet<_>> = request
        .sells
        .iter()
        .map(|word| Category::parse(word))
        .collect();
    let areas: Option<BTreeSet<_>> = request.areas.iter().map(|word| Area::parse(word)).collect();
    let sells = sells.ok_or_else(|| bad("category"))?;
    let areas = areas
        .filter(|areas| areas.len() <= OFFER_ITEMS_MAX)
        .ok_or_else(|| bad("area"))?;
    if sells.is_empty() != areas.is_empty() {
        return Err(bad("both"));
    }

    if let Some(proxy) = &request.proxy
        && !is_usable_proxy(environment, proxy)
    {
        return Err(NodeRefusal::BadProxy {});
    }

    Ok(Relay {
        url,
        proxy: request.proxy.as_deref().map(Proxy::new),
        sells: sells.into_iter().collect(),
        areas: areas.into_iter().collect(),
    })
}

/// Whether this is the URL of a proxy that we can use. SOCKS 4 is left out, since our own name
/// server would learn the relay's name.
fn is_usable_proxy(environment: &dyn Environment, url: &str) -> bool {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let scheme = scheme.to_ascii_lowercase();
    url.len() <= PROXY_MAX_BYTES
        && matches!(scheme.as_str(), "http" | "https" | "socks5" | "socks5h")
        && !rest.trim_end_matches('/').contains(['/', '?', '#'])
        && environment.connect(Route::Proxy(url.to_owned())).is_some()
}

/// The URL of a relay's proxy. The inner value is `None` while its login is missing.
fn proxy_url(relay: &Relay) -> Option<Option<&str>> {
    relay.proxy.as_ref().map(Proxy::url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proxy_is_shown_without_its_password_and_never_leaves_names_to_our_own_name_server() {
        assert_eq!(
            Proxy::new("socks5://ana:p@ss@127.0.0.1:9050").address(),
            "socks5://127.0.0.1:9050"
        );

        let is_proxy = |url| is_usable_proxy(allod_runtime::computer::COMPUTER, url);
        assert!(
            is_proxy("socks5://ana:secret@127.0.0.1:9050")
                && is_proxy("SOCKS5://127.0.0.1:9050")
                && is_proxy("http://proxy.example:3128/")
        );

        for bad in [
            "socks4://127.0.0.1:9050",
            "SOCKS4://127.0.0.1:9050",
            "127.0.0.1:9050",
            "http://ana:1/x@proxy.example",
            "http://",
        ] {
            assert!(!is_proxy(bad), "{bad}");
        }
    }
}
