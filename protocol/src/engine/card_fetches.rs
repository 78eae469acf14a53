//! Fetches a card from its company's own addresses (`docs/protocol/counter-codes.md` §6.4).
//!
//! A fetch reads none of our relationships, and has a link of its own. So what it sends is the same
//! whether we know the company or not.

use std::{collections::BTreeMap, time::Duration};

use super::EngineState;
use crate::{
    model::{
        codec::Coded,
        id::{Link, OutboundId},
        limits::PENDING_MAX,
        local_network::{LocalPlace, PrivateAddresses},
        refusal::Refusal,
    },
    peer::{pairing::card_source::CardSource, relays},
    step::{
        command::{Command, FetchCard, Ticket},
        effect::{Channel, DiscoveryAction, Effect, Message},
        tx::{StepResult, Tx},
    },
    wire::{
        announcement::{Announcement, AnnouncementKey},
        card::{Card, CardAddress},
        pair::{PairAnswer, PairRequest},
    },
};

/// How long a fetch waits for its company's announcement. A browse is over by then.
const ANNOUNCEMENT_WAIT: Duration = Duration::from_secs(4);

/// The fetches that are under way.
#[derive(Default)]
pub(super) struct CardFetches {
    /// Each is keyed by the id of its dial, and later by that of its request.
    running: BTreeMap<OutboundId, Fetch>,
    /// Those that have no address to dial yet.
    seeking: Vec<SeekingFetch>,
    /// The name of the card that came last from a private address, and that address.
    last_place: Option<([u8; 16], LocalPlace)>,
}

struct Fetch {
    ticket: Ticket,
    card: CardAddress,
    link: Option<Link>,
}

/// A fetch that waits for its company's announcement on the local network.
struct SeekingFetch {
    ticket: Ticket,
    card: CardAddress,
    key: AnnouncementKey,
    /// When it gives up, on the monotonic clock.
    until: Duration,
}

impl CardFetches {
    /// When the next fetch gives up waiting for an announcement.
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.seeking.iter().map(|fetch| fetch.until).min()
    }

    /// Whether this is the dial or the request of a fetch.
    pub(super) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.running.contains_key(&outbound_id)
    }

    /// The private address from which this card came, if it did.
    pub(super) fn place_of(&self, card: &Card) -> Option<&LocalPlace> {
        let (name, place) = self.last_place.as_ref()?;
        (*name == card.body.preview.scanned).then_some(place)
    }
}

impl EngineState {
    /// Dials for a card. The reply waits for the answer.
    pub(super) fn fetch_card(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        card: CardAddress,
        addresses: Vec<String>,
    ) -> StepResult<()> {
        self.admit_card_fetch(tx, &card)?;
        self.dial_for_card(tx, ticket, card, addresses, PrivateAddresses::Any);
        Ok(())
    }

    /// Browses the local network for the company whose key has this fingerprint. The reply waits for
    /// its card.
    pub(super) fn fetch_card_nearby(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        card: CardAddress,
        company: [u8; 16],
    ) -> StepResult<()> {
        self.admit_card_fetch(tx, &card)?;
        if relays::uses_proxy(tx)? {
            return Err(Refusal::CounterSilent {}.into());
        }

        self.card_fetches.seeking.push(SeekingFetch {
            ticket,
            card,
            key: AnnouncementKey::of_company(company),
            until: tx.now.running + ANNOUNCEMENT_WAIT,
        });
        tx.push_effect(Effect::Discovery(DiscoveryAction::Browse));
        Ok(())
    }

    /// Dials for each fetch that has waited for this announcement.
    pub(super) fn fetch_announced_cards(&mut self, tx: &mut Tx<'_>, announcement: &Announcement) {
        for fetch in std::mem::take(&mut self.card_fetches.seeking) {
            if let Some(listener) = announcement.open(&fetch.key, tx.wall()) {
                let private = PrivateAddresses::Announced(listener.key_hash);
                self.dial_for_card(tx, fetch.ticket, fetch.card, listener.addresses(), private);
            } else {
                self.card_fetches.seeking.push(fetch);
            }
        }
    }

    /// Refuses the fetches whose company has not announced itself in time.
    pub(super) fn give_up_nearby_cards(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let running = tx.now.running;
        let seeking = &mut self.card_fetches.seeking;
        for fetch in seeking.extract_if(.., |fetch| fetch.until <= running) {
            tx.reply(fetch.ticket, Err(Refusal::CounterSilent {}));
        }
        Ok(())
    }

    /// Refuses a fetch of our own card, and one too many.
    fn admit_card_fetch(&self, tx: &mut Tx<'_>, card: &CardAddress) -> StepResult<()> {
        if CardSource::find(tx, &card.name)?.is_some() {
            return Err(Refusal::InvitationOwn {}.into());
        }
        if self.card_fetches.running.len() + self.card_fetches.seeking.len() >= PENDING_MAX {
            let most = PENDING_MAX as u64;
            return Err(Refusal::TooManyOpen { most }.into());
        }
        Ok(())
    }

    fn dial_for_card(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        card: CardAddress,
        addresses: Vec<String>,
        private: PrivateAddresses,
    ) {
        let outbound_id = self.new_outbound_id();
        let fetch = Fetch {
            ticket,
            card,
            link: None,
        };
        self.card_fetches.running.insert(outbound_id, fetch);
        tx.push_effect(Effect::Dial {
            outbound_id,
            addresses,
            private,
        });
    }

    /// Asks for the card over the link that a fetch has dialled.
    pub(super) fn on_card_link_up(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        dial: OutboundId,
    ) -> StepResult<()> {
        self.on_link_up(tx, link, Some(dial))?;
        let Some(mut fetch) = self.card_fetches.running.remove(&dial) else {
            return Ok(());
        };

        let outbound_id = self.new_outbound_id();
        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Pair,
            message: Message::Bytes(PairRequest::Card(fetch.card).encode()),
        });
        fetch.link = Some(link);
        self.card_fetches.running.insert(outbound_id, fetch);
        Ok(())
    }

    /// Replies to the command of a fetch, and gives up its link. `answer` is `None` if the dial or
    /// the request has failed.
    pub(super) fn finish_card_fetch(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        answer: Option<&[u8]>,
    ) -> StepResult<()> {
        let Some(Fetch { ticket, card, link }) = self.card_fetches.running.remove(&outbound_id)
        else {
            return Ok(());
        };

        let outcome = match answer.map(PairAnswer::decode) {
            None => Err(Refusal::CounterSilent {}),
            Some(Ok(PairAnswer::Card(filed))) => Ok(FetchCard::box_output(filed)),
            Some(_) => Err(Refusal::CodeUnknownThere {}),
        };
        if let Some(link) = link {
            if outcome.is_ok() {
                let place = self.pairings.place_of(link).cloned();
                self.card_fetches.last_place = place.map(|place| (card.name, place));
            }
            self.close_link_if_unused(tx, link, None);
        }
        tx.reply(ticket, outcome);
        Ok(())
    }
}
