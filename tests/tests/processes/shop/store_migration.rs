//! Tests of `admin store move`, `admin store join`, `admin store restored`, and of `doctor` on
//! PostgreSQL.

use std::{collections::BTreeMap, fs, path::Path};

use allod_harness::{
    Company, Engine, Node, Outcome, Postgres, Refused, World, pair, raw_store, until,
};
use allod_tests::real::process::copy_home;
use serde_json::{Value, json};

/// Sets a value of `contact/me` and lends it to the shop. Returns the grant once the shop has it.
fn lend(person: &Node, shop: &Node, field: &str, value: &str) -> String {
    person.run(&format!("set contact/me/{field}={value}"));
    let lent = person.run(&format!(
        "lend shop contact/me/{field} --purpose delivery --yes"
    ));
    awaits(person, shop, field, value);
    lent["grant"].as_str().unwrap().to_owned()
}

fn awaits(person: &Node, shop: &Node, field: &str, value: &str) {
    until(&format!("the shop reads {value}"), 90, || {
        let _ = person.try_run("peer sync");
        shop.read_lent(&format!("contact/me/{field}"), &person.name)
            .is_ok_and(|read| read == value)
    });
}

fn assert_unforked(nodes: [&Node; 2]) {
    for node in nodes {
        assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
        assert_eq!(
            node.items("peer list")[0]["state"],
            "paired",
            "{}",
            node.name
        );
    }
}

/// Why `run` ends. It must not have become ready.
fn refused_start(node: &Node) -> Refused {
    let outcome = Outcome::from_command(&mut node.daemon_command(), b"");
    assert!(outcome.stdout.is_empty(), "{outcome}");
    outcome.json().unwrap_err()
}

/// The exit code of `doctor`, and the ids of its findings. Those that fail begin with `!`.
fn doctor(node: &Node) -> (i32, Vec<String>) {
    let outcome = node.run_text("doctor --json");
    let answer: Value =
        serde_json::from_slice(&outcome.stdout).unwrap_or_else(|_| panic!("{outcome}"));
    let id = |check: &Value| {
        format!(
            "{}{}",
            if check["ok"] == true { "" } else { "!" },
            check["id"].as_str().unwrap()
        )
    };

    (
        outcome.exit,
        answer["checks"]
            .as_array()
            .unwrap()
            .iter()
            .map(id)
            .collect(),
    )
}

#[track_caller]
fn assert_doctor(node: &Node, exit: i32, wanted: &[&str]) {
    let found = doctor(node);
    assert!(
        found.0 == exit
            && wanted
                .iter()
                .all(|id| found.1.iter().any(|found| found == id)),
        "{found:?}"
    );
    assert!(
        !found
            .1
            .iter()
            .any(|id| id.contains("doctor-vault") || id.contains("doctor-disk")),
        "{found:?}"
    );
}

/// The files below a directory, except the lock, which names the last process.
fn files(dir: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut all = BTreeMap::new();
    for path in fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| !path.ends_with("lock"))
    {
        match path.is_dir() {
            true => all.extend(files(&path)),
            false => drop(all.insert(path.display().to_string(), fs::read(&path).unwrap())),
        }
    }
    all
}

