//! A company's shards, and the client by which a node calls a shard's writer at its gateway.
//!
//! The [`router`] decides which shards a request is sent to.
//!
//! The address and the certificate come from the writer's sealed notice, so nobody without the
//! company's secret can redirect a call. Each call shows a credential that is valid for that one
//! process alone. A node that receives such a call answers it itself or refuses it, so no call is
//! forwarded in a loop.

pub(crate) mod balancing;
mod call;
mod connection;
mod feed;
mod listing;
mod lookup;
mod offers;
mod parcels;
pub(crate) mod remote_key_lookup;
pub mod returning;
pub mod router;
pub(crate) mod routes;
mod selling;
mod transport;

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use allod_app::server::Api;
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    system::locked,
};
use allod_crypto::{SecretKey, ct_eq, hmac32};
use allod_store::postgres::{Member, Shard, ShardNotice, ShardState};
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
/// The prefix of the control API's paths at a gateway.
pub const CONTROL_PREFIX: &str = "/control";

/// How long the last list of shards is used while a new one can't be read. It is as long as a
/// lease.
const MEMBERS_CACHE_TIME: Duration = Duration::from_secs(5);
/// How long an idle connection is used again. The other side closes it after twice as long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);
/// Idle connections to each shard.
const IDLE_MAX: usize = 32;
/// How often an open connection checks whether its shard is still up.
const WATCH_PAUSE: Duration = Duration::from_millis(500);

/// Why a shard gave no answer.
#[derive(Clone, Copy, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum ShardUnavailable {
    /// It has no writer.
    Down,
    /// Its writer runs without a gateway.
    NoGateway,
    /// The call did not arrive.
    NoAnswer,
    /// The server at its address has another certificate, or would be called without TLS.
    Certificate,
    /// The call was sent, and may have been carried out.
    InDoubt,
    /// The list of shards can't be read.
    Unknown,
}

impl ShardUnavailable {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The refusal for a call that needed this shard.
    #[must_use]
    pub fn to_failure(self, shard: u8) -> Failure {
        NodeRefusal::ShardAway {
            shard: shard.into(),
            cause: self.as_str().to_owned(),
        }
        .into()
    }
}

/// The failure of a request that needs this shard, which gave no answer.
pub(crate) fn no_answer_from(shard: u8) -> Failure {
    ShardUnavailable::NoAnswer.to_failure(shard)
}

/// The shards that may hold a relationship or an invitation, in the order in which to ask them. An
/// id from before the move into PostgreSQL has any last byte, and lives on shard 0.
#[must_use]
pub fn candidate_shards(id: &[u8; 16], members: &[Member]) -> Vec<u8> {
    let named = id[15];
    if named != 0 && members.iter().any(|member| member.row.shard == named) {
        vec![named, 0]
    } else {
        vec![0]
    }
}

/// A connection that waits for another call.
struct IdleConnection {
    since: Instant,
    endpoint: Endpoint,
    sender: RequestSender,
}

/// The list of shards as it was last read.
struct CachedMembers {
    read_at: Instant,
    members: Vec<Member>,
}

/// A company's shards, as one of its nodes reaches them.
pub struct Shards {
    shard: Arc<Shard>,
    key: SecretKey,
    /// Drawn at each start, so that a credential is worth nothing to whoever gets the port of a
    /// writer that died.
    nonce: [u8; 16],
    cached: Mutex<CachedMembers>,
    idle: Mutex<BTreeMap<u8, Vec<IdleConnection>>>,
    /// Held while the list of shards is read for a call. Any holder of a key can cause many such
    /// reads, and each would take a thread.
    poll_lock: Arc<tokio::sync::Mutex<()>>,
}

impl Shards {
    /// The client for the company that this shard belongs to. It does not call the database.
    #[must_use]
    pub fn new(shard: Arc<Shard>) -> Arc<Self> {
        let key = shard.database().secret().derive("calls");
        let mut nonce = [0; 16];
        allod_platform::rng().fill_bytes(&mut nonce);

        Arc::new(Self {
            shard,
            key,
            nonce,
            cached: Mutex::new(CachedMembers {
                read_at: Instant::now(),
                members: Vec::new(),
            }),
            idle: Mutex::default(),
            poll_lock: Arc::default(),
        })
    }

    /// Publishes where the other nodes reach this one, from when it is its shard's writer.
    pub fn announce(&self, url: String, certificate: Option<[u8; 32]>) {
        self.shard.update_notice(|notice| {
            notice.gateway = Some(url);
            notice.certificate = certificate;
            notice.nonce = self.nonce;
        });
    }

