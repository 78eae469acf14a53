//! Browser tests of a request by letter, and of moving house.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    mail::MailServer,
};
use jiff::ToSpan;

use super::RUNS;
use crate::household::{
    bills::{day, invoice},
    insights::{bring_statement, enter},
    letters::{RENT, tenant},
    mailed_letters::{ANA, mail},
};

#[test]
fn a_letter_is_written_reminded_and_answered_in_a_browser() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = tenant(&world);
    let answer = world.directory().join("rent.csv");
    std::fs::write(&answer, RENT).unwrap();
    let link = ana.run("open")["url"].as_str().unwrap().to_owned();
    let go = |path: &str| browser.go(&format!("http://{}{path}", link.split('/').nth(2).unwrap()));
    let step = |selector: &str, title: &str, name: &str| {
        browser.follow(selector);
        browser.wait_for_text("main .top", title);
        browser.audit_screen(name);
    };
    browser.go(&link);
    go("/requests/new");
    browser.fill("#who", "Škoda");
    step("main button", "What do you want", "request-new");
    browser.fill("#email", "privacy@skoda.example");
    step(".decide button", "Your letter", "letter");
    step(".decide button", "Send your letter", "letter-sent");
    step("[value=sent]", "waiting", "request");
    ana.run("letter sent r- --on 2024-01-31");
    go("/requests");
    browser.audit_screen("requests");
    step("table a", "days late", "request-overdue");
    step("a[href$=reminder]", "Your reminder", "request-late");
    browser.follow(".decide button");
    browser.follow("[value=sent]");
    step("a[href$=complaint]", "Your complaint", "complaint");
    browser.follow("a.back");
    browser.click("#answer summary");
    browser.choose_file(&answer);
    browser.click("#what-answered");
    step("#answer button", "replied", "request-answered");
    browser.wait_for_text("main", "1 of 5 seem answered");
    go("/move");

    assert_eq!(browser.texts("#country :checked"), ["France"]);
    [
        ("#street", "8 rue des Glycines"),
        ("#postcode", "69003"),
        ("#city", "Lyon"),
    ]
    .iter()
    .for_each(|(id, text)| browser.fill(id, text));
    browser.run_script("document.querySelector('#on').value = '2024-01-15'");
    browser.audit_screen("move");
    step("main button", "Your address has changed", "move-checklist");
    step("#todo a.button", "about your move", "move-letter");
}

#[test]
fn a_household_cancels_a_contract_replies_and_prepares_a_move_in_english() {
    household_scenario(RUNS[0]);
}

#[test]
fn a_household_cancels_a_contract_replies_and_prepares_a_move_in_french() {
    household_scenario(RUNS[1]);
}

/// A tenant with a backup, monthly contracts, an insurance that renews soon, and a bill that is due
/// this week.
fn busy_household(world: &World) -> Node {
    let ana = tenant(world);
    let bill = world.directory().join("edf.pdf");
    let yearly = [-717, -352].map(|days| format!("{};PRLV SEPA MACIF;-561,80;EUR\n", day(days)));
    let mut paid = yearly.concat();
    for (days, row) in [
        (-25, "VIR PERMANENT SCI LES TILLEULS LOYER;-700,00"),
        (-17, "PRLV SEPA EDF;-68,00"),
        (-9, "PRLV SEPA TELORA TELECOM;-19,99"),
        (
            -2,
            "VIR SEPA RECU /DE VERRERIE MOREL SAS /MOTIF SALAIRE;2100,00",
        ),
    ] {
        let months = (0..12_i32).map(|months| day(days).saturating_sub(months.months()));
        paid.extend(months.map(|date| format!("{date};{row};EUR\n")));
    }

    bring_statement(world, &ana, &paid);
    ana.run("set 'contact/me/name=Ana Martin'");
    std::fs::write(
        &bill,
        invoice("EDF", "33118402771", "211.88", [day(-8), day(6)], "").factur_x(),
    )
    .unwrap();
    ana.run(&format!("import {}", bill.display()));
    ana.run(&format!(
        "backup create {}/ana.backup",
        world.directory().display()
    ));
    ana
}

fn household_scenario(habits: u8) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    browser.audits = true;
    browser.habits.keyboard = false;
    let ana = busy_household(&world);
    let says = |english, french| {
        if browser.habits.french {
            french
        } else {
            english
        }
    };
    let see = |path: &str, text: &str, name: &str| {
        browser.go(path);
        browser.wait_for_text("main", text);
        browser.audit_screen(name);
    };
    let step = |selector: &str, title: &str, name: &str| {
        browser.follow(selector);
        browser.wait_for_text("main .top", title);
        browser.audit_screen(name);
    };
    enter(&ana).submit(
        "/settings",
        "/settings/language",
        says("lang=en", "lang=fr"),
    );
    see(
        ana.run("open")["url"].as_str().unwrap(),
        "561",
        "household-today",
    );
    see("/import", "edf.pdf", "household-import");
    see("/contracts", "561", "household-contracts");
    see("/companies/EDF", "211", "household-company");

    browser.go("/companies/Telora Telecom");
    browser.click("#contracts details.more summary");
    step(
        "#contracts a[href*=cancel]",
        says("What kind of contract", "Quel type de contrat"),
        "cancel-kind",
    );
    step(
        "main button",
        says("Cancel with", "Résilier chez"),
        "cancel-rule",
    );
    browser.fill("#number", "77-1");
    browser.fill("#email", "clients@telora.example");
    step(
        "#notice .decide button",
        says("Your letter", "Votre lettre"),
        "cancel-letter",
    );
    step(
        ".decide button",
        says("Send your letter", "Envoyez votre lettre"),
        "cancel-send",
    );
    step("[value=sent]", says("waiting", "en attente"), "cancel-sent");
    let id = ana.items("letter list")[0]["request"].as_str().unwrap()[..10].to_owned();
    see("/contracts", says("Cancelled", "Résilié"), "cancel-renews");

    ana.run(&format!(
        "letter moving --street '8 rue des Glycines' --postcode 69003 --city Lyon --on {} --yes",
        day(33)
    ));
    browser.go("/move");
    browser.wait_for_text("#todo table", says("The bank", "La banque"));
    browser.audit_screen("move-contracts");

    let server = MailServer::start(&[ANA, "clients@telora.example"]);
    let subject = format!("{} {id}", says("Your request", "Votre demande"));
    let question = says(
        "\nPlease send us proof of your identity.",
        "\nMerci de nous envoyer votre passeport.",
    );
    server.put(
        ANA,
        "INBOX",
        &mail("clients@telora.example", "pass", &subject, question),
    );
    server.connect(&ana, ANA);
    see(
        &format!("/requests/{id}"),
        question.trim(),
        "request-replied",
    );
    assert_eq!(
        browser.run_script("return document.querySelector('#on').checkVisibility()"),
        false,
        "a mail has its own day"
    );
    step(
        "#replies a.button",
        says("Your reply", "Votre réponse"),
        "reply-write",
    );
    let passport = world
        .directory()
        .join(says("passport.pdf", "passeport.pdf"));
    std::fs::write(&passport, "%PDF").unwrap();
    browser.fill(
        "#text",
        says(
            "Hello,\nA copy of my passport is attached.",
            "Bonjour,\nVoici la copie de mon passeport.",
        ),
    );
    browser.choose_file(&passport);
    step(
        "[value=preview]",
        says("Check your reply", "Relisez votre réponse"),
        "reply-check",
    );
    step("form[action*=send] button", "Telora Telecom", "reply-sent");
    browser.wait_for_text("#said .done", "clients@telora.example");
}
