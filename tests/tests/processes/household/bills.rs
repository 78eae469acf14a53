//! Tests of bills that come by mail: their warnings, their payments, their corrections, and what
//! Today says of them.

mod debts;
mod forgeries;
mod owed;
mod paper_bill;
mod saved_mail;
mod senders;
mod suggestions;

use std::{
    fs,
    time::{Duration, UNIX_EPOCH},
};

use allod_harness::{
    Engine, Node, World, eventually, mail::MailServer, pair, require_tools, until,
};
use allod_tests::sample_bills::{self, Invoice};
use data_encoding::BASE64_MIME;
use jiff::{
    Span, Timestamp,
    civil::{Date, Weekday},
    tz::TimeZone,
};
use serde_json::{Value, json};

use crate::{
    household::insights::{bring_statement, clock_at, enter},
    today::Today,
};

pub const ANA: &str = "ana@post.example";
pub const ACCOUNT: &str = "FR7630006000011234567890189";
pub const OTHER_ACCOUNT: &str = "DE89370400440532013000";

/// The day that is so many days from today.
pub fn day(days: i64) -> Date {
    TimeZone::UTC
        .to_datetime(Timestamp::now())
        .date()
        .saturating_add(Span::new().days(days))
}

pub fn invoice(
    seller: &str,
    reference: &str,
    total: &str,
    [date, due]: [Date; 2],
    iban: &str,
) -> Invoice {
    Invoice {
        due: due.to_string(),
        iban: iban.to_owned(),
        ..Invoice::new(seller, reference, &date.to_string(), total)
    }
}

/// A mail with one file. `dmarc` is what the provider found.
pub fn mail(name: &str, domain: &str, dmarc: &str, file: &[u8]) -> Vec<u8> {
    static SENT: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
    let number = SENT.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
    let file = BASE64_MIME.encode(file);
    let mail = format!(
        "Authentication-Results: mx.post.example; dmarc={dmarc} header.from={domain}\r\n\
         From: {name} <facture@{domain}>\r\nTo: {ANA}\r\nSubject: Votre facture\r\nMessage-ID: <{number}@{domain}>\r\n\
         MIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nBonjour.\r\n--b\r\n\
         Content-Type: application/pdf; name=facture.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n{file}--b--\r\n"
    );
    mail.into_bytes()
}

fn find(node: &Node, reference: &str) -> Value {
    let mut found = node
        .items("bill list")
        .into_iter()
        .filter(|one| one["reference"] == reference);
    found
        .next()
        .unwrap_or_else(|| panic!("no bill has the number {reference}"))
}

