//! The client by which a node without the lease passes a program's call to its shard's writer.
//!
//! The address and the certificate come from the writer's sealed notice, so nobody without the
//! company's secret can redirect a call. Each call shows a credential that is valid for that one
//! process alone. A node that receives such a call answers it itself or refuses it, so no call is
//! forwarded in a loop.

mod connection;
pub(crate) mod forwarding;
pub(crate) mod key_lookup;

use std::{
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use allod_crypto::{SecretKey, ct_eq, hmac32};
use allod_handlers::server::Api;
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    system::locked,
};
use allod_store::postgres::{Member, Shard};
use axum::{
    body::Body,
    extract::Request,
    http::{HeaderMap, HeaderValue, header},
    response::Response,
};
use data_encoding::HEXLOWER;
use rand_core::Rng;
use strum::IntoStaticStr;

use self::connection::{Endpoint, RequestSender};

/// The header of a request that holds the credential.
pub const CREDENTIAL_HEADER: &str = "allod-credential";
/// The header of a response which says that the credential was accepted. Without it, somebody else
/// has answered.
pub const RECOGNISED_HEADER: &str = "allod-recognised";

/// How long the shard's last row is used while a new one can't be read. It is as long as a lease.
const ROW_CACHE_TIME: Duration = Duration::from_secs(5);
/// How long an idle connection is used again. The other side closes it after twice as long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);
/// The most idle connections.
const IDLE_MAX: usize = 32;
/// How often an open connection checks whether the writer is still up.
const WATCH_PAUSE: Duration = Duration::from_millis(500);

/// Why the writer gave no answer.
#[derive(Clone, Copy, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
enum WriterUnavailable {
    /// The shard has none.
    Down,
    /// It runs without a gateway.
    NoGateway,
    /// The call did not arrive.
    NoAnswer,
    /// The server at its address has another certificate, or would be called without TLS.
    Certificate,
    /// The call was sent, and may have been carried out.
    InDoubt,
    /// The shard's row can't be read.
    Unknown,
}

/// A connection that waits for another call.
struct IdleConnection {
    since: Instant,
    endpoint: Endpoint,
    sender: RequestSender,
}

/// The shard's row as it was last read.
struct CachedRow {
    read_at: Instant,
    member: Member,
}

/// The writer of this node's shard, as this node reaches it.
pub struct WriterClient {
    shard: Arc<Shard>,
    key: SecretKey,
    /// Drawn at each start, so that a credential is worth nothing to whoever gets the port of a
    /// writer that died.
    nonce: [u8; 16],
    cached: Mutex<Option<CachedRow>>,
    idle: Mutex<Vec<IdleConnection>>,
}

impl WriterClient {
    /// The client for this shard's writer. It does not call the database.
    #[must_use]
    pub fn new(shard: Arc<Shard>) -> Arc<Self> {
        let key = shard.database().secret().derive("calls");
        let mut nonce = [0; 16];
        allod_platform::rng().fill_bytes(&mut nonce);

        Arc::new(Self {
            shard,
            key,
            nonce,
            cached: Mutex::default(),
            idle: Mutex::default(),
        })
    }

    /// The client of this API's node, if its store is in PostgreSQL.
    pub(crate) fn of(api: &Api) -> Option<&Arc<Self>> {
        api.extension()
    }

    /// Publishes where standbys reach this node, from when it is the writer.
    pub(crate) fn announce(&self, url: String, certificate: Option<[u8; 32]>) {
        self.shard.update_notice(|notice| {
            notice.gateway = Some(url);
            notice.certificate = certificate;
            notice.nonce = self.nonce;
        });
    }

    /// Whether the shard has a writer that can be called.
    pub(crate) fn is_reachable(&self) -> bool {
        self.endpoint().is_ok()
    }

    /// Whether a request's credential is the one for this process.
    pub(crate) fn accepts_credential(&self, credential: &HeaderValue) -> bool {
        let expected = self.credential(&self.nonce);
        ct_eq(credential.as_bytes(), expected.as_bytes())
    }

