//! Calls a relay over one lasting connection, as its proxy would, and makes posts for it.

use std::io;

use allod_crypto::{SigningIdentity, sha256, xwing};
use allod_protocol::{
    model::relay::{Area, Category, MailboxAddress, MailboxSecret, RelayUrl},
    wire::post::{Envelope, Inbox, Need, Post, Quote, QuoteRequest, SellerSignature},
};
use data_encoding::HEXLOWER;
use serde_json::{Value, json};
use tokio::net::TcpStream;

use super::http::{Connection, request};

/// The board of every [`quote_request`].
pub const BOARD: &str = "boards/wishes/energy/FR";

/// A connection to a relay. Each mailbox has a number, from which its secret and its owner's
/// address follow.
pub struct Caller(Connection);

impl Caller {
    pub async fn to(address: &str) -> io::Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(Self(Connection::over(stream).await?))
    }

    pub async fn open(&mut self, number: u32) -> io::Result<Value> {
        self.call("PUT", &mailbox_path(number), number, b"").await
    }

    pub async fn post(&mut self, number: u32, post: &[u8]) -> io::Result<Value> {
        self.call("POST", &mailbox_path(number), number, post).await
    }

    /// Opens a mailbox, and posts its quote request.
    pub async fn quote_request(&mut self, number: u32, post: &[u8]) -> io::Result<Value> {
        self.open(number).await?;
        self.call("POST", BOARD, number, post).await
    }

    /// The page of one mailbox, or null if it has nothing new.
    pub async fn read(&mut self, number: u32, after: &Value, wait_s: u64) -> io::Result<Value> {
        let asked = json!({ "secret": HEXLOWER.encode(secret(number).expose()), "after": after });
        let read = json!({ "mailboxes": [asked], "wait_s": wait_s }).to_string();
        Ok(self.call("POST", "read", number, read.as_bytes()).await?["mailboxes"][0].clone())
    }

    pub async fn board(&mut self, after: &Value) -> io::Result<Value> {
        self.call(
            "GET",
            &format!("{BOARD}?after={}", after.as_str().unwrap_or_default()),
            0,
            b"",
        )
        .await
    }

    /// # Panics
    /// If the relay refuses. Only a broken connection is an error.
    async fn call(
        &mut self,
        method: &str,
        path: &str,
        number: u32,
        body: &[u8],
    ) -> io::Result<Value> {
        let from = std::net::Ipv4Addr::from_bits(number);
        let bearer = HEXLOWER.encode(secret(number).expose());
        let headers = format!("x-forwarded-for: {from}\nauthorization: Bearer {bearer}");
        let response = self
            .0
            .call(request(&format!("{method} /v1/{path}"), &headers, body))
            .await?;
        assert_eq!(response.status, 200, "{method} {path}: {}", response.body);
        Ok(serde_json::from_str(&response.body)?)
    }
}

/// A quote request for a week, with the mailbox of this number at this relay.
#[must_use]
pub fn quote_request(number: u32, relay: &RelayUrl) -> Vec<u8> {
    let last_day =
        u16::try_from(allod_text::time_text::now().day() + 7).expect("the year is before 2149");
    let area = Area::parse("FR").expect("a country");
    let need = Need {
        category: Category::Energy,
        area,
        last_day,
        tells: Vec::new(),
        says: String::new(),
    };
    let mailboxes = vec![MailboxAddress {
        relay: relay.clone(),
        name: secret(number).name(),
    }];

    Post::QuoteRequest(QuoteRequest {
        need,
        inbox: Inbox {
            receiver: vec![7; xwing::PUBLIC_BYTES],
            mailboxes,
        },
    })
    .encode()
}

/// A signed quote with an empty envelope, which a relay can't tell from a full one.
#[must_use]
pub fn quote(domain: &str, quote_request: &[u8]) -> Vec<u8> {
    let quote_request = Post::hash(quote_request);
    let envelope = Envelope {
        ciphertext: Vec::new(),
        sealed: Vec::new(),
    };
    let key = seller_key(domain);
    let signature = key
        .sign(
            Quote::SIGNATURE_DOMAIN,
            &SellerSignature::statement(domain, &(&quote_request, &envelope)),
        )
        .to_vec();
    let seller = SellerSignature {
        domain: domain.to_owned(),
        key: key.public().to_bytes(),
        signature,
    };

    Post::Quote(Quote {
        quote_request,
        envelope,
        seller,
    })
    .encode()
}

/// The key with which a domain signs each [`quote`].
#[must_use]
pub fn seller_key(domain: &str) -> SigningIdentity {
    SigningIdentity::from_bytes(&sha256(&[domain.as_bytes()]))
}

fn secret(number: u32) -> MailboxSecret {
    MailboxSecret::from_bytes(sha256(&[&number.to_le_bytes()]))
}

fn mailbox_path(number: u32) -> String {
    format!("mailboxes/{}", HEXLOWER.encode(&secret(number).name().0))
}
