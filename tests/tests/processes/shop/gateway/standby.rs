//! A standby's gateway passes each call to the writer.

use std::{process::Command, thread};

use allod_harness::{
    Company, Engine, Gateway, Member, Node, Postgres, World, eventually, free_port, require_tools,
    until,
};
use serde_json::{Value, json};

use super::{
    Shop,
    idempotency::{ask, named},
    text,
};

const SCOPES: &str = "crm --system crm --scope connect ask feed rights read:delivery";

fn people(page: &Value) -> Vec<String> {
    page["items"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|item| text(&item["person"]))
        .collect()
}

/// Lets a person accept an invitation, follows the pairing through a gateway, and returns her id.
fn accepts(person: &Node, account: &str, invited: &Value, gateway: &Gateway, key: &str) -> String {
    let invitation = text(&invited["invitation"]);
    let _accepting = person.spawn(&format!(
        "peer accept {invitation} --account {account} --yes"
    ));
    let path = format!("/v1/pairings/{}", text(&invited["id"]));
    until("the words", 90, || {
        gateway.get(key, &format!("{path}?seen=open"))["stage"] != "open"
    });
    gateway.ok(
        key,
        &format!("POST {path}/confirm"),
        json!({ "same": true }),
    );

    until("both sides", 90, || {
        person
            .items("peer list")
            .iter()
            .any(|peer| peer["state"] == "paired")
    });
    eventually("her id", 90, || {
        gateway.get(key, &path)["person"]
            .as_str()
            .map(str::to_owned)
    })
}

fn lends(person: &Node, city: &str) -> String {
    person.run(&format!("set contact/me/city={city}"));
    text(&person.run("lend shop contact/me/city --purpose delivery --yes")["grant"])
}

/// Reads the feed to its end, and returns whom it met and the cursor.
fn read_on(gateway: &Gateway, key: &str, mut cursor: String) -> (Vec<String>, String) {
    let mut met = Vec::new();
    loop {
        let page = gateway.get(key, &format!("/v1/feed?after={cursor}"));
        assert_eq!(page["restarted"], Value::Null);

        cursor = text(&page["cursor"]);
        if people(&page).is_empty() {
            return (met, cursor);
        }
        met.extend(people(&page));
    }
}

#[test]
fn a_standby_answers_for_its_writer_and_a_repeated_call_acts_once_through_a_takeover() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let [ana, ben] = ["Ana", "Ben"].map(|name| world.person(name));

    // Before the move there are a customer, a cursor and an invitation.
    let mut single = Shop::of(world.home("shop", "company"));
    let a = single.meets(&ana);
    single.node.run("admin system add crm --rights");
    let key = &single.key(SCOPES);
    let old_cursor = text(&single.get(key, "/v1/feed")["cursor"]);
    let invitation = json!({ "customer": "B", "account": "b", "expires_s": 3_600 });
    let invited = single.ok(key, "POST /v1/invitations", invitation);
    single.node.stop();
    single.node.run_with.clear();

    let mut writer = company.migrate_in(single.node).started();
    let spare = company.standby(&writer, "spare");
    let standby = &spare.gateway;
    let b = accepts(&ben, "b", &invited, standby, key);
    let grant = lends(&ben, "Brest");
    ana.run("letter write shop access --yes");
    until("his city and her request", 60, || {
        standby.lent_values(key, &b)["city"] == "Brest"
            && people(&standby.get(key, "/v1/rights")) == [&*a]
    });
    assert_eq!(people(&standby.get(key, "/v1/people?customer=B")), [&*b]);
    let guess = standby.call("allod_guess", "GET /v1/people", Value::Null);
    assert_eq!(guess.status, 401);

    let once = |gateway: &Gateway| {
        let asks = format!("POST /v1/people/{a}/asks");
        let invitation = json!({ "customer": "D", "account": "d" });
        [
            gateway.ok(&named(key, "invite"), "POST /v1/invitations", invitation),
            gateway.ok(&named(key, "ask"), &asks, ask("name")),
            gateway.ok(&named(key, "code"), "POST /v1/codes", Value::Null),
        ]
    };
    let answers = once(standby);
    assert_eq!(once(&writer.gateway), answers);

    // The old cursor goes on, and a call that waits at the standby hears of a revocation.
    let (met, cursor) = read_on(standby, key, old_cursor);
    assert!(met.contains(&b));
    thread::scope(|scope| {
        let waiting = scope.spawn(|| standby.get(key, &format!("/v1/feed?wait=60&after={cursor}")));
        thread::sleep(std::time::Duration::from_millis(500));
        ben.run(&format!("revoke {grant}"));
        assert!(!people(&waiting.join().unwrap()).is_empty());
    });
    until("the revocation", 60, || {
        standby.lent_values(key, &b) == json!({})
    });

    let is_purged = || ben.items("loans --given")[0]["purge"] == "confirmed";
    assert!(!is_purged());
    until("the purge", 90, || {
        let (_, cursor) = read_on(standby, key, cursor.clone());
        let done = standby.ok(key, "POST /v1/feed/done", json!({ "cursor": cursor }));
        assert_eq!(done, json!({ "system": "crm" }));
        ben.try_run("peer sync").is_ok() && is_purged()
    });

    // A frozen writer hangs nobody.
    writer.freeze();
    let refused = standby.call(key, "GET /v1/people", Value::Null);
    assert!(
        refused.status == 503 && refused.head.contains("retry-after"),
        "{refused:?}"
    );
    spare.wait_for_takeover();
    writer.kill();
    assert_eq!(once(standby), answers);
}

