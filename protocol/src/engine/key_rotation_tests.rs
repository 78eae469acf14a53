//! Tests of key rotations that are interrupted by broken links or started incorrectly.

use std::collections::BTreeSet;

use allod_crypto::{Role, SecretKey};

use super::hostile_peer_tests::{CITY, begins_a_change, lends, sets};
use crate::{
    dispatch::kinds::Body,
    engine::fixtures::{Ours, Peer},
    model::{
        id::RouteId,
        limits::{HINT_EVERY, REKEY_EVERY, REKEYS_AHEAD_MAX},
        purpose::Purpose,
    },
    peer::{
        case::Case,
        log,
        relationship::{Relationship, Side},
    },
    sharing::grant::Grant,
    step::{
        command::{self, Command, Lending, Mode, NodeKind, PeerState, Ticket},
        effect::Effect,
        event::Event,
        table::{Key, Table},
    },
    wire::{
        body::{Profile, Rekey, RekeyStep},
        hint,
        session::SessionRequest,
    },
};

fn one(side: Side) -> (Ours, Peer) {
    let (mut ours, mut peers) = Ours::with(side, &["one"], PeerState::Paired);
    let mut peer = peers.remove(0);
    let addresses = vec!["/ip4/192.0.2.7/tcp/4001".to_owned()];
    let profile = Profile {
        name: "one".to_owned(),
        kind: NodeKind::Person,
        addresses,
        hint_topic: 0,
    };
    peer.claims(&mut ours, &Body::Profile(profile), None)
        .unwrap();
    (ours, peer)
}

#[test]
fn the_old_keys_are_good_until_the_other_side_was_heard_under_the_new_ones() {
    let (mut ours, mut peer) = one(Side::Scanner);
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);

    // Our last step of the rotation never arrives, and neither do our messages under the new keys.
    let finish = peer.entries(start + 1..=start + 1);
    peer.tells(&mut ours, finish).unwrap();
    ours.loses(&peer);
    let (link, outbound_id, hello) = ours.calls();
    assert!(matches!(hello, SessionRequest::Hello { generation: 1, .. }));

    let welcome = peer.welcomes(&hello);
    ours.takes(Event::Answered {
        outbound_id,
        bytes: welcome,
    });
    ours.takes(Event::LinkDown { link });

    // The peer has moved, so we cannot reach it. It dials us with the keys that it knows to be in
    // use.
    ours.greeted_by(&mut peer);
    assert!(peer.tells(&mut ours, Vec::new()).is_some());
}

/// Whether a hint from the scanner under this key makes us dial.
fn is_heard(ours: &mut Ours, key: &SecretKey) -> bool {
    ours.late += HINT_EVERY;
    let wall = ours.now().wall;
    let bytes = hint::encode(key, Role::Scanner, wall);
    let step = ours.takes(Event::Hint { topic: 0, bytes });
    nobody_answers(ours, step.effects)
}

/// Fails all dials among these effects, and returns whether there were any.
fn nobody_answers(ours: &mut Ours, effects: Vec<Effect>) -> bool {
    let mut called = false;
    for effect in effects {
        if let Effect::Dial { outbound_id, .. } = effect {
            called = true;
            ours.takes(Event::DialFailed { outbound_id });
        }
    }
    called
}