fn id(node: &Node, reference: &str) -> String {
    find(node, reference)["document"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// The name, line and tag of each row of Today that links to documents or their senders.
fn today(node: &Node) -> Vec<String> {
    let mut page = enter(node);
    let whole = eventually("all the news", 30, || {
        Some(page.get("/").body).filter(|body| !body.contains("Refresh"))
    });
    let text = |item: &str| {
        String::from_iter(
            item.split('<')
                .map(|part| part.split_once('>').map_or("", |it| it.1)),
        )
    };
    let items = whole
        .split("<li>")
        .filter_map(|item| item.split("</li>").next());
    items
        .filter(|item| item.contains("href=\"/documents") || item.contains("href=\"/senders"))
        .filter(|item| item.contains("id=\"item-"))
        .filter_map(|item| item.split("<div class=\"actions\"").next())
        .map(|item| text(item).trim().to_owned())
        .collect()
}

#[test]
fn a_sender_of_many_overdue_bills_folds_away_nobody_elses_first_bill() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let bill = |seller: &str, number: usize, due| {
        let total = format!("{number}0.00");
        let file = invoice(
            seller,
            &format!("N-{number}"),
            &total,
            [day(-20), day(due)],
            OTHER_ACCOUNT,
        )
        .factur_x();

        mail(
            seller,
            &format!("{}.example", seller.to_lowercase()),
            "pass",
            &file,
        )
    };
    let mut mails = Vec::from_iter((1..=4).map(|number| bill("Recouvrement", number, -10)));
    mails.push(bill("Eauvive", 5, 1));
    server.put_many(ANA, "INBOX", &mails);
    server.connect(&ana, ANA);
    ana.run("mail sync");
    assert_eq!(ana.items("bill list").len(), 5);
    let today = Today::of(&ana);
    assert_eq!(today.item("2 new senders"), today.item("eauvive.example"));
    today.item("recouvrement.example");
    today.says("To payTo check 5 bills not counted yet", 1);
    today.says("Nothing to do", 0);
    today.says("OverdueNothing", 0);
    let list = crate::household::insights::read(&mut enter(&ana), "/documents");
    assert!(
        list.contains("4 unpaid bills · €100.00 · first due"),
        "{list}"
    );
    assert!(!list.contains("Nothing"), "{list}");

    // Forgeries push neither the question nor a real bill out of sight.
    ana.run(&format!("bill confirm {} --yes", id(&ana, "N-5")));
    let forgeries = Vec::from_iter((1..=6).map(|number| {
        let days = [day(-2), day(2)];
        let file = invoice("Eauvive", &format!("X-{number}"), "99.00", days, ACCOUNT).factur_x();
        mail("Compta", "compta.example", "pass", &file)
    }));
    server.put_many(ANA, "INBOX", &forgeries);
    ana.run("mail sync");
    let today = Today::of(&ana);
    today.item("Is recouvrement.example Recouvrement? 4 unpaid bills · €100.00");
    today.says("To pay€50.00 1 bill · 10 more not counted yet", 1);
    let found = crate::household::insights::read(&mut enter(&ana), "/search?q=eauvive");
    assert!(found.contains("€50.00"), "{found}");
    let company = enter(&ana).get("/companies/Compta").body;
    let (_, header) = company.split_once("<h1").expect(&company);
    let (header, _) = header.split_once("</header>").expect(&company);
    assert!(header.contains("Possible scam"), "{header}");
}

#[test]
fn a_fraudster_gains_nothing_and_what_the_person_did_stays_done() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let bill = |reference, total, iban| {
        invoice("OVHcloud", reference, total, [day(-9), day(3)], iban).factur_x()
    };
    let files = [
        bill("A-1", "30.00", ACCOUNT),
        invoice("Belvoir", "B-77", "64.20", [day(-2), day(20)], "").plain_pdf(),
    ];
    let mails = [
        mail("OVHcloud", "ovhcloud.com", "pass", &files[0]),
        mail(
            "OVHcloud",
            "ovhcloud.example",
            "pass",
            &bill("A-2", "31.00", ""),
        ),
        mail(
            "OVHcloud",
            "ovhcloud.com",
            "pass",
            &bill("A-3", "32.00", OTHER_ACCOUNT),
        ),
        mail(
            "OVHcloud",
            "ovhcloud.com",
            "pass",
            &bill("A-4", "33.00", OTHER_ACCOUNT),
        ),
        mail(
            "OVHcloud",
            "ovhcloud.com",
            "none",
            &bill("A-5", "34.00", ACCOUNT),
        ),
        mail("Belvoir", "belvoir.example", "pass", &files[1]),
        mail(
            "Belvoir",
            "belvoir.example",
            "pass",
            &sample_bills::hostile()[0].1,
        ),
    ];
    server.put_many(ANA, "INBOX", &mails);
    bring_statement(
        &world,
        &ana,
        &format!(
            "{};PRLV SEPA OVH;-30,00;EUR\n{};CHEQUE 1234567;-31,00;EUR\n",
            day(-7),
            day(-6)
        ),
    );
    server.connect(&ana, ANA);
    ana.run("mail sync");

    let said = |reference| {
        let bill = find(&ana, reference);
        json!([
            bill["state"],
            bill["warnings"],
            bill["paid_by"].is_string(),
            bill["guessed"]
        ])
    };
    assert_eq!(said("A-1"), json!(["paid", [], true, []]));
    assert_eq!(
        said("A-2"),
        json!(["due", ["imitation"], true, ["paid_by"]])
    );
    assert_eq!(
        [said("A-3"), said("A-4")],
        [(); 2].map(|()| json!(["due", ["account_changed"], false, []]))
    );
    assert_eq!(
        said("A-5"),
        json!(["due", ["unconfirmed_sender"], false, []])
    );
    assert_eq!(
        [
            ana.items("bill list").len(),
            ana.items("bill list --due").len()
        ],
        [7, 5]
    );
    let company = crate::household::insights::read(&mut enter(&ana), "/companies/OVHcloud");
    assert!(
        company.contains("A-1") && !company.contains("A-2") && !company.contains("A-5"),
        "{company}"
    );
    assert!(
        company.contains("Is ovhcloud.example OVHcloud?"),
        "{company}"
    );
    assert_eq!(ana.items("bill list --company Belvoir").len(), 2);
    assert_eq!(ana.items("bill list --search 'belv b-77'").len(), 1);
    for amount in ["64.20", "€64.20", "belv 64,20 €"] {
        let found = ana.items(&format!("bill list --search '{amount}'"));
        assert!(
            found.iter().any(|bill| bill["reference"] == "B-77"),
            "{amount}"
        );
    }
    assert!(ana.items("bill list --search 'belv 164,20 €'").is_empty());
    assert_eq!(
        ana.items("spending payments").len(),
        2,
        "a bill is no spending"
    );
    let table = ana.run_text("bill list").expect_success().stdout_text();
    let news = today(&ana).concat();
    assert!(
        table
            .lines()
            .any(|line| line.contains("€32.00") && line.contains("different bank account")),
        "{table}"
    );
    let forged = "ovhcloud.example €31.00 · Uses the name of OVHcloud, which writes from ovhcloud.com Possible scam";
    assert!(news.contains(forged), "{news}");

    // Only what is really suspect is red, and no bill with a warning is in a total.
    let list = crate::household::insights::read(&mut enter(&ana), "/documents");
    assert_eq!(list.matches("Possible scam").count(), 4, "{list}");
    assert!(
        list.contains("To payTo check") && list.contains("Is belvoir.example Belvoir?"),
        "{list}"
    );
    assert!(
        !list.contains("(guessed)") && !company.contains("Total to pay"),
        "{list}"
    );

    // Neither the search nor My data shows a bill without its warning.
    let mut page = enter(&ana);
    let found = crate::household::insights::read(&mut page, "/search?q=ovhcloud");
    assert!(found.contains("Possible scam"), "{found}");
    assert!(
        !page
            .get("/search?q=ovhcloud")
            .body
            .contains("/data/document/")
    );
    assert!(
        page.get("/data/document")
            .head
            .contains("location: /documents")
    );
    let record = page.get(&format!("/data/{}", id(&ana, "A-3"))).head;
    assert!(record.contains("location: /documents/"), "{record}");

    assert_eq!(
        ana.expect_refusal(&format!("bill confirm {}", id(&ana, "A-3")))
            .exit,
        2
    );
    ana.run(&format!("bill confirm {} --yes", id(&ana, "A-3")));
    ana.run(&format!("bill paid {} --undo", id(&ana, "A-2")));
    ana.run(&format!("bill paid {}", id(&ana, "A-4")));
    assert_eq!(
        [said("A-2"), said("A-4")],
        [
            json!(["due", ["imitation"], false, []]),
            json!(["paid", [], false, []])
        ]
    );
    let plain = id(&ana, "B-77");
    let saved = world.directory().join("saved.pdf");
    assert_eq!(
        ana.expect_refusal(&format!("bill correct {plain} --amount much"))
            .code,
        "invalid"
    );
    let guessed = ana.run(&format!("bill correct {plain} --amount 46.20"))["guessed"].to_string();
    assert!(
        guessed.contains("date") && !guessed.contains("amount"),
        "{guessed}"
    );
    ana.run(&format!("data remove {} --yes", id(&ana, "A-1")));

    // The same files come again in new mails, and one more comes while all amounts are lent.
    pair(&shop, &ana);
    ana.run("lend shop 'document/*/amount' --purpose payment --yes");
    let late = bill("A-6", "35.25", ACCOUNT);
    let again = [
        ("ovhcloud.com", &files[0]),
        ("belvoir.example", &files[1]),
        ("ovhcloud.com", &late),
    ];
    let again = again.map(|(domain, file)| mail("OVHcloud", domain, "pass", file));
    server.put_many(ANA, "INBOX", &again);
    ana.run("mail sync");
    assert_eq!(
        (ana.items("bill list").len(), &find(&ana, "B-77")["amount"]),
        (7, &json!("46.20"))
    );
    assert!(
        today(&ana)
            .concat()
            .contains("One document is waiting for your approval")
    );
    let lent = |count| {
        until("the amounts arrive", 30, || {
            shop.items("data list --from ana").len() == count
        })
    };
    assert_eq!(ana.items("data list document").len(), 6);
    lent(5);
    assert_eq!(ana.run("bill accept --yes")["accepted"], 1);
    lent(6);
    ana.run(&format!(
        "bill save {} --to {}",
        id(&ana, "A-6"),
        saved.display()
    ));
    assert_eq!(fs::read(saved).unwrap(), late);
}

