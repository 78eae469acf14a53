//! Rotates a relationship's keys every thirty days (`docs/protocol/key-changes.md` §7.1).
//!
//! Both sides generate new secrets. This shuts out a thief who copied a home and then only listens,
//! but not one who uses the signing key.
//!
//! ```text
//! inviter                        scanner
//! Start  { key, route }    ->
//!                          <-    Reply { secret for that key, key, route }
//! Finish { secret for it } ->                              (the inviter's log changes its chain)
//!                          <-    Done                      (the scanner's log changes its chain)
//! ```
//!
//! Only the inviter starts a rotation. The scanner replies to one per thirty days plus a small
//! allowance, and delays the rest, which bounds the work that a peer can cause. Each step is a log
//! entry, so a crash or a long absence only delays the rotation. The old keys stay in use between
//! steps. A hello may name either generation until the peer has sent a message under the new one,
//! and then the old keys are dropped.

use std::time::Duration;

use allod_crypto::{RelationshipSecret, SecretKey, XWingSecret, xwing};

use crate::{
    model::{
        id::RouteId,
        limits::{REKEY_EVERY, REKEYS_AHEAD_MAX},
    },
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        incarnation, log,
        relationship::{
            KeySet, PeerRef, RekeyStage, RekeyState, Relationship, Side, periods_since_pairing,
        },
    },
    sharing::{field_keys::rotate_keys, grant::Grant},
    step::{
        command::PeerState,
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::{
        body::{self, RekeyStep},
        kind::Draft,
    },
};

/// How often a session checks whether a rotation is due.
pub(crate) const CHECK_INTERVAL: Duration = Duration::from_secs(3_600);

/// Whether the new keys are in use on our side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    InProgress,
    Complete,
}

/// Starts a rotation if we are the inviter, none is running, and the last was thirty days ago.
pub(crate) fn start_if_due(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    let is_due = relationship.side == Side::Inviter
        && relationship.state == PeerState::Paired
        && relationship.rekey.is_none()
        && tx.wall().since(relationship.rekeyed_at) >= REKEY_EVERY;
    if !is_due {
        return Ok(());
    }

    let secret = XWingSecret::generate(tx.rng);
    let generation = relationship.hello_generation + 1;
    let route = RouteId::random(tx.rng);
    let step = RekeyStep::Start {
        public: secret.public().to_vec(),
        route,
    };
    let transcript = send_step(tx, relationship, generation, step)?;
    relationship.rekey = Some(RekeyState {
        generation,
        my_route: route,
        transcript,
        stage: RekeyStage::Started {
            secret: StoredKey::from_bytes(&secret.to_bytes()),
        },
    });
    relationship.save(tx);
    Ok(())
}

/// Appends one message of the key rotation to our log, and returns its bytes for the transcript.
fn send_step(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    generation: u32,
    step: RekeyStep,
) -> StepResult<Vec<u8>> {
    let body = body::Rekey { generation, step };
    log::append(tx, relationship, &body, None)?;
    Ok(Draft::from(&body).bytes)
}

/// Handles the peer's step of a rotation.
///
/// # Errors
/// `StepError::Misbehaved` if it is not the step that comes next.
pub(crate) fn handle_step(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    body: &body::Rekey,
) -> StepResult<Progress> {
    let bytes = Draft::from(body).bytes;
    let from_inviter = relationship.side == Side::Scanner;
    match (&body.step, relationship.rekey.take(), from_inviter) {
        (RekeyStep::Start { public, route }, None, true)
            if body.generation == relationship.hello_generation + 1 =>
        {
            handle_start(tx, relationship, body.generation, public, *route, bytes)?;
            Ok(Progress::InProgress)
        }
        (
            RekeyStep::Reply {
                ciphertext,
                public,
                route,
            },
            Some(rekey),
            false,
        ) if body.generation == rekey.generation => {
            send_finish(tx, relationship, rekey, ciphertext, public, *route, &bytes)?;
            Ok(Progress::InProgress)
        }
        (RekeyStep::Finish { ciphertext }, Some(rekey), true)
            if body.generation == rekey.generation =>
        {
            send_done(tx, relationship, rekey, ciphertext, &bytes)?;
            Ok(Progress::Complete)
        }
        (RekeyStep::Done, Some(rekey), false) if body.generation == rekey.generation => {
            let RekeyStage::Finished { their_chain } = rekey.stage else {
                return Err(Misbehaviour::NotAllowed.into());
            };
            log::change_peer_chain(tx, relationship, their_chain)?;
            relationship.hello_generation = rekey.generation;
            relationship.rekeyed_at = tx.wall();
            relationship.save(tx);
            Ok(Progress::Complete)
        }
        _ => Err(Misbehaviour::NotAllowed.into()),
    }
}

