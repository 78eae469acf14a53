//! A British household with forged bills: which are red, who is harmless, and what offers a way
//! to pay.

use std::fs;

use allod_harness::{Engine, World, mail::MailServer};
use serde_json::{Value, json};

use super::{ACCOUNT, ANA, day, find, id, invoice};
use crate::household::insights::{enter, read};

/// A confirmed mail whose text is a bill of this many days ago.
fn mailed_bill(name: &str, domain: &str, number: &str, age: i64, text: &str) -> Vec<u8> {
    let date = day(-age);
    let mail = format!(
        "Authentication-Results: mx.post.example; dmarc=pass header.from={domain}\r\n\
         From: {name} <billing@{domain}>\r\nTo: {ANA}\r\nSubject: Invoice {number}\r\n\
         Message-ID: <{number}@{domain}>\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n\
         Invoice date: {date}\r\n{text}\r\n"
    );
    mail.into_bytes()
}

#[test]
fn after_one_answer_for_each_sender_only_the_forgeries_are_red_and_offer_no_way_to_pay() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let roofer = |number, age, total: &str, account: &str| {
        let text = format!("Total: £{total}\r\nSort code 20-45-77, account number {account}");
        mailed_bill("Hale Roofing", "haleroofing.example", number, age, &text)
    };
    let water = |domain, number, age, text| mailed_bill("Avon Water", domain, number, age, text);
    let debited = "Total: £47.00\r\nIt will be collected by Direct Debit.";
    let demand = "Total: £212.40\r\nYour Direct Debit failed. Pay 04-00-75 99887766 today.";
    let mails = [
        water("avonwater.example", "W-100", 70, debited),
        roofer("R-100", 60, "350.00", "41928365"),
        water("avonwater.example", "W-101", 40, debited),
        roofer("R-101", 5, "775.00", "41928365"),
        roofer("R-102", 3, "2,400.00", "55501234"),
        water("avon-water.example", "W-102", 2, demand),
    ];
    server.put_many(ANA, "INBOX", &mails);

    let statement = world.directory().join("bank.csv");
    let lines = [
        (65, "DIRECT DEBIT AVON WATER,-47.00"),
        (55, "FASTER PAYMENT HALE ROOFING,-350.00"),
        (35, "DIRECT DEBIT AVON WATER,-47.00"),
    ];
    let lines = lines.map(|(age, line)| format!("{},{line},GBP\n", day(-age)));
    let head = "Date,Description,Amount,Currency\n";
    fs::write(&statement, format!("{head}{}", lines.concat())).unwrap();
    ana.run(&format!("import {} --yes", statement.display()));
    server.connect(&ana, ANA);
    ana.run("mail sync");

    let confirmed = ana.items("bill questions --confirm-harmless --yes");
    let confirmed = Vec::from_iter(confirmed.iter().map(|sender| &sender["address"]));
    assert_eq!(confirmed, ["avonwater.example"]);
    for sender in ["haleroofing.example", "avon-water.example"] {
        ana.run(&format!("bill sender {sender} --confirm --yes"));
    }

    for (number, warning) in [("R-102", "account_changed"), ("W-102", "transfer_demand")] {
        assert_eq!(find(&ana, number)["warnings"], json!([warning]));
        assert_eq!(find(&ana, number)["transfer"], Value::Null);
    }
    let genuine = find(&ana, "R-101");
    assert_eq!(genuine["warnings"], json!([]));
    assert_eq!(
        genuine["transfer"]["account"],
        "Sort code 20-45-77 / 41928365"
    );
    assert!(!read(&mut enter(&ana), "/documents").contains("unchecked"));
}

#[test]
fn a_checked_bill_in_euros_has_a_transfer_code() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let file = world.directory().join("bill.pdf");
    let bill = invoice("Roux", "F-204", "84.50", [day(-2), day(9)], ACCOUNT);
    fs::write(&file, bill.factur_x()).unwrap();
    ana.run(&format!("import {} --yes", file.display()));
    assert_eq!(find(&ana, "F-204")["transfer"], Value::Null);

    let id = id(&ana, "F-204");
    ana.run(&format!("bill confirm {id} --yes"));
    assert_eq!(
        ana.run(&format!("bill transfer {id}"))["epc_code"],
        format!("BCD\n002\n1\nSCT\n\nRoux\n{ACCOUNT}\nEUR84.50\n\n\nF-204")
    );
    let screen = read(&mut enter(&ana), &format!("/documents/{}", &id[9..]));
    assert!(screen.contains("Scan it with your banking app"), "{screen}");
}