#[test]
fn the_persons_word_makes_a_bill_due_and_what_mail_brought_is_not_undone_by_mistake() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let bill = |reference, days: i64| {
        invoice(
            "Ondelle",
            reference,
            "30.00",
            [day(days - 30), day(days)],
            "",
        )
        .factur_x()
    };
    let files = [bill("U-1", -20), bill("U-2", -30), bill("U-3", -800)];
    server.put_many(
        ANA,
        "INBOX",
        &files.map(|file| mail("Ondelle", "ondelle.example", "none", &file)),
    );
    server.connect(&ana, ANA);
    ana.run("mail sync");

    let shown = |reference| {
        ana.run_text(&format!("bill show {}", id(&ana, reference)))
            .expect_success()
            .stdout_text()
    };
    assert_eq!(find(&ana, "U-1")["in_doubt"], true);
    assert!(
        shown("U-3").contains("Before you pay"),
        "an old date does not make a new mail old"
    );
    ana.run(&format!("bill confirm {} --yes", id(&ana, "U-1")));
    ana.run(&format!(
        "bill correct {} --due {}",
        id(&ana, "U-2"),
        day(-30)
    ));
    assert_eq!(ana.items("bill list --due").len(), 3);
    assert_eq!(find(&ana, "U-3")["state"], "earlier");
    let news = today(&ana);
    assert!(news[0].starts_with("Ondelle €30.00, was due"), "{news:?}");
    assert!(
        news[1].starts_with("Is one older bill paid?") && news[2].contains("really from Ondelle?"),
        "{news:?}"
    );

    let imports = ana.items("import list");
    assert!(
        imports.len() == 2
            && imports
                .iter()
                .all(|one| one["from_mail_account"].is_string()),
        "{imports:?}"
    );
    assert!(!enter(&ana).get("/import").body.contains("/undo"));
    let bills = imports
        .iter()
        .find(|one| one["from_mail_account"] == "bills")
        .unwrap()["import"]
        .as_str()
        .unwrap();
    assert_eq!(
        ana.expect_refusal(&format!("import --undo {}", &bills[..10]))
            .exit,
        2
    );
    assert_eq!(ana.items("bill list").len(), 3);
    ana.run(&format!("import --undo {bills} --yes"));
    server.put_many(
        ANA,
        "INBOX",
        &[mail("Ondelle", "ondelle.example", "pass", &bill("U-4", 5))],
    );
    ana.run("mail sync");
    assert_eq!(find(&ana, "U-4")["state"], "due");
}

