//! Tests of counter codes and of invitations with a request, on real nodes.

use std::collections::BTreeSet;

use allod_harness::{
    BackgroundCommand, Engine, Node, World, control::request, eventually, free_port, raw_store,
    until,
};
use allod_protocol::step::table::Key;
use allod_tests::real::clock::Clock;
use serde_json::{Value, json};

use crate::household::insights::{enter, read};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";

#[test]
fn a_copied_name_is_lent_only_what_the_person_names_herself() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let bakery = world.company("Mill");
    let impostor = world.company("MiII");
    let code_of = |company: &Node| {
        let code = company.run("code add --ask contact/me/city --purpose delivery");
        code["code"].as_str().unwrap().to_owned()
    };
    ana.run("set contact/me/city=Lyon contact/me/name=Ana");
    ana.run(&format!("peer accept {} --lend --yes", code_of(&bakery)));
    ana.run("peer rename Mill bakery");

    let code = code_of(&impostor);
    let refused = ana.expect_refusal(&format!("peer accept {code} --lend --yes"));
    assert!(refused.message.contains("posing as"), "{}", refused.message);
    assert!(impostor.items("peer list").is_empty());

    // Connecting first, even under another name, and asking afterwards gains it nothing.
    ana.run(&format!("peer accept {code} --name bread --yes"));
    assert_eq!(ana.run("peer show bread")["calls_itself"], "MiII");
    let customer = impostor.items("peer list").remove(0);
    let customer = customer["id"].as_str().unwrap();
    impostor.run(&format!(
        "ask {customer} contact/me/city --purpose delivery"
    ));
    let open_ask = || {
        eventually("the request arrives", 60, || {
            let mut asks = ana.items("request list --in").into_iter();
            let open = asks.find(|ask| ask["state"] == "open")?;
            open["ask"].as_str().map(str::to_owned)
        })
    };
    let ask = open_ask();
    let refused = ana.expect_refusal(&format!("request answer {ask} --yes"));
    assert!(refused.message.contains("posing as"), "{}", refused.message);
    let refused = ana.expect_refusal(&format!("peer accept {code} --lend --yes"));
    assert!(refused.message.contains("posing as"), "{}", refused.message);
    let sheet = enter(&ana).get(&format!("/asks/{ask}")).body;
    assert!(sheet.contains("Anyone can copy a name"), "{sheet}");
    assert!(!sheet.contains(r#"value="contact/me/city" checked"#));

    // Once she has decided to trust it, she is not warned again.
    ana.run(&format!(
        "request answer {ask} --only contact/me/city --yes"
    ));
    impostor.run(&format!("ask {customer} contact/me/name --purpose care"));
    let ask = open_ask();
    let sheet = enter(&ana).get(&format!("/asks/{ask}")).body;
    assert!(sheet.contains(r#"value="contact/me/name" checked"#));
    ana.run(&format!("request answer {ask} --yes"));
}

#[test]
fn a_printed_code_connects_and_lends_after_a_restart_until_it_is_withdrawn() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = world.person("ana");
    let ben = world.person("ben");
    let picture = world.directory().join("code.png").display().to_string();
    assert_eq!(ana.expect_refusal("code add").code, "usage");
    assert_eq!(
        shop.expect_refusal(&format!("code show --png {picture}"))
            .code,
        "usage"
    );
    assert_eq!(
        shop.expect_refusal("code add --ask contact/me --purpose delivery")
            .code,
        "usage"
    );
    let code = shop.run(
        "code add --ask contact/me/city --optional contact/me/phone --purpose delivery --for 30d",
    );
    let id = code["id"].as_str().unwrap();
    let text = code["code"].as_str().unwrap();
    let said = shop
        .run_text(&format!("code show --png {picture}"))
        .expect_success()
        .stdout_text();
    assert!(
        said.contains(text) && said.contains("only works on this computer"),
        "{said}"
    );
    shop.kill();
    shop.start();

    let connected = ana.run(&format!("peer accept --image {picture} --yes"));
    let customer = shop.items("peer list").remove(0);
    assert_eq!(
        (&customer["number"], &customer["by_code"]),
        (&connected["number"], &true.into())
    );
    assert!(customer["account"].is_null() && connected["words"].is_null());
    assert!(ana.items("loans").is_empty());

    // The same code again only says that she is there, unless she asks to lend.
    let here = ana.run(&format!("peer accept {text} --yes"));
    assert_eq!(
        (&here["delivery"], &here["number"], &here["grants"]),
        (&json!("delivered"), &customer["number"], &json!([]))
    );
    let lend = format!("peer accept {text} --lend --yes");
    assert_eq!(ana.expect_refusal(&lend).code, "not_found");
    ana.run("set contact/me/city=Lyon contact/me/phone=0639981234");
    let lent = ana.run(&lend);
    assert_eq!(lent["lend"], json!(["contact/me/city"]));
    assert!(lent["until"].is_string(), "{lent}");
    shop.wait_for_value("contact/me/city", customer["id"].as_str().unwrap(), "Lyon");
    assert_eq!(shop.items("peer list").len(), 1);

    shop.run(&format!("code remove {}", &id[..10]));
    assert_eq!(
        shop.expect_refusal(&format!("code remove {id}")).code,
        "not_found"
    );
    let said = ben
        .expect_refusal(&format!("peer accept {text} --yes"))
        .message;
    assert!(
        said.contains("The company has withdrawn this code."),
        "{said}"
    );

    let mut inviting = shop.spawn(
        "peer invite --customer K-7 --account ben7 --ask contact/me/email --purpose care --yes --json",
    );
    ben.run(&format!(
        "peer accept {} --account ben7 --yes",
        inviting.next_json()["invitation"].as_str().unwrap()
    ));
    until("the request arrives", 60, || {
        !ben.items("request list").is_empty()
    });
    let invited = shop.run("peer show K-7");
    assert!(
        invited["peer"] == "ben" && invited["words"].is_null(),
        "{invited}"
    );
}

#[test]
fn the_owner_replaces_all_codes_in_the_terminal_and_on_the_page() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("ana");
    let old = shop.run("code add --ask contact/me/city --purpose delivery");
    assert_eq!(
        shop.expect_refusal("code replace").exit,
        2,
        "it needs a yes"
    );

    let new = shop.items("code replace --yes").remove(0);
    assert_eq!(
        (&new["replaces"], &new["ask"], &new["addresses"]),
        (&old["id"], &old["ask"], &old["addresses"])
    );
    let said = ana
        .expect_refusal(&format!(
            "peer accept {} --yes",
            old["code"].as_str().unwrap()
        ))
        .message;
    assert!(
        said.contains("The company has withdrawn this code."),
        "{said}"
    );

    let tab = crate::shop::rights_answers::Tab::of(&shop);
    assert!(tab.get("/code/replace").contains("Replace all codes?"));
    tab.post("/code/replace", "");
    let [newest] = &shop.items("code list")[..] else {
        panic!("one code is in use")
    };
    assert_ne!(newest["id"], new["id"]);
    ana.run("set contact/me/city=Lyon");
    let lent = ana.run(&format!(
        "peer accept {} --lend --yes",
        newest["code"].as_str().unwrap()
    ));
    shop.wait_for_value("contact/me/city", &name_at_shop(&lent), "Lyon");
}

#[test]
fn a_code_that_is_a_link_stays_one_and_connects_like_any_other() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = world.person("ana");
    let ben = world.person("ben");
    let picture = world.directory().join("code.png").display().to_string();
    assert_eq!(
        shop.expect_refusal("admin app http://app.example").code,
        "usage"
    );
    assert!(shop.run("admin app")["url"].is_null());
    let code = shop.run("code add");
    let said = shop.run_text(&format!("code show --png {picture}"));
    assert!(said.stdout_text().contains("camera will open nothing"));

    shop.run("admin app App.example");
    let link = format!("https://app.example/#{}", code["code"].as_str().unwrap());
    shop.kill_and_restart();
    let said = shop
        .run_text(&format!("code show --png {picture}"))
        .expect_success()
        .stdout_text();
    assert!(
        said.contains(&link) && said.contains("Phones can’t use"),
        "{said}"
    );
    ana.run(&format!("peer accept --image {picture} --yes"));

    let mut inviting = shop.spawn("peer invite --yes --json");
    ben.run(&format!(
        "peer accept '{}' --yes",
        inviting.next_json()["link"].as_str().unwrap()
    ));

    shop.run("admin app --remove");
    assert!(shop.items("code list")[0]["link"].is_null());
}

