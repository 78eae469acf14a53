//! Vectors for every extra, and for bodies that are readable, unreadable or malformed.

use allod_crypto::{Role, SigningIdentity};
use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::rights::{AnswerKey, Covered, Outcome, SystemKeeps, SystemOutcome, Tally},
    model::{
        id::LogId,
        path::{FieldName, Kind},
        relay::{MailboxAddress, MailboxName, RelayUrl},
    },
    wire::{
        extras::{
            AcceptedTerms, Account, AskTerms, Clause, DomainProof, DownloadedLines, Extra, Extras,
            MailboxList, NamedRecipient, NamedRecipients, PassedTo, ReadReason, RestoreProof,
            Speaks, SpentSweeps, SupportedKind, UseNote, UseNotes,
        },
        sweep::Sweep,
    },
    wire::{
        extras::{
            AddressNumber, Admission, Automatic, CardProof, CompanyProof, CounterList, ForOrder,
            LiveKey, LiveProof, OrderNumber, ProposedLease, RefusalWithdrawn, UndeliveredGrant,
            UndeliveredGrants,
        },
        session::LogOffer,
    },
};
use serde_json::{Value as Json, json};

use crate::{
    bodies::{at, bodies},
    bytes16, bytes32,
    cards::{card_proof, company_proof},
    check, hex,
    home::tag,
    shown,
};

pub fn speaks() -> Speaks {
    Speaks {
        kinds: vec![
            SupportedKind {
                kind: 5,
                version: 2,
                extras: vec![14, 300],
            },
            SupportedKind {
                kind: 15,
                version: 1,
                extras: Vec::new(),
            },
        ],
    }
}

fn outcome(kind: u16, bytes: &[u8]) -> &'static str {
    match Body::decode(kind, bytes) {
        Ok(Body::Unknown { .. }) => "unreadable",
        Ok(_) => "read",
        Err(_) => "malformed",
    }
}

fn on<T: Extra>(name: &str, extra: &T, expected: &str) -> Json {
    let (_, body, _) = bodies()
        .into_iter()
        .find(|(other, ..)| *other == name)
        .unwrap();
    let bytes = Extras::from_option(Some(extra)).append_to(body.encode());
    assert_eq!(
        outcome(body.kind(), &bytes),
        expected,
        "extra {} on {name}",
        T::NUMBER
    );
    json!({ "body": name, "kind": body.kind(), "number": T::NUMBER, "extra": shown(extra), "bytes": hex(&bytes),
        "outcome": expected })
}

