//! Messages go both ways, wait for a side that is offline, and can be muted, handed over and
//! erased.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::{
        breach,
        rights::Right,
        threads::{
            KIND, ListThreads, MarkNoAnswerNeeded, MessageEntry, MessageState, MessageState::*,
            Mute, ShowThread, WriteMessage,
        },
    },
    model::{
        codec::Coded,
        limits::{
            LEASE_DEFAULT, MESSAGES_RECEIVED_A_DAY, MESSAGES_SENT_A_DAY, MESSAGES_WAITING_MAX,
            PEER_BUDGET_BYTES, TEXT_MAX_BYTES,
        },
        refusal::{Code, Refusal},
    },
    operations::view::Export,
    peer::{capabilities::Capabilities, log, relationship::Relationship},
    step::{
        command::{Page, ReadPeople, Usage},
        table::{Key, Table},
    },
};
use allod_sim::{World, malicious_peer::MaliciousPeer, network::NodeId, scenario::full_page};

use super::{
    restore::backup,
    rights::{both_are_off, paired},
    rights_answers::{ask, done, marks},
    session_limits::edit,
};

const CITY: &str = "contact/me/city";
const A_WHILE: Duration = Duration::from_secs(900);

fn write(world: &mut World, node: NodeId, peer: &str, text: &str) -> Result<u64, Refusal> {
    world.try_run(
        node,
        WriteMessage {
            peer: peer.into(),
            text: text.to_owned(),
        },
    )
}

/// Oldest first.
fn thread(world: &mut World, node: NodeId, peer: &str) -> Vec<(String, MessageState)> {
    let page = world.run_ok(
        node,
        ShowThread {
            peer: peer.into(),
            before: None,
            limit: 1_000,
        },
    );
    page.messages
        .items
        .into_iter()
        .rev()
        .map(|message| (message.text, message.state))
        .collect()
}

fn states(world: &mut World, node: NodeId, peer: &str) -> Vec<MessageState> {
    thread(world, node, peer)
        .into_iter()
        .map(|(_, state)| state)
        .collect()
}

fn listed(world: &mut World, node: NodeId, only_awaiting: bool) -> Vec<String> {
    world
        .run_ok(
            node,
            ListThreads {
                only_awaiting,
                only_unnoticed: false,
                page: full_page(),
            },
        )
        .items
        .into_iter()
        .map(|view| view.peer)
        .collect()
}

fn mute(world: &mut World, node: NodeId, peer: &str, is_muted: bool) {
    world.run_ok(
        node,
        Mute {
            peer: peer.to_owned(),
            is_muted,
        },
    );
}

#[test]
fn a_message_waits_at_a_relay_and_its_thread_awaits_an_answer_until_it_gets_one() {
    let mut world = World::seeded(5_301);
    let shop = world.company("shop");
    world.add_relay(shop, "one");
    let [alice, bob] = ["alice", "bob"].map(|name| world.person_at_home(name, &["one"]));
    [alice, bob]
        .into_iter()
        .for_each(|person| world.pair(shop, person));
    world.run_for(A_WHILE);
    world.stop(alice);
    write(&mut world, shop, "alice", "Ready.").unwrap();
    world.run_for(A_WHILE);
    assert_eq!(states(&mut world, shop, "alice"), [Relayed]);

    world.stop(shop);
    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(
        thread(&mut world, alice, "shop"),
        [("Ready.".to_owned(), Received)]
    );

    write(&mut world, alice, "shop", "Tomorrow?").unwrap();
    world.start(shop);
    world.run_for(A_WHILE);
    write(&mut world, bob, "shop", "Thanks.").unwrap();
    world.run_for(A_WHILE);
    assert_eq!(states(&mut world, shop, "alice"), [Delivered, Received]);
    assert_eq!(listed(&mut world, shop, true), ["bob", "alice"]);

    world.run_ok(shop, MarkNoAnswerNeeded("bob".to_owned()));
    assert_eq!(listed(&mut world, shop, false), ["alice", "bob"]);
    write(&mut world, shop, "alice", "Yes.").unwrap();
    assert!(listed(&mut world, shop, true).is_empty());
    assert_eq!(
        write(&mut world, shop, "everybody", "Sale!"),
        Err(Refusal::MessageToEverybody {})
    );
    assert_eq!(
        write(&mut world, shop, "alice", " \n"),
        Err(Refusal::EmptyMessage {})
    );
}

