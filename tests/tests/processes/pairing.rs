//! Tests of pairing real nodes: valid and invalid invitations, comparing the words, and terminal
//! input.

use std::{fs, os::unix::fs::PermissionsExt as _};

use allod_harness::{
    BackgroundCommand, Engine, Node, World, on_both_engines, pair, root,
    terminal::{at_terminal, in_shell, shell},
    until,
};

on_both_engines![a_pairing_survives_a_restart_of_both];

/// An invitation that waits, and its text.
fn invitation(node: &Node, options: &str) -> (BackgroundCommand, String) {
    let mut waiting = node.spawn(&format!("peer invite --yes --json {options}"));
    let text = waiting.next_json()["invitation"]
        .as_str()
        .expect("an invitation")
        .to_owned();
    (waiting, text)
}

#[test]
fn each_wrong_invitation_has_its_own_refusal() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let bank = world.company("bank");
    let refusal = |node: &Node, text: &str| {
        let refused = node.expect_refusal(&format!("peer accept '{text}' --yes"));
        (refused.exit, refused.code, refused.message)
    };
    let mut messages = Vec::new();
    let mut expect = |(exit, code, message): (i32, String, String), wanted: (i32, &str)| {
        assert_eq!((exit, code.as_str()), wanted, "{message}");
        messages.push(message);
    };

    let (mut waiting, text) = invitation(&alice, "");
    // The node's own invitation, foreign text, a truncated one, one with a wrong letter, and one of
    // a newer version.
    expect(refusal(&alice, &text), (1, "invalid"));
    expect(refusal(&shop, "https://example.org/pair"), (1, "invalid"));
    expect(refusal(&shop, &text[..text.len() / 2]), (1, "invalid"));
    let middle = text.len() / 2;
    let other = if &text[middle..=middle] == "A" {
        "B"
    } else {
        "A"
    };
    expect(
        refusal(
            &shop,
            &format!("{}{other}{}", &text[..middle], &text[middle + 1..]),
        ),
        (1, "invalid"),
    );
    // Nothing of this used it up, and either case is read, with a messenger's line ends around it.
    let accepted = shop
        .run_with_stdin(
            "peer accept --yes --json",
            &format!("\n  {}\r\n", text.to_lowercase()),
        )
        .expect_success();
    assert_eq!(accepted.json().unwrap()["confirmed"], true);
    assert_eq!(waiting.wait_for_exit().0, 0);
    // A used invitation fails for another node, and for the same one.
    expect(refusal(&bank, &text), (1, "conflict"));
    expect(refusal(&shop, &text), (1, "conflict"));
    // Expired.
    let (mut waiting, text) = invitation(&alice, "--expires 1s");
    let (exit, _) = waiting.wait_for_exit();
    assert_eq!(exit, 5, "{}", waiting.stderr_text());
    expect(refusal(&bank, &text), (5, "expired"));
    // Nobody there any more.
    let mut gone = world.person("gone");
    let (_waiting, text) = invitation(&gone, "");
    gone.kill();
    expect(refusal(&bank, &text), (8, "unreachable"));
    messages.sort();
    // "1 second ago" and the two used ones aside, all differ.
    messages.dedup();
    assert_eq!(messages.len(), 7, "{messages:#?}");
    assert_eq!(bank.items("peer list").len(), 0);
}

#[test]
fn pairing_by_a_picture_that_was_written_and_read_back() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let png = world.directory().join("code.png");
    let svg = world.directory().join("code.svg");
    let options = format!("--png {} --svg {}", png.display(), svg.display());
    let (mut waiting, text) = invitation(&alice, &options);
    for file in [&png, &svg] {
        assert_eq!(
            fs::metadata(file).unwrap().permissions().mode() & 0o777,
            0o600,
            "{}",
            file.display()
        );
    }
    assert!(fs::read_to_string(&svg).unwrap().starts_with("<?xml"));

    let words = shop.run(&format!(
        "peer accept --image {} --name 'dear alice' --yes",
        png.display()
    ));
    assert_eq!(words["peer"], "dear alice");
    assert_eq!(waiting.next_json()["words"], words["words"]);
    assert!(text.starts_with("ALLOD:"));

    // Pictures that hold no invitation.
    let pictures = root().join("tests/pictures");
    let none = shop.expect_refusal(&format!(
        "peer accept --image {} --yes",
        pictures.join("none-room.jpg").display()
    ));
    let other = shop.expect_refusal(&format!(
        "peer accept --image {} --yes",
        pictures.join("other-address.png").display()
    ));
    assert_eq!((none.exit, other.exit), (1, 1));
    assert_ne!(none.message, other.message);
    let svg = shop.expect_refusal(&format!("peer accept --image {} --yes", svg.display()));
    assert_eq!((svg.exit, svg.code.as_str()), (1, "invalid"));
}

