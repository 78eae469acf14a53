//! Vectors for an opening: its header, the keys and ids that come of it, its post, and the six words.

use allod_crypto::{
    AgreementIdentity, Role, VerifyKey,
    pairing::{
        PrekeySecrets,
        opening::{Header, Hello, SideIds},
    },
};
use allod_protocol::{
    model::{codec::Coded, id::LogId, limits::OPENING_MAX_BYTES},
    step::command::NodeKind,
    wire::{
        opening::{Greeting, Opening, commit_to, six_words},
        pair::{PairAnswer, PairRequest},
        relayed::{RelayedBinding, RelayedMessage},
        session::SyncMessage,
    },
};
use serde_json::{Value, json};

use crate::{
    TestRng, bodies::at, bytes16, bytes32, check, hex, home::T0, key, shown, terms::identity,
};

#[test]
fn an_opening_keeps_to_its_vectors() {
    let prekey = secrets("prekey").public();
    let (header, hers) = prekey.begin_opening(&card_key(), &hello(), &mut TestRng::seeded(7));
    let parsed = Header::parse(&header).unwrap();
    let (_, its) = secrets("prekey").open_header(&card_key(), &parsed).unwrap();
    assert_eq!(its.tag, hers.tag);

    let keys = hers.secret.into_key_schedule();
    let binding = RelayedBinding {
        tag: hers.tag,
        writer: Role::Scanner,
        writers_log: LogId::from_bytes(hers.scanner.log_id),
        readers_log: LogId::from_bytes(hers.inviter.log_id),
    };
    let relayed = RelayedMessage {
        at: at(T0),
        sync: SyncMessage::empty(),
    };
    let rng = &mut TestRng::named("kept");
    let opening = Opening {
        header: header.clone(),
        post: relayed.seal(&keys.forward_key, &binding, bytes16("inner slot"), rng),
    };
    let post = opening.to_post(bytes16("slot"));
    assert_eq!(Opening::from_post(&post).as_ref(), Some(&opening));

    let (nonce, salt) = (bytes32("nonce"), bytes32("salt"));
    let words = six_words(&hers.tag, &nonce, &salt);
    check(
        "opening.json",
        "An opening to the card of cards.json. The prekey's seed is `prekey`, and the customer's keys \
         are `her signing` and `her static`. The header draws from stream 7: 64 bytes for X-Wing, then \
         the seal's. The relayed message draws the dice `kept`, and its slot is `inner slot`.",
        json!({
            "card_key": hex(&card_key()),
            "prekey": hex(&prekey.to_bytes()),
            "greeting": shown(&greeting()),
            "header": hex(&header),
            "names": { "prekey": hex(&prekey.name(&card_key())), "opening": hex(&parsed.name()) },
            "tag": hex(&hers.tag),
            "ids": { "inviter": ids(hers.inviter), "scanner": ids(hers.scanner) },
            "keys": {
                "session_psk": hex(keys.session_psk.expose()),
                "restore_psk": hex(keys.restore_psk.expose()),
                "forward_key": hex(keys.forward_key.expose()),
            },
            "post": { "slot": hex(&bytes16("slot")), "relayed": shown(&relayed), "bytes": hex(&post) },
            "frames": {
                "opening": hex(&PairRequest::Opening(post.clone()).encode()),
                "opened": hex(&PairAnswer::Opened.encode()),
                "busy": hex(&PairAnswer::Busy.encode()),
            },
            "six_words": { "nonce": hex(&nonce), "salt": hex(&salt), "words": words.words() },
            "refused_headers": refused_headers(&header),
            "refused_posts": refused_posts(&opening),
        }),
    );
}

/// Headers that the owner of the prekey and the card key does not open.
fn refused_headers(genuine: &[u8]) -> Vec<Value> {
    let prekey = secrets("prekey").public();
    let made = |seed, card_key: [u8; 32], hello: Hello| {
        let rng = &mut TestRng::seeded(7);
        let (mut header, _) = secrets(seed).public().begin_opening(&card_key, &hello, rng);
        // The name is not sealed, so anybody can make it fit.
        header[..16].copy_from_slice(&genuine[..16]);
        header
    };
    let saying = |hello| made("prekey", card_key(), hello);
    let flipped = |index: usize| {
        let mut header = genuine.to_vec();
        header[index] ^= 1;
        header
    };

    let cases = [
        (
            "to our prekey in another company's card",
            made("prekey", bytes32("other card key"), hello()),
        ),
        (
            "to another prekey",
            made("other prekey", card_key(), hello()),
        ),
        ("with a changed ML-KEM ciphertext", flipped(16)),
        ("with a changed X25519 share", flipped(16 + 1_119)),
        ("with a changed seal", flipped(genuine.len() - 1)),
        ("cut short", genuine[..1_000].to_vec()),
        (
            "with a signing key of small order",
            saying(Hello {
                verify_key: VerifyKey::from_bytes([0; 32]),
                ..hello()
            }),
        ),
        (
            "with a static key of small order",
            saying(Hello {
                agreement: [0; 32],
                ..hello()
            }),
        ),
        (
            "with the company's signing key",
            saying(Hello {
                verify_key: prekey.verify_key,
                ..hello()
            }),
        ),
        (
            "with the company's static key",
            saying(Hello {
                agreement: prekey.agreement,
                ..hello()
            }),
        ),
    ];
    let cases = cases.map(|(name, header)| {
        let opens = Header::parse(&header)
            .is_some_and(|header| secrets("prekey").open_header(&card_key(), &header).is_ok());
        assert!(!opens, "{name}");
        json!({ "name": name, "header": hex(&header), "outcome": "dropped" })
    });
    cases.to_vec()
}

/// Posts that hold no opening. `size` counts the zeros that the file leaves out at the end.
fn refused_posts(genuine: &Opening) -> Vec<Value> {
    let post_with = |post| {
        let header = genuine.header.clone();
        Opening { header, post }.to_post(bytes16("slot"))
    };
    let overhead = post_with(vec![0; 1_000]).len() - 1_000;
    let largest = post_with(vec![0; OPENING_MAX_BYTES - overhead]);
    assert!(Opening::from_post(&largest).is_some());

    let cases = [
        (
            "one byte over the limit",
            post_with(vec![0; OPENING_MAX_BYTES - overhead + 1]),
        ),
        ("a byte behind it", [post_with(vec![7]), vec![7]].concat()),
        ("a marker", largest[..19].to_vec()),
        ("a relayed message alone", genuine.post.clone()),
    ];
    let cases = cases.map(|(name, post)| {
        assert_eq!(Opening::from_post(&post), None, "{name}");
        let used = post.iter().rposition(|byte| *byte != 0).unwrap() + 1;
        json!({ "name": name, "bytes": hex(&post[..used]), "size": post.len(), "outcome": "dropped" })
    });
    cases.to_vec()
}

fn secrets(seed: &str) -> PrekeySecrets {
    PrekeySecrets::from_seed(&key(seed))
}

fn card_key() -> [u8; 32] {
    identity("card key").public().to_bytes()
}

fn greeting() -> Greeting {
    Greeting {
        code: bytes16("code id"),
        commitment: commit_to(&bytes32("nonce")),
        kind: NodeKind::Person,
        name: String::new(),
    }
}

fn hello() -> Hello {
    Hello {
        verify_key: identity("her signing").public(),
        agreement: AgreementIdentity::from_bytes(&bytes32("her static")).public(),
        greeting: greeting().encode(),
    }
}

fn ids(ids: SideIds) -> Value {
    json!({ "route": hex(&ids.route_id), "log": hex(&ids.log_id) })
}
