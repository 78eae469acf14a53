//! The same loans, changes and revocations by command, on the page and over the control API. What
//! is lent and held must not depend on the interface.

use allod_harness::{Engine, Node, World, control, eventually, http::Http, pair};
use serde_json::{Value, json};

const STREET: &str = "contact/me/street";
const POSTCODE: &str = "contact/me/postcode";
const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const ADDRESS: &str = "contact/me/address";
const COMPUTED_ANSWER: &str = "answer/energy/yearly";
const PURPOSE: &str = "DeliveryOfGoods";

#[derive(Clone, Copy, Debug)]
enum Interface {
    Command,
    Page,
    Api,
}

/// A customer of the shop who does everything through one interface.
struct Customer {
    name: &'static str,
    node: Node,
    page: Http,
    interface: Interface,
}

impl Customer {
    fn new(world: &World, shop: &Node, name: &'static str, interface: Interface) -> Self {
        let node = world.person(name);
        pair(shop, &node);
        node.run(&format!(
            "set {STREET}=Quai {POSTCODE}=69002 {CITY}=Lyon {PHONE}=0611 \
             contact/me/address_extra=3B contact/me/country=FR"
        ));
        let page = Http::from_login_link(node.run("open")["url"].as_str().unwrap());
        Self {
            name,
            node,
            page,
            interface,
        }
    }

    fn call(&self, method: &str, path: &str, body: &Value) -> Value {
        let body = if body.is_null() {
            String::new()
        } else {
            body.to_string()
        };
        let answer = control::request(&self.node, method, path, &body);
        assert_eq!(answer.status, 200, "{path}: {answer:?}");
        answer.json()
    }

    /// Sends a form that the page must accept.
    fn submit(&mut self, path: &str, form: &str) {
        let answer = self.page.submit("/address", path, form);
        assert_eq!(answer.status, 303, "{path}: {answer:?}");
    }

    fn lend(&mut self, selectors: &[&str], mode: &str) {
        let list = selectors.join(" ");
        match self.interface {
            Interface::Command => {
                let line = format!("lend shop {list} --purpose {PURPOSE} --mode {mode} --yes");
                self.node.run(&line);
            }
            Interface::Page => {
                let follow = if mode == "follow" { "&follow=yes" } else { "" };
                let lend = selectors.join("+");
                let form = format!("purpose={PURPOSE}&until=never&lend={lend}{follow}");
                self.submit("/companies/shop/lend", &form);
            }
            Interface::Api => {
                let loan = json!({
                    "peer": "shop", "selectors": selectors, "purpose": PURPOSE, "mode": mode,
                });
                self.call("POST", "/v1/grants", &loan);
            }
        }
    }

    fn answer(&mut self, ask: &str, only: &[&str]) {
        match self.interface {
            Interface::Command => {
                let only = only.join(" --only ");
                self.node
                    .run(&format!("request answer {ask} --only {only} --yes"));
            }
            Interface::Page => {
                let form = format!("follow=yes&lend={}", only.join("+"));
                self.submit(&format!("/asks/{ask}"), &form);
            }
            Interface::Api => {
                let path = format!("/v1/asks/{ask}/answer");
                self.call("POST", &path, &json!({ "only": only }));
            }
        }
    }

    fn change(&mut self, path: &str, value: &str) {
        match self.interface {
            Interface::Command => {
                self.node.run(&format!("set {path}={value}"));
            }
            Interface::Page => self.submit("/set", &format!("path={path}&value={value}")),
            Interface::Api => {
                let items = json!({ "items": [{ "path": path, "value": value }] });
                self.call("POST", "/v1/set", &items);
            }
        }
    }

    /// Takes back one selector, or everything.
    fn take_back(&mut self, selector: Option<&str>) {
        match self.interface {
            Interface::Command => {
                let what = selector.unwrap_or_default();
                self.node.run(&format!("take-back shop {what} --yes"));
            }
            Interface::Page => {
                let what = selector.map(|it| format!("&what={it}")).unwrap_or_default();
                let question = self.page.get(&format!("/take-back?from=shop{what}")).body;
                let mut form = "from=shop".to_owned();
                for field in question.split(r#"name="what" value=""#).skip(1) {
                    form += &format!("&what={}", field.split('"').next().unwrap());
                }
                self.submit("/take-back", &form);
            }
            Interface::Api => {
                let body = json!({ "selectors": Vec::from_iter(selector) });
                self.call("POST", "/v1/peers/shop/revoke", &body);
            }
        }
    }

