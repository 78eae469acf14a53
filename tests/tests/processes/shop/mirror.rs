//! Tests of a company's mirror, each with a PostgreSQL server of its own.

use std::{fs, net::TcpListener};

use allod_harness::{
    Engine, Node, Outcome, Postgres, Refused, World, canary, control, pair, require_tools, until,
};
use allod_tests::real::process::copy_home;
use serde_json::{Value, json};

fn customer(world: &World, shop: &Node, name: &str) -> Node {
    let person = world.person(name);
    pair(shop, &person);
    person
}

/// Sets a value of `contact/me`, lends it for delivery, and returns the grant.
fn lend(person: &Node, field: &str, value: &str) -> String {
    person
        .run_with_stdin(&format!("set contact/me/{field}"), value)
        .expect_success();
    let lent = person.run(&format!(
        "lend shop contact/me/{field} --purpose delivery --yes"
    ));
    lent["grant"].as_str().unwrap().to_owned()
}

fn is_purged(person: &Node, grant: &str) -> bool {
    person.run(&format!("loans show {grant}"))["purge"] == "confirmed"
}

fn awaits_purge(person: &Node, grant: &str) {
    until("the purge is confirmed", 60, || {
        person.try_run("peer sync").is_ok() && is_purged(person, grant)
    });
}

fn set(shop: &Node, url: &str, more: &str) -> Result<Value, Refused> {
    let file = shop.home.with_extension("url");
    fs::write(&file, format!("{url}\n")).unwrap();
    shop.try_run(&format!(
        "admin mirror set --url-file {} {more}",
        file.display()
    ))
}

fn awaits(shop: &Node, key: &str, value: impl Into<Value>) {
    let value = value.into();
    until(&format!("the mirror's {key} is {value}"), 60, || {
        shop.run("admin mirror")[key] == value
    });
}

/// The cities in the table itself, in order.
fn cities(database: &Postgres) -> String {
    database.sql("SELECT string_agg(fields->>'city', ' ' ORDER BY fields->>'city') FROM allod.lent")
}

fn awaits_cities(database: &Postgres, wanted: &str) {
    until(&format!("the mirror holds just {wanted:?}"), 60, || {
        cities(database) == wanted
    });
}

#[test]
fn what_was_lent_once_has_the_date_of_its_loan_in_the_mirror_and_in_a_file() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "ana");
    ana.run("set contact/me/city=Arles");
    ana.run("lend shop contact/me/city --purpose delivery --mode once --yes");
    let lent_by = database.sql("SELECT now()");
    set(&shop, &database.url(), "").unwrap();
    awaits_cities(&database, "Arles");
    assert_eq!(
        database.sql(&format!(
            "SELECT changed_at <= '{lent_by}' FROM allod.contact"
        )),
        "t"
    );
    assert!(
        shop.run_text("customer list --purpose delivery")
            .to_string()
            .contains("Arles (as of")
    );

    let file = shop.home.with_extension("csv");
    shop.run(&format!(
        "customer list --purpose delivery --csv {}",
        file.display()
    ));
    assert!(fs::read_to_string(file).unwrap().contains(", as of 20"));
}

