//! Builds the listings and views that users see from stored rows.
//!
//! Nothing here writes to the store. [`Verify`] checks whole logs.

mod latest;
pub mod stepwise;
mod tasks;
mod verify;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, btree_map::Entry},
    mem,
    time::Duration,
};

use crate::{
    dispatch::{kinds, kinds::Body},
    exchanges::{rights::needs_letters, rules::RuleAnswer},
    link::{dialler::Dialler, session::Sessions},
    model::{
        id::{Link, LogId, RelationshipId},
        limits::PREVIEW_MAX_VALUES,
        lookup::PeerLookup,
        path::{FieldName, FieldPath, Kind, RecordPath, Selector},
        postal,
        postal::Line,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{
        arrival::Arrival,
        case::Case,
        chosen_labels::ChosenLabels,
        concern, domain,
        entry_handler::{LogContext, LogLine, LogMessages},
        incarnation, log,
        relationship::{Freeze, Relationship},
        relays, restore_key, subject,
        subject::load_home_kind,
    },
    record,
    sharing::{
        ask::Ask,
        delivery, gift,
        grant::{Ended, Grant, hex},
        lending::is_in_lendable_address,
        lent_address, recalls,
        status::DeliveryEvidence,
        suspended, sweeps, usage,
    },
    step::{
        command::{
            AskDirection, AskView, Delivery, Direction, DoubtView, EntryView, FieldView,
            GrantState, GrantView, Listing, Mode, OnMissingField, Page, PeerState, PeerView,
            PurgeState, Recipient, RecordSubject, UnconfirmedPurge, UndeliveredRevocations, Via,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::body::{Paired, Profile, WireBody},
    wire::extras::{Automatic, Extras, OrderNumber, RefusalWithdrawn},
    wire::kind::EntryKind,
};

pub use self::{
    latest::{ListLatestEntries, ListRecentEntries},
    tasks::*,
    verify::{Verify, verify_counts},
};

/// The message ids of all lines in views, each with the names of its arguments. The message
/// catalogues must cover them.
pub fn message_ids() -> impl Iterator<Item = &'static (&'static str, &'static [&'static str])> {
    kinds::lines().chain([LINES]).flatten()
}

/// The lines that belong to no kind of entry.
const LINES: LogMessages = &[
    ("log-hint-topic", &["name"]),
    (
        "log-granted-naming",
        &["selectors", "purpose", "mode", "recipients"],
    ),
    ("log-passed", &["selectors", "recipients"]),
    ("log-order-label", &["order"]),
    ("log-order-passed", &["order", "recipients"]),
    ("log-order-invoice", &["order"]),
    ("log-purged-naming", &["selectors", "recipients"]),
    ("log-end-repeated", &["selectors"]),
    ("log-close-repeated", &[]),
    ("log-closed-by-restore", &[]),
    ("log-closed-automatically", &[]),
    ("log-ended-by-restore", &["selectors"]),
    ("log-ended-automatically", &["selectors"]),
    ("log-refusal-withdrawn", &["selectors"]),
    ("log-gift", &["selectors"]),
    ("log-gift-stopped", &["selectors"]),
    ("log-gift-refused", &["selectors"]),
    ("log-gift-ended", &["selectors"]),
    ("doubt-contested", &["peer"]),
    ("doubt-restore-waits", &["peer"]),
    ("doubt-backup-waits", &["peer", "at", "words"]),
    ("doubt-rival", &["peer", "at"]),
    ("doubt-claim-home-runs", &["peer", "at"]),
    ("doubt-claim-twice", &["peer", "at"]),
    ("doubt-claim-declined", &["peer", "at"]),
    ("doubt-claim-approved", &["peer"]),
    ("doubt-loans-ended", &["peer"]),
    ("doubt-paused", &["peer", "at", "words"]),
    ("doubt-we-are-older", &["peer"]),
    ("doubt-we-are-replaced", &["peer"]),
    ("doubt-we-are-contested", &["peer"]),
    ("doubt-we-have-a-rival", &["peer", "at"]),
    ("doubt-we-are-paused", &["peer", "at", "words"]),
    ("doubt-we-need-words", &["peer", "words"]),
    ("doubt-we-need-a-yes", &["peer", "words"]),
    ("log-doubt-pause", &[]),
    ("log-unreadable", &["kind"]),
    ("log-unknown", &["kind"]),
    ("verify-missing", &["peer", "log", "seq"]),
    ("verify-broken", &["peer", "log", "seq"]),
    ("verify-signature", &["peer", "log", "seq"]),
    ("verify-body", &["peer", "log", "seq"]),
    ("verify-head", &["peer", "log", "seq"]),
    ("verify-fork", &["peer", "log", "seq"]),
    ("verify-counts", &["seq"]),
    ("peer-unreachable", &[]),
    ("peer-refused", &[]),
    ("peer-misbehaved", &[]),
];

/// Loads a page of relationships, and prefetches the rows that [`peer_view`] reads of each.
pub(crate) fn load_peer_page(
    tx: &Tx<'_>,
    after: Option<RelationshipId>,
    limit: usize,
) -> StoreResult<Vec<Relationship>> {
    use Table::{
        Arrivals, Capabilities, ChosenNames, Concerns, Grants, LostMailboxes, OwnLogs, TheirLogs,
    };
    let page = Relationship::load_page(tx, after, limit)?;
    tx.prefetch(
        [
            OwnLogs,
            TheirLogs,
            Grants,
            ChosenNames,
            Arrivals,
            Capabilities,
            Concerns,
            LostMailboxes,
        ],
        page.iter().map(|peer| peer.id),
    )?;
    Ok(page)
}

/// Builds the current view of a peer, from its rows and from what the engine knows of its
/// connection.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn peer_view(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sessions: &Sessions,
    dialler: &Dialler,
) -> StoreResult<PeerView> {
    let own_log = log::load_own(tx, relationship)?;
    let their_log = log::load_peer(tx, relationship)?;
    let (given, held): (Vec<_>, Vec<_>) = Grant::load_open_with(tx, relationship.id)?
        .into_iter()
        .partition(|grant| grant.direction == Direction::Given);

    let peer_head = their_log.head.map(|head| (head.at, head.until));
    let held = held.iter().filter(|grant| grant.is_active(tx.wall()));
    let lease_until = held.filter_map(|grant| grant.lease_until(peer_head)).min();
    let is_confirmed = relationship.state != PeerState::Pending;

    let labels = ChosenLabels::load_or_default(tx, relationship.id)?;
    let arrival = Arrival::load_or_default(tx, relationship.id)?;
    let is_uncompared = arrival.by_code.is_some() || arrival.by_offer.is_some();
    let receipt_words = arrival.words(relationship);

    let may_hold_unlisted =
        relationship.state != PeerState::Closed && recalls::may_lack_grants(tx, relationship)?;
    let all_taken_back = if may_hold_unlisted {
        sweeps::confirmed_sweep_time(tx, relationship.id, own_log.log)?
    } else {
        None
    };

    Ok(PeerView {
        is_device: !subject::is_company(tx)? && tx.has(&Key::device(relationship.id))?,
        by_code: is_uncompared,
        words: if is_uncompared {
            receipt_words.clone()
        } else {
            Vec::new()
        },
        receipt_words,
        number: relationship.number,
        shown_number: relationship.shown_number(),
        self_named: subject::is_self_named(tx, relationship, &labels)?,
        account: labels.account,
        customer: labels.customer,
        id: relationship.id,
        peer: relationship.petname.clone(),
        kind: is_confirmed.then_some(relationship.their_profile.kind),
        announced_name: relationship.their_profile.name.clone(),
        domain: domain::status(tx, relationship)?,
        restore_check: restore_key::view(tx, relationship)?,
        since: relationship.since,
        online: sessions.is_connected(relationship.id),
        via: sessions
            .newest(relationship.id)
            .map(|session| via(session.link)),
        relays: relationship.mailboxes.shared_relays(),
        other_relays: relationship.unaccepted_relays(),
        next_visit: dialler.next_visit(relationship.id),
        last_seen: their_log.last_seen,
        lease_until,
        their_sequence: their_log.next_sequence - 1,
        our_sequence: own_log.next_sequence - 1,
        queued: own_log.next_sequence - 1 - own_log.acknowledged,
        // Counting stops at a thousand.
        due: delivery::count_due(tx, &given, 1_000)?,
        state: relationship.state,
        suspended: relationship.state == PeerState::Restored
            || suspended::has_any(tx, relationship.id)?,
        is_away: relationship.state == PeerState::Restored
            && subject::is_company(tx)?
            && incarnation::awaits_peer(tx, relationship)?,
        knows_newer: relationship.frozen == Some(Freeze::WeAreOlder),
        may_hold_unlisted,
        all_revoked_at: all_taken_back,
        lost_mailbox_at: relationship.relay_of_lost_mailbox(tx)?,
        needs_letters: is_confirmed && needs_letters(tx, relationship)?,
        doubts: doubt_views(tx, relationship, &given)?,
        addresses: relationship.addresses(),
        announced_addresses: relationship
            .announced_profile
            .as_ref()
            .map(|told| told.addresses.clone())
            .unwrap_or_default(),
        concerns: concern::list_for(tx, relationship)?,
        last_problem: dialler.last_problem(relationship.id),
        undelivered_revocations: undelivered_ends(tx, relationship)?,
    })
}

