//! Tests that a real mail account is read exactly once, whatever happens to it or to the node, and
//! what stays out.

use std::{fs, os::unix::fs::PermissionsExt, path::PathBuf};

use allod_harness::{
    Engine, Node, World,
    mail::{JUNK, MailServer, SENT, TRASH},
    pair, until,
};
use serde_json::{Value, json};

const ANA: &str = "ana@post.example";
const PASS: &str = "Authentication-Results: mx.post.example; dmarc=pass\n";

/// A mail with one PDF if `file` names it. The name is the file's content too.
fn mail(top: &str, from: &str, number: usize, file: &str) -> Vec<u8> {
    let part = format!(
        "--b\nContent-Type: application/octet-stream; name=\"{file}\"\n\n%PDF-1.4 {file}\n"
    );
    format!(
        "{top}From: {from}\nTo: {ANA}\nMessage-ID: <{number}@mail.example>\nDate: 2 Mar 2024 10:00:00 +0000\n\
         Subject: Hello\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nzibeline\n{}--b--\n",
        if file.is_empty() { "" } else { &part }
    )
    .into_bytes()
}

/// Connects the mail account so that only `mail sync` and a start read it again.
fn connect(server: &MailServer, ana: &Node) {
    ana.run(
        &server
            .add_command_words(ANA)
            .join(" ")
            .replace("--every 1s", "--every 1h"),
    );
}

fn sync(ana: &Node) -> Value {
    ana.items("mail sync").remove(0)
}

fn mails_of(node: &Node, domain: &str) -> Value {
    node.get(&format!("company/{domain}/mails"))
}

/// The file of the inbox that holds this text.
fn file_with(server: &MailServer, text: &str) -> PathBuf {
    let inbox = server.ca.with_file_name("mail").join(ANA).join("Maildir");
    let files = ["new", "cur"]
        .iter()
        .flat_map(|part| fs::read_dir(inbox.join(part)).unwrap());
    let mut files = files.map(|entry| entry.unwrap().path());
    files
        .find(|file| String::from_utf8_lossy(&fs::read(file).unwrap()).contains(text))
        .unwrap()
}

