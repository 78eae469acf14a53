//! Continues relationships in new logs after a restore from a backup (`docs/protocol/restore.md`
//! §7.2).
//!
//! ```text
//! restored side                      the other side
//! hello under the restore psk  ->
//! offer, Resumed, …            ->    both old logs end; what only one side knows ends or is resent
//!                              <-    offer, Resumed, Granted, Keys, Cells, …
//! ```
//!
//! The home may have signed more entries after the backup, so a restored log is never appended to.
//! Each side begins a new log with its own id and chain, and the next keys are derived from the two
//! chains. A new log's first entry, `Resumed`, lists the cases that its writer knows to be open. A
//! grant that the other side no longer lists ends. Nothing else is taken on trust. The restored
//! side's grants are suspended until the person resumes them.

pub(crate) mod claim;
pub mod early_resume;
pub(crate) mod first_entry;
pub(crate) mod former_keys;
pub(crate) mod giving;
mod statement;
pub mod unconfirmed;

use allod_crypto::{ChainValue, RelationshipSecret, SigningIdentity};
use statement::load_peer_statement;

use crate::{
    dispatch::cases,
    exchanges::breach,
    model::{
        id::{LogId, RelationshipId},
        limits::RESTORES_AHEAD_MAX,
        time::{Now, Timestamp},
    },
    peer::{
        backlog::Backlog,
        case::Case,
        home_kind,
        incarnation::{
            FormerLog, Incarnation, all_logs, awaits_peer, delete_old_routes, is_peer_log_resumed,
        },
        log,
        pairing::{invitation_mailboxes, prekeys::Prekeys},
        relationship::{Freeze, KeySet, PeerRef, Relationship, Side, periods_since_pairing},
        restore_key,
    },
    sharing::{grant::Grant, recalls::Recalls},
    step::{
        command::{NodeKind, PeerState},
        secret::StoredKey,
        store::{Batch, StoreFault, StoreResult, View},
        table::{EntryPart, Key, Table},
        tx::{Misbehaviour, StepError, StepResult, Tx},
    },
    wire::{
        body::Closed,
        session::{LogOffer, RESTORE_GENERATION},
    },
};

pub(crate) use statement::{apply_statement, end_all_loans, have_both_logs_begun, resume_grants};

/// Whether an accepted offer changed the peer's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OfferedLog {
    /// The peer began a new log, or we learned of it only after our own restore.
    New,
    /// We already have this log.
    Known,
}

impl Incarnation {
    /// Whether the peer has begun new logs more often than real restores could explain.
    fn has_too_many_restores(&self, tx: &Tx<'_>, relationship: &Relationship) -> bool {
        u128::from(self.peer_restore_count)
            >= periods_since_pairing(tx, relationship) + u128::from(RESTORES_AHEAD_MAX)
    }

    /// Ends our log and begins a new one after a restore. The payloads that still waited in the old
    /// log are dropped, and so are the parcel parts and messages in flight.
    fn replace_own_log(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
        let own = log::load_own(tx, relationship)?;
        for key in tx.scan_keys(&Key::flights_of(own.log))? {
            let sequence = key.sequence();
            tx.delete(&Key::entry(
                relationship.id.scope(own.log),
                sequence,
                EntryPart::Payload,
            ));
            tx.delete(&key);
        }

        for mut grant in Grant::load_all_with(tx, relationship.id)? {
            if !grant.unacknowledged.is_empty() {
                grant.unacknowledged.clear();
                grant.save(tx);
            }
        }

        crate::exchanges::rights::parcel::drop_parts_in_flight(tx, relationship.id)?;
        crate::exchanges::threads::withdraw_waiting(tx, relationship)?;
        // The two statements settle what is open, and what is still wanted is sent again.
        Backlog::load_or_default(tx, relationship.id)?.remove(tx, |_| true)?;
        self.former.push(FormerLog {
            log: own.log,
            is_ours: true,
            next_sequence: own.next_sequence,
            last_hash: own.last_hash,
        });
        self.offered_chain = Some(log::begin_own_log(tx, relationship));
        Ok(())
    }

    /// Ends the peer's log, and begins the offered one.
    fn replace_peer_log(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        offer: &LogOffer,
    ) -> StoreResult<()> {
        let their = log::load_peer(tx, relationship)?;
        self.former.push(FormerLog {
            log: their.log,
            is_ours: false,
            next_sequence: their.next_sequence,
            last_hash: their.last_hash,
        });
        log::begin_peer_log(tx, relationship, offer.log, &offer.chain)
    }
}