fn via(link: Link) -> Via {
    if link.is_through_relay() {
        Via::Relay
    } else {
        Via::Direct
    }
}

/// Summarises what this peer can still read because our revocation or removal has not reached it:
/// the selectors, until when it can read them, and how far the delivery has come. `None` if there
/// is nothing.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn undelivered_ends(
    tx: &Tx<'_>,
    relationship: &Relationship,
) -> StoreResult<Option<UndeliveredRevocations>> {
    let now = tx.wall();
    let has_undelivered = log::load_own(tx, relationship)?.has_unacknowledged()
        || tx.has_any(&Key::overdue_of(relationship.id))?
        || tx.has(&Key::recalls(relationship.id))?;
    // Otherwise the peer knows of every grant that has ended, and those need not be read.
    let (grants, evidence) = if has_undelivered {
        (
            Grant::load_all_with(tx, relationship.id)?,
            Some(DeliveryEvidence::load(tx, relationship)?),
        )
    } else {
        (Grant::load_open_with(tx, relationship.id)?, None)
    };
    let may_be_older_copy = evidence
        .as_ref()
        .is_some_and(|evidence| evidence.may_lack_grants);

    let mut summary: Option<UndeliveredRevocations> = None;
    for grant in grants
        .iter()
        .filter(|grant| grant.direction == Direction::Given)
    {
        for end in list_undelivered(tx, relationship, grant, evidence.as_ref())? {
            let since = last_contact(tx, relationship)?;
            let renewed_at = if may_be_renewed_elsewhere(tx, relationship)? {
                Timestamp::NEVER
            } else {
                since
            };
            let head = Some((renewed_at, Timestamp::NEVER));
            let Some(until) = grant.renewed_until(end.at).readable_until(head) else {
                break;
            };

            let summary =
                summary.get_or_insert_with(|| UndeliveredRevocations::empty_since(since.min(now)));
            summary.add(end.at.min(now), until, end.delivery);
            if !summary.selectors.contains(&end.selector) {
                summary.selectors.push(end.selector);
            }
        }
    }

    let Some(evidence) = evidence else {
        return Ok(summary);
    };
    if may_be_older_copy
        && let Some((delivery, at)) = evidence.recalls.sweep_delivery(tx, relationship)?
        && !evidence.stays_unanswered(delivery)
    {
        let since = last_contact(tx, relationship)?;
        let summary =
            summary.get_or_insert_with(|| UndeliveredRevocations::empty_since(since.min(now)));
        summary.add(at.min(now), Timestamp::NEVER, delivery);
        summary.is_everything = true;
    }

    let Some(summary) = summary else {
        return Ok(None);
    };
    let offered = relationship.recall_relays(tx.wall());
    let relays_lacking_login = if summary.delivery == Delivery::Queued {
        relays::lacking_login(tx, &offered)?
    } else {
        Vec::new()
    };
    let failing_relays = if evidence.recalls.is_refused {
        offered
    } else {
        Vec::new()
    };
    Ok(Some(UndeliveredRevocations {
        failing_relays,
        relays_lacking_login,
        is_paused: relationship.doubts.may_be_restored(),
        is_superseded: relationship.is_superseded(),
        ..summary
    }))
}

