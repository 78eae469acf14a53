//! Tests that nodes find each other on their local network, and what a stranger hears there.

use std::process::Command;

use allod_harness::{
    BackgroundCommand, Engine, Node, World, eventually, namespace::Network, pair, until,
};
use allod_tests::real::clock::Clock;
use data_encoding::HEXLOWER;

use crate::reachability::{CITY, both, company, lend, person, take_back};

/// The question of a browse.
const QUESTION: &[u8] = b"\0\0\0\0\0\x01\0\0\0\0\0\0\x06_allod\x04_udp\x05local\0\0\x0c\0\x01";

/// How a stranger's program begins. Its arguments are its own address and [`QUESTION`].
const JOINING: &str = r#"
import os, socket, struct, sys
own, question, group = socket.inet_aton(sys.argv[1]), bytes.fromhex(sys.argv[2]), ("224.0.0.251", 5353)
mdns = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
mdns.bind(("", 5353))
mdns.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, own)
mdns.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(group[0]) + own)
print("joined", flush=True)
"#;

/// Prints each packet after its sender, and asks whenever the network is quiet.
const EAVESDROPPING: &str = r#"
mdns.settimeout(0.3)
while True:
    try:
        packet, (sender, _) = mdns.recvfrom(9000)
        print(sender, packet.hex(), flush=True)
    except socket.timeout:
        mdns.sendto(question, group)
"#;

/// Asks, and announces ever new services, a few thousand times a second.
const FLOODING: &str = r#"
import time
def name(*labels):
    return b"".join(bytes([len(label)]) + label for label in labels) + b"\0"
def record(owner, kind, data):
    return owner + struct.pack(">HHIH", kind, 1, 4500, len(data)) + data
while True:
    label = os.urandom(8).hex().encode()
    entries = b"".join(b"\xc9%d=" % key + os.urandom(199) for key in range(4))
    records = record(name(label, b"_allod", b"_udp", b"local"), 16, entries) + record(name(label, b"local"), 1, own)
    mdns.sendto(struct.pack(">6H", 0, 0x8400, 0, 2, 0, 0) + records, group)
    mdns.sendto(question, group)
    time.sleep(0.0005)
"#;

/// Gives a host an address in another subnet, as a new router does.
fn renumber(network: &Network, host: usize) {
    let address = format!("192.168.77.{}/24", host + 20);
    let line = format!("ip -4 addr flush dev eth0; ip addr add {address} dev eth0");
    network.run_on(host, &line);
}

fn start_stranger(network: &Network, host: usize, script: &str) -> BackgroundCommand {
    let prefix = network.command_prefix(host);
    let mut command = Command::new(&prefix[0]);
    command.args(&prefix[1..]);
    command.args(["python3", "-c", &format!("{JOINING}{script}")]);
    command.args([network.address(host), HEXLOWER.encode(QUESTION)]);

    let mut stranger = BackgroundCommand::start(&mut command);
    stranger.wait_for_line("joined");
    stranger
}

/// The next packet that the eavesdropper hears from this address.
fn next_packet(stranger: &mut BackgroundCommand, sender: &str) -> Vec<u8> {
    let line = eventually("it sends a packet", 90, || {
        let mut lines = std::iter::from_fn(|| stranger.try_next_line());
        lines.find(|line| line.starts_with(&format!("{sender} ")))
    });
    let (_, packet) = line.trim().split_once(' ').unwrap();
    HEXLOWER.decode(packet.as_bytes()).unwrap()
}

/// What a stranger who comes now gets from the node on a host.
fn ask(network: &Network, stranger_host: usize, host: usize) -> Vec<u8> {
    let mut stranger = start_stranger(network, stranger_host, EAVESDROPPING);
    loop {
        let packet = next_packet(&mut stranger, &network.address(host));
        if packet != QUESTION {
            return packet;
        }
    }
}

fn print_code(shop: &Node) -> String {
    let code = shop.run(&format!("code add --ask {CITY} --purpose delivery"));
    code["code"].as_str().unwrap().to_owned()
}

fn lend_by_code(alice: &Node, shop: &Node, code: &str) {
    alice.run(&format!("set {CITY}=Paris"));
    alice.run(&format!("peer accept {code} --lend --yes"));
    let customer = eventually("the shop has a customer", 60, || {
        shop.items("peer list").pop()
    });
    shop.wait_for_value(CITY, customer["id"].as_str().unwrap(), "Paris");
}

#[test]
fn a_revocation_arrives_after_both_have_restarted_with_new_addresses() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 1).started();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);

    alice.stop();
    shop.stop();
    for (host, node) in [(1, &mut shop), (0, &mut alice)] {
        renumber(&network, host);
        node.start();
    }
    take_back(&alice, &shop, &names);
}

