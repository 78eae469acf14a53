//! Tests of backup and restore, including damaged backups and interrupted runs.

use std::{
    fs::{self, File, Permissions},
    io::{Read, Write},
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use allod_crypto::backup::BACKUP_HEADER_BYTES;
use allod_harness::{
    Engine, Node, Outcome, World, alice_and_shop, canary, control, lent_grant_id, on_both_engines,
    pair, until,
};
use allod_tests::real::clock::Clock;
use serde_json::Value;

use super::home::sealed_home;

on_both_engines![
    everything_of_one_moment_comes_back_on_either_engine,
    a_backup_that_was_changed_or_cut_is_refused_and_leaves_nothing,
    a_restore_that_was_cut_off_is_begun_again,
    a_backup_shows_one_moment_while_writes_go_on,
    no_canary_is_in_a_backup_or_in_the_home_that_comes_of_it,
    a_person_whose_disk_died_goes_on_with_her_companies,
    what_was_lent_waits_for_the_peer_and_for_its_person,
    a_company_whose_disk_died_gets_what_is_lent_to_it,
];

/// A value that nearly fills one part of a backup.
fn long_value(world: &World) -> PathBuf {
    let path = world.directory().join("long");
    fs::write(&path, "long ".repeat(50_000)).unwrap();
    path
}

/// A node whose records fill several parts of a backup.
fn with_records(world: &World, name: &str) -> Node {
    let node = world.person(name);
    let long = long_value(world);
    for number in 0..4 {
        node.run(&format!("set note/{number}/text:text=@{}", long.display()));
    }
    node.run("set contact/me/city=Paris contact/me/name=Ana");
    node
}

/// The records, as an export shows them.
fn records(node: &Node) -> Value {
    let document: Value =
        serde_json::from_str(&node.run_text("export").expect_success().stdout_text()).unwrap();
    document["records"].clone()
}

/// Makes a home of a backup, without a passphrase; the words come by stdin.
pub fn restored(to: &Node, backup: &Path, words: &str, engine: Engine) -> Outcome {
    let line = format!(
        "backup restore {} --no-passphrase --engine {} --json",
        backup.display(),
        engine.word()
    );
    to.run_with_stdin(&line, words)
}

fn state_of(node: &Node, peer: &str) -> String {
    node.run(&format!("peer show {peer}"))["state"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// Restores a lost home in another directory, with a node that listens at the lost one's addresses.
fn put_back(world: &World, mut lost: Node, backup: &Path, engine: Engine) -> Node {
    let listens = |node: &Node| {
        let settings = fs::read_to_string(node.home.join("config.toml")).unwrap();
        settings
            .lines()
            .find(|line| line.starts_with("listen ="))
            .map(str::to_owned)
    };
    let before = listens(&lost);
    lost.kill();
    fs::remove_dir_all(&lost.home).unwrap();
    let mut back = world.uninitialised_node("back");
    back.listen.clone_from(&lost.listen);
    restored(&back, backup, &lost.phrase, engine)
        .json()
        .unwrap();
    assert_eq!(
        listens(&back),
        before,
        "where it listens is its owner's choice"
    );
    back.start();
    back
}

/// Waits until a restored `peer` claims to be itself, and says yes to that claim.
pub fn confirm_restore(node: &Node, peer: &str) {
    until("the claim has arrived", 90, || {
        node.try_run("peer sync").is_ok()
            && node
                .try_run(&format!("peer resume '{peer}' --backup --yes"))
                .is_ok()
    });
}

fn a_person_whose_disk_died_goes_on_with_her_companies(engine: Engine) {
    let world = World::new(engine);
    let (alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    alice.run("set contact/me/phone=1");
    let give = |field: &str| {
        lent_grant_id(&alice.run(&format!(
            "lend shop contact/me/{field} --purpose care --yes"
        )))
    };
    let kept = give("city");
    let taken = give("phone");
    shop.wait_for_value("contact/me/phone", from, "1");
    let file = world.directory().join("alice.backup");
    alice.run(&format!("backup create {}", file.display()));
    alice.run(&format!("revoke {taken} --yes"));
    alice.run("set contact/me/city=Lyon");
    give("email");
    shop.wait_for_value("contact/me/email", from, "alice@example.org");

    let back = put_back(&world, alice, &file, engine);
    let resumed = back.run_text("peer resume shop --yes");
    let said = resumed.expect_success().stdout_text();
    assert!(said.contains("as soon as it has confirmed"), "{said}");
    until("the shop has stored her claim", 30, || {
        back.run("peer show shop")["doubts"][0]["id"] == "doubt-we-are-paused"
    });
    // Her old loans run on until the shop believes her.
    shop.wait_for_value("contact/me/city", from, "Lyon");
    assert_eq!(state_of(&back, "shop"), "restored");
    confirm_restore(&shop, from);
    // The state is that of the backup, except for what was revoked or lent since.
    shop.wait_for_value("contact/me/city", from, "Paris");
    for gone in ["phone", "email"] {
        shop.wait_for_refusal(&format!("contact/me/{gone}"), from, "revoked");
    }
    let grants = back.items("loans --given");
    let state = |id: &str| {
        grants
            .iter()
            .find(|grant| grant["grant"] == id)
            .map(|grant| grant["state"].clone())
    };
    assert_eq!(
        (state(&kept), state(&taken)),
        (Some("active".into()), Some("revoked".into()))
    );
    back.run("set contact/me/city=Nice");
    shop.wait_for_value("contact/me/city", from, "Nice");
    for node in [&back, &shop] {
        assert_eq!(node.run("log --verify")["ok"], true);
    }
    let twice = back.expect_refusal("peer resume shop --yes");
    assert_eq!((twice.exit, twice.code.as_str()), (1, "conflict"));
}

fn what_was_lent_waits_for_the_peer_and_for_its_person(engine: Engine) {
    let world = World::new(engine);
    let (alice, mut shop, names) = alice_and_shop(&world);
    let given = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    shop.run("set offer/one/price=9");
    shop.run(&format!(
        "lend '{}' offer/one/price --purpose care --yes",
        names.inviter
    ));
    alice.wait_for_value("offer/one/price", "shop", "9");
    let file = world.directory().join("alice.backup");
    alice.run(&format!("backup create {}", file.display()));
    shop.stop();
    let back = put_back(&world, alice, &file, engine);
    assert_eq!(state_of(&back, "shop"), "restored");

    let refused = back.expect_refusal("lend shop contact/me/email --purpose care --yes");
    assert_eq!((refused.exit, refused.code.as_str()), (1, "conflict"));

    // What the shop lends may have been taken back since.
    let refused = back.read_lent("offer/one/price", "shop").unwrap_err();
    assert_eq!((refused.exit, refused.code.as_str()), (5, "lease_over"));
    let doctor = String::from_utf8(back.run_text("doctor --json").stdout).unwrap();
    assert!(doctor.contains("doctor-peers-restored"), "{doctor}");
    assert_eq!(back.items("loans --given")[0]["state"], "suspended");

    // Revoking works while the peer is offline.
    back.run(&format!("revoke {given} --yes"));
    shop.start();
    shop.wait_for_refusal("contact/me/city", &names.inviter, "revoked");
    confirm_restore(&shop, &names.inviter);
    back.wait_for_value("offer/one/price", "shop", "9");
    until("nothing waits any more", 20, || {
        state_of(&back, "shop") == "paired"
    });
}

fn a_company_whose_disk_died_gets_what_is_lent_to_it(engine: Engine) {
    let world = World::new(engine);
    let (alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", from, "Paris");
    let file = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", file.display()));
    alice.run("lend shop contact/me/email --purpose care --yes");
    shop.wait_for_value("contact/me/email", from, "alice@example.org");
    let back = put_back(&world, shop, &file, engine);
    alice.run("set contact/me/city=Lyon");
    until("alice is asked", 60, || {
        alice.run("peer show shop")["doubts"][0]["id"] == "doubt-backup-waits"
    });

    for line in ["doctor", "peer show shop", "doctor --lang fr"] {
        assert!(
            alice
                .run_text(line)
                .expect_success()
                .stdout_text()
                .contains("allod peer resume shop --backup"),
            "{line}"
        );
    }
    assert_eq!(
        alice.expect_refusal("peer resume shop --yes").code,
        "conflict"
    );
    assert!(
        alice.try_run("peer resume shop --backup").is_err(),
        "nobody said yes"
    );
    let wrong = alice.expect_refusal("peer resume shop --backup --words 'not its words' --yes");
    assert!(wrong.attempt.contains("spelling"), "{wrong:?}");
    assert!(back.read_lent("contact/me/city", from).is_err());

    confirm_restore(&alice, "shop");
    back.wait_for_value("contact/me/city", from, "Lyon");
    back.wait_for_value("contact/me/email", from, "alice@example.org");
    assert_eq!(state_of(&back, from), "paired");
    assert!(
        alice
            .items("log shop")
            .iter()
            .any(|entry| entry["kind"] == "Resumed")
    );
}

/// Where each part of a backup begins, and its end.
fn parts(backup: &[u8]) -> Vec<usize> {
    let mut starts = vec![BACKUP_HEADER_BYTES];
    while let Some(length) = backup[starts[starts.len() - 1]..].first_chunk() {
        starts.push(starts[starts.len() - 1] + 4 + u32::from_le_bytes(*length) as usize);
    }
    assert_eq!(starts.last(), Some(&backup.len()));
    starts
}

fn everything_of_one_moment_comes_back_on_either_engine(engine: Engine) {
    let world = World::new(engine);
    let alice = with_records(&world, "alice");
    let mut shop = world.company("shop");
    pair(&alice, &shop);
    alice.run("set contact/me/city=Lyon");
    alice.run("set contact/former/city=Nice");
    alice.run("data remove contact/former --yes");
    let then = records(&alice);
    let versions = alice.items("data history contact/me/city");
    let file = world.directory().join("alice.backup");
    let made = alice.run(&format!("backup create {}", file.display()));
    let about = fs::metadata(&file).unwrap();
    assert_eq!(
        (made["records"].as_u64(), made["bytes"].as_u64()),
        (Some(5), Some(about.len()))
    );
    assert_eq!(about.permissions().mode() & 0o777, 0o600);
    let left = fs::read_dir(&alice.home)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut left: Vec<_> = left.collect();
    left.sort();
    assert_eq!(
        left,
        [
            "config.toml",
            "control.sock",
            "lock",
            "log",
            "ports.toml",
            "reserve",
            "spare",
            "store",
            "vault"
        ]
    );
    // Afterwards: none of it is in the backup.
    alice.run("set contact/me/city=Nantes contact/later/city=Brest");
    alice.run("data remove note/0 --yes");

    // A peer could not tell which of several restored copies is the real one.
    shop.stop();
    let second = world.directory().join("second.pass");
    fs::write(&second, "second horse battery\n").unwrap();
    let words = world.directory().join("words");
    fs::write(
        &words,
        format!("{}\n", alice.phrase.replacen(' ', "\n", 5).to_uppercase()),
    )
    .unwrap();
    for to in [Engine::Sled, Engine::Redb] {
        let mut back = world.uninitialised_node(&format!("back-{}", to.word()));
        let line = format!(
            "backup restore {} --phrase-file {} --passphrase-file {} --engine {}",
            file.display(),
            words.display(),
            second.display(),
            to.word()
        );
        let said = back.run(&line);
        assert_eq!(
            (said["records"].as_u64(), said["peers"].as_u64()),
            (Some(5), Some(1))
        );
        assert_eq!(
            (&said["at"], said["name"].as_str()),
            (&made["at"], Some("alice"))
        );
        assert_eq!(said["home"], back.home.display().to_string());

        for (name, expected) in [
            ("vault", 0o600),
            ("config.toml", 0o600),
            ("store", 0o700),
            ("log", 0o700),
        ] {
            let mode = fs::metadata(back.home.join(name))
                .unwrap()
                .permissions()
                .mode();
            assert_eq!(mode & 0o777, expected, "{name}");
        }

        let refused = Outcome::from_command(&mut back.daemon_command(), b"")
            .json()
            .unwrap_err();
        assert_eq!(refused.exit, 6, "it opens by its own passphrase");

        back.run_with = vec!["--passphrase-file".to_owned(), second.display().to_string()];
        back.start();
        assert_eq!(records(&back), then);
        assert_eq!(back.items("data history contact/me/city"), versions);
        assert_eq!(back.run("status")["store"]["engine"], to.word());
        assert_eq!(back.items("peer list").len(), 1);
        assert_eq!(back.run("log --verify")["ok"], true);

        // It is a home like any other: it can be written, backed up, and locked.
        back.run("set contact/me/city=Rennes");
        back.run(&format!(
            "backup create {}",
            world
                .directory()
                .join(format!("again-{}", to.word()))
                .display()
        ));
        back.kill_and_restart();
        assert_eq!(back.get("contact/me/city"), "Rennes");

        back.stop();
        let again = restored(&back, &file, &alice.phrase, to)
            .json()
            .unwrap_err();
        assert_eq!((again.exit, again.code.as_str()), (1, "already_exists"));
    }
}

fn a_backup_that_was_changed_or_cut_is_refused_and_leaves_nothing(engine: Engine) {
    let world = World::new(engine);
    let alice = with_records(&world, "alice");
    let bob = world.person("bob");
    let place = world.directory().join("backups");
    fs::create_dir(&place).unwrap();
    let backup_of = |node: &Node, name: &str| {
        let path = place.join(name);
        node.run(&format!("backup create {}", path.display()));
        fs::read(path).unwrap()
    };
    let whole = backup_of(&alice, "whole");
    let other = backup_of(&alice, "other");
    let starts = parts(&whole);
    let others = parts(&other);
    let count = starts.len() - 1;
    assert!(count >= 4, "{count} parts");

    let changed = |at: usize| {
        let mut file = whole.clone();
        file[at] ^= 0x10;
        file
    };
    let part = |number: usize| &whole[starts[number]..starts[number + 1]];
    let header = &whole[..BACKUP_HEADER_BYTES];
    let cases = [
        ("the version", changed(8)),
        ("the id", changed(12)),
        ("what the header seals", changed(60)),
        ("the header's sum", changed(BACKUP_HEADER_BYTES - 1)),
        ("a part's length", changed(starts[1] + 1)),
        ("a part's beginning", changed(starts[0] + 10)),
        ("a part's middle", changed(starts[1] + 100_000)),
        ("the last byte", changed(whole.len() - 1)),
        ("the last part missing", whole[..starts[count - 1]].to_vec()),
        ("cut in a part", whole[..starts[2] + 1_000].to_vec()),
        ("the header alone", header.to_vec()),
        (
            "two parts exchanged",
            [header, part(0), part(2), part(1), &whole[starts[3]..]].concat(),
        ),
        (
            "a part twice",
            [&whole[..starts[2]], part(1), &whole[starts[2]..]].concat(),
        ),
        (
            "a part of another backup",
            [
                &whole[..starts[1]],
                &other[others[1]..others[2]],
                &whole[starts[2]..],
            ]
            .concat(),
        ),
        ("bytes behind it", [&whole[..], b"more"].concat()),
    ];
    let nowhere = world.uninitialised_node("nowhere");
    let file = place.join("case");

    for (case, bytes) in cases {
        fs::write(&file, bytes).unwrap();
        let refused = restored(&nowhere, &file, &alice.phrase, engine)
            .json()
            .unwrap_err();
        assert_eq!(
            (refused.exit, refused.code.as_str()),
            (7, "damaged"),
            "{case}: {refused:?}"
        );
        assert!(!nowhere.home.exists(), "{case}: something is left");
    }

    for (case, words, exit, code) in [
        ("whole", bob.phrase.as_str(), 6, "locked"),
        ("whole", "twelve words", 1, "invalid"),
        ("missing", &alice.phrase, 4, "not_found"),
        ("", &alice.phrase, 1, "failed"),
    ] {
        let refused = restored(&nowhere, &place.join(case), words, engine)
            .json()
            .unwrap_err();
        assert_eq!(
            (refused.exit, refused.code.as_str()),
            (exit, code),
            "{case}: {refused:?}"
        );
        assert!(!nowhere.home.exists(), "{case}: something is left");
    }

    fs::write(&file, b"ALLODVLT and more").unwrap();
    assert_eq!(
        restored(&nowhere, &file, &alice.phrase, engine)
            .json()
            .unwrap_err()
            .code,
        "invalid"
    );

    fs::set_permissions(&file, Permissions::from_mode(0o000)).unwrap();
    if File::open(&file).is_err() {
        assert_eq!(
            restored(&nowhere, &file, &alice.phrase, engine)
                .json()
                .unwrap_err()
                .code,
            "failed"
        );
    }

    // A directory that was there stays, with nothing in it; one with other things in it is not
    // touched.
    fs::create_dir(&nowhere.home).unwrap();
    fs::write(place.join("cut"), &whole[..starts[2]]).unwrap();
    assert_eq!(
        restored(&nowhere, &place.join("cut"), &alice.phrase, engine).exit,
        7
    );
    assert_eq!(fs::read_dir(&nowhere.home).unwrap().count(), 0);

    fs::write(nowhere.home.join("thesis.tex"), "").unwrap();
    let refused = restored(&nowhere, &place.join("whole"), &alice.phrase, engine)
        .json()
        .unwrap_err();
    assert_eq!(refused.code, "conflict");
    fs::remove_file(nowhere.home.join("thesis.tex")).unwrap();
    restored(&nowhere, &place.join("whole"), &alice.phrase, engine).expect_success();
}

fn a_restore_that_was_cut_off_is_begun_again(engine: Engine) {
    let world = World::new(engine);
    let alice = with_records(&world, "alice");
    let file = world.directory().join("file");
    let pipe = world.directory().join("pipe");
    let words = world.directory().join("words");
    alice.run(&format!("backup create {}", file.display()));
    fs::write(&words, &alice.phrase).unwrap();
    assert!(
        Command::new("mkfifo")
            .arg(&pipe)
            .status()
            .unwrap()
            .success()
    );

    let bytes = fs::read(&file).unwrap();
    let most = parts(&bytes)[3] + 10;
    let mut back = world.uninitialised_node("back");
    for signal in ["KILL", "INT", "TERM", "KILL"] {
        let line = format!(
            "backup restore {} --phrase-file {} --no-passphrase --engine {}",
            pipe.display(),
            words.display(),
            engine.word()
        );
        let mut restoring = back.spawn(&line);
        let mut half = File::options().write(true).open(&pipe).unwrap();
        half.write_all(&bytes[..most]).unwrap();
        until("it is in the middle", 20, || {
            back.home.join("store").exists() && back.home.join("unfinished").exists()
        });
        restoring.signal(signal);
        let expected = [("KILL", 137), ("INT", 130), ("TERM", 143)]
            .iter()
            .find(|(name, _)| *name == signal)
            .unwrap()
            .1;
        assert_eq!(restoring.wait_for_exit().0, expected, "{signal}");

        drop(half);
        assert!(!back.home.join("vault").exists());
        let refused = Outcome::from_command(&mut back.daemon_command(), b"")
            .json()
            .unwrap_err();
        assert!(refused.message.contains("was interrupted"), "{refused:?}");
    }

    restored(&back, &file, &alice.phrase, engine).expect_success();
    back.start();
    assert_eq!(records(&back), records(&alice));
}

fn a_backup_shows_one_moment_while_writes_go_on(engine: Engine) {
    const RECORDS: usize = 30;
    let world = World::new(engine);
    let alice = with_records(&world, "alice");
    let writes: Vec<Command> = (0..60)
        .map(|round| {
            // From the last to the first, so that a reader who goes through them in order would see
            // two rounds.
            let fields = (0..RECORDS)
                .rev()
                .map(|number| format!("pair/{number}/a={round}"));
            let others = (0..RECORDS).map(|number| format!("pair/{number}/b={round}"));
            let arguments: Vec<String> = ["set".to_owned()]
                .into_iter()
                .chain(fields)
                .chain(others)
                .collect();
            alice.command(&arguments.iter().map(String::as_str).collect::<Vec<_>>())
        })
        .collect();

    let writer = thread::spawn(move || {
        for mut write in writes {
            Outcome::from_command(&mut write, b"").expect_success();
        }
    });
    until("writes go on", 20, || alice.try_run("get pair/0/a").is_ok());
    let files: Vec<PathBuf> = (0..4)
        .map(|number| world.directory().join(format!("{number}.backup")))
        .collect();
    for file in &files {
        alice.run(&format!("backup create {}", file.display()));
    }
    assert!(!writer.is_finished(), "they went on meanwhile");

    writer.join().unwrap();
    let mut rounds = Vec::new();
    for (number, file) in files.iter().enumerate() {
        let mut back = world.uninitialised_node(&format!("back-{number}"));
        restored(&back, file, &alice.phrase, engine).expect_success();
        back.start();
        let mut seen: Vec<String> = Vec::new();
        for record in 0..RECORDS {
            let values = back.items(&format!("get pair/{record}"));
            assert_eq!(values.len(), 2);
            seen.extend(
                values
                    .iter()
                    .map(|item| item["value"].as_str().unwrap().to_owned()),
            );
        }

        seen.dedup();
        assert_eq!(seen.len(), 1, "one round alone: {seen:?}");
        rounds.push(seen.remove(0).parse::<u32>().unwrap());
        assert_eq!(back.run("log --verify")["ok"], true);
    }
    assert!(rounds.is_sorted(), "{rounds:?}");
}

fn no_canary_is_in_a_backup_or_in_the_home_that_comes_of_it(engine: Engine) {
    let world = World::new(engine);
    let mut alice = world.uninitialised_node("alice");
    alice.name = "Canaryalice".to_owned();
    alice.init(&["--no-passphrase"]);
    alice.start();
    let mut canaries = Vec::new();
    for number in 0..40 {
        let value = format!("canary-value-{number:03}x");
        let field = format!("canaryfield{number:03}x");
        let id = format!("canary-id-{number:03}x");
        alice
            .run_with_stdin(
                &format!("set canarykind/{id}/{field}"),
                &format!("{value}\n"),
            )
            .expect_success();
        canaries.extend([value, field, id]);
    }

    canaries.extend(["canarykind", "Canaryalice"].map(str::to_owned));
    canaries.extend(
        alice
            .phrase
            .split(' ')
            .collect::<Vec<_>>()
            .windows(3)
            .map(|three| three.join(" ")),
    );
    let place = world.directory().join("backups");
    fs::create_dir(&place).unwrap();
    let file = place.join("alice.backup");
    alice.run(&format!("backup create {}", file.display()));
    let back = world.uninitialised_node("back");
    restored(&back, &file, &alice.phrase, engine).expect_success();
    assert_eq!(
        canary::find_canaries(&place, &canaries),
        Vec::<String>::new()
    );

    // The settings name the node.
    fs::remove_file(back.home.join("config.toml")).unwrap();
    assert_eq!(
        canary::find_canaries(&back.home, &canaries),
        Vec::<String>::new()
    );
}

#[test]
fn a_backup_that_cannot_be_written_leaves_no_file_and_says_why() {
    let world = World::new(Engine::Sled);
    let alice = with_records(&world, "alice");
    let place = world.directory().join("backups");
    fs::create_dir(&place).unwrap();
    let file = place.join("alice.backup");

    // No larger file may be written than a part.
    let plain = alice.command(&["backup", "create", &file.display().to_string(), "--json"]);
    let mut limited = Command::new("sh");
    limited
        .args(["-c", "ulimit -f 500; exec \"$0\" \"$@\""])
        .arg(plain.get_program())
        .args(plain.get_args());
    let refused = Outcome::from_command(&mut limited, b"").json().unwrap_err();
    assert!(
        refused.exit == 1 && refused.message.contains("couldn’t be read or written"),
        "{refused:?}"
    );
    assert_eq!(fs::read_dir(&place).unwrap().count(), 0);

    let refused = alice.expect_refusal(&format!(
        "backup create {}",
        place.join("no/alice.backup").display()
    ));
    assert_eq!((refused.exit, refused.code.as_str()), (4, "not_found"));

    // A socket stands in for a device, and is no loss if the test overwrites it.
    let socket = world.directory().join("socket");
    drop(std::os::unix::net::UnixListener::bind(&socket).unwrap());
    for no_file in [&socket, &place] {
        for force in ["", " --force"] {
            let line = format!("backup create {}{force}", no_file.display());
            assert_eq!(alice.expect_refusal(&line).code, "already_exists", "{line}");
        }
    }
    assert_eq!(alice.expect_refusal("backup create -").exit, 2);

    fs::write(&file, "something else").unwrap();
    assert_eq!(
        alice
            .expect_refusal(&format!("backup create {}", file.display()))
            .code,
        "already_exists"
    );
    assert_eq!(fs::read(&file).unwrap(), b"something else");

    alice.run(&format!("backup create {} --force", file.display()));
    assert!(fs::read(&file).unwrap().starts_with(b"ALLODBAK"));
    assert_eq!(
        fs::metadata(&file).unwrap().permissions().mode() & 0o777,
        0o600
    );
    assert_eq!(fs::read_dir(&place).unwrap().count(), 1);
}

#[test]
fn a_home_with_a_passphrase_comes_back_without_one_or_under_another() {
    let world = World::new(Engine::Sled);
    let (mut alice, old) = sealed_home(&world);
    alice.start();
    alice.run("set contact/me/city=Paris");
    let file = world.directory().join("alice.backup");
    alice.run(&format!("backup create {}", file.display()));
    alice.stop();
    let mut back = world.uninitialised_node("back");
    restored(&back, &file, &alice.phrase, Engine::Sled).expect_success();
    back.start();
    assert_eq!(back.get("contact/me/city"), "Paris");

    back.stop();
    // Nothing of the old passphrase is in a home that another one opens.
    let mut other = world.uninitialised_node("other");
    let new = world.directory().join("new.pass");
    fs::write(&new, "new horse battery\n").unwrap();
    let line = format!(
        "backup restore {} --passphrase-file {}",
        file.display(),
        new.display()
    );
    other.run_with_stdin(&line, &alice.phrase).expect_success();
    other.run_with = vec!["--passphrase-file".to_owned(), old];
    assert_eq!(
        Outcome::from_command(&mut other.daemon_command(), b"")
            .json()
            .unwrap_err()
            .exit,
        6
    );

    other.run_with = vec!["--passphrase-file".to_owned(), new.display().to_string()];
    other.start();
    assert_eq!(other.get("contact/me/city"), "Paris");
}

#[test]
fn a_locked_node_gives_no_backup() {
    let world = World::new(Engine::Sled);
    let (mut alice, _) = sealed_home(&world);
    alice.start();
    alice.run("lock");
    let file = world.directory().join("alice.backup");
    assert_eq!(
        alice
            .expect_refusal(&format!("backup create {}", file.display()))
            .exit,
        6
    );
    assert!(!file.exists());
    alice.stop();
    assert_eq!(
        alice
            .expect_refusal(&format!("backup create {}", file.display()))
            .exit,
        3
    );
}

#[test]
fn a_caller_who_dawdles_over_a_backup_holds_up_nobody() {
    let world = World::new(Engine::Sled);
    let alice = with_records(&world, "alice");
    let mut dawdler = control::connect(&alice);
    dawdler
        .write_all(b"GET /v1/backup HTTP/1.1\r\nhost: allod\r\n\r\n")
        .unwrap();
    let mut first = [0; 15];
    dawdler.read_exact(&mut first).unwrap();
    assert_eq!(&first, b"HTTP/1.1 200 OK");

    alice.run("set contact/me/city=Lyon");
    assert_eq!(alice.get("contact/me/city"), "Lyon");
    let file = world.directory().join("alice.backup");
    let refused = alice.expect_refusal(&format!("backup create {}", file.display()));
    assert_eq!(
        refused.code, "conflict",
        "one at a time, each as large as the store: {refused:?}"
    );

    drop(dawdler);
    until("it is given up", 30, || {
        alice
            .try_run(&format!("backup create {}", file.display()))
            .is_ok()
    });
}

#[test]
fn a_restore_without_words_or_a_passphrase_is_refused_at_once() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let file = world.directory().join("alice.backup");
    alice.run(&format!("backup create {}", file.display()));
    let nowhere = world.uninitialised_node("nowhere");
    let refused = nowhere.expect_refusal(&format!("backup restore {}", file.display()));
    assert_eq!(
        (refused.exit, refused.code.as_str()),
        (6, "locked"),
        "no terminal and no file for the passphrase"
    );

    let refused = nowhere.expect_refusal(&format!(
        "backup restore {} --no-passphrase",
        file.display()
    ));
    assert_eq!(
        (refused.exit, refused.code.as_str()),
        (1, "invalid"),
        "no words"
    );

    let missing = world.directory().join("missing");
    let refused = nowhere.expect_refusal(&format!(
        "backup restore {} --no-passphrase --phrase-file {}",
        file.display(),
        missing.display()
    ));
    assert_eq!(refused.exit, 4);
    assert!(!nowhere.home.exists());

    let said = nowhere
        .run_with_stdin(
            &format!("backup restore {} --no-passphrase", file.display()),
            &alice.phrase,
        )
        .expect_success()
        .stdout_text();
    assert!(
        said.contains("allod start") && !said.contains("paused"),
        "{said}"
    );
}

#[test]
fn daily_backups_open_and_hold_a_removed_value_no_longer_than_was_said() {
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let (clock, environment) = Clock::beside(&ana.home);
    ana.environment = environment;
    ana.start();
    ana.run("set contact/me/city=Paris contact/me/name=Ana");
    let folder = world.directory().join("stick");
    for wrong in [&folder, &ana.home] {
        ana.expect_refusal(&format!("backup schedule {}", wrong.display()));
    }
    assert_eq!(ana.run("backup list")["folder"], Value::Null);

    fs::create_dir(&folder).unwrap();
    let files = |shown: &Value| {
        Vec::from_iter(
            shown["files"]
                .as_array()
                .unwrap()
                .iter()
                .map(|one| one["file"].clone()),
        )
    };
    let first = ana.run(&format!("backup schedule {} --keep 2", folder.display()));
    let first_file = files(&first)[0].clone();
    // A file's name has no milliseconds.
    let to_second = |time: &Value| time.as_str().unwrap()[..19].to_owned();
    assert_eq!(
        to_second(&first["holds_until"]),
        to_second(&first["files"][0]["until"])
    );

    // A copy of the home must leave the files of the real one alone.
    let mut beside = world.uninitialised_node("beside");
    restored(
        &beside,
        Path::new(first_file.as_str().unwrap()),
        &ana.phrase,
        Engine::Sled,
    )
    .json()
    .unwrap();
    beside.start();
    assert_eq!(
        (
            beside.get("contact/me/city"),
            &beside.run("backup list")["folder"]
        ),
        ("Paris".into(), &Value::Null)
    );

    let later = |ana: &mut Node, shift: &str, is_done: &dyn Fn(&Value) -> bool| {
        ana.stop();
        clock.set(shift);
        ana.start();
        until(shift, 60, || is_done(&ana.run("backup list")));
    };
    later(&mut ana, "+25h", &|shown| files(shown).len() == 2);
    let newest_until = ana.run("backup list")["files"][0]["until"].clone();
    let said = ana.run("data remove contact/me/city")["backup_until"].clone();
    assert!(to_second(&said) >= to_second(&newest_until));
    later(&mut ana, "+50h", &|shown| {
        // The day before keeps its first backup, and the one after the removal.
        files(shown).len() == 3 && !files(shown).contains(&first_file)
    });
    fs::rename(&folder, world.directory().join("unplugged")).unwrap();
    later(&mut ana, "+75h", &|shown| shown["problem"] == "missing");
    assert!(
        !folder.exists(),
        "a disk that is not there is not replaced by a folder"
    );
}

/// Makes an empty folder, and has the node back up to it.
fn schedule_backups(world: &World, node: &Node) -> PathBuf {
    let folder = world.directory().join("stick");
    fs::create_dir(&folder).unwrap();
    node.run(&format!("backup schedule {}", folder.display()));
    folder
}

/// Restores the newest backup in a folder. Returns the home, and what the command said.
fn restore_newest(world: &World, folder: &Path, words: &str) -> (Node, String) {
    let files = fs::read_dir(folder).unwrap();
    let newest = files.map(|file| file.unwrap().path()).max().unwrap();
    let trial = world.uninitialised_node("trial");
    let _ = fs::remove_dir_all(&trial.home);

    let line = format!("backup restore {} --no-passphrase", newest.display());
    let said = trial.run_with_stdin(&line, words).stdout_text();
    (trial, said)
}

/// Waits until a restore of the newest backup in a folder says `part`.
fn await_backup(world: &World, folder: &Path, words: &str, part: &str) {
    until(part, 90, || {
        restore_newest(world, folder, words).1.contains(part)
    });
}

#[test]
fn a_backup_follows_each_import_pairing_and_loan_and_its_restore_says_what_is_paused() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let folder = schedule_backups(&world, &ana);
    let backed_up = |part| await_backup(&world, &folder, &ana.phrase, part);

    let card = world.directory().join("me.vcf");
    let text = "BEGIN:VCARD\nVERSION:3.0\nFN:Ana Martin\nEND:VCARD\n";
    fs::write(&card, text).unwrap();
    ana.run(&format!("import --me {}", card.display()));
    backed_up(": 1 record");

    let shop = world.company("shop");
    pair(&ana, &shop);
    backed_up("no loans to resume");
    let loan = lent_grant_id(&ana.run("lend shop contact/me/name --purpose care --yes"));
    backed_up("Your loans are paused");
    ana.run(&format!("revoke {loan} --yes"));
    backed_up("no loans to resume");
}

#[test]
fn a_backup_that_was_emptied_is_made_again() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    ana.run("set contact/me/city=Paris");
    let folder = schedule_backups(&world, &ana);
    let listed = |ana: &Node| ana.run("backup list")["files"].clone();
    let file = listed(&ana)[0]["file"].as_str().unwrap().to_owned();

    ana.stop();
    fs::write(&file, "").unwrap();
    ana.start();
    assert!(!listed(&ana).to_string().contains(&file));
    until("there is a new one", 90, || listed(&ana)[0].is_object());
    await_backup(&world, &folder, &ana.phrase, ": 1 record");
}

#[test]
fn init_and_doctor_name_a_data_folder_that_dropbox_copies() {
    let world = World::new(Engine::Sled);
    let mut ana = world.uninitialised_node("ana");
    let synced = world.directory().join("synced");
    fs::create_dir(&synced).unwrap();
    fs::write(synced.join(".dropbox"), "").unwrap();
    ana.home = synced.join("allod");

    for line in ["init --name Ana --no-passphrase", "doctor"] {
        let said = ana.run_text(line).stdout_text();
        assert!(said.contains("Dropbox seems to copy"), "{said}");
    }
}

#[test]
fn a_backup_follows_a_shops_new_customer() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let folder = schedule_backups(&world, &shop);

    pair(&shop, &world.person("ana"));
    await_backup(&world, &folder, &shop.phrase, "1 connection");
}

#[test]
fn nothing_is_written_to_the_mount_point_of_an_absent_disk_and_a_stop_catches_up() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let folder = schedule_backups(&world, &ana);
    let doctor = |ana: &Node| ana.run_text("doctor").stdout_text();
    let unplugged = world.directory().join("unplugged");
    fs::rename(&folder, &unplugged).unwrap();
    fs::create_dir(&folder).unwrap();

    ana.run("set contact/me/city=Paris");
    assert_eq!(ana.run("backup list")["problem"], "missing");
    assert!(doctor(&ana).contains("Is its disk connected?"));
    let today = ana.run_text("today").stdout_text();
    assert!(today.contains("Is its disk connected?"), "{today}");
    ana.stop();
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);

    ana.start();
    fs::rename(&unplugged, &folder).unwrap();
    assert!(!doctor(&ana).contains("Is its disk connected?"));
    ana.run("set contact/me/city=Lyon");
    ana.stop();
    let (trial, _) = restore_newest(&world, &folder, &ana.phrase);
    assert_eq!(trial.started().get("contact/me/city"), "Lyon");
}

