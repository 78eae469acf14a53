//! Tests that keys, invitations, logs and heads from before a restore are useless after it.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::{self, Body},
    model::{
        codec::Coded,
        id::{GrantId, LogId},
        limits::{EPOCH_MAX, RESTORE_PAUSE, RESTORES_AHEAD_MAX, STATED_MAX},
        refusal::Code,
    },
    operations::view,
    peer::{
        incarnation::{self, Incarnation},
        log,
        relationship::Relationship,
    },
    step::command::{
        self, Direction, GrantState, Mode, Page, PairingStage, PeerState, PurgeState,
        UnconfirmedPurge,
    },
    wire::{
        body::{Closed, KeysChanged, KeysPayload, Paired, Resumed, StatedGrant},
        doubt::Objection,
        session::SyncMessage,
    },
};
use allod_sim::{
    World,
    malicious_peer::{MaliciousPeer, Reaction},
    network::NodeId,
    scenario::{GrantOptions, full_page},
    world::CommandResult,
};

use super::restore::{backup, lent};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MONTH: Duration = Duration::from_secs(31 * 86_400);

/// All logs of a node with one peer, those that ended first.
fn logs(world: &World, node: NodeId, peer: &str) -> Vec<LogId> {
    world.inspect(node, |tx| {
        let relationship = Relationship::resolve(tx, peer).unwrap();
        incarnation::all_logs(tx, &relationship)
            .unwrap()
            .into_iter()
            .map(|(log, _)| log)
            .collect()
    })
}

/// The first message of a restored node.
fn first_words(world: &World, evil: &MaliciousPeer) -> SyncMessage {
    let through = evil.written(world);
    SyncMessage {
        have: Vec::new(),
        ..evil.message(world, evil.entries(world, 1..=through))
    }
}

/// A restored node whose new log has this id and first entry.
fn begins_with(
    world: &mut World,
    node: NodeId,
    victim: NodeId,
    under: Option<LogId>,
    body: &Body,
) -> Option<(MaliciousPeer, SyncMessage)> {
    let mut evil = MaliciousPeer::take_over_restored(world, node, victim)?;
    evil.begin_log(world, under);
    assert_eq!(evil.append_entry(world, body, None), 1);
    let evil = evil.get_yes(world)?;
    let said = first_words(world, &evil);
    Some((evil, said))
}

fn statement(given: Vec<StatedGrant>, held: Vec<StatedGrant>) -> Body {
    Body::Resumed(Resumed::from_grants(given, held))
}

/// Sends this message, and checks that nothing of it is stored.
fn is_dropped(
    world: &mut World,
    victim: NodeId,
    evil: &mut MaliciousPeer,
    said: &SyncMessage,
    what: &str,
) {
    let before = world.inspect(victim, |tx| {
        let relationship = Relationship::resolve(tx, "shop").unwrap();
        (
            log::load_own(tx, &relationship).unwrap().log,
            log::load_peer(tx, &relationship).unwrap().log,
        )
    });
    assert_eq!(evil.send_sync(world, said), Reaction::Silence, "{what}");

    let after = world.inspect(victim, |tx| {
        let relationship = Relationship::resolve(tx, "shop").unwrap();
        (
            log::load_own(tx, &relationship).unwrap().log,
            log::load_peer(tx, &relationship).unwrap().log,
        )
    });
    assert_eq!(before, after, "{what}");
}

#[test]
fn a_code_that_was_shown_before_a_restore_opens_nothing_after_it() {
    let mut world = World::seeded(4_200);
    let alice = world.person("alice");
    let first = world.company("first");
    let second = world.company("second");
    let (_, text) = world.invitation(alice);
    let home = backup(&world, alice);

    // Somebody used it since, which the backup does not know.
    assert_eq!(
        world.accept_invitation(first, &text).stage,
        PairingStage::Comparing
    );
    world.stop_and_restore(alice, home);
    let came = world.try_run(
        second,
        command::Accept {
            text,
            petname: None,
        },
    );
    let began = matches!(&came, Ok(view) if view.stage == PairingStage::Comparing);
    assert!(!began, "{came:?}");
    assert!(world.known_peers(alice).is_empty());
}

