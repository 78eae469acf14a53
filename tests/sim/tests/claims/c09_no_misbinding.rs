//! C9: pairing binds both sides' keys and roles.
//!
//! `allod-crypto` tests what each handshake message refuses (`pairing::handshake`). This tests what
//! two nodes end up with, and what two people see when a man in the middle has photographed the
//! code.

use std::collections::BTreeSet;

use allod_crypto::{
    BundleSecrets, Invitation, Paired,
    pairing::{Inviter, Scanner},
};
use allod_protocol::{peer::relationship::Relationship, step::tx::Tx};
use allod_sim::{World, network::NodeId, rng::TestRng};

fn known(world: &mut World, node: NodeId, peer: &str) -> Relationship {
    let now_us = world.now_us;
    let node = &mut world.nodes[node.0];
    let vault = node.vault();
    let now = node.now(now_us);
    let mut rng = node.rng.clone();
    let tx = Tx::new(&node.disk, &vault, &mut rng, now);
    Relationship::resolve(&tx, peer).unwrap()
}

#[test]
fn both_sides_hold_each_others_keys_ids_and_opposite_roles() {
    let mut world = World::seeded(9_000);
    let (alice, shop) = world.paired("alice", "shop");
    let ours = known(&mut world, alice, "shop");
    let theirs = known(&mut world, shop, "alice");
    assert_eq!(ours.tag, theirs.tag);
    assert_eq!(ours.side.role(), theirs.side.role().other());

    for (one, other) in [(&ours, &theirs), (&theirs, &ours)] {
        assert_eq!(one.their_key(), other.my_key());
        assert_eq!(one.their_static_key, other.agreement_identity().public());
        assert_eq!(
            (one.my_first_log, one.their_first_log),
            (other.their_first_log, other.my_first_log)
        );
        let mine = one.hello_keys();
        let their = other.hello_keys();
        assert_eq!(
            (mine.my_route, mine.their_route),
            (their.their_route, their.my_route)
        );
    }
}

/// A handshake between two sides that read the same code.
fn handshake(
    invitation: &Invitation,
    inviter: BundleSecrets,
    rng: &mut TestRng,
) -> (Paired, Paired) {
    let scanner = BundleSecrets::generate(rng);
    let inviter = Inviter::begin(invitation, inviter, rng).unwrap();
    let (scanner, first) = Scanner::start(invitation, scanner, rng).unwrap();
    let (inviter, second) = inviter.on_first(&first).unwrap();
    let (scanner, third) = scanner.on_second(&second, rng).unwrap();
    let (inviter, fourth) = inviter.on_third(&third, rng).unwrap();
    let (scanned, fifth) = scanner.on_fourth(&fourth, rng).unwrap();
    (inviter.on_fifth(&fifth).unwrap(), scanned)
}

fn invitation(rng: &mut TestRng) -> (Invitation, BundleSecrets) {
    let secrets = BundleSecrets::generate(rng);
    let address =
        allod_protocol::model::address::parse_multiaddr("/ip4/192.0.2.1/tcp/4433").unwrap();
    (
        Invitation::new(secrets.bundle().hash(), vec![address], 1_800_000_000, rng).unwrap(),
        secrets,
    )
}

#[test]
fn somebody_in_the_middle_shows_the_two_people_different_words() {
    let mut rng = TestRng::stream(9_100, "in the middle");
    let mut shown = BTreeSet::new();
    for _ in 0..100 {
        let (real, secrets) = invitation(&mut rng);
        let (false_one, false_secrets) = invitation(&mut rng);
        // Towards the inviter the thief scans; towards the other person it invites.
        let (inviter, thief) = handshake(&real, secrets, &mut rng);
        let (thief_too, scanner) = handshake(&false_one, false_secrets, &mut rng);
        assert_eq!(
            (inviter.sas.words(), scanner.sas.words()),
            (thief.sas.words(), thief_too.sas.words())
        );
        assert_ne!(inviter.sas.words(), scanner.sas.words());
        assert_ne!(
            inviter.sas.emoji().map(|emoji| emoji.symbol),
            scanner.sas.emoji().map(|emoji| emoji.symbol)
        );
        assert_ne!(inviter.transcript, scanner.transcript);
        shown.extend([inviter.sas.words(), scanner.sas.words()]);
    }
    assert_eq!(shown.len(), 200);
}

#[test]
fn a_code_whose_bundle_is_another_ones_pairs_with_nobody() {
    let mut rng = TestRng::stream(9_200, "another bundle");
    let (real, secrets) = invitation(&mut rng);
    let (_, other_secrets) = invitation(&mut rng);
    assert!(Inviter::begin(&real, other_secrets, &mut rng).is_err());

    // Nor with an answer that was changed on the way.
    let (scanner, first) =
        Scanner::start(&real, BundleSecrets::generate(&mut rng), &mut rng).unwrap();
    let inviter = Inviter::begin(&real, secrets, &mut rng).unwrap();
    let (_, mut second) = inviter.on_first(&first).unwrap();
    let last = second.len() - 1;
    second[last] ^= 1;
    assert!(scanner.on_second(&second, &mut rng).is_err());
}
