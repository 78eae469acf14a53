//! Routes under `/v1/markets`, which add, remove and list our markets.

use std::collections::BTreeSet;

use allod_api::{AddMarket, Items, ListMarkets, MarketJson, RemoveMarket, to_texts};
use allod_core::{
    domain_file,
    failure::NodeRefusal,
    http_client::Route,
    market::client::{MarketClient, MarketError},
    system::Environment,
};
use allod_protocol::{
    model::{
        limits::OFFER_ITEMS_MAX,
        market::{Area, Category, MarketUrl, Proxy},
    },
    peer::{
        domain::{CheckResult, ManageDomain},
        markets::{ManageMarkets, Market},
    },
};
use futures::future::join_all;

use super::own_markets::{WAIT_MAX, apply_market_list, clients, give_up, prove_company};
use crate::server::{Api, Reply, Routes};

const PROXY_MAX_BYTES: usize = 512;

pub fn routes() -> Routes {
    routes!("markets", [list_markets, add_market, remove_market])
}

/// Handles `GET /v1/markets`.
async fn list_markets(api: Api, _: ListMarkets) -> Reply<Items<MarketJson>> {
    let markets = clients(&api).await?;
    let probes = markets
        .into_iter()
        .map(|(market, client)| probe_market(&api, market, client));
    Ok(Items::single_page(join_all(probes).await))
}

/// Describes a market, after asking it whether it is online.
async fn probe_market(api: &Api, market: Market, client: MarketClient) -> MarketJson {
    let company_key = prove_company(api, &client).await.ok().flatten();
    let about = client.fetch_info_within(WAIT_MAX).await.ok();
    let round_s = about.as_ref().map(|about| about.round_s);
    let proxy = market.proxy.as_ref();
    MarketJson {
        market: market.url.to_string(),
        online: round_s.is_some(),
        round_s,
        sells: to_texts(market.sells.iter().map(|category| category.as_str())),
        areas: to_texts(&market.areas),
        proxy: proxy.map(|proxy| proxy.address().to_owned()),
        needs_login: market.needs_login(),
        company_key: company_key.as_ref().map(domain_file::format_key),
        allowance: about.and_then(|about| about.allowance),
    }
}

/// Handles `POST /v1/markets`.
async fn add_market(api: Api, request: AddMarket) -> Reply<Items<MarketJson>> {
    let environment = api.system().environment();
    let keeps_proxy = request.proxy.is_none() && !request.no_proxy;
    let mut market = parse_market(environment, request)?;
    let ours = api.output(ManageMarkets::List).await?;
    // Without its proxy, the market would learn her IP address.
    if keeps_proxy && let Some(known) = ours.iter().find(|known| known.url == market.url) {
        market.proxy.clone_from(&known.proxy);
    }
    if !market.sells.is_empty() {
        require_proven_domain(&api).await?;
    }

    let is_known = ours
        .iter()
        .any(|known| known.url == market.url && proxy_url(known) == proxy_url(&market));
    if !is_known {
        let client = MarketClient::new(environment, &market.access());
        verify_market(&client, market.proxy.is_some()).await?;
    }
    change_and_list(api, ManageMarkets::Add(market)).await
}

/// Fetches the file of our own domain, and refuses unless it lists our key. Selling at a market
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

/// Handles `POST /v1/markets/remove`, and lists the remaining markets. If the removed market does
/// not answer, our boxes there are recorded as lost.
async fn remove_market(api: Api, request: RemoveMarket) -> Reply<Items<MarketJson>> {
    let url = MarketUrl::parse(&request.market).ok_or(NodeRefusal::BadMarket {})?;
    let is_silent = match clients(&api)
        .await?
        .iter()
        .find(|(market, _)| market.url == url)
    {
        Some((_, client)) => client.fetch_info_within(WAIT_MAX).await.is_err(),
        None => false,
    };

    apply_market_list(&api, &api.output(ManageMarkets::Remove(url.clone())).await?);
    if is_silent {
        give_up(&api, &url).await?;
    }
    list_markets(api, ListMarkets::new()).await
}

async fn change_and_list(api: Api, task: ManageMarkets) -> Reply<Items<MarketJson>> {
    apply_market_list(&api, &api.output(task).await?);
    list_markets(api, ListMarkets::new()).await
}

/// Checks that a market answers at the client's URL, and gives that same URL as its own.
/// `has_proxy` only changes the refusal for silence, which the proxy may have caused.
async fn verify_market(client: &MarketClient, has_proxy: bool) -> Reply<()> {
    let market = client.url();
    let about = match client.fetch_info().await {
        Err(MarketError::Unreachable) if has_proxy => {
            return Err(NodeRefusal::MarketOrProxySilent {
                market: market.to_string(),
            }
            .into());
        }
        answer => answer.map_err(|error| error.to_failure(market))?,
    };

    match MarketUrl::parse(&about.url) {
        Some(own) if own == *market => Ok(()),
        Some(own) => Err(NodeRefusal::MarketElsewhere {
            market: market.to_string(),
            own: own.to_string(),
        }
        .into()),
        None => Err(NodeRefusal::NotAMarket {
            market: market.to_string(),
        }
        .into()),
    }
}

/// Validates a request to add a market: its URL, its proxy, and the categories and areas in which a
/// company sells there. Those two are given together or not at all.
fn parse_market(environment: &dyn Environment, request: AddMarket) -> Result<Market, NodeRefusal> {
    let url = MarketUrl::parse(&request.market).ok_or(NodeRefusal::BadMarket {})?;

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

    Ok(Market {
        url,
        proxy: request.proxy.as_deref().map(Proxy::new),
        sells: sells.into_iter().collect(),
        areas: areas.into_iter().collect(),
    })
}

/// Whether this is the URL of a proxy that we can use. SOCKS 4 is left out, since our own name
/// server would learn the market's name.
fn is_usable_proxy(environment: &dyn Environment, url: &str) -> bool {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    url.len() <= PROXY_MAX_BYTES
        && matches!(scheme, "http" | "https" | "socks5" | "socks5h")
        && !rest.trim_end_matches('/').contains(['/', '?', '#'])
        && environment.connect(Route::Proxy(url.to_owned())).is_some()
}

/// The URL of a market's proxy. The inner value is `None` while its login is missing.
fn proxy_url(market: &Market) -> Option<Option<&str>> {
    market.proxy.as_ref().map(Proxy::url)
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

        let is_proxy = |url| is_usable_proxy(allod_core::computer::COMPUTER, url);
        assert!(
            is_proxy("socks5://ana:secret@127.0.0.1:9050")
                && is_proxy("http://proxy.example:3128/")
        );

        for bad in [
            "socks4://127.0.0.1:9050",
            "127.0.0.1:9050",
            "http://ana:1/x@proxy.example",
            "http://",
        ] {
            assert!(!is_proxy(bad), "{bad}");
        }
    }
}
