//! Tests that a neighbour who uses up an IP address's limits at a relay stops no revocation, no
//! restore and no counter. All processes here call from the same address, and meet only there.

use std::{
    io::{Read, Write},
    net::TcpStream,
};

use allod_harness::{BackgroundCommand, Engine, Node, World, eventually, until};
use allod_protocol::{model::relay::MailboxSecret, wire::post::Post};
use data_encoding::HEXLOWER;
use serde_json::Value;

use crate::shop::counter_codes::relay_of;

const CITY: &str = "contact/me/city";

/// A shop that nobody can dial, with its relay and its code.
struct Street {
    world: World,
    shop: Node,
    url: String,
    code: String,
    _relay: BackgroundCommand,
}

impl Street {
    fn new() -> Self {
        let world = World::new(Engine::Sled);
        let shop = world.home("shop", "company").only_dialling().started();
        let (relay, url) = relay_of(&world, &shop);
        let code = shop.run(&format!("code add --ask {CITY} --purpose delivery"));
        Self {
            code: code["code"].as_str().unwrap().to_owned(),
            world,
            shop,
            url,
            _relay: relay,
        }
    }

    /// A person who has scanned the code and lent her city, with her id at the shop.
    fn customer(&self, name: &str, city: &str) -> (Node, String) {
        let person = self.world.home(name, "person").only_dialling().started();
        person.run(&format!("relay add {} --yes", self.url));
        person.run(&format!("set {CITY}={city}"));
        person.run(&format!("peer accept {} --lend --yes", self.code));
        let number = eventually("the shop answers", 60, || {
            Some(person.run("peer show shop")["number"].take()).filter(Value::is_number)
        });

        let peers = self.shop.items("peer list");
        let peer = peers.iter().find(|peer| peer["number"] == number).unwrap();
        let id = peer["id"].as_str().unwrap().to_owned();
        self.shop.wait_for_value(CITY, &id, city);
        (person, id)
    }

    /// Makes one request about the neighbour's mailbox with this number. Returns whether the relay
    /// took it, and panics on any refusal but a limit.
    fn call(&self, method: &str, number: u32, suffix: &str, body: &[u8]) -> bool {
        let secret = MailboxSecret::from_bytes(allod_crypto::sha256(&[&number.to_le_bytes()]));
        let name = HEXLOWER.encode(&secret.name().0);
        let head = format!(
            "{method} /v1/mailboxes/{name}{suffix} HTTP/1.1\r\nconnection: close\r\n\
             authorization: Bearer {}\r\ncontent-length: {}\r\n\r\n",
            HEXLOWER.encode(secret.expose()),
            body.len()
        );
        let mut stream = TcpStream::connect(self.url.trim_start_matches("http://")).unwrap();
        stream.write_all(&[head.as_bytes(), body].concat()).unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();

        let status = &answer[9..12];
        assert!(matches!(status, "200" | "429"), "{answer}");
        status == "200"
    }

    /// The number of the newest message that the relay has stored.
    fn newest_message(&self) -> i64 {
        let file = self.world.directory().join("relay/relay.sqlite");
        let database = rusqlite::Connection::open(file).unwrap();
        let query = "SELECT coalesce(max(seq), 0) FROM messages";
        database.query_row(query, [], |row| row.get(0)).unwrap()
    }

    /// Uses up the address's mailboxes, posted bytes and fetches of backups for the day.
    fn use_up_the_address(&self) {
        let mut number = 0;
        while self.call("PUT", number, "", b"") {
            number += 1;
        }

        // Each size takes what the one before has left.
        for size_bytes in [1 << 20, 1 << 15, 1 << 8] {
            let mut junk = |_: &u32| {
                number += 1;
                let mut sealed = number.to_le_bytes().to_vec();
                sealed.resize(size_bytes, 0);
                let slot = [0; 16];
                self.call("POST", 0, "", &Post::Relayed { slot, sealed }.encode())
            };
            assert!((0..1_000).take_while(&mut junk).count() < 1_000);
        }
        for (number, size_bytes) in [(0, 4 << 20), (1, 1 << 16), (2, 1)] {
            let path = format!("/backup?expected={:032}&version={:032}", 0, 1);
            assert!(self.call("PUT", number, &path, &vec![0; size_bytes]));
            while self.call("GET", number, "/backup", b"") {}
        }
    }
}

#[test]
fn a_neighbour_stops_neither_a_revocation_nor_a_restore_nor_the_counter() {
    let mut street = Street::new();
    let (mut ana, anas_id) = street.customer("ana", "Lyon");
    let (mut ben, bens_id) = street.customer("ben", "Brest");
    ben.run(&format!("backup schedule --relay {} --yes", street.url));
    until("his backup is at the relay", 90, || {
        ben.run("backup list")["relay"]["state"] == "current"
    });
    ben.kill();
    street.use_up_the_address();

    // She takes back while the shop is closed, and is gone when it opens.
    street.shop.stop();
    ana.run("revoke shop --yes");
    until("the relay keeps her revocation", 90, || {
        ana.items("loans --given")[0]["delivery"] == "relayed"
    });
    ana.kill();
    street.shop.start();
    street.shop.wait_for_refusal(CITY, &anas_id, "revoked");

    street.customer("cleo", "Nantes");

    let again = street.world.uninitialised_node("again");
    let restore = format!(
        "backup restore --relay {} --no-passphrase --json",
        street.url
    );
    again.run_with_stdin(&restore, &ben.phrase).expect_success();
    let again = again.only_dialling().started();
    again.run("revoke shop --yes");
    street.shop.wait_for_refusal(CITY, &bens_id, "revoked");
    // A receipt comes only over a connection, for which he needs a new mailbox.
    until("he has the shop's receipt", 120, || {
        again.items("loans --given")[0]["purge"] == "confirmed"
    });
}

#[test]
fn a_neighbour_does_not_keep_her_from_contesting_a_thief() {
    let mut street = Street::new();
    let (mut ana, anas_id) = street.customer("ana", "Lyon");
    let stolen = street.world.directory().join("stolen");
    ana.run(&format!("backup create {}", stolen.display()));
    ana.stop();

    let thief = street.world.uninitialised_node("thief");
    let restore = format!("backup restore {} --no-passphrase --json", stolen.display());
    thief.run_with_stdin(&restore, &ana.phrase).expect_success();
    let mut thief = thief.only_dialling().started();
    let doubt = |shop: &Node| shop.run(&format!("peer show {anas_id}"))["doubts"][0]["id"].clone();
    until("the relay has stored the warning to her", 120, || {
        doubt(&street.shop) == "doubt-paused"
    });
    thief.kill();
    street.use_up_the_address();

    // No session can contest him, since she is gone again when the shop opens.
    street.shop.stop();
    let newest_before = street.newest_message();
    ana.start();
    until("the relay has stored her answer", 90, || {
        street.newest_message() > newest_before
    });
    ana.kill();
    street.shop.start();
    until("her answer contests him", 90, || {
        doubt(&street.shop) == "doubt-claim-home-runs"
    });

    assert_eq!(street.shop.run("today")["doubted"][0]["id"], anas_id);
    ana.start();
    let today = ana.run_text("today").stdout_text();
    assert!(today.contains("Someone has a copy of your data"), "{today}");
}
