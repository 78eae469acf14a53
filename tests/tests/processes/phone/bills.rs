//! What reaches a phone that was closed: a shop's invoices, and a loan's lapse.

use std::fs;

use allod_harness::{control, until};
use data_encoding::BASE64;
use serde_json::{Value, json};

use super::{Counter, jump, shifted_clock};

const PDF: &[u8] = b"%PDF-1.4 six bottles %%EOF";

/// Sends the shop's only customer an invoice with [`PDF`].
fn send_invoice(counter: &Counter, number: &str, total: &str, due: &str) {
    let invoice = json!({
        "number": number,
        "issue_date": "2020-01-06",
        "due_date": due,
        "currency": "EUR",
        "total_with_vat": total,
        "original": BASE64.encode(PDF),
    });
    post_invoice(counter, &invoice);
}

fn post_invoice(counter: &Counter, invoice: &Value) {
    let customer = counter.shop.items("peer list")[0]["id"].clone();
    let path = format!("/v1/peers/{}/invoices", customer.as_str().unwrap());
    let answer = control::request(&counter.shop, "POST", &path, &invoice.to_string());
    assert_eq!(answer.status, 200, "{answer:?}");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn each_invoice_reaches_today_with_its_amount_and_she_accepts_once_and_saves_its_pdf() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    counter.lend(&phone);
    phone.audits = true;

    phone.go("about:blank");
    send_invoice(&counter, "2020/1", "86.40", "2099-01-25");
    counter.open(&phone);
    phone.wait_for_text("#todo", "€86.40 to pay");
    phone.wait_for_text("#todo", "due 25 January 2099");
    phone.follow("#todo a[data-to^='/documents/']");
    phone.wait_for_text(".figures", "€86.40");
    phone.audit_screen("phone-bill");

    phone.click("a[data-to^='/files/']");
    let saved = counter.world.directory().join("2020-1.pdf");
    until("the PDF is saved", 60, || {
        fs::read(&saved).is_ok_and(|bytes| bytes == PDF)
    });
    phone.follow("[value=yes]");

    send_invoice(&counter, "2020/2", "12.00", "2020-02-01");
    phone.wait_for_text("#todo", "€12.00 to pay");
    phone.wait_for_text("#todo", "Paid or not?");
    phone.follow("#todo a[data-to^='/documents/']");
    phone.follow("form[action*='/paid'] button");
    phone.wait_for_text("main .rows", "Paid");
    phone.audit_screen("phone-bills");

    jump(&phone, "/");
    let todo = phone.texts("#todo").remove(0);
    assert!(
        todo.contains("€86.40") && !todo.contains("€12.00"),
        "{todo}"
    );
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn paying_the_rest_of_a_credited_invoice_leaves_nothing_owed_and_can_be_undone() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    counter.lend(&phone);
    send_invoice(&counter, "2020/1", "86.40", "2099-01-25");
    jump(&phone, "/");
    phone.wait_for_text("#todo", "€86.40 to pay");
    phone.follow("#todo a[data-to^='/documents/']");
    phone.follow("[value=yes]");

    let credit_note = json!({
        "number": "2020/2",
        "issue_date": "2020-01-05",
        "currency": "EUR",
        "total_with_vat": "-20.00",
        "preceding_invoice": "2020/1",
    });
    post_invoice(&counter, &credit_note);
    phone.wait_for_text("#todo", "€66.40 to pay");
    phone.follow("#todo a[data-to^='/documents/']");
    phone.follow("form[action*='/paid'] button");
    phone.wait_for_text("main .rows", "Paid");
    let bills = phone.texts("main").remove(0);
    assert!(
        bills.contains("Settled") && !bills.contains("owed to you"),
        "{bills}"
    );

    phone.follow("main .rows a");
    phone.follow("form[action*='/paid'] button");
    phone.wait_for_text(".figures", "€66.40");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn today_promises_nothing_while_the_relay_cannot_be_read_and_says_that_a_loan_has_lapsed() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    counter.lend(&phone);
    jump(&phone, "/");
    phone.wait_for_text("#todo", "Nothing to do");
    phone.wait_for_text("#holders", "Lapses on");

    let no_relay = format!(
        "const reach = fetch;
         fetch = (to, ...more) => String(to.url ?? to).startsWith({})
           ? Promise.reject(new TypeError()) : reach(to, ...more); {}",
        json!(counter.relay_url),
        shifted_clock(91)
    );
    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": no_relay }),
    );
    counter.open(&phone);
    phone.wait_for_text("#todo", "couldn’t check for messages");
    assert!(!phone.texts("#todo")[0].contains("Nothing to do"));
    phone.wait_for_text("#holders", "Lapsed on");
}
