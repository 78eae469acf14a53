//! Tests of what the same user's programs get without the passphrase while an assistant is
//! connected.

use std::{
    fs,
    io::{Read, Write},
};

use allod_harness::{
    Engine, Node, Outcome, World, binary,
    control::{connect, request},
    desktop::Desktop,
    pair,
};
use serde_json::{Value, json};

use super::{Assistant, CITY, NEW, PASSPHRASE, add, ana, page, proved, unlock, with_passphrase};

/// Every command below `words` that the help lists, with a value for each of its arguments.
fn commands(node: &Node, words: &str, ask: &str) -> Vec<String> {
    let help = node
        .run_text(&format!("{words} -h"))
        .expect_success()
        .stdout_text();
    let usage = help
        .split_once("Usage: allod")
        .unwrap()
        .1
        .lines()
        .next()
        .unwrap()
        .replace("[OPTIONS]", "")
        .replace("[COMMAND]", "")
        .replace('[', "<")
        .replace(']', ">");

    let value = |word: &str| {
        let Some(name) = word.strip_prefix('<') else {
            return word.trim_end_matches('>').to_owned();
        };

        let name = name.split(['>', '|']).next().unwrap();
        let known = [
            ("ASK", ask),
            ("PEER", "Shop"),
            ("WHO", "Shop"),
            ("GRANT", "Shop"),
            ("PATH", CITY),
            ("SELECTOR", CITY),
            ("PURPOSE", "service"),
            ("NAME", "Max"),
        ];

        let known = known
            .into_iter()
            .find_map(|(part, value)| name.contains(part).then_some(value));
        known
            .unwrap_or(if name.starts_with("--") { name } else { "1" })
            .to_owned()
    };
    let line = Vec::from_iter(usage.split_whitespace().map(value)).join(" ");
    let line = if help.contains(", --yes") {
        line + " --yes"
    } else {
        line
    };

    // Their usage can't show that one of their options is needed.
    let line = if line.starts_with("company set") {
        line + " --contract no"
    } else if line.starts_with("parcel") {
        "parcel 7KQ4-M2XD-9FRT --order 1".to_owned()
    } else if line.starts_with("device move out") {
        "device move out --relay http://127.0.0.1:1 --yes".to_owned()
    } else {
        line
    };
    let listed = help
        .lines()
        .take_while(|line| !line.starts_with("Arguments") && !line.starts_with("Options"));
    let listed = listed.filter(|line| line.starts_with("  "));
    let below = listed
        .filter(|line| !line.starts_with("   "))
        .filter_map(|line| line.split_whitespace().next());

    // A comma comes before a command's other names.
    let below = below.map(|word| word.trim_end_matches(','));
    let own = (!usage.contains("<COMMAND>")).then_some(line);
    own.into_iter()
        .chain(below.flat_map(|word| commands(node, &format!("{words} {word}"), ask)))
        .collect()
}

