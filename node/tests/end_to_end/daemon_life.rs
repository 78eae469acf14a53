//! A node through an upgrade, a suspension and a locked start.

use std::{
    fs,
    os::unix::fs::{PermissionsExt, symlink},
    path::PathBuf,
};

use allod_harness::{Engine, Node, World, binary, http::Http, pair, until};

#[test]
fn after_an_upgrade_a_node_without_a_passphrase_restarts_as_it_was_started() {
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let installed = Installed::for_node(&world, &mut ana);
    let first = ana.start();
    ana.run("set contact/me/city=Paris");

    installed.upgrade();
    let second = ana.daemon().next_json();

    assert!(installed.has_run_a_node());
    assert_eq!(second["listen"].as_array().unwrap().len(), ana.listen.len());
    assert_eq!(second["socket"], first["socket"]);
    assert_eq!(ana.run("status")["process"], ana.process_id());
    assert_eq!(ana.get("contact/me/city"), "Paris");
    assert_eq!(ana.stop().0, 0);
}

#[test]
fn after_an_upgrade_a_node_unlocks_itself_with_its_passphrase_file() {
    let world = World::new(Engine::Sled);
    let (mut ana, file) = with_passphrase(&world);
    let installed = Installed::for_node(&world, &mut ana);
    ana.run_with = vec![format!("--passphrase-file={file}")];
    ana.start();

    installed.upgrade();
    ana.daemon().next_json();

    assert!(installed.has_run_a_node());
    assert_eq!(ana.run("status")["vault"], "open");
}

#[test]
fn a_node_that_cannot_unlock_itself_goes_on_and_every_interface_offers_the_restart() {
    let world = World::new(Engine::Sled);
    let (mut ana, file) = with_passphrase(&world);
    let installed = Installed::for_node(&world, &mut ana);
    ana.run_with = vec![format!("--passphrase-file={file}")];
    ana.start();
    fs::write(&file, "no longer the right one").unwrap();

    installed.upgrade();
    until("it has decided to go on", 60, || {
        ana.daemon_stderr().contains("waits for a restart")
    });
    for line in ["start", "open --print", "doctor", "status", "today"] {
        let outcome = ana.run_text(line);
        let said = outcome.stdout_text() + &outcome.stderr;
        assert!(said.contains("try: allod restart"), "{line}: {said}");
    }
    assert!(open_page(&ana).get("/").body.contains("/upgrade"));
    assert!(!installed.has_run_a_node());

    fs::write(&file, PASSPHRASE).unwrap();
    let farewell = open_page(&ana).submit("/upgrade", "/upgrade", "");
    assert!(farewell.body.contains("Allod is restarting"));
    ana.daemon().next_json();
    assert!(installed.has_run_a_node());
}

#[test]
fn restart_unlocks_the_node_only_if_it_gets_the_passphrase() {
    let world = World::new(Engine::Sled);
    let (mut ana, file) = with_passphrase(&world);
    ana.run_with = vec!["--locked".to_owned()];
    ana.start();

    let restarted = ana.run(&format!("restart --passphrase-file {file}"));
    assert_eq!(restarted["vault"], "open");
    assert_eq!(ana.run("restart")["vault"], "sealed");
}

#[test]
fn a_broken_upgrade_does_not_end_a_node_that_works() {
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let installed = Installed::for_node(&world, &mut ana);
    ana.start();
    ana.program = None;

    installed.replace_with("exit 1");
    until("it has tried the new program", 60, || {
        ana.daemon_stderr().contains("does not start")
    });
    assert!(
        ana.expect_refusal("restart")
            .message
            .contains("keeps running")
    );
    assert_eq!(ana.run("status")["replaced"], true);

    installed.upgrade();
    ana.daemon().next_json();
    assert!(installed.has_run_a_node());
}

#[test]
fn stop_ends_a_suspended_node_cleanly() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    ana.daemon().signal("STOP");

    assert_eq!(ana.run("stop")["stopped"], true);
    assert_eq!(ana.wait_for_exit().0, 0);
}

#[test]
fn commands_notice_a_suspended_node_and_advise_stop() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let backup = world.directory().join("ana.backup");
    ana.daemon().signal("STOP");

    for line in ["status", &format!("backup create {}", backup.display())] {
        let said = ana.run_text(line).stderr;
        assert!(said.contains("within 10 seconds"), "{line}: {said}");
        assert!(said.contains("allod stop"), "{line}: {said}");
    }
    assert!(!backup.exists());
    ana.run("stop");
}

#[test]
fn a_locked_node_says_that_a_revocation_waits_until_it_is_sent() {
    let world = World::new(Engine::Sled);
    let (mut ana, file) = with_passphrase(&world);
    let mut shop = world.company("shop");
    ana.run_with = vec!["--locked".to_owned()];
    ana.start();
    let unlock = format!("unlock --passphrase-file {file}");
    ana.run(&unlock);
    ana.run("set contact/me/city=Paris");
    let names = pair(&ana, &shop);
    ana.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    ana.run("lock");
    assert!(ana.run("status").get("revocation_waits").is_none());

    ana.run(&unlock);
    shop.stop();
    ana.run("take-back shop --yes");
    ana.kill();
    assert!(ana.expect_refusal("status").message.contains(WAITS));

    ana.start();
    assert_eq!(ana.run("status")["revocation_waits"], true);
    for line in ["status", "start --locked", "doctor"] {
        assert!(ana.run_text(line).stdout_text().contains(WAITS), "{line}");
    }
    assert!(open_page(&ana).get("/open").body.contains(WAITS));
    assert_eq!(fs::read(ana.home.join("unsent")).unwrap(), b"");

    shop.start();
    ana.run(&unlock);
    shop.wait_for_refusal("contact/me/city", &names.inviter, "revoked");
    until("the mark is gone", 30, || !ana.home.join("unsent").exists());
}

const PASSPHRASE: &str = "four words of mine";
const WAITS: &str = "You took something back";

/// A home with a passphrase, and the file that holds it.
fn with_passphrase(world: &World) -> (Node, String) {
    let file = world.directory().join("passphrase");
    fs::write(&file, PASSPHRASE).unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
    let file = file.display().to_string();

    let mut ana = world.uninitialised_node("ana");
    ana.init(&["--passphrase-file", &file]);
    (ana, file)
}

fn open_page(node: &Node) -> Http {
    Http::from_login_link(node.run("open --print")["url"].as_str().unwrap())
}

/// The path by which a node is started. It is a link to the program, until a script replaces it.
struct Installed(PathBuf);

impl Installed {
    fn for_node(world: &World, node: &mut Node) -> Self {
        let path = world.directory().join("allod");
        symlink(binary(), &path).unwrap();
        node.program = Some(path.clone());
        Self(path)
    }

    /// Installs a program that works as the old one does, and notes its arguments.
    fn upgrade(&self) {
        let program = binary().display();
        self.replace_with(&format!(
            "echo \"$@\" >> \"$0.calls\"\nexec '{program}' \"$@\""
        ));
    }

    fn replace_with(&self, script: &str) {
        let next = self.0.with_extension("next");
        fs::write(&next, format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(&next, fs::Permissions::from_mode(0o700)).unwrap();
        fs::rename(next, &self.0).unwrap();
    }

    fn has_run_a_node(&self) -> bool {
        let calls = fs::read_to_string(self.0.with_extension("calls")).unwrap_or_default();
        calls
            .lines()
            .any(|call| call.starts_with("run ") && !call.contains("--check"))
    }
}
