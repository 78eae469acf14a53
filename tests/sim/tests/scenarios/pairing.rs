//! Tests of pairing with used and expired invitations, interruptions, and competing scanners.

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{
        address::{parse_multiaddr, to_multiaddr},
        codec::Coded,
        id::InvitationId,
        limits::{ACCEPT_WITHIN, INVITATION_LIFETIME_MAX, INVITATIONS_MAX, PENDING_MAX},
        refusal::{Code, Refusal},
    },
    step::{
        command,
        command::{Command, PairingStage, PeerState, WordsComparison},
        effect::Channel,
    },
    wire::pair::{PairAnswer, PairRequest},
};
use allod_sim::{
    World,
    network::{LinkQuality, NodeId},
    world::{CommandResult, micros},
};

#[test]
fn a_used_invitation_is_refused_and_the_inviter_learns_that_someone_tried() {
    let mut world = World::seeded(70);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let thief = world.person("thief");
    let (id, text) = world.invitation(alice);
    let first = world.accept_invitation(shop, &text);
    assert_eq!(first.stage, PairingStage::Comparing);

    let second = world.accept_invitation(thief, &text);
    assert_eq!(second.stage, PairingStage::Ended);
    assert_eq!(second.ended, Some(Refusal::InvitationUsed {}));
    assert_eq!(world.pairing(alice, id, PairingStage::Open).others_tried, 1);
}

#[test]
fn two_who_are_connected_are_told_so_and_not_connected_twice() {
    let mut world = World::seeded(8_190);
    let alice = world.person("alice");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.settle();
    let (id, text) = world.invitation(alice);
    let again = world.accept_invitation(shop, &text);
    assert_eq!(
        again.ended,
        Some(Refusal::ConnectedAlready {
            peer: "alice".to_owned()
        })
    );

    world.settle();
    assert_eq!(
        world.pairing(alice, id, PairingStage::Open).ended,
        Some(Refusal::BrokenOff {})
    );
    assert_eq!(
        [alice, shop].map(|node| world.known_peers(node).len()),
        [1, 1]
    );

    // Giving a petname says that this is another node at the same address.
    let (_, text) = world.invitation(alice);
    let named = world.try_run(
        shop,
        command::Accept {
            text,
            petname: Some("her sister".to_owned()),
        },
    );
    assert!(matches!(named, Ok(view) if view.stage == PairingStage::Comparing));
}

#[test]
fn a_used_invitation_stays_used_over_a_crash() {
    let mut world = World::seeded(71);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let thief = world.person("thief");
    let (_, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    world.crash(alice);
    world.start(alice);
    let second = world.accept_invitation(thief, &text);
    assert_eq!(second.ended, Some(Refusal::InvitationUsed {}));
}

#[test]
fn an_expired_invitation_is_refused_by_both_sides() {
    let mut world = World::seeded(72);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    world.run_for(Duration::from_secs(121));
    assert_eq!(
        world.pairing(alice, id, PairingStage::Open).ended,
        Some(Refusal::PairingTimedOut {})
    );

    let refused = world
        .try_run(
            shop,
            command::Accept {
                text: text.clone(),
                petname: None,
            },
        )
        .unwrap_err();
    assert_eq!(refused.code(), Code::Expired);

    // A scanner whose clock is wrong comes as far as the inviter.
    world.set_clock_ahead(shop, -3_600_000);
    let ended = world.accept_invitation(shop, &text);
    assert_eq!(ended.ended.unwrap().code(), Code::Expired);
}

#[test]
fn an_inviter_that_is_not_there_is_silent_and_that_is_said() {
    let mut world = World::seeded(86);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text) = world.invitation(alice);
    world.stop(alice);
    let ended = world.accept_invitation(shop, &text);
    assert_eq!(ended.ended, Some(Refusal::InviterSilent {}));

    // One that is reached and never answers.
    world.start(alice);
    let (_, text) = world.invitation(alice);
    let taken = world.submit(
        shop,
        command::Accept {
            text,
            petname: None,
        },
    );
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(900));
    let CommandResult::Answer(Ok((ended, _))) = world.result_of(taken) else {
        panic!("it ends")
    };
    assert_eq!(ended.ended, Some(Refusal::InviterSilent {}));
}

