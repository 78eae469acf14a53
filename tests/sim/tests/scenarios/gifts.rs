//! Tests that a company's gift becomes the person's own, changes nothing else, and is not lent on
//! by itself.

use std::time::Duration;

use allod_imports_engine::commands::Import;
use allod_protocol::{
    dispatch::kinds::Body,
    model::{
        id::{AskId, GrantId},
        limits::FIELDS_PER_RECORD_MAX,
        path::{FieldName, FieldPath, Selector},
        purpose::Purpose,
        refusal::{Code, Refusal},
        value::Value,
    },
    operations::view,
    peer::relationship::Relationship,
    sharing::{agreement, gift},
    step::command::{self, Direction, ImportItem, Lending, Mode, PurgeState},
    wire::body::{Asked, Granted},
};
use allod_sim::{
    World,
    malicious_peer::MaliciousPeer,
    network::NodeId,
    scenario::{GrantOptions, set, text_of},
};

use super::{gift_acceptance::accept, restore::backup};

const TOTALS: &str = "invoice/*/total";
pub const GIFT: GrantOptions = GrantOptions {
    mode: Mode::Give,
    until: None,
    lease: None,
};

/// A shop that has one invoice about Alice, who has accepted its invoices.
fn invoiced(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set_about(shop, "invoice/7/total", "12", "alice");
    accept(&mut world, alice, "shop", "invoice");
    (world, alice, shop)
}

fn given(world: &mut World, node: NodeId) -> Vec<String> {
    world.settle();
    let mut texts: Vec<String> = world
        .gifts(node)
        .values()
        .map(|view| text_of(&view.value))
        .collect();
    texts.sort();
    texts
}

fn path_of(world: &World, node: NodeId, text: &str) -> FieldPath {
    world
        .gifts(node)
        .into_iter()
        .find(|(_, view)| text_of(&view.value) == text)
        .expect("it was given")
        .0
}

fn another_company(world: &mut World, alice: NodeId) -> NodeId {
    let bank = world.company("bank");
    world.pair(alice, bank);
    bank
}

#[test]
fn a_gift_becomes_a_record_with_the_company_as_its_source_and_later_versions_follow() {
    let (mut world, alice, shop) = invoiced(1_720);
    world.set(shop, "invoice/8/total", "about nobody");
    world.grant_on(shop, alice, [TOTALS, "invoice/*/id"], GIFT);
    assert_eq!(given(&mut world, alice), ["12", "7"]);
    let total = path_of(&world, alice, "12");
    assert_eq!(world.gifts(alice)[&total].source, "given:shop");
    assert_eq!(
        world.own_text(alice, &format!("{}/their_id", total.record)),
        "7"
    );
    world.set(shop, "invoice/7/total", "13");
    assert_eq!(world.own_text(alice, &total.to_string()), "13");
    world.verify(alice);
}

#[test]
fn every_end_stops_later_versions_and_removes_nothing() {
    for end in ["revoke", "expire", "they forget", "we forget", "refuse"] {
        let (mut world, alice, shop) = invoiced(1_721);
        world.set_about(shop, "invoice/8/total", "20", "alice");
        let grant = world.grant_on(
            shop,
            alice,
            [TOTALS],
            GrantOptions {
                until: Some(Duration::from_secs(3_600)),
                ..GIFT
            },
        );
        world.remove(shop, "invoice/8");

        match end {
            "revoke" => drop(world.revoke(shop, &grant)),
            "expire" => world.run_for(Duration::from_secs(4_000)),
            "they forget" => world.forget(shop, alice),
            "we forget" => world.forget(alice, shop),
            _ => world.give_back(alice, &grant),
        }

        world.set(shop, "invoice/7/total", "13");
        assert_eq!(given(&mut world, alice), ["12", "20"], "{end}");
        assert_eq!(
            world.grant_of(shop, &grant).purge,
            PurgeState::None,
            "{end}: nobody is told that a gift was dropped"
        );
    }
}

