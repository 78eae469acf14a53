//! Tests that a company's restore brings back no old power before the company has reviewed it.

use std::time::Duration;

use allod_protocol::{
    back_office::{
        api_keys::{Scope, SecretHash},
        systems::ListDueWebhooks,
    },
    exchanges::rights::{RequestStep, Right},
    model::{purpose::Purpose, refusal::Refusal},
    operations::review::{ALL, Approve, GIFTS, List, SYSTEMS},
    peer::{pairing::code::RemoveCode, relationship::Relationship},
    step::command::{self, PeerState, PersonView, PurgeState, ReadPeople, Usage},
};
use allod_shop_engine::api_keys::{AddKey, RemoveKey, UseKey};
use allod_sim::{
    World,
    connector::Connector,
    network::NodeId,
    scenario::{set, text_of},
};

use super::{
    gift_acceptance::accept,
    restore::{backup, lent},
    rights_answers,
};

const A_WHILE: Duration = Duration::from_secs(3_600);
const PAST_THE_PAUSE: Duration = Duration::from_secs(4 * 86_400);

fn invoice(world: &mut World, shop: NodeId, to: NodeId, number: u8) -> Result<(), Refusal> {
    let peer = world.name(to).into();
    let purpose = Purpose::parse("DeliveryOfGoods").unwrap();
    let items = set(&format!("invoice/{number}/total"), &number.to_string()).items;
    world.try_run(
        shop,
        command::Give {
            peer,
            items,
            purpose,
        },
    )
}

fn invoices(world: &mut World, node: NodeId) -> String {
    world.run_for(A_WHILE);
    let mut totals = Vec::from_iter(world.gifts(node).values().map(|view| text_of(&view.value)));
    totals.sort();
    totals.join(" ")
}

fn customer(world: &mut World, shop: NodeId, name: &str) -> NodeId {
    let person = world.person(name);
    world.pair(shop, person);
    accept(world, person, "shop", "invoice");
    person
}

fn back_and_away(world: &mut World, shop: NodeId) -> (u64, u64) {
    let status = world.run_ok(shop, command::Status {});
    (status.peers_back, status.peers_away)
}

#[test]
fn keys_and_codes_of_a_backup_are_off_until_each_is_approved() {
    let mut world = World::seeded(48_101);
    let shop = world.company("shop");
    let ana = world.person("ana");
    let [kept, removed] = ["kept", "removed"].map(|name| {
        let hash = SecretHash::from_secret(name.as_bytes());
        let key = AddKey {
            name: name.to_owned(),
            scopes: vec![Scope::Feed],
            system: None,
            until: None,
            hash,
        };
        (world.run_ok(shop, key).id, hash)
    });
    let code = world.run_ok(
        shop,
        command::AddCode {
            ask: None,
            at: command::CodeAddresses::Here,
        },
    );
    let copy = backup(&world, shop);
    world.run_ok(shop, RemoveKey("removed".to_owned()));
    world.run_ok(
        shop,
        RemoveCode {
            code: code.id.to_full_string(),
        },
    );

    world.stop(shop);
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    let waiting = world.run_ok(shop, List);
    assert_eq!((waiting.keys.len(), waiting.codes.len()), (2, 1));
    assert_eq!(
        world.try_run(shop, UseKey(kept.1)).unwrap_err(),
        Refusal::Unauthorized {}
    );
    let reprinted = world.run_ok(shop, command::Codes {}).remove(0).text;
    assert!(world.scan(ana, &reprinted).is_err());

    world.run_ok(shop, Approve(kept.0.to_full_string()));
    assert!(
        world.try_run(shop, UseKey(kept.1)).is_ok()
            && world.try_run(shop, UseKey(removed.1)).is_err()
    );
    assert!(matches!(
        world.try_run(shop, Approve("k-".to_owned())),
        Err(Refusal::NothingToReview { .. })
    ));
    world.run_ok(shop, Approve(code.id.to_full_string()));
    assert!(world.scan(ana, &reprinted).is_ok());
}

#[test]
fn a_restored_company_confirms_no_purge_until_it_has_said_which_systems_keep_copies() {
    let mut world = World::seeded(48_102);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let copy = backup(&world, shop);
    Connector::register(&mut world, shop, "crm").follow(&mut world);

    world.stop(shop);
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    world.revoke(alice, &grant);
    world.run_for(Duration::from_secs(4 * 86_400));
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Awaited);
    let request = rights_answers::ask(&mut world, alice, "shop", Right::Access, &[]);
    let answer = rights_answers::answer(request, RequestStep::Done, &[]);
    assert_eq!(
        world.try_run(shop, answer).unwrap_err(),
        Refusal::SystemsUnreviewed {}
    );
    assert_eq!(
        world.try_run(shop, ListDueWebhooks).unwrap_err(),
        Refusal::SystemsUnreviewed {}
    );
    world.run_ok(shop, Approve(SYSTEMS.to_owned()));
    world.run_ok(shop, ListDueWebhooks);
    world.run_for(Duration::from_secs(900));
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
}

