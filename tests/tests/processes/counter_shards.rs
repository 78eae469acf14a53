//! Tests of counter codes, the domain's file and offers in a company with several shards.

use std::{collections::BTreeSet, process::Command};

use allod_harness::{
    Company, Engine, Member, Node, Outcome, Postgres, World, control::request, until,
};
use allod_protocol::{
    peer::pairing::invitation::{Scanned, parse_scanned},
    wire::card::FiledCard,
};
use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use crate::{
    counter::{customer_by_code, serving},
    counter_codes::relay_of,
    cross_shard_commands::two_shards,
    insights::{enter, read},
    routers::holds_with,
};

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Scans a code, and checks that this shard has answered.
fn connects(person: &Node, code: &Value, shard: &Member) {
    person.run(&format!("peer accept {} --yes", text(&code["code"])));
    until("its answer arrives", 60, || {
        person.items("peer list")[0]["number"].is_number()
    });
    let known = &person.items("peer list")[0]["addresses"];
    assert!(
        known.as_array().unwrap().len() == 2 && known.to_string().contains(&shard.listen[0]),
        "{known}"
    );
}

fn listed(shard: &Member, code: &Value) -> Value {
    shard
        .items("code list")
        .into_iter()
        .find(|one| one["id"] == code["id"])
        .unwrap_or_default()
}

#[test]
fn printed_codes_work_after_the_move_while_a_shard_is_added_frozen_and_down() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let add = "code add --ask contact/me/city --purpose delivery";
    let mut shop = world.company("shop");
    let before = shop.run(add);
    shop.stop();
    let mut first = company.migrate_in(shop).started();
    until("it has seen itself serve", 60, || {
        listed(&first, &before)["risk"] == "one-computer"
    });
    let mut second = company.new_shard("second").started();
    until("each knows the other's addresses", 60, || {
        listed(&second, &before)["risk"] == "one-shard"
    });
    assert!(
        second
            .run_text("code show q-")
            .expect_success()
            .stdout_text()
            .contains("only leads to one of your shards")
    );
    let both = second.run(add);
    assert_eq!(
        (&both["shards"], &both["risk"]),
        (&json!([0, 1]), &Value::Null)
    );
    let front = first.run(&format!("{add} --front {}", second.listen[0]));
    assert_eq!(
        (&front["front"], &front["reach"]),
        (&json!(true), &json!("computer"))
    );

    first.freeze();
    let [ana, ben, cleo, dan] = ["ana", "ben", "cleo", "dan"].map(|name| world.person(name));
    connects(&ana, &both, &second);
    first.kill();
    connects(&ben, &front, &second);
    until("the screen says that it is down", 60, || {
        listed(&second, &before)["risk"] == "down"
    });
    assert_eq!(
        cleo.expect_refusal(&format!("peer accept {} --yes", text(&before["code"])))
            .code,
        "unreachable"
    );
    second.run(&format!("code remove {}", text(&both["id"])));

    // The old code's address is given to the other shard, which has never seen that code made.
    second.stop();
    second.listen.push(first.listen[0].clone());
    second.start();
    connects(&cleo, &before, &second);
    second.stop();
    first.start();
    assert!(
        dan.expect_refusal(&format!("peer accept {} --yes", text(&both["code"])))
            .message
            .contains("withdrawn")
    );
}

