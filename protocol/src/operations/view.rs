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
        id::{LogId, RelationshipId},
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
            GrantState, GrantView, Listing, Missing, Page, PeerState, PeerView, Purge, Recipient,
            Unconfirmed, Untold, Via, Whose,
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

/// A page of relationships, with the rows fetched that [`peer`] reads of each.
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

/// The current view of a peer.
pub fn peer(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sessions: &Sessions,
    dialler: &Dialler,
) -> StoreResult<PeerView> {
    let own = log::own(tx, relationship)?;
    let their = log::theirs(tx, relationship)?;
    let (given, held): (Vec<_>, Vec<_>) = Grant::open_with(tx, relationship.id)?
        .into_iter()
        .partition(|grant| grant.direction == Direction::Given);
    let heard = their.head.map(|head| (head.at, head.until));
    let held = held.iter().filter(|grant| grant.is_active(tx.wall()));
    let lease_until = held.filter_map(|grant| grant.lease_until(heard)).min();
    let confirmed = relationship.state != PeerState::Pending;
    let chosen = Chosen::of(tx, relationship.id)?;
    let arrival = Arrival::of(tx, relationship.id)?;
    let uncompared = arrival
        .by_code
        .map(|by_code| by_code.words)
        .or(arrival.by_offer);
    let may_hold_unlisted =
        relationship.state != PeerState::Closed && recalls::may_lack_loans(tx, relationship)?;
    let all_taken_back = if may_hold_unlisted {
        sweeps::received(tx, relationship.id, own.log)?
    } else {
        None
    };

    Ok(PeerView {
        is_device: !about::is_companys(tx)? && tx.has(&Key::device(relationship.id))?,
        by_code: uncompared.is_some(),
        words: uncompared.unwrap_or_default(),
        self_named: about::is_companys(tx)?
            && chosen.words().all(|word| word != relationship.petname),
        account: chosen.account,
        customer: chosen.customer,
        id: relationship.id,
        peer: relationship.petname.clone(),
        kind: confirmed.then_some(relationship.their_profile.kind),
        calls_itself: relationship.their_profile.name.clone(),
        domain: domain::standing(tx, relationship)?,
        restore_check: restore_key::view(tx, relationship)?,
        since: relationship.since,
        online: sessions.is_live(relationship.id),
        via: sessions.of(relationship.id).map(|id| {
            if id.link.is_through_market() {
                Via::Market
            } else {
                Via::Direct
            }
        }),
        markets: relationship
            .boxes
            .shared()
            .map(|(market, _)| market.url)
            .collect(),
        other_markets: relationship.other_markets(),
        next_visit: dialler.next_visit(relationship.id),
        last_seen: their.last_seen,
        lease_until,
        theirs_seq: their.next - 1,
        mine_seq: own.next - 1,
        queued: own.next - 1 - own.acknowledged,
        due: delivery::count_due(tx, &given, 1_000)?,
        state: relationship.state,
        suspended: relationship.state == PeerState::Restored
            || suspended::any(tx, relationship.id)?,
        knows_newer: relationship.frozen == Some(Freeze::WeAreOlder),
        may_hold_unlisted,
        all_taken_back,
        lost_box_at: relationship.lost_box_at(tx)?,
        needs_letters: confirmed && needs_letters(tx, relationship)?,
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

/// What a peer can still read, because it has not heard that it was taken back or removed.
pub fn untold(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Option<Untold>> {
    let now = tx.wall();
    let waits = log::own(tx, relationship)?.is_ahead()
        || tx.has_any(&Key::overdue_of(relationship.id))?
        || tx.has(&Key::recalls(relationship.id))?;
    let grants = if waits {
        Grant::with(tx, relationship.id)?
    } else {
        Grant::open_with(tx, relationship.id)?
    };
    let evidence = if waits {
        Some(Evidence::of(tx, relationship)?)
    } else {
        None
    };

    let mut all: Option<Untold> = None;
    for grant in grants
        .iter()
        .filter(|grant| grant.direction == Direction::Given)
    {
        let mut ended = Vec::new();
        if let Some(evidence) = evidence
            .as_ref()
            .filter(|evidence| evidence.is_untold(grant, now))
        {
            let unconfirmed = grant.selectors.iter().filter(|lent| !lent.purged);
            for lent in
                unconfirmed.filter(|lent| grant.ended.is_some() || lent.taken_back.is_some())
            {
                ended.push((
                    lent.selector.clone(),
                    lent.taken_back.unwrap_or(now),
                    evidence.of_end(grant),
                ));
            }
        }
        // A superseded copy cannot know what the peer has received.
        if grant.is_active(now) && grant.delivered_through > 0 && !relationship.is_superseded() {
            for selector in delivery::unheard_removals(tx, relationship, grant)? {
                let stage = Evidence::of(tx, relationship)?.of_grant(tx, grant)?;
                ended.push((selector, Timestamp::default(), stage));
            }
        }

        for (selector, at, stage) in ended {
            let since = last_contact(tx, relationship)?;
            // Another copy of this home may renew the lease.
            let may_be_renewed = evidence
                .as_ref()
                .is_some_and(|evidence| evidence.may_lack_loans);
            let renewed = if may_be_renewed { now } else { since };
            let Some(until) = grant.readable_until(Some((renewed, Timestamp::NEVER))) else {
                break;
            };

            let untold = all.get_or_insert_with(|| Untold::since(since.min(now)));
            untold.add(at.min(now), until, stage);
            if !untold.selectors.contains(&selector) {
                untold.selectors.push(selector);
            }
        }
    }

    let Some(evidence) = evidence else {
        return Ok(all);
    };
    if evidence.may_lack_loans
        && let Some((stage, at)) = evidence.recalls.delivery_of_sweep(tx, relationship)?
    {
        let since = last_contact(tx, relationship)?;
        let untold = all.get_or_insert_with(|| Untold::since(since.min(now)));
        untold.add(at.min(now), Timestamp::NEVER, stage);
        untold.is_everything = true;
    }
    Ok(all.map(|untold| Untold {
        is_market_failing: evidence.recalls.is_refused,
        is_paused: relationship.doubts.paused_until.is_some(),
        is_superseded: relationship.is_superseded(),
        ..untold
    }))
}

fn last_contact(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Timestamp> {
    Ok(log::theirs(tx, relationship)?
        .last_contact()
        .unwrap_or(relationship.since))
}

impl Untold {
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

    fn add(&mut self, ended: Timestamp, readable_until: Timestamp, delivery: Delivery) {
        self.ended = self.ended.max(ended);
        self.readable_until = self.readable_until.max(readable_until);
        self.delivery = self.delivery.min(delivery);
    }
}

/// The peers that have not heard that something was taken back, by petname. Only those for whom
/// something waits are read.
#[derive(Debug)]
pub struct AllUntold;

impl Task for AllUntold {
    type Output = BTreeMap<String, Untold>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let logs = tx.scan_all::<log::OwnLog>(&Key::table(Table::OwnLogs))?;
        let behind = logs
            .into_iter()
            .filter(|(_, own)| own.is_ahead())
            .map(|(key, _)| key);
        let overdue = tx.keys(&Key::table(Table::Overdue))?;
        let mut peers = delivery::peers_with_due_removals(tx)?;
        peers.extend(
            behind
                .chain(overdue)
                .chain(tx.keys(&Key::table(Table::Recalls))?)
                .map(|key| RelationshipId::from_bytes(key.sixteen(0))),
        );
        let mut all = BTreeMap::new();
        for id in peers {
            if let Some(peer) = Relationship::find(tx, id)? {
                all.extend(untold(tx, &peer)?.map(|untold| (peer.petname, untold)));
            }
        }
        Ok(all)
    }
}

fn doubts(relationship: &Relationship, now: Timestamp) -> Vec<DoubtView> {
    let frozen = match relationship.state {
        // Only a claimant who waits for a yes still matters after the end.
        PeerState::Closed if relationship.doubts.waiting.is_none() => return Vec::new(),
        PeerState::Frozen if relationship.frozen == Some(Freeze::Replaced) => {
            Some("doubt-we-are-replaced")
        }
        PeerState::Frozen if relationship.frozen == Some(Freeze::WeAreOlder) => {
            Some("doubt-we-are-older")
        }
        _ => relationship.is_contested().then_some("doubt-contested"),
    };
    frozen
        .map(|id| DoubtView { id, at: None })
        .into_iter()
        .chain(relationship.doubts.shown(now))
        .collect()
}

/// Petnames and newest heads, looked up once per relationship.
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

impl<'a, 'tx> Peers<'a, 'tx> {
    fn new(tx: &'a Tx<'tx>) -> Self {
        Self {
            tx,
            known: BTreeMap::new(),
            evidence: BTreeMap::new(),
        }
    }

    fn facts(&mut self, id: RelationshipId) -> StoreResult<Option<PeerFacts>> {
        if let Some(known) = self.known.get(&id) {
            return Ok(known.clone());
        }

        let facts = match Relationship::find(self.tx, id)? {
            Some(relationship) => {
                let their = log::theirs(self.tx, &relationship)?;
                let their_heard = their.head.map(|head| (head.at, head.until));
                let last_contact = their.last_contact();
                let suspended = relationship.state == PeerState::Restored
                    || relationship.doubts.paused_until.is_some()
                    || relationship.is_contested_there();
                Some(PeerFacts {
                    petname: relationship.petname,
                    state: relationship.state,
                    suspended,
                    their_heard,
                    last_contact,
                })
            }
            None => None,
        };
        self.known.insert(id, facts.clone());
        Ok(facts)
    }

    fn grant(&mut self, grant: &Grant) -> StoreResult<Option<GrantView>> {
        let Some(facts) = self.facts(grant.relationship)? else {
            return Ok(None);
        };

        // The lease of our own grant runs from the last head that the peer got, which dates from
        // the last contact.
        let heard = match grant.direction {
            Direction::Held => facts.their_heard,
            Direction::Given => Some((
                facts.last_contact.unwrap_or(grant.not_before),
                Timestamp::NEVER,
            )),
        };
        let mut view = grant.view(&facts.petname, self.tx.wall(), heard);
        if grant.direction == Direction::Given {
            self.add_status(grant, &mut view)?;
        }

        let goes_on = facts.suspended && view.state == GrantState::Active;
        if grant.direction == Direction::Given && (goes_on || suspended::is(self.tx, grant)?) {
            view.state = GrantState::Suspended;
            view.lease_until = None;
            view.ended_at = None;
        }
        Ok(Some(view))
    }

    fn add_status(&mut self, grant: &Grant, view: &mut GrantView) -> StoreResult<()> {
        let evidence = match self.evidence.entry(grant.relationship) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(Evidence::of(
                self.tx,
                &Relationship::load(self.tx, grant.relationship)?,
            )?),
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
    pub direction: Option<Direction>,
    pub peer: Option<String>,
    pub page: Page,
}

impl Task for Grants {
    type Output = Listing<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut found = match self.peer {
            Some(peer) => Grant::with(tx, Relationship::named(tx, &peer)?.id)?,
            None => Grant::all(tx)?,
        };
        found.retain(|grant| {
            self.direction
                .is_none_or(|wanted| wanted == grant.direction)
        });
        found.sort_by_key(|grant| (grant.not_before, grant.id));
        let Listing { items, next } = self.page.of(found, |grant| grant.shown.long());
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
pub fn access(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<Vec<GrantView>> {
    access_among(tx, path, &Grant::all(tx)?)
}

fn access_among(tx: &Tx<'_>, path: &FieldPath, grants: &[Grant]) -> StoreResult<Vec<GrantView>> {
    let whose = about::audience(tx, &path.record)?;
    let mut all = Vec::new();
    for grant in grants
        .iter()
        .filter_map(|grant| grant.as_holding(path, tx.wall()))
    {
        if grant.direction == Direction::Held || may_have_gone(tx, whose, &grant, path)? {
            all.push(grant);
        }
    }

    let (mut dropped, mut found): (Vec<Grant>, Vec<Grant>) =
        all.into_iter().partition(Grant::is_dropped);
    dropped.sort_by_key(|grant| Reverse(grant.ended_at()));
    for grant in dropped {
        if !found
            .iter()
            .any(|other| other.relationship == grant.relationship)
        {
            found.push(grant);
        }
    }

    found.sort_by_key(|grant| (grant.not_before, grant.id));
    grant_views(tx, &found)
}

/// One grant as people see it.
pub fn grant(tx: &Tx<'_>, row: &Grant) -> StoreResult<Option<GrantView>> {
    Peers::new(tx).grant(row)
}

/// Lists asks, oldest first.
#[derive(Debug)]
pub struct Asks {
    pub direction: Option<AskDirection>,
    /// Reads none of the ended asks. The open ones of a closed relationship show as withdrawn.
    pub only_open: bool,
    pub page: Page,
}

impl Task for Asks {
    type Output = Listing<AskView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut found = if self.only_open {
            Ask::all_open(tx)?
        } else {
            Ask::all(tx)?
        };
        found.sort_by_key(|ask| (ask.at, ask.id));
        found.retain(|ask| self.direction.is_none_or(|wanted| wanted == ask.direction));
        let Listing { items, next } = self.page.of(found, |ask| ask.shown.long());
        let mut peers = Peers::new(tx);
        let mut views = Vec::with_capacity(items.len());

        for ask in items {
            views.extend(
                peers
                    .facts(ask.relationship)?
                    .map(|facts| ask.shown_in(facts.state).view(&facts.petname)),
            );
        }
        Ok(Listing { items: views, next })
    }
}

/// The exact values that a peer would get under these selectors, at most [`PREVIEW_MAX_VALUES`] for
/// each column. Without a peer, it returns what any peer would get.
pub fn preview(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    selectors: &[Selector],
    missing: Missing,
) -> StepResult<Vec<FieldView>> {
    let mut views = Vec::new();
    let mut columns: BTreeMap<(&Kind, &FieldName), Vec<FieldView>> = BTreeMap::new();
    for selector in selectors {
        match selector {
            Selector::Field(path) => {
                match about::refuse_another(tx, peer, path).and_then(|()| record::field(tx, path)) {
                    Ok(mut view) => {
                        view.selector = Some(selector.clone());
                        views.push(view);
                    }
                    Err(StepError::Refused(_)) if missing == Missing::Skipped => {}
                    Err(stop) => return Err(stop),
                }
            }
            Selector::Column { kind, field } => {
                if !columns.contains_key(&(kind, field)) {
                    let fields: Vec<&FieldName> = selectors
                        .iter()
                        .filter_map(|other| column_of(other, kind))
                        .collect();
                    let waits =
                        |path: &FieldPath| gift::acceptance::waits(tx, &path.record, &path.field);
                    let found =
                        record::columns(tx, peer, kind, &fields, PREVIEW_MAX_VALUES, waits)?;
                    columns.extend(fields.into_iter().map(|field| (kind, field)).zip(found));
                }

                let of_column = columns
                    .get_mut(&(kind, field))
                    .map(mem::take)
                    .unwrap_or_default();
                views.extend(of_column.into_iter().map(|view| FieldView {
                    selector: Some(selector.clone()),
                    ..view
                }));
            }
        }
    }
    Ok(views)
}

fn column_of<'a>(selector: &'a Selector, of: &Kind) -> Option<&'a FieldName> {
    match selector {
        Selector::Column { kind, field } if kind == of => Some(field),
        _ => None,
    }
}

/// Lists the entries of the logs, oldest first.
#[derive(Debug)]
pub struct Log {
    pub peer: Option<String>,
    pub since: Option<Timestamp>,
    pub page: Page,
}

impl Task for Log {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        entries(tx, &self)
    }
}

pub(crate) fn entries(
    tx: &Tx<'_>,
    Log { peer, since, page }: &Log,
) -> StepResult<Listing<EntryView>> {
    Ok(page.of(
        entries_since(
            tx,
            &Relationship::named_or_all(tx, peer.as_deref())?,
            *since,
        )?,
        entry_cursor,
    ))
}

fn entries_since(
    tx: &Tx<'_>,
    peers: &[Relationship],
    since: Option<Timestamp>,
) -> StoreResult<Vec<EntryView>> {
    let mut views = Vec::new();
    for relationship in peers {
        for (log, direction) in incarnation::logs(tx, relationship)? {
            views.extend(entries_of(
                tx,
                relationship,
                (log, direction),
                1,
                |at, _| Some(at) >= since,
            )?);
        }
    }

    views.sort_by(|one, other| (one.at, &one.log, one.seq).cmp(&(other.at, &other.log, other.seq)));
    Ok(views)
}

fn entry_cursor(view: &EntryView) -> String {
    format!("{}:{}:{}", view.log, view.seq, hex(view.peer.as_bytes()))
}

/// The wanted entries of one log, from the sequence `first` on.
fn entries_of(
    tx: &Tx<'_>,
    relationship: &Relationship,
    (log, direction): (LogId, &'static str),
    first: u64,
    wanted: impl Fn(Timestamp, &Body) -> bool,
) -> StoreResult<Vec<EntryView>> {
    let mut views = Vec::new();
    let mut last: Option<Profile> = None;
    let start = log::pruned::Start::of(tx, relationship.id.scope(log))?;
    for sequence in first.max(start.sequence).. {
        let Some((mut wire, body)) = kinds::kept_body(tx, relationship, log, sequence)? else {
            break;
        };

        // A peer can put any date on an entry, but it wrote the entry after the one of ours that it
        // acknowledges.
        if direction == "received"
            && let Ok(Some((ours, _))) = kinds::kept_body(
                tx,
                relationship,
                wire.acknowledged.log,
                wire.acknowledged.sequence,
            )
            && wire.at < ours.at
            && ours.at <= tx.wall()
        {
            wire.at = ours.at.after(Duration::from_millis(1));
        }

        let mut same_as_before = false;
        if let Body::Paired(Paired { profile }) | Body::Profile(profile) = &body {
            let moved = last.replace(profile.clone()).map(|last| Profile {
                mailbox: profile.mailbox,
                ..last
            });
            same_as_before = moved.as_ref() == Some(profile);
        }

        if wanted(wire.at, &body) {
            let mut view = entry(tx, relationship, log, sequence, direction, &wire, &body)?;
            if same_as_before {
                view.summary.0 = "log-mailbox";
            }
            views.push(view);
        }
    }
    Ok(views)
}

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
    let LogLine {
        mut id,
        mut facts,
        selectors,
        grant: mut grant_id,
    } = body.line(&names)?;

    if let Some(grant) = grant_id
        .map(|grant| names.case::<Grant>(grant))
        .transpose()?
        .flatten()
    {
        id = gift::log_line(&grant, id);
        grant_id = Some(grant.shown);
        let is_concerned = |one: &&Recipient| {
            one.selectors
                .iter()
                .any(|own| selectors.contains(&own.text()))
        };
        let named = Vec::from_iter(
            grant
                .recipients
                .iter()
                .filter(is_concerned)
                .map(|one| one.name.as_str()),
        );

        let naming = match id {
            _ if named.is_empty() => None,
            "log-granted" => Some(("log-granted-naming", named.join(", "))),
            "log-purged" => Some(("log-purged-naming", named.join(", "))),
            "log-used" => {
                usage::passed_to(tx, relationship.id, log, seq)?.map(|name| ("log-passed", name))
            }
            _ => None,
        };

        if let Some((line, recipients)) = naming {
            id = line;
            facts.push(("recipients", recipients));
        }
    }

    let ask = match body {
        Body::Granted(granted) => granted.ask,
        Body::Answered(answered) => Some(answered.ask),
        _ => None,
    };
    if direction == "sent" && Ruled::answered(tx, relationship.id, ask)? {
        facts.push(("by", "rule".to_owned()));
    }

    if direction == "received" && matches!(body, Body::Used(_)) {
        let downloaded = usage::downloaded_in(&names, wire)?;
        if !downloaded.is_empty() {
            facts.push(("downloaded", downloaded.join(", ")));
        }
    }

    facts.push(("selectors", selectors.join(", ")));
    Ok(EntryView {
        at: wire.at,
        peer: relationship.petname.clone(),
        direction,
        log: log.long(),
        seq,
        kind: body.name(),
        summary: (id, facts),
        grant: grant_id.map(|grant| grant.to_string()),
        selectors,
    })
}

/// Whether a grant may have delivered a field. A `*` from before this home's present rule covered
/// every record.
pub(crate) fn may_have_gone(
    tx: &Tx<'_>,
    whose: Whose,
    grant: &Grant,
    path: &FieldPath,
) -> StoreResult<bool> {
    let selectors = grant
        .selectors
        .iter()
        .map(|lent| &lent.selector)
        .filter(|selector| selector.covers(path));
    let mut is_theirs = false;
    for selector in selectors {
        is_theirs |= whose.goes_to(grant.relationship, selector)
            && !gift::was_always_withheld(tx, grant, selector, &path.record)?;
    }
    Ok(is_theirs || rule(tx)?.is_some_and(|rule| grant.not_before < rule.since))
}
