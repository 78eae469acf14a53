//! Tests of answers to rights requests between real nodes, in the terminal and on the page.

use allod_harness::{Engine, Node, World, pair, until};
use serde_json::{Value, json};

use crate::page::{Door, status, token};

/// Waits until a request shows this at a node, and returns it.
pub fn awaits(node: &Node, id: &str, key: &str, value: &str) -> Value {
    let line = format!("letter show {id}");
    until(&format!("{key} is {value}"), 20, || {
        node.try_run(&line)
            .is_ok_and(|request| request[key] == value)
    });
    node.run(&line)
}

pub fn asks(alice: &Node, shop: &Node, what: &str) -> String {
    let id = alice.run(&format!("letter write shop {what} --yes"))["request"]
        .as_str()
        .unwrap()
        .to_owned();
    awaits(shop, &id, "state", "waiting");
    id
}

pub fn three(world: &World) -> [Node; 3] {
    let [alice, shop, rival] = [
        world.person("alice"),
        world.company("shop"),
        world.company("rival"),
    ];
    pair(&alice, &shop);
    pair(&alice, &rival);
    alice.run("set contact/me/city=Lyon order/mine/title=private");
    shop.run("set order/7/title=lamp order/7/iban=FR76 contact/17/city=Paris --about alice");
    shop.run("set order/7/risk=high --concluded '<b>two late payments'");
    [alice, shop, rival]
}

fn has_only_the_lamp(rival: &Node) {
    until("the loan is there", 20, || {
        !rival.items("data list --from alice").is_empty()
    });
    let selectors = rival.items("loans")[0]["selectors"]
        .as_array()
        .unwrap()
        .clone();
    assert_eq!(selectors.len(), 1, "{selectors:?}");
    rival.wait_for_value(selectors[0].as_str().unwrap(), "alice", "lamp");
}

#[test]
fn what_one_company_gave_is_lent_to_another_in_one_step() {
    let world = World::new(Engine::Sled);
    let [alice, shop, rival] = three(&world);
    for line in [
        "set order/8/risk=high --concluded age",
        "set order/7/risk=low --concluded age --about everybody",
    ] {
        assert_eq!(shop.expect_refusal(line).code, "usage");
    }
    alice.run("peer forget shop --yes");
    let id = asks(&alice, &shop, "access");
    let records = shop.run(&format!("letter answer {id} done --yes"))["records"].clone();
    assert_eq!(
        awaits(&alice, &id, "transfer", "complete")["records"],
        records
    );
    assert!(
        alice
            .run_text(&format!("letter show {id}"))
            .stdout_text()
            .contains("risk = high. Its criteria: “<b>two late payments”")
    );
    assert!(Tab::of(&shop).finds_the_lamp());
    alice.run(&format!(
        "letter lend {id} rival --purpose VendorSelectionAssessment --yes"
    ));
    has_only_the_lamp(&rival);

    let id = asks(&alice, &shop, "erase");
    shop.run(&format!(
        "letter answer {id} partly --keep order/7/iban --ground bills --until 10y --yes"
    ));
    let kept = json!([{ "kind": "order", "lent": false, "records": 1, "fields": ["iban"] }]);
    assert_eq!(awaits(&alice, &id, "state", "partly")["kept"], kept);
    assert!(!Tab::of(&shop).finds_the_lamp());
}

pub struct Tab(Door, String);

impl Tab {
    pub fn of(node: &Node) -> Self {
        let door = Door::of(node);
        let (cookie, _) = door.enter();
        Self(door, cookie)
    }

    pub fn get(&self, path: &str) -> String {
        self.0.get(&self.0.host, path, &self.1)
    }

    fn finds_the_lamp(&self) -> bool {
        self.get("/data?q=lamp").contains("/data/order/")
    }

    pub fn post(&self, path: &str, form: &str) -> String {
        let headers = format!("{}Origin: http://{}\r\n", self.1, self.0.host);
        self.0.post(
            &format!("{path}?token={}", token(&self.get("/import"))),
            &headers,
            form,
        )
    }
}

#[test]
fn a_company_answers_on_its_page_and_the_person_goes_on_from_there() {
    let world = World::new(Engine::Sled);
    let [alice, shop, rival] = three(&world);
    let hers = Tab::of(&alice);
    let its = Tab::of(&shop);
    let id = asks(&alice, &shop, "access");
    let path = format!("/requests/{id}");
    let reply = format!("/requests/{id}/reply");
    assert!(its.get("/requests").contains(&path) && its.get("/requests/received").contains(&path));
    assert!(its.get("/").contains(&path));
    let again = its.post(&reply, "outcome=refuse&told=Carrier");
    assert!(again.contains("You must say why") && again.contains("value=\"Carrier\""));
    assert_eq!(status(&its.post(&reply, "outcome=done")), 303);
    awaits(&alice, &id, "transfer", "complete");
    assert!(hers.get(&path).contains("&lt;b&gt;two late payments"));
    assert!(hers.get("/").contains(&path));
    let form = hers.get(&format!("{path}/lend"));
    assert!(
        form.contains("\"order/*/title\" checked") && !form.contains("\"order/*/iban\" checked")
    );
    let loan = "peer=rival&what=order/*/title&what=order/*/risk&purpose=VendorSelectionAssessment&day=2999-01-01";
    assert_eq!(status(&hers.post(&format!("{path}/lend"), loan)), 303);
    has_only_the_lamp(&rival);

    assert_eq!(
        status(&hers.post("/requests/correct", "who=shop&what=contact/me/city")),
        303
    );
    let id = alice.items("letter list").pop().unwrap()["request"]
        .as_str()
        .unwrap()
        .to_owned();
    awaits(&shop, &id, "transfer", "complete");
    assert!(its.get(&format!("/requests/{id}")).contains("Lyon"));
    assert!(hers.get(&format!("/requests/{id}")).contains("your city"));
    its.post(
        &format!("/requests/{id}/reply"),
        "outcome=done&told=Carrier,+Post",
    );
    assert_eq!(
        awaits(&alice, &id, "state", "answered")["answer"]["passed_to"],
        json!(["Carrier", "Post"])
    );
    assert_eq!(shop.get("contact/17/city"), "Lyon");
}

#[test]
fn a_companys_page_speaks_of_a_customer_as_a_person_and_of_a_gift_as_hers() {
    let world = World::new(Engine::Sled);
    let [alice, shop, _] = three(&world);
    // A loan that follows her changes has no row beside her label.
    alice.run("lend shop contact/me/city --purpose delivery --mode once --yes");
    shop.wait_for_value("contact/me/city", "alice", "Lyon");
    shop.run("lend alice order/7/title --purpose care --mode give --yes");
    let its = Tab::of(&shop);
    let customer = its.get("/customers/alice");
    let stopping = its.get("/take-back?from=alice");
    assert!(customer.contains("<mark><bdi>City</bdi></mark>") && !customer.contains("your city"));
    assert!(
        stopping.contains("keeps what you gave it permanently")
            && !stopping.contains("must delete")
    );
    assert!(
        Tab::of(&alice)
            .get("/companies/shop")
            .contains("Not verified")
    );
}