#[test]
fn a_purge_waits_for_a_locked_row_and_for_a_database_that_is_down() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = customer(&world, &shop, "ana");
    let ben = customer(&world, &shop, "ben");
    let anas = lend(&ana, "city", "Arles");
    let bens = lend(&ben, "city", "Brest");
    set(&shop, &database.url(), "").unwrap();
    awaits_cities(&database, "Arles Brest");
    ana.run("set contact/me/city=Albi");
    awaits_cities(&database, "Albi Brest");
    let id = shop.run("peer show ana")["id"].clone();
    assert_eq!(
        database.sql("SELECT person FROM allod.contact WHERE city = 'Albi'"),
        id
    );
    awaits(&shop, "state", "current");

    // Ana's row is locked. She waits, also after a kill, and Ben does not.
    let lock = database.lock("allod.lent WHERE fields->>'city' = 'Albi'");
    ana.run(&format!("revoke {anas}"));
    awaits(&shop, "locked", 1);
    // A view that is missing is created at the next start.
    database.sql("DROP VIEW allod.paused");
    shop.kill_and_restart();
    ben.run(&format!("revoke {bens}"));
    awaits_purge(&ben, &bens);
    assert_eq!(database.sql("SELECT count(*) FROM allod.paused"), "0");
    ana.run("peer sync");
    assert!(!is_purged(&ana, &anas) && !is_purged(&shop, &anas));
    assert_eq!(
        (
            cities(&database).as_str(),
            &shop.run("admin mirror")["state"]
        ),
        ("Albi", &json!("behind"))
    );
    drop(lock);
    awaits_purge(&ana, &anas);
    assert_eq!(database.sql("SELECT count(*) FROM allod.held"), "0");

    // While the database is down, the node drops its own copy and confirms nothing.
    let anas = lend(&ana, "city", "Agen");
    awaits_cities(&database, "Agen");
    database.stop();
    ana.run(&format!("revoke {anas}"));
    shop.wait_for_refusal("contact/me/city", "ana", "revoked");
    awaits(&shop, "state", "down");
    assert!(shop.run("doctor").to_string().contains("mirror-down"));
    assert_eq!(shop.expect_refusal("admin mirror remove").code, "conflict");
    assert!(!is_purged(&shop, &anas));
    database.resume();
    awaits(&shop, "state", "current");
    awaits_purge(&ana, &anas);
    assert_eq!(cities(&database), "");

    // Only the operator's word releases a purge that the database never made.
    let anas = lend(&ana, "city", "Auch");
    awaits_cities(&database, "Auch");
    database.stop();
    ana.run(&format!("revoke {anas}"));
    assert_eq!(
        shop.run("admin mirror remove --yes"),
        json!({ "removed": true, "left_copies": true })
    );
    awaits_purge(&ana, &anas);
    assert_eq!(shop.expect_refusal("admin mirror").exit, 4);
}

#[test]
fn what_a_restore_of_either_side_brings_back_is_removed_again() {
    let database = Postgres::start();
    let world = World::new(Engine::Redb);
    let mut shop = world.company("shop");
    let ana = customer(&world, &shop, "ana");
    let ben = customer(&world, &shop, "ben");
    set(&shop, &database.url(), "").unwrap();
    let anas = lend(&ana, "city", "Arles");
    lend(&ben, "city", "Brest");
    awaits_cities(&database, "Arles Brest");
    let dump = Outcome::from_command(
        database.client("pg_dump").args(["--clean", "--if-exists"]),
        b"",
    )
    .expect_success()
    .stdout_text();
    ana.run(&format!("revoke {anas}"));
    awaits_purge(&ana, &anas);
    ben.run("set contact/me/city=Blois");
    awaits_cities(&database, "Blois");

    // The database goes back to its backup, and then loses its schema.
    let restore = format!("BEGIN; {dump} SELECT count(*) FROM allod.lent; COMMIT;");
    assert!(database.sql(&restore).ends_with('2'));
    shop.run("admin mirror");
    awaits_cities(&database, "Blois");
    awaits(&shop, "state", "current");
    database.sql("DROP SCHEMA allod CASCADE");
    awaits(&shop, "state", "current");
    assert_eq!(
        database.sql("SELECT city FROM allod.contact_delivery"),
        "Blois"
    );

    // An older copy of the home does not know Cleo, and takes over from the node that does.
    let backup = world.directory().join("backup");
    let mut older = world.uninitialised_node("older");
    shop.run(&format!("backup create {}", backup.display()));
    shop.stop();
    copy_home(&shop.home, &older.home);
    shop.start();
    lend(&customer(&world, &shop, "cleo"), "city", "Caen");
    awaits_cities(&database, "Blois Caen");
    older.start();
    until("Cleo is swept", 60, || !cities(&database).contains("Caen"));
    awaits(&shop, "fault", "replaced");
    older.kill();
    set(&shop, &database.url(), "").unwrap();
    until("Cleo is back", 60, || cities(&database).contains("Caen"));

    // So does a home that is restored from its backup. Another node's rows stay.
    database.sql(
        "INSERT INTO allod.held VALUES ('c-00000000000000000000000001', 'g', 'other', '', '', null, now(), false)",
    );
    shop.kill();
    let back = world.uninitialised_node("back");
    back.run_with_stdin(
        &format!("backup restore {} --no-passphrase", backup.display()),
        &shop.phrase,
    )
    .expect_success();
    let back = back.started();
    // It may be a trial, so it leaves the database alone until its owner gives the URL again.
    back.run("admin review --approve all");
    awaits(&back, "state", "needs_url");
    assert_eq!(back.expect_refusal("admin mirror remove").code, "conflict");
    until("Ben is heard", 60, || {
        back.run("peer show ben")["doubts"][0]["id"] == "doubt-we-need-a-yes"
    });
    assert_eq!(cities(&database), "Blois Caen");
    set(&back, &database.url(), "").unwrap();
    awaits(&back, "state", "current");
    assert_eq!(
        database.sql("SELECT person FROM allod.paused"),
        back.run("peer show ben")["id"]
    );
    assert_eq!(database.sql("SELECT count(*) FROM allod.lent"), "0");
    assert_eq!(back.run("admin mirror remove")["left_copies"], false);
    assert_eq!(
        database.sql("SELECT node FROM allod.held UNION ALL SELECT node FROM allod.writer"),
        "other"
    );
}

