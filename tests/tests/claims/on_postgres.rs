//! C13 and C14 for a company whose rows lie in PostgreSQL, and the weakness that C14 has there.

use std::{collections::HashMap, fs, path::Path};

use allod_crypto::Vault;
use allod_harness::{Company, Engine, Outcome, Postgres, World, canary, eventually, until};
use allod_protocol::{model::database::DatabaseUrl, step::table::Table};
use allod_sim::attacker::{Search, StolenData, decrypt_all};
use allod_store::postgres::{Database, DatabaseTarget, Secret};
use data_encoding::HEXLOWER;
use serde_json::json;

/// It stands in every value and name below.
const CANARY: &str = "cnryq7x4";
const PASSWORD: &str = "pwrdz9k2";

/// Finds many secrets in one pass, each as it is and in hexadecimal, which is how PostgreSQL logs
/// and dumps bytes.
struct Finder(HashMap<[u8; 2], Vec<(String, Vec<u8>)>>);

impl Finder {
    fn of(secrets: &[(String, Vec<u8>)]) -> Self {
        let mut forms: HashMap<_, Vec<_>> = HashMap::new();
        for (name, bytes) in secrets {
            for form in [bytes.clone(), HEXLOWER.encode(bytes).into_bytes()] {
                forms
                    .entry([form[0], form[1]])
                    .or_default()
                    .push((name.clone(), form));
            }
        }
        Self(forms)
    }

    fn in_bytes(&self, place: &str, bytes: &[u8]) -> Vec<String> {
        let mut may_begin = vec![false; 1 << 16];
        self.0
            .keys()
            .for_each(|two| may_begin[usize::from(u16::from_le_bytes(*two))] = true);
        let mut found = Vec::new();
        for at in 1..bytes.len() {
            if may_begin[usize::from(bytes[at - 1]) | usize::from(bytes[at]) << 8] {
                let forms = self.0[&[bytes[at - 1], bytes[at]]]
                    .iter()
                    .filter(|(_, form)| bytes[at - 1..].starts_with(form));
                found.extend(forms.map(|(name, _)| format!("{name} in {place}")));
            }
        }
        found
    }

    fn in_files(&self, directory: &Path) -> Vec<String> {
        canary::files(directory)
            .iter()
            .flat_map(|(file, bytes)| self.in_bytes(&file.to_string_lossy(), bytes))
            .collect()
    }
}

fn url(postgres: &Postgres, user: &str, database: &str) -> String {
    format!(
        "postgresql://{user}@127.0.0.1:{}/{database}",
        postgres.port()
    )
}

/// Shard 0's vault, as anybody gets it who has this database and the secret.
fn vault(postgres: &Postgres, database: &str, company: &Company<'_>) -> Vault {
    let target = DatabaseTarget::parse(&DatabaseUrl(url(postgres, "postgres", database))).unwrap();
    let database = Database::open(
        target,
        Secret::from_file_content(&fs::read(&company.secret_file).unwrap()).unwrap(),
    )
    .unwrap();
    Vault::read(&database.load_vault(0).unwrap())
        .unwrap()
        .unlock_unprotected()
        .unwrap()
}

fn rows(postgres: &Postgres, database: &str) -> Vec<(Vec<u8>, Vec<u8>)> {
    let rows = postgres.sql(&format!(
        "\\c {database}\nSELECT encode(key, 'hex'), encode(value, 'hex') FROM allod_store.sealed"
    ));
    let bytes = |hex: &str| HEXLOWER.decode(hex.as_bytes()).unwrap();
    rows.lines()
        .filter_map(|row| row.split_once('|'))
        .map(|(key, value)| (bytes(key), bytes(value)))
        .collect()
}

