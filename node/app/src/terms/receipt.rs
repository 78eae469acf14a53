//! Renders a receipt as JSON-LD, following ISO/IEC TS 27560 with the DPV 2.3 vocabulary.

use allod_formats::time_text::known_time;
use allod_messages::{Facts, Lang, Messages};
use allod_protocol::{
    model::path::Selector,
    sharing::{
        agreement::texts,
        grant::hex,
        terms,
        terms::{DomainSignature, receipt, receipt::Receipt},
    },
    step::command::Mode,
};
use serde::Serialize;
use serde_json::{Value, json};

/// Terms that Allod defines, since DPV has none for signatures and hashes.
const OWN_TERMS: [&str; 15] = [
    "agreement",
    "hash",
    "salt",
    "textHash",
    "machine",
    "sentences",
    "mode",
    "from",
    "until",
    "domain",
    "by",
    "about",
    "key",
    "message",
    "signature",
];

/// A signature and what it covers, in hexadecimal.
#[derive(Serialize)]
struct Signature {
    by: &'static str,
    about: String,
    key: String,
    message: String,
    signature: String,
}

#[derive(Serialize)]
struct Clause<'r> {
    #[serde(skip_serializing_if = "Option::is_none")]
    machine: Option<&'r str>,
    sentences: Vec<Sentence<'r>>,
}

/// A peer chooses the language tags, and one that is malformed would make a strict parser refuse
/// `@language`.
#[derive(Serialize)]
struct Sentence<'r> {
    #[serde(rename = "dct:language")]
    language: &'r str,
    #[serde(rename = "dct:description")]
    text: &'r str,
}

fn context() -> Value {
    let mut context = json!({
        "@version": 1.1,
        "allod": "urn:allod:receipt:1#",
        "dct": "http://purl.org/dc/terms/",
        "dpv": "https://w3id.org/dpv#",
        "xsd": "http://www.w3.org/2001/XMLSchema#",
        "clauses": { "@id": "allod:clauses", "@container": "@list" },
        "signatures": { "@id": "allod:signatures", "@container": "@list" },
    });

    for term in OWN_TERMS {
        context[term] = format!("allod:{term}").into();
    }
    context
}

fn in_both(id: &str, facts: &Facts) -> [Value; 2] {
    [Lang::English, Lang::French]
        .map(|lang| json!({ "@language": lang.as_str(), "@value": Messages::of(lang).text(msg!(id, ..facts)) }))
}

/// Every signature with the exact bytes that it covers, so that any Ed25519 program can check it.
fn signatures(
    Receipt {
        loan,
        recipients,
        parties,
        negotiation,
        signatures,
        ..
    }: &Receipt,
) -> Vec<Signature> {
    let mut all = Vec::new();
    let mut add = |by, about: &str, key: &[u8], domain: &str, bytes: &[u8], signature: &[u8]| {
        let message = format!(
            "{:02x}{}{}",
            domain.len(),
            hex(domain.as_bytes()),
            hex(bytes)
        );
        all.push(Signature {
            by,
            about: about.to_owned(),
            key: hex(key),
            message,
            signature: hex(signature),
        });
    };
    let sides = ["person", "company"];
    let steps = negotiation
        .iter()
        .flat_map(|one| one.steps.iter().zip(one.statements(parties)));

    for (round, (step, statement)) in steps.enumerate() {
        let about = format!("{:?}", step.verb).to_lowercase();
        add(
            sides[round % 2],
            &about,
            &parties.signer(round).key,
            terms::SIGNED_AS,
            &statement,
            &step.signature,
        );

        if let Some(by) = &step.domain {
            let vouched = DomainSignature::statement(&by.domain, parties, &statement);
            add(
                "domain",
                &about,
                &by.key,
                DomainSignature::SIGNED_AS,
                &vouched,
                &by.signature,
            );
        }
    }

    let statement = receipt::statement(loan, recipients);
    for (side, signature) in signatures.iter().enumerate() {
        if let Some(signature) = signature {
            add(
                sides[side],
                "loan",
                &parties.signer(side).key,
                receipt::SIGNED_AS,
                statement.as_bytes(),
                signature,
            );
        }
    }
    all
}

fn agreement(receipt: &Receipt) -> Value {
    let hash = hex(&receipt.loan.agreement);
    let mut agreement = json!({
        "@id": format!("urn:allod:agreement:{hash}"),
        "@type": "dpv:Notice",
        "hash": hash,
        "dct:language": ["en", "fr"],
    });
    let clauses = if let Some(text) = receipt.negotiation.as_ref().map(terms::Negotiation::text) {
        agreement["salt"] = hex(&text.salt).into();
        agreement["textHash"] = hex(&terms::text_hash(text)).into();
        Vec::from_iter(text.clauses.iter().map(|clause| {
            Clause {
                machine: Some(&clause.machine),
                sentences: clause
                    .sentences
                    .iter()
                    .map(|(language, text)| Sentence { language, text })
                    .collect(),
            }
        }))
    } else {
        let [english, french] = texts(&receipt.loan.agreement).unwrap_or_default();
        Vec::from_iter(english.lines().zip(french.lines()).map(|(en, fr)| Clause {
            machine: None,
            sentences: vec![
                Sentence {
                    language: "en",
                    text: en,
                },
                Sentence {
                    language: "fr",
                    text: fr,
                },
            ],
        }))
    };
    agreement["clauses"] = json!(clauses);
    agreement
}

