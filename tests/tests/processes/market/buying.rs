//! Tests of quote requests, offers and choices between real nodes. The end-to-end tests with
//! markets are in `tests/lab/buying.py`.

use allod_harness::{
    Engine, Node, World, control::request, eventually, pair, require_tools, until,
};
use serde_json::{Value, json};

use crate::{
    household::insights::{bring_statement, clock_at, enter, read},
    routers::holds_in,
};

const NAME: &str = "contact/me/name";

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn quote_request(ana: &Node, options: &str) -> String {
    text(
        &ana.run(&format!(
            "quote add 'before the twins' --category moving --area FR-69 {options}"
        ))["quote_request"],
    )
}

fn offers(ana: &Node, quote_request: &str, count: usize) -> Vec<Value> {
    eventually("the offers are there", 60, || {
        Some(ana.items(&format!("offer list {quote_request}"))).filter(|all| all.len() == count)
    })
}

#[test]
fn typed_offers_are_compared_in_one_currency_and_a_letter_keeps_her_text_at_home() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    assert_eq!(
        ana.expect_refusal("quote add mover --category moving").exit,
        2,
        "no country is known"
    );
    let quote_request = quote_request(&ana, "--max '800 EUR'");
    for (from, price) in [
        ("Now", "'890 EUR' --current"),
        ("Far", "'1 USD'"),
        ("Near", "'640.50 EUR'"),
    ] {
        ana.run(&format!(
            "offer add {quote_request} --from {from} --price {price}"
        ));
    }
    let found = offers(&ana, &quote_request, 3);
    let rows = Value::from_iter(
        found
            .iter()
            .map(|one| json!([one["from"], one["saves"], one["over_max"]])),
    );
    assert_eq!(
        rows,
        json!([
            ["Near", "249.50 EUR", false],
            ["Now", null, true],
            ["Far", null, false]
        ])
    );
    let table = ana
        .run_text(&format!("offer list {quote_request} --lang fr"))
        .expect_success()
        .stdout_text();
    let header = table.lines().next().unwrap();
    let cheapest = table.lines().nth(1).unwrap();
    let column = |line: &str, cell: &str| line[..line.find(cell).expect(&table)].chars().count();
    assert!(cheapest.contains("Near"), "{table}");
    assert_eq!(
        column(cheapest, "249,50\u{a0}€"),
        column(header, "Économie"),
        "{table}"
    );
    assert_eq!(
        ana.expect_refusal(&format!("offer accept {} --yes", text(&found[1]["offer"])))
            .exit,
        5,
        "she has it"
    );
    ana.run(&format!("offer remove {}", text(&found[2]["offer"])));
    offers(&ana, &quote_request, 2);

    ana.run("company add Brise --email offers@brise.example");
    let file = world.directory().join("letter.txt");
    ana.run(&format!(
        "quote send {quote_request} Brise --say 'Un studio.' --to {} --lang fr",
        file.display()
    ));
    let letter = std::fs::read_to_string(file).unwrap();
    assert!(
        letter.contains("Un studio.") && !letter.contains("twins") && !letter.contains("800"),
        "{letter}"
    );
    assert_eq!(
        ana.expect_refusal(&format!("quote publish {quote_request} --yes"))
            .exit,
        5,
        "she has no market"
    );

    let accept = format!("offer accept {} --yes", text(&found[0]["offer"]));
    assert!(
        ana.run_text(&accept)
            .expect_success()
            .stdout_text()
            .contains("Contact Near to take up the offer")
    );
    ana.expect_refusal(&accept);
    let chosen = ana.items("quote list").remove(0);
    assert_eq!(
        (&chosen["state"], &chosen["switch"]["replaces"]["company"]),
        (&json!("chosen"), &json!("Now"))
    );
}