#[test]
fn a_peer_has_a_name_of_ours_and_a_clash_gets_a_number() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let mut first = world.uninitialised_node("shop-one");
    let mut second = world.uninitialised_node("shop-two");
    for shop in [&mut first, &mut second] {
        shop.name = "Corner Shop".to_owned();
        shop.init(&["--kind", "company", "--no-passphrase"]);
        shop.start();
    }

    let one = pair(&alice, &first).scanner;
    let two = pair(&alice, &second).scanner;
    assert_eq!(
        (one.as_str(), two.as_str()),
        ("Corner Shop", "Corner Shop-2")
    );

    let peers = alice.items("peer list");
    assert!(
        peers
            .iter()
            .all(|peer| peer["calls_itself"] == "Corner Shop" && peer["kind"] == "company"),
        "{peers:?}"
    );
    assert!(
        alice
            .run_text("peer show 'Corner Shop'")
            .expect_success()
            .stdout_text()
            .contains("(not checked)")
    );

    alice.run("peer rename 'Corner Shop' grocer");
    alice.run("peer rename grocer grocer");
    assert_eq!(alice.run("peer show grocer")["calls_itself"], "Corner Shop");
    assert_eq!(alice.expect_refusal("peer show 'Corner Shop'").exit, 4);

    let taken = alice.expect_refusal("peer rename 'Corner Shop-2' grocer");
    assert_eq!((taken.exit, taken.code.as_str()), (1, "already_exists"));
    for name in ["a/b", "g-1234", "a-1", "i-7", "''"] {
        assert_eq!(
            alice
                .expect_refusal(&format!("peer rename grocer {name}"))
                .exit,
            2,
            "{name}"
        );
    }
}

#[test]
fn two_people_compare_the_words_at_their_terminals() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let mut inviting = at_terminal(&alice, "peer invite");
    inviting.prompt("1 or 2?");
    inviting.type_in("1\n");
    let text = inviting.wait_for_line("ALLOD:");
    let text = text
        .trim()
        .trim_start_matches(|letter: char| letter != 'A')
        .to_owned();
    let mut accepting = at_terminal(&shop, "peer accept");
    accepting.prompt("Invitation");
    accepting.type_in(&format!("{text}\n"));
    let theirs = accepting.wait_for_line("1 ");
    let ours = inviting.wait_for_line("  1 ");
    assert_eq!(theirs.trim(), ours.trim());

    inviting.prompt("[y/N]");
    inviting.type_in("perhaps\n");
    inviting.prompt("Please answer y or n.");
    inviting.type_in("y\n");
    accepting.prompt("[y/N]");
    accepting.type_in("yes\n");
    for side in [&mut inviting, &mut accepting] {
        let (exit, lines) = side.wait_for_exit();
        assert_eq!(exit, 0, "{lines:#?}");
        assert!(
            lines
                .iter()
                .any(|line| line.contains("You’re connected with")),
            "{lines:#?}"
        );
    }
    assert_eq!(alice.items("peer list")[0]["state"], "paired");
    assert!(alice.items("loans").is_empty());
}

#[test]
fn one_who_says_that_the_words_differ_ends_it_for_both() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let mut inviting = at_terminal(&alice, "peer invite");
    inviting.prompt("1 or 2?");
    inviting.type_in("1\n");
    let text = inviting.wait_for_line("ALLOD:");
    let text = text[text.find("ALLOD:").unwrap()..].trim().to_owned();
    let mut accepting = shop.spawn(&format!("peer accept {text} --yes --json"));
    inviting.prompt("[y/N]");
    inviting.type_in("n\n");
    assert_eq!(inviting.wait_for_exit().0, 5);
    assert_eq!(accepting.wait_for_exit().0, 5);

    let complaint = accepting.stderr_text();
    assert!(complaint.contains("\"declined\""), "{complaint}");
    until("nobody is left", 20, || {
        alice.items("peer list").is_empty() && shop.items("peer list").is_empty()
    });
}

