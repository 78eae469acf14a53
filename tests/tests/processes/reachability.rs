//! Tests that a shop is reached on real networks, and that revocations arrive there.
//!
//! The store plays no part, so each test runs on one engine.

use std::{fs, net::TcpListener};

use allod_harness::{
    Engine, Node, Outcome, Paired, World, control::request, eventually, namespace::Network, pair,
    until,
};
use serde_json::{Value, json};

pub const CITY: &str = "contact/me/city";

/// A person on a host of her own. She listens on loopback, as every new home does.
pub fn person(world: &World, network: &Network, host: usize) -> Node {
    let mut alice = world.home("alice", "person");
    alice.listen = Vec::new();
    alice.inside = network.command_prefix(host);
    alice
}

/// A shop that listens at port 4001 of all IPv4 addresses of its host.
pub fn company(world: &World, network: &Network, host: usize) -> Node {
    let mut shop = world.home("shop", "company");
    shop.listen = both("/ip4/0.0.0.0", 4001);
    shop.inside = network.command_prefix(host);
    shop
}

pub fn both(host: &str, port: u16) -> Vec<String> {
    vec![
        format!("{host}/udp/{port}/quic-v1"),
        format!("{host}/tcp/{port}"),
    ]
}

fn announcing(addresses: &[String]) -> Vec<String> {
    addresses
        .iter()
        .flat_map(|address| ["--announce".to_owned(), address.clone()])
        .collect()
}

pub fn lend(alice: &Node, shop: &Node, names: &Paired) {
    alice.run(&format!("set {CITY}=Paris"));
    alice.run(&format!("lend shop {CITY} --purpose care --yes"));
    shop.wait_for_value(CITY, &names.scanner, "Paris");
}

pub fn take_back(alice: &Node, shop: &Node, names: &Paired) {
    alice.run("revoke shop --yes");
    shop.wait_for_refusal(CITY, &names.scanner, "revoked");
}

fn finding(node: &Node, id: &str) -> Option<Value> {
    node.run("doctor")["checks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|check| check["id"] == id)
        .cloned()
}

#[test]
fn a_shop_behind_a_forwarded_port_is_reached_at_the_address_that_it_announces() {
    let network = Network::new(3);
    let router = 1;
    let outer = network.address(1);
    network.run_on(
        2,
        "ip addr flush dev eth0; ip addr add 192.168.50.2/24 dev eth0",
    );
    network.run_on(
        router,
        "ip addr add 192.168.50.1/24 dev eth0; echo 1 > /proc/sys/net/ipv4/ip_forward",
    );

    network.firewall(
        router,
        "add table ip nat
         add chain ip nat before { type nat hook prerouting priority -100; }
         add chain ip nat after { type nat hook postrouting priority 100; }
         add rule ip nat before tcp dport 5001 dnat to 192.168.50.2:4001
         add rule ip nat before udp dport 5001 dnat to 192.168.50.2:4001
         add rule ip nat after ip daddr 192.168.50.2 snat to 192.168.50.1\n",
    );
    let world = World::new(Engine::Sled);
    let alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 2);
    shop.run_with = announcing(&[format!("{outer}:5001")]);
    assert_eq!(
        Outcome::from_command(&mut shop.daemon_command(), b"").exit,
        2
    );

    let announced = both(&format!("/ip4/{outer}"), 5001);
    shop.run_with = announcing(&announced);
    assert_eq!(shop.start()["announce"], json!(announced));
    assert_eq!(shop.run("status")["announce"], json!(announced));

    let names = pair(&shop, &alice);
    assert_eq!(alice.run("peer show shop")["addresses"], json!(announced));
    lend(&alice, &shop, &names);
    take_back(&alice, &shop, &names);
}

#[test]
fn a_shop_that_moved_hears_how_many_customers_know_only_the_old_address() {
    let world = World::new(Engine::Sled);
    let mut alice = world.person("alice");
    let mut shop = world.company("shop");
    pair(&shop, &alice);
    alice.stop();
    let old = shop.listen.clone();
    let new: Vec<String> = old
        .iter()
        .map(|address| address.replace("/4002", "/5002"))
        .collect();

    for (listen, count) in [(new.clone(), Some(json!(1))), ([new, old].concat(), None)] {
        shop.stop();
        shop.listen = listen;
        shop.start();
        assert_eq!(
            finding(&shop, "doctor-moved").map(|check| check["facts"]["count"].clone()),
            count
        );
        assert_eq!(
            finding(&shop, "doctor-listen-local").unwrap()["facts"]["port"]
                .as_u64()
                .unwrap()
                % 1000,
            2
        );
    }
}