#[test]
fn a_used_code_does_not_open_again_when_a_database_goes_back() {
    let mut world = World::seeded(4_200);
    let shop = world.company("shop");
    let alice = world.person("alice");
    let mallory = world.person("mallory");
    let (_, text) = world.invitation(shop);
    let earlier = world.nodes[shop.0].disk.clone();
    let pairing = world.accept_invitation(alice, &text);
    assert_eq!(pairing.stage, PairingStage::Comparing);

    world.stop(shop);
    world.nodes[shop.0].disk = earlier;
    world.apply_restore_rules(shop);
    world.start(shop);

    let pairing = world.accept_invitation(mallory, &text);
    assert_eq!(pairing.stage, PairingStage::Ended);
    assert!(world.known_peers(shop).is_empty());
}

#[test]
fn no_log_begins_under_the_id_of_one_of_the_same_relationship_and_those_of_others_do_not_count() {
    let (mut world, alice, shop, _) = lent(4_201);
    let gym = world.company("gym");
    world.pair(alice, gym);
    world.grant(alice, gym, [CITY]);
    world.settle();

    // The shop was restored once, so that two logs ended.
    let early = backup(&world, shop);
    world.stop_and_restore(shop, early);
    world.run_for(Duration::from_secs(800));
    let with_shop = logs(&world, alice, "shop");
    let with_gym = logs(&world, alice, "gym");
    assert_eq!((with_shop.len(), with_gym.len()), (4, 2));

    let home = backup(&world, shop);
    for taken in &with_shop[..3] {
        world.stop(shop);
        world.nodes[shop.0].disk = home.clone();
        let (mut evil, said) = begins_with(
            &mut world,
            shop,
            alice,
            Some(*taken),
            &statement(Vec::new(), Vec::new()),
        )
        .expect("the first keys are known");
        assert_eq!(
            evil.send_sync(&mut world, &said),
            Reaction::Silence,
            "{taken:?}"
        );
        assert_eq!(logs(&world, alice, "shop"), with_shop);
    }

    for taken in &with_gym {
        world.stop(shop);
        world.nodes[shop.0].disk = home.clone();
        let (mut evil, said) = begins_with(
            &mut world,
            shop,
            alice,
            Some(*taken),
            &statement(Vec::new(), Vec::new()),
        )
        .expect("the first keys are known");
        assert_ne!(
            evil.send_sync(&mut world, &said),
            Reaction::Silence,
            "a refusal would tell that the gym knows her"
        );
        assert_eq!(logs(&world, alice, "gym"), with_gym);
    }
    assert!(logs(&world, alice, "shop").contains(&with_gym[0]));

    world.verify(alice);
    world.set(alice, CITY, "Lyon");
    world.settle();
    assert_eq!(world.text(gym, alice, CITY), "Lyon");
}

#[test]
fn one_that_waits_is_content_with_nothing_but_a_statement() {
    let (mut world, alice, shop, grant) = lent(4_202);
    let home = backup(&world, alice);
    let profile = world.inspect(alice, |tx| {
        Relationship::resolve(tx, "shop")
            .unwrap()
            .their_profile
            .clone()
    });
    world.revoke(alice, &grant);
    world.settle();
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);

    world.stop(shop);
    let theirs = backup(&world, shop);
    for body in [
        Body::Paired(Paired {
            profile: profile.clone(),
        }),
        Body::Closed(Closed {}),
        Body::Profile(profile),
    ] {
        world.stop_and_restore(alice, home.clone());
        world.nodes[shop.0].disk = theirs.clone();
        let (mut evil, said) =
            begins_with(&mut world, shop, alice, None, &body).expect("it waits for this");
        assert_eq!(
            evil.send_sync(&mut world, &said),
            Reaction::Silence,
            "{}",
            body.name()
        );

        let command = command::Resume {
            peer: "shop".to_owned(),
        };
        assert_eq!(
            world.try_run(alice, command).unwrap_err().code(),
            Code::Unreachable,
            "{}",
            body.name()
        );
        world.stop(alice);
    }
}

