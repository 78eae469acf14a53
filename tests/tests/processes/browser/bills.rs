//! A browser test of bills, from Today to a corrected guess, a due day and the older bills.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};
use allod_tests::sample_bills::Invoice;

use crate::household::{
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
            "{};PRLV SEPA ONDELLE;-29,90;EUR\n{0};CHEQUE 1234567;-46,20;EUR\n{};CB MONOPRIX;-8,00;EUR\n",
            day(-4),
            day(-60)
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
        "#todo a[id^='item-'][href^='/documents/']",
        "Is the bank account right?",
    );
    browser.wait_for_text("#document b", "64.20");
    browser.wait_for_text("main", "Read from the text");
    assert!(!browser.texts("main").concat().contains("Pay by transfer"));
    browser.audit_screen("bill-guessed");
    browser.click("#warnings summary");
    step("#warnings details button", "You confirmed this bill");
    browser.click("#correct summary");
    browser.fill("#amount", "much");
    step("#correct button", "Enter an amount like 34.95");
    browser.fill("#amount", "46,20 €");
    step("#correct button", "may have settled it");
    assert!(
        !browser
            .texts("main")
            .concat()
            .contains("Read from the text")
    );
    browser.find("header.top form[action*='/paid']");
    browser.audit_screen("bill-maybe-paid");
    step("#paid button[name=payment]", "is marked as paid");
    browser.audit_screen("bill-paid");

    browser.go("/data");
    step("nav.places a[href='/documents']", "no bill to pay");
    step("nav.local a[href$=paid]:not([aria-current])", "€46.20");
    browser.audit_screen("bills");
    browser.go("/documents?q=f-204");
    assert_eq!(browser.texts("tbody .name"), ["Unknown sender"]);
    step("tbody .name a", "Is this file really from Ondelle?");
    step("#warnings button[value=yes]", "Document from Ondelle");
    browser.go("/companies/Ondelle");
    browser.wait_for_text("#documents", "Paid");
    browser.audit_screen("bills-of-company");

    let overdue = invoice("Belvoir", "B-78", "120.00", [day(-20), day(-3)], ACCOUNT);
    let forged = invoice(
        "Belvoir",
        "B-79",
        "310.00",
        [day(-2), day(2)],
        OTHER_ACCOUNT,
    );
    for bill in [
        overdue,
        forged,
        Invoice::new("Vidal", "V-3", &day(-20).to_string(), "80.00"),
        Invoice::new("Vidal", "V-2", &day(-300).to_string(), "15.00"),
        Invoice::new("Vidal", "V-1", &day(-400).to_string(), "25.00"),
    ] {
        let file = world.directory().join("further.pdf");
        std::fs::write(&file, bill.factur_x()).unwrap();
        ana.run(&format!("import {} --yes", file.display()));
    }
    crate::household::insights::bring_recent_statement(&world, &ana, -2);
    browser.go("/documents");
    assert_eq!(
        browser.texts("tbody .tag"),
        ["Overdue", "Possible scam", "To pay"]
    );
    assert_eq!(browser.texts("tfoot .number"), ["€200.00"]);
    browser.audit_screen("bills-unpaid");
    step("tr.bad .name a", "Don’t pay yet");
    browser.audit_screen("bill-scam");

    browser.go("/documents");
    step("tbody a[href$='#due-day']", "When is it due?");
    browser.audit_screen("bill-without-due-day");

    // She keeps the newer of two old bills open.
    browser.go("/documents");
    step("#questions .button", "Are 2 older bills paid?");
    browser.audit_screen("bills-earlier");
    browser.click("input[name=open]");
    step("button[value=paid]", "apart from any you kept open");
    assert_eq!(browser.texts("tfoot .number"), ["€215.00"]);
}
