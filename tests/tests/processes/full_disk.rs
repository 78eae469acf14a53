//! Tests that on a full disk nothing new is saved, but the person can still start Allod, revoke and
//! forget, and that she can save her data from a disk that has turned read-only.

use std::{
    fs::{self, File},
    io::Write,
    path::PathBuf,
    process::Command,
};

use allod_harness::{
    Engine, Node, World, http::Http, lent_grant_id, on_both_engines, pair, require_tools, until,
};

on_both_engines![
    a_full_disk_is_told_in_plain_words_and_loses_nothing,
    on_a_disk_that_another_program_filled_she_starts_takes_back_and_forgets,
    with_no_free_inode_she_removes_starts_and_takes_back,
    without_its_reserve_a_node_says_what_it_does_not_know,
    from_a_read_only_disk_she_saves_her_data_and_nothing_is_sent,
];

/// A small file system that is unmounted on drop.
struct SmallDisk(PathBuf);

impl SmallDisk {
    /// The disk, and a person's running node on it.
    fn with_alice(world: &World) -> (Self, Node) {
        let place = world.directory().join("disk");
        fs::create_dir(&place).unwrap();
        require_tools(&["mount"]);
        let mut mount = Command::new("mount");
        mount
            .args(["-t", "tmpfs", "-o", "size=32m,nr_inodes=256,mode=700"])
            .arg("tmpfs")
            .arg(&place);
        assert!(
            mount.output().is_ok_and(|output| output.status.success()),
            "mounting needs root"
        );

        let mut alice = world.uninitialised_node("alice");
        alice.home = place.join("alice");
        alice.init(&["--no-passphrase"]);
        (Self(place), alice.started())
    }

    /// Another program takes every byte that is free.
    fn fill(&self) {
        let mut other = File::options()
            .create(true)
            .append(true)
            .open(self.0.join("other"))
            .unwrap();
        while other.write_all(&[1; 65_536]).is_ok() {}
    }

    /// Another program takes every inode that is free.
    fn take_inodes(&self) {
        for number in 0..256 {
            drop(File::create(self.0.join(format!("other-{number}"))));
        }
        assert!(File::create(self.0.join("one-more")).is_err());
    }

    /// Waits until the node has refilled its reserve, so that no other program can take the space.
    fn is_left_full_by(&self, node: &Node) {
        until("the reserve has all that is free", 20, || {
            let free = Command::new("stat")
                .args(["-f", "-c", "%a"])
                .arg(&self.0)
                .output()
                .unwrap()
                .stdout;
            free == b"0\n" || reserve_bytes(node) == 8 << 20
        });
    }

    /// No node may run, since the system refuses this while a file is open for writing.
    fn remount(&self, mode: &str) {
        let mut mount = Command::new("mount");
        mount.args(["-o", &format!("remount,{mode}")]).arg(&self.0);
        assert!(mount.status().unwrap().success());
    }

    fn free(&self) {
        fs::remove_file(self.0.join("other")).unwrap();
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        drop(Command::new("umount").arg("-l").arg(&self.0).status());
    }
}

fn reserve_bytes(node: &Node) -> u64 {
    fs::metadata(node.home.join("reserve")).unwrap().len()
}

