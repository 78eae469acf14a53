//! The health checks of a company, which the Today screen, `doctor` and the metrics all show, and
//! the routes under `/v1/checks`.
//!
//! No check calls a market. Each reads what the node already knows, so that a scrape or a screen
//! causes no traffic.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_api::{CheckJson, Items, ListChecks, ListLostBoxes, LostBoxJson, Time};
use allod_app::{
    markets::own_markets,
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_core::{computer::tls::Certificate, doctor::Check};
use allod_daemon::daily_backups;
use allod_messages::doctor::report;
use allod_protocol::{
    model::market::MarketUrl,
    sharing::lost_boxes::{ListLostBoxes as ListLostBoxesTask, ListRemovedMarkets, LostBoxView},
    step::command,
};

/// The certificate of the gateway's port, if it has one.
#[derive(Default)]
pub(crate) struct GatewayCertificate(pub(crate) OnceLock<Arc<Certificate>>);

/// The names that the checks have. They are the labels of a metric.
pub const CHECK_NAMES: [&str; 6] = [
    "markets",
    "boxes",
    "redundancy",
    "codes",
    "backup",
    "certificate",
];

/// Each market is asked for its limits every ten minutes, so the last call is never older than
/// this.
const LAST_CALL_AGE_MAX: Duration = Duration::from_secs(15 * 60);
/// The most customers that one finding names. `/v1/checks/lost-boxes` lists them all.
const NAMED_CUSTOMERS_MAX: usize = 10;
/// The customers that are read to see whether any depend on a market. Reading all would take
/// minutes.
const CUSTOMER_SAMPLE_SIZE: usize = 20;
/// The lost boxes that one step lists. The engine serves nobody else during a step.
const LOST_BOXES_PER_STEP: usize = 100;
/// Automatic renewals begin 30 days before expiry, so several have failed when this few are left.
const CERTIFICATE_WARNING_DAYS: u32 = 14;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("node", [list_checks, list_lost_boxes])
}

/// Runs the checks of this shard. It returns those that fail, and that of the backup in any case.
///
/// # Errors
/// While the node is locked, or its store can't be read.
pub async fn run_checks(api: &Api) -> Reply<Vec<Check>> {
    let mut checks = Vec::new();

    let markets = own_markets::clients(api).await?;
    for (market, client) in &markets {
        // A login that a restore left out is reported with the other such secrets.
        let needs_login = market
            .proxy
            .as_ref()
            .is_some_and(|proxy| proxy.url().is_none());
        if !needs_login && client.answered_within(LAST_CALL_AGE_MAX) == Some(false) {
            checks.push(
                Check::problem("markets", "doctor-market-silent")
                    .with_text("market", market.url.as_str()),
            );
        }
    }

    give_up_silent_markets(api).await?;
    let first_lost = ListLostBoxesTask {
        after: None,
        limit: NAMED_CUSTOMERS_MAX + 1,
    };
    let lost = api.output(first_lost).await?;
    checks.extend(check_lost_boxes(&lost));

    if let [(only_market, _)] = markets.as_slice() {
        checks.extend(check_redundancy(api, &only_market.url).await?);
    }

    checks.extend(check_codes(api).await?);
    checks.extend(daily_backups::routes::check_backups(api).await);

    if let Some(in_use) = api.state::<GatewayCertificate>().0.get() {
        checks.extend(check_certificate(in_use));
    }
    Ok(checks)
}

/// Reports a problem if customers can be reached only through the company's single market.
async fn check_redundancy(api: &Api, only_market: &MarketUrl) -> Reply<Option<Check>> {
    let sample = command::SomePeers {
        after: None,
        limit: CUSTOMER_SAMPLE_SIZE,
    };
    let customers = api.output(sample).await?;
    let is_relied_on = customers
        .iter()
        .any(|customer| customer.markets == [only_market.clone()]);
    if !is_relied_on {
        return Ok(None);
    }

    let check = Check::problem("redundancy", "doctor-market-single");
    Ok(Some(check.with_text("market", only_market.as_str())))
}

/// Reports a problem if phones can't use some of the counter codes.
async fn check_codes(api: &Api) -> Reply<Option<Check>> {
    let codes = api.output(command::Codes {}).await?;
    let unusable = codes
        .iter()
        .filter(|code| code.is_unusable_for_phones())
        .count();
    if unusable == 0 {
        return Ok(None);
    }

    let check = Check::problem("codes", "doctor-codes-dead");
    Ok(Some(check.with_number("count", unusable as u64)))
}

