//! Vectors for previews: the look at a code and at an invitation, the answers that a scanner
//! refuses, and the number and the words of a receipt.

use allod_crypto::{Role, Sas, SigningIdentity, XWingSecret, sha256};
use allod_protocol::{
    model::codec::Coded,
    peer::petname::short_number,
    step::command::Mode,
    wire::{
        body::Asked,
        counter::FetchRequest,
        extras::{AcceptedTerms, CompanyProof, DomainProof, NamedRecipient, NamedRecipients},
        pair::{PairAnswer, PairRequest},
        preview::{CheckedIn, LookRequest, PreviewBody, ShownAsk, SignedPreview},
    },
};
use serde_json::json;

use crate::{
    TestRng,
    bodies::{at, purpose, selector},
    bytes16, bytes32, check, hex, shown,
};

fn key(name: &str) -> SigningIdentity {
    SigningIdentity::from_bytes(&bytes32(name))
}

fn body(nonce: [u8; 32]) -> PreviewBody {
    let asked = Asked {
        ask: bytes16("ask").into(),
        required: vec![selector("contact/me/city")],
        optional: vec![selector("contact/me/phone")],
        purpose: purpose("DeliveryOfGoods"),
        reason: String::new(),
        benefit: String::new(),
        until: Some(at(1_797_000_000_000)),
        mode: Mode::Follow,
    };
    let carrier = NamedRecipient {
        name: "Carrier".to_owned(),
        site: "carrier.example".to_owned(),
        selectors: vec![0],
    };
    PreviewBody {
        scanned: bytes16("scanned"),
        nonce,
        at: at(1_795_000_000_000),
        name: "Shop".to_owned(),
        invitation: None,
        account: None,
        accepted_terms: AcceptedTerms(vec!["SD-BASE-DP".to_owned()]),
        ask: ShownAsk::Here {
            asked: Box::new(asked),
            terms: None,
            recipients: Some(NamedRecipients(vec![carrier])),
        },
    }
}

pub fn company_proof(name: &str, tag: &[u8; 32]) -> CompanyProof {
    let statement = CompanyProof::statement(tag, Role::Inviter);
    let signature = key(name).sign(CompanyProof::SIGNATURE_DOMAIN, &statement);
    CompanyProof {
        key: key(name).public().to_bytes(),
        signature: signature.to_vec(),
    }
}

fn signed(body: PreviewBody) -> SignedPreview {
    let tag = body.tag();
    let mut domain = DomainProof {
        domain: "shop.example".to_owned(),
        key: key("domain key").public().to_bytes(),
        until: at(1_900_000_000_000),
        signature: Vec::new(),
    };
    let statement = domain.statement(&tag, Role::Inviter);
    domain.signature = key("domain key")
        .sign(DomainProof::SIGNATURE_DOMAIN, &statement)
        .to_vec();
    SignedPreview {
        keys: ["company key", "former key"]
            .map(|name| company_proof(name, &tag))
            .to_vec(),
        domain: Some(domain),
        body,
    }
}

pub fn checked_in() -> CheckedIn {
    let preview = body(bytes32("nonce"));
    CheckedIn {
        proof: company_proof("company key", &preview.tag()),
        preview,
        open: vec![1],
    }
}

#[test]
fn a_preview_keeps_to_its_vector() {
    let secret = || XWingSecret::from_bytes(&bytes32("receiver"));
    let receiver = secret().public();
    let look = LookRequest {
        name: bytes16("scanned"),
        hash: bytes32("scanned hash"),
        receiver: &receiver,
    };
    let code_key = key("code key");
    let of_code = signed(body(sha256(&[&receiver])));
    let changed = |change: fn(&mut PreviewBody)| {
        let mut body = of_code.body.clone();
        change(&mut body);
        signed(body)
    };
    let tampered = |change: fn(&mut SignedPreview)| {
        let mut preview = of_code.clone();
        change(&mut preview);
        preview
    };
    let of_invitation = changed(|body| body.invitation = Some(bytes16("invitation").into()));
    let answer = |look: &LookRequest<'_>, key, preview: &SignedPreview| {
        look.answer(key, preview, &mut TestRng::seeded(7)).unwrap()
    };
    let by_code = |preview: &SignedPreview| answer(&look, Some(&code_key), preview);
    let other_key = key("other key");
    let unseen = LookRequest {
        hash: [0; 32],
        ..look
    };
    let fetch = FetchRequest {
        code: look.name,
        receiver: &receiver,
    };

    const UNPROVED: &str = "code-not-proved";
    let to_code = [
        ("shown", by_code(&of_code), "taken"),
        (
            "withdrawn",
            fetch.answer_withdrawn(&code_key),
            "code-withdrawn",
        ),
        (
            "signed by another code's key",
            answer(&look, Some(&other_key), &of_code),
            UNPROVED,
        ),
        ("unsigned", answer(&look, None, &of_code), UNPROVED),
        (
            "of another code",
            by_code(&changed(|body| body.scanned = [0; 16])),
            UNPROVED,
        ),
        (
            "for another scanner",
            by_code(&changed(|body| body.nonce = [0; 32])),
            UNPROVED,
        ),
        ("of an invitation", by_code(&of_invitation), UNPROVED),
        (
            "changed after it was signed",
            by_code(&tampered(|preview| preview.body.ask = ShownAsk::Nothing)),
            UNPROVED,
        ),
        (
            "without a key",
            by_code(&tampered(|preview| preview.keys.clear())),
            UNPROVED,
        ),
        (
            "with a former key that did not sign",
            by_code(&tampered(|preview| preview.keys[1].signature[0] ^= 1)),
            UNPROVED,
        ),
        (
            "with another's domain",
            by_code(&tampered(|preview| {
                preview.domain.as_mut().unwrap().domain = "other.example".to_owned();
            })),
            UNPROVED,
        ),
    ];
    let to_invitation = [
        ("shown", answer(&look, None, &of_invitation), "taken"),
        ("a person's", PairAnswer::NoPreview, "no-preview"),
        (
            "sealed by somebody who has not seen it",
            answer(&unseen, None, &of_invitation),
            "pairing-failed",
        ),
    ];

    let verified = |key, (name, answer, outcome): (&str, PairAnswer, &str)| {
        let read = look.open_answer(key, secret(), &answer);
        let read = read.map_or_else(|refusal| refusal.id(), |_| "taken");
        assert_eq!(read, outcome, "{name}");
        json!({ "name": name, "frame": hex(&answer.encode()), "outcome": outcome })
    };
    let public = code_key.public();
    let request = PairRequest::Look {
        name: look.name,
        receiver: receiver.to_vec(),
    };
    let tag = bytes32("tag");
    check(
        "preview.json",
        "A look and answers to it, and a receipt's number and words. An answer draws from stream 7: \
         64 bytes for X-Wing, then the seal's.",
        json!({
            "code_seed": hex(&bytes32("code key")),
            "company_seeds": [hex(&bytes32("company key")), hex(&bytes32("former key"))],
            "receiver_seed": hex(&bytes32("receiver")),
            "scanned_hash": hex(&look.hash),
            "look": hex(&request.encode()),
            "preview": shown(&of_code),
            "to_code": to_code.map(|case| verified(Some(&public), case)),
            "to_invitation": to_invitation.map(|case| verified(None, case)),
            "receipt": {
                "tag": hex(&tag),
                "number": short_number(&tag),
                "words": Sas::from_tag(&tag).words(),
            },
        }),
    );
}