#[test]
fn a_mount_point_that_was_chosen_bare_counts_as_absent_once_its_disk_has_had_a_backup() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let folder = schedule_backups(&world, &ana);

    // A link to another file system stands for the disk that is mounted there.
    let disk = tempfile::tempdir_in("/dev/shm").unwrap();
    for entry in fs::read_dir(&folder).unwrap() {
        let entry = entry.unwrap();
        fs::copy(entry.path(), disk.path().join(entry.file_name())).unwrap();
    }
    let bare = world.directory().join("bare");
    fs::rename(&folder, &bare).unwrap();
    std::os::unix::fs::symlink(disk.path(), &folder).unwrap();
    ana.run("set contact/me/city=Paris");
    ana.stop();

    fs::remove_file(&folder).unwrap();
    fs::rename(&bare, &folder).unwrap();
    ana.start();
    assert_eq!(ana.run("backup list")["problem"], "missing");
}

#[test]
fn a_change_after_resuming_is_said_to_wait_for_the_company() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let mut shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/city=Paris");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    let file = world.directory().join("ana.backup");
    ana.run(&format!("backup create {}", file.display()));
    ana.stop();
    shop.stop();

    let mut back = world.uninitialised_node("back");
    let outcome = restored(&back, &file, &ana.phrase, Engine::Sled);
    outcome.json().unwrap();
    back.start();
    let set = |city: &str| {
        back.run_text(&format!("set contact/me/city={city}"))
            .stdout_text()
    };
    assert!(set("Lyon").contains("won’t get this"));

    back.run("peer resume shop --yes");
    let said = set("Nice");
    assert!(
        said.contains("once it has confirmed your restore"),
        "{said}"
    );
}