#[test]
fn a_printed_code_finds_its_shop_at_a_new_address() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let mut shop = company(&world, &network, 1).started();
    let code = print_code(&shop);

    shop.stop();
    renumber(&network, 0);
    renumber(&network, 1);
    shop.start();
    let alice = person(&world, &network, 0).started();
    lend_by_code(&alice, &shop, &code);
}

#[test]
fn a_customer_on_its_own_network_reaches_a_shop_whose_default_route_is_a_vpn() {
    let network = Network::new(3);
    network.run_on(
        1,
        "ip link add vpn type veth peer name far; ip link set far up; ip link set vpn up
         ip addr add 10.8.0.2/24 dev vpn; ip route add default dev vpn",
    );
    // Only the addresses in the invitation and the code can lead to it.
    network.drop_mdns_of(1);
    let world = World::new(Engine::Sled);
    let shop = company(&world, &network, 1).started();
    until("it listens in both networks", 20, || {
        let listen = shop.run("status")["listen"].to_string();
        [network.address(1).as_str(), "10.8.0.2"]
            .iter()
            .all(|host| listen.matches(host).count() == 2)
    });

    let mut bob = world.home("bob", "person");
    bob.inside = network.command_prefix(2);
    lend_by_code(&bob.started(), &shop, &print_code(&shop));

    let alice = person(&world, &network, 0).started();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);
    take_back(&alice, &shop, &names);
}

#[test]
fn a_customer_only_asks_and_her_question_is_everybodys() {
    let network = Network::new(3);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0);
    alice.listen = both("/ip4/0.0.0.0", 4001);
    let mut stranger = start_stranger(&network, 2, EAVESDROPPING);
    alice.start();
    let mut shop = company(&world, &network, 1).started();
    pair(&shop, &alice);
    shop.stop();

    alice.kill_and_restart();
    for _ in 0..6 {
        assert_eq!(next_packet(&mut stranger, &network.address(0)), QUESTION);
    }
}

#[test]
fn a_node_behind_the_systems_socks_proxy_answers_no_question() {
    let network = Network::new(3);
    let world = World::new(Engine::Sled);
    let mut hidden = company(&world, &network, 0);
    hidden
        .environment
        .push(("ALL_PROXY".into(), "socks5h://127.0.0.1:9".into()));
    let hidden = hidden.started();
    let mut open = world.home("open", "company");
    open.inside = network.command_prefix(1);
    open.listen = both("/ip4/0.0.0.0", 4001);
    let open = open.started();
    for shop in [&hidden, &open] {
        print_code(shop);
    }

    // Both hear the same questions, so the answers of one measure the silence of the other.
    let mut stranger = start_stranger(&network, 2, EAVESDROPPING);
    let mut answers = 0;
    until("the other shop has answered thrice", 90, || {
        while let Some(line) = stranger.try_next_line() {
            assert!(
                !line.starts_with(&format!("{} ", network.address(0))),
                "{line}"
            );
            answers += usize::from(line.starts_with(&format!("{} ", network.address(1))));
        }
        answers >= 3
    });
}

#[test]
fn a_person_is_found_by_her_friend_and_nothing_links_her_two_days() {
    let network = Network::new(4);
    let world = World::new(Engine::Sled);
    let mut bob = world.home("bob", "person");
    bob.inside = network.command_prefix(1);
    bob.start();
    let [mut alice, carol] = [("alice", 0), ("carol", 2)].map(|(name, host)| {
        let mut node = world.home(name, "person");
        node.listen = both("/ip4/0.0.0.0", 4001);
        node.inside = network.command_prefix(host);
        node.started()
    });
    let names = pair(&alice, &bob);
    pair(&alice, &carol);

    // Only her announcement tells Bob of her new port.
    alice.stop();
    let (clock, environment) = Clock::beside(&alice.home);
    alice.environment = environment;
    alice.listen = both("/ip4/0.0.0.0", 5001);
    bob.kill_and_restart();
    alice.start();
    until("he has found her", 90, || {
        bob.run(&format!("peer show {}", names.inviter))["online"] == true
    });

    // She does not restart, like a laptop that has slept.
    let of_carol = ask(&network, 3, 2);
    let first_day = ask(&network, 3, 0);
    clock.set("+1d");
    let second_day = ask(&network, 3, 0);

    // She has two friends, and Carol has one.
    assert_eq!([first_day.len(), second_day.len()], [of_carol.len(); 2]);
    let in_service_record = [0, 0, 0, 0, 0, 9];
    assert!(second_day.windows(6).any(|part| part == in_service_record));

    // Chance makes single bytes agree, and the last byte of her address does.
    let is_only_hers = |at: usize| first_day[at] == second_day[at] && first_day[at] != of_carol[at];
    let marks: Vec<bool> = (0..first_day.len()).map(is_only_hers).collect();
    assert!(
        !marks.windows(6).any(|run| run == [true; 6]),
        "{first_day:?} {second_day:?}"
    );
}