#[test]
fn muting_turns_messages_away_and_never_a_breach_notice_a_request_or_its_answer() {
    let (mut world, alice, shop) = paired(5_302);
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [CITY]);
    world.set_about(shop, "order/7/item", "#lamp", "alice");
    for (node, peer) in [(alice, "shop"), (shop, "alice")] {
        mute(&mut world, node, peer, true);
    }

    for (node, peer) in [(alice, "shop"), (shop, "alice")] {
        write(&mut world, node, peer, "Hello?").unwrap();
        assert_eq!(states(&mut world, node, peer), [NotDelivered]);
    }

    let selectors = vec![CITY.parse().unwrap()];
    world.run_ok(
        shop,
        breach::NotifyBreach {
            selectors,
            text: "Stolen.".to_owned(),
            ..breach::NotifyBreach::default()
        },
    );
    let request = ask(&mut world, alice, "shop", Right::Access, &["order/7"]);
    done(&mut world, shop, request);
    assert_eq!(
        (
            world.run_ok(alice, breach::ListBreaches).len(),
            marks(&world, alice).len()
        ),
        (1, 1)
    );

    mute(&mut world, alice, "shop", false);
    write(&mut world, shop, "alice", "Again.").unwrap();
    assert_eq!(states(&mut world, shop, "alice"), [NotDelivered, Delivered]);
    assert_eq!(states(&mut world, alice, "shop"), [NotDelivered, Received]);
}

#[test]
fn access_and_export_bring_the_askers_messages_and_an_erasure_removes_only_hers() {
    let (mut world, alice, shop) = paired(5_303);
    let bob = world.person_behind_nat("bob");
    world.pair(shop, bob);
    world.set(shop, "order/7/item", "lamp");
    for (node, peer, text) in [
        (alice, "shop", "#hers"),
        (shop, "alice", "#ours"),
        (bob, "shop", "#his"),
    ] {
        write(&mut world, node, peer, text).unwrap();
    }
    let exported = |world: &mut World| {
        let mut page = Page {
            limit: 1,
            after: None,
        };
        let mut texts = Vec::new();
        loop {
            let listing = world.run_ok(
                shop,
                Export {
                    kind: None,
                    page: page.clone(),
                },
            );
            assert_eq!(listing.items.len(), 1);

            let messages = listing
                .items
                .iter()
                .filter(|item| item.record.kind.as_str() == KIND);
            texts.extend(messages.map(|item| item.fields[0].1.value.to_string()));
            page.after = listing.next;
            if page.after.is_none() {
                texts.sort();
                return texts;
            }
        }
    };
    assert_eq!(exported(&mut world), ["#hers", "#his", "#ours"]);
    let request = ask(&mut world, alice, "shop", Right::Access, &[]);
    done(&mut world, shop, request);
    assert_eq!(Vec::from_iter(marks(&world, alice)), ["#hers", "#ours"]);

    let request = ask(&mut world, alice, "shop", Right::Erase, &[]);
    world.stop(alice);
    write(&mut world, shop, "alice", "#waits").unwrap();
    done(&mut world, shop, request);
    assert_eq!(
        (exported(&mut world), listed(&mut world, shop, false)),
        (vec!["#his".into()], vec!["bob".into()])
    );
    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(states(&mut world, alice, "shop"), [Delivered, Received]);
}

#[test]
fn a_sender_stops_at_its_limits_and_a_revocation_passes_behind_them() {
    let (mut world, alice, shop) = paired(5_304);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.stop(shop);
    let written = |world: &mut World| {
        (0..100)
            .take_while(|_| write(world, alice, "shop", "Well?").is_ok())
            .count()
    };
    assert_eq!(written(&mut world), MESSAGES_WAITING_MAX);

    world.revoke(alice, &grant);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert_eq!(
        written(&mut world),
        MESSAGES_SENT_A_DAY as usize - MESSAGES_WAITING_MAX
    );
    both_are_off(&mut world, [alice, shop], 1);
    write(&mut world, alice, "shop", "Good morning.").unwrap();
}