#[test]
fn a_move_that_ends_at_any_step_leaves_one_copy_to_serve_and_is_repeated() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let passphrase = world.directory().join("passphrase");
    fs::write(&passphrase, "a long passphrase").unwrap();
    let mut shop = world.uninitialised_node("shop");
    let ana = world.person("ana");
    shop.run_with = vec![
        "--passphrase-file".to_owned(),
        passphrase.display().to_string(),
    ];
    shop.init(&[
        "--kind",
        "company",
        "--passphrase-file",
        passphrase.to_str().unwrap(),
    ]);
    let line = format!(
        "admin store move {} --passphrase-file {}",
        company.files(),
        passphrase.display()
    );
    let state = || database.sql("SELECT state FROM allod_store.shard");
    shop.start();
    pair(&shop, &ana);
    let phone = lend(&ana, &shop, "phone", "0612345678");
    assert!(shop.expect_refusal(&line).message.contains("running"));
    shop.stop();
    assert_eq!(
        shop.expect_refusal(&format!("admin store move {}", company.files()))
            .exit,
        6
    );

    // All is copied, but the settings can't be replaced. The home runs again, and changes its rows
    // and its vault.
    let obstacle = shop.home.join("config.toml.new");
    fs::create_dir(&obstacle).unwrap();
    assert_eq!(
        (shop.expect_refusal(&line).exit, state().as_str()),
        (1, "filling")
    );
    fs::remove_dir(obstacle).unwrap();
    assert_eq!(
        world
            .uninitialised_node("early")
            .expect_refusal(&format!("admin store join {} --shard 0", company.files()))
            .code,
        "conflict"
    );
    let vault = fs::read(shop.home.join("vault")).unwrap();
    shop.start();
    ana.run(&format!("revoke {phone}"));
    lend(&ana, &shop, "city", "Arles");
    until("a key is shredded", 90, || {
        fs::read(shop.home.join("vault")).unwrap() != vault
    });
    shop.stop();
    let copy = world.uninitialised_node("copy");
    copy_home(&shop.home, &copy.home);

    // It is killed while it empties the shard.
    let holder = database.lock("allod_store.sealed");
    let mut moving = shop.spawn(&line);
    until("the move waits", 60, || {
        database.sql("SELECT count(*) FROM pg_locks WHERE NOT granted") != "0"
    });
    moving.kill();
    drop(holder);

    // It ends after the settings were switched, so neither copy is served.
    database.sql("ALTER TABLE allod_store.shard ADD CONSTRAINT never CHECK (state <> 'ready')");
    assert_eq!(
        (shop.expect_refusal(&line).exit, state().as_str()),
        (8, "filling")
    );
    assert!(
        refused_start(&shop)
            .attempt
            .contains("allod admin store move")
    );
    database.sql("ALTER TABLE allod_store.shard DROP CONSTRAINT never");

    let rows = raw_store::open(&shop, Engine::Sled)
        .scan(&[], None, usize::MAX)
        .unwrap()
        .len();
    assert!(
        shop.run_text(&line)
            .expect_success()
            .stdout_text()
            .contains("The secret has replaced your passphrase")
    );
    assert_eq!(
        database.sql("SELECT count(*) FROM allod_store.sealed"),
        rows.to_string()
    );
    // It ends before the home's own copy is removed.
    fs::copy(copy.home.join("vault"), shop.home.join("vault")).unwrap();
    assert_eq!(shop.run(&line), json!({ "shard": 0, "rows": rows }));
    assert!(!shop.home.join("vault").exists() && !shop.home.join("store").exists());
    let settings = |node: &Node| fs::read_to_string(node.home.join("config.toml")).unwrap();
    assert!(settings(&shop).starts_with(&settings(&copy)));
    assert!(
        copy.expect_refusal(&line)
            .message
            .contains("another copy of this data folder")
    );

    assert_eq!(
        shop.expect_refusal("passphrase --from-phrase --no-passphrase")
            .code,
        "conflict"
    );
    assert_eq!(
        shop.expect_refusal("init --name again --no-passphrase")
            .code,
        "already_exists"
    );
    shop.run_with = vec!["--locked".to_owned()];
    shop.start();
    ana.run("set contact/me/city=Auch");
    awaits(&ana, &shop, "city", "Auch");
    assert_eq!(
        shop.read_lent("contact/me/phone", "ana").unwrap_err().code,
        "revoked"
    );
    assert_unforked([&ana, &shop]);
}

