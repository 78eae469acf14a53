//! Tests of wishes, offers and choices between real nodes. The stories with markets are in `tests/lab/buying.py`.

use allod_tests::process::{Engine, Node, World, control::request, eventually, pair};
use serde_json::{Value, json};

use crate::routers::holds_in;

const NAME: &str = "contact/me/name";

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn wish(ana: &Node, options: &str) -> String {
    text(&ana.does(&format!("intent add 'before the twins' --category moving --area FR-69 {options}"))["intent"])
}

fn offers(ana: &Node, wish: &str, count: usize) -> Vec<Value> {
    eventually("the offers are there", 60, || {
        Some(ana.items(&format!("offer list {wish}"))).filter(|all| all.len() == count)
    })
}

#[test]
fn typed_offers_are_compared_in_one_currency_and_a_letter_keeps_her_text_at_home() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    assert_eq!(ana.refused("intent add mover --category moving").exit, 2, "no country is known");
    let wish = wish(&ana, "--max '800 EUR'");
    for (from, price) in [("Now", "'890 EUR' --current"), ("Far", "'1 USD'"), ("Near", "'640.50 EUR'")] {
        ana.does(&format!("offer add {wish} --from {from} --price {price}"));
    }
    let found = offers(&ana, &wish, 3);
    let rows = Value::from_iter(found.iter().map(|one| json!([one["from"], one["saves"], one["over_max"]])));
    assert_eq!(rows, json!([["Near", "249.50 EUR", false], ["Now", null, true], ["Far", null, false]]));
    assert!(ana.types(&format!("offer list {wish} --lang fr")).good().said().contains("économiser 249,50\u{a0}€"));
    assert_eq!(ana.refused(&format!("offer accept {} --yes", text(&found[0]["offer"]))).exit, 5);
    ana.does(&format!("offer remove {}", text(&found[2]["offer"])));
    offers(&ana, &wish, 2);

    ana.does("companies add Brise --email offers@brise.example");
    let file = world.place().join("letter.txt");
    ana.does(&format!("intent send {wish} Brise --say 'Un studio.' --to {} --lang fr", file.display()));
    let letter = std::fs::read_to_string(file).unwrap();
    assert!(letter.contains("Un studio.") && !letter.contains("twins") && !letter.contains("800"), "{letter}");
    assert_eq!(ana.refused(&format!("intent publish {wish} --yes")).exit, 5, "she has no market");
}

#[test]
fn a_choice_lends_only_what_was_shown() {
    let world = World::new(Engine::Sled);
    let (ana, shop) = (world.person("ana"), world.vendor("shop"));
    pair(&shop, &ana);
    let (wish, file) = (wish(&ana, "--terms SD-BASE-DP"), world.place().join("offer.json"));
    let publish = |name: &str, once: &str, more: Value| {
        let mut offer = json!({ "name": name, "category": "moving", "areas": ["FR"], "terms": ["SD-BASE-DP"] });
        offer["price"] = json!({ "currency": "EUR", "once": once });
        offer.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        std::fs::write(&file, offer.to_string()).unwrap();
        shop.does(&format!("offer publish {}", file.display()));
    };
    shop.does("terms accept SD-BASE-DP");
    publish("Adults", "1", json!({ "requires": [{ "answer": "answer/age/over-18", "is": true }] }));
    publish("Ads", "2", json!({ "asks": [NAME], "terms": ["SD-BASE-ATP-DP"] }));
    publish("Van", "3", json!({ "asks": [NAME] }));
    publish("Paris", "4", json!({ "areas": ["FR-75"] }));
    ana.does("offer follow shop --category moving");
    let found = offers(&ana, &wish, 3);
    assert_eq!(Value::from_iter(found.iter().map(|one| one["name"].clone())), json!(["Ads", "Van", "Adults"]));
    let [ads, van, adults] = [0, 1, 2].map(|place| text(&found[place]["offer"]));
    let exit = |offer: &str| ana.refused(&format!("offer accept {offer} --yes")).exit;
    assert_eq!([exit(&ads), exit(&adults), exit(&van)], [5, 5, 4], "her terms, a criterion, and no name yet");

    ana.does("set contact/me/name=Ana");
    assert_eq!(ana.refused(&format!("offer accept {van}")).exit, 2, "it asks first");
    let seen = request(&ana, "POST", &format!("/v1/compared/{van}/preview"), "{}").json();
    ana.does("set contact/me/name=Anastasia");
    let stale = json!({ "digest": seen["digest"] }).to_string();
    assert_eq!(request(&ana, "POST", &format!("/v1/compared/{van}/accept"), &stale).status, 409);
    assert!(
        ana.items("grants --given").is_empty() && shop.items("offers").iter().all(|one| one["chosen_by"] == json!([]))
    );

    assert!(ana.types(&format!("offer accept {van} --yes")).good().said().contains("Anastasia"));
    shop.awaits(NAME, "ana", "Anastasia");
    assert_eq!(ana.items("intent list")[0]["state"], "chosen");
}

#[test]
fn a_wish_goes_to_connected_companies_with_her_terms_and_quotes_come_back() {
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
fn strangers_at_two_markets_answer_once_each() {
    holds_in("buying.py", "strangers");
}

#[test]
fn a_wish_is_answered_by_a_company_that_knows_only_another_market() {
    holds_in("buying.py", "gossip");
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
fn wishes_appear_together() {
    holds_in("buying.py", "rounds");
}

#[test]
fn false_domains_and_floods_get_nowhere() {
    holds_in("buying.py", "liars");
}

#[test]
fn a_wish_is_posted_and_closed_although_its_market_fails() {
    holds_in("buying.py", "market_fails");
}

#[test]
fn a_false_board_holds_nothing_up_and_borrows_no_trust() {
    holds_in("buying.py", "false_board");
}
