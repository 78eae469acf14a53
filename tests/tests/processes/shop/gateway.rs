//! A company's gateway, as its programs see it: keys, the feed, reading, giving and rights.

mod access_control;
mod addresses;
mod age_checks;
mod idempotency;
mod idle_connections;
mod invoices;
mod message_threads;
pub mod parcels;
mod recipients;
mod restore;
mod retention_wording;
mod selling;
mod standby;
mod webhooks;

use std::{path::PathBuf, time::Duration};

use allod_harness::{
    Engine, Node, World,
    control::Response,
    eventually,
    http::{Client, Pending},
    pair, until,
};
use serde_json::{Value, json};

/// A company whose node runs with a gateway.
struct Shop {
    node: Node,
    /// `HOST:PORT` of the gateway.
    address: String,
}

impl Shop {
    fn of(mut node: Node) -> Self {
        node.run_with
            .extend(["--gateway".to_owned(), "127.0.0.1:0".to_owned()]);
        let mut shop = Self {
            node,
            address: String::new(),
        };
        shop.start();
        shop
    }

    fn start(&mut self) {
        let ready = self.node.start();
        assert_eq!(ready["role"], "writer");
        self.address = text(&ready["gateway"])
            .strip_prefix("http://")
            .expect("a URL")
            .to_owned();
    }

    fn key(&self, line: &str) -> String {
        text(&self.node.run(&format!("admin key add {line}"))["secret"])
    }

    /// Sends a call such as `GET /v1/feed`, and does not wait for its answer.
    fn send(&self, key: &str, call: &str, body: &Value) -> Pending<Response> {
        let body = if body.is_null() {
            String::new()
        } else {
            body.to_string()
        };
        let headers = format!("host: shop\nconnection: close\nauthorization: Bearer {key}");
        let client =
            Client::tcp(&self.address, Duration::from_secs(100)).expect("the gateway listens");
        client.send(call, &headers, body)
    }

    fn call(&self, key: &str, call: &str, body: Value) -> Response {
        answer(self.send(key, call, &body))
    }

    #[track_caller]
    fn ok(&self, key: &str, call: &str, body: Value) -> Value {
        let response = self.call(key, call, body);
        assert_eq!(response.status, 200, "{call}: {}", response.body);
        response.json()
    }

    #[track_caller]
    fn get(&self, key: &str, path: &str) -> Value {
        self.ok(key, &format!("GET {path}"), Value::Null)
    }

    /// The status and the id of a refusal, which must name no customer and no command.
    #[track_caller]
    fn refused(&self, key: &str, call: &str, body: Value) -> (u16, String) {
        let response = self.call(key, call, body);
        assert!(
            !response.body.contains("Ana") && !response.body.contains("Ben"),
            "{}",
            response.body
        );
        assert!(
            !response.body.contains("allod ") && !response.body.contains("\"--"),
            "{}",
            response.body
        );

        (
            response.status,
            response.json()["error"]["id"]
                .as_str()
                .unwrap_or(&response.body)
                .to_owned(),
        )
    }

    /// Pairs with a person, and returns their id.
    fn meets(&self, person: &Node) -> String {
        let name = pair(&self.node, person).scanner;
        text(&self.node.run(&format!("peer show {name}"))["id"])
    }

    /// The values that a key reads of a person.
    fn lent(&self, key: &str, person: &str) -> Value {
        let lent = self.get(key, &format!("/v1/people/{person}"))["lent"]
            .as_array()
            .expect("a list")
            .clone();
        lent.iter()
            .flat_map(|loan| loan["fields"].as_object().expect("fields").clone())
            .collect()
    }
}

fn answer(pending: Pending<Response>) -> Response {
    pending.wait().expect("the gateway answers")
}

#[track_caller]
fn text(value: &Value) -> String {
    value
        .as_str()
        .unwrap_or_else(|| panic!("no text: {value}"))
        .to_owned()
}

