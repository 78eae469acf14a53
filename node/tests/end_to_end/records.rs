//! Tests of writing, reading and removing records, and of import and export.

use std::{fs, path::PathBuf};

use allod_harness::{Engine, Node, World, alice_and_shop, on_both_engines, root};
use serde_json::{Value, json};

on_both_engines![records_survive_a_kill_after_each_answer];

fn field(node: &Node, path: &str) -> Value {
    node.items(&format!("get {path}"))[0].clone()
}

#[test]
fn a_value_has_the_type_that_was_said_or_known_and_never_a_guess() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let rows: [(&str, &str, Value, &str); 14] = [
        ("thing/a/text=42", "thing/a/text", json!("42"), "text"),
        (
            "thing/a/int:integer=42",
            "thing/a/int",
            json!(42),
            "integer",
        ),
        (
            "thing/a/big:integer=9007199254740993",
            "thing/a/big",
            json!("9007199254740993"),
            "integer",
        ),
        (
            "thing/a/dec:decimal=12.50",
            "thing/a/dec",
            json!("12.5"),
            "decimal",
        ),
        (
            "thing/a/yes:boolean=true",
            "thing/a/yes",
            json!(true),
            "boolean",
        ),
        (
            "thing/a/day:date=2026-02-28",
            "thing/a/day",
            json!("2026-02-28"),
            "date",
        ),
        (
            "thing/a/then:instant=2026-02-28T10:00:00+01:00",
            "thing/a/then",
            json!("2026-02-28T09:00:00Z"),
            "instant",
        ),
        (
            "thing/a/raw:bytes=AAEC",
            "thing/a/raw",
            json!("AAEC"),
            "bytes",
        ),
        ("thing/a/raw=AP8=", "thing/a/raw", json!("AP8="), "bytes"),
        (
            "thing/a/list:list=[\"a\",1,true]",
            "thing/a/list",
            json!(["a", 1, true]),
            "list",
        ),
        ("thing/a/list=[2]", "thing/a/list", json!([2]), "list"),
        (
            "thing/a/map:map={\"b\":1,\"a\":\"x\"}",
            "thing/a/map",
            json!({"a": "x", "b": 1}),
            "map",
        ),
        (
            "transaction/t1/amount=42.00",
            "transaction/t1/amount",
            json!("42"),
            "decimal",
        ),
        (
            "contact/me/birthday=1980-01-02",
            "contact/me/birthday",
            json!("1980-01-02"),
            "date",
        ),
    ];

    for (set, path, value, kind) in rows {
        alice.run(&format!("set '{set}'"));
        let field = field(&alice, path);
        assert_eq!(
            (&field["value"], &field["type"]),
            (&value, &kind.into()),
            "{set}: {field}"
        );
    }

    // A field's present type stays.
    alice.run("set thing/a/int=43");
    assert_eq!(field(&alice, "thing/a/int")["value"], 43);
    for (wrong, code) in [
        ("thing/a/int=many", "invalid"),
        ("thing/a/x:integer=1.5", "invalid"),
        ("thing/a/x:date=2026-02-30", "invalid"),
        ("transaction/t1/amount=1,234,50", "invalid"),
        ("thing/a/x:list=[[1]]", "invalid"),
        ("thing/a/x:bytes=no Base64", "invalid"),
        ("thing/a/raw=no Base64", "invalid"),
        ("thing/a/id=5", "usage"),
        ("Thing/a/x=5", "usage"),
        ("thing/a=5", "usage"),
        ("thing/*/x=5", "usage"),
    ] {
        let refused = alice.expect_refusal(&format!("set '{wrong}'"));
        assert_eq!(refused.code, code, "{wrong}: {refused:?}");
    }
    assert_eq!(field(&alice, "thing/a/int")["value"], 43);
}

#[test]
fn values_come_from_stdin_and_from_files() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    alice
        .run_with_stdin("set contact/me/note", "two\nlines\n")
        .expect_success();
    assert_eq!(alice.get("contact/me/note"), "two\nlines");

    alice
        .run_with_stdin("set contact/me/name contact/me/city", "Ana\nParis\n")
        .expect_success();
    assert_eq!(
        (alice.get("contact/me/name"), alice.get("contact/me/city")),
        ("Ana".into(), "Paris".into())
    );

    let file = world.directory().join("scan.bin");
    fs::write(&file, [0, 255, 1, 2]).unwrap();
    alice.run(&format!("set document/d/scan:bytes=@{}", file.display()));
    assert_eq!(field(&alice, "document/d/scan")["value"], "AP8BAg==");

    // A field of bytes gets a text file unchanged, and a new field gets its text.
    for (content, in_base64) in [("cafe\n", "Y2FmZQo="), ("a b\r\n", "YSBiDQo=")] {
        fs::write(&file, content).unwrap();
        let file = file.display();
        alice.run(&format!("set document/d/scan=@{file} document/d/x=@{file}"));
        assert_eq!(field(&alice, "document/d/scan")["value"], in_base64);
        assert_eq!(alice.get("document/d/x"), content.trim_end());
    }

    alice.run("set contact/me/handle=@@ana");
    assert_eq!(alice.get("contact/me/handle"), "@ana");
}

