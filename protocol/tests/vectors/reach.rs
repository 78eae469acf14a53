//! Vectors for the mailboxes in invitations, codes and relationships, and for relayed messages.

use allod_crypto::{
    Invitation, Role, SigningIdentity,
    pairing::{CounterCode, RelayMailbox, Ways},
};
use allod_protocol::{
    model::{
        address::parse_multiaddr,
        id::{GrantId, LogId, RouteId},
        limits::RELAYED_SMALL_BYTES,
        pass::{Pass, PassId},
        relay::{MailboxSecret, RelayUrl},
    },
    peer::platform::Platform,
    peer::{mailboxes, pairing::invitation::parse_scanned, passes},
    wire::{
        body::Revoked,
        header::Acknowledged,
        post::Post,
        recall::{Recall, RecallBinding, RecallOutcome, RecallReceipt, RecalledGrant},
        relayed::{RelayedBinding, RelayedMessage},
        session::SyncMessage,
        sweep::Sweep,
    },
};
use serde_json::{Value, json};

use crate::{TestRng, bodies::at, bytes16, bytes32, cards::code_identity, check, hex, key, shown};

/// Invitations and a code, each with the mailboxes that it names and those that a scanner uses.
fn texts() -> Vec<Value> {
    let address = parse_multiaddr("/ip4/192.168.1.2/tcp/4001").unwrap();
    let many = [
        "https://a.example",
        "https://a.example",
        "ftp://b.example",
        "https://c",
        "https://d",
        "https://e",
    ];

    let cases: [(&str, bool, &[&str]); 4] = [
        (
            "an address and a mailbox",
            true,
            &["https://market.example"],
        ),
        (
            "mailboxes alone",
            false,
            &["https://market.example", "https://other.example:8443"],
        ),
        (
            "a relay twice, no relay's address, and a fourth relay",
            false,
            &many,
        ),
        ("a code", true, &["https://market.example"]),
    ];

    let case = |(name, has_address, relays): (&str, bool, &[&str])| {
        let named = |relay: &&str| RelayMailbox {
            relay: (*relay).to_owned(),
            name: bytes16(relay),
        };
        let mailboxes = relays.iter().map(named).collect();
        let ways = Ways {
            addresses: Vec::from_iter(has_address.then(|| address.clone())),
            mailboxes,
            has_card: false,
        };

        let text = if name == "a code" {
            CounterCode::new(code_identity(None), ways)
                .unwrap()
                .to_text()
        } else {
            let made = Invitation::new(
                bytes32("bundle hash"),
                ways,
                1_795_000_000,
                &mut TestRng::named("secret"),
            );
            made.unwrap().to_text().to_string()
        };
        let used = shown(
            &parse_scanned(&text)
                .unwrap()
                .mailboxes_for(Platform::Computer),
        );
        json!({ "name": name, "has_address": has_address, "relays": relays, "text": text, "used": used })
    };
    cases.into_iter().map(case).collect()
}

/// The inviter's two passes, and those that a relay passes over.
fn pass_vectors(relay: &RelayUrl) -> Value {
    let live = SigningIdentity::from_bytes(&bytes32("live"));
    let backup = passes::derive_backup_key(&key("restore psk"), Role::Inviter);
    let text = |pass: &Pass| format!("{}.{}", hex(&pass.key), hex(&pass.signature));
    let valid = [&live, &backup].map(|signer| {
        let pass = Pass::new(signer, relay);
        let id = PassId::new(&signer.public(), relay);
        assert_eq!(pass.verify(relay), Some(id));
        json!({ "pass": text(&pass), "id": hex(&id.0) })
    });

    let elsewhere = RelayUrl::parse("other.example").unwrap();
    let forged = Pass {
        key: live.public().to_bytes(),
        ..Pass::new(&backup, relay)
    };
    let refused = [
        ("signed for another relay", Pass::new(&live, &elsewhere)),
        ("signed by another key", forged),
    ];
    let refused = refused.map(|(name, pass)| {
        assert_eq!(pass.verify(relay), None, "{name}");
        json!({ "name": name, "pass": text(&pass), "outcome": "dropped" })
    });
    json!({
        "relay": relay, "live_key_seed": hex(&bytes32("live")),
        "restore_psk": hex(&bytes32("restore psk")), "live": valid[0], "backup": valid[1],
        "refused": refused,
    })
}