/// Gives up the boxes at each removed market that no longer answers.
///
/// A market may shut down after its removal, and only the shard that removed it checked it then.
async fn give_up_silent_markets(api: &Api) -> Reply<()> {
    for market in api.output(ListRemovedMarkets).await? {
        if api.markets().is_silent(&market, LAST_CALL_AGE_MAX) {
            own_markets::give_up(api, &market).await?;
        }
    }
    Ok(())
}

/// Reports the customers whose boxes are lost, if there are any.
fn check_lost_boxes(lost: &[LostBoxView]) -> Option<Check> {
    let first = lost.first()?;
    let mut names: Vec<_> = lost
        .iter()
        .take(NAMED_CUSTOMERS_MAX)
        .map(|view| view.peer.as_str())
        .collect();
    if lost.len() > NAMED_CUSTOMERS_MAX {
        names.push("…");
    }

    let check = Check::problem("boxes", "doctor-boxes-lost")
        .with_text("market", first.lost.market.as_str());
    Some(check.with_text("peers", names.join(", ")))
}

/// Reports a certificate whose renewal was refused, or that expires soon.
fn check_certificate(in_use: &Certificate) -> Option<Check> {
    const NAME: &str = "certificate";
    if in_use.is_renewal_refused() {
        Some(Check::problem(NAME, "doctor-certificate-refused"))
    } else if in_use.expires_within(Duration::from_secs(86_400) * CERTIFICATE_WARNING_DAYS) {
        Some(
            Check::problem(NAME, "doctor-certificate-ending")
                .with_number("days", CERTIFICATE_WARNING_DAYS.into()),
        )
    } else {
        None
    }
}

async fn list_checks(api: Api, others: OtherShards, _: ListChecks) -> Reply<Items<CheckJson>> {
    let own = if api.is_company() {
        run_checks(&api).await?
    } else {
        Vec::new()
    };
    let mut checks = report(own).checks;

    let remote_lists = others.forward_request::<Items<CheckJson>>().await;
    for remote in remote_lists.into_iter().flat_map(|(_, list)| list.items) {
        let is_duplicate = checks
            .iter()
            .any(|known| known.id == remote.id && known.facts == remote.facts);
        if !remote.ok && !is_duplicate {
            checks.push(remote);
        }
    }
    Ok(Items::single_page(checks))
}

async fn list_lost_boxes(
    api: Api,
    others: OtherShards,
    _: ListLostBoxes,
) -> Reply<Items<LostBoxJson>> {
    give_up_silent_markets(&api).await?;

    let mut boxes = Vec::new();
    let mut after = None;
    loop {
        let limit = LOST_BOXES_PER_STEP;
        let page = api.output(ListLostBoxesTask { after, limit }).await?;
        // Only a full page can have another after it.
        after = page.get(limit - 1).map(|last| last.id);
        boxes.extend(page.into_iter().map(lost_box_json));

        if after.is_none() {
            break;
        }
    }

    for (_, list) in others.forward_request::<Items<LostBoxJson>>().await {
        boxes.extend(list.items);
    }
    Ok(Items::single_page(boxes))
}

fn lost_box_json(view: LostBoxView) -> LostBoxJson {
    LostBoxJson {
        id: view.id.to_full_string(),
        peer: view.peer,
        market: view.lost.market.to_string(),
        found: Time(view.lost.found_at),
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::{
        model::{id::RelationshipId, market::MarketUrl, refusal::Fact, time::Timestamp},
        sharing::lost_boxes::LostBox,
    };

    use super::*;

    #[test]
    fn the_customers_of_lost_boxes_are_named_and_a_longer_list_says_that_it_goes_on() {
        let market = MarketUrl::parse("market.example").unwrap();
        let lost = Vec::from_iter((0..=NAMED_CUSTOMERS_MAX).map(|number| LostBoxView {
            id: RelationshipId::from_bytes([7; 16]),
            peer: format!("c{number}"),
            lost: LostBox {
                market: market.clone(),
                found_at: Timestamp::from_millis(0),
            },
        }));

        assert_eq!(check_lost_boxes(&[]), None);
        assert_eq!(
            check_lost_boxes(&lost[..2]).unwrap().facts[1],
            ("peers", Fact::Text("c0, c1".to_owned()))
        );
        assert!(
            matches!(&check_lost_boxes(&lost).unwrap().facts[1].1, Fact::Text(names) if names.ends_with("c9, …"))
        );
    }
}
