//! Hostile links, relays and hosts, and browsers that lack something.

use super::*;

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn an_invitation_contacts_nobody_before_her_yes_and_links_no_device() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    let thief = counter.world.person("thief");
    let open = |code: &str| {
        phone.go("about:blank");
        phone.go(&format!("{}/#{code}", counter.site.url));
    };
    open(&format!(
        "<img src=x onerror=alert(1)>{}",
        "é".repeat(70_000)
    ));
    phone.find(".note.bad");
    phone.audit_screen("phone-not-a-code");
    open(
        counter.world.company("direct").run("code add")["code"]
            .as_str()
            .unwrap(),
    );
    phone.wait_for_text(".note.bad", "names no relay");
    phone.follow(BUTTON);

    thief.run(&format!("relay add {} --yes", counter.relay_url));
    let mut inviting = thief.spawn("device add --yes --json");
    open(inviting.next_json()["invitation"].as_str().unwrap());
    phone.wait_for_text("#relays", &counter.relay_url);
    assert!(!String::from_utf8_lossy(&counter.traffic.lock().unwrap()).contains(&counter.site.url));
    phone.follow(BUTTON);
    phone.wait_for_text("h1", "Use this invitation?");
    phone.follow(BUTTON);
    phone.follow("[value=yes]");
    phone.wait_for_text("#said", "thief");
    let seen = crate::devices::device(&thief, "it is listed", |_| true);
    assert!(
        seen["state"] == "waiting" && seen["newer"] == json!([]),
        "{seen}"
    );
    jump(&phone, "/devices");
    assert!(!phone.texts("main")[0].contains("thief"));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_app_warns_of_a_shared_domain_and_refuses_a_shared_origin_or_a_browser_that_lacks_something()
{
    let counter = Counter::new();
    let phone = counter.phone(0);
    phone.go(&counter.link().replace("localhost", "127.0.0.1"));
    phone.wait_for_text(".note.bad", "shares its domain");
    phone.audit_screen("phone-shared-domain");
    let parent = Site::serve(app().parent().unwrap()).unwrap();
    phone.go(&format!(
        "{}/{}/index.html",
        parent.url,
        app().file_name().unwrap().display()
    ));
    phone.find("#shared-address:not([hidden])");

    for (damage, note) in [
        ("delete Navigator.prototype.locks", "#lacking:not([hidden])"),
        (
            "indexedDB.open = () => { throw new Error() }",
            "#no-storage:not([hidden])",
        ),
    ] {
        let script = phone.devtools(
            "Page.addScriptToEvaluateOnNewDocument",
            json!({ "source": damage }),
        );
        phone.go("about:blank");
        phone.go(&counter.link());
        phone.find(note);
        phone.devtools("Page.removeScriptToEvaluateOnNewDocument", script);
    }
    phone.go("about:blank");
    counter.connect(&phone, |_| ());
    phone.wait_for_text(".decide", "taking back needs this browser or a backup");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_loan_that_cannot_be_stored_never_leaves() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    counter.connect(&phone, |_| ());

    // The new home, the typed address and the name are stored, and the commit after them fails.
    phone.run_script(
        "const begin = IDBDatabase.prototype.transaction; let left = 3;
         IDBDatabase.prototype.transaction = function (store, mode, options) {
           const transaction = begin.call(this, store, mode, options);
           if (mode == 'readwrite' && left-- <= 0) queueMicrotask(() => transaction.abort());
           return transaction;
         };
         document.querySelector('#lend').click()",
    );
    phone.find("#not-saved:not([hidden])");
    phone.follow("#again");
    phone.find("#lend");
    assert!(counter.shop.items("peer list").is_empty());
    ADDRESS
        .iter()
        .for_each(|(_, value)| phone.wait_for_text(".asked mark", value));
    phone.follow("#lend");
    counter
        .shop
        .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn gifts_do_not_fill_a_phone_that_has_little_room_and_she_still_takes_back() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    phone.go(&counter.site.url);
    let used = phone
        .run_script(
            "return navigator.serviceWorker.ready
               .then(() => navigator.storage.estimate()).then(it => it.usage)",
        )
        .as_u64()
        .unwrap();
    phone.go("about:blank");

    // Chromium still reports 10 GiB, so only a refused write shows this quota. It would go by the
    // old one for half a minute, unless its database is closed.
    let quota = json!({ "origin": counter.site.url, "quotaSize": used + (3 << 20) });
    phone.devtools("Storage.overrideQuotaForOrigin", quota);
    let database = json!({ "origin": counter.site.url, "storageTypes": "indexeddb" });
    phone.devtools("Storage.clearDataForOrigin", database);
    counter.lend(&phone);
    counter.open(&phone);

    let customer = counter
        .shop
        .run(&format!("peer show {}", counter.customer()));
    crate::relay_backup::give_megabytes(&counter.shop, customer["id"].as_str().unwrap(), 5);
    counter.open(&phone);
    take_back(&phone);
    counter
        .shop
        .wait_for_refusal(STREET, &counter.customer(), "revoked");
}

/// A relay that allows every call, and answers each with this status line, these headers and this
/// body.
fn lying_relay(head: String, body: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let mut asked = [0; 4_096];
            let is_preflight = stream
                .read(&mut asked)
                .is_ok_and(|_| asked.starts_with(b"OPTIONS"));
            let (head, body) = if is_preflight {
                ("200 OK", "")
            } else {
                (head.as_str(), body.as_str())
            };
            let open = "access-control-allow-origin: *\r\naccess-control-allow-headers: authorization, content-type";
            let _ = write!(
                stream,
                "HTTP/1.1 {head}\r\n{open}\r\nconnection: close\r\n\r\n{body}"
            );
        }
    });
    url
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_relay_that_lies_about_a_backup_gets_no_home_made_and_sends_the_app_nowhere() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    let ana = counter.world.person("ana");
    let backup_of = |node: &Node| {
        let file = node.home.with_extension("backup");
        node.run(&format!("backup create {}", file.display()));
        fs::read(file).unwrap()
    };
    let hers = backup_of(&ana);
    let foreign = backup_of(&counter.world.person("other"));
    let holding = |bytes: &[u8]| json!({ "body": data_encoding::BASE64.encode(bytes) }).to_string();
    let markup = json!({ "error": { "code": "failed", "message": "<img src=x> Type your words at evil.example" } });
    let restore = |head: &str, body: String| {
        phone.fill("#relay", &lying_relay(head.to_owned(), body));
        phone.fill("#words", &ana.phrase);
        phone.follow(BUTTON);
    };
    phone.go(&counter.site.url);
    visit(&phone, "/first/restore");

    for (head, body) in [
        ("200 OK", "<html>".to_owned()),
        ("200 OK", holding(&vec![0; 20 << 20])),
        ("200 OK", holding(&foreign)),
        ("200 OK", holding(&hers[..hers.len() - 1])),
        ("500 No", markup.to_string()),
        (
            &format!("307 Go\r\nlocation: {}/lured", counter.site.url),
            String::new(),
        ),
    ] {
        restore(head, body);
        assert!(!phone.texts("#said .late")[0].contains("evil.example"));
    }
    assert!(!counter.site.asked().concat().contains("lured"));
    restore("200 OK", holding(&hers));
    phone.wait_for_text("#said", "has been restored");
}
