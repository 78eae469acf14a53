//! Keeps a company's cards at its relays, and retires its prekeys (`docs/protocol/counter-codes.md`
//! §6.4).
//!
//! A *round* issues the card of every code anew, and files it at every relay. One runs at each
//! start, after each change, and every hour, since a relay prefers the shards that it has heard from
//! lately. Nothing of this is stored.
//!
//! After a restore, a round first asks the relays to withdraw the cards of the lost node. An older
//! relay can't, so the round does not wait for that.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use super::EngineState;
use crate::{
    dispatch::kinds::Body,
    exchanges::check_ins::cards::Issuer,
    link::post_scheduler::{POST_DELAY, PostOutcome},
    model::{
        backoff::Backoff,
        codec::Coded,
        id::{InvitationId, OutboundId},
        relay::RelayUrl,
    },
    peer::pairing::{
        card_source::CardSource,
        code::CodeRow,
        invitation_mailboxes, lost_cards,
        prekeys::{PrekeyName, Prekeys},
    },
    step::{
        effect::{Destination, Effect, RelayAction, Urgency},
        shard,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{card::CardAddress, pair::PairAnswer, post::Post},
};

/// The time between two rounds in which nothing has changed or failed.
const ROUND_EVERY: Duration = Duration::from_secs(3_600);
/// The waits after a round that a relay did not take, and after such a withdrawal.
const ROUND_RETRY: Backoff = Backoff::new(POST_DELAY, Duration::from_mins(5));
const WITHDRAWAL_RETRY: Backoff = Backoff::new(POST_DELAY, ROUND_EVERY);

/// The rounds of this run.
#[derive(Default)]
pub(super) struct CardPublisher {
    /// When the next round is due, on the monotonic clock.
    due_at: Option<Duration>,
    round: Option<Round>,
    /// How many rounds in a row have failed.
    failures: u32,
    shredding: Option<Shredding>,
    /// The relays that were asked to withdraw the lost node's cards, and have not answered.
    withdrawals: BTreeMap<OutboundId, RelayUrl>,
    /// How many of those requests have failed.
    failed_withdrawals: u32,
}

/// A round whose relays have not all answered.
struct Round {
    unanswered: BTreeSet<OutboundId>,
    has_failed: bool,
    /// The prekeys that no relay serves once it has succeeded.
    superseded: Vec<PrekeyName>,
}

/// Prekeys that wait until our mailboxes for openings are read to their end. A mailbox hands out its
/// posts in order, so we post a marker to each, and wait for all to come back.
struct Shredding {
    prekeys: Vec<PrekeyName>,
    markers: Vec<Vec<u8>>,
}

impl CardPublisher {
    /// Schedules a round at this time, unless an earlier one is planned.
    fn schedule(&mut self, at: Duration) {
        self.due_at = Some(self.due_at.map_or(at, |planned| planned.min(at)));
    }

    /// When the next round begins. It waits for the one before.
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.due_at.filter(|_| self.round.is_none())
    }

    /// Whether a relay has not taken a card of the last round.
    pub(super) fn has_failed(&self) -> bool {
        self.failures > 0
    }

    /// Whether this is the id of a card that the running round has filed, or of a withdrawal.
    pub(super) fn contains(&self, outbound_id: OutboundId) -> bool {
        let round = self.round.as_ref();
        round.is_some_and(|round| round.unanswered.contains(&outbound_id))
            || self.withdrawals.contains_key(&outbound_id)
    }
}

impl EngineState {
    /// Schedules a round at once, if we are a company.
    pub(super) fn publish_cards_soon(&mut self, tx: &Tx<'_>) {
        if self.settings.is_company() {
            self.card_publisher.schedule(tx.now.running);
        }
    }