/// Whether another copy of our home may renew the leases of this peer, so that no lapse is certain.
pub(crate) fn may_be_renewed_elsewhere(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(crate::sharing::recalls::may_lack_grants(tx, peer)?
        || super::relocation::is_unheard_since_forced_cancel(tx, peer.id)?)
}

/// The end of one selector, or a removal under it, that its holder has not acknowledged.
struct UndeliveredEnd {
    selector: Selector,
    at: Timestamp,
    delivery: Delivery,
}

/// Lists the revoked selectors and removed values of one of our grants whose holder has not
/// acknowledged that. `evidence` is `None` if the caller knows that all revocations were delivered.
fn list_undelivered(
    tx: &Tx<'_>,
    holder: &Relationship,
    grant: &Grant,
    evidence: Option<&DeliveryEvidence>,
) -> StoreResult<Vec<UndeliveredEnd>> {
    let now = tx.wall();
    let mut ends = Vec::new();
    if let Some(evidence) = evidence
        && evidence.is_end_undelivered(grant, now)
    {
        for lent in &grant.selectors {
            let has_ended = grant.ended.is_some() || lent.revoked_at.is_some();
            if has_ended && !lent.purged {
                ends.push(UndeliveredEnd {
                    selector: grant.source_selector(&lent.selector),
                    at: lent.revoked_at.unwrap_or(now),
                    delivery: evidence.end_delivery(grant),
                });
            }
        }
    }

    // A superseded copy cannot know what the peer has received.
    if grant.is_active(now) && grant.delivered_through > 0 && !holder.is_superseded() {
        for selector in delivery::unacknowledged_removals(tx, holder, grant)? {
            ends.push(UndeliveredEnd {
                selector: grant.source_selector(&selector),
                at: Timestamp::default(),
                delivery: DeliveryEvidence::load(tx, holder)?.grant_delivery(tx, grant)?,
            });
        }
    }
    Ok(ends)
}

