//! Calls one relay. Every answer is capped, and none is trusted beyond what its messages prove.

use std::{
    collections::HashSet,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_connect::{Cause, ConnectError, failures};
use allod_protocol::{
    model::{
        pass::PassId,
        relay::{Board, MailboxName, MailboxSecret, NamedBy, RelayAccess, RelayUrl},
    },
    step::effect::Urgency,
    wire::card::CardAddress,
};
use data_encoding::{BASE64, HEXLOWER};
use http::{Method, Request};
use itertools::Itertools;
use serde::{
    Serialize,
    de::{DeserializeOwned, IgnoredAny},
};
use tokio::sync::Semaphore;

use super::allowance_proof::{self, AllowanceProof};
use super::credentials::Credentials;
use super::json::{
    Backup, BackupVersion, BoardPage, Item, OpenRequest, Opened, Posted, ProblemCode,
    PushSubscription, ReadMailbox, ReadRequest, ReadResponse, ReaderRequest, RefusalBody,
    RefusedMailboxes, RelayInfo, ReserveMailbox, ReserveRequest, StoredVersion, WAIT_MAX_S,
    WithdrawCardsRequest, from_hex, is_cursor,
};
use crate::{
    failed_path::FailedPath,
    failure::{Failure, NodeRefusal},
    http_client::{Connection, HttpCall, Reach, Route, WebError, host_and_port},
    lease::Lease,
    system::{Environment, Instant, locked},
};

/// How long a call may take, beside the wait of a read. A relay may have to fetch a domain's file
/// first.
const CALL_TIMEOUT: Duration = Duration::from_secs(15);
/// Twice what an honest relay sends at most.
const ANSWER_MAX_BYTES: u64 = 8 << 20;
/// Posts to mailboxes that are under way, each on a connection. Further ones wait for their turn.
const CONCURRENT_POSTS_MAX: usize = 32;
/// The further time for fetching a backup, which is how long a relay goes on sending.
const BACKUP_WAIT_S: u64 = 70;
/// The slowest line that is waited for, which is 260 kbit/s.
const BYTES_PER_MILLISECOND: u64 = 32;

/// The limits at which a relay stops taking our posts or mailboxes, whoever they are for.
const BLOCKING_LIMITS: [&str; 5] = [
    "frame_bytes_a_day",
    "bytes_a_day",
    "network_bytes_a_day",
    "mailboxes_a_day",
    "size_bytes",
];

/// Why a call failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RelayError {
    /// Somebody else named it, and it is not at a public address. Or the proxy's URL is unusable.
    NotAllowed,
    /// There was no answer, or only its proxy's. A post may have been stored all the same. A relay
    /// whose proxy waits for its login counts as down too, so that nothing for it is given up.
    Unreachable,
    /// What answered does not speak this protocol.
    NotARelay,
    Refused {
        code: ProblemCode,
        limit: Option<String>,
    },
}

impl RelayError {
    /// Whether the same call may succeed later.
    pub(super) fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable => true,
            Self::Refused { code, .. } => matches!(code, ProblemCode::Limit | ProblemCode::Failed),
            Self::NotAllowed | Self::NotARelay => false,
        }
    }

    /// Whether the relay has said that it has no such mailbox, card or route.
    pub(super) fn is_not_found(&self) -> bool {
        matches!(
            self,
            Self::Refused {
                code: ProblemCode::NotFound,
                ..
            }
        )
    }

    /// The failure that a person reads. It repeats none of the relay's own text.
    #[must_use]
    pub fn to_failure(&self, relay: &RelayUrl) -> Failure {
        if *self == Self::Unreachable
            && let Some(path) = FailedPath::to_relay(relay)
        {
            return path.into();
        }

        let relay = relay.to_string();
        match self {
            Self::NotAllowed => NodeRefusal::RelayNotAllowed { relay },
            Self::Unreachable => NodeRefusal::RelayUnreachable { relay },
            Self::NotARelay => NodeRefusal::NotARelay { relay },
            Self::Refused { code, .. } => match code {
                ProblemCode::Limit => NodeRefusal::RelayLimit { relay },
                ProblemCode::Unproven => NodeRefusal::RelayUnproven { relay },
                ProblemCode::Banned => NodeRefusal::RelayBanned { relay },
                ProblemCode::NotFound => NodeRefusal::RelayLacks { relay },
                ProblemCode::Over => NodeRefusal::RelayOver { relay },
                ProblemCode::Failed => NodeRefusal::RelayFailed { relay },
                ProblemCode::Malformed | ProblemCode::Forbidden | ProblemCode::TooLarge => {
                    NodeRefusal::RelayRefused { relay }
                }
            },
        }
        .into()
    }
}

