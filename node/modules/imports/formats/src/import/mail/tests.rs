//! Tests of what the headers of a mail say about its author.

use allod_api::Sender;

use super::*;

const PASS: &str = "Authentication-Results: mx.example; dmarc=pass\n";

/// The company of a mail at a provider that names its results `mx.example`.
fn sender(top: &str, from: &str) -> Option<Sender> {
    let provider = Provider::new("ana@post.example", "imap.mx.example");
    let mail = format!("{top}From: {from}\nDate: 1 Mar 2024 10:00:00 +0000\n\n");
    HeaderSummary::parse(mail.as_bytes(), &provider).company
}

#[test]
fn a_saved_mail_confirms_no_sender_and_is_the_twin_of_the_confirmed_one() {
    let mail = format!("{OWN}From: info@shop.example\nDate: 1 Mar 2024 10:00:00 +0000\n");
    let provider = Provider::of_saved_mail("ana@post.example");
    let saved = HeaderSummary::parse(format!("{mail}\n").as_bytes(), &provider);
    let fetched = head(&mail);

    assert_eq!(fetched.confirmed, "shop.example");
    assert_eq!(saved.confirmed, "");
    assert_eq!(saved.twin_digest, fetched.digest);
    assert_eq!(saved.shared_digest(), fetched.shared_digest());
    assert!(saved.arrived.unwrap().starts_with("2024-03-01T10"));
    assert!(!saved.company.unwrap().proven);
}

#[test]
fn only_the_topmost_result_proves_a_sender_and_only_for_its_own_domain() {
    for (results, expected) in [
        ("dmarc=pass header.from=shop.co.uk", Some(true)),
        (
            "spf=fail;\n\tdkim=pass header.i=@mail.shop.co.uk",
            Some(true),
        ),
        ("dkim=pass header.d=mailer.co.uk", Some(false)),
        ("dmarc=pass header.from=other.example", Some(false)),
        (
            "spf=pass (a; dmarc=pass ) smtp.mailfrom=\"; dmarc=pass \"@evil.example",
            Some(false),
        ),
        ("dmarc=fail", None),
    ] {
        let found = sender(
            &format!("Authentication-Results: mx.example; {results}\n{PASS}"),
            "info@news.shop.co.uk",
        );
        assert_eq!(found.map(|found| found.proven), expected, "{results}");
    }
}

/// Whether these results confirm `shop.example`, or `None` if they make its mail a forgery.
fn verdict(results: &str) -> Option<bool> {
    let top = format!("Authentication-Results: {results}\n");
    sender(&top, "info@shop.example").map(|found| found.proven)
}

#[test]
fn text_that_a_stranger_chose_confirms_nobody() {
    for results in [
        // Brackets and quotation marks that are not closed, or were never opened.
        "dkim=pass header.d=shop.example(.evil.example",
        "dkim=pass header.d=shop.example (.evil.example",
        "dkim=pass header.d=shop.example (a (b) .evil.example",
        "dkim=pass header.d=shop.example).evil.example",
        "dkim=pass header.d=shop.example\".evil.example",
        "dkim=pass header.d=shop.example\\.evil.example",
        "dkim=pass header.d=shop.example; spf=pass smtp.mailfrom=\"a@evil.example",
        // A comment or a quoted string that cuts a name, or joins one.
        "dkim=pass header.d=shop.example(.evil.example; spf=pass smtp.helo=a)",
        "dkim=pass header.d=shop(.evil.example).example",
        "dkim=pass header.d=shop\"x\".example",
        "dkim=pass header.d=\"shop.example\".evil.example",
        // A name that only ends or begins like the shop's.
        "dkim=pass header.d=shop.example .evil.example",
        "dkim=pass header.d=evil.example@shop.example",
        "dkim=pass header.d=evil.example/.shop.example",
        "dkim=pass header.i=@evil.example@shop.example",
        "dkim=pass header.i=\"a@shop.example\"@evil.example",
        "dkim=pass header.d=evil.example header.d=shop.example",
        "dkim=pass header.i=@evil.example header.d=shop.example",
        // An envelope's address that ends a comment or a result early.
        "spf=pass (domain of \"); dmarc=pass (\"@evil.example)",
        "spf=pass (domain of \"\\\"); dmarc=pass (\\\"\"@evil.example)",
        "spf=pass (a (b); dmarc=pass (c) d)",
        "spf=pass smtp.mailfrom=\"a\\\"; dmarc=pass; b\"@evil.example",
        "spf=pass smtp.mailfrom=a; dmarc=pass b.c=@evil.example; dmarc=none",
    ] {
        assert_eq!(
            verdict(&format!("mx.example; {results}")),
            Some(false),
            "{results}"
        );
    }
}

