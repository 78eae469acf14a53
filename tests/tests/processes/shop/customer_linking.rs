//! Tests with real nodes that a shop's list is linked to its customers, and that a guess alone
//! includes no record.

use allod_harness::{Engine, Node, World, until};
use serde_json::{Value, json};

use super::{
    customer_isolation::{file, invites},
    rights_answers::{Tab, asks, awaits},
};
use crate::page::status;

pub const LIST: &str = "Client no,First name,Last name,Email,Phone,Postcode,Note\n\
    0041,Camille,Martin,camille@example.org,06 12 34 56 78,69002,her door code\n\
    0042,Ben,Roux,ben@example.org,06 00 00 00 42,59000,his lamp\n\
    0043,Zoé,Petit,zoe@example.org,06 00 00 00 43,75011,her chair\n\
    everybody,Ana,Lopez,ana@example.org,06 00 00 00 44,13001,her desk\n";

/// The rows of the table that have a contact record, by first name: those of connected customers,
/// or the others.
fn listed(shop: &Node, are_linked: bool) -> Vec<Value> {
    let mut all = shop.items("customer list");
    all.retain(|row| row["connected"] == are_linked && row["contact"].is_object());
    all.sort_by_key(first_name);
    all
}

fn first_name(row: &Value) -> String {
    row["contact"]["fields"]["given_name"]["value"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

fn rows(shop: &Node, are_linked: bool) -> Vec<String> {
    listed(shop, are_linked).iter().map(first_name).collect()
}

#[test]
fn rows_are_linked_by_the_shops_own_numbers_on_import_and_afterwards() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ben = world.person("Ben");
    let eve = world.person("0041");
    invites(&shop, &ben, "--account 0042");
    invites(&shop, &eve, "");
    let import = format!("import {} --yes --number", file(&world, "list.csv", LIST));
    assert_eq!(
        shop.expect_refusal(&format!("{import} nothing")).code,
        "invalid"
    );
    assert_eq!(
        ben.expect_refusal(&format!("{import} client_no")).code,
        "usage"
    );
    let first = shop.run(&format!("{import} 'Client no'"));
    assert_eq!((&first["new"], &first["numbered"]), (&json!(4), &json!(1)));
    assert_eq!(rows(&shop, true), ["Ben"]);
    assert_eq!(rows(&shop, false), ["Ana", "Camille", "Zoé"]);

    // A number that was given by mistake takes its record along when it is corrected.
    assert_eq!(
        shop.expect_refusal("peer show 0041").code,
        "not_found",
        "it is only what she calls herself"
    );
    let her = shop.run("peer customer peer-0041 0041")["id"]
        .as_str()
        .unwrap()
        .to_owned();
    assert_eq!(rows(&shop, true), ["Ben", "Camille"]);
    shop.run(&format!("peer customer {her} 0043"));
    shop.run(&format!("peer rename {her} Eve"));
    assert_eq!(rows(&shop, true), ["Ben", "Zoé"]);
    file(&world, "list.csv", &LIST.replace("75011", "75012"));
    let again = shop.run(&format!("{import} client_no"));
    assert_eq!(
        (&again["new"], &again["changed"]),
        (&json!(0), &json!(1)),
        "{again}"
    );

    // A row is found again after its customer has connected, though it changed and a namesake came
    // in before it.
    invites(&shop, &world.person("Camille"), "--account 0041");
    assert_eq!(rows(&shop, true), ["Ben", "Camille", "Zoé"]);
    let namesakes =
        (1..9).map(|number| format!("9{number},Camille,Martin,c{number}@example.org,,,\n"));
    file(
        &world,
        "list.csv",
        &(LIST.replace("69002", "69003").replace("75011", "75012") + &String::from_iter(namesakes)),
    );
    assert_eq!(shop.run(&format!("{import} client_no"))["new"], 8);
    assert_eq!(rows(&shop, true), ["Ben", "Camille", "Zoé"]);

    let its = Tab::of(&shop);
    let his = listed(&shop, true).remove(0);
    let record = his["contact"]["record"].as_str().unwrap();
    let person = his["who"]["person"].as_str().unwrap();
    assert!(
        its.get(&format!("/data/{record}"))
            .contains(&format!("/customers/{person}"))
    );
    its.post(
        "/customer-list/link",
        &format!("record={record}&customer=0043"),
    );
    assert_eq!(
        listed(&shop, true)[0],
        his,
        "a link takes no record from another customer"
    );
    its.post("/customer-list/unlink", &format!("record={record}"));
    assert!(
        its.get(&format!("/data/{record}"))
            .contains("has this customer number")
    );
    assert!(
        its.get(&format!("/customer-list/link?record={record}&who=Ben"))
            .contains("anyone can choose any name")
    );
    its.post(
        "/customer-list/link",
        &format!("record={record}&customer={person}"),
    );
    assert_eq!(listed(&shop, true)[0], his);

    // The record can get the number last, too.
    shop.run("set contact/dog/given_name=Rex contact/dog/customer_number=0042");
    assert_eq!(shop.items("get contact/dog/given_name")[0]["about"], "0042");
}

#[test]
fn one_table_finds_everybody_and_what_she_lends_stands_beside_her_record() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let list = "No,First name,Last name,Street,City,Phone\n1,Anne,Bernard,3 rue des Lilas,Lyon,06 39 98 12 34\n\
        2,Luc,Bernard,1 rue Haute,Paris,\n3,Zoé,Petit,2 rue Basse,Lyon,\n";
    shop.run(&format!(
        "import {} --yes --kind contact --number no",
        file(&world, "list.csv", list)
    ));
    let anne = super::company_page::customer(&world, &shop, "Nanou", ["18 quai Perrache", "Lyon"]);
    anne.run("lend shop contact/me/phone --purpose delivery --yes");
    let found = |options: &str| {
        Vec::from_iter(
            shop.items(&format!("customer list {options}"))
                .iter()
                .map(first_name),
        )
    };
    assert_eq!(found(""), ["", "Anne", "Luc", "Zoé"]);
    let screen = format!(
        "/customers/{}",
        shop.run("peer customer Nanou 1")["id"].as_str().unwrap()
    );
    assert_eq!(found("--search bernard"), ["Anne", "Luc"]);
    assert_eq!(
        [found("--limit 2"), found("--limit 2 --after 1")],
        [["Anne", "Luc"], ["Luc", "Zoé"]]
    );
    assert!(found("--search perrache").is_empty());
    let its = Tab::of(&shop);
    let table = its.get("/customers?q=Bernard");
    for part in [
        "2 customers match",
        "Anne Bernard",
        "Not connected",
        "Download this customer",
    ] {
        assert!(table.contains(part), "{part}: {table}");
    }
    let luc = listed(&shop, false)[0]["contact"]["record"]
        .as_str()
        .unwrap()
        .replace("contact", "/customer-list/row");
    assert!(table.contains(&luc) && its.get(&luc).contains("1 rue Haute"));
    shop.run("set contact/me/city=Lyon");
    assert_eq!(status(&its.get("/customer-list/row/me")), 404);
    let hers = its.get(&screen);
    assert!(
        hers.contains("3 rue des Lilas") && hers.contains("Perrache"),
        "{hers}"
    );

    until("the phone arrives", 20, || {
        shop.items("customer list")[0]["lent"]
            .as_array()
            .unwrap()
            .len()
            == 2
    });
    let both = its.post(&format!("{screen}/values"), "purpose=DeliveryOfGoods");
    for part in [
        "18 quai Perrache, Lyon",
        "3 rue des Lilas, Lyon",
        "06 39 98 12 34",
        "Differs",
    ] {
        assert!(both.contains(part), "{part}: {both}");
    }
    assert_eq!(both.matches("Differs").count(), 1, "{both}");
    until("she is told", 20, || anne.items("loans used").len() == 3);
    assert_eq!(
        found("--search 'bernard perrache' --purpose delivery"),
        ["Anne"]
    );
    assert!(
        !shop
            .run_text("export")
            .expect_success()
            .stdout_text()
            .contains("Perrache")
    );
}

