//! Tests of hostile files, and of the node when the child process that reads them fails.

use std::fs;

use allod_harness::{Engine, Node, World, eventually, http::Http, until};
use serde_json::Value;

use crate::household::register::{BANK, put};

/// A statement whose account is repeated in each payment, padded with `filler` meaningless
/// elements.
fn statement(account: &str, payments: usize, filler: usize) -> String {
    let payment = |number| format!("<STMTTRN><DTPOSTED>20240115<TRNAMT>-{number}.5</STMTTRN>\n");
    let payments: String = (0..payments).map(payment).collect();
    format!(
        "OFXHEADER:100\n\n<OFX><CURDEF>EUR<ACCTID>{account}\n{payments}{}</OFX>",
        "<A>".repeat(filler)
    )
}

/// Two payments that take long enough to read for a test to find their reader.
fn slow_statement() -> String {
    statement("77", 2, 2_000_000)
}

/// Cards of 110 KB, each of which becomes 40 MB: a person is recognised by the name together with
/// each address.
pub fn swelling_cards(count: usize) -> String {
    let addresses: String = (0..400)
        .map(|number| format!("EMAIL:{number}@a.example\n"))
        .collect();
    let card = |number| {
        format!(
            "BEGIN:VCARD\nFN:{number}{}\n{addresses}END:VCARD\n",
            "n".repeat(100_000)
        )
    };
    (0..count).map(card).collect()
}

/// A node with 1 GiB of memory that collects the folder `in`. It also inherits a descriptor, which
/// no reader may have.
fn collecting(world: &World) -> Node {
    let mut ana = world.home("ana", "person");
    ana.inside = [
        "sh",
        "-c",
        "ulimit -v 1048576; exec \"$0\" \"$@\" 9</dev/zero",
    ]
    .map(str::to_owned)
    .into();
    ana.start();
    put(world, "in/.hidden", "");
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    ana
}

/// The files that wait, by name and reason.
fn waiting(node: &Node) -> Vec<String> {
    let line = |one: &Value| {
        format!(
            "{} {}",
            one["file"].as_str().unwrap().rsplit('/').next().unwrap(),
            one["why"].as_str().unwrap()
        )
    };
    let mut all: Vec<_> = node.items("import folder list")[0]["waiting"]
        .as_array()
        .unwrap()
        .iter()
        .map(line)
        .collect();
    all.sort();
    all
}

fn payments(node: &Node) -> u64 {
    node.items("data query 'SELECT count(*) AS n FROM transaction'")[0]["n"]
        .as_u64()
        .unwrap()
}

/// Returns once the folder was looked through again: a file whose name comes last has been read.
fn settle(world: &World, node: &Node, year: &str) {
    let before = node.items("import folder list")[0]["records"]
        .as_u64()
        .unwrap();
    put(
        world,
        &format!("in/z{year}.csv"),
        &BANK.replace("2024", year),
    );
    until("the last file is read", 300, || {
        node.items("import folder list")[0]["records"].as_u64() >= Some(before + 4)
    });
}

fn status(process: i32, name: &str) -> Option<String> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    Some(
        status
            .lines()
            .find_map(|line| line.strip_prefix(name))?
            .trim()
            .to_owned(),
    )
}

/// Stops the node's reader of records, as soon as it has confined itself.
fn stopped_reader(node: &Node) -> i32 {
    let is_reader = |process: &i32| {
        status(*process, "PPid:") == Some(node.process_id().to_string())
            && status(*process, "Name:").as_deref() == Some("allod-reader")
            && status(*process, "NoNewPrivs:").as_deref() == Some("1")
            && fs::read(format!("/proc/{process}/cmdline"))
                .is_ok_and(|line| line.ends_with(b"records\0"))
    };
    let all = || {
        fs::read_dir("/proc")
            .unwrap()
            .flatten()
            .filter_map(|entry| entry.file_name().to_str()?.parse().ok())
    };
    let reader = eventually("a reader runs", 120, || all().find(is_reader));
    signal(reader, libc::SIGSTOP);
    reader
}