/// A recall with its receipt, and those that their readers drop.
fn recalls() -> Value {
    let [lender, other, live] = ["signing", "other signing", "live"]
        .map(|name| SigningIdentity::from_bytes(&bytes32(name)));
    let binding = &RecallBinding {
        tag: bytes32("tag"),
        lender: Role::Inviter,
        restore_psk: key("restore psk"),
    };
    let route = RouteId::from_bytes(bytes16("route"));
    let sweep = Some(Sweep {
        id: bytes16("sweep"),
        at: at(1_795_000_000_000),
    });
    let loan = |name: &str, selectors: &[u16]| RecalledGrant {
        at: at(1_795_000_000_000),
        revoked: Revoked {
            grant: GrantId::from_bytes(bytes16(name)),
            selectors: selectors.to_vec(),
        },
    };
    let signed = |loans, by: &SigningIdentity| {
        Recall::new(loans, sweep, binding, |bytes| {
            by.sign(Recall::SIGNATURE_DOMAIN, bytes)
        })
    };
    let seal = |recall: &Recall| recall.seal(route, binding, &mut TestRng::named("recall"));
    let open = |bytes: &[u8]| Recall::open(bytes, binding, &lender.public());

    let recall = signed(vec![loan("one", &[0, 2]), loan("two", &[1])], &lender);
    assert_eq!(open(&seal(&recall)).as_ref(), Some(&recall));
    let longest = seal(&signed(
        (0..3_000)
            .map(|number| loan(&number.to_string(), &[0]))
            .collect(),
        &lender,
    ));
    assert!(longest.len() + 64 <= RELAYED_SMALL_BYTES && open(&longest).unwrap().loans.len() > 500);
    let refused = [
        (
            "signed by somebody else",
            signed(recall.loans.clone(), &other),
        ),
        (
            "without a selector",
            signed(vec![loan("one", &[])], &lender),
        ),
        (
            "with one grant twice",
            signed(vec![loan("one", &[0]), loan("one", &[1])], &lender),
        ),
        (
            "with its sweep taken out",
            Recall {
                sweep: None,
                ..recall.clone()
            },
        ),
    ];
    let refused = refused.map(|(name, recall)| {
        assert_eq!(open(&seal(&recall)), None, "{name}");
        json!({ "name": name, "bytes": hex(&seal(&recall)), "outcome": "dropped" })
    });

    let outcomes = vec![RecallOutcome::Purged, RecallOutcome::Ended];
    let seal_receipt =
        |receipt: &RecallReceipt| receipt.seal(binding, &mut TestRng::named("receipt"));
    let open_receipt = |receipt: &RecallReceipt| {
        RecallReceipt::open(&seal_receipt(receipt), &recall, binding, &live.public())
    };
    let receipt = RecallReceipt::new(outcomes.clone(), &recall, binding, &live);
    assert_eq!(open_receipt(&receipt).as_ref(), Some(&receipt));
    let another = signed(vec![loan("three", &[0]), loan("four", &[0])], &lender);
    let refused_receipts = [
        (
            "signed with another key",
            RecallReceipt::new(outcomes.clone(), &recall, binding, &other),
        ),
        (
            "of another recall",
            RecallReceipt::new(outcomes, &another, binding, &live),
        ),
        (
            "with one outcome too few",
            RecallReceipt::new(vec![RecallOutcome::Purged], &recall, binding, &live),
        ),
    ];
    let refused_receipts = refused_receipts.map(|(name, receipt)| {
        assert_eq!(open_receipt(&receipt), None, "{name}");
        json!({ "name": name, "bytes": hex(&seal_receipt(&receipt)), "outcome": "dropped" })
    });

    let slot = bytes16("recall slot");
    let post = Post::Relayed {
        slot,
        sealed: seal(&recall),
    };
    json!({
        "signing_seed": hex(&bytes32("signing")), "live_key_seed": hex(&bytes32("live")), "tag": hex(&binding.tag),
        "restore_psk": hex(&bytes32("restore psk")), "route": shown(&route),
        "content": shown(&recall), "bytes": hex(&seal(&recall)),
        "slot": hex(&slot), "post": hex(&post.encode()), "refused": refused,
        "receipt": { "content": shown(&receipt), "bytes": hex(&seal_receipt(&receipt)), "refused": refused_receipts },
    })
}