fn refusal(status: u16, id: &str) -> (u16, String) {
    (status, id.to_owned())
}

#[test]
fn a_connector_follows_the_feed_and_a_purge_waits_for_its_word() {
    let world = World::new(Engine::Sled);
    let mut shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let person = shop.meets(&ana);
    ana.run("set contact/me/city=Perpignan contact/me/email=ana@example.org");
    let city = text(&ana.run("lend shop contact/me/city --purpose delivery --yes")["grant"]);
    ana.run("lend shop contact/me/email --purpose care --yes");
    shop.node.run("admin system add crm");
    let crm = shop.key("crm --system crm --scope feed read:delivery");
    let desk = shop.key("desk --scope read:care --scope feed,metrics");

    // Each key reads its own purposes. The person reads that a system keeps, and that anybody else
    // used.
    until("the values", 30, || {
        shop.lent(&crm, &person) == json!({ "city": "Perpignan" })
    });
    until("the address", 30, || {
        shop.lent(&desk, &person) == json!({ "email": "ana@example.org" })
    });
    let has_used = |path: &str, is: &dyn Fn(&Value) -> bool| {
        until(path, 30, || {
            ana.items("loans used")
                .iter()
                .any(|used| used["path"] == path && is(used))
        });
    };
    has_used("contact/me/city", &|used| {
        used["kept"] == true && used["count"] == 0
    });
    has_used("contact/me/email", &|used| {
        used["kept"] == false && used["count"] != 0
    });
    let used = format!("POST /v1/people/{person}/used");
    let report = |path: &str, purpose: &str| json!({ "paths": [path], "purpose": purpose, "reason": "Parcel 7" });
    assert_eq!(
        shop.refused(&crm, &used, report("contact/me/email", "care")),
        refusal(403, "node-gateway-lacks-scope")
    );
    assert_eq!(
        shop.refused(&crm, &used, report("contact/me/email", "delivery")),
        refusal(403, "no-grant")
    );
    assert_eq!(
        shop.ok(&crm, &used, report("contact/me/city", "delivery"))["deliveries"][0]["peer"],
        person
    );
    has_used("contact/me/city", &|used| {
        used["reason"] == "Parcel 7" && used["count"] == 1
    });

    // A call that waits is answered by the change, and the cursor outlives a crash.
    let page = shop.get(&crm, "/v1/feed");
    assert_eq!(
        page["items"],
        json!([{ "person": person, "customer": null }])
    );
    let early = text(&page["cursor"]);
    let waiting = shop.send(
        &crm,
        &format!("GET /v1/feed?after={early}&wait=60"),
        &Value::Null,
    );
    ana.run(&format!("revoke {city} --yes"));
    assert_eq!(answer(waiting).json()["items"], page["items"]);
    until("the revocation", 30, || {
        shop.lent(&crm, &person) == json!({})
    });
    let metrics = || shop.call(&desk, "GET /metrics", Value::Null).body;
    let counts = eventually("the count", 60, || {
        Some(metrics()).filter(|all| all.contains("allod_purges_waiting 1\n"))
    });
    assert!(
        counts.ends_with("# EOF\n")
            && !["Ana", "crm", "city", &person]
                .iter()
                .any(|name| counts.contains(name))
    );
    shop.node.kill();
    shop.start();
    let done = |key: &str, cursor: &Value| {
        shop.call(key, "POST /v1/feed/done", json!({ "cursor": cursor }))
            .status
    };
    assert!(shop.get(&crm, "/v1/feed?after=&limit=&wait=")["items"].is_array());
    let late = shop.get(&crm, &format!("/v1/feed?after={early}"));
    assert_eq!(
        (&late["items"], &late["restarted"]),
        (&page["items"], &Value::Null)
    );
    assert_eq!(
        [done(&desk, &late["cursor"]), done(&crm, &page["cursor"])],
        [403, 200]
    );
    assert_eq!(shop.node.items("admin system list")[0]["behind"], 1);
    let purge = || ana.run(&format!("loans show {city}"))["purge"].clone();
    assert_eq!(purge(), "awaited");
    until("the confirmation", 60, || {
        ana.run("peer sync");
        done(&crm, &shop.get(&crm, "/v1/feed")["cursor"]) == 200 && purge() == "confirmed"
    });

    // Another feed's cursor begins again, and confirms nothing.
    let other = format!(
        "{}{}",
        if early.starts_with('0') { 1 } else { 0 },
        &early[1..]
    );
    assert_eq!(
        shop.get(&crm, &format!("/v1/feed?after={other}&wait=60"))["restarted"],
        true
    );
    assert_eq!(
        [done(&crm, &other.into()), done(&crm, &"7".into())],
        [409, 400]
    );

    let keys = shop.node.items("admin key list");
    assert_eq!(keys[0]["scopes"], json!(["feed", "read:DeliveryOfGoods"]));
    assert!(keys[0]["last_use"].is_string() && !json!(keys).to_string().contains(&crm));
    assert_eq!(shop.node.expect_refusal("admin system remove crm").exit, 2);
    shop.node.run("admin system remove crm --yes");
    shop.node.run("admin system add crm");
    assert_eq!(
        shop.refused(&crm, "GET /v1/feed", Value::Null),
        refusal(401, "keys-unauthorized")
    );
    for line in [
        "admin system add mirror",
        "admin key add m --scope feed --system mirror",
        "admin key add m --scope write",
    ] {
        assert_eq!(shop.node.expect_refusal(line).code, "usage", "{line}");
    }
}

