//! Renders a receipt as JSON-LD, following ISO/IEC TS 27560 with the DPV 2.3 vocabulary.

use allod_messages::{Facts, Lang, Messages};
use allod_protocol::{
    model::path::Selector,
    sharing::{
        agreement::find_texts,
        grant::hex,
        terms::{
            self, StepSignature, Verb,
            receipt::{self, Receipt},
        },
    },
    step::command::Mode,
    wire::extras,
};
use allod_text::time_text::format_sortable;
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

impl Signature {
    /// Describes a signature that the party `by` made over the bytes `signed`, under the domain
    /// separation label `context`. `message` is exactly what was signed: the label's length as one
    /// byte, the label, and then those bytes.
    fn new(
        by: &'static str,
        about: &str,
        key: &[u8],
        context: &str,
        signed: &[u8],
        signature: &[u8],
    ) -> Self {
        let prefix = format!("{:02x}{}", context.len(), hex(context.as_bytes()));
        Self {
            by,
            about: about.to_owned(),
            key: hex(key),
            message: prefix + &hex(signed),
            signature: hex(signature),
        }
    }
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

fn json_ld_context() -> Value {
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

/// A message in English and in French, as JSON-LD's strings with a language.
fn in_both_languages(id: &str, facts: &Facts) -> [Value; 2] {
    [Lang::English, Lang::French].map(|lang| {
        let text = Messages::of(lang).text(msg!(id, ..facts));
        json!({ "@language": lang.as_str(), "@value": text })
    })
}

/// The two sides, in the order in which they sign.
const SIDES: [&str; 2] = ["person", "company"];

/// Every signature with the exact bytes that it covers, so that any Ed25519 program can check it.
fn signatures(receipt: &Receipt) -> Vec<Signature> {
    let mut signatures = negotiation_signatures(receipt);

    let statement = receipt::statement(&receipt.grant, &receipt.recipients);
    for (side, signature) in receipt.signatures.iter().enumerate() {
        if let Some(signature) = signature {
            signatures.push(Signature::new(
                SIDES[side],
                "loan",
                &receipt.parties.signer(side).key,
                receipt::SIGNED_AS,
                statement.as_bytes(),
                signature,
            ));
        }
    }
    signatures
}

/// Lists the signature of each step of the negotiation, in which the person and the company take
/// turns, and any signature that the company's domain key added to a step. It is empty for a grant
/// whose terms nobody signed.
fn negotiation_signatures(receipt: &Receipt) -> Vec<Signature> {
    let Some(negotiation) = &receipt.negotiation else {
        return Vec::new();
    };
    let parties = &receipt.parties;

    let mut signatures = Vec::new();
    let steps = negotiation
        .steps
        .iter()
        .zip(negotiation.statements(parties));
    for (round, (step, statement)) in steps.enumerate() {
        let about = match step.verb {
            Verb::Proffer => "proffer",
            Verb::Counter => "counter",
            Verb::Accept | Verb::AcceptByCard(_) => "accept",
            Verb::Decline => "decline",
        };
        let describe = |by, one: StepSignature<'_>| {
            Signature::new(
                by,
                about,
                &one.key,
                one.signed_as,
                &one.statement,
                one.signature,
            )
        };

        let (own, by_domain) = step.signatures(parties, round, &statement);
        signatures.push(describe(SIDES[round % 2], own));
        signatures.extend(by_domain.map(|one| describe("domain", one)));
    }
    signatures
}

/// The agreement under which the grant was made, with its clauses.
fn agreement_json(receipt: &Receipt) -> Value {
    let hash = hex(&receipt.grant.agreement);
    let mut agreement = json!({
        "@id": format!("urn:allod:agreement:{hash}"),
        "@type": "dpv:Notice",
        "hash": hash,
        "dct:language": ["en", "fr"],
    });

    if let Some(negotiation) = &receipt.negotiation {
        let text = negotiation.text();
        agreement["salt"] = hex(&text.salt).into();
        agreement["textHash"] = hex(&terms::text_hash(text)).into();
        let clauses: Vec<Clause> = text.clauses.iter().map(signed_clause).collect();
        agreement["clauses"] = json!(clauses);
    } else {
        let [english, french] = find_texts(&receipt.grant.agreement).unwrap_or_default();
        let lines = english.lines().zip(french.lines());
        let clauses: Vec<Clause> = lines
            .map(|(english, french)| built_in_clause(english, french))
            .collect();
        agreement["clauses"] = json!(clauses);
    }
    agreement
}

fn signed_clause(clause: &extras::Clause) -> Clause<'_> {
    let sentences = clause.sentences.iter();
    Clause {
        machine: Some(&clause.machine),
        sentences: sentences
            .map(|(language, text)| Sentence { language, text })
            .collect(),
    }
}

fn built_in_clause<'r>(english: &'r str, french: &'r str) -> Clause<'r> {
    Clause {
        machine: None,
        sentences: vec![
            Sentence {
                language: "en",
                text: english,
            },
            Sentence {
                language: "fr",
                text: french,
            },
        ],
    }
}