#[test]
fn no_value_stalls_the_mirror_and_a_role_sees_one_purpose() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "ana");
    let eve = customer(&world, &shop, "eve");
    set(&shop, &database.url(), "").unwrap();
    // It does not compress, so it is too long for a B-tree.
    let long: String = (0..4_000_u64)
        .map(|number| format!("{:x}", number.wrapping_pow(19) % 65_521))
        .collect();
    let fields = json!([
        { "path": "contact/me/name", "value": "a\0b\\u0000'); DROP TABLE allod.lent; --" },
        { "path": "contact/me/email", "value": long },
        { "path": "contact/me/birthday", "type": "text", "value": "never" },
        { "path": "a.b-c/x'--/map", "type": "map", "value": { "k\0": "v\0", "n": 9_007_199_254_740_993_u64 } },
    ]);
    let written = control::request(
        &eve,
        "POST",
        "/v1/set",
        &json!({ "items": fields }).to_string(),
    );
    assert_eq!(written.status, 200, "{}", written.json());
    let paths = fields
        .as_array()
        .unwrap()
        .iter()
        .map(|field| field["path"].as_str().unwrap());
    let mut grant = eve.command(&[
        "lend",
        "shop",
        "--purpose",
        "care",
        "--until",
        "9000-01-01",
        "--yes",
        "--json",
    ]);
    let odd = Outcome::from_command(grant.args(paths), b"")
        .json()
        .unwrap()["grant"]
        .as_str()
        .unwrap()
        .to_owned();
    lend(&ana, "city", "Arles");
    until("all of it is there", 60, || {
        database.sql("SELECT count(*) FROM allod.readable") == "3"
    });
    assert_eq!(
        database.sql(&format!(
            "SELECT name, birthday FROM allod.contact WHERE email = '{long}'"
        )),
        "a\u{fffd}b\\u0000'); DROP TABLE allod.lent; --|never"
    );
    assert_eq!(
        database.sql("SELECT record, fields FROM allod.readable WHERE kind = 'a.b-c'"),
        "x'--|{\"map\": {\"n\": \"9007199254740993\", \"k\u{fffd}\": \"v\u{fffd}\"}}"
    );

    database.sql("CREATE ROLE van; GRANT USAGE ON SCHEMA allod TO van; GRANT SELECT ON allod.contact_delivery TO van");
    assert_eq!(
        database.sql("SET ROLE van; SELECT city FROM allod.contact_delivery"),
        "Arles"
    );
    assert!(
        database
            .try_sql("SET ROLE van; SELECT FROM allod.contact")
            .stderr
            .contains("permission denied")
    );
    let expired = "BEGIN; UPDATE allod.held SET readable_until = now(); SELECT count(*) FROM allod.contact; ROLLBACK";
    assert_eq!(database.sql(expired), "0");

    // The company's own index refuses Eve's city. All her values go, so that none stays that she
    // takes back.
    database.sql("CREATE INDEX ON allod.lent ((fields->>'city'))");
    let city = lend(&eve, "city", &long);
    until("Eve is cut", 60, || {
        database.sql("SELECT count(*) FROM allod.held WHERE is_cut") == "2"
    });
    eve.run(&format!("revoke {odd}"));
    awaits_purge(&eve, &odd);
    assert_eq!(
        database.sql("SELECT fields FROM allod.lent"),
        r#"{"city": "Arles"}"#
    );
    eve.run("set contact/me/city=Evian");
    awaits_cities(&database, "Arles Evian");

    // A key of the company's that keeps a row from being removed also keeps its purge waiting.
    database.sql(
        "CREATE TABLE parcel (person text, grant_id text, FOREIGN KEY (person, grant_id) REFERENCES allod.held);
        INSERT INTO parcel SELECT person, grant_id FROM allod.contact WHERE city = 'Evian'",
    );
    eve.run(&format!("revoke {city}"));
    awaits(&shop, "locked", 1);
    assert!(!is_purged(&shop, &city));
    database.sql("DELETE FROM parcel");
    awaits_purge(&eve, &city);
    assert_eq!(cities(&database), "Arles");
    assert!(!shop.daemon_stderr().contains(&long[..16]));
}