#[test]
fn words_that_differ_end_it_on_both_sides_and_leave_nothing() {
    let mut world = World::seeded(73);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    let scanned = world.accept_invitation(shop, &text);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Different,
        },
    );
    world.settle();
    let there = world.pairing(shop, scanned.id, PairingStage::Comparing);
    assert_eq!(there.stage, PairingStage::Ended);

    for node in [alice, shop] {
        let peers = world.run_ok(node, command::Peers {});
        assert!(peers.is_empty(), "{peers:?}");
    }
}

#[test]
fn a_pairing_that_nobody_confirms_is_erased_after_ten_minutes() {
    let mut world = World::seeded(74);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    assert_eq!(world.peer(alice, shop).state, PeerState::Pending);

    world.run_for(Duration::from_secs(620));
    for (node, name) in [(alice, "shop"), (shop, "alice")] {
        let refused = world
            .try_run(node, command::Peer { name: name.into() })
            .unwrap_err();
        assert_eq!(refused.code(), Code::NotFound);
    }
}

#[test]
fn a_pairing_that_only_one_side_confirms_grants_nothing_and_is_erased() {
    let mut world = World::seeded(75);
    let alice = world.person("alice");
    let shop = world.company("shop");
    world.set(alice, "contact/me/city", "Paris");
    let (id, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.settle();
    let command = world.grant_command(alice, shop, &["contact/me/city"], &Default::default());
    assert!(world.try_run(alice, command).is_err());

    world.run_for(Duration::from_secs(620));
    let refused = world
        .try_run(
            alice,
            command::Peer {
                name: "shop".into(),
            },
        )
        .unwrap_err();
    assert_eq!(refused.code(), Code::NotFound);
}

#[test]
fn a_pairing_is_finished_when_one_side_crashes_between_the_two_confirmations() {
    let mut world = World::seeded(76);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    let scanned = world.accept_invitation(shop, &text);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.crash(alice);
    world.start(alice);

    world.run_ok(
        shop,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.peer(alice, shop).state, PeerState::Paired);
    assert_eq!(world.peer(shop, alice).state, PeerState::Paired);
}

#[test]
fn who_confirmed_and_went_away_is_paired_when_it_is_back() {
    for ends in [true, false] {
        let mut world = World::seeded(96);
        let alice = world.person("alice");
        let bob = world.person_behind_nat("bob");
        let (id, text) = world.invitation(alice);
        let scanned = world.accept_invitation(bob, &text);
        world.run_ok(
            bob,
            command::Confirm {
                id: scanned.id,
                words: WordsComparison::Same,
            },
        );
        world.settle();
        if ends {
            world.stop(bob);
        } else {
            world.cut(alice, bob);
        }

        world.run_ok(
            alice,
            command::Confirm {
                id,
                words: WordsComparison::Same,
            },
        );
        assert_eq!(world.peer(alice, bob).state, PeerState::Paired);

        world.run_for(Duration::from_secs(700));
        if !ends {
            let shown = world.pairing(bob, scanned.id, PairingStage::Waiting);
            assert_eq!(
                shown.ended,
                Some(Refusal::PairingUnheard {
                    peer: "alice".to_owned()
                })
            );
        }

        world.run_for(Duration::from_secs(86_400));
        if ends {
            world.start(bob);
        } else {
            world.heal();
        }

        world.run_for(Duration::from_secs(600));
        assert_eq!(
            world.peer(bob, alice).state,
            PeerState::Paired,
            "ended: {ends}"
        );

        world.set(alice, "contact/me/city", "Paris");
        world.grant(alice, bob, ["contact/me/city"]);
        world.settle();
        assert_eq!(world.text(bob, alice, "contact/me/city"), "Paris");
    }
}

#[test]
fn who_confirmed_alone_and_went_away_finds_nobody_and_keeps_nothing() {
    let mut world = World::seeded(97);
    let alice = world.person("alice");
    let bob = world.person_behind_nat("bob");
    let (_, text) = world.invitation(alice);
    let scanned = world.accept_invitation(bob, &text);
    world.run_ok(
        bob,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    world.stop(bob);
    world.run_for(Duration::from_secs(86_400));
    assert!(world.known_peers(alice).is_empty());

    world.start(bob);
    world.run_for(Duration::from_secs(6 * 86_400));
    assert_eq!(
        world.known_peers(bob).len(),
        1,
        "she may be paired, and her node locked"
    );
    world.run_for(Duration::from_secs(2 * 86_400));
    assert!(world.known_peers(bob).is_empty());
}

#[test]
fn who_confirmed_is_told_when_the_others_time_is_over() {
    let mut world = World::seeded(99);
    let shop = world.company("shop");
    let alice = world.person_behind_nat("alice");
    let (id, text) = world.invitation(shop);
    world.accept_invitation(alice, &text);
    world.run_ok(
        shop,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.run_for(Duration::from_secs(660));
    assert_eq!(
        world.pairing(shop, id, PairingStage::Waiting).ended,
        Some(Refusal::PairingTimedOut {})
    );
    assert!(world.known_peers(shop).is_empty());
}

#[test]
fn a_pairing_that_is_never_heard_of_again_is_erased_after_a_month() {
    let mut world = World::seeded(98);
    let alice = world.person("alice");
    let bob = world.person_behind_nat("bob");
    let (id, text) = world.invitation(alice);
    world.accept_invitation(bob, &text);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.stop(bob);
    world.run_for(Duration::from_secs(29 * 86_400));
    assert_eq!(world.peer(alice, bob).state, PeerState::Pending);
    world.run_for(Duration::from_secs(2 * 86_400));
    assert!(world.known_peers(alice).is_empty());
}

#[test]
fn damaged_cut_and_foreign_invitations_each_say_what_they_are() {
    let mut world = World::seeded(77);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text) = world.invitation(alice);
    let mut damaged = text.clone().into_bytes();
    let middle = damaged.len() / 2;
    damaged[middle] = if damaged[middle] == b'A' { b'B' } else { b'A' };
    let refusal = |world: &mut World, node, text: &str| {
        world
            .try_run(
                node,
                command::Accept {
                    text: text.to_owned(),
                    petname: None,
                },
            )
            .unwrap_err()
    };
    let damaged = String::from_utf8(damaged).unwrap();
    assert_eq!(
        refusal(&mut world, shop, &damaged),
        Refusal::InvitationDamaged {}
    );
    assert_eq!(
        refusal(&mut world, shop, &text[..text.len() - 9]),
        Refusal::InvitationCut {}
    );
    assert!(matches!(
        refusal(&mut world, shop, "https://example.org"),
        Refusal::NotAnInvitation { .. }
    ));
    assert_eq!(refusal(&mut world, alice, &text), Refusal::InvitationOwn {});
    assert_eq!(
        world.accept_invitation(shop, &text.to_lowercase()).stage,
        PairingStage::Comparing
    );
}

#[test]
fn of_many_who_race_for_one_invitation_one_wins() {
    let mut world = World::seeded(78);
    let alice = world.person("alice");
    let scanners: Vec<_> = (0..20)
        .map(|number| world.person_behind_nat(&format!("scanner {number}")))
        .collect();
    let (id, text) = world.invitation(alice);
    let tickets: Vec<_> = scanners
        .iter()
        .map(|scanner| {
            world.submit(
                *scanner,
                command::Accept {
                    text: text.clone(),
                    petname: None,
                },
            )
        })
        .collect();
    world.settle();
    let mut comparing = 0;

    for ticket in tickets {
        let allod_sim::world::CommandResult::Answer(Ok((view, _))) = world.result_of(ticket) else {
            panic!("a pairing");
        };
        match view.stage {
            PairingStage::Comparing => comparing += 1,
            _ => assert_eq!(view.ended, Some(Refusal::InvitationUsed {})),
        }
    }
    assert_eq!(comparing, 1);
    assert_eq!(
        world.pairing(alice, id, PairingStage::Open).others_tried,
        19
    );
}

#[test]
fn a_person_who_cannot_be_dialled_scans_a_company_and_keeps_in_touch() {
    let mut world = World::seeded(79);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.crash(shop);
    world.start(shop);
    world.set(alice, "contact/me/city", "Lyon");
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
}

#[test]
fn an_invitation_that_was_taken_back_is_good_for_nobody() {
    let mut world = World::seeded(78);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Different,
        },
    );
    assert_eq!(
        world.pairing(alice, id, PairingStage::Open).ended,
        Some(Refusal::PairingCancelled {})
    );

    let late = world.accept_invitation(shop, &text);
    assert_eq!(
        late.ended.map(|refusal| refusal.code()),
        Some(Code::Expired)
    );
}