#[test]
fn a_wrong_url_secret_version_or_home_changes_nothing() {
    let database = Postgres::start();
    let world = World::new(Engine::Redb);
    let company = Company::at(&world, &database.url());
    let other = world.home("other", "company");
    let joining = world.uninitialised_node("joining");
    let all_refuse = |named: &str, exit, words: &str| {
        let dump = || {
            Outcome::from_command(database.client("pg_dump").arg("--inserts"), b"")
                .expect_success()
                .stdout_text()
        };
        let dump = || {
            Vec::from_iter(
                dump()
                    .lines()
                    .filter(|line| !line.starts_with('\\'))
                    .map(str::to_owned),
            )
        };
        let before = (files(&other.home), dump());

        for (node, line) in [(&other, "admin store move"), (&joining, "admin store join")] {
            let outcome = node.run_text(&format!("{line} {named}"));
            assert!(
                outcome.exit == exit && outcome.stderr.contains(words),
                "{outcome}"
            );
            assert!(
                !outcome.stderr.contains("hunter2") && !outcome.stderr.contains("127.0.0.1"),
                "{outcome}"
            );
        }
        assert!(
            before == (files(&other.home), dump()) && !joining.home.exists(),
            "{named} changed something"
        );
    };
    let url = database.url();
    all_refuse(
        &Company::at(&world, "mysql://shop:hunter2@127.0.0.1/shop").files(),
        2,
        "doesn’t contain a PostgreSQL URL",
    );
    all_refuse(
        &Company::at(&world, &url.replace("postgres@", "shop:hunter2@")).files(),
        8,
        "refused this user’s login",
    );
    all_refuse(
        "--url-file postgresql://shop:hunter2@127.0.0.1/shop --secret-file x",
        2,
        "name of a file",
    );
    let short = Company::at(&world, &url);
    fs::write(&short.secret_file, "hunter2").unwrap();
    all_refuse(&short.files(), 2, "/dev/urandom");
    let piped = format!(
        "admin store move --url-file {} --secret-file /dev/stdin",
        company.url_file.display()
    );
    assert!(
        other
            .run_with_stdin(&piped, &"x".repeat(40))
            .stderr
            .contains("a regular, permanent file")
    );
    assert_eq!(
        world
            .home("ana", "person")
            .expect_refusal(&format!("admin store move {}", company.files()))
            .exit,
        2
    );
    assert_eq!(
        database.sql("SELECT to_regnamespace('allod_store') IS NULL"),
        "t"
    );

    let shop = company.migrate_in(world.home("shop", "company"));
    all_refuse(&Company::at(&world, &url).files(), 6, "a different secret");
    assert!(
        other
            .expect_refusal(&format!("admin store move {}", company.files()))
            .message
            .contains("belongs to another data folder")
    );
    assert_eq!(
        other
            .expect_refusal(&format!("admin store join {} --shard 0", company.files()))
            .code,
        "already_exists"
    );
    assert_eq!(
        joining
            .expect_refusal(&format!("admin store join {} --shard 7", company.files()))
            .exit,
        4
    );
    database.sql("UPDATE allod_store.format SET version = 99");
    all_refuse(&company.files(), 1, "is version 99");
    assert_doctor(&shop, 0, &["!node-database-version"]);

    // Another company is moved into the emptied database, under the same secret.
    database.sql("DROP SCHEMA allod_store CASCADE");
    assert_eq!(
        shop.expect_refusal(&format!("admin store move {}", company.files()))
            .code,
        "conflict"
    );
    other.run(&format!("admin store move {}", company.files()));
    assert!(
        refused_start(&shop)
            .message
            .contains("belongs to another data folder")
    );
}

#[test]
fn a_backup_of_a_shard_restores_to_an_ordinary_home() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let ana = world.person("ana");
    let backup = world.directory().join("backup");
    pair(&shop, &ana);
    lend(&ana, &shop, "city", "Arles");
    assert!(
        shop.run_text(&format!("backup create {}", backup.display()))
            .expect_success()
            .stdout_text()
            .contains("only contains shard 0")
    );
    shop.stop();
    let mut back = world.uninitialised_node("back");
    back.listen.clone_from(&shop.listen);
    back.run_with_stdin(
        &format!("backup restore {} --no-passphrase", backup.display()),
        &shop.phrase,
    )
    .expect_success();
    back.start();
    assert_eq!(back.run("status")["store"]["engine"], "sled");
    crate::backup::confirm_restore(&ana, "shop");
    awaits(&ana, &back, "city", "Arles");
}

#[test]
fn a_move_keeps_the_folder_of_daily_backups_unless_the_home_was_restored() {
    let world = World::new(Engine::Sled);
    let folder = world.directory().join("backups");
    fs::create_dir(&folder).unwrap();
    let mut shop = world.home("shop", "company");
    shop.start();
    let chosen = shop.run(&format!("backup schedule {}", folder.display()));
    // Only a backup that was made after the choice names the folder.
    let backup = world.directory().join("backup");
    shop.run(&format!("backup create {}", backup.display()));
    shop.stop();

    let restored = world.uninitialised_node("restored");
    let restore = format!("backup restore {} --no-passphrase", backup.display());
    restored
        .run_with_stdin(&restore, &shop.phrase)
        .expect_success();

    for (home, expected) in [(shop, &chosen["folder"]), (restored, &Value::Null)] {
        let database = Postgres::start();
        let company = Company::at(&world, &database.url());
        let mut shard = company.migrate_in(home).started();
        assert_eq!(&shard.run("backup list")["folder"], expected);
        shard.stop();
    }
}

