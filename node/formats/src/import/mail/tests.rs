//! Tests of the reader of mail archives.

use super::*;

const PASS: &str = "Authentication-Results: mx.example; dmarc=pass\n";

fn mail(top: &str, from: &str, day: u8) -> String {
    format!("From x Mon Jan  1 00:00:00 2024\n{top}From: {from}\nDate: {day} Mar 2024 10:00:00 +0000\n\nHello\n\n")
}

fn read(text: &str) -> Survey {
    Survey::read(&mut text.as_bytes()).unwrap()
}

fn sender(top: &str, from: &str) -> Option<Sender> {
    read(&mail(top, from, 1)).senders.into_values().next()
}

#[test]
fn only_the_topmost_result_proves_a_sender_and_only_for_its_own_domain() {
    for (results, expected) in [
        ("dmarc=pass header.from=shop.co.uk", Some(true)),
        ("spf=fail;\n\tdkim=pass header.i=@mail.shop.co.uk", Some(true)),
        ("dkim=pass header.d=mailer.co.uk", Some(false)),
        ("dmarc=pass header.from=other.example", Some(false)),
        ("spf=pass (a; dmarc=pass ) smtp.mailfrom=\"; dmarc=pass \"@evil.example", Some(false)),
        ("dmarc=fail", None),
    ] {
        let found = sender(&format!("Authentication-Results: mx.example; {results}\n{PASS}"), "a@news.shop.co.uk");
        assert_eq!(found.map(|found| found.proven), expected, "{results}");
    }
}

#[test]
fn a_sender_at_a_mail_provider_is_a_company_only_with_bulk_headers_or_an_address_that_no_person_has() {
    let bulk = "List-Unsubscribe: <https://x.example>\n";
    for (top, from, expected) in [
        ("", "Chloé <chloe@gmail.com>", None),
        ("List-Id: choir\nList-Post: <mailto:choir@x.example>\n", "chloe@yahoo.co.uk", None),
        ("X-Gmail-Labels: Spam,Unread\n", "info@shop.example", None),
        (bulk, "Le Fournil <fournil@gmail.com>", Some("fournil@gmail.com")),
        ("", "Orange <no-reply@orange.fr>", Some("orange.fr")),
        ("", "a@news.shop.co.uk", Some("shop.co.uk")),
    ] {
        assert_eq!(sender(top, from).map(|found| found.sender).as_deref(), expected, "{from}");
    }
}

#[test]
fn shops_at_one_mailing_service_stay_apart_and_give_no_address() {
    let froms =
        ["Cave Dupont <contact@1.brevosend.com>", "Le Fournil <contact@1.brevosend.com>", "Brevo <info@brevo.com>"];
    let survey = read(&froms.map(|from| mail(PASS, from, 1)).concat());
    let found: Vec<_> = survey.senders.values().map(|one| (&*one.name, &*one.reply)).collect();
    assert_eq!(found, [("Brevo", "info@brevo.com"), ("Cave Dupont", ""), ("Le Fournil", "")]);
}

#[test]
fn somebody_who_writes_from_work_is_a_person_unless_it_is_about_a_bill() {
    for (subject, from, is_company) in [
        ("Dimanche", "Claire Roussel <c.roussel@morel.example>", false),
        ("Dimanche", "claire.roussel@morel.example", false),
        ("Fwd: ta commande", "Claire Roussel <claire@morel.example>", false),
        ("Votre facture", "Claire Roussel <claire@morel.example>", true),
        ("Dimanche", "Morel <atelier@morel.example>", true),
    ] {
        assert_eq!(sender(&format!("Subject: {subject}\n"), from).is_some(), is_company, "{subject} {from}");
    }
}

#[test]
fn a_display_name_counts_only_where_it_spells_the_domain() {
    for (from, name) in [
        ("PayPal <info@pay.example>", "Pay"),
        ("=?utf-8?q?Sondage_=C3=89clair?= <info@sondage-eclair.fr>", "Sondage Éclair"),
        ("Assurances Belvoir <info@belvoir.fr>", "Assurances Belvoir"),
        ("Ondelle, service client <info@ondelle.fr>", "Ondelle"),
        ("Votre conseiller EDF <info@edf.fr>", "EDF"),
        ("\"Amazon.de\" <info@amazon.de>", "Amazon"),
    ] {
        assert_eq!(sender(PASS, from).unwrap().name, name);
    }
}

#[test]
fn no_mail_is_lost_or_doubled_at_the_edge_of_a_block() {
    let one = mail(PASS, "info@shop.example", 1).replace('\n', "\r\n");
    for edge in [MAIL_BLOCK_BYTES, MAIL_BLOCK_BYTES + MAIL_HEAD_MAX_BYTES] {
        for before in (0..8).chain([50, 100]) {
            let text = "x".repeat(edge + 1 - one.len() - before);
            let survey = read(&format!("{one}{text}\n{one}From here on\n>From x\nFrom: a@quoted.example\n{text}"));
            assert_eq!((survey.mails, survey.senders["shop.example"].mails), (2, 2), "{edge} - {before}");
        }
    }
}

#[test]
fn mails_that_are_read_again_or_unconfirmed_do_not_add_up() {
    let days = |top, days: [u8; 2]| read(&days.map(|day| mail(top, "info@shop.example", day)).concat());
    let mut survey = days(PASS, [3, 2]);
    for (top, more, mails) in [(PASS, [2, 3], 2), (PASS, [4, 5], 4), ("", [1, 9], 4)] {
        survey.add(days(top, more));
        assert_eq!(survey.senders["shop.example"].mails, mails);
    }
    let shop = &survey.senders["shop.example"];
    assert_eq!((&shop.first[..10], &shop.last[..10]), ("2024-03-02", "2024-03-05"));
}
