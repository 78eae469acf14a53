//! Vectors for counter codes and cards: their bytes, and what a scanner makes of each filed card.

use allod_crypto::{
    Invitation, InvitationError, Role, Sas, SigningIdentity,
    pairing::{CodeIdentity, CounterCode, PrekeySecrets, RelayMailbox, Ways, fingerprint},
    sha256,
};
use allod_protocol::{
    model::{
        address::parse_multiaddr,
        codec::Coded,
        relay::{MailboxAddress, MailboxName, RelayUrl},
    },
    peer::{
        pairing::{card_check::SiteKey, invitation::parse_scanned},
        petname::short_number,
    },
    step::command::Mode,
    wire::{
        body::Asked,
        card::{
            Card, CardAddress, CardBody, CardContent, CardSecret, Entrance, FiledCard, Filing,
            filing_key,
        },
        extras::{
            AcceptedTerms, CardProof, CompanyProof, DomainProof, NamedRecipient, NamedRecipients,
        },
        pair::{PairAnswer, PairRequest},
        preview::{CheckedIn, PreviewBody, ShownAsk},
    },
};
use serde_json::{Value, json};

use crate::{
    TestRng,
    bodies::{at, purpose, selector},
    bytes16, bytes32, check,
    extras::speaks,
    hex,
    home::T0,
    key, shown,
    terms::{card_terms, identity, text},
};

const DOMAIN: &str = "shop.example";
const RELAY: &str = "https://relay.example";
const TAKEN: &str = "taken";
const UNPROVED: &str = "code-not-proved";
const NOT_OF_SITE: &str = "code-not-of-site";
const NO_PREVIEW: &str = "no-preview";

#[test]
fn codes_and_cards_keep_to_their_vectors() {
    let code = code(Some(DOMAIN));
    let filed = file_for_code(&card_of_code("card key"));
    let address = CardAddress {
        key: public("card key"),
        name: code.name(),
    };
    let tag = bytes32("tag");

    check(
        "cards.json",
        "A counter code, its card, and an invitation that has a card. Keys have the seeds `card key`, \
         `company key`, `former key`, `domain key` and `prekey`. The code's id is `code id`, and it was \
         printed before the company replaced its key. Seals draw the dice `card`. Each of `scans` is a \
         text, what its domain said, and the bytes that were fetched.",
        json!({
            "card": shown(&card_of_code("card key")),
            "code": code.to_text(),
            "code_name": hex(&code.name()),
            "filed": hex(&filed),
            "filing": { "shard": 1, "issued": T0, "until": T0 + 60 * 86_400_000 },
            "frames": {
                "card_request": hex(&PairRequest::Card(address).encode()),
                "card": hex(&PairAnswer::Card(filed.clone()).encode()),
                "no_card": hex(&PairAnswer::NoCard.encode()),
            },
            "invitation": {
                "text": *invitation(true).to_text(),
                "filing_key": hex(filing_key(&invitation(true)).public().as_bytes()),
            },
            "receipt": {
                "tag": hex(&tag),
                "number": short_number(&tag),
                "words": Sas::from_tag(&tag).words(),
            },
            "refused_codes": refused_codes(),
            "scans": ([scans_by_site(), scans_of_false_cards(), scans_of_invitations()].concat()),
        }),
    );
}

/// What the domain's answer decides.
fn scans_by_site() -> Vec<Value> {
    let [printed, bare] = [Some(DOMAIN), None].map(|domain| code(domain).to_text());
    let elsewhere = code(Some("other.example")).to_text();
    let [first, restored] = ["card key", "new card key"].map(card_of_code);
    let [names_first, names_new] =
        ["card key", "new card key"].map(|name| SiteKey::Named(public(name)));
    let without_domain = Card {
        domain: None,
        ..first.clone()
    };
    let of_website = prove(restored.body.clone(), &["other key"]);

    let (down, missing) = (SiteKey::Unknown, SiteKey::Missing);
    let cases = [
        (
            "the site names its key",
            &printed,
            names_first,
            &first,
            TAKEN,
        ),
        ("the site is down", &printed, down, &first, TAKEN),
        (
            "the site names no key",
            &printed,
            missing,
            &first,
            NOT_OF_SITE,
        ),
        (
            "the site names a new key",
            &printed,
            names_new,
            &restored,
            TAKEN,
        ),
        (
            "the old key beside a new one",
            &printed,
            names_new,
            &first,
            UNPROVED,
        ),
        (
            "a new key while the site is down",
            &printed,
            down,
            &restored,
            UNPROVED,
        ),
        (
            "by the thief of the site",
            &printed,
            names_new,
            &of_website,
            UNPROVED,
        ),
        (
            "of another domain than printed",
            &elsewhere,
            down,
            &first,
            NOT_OF_SITE,
        ),
        ("no domain at all", &bare, down, &without_domain, TAKEN),
        (
            "a later domain names its key",
            &bare,
            names_first,
            &first,
            TAKEN,
        ),
        ("a later domain is down", &bare, down, &first, TAKEN),
        (
            "a later domain names no key",
            &bare,
            missing,
            &first,
            NOT_OF_SITE,
        ),
        (
            "a later domain names another key",
            &bare,
            names_new,
            &first,
            NOT_OF_SITE,
        ),
    ];
    let cases = cases.map(|(name, text, site, card, outcome)| {
        scan(name, text, site, &file_for_code(card), outcome)
    });
    cases.to_vec()
}

