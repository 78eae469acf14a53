//! Tests that several shards have one set of keys, systems, terms and prices, one domain and one
//! mirror.

use std::{process::Stdio, time::Duration};

use allod_harness::{Company, Engine, Member, Node, Postgres, World, until};
use serde_json::{Value, json};

/// Sets a person's city, lends it for delivery, and returns the grant.
fn lend(person: &Node, city: &str) -> String {
    person.run(&format!("set contact/me/city={city}"));
    person.run("lend shop contact/me/city --purpose delivery --yes")["grant"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn is_purged(node: &Node, grant: &str) -> bool {
    node.run(&format!("loans show {grant}"))["purge"] == "confirmed"
}

fn awaits_purge(person: &Node, grant: &str) {
    until("the purge is confirmed", 90, || {
        person.try_run("peer sync").is_ok() && is_purged(person, grant)
    });
}

/// Waits until a shard has dropped its own copy, and has had the time to confirm that.
fn awaits_revocation(shard: &Member, person: &Node) {
    until("the shard hears of it", 90, || {
        person.try_run("peer sync").is_ok()
            && shard
                .try_run(&format!("get contact/me/city --from {}", person.name))
                .is_err()
    });
    shard.wait_for_refusal("contact/me/city", &person.name, "revoked");
    person.run("peer sync");
}

fn status(shard: &Member, key: &str) -> u16 {
    let mut status = 503;
    until("the gateway answers", 60, || {
        status = shard
            .gateway
            .call(key, "GET /v1/people", Value::Null)
            .status;
        status != 503
    });
    status
}

fn awaits_cities(database: &Postgres, wanted: &str) {
    let cities = || {
        database
            .sql("SELECT string_agg(fields->>'city', ' ' ORDER BY fields->>'city') FROM allod.lent")
    };
    until(&format!("the mirror holds just {wanted:?}"), 90, || {
        cities() == wanted
    });
}

#[test]
fn what_one_shard_changes_holds_on_all_and_a_shard_that_was_down_serves_only_with_it() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = world.company("shop");
    let old = shop.run("admin key add old --scope feed give")["secret"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run("set price/1/net=1 --about everybody");
    shop.run("terms accept SD-BASE-DP");
    shop.stop();
    let mut first = company.migrate_in(shop);

    // A new shard that starts before the first is no company without keys.
    let mut second = company.new_shard("second").started();
    assert_eq!(second.expect_refusal("admin key list").code, "unreachable");
    first.start();
    assert_eq!(status(&second, &old), 200);
    until("the price list is there", 60, || {
        second.try_run("get price/1/net").is_ok()
    });
    assert_eq!(
        second.items("get terms/accepted/sets")[0]["value"],
        "SD-BASE-DP"
    );

    let new = second.create_key("new --scope feed");
    assert_eq!(status(&first, &new), 200);
    first.run("admin key remove new");
    assert_eq!(status(&second, &new), 401);
    assert_eq!(
        second.run("admin domain prove shop.example")["key"],
        first.run("admin domain")["key"]
    );
    for (shard, net) in [(&first, "2"), (&second, "3"), (&first, "4")] {
        shard.gateway.ok(
            &old,
            "PUT /v1/people/everybody/records/price/1",
            json!({ "fields": { "net": net } }),
        );
    }
    until("the price has changed", 60, || {
        second.items("get price/1/net")[0]["value"] == "4"
    });

    // The two differ, since shards that make the very same change at once have no conflict, and
    // both succeed.
    let adding = [(&first, None), (&second, Some("--rights"))].map(|(shard, option)| {
        let mut command = shard.command(&["admin", "system", "add", "erp"]);
        command
            .args(option)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap()
    });
    let [one, other] = adding.map(|mut adding| adding.wait().unwrap().success());
    assert_ne!(one, other, "just one of two shards adds a system");
    second.run("admin system remove erp --yes");

    // While the second shard is down, it misses a system and the end of a key.
    let ana = world.person("ana");
    let _ = second.pair_with(&ana);
    let grant = lend(&ana, "Arles");
    second.stop();
    ana.run(&format!("revoke {grant}"));
    first.run("admin system add crm");
    first.run("admin key remove old");
    assert_eq!(first.run("admin system list")["missing"], json!([1]));
    // It can't read the new rows at first, as if the database were slow.
    database.sql("ALTER TABLE allod_store.company RENAME value TO hidden");
    second.start();
    let _ = ana.try_run("peer sync");
    let early =
        second
            .gateway
            .try_call(&old, "GET /v1/people", &Value::Null, Duration::from_secs(3));
    assert!(!early.is_ok_and(|answer| answer.status == 200));
    assert!(!is_purged(&ana, &grant));
    database.sql("ALTER TABLE allod_store.company RENAME hidden TO value");
    assert_eq!(status(&second, &old), 401);
    awaits_revocation(&second, &ana);
    assert!(!is_purged(&second, &grant));
    until("the listing counts both shards", 60, || {
        first.items("admin system list")[0]["behind"] == 1
    });
    first.run("admin system remove crm --yes");
    awaits_purge(&ana, &grant);
}

#[test]
fn all_shards_fill_one_mirror_and_each_leaves_it_before_it_confirms_a_purge() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let first = company.start_first_shard("shop");
    let mut second = company.new_shard("second").started();
    let ana = world.person("ana");
    let ben = world.person("ben");
    let _ = first.pair_with(&ana);
    let _ = second.pair_with(&ben);
    lend(&ana, "Arles");
    let bens = lend(&ben, "Brest");
    first.run(&format!(
        "admin mirror set --url-file {}",
        company.url_file.display()
    ));
    awaits_cities(&database, "Arles Brest");
    until("the mirror is current", 60, || {
        first.run("admin mirror")["state"] == "current"
    });
    assert_eq!(database.sql("SELECT count(*) FROM allod.writer"), "2");

    // The former writer got one commit further than its store knows. Its successor shuts it out
    // without filling again, which would mend this row.
    let fence = || {
        database
            .sql("SELECT position FROM allod.writer WHERE node LIKE '%-1'")
            .parse::<i64>()
            .unwrap()
    };
    let third = company.standby(&second, "third");
    second.freeze();
    database.sql("UPDATE allod.writer SET position = position + 1 WHERE node LIKE '%-1'");
    database.sql("UPDATE allod.held SET purpose = 'untouched'");
    let former = fence();
    third.wait_for_takeover();
    until("the fence has moved", 90, || {
        fence() > former + 2 && third.run("admin mirror")["state"] == "current"
    });
    assert_eq!(
        database.sql("SELECT count(*) FROM allod.held WHERE purpose = 'untouched'"),
        "2"
    );
    second.kill();

    let lock = database.lock("allod.lent WHERE fields->>'city' = 'Brest'");
    assert_eq!(first.run("admin mirror remove")["waiting"], json!([1]));
    awaits_cities(&database, "Brest");
    ben.run(&format!("revoke {bens}"));
    awaits_revocation(&third, &ben);
    assert!(!is_purged(&third, &bens));
    drop(lock);
    awaits_purge(&ben, &bens);
    assert_eq!(database.sql("SELECT count(*) FROM allod.held"), "0");
}