#[test]
fn a_direct_debit_that_is_only_guessed_is_asked_about_and_can_be_corrected() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let file = world.directory().join("bill.pdf");
    let bill = Invoice {
        direct_debit: true,
        ..invoice("Belvoir Ltd", "W-1", "64.20", [day(-60), day(3)], "")
    };
    fs::write(&file, bill.plain_pdf()).unwrap();
    ana.run(&format!("import {} --yes", file.display()));
    let id = id(&ana, "W-1");
    assert_eq!(find(&ana, "W-1")["in_doubt"], true);
    assert_eq!(ana.items("bill questions").len(), 1);
    ana.run(&format!("bill confirm {id} --yes"));
    let news = today(&ana).concat();
    assert!(
        news.starts_with("1 automatic payment not on a statement yet Belvoir Ltd")
            && !news.contains("unchecked"),
        "{news}"
    );

    let screen = format!("/documents/{}", &id[9..]);
    enter(&ana).submit(&screen, &format!("{screen}/correct"), "direct_debit=false");
    assert!(
        today(&ana)
            .concat()
            .starts_with("Belvoir Ltd €64.20 left to pay Due")
    );
    ana.run(&format!("bill correct {id} --direct-debit true"));
    assert_eq!(
        today(&ana),
        ["1 automatic payment not on a statement yet Belvoir Ltd"]
    );
}