    /// Files the cards of all codes at all our relays.
    pub(super) fn publish_cards(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.card_publisher.due_at = None;
        if !self.settings.is_company() {
            return Ok(());
        }

        self.withdraw_lost_cards(tx)?;

        // A later shard only replaces the cards that it has filed. If it went on, its filings would
        // outrank those of shard 0 while that is down, and its withdrawals too.
        let prekeys = Prekeys::load(tx)?;
        let codes = if shard::is_later(tx)? && !prekeys.may_be_served(tx.wall()) {
            Vec::new()
        } else {
            CodeRow::load_published(tx)?
        };
        if codes.is_empty() && prekeys.is_empty() {
            return Ok(());
        }

        let mut unanswered = BTreeSet::new();
        for row in codes {
            if let Some(source) = CardSource::of_code(tx, row)? {
                unanswered.extend(self.file_card(tx, &source)?);
            }
        }
        self.card_publisher.round = Some(Round {
            unanswered,
            has_failed: false,
            superseded: Prekeys::load(tx)?.superseded(tx)?,
        });

        self.begin_shredding(tx)?;
        Ok(self.finish_round_if_answered(tx)?)
    }

    /// Files the card of a company's invitation, or that it is spent. That is tried only once. An
    /// invitation without a card still pairs.
    pub(super) fn publish_invitation(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StoreResult<()> {
        if let Some(source) = CardSource::of_invitation(tx, id)? {
            self.file_card(tx, &source)?;
        }
        Ok(())
    }

    /// Answers a scanner who has dialled us for a card.
    pub(super) fn answer_with_card(
        &self,
        tx: &mut Tx<'_>,
        address: CardAddress,
    ) -> StoreResult<PairAnswer> {
        let Some(source) = CardSource::find(tx, &address.name)? else {
            return Ok(PairAnswer::NoCard);
        };
        let mut filed = self.card_issuer().issue(tx, &source)?.into_iter();
        let asked = filed.find(|filed| filed.filing.address == address);
        Ok(asked.map_or(PairAnswer::NoCard, |filed| PairAnswer::Card(filed.encode())))
    }

    /// Handles a relay's answer to a card of the running round, or to a withdrawal.
    pub(super) fn on_card_filed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        outcome: PostOutcome,
    ) -> StepResult<()> {
        if let Some(relay) = self.card_publisher.withdrawals.remove(&outbound_id) {
            return Ok(self.on_withdrawal_answered(tx, relay, outcome)?);
        }

        if let Some(round) = &mut self.card_publisher.round {
            round.unanswered.remove(&outbound_id);
            round.has_failed |= outcome == PostOutcome::Failed;
        }
        Ok(self.finish_round_if_answered(tx)?)
    }

    /// Notes a post from our mailboxes for openings, which may be a marker of ours. It shreds the
    /// prekeys that have waited for the last one.
    pub(super) fn take_marker(&mut self, tx: &mut Tx<'_>, post: &[u8]) -> StoreResult<()> {
        if let Some(shredding) = &mut self.card_publisher.shredding {
            shredding.markers.retain(|marker| marker != post);
        }
        self.shred_if_read(tx)
    }

    /// Asks each relay that may still serve a card from before our restore to withdraw it.
    fn withdraw_lost_cards(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let mut relays = lost_cards::list_relays(tx)?;
        let asked = &self.card_publisher.withdrawals;
        relays.retain(|relay| asked.values().all(|asked| asked != relay));
        if relays.is_empty() {
            return Ok(());
        }

        let codes = lost_cards::list_code_names(tx)?;
        for mailbox in invitation_mailboxes::ensure_opening_mailboxes(tx)? {
            if relays.contains(&mailbox.relay.url) {
                let outbound_id = self.new_outbound_id();
                let relay = mailbox.relay.url.clone();
                self.card_publisher.withdrawals.insert(outbound_id, relay);
                tx.push_effect(Effect::Relay(RelayAction::WithdrawCards {
                    outbound_id,
                    mailbox,
                    codes: codes.clone(),
                }));
            }
        }
        Ok(())
    }

