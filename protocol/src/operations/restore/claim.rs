//! Decides whether to believe a node that claims to be our peer, restored from a backup
//! (`docs/protocol/restore.md` §7.3).
//!
//! A thief of the backup can make the same claim. So its offer of a new log is not taken until it
//! is believed. Until then it is a stored [`Claim`], and the relationship goes on under its present
//! keys, which no backup has. An offer is believed for one of these reasons:
//!
//! - Our person has said yes to it.
//! - The peer's domain names the key that signed it ([`restore_key`]).
//! - It is a person's, and nobody has contested it during a pause of 72 hours.
//! - We are restored ourselves, and it answers our own offer under the peer's live key.
//!
//! The present home contests a claim by showing that it still runs, and then only a yes counts. A
//! second claim contests it too, unless the domain decides between them.

use std::time::Duration;

use super::{
    first_entry::FirstEntry,
    former_keys::{FormerHome, FormerKeys},
};
use crate::{
    exchanges::threads,
    model::{
        limits::{BACKUP_AGE_MAX, CLAIMS_MAX, RESTORE_PAUSE, RIVAL_NOTICE_INTERVAL},
        refusal::Refusal,
        time::Timestamp,
    },
    operations::revision::Revision,
    peer::{
        capabilities::ignore_peer_too_old,
        doubts::{Approval, Claim, ClaimId, Contest, Doubts, Pause},
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        incarnation::{self, Incarnation},
        log,
        relationship::{Freeze, Relationship},
        restore_key, watch_event,
    },
    step::{
        command::{ClaimMatch, EventKind, NodeKind, PeerState},
        store::StoreResult,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        doubt::{Doubt, Objection},
        header::Acknowledged,
        session::LogOffer,
    },
};

/// A claim's repetition is stored at most this often, so that a claimant causes few writes.
const REPETITION_NOTED_EVERY: Duration = Duration::from_secs(3_600);

/// Why an offer of a new log is believed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reason {
    Approval,
    Domain,
    Pause,
    /// It comes from the home that our backup believed.
    KnownHome,
}

/// What the engine knows of the peer's present home when an offer arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PresentHome {
    /// It has a session, which may have died unnoticed.
    Connected,
    /// It has none, and something that it has sent may still be unread.
    Away,
    /// It has none, and we have just read all that it has sent.
    Silent,
}

/// The decision on an offer of a new log.
pub(crate) enum Verdict {
    Believed(Belief),
    Doubted(Objection),
}

/// An offer that we believe, with what has to be recorded once the keys are replaced.
pub(crate) struct Belief {
    reason: Reason,
    /// The home whose keys the offer replaces, if it may still contest that.
    replaces: Option<FormerHome>,
}

impl Belief {
    /// For a restored side, the belief in an offer by the home that its backup believed.
    pub(crate) const KNOWN_HOME: Self = Self {
        reason: Reason::KnownHome,
        replaces: None,
    };

    /// Ends all doubts about the peer. It keeps the replaced keys, unless our person has chosen
    /// this home: that erases all former keys, and ends a freeze.
    ///
    /// Call it after the keys are replaced, and before any entry of the new log is applied.
    pub(crate) fn apply(self, tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
        let former = FormerKeys::load_or_default(tx, peer.id)?;
        if let Some(home) = self.replaces {
            former.add_and_save(tx, peer.id, home);
        } else {
            former.expire(tx, peer.id, Timestamp::NEVER);
        }

        if peer.is_contested() {
            peer.state = match (peer.state, peer.frozen) {
                (PeerState::Closed, _) => PeerState::Closed,
                (_, Some(Freeze::ContestedWhileRestored)) => PeerState::Restored,
                _ => PeerState::Paired,
            };
            peer.frozen = None;
        }
        peer.doubts.clear();
        peer.save(tx);

        if self.reason == Reason::Domain {
            restore_key::record_confirmation(tx, peer.id)?;
        } else {
            restore_key::erase(tx, peer.id);
        }
        // Our backup has the peer's former live key, so a restore from it would end all loans.
        Revision::count_edit(tx)
    }
}

