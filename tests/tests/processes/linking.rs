//! Tests with real nodes that a shop's list is linked to its customers, and that a guess alone includes no record.

use allod_tests::process::{Engine, Node, World};
use serde_json::{Value, json};

use super::{
    answering::{Tab, asks, awaits},
    customers::{file, invites},
    page::status,
};

pub const LIST: &str = "Client no,First name,Last name,Email,Phone,Postcode,Note\n\
    0041,Camille,Martin,camille@example.org,06 12 34 56 78,69002,her door code\n\
    0042,Ben,Roux,ben@example.org,06 00 00 00 42,59000,his lamp\n\
    0043,Zoé,Petit,zoe@example.org,06 00 00 00 43,75011,her chair\n\
    everybody,Ana,Lopez,ana@example.org,06 00 00 00 44,13001,her desk\n";

/// The first name and the state of each row.
fn rows(shop: &Node, options: &str) -> Vec<String> {
    let said = |row: &Value| format!("{} {}", row["fields"]["given_name"]["value"], row["state"]).replace('"', "");
    shop.items(&format!("customer-list {options}")).iter().map(said).collect()
}

#[test]
fn rows_are_linked_by_the_shops_own_numbers_on_import_and_afterwards() {
    let world = World::new(Engine::Sled);
    let (shop, ben, eve) = (world.vendor("shop"), world.person("Ben"), world.person("0041"));
    invites(&shop, &ben, "--account 0042");
    invites(&shop, &eve, "");
    let import = format!("import {} --yes --number", file(&world, "list.csv", LIST));
    assert_eq!(shop.refused(&format!("{import} nothing")).code, "invalid");
    assert_eq!(ben.refused(&format!("{import} client_no")).code, "usage");
    let first = shop.does(&format!("{import} 'Client no'"));
    assert_eq!((&first["new"], &first["numbered"]), (&json!(4), &json!(1)));
    assert_eq!(rows(&shop, "--linked"), ["Ben linked"]);
    assert_eq!(rows(&shop, ""), ["Ana unlinked", "Camille unlinked", "Zoé unlinked"]);

    shop.does("peers account 0041 0043");
    assert_eq!(rows(&shop, ""), ["Ana unlinked", "Camille unlinked", "Zoé offered"]);
    assert_eq!([(); 2].map(|()| shop.does("customer-list link")["linked"].clone()), [1, 0]);
    assert_eq!(rows(&shop, "--linked"), ["Ben linked", "Zoé linked"]);
    file(&world, "list.csv", &LIST.replace("75011", "75012"));
    let again = shop.does(&format!("{import} client_no"));
    assert_eq!((&again["new"], &again["changed"]), (&json!(0), &json!(1)), "{again}");

    // A row is found again after its customer has connected, though it changed and a namesake came in before it.
    invites(&shop, &world.person("Camille"), "--account 0041");
    let namesakes = (1..9).map(|number| format!("9{number},Camille,Martin,c{number}@example.org,,,\n"));
    file(
        &world,
        "list.csv",
        &(LIST.replace("69002", "69003").replace("75011", "75012") + &String::from_iter(namesakes)),
    );
    assert_eq!(shop.does(&format!("{import} client_no"))["new"], 8);
    assert_eq!(rows(&shop, "--linked"), ["Ben linked", "Camille linked", "Zoé linked"]);

    let (its, his) = (Tab::of(&shop), shop.items("customer-list --linked").remove(0));
    let (record, person) = (his["record"].as_str().unwrap(), his["person"].as_str().unwrap());
    assert!(its.get(&format!("/data/{record}")).contains(&format!("/customers/{person}")));
    its.post("/customer-list/link", &format!("record={record}&customer=0043"));
    assert_eq!(shop.items("customer-list --linked")[0], his, "a link takes no record from another customer");
    its.post("/customer-list/unlink", &format!("record={record}"));
    assert_eq!(rows(&shop, "")[1], "Ben offered");
    assert!(its.get(&format!("/customer-list/link?record={record}&who=Ben")).contains("anyone can choose any name"));
    its.post("/customer-list/link", &format!("record={record}&customer={person}"));
    assert_eq!(shop.items("customer-list --linked")[0], his);
}