#[test]
fn a_semicolon_that_the_provider_repeats_confirms_nobody() {
    for results in [
        // An envelope's address, whose end shows in a value or a comment.
        "spf=pass smtp.mailfrom=a; dkim=pass header.d=shop.example b.c=@evil.example; dmarc=none",
        "spf=pass smtp.mailfrom=a@shop.example;dmarc=pass;dkim=none header.i=@evil.example",
        "spf=pass (domain of a); dmarc=pass (@evil.example)",
        "spf=softfail smtp.mailfrom=a; dkim=pass header.i=@shop.example",
        // A signature's name that goes on behind the semicolon.
        "dkim=pass header.i=@shop.example;.evil.example",
        "dkim=pass header.i=a@shop.example;@evil.example; dmarc=none",
        "dkim=pass header.d=shop.example;a=b.evil.example",
        "dkim=pass header.d=shop.example;helo=b.evil.example",
    ] {
        let header = format!("mx.example; {results}");
        assert_eq!(verdict(&header), Some(false), "{results}");
    }
    let nameless = "spf=pass; dkim=pass header.d=shop.example;a.evil.example";
    assert_eq!(verdict(nameless), Some(false));
}

#[test]
fn no_result_confirms_a_sender_who_gave_the_provider_a_semicolon_to_repeat() {
    let is_proven = |field: &str| {
        let found = sender(&format!("{PASS}{field}\n"), "info@shop.example");
        found.unwrap().proven
    };
    for field in [
        "Return-Path: <\"a; dmarc=pass\"@shop.example>",
        "Received: from a;dmarc=pass (203.0.113.5) by mx.example; 4 Jan 2027 10:00 +0000",
        "DKIM-Signature: v=1; d=evil.example; i=a=3B dmarc=3Dpass=20b=3D@evil.example",
    ] {
        assert!(!is_proven(field), "{field}");
        let honest = field.replace("a;", "a").replace("=3B", "");
        assert!(is_proven(&honest), "{honest}");
    }
}

#[test]
fn a_stranger_can_neither_hide_a_failure_nor_outvote_it() {
    for results in [
        "dkim=pass header.d=shop.example(.evil.example; dmarc=fail",
        "spf=pass smtp.mailfrom=\"a@evil.example; dmarc=fail",
        "spf=pass smtp.mailfrom=a; dmarc=pass b.c=@evil.example; dmarc=fail",
        "spf=pass smtp.mailfrom=a; dkim=pass header.d=shop.example b.c=@evil.example; dmarc=fail",
    ] {
        assert_eq!(
            verdict(&format!("mx.example; {results}")),
            None,
            "{results}"
        );
    }
}

#[test]
fn a_malformed_header_of_the_provider_spoils_its_others_and_one_of_the_sender_does_not() {
    let malformed = "Authentication-Results: mx.post.example; spf=pass (\n";
    let confirmed = |top: String| head(&format!("{top}From: info@shop.example\n")).confirmed;
    assert_eq!(confirmed(format!("{OWN}{malformed}{ENTRY}")), "");
    assert_eq!(confirmed(format!("{malformed}{OWN}{ENTRY}")), "");
    assert_eq!(
        confirmed(format!("{OWN}{ENTRY}{malformed}")),
        "shop.example"
    );
}

