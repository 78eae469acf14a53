//! Attacks on an honest node by a peer with real keys, one kind at a time in random runs.
//!
//! Nothing more is expected of the attacker. All invariants still hold for its victim, and each
//! attack adds checks of its own.

mod stale_and_forged;

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::{
        id::{AskId, GrantId},
        limits::{LEASE_MAX, OPEN_ASKS_MAX},
        purpose::Purpose,
        time::Timestamp,
    },
    sharing::grant::{Ended, Grant},
    step::{
        command::{Direction, Mode, PeerState},
        effect::Channel,
    },
    wire::{
        body::{Asked, Purged, Read, Revoked, UseLine, Used},
        header::{Header, LogHead},
    },
};

use crate::{
    malicious_peer::{MaliciousPeer, Reaction},
    network::NodeId,
    rng::TestRng,
    world::World,
};

/// What can be done to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerAttack {
    /// The same sealed message again, and a message of another session.
    Replay,
    /// Two histories under one number.
    Fork,
    /// A home that is older than what it said.
    RollBack,
    /// Grants of other relationships, named in this one.
    MixAndMatch,
    /// An old head with a longer validity.
    ExpiredLease,
    /// Heads that do not match the log.
    FalseHeads,
    /// More asks and entries than anybody reads.
    Flood,
    /// Live reads of what was taken back, and more than an hour allows.
    LateReads,
    /// Purges of what is still lent.
    FalsePurges,
    /// Invented epochs and versions of what it lends.
    FalseEpochs,
    /// A restore that brings back what was revoked from it.
    OldHome,
    /// Junk on the pairing channel.
    JunkPairings,
}

impl PeerAttack {
    const ALL: [Self; 12] = [
        Self::Replay,
        Self::Fork,
        Self::RollBack,
        Self::MixAndMatch,
        Self::ExpiredLease,
        Self::FalseHeads,
        Self::Flood,
        Self::LateReads,
        Self::FalsePurges,
        Self::FalseEpochs,
        Self::OldHome,
        Self::JunkPairings,
    ];

    /// Draws a random attack.
    pub fn draw(rng: &mut TestRng) -> Self {
        *rng.pick(&Self::ALL).expect("there are some")
    }

    /// Its name in the summary.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Replay => "evil peer: replay",
            Self::Fork => "evil peer: fork",
            Self::RollBack => "evil peer: roll back",
            Self::MixAndMatch => "evil peer: mix and match",
            Self::ExpiredLease => "evil peer: expired lease",
            Self::FalseHeads => "evil peer: false heads",
            Self::Flood => "evil peer: flood",
            Self::LateReads => "evil peer: late reads",
            Self::FalsePurges => "evil peer: false purges",
            Self::FalseEpochs => "evil peer: false epochs",
            Self::OldHome => "evil peer: old home",
            Self::JunkPairings => "evil peer: junk pairings",
        }
    }

    /// Runs the attack if the two have met and the victim is reachable. Returns whether it ran.
    ///
    /// # Panics
    /// If the victim falls for it.
    pub fn try_run(
        self,
        world: &mut World,
        rng: &mut TestRng,
        evil: NodeId,
        victim: NodeId,
    ) -> bool {
        if !are_paired(world, evil, victim) {
            return false;
        }

        world.note_fault("node that turns evil");
        let words = format!(
            "* {} turns evil against {}: {}",
            world.name(evil),
            world.name(victim),
            self.name()
        );
        world.trace.log(world.now_us, || words);
        let Some(mut peer) = MaliciousPeer::try_take_over(world, evil, victim) else {
            return true;
        };

        match self {
            Self::Replay => replay(world, &mut peer),
            Self::Fork => fork(world, &mut peer, rng),
            Self::RollBack => roll_back(world, &mut peer, rng),
            Self::MixAndMatch => mix_and_match(world, &mut peer),
            Self::ExpiredLease => expired_lease(world, &mut peer),
            Self::FalseHeads => false_heads(world, &mut peer, rng),
            Self::Flood => flood(world, &mut peer, rng),
            Self::LateReads => stale_and_forged::late_reads(world, &mut peer),
            Self::FalsePurges => stale_and_forged::false_purges(world, &mut peer),
            Self::FalseEpochs => stale_and_forged::false_epochs(world, &mut peer),
            Self::OldHome => stale_and_forged::old_home(world, &mut peer),
            Self::JunkPairings => stale_and_forged::junk_pairings(world, &peer, rng),
        }

        world.note_fault(self.name());
        true
    }
}

