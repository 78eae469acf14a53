//! A year of one household's bills, and the mails that hold no bill as a file.

use super::*;
use crate::household::insights::read;

/// A mail from a confirmed sender, with these files.
fn letter(domain: &str, subject: &str, text: &str, files: &[&[u8]]) -> Vec<u8> {
    let part = |file: &&[u8]| {
        let head = "Content-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64";
        format!("--b\r\n{head}\r\n\r\n{}", BASE64_MIME.encode(file))
    };
    let parts: String = files.iter().map(part).collect();
    let id =
        allod_formats::import::document::fingerprint(format!("{subject}{text}{parts}").as_bytes());
    let mail = format!(
        "Authentication-Results: mx.post.example; dmarc=pass header.from={domain}\r\nFrom: <billing@{domain}>\r\n\
         Subject: {subject}\r\nMessage-ID: <{id}@{domain}>\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n\
         --b\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n{text}\r\n{parts}--b--\r\n"
    );
    mail.into_bytes()
}

fn days_ago(days: i64) -> std::time::SystemTime {
    std::time::SystemTime::now() - Duration::from_secs(days.unsigned_abs() * 86_400)
}

#[test]
fn a_year_of_bills_ends_with_exactly_the_unpaid_ones_due() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut statement = format!(
        "{};CB BOULANGERIE;-4,20;EUR\n{};CB BOULANGERIE;-3,10;EUR\n",
        day(-365),
        day(-1)
    );
    let mut pays = |on: i64, text: &str, amount: &str| {
        statement += &format!("{};{text};{amount};EUR\n", day(on))
    };
    let sends = |on: i64, domain: &str, files: &[&[u8]]| {
        server.put_at(
            ANA,
            &letter(domain, "Votre courrier", "Bonjour.", files),
            days_ago(on),
        );
    };
    let bill = |seller: &str, number: &str, total: &str, on: i64| {
        invoice(seller, number, total, [day(on), day(on + 20)], "")
    };
    for month in 0..12 {
        let on = -355 + 30 * month;
        let number = format!("M-2{month:04}");
        let phone = bill("Ondelle", &number, "29.90", on);
        sends(on, "ondelle.example", &[&phone.plain_pdf(), &phone.cii()]);
        if ![4, 11].contains(&month) {
            pays(on + 10, "VIR SEPA Ondelle", "-29,90");
        }
    }
    let belvoir = |on, document: Invoice| sends(on, "belvoir.example", &[&document.cii()]);
    let about = |number: &str, document: Invoice| Invoice {
        refers_to: number.to_owned(),
        ..document
    };
    let credit = |number, total, on| Invoice {
        is_credit: true,
        due: String::new(),
        ..bill("Belvoir", number, total, on)
    };
    let reminds = |on, text: &str| {
        server.put_at(
            ANA,
            &letter("belvoir.example", "Payment reminder", text, &[]),
            days_ago(on),
        )
    };
    belvoir(-300, bill("Belvoir", "B-1001", "310.00", -300));
    belvoir(
        -296,
        about("B-1001", bill("Belvoir", "B-1002", "130.00", -296)),
    );
    pays(-290, "VIR SEPA Belvoir B-1002", "-130,00");
    belvoir(-250, bill("Belvoir", "B-1003", "80.00", -250));
    pays(-245, "VIR SEPA Belvoir", "-80,00");
    belvoir(-240, about("B-1003", credit("A-1", "25.00", -240)));
    pays(-230, "VIR SEPA Belvoir remboursement B-1003", "25,00");
    belvoir(-200, bill("Belvoir", "B-1004", "60.00", -200));
    reminds(
        -170,
        "Our invoice B-1004 of €65.00, with a late fee, is unpaid.",
    );
    pays(-160, "VIR SEPA Belvoir", "-65,00");
    belvoir(
        -150,
        Invoice {
            terms: "#SKONTO#TAGE=14#PROZENT=3.00#".into(),
            ..bill("Belvoir", "B-1005", "300.00", -150)
        },
    );
    pays(-146, "VIR SEPA Belvoir B-1005", "-291,00");
    belvoir(-120, bill("Belvoir", "B-1006", "45.00", -120));
    belvoir(-118, about("B-1006", credit("A-2", "45.00", -118)));
    belvoir(-90, bill("Belvoir", "B-1007", "500.00", -90));
    pays(-80, "VIR SEPA Belvoir acompte B-1007", "-200,00");
    belvoir(-50, bill("Belvoir", "B-1008", "70.00", -50));
    reminds(-10, "Our invoice B-1008 of €70.00 is unpaid.");
    belvoir(-40, bill("Belvoir", "B-1010", "90.00", -40));
    pays(-38, "VIR SEPA Belvoir B-1010", "-90,00");
    belvoir(-30, about("B-1010", credit("A-3", "15.00", -30)));
    belvoir(
        -5,
        Invoice {
            payable: "55.00".into(),
            ..bill("Belvoir", "B-1009", "1265.00", -5)
        },
    );
    sends(
        -3,
        "belvoir-avoirs.example",
        &[&about("B-1008", credit("A-4", "70.00", -3)).cii()],
    );
    bring_statement(&world, &ana, &statement);
    server.connect(&ana, ANA);
    ana.run("mail sync");

    let left = |state: &str| {
        let all = ana
            .items("bill list")
            .into_iter()
            .filter(|one| one["state"] == state);
        let mut all = Vec::from_iter(
            all.map(|one| format!("{} {}", one["reference"], one["left"]).replace('"', "")),
        );
        all.sort();
        all
    };
    let unpaid = [
        "B-1007 300.00",
        "B-1008 70.00",
        "B-1009 55.00",
        "M-20004 29.90",
        "M-20011 29.90",
    ];
    assert_eq!(
        [left("due"), left("credit"), left("earlier")],
        [&unpaid[..], &["A-4 -70.00", "B-1010 -15.00"], &[]]
    );
    assert_eq!((ana.items("bill list").len(), left("paid").len()), (22, 15));
    let table = ana
        .run_text("bill list --due")
        .expect_success()
        .stdout_text();
    assert!(
        table
            .lines()
            .any(|line| line.contains("€1,265.00") && line.contains("€55.00")),
        "{table}"
    );
    for number in ["B-1007", "M-20004"] {
        ana.run(&format!("bill confirm {} --yes", id(&ana, number)));
    }
    for (path, owed) in [
        ("/", "To pay€484.80 5 bills"),
        ("/documents", "To pay€484.80 5 bills"),
        ("/documents", "Total to pay€484.80"),
        ("/companies/Belvoir", "Total to pay€425.00"),
        ("/companies/Ondelle", "Total to pay€59.80"),
    ] {
        let text = read(&mut enter(&ana), path);
        assert!(text.contains(owed), "{path}: {text}");
    }

    let screen = |number| {
        read(
            &mut enter(&ana),
            &format!("/documents/{}", &id(&ana, number)[9..]),
        )
    };
    let refunded = screen("B-1003");
    assert!(
        ["Nothing left", "Credit note A-1", "Refund"]
            .iter()
            .all(|words| refunded.contains(words)),
        "{refunded}"
    );

    // The stranger's credit note counts only by her word, and she can take that back.
    let stranger = id(&ana, "A-4");
    assert!(screen("A-4").contains("You already have: Bill B-1008"));
    assert_eq!(
        ana.run(&format!("bill join {stranger} {}", id(&ana, "B-1008")))["state"],
        "paid"
    );
    ana.run(&format!("bill join {stranger}"));
    assert_eq!(
        (left("due").len(), &find(&ana, "A-4")["maybe_part_of"]),
        (5, &Value::Null)
    );

    let export = world.directory().join("export.json");
    fs::write(
        &export,
        ana.run_text("export --format json")
            .expect_success()
            .stdout_text()
            .replace("1265", "9265"),
    )
    .unwrap();
    assert_eq!(
        ana.expect_refusal(&format!("import {}", export.display()))
            .code,
        "conflict"
    );
    assert_eq!(find(&ana, "B-1009")["amount"], "1265.00");
}

