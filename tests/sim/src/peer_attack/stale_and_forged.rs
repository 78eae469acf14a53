//! Attacks with entries after a grant's end, invented epochs, an old home, and junk on the pairing
//! channel.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::{
        codec::Coded,
        id::GrantId,
        limits::{EPOCH_MAX, READS_PER_HOUR},
        path::Selector,
    },
    sharing::grant::Grant,
    step::{
        command,
        command::{Direction, Mode},
        effect::Channel,
    },
    wire::{
        body::{CellRef, Cells, KeysChanged, KeysPayload, Purged, Read},
        pair::PairRequest,
        session::SyncMessage,
    },
};

use super::handed_over;
use crate::{
    malicious_peer::MaliciousPeer,
    rng::TestRng,
    world::{CommandResult, World},
};

/// What a victim lends to an evil peer, or holds of it.
fn between(world: &World, peer: &MaliciousPeer, direction: Direction) -> Vec<Grant> {
    let with = world.relationship_with(peer.victim, peer.node);
    let mut grants = world.stored_grants(peer.victim, direction);
    grants.retain(|grant| Some(grant.relationship) == with);
    grants
}

/// What a victim lent to an evil peer, and lends no more.
fn over(world: &World, peer: &MaliciousPeer) -> Vec<GrantId> {
    let given = between(world, peer, Direction::Given).into_iter();
    given
        .filter(|grant| grant.ended.is_some())
        .map(|grant| grant.id)
        .collect()
}

pub(super) fn late_reads(world: &mut World, peer: &mut MaliciousPeer) {
    let over = over(world, peer);
    let mut wanted: Vec<GrantId> = over.iter().copied().take(8).collect();
    let live = |grant: &Grant| grant.mode == Mode::Reference && grant.ended.is_none();
    if let Some(live) = between(world, peer, Direction::Given)
        .into_iter()
        .find(live)
    {
        wanted.extend((0..READS_PER_HOUR + 4).map(|_| live.id));
    }

    let first = peer.written(world) + 1;
    for (number, grant) in (0..).zip(wanted) {
        peer.append_entry(
            world,
            &Body::Read(Read {
                grant,
                selector: 0,
                record: None,
                nonce: [number; 16],
            }),
            None,
        );
    }

    let entries = peer.entries(world, first..=peer.written(world));
    let message = peer.message(world, entries);
    let met = peer.send_sync(world, &message);
    let mut late = handed_over(world, peer, &met);
    late.retain(|under| over.contains(under));
    assert!(
        late.is_empty(),
        "I1: {} reads on under {late:?}, which is over",
        world.name(peer.node)
    );

    for grant in between(world, peer, Direction::Given) {
        let served = grant.reads.served;
        assert!(
            served <= grant.reads_per_hour,
            "{} read {} {served} times an hour",
            world.name(peer.node),
            grant.id
        );
    }
}

pub(super) fn false_purges(world: &mut World, peer: &mut MaliciousPeer) {
    let given = between(world, peer, Direction::Given).into_iter();
    for before in given.filter(|grant| grant.ended.is_none()).take(3) {
        let selectors = (0..).take(before.selectors.len()).collect();
        peer.append_and_send(
            world,
            &Body::Purged(Purged::Selectors {
                grant: before.id,
                selectors,
            }),
            None,
        );

        let after = between(world, peer, Direction::Given)
            .into_iter()
            .find(|grant| grant.id == before.id);

        // A purge may follow another copy's revocation, so it ends the grant. Values must never go
        // on beside it.
        let is_lent = after.is_some_and(|after| after.ended.is_none() && after.purged_at.is_some());
        assert!(
            !is_lent,
            "{} dropped {}, and it goes on",
            world.name(peer.node),
            before.id
        );
    }
}

pub(super) fn false_epochs(world: &mut World, peer: &mut MaliciousPeer) {
    let keys = KeysPayload {
        keys: vec![[7; 32]],
    }
    .encode();
    let held = between(world, peer, Direction::Held).into_iter();
    for grant in held.filter(|grant| grant.ended.is_none()).take(2) {
        for epoch in [EPOCH_MAX.min(grant.selectors[0].epoch + 1), EPOCH_MAX, 0] {
            let body = Body::Keys(KeysChanged {
                grant: grant.id,
                keys: vec![(0, epoch)],
            });
            peer.append_and_send(world, &body, Some(&keys));
        }

        let gone = CellRef {
            selector: 0,
            record: None,
            epoch: 0,
            version: u64::MAX,
            gone: true,
        };
        peer.append_and_send(
            world,
            &Body::Cells(Cells {
                grant: grant.id,
                cells: vec![gone],
            }),
            None,
        );
    }

    // Whatever the victim still holds of it must be readable.
    let Some(petname) = world.petname(peer.victim, peer.node) else {
        return;
    };

    for lent in between(world, peer, Direction::Held)
        .into_iter()
        .flat_map(|grant| grant.selectors)
    {
        if let Selector::Field(path) = lent.selector {
            world.peek_named(peer.victim, &petname, &path.to_string());
        }
    }
}

pub(super) fn old_home(world: &mut World, peer: &mut MaliciousPeer) {
    let over = over(world, peer);
    peer.undo_revocations(world);
    world.break_link(peer.link());
    let Some(mut back) = MaliciousPeer::take_over_restored(world, peer.node, peer.victim) else {
        return;
    };

    let entries = back.entries(world, 1..=back.written(world));
    let said = SyncMessage {
        have: Vec::new(),
        ..back.message(world, entries)
    };
    let met = back.send_sync(world, &said);
    let mut again = handed_over(world, &back, &met);
    again.retain(|under| over.contains(under));
    assert!(
        again.is_empty(),
        "I2: {} was handed {again:?} again, which was over",
        world.name(back.node)
    );
}

/// Checks that junk creates no peer, and leaves an open invitation usable.
pub(super) fn junk_pairings(world: &mut World, peer: &MaliciousPeer, rng: &mut TestRng) {
    let victim = peer.victim;
    let known = world.known_peers(victim).len();
    let invited = world.command(victim, command::Invite::new(Duration::from_secs(600)));
    for _ in 0..12 {
        let junk = |rng: &mut TestRng, most| -> Vec<u8> {
            (0..rng.between(1, most))
                .map(|_| u8::try_from(rng.below(256)).expect("a byte"))
                .collect()
        };
        let noise = junk(rng, 1_500);
        let profile = junk(rng, 300);
        let attempt = [u8::try_from(rng.below(256)).expect("a byte"); 16];
        let request = match rng.below(6) {
            0 => PairRequest::First {
                name: attempt,
                noise,
            }
            .encode(),
            1 => PairRequest::Third { attempt, noise }.encode(),
            2 => PairRequest::Fifth {
                attempt,
                noise,
                profile,
            }
            .encode(),
            3 => PairRequest::Declined { attempt }.encode(),
            4 => PairRequest::Opening(noise).encode(),
            _ => noise,
        };
        world.inject(victim, Channel::Pair, request);
    }

    world.run_for(Duration::from_secs(1));
    let name = world.name(victim).to_owned();
    assert!(
        world.known_peers(victim).len() <= known,
        "{name} knows somebody by junk"
    );

    let CommandResult::Answer(Ok(((id, _, _), _))) = invited else {
        return;
    };

    if let CommandResult::Answer(Ok((all, _))) =
        world.command(victim, command::CancelInvitations {})
    {
        let state = all
            .iter()
            .find(|invitation| invitation.id == id)
            .map(|invitation| invitation.state);
        assert_eq!(
            state,
            Some("cancelled"),
            "the invitation of {name} was not open any more"
        );
    }
}
