//! Tests of the commands' contract: JSON keys, tables for people, both languages, and the control
//! API.

use std::{
    io::Write,
    time::{Duration, Instant},
};

use allod_harness::{
    Engine, Node, Outcome, World, alice_and_shop,
    control::{connect, read_response, request},
    eventually, lent_grant_id, until,
};
use serde_json::{Value, json};

/// What is missing of these keys.
fn lacks(what: &str, value: &Value, keys: &str) -> Vec<String> {
    let missing = keys.split(' ').filter(|key| value.get(key).is_none());
    missing
        .map(|key| format!("{what}: no \"{key}\" in {value}"))
        .collect()
}

#[test]
fn each_answer_has_the_keys_that_the_contract_names() {
    let world = World::new(Engine::Sled);
    let mut wrong = Vec::new();
    let (alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    let mut check = |what: &str, value: &Value, keys: &str| wrong.extend(lacks(what, value, keys));

    let other = world.uninitialised_node("other");
    let made = other.run("init --name other --no-passphrase");
    check("init", &made, "node name phrase home");
    let status = alice.run("status");
    check(
        "status",
        &status,
        "name version uptime_s listen peers records fields grants due vault store rss_bytes",
    );
    check("status.peers", &status["peers"], "paired online");
    check("status.grants", &status["grants"], "given held");
    check("status.store", &status["store"], "engine bytes");
    let doctor = alice.run("doctor");
    check("doctor", &doctor["checks"][0], "name ok detail try");
    let set = alice.run("set contact/me/phone=1");
    check("set", &set, "written deliveries");
    check("set.written", &set["written"][0], "path version");
    check(
        "get",
        &alice.items("get contact/me/city")[0],
        "path value type version at source",
    );
    check("list", &alice.items("data list")[0], "id kind fields at");
    assert_eq!(alice.items("data list")[0]["id"], "contact/me");
    check(
        "history",
        &alice.items("data history contact/me/city")[0],
        "value source at",
    );
    let file = allod_harness::root().join("tests/samples/vcard/v30-groups.vcf");
    check(
        "import",
        &alice.run(&format!("import {} --dry-run", file.display())),
        "import format records new changed unchanged skipped held_back",
    );
    check(
        "remove",
        &alice.run("data remove contact/me/phone --yes"),
        "removed",
    );
    let peer = alice.items("peer list")[0].clone();
    check(
        "peers",
        &peer,
        "peer kind calls_itself since online last_seen lease_until theirs mine state",
    );
    check("peers.theirs", &peer["theirs"], "seq");
    check(
        "peer show",
        &alice.run("peer show shop"),
        "peer kind calls_itself since online last_seen lease_until theirs mine state",
    );
    let mut inviting = alice.spawn("peer invite --yes --json");
    check("invite", &inviting.next_json(), "invitation expires");
    check(
        "invitations",
        &alice.items("peer invitation list").last().cloned().unwrap(),
        "expires state",
    );
    alice.run("peer invitation cancel");
    inviting.wait_for_exit();

    let asked = shop
        .run(&format!("ask {from} contact/me/city --optional contact/me/street --purpose DeliveryOfGoods --until 5d"));
    check("ask", &asked, "ask state");
    let ask = eventually("the ask arrives", 20, || {
        alice.items("request list --in").first().cloned()
    });
    check(
        "asks",
        &ask,
        "ask peer direction selectors purpose reason mode until terms state",
    );
    check("asks.selectors", &ask["selectors"][0], "selector required");
    check(
        "request show",
        &alice.run(&format!("request show {}", ask["ask"].as_str().unwrap())),
        "ask peer direction selectors state",
    );
    let given = alice.run(&format!(
        "request answer {} --yes",
        ask["ask"].as_str().unwrap()
    ));
    check(
        "answer",
        &given,
        "grant peer selectors until lease_until deliveries",
    );
    check("answer.deliveries", &given["deliveries"][0], "peer state");
    check("asks.grant", &alice.items("request list --in")[0], "grant");
    let grant = alice.run("lend shop contact/me/email --purpose care --until 5d --yes");
    check(
        "grant",
        &grant,
        "grant peer selectors until lease_until deliveries",
    );
    let keys =
        "grant peer direction selectors purpose mode from until lease_until state purge agreement";
    check("grants", &alice.items("loans --given")[0], keys);
    check("loans held", &shop.items("loans --held")[0], keys);
    check(
        "loans show",
        &alice.run(&format!("loans show {}", lent_grant_id(&grant))),
        keys,
    );
    shop.wait_for_value("contact/me/email", from, "alice@example.org");
    check(
        "get --from",
        &shop.items(&format!("get contact/me/email --from {from}"))[0],
        "path value type version at source peer grant",
    );
    check(
        "data list --from",
        &shop.items(&format!("data list --from {from}"))[0],
        "id kind fields at",
    );
    until("use is reported", 20, || {
        !alice.items("loans used shop").is_empty()
    });
    check(
        "used",
        &alice.items("loans used shop")[0],
        "grant path count",
    );
    check(
        "loans access path",
        &alice.items("loans access contact/me/email")[0],
        "grant peer direction selectors last_delivery last_use",
    );
    check(
        "loans access peer",
        &alice.items("loans access shop")[0],
        "grant peer direction selectors last_delivery last_use",
    );
    let entries = alice.items("log");
    check("log", &entries[0], "at peer direction log seq kind summary");
    let granted = entries
        .iter()
        .find(|entry| entry["kind"] == "Granted")
        .expect("it was granted");
    check("log of a grant", granted, "grant selectors");
    let verified = alice.run("log --verify");
    check("log --verify", &verified, "ok entries gaps heads");
    let taken = alice.run(&format!("revoke {}", lent_grant_id(&grant)));
    check("revoke", &taken, "revoked still_lent deliveries purge");
    check(
        "revoke.revoked",
        &taken["revoked"][0],
        "grant selectors at delivered_through",
    );
    let gone = alice.run("peer forget shop --yes");
    check("forget", &gone, "peer revoked deliveries");
    check("stop", &alice.run("stop"), "stopped");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // Times are RFC 3339 in UTC, and ids have their prefix.
    assert!(
        entries[0]["at"]
            .as_str()
            .is_some_and(|at| at.ends_with('Z') && at.contains('T')),
        "{}",
        entries[0]
    );
    assert!(
        lent_grant_id(&grant).starts_with("g-") && ask["ask"].as_str().unwrap().starts_with("a-")
    );
}

#[test]
fn the_log_is_followed_and_cut_by_time() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let mut following = alice.spawn("log shop --follow --json");
    let first = following.next_json();
    assert_eq!(first["peer"], "shop", "{first}");
    alice.run("lend shop contact/me/city --purpose care --yes");
    let granted = loop {
        let entry = following.next_json();
        if entry["kind"] == "Granted" {
            break entry;
        }
    };
    assert_eq!(granted["selectors"], json!(["contact/me/city"]));
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    following.signal("INT");
    assert_eq!(following.wait_for_exit().0, 130);

    let all = alice.items("log");
    let mark = granted["at"].as_str().unwrap();
    let since = alice.items(&format!("log --since {mark}"));
    assert!(
        !since.is_empty() && since.len() < all.len(),
        "{} of {}",
        since.len(),
        all.len()
    );
    assert!(
        since.iter().all(|entry| entry["at"].as_str() >= Some(mark)),
        "{since:?}"
    );
    assert_eq!(alice.items("log --since 1h").len(), all.len());
    assert_eq!(alice.items("log --since 2099-01-01").len(), 0);
    let limited = alice.run("log --limit 2");
    assert_eq!(limited["items"].as_array().map(Vec::len), Some(2));
    assert!(limited["next"].is_string(), "{limited}");
    // No value in it, ever.
    assert!(!serde_json::to_string(&all).unwrap().contains("Paris"));
    // Newest last.
    let times: Vec<_> = all
        .iter()
        .map(|entry| entry["at"].as_str().unwrap().to_owned())
        .collect();
    let mut sorted = times.clone();
    sorted.sort();
    assert_eq!(times, sorted);
}