#[test]
fn a_mail_without_a_readable_bill_gives_a_guess_a_notice_or_its_name() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let ready = letter(
        "ondelle.example",
        "Your bill of €19.99 is ready",
        "Pay at https://pay.example/1",
        &[],
    );
    let forged = String::from_utf8_lossy(&ready)
        .replace("dmarc=pass", "dmarc=none")
        .replace("19.99", "500.00");

    let mails = [
        ready,
        forged.into_bytes(),
        letter(
            "cinelle.example",
            "An update to your price",
            "It will change from €13.49 to €14.99.",
            &[],
        ),
        letter(
            "belvoir.example",
            "Documents",
            "See the archive.",
            &[b"7z\xBC\xAF\x27\x1C"],
        ),
        letter(
            "belvoir.example",
            "Our opening hours",
            "We close at six. Tea is €2.00.",
            &[],
        ),
    ];
    server.put_many(ANA, "INBOX", &mails);
    server.connect(&ana, ANA);
    let skipped = ana.items("mail sync")[0]["skipped"].to_string();
    assert!(
        skipped.contains("belvoir.example: Documents") && skipped.contains("€500.00"),
        "{skipped}"
    );

    let bills = Vec::from_iter(
        ana.items("bill list")
            .into_iter()
            .filter(|one| one["category"] == "bill"),
    );
    assert!(
        bills.len() == 1
            && bills[0]["amount"] == "19.99"
            && bills[0]["guessed"].to_string().contains("category")
            && bills[0]["reading"].is_null()
    );

    let screen = read(
        &mut enter(&ana),
        &format!(
            "/documents/{}",
            &bills[0]["document"].as_str().unwrap()[9..]
        ),
    );
    assert!(
        screen.contains("Pay at") && !screen.contains("pay.example"),
        "{screen}"
    );

    let news = today(&ana).concat();
    for words in [
        "may go up from €13.49 to €14.99",
        "belvoir.example May contain a bill",
        "1 unpaid bill · €19.99",
    ] {
        assert!(news.contains(words), "{words}: {news}");
    }
}

