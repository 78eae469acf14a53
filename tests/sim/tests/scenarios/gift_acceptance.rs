//! Tests that a gift counts as one's own only once its giver and kind are accepted, and that a
//! company refuses others.

use std::time::Duration;

use allod_protocol::{
    exchanges::rights::{Explanation, Reply, RequestStep, Right, SendRequest},
    model::{path::Kind, refusal::Refusal},
    operations::{fulfil::Fulfil, view},
    sharing::gift::acceptance::Decide,
    step::command::{self, Direction, GrantState, Mode, OnMissingField},
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, full_page, text_of},
};

use super::restore::backup;

const TOTALS: &str = "invoice/*/total";
const GIFT: GrantOptions = GrantOptions {
    mode: Mode::Give,
    until: None,
    lease: None,
};

fn decide(peer: &str, kind: &str, accepts: bool) -> Decide {
    Decide {
        peer: peer.to_owned(),
        kind: Kind::parse(kind).unwrap(),
        accepts,
    }
}

pub fn accept(world: &mut World, node: NodeId, peer: &str, kind: &str) {
    world.try_run(node, decide(peer, kind, true)).unwrap();
}

/// Alice, a shop that has one invoice about her, and her bank.
fn three(seed: u64) -> (World, [NodeId; 3]) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    let bank = world.company("bank");
    world.pair(alice, bank);
    world.set_about(shop, "invoice/7/total", "12", "alice");
    (world, [alice, shop, bank])
}

/// The values that wait to be accepted.
fn waiting(world: &mut World, node: NodeId) -> Vec<String> {
    world.settle();
    let listing = world.run_ok(
        node,
        view::Export {
            kind: None,
            page: full_page(),
        },
    );
    let mut texts = Vec::new();

    for one in &listing.items {
        let waits = one
            .fields
            .iter()
            .filter(|(field, _)| one.unaccepted.contains(field));
        texts.extend(waits.map(|(_, view)| text_of(&view.value)));
    }

    texts.sort();
    texts
}

fn totals_at(world: &mut World, bank: NodeId, alice: NodeId) -> Vec<String> {
    world.settle();
    world.column(bank, alice, "invoice", "total")
}

fn answered_access(world: &mut World, alice: NodeId, shop: NodeId) {
    let new = SendRequest {
        peer: "shop".to_owned(),
        right: Right::Access,
        paths: Vec::new(),
        text: String::new(),
    };
    let request = world
        .try_run(alice, new)
        .unwrap()
        .request
        .shown_id
        .to_full_string();
    world.settle();
    let explanation = Explanation {
        ground: String::new(),
        text: String::new(),
        told: Vec::new(),
    };
    let reply = Reply {
        request,
        step: RequestStep::Done,
        explanation,
    };

    world
        .try_run(
            shop,
            Fulfil {
                reply,
                keep: Vec::new(),
                until: None,
            },
        )
        .unwrap();
    world.settle();
}

#[test]
fn a_yes_holds_for_one_relationship_and_kind_through_a_new_name_a_restore_and_the_end() {
    let (mut world, [alice, shop, bank]) = three(2_700);
    world.set_about(shop, "advert/1/text", "buy", "alice");
    world.set_about(bank, "invoice/1/total", "99", "alice");
    world.grant_on(shop, alice, [TOTALS, "advert/*/text"], GIFT);
    world.grant_on(bank, alice, [TOTALS], GIFT);
    assert_eq!(waiting(&mut world, alice), ["12", "99", "buy"]);
    accept(&mut world, alice, "shop", "invoice");
    world.set_about(shop, "invoice/8/total", "20", "alice");
    assert_eq!(waiting(&mut world, alice), ["99", "buy"]);

    world.stop_and_restore(alice, backup(&world, alice));
    world.run_for(Duration::from_secs(400));
    assert_eq!(waiting(&mut world, alice), ["99", "buy"]);
    world.forget(alice, shop);
    for (peer, petname) in [("shop", "former"), ("bank", "shop")] {
        world.run_ok(
            alice,
            command::Rename {
                old: peer.to_owned(),
                new: petname.to_owned(),
            },
        );
    }
    assert_eq!(
        waiting(&mut world, alice),
        ["99", "buy"],
        "the name brings no yes with it"
    );
}

#[test]
fn a_star_takes_no_gift_that_waits_and_no_later_yes_widens_it() {
    let (mut world, [alice, shop, bank]) = three(2_701);
    world.set(alice, "invoice/own/total", "5");
    world.grant_on(shop, alice, [TOTALS], GIFT);
    let selectors = [TOTALS, "invoice/*/id"];
    let shown = world.inspect(alice, |tx| {
        view::preview(
            tx,
            None,
            &allod_protocol::model::postal::home(),
            &selectors.map(|one| one.parse().unwrap()),
            OnMissingField::Skip,
        )
        .unwrap()
    });
    assert_eq!(
        shown
            .iter()
            .map(|view| text_of(&view.value))
            .collect::<Vec<_>>(),
        ["5", "own"]
    );

    world.grant(alice, bank, selectors);
    accept(&mut world, alice, "shop", "invoice");
    world.set(shop, "invoice/7/total", "13");
    assert_eq!(totals_at(&mut world, bank, alice), ["5"]);
    assert_eq!(world.column(bank, alice, "invoice", "id"), ["own"]);
}