#[allow(
    unsafe_code,
    reason = "starting the program `kill` would give the reader time to finish"
)]
fn signal(process: i32, signal: i32) {
    // SAFETY: it takes two numbers.
    assert_eq!(unsafe { libc::kill(process, signal) }, 0);
}

#[test]
fn small_files_that_become_gigabytes_stop_no_node_and_are_not_read_again() {
    let world = World::new(Engine::Sled);
    let mut ana = collecting(&world);
    put(
        &world,
        "in/account.ofx",
        &statement(&"A".repeat(200_000), 10_000, 0),
    );
    put(&world, "in/few.vcf", &swelling_cards(3));
    let many = put(&world, "in/many.vcf", &swelling_cards(30));
    until("both are given up", 600, || {
        waiting(&ana) == ["few.vcf output", "many.vcf memory"]
    });
    until("the payments are counted", 600, || {
        ana.items("import folder list")[0]["records"] == 10_000
    });
    let account = ana.items("data query 'SELECT DISTINCT account FROM transaction'");
    assert_eq!(account[0]["account"], format!("{}…", "A".repeat(253)));
    assert!(ana.items("data list contact").is_empty());

    // Had it been read again, it would now come in.
    ana.kill();
    let (time, size) = fs::metadata(&many)
        .map(|about| (about.modified().unwrap(), about.len()))
        .unwrap();
    let card = "BEGIN:VCARD\nFN:Ben\nEND:VCARD\n";
    fs::write(
        &many,
        card.to_owned() + &"\n".repeat(size as usize - card.len()),
    )
    .unwrap();
    fs::File::options()
        .write(true)
        .open(&many)
        .unwrap()
        .set_modified(time)
        .unwrap();
    ana.start();
    settle(&world, &ana, "2020");
    assert_eq!(waiting(&ana), ["few.vcf output", "many.vcf memory"]);
    let said = ana.run_text("import folder list").stdout_text();
    assert!(
        said.contains("many.vcf because it needed too much memory")
            && said.contains("import folder retry"),
        "{said}"
    );

    ana.run(&format!("import folder retry {many}"));
    until("it comes in", 300, || {
        ana.items("data list contact").len() == 1
    });
    assert_eq!(waiting(&ana), ["few.vcf output"]);
    assert_eq!(
        ana.expect_refusal(&format!("import folder retry {many}"))
            .code,
        "not_found"
    );
}

#[test]
fn the_files_of_a_collected_archive_share_one_budget() {
    const PACK: &str = "import sys, zipfile
with zipfile.ZipFile(sys.argv[1], 'w', zipfile.ZIP_DEFLATED) as all:
    for day in range(10, 28):
        rows = ''.join(f'2024-01-{day};x;-{row % 7 + 1},50\\n' for row in range(1_500))
        all.writestr(f'{day}.csv', 'Date;Label;Amount\\n' + rows)";
    allod_harness::require_tools(&["python3"]);
    let world = World::new(Engine::Sled);
    let ana = collecting(&world);
    let packed = world.directory().join("packed");
    assert!(
        std::process::Command::new("python3")
            .args(["-c", PACK])
            .arg(&packed)
            .status()
            .unwrap()
            .success()
    );

    fs::rename(packed, world.directory().join("in/all.zip")).unwrap();
    until("it is given up", 600, || {
        waiting(&ana).iter().any(|file| file.ends_with("output"))
    });
    let records = ana.items("import folder list")[0]["records"]
        .as_u64()
        .unwrap();
    assert!(
        (1_500..9_000).contains(&records),
        "{records} of 27,000 came in"
    );
}

