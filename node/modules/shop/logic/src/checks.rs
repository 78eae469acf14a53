//! The health checks of a company, which the Today screen, `doctor` and the metrics all show, and
//! the routes under `/v1/checks`.
//!
//! No check calls a relay. Each reads what the node already knows, so that a scrape or a screen
//! causes no traffic.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_api::{CheckJson, Items, ListChecks, ListLostMailboxes, LostMailboxJson, Time};
use allod_daemon::daily_backups;
use allod_handlers::{
    relays::own_relays,
    server::{Api, Reply, Routes},
};
use allod_messages::doctor::report;
use allod_protocol::{
    model::relay::RelayUrl,
    sharing::lost_mailboxes::{
        ListLostMailboxes as ListLostMailboxesTask, ListRemovedRelays, LostMailboxView,
    },
    step::command,
};
use allod_runtime::{computer::tls::Certificate, doctor::Check, failed_path::check_silent_relay};

/// The certificate of the gateway's port, if it has one.
#[derive(Default)]
pub(crate) struct GatewayCertificate(pub(crate) OnceLock<Arc<Certificate>>);

/// The names that the checks have. They are the labels of a metric.
pub const CHECK_NAMES: [&str; 6] = [
    "relays",
    "mailboxes",
    "redundancy",
    "codes",
    "backup",
    "certificate",
];

/// Each relay is asked for its limits every ten minutes, so the last call is never older than
/// this.
const LAST_CALL_AGE_MAX: Duration = Duration::from_mins(15);
/// The most customers that one finding names. `/v1/checks/lost-mailboxes` lists them all.
const NAMED_CUSTOMERS_MAX: usize = 10;
/// The customers that are read to see whether any depend on a relay. Reading all would take
/// minutes.
const CUSTOMER_SAMPLE_SIZE: usize = 20;
/// The lost mailboxes that one step lists. The engine serves nobody else during a step.
const LOST_MAILBOXES_PER_STEP: usize = 100;
/// Automatic renewals begin 30 days before expiry, so several have failed when this few are left.
const CERTIFICATE_WARNING_DAYS: u32 = 14;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("node", [list_checks, list_lost_mailboxes])
}

/// Runs the checks. It returns those that fail, and that of the backup in any case.
///
/// # Errors
/// While the node is locked, or its store can't be read.
pub async fn run_checks(api: &Api) -> Reply<Vec<Check>> {
    let mut checks = Vec::new();

    let relays = own_relays::clients(api).await?;
    for (relay, client) in &relays {
        // A login that a restore left out is reported with the other such secrets.
        let needs_login = relay
            .proxy
            .as_ref()
            .is_some_and(|proxy| proxy.url().is_none());
        if !needs_login && client.answered_within(LAST_CALL_AGE_MAX) == Some(false) {
            checks.push(check_silent_relay(&relay.url));
        }
    }

    give_up_silent_relays(api).await?;
    let first_lost = ListLostMailboxesTask {
        after: None,
        limit: NAMED_CUSTOMERS_MAX + 1,
    };
    let lost = api.output(first_lost).await?;
    checks.extend(check_lost_mailboxes(&lost));

    if let [(only_relay, _)] = relays.as_slice() {
        checks.extend(check_redundancy(api, &only_relay.url).await?);
    }

    checks.extend(check_codes(api).await?);
    checks.extend(daily_backups::routes::check_backups(api).await);

    if let Some(in_use) = api.state::<GatewayCertificate>().0.get() {
        checks.extend(check_certificate(in_use));
    }
    Ok(checks)
}

/// Reports a problem if customers can be reached only through the company's single relay.
async fn check_redundancy(api: &Api, only_relay: &RelayUrl) -> Reply<Option<Check>> {
    let sample = command::SomePeers {
        after: None,
        limit: CUSTOMER_SAMPLE_SIZE,
    };
    let customers = api.output(sample).await?;
    let is_relied_on = customers
        .iter()
        .any(|customer| customer.relays == [only_relay.clone()]);
    if !is_relied_on {
        return Ok(None);
    }

    let check = Check::problem("redundancy", "doctor-relay-single");
    Ok(Some(check.with_text("relay", only_relay.as_str())))
}

