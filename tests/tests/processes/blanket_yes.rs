//! Tests that a yes lends nothing optional, sensitive or unseen, and that the rest can be added.

use allod_harness::{Engine, Node, World, pair, until};
use serde_json::json;

use super::shop::rights_answers::Tab;

const STATUS: &str = "only_for/*/hiv_status";

/// Ana and a shop that has asked her for `details`. Returns them with the request's id.
fn asked(world: &World, details: &str) -> (Node, Node, String) {
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/name=Ana contact/me/phone=0612 child/zoe/name=Zoe");

    let asked = shop.run(&format!("ask ana {details} --purpose care"));
    let ask = asked["ask"].as_str().unwrap().to_owned();
    until("the request arrives", 60, || {
        ana.try_run(&format!("request show {ask}")).is_ok()
    });
    (ana, shop, ask)
}

#[test]
fn a_blanket_yes_names_what_it_left_out_and_she_can_add_it() {
    let world = World::new(Engine::Sled);
    let details = "contact/me/name 'child/*/name' --optional contact/me/phone";
    let (ana, shop, ask) = asked(&world, details);

    let told = ana.run_text(&format!("request answer {ask} --until 5d --yes"));
    let told = told.expect_success().stdout_text();
    let (_, command) = told.trim().split_once("To lend that too: allod ").unwrap();
    assert!(
        command.ends_with(" --only 'child/*/name' --until 5d"),
        "{told}"
    );
    assert_eq!(
        ana.items("loans")[0]["selectors"],
        json!(["contact/me/name"])
    );
    ana.expect_refusal(&format!("request answer {ask} --yes"));

    let added = ana.run(&format!(
        "request answer {ask} --only contact/me/phone --yes"
    ));
    assert_eq!(added["left_out"], json!(["child/*/name"]));
    let added = ana.run(&format!("{command} --yes"));
    assert_eq!(added["selectors"], json!(["child/*/name"]));
    until("the shop has all", 60, || {
        shop.items("request list")[0]["state"] == "granted"
    });
}

#[test]
fn a_blanket_yes_lends_no_custom_detail_but_typing_one_does() {
    let world = World::new(Engine::Sled);
    let (ana, shop, ask) = asked(&world, &format!("'{STATUS}' --optional contact/me/phone"));
    let refused = ana.expect_refusal(&format!("request answer {ask} --yes"));
    assert!(refused.message.contains(STATUS), "{}", refused.message);
    assert!(ana.items("loans").is_empty());

    let tab = Tab::of(&ana);
    let form = tab.get(&format!("/asks/{ask}"));
    let typed_only = format!("type=\"hidden\" name=\"typed\" value=\"{STATUS}\"");
    assert!(form.contains(&typed_only), "{form}");
    tab.post(
        &format!("/asks/{ask}"),
        &format!("typed={STATUS}&{STATUS}=negative&follow=yes"),
    );
    until("the shop has it", 60, || {
        let customers = shop.run("customer list --purpose care");
        customers.to_string().contains("negative")
    });
}

#[test]
fn a_check_in_that_lends_leaves_out_what_is_sensitive_and_says_how_to_add_it() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    ana.run("set contact/me/name=Ana child/zoe/name=Zoe");
    let code = shop.run("code add --ask contact/me/name --ask child/zoe/name --purpose care");
    let code = code["code"].as_str().unwrap();

    let told = ana.run_text(&format!("peer accept {code} --lend --yes"));
    let told = told.expect_success().stdout_text();
    assert_eq!(
        ana.items("loans")[0]["selectors"],
        json!(["contact/me/name"])
    );

    let (_, command) = told.trim().split_once("To lend that too: allod ").unwrap();
    let added = ana.run(&format!("{command} --yes"));
    assert_eq!(added["selectors"], json!(["child/zoe/name"]));
}

#[test]
fn a_form_lends_nothing_that_has_changed_since_it_was_shown() {
    let world = World::new(Engine::Sled);
    let (ana, _shop, ask) = asked(&world, "contact/me/phone 'child/*/name'");
    let tab = Tab::of(&ana);
    let path = format!("/asks/{ask}");
    let shown = || {
        let form = tab.get(&path);
        let fields = form.split("name=\"shown\" value=\"").skip(1);
        String::from_iter(fields.map(|rest| {
            let value = rest.split('"').next().unwrap();
            format!("&shown={}", value.replace(' ', "+"))
        }))
    };

    for (change, detail) in [
        ("contact/me/phone=0700", "contact/me/phone"),
        ("child/mia/name=Mia", "child/*/name"),
    ] {
        let before = shown();
        ana.run(&format!("set {change}"));
        let again = tab.post(&path, &format!("lend={detail}{before}"));
        assert!(again.contains("have changed since you opened"), "{again}");
        assert!(ana.items("loans").is_empty());
    }

    // A change to a detail that she leaves out does not matter.
    let before = shown();
    ana.run("set child/mia/name=Maya");
    tab.post(&path, &format!("lend=contact/me/phone{before}"));
    assert_eq!(
        ana.items("loans")[0]["selectors"],
        json!(["contact/me/phone"])
    );
}
