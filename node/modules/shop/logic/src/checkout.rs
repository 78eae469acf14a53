//! Routes under `/v1/checkout`, with which a company sets up the checkout of its web shop.
//!
//! No file is stored. Each answer makes them from the present code and keys, so a restore or a
//! replacement of the codes changes them.

mod files;
mod published;

use std::time::Duration;

use allod_api::{
    CheckoutJson, OrText, PlannedAskJson, RemoveCheckout, RemovedCheckoutJson, SetCheckout,
    ShowCheckout,
};
use allod_handlers::{
    pairing::routes::parse_planned_ask,
    relays::own_relays,
    server::{Api, Reply, Routes},
};
use allod_protocol::{
    model::{limits::LEASE_MAX, postal, refusal::Refusal},
    peer::{
        domain::ManageDomain,
        pairing::{
            app_address::ShowAppAddress,
            checkout_settings::{CheckoutSettings, RemoveSettings, SaveSettings, ShowSettings},
            code::RemoveCode,
        },
    },
    sharing::recipients::RecipientsTask,
    step::command::{self, CodeView, PairingAsk},
};
use allod_runtime::{doctor::Check, failure::NodeRefusal};

use self::files::SiteFiles;
use crate::{
    own_checkout::{Checkout, Page, load_codes},
    own_domain::{self, FileCheck},
};

/// The purpose of an order's loan.
const DELIVERY: &str = "DeliveryOfGoods";
/// How long that loan lasts unless the company says otherwise.
const DEFAULT_DURATION: Duration = Duration::from_secs(30 * 86_400);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("checkout", [set_checkout, show_checkout, remove_checkout])
}

async fn set_checkout(api: Api, request: SetCheckout) -> Reply<CheckoutJson> {
    if !api.is_company() {
        return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
    }
    let page = Page::parse(&request.page).ok_or(NodeRefusal::CheckoutBadPage {})?;
    let lasts = request
        .lasts_s
        .map_or(DEFAULT_DURATION, Duration::from_secs);
    let ask = ask_of_an_order(lasts)?;
    if api.output(ShowAppAddress).await?.is_none() {
        return Err(NodeRefusal::CheckoutNeedsApp {}.into());
    }
    if needs_relay(&api) && own_relays::clients(&api).await?.is_empty() {
        return Err(NodeRefusal::CheckoutNeedsRelay {}.into());
    }

    // Another domain would stop the codes that the company has printed.
    if let Some(claim) = api.output(ManageDomain::Show).await? {
        page.require_on(&claim.domain)?;
    } else {
        api.output(ManageDomain::Prove(page.host)).await?;
    }

    let settings = CheckoutSettings {
        page: page.url,
        has_invoices: request.invoices,
    };
    api.output(SaveSettings { settings, lasts }).await?;
    ensure_code(&api, ask).await?;
    describe(&api, FileCheck::Skip).await
}

/// Phones reach a shop only through a relay. A demo's customers are all on its own computer.
fn needs_relay(api: &Api) -> bool {
    !api.system().environment().is_demo()
}

/// Whether every customer can reach the shop by this code.
fn is_usable(api: &Api, code: &CodeView) -> bool {
    !needs_relay(api) || !code.relays.is_empty()
}

fn ask_of_an_order(lasts: Duration) -> Reply<Box<PairingAsk>> {
    // A customer's Allod would end the loan earlier than the company expects.
    if lasts > LEASE_MAX {
        let days = LEASE_MAX.as_secs() / 86_400;
        return Err(NodeRefusal::CheckoutTooLong { days }.into());
    }

    parse_planned_ask(PlannedAskJson {
        selectors: vec!["contact/me/name".to_owned(), postal::WHOLE.to_owned()],
        purpose: OrText::Text(DELIVERY.to_owned()),
        lasts_s: Some(lasts.as_secs()),
        ..PlannedAskJson::default()
    })
}

/// Leaves the company with one checkout code, which phones can use.
async fn ensure_code(api: &Api, ask: Box<PairingAsk>) -> Reply<()> {
    let mut others = load_codes(api).await?;
    if let Some(usable) = others.iter().position(|code| is_usable(api, code)) {
        others.remove(usable);
    } else {
        let at = command::CodeAddresses::Here;
        api.output(command::AddCheckoutCode { ask, at }).await?;
    }

    for other in others {
        let code = other.id.to_full_string();
        api.output(RemoveCode { code }).await?;
    }
    Ok(())
}

async fn show_checkout(api: Api, request: ShowCheckout) -> Reply<CheckoutJson> {
    let check = if request.unchecked {
        FileCheck::Skip
    } else {
        FileCheck::Fetch
    };
    describe(&api, check).await
}

/// Describes the checkout. It refuses one that can't work, and says what that one needs.
async fn describe(api: &Api, check: FileCheck) -> Reply<CheckoutJson> {
    let checkout = Checkout::load(api).await?;
    let checkout = checkout.ok_or(NodeRefusal::NoCheckout {})?;
    if !is_usable(api, &checkout.code) || api.output(ManageDomain::Show).await?.is_none() {
        let page = checkout.settings.page;
        return Err(NodeRefusal::CheckoutOutdated { page }.into());
    }

    let own = own_domain::run_domain_task(api, ManageDomain::Show, check).await?;
    let listed = checkout.to_listed(&own.domain)?;
    let mut files = SiteFiles::with_button(&own, &listed)?;
    if matches!(check, FileCheck::Fetch) {
        published::check(api, &mut files, &listed.link).await?;
    }

    let recipients = api.output(RecipientsTask::List).await?.into_iter();
    let carriers = recipients.filter(|(purpose, _)| *purpose == DELIVERY);
    let lasts = checkout.code.ask.and_then(|ask| ask.duration);
    Ok(CheckoutJson {
        page: listed.page,
        link: listed.link,
        tag: files::TAG.to_owned(),
        needs_upload: !published::were_seen(api, &files).await?,
        files: files.into_list(),
        site: own.domain,
        lasts_s: lasts.unwrap_or_default().as_secs(),
        invoices: checkout.settings.has_invoices,
        carriers: carriers.map(|(_, carrier)| carrier.name).collect(),
    })
}

async fn remove_checkout(api: Api, _: RemoveCheckout) -> Reply<RemovedCheckoutJson> {
    let settings = api.output(ShowSettings).await?;
    let mut removed = RemovedCheckoutJson {
        page: settings.ok_or(NodeRefusal::NoCheckout {})?.page,
        files: Vec::new(),
    };
    api.output(RemoveSettings).await?;

    if api.output(ManageDomain::Show).await?.is_some() {
        let own = own_domain::run_domain_task(&api, ManageDomain::Show, FileCheck::Skip).await?;
        removed.files = SiteFiles::without_button(&own).into_list();
    }
    Ok(removed)
}

/// The line in `doctor` for a company that has a checkout.
pub async fn check_checkout(api: &Api) -> Option<Check> {
    const NAME: &str = "checkout";

    Checkout::load(api).await.ok()??;
    let checkout = match describe(api, FileCheck::Fetch).await {
        Ok(checkout) => checkout,
        Err(failure) => return Some(Check::from_failure(NAME, failure)),
    };
    Some(match checkout.first_problem() {
        Some((id, url)) => Check::problem(NAME, id).with_text("url", url),
        None => Check::passed(NAME, "checkout-published").with_text("site", &checkout.site),
    })
}
