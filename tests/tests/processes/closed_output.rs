//! Tests that exit code 0 means done, even if nobody reads a command's output.

use std::{
    fs::File,
    io,
    process::{Child, Command, Stdio},
};

use allod_harness::{
    Engine, Node, Outcome, World, alice_and_shop,
    outcome::wait,
    terminal::{in_shell, shell},
    until,
};

const LEND: &str = "lend shop contact/me/city --purpose care --yes";

/// A pipe whose reader is gone, as in `| true`.
fn unread() -> Stdio {
    io::pipe().unwrap().1.into()
}

fn full() -> Stdio {
    File::options()
        .write(true)
        .open("/dev/full")
        .unwrap()
        .into()
}

fn begins(node: &Node, line: &str, stdout: Stdio, stderr: Stdio) -> Child {
    let words: Vec<&str> = line.split(' ').collect();
    node.command(&words)
        .stdin(Stdio::null())
        .stdout(stdout)
        .stderr(stderr)
        .spawn()
        .unwrap()
}

/// The exit code of a line whose stderr nobody reads either.
fn exit(node: &Node, line: &str, stdout: Stdio) -> i32 {
    wait(&mut begins(node, line, stdout, unread()), line)
}

fn without_stdout(node: &Node, line: &str) -> Outcome {
    Outcome::from_command(
        Command::new("sh").args(["-c", &format!("exec {} >&-", in_shell(node, line))]),
        b"",
    )
}

fn active(node: &Node) -> usize {
    node.items("loans --given")
        .iter()
        .filter(|grant| grant["state"] == "active")
        .count()
}

#[test]
fn a_command_that_prints_before_it_acts_is_done_or_fails() {
    let world = World::new(Engine::Sled);
    let (mut alice, shop, names) = alice_and_shop(&world);
    assert_eq!((exit(&alice, LEND, full()), active(&alice)), (1, 0));
    assert_eq!((exit(&alice, LEND, unread()), active(&alice)), (0, 1));
    assert_eq!(
        (exit(&alice, "revoke shop --yes", unread()), active(&alice)),
        (0, 0)
    );

    shop.run(&format!(
        "ask {} contact/me/email --purpose delivery",
        names.inviter
    ));
    until("the ask is there", 20, || {
        !alice.items("request list --in").is_empty()
    });
    let ask = alice.items("request list --in")[0]["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    assert_eq!(
        (
            exit(&alice, &format!("request answer {ask} --yes"), unread()),
            active(&alice)
        ),
        (0, 1)
    );
    assert_eq!(
        (
            exit(&alice, "peer forget shop --yes", unread()),
            active(&alice)
        ),
        (0, 0)
    );

    // A verdict that comes after the output still decides the exit code.
    alice.stop();
    assert_eq!(exit(&alice, "doctor --strict", unread()), 1);
}

#[test]
fn only_a_command_that_just_shows_ends_with_its_reader() {
    let world = World::new(Engine::Sled);
    let (mut alice, shop, names) = alice_and_shop(&world);
    assert_eq!(exit(&alice, "log --follow", unread()), 0);
    assert_eq!(exit(&alice, "export", unread()), 0);

    let mut waiting = begins(&alice, "log watch --until revoked", unread(), unread());
    let mut watching = begins(&alice, "log watch", unread(), unread());
    let mut ended = || {
        shop.run(&format!("request withdraw {}", ask(&shop, &names.inviter)));
        watching.try_wait().unwrap().is_some()
    };
    until("the watch ends", 20, &mut ended);
    ended();
    assert_eq!(wait(&mut watching, "log watch"), 0);

    alice.stop();
    assert_ne!(
        wait(&mut waiting, "log watch --until"),
        0,
        "nothing was taken back"
    );
}

fn ask(shop: &Node, whom: &str) -> String {
    shop.run(&format!("ask {whom} contact/me/email --purpose delivery"))["ask"]
        .as_str()
        .unwrap()
        .to_owned()
}

#[test]
fn words_and_invitations_that_nobody_saw_are_failures() {
    let world = World::new(Engine::Sled);
    let ben = world.uninitialised_node("ben");
    let alice = world.person("alice");
    for (node, line) in [
        (&ben, "init --name ben --no-passphrase"),
        (&alice, "peer invite --yes"),
    ] {
        for line in [line.to_owned(), format!("{line} --json")] {
            assert_eq!(
                [unread(), full()].map(|stdout| exit(node, &line, stdout)),
                [1, 1],
                "{line}"
            );
            let closed = without_stdout(node, &line);
            assert!(
                closed.exit == 1 && closed.stderr.contains("couldn’t be shown"),
                "{closed}"
            );
        }
    }
    assert!(ben.home.join("unfinished").exists());
    assert!(
        alice
            .items("peer invitation list")
            .iter()
            .all(|invitation| invitation["state"] != "open")
    );
}

#[test]
fn words_that_nobody_saw_are_confirmed_only_by_the_option() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let invited = || {
        let mut inviting = shop.spawn("peer invite --yes --json");
        let invitation = inviting.next_json()["invitation"]
            .as_str()
            .unwrap()
            .to_owned();
        (inviting, format!("peer accept {invitation}"))
    };
    let (mut inviting, accept) = invited();
    let mut terminal = shell(&format!("{} | true", in_shell(&alice, &accept)));
    terminal.wait_for_line("Allod didn’t ask you");
    assert_ne!(inviting.wait_for_exit().0, 0);

    let (mut inviting, accept) = invited();
    assert_eq!(exit(&alice, &format!("{accept} --yes"), unread()), 0);
    assert_eq!(inviting.wait_for_exit().0, 0);
}