#[test]
fn what_is_stated_can_be_read_again_whatever_epochs_a_lender_names() {
    let (mut world, alice, shop, _) = lent(4_219);
    let grant = world.stored_grants(shop, Direction::Held)[0].id;
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    let payload = KeysPayload {
        keys: vec![[7; 32]],
    }
    .encode();
    let said = evil.append_and_send(
        &mut world,
        &Body::Keys(KeysChanged {
            grant,
            keys: vec![(0, u32::MAX)],
        }),
        Some(&payload),
    );
    assert_eq!(said, Reaction::Silence);

    let home = backup(&world, shop);
    world.stop_and_restore(shop, home);
    let query = view::ListEntries {
        peer: None,
        since: None,
        page: full_page(),
    };
    let entries = world.run_ok(shop, query);
    assert!(
        entries
            .items
            .iter()
            .any(|entry| entry.summary.0 == "log-resumed")
    );
}

#[test]
fn a_statement_in_the_middle_of_a_log_moves_nothing() {
    for comes_back in [false, true] {
        let (mut world, alice, shop, _) = lent(4_203);
        let stands = |world: &World| {
            let next = world.inspect(alice, |tx| {
                let relationship = Relationship::resolve(tx, "shop").unwrap();
                log::load_own(tx, &relationship).unwrap().next_sequence
            });
            (
                next,
                world.stored_grants(alice, Direction::Given)[0].selectors[0].epoch,
            )
        };

        let mut evil = if comes_back {
            let begun = begins_with(
                &mut world,
                shop,
                alice,
                None,
                &statement(Vec::new(), Vec::new()),
            );
            let (mut evil, said) = begun.expect("the first keys are known");
            assert!(matches!(
                evil.send_sync(&mut world, &said),
                Reaction::Answer(_)
            ));
            evil
        } else {
            MaliciousPeer::take_over(&mut world, shop, alice)
        };

        // The waits are short, since the liar answers no request and loses its link after half a
        // minute.
        world.run_for(Duration::from_secs(1));
        let before = stands(&world);
        let held = vec![StatedGrant {
            grant: world.stored_grants(alice, Direction::Given)[0].id,
            live: vec![(0, 1_000)],
        }];
        let held = Body::Resumed(Resumed::from_grants(Vec::new(), held));
        for body in [statement(Vec::new(), Vec::new()), held] {
            let sequence = evil.append_entry(&mut world, &body, None);
            let entries = evil.entries(&world, sequence..=sequence);
            let said = SyncMessage {
                have: Vec::new(),
                ..evil.message(&world, entries)
            };
            let met = evil.send_sync(&mut world, &said);
            assert!(matches!(met, Reaction::Answer(_)), "it is kept: {met:?}");
            world.run_for(Duration::from_secs(1));
            assert_eq!(stands(&world), before, "comes back: {comes_back}");
        }
    }
}

#[test]
fn nothing_that_is_lent_goes_out_while_it_is_suspended() {
    let (mut world, alice, shop, _) = lent(4_209);
    let home = backup(&world, alice);
    world.stop_and_restore(alice, home);
    world.settle();
    world.set(alice, CITY, "Nice");

    // A peer that reconnects is sent all that is due to it.
    world.stop(shop);
    world.start(shop);
    world.run_for(Duration::from_secs(800));
    assert!(world.peer(alice, shop).online);

    let sent = world.inspect(alice, |tx| {
        let relationship = Relationship::resolve(tx, "shop").unwrap();
        let own = log::load_own(tx, &relationship).unwrap();
        let bodies = (1..own.next_sequence)
            .filter_map(|n| kinds::load_body(tx, &relationship, own.log, n).unwrap());
        bodies
            .map(|(_, body)| body.name().to_owned())
            .collect::<Vec<_>>()
    });
    assert!(
        !sent
            .iter()
            .any(|name| ["Cells", "Keys", "Granted"].contains(&name.as_str())),
        "{sent:?}"
    );

    world.resume(alice, shop);
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Nice");
}

