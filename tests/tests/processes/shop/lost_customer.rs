//! A customer connects again after her shop has restored a backup from before she came.

use std::fs;

use allod_harness::{Engine, World, until};

use crate::{
    backup::restored,
    household::insights::{enter, read},
};

#[test]
fn a_customer_whom_the_backup_does_not_know_connects_again_only_after_disconnecting() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = world.home("ana", "person").only_dialling().started();
    let code = shop.run("code add");
    let accept = format!("peer accept {} --yes", code["code"].as_str().unwrap());
    let file = world.directory().join("backup");
    shop.run(&format!("backup create {}", file.display()));
    ana.run(&accept);
    ana.run("set contact/me/city=Lyon contact/me/phone=1");
    ana.run("lend shop contact/me/city contact/me/phone --purpose delivery --yes");
    let name_at_shop = |peer: &str| {
        format!(
            "customer-{}",
            ana.run(&format!("peer show {peer}"))["number"]
        )
    };
    shop.wait_for_value("contact/me/city", &name_at_shop("shop"), "Lyon");

    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    restored(&shop, &file, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    let review = shop.run_text("admin review").stdout_text();
    assert!(review.contains("you printed no longer work"), "{review}");
    shop.run(&format!(
        "admin review --approve {}",
        code["id"].as_str().unwrap()
    ));

    let mut page = enter(&ana);
    until("the page offers to connect again", 60, || {
        read(&mut page, "/companies/shop").contains("No answer. Connect again?")
    });
    let shown = ana.run_text("peer show shop");
    let said = shown.expect_success().stdout_text();
    assert!(said.contains("allod peer forget shop"), "{said}");

    // No backup holds the key of the printed code. A thief of the backup can print a new one, so
    // that alone makes no second relationship.
    let refused = ana.expect_refusal(&accept);
    assert!(refused.message.contains("leads nowhere"), "{refused:?}");
    let reprinted = shop.run("code show")["code"].take();
    let accept = format!("peer accept {} --yes", reprinted.as_str().unwrap());
    let refused = ana.expect_refusal(&accept);
    assert!(
        refused.message.contains("hasn’t confirmed to you"),
        "{refused:?}"
    );
    assert_eq!(ana.items("peer list").len(), 1);
    assert_eq!(ana.run("peer show shop")["state"], "paired");

    let again = "/companies/shop/again";
    assert!(read(&mut page, again).contains("A thief of its backup"));
    crate::page::presses(&ana, again, again);
    let peer = ana.run(&accept)["name"].as_str().unwrap().to_owned();
    ana.run(&format!(
        "lend {peer} contact/me/city --purpose delivery --yes"
    ));
    shop.wait_for_value("contact/me/city", &name_at_shop(&peer), "Lyon");

    // The shop never heard that her first loan has ended.
    let grants = ana.items("loans --given");
    let first = grants.iter().find(|grant| grant["state"] == "revoked");
    assert_ne!(first.unwrap()["purge"], "confirmed");
}
