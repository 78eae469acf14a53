//! Tests that a company's node carries out a rights request, and that the values reach only the
//! asker.

use std::{collections::BTreeSet, time::Duration};

use allod_crypto::XWingSecret;
use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::rights::{
        AnswerKey, Answered, Contents, Explanation, Fetch, Item, Outcome, Part, PartBinding, Reply,
        Request, RequestId, RequestState, RequestStep, Requested, Right, SendRequest, ShowRequest,
        Tally, Transfer,
    },
    model::{codec::Coded, refusal::Refusal, value::Value},
    operations::fulfil::Fulfil,
    peer::{case::Case, log},
    step::{
        command::{Direction, Mode, PurgeState},
        table::Table,
    },
    wire::extras::{Extras, Speaks},
};
use allod_sim::{World, malicious_peer::MaliciousPeer, network::NodeId, scenario::GrantOptions};
use strum::IntoEnumIterator;

use super::{
    restore::backup,
    rights::{A_WHILE, both_are_off, paired, restore, show},
};

pub fn ask(
    world: &mut World,
    person: NodeId,
    company: &str,
    right: Right,
    paths: &[&str],
) -> RequestId {
    let paths = paths.iter().map(ToString::to_string).collect();
    let id = world
        .try_run(
            person,
            SendRequest {
                peer: company.to_owned(),
                right,
                paths,
                text: String::new(),
            },
        )
        .unwrap()
        .request
        .shown_id;
    world.settle();
    id
}

pub fn answer(id: RequestId, step: RequestStep, keep: &[&str]) -> Fulfil {
    let explanation = Explanation {
        ground: "bills".to_owned(),
        text: String::new(),
        told: vec!["Post".to_owned()],
    };
    Fulfil {
        reply: Reply {
            request: id.to_full_string(),
            step,
            explanation,
        },
        keep: keep.iter().map(ToString::to_string).collect(),
        until: None,
    }
}

pub fn done(world: &mut World, company: NodeId, id: RequestId) {
    world
        .try_run(company, answer(id, RequestStep::Done, &[]))
        .unwrap();
    world.settle();
}

/// The marked values, which begin with `#`, among all that a node was given.
pub fn marks(world: &World, node: NodeId) -> BTreeSet<String> {
    world
        .gifts(node)
        .values()
        .map(|view| view.value.to_string())
        .filter(|text| text.contains('#'))
        .collect()
}

fn stored(world: &World, node: NodeId, path: &str) -> Option<String> {
    world
        .stored_value(node, &path.parse().unwrap())
        .map(|(text, _)| text)
}

pub fn with_an_order(seed: u64) -> (World, NodeId, NodeId) {
    let (mut world, alice, shop) = paired(seed);
    world.set_about(shop, "order/7/item", "#lamp", "alice");
    (world, alice, shop)
}

#[test]
fn of_fifty_customers_one_gets_all_that_is_hers_and_keeps_it() {
    const KINDS: [&str; 10] = [
        "account",
        "address",
        "consumption",
        "contact",
        "document",
        "event",
        "identity",
        "order",
        "preference",
        "transaction",
    ];
    let mut world = World::seeded(2_201);
    let shop = world.company("shop");

    for number in 0..50 {
        let name = format!("c{number}");
        let person = world.person_behind_nat(&name);
        world.pair(shop, person);
        world.set(person, "contact/me/city", &format!("#{name} lent"));
        world.set(person, "meter/1/reading", &format!("#{name} column"));
        world.grant(person, shop, ["contact/me/city", "meter/*/reading"]);
        let others = [
            ("profile", "risk", "former"),
            ("profile", "risk", "risk"),
            ("profile", "risk.concluded", "criteria"),
        ];

        for (kind, field, mark) in KINDS
            .map(|kind| (kind, "note", kind))
            .into_iter()
            .chain(others)
        {
            world.set_about(
                shop,
                &format!("{kind}/{name}/{field}"),
                &format!("#{name} {mark}"),
                &name,
            );
        }
    }

    world.set(shop, "order/stock/note", "#nobody");
    world.set_about(shop, "order/prices/note", "#everybody", "everybody");
    let [her, porter, prier] = ["c17", "c18", "c19"].map(|name| world.named(name).unwrap());
    let gift = world.grant_on(
        shop,
        her,
        ["order/*/id"],
        GrantOptions {
            mode: Mode::Give,
            ..GrantOptions::default()
        },
    );

    for (person, right, paths) in [
        (her, Right::Access, &[][..]),
        (porter, Right::Port, &[]),
        (prier, Right::Access, &["order/c17"]),
    ] {
        let id = ask(&mut world, person, "shop", right, paths);
        done(&mut world, shop, id);
    }

    let of = |name: &str, more: &[&str]| {
        KINDS
            .iter()
            .chain(more)
            .map(|mark| format!("#{name} {mark}"))
            .collect()
    };
    assert_eq!(
        marks(&world, her),
        of("c17", &["lent", "column", "former", "risk", "criteria"])
    );
    assert_eq!(marks(&world, porter), of("c18", &["lent", "column"]));
    assert!(world.gifts(prier).is_empty());

    let hers = world.gifts(her);
    let values_of = |kind: &str| {
        let of_kind = hers
            .iter()
            .filter(|(path, _)| path.record.kind.as_str() == kind);
        of_kind
            .map(|(_, view)| view.value.to_string())
            .collect::<Vec<_>>()
            .join("\n")
    };
    assert_eq!(
        values_of("company_log").matches("Paired").count(),
        2,
        "the log is that of one relationship"
    );
    assert_eq!(
        values_of("order")
            .lines()
            .filter(|line| *line == "c17")
            .count(),
        1,
        "what was given is not there twice"
    );

    world.revoke(shop, &gift);
    world.forget(shop, her);
    world.settle();
    assert_eq!(world.gifts(her), hers);
}