#[test]
fn what_lay_ready_in_a_log_that_ended_is_withdrawn() {
    let (mut world, alice, shop, _) = lent(4_210);
    let home = backup(&world, shop);
    world.stop(shop);
    world.set(alice, PHONE, "1");
    world.grant(alice, shop, [PHONE]);
    let own = logs(&world, alice, "shop")[0];
    let ready = |world: &World| {
        world.inspect(alice, |tx| {
            let own = Relationship::resolve(tx, "shop").unwrap().id.scope(own);
            let entries = (1..).map_while(|n| log::load_wire_entry(tx, own, n).unwrap());
            entries.filter(|entry| !entry.payload.is_empty()).count()
        })
    };
    assert!(ready(&world) > 0);

    world.stop_and_restore(shop, home);
    world.run_for(Duration::from_secs(800));
    assert_eq!(ready(&world), 0);

    world.settle();
    assert_eq!(world.text(shop, alice, PHONE), "1");
}

#[test]
fn no_head_of_a_log_that_ended_is_relied_on() {
    let (mut world, alice, shop, _) = lent(4_204);
    let home = backup(&world, alice);
    for n in 0..40 {
        world.set(alice, CITY, &format!("City {n}"));
        world.settle();
    }

    let head = |world: &World| {
        world.inspect(shop, |tx| {
            let relationship = Relationship::resolve(tx, "alice").unwrap();
            let their = log::load_peer(tx, &relationship).unwrap();
            (their.next_sequence, their.head)
        })
    };
    let (_, former) = head(&world);
    let former = former.expect("it was heard");
    world.stop_and_restore(alice, home);
    world.settle();
    let (next, of_new) = head(&world);
    let of_new = of_new.expect("it was heard again");
    assert!(
        of_new.sequence < next && next < former.sequence,
        "{of_new:?}, {former:?}"
    );
    assert_eq!(
        of_new.until, of_new.at,
        "it promises nothing before its person says so"
    );

    world.resume(alice, shop);
    for _ in 0..2 {
        world.run_for(MONTH);
        assert_eq!(world.text(shop, alice, CITY), "Paris");
    }
}

#[test]
fn what_is_read_live_is_suspended_too() {
    let (mut world, alice, shop, _) = lent(4_205);
    world.set(alice, PHONE, "1");
    let live = world.grant_on(
        alice,
        shop,
        [PHONE],
        GrantOptions {
            mode: Mode::Reference,
            ..GrantOptions::default()
        },
    );
    world.settle();
    assert_eq!(world.text(shop, alice, PHONE), "1");

    let home = backup(&world, alice);
    world.stop_and_restore(alice, home);
    world.settle();
    assert_eq!(world.grant_of(alice, &live).state, GrantState::Suspended);
    assert_eq!(world.refused(shop, alice, PHONE), Code::NoGrant);
    world.resume(alice, shop);
    world.run_for(Duration::from_secs(4_000));
    assert_eq!(world.text(shop, alice, PHONE), "1");
}

#[test]
fn where_a_log_began_is_forgotten_once_the_other_side_has_it() {
    for both in [false, true] {
        let (mut world, alice, shop, _) = lent(4_206);
        let homes = [backup(&world, alice), backup(&world, shop)];
        // Whether the chain's beginning is kept, and whether the other side has all.
        let stands = |world: &World, node, peer: &str| {
            world.inspect(node, |tx| {
                let relationship = Relationship::resolve(tx, peer).unwrap();
                let own = log::load_own(tx, &relationship).unwrap();
                let row = Incarnation::load(tx, &relationship).unwrap();
                (
                    row.is_some_and(|row| row.offer(own.log).is_some()),
                    own.acknowledged + 1 == own.next_sequence,
                )
            })
        };
        world.stop(shop);
        let [first, second] = homes;
        world.stop_and_restore(alice, first);
        assert_eq!(stands(&world, alice, "shop"), (true, false), "it waits");

        if both {
            // They dial each other at once, and each accepts the other's offer in the other's
            // session.
            world.restore(shop, second);
        }

        world.start(shop);
        world.run_for(Duration::from_secs(800));
        world.settle();
        if both {
            world.settle();
        }
        assert_eq!(stands(&world, alice, "shop"), (false, true), "both: {both}");
        assert_eq!(stands(&world, shop, "alice"), (false, true), "both: {both}");
    }
}