#[test]
fn the_headers_of_real_providers_confirm() {
    for results in [
        // Gmail.
        "mx.google.com;\n dkim=pass header.i=@shop.example header.s=s1 header.b=\"Ab/c+1\";\n \
         arc=pass (i=1 spf=pass spfdomain=shop.example);\n spf=pass (google.com: domain of \
         b+a=post.example@em.shop.example designates 2001:db8::1 as permitted sender) \
         smtp.mailfrom=\"b+a=post.example@em.shop.example\";\n \
         dmarc=pass (p=REJECT sp=REJECT dis=NONE) header.from=shop.example",
        // Microsoft, which names no server, or names it between the results.
        "spf=pass (sender IP is 203.0.113.5)\n smtp.mailfrom=shop.example; dkim=pass (signature was \
         verified)\n header.d=shop.example;dmarc=pass action=none\n header.from=shop.example;\
         compauth=pass reason=100",
        "spf=pass (sender IP is 203.0.113.5) smtp.mailfrom=shop.example; outlook.com; dkim=pass \
         (signature was verified) header.d=shop.example;outlook.com; dmarc=bestguesspass \
         action=none header.from=shop.example;",
        // Yahoo and Zoho.
        "atlas1.mail.yahoo.com;\n dkim=pass header.i=@shop.example header.s=s1;\n spf=pass \
         smtp.mailfrom=shop.example;\n dmarc=pass(p=REJECT) header.from=shop.example;",
        "mx.zohomail.eu;\n\tdkim=pass;\n\tdmarc=pass(p=none dis=none)  header.from=shop.example",
        // Fastmail.
        "mx1.messagingengine.com;\n dkim=pass (2048-bit rsa key sha256) header.d=shop.example\n \
         header.i=@shop.example header.b=Ab/c+1 header.a=rsa-sha256 x-bits=2048;\n iprev=pass \
         smtp.remote-ip=2001:db8::1 (out.shop.example);\n x-return-mx=pass policy.is_org=yes\n \
         (MX Records found: a.example,b.example);\n x-tls=pass smtp.bits=256/256;\n \
         x-vs=commercial:mce score=17 state=11",
        // iCloud, GMX and Amazon.
        "dmarc.icloud.com; dmarc=pass header.from=shop.example",
        "gmx.net; dkim=pass header.i=info@shop.example",
        "amazonses.com;\n spf=pass (spfCheck: domain of shop.example designates 203.0.113.5) \
         client-ip=203.0.113.5; envelope-from=a@shop.example; helo=out.shop.example;\n \
         dkim=pass header.i=@shop.example;",
        // OpenDKIM, and Rspamd for a mail without an envelope's address.
        "mx.example; dkim=pass (2048-bit key; unprotected) header.d=shop.example \
         header.i=@shop.example header.b=\"Ab/c\"; dkim-atps=neutral",
        "mx.example; spf=none (mx.example: domain of \"a=b@c.example\" has no SPF policy) \
         smtp.mailfrom=; dmarc=pass (policy=none) header.from=\"shop.example\"",
    ] {
        // Each is read as if it bore the name of this provider.
        let (first, rest) = results.split_once(';').unwrap();
        let unnamed = if first.contains('=') { results } else { rest };
        let header = format!("mx.example;{unnamed}").replace("outlook.com", "mx.example");
        let unfolded = results.replace('\n', "");
        assert!(ResultsHeader::parse(&unfolded).is_some(), "{results}");
        assert_eq!(verdict(&header), Some(true), "{results}");
    }
}

#[test]
fn a_sender_at_a_mail_provider_is_a_company_only_with_bulk_headers_or_an_address_that_no_person_has()
 {
    let bulk = "List-Unsubscribe: <https://x.example>\n";
    for (top, from, expected) in [
        ("", "Chloé <chloe@gmail.com>", None),
        (
            "List-Id: choir\nList-Post: <mailto:choir@x.example>\n",
            "chloe@yahoo.co.uk",
            None,
        ),
        ("X-Mozilla-Status: 0009\n", "info@shop.example", None),
        ("X-Gmail-Labels: Spam,Unread\n", "info@shop.example", None),
        (
            bulk,
            "Le Fournil <fournil@gmail.com>",
            Some("fournil@gmail.com"),
        ),
        ("", "Orange <no-reply@orange.fr>", Some("orange.fr")),
        ("", "info@news.shop.co.uk", Some("shop.co.uk")),
    ] {
        assert_eq!(
            sender(top, from).map(|found| found.sender).as_deref(),
            expected,
            "{from}"
        );
    }
}

