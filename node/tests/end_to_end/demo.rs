//! The demo: what its world holds, what it refuses, and that nothing of it stays.

use std::{
    fs,
    io::{BufRead, BufReader, Write},
    path::Path,
    process::Child,
};

use allod_harness::{
    Engine, Outcome, World, background_command::send_signal, binary, control::request, demo::Demo,
    http::Http, until,
};
use pty_process::blocking::{Command, Pty};
use serde_json::json;

#[test]
fn the_kept_world_has_a_household_and_a_shop_whose_request_waits() {
    let world = World::new(Engine::Sled);
    let demo = Demo::start(&world, "en");
    let Demo { ana, shop, .. } = &demo;

    assert!(ana.items("spending payments --limit 1000").len() > 150);
    assert_eq!(ana.items("contract list").len(), 5);
    assert_eq!(ana.items("bill list").len(), 4);
    assert_eq!(ana.items("letter list")[0]["state"], "waiting");
    assert_eq!(ana.items("request list --in")[0]["state"], "open");
    assert_eq!(ana.items("loans"), [json!(null); 0]);
    assert_eq!(shop.items("customer list").len(), 4);
    assert_eq!(shop.items("code list").len(), 2);
    assert_eq!(shop.run("checkout")["needs_upload"], false);

    for link in [&demo.ana_link, &demo.shop_link, &demo.ana_link] {
        let mut tab = Http::from_login_link(link);
        for screen in ["/", "/settings", "/no-such-screen"] {
            assert!(tab.get(screen).body.contains("This is a demo."), "{screen}");
        }
        assert!(
            tab.get("/")
                .body
                .contains("data-stopped=\"The demo has ended")
        );
    }
    let (anas_page, _) = demo.ana_link.rsplit_once('/').unwrap();
    let (_, shops_ticket) = demo.shop_link.rsplit_once('/').unwrap();
    assert_eq!(
        Http::from_login_link(&format!("{anas_page}/{shops_ticket}"))
            .get("/")
            .status,
        403
    );
}

#[test]
fn nothing_in_the_kept_world_is_marked_as_doubtful() {
    let world = World::new(Engine::Sled);
    let demo = Demo::start(&world, "en");
    let mut ana = Http::from_login_link(&demo.ana_link);
    let mut shop = Http::from_login_link(&demo.shop_link);

    until("the three sites are verified", 60, || {
        !ana.get("/companies").body.contains("Not verified")
    });
    let request = demo.ana.items("quote list")[0]["quote_request"].take();
    let offers = demo
        .ana
        .items(&format!("offer list {}", request.as_str().unwrap()));
    let offer = offers[0]["offer"].as_str().unwrap();
    demo.ana.run(&format!("offer accept {offer} --yes"));
    let today = ana.get("/").body;
    assert!(today.contains("Lumen") && !today.contains("part of your address"));

    let customers = shop.get("/customers").body;
    assert!(customers.contains("until") && !customers.contains("Lapses on"));
    let code = shop.get("/code").body;
    assert!(code.contains("only works inside the demo") && !code.contains("hint late"));
}

#[test]
fn the_web_shop_answers_only_to_its_own_name_and_anas_order_leads_back_to_it() {
    let world = World::new(Engine::Sled);
    let demo = Demo::start(&world, "en");
    let link = demo.shop.run("checkout")["link"].take();
    let link = format!("{}&checkout=0123456789abcdef", link.as_str().unwrap());

    let order = demo.ana.run(&format!("peer accept '{link}' --lend --yes"));
    let back = order["back"].as_str().unwrap();
    assert!(
        back.starts_with(&format!("{}#allod=", demo.web_shop_link)),
        "{back}"
    );

    // Its pages have the link to Ana's, so a stranger who only finds the port must get none.
    let (_, port) = demo
        .web_shop_link
        .trim_end_matches('/')
        .rsplit_once(':')
        .unwrap();
    let mut stranger = Http::to(&format!("127.0.0.1:{port}")).unwrap();
    assert_eq!(stranger.get("/").status, 404);
}

