//! Valid posts for the tests. A relay opens nothing, so what would be sealed is filler.

use std::time::Duration;

use allod_crypto::{SigningIdentity, sha256, xwing};
use allod_protocol::{
    model::{
        codec::Coded,
        limits::CARD_RETENTION,
        purpose::Purpose,
        relay::{Area, Category, MailboxAddress, MailboxSecret},
        time::Timestamp,
        value::Decimal,
    },
    wire::{
        card::{CardAddress, CardContent, FiledCard, Filing},
        offer::{Offer, Price},
        post::{
            Envelope, Inbox, Need, Post, Quote, QuoteRequest, SellerSignature, SignedOffer,
            Withdrawal,
        },
    },
};

use super::url;
use crate::limits::DAY;

/// A midnight.
pub(crate) const START: Timestamp = Timestamp::from_millis(20_800 * 86_400_000);
pub(crate) const QUOTE_REQUESTS: &str = "wishes/energy/FR";
pub(crate) const OFFERS: &str = "offers/energy/FR";

pub(crate) fn secret(number: usize) -> MailboxSecret {
    MailboxSecret::from_bytes(sha256(&[&(number as u64).to_le_bytes()]))
}

/// The key of a seller or a company of this name.
pub(crate) fn key(name: &str) -> SigningIdentity {
    SigningIdentity::from_bytes(&sha256(&[name.as_bytes()]))
}

/// A quote request for a week, with the mailbox of this number at these relays.
pub(crate) fn quote_request(number: usize, relays: &[&str]) -> Vec<u8> {
    quote_request_with(number, relays, |_| ())
}

pub(crate) fn quote_request_with(
    number: usize,
    relays: &[&str],
    change: impl FnOnce(&mut Need),
) -> Vec<u8> {
    let area = Area::parse("FR-69").unwrap();
    let says = format!("wish number {number}");
    let mut need = Need {
        category: Category::Energy,
        area,
        last_day: 20_806,
        tells: Vec::new(),
        says,
    };
    change(&mut need);
    Post::QuoteRequest(QuoteRequest {
        need,
        inbox: inbox(number, relays),
    })
    .encode()
}

/// An offer that was issued this many seconds after the start.
pub(crate) fn offer(domain: &str, name: &str, issued_s: u64) -> Vec<u8> {
    offer_for(30 * DAY, domain, name, issued_s)
}

pub(crate) fn offer_for(valid: Duration, domain: &str, name: &str, issued_s: u64) -> Vec<u8> {
    let issued = START.after(Duration::from_secs(issued_s));
    let amount = Decimal::new(9, 0);
    let currency = "EUR".to_owned();
    let zone = String::new();
    let offer = Offer {
        name: name.to_owned(),
        category: Category::Energy,
        areas: vec![Area::parse("FR").unwrap()],
        issued,
        until: issued.after(valid),
        price: Price {
            currency,
            once: amount,
            monthly: amount,
            kwh: None,
            zone,
            rates: Vec::new(),
        },
        requires: Vec::new(),
        facts: Vec::new(),
        asks: Vec::new(),
        purpose: Purpose::parse("CustomerCare").unwrap(),
        keeps_s: 60,
        terms: Vec::new(),
    };
    let inbox = inbox(0, &["one"]);
    let quote_request = None;
    let seller = seller(
        domain,
        SignedOffer::SIGNATURE_DOMAIN,
        &(&offer, &inbox, &quote_request),
    );

    Post::Offer(Box::new(SignedOffer {
        offer,
        inbox,
        quote_request,
        seller,
    }))
    .encode()
}

pub(crate) fn withdrawal(domain: &str, name: &str, at_s: u64) -> Vec<u8> {
    let name = name.to_owned();
    let category = Category::Energy;
    let countries = vec![Area::parse("FR").unwrap()];
    let at = START.after(Duration::from_secs(at_s));
    let until = START.after(31 * DAY);
    let seller = seller(
        domain,
        Withdrawal::SIGNATURE_DOMAIN,
        &(&name, category, &countries, at, until),
    );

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

pub(crate) fn quote(domain: &str, quote_request: &[u8], number: usize) -> Vec<u8> {
    let quote_request = Post::hash(quote_request);
    let envelope = envelope(number);
    let seller = seller(
        domain,
        Quote::SIGNATURE_DOMAIN,
        &(&quote_request, &envelope),
    );
    Post::Quote(Quote {
        quote_request,
        envelope,
        seller,
    })
    .encode()
}

/// A withdrawal in a domain's name, under a key that is not the domain's.
pub(crate) fn forgery(domain: &str, number: usize) -> Vec<u8> {
    let Ok(Post::Withdrawal(mut it)) = Post::decode(&withdrawal(domain, "Night", 0)) else {
        panic!("no withdrawal")
    };

    let statement = SellerSignature::statement(
        domain,
        &(&it.name, it.category, &it.countries, it.at, it.until),
    );
    let key = key(&number.to_string());
    it.seller.key = key.public().to_bytes();
    it.seller.signature = key.sign(Withdrawal::SIGNATURE_DOMAIN, &statement).to_vec();
    Post::Withdrawal(it).encode()
}

pub(crate) fn choice(number: usize) -> Vec<u8> {
    Post::Choice(envelope(number)).encode()
}

pub(crate) fn relayed(slot: u8, sealed: &[u8]) -> Vec<u8> {
    Post::Relayed {
        slot: [slot; 16],
        sealed: sealed.to_vec(),
    }
    .encode()
}

pub(crate) fn opening(slot: u64, body: &[u8]) -> Vec<u8> {
    Post::Opening {
        slot: u128::from(slot).to_be_bytes(),
        body: body.to_vec(),
    }
    .encode()
}

/// A filing of shard 0 for the shop's code with this number.
pub(crate) fn filing(code: u64, issued_s: u64, content: CardContent) -> Filing {
    let issued = START.after(Duration::from_secs(issued_s));
    Filing {
        address: CardAddress {
            key: key("shop").public().to_bytes(),
            name: u128::from(code).to_be_bytes(),
        },
        shard: 0,
        issued,
        until: issued.after(CARD_RETENTION),
        content,
    }
}

pub(crate) fn signed(filing: &Filing) -> Vec<u8> {
    FiledCard::sign(filing.clone(), &key("shop")).encode()
}

pub(crate) fn frame(bytes: &[u8]) -> Vec<u8> {
    Post::Frame(bytes.to_vec()).encode()
}

fn inbox(number: usize, relays: &[&str]) -> Inbox {
    let mailboxes = relays.iter().map(|relay| MailboxAddress {
        relay: url(relay),
        name: secret(number).name(),
    });
    Inbox {
        receiver: vec![7; xwing::PUBLIC_BYTES],
        mailboxes: mailboxes.collect(),
    }
}

fn envelope(number: usize) -> Envelope {
    Envelope {
        ciphertext: Vec::new(),
        sealed: number.to_le_bytes().to_vec(),
    }
}

fn seller(domain: &str, signed_as: &'static str, parts: &impl serde::Serialize) -> SellerSignature {
    let signature = key(domain)
        .sign(signed_as, &SellerSignature::statement(domain, parts))
        .to_vec();
    SellerSignature {
        domain: domain.to_owned(),
        key: key(domain).public().to_bytes(),
        signature,
    }
}