#[test]
fn no_value_name_key_or_password_is_in_the_database_its_logs_a_home_or_a_process() {
    let postgres = Postgres::start();
    postgres.sql(&format!(
        "CREATE ROLE shop LOGIN PASSWORD '{PASSWORD}'; CREATE DATABASE shop OWNER shop;
        ALTER DATABASE shop SET log_statement = 'all'"
    ));
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &url(&postgres, &format!("shop:{PASSWORD}"), "shop"));
    let mut before = world.company("Ownname");
    before.run(&format!("set {CANARY}/{CANARY}/{CANARY}={CANARY}"));
    before.stop();
    let mut shop = company.migrate_in(before);
    let mut spare = company.new_sibling(&shop, "spare");
    for member in [&mut shop, &mut spare] {
        member
            .environment
            .push(("ALLOD_LOG".to_owned(), "trace".to_owned()));
        member.stand_by();
    }
    let first_vault = vault(&postgres, "shop", &company);

    let ana = world.person(&format!("{CANARY}-ana"));
    let person = shop.pair_with(&ana);
    shop.run(&format!("admin system add {CANARY}"));
    let key = shop.create_key(&format!(
        "{CANARY} --system {CANARY} --scope connect give read:care"
    ));
    let path = format!("{CANARY}/{CANARY}/{CANARY}");
    ana.run(&format!(
        "set {path}={CANARY} contact/me/note={}",
        CANARY.repeat(1_000)
    ));
    let grant = ana.run(&format!(
        "lend Ownname {path} contact/me/note --purpose care --yes"
    ))["grant"]
        .clone();
    until("the values", 60, || {
        spare.gateway.lent_values(&key, &person)[CANARY] == CANARY
    });
    shop.gateway.ok(
        &key,
        &format!("PUT /v1/people/{person}"),
        json!({ "customer": CANARY }),
    );
    shop.gateway.ok(
        &key,
        &format!("PUT /v1/people/{person}/records/invoice/{CANARY}"),
        json!({ "fields": { "text": CANARY } }),
    );
    ana.run(&format!("revoke {}", grant.as_str().unwrap()));
    until("the revocation", 60, || {
        shop.gateway.lent_values(&key, &person) == json!({})
    });

    let words = shop.phrase.split(' ').take(3).collect::<Vec<_>>().join(" ");
    let secret = fs::read_to_string(&company.secret_file).unwrap();
    let texts = [CANARY, PASSWORD, &key, &secret, &words, &person];
    let mut secrets = Vec::from(texts.map(|text| (text.to_owned(), text.as_bytes().to_vec())));
    for vault in [first_vault, vault(&postgres, "shop", &company)] {
        let keys = (0..=u8::MAX)
            .map(|bucket| vault.bucket(bucket).key())
            .chain([vault.index_key()]);
        secrets.extend(keys.map(|key| ("a key of the vault".to_owned(), key.expose().to_vec())));
    }
    let finder = Finder::of(&secrets);
    let mut found = Vec::new();
    for member in [&mut spare, &mut shop] {
        for part in ["cmdline", "environ"] {
            found.extend(finder.in_bytes(
                part,
                &fs::read(format!("/proc/{}/{part}", member.process_id())).unwrap(),
            ));
        }

        let shown = ["status", "doctor", "status --json", "doctor --json"]
            .map(|line| member.run_text(line).to_string());
        assert!(!shown.concat().contains(PASSWORD), "{shown:?}");

        let (exit, said) = member.stop();
        assert!(exit == 0 && !said.is_empty(), "{exit}: {said}");
        found.extend(
            [
                finder.in_bytes("a node's log", said.as_bytes()),
                finder.in_files(&member.home),
            ]
            .concat(),
        );
    }
    // Only the homes hold the company's own name. As a control, a word is planted in a table, the
    // WAL and the log.
    secrets.extend(
        ["Ownname", "planted-control"].map(|text| (text.to_owned(), text.as_bytes().to_vec())),
    );
    postgres.sql("\\c shop\nCREATE TABLE control AS SELECT 'planted-control'::bytea; CHECKPOINT");
    let (control, in_database): (Vec<_>, Vec<_>) = Finder::of(&secrets)
        .in_files(postgres.directory())
        .into_iter()
        .partition(|found| found.starts_with("planted"));
    assert_eq!([found, in_database].concat(), [""; 0]);
    assert!(
        ["/pg_wal/", "/base/", "/log"]
            .iter()
            .all(|place| control.concat().contains(place)),
        "{control:?}"
    );
    assert!(
        fs::read_to_string(postgres.directory().join("log"))
            .unwrap()
            .contains("parameters: $1")
    );

    // Nor does a refusal quote the password, wherever in the URL the mistake is.
    let good = fs::read_to_string(&company.url_file).unwrap();
    for (from, to) in [
        ("@", "x@"),
        ("@", "@@/"),
        ("@127.0.0.1:", "@127.0.0.1:x"),
        ("/shop", "/none"),
        ("ql:", "q:"),
    ] {
        let at = good.rfind(from).unwrap();
        fs::write(
            &company.url_file,
            [&good[..at], to, &good[at + from.len()..]].concat(),
        )
        .unwrap();
        let join = world
            .uninitialised_node("other")
            .run_text(&format!("admin store join {} --shard 0", company.files()));

        for refused in [join, shop.run_text("run"), shop.run_text("doctor")] {
            let said = refused.to_string();
            assert!(
                (refused.exit != 0 || said.contains("not ok: PostgreSQL"))
                    && !said.contains(PASSWORD),
                "{said}"
            );
        }
    }
}

#[test]
fn what_was_taken_back_opens_with_no_present_vault_but_with_an_old_dump_and_the_secret() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let company = Company::at(&world, &postgres.url());
    let shop = company.start_first_shard("shop");
    let ana = world.person("Ana");
    let person = shop.pair_with(&ana);
    let key = shop.create_key("desk --scope read:care");
    ana.run("set contact/me/city=CANARY-revoked contact/me/name=CANARY-kept");
    let grant = ana.run("lend shop contact/me/city --purpose care --yes")["grant"]
        .as_str()
        .unwrap()
        .to_owned();
    ana.run("lend shop contact/me/name --purpose care --yes");
    until("the values", 60, || {
        shop.gateway
            .lent_values(&key, &person)
            .as_object()
            .unwrap()
            .len()
            == 2
    });
    let dump = Outcome::from_command(&mut postgres.client("pg_dump"), b"")
        .expect_success()
        .stdout_text();
    postgres.sql(&format!("CREATE DATABASE old;\n\\c old\n{dump}"));

    ana.run(&format!("revoke {grant}"));
    until("the purge", 60, || {
        ana.run(&format!("loans show {grant}"))["purge"] == "confirmed"
    });
    let present = eventually("the reseal", 60, || {
        Some(rows(&postgres, "postgres")).filter(|rows| {
            rows.iter()
                .all(|(key, _)| Table::from_key(key) != Some(Table::Jobs))
        })
    });
    // Pages that are not yet used again hold the old rows too.
    let all_rows = [present, rows(&postgres, "old")].concat();
    let opened_with = |database: &str| {
        let rows = all_rows.iter().cloned().collect();
        let vaults = vec![vault(&postgres, database, &company)];
        let spoils = decrypt_all(
            &StolenData {
                rows,
                vaults,
                ..StolenData::default()
            },
            Search::Everything,
        );
        ["CANARY-kept", "CANARY-revoked"].map(|text| spoils.knows(text))
    };
    assert_eq!(opened_with("postgres"), [true, false]);
    assert_eq!(
        opened_with("old"),
        [true, true],
        "SECURITY.md names this weakness"
    );
}