#[test]
fn the_page_says_what_keeps_phones_from_a_code_that_computers_can_use() {
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    shop.run_with = vec!["--announce".into(), "/dns4/shop.example/tcp/4001".into()];
    shop.start();
    let code = shop.run("code add");
    let mut page = enter(&shop);
    assert!(read(&mut page, "/code").contains("camera will open nothing"));

    shop.run("admin app App.example");
    let sheet = read(
        &mut page,
        &format!("/code/{}", code["id"].as_str().unwrap()),
    );
    assert!(
        sheet.contains("Opens app.example")
            && !sheet.contains("ALLOD:")
            && sheet.contains("Phones can’t use"),
        "{sheet}"
    );
}

#[test]
fn a_code_asks_for_nothing_that_a_phone_cannot_answer() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    for options in [
        "--ask answer/age/over-18",
        "--ask contact/me/city --optional answer/income/monthly",
        "--ask 'transaction/*/amount'",
        "--ask contact/me/city --mode reference",
    ] {
        let refusal = shop.expect_refusal(&format!("code add {options} --purpose delivery"));
        assert_eq!(refusal.code, "usage", "{options}");
    }
    assert!(shop.items("code list").is_empty());
    assert!(!read(&mut enter(&shop), "/code/new").contains("Age check"));
    shop.run("code add --ask contact/me/city --optional 'only_for/*/floor' --purpose delivery");
}