#[test]
fn no_command_of_the_help_and_no_route_of_the_document_shows_or_lends_a_value() {
    /// These need no passphrase, or ask the node for nothing that it keeps.
    const OPEN: [&str; 12] = [
        "status",
        "request decline",
        "take-back",
        "open",
        "assistant mcp",
        "init",
        "run",
        "start",
        "backup restore",
        "completions",
        "man",
        "passphrase",
    ];
    let world = World::new(Engine::Sled);
    let ana = ana(&world);
    let shop = world.company("Shop");
    let desktop = Desktop::new(&world, "desktop");
    pair(&shop, &ana);
    let document = request(&ana, "GET", "/v1/openapi.json", "").json();
    add(&ana, "Max");
    let mut max = Assistant::start(&ana, "Max", NEW);

    let lines = commands(&ana, "", &max.ask(&[CITY]));
    assert!(lines.len() > 50, "{lines:?}");
    let mut unasked = Vec::new();
    // `demo` and a relay have homes of their own. `lock` and `stop` come last.
    let apart = [
        "demo",
        "demo customer 1",
        "relay install Max --yes",
        "relay serve --url 1 --listen 1",
        "lock",
        "stop",
    ];
    for line in lines.iter().filter(|line| !apart.contains(&line.as_str())) {
        let run = |line: &str| {
            Outcome::from_command(
                desktop
                    .command(binary())
                    .current_dir(world.directory())
                    .arg("--home")
                    .arg(&ana.home)
                    .args(line.split(' ')),
                b"",
            )
        };
        let first = run(line);

        // Where an argument is one of a few words, the error names them.
        let words = first
            .stderr
            .lines()
            .take(1)
            .flat_map(|line| line.rsplit([' ', ',', '.']))
            .filter(|word| first.exit == 2 && !word.starts_with('-'));
        let accepted = words
            .map(|word| run(&line.replace(" 1", &format!(" {word}"))))
            .find(|outcome| outcome.exit != 2);
        let outcome = accepted.unwrap_or(first);
        let said = outcome.stdout_text() + &outcome.stderr;
        assert!(!said.contains("Secret"), "{line}: {said}");

        let is_open = OPEN
            .iter()
            .any(|words| format!("{line} ").starts_with(&format!("{words} ")));
        if outcome.exit != 6 && !is_open {
            unasked.push(format!("{line}: {said}"));
        }
    }
    assert!(unasked.is_empty(), "{unasked:#?}");

    let ask = max.ask(&[CITY]);
    let mut open = Vec::new();
    for (route, methods) in document["paths"].as_object().unwrap() {
        if ["/v1/lock", "/v1/stop"].contains(&route.as_str()) {
            continue;
        }

        let path = route
            .replace("{id}", &ask)
            .replace("{name}", "Shop")
            .replace(['{', '}'], "");
        for method in methods.as_object().unwrap().keys() {
            let answer = request(&ana, &method.to_uppercase(), &path, "{}");
            assert!(
                !answer.body.contains("Secret"),
                "{method} {route}: {answer:?}"
            );
            if answer.status != 423 {
                open.push(route.as_str());
            }
        }
    }
    open.sort_unstable();
    assert_eq!(
        open,
        [
            "/v1/asks/{id}/decline",
            "/v1/grants/{id}/revoke",
            "/v1/open",
            "/v1/peers/{name}/revoke",
            "/v1/status"
        ]
    );
    assert_eq!(
        with_passphrase(&ana, "guess", "GET /v1/export", &Value::Null).status,
        423
    );
    assert_eq!(
        proved(&ana, "GET /v1/grants", &Value::Null)["items"],
        json!([])
    );
    assert_eq!(
        request(&ana, "GET", "/v1/grants", "").status,
        423,
        "nothing is remembered"
    );
    for line in [
        "status",
        &format!("request decline {}", max.ask(&[CITY])),
        "lock",
        "stop",
    ] {
        ana.run_text(line).expect_success();
    }
}

#[test]
fn streams_and_page_sessions_from_before_end_and_a_new_link_leads_to_the_passphrase() {
    let world = World::new(Engine::Sled);
    let ana = ana(&world);
    let mut before = page(&ana);
    let mut stream = connect(&ana);
    let sees = |page: &mut allod_harness::http::Http| {
        page.get("/settings/everything").body.contains("Secret")
    };
    assert!(sees(&mut before));
    stream.write_all(b"GET /v1/watch HTTP/1.0\r\n\r\n").unwrap();
    stream.read_exact(&mut [0; 12]).unwrap();
    add(&ana, "Max");
    proved(
        &ana,
        "POST /v1/set",
        &json!({ "items": [{ "path": CITY, "value": "SecretTown" }] }),
    );

    let mut hers = page(&ana);
    let mut its = page(&ana);
    hers.submit("/open", "/open", &format!("pass={PASSPHRASE}"));
    its.submit("/open", "/open", "pass=guess");
    assert_eq!(
        [&mut hers, &mut its, &mut before].map(sees),
        [true, false, false]
    );
    assert_eq!(its.get("/live").status, 403);
    ana.run("lock");
    unlock(&ana);
    assert!(!sees(&mut hers));
    ana.run("stop");
    assert!(!std::io::read_to_string(stream).unwrap().contains(CITY));
}