/// The part of a read by which a relay remembers its mailboxes, so that later reads need not name
/// them.
pub struct Reader {
    /// Whoever has it reads these mailboxes, so it is never stored.
    pub secret: MailboxSecret,
    /// The cursor in the last answer that arrived.
    pub after: Option<String>,
    /// The mailboxes that are no longer to be read.
    pub forget: Vec<MailboxName>,
    /// The peers' mailboxes whose presence is to be reported from now on.
    pub track: Vec<MailboxName>,
    /// Those whose presence is no longer to be reported.
    pub untrack: Vec<MailboxName>,
}

/// A client for one relay. Its clones share their connections.
///
/// # Errors
/// Each call fails with a [`RelayError`]. [`RelayError::Refused`] carries the relay's own code.
/// After [`RelayError::Unreachable`], the request may still have taken effect.
#[derive(Clone)]
pub struct RelayClient {
    state: Arc<ClientState>,
    credentials: Credentials,
}

struct ClientState {
    access: RelayAccess,
    /// `None` if the relay may not be contacted.
    connection: Option<Box<dyn Connection>>,
    environment: &'static dyn Environment,
    post_permits: Semaphore,
    /// When the last call ended, and whether a relay answered it.
    last_call: Mutex<Option<(Instant, bool)>>,
    /// When the relay last refused a call for one of the limits in [`BLOCKING_LIMITS`].
    limited_at: Mutex<Option<Instant>>,
    /// What each call shows of a company's key. A person has none.
    proofs: Mutex<Vec<AllowanceProof>>,
    lease: Lease,
}

impl RelayClient {
    /// Creates a client without contacting the relay.
    #[must_use]
    pub fn new(environment: &'static dyn Environment, access: &RelayAccess) -> Self {
        Self::with_lease(environment, access, Lease::default())
    }

    /// A client whose calls wait for this lease. A node that was replaced must neither post nor
    /// empty the mailboxes.
    pub(super) fn with_lease(
        environment: &'static dyn Environment,
        access: &RelayAccess,
        lease: Lease,
    ) -> Self {
        let connection =
            choose_route(access, environment).and_then(|route| environment.connect(route));
        let state = Arc::new(ClientState {
            access: access.clone(),
            connection,
            environment,
            post_permits: Semaphore::new(CONCURRENT_POSTS_MAX),
            last_call: Mutex::default(),
            limited_at: Mutex::default(),
            proofs: Mutex::default(),
            lease,
        });
        Self {
            state,
            credentials: Credentials::default(),
        }
    }

    /// A clone that shows these credentials with each of its calls.
    #[must_use]
    pub fn with_credentials(&self, credentials: Credentials) -> Self {
        Self {
            state: Arc::clone(&self.state),
            credentials,
        }
    }

    /// Cuts its connections. Every later call of it and its clones fails.
    pub(super) fn shut_down(&self) {
        self.state.post_permits.close();
        if let Some(connection) = &self.state.connection {
            connection.shut_down();
        }
    }

    /// Shows these proofs with every later call of this client and its clones, so that the
    /// company's allowance applies if it has one.
    pub fn set_allowance_proofs(&self, proofs: Vec<AllowanceProof>) {
        *locked(&self.state.proofs) = proofs;
    }

    /// The relay's address.
    #[must_use]
    pub fn url(&self) -> &RelayUrl {
        &self.state.access.url
    }

    /// The way by which it calls the relay. `None` if the relay may not be contacted.
    #[must_use]
    pub fn route(&self) -> Option<Route> {
        choose_route(&self.state.access, self.state.environment)
    }