#[test]
fn a_shop_learns_that_its_own_relay_allows_more_customers() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let address = format!("127.0.0.1:{}", free_port());
    let operator = world.uninitialised_node("relay");
    let serve = format!("relay serve --url http://{address} --listen {address} --json");
    let mut relay = operator.spawn(&serve);
    relay.next_json();
    let added = shop.run(&format!("relay add http://{address} --yes"));
    assert!(added["items"][0]["allowance"].is_null());
    let key = added["items"][0]["company_key"].as_str().unwrap();
    assert!(shop.run_text("relay list").stdout_text().contains(key));

    for wrong in [
        "shop.example --customers 5",
        &format!("{key} --customers 0"),
        key,
    ] {
        let refused = operator.run_text(&format!("relay allow {wrong}"));
        assert_eq!(refused.exit, 2, "{wrong}");
    }
    assert_ne!(
        operator.run_text(&format!("relay allow {key} --undo")).exit,
        0
    );
    operator.run(&format!("relay allow {key} --customers 2000"));
    assert_eq!(operator.run("relay allow")["items"][0]["key"], key);
    assert_eq!(shop.run("relay list")["items"][0]["allowance"], 2_000);

    let ana = world.person("ana");
    let added = ana.run(&format!("relay add http://{address} --yes"));
    assert!(added["items"][0]["company_key"].is_null());

    // Its former key goes on proving the allowance.
    shop.run("code replace --yes");
    let listed = shop.run("relay list");
    assert_ne!(listed["items"][0]["company_key"], key);
    assert_eq!(listed["items"][0]["allowance"], 2_000);
    assert!(
        !shop
            .run_text("code add")
            .expect_success()
            .stdout_text()
            .contains("Phones")
    );

    until("the shop has stored the limit", 60, || {
        shop.stop();
        let stored = raw_store::open(&shop, Engine::Sled)
            .get(Key::meta("mailboxes-a-day").as_bytes())
            .unwrap();
        shop.start();
        shop.run("relay list");
        stored.is_some()
    });
}

