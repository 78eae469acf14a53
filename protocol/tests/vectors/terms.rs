//! Vectors for the three ways to an agreement, and for the answer to the terms of an ask.

use allod_crypto::{Role, SigningIdentity};
use allod_protocol::{
    model::codec::Coded,
    sharing::terms::{
        DomainSignature, Negotiation, Parties, Party, SIGNED_AS, TermsText,
        Verb::{self, Accept, Counter, Decline, Proffer},
        clauses::PredefinedClause,
        text_hash,
    },
};
use serde_json::json;

use crate::{bodies::at, bytes16, bytes32, check, hex};

fn identity(name: &str) -> SigningIdentity {
    SigningIdentity::from_bytes(&bytes32(name))
}

fn parties() -> Parties {
    let party = |role, name| Party {
        role,
        key: identity(name).public().to_bytes(),
    };
    Parties {
        tag: bytes32("tag"),
        person: party(Role::Scanner, "person"),
        company: party(Role::Inviter, "company"),
    }
}

pub fn negotiation(verbs: &[Verb], for_ask: bool) -> Negotiation {
    let text = |word| TermsText {
        salt: bytes16(word),
        clauses: [word, "no-ads"]
            .map(|word| PredefinedClause::by_keyword(word).unwrap().to_clause())
            .into(),
    };
    let mut body = Negotiation {
        first: text("no-sharing"),
        counter: verbs.contains(&Counter).then(|| text("helpers-only")),
        ask: for_ask.then(|| bytes16("ask").into()),
        until: for_ask.then(|| at(1_800_000_000_000)),
        steps: Vec::new(),
    };

    for (round, verb) in verbs.iter().enumerate() {
        let signer = identity(["person", "company"][round % 2]);
        let time = at(1_795_000_000_000 + round as u64);
        let statement = body.sign(&parties(), *verb, time, |bytes| {
            signer.sign(SIGNED_AS, bytes)
        });
        let vouched = DomainSignature::statement("shop.example", &parties(), &statement);
        body.steps[round].domain = (round == 3).then(|| DomainSignature {
            domain: "shop.example".into(),
            key: identity("domain").public().to_bytes(),
            signature: identity("domain")
                .sign(DomainSignature::SIGNED_AS, &vouched)
                .into(),
        });
    }
    body
}

#[test]
fn terms_keep_to_their_vectors() {
    let parties = parties();
    let vectors = [
        ("accepted", negotiation(&[Proffer, Accept], false)),
        ("accepted, for an ask and with an end", negotiation(&[Proffer, Accept], true)),
        ("the counter-offer is accepted", negotiation(&[Proffer, Counter, Accept], false)),
        ("the counter-offer is refused", negotiation(&[Proffer, Counter, Decline, Accept], false)),
    ]
    .map(|(name, body)| {
        assert!(body.is_valid(&parties) && !body.is_valid(&Parties { tag: [0; 32], ..parties }), "{name}");
        let statements: Vec<String> = body.statements(&parties).iter().map(|one| hex(one)).collect();
        json!({ "name": name, "bytes": hex(&body.encode()), "text_hash": hex(&text_hash(body.text())),
            "statements": statements, "agreement": hex(&body.agreement(&parties).unwrap()) })
    });

    check(
        "terms.json",
        "Terms between a person who scanned and a company that invited: bodies, signed statements and hashes. \
         `keys` are the person's, then the company's.",
        json!({ "tag": hex(&parties.tag), "keys": [hex(&parties.person.key), hex(&parties.company.key)],
            "vectors": vectors }),
    );
}