/// Whether the relationship's state lets it continue in new logs after a restore. A pending one
/// cannot, and a frozen one only if two nodes claim to be the peer.
fn allows_new_log(relationship: &Relationship) -> bool {
    matches!(
        relationship.state,
        PeerState::Paired | PeerState::Restored | PeerState::Closed
    ) || relationship.is_contested()
}

/// The keys for our hello. A restored side has only the restore keys. Any other side uses them if
/// `try_restore_keys` is set, as it does after a refusal.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn keys_for_hello(
    tx: &Tx<'_>,
    relationship: &Relationship,
    try_restore_keys: bool,
) -> StoreResult<KeySet> {
    if let Some(incarnation) = Incarnation::load(tx, relationship)?
        && allows_new_log(relationship)
        && (incarnation.awaits_peer || try_restore_keys)
    {
        return Ok(incarnation.restore_keys(relationship));
    }
    Ok(relationship.hello_keys().duplicate())
}

/// The keys for answering a hello of this generation, or `None` if it is not to be answered. A
/// restored side accepts only the restore keys until the peer has answered.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn keys_for_answer(
    tx: &Tx<'_>,
    relationship: &Relationship,
    generation: u32,
) -> StoreResult<Option<KeySet>> {
    let incarnation = Incarnation::load(tx, relationship)?;
    if generation == RESTORE_GENERATION {
        if !allows_new_log(relationship) {
            return Ok(None);
        }
        return Ok(incarnation.map(|row| row.restore_keys(relationship)));
    }
    if incarnation.is_some_and(|row| row.awaits_peer) {
        return Ok(None);
    }
    Ok(relationship.key_set(generation).map(KeySet::duplicate))
}

/// How far a restore has come. It is never stored, since it holds the secret key of a company's
/// restore.
pub struct Cursor {
    after: RelationshipId,
    signer: Option<SigningIdentity>,
}

/// Prepares one page of a restored home's relationships, before the node goes online. Returns the
/// writes and the next cursor. The caller starts without a cursor, commits each page, and stops
/// when it gets none back.
///
/// # Errors
/// `StoreFault` if the store fails, is damaged, or has a layout that this program does not read.
pub fn prepare_page(
    view: &dyn View,
    vault: &allod_crypto::Vault,
    kind: NodeKind,
    now: Now,
    rng: &mut dyn rand_core::CryptoRng,
    cursor: Option<Cursor>,
) -> StoreResult<(Batch, Option<Cursor>)> {
    prepare_page_from(Source::Backup, Tx::new(view, vault, rng, now), kind, cursor)
}

/// Like [`prepare_page`], for a company whose database went back in time. It keeps its card key, so
/// its printed codes go on working.
///
/// # Errors
/// As [`prepare_page`].
pub fn prepare_rewound_page(
    view: &dyn View,
    vault: &allod_crypto::Vault,
    now: Now,
    rng: &mut dyn rand_core::CryptoRng,
    cursor: Option<Cursor>,
) -> StoreResult<(Batch, Option<Cursor>)> {
    let tx = Tx::new(view, vault, rng, now);
    prepare_page_from(Source::Database, tx, NodeKind::Company, cursor)
}

/// Where a restored home's rows come from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Backup,
    Database,
}

fn prepare_page_from(
    source: Source,
    mut tx: Tx<'_>,
    kind: NodeKind,
    cursor: Option<Cursor>,
) -> StoreResult<(Batch, Option<Cursor>)> {
    /// How many relationships one page has. Each writes one row per grant, and a few more.
    const PAGE_SIZE: usize = 8;

    let (after, signer) = match cursor {
        Some(cursor) => (Some(cursor.after), cursor.signer),
        None => (None, prepare_home(&mut tx, kind, source)?),
    };

    let page = Relationship::load_page(&tx, after, PAGE_SIZE)?;
    let next = page.get(PAGE_SIZE - 1).map(|last| last.id);
    for relationship in page {
        prepare_relationship(&mut tx, relationship, kind, signer.as_ref())
            .map_err(StepError::into_fault)?;
    }

    let (writes, _) = tx.finish();
    Ok((writes, next.map(|after| Cursor { after, signer })))
}