#[test]
fn one_side_says_no_while_the_other_confirms_and_both_nodes_go_on() {
    // The decline crosses the other side's messages at every moment, from their sending until both
    // nodes are idle.
    for seed in 0..120 {
        let mut world = World::seeded(7_900 + seed);
        let alice = world.person("alice");
        let shop = world.company("shop");
        let (id, text) = world.invitation(alice);
        let scanned = world.accept_invitation(shop, &text);
        let (yes, no) = if seed % 2 == 0 {
            ((alice, id), (shop, scanned.id))
        } else {
            ((shop, scanned.id), (alice, id))
        };

        world.run_ok(
            yes.0,
            command::Confirm {
                id: yes.1,
                words: WordsComparison::Same,
            },
        );
        world.run_for(Duration::from_millis(2 * seed));
        world.run_ok(
            no.0,
            command::Confirm {
                id: no.1,
                words: WordsComparison::Different,
            },
        );
        world.settle();
        let ended = world.pairing(yes.0, yes.1, PairingStage::Waiting);
        assert_eq!(ended.stage, PairingStage::Ended, "seed {seed}");

        // The pairing ends by the decline, and not by its ten-minute timeout.
        assert_eq!(
            ended.ended.map(|refusal| refusal.code()),
            Some(Code::Declined),
            "seed {seed}"
        );

        for node in [alice, shop] {
            assert!(world.is_running(node), "seed {seed}: a node stopped");
            let peers = world.run_ok(node, command::Peers {});
            assert!(peers.is_empty(), "seed {seed}: {peers:?}");
        }
    }
}