#[test]
fn mailboxes_and_relayed_messages_keep_to_their_vectors() {
    let seed = mailboxes::derive_seed(&bytes32("signing"));
    let relay = RelayUrl::parse("market.example").unwrap();
    let secret = MailboxSecret::derive(&seed, &relay);
    let [writers_log, readers_log] =
        ["writer's log", "reader's log"].map(|name| LogId::from_bytes(bytes16(name)));
    let binding = RelayedBinding {
        tag: bytes32("tag"),
        writer: Role::Inviter,
        writers_log,
        readers_log,
    };
    let have = Acknowledged {
        log: readers_log,
        sequence: 7,
        hash: bytes32("newest"),
    };

    let with = |count| RelayedMessage {
        at: at(1_795_000_000_000),
        sync: SyncMessage {
            have: vec![have; count],
            ..SyncMessage::empty()
        },
    };
    let seal = |kept: &RelayedMessage, forward, binding| {
        kept.seal(
            &key(forward),
            &binding,
            mailboxes::derive_slot(&seed),
            &mut TestRng::named("kept"),
        )
    };
    let post = seal(&with(1), "forward", binding);
    assert_eq!(
        RelayedMessage::open(&post, &key("forward"), &binding),
        Some(with(1))
    );

    let another = LogId::from_bytes(bytes16("another log"));
    let refused = [
        (
            "under another key",
            seal(&with(1), "other forward", binding),
        ),
        (
            "of another relationship",
            seal(
                &with(1),
                "forward",
                RelayedBinding {
                    tag: bytes32("other tag"),
                    ..binding
                },
            ),
        ),
        (
            "in the other direction",
            seal(
                &with(1),
                "forward",
                RelayedBinding {
                    writer: Role::Scanner,
                    ..binding
                },
            ),
        ),
        (
            "from another log",
            seal(
                &with(1),
                "forward",
                RelayedBinding {
                    writers_log: another,
                    ..binding
                },
            ),
        ),
        (
            "for another log",
            seal(
                &with(1),
                "forward",
                RelayedBinding {
                    readers_log: another,
                    ..binding
                },
            ),
        ),
        (
            "with seventeen acknowledgements",
            seal(&with(17), "forward", binding),
        ),
    ];

    let refused = refused.map(|(name, post)| {
        assert_eq!(
            RelayedMessage::open(&post, &key("forward"), &binding),
            None,
            "{name}"
        );
        json!({ "name": name, "post": hex(&post), "outcome": "dropped" })
    });
    check(
        "reach.json",
        "A relationship's mailbox, invitations and a code with mailboxes, and a relayed message of the inviter. In the texts, the \
         address is 192.168.1.2, TCP port 4001, and a mailbox's name is the id named like its relay. The seals draw the \
         dice `kept`. The recall and the passes are the inviter's. The recall's seals draw the dice `recall`, and \
         those of its receipt `receipt`. Each list `refused` is read with the keys, tag, logs, route and \
         relay of the section around it.",
        json!({
            "mailbox": {
                "live_seed": hex(&bytes32("signing")), "relay": relay, "secret": hex(secret.expose()),
                "name": hex(&secret.name().0), "slot": hex(&mailboxes::derive_slot(&seed)),
            },
            "backup": {
                "backup_key": hex(&bytes32("backup")), "relay": relay,
                "secret": hex(MailboxSecret::for_backup(&key("backup"), &relay).expose()),
            },
            "texts": texts(),
            "kept": {
                "forward_key": hex(&bytes32("forward")), "tag": hex(&binding.tag), "writers_log": shown(&writers_log),
                "readers_log": shown(&readers_log), "content": shown(&with(1)), "post": hex(&post),
                "refused": refused,
            },
            "recall": recalls(),
            "passes": pass_vectors(&relay),
        }),
    );
}
