//! A store with two shards opens, and each goes on as a company's node of its own.
//!
//! `tests/homes/make_shards.py` describes the archives. The program that made the one of format 9
//! was built between commits 806869d6 and 2a19a2eb, which have the same engine and store.

use allod_harness::{Gateway, Node, eventually, until};
use serde_json::{Value, json};

use super::archive::{Archive, unpacked};
use crate::domain::beside_site_in;

const CITY: &str = "contact/me/city";

/// A program that follows one node's feed.
struct Connector<'a> {
    gateway: Gateway,
    key: &'a str,
    cursor: String,
}

impl<'a> Connector<'a> {
    /// It begins with the cursor that covered both shards.
    fn at(archive: &'a Archive, node: &str) -> Self {
        let address = archive.text(&format!("/gateways/{node}")).to_owned();
        Self {
            gateway: Gateway { address },
            key: archive.text("/key"),
            cursor: archive.text("/cursor").to_owned(),
        }
    }

    fn status(&self, call: &str, body: Value) -> u16 {
        self.gateway.call(self.key, call, body).status
    }

    /// Reads a page of the feed and confirms it. Returns the page's items as text.
    fn follow(&mut self) -> String {
        let path = format!("/v1/feed?after={}", self.cursor);
        let page = self.gateway.get(self.key, &path);
        assert_eq!(page["restarted"], Value::Null, "{page}");

        self.cursor = page["cursor"].as_str().unwrap().to_owned();
        let done = json!({ "cursor": self.cursor });
        assert_eq!(self.status("POST /v1/feed/done", done), 200);
        page["items"].to_string()
    }
}

#[test]
fn both_shards_of_format_8_go_on() {
    assert_each_serves_its_customers_and_only_the_first_takes_new_ones("9288f7e3-shards");
}

#[test]
fn both_shards_of_format_9_go_on() {
    assert_each_serves_its_customers_and_only_the_first_takes_new_ones("2a19a2eb-shards");
}

fn assert_each_serves_its_customers_and_only_the_first_takes_new_ones(name: &str) {
    if beside_site_in(|| unpacked(name)).is_none() {
        return;
    }
    let archive = Archive::open(name);
    let _relay = archive.start_relay(&archive.node("relay"));
    let [shop, mut second] = ["shop", "second"].map(|name| archive.node(name).started());
    let [alice, ben, carol] = ["alice", "ben", "carol"].map(|name| archive.node(name).started());
    let [mut at_shop, mut at_second] = ["shop", "second"].map(|node| Connector::at(&archive, node));

    assert_review_turns_keys_on_once(&shop, &mut second, &at_second);
    assert_only_the_first_changes_what_both_have(&shop, &second);

    // The code names both nodes, and no relay.
    carol.run(&format!(
        "peer accept {} --lend --yes",
        archive.text("/code")
    ));
    until("shard 0 has her loan", 60, || {
        let customers = shop.run("customer list --purpose delivery");
        customers.to_string().contains("Caen")
    });
    assert_eq!(second.items("peer list").len(), 1);

    assert_orders_have_labels(&archive, &alice, &shop, &second);
    assert_orders_have_labels(&archive, &ben, &second, &shop);
    assert_revocation_arrives(&archive, &ben, &second, &mut at_second, "Brest");
    assert_revocation_arrives(&archive, &alice, &shop, &mut at_shop, "Arles");
    wait_for_mirror(&archive, "Caen", true);

    let misdirected = json!({ "cursor": at_shop.cursor });
    assert_eq!(at_second.status("POST /v1/feed/done", misdirected), 409);
    let emptied = "SELECT bool_and(value = '') FROM allod_store.company";
    assert_eq!(archive.database.as_ref().unwrap().sql(emptied), "t");
}

fn assert_review_turns_keys_on_once(shop: &Node, second: &mut Node, connector: &Connector<'_>) {
    assert_eq!(shop.run("admin review")["keys"], json!([]));
    let review = second.run("admin review");
    assert_eq!(review["keys"][0]["name"], "crm");
    assert_eq!(review["logins"][0]["name"], "sam");
    assert!(review["systems"].is_null(), "it has missed nothing");
    assert_eq!(connector.status("GET /v1/people", Value::Null), 401);

    second.run("admin review --approve all");
    second.stop();
    second.start();
    assert_eq!(connector.status("GET /v1/people", Value::Null), 200);
}

fn assert_only_the_first_changes_what_both_have(shop: &Node, second: &Node) {
    for line in [
        "peer invite --yes",
        "code add",
        "code replace --yes",
        "checkout remove --yes",
        "admin domain prove other.example",
    ] {
        let refused = second.expect_refusal(line);
        assert!(refused.message.contains("shard 0"), "{line}: {refused:?}");
    }

    shop.run("code add");
    until("the website's file lists both nodes", 60, || {
        let domain = shop.run("admin domain");
        let file: Value = serde_json::from_str(domain["file"].as_str().unwrap()).unwrap();
        file["shards"][1].to_string().contains("tcp/4010")
    });
}

/// Her open order and a new one each give a label, at her own node alone.
fn assert_orders_have_labels(archive: &Archive, person: &Node, own: &Node, other: &Node) {
    let name = &person.name;
    let checkout = archive.text("/checkout");
    let new = person.run(&format!("peer accept '{checkout}' --lend --yes"));
    let open = archive.text(&format!("/{name}/parcel"));

    for (parcel, order) in [(open, 1), (new["parcel"].as_str().unwrap(), 2)] {
        let read = format!("parcel {parcel} --order {name}-{order}");
        let label = eventually("the label", 60, || own.try_run(&read).ok());
        assert_eq!(label["fields"]["name"], *name);
        assert_eq!(other.expect_refusal(&read).code, "not_found");
    }
}

/// She takes everything back, and is told that it is gone once her node's connector has heard.
fn assert_revocation_arrives(
    archive: &Archive,
    person: &Node,
    own: &Node,
    connector: &mut Connector<'_>,
    city: &str,
) {
    let id = archive.text(&format!("/{}/id", person.name));
    let is_purged = |loan: &Value| loan["purge"] == "confirmed";
    wait_for_mirror(archive, city, true);
    connector.follow();

    person.run("take-back shop --yes");
    own.wait_for_refusal(CITY, &person.name, "revoked");
    wait_for_mirror(archive, city, false);
    assert!(!person.items("loans --given").iter().any(is_purged));

    assert!(connector.follow().contains(id));
    until("her node says that it removed its copies", 120, || {
        connector.follow();
        person.items("loans --given").iter().all(is_purged)
    });
    assert_eq!(connector.gateway.lent_values(connector.key, id), json!({}));
    for node in [person, own] {
        assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
    }
}

fn wait_for_mirror(archive: &Archive, city: &str, is_there: bool) {
    let database = archive.database.as_ref().unwrap();
    let query = format!("SELECT count(*) FROM allod.lent WHERE fields::text LIKE '%{city}%'");
    until("the mirror follows", 60, || {
        (database.sql(&query) != "0") == is_there
    });
}