#[test]
fn a_switch_without_a_meter_file_stays_on_today_until_the_old_contract_is_dealt_with() {
    require_tools(&["faketime"]);
    let world = World::new(Engine::Sled);
    let [mut ana, loser] = [("ana", "person"), ("loser", "company")].map(|(name, kind)| {
        let mut node = world.home(name, kind);
        node.environment = clock_at("2031-01-06");
        node.started()
    });
    pair(&loser, &ana);
    let paid = |month| {
        format!(
            "2030-{month:02}-20;PRLV SEPA ONDELLE ENERGIE;-{},00;EUR\n",
            68 + month / 12 * 11
        )
    };
    bring_statement(&world, &ana, &(1..=12).map(paid).collect::<String>());
    ana.run("set contact/me/name=Ana contact/me/country=FR");
    let quote_request = text(&ana.run("quote add Power --category energy")["quote_request"]);
    let mut page = enter(&ana);
    let home = format!("/buy/{quote_request}");
    let [tariff, usage, switch] =
        ["tariff", "usage", "switch"].map(|word| format!("{home}/{word}"));
    page.submit(
        &tariff,
        &tariff,
        "from=Lumen&monthly=10&kwh=0,20&currency=EUR",
    );
    page.submit(&tariff, &tariff, "from=Tilleul&kwh=0.30&currency=EUR");
    assert!(
        page.submit(&home, &usage, "kwh=31,5")
            .body
            .contains("value=\"31,5\"")
    );
    page.submit(&home, &usage, "kwh=3,141");
    let lumen = offers(&ana, &quote_request, 2).remove(0);
    assert_eq!(
        (&lumen["price"], &lumen["estimated"]),
        (&json!("748.20 EUR"), &json!(true))
    );
    assert_eq!(read(&mut page, &home).matches("are estimates").count(), 1);

    ana.run(&format!(
        "quote send {quote_request} loser --tell answer/energy/yearly --yes"
    ));
    let asked = eventually("the quote request arrives", 60, || {
        loser.items("quote received").pop()
    });
    assert_eq!(asked["tells"], json!({ "answer/energy/yearly": 3000 }));
    let quote = loser.run(&format!(
        "offer make {} --price '900 EUR'",
        text(&asked["quote_request"])
    ));
    assert!(quote["closed"].is_null() && read(&mut page, "/").contains("Compare offers"));
    ana.run(&format!("offer accept {} --yes", text(&lumen["offer"])));
    until("the other seller hears of it", 60, || {
        loser.items("offer sent")[0]["closed"] == true
    });
    assert!(read(&mut enter(&loser), "/shop/all-offers").contains("quote request closed"));

    ana.stop();
    ana.start();
    let mut page = enter(&ana);
    assert!(read(&mut page, &home).contains("Probably replaces your contract with Ondelle"));
    let old = ana.items("quote list")[0]["switch"]["replaces"].take();
    ana.run(
        "letter moving --street '8 rue Haute' --postcode 69003 --city Lyon --on 2031-03-01 --yes",
    );
    let phrases = [
        "Compare offers",
        "Lumen Get confirmation",
        "Make sure this contract ends",
    ];
    for (form, expected) in [
        ("stage=dropped", [true, false, false]),
        ("stage=chosen", [false, true, false]),
        ("replaces=none", [true, true, false]),
        (
            format!("replaces={}", text(&old["record"])).as_str(),
            [false, true, false],
        ),
        ("stage=done", [false, false, false]),
        ("stage=confirmed", [false, false, true]),
    ] {
        page.submit(&home, &switch, form);
        let today = read(&mut page, "/");
        assert_eq!(
            phrases.map(|phrase| today.contains(phrase)),
            expected,
            "{form}: {today}"
        );

        let contracts = read(&mut page, "/contracts");
        let is_done = form == "stage=done";
        let said = ["Switched", "Lumen", "€62.35"].map(|phrase| contracts.contains(phrase));
        assert_eq!(said, [is_done; 3], "{form}: {contracts}");
        assert_eq!(
            read(&mut page, "/move").contains("Tell your new supplier too"),
            is_done,
            "{form}"
        );
    }
    assert!(page.get(&home).body.contains("/requests/new?who=company"));
    page.submit(
        &home,
        "/requests/notice",
        &format!("who={}&kind=energy&by=button", text(&old["company"])),
    );
    let today = read(&mut page, "/");
    assert!(
        phrases.iter().all(|phrase| !today.contains(phrase)),
        "{today}"
    );
}