#[test]
fn extras_and_unreadable_bodies_keep_to_their_vectors() {
    let signer = SigningIdentity::from_bytes(&bytes32("domain key"));
    let domain = "shop.example".to_owned();
    let key = signer.public().to_bytes();
    let mut proof = DomainProof {
        domain,
        key,
        until: at(1_800_000_000_000),
        signature: Vec::new(),
    };

    proof.signature = signer
        .sign(
            DomainProof::SIGNATURE_DOMAIN,
            &proof.statement(&tag(), Role::Inviter),
        )
        .to_vec();
    let restorer = SigningIdentity::from_bytes(&bytes32("restore key"));
    let log = bytes16("restored log");
    let offer = LogOffer {
        log: LogId::from_bytes(log),
        chain: bytes32("restored chain"),
    };
    let restored = RestoreProof::new(&restorer, &tag(), Role::Inviter, &offer);
    let live = SigningIdentity::from_bytes(&bytes32("live key"));
    let readers_log = bytes16("reader's log");

    let live_proof = LiveProof::new(
        &live,
        &tag(),
        Role::Inviter,
        [offer.log, LogId::from_bytes(readers_log)],
    );
    let sweeps = |count| {
        SpentSweeps(vec![
            Sweep {
                id: bytes16("sweep"),
                at: at(1_795_000_000_000)
            };
            count
        ])
    };

    let undelivered = UndeliveredGrant {
        grant: bytes16("grant").into(),
        is_taken_back: true,
        is_relayed: false,
    };
    let terms = |languages: [&str; 2]| {
        let sentences = vec![
            (languages[0].into(), "Tell me.".into()),
            (languages[1].into(), "Prévenez-moi.".into()),
        ];
        AskTerms {
            salt: bytes16("salt"),
            clauses: vec![Clause {
                machine: "obligation dpv:Notice".into(),
                sentences,
            }],
        }
    };

    let notes = |reason: &str| {
        UseNotes(vec![UseNote {
            reason: reason.into(),
            kept: true,
        }])
    };
    let long = "x".repeat(129);
    let kept = Tally {
        kind: Kind::parse("order").unwrap(),
        lent: false,
        records: 2,
        fields: vec![FieldName::parse("total").unwrap()],
    };

    let outcome_of = |parts| Outcome {
        parts,
        done: Vec::new(),
        kept: vec![kept.clone()],
        until: Some(at(2_000_000_000_000)),
    };
    let covered = |ground: &str| {
        let kind = kept.kind.clone();
        let until = Some(at(2_000_000_000_000));
        let ground = ground.to_owned();
        let keeps = SystemKeeps {
            kind: kind.clone(),
            records: 3,
            until,
            ground,
        };

        let crm = SystemOutcome {
            name: "crm".into(),
            given: Vec::new(),
            erased: vec![(kind, 1)],
            kept: vec![keeps],
        };
        Covered {
            systems: vec![crm],
            given_back: vec![Tally {
                lent: true,
                ..kept.clone()
            }],
        }
    };

    let mailboxes = |relays: &[&str]| {
        let at = |relay: &&str| MailboxAddress {
            relay: RelayUrl::parse(relay).unwrap(),
            name: MailboxName(bytes16(relay)),
        };
        MailboxList(relays.iter().map(at).collect())
    };
    let named = |all: &[(&str, &str, &[u16])]| {
        let one = |(name, site, places): &(&str, &str, &[u16])| NamedRecipient {
            name: (*name).into(),
            site: (*site).into(),
            selectors: places.to_vec(),
        };
        NamedRecipients(all.iter().map(one).collect())
    };

    let admission = |number| Admission {
        number,
        salt: bytes32("salt"),
    };

    let extras = [
        on("RightRequested", &AnswerKey(vec![7; 1_216]), "read"),
        on("RightRequested", &AnswerKey(vec![7; 32]), "malformed"),
        on("RightAnswered", &outcome_of(2), "read"),
        on("RightAnswered", &outcome_of(16_385), "malformed"),
        on("RightAnswered", &covered("Tax law"), "read"),
        on("RightAnswered", &covered(&"x".repeat(257)), "malformed"),
        on("Granted, follow", &AddressNumber(1), "read"),
        on("Granted, follow", &AddressNumber(0), "malformed"),
        on("Granted, follow", &ForOrder, "read"),
        on("Paired", &speaks(), "read"),
        on("Resumed", &speaks(), "read"),
        on(
            "Paired",
            &Speaks {
                kinds: speaks().kinds.into_iter().rev().collect(),
            },
            "malformed",
        ),
        on("Profile", &proof, "read"),
        on(
            "Profile",
            &DomainProof {
                domain: "shop.example/x".into(),
                ..proof.clone()
            },
            "malformed",
        ),
        on("Profile", &AcceptedTerms(vec!["SD-BASE-DP".into()]), "read"),
        on("Profile", &AcceptedTerms(vec!["x".repeat(65)]), "malformed"),
        on("Profile", &Account("a…n@example.org".into()), "read"),
        on("Profile", &Account(long.clone()), "malformed"),
        on("Paired", &mailboxes(&["a.example"]), "read"),
        on(
            "Profile",
            &mailboxes(&["a.example", "b.example:8443"]),
            "read",
        ),
        on(
            "Profile",
            &mailboxes(&["b.example", "a.example"]),
            "malformed",
        ),
        on(
            "Profile",
            &mailboxes(&["a", "b", "c", "d", "e", "f", "g"]),
            "malformed",
        ),
        on("Profile", &mailboxes(&[]), "malformed"),
        on("Asked", &terms(["en", "fr"]), "read"),
        on("Asked", &terms(["fr", "en"]), "malformed"),
        on("Read", &ReadReason("order 7".into()), "read"),
        on("Read", &ReadReason(long.clone()), "malformed"),
        on("Used", &notes("order 7"), "read"),
        on("Used", &notes(&long), "malformed"),
        on("Used", &DownloadedLines(vec![0, 2]), "read"),
        on("Used", &DownloadedLines(vec![2, 2]), "malformed"),
        on(
            "Asked",
            &named(&[
                ("DPD", "dpd.example", &[0, 1]),
                ("Poste", "poste.example", &[0]),
            ]),
            "read",
        ),
        on(
            "Granted, follow",
            &named(&[("DPD", "dpd.example", &[0])]),
            "read",
        ),
        on(
            "Granted, follow",
            &named(&[("DPD", "dpd.example", &[0]), ("DPD", "other.example", &[0])]),
            "malformed",
        ),
        on(
            "Granted, follow",
            &named(&[("DPD\nselector x", "dpd.example", &[0])]),
            "malformed",
        ),
        on(
            "Granted, follow",
            &named(&[("DPD", "dpd.example/x", &[0])]),
            "malformed",
        ),
        on(
            "Granted, follow",
            &named(&[("DPD", "dpd.example", &[1, 1])]),
            "malformed",
        ),
        on("Granted, follow", &named(&[]), "malformed"),
        on("Revoked", &Automatic::RESTORE, "read"),
        on("Closed", &Automatic(200), "read"),
        on("GaveBack", &RefusalWithdrawn, "read"),
        on("Asked", &ProposedLease(90), "read"),
        on("Asked", &ProposedLease(91), "malformed"),
        on("Asked", &ProposedLease(0), "malformed"),
        on("Used", &OrderNumber("WC-1042".into()), "read"),
        on("Used", &OrderNumber("say yes".into()), "malformed"),
        on("Used", &PassedTo("DPD".into()), "read"),
        on("Used", &PassedTo("x".repeat(65)), "malformed"),
        on("Resumed", &restored, "read"),
        on(
            "Resumed",
            &RestoreProof {
                signature: vec![7; 63],
                ..restored.clone()
            },
            "malformed",
        ),
        on("Resumed", &mailboxes(&["a.example"]), "read"),
        on("Paired", &LiveKey(live.public().to_bytes()), "read"),
        on(
            "Profile",
            &CounterList(mailboxes(&["a.example", "b.example"]).0),
            "read",
        ),
        on(
            "Profile",
            &CounterList(mailboxes(&["a", "b", "c", "d"]).0),
            "malformed",
        ),
        on("Resumed", &live_proof, "read"),
        on("Resumed", &LiveProof(vec![7; 63]), "malformed"),
        on("Granted, follow", &sweeps(1), "read"),
        on("Resumed", &sweeps(9), "malformed"),
        on(
            "Device, state",
            &UndeliveredGrants(vec![undelivered]),
            "read",
        ),
        on("Device, state", &UndeliveredGrants(Vec::new()), "malformed"),
        on("Profile", &company_proof("company key", &tag()), "read"),
        on(
            "Paired",
            &CompanyProof {
                key: [7; 32],
                signature: vec![7; 63],
            },
            "malformed",
        ),
        on("Profile", &card_proof("card key", &tag()), "read"),
        on(
            "Paired",
            &CardProof {
                key: [7; 32],
                signature: vec![7; 63],
            },
            "malformed",
        ),
        on("Paired", &admission(1_000), "read"),
        on("Paired", &admission(9_999), "read"),
        on("Paired", &admission(999), "malformed"),
        on("Paired", &admission(10_000), "malformed"),
    ];

    let many = |count: u8| {
        [1, 0]
            .into_iter()
            .chain((0..count).flat_map(|n| [101 + 2 * n, 0]))
            .collect()
    };
    let cases: [(&str, u16, Vec<u8>, &str); 13] = [
        ("an unknown odd extra", 20, vec![1, 0, 99, 2, 7, 7], "read"),
        (
            "an odd extra of another kind",
            20,
            vec![1, 0, 3, 1, 7],
            "read",
        ),
        ("32 extras", 20, many(32), "read"),
        (
            "an unknown even extra",
            20,
            vec![1, 0, 98, 2, 7, 7],
            "unreadable",
        ),
        ("a newer version", 20, vec![2, 0, 7], "unreadable"),
        (
            "an unknown kind of node",
            2,
            vec![1, 0, 0, 77, 0, 0],
            "unreadable",
        ),
        (
            "an unknown code of a notice",
            17,
            vec![1, 0, 77, 7],
            "unreadable",
        ),
        ("an unknown kind of entry", 4_242, vec![7], "unreadable"),
        ("33 extras", 20, many(33), "malformed"),
        (
            "extras out of order",
            20,
            vec![1, 0, 99, 0, 97, 0],
            "malformed",
        ),
        ("an extra twice", 20, vec![1, 0, 99, 0, 99, 0], "malformed"),
        (
            "an even extra cut short",
            20,
            vec![1, 0, 98, 2, 7],
            "malformed",
        ),
        (
            "an over-long number",
            20,
            vec![1, 0, 251, 99, 0, 0],
            "malformed",
        ),
    ];

    let cases = cases.map(|(name, kind, bytes, expected)| {
        assert_eq!(outcome(kind, &bytes), expected, "{name}");
        json!({ "name": name, "kind": kind, "bytes": hex(&bytes), "outcome": expected })
    });
    check(
        "extras.json",
        "Each extra behind the named body of bodies.json, then other bodies. Each case starts from no state: the bytes alone decide. \
         The proofs of a domain, a company key and a card key are signed for the inviter of the relationship \
         with this tag, and the restore's proof for its log `log` \
         with the chain value `chain`. The live proof is by `live_key`, for that log and `readers_log`.",
        json!({ "tag": hex(&tag()), "log": hex(&log), "chain": hex(&offer.chain), "readers_log": hex(&readers_log),
            "live_key": hex(&live.public().to_bytes()), "extras": extras.as_slice(), "cases": cases }),
    );
}