/// The id of what `doctor` says of the disk.
fn examined(node: &Node) -> String {
    let checks = node.run("doctor")["checks"].as_array().unwrap().clone();
    checks.iter().find(|check| check["name"] == "disk").unwrap()["id"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn a_full_disk_is_told_in_plain_words_and_loses_nothing(engine: Engine) {
    let world = World::new(engine);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    fs::write(disk.0.join("other"), vec![0; 16 << 20]).unwrap();

    // Her own import fills what is left.
    let file = world.directory().join("many.vcf");
    let card = |number| {
        format!(
            "BEGIN:VCARD\nVERSION:4.0\nFN:P{number}\nNOTE:{}\nEND:VCARD\n",
            "x".repeat(50_000)
        )
    };
    fs::write(&file, (0..160).map(card).collect::<String>()).unwrap();
    let refused = alice.expect_refusal(&format!("import {}", file.display()));
    assert!(
        refused.exit == 1 && refused.message.contains("may be incomplete"),
        "{refused:?}"
    );

    let kept = alice.run("status")["records"].clone();
    alice.kill_and_restart();
    assert_eq!(alice.run("status")["records"], kept);

    disk.free();
    alice.run(&format!("import {}", file.display()));
    assert_eq!(alice.items("data list contact").len(), 160);
}

fn on_a_disk_that_another_program_filled_she_starts_takes_back_and_forgets(engine: Engine) {
    let world = World::new(engine);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    let shop = world.company("shop");
    let from = pair(&shop, &alice).scanner;
    let paths: Vec<String> = (0..9).map(|number| format!("thing/t{number}/a")).collect();
    let lend = |path: &String| {
        alice.run(&format!("set {path}=value"));
        let grant = lent_grant_id(&alice.run(&format!("lend shop {path} --purpose care --yes")));
        shop.wait_for_value(path, &from, "value");
        grant
    };
    let grants: Vec<String> = paths.iter().map(lend).collect();
    shop.run("set offer/one/price=12");
    let held =
        lent_grant_id(&shop.run(&format!("lend {from} offer/one/price --purpose care --yes")));
    alice.wait_for_value("offer/one/price", "shop", "12");

    disk.fill();
    let lend_again = format!("lend shop {} --purpose delivery --yes", paths[0]);
    let folder = format!("import folder add {}", world.directory().display());
    for line in [
        "set thing/new/a=1",
        &lend_again,
        "peer rename shop other",
        "peer invite --yes",
        &folder,
    ] {
        assert_eq!(
            alice.expect_refusal(line).message,
            "The disk is full. This change wasn’t saved.",
            "{line}"
        );
    }
    assert_eq!(
        alice.run("status")["last_problem"]["id"],
        "status-disk-full"
    );
    for round in 0..8 {
        match round % 3 {
            0 => {}
            1 => alice.kill(),
            _ => assert_eq!(alice.stop().0, 0),
        }
        if round % 3 != 0 {
            disk.fill();
            alice.start();
        }

        alice.run(&format!("revoke {}", grants[round]));
        disk.is_left_full_by(&alice);
        shop.wait_for_refusal(&paths[round], &from, "revoked");
        assert_eq!(examined(&alice), "doctor-disk-full", "round {round}");
        assert_eq!(alice.get(&paths[round]), "value");
    }
    alice.run(&format!("loans give-back {held}"));
    alice.run("peer forget shop --yes");
    until("the shop has lost the last value", 30, || {
        shop.read_lent(&paths[8], &from).is_err()
    });
    alice.kill();
    disk.fill();
    alice.start();
    assert!(
        alice
            .items("loans")
            .iter()
            .all(|grant| grant["state"] != "active")
    );
    assert_eq!(alice.run("log --verify")["ok"], true);

    disk.free();
    alice.run("set thing/new/a=1");
    assert_eq!(reserve_bytes(&alice), 8 << 20);
}

fn with_no_free_inode_she_removes_starts_and_takes_back(engine: Engine) {
    let world = World::new(engine);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    let shop = world.company("shop");
    let from = pair(&shop, &alice).scanner;
    alice.run("set thing/old/a=1");
    let paths = ["thing/one/a", "thing/two/a"];
    let grants = paths.map(|path| {
        alice.run(&format!("set {path}=value"));
        let grant = lent_grant_id(&alice.run(&format!("lend shop {path} --purpose care --yes")));
        shop.wait_for_value(path, &from, "value");
        grant
    });

    // A removal replaces the vault, which takes a new file.
    let vault = alice.home.join("vault");
    let vault_before = fs::read(&vault).unwrap();
    disk.take_inodes();
    alice.run("data remove thing/old --yes");
    until("the vault is replaced", 20, || {
        fs::read(&vault).unwrap() != vault_before
    });

    for (round, grant) in grants.iter().enumerate() {
        if round == 0 {
            assert_eq!(alice.stop().0, 0);
        } else {
            alice.kill();
        }
        disk.take_inodes();
        alice.start();
        alice.run(&format!("revoke {grant}"));
        shop.wait_for_refusal(paths[round], &from, "revoked");
    }
}

fn without_its_reserve_a_node_says_what_it_does_not_know(engine: Engine) {
    let world = World::new(engine);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    // Something that is no file keeps the reserve from being made again.
    let reserve = alice.home.join("reserve");
    until(
        "a folder takes its place before the node makes it again",
        20,
        || {
            drop(fs::remove_file(&reserve));
            fs::create_dir(&reserve).is_ok()
        },
    );
    assert_eq!(examined(&alice), "doctor-disk-no-reserve");

    // Removing it writes more than the free space inside the store's files.
    for version in 0..4 {
        let fields: String = (0..250)
            .map(|number| format!(" thing/large/f{number}=value{version}"))
            .collect();
        alice.run(&format!("set{fields}"));
    }

    let mut page = Http::from_login_link(alice.run("open")["url"].as_str().unwrap());
    disk.fill();
    let failed = page.submit("/settings", "/remove", "path=thing/large").body;
    assert!(
        failed.contains("may not have been saved") && !failed.contains("Nothing has changed"),
        "{failed}"
    );

    let (exit, said) = alice.wait_for_exit();
    assert!(
        exit == 1 && said.contains("Allod stopped because the disk is full"),
        "{said}"
    );

    disk.fill();
    assert_eq!(examined(&alice), "doctor-disk-used-up");
    if engine == Engine::Sled {
        // sled writes a snapshot at each start, while redb may find space inside its file.
        assert_eq!(
            alice.expect_refusal("run").message,
            "Allod can’t start because the disk is full."
        );
    }

    disk.free();
    alice.start();
    assert_eq!(alice.run("log --verify")["ok"], true);
}

fn from_a_read_only_disk_she_saves_her_data_and_nothing_is_sent(engine: Engine) {
    let world = World::new(engine);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    let mut shop = world.company("shop");
    alice.run("set contact/me/city=Paris");
    let names = pair(&shop, &alice);
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.scanner, "Paris");
    shop.stop();
    alice.run("set contact/me/city=Lyon");
    alice.kill();
    shop.start();
    disk.remount("ro");

    for line in ["start", "run", "open --print", "doctor", "status"] {
        let outcome = alice.run_text(line);
        let said = outcome.stdout_text() + &outcome.stderr;
        assert!(said.contains("is read-only"), "{line}: {said}");
        assert!(said.contains("allod backup create"), "{line}: {said}");
        assert!(!said.contains("allod start"), "{line}: {said}");
    }

    let backup = world.directory().join("saved.backup");
    let archive = world.directory().join("saved.zip");
    alice.run(&format!("backup create {}", backup.display()));
    assert_eq!(
        alice.run(&format!("export --to {}", archive.display()))["records"],
        1
    );
    assert!(alice.run_text("export").stdout_text().contains("Lyon"));
    shop.wait_for_value("contact/me/city", &names.scanner, "Paris");

    let restored = world.uninitialised_node("restored");
    let restore = format!("backup restore {} --no-passphrase", backup.display());
    let outcome = restored.run_with_stdin(&format!("{restore} --json"), &alice.phrase);
    let restored = outcome.json().unwrap();
    assert_eq!([&restored["records"], &restored["peers"]], [1, 1]);

    // The repaired home is no older copy in the shop's eyes.
    disk.remount("rw");
    alice.start();
    shop.wait_for_value("contact/me/city", &names.scanner, "Lyon");
}

#[test]
fn a_node_whose_disk_turns_read_only_stops_and_says_so() {
    let world = World::new(Engine::Sled);
    let (disk, mut alice) = SmallDisk::with_alice(&world);
    let mut mount = Command::new("mount");
    mount.args(["--bind", "-o", "ro"]).args([&disk.0, &disk.0]);
    assert!(mount.status().unwrap().success());
    let _read_only = SmallDisk(disk.0.clone());

    // The node has hardly noticed yet.
    let backup = world.directory().join("saved.backup");
    alice.run(&format!("backup create {}", backup.display()));

    let (exit, said) = alice.wait_for_exit();
    assert_eq!(exit, 1);
    assert!(said.contains("is read-only"), "{said}");
}

#[test]
fn a_backup_that_found_no_room_does_not_count_as_made() {
    let world = World::new(Engine::Sled);
    let place = world.directory().join("stick");
    fs::create_dir(&place).unwrap();
    let shop = world.company("shop");
    let has_backup = || {
        !shop
            .run_text("doctor")
            .stdout_text()
            .contains("no backup has been made")
    };

    // The command alone sees this disk, which has one full page.
    let script = r#"mount -t tmpfs -o size=4k tmpfs "$0" && echo > "$0/other" && exec "$@""#;
    let create = shop.command(&["backup", "create", place.join("b").to_str().unwrap()]);
    let mut on_full_disk = Command::new("unshare");
    on_full_disk.args(["-m", "sh", "-c", script]).arg(&place);
    on_full_disk
        .arg(create.get_program())
        .args(create.get_args());
    let output = on_full_disk.env("LC_ALL", "C.UTF-8").output().unwrap();
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("space"),
        "{output:?}"
    );
    assert!(!has_backup());

    shop.run(&format!("backup create {}", place.join("b").display()));
    assert!(has_backup());
}