#[test]
fn keys_of_before_a_restore_open_no_session_after_it() {
    let (mut world, alice, shop, _) = lent(4_207);
    let home = backup(&world, alice);
    for _ in 0..4 {
        world.run_for(MONTH);
    }
    assert!(world.key_changes(alice) > 0, "keys changed");

    world.stop(alice);
    let lost = backup(&world, alice);
    world.stop_and_restore_unannounced(alice, home);
    world.run_for(RESTORE_PAUSE + Duration::from_secs(3_600));
    assert_eq!(world.peer(alice, shop).state, PeerState::Restored);

    world.stop(alice);
    // A thief has the lost machine's data, and connects with its newest keys.
    world.nodes[alice.0].disk = lost;
    let mut thief = MaliciousPeer::take_over(&mut world, alice, shop);
    let said = thief.message(&world, Vec::new());
    assert_eq!(
        thief.send_sync(&mut world, &said),
        Reaction::Objection(Objection::Replaced)
    );
}

#[test]
fn what_was_taken_back_is_not_gone_before_its_holder_says_so() {
    let (mut world, alice, shop, grant) = lent(4_208);
    world.stop(shop);
    world.revoke(alice, &grant);
    let held = vec![StatedGrant {
        grant: world.stored_grants(alice, Direction::Given)[0].id,
        live: vec![(0, 0)],
    }];
    let body = Body::Resumed(Resumed::from_grants(Vec::new(), held));
    let (mut evil, said) =
        begins_with(&mut world, shop, alice, None, &body).expect("the first keys are known");
    assert!(matches!(
        evil.send_sync(&mut world, &said),
        Reaction::Answer(_)
    ));
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Awaited);
}

#[test]
fn two_that_were_put_back_hear_each_other_though_one_knew_the_others_new_log() {
    let (mut world, alice, shop, grant) = lent(4_211);
    world.set(alice, PHONE, "1");
    world.stop(shop);
    let unheard = world.grant(alice, shop, [PHONE]);

    // Alice accepts the shop's new log. The shop never gets her answer, and her next backup has its
    // log.
    let mut evil = MaliciousPeer::take_over_restored(&mut world, shop, alice)
        .expect("the first keys are known");
    let said = SyncMessage {
        have: Vec::new(),
        ..evil.message(&world, evil.entries(&world, 1..=evil.written(&world)))
    };
    assert!(matches!(
        evil.send_sync(&mut world, &said),
        Reaction::Answer(_)
    ));

    let home = backup(&world, alice);
    world.stop_and_restore(alice, home);
    world.start(shop);
    world.run_for(Duration::from_secs(1_500));
    for node in [alice, shop] {
        assert!(!world.known_peers(node)[0].waits, "{}", world.name(node));
    }
    assert_eq!(
        world.grant_of(alice, &unheard).state,
        GrantState::Revoked,
        "its holder never heard of it"
    );

    assert_eq!(world.grant_of(shop, &grant).state, GrantState::Revoked);

    world.set(alice, CITY, "Lyon");
    world.grant(alice, shop, [CITY]);
    world.run_for(Duration::from_secs(800));
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    world.verify(alice);
    world.verify(shop);
}

