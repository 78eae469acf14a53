//! An address as a shop's program reads it, before and after its loan has lapsed.

use allod_harness::{Engine, World, until};
use serde_json::json;

use super::Shop;

#[test]
fn a_label_has_the_name_that_she_lent_earlier_until_she_takes_it_back() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("Cave", "company"));
    let ana = world.person("Ana");
    let path = format!("/v1/people/{}", shop.meets(&ana));
    let key = shop.key("labels --scope read:delivery");
    ana.run(
        "set contact/me/name=Ana contact/me/street=Haute contact/me/postcode=69003 \
         contact/me/city=Lyon",
    );
    ana.run("lend Cave contact/me/name --purpose delivery --yes");
    ana.run(
        "lend Cave contact/me/street contact/me/postcode contact/me/city --purpose delivery --yes",
    );

    let has_label_from = |first_line: &str| {
        let person = shop.get(&key, &path);
        let mut records = person["lent"].as_array().unwrap().iter();
        records.any(|record| record["address"]["label"][0] == first_line)
    };
    until("her label has her name", 60, || has_label_from("Ana"));
    ana.run("revoke Cave contact/me/name --yes");
    until("her label has no name", 60, || has_label_from("Haute"));
}

#[test]
fn two_loans_for_one_purpose_each_have_their_own_label_and_are_read_by_their_id() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("Cave", "company"));
    let ana = world.person("Ana");
    let person = shop.meets(&ana);
    let key = shop.key("labels --scope read:delivery");
    ana.run("set contact/me/street=Haute contact/me/address_extra=Attic contact/me/city=Lyon");
    ana.run("set address/office/street=Siam address/office/city=Brest");
    let loans = ["contact/me", "address/office"].map(|record| {
        let line =
            format!("lend Cave contact/me/address --address {record} --purpose delivery --yes");
        ana.run(&line)["grant"].clone()
    });

    let expected = json!([
        [loans[0], ["Attic", "Haute", "LYON"]],
        [loans[1], ["Siam", "BREST"]]
    ]);
    let labels = || {
        let read = shop.get(&key, &format!("/v1/people/{person}"));
        let records = read["lent"].as_array().unwrap().iter();
        json!(Vec::from_iter(
            records.map(|it| json!([it["grant"], it["address"]["label"]]))
        ))
    };
    shop.node.wait_for_value("contact/me/street", "Ana", "Siam");
    assert_eq!(
        labels().to_string().to_lowercase(),
        expected.to_string().to_lowercase()
    );

    let lent = shop.get(&key, &format!("/v1/people/{person}"))["lent"].clone();
    let home = lent[0]["grant"].as_str().unwrap();
    let read = shop
        .get(&key, &format!("/v1/people/{person}?grant={home}"))
        .to_string();
    let printed = shop
        .node
        .run(&format!("get --from Ana --loan {home}"))
        .to_string();
    for said in [read, printed] {
        assert!(said.contains("Attic") && !said.contains("Siam"), "{said}");
    }
}

#[test]
fn an_address_comes_with_its_label_and_is_listed_as_lapsed_once_she_is_silent() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("Cave", "company"));
    let mut ana = world.person("Ana");
    let path = format!("/v1/people/{}", shop.meets(&ana));
    let key = shop.key("labels --scope read:delivery");
    ana.run(
        "set 'contact/me/street=5 Elm St' contact/me/postcode=94110 \
         'contact/me/city=San Francisco' contact/me/region=CA contact/me/country=US",
    );
    ana.run(
        "lend Cave contact/me/street contact/me/postcode contact/me/city \
         --purpose delivery --lease 10s --yes",
    );

    let address = json!({
        "label": ["5 Elm St", "SAN FRANCISCO, CA 94110", "UNITED STATES"],
        "country_code": "US",
        "incomplete": false,
    });
    until("the program reads her label", 60, || {
        shop.get(&key, &path)["lent"][0]["address"] == address
    });

    ana.stop();
    until("the loan is listed as lapsed", 60, || {
        shop.get(&key, &path)["lapsed"][0]["since"].is_string()
    });
    assert_eq!(shop.get(&key, &path)["lent"], json!([]));
}