/// Filings and cards that are not those of the code.
fn scans_of_false_cards() -> Vec<Value> {
    let code = code(Some(DOMAIN));
    let card = card_of_code("card key");
    let by_card_key = |content| file(content, &identity("card key"), code.name());
    let sealed = |card: &Card| seal(card, &CardSecret::of_code(&bytes16("code id")));
    let signed_again = |change: fn(&mut CardBody)| {
        let mut body = card.body.clone();
        change(&mut body);
        body.proof = card_proof("card key", &body.preview.tag());
        file_for_code(&prove(body, &["company key", "former key"]))
    };
    let tampered = |change: fn(&mut Card)| {
        let mut card = card.clone();
        change(&mut card);
        file_for_code(&card)
    };

    let mut forged = FiledCard::decode(&file_for_code(&card)).unwrap();
    forged.signature = FiledCard::sign(forged.filing.clone(), &identity("other key")).signature;
    let mut unsigned_preview = card.body.clone();
    unsigned_preview.preview.ask = ShownAsk::Nothing;
    let unsigned_preview = prove(unsigned_preview, &["former key"]);
    let five_keys = prove(card.body.clone(), &["former key"; 5]);

    let unproved = [
        ("nothing", Vec::new()),
        ("filed with a backup's keys", forged.encode()),
        (
            "withdrawn by another key",
            file(CardContent::Withdrawn, &identity("other key"), code.name()),
        ),
        (
            "filed under another name",
            file(sealed(&card), &identity("card key"), [0; 16]),
        ),
        (
            "sealed for another code",
            by_card_key(seal(&card, &CardSecret::of_code(&[0; 16]))),
        ),
        (
            "with the preview of another card key",
            by_card_key(sealed(&card_of_code("other key"))),
        ),
        (
            "with a preview that its card key did not sign",
            file_for_code(&unsigned_preview),
        ),
        (
            "with the preview of another code",
            signed_again(|body| body.preview.scanned = [0; 16]),
        ),
        (
            "with the preview of an invitation",
            signed_again(|body| body.preview.invitation = Some(bytes16("invitation").into())),
        ),
        (
            "without an entrance",
            signed_again(|body| body.entrance = None),
        ),
        (
            "with one relay twice",
            signed_again(|body| {
                body.entrance.as_mut().unwrap().mailboxes = vec![mailbox("openings"); 2];
            }),
        ),
        (
            "with a prekey that the company did not sign",
            tampered(|card| card.body.entrance.as_mut().unwrap().prekey[0] ^= 1),
        ),
        (
            "without the printed company key",
            tampered(|card| card.keys.truncate(1)),
        ),
        (
            "with a company key that did not sign",
            tampered(|card| card.keys[0].signature[0] ^= 1),
        ),
        ("with five company keys", file_for_code(&five_keys)),
        (
            "with a domain key that did not sign",
            tampered(|card| card.domain.as_mut().unwrap().key = public("other key")),
        ),
        (
            "with eighteen texts of terms",
            tampered(|card| card.terms = vec![card.terms[0].clone(); 18]),
        ),
    ];
    let without_card = [
        ("withdrawn", CardContent::Withdrawn, "code-withdrawn"),
        ("full", CardContent::Full, "code-busy"),
    ];

    let text = code.to_text();
    let site = SiteKey::Named(public("card key"));
    let without_card = without_card
        .map(|(name, content, outcome)| scan(name, &text, site, &by_card_key(content), outcome));
    let unproved = unproved.map(|(name, filed)| scan(name, &text, site, &filed, UNPROVED));
    [&without_card[..], &unproved].concat()
}

