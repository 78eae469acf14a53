//! Tests that no value, field name, id or peer's name appears in a home, a log, a command line or
//! an environment.

use std::{fs, path::Path};

use allod_harness::{
    Engine, Node, World, canary, control, http::Http, lent_grant_id, on_both_engines, pair, root,
    until,
};

on_both_engines![
    no_canary_is_in_a_home_a_log_or_a_process,
    what_was_removed_or_taken_back_is_in_no_file
];

/// What the daemon's process shows of itself.
fn process_shows(node: &Node, canaries: &[String]) -> Vec<String> {
    let process = node.process_id();
    let mut seen = Vec::new();
    for part in ["cmdline", "environ", "comm"] {
        let bytes = fs::read(format!("/proc/{process}/{part}")).unwrap_or_default();
        let here = canaries
            .iter()
            .filter(|canary| canary::contains_text(&bytes, canary));
        seen.extend(here.map(|canary| format!("{canary} in {part} of {}", node.name)));
    }
    seen
}

fn no_canary_is_in_a_home_a_log_or_a_process(engine: Engine) {
    let world = World::new(engine);
    let mut nodes = Vec::new();
    for (place, name) in [("one", "Canaryalice"), ("two", "Canaryshop")] {
        let mut node = world.uninitialised_node(place);
        node.name = name.to_owned();
        node.init(&["--kind", "company", "--no-passphrase"]);
        node.environment = vec![("ALLOD_LOG".to_owned(), "trace".to_owned())];
        node.start();
        nodes.push(node);
    }
    let [mut alice, mut shop] = <[Node; 2]>::try_from(nodes).ok().unwrap();
    let names = pair(&alice, &shop);
    // 240 values, field names and record ids; values go in by stdin, as a person would type them.
    let mut canaries = Vec::new();
    for chunk in 0..8 {
        let mut paths = Vec::new();
        let mut values = String::new();
        for place in 0..10 {
            let number = chunk * 10 + place;
            let value = format!("canary-value-{number:03}x");
            let field = format!("canaryfield{number:03}x");
            let id = format!("canary-id-{number:03}x");
            paths.push(format!("thing/{id}/{field}"));
            values.push_str(&value);
            values.push('\n');
            canaries.extend([value, field, id]);
        }

        alice
            .run_with_stdin(&format!("set {}", paths.join(" ")), &values)
            .expect_success();
    }
    assert_eq!(canaries.len(), 240);
    canaries.push("canarykind".to_owned());
    alice
        .run_with_stdin(
            "set canarykind/a/b",
            "canary-long-value-".repeat(400).as_str(),
        )
        .expect_success();
    canaries.push("canary-long-value".to_owned());
    // Lent, read, changed, asked for, taken back.
    let fields: Vec<String> = (0..40)
        .map(|number| format!("thing/canary-id-{number:03}x/canaryfield{number:03}x"))
        .collect();
    let grant = lent_grant_id(&alice.run(&format!(
        "lend '{}' {} canarykind/*/b --purpose care --yes",
        names.scanner,
        fields.join(" ")
    )));
    shop.wait_for_value(&fields[39], &names.inviter, "canary-value-039x");
    for field in &fields[..5] {
        assert!(shop.read_lent(field, &names.inviter).is_ok());
    }
    shop.run(&format!(
        "ask '{}' thing/canary-id-050x/canaryfield050x --purpose care --reason 'canary-reason-for-all'",
        names.inviter
    ));
    alice.run(&format!("set {}=canary-value-new", fields[0]));
    shop.wait_for_value(&fields[0], &names.inviter, "canary-value-new");
    alice.run(&format!("revoke {grant}"));
    until("the purge is confirmed", 20, || {
        alice.run(&format!("loans show {grant}"))["purge"] == "confirmed"
    });
    let sample = root().join("tests/samples/vcard/v40-two-cards.vcf");
    alice.run(&format!("import {}", sample.display()));
    canaries.extend(
        [
            "canary-reason-for-all",
            "canary-value-new",
            "TEL;TYPE",
            "BEGIN:VCARD",
        ]
        .map(str::to_owned),
    );
    let words: Vec<String> = alice
        .phrase
        .split(' ')
        .collect::<Vec<_>>()
        .windows(3)
        .map(|three| three.join(" "))
        .collect();
    canaries.extend(words);
    canaries.push(names.invitation.clone());

    let mut seen = [
        process_shows(&alice, &canaries),
        process_shows(&shop, &canaries),
    ]
    .concat();
    for node in [&alice, &shop] {
        seen.extend(canary::find_canaries(&node.home, &canaries));
    }
    for node in [&mut alice, &mut shop] {
        let (exit, said) = node.stop();
        assert_eq!(exit, 0);
        seen.extend(canary::find_canaries(&node.home, &canaries));

        // Nor the other's name, nor an address, in what a daemon writes.
        let logged = canaries.iter().map(String::as_str).chain([
            "Canaryalice",
            "Canaryshop",
            "/ip4/",
            "quic-v1",
        ]);
        seen.extend(
            logged
                .filter(|canary| said.contains(canary))
                .map(|canary| format!("{canary} in the log of {}", node.name)),
        );
        assert!(said.contains("ready"), "the log is looked at: {said}");
    }
    assert!(seen.is_empty(), "{}", seen.join("\n"));
    // As a control, the search finds a planted canary.
    fs::write(alice.home.join("log/planted"), "xx canary-value-007x xx").unwrap();
    assert_eq!(canary::find_canaries(&alice.home, &canaries).len(), 1);
    fs::write(
        alice.home.join("log/planted"),
        "canary-value-008x"
            .encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect::<Vec<_>>(),
    )
    .unwrap();
    assert_eq!(canary::find_canaries(&alice.home, &canaries).len(), 1);
}