fn are_paired(world: &World, one: NodeId, other: NodeId) -> bool {
    let paired = |node, other| {
        world
            .known_peer(node, other)
            .filter(|known| known.state == PeerState::Paired)
    };
    let [one_has, other_has] =
        [paired(one, other), paired(other, one)].map(|known| known.map(|known| known.tag));
    one_has.is_some() && one_has == other_has && world.is_running(one) && world.is_running(other)
}

/// All grants of a node with others than one peer.
fn foreign(world: &World, node: NodeId, not_with: NodeId) -> Vec<Grant> {
    let Some(relationship) = world.relationship_with(node, not_with) else {
        return Vec::new();
    };
    let both =
        [Direction::Given, Direction::Held].map(|direction| world.stored_grants(node, direction));
    both.into_iter()
        .flatten()
        .filter(|grant| grant.relationship != relationship)
        .collect()
}

/// The victim's grants of which an answer carries data.
fn handed_over(world: &World, peer: &MaliciousPeer, met: &Reaction) -> Vec<GrantId> {
    let Reaction::Answer(answer) = met else {
        return Vec::new();
    };

    let carrying = answer
        .entries
        .iter()
        .filter(|entry| !entry.payload.is_empty());
    let numbers = carrying.filter_map(|entry| Header::from_bytes(&entry.header));
    numbers
        .filter_map(|header| world.grant_carried(peer.victim, peer.node, header.sequence))
        .collect()
}

fn ask(rng: &mut TestRng) -> Body {
    let mut id = [0; 16];
    id[..8].copy_from_slice(&rng.below(u64::MAX).to_le_bytes());
    Body::Asked(Asked {
        ask: AskId::from_bytes(id),
        required: vec!["contact/me/city".parse().expect("a selector")],
        optional: Vec::new(),
        purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
        reason: String::new(),
        benefit: String::new(),
        until: None,
        mode: Mode::Follow,
    })
}

fn replay(world: &mut World, peer: &mut MaliciousPeer) {
    let message = peer.message(world, Vec::new());
    let request = peer.sealed(&message);
    let first = peer.send_bytes(world, request.clone());
    let told = world.height_of(peer.victim, peer.node);
    for _ in 0..3 {
        let again = peer.send_bytes(world, request.clone());
        assert!(
            first.is_none() || !is_sealed(again.as_deref()),
            "a message was taken twice"
        );
    }
    assert!(
        world.height_of(peer.victim, peer.node) >= told,
        "I4: a replay took a head back"
    );
}

fn is_sealed(answer: Option<&[u8]>) -> bool {
    use allod_protocol::{model::codec::Coded, wire::session::SessionAnswer};
    answer.is_some_and(|bytes| {
        matches!(
            SessionAnswer::decode(bytes),
            Ok(SessionAnswer::Sealed { .. })
        )
    })
}

fn fork(world: &mut World, peer: &mut MaliciousPeer, rng: &mut TestRng) {
    let before = world.nodes[peer.node.0].disk.clone();
    let one = ask(rng);
    let other = ask(rng);
    peer.append_and_send(world, &one, None);
    let arrived = world.height_of(peer.victim, peer.node);
    let boot = world.nodes[peer.victim.0].boot;
    world.nodes[peer.node.0].disk = before;
    let heard = peer.append_and_send(world, &other, None);
    let same_run = world.is_running(peer.victim) && world.nodes[peer.victim.0].boot == boot;

    // A victim that received both histories freezes. One that was down for either did not receive
    // both.
    if same_run && arrived.0 > peer.written(world) && heard != Reaction::Unknown {
        let frozen = world
            .known_peer(peer.victim, peer.node)
            .is_none_or(|known| known.state != PeerState::Paired);
        assert!(
            frozen,
            "{} took in two histories of {}",
            world.name(peer.victim),
            world.name(peer.node)
        );
    }
}

fn roll_back(world: &mut World, peer: &mut MaliciousPeer, rng: &mut TestRng) {
    let before = world.nodes[peer.node.0].disk.clone();
    for _ in 0..rng.between(1, 4) {
        let one = ask(rng);
        peer.append_and_send(world, &one, None);
    }

    let told = world.height_of(peer.victim, peer.node);
    world.nodes[peer.node.0].disk = before;
    let message = peer.message(world, Vec::new());
    peer.send_sync(world, &message);
    assert!(
        world.height_of(peer.victim, peer.node) >= told,
        "I4: an older home took a head back"
    );
}

