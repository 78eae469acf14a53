//! Tests of a shard's writer and its standby, each with a PostgreSQL server of its own.

use std::net::{TcpListener, TcpStream};

use allod_harness::{Company, Engine, Member, Node, Outcome, Postgres, World, control, until};
use allod_protocol::model::database::DatabaseUrl;
use allod_store::postgres::{Database, DatabaseTarget, Secret};
use serde_json::Value;

use crate::page::{Door, status};

/// A customer who lends her city, and her id.
fn customer(world: &World, shop: &Member) -> (Node, String) {
    let ana = world.person("ana");
    let id = shop.pair_with(&ana);
    ana.run("set contact/me/city=Arles");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    awaits_city(shop, "Arles");
    (ana, id)
}

fn awaits_city(shop: &Node, city: &str) {
    until(&format!("{} reads {city}", shop.name), 120, || {
        std::thread::sleep(std::time::Duration::from_millis(250));
        shop.read_lent("contact/me/city", "ana")
            .is_ok_and(|read| read == city)
    });
}

/// Checks that a change arrives, and that neither side has seen more than a restart.
fn goes_on(ana: &Node, shop: &Node, city: &str) {
    ana.run(&format!("set contact/me/city={city}"));
    awaits_city(shop, city);
    for node in [ana, shop] {
        assert_eq!(node.run("log --verify")["ok"], true);
        assert_eq!(node.items("peer list")[0]["state"], "paired");
    }
}

/// The TCP address at which peers call this node.
fn port(node: &Node) -> String {
    let parts = Vec::from_iter(node.listen[0].split('/'));
    format!("{}:{}", parts[2], parts[4])
}

fn listens(node: &Node) -> bool {
    TcpStream::connect(port(node)).is_ok()
}

fn awaits_database(node: &Node) -> bool {
    std::thread::sleep(std::time::Duration::from_millis(250));
    node.run("status")["database_awaited_since"].is_string()
}

fn page_of(node: &Node) -> String {
    let door = Door::of(node);
    door.get(&door.host, "/customers", &door.enter().0)
}

/// The error of a `run` that must not become ready.
fn refused_run(node: &Node, more: &[&str]) -> (i32, String) {
    let refused = Outcome::from_command(node.daemon_command().args(more), b"")
        .json()
        .unwrap_err();
    (refused.exit, refused.code)
}

#[test]
fn a_company_goes_on_under_a_new_secret_with_new_keys_for_its_rows() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let mut second = company.standby(&shop, "second");
    let (ana, _) = customer(&world, &shop);
    let code = shop.run("code add")["id"].clone();
    let new_file = world.directory().join("new.secret");
    std::fs::write(&new_file, [9; 32]).unwrap();
    let replace = format!("admin store secret --new-file {}", new_file.display());
    let vault = |secret_file| {
        let target = DatabaseTarget::parse(&DatabaseUrl(database.url())).unwrap();
        let secret = Secret::from_file_content(&std::fs::read(secret_file).unwrap()).unwrap();
        let bytes = Database::open(target, secret)
            .unwrap()
            .load_vault(0)
            .unwrap();
        allod_crypto::Vault::read(&bytes)
            .unwrap()
            .unlock_unprotected()
            .unwrap()
    };
    let old_vault = vault(&company.secret_file);

    shop.stop();
    second.wait_for_takeover();
    assert_eq!(
        shop.expect_refusal(&replace).code,
        "conflict",
        "the standby has taken over"
    );
    second.stop();
    assert_eq!(
        shop.expect_refusal(&format!(
            "admin store secret --new-file {}",
            company.secret_file.display()
        ))
        .code,
        "usage"
    );
    shop.run(&replace);
    shop.run(&replace);
    assert_eq!(refused_run(&shop, &[]).1, "locked");

    std::fs::copy(&new_file, &company.secret_file).unwrap();
    shop.start();
    goes_on(&ana, &shop, "Nîmes");
    assert_eq!(shop.items("code list")[0]["id"], code);
    until("no bucket has its old key", 240, || {
        std::thread::sleep(std::time::Duration::from_secs(1));
        let new_vault = vault(&new_file);
        let key = |vault: &allod_crypto::Vault, bucket| *vault.bucket(bucket).key().expose();
        (0..=u8::MAX).all(|bucket| key(&new_vault, bucket) != key(&old_vault, bucket))
    });
}

