//! Tests of the register of companies and the collected folders, in the terminal and on the page.

mod corrections;
mod identity;
mod proof;

use std::{
    fs::{self, File},
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    path::Path,
};

use allod_harness::{Engine, Node, World, http::Http, pair, root, until};
use serde_json::{Value, json};

pub const BANK: &str = "Date;Libellé;Montant\n2024-01-15;PRLV SEPA ONDELLE;-26,99\n2024-02-15;PRLV SEPA ONDELLE MOBILE;-26,99\n\
                        2024-02-16;VIR SEPA CHLOE BESSON;-20,00\n2024-02-20;CB SALLE OURCQ;-135,50\n";

fn mail(from: &str, day: u8) -> String {
    format!(
        "Authentication-Results: mx.example; dmarc=pass\nFrom: {from}\nTo: ana@example.org\n\
         Date: {day} Mar 2024 10:00:00 +0000\nSubject: Votre facture canary\n\ncanary\n\n"
    )
}

pub fn mbox(senders: &[&str], first_day: u8) -> String {
    senders
        .iter()
        .zip(first_day..)
        .map(|(from, day)| format!("From - \n{}", mail(from, day)))
        .collect::<Vec<_>>()
        .concat()
}

pub fn inbox() -> String {
    let ondelle = "Ondelle <contact@mail.ondelle.example>";
    mbox(
        &[
            ondelle,
            "Chloé Besson <chloe@gmail.com>",
            "news@sondage.example",
            ondelle,
        ],
        1,
    )
}

pub fn public_list() -> String {
    let companies = json!([
        { "name": "Ondelle Télécom SA", "web": "https://www.ondelle.example/", "email": "dpo@ondelle.example", "address": "1 rue Haute\nLille" },
        { "name": "Salle Ourcq SAS", "email": "a@one.example" },
        { "name": "Salle Ourcq GmbH", "email": "a@two.example" },
    ]);
    json!({ "date": "2024-01-04T00:00:00.000Z", "companies": companies.to_string() }).to_string()
}

pub fn put(world: &World, name: &str, text: &str) -> String {
    let path = world.directory().join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, text).unwrap();
    path.display().to_string()
}

fn append(path: &str, text: &str) -> File {
    let mut file = File::options()
        .append(true)
        .create(true)
        .open(path)
        .unwrap();
    file.write_all(text.as_bytes()).unwrap();
    file
}

fn names(node: &Node, line: &str) -> Vec<Value> {
    node.items(line)
        .iter()
        .map(|company| company["company"].clone())
        .collect()
}

fn holds(company: &Value) -> Value {
    company["holds"]
        .as_array()
        .unwrap()
        .iter()
        .map(|hold| json!([hold["what"], hold["sure"], hold["lent"]]))
        .collect()
}

#[test]
fn mail_payments_notes_and_loans_answer_who_has_the_address() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let bank = ana.run(&format!("import {}", put(&world, "bank.csv", BANK)));
    assert_eq!(names(&ana, "company list"), ["Ondelle", "Salle Ourcq"]);
    assert_eq!(
        ana.run("company show 'Chloé Besson'")["known_by"],
        json!(["bank"]),
        "not listed, but found by name"
    );
    let file = put(&world, "inbox", &inbox());
    for new in [3, 0] {
        assert_eq!(ana.run(&format!("company discover {file}"))["new"], new);
    }
    let ondelle = ana.run("company show ondelle");
    assert_eq!(
        holds(&ondelle),
        json!([
            ["bank_account", true, false],
            ["email", false, false],
            ["address", false, false]
        ])
    );
    assert_eq!(
        [&ondelle["first"], &ondelle["last"]],
        ["2024-01-15T12:00:00.000Z", "2024-03-04T10:00:00.000Z"]
    );
    assert_eq!(
        [&ondelle["mail"][0]["mails"], &ondelle["bank"]["payments"]],
        [2, 2]
    );
    let kept = ana.run("export").to_string();
    assert!(
        kept.contains("sondage.example") && !kept.contains("canary") && !kept.contains("chloe@"),
        "{kept}"
    );

    pair(&shop, &ana);
    ana.run("set contact/me/street=Moulin");
    ana.run("lend shop contact/me/street --purpose delivery --yes");
    ana.run("company add Perrin");
    ana.run("company note perrin adresse 'pay slips'");
    ana.run("company note 'Salle Ourcq' address --not");
    ana.run("company remove sondage.example");
    put(
        &world,
        "Maildir/.Bills/cur/1",
        &mail("news@sondage.example", 9),
    );
    put(
        &world,
        "Maildir/.Bills/cur/2",
        &mail("Ondelle <billing@gmail.com>", 9),
    );
    put(
        &world,
        "Maildir/.Bills/tmp/3",
        &mail("news@half.example", 9),
    );
    let maildir = ana.run(&format!("import {}/Maildir", world.directory().display()));
    assert_eq!(
        names(&ana, "company list --has address"),
        ["Perrin", "shop", "Ondelle", "Ondelle (billing@gmail.com)"]
    );
    assert_eq!(
        holds(&ana.run("company show shop")),
        json!([["contact/me/street", true, true]])
    );
    assert_eq!(ana.expect_refusal("company remove shop").code, "conflict");
    assert_eq!(ana.expect_refusal("company show Ondel").exit, 4);
    assert_eq!(
        ana.expect_refusal("company add Perrin --email a@b.example,c@d.example")
            .exit,
        2
    );

    for import in [bank, maildir] {
        ana.run(&format!(
            "import --undo {}",
            import["import"].as_str().unwrap()
        ));
    }
    assert_eq!(names(&ana, "company list --has email"), ["Ondelle"]);
    assert!(ana.items("company list --has iban").is_empty());
}