#[test]
fn on_four_mondays_only_mail_arrives_and_today_has_something_new_each_time() {
    require_tools(&["faketime"]);
    let server = MailServer::start(&[ANA]);
    let first = day(0).nth_weekday(1, Weekday::Monday).unwrap();
    let on = |days: i64| first.saturating_add(Span::new().days(days));
    let named = |days: i64| on(days).strftime("%-d %B").to_string();
    let arrives = |days: i64, name: &str, domain: &str, bill: Invoice| {
        let noon = on(days)
            .at(12, 0, 0, 0)
            .to_zoned_datetime(TimeZone::UTC)
            .unwrap()
            .timestamp();
        let at = UNIX_EPOCH + Duration::from_secs(noon.as_second().unsigned_abs());
        server.put_at(ANA, &mail(name, domain, "pass", &bill.factur_x()), at);
    };
    let ondelle = |reference: &str, total, days, iban| {
        invoice("Ondelle", reference, total, [on(days), on(days + 14)], iban)
    };
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let mut monday = |week: i64, then: &dyn Fn(&Node)| {
        ana.environment = clock_at(&on(7 * week).to_string());
        ana.start();
        if week == 0 {
            server.connect(&ana, ANA);
        }
        ana.run("mail sync");
        let news = today(&ana);
        then(&ana);
        ana.stop();
        news
    };

    // Years of bills lie in the mail account, and one of them was copied into it only yesterday.
    for (came, written) in [(-800, -800), (-400, -400), (-90, -90), (-1, -700), (-3, -3)] {
        arrives(
            came,
            "Ondelle",
            "ondelle.example",
            ondelle(&format!("F{written}"), "29.90", written, ACCOUNT),
        );
    }
    let news = monday(0, &|ana| {
        ana.run(&format!("bill confirm {} --yes", id(ana, "F-3")));
        ana.run("bill earlier paid");
    });
    let question = format!(
        "Is ondelle.example Ondelle? 1 unpaid bill · €29.90 · due {} New sender",
        named(11)
    );
    let earlier = "Are 4 older bills paid? €119.60 · no statement to check against";
    assert_eq!(news, [earlier.to_owned(), question]);

    let water = invoice("Belvoir", "W-1", "64.20", [on(3), on(18)], "");
    arrives(
        3,
        "Belvoir",
        "belvoir.example",
        Invoice {
            direct_debit: true,
            ..water
        },
    );
    let news = monday(1, &|ana| {
        drop(enter(ana).submit(
            "/",
            &format!("/documents/{}/paid", &id(ana, "F-3")[9..]),
            "",
        ))
    });
    assert_eq!(
        news,
        [
            format!("Ondelle €29.90 left to pay Due {}", named(11)),
            format!(
                "Is belvoir.example Belvoir? 1 unpaid bill · €64.20 · due {} New sender",
                named(18)
            ),
        ]
    );

    arrives(
        12,
        "Ondelle",
        "ondelle.example",
        ondelle("F12", "290.00", 6, OTHER_ACCOUNT),
    );
    let news = monday(2, &|ana| {
        ana.run(&format!("data remove {} --yes", id(ana, "F12")));
        ana.run(&format!("bill confirm {} --yes", id(ana, "W-1")));
    });
    let warning = "Ondelle €290.00 · Not the usual bank account of Ondelle Possible scam";
    assert!(
        news.len() == 2 && news[0].starts_with("Is belvoir") && news[1].starts_with(warning),
        "{news:?}"
    );

    arrives(
        19,
        "Ondelle",
        "ondelle.example",
        ondelle("F19", "34.90", 19, ACCOUNT),
    );
    assert_eq!(
        monday(3, &|_| ()),
        [
            format!("Ondelle €34.90 left to pay Due {}", named(33)),
            "1 automatic payment not on a statement yet Belvoir".to_owned(),
        ]
    );
}