fn scans_of_invitations() -> Vec<Value> {
    let [of_company, of_person] = [true, false].map(invitation);
    let filed = |invitation: &Invitation, entrance| {
        let preview = PreviewBody {
            invitation: Some(bytes16("invitation").into()),
            ..preview(invitation.name())
        };
        let body = CardBody {
            proof: card_proof("card key", &preview.tag()),
            preview,
            entrance,
        };
        let secret = CardSecret::of_invitation(invitation);
        let content = seal(&prove(body, &["company key"]), &secret);
        file(content, &filing_key(invitation), invitation.name())
    };
    let signer = filing_key(&of_company);

    let cases = [
        (
            "an invitation",
            &of_company,
            filed(&of_company, None),
            TAKEN,
        ),
        (
            "a spent invitation",
            &of_company,
            file(CardContent::Withdrawn, &signer, of_company.name()),
            NO_PREVIEW,
        ),
        (
            "an invitation with an entrance",
            &of_company,
            filed(&of_company, Some(entrance())),
            NO_PREVIEW,
        ),
        (
            "the card of another invitation",
            &of_company,
            filed(&of_person, None),
            NO_PREVIEW,
        ),
        (
            "a person's invitation",
            &of_person,
            filed(&of_person, None),
            NO_PREVIEW,
        ),
    ];
    let cases = cases.map(|(name, invitation, filed, outcome)| {
        scan(
            name,
            &invitation.to_text(),
            SiteKey::Unknown,
            &filed,
            outcome,
        )
    });
    cases.to_vec()
}

/// Raw codes that don't parse. All but the first have the right checksum.
fn refused_codes() -> Vec<Value> {
    let raw = code(Some(DOMAIN)).as_bytes().to_vec();
    let changed = |change: fn(&mut Vec<u8>)| {
        let mut raw = raw[..raw.len() - 4].to_vec();
        change(&mut raw);
        raw.extend(&sha256(&[&raw])[..4]);
        raw
    };
    let mut misprinted = raw.clone();
    misprinted[50] ^= 1;

    let cases = [
        ("a wrong checksum", misprinted, "Damaged"),
        ("cut short", changed(|raw| raw.truncate(40)), "CutShort"),
        ("another version", changed(|raw| raw[0] = 4), "Damaged"),
        (
            "a weak card key",
            changed(|raw| raw[1..33].fill(0)),
            "Damaged",
        ),
        (
            "a domain with a slash",
            changed(|raw| raw[70] = b'/'),
            "Damaged",
        ),
        ("a byte too many", changed(|raw| raw.push(0)), "Damaged"),
    ];
    let cases = cases.map(|(name, raw, refusal)| {
        let expected = match refusal {
            "CutShort" => InvitationError::Truncated,
            _ => InvitationError::Damaged,
        };
        assert_eq!(CounterCode::from_bytes(&raw), Err(expected), "{name}");
        json!({ "name": name, "raw": hex(&raw), "refusal": refusal })
    });
    cases.to_vec()
}

fn scan(name: &str, text: &str, site: SiteKey, filed: &[u8], outcome: &str) -> Value {
    let opened = parse_scanned(text).unwrap().open_card(filed, site);
    let found = opened.map_or_else(|refusal| refusal.id(), |_| TAKEN);
    assert_eq!(found, outcome, "{name}");
    json!({ "name": name, "text": text, "site": shown(&site), "filed": hex(filed), "outcome": outcome })
}

pub fn code_identity(domain: Option<&str>) -> CodeIdentity {
    CodeIdentity {
        card_key: identity("card key").public(),
        company: fingerprint(&public("former key")),
        id: bytes16("code id"),
        domain: domain.map(str::to_owned),
    }
}

pub fn checked_in() -> CheckedIn {
    let preview = preview(bytes16("scanned"));
    CheckedIn {
        proof: card_proof("card key", &preview.tag()),
        preview,
        ask: bytes16("ask").into(),
        open: vec![1],
        nonce: Some(bytes32("nonce")),
    }
}

pub fn company_proof(name: &str, tag: &[u8; 32]) -> CompanyProof {
    let statement = CompanyProof::statement(tag, Role::Inviter);
    let signature = identity(name).sign(CompanyProof::SIGNATURE_DOMAIN, &statement);
    CompanyProof {
        key: public(name),
        signature: signature.to_vec(),
    }
}