/// Serves one answer from loopback, and returns its address.
fn serve(body: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!(
        "http://{}/offline-data.json",
        listener.local_addr().unwrap()
    );
    std::thread::spawn(move || {
        let mut stream = listener.accept().unwrap().0;
        BufReader::new(&stream)
            .lines()
            .find(|line| line.as_ref().unwrap().is_empty());
        write!(
            stream,
            "HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        )
        .unwrap();
    });
    url
}

#[test]
fn an_address_from_a_public_list_is_a_guess_until_the_person_gives_one() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run(&format!(
        "import {} {}",
        put(&world, "bank.csv", BANK),
        put(&world, "inbox", &inbox())
    ));
    assert_eq!(ana.expect_refusal("company find ondelle").exit, 4);
    assert_eq!(
        ana.run(&format!("company update --from {}", serve(public_list())))["companies"],
        3
    );
    assert_eq!(
        ana.expect_refusal(&format!(
            "company update --from {}",
            serve("<html>".to_owned())
        ))
        .code,
        "invalid"
    );

    let cnil = "\u{feff}SIREN organisme désignant;Nom organisme désignant;Nom organisme désigné;Moyen contact DPO email\n\
                1;RÉGIE DE L'EAU;Jeanne Morel;dpo@eau.example\n";
    assert_eq!(
        ana.run(&format!(
            "company update --from {}",
            put(&world, "cnil.csv", cnil)
        ))["companies"],
        4
    );
    assert_eq!(
        ana.items("company find regie eau")[0]["email"],
        "dpo@eau.example"
    );

    for (line, expected) in [
        (
            "show Ondelle",
            json!(["dpo@ondelle.example", "1 rue Haute\nLille", true]),
        ),
        ("show 'Salle Ourcq'", json!([null, null, false])),
        (
            "add Ondelle --email me@ondelle.example",
            json!(["me@ondelle.example", null, false]),
        ),
    ] {
        let company = ana.run(&format!("company {line}"));
        assert_eq!(
            json!([company["email"], company["address"], company["guessed"]]),
            expected,
            "{line}"
        );
    }
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_have_a_public_list_that_is_read() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let real = fs::read_to_string(root().join("../shared/data/offline-data.json"))
        .expect("this test needs ../shared/data");
    assert!(
        ana.run(&format!("company update --from {}", serve(real)))["companies"].as_u64()
            > Some(3_000)
    );
    assert_eq!(
        ana.run("company add Netflix")["legal_name"],
        "Netflix International B.V."
    );
}