    /// Whether the relay answered the last call, if that ended within this time.
    #[must_use]
    pub fn answered_within(&self, time: Duration) -> Option<bool> {
        let (ended_at, answered) = (*locked(&self.state.last_call))?;
        if ended_at.elapsed() <= time {
            Some(answered)
        } else {
            None
        }
    }

    /// Whether the relay refused a call within this time, for a limit that stops all our posts or
    /// mailboxes.
    #[must_use]
    pub fn was_limited_within(&self, time: Duration) -> bool {
        locked(&self.state.limited_at).is_some_and(|at| at.elapsed() <= time)
    }

    /// Like [`RelayClient::fetch_info`], but a relay that takes longer than this counts as
    /// unreachable.
    pub async fn fetch_info_within(&self, time: Duration) -> Result<RelayInfo, RelayError> {
        let about = self
            .state
            .environment
            .timeout(time, self.fetch_info())
            .await;
        about.unwrap_or_else(|| self.record_outcome(Err(RelayError::Unreachable)))
    }

    /// Fetches the relay's description of itself.
    pub async fn fetch_info(&self) -> Result<RelayInfo, RelayError> {
        let about: RelayInfo = self
            .call(Method::GET, "relay".to_owned(), None, Vec::new(), 0)
            .await?;
        if about.format == 1 {
            Ok(about)
        } else {
            Err(RelayError::NotARelay)
        }
    }

    /// Opens a mailbox, or renews it.
    pub async fn open_mailbox(&self, secret: &MailboxSecret) -> Result<Opened, RelayError> {
        let path = mailbox_path(secret.name());
        self.call(Method::PUT, path, Some(secret), Vec::new(), 0)
            .await
    }

    /// Opens or renews mailboxes, and returns the names of those that a limit kept closed. It fails
    /// if that is all of them.
    pub async fn open_mailboxes(
        &self,
        secrets: &[MailboxSecret],
    ) -> Result<HashSet<MailboxName>, RelayError> {
        let request = OpenRequest {
            secrets: secrets.iter().map(encode_secret).collect(),
        };
        self.call_for_mailboxes("mailboxes", &request).await
    }

    /// Opens the mailbox for the answers to a call at the mailbox `callee`. Where our own limits
    /// are reached, the relay opens it for our pass there, or for the visit to a counter.
    pub async fn open_mailbox_for_call(
        &self,
        secret: &MailboxSecret,
        callee: MailboxName,
    ) -> Result<Opened, RelayError> {
        let callee = HEXLOWER.encode(&callee.0);
        let path = format!("{}?calls={callee}", mailbox_path(secret.name()));
        self.call(Method::PUT, path, Some(secret), Vec::new(), 0)
            .await
    }

    /// Reserves passes at open mailboxes and at the counters in our credentials. Returns the names
    /// of the mailboxes that were refused.
    pub async fn reserve_passes(
        &self,
        mailboxes: &[(MailboxSecret, Vec<PassId>)],
    ) -> Result<HashSet<MailboxName>, RelayError> {
        let to_request = |(secret, passes): &(MailboxSecret, Vec<PassId>)| ReserveMailbox {
            secret: encode_secret(secret),
            passes: passes.iter().map(|id| HEXLOWER.encode(&id.0)).collect(),
        };
        let request = ReserveRequest {
            mailboxes: mailboxes.iter().map(to_request).collect(),
        };
        self.call_for_mailboxes("passes", &request).await
    }

    /// Posts a request about several mailboxes, and returns the names of those that were refused.
    async fn call_for_mailboxes(
        &self,
        path: &str,
        request: &(impl Serialize + Sync),
    ) -> Result<HashSet<MailboxName>, RelayError> {
        let body = serde_json::to_vec(request).map_err(|_| RelayError::NotAllowed)?;
        let RefusedMailboxes { refused } = self
            .call(Method::POST, path.to_owned(), None, body, 0)
            .await?;
        let names = refused.iter().filter_map(|name| from_hex(name));
        Ok(names.map(MailboxName).collect())
    }

