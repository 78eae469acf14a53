//! Tests of faults that a user meets: kills at any moment, an empty snapshot, a clock that jumps,
//! and Ctrl-C.

use std::{fs, thread, time::Duration};

use allod_harness::{
    Engine, Node, World, alice_and_shop, eventually, lent_grant_id, on_both_engines, until,
};

on_both_engines![twenty_kills_of_either_node_lose_nothing_that_was_acknowledged];

fn twenty_kills_of_either_node_lose_nothing_that_was_acknowledged(engine: Engine) {
    let world = World::new(engine);
    let (mut alice, mut shop, names) = alice_and_shop(&world);
    let from = names.inviter.clone();
    alice.run("lend shop contact/me/city --purpose care --yes");
    let mut cities = 0;
    let mut taken_back = Vec::new();
    for round in 0..20_u32 {
        let victim_is_alice = round % 3 != 2;
        // Something is under way when it is killed: a program writes without a pause.
        let mut writer = alice.command(&["set", "contact/me/noise=1"]);
        alice.run(&format!("set thing/t{round}/a=before"));
        let grant =
            lent_grant_id(&alice.run(&format!("lend shop thing/t{round}/a --purpose care --yes")));
        alice.run(&format!(
            "set thing/t{round}/a=value-{round} contact/me/city=city-{round}"
        ));
        cities = round;
        if round % 2 == 0 {
            alice.run(&format!("revoke {grant}"));
            taken_back.push((grant, round));
        }

        let mut under_way = writer
            .stdout(std::process::Stdio::null())
            .stderr(std::process::Stdio::null())
            .spawn()
            .unwrap();
        thread::sleep(Duration::from_micros(u64::from(round * 977 % 9_000)));
        if victim_is_alice {
            alice.kill_and_restart();
        } else {
            shop.kill_and_restart();
        }

        drop(under_way.wait());
        assert_eq!(
            alice.get("contact/me/city"),
            format!("city-{round}").as_str(),
            "round {round}"
        );
        assert_eq!(
            alice.get(&format!("thing/t{round}/a")),
            format!("value-{round}").as_str()
        );

        for (grant, _) in &taken_back {
            assert_eq!(
                alice.run(&format!("loans show {grant}"))["state"],
                "revoked",
                "round {round}"
            );
        }
    }

    shop.wait_for_value("contact/me/city", &from, &format!("city-{cities}"));
    for round in 0..20 {
        let path = format!("thing/t{round}/a");
        if taken_back.iter().any(|(_, taken)| *taken == round) {
            until("it is taken back there", 20, || {
                shop.read_lent(&path, &from)
                    .is_err_and(|refused| refused.exit == 5)
            });
        } else {
            shop.wait_for_value(&path, &from, &format!("value-{round}"));
        }
    }

    for node in [&alice, &shop] {
        let check = node.run("log --verify");
        assert_eq!(check["ok"], true, "{check}");
        assert!(
            node.run("doctor")["checks"]
                .as_array()
                .unwrap()
                .iter()
                .all(|check| check["name"] != "store" || check["ok"] == true)
        );
    }
}

#[test]
fn an_empty_snapshot_of_sled_costs_no_value_and_no_revocation() {
    let world = World::new(Engine::Sled);
    let (mut alice, _shop, _) = alice_and_shop(&world);
    let grant = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    alice.run(&format!("revoke {grant}"));
    let ends: [fn(&mut Node); 2] = [Node::kill, |alice| drop(alice.stop())];
    alice.kill_and_restart();
    for end in ends {
        end(&mut alice);
        let files = fs::read_dir(alice.home.join("store")).unwrap().flatten();
        for snapshot in files.filter(|file| file.file_name().to_string_lossy().starts_with("snap."))
        {
            fs::write(snapshot.path(), "").unwrap();
        }

        alice.start();
        until("it says what it did", 20, || {
            alice.daemon_stderr().contains("an unreadable snapshot")
        });
        assert_eq!(alice.get("contact/me/city"), "Paris");
        assert_eq!(
            alice.run(&format!("loans show {grant}"))["state"],
            "revoked"
        );
        assert_eq!(alice.run("log --verify")["ok"], true);
    }
}

/// The library that moves a process's clock.
fn faketime() -> String {
    allod_tests::real::clock::library()
        .expect("this test needs libfaketime")
        .to_owned()
}

/// Starts its daemon with a clock that is this far off.
fn start_at(node: &mut Node, library: &str, offset: &str) {
    node.environment = vec![
        ("LD_PRELOAD".to_owned(), library.to_owned()),
        ("FAKETIME".to_owned(), offset.to_owned()),
        ("FAKETIME_DONT_FAKE_MONOTONIC".to_owned(), "1".to_owned()),
    ];
    node.start();
}

