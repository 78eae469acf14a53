//! Installing the app, and Web Push in Firefox against a local push service.

use allod_harness::{browser::Browser, until};
use rusqlite::Connection;

use super::{Counter, jump, push_service::PushService, visit};

/// The mailboxes for which the relay has an endpoint.
fn subscribed_mailboxes(counter: &Counter) -> i64 {
    let file = counter.world.directory().join("relay/relay.sqlite");
    let sql = "SELECT count(endpoint) FROM pushes WHERE NOT is_muted";
    let database = Connection::open(file).unwrap();
    database.query_row(sql, [], |row| row.get(0)).unwrap()
}

/// Leaves the app for a page of its site that runs none of it.
fn close_app(counter: &Counter, phone: &Browser) {
    phone.go(&format!("{}/icon.png", counter.site.url));
}

/// Waits for a notification, closes it, and returns its title and its text.
fn take_notification(phone: &Browser) -> String {
    phone.run_script(
        "window.shown = null;
         const timer = setInterval(async () => {
           for (const registration of await navigator.serviceWorker.getRegistrations()) {
             for (const notice of await registration.getNotifications()) {
               window.shown = `${notice.title}: ${notice.body}`;
               notice.close();
               clearInterval(timer);
             }
           }
         }, 100)",
    );
    let shown = phone.wait_for_value("window.shown");
    shown.as_str().unwrap().to_owned()
}

#[test]
#[ignore = "it needs the app and Firefox: cargo xtask full phone"]
fn a_closed_app_is_woken_for_a_message_and_before_a_loan_lapses_until_she_mutes_or_says_no() {
    let service = PushService::start();
    let counter = Counter::with_relay_options(&["--push-service", &service.url]);
    let phone = Browser::firefox(counter.world.directory(), &service.firefox_preferences());
    let customer = counter.lend(&phone);
    assert!(service.state().keys.is_empty());
    assert_eq!(subscribed_mailboxes(&counter), 0);

    visit(&phone, "/install");
    phone.wait_for_text("main", "Your browser’s maker learns");
    until("Firefox connects", 60, || service.state().is_connected());
    phone.follow("#notify");
    until("the relay has her endpoint", 60, || {
        subscribed_mailboxes(&counter) == 1
    });

    close_app(&counter, &phone);
    counter
        .shop
        .run(&format!("message send {customer} 'Your order is ready.'"));
    assert_eq!(
        take_notification(&phone),
        "Allod: Something new is waiting. Open Allod to see it."
    );
    assert_eq!(service.state().delivered, 1);

    counter.open(&phone);
    phone.wait_for_value("document.querySelector(\"a[data-to^='/messages/']\")");
    visit(&phone, "/messages/");
    phone.wait_for_text("main", "Your order is ready.");
    for mailboxes in [0, 1] {
        phone.click("main .more summary");
        phone.follow("form[action*='mute'] button");
        until("the relay follows her muting", 60, || {
            subscribed_mailboxes(&counter) == mailboxes
        });
    }

    close_app(&counter, &phone);
    counter.clock.set("+84d");
    until("she is reminded", 60, || service.state().delivered == 2);
    take_notification(&phone);

    counter.open(&phone);
    jump(&phone, "/install");
    phone.follow("#stop");
    until("neither knows her subscription", 60, || {
        subscribed_mailboxes(&counter) == 0 && service.state().keys.is_empty()
    });
    assert_eq!(service.state().refused, []);
}
