//! Tests that changes arrive by a hint through a third node, after an address change, and from an
//! undiallable node.

use std::{fs, thread, time::Duration};

use allod_harness::{
    BackgroundCommand, Engine, Node, Outcome, Paired, World, alice_and_shop, control::request,
    eventually, namespace::Network, pair, until,
};

/// Waits until these two are connected.
fn until_online(node: &Node, peer: &str) {
    until("they are connected", 30, || {
        node.run(&format!("peer show '{peer}'"))["online"] == true
    });
}

/// The event that a field of a peer's changed, in what a node watches.
fn hears_of_a_change(watching: &mut BackgroundCommand, peer: &str) {
    loop {
        let event = watching.next_json();
        if event["event"] == "record_changed" && event["peer"] == peer {
            return;
        }
    }
}

/// Starts `watch`, and waits until it reports a change of its own node.
fn watching(node: &Node) -> BackgroundCommand {
    let mut watching = node.spawn("log watch --json");
    let mut ticks = 0..;
    eventually("it watches", 20, || {
        node.run(&format!(
            "set thing/tick/a={}",
            ticks.next().expect("they do not end")
        ));
        watching.try_next_line()
    });
    thread::sleep(Duration::from_millis(100));
    while watching.try_next_line().is_some() {}
    watching
}

/// Connects the shop to the carrier, by giving it something to send there.
fn joined(carrier: &Node, shop: &Node, carrier_at_shop: &str) {
    shop.run("set thing/shelf/a=1");
    shop.run(&format!(
        "lend {carrier_at_shop} thing/shelf/a --purpose care --yes"
    ));
    until_online(shop, carrier_at_shop);

    // The side that was called counts a session one message later than the caller.
    until("the carrier has alice and the shop", 20, || {
        carrier.run("status")["peers"]["online"] == 2
    });
    // The gossip of a new neighbour begins with its next heartbeat.
    thread::sleep(Duration::from_millis(2_500));
}

/// Checks that with no direct route, a hint brings a change to the company that has a carrier, and
/// not to the other.
fn only_a_hint_carries(
    alice: &Node,
    carrier: &Node,
    shop: &Node,
    lonely: &Node,
    names: &[Paired; 4],
) {
    let [shop_names, lonely_names, _, carrier_of_shop] = names;
    joined(carrier, shop, &carrier_of_shop.inviter);
    for peer in [&shop_names.scanner, &lonely_names.scanner] {
        assert_eq!(
            alice.run(&format!("peer show {peer}"))["online"],
            false,
            "{peer}"
        );
    }

    let mut at_shop = watching(shop);
    let mut at_lonely = watching(lonely);
    let told = alice.run("set contact/me/city=Lyon")["deliveries"].clone();
    assert!(
        told.as_array()
            .is_some_and(|told| told.len() == 2 && told.iter().all(|one| one["state"] == "queued")),
        "{told}"
    );

    hears_of_a_change(&mut at_shop, &shop_names.inviter);
    assert_eq!(
        shop.read_lent("contact/me/city", &shop_names.inviter)
            .unwrap(),
        "Lyon"
    );

    let missed = at_lonely.try_next_line();
    assert!(
        missed.is_none(),
        "nothing can tell the other one: {missed:?}"
    );
    assert_eq!(
        alice.run(&format!("peer show {}", lonely_names.scanner))["due"],
        1
    );
}

