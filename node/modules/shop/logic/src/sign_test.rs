//! Tests a company's sign as a phone uses it: the app, then each relay, and the company's website.
//!
//! Each part gives one finding, which names the fix. Only hosts that the company has named are
//! called. No finding repeats what a host has answered.

mod app;
mod browser;
mod relay;

use allod_api::{DoctorJson, TestSign};
use allod_handlers::{
    relays::own_relays,
    server::{Api, Reply, Routes},
};
use allod_messages::doctor::report;
use allod_protocol::{
    model::refusal::Refusal,
    peer::{domain::ManageDomain, pairing::app_address::ShowAppAddress},
    step::command::{self, CodeView},
};
use allod_runtime::doctor::Check;
use futures::future::{join, join_all};

use crate::own_domain;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("codes", [test_sign])
}

async fn test_sign(api: Api, _: TestSign) -> Reply<DoctorJson> {
    if !api.is_company() {
        return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
    }
    let codes = api.output(command::Codes {}).await?;
    Ok(report(run(&api, &codes).await?))
}

/// The lines in `doctor`. Without a code that opens the app, only the website can be wrong.
pub async fn check_for_doctor(api: &Api) -> Vec<Check> {
    let Ok(codes) = api.output(command::Codes {}).await else {
        return Vec::new();
    };
    if codes.iter().any(|code| code.app.is_some()) && !api.system().environment().is_demo() {
        return run(api, &codes).await.unwrap_or_default();
    }

    let site = own_domain::check_site(api).await;
    let is_wrong = |check: &Check| !check.ok && check.id != own_domain::UNANSWERED;
    Vec::from_iter(site.filter(is_wrong))
}

async fn run(api: &Api, codes: &[CodeView]) -> Reply<Vec<Check>> {
    if api.system().environment().is_demo() {
        return Ok(vec![Check::passed(app::NAME, "sign-demo")]);
    }

    let app_url = api.output(ShowAppAddress).await?;
    let relays = own_relays::clients(api).await?;
    let domain = api.output(ManageDomain::Show).await?;
    let mut other_hosts = Vec::from_iter(domain.iter().map(|claim| claim.domain.as_str()));
    other_hosts.extend(relays.iter().map(|(_, client)| client.url().host()));

    let app = app::check(app_url.as_deref(), &other_hosts);
    let (app, site) = join(app, own_domain::check_site(api)).await;
    let site = site.unwrap_or_else(|| Check::passed(own_domain::CHECK_NAME, "sign-site-none"));

    // A phone refuses every card while the website names another key.
    let with_cards = if site.ok { codes } else { &[] };
    let origin = own_domain::app_origin(app_url.as_deref());
    let relay_checks = relays
        .iter()
        .map(|(_, client)| relay::check(api, client, origin, with_cards));

    let mut checks = vec![app];
    checks.extend(join_all(relay_checks).await);
    if relays.is_empty() {
        checks.push(Check::problem(relay::NAME, "sign-relay-none"));
    } else if codes.iter().any(|code| code.relays.is_empty()) {
        checks.push(Check::problem(relay::NAME, "sign-code-without-relay"));
    }
    checks.push(site);
    Ok(checks)
}