#[test]
fn a_gift_changes_no_record_that_this_company_did_not_give() {
    let (mut world, alice, shop) = invoiced(1_722);
    let bank = another_company(&mut world, alice);
    world.set(alice, "contact/me/iban", "hers");
    for (company, text) in [(bank, "the bank's"), (shop, "the shop's")] {
        world.set(company, "contact/me/iban", text);
        world.grant_on(company, alice, ["contact/me/iban"], GIFT);
    }
    let banks = path_of(&world, alice, "the bank's").to_string();
    world.set(shop, &banks, "aimed at the bank's");
    world.grant_on(shop, alice, [&banks], GIFT);
    assert_eq!(world.own_text(alice, "contact/me/iban"), "hers");
    assert_eq!(
        given(&mut world, alice),
        ["aimed at the bank's", "the bank's", "the shop's"]
    );

    let selector = "invoice/7/total";
    let place = world.inspect(alice, |tx| {
        gift::local_path(
            &Relationship::resolve(tx, "shop").unwrap(),
            &selector.parse().unwrap(),
            None,
        )
    });
    world.set(alice, &place.to_string(), "here first");
    world.grant_on(shop, alice, [selector], GIFT);
    assert_eq!(world.own_text(alice, &place.to_string()), "here first");
}

#[test]
fn no_star_that_was_lent_before_covers_a_gift() {
    let (mut world, alice, shop) = invoiced(1_723);
    let bank = another_company(&mut world, alice);
    world.set(alice, "invoice/own/total", "5");
    world.grant(alice, bank, [TOTALS, "invoice/*/id"]);
    world.settle();
    let written = world.peer(alice, bank).our_sequence;
    world.set_about(shop, "invoice/8/total", "20", "alice");
    world.grant_on(shop, alice, [TOTALS], GIFT);
    world.remove(alice, &path_of(&world, alice, "20").record.to_string());
    assert_eq!(given(&mut world, alice), ["12"]);
    assert_eq!(
        world.peer(alice, bank).our_sequence,
        written,
        "the bank hears of no arrival and no removal"
    );
    let access = view::AccessField {
        path: path_of(&world, alice, "12"),
    };
    assert!(
        world
            .run_ok(alice, access)
            .iter()
            .all(|grant| grant.peer != "bank")
    );

    // After a restore whole columns are handed over again.
    world.stop_and_restore(alice, backup(&world, alice));
    world.run_for(Duration::from_secs(400));
    world.resume(alice, bank);
    world.settle();
    assert_eq!(world.column(bank, alice, "invoice", "total"), ["5"]);
}

#[test]
fn no_star_that_was_lent_before_reads_a_gift_live() {
    let (mut world, alice, shop) = invoiced(1_724);
    let bank = another_company(&mut world, alice);
    world.grant_on(
        alice,
        bank,
        [TOTALS],
        GrantOptions {
            mode: Mode::Reference,
            ..GIFT
        },
    );
    world.grant_on(shop, alice, [TOTALS], GIFT);
    let pseudonym = world
        .pseudonyms(alice, "bank", &[path_of(&world, alice, "12").record])
        .remove(0);
    assert_eq!(
        world.refused(bank, alice, &format!("invoice/{pseudonym}/total")),
        Code::NotFound
    );
}

#[test]
fn a_star_that_is_lent_afterwards_covers_the_fields_that_were_there_and_follows_them() {
    let (mut world, alice, shop) = invoiced(1_725);
    let bank = another_company(&mut world, alice);
    world.grant_on(shop, alice, [TOTALS, "invoice/*/note"], GIFT);
    world.grant(alice, bank, [TOTALS, "invoice/*/note"]);
    world.set(shop, "invoice/7/total", "13");
    world.set(shop, "invoice/7/note", "pays late");
    assert_eq!(given(&mut world, alice), ["13", "pays late"]);
    assert_eq!(world.column(bank, alice, "invoice", "total"), ["13"]);
    assert!(world.column(bank, alice, "invoice", "note").is_empty());
}

#[test]
fn what_is_resent_undoes_no_removal_and_no_correction() {
    let (mut world, alice, shop) = invoiced(1_726);
    world.set_about(shop, "invoice/8/total", "20", "alice");
    world.grant_on(shop, alice, [TOTALS], GIFT);
    world.set(
        alice,
        &path_of(&world, alice, "12").to_string(),
        "corrected",
    );
    world.remove(alice, &path_of(&world, alice, "20").to_string());
    for whom in ["nobody", "alice"] {
        world.set_subject(shop, "invoice/7", whom);
        world.set_subject(shop, "invoice/8", whom);
    }
    assert_eq!(given(&mut world, alice), ["corrected"]);
}