#[test]
fn a_shops_own_detail_is_typed_for_it_alone() {
    let world = World::new(Engine::Sled);
    let [alice, shop, rival] = super::rights_answers::three(&world);
    let hers = Tab::of(&alice);
    let [first, second] = [&shop, &rival].map(|company| {
        let form = format!(
            "/customers/{}/ask",
            company.run("peer show alice")["id"].as_str().unwrap()
        );
        let its = Tab::of(company);
        assert!(
            its.post(&form, "own1=123&purpose=DeliveryOfGoods&days=30")
                .contains("Name your own detail")
        );
        assert_eq!(
            status(&its.post(
                &form,
                "own1=Door+code&own1_is=needed&purpose=DeliveryOfGoods&days=30"
            )),
            303
        );

        let ask = company.items("request list")[0]["ask"]
            .as_str()
            .unwrap()
            .to_owned();
        until("she is asked", 20, || {
            alice.try_run(&format!("request show {ask}")).is_ok()
        });
        ask
    });

    let answer = |ask: &str, code: &str| {
        let form = format!("lend=only_for/*/door_code&only_for/*/door_code={code}&follow=yes");
        assert_eq!(status(&hers.post(&format!("/asks/{ask}"), &form)), 303);
    };
    let read = |company: &Node| company.run("customer list --purpose delivery").to_string();
    answer(&first, "blue-4711");
    until("the shop has it", 20, || read(&shop).contains("blue-4711"));
    let asked = hers.get(&format!("/asks/{second}"));
    assert!(
        asked.contains("name=\"only_for/*/door_code\"") && !asked.contains("blue-4711"),
        "{asked}"
    );
    assert!(
        alice
            .expect_refusal(&format!(
                "request answer {second} --only 'only_for/*/door_code' --yes"
            ))
            .message
            .contains("only_for/c-")
    );

    answer(&second, "green-0815");
    until("the rival has its own", 20, || {
        read(&rival).contains("green-0815")
    });
    assert!(
        !read(&rival).contains("blue-4711") && hers.get("/companies/shop").contains("blue-4711")
    );

    let record = hers.get(&format!(
        "/data/only_for/{}",
        alice.run("peer show shop")["id"].as_str().unwrap()
    ));
    assert!(
        record.contains("from=shop") && !record.contains("from=rival"),
        "{record}"
    );
}

