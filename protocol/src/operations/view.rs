//! Builds the listings and views that users see from stored rows.
//!
//! Nothing here writes to the store. [`Verify`] checks whole logs.

mod check;
mod latest;
pub mod stepwise;
mod tasks;
mod unrecognised;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, btree_map::Entry},
    mem,
    time::Duration,
};

pub use self::{
    check::{Verify, verify_counts},
    latest::{Latest, Recent},
    tasks::*,
};
use crate::{
    dispatch::kinds::{self, Body},
    exchanges::{rights::needs_letters, rules::Ruled},
    link::{dialler::Dialler, session::Sessions},
    model::{
        id::{Link, LogId, RelationshipId},
        limits::PREVIEW_MAX_VALUES,
        path::{FieldName, FieldPath, Kind, Selector},
        time::Timestamp,
    },
    peer::{
        about::{self, rule},
        arrival::Arrival,
        case::Case,
        chosen::Chosen,
        concern, domain,
        entry_handler::{Lines, LogLine, Names},
        incarnation, log,
        relationship::{Freeze, Relationship},
        restore_key,
    },
    record,
    sharing::{
        ask::Ask,
        delivery, gift,
        grant::{Ended, Grant, hex},
        recalls,
        status::Evidence,
        suspended, sweeps, usage,
    },
    step::{
        command::{
            AskDirection, AskView, Delivery, Direction, DoubtView, EntryView, FieldView,
            GrantState, GrantView, Listing, Missing, Page, PeerState, PeerView, Purge, Unconfirmed,
            Untold, Via, Whose,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::body::{Paired, Profile, WireBody},
};

/// The message ids of all lines in views, each with the names of its arguments. The message
/// catalogues must cover them.
pub fn lines() -> impl Iterator<Item = &'static (&'static str, &'static [&'static str])> {
    kinds::lines().chain([LINES]).flatten()
}

