//! Real relays on loopback, in a world whose clock and sites the tests control.

mod allowances;
mod backups;
mod boards;
mod capacity;
mod cards;
mod copied_posts;
mod mailboxes;
mod passes;
pub(crate) mod posts;
mod presence;
mod pushes;
mod readers;
mod restores;
mod vectors;

use std::{
    collections::HashMap,
    net::SocketAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_platform::locked;
use allod_protocol::{
    model::{
        relay::{MailboxSecret, NamedBy, RelayAccess, RelayUrl},
        time::Timestamp,
    },
    peer::domain::CheckResult,
};
use allod_runtime::{
    domain_file::format_key,
    relay::json::{BoardPage, ReadResponse},
};
use data_encoding::HEXLOWER;
use futures::{FutureExt, future::BoxFuture};
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use self::posts::{OFFERS, QUOTE_REQUESTS, START};
use crate::{BoardFilter, Config, Operator, Outside, Push, PushService, Relay};

pub(crate) const ROUND: Duration = Duration::from_secs(600);

/// The clock, the sellers' sites and the push services.
#[derive(Default)]
pub(crate) struct World {
    passed: Mutex<Duration>,
    /// What a domain answers about the key that [`posts::key`] gives it, if that is not yes.
    pub(crate) sites: Mutex<HashMap<String, CheckResult>>,
    pub(crate) fetches: Mutex<Vec<String>>,
    /// The pushes that were sent.
    pushes: Mutex<Vec<Push>>,
    /// What an endpoint answers, if that is not 201.
    push_answers: Mutex<HashMap<String, Option<u16>>>,
}

impl Outside for World {
    fn now(&self) -> Timestamp {
        START.after(*locked(&self.passed))
    }

    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>> {
        let keys = match locked(&self.sites).get(&domain) {
            Some(CheckResult::NoAnswer) => None,
            Some(CheckResult::NotNamed) => Some(Vec::new()),
            _ => Some(vec![format_key(&posts::key(&domain).public().to_bytes())]),
        };
        locked(&self.fetches).push(domain);
        std::future::ready(keys).boxed()
    }

    fn send_push(&self, push: Push) -> BoxFuture<'static, Option<u16>> {
        let answer = locked(&self.push_answers).get(&push.endpoint).copied();
        locked(&self.pushes).push(push);
        std::future::ready(answer.unwrap_or(Some(201))).boxed()
    }
}

impl World {
    pub(crate) fn pass(&self, span: Duration) {
        *locked(&self.passed) += span;
    }

    pub(crate) async fn relay(self: &Arc<Self>, name: &str) -> Stall {
        self.relay_with(name, |_| ()).await
    }

    pub(crate) async fn relay_with(
        self: &Arc<Self>,
        name: &str,
        change: impl FnOnce(&mut Config),
    ) -> Stall {
        let place = tempfile::tempdir().unwrap();
        let mut config = Config {
            home: place.path().join("home"),
            url: url(name),
            listen: ([127, 0, 0, 1], 0).into(),
            tls: crate::Tls::Proxy,
            round: ROUND,
            size_max_bytes: 1 << 30,
            carried: BoardFilter::default(),
            metrics: None,
            push_services: PushService::of_browsers(),
        };
        change(&mut config);
        let world = Arc::clone(self);
        let address = config.listen;

        let mut stall = Stall {
            world,
            config,
            address,
            relay: None,
            _place: place,
        };
        stall.start().await;
        stall
    }
}

/// A relay under test.
pub(crate) struct Stall {
    world: Arc<World>,
    pub(crate) config: Config,
    address: SocketAddr,
    relay: Option<Relay>,
    _place: TempDir,
}

/// The body of a success, or the limit's name, or else the code of a refusal.
pub(crate) type Said = Result<Value, String>;

impl Stall {
    pub(crate) async fn start(&mut self) {
        let relay = Relay::start(self.config.clone(), Arc::<World>::clone(&self.world))
            .await
            .unwrap();
        self.address = relay.address();
        self.relay = Some(relay);
    }

    pub(crate) async fn stop(&mut self) {
        self.relay.take().unwrap().stop().await;
    }

    pub(crate) fn operator(&self) -> Operator {
        Operator::open(&self.config.home).unwrap()
    }

    /// Sends bytes as they are, and returns the whole answer.
    async fn raw(&self, bytes: &[u8]) -> String {
        let mut stream = TcpStream::connect(self.address).await.unwrap();
        let mut answer = Vec::new();
        let _ = stream.write_all(bytes).await;
        let _ = stream.read_to_end(&mut answer).await;
        String::from_utf8(answer).unwrap()
    }