#[test]
fn one_approval_sends_invoices_to_those_heard_before_it_and_to_those_heard_later() {
    let mut world = World::seeded(54_101);
    let shop = world.company("shop");
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|name| customer(&mut world, shop, name));
    invoice(&mut world, shop, ana, 1).unwrap();
    invoice(&mut world, shop, ben, 2).unwrap();
    world.settle();
    let copy = backup(&world, shop);
    [shop, ben, cleo]
        .into_iter()
        .for_each(|node| world.stop(node));
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    world.run_for(A_WHILE);
    for person in [ana, ben] {
        assert_eq!(
            invoice(&mut world, shop, person, 3),
            Err(Refusal::GiftsUnreviewed {})
        );
    }

    let waiting = world.run_ok(shop, Approve(ALL.to_owned()));
    assert!(!waiting.gifts && waiting.systems.is_none());
    world.run_for(A_WHILE);
    assert_eq!(world.peer(shop, ana).state, PeerState::Paired);
    // Ben has a gift that covers his invoice, and Cleo needs her first.
    for (person, number) in [(ana, 3), (ben, 4), (cleo, 5)] {
        invoice(&mut world, shop, person, number).unwrap();
    }
    assert_eq!(invoices(&mut world, ana), "1 3");
    assert_eq!(back_and_away(&mut world, shop), (1, 2));

    world.stop(shop);
    [shop, ben, cleo]
        .into_iter()
        .for_each(|node| world.start(node));
    assert_eq!(
        [ana, ben, cleo].map(|person| invoices(&mut world, person)),
        ["1 3", "2 4", "5"]
    );
    assert_eq!(back_and_away(&mut world, shop), (3, 0));
}

#[test]
fn the_approval_sends_nothing_to_somebody_who_may_have_stolen_a_customers_backup() {
    for is_known_to_the_backup in [false, true] {
        let mut world = World::seeded(54_102);
        let shop = world.company("shop");
        let ana = customer(&mut world, shop, "ana");
        invoice(&mut world, shop, ana, 1).unwrap();
        world.settle();
        let stolen = backup(&world, ana);
        if is_known_to_the_backup {
            world.stop_and_restore_unannounced(ana, stolen.clone());
            world.run_for(A_WHILE);
        }

        let copy = backup(&world, shop);
        world.stop(shop);
        if !is_known_to_the_backup {
            world.stop_and_restore_unannounced(ana, stolen);
        }

        world.restore_unreviewed(shop, copy);
        world.start(shop);
        world.run_ok(shop, Approve(GIFTS.to_owned()));
        world.run_for(A_WHILE);
        invoice(&mut world, shop, ana, 2).unwrap();
        assert_eq!(invoices(&mut world, ana), "1", "{is_known_to_the_backup}");

        world.announce_restore(ana);
        assert_eq!(invoices(&mut world, ana), "1 2");
    }
}

#[test]
fn the_approval_sends_nothing_to_a_thief_whose_backup_is_older_than_her_first_invoice() {
    let mut world = World::seeded(54_105);
    let shop = world.company("shop");
    let ana = customer(&mut world, shop, "ana");
    world.settle();
    let stolen = backup(&world, ana);
    invoice(&mut world, shop, ana, 1).unwrap();
    world.settle();
    let copy = backup(&world, shop);
    [shop, ana].into_iter().for_each(|node| world.stop(node));
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    world.run_ok(shop, Approve(ALL.to_owned()));
    invoice(&mut world, shop, ana, 2).unwrap();

    world.stop_and_restore_unannounced(ana, stolen);
    assert_eq!(invoices(&mut world, ana), "");
    world.run_for(PAST_THE_PAUSE);
    assert_eq!(invoices(&mut world, ana), "");
}

#[test]
fn a_paused_customer_shows_which_loans_still_stand_and_no_value() {
    let (mut world, alice, shop, city) = lent(54_103);
    world.set(alice, "contact/me/phone", "0611");
    let phone = world.grant(alice, shop, ["contact/me/phone"]);
    world.settle();
    let read = |world: &mut World| {
        let people = Vec::from_iter(
            world
                .inspect(shop, |tx| Relationship::load_all(tx).unwrap())
                .iter()
                .map(|one| one.id),
        );
        let PersonView {
            is_paused,
            withheld,
            grants: loans,
            ..
        } = world
            .run_ok(
                shop,
                ReadPeople {
                    people,
                    purposes: None,
                    usage: Usage::Retained,
                },
            )
            .remove(0);

        (
            is_paused,
            withheld.len(),
            loans
                .iter()
                .chain(&withheld)
                .map(|loan| loan.records.len())
                .sum::<usize>(),
        )
    };
    let copy = backup(&world, shop);
    world.revoke(alice, &phone);
    world.settle();
    world.stop(alice);
    world.stop_and_restore_unannounced(shop, copy);
    assert_eq!(read(&mut world), (true, 2, 0));

    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(read(&mut world), (true, 2, 0));

    world.confirm_restore(alice, shop);
    assert_eq!(read(&mut world), (false, 0, 1));
    world.revoke(alice, &city);
    world.settle();
    assert_eq!(read(&mut world), (false, 0, 0));
}

#[test]
fn a_system_may_not_keep_a_paused_loan_from_which_a_value_was_removed() {
    let (mut world, alice, shop, _) = lent(54_104);
    Connector::register(&mut world, shop, "crm").follow(&mut world);
    world.run_ok(
        alice,
        command::Remove {
            path: "contact/me/city".parse().unwrap(),
        },
    );
    world.settle();
    world.stop_and_restore_unannounced(shop, backup(&world, shop));
    world.run_for(A_WHILE);

    let people = Vec::from_iter(
        world
            .inspect(shop, |tx| Relationship::load_all(tx).unwrap())
            .iter()
            .map(|one| one.id),
    );
    let person = world
        .run_ok(
            shop,
            ReadPeople {
                people,
                purposes: None,
                usage: Usage::Retained,
            },
        )
        .remove(0);
    assert!(person.is_paused && person.withheld.is_empty(), "{person:?}");
}