/// Handles the inviter's `Start` of a key rotation, on the scanner's side. Replies at once, or
/// stores it for [`reply_if_due`] if rotations come too often.
fn handle_start(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    generation: u32,
    public: &[u8],
    their_route: RouteId,
    transcript: Vec<u8>,
) -> StepResult<()> {
    if !is_early(tx, relationship, generation) {
        let routes = (RouteId::random(tx.rng), their_route);
        return send_reply(tx, relationship, generation, public, routes, transcript);
    }

    // The key is checked now, while a bad one can still be blamed on its sender.
    encapsulate(tx, public)?;
    relationship.rekey = Some(RekeyState {
        generation,
        my_route: RouteId::random(tx.rng),
        transcript,
        stage: RekeyStage::Early {
            public: public.to_vec(),
            their_route,
        },
    });
    relationship.save(tx);
    Ok(())
}

/// Whether this rotation exceeds the limit: one per thirty days since the pairing, plus an
/// allowance for clock jumps.
fn is_early(tx: &Tx<'_>, relationship: &Relationship, generation: u32) -> bool {
    u128::from(generation) > periods_since_pairing(tx, relationship) + u128::from(REKEYS_AHEAD_MAX)
}

/// Answers a `Start` that came too early, once the limit allows it.
pub(crate) fn reply_if_due(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    let early = relationship
        .rekey
        .as_ref()
        .filter(|rekey| matches!(rekey.stage, RekeyStage::Early { .. }));
    let is_due = early.is_some_and(|rekey| !is_early(tx, relationship, rekey.generation));
    if !is_due || relationship.state != PeerState::Paired {
        return Ok(());
    }

    if let Some(RekeyState {
        generation,
        my_route,
        transcript,
        stage: RekeyStage::Early {
            public,
            their_route,
        },
    }) = relationship.rekey.take()
    {
        let routes = (my_route, their_route);
        send_reply(tx, relationship, generation, &public, routes, transcript)?;
    }
    Ok(())
}

/// Makes a fresh secret for the peer's public key. Returns the ciphertext and the secret.
fn encapsulate(tx: &mut Tx<'_>, public: &[u8]) -> StepResult<(Vec<u8>, SecretKey)> {
    let public = public.try_into().map_err(|_| Misbehaviour::Malformed)?;
    let (ciphertext, secret) =
        xwing::encapsulate(public, tx.rng).map_err(|_| Misbehaviour::Malformed)?;
    Ok((ciphertext.to_vec(), secret))
}

/// Recovers the secret that the peer encapsulated for our X-Wing key. A bad ciphertext is the
/// peer's misbehaviour.
fn decapsulate(secret: &StoredKey, ciphertext: &[u8]) -> StepResult<SecretKey> {
    let ciphertext = ciphertext.try_into().map_err(|_| Misbehaviour::Malformed)?;
    let opened = XWingSecret::from_bytes(secret.bytes()).decapsulate(ciphertext);
    Ok(opened.map_err(|_| Misbehaviour::Malformed)?)
}

/// The scanner sends `Reply`, with a secret for the inviter's key and a key of its own.
fn send_reply(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    generation: u32,
    public: &[u8],
    (my_route, their_route): (RouteId, RouteId),
    received_bytes: Vec<u8>,
) -> StepResult<()> {
    let (ciphertext, for_inviter) = encapsulate(tx, public)?;
    let secret = XWingSecret::generate(tx.rng);
    let step = RekeyStep::Reply {
        ciphertext,
        public: secret.public().to_vec(),
        route: my_route,
    };
    let transcript = [
        received_bytes,
        send_step(tx, relationship, generation, step)?,
    ]
    .concat();
    relationship.rekey = Some(RekeyState {
        generation,
        my_route,
        transcript,
        stage: RekeyStage::Replied {
            secret: StoredKey::from_bytes(&secret.to_bytes()),
            for_inviter: StoredKey::from_key(&for_inviter),
            their_route,
        },
    });
    relationship.save(tx);
    Ok(())
}