/// The lines that belong to no kind of entry.
const LINES: Lines = &[
    ("log-mailbox", &["name"]),
    (
        "log-granted-naming",
        &["selectors", "purpose", "mode", "recipients"],
    ),
    ("log-passed", &["selectors", "recipients"]),
    ("log-purged-naming", &["selectors", "recipients"]),
    ("log-gift", &["selectors"]),
    ("log-gift-stopped", &["selectors"]),
    ("log-gift-refused", &["selectors"]),
    ("log-gift-ended", &["selectors"]),
    ("doubt-contested", &["peer"]),
    ("doubt-backup-waits", &["peer", "at"]),
    ("doubt-rival", &["peer", "at"]),
    ("doubt-rival-let-in", &["peer", "at"]),
    ("doubt-paused", &["peer", "at"]),
    ("doubt-we-are-older", &["peer"]),
    ("doubt-we-are-replaced", &["peer"]),
    ("doubt-we-are-contested", &["peer"]),
    ("doubt-we-have-a-rival", &["peer", "at"]),
    ("doubt-we-are-paused", &["peer", "at"]),
    ("doubt-we-are-connected", &["peer"]),
    ("doubt-we-need-a-yes", &["peer"]),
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

/// Loads a page of relationships, and prefetches the rows that [`peer`] reads of each.
pub(crate) fn page_of_peers(
    tx: &Tx<'_>,
    after: Option<RelationshipId>,
    limit: usize,
) -> StoreResult<Vec<Relationship>> {
    use Table::{Arrivals, Chosen, Concerns, Grants, LostBoxes, OwnLogs, TheirLogs, Vocabularies};
    let page = Relationship::page(tx, after, limit)?;
    tx.prefetch(
        [
            OwnLogs,
            TheirLogs,
            Grants,
            Chosen,
            Arrivals,
            Vocabularies,
            Concerns,
            LostBoxes,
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
pub fn peer(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sessions: &Sessions,
    dialler: &Dialler,
) -> StoreResult<PeerView> {
    let own_log = log::own(tx, relationship)?;
    let their_log = log::theirs(tx, relationship)?;
    let (given, held): (Vec<_>, Vec<_>) = Grant::open_with(tx, relationship.id)?
        .into_iter()
        .partition(|grant| grant.direction == Direction::Given);

    let peer_head = their_log.head.map(|head| (head.at, head.until));
    let held = held.iter().filter(|grant| grant.is_active(tx.wall()));
    let lease_until = held.filter_map(|grant| grant.lease_until(peer_head)).min();
    let is_confirmed = relationship.state != PeerState::Pending;

    let labels = Chosen::of(tx, relationship.id)?;
    let arrival = Arrival::of(tx, relationship.id)?;
    let uncompared_words = arrival
        .by_code
        .map(|by_code| by_code.words)
        .or(arrival.by_offer);

    let may_hold_unlisted =
        relationship.state != PeerState::Closed && recalls::may_lack_loans(tx, relationship)?;
    let all_taken_back = if may_hold_unlisted {
        sweeps::received(tx, relationship.id, own_log.log)?
    } else {
        None
    };

    Ok(PeerView {
        is_device: !about::is_companys(tx)? && tx.has(&Key::device(relationship.id))?,
        by_code: uncompared_words.is_some(),
        words: uncompared_words.unwrap_or_default(),
        self_named: about::is_companys(tx)?
            && labels.words().all(|word| word != relationship.petname),
        account: labels.account,
        customer: labels.customer,
        id: relationship.id,
        peer: relationship.petname.clone(),
        kind: is_confirmed.then_some(relationship.their_profile.kind),
        calls_itself: relationship.their_profile.name.clone(),
        domain: domain::standing(tx, relationship)?,
        restore_check: restore_key::view(tx, relationship)?,
        since: relationship.since,
        online: sessions.is_live(relationship.id),
        via: sessions
            .of(relationship.id)
            .map(|session| via(session.link)),
        markets: relationship
            .boxes
            .shared()
            .map(|(market, _)| market.url)
            .collect(),
        other_markets: relationship.other_markets(),
        next_visit: dialler.next_visit(relationship.id),
        last_seen: their_log.last_seen,
        lease_until,
        theirs_seq: their_log.next - 1,
        mine_seq: own_log.next - 1,
        queued: own_log.next - 1 - own_log.acknowledged,
        due: delivery::count_due(tx, &given, 1_000)?,
        state: relationship.state,
        suspended: relationship.state == PeerState::Restored
            || suspended::any(tx, relationship.id)?,
        knows_newer: relationship.frozen == Some(Freeze::WeAreOlder),
        may_hold_unlisted,
        all_taken_back,
        lost_box_at: relationship.lost_box_at(tx)?,
        needs_letters: is_confirmed && needs_letters(tx, relationship)?,
        doubts: doubts(relationship, tx.wall()),
        addresses: relationship.addresses(),
        told_addresses: relationship
            .told_profile
            .as_ref()
            .map(|told| told.addresses.clone())
            .unwrap_or_default(),
        concerns: concern::about(tx, relationship)?,
        last_problem: dialler.problem(relationship.id),
        untold: untold(tx, relationship)?,
        unrecognised: unrecognised::notice(tx, relationship, &given)?,
    })
}

fn via(link: Link) -> Via {
    if link.is_through_market() {
        Via::Market
    } else {
        Via::Direct
    }
}

/// What a peer can still read, because it has not been notified of a revocation or a removal.
/// `None` if there is nothing.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn untold(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Option<Untold>> {
    let now = tx.wall();
    let has_undelivered = log::own(tx, relationship)?.is_ahead()
        || tx.has_any(&Key::overdue_of(relationship.id))?
        || tx.has(&Key::recalls(relationship.id))?;
    // Otherwise the peer knows of every grant that has ended, and those need not be read.
    let (grants, evidence) = if has_undelivered {
        (
            Grant::with(tx, relationship.id)?,
            Some(Evidence::of(tx, relationship)?),
        )
    } else {
        (Grant::open_with(tx, relationship.id)?, None)
    };
    let may_be_older_copy = evidence
        .as_ref()
        .is_some_and(|evidence| evidence.may_lack_loans);

    let mut summary: Option<Untold> = None;
    for grant in grants
        .iter()
        .filter(|grant| grant.direction == Direction::Given)
    {
        for end in list_undelivered(tx, relationship, grant, evidence.as_ref())? {
            let since = last_contact(tx, relationship)?;
            // Another copy of this home may renew the lease.
            let renewed_at = if may_be_older_copy { now } else { since };
            let Some(until) = grant.readable_until(Some((renewed_at, Timestamp::NEVER))) else {
                break;
            };

            let summary = summary.get_or_insert_with(|| Untold::since(since.min(now)));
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
        && let Some((delivery, at)) = evidence.recalls.delivery_of_sweep(tx, relationship)?
    {
        let since = last_contact(tx, relationship)?;
        let summary = summary.get_or_insert_with(|| Untold::since(since.min(now)));
        summary.add(at.min(now), Timestamp::NEVER, delivery);
        summary.is_everything = true;
    }

    Ok(summary.map(|summary| Untold {
        is_market_failing: evidence.recalls.is_refused,
        is_paused: relationship.doubts.paused_until.is_some(),
        is_superseded: relationship.is_superseded(),
        ..summary
    }))
}

/// The end of one selector, or a removal under it, that its holder has not acknowledged.
struct UndeliveredEnd {
    selector: Selector,
    at: Timestamp,
    delivery: Delivery,
}

/// Lists the ends and removals in one of our grants that its holder has not acknowledged.
fn list_undelivered(
    tx: &Tx<'_>,
    holder: &Relationship,
    grant: &Grant,
    evidence: Option<&Evidence>,
) -> StoreResult<Vec<UndeliveredEnd>> {
    let now = tx.wall();
    let mut ends = Vec::new();
    if let Some(evidence) = evidence
        && evidence.is_untold(grant, now)
    {
        for lent in &grant.selectors {
            let has_ended = grant.ended.is_some() || lent.taken_back.is_some();
            if has_ended && !lent.purged {
                ends.push(UndeliveredEnd {
                    selector: lent.selector.clone(),
                    at: lent.taken_back.unwrap_or(now),
                    delivery: evidence.of_end(grant),
                });
            }
        }
    }

    // A superseded copy cannot know what the peer has received.
    if grant.is_active(now) && grant.delivered_through > 0 && !holder.is_superseded() {
        for selector in delivery::unheard_removals(tx, holder, grant)? {
            ends.push(UndeliveredEnd {
                selector,
                at: Timestamp::default(),
                delivery: Evidence::of(tx, holder)?.of_grant(tx, grant)?,
            });
        }
    }
    Ok(ends)
}

/// When the peer was last in contact, or else when the relationship began.
fn last_contact(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Timestamp> {
    Ok(log::theirs(tx, relationship)?
        .last_contact()
        .unwrap_or(relationship.since))
}

impl Untold {
    /// An empty summary, for a peer that was last in contact at this time.
    fn since(since: Timestamp) -> Self {
        Self {
            selectors: Vec::new(),
            ended: since,
            since,
            readable_until: Timestamp::default(),
            delivery: Delivery::Kept,
            is_market_failing: false,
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
pub struct AllUntold;

impl Task for AllUntold {
    type Output = BTreeMap<String, Untold>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let logs = tx.scan_all::<log::OwnLog>(&Key::table(Table::OwnLogs))?;
        let behind = logs
            .into_iter()
            .filter(|(_, own_log)| own_log.is_ahead())
            .map(|(key, _)| key);
        let overdue = tx.keys(&Key::table(Table::Overdue))?;
        let recalled = tx.keys(&Key::table(Table::Recalls))?;

        let mut peers = delivery::peers_with_due_removals(tx)?;
        for key in behind.chain(overdue).chain(recalled) {
            peers.insert(key.relationship_id());
        }

        let mut by_petname = BTreeMap::new();
        for id in peers {
            if let Some(peer) = Relationship::find(tx, id)?
                && let Some(summary) = untold(tx, &peer)?
            {
                by_petname.insert(peer.petname, summary);
            }
        }
        Ok(by_petname)
    }
}

/// The doubts to show about a peer. The reason for a freeze comes first.
fn doubts(relationship: &Relationship, now: Timestamp) -> Vec<DoubtView> {
    let freeze_message = match relationship.state {
        // Only a claimant who waits for approval still matters after the end.
        PeerState::Closed if relationship.doubts.waiting.is_none() => return Vec::new(),
        PeerState::Frozen if relationship.frozen == Some(Freeze::Replaced) => {
            Some("doubt-we-are-replaced")
        }
        PeerState::Frozen if relationship.frozen == Some(Freeze::WeAreOlder) => {
            Some("doubt-we-are-older")
        }
        _ if relationship.is_contested() => Some("doubt-contested"),
        _ => None,
    };

    let mut views = Vec::new();
    if let Some(id) = freeze_message {
        views.push(DoubtView { id, at: None });
    }
    views.extend(relationship.doubts.shown(now));
    views
}

/// Caches what views need of each relationship, so that it is read once per listing.
struct Peers<'a, 'tx> {
    tx: &'a Tx<'tx>,
    known: BTreeMap<RelationshipId, Option<PeerFacts>>,
    evidence: BTreeMap<RelationshipId, Evidence>,
}

#[derive(Clone)]
struct PeerFacts {
    petname: String,
    state: PeerState,
    /// Whether our grants to it are suspended.
    suspended: bool,
    /// The time of its newest head, and until when that holds.
    their_heard: Option<(Timestamp, Timestamp)>,
    last_contact: Option<Timestamp>,
}

impl PeerFacts {
    fn load(tx: &Tx<'_>, relationship: Relationship) -> StoreResult<Self> {
        let their_log = log::theirs(tx, &relationship)?;
        let suspended = relationship.state == PeerState::Restored
            || relationship.doubts.paused_until.is_some()
            || relationship.is_contested_there();
        Ok(Self {
            petname: relationship.petname,
            state: relationship.state,
            suspended,
            their_heard: their_log.head.map(|head| (head.at, head.until)),
            last_contact: their_log.last_contact(),
        })
    }
}

impl<'a, 'tx> Peers<'a, 'tx> {
    fn new(tx: &'a Tx<'tx>) -> Self {
        Self {
            tx,
            known: BTreeMap::new(),
            evidence: BTreeMap::new(),
        }
    }

    /// `None` if the relationship was erased.
    fn facts(&mut self, id: RelationshipId) -> StoreResult<Option<PeerFacts>> {
        if let Some(cached) = self.known.get(&id) {
            return Ok(cached.clone());
        }

        let facts = match Relationship::find(self.tx, id)? {
            Some(relationship) => Some(PeerFacts::load(self.tx, relationship)?),
            None => None,
        };
        self.known.insert(id, facts.clone());
        Ok(facts)
    }

    /// Builds the view of a grant. `None` if its relationship was erased.
    fn grant(&mut self, grant: &Grant) -> StoreResult<Option<GrantView>> {
        let Some(facts) = self.facts(grant.relationship)? else {
            return Ok(None);
        };

        // The lease of our own grant runs from the last head that the peer got, which dates from
        // the last contact.
        let lease_head = match grant.direction {
            Direction::Held => facts.their_heard,
            Direction::Given => Some((
                facts.last_contact.unwrap_or(grant.not_before),
                Timestamp::NEVER,
            )),
        };
        let mut view = grant.view(&facts.petname, self.tx.wall(), lease_head);
        if grant.direction == Direction::Given {
            self.add_status(grant, &mut view)?;
        }

        let is_peer_suspended = facts.suspended && view.state == GrantState::Active;
        if grant.direction == Direction::Given
            && (is_peer_suspended || suspended::is(self.tx, grant)?)
        {
            view.state = GrantState::Suspended;
            view.lease_until = None;
            view.ended_at = None;
        }
        Ok(Some(view))
    }

    /// Adds how far one of our grants is delivered, and why its purge is not confirmed yet.
    fn add_status(&mut self, grant: &Grant, view: &mut GrantView) -> StoreResult<()> {
        let evidence = match self.evidence.entry(grant.relationship) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(vacant) => {
                let holder = Relationship::load(self.tx, grant.relationship)?;
                vacant.insert(Evidence::of(self.tx, &holder)?)
            }
        };
        let delivery = evidence.of_grant(self.tx, grant)?;
        view.delivery = Some(delivery);

        if view.purge == Purge::Awaited {
            let is_expired =
                matches!(grant.ended, Some(Ended::Expired { .. })) && !view.ended_early;
            if evidence.is_untold(grant, self.tx.wall()) {
                view.unconfirmed = Some(Unconfirmed::Untold);
            } else if !grant.is_lost()
                && delivery == Delivery::Delivered
                && !is_expired
                && !grant.given_back
            {
                view.unconfirmed = Some(Unconfirmed::Heard);
            }
        }
        Ok(())
    }
}

/// Lists grants, oldest first.
#[derive(Debug)]
pub struct Grants {
    /// Only the grants that we gave, or only those that we hold. `None` lists both.
    pub direction: Option<Direction>,
    /// Only the grants with the peer of this name or id.
    pub peer: Option<String>,
    /// The page to list. Its cursor is a grant's full id.
    pub page: Page,
}

impl Task for Grants {
    type Output = Listing<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut grants = match self.peer {
            Some(peer) => Grant::with(tx, Relationship::named(tx, &peer)?.id)?,
            None => Grant::all(tx)?,
        };
        grants.retain(|grant| {
            self.direction
                .is_none_or(|direction| direction == grant.direction)
        });
        grants.sort_by_key(|grant| (grant.not_before, grant.id));
        let Listing { items, next } = self.page.of(grants, |grant| grant.shown.long());
        Ok(Listing {
            items: grant_views(tx, &items)?,
            next,
        })
    }
}

fn grant_views(tx: &Tx<'_>, grants: &[Grant]) -> StoreResult<Vec<GrantView>> {
    let mut peers = Peers::new(tx);
    grants
        .iter()
        .filter_map(|grant| peers.grant(grant).transpose())
        .collect()
}

/// The grants under which a field is or was lent, oldest first. For a peer that confirmed its
/// purges, only the latest is listed.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn access(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<Vec<GrantView>> {
    access_among(tx, path, &Grant::all(tx)?)
}

/// Like [`access`], among these grants only.
fn access_among(tx: &Tx<'_>, path: &FieldPath, grants: &[Grant]) -> StoreResult<Vec<GrantView>> {
    let audience = about::audience(tx, &path.record)?;
    let mut covering = Vec::new();
    for grant in grants
        .iter()
        .filter_map(|grant| grant.as_holding(path, tx.wall()))
    {
        if grant.direction == Direction::Held || may_have_gone(tx, audience, &grant, path)? {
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
pub fn grant(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Option<GrantView>> {
    Peers::new(tx).grant(grant)
}

/// Lists asks, oldest first.
#[derive(Debug)]
pub struct Asks {
    /// Only the asks to us, or only ours. `None` lists both.
    pub direction: Option<AskDirection>,
    /// Reads none of the ended asks. The open ones of a closed relationship show as withdrawn.
    pub only_open: bool,
    /// The page to list. Its cursor is an ask's full id.
    pub page: Page,
}

impl Task for Asks {
    type Output = Listing<AskView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut asks = if self.only_open {
            Ask::all_open(tx)?
        } else {
            Ask::all(tx)?
        };
        asks.sort_by_key(|ask| (ask.at, ask.id));
        asks.retain(|ask| {
            self.direction
                .is_none_or(|direction| direction == ask.direction)
        });
        let Listing { items, next } = self.page.of(asks, |ask| ask.shown.long());

        let mut peers = Peers::new(tx);
        let mut views = Vec::with_capacity(items.len());
        for ask in items {
            if let Some(facts) = peers.facts(ask.relationship)? {
                views.push(ask.shown_in(facts.state).view(&facts.petname));
            }
        }
        Ok(Listing { items: views, next })
    }
}

/// The exact values that a peer would get under these selectors, at most [`PREVIEW_MAX_VALUES`] for
/// each column. Without a peer, it returns what any peer would get.
///
/// # Errors
/// Unless `missing` says to skip them, a field that does not exist or is about another peer is
/// refused.
pub fn preview(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    selectors: &[Selector],
    missing: Missing,
) -> StepResult<Vec<FieldView>> {
    let mut views = Vec::new();
    let mut columns = Columns::new();
    for selector in selectors {
        let values = match selector {
            Selector::Field(path) => {
                let read =
                    about::refuse_another(tx, peer, path).and_then(|()| record::field(tx, path));
                match read {
                    Ok(view) => vec![view],
                    Err(StepError::Refused(_)) if missing == Missing::Skipped => continue,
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

    let is_unaccepted = |path: &FieldPath| gift::acceptance::waits(tx, &path.record, &path.field);
    let values = record::columns(tx, peer, kind, &fields, PREVIEW_MAX_VALUES, is_unaccepted)?;
    Ok(fields
        .into_iter()
        .map(|field| (kind, field))
        .zip(values)
        .collect())
}

/// Lists the entries of the logs, oldest first.
#[derive(Debug)]
pub struct Log {
    /// Only the entries exchanged with the peer of this name or id.
    pub peer: Option<String>,
    /// Only the entries from this time on.
    pub since: Option<Timestamp>,
    /// The page to list.
    pub page: Page,
}

impl Task for Log {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        entries(tx, &self)
    }
}

/// Runs a [`Log`] query without a transaction that can write.
pub(crate) fn entries(
    tx: &Tx<'_>,
    Log { peer, since, page }: &Log,
) -> StepResult<Listing<EntryView>> {
    let peers = Relationship::named_or_all(tx, peer.as_deref())?;
    let views = entries_since(tx, &peers, *since)?;
    Ok(page.of(views, entry_cursor))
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
        for log in incarnation::logs(tx, relationship)? {
            views.extend(entries_of(tx, relationship, log, 1, is_recent)?);
        }
    }

    views.sort_by(|one, other| (one.at, &one.log, one.seq).cmp(&(other.at, &other.log, other.seq)));
    Ok(views)
}

fn entry_cursor(view: &EntryView) -> String {
    format!("{}:{}:{}", view.log, view.seq, hex(view.peer.as_bytes()))
}

/// The views of those entries of one log that `filter` accepts, from the sequence `first` on.
fn entries_of(
    tx: &Tx<'_>,
    relationship: &Relationship,
    (log, direction): (LogId, &'static str),
    first: u64,
    filter: impl Fn(Timestamp, &Body) -> bool,
) -> StoreResult<Vec<EntryView>> {
    let start = log::pruned::Start::of(tx, relationship.id.scope(log))?;
    let mut views = Vec::new();
    let mut last_profile: Option<Profile> = None;
    for sequence in first.max(start.sequence).. {
        let Some((mut wire, body)) = kinds::kept_body(tx, relationship, log, sequence)? else {
            break;
        };
        if direction == "received" {
            wire.at = plausible_time(tx, relationship, &wire);
        }

        let mut changes_only_mailbox = false;
        if let Body::Paired(Paired { profile }) | Body::Profile(profile) = &body
            && let Some(mut previous) = last_profile.replace(profile.clone())
        {
            previous.mailbox = profile.mailbox;
            changes_only_mailbox = previous == *profile;
        }

        if filter(wire.at, &body) {
            let mut view = entry(tx, relationship, log, sequence, direction, &wire, &body)?;
            if changes_only_mailbox {
                let (message_id, _) = &mut view.summary;
                *message_id = "log-mailbox";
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
    match kinds::kept_body(tx, peer, acknowledged.log, acknowledged.sequence) {
        Ok(Some((ours, _))) if entry.at < ours.at && ours.at <= tx.wall() => {
            ours.at.after(Duration::from_millis(1))
        }
        _ => entry.at,
    }
}

/// Builds the view of one entry: the line of its kind, with what the store knows of its grant, of a
/// rule that made it, and of downloads.
fn entry(
    tx: &Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    seq: u64,
    direction: &'static str,
    wire: &WireBody,
    body: &Body,
) -> StoreResult<EntryView> {
    let names = Names {
        tx,
        peer: relationship,
    };
    let mut line = body.line(&names)?;
    if let Some(grant_id) = line.grant
        && let Some(grant) = names.case::<Grant>(grant_id)?
    {
        line.id = gift::log_line(&grant, line.id);
        line.grant = Some(grant.shown);
        add_recipients(tx, &mut line, &grant, log, seq)?;
    }

    let answered_ask = match body {
        Body::Granted(granted) => granted.ask,
        Body::Answered(answered) => Some(answered.ask),
        _ => None,
    };
    if direction == "sent" && Ruled::answered(tx, relationship.id, answered_ask)? {
        line.facts.push(("by", "rule".to_owned()));
    }

    if direction == "received" && matches!(body, Body::Used(_)) {
        let downloaded = usage::downloaded_in(&names, wire)?;
        if !downloaded.is_empty() {
            line.facts.push(("downloaded", downloaded.join(", ")));
        }
    }

    line.facts.push(("selectors", line.selectors.join(", ")));
    Ok(EntryView {
        at: wire.at,
        peer: relationship.petname.clone(),
        direction,
        log: log.long(),
        seq,
        kind: body.name(),
        summary: (line.id, line.facts),
        grant: line.grant.map(|grant| grant.to_string()),
        selectors: line.selectors,
    })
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
        "log-used" => match usage::passed_to(tx, grant.relationship, log, sequence)? {
            Some(name) => ("log-passed", name),
            None => return Ok(()),
        },
        _ => return Ok(()),
    };
    line.id = id;
    line.facts.push(("recipients", recipients));
    Ok(())
}

/// Whether a grant may have delivered a field. A `*` from before this home's present rule covered
/// every record.
pub(crate) fn may_have_gone(
    tx: &Tx<'_>,
    audience: Whose,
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
        was_for_holder |= audience.goes_to(grant.relationship, selector)
            && !gift::was_always_withheld(tx, grant, selector, &path.record)?;
    }
    Ok(was_for_holder || rule(tx)?.is_some_and(|rule| grant.not_before < rule.since))
}