#[test]
fn ctrl_c_while_the_words_are_compared_ends_it_for_both() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (mut waiting, text) = invitation(&alice, "");
    let mut accepting = at_terminal(&shop, &format!("peer accept {text}"));
    accepting.prompt("[y/N]");

    // What the terminal makes of Ctrl-C.
    accepting.type_in("\u{3}");
    assert_eq!(accepting.wait_for_exit().0, 130);
    let (exit, _) = waiting.wait_for_exit();
    assert_eq!(exit, 5, "{}", waiting.stderr_text());

    until("nobody is left", 20, || {
        alice.items("peer list").is_empty() && shop.items("peer list").is_empty()
    });
}

#[test]
fn an_invitation_is_read_from_stdin() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let (mut waiting, text) = invitation(&alice, "");
    shop.run_with_stdin("peer accept - --yes", &format!("{text}\n"))
        .expect_success();
    assert_eq!(waiting.wait_for_exit().0, 0);
    // With empty stdin and no terminal, it fails at once.
    let nothing = shop
        .run_text("peer accept --yes --json")
        .json()
        .unwrap_err();
    assert_eq!(nothing.code, "invalid", "{nothing:?}");
}

#[test]
fn a_shops_invitation_for_an_email_leads_to_a_counter_code() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ask = "--ask contact/me/name --purpose delivery --reason 'For your parcel'";
    let refused = shop.expect_refusal(&format!("peer invite --account 7 --expires 1d {ask}"));
    assert_eq!(refused.exit, 2);
    assert_eq!(refused.attempt, format!("allod code add {ask}"));

    shop.run(refused.attempt.trim_start_matches("allod "));
    assert_eq!(shop.items("code list").len(), 1);
}

#[test]
fn a_terminal_without_utf8_is_offered_a_picture_in_place_of_a_drawn_code() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let shown = |locale: &str| {
        let add = in_shell(&shop, "code add");
        let line = format!("stty cols 200 rows 100; LC_ALL= LC_CTYPE= LANG={locale} {add}");
        shell(&line).wait_for_exit().1.join("\n")
    };

    assert!(shown("en_GB.utf8").contains('▀'));
    for locale in ["C", "en_GB.ISO-8859-1"] {
        let shown = shown(locale);
        assert!(shown.contains("--png") && !shown.contains('▀'), "{shown}");
    }
}

#[test]
fn an_open_invitation_is_listed_and_cancelled() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    assert_eq!(
        alice
            .expect_refusal("peer invite --yes --expires 2h")
            .attempt,
        "--expires 1h"
    );

    let (mut waiting, text) = invitation(&alice, "--expires 10m");
    let listed = alice.items("peer invitation list");
    assert_eq!(
        (listed.len(), &listed[0]["state"]),
        (1, &"open".into()),
        "{listed:?}"
    );
    assert!(
        listed[0]["expires"]
            .as_str()
            .is_some_and(|expires| expires.ends_with('Z')),
        "{listed:?}"
    );

    alice.run("peer invitation cancel");
    assert_eq!(waiting.wait_for_exit().0, 5, "{}", waiting.stderr_text());
    assert_ne!(
        shop.expect_refusal(&format!("peer accept {text} --yes"))
            .exit,
        0
    );
}

fn a_pairing_survives_a_restart_of_both(engine: Engine) {
    let world = World::new(engine);
    let mut alice = world.person("alice");
    let mut shop = world.company("shop");
    let names = pair(&alice, &shop);
    alice.kill();
    shop.kill();
    alice.start();
    shop.start();
    until("they meet again", 30, || {
        [(&alice, &names.scanner), (&shop, &names.inviter)]
            .iter()
            .all(|(node, peer)| node.run(&format!("peer show '{peer}'"))["online"] == true)
    });
}