#[test]
fn a_new_log_begins_with_a_statement_and_under_an_id_that_nobody_had() {
    let (mut world, alice, shop, _) = lent(4_020);
    let home = backup(&world, shop);
    let mut silenced =
        |what: &str, change: &mut dyn FnMut(&World, &mut MaliciousPeer, &mut SyncMessage)| {
            world.stop(shop);
            world.nodes[shop.0].disk = home.clone();
            let mut evil = MaliciousPeer::take_over_restored(&mut world, shop, alice)
                .expect("the first keys are known");
            let mut said = first_words(&world, &evil);
            change(&world, &mut evil, &mut said);
            is_dropped(&mut world, alice, &mut evil, &said, what);
        };
    silenced("no entry", &mut |_, _, said| said.entries.clear());
    silenced("no offer", &mut |_, evil, _| evil.offer = None);
    silenced("another chain", &mut |_, evil, _| {
        evil.offer = evil.offer.map(|(log, _)| (log, [7; 32]))
    });
    silenced("another log than that of its entries", &mut |_, evil, _| {
        evil.offer = evil
            .offer
            .map(|(_, chain)| (LogId::from_bytes([7; 16]), chain));
    });

    silenced("a log of its victim", &mut |world, evil, _| {
        let log = world.inspect(alice, |tx| {
            let relationship = Relationship::resolve(tx, "shop").unwrap();
            log::load_own(tx, &relationship).unwrap().log
        });
        evil.offer = evil.offer.map(|(_, chain)| (log, chain));
    });
    silenced(
        "how far it has a log that ended",
        &mut |world, evil, said| said.have.push(evil.acknowledged(world)),
    );

    for body in [
        Body::Closed(Closed {}),
        statement(vec![too_far()], Vec::new()),
        statement(Vec::new(), too_many()),
    ] {
        world.stop(shop);
        world.nodes[shop.0].disk = home.clone();
        let (mut evil, said) = begins_with(&mut world, shop, alice, None, &body).unwrap();
        is_dropped(&mut world, alice, &mut evil, &said, &body.name());
    }

    // Unmodified, it is accepted.
    world.stop(shop);
    world.nodes[shop.0].disk = home;
    let mut evil = MaliciousPeer::take_over_restored(&mut world, shop, alice).unwrap();
    let said = first_words(&world, &evil);
    assert!(
        matches!(evil.send_sync(&mut world, &said), Reaction::Answer(answer) if answer.entries.len() > 2)
    );
}

fn too_far() -> StatedGrant {
    StatedGrant {
        grant: GrantId::from_bytes([1; 16]),
        live: vec![(0, EPOCH_MAX + 1)],
    }
}

fn too_many() -> Vec<StatedGrant> {
    (0..=STATED_MAX)
        .map(|n| {
            let mut grant = [2; 16];
            grant[..8].copy_from_slice(&n.to_le_bytes());
            StatedGrant {
                grant: GrantId::from_bytes(grant),
                live: vec![(0, 0)],
            }
        })
        .collect()
}

#[test]
fn who_claims_to_hold_what_was_taken_back_gets_nothing_of_it() {
    let (mut world, alice, shop, taken) = lent(4_021);
    world.set(alice, "contact/me/phone", "1");
    world.grant(alice, shop, ["contact/me/phone"]);
    let home = backup(&world, shop);
    world.revoke(alice, &taken);
    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    world.stop(shop);
    world.nodes[shop.0].disk = home;
    let mut evil = MaliciousPeer::take_over_restored(&mut world, shop, alice).unwrap();
    let said = first_words(&world, &evil);
    let Reaction::Answer(answer) = evil.send_sync(&mut world, &said) else {
        panic!("it is taken")
    };
    assert!(!answer.entries.is_empty());

    let sent = world.inspect(alice, |tx| {
        let relationship = Relationship::resolve(tx, "shop").unwrap();
        let own = log::load_own(tx, &relationship).unwrap();
        let bodies = (1..own.next_sequence)
            .filter_map(|n| kinds::load_body(tx, &relationship, own.log, n).unwrap());
        bodies
            .filter(|(_, body)| match body {
                Body::Keys(keys) => keys.grant.to_string() == taken,
                Body::Cells(cells) => cells.grant.to_string() == taken,
                Body::Granted(granted) => granted.grant.to_string() == taken,
                _ => false,
            })
            .count()
    });
    assert_eq!(sent, 0);
}

#[test]
fn a_purge_that_was_said_in_a_log_that_was_lost_is_confirmed_all_the_same() {
    for backup_of_holder in [false, true] {
        let (mut world, alice, shop, grant) = lent(4_025);
        let before = backup(&world, shop);
        world.stop(shop);
        world.revoke(alice, &grant);
        let later = backup(&world, alice);
        if backup_of_holder {
            // The shop's new home never heard of the grant, or of its end.
            world.restore_unannounced(shop, before);
        }

        world.start(shop);
        world.settle();
        if !backup_of_holder {
            assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
            world.stop_and_restore(alice, later);
            assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Awaited);
        }

        world.run_for(Duration::from_secs(800));
        if backup_of_holder {
            assert_eq!(
                world.grant_of(alice, &grant).purge,
                PurgeState::Awaited,
                "it may be a thief"
            );
            world.confirm_restore(alice, shop);
        }
        assert_eq!(
            world.grant_of(alice, &grant).purge,
            PurgeState::Confirmed,
            "{backup_of_holder}"
        );
        assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    }
}