/// Handles the scanner's `Reply` in a key rotation, on the inviter's side. With both new secrets
/// known, it sends `Finish`, derives the new keys, and switches our log to its new key chain. The
/// peer's log switches when `Done` arrives.
fn send_finish(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    rekey: RekeyState,
    ciphertext: &[u8],
    public: &[u8],
    their_route: RouteId,
    received_bytes: &[u8],
) -> StepResult<()> {
    let RekeyStage::Started { secret } = &rekey.stage else {
        return Err(Misbehaviour::NotAllowed.into());
    };

    let for_inviter = decapsulate(secret, ciphertext)?;
    let (ciphertext, for_scanner) = encapsulate(tx, public)?;
    let step = RekeyStep::Finish { ciphertext };
    let finish = send_step(tx, relationship, rekey.generation, step)?;
    let transcript = [rekey.transcript.as_slice(), received_bytes, &finish].concat();

    let keys = install_generation(
        tx,
        relationship,
        rekey.generation,
        (rekey.my_route, their_route),
        for_inviter,
        for_scanner,
        &transcript,
    )?;
    log::change_own_chain(tx, relationship, keys.mine)?;

    relationship.rekey = Some(RekeyState {
        generation: rekey.generation,
        my_route: rekey.my_route,
        transcript: Vec::new(),
        stage: RekeyStage::Finished {
            their_chain: keys.theirs,
        },
    });
    relationship.save(tx);
    Ok(())
}

/// Handles the inviter's `Finish` in a key rotation, on the scanner's side. It derives the new
/// keys, sends `Done` as the last entry under the old ones, and switches both logs to their new key
/// chains.
fn send_done(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    rekey: RekeyState,
    ciphertext: &[u8],
    received_bytes: &[u8],
) -> StepResult<()> {
    let RekeyStage::Replied {
        secret,
        for_inviter,
        their_route,
    } = &rekey.stage
    else {
        return Err(Misbehaviour::NotAllowed.into());
    };

    let for_scanner = decapsulate(secret, ciphertext)?;
    let transcript = [rekey.transcript.as_slice(), received_bytes].concat();
    let routes = (rekey.my_route, *their_route);
    let keys = install_generation(
        tx,
        relationship,
        rekey.generation,
        routes,
        for_inviter.key(),
        for_scanner,
        &transcript,
    )?;

    log::change_peer_chain(tx, relationship, keys.theirs)?;
    send_step(tx, relationship, rekey.generation, RekeyStep::Done)?;
    log::change_own_chain(tx, relationship, keys.mine)?;

    relationship.hello_generation = rekey.generation;
    relationship.rekeyed_at = tx.wall();
    relationship.save(tx);
    Ok(())
}

/// The first chain keys of both logs in the new generation.
struct NewChains {
    mine: StoredKey,
    theirs: StoredKey,
}

/// Derives the keys of the new generation. They are stored beside the old ones until a session has
/// confirmed them.
fn install_generation(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    generation: u32,
    (my_route, their_route): (RouteId, RouteId),
    for_inviter: SecretKey,
    for_scanner: SecretKey,
    transcript: &[u8],
) -> StoreResult<NewChains> {
    incarnation::store_first_routes(tx, relationship)?;
    let next = RelationshipSecret::next(
        &relationship.rekey_key.key(),
        for_inviter,
        for_scanner,
        transcript,
    );
    let keys = next.into_key_schedule();
    let role = relationship.side.role();

    // Both sides use the previous generation by now. A session can outlive many rotations, so older
    // keys are dropped here too.
    incarnation::delete_old_routes(tx, relationship, relationship.hello_generation)?;
    relationship
        .key_sets
        .retain(|set| set.generation >= relationship.hello_generation);
    relationship.key_sets.push(KeySet {
        generation,
        my_route,
        their_route,
        psk: StoredKey::from_key(&keys.session_psk),
    });

    relationship.rekey_key = StoredKey::from_key(&keys.rekey_key);
    relationship.former_forward_key = relationship
        .forward_key
        .replace(StoredKey::from_key(&keys.forward_key));
    relationship.change_hint_key(tx, StoredKey::from_key(&keys.hint_key));
    tx.put(&Key::route(my_route), &PeerRef(relationship.id));

    Ok(NewChains {
        mine: StoredKey::from_bytes(&keys.chain_of(role).to_bytes()),
        theirs: StoredKey::from_bytes(&keys.chain_of(role.other()).to_bytes()),
    })
}

