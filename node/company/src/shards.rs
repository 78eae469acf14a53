//! A company's shards, and the client by which a node calls the writer of one, at that writer's
//! gateway.
//!
//! The [`router`] decides which shards a request is put to.
//!
//! The address and the certificate come from the writer's sealed notice, so nobody without the
//! company's secret can redirect a call. Each call shows a credential that is good for that one
//! process alone. A node that receives such a call answers it itself or refuses it, so no call goes
//! in a circle.

pub(crate) mod balancing;
mod call;
mod connection;
mod feed;
mod holder;
mod listing;
mod offers;
pub(crate) mod remote_key_lookup;
pub mod router;
pub(crate) mod routes;
mod selling;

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

use self::connection::{Endpoint, Sender};

/// The header of a request that holds the credential.
pub const CREDENTIAL: &str = "allod-credential";
/// The header of a response which says that the credential was taken. Without it, somebody else has
/// answered.
pub const RECOGNISED: &str = "allod-recognised";
/// The prefix of the control API's paths at a gateway.
pub const CONTROL: &str = "/control";

/// How long the last list of shards is used while a new one can't be read. It is as long as a
/// lease.
const LIST_KEPT: Duration = Duration::from_secs(5);
/// How long an idle connection is used again. The other side closes it after twice as long.
const IDLE_KEPT: Duration = Duration::from_secs(5);
/// Idle connections to each shard.
const IDLE_MAX: usize = 32;
/// How often an open connection checks whether its shard is still up.
const WATCH_PAUSE: Duration = Duration::from_millis(500);

/// Why a shard gave no answer.
#[derive(Clone, Copy, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Away {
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

impl Away {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The refusal for a call that needed this shard.
    #[must_use]
    pub fn at(self, shard: u8) -> Failure {
        NodeRefusal::ShardAway {
            shard: shard.into(),
            cause: self.as_str().to_owned(),
        }
        .into()
    }
}

/// The failure of a request that can't do without this shard.
pub(crate) fn away(shard: u8) -> Failure {
    Away::NoAnswer.at(shard)
}

/// The shards that may hold a relationship or an invitation, in the order in which to ask them. An
/// id from before the move into PostgreSQL has any last byte, and lives on shard 0.
#[must_use]
pub fn homes_of(id: &[u8; 16], members: &[Member]) -> Vec<u8> {
    let named = members
        .iter()
        .map(|member| member.row.shard)
        .find(|shard| *shard == id[15] && *shard != 0);
    named.into_iter().chain([0]).collect()
}

/// A connection that waits for another call, and since when.
type Idle = (Instant, Endpoint, Sender);

/// A company's shards, as one of its nodes reaches them.
pub struct Shards {
    shard: Arc<Shard>,
    key: SecretKey,
    /// Drawn at each start, so that a credential is worth nothing to whoever gets the port of a
    /// writer that died.
    nonce: [u8; 16],
    last_list: Mutex<(Instant, Vec<Member>)>,
    idle: Mutex<BTreeMap<u8, Vec<Idle>>>,
    /// Held during a look that a call asked for. Any holder of a key can ask for many, and each
    /// would take a thread.
    looking: Arc<tokio::sync::Mutex<()>>,
}

impl Shards {
    /// The shards of this one's company. It does not wait.
    #[must_use]
    pub fn new(shard: Arc<Shard>) -> Arc<Self> {
        let key = shard.database().secret().derive("calls");
        let mut nonce = [0; 16];
        allod_platform::rng().fill_bytes(&mut nonce);
        Arc::new(Self {
            shard,
            key,
            nonce,
            last_list: Mutex::new((Instant::now(), Vec::new())),
            idle: Mutex::default(),
            looking: Arc::default(),
        })
    }

    /// Tells the others where they reach this node, from when it writes.
    pub fn announce(&self, url: String, certificate: Option<[u8; 32]>) {
        let told = (Some(url), certificate, self.nonce);
        self.shard
            .update_notice(|notice| (notice.gateway, notice.certificate, notice.nonce) = told);
    }

    /// The number of this node's shard.
    #[must_use]
    pub fn own(&self) -> u8 {
        self.shard.number()
    }

    /// Whether this node answers for that shard now.
    #[must_use]
    pub fn is_here(&self, shard: u8) -> bool {
        shard == self.own() && self.shard.holds_lease()
    }

    /// The shards that may have customers. It is empty if they are not known, since the database is
    /// away.
    #[must_use]
    pub fn members(&self) -> Vec<Member> {
        let mut members = self.shard.members();
        let mut last = locked(&self.last_list);
        members.retain(|member| member.row.state != ShardState::Filling);
        if !members.is_empty() || last.0.elapsed() >= LIST_KEPT {
            *last = (Instant::now(), members);
        }
        last.1.clone()
    }

    /// The numbers of the members. It fails if they are not known.
    pub fn numbers(&self) -> Result<Vec<u8>, Failure> {
        let all = Vec::from_iter(self.members().iter().map(|member| member.row.shard));
        if all.is_empty() {
            Err(self.unknown())
        } else {
            Ok(all)
        }
    }