#[test]
fn a_record_that_changed_hands_does_not_show_the_former_customers_values() {
    let (mut world, alice, shop) = paired(2_290);
    let bob = world.person_behind_nat("bob");
    world.pair(shop, bob);
    world.set_about(shop, "flat/1/tenant", "#bob", "bob");
    world.set_about(shop, "flat/1/tenant", "#alise", "alice");
    world.set_about(shop, "flat/1/tenant", "#alice", "alice");
    world.set_about(shop, "flat/2/phone", "#his", "bob");
    world.set_subject(shop, "flat/2", "nobody");
    world.set_about(shop, "flat/2/phone", "#hers", "alice");
    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    done(&mut world, shop, id);
    assert_eq!(
        marks(&world, alice),
        BTreeSet::from(["#alice", "#alise", "#hers"].map(str::to_owned))
    );
}

#[test]
fn a_record_that_changed_hands_shows_only_criteria_that_were_set_since() {
    let (mut world, alice, shop) = paired(2_291);
    let bob = world.person_behind_nat("bob");
    world.pair(shop, bob);
    world.set_about(shop, "flat/1/risk.concluded", "#his debts", "bob");
    world.set_about(shop, "flat/1/band.concluded", "#size", "bob");
    world.set_about(shop, "flat/1/risk", "#low", "alice");
    world.set_about(shop, "flat/1/band.concluded", "#size", "alice");
    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    done(&mut world, shop, id);
    assert_eq!(
        marks(&world, alice),
        BTreeSet::from(["#low", "#size"].map(str::to_owned))
    );
}

#[test]
fn a_long_answer_arrives_after_forget_weeks_of_absence_and_an_erasure() {
    let (mut world, alice, shop) = with_an_order(2_202);
    for number in 0..3 {
        world.set_about(
            shop,
            &format!("rule/{number}/text"),
            &format!("#{number}").repeat(50_000),
            "alice",
        );
    }
    world.forget(alice, shop);
    world.run_for(A_WHILE);
    let [access, erase] =
        [Right::Access, Right::Erase].map(|right| ask(&mut world, alice, "shop", right, &[]));
    world.stop(alice);
    done(&mut world, shop, access);
    done(&mut world, shop, erase);
    assert_eq!(world.rows(shop, Table::RecordPacks), 0);
    both_are_off(&mut world, [shop, alice], 50);
    let view = show(&mut world, alice, access);
    assert_eq!(
        (view.transfer, view.request.outcome.unwrap().parts),
        (Some(Transfer::Complete), 3)
    );
    assert_eq!(marks(&world, alice).len(), 4);
    assert!(
        world
            .gifts(alice)
            .keys()
            .all(|path| !path.record.kind.is_reserved())
    );
    assert!(!world.peer(alice, shop).online, "the two part again");

    both_are_off(&mut world, [shop, alice], 4 * 366);
    assert_eq!(
        world.rows(shop, Table::Rights),
        0,
        "the proof holds no values"
    );
    assert_eq!(
        show(&mut world, alice, erase).request.outcome,
        show(&mut world, shop, erase).request.outcome
    );
    both_are_off(&mut world, [shop, alice], 366);
    for node in [alice, shop] {
        assert!(matches!(
            world.try_run(node, ShowRequest(erase.to_full_string())),
            Err(Refusal::NoSuchCase { .. })
        ));
        assert_eq!(world.rows(node, Table::Rights), 0);
    }
    assert_eq!(marks(&world, alice).len(), 4);
}