/// When the peer was last in contact, or else when the relationship began.
fn last_contact(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Timestamp> {
    Ok(log::load_peer(tx, relationship)?
        .last_contact()
        .unwrap_or(relationship.since))
}

impl UndeliveredRevocations {
    /// An empty summary, for a peer that was last in contact at this time.
    fn empty_since(since: Timestamp) -> Self {
        Self {
            selectors: Vec::new(),
            ended: since,
            since,
            readable_until: Timestamp::default(),
            delivery: Delivery::Relayed,
            failing_relays: Vec::new(),
            relays_lacking_login: Vec::new(),
            is_paused: false,
            is_superseded: false,
            is_everything: false,
        }
    }

    /// Adds one end. The summary shows the latest times, and the delivery that has come least far.
    fn add(&mut self, ended: Timestamp, readable_until: Timestamp, delivery: Delivery) {
        self.ended = self.ended.max(ended);
        self.readable_until = self.readable_until.max(readable_until);
        self.delivery = self.delivery.min(delivery);
    }
}

/// Lists the peers that have not been notified of a revocation or a removal, by petname. Only those
/// for whom something is pending are read.
#[derive(Debug)]
pub struct ListUndeliveredEnds;

impl Task for ListUndeliveredEnds {
    type Output = BTreeMap<String, UndeliveredRevocations>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let logs = tx.scan_all::<log::OwnLog>(&Key::table(Table::OwnLogs))?;
        let behind = logs
            .into_iter()
            .filter(|(_, own_log)| own_log.has_unacknowledged())
            .map(|(key, _)| key);
        let overdue = tx.scan_keys(&Key::table(Table::Overdue))?;
        let recalled = tx.scan_keys(&Key::table(Table::Recalls))?;

        let mut peers = delivery::peers_with_due_removals(tx)?;
        for key in behind.chain(overdue).chain(recalled) {
            peers.insert(key.relationship_id());
        }

        let mut by_petname = BTreeMap::new();
        for id in peers {
            if let Some(peer) = Relationship::find(tx, id)?
                && let Some(summary) = undelivered_ends(tx, &peer)?
            {
                by_petname.insert(peer.petname, summary);
            }
        }
        Ok(by_petname)
    }
}

/// The doubts to show about a peer. The reason for a freeze comes first. `given` are our open
/// grants to it.
fn doubt_views(tx: &Tx<'_>, peer: &Relationship, given: &[Grant]) -> StoreResult<Vec<DoubtView>> {
    let freeze_message = match peer.state {
        // Only a claim still matters after the end.
        PeerState::Closed if !peer.doubts.has_claim(tx.wall()) => return Ok(Vec::new()),
        PeerState::Frozen if peer.frozen == Some(Freeze::Replaced) => Some("doubt-we-are-replaced"),
        PeerState::Frozen if peer.frozen == Some(Freeze::WeAreOlder) => Some("doubt-we-are-older"),
        _ if super::restore::unconfirmed::is_waiting(tx, peer)? => Some("doubt-restore-waits"),
        _ if peer.is_contested() => Some("doubt-contested"),
        _ => None,
    };
    let own_offer = if peer.is_doubted_by_peer() {
        incarnation::open_offer(tx, peer)?
    } else {
        None
    };

    let mut views = Vec::from_iter(freeze_message.map(|id| DoubtView::new(id, None)));
    views.extend(peer.doubts.views(own_offer, tx.wall()));
    if !given.is_empty() {
        // She has lent again.
        views.retain(|view| view.id != "doubt-loans-ended");
    }
    Ok(views)
}

/// Caches what views need of each relationship, so that it is read once per listing.
struct PeerCache<'a, 'tx> {
    tx: &'a Tx<'tx>,
    facts: BTreeMap<RelationshipId, Option<PeerFacts>>,
    evidence: BTreeMap<RelationshipId, DeliveryEvidence>,
}

#[derive(Clone)]
struct PeerFacts {
    petname: String,
    state: PeerState,
    /// Whether our grants to it are suspended.
    suspended: bool,
    /// When the newest signed head of its log was made, and until when it is valid.
    newest_head: Option<(Timestamp, Timestamp)>,
    last_contact: Option<Timestamp>,
    may_be_renewed_elsewhere: bool,
}

impl PeerFacts {
    fn load(tx: &Tx<'_>, relationship: Relationship) -> StoreResult<Self> {
        let their_log = log::load_peer(tx, &relationship)?;
        let suspended =
            relationship.state == PeerState::Restored || relationship.is_contested_by_peer();
        Ok(Self {
            may_be_renewed_elsewhere: may_be_renewed_elsewhere(tx, &relationship)?,
            petname: relationship.petname,
            state: relationship.state,
            suspended,
            newest_head: their_log.head.map(|head| (head.at, head.until)),
            last_contact: their_log.last_contact(),
        })
    }
}

impl<'a, 'tx> PeerCache<'a, 'tx> {
    fn new(tx: &'a Tx<'tx>) -> Self {
        Self {
            tx,
            facts: BTreeMap::new(),
            evidence: BTreeMap::new(),
        }
    }

    /// The cached facts about a peer, which are loaded on first use. `None` if the relationship was
    /// erased.
    fn facts(&mut self, id: RelationshipId) -> StoreResult<Option<PeerFacts>> {
        if let Some(cached) = self.facts.get(&id) {
            return Ok(cached.clone());
        }

        let facts = match Relationship::find(self.tx, id)? {
            Some(relationship) => Some(PeerFacts::load(self.tx, relationship)?),
            None => None,
        };
        self.facts.insert(id, facts.clone());
        Ok(facts)
    }

