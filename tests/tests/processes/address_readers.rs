//! A real card and real names, from a customer's import to all that read them: the search, the CSV
//! file, the mirror and her own letters.

use std::fs;

use allod_harness::{Engine, Node, Postgres, World, control, pair, until};
use serde_json::json;

const CARD: &str = "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Michał Bjørnstad\r\nTEL:06 39 98 70 41\r\n\
    ADR;TYPE=HOME:;Flat 3B;18 Weaver Street;Bristol;Avon;BS1 4ZZ;United Kingdom\r\nEND:VCARD\r\n";
const WHOLE: &str = "name phone street address_extra post_office_box postcode city region country";

/// A person whose home has only [`CARD`].
fn person_with_card(world: &World, name: &str) -> Node {
    let person = world.person(name);
    let file = person.home.with_extension("vcf");
    fs::write(&file, CARD).unwrap();
    person.run(&format!("import --me {}", file.display()));
    person
}

/// Pairs a person with the shop, and lends it exactly these fields of [`CARD`].
fn customer(world: &World, shop: &Node, name: &str, fields: &str) -> Node {
    let person = person_with_card(world, name);
    pair(shop, &person);
    let paths = Vec::from_iter(fields.split(' ').map(|field| format!("contact/me/{field}")));
    let loan =
        json!({ "peer": "shop", "selectors": paths, "purpose": "DeliveryOfGoods", "exact": true });
    let answer = control::request(&person, "POST", "/v1/grants", &loan.to_string());
    assert_eq!(answer.status, 200, "{answer:?}");
    shop.wait_for_value("contact/me/city", name, "Bristol");
    person
}

#[test]
fn a_card_becomes_her_own_and_her_letter_and_her_export_have_its_flat() {
    let world = World::new(Engine::Sled);
    let robin = person_with_card(&world, "robin");
    assert_eq!(robin.get("contact/me/address_extra"), "Flat 3B");

    let exported = robin.run_text("export --format vcard").to_string();
    let line = ":;Flat 3B;18 Weaver Street;Bristol;Avon;BS1 4ZZ;GB";
    assert!(exported.contains(line), "{exported}");

    robin.run("set contact/me/email=robin@example.org");
    robin.run("company add Oakbooks --email privacy@oakbooks.example");
    let here = world.directory().display();
    let letter = robin.run(&format!(
        "letter write Oakbooks access --return-address --to {here} --yes"
    ));
    let from = r#""Flat 3B","18 Weaver Street","Bristol","BS1 4ZZ""#;
    assert!(letter.to_string().contains(from), "{letter}");
}

#[test]
fn a_leak_of_addresses_affects_whoever_lent_a_line_of_hers() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let _ana = customer(&world, &shop, "ana", "city");
    let report = shop.run("admin report-breach contact/me/address --text Stolen --dry-run");
    assert_eq!(report["undelivered"], json!(["ana"]));
}

#[test]
fn the_path_of_the_whole_address_takes_back_its_lines_or_a_field_that_has_it() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "ana", "name street city");
    let take_back = || ana.run("take-back shop contact/me/address --yes");
    assert_eq!(
        take_back()["revoked"][0]["selectors"],
        json!(["contact/me/street", "contact/me/city"])
    );

    ana.run("set contact/me/address=Bristol");
    ana.run("lend shop contact/me/address --purpose care --yes");
    assert_eq!(
        take_back()["revoked"][0]["selectors"],
        json!(["contact/me/address"])
    );

    ana.run("lend shop contact/me/city --purpose care --yes");
    assert_eq!(
        take_back()["revoked"][0]["selectors"],
        json!(["contact/me/city"])
    );
}

#[test]
fn the_path_of_the_whole_address_lends_reads_and_traces_its_lines() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "ana", "city");
    let access = || {
        ana.run_text("loans access contact/me/address")
            .stdout_text()
    };
    let read = || shop.items("get contact/me/address --from ana --purpose delivery");
    assert!(access().contains("your city"), "{}", access());
    assert_eq!(read().len(), 1);

    let lent = ana.run("lend shop contact/me/address --purpose delivery --yes");
    assert_eq!(lent["selectors"].as_array().unwrap().len(), 7);
    shop.wait_for_value("contact/me/street", "ana", "18 Weaver Street");
    until("the shop reads all lines", 30, || read().len() == 6);
    assert_eq!(ana.items("get contact/me/address").len(), 6);
    assert!(access().contains("your address"), "{}", access());
    assert_eq!(ana.items("loans access contact/me/address").len(), 2);

    shop.run("ask ana contact/me/name contact/me/address --purpose care");
    until("she is asked", 30, || {
        !ana.items("request list --in").is_empty()
    });
    let asks = ana.items("request list --in");
    let ask = asks[0]["ask"].as_str().unwrap();
    let answered = ana.run(&format!(
        "request answer {ask} --only contact/me/address --yes"
    ));
    assert_eq!(answered["selectors"].as_array().unwrap().len(), 7);

    ana.run("set contact/me/address=Home");
    assert_eq!(ana.get("contact/me/address"), "Home");
    ana.run("lend shop contact/me/address --purpose delivery --yes");
    until("the shop reads the field", 30, || {
        read()[0]["value"] == "Home"
    });
}

#[test]
fn the_shop_finds_her_and_its_file_and_mirror_say_whose_address_is_incomplete() {
    let database = Postgres::start();
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let _ana = customer(&world, &shop, "ana", WHOLE);
    let _ben = customer(&world, &shop, "ben", "street postcode city");

    for search in ["0639987041", "+33639987041", "michal", "bjornstad"] {
        let found = shop.items(&format!(
            "customer list --purpose delivery --search {search}"
        ));
        assert_eq!(found.len(), 1, "{search}");
        assert_eq!(found[0]["who"]["name"], "ana");
    }

    let file = shop.home.with_extension("csv");
    shop.run(&format!(
        "customer list --purpose delivery --csv {}",
        file.display()
    ));
    let csv = fs::read_to_string(file).unwrap();
    let row = |name: &str| csv.lines().find(|line| line.starts_with(name)).unwrap();
    assert!(row("ana").contains("Flat 3B, 18 Weaver Street, Bristol, BS1 4ZZ"));
    assert!(!row("ana").contains("incomplete") && row("ben").contains("incomplete"));

    let url_file = shop.home.with_extension("url");
    fs::write(&url_file, database.url()).unwrap();
    shop.run(&format!(
        "admin mirror set --url-file {}",
        url_file.display()
    ));
    until("the mirror has both", 60, || {
        database.sql("SELECT count(*) FROM allod.label") == "2"
    });
    assert_eq!(
        database.sql("SELECT label FROM allod.label WHERE NOT incomplete AND country_code = 'GB'"),
        "Michał Bjørnstad\nFlat 3B\n18 Weaver Street\nBRISTOL\nBS1 4ZZ\nUNITED KINGDOM"
    );
    assert_eq!(
        database.sql("SELECT count(*) FROM allod.label WHERE incomplete"),
        "1"
    );
}
