//! Tests of counter codes, the domain's file and offers in a company with several shards.

use allod_harness::{Company, Engine, Member, Node, Postgres, World, until};
use serde_json::{Value, json};

use crate::{
    counter::customer_by_code,
    cross_shard_commands::two_shards,
    insights::{enter, read},
    routers::holds_with,
};

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Scans a code, and waits for its request from this shard.
fn connects(person: &Node, code: &Value, shard: &Member) {
    person.run(&format!("peer accept {} --yes", text(&code["code"])));
    until("the code's request arrives", 60, || {
        person.items("request list").len() == 1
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
        let counter = read(&mut page, "/");
        counter.contains(&format!("No. {number} Scanned again")) && counter.contains("Quillévéré")
    });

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