#[test]
fn events_are_watched_as_they_happen() {
    let world = World::new(Engine::Sled);
    let (alice, mut shop, names) = alice_and_shop(&world);
    let mut watching = shop.spawn("log watch --json");
    let mut waits = alice.spawn("log watch --json");

    // A watcher gets only later events, so its first event shows that it has started.
    let mut ticks = 0..;
    let first = eventually("it watches", 20, || {
        alice.run(&format!("set contact/me/tick={}", ticks.next().unwrap()));
        waits.try_next_line()
    });
    assert!(first.contains("record_changed"), "{first}");

    eventually("the shop watches", 20, || {
        shop.run(&format!("set note/tick/count={}", ticks.next().unwrap()));
        watching.try_next_line()
    });
    let given = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    let granted = watching.wait_for_line("\"granted\"");
    assert!(
        granted.contains(&given) && granted.contains("contact/me/city"),
        "{granted}"
    );

    alice.run(&format!("revoke {given}"));
    watching.wait_for_line("\"revoked\"");
    shop.run(&format!(
        "ask {} contact/me/email --purpose care",
        names.inviter
    ));
    waits.wait_for_line("\"asked\"");
    watching.signal("INT");
    assert_eq!(watching.wait_for_exit().0, 130);

    shop.stop();
    waits.wait_for_line("\"peer_offline\"");
    shop.start();
    waits.wait_for_line("\"peer_online\"");

    // One that waits for an event ends with it.
    let mut until = alice.spawn("log watch --until revoked --json");
    alice.run("lend shop contact/me/city --purpose care --yes");
    eventually("it ends with its event", 20, || {
        alice.run("lend shop contact/me/email --purpose care --yes");
        alice.run("revoke shop --yes");
        (!until.is_alive()).then_some(())
    });
    assert_eq!(until.wait_for_exit().0, 0);
}