#[test]
fn after_a_switch_the_new_supplier_counts_and_hears_of_a_move() {
    require_tools(&["faketime"]);
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    ana.environment = clock_at("2031-01-06");
    ana.start();
    let paid = |month| format!("2030-{month:02}-09;PRLV SEPA ONDELLE ENERGIE;-79,00;EUR\n");
    bring_statement(&world, &ana, &(1..=12).map(paid).collect::<String>());
    ana.run("set contact/me/name=Ana contact/me/country=FR");
    ana.run(
        "letter moving --street '8 rue Haute' --postcode 69003 --city Lyon --on 2031-03-01 --yes",
    );
    let quote_request = text(&ana.run("quote add Power --category energy")["quote_request"]);
    let mut page = enter(&ana);
    let home = format!("/buy/{quote_request}");
    let tariff = format!("{home}/tariff");
    page.submit(&tariff, &tariff, "from=Lumen&kwh=0,20&currency=EUR");
    ana.run(&format!(
        "offer accept {} --yes",
        text(&offers(&ana, &quote_request, 1)[0]["offer"])
    ));
    assert!(
        !read(&mut page, "/move").contains("Lumen"),
        "it has not confirmed"
    );
    page.submit(&home, &format!("{home}/switch"), "stage=done");

    let running = |node: &Node| {
        let overview = request(node, "GET", "/v1/insights/overview", "").json();
        let contracts = overview["contracts"].as_array().unwrap().iter();
        contracts
            .filter(|contract| contract["switched"] != true)
            .map(|contract| format!("{} {}", text(&contract["value"]), text(&contract["source"])))
            .collect::<Vec<_>>()
    };
    assert!(read(&mut page, "/contracts").contains("A final bill may follow"));
    assert_eq!(running(&ana), ["79 former"]);
    let checklist = ana.items("letter moving");
    let lumen = checklist
        .iter()
        .find(|task| task["company"] == "Lumen")
        .unwrap();
    assert_eq!([&lumen["role"], &lumen["state"]], ["energy", "untold"]);
    assert!(read(&mut page, "/move").contains("End the supply, and read the meter"));

    bring_statement(
        &world,
        &ana,
        "2031-01-09;PRLV SEPA ONDELLE ENERGIE;-79,00;EUR\n2031-02-05;PRLV SEPA LUMEN;-64,00;EUR\n",
    );
    ana.stop();
    ana.environment = clock_at("2031-02-06");
    ana.start();
    assert!(read(&mut enter(&ana), "/contracts").contains("Switched"));
    assert_eq!(running(&ana), ["64 payments"]);
}

#[test]
fn a_choice_lends_only_what_was_shown() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    let quote_request = quote_request(&ana, "--terms SD-BASE-DP");
    let file = world.directory().join("offer.json");
    let publish = |name: &str, once: &str, more: Value| {
        let mut offer =
            json!({ "name": name, "category": "moving", "areas": ["FR"], "terms": ["SD-BASE-DP"] });
        offer["price"] = json!({ "currency": "EUR", "once": once });
        offer
            .as_object_mut()
            .unwrap()
            .extend(more.as_object().unwrap().clone());
        std::fs::write(&file, offer.to_string()).unwrap();
        shop.run(&format!("offer publish {}", file.display()));
    };
    shop.run("terms accept SD-BASE-DP");
    publish(
        "Adults",
        "1",
        json!({ "requires": [{ "answer": "answer/age/over-18", "is": true }] }),
    );
    publish(
        "Ads",
        "2",
        json!({ "asks": [NAME], "terms": ["SD-BASE-ATP-DP"] }),
    );
    publish("Van", "3", json!({ "asks": [NAME] }));
    publish("Paris", "4", json!({ "areas": ["FR-75"] }));
    ana.run("offer follow shop --category moving");
    let found = offers(&ana, &quote_request, 3);
    assert_eq!(
        Value::from_iter(found.iter().map(|one| one["name"].clone())),
        json!(["Ads", "Van", "Adults"])
    );
    let [ads, van, adults] = [0, 1, 2].map(|place| text(&found[place]["offer"]));
    let exit = |offer: &str| {
        ana.expect_refusal(&format!("offer accept {offer} --yes"))
            .exit
    };
    assert_eq!(
        [exit(&ads), exit(&adults), exit(&van)],
        [5, 5, 4],
        "her terms, a criterion, and no name yet"
    );

    ana.run("set contact/me/name=Ana");
    assert_eq!(
        ana.expect_refusal(&format!("offer accept {van}")).exit,
        2,
        "it asks first"
    );
    let seen = request(&ana, "POST", &format!("/v1/compared/{van}/preview"), "{}").json();
    ana.run("set contact/me/name=Anastasia");
    let stale = json!({ "digest": seen["digest"] }).to_string();
    assert_eq!(
        request(&ana, "POST", &format!("/v1/compared/{van}/accept"), &stale).status,
        409
    );
    assert!(
        ana.items("loans --given").is_empty()
            && shop
                .items("offer sent")
                .iter()
                .all(|one| one["chosen_by"] == json!([]))
    );

    assert!(
        ana.run_text(&format!("offer accept {van} --yes"))
            .expect_success()
            .stdout_text()
            .contains("Anastasia")
    );
    shop.wait_for_value(NAME, "ana", "Anastasia");
    assert_eq!(ana.items("quote list")[0]["state"], "chosen");
    assert!(read(&mut enter(&ana), "/").contains("shop Get confirmation"));
    let mut page = enter(&shop);
    let customer = text(&shop.items("peer list")[0]["id"]);
    assert!(read(&mut page, "/").contains("Chose “Van”"));
    assert!(read(&mut page, &format!("/customers/{customer}")).contains("Chosen offerVan"));
}