/// Decides on the new log that a node offers when it claims to be our peer. `first` is that log's
/// first entry. An offer that is not believed is stored as a claim.
pub(crate) fn judge_offer(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    offer: &LogOffer,
    first: &FirstEntry,
    present_home: PresentHome,
) -> StepResult<Verdict> {
    let now = tx.wall();
    let are_we_restored = incarnation::awaits_peer(tx, peer)?;
    if are_we_restored && first.is_from_live_home {
        return Ok(Verdict::Believed(Belief::KNOWN_HOME));
    }

    let id = ClaimId::of(&peer.tag, offer);
    if peer.doubts.is_approved(id, now) {
        return Ok(Verdict::Believed(Belief {
            reason: Reason::Approval,
            replaces: None,
        }));
    }

    let claim = record_claim(tx, peer, id, first)?;
    let is_named = restore_key::is_named_or_check(tx, peer, claim.restore_key)?;
    let is_pause_over = claim.pause_end().is_some_and(|end| end <= now);
    let may_replace_home = present_home != PresentHome::Connected
        && claim.contest != Some(Contest::PresentHome)
        && !is_restored_too_often(tx, peer)?;

    let reason = if may_replace_home && is_named {
        Reason::Domain
    } else if may_replace_home && is_pause_over && present_home == PresentHome::Silent {
        Reason::Pause
    } else {
        return Ok(Verdict::Doubted(claim.objection()));
    };

    // A restored home has no keys under which another home could call.
    let replaces = if are_we_restored {
        None
    } else {
        Some(FormerHome::capture(tx, peer, claim.first_offered)?)
    };
    Ok(Verdict::Believed(Belief { reason, replaces }))
}

/// Whether the peer has begun new logs more often than real restores could explain.
fn is_restored_too_often(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(Incarnation::load(tx, peer)?.is_some_and(|row| row.has_too_many_restores(tx, peer)))
}

/// Stores an offer as a claim, or notes that its claim was repeated. Returns the claim.
fn record_claim(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    id: ClaimId,
    first: &FirstEntry,
) -> StepResult<Claim> {
    let now = tx.wall();
    peer.doubts.drop_lapsed_claims(now);
    let Some(claim) = peer.doubts.claims.iter_mut().find(|claim| claim.id == id) else {
        return add_claim(tx, peer, id, first);
    };

    let before = claim.clone();
    claim.is_expected = false;
    if now.since(claim.last_offered) >= REPETITION_NOTED_EVERY {
        claim.last_offered = now;
    }

    let claim = claim.clone();
    if claim != before {
        peer.save(tx);
    }
    Ok(claim)
}

/// Stores a new claim, and warns the present home. If there are other claims, all contest each
/// other.
fn add_claim(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    id: ClaimId,
    first: &FirstEntry,
) -> StepResult<Claim> {
    let now = tx.wall();
    let backup_at = verified_backup_time(tx, peer, &first.acknowledged)?.unwrap_or(peer.since);
    let is_first = peer.doubts.claims.is_empty();
    let contest = if peer.is_contested() {
        Some(Contest::PresentHome)
    } else if is_first {
        None
    } else {
        Some(Contest::OtherClaim)
    };

    let mut mailboxes = first.mailboxes.clone();
    mailboxes.retain(|address| peer.mailboxes.access_to(&address.relay).is_some());
    let claim = Claim {
        id,
        backup_at,
        first_offered: now,
        last_offered: now,
        next_entry: log::load_own(tx, peer)?.next_sequence,
        restore_key: first.restore_key,
        mailboxes,
        contest,
        pause: initial_pause(tx, peer, backup_at)?,
        // She is asked once, however often a thief restores his backup.
        is_declined: peer.doubts.has_declined,
        is_expected: false,
    };

    if peer.doubts.claims.iter().all(|other| !other.needs_words()) {
        emit_doubt_event(tx, peer);
    }
    for other in &mut peer.doubts.claims {
        other.contest.get_or_insert(Contest::OtherClaim);
    }
    make_room_for_claim(&mut peer.doubts, now);
    peer.doubts.claims.push(claim.clone());

    // A restored home has no log that the present home reads.
    if peer.may_notify()
        && !incarnation::awaits_peer(tx, peer)?
        && (is_first || is_rival_notice_due(peer, now))
    {
        peer.doubts.rival_at = Some(now);
        send_doubt(tx, peer, Doubt::Rival)?;
    }
    peer.save(tx);
    Ok(claim)
}