    /// Builds the view of a grant. `None` if its relationship was erased.
    fn grant_view(&mut self, grant: &Grant) -> StoreResult<Option<GrantView>> {
        let Some(facts) = self.facts(grant.relationship)? else {
            return Ok(None);
        };

        // The lease of our own grant runs from the last head that the peer got, which dates from
        // the last contact.
        let lease_head = match grant.direction {
            Direction::Held => facts.newest_head,
            Direction::Given => Some((
                facts.last_contact.unwrap_or(grant.not_before),
                Timestamp::NEVER,
            )),
        };
        let mut view = grant.view(&facts.petname, self.tx.wall(), lease_head);
        if grant.direction == Direction::Given {
            self.add_status(grant, &mut view)?;
        }

        if grant.is_ours() && facts.may_be_renewed_elsewhere {
            view.lease_until = view.lease_until.and(grant.not_after);
        }

        if grant.is_ours() && grant.posted_at.is_some() {
            view.lapses = grant.own_lapse(self.tx, facts.last_contact)?;
        }
        // A company's own loan without a lease gets none at its holder.
        if grant.lease().is_none() && subject::is_company(self.tx)? {
            view.lapses = None;
        }

        let is_peer_suspended = facts.suspended && view.state == GrantState::Active;
        if grant.direction == Direction::Given
            && (is_peer_suspended || suspended::is_suspended(self.tx, grant)?)
        {
            view.state = GrantState::Suspended;
            view.lease_until = None;
            view.lapses = None;
            view.ended_at = None;
        } else if grant.is_lending(self.tx.wall()) {
            view.can_replace_address = lent_address::can_be_replaced(grant);
            view.can_complete_address = lent_address::needs_completion(self.tx, grant)?;
        }
        Ok(Some(view))
    }

    /// Adds how far one of our grants is delivered, and why its purge is not confirmed yet.
    fn add_status(&mut self, grant: &Grant, view: &mut GrantView) -> StoreResult<()> {
        let evidence = match self.evidence.entry(grant.relationship) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(vacant) => {
                let holder = Relationship::load(self.tx, grant.relationship)?;
                vacant.insert(DeliveryEvidence::load(self.tx, &holder)?)
            }
        };
        let delivery = evidence.grant_delivery(self.tx, grant)?;
        view.delivery = Some(delivery);

        if view.purge == PurgeState::Awaited {
            let is_expired =
                matches!(grant.ended, Some(Ended::Expired { .. })) && !view.ended_early;
            if evidence.is_end_undelivered(grant, self.tx.wall()) {
                view.unconfirmed = Some(UnconfirmedPurge::Undelivered);
            } else if evidence.stays_unanswered(delivery) {
                view.unconfirmed = Some(UnconfirmedPurge::Unanswered);
            } else if !grant.is_purge_lost()
                && delivery == Delivery::Delivered
                && !is_expired
                && !grant.given_back
            {
                view.unconfirmed = Some(UnconfirmedPurge::Heard);
            }
        }

        view.end_delivery = end_delivery(view, delivery);
        Ok(())
    }
}

/// How far the end of a grant of ours has come, if any of it has ended. `delivery` is the status
/// of the grant's last message.
fn end_delivery(view: &GrantView, delivery: Delivery) -> Option<Delivery> {
    let is_whole = view.revoked_selectors.is_empty() && view.purge == PurgeState::None;
    if view.state == GrantState::Active && is_whole {
        return None;
    }

    let has_no_copy = view.unconfirmed == Some(UnconfirmedPurge::Lost)
        || (view.purge == PurgeState::None && view.mode != Mode::Give);
    if view.purge == PurgeState::Confirmed {
        Some(Delivery::Confirmed)
    } else if has_no_copy {
        // There is nothing to notify the holder of.
        Some(Delivery::Delivered)
    } else {
        Some(delivery)
    }
}

/// Lists grants, oldest first. Of her ended orders at a shop it has only the latest.
#[derive(Debug)]
pub struct ListGrants {
    /// Only the grants that we gave, or only those that we hold. `None` lists both.
    pub direction: Option<Direction>,
    /// Only the grants with this peer.
    pub peer: Option<PeerLookup>,
    /// The page to list. Its cursor is a grant's full id.
    pub page: Page,
}

impl Task for ListGrants {
    type Output = Listing<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut grants = match self.peer {
            Some(peer) => Grant::load_all_with(tx, Relationship::look_up(tx, &peer)?.id)?,
            None => Grant::load_all(tx)?,
        };
        grants.retain(|grant| {
            self.direction
                .is_none_or(|direction| direction == grant.direction)
        });
        crate::exchanges::check_ins::orders::drop_old_orders(&mut grants);
        grants.compact_sort_by_key(|grant| (grant.not_before, grant.id));
        let Listing { items, next } = self
            .page
            .select(grants, |grant| grant.shown_id.to_full_string());
        Ok(Listing {
            items: grant_views(tx, &items)?,
            next,
        })
    }
}

fn grant_views(tx: &Tx<'_>, grants: &[Grant]) -> StoreResult<Vec<GrantView>> {
    let mut peers = PeerCache::new(tx);
    grants
        .iter()
        .filter_map(|grant| peers.grant_view(grant).transpose())
        .collect()
}

/// The grants under which a field is or was lent, oldest first. For a peer that confirmed its
/// purges, only the latest is listed.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn field_access(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<Vec<GrantView>> {
    field_access_among(tx, path, &Grant::load_all(tx)?)
}