#[test]
fn a_flood_is_stored_and_answered_only_up_to_the_days_number() {
    let (mut world, alice, shop) = paired(5_305);
    let written = |world: &World| {
        world.inspect(shop, |tx| {
            log::load_own(tx, &Relationship::resolve(tx, "alice").unwrap())
                .unwrap()
                .next_sequence
        })
    };
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    let before = written(&world);
    let long = vec![b'a'; TEXT_MAX_BYTES + 1];
    let bad = [None, Some(&b" "[..]), Some(&[0xff][..]), Some(&long[..])];
    let flood = vec![Some(&b"Buy!"[..]); MESSAGES_RECEIVED_A_DAY as usize];
    for payload in bad.into_iter().chain(flood) {
        evil.append_and_send(&mut world, &Body::Said(MessageEntry {}), payload);
    }
    assert_eq!(
        world.rows(shop, Table::Messages),
        MESSAGES_RECEIVED_A_DAY as usize - bad.len()
    );
    assert_eq!(written(&world) - before, bad.len() as u64);
}

#[test]
fn beyond_its_budget_a_peer_reads_not_delivered() {
    #[derive(serde::Serialize, serde::Deserialize)]
    struct Spent([u64; 7]);
    impl Coded for Spent {}
    let (mut world, alice, shop) = paired(5_306);
    edit(&mut world, shop, |tx| {
        let peer = Relationship::resolve(tx, "alice").unwrap();
        tx.put(&Key::budgets(peer.id), &Spent([PEER_BUDGET_BYTES; 7]));
    });
    write(&mut world, alice, "shop", "Hello?").unwrap();
    world.run_for(A_WHILE);
    assert_eq!(
        (
            states(&mut world, alice, "shop"),
            world.rows(shop, Table::Messages)
        ),
        (vec![NotDelivered], 0)
    );
}

#[test]
fn what_waits_at_a_restore_or_at_the_peers_end_is_never_called_delivered() {
    let (mut world, alice, shop) = paired(5_307);
    write(&mut world, shop, "alice", "One.").unwrap();
    let kept = backup(&world, alice);
    world.stop(alice);
    write(&mut world, shop, "alice", "Two.").unwrap();
    world.stop_and_restore_unannounced(alice, kept);
    world.run_for(A_WHILE);
    assert_eq!(states(&mut world, shop, "alice"), [Delivered, Waiting]);
    world.confirm_restore(shop, alice);
    write(&mut world, alice, "shop", "Back.").unwrap();
    world.settle();
    assert_eq!(
        states(&mut world, shop, "alice"),
        [Delivered, Delivered, Received]
    );
    assert!(thread(&mut world, alice, "shop").contains(&("Two.".to_owned(), Received)));

    let (mut world, alice, shop) = paired(5_308);
    world.stop(shop);
    write(&mut world, alice, "shop", "Still there?").unwrap();
    world.stop(alice);
    world.start(shop);
    world.forget(shop, alice);
    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(
        (
            states(&mut world, alice, "shop"),
            world.rows(shop, Table::Messages)
        ),
        (vec![Unconfirmed], 0)
    );
}

#[test]
fn nothing_is_written_to_a_peer_that_reads_no_messages() {
    let (mut world, _, shop) = paired(5_309);
    edit(&mut world, shop, |tx| {
        let id = Relationship::resolve(tx, "alice").unwrap().id;
        let mut row = Capabilities::load_or_default(tx, id).unwrap();
        row.theirs
            .kinds
            .retain(|spoken| spoken.kind != Body::Said(MessageEntry {}).kind());
        tx.put(&Key::capabilities(id), &row);
    });
    assert_eq!(
        write(&mut world, shop, "alice", "Ready."),
        Err(Refusal::PeerTooOld {
            peer: "alice".to_owned()
        })
    );
    assert!(thread(&mut world, shop, "alice").is_empty());
}