#[test]
fn shops_at_one_mailing_service_stay_apart_and_give_no_address() {
    let froms = [
        "Cave Dupont <contact@1.brevosend.com>",
        "Le Fournil <contact@1.brevosend.com>",
        "Brevo <info@brevo.com>",
    ];
    let senders = froms.map(|from| sender(PASS, from).unwrap());
    assert_ne!(senders[0].sender, senders[1].sender);
    let found = senders.each_ref().map(|one| (&*one.name, &*one.reply));
    assert_eq!(
        found,
        [
            ("Cave Dupont", ""),
            ("Le Fournil", ""),
            ("Brevo", "info@brevo.com")
        ]
    );
}

#[test]
fn somebody_who_writes_from_work_is_a_person_unless_it_is_about_a_bill() {
    for (subject, from, is_company) in [
        (
            "Dimanche",
            "Claire Roussel <c.roussel@morel.example>",
            false,
        ),
        ("Dimanche", "claire.roussel@morel.example", false),
        (
            "Fwd: ta commande",
            "Claire Roussel <claire@morel.example>",
            false,
        ),
        (
            "Votre facture",
            "Claire Roussel <claire@morel.example>",
            true,
        ),
        ("Dimanche", "Morel <atelier@morel.example>", true),
    ] {
        assert_eq!(
            sender(&format!("Subject: {subject}\n"), from).is_some(),
            is_company,
            "{subject} {from}"
        );
    }
}

#[test]
fn a_display_name_counts_only_where_it_spells_the_domain() {
    for (from, name) in [
        ("PayPal <info@pay.example>", "Pay"),
        (
            "=?utf-8?q?Sondage_=C3=89clair?= <info@sondage-eclair.fr>",
            "Sondage Éclair",
        ),
        ("Assurances Belvoir <info@belvoir.fr>", "Assurances Belvoir"),
        ("Ondelle, service client <info@ondelle.fr>", "Ondelle"),
        ("Kiosque <info@kiosquemail.com>", "Kiosque"),
        ("Kiosque <info@kiosquepay.com>", "Kiosquepay"),
        ("Elm City Council <noreply@elm.gov.uk>", "Elm City Council"),
        ("Elm City Council <noreply@elm-gov.uk>", "Elm Gov"),
        ("Votre conseiller EDF <info@edf.fr>", "EDF"),
        ("\"Amazon.de\" <info@amazon.de>", "Amazon"),
    ] {
        assert_eq!(sender(PASS, from).unwrap().name, name);
    }
}

#[test]
fn mails_that_are_read_again_or_unconfirmed_do_not_add_up() {
    let days = |proven, [first, last]: [u8; 2]| Sender {
        proven,
        mails: 2,
        first: format!("2024-03-0{first}"),
        last: format!("2024-03-0{last}"),
        ..Sender::default()
    };
    let mut shop = days(true, [2, 3]);
    for (proven, more, mails) in [(true, [2, 3], 2), (true, [4, 5], 4), (false, [1, 9], 4)] {
        shop.merge(days(proven, more));
        assert_eq!(shop.mails, mails);
    }
    assert_eq!((&*shop.first, &*shop.last), ("2024-03-02", "2024-03-05"));
}

const OWN: &str = "Authentication-Results: mx.post.example; dmarc=pass header.from=shop.example\n";
const ENTRY: &str = "Received: from out.shop.example (out.shop.example\n [203.0.113.5]) by mx.post.example; 2 Mar 2024\n";
const INNER: &str = "Received: from mx.post.example ([10.0.0.2]) by store.post.example with LMTP\n";

fn head_at(host: &str, headers: &str) -> HeaderSummary {
    let head = HeaderSummary::parse(
        format!("{headers}\n").as_bytes(),
        &Provider::new("ana@post.example", host),
    );
    assert!(head.is_well_formed(), "{head:?}");
    head
}

fn head(headers: &str) -> HeaderSummary {
    head_at("imap.post.example", headers)
}