#[test]
fn people_are_told_in_their_language() {
    let world = World::new(Engine::Sled);
    let (alice, _shop, _) = alice_and_shop(&world);
    let grant = lent_grant_id(
        &alice.run("lend shop contact/me/city --purpose DeliveryOfGoods --until 5d --yes"),
    );
    let lines = [
        "status",
        "peer list",
        "data list",
        "get contact/me",
        "loans",
        "log",
        "loans access contact/me/city",
        "doctor",
    ];

    for line in lines {
        let english = alice.run_text(line).expect_success().stdout_text();
        let french = alice
            .run_text(&format!("{line} --lang fr"))
            .expect_success()
            .stdout_text();
        assert_ne!(english, french, "{line}");

        let locale = Outcome::from_command(
            alice
                .command(&line.split(' ').collect::<Vec<_>>())
                .env("LC_ALL", "fr_FR.UTF-8"),
            b"",
        );
        assert_eq!(
            without_times(&locale.stdout_text()),
            without_times(&french),
            "{line}"
        );

        // JSON is the same in each.
        if line != "status" && line != "doctor" && line != "peer list" {
            let json = |lang: &str| {
                alice
                    .run_text(&format!("{line} --json --lang {lang}"))
                    .expect_success()
                    .stdout_text()
            };
            assert_eq!(json("en"), json("fr"), "{line}");
        }
        // Without a terminal there are no colours or cursor movements.
        assert!(!english.contains('\u{1b}'), "{line}: {english:?}");
    }
    assert!(
        alice
            .run_text("loans")
            .expect_success()
            .stdout_text()
            .contains("Delivery of goods")
    );
    assert!(
        alice
            .run_text("loans --lang fr")
            .expect_success()
            .stdout_text()
            .contains("Livraison")
    );
    assert!(
        alice
            .run_text("peer show shop")
            .expect_success()
            .stdout_text()
            .contains("(not checked)")
    );

    // The revocation's output says what revoking cannot do.
    let taken = alice
        .run_text(&format!("revoke {grant}"))
        .expect_success()
        .stdout_text();
    assert!(taken.contains("may remember"), "{taken}");
    assert!(!taken.to_lowercase().contains("erased"), "{taken}");
}

/// Removes digits, since times can change between two calls.
fn without_times(text: &str) -> String {
    text.chars()
        .filter(|letter| !letter.is_ascii_digit())
        .collect()
}

