//! Tests with real nodes that an erasure outlasts an import and a restore.

use std::fs;

use allod_harness::{Engine, World, http::Http, until};

use super::{
    customer_isolation::{file, invites},
    rights_answers::asks,
};
use crate::backup::restored;

const LIST: &str = "number,name,email,points\n\
    K-42,Ben Roussel,ben@example.org,10\n\
    K-77,Zoé Petit,zoe@example.org,20\n";

#[test]
fn an_erased_customer_stays_out_of_lists_imports_and_restores() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let ben = world.person("Ben Roussel");
    invites(&shop, &ben, "--account K-42");

    let mut page = Http::from_login_link(shop.run("open --print")["url"].as_str().unwrap());
    let upload = |page: &mut Http, list: &str| {
        let head = "--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"";
        let form = format!("{head}\r\n\r\n{list}\r\n--part--\r\n");
        page.submit("/import", "/import", &form);
        page.submit("/import/done", "/import/list/0", "file=a.csv&number=number");
        page.get("/import/done").body
    };
    assert!(upload(&mut page, LIST).contains("Roussel"));

    let [beside, daily, elsewhere] = ["beside", "daily", "elsewhere"].map(|name| {
        let folder = world.directory().join(name);
        fs::create_dir(&folder).unwrap();
        folder
    });
    shop.run(&format!("backup create {}/old", beside.display()));

    ben.run("peer forget shop --yes");
    until("Ben has left", 20, || {
        shop.run("peer show K-42")["state"] == "closed"
    });
    let id = asks(&ben, &shop, "erase");
    let said = shop.run_text(&format!("letter answer {id} done --yes"));
    assert!(said.stdout_text().contains("Make a backup now"));
    assert!(
        page.get(&format!("/requests/{id}"))
            .body
            .contains("Make a backup now")
    );
    assert!(!page.get("/import/done").body.contains("Roussel"));

    let changed = LIST.replace(",10", ",11");
    let list = file(&world, "list.csv", &changed);
    let import = format!("import {list} --number number --yes");
    assert_eq!(
        shop.run(&import)["skipped"][0]["id"],
        "import-skip-erasure-number"
    );
    let names_him = |listed: String| listed.contains("Roussel") || listed.contains("K-42");
    assert!(!names_him(shop.run("customer list").to_string()));
    shop.run(&format!("backup create {}/new", beside.display()));
    fs::write(beside.join("notes.txt"), "no backup").unwrap();

    assert!(upload(&mut page, &changed).contains("Import anyway"));
    page.submit("/import/done", "/import/replace/0", "file=a.csv&allow=K-42");
    assert!(shop.run_text("export").stdout_text().contains("Roussel"));

    // A file that is restored from elsewhere still finds the folder of the daily backups.
    let ana = world.person("Ana");
    invites(&shop, &ana, "--account K-77");
    shop.run("set order/1/item=teapot --about K-77");
    shop.run(&format!("backup schedule {}", daily.display()));
    shop.run(&format!("backup create {}/old", elsewhere.display()));
    let id = asks(&ana, &shop, "erase order/1");
    shop.run(&format!("letter answer {id} done --yes"));
    shop.run(&format!("backup create {}/new", daily.display()));
    shop.stop();

    for (name, folder, erased) in [("one", beside, "Roussel"), ("two", elsewhere, "teapot")] {
        let mut back = world.uninitialised_node(name);
        let outcome = restored(&back, &folder.join("old"), &shop.phrase, Engine::Sled);
        outcome.json().unwrap();
        back.start();

        let all = back.run_text("export").stdout_text() + &back.run("customer list").to_string();
        assert!(all.contains("Petit") && !all.contains(erased), "{all}");
        back.stop();
    }
}
