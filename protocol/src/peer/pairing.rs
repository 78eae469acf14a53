//! Pairing, from an invitation to a relationship that both people confirmed
//! (`docs/protocol/core.md` §6).
//!
//! The stages are `Open -> Comparing -> Waiting -> Paired`, and an unfinished pairing can go to
//! `Ended` with a reason. Pairing grants nothing.
//!
//! An invitation is stored, so it survives a restart. The first genuine message marks it used
//! before the answer is sent, so its secret never works again, even if the rest fails. A second
//! genuine message is reported as "someone else tried". Anything else is dropped.
//!
//! The handshake lives in memory for a few seconds. The relationship is pending until both people
//! have confirmed and both `Paired` entries are verified, and is erased after ten minutes
//! otherwise. It is kept longer once our person has confirmed, since the other side may already be
//! paired.
//!
//! A counter code needs none of this. It leads to a card, and whoever connects by that sends an
//! [`opening`], which the company may read much later.

pub mod app_address;
pub(crate) mod by_offer;
pub mod card_check;
pub(crate) mod card_source;
pub mod checkout_link;
pub mod checkout_settings;
pub mod code;
pub mod counter;
pub mod invitation;
mod invitation_index;
pub mod invitation_mailboxes;
mod inviter;
pub(crate) mod lost_cards;
pub(crate) mod opening;
mod pairing_table;
pub(crate) mod prekeys;
pub(crate) mod returning;
mod scanner;
mod state;
mod token_bucket;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_crypto::{Aad, Domain, KeySchedule, Padding, Role, Sas, SecretKey, hmac16, open, seal};