#[test]
fn the_control_socket_refuses_what_it_should() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let rows = [
        ("GET", "/v1/nothing", String::new(), 404, "not_found"),
        ("DELETE", "/v1/status", String::new(), 405, "usage"),
        ("POST", "/v1/set", "not JSON".to_owned(), 400, "usage"),
        (
            "POST",
            "/v1/set",
            r#"{"items":[],"extra":1}"#.to_owned(),
            400,
            "usage",
        ),
        (
            "POST",
            "/v1/set",
            r#"{"items":[{"path":"a/b/c"}]}"#.to_owned(),
            400,
            "usage",
        ),
        ("GET", "/v1/fields", String::new(), 400, "usage"),
        (
            "GET",
            "/v1/fields?path=a/b/c&color=red",
            String::new(),
            400,
            "usage",
        ),
    ];

    for (method, path, body, status, code) in rows {
        let response = request(&alice, method, path, &body);
        assert_eq!(response.status, status, "{method} {path}: {response:?}");
        let error = &response.json()["error"];
        assert_eq!(error["code"], code, "{method} {path}: {error}");
        assert!(
            error["message"].is_string() && error["try"].is_string(),
            "{error}"
        );
    }

    // The node hangs up before this request is finished, so the write may fail.
    let mut large = connect(&alice);
    let headers = "host: allod\r\nconnection: close\r\ncontent-type: application/json\r\ncontent-length: 2000000";
    drop(write!(
        large,
        "POST /v1/set HTTP/1.1\r\n{headers}\r\n\r\n{}",
        "x".repeat(2_000_000)
    ));
    let refused = read_response(&mut large);
    let error = &refused.json()["error"];
    assert_eq!(
        (refused.status, error["code"].as_str()),
        (413, Some("too_large")),
        "{refused:?}"
    );
    assert!(
        error["message"].is_string() && error["try"].is_string(),
        "{error}"
    );

    // A caller that sends its request a little at a time is cut off, and others are served
    // meanwhile.
    let mut slow = connect(&alice);
    slow.write_all(
        b"POST /v1/set HTTP/1.1\r\nhost: allod\r\ncontent-type: application/json\r\ncontent-length: 100\r\n\r\n{",
    )
    .unwrap();
    let began = Instant::now();
    assert_eq!(alice.run("status")["name"], "alice");

    let cut = read_response(&mut slow);
    assert!(cut.status == 408 || cut.status == 400, "{cut:?}");
    assert!(began.elapsed() < Duration::from_secs(30));

    // Many callers at once are all served.
    let threads: Vec<_> = (0..24)
        .map(|i| {
            let mut command = alice.command(&["set", &format!("thing/t{i}/a=1"), "--json"]);
            std::thread::spawn(move || Outcome::from_command(&mut command, b"").exit)
        })
        .collect();
    assert!(
        threads
            .into_iter()
            .all(|thread| thread.join().unwrap() == 0)
    );
    assert_eq!(alice.items("data list thing").len(), 24);
}

#[test]
fn ids_are_whole_and_any_unambiguous_beginning_is_taken() {
    let world = World::new(Engine::Sled);
    let (alice, _shop, _) = alice_and_shop(&world);
    let ids: Vec<String> = (0..3)
        .map(|_| lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes")))
        .collect();
    let id = &ids[0];
    assert_eq!(id.len(), "g-".len() + 26, "{id}");

    let unique = (3..=id.len())
        .map(|length| &id[..length])
        .find(|part| ids.iter().filter(|id| id.starts_with(*part)).count() == 1);
    assert_eq!(
        alice.run(&format!("loans show {}", unique.unwrap()))["grant"],
        id.as_str()
    );
    let ambiguous = alice.expect_refusal("loans show g-");
    assert_eq!((ambiguous.exit, ambiguous.code.as_str()), (2, "usage"));
}

#[test]
fn help_completions_and_manual_are_there_without_a_home() {
    let world = World::new(Engine::Sled);
    let nobody: Node = world.uninitialised_node("nobody");
    for line in [
        "--help",
        "--version",
        "revoke --help",
        "completions bash",
        "completions fish",
        "man",
        "man revoke",
        "--help --lang fr",
    ] {
        let outcome = nobody.run_text(line);
        assert!(outcome.exit == 0 && outcome.stdout.len() > 5, "{outcome}");
    }

    let help = nobody.run_text("--help").stdout_text();
    assert!(help.contains("Unknown codes mean failure"), "{help}");
    assert!(
        nobody
            .run_text("set --help")
            .stdout_text()
            .to_lowercase()
            .contains("history"),
        "set warns of the shell’s history"
    );

    let wrong = allod_harness::Outcome::from_command(&mut nobody.command(&["stauts"]), b"");
    assert_eq!(wrong.exit, 2);
    assert!(wrong.stderr.contains("status"), "{wrong}");
    assert!(!nobody.home.exists());
}
