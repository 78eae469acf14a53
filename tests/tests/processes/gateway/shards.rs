//! Any gateway answers for any customer, and a shard that is down stops only its own.

use std::{collections::BTreeSet, process::Command, thread};

use allod_harness::{
    Company, Engine, Gateway, Member, Node, Postgres, World, eventually, require_tools, until,
};
use allod_protocol::model::id::{InvitationId, RelationshipId};
use serde_json::{Value, json};

use super::{
    Shop,
    idempotency::{ask, named},
    text,
};

const SCOPES: &str = "crm --system crm --scope connect ask feed rights read:delivery";

fn shard_of(id: &str) -> u8 {
    let id = RelationshipId::parse(id)
        .map(<[u8; 16]>::from)
        .or(InvitationId::parse(id).map(Into::into));
    id.expect("a whole id")[15]
}

fn people(page: &Value) -> Vec<String> {
    page["items"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|item| text(&item["person"]))
        .collect()
}

/// The answer to a `GET`, once exactly these shards are missing from it.
#[track_caller]
fn without(missing: Value, gateway: &Gateway, key: &str, path: &str) -> Value {
    eventually(path, 60, || {
        Some(gateway.get(key, path)).filter(|answer| answer["missing"] == missing)
    })
}

/// Why a call gets 503.
#[track_caller]
fn away(gateway: &Gateway, key: &str, path: &str) -> String {
    let response = gateway.call(key, &format!("GET {path}"), Value::Null);
    assert!(
        response.status == 503 && response.head.contains("retry-after"),
        "{response:?}"
    );
    assert_eq!(response.json()["error"]["code"], "unreachable");
    response.json()["error"]["facts"]["cause"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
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

/// Reads the feed to its end, and returns whom it met and the cursor.
fn read_on(gateway: &Gateway, key: &str, mut cursor: String) -> (BTreeSet<String>, String) {
    let mut met = BTreeSet::new();
    loop {
        let page = without(
            Value::Null,
            gateway,
            key,
            &format!("/v1/feed?after={cursor}"),
        );
        assert_eq!(page["restarted"], Value::Null);

        cursor = text(&page["cursor"]);
        if people(&page).is_empty() {
            return (met, cursor);
        }
        met.extend(people(&page));
    }
}

fn lends(person: &Node, city: &str) -> String {
    person.run(&format!("set contact/me/city={city}"));
    text(&person.run("lend shop contact/me/city --purpose delivery --yes")["grant"])
}

#[test]
fn any_gateway_answers_for_any_customer_and_a_shard_that_is_down_stops_only_its_own() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let [ana, ben, cleo] = ["Ana", "Ben", "Cleo"].map(|name| world.person(name));

    // Before the move there are a customer, a cursor, and an invitation whose id seems to name
    // shard 1.
    let mut single = Shop::of(world.home("shop", "company"));
    let a = single.meets(&ana);
    single.node.run("admin system add crm --rights");
    let key = &single.key(SCOPES);
    let old_cursor = text(&single.get(key, "/v1/feed")["cursor"]);
    let invite = || {
        single.ok(
            key,
            "POST /v1/invitations",
            json!({ "customer": "B", "account": "b", "expires_s": 3_600 }),
        )
    };
    let old = std::iter::repeat_with(invite)
        .find(|one| shard_of(&text(&one["id"])) == 1)
        .unwrap();
    single.node.stop();
    single.node.run_with.clear();
    let mut first = company.migrate_in(single.node).started();
    assert_eq!(
        text(&first.gateway.get(key, "/v1/feed")["cursor"]).len(),
        old_cursor.len()
    );
    let mut second = company.new_shard("second").started();
    let spare = company.standby(&first, "spare");
    let gateways = [&first.gateway, &second.gateway.clone(), &spare.gateway];
    for gateway in gateways {
        until("both shards", 60, || {
            text(&without(Value::Null, gateway, key, "/v1/feed")["cursor"]).contains("01-")
        });
    }
    let b = accepts(&ben, "b", &old, gateways[1], key);

    // The emptiest shard invites, and a burst is spread.
    let invite = |gateway: &Gateway| {
        gateway.ok(
            key,
            "POST /v1/invitations",
            json!({ "customer": "C", "account": "c" }),
        )
    };
    let new = eventually("the counts", 60, || {
        Some(invite(gateways[2])).filter(|one| shard_of(&text(&one["id"])) == 1)
    });
    let c = accepts(&cleo, "c", &new, gateways[0], key);
    assert_eq!([shard_of(&b), shard_of(&c)], [0, 1]);
    assert_eq!(
        BTreeSet::from_iter((0..12).map(|_| shard_of(&text(&invite(gateways[0])["id"])))).len(),
        2
    );

    lends(&ana, "Albi");
    let grant = lends(&cleo, "Caen");
    for person in [&ana, &cleo] {
        person.run("letter write shop access --yes");
    }
    let nobody = |shard: u8| format!("/v1/people/{}", RelationshipId::from_bytes([shard; 16]));
    let everybody = BTreeSet::from([a.clone(), b.clone(), c.clone()]);
    for gateway in gateways {
        for (person, city) in [(&a, "Albi"), (&c, "Caen")] {
            until("the city", 60, || {
                gateway.lent_values(key, person)["city"] == city
            });
        }

        let status = |key: &str, path: &str| {
            gateway
                .call(key, &format!("GET {path}"), Value::Null)
                .status
        };
        until("404 for nobody", 60, || {
            [0, 1, 9].map(|shard| status(key, &nobody(shard))) == [404; 3]
        });
        until("401 for a guess", 60, || {
            status("allod_guess", &nobody(1)) == 401
        });
        assert_eq!(people(&gateway.get(key, "/v1/people?customer=C")), [&*c]);

        until("both requests", 60, || {
            people(&gateway.get(key, "/v1/rights")).len() == 2
        });

        // Requests that are due at the same time stand in the order of their random ids.
        let askers = people(&without(Value::Null, gateway, key, "/v1/rights"));
        assert_eq!(BTreeSet::from_iter(&askers), BTreeSet::from([&a, &c]));
        for (path, all) in [
            ("people", Vec::from_iter(everybody.clone())),
            ("rights", askers),
        ] {
            let page = |after: &str| {
                without(
                    Value::Null,
                    gateway,
                    key,
                    &format!("/v1/{path}?limit=1&after={after}"),
                )
            };

            let pages =
                std::iter::successors(Some(page("")), |last| last["next"].as_str().map(page));
            assert_eq!(
                Vec::from_iter(pages.take(5).flat_map(|page| people(&page))),
                all
            );
        }
    }

    // A call that is repeated at any gateway acts once.
    let once = |gateway: &Gateway| {
        let invite = |name: &str| {
            gateway.ok(
                &named(key, name),
                "POST /v1/invitations",
                json!({ "customer": "D", "account": "d" }),
            )
        };
        let asks = |person: &str| {
            gateway.ok(
                &named(key, person),
                &format!("POST /v1/people/{person}/asks"),
                ask("name"),
            )
        };
        let code = gateway.ok(&named(key, "code"), "POST /v1/codes", Value::Null);
        (
            ["1", "2", "3", "4", "5", "6"].map(invite),
            [asks(&a), asks(&c), code],
        )
    };
    let answers = once(gateways[1]);
    assert_eq!(
        [once(gateways[0]), once(gateways[2])],
        [answers.clone(), answers.clone()]
    );
    assert!(
        answers
            .0
            .iter()
            .any(|invited| shard_of(&text(&invited["id"])) == 1)
    );

    // An old cursor goes on, and each shard has its turn on a small page.
    let turn = |cursor: &str| {
        without(
            Value::Null,
            gateways[2],
            key,
            &format!("/v1/feed?limit=1&after={cursor}"),
        )
    };
    assert_eq!(people(&turn(&text(&turn("")["cursor"]))), [&*c]);
    let (met, cursor) = read_on(gateways[2], key, old_cursor);
    assert_eq!(met, everybody);
    thread::scope(|scope| {
        let waiting =
            scope.spawn(|| gateways[0].get(key, &format!("/v1/feed?wait=60&after={cursor}")));
        thread::sleep(std::time::Duration::from_millis(500));
        cleo.run(&format!("revoke {grant}"));
        assert_eq!(people(&waiting.join().unwrap()), [&*c]);
    });
    until("the revocation", 60, || {
        gateways[0].lent_values(key, &c) == json!({})
    });
    let (_, cursor) = read_on(gateways[0], key, cursor);

    // A frozen shard hangs nobody, and a stopped one is named.
    second.freeze();
    assert_eq!(
        gateways[0].get(key, &format!("/v1/pairings/{}", text(&old["id"])))["person"],
        b
    );
    second.wake();
    second.stop();
    for gateway in [gateways[0], gateways[2]] {
        for path in [
            &format!("/v1/people/{c}"),
            &nobody(1),
            "/v1/people?customer=C",
        ] {
            away(gateway, key, path);
        }
        assert_eq!(gateway.lent_values(key, &a)["city"], "Albi");
        assert_eq!(
            people(&without(json!([1]), gateway, key, "/v1/people")).len(),
            2
        );
        assert_eq!(
            people(&without(json!([1]), gateway, key, "/v1/rights")),
            [&*a]
        );
        assert_eq!(shard_of(&text(&invite(gateway)["id"])), 0);
    }
    ana.run("set contact/me/city=Arles");
    let passed = without(
        json!([1]),
        gateways[0],
        key,
        &format!("/v1/feed?wait=60&after={cursor}"),
    );
    assert_eq!(people(&passed), [&*a]);
    let done = || {
        gateways[2].ok(
            key,
            "POST /v1/feed/done",
            json!({ "cursor": passed["cursor"] }),
        )
    };
    assert_eq!(done(), json!({ "system": "crm", "missing": [1] }));

    // Its part of the cursor is still good when it is back, and a third shard moves nobody.
    second.start();
    let is_purged = || cleo.items("loans --given")[0]["purge"] == "confirmed";
    assert!(!is_purged());
    until("all parts", 60, || done() == json!({ "system": "crm" }));
    until("the purge", 90, || {
        cleo.try_run("peer sync").is_ok() && is_purged()
    });
    let third = company.new_shard("third").started();
    assert_eq!(
        BTreeSet::from_iter(people(&without(
            Value::Null,
            &third.gateway,
            key,
            "/v1/people"
        ))),
        everybody
    );
    assert!(
        !read_on(&third.gateway, key, text(&passed["cursor"]))
            .0
            .contains(&b)
    );
    until("an invitation of the third", 60, || {
        shard_of(&text(&invite(gateways[0])["id"])) == 2
    });

    // Neither a new shard nor a takeover makes a repeated call act again.
    first.stop();
    spare.wait_for_takeover();
    assert_eq!(once(&third.gateway), answers);
}

/// Two running shards, a key, and the id of a customer on the second.
fn two_shards(company: &Company<'_>, person: &Node) -> (Member, Member, String, String) {
    let first = company.start_first_shard("shop");
    first.run("admin system add crm");
    let key = first.create_key(SCOPES);
    let second = company.new_shard("second").started();
    let id = second.pair_with(person);
    first.gateway.lent_values(&key, &id);
    (first, second, key, id)
}

#[test]
fn after_one_shards_restore_no_page_is_empty_until_all_shards_have_listed_their_people() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let ana = world.person("Ana");
    let (mut first, mut second, key, a) = two_shards(&company, &ana);
    let b = first.pair_with(&world.person("Ben"));
    let (_, cursor) = read_on(&first.gateway, &key, String::new());
    first.stop();
    second.stop();
    first.run("admin store restored --yes");
    first.start();
    assert_eq!(
        first.gateway.call(&key, "GET /v1/feed", Value::Null).status,
        401,
        "the key waits for the review"
    );
    assert!(
        first
            .run_text("admin key list")
            .to_string()
            .contains("is turned off, because")
    );
    first.run(&format!(
        "admin review --approve {}",
        text(&first.run("admin review")["keys"][0]["key"])
    ));

    let again = without(
        json!([1]),
        &first.gateway,
        &key,
        &format!("/v1/feed?after={cursor}"),
    );
    assert_eq!(
        (people(&again), &again["restarted"]),
        (vec![b], &json!(true))
    );
    away(
        &first.gateway,
        &key,
        &format!("/v1/feed?after={}", text(&again["cursor"])),
    );
    assert_eq!(
        first
            .gateway
            .call(&key, "POST /v1/feed/done", json!({ "cursor": cursor }))
            .status,
        409
    );
    second.start();
    let (met, cursor) = read_on(&first.gateway, &key, text(&again["cursor"]));
    assert!(met.contains(&a));
    second.stop();
    without(
        json!([1]),
        &first.gateway,
        &key,
        &format!("/v1/feed?after={cursor}"),
    );
}