    /// Closes a mailbox, and the quote request that uses it. One that is not there counts as
    /// closed.
    pub async fn close_mailbox(&self, secret: &MailboxSecret) -> Result<(), RelayError> {
        let path = mailbox_path(secret.name());
        self.call::<IgnoredAny>(Method::DELETE, path, Some(secret), Vec::new(), 0)
            .await?;
        Ok(())
    }

    /// Posts to somebody's mailbox. Posting the same bytes again changes nothing, unless they are a
    /// frame.
    pub async fn post_to_mailbox(
        &self,
        to: MailboxName,
        post: Vec<u8>,
    ) -> Result<Posted, RelayError> {
        self.post_with_urgency(to, post, Urgency::Routine).await
    }

    /// Like [`RelayClient::post_to_mailbox`]. With news, the relay wakes the mailbox's owner if she
    /// has asked for that. Its answer does not tell.
    pub async fn post_with_urgency(
        &self,
        to: MailboxName,
        post: Vec<u8>,
        urgency: Urgency,
    ) -> Result<Posted, RelayError> {
        let path = match urgency {
            Urgency::Routine => mailbox_path(to),
            Urgency::News => mailbox_path(to) + "?wake=1",
        };
        let permit = self
            .state
            .environment
            .timeout(CALL_TIMEOUT, self.state.post_permits.acquire())
            .await;
        let _permit = permit.and_then(Result::ok).ok_or(RelayError::Unreachable)?;
        self.call(Method::POST, path, None, post, 0).await
    }

    /// Posts a marker to our own mailbox for openings. No flood keeps that out.
    pub async fn post_marker(
        &self,
        secret: &MailboxSecret,
        post: Vec<u8>,
    ) -> Result<(), RelayError> {
        let path = mailbox_path(secret.name());
        self.call::<IgnoredAny>(Method::POST, path, Some(secret), post, 0)
            .await?;
        Ok(())
    }

    /// Deletes one opening from our mailbox. One that is not there counts as deleted.
    pub async fn delete_opening(
        &self,
        secret: &MailboxSecret,
        post: [u8; 16],
    ) -> Result<(), RelayError> {
        let path = format!(
            "{}/posts/{}",
            mailbox_path(secret.name()),
            HEXLOWER.encode(&post)
        );
        self.call::<IgnoredAny>(Method::DELETE, path, Some(secret), Vec::new(), 0)
            .await?;
        Ok(())
    }

    /// Files an encoded [`allod_protocol::wire::card::FiledCard`]. That also opens the mailbox, and
    /// lets it take openings. The secret of `counter` can withdraw the card.
    ///
    /// # Errors
    /// [`ProblemCode::Over`] if the relay has a later filing of the same shard.
    pub async fn file_card(
        &self,
        secret: &MailboxSecret,
        counter: Option<MailboxName>,
        card: Vec<u8>,
    ) -> Result<Opened, RelayError> {
        let mut path = mailbox_path(secret.name()) + "/card";
        if let Some(counter) = counter {
            path = format!("{path}?counter={}", HEXLOWER.encode(&counter.0));
        }
        self.call(Method::PUT, path, Some(secret), card, 0).await
    }

    /// Withdraws the cards of the counters in our credentials, except those that were filed with
    /// the mailbox `kept`. `codes` are the names of our codes.
    ///
    /// # Errors
    /// [`ProblemCode::NotFound`] from an older relay.
    pub async fn withdraw_cards(
        &self,
        kept: MailboxName,
        codes: &[[u8; 16]],
    ) -> Result<(), RelayError> {
        let request = WithdrawCardsRequest {
            keep: HEXLOWER.encode(&kept.0),
            codes: codes.iter().map(|name| HEXLOWER.encode(name)).collect(),
        };
        let body = serde_json::to_vec(&request).map_err(|_| RelayError::NotAllowed)?;
        self.call::<IgnoredAny>(Method::POST, "cards/withdraw".to_owned(), None, body, 0)
            .await?;
        Ok(())
    }