#[test]
fn who_breaks_off_when_the_other_side_has_just_confirmed_leaves_nobody_paired_alone() {
    // The decline crosses the other side's confirmation at every moment. One connection delivers in
    // order.
    for seed in 0..80 {
        let mut world = World::seeded(8_100 + seed);
        world.network.lines = LinkQuality {
            least_us: 20_000,
            most_us: 20_000,
            ..LinkQuality::CALM
        };
        let alice = world.person("alice");
        let shop = world.company("shop");
        let (id, text) = world.invitation(alice);
        let scanned = world.accept_invitation(shop, &text);

        world.run_ok(
            alice,
            command::Confirm {
                id,
                words: WordsComparison::Same,
            },
        );
        world.settle();
        world.run_ok(
            shop,
            command::Confirm {
                id: scanned.id,
                words: WordsComparison::Same,
            },
        );
        world.run_for(Duration::from_millis(2 * seed));

        if seed % 2 == 0 {
            world.run_ok(
                alice,
                command::Confirm {
                    id,
                    words: WordsComparison::Different,
                },
            );
        } else {
            world.forget(alice, shop);
        }

        world.settle();
        let known = [alice, shop].map(|node| {
            world
                .known_peers(node)
                .iter()
                .map(|peer| peer.state)
                .collect::<Vec<_>>()
        });
        assert_eq!(known[0], known[1], "seed {seed}");
    }
}

#[test]
fn whoever_is_paired_says_no_too_late_and_the_other_side_does_not_hear_it() {
    let mut world = World::seeded(8_181);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    let scanned = world.accept_invitation(shop, &text);
    for (node, id) in [(alice, id), (shop, scanned.id)] {
        world.run_ok(
            node,
            command::Confirm {
                id,
                words: WordsComparison::Same,
            },
        );
    }

    world.settle();
    world.wiretap = Some(Vec::new());
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Different,
        },
    );
    world.settle();
    assert!(
        world
            .wiretap
            .iter()
            .flatten()
            .all(|frame| frame.channel != Channel::Pair)
    );
    assert_eq!(
        [(alice, shop), (shop, alice)].map(|(one, other)| world.peer(one, other).state),
        [PeerState::Paired; 2]
    );
}