    async fn call(&self, request: &str, headers: &str, body: &[u8]) -> Said {
        let line = request.replacen(' ', " /v1/", 1);
        let length = body.len();
        let head = format!(
            "{line} HTTP/1.1\r\nconnection: close\r\ncontent-length: {length}\r\n{headers}\r\n"
        );
        let answer = self.raw(&[head.as_bytes(), body].concat()).await;
        let body: Value = serde_json::from_str(answer.split_once("\r\n\r\n").unwrap().1).unwrap();
        let Some(error) = body.get("error") else {
            return Ok(body);
        };
        assert_eq!(
            error.get("limit").is_some(),
            answer.starts_with("HTTP/1.1 429")
        );

        Err(error
            .get("limit")
            .unwrap_or(&error["code"])
            .as_str()
            .unwrap()
            .to_owned())
    }

    async fn open(&self, secret: &MailboxSecret, from: &str) -> Said {
        self.call(
            &format!("PUT mailboxes/{}", name(secret)),
            &headers(Some(secret), from),
            b"",
        )
        .await
    }

    pub(crate) async fn close(&self, secret: &MailboxSecret) {
        self.call(
            &format!("DELETE mailboxes/{}", name(secret)),
            &headers(Some(secret), HOME),
            b"",
        )
        .await
        .unwrap();
    }

    async fn post(&self, to: &MailboxSecret, body: &[u8], from: &str) -> Said {
        self.call(
            &format!("POST mailboxes/{}", name(to)),
            &headers(None, from),
            body,
        )
        .await
    }

    /// Opens a quote request's mailbox, and posts the quote request.
    pub(crate) async fn quote_request(
        &self,
        secret: &MailboxSecret,
        body: &[u8],
        from: &str,
    ) -> Said {
        self.open(secret, from).await?;
        self.call(
            &format!("POST boards/{QUOTE_REQUESTS}"),
            &headers(Some(secret), from),
            body,
        )
        .await
    }

    pub(crate) async fn offer(&self, body: &[u8]) -> Said {
        self.call(&format!("POST boards/{OFFERS}"), "", body).await
    }

    async fn mail(&self, secret: &MailboxSecret, after: &str, wait_s: u64) -> ReadResponse {
        let read = json!({
            "mailboxes": [{ "secret": HEXLOWER.encode(secret.expose()), "after": after }],
            "wait_s": wait_s
        });
        serde_json::from_value(
            self.call("POST read", "", read.to_string().as_bytes())
                .await
                .unwrap(),
        )
        .unwrap()
    }

    /// The bodies in a mailbox after a cursor, and the next cursor.
    async fn read(&self, secret: &MailboxSecret, after: &str) -> (Vec<Vec<u8>>, String) {
        let page = self.mail(secret, after, 0).await.mailboxes.pop();
        page.map(|page| {
            (
                page.items
                    .iter()
                    .map(|item| item.decode_body().unwrap())
                    .collect(),
                page.next,
            )
        })
        .unwrap_or_default()
    }

    async fn page(&self, board: &str, after: &str) -> BoardPage {
        serde_json::from_value(
            self.call(&format!("GET boards/{board}?after={after}"), "", b"")
                .await
                .unwrap(),
        )
        .unwrap()
    }

    /// All bodies on a board, in its order.
    pub(crate) async fn board(&self, board: &str) -> Vec<Vec<u8>> {
        let mut bodies = Vec::new();
        let mut page = BoardPage {
            more: true,
            ..BoardPage::default()
        };
        while page.more {
            page = self.page(board, &page.next).await;
            bodies.extend(page.items.iter().map(|item| item.decode_body().unwrap()));
        }
        bodies
    }

    /// Waits until a board shows these bodies, each once, and no others.
    pub(crate) async fn shows(&self, board: &str, bodies: &[&Vec<u8>]) {
        let is_shown = async || {
            let shown = self.board(board).await;
            shown.len() == bodies.len() && bodies.iter().all(|body| shown.contains(body))
        };
        until(
            &format!("{} items on {board} at {}", bodies.len(), self.config.url),
            is_shown,
        )
        .await;
    }
}

/// The address from which a test calls, unless it names another.
pub(crate) const HOME: &str = "192.0.2.1";

pub(crate) fn url(name: &str) -> RelayUrl {
    RelayUrl::parse(&format!("{name}.example")).unwrap()
}

pub(crate) async fn until(what: &str, mut holds: impl AsyncFnMut() -> bool) {
    for _ in 0..1_000 {
        if holds().await {
            return;
        }
        tokio::time::sleep(Duration::from_millis(60)).await;
    }
    panic!("this never came: {what}");
}

fn name(secret: &MailboxSecret) -> String {
    HEXLOWER.encode(&secret.name().0)
}

fn headers(secret: Option<&MailboxSecret>, from: &str) -> String {
    let bearer = secret.map(|secret| {
        format!(
            "authorization: Bearer {}\r\n",
            HEXLOWER.encode(secret.expose())
        )
    });
    format!("x-forwarded-for: {from}\r\n{}", bearer.unwrap_or_default())
}

fn refused(word: &str) -> Said {
    Err(word.to_owned())
}