/// The path under which a grant would lend the field at `path`. A line of the grant's address is
/// lent as a line of the home, whose own lines are then not lent: `None`. So it is with the recipient
/// of an order and her name.
fn lent_as(grant: &Grant, path: &FieldPath) -> Option<FieldPath> {
    let name = postal::home_name();
    if grant.source_of(&name) != name {
        if *path == name {
            return None;
        }
        if *path == grant.source_of(&name) {
            return Some(name);
        }
    }

    let home_line = postal::home().field(path.field.clone());
    if Line::at(path).is_none() || !grant.names(&home_line) {
        return Some(path.clone());
    }

    if grant.source_of(&home_line) == *path {
        Some(home_line)
    } else if home_line == *path {
        None
    } else {
        Some(path.clone())
    }
}

/// Builds the views of those of `grants` under which this field is or was lent, oldest first.
/// Grants whose copies the holder has deleted are left out, except for the latest of a peer that
/// has no other.
fn field_access_among(
    tx: &Tx<'_>,
    path: &FieldPath,
    grants: &[Grant],
) -> StoreResult<Vec<GrantView>> {
    let audience = subject::load_audience(tx, &path.record)?;
    let mut covering = Vec::new();
    for grant in grants {
        let Some(lent) = lent_as(grant, path) else {
            continue;
        };
        let Some(grant) = grant.narrowed_to_field(&lent, tx.wall()) else {
            continue;
        };
        if grant.direction == Direction::Held || may_have_delivered(tx, audience, &grant, &lent)? {
            covering.push(grant);
        }
    }

    let (mut dropped, mut listed): (Vec<Grant>, Vec<Grant>) =
        covering.into_iter().partition(Grant::is_dropped);
    dropped.sort_by_key(|grant| Reverse(grant.ended_at()));
    for grant in dropped {
        if !listed
            .iter()
            .any(|other| other.relationship == grant.relationship)
        {
            listed.push(grant);
        }
    }

    listed.sort_by_key(|grant| (grant.not_before, grant.id));
    grant_views(tx, &listed)
}

/// The view of one grant. `None` if its relationship was erased.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn grant_view(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Option<GrantView>> {
    PeerCache::new(tx).grant_view(grant)
}

/// Lists asks, oldest first.
#[derive(Debug)]
pub struct ListAsks {
    /// Only the asks to us, or only ours. `None` lists both.
    pub direction: Option<AskDirection>,
    /// Reads none of the ended asks. The open ones of a closed relationship show as withdrawn.
    pub only_open: bool,
    /// The page to list. Its cursor is an ask's full id.
    pub page: Page,
}

impl Task for ListAsks {
    type Output = Listing<AskView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut asks = if self.only_open {
            Ask::load_all_open(tx)?
        } else {
            Ask::load_all(tx)?
        };
        asks.retain(|ask| !ask.is_own_order());
        asks.compact_sort_by_key(|ask| (ask.at, ask.id));
        asks.retain(|ask| {
            self.direction
                .is_none_or(|direction| direction == ask.direction)
        });
        let Listing { items, next } = self.page.select(asks, |ask| ask.shown_id.to_full_string());

        let mut peers = PeerCache::new(tx);
        let mut views = Vec::with_capacity(items.len());
        for ask in items {
            if let Some(facts) = peers.facts(ask.relationship)? {
                views.push(ask.effective_in(facts.state).view(&facts.petname));
            }
        }
        Ok(Listing { items: views, next })
    }
}

/// The exact values that a peer would get under these selectors, at most [`PREVIEW_MAX_VALUES`] for
/// each column. Without a peer, it returns what any peer would get. `address` fills the lines of
/// `contact/me`.
///
/// # Errors
/// Unless `missing` says to skip them, a field that does not exist or is about another peer is
/// refused.
pub fn preview(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    address: &RecordPath,
    selectors: &[Selector],
    missing: OnMissingField,
) -> StepResult<Vec<FieldView>> {
    let mut views = Vec::new();
    let mut columns = Columns::new();
    for selector in selectors {
        let values = match selector {
            Selector::Field(path) => {
                if missing != OnMissingField::Skip {
                    lent_address::reject_removed(address, selector)?;
                }
                let source = postal::source_of(address, path);
                if is_in_lendable_address(tx, address, selector, selectors)?
                    && record::current_value(tx, &source)?.is_none()
                {
                    continue;
                }

                let read = subject::reject_other_subject(tx, peer, path)
                    .and_then(|()| record::read_field(tx, &source));
                match read {
                    Ok(view) => vec![FieldView {
                        path: path.text(),
                        ..view
                    }],
                    Err(StepError::Refused(_)) if missing == OnMissingField::Skip => continue,
                    Err(error) => return Err(error),
                }
            }
            Selector::Column { kind, field } => {
                if !columns.contains_key(&(kind, field)) {
                    columns.extend(read_columns(tx, peer, kind, selectors)?);
                }
                mem::take(columns.entry((kind, field)).or_default())
            }
        };

        for mut view in values {
            view.selector = Some(selector.clone());
            views.push(view);
        }
    }
    Ok(views)
}

/// The values of columns, by kind and field.
type Columns<'a> = BTreeMap<(&'a Kind, &'a FieldName), Vec<FieldView>>;