    /// Her grants, without their ids and times.
    fn grants(&self) -> Vec<Value> {
        let grants = self.call("GET", "/v1/grants", &Value::Null);
        let describe = |grant: &Value| {
            let keys = [
                "selectors",
                "taken_back",
                "purpose",
                "mode",
                "until",
                "state",
            ];
            json!([
                keys.map(|key| &grant[key]),
                grant["lease_until"].is_string()
            ])
        };
        grants["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(describe)
            .collect()
    }

    /// The values that her node says the shop holds.
    fn held(&self) -> Vec<String> {
        let held = self.call("GET", "/v1/peers/shop/held", &Value::Null);
        let items = held["items"].as_array().unwrap().iter();
        sorted_values(items.map(|item| &item["field"]))
    }

    /// The values that the shop can read of her.
    fn read_by(&self, shop: &Node) -> Vec<String> {
        let line = format!("get contact/me --from {} --purpose {PURPOSE}", self.name);
        let read = shop.try_run(&line).unwrap_or_default();
        sorted_values(read["items"].as_array().into_iter().flatten())
    }
}

fn sorted_values<'f>(fields: impl Iterator<Item = &'f Value>) -> Vec<String> {
    let values = fields.filter_map(|field| field["value"].as_str());
    let mut values = Vec::from_iter(values.map(str::to_owned));
    values.sort();
    values
}

/// Lets each customer do a step. Afterwards all have the same grants, each node says that the shop
/// holds the `expected` values, and the shop reads exactly those.
fn compare(
    customers: &mut [Customer],
    shop: &Node,
    expected: &[&str],
    step: impl Fn(&mut Customer),
) {
    for customer in &mut *customers {
        step(customer);
    }

    for customer in &*customers {
        let interface = customer.interface;
        assert_eq!(customer.grants(), customers[0].grants(), "{interface:?}");
        assert_eq!(customer.held(), expected, "{interface:?}");
        eventually(
            &format!("the shop reads {expected:?} of {interface:?}"),
            60,
            || (customer.read_by(shop) == expected).then_some(()),
        );
    }
}

#[test]
fn the_command_the_page_and_the_api_lend_change_and_revoke_the_same() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let all = &mut [
        Customer::new(&world, &shop, "ana", Interface::Command),
        Customer::new(&world, &shop, "ben", Interface::Page),
        Customer::new(&world, &shop, "cleo", Interface::Api),
    ];

    // Three lines bring the flat and the country.
    compare(
        all,
        &shop,
        &["3B", "69002", "FR", "Lyon", "Quai"],
        |customer| {
            customer.lend(&[STREET, POSTCODE, CITY], "follow");
        },
    );

    // The shop gets the new flat, and keeps the number that it was lent once.
    compare(
        all,
        &shop,
        &["0611", "4C", "69002", "FR", "Lyon", "Quai"],
        |customer| {
            customer.lend(&[PHONE], "once");
            customer.change(PHONE, "0622");
            customer.change("contact/me/address_extra", "4C");
        },
    );
    for customer in &mut *all {
        let screen = customer.page.get("/companies/shop").body;
        assert!(
            screen.contains("0611") && !screen.contains("0622"),
            "{screen}"
        );
    }

    // One line takes back the whole address.
    compare(all, &shop, &["0611"], |customer| {
        customer.take_back(Some(CITY))
    });

    // A line that was empty when the address was lent once stays empty.
    compare(
        all,
        &shop,
        &["0611", "4C", "69002", "FR", "Lyon", "Quai"],
        |customer| {
            customer.lend(&[ADDRESS], "once");
            customer.change("contact/me/region", "Rhone");
        },
    );
    compare(all, &shop, &["0611"], |customer| {
        customer.take_back(Some(ADDRESS))
    });
    compare(all, &shop, &[], |customer| customer.take_back(None));

    // An answer with three lines is completed too, and lends nothing else that was asked.
    compare(
        all,
        &shop,
        &["4C", "69002", "FR", "Lyon", "Quai", "Rhone"],
        |customer| {
            let name = customer.name;
            shop.run(&format!("ask {name} {ADDRESS} {PHONE} --purpose {PURPOSE}"));
            let ask = eventually("the request", 60, || {
                customer.node.items("request list --in").pop()
            });
            customer.answer(ask["ask"].as_str().unwrap(), &[STREET, POSTCODE, CITY]);
        },
    );
}