#[test]
fn an_uncollected_message_is_listed_after_a_day_and_arrives_with_the_time_of_its_writing() {
    let mut world = World::seeded(1);
    let (alice, shop) = world.paired("alice", "shop");
    let threads = |world: &mut World, node, only_unnoticed| {
        let list = ListThreads {
            only_awaiting: false,
            only_unnoticed,
            page: full_page(),
        };
        world.run_ok(node, list).items
    };

    world.stop(alice);
    write(&mut world, shop, "alice", "Your order is ready.").unwrap();
    let written_at = threads(&mut world, shop, false)[0].at;
    assert_eq!(
        threads(&mut world, shop, false)[0].uncollected_since,
        Some(written_at)
    );
    assert!(threads(&mut world, shop, true).is_empty());

    world.run_for(Duration::from_secs(25 * 3_600));
    assert_eq!(threads(&mut world, shop, true).len(), 1);

    world.start(alice);
    world.run_for(A_WHILE);
    assert!(threads(&mut world, shop, true).is_empty());
    assert_eq!(threads(&mut world, alice, false)[0].at, written_at);
}

#[test]
fn both_sides_know_when_a_loan_lapses_and_it_resumes_once_she_is_back() {
    let mut world = World::seeded(1);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Lyon");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    let read = |world: &mut World| {
        let read = ReadPeople {
            people: vec![world.peer(shop, alice).id],
            purposes: None,
            usage: Usage::NoValues,
        };
        let person = world.run_ok(shop, read).remove(0);
        (person.grants.len(), person.lapsed.len())
    };

    let hers = world.grant_of(alice, &grant).lapses.unwrap();
    let lapses = world.grant_of(shop, &grant).lapses.unwrap();
    assert!(hers.since(lapses).max(lapses.since(hers)) < A_WHILE);
    assert_eq!(read(&mut world), (1, 0));

    world.stop(alice);
    world.run_for(LEASE_DEFAULT + A_WHILE);
    assert!(world.grant_of(shop, &grant).lapses < Some(world.wall_clock(shop)));
    assert_eq!(read(&mut world), (0, 1));

    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(read(&mut world), (1, 0));

    world.revoke(alice, &grant);
    assert_eq!(world.grant_of(alice, &grant).lapses, None);
}

#[test]
fn only_the_first_post_of_news_wakes_a_person_and_none_wakes_a_company() {
    use allod_protocol::step::{command::Mode, effect::Urgency};

    let mut world = World::seeded(5_390);
    let shop = world.company("shop");
    world.add_relay(shop, "one");
    let alice = world.person_at_home("alice", &["one"]);
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [CITY]);
    world.set_about(shop, "invoice/7/total", "#12", "alice");
    world.run_for(A_WHILE);
    let wakes_after_a_day = |world: &mut World| {
        world.run_for(Duration::from_secs(86_400));
        let posts = world.relays.posted.iter();
        posts.filter(|post| post.urgency == Urgency::News).count()
    };

    world.stop(shop);
    write(&mut world, alice, "shop", "Is it ready?").unwrap();
    assert_eq!(wakes_after_a_day(&mut world), 0);
    world.stop(alice);
    world.start(shop);
    assert_eq!(wakes_after_a_day(&mut world), 0);

    write(&mut world, shop, "alice", "Ready.").unwrap();
    assert_eq!(wakes_after_a_day(&mut world), 1);
    let gift = allod_sim::scenario::GrantOptions {
        mode: Mode::Give,
        until: None,
        lease: None,
    };
    let give = world.grant_command(shop, alice, &["invoice/7/total"], &gift);
    world.run_ok(shop, give);
    assert_eq!(wakes_after_a_day(&mut world), 2);
    let leak = breach::NotifyBreach {
        selectors: vec![CITY.parse().unwrap()],
        text: "Stolen.".to_owned(),
        ..breach::NotifyBreach::default()
    };
    world.run_ok(shop, leak);
    assert_eq!(wakes_after_a_day(&mut world), 3);
}