    /// The number of this node's shard.
    #[must_use]
    pub fn own_shard(&self) -> u8 {
        self.shard.number()
    }

    /// Whether this node answers for that shard now.
    #[must_use]
    pub fn is_served_here(&self, shard: u8) -> bool {
        shard == self.own_shard() && self.shard.holds_lease()
    }

    /// The shards that may have customers. It is empty if they are not known, since the database is
    /// unreachable.
    #[must_use]
    pub fn members(&self) -> Vec<Member> {
        let mut members = self.shard.members();
        members.retain(|member| member.row.state != ShardState::Filling);

        let mut cached = locked(&self.cached);
        if !members.is_empty() || cached.read_at.elapsed() >= MEMBERS_CACHE_TIME {
            let read_at = Instant::now();
            *cached = CachedMembers { read_at, members };
        }
        cached.members.clone()
    }

    /// The numbers of the members. It fails if they are not known.
    pub fn numbers(&self) -> Result<Vec<u8>, Failure> {
        let members = self.members();
        if members.is_empty() {
            return Err(self.unknown_members_failure());
        }
        Ok(members.iter().map(|member| member.row.shard).collect())
    }

    /// Like [`Self::members`], but asks the database now, for a shard that may have been added
    /// within a second.
    pub async fn refresh_members(&self) -> Result<Vec<Member>, Failure> {
        if self.shard.members().is_empty() {
            return Err(self.unknown_members_failure());
        }

        match tokio::time::timeout(MEMBERS_CACHE_TIME, self.poll_database()).await {
            Ok(true) => Ok(self.members()),
            Ok(false) | Err(_) => Err(self.unknown_members_failure()),
        }
    }

    /// Reads the list of shards from the database, one caller at a time. Returns whether that
    /// succeeded.
    async fn poll_database(&self) -> bool {
        let requested_at = Instant::now();
        let guard = Arc::clone(&self.poll_lock).lock_owned().await;

        // A poll that began meanwhile serves all who waited.
        let waited = requested_at.elapsed();
        let shard = Arc::clone(&self.shard);
        if shard.last_poll().is_some_and(|last| last.age() < waited) {
            return true;
        }

        let polled = blocking(move || {
            let _guard = guard;
            Ok(shard.poll_shards().is_ok())
        });
        polled.await.unwrap_or(false)
    }

    /// The refusal for a call that needs the list of shards while it is not known.
    #[must_use]
    pub fn unknown_members_failure(&self) -> Failure {
        ShardUnavailable::Unknown.to_failure(self.own_shard())
    }

    /// The shards whose writers can be called, beginning with this node's own.
    #[must_use]
    pub fn reachable(&self) -> Vec<u8> {
        let mut reachable: Vec<_> = self
            .members()
            .iter()
            .filter(|member| member.is_up && member.row.notice.gateway.is_some())
            .map(|member| member.row.shard)
            .collect();
        reachable.sort_by_key(|shard| *shard != self.own_shard());
        reachable
    }

    /// Whether a request's credential is the one for this process.
    #[must_use]
    pub fn accepts_credential(&self, credential: &HeaderValue) -> bool {
        let expected = self.credential(self.own_shard(), &self.nonce);
        ct_eq(credential.as_bytes(), expected.as_bytes())
    }

    /// Passes a request to the control API of a shard's writer. Its path is as on the control
    /// socket.
    ///
    /// # Errors
    /// As [`Self::send`].
    pub async fn send_control(
        self: &Arc<Self>,
        shard: u8,
        mut request: Request,
    ) -> Result<Response, Failure> {
        let path = request
            .uri()
            .path_and_query()
            .map_or("/", |path| path.as_str());
        let prefixed = format!("{CONTROL_PREFIX}{path}").parse();
        *request.uri_mut() = prefixed.map_err(|_| NodeRefusal::NoRoute {
            path: path.chars().take(128).collect(),
        })?;
        self.send(shard, request).await
    }