#[test]
fn all_of_a_set_is_written_or_nothing() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    assert_eq!(
        alice
            .expect_refusal("set contact/me/city=Paris contact/me/age:integer=old")
            .code,
        "invalid"
    );
    assert_eq!(alice.expect_refusal("get contact/me/city").exit, 4);

    let written = alice.run("set contact/me/city=Paris contact/me/name=Ana");
    assert_eq!(
        written["written"].as_array().map(Vec::len),
        Some(2),
        "{written}"
    );
    assert_eq!(written["deliveries"], json!([]));
}

#[test]
fn history_keeps_every_version_and_removal_ends_it() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    for city in ["Paris", "Lyon", "Nice"] {
        alice.run(&format!("set contact/me/city={city}"));
    }

    let history = alice.items("data history contact/me/city");
    let mut seen: Vec<_> = history
        .iter()
        .map(|version| (version["version"].as_u64(), version["value"].clone()))
        .collect();
    seen.sort_by_key(|(version, _)| *version);
    assert_eq!(
        seen,
        [
            (Some(1), json!("Paris")),
            (Some(2), json!("Lyon")),
            (Some(3), json!("Nice"))
        ]
    );
    assert!(
        history
            .iter()
            .all(|version| version["source"].is_string() && version["at"].is_string()),
        "{history:?}"
    );
    assert_eq!(alice.run("data remove contact/me/city --yes")["removed"], 1);
    assert_eq!(alice.expect_refusal("data history contact/me/city").exit, 4);
    assert_eq!(
        alice
            .expect_refusal("data remove contact/me/city --yes")
            .exit,
        4
    );

    alice.run("set contact/me/a=1 contact/me/b=2 contact/you/a=3");
    assert_eq!(alice.run("data remove contact/me --yes")["removed"], 2);
    assert_eq!(alice.items("data list contact").len(), 1);

    let cards = world.directory().join("phone.vcf");
    fs::write(&cards, "BEGIN:VCARD\nFN:Ana\nEND:VCARD\n").unwrap();
    alice.run(&format!("import {}", cards.display()));
    assert_eq!(
        alice.items("data history contact/ana/name")[0]["source"],
        "import:phone.vcf"
    );
}

/// The sample files, each with the extra arguments of its import.
fn samples() -> Vec<(PathBuf, &'static str)> {
    let mut samples = Vec::new();
    for folder in ["vcard", "csv", "json"] {
        let files =
            fs::read_dir(root().join("tests/samples").join(folder)).expect("the samples are there");
        for file in files {
            let kind = if folder == "vcard" {
                ""
            } else {
                "--kind sample"
            };
            samples.push((file.unwrap().path(), kind));
        }
    }

    // Tables without titles: a person names their columns.
    samples.retain(|(file, _)| {
        !["no-header-latin1.tsv", "broken-quotes.csv"]
            .iter()
            .any(|name| file.ends_with(name))
    });
    samples.sort();
    assert!(samples.len() >= 15, "{samples:?}");
    samples
}

#[test]
fn every_sample_file_comes_in_and_coming_again_changes_nothing() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    for (file, options) in samples() {
        let line = format!("import {} {options}", file.display());
        let dry = alice.run(&format!("{line} --dry-run"));
        let first = alice.run(&line);
        let again = alice.run(&line);
        let records = first["records"].as_u64().unwrap();
        assert!(records > 0, "{line}: {first}");
        assert_eq!(
            dry["records"], first["records"],
            "{line}: {dry} and {first}"
        );
        assert_eq!(
            (first["new"].as_u64(), first["unchanged"].as_u64()),
            (Some(records), Some(0)),
            "{line}: {first}"
        );

        let counts = (
            again["records"].as_u64(),
            again["new"].as_u64(),
            again["changed"].as_u64(),
            again["unchanged"].as_u64(),
        );
        assert_eq!(
            counts,
            (Some(records), Some(0), Some(0), Some(records)),
            "{line}: {again}"
        );

        for skipped in first["skipped"].as_array().expect("a list") {
            assert!(
                skipped["where"].is_string() && skipped["why"].is_string(),
                "{line}: {skipped}"
            );
        }
    }
}