#[test]
fn a_standby_takes_over_from_a_lost_machine_and_calls_those_who_wait() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let (mut ana, id) = customer(&world, &shop);
    let key = shop.create_key("site --scope give --scope metrics");
    let mut spare = company.new_sibling(&shop, "spare");
    assert_eq!(refused_run(&spare, &[]), (1, "conflict".to_owned()));
    assert_eq!(
        refused_run(&spare, &["--standby", "--listen", "/ip4/127.0.0.1/udp/9"]),
        (2, "usage".to_owned())
    );
    assert_eq!(spare.stand_by()["role"], "standby");
    assert!(
        !listens(&spare)
            && spare
                .run_text("status")
                .expect_success()
                .stdout_text()
                .contains("on standby for shard 0")
    );
    assert_eq!(spare.expect_refusal("peer list").code, "unreachable");
    assert!(spare.run("doctor")["checks"].is_array());
    assert!(page_of(&spare).contains("This Allod is on standby"));
    let metrics = spare.gateway.call(&key, "GET /metrics", Value::Null).body;
    assert!(
        metrics.contains("allod_role{role=\"standby\"} 1") && !metrics.contains("allod_peers"),
        "{metrics}"
    );

    // A revocation makes the writer replace the vault, and the invoice waits for Ana.
    ana.run("set contact/me/street=Haute");
    let grant = ana.run("lend shop contact/me/street --purpose delivery --yes")["grant"].clone();
    ana.run(&format!("revoke {}", grant.as_str().unwrap()));
    shop.wait_for_refusal("contact/me/street", "ana", "revoked");
    ana.stop();
    let invoice = serde_json::json!({ "fields": { "total": "42.00" } });
    shop.gateway.ok(
        &key,
        &format!("PUT /v1/people/{id}/records/invoice/7"),
        invoice,
    );
    shop.destroy();
    ana.start();
    spare.wait_for_takeover();
    until("the invoice arrives", 120, || {
        !ana.items("data list invoice").is_empty()
    });
    goes_on(&ana, &spare, "Albi");
    assert_eq!(status(&page_of(&spare)), 200);
    for line in ["lock", "unlock"] {
        assert_eq!(spare.expect_refusal(line).code, "conflict");
    }
    assert_eq!(spare.run("status")["store"]["engine"], "postgres");
    ana.stop();
    assert_eq!(refused_run(&ana, &["--standby"]), (2, "usage".to_owned()));
}

#[test]
fn a_writer_that_wakes_up_answers_nobody_even_before_it_learns_that_it_is_fenced() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let (ana, id) = customer(&world, &shop);
    let key = shop.create_key("site --scope read:delivery");
    let spare = company.standby(&shop, "spare");
    shop.run("set note/1/text=Cached");
    assert_eq!(shop.items("data search Cached").len(), 1);

    // Ana's connection and the old port stay open.
    shop.freeze();
    spare.wait_for_takeover();
    goes_on(&ana, &spare, "Albi");

    database.stop();
    shop.wake();
    for line in [
        "data search Cached",
        "get contact/me/city --from ana",
        "set note/1/text=Late",
    ] {
        assert_eq!(shop.expect_refusal(line).code, "unreachable", "{line}");
    }
    assert_eq!(
        control::request(&shop, "GET", "/v1/watch", "").json()["error"]["id"],
        "node-database-awaited"
    );
    let answer = shop
        .gateway
        .call(&key, &format!("GET /v1/people/{id}"), Value::Null);
    assert!(
        answer.status == 503 && answer.head.contains("retry-after") || answer.body.contains("Albi")
    );
    assert!(page_of(&shop).contains("Allod is waiting for the database"));
    until("customers find its port closed", 60, || !listens(&shop));

    database.resume();
    let (exit, said) = shop.wait_for_exit();
    assert!(
        exit == 1 && said.contains("Another Allod has taken over"),
        "{exit}: {said}"
    );
    goes_on(&ana, &spare, "Agen");
    assert_eq!(spare.get("note/1/text"), "Cached");
}

#[test]
fn a_clean_stop_hands_the_shard_over_and_so_does_a_port_that_is_taken() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let is_released = || database.sql("SELECT writer IS NULL FROM allod_store.shard") == "t";
    let mut shop = company.start_first_shard("shop");
    let (ana, _) = customer(&world, &shop);
    let mut spare = company.standby(&shop, "spare");
    let other_program = TcpListener::bind(port(&spare)).unwrap();
    shop.run("stop");
    assert_eq!(shop.wait_for_exit().0, 0);
    let (exit, said) = spare.wait_for_exit();
    assert!(
        exit == 1 && said.contains("port") && is_released(),
        "{exit}: {said}"
    );
    drop(other_program);

    assert_eq!(spare.stand_by()["role"], "writer");
    assert_eq!(shop.stand_by()["role"], "standby");
    shop.freeze();
    assert!(spare.stop().0 == 0 && is_released());
    shop.wake();
    shop.wait_for_takeover();
    goes_on(&ana, &shop, "Albi");
}