#[test]
fn a_holder_that_comes_back_from_before_a_grant_has_confirmed_nothing() {
    let (mut world, alice, shop, _) = lent(4_026);
    let before = backup(&world, shop);
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    world.stop(shop);
    world.revoke(alice, &grant);
    world.stop_and_restore(shop, before);
    world.run_for(Duration::from_secs(800));
    world.settle();
    let shown = world.grant_of(alice, &grant);
    assert_eq!(
        (shown.purge, shown.unconfirmed),
        (PurgeState::Awaited, Some(UnconfirmedPurge::Lost))
    );
}

#[test]
fn a_log_begins_once_in_a_session() {
    let (mut world, alice, shop, _) = lent(4_026);
    let mut evil = MaliciousPeer::take_over_restored(&mut world, shop, alice).unwrap();
    let said = first_words(&world, &evil);
    assert!(matches!(
        evil.send_sync(&mut world, &said),
        Reaction::Answer(_)
    ));

    let mut again = MaliciousPeer::take_over_restored(&mut world, shop, alice).unwrap();
    let said = first_words(&world, &again);
    evil.offer = again.offer;
    is_dropped(
        &mut world,
        alice,
        &mut evil,
        &said,
        "a second log in one session",
    );
    world.settle();
    assert!(
        matches!(again.send_sync(&mut world, &said), Reaction::Answer(_)),
        "in another it may"
    );
}

/// An epoch after the last one would make our statement unreadable.
#[test]
fn who_states_the_last_epoch_again_and_again_leaves_us_a_log_that_reads() {
    let (mut world, alice, shop, _) = lent(4_028);
    let home = backup(&world, shop);
    let held = vec![StatedGrant {
        grant: world.stored_grants(alice, Direction::Given)[0].id,
        live: vec![(0, EPOCH_MAX)],
    }];
    for _ in 0..3 {
        world.stop(shop);
        world.nodes[shop.0].disk = home.clone();
        let body = statement(Vec::new(), held.clone());
        let (mut evil, said) = begins_with(&mut world, shop, alice, None, &body).unwrap();
        assert!(matches!(
            evil.send_sync(&mut world, &said),
            Reaction::Answer(_)
        ));
        world.break_link(evil.link());
        world.run_for(Duration::from_secs(60));
    }

    let query = view::ListEntries {
        peer: None,
        since: None,
        page: Page {
            limit: 1_000,
            after: None,
        },
    };
    let entries = world.run_ok(alice, query);
    let kinds: Vec<&str> = entries
        .items
        .iter()
        .map(|entry| entry.kind.as_str())
        .collect();
    assert_eq!(kinds.iter().filter(|kind| **kind == "Resumed").count(), 6);
    assert!(
        !kinds.iter().any(|kind| kind.starts_with("unreadable")),
        "{kinds:?}"
    );
}

#[test]
fn a_command_that_waits_is_answered_also_if_the_peer_begins_a_log_badly() {
    let (mut world, alice, shop, grant) = lent(4_029);
    let mut there = MaliciousPeer::take_over(&mut world, shop, alice);
    let nothing_wrong = there.message(&world, Vec::new());
    assert!(matches!(
        there.send_sync(&mut world, &nothing_wrong),
        Reaction::Answer(_)
    ));

    let begun = begins_with(&mut world, shop, alice, None, &Body::Closed(Closed {}));
    let (mut evil, said) = begun.expect("the first keys are known");
    let waits = world.submit(alice, command::RevokeGrant { grant });
    assert_eq!(evil.send_sync(&mut world, &said), Reaction::Silence);

    world.run_for(Duration::from_secs(10));
    let came = world.result_of(waits);
    assert!(matches!(came, CommandResult::Answer(Ok(_))), "{came:?}");
}

