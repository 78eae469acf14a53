//! Requires consent to the markets that an invitation names, and explains why an inviter was not
//! reached.

use allod_api::{
    AcceptedMarketJson, DoneJson, Items, ListAcceptedMarkets, RemoveAcceptedMarket,
    invitation_markets,
};
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::{
    model::{address::any_is_open_to_all, codec::Coded, market::MarketUrl, refusal::Refusal},
    peer::{markets::ManageMarkets, pairing::invitation::Scanned, platform::Platform},
    step::table::Key,
};
use serde::{Deserialize, Serialize};

use crate::server::{Api, Reply, Routes};

/// The most accepted markets. The oldest makes way, and is then asked about again.
const ACCEPTED_MAX: usize = 32;

/// The markets that the person has accepted for later codes, oldest first.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct AcceptedMarkets(Vec<MarketUrl>);

impl Coded for AcceptedMarkets {}

impl AcceptedMarkets {
    /// Changes the stored list in one durable step, and returns it.
    async fn update(
        api: &Api,
        change: impl FnOnce(&mut Vec<MarketUrl>) + Send + Sync + 'static,
    ) -> Reply<Vec<MarketUrl>> {
        api.step(|tx| {
            let key = Key::meta("accepted-markets");
            let before: Self = tx.get(&key)?.unwrap_or_default();
            let mut accepted = before.clone();
            change(&mut accepted.0);
            if accepted != before {
                tx.put(&key, &accepted);
            }
            Ok(accepted.0)
        })
        .await
    }

    async fn load(api: &Api) -> Reply<Vec<MarketUrl>> {
        Self::update(api, |_| ()).await
    }
}

pub fn routes() -> Routes {
    routes!("pairing", [list_accepted_markets, remove_accepted_market])
}

/// Handles `GET /v1/accepted-markets`.
async fn list_accepted_markets(
    api: Api,
    _: ListAcceptedMarkets,
) -> Reply<Items<AcceptedMarketJson>> {
    let accepted = AcceptedMarkets::load(&api).await?;
    let item = |url: &MarketUrl| AcceptedMarketJson {
        market: url.to_string(),
    };
    Ok(accepted.iter().map(item).collect())
}

/// Handles `POST /v1/accepted-markets/remove`.
async fn remove_accepted_market(api: Api, request: RemoveAcceptedMarket) -> Reply<DoneJson> {
    let market = MarketUrl::parse(&request.market).ok_or(NodeRefusal::BadMarket {})?;
    AcceptedMarkets::update(&api, move |accepted| accepted.retain(|url| *url != market)).await?;
    Ok(DoneJson::done())
}

/// Stores that later codes may name the markets of this one to which the caller has `agreed`.
pub async fn accept_markets(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut markets = scanned.markets_for(api.platform());
    markets.retain(|url| is_among(url, agreed));
    AcceptedMarkets::update(api, move |accepted| {
        accepted.retain(|url| !markets.contains(url));
        accepted.extend(markets);
        accepted.drain(..accepted.len().saturating_sub(ACCEPTED_MAX));
    })
    .await?;
    Ok(())
}

fn is_among(url: &MarketUrl, typed: &[String]) -> bool {
    typed
        .iter()
        .any(|text| MarketUrl::parse(text).as_ref() == Some(url))
}

/// Refuses unless each market that a scanned invitation or code would make us contact is one of
/// ours, was accepted before, or is among the URLs that the caller has `agreed` to. A phone also
/// refuses a code without any market, since it can't dial addresses.
pub async fn require_consent(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut unknown = scanned.markets_for(api.platform());
    if unknown.is_empty() && api.platform() == Platform::Phone {
        return Err(NodeRefusal::CodeNotForPhones {}.into());
    }

    unknown.retain(|url| !is_among(url, agreed));
    if !unknown.is_empty() {
        let ours = api.output(ManageMarkets::List).await?;
        let accepted = AcceptedMarkets::load(api).await?;
        unknown.retain(|url| ours.iter().all(|market| market.url != *url));
        unknown.retain(|url| !accepted.contains(url));
    }
    if unknown.is_empty() {
        return Ok(());
    }

    let urls: Vec<&str> = unknown.iter().map(MarketUrl::as_str).collect();
    Err(NodeRefusal::MarketsNotAgreed {
        markets: urls.join(", "),
    }
    .into())
}

/// Checks the caller's consent to the markets of a scanned invitation or code, as
/// [`require_consent`] does, and then lets the network dial its addresses.
pub async fn allow_dialling(api: &Api, scanned: &Scanned, agreed_markets: &[String]) -> Reply<()> {
    require_consent(api, scanned, agreed_markets).await?;
    if let Some(before_dialling) = api.host.hooks.before_dialling {
        before_dialling(api, scanned.addresses()).await;
    }
    Ok(())
}

/// Makes the failure "the inviter did not answer" more specific. It names the markets that were
/// tried too, or says that a market is needed because the inviter has no public address. Any other
/// failure is returned unchanged.
pub fn explain_silence(failure: Failure, scanned: &Scanned, platform: Platform) -> Failure {
    let is_code = failure.id == (Refusal::CounterSilent {}).id();
    if !is_code && failure.id != (Refusal::InviterSilent {}).id() {
        return failure;
    }

    let markets = invitation_markets(scanned, platform).join(", ");
    if !markets.is_empty() {
        return if is_code {
            NodeRefusal::CodeSilentAtMarkets { markets }.into()
        } else {
            NodeRefusal::SilentAtMarkets { markets }.into()
        };
    }

    if any_is_open_to_all(&scanned.addresses()) {
        failure
    } else if is_code {
        NodeRefusal::CodeNeedsMarket {}.into()
    } else {
        NodeRefusal::InviterNeedsMarket {}.into()
    }
}
