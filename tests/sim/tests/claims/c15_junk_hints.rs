//! C15: a flood of 100,000 junk hints leaves memory bounded and an honest hint delivered.

use std::time::Duration;

use allod_crypto::Role;
use allod_protocol::{
    model::time::Timestamp,
    peer::relationship::Relationship,
    step::{effect::Effect, event::Event, tx::Tx},
    wire::hint::{self, HINT_BYTES},
};
use allod_sim::{World, network::NodeId, rng::TestRng};
use rand_core::Rng;

use super::counting_allocator::memory_of;

const JUNK: usize = 100_000;
/// What may be left after all of it: the tables of hints are capped at a few thousand small
/// entries. Bytes.
const LEFT_MAX_BYTES: isize = 512 * 1024;

/// What one hint leads to: effects, and rows written.
fn hear(world: &mut World, node: NodeId, bytes: Vec<u8>) -> (Vec<Effect>, usize) {
    let now_us = world.now_us;
    let node = &mut world.nodes[node.0];
    let now = node.now(now_us);
    let engine = node.engine.as_mut().expect("it runs");
    let step = engine
        .handle(
            Event::Hint { topic: 3, bytes },
            now,
            &mut node.rng,
            &node.disk,
        )
        .expect("no fault");
    (step.effects, step.writes.len())
}

#[test]
fn junk_costs_no_memory_causes_nothing_and_an_honest_hint_is_heard() {
    let mut world = World::seeded(15_000);
    let (alice, shop) = world.paired("alice", "shop");
    world.stop(shop);
    world.run_for(Duration::from_secs(400));
    let now_us = world.now_us;
    let node = &mut world.nodes[alice.0];
    let vault = node.vault();
    let now = node.now(now_us);
    let mut rng = node.rng.clone();
    let relationship =
        Relationship::resolve(&Tx::new(&node.disk, &vault, &mut rng, now), "shop").unwrap();

    // Alice invited, the shop hints: not from the inviter.
    let key = relationship.hint_key();
    let mut chance = TestRng::stream(15_001, "junk");
    let junk: Vec<Vec<u8>> = (0..JUNK)
        .map(|number| {
            let mut bytes = match number % 4 {
                0 => vec![0; usize::try_from(chance.below(1_024)).unwrap()],
                1 => vec![0; HINT_BYTES],
                // Well-formed but for the tag.
                2 => {
                    return hint::encode(
                        &allod_crypto::SecretKey::random(&mut chance),
                        Role::Scanner,
                        now.wall,
                    );
                }
                // The right tag, with a proof that is made up.
                _ => {
                    let mut forged = hint::encode(&key, Role::Scanner, now.wall);
                    chance.fill_bytes(&mut forged[26..42]);
                    return forged;
                }
            };
            chance.fill_bytes(&mut bytes);
            bytes
        })
        .collect();

    let ((), peak, left) = memory_of(|| {
        for bytes in &junk {
            let (effects, writes) = hear(&mut world, alice, bytes.clone());
            assert!(effects.is_empty() && writes == 0, "{effects:?}");
        }
    });
    println!("{JUNK} junk hints: {peak} bytes at most, {left} left");
    assert!(
        left <= LEFT_MAX_BYTES && peak <= 4 * LEFT_MAX_BYTES,
        "{peak} {left}"
    );

    // Written five minutes ago, and one that says that it will be good for longer than hints are.
    for at_ms in [
        now.wall.as_millis() - 300_000,
        now.wall.as_millis() + 300_001,
    ] {
        let (effects, _) = hear(
            &mut world,
            alice,
            hint::encode(&key, Role::Scanner, Timestamp::from_millis(at_ms)),
        );
        assert!(effects.is_empty(), "{effects:?}");
    }

    let honest = hint::encode(&key, Role::Scanner, now.wall);
    let (effects, _) = hear(&mut world, alice, honest.clone());
    assert!(
        effects
            .iter()
            .any(|effect| matches!(effect, Effect::Dial { .. })),
        "{effects:?}"
    );

    // The same relationship hints again and again: one sync a minute, whatever the number.
    let ((), _, left) = memory_of(|| {
        for later in (1..=10_000).map(Duration::from_millis) {
            let (effects, _) = hear(
                &mut world,
                alice,
                hint::encode(&key, Role::Scanner, now.wall.after(later)),
            );
            assert!(effects.is_empty(), "{effects:?}");
        }
    });
    assert!(left <= LEFT_MAX_BYTES, "{left}");
}