#[test]
fn a_refused_gift_can_be_removed_whole_and_nothing_else_goes_with_it() {
    let (mut world, alice, shop) = invoiced(1_727);
    world.confirm_name(shop, "alice");
    let item = |number| {
        let fields = vec![(
            FieldName::parse("text").unwrap(),
            Value::text(format!("buy {number}")),
        )];
        ImportItem {
            about: Some("alice".to_owned()),
            ..ImportItem::new(format!("advert/{number}").parse().unwrap(), fields)
        }
    };

    world.run_ok(
        shop,
        Import::new((0..120).map(item).collect(), "adverts.csv"),
    );
    world.set(shop, "invoice/7/note", "buy more");
    world.grant_on(shop, alice, [TOTALS], GIFT);
    let grant = world.grant_on(shop, alice, ["advert/*/text", "invoice/*/note"], GIFT);
    world.set(
        alice,
        &path_of(&world, alice, "buy 3").to_string(),
        "my note",
    );
    world.give_back(alice, &grant);
    let mut after = None;

    while let (_, Some(next)) = world.run_ok(
        alice,
        command::RemoveGift {
            grant: grant.clone(),
            after,
        },
    ) {
        after = Some(next);
    }
    assert_eq!(given(&mut world, alice), ["12", "my note"]);
}

#[test]
fn a_full_record_does_not_block_the_givers_log() {
    let (mut world, alice, shop) = invoiced(1_728);
    world.grant_on(shop, alice, [TOTALS, "invoice/*/note"], GIFT);
    let record = path_of(&world, alice, "12").record;
    for number in 1..FIELDS_PER_RECORD_MAX {
        world.set(alice, &format!("{record}/f{number}"), "");
    }
    world.set(shop, "invoice/7/note", "one too many");
    world.set(shop, "invoice/7/total", "13");
    assert_eq!(world.own_text(alice, &format!("{record}/total")), "13");
}

#[test]
fn a_person_gives_nothing_and_is_not_asked_to() {
    let (mut world, alice, shop) = invoiced(1_729);
    let command = world.grant_command(alice, shop, &[TOTALS], &GIFT);
    assert_eq!(
        world.try_run(alice, command).unwrap_err(),
        Refusal::OnlyCompaniesGive {}
    );
    let lending = world.grant_command(shop, alice, &[TOTALS], &GIFT).lending;
    let ask = command::Ask {
        lending: lending.clone(),
        optional: Vec::new(),
        reason: None,
        benefit: None,
        lease: None,
    };
    assert_eq!(world.try_run(shop, ask).unwrap_err(), Refusal::GiftAsked {});

    let selectors = lending.selectors;
    let purpose = lending.purpose;
    let mode = Mode::Give;
    let asked = Asked {
        ask: AskId::from_bytes([1; 16]),
        required: selectors.clone(),
        optional: Vec::new(),
        purpose: purpose.clone(),
        reason: String::new(),
        benefit: String::new(),
        until: None,
        mode,
    };
    let granted = Granted {
        grant: GrantId::from_bytes([1; 16]),
        ask: None,
        selectors,
        purpose,
        mode,
        not_before: world.wall_clock(alice),
        not_after: None,
        lease_ms: None,
        reads_per_hour: 0,
        agreement: agreement::built_in_hash(),
    };
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    evil.append_and_send(&mut world, &Body::Asked(asked), None);
    evil.append_and_send(&mut world, &Body::Granted(granted), None);
    assert_eq!(world.peer(shop, alice).their_sequence, evil.written(&world));
    assert!(world.asks(shop).is_empty() && world.grants(shop, Direction::Held).is_empty());
}

