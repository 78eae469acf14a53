//! Tests of counter codes and of invitations with a request, on real nodes.

use allod_harness::{
    BackgroundCommand, Engine, Node, World, control::request, eventually, free_port, raw_store,
    until,
};
use allod_protocol::step::table::Key;
use allod_tests::real::clock::Clock;
use serde_json::json;

use crate::{
    backup::restored,
    insights::{enter, read},
};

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
    let customer = impostor.items("peer list").remove(0);
    let customer = customer["id"].as_str().unwrap();
    impostor.run(&format!("ask {customer} contact/me/name --purpose care"));
    let ask = open_ask();
    let sheet = enter(&ana).get(&format!("/asks/{ask}")).body;
    assert!(sheet.contains(r#"value="contact/me/name" checked"#));
    ana.run(&format!("request answer {ask} --yes"));
}

#[test]
fn a_printed_code_connects_and_asks_after_a_restart_until_it_is_withdrawn() {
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
    until("the request arrives", 60, || {
        !ana.items("request list").is_empty()
    });
    let customer = shop.items("peer list").remove(0);
    assert_eq!(
        (&customer["words"], &customer["by_code"]),
        (&connected["words"], &true.into())
    );
    assert!(customer["account"].is_null() && ana.items("request list")[0]["until"].is_string());

    // The same code again only says that she is there, unless she asks to lend.
    let here = ana.run(&format!("peer accept {text} --yes"));
    assert_eq!(
        (&here["delivery"], &here["number"], &here["grants"]),
        (&json!("delivered"), &customer["number"], &json!([]))
    );
    let lend = format!("peer accept {text} --lend --yes");
    assert_eq!(ana.expect_refusal(&lend).code, "not_found");
    ana.run("set contact/me/city=Lyon contact/me/phone=0639981234");
    assert_eq!(ana.run(&lend)["lend"], json!(["contact/me/city"]));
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

    let tab = crate::rights_answers::Tab::of(&shop);
    assert!(tab.get("/code/replace").contains("Replace all codes?"));
    tab.post("/code/replace", "");
    let [newest] = &shop.items("code list")[..] else {
        panic!("one code is in use")
    };
    assert_ne!(newest["id"], new["id"]);
    ana.run(&format!(
        "peer accept {} --yes",
        newest["code"].as_str().unwrap()
    ));
    until("the request arrives", 60, || {
        !ana.items("request list").is_empty()
    });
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
    assert!(read(&mut enter(&shop), "/code").contains("camera will open nothing"));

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
    let sheet = read(
        &mut enter(&shop),
        &format!("/code/{}", code["id"].as_str().unwrap()),
    );
    assert!(
        sheet.contains("Opens app.example")
            && !sheet.contains("ALLOD:")
            && sheet.contains("Phones can’t use"),
        "{sheet}"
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
fn a_code_of_a_shop_that_is_off_is_tried_for_three_days_and_today_tells_how_it_ended() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let mut ana = world.home("ana", "person");
    let (clock, environment) = Clock::beside(&ana.home);
    ana.environment = environment;
    // The end-to-end test ends at the true time, at which the shop runs.
    clock.set("-4d");
    ana.start();
    ana.run("set contact/me/city=Lyon contact/me/name=Ana");
    let add = "code add --ask contact/me/city --ask contact/me/name --purpose delivery";
    let [good, withdrawn] = [(); 2].map(|()| shop.run(add));
    shop.run(&format!(
        "code remove {}",
        withdrawn["id"].as_str().unwrap()
    ));
    let [good, withdrawn] = [&good, &withdrawn].map(|code| code["code"].as_str().unwrap());
    shop.stop();

    let scan = format!(
        "--part\r\nContent-Disposition: form-data; name=\"text\"\r\n\r\n{good}\r\n--part--\r\n"
    );
    let asked = enter(&ana).submit("/connect", "/connect", &scan).body;
    assert!(
        ["keep trying", "Anyone can print a code", "IP address"]
            .iter()
            .all(|part| asked.contains(part)),
        "{asked}"
    );
    assert!(
        !today(&ana).contains("trying"),
        "nothing is tried without her yes"
    );
    keep_trying(&ana, good);
    clock.set("-1h");
    assert!(today(&ana).contains("within three days"));

    keep_trying(&ana, good);
    let backup = world.directory().join("backup");
    ana.run(&format!("backup create {}", backup.display()));
    let id = request(&ana, "GET", "/v1/retries", "").json()["items"][0]["id"].take();
    let stop = format!("/connect/retries/{}/stop", id.as_str().unwrap());
    crate::page::presses(&ana, "/", &stop);
    assert!(!today(&ana).contains("trying"));
    let back = world.uninitialised_node("back");
    restored(&back, &backup, &ana.phrase, Engine::Sled)
        .json()
        .unwrap();
    assert!(today(&back.started()).contains("stopped trying when you restored"));

    shop.start();
    keep_trying(&ana, good);
    let by_hand = request(
        &ana,
        "POST",
        "/v1/accept",
        &json!({ "text": good }).to_string(),
    )
    .json();
    request(
        &ana,
        "POST",
        &format!("/v1/pairings/{}/confirm", by_hand["id"].as_str().unwrap()),
        r#"{"same":false}"#,
    );
    assert!(
        !today(&ana).contains("trying"),
        "an earlier scan does not overrule her no"
    );

    keep_trying(&ana, withdrawn);
    keep_trying(&ana, good);
    ana.kill_and_restart();
    ana.run("lock");
    clock.set("+0");
    ana.run("unlock");
    until("the request arrives", 60, || {
        !ana.items("request list").is_empty()
    });
    let told = today(&ana);
    assert!(
        ["has withdrawn", "now connected", "Not verified"]
            .iter()
            .all(|part| told.contains(part)),
        "{told}"
    );
    assert!(ana.items("loans").is_empty());

    let mut page = enter(&ana);
    let ask = format!(
        "/asks/{}",
        ana.items("request list")[0]["ask"].as_str().unwrap()
    );
    for day in ["", "2001-01-01"] {
        let again = page
            .submit(
                &ask,
                &ask,
                &format!("lend=contact/me/city&until=day&day={day}"),
            )
            .body;
        assert!(
            again.contains(r#"city" checked>"#) && again.contains(r#"value="contact/me/name">"#),
            "{again}"
        );
    }
    page.submit(&ask, &ask, "lend=contact/me/city");
    let customer = shop.items("peer list").remove(0);
    shop.wait_for_value("contact/me/city", customer["id"].as_str().unwrap(), "Lyon");
    assert!(!today(&ana).contains("now connected"));
}

#[test]
fn trying_again_skips_neither_the_words_of_an_invitation_nor_the_consent_to_a_relay() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("ana");
    let retry = |body: serde_json::Value| request(&ana, "POST", "/v1/retries", &body.to_string());
    let invited = request(&shop, "POST", "/v1/invitations", "{}").json();
    assert_eq!(
        retry(json!({ "text": invited["invitation"].as_str().unwrap() })).status,
        400
    );

    let (_relay, url) = relay_of(&world, &shop);
    let code = shop.run("code add");
    assert_eq!(
        retry(json!({ "text": code["code"] })).json()["error"]["id"],
        "node-relays-not-agreed"
    );
    assert_eq!(
        retry(json!({ "text": code["code"], "relays": [url] })).status,
        200
    );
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

fn keep_trying(node: &Node, code: &str) {
    let text = String::from_iter(code.bytes().map(|byte| format!("%{byte:02x}")));
    enter(node).submit("/connect", "/connect/retries", &format!("text={text}"));
    assert!(today(node).contains("Stop trying"));
}

/// Today with all its news. A jump of the clock closes the page, so it is opened first.
fn today(node: &Node) -> String {
    let mut page = enter(node);
    let mut shown = String::new();
    if page.get("/").status != 200 {
        page.submit("/open", "/open", "");
    }
    until("Today is complete", 60, || {
        shown = page.get("/").body;
        !shown.is_empty() && !shown.contains("there may be more")
    });
    shown
}
