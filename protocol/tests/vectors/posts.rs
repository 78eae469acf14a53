//! Vectors for what is posted at a relay about quote requests and offers. Most of them are broken.

use allod_crypto::{SigningIdentity, XWingSecret};
use allod_protocol::{
    model::{
        codec::DecodeError,
        limits::{OFFER_CONTENT_MAX_BYTES, OFFER_MAX_BYTES},
        relay::{Area, Category, ComputedAnswer, MailboxAddress, MailboxSecret, RelayUrl},
        value::{Decimal, Scalar},
    },
    wire::{
        extras::WithinLimits,
        header::Hash,
        offer::{Criterion, Hours, Offer, Price, Rate},
        post::{
            Choice, Inbox, Need, Post, Quote, QuoteRequest, SellerSignature, SignedOffer,
            Withdrawal,
        },
    },
};
use serde::Serialize;
use serde_json::json;

use crate::{
    TestRng,
    bodies::{at, purpose},
    bytes32, check, hex, key,
};

const DOMAIN: &str = "shop.example";
const RELAY: &str = "https://market.example";

pub fn area(text: &str) -> Area {
    Area::parse(text).unwrap()
}

pub fn offer() -> Offer {
    let night = Hours::Between {
        from_minute: 22 * 60,
        to_minute: 6 * 60,
    };
    let rates = [(night, Rate::EVERY_DAY), (Hours::Meter, 0x60)];
    let min = Some(Decimal::new(2_000, 0));
    let answer = "answer/energy/yearly".to_owned();
    Offer {
        name: "Night".into(),
        category: Category::Energy,
        areas: vec![area("FR")],
        issued: at(1_795_000_000_000),
        until: at(1_797_592_000_000),
        price: Price {
            currency: "EUR".into(),
            once: Decimal::new(0, 0),
            monthly: Decimal::new(155, 1),
            kwh: Some(Decimal::new(27, 2)),
            zone: "Europe/Paris".into(),
            rates: rates
                .map(|(hours, days)| Rate {
                    hours,
                    days,
                    kwh: Decimal::new(12, 2),
                })
                .into(),
        },
        requires: vec![Criterion {
            answer,
            min,
            max: None,
            is: None,
        }],
        facts: vec![
            ("binding_months".into(), Scalar::Integer(12)),
            ("green".into(), Scalar::Boolean(true)),
        ],
        asks: vec!["contact/me/name".parse().unwrap()],
        purpose: purpose("CustomerCare"),
        keeps_s: 31_536_000,
        terms: vec!["SD-BASE-DP".into()],
    }
}

fn receiver(name: &str) -> XWingSecret {
    XWingSecret::from_bytes(&bytes32(name))
}

fn inbox(name: &str, relays: &[&str]) -> Inbox {
    let address = |url: &&str| {
        let relay = RelayUrl::parse(url).unwrap();
        MailboxAddress {
            name: MailboxSecret::derive(&key(name), &relay).name(),
            relay,
        }
    };
    Inbox {
        receiver: receiver(name).public().to_vec(),
        mailboxes: relays.iter().map(address).collect(),
    }
}

fn quote_request() -> QuoteRequest {
    let tells = vec![
        (ComputedAnswer::Over18, Scalar::Boolean(true)),
        (ComputedAnswer::EnergyYearly, Scalar::Integer(3_000)),
    ];
    let need = Need {
        category: Category::Energy,
        area: area("FR-69"),
        last_day: 20_790,
        tells,
        says: "green".into(),
    };
    QuoteRequest {
        need,
        inbox: inbox("person", &[RELAY]),
    }
}

fn seller(domain: &str, signed_as: &'static str, parts: &impl Serialize) -> SellerSignature {
    let key = SigningIdentity::from_bytes(&bytes32("domain"));
    let signature = key
        .sign(signed_as, &SellerSignature::statement(domain, parts))
        .into();
    SellerSignature {
        domain: domain.into(),
        key: key.public().to_bytes(),
        signature,
    }
}

fn signed_by(domain: &str, offer: Offer, inbox: Inbox, quote_request: Option<Hash>) -> SignedOffer {
    SignedOffer {
        seller: seller(
            domain,
            SignedOffer::SIGNATURE_DOMAIN,
            &(&offer, &inbox, &quote_request),
        ),
        offer,
        inbox,
        quote_request,
    }
}

fn signed(offer: Offer, quote_request: Option<Hash>) -> SignedOffer {
    signed_by(DOMAIN, offer, inbox("shop", &[RELAY]), quote_request)
}

fn quote(domain: &str, inside: &SignedOffer, to: &QuoteRequest) -> Quote {
    let quote_request = quote_request().hash();
    let envelope = Quote::seal(inside, to, &mut TestRng::seeded(7)).unwrap();
    Quote {
        seller: seller(
            domain,
            Quote::SIGNATURE_DOMAIN,
            &(&quote_request, &envelope),
        ),
        quote_request,
        envelope,
    }
}

