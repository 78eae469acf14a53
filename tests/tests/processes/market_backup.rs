//! Tests of a backup at a market, on real nodes and a real market.

use std::fs;

use allod_harness::{Engine, Node, Outcome, Running, World, free_port, pair, until};

use crate::insights::{enter, read};

const CITY: &str = "contact/me/city";

/// Starts the market of this home.
fn serve(world: &World, home: &str, url: &str) -> Running {
    let listen = url.trim_start_matches("http://");
    let mut market = world.nowhere(home).begins(&format!("market serve --json --url {url} --listen {listen}"));
    market.next_json();
    market
}

fn awaits_state(node: &Node, state: &str) {
    until(state, 90, || node.does("backups")["market"]["state"] == state);
}

fn restore(to: &Node, url: &str, words: &str) -> Outcome {
    to.types_with(&format!("restore --market {url} --no-passphrase --json"), words)
}

#[test]
fn the_words_and_the_market_restore_a_home_without_what_was_removed() {
    let (world, url) = (World::new(Engine::Sled), format!("http://127.0.0.1:{}", free_port()));
    let (mut market, mut ana, shop) = (serve(&world, "market", &url), world.person("ana"), world.vendor("shop"));
    pair(&shop, &ana);
    ana.does(&format!("set {CITY}=Valparaiso contact/me/phone=0639981234"));
    assert!(shop.refused(&format!("backups set --market {url} --yes")).message.contains("A company can’t"));
    ana.refused(&format!("backups set --market {url}"));
    assert_eq!(restore(&world.nowhere("early"), &url, &ana.phrase).json().unwrap_err().code, "not_found");
    ana.does(&format!("backups set --market {url} --yes"));
    ana.does(&format!("grant shop {CITY} --purpose care --yes"));
    awaits_state(&ana, "current");

    // A removal while the market is down reaches it later, also across a crash.
    market.kill();
    ana.does("remove contact/me/phone --yes");
    awaits_state(&ana, "failing");
    assert!(read(&mut enter(&ana), "/").contains("Your backup needs attention"));
    let _market = serve(&world, "market", &url);
    ana.crash();
    awaits_state(&ana, "current");
    ana.kill();
    for file in fs::read_dir(world.nowhere("market").home).unwrap() {
        let bytes = fs::read(file.unwrap().path()).unwrap_or_default();
        assert!(!String::from_utf8_lossy(&bytes).contains("Valparaiso"));
    }

    assert_eq!(restore(&world.nowhere("stranger"), &url, &shop.phrase).json().unwrap_err().code, "not_found");
    let mut again = world.nowhere("again");
    restore(&again, &url, &ana.phrase).good();
    again.start();
    assert!(again.get(CITY) == "Valparaiso" && again.tries("get contact/me/phone").is_err());
    awaits_state(&again, "restored");
    again.does("revoke shop --yes");
    shop.awaits_refusal(CITY, "ana", "revoked");
    assert_eq!(again.does("backups stop --market")["deleting"], serde_json::json!([]));
    assert_eq!(restore(&world.nowhere("late"), &url, &ana.phrase).json().unwrap_err().code, "not_found");
}

#[test]
fn a_market_that_hands_out_an_older_backup_brings_no_loan_back() {
    let (world, url) = (World::new(Engine::Sled), format!("http://127.0.0.1:{}", free_port()));
    let (mut market, mut ana, shop) = (serve(&world, "hoard", &url), world.person("ana"), world.vendor("shop"));
    pair(&shop, &ana);
    ana.does(&format!("set {CITY}=Lyon"));
    ana.does(&format!("grant shop {CITY} --purpose care --yes"));
    ana.does(&format!("backups set --market {url} --yes"));
    market.kill();
    market = serve(&world, "front", &url);
    ana.does("revoke shop --yes");
    awaits_state(&ana, "current");
    shop.awaits_refusal(CITY, "ana", "revoked");
    ana.kill();
    market.kill();

    let (_market, mut again) = (serve(&world, "hoard", &url), world.nowhere("again"));
    assert!(restore(&again, &url, &ana.phrase).json().unwrap()["at"].is_string());
    again.start();
    again.does(&format!("set {CITY}=Brest"));
    until("the shop says what was taken back", 90, || again.items("grants --given")[0]["state"] == "revoked");
    shop.awaits_refusal(CITY, "ana", "revoked");
}
