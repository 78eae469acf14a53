//! Tests of counter codes and of invitations with a request, on the command line of real nodes.

use allod_tests::process::{Engine, World, until};

#[test]
fn a_printed_code_connects_and_asks_after_a_restart_until_it_is_withdrawn() {
    let world = World::new(Engine::Sled);
    let (mut shop, ana, ben) = (world.vendor("shop"), world.person("ana"), world.person("ben"));
    let picture = world.place().join("code.png").display().to_string();
    assert_eq!(ana.refused("code add").code, "usage");
    assert_eq!(shop.refused(&format!("code --png {picture}")).code, "usage");
    assert_eq!(shop.refused("code add --ask contact/me --purpose delivery").code, "usage");
    let code = shop.does("code add --ask contact/me/city --optional contact/me/phone --purpose delivery --for 30d");
    let (id, text) = (code["id"].as_str().unwrap(), code["code"].as_str().unwrap());
    let said = shop.types(&format!("code --png {picture}")).good().said();
    assert!(said.contains(text) && said.contains("only works on this computer"), "{said}");
    shop.kill();
    shop.start();

    let connected = ana.does(&format!("accept --image {picture} --yes"));
    until("the request arrives", 60, || !ana.items("asks").is_empty());
    let customer = shop.does("peers show ana");
    assert_eq!((&customer["words"], &customer["by_code"]), (&connected["words"], &true.into()));
    assert!(customer["account"].is_null() && ana.items("asks")[0]["until"].is_string());
    assert_eq!(ana.refused(&format!("accept {text} --yes")).code, "already_exists");

    shop.does(&format!("code remove {}", &id[..10]));
    assert_eq!(shop.refused(&format!("code remove {id}")).code, "not_found");
    let said = ben.refused(&format!("accept {text} --yes")).message;
    assert!(said.contains("The company has withdrawn this code."), "{said}");

    let mut inviting = shop.begins("invite --customer K-7 --ask contact/me/email --purpose care --yes --json");
    ben.does(&format!("accept {} --yes", inviting.next_json()["invitation"].as_str().unwrap()));
    until("the request arrives", 60, || !ben.items("asks").is_empty());
    let invited = shop.does("peers show K-7");
    assert!(invited["peer"] == "ben" && invited["words"].is_null(), "{invited}");
}