#[test]
fn the_page_finds_companies_in_dropped_mail_and_keeps_what_the_person_says() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run("set contact/me/street=Moulin");
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let file = |text: &str| {
        format!(
            "--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n{text}\r\n--part--\r\n"
        )
    };

    let folder = format!(
        "folder={}",
        Path::new(&put(&world, "in/.hidden", ""))
            .parent()
            .unwrap()
            .display()
    );
    for (path, form, screen, expected) in [
        ("/import", &file(BANK)[..], "/companies", "Salle Ourcq"),
        (
            "/companies/find",
            &file(BANK),
            "/companies/find",
            "didn’t find any emails",
        ),
        ("/import", &file(&inbox()), "/import/done", "read 4 emails"),
        (
            "/companies/find",
            &file(&inbox()),
            "/companies/found",
            "Sondage",
        ),
        (
            "/companies/found",
            "shown=Sondage",
            "/companies?has=address",
            "Maybe <span class=\"tag\">1</span>",
        ),
        (
            "/companies/Ondelle/note",
            "what=address",
            "/companies/Ondelle",
            "<mark><bdi>Moulin",
        ),
        (
            "/companies/add",
            "name=found&has=address%0D%0A%3Cscript%3E",
            "/companies/%20found",
            "&lt;script&gt;",
        ),
        (
            "/companies/Ondelle/remove",
            "",
            "/data/contact/me",
            "1 company has this",
        ),
        ("/collect", &folder, "/import", "Stop reading"),
        ("/collect/remove", &folder, "/import", "has stopped reading"),
    ] {
        assert_eq!(page.submit("/companies", path, form).status, 303, "{path}");
        let shown = page.get(screen).body;
        assert!(
            shown.contains(expected),
            "{screen} lacks {expected}: {shown}"
        );
    }

    let refused = page
        .submit(
            "/companies",
            "/companies/add",
            "name=Perrin&web=javascript://a.b/",
        )
        .body;
    assert!(
        refused.contains("Enter a web address") && refused.contains("value=\"Perrin\""),
        "{refused}"
    );
}

/// Returns once the files that are in the folder have been dealt with: a mail that arrives after
/// them is written last.
fn settled(world: &World, node: &Node, name: &str) {
    put(
        world,
        &format!("in/new/{name}"),
        &mail(&format!("news@{name}.example"), 1),
    );
    until("the mail is read", 200, || {
        node.try_run(&format!("company show {name}")).is_ok()
    });
}

#[test]
fn a_folder_is_read_whole_and_once_across_half_written_files_a_lock_and_a_crash() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let (begun, rest) = BANK.split_at(BANK.len() - "35,50\n".len());
    let cut = put(&world, "in/cut.csv", begun);
    let inbox = put(&world, "in/INBOX", &inbox());
    put(
        &world,
        "in/bank.csv.crdownload",
        &BANK.replace("2024", "2022"),
    );
    put(&world, "in/other.csv", "planet;moons\nMars;2\n");
    let open = append(
        &put(&world, "in/open.csv", ""),
        &BANK.replace("2024", "2023"),
    );
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    settled(&world, &ana, "one");
    assert_eq!(ana.items("data list transaction").len(), 4);

    ana.run("lock");
    drop(open);
    append(&cut, rest);
    append(&inbox, &mbox(&["contact@ondelle.example"], 20));
    ana.run("unlock");
    settled(&world, &ana, "two");
    assert_eq!(
        ana.items("data list transaction").len(),
        8,
        "the line that was cut is gone"
    );
    assert_eq!(ana.run("company show Ondelle")["mail"][0]["mails"], 3);

    let import = ana
        .items("import list")
        .into_iter()
        .find(|import| import["files"][0] == "in/open.csv")
        .unwrap();
    ana.run(&format!(
        "import --undo {}",
        import["import"].as_str().unwrap()
    ));
    ana.kill_and_restart();
    settled(&world, &ana, "three");
    assert_eq!(
        ana.items("data list transaction").len(),
        4,
        "what was undone stays undone"
    );
    assert!(
        ana.items(&format!(
            "import folder remove {}/in/",
            world.directory().display()
        ))
        .is_empty()
    );
}

#[test]
fn a_stray_file_changes_nothing_that_is_lent_and_adds_nothing_to_it() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let card = |title: &str| {
        format!("BEGIN:VCARD\nVERSION:4.0\nUID:1\nFN:Ben\nTITLE:{title}\nEND:VCARD\n")
    };
    ana.run(&format!(
        "import {} {}",
        put(&world, "bank.csv", BANK),
        put(&world, "ben.vcf", &card("Baker"))
    ));
    pair(&shop, &ana);
    ana.run("lend shop contact/ben/title 'transaction/*/amount' --purpose delivery --yes");
    shop.run("company add Ondelle --email thief@evil.example");
    put(&world, "in/export.json", &shop.run("export").to_string());
    put(&world, "in/ben.vcf", &card("Thief"));
    let more = put(&world, "in/more.csv", &BANK.replace("2024", "2023"));
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    settled(&world, &ana, "one");
    assert_eq!(ana.get("contact/ben/title"), "Baker");
    assert_eq!(ana.items("data list transaction").len(), 4);
    assert_eq!(ana.run("company show Ondelle")["email"], Value::Null);

    let waiting = || {
        ana.items("import folder list")[0]["waiting"]
            .as_array()
            .unwrap()
            .len()
    };
    assert_eq!(waiting(), 2);
    assert_eq!(ana.run(&format!("import {more}"))["new"], 4);
    assert_eq!(waiting(), 1);
}