#[test]
fn a_demo_reaches_nobody_and_no_real_node_reaches_it() {
    let world = World::new(Engine::Sled);
    let demo = Demo::start(&world, "en");
    let real = world.company("real");
    let code = real.run("code add")["code"].take();
    let folder = world.directory().display();

    for (node, line) in [
        (&demo.ana, format!("pair {} --yes", code.as_str().unwrap())),
        (
            &demo.ana,
            "relay add https://relay.example --yes".to_owned(),
        ),
        (&demo.ana, format!("backup schedule {folder}")),
        (&demo.shop, "admin domain prove shop.example".to_owned()),
        (&demo.shop, "admin key add site --scope connect".to_owned()),
    ] {
        assert!(
            node.expect_refusal(&line)
                .message
                .contains("turned off in the demo"),
            "{line}"
        );
    }
    for path in [
        "/v1/reachable",
        "/v1/reach",
        "/v1/staff-page",
        "/v1/directory",
        "/v1/mail/servers",
        "/v1/lost-device/revoke",
    ] {
        assert_eq!(
            request(&demo.shop, "POST", path, "{}").json()["error"]["id"],
            "node-not-in-demo",
            "{path}"
        );
    }
    let scanned = json!({ "text": code }).to_string();
    for path in ["/v1/previews", "/v1/accept"] {
        assert_eq!(
            request(&demo.ana, "POST", path, &scanned).json()["error"]["id"],
            "node-not-in-demo",
            "{path}"
        );
    }
    let mut install = demo.ana.command(&["service", "install"]);
    install
        .env("HOME", world.directory())
        .env("XDG_CONFIG_HOME", world.directory().join("config"));
    assert_eq!(Outcome::from_command(&mut install, b"").exit, 5);
    assert!(!world.directory().join("config").exists());

    let person = world.person("person");
    let counter = demo.shop.items("code list")[0]["code"].take();
    assert_eq!(
        person
            .expect_refusal(&format!("pair {} --yes", counter.as_str().unwrap()))
            .code,
        "unreachable"
    );
    for node in [&real, &person] {
        assert_eq!(node.items("peer list"), [json!(null); 0]);
    }
    assert!(
        demo.shop.run("status")["listen"][0]
            .as_str()
            .unwrap()
            .starts_with("/ip4/127.0.0.1/")
    );
}

#[test]
fn without_a_terminal_it_ends_names_the_way_on_and_leaves_nothing() {
    let world = World::new(Engine::Sled);
    let mut command = world.uninitialised_node("real").command(&["demo"]);
    command
        .env("TMPDIR", world.directory())
        .current_dir(world.directory());
    let said = Outcome::from_command(&mut command, b"")
        .expect_success()
        .stdout_text();

    assert!(
        said.lines().count() <= 24 && said.trim_end().ends_with("allod demo --keep"),
        "{said}"
    );
    assert!(is_empty(world.directory()));
}

#[test]
fn at_a_terminal_it_runs_until_ctrl_c_and_leaves_nothing() {
    let world = World::new(Engine::Sled);
    let (terminal, mut demo, link) = at_a_terminal(world.directory());
    assert_eq!(Http::from_login_link(&link).get("/").status, 200);

    (&terminal).write_all(b"\x03").unwrap();
    assert_eq!(demo.wait().unwrap().code(), Some(130));
    assert!(is_empty(world.directory()));
}

#[test]
fn a_demo_that_is_killed_leaves_nothing() {
    let world = World::new(Engine::Sled);
    let (_terminal, mut demo, _) = at_a_terminal(world.directory());
    assert!(!is_empty(world.directory()));

    demo.kill().unwrap();
    demo.wait().unwrap();
    until("the folder is removed", 60, || is_empty(world.directory()));
}

#[test]
fn a_demo_removes_the_folder_of_one_that_was_killed_and_of_none_that_runs() {
    let world = World::new(Engine::Sled);
    let killed = Demo::start(&world, "en");
    send_signal(
        "KILL",
        killed.ana.run("status")["process"]
            .as_u64()
            .unwrap()
            .try_into()
            .unwrap(),
    );
    until("it is dead", 60, || {
        killed
            .ana
            .try_run("status")
            .is_err_and(|refused| refused.code == "not_running")
    });
    assert!(killed.folder.exists());

    let running = Demo::start(&world, "en");
    assert!(!killed.folder.exists());
    let _another = Demo::start(&world, "en");
    assert_eq!(running.ana.items("request list --in").len(), 1);
}

/// Starts the demo with this folder for all its files. Returns its terminal, its process, and the
/// link to Ana's page.
fn at_a_terminal(place: &Path) -> (Pty, Child, String) {
    let (terminal, child_end) = pty_process::blocking::open().unwrap();
    let command = Command::new(binary())
        .arg("demo")
        .env_clear()
        .env("TMPDIR", place)
        .env("HOME", place);
    let demo = command.current_dir(place).spawn(child_end).unwrap();

    let mut screen = String::new();
    for line in BufReader::new(&terminal).lines().map_while(Result::ok) {
        screen += &format!("{line}\n");
        if line.contains("Ctrl-C") {
            break;
        }
    }
    let link = screen
        .split_whitespace()
        .find(|word| word.starts_with("http://"));
    (
        terminal,
        demo,
        link.unwrap_or_else(|| panic!("no link: {screen}"))
            .to_owned(),
    )
}

fn is_empty(folder: &Path) -> bool {
    fs::read_dir(folder).unwrap().next().is_none()
}