    /// Like [`Self::members`], but asks the database now, for a shard that may have been added
    /// within a second.
    pub async fn members_now(&self) -> Result<Vec<Member>, Failure> {
        let shard = Arc::clone(&self.shard);
        if shard.members().is_empty() {
            return Err(self.unknown());
        }

        let asked = Instant::now();
        let looking = Arc::clone(&self.looking);
        let look = async move {
            let turn = looking.lock_owned().await;
            // A look that began meanwhile serves all who waited.
            let waited = asked.elapsed();
            if shard.last_poll().is_some_and(|last| last.age() < waited) {
                return true;
            }

            let looked = blocking(move || {
                let _turn = turn;
                Ok(shard.poll_shards().is_ok())
            });
            looked.await.unwrap_or(false)
        };

        if tokio::time::timeout(LIST_KEPT, look).await.unwrap_or(false) {
            Ok(self.members())
        } else {
            Err(self.unknown())
        }
    }

    /// The refusal for a call that needs the list of shards while it is not known.
    #[must_use]
    pub fn unknown(&self) -> Failure {
        Away::Unknown.at(self.own())
    }

    /// The shards whose writers can be called, beginning with this node's own.
    #[must_use]
    pub fn up(&self) -> Vec<u8> {
        let is_up = |member: &&Member| member.is_up && member.row.notice.gateway.is_some();
        let mut up = Vec::from_iter(
            self.members()
                .iter()
                .filter(is_up)
                .map(|member| member.row.shard),
        );
        up.sort_by_key(|shard| *shard != self.own());
        up
    }

    /// Whether a request's credential is the one for this process.
    #[must_use]
    pub fn recognises(&self, credential: &HeaderValue) -> bool {
        ct_eq(
            credential.as_bytes(),
            self.credential(self.own(), &self.nonce).as_bytes(),
        )
    }

    /// Passes a request to the control API of a shard's writer. Its path is as on the control
    /// socket.
    ///
    /// # Errors
    /// As [`Self::send`].
    pub async fn control(
        self: &Arc<Self>,
        shard: u8,
        mut request: Request,
    ) -> Result<Response, Failure> {
        let path = request
            .uri()
            .path_and_query()
            .map_or("/", |path| path.as_str());
        let longer = format!("{CONTROL}{path}").parse();
        *request.uri_mut() = longer.map_err(|_| NodeRefusal::NoRoute {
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
        let endpoint = self.endpoint(shard).map_err(|away| away.at(shard))?;
        let headers = request.headers_mut();
        end_to_end(headers);
        headers.remove(header::CONTENT_LENGTH);
        headers.insert(header::HOST, HeaderValue::from_static("allod"));
        headers.insert(CREDENTIAL, self.credential(shard, &endpoint.nonce));
        loop {
            let (is_new, mut sender) = match self.take_idle(shard, &endpoint) {
                Some(sender) => (false, sender),
                None => {
                    let gone = Arc::clone(self).gone(shard, endpoint.clone());
                    (
                        true,
                        connection::open(&endpoint, gone)
                            .await
                            .map_err(|away| away.at(shard))?,
                    )
                }
            };
            match sender.try_send_request(request).await {
                Ok(mut response) => {
                    response
                        .headers_mut()
                        .remove(RECOGNISED)
                        .ok_or_else(|| Away::NoAnswer.at(shard))?;
                    end_to_end(response.headers_mut());
                    tokio::spawn(Arc::clone(self).keep_idle(shard, endpoint, sender));
                    return Ok(response.map(Body::new));
                }
                Err(mut error) => match error.take_message() {
                    Some(unsent) if !is_new => request = unsent,
                    Some(_) => return Err(Away::NoAnswer.at(shard)),
                    None => return Err(Away::InDoubt.at(shard)),
                },
            }
        }
    }

    fn endpoint(&self, shard: u8) -> Result<Endpoint, Away> {
        let members = self.members();
        let member = members
            .iter()
            .find(|member| member.row.shard == shard && member.is_up);
        let member = member.ok_or(if members.is_empty() {
            Away::Unknown
        } else {
            Away::Down
        })?;

        let ShardNotice {
            gateway,
            certificate,
            nonce,
            ..
        } = &member.row.notice;
        Ok(Endpoint {
            url: gateway.clone().ok_or(Away::NoGateway)?,
            certificate: *certificate,
            nonce: *nonce,
        })
    }

    /// Returns when the shard is no longer served from that endpoint. A new certificate there ends
    /// no call.
    async fn gone(self: Arc<Self>, shard: u8, endpoint: Endpoint) {
        while self
            .endpoint(shard)
            .is_ok_and(|now| now.url == endpoint.url && now.nonce == endpoint.nonce)
        {
            tokio::time::sleep(WATCH_PAUSE).await;
        }
    }

    fn take_idle(&self, shard: u8, endpoint: &Endpoint) -> Option<Sender> {
        let mut idle = locked(&self.idle);
        let idle = idle.get_mut(&shard)?;
        idle.retain(|(since, to, sender)| {
            since.elapsed() < IDLE_KEPT && to == endpoint && sender.is_ready()
        });
        idle.pop().map(|(.., sender)| sender)
    }

    /// Keeps a connection for another call, once its answer has been read.
    async fn keep_idle(self: Arc<Self>, shard: u8, endpoint: Endpoint, mut sender: Sender) {
        if sender.ready().await.is_ok() {
            let mut idle = locked(&self.idle);
            let idle = idle.entry(shard).or_default();
            if idle.len() < IDLE_MAX {
                idle.push((Instant::now(), endpoint, sender));
            }
        }
    }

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
fn end_to_end(headers: &mut HeaderMap) {
    for name in [
        header::CONNECTION,
        header::TRANSFER_ENCODING,
        header::EXPECT,
        header::UPGRADE,
    ] {
        headers.remove(name);
    }
}
