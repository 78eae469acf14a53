//! Vectors for counter codes: the text, the fetch of an invitation, and the answers that a scanner
//! refuses.

use allod_crypto::{Invitation, SigningIdentity, XWingSecret, pairing::CounterCode};
use allod_protocol::{
    model::{address::parse_multiaddr, codec::Coded},
    wire::{
        counter::{FetchRequest, open_fetch_answer},
        pair::{PairAnswer, PairRequest},
    },
};
use serde_json::json;

use crate::{TestRng, bytes32, check, hex};

#[test]
fn a_counter_code_keeps_to_its_vector() {
    let [key, other_key] =
        ["code key", "other key"].map(|name| SigningIdentity::from_bytes(&bytes32(name)));
    let addresses = [
        "/dns/shop.example/udp/4001/quic-v1",
        "/ip4/192.0.2.7/tcp/4001",
    ];
    let code = CounterCode::new(
        key.public(),
        addresses
            .into_iter()
            .filter_map(parse_multiaddr)
            .collect::<Vec<_>>(),
    )
    .unwrap();
    let secret = |name| XWingSecret::from_bytes(&bytes32(name));
    let receiver = secret("receiver").public();
    let other_receiver = secret("other receiver").public();
    let invitation = Invitation::new(
        bytes32("bundle hash"),
        Vec::new(),
        1_795_000_000,
        &mut TestRng::named("secret"),
    )
    .unwrap();
    let fetch = FetchRequest {
        code: code.name(),
        receiver: &receiver,
    };
    let anothers = FetchRequest {
        code: code.name(),
        receiver: &other_receiver,
    };
    let issue = |fetch: &FetchRequest<'_>, key| {
        fetch
            .issue(key, &invitation, &mut TestRng::seeded(7))
            .unwrap()
    };

    let answers = [
        ("issued", issue(&fetch, &key), "taken"),
        ("withdrawn", fetch.answer_withdrawn(&key), "code-withdrawn"),
        ("no such code", PairAnswer::NoSuchCode, "code-unknown-there"),
        ("busy", PairAnswer::Busy, "code-busy"),
        (
            "issued by another key",
            issue(&fetch, &other_key),
            "code-not-proved",
        ),
        (
            "issued to another receiver",
            issue(&anothers, &key),
            "code-not-proved",
        ),
        (
            "issued for another code",
            issue(
                &FetchRequest {
                    code: [0; 16],
                    receiver: &receiver,
                },
                &key,
            ),
            "code-not-proved",
        ),
        (
            "withdrawn by another key",
            fetch.answer_withdrawn(&other_key),
            "code-not-proved",
        ),
        (
            "withdrawn for another receiver",
            anothers.answer_withdrawn(&key),
            "code-not-proved",
        ),
    ];
    let answers = answers.map(|(name, answer, outcome)| {
        let read = open_fetch_answer(&code, secret("receiver"), &answer)
            .map(|read| assert_eq!(read.hash(), invitation.hash()));
        assert_eq!(
            read.map_or_else(|refusal| refusal.id(), |()| "taken"),
            outcome,
            "{name}"
        );
        json!({ "name": name, "frame": hex(&answer.encode()), "outcome": outcome })
    });
    let name = invitation.name();
    check(
        "counter.json",
        "A counter code, its fetch, and answers to it. The issue draws from stream 7: 64 bytes for \
         X-Wing, then the seal's.",
        json!({
            "seed": hex(&bytes32("code key")), "code": code.to_text(), "code_name": hex(&code.name()),
            "receiver_seed": hex(&bytes32("receiver")),
            "fetch": hex(&PairRequest::Fetch { code: code.name(), receiver: receiver.to_vec() }.encode()),
            "invitation": *invitation.to_text(), "invitation_name": hex(&name),
            "first": hex(&PairRequest::First { name, noise: vec![7; 80] }.encode()),
            "answers": answers,
        }),
    );
}