#[test]
fn a_file_that_contradicts_what_is_known_changes_nothing_without_a_yes() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let file = world.directory().join("download.csv");
    let import = |kwh: &str, more: &str| {
        let row = |hour| format!("{kwh},2026-02-09T1{hour}:00:00Z,2026-02-09T1{hour}:30:00Z\n");
        fs::write(
            &file,
            format!(
                "Consumption (kwh),Start,End\n{}",
                String::from_iter((0..4).map(row))
            ),
        )
        .unwrap();
        ana.try_run(&format!("import {} {more}", file.display()))
    };

    let with = |supply: &str| {
        let map = world.directory().join("map.toml");
        fs::write(&map, format!("supply = '{supply}'")).unwrap();
        format!("--map {}", map.display())
    };
    let used = || {
        ana.run_text("spending energy")
            .expect_success()
            .stdout_text()
    };
    assert_eq!(
        import("0.25", "").unwrap()["table"]["readings"][0]["assumed"],
        true
    );

    let before = used();
    assert!(
        import("2.0", "")
            .unwrap_err()
            .message
            .contains("electricity, gas or water")
    );
    assert!(
        import("2.0", &with("electricity"))
            .unwrap_err()
            .message
            .contains("0.25 would become 2")
    );
    assert_eq!(used(), before);
    assert_eq!(import("2.0", &with("gas")).unwrap()["new"], 4);
    assert!(
        import("0.25", "").is_err(),
        "an answer of gas is not taken for the next file"
    );
    assert_eq!(
        import("0.3", &format!("{} --yes", with("electricity"))).unwrap()["changed"],
        4
    );
}

#[test]
fn a_stranger_who_sends_a_file_first_does_not_take_it_from_its_company() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let file = invoice("Ondelle", "F-1", "30.00", [day(-1), day(9)], "").cii();
    let mails =
        ["none", "pass", "pass"].map(|dmarc| mail("Ondelle", "ondelle.example", dmarc, &file));
    server.put_many(ANA, "INBOX", &mails);
    server.connect(&ana, ANA);
    ana.run("mail sync");
    let bills = ana.items("bill list --due");
    assert_eq!(bills.len(), 2);
    assert!(
        bills
            .iter()
            .any(|bill| bill["sender"] == "ondelle.example" && bill["maybe_part_of"].is_null()),
        "{bills:?}"
    );
}