#[test]
fn whoever_restores_a_backup_waits_three_days_for_values_and_for_an_erasure() {
    for has_left in [false, true] {
        let (mut world, alice, shop) = with_an_order(2_203);
        if has_left {
            world.forget(alice, shop);
        }

        let access = ask(&mut world, alice, "shop", Right::Access, &[]);
        let before = backup(&world, alice);
        done(&mut world, shop, access);
        world.stop_and_restore_unannounced(alice, before);
        both_are_off(&mut world, [shop, alice], 0);
        let erase = ask(&mut world, alice, "shop", Right::Erase, &[]);
        assert!(
            world
                .try_run(shop, answer(erase, RequestStep::Done, &[]))
                .is_err(),
            "it has not been taken yet"
        );

        both_are_off(&mut world, [shop, alice], 2);
        assert_eq!(marks(&world, alice).len(), 0);
        both_are_off(&mut world, [shop, alice], 1);
        world.run_for(Duration::from_secs(900));
        assert_eq!(marks(&world, alice).len(), 1, "{has_left}");
        done(&mut world, shop, erase);
    }
}

#[test]
fn a_restored_company_still_delivers_and_finds_an_undone_erasure_in_its_queue() {
    for knows_the_erasure in [false, true] {
        let (mut world, alice, shop) = with_an_order(2_204);
        let access = ask(&mut world, alice, "shop", Right::Access, &[]);
        world.stop(alice);
        done(&mut world, shop, access);
        let answered = backup(&world, shop);
        world.stop_and_restore_unannounced(shop, answered);
        both_are_off(&mut world, [shop, alice], 0);
        assert_eq!(marks(&world, alice).len(), 0);

        world.confirm_restore(alice, shop);
        assert_eq!(marks(&world, alice).len(), 1);
        let early = backup(&world, shop);
        let erase = ask(&mut world, alice, "shop", Right::Erase, &[]);
        let before = if knows_the_erasure {
            backup(&world, shop)
        } else {
            early
        };
        done(&mut world, shop, erase);
        restore(&mut world, shop, before);
        assert_eq!(show(&mut world, shop, erase).state, RequestState::Waiting);
        done(&mut world, shop, erase);
        assert_eq!(world.rows(shop, Table::RecordPacks), 0);
    }
}

#[test]
fn an_erasure_says_what_went_what_stays_why_and_until_when() {
    let (mut world, alice, shop) = with_an_order(2_205);
    world.set_about(shop, "order/7/total", "12", "alice");
    world.set_about(shop, "profile/a/risk", "low", "alice");
    world.set(shop, "order/8/item", "#not hers");
    world.set(alice, "contact/me/city", "Lyon");
    world.grant(alice, shop, ["contact/me/city"]);
    world.grant(shop, alice, ["profile/a/risk"]);
    let id = ask(&mut world, alice, "shop", Right::Erase, &[]);
    assert!(matches!(
        world.try_run(shop, answer(id, RequestStep::Partly, &["ordre"])),
        Err(Refusal::NothingToKeep { .. })
    ));
    assert!(matches!(
        world.try_run(shop, answer(id, RequestStep::Done, &["order"])),
        Err(Refusal::KeepsOnlyPartly { .. })
    ));
    let until = Some(world.wall_clock(shop).after(Duration::from_secs(86_400)));
    world
        .try_run(
            shop,
            Fulfil {
                until,
                ..answer(id, RequestStep::Partly, &["order/*/total"])
            },
        )
        .unwrap();
    world.settle();
    let outcome = show(&mut world, alice, id).request.outcome.unwrap();
    let said = |list: &[Tally]| {
        Vec::from_iter(
            list.iter()
                .map(|one| format!("{}/{} {}", one.kind, one.fields[0], one.lent)),
        )
    };
    assert_eq!(
        said(&outcome.done),
        [
            "order/item false",
            "profile/risk false",
            "contact/city true"
        ]
    );
    assert_eq!(
        (said(&outcome.kept), outcome.until),
        (vec!["order/total false".to_owned()], until)
    );
    let left = [
        "order/7/item",
        "profile/a/risk",
        "order/7/total",
        "order/8/item",
    ]
    .map(|path| stored(&world, shop, path).is_some());
    assert_eq!(left, [false, false, true, true]);
    assert_eq!(
        world.grants(alice, Direction::Given)[0].purge,
        PurgeState::Confirmed
    );
    assert_eq!(
        world.peek(alice, shop, "profile/a/risk"),
        None,
        "it went as with any removal"
    );

    let id = ask(&mut world, alice, "shop", Right::Erase, &[]);
    assert!(matches!(
        world.try_run(shop, answer(id, RequestStep::Partly, &[])),
        Err(Refusal::KeepWhat { .. })
    ));
    assert!(
        stored(&world, shop, "order/7/total").is_some(),
        "a partial answer that names nothing erases nothing"
    );
}

