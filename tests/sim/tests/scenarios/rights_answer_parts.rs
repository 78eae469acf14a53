//! Tests that an answer waits for the company's systems, carries their parts, and says no more than
//! is true.

use std::{collections::BTreeSet, time::Duration};

use allod_protocol::{
    back_office::{
        feed::ReadFeed,
        systems::{AddSystem, ConfirmProgress, RemoveSystem},
    },
    exchanges::rights::{
        Explanation, Reply, RequestId, RequestState, RequestStep, Right, SystemKeeps,
    },
    model::{
        limits::RESTORE_PAUSE,
        path::{FieldName, Kind},
        refusal::Refusal,
        value::Value,
    },
    operations::fulfil::{
        Fulfil,
        parts::{ListOpenRequests, PAGE_RECORDS_MAX, PutPart},
    },
    step::table::Table,
};
use allod_sim::{World, network::NodeId, scenario::full_page};

use super::{
    restore::backup,
    rights::show,
    rights_answers::{answer, ask, done, marks, with_an_order},
};

fn add(world: &mut World, shop: NodeId, name: &str, answers_rights: bool) {
    world.run_ok(
        shop,
        AddSystem {
            name: name.to_owned(),
            answers_rights,
            webhook: None,
        },
    );
}

/// A whole part, in which each record has one `item`.
fn part(system: &str, id: RequestId, records: &[(&str, &str)]) -> PutPart {
    let item = |text: &str| vec![(FieldName::parse("item").unwrap(), Value::text(text))];
    let records = records
        .iter()
        .map(|(record, text)| (record.parse().unwrap(), item(text)))
        .collect();
    let system = system.to_owned();
    let request = id.to_full_string();
    PutPart {
        system,
        person: None,
        request,
        page: 1,
        more: false,
        records,
        erased: Vec::new(),
        kept: Vec::new(),
    }
}

fn keeps(ground: &str) -> Vec<SystemKeeps> {
    vec![SystemKeeps {
        kind: Kind::parse("invoice").unwrap(),
        records: 3,
        until: None,
        ground: ground.to_owned(),
    }]
}

fn plain(id: RequestId, step: RequestStep) -> Reply {
    Reply {
        request: id.to_full_string(),
        step,
        explanation: Explanation::default(),
    }
}

#[test]
fn an_answer_waits_for_each_system_and_carries_their_records_to_the_asker_alone() {
    let (mut world, alice, shop) = with_an_order(3_001);
    let bob = world.person_behind_nat("bob");
    world.pair(bob, shop);
    for (name, answers_rights) in [("crm", true), ("erp", true), ("archive", false)] {
        add(&mut world, shop, name, answers_rights);
    }
    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    let open = world
        .run_ok(shop, ListOpenRequests(full_page()))
        .items
        .remove(0);
    assert_eq!(
        (open.request, open.waiting_for.join(" ")),
        (id, "crm erp".to_owned())
    );

    let bobs = Some(world.relationship_with(shop, bob).unwrap().to_full_string());
    let of_another = world.try_run(
        shop,
        PutPart {
            person: bobs,
            ..part("crm", id, &[("order/1", "#bob's")])
        },
    );
    assert!(matches!(of_another, Err(Refusal::NoSuchCase { .. })));
    assert!(matches!(
        world.try_run(shop, part("archive", id, &[])),
        Err(Refusal::OwesNoPart { .. })
    ));
    let early = world.try_run(
        shop,
        PutPart {
            page: 2,
            ..part("crm", id, &[])
        },
    );
    assert_eq!(early, Err(Refusal::PartPageOutOfOrder { page: 2, next: 1 }));
    let twice = world.try_run(shop, part("crm", id, &[("order/1", "a"), ("order/1", "b")]));
    assert!(matches!(twice, Err(Refusal::PartRecordTwice { .. })));
    for (form, count) in [("order/N", PAGE_RECORDS_MAX + 1), ("kindN/1", 33)] {
        let names = Vec::from_iter((0..count).map(|number| form.replace('N', &number.to_string())));
        let many = Vec::from_iter(names.iter().map(|name| (name.as_str(), "a")));
        assert_eq!(
            world.try_run(shop, part("crm", id, &many)),
            Err(Refusal::PartTooLarge {})
        );
    }
    assert_eq!(world.rows(shop, Table::SystemParts), 0);

    world.run_ok(
        shop,
        PutPart {
            more: true,
            ..part("crm", id, &[("order/1", "#replaced")])
        },
    );
    world.run_ok(
        shop,
        PutPart {
            page: 2,
            ..part("crm", id, &[("order/2", "#replaced too")])
        },
    );
    let hers = PutPart {
        person: Some(open.person.to_full_string()),
        ..part("crm", id, &[("order/7", "#crm")])
    };
    assert_eq!(world.run_ok(shop, hers), ["erp"]);
    assert_eq!(
        world.run_ok(
            shop,
            PutPart {
                more: true,
                ..part("erp", id, &[("order/7", "#erp 1")])
            }
        ),
        ["erp"]
    );
    let refused = world
        .try_run(shop, answer(id, RequestStep::Done, &[]))
        .unwrap_err();
    assert_eq!(
        refused,
        Refusal::PartsMissing {
            systems: "erp".to_owned(),
            id: id.to_string()
        }
    );
    world.stop(shop);
    world.start(shop);
    assert!(
        world
            .run_ok(
                shop,
                PutPart {
                    page: 2,
                    ..part("erp", id, &[("ticket/1", "#erp 2")])
                }
            )
            .is_empty()
    );
    done(&mut world, shop, id);
    world.run_for(super::rights::A_WHILE);

    assert_eq!(
        marks(&world, alice),
        BTreeSet::from(["#lamp", "#crm", "#erp 1", "#erp 2"].map(str::to_owned))
    );
    assert!(marks(&world, bob).is_empty());
    let systems = show(&mut world, alice, id).request.covered.unwrap().systems;
    assert_eq!(
        Vec::from_iter(systems.iter().map(|one| (&one.name[..], one.given.len()))),
        [("crm", 1), ("erp", 2)]
    );
    assert_eq!(
        (
            world.rows(shop, Table::SystemParts),
            world.rows(shop, Table::RecordPacks)
        ),
        (0, 1)
    );
    assert!(
        world
            .run_ok(shop, ListOpenRequests(full_page()))
            .items
            .is_empty()
    );
    assert!(matches!(
        world.try_run(shop, part("crm", id, &[])),
        Err(Refusal::CaseIsOver { .. })
    ));
}