/// Whether the restore has paused a grant that would otherwise be running.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn has_paused_grants(tx: &Tx<'_>) -> StoreResult<bool> {
    for grant in Grant::load_all_open(tx)? {
        if grant.is_lending(tx.wall())
            && Relationship::load(tx, grant.relationship)?.state == PeerState::Restored
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Does what a restore needs once for the whole home. For a company, it returns the key that signs
/// this restore.
fn prepare_home(
    tx: &mut Tx<'_>,
    kind: NodeKind,
    source: Source,
) -> StoreResult<Option<SigningIdentity>> {
    // An invitation that was used after the backup must not be open again.
    tx.delete_all(&Key::table(Table::Invitations))?;
    tx.delete_all(&Key::table(Table::OwnCheckIns))?;
    crate::operations::feed_updates::restart_after_restore(tx)?;
    crate::exchanges::quote_requests::cancel_choices_after_restore(tx)?;
    early_resume::clear(tx);
    if !home_kind::runs_as_company(kind) {
        return Ok(None);
    }

    crate::operations::review::suspend_until_reviewed(tx)?;
    crate::sharing::parcels::note_restore(tx);

    // A database that went back in time still has its prekeys, but not the list of the openings that it
    // has taken. A replayed one would revive its loan.
    Prekeys::forget_all(tx);
    invitation_mailboxes::forget_opening_mailboxes(tx);
    if source == Source::Backup {
        tx.delete_all(&Key::table(Table::CardSecrets))?;
        crate::step::shard::forget_separation(tx);
    }

    Ok(Some(restore_key::generate(tx)?))
}

/// Prepares one relationship of a home that was just restored from a backup: suspends it, and
/// begins our new log with the statement of what is open. A pending relationship is erased, and a
/// forked one stays frozen.
///
/// `signer` is a company's key for this restore.
fn prepare_relationship(
    tx: &mut Tx<'_>,
    mut relationship: Relationship,
    kind: NodeKind,
    signer: Option<&SigningIdentity>,
) -> StepResult<()> {
    if relationship.state == PeerState::Pending {
        return Ok(relationship.erase(tx)?);
    }

    // Another home may come from the same backup, and must share no mailbox and no slot with this
    // one.
    relationship.renew_live_seed(tx.rng);
    relationship.save(tx);
    Recalls::change_stored_slot(tx, relationship.id)?;
    tx.delete(&Key::postings(relationship.id));

    if relationship.frozen == Some(Freeze::Forked) {
        return Ok(());
    }
    if relationship.state != PeerState::Closed {
        relationship.state = PeerState::Restored;
    }
    // Without this row there are no restore keys, so the relationship cannot continue.
    let Some(mut incarnation) = Incarnation::load(tx, &relationship)? else {
        relationship.freeze(tx, Freeze::WeAreOlder);
        return Ok(());
    };

    if relationship.is_contested() {
        // The home whose live key we know may be a thief's.
        relationship.set_their_live(tx, None);
        tx.delete(&Key::awaited_live_key(relationship.id));
    }
    relationship.frozen = None;
    relationship.doubts.clear();
    // `NEVER` is later than any expiry, so this drops all of the peer's former keys.
    former_keys::FormerKeys::load_or_default(tx, relationship.id)?.expire(
        tx,
        relationship.id,
        Timestamp::NEVER,
    );

    let statement = cases::build_statement(tx, relationship.id)?;
    let ended = log::load_own(tx, &relationship)?;
    incarnation.replace_own_log(tx, &relationship)?;
    incarnation.awaits_peer = true;
    incarnation.save(tx, relationship.id);
    reset_announcements(&mut relationship);
    relationship.save(tx);

    first_entry::write_restored(tx, &relationship, &statement, signer)?;
    if relationship.state == PeerState::Closed {
        log::append_repeat(tx, &relationship, &Closed {})?;
    }
    breach::resend_after(tx, &relationship, (ended.log, ended.acknowledged))?;

    if home_kind::runs_as_company(kind) && relationship.can_be_dialled() {
        tx.put(
            &Key::peer_to_dial(relationship.id),
            &PeerRef(relationship.id),
        );
    }
    Ok(())
}

/// Cancels any running key change, makes the next one due, and has our profile resent.
fn reset_announcements(relationship: &mut Relationship) {
    relationship.rekey = None;
    relationship.met_older_copy = false;
    relationship.rekeyed_at = Timestamp::from_millis(0);
    // The announced profile then differs from the real one, which is therefore sent again.
    if let Some(profile) = &mut relationship.announced_profile {
        profile.addresses.clear();
        profile.name.clear();
    }
}

/// Accepts the peer's offer of a new log after a restore of either side: switches to that log,
/// begins a new log of our own unless our restore already did, and derives new session keys from
/// the two. Returns `Known`, and changes nothing, if we had switched to that log before.
///
/// # Errors
/// [`StepError::Misbehaved`] if the offered log was used before.
pub(crate) fn switch_to_offered_log(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    offer: &LogOffer,
) -> StepResult<OfferedLog> {
    let is_known_log = log::load_peer(tx, relationship)?.log == offer.log;
    if is_known_log && !awaits_peer(tx, relationship)? {
        return Ok(OfferedLog::Known);
    }

    let mut incarnation = Incarnation::load(tx, relationship)?.ok_or(Misbehaviour::NotAllowed)?;
    // The peer was restored too, and began this log before our backup. Its statement from then
    // still applies.
    let earlier_statement = if is_known_log {
        Some(load_peer_statement(tx, relationship)?.ok_or(Misbehaviour::NotAllowed)?)
    } else {
        None
    };
    if is_known_log {
        log::recover_peer_chain(tx, relationship, offer)?;
    } else {
        let is_used = all_logs(tx, relationship)?
            .iter()
            .any(|(log, _)| *log == offer.log);
        if is_used {
            return Err(Misbehaviour::NotAllowed.into());
        }
        incarnation.replace_peer_log(tx, relationship, offer)?;
    }

    if !incarnation.awaits_peer {
        incarnation.peer_restore_count += 1;
        incarnation.replace_own_log(tx, relationship)?;
    }

    incarnation.awaits_peer = false;
    let own_log = log::load_own(tx, relationship)?.log;
    let own_chain = incarnation
        .offered_chain
        .as_ref()
        .ok_or_else(|| StoreFault::damaged("a log's beginning is missing"))?;
    let ours = LogStart {
        log: own_log,
        chain: own_chain.bytes(),
    };
    let theirs = LogStart {
        log: offer.log,
        chain: &offer.chain,
    };
    derive_session_keys(tx, relationship, &incarnation, ours, theirs)?;

    incarnation.save(tx, relationship.id);
    relationship.finish_opening();
    reset_announcements(relationship);
    relationship.save(tx);
    if let Some(statement) = earlier_statement {
        apply_statement(tx, relationship, &statement)?;
    }
    Ok(OfferedLog::New)
}

/// Whether an offer of the peer's current log may open a session. That log's id is in the peer's
/// backups, so the id alone proves nothing. The offer must be the one that began the log.
pub(crate) fn is_genuine_repeat(
    tx: &Tx<'_>,
    relationship: &Relationship,
    offer: &LogOffer,
) -> StoreResult<bool> {
    let first = log::load_wire_entry(tx, relationship.id.scope(offer.log), 1)?;
    let began_it =
        first.is_some_and(|first| log::open_first_entry(relationship, offer, &first).is_ok());
    Ok(began_it && is_peer_log_resumed(tx, relationship)?)
}

/// A new log's id and its first chain value.
struct LogStart<'a> {
    log: LogId,
    chain: &'a [u8; 32],
}