/// The receipt as JSON-LD.
pub fn to_json_ld(receipt: &Receipt) -> Value {
    let parties = &receipt.parties;
    let grant_id = receipt.grant.grant.to_full_string();
    let domain = proven_domain(receipt);
    let facts = facts!(domain = domain.unwrap_or_default());
    let notes: Value = note_ids(receipt)
        .into_iter()
        .flat_map(|id| in_both_languages(id, &facts))
        .collect();

    let subject = json!({
        "@id": key_urn(&parties.person.key),
        "@type": "dpv:DataSubject",
        "key": hex(&parties.person.key),
    });
    let mut controller = json!({
        "@id": key_urn(&parties.company.key),
        "@type": "dpv:DataController",
        "dpv:hasName": receipt.holder,
        "key": hex(&parties.company.key),
    });
    if let Some(domain) = domain {
        controller["domain"] = domain.into();
    }

    let agreement = agreement_json(receipt);
    json!({
        "@context": json_ld_context(),
        "@id": format!("urn:allod:receipt:{grant_id}"),
        "@type": ["dpv:ConsentReceipt", "dpv:ConsentRecord"],
        "dct:conformsTo": { "@id": "https://w3id.org/dpv/schema/dpv-27560#receipt" },
        "dct:identifier": grant_id,
        "dct:description": notes,
        "dpv:hasDataSubject": subject,
        "dpv:hasDataController": controller,
        "dpv:hasProcess": [process_json(receipt, &agreement["@id"], &facts)],
        "agreement": agreement,
        "signatures": signatures(receipt),
    })
}

/// The company's domain, if that has signed the agreement too.
fn proven_domain(receipt: &Receipt) -> Option<&str> {
    let signature = receipt.negotiation.as_ref()?.domain()?;
    Some(signature.domain.as_str())
}

/// The ids of the messages that say what this receipt proves, and what it does not.
fn note_ids(receipt: &Receipt) -> Vec<&'static str> {
    let is_signed = receipt.negotiation.is_some();
    let mut ids = Vec::new();
    if !is_signed {
        ids.push("receipt-unsigned");
    }
    if is_signed && receipt.signatures.contains(&None) {
        ids.push("receipt-half-signed");
    }
    if is_signed && !receipt.recipients.is_empty() {
        ids.push("receipt-exception");
    }

    ids.push(match proven_domain(receipt) {
        Some(_) => "receipt-domain",
        None => "receipt-nobody",
    });
    ids.push("receipt-limits");
    if is_signed {
        ids.push("receipt-how");
    }
    ids
}

/// The grant as a `dpv:Process`: what is lent, to whom, why and for how long.
fn process_json(receipt: &Receipt, agreement_id: &Value, facts: &Facts) -> Value {
    let grant = &receipt.grant;
    let person = key_urn(&receipt.parties.person.key);
    let company = key_urn(&receipt.parties.company.key);
    let date_time = |at| json!({ "@type": "xsd:dateTime", "@value": format_sortable(at) });
    let described = |class: &str, id| json!({ "@type": class, "dct:description": in_both_languages(id, facts) });

    let mut recipients = vec![json!({ "@id": company })];
    for recipient in &receipt.recipients {
        recipients.push(json!({
            "@type": "dpv:Recipient",
            "dpv:hasName": recipient.name,
            "domain": recipient.site,
            "dpv:hasPersonalData": personal_data(&recipient.selectors),
        }));
    }
    let retention = if grant.mode == Mode::Give {
        "receipt-kept-for-good"
    } else {
        "receipt-kept"
    };
    let revoke_command = format!("allod take-back {}", grant.grant.to_full_string());

    let mut process = json!({
        "@type": "dpv:Process",
        "dpv:hasPurpose": [{ "@id": format!("dpv:{}", grant.purpose) }],
        "dpv:hasPersonalData": personal_data(&grant.selectors),
        "dpv:hasDataController": { "@id": company },
        "dpv:hasRecipient": recipients,
        "dpv:hasStorageCondition": [
            described("dpv:StorageDuration", retention),
            described("dpv:StorageLocation", "receipt-not-stated"),
        ],
        "dpv:hasJurisdiction": described("dpv:Location", "receipt-not-stated"),
        "dpv:hasNotice": { "@id": agreement_id },
        "dpv:hasConsentControl": [
            { "@type": "dpv:ProvideConsent", "dpv:isExercisedAt": "allod lend" },
            { "@type": "dpv:WithdrawConsent", "dpv:isExercisedAt": revoke_command },
        ],
        "dpv:hasConsentStatus": [{
            "@type": ["dpv:ConsentGiven", "dpv:ExpressedConsent"],
            "dpv:isIndicatedBy": { "@id": person },
            "dpv:isIndicatedAtTime": date_time(grant.not_before),
            "dpv:hasIndicationMethod": "Allod",
        }],
        "mode": grant.mode.as_str(),
        "from": date_time(grant.not_before),
    });
    if let Some(until) = grant.not_after {
        process["until"] = date_time(until);
    }
    process
}

fn personal_data(selectors: &[Selector]) -> Value {
    let to_json = |selector: &Selector| {
        let identifier = selector.to_string();
        json!({ "@type": "dpv:PersonalData", "dct:identifier": identifier })
    };
    selectors.iter().map(to_json).collect()
}

/// Names a party by its public key.
fn key_urn(key: &[u8]) -> String {
    format!("urn:allod:key:{}", hex(key))
}