fn mix_and_match(world: &mut World, peer: &mut MaliciousPeer) {
    let rows = foreign(world, peer.victim, peer.node);
    let now = world.wall_clock(peer.victim);
    let ids: Vec<GrantId> = rows.iter().map(|grant| grant.id).take(4).collect();
    for grant in ids {
        let purpose = Purpose::parse("DeliveryOfGoods").expect("a known purpose");
        let line = UseLine {
            grant,
            selector: 0,
            purpose,
            count: 1_000,
            from: now,
            to: now,
        };

        for body in [
            Body::Purged(Purged::Selectors {
                grant,
                selectors: vec![0],
            }),
            Body::Used(Used { lines: vec![line] }),
            Body::Read(Read {
                grant,
                selector: 0,
                record: None,
                nonce: [7; 16],
            }),
            Body::Revoked(Revoked {
                grant,
                selectors: vec![0],
            }),
        ] {
            let before = world
                .stored_grants(peer.victim, Direction::Given)
                .into_iter()
                .find(|row| row.id == grant);
            let met = peer.append_and_send(world, &body, None);

            // What waited for it under its own grants may come now.
            let mut foreign = handed_over(world, peer, &met);
            foreign.retain(|under| rows.iter().any(|row| row.id == *under));
            assert!(
                foreign.is_empty(),
                "I3: {} was handed something under {foreign:?}",
                world.name(peer.node)
            );

            let after = world
                .stored_grants(peer.victim, Direction::Given)
                .into_iter()
                .find(|row| row.id == grant);
            if let (Some(before), Some(after)) = (before, after) {
                assert!(
                    after.uses < before.uses + 1_000,
                    "I3: uses of {grant} were counted for another"
                );
                let kept =
                    before.ended.is_some() || !matches!(after.ended, Some(Ended::Revoked { .. }));
                assert!(kept, "I3: {grant} was ended by another");
            }
        }
    }
}

fn expired_lease(world: &mut World, peer: &mut MaliciousPeer) {
    let head = peer.head(world);
    let told = world.height_of(peer.victim, peer.node);
    let old = Timestamp::from_millis(head.at.as_millis().saturating_sub(86_400_000));
    for until in [head.at.after(LEASE_MAX), Timestamp::NEVER] {
        let mut message = peer.message(world, Vec::new());
        message.heads = vec![peer.sign_head(
            world,
            LogHead {
                at: old,
                until,
                ..head
            },
        )];
        peer.send_sync(world, &message);
    }
    assert!(
        world.height_of(peer.victim, peer.node) >= told,
        "I4: an old head came back"
    );
}

fn false_heads(world: &mut World, peer: &mut MaliciousPeer, rng: &mut TestRng) {
    let head = peer.head(world);
    let told = world.height_of(peer.victim, peer.node);
    let lie = match rng.below(4) {
        0 => LogHead {
            sequence: head.sequence + rng.between(1, 1_000_000),
            hash: [9; 32],
            ..head
        },
        1 => LogHead {
            at: head.at.after(Duration::from_secs(30 * 86_400)),
            until: Timestamp::NEVER,
            ..head
        },
        2 => LogHead {
            hash: [9; 32],
            ..head
        },
        _ => LogHead {
            sequence: head.sequence.saturating_sub(1),
            hash: [9; 32],
            ..head
        },
    };
    let mut message = peer.message(world, Vec::new());

    message.heads = vec![peer.sign_head(
        world,
        LogHead {
            until: Timestamp::NEVER,
            ..lie
        },
    )];
    if rng.below(3) == 0 {
        message.have[0].sequence += rng.between(1, 1_000_000);
    }

    peer.send_sync(world, &message);
    let now = world.height_of(peer.victim, peer.node);
    assert!(
        now >= told && now.0 <= told.0.max(peer.written(world) + 1),
        "I4: a head that never stood was believed"
    );
}

fn flood(world: &mut World, peer: &mut MaliciousPeer, rng: &mut TestRng) {
    let first = peer.written(world) + 1;
    for _ in 0..rng.between(40, 90) {
        let one = if rng.below(4) == 0 {
            Body::Unknown {
                kind: 999,
                bytes: vec![1; 200],
            }
        } else {
            ask(rng)
        };
        peer.append_entry(world, &one, None);
    }

    let entries = peer.entries(world, first..=peer.written(world));
    let message = peer.message(world, entries);
    peer.send_sync(world, &message);
    for _ in 0..20 {
        let junk: Vec<u8> = (0..rng.between(1, 4_000))
            .map(|_| u8::try_from(rng.below(256)).expect("a byte"))
            .collect();
        world.inject(peer.victim, Channel::Session, junk);
    }

    world.run_for(Duration::from_secs(1));
    if world.is_running(peer.victim) {
        let open = world.open_asks(peer.victim, peer.node);
        assert!(
            open <= OPEN_ASKS_MAX,
            "{} keeps {open} open asks of one peer",
            world.name(peer.victim)
        );
    }
}