    /// Fetches one card that is filed at this address, unverified. The request has no headers, so
    /// it does not say who scans, and a browser sends it without a preflight.
    pub async fn fetch_card(&self, address: CardAddress) -> Result<Option<Vec<u8>>, RelayError> {
        let key = HEXLOWER.encode(&address.key);
        let name = HEXLOWER.encode(&address.name);
        let request = Request::get(format!("{}/v1/cards/{key}/{name}", self.url())).body(None);

        match self.send(request, 0, Ok).await {
            Ok(card) => Ok(Some(card)),
            Err(RelayError::Refused {
                code: ProblemCode::NotFound,
                ..
            }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Sets where and when the relay wakes us for an open mailbox, or with `None` has it forget
    /// that.
    pub async fn set_push(
        &self,
        secret: &MailboxSecret,
        subscription: Option<&PushSubscription>,
    ) -> Result<(), RelayError> {
        let path = mailbox_path(secret.name()) + "/push";
        let (method, body) = match subscription {
            Some(subscription) => {
                let body = serde_json::to_vec(subscription).map_err(|_| RelayError::NotAllowed)?;
                (Method::PUT, body)
            }
            None => (Method::DELETE, Vec::new()),
        };
        self.call::<IgnoredAny>(method, path, Some(secret), body, 0)
            .await?;
        Ok(())
    }

    /// Posts to a board. A quote request needs the secret of its open mailbox at this relay.
    pub async fn post_to_board(
        &self,
        board: &Board,
        post: Vec<u8>,
        secret: Option<&MailboxSecret>,
    ) -> Result<Posted, RelayError> {
        self.call(Method::POST, format!("boards/{board}"), secret, post, 0)
            .await
    }

    /// Reads our mailboxes after their cursors, and waits this long if they have nothing new.
    /// Dropping the future ends the wait at the relay too. A crowded relay answers at once, so a
    /// caller must pace its reads.
    pub async fn read_mailboxes(
        &self,
        mailboxes: &[(MailboxSecret, Option<String>)],
        wait: Duration,
    ) -> Result<ReadResponse, RelayError> {
        self.read(None, mailboxes, wait).await
    }

    /// Like [`RelayClient::read_mailboxes`]. With a reader, it also reads the mailboxes that the
    /// relay remembers for it, and waits only if it names none.
    pub async fn read(
        &self,
        reader: Option<Reader>,
        mailboxes: &[(MailboxSecret, Option<String>)],
        wait: Duration,
    ) -> Result<ReadResponse, RelayError> {
        let read = read_request(reader.as_ref(), mailboxes, wait);
        let body = serde_json::to_vec(&read).map_err(|_| RelayError::NotAllowed)?;
        self.call(Method::POST, "read".to_owned(), None, body, read.wait_s)
            .await
    }

    /// Fetches the version of the backup that this secret has.
    pub async fn fetch_backup_version(
        &self,
        secret: &MailboxSecret,
    ) -> Result<BackupVersion, RelayError> {
        let path = backup_path(secret) + "/version";
        let StoredVersion { version } = self
            .call(Method::GET, path, Some(secret), Vec::new(), 0)
            .await?;
        BackupVersion::parse(&version).ok_or(RelayError::NotARelay)
    }

    /// Stores a backup as `version`, in place of the `expected` one.
    ///
    /// # Errors
    /// [`ProblemCode::Over`] if the relay has another version.
    pub async fn put_backup(
        &self,
        secret: &MailboxSecret,
        expected: BackupVersion,
        version: BackupVersion,
        backup: Vec<u8>,
    ) -> Result<(), RelayError> {
        let path = format!(
            "{}?expected={expected}&version={version}",
            backup_path(secret)
        );
        self.call::<IgnoredAny>(Method::PUT, path, Some(secret), backup, 0)
            .await?;
        Ok(())
    }

    /// Fetches a backup, if there is one.
    pub async fn fetch_backup(
        &self,
        secret: &MailboxSecret,
    ) -> Result<Option<Vec<u8>>, RelayError> {
        let path = backup_path(secret);
        let answer = self
            .call(Method::GET, path, Some(secret), Vec::new(), BACKUP_WAIT_S)
            .await;
        match answer {
            Ok(Backup { body }) => BASE64
                .decode(body.as_bytes())
                .map(Some)
                .map_err(|_| RelayError::NotARelay),
            Err(RelayError::Refused {
                code: ProblemCode::NotFound,
                ..
            }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Deletes the `expected` backup. One that is not there counts as deleted.
    ///
    /// # Errors
    /// [`ProblemCode::Over`] if the relay has another version.
    pub async fn delete_backup(
        &self,
        secret: &MailboxSecret,
        expected: BackupVersion,
    ) -> Result<(), RelayError> {
        let path = format!("{}?expected={expected}", backup_path(secret));
        self.call::<IgnoredAny>(Method::DELETE, path, Some(secret), Vec::new(), 0)
            .await?;
        Ok(())
    }

    /// Reads one page of a board.
    pub async fn read_board(
        &self,
        board: &Board,
        after: Option<&str>,
    ) -> Result<BoardPage, RelayError> {
        let after = after.unwrap_or_default();
        if !is_cursor(after) {
            return Err(RelayError::NotARelay);
        }

        let path = format!("boards/{board}?after={after}");
        self.call(Method::GET, path, None, Vec::new(), 0).await
    }

    /// Sends one request with our credentials, and parses its answer as JSON.
    async fn call<T: DeserializeOwned>(
        &self,
        method: Method,
        path: String,
        secret: Option<&MailboxSecret>,
        body: Vec<u8>,
        wait_s: u64,
    ) -> Result<T, RelayError> {
        let request = self.build_request(method, &path, secret, body);
        let parse =
            |bytes: Vec<u8>| serde_json::from_slice(&bytes).map_err(|_| RelayError::NotARelay);
        self.send(request, wait_s, parse).await
    }

    /// Waits for the lease, sends one request, and parses its answer. `wait_s` is how long the
    /// relay may hold the answer back.
    async fn send<T>(
        &self,
        request: http::Result<Request<Option<Vec<u8>>>>,
        wait_s: u64,
        parse: fn(Vec<u8>) -> Result<T, RelayError>,
    ) -> Result<T, RelayError> {
        if !self.state.lease.wait_until_held().await || self.state.post_permits.is_closed() {
            return Err(RelayError::Unreachable);
        }

        if let NamedBy::Us { proxy: Some(proxy) } = &self.state.access.named_by
            && proxy.url().is_none()
        {
            return self.record_outcome(Err(RelayError::Unreachable));
        }

        let connection = self
            .state
            .connection
            .as_ref()
            .ok_or(RelayError::NotAllowed)?;
        let Ok(request) = request else {
            return self.record_outcome(Err(RelayError::NotAllowed));
        };

        let body_bytes = request.body().as_ref().map_or(0, Vec::len);
        let timeout = CALL_TIMEOUT + Duration::from_secs(wait_s) + transfer_time(body_bytes);
        let server = host_and_port(request.uri());
        let call = HttpCall {
            request,
            timeout,
            answer_max_bytes: ANSWER_MAX_BYTES,
        };
        let answer = connection.send(call).await.map_err(|error| match error {
            WebError::NotAllowed => RelayError::NotAllowed,
            _ => RelayError::Unreachable,
        });
        let (status, bytes) = match answer {
            Ok(answer) => answer,
            Err(error) => return self.record_outcome(Err(error)),
        };

        let outcome = match status {
            200..300 => parse(bytes),
            _ => Err(parse_refusal(status, &bytes)),
        };
        if let Some((host, port)) = server {
            let is_down = matches!(outcome, Err(RelayError::Unreachable));
            let failure = is_down.then(|| ConnectError::new(Cause::ServerError, ""));
            failures::record(&host, port, failure);
        }
        self.record_outcome(outcome)
    }

    fn build_request(
        &self,
        method: Method,
        path: &str,
        secret: Option<&MailboxSecret>,
        body: Vec<u8>,
    ) -> http::Result<Request<Option<Vec<u8>>>> {
        let mut request = Request::builder()
            .method(&method)
            .uri(format!("{}/v1/{path}", self.url()));
        if let Some(secret) = secret {
            request = request.header("authorization", format!("Bearer {}", encode_secret(secret)));
        }
        let proofs = locked(&self.state.proofs).iter().join(",");
        if !proofs.is_empty() {
            request = request.header(allowance_proof::HEADER, proofs);
        }
        for (name, value) in self.credentials.to_headers() {
            if !value.is_empty() {
                request = request.header(name, value);
            }
        }

        // With a content type of its own, a browser would send a preflight first.
        let has_body = !matches!(method, Method::GET | Method::DELETE);
        request.body(has_body.then_some(body))
    }

    /// Records what a call's outcome shows about the relay, and passes it on.
    fn record_outcome<T>(&self, outcome: Result<T, RelayError>) -> Result<T, RelayError> {
        let answered = matches!(outcome, Ok(_) | Err(RelayError::Refused { .. }));
        *locked(&self.state.last_call) = Some((Instant::now(), answered));
        if let Err(RelayError::Refused {
            code: ProblemCode::Limit,
            limit: Some(name),
        }) = &outcome
            && BLOCKING_LIMITS.contains(&name.as_str())
        {
            *locked(&self.state.limited_at) = Some(Instant::now());
        }
        outcome
    }
}

/// The body of a read.
pub(super) fn read_request(
    reader: Option<&Reader>,
    mailboxes: &[(MailboxSecret, Option<String>)],
    wait: Duration,
) -> ReadRequest {
    let reader = reader.map(|reader| ReaderRequest {
        secret: encode_secret(&reader.secret),
        forget: encode_names(&reader.forget),
        track: encode_names(&reader.track),
        untrack: encode_names(&reader.untrack),
        after: reader.after.clone(),
    });
    let to_request = |(secret, after): &(MailboxSecret, Option<String>)| ReadMailbox {
        secret: encode_secret(secret),
        after: after.clone(),
    };
    ReadRequest {
        mailboxes: mailboxes.iter().map(to_request).collect(),
        wait_s: wait.as_secs().min(WAIT_MAX_S),
        reader,
    }
}

/// How long a slow line takes for this many bytes.
pub(super) fn transfer_time(bytes: usize) -> Duration {
    Duration::from_millis(bytes as u64 / BYTES_PER_MILLISECOND)
}

/// How a relay is reached, or `None` if it may not be contacted.
fn choose_route(access: &RelayAccess, environment: &dyn Environment) -> Option<Route> {
    let is_plain_http = access.url.as_str().starts_with("http:");
    match &access.named_by {
        NamedBy::Others if is_plain_http => environment
            .is_served_locally()
            .then_some(Route::Direct(Reach::Any)),
        NamedBy::Others => Some(Route::System(Reach::PublicOnly)),
        NamedBy::Us { proxy: None } => Some(Route::System(Reach::Any)),
        NamedBy::Us { proxy: Some(proxy) } => proxy.url().map(|url| Route::Proxy(url.to_owned())),
    }
}

fn parse_refusal(status: u16, bytes: &[u8]) -> RelayError {
    match serde_json::from_slice(bytes) {
        Ok(RefusalBody { error }) => RelayError::Refused {
            code: error.code,
            limit: error.limit,
        },
        Err(_) if status == 413 => RelayError::Refused {
            code: ProblemCode::TooLarge,
            limit: None,
        },
        Err(_) if status >= 500 || status == 429 => RelayError::Unreachable,
        Err(_) => RelayError::NotARelay,
    }
}

impl Item {
    /// The post's bytes, or `None` if the body is not Base64.
    #[must_use]
    pub fn decode_body(&self) -> Option<Vec<u8>> {
        BASE64.decode(self.body.as_bytes()).ok()
    }

    /// The tag of the network that has sent an opening.
    #[must_use]
    pub fn decode_sender(&self) -> Option<u64> {
        from_hex(self.sender.as_ref()?).map(u64::from_be_bytes)
    }
}

fn encode_secret(secret: &MailboxSecret) -> String {
    HEXLOWER.encode(secret.expose())
}

fn encode_names(names: &[MailboxName]) -> Vec<String> {
    names.iter().map(|name| HEXLOWER.encode(&name.0)).collect()
}

fn backup_path(secret: &MailboxSecret) -> String {
    mailbox_path(secret.name()) + "/backup"
}

fn mailbox_path(name: MailboxName) -> String {
    format!("mailboxes/{}", HEXLOWER.encode(&name.0))
}