#[test]
fn a_shop_whose_port_is_taken_neither_takes_nor_proposes_another() {
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    let host = shop.listen[0].split('/').nth(2).unwrap().to_owned();
    shop.listen = vec![format!("/ip4/{host}/tcp/0")];
    let first = shop.start()["listen"].clone();
    shop.stop();
    let port = first[0].as_str().unwrap().rsplit('/').next().unwrap();
    let other = TcpListener::bind(format!("{host}:{port}")).unwrap();
    let refused = Outcome::from_command(&mut shop.daemon_command(), b"")
        .json()
        .unwrap_err();
    assert_eq!(refused.code, "conflict", "{refused:?}");
    assert!(
        refused.attempt.contains(port) && !refused.attempt.contains("--listen"),
        "{refused:?}"
    );
    drop(other);
    assert_eq!(shop.start()["listen"], first);
}

#[test]
fn a_shop_that_opens_up_to_other_computers_keeps_its_port() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 1);
    let settings = shop.home.join("config.toml");
    let here = format!("listen = {}", json!(both("/ip4/127.0.0.1", 4001)));
    let text = fs::read_to_string(&settings).unwrap();
    let lines: Vec<&str> = text
        .lines()
        .map(|line| {
            if line.starts_with("listen") {
                &here
            } else {
                line
            }
        })
        .collect();
    fs::write(&settings, lines.join("\n")).unwrap();
    shop.listen.clear();
    shop.start();
    assert_eq!(
        request(&shop, "POST", "/v1/reachable", "{}").json()["reachable"],
        true
    );

    pair(&shop, &alice);
    let outer = both(&format!("/ip4/{}", network.address(1)), 4001);
    let has_both = |list: &Value| {
        outer
            .iter()
            .all(|address| list.as_array().unwrap().contains(&json!(address)))
    };
    assert!(has_both(&alice.run("peer show shop")["addresses"]));

    shop.kill_and_restart();
    until("it listens there again", 20, || {
        has_both(&shop.run("status")["listen"])
    });
}

#[test]
fn a_shop_with_a_name_is_found_after_it_moved() {
    let network = Network::new(3);
    let world = World::new(Engine::Sled);
    let hosts = world.directory().join("hosts");
    let name_leads_to =
        |host| fs::write(&hosts, format!("{} shop.example\n", network.address(host))).unwrap();
    name_leads_to(1);
    let mut alice = person(&world, &network, 0);
    let mut shop = company(&world, &network, 1);
    let own_hosts = [
        "unshare",
        "--mount",
        "sh",
        "-c",
        r#"mount --bind "$0" /etc/hosts && exec "$@""#,
    ];

    alice.inside.extend(
        own_hosts
            .into_iter()
            .chain(hosts.to_str())
            .map(str::to_owned),
    );
    shop.run_with = announcing(&both("/dns/shop.example", 4001));
    alice.start();
    shop.start();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);
    shop.stop();
    name_leads_to(2);
    shop.inside = network.command_prefix(2);
    shop.start();
    assert_eq!(finding(&shop, "doctor-moved"), None);
    take_back(&alice, &shop, &names);
}

#[test]
fn a_shops_private_address_is_dialled_only_where_she_scanned_or_by_a_revocation() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0);
    let shop = company(&world, &network, 1).started();

    // All her networks have the same subnet, and the shop could be reached in each. It is announced
    // in none.
    network.drop_mdns_of(1);
    let router = network.address(9);
    let joins = |alice: &mut Node, number: u8| {
        let neighbour = format!("{router} lladdr 02:00:00:00:00:0{number} dev eth0");
        let line = format!("ip neigh replace {neighbour}; ip route replace default via {router}");
        network.run_on(0, &line);
        alice.start();
    };
    let is_connected = |alice: &Node| {
        eventually("her dial has ended", 60, || {
            let peer = alice.run("peer show shop");
            (peer["online"] == true || peer["last_problem"].is_object())
                .then(|| peer["online"] == true)
        })
    };

    joins(&mut alice, 1);
    let code = shop.run(&format!("code add --ask {CITY} --purpose delivery"));
    let scan = format!(
        "peer accept {} --lend --yes",
        code["code"].as_str().unwrap()
    );
    alice.run(&format!("set {CITY}=Paris"));
    alice.run(&scan);
    let customer = shop.items("peer list")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.wait_for_value(CITY, &customer, "Paris");

    for (number, is_dialled) in [(1, true), (2, false)] {
        alice.stop();
        joins(&mut alice, number);
        assert_eq!(is_connected(&alice), is_dialled, "network {number}");
    }

    // She scans again, so this is the shop's network too.
    alice.run(&format!("set {CITY}=Lyon"));
    alice.run(&scan);
    shop.wait_for_value(CITY, &customer, "Lyon");

    alice.stop();
    joins(&mut alice, 3);
    assert!(!is_connected(&alice));
    alice.run("revoke shop --yes");
    shop.wait_for_refusal(CITY, &customer, "revoked");
}

