//! The request in a verified card.

use allod_handlers::pairing::card_fetch::CardFetch;
use allod_phone_environment::BROWSER;
use allod_protocol::{
    model::{
        address::is_domain,
        relay::{NamedBy, RelayAccess},
        time::Timestamp,
    },
    peer::{
        domain::CheckResult,
        pairing::{
            card_check::SiteKey,
            invitation::{Scanned, parse_scanned},
        },
        petname::strip_badges,
        platform::Platform,
    },
    wire::{body::Asked, card::Card, preview::ShownAsk},
};
use allod_runtime::{domain_file::PublishedFile, relay::client::RelayClient};
use allod_text::untrusted::plain;

/// What a company asks of whoever scans its code.
pub struct Request {
    /// What it calls itself, without what could pass for our own judgement.
    pub name: String,
    /// The site that has confirmed the card.
    pub site: Option<String>,
    pub asked: Box<Asked>,
    /// Whether the code is that of a web shop's checkout.
    pub is_checkout: bool,
}

impl Request {
    /// Fetches the request of a counter code. An invitation has none here, since its relays need
    /// the person's consent. Nor has a card that its site denies.
    pub async fn fetch(text: &str) -> Option<Self> {
        let scanned @ Scanned::Code(_) = parse_scanned(text).ok()? else {
            return None;
        };
        let client = |url| {
            let named_by = NamedBy::Others;
            RelayClient::new(BROWSER, &RelayAccess { url, named_by })
        };
        let relays = Vec::from_iter(scanned.relays_for(Platform::Phone).into_iter().map(client));
        if relays.is_empty() {
            return None;
        }

        let fetch = CardFetch {
            environment: BROWSER,
            scanned: &scanned,
            relays,
            hosts: Vec::new(),
        };
        let (valid, file) = fetch.run().await.ok()?;
        let card = scanned.open_card(&valid.filed, file.card_key()).ok()?;
        Self::from_card(card, &file)
    }

    fn from_card(card: Card, file: &PublishedFile) -> Option<Self> {
        let now = Timestamp::from_millis(js_sys::Date::now() as u64);
        let is_card_key_named = file.card_key() == SiteKey::Named(card.card_key());
        let claim = card
            .domain
            .filter(|claim| now < claim.until && is_domain(&claim.domain));
        let site = match claim.map(|claim| (file.find_key(&claim.key), claim.domain)) {
            None | Some((CheckResult::NoAnswer, _)) => None,
            Some((CheckResult::Named, domain)) if is_card_key_named => Some(domain),
            Some(_) => return None,
        };

        // The app refuses a checkout that no site has confirmed.
        let is_checkout = card.body.preview.checkout;
        if is_checkout && site.is_none() {
            return None;
        }

        let ShownAsk::Here { asked, .. } = card.body.preview.ask else {
            return None;
        };
        let name = strip_badges(&plain(&card.body.preview.name));
        Some(Self {
            name,
            site,
            asked,
            is_checkout,
        })
    }
}