#[test]
fn the_node_refuses_a_bad_lease_or_mode_in_the_preview_as_in_the_loan() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = Customer::new(&world, &shop, "ana", Interface::Api);

    for (mut body, id) in [
        (json!({ "selectors": [CITY], "lease_s": 1 }), "bad-lease"),
        (
            json!({ "selectors": [COMPUTED_ANSWER], "mode": "follow" }),
            "answers-once",
        ),
    ] {
        body["peer"] = json!("shop");
        body["purpose"] = json!(PURPOSE);
        for path in ["/v1/preview", "/v1/grants"] {
            let answer = control::request(&ana.node, "POST", path, &body.to_string());
            assert_eq!(answer.json()["error"]["id"], id, "{path}: {answer:?}");
        }
    }
}

#[test]
fn a_correction_shows_the_address_that_the_company_gets() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let mut ana = Customer::new(&world, &shop, "ana", Interface::Api);
    ana.node
        .run("set address/work/street=Cours address/work/postcode=75001 address/work/city=Paris");
    ana.node.run(&format!(
        "lend shop {ADDRESS} --purpose {PURPOSE} --address address/work --yes"
    ));

    let preview = |path: &str| {
        let body = json!({ "paths": [path] });
        let answer = ana.call("POST", "/v1/peers/shop/rectify/preview", &body);
        answer["items"].as_array().unwrap().clone()
    };
    let lines = preview("address");
    let paths = Vec::from_iter(lines.iter().map(|line| &line["path"]));
    assert_eq!(paths, [STREET, POSTCODE, CITY]);
    assert_eq!(sorted_values(lines.iter()), ["75001", "Cours", "Paris"]);
    assert_eq!(sorted_values(preview(CITY).iter()), ["Paris"]);

    let screen = ana.page.get("/requests/correct?who=shop").body;
    assert!(
        screen.contains("Paris") && screen.contains("0611"),
        "{screen}"
    );
    assert!(!screen.contains("Lyon"), "{screen}");

    let sent = ana.node.run("letter write shop rectify address --yes");
    assert_eq!(sent["paths"], json!([STREET, POSTCODE, CITY]));
}

#[test]
fn the_node_says_how_far_the_end_of_a_grant_has_come() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let mut ana = Customer::new(&world, &shop, "ana", Interface::Api);
    let end_delivery = |ana: &Customer| ana.node.items("loans")[0]["end_delivery"].clone();

    ana.lend(&[CITY, PHONE], "follow");
    assert_eq!(end_delivery(&ana), Value::Null);

    ana.take_back(Some(PHONE));
    eventually("the shop confirms", 60, || {
        (end_delivery(&ana) == "confirmed").then_some(())
    });
}

#[test]
fn a_field_of_a_lent_column_is_taken_back_only_with_its_column() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let mut ana = Customer::new(&world, &shop, "ana", Interface::Page);
    ana.node.run("set stamp/blue/year=1850");
    ana.node
        .run("lend shop stamp/*/year contact/me/city --purpose care --yes");

    let refused = ana
        .node
        .expect_refusal("take-back shop stamp/blue/year --yes");
    assert!(
        refused.message.contains("as part of stamp/*/year"),
        "{refused:?}"
    );

    let field = json!({ "selectors": ["stamp/blue/year"] });
    let preview = ana.call("POST", "/v1/peers/shop/revoke/preview", &field);
    assert_eq!(preview["selectors"], json!(["stamp/*/year"]));
    assert_eq!(preview["staying"][0]["field"]["value"], "Lyon");

    ana.take_back(Some("stamp/blue/year"));
    assert_eq!(
        ana.node.items("loans")[0]["taken_back"],
        json!(["stamp/*/year"])
    );
}