/// Replaces all session keys with those derived from the two new chains.
fn derive_session_keys(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    incarnation: &Incarnation,
    ours: LogStart<'_>,
    theirs: LogStart<'_>,
) -> StoreResult<()> {
    let (inviter, scanner) = match relationship.side {
        Side::Inviter => (ours, theirs),
        Side::Scanner => (theirs, ours),
    };
    let context = [inviter.log.as_bytes().as_slice(), scanner.log.as_bytes()].concat();
    let inviter_chain = ChainValue::from_bytes(*inviter.chain);
    let scanner_chain = ChainValue::from_bytes(*scanner.chain);
    let psk = relationship.restore_psk().key();
    let keys = RelationshipSecret::resumed(&psk, &inviter_chain, &scanner_chain, &context)
        .into_key_schedule();

    delete_old_routes(tx, relationship, u32::MAX)?;
    tx.put(&Key::route(incarnation.my_route), &PeerRef(relationship.id));

    relationship.key_sets = vec![KeySet {
        generation: 0,
        my_route: incarnation.my_route,
        their_route: incarnation.their_route,
        psk: StoredKey::from_key(&keys.session_psk),
    }];
    relationship.hello_generation = 0;
    relationship.rekey_key = StoredKey::from_key(&keys.rekey_key);
    relationship.forward_key = Some(StoredKey::from_key(&keys.forward_key));
    relationship.former_forward_key = None;

    // The state of relayed messages is about the logs that ended.
    tx.delete(&Key::postings(relationship.id));
    relationship.hint_key = StoredKey::from_key(&keys.hint_key);
    relationship.delete_former_hint_key(tx);
    if relationship.state != PeerState::Closed {
        relationship.save_hint_key(tx);
    }
    Ok(())
}