#[test]
fn a_shop_that_was_off_reads_what_was_lent_meanwhile_and_never_what_was_taken_back() {
    lend_while_the_shop_is_away(
        |shop| drop(shop.stop()),
        |shop| {
            // After a week without a word from them, the loans' leases would be over.
            let (clock, environment) = Clock::beside(&shop.home);
            shop.environment = environment;
            clock.set("+6d");
            shop.start();
        },
    );
}

#[test]
fn a_shop_that_was_locked_reads_what_was_lent_meanwhile_and_never_what_was_taken_back() {
    lend_while_the_shop_is_away(
        |shop| drop(shop.run("lock")),
        |shop| drop(shop.run("unlock")),
    );
}

/// While the shop is away, one customer lends, a second lends and takes back, and a regular lends
/// more. None of them is online when it returns.
fn lend_while_the_shop_is_away(leave: fn(&mut Node), come_back: fn(&mut Node)) {
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company").only_dialling().started();
    let (_relay, url) = relay_of(&world, &shop);
    let [for_city, for_phone] = [CITY, PHONE].map(|path| {
        let code = shop.run(&format!("code add --ask {path} --purpose delivery"));
        format!(
            "peer accept {} --lend --yes",
            code["code"].as_str().unwrap()
        )
    });
    let mut customers = ["Lyon", "Dijon", "Brest"].map(|city| {
        let person = world.home(city, "person").only_dialling().started();
        person.run(&format!("relay add {url} --yes"));
        person.run(&format!("set {CITY}={city} {PHONE}=0639981234"));
        person
    });
    let [first, second, regular] = &customers;
    regular.run(&for_city);
    wait_until_filed(first, &for_phone);
    let regulars_name = eventually("the regular has her number", 60, || {
        let peer = regular.run("peer show shop");
        peer["number"].is_number().then(|| name_at_shop(&peer))
    });
    shop.wait_for_value(CITY, &regulars_name, "Brest");

    leave(&mut shop);
    let said = first.run_text(&for_city).expect_success().stdout_text();
    assert!(
        said.contains("Waiting at the relay for shop")
            && said.contains("Lapses on")
            && !said.contains("No."),
        "{said}"
    );
    assert_eq!(second.run(&for_city)["delivery"], "relayed");
    second.run("take-back shop --yes");
    until("her new post is at the relay", 60, || {
        second.run("peer show shop")["undelivered"]["delivery"] == "relayed"
    });
    let more = regular.run(&for_phone);
    assert_eq!(
        (&more["delivery"], &more["lend"]),
        (&json!("relayed"), &json!([PHONE]))
    );
    for customer in &mut customers {
        customer.stop();
    }

    come_back(&mut shop);
    shop.wait_for_value(PHONE, &regulars_name, "0639981234");
    let cities = eventually("both openings are read", 60, || {
        let read = |peer: Value| match shop.read_lent(CITY, peer["id"].as_str().unwrap()) {
            Ok(city) => city.as_str().unwrap().to_owned(),
            Err(refused) => refused.code,
        };
        let cities = BTreeSet::from_iter(shop.items("peer list").into_iter().map(read));
        (cities.len() == 3).then_some(cities)
    });
    assert_eq!(Vec::from_iter(cities), ["Brest", "Lyon", "revoked"]);

    let news = request(&shop, "GET", "/v1/customers/news", "").json();
    let newest = &news["deeds"][0]["did"];
    assert!(newest["waited_since"].is_string(), "{news}");
}