    /// Passes a request to the writer's gateway. The answer may take any time, but the call and the
    /// body of its answer end when the shard is down or has another writer.
    async fn send(self: &Arc<Self>, mut request: Request) -> Result<Response, WriterUnavailable> {
        let endpoint = self.endpoint()?;
        let headers = request.headers_mut();
        headers.insert(header::HOST, HeaderValue::from_static("allod"));
        headers.insert(CREDENTIAL_HEADER, self.credential(&endpoint.nonce));

        loop {
            let idle = self.take_idle(&endpoint);
            let is_reused = idle.is_some();
            let mut sender = match idle {
                Some(sender) => sender,
                None => {
                    let gone = Arc::clone(self).wait_until_gone(endpoint.clone());
                    connection::open(&endpoint, gone).await?
                }
            };

            match sender.try_send_request(request).await {
                Ok(mut response) => {
                    if response.headers_mut().remove(RECOGNISED_HEADER).is_none() {
                        return Err(WriterUnavailable::NoAnswer);
                    }
                    remove_hop_by_hop_headers(response.headers_mut());
                    tokio::spawn(Arc::clone(self).return_to_pool(endpoint, sender));
                    return Ok(response.map(Body::new));
                }
                Err(mut error) => match error.take_message() {
                    // The other side has closed an idle connection, so the next one is tried.
                    Some(unsent) if is_reused => request = unsent,
                    Some(_) => return Err(WriterUnavailable::NoAnswer),
                    None => return Err(WriterUnavailable::InDoubt),
                },
            }
        }
    }

    /// The refusal for a call that the writer has not answered.
    fn refusal(&self, cause: WriterUnavailable) -> Failure {
        NodeRefusal::ShardAway {
            shard: self.shard.number().into(),
            cause: <&str>::from(cause).to_owned(),
        }
        .into()
    }

    /// The shard at the last poll, or `None` if the database has been unreachable for a while.
    fn member(&self) -> Option<Member> {
        let mut members = self.shard.members().into_iter();
        let mut cached = locked(&self.cached);
        if let Some(member) = members.find(|member| member.row.shard == self.shard.number()) {
            let read_at = Instant::now();
            *cached = Some(CachedRow { read_at, member });
        }

        cached.take_if(|row| row.read_at.elapsed() >= ROW_CACHE_TIME);
        cached.as_ref().map(|row| row.member.clone())
    }

    /// Where the writer can be called now.
    fn endpoint(&self) -> Result<Endpoint, WriterUnavailable> {
        let member = self.member().ok_or(WriterUnavailable::Unknown)?;
        if !member.is_up {
            return Err(WriterUnavailable::Down);
        }

        let notice = member.row.notice;
        Ok(Endpoint {
            url: notice.gateway.ok_or(WriterUnavailable::NoGateway)?,
            certificate: notice.certificate,
            nonce: notice.nonce,
        })
    }

    /// Returns when the shard is no longer served from that endpoint. A new certificate there ends
    /// no call.
    async fn wait_until_gone(self: Arc<Self>, endpoint: Endpoint) {
        while self
            .endpoint()
            .is_ok_and(|current| current.url == endpoint.url && current.nonce == endpoint.nonce)
        {
            tokio::time::sleep(WATCH_PAUSE).await;
        }
    }

    /// Takes an idle connection to this endpoint, and drops those that are stale.
    fn take_idle(&self, endpoint: &Endpoint) -> Option<RequestSender> {
        let mut idle = locked(&self.idle);
        idle.retain(|connection| {
            connection.since.elapsed() < IDLE_TIMEOUT
                && connection.endpoint == *endpoint
                && connection.sender.is_ready()
        });
        idle.pop().map(|connection| connection.sender)
    }

    /// Returns a connection to the pool, once its answer has been read.
    async fn return_to_pool(self: Arc<Self>, endpoint: Endpoint, mut sender: RequestSender) {
        if sender.ready().await.is_ok() {
            let mut idle = locked(&self.idle);
            if idle.len() < IDLE_MAX {
                idle.push(IdleConnection {
                    since: Instant::now(),
                    endpoint,
                    sender,
                });
            }
        }
    }

    /// The credential for the process that has announced this nonce as the shard's writer.
    fn credential(&self, nonce: &[u8; 16]) -> HeaderValue {
        let text = HEXLOWER.encode(&hmac32(&self.key, &[&[self.shard.number()], nonce]));
        let mut value =
            HeaderValue::try_from(text).expect("hexadecimal digits are a header's value");
        value.set_sensitive(true);
        value
    }
}

/// Removes the headers that concern only one connection.
fn remove_hop_by_hop_headers(headers: &mut HeaderMap) {
    for name in [
        header::CONNECTION,
        header::TRANSFER_ENCODING,
        header::EXPECT,
        header::UPGRADE,
    ] {
        headers.remove(name);
    }
}