/// The receipt as JSON-LD.
pub fn linked_data(receipt: &Receipt) -> Value {
    let Receipt {
        loan,
        recipients,
        parties,
        holder,
        negotiation,
        ..
    } = receipt;
    let domain = negotiation.as_ref().and_then(|one| one.domain());
    let facts = facts!(domain = domain.map_or("", |by| &by.domain));
    let [person, company] =
        [parties.person, parties.company].map(|party| format!("urn:allod:key:{}", hex(&party.key)));
    let moment = |at| json!({ "@type": "xsd:dateTime", "@value": known_time(at) });
    let described =
        |class: &str, id| json!({ "@type": class, "dct:description": in_both(id, &facts) });

    let notes = [
        (negotiation.is_none(), "receipt-unsigned"),
        (
            negotiation.is_some() && receipt.signatures.contains(&None),
            "receipt-half-signed",
        ),
        (
            negotiation.is_some() && !recipients.is_empty(),
            "receipt-exception",
        ),
        (domain.is_some(), "receipt-domain"),
        (domain.is_none(), "receipt-nobody"),
        (true, "receipt-limits"),
        (negotiation.is_some(), "receipt-how"),
    ];

    let notes = notes
        .into_iter()
        .filter(|note| note.0)
        .flat_map(|(_, id)| in_both(id, &facts));
    let data = |selectors: &[Selector]| -> Value {
        selectors
            .iter()
            .map(|one| json!({ "@type": "dpv:PersonalData", "dct:identifier": one.to_string() }))
            .collect()
    };
    let others = recipients.iter().map(|one| {
        let gets = data(&one.selectors);
        json!({ "@type": "dpv:Recipient", "dpv:hasName": one.name, "domain": one.site, "dpv:hasPersonalData": gets })
    });
    let everybody: Value = std::iter::once(json!({ "@id": company }))
        .chain(others)
        .collect();
    let agreement = agreement(receipt);
    let kept = if loan.mode == Mode::Give {
        "receipt-kept-for-good"
    } else {
        "receipt-kept"
    };

    let mut process = json!({
        "@type": "dpv:Process",
        "dpv:hasPurpose": [{ "@id": format!("dpv:{}", loan.purpose) }],
        "dpv:hasPersonalData": data(&loan.selectors),
        "dpv:hasDataController": { "@id": company },
        "dpv:hasRecipient": everybody,
        "dpv:hasStorageCondition": [
            described("dpv:StorageDuration", kept),
            described("dpv:StorageLocation", "receipt-not-stated"),
        ],
        "dpv:hasJurisdiction": described("dpv:Location", "receipt-not-stated"),
        "dpv:hasNotice": { "@id": agreement["@id"] },
        "dpv:hasConsentControl": [
            { "@type": "dpv:ProvideConsent", "dpv:isExercisedAt": "allod grant" },
            { "@type": "dpv:WithdrawConsent", "dpv:isExercisedAt": format!("allod revoke {}", loan.grant.long()) },
        ],
        "dpv:hasConsentStatus": [{
            "@type": ["dpv:ConsentGiven", "dpv:ExpressedConsent"],
            "dpv:isIndicatedBy": { "@id": person },
            "dpv:isIndicatedAtTime": moment(loan.not_before),
            "dpv:hasIndicationMethod": "Allod",
        }],
        "mode": loan.mode.as_str(),
        "from": moment(loan.not_before),
    });

    if let Some(until) = loan.not_after {
        process["until"] = moment(until);
    }

    let mut controller = json!({
        "@id": company, "@type": "dpv:DataController", "dpv:hasName": holder, "key": hex(&parties.company.key),
    });
    if let Some(by) = domain {
        controller["domain"] = by.domain.as_str().into();
    }

    json!({
        "@context": context(),
        "@id": format!("urn:allod:receipt:{}", loan.grant.long()),
        "@type": ["dpv:ConsentReceipt", "dpv:ConsentRecord"],
        "dct:conformsTo": { "@id": "https://w3id.org/dpv/schema/dpv-27560#receipt" },
        "dct:identifier": loan.grant.long(),
        "dct:description": notes.collect::<Value>(),
        "dpv:hasDataSubject": { "@id": person, "@type": "dpv:DataSubject", "key": hex(&parties.person.key) },
        "dpv:hasDataController": controller,
        "dpv:hasProcess": [process],
        "agreement": agreement,
        "signatures": signatures(receipt),
    })
}