/// Reports a problem if phones can't use some of the counter codes.
async fn check_codes(api: &Api) -> Reply<Option<Check>> {
    let codes = api.output(command::Codes {}).await?;
    let unusable = codes
        .iter()
        .filter(|code| code.is_unusable_for_phones())
        .count();
    if unusable == 0 {
        let is_unfiled = codes.iter().any(|code| code.is_unfiled);
        return Ok(is_unfiled.then(|| Check::problem("codes", "doctor-codes-unfiled")));
    }

    let check = Check::problem("codes", "doctor-codes-dead");
    Ok(Some(check.with_number("count", unusable as u64)))
}

/// Gives up the mailboxes at each removed relay that no longer answers.
///
/// A relay may shut down after its removal, and it was checked only then.
async fn give_up_silent_relays(api: &Api) -> Reply<()> {
    for relay in api.output(ListRemovedRelays).await? {
        if api.relays().is_silent(&relay, LAST_CALL_AGE_MAX) {
            own_relays::give_up(api, &relay).await?;
        }
    }
    Ok(())
}

/// Reports the customers whose mailboxes are lost, if there are any.
fn check_lost_mailboxes(lost: &[LostMailboxView]) -> Option<Check> {
    let first = lost.first()?;
    let mut names: Vec<_> = lost
        .iter()
        .take(NAMED_CUSTOMERS_MAX)
        .map(|view| view.peer.as_str())
        .collect();
    if lost.len() > NAMED_CUSTOMERS_MAX {
        names.push("…");
    }

    let check = Check::problem("mailboxes", "doctor-mailboxes-lost")
        .with_text("relay", first.lost.relay.as_str());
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

async fn list_checks(api: Api, _: ListChecks) -> Reply<Items<CheckJson>> {
    let checks = if api.is_company() {
        run_checks(&api).await?
    } else {
        Vec::new()
    };
    Ok(Items::single_page(report(checks).checks))
}

async fn list_lost_mailboxes(api: Api, _: ListLostMailboxes) -> Reply<Items<LostMailboxJson>> {
    give_up_silent_relays(&api).await?;

    let mut mailboxes = Vec::new();
    let mut after = None;
    loop {
        let limit = LOST_MAILBOXES_PER_STEP;
        let page = api.output(ListLostMailboxesTask { after, limit }).await?;
        // Only a full page can have another after it.
        after = page.get(limit - 1).map(|last| last.id);
        mailboxes.extend(page.into_iter().map(lost_mailbox_json));

        if after.is_none() {
            break;
        }
    }

    Ok(Items::single_page(mailboxes))
}

fn lost_mailbox_json(view: LostMailboxView) -> LostMailboxJson {
    LostMailboxJson {
        id: view.id.to_full_string(),
        peer: view.peer,
        relay: view.lost.relay.to_string(),
        found: Time(view.lost.found_at),
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::{
        model::{id::RelationshipId, refusal::Fact, relay::RelayUrl, time::Timestamp},
        sharing::lost_mailboxes::LostMailbox,
    };

    use super::*;

    #[test]
    fn the_customers_of_lost_mailboxes_are_named_and_a_longer_list_says_that_it_goes_on() {
        let relay = RelayUrl::parse("relay.example").unwrap();
        let lost = Vec::from_iter((0..=NAMED_CUSTOMERS_MAX).map(|number| LostMailboxView {
            id: RelationshipId::from_bytes([7; 16]),
            peer: format!("c{number}"),
            lost: LostMailbox {
                relay: relay.clone(),
                found_at: Timestamp::from_millis(0),
            },
        }));

        assert_eq!(check_lost_mailboxes(&[]), None);
        assert_eq!(
            check_lost_mailboxes(&lost[..2]).unwrap().facts[1],
            ("peers", Fact::Text("c0, c1".to_owned()))
        );
        assert!(
            matches!(&check_lost_mailboxes(&lost).unwrap().facts[1].1, Fact::Text(names) if names.ends_with("c9, …"))
        );
    }
}
