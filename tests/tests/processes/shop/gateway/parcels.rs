//! Staff and programs turn the parcel code of a web order into its label.

use std::{fs, path::Path};

use allod_harness::{BackgroundCommand, Engine, Node, World, eventually, until};
use serde_json::{Value, json};

use super::{Shop, idempotency::named, refusal, text};
use crate::{domain::beside_site, shop::counter_codes::relay_of};

const STREET: &str = "8 rue Haute";

/// A shop's website with its checkout, and a customer who can reach it.
pub struct Checkout {
    pub ana: Node,
    link: String,
    relay: BackgroundCommand,
}

impl Checkout {
    pub fn of(world: &World, web: &Path, shop: &Node) -> Self {
        let (relay, relay_url) = relay_of(world, shop);
        shop.run("admin app https://app.example");
        shop.run(
            "admin recipient add DPD --site dpd.example --purpose delivery \
             --gets contact/me/name contact/me/address",
        );
        let files = world.directory().join("files");
        let set = "checkout set https://shop.example/checkout --invoices";
        let checkout = shop.run(&format!("{set} --to {}", files.display()));
        let published = web.join("www/.well-known/allod.json");
        fs::write(published, text(&checkout["files"][0]["text"])).unwrap();

        let ana = world.person("Ana");
        // She calls a relay on this computer only if she has added it herself.
        ana.run(&format!("relay add {relay_url} --yes"));
        ana.run(&format!(
            "set contact/me/name=Ana 'contact/me/street={STREET}' contact/me/postcode=69003 \
             contact/me/city=Lyon contact/me/country=FR"
        ));
        Self {
            ana,
            link: text(&checkout["link"]),
            relay,
        }
    }

    /// She checks out, and gets the parcel code.
    pub fn order(&self) -> String {
        let accept = format!("peer accept '{}' --lend --yes", self.link);
        let check_in = self.ana.run(&accept);
        text(&check_in["parcel"])
    }

    /// The id of the request that she has got for this order.
    fn request_for(&self, order: &str) -> String {
        eventually("she is asked", 60, || {
            let mut asks = self.ana.items("request list").into_iter();
            asks.find(|ask| ask["order"] == order)
                .map(|ask| text(&ask["ask"]))
        })
    }
}

#[test]
fn she_orders_to_her_home_after_removing_the_address_that_the_shop_had() {
    let Some(web) = beside_site() else {
        return;
    };
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let checkout = Checkout::of(&world, &web, &shop.node);
    let key = shop.key("labels --scope read:delivery");
    checkout.order();

    let ana = &checkout.ana;
    ana.run("set 'address/b/street=8 cours Cache' address/b/city=Brest address/b/country=FR");
    ana.run("lend shop contact/me/address --address address/b --purpose delivery --yes");
    let removal = ana.run_text("data remove address/b --yes");
    assert!(removal.stderr.contains("no longer gets this address"));

    let post = format!("POST /v1/parcels/{}", checkout.order());
    let label = shop.ok(&key, &post, json!({ "order": "1043", "to": "DPD" }));
    assert_eq!(label["fields"]["street"], STREET);
}

#[test]
fn a_program_gets_the_label_of_an_order_and_no_other_call_has_its_address() {
    let Some(web) = beside_site() else {
        return;
    };
    let world = World::new(Engine::Sled);
    let mut shop = Shop::of(world.home("shop", "company"));
    let checkout = Checkout::of(&world, &web, &shop.node);
    let key = shop.key("labels --scope read:delivery");
    let code = checkout.order();
    let post = format!("POST /v1/parcels/{code}");
    let for_dpd = json!({ "order": "1042", "to": "DPD" });

    let other = shop.key("news --scope read:marketing");
    let lacks_scope = refusal(403, "node-gateway-lacks-scope");
    assert_eq!(shop.refused(&other, &post, for_dpd.clone()), lacks_scope);

    let once = named(&key, "1");
    let label = shop.ok(&once, &post, for_dpd.clone());
    assert_eq!(
        label["address"]["label"],
        json!(["Ana", STREET, "69003 LYON", "FRANCE"])
    );
    assert_eq!(label["recipients"], json!(["DPD", "invoice"]));
    assert_eq!(shop.lent(&key, &text(&label["person"])), json!({}));
    until("she reads who got it", 60, || {
        let log = checkout.ana.run_text("log").stdout_text();
        log.contains("to DPD for order 1042")
    });

    // A repetition reads again, so no stored answer outlives a move.
    checkout.ana.run("set 'contact/me/street=3 quai Neuf'");
    let moved = eventually("her move", 60, || {
        Some(shop.ok(&once, &post, for_dpd.clone())).filter(|label| label["moved"] == true)
    });
    assert_eq!(moved["fields"]["street"], "3 quai Neuf");

    let again = named(&key, "2");
    let second = json!({ "order": "1043", "to": "invoice" });
    assert_eq!(
        shop.refused(&again, &post, second.clone()),
        refusal(409, "parcel-asked")
    );
    let by_staff = format!("parcel 'Allod {code}' --order 1043");
    assert_eq!(shop.node.expect_refusal(&by_staff).exit, 5);
    let request = checkout.request_for("1043");
    checkout.ana.run(&format!("request answer {request} --yes"));
    until("her yes", 60, || {
        shop.call(&again, &post, second.clone()).status == 200
    });
    assert_eq!(shop.node.run(&by_staff)["fields"]["name"], "Ana");

    let delete = format!("DELETE /v1/parcels/{code}");
    assert_eq!(shop.ok(&key, &delete, Value::Null), json!({ "told": true }));
    assert_eq!(
        shop.node.run(&format!("parcel {code} --give-back"))["told"],
        false
    );
    assert_eq!(
        shop.refused(&once, &post, for_dpd),
        refusal(409, "parcel-asked")
    );

    // The first call after a start waits for the loan that lies at the relay.
    shop.node.stop();
    let asleep = checkout.order();
    shop.start();
    shop.node.run(&format!("parcel {asleep} --order 1044"));

    let unknown = "parcel 0000-0000-0000 --order 1";
    assert_eq!(shop.node.expect_refusal(unknown).exit, 4);
    assert_eq!(
        shop.node
            .expect_refusal("parcel 0000-0000-0001 --order 1")
            .exit,
        2
    );
    drop(checkout.relay);
    until("it can't know without its relay", 60, || {
        shop.node.expect_refusal(unknown).exit == 8
    });
}