#[test]
fn a_person_with_only_ipv6_connects_with_a_shop_that_has_both_families() {
    let network = Network::new(2);
    network.run_on(
        0,
        "ip addr flush dev eth0 scope global; ip addr add 2001:db8::a/64 dev eth0 nodad",
    );

    // The default route puts IPv4 first among the shop's addresses.
    network.run_on(
        1,
        "ip addr add 2001:db8::b/64 dev eth0 nodad; ip route add default dev eth0",
    );
    let world = World::new(Engine::Sled);
    let alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 1);
    shop.listen.extend(both("/ip6/::", 4001));
    shop.start();

    until("it listens in both families", 20, || {
        let listen = shop.run("status")["listen"].to_string();
        [network.address(1).as_str(), "2001:db8::b"]
            .iter()
            .all(|host| listen.matches(host).count() == 2)
    });
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);
    take_back(&alice, &shop, &names);
}

#[test]
fn an_invitation_is_accepted_inside_a_mail_a_sentence_and_a_link() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    for way in ["mail", "sentence", "link"] {
        let person = world.person(way);
        let mut inviting = shop.spawn("peer invite --yes --json");
        let text = inviting.next_json()["invitation"]
            .as_str()
            .unwrap()
            .to_owned();
        match way {
            "mail" => {
                let mail = format!(
                    "{}> `{}\n> {}`.\n",
                    "Dear Ana,\n".repeat(1_000),
                    &text[..70],
                    &text[70..]
                );
                person
                    .run_with_stdin("peer accept --yes --json", &mail)
                    .json()
                    .unwrap();
            }
            "sentence" => drop(person.run(&format!("peer accept Please use {text} today --yes"))),
            _ => {
                let body = json!({ "text": format!("https://shop.example/#{text}") }).to_string();
                assert_eq!(
                    request(&person, "POST", "/v1/accept", &body).json()["stage"],
                    "comparing"
                );
            }
        }
    }
}

/// Checks that a revocation leaves once the network is back, although the person listens only on
/// loopback. `outage` and `end` are shell lines, in which `NET` is the first three numbers of her
/// address.
fn a_revocation_waits_through(outage: &str, end: &str) {
    let network = Network::new(2);
    let net = network.address(0).rsplit_once('.').unwrap().0.to_owned();
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0);
    let mut shop = company(&world, &network, 1);

    // A dead TCP connection stays for a minute, where QUIC's ends by itself.
    shop.listen.retain(|address| address.contains("/tcp/"));
    alice
        .environment
        .push(("ALLOD_LOG".to_owned(), "debug".to_owned()));
    alice.start();
    shop.start();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);
    network.run_on(0, &outage.replace("NET", &net));
    alice.run("revoke shop --yes");
    let said = |what: &str| alice.daemon_stderr().matches(what).count();
    until("she gave the link up and calls in vain", 20, || {
        said("a dial came to nothing") > 0
    });
    assert_eq!(shop.read_lent(CITY, &names.scanner).unwrap(), "Paris");

    let changes = said("the network changed");
    network.run_on(0, &end.replace("NET", &net));
    until("she notices", 20, || said("the network changed") > changes);
    shop.wait_for_refusal(CITY, &names.scanner, "revoked");
}

#[test]
fn a_revocation_leaves_when_the_interface_is_up_again() {
    a_revocation_waits_through("ip link set eth0 down", "ip link set eth0 up");
}

#[test]
fn a_revocation_leaves_when_there_is_an_address_again() {
    a_revocation_waits_through(
        "ip addr del NET.1/24 dev eth0",
        "ip addr add NET.9/24 dev eth0",
    );
}

#[test]
fn a_revocation_leaves_when_there_is_a_route_again() {
    a_revocation_waits_through("ip route del NET.0/24", "ip route add NET.0/24 dev eth0");
}