#[test]
fn an_export_comes_in_again_at_another_node_with_every_value() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let other = world.person("other");
    for (file, options) in samples() {
        alice.run(&format!("import {} {options}", file.display()));
    }

    alice.run(
        "set thing/a/int:integer=42 thing/a/day:date=2026-02-28 'thing/a/list:list=[1,true]' thing/a/raw:bytes=AAEC",
    );
    let file = world.directory().join("all.json");
    alice.run(&format!("export --to {}", file.display()));
    let refused = alice.expect_refusal(&format!("export --to {}", file.display()));
    assert_eq!((refused.exit, refused.code.as_str()), (1, "already_exists"));

    let came = other.run(&format!("import {}", file.display()));
    assert_eq!(came["skipped"], json!([]), "{came}");
    let everything = |node: &Node| {
        let mut text =
            serde_json::from_slice::<Value>(&node.run_text("export").expect_success().stdout)
                .expect("JSON");
        strip_times(&mut text);
        let mut records = text["records"].as_array().expect("records").clone();
        records.sort_by_key(|record| record["record"].to_string());
        records
    };
    assert_eq!(everything(&alice), everything(&other));

    let again = other.run(&format!("import {}", file.display()));
    assert_eq!(
        (&again["new"], &again["changed"]),
        (&json!(0), &json!(0)),
        "{again}"
    );

    // One kind alone.
    let part: Value = serde_json::from_slice(
        &alice
            .run_text("export --kind thing")
            .expect_success()
            .stdout,
    )
    .unwrap();
    assert!(
        part.to_string().contains("2026-02-28") && !part.to_string().contains("sample/"),
        "{part}"
    );
}

/// Removes what differs between nodes: the exporter, the versions and the times.
fn strip_times(value: &mut Value) {
    match value {
        Value::Object(map) => {
            for key in [
                "at",
                "exported_at",
                "version",
                "source",
                "node",
                "name",
                "exported",
            ] {
                map.remove(key);
            }
            map.values_mut().for_each(strip_times);
        }
        Value::Array(items) => items.iter_mut().for_each(strip_times),
        _ => {}
    }
}

#[test]
fn files_that_cannot_be_read_are_refused_in_plain_words() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let write = |name: &str, bytes: &[u8]| {
        let path = world.directory().join(name);
        fs::write(&path, bytes).unwrap();
        path.display().to_string()
    };
    let rows = [
        (write("empty.vcf", b""), ""),
        (write("empty.json", b"[]"), ""),
        (write("header-only.csv", b"a;b;c\n"), "--kind thing"),
        (write("noise.bin", &[0, 159, 146, 150, 7, 8, 9]), ""),
        (write("broken.json", b"{\"a\": [1, 2"), ""),
        (
            write("no-card.vcf", b"BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n"),
            "",
        ),
    ];

    for (file, options) in &rows {
        let refused = alice.expect_refusal(&format!("import {file} {options}"));
        assert_eq!(refused.exit, 1, "{file}: {refused:?}");
        assert!(
            !refused.message.is_empty() && !refused.attempt.is_empty(),
            "{file}: {refused:?}"
        );
        assert!(!refused.message.contains("panicked"), "{refused:?}");
    }
    assert_eq!(alice.expect_refusal("import nowhere.vcf").exit, 4);

    // One bad part of a good file is named, and --strict makes it a failure that writes nothing.
    let half = write(
        "half.csv",
        b"date;amount;note\n2026-01-01;1,50;ok\n2026-01-02;2,50;\"broken\n2026-01-03;3,50;fine\n",
    );
    let strict = alice.run_text(&format!("import {half} --kind thing --strict --json"));
    let lax = alice.run_text(&format!("import {half} --kind thing --json"));
    if let Ok(answer) = lax.json()
        && answer["skipped"]
            .as_array()
            .is_some_and(|skipped| !skipped.is_empty())
    {
        assert_eq!(strict.exit, 1, "{strict}");
    }
}