#[test]
fn a_key_goes_only_where_the_sealed_notice_says_and_opens_no_inner_path() {
    require_tools(&["openssl"]);
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let ana = world.person("Ana");
    let (first, mut second, key, id) = two_shards(&company, &ana);
    for path in [
        "/control/v1/peers",
        "/control/v1/export",
        "/key",
        "/v1/peers",
    ] {
        let status = |key: &str| {
            first
                .gateway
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
            first
                .gateway
                .call(&key, &format!("GET {path}"), Value::Null)
                .json()["error"]["facts"]["cause"]
                == cause
        })
    };
    let restart = |member: &mut Member, options: &[String]| {
        member.stop();
        member.run_with.extend_from_slice(options);
        member.start();
        member
            .node
            .run_with
            .truncate(member.node.run_with.len() - options.len());
    };
    let announce = |member: &Member| {
        vec![
            "--gateway-announce".to_owned(),
            member.gateway.address.clone(),
        ]
    };
    let with_certificate = |member: &Member| {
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
    restart(&mut second, &announce(&first));
    awaits("no-answer");

    let tls = with_certificate(&second);
    restart(&mut second, &tls);
    // The others learn of a renewed certificate. No connection with the old one is open, since no
    // call was made yet.
    with_certificate(&second);
    second.daemon().signal("HUP");
    until("the reload", 30, || {
        second.daemon_stderr().contains("was reloaded")
    });
    let read = format!("GET /v1/people/{id}");
    until("a call", 60, || {
        first.gateway.call(&key, &read, Value::Null).status == 200
    });
    postgres.sql(
        "UPDATE allod_store.shard SET notice = (SELECT notice FROM allod_store.shard WHERE shard = 0) WHERE shard = 1",
    );
    awaits("no-gateway");

    let mut other = company.new_sibling(&first, "other");
    let others_tls = with_certificate(&other);
    other.run_with.extend(others_tls);
    other.stand_by();
    restart(&mut second, &[tls, announce(&other)].concat());
    awaits("certificate");
    let beyond = company
        .new_sibling(&first, "beyond")
        .expect_refusal("run --gateway 127.0.0.1:0 --gateway-announce 192.0.2.1:8400");
    assert!(beyond.message.contains("certificate"));
}