#[test]
fn a_database_is_set_only_over_a_connection_that_can_be_trusted() {
    const PASSWORD: &str = "CANARY-sesame";
    require_tools(&["openssl"]);
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let mut shop = world.uninitialised_node("shop");
    let passphrase = world.directory().join("passphrase");
    fs::write(&passphrase, "a long enough passphrase").unwrap();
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
    shop.start();
    let ana = customer(&world, &shop, "ana");
    lend(&ana, "city", "Arles");
    database.sql(&format!(
        "CREATE ROLE shop LOGIN PASSWORD '{PASSWORD}'; CREATE DATABASE shop OWNER shop;
        CREATE DATABASE latin OWNER shop ENCODING 'LATIN1' TEMPLATE template0"
    ));
    let url = |host: &str, rest: &str| {
        format!(
            "postgresql://shop:{PASSWORD}@{host}:{}/{rest}",
            database.port()
        )
    };
    let refuses = |url: &str, exit: i32, why: &str| {
        let refused = set(&shop, url, "").expect_err(url);
        assert!(
            refused.exit == exit && refused.message.contains(why),
            "{url}: {refused:?}"
        );
        assert!(!format!("{refused:?}").contains(PASSWORD), "{refused:?}");
    };
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    refuses(PASSWORD, 2, "doesn’t contain a PostgreSQL URL");
    refuses(
        &url("localhost", &format!("shop?{PASSWORD}=1")),
        2,
        "an option",
    );
    refuses(&url("localhost", "shop?sslmode=verify"), 2, "sslmode");
    refuses(
        &url("localhost", "shop?sslmode=verify-ca"),
        2,
        "sslrootcert",
    );
    refuses(
        &url("localhost", "shop").replace(PASSWORD, "wrong"),
        8,
        "refused this user’s login",
    );
    refuses(&url("localhost", PASSWORD), 8, "no database with that name");
    refuses(&url("localhost", "latin"), 8, "UTF8");
    refuses(&url("localhost", "postgres"), 8, "isn’t allowed to create");
    refuses(
        &url("localhost", "shop?sslmode=require"),
        8,
        "doesn’t offer TLS",
    );
    // This address reaches the same server, and is not known to be on this machine.
    refuses(
        &url("0.0.0.0", "shop?sslmode=prefer"),
        8,
        "doesn’t offer TLS",
    );
    refuses(
        &format!(
            "postgresql://{}?connect_timeout=1",
            silent.local_addr().unwrap()
        ),
        8,
        "in time",
    );
    let root = database.certify("localhost").display().to_string();
    refuses(&url("localhost", "shop?sslmode=require"), 8, "certificate");
    refuses(
        &url(
            "127.0.0.1",
            &format!("shop?sslmode=verify-full&sslrootcert={root}"),
        ),
        8,
        "certificate",
    );
    let stranger = database
        .directory()
        .join("data/server.crt")
        .display()
        .to_string();
    refuses(
        &url(
            "127.0.0.1",
            &format!("shop?sslmode=verify-ca&sslrootcert={stranger}"),
        ),
        8,
        "certificate",
    );
    assert_eq!(shop.expect_refusal("admin mirror").exit, 4);
    assert_eq!(set(&ana, &database.url(), "").unwrap_err().exit, 2);
    assert_eq!(
        database.sql("\\c shop\nSELECT count(*) FROM pg_namespace WHERE nspname = 'allod'"),
        "0"
    );

    let sessions = || {
        database.sql("SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity a USING (pid) WHERE a.usename = 'shop'")
    };
    set(&shop, &url("0.0.0.0", "shop?sslmode=disable"), "").unwrap();
    set(
        &shop,
        &url(
            "127.0.0.1",
            &format!("shop?sslmode=verify-ca&sslrootcert={root}"),
        ),
        "",
    )
    .unwrap();
    let trusted = url(
        "localhost",
        &format!(
            "shop?channel_binding=require&sslrootcert={}",
            root.replace('/', "%2F")
        ),
    );
    assert_eq!(
        set(&shop, &trusted, "").unwrap()["database"],
        format!("localhost:{}/shop", database.port())
    );
    awaits(&shop, "state", "current");
    until("one encrypted session is left", 60, || sessions() == "t");
    assert_eq!(
        database.sql("\\c shop\nSELECT city FROM allod.contact"),
        "Arles"
    );

    // A locked node hangs up, and goes on when it is unlocked.
    shop.run("lock");
    until("no session is left", 60, || sessions().is_empty());
    shop.run(&format!(
        "unlock --passphrase-file {}",
        passphrase.display()
    ));
    until("the session is back", 60, || sessions() == "t");

    // A new password needs nothing of the old one. Another database does, since the first must be
    // emptied.
    let socket = format!(
        "postgresql://postgres@/postgres?host={}&port={}",
        database.directory().display(),
        database.port()
    );
    database.sql("ALTER ROLE shop PASSWORD 'another'");
    refuses(&socket, 1, "couldn’t be emptied");
    refuses(
        &trusted
            .replace("//shop:", "//postgres:")
            .replace("channel_binding=require&", ""),
        1,
        "couldn’t be emptied",
    );
    assert_eq!(
        database.sql("SELECT count(*) FROM pg_namespace WHERE nspname = 'allod'"),
        "0"
    );
    set(&shop, &trusted.replace(PASSWORD, "another"), "").unwrap();
    set(&shop, &socket, "").unwrap();
    assert_eq!(
        database.sql("\\c shop\nSELECT count(*) FROM allod.held"),
        "0"
    );
    awaits_cities(&database, "Arles");

    let own = database.certify_itself("localhost").display().to_string();
    let trusting_it = |host, mode| {
        url(host, &format!("shop?sslmode={mode}&sslrootcert={own}")).replace(PASSWORD, "another")
    };
    set(&shop, &trusting_it("localhost", "verify-full"), "").unwrap();
    set(&shop, &trusting_it("127.0.0.1", "verify-ca"), "").unwrap();
    refuses(&trusting_it("127.0.0.1", "verify-full"), 8, "certificate");

    let (_, log) = shop.stop();
    assert!(!log.contains(PASSWORD), "{log}");
    assert_eq!(
        canary::find_canaries(&shop.home, &[PASSWORD.to_owned()]),
        Vec::<String>::new()
    );
}