#[test]
fn a_revocation_finds_its_shop_during_a_flood() {
    let network = Network::new(3);
    let world = World::new(Engine::Sled);
    let alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 1).started();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);

    shop.stop();
    let mut flooder = start_stranger(&network, 2, FLOODING);
    shop.listen = both("/ip4/0.0.0.0", 5001);
    shop.start();
    take_back(&alice, &shop, &names);
    assert!(flooder.is_alive());
}

#[test]
fn a_revocation_finds_its_shop_in_a_network_without_ipv4() {
    let network = Network::new(2);
    let readdress = |host: usize, number: u8| {
        let address = format!("fd00::{number}/64");
        let line =
            format!("ip addr flush dev eth0 scope global; ip addr add {address} dev eth0 nodad");
        network.run_on(host, &line);
    };
    readdress(0, 10);
    readdress(1, 11);
    let world = World::new(Engine::Sled);
    let alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 1);
    shop.listen = both("/ip6/::", 4001);
    shop.start();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);

    // It keeps running.
    readdress(1, 12);
    take_back(&alice, &shop, &names);
}

/// Pairs and lends, then restarts both at other addresses, and takes back. `place` gives a host an
/// address with this last number.
fn a_revocation_follows_a_move(network: &Network, place: impl Fn(usize, usize)) {
    place(0, 5);
    place(1, 6);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, network, 0).started();
    let mut shop = company(&world, network, 1);
    shop.listen.extend(both("/ip6/::", 4001));
    shop.start();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);

    alice.stop();
    shop.stop();
    for (host, node) in [(1, &mut shop), (0, &mut alice)] {
        place(host, host + 15);
        node.start();
    }
    take_back(&alice, &shop, &names);
}

#[test]
fn a_revocation_finds_its_shop_in_a_network_that_drops_ipv4() {
    let network = Network::new(2);
    network.firewall(
        0,
        "add table ip broken
         add chain ip broken in { type filter hook input priority 0; }
         add rule ip broken in iifname eth0 drop\n",
    );
    a_revocation_follows_a_move(&network, |host, number| {
        let line = format!(
            "ip addr flush dev eth0 scope global; ip addr add 192.168.77.{number}/24 dev eth0
             ip addr add fd00::{number}/64 dev eth0 nodad"
        );
        network.run_on(host, &line);
    });
}

fn give_public_address(network: &Network, host: usize, number: usize) {
    let line = format!("ip -4 addr flush dev eth0; ip addr add 203.0.113.{number}/24 dev eth0");
    network.run_on(host, &line);
}

#[test]
fn a_revocation_finds_its_shop_in_a_network_with_public_addresses() {
    let network = Network::new(2);
    a_revocation_follows_a_move(&network, |host, number| {
        give_public_address(&network, host, number);
    });
}

#[test]
fn a_printed_code_finds_its_shop_in_a_network_with_public_addresses() {
    let network = Network::new(2);
    give_public_address(&network, 0, 5);
    give_public_address(&network, 1, 6);
    let world = World::new(Engine::Sled);
    let mut shop = company(&world, &network, 1).started();
    let code = print_code(&shop);

    shop.stop();
    give_public_address(&network, 1, 16);
    shop.start();
    let alice = person(&world, &network, 0).started();
    lend_by_code(&alice, &shop, &code);
}