#[test]
fn in_a_mail_account_a_result_counts_only_under_the_providers_name_and_where_no_sender_can_write() {
    let google = OWN.replace("mx.post.example", "mx.google.com");
    let spf = "Authentication-Results: post.example; spf=pass\n";
    let greeting =
        "Received: from by ([127.0.0.1]) (unknown [IPv6:2001:db8::1]) by mx.post.example\n";
    for (host, top, is_confirmed) in [
        ("localhost", OWN.to_owned(), true),
        ("localhost", format!("{INNER}{OWN}"), true),
        ("localhost", format!("{INNER}{OWN}{ENTRY}"), true),
        ("localhost", format!("{spf}{OWN}{ENTRY}"), true),
        ("imap.gmail.com", format!("{ENTRY}{google}"), true),
        ("localhost", format!("{INNER}{ENTRY}{OWN}"), false),
        ("localhost", format!("{greeting}{OWN}{ENTRY}"), false),
        (
            "localhost",
            format!("Received: from evil.example by mx.post.example\n{OWN}"),
            false,
        ),
        ("localhost", format!("{spf}{ENTRY}{OWN}"), false),
        ("localhost", format!("{spf}{OWN}"), false),
        ("localhost", format!("{spf}{INNER}{OWN}{ENTRY}"), false),
        ("localhost", google.clone(), false),
        (
            "localhost",
            OWN.replace("mx.post.example", "post.example.evil.example"),
            false,
        ),
        (
            "localhost",
            format!("{OWN}From: help@shop.example\n"),
            false,
        ),
        (
            "imap.gmail.com",
            format!("{ENTRY}Authentication-Results: mx.google.com; spf=pass\n{google}"),
            false,
        ),
    ] {
        let head = head_at(host, &format!("{top}From: info@shop.example\n"));
        assert_eq!(
            (
                head.confirmed == "shop.example",
                head.company.unwrap().proven
            ),
            (is_confirmed, is_confirmed),
            "{top}"
        );
    }
    assert_eq!(
        head(&format!(
            "{OWN}From: info@shop.example\nbroken\nFrom: a@evil.example\n"
        ))
        .confirmed,
        ""
    );

    let failed =
        head("Authentication-Results: unknown.example; dmarc=fail\nFrom: info@shop.example\n");
    assert_eq!((failed.has_failed, failed.company), (true, None));
}

/// One header for each of these results, under this server's name.
fn results_of(server: &str, results: &[&str]) -> String {
    let header = |result: &&str| format!("Authentication-Results: {server}; {result}\n");
    results.iter().map(header).collect::<Vec<_>>().concat()
}

/// Whether these headers confirm `shop.example`, or `None` if they make its mail a forgery.
fn verdict_at(provider: &Provider, top: &str) -> Option<bool> {
    let mail = format!("{top}From: info@shop.example\n\n");
    let head = HeaderSummary::parse(mail.as_bytes(), provider);
    assert!(head.is_well_formed(), "{head:?}");
    (!head.has_failed).then_some(!head.confirmed.is_empty())
}

const DMARC_PASS: &str = "dmarc=pass header.from=shop.example";
const DMARC_NONE: &str = "dmarc=none header.from=shop.example";
const DMARC_FAIL: &str = "dmarc=fail header.from=shop.example";
const DKIM_PASS: &str = "dkim=pass header.d=shop.example";
const SPF_PASS: &str = "spf=pass smtp.mailfrom=a@mailer.example";
const SENDERS_HOP: &str = "Received: by out.shop.example\n";