use self::{
    counter::CounterLimiter,
    invitation::{InvitationRow, InvitationState},
    invitation_index::InvitationIndex,
    invitation_mailboxes::OpenInvitationMailboxes,
    pairing_table::PairingTable,
    state::{FinishedHandshake, Handshake, Pairing},
};
use crate::{
    model::{
        id::{InvitationId, Link, LogId, Origin, OutboundId, RelationshipId, RouteId},
        limits::PENDING_LIFETIME,
        local_network::LocalPlace,
        refusal::Refusal,
        time::Now,
    },
    peer::{
        arrival::Arrival,
        card_key,
        chosen_labels::ChosenLabels,
        company_key, naming,
        petname::{find_free_petname, numbered_name, petname_from_own_name, short_number},
        relationship::{NewRelationship, Relationship, Side},
        subject,
    },
    step::{
        command,
        command::{Command, NodeKind, PairingStage, PairingView, PeerState, Ticket},
        effect::Effect,
        store::StoreResult,
        table::Key,
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::{body::Profile, extras::Extras, kind::EntryKind, pair::PairRequest},
};

pub(crate) use self::scanner::check_scanned;

/// How long a handshake may take between two messages.
const STEP_DEADLINE: Duration = Duration::from_secs(30);
/// First messages that are checked per second; more are dropped unread. A link's first attempt and
/// its later ones have separate budgets, so that a flood on one link blocks nobody else.
const FIRSTS_PER_SECOND: u32 = 100;
/// Pairings that one tick times out. Each may erase a relationship.
const TIMEOUTS_PER_TICK: usize = 64;

/// All pairings of this run, with their rate limits. It is in memory only. At each start, the index
/// of invitations is rebuilt from the store.
#[derive(Default)]
pub struct Pairings {
    pairings: PairingTable,
    invitations: InvitationIndex,
    pub(crate) counter: CounterLimiter,
    choices: by_offer::Choices,
    /// The invitations whose mailboxes are open.
    entrances: OpenInvitationMailboxes,
    outbound_ids: BTreeMap<OutboundId, InvitationId>,
    /// Limits the first messages of links that have sent none before.
    new_link_limiter: RateLimiter,
    /// Limits the first messages of links that have sent one before.
    repeat_limiter: RateLimiter,
    /// Links over which a first message came.
    tried_links: BTreeSet<Link>,
    /// Declines to send for pairings that nobody confirmed in time.
    timeout_declines: Vec<(Link, PairRequest)>,
    /// The links of pairings that ended after showing their words, until the engine takes them.
    finished_links: Vec<Link>,
    /// The links that lead to private addresses.
    places: BTreeMap<Link, LocalPlace>,
}

/// Allows [`FIRSTS_PER_SECOND`] events in each second.
#[derive(Default)]
struct RateLimiter {
    /// When the present second began, on the monotonic clock.
    window_start: Duration,
    count: u32,
}

impl RateLimiter {
    /// Counts an event, and returns whether it is within the limit.
    fn try_acquire(&mut self, running: Duration) -> bool {
        if running.saturating_sub(self.window_start) >= Duration::from_secs(1) {
            self.window_start = running;
            self.count = 0;
        }
        self.count = self.count.saturating_add(1);
        self.count <= FIRSTS_PER_SECOND
    }
}

fn profile_aad(transcript: &[u8; 32], role: Role) -> Vec<u8> {
    Aad::new(b"pairing-profile")
        .hash(transcript)
        .u8(role.byte())
        .finish()
}

/// Seals the encoded profile of the side with this role, for the last messages of a pairing.
fn seal_profile(
    key: &SecretKey,
    transcript: &[u8; 32],
    role: Role,
    plain: &[u8],
    tx: &mut Tx<'_>,
) -> Vec<u8> {
    let aad = profile_aad(transcript, role);
    seal(
        key,
        Domain::PairingMessage,
        &aad,
        plain,
        Padding::Padme,
        tx.rng,
    )
}

/// Opens and decodes the profile of the side with this role.
fn open_profile(
    key: &SecretKey,
    transcript: &[u8; 32],
    role: Role,
    sealed: &[u8],
) -> Result<(Profile, Extras), Misbehaviour> {
    let aad = profile_aad(transcript, role);
    let plain = open(key, Domain::PairingMessage, &aad, sealed, Padding::Padme)
        .map_err(|_| Misbehaviour::Forged)?;
    Profile::decode_body(&plain).map_err(|_| Misbehaviour::Malformed)
}

/// Rebuilds the inviter's in-memory pairing from its stored invitation, and from the relationship
/// that it led to, if any. The handshake and the words are not stored, so they are missing.
fn rebuild_pairing(tx: &Tx<'_>, row: &InvitationRow, peer: Option<Relationship>) -> Pairing {
    let mut pairing = Pairing::new(Role::Inviter, tx.now.running + PENDING_LIFETIME);
    (pairing.stage, pairing.end_reason) = match (row.state, &peer) {
        (InvitationState::Open, _) if row.expires > tx.wall() => {
            pairing.deadline = tx.now.running + row.expires.since(tx.wall());
            (PairingStage::Open, None)
        }
        (InvitationState::Open, _) => (PairingStage::Ended, Some(Refusal::PairingTimedOut {})),
        (InvitationState::Cancelled, _) => {
            (PairingStage::Ended, Some(Refusal::PairingCancelled {}))
        }
        (_, Some(peer)) if peer.state != PeerState::Pending => (PairingStage::Paired, None),
        (_, Some(peer)) if peer.confirmed_here => (PairingStage::Waiting, None),
        (InvitationState::Used, _) => (PairingStage::Ended, Some(Refusal::InvitationUsed {})),
    };

    pairing.by_offer = row.awaited_seller.is_some();
    pairing.account = row.account.clone();
    pairing.customer = row.customer.clone();
    pairing.relays = row.relays();
    if let Some(peer) = peer {
        pairing.relationship = Some(peer.id);
        pairing.petname = Some(peer.petname);
    }
    pairing
}

/// Stores the pending relationship of a finished handshake, with the live seed and the mailboxes
/// that the pairing has prepared. `place` is where its link leads, if that is a private address.
fn create_relationship(
    tx: &mut Tx<'_>,
    pairing: &mut Pairing,
    new: NewRelationship,
    labels: ChosenLabels,
    extras: &Extras,
    place: Option<&LocalPlace>,
) -> StoreResult<Relationship> {
    let their_profile = new.their_profile.clone();
    let pending_until = tx.wall().after(PENDING_LIFETIME);
    let mut relationship = Relationship::create(tx, new, pending_until)?;
    labels.save(tx, relationship.id)?;

    if let Some(seed) = pairing.live_seed.take() {
        relationship.live_seed = seed;
    }
    relationship.set_mailboxes(tx, std::mem::take(&mut pairing.mailboxes));
    relationship.is_public_only = pairing.by_offer && pairing.role == Role::Scanner;
    relationship.set_their_profile(their_profile, extras, tx.wall());
    if !subject::is_company(tx)? {
        relationship.set_first_place(place);
    }
    company_key::learn(tx, &relationship, extras)?;
    card_key::learn(tx, &relationship, extras)?;

    crate::peer::domain::schedule_check(tx, &relationship)?;
    relationship.save(tx);
    Ok(relationship)
}

/// Stores how a new relationship began: its planned ask, its offer, the company's counter,
/// and its invitation.
fn record_arrival(
    tx: &mut Tx<'_>,
    id: InvitationId,
    pairing: &mut Pairing,
    relationship: &mut Relationship,
    sas: &Sas,
) -> StoreResult<()> {
    let words = || sas.words().map(str::to_owned).to_vec();
    let arrival = Arrival {
        ask: pairing.ask.take().map(|ask| *ask),
        by_code: None,
        by_offer: pairing.by_offer.then(words),
    };
    arrival.save(tx, relationship.id);

    // Only mailboxes at which the company has answered are known to be its own.
    let is_company = relationship.their_profile.kind == NodeKind::Company;
    if is_company
        && !pairing.named_mailboxes.is_empty()
        && pairing.link.is_some_and(|link| link.is_through_relay())
    {
        relationship.their_counter = std::mem::take(&mut pairing.named_mailboxes);
        relationship.save(tx);
    }

    if let Some(mut row) = tx.get::<InvitationRow>(&Key::invitation(id))? {
        row.relationship = Some(relationship.id);
        tx.put(&Key::invitation(id), &row);
    }
    Ok(())
}

impl Pairings {
    /// Loads the invitations of an earlier run.
    pub(crate) fn load_stored(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.invitations = InvitationIndex::load(tx)?;
        self.entrances = OpenInvitationMailboxes::reopen(tx)?;
        self.tick(tx)
    }

    /// Finds a pairing. One that began with a stored invitation is rebuilt if it is not in memory,
    /// without its words.
    fn get_or_load(&mut self, tx: &Tx<'_>, id: InvitationId) -> StepResult<&mut Pairing> {
        if self.pairings.get(id).is_some() {
            return Ok(self.pairings.get_mut(id).expect("it is there"));
        }

        let row: InvitationRow = tx
            .get(&Key::invitation(id))?
            .ok_or(Refusal::NoSuchPairing {})?;
        let peer = Relationship::find_optional(tx, row.relationship)?;
        let pairing = rebuild_pairing(tx, &row, peer);
        Ok(self.pairings.insert(id, pairing))
    }

    /// Associates a dial or a request with a pairing.
    pub(crate) fn register_outbound(&mut self, outbound_id: OutboundId, id: InvitationId) {
        self.outbound_ids.insert(outbound_id, id);
    }

    /// Removes a dial or a request, and returns its pairing.
    pub(crate) fn take_outbound(&mut self, outbound_id: OutboundId) -> Option<InvitationId> {
        self.outbound_ids.remove(&outbound_id)
    }

    /// Forgets a closed link.
    pub fn on_link_down(&mut self, link: Link) {
        self.tried_links.remove(&link);
        self.counter.origins.remove(&link);
        self.places.remove(&link);
    }

    /// Records which caller a link is from, for the counter's rate limit.
    pub(crate) fn set_origin(&mut self, link: Link, origin: Origin) {
        self.counter.origins.insert(link, origin);
    }

    /// Records that a link leads to a private address.
    pub(crate) fn set_place(&mut self, link: Link, place: LocalPlace) {
        self.places.insert(link, place);
    }

    /// The private address that a link leads to, if it does.
    pub(crate) fn place_of(&self, link: Link) -> Option<&LocalPlace> {
        self.places.get(&link)
    }

    /// Counts a stranger's first message, opening or request for a card, and returns whether it is
    /// within the rate limit. A link's first such request has a separate limit from its later ones.
    pub(crate) fn admit_first_message(&mut self, link: Link, running: Duration) -> bool {
        let is_new_link = self.tried_links.insert(link);
        let limiter = if is_new_link {
            &mut self.new_link_limiter
        } else {
            &mut self.repeat_limiter
        };
        limiter.try_acquire(running)
    }

    /// Makes these labels available for a new peer. Any peer whose petname is one of them, only
    /// because it called itself so, gets a number appended, also in its pairing.
    fn free_labels(&mut self, tx: &mut Tx<'_>, labels: &ChosenLabels) -> StoreResult<()> {
        for label in labels.labels() {
            if let Some(renamed) = naming::free_label(tx, label)?
                && let Some(id) = self.pairings.find_by_relationship(renamed.id)
                && let Some(pairing) = self.pairings.get_mut(id)
            {
                pairing.petname = Some(renamed.petname);
            }
        }
        Ok(())
    }

    /// Creates the pending relationship and shows the words to compare, once both sides have the
    /// same secret.
    fn begin_comparing(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        keys: KeySchedule,
        paired: FinishedHandshake,
        (their_profile, extras): (Profile, Extras),
    ) -> StoreResult<()> {
        // Up to here a pairing has an account only if our own invitation named it.
        let pairing = self
            .pairings
            .get(id)
            .expect("the caller holds this pairing");
        let labels = ChosenLabels {
            account: pairing.account.clone().map(|account| account.0),
            name: pairing.requested_petname.clone(),
            customer: pairing.customer.clone(),
        };
        // A phone sends no name.
        let is_nameless = pairing.role == Role::Inviter
            && their_profile.name.is_empty()
            && subject::is_company(tx)?
            && their_profile.kind != NodeKind::Company;
        let number = is_nameless.then(|| numbered_name(short_number(&paired.transcript)));
        self.free_labels(tx, &labels)?;
        let their_key = company_key::proven_by(&extras, &paired.transcript, paired.role.other());
        if labels.name.is_none()
            && let Some(key) = their_key
        {
            naming::free_name_of_company(tx, &their_profile.name, &key)?;
        }

        let seller_name = by_offer::seller_petname(tx, id)?;
        let our_choice = labels
            .name
            .as_ref()
            .or(seller_name.as_ref())
            .or(number.as_ref());
        let petname = match our_choice {
            Some(name) => find_free_petname(tx, name)?,
            None => petname_from_own_name(tx, &their_profile.name)?,
        };

        let pairing = self
            .pairings
            .get_mut(id)
            .expect("the caller holds this pairing");
        // Each side's decline carries a tag from the shared keys, so that nobody else can forge it.
        let decline_key = keys.profile_key.derive(b"allod/decline-key/1");
        let decline_tag = |role: Role| hmac16(&decline_key, &[&[role.byte()]]);
        pairing.decline_tags = Some([decline_tag(paired.role), decline_tag(paired.role.other())]);

        let new = NewRelationship {
            side: Side::from_role(paired.role),
            petname: petname.clone(),
            their_profile,
            tag: paired.transcript,
            my_route: RouteId::from_bytes(paired.my_bundle.route_id),
            their_route: RouteId::from_bytes(paired.their_bundle.route_id),
            my_log: LogId::from_bytes(paired.my_bundle.log_id),
            their_log: LogId::from_bytes(paired.their_bundle.log_id),
            signing: paired.signing,
            agreement: paired.agreement,
            their_verify_key: paired.their_bundle.verify_key.to_bytes(),
            their_static_key: paired.their_bundle.agreement,
            keys,
        };
        let place = pairing.link.and_then(|link| self.places.get(&link));
        let mut relationship = create_relationship(tx, pairing, new, labels, &extras, place)?;
        record_arrival(tx, id, pairing, &mut relationship, &paired.sas)?;

        if pairing.role == Role::Scanner {
            pairing.account = extras.get();
        }

        pairing.relationship = Some(relationship.id);
        pairing.petname = Some(petname);
        pairing.sas = Some(paired.sas);
        pairing.deadline = tx.now.running + PENDING_LIFETIME;
        if let Some(link) = pairing.link {
            // The network closes a stranger's link after an idle minute. Comparing can take longer,
            // and a refusal must still arrive.
            tx.push_effect(Effect::Protect { link });
        }

        self.set_stage(tx, id, PairingStage::Comparing);
        Ok(())
    }

    /// Sets a pairing's stage, and answers the commands that wait for it.
    fn set_stage(&mut self, tx: &mut Tx<'_>, id: InvitationId, stage: PairingStage) {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return;
        };

        pairing.stage = stage;
        let is_over = matches!(pairing.stage, PairingStage::Ended | PairingStage::Paired);
        if is_over
            && pairing.relationship.is_some()
            && let Some(link) = pairing.link
        {
            self.finished_links.push(link);
        }

        let view = pairing.view(id);
        let satisfied = pairing
            .watchers
            .extract_if(.., |(_, known_stage)| is_over || view.stage > *known_stage);
        for (ticket, _) in satisfied {
            tx.reply(ticket, Ok(command::AwaitPairing::box_output(view.clone())));
        }
    }

    /// Ends a pairing for this reason, unless it is over already. It stays in memory for a while,
    /// so that the reason can be shown.
    fn end(&mut self, tx: &mut Tx<'_>, id: InvitationId, reason: Refusal) {
        if let Some(pairing) = self.pairings.get_mut(id)
            && !matches!(pairing.stage, PairingStage::Ended | PairingStage::Paired)
        {
            pairing.end_reason = Some(reason);
            pairing.handshake = Handshake::Idle;
            pairing.deadline = tx.now.running + PENDING_LIFETIME;
            self.set_stage(tx, id, PairingStage::Ended);
        }
    }

    /// Ends a pairing for this reason, and erases its pending relationship. It does nothing if the
    /// pairing is complete.
    fn abandon(&mut self, tx: &mut Tx<'_>, id: InvitationId, reason: Refusal) -> StoreResult<()> {
        let Some(pairing) = self.pairings.get(id) else {
            return Ok(());
        };
        if pairing.stage == PairingStage::Paired {
            return Ok(());
        }

        if let Some(relationship) = pairing.relationship
            && let Some(row) = Relationship::find(tx, relationship)?
            && row.state == PeerState::Pending
        {
            row.erase(tx)?;
        }

        self.end(tx, id, reason);
        Ok(())
    }

    /// Erases a relationship that the other person declined just as we became paired. Once the peer
    /// has acknowledged an entry, only a signed one can end it.
    fn erase_if_declined_late(&self, tx: &mut Tx<'_>, id: InvitationId) -> StoreResult<()> {
        if let Some(pairing) = self.pairings.get(id)
            && pairing.stage == PairingStage::Paired
            && let Some(relationship) = pairing.relationship
            && let Some(row) = Relationship::find(tx, relationship)?
            && row.may_be_one_sided(tx)?
        {
            row.erase(tx)?;
        }
        Ok(())
    }

    /// Like [`Self::view`], also for an invitation that is only in the store.
    pub(crate) fn load_view(&mut self, tx: &Tx<'_>, id: InvitationId) -> StepResult<PairingView> {
        Ok(self.get_or_load(tx, id)?.view(id))
    }

    /// Replies to the command `ticket` with the pairing's view, as soon as the pairing is past the
    /// stage `seen` or is over. That may be at once.
    pub fn watch(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        seen: PairingStage,
        ticket: Ticket,
    ) -> StepResult<()> {
        let pairing = self.get_or_load(tx, id)?;
        if pairing.stage > seen
            || matches!(pairing.stage, PairingStage::Ended | PairingStage::Paired)
        {
            let view = pairing.view(id);
            tx.reply(ticket, Ok(command::AwaitPairing::box_output(view)));
        } else {
            pairing.watchers.push((ticket, seen));
        }
        Ok(())
    }

    /// Records which account our person has recognised as her own.
    pub(crate) fn agree_to_account(
        &mut self,
        tx: &Tx<'_>,
        id: InvitationId,
        account: String,
    ) -> StepResult<()> {
        self.get_or_load(tx, id)?.agreed_account = Some(account);
        Ok(())
    }

    /// Refuses to confirm an accepted invitation whose account she has not recognised. Whoever
    /// asked the company for it can pass it on, and confirms its words without her.
    pub(crate) fn require_agreed_account(
        &mut self,
        tx: &Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        let pairing = self.get_or_load(tx, id)?;
        let is_hers_to_confirm =
            pairing.role == Role::Scanner && pairing.stage == PairingStage::Comparing;
        if is_hers_to_confirm
            && let Some(account) = &pairing.account
            && pairing.agreed_account.as_ref() != Some(&account.0)
        {
            return Err(Refusal::PairingAccountNotAgreed {
                account: account.0.clone(),
            }
            .into());
        }
        Ok(())
    }

    /// Records that our person confirmed the words. Returns the pending relationship and the
    /// pairing's link, or `None` if the pairing is not at the stage of comparing words.
    pub fn confirm(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<Option<(RelationshipId, Option<Link>)>> {
        let pairing = self.get_or_load(tx, id)?;
        if pairing.stage != PairingStage::Comparing {
            return Ok(None);
        }

        if let Some(person) = pairing.returning.as_ref().map(|customer| customer.person) {
            self.confirm_returning(tx, id, person)?;
            return Ok(None);
        }

        let peer_and_link = pairing
            .relationship
            .map(|relationship| (relationship, pairing.link));

        // This leaves the other side time to report its own timeout.
        pairing.deadline += STEP_DEADLINE;
        self.set_stage(tx, id, PairingStage::Waiting);
        Ok(peer_and_link)
    }

    /// Ends a pairing because our person says that the words differ, or cancels its invitation if
    /// no words were shown yet. Returns the request that tells the other side and its link, if
    /// there is anybody to tell.
    pub fn decline(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<Option<(Link, PairRequest)>> {
        let pairing = self.get_or_load(tx, id)?;
        if pairing.stage == PairingStage::Paired {
            // It is too late. The other side is paired or about to be, and would be left paired
            // alone.
            return Ok(None);
        }

        let decline = pairing.decline_request();
        // Before the words are shown, this cancels the invitation.
        let reason = match pairing.stage {
            PairingStage::Open => Refusal::PairingCancelled {},
            _ => Refusal::WordsDiffer {},
        };
        self.cancel(tx, id)?;
        self.abandon(tx, id, reason)?;
        Ok(decline)
    }

    /// Cancels the pairing of a pending relationship. Returns the decline to send.
    pub fn cancel_for_relationship(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
    ) -> Option<(Link, PairRequest)> {
        let id = self.pairings.find_by_relationship(relationship)?;
        let decline = self.pairings.get(id).and_then(Pairing::decline_request);
        self.end(tx, id, Refusal::PairingCancelled {});
        decline
    }

    /// Ends the pairing of an erased relationship.
    pub fn on_relationship_erased(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        if let Some(id) = self.pairings.find_by_relationship(relationship) {
            self.queue_timeout_decline(id);
            self.end(tx, id, Refusal::PairingTimedOut {});
        }
    }

    /// Queues the request that tells the other side that an unfinished pairing has timed out here.
    /// The other person may have confirmed, and be waiting for our confirmation.
    fn queue_timeout_decline(&mut self, id: InvitationId) {
        if let Some(pairing) = self.pairings.get(id)
            && pairing.is_in_progress()
            && let Some(decline) = pairing.decline_request()
        {
            self.timeout_declines.push(decline);
        }
    }

    /// Takes the declines to send for pairings that nobody confirmed in time.
    pub(crate) fn take_timeout_declines(&mut self) -> Vec<(Link, PairRequest)> {
        std::mem::take(&mut self.timeout_declines)
    }

    /// Takes the links of finished pairings, which may now be unused.
    pub(crate) fn take_finished_links(&mut self) -> Vec<Link> {
        std::mem::take(&mut self.finished_links)
    }

    /// Closes the mailboxes of invitations that are used, cancelled or expired, unless a pairing or
    /// a session still runs through them.
    pub(crate) fn close_spent_mailboxes(
        &mut self,
        tx: &mut Tx<'_>,
        has_session: impl Fn(InvitationId) -> bool,
    ) -> StoreResult<()> {
        let has_begun = |pairing: &Pairing| pairing.is_in_progress() && pairing.attempt.is_some();
        self.entrances.close_spent(tx, |id| {
            self.pairings.get(id).is_some_and(has_begun) || has_session(id)
        })
    }

    /// Whether a pairing continues over this link.
    #[must_use]
    pub(crate) fn uses_link(&self, link: Link) -> bool {
        self.pairings
            .on_link(link)
            .any(|(_, pairing)| pairing.is_in_progress())
    }

    /// Whether a relationship was paired over this link.
    #[must_use]
    pub(crate) fn was_paired_over(&self, link: Link, relationship: RelationshipId) -> bool {
        self.pairings
            .on_link(link)
            .any(|(_, pairing)| pairing.relationship == Some(relationship))
    }

    /// Completes a pairing that both sides confirmed.
    pub fn complete(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        if let Some(id) = self.pairings.find_by_relationship(relationship) {
            if let Some(pairing) = self.pairings.get_mut(id) {
                pairing.end_reason = None;
            }
            self.set_stage(tx, id, PairingStage::Paired);
        }
    }

    /// The view of a pairing for the user. It is refused if the pairing is not in memory.
    pub fn view(&self, id: InvitationId) -> StepResult<PairingView> {
        let pairing = self.pairings.get(id).ok_or(Refusal::NoSuchPairing {})?;
        Ok(pairing.view(id))
    }

    /// How long it is until [`Self::tick`] has something to do.
    pub(crate) fn time_until_tick(&self, now: Now) -> Option<Duration> {
        let timeout = self
            .pairings
            .next_deadline()
            .map(|(deadline, _)| deadline.saturating_sub(now.running));
        let invitation_cleanup = self
            .invitations
            .next_deletion_at()
            .map(|at| at.since(now.wall));
        let mailbox_expiry = self.entrances.next_expiry().map(|at| at.since(now.wall));
        [timeout, invitation_cleanup, mailbox_expiry]
            .into_iter()
            .flatten()
            .min()
    }

    /// Handles the pairings whose deadline has passed, and deletes the invitations that expired a
    /// while ago. Each call does a limited number of both.
    pub fn tick(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for _ in 0..TIMEOUTS_PER_TICK {
            match self.pairings.next_deadline() {
                Some((deadline, id)) if deadline <= tx.now.running => self.time_out(tx, id)?,
                _ => break,
            }
        }

        self.invitations.delete_expired(tx);
        Ok(())
    }

    /// Ends a pairing whose deadline has passed, or forgets one that is over already.
    fn time_out(&mut self, tx: &mut Tx<'_>, id: InvitationId) -> StoreResult<()> {
        let pairing = self.pairings.get(id).expect("it has a deadline");
        match pairing.stage {
            PairingStage::Ended | PairingStage::Paired => self.pairings.remove(id),
            PairingStage::Open if pairing.role == Role::Scanner => self.on_unanswered(tx, id),
            PairingStage::Open if pairing.attempt.is_none() => {
                self.end(tx, id, Refusal::PairingTimedOut {})
            }
            PairingStage::Open => self.end(tx, id, Refusal::PairingFailed {}),
            PairingStage::Comparing => {
                self.queue_timeout_decline(id);
                self.abandon(tx, id, Refusal::PairingTimedOut {})?;
            }
            // The other side may be paired already, so the pending relationship is kept.
            PairingStage::Waiting => {
                let peer = pairing.petname.clone().unwrap_or_default();
                self.end(tx, id, Refusal::PairingUnheard { peer });
            }
        }
        Ok(())
    }
}

/// Erases a pending relationship whose time is over, even one from an earlier run. Returns whether
/// it did.
pub(crate) fn erase_unconfirmed(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    now: Now,
) -> StoreResult<bool> {
    let is_expired =
        relationship.state == PeerState::Pending && relationship.pending_until <= now.wall;
    if is_expired {
        relationship.erase(tx)?;
    }
    Ok(is_expired)
}

#[cfg(test)]
mod tests {
    use allod_crypto::pairing::{BundleSecrets, Invitation, Scanner};

    use super::*;
    use crate::{
        model::{
            codec::Coded,
            limits::{ADDRESSES_MAX, PETNAME_MAX_BYTES},
        },
        step::table::Table,
    };

    #[test]
    fn a_profile_beyond_its_limits_ends_a_pairing() {
        let key = SecretKey::from_bytes([1; 32]);
        let transcript = [2; 32];
        let opened = |name: usize, addresses: usize| {
            let address = "/ip4/127.0.0.1/tcp/4001".to_owned();
            let profile = Profile {
                name: "n".repeat(name),
                kind: crate::step::command::NodeKind::Company,
                addresses: vec![address; addresses],
                hint_topic: 3,
            };
            let aad = profile_aad(&transcript, Role::Scanner);
            let mut rng = crate::engine::fixtures::TestRng::default();

            let sealed = seal(
                &key,
                Domain::PairingMessage,
                &aad,
                &profile.encode(),
                Padding::Padme,
                &mut rng,
            );
            open_profile(&key, &transcript, Role::Scanner, &sealed)
        };
        assert!(opened(PETNAME_MAX_BYTES, ADDRESSES_MAX).is_ok());

        for (name, addresses) in [(PETNAME_MAX_BYTES + 1, 1), (1, ADDRESSES_MAX + 1)] {
            assert_eq!(
                opened(name, addresses),
                Err(Misbehaviour::Malformed),
                "{name} letters, {addresses} addresses"
            );
        }
    }

    #[test]
    fn the_keys_behind_an_invitation_go_with_its_first_use() {
        use crate::{
            engine::fixtures::{Ours, TestRng},
            model::id::Exchange,
            step::{
                command::{self},
                effect::Channel,
                event::Event,
            },
        };
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.takes(Event::Listening {
            addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
        });
        let Ok(Some((id, text, _))) = ours.does(command::Invite::new(Duration::from_secs(120)))
        else {
            panic!("an invitation")
        };

        let secrets = |ours: &mut Ours| {
            let row: InvitationRow = ours.sees(|tx| tx.get(&Key::invitation(id)).unwrap().unwrap());
            row.secrets.len()
        };
        assert_ne!(secrets(&mut ours), 0);

        let mut rng = TestRng::default();
        let invitation = Invitation::parse(&text).unwrap();
        let (_, noise) =
            Scanner::start(&invitation, BundleSecrets::generate(&mut rng), &mut rng).unwrap();
        let bytes = PairRequest::First {
            name: invitation.name(),
            noise,
        }
        .encode();
        ours.takes(Event::Request {
            link: Link(1),
            exchange: Exchange(1),
            channel: Channel::Pair,
            bytes,
        });
        assert_eq!(secrets(&mut ours), 0);
    }

    #[test]
    fn the_keys_behind_an_invitation_go_when_it_is_taken_back() {
        use crate::{engine::fixtures::Ours, step::event::Event};
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.takes(Event::Listening {
            addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
        });
        ours.does(command::Invite::new(Duration::from_secs(120)))
            .unwrap();
        let has_keys = |ours: &mut Ours| {
            let rows = ours.sees(|tx| {
                tx.scan::<InvitationRow>(&Key::table(Table::Invitations), None, 9)
                    .unwrap()
            });
            rows.iter().any(|(_, row)| !row.secrets.is_empty())
        };
        assert!(has_keys(&mut ours));
        ours.does(command::CancelInvitations {}).unwrap();
        assert!(!has_keys(&mut ours));
    }
}