fn withdrawal(countries: Vec<Area>, signed_as: &'static str) -> Vec<u8> {
    let Offer {
        name,
        category,
        issued: at,
        until,
        ..
    } = offer();
    let seller = seller(DOMAIN, signed_as, &(&name, category, &countries, at, until));
    Post::Withdrawal(Withdrawal {
        name,
        category,
        countries,
        at,
        until,
        seller,
    })
    .encode()
}

fn choice(to: &str) -> Vec<u8> {
    let choice = Choice {
        offer: signed(offer(), None).hash(),
        invitation: vec![5; 90],
    };
    Post::Choice(
        choice
            .seal(&inbox(to, &[RELAY]), &mut TestRng::seeded(8))
            .unwrap(),
    )
    .encode()
}

fn changed<T>(mut value: T, change: impl FnOnce(&mut T)) -> T {
    change(&mut value);
    value
}

/// What the post's receiver makes of it.
fn outcome(bytes: &[u8]) -> &'static str {
    match Post::decode(bytes) {
        Ok(Post::Quote(quote)) if quote.open(receiver("person")).is_none() => "does_not_open",
        Ok(Post::Choice(envelope)) if Choice::open(&envelope, receiver("shop")).is_none() => {
            "does_not_open"
        }
        Ok(_) => "taken",
        Err(DecodeError::Newer(_)) => "newer",
        Err(_) => "malformed",
    }
}

fn broken() -> Vec<(&'static str, Vec<u8>)> {
    let quote_request_with = |change: fn(&mut QuoteRequest)| {
        Post::QuoteRequest(changed(quote_request(), change)).encode()
    };
    let posted = |signed: SignedOffer| Post::Offer(Box::new(signed)).encode();
    let offer_with = |change: fn(&mut Offer)| posted(signed(changed(offer(), change), None));
    let good_quote_request = quote_request_with(|_| ());
    let good_quote = quote(
        DOMAIN,
        &signed(offer(), Some(quote_request().hash())),
        &quote_request(),
    );
    vec![
        (
            "version 0",
            changed(good_quote_request.clone(), |bytes| bytes[0] = 0),
        ),
        ("an unknown head", vec![1, 0, 99]),
        (
            "a quote request that is one byte short",
            good_quote_request[..2_047].to_vec(),
        ),
        (
            "a quote request with a mark in its padding",
            changed(good_quote_request, |bytes| bytes[2_047] = 1),
        ),
        (
            "a quote request that tells the income",
            quote_request_with(|quote_request| {
                quote_request.need.tells[1].0 = ComputedAnswer::IncomeMonthly
            }),
        ),
        (
            "a quote request with answers out of order",
            quote_request_with(|quote_request| quote_request.need.tells.reverse()),
        ),
        (
            "a quote request with a sentence of 401 bytes",
            quote_request_with(|quote_request| quote_request.need.says = "x".repeat(401)),
        ),
        (
            "a quote request with a line break",
            quote_request_with(|quote_request| quote_request.need.says = "a\nb".into()),
        ),
        (
            "a quote request without a mailbox",
            quote_request_with(|quote_request| quote_request.inbox.mailboxes.clear()),
        ),
        (
            "a quote request with two mailboxes at one relay",
            quote_request_with(|quote_request| {
                quote_request.inbox = inbox("person", &[RELAY, RELAY])
            }),
        ),
        (
            "a quote request without a key",
            quote_request_with(|quote_request| quote_request.inbox.receiver.clear()),
        ),
        (
            "an offer with a byte behind it",
            changed(offer_with(|_| ()), |bytes| bytes.push(0)),
        ),
        (
            "an offer that was changed",
            posted(changed(signed(offer(), None), |signed| {
                signed.offer.keeps_s += 1
            })),
        ),
        (
            "an offer with another's mailbox",
            posted(changed(signed(offer(), None), |signed| {
                signed.inbox = quote_request().inbox
            })),
        ),
        (
            "an offer of an IP address",
            posted(signed_by(
                "192.0.2.7",
                offer(),
                inbox("shop", &[RELAY]),
                None,
            )),
        ),
        (
            "a quote's offer on a board",
            posted(signed(offer(), Some(quote_request().hash()))),
        ),
        (
            "an offer for nowhere",
            offer_with(|offer| offer.areas.clear()),
        ),
        (
            "an offer with a negative price",
            offer_with(|offer| offer.price.once = Decimal::new(-1, 0)),
        ),
        (
            "an offer for 367 days",
            offer_with(|offer| offer.until = at(1_795_000_000_000 + 367 * 86_400_000)),
        ),
        (
            "an offer with rates and no zone",
            offer_with(|offer| offer.price.zone.clear()),
        ),
        (
            "an offer that asks twice",
            offer_with(|offer| offer.asks.push(offer.asks[0].clone())),
        ),
        (
            "a withdrawal from no board",
            withdrawal(Vec::new(), Withdrawal::SIGNATURE_DOMAIN),
        ),
        (
            "a withdrawal that is signed as an offer",
            withdrawal(vec![area("FR")], SignedOffer::SIGNATURE_DOMAIN),
        ),
        (
            "a quote that was moved to another quote request",
            Post::Quote(Quote {
                quote_request: [0; 32],
                ..good_quote
            })
            .encode(),
        ),
    ]
}