/// Drops the oldest claim if the list is full, but never one that is about to be believed.
fn make_room_for_claim(doubts: &mut Doubts, now: Timestamp) {
    if doubts.claims.len() < CLAIMS_MAX {
        return;
    }
    let is_spare = |claim: &Claim| !claim.is_expected && !doubts.is_approved(claim.id, now);
    let oldest = doubts.claims.iter().position(is_spare).unwrap_or_default();
    doubts.claims.remove(oldest);
}

/// The pause of a new claim. Only a person's recent backup has one that ends, and only at a side
/// that was not restored itself.
fn initial_pause(tx: &Tx<'_>, peer: &Relationship, backup_at: Timestamp) -> StoreResult<Pause> {
    let has_timer = peer.their_profile.kind == NodeKind::Person
        && tx.wall().since(backup_at) <= BACKUP_AGE_MAX
        && !incarnation::awaits_peer(tx, peer)?
        && !is_restored_too_often(tx, peer)?;
    Ok(if !has_timer {
        Pause::Endless
    } else if peer.mailboxes.has_shared_relay() {
        Pause::AwaitsWarning
    } else {
        Pause::Until(tx.wall().after(RESTORE_PAUSE))
    })
}

/// Dates a restored peer's backup by the last entry of ours that it acknowledges, and returns when
/// we wrote that entry. Returns `None` if we have no such entry with that hash. The claimant cannot
/// know the hash of an entry that is newer than its backup.
fn verified_backup_time(
    tx: &Tx<'_>,
    relationship: &Relationship,
    acknowledged: &Acknowledged,
) -> StoreResult<Option<Timestamp>> {
    let is_ours = super::all_logs(tx, relationship)?.contains(&(acknowledged.log, "sent"));
    let header = log::load_header(
        tx,
        relationship.id.scope(acknowledged.log),
        acknowledged.sequence,
    )?;
    if !is_ours || header.is_none_or(|header| header.hash() != acknowledged.hash) {
        return Ok(None);
    }
    Ok(
        log::load_body(tx, relationship, acknowledged.log, acknowledged.sequence)?
            .map(|wire| wire.at),
    )
}

/// What shows that the peer's present home has run.
#[derive(Clone, Copy, Debug)]
pub(crate) enum SignOfLife {
    /// It has just completed a handshake.
    Session,
    /// It has acknowledged our log up to this sequence.
    Acknowledged(u64),
    /// It has written a new post at this time.
    Post(Timestamp),
}

/// Lets the present home contest the claims that were made before this sign of its life.
pub(crate) fn contest(tx: &mut Tx<'_>, peer: &mut Relationship, sign: SignOfLife) {
    let mut is_news = false;
    for claim in &mut peer.doubts.claims {
        let is_after_claim = match sign {
            SignOfLife::Session => true,
            SignOfLife::Acknowledged(sequence) => sequence >= claim.next_entry,
            SignOfLife::Post(at) => at > claim.first_offered,
        };
        if is_after_claim && claim.contest != Some(Contest::PresentHome) {
            claim.contest = Some(Contest::PresentHome);
            claim.is_expected = false;
            // She gave her yes without knowing of this.
            peer.doubts
                .approval
                .take_if(|yes| yes.claim == Some(claim.id));
            is_news = true;
        }
    }

    if is_news {
        peer.save(tx);
        emit_doubt_event(tx, peer);
    }
}

