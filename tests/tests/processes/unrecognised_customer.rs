//! What a customer reads after her shop has restored a backup from before she came.

use std::fs;

use allod_harness::{Engine, World, until};

use crate::{
    backup::restored,
    insights::{enter, read},
};

const TITLE: &str = "shop may have lost its connection with you";

#[test]
fn a_customer_whom_the_backup_does_not_know_is_told_so_and_connects_again() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ana = world.home("ana", "person").only_dialling().started();
    let code = shop.run("code add");
    let accept = format!("accept {} --yes", code["code"].as_str().unwrap());
    let file = world.directory().join("backup");
    shop.run(&format!("backup {}", file.display()));
    ana.run(&accept);
    ana.run("set contact/me/city=Lyon contact/me/phone=1");
    ana.run("grant shop contact/me/city contact/me/phone --purpose delivery --yes");
    let name_at_shop = |peer: &str| {
        format!(
            "customer-{}",
            ana.run(&format!("peers show {peer}"))["number"]
        )
    };
    shop.wait_for_value("contact/me/city", &name_at_shop("shop"), "Lyon");
    let request = ana.run("rights request shop access --yes")["request"]
        .as_str()
        .unwrap()
        .to_owned();
    let mut page = enter(&ana);
    assert!(!read(&mut page, "/").contains(TITLE));

    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    restored(&shop, &file, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    until("she is told", 60, || {
        ana.run("peers show shop")["unrecognised"].is_object()
    });
    let says = |line: &str| {
        ana.run_text(line)
            .expect_success()
            .stdout_text()
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert!(read(&mut page, "/").contains("shop May have lost its connection with you"));
    let screens = ["/companies/shop".to_owned(), format!("/requests/{request}")];
    for said in screens
        .map(|path| read(&mut page, &path))
        .into_iter()
        .chain(["status", "peers show shop"].map(says))
    {
        let parts = [
            TITLE,
            "Your loans still stand",
            "your open request",
            "connect again",
        ];
        assert!(parts.iter().all(|part| said.contains(part)), "{said}");
    }
    for line in [
        "revoke shop contact/me/phone --yes",
        "set contact/me/city=Brest",
    ] {
        let said = says(line);
        assert!(
            said.contains("may have lost its connection") && !said.contains("offline"),
            "{said}"
        );
    }
    assert_eq!(ana.run("peers show shop")["state"], "paired");

    shop.run(&format!(
        "review --approve {}",
        code["id"].as_str().unwrap()
    ));
    assert_eq!(ana.run(&accept)["peer"], "shop-2");
    let shown = read(&mut page, "/companies/shop");
    assert!(
        shown.contains("You’ve since connected with shop-2") && !shown.contains("connect again"),
        "{shown}"
    );
    ana.run("grant shop-2 contact/me/city --purpose delivery --yes");
    shop.wait_for_value("contact/me/city", &name_at_shop("shop-2"), "Brest");
    ana.run("forget shop --yes");
    // The shop never heard that her loan has ended, though it is not unreachable.
    let today = read(&mut page, "/");
    assert!(
        today.contains("write to it as well") && !today.contains("unreachable"),
        "{today}"
    );
    assert!(
        !today.contains("May have lost") && !says("status").contains(TITLE),
        "{today}"
    );
}