#[test]
fn an_erasure_is_partial_if_a_system_keeps_something_and_lent_copies_are_gone_only_when_all_have_confirmed()
 {
    let (mut world, alice, shop) = with_an_order(3_002);
    add(&mut world, shop, "crm", true);
    world.set(alice, "contact/me/city", "Lyon");
    world.grant(alice, shop, ["contact/me/city"]);
    let id = ask(&mut world, alice, "shop", Right::Erase, &[]);
    assert_eq!(
        world.try_run(shop, part("crm", id, &[("order/1", "a")])),
        Err(Refusal::PartTakesNoRecords {})
    );
    let silent = world.try_run(
        shop,
        PutPart {
            kept: keeps(" "),
            ..part("crm", id, &[])
        },
    );
    assert!(matches!(silent, Err(Refusal::PartKeepsBadly { .. })));
    world.run_ok(
        shop,
        PutPart {
            kept: keeps("Tax law"),
            ..part("crm", id, &[])
        },
    );
    world.run_ok(
        shop,
        Fulfil {
            reply: plain(id, RequestStep::Done),
            keep: Vec::new(),
            until: None,
        },
    );
    world.settle();

    let view = show(&mut world, alice, id);
    let outcome = view.request.outcome.unwrap();
    let covered = view.request.covered.unwrap();
    assert_eq!(
        (
            view.state,
            &view.request.end.unwrap().explanation.ground[..]
        ),
        (RequestState::Partly, "Tax law")
    );
    assert_eq!(covered.systems[0].kept, keeps("Tax law"));
    assert_eq!(
        Vec::from_iter(outcome.done.iter().map(|one| one.kind.as_str())),
        ["order"]
    );
    assert_eq!(covered.given_back[0].kind.as_str(), "contact");
    assert!(view.copies_remain && show(&mut world, shop, id).copies_remain);

    let cursor = world
        .run_ok(
            shop,
            ReadFeed {
                after: None,
                limit: 10,
            },
        )
        .cursor;
    world.run_ok(
        shop,
        ConfirmProgress {
            system: "crm".to_owned(),
            cursor,
            except: Vec::new(),
        },
    );
    world.settle();
    assert!(
        !show(&mut world, alice, id).copies_remain && !show(&mut world, shop, id).copies_remain
    );
}

#[test]
fn a_part_goes_with_its_request_or_its_system_and_no_system_sees_a_request_in_doubt() {
    let (mut world, alice, shop) = with_an_order(3_003);
    add(&mut world, shop, "crm", true);
    add(&mut world, shop, "erp", true);
    let id = ask(&mut world, alice, "shop", Right::Port, &[]);
    world.run_ok(shop, part("crm", id, &[("order/1", "#crm")]));
    world.run_ok(alice, plain(id, RequestStep::Withdrawn));
    world.settle();
    assert_eq!(world.rows(shop, Table::SystemParts), 0);

    let id = ask(&mut world, alice, "shop", Right::Object, &[]);
    world.run_ok(shop, part("crm", id, &[]));
    assert!(matches!(
        world.try_run(shop, answer(id, RequestStep::Done, &[])),
        Err(Refusal::PartsMissing { .. })
    ));
    world.run_ok(shop, part("erp", id, &[]));
    world.run_ok(shop, RemoveSystem("erp".to_owned()));
    assert_eq!(
        world.rows(shop, Table::SystemParts),
        2,
        "only the two rows of the other system stay"
    );
    done(&mut world, shop, id);
    let request = show(&mut world, alice, id).request;
    assert_eq!(
        (request.outcome, request.covered.unwrap().systems.len()),
        (None, 1)
    );

    let id = ask(&mut world, alice, "shop", Right::Access, &[]);
    world.forget(alice, shop);
    world.settle();
    let copy = backup(&world, alice);
    world.stop_and_restore_unannounced(alice, copy);
    world.run_for(RESTORE_PAUSE + Duration::from_secs(3_600));
    assert!(
        show(&mut world, shop, id).in_doubt
            && world
                .run_ok(shop, ListOpenRequests(full_page()))
                .items
                .is_empty()
    );
    assert!(matches!(
        world.try_run(shop, part("crm", id, &[])),
        Err(Refusal::NoSuchCase { .. })
    ));
    assert!(matches!(
        world.try_run(shop, answer(id, RequestStep::Done, &[])),
        Err(Refusal::AskerInDoubt { .. })
    ));
}