fn what_was_removed_or_taken_back_is_in_no_file(engine: Engine) {
    let world = World::new(engine);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let names = pair(&alice, &shop);
    alice
        .run_with_stdin("set contact/me/city", "canary-removed-city\n")
        .expect_success();
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.inviter, "canary-removed-city");
    alice.run("data remove contact/me/city --yes");
    until("it is gone there", 20, || {
        shop.read_lent("contact/me/city", &names.inviter).is_err()
    });
    let canaries = ["canary-removed-city".to_owned()];

    for home in [&alice.home, &shop.home] {
        assert_eq!(
            canary::find_canaries(Path::new(home), &canaries),
            Vec::<String>::new()
        );
    }
    assert!(
        !alice
            .run_text("log")
            .expect_success()
            .stdout_text()
            .contains("canary")
    );
    assert!(
        !alice
            .run_text("export")
            .expect_success()
            .stdout_text()
            .contains("canary")
    );
}

#[test]
fn the_span_of_a_request_names_its_route_and_nothing_that_its_caller_chose() {
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    shop.environment = vec![("ALLOD_LOG".to_owned(), "trace".to_owned())];
    shop.run_with = vec!["--gateway".to_owned(), "127.0.0.1:0".to_owned()];
    let ready = shop.start();

    let body = r#"{"items":[{"path":"canarykind/canary/canary","value":"canary"}]}"#;
    control::request(&shop, "POST", "/v1/set", body);
    control::request(&shop, "GET", "/v1/peers/canary", "");
    control::request(&shop, "CANARY", "/canary?canary=canary", "");
    let mut page = Http::from_login_link(shop.run("open")["url"].as_str().unwrap());
    page.get("/data/canarykind?canary=canary");
    page.get("/canary");
    let address = ready["gateway"].as_str().unwrap();
    let mut gateway = Http::to(address.trim_start_matches("http://")).unwrap();
    gateway.get("/v1/people/canary?reason=canary");

    let spans = [
        "server=Control method=POST route=/v1/set}",
        "server=Control method=GET route=/v1/peers/{name}}",
        "server=Control method=other route=other}",
        "server=Page method=GET route=/data/{kind}}",
        "server=Page method=GET route=other}",
        "server=Gateway method=GET route=/v1/people/{person}}",
    ];
    for span in spans {
        until(span, 20, || shop.daemon_stderr().contains(span));
    }
    let log = shop.daemon_stderr().to_lowercase();
    assert!(log.contains("request{number=1 "), "{log}");
    assert!(!log.contains("canary"), "{log}");
}