/// The home of an invented customer, whose node is stopped when this is dropped.
struct Invented(Node);

impl Drop for Invented {
    fn drop(&mut self) {
        drop(self.0.try_run("stop"));
        drop(self.0.home.parent().map(std::fs::remove_dir_all));
    }
}

#[test]
fn a_web_site_connects_an_invented_customer_whose_request_a_system_answers() {
    let world = World::new(Engine::Redb);
    let shop = Shop::of(world.home("shop", "company"));
    shop.node.run("admin system add crm --rights");
    let site = shop.key("site --scope connect ask feed read:delivery");
    let crm = shop.key("crm --system crm --scope rights");

    // A key neither sees nor ends an invitation that was made for no customer.
    let own = allod_harness::control::request(&shop.node, "POST", "/v1/invitations", "").json();
    let ends_own = format!("POST /v1/pairings/{}/confirm", text(&own["id"]));
    assert_eq!(
        shop.refused(&site, &ends_own, json!({ "same": false })),
        refusal(404, "no-such-pairing")
    );
    assert_eq!(shop.node.items("peer invitation list")[0]["state"], "open");
    for unnamed in [
        json!({ "customer": " ", "account": "ana" }),
        json!({ "customer": "C7", "account": " " }),
        json!({ "customer": "C7" }),
    ] {
        let answer = shop.call(&site, "POST /v1/invitations", unnamed);
        assert_eq!(answer.status, 400);
    }

    let ask = json!({ "selectors": ["contact/me/name", "contact/me/city"], "purpose": "delivery" });
    shop.node.run("admin app https://app.example");
    let invited = shop.ok(
        &site,
        "POST /v1/invitations",
        json!({ "customer": "C7", "account": "ana", "ask": ask, "svg": true }),
    );
    assert!(text(&invited["svg"]).starts_with("<svg"));
    let link = format!("https://app.example/#{}", text(&invited["invitation"]));
    let picture = allod_qr::Code::new(&link).unwrap().to_svg();
    assert_eq!(invited["link"], link);
    assert!(picture.ends_with(&*text(&invited["svg"])));
    let pairing = format!("/v1/pairings/{}", text(&invited["id"]));
    assert_eq!(shop.get(&site, &pairing)["stage"], "open");
    assert_eq!(
        shop.node.expect_refusal("demo customer ALLOD:NOTHING").code,
        "invalid"
    );
    let made = shop
        .node
        .run(&format!("demo customer {}", text(&invited["invitation"])));
    let mut customer = Invented(world.uninitialised_node("invented"));
    customer.0.home = PathBuf::from(text(&made["home"]));
    let comparing = shop.get(&site, &format!("{pairing}?seen=open"));
    assert_eq!(comparing["words"], made["words"]);
    shop.ok(
        &site,
        &format!("POST {pairing}/confirm"),
        json!({ "same": true }),
    );
    let paired = shop.get(&site, &format!("{pairing}?seen=waiting"));
    assert!(
        paired["customer"] == "C7" && !paired.to_string().contains(&text(&made["name"])),
        "{paired}"
    );
    let person = text(&paired["person"]);
    let found =
        |number: &str| shop.get(&site, &format!("/v1/people?customer={number}"))["items"].clone();
    assert_eq!(
        found("C7"),
        json!([{ "person": person, "customer": "C7", "state": "paired" }])
    );
    shop.ok(
        &site,
        &format!("PUT /v1/people/{person}"),
        json!({ "customer": "C8" }),
    );
    assert_eq!(
        [found("C7"), found(""), found("C8")[0]["person"].clone()],
        [json!([]), json!([]), json!(person)]
    );

    let later =
        json!({ "selectors": ["contact/me/street"], "purpose": "delivery", "lasts_s": 86_400 });
    shop.ok(&site, &format!("POST /v1/people/{person}/asks"), later);
    let asks = eventually("the asks", 30, || {
        Some(customer.0.items("request list --in")).filter(|asks| asks.len() == 2)
    });
    asks.iter().for_each(|ask| {
        drop(
            customer
                .0
                .run(&format!("request answer {} --yes", text(&ask["ask"]))),
        )
    });
    until("the address", 30, || {
        let lent = shop.lent(&site, &person);
        lent["name"] == made["name"] && lent["street"].is_string()
    });

    customer.0.run("letter write shop access --yes");
    let open = eventually("the request", 30, || {
        shop.get(&crm, "/v1/rights")["items"].get(0).cloned()
    });
    assert_eq!(
        (&open["person"], &open["waiting_for"]),
        (&json!(person), &json!(["crm"]))
    );
    let part = format!("PUT /v1/people/{person}/rights/{}", text(&open["request"]));
    let ticket =
        json!({ "records": [{ "record": "ticket/9", "fields": { "subject": "Late parcel" } }] });
    let unbound = shop.key("unbound --scope rights");
    assert_eq!(
        shop.refused(&unbound, &part, json!({})),
        refusal(403, "node-gateway-needs-system")
    );
    assert_eq!(shop.ok(&crm, &part, ticket), json!({ "waiting_for": [] }));
}

