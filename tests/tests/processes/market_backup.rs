//! Tests of a backup at a market, on real nodes and a real market.

use std::{fs, thread, time::Duration};

use allod_harness::{Engine, Node, Outcome, Running, World, free_port, pair, until};

use crate::insights::{enter, read};

const CITY: &str = "contact/me/city";

/// Starts the market of this home.
fn serve(world: &World, home: &str, url: &str) -> Running {
    let listen = url.trim_start_matches("http://");
    let mut market = world.nowhere(home).begins(&format!(
        "market serve --json --url {url} --listen {listen}"
    ));
    market.next_json();
    market
}

fn awaits_state(node: &Node, state: &str) {
    until(state, 90, || {
        node.does("backups")["market"]["state"] == state
    });
}

fn restore(to: &Node, url: &str, words: &str) -> Outcome {
    to.types_with(
        &format!("restore --market {url} --no-passphrase --json"),
        words,
    )
}

#[test]
fn the_words_and_the_market_restore_a_home_without_what_was_removed() {
    let world = World::new(Engine::Sled);
    let url = format!("http://127.0.0.1:{}", free_port());
    let mut market = serve(&world, "market", &url);
    let mut ana = world.person("ana");
    let shop = world.vendor("shop");
    pair(&shop, &ana);
    ana.does(&format!(
        "set {CITY}=Valparaiso contact/me/phone=0639981234"
    ));
    assert!(
        shop.refused(&format!("backups set --market {url} --yes"))
            .message
            .contains("A company can’t")
    );
    ana.refused(&format!("backups set --market {url}"));
    assert_eq!(
        restore(&world.nowhere("early"), &url, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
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

    assert_eq!(
        restore(&world.nowhere("stranger"), &url, &shop.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
    let mut again = world.nowhere("again");
    restore(&again, &url, &ana.phrase).good();
    again.start();
    assert!(again.get(CITY) == "Valparaiso" && again.tries("get contact/me/phone").is_err());
    awaits_state(&again, "restored");
    again.does("revoke shop --yes");
    shop.awaits_refusal(CITY, "ana", "revoked");
    assert_eq!(
        again.does("backups stop --market")["deleting"],
        serde_json::json!([])
    );
    assert_eq!(
        restore(&world.nowhere("late"), &url, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
}

#[test]
fn a_market_that_hands_out_an_older_backup_brings_no_loan_back() {
    let world = World::new(Engine::Sled);
    let url = format!("http://127.0.0.1:{}", free_port());
    let mut market = serve(&world, "hoard", &url);
    let mut ana = world.person("ana");
    let shop = world.vendor("shop");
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

    let _market = serve(&world, "hoard", &url);
    let mut again = world.nowhere("again");
    assert!(restore(&again, &url, &ana.phrase).json().unwrap()["at"].is_string());
    again.start();
    again.does(&format!("set {CITY}=Brest"));
    until("the shop says what was taken back", 90, || {
        again.items("grants --given")[0]["state"] == "revoked"
    });
    shop.awaits_refusal(CITY, "ana", "revoked");
}

fn local_url() -> String {
    format!("http://127.0.0.1:{}", free_port())
}

/// Restores from a market into a new home, and starts it.
fn restored(world: &World, name: &str, url: &str, words: &str) -> Node {
    let node = world.nowhere(name);
    restore(&node, url, words).good();
    node.started()
}

/// A shop gives a customer this many megabytes of adverts.
pub fn give_megabytes(shop: &Node, customer: &str, megabytes: usize) {
    let file = shop.home.with_extension("advert");
    fs::write(&file, "buy ".repeat(62_500)).unwrap();
    for number in 0..4 * megabytes {
        shop.does(&format!(
            "set advert/{number}/text='@{}' --about {customer}",
            file.display()
        ));
    }

    shop.does(&format!(
        "grant {customer} advert/*/text --purpose care --mode give --yes"
    ));
}

#[test]
fn a_backup_is_kept_at_both_markets_and_a_start_notices_that_one_has_lost_it() {
    let world = World::new(Engine::Sled);
    let [one, two] = [local_url(), local_url()];
    let mut first = serve(&world, "one", &one);
    let _second = serve(&world, "two", &two);
    let mut ana = world.person("ana");
    ana.does(&format!("set {CITY}=Lyon"));
    ana.does(&format!("market add {two} --yes"));
    let kept = ana.does(&format!("backups set --market {one} --yes"));
    assert_eq!(
        (&kept["state"], &kept["also"]),
        (&"current".into(), &serde_json::json!([two]))
    );

    // Without an answer of its market, a start does not call the backup current.
    first.kill();
    ana.crash();
    awaits_state(&ana, "failing");
    ana.kill();
    let _first = serve(&world, "emptied", &one);
    ana.start();
    awaits_state(&ana, "current");
    for (name, url) in [("from-one", &one), ("from-two", &two)] {
        assert_eq!(restored(&world, name, url, &ana.phrase).get(CITY), "Lyon");
    }

    ana.does(&format!("market remove {two}"));
    until("the second is deleted", 90, || {
        ana.does("backups")["market"]["deleting"] == serde_json::json!([])
    });
    assert_eq!(
        restore(&world.nowhere("late"), &two, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
}

#[test]
fn an_older_device_neither_overwrites_nor_deletes_a_newer_backup_until_she_chooses_it_again() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _market = serve(&world, "market", &url);
    let mut old = world.person("ana");
    old.does(&format!("set {CITY}=Lyon"));
    old.does(&format!("backups set --market {url} --yes"));
    old.kill();
    let new = restored(&world, "new", &url, &old.phrase);
    new.does(&format!("set {CITY}=Brest"));
    new.does(&format!("backups set --market {url} --yes"));

    old.start();
    old.does(&format!("set {CITY}=Nice"));
    awaits_state(&old, "superseded");
    assert!(read(&mut enter(&old), "/").contains("Another device has saved a newer backup"));
    old.does("backups stop --market");
    assert_eq!(
        restored(&world, "third", &url, &old.phrase).get(CITY),
        "Brest"
    );

    old.does(&format!("backups set --market {url} --yes"));
    new.does(&format!("set {CITY}=Metz"));
    awaits_state(&new, "superseded");
    assert_eq!(
        restored(&world, "fourth", &url, &old.phrase).get(CITY),
        "Nice"
    );
}

#[test]
fn a_shops_gifts_neither_crowd_out_nor_delete_her_backup_and_her_own_data_can() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _market = serve(&world, "market", &url);
    let mut ana = world.person("ana");
    let shop = world.vendor("shop");
    pair(&shop, &ana);
    ana.does(&format!("set {CITY}=Lyon"));
    ana.does(&format!("grant shop {CITY} --purpose care --yes"));
    ana.does(&format!("backups set --market {url} --yes"));

    give_megabytes(&shop, "ana", 5);
    until("the gifts arrive", 90, || {
        ana.does("status")["records"] == 21
    });
    ana.does("gifts accept shop advert --yes");
    awaits_state(&ana, "current");
    assert_eq!(
        ana.does("backups")["market"]["shortened"],
        serde_json::json!(["shop"])
    );

    let file = ana.home.with_extension("note");
    fs::write(&file, "mine ".repeat(50_000)).unwrap();
    let notes =
        Vec::from_iter((0..18).map(|number| format!("note/{number}/text=@{}", file.display())));
    notes
        .iter()
        .for_each(|note| drop(ana.does(&format!("set {note}"))));
    awaits_state(&ana, "too_large");
    shop.does("grant ana advert/0/text --purpose care --yes");
    ana.awaits("advert/0/text", "shop", &"buy ".repeat(62_500));
    shop.does("revoke ana advert/0/text --yes");
    ana.awaits_refusal("advert/0/text", "shop", "revoked");
    ana.crash();
    until("the backup is found", 90, || {
        ana.does("backups")["market"]["last"].is_string()
    });

    let again = world.nowhere("again");
    restore(&again, &url, &ana.phrase).good();
    ana.does("remove note/0/text --yes");
    until("her removal deletes it", 90, || {
        ana.does("backups")["market"]["last"].is_null()
    });
    assert_eq!(
        restore(&world.nowhere("late"), &url, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );

    ana.kill();
    let again = again.started();
    assert_eq!(again.does("log --verify")["ok"], true);
    again.does("revoke shop --yes");
    shop.awaits_refusal(CITY, "ana", "revoked");
}

#[test]
fn small_gifts_do_not_make_her_node_read_large_ones_again_and_again() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _market = serve(&world, "market", &url);
    let ana = world.person("ana");
    let shop = world.vendor("shop");
    pair(&shop, &ana);
    give_megabytes(&shop, "ana", 12);
    until("the gifts arrive", 180, || {
        ana.does("status")["records"] == 48
    });
    ana.does(&format!("backups set --market {url} --yes"));
    let first = ana.does("backups")["market"]["last"].clone();

    // Renewing after this gift reads 12 MB, which uses up the pace.
    shop.does("set advert/small/text=buy --about ana");
    until("the gift arrives", 90, || {
        ana.does("status")["records"] == 49
    });
    awaits_state(&ana, "current");
    let second = ana.does("backups")["market"]["last"].clone();
    assert_ne!(second, first);

    shop.does("set advert/smaller/text=now --about ana");
    until("the next gift arrives", 90, || {
        ana.does("status")["records"] == 50
    });
    thread::sleep(Duration::from_secs(10));
    assert_eq!(ana.does("backups")["market"]["last"], second);

    ana.does(&format!("set {CITY}=Lyon"));
    awaits_state(&ana, "current");
}