/// Forgets our log's first chain value once the peer has it: it acknowledged the first entry, or
/// used the keys derived from it.
pub(crate) fn forget_own_offer(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    if let Some(mut row) = tx.get::<Incarnation>(&Key::incarnation(relationship.id))?
        && row.offered_chain.is_some()
        && !row.awaits_peer
    {
        row.offered_chain = None;
        row.save(tx, relationship.id);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        dispatch::kinds::{self, Body},
        engine::fixtures::Ours,
        exchanges::rekey,
        model::{limits::STATED_MAX, purpose::Purpose},
        sharing::{grant::GrantTerms, lending::create_grant},
        step::command::Mode,
    };

    fn offer() -> LogOffer {
        LogOffer {
            log: LogId::from_bytes([7; 16]),
            chain: [8; 32],
        }
    }

    /// Recomputes the keys from both sides' offers, following `docs/protocol/restore.md` §7.2.
    #[test]
    fn the_keys_after_a_restore_come_of_both_new_logs_and_their_names() {
        for side in [Side::Inviter, Side::Scanner] {
            let (mut ours, peers) = Ours::with(side, &["one"], PeerState::Paired);
            let (relationship, mine) = ours.sees(|tx| {
                let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
                assert_eq!(
                    switch_to_offered_log(tx, &mut relationship, &offer()).unwrap(),
                    OfferedLog::New
                );
                let own = log::load_own(tx, &relationship).unwrap().log;
                let mine = Incarnation::load(tx, &relationship)
                    .unwrap()
                    .and_then(|row| row.offer(own));
                (relationship, mine.expect("ours begins anew too"))
            });

            let (inviter, scanner) = if side == Side::Inviter {
                (mine, offer())
            } else {
                (offer(), mine)
            };
            let names = [*inviter.log.as_bytes(), *scanner.log.as_bytes()].concat();
            let [inviter, scanner] =
                [&inviter, &scanner].map(|offer| ChainValue::from_bytes(offer.chain));
            let psk = relationship.restore_psk().key();
            let keys =
                RelationshipSecret::resumed(&psk, &inviter, &scanner, &names).into_key_schedule();
            let [set] = relationship.key_sets.as_slice() else {
                panic!("one set of keys")
            };
            assert!(
                set.psk == StoredKey::from_key(&keys.session_psk),
                "{side:?}"
            );
            assert!(
                relationship.rekey_key == StoredKey::from_key(&keys.rekey_key),
                "{side:?}"
            );
            assert!(
                relationship.forward_key == Some(StoredKey::from_key(&keys.forward_key)),
                "{side:?}"
            );
            assert!(
                relationship.hint_key == StoredKey::from_key(&keys.hint_key),
                "{side:?}"
            );
        }
    }

    /// The secrets that both sides generate in that rotation are in no backup.
    #[test]
    fn the_keys_are_changed_at_once_after_a_restore() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        for is_restored in [false, true] {
            let begins = ours.sees(|tx| {
                let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
                if is_restored {
                    switch_to_offered_log(tx, &mut relationship, &offer()).unwrap();
                }
                rekey::start_if_due(tx, &mut relationship).unwrap();
                relationship.rekey.is_some()
            });
            assert_eq!(begins, is_restored);
        }
    }

    #[test]
    fn a_change_of_keys_that_was_under_way_is_begun_again_after_a_restore() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        let written = ours.sees(|tx| {
            let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
            relationship.rekeyed_at = Timestamp::from_millis(0);
            rekey::start_if_due(tx, &mut relationship).unwrap();
            assert!(relationship.rekey.is_some());

            switch_to_offered_log(tx, &mut relationship, &offer()).unwrap();
            rekey::start_if_due(tx, &mut relationship).unwrap();
            kinds::load_body(
                tx,
                &relationship,
                log::load_own(tx, &relationship).unwrap().log,
                1,
            )
            .unwrap()
        });
        assert!(matches!(written, Some((_, Body::Rekey(_)))), "{written:?}");
    }

    #[test]
    fn so_many_grants_are_stated_after_a_restore_and_those_beyond_end() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        let stated = ours.sees(|tx| {
            let relationship = Relationship::load(tx, peers[0].ours).unwrap();
            for _ in 0..=STATED_MAX {
                let terms = GrantTerms {
                    selectors: vec!["contact/*/city".parse().unwrap()],
                    purpose: Purpose::parse("delivery").unwrap(),
                    mode: Mode::Reference,
                    until: None,
                    lease: None,
                    ask: None,
                    agreement: None,
                    address: crate::model::postal::home(),
                };
                create_grant(tx, &relationship, terms).unwrap();
            }
            cases::build_statement(tx, relationship.id).unwrap()
        });
        assert_eq!(
            stated.open.iter().filter(|open| open.mine).count(),
            STATED_MAX
        );
        assert!(crate::wire::extras::WithinLimits::is_within_limits(&stated));
    }
}