#[test]
fn a_record_reaches_its_customer_alone_once_and_takes_nothing_else_along() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let ben = world.person("Ben");
    let hers = shop.meets(&ana);
    let his = shop.meets(&ben);
    let key = shop.key("till --scope give connect feed");
    let put = |person: &str, record: &str| format!("PUT /v1/people/{person}/records/{record}");
    let give = |person: &str, record: &str, fields: Value| {
        shop.ok(&key, &put(person, record), json!({ "fields": fields }))
    };
    let refused = |person: &str, record: &str, fields: Value| {
        shop.refused(&key, &put(person, record), json!({ "fields": fields }))
    };
    let has = |node: &Node, kind: &str| {
        node.try_run(&format!("data list {kind}"))
            .map_or(0, |all| all["items"].as_array().map_or(0, Vec::len))
    };
    let entries = || {
        shop.node
            .items("log Ana")
            .iter()
            .filter(|entry| entry["direction"] == "sent")
            .count()
    };

    // A customer number that spells another customer's id does not draw that one's invoices.
    shop.ok(
        &key,
        &format!("PUT /v1/people/{his}"),
        json!({ "customer": hers }),
    );
    assert_eq!(
        give(
            &hers,
            "invoice/7",
            json!({ "total": "42.00", "paid": false })
        )["deliveries"][0]["peer"],
        hers
    );
    give(&hers, "invoice/8", json!({ "total": "9.90" }));
    until("two invoices", 30, || has(&ana, "invoice") == 2);
    let before = entries();
    assert_eq!(
        give(
            &hers,
            "invoice/7",
            json!({ "total": "42.00", "paid": false })
        ),
        json!({ "deliveries": [] })
    );
    assert_eq!(
        (entries(), shop.node.items("loans --given").len()),
        (before, 1)
    );
    give(&hers, "invoice/7", json!({ "paid": true }));
    until("the payment", 30, || {
        let paid = |record: &Value| ana.try_run(&format!("get {}/paid", text(&record["id"])));
        ana.items("data list invoice")
            .iter()
            .flat_map(paid)
            .any(|read| read["items"][0]["value"] == true)
    });

    shop.node
        .run("set invoice/1/total=1 contact/me/city=Nantes");
    shop.node
        .run("set invoice/8/margin=3 note/1/text=Rude --about Ana");
    for (person, record, fields, expected) in [
        (
            &*his,
            "invoice/7",
            json!({ "total": "1" }),
            refusal(409, "give-taken"),
        ),
        (
            &hers,
            "invoice/1",
            json!({ "total": "1" }),
            refusal(409, "give-taken"),
        ),
        (
            "everybody",
            "contact/me",
            json!({ "city": "Brest" }),
            refusal(409, "give-own-details"),
        ),
        (
            &hers,
            "transaction/9",
            json!({ "description": "Tea", "amount": "much" }),
            refusal(400, "bad-value"),
        ),
        (
            &hers,
            "rule/9",
            json!({ "who": "shop" }),
            refusal(400, "reserved-kind"),
        ),
        (&hers, "invoice/9", json!({}), refusal(400, "give-empty")),
        (
            &hers[..10],
            "invoice/9",
            json!({ "total": "1" }),
            refusal(404, "gateway-no-person"),
        ),
    ] {
        assert_eq!(refused(person, record, fields), expected, "{record}");
    }
    assert_eq!(
        [has(&shop.node, "invoice"), has(&shop.node, "transaction")],
        [3, 0]
    );

    // The margin of one invoice and the shop's own note stay here, although she is given another of
    // each.
    give(&hers, "invoice/7", json!({ "margin": "1" }));
    give(&hers, "note/2", json!({ "text": "Thank you" }));
    assert_eq!(
        give("everybody", "price/tea", json!({ "amount": 3.5 })),
        json!({ "deliveries": [] })
    );
    until("the note", 30, || has(&ana, "note") > 0);
    assert_eq!(
        [has(&ana, "note"), has(&ana, "price"), has(&ben, "invoice")],
        [1, 0, 0]
    );
    assert_eq!(
        ana.get(&format!(
            "{}/text",
            text(&ana.items("data list note")[0]["id"])
        )),
        "Thank you"
    );
    let margin = |record: &Value| ana.try_run(&format!("get {}/margin", text(&record["id"])));
    assert_eq!(
        ana.items("data list invoice")
            .iter()
            .flat_map(margin)
            .count(),
        1
    );

    ana.run("data gift refuse shop invoice");
    until("the refusal", 30, || {
        shop.node
            .items("loans --given")
            .iter()
            .any(|gift| gift["given_back"] == true)
    });
    assert_eq!(
        refused(&hers, "invoice/9", json!({ "total": "1" })),
        refusal(409, "give-refused")
    );

    let first = shop.get(&key, "/v1/people?limit=1");
    let second = shop.get(
        &key,
        &format!("/v1/people?limit=1&after={}", text(&first["next"])),
    );
    let both = json!({ "items": [first["items"][0], second["items"][0]] });
    assert_eq!(
        (shop.get(&key, "/v1/people"), &second["next"]),
        (both, &Value::Null)
    );
}