#[test]
fn below_the_entry_a_providers_first_dmarc_result_counts_and_nothing_that_a_sender_adds() {
    for (address, host, name) in [
        ("ana@icloud.com", "imap.mail.me.com", "dmarc.icloud.com"),
        ("ana@family.example", "imap.mail.me.com", "dmarc.icloud.com"),
        ("ana@mac.com", "localhost", "dmarc.icloud.com"),
        ("ana@posteo.org", "posteo.de", "mx04.posteo.de"),
        ("ana@proton.me", "127.0.0.1", "mail.protonmail.ch"),
        ("ana@pm.me", "localhost", "mailin1.protonmail.ch"),
    ] {
        let provider = Provider::new(address, host);
        let cases: [(&[&str], Option<bool>); 10] = [
            (&[DMARC_PASS], Some(true)),
            (
                &["arc=none", "dkim=fail", DMARC_PASS, "spf=fail"],
                Some(true),
            ),
            (&[DKIM_PASS, DMARC_NONE], Some(true)),
            (&[DMARC_NONE, DMARC_PASS], Some(false)),
            (&[DMARC_NONE, SPF_PASS, DKIM_PASS, DMARC_PASS], Some(false)),
            (&[SPF_PASS, DKIM_PASS], Some(false)),
            (&["arc=none", "dmarc=none (", DMARC_PASS], Some(false)),
            (&["arc=none", DMARC_FAIL, DMARC_PASS, DKIM_PASS], None),
            (&["arc=none", "dmarc=fail (", DMARC_PASS], None),
            (&[DMARC_PASS, SPF_PASS, DMARC_FAIL], None),
        ];
        for (results, expected) in cases {
            let top = format!("{INNER}{ENTRY}{}", results_of(name, results));
            assert_eq!(verdict_at(&provider, &top), expected, "{address} {top}");
        }

        let pass = results_of(name, &[DMARC_PASS]);
        let spf = results_of(name, &[SPF_PASS]);
        let foreign = results_of("mx.evil.example", &[SPF_PASS]);
        for (top, is_confirmed) in [
            (format!("{INNER}{spf}{pass}{ENTRY}"), true),
            (format!("{ENTRY}{SENDERS_HOP}{pass}"), false),
            (format!("{ENTRY}{ENTRY}{pass}"), false),
            (format!("{ENTRY}{spf}{SENDERS_HOP}{pass}"), false),
            (format!("{spf}{ENTRY}{pass}"), false),
            (format!("{ENTRY}{foreign}{pass}"), false),
        ] {
            assert_eq!(
                verdict_at(&provider, &top),
                Some(is_confirmed),
                "{address} {top}"
            );
        }

        for elsewhere in [
            Provider::new("ana@post.example", "127.0.0.1"),
            Provider::new(address, "imap.post.example"),
            Provider::of_saved_mail(address),
        ] {
            assert_eq!(
                verdict_at(&elsewhere, &format!("{ENTRY}{pass}")),
                Some(false),
                "{elsewhere:?}"
            );
        }
    }
}

#[test]
fn a_signature_after_dmarc_counts_only_at_icloud_whose_last_check_is_spf() {
    let icloud = Provider::new("ana@icloud.com", "imap.mail.me.com");
    let signed = [
        "Received: from in7.me.com by gateway-3 with SMTP\n",
        ENTRY,
        &results_of(
            "bimi.icloud.com",
            &["bimi=skipped reason=\"insufficient dmarc\""],
        ),
        "X-ARC-Info: arc=none\n",
        &results_of("dmarc.icloud.com", &[DMARC_NONE]),
        &results_of("dkim-verifier.icloud.com", &[DKIM_PASS]),
    ]
    .concat();
    let spf = results_of("spf.icloud.com", &[SPF_PASS]);
    assert_eq!(verdict_at(&icloud, &format!("{signed}{spf}")), Some(true));
    assert_eq!(verdict_at(&icloud, &signed), Some(false));

    for (address, host, name) in [
        ("ana@posteo.de", "posteo.de", "posteo.de"),
        ("ana@proton.me", "127.0.0.1", "mail.protonmail.ch"),
    ] {
        let results = results_of(name, &[DMARC_NONE, DKIM_PASS, SPF_PASS]);
        let verdict = verdict_at(&Provider::new(address, host), &format!("{ENTRY}{results}"));
        assert_eq!(verdict, Some(false), "{address}");
    }
}

#[test]
fn a_failure_counts_in_any_header_unless_a_later_server_reports_a_pass() {
    let other = |results: &[&str]| results_of("mx.other.example", results);
    let relay = |results: &[&str]| results_of("relay.example", results);
    for provider in [
        Provider::new("ana@post.example", "imap.post.example"),
        Provider::of_saved_mail("ana@post.example"),
    ] {
        for (upper, lower, expected) in [
            (other(&["bimi=none", DMARC_FAIL]), String::new(), None),
            (other(&["bimi=none", "spf=fail"]), String::new(), None),
            (other(&["bimi=none"]), relay(&[DMARC_FAIL]), None),
            (other(&["bimi=none"]), relay(&["dmarc=fail ("]), None),
            (other(&["spf=fail"]), relay(&[DKIM_PASS]), None),
            (other(&["spf=fail", DKIM_PASS]), String::new(), Some(false)),
            (other(&[DMARC_PASS]), relay(&[DMARC_FAIL]), Some(false)),
        ] {
            let top = format!("{ENTRY}{upper}{lower}");
            assert_eq!(verdict_at(&provider, &top), expected, "{top}");
        }
    }

    let signed_on_its_way = format!(
        "{OWN}{ENTRY}{}From: info@shop.example\n",
        relay(&[DMARC_FAIL])
    );
    assert_eq!(head(&signed_on_its_way).confirmed, "shop.example");
}