#[test]
fn a_file_that_is_given_up_is_named_on_each_way_in() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let cards = swelling_cards(3);
    let file = put(&world, "swell.vcf", &cards);
    for (lang, expected) in [
        ("en", "Allod stopped reading swell.vcf because it would"),
        ("fr", "à lire swell.vcf"),
    ] {
        let refused = ana.run_text(&format!("import {file} --lang {lang}"));
        assert!(
            refused.exit == 1 && refused.stderr.contains(expected),
            "{refused}"
        );
    }
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let head = "--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"swell.vcf\"";
    page.submit(
        "/import",
        "/import",
        &format!("{head}\r\n\r\n{cards}\r\n--part--\r\n"),
    );
    assert!(
        page.get("/import/done")
            .body
            .contains("Allod stopped reading swell.vcf")
    );

    ana.run("set contact/me/name=Ana");
    ana.run("company add Perrin --email privacy@perrin.example");
    ana.run(&format!("letter write Perrin port --to {file}.txt --yes"));
    ana.run("letter sent r-");
    assert_eq!(
        ana.run(&format!("letter answer r- done --file {file} --yes"))["records"],
        0
    );
    assert!(
        ana.run_text("letter show r-")
            .stdout_text()
            .contains("Allod stopped reading swell.vcf")
    );
    assert_eq!(ana.items("data list contact").len(), 1);
}

#[test]
fn a_killed_reader_leaves_nothing_and_the_page_has_its_file_tried_again() {
    let world = World::new(Engine::Sled);
    let ana = collecting(&world);
    let file = put(&world, "in/slow.ofx", &slow_statement());
    let reader = stopped_reader(&ana);
    // Only root may look into a process that dumps no core.
    if let Ok(descriptors) = fs::read_dir(format!("/proc/{reader}/fd")) {
        let open: Vec<_> = descriptors
            .flatten()
            .flat_map(|entry| fs::read_link(entry.path()))
            .collect();
        assert!(
            open.len() <= 4 && open.iter().all(|path| !path.ends_with("zero")),
            "{open:?}"
        );
    }
    assert!(
        fs::read(format!("/proc/{reader}/environ"))
            .unwrap_or_default()
            .is_empty()
    );
    assert!(
        waiting(&ana).is_empty(),
        "a file that is being read does not wait"
    );
    signal(reader, libc::SIGKILL);
    until("it waits", 120, || waiting(&ana) == ["slow.ofx crashed"]);
    assert_eq!(payments(&ana), 0);

    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    until("Today names it", 120, || {
        page.get("/").body.contains("because the reader crashed")
    });
    assert!(page.get("/import").body.contains("Try again"));
    assert_eq!(
        page.submit("/import", "/collect/retry", &format!("file={file}"))
            .status,
        303
    );
    until("it comes in", 300, || {
        ana.items("data list transaction").len() == 2
    });
    assert!(waiting(&ana).is_empty());
}

#[test]
fn a_reader_that_hangs_is_ended_and_the_next_file_is_read() {
    let world = World::new(Engine::Sled);
    let ana = collecting(&world);
    put(&world, "in/slow.ofx", &slow_statement());
    let reader = stopped_reader(&ana);
    settle(&world, &ana, "2020");
    assert_eq!(waiting(&ana), ["slow.ofx time"]);
    assert_eq!((status(reader, "State:"), payments(&ana)), (None, 4));
}

#[test]
fn a_reader_dies_with_its_node_and_the_file_then_waits_for_the_person() {
    let world = World::new(Engine::Sled);
    let mut ana = collecting(&world);
    put(&world, "in/slow.ofx", &slow_statement());
    let reader = stopped_reader(&ana);
    ana.kill();
    until("the reader is gone", 120, || {
        status(reader, "State:").is_none_or(|state| state.starts_with('Z'))
    });
    ana.start();
    settle(&world, &ana, "2020");
    assert_eq!(
        (waiting(&ana), payments(&ana)),
        (vec!["slow.ofx interrupted".to_owned()], 4)
    );
}

#[test]
fn files_are_read_after_an_update_replaced_the_program() {
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let program = world.directory().join("allod");
    let copied = format!("cp \"$0\" {0}; exec {0} \"$@\"", program.display());
    ana.inside = vec!["sh".to_owned(), "-c".to_owned(), copied];
    ana.start();
    fs::rename(put(&world, "newer", "#!/bin/false\n"), program).unwrap();
    assert_eq!(
        ana.run(&format!("import {}", put(&world, "bank.csv", BANK)))["new"],
        4
    );
}