#[test]
fn a_shop_sees_her_unlinked_card_before_it_signs_and_an_impostor_gets_nothing_of_it() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let camille = world.person("Cam");
    let eve = world.person("Camille");
    shop.run(&format!(
        "import {} --yes --number client_no",
        file(&world, "list.csv", LIST)
    ));
    let card = listed(&shop, false)[2]["contact"]["record"]
        .as_str()
        .unwrap()
        .to_owned();
    let its = Tab::of(&shop);

    // Eve has a card of her own, has its email corrected to Camille's, and lends Camille's phone.
    invites(&shop, &eve, "--account E1");
    shop.run("set contact/eve/email=eve@example.org --about E1");
    eve.run("set contact/me/email=Camille@example.org contact/me/phone=+33612345678");
    eve.run("lend shop contact/me/phone --purpose delivery --yes");
    let id = asks(&eve, &shop, "rectify contact/me/email");
    awaits(&shop, &id, "transfer", "complete");
    shop.run(&format!("letter answer {id} done --yes"));
    let id = asks(&eve, &shop, "access");
    let shown = shop.run_text(&format!("letter show {id}")).stdout_text();
    assert!(
        shown.contains(&card) && shown.contains("Same phone, based only on what this person says"),
        "{shown}"
    );
    assert_eq!(
        shop.expect_refusal(&format!(
            "letter answer {id} refuse --ground no --include {card}"
        ))
        .code,
        "usage"
    );
    let left_out = shop.run(&format!("letter answer {id} done --yes"))["left_out"].clone();
    let claimed =
        ["email", "phone", "part_of_name"].map(|same| json!({ "own_word": true, "same": same }));
    assert_eq!(
        (&left_out[0]["evidence"], &left_out[1]),
        (&json!(claimed), &Value::Null)
    );
    let told = format!(
        "{} {}",
        awaits(&eve, &id, "transfer", "complete"),
        eve.run_text("export").expect_success().stdout_text()
    );
    assert!(
        ["door code", "Martin", "left_out"]
            .iter()
            .all(|secret| !told.contains(secret)),
        "{told}"
    );
    let id = asks(&eve, &shop, "erase");
    let reply = format!("/requests/{id}/reply");
    assert!(
        its.post(&reply, "outcome=done")
            .contains("matches you haven’t seen")
    );
    assert_eq!(
        status(&its.post(&reply, &format!("outcome=done&seen={card}"))),
        303
    );
    assert_eq!(shop.get(&format!("{card}/note")), "her door code");

    // Camille lends nothing, and her name here tells nothing. The shop finds her by searching, or
    // by her number.
    invites(&shop, &camille, "");
    let id = asks(&camille, &shop, "erase");
    let path = format!("/requests/{id}");
    let reply = format!("/requests/{id}/reply");
    assert!(!its.get(&path).contains(&card));
    assert!(its.post(&reply, "search=yes&q=martin+690").contains(&card));
    shop.run("peer account Cam 0041");
    shop.run(&format!("set {card} --about nobody"));
    assert!(
        shop.run_text(&format!("letter show {id}"))
            .stdout_text()
            .contains("Same customer number, based on your records")
    );
    let eves = asks(&eve, &shop, "access");
    let shown = shop.run_text(&format!("letter show {eves}")).stdout_text();
    assert!(
        !shown.contains(&card),
        "the card has another customer's number now: {shown}"
    );
    shop.run("set order/1/item=vase --about E1");
    let answer = format!("letter answer {id} done --yes --include {card}");
    assert_eq!(
        shop.expect_refusal(&format!("{answer} --include order/1"))
            .code,
        "conflict"
    );
    assert!(
        rows(&shop, false).contains(&"Camille".to_owned()),
        "a refused answer links nothing"
    );
    assert_eq!(shop.run(&answer)["left_out"], Value::Null);
    assert_eq!(
        awaits(&camille, &id, "state", "answered")["erased"][0]["kind"],
        "contact"
    );
    assert_eq!(rows(&shop, false), ["Ana", "Ben", "Zoé"]);
}