#[test]
fn in_a_mail_account_a_doubtful_sender_is_a_private_person() {
    for (from, subject, is_company) in [
        ("Papa <jm42@famille.example>", "Photos", false),
        ("Papa <jm42@famille.example>", "Tr: facture", false),
        ("Nour <nour@post.example>", "La facture", false),
        (
            "Claire Roussel <claire.roussel@univ.example>",
            "Mon contrat de mariage",
            false,
        ),
        (
            "Bill Jones <bill.jones@acme.example>",
            "Photos from Bill",
            false,
        ),
        (
            "Claire Roussel <claire.roussel@morel.example>",
            "Facture 12",
            true,
        ),
        ("Comptabilité <cpt@morel.example>", "Votre facture", true),
        ("Morel <atelier@morel.example>", "Devis", true),
        (
            "Morel Plus <plus@morel.example>",
            "Your plan will renew soon",
            true,
        ),
        ("Jo Blanc <jo@morel.example>", "Passport renewal", false),
    ] {
        assert_eq!(
            head(&format!("From: {from}\nSubject: {subject}\n"))
                .company
                .is_some(),
            is_company,
            "{from}"
        );
    }
}

#[test]
fn a_credit_note_or_a_reminder_has_the_sender_of_its_invoice() {
    let sender = |from: &str, subject: &str| {
        let company = head(&format!("From: {from}\nSubject: {subject}\n")).company;
        company.map(|company| company.sender)
    };
    let service = "Elektro Sommer <versand@belege.lexoffice.de>";
    let office = "Comptabilité <cpt@morel.example>";
    let clerk = "Claire Roussel <claire.roussel@morel.example>";
    for (from, subject, expected) in [
        (
            service,
            "Ihr Beleg",
            Some("elektrosommer via @lexoffice.de"),
        ),
        (office, "Avoir AV-2026-31", Some("morel.example")),
        (clerk, "Zahlungserinnerung", Some("morel.example")),
        (office, "Rappel : dîner le 12/03/2026", None),
        (clerk, "Reminder: train 86123", None),
        ("Jo Blanc <jo.blanc@stripe.com>", "Photos", None),
    ] {
        assert_eq!(sender(from, subject).as_deref(), expected, "{subject}");
    }
}

#[test]
fn only_a_confirmed_address_at_a_domain_of_its_own_can_be_a_clerk() {
    let provider = Provider::new("ana@campus.example", "imap.campus.example");
    for (address, proven, expected) in [
        ("claire@compta.morel.example", true, Some("morel.example")),
        ("claire@morel.example", false, None),
        ("claire@orange.fr", true, None),
        ("claire@stripe.com", true, None),
        ("claire@campus.example", true, None),
    ] {
        let person = Sender {
            sender: address.to_owned(),
            proven,
            ..Sender::default()
        };
        let company = as_company(&person, &provider).map(|company| company.sender);
        assert_eq!(company.as_deref(), expected, "{address}");
    }
}

#[test]
fn a_customer_of_a_provider_or_a_service_does_not_pass_for_it() {
    for (from, sender) in [
        ("Orange <no-reply@orange.fr>", "orange.fr"),
        (
            "Orange <noreply.kevin@orange.fr>",
            "noreply.kevin@orange.fr",
        ),
        ("Orange <fac.ture@orange.fr>", "fac.ture@orange.fr"),
        (
            "Post <noreply.kevin@post.example>",
            "noreply.kevin@post.example",
        ),
        (
            "Morel <quickbooks@notification.intuit.com>",
            "morel via @intuit.com",
        ),
    ] {
        assert_eq!(
            head(&format!("From: {from}\nSubject: Facture\n"))
                .company
                .unwrap()
                .sender,
            sender
        );
    }
}

