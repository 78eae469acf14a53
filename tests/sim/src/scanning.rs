//! Scans a company's code or invitation, as the app does: it fetches the card, and has the engine
//! read it.

use allod_protocol::{
    exchanges::check_ins::ReadCard,
    model::{refusal::Refusal, relay::RelayUrl},
    peer::pairing::{card_check::SiteKey, invitation::parse_scanned},
    step::command::{CheckIn, CheckInTerms, FetchCard, OwnCheckInView, PreviewView},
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
        let scanned = parse_scanned(text)?;
        let card = scanned.card_address(site)?;
        let platform = self.nodes[scanner.0].platform;
        let read = |filed, relays| ReadCard {
            text: text.to_owned(),
            filed,
            site,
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