#[test]
fn who_was_forgotten_before_it_was_heard_to_be_paired_finds_that_out() {
    let mut world = World::seeded(8_180);
    let alice = world.person("alice");
    let bob = world.person_behind_nat("bob");
    let (id, text) = world.invitation(alice);
    let scanned = world.accept_invitation(bob, &text);
    world.run_ok(
        alice,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.settle();
    world.cut(alice, bob);

    world.run_ok(
        bob,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    assert_eq!(world.peer(bob, alice).state, PeerState::Paired);

    world.forget(alice, bob);
    world.run_for(Duration::from_secs(600));
    world.heal();
    world.run_for(Duration::from_secs(6 * 86_400));
    assert_eq!(
        world.known_peers(bob).len(),
        1,
        "she may be paired, and her node locked"
    );
    world.run_for(Duration::from_secs(2 * 86_400));
    assert!(world.known_peers(bob).is_empty());
}

#[test]
fn forgetting_a_peer_that_is_not_confirmed_ends_the_pairing_for_both() {
    let mut world = World::seeded(79);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text) = world.invitation(alice);
    let scanned = world.accept_invitation(shop, &text);
    world.run_ok(
        shop,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    world.settle();
    world.forget(alice, shop);
    world.settle();
    assert_eq!(
        world.pairing(shop, scanned.id, PairingStage::Waiting).stage,
        PairingStage::Ended
    );
    assert!(world.is_running(alice) && world.is_running(shop));
}

#[test]
fn a_petname_is_what_a_peer_calls_itself_as_far_as_there_is_room_for_a_number() {
    let mut world = World::seeded(81);
    let alice = world.person("alice");
    let names = [55, 56, 57, 64].map(|length| "s".repeat(length));
    for name in &names {
        let shop = world.company(name);
        world.pair(alice, shop);
    }

    let room = "s".repeat(56);
    let expected = [
        names[0].clone(),
        room.clone(),
        format!("{room}-2"),
        format!("{room}-3"),
    ];
    let known = world.known_peers(alice);
    let petnames = names.each_ref().map(|name| {
        let peer = known.iter().find(|known| known.calls_itself == *name);
        peer.expect("it was paired").petname.clone()
    });
    assert_eq!(petnames, expected);
}

#[test]
fn an_invitation_takes_the_addresses_that_can_be_dialled_and_gives_them_back() {
    for whole in [
        "/ip4/192.0.2.1/tcp/4433",
        "/ip4/192.0.2.1/udp/4433/quic-v1",
        "/ip6/2001:db8::1/tcp/4433",
        "/ip6/2001:db8::1/udp/4433/quic-v1",
    ] {
        let address = parse_multiaddr(whole).unwrap_or_else(|| panic!("{whole}"));
        assert_eq!(to_multiaddr(&address), whole);
    }
    for nothing in [
        "",
        "/ip4/192.0.2.1",
        "/ip4/2001:db8::1/tcp/1",
        "/ip6/192.0.2.1/tcp/1",
        "/ip4/192.0.2.1/udp/1",
    ] {
        assert_eq!(parse_multiaddr(nothing), None, "{nothing}");
    }
}

/// All invitations of a node, each with what became of it.
fn invitations(
    world: &mut World,
    node: NodeId,
    command: impl Command<Output = Vec<command::InvitationView>>,
) -> BTreeMap<InvitationId, &'static str> {
    world
        .run_ok(node, command)
        .into_iter()
        .map(|view| (view.id, view.state))
        .collect()
}

#[test]
fn an_invitation_is_listed_as_what_became_of_it_and_forgotten_an_hour_after_its_end() {
    let mut world = World::seeded(82);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (used, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    let (taken_back, _) = world.invitation(alice);
    world.run_ok(
        alice,
        command::Confirm {
            id: taken_back,
            words: WordsComparison::Different,
        },
    );
    let (left, _) = world.invitation(alice);
    let mut expected = BTreeMap::from([(used, "used"), (taken_back, "cancelled"), (left, "open")]);
    assert_eq!(
        invitations(&mut world, alice, command::Invitations {}),
        expected
    );

    world.run_for(Duration::from_secs(121));
    expected.insert(left, "expired");
    assert_eq!(
        invitations(&mut world, alice, command::Invitations {}),
        expected
    );

    let (last, text) = world.invitation(alice);
    // Whatever nobody used is closed, and what was used stays that.
    expected.extend([(left, "cancelled"), (last, "cancelled")]);
    assert_eq!(
        invitations(&mut world, alice, command::CancelInvitations {}),
        expected
    );

    let late = world.accept_invitation(shop, &text);
    assert_eq!(
        late.ended.map(|refusal| refusal.code()),
        Some(Code::Expired)
    );

    world.run_for(Duration::from_secs(3 * 3_600));
    assert_eq!(
        invitations(&mut world, alice, command::Invitations {}),
        BTreeMap::new()
    );
}

#[test]
fn so_many_invitations_are_open_at_once_and_for_no_longer_than_an_hour() {
    let mut world = World::seeded(83);
    let alice = world.person("alice");
    for _ in 0..INVITATIONS_MAX {
        world.invitation(alice);
    }

    let invite = |world: &mut World, lifetime| world.try_run(alice, command::Invite::new(lifetime));
    let refused = invite(&mut world, Duration::from_secs(120)).unwrap_err();
    assert_eq!(
        refused,
        Refusal::TooManyOpen {
            most: INVITATIONS_MAX as u64
        }
    );

    world.run_for(Duration::from_secs(121));
    for lifetime in [
        Duration::ZERO,
        INVITATION_LIFETIME_MAX + Duration::from_millis(1),
    ] {
        assert_eq!(
            invite(&mut world, lifetime).unwrap_err(),
            Refusal::BadExpiry { most_s: 3_600 }
        );
    }
    assert!(
        invite(&mut world, INVITATION_LIFETIME_MAX).is_ok(),
        "those that are over take nobody's place"
    );
}

#[test]
fn so_many_pairings_wait_for_their_people_at_once() {
    let mut world = World::seeded(84);
    let inviters = [world.person("alice"), world.person("bob")];
    let shop = world.company("shop");
    for number in 0..PENDING_MAX {
        let (_, text) = world.invitation(inviters[number % 2]);
        assert_eq!(
            world.accept_invitation(shop, &text).stage,
            PairingStage::Comparing,
            "{number}"
        );
    }

    let (_, text) = world.invitation(inviters[0]);
    let accept = || command::Accept {
        text: text.clone(),
        petname: None,
    };
    let refused = world.try_run(shop, accept()).unwrap_err();
    assert_eq!(
        refused,
        Refusal::TooManyOpen {
            most: PENDING_MAX as u64
        }
    );
}

#[test]
fn who_is_not_at_the_other_end_of_a_pairing_cannot_end_it() {
    let mut world = World::seeded(85);
    world.wiretap = Some(Vec::new());
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    let mut answers = world
        .wiretap
        .iter()
        .flatten()
        .filter(|frame| frame.is_answer);
    let attempt = answers.find_map(|frame| match PairAnswer::decode(&frame.bytes) {
        Ok(PairAnswer::Second { attempt, .. }) => Some(attempt),
        _ => None,
    });
    let declined = PairRequest::Declined {
        attempt: attempt.expect("an attempt began"),
    };
    let link = world.link_from_stranger(alice);
    world.request_from_outside(alice, link, Channel::Pair, declined.encode());
    assert_eq!(
        world.pairing(alice, id, PairingStage::Open).stage,
        PairingStage::Comparing
    );
}

#[test]
fn no_two_peers_have_one_name() {
    let mut world = World::seeded(86);
    let (alice, shop) = world.paired("alice", "shop");
    let bank = world.company("bank");
    world.pair(alice, bank);
    let mut rename = |old: &str, new: &str| {
        world
            .try_run(
                alice,
                command::Rename {
                    old: old.to_owned(),
                    new: new.to_owned(),
                },
            )
            .map(|_| ())
    };
    assert_eq!(
        rename("bank", "shop"),
        Err(Refusal::PetnameTaken {
            name: "shop".to_owned()
        })
    );
    assert_eq!(rename("bank", "my bank"), Ok(()));
    assert_eq!(rename("shop", "bank"), Ok(()), "the old name is free");
    assert_eq!(world.petname(alice, shop).as_deref(), Some("bank"));
    assert_eq!(world.petname(alice, bank).as_deref(), Some("my bank"));
}

#[test]
fn a_pairing_that_nobody_confirms_is_erased_also_after_a_restart() {
    let mut world = World::seeded(87);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text) = world.invitation(alice);
    world.accept_invitation(shop, &text);
    for (node, is_early) in [(alice, true), (shop, false)] {
        world.crash(node);
        if is_early {
            world.start(node);
        }
    }
    assert_eq!(world.known_peers(alice).len(), 1);

    world.run_for(Duration::from_secs(620));
    world.start(shop);
    world.run_for(Duration::from_secs(60));
    for node in [alice, shop] {
        assert!(world.known_peers(node).is_empty(), "{}", world.name(node));
    }
}

#[test]
fn words_that_are_not_shown_yet_are_confirmed_by_nobody() {
    let mut world = World::seeded(95);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (id, text) = world.invitation(shop);
    match world.try_run(
        shop,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    ) {
        Ok(view) => assert_eq!(view.stage, PairingStage::Open),
        other => panic!("{other:?}"),
    }

    world.accept_invitation(alice, &text);
    assert_eq!(
        world.pairing(shop, id, PairingStage::Open).stage,
        PairingStage::Comparing
    );
}

#[test]
fn whoever_carries_a_pairing_cannot_call_it_off_once_a_side_has_confirmed() {
    let mut world = World::seeded(48_701);
    let alice = world.person("alice");
    let shop = world.company("shop");
    world.wiretap = Some(Vec::new());
    let (id, text) = world.invitation(shop);
    let scanned = world.accept_invitation(alice, &text);
    let mut requests = world
        .wiretap
        .iter()
        .flatten()
        .filter(|frame| !frame.is_answer);
    let attempt = requests.find_map(|frame| match PairRequest::decode(&frame.bytes) {
        Ok(PairRequest::Third { attempt, .. }) => Some(attempt),
        _ => None,
    });

    world.run_ok(
        shop,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    let link = *world.network.links.keys().next().unwrap();
    world.inject_over(
        shop,
        link,
        Channel::Pair,
        PairRequest::Declined {
            attempt: attempt.unwrap(),
        }
        .encode(),
    );
    world.run_for(Duration::from_secs(1));

    world.run_ok(
        alice,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    assert_eq!(
        world.pairing(shop, id, PairingStage::Waiting).stage,
        PairingStage::Paired
    );
}

/// Each step has its own deadline, so a slow line that loses the last message takes more than a
/// minute to fail.
#[test]
fn accepting_on_a_slow_line_that_loses_the_last_message_ends_within_its_limit() {
    let mut world = World::seeded(48_702);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (_, text, _) = world.run_ok(shop, command::Invite::new(Duration::from_secs(600)));
    world.network.lines.least_us = 7_000_000;
    world.network.lines.most_us = 7_000_000;
    world.wiretap = Some(Vec::new());
    let began_us = world.now_us;

    let ticket = world.submit(
        alice,
        command::Accept {
            text,
            petname: None,
        },
    );
    while !world.wiretap.iter().flatten().any(|frame| frame.is_answer) {
        assert!(world.step() && world.now_us - began_us < micros(ACCEPT_WITHIN));
    }

    world.network.lines.lost = 1_000_000;
    let CommandResult::Answer(outcome) = world.wait_for_within(ticket, ACCEPT_WITHIN) else {
        panic!("it is answered")
    };
    assert!(outcome.is_err() || outcome.is_ok_and(|(view, _)| view.stage == PairingStage::Ended));
    assert!((45_000_000..micros(ACCEPT_WITHIN)).contains(&(world.now_us - began_us)));
}