#[test]
fn posts_keep_to_their_vectors() {
    let inside = signed(offer(), Some(quote_request().hash()));
    let good_quote_request = Post::QuoteRequest(quote_request()).encode();
    let sealed = |domain, inside: &SignedOffer| {
        Post::Quote(quote(domain, inside, &quote_request())).encode()
    };
    let others = [
        ("a quote request", good_quote_request.clone(), "taken"),
        (
            "an offer",
            Post::Offer(Box::new(signed(offer(), None))).encode(),
            "taken",
        ),
        (
            "a withdrawal",
            withdrawal(vec![area("FR")], Withdrawal::SIGNATURE_DOMAIN),
            "taken",
        ),
        ("a quote", sealed(DOMAIN, &inside), "taken"),
        ("a choice", choice("shop"), "taken"),
        (
            "version 2",
            changed(good_quote_request, |bytes| bytes[0] = 2),
            "newer",
        ),
        (
            "a quote around another seller's offer",
            sealed("other.example", &inside),
            "does_not_open",
        ),
        (
            "a quote around a standing offer",
            sealed(DOMAIN, &signed(offer(), None)),
            "does_not_open",
        ),
        (
            "a choice for another seller",
            choice("person"),
            "does_not_open",
        ),
    ];

    let all = others.into_iter().chain(
        broken()
            .into_iter()
            .map(|(name, bytes)| (name, bytes, "malformed")),
    );
    let cases = all.map(|(name, bytes, expected)| {
        assert_eq!(outcome(&bytes), expected, "{name}");
        let used = bytes.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
        json!({ "name": name, "bytes": hex(&bytes[..used]), "size": bytes.len(), "id": hex(&Post::id(&bytes)),
            "outcome": expected })
    });

    check(
        "posts.json",
        "Posts about quote requests and offers, and what their receiver makes of them. `bytes` go on with zeros up to `size`. \
         Quotes are opened with `person_seed` and choices with `shop_seed`, which also seed their owners' mailboxes.",
        json!({ "domain_seed": hex(&bytes32("domain")), "person_seed": hex(&bytes32("person")),
            "shop_seed": hex(&bytes32("shop")), "vectors": cases.collect::<Vec<_>>() }),
    );
}

#[test]
fn the_largest_quote_request_offer_quote_and_choice_fit_their_sizes() {
    let relays = ["a", "b", "c"].map(|letter| format!("https://{}", letter.repeat(92)));
    let far = |name| inbox(name, &relays.each_ref().map(String::as_str));
    let answers = [
        ComputedAnswer::HomeArea,
        ComputedAnswer::NightShare,
        ComputedAnswer::SpendMonthly,
    ];
    let tells = answers
        .map(|answer| (answer, Scalar::Text("x".repeat(12))))
        .into();
    let need = Need {
        last_day: u16::MAX,
        tells,
        says: "x".repeat(400),
        ..quote_request().need
    };
    let largest_quote_request = QuoteRequest {
        need,
        inbox: far("person"),
    };
    assert_eq!(
        outcome(&Post::QuoteRequest(largest_quote_request.clone()).encode()),
        "taken"
    );

    let with_text = |bytes: usize| {
        let fact = |(number, part): (usize, &[u8])| {
            (format!("{number:02}"), Scalar::Text("x".repeat(part.len())))
        };
        Offer {
            facts: vec![0; bytes].chunks(128).enumerate().map(fact).collect(),
            ..offer()
        }
    };
    let largest = (0..OFFER_CONTENT_MAX_BYTES)
        .rev()
        .map(with_text)
        .find(Offer::is_within_limits)
        .unwrap();
    assert!(
        allod_protocol::model::codec::Coded::encoded_len(&largest) > OFFER_CONTENT_MAX_BYTES - 8
    );
    let domain = [63, 63, 63, 61].map(|length| "d".repeat(length)).join(".");
    let standing = Post::Offer(Box::new(signed_by(
        &domain,
        largest.clone(),
        far("shop"),
        None,
    )))
    .encode();
    assert!(standing.len() <= OFFER_MAX_BYTES && outcome(&standing) == "taken");
    let inside = signed_by(&domain, largest, far("shop"), Some(quote_request().hash()));
    assert_eq!(
        outcome(&Post::Quote(quote(&domain, &inside, &largest_quote_request)).encode()),
        "taken"
    );

    let choice = Choice {
        offer: [1; 32],
        invitation: vec![1; allod_crypto::limits::INVITATION_TEXT_MAX_BYTES * 5 / 8],
    };
    assert_eq!(
        outcome(
            &Post::Choice(choice.seal(&far("shop"), &mut TestRng::seeded(1)).unwrap()).encode()
        ),
        "taken"
    );
}
