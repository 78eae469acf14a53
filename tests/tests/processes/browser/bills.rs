//! A browser test of bills, from the warning on Today to a corrected guess.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::{
    bills::{ACCOUNT, OTHER_ACCOUNT, day, invoice},
    insights::bring_statement,
};

#[test]
fn a_bill_is_checked_corrected_paid_and_found() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = world.person("ana");
    bring_statement(
        &world,
        &ana,
        &format!(
            "{};PRLV SEPA ONDELLE;-29,90;EUR\n{0};CHEQUE 1234567;-46,20;EUR\n",
            day(-4)
        ),
    );
    for (name, bytes) in [
        (
            "ondelle.pdf",
            invoice("Ondelle", "F-204", "29.90", [day(-9), day(5)], "").factur_x(),
        ),
        (
            "belvoir.pdf",
            invoice("Belvoir", "B-77", "64.20", [day(-8), day(4)], ACCOUNT).plain_pdf(),
        ),
    ] {
        std::fs::write(world.directory().join(name), bytes).unwrap();
        ana.run(&format!(
            "import {}",
            world.directory().join(name).display()
        ));
    }
    let step = |selector: &str, text: &str| {
        browser.follow(selector);
        browser.wait_for_text("main", text);
    };
    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#todo", "€64.20");
    browser.audit_screen("bills-today");
    step(
        "#todo .button[href^='/documents/']",
        "Allod has no record of a payment",
    );
    browser.wait_for_text("#paper b", "64.20");
    assert_eq!(
        browser.texts("main").concat().matches("Unchecked").count(),
        1
    );
    browser.audit_screen("bill-guessed");
    browser.click("#correct summary");
    browser.fill("#amount", "much");
    step("#correct button", "Enter an amount like 34.95");
    browser.fill("#amount", "46,20 €");
    step("#correct button", "may have settled it");
    assert!(!browser.texts("main").concat().contains("Unchecked"));
    browser.find("header.top form[action*='/paid']");
    browser.audit_screen("bill-maybe-paid");
    step("#paid button[name=payment]", "is marked as paid");
    let warning = browser.texts("#warnings").concat();
    assert!(
        warning.contains("never confirmed") && !warning.contains("before you pay"),
        "{warning}"
    );
    browser.click("#warnings summary");
    step("#warnings button", "You confirmed this bill");
    browser.audit_screen("bill-paid");

    browser.go("/data");
    step("nav.places a[href='/documents']", "no bill to pay");
    step("nav.local a[href$=paid]:not([aria-current])", "€46.20");
    browser.audit_screen("bills");
    browser.go("/documents?q=f-204");
    assert_eq!(browser.texts("tbody .name"), ["Ondelle"]);
    browser.go("/companies/Ondelle");
    browser.wait_for_text("#documents", "Paid");
    browser.audit_screen("bills-of-company");

    for (seller, reference, due, account) in [
        ("Belvoir", "B-78", -3, ACCOUNT),
        ("Belvoir", "B-79", 2, OTHER_ACCOUNT),
        ("Vidal", "V-1", 9, ""),
    ] {
        let file = world.directory().join("further.pdf");
        std::fs::write(
            &file,
            invoice(seller, reference, "120.00", [day(-20), day(due)], account).factur_x(),
        )
        .unwrap();
        ana.run(&format!("import {} --yes", file.display()));
    }
    browser.go("/documents");
    assert_eq!(browser.texts("tbody .tag"), ["Overdue", "Possible scam"]);
    assert_eq!(browser.texts("tfoot .number"), ["€120.00"]);
    browser.wait_for_text("#senders", "Do you know Vidal?");
    browser.audit_screen("bills-unpaid");
    step("tr.bad .name a", "Don’t pay yet");
    browser.audit_screen("bill-scam");
}