#[test]
fn a_form_that_was_begun_before_cannot_be_finished_afterwards() {
    let world = World::new(Engine::Sled);
    let ana = ana(&world);
    let mut page = page(&ana);
    let link = ana.run("open");
    let host = link["url"].as_str().unwrap().split('/').nth(2).unwrap();
    let screen = page.get("/settings").body;
    let token = screen
        .split_once("token=")
        .unwrap()
        .1
        .split('"')
        .next()
        .unwrap();
    let mut form = std::net::TcpStream::connect(host.split_once('.').unwrap().1).unwrap();
    let from = format!(
        "host: {host}\r\norigin: http://{host}\r\ncookie: {}\r\nconnection: close",
        page.cookie
    );
    let body = "content-type: application/x-www-form-urlencoded\r\ncontent-length: 7\r\nexpect: 100-continue";
    write!(
        form,
        "POST /settings/language?token={token} HTTP/1.1\r\n{from}\r\n{body}\r\n\r\n"
    )
    .unwrap();
    let mut status = [0; 12];
    form.read_exact(&mut status).unwrap();
    assert_eq!(&status, b"HTTP/1.1 100", "it is past the door");

    add(&ana, "Max");
    drop(
        form.write_all(b"lang=fr")
            .and_then(|()| form.read_to_end(&mut Vec::new())),
    );
    assert!(page.get("/open").body.contains("Enter your passphrase"));
}

#[test]
fn a_swapped_vault_a_deleted_folder_and_a_restart_open_nothing() {
    let world = World::new(Engine::Sled);
    let mut ana = ana(&world);
    let mut other = world.uninitialised_node("Other");
    let file = world.directory().join("its");
    fs::write(&file, "its own words").unwrap();
    other.init(&["--passphrase-file", file.to_str().unwrap()]);
    let socket = std::path::PathBuf::from(add(&ana, "Max")["socket"].as_str().unwrap());

    // While it is locked, the node does not write its vault.
    ana.run("lock");
    fs::copy(other.home.join("vault"), ana.home.join("vault")).unwrap();
    let tries = [
        ("GET /v1/doctor", json!({})),
        (
            "POST /v1/passphrase",
            json!({ "old": "its own words", "new": "five quiet herons" }),
        ),
        ("POST /v1/unlock", json!({ "passphrase": "its own words" })),
    ];

    for (line, body) in tries {
        assert_eq!(
            with_passphrase(&ana, "its own words", line, &body).json()["error"]["id"],
            "node-vault-swapped",
            "{line}"
        );
    }

    ana.kill();
    fs::remove_dir_all(socket.parent().unwrap()).unwrap();
    ana.start();
    assert_eq!(request(&ana, "GET", "/v1/doctor", "").status, 423);
    assert_eq!(
        with_passphrase(&ana, "its own words", "GET /v1/doctor", &Value::Null).status,
        423
    );
}

#[test]
fn a_passphrase_that_is_missing_in_a_file_or_in_the_keyring_allows_no_assistant() {
    let world = World::new(Engine::Sled);
    let why = |node: &Node| {
        node.expect_refusal("assistant add Eve --runs-at here")
            .message
    };
    assert!(why(&world.person("Ben")).contains("Choose a passphrase"));
    let mut ana = ana(&world);
    let file = world.directory().join("passphrase").display().to_string();
    assert!(why(&ana).contains("need to enter"));
    ana.run(&format!("unlock --passphrase-file {file}"));
    assert!(why(&ana).contains("from a file"));
    let settings = ana.home.join("page.toml");
    fs::write(
        &settings,
        "name = 'a'\nport = 0\nlang = 'en'\nkeyring = true",
    )
    .unwrap();
    ana.kill_and_restart();
    assert!(why(&ana).contains("stores your passphrase"));

    fs::remove_file(settings).unwrap();
    ana.kill_and_restart();
    unlock(&ana);
    add(&ana, "Max");
    assert_eq!(
        request(
            &ana,
            "POST",
            "/v1/passphrase",
            &json!({ "old": PASSPHRASE }).to_string()
        )
        .status,
        409
    );
    ana.run_with = vec!["--passphrase-file".into(), file];
    ana.kill_and_restart();
    assert_eq!(Assistant::start(&ana, "Max", NEW).read(CITY), "locked");
    assert_eq!(ana.expect_refusal(&format!("get {CITY}")).exit, 6);
}
