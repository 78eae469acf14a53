//! Starting a node in the background, and the README's lines, which do the main job with two such
//! nodes.

use std::{fs, os::unix::fs::symlink, process::Command};

use allod_harness::{Engine, Node, Outcome, World, binary, root};

#[test]
fn the_readmes_lines_pair_lend_read_and_take_back() {
    let world = World::new(Engine::Sled);
    let built = world.directory().join("target/debug");
    fs::create_dir_all(&built).unwrap();
    symlink(binary(), built.join("allod")).unwrap();
    let readme = fs::read_to_string(root().join("README.md")).unwrap();
    let (_, block) = readme.split_once("```sh\n").unwrap();
    let (lines, _) = block.split_once("```").unwrap();

    let mut shell = Command::new("sh");
    shell
        .current_dir(world.directory())
        .env_clear()
        .env("PATH", "/usr/bin:/bin")
        .env("TMPDIR", world.directory());
    // As in a terminal, a command that reads its input would swallow the lines after it.
    let pasted = Outcome::from_command(&mut shell, lines.as_bytes()).expect_success();

    let said = pasted.stdout_text();
    let (lent, taken_back) = said.split_once("Shop no longer gets").expect(&said);
    assert!(
        lent.contains("Ana Martin, 12 rue des Lilas, Lyon"),
        "{said}"
    );
    assert!(
        taken_back.contains("No matches") && !taken_back.contains("Ana Martin"),
        "{said}"
    );
    assert_eq!(said.matches("Allod has stopped.").count(), 2, "{said}");
    assert!(!said.contains("24 words"), "{said}");
    assert!(!pasted.stderr.contains("try: "), "{}", pasted.stderr);
}

#[test]
fn start_returns_when_the_node_answers_and_starts_no_second_one() {
    let world = World::new(Engine::Sled);
    let ana = world.home("ana", "person");

    let first = ana.run(&format!("start --listen {}", ana.listen[1]));
    let process = ana.run("status")["process"].take();
    let again = ana.run("start");
    let elsewhere = ana.try_run("start --listen /ip4/127.0.0.1/tcp/0");
    let same_process = ana.run("status")["process"] == process;
    ana.run("stop");

    assert_eq!([&first["started"], &again["started"]], [true, false]);
    assert_eq!(first["listen"][0], ana.listen[1]);
    assert_eq!(first["vault"], "open");
    assert_eq!(elsewhere.unwrap_err().code, "conflict");
    assert!(same_process);
}

#[test]
fn two_starts_at_once_both_succeed_with_one_node() {
    let world = World::new(Engine::Sled);
    let ana = world.home("ana", "person");

    let starts = [(); 2].map(|()| ana.spawn("start --json"));
    let mut started = starts.map(|mut start| start.next_json()["started"].as_bool().unwrap());
    ana.run("stop");

    started.sort_unstable();
    assert_eq!(started, [false, true]);
}

#[test]
fn start_leaves_no_node_behind_without_the_right_passphrase() {
    let world = World::new(Engine::Sled);
    let mut ana = world.uninitialised_node("ana");
    assert_eq!(ana.expect_refusal("start").code, "not_found");

    let [right, wrong] = ["four words of mine", "other words entirely"].map(|passphrase| {
        let file = world.directory().join(&passphrase[..4]);
        fs::write(&file, passphrase).unwrap();
        file.display().to_string()
    });
    ana.init(&["--passphrase-file", &right]);
    for line in [
        "start".to_owned(),
        format!("start --passphrase-file {wrong}"),
    ] {
        assert_eq!(ana.expect_refusal(&line).exit, 6, "{line}");
        assert_eq!(ana.expect_refusal("status").code, "not_running", "{line}");
    }

    assert_eq!(vault_after(&ana, "start --locked"), "sealed");
    assert_eq!(
        vault_after(&ana, &format!("start --passphrase-file {right}")),
        "open"
    );
}

#[test]
fn pair_invites_on_one_side_and_accepts_on_the_other() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");

    let mut inviting = shop.spawn("pair --yes --json");
    let invitation = inviting.next_json()["invitation"].take();
    let accepted = ana.run(&format!("pair {} --yes", invitation.as_str().unwrap()));

    assert_eq!(accepted["peer"], "shop");
    assert_eq!(inviting.next_json()["words"], accepted["words"]);
}

/// Starts the node with this line, and stops it again. Returns the state that its vault had.
fn vault_after(node: &Node, line: &str) -> String {
    node.run(line);
    let vault = node.run("status")["vault"].take();
    node.run("stop");
    vault.as_str().unwrap().to_owned()
}