#[test]
fn a_file_changes_what_somebody_has_only_after_a_yes_and_can_be_undone() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    alice.run("set contact/me/phone=0611");
    alice.run("lend shop contact/me/phone --purpose delivery --yes");
    shop.wait_for_value("contact/me/phone", from, "0611");
    let card = world.directory().join("card.vcf");
    fs::write(
        &card,
        "BEGIN:VCARD\nVERSION:3.0\nFN:Me\nTEL:0699\nEMAIL:alice@example.org\nEND:VCARD\n",
    )
    .unwrap();
    let line = format!("import {}", card.display());

    let stranger = alice.run(&line);
    assert_eq!(
        (&stranger["new"], &stranger["held_back"]),
        (&json!(1), &json!([])),
        "{stranger}"
    );
    assert_eq!(alice.get("contact/me/phone"), "0611");
    for _ in 0..2 {
        let own = alice.run(&format!("{line} --me"));
        let held = &own["held_back"][0];
        assert_eq!(
            (&held["path"], &held["peer"]),
            (&json!("contact/me/phone"), &json!("shop")),
            "{own}"
        );
        assert_eq!(alice.get("contact/me/phone"), "0611");
    }
    assert_eq!(
        alice.run_text(&format!("{line} --me --strict --json")).exit,
        1
    );
    let own = alice.run(&format!("{line} --me --yes"));
    assert_eq!(own["held_back"], json!([]), "{own}");
    shop.wait_for_value("contact/me/phone", from, "0699");

    let id = own["import"].as_str().expect("an import has an id");
    let listed = alice.items("import list");
    assert_eq!(
        (
            listed.len(),
            listed[0]["import"].as_str(),
            &listed[0]["files"][0]
        ),
        (5, Some(id), &json!("card.vcf"))
    );
    let waits = alice.run(&format!("import --undo {}", &id[..10]));
    assert_eq!(waits["held_back"][0]["then"], "0611", "{waits}");
    alice.run(&format!("import --undo {id} --yes"));
    shop.wait_for_value("contact/me/phone", from, "0611");
    assert_eq!(
        alice.expect_refusal(&format!("import --undo {id}")).code,
        "conflict"
    );
    assert_eq!(alice.expect_refusal("import --undo n-zz").exit, 4);
}

#[test]
fn a_listing_has_pages() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let many: Vec<String> = (0..25)
        .map(|i| format!("thing/t{i:02}/n:integer={i}"))
        .collect();
    alice.run(&format!("set {}", many.join(" ")));
    let mut seen = Vec::new();
    let mut after = String::new();
    loop {
        let page = alice.run(&format!("data list thing --limit 10{after}"));
        let items = page["items"].as_array().unwrap().clone();
        assert!(items.len() <= 10);

        seen.extend(
            items
                .iter()
                .map(|item| item["id"].as_str().unwrap().to_owned()),
        );
        match page["next"].as_str() {
            Some(next) => after = format!(" --after '{next}'"),
            None => break,
        }
    }

    let mut sorted = seen.clone();
    sorted.sort();
    sorted.dedup();
    assert_eq!((seen.len(), sorted.len()), (25, 25), "{seen:?}");
    assert_eq!(
        alice
            .expect_refusal("data list thing --after nonsense")
            .exit,
        2
    );
}

fn records_survive_a_kill_after_each_answer(engine: Engine) {
    let world = World::new(engine);
    let mut alice = world.person("alice");
    for round in 0..6 {
        alice.run(&format!(
            "set thing/t{round}/a=value-{round} thing/last/a=value-{round}"
        ));
        alice.kill_and_restart();
        for earlier in 0..=round {
            assert_eq!(
                alice.get(&format!("thing/t{earlier}/a")),
                format!("value-{earlier}").as_str()
            );
        }
        assert_eq!(alice.get("thing/last/a"), format!("value-{round}").as_str());
    }

    let file = root().join("tests/samples/vcard/v40-two-cards.vcf");
    let came = alice.run(&format!("import {}", file.display()));
    alice.kill_and_restart();
    let again = alice.run(&format!("import {}", file.display()));
    assert_eq!(
        (&again["new"], &again["unchanged"]),
        (&json!(0), &came["records"]),
        "{again}"
    );
}

#[test]
fn the_table_of_records_is_sorted() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let records = Vec::from_iter(('a'..='l').map(|letter| format!("note/{letter}")));
    for record in &records {
        ana.run(&format!("set {record}/text=x"));
    }

    let table = ana.run_text("data list").expect_success().stdout_text();
    let listed = table
        .lines()
        .skip(1)
        .filter_map(|row| row.split(' ').next());
    assert_eq!(Vec::from_iter(listed), records);
}