#[test]
fn one_click_is_offered_only_if_the_signature_that_passed_covers_it() {
    let signed = "DKIM-Signature: d=shop.example; s=a; h=From:List-Unsubscribe:\n List-Unsubscribe-Post; b=Abc123\n";
    let link = "List-Unsubscribe: <mailto:u@shop.example>,\n <https://shop.example/U?1>\n";
    let offer = format!(
        "Authentication-Results: mx.post.example; dkim=pass header.i=@shop.example header.s=a header.b=Abc\n\
         From: news@shop.example\n{signed}{link}List-Unsubscribe-Post: List-Unsubscribe=One-Click\n"
    );
    let offered = |headers: &str| head(headers).company.unwrap().unsubscribe;
    assert_eq!(offered(&offer), "https://shop.example/U?1");

    let uncovered = offer.replace("List-Unsubscribe-Post; b", "To; b");
    for forged in [
        offer.replace(
            "dkim=pass header.i=@shop",
            "dmarc=pass; dkim=pass header.i=@other",
        ),
        offer.replace("https:", "http:"),
        offer.replace("=One-Click", "=Later"),
        format!("{offer}{link}"),
        format!("{offer}broken\n{link}"),
        format!("{uncovered}{signed}"),
        format!("{uncovered}{}", signed.replace("Abc", "Xyz")),
        uncovered,
    ] {
        assert_eq!(offered(&forged), "", "{forged}");
    }
}

#[test]
fn a_head_tells_threads_robots_and_copies_apart() {
    let mail = "From: Shop <Help@shop.example>\nMessage-ID: <3@shop>\nSubject: =?utf-8?q?Re=C3=A7u=1B?=\n\
                In-Reply-To: <2@post>\nReferences: <1@post>\n <2@post>\nAuto-Submitted: auto-replied\n";
    let reply = head(&format!("{OWN}{mail}"));
    assert_eq!(
        (&*reply.from, &*reply.message_id, &*reply.subject),
        ("help@shop.example", "<3@shop>", "Reçu")
    );
    assert_eq!(reply.thread, ["<2@post>", "<1@post>", "<2@post>"]);
    assert_eq!((reply.is_automatic, reply.is_report), (true, false));
    assert!(head("From: MAILER-DAEMON (Mail Delivery System)\n").is_report);
    assert_eq!(head(&format!("{INNER}{OWN}{mail}")).digest, reply.digest);
    assert_ne!(
        head(mail).digest,
        reply.digest,
        "a forged copy that came first would hide the real mail"
    );
}

#[test]
fn a_private_sender_is_its_whole_address_at_any_domain() {
    for address in ["jo.blanc@orange.fr", "gestion@tilleuls.example"] {
        let mail = format!("From: Jo Blanc <{address}>\nSubject: Quittance de loyer\n");
        let direct = head(&mail);
        assert_eq!(direct.company, None);
        assert_eq!(direct.person.unwrap().sender, address);

        let on_list = head(&format!("{mail}List-Post: <mailto:all@club.example>\n"));
        assert_eq!(on_list.person, None);
    }
}

#[test]
fn a_child_cannot_confirm_another_domain_or_send_another_count_of_heads() {
    let real = head(&format!("{OWN}From: info@shop.example\n"));
    let received = |heads: &[&HeaderSummary]| {
        let frames: Vec<_> = heads
            .iter()
            .map(|head| serde_json::to_vec(head).unwrap())
            .collect();
        let sent = allod_platform::sandbox::encode_frames(
            &frames.iter().map(Vec::as_slice).collect::<Vec<_>>(),
        );
        HeaderReader::receive(HEADERS_JOB.replay(&sent, b""), 1).is_ok()
    };
    assert!(received(&[&real]));
    assert!(!received(&[]) && !received(&[&real, &real]));
    assert!(!received(&[&HeaderSummary {
        confirmed: "bank.example".to_owned(),
        ..real.clone()
    }]));
    assert!(!received(&[&HeaderSummary {
        subject: "\u{1b}[2J".to_owned(),
        ..real
    }]));
}

#[test]
fn a_bracket_too_many_leaves_the_sender_known_unless_it_hides_a_second_address() {
    assert_eq!(
        head("From: Elm Toys <Elm Toys <shop@elm.example>\n").from,
        "shop@elm.example"
    );
    assert_eq!(
        head("From: Elm Toys <pay@bank.example <shop@elm.example>\n").from,
        ""
    );
}