    /// Schedules the next round. After a success it begins at once, since the relay can't tell our
    /// own cards from the lost ones if it filed them before its update.
    fn on_withdrawal_answered(
        &mut self,
        tx: &mut Tx<'_>,
        relay: RelayUrl,
        outcome: PostOutcome,
    ) -> StoreResult<()> {
        let publisher = &mut self.card_publisher;
        let wait = if outcome == PostOutcome::Failed {
            let wait = WITHDRAWAL_RETRY.wait(publisher.failed_withdrawals);
            publisher.failed_withdrawals += 1;
            wait
        } else {
            lost_cards::mark_withdrawn(tx, relay)?;
            Duration::ZERO
        };
        publisher.schedule(tx.now.running + wait);
        Ok(())
    }

    /// Issues a card, and files it at each of our relays. Returns the ids of those requests.
    fn file_card(&mut self, tx: &mut Tx<'_>, source: &CardSource) -> StoreResult<Vec<OutboundId>> {
        let mailboxes = invitation_mailboxes::ensure_opening_mailboxes(tx)?;
        let mut requests = Vec::new();
        if mailboxes.is_empty() {
            return Ok(requests);
        }

        let counters = invitation_mailboxes::counter_mailboxes(tx)?;
        for filed in self.card_issuer().issue(tx, source)? {
            for mailbox in &mailboxes {
                let counter = counters
                    .iter()
                    .find(|counter| counter.relay == mailbox.relay.url);
                let outbound_id = self.new_outbound_id();
                requests.push(outbound_id);
                tx.push_effect(Effect::Relay(RelayAction::PublishCard {
                    outbound_id,
                    mailbox: mailbox.clone(),
                    counter: counter.map(|counter| counter.name),
                    card: filed.encode(),
                }));
            }
        }
        Ok(requests)
    }

    fn card_issuer(&self) -> Issuer {
        Issuer {
            name: self.settings.name.clone(),
            addresses: self.addresses.dialable(),
            speaks: Body::supported_kinds(),
            is_full: self.disk.is_low(),
        }
    }

    /// Ends the round once all relays have answered, and schedules the next.
    fn finish_round_if_answered(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let publisher = &mut self.card_publisher;
        let Some(round) = publisher.round.take_if(|round| round.unanswered.is_empty()) else {
            return Ok(());
        };

        let wait = if round.has_failed {
            publisher.failures += 1;
            ROUND_RETRY.wait(publisher.failures - 1)
        } else {
            publisher.failures = 0;
            Prekeys::load(tx)?.mark_replaced(tx, &round.superseded);
            ROUND_EVERY
        };
        publisher.schedule(tx.now.running + wait);
        Ok(())
    }

    /// Posts a marker to each of our mailboxes for openings, if a prekey has outlived its cards. If
    /// one is lost, the next round tries again.
    fn begin_shredding(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let prekeys = Prekeys::load(tx)?.outlived(tx.wall());
        // A relay that fails is not asked more often than its rounds would be anyway.
        if prekeys.is_empty() || self.card_publisher.failures > 0 {
            return Ok(());
        }

        let mut markers = Vec::new();
        for mailbox in invitation_mailboxes::ensure_opening_mailboxes(tx)? {
            let marker = Post::Opening {
                slot: tx.random_bytes(),
                body: Vec::new(),
            };
            let destination = Destination {
                name: mailbox.secret.name(),
                relay: mailbox.relay,
                passes: Vec::new(),
            };
            markers.push(destination.adapt(&marker.encode()));
            tx.push_effect(Effect::Relay(RelayAction::Store {
                outbound_id: self.new_outbound_id(),
                mailboxes: vec![destination],
                post: marker.encode(),
                urgency: Urgency::Routine,
            }));
        }

        self.card_publisher.shredding = Some(Shredding { prekeys, markers });
        self.shred_if_read(tx)
    }

    fn shred_if_read(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let has_taken_all = self.openings.has_taken_all();
        let shredding = &mut self.card_publisher.shredding;
        match shredding.take_if(|shredding| shredding.markers.is_empty() && has_taken_all) {
            Some(shredding) => Prekeys::load(tx)?.shred(tx, &shredding.prekeys),
            None => Ok(()),
        }
    }
}