#[test]
fn a_choice_names_the_older_loan_that_outlasts_it_and_can_end_it() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/name=Ana");
    let older = ana.run("lend shop contact/me/name --purpose marketing --yes")["grant"].clone();

    let quote_request = quote_request(&ana, "--terms SD-BASE-DP");
    let offer = json!({
        "name": "Van",
        "category": "moving",
        "areas": ["FR"],
        "terms": ["SD-BASE-DP"],
        "price": { "currency": "EUR", "once": "3" },
        "asks": [NAME],
    });
    let file = world.directory().join("offer.json");
    std::fs::write(&file, offer.to_string()).unwrap();
    shop.run("terms accept SD-BASE-DP");
    shop.run(&format!("offer publish {}", file.display()));
    ana.run("offer follow shop --category moving");
    let van = text(&offers(&ana, &quote_request, 1)[0]["offer"]);

    let seen = request(&ana, "POST", &format!("/v1/compared/{van}/preview"), "{}").json();
    assert_eq!(seen["older_loans"][0]["grant"], older);
    let choice = json!({ "digest": seen["digest"], "end": [older] }).to_string();
    let chosen = request(&ana, "POST", &format!("/v1/compared/{van}/accept"), &choice);
    assert_eq!(chosen.status, 200, "{chosen:?}");
    let states = Vec::from_iter(ana.items("loans").iter().map(|loan| text(&loan["state"])));
    assert_eq!(states, ["revoked", "active"]);
}

#[test]
fn a_quote_request_goes_to_connected_companies_with_her_terms_and_quotes_come_back() {
    holds_in("buying.py", "customers_voice");
}

#[test]
fn standing_offers_are_priced_to_the_cent_and_a_company_learns_nothing_until_it_is_chosen() {
    holds_in("buying.py", "life_management");
}

#[test]
fn only_a_rounded_answer_leaves_and_two_companies_cannot_subtract_theirs() {
    holds_in("buying.py", "midata");
}

#[test]
fn her_own_readings_say_what_another_tariff_saves() {
    holds_in("buying.py", "alone");
}

#[test]
fn strangers_at_two_relays_answer_once_each() {
    holds_in("buying.py", "strangers");
}

#[test]
fn quotes_and_a_choice_wait_while_everybody_is_away() {
    holds_in("buying.py", "asleep");
}

#[test]
fn two_losers_pool_their_bytes_and_find_nothing_of_hers() {
    holds_in("buying.py", "unchosen");
}

#[test]
fn quote_requests_appear_together() {
    holds_in("buying.py", "rounds");
}

#[test]
fn false_domains_and_floods_get_nowhere() {
    holds_in("buying.py", "liars");
}

#[test]
fn a_quote_request_is_posted_and_closed_although_its_relay_fails() {
    holds_in("buying.py", "relay_fails");
}

#[test]
fn a_false_board_holds_nothing_up_and_borrows_no_trust() {
    holds_in("buying.py", "false_board");
}