#[test]
fn hints_are_heard_on_both_sides_while_keys_change() {
    let (mut ours, mut peer) = one(Side::Inviter);
    ours.late = REKEY_EVERY;
    ours.takes(Event::Tick);
    // A new session resends everything from the beginning.
    ours.loses(&peer);
    ours.greeted_by(&mut peer);
    let start = peer.tells(&mut ours, Vec::new()).unwrap();
    peer.hears(start);
    let reply =
        peer.step(|tx, relationship| log::load_own(tx, &relationship).unwrap().next_sequence - 1);
    let said = peer.entries(reply..=reply);
    // We have the new keys, and the link breaks before the peer gets them.
    let finish = peer.tells(&mut ours, said).unwrap();
    ours.loses(&peer);
    let key = |peer: &mut Peer| peer.step(|_, relationship| relationship.hint_key());
    let old = key(&mut peer);
    let lending = Lending {
        peer: peer.name().into(),
        selectors: vec!["contact/me/city".parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        until: None,
        mode: Mode::Follow,
        terms: None,
    };
    let ask = command::Ask {
        lending,
        optional: Vec::new(),
        reason: None,
        benefit: None,
        lease: None,
    };
    let effects = ours
        .takes(Event::Command {
            ticket: Ticket(1),
            command: ask.into_any(),
        })
        .effects;
    let hinted = effects.iter().find_map(|effect| match effect {
        Effect::Publish { bytes, .. } => Some(bytes.clone()),
        _ => None,
    });
    assert_eq!(
        hinted,
        Some(hint::encode(&old, Role::Inviter, ours.now().wall)),
        "under the key that the peer has"
    );
    nobody_answers(&mut ours, effects);

    peer.hears(finish);
    let new = key(&mut peer);
    assert_ne!(old.expose(), new.expose());
    for day in 0..2 {
        assert!(
            is_heard(&mut ours, &old),
            "day {day}: the peer hints and has no new key yet"
        );
        assert!(is_heard(&mut ours, &new), "day {day}: the peer has it");
        assert!(
            !is_heard(&mut ours, &SecretKey::from_bytes([1; 32])),
            "day {day}: nobody"
        );

        ours.late += std::time::Duration::from_secs(86_400);
        let step = ours.takes(Event::Tick);
        nobody_answers(&mut ours, step.effects);
    }
    // Once the peer has used the new keys, the old hint key is dropped.
    ours.greeted_by(&mut peer);
    peer.tells(&mut ours, Vec::new()).unwrap();
    let rows = ours.sees(|tx| {
        tx.scan_raw(&Key::table(Table::HintKeys), None, 9)
            .unwrap()
            .len()
    });
    assert_eq!(rows, 1);
}

#[test]
fn each_change_leaves_nothing_of_the_last_ones_keys_and_routes() {
    let (mut ours, mut peer) = one(Side::Scanner);
    let id = peer.ours;
    let mut keys = BTreeSet::new();
    let mut first = None;
    for generation in 0..4 {
        if generation > 0 {
            let start = begins_a_change(&mut peer);
            peer.says_entry(&mut ours, start);
            peer.says_entry(&mut ours, start + 1);
            ours.greeted_by(&mut peer);
            peer.tells(&mut ours, Vec::new()).unwrap();
        }

        let (held, routes, routed) = ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            let [set] = relationship.key_sets.as_slice() else {
                panic!("one set of keys")
            };
            assert_eq!(set.generation, generation);

            let held = [
                set.psk.bytes(),
                relationship.rekey_key.bytes(),
                relationship.hint_key.bytes(),
            ]
            .map(|key| *key);
            let routes = tx.scan_raw(&Key::table(Table::Routes), None, 99).unwrap();
            (
                held,
                routes.into_iter().map(|(key, _)| key).collect::<Vec<_>>(),
                Key::route(set.my_route),
            )
        });
        assert!(
            held.into_iter().all(|key| keys.insert(key)),
            "generation {generation} has a key of another"
        );

        // The first route is kept, so that a restored peer can be recognised.
        let first = first.get_or_insert_with(|| routed.clone());
        assert_eq!(
            BTreeSet::from_iter(routes),
            BTreeSet::from([first.clone(), routed]),
            "generation {generation}"
        );
    }
}

#[test]
fn who_did_not_invite_lends_under_fresh_keys_after_a_change_too() {
    let (mut ours, mut peer) = one(Side::Scanner);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);
    let id = peer.ours;
    let epoch = |ours: &mut Ours| {
        ours.sees(|tx| Grant::find(tx, id, grant).unwrap().unwrap().selectors[0].epoch)
    };
    ours.greeted_by(&mut peer);
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);
    assert_eq!(epoch(&mut ours), 0);
    peer.says_entry(&mut ours, start + 1);
    assert_eq!(epoch(&mut ours), 1);
}

#[test]
fn a_change_that_begins_too_early_with_no_key_is_refused_at_once() {
    let (mut ours, mut peer) = one(Side::Scanner);
    let most = u32::try_from(REKEYS_AHEAD_MAX).unwrap();
    for _ in 0..most {
        let start = begins_a_change(&mut peer);
        peer.says_entry(&mut ours, start);
        peer.says_entry(&mut ours, start + 1);
    }

    let step = RekeyStep::Start {
        public: vec![0xff; 1_216],
        route: RouteId::from_bytes([1; 16]),
    };
    let start = Body::Rekey(Rekey {
        generation: most + 1,
        step,
    });
    assert!(
        peer.claims(&mut ours, &start, None).is_none(),
        "kept, it would fail when its time comes"
    );
}