#[test]
fn a_database_that_went_back_stops_the_shard_until_that_is_accepted() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let mut shop = company.start_first_shard("shop");
    let ana = world.person("ana");
    pair(&shop, &ana);
    shop.run(&format!(
        "admin mirror set --url-file {}",
        company.url_file.display()
    ));
    let mirrored = || {
        database.sql("SELECT string_agg(fields::text, ' ' ORDER BY fields::text) FROM allod.lent")
    };
    let phone = lend(&ana, &shop, "phone", "0612345678");
    lend(&ana, &shop, "city", "Arles");
    until("the mirror has both", 60, || {
        mirrored().contains("Arles") && mirrored().contains("0612345678")
    });
    let fresh = company.new_sibling(&shop, "fresh");
    assert!(
        fresh
            .expect_refusal("admin store restored --yes")
            .message
            .contains("is serving shard 0")
    );
    let dump = Outcome::from_command(
        database.client("pg_dump").args(["--clean", "--if-exists"]),
        b"",
    )
    .expect_success()
    .stdout_text();
    ana.run(&format!("revoke {phone}"));
    ana.run("set contact/me/city=Auch");
    awaits(&ana, &shop, "city", "Auch");
    shop.stop();

    database.sql(&format!("BEGIN; {dump} COMMIT;"));
    assert_doctor(&shop, 7, &["!node-shard-went-back"]);
    let refused = refused_start(&shop);
    assert!(
        refused.exit == 7 && refused.attempt.contains("allod admin store restored"),
        "{refused:?}"
    );
    // The home that has seen nothing is stopped too.
    assert_eq!(refused_start(&fresh).exit, 7);

    // The first attempt applies all rules and ends before the shard is ready, so they are applied
    // twice.
    database.sql("ALTER TABLE allod_store.shard ADD CONSTRAINT never CHECK (state <> 'ready')");
    assert_eq!(shop.expect_refusal("admin store restored").exit, 8);
    database.sql("ALTER TABLE allod_store.shard DROP CONSTRAINT never");
    assert_eq!(refused_start(&shop).exit, 7);
    assert_eq!(
        shop.run("admin store restored"),
        json!({ "shard": 0, "other_shards": [] })
    );
    // Where nothing shows it, it must be declared.
    assert!(
        fresh
            .expect_refusal("admin store restored")
            .attempt
            .ends_with("--yes")
    );
    assert!(
        fresh
            .run_text("admin store restored --yes")
            .expect_success()
            .stdout_text()
            .contains("your verified website")
    );

    shop.start();
    assert_eq!(
        shop.read_lent("contact/me/phone", "ana").unwrap_err().exit,
        5
    );
    until("the mirror is empty", 90, || mirrored().is_empty());
    crate::backup::confirm_restore(&ana, "shop");
    awaits(&ana, &shop, "city", "Auch");
    until("the mirror has what is lent", 60, || {
        mirrored() == r#"{"city": "Auch"}"#
    });
    assert_eq!(
        shop.read_lent("contact/me/phone", "ana").unwrap_err().code,
        "revoked"
    );
    assert_unforked([&ana, &shop]);
}

#[test]
fn a_damaged_row_is_blamed_on_the_database() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let mut shop = Company::at(&world, &database.url()).start_first_shard("shop");
    let _ = shop.create_key("crm --scope feed");
    shop.stop();
    let last = "length(value) - 1";
    let flipped = format!("set_byte(value, {last}, get_byte(value, {last}) # 1)");
    database.sql(&format!(
        "UPDATE allod_store.sealed SET value = {flipped} WHERE value <> ''"
    ));
    let outcome = Outcome::from_command(&mut shop.daemon_command(), b"");
    assert!(
        outcome.exit == 7 && outcome.to_string().contains("allod admin store restored"),
        "{outcome}"
    );
}

#[test]
fn doctor_fails_on_a_database_that_can_lose_a_commit() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &database.url());
    let set = |setting: &str, shown: &str, wanted: &str| {
        database.sql(&format!(
            "ALTER SYSTEM SET {setting}; SELECT pg_reload_conf();"
        ));
        until(setting, 60, || database.sql(shown) == wanted);
    };
    let mut shop = company.migrate_in(world.home("shop", "company"));
    assert_doctor(
        &shop,
        0,
        &[
            "doctor-postgres-ok",
            "doctor-replicas-none",
            "!doctor-shards-unserved",
        ],
    );
    set("fsync = off", "SHOW fsync", "off");
    assert_doctor(&shop, 1, &["!doctor-replicas-no-fsync"]);
    set("fsync = on", "SHOW fsync", "on");

    let _replica = database.replica();
    let following = "SELECT sync_state FROM pg_stat_replication";
    until("the replica follows", 60, || {
        database.sql(following) == "async"
    });
    shop.start();
    assert_doctor(&shop, 1, &["!doctor-replicas-behind", "doctor-shard-ok"]);
    set("synchronous_standby_names = '*'", following, "sync");
    let spare = company.standby(&shop, "spare");
    assert_doctor(&spare, 0, &["doctor-replicas-ok", "doctor-standby"]);
    until("all is well", 60, || {
        let (_, found) = doctor(&shop);
        ["doctor-shards-ok", "doctor-store-ok", "doctor-logs-ok"]
            .iter()
            .all(|id| found.iter().any(|found| found == id))
    });

    database.stop();
    until("the lease has lapsed", 60, || {
        shop.run("status")["database_awaited_since"].is_string()
    });
    assert_doctor(&shop, 0, &["!node-database-failed", "!doctor-writer-waits"]);
}