/// Reads all columns of one kind that these selectors name, in one pass over its records.
fn read_columns<'a>(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &'a Kind,
    selectors: &'a [Selector],
) -> StepResult<Columns<'a>> {
    let mut fields = Vec::new();
    for selector in selectors {
        if let Selector::Column { kind: other, field } = selector
            && other == kind
        {
            fields.push(field);
        }
    }

    let is_unaccepted =
        |path: &FieldPath| gift::acceptance::awaits_acceptance(tx, &path.record, &path.field);
    let values = record::read_columns(tx, peer, kind, &fields, PREVIEW_MAX_VALUES, is_unaccepted)?;
    Ok(fields
        .into_iter()
        .map(|field| (kind, field))
        .zip(values)
        .collect())
}

/// Lists the entries of the logs, oldest first.
#[derive(Debug)]
pub struct ListEntries {
    /// Only the entries exchanged with this peer.
    pub peer: Option<PeerLookup>,
    /// Only the entries from this time on.
    pub since: Option<Timestamp>,
    /// The page to list.
    pub page: Page,
}

impl Task for ListEntries {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        list_entries(tx, &self)
    }
}

/// Runs a [`ListEntries`] query without a transaction that can write.
pub(crate) fn list_entries(
    tx: &Tx<'_>,
    ListEntries { peer, since, page }: &ListEntries,
) -> StepResult<Listing<EntryView>> {
    let peers = Relationship::look_up_or_all(tx, peer.as_ref())?;
    let views = entries_since(tx, &peers, *since)?;
    Ok(page.select(views, entry_cursor))
}

/// The entries of all logs of these peers from a time on, oldest first.
fn entries_since(
    tx: &Tx<'_>,
    peers: &[Relationship],
    since: Option<Timestamp>,
) -> StoreResult<Vec<EntryView>> {
    let is_recent = |at, _: &Body| since.is_none_or(|since| at >= since);
    let mut views = Vec::new();
    for relationship in peers {
        for log in incarnation::all_logs(tx, relationship)? {
            views.extend(list_log_entries(tx, relationship, log, 1, is_recent)?);
        }
    }

    views.sort_by(|one, other| (one.at, &one.log, one.seq).cmp(&(other.at, &other.log, other.seq)));
    Ok(views)
}

fn entry_cursor(view: &EntryView) -> String {
    format!("{}:{}:{}", view.log, view.seq, hex(view.peer.as_bytes()))
}