#[test]
fn one_code_takes_loans_at_a_relay_while_both_shards_are_off() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let mut first = company.start_first_shard("shop");
    let mut second = company.new_shard("second").started();
    let (_relay, url) = relay_of(&world, &first);
    let code = first.run("code add --ask contact/me/city --purpose delivery");
    assert!(code["risk"].is_null(), "{code}");
    let accept = format!("peer accept {} --lend --yes", text(&code["code"]));
    let customer = |city: &str| {
        let person = world.home(city, "person").only_dialling().started();
        person.run(&format!("relay add {url} --yes"));
        person.run(&format!("set contact/me/city={city}"));
        person
    };
    let [ana, ben] = ["Lyon", "Dijon"].map(customer);

    // The relay hands out the card of a random shard, also of the one that did not make the code.
    let Ok(Scanned::Code(scanned)) = parse_scanned(text(&code["code"])) else {
        panic!("it is a code");
    };
    let card = format!(
        "/v1/cards/{}/{}",
        HEXLOWER.encode(&scanned.identity().card_key.to_bytes()),
        HEXLOWER.encode(&scanned.name())
    );
    let mut shards = BTreeSet::new();
    until("both shards have filed a card", 60, || {
        let filed = Outcome::from_command(Command::new("curl").arg(format!("{url}{card}")), b"");
        shards.extend(FiledCard::verify(&filed.stdout).map(|filed| filed.filing.shard));
        shards.len() == 2
    });

    first.stop();
    second.stop();
    for person in [&ana, &ben] {
        assert_eq!(person.run(&accept)["delivery"], "relayed");
    }

    first.start();
    second.start();
    until("the company has both loans, each once", 60, || {
        let rows = first.items("customer list --purpose delivery");
        let shown = json!(rows).to_string();
        rows.len() == 2 && shown.contains("Lyon") && shown.contains("Dijon")
    });
}

#[test]
fn any_shards_code_or_invitation_leads_to_her_one_relationship_and_she_keeps_her_number() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let ([first, second], _others) = two_shards(&world, &company);
    let code_of = |shard: &Member| {
        let add = "code add --ask contact/me/name --purpose delivery --front";
        text(&shard.run(&format!("{add} {}", shard.listen[0]))["code"]).to_owned()
    };
    let (dan, _) = customer_by_code(&world, &second, &code_of(&second));
    let number = dan.items("peer list")[0]["number"].clone();
    let search = format!("customer list --search {number}");
    let row = || first.items(&search).remove(0);
    assert_eq!(row()["shard"], 1);

    dan.run(&format!("peer accept {} --yes", code_of(&first)));
    let mut page = enter(&first);
    until("her visit is at the other shard's counter", 60, || {
        read(&mut page, "/").contains(&format!("No. {number} Scanned again"))
    });
    let id = text(&row()["who"]["person"]).to_owned();
    assert!(read(&mut page, &serving(&id)).contains("Quillévéré"));
    let queue = || request(&first, "GET", "/v1/customers/queue", "").json()["scans"].clone();
    let scans = queue();
    let newest = scans.as_array().unwrap().last().unwrap();
    let done = format!("person={id}&until={}", text(&newest["did"]["at"]));
    page.submit(&serving(&id), "/counter/served", &done);
    assert!(!queue().to_string().contains(&id));

    for (shard, offered) in [(&first, "K-1"), (&first, "K-2"), (&second, "K-3")] {
        let mut inviting = shard.spawn(&format!(
            "peer invite --customer {offered} --account dan7 --yes --json"
        ));
        let invited = inviting.next_json();
        let invitation = text(&invited["invitation"]);
        let refused = dan.expect_refusal(&format!("peer accept {invitation} --yes"));
        assert!(refused.message.contains("dan7"), "{refused:?}");
        dan.run(&format!("peer accept {invitation} --account dan7 --yes"));
        assert_eq!(inviting.wait_for_exit().0, 0);
        assert_eq!(row()["who"]["customer"], "K-1", "{offered}");
    }
    assert_eq!(dan.items("peer list").len(), 1);
    assert_eq!(first.items("customer list").len(), 4);
}

#[test]
fn two_shards_sell_as_one_company_and_a_revocation_follows_one_that_moved() {
    let postgres = Postgres::start();
    // The end-to-end test has a network of its own, so it reaches the database by its socket.
    let url = format!(
        "postgresql://postgres@/postgres?host={}&port={}",
        postgres.directory().display(),
        postgres.port()
    );
    holds_with("buying.py", "shards", &[("ALLOD_DATABASE", &url)]);
}