#[test]
fn a_clock_that_runs_ahead_is_named_and_nothing_of_it_is_believed() {
    let library = faketime();
    let world = World::new(Engine::Sled);
    let (mut alice, shop, names) = alice_and_shop(&world);
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    alice.stop();
    start_at(&mut alice, &library, "+1h");
    alice.run("set contact/me/city=Lyon");
    let named = eventually("the shop's doctor names the clock", 30, || {
        shop.run("peer sync");
        let checks = shop.run_text("doctor --json").stdout_text();
        let checks: serde_json::Value = serde_json::from_str(checks.lines().next()?).ok()?;
        checks["checks"]
            .as_array()?
            .iter()
            .find(|check| check["name"] == "clock" && check["ok"] == false)
            .cloned()
    });
    assert!(
        named["detail"].to_string().contains(&names.inviter),
        "{named}"
    );

    // The clock is set right: everything goes on by itself.
    alice.stop();
    alice.environment.clear();
    alice.start();
    shop.wait_for_value("contact/me/city", &names.inviter, "Lyon");
}

#[test]
fn a_lease_and_an_end_are_kept_when_the_clock_moves_on() {
    let library = faketime();
    let world = World::new(Engine::Sled);
    let (mut alice, mut shop, names) = alice_and_shop(&world);
    let from = names.inviter.clone();
    alice.run("lend shop contact/me/city --purpose care --until 30d --yes");
    alice.run("lend shop contact/me/email --purpose care --until 3d --yes");
    alice.run("lend shop contact/me/street --purpose care --until 30d --lease 30d --yes");
    for (field, value) in [
        ("city", "Paris"),
        ("email", "alice@example.org"),
        ("street", "3 rue des Lilas"),
    ] {
        shop.wait_for_value(&format!("contact/me/{field}"), &from, value);
    }

    alice.stop();
    shop.stop();
    // Eight days later, and Alice is away: past the default lease of a week, and past the end of
    // three days.
    start_at(&mut shop, &library, "+8d");
    assert_eq!(
        shop.read_lent("contact/me/city", &from).unwrap_err().code,
        "lease_over"
    );
    assert_eq!(
        shop.read_lent("contact/me/email", &from).unwrap_err().code,
        "expired"
    );
    assert_eq!(
        shop.read_lent("contact/me/street", &from).unwrap(),
        "3 rue des Lilas"
    );

    // She comes back, eight days later too.
    start_at(&mut alice, &library, "+8d");
    shop.wait_for_value("contact/me/city", &from, "Paris");
    assert_eq!(
        shop.read_lent("contact/me/email", &from).unwrap_err().code,
        "expired"
    );
    assert_eq!(
        alice
            .items("loans --given")
            .iter()
            .filter(|grant| grant["state"] == "expired")
            .count(),
        1
    );
}

#[test]
fn a_clock_that_was_turned_back_makes_no_lease_longer() {
    let library = faketime();
    let world = World::new(Engine::Sled);
    let (mut alice, mut shop, names) = alice_and_shop(&world);
    let from = names.inviter.clone();
    alice.run("lend shop contact/me/city --purpose care --lease 10s --yes");
    shop.wait_for_value("contact/me/city", &from, "Paris");
    alice.kill();

    // The last read begins after these seconds, so a slow machine only gives the lease more time to
    // end.
    until("the lease is over", 15, || {
        shop.read_lent("contact/me/city", &from)
            .is_err_and(|why| why.code == "lease_over")
    });

    // An hour back: the node knows when it last heard, and does not begin to read again because of
    // it.
    shop.stop();
    start_at(&mut shop, &library, "-1h");
    let answer = shop.read_lent("contact/me/city", &from);
    let checks = shop.run_text("doctor --json").stdout_text();
    assert!(
        answer.is_err() || checks.contains("doctor-clock"),
        "{answer:?}\n{checks}"
    );
}

#[test]
fn ctrl_c_in_the_middle_of_an_import_leaves_whole_records() {
    /// Enough for many commits.
    const ROWS: u32 = 10_000;
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let file = world.directory().join("many.csv");
    let mut text = "date;amount;text\n".to_owned();
    for row in 0..ROWS {
        text.push_str(&format!(
            "2026-01-{:02};-{row},50;payment {row}\n",
            row % 28 + 1
        ));
    }

    fs::write(&file, text).unwrap();
    let line = format!("import {} --kind transaction", file.display());
    let mut importing = alice.spawn(&format!("{line} --json"));
    until("some of it is in", 180, || {
        !importing.is_alive() || alice.run("status")["records"].as_u64() > Some(0)
    });

    // On a busy machine the import may be over, and a process whose end was seen takes no signal.
    if importing.is_alive() {
        importing.signal("INT");
    }

    let (exit, _) = importing.wait_for_exit();
    assert!(
        exit == 130 || exit == 0,
        "{exit}: {}",
        importing.stderr_text()
    );

    // Imported records are complete, and repeating the import adds the rest without duplicates.
    for record in alice.items("data list transaction --limit 50") {
        assert_eq!(
            record["fields"].as_array().map(Vec::len),
            Some(3),
            "{record}"
        );
    }

    let again = alice.run(&line);
    assert_eq!(again["records"], ROWS, "{again}");
    assert_eq!(alice.run("status")["records"], ROWS);
}