#[test]
fn one_change_of_address_reaches_three_companies() {
    let (mut world, alice, shop) = paired(2_206);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    let [bank, gym] = ["bank", "gym"].map(|name| {
        let company = world.company(name);
        world.pair(company, alice);
        world.set_about(company, "contact/17/city", "Paris", "alice");
        world.set(company, "contact/me/city", "the company's own");
        company
    });
    world.forget(alice, gym);
    world.set(alice, "contact/me/city", "Lyon");

    for (company, name) in [(bank, "bank"), (gym, "gym")] {
        let id = ask(
            &mut world,
            alice,
            name,
            Right::Rectify,
            &["contact/me/city"],
        );
        assert_eq!(
            world.own_text(company, "contact/17/city"),
            "Paris",
            "the company decides"
        );

        done(&mut world, company, id);
        assert_eq!(
            ["contact/17/city", "contact/me/city"].map(|path| world.own_text(company, path)),
            ["Lyon", "the company's own"]
        );
        assert_eq!(
            show(&mut world, alice, id)
                .request
                .end
                .unwrap()
                .explanation
                .told,
            ["Post"]
        );
        assert_eq!(
            [alice, company].map(|node| world.rows(node, Table::Rights)),
            [0, 0],
            "the proof holds no values"
        );
    }
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
}

#[test]
fn a_record_of_an_answer_is_corrected_under_the_companys_name_for_it() {
    let (mut world, alice, shop) = with_an_order(2_207);
    world.set_about(shop, "order/8/item", "#chair", "alice");
    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    done(&mut world, shop, id);
    let path = world
        .gifts(alice)
        .into_values()
        .find(|view| view.value == Value::text("#chair"))
        .unwrap()
        .path;
    world.set(alice, &path, "#table");
    world.set(alice, "order/mine/item", "#which one?");

    for (right, paths) in [
        (Right::Access, &[][..]),
        (Right::Rectify, &[&path, "order/mine"]),
    ] {
        let id = ask(&mut world, alice, "shop", right, paths);
        done(&mut world, shop, id);
    }
    assert_eq!(
        ["order/7/item", "order/8/item"].map(|path| world.own_text(shop, path)),
        ["#lamp", "#table"]
    );
}

#[test]
fn a_company_writes_only_the_parts_that_were_asked_for_and_sealed_to_the_request() {
    let (mut world, alice, shop) = paired(2_208);
    let [access, erase] =
        [Right::Access, Right::Erase].map(|right| ask(&mut world, alice, "shop", right, &[]));
    let contents = Contents(vec![Item {
        path: "ad/1/text".parse().unwrap(),
        pseudonym: None,
        value: Value::text("#buy"),
    }]);
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);

    evil.edit_home(&mut world, |tx, peer| {
        let asked =
            (1..9).filter_map(|at| log::load_body(tx, peer, peer.their_first_log, at).unwrap());
        let key: AnswerKey = asked
            .filter_map(|wire| {
                Body::decode_with_extras(wire.kind, &wire.bytes)
                    .unwrap()
                    .1
                    .get()
            })
            .last()
            .unwrap();
        let other = AnswerKey(XWingSecret::from_bytes(&[1; 32]).public().to_vec());

        let [right, wrong] = [key, other].map(|key| {
            contents
                .seal(
                    &key,
                    PartBinding {
                        tag: &peer.tag,
                        request: access,
                        part: 0,
                    },
                    &mut *tx.rng,
                )
                .unwrap()
        });

        for (request, payload) in [(access, wrong), (erase, contents.encode())] {
            let part = Part {
                request,
                part: 0,
                gone: false,
            };
            log::append(tx, peer, &part, Some(&right)).unwrap();
            let body = Answered {
                request,
                step: RequestStep::Done,
                at: tx.wall(),
                explanation: Explanation::default(),
            };

            log::append_with_extras(
                tx,
                peer,
                &body,
                &Extras::from_option(Some(&Outcome {
                    parts: 1,
                    ..Outcome::default()
                })),
                None,
            )
            .unwrap();
            log::append(tx, peer, &Part { part: 1, ..part }, Some(&right)).unwrap();
            log::append(tx, peer, &part, Some(&payload)).unwrap();
        }
    });
    let message = evil.message(&world, evil.entries(&world, 1..=evil.written(&world)));
    evil.send_sync(&mut world, &message);
    assert_eq!(
        [access, erase].map(|id| show(&mut world, alice, id).transfer),
        [Some(Transfer::Lost), None]
    );
    assert!(world.gifts(alice).is_empty());
}

