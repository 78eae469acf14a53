//! Households in three countries, whose bills are plain text in their own words.
//!
//! Each is a text file of parts. `=== file NAME` is a statement, in which `9* ` repeats a line
//! monthly. `=== mail DAY | NAME | DOMAIN | SUBJECT` is a mail, and `pdf` one with its text
//! attached. `{DAY FORMAT}` is a date, and a day is counted from today.

use std::fs;

use allod_harness::{Engine, World, mail::MailServer};
use allod_tests::sample_bills;
use data_encoding::BASE64_MIME;
use jiff::Span;
use serde_json::Value;

use super::text_of;
use crate::household::bills::{ANA, day};

/// Writes out the dates in a text, this many months later.
fn fill_in_dates(text: &str, months: i64) -> String {
    let mut parts = text.split('{');
    let mut filled = parts.next().unwrap().to_owned();
    for part in parts {
        let (date, rest) = part.split_once('}').unwrap();
        let (days, format) = date.split_once(' ').unwrap();
        let date = day(days.parse().unwrap()) + Span::new().months(months);
        filled += &format!("{}{rest}", date.strftime(format));
    }
    filled
}

fn write_statement(text: &str) -> String {
    let lines = text.lines().flat_map(|line| {
        let (count, line) = line.split_once("* ").unwrap_or(("1", line));
        (0..count.parse().unwrap()).map(move |month| fill_in_dates(line, month) + "\n")
    });
    lines.collect()
}

fn write_mail(head: &str, text: &str, is_attached: bool) -> Vec<u8> {
    let [days, name, domain, subject] = Vec::from_iter(head.split(" | "))[..] else {
        panic!("a mail's head has four parts: {head}");
    };
    let sent = day(days.parse().unwrap()).strftime("%d %b %Y");
    let text = fill_in_dates(text, 0);
    let content = if is_attached {
        let file = BASE64_MIME.encode(&sample_bills::pdf(&Vec::from_iter(text.lines())));
        format!(
            "Content-Type: application/pdf; name=bill.pdf\r\n\
             Content-Transfer-Encoding: base64\r\n\r\n{file}"
        )
    } else {
        format!("Content-Type: text/plain; charset=utf-8\r\n\r\n{text}")
    };
    let mail = format!(
        "Authentication-Results: mx.post.example; dmarc=pass header.from={domain}\r\n\
         From: {name} <billing@{domain}>\r\nTo: {ANA}\r\nSubject: {subject}\r\n\
         Date: {sent} 09:00:00 +0000\r\nMessage-ID: <{days}@{domain}>\r\n\
         MIME-Version: 1.0\r\n{content}"
    );
    mail.into_bytes()
}

/// Imports a household, and says yes to each sender. Returns what is to pay by hand, its later
/// instalments, what is paid automatically, and what leaves the account in the next 30 days.
///
/// `demands` has the amounts of the bills that ask for a transfer although their company collects
/// its money. Those are red until she has checked them. `asked` has the amounts that nothing
/// confirms.
fn sum_up(household: &str, demands: &[&str], asked: &[&str]) -> [String; 4] {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    for part in household.split("=== ").skip(1) {
        let (head, text) = part.split_once('\n').unwrap();
        let (kind, head) = head.split_once(' ').unwrap();
        if kind == "file" {
            let file = world.directory().join(head);
            fs::write(&file, write_statement(text)).unwrap();
            ana.run(&format!("import {}", file.display()));
        } else {
            let (days, _) = head.split_once(' ').unwrap();
            let noon = day(days.parse().unwrap()).at(12, 0, 0, 0);
            let seconds = noon.in_tz("UTC").unwrap().timestamp().as_second();
            let arrival =
                std::time::UNIX_EPOCH + std::time::Duration::from_secs(seconds.unsigned_abs());
            server.put_at(ANA, &write_mail(head, text, kind == "pdf"), arrival);
        }
    }

    server.connect(&ana, ANA);
    ana.run("mail sync");
    for sender in ana.items("bill questions") {
        let id = text_of(&sender["id"]);
        ana.run(&format!("bill sender {id} --confirm --yes"));
    }

    let mut questioned = ana.items("bill list");
    questioned.retain(|bill| !bill["reading"].is_null());
    let amounts = questioned.iter().map(|bill| text_of(&bill["left"]));
    assert_eq!(Vec::from_iter(amounts), asked);
    for bill in &questioned {
        ana.run(&format!("bill correct {}", text_of(&bill["document"])));
    }

    let mut doubted = ana.items("bill list");
    doubted.retain(|bill| bill["in_doubt"] == true);
    let amounts = Vec::from_iter(doubted.iter().map(|bill| text_of(&bill["left"])));
    assert_eq!(amounts, demands);
    for bill in &doubted {
        assert_eq!(bill["warnings"][0], "transfer_demand", "{bill}");
        let id = text_of(&bill["document"]).replace("document/", "");
        ana.run(&format!("bill confirm {id} --yes"));
    }

    let owed = ana.run("bill owed");
    assert_eq!(owed["in_doubt"]["count"], 0, "{owed}");
    let upcoming = ana.run("bill upcoming");
    let first = |amounts: &Value| amounts[0]["amount"].as_str().unwrap_or("-").to_owned();
    [
        first(&owed["total"]["amounts"]),
        first(&owed["later"]["amounts"]),
        first(&owed["by_debit"]["amounts"]),
        first(&upcoming["total"]),
    ]
}

#[test]
fn a_british_household_pays_only_its_roofer_and_its_dentist_by_hand() {
    let sums = sum_up(include_str!("britain.txt"), &[], &["214.60"]);
    assert_eq!(sums, ["775.00", "95.00", "538.10", "1219.10"]);
}

#[test]
fn an_american_household_pays_half_a_tax_its_water_and_a_clinic_by_hand() {
    let sums = sum_up(include_str!("united_states.txt"), &[], &[]);
    assert_eq!(sums, ["2408.43", "-", "608.27", "687.52"]);
}

#[test]
fn a_german_household_pays_a_balance_a_quarters_tax_and_an_electrician_by_hand() {
    let sums = sum_up(include_str!("germany.txt"), &["84.20"], &["368.90"]);
    assert_eq!(sums, ["556.10", "-", "2767.79", "946.99"]);
}