#[test]
fn only_a_revocation_goes_through_a_cafes_router_to_where_they_paired() {
    let network = Network::new(3);
    let router = 1;
    let server = network.address(2);
    network.run_on(
        router,
        "ip addr add 192.168.50.1/24 dev eth0; ip addr add 192.168.60.1/24 dev eth0
         echo 1 > /proc/sys/net/ipv4/ip_forward",
    );
    network.run_on(
        2,
        &format!("ip route add default via {}", network.address(router)),
    );
    network.drop_mdns_of(2);

    // Each of her networks has another router, and the shop could be reached through each.
    let join = |subnet: u8, number: u8| {
        let gateway = format!("192.168.{subnet}.1");
        let hardware = format!("02:00:00:00:00:0{number}");
        network.run_on(router, &format!("ip link set eth0 address {hardware}"));
        network.run_on(2, "ip neigh flush all");
        let line = format!(
            "ip -4 addr flush dev eth0; ip addr add 192.168.{subnet}.2{number}/24 dev eth0
             ip neigh replace {gateway} lladdr {hardware} dev eth0
             ip route add default via {gateway}"
        );
        network.run_on(0, &line);
    };
    join(50, 1);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0).started();
    let mut shop = company(&world, &network, 2).started();
    let names = pair(&shop, &alice);
    lend(&alice, &shop, &names);
    shop.stop();
    alice.stop();

    join(60, 2);
    let counting = format!(
        "add table ip seen
         add chain ip seen out {{ type filter hook output priority 0; }}
         add rule ip seen out ip daddr {server} counter\n"
    );
    network.firewall(0, &counting);
    shop.start();
    alice.start();
    until("her dial has ended", 60, || {
        let peer = alice.run("peer show shop");
        peer["online"] == true || peer["last_problem"].is_object()
    });
    network.run_on(0, "nft list table ip seen | grep 'packets 0 '");
    assert_eq!(shop.read_lent(CITY, &names.scanner).unwrap(), "Paris");

    alice.run("take-back shop --yes");
    shop.wait_for_refusal(CITY, &names.scanner, "revoked");
}

/// Puts a host behind the router with this number. All routers have the same subnet and address.
fn join_router(network: &Network, host: usize, number: u8) {
    let router = network.address(9);
    let neighbour = format!("{router} lladdr 02:00:00:00:00:0{number} dev eth0");
    let line = format!("ip neigh replace {neighbour}; ip route replace default via {router}");
    network.run_on(host, &line);
}

/// Alice on host 0 lends to `peer` on host 1. She dials nothing of it in a café with the same subnet,
/// and her revocation arrives behind a new router.
fn a_cafe_learns_no_address_of(network: &Network, world: &World, mut peer: Node) {
    join_router(network, 0, 1);
    let mut alice = person(world, network, 0).started();
    peer.start();
    let names = pair(&peer, &alice);
    alice.run(&format!("set {CITY}=Paris"));
    alice.run(&format!(
        "lend {} {CITY} --purpose care --yes",
        names.inviter
    ));
    peer.wait_for_value(CITY, &names.scanner, "Paris");
    peer.stop();
    alice.stop();

    join_router(network, 0, 2);
    let counting = format!(
        "add table ip seen
         add chain ip seen out {{ type filter hook output priority 0; }}
         add rule ip seen out ip daddr {} meta l4proto tcp counter
         add rule ip seen out ip daddr {0} udp dport 4001 counter\n",
        network.address(1)
    );
    network.firewall(0, &counting);
    alice.start();
    until("her dial has ended", 60, || {
        alice.run(&format!("peer show {}", names.inviter))["last_problem"].is_object()
    });
    let unused_counters = "nft list table ip seen | grep -c 'packets 0 '";
    network.run_on(0, &format!("test $({unused_counters}) = 2"));

    alice.run(&format!("take-back {} --yes", names.inviter));
    alice.stop();
    join_router(network, 0, 3);
    peer.start();
    alice.start();
    peer.wait_for_refusal(CITY, &names.scanner, "revoked");
}

#[test]
fn a_cafe_with_the_same_subnet_learns_no_address_of_her_shop() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    a_cafe_learns_no_address_of(&network, &world, company(&world, &network, 1));
}

fn friend(world: &World, network: &Network, host: usize) -> Node {
    let mut bob = world.home("bob", "person");
    bob.listen = both("/ip4/0.0.0.0", 4001);
    bob.inside = network.command_prefix(host);
    bob
}

#[test]
fn a_cafe_with_the_same_subnet_learns_no_address_of_her_friend() {
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    a_cafe_learns_no_address_of(&network, &world, friend(&world, &network, 1));
}

#[test]
fn a_friend_whom_she_met_at_home_is_reached_through_their_vpn() {
    let network = Network::new(2);
    let join_vpn = |host: usize, other: usize| {
        let line = format!(
            "ip addr add 100.64.0.1{host}/32 dev eth0
             ip route add 100.64.0.1{other} dev eth0 src 100.64.0.1{host}"
        );
        network.run_on(host, &line);
    };
    network.drop_mdns_of(1);
    join_vpn(1, 0);
    let world = World::new(Engine::Sled);
    let mut alice = person(&world, &network, 0).started();
    let bob = friend(&world, &network, 1).started();
    let names = pair(&bob, &alice);
    let show = format!("peer show {}", names.inviter);
    until("she knows his address in the VPN", 60, || {
        let addresses = alice.run(&show)["addresses"].to_string();
        addresses.contains("100.64.0.11")
    });

    alice.stop();
    renumber(&network, 0);
    join_vpn(0, 1);
    alice.start();
    until("she has reached him", 60, || {
        alice.run(&show)["online"] == true
    });
}
