//! The one list of checks that a company's Today, `doctor` and the metrics show, and the routes
//! under `/v1/checks`.
//!
//! No check calls a market. Each reads what the node already knows, so that a scrape or a screen
//! costs no traffic.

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
    sharing::lost_boxes::{ListLostBoxes as ListLostBoxesTask, LostBoxView, RemovedMarkets},
    step::command,
};

/// The certificate of the gateway's port, if it has one.
#[derive(Default)]
pub(crate) struct GatewayCertificate(pub(crate) OnceLock<Arc<Certificate>>);

/// The names that the checks have. They are the labels of a metric.
pub const NAMES: [&str; 6] = [
    "markets",
    "boxes",
    "redundancy",
    "codes",
    "backup",
    "certificate",
];

/// Each market is asked for its limits every ten minutes, so the last call is never older than
/// this.
const LAST_CALL_COUNTS_FOR: Duration = Duration::from_secs(15 * 60);
/// The most customers that one finding names. `/v1/checks/lost-boxes` lists them all.
const NAMED_MAX: usize = 10;
/// So many customers show whether any come through a market. Reading all would take minutes.
const SAMPLE: usize = 20;
/// A company may have too many lost boxes for one step, in which nobody else would be served.
const LOST_PER_STEP: usize = 100;
/// Automatic renewals come 30 days before the end, so by now several have failed.
const CERTIFICATE_WARNING_DAYS: u32 = 14;

pub fn routes() -> Routes {
    routes!("node", [list_checks, list_lost_boxes])
}

/// Runs the checks of this shard. It returns those that fail, and that of the backup in any case.
///
/// # Errors
/// While the node is locked, or its store can't be read.
pub async fn examine(api: &Api) -> Reply<Vec<Check>> {
    let mut checks = Vec::new();

    let markets = own_markets::clients(api).await?;
    for (market, client) in &markets {
        if client.answered_within(LAST_CALL_COUNTS_FOR) == Some(false) {
            checks.push(
                Check::problem("markets", "doctor-market-silent")
                    .with_text("market", market.url.as_str()),
            );
        }
    }

    give_up_silent_markets(api).await?;
    checks.extend(lost_boxes(
        &api.output(ListLostBoxesTask {
            after: None,
            limit: NAMED_MAX + 1,
        })
        .await?,
    ));

    if let [(only, _)] = markets.as_slice() {
        let customers = api
            .output(command::SomePeers {
                after: None,
                limit: SAMPLE,
            })
            .await?;
        if customers
            .iter()
            .any(|customer| customer.markets == [only.url.clone()])
        {
            checks.push(
                Check::problem("redundancy", "doctor-market-single")
                    .with_text("market", only.url.as_str()),
            );
        }
    }

    let dead = api
        .output(command::Codes {})
        .await?
        .iter()
        .filter(|code| code.is_unusable_for_phones())
        .count();
    if dead > 0 {
        checks.push(Check::problem("codes", "doctor-codes-dead").with_number("count", dead as u64));
    }

    checks.extend(daily_backups::routes::check_backups(api).await);
    checks.extend(
        api.state::<GatewayCertificate>()
            .0
            .get()
            .and_then(|in_use| certificate(in_use)),
    );
    Ok(checks)
}

/// A market may end after its removal, and the other shards did not see it fail when it was
/// removed.
async fn give_up_silent_markets(api: &Api) -> Reply<()> {
    for market in api.output(RemovedMarkets).await? {
        if api.markets().is_silent(&market, LAST_CALL_COUNTS_FOR) {
            own_markets::give_up(api, &market).await?;
        }
    }
    Ok(())
}

fn lost_boxes(lost: &[LostBoxView]) -> Option<Check> {
    let first = lost.first()?;
    let mut names = Vec::from_iter(lost.iter().take(NAMED_MAX).map(|one| one.peer.as_str()));
    if lost.len() > NAMED_MAX {
        names.push("…");
    }

    let check = Check::problem("boxes", "doctor-boxes-lost")
        .with_text("market", first.lost.market.as_str());
    Some(check.with_text("peers", names.join(", ")))
}

fn certificate(in_use: &Certificate) -> Option<Check> {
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
        examine(&api).await?
    } else {
        Vec::new()
    };
    let mut all = report(own).checks;

    for theirs in others
        .forward_request::<Items<CheckJson>>()
        .await
        .into_iter()
        .flat_map(|(_, listed)| listed.items)
    {
        if !theirs.ok
            && all
                .iter()
                .all(|known| known.id != theirs.id || known.facts != theirs.facts)
        {
            all.push(theirs);
        }
    }
    Ok(Items::single_page(all))
}

async fn list_lost_boxes(
    api: Api,
    others: OtherShards,
    _: ListLostBoxes,
) -> Reply<Items<LostBoxJson>> {
    give_up_silent_markets(&api).await?;

    let mut all = Vec::new();
    let mut after = None;
    loop {
        let page = api
            .output(ListLostBoxesTask {
                after,
                limit: LOST_PER_STEP,
            })
            .await?;
        after = page.get(LOST_PER_STEP - 1).map(|last| last.id);
        all.extend(
            page.into_iter()
                .map(|LostBoxView { id, peer, lost }| LostBoxJson {
                    id: id.long(),
                    peer,
                    market: lost.market.to_string(),
                    found: Time(lost.found_at),
                }),
        );

        if after.is_none() {
            break;
        }
    }

    all.extend(
        others
            .forward_request::<Items<LostBoxJson>>()
            .await
            .into_iter()
            .flat_map(|(_, listed)| listed.items),
    );
    Ok(Items::single_page(all))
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
        let lost = Vec::from_iter((0..=NAMED_MAX).map(|number| LostBoxView {
            id: RelationshipId::from_bytes([7; 16]),
            peer: format!("c{number}"),
            lost: LostBox {
                market: market.clone(),
                found_at: Timestamp::from_millis(0),
            },
        }));

        assert_eq!(lost_boxes(&[]), None);
        assert_eq!(
            lost_boxes(&lost[..2]).unwrap().facts[1],
            ("peers", Fact::Text("c0, c1".to_owned()))
        );
        assert!(
            matches!(&lost_boxes(&lost).unwrap().facts[1].1, Fact::Text(names) if names.ends_with("c9, …"))
        );
    }
}
