//! Continues relationships in new logs after a restore from a backup (docs/PROTOCOL.md §7.2).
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

pub(crate) mod beginning;
pub(crate) mod claim;
pub(crate) mod former_keys;
pub(crate) mod giving;
mod statement;

use allod_crypto::{ChainValue, RelationshipSecret, SigningIdentity};
use statement::stated;
pub(crate) use statement::{has_begun, resume, resumed};

use crate::{
    dispatch::cases,
    model::{
        id::{LogId, RelationshipId},
        limits::RESTORES_AHEAD_MAX,
        time::{Now, Timestamp},
    },
    peer::{
        backlog::Backlog,
        case::Case,
        doubts::Doubts,
        incarnation::{FormerLog, Incarnation, forget_routes, is_resumed, logs, waits},
        log,
        relationship::{
            Freeze, KeySet, PeerRef, Relationship, ReservedKeys, Side, terms_since_pairing,
        },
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
        session::{Offer, RESTORE_GENERATION},
    },
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Taken {
    /// The peer began a new log, or we learned of it only after our own restore.
    New,
    /// We already have this log.
    Known,
}

impl Incarnation {
    /// Whether the peer has begun new logs more often than real restores could explain.
    fn is_too_often(&self, tx: &Tx<'_>, relationship: &Relationship, spare: u64) -> bool {
        u128::from(self.renewals)
            >= terms_since_pairing(tx, relationship) + u128::from(RESTORES_AHEAD_MAX + spare)
    }

    /// Ends our log, withdraws its payloads, and begins a new one.
    fn renew_own(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
        let own = log::own(tx, relationship)?;
        for key in tx.keys(&Key::flights_of(own.log))? {
            tx.delete(&Key::entry(
                relationship.id.scope(own.log),
                key.number(16),
                EntryPart::Payload,
            ));
            tx.delete(&key);
        }

        for mut grant in Grant::with(tx, relationship.id)? {
            if !grant.unacknowledged.is_empty() {
                grant.unacknowledged.clear();
                grant.save(tx);
            }
        }

        crate::exchanges::rights::parcel::recall(tx, relationship.id)?;
        crate::exchanges::threads::recall(tx, relationship)?;
        // The two statements settle what is open, and what is still wanted is sent again.
        Backlog::of(tx, relationship.id)?.remove(tx, |_| true)?;
        self.former.push(FormerLog {
            log: own.log,
            sent: true,
            next: own.next,
            last: own.last,
        });
        self.offer = Some(log::begin_own(tx, relationship));
        Ok(())
    }

    fn renew_theirs(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        offer: &Offer,
    ) -> StoreResult<()> {
        let their = log::theirs(tx, relationship)?;
        self.former.push(FormerLog {
            log: their.log,
            sent: false,
            next: their.next,
            last: their.last,
        });
        log::begin_theirs(tx, relationship, offer.log, &offer.chain)
    }
}

fn may_begin_anew(relationship: &Relationship) -> bool {
    matches!(
        relationship.state,
        PeerState::Paired | PeerState::Restored | PeerState::Closed
    ) || relationship.is_contested()
}

/// The keys for our hello. A restored side has only the restore keys, and a side that was `refused`
/// tries them too.
pub fn keys_to_ask(tx: &Tx<'_>, relationship: &Relationship, refused: bool) -> StoreResult<KeySet> {
    let may = may_begin_anew(relationship);
    let incarnation =
        Incarnation::of(tx, relationship)?.filter(|row| may && (row.waits || refused));
    Ok(incarnation.map_or_else(
        || relationship.speaking().duplicate(),
        |row| row.keys(relationship),
    ))
}

/// The keys for answering a hello of this generation. A restored side accepts only the restore keys
/// until the peer has answered.
pub fn keys_to_answer(
    tx: &Tx<'_>,
    relationship: &Relationship,
    generation: u32,
) -> StoreResult<Option<KeySet>> {
    let incarnation = Incarnation::of(tx, relationship)?;
    if generation == RESTORE_GENERATION {
        if !may_begin_anew(relationship) {
            return Ok(None);
        }
        return Ok(incarnation.map(|row| row.keys(relationship)));
    }
    if incarnation.is_some_and(|row| row.waits) {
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
/// writes and the next cursor.
pub fn begin(
    view: &dyn View,
    vault: &allod_crypto::Vault,
    kind: NodeKind,
    now: Now,
    rng: &mut dyn rand_core::CryptoRng,
    cursor: Option<Cursor>,
) -> StoreResult<(Batch, Option<Cursor>)> {
    /// How many relationships one page has. Each writes one row per grant, and a few more.
    const AT_ONCE: usize = 8;
    let mut tx = Tx::new(view, vault, rng, now);
    let (after, mut signer) =
        cursor.map_or((None, None), |cursor| (Some(cursor.after), cursor.signer));
    if after.is_none() {
        crate::operations::layout::check(&tx)?;
        // An invitation that was used after the backup must not be open again.
        tx.delete_all(&Key::table(Table::Invitations))?;
        crate::operations::listing::restored(&mut tx)?;
        crate::exchanges::wishes::restored(&mut tx)?;
        if kind == NodeKind::Vendor {
            crate::operations::review::begin(&mut tx)?;
            signer = Some(restore_key::draw(&mut tx)?);
        }
    }

    let page = Relationship::page(&tx, after, AT_ONCE)?;
    let next = if page.len() == AT_ONCE {
        page.last().map(|relationship| relationship.id)
    } else {
        None
    };
    for relationship in page {
        begin_one(&mut tx, relationship, kind, signer.as_ref()).map_err(StepError::into_fault)?;
    }

    let (writes, _) = tx.finish();
    Ok((writes, next.map(|after| Cursor { after, signer })))
}

fn begin_one(
    tx: &mut Tx<'_>,
    mut relationship: Relationship,
    kind: NodeKind,
    signer: Option<&SigningIdentity>,
) -> StepResult<()> {
    let was_restored = relationship.state == PeerState::Restored;
    let older = relationship.is_superseded();
    if relationship.state == PeerState::Pending {
        return Ok(relationship.erase(tx)?);
    }

    // Another home may come from the same backup, and must share no box and no slot with this one.
    relationship.renew_live_seed(tx.rng);
    relationship.save(tx);
    Recalls::change_slot_of(tx, relationship.id)?;
    tx.delete(&Key::postings(relationship.id));

    match relationship.state {
        PeerState::Frozen if !older => return Ok(()),
        PeerState::Closed => {}
        _ => relationship.state = PeerState::Restored,
    }
    let Some(mut incarnation) = Incarnation::of(tx, &relationship)? else {
        relationship.freeze(tx, Freeze::WeAreOlder);
        return Ok(());
    };
    if older {
        relationship.frozen = None;
    }
    incarnation.was_doubted =
        relationship.doubts.paused_until.is_some() || was_restored && incarnation.was_doubted;
    relationship.doubts = Doubts::default();
    former_keys::FormerKeys::of(tx, relationship.id)?.expire(tx, relationship.id, Timestamp::NEVER);
    let known = cases::statement(tx, relationship.id)?;
    incarnation.renew_own(tx, &relationship)?;
    incarnation.waits = true;
    incarnation.save(tx, relationship.id);
    forget_what_was_told(&mut relationship);
    relationship.save(tx);
    beginning::write_restored(tx, &relationship, &known, signer)?;
    if relationship.state == PeerState::Closed {
        log::append(tx, &relationship, &Closed {}, None)?;
    }
    if kind == NodeKind::Vendor && relationship.can_be_dialled() {
        tx.put(&Key::waiting(relationship.id), &PeerRef(relationship.id));
    }
    Ok(())
}

/// Cancels any running key change, makes the next one due, and has our profile resent.
fn forget_what_was_told(relationship: &mut Relationship) {
    relationship.rekey = None;
    relationship.met_older_copy = false;
    relationship.rekeyed_at = Timestamp::from_millis(0);
    if let Some(told) = &mut relationship.told_profile {
        told.addresses.clear();
        told.name.clear();
    }
}

/// Switches to the peer's new log, and begins a new log of our own unless we already have.
///
/// # Errors
/// [`StepError::Misbehaved`] if the offered log was used before.
pub(crate) fn offered(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    offer: &Offer,
) -> StepResult<Taken> {
    let known = log::theirs(tx, relationship)?.log == offer.log;
    if known && !waits(tx, relationship)? {
        return Ok(Taken::Known);
    }

    let mut incarnation = Incarnation::of(tx, relationship)?.ok_or(Misbehaviour::NotAllowed)?;
    // The peer was restored too, and began this log before our backup. Its statement from then
    // still applies.
    let again = if known {
        Some(stated(tx, relationship)?.ok_or(Misbehaviour::NotAllowed)?)
    } else {
        None
    };
    if known {
        log::recover_their_chain(tx, relationship, offer)?;
    } else {
        let is_used = logs(tx, relationship)?
            .iter()
            .any(|(log, _)| *log == offer.log);
        if is_used {
            return Err(Misbehaviour::NotAllowed.into());
        }
        incarnation.renew_theirs(tx, relationship, offer)?;
    }

    if relationship.live_seed.is_none() {
        relationship.leave_legacy_keys(tx);
    }
    if !incarnation.waits {
        incarnation.renewals += 1;
        incarnation.renew_own(tx, relationship)?;
    }

    incarnation.waits = false;
    relationship.doubts.objection = None;
    let own = log::own(tx, relationship)?.log;
    let mine = incarnation
        .offer
        .as_ref()
        .ok_or_else(|| StoreFault::damaged("a log's beginning is missing"))?;
    take_keys(
        tx,
        relationship,
        &incarnation,
        (own, mine.bytes()),
        (offer.log, &offer.chain),
    )?;
    incarnation.save(tx, relationship.id);
    forget_what_was_told(relationship);
    relationship.save(tx);
    if let Some(statement) = again {
        resumed(tx, relationship, &statement)?;
    }
    Ok(Taken::New)
}

/// Whether an offer of the peer's current log may open a session. That log's id is in the peer's
/// backups, so the id alone proves nothing. The offer must be the one that began the log.
pub(crate) fn may_be_repeated(
    tx: &Tx<'_>,
    relationship: &Relationship,
    offer: &Offer,
) -> StoreResult<bool> {
    let first = log::wire_entry(tx, relationship.id.scope(offer.log), 1)?;
    let began_it = first.is_some_and(|first| log::open_first(relationship, offer, &first).is_ok());
    Ok(began_it && is_resumed(tx, relationship)?)
}

/// Replaces all session keys with those derived from the two new chains.
fn take_keys(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    incarnation: &Incarnation,
    mine: (LogId, &[u8; 32]),
    theirs: (LogId, &[u8; 32]),
) -> StoreResult<()> {
    let (inviter, scanner) = match relationship.side {
        Side::Inviter => (mine, theirs),
        Side::Scanner => (theirs, mine),
    };
    let context = [inviter.0.as_bytes().as_slice(), scanner.0.as_bytes()].concat();
    let chain = |bytes: &[u8; 32]| ChainValue::from_bytes(*bytes);
    let psk = relationship.restore_psk().key();
    let keys = RelationshipSecret::resumed(&psk, &chain(inviter.1), &chain(scanner.1), &context)
        .schedule();
    forget_routes(tx, relationship, u32::MAX)?;
    tx.put(&Key::route(incarnation.my_route), &PeerRef(relationship.id));

    relationship.key_sets = vec![KeySet {
        generation: 0,
        my_route: incarnation.my_route,
        their_route: incarnation.their_route,
        psk: StoredKey::keep(&keys.session_psk),
    }];
    relationship.speaks = 0;
    relationship.rekey_key = StoredKey::keep(&keys.rekey_key);
    relationship.reserved_keys = Some(ReservedKeys::of(&keys));
    relationship.former_forward = None;

    // What was noted of kept messages is about the logs that ended.
    tx.delete(&Key::postings(relationship.id));
    relationship.hint_key = StoredKey::keep(&keys.hint_key);
    relationship.forget_former_hint_key(tx);
    if relationship.state != PeerState::Closed {
        relationship.save_hint_key(tx);
    }
    Ok(())
}

/// Forgets our log's first chain value once the peer has it: it acknowledged the first entry, or
/// used the keys derived from it.
pub(crate) fn arrived(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    if let Some(mut row) = tx.get::<Incarnation>(&Key::incarnation(relationship.id))?
        && row.offer.is_some()
        && !row.waits
    {
        row.offer = None;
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
        sharing::{grant::Terms, lending::give},
        step::command::Mode,
    };

    fn offer() -> Offer {
        Offer {
            log: LogId::from_bytes([7; 16]),
            chain: [8; 32],
        }
    }

    /// Recomputes the keys from both sides' offers, following docs/PROTOCOL.md §7.2.
    #[test]
    fn the_keys_after_a_restore_come_of_both_new_logs_and_their_names() {
        for side in [Side::Inviter, Side::Scanner] {
            let (mut ours, peers) = Ours::with(side, &["one"], PeerState::Paired);
            let (relationship, mine) = ours.sees(|tx| {
                let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
                assert_eq!(
                    offered(tx, &mut relationship, &offer()).unwrap(),
                    Taken::New
                );
                let own = log::own(tx, &relationship).unwrap().log;
                let mine = Incarnation::of(tx, &relationship)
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
            let keys = RelationshipSecret::resumed(&psk, &inviter, &scanner, &names).schedule();
            let [set] = relationship.key_sets.as_slice() else {
                panic!("one set of keys")
            };
            assert!(set.psk == StoredKey::keep(&keys.session_psk), "{side:?}");
            assert!(
                relationship.rekey_key == StoredKey::keep(&keys.rekey_key),
                "{side:?}"
            );
            assert!(
                relationship.reserved_keys == Some(ReservedKeys::of(&keys)),
                "{side:?}"
            );
            assert!(
                relationship.hint_key == StoredKey::keep(&keys.hint_key),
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
                    offered(tx, &mut relationship, &offer()).unwrap();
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

            offered(tx, &mut relationship, &offer()).unwrap();
            rekey::start_if_due(tx, &mut relationship).unwrap();
            kinds::kept_body(
                tx,
                &relationship,
                log::own(tx, &relationship).unwrap().log,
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
                let terms = Terms {
                    selectors: vec!["contact/*/city".parse().unwrap()],
                    purpose: Purpose::parse("delivery").unwrap(),
                    mode: Mode::Reference,
                    until: None,
                    lease: None,
                    ask: None,
                    agreement: None,
                };
                give(tx, &relationship, terms).unwrap();
            }
            cases::statement(tx, relationship.id).unwrap()
        });
        assert_eq!(
            stated.open.iter().filter(|open| open.mine).count(),
            STATED_MAX
        );
        assert!(crate::wire::extras::WithinLimits::is_within_limits(&stated));
    }
}