    /// Passes a request to the gateway of a shard's writer. The answer may take any time, but the
    /// call and the body of its answer end when the shard is down or has another writer.
    ///
    /// # Errors
    /// [`NodeRefusal::ShardAway`].
    pub async fn send(
        self: &Arc<Self>,
        shard: u8,
        mut request: Request,
    ) -> Result<Response, Failure> {
        let endpoint = self
            .endpoint(shard)
            .map_err(|cause| cause.to_failure(shard))?;

        let headers = request.headers_mut();
        remove_hop_by_hop_headers(headers);
        headers.remove(header::CONTENT_LENGTH);
        headers.insert(header::HOST, HeaderValue::from_static("allod"));
        headers.insert(CREDENTIAL_HEADER, self.credential(shard, &endpoint.nonce));

        loop {
            let idle = self.take_idle(shard, &endpoint);
            let is_reused = idle.is_some();
            let mut sender = match idle {
                Some(sender) => sender,
                None => {
                    let gone = Arc::clone(self).wait_until_gone(shard, endpoint.clone());
                    connection::open(&endpoint, gone)
                        .await
                        .map_err(|cause| cause.to_failure(shard))?
                }
            };

            match sender.try_send_request(request).await {
                Ok(mut response) => {
                    if response.headers_mut().remove(RECOGNISED_HEADER).is_none() {
                        return Err(ShardUnavailable::NoAnswer.to_failure(shard));
                    }
                    remove_hop_by_hop_headers(response.headers_mut());
                    tokio::spawn(Arc::clone(self).return_to_pool(shard, endpoint, sender));
                    return Ok(response.map(Body::new));
                }
                Err(mut error) => match error.take_message() {
                    // The other side has closed an idle connection, so the next one is tried.
                    Some(unsent) if is_reused => request = unsent,
                    Some(_) => return Err(ShardUnavailable::NoAnswer.to_failure(shard)),
                    None => return Err(ShardUnavailable::InDoubt.to_failure(shard)),
                },
            }
        }
    }

    /// Where a shard's writer can be called now.
    fn endpoint(&self, shard: u8) -> Result<Endpoint, ShardUnavailable> {
        let members = self.members();
        if members.is_empty() {
            return Err(ShardUnavailable::Unknown);
        }
        let member = members
            .iter()
            .find(|member| member.row.shard == shard && member.is_up)
            .ok_or(ShardUnavailable::Down)?;

        let ShardNotice {
            gateway,
            certificate,
            nonce,
            ..
        } = &member.row.notice;
        Ok(Endpoint {
            url: gateway.clone().ok_or(ShardUnavailable::NoGateway)?,
            certificate: *certificate,
            nonce: *nonce,
        })
    }

    /// Returns when the shard is no longer served from that endpoint. A new certificate there ends
    /// no call.
    async fn wait_until_gone(self: Arc<Self>, shard: u8, endpoint: Endpoint) {
        while self
            .endpoint(shard)
            .is_ok_and(|current| current.url == endpoint.url && current.nonce == endpoint.nonce)
        {
            tokio::time::sleep(WATCH_PAUSE).await;
        }
    }

    /// Takes an idle connection to this endpoint, and drops those that are stale.
    fn take_idle(&self, shard: u8, endpoint: &Endpoint) -> Option<RequestSender> {
        let mut idle = locked(&self.idle);
        let idle = idle.get_mut(&shard)?;
        idle.retain(|connection| {
            connection.since.elapsed() < IDLE_TIMEOUT
                && connection.endpoint == *endpoint
                && connection.sender.is_ready()
        });
        idle.pop().map(|connection| connection.sender)
    }

    /// Returns a connection to the pool, once its answer has been read.
    async fn return_to_pool(
        self: Arc<Self>,
        shard: u8,
        endpoint: Endpoint,
        mut sender: RequestSender,
    ) {
        if sender.ready().await.is_ok() {
            let mut idle = locked(&self.idle);
            let idle = idle.entry(shard).or_default();
            if idle.len() < IDLE_MAX {
                idle.push(IdleConnection {
                    since: Instant::now(),
                    endpoint,
                    sender,
                });
            }
        }
    }

    /// The credential for the process that has announced this nonce as this shard's writer.
    fn credential(&self, shard: u8, nonce: &[u8; 16]) -> HeaderValue {
        let text = HEXLOWER.encode(&hmac32(&self.key, &[&[shard], nonce]));
        let mut value =
            HeaderValue::try_from(text).expect("hexadecimal digits are a header's value");
        value.set_sensitive(true);
        value
    }
}

/// Gives a handler the [`Shards`] among the API's extensions.
pub trait HasShards {
    /// The company's shards, if the store is in PostgreSQL.
    fn shards(&self) -> Option<&Arc<Shards>>;
}

impl HasShards for Api {
    fn shards(&self) -> Option<&Arc<Shards>> {
        self.extension()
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