#[test]
fn fetching_again_fills_no_disk_and_a_request_without_a_key_gets_no_values() {
    let (mut world, alice, shop) = with_an_order(2_209);
    let request = ask(&mut world, alice, "shop", Right::Access, &[]);
    done(&mut world, shop, request);
    let keyless = Requested {
        request: RequestId::from_bytes([1; 16]),
        ..show(&mut world, alice, request).request.body
    };
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    let before = world.rows(shop, Table::Entries);

    for _ in 0..5 {
        evil.append_and_send(
            &mut world,
            &Body::RightFetch(Fetch { request, part: 0 }),
            None,
        );
    }
    assert_eq!(
        world.rows(shop, Table::Entries) - before,
        10 * 2 + 1,
        "ten headers and bodies, and one payload"
    );

    evil.append_and_send(&mut world, &Body::RightRequested(keyless.clone()), None);
    assert!(matches!(
        world.try_run(shop, answer(keyless.request, RequestStep::Done, &[])),
        Err(Refusal::TakesNoAnswer { .. })
    ));
}

#[test]
fn every_right_is_answered_and_a_request_is_withdrawn_from_a_company_that_no_longer_reads_them() {
    let (mut world, alice, shop) = paired(2_210);
    let ids: Vec<_> = Right::iter()
        .map(|right| ask(&mut world, alice, "shop", right, &[]))
        .collect();
    let queue = world
        .try_run(
            shop,
            allod_protocol::exchanges::rights::ListRequests {
                ours: Some(false),
                page: allod_sim::scenario::full_page(),
            },
        )
        .unwrap();
    assert_eq!(
        queue.items[0].request.body.right,
        Right::Undo,
        "a refund is due first"
    );

    for id in ids {
        done(&mut world, shop, id);
        assert_eq!(show(&mut world, alice, id).state, RequestState::Answered);
    }

    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    MaliciousPeer::take_over(&mut world, shop, alice).append_and_send(
        &mut world,
        &Body::Speaks(Speaks::default()),
        None,
    );
    world
        .try_run(alice, answer(id, RequestStep::Withdrawn, &[]).reply)
        .unwrap();
    assert!(world.inspect(alice, |tx| Request::load_all_open(tx).unwrap().is_empty()));
}

#[test]
fn a_correction_changes_only_what_its_request_names() {
    let (mut world, alice, shop) = paired(2_211);
    let paths = ["contact/17/city", "contact/17/vip", "wallet/me/credit"];
    paths
        .iter()
        .for_each(|path| world.set_about(shop, path, "old", "alice"));
    world.set(alice, "contact/me/city", "Lyon");
    let honest = ask(
        &mut world,
        alice,
        "shop",
        Right::Rectify,
        &["contact/me/city"],
    );
    let request = RequestId::from_bytes([1; 16]);
    let body = Requested {
        request,
        ..show(&mut world, alice, honest).request.body
    };
    let item = |path: &str| Item {
        path: path.parse().unwrap(),
        pseudonym: None,
        value: Value::text("new"),
    };
    let contents = Contents(
        ["contact/me/city", "contact/me/vip", "wallet/me/credit"]
            .map(item)
            .into(),
    );
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    evil.append_and_send(&mut world, &Body::RightRequested(body), None);

    evil.append_and_send(
        &mut world,
        &Body::RightPart(Part {
            request,
            part: 0,
            gone: false,
        }),
        Some(&contents.encode()),
    );

    world
        .try_run(shop, answer(request, RequestStep::Done, &[]))
        .unwrap();
    assert_eq!(
        paths.map(|path| world.own_text(shop, path)),
        ["new", "old", "old"]
    );
}