#[test]
fn another_company_at_a_codes_address_does_not_hide_the_card_at_its_relay() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = world.person("ana");
    let (_relay, url) = relay_of(&world, &shop);
    ana.run(&format!("relay add {url} --yes"));
    let code = shop.run("code add")["code"].take();
    let scanned = json!({ "text": code }).to_string();
    until("the card is at the relay", 60, || {
        shop.stop();
        let is_filed = request(&ana, "POST", "/v1/previews", &scanned).status == 200;
        shop.start();
        is_filed
    });
    shop.stop();

    let mut successor = world.home("successor", "company");
    successor.listen = shop.listen.clone();
    successor.start();
    let receipt = ana.run(&format!("peer accept {} --yes", code.as_str().unwrap()));
    assert_eq!(receipt["name"], "shop");
    assert!(successor.items("peer list").is_empty());
}

/// Waits until the relay has the card of the code in this command. It lends nothing.
fn wait_until_filed(person: &Node, accept: &str) {
    let body = json!({ "text": accept }).to_string();
    until("the card is at the relay", 60, || {
        request(person, "POST", "/v1/previews", &body).status == 200
    });
}

#[test]
fn a_code_skips_neither_the_preview_nor_the_consent_to_a_relay() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("ana");
    let post = |path: &str, body: Value| request(&ana, "POST", path, &body.to_string()).json();
    let (_relay, url) = relay_of(&world, &shop);
    let code = shop.run("code add")["code"].take();

    for (path, body, refusal) in [
        (
            "/v1/previews",
            json!({ "text": code }),
            "node-relays-not-agreed",
        ),
        (
            "/v1/accept",
            json!({ "text": code, "relays": [url] }),
            "code-needs-check-in",
        ),
    ] {
        assert_eq!(post(path, body)["error"]["id"], refusal);
    }
    let preview = post("/v1/previews", json!({ "text": code, "relays": [url] }));
    assert_eq!(preview["name"], "shop", "{preview}");
    assert!(shop.items("peer list").is_empty());

    // The preview of an invitation is no way around its words.
    let invited = request(&shop, "POST", "/v1/invitations", "{}").json();
    let preview = post("/v1/previews", json!({ "text": invited["invitation"] }));
    let check_in = format!("/v1/previews/{}/check-in", preview["id"].as_str().unwrap());
    assert_eq!(post(&check_in, json!({}))["error"]["id"], "words-needed");
}

#[test]
fn a_company_connects_by_the_code_of_another_under_a_name_of_its_choice() {
    let world = World::new(Engine::Sled);
    let mill = world.company("mill");
    let bakery = world.company("bakery");
    let accept = format!(
        "peer accept {} --yes",
        mill.run("code add")["code"].as_str().unwrap()
    );

    assert_eq!(
        bakery.expect_refusal(&format!("{accept} --name=-x")).code,
        "usage"
    );
    assert!(mill.items("peer list").is_empty());
    assert_eq!(
        bakery.run(&format!("{accept} --name flour"))["name"],
        "flour"
    );
    until("the mill knows it", 60, || {
        mill.try_run("peer show bakery").is_ok()
    });

    let refused = bakery.expect_refusal(&format!("{accept} --name wheat"));
    assert!(refused.message.contains("already connected"), "{refused:?}");
    assert_eq!(bakery.items("peer list").len(), 1);
}

/// What a shop calls the customer whose receipt or relationship this is.
pub fn name_at_shop(shown_to_her: &Value) -> String {
    format!("customer-{}", shown_to_her["number"])
}

/// Starts a relay, adds it to the shop's, and returns it with its address.
pub fn relay_of(world: &World, shop: &Node) -> (BackgroundCommand, String) {
    let listen = format!("127.0.0.1:{}", free_port());
    let url = format!("http://{listen}");
    let mut relay = world
        .uninitialised_node("relay")
        .spawn(&format!("relay serve --json --url {url} --listen {listen}"));
    relay.next_json();
    shop.run(&format!("relay add {url} --yes"));
    (relay, url)
}