#[test]
fn a_company_that_only_a_third_node_reaches_learns_of_a_change_by_a_hint() {
    let network = Network::new(4);
    let world = World::new(Engine::Sled);
    let started = |name: &str, kind: &str, host: usize| {
        let mut node = world.home(name, kind);
        // TCP alone: to a firewall, a datagram between two ports that spoke lately is still the
        // same conversation.
        node.listen = vec![format!("/ip4/{}/tcp/4001", network.address(host))];
        node.inside = network.command_prefix(host);
        node.started()
    };
    let alice = started("alice", "person", 0);
    let carrier = started("carrier", "company", 1);
    let mut shop = started("shop", "company", 2);
    let mut lonely = started("lonely", "company", 3);
    alice.run("set contact/me/city=Paris");

    let names = [
        pair(&alice, &shop),
        pair(&alice, &lonely),
        pair(&alice, &carrier),
        pair(&carrier, &shop),
    ];
    for (company, names) in [(&shop, &names[0]), (&lonely, &names[1])] {
        alice.run(&format!(
            "lend {} contact/me/city --purpose care --yes",
            names.scanner
        ));
        company.wait_for_value("contact/me/city", &names.inviter, "Paris");
    }

    until("use is reported", 20, || {
        alice.items("loans used").len() >= 2
    });
    // From now on Alice's host reaches neither of them; they reach hers.
    network.block_outgoing(0, &[2, 3]);
    for company in [&mut shop, &mut lonely] {
        company.stop();
        company.start();
    }

    until("alice has noticed", 20, || {
        alice.run("status")["peers"]["online"] == 1
    });
    only_a_hint_carries(&alice, &carrier, &shop, &lonely, &names);
}

#[test]
fn a_changed_address_is_told_and_used() {
    let world = World::new(Engine::Sled);
    let (mut alice, mut shop, names) = alice_and_shop(&world);
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    alice.stop();
    alice.listen = alice
        .listen
        .iter()
        .map(|address| address.replace("/4001", "/6001"))
        .collect();
    alice.start();
    until_online(&alice, "shop");
    until("the shop knows", 20, || {
        shop.run(&format!("peer show {}", names.inviter))["addresses"]
            .to_string()
            .contains("/6001")
    });

    // The shop comes back elsewhere and has something to say: it calls Alice where she is.
    shop.stop();
    shop.listen = shop
        .listen
        .iter()
        .map(|address| address.replace("/4002", "/6002"))
        .collect();
    shop.start();
    shop.run(&format!(
        "ask {} contact/me/email --purpose care",
        names.inviter
    ));
    until("the ask arrives", 30, || {
        alice.items("request list --in").len() == 1
    });
    until("alice knows", 20, || {
        alice.run("peer show shop")["addresses"]
            .to_string()
            .contains("/6002")
    });
    assert_eq!(shop.items("request list --out").len(), 1);
}

#[test]
fn a_person_that_nobody_can_call_lends_and_takes_back() {
    let world = World::new(Engine::Sled);
    let mut alice = world.home("alice", "person").only_dialling().started();
    let mut shop = world.company("shop");
    assert_eq!(alice.expect_refusal("peer invite --yes").exit, 1);

    let names = pair(&shop, &alice);
    alice.run("set contact/me/city=Paris");
    alice.run(&format!(
        "lend {} contact/me/city --purpose care --yes",
        names.inviter
    ));
    shop.wait_for_value("contact/me/city", &names.scanner, "Paris");

    // Each comes back in turn; Alice finds the shop again by herself.
    shop.kill_and_restart();
    alice.run("set contact/me/city=Lyon");
    shop.wait_for_value("contact/me/city", &names.scanner, "Lyon");
    alice.kill_and_restart();
    until_online(&alice, &names.inviter);
    alice.run(&format!("revoke {} --yes", names.inviter));
    shop.wait_for_refusal("contact/me/city", &names.scanner, "revoked");
    let peer = shop.run(&format!("peer show {}", names.scanner));
    assert_eq!(peer["addresses"], serde_json::json!([]), "{peer}");
}

#[test]
fn both_transports_carry_all_of_it() {
    for keep in ["/tcp/", "/quic-v1"] {
        let world = World::new(Engine::Sled);
        let node = |name: &str, kind: &str| {
            let mut node = world.home(name, kind);
            node.listen.retain(|address| address.contains(keep));
            node.started()
        };
        let alice = node("alice", "person");
        let shop = node("shop", "company");
        alice.run("set contact/me/city=Paris");
        let names = pair(&alice, &shop);
        let grant = allod_harness::lent_grant_id(
            &alice.run("lend shop contact/me/city --purpose care --yes"),
        );
        shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
        alice.run(&format!("revoke {grant}"));
        shop.wait_for_refusal("contact/me/city", &names.inviter, "revoked");
    }
}

