//! Vectors for announcements on the local network.

use std::net::IpAddr;

use allod_crypto::{
    Aad, Domain, Padding, Role, SecretKey, SigningIdentity, open, pairing::fingerprint, seal,
    sha256,
};
use allod_protocol::{
    model::{local_network::LocalListener, time::Timestamp},
    wire::announcement::{Announcement, AnnouncementKey, Audience},
};
use serde_json::{Value, json};

use crate::{Stuck, bytes16, bytes32, check, hex, key};

const AT_MS: u64 = 1_795_507_200_000;
const HOST: [u8; 4] = [192, 168, 1, 9];
const RANDOM_BYTE: u8 = 7;

/// Whose entry a reader looks for.
#[derive(Clone, Copy)]
enum Sought {
    Company,
    Person(Role),
}

#[test]
fn announcements() {
    let company = || Audience::Customers(signer("company key"));
    let inviter = Audience::Person(key_of(Sought::Person(Role::Inviter)));
    let of_company = announce(HOST.into(), company());
    let of_inviter = announce("fd00::9".parse().unwrap(), inviter);
    let of_another = announce(HOST.into(), Audience::Customers(signer("another key")));
    let elsewhere = Announcement {
        host: [192, 168, 1, 66].into(),
        ..of_company.clone()
    };
    let other_port = resealed(&of_company, "company key", |plaintext| plaintext[8] ^= 1);
    let longer = resealed(&of_company, "company key", |plaintext| plaintext.push(0));
    let unsigned = resealed(&of_company, "company key", |text| text[28..].fill(0));
    let other_signer = resealed(&of_another, "another key", |_| {});

    let of_person = |name, role| case(name, &of_inviter, Sought::Person(role), AT_MS);
    let at = |name, now| case(name, &of_company, Sought::Company, now);
    let broken = |name, announcement| case(name, announcement, Sought::Company, AT_MS);
    let taken = [
        at("a company", AT_MS),
        of_person("a person", Role::Inviter),
        at("ten minutes old", AT_MS + 600_000),
        at("ten minutes ahead", AT_MS - 600_000),
    ];
    let dropped = [
        at("too old", AT_MS + 600_001),
        at("too far ahead", AT_MS - 600_001),
        of_person("her own, sent back to her", Role::Scanner),
        broken("another company", &of_another),
        broken("repeated for another host", &elsewhere),
        broken("another port, by somebody with the code", &other_port),
        broken("a byte too many", &longer),
        broken("no signature", &unsigned),
        broken("signed by another key", &other_signer),
    ];
    assert!(taken.iter().all(|case| case["outcome"] == "taken"));
    assert!(dropped.iter().all(|case| case["outcome"] == "dropped"));

    check(
        "announcements.json",
        "Announcements on the local network (section 7.7). The first two cases are made at `at`, \
         for one audience, and every random byte is `random_byte`.",
        json!({
            "company_seed": hex(&bytes32("company key")),
            "restore_psk": hex(&bytes32("restore psk")),
            "listener": { "tcp_port": 4001, "quic_port": 4002, "key_hash": hex(&bytes16("listener")) },
            "at": AT_MS,
            "random_byte": RANDOM_BYTE,
            "cases": ([&taken[..], &dropped[..]].concat()),
        }),
    );
}

fn case(name: &str, announcement: &Announcement, sought: Sought, now_ms: u64) -> Value {
    let outcome = match announcement.open(&key_of(sought), Timestamp::from_millis(now_ms)) {
        Some(found) => {
            assert_eq!(found, listener(announcement.host));
            "taken"
        }
        None => "dropped",
    };
    let sought = match sought {
        Sought::Company => "company",
        Sought::Person(Role::Inviter) => "inviter",
        Sought::Person(Role::Scanner) => "scanner",
    };

    let entries: Vec<_> = announcement.entries.iter().map(|one| hex(one)).collect();
    json!({
        "name": name,
        "host": announcement.host.to_string(),
        "entries": entries,
        "sought": sought,
        "now": now_ms,
        "outcome": outcome,
    })
}

fn listener(host: IpAddr) -> LocalListener {
    LocalListener {
        host,
        tcp_port: 4001,
        quic_port: 4002,
        key_hash: bytes16("listener"),
    }
}

fn announce(host: IpAddr, audience: Audience) -> Announcement {
    let at = Timestamp::from_millis(AT_MS);
    Announcement::new(&listener(host), &[audience], at, &mut Stuck(RANDOM_BYTE))
}

fn signer(name: &str) -> SigningIdentity {
    SigningIdentity::from_bytes(&bytes32(name))
}

fn company_of(name: &str) -> [u8; 16] {
    fingerprint(&signer(name).public().to_bytes())
}

fn key_of(sought: Sought) -> AnnouncementKey {
    match sought {
        Sought::Company => AnnouncementKey::of_company(company_of("company key")),
        Sought::Person(writer) => AnnouncementKey::of_person(&key("restore psk"), writer),
    }
}

/// What anybody with both codes can do: he opens the entry of the key named `writer`, changes it,
/// and seals it as an entry of the company.
fn resealed(announcement: &Announcement, writer: &str, change: fn(&mut Vec<u8>)) -> Announcement {
    let [from, to] = [writer, "company key"].map(|name| {
        SecretKey::from_bytes(sha256(&[
            b"allod/announcement/company/1",
            &company_of(name),
        ]))
    });
    let aad = Aad::new(b"announcement").bytes(&HOST).finish();
    let domain = Domain::PairingMessage;
    let mut entries = announcement.entries.iter();
    let opened = entries.find_map(|entry| open(&from, domain, &aad, entry, Padding::None).ok());

    let mut plaintext = opened.unwrap()[..].to_vec();
    change(&mut plaintext);
    let mut rng = Stuck(RANDOM_BYTE);
    Announcement {
        host: announcement.host,
        entries: vec![seal(&to, domain, &aad, &plaintext, Padding::None, &mut rng)],
    }
}