#[test]
fn a_shop_sees_her_unlinked_card_before_it_signs_and_an_impostor_gets_nothing_of_it() {
    let world = World::new(Engine::Sled);
    let (shop, camille, eve) = (world.vendor("shop"), world.person("Cam"), world.person("Camille"));
    shop.does(&format!("import {} --yes --number client_no", file(&world, "list.csv", LIST)));
    let card = shop.items("customer-list")[2]["record"].as_str().unwrap().to_owned();
    let its = Tab::of(&shop);

    // Eve has a card of her own, has its email corrected to Camille's, and lends Camille's phone.
    invites(&shop, &eve, "--account E1");
    shop.does("set contact/eve/email=eve@example.org --about E1");
    eve.does("set contact/me/email=Camille@example.org contact/me/phone=+33612345678");
    eve.does("grant shop contact/me/phone --purpose delivery --yes");
    let id = asks(&eve, &shop, "rectify contact/me/email");
    awaits(&shop, &id, "transfer", "complete");
    shop.does(&format!("rights answer {id} done --yes"));
    let id = asks(&eve, &shop, "access");
    let shown = shop.types(&format!("rights show {id}")).said();
    assert!(shown.contains(&card) && shown.contains("Same phone, based only on what this person says"), "{shown}");
    assert_eq!(shop.refused(&format!("rights answer {id} refuse --ground no --include {card}")).code, "usage");
    let left_out = shop.does(&format!("rights answer {id} done --yes"))["left_out"].clone();
    let claimed = ["email", "phone", "part_of_name"].map(|same| json!({ "own_word": true, "same": same }));
    assert_eq!((&left_out[0]["evidence"], &left_out[1]), (&json!(claimed), &Value::Null));
    let told = format!("{} {}", awaits(&eve, &id, "transfer", "complete"), eve.types("export").good().said());
    assert!(["door code", "Martin", "left_out"].iter().all(|secret| !told.contains(secret)), "{told}");
    let id = asks(&eve, &shop, "erase");
    let reply = format!("/requests/{id}/reply");
    assert!(its.post(&reply, "outcome=done").contains("records you haven’t seen"));
    assert_eq!(status(&its.post(&reply, &format!("outcome=done&seen={card}"))), 303);
    assert_eq!(shop.get(&format!("{card}/note")), "her door code");

    // Camille lends nothing, and her name here tells nothing. The shop finds her by searching, or by her number.
    invites(&shop, &camille, "");
    let id = asks(&camille, &shop, "erase");
    let (path, reply) = (format!("/requests/{id}"), format!("/requests/{id}/reply"));
    assert!(!its.get(&path).contains(&card));
    assert!(its.post(&reply, "search=yes&q=martin+690").contains(&card));
    shop.does("peers account Cam 0041");
    assert!(shop.types(&format!("rights show {id}")).said().contains("Same customer number, based on your records"));
    let eves = asks(&eve, &shop, "access");
    let shown = shop.types(&format!("rights show {eves}")).said();
    assert!(!shown.contains(&card), "the card has another customer's number now: {shown}");
    shop.does("set order/1/item=vase --about E1");
    let answer = format!("rights answer {id} done --yes --include {card}");
    assert_eq!(shop.refused(&format!("{answer} --include order/1")).code, "conflict");
    assert_eq!(rows(&shop, "--linked"), [""; 0], "a refused answer links nothing");
    assert_eq!(shop.does(&answer)["left_out"], Value::Null);
    assert_eq!(awaits(&camille, &id, "state", "answered")["erased"][0]["kind"], "contact");
    assert_eq!(rows(&shop, ""), ["Ana unlinked", "Ben unlinked", "Zoé unlinked"]);
}
