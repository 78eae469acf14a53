//! Vectors for the three ways to an agreement, for the answer to the terms of an ask, for terms that
//! a card accepts, and for the signatures of a loan.

use allod_crypto::{Role, SigningIdentity};
use allod_protocol::{
    model::codec::Coded,
    sharing::terms::{
        DomainSignature, Negotiation, Parties, Party, SIGNED_AS, SignedStep, TermsText,
        Verb::{self, Accept, AcceptByCard, Counter, Decline, Proffer},
        card_statement,
        clauses::PredefinedClause,
        clauses_hash, receipt, text_hash,
    },
    step::command::{Mode, Recipient},
    wire::{body::Granted, card::CardTerms, extras::Clause},
};
use serde_json::{Value, json};

use crate::{
    bodies::{at, granted},
    bytes16, bytes32, check, hex,
    home::T0,
};

pub fn identity(name: &str) -> SigningIdentity {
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

pub fn text(word: &str) -> TermsText {
    TermsText {
        salt: bytes16(word),
        clauses: [word, "no-ads"]
            .map(|word| PredefinedClause::by_keyword(word).unwrap().to_clause())
            .into(),
    }
}

pub fn negotiation(verbs: &[Verb], for_ask: bool) -> Negotiation {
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

/// The acceptance of these clauses in a card that is issued at the time `issued`.
pub fn card_terms(clauses: &[Clause], issued: u64) -> CardTerms {
    let company = identity("company key");
    let clauses = clauses_hash(clauses);
    let statement = card_statement(company.public().as_bytes(), &clauses, at(issued));
    let vouched = [&statement[..], b"shop.example"].concat();
    CardTerms {
        clauses,
        signature: company.sign("allod/terms-card/1", &statement).into(),
        domain_signature: identity("domain key")
            .sign("allod/terms-card-domain/1", &vouched)
            .into(),
    }
}

/// The steps `before`, and then the acceptance of these clauses by a card of the time `issued`.
fn accepted_by_card(before: &[Verb], clauses: &[Clause], issued: u64) -> Negotiation {
    let terms = card_terms(clauses, issued);
    let mut body = negotiation(before, false);
    body.steps.push(SignedStep {
        verb: AcceptByCard(identity("company key").public().to_bytes()),
        at: at(issued),
        signature: terms.signature,
        domain: Some(DomainSignature {
            domain: "shop.example".into(),
            key: identity("domain key").public().to_bytes(),
            signature: terms.domain_signature,
        }),
    });
    body
}

/// Negotiations that end in an acceptance by a card, most of them invalid.
fn cases_by_card() -> Vec<Value> {
    const TWO_WEEKS_MS: u64 = 14 * 86_400_000;
    let clauses = text("no-sharing").clauses;
    let reordered = [1, 0, 1].map(|index| clauses[index].clone());
    let proposed = |clauses: &[Clause], issued| accepted_by_card(&[Proffer], clauses, issued);
    let changed = |change: fn(&mut SignedStep)| {
        let mut body = proposed(&clauses, T0);
        change(&mut body.steps[1]);
        body
    };

    let taken = [
        ("accepted by a card", proposed(&clauses, T0)),
        ("in another order, and one twice", proposed(&reordered, T0)),
        (
            "by a card of two weeks",
            proposed(&clauses, T0 - TWO_WEEKS_MS),
        ),
    ];
    let dropped = [
        (
            "by an older card",
            proposed(&clauses, T0 - TWO_WEEKS_MS - 1),
        ),
        ("of other clauses", proposed(&clauses[..1], T0)),
        (
            "after a counter-offer",
            accepted_by_card(&[Proffer, Counter, Decline], &clauses, T0),
        ),
        ("with another date", changed(|step| step.at = at(T0 - 1))),
        (
            "in the name of another key",
            changed(|step| step.verb = AcceptByCard(parties().company.key)),
        ),
        (
            "in the name of another domain",
            changed(|step| step.domain.as_mut().unwrap().domain = "other.example".into()),
        ),
    ];

    let taken = taken.map(|(name, body)| {
        assert!(body.is_valid(&parties()), "{name}");
        json!({ "name": name, "bytes": hex(&body.encode()), "outcome": "taken",
            "agreement": hex(&body.agreement(&parties()).unwrap()) })
    });
    let dropped = dropped.map(|(name, body)| {
        assert!(!body.is_valid(&parties()), "{name}");
        json!({ "name": name, "bytes": hex(&body.encode()), "outcome": "dropped" })
    });
    [&taken[..], &dropped].concat()
}

/// A loan under the first agreement, with the lines that both sides sign for it. Each recipient is
/// given as its name, its site and the indexes of its selectors.
fn signed_loan(name: &str, named: &[(&str, &str, &[usize])]) -> Value {
    let terms = negotiation(&[Proffer, Accept], false);
    let selectors = ["contact/me/name", "contact/me/city", "order/*/item"];
    let grant = Granted {
        agreement: terms.agreement(&parties()).unwrap(),
        ..granted(&selectors, Mode::Follow, Some(604_800_000))
    };

    let mut recipients = Vec::new();
    let mut shown = Vec::new();
    for &(name, site, indexes) in named {
        let received = indexes.iter().map(|&index| grant.selectors[index].clone());
        recipients.push(Recipient {
            name: name.to_owned(),
            site: site.to_owned(),
            selectors: received.collect(),
            passed: Vec::new(),
            passed_at: None,
        });
        shown.push(json!({ "name": name, "site": site, "selectors": indexes }));
    }

    let lines = receipt::statement(&grant, &recipients);
    let sign = |signer| hex(&identity(signer).sign(receipt::SIGNED_AS, lines.as_bytes()));
    json!({ "name": name, "granted": hex(&grant.encode()), "recipients": shown, "lines": lines,
        "signatures": [sign("person"), sign("company")] })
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

    let recipients: [(&str, &str, &[usize]); 2] = [
        ("Fast Parcels", "parcels.example", &[0, 1]),
        ("Workshop", "workshop.example", &[2]),
    ];
    let loans = [
        signed_loan("without recipients", &[]),
        signed_loan("with two recipients", &recipients),
    ];

    check(
        "terms.json",
        "Terms between a person who scanned and a company that invited: bodies, signed statements and hashes. \
         `keys` and the `signatures` of a loan are the person's, then the company's.",
        json!({ "tag": hex(&parties.tag), "keys": [hex(&parties.person.key), hex(&parties.company.key)],
            "vectors": vectors, "loans": loans, "with_card": cases_by_card() }),
    );
}
