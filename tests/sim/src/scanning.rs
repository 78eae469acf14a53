//! Scans a company's code or invitation, as the app does: it fetches the card, and has the engine
//! read it.

use std::time::Duration;

use allod_protocol::{
    exchanges::check_ins::{ReadCard, TakeParcelCode},
    model::{
        limits::ORDER_PATIENCE, path::Selector, postal, purpose::Purpose, refusal::Refusal,
        relay::RelayUrl,
    },
    peer::pairing::{
        card_check::SiteKey,
        checkout_link::ListedCheckout,
        invitation::{Scanned, parse_scanned},
    },
    step::command::{
        AddCheckoutCode, CheckIn, CheckInTerms, CodeAddresses, FetchCard, Mode, OwnCheckInView,
        PairingAsk, PreviewView,
    },
    wire::card::CardAddress,
};

use crate::{World, network::NodeId};

impl World {
    /// Scans a code or an invitation whose domain, if it has one, does not answer.
    ///
    /// # Errors
    /// Why it shows no request.
    pub fn scan(&mut self, scanner: NodeId, text: &str) -> Result<PreviewView, Refusal> {
        self.scan_with_site(scanner, text, SiteKey::Unknown)
    }

    /// Scans a code whose domain gives this answer. A computer dials each of its addresses first,
    /// and the first card that is in order counts.
    ///
    /// # Errors
    /// Why it shows no request.
    pub fn scan_with_site(
        &mut self,
        scanner: NodeId,
        text: &str,
        site: SiteKey,
    ) -> Result<PreviewView, Refusal> {
        self.scan_with_file(scanner, text, site, None)
    }

    /// Scans a checkout code, whose shop has published it in the file of its domain.
    ///
    /// # Errors
    /// Why it shows no request.
    pub fn scan_checkout(&mut self, scanner: NodeId, text: &str) -> Result<PreviewView, Refusal> {
        let (site, listed) = published_checkout(text);
        self.scan_with_file(scanner, text, site, Some(&listed))
    }

    /// Orders by a checkout code, to her home or to the saved `address`. It returns the check-in
    /// with its parcel code.
    ///
    /// # Panics
    /// If that is refused, or the loan does not leave.
    pub fn order(&mut self, scanner: NodeId, text: &str, address: Option<&str>) -> OwnCheckInView {
        let seen = self.scan_checkout(scanner, text).expect("it is a checkout");
        let tap = CheckIn {
            address: address.map(|record| record.parse().expect("it is a record")),
            ..tap(&seen)
        };
        let tapped = self.run_ok(scanner, tap);

        self.run_for(ORDER_PATIENCE / 3);
        let check_in = self.run_ok(scanner, take_parcel_code(&tapped));
        assert!(check_in.order.is_some(), "the loan has not left");
        check_in
    }

    /// Like [`Self::scan_with_site`], where the domain's file may also list a checkout.
    ///
    /// # Errors
    /// Why it shows no request.
    pub fn scan_with_file(
        &mut self,
        scanner: NodeId,
        text: &str,
        site: SiteKey,
        checkout: Option<&ListedCheckout>,
    ) -> Result<PreviewView, Refusal> {
        let scanned = parse_scanned(text)?;
        let card = scanned.card_address(site)?;
        let platform = self.nodes[scanner.0].platform;
        let read = |filed, relays| ReadCard {
            text: text.to_owned(),
            filed,
            site,
            checkout: checkout.cloned(),
            relays,
        };

        let mut refusal = Refusal::CounterSilent {};
        for address in scanned.addresses_for(platform) {
            let addresses = vec![address];
            let filed = match self.try_run(scanner, FetchCard { card, addresses }) {
                Ok(filed) => filed,
                Err(own @ Refusal::InvitationOwn {}) => return Err(own),
                Err(_) => continue,
            };
            match scanned.open_card(&filed, site) {
                Ok(_) => return self.try_run(scanner, read(filed, scanned.relays_for(platform))),
                Err(why) => refusal = why,
            }
        }

        let relays = scanned.named_relays();
        let filed = self.fetch_at_relays(scanner, &relays, card);
        self.try_run(scanner, read(filed.ok_or(refusal)?, relays))
    }

    /// Scans a code, and connects by it without lending anything.
    ///
    /// # Panics
    /// If that is refused.
    pub fn connect_by_code(&mut self, scanner: NodeId, text: &str) -> OwnCheckInView {
        let seen = self.scan(scanner, text).expect("the code has a card");
        let tap = CheckIn {
            lend: Vec::new(),
            ..tap(&seen)
        };
        self.run_ok(scanner, tap)
    }

    /// The card that the first of these relays serves which answers and has one.
    pub fn fetch_at_relays(
        &mut self,
        scanner: NodeId,
        relays: &[RelayUrl],
        card: CardAddress,
    ) -> Option<Vec<u8>> {
        relays.iter().find_map(|relay| {
            self.relays.contacted.insert((scanner, relay.clone()));
            self.serve_card(relay, card)
        })
    }
}

/// The tap that lends all that a preview asks for.
#[must_use]
pub fn tap(seen: &PreviewView) -> CheckIn {
    let asked = seen.ask.iter().flat_map(|ask| &ask.selectors);
    CheckIn {
        token: seen.token.clone(),
        lend: asked.map(|(selector, _)| selector.clone()).collect(),
        until: None,
        mode: None,
        terms: CheckInTerms::Default,
        address: None,
        account: seen.account.clone(),
    }
}

/// What a shop's file says of its card key and its checkout, if this is its checkout code.
///
/// # Panics
/// If the text has no counter code.
#[must_use]
pub fn published_checkout(text: &str) -> (SiteKey, ListedCheckout) {
    let Ok(Scanned::Code(code)) = parse_scanned(text) else {
        panic!("{text} is no counter code")
    };
    let identity = code.identity();
    let domain = identity.domain.as_deref().unwrap_or_default();
    let listed = ListedCheckout {
        page: format!("https://{domain}/checkout"),
        link: format!("https://app.example/#{}", code.to_text()),
    };
    (SiteKey::Named(identity.card_key.to_bytes()), listed)
}

/// The task that gives her the parcel code after this tap at a checkout.
#[must_use]
pub fn take_parcel_code(tapped: &OwnCheckInView) -> TakeParcelCode {
    TakeParcelCode {
        person: tapped.person,
        grant: tapped.grants[0].clone(),
    }
}

/// The command that makes a checkout code, which asks for name and address for 30 days.
#[must_use]
pub fn checkout_code() -> AddCheckoutCode {
    let mut required = vec![Selector::Field(postal::home_name())];
    required.extend(postal::own_selectors());
    let ask = PairingAsk {
        required,
        optional: Vec::new(),
        purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
        reason: None,
        benefit: None,
        until: None,
        duration: Some(Duration::from_secs(30 * 86_400)),
        mode: Mode::Follow,
        terms: None,
    };
    AddCheckoutCode {
        ask: Box::new(ask),
        at: CodeAddresses::Here,
    }
}