/// Draws the conclusions from how far the peer's present home has our log: it may contest claims,
/// and it may have believed our own restore.
pub(crate) fn on_acknowledged(tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
    let acknowledged = log::load_own(tx, peer)?.acknowledged;
    contest(tx, peer, SignOfLife::Acknowledged(acknowledged));
    if acknowledged > 0 && peer.doubts.objection.take().is_some() {
        save_changed_wait(tx, peer);
    }
    Ok(())
}

/// Begins the pauses of the claims whose warning a relay has stored, in a post that carries our
/// log up to the sequence `through`.
pub(crate) fn begin_pauses(tx: &mut Tx<'_>, peer: &mut Relationship, through: u64) {
    let mut has_begun = false;
    for claim in &mut peer.doubts.claims {
        if claim.pause == Pause::AwaitsWarning && through >= claim.next_entry {
            claim.pause = Pause::Until(tx.wall().after(RESTORE_PAUSE));
            has_begun = true;
        }
    }
    if has_begun {
        save_changed_wait(tx, peer);
    }
}

/// Records our person's yes to a claim. It takes effect when that offer is repeated.
///
/// `words` are the six words that the claimant shows. They may be left out for a claim that
/// nobody contests. `shown` are then the words that she saw, unless she answers unseen.
pub(crate) fn approve(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    words: &str,
    shown: &str,
) -> StepResult<ClaimMatch> {
    if super::unconfirmed::is_waiting(tx, peer)? {
        super::unconfirmed::confirm(tx, peer)?;
        return Ok(ClaimMatch::Listed);
    }

    let now = tx.wall();
    let name = peer.petname.clone();
    peer.doubts.drop_lapsed_claims(now);
    let has_listed_yes = peer
        .doubts
        .claims
        .iter()
        .any(|claim| peer.doubts.is_approved(claim.id, now));
    let claims = &mut peer.doubts.claims;
    let Some(newest) = claims.last() else {
        return Err(Refusal::NoBackupWaits { peer: name }.into());
    };

    let mut words = parse_words(words);
    if words.is_empty() {
        if newest.needs_words() {
            return Err(Refusal::ClaimNeedsWords { peer: name }.into());
        }
        words = newest.id.words();
        if !shown.is_empty() && parse_words(shown) != words {
            return Err(Refusal::ClaimChanged { peer: name }.into());
        }
    }

    let named = claims.iter().find(|claim| claim.id.words() == words);
    let named = named.map(|claim| claim.id);
    // A flood of claims may have pushed out the one that has these words. But they may be a
    // typing mistake too, which must not replace a yes to a stored claim.
    let may_be_unlisted =
        !has_listed_yes && claims.len() == CLAIMS_MAX && allod_crypto::Sas::are_words(&words);
    if named.is_none() && !may_be_unlisted {
        return Err(Refusal::ClaimWordsDiffer { peer: name }.into());
    }

    for claim in claims {
        claim.is_expected = Some(claim.id) == named;
    }
    peer.doubts.approval = Some(Approval {
        words,
        claim: named,
        at: now,
    });
    peer.save(tx);
    tx.note(Note::ClaimantExpected(peer.id));
    Ok(named.map_or(ClaimMatch::Unlisted, |_| ClaimMatch::Listed))
}