/// What the sessions since this length of the log have fetched, once `count` of them have ended.
fn fetched(server: &MailServer, since: usize, count: usize) -> Vec<String> {
    let ended = || {
        server.log()[since..]
            .lines()
            .filter(|line| line.contains("hdr_count="))
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    until("the sessions are logged", 30, || ended().len() >= count);
    ended()
}

#[test]
fn no_mail_counts_twice_after_kills_new_numbers_or_a_move_and_a_refused_password_is_not_sent_again()
{
    let server = MailServer::start(&[ANA]);
    let from =
        |number: usize| ["news@shop.example", "news@bank.example", "nour@gmail.com"][number % 3];
    let mails: Vec<_> = (0..1_200)
        .map(|n| mail(PASS, from(n), n, if n == 600 { "bill.pdf" } else { "" }))
        .collect();
    server.put_many(ANA, "INBOX", &mails);
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    connect(&server, &ana);
    for read in [0, 1, 501] {
        until("it has read on", 120, || {
            ana.items("mail list")[0]["mails"].as_u64() >= Some(read)
        });
        ana.kill();
        ana.start();
    }
    let counts = |ana: &Node| {
        let all = ana.items("mail list")[0]["mails"].clone();
        let documents = ana.items("bill list").len();
        json!([
            all,
            mails_of(ana, "shop.example"),
            mails_of(ana, "bank.example"),
            documents
        ])
    };
    assert_eq!(sync(&ana)["new"]["mails"], 1_200);
    assert_eq!(counts(&ana), json!([1_200, 400, 400, 1]));

    // The new mail gets a number that the cursor has passed.
    server.put_many(ANA, "Archive", &mails[..3]);
    (0..2).for_each(|number| fs::remove_file(file_with(&server, &format!("<{number}@"))).unwrap());
    server.put(ANA, "INBOX", &mail(PASS, from(0), 1_200, ""));
    server.put(ANA, "INBOX", &mail(PASS, from(0), 1_201, ""));
    server.renumber(ANA);
    assert_eq!(
        sync(&ana)["new"],
        json!({ "mails": 2, "companies": 0, "documents": 0, "replies": 0 })
    );
    assert_eq!(counts(&ana), json!([1_202, 402, 400, 1]));
    assert!(
        server
            .mails(ANA, "INBOX")
            .iter()
            .all(|(_, flags)| flags.is_empty())
    );

    until("that session is logged", 30, || {
        server.log().contains("hdr_count=1203")
    });
    let since = server.log().len();
    assert!(
        ana.run_text("mail sync")
            .expect_success()
            .stdout_text()
            .contains("nothing new")
    );
    assert!(
        fetched(&server, since, 1)
            .iter()
            .all(|line| line.contains("hdr_count=0") && line.contains("body_count=0"))
    );

    server.change_password(ANA);
    until("the password is refused", 30, || {
        ana.try_run("mail sync")
            .is_err_and(|why| why.code == "login_refused")
    });
    let refusals = || server.log().matches("auth failed").count();
    until("the refusal is logged", 30, || refusals() == 1);
    // A start reads each mail account, and this `sync` has its turn after that.
    ana.stop();
    ana.start();
    assert_eq!(ana.items("mail list")[0]["state"], "login_refused");
    assert_eq!(ana.expect_refusal("mail sync").code, "login_refused");
    connect(&server, &ana);
    assert_eq!(sync(&ana)["new"]["mails"], 0);
    assert_eq!(refusals(), 2);
}

#[test]
fn private_forged_and_hostile_mail_leaves_nothing_blocks_nothing_and_a_borrower_waits_for_a_yes() {
    let server = MailServer::start(&[ANA]);
    let outside = format!("Received: from evil.example ([203.0.113.5]) by mx.post.example\n{PASS}");
    let nested: String = (0..90)
        .map(|n| format!("Content-Type: multipart/mixed; boundary={n}x\n\n--{n}x\n"))
        .collect();
    let inbox = [
        mail(PASS, "Nour Zibeline <nour@gmail.com>", 1, "zibeline.pdf"),
        mail(PASS, "Papa <jm42@zibeline.example>", 2, "zibeline2.pdf"),
        mail(
            &PASS.replace("pass", "fail"),
            "billing@zibeline.example",
            3,
            "zibeline3.pdf",
        ),
        mail(&outside, "billing@bank.example", 4, ""),
        format!("From: news@deep.example\n{nested}").into_bytes(),
        mail(
            &"X-Long: \u{1b}[2J\0\n".repeat(20_000),
            "news@long.example",
            5,
            "",
        ),
        mail(PASS, "news@locked.example", 6, ""),
        mail(PASS, "billing@shop.example", 7, "=?utf-8?q?Re=C3=A7u.pdf?="),
    ];
    server.put_many(ANA, "INBOX", &inbox);
    for (number, folder) in (10..).zip([JUNK, TRASH, SENT]) {
        server.put(
            ANA,
            folder,
            &mail(
                PASS,
                "billing@zibeline.example",
                number,
                &format!("zibeline{number}.pdf"),
            ),
        );
    }
    let allow = |mode| {
        fs::set_permissions(
            file_with(&server, "locked"),
            fs::Permissions::from_mode(mode),
        )
        .unwrap()
    };
    allow(0);
    let world = World::new(Engine::Redb);
    let ana = world.person("ana");
    let shop = world.company("shop");
    connect(&server, &ana);
    let first = sync(&ana);
    assert_eq!(
        (&first["new"]["mails"], &first["skipped"]),
        (&json!(7), &json!([{ "where": "INBOX", "why": "later" }]))
    );
    allow(0o600);
    assert_eq!(
        sync(&ana)["new"],
        json!({ "mails": 1, "companies": 1, "documents": 0, "replies": 0 })
    );
    assert_eq!(
        ["shop", "bank"].map(|name| ana.get(&format!("company/{name}.example/proven"))),
        [true, false]
    );
    let all = ana.run_text("export").expect_success().stdout_text();
    assert!(
        !all.to_lowercase().contains("zibeline") && all.contains("Reçu"),
        "{all}"
    );
    assert_eq!(ana.items("bill list").len(), 1);

    pair(&shop, &ana);
    ana.run("lend shop document/*/title --purpose care --yes");
    server.put(
        ANA,
        "INBOX",
        &mail(PASS, "billing@clinic.example", 20, "results.pdf"),
    );
    assert!(
        ana.run_text("mail sync")
            .expect_success()
            .stdout_text()
            .contains("One document arrived")
    );
    assert_eq!(
        ["document", "waiting_document"].map(|kind| ana.items(&format!("data list {kind}")).len()),
        [1, 1]
    );
}

#[test]
fn a_private_mail_that_looks_like_a_bill_is_fetched_only_after_a_yes() {
    let server = MailServer::start(&[ANA]);
    let sweep = "Jo Blanc <jo@orange.fr>";
    let inbox = [
        mail(PASS, sweep, 1, "R-0877.pdf"),
        mail(PASS, sweep, 2, "holiday.pdf"),
        mail(PASS, "Nour <nour@gmail.com>", 3, "facture-2.pdf"),
        mail(PASS, "Papa <papa@gmail.com>", 4, "photos.pdf"),
    ];
    server.put_many(ANA, "INBOX", &inbox);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    connect(&server, &ana);
    let questions = || {
        ana.run("mail questions")["questions"]
            .as_array()
            .unwrap()
            .clone()
    };
    let id_of = |address: &str| {
        let open = questions();
        let question = open.iter().find(|one| one["address"] == address);
        question.unwrap()["id"].as_str().unwrap().to_owned()
    };

    assert_eq!(sync(&ana)["has_questions"], true);
    assert_eq!(questions().len(), 2);
    assert!(
        fetched(&server, 0, 2)
            .iter()
            .all(|line| line.contains("body_count=0"))
    );
    let all = ana.run_text("export").expect_success().stdout_text();
    assert!(!all.contains("orange.fr") && !all.contains("gmail.com"));

    ana.run(&format!("mail keep {}", id_of("jo@orange.fr")));
    ana.run(&format!("mail ignore {}", id_of("nour@gmail.com")));
    assert_eq!(
        sync(&ana)["new"],
        json!({ "mails": 0, "companies": 1, "documents": 1, "replies": 0 })
    );
    let kept = ana.items("bill list").remove(0);
    assert_eq!(kept["sender"], "jo@orange.fr");
    assert_eq!(kept["standing"], "confirmed");

    server.put(ANA, "INBOX", &mail(PASS, sweep, 5, "facture-3.pdf"));
    server.put(
        ANA,
        "INBOX",
        &mail(PASS, "Nour <nour@gmail.com>", 6, "facture-4.pdf"),
    );
    assert_eq!(sync(&ana)["new"]["documents"], 1);
    assert!(questions().is_empty());

    ana.run("mail undo nour@gmail.com");
    assert_eq!(sync(&ana)["new"]["documents"], 0);
    assert_eq!(questions()[0]["address"], "nour@gmail.com");
    assert_eq!(ana.expect_refusal("mail keep 0123").code, "not_found");

    ana.run("mail undo Jo@orange.fr");
    assert_eq!(ana.items("bill list")[0]["standing"], "unanswered");

    // A clerk of a company that sends bills writes as that company.
    let clerk = "Claire Roussel <claire.roussel@morel.example>";
    let invoice = mail(PASS, "Morel <billing@morel.example>", 8, "facture-8.pdf");
    let invoice = String::from_utf8(invoice).unwrap();
    let further = [
        mail(PASS, clerk, 7, "R-0878.pdf"),
        invoice.replace("Hello", "Votre facture").into_bytes(),
    ];
    server.put_many(ANA, "INBOX", &further);
    sync(&ana);
    let question = id_of("claire.roussel@morel.example");
    ana.run(&format!("mail keep {question}"));
    sync(&ana);
    let documents = ana.items("bill list");
    let from_morel = documents
        .iter()
        .filter(|it| it["sender"] == "morel.example");
    assert_eq!(from_morel.count(), 2);
}