/// Drops older keys once the peer has sealed a message under this generation. Answering a hello is
/// not proof enough: a peer answers two generations, and may not have switched to the newer one.
pub(crate) fn drop_older_generations(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    generation: u32,
) -> StoreResult<()> {
    if relationship
        .key_sets
        .iter()
        .all(|set| set.generation >= generation)
    {
        return Ok(());
    }

    incarnation::delete_old_routes(tx, relationship, generation)?;
    relationship
        .key_sets
        .retain(|set| set.generation >= generation);
    relationship.hello_generation = relationship.hello_generation.max(generation);
    relationship.former_forward_key = None;
    relationship.delete_former_hint_key(tx);
    relationship.save(tx);
    Ok(())
}

/// Rotates the field keys of each active grant of ours to this peer that delivers updates. The
/// fresh random keys are sent in one entry per grant.
pub(crate) fn rotate_field_keys(tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
    for mut grant in Grant::load_open_with(tx, relationship.id)? {
        let is_following = grant.mode.delivers_updates() && grant.is_lending(tx.wall());
        if !is_following {
            continue;
        }
        rotate_keys(tx, relationship, &mut grant)?;
        grant.save(tx);
    }
    Ok(())
}

impl EntryHandler for body::Rekey {
    type Row = ();
    const LINES: LogMessages = &[("log-rekey", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn after_end(&self) -> AfterEnd {
        // A rotation in progress must finish, or later revocations could not be decrypted. No new
        // one starts.
        if matches!(self.step, RekeyStep::Start { .. }) {
            AfterEnd::Ignored
        } else {
            Self::AFTER_END
        }
    }

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let progress = handle_step(tx, peer, entry.body())?;
        // The peer may send hints under the new keys as soon as it has our answer.
        tx.note(Note::Rekeyed(peer.id));
        if progress == Progress::Complete && peer.state == PeerState::Paired {
            rotate_field_keys(tx, peer)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        dispatch::kinds::{self, Body},
        engine::fixtures::Ours,
        model::time::Timestamp,
    };

    /// Recomputes the keys from both sides' secrets and entries, following
    /// `docs/protocol/key-changes.md` §7.1.
    #[test]
    fn the_next_keys_come_of_both_secrets_and_of_all_that_was_said() {
        let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        let peer = &mut peers[0];
        let id = peer.ours;
        let start = peer.step(|tx, mut relationship| {
            relationship.rekeyed_at = Timestamp::from_millis(0);
            start_if_due(tx, &mut relationship).unwrap();
            log::load_own(tx, &relationship).unwrap().next_sequence - 1
        });
        peer.says_entry(&mut ours, start);

        let finish = peer.step(|tx, relationship| {
            let (_, finish) =
                kinds::load_body(tx, &relationship, relationship.my_first_log, start + 1)
                    .unwrap()
                    .unwrap();
            finish
        });
        let Body::Rekey(body::Rekey {
            step: RekeyStep::Finish { ciphertext },
            ..
        }) = &finish
        else {
            panic!("the inviter's last word: {finish:?}")
        };

        let keys = ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            let Some(RekeyState {
                transcript: said,
                stage:
                    RekeyStage::Replied {
                        secret,
                        for_inviter,
                        ..
                    },
                ..
            }) = &relationship.rekey
            else {
                panic!("it replied")
            };

            let for_scanner = decapsulate(secret, ciphertext).unwrap();
            let said = [said.as_slice(), &finish.encode()].concat();
            RelationshipSecret::next(
                &relationship.rekey_key.key(),
                for_inviter.key(),
                for_scanner,
                &said,
            )
            .into_key_schedule()
        });
        peer.says_entry(&mut ours, start + 1);
        let changed = ours.sees(|tx| Relationship::load(tx, id).unwrap());
        assert_eq!(changed.hello_generation, 1);
        assert!(changed.forward_key == Some(StoredKey::from_key(&keys.forward_key)));
        assert!(changed.hello_keys().psk == StoredKey::from_key(&keys.session_psk));
    }
}