#[test]
fn after_a_restore_of_the_database_a_key_waits_for_the_review_and_the_feed_begins_again() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let mut shop = Company::at(&world, &postgres.url()).start_first_shard("shop");
    shop.run("admin system add crm");
    let key = shop.create_key(SCOPES);
    let code = shop.run("code add")["code"].clone();
    let ben = shop.pair_with(&world.person("Ben"));
    let (_, cursor) = read_on(&shop.gateway, &key, String::new());

    shop.stop();
    shop.run("admin store restored --yes");
    shop.start();
    let gateway = &shop.gateway;
    assert_eq!(gateway.call(&key, "GET /v1/feed", Value::Null).status, 401);
    let listed = shop.run_text("admin key list").to_string();
    assert!(listed.contains("is turned off, because"));
    let waiting = text(&shop.run("admin review")["keys"][0]["key"]);
    shop.run(&format!("admin review --approve {waiting}"));

    let again = gateway.get(&key, &format!("/v1/feed?after={cursor}"));
    assert_eq!(
        (people(&again), &again["restarted"]),
        (vec![ben], &json!(true))
    );
    let done = gateway.call(&key, "POST /v1/feed/done", json!({ "cursor": cursor }));
    assert_eq!(done.status, 409);
    assert_eq!(
        shop.items("code list")[0]["code"],
        code,
        "its card key is the same"
    );
}

#[test]
fn a_key_goes_only_where_the_sealed_notice_says_and_opens_no_inner_path() {
    require_tools(&["openssl"]);
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let ana = world.person("Ana");
    let mut writer = company.start_first_shard("shop");
    writer.run("admin system add crm");
    let key = writer.create_key(SCOPES);
    let id = writer.pair_with(&ana);
    let mut standby = company.standby(&writer, "spare");
    let gateway = standby.gateway.clone();
    gateway.lent_values(&key, &id);
    for path in [
        "/control/v1/peers",
        "/control/v1/export",
        "/key",
        "/v1/peers",
    ] {
        let status = |key: &str| {
            gateway
                .call(key, &format!("GET {path}"), Value::Null)
                .status
        };
        let as_node = format!("{key}\r\nallod-credential: {key}");
        assert_eq!(
            [status(&key), status(""), status(&as_node)],
            [404, 401, 401],
            "{path}"
        );
    }
    let path = format!("/v1/people/{id}");
    let awaits = |cause: &str| {
        until(cause, 60, || {
            gateway
                .call(&key, &format!("GET {path}"), Value::Null)
                .json()["error"]["facts"]["cause"]
                == cause
        })
    };
    // The standby is stopped meanwhile, or it would take over.
    let restart = |writer: &mut Member, standby: &mut Member, options: &[String]| {
        standby.stop();
        writer.stop();
        let usual = writer.run_with.clone();
        writer.run_with.extend_from_slice(options);
        writer.start();
        writer.run_with = usual;
        standby.stand_by();
    };
    let announce = |address: &str| vec!["--gateway-announce".to_owned(), address.to_owned()];
    let with_certificate = |member: &Node| {
        let make = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout k -out c";
        assert!(
            Command::new("openssl")
                .args(make.split(' '))
                .current_dir(&member.home)
                .output()
                .unwrap()
                .status
                .success()
        );

        let file = |name: &str| member.home.join(name).display().to_string();
        vec![
            "--tls-cert".to_owned(),
            file("c"),
            "--tls-key".to_owned(),
            file("k"),
        ]
    };

    // A notice that leads back to the caller makes no circle.
    let circle = announce(&gateway.address);
    restart(&mut writer, &mut standby, &circle);
    awaits("no-answer");

    let tls = with_certificate(&writer);
    restart(&mut writer, &mut standby, &tls);
    // The standby learns of a renewed certificate. No connection with the old one is open, since no
    // call was made yet.
    with_certificate(&writer);
    writer.daemon().signal("HUP");
    until("the reload", 30, || {
        writer.daemon_stderr().contains("was reloaded")
    });
    let read = format!("GET /v1/people/{id}");
    until("a call", 60, || {
        gateway.call(&key, &read, Value::Null).status == 200
    });
    postgres.sql("UPDATE allod_store.shard SET notice = settings");
    awaits("no-gateway");

    // Another company's gateway has another certificate.
    let mut other = world.home("other", "company");
    let address = format!("127.0.0.1:{}", free_port());
    other.run_with = with_certificate(&other);
    other
        .run_with
        .extend(["--gateway".to_owned(), address.clone()]);
    other.start();
    restart(
        &mut writer,
        &mut standby,
        &[tls, announce(&address)].concat(),
    );
    awaits("certificate");
    let beyond = company
        .new_sibling(&writer, "beyond")
        .expect_refusal("run --gateway 127.0.0.1:0 --gateway-announce 192.0.2.1:8400");
    assert!(beyond.message.contains("certificate"));
}