pub fn card_proof(name: &str, tag: &[u8; 32]) -> CardProof {
    let statement = CompanyProof::statement(tag, Role::Inviter);
    let signature = identity(name).sign(CardProof::SIGNATURE_DOMAIN, &statement);
    CardProof {
        key: public(name),
        signature: signature.to_vec(),
    }
}

fn public(name: &str) -> [u8; 32] {
    identity(name).public().to_bytes()
}

fn ways(has_card: bool) -> Ways {
    Ways {
        addresses: Vec::from_iter(parse_multiaddr("/ip4/192.0.2.7/tcp/4001")),
        mailboxes: vec![RelayMailbox {
            relay: RELAY.to_owned(),
            name: bytes16("counter"),
        }],
        has_card,
    }
}

fn code(domain: Option<&str>) -> CounterCode {
    CounterCode::new(code_identity(domain), ways(false)).unwrap()
}

fn invitation(has_card: bool) -> Invitation {
    let rng = &mut TestRng::named("secret");
    Invitation::new(bytes32("bundle hash"), ways(has_card), T0 / 1_000, rng).unwrap()
}

fn mailbox(name: &str) -> MailboxAddress {
    MailboxAddress {
        relay: RelayUrl::parse(RELAY).unwrap(),
        name: MailboxName(bytes16(name)),
    }
}

fn entrance() -> Entrance {
    Entrance {
        prekey: PrekeySecrets::from_seed(&key("prekey")).public().to_bytes(),
        addresses: vec!["/ip4/192.0.2.7/tcp/4001".to_owned()],
        mailboxes: vec![mailbox("openings")],
        counter: vec![mailbox("counter")],
        speaks: speaks(),
    }
}

fn preview(scanned: [u8; 16]) -> PreviewBody {
    let asked = Asked {
        ask: [0; 16].into(),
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
        scanned,
        at: at(T0),
        name: "Shop".to_owned(),
        invitation: None,
        account: None,
        checkout: false,
        accepted_terms: AcceptedTerms(vec!["SD-BASE-DP".to_owned()]),
        ask: ShownAsk::Here {
            asked: Box::new(asked),
            lasts_ms: Some(30 * 86_400_000),
            terms: None,
            recipients: Some(NamedRecipients(vec![carrier])),
        },
    }
}

fn card_of_code(card_key: &str) -> Card {
    let preview = preview(code(None).name());
    let body = CardBody {
        proof: card_proof(card_key, &preview.tag()),
        preview,
        entrance: Some(entrance()),
    };
    prove(body, &["company key", "former key"])
}

/// Adds the proofs by these company keys and by the domain's key, and one text of terms.
fn prove(body: CardBody, company_keys: &[&str]) -> Card {
    let tag = body.tag();
    let mut domain = DomainProof {
        domain: DOMAIN.to_owned(),
        key: public("domain key"),
        until: at(1_900_000_000_000),
        signature: Vec::new(),
    };
    let statement = domain.statement(&tag, Role::Inviter);
    domain.signature = identity("domain key")
        .sign(DomainProof::SIGNATURE_DOMAIN, &statement)
        .to_vec();

    let keys = company_keys.iter().map(|name| company_proof(name, &tag));
    Card {
        keys: keys.collect(),
        domain: Some(domain),
        terms: vec![card_terms(&text("no-sharing").clauses, T0)],
        body,
    }
}

fn seal(card: &Card, secret: &CardSecret) -> CardContent {
    CardContent::Sealed(card.seal(secret, &mut TestRng::named("card")))
}

/// Files a card for the code, under the key that its preview names.
fn file_for_code(card: &Card) -> Vec<u8> {
    let signer = ["card key", "new card key"]
        .into_iter()
        .find(|name| public(name) == card.card_key())
        .unwrap();
    let content = seal(card, &CardSecret::of_code(&bytes16("code id")));
    file(content, &identity(signer), code(None).name())
}

fn file(content: CardContent, signer: &SigningIdentity, name: [u8; 16]) -> Vec<u8> {
    let key = signer.public().to_bytes();
    let filing = Filing {
        address: CardAddress { key, name },
        shard: 1,
        issued: at(T0),
        until: at(T0 + 60 * 86_400_000),
        content,
    };
    FiledCard::sign(filing, signer).encode()
}