#[test]
fn a_writer_stays_the_writer_through_an_outage_and_both_can_be_stopped_during_one() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let (ana, _) = customer(&world, &shop);
    let key = shop.create_key("monitor --scope metrics");
    let mut spare = company.standby(&shop, "spare");
    assert_eq!(
        shop.gateway.call(&key, "GET /metrics", Value::Null).status,
        200
    );

    let probed = |member: &Member| crate::shop::operations::probes(&member.gateway.address);
    until("both are ready", 60, || {
        [probed(&shop), probed(&spare)] == [[200, 200]; 2]
    });

    database.stop();
    until("both wait", 60, || {
        awaits_database(&shop) && awaits_database(&spare)
    });
    assert_eq!([probed(&shop), probed(&spare)], [[200, 503]; 2]);
    ana.run("set contact/me/city=Albi");
    assert!(
        shop.run_text("status")
            .expect_success()
            .stdout_text()
            .contains("waiting for the database since")
    );
    let metrics = shop.gateway.call(&key, "GET /metrics", Value::Null).body;
    assert!(
        metrics.contains("allod_serving 0") && !metrics.contains("allod_peers"),
        "{metrics}"
    );
    assert_eq!(
        shop.gateway
            .call("allod_wrong", "GET /metrics", Value::Null)
            .status,
        503
    );
    until("a takeover would be due", 60, || !listens(&shop));
    database.resume();
    awaits_city(&shop, "Albi");
    until("it listens again", 60, || listens(&shop));
    goes_on(&ana, &shop, "Agen");
    assert_eq!([shop.role(), spare.role()], ["writer", "standby"]);
    until("both are ready again", 60, || {
        [probed(&shop), probed(&spare)] == [[200, 200]; 2]
    });

    // A statement that hangs is worse than a connection that is refused.
    let _lock = database.lock("allod_store.shard");
    let mut change = shop.spawn("set note/1/text=Doubtful");
    until("the writer waits", 60, || awaits_database(&shop));
    shop.run("stop");
    assert_eq!(shop.wait_for_exit().0, 0);
    assert_ne!(change.wait_for_exit().0, 0);
    database.stop();
    assert_eq!(spare.stop().0, 0);
}

#[test]
fn a_database_that_went_back_stops_the_writer_and_the_standby_and_lets_neither_start() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let mut spare = company.standby(&shop, "spare");
    database.sql("UPDATE allod_store.shard SET position = 0");
    assert_eq!([shop.wait_for_exit().0, spare.wait_for_exit().0], [7, 7]);
    assert_eq!(
        [
            refused_run(&shop, &[]).0,
            refused_run(&spare, &["--standby"]).0
        ],
        [7, 7]
    );
}

#[test]
fn a_printed_code_works_after_the_move_and_is_flagged_if_it_lacks_the_standby() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let add = "code add --ask contact/me/city --purpose delivery";
    let mut single = world.company("shop");
    let before = single.run(add);
    single.stop();

    let mut shop = company.migrate_in(single).started();
    until("it has seen itself serve", 60, || {
        shop.items("code list")[0]["risk"] == "one-computer"
    });
    let both = shop.run(add);
    assert_eq!(
        (&both["shards"][0], &both["risk"]),
        (&Value::from(0), &Value::Null)
    );

    let connects = |name: &str, code: &Value| {
        let person = world.person(name);
        person.run(&format!(
            "peer accept {} --yes",
            code["code"].as_str().unwrap()
        ));
        until("its answer arrives", 60, || {
            person.items("peer list")[0]["number"].is_number()
        });
    };
    connects("ana", &before);
    let spare = company.standby(&shop, "spare");
    shop.stop();
    spare.wait_for_takeover();
    connects("ben", &both);
}

#[test]
fn a_new_writer_shuts_the_former_one_out_of_the_mirror_without_filling_it_again() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let _ana = customer(&world, &shop);
    let url_file = company.url_file.display();
    shop.run(&format!("admin mirror set --url-file {url_file}"));
    until("the mirror is current", 60, || {
        shop.run("admin mirror")["state"] == "current"
    });

    // The former writer got one commit further than its store knows. Filling again would mend this
    // row.
    let fence = || {
        let position = database.sql("SELECT position FROM allod.writer");
        position.parse::<i64>().unwrap()
    };
    let spare = company.standby(&shop, "spare");
    shop.freeze();
    database.sql("UPDATE allod.writer SET position = position + 1");
    database.sql("UPDATE allod.held SET purpose = 'untouched'");
    let former = fence();

    spare.wait_for_takeover();
    until("the fence has moved", 90, || {
        spare.run("admin mirror")["state"] == "current" && fence() > former + 2
    });
    let untouched = "SELECT count(*) FROM allod.held WHERE purpose = 'untouched'";
    assert_eq!(database.sql(untouched), "1");
    shop.kill();

    spare.run("admin mirror remove");
    assert_eq!(database.sql("SELECT count(*) FROM allod.held"), "0");
}