#[test]
fn an_answer_needs_no_yes_but_what_comes_after_it_does() {
    let (mut world, [alice, shop, bank]) = three(2_702);
    world.set_about(shop, "invoice/8/total", "20", "alice");
    world.grant_on(shop, alice, ["invoice/8/total"], GIFT);
    assert_eq!(waiting(&mut world, alice), ["20"]);
    answered_access(&mut world, alice, shop);
    assert!(
        waiting(&mut world, alice).is_empty(),
        "the answer holds the given value too"
    );
    world.grant(alice, bank, [TOTALS]);
    assert_eq!(totals_at(&mut world, bank, alice).len(), 2);

    world.set(shop, "invoice/7/note", "pays late");
    world.grant_on(shop, alice, [TOTALS, "invoice/*/note"], GIFT);
    assert_eq!(
        waiting(&mut world, alice),
        ["20", "pays late"],
        "by `*`, the second invoice arrives once more"
    );
    world.set(shop, "invoice/7/total", "999");
    assert_eq!(waiting(&mut world, alice), ["20", "999", "pays late"]);
    assert_eq!(
        totals_at(&mut world, bank, alice),
        ["20"],
        "the bank gets no new value, and keeps no outdated one"
    );
}

/// Her bills are the invoices that have a giver.
#[test]
fn a_given_invoice_keeps_its_giver_when_an_answer_holds_it_too() {
    for is_answered_first in [false, true] {
        let (mut world, [alice, shop, _]) = three(2_702);
        if is_answered_first {
            answered_access(&mut world, alice, shop);
        }
        world.grant_on(shop, alice, [TOTALS], GIFT);
        world.settle();
        answered_access(&mut world, alice, shop);

        let invoices = view::Export {
            kind: Some(Kind::parse("invoice").unwrap()),
            page: full_page(),
        };
        let invoices = world.run_ok(alice, invoices).items;
        assert_eq!(invoices.len(), 1);
        assert!(invoices[0].giver.is_some(), "{is_answered_first}");
    }
}

#[test]
fn a_company_refuses_a_gift_and_says_so_until_it_has_accepted_that_giver_and_kind() {
    let (mut world, [_, shop, bank]) = three(2_703);
    world.pair(shop, bank);
    world.set_about(bank, "invoice/1/total", "500", "shop");
    world.set_about(bank, "advert/1/text", "buy", "shop");
    let refused = world.grant_on(bank, shop, [TOTALS], GIFT);
    world.settle();
    let refused = world.grant_of(bank, &refused);
    accept(&mut world, shop, "bank", "invoice");
    let mixed = world.grant_on(bank, shop, [TOTALS, "advert/*/text"], GIFT);
    world.settle();
    for grant in [refused, world.grant_of(bank, &mixed)] {
        assert!(
            grant.given_back && grant.state == GrantState::Revoked,
            "{grant:?}"
        );
    }
    assert!(world.gifts(shop).is_empty());
    assert!(
        world
            .grants(shop, Direction::Held)
            .iter()
            .all(|grant| grant.given_back)
    );

    world.grant_on(bank, shop, [TOTALS], GIFT);
    assert!(waiting(&mut world, shop).is_empty());
    assert_eq!(world.gifts(shop).len(), 1);
    world.verify(shop);
}

#[test]
fn after_a_no_the_gift_stays_apart_and_a_new_one_is_refused() {
    let (mut world, [alice, shop, _]) = three(2_704);
    world.grant_on(shop, alice, [TOTALS], GIFT);
    world.grant_on(shop, alice, ["invoice/*/note", "advert/*/text"], GIFT);
    accept(&mut world, alice, "shop", "invoice");
    let (_, unwanted) = world
        .try_run(alice, decide("shop", "invoice", false))
        .unwrap();
    assert_eq!(
        (unwanted.len(), waiting(&mut world, alice)),
        (1, vec!["12".to_owned()])
    );

    let again = world.grant_on(shop, alice, ["invoice/7/total"], GIFT);
    assert_eq!(waiting(&mut world, alice), ["12"]);
    assert!(world.grant_of(shop, &again).given_back);

    for kind in ["renewal", "answer_file", "waiting_document", "rule"] {
        let refusal = world
            .try_run(alice, decide("shop", kind, true))
            .unwrap_err();
        assert_eq!(refusal, Refusal::ReservedKind { kind: kind.into() });
    }
}

#[test]
fn a_long_label_is_cut_and_a_long_text_is_not() {
    let (mut world, [alice, shop, _]) = three(2_706);
    for path in ["consumption/1/meter", "invoice/7/terms"] {
        world.set_about(shop, path, &"é".repeat(5_000), "alice");
        world.grant_on(shop, alice, [path], GIFT);
    }
    let texts = waiting(&mut world, alice);
    assert_eq!(texts, ["é".repeat(5_000), format!("{}…", "é".repeat(126))]);
}
