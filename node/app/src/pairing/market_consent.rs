//! Requires consent to the markets that an invitation names, and explains why an inviter was not
//! reached.

use allod_api::invitation_markets;
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::{
    model::{address::any_is_open_to_all, market::MarketUrl, refusal::Refusal},
    peer::{markets::ManageMarkets, pairing::invitation::Scanned, platform::Platform},
};

use crate::server::{Api, Reply};

/// Refuses unless each market that a scanned invitation or code would make us contact is one of
/// ours, or among the URLs that the caller has `agreed` to. A phone also refuses a code without any
/// market, since it can't dial addresses.
pub async fn require_consent(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut unknown = scanned.markets_for(api.platform());
    if unknown.is_empty() && api.platform() == Platform::Phone {
        return Err(NodeRefusal::CodeNotForPhones {}.into());
    }

    unknown.retain(|url| {
        !agreed
            .iter()
            .any(|typed| MarketUrl::parse(typed).as_ref() == Some(url))
    });
    if !unknown.is_empty() {
        let ours = api.output(ManageMarkets::List).await?;
        unknown.retain(|url| ours.iter().all(|market| market.url != *url));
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