/// Builds the views of the entries of one log that `filter` accepts, from the sequence `first` on.
/// `direction` is `"sent"` for our logs, and `"received"` for the peer's.
fn list_log_entries(
    tx: &Tx<'_>,
    relationship: &Relationship,
    (log, direction): (LogId, &'static str),
    first: u64,
    filter: impl Fn(Timestamp, &Body) -> bool,
) -> StoreResult<Vec<EntryView>> {
    let start = log::pruned::LogStart::load_or_default(tx, relationship.id.scope(log))?;
    let mut views = Vec::new();
    let mut last_profile: Option<Profile> = None;
    for sequence in first.max(start.sequence).. {
        let Some((mut wire, body)) = kinds::load_body(tx, relationship, log, sequence)? else {
            break;
        };
        if direction == "received" {
            wire.at = plausible_time(tx, relationship, &wire);
        }

        let mut changes_only_hint_topic = false;
        if let Body::Paired(Paired { profile }) | Body::Profile(profile) = &body
            && let Some(mut previous) = last_profile.replace(profile.clone())
        {
            previous.hint_topic = profile.hint_topic;
            changes_only_hint_topic = previous == *profile;
        }

        if filter(wire.at, &body) {
            let mut view = entry_view(tx, relationship, log, sequence, direction, &wire, &body)?;
            if changes_only_hint_topic {
                let (message_id, _) = &mut view.summary;
                *message_id = "log-hint-topic";
            }
            views.push(view);
        }
    }
    Ok(views)
}

/// The time to show for a peer's entry. A peer can put any date on it, but wrote it after the entry
/// of ours that it acknowledges.
fn plausible_time(tx: &Tx<'_>, peer: &Relationship, entry: &WireBody) -> Timestamp {
    let acknowledged = entry.acknowledged;
    match kinds::load_body(tx, peer, acknowledged.log, acknowledged.sequence) {
        Ok(Some((ours, _))) if entry.at < ours.at && ours.at <= tx.wall() => {
            ours.at.after(Duration::from_millis(1))
        }
        _ => entry.at,
    }
}

/// Builds the view of one entry: the line of its kind, with what the store knows of its grant, of a
/// rule that made it, and of downloads.
fn entry_view(
    tx: &Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    seq: u64,
    direction: &'static str,
    wire: &WireBody,
    body: &Body,
) -> StoreResult<EntryView> {
    let names = LogContext {
        tx,
        peer: relationship,
    };
    let mut line = body.line(&names)?;
    let extras = load_extras(wire, body);
    if let Some(grant_id) = line.grant
        && let Some(grant) = names.find_case::<Grant>(grant_id)?
    {
        line.id = gift::log_message_id(&grant, line.id);
        line.grant = Some(grant.shown_id);
        add_recipients(tx, &mut line, &grant, log, seq)?;
        if grant.parcel.is_some() {
            add_order(&mut line, &extras);
        }
    }
    add_cause(&mut line, &extras);

    let answered_ask = match body {
        Body::Granted(granted) => granted.ask,
        Body::Answered(answered) => Some(answered.ask),
        _ => None,
    };
    if direction == "sent" && RuleAnswer::exists_for(tx, relationship.id, answered_ask)? {
        line.facts.push(("by", "rule".to_owned()));
    }

    if direction == "received" && matches!(body, Body::Used(_)) {
        let downloaded = usage::downloaded_selectors(&names, wire)?;
        if !downloaded.is_empty() {
            line.facts.push(("downloaded", downloaded.join(", ")));
        }
    }

    line.facts.push(("selectors", line.selectors.join(", ")));
    let last_use = match body {
        Body::Used(used) => used.lines.iter().map(|line| line.to).max(),
        _ => None,
    };
    Ok(EntryView {
        at: wire.at,
        used_at: last_use.map(|at| at.min(wire.at)),
        peer: relationship.petname.clone(),
        direction,
        log: log.to_full_string(),
        seq,
        kind: body.name(),
        summary: (line.id, line.facts),
        grant: line.grant.map(|grant| grant.to_string()),
        selectors: line.selectors,
    })
}

/// The extras of an entry whose line depends on them.
fn load_extras(wire: &WireBody, body: &Body) -> Extras {
    fn of<T: EntryKind>(_: &T, wire: &WireBody) -> Extras {
        T::decode_body(&wire.bytes).map_or_else(|_| Extras::default(), |(_, extras)| extras)
    }

    match body {
        Body::Used(body) => of(body, wire),
        Body::Revoked(body) => of(body, wire),
        Body::Closed(body) => of(body, wire),
        Body::GaveBack(body) => of(body, wire),
        _ => Extras::default(),
    }
}

/// Changes the line of an end that was not the act of its writer's person, or that she has undone.
fn add_cause(line: &mut LogLine, extras: &Extras) {
    if line.id == "log-gift-refused" && extras.get::<RefusalWithdrawn>().is_some() {
        line.id = "log-refusal-withdrawn";
    }
    let Some(cause) = extras.get::<Automatic>() else {
        return;
    };

    line.id = match (line.id, cause) {
        ("log-closed", Automatic::REPEAT) => "log-close-repeated",
        (_, Automatic::REPEAT) => "log-end-repeated",
        ("log-revoked-on-close", _) | ("log-order-ended", Automatic::OTHER) => return,
        ("log-closed", Automatic::RESTORE) => "log-closed-by-restore",
        ("log-closed", _) => "log-closed-automatically",
        (_, Automatic::RESTORE) => "log-ended-by-restore",
        _ => "log-ended-automatically",
    };
}

/// Changes the line of a report of use to one that names its order, if it has one.
fn add_order(line: &mut LogLine, extras: &Extras) {
    let Some(OrderNumber(order)) = extras.get() else {
        return;
    };

    let to_invoice = ("recipients", Recipient::INVOICE.to_owned());
    line.id = match line.id {
        "log-used" => "log-order-label",
        "log-passed" if line.facts.contains(&to_invoice) => "log-order-invoice",
        "log-passed" => "log-order-passed",
        _ => return,
    };
    line.facts.push(("order", order));
}

/// Changes the line of an entry to one that names recipients, if its grant has any for the entry's
/// selectors.
fn add_recipients(
    tx: &Tx<'_>,
    line: &mut LogLine,
    grant: &Grant,
    log: LogId,
    sequence: u64,
) -> StoreResult<()> {
    let mut names = Vec::new();
    for recipient in &grant.recipients {
        // An order's invoice is no company. Only the report that one was made names it.
        let is_invoice = grant.parcel.is_some() && recipient.name == Recipient::INVOICE;
        if is_invoice && line.id != "log-used" {
            continue;
        }
        if recipient
            .selectors
            .iter()
            .any(|selector| line.selectors.contains(&selector.text()))
        {
            names.push(recipient.name.as_str());
        }
    }
    if names.is_empty() {
        return Ok(());
    }

    let (id, recipients) = match line.id {
        "log-granted" => ("log-granted-naming", names.join(", ")),
        "log-purged" => ("log-purged-naming", names.join(", ")),
        "log-used" => match usage::recipient_of_entry(tx, grant.relationship, log, sequence)? {
            Some(name) => ("log-passed", name),
            None => return Ok(()),
        },
        _ => return Ok(()),
    };
    line.id = id;
    line.facts.push(("recipients", recipients));
    Ok(())
}

/// Whether this grant may have sent the field to its holder. `audience` is whom the field's record
/// is about. A grant that is older than the stored kind of this home always may have, since its
/// columns covered every record.
pub(crate) fn may_have_delivered(
    tx: &Tx<'_>,
    audience: RecordSubject,
    grant: &Grant,
    path: &FieldPath,
) -> StoreResult<bool> {
    let selectors = grant
        .selectors
        .iter()
        .map(|lent| &lent.selector)
        .filter(|selector| selector.covers(path));
    let mut was_for_holder = false;
    for selector in selectors {
        was_for_holder |= audience.may_go_to(grant.relationship, selector)
            && !gift::was_always_withheld(tx, grant, selector, &path.record)?;
    }
    Ok(was_for_holder || load_home_kind(tx)?.is_some_and(|rule| grant.not_before < rule.since))
}