#[test]
fn a_reserved_kind_is_never_asked_for_lent_or_written_by_a_gift() {
    let (mut world, alice, shop) = invoiced(1_740);
    let selectors: Vec<Selector> = vec!["company/*/name".parse().unwrap()];
    let purpose = Purpose::parse("delivery").unwrap();
    let mode = Mode::Follow;
    let lending = Lending {
        peer: "shop".into(),
        selectors: selectors.clone(),
        purpose: purpose.clone(),
        until: None,
        mode,
        terms: None,
    };
    let refusal = world
        .try_run(
            alice,
            command::Grant {
                lending,
                lease: None,
                address: None,
            },
        )
        .unwrap_err();
    assert_eq!(
        refusal,
        Refusal::ReservedKind {
            kind: "company".into()
        }
    );

    let place = world.inspect(alice, |tx| {
        gift::local_path(
            &Relationship::resolve(tx, "shop").unwrap(),
            &"rule/all/lend".parse().unwrap(),
            None,
        )
    });
    assert_eq!(place.record.kind.as_str(), "their_rule");

    let ask = AskId::from_bytes([1; 16]);
    let reason = String::new();
    let benefit = String::new();
    let asked = Asked {
        ask,
        required: selectors,
        optional: Vec::new(),
        purpose,
        reason,
        benefit,
        until: None,
        mode,
    };
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    evil.append_and_send(&mut world, &Body::Asked(asked), None);
    assert_eq!(world.peer(alice, shop).their_sequence, evil.written(&world));
    assert!(world.asks(alice).is_empty());
}

fn give(world: &mut World, shop: NodeId, path: &str, text: &str) -> Result<(), Refusal> {
    let items = set(path, text).items;
    let purpose = Purpose::parse("DeliveryOfGoods").unwrap();
    world.try_run(
        shop,
        command::Give {
            peer: "alice".into(),
            items,
            purpose,
        },
    )
}

#[test]
fn invoices_arrive_again_once_she_accepts_what_she_had_refused() {
    let (mut world, alice, shop) = invoiced(114_004);
    give(&mut world, shop, "invoice/7/total", "12").unwrap();
    let gift = world
        .stored_grants(alice, command::Direction::Held)
        .remove(0);
    world.give_back(alice, &gift.shown_id.to_string());
    world.settle();
    let refused = give(&mut world, shop, "invoice/9/total", "55").unwrap_err();
    assert_eq!(refused.id(), "give-refused");

    super::gift_acceptance::accept(&mut world, alice, "shop", "invoice");
    world.settle();
    give(&mut world, shop, "invoice/9/total", "55").unwrap();
    world.settle();
    assert!(given(&mut world, alice).contains(&"55".to_owned()));
}

#[test]
fn an_invoice_with_a_number_stays_as_it_was_delivered() {
    let (mut world, alice, shop) = invoiced(48_402);
    give(&mut world, shop, "invoice/7/total", "12").unwrap();
    give(&mut world, shop, "invoice/7/number", "F-7").unwrap();
    give(&mut world, shop, "invoice/7/paid_by", "me").unwrap();
    assert_eq!(given(&mut world, alice), ["12", "F-7"]);

    give(&mut world, shop, "invoice/7/total", "512").unwrap();
    give(&mut world, shop, "invoice/7/vat", "85").unwrap();
    assert_eq!(given(&mut world, alice), ["12", "512", "85", "F-7", "F-7"]);
    let successor = path_of(&world, alice, "512").record;
    assert_ne!(path_of(&world, alice, "12").record, successor);
    assert_eq!(path_of(&world, alice, "85").record, successor);

    for total in ["2", "3", "4"] {
        give(&mut world, shop, "invoice/7/total", total).unwrap();
        world.settle();
    }
    let texts = given(&mut world, alice);
    assert_eq!(texts[..5], ["12", "2", "3", "512", "85"]);
    world.verify(alice);
}

#[test]
fn giving_one_invoice_gives_no_draft_that_is_written_before_or_after_it() {
    let (mut world, alice, shop) = invoiced(48_401);
    give(&mut world, shop, "invoice/8/total", "20").unwrap();
    world.set_about(shop, "invoice/draft/total", "a draft", "alice");
    give(&mut world, shop, "invoice/9/total", "30").unwrap();
    give(&mut world, shop, "invoice/9/note", "thank you").unwrap();
    world.set(shop, "invoice/8/note", "a slow payer");
    let items = set("invoice/all/total", "for nobody in particular").items;
    let purpose = Purpose::parse("DeliveryOfGoods").unwrap();
    world.run_ok(
        shop,
        command::Give {
            peer: "everybody".into(),
            items,
            purpose,
        },
    );
    assert_eq!(given(&mut world, alice), ["20", "30", "thank you"]);

    give(&mut world, shop, "invoice/7/total", "12").unwrap();
    assert_eq!(given(&mut world, alice), ["12", "20", "30", "thank you"]);
    assert!(matches!(
        give(&mut world, shop, "contact/me/iban", "his"),
        Err(Refusal::GiftOwnDetails { .. })
    ));
}