#[test]
fn a_port_that_another_node_has_is_refused() {
    let world = World::new(Engine::Sled);
    let first = world.person("first");
    for address in &first.listen {
        let mut second = world.uninitialised_node("second");
        if !second.home.exists() {
            second.init(&["--no-passphrase"]);
        }

        second.listen = vec![address.clone()];
        let refused = Outcome::from_command(&mut second.daemon_command(), b"")
            .json()
            .unwrap_err();
        assert_eq!(refused.code, "conflict", "{refused:?}");

        // The address that the error suggests is free.
        let free = refused.attempt.split(' ').next_back().unwrap().to_owned();
        assert_ne!(&free, address);
        second.listen = vec![free];
        second.start();
    }
}

#[test]
fn a_person_is_called_by_others_once_she_says_so() {
    let network = Network::new(3);
    let world = World::new(Engine::Sled);
    let started = |name: &str, kind: &str, host: usize, listen: Vec<String>| {
        let mut node = world.home(name, kind);
        node.listen = listen;
        node.inside = network.command_prefix(host);
        node.started()
    };
    let alice = started("alice", "person", 0, Vec::new());
    let at = |host: usize| format!("/ip4/{}/udp/4001/quic-v1", network.address(host));
    let shop = started("shop", "company", 1, vec![at(1)]);
    let bank = started("bank", "company", 2, vec![at(2)]);
    assert_eq!(alice.run("status")["reachable"], false);

    // She still dials them, and announces no address that they cannot use.
    let names = pair(&shop, &alice);
    alice.run("set contact/me/city=Paris");
    alice.run(&format!(
        "lend {} contact/me/city --purpose care --yes",
        names.inviter
    ));
    shop.wait_for_value("contact/me/city", &names.scanner, "Paris");
    let addresses = |company: &Node, name: &str| {
        company.run(&format!("peer show {name}"))["addresses"].to_string()
    };
    assert_eq!(addresses(&shop, &names.scanner), "[]");

    let opened = request(&alice, "POST", "/v1/reachable", "{}").json();
    assert_eq!(opened["reachable"], true, "{opened}");
    let names_at_bank = pair(&alice, &bank);
    until("the shop hears where she is", 20, || {
        addresses(&shop, &names.scanner).contains(&network.address(0))
    });
    assert!(addresses(&bank, &names_at_bank.inviter).contains(&network.address(0)));

    let settings = fs::read_to_string(alice.home.join("config.toml")).unwrap();
    assert!(
        settings.contains("/ip4/0.0.0.0/tcp/"),
        "it stays so: {settings}"
    );
}

#[test]
fn a_home_that_is_an_older_copy_says_so_as_soon_as_a_peer_is_there() {
    let world = World::new(Engine::Sled);
    let (mut alice, shop, names) = alice_and_shop(&world);
    alice.run("lend shop contact/me/city --purpose care --yes");
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    alice.stop();
    let older = world.directory().join("older");
    let copied = std::process::Command::new("cp")
        .arg("-a")
        .args([&alice.home, &older])
        .status()
        .unwrap();
    assert!(copied.success());

    alice.start();
    assert!(!alice.daemon_stderr().contains("older copy"));
    alice.run("set contact/me/city=Lyon");
    shop.wait_for_value("contact/me/city", &names.inviter, "Lyon");
    alice.stop();
    fs::remove_dir_all(&alice.home).unwrap();
    fs::rename(&older, &alice.home).unwrap();
    alice.start();
    until("it is said in the log", 30, || {
        alice
            .daemon_stderr()
            .contains("this home is an older copy than peers know")
    });
    let told = alice.run("set contact/me/city=Nice")["deliveries"].clone();
    assert_eq!(told[0]["because"], "older_copy", "{told}");
}