#[test]
fn who_states_the_grants_of_others_moves_nothing() {
    let (mut world, alice, shop, _) = lent(4_022);
    let home = backup(&world, shop);
    let id = world.stored_grants(alice, Direction::Given)[0].id;
    let of_ours = |live: Vec<(u16, u32)>| StatedGrant { grant: id, live };

    // These state our grant as lent to us, a selector that does not exist, and one selector twice.
    for body in [
        statement(vec![of_ours(vec![(0, 0)])], vec![of_ours(vec![(0, 0)])]),
        statement(
            Vec::new(),
            vec![of_ours(vec![(0, 0), (9, 5), (u16::MAX, EPOCH_MAX)])],
        ),
        statement(
            Vec::new(),
            vec![of_ours(vec![(0, EPOCH_MAX)]), of_ours(vec![(0, 1)])],
        ),
    ] {
        world.stop(shop);
        world.nodes[shop.0].disk = home.clone();
        let (mut evil, said) = begins_with(&mut world, shop, alice, None, &body).unwrap();
        assert!(matches!(
            evil.send_sync(&mut world, &said),
            Reaction::Answer(_)
        ));

        world.break_link(evil.link());
        world.run_for(Duration::from_secs(60));
        assert!(world.is_running(alice));

        let row = &world.stored_grants(alice, Direction::Given)[0];
        assert!(
            row.ended.is_none() && row.selectors.len() == 1 && row.direction == Direction::Given
        );
    }
    assert_eq!(world.own_text(alice, "contact/me/city"), "Paris");
}

#[test]
fn nobody_begins_anew_without_end() {
    let (mut world, alice, shop, _) = lent(4_023);
    let home = backup(&world, alice);
    for _ in 0..RESTORES_AHEAD_MAX {
        world.stop_and_restore(alice, home.clone());
        world.run_for(Duration::from_secs(400));
        assert!(world.peer(shop, alice).doubts.is_empty());
    }

    let shown_for_next_restore = |world: &mut World| {
        world.stop_and_restore_unannounced(alice, home.clone());
        world.run_for(Duration::from_secs(400));
        world.peer(shop, alice).doubts[0].id
    };
    assert_eq!(shown_for_next_restore(&mut world), "doubt-backup-waits");

    // After a month that claim has lapsed, and one more restore may be believed by waiting.
    world.stop(alice);
    world.run_for(MONTH);
    assert_eq!(shown_for_next_restore(&mut world), "doubt-paused");
}

#[test]
fn one_that_was_frozen_or_never_confirmed_is_not_found_by_the_first_keys() {
    let (mut world, alice, shop, _) = lent(4_024);
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    let home = backup(&world, shop);
    evil.append_and_send(&mut world, &Body::Closed(Closed {}), None);
    world.nodes[shop.0].disk = home;

    // Another entry in the same place: alice keeps both as a proof.
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    evil.append_and_send(&mut world, &statement(Vec::new(), Vec::new()), None);
    world.settle();
    let frozen = world.inspect(alice, |tx| {
        Relationship::resolve(tx, "shop").unwrap().frozen.is_some()
    });
    assert!(frozen);

    let state = world.peer(alice, shop).state;
    let found = MaliciousPeer::take_over_restored(&mut world, shop, alice).is_some();
    assert_eq!(found, state == PeerState::Closed, "{state:?}");
}

#[test]
fn a_thief_who_says_nothing_under_the_first_keys_takes_no_line_of_the_peers() {
    let (mut world, alice, shop, _) = lent(4_027);
    let thief = world.company("thief");
    world.stop(thief);
    world.nodes[thief.0].disk = backup(&world, shop);
    let mut evil = MaliciousPeer::take_over_restored(&mut world, thief, alice)
        .expect("the first keys are known");
    evil.offer = None;
    assert!(
        matches!(evil.send_sync(&mut world, &SyncMessage::empty()), Reaction::Answer(answer) if answer.is_empty())
    );
    assert!(world.peer(alice, shop).online);

    world.set(alice, CITY, "Lyon");
    world.run_for(Duration::from_secs(2));
    assert_eq!(
        world.text(shop, alice, CITY),
        "Lyon",
        "the shop's own line is the one that is used"
    );
}