/// Splits what a person has typed into lower-case words.
fn parse_words(text: &str) -> Vec<String> {
    text.split(|letter: char| !letter.is_alphabetic())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

/// Records our person's no to all open claims. It stops a pause, and takes back an earlier yes.
pub(crate) fn decline(tx: &mut Tx<'_>, peer: &mut Relationship) -> StepResult<()> {
    if super::unconfirmed::is_waiting(tx, peer)? {
        tx.delete(&Key::unconfirmed_restore(peer.id));
        return Ok(());
    }
    if !peer.doubts.has_claim(tx.wall()) {
        let peer = peer.petname.clone();
        return Err(Refusal::NoBackupWaits { peer }.into());
    }

    for claim in &mut peer.doubts.claims {
        claim.is_declined = true;
        claim.is_expected = false;
    }
    peer.doubts.has_declined = true;
    peer.doubts.approval = None;
    peer.save(tx);
    Ok(())
}

/// Records that two copies of the peer's home run, and tells the peer.
pub(crate) fn record_rival(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    if is_rival_notice_due(relationship, tx.wall()) && is_active(relationship) {
        relationship.doubts.rival_at = Some(tx.wall());
        relationship.save(tx);
        emit_doubt_event(tx, relationship);
        send_doubt(tx, relationship, Doubt::Rival)?;
    }
    Ok(())
}

fn is_rival_notice_due(peer: &Relationship, now: Timestamp) -> bool {
    peer.doubts
        .rival_at
        .is_none_or(|at| now.since(at) >= RIVAL_NOTICE_INTERVAL)
}

/// Freezes the relationship, because a home that we have replaced still runs, and we cannot tell
/// which of the two is genuine.
pub(crate) fn freeze_as_contested(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
) -> StepResult<()> {
    let is_unconfirmed = super::unconfirmed::is_waiting(tx, relationship)?;
    if !relationship.may_notify() && !is_unconfirmed {
        return Ok(());
    }

    send_doubt(tx, relationship, Doubt::Contested)?;
    relationship.doubts.rival_at = None;
    for claim in &mut relationship.doubts.claims {
        claim.contest = Some(Contest::PresentHome);
    }
    let reason = if relationship.state == PeerState::Restored {
        Freeze::ContestedWhileRestored
    } else {
        relationship.frozen.unwrap_or(Freeze::Contested)
    };
    relationship.freeze(tx, reason);

    tx.note(Note::RecallChanged(relationship.id));
    emit_doubt_event(tx, relationship);
    Ok(())
}

/// Handles the peer's reason for not serving our session. If a restored copy has replaced us, it
/// freezes the relationship. If the peer does not believe our offer, it stores the reason for the
/// user.
pub(crate) fn on_objection(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    objection: Objection,
) -> StoreResult<()> {
    if objection == Objection::Replaced {
        if relationship.may_notify() {
            relationship.doubts.clear();
            relationship.freeze(tx, Freeze::Replaced);
            emit_doubt_event(tx, relationship);
        }
    } else if relationship.doubts.objection != Some(objection)
        && incarnation::open_offer(tx, relationship)?.is_some()
    {
        relationship.doubts.objection = Some(objection);
        save_changed_wait(tx, relationship);
    }
    Ok(())
}

/// Notifies the peer of a doubt, if it can read such entries. The rules apply either way.
pub(crate) fn send_doubt(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    doubt: Doubt,
) -> StepResult<()> {
    ignore_peer_too_old(log::append(tx, relationship, &doubt, None))?;
    Ok(())
}

/// Whether the relationship is confirmed, and neither frozen nor closed.
pub(crate) fn is_active(relationship: &Relationship) -> bool {
    matches!(relationship.state, PeerState::Paired | PeerState::Restored)
}

/// Saves a change of what a restore waits for. An open screen is drawn again only after an event,
/// and a session that ends in an objection causes no other.
fn save_changed_wait(tx: &mut Tx<'_>, relationship: &Relationship) {
    relationship.save(tx);
    watch_event::emit_for_peer(tx, relationship, EventKind::RestoreWaits);
}

fn emit_doubt_event(tx: &mut Tx<'_>, relationship: &Relationship) {
    watch_event::emit_for_peer(tx, relationship, EventKind::Doubt);
}

impl EntryHandler for Doubt {
    type Row = ();
    const LINES: LogMessages = &[("log-doubt-rival", &[]), ("log-doubt-contested", &[])];
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Stores that the peer has met another node in our name.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let doubt = *entry.body();
        peer.doubts.peer_doubt = Some((doubt, tx.wall()));
        peer.save(tx);
        if doubt == Doubt::Contested {
            // The peer takes no more entries, so our revocations have to go as recalls.
            tx.note(Note::RecallChanged(peer.id));
            threads::withdraw_waiting(tx, peer)?;
        }
        emit_doubt_event(tx, peer);
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(match self {
            Self::Rival => "log-doubt-rival",
            Self::Contested => "log-doubt-contested",
        }))
    }
}
