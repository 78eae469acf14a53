//! The routes of a relay (`docs/protocol/relay.md` §25).

use std::sync::Arc;

use allod_protocol::{
    model::{
        limits::{OFFER_MAX_BYTES, POST_MAX_BYTES},
        pass::{PASSES_PER_PEER, PassId},
        relay::{Board, MailboxName, MailboxSecret},
    },
    peer::domain::CheckResult,
    step::effect::Urgency,
    wire::post::Post,
};
use allod_runtime::relay::{
    allowance_proof::{self, AllowanceProof},
    credentials::Credentials,
    json::{
        BACKUP_MAX_BYTES, Backup, BackupVersion, MAILBOXES_PER_CALL_MAX, OpenRequest, Opened,
        Posted, RefusedMailboxes, RelayInfo, ReserveRequest, StoredVersion, from_hex,
    },
};
use axum::http::{HeaderMap, Method, Request};
use data_encoding::{BASE64, HEXLOWER};
use hyper::body::Incoming;
use serde_json::json;

use super::{MeteredBody, Server, seats::Seat};
use crate::{
    limits::{LISTED, READ_MAX_BYTES},
    notice::{self, BoardEntry},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
    store::{Caller, FrameHead, Ledger},
};

const NO_ROUTE: Refusal =
    Refusal::NotFound("There is no such route. GET /v1/relay describes this relay.");

impl Server {
    /// Passes a request under `/v1/` to its handler, and returns the body of the answer. `seat` is
    /// the request's place in the limit on concurrent requests.
    pub(super) async fn route(
        &self,
        request: Request<Incoming>,
        from: ClientAddress,
        seat: Seat,
    ) -> RequestResult<MeteredBody> {
        let (head, body) = request.into_parts();
        let path = head.uri.path().strip_prefix("/v1/").ok_or(NO_ROUTE)?;
        let from = self.identify(&head.headers, from).await?;
        let query = head.uri.query().unwrap_or_default();
        let store = &self.context.store;
        let owned_mailbox = authorized_mailbox(&head.headers);
        let caller = || self.read_credentials(&head.headers, from);
        let require_owner = |name: &str| -> RequestResult<MailboxName> {
            let name = parse_mailbox_name(name)?;
            if owned_mailbox != Some(name) {
                return Err(Refusal::Forbidden);
            }
            Ok(name)
        };

        match (&head.method, path.split_once('/').unwrap_or((path, ""))) {
            (&Method::OPTIONS, _) => Ok(MeteredBody::default()),
            (&Method::GET, ("relay", "")) => self.json_body(&self.describe_to(from), from),
            (&Method::POST, ("mailboxes", "")) => {
                let body = self.receive_body(body, READ_MAX_BYTES, from).await?;
                self.open_mailboxes(&body.bytes, caller()).await
            }
            (&Method::POST, ("passes", "")) => {
                let body = self.receive_body(body, READ_MAX_BYTES, from).await?;
                self.reserve_passes(&body.bytes, caller()).await
            }
            (method, ("mailboxes", rest)) if let Some(name) = rest.strip_suffix("/backup") => {
                self.route_backup(method, require_owner(name)?, query, body, from)
                    .await
            }
            (&Method::GET, ("mailboxes", rest))
                if let Some(name) = rest.strip_suffix("/backup/version") =>
            {
                let name = require_owner(name)?;
                let version = self
                    .read_fairly(from, move |ledger| ledger.backup_version(name))
                    .await?;
                let version = version.to_string();
                self.json_body(&StoredVersion { version }, from)
            }
            (&Method::PUT, ("mailboxes", rest)) if let Some(name) = rest.strip_suffix("/push") => {
                self.put_push(require_owner(name)?, body, from).await
            }
            (&Method::DELETE, ("mailboxes", rest))
                if let Some(name) = rest.strip_suffix("/push") =>
            {
                self.delete_push(require_owner(name)?, from).await
            }
            (&Method::PUT, ("mailboxes", rest)) if let Some(name) = rest.strip_suffix("/card") => {
                let name = require_owner(name)?;
                let counter = query_parameter(query, "counter").map(parse_mailbox_name);
                self.put_card(name, counter.transpose()?, body, caller())
                    .await
            }
            (&Method::POST, ("cards", "withdraw")) => self.withdraw_cards(body, caller()).await,
            (&Method::GET, ("cards", address)) => self.get_card(address, from).await,
            (&Method::DELETE, ("mailboxes", rest))
                if let Some((name, id)) = rest.split_once("/posts/") =>
            {
                self.delete_opening(require_owner(name)?, id, from).await
            }
            (&Method::PUT, ("mailboxes", name)) => {
                let name = require_owner(name)?;
                let callee = query_parameter(query, "calls").map(parse_mailbox_name);
                let callee = callee.transpose()?;
                let caller = caller();
                let opening = store.write(move |ledger| match callee {
                    Some(callee) => ledger.open_for_call(name, callee, &caller),
                    None => ledger.open_mailbox(name, ledger.account_of(&caller)?),
                });
                let created = opening.await?;
                self.json_body(&Opened { created }, from)
            }
            (&Method::DELETE, ("mailboxes", name)) => {
                let name = require_owner(name)?;
                store
                    .write(move |ledger| ledger.close_mailbox(name))
                    .await?;
                self.json_body(&json!({}), from)
            }
            (&Method::POST, ("mailboxes", name)) => {
                let body = self.receive_body(body, POST_MAX_BYTES, from).await?;
                let urgency = match query_parameter(query, "wake") {
                    Some("1") => Urgency::News,
                    _ => Urgency::Routine,
                };
                let to = parse_mailbox_name(name)?;
                self.post_to_mailbox(to, body, urgency, owned_mailbox, caller())
                    .await
            }
            (&Method::POST, ("boards", board)) => {
                let body = self.receive_body(body, OFFER_MAX_BYTES, from).await?;
                self.post_to_board(
                    self.parse_carried_board(board)?,
                    body.bytes,
                    owned_mailbox,
                    from,
                )
                .await
            }
            (&Method::GET, ("boards", board)) => self.read_board(board, query, from).await,
            (&Method::POST, ("read", "")) => {
                let body = self.receive_body(body, READ_MAX_BYTES, from).await?;
                self.read(body, from, seat).await
            }
            _ => Err(NO_ROUTE),
        }
    }

    /// Returns the company with an allowance that a request proves to come from, or else `address`.
    async fn identify(
        &self,
        headers: &HeaderMap,
        address: ClientAddress,
    ) -> RequestResult<ClientAddress> {
        let header = headers.get(allowance_proof::HEADER);
        let Some(value) = header.and_then(|value| value.to_str().ok()) else {
            return Ok(address);
        };

        let proofs = AllowanceProof::parse_header(value);
        self.read_fairly(address, move |ledger| ledger.identify(proofs, address))
            .await
    }

    /// Returns a caller with the counters and passes that it shows. A pass that is not signed for
    /// this relay is passed over.
    fn read_credentials(&self, headers: &HeaderMap, address: ClientAddress) -> Caller {
        let Credentials { counters, passes } = Credentials::from_headers(headers);
        let url = &self.context.config.url;
        Caller {
            address,
            counters: counters.iter().map(MailboxSecret::name).collect(),
            passes: passes.iter().filter_map(|pass| pass.verify(url)).collect(),
        }
    }

    /// The relay's description, with the limits that apply to this caller.
    fn describe_to(&self, caller: ClientAddress) -> RelayInfo {
        let mut about = self.about.clone();
        if let Some(allowance) = caller.allowance() {
            about.allowance = Some(allowance.customers);
            for limit in LISTED {
                let raised = allowance.raise(*limit);
                about.limits.insert(raised.name.to_owned(), raised.max);
            }
        }
        about
    }

    /// Opens the mailboxes whose secrets a body lists.
    async fn open_mailboxes(&self, body: &[u8], caller: Caller) -> RequestResult<MeteredBody> {
        let OpenRequest { secrets } = serde_json::from_slice(body)
            .map_err(|_| Refusal::Malformed("The body is not a list of secrets."))?;
        if secrets.len() > MAILBOXES_PER_CALL_MAX {
            return Err(Refusal::TooLarge);
        }
        let names = secrets.into_iter().map(|secret| parse_secret(&secret));
        let names: Vec<MailboxName> = names.collect::<Result<_, _>>()?;

        self.write_mailboxes(caller.address, move |ledger| {
            ledger.open_mailboxes(&names, ledger.account_of(&caller)?)
        })
        .await
    }

    /// Reserves the passes that a body lists.
    async fn reserve_passes(&self, body: &[u8], caller: Caller) -> RequestResult<MeteredBody> {
        let request: ReserveRequest = serde_json::from_slice(body)
            .map_err(|_| Refusal::Malformed("The body is not a list of mailboxes with passes."))?;
        if request.mailboxes.len() > MAILBOXES_PER_CALL_MAX {
            return Err(Refusal::TooLarge);
        }

        let mut mailboxes = Vec::new();
        for requested in request.mailboxes {
            if requested.passes.len() > PASSES_PER_PEER {
                return Err(Refusal::Malformed("A mailbox has two passes at most."));
            }
            let passes = requested.passes.iter().map(|id| from_hex(id).map(PassId));
            let passes = passes
                .collect::<Option<Vec<_>>>()
                .ok_or(Refusal::Malformed("A pass's id is 32 hexadecimal digits."))?;
            mailboxes.push((parse_secret(&requested.secret)?, passes));
        }

        self.write_mailboxes(caller.address, move |ledger| {
            ledger.reserve_all(&mailboxes, &caller)
        })
        .await
    }

    /// Runs a change of many mailboxes, and answers with those that it refused. That is as much
    /// work as a read, so it takes its turn like one.
    async fn write_mailboxes(
        &self,
        from: ClientAddress,
        work: impl FnOnce(&mut Ledger) -> RequestResult<Vec<MailboxName>> + Send + 'static,
    ) -> RequestResult<MeteredBody> {
        let permit = self.read_slots.acquire(from).await?;
        let writing = self.context.store.write(move |ledger| {
            let _permit = permit;
            work(ledger)
        });
        let refused = writing.await?;

        let refused = Vec::from_iter(refused.iter().map(|name| HEXLOWER.encode(&name.0)));
        self.json_body(&RefusedMailboxes { refused }, from)
    }

    /// Returns the page of a board that follows the query's cursor.
    async fn read_board(
        &self,
        board: &str,
        query: &str,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let after = query_parameter(query, "after")
            .unwrap_or_default()
            .to_owned();
        let board = self.parse_carried_board(board)?;
        let bodies = self.bodies.clone();
        self.read_fairly(from, move |ledger| {
            let page = ledger.read_board(&board, &after, from)?;
            MeteredBody::json(&page, &bodies, from)
        })
        .await
    }

    /// Fetches, stores or deletes the backup under a name whose secret the caller has shown.
    async fn route_backup(
        &self,
        method: &Method,
        name: MailboxName,
        query: &str,
        body: Incoming,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let store = &self.context.store;
        let bodies = self.backup_bodies.clone();
        match *method {
            Method::GET => {
                self.read_fairly(from, move |ledger| {
                    let (backup, account) = ledger.load_backup(name, from)?;
                    let body = BASE64.encode(&backup);
                    MeteredBody::json(&Backup { body }, &bodies, account)
                })
                .await
            }
            Method::PUT => {
                let expected = parse_version_parameter(query, "expected")?;
                let version = parse_version_parameter(query, "version")?;
                if version == BackupVersion::NONE {
                    return Err(Refusal::Malformed("A backup's version is not zeros."));
                }
                let body = Self::receive_body_in(&bodies, body, BACKUP_MAX_BYTES, from).await?;
                store
                    .write(move |ledger| {
                        ledger.put_backup(name, from, expected, version, body.as_ref())
                    })
                    .await?;
                self.json_body(&json!({}), from)
            }
            Method::DELETE => {
                let expected = parse_version_parameter(query, "expected")?;
                store
                    .write(move |ledger| ledger.delete_backup(name, expected))
                    .await?;
                self.json_body(&json!({}), from)
            }
            _ => Err(NO_ROUTE),
        }
    }

    /// Delivers a post to a mailbox, and answers with its id. A frame of a live connection stays in
    /// memory. All else is stored on disk. An opening that comes with the secret of its mailbox,
    /// as `owned_mailbox`, is a marker.
    async fn post_to_mailbox(
        &self,
        to: MailboxName,
        body: MeteredBody,
        urgency: Urgency,
        owned_mailbox: Option<MailboxName>,
        caller: Caller,
    ) -> RequestResult<MeteredBody> {
        let from = caller.address;
        let id = Post::id(&body.bytes);
        // The sealed bytes are stored from the body, so their copy is dropped.
        match notice::parse_post(&body.bytes)? {
            Post::Frame(frame) => {
                let head = FrameHead::decode(&frame);
                drop(frame);
                let MeteredBody {
                    bytes,
                    shares: _shares,
                    ..
                } = body;
                // A frame is not written to disk, so it needs no transaction.
                self.context
                    .store
                    .read(move |ledger| ledger.post_frame(to, &caller, head, (id, bytes)))
                    .await?;
            }
            Post::Opening { slot, body: copy } => {
                drop(copy);
                let posting = self.context.store.write(move |ledger| {
                    if owned_mailbox == Some(to) {
                        ledger.post_marker(to, body.as_ref())
                    } else {
                        ledger.post_opening(to, from, slot, body.as_ref())
                    }
                });
                posting.await?;
            }
            mut post => {
                if let Post::Relayed { sealed, .. } = &mut post {
                    *sealed = Vec::new();
                }
                self.write_with_proof(from, move |ledger| {
                    ledger.post_as(to, &caller, &post, body.as_ref())?;
                    if urgency == Urgency::News && matches!(post, Post::Relayed { .. }) {
                        ledger.mark_news(to)?;
                    }
                    Ok(())
                })
                .await?;
            }
        }

        let id = HEXLOWER.encode(&id);
        self.json_body(&Posted { id }, from)
    }

    /// Posts a quote request, an offer or a withdrawal. A quote request needs `owned_mailbox`,
    /// whose secret came with it.
    async fn post_to_board(
        &self,
        board: Board,
        body: Vec<u8>,
        owned_mailbox: Option<MailboxName>,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let post = notice::parse_post(&body)?;
        let id = Post::id(&body);
        let now = self.context.outside.now();
        let entry = BoardEntry::from_post(&post, id, board, &self.context.config.url)?;
        entry.check_not_ahead(now)?;
        if entry.is_open() && entry.until <= now {
            return Err(Refusal::Malformed("It has expired."));
        }

        let work = move |ledger: &mut Ledger| match &post {
            Post::QuoteRequest(quote_request) => ledger.post_quote_request(
                quote_request,
                &entry,
                &body,
                owned_mailbox.ok_or(Refusal::Forbidden)?,
                from,
            ),
            _ => ledger.post_offer(&entry, &body, from),
        };
        self.write_with_proof(from, work).await?;

        let id = HEXLOWER.encode(&id);
        self.json_body(&Posted { id }, from)
    }

    /// Runs `work` in a transaction. If it is refused only because a seller's key is unverified,
    /// this checks the key at the seller's domain and runs `work` once more.
    async fn write_with_proof(
        &self,
        from: ClientAddress,
        work: impl Fn(&mut Ledger) -> RequestResult<()> + Send + Sync + 'static,
    ) -> RequestResult<()> {
        let store = &self.context.store;
        let work = Arc::new(work);
        let retry = Arc::clone(&work);

        let claim = match store.write(move |ledger| work(ledger)).await {
            Err(Refusal::Unproven(claim)) => claim,
            outcome => return outcome,
        };
        match self
            .context
            .verify_claim(&self.proofs, &claim, from.site())?
            .await
        {
            CheckResult::Named => store.write(move |ledger| retry(ledger)).await,
            _ => Err(Refusal::Unproven(claim)),
        }
    }

    /// Runs a read on the database's thread, with only a few at a time from each IPv4 address or
    /// IPv6 /48. The permit moves into the job, so that hanging up does not release it early.
    pub(super) async fn read_fairly<T: Send + 'static>(
        &self,
        from: ClientAddress,
        work: impl FnOnce(&mut Ledger) -> RequestResult<T> + Send + 'static,
    ) -> RequestResult<T> {
        let permit = self.read_slots.acquire(from).await?;
        let with_permit = move |ledger: &mut Ledger| {
            let _permit = permit;
            work(ledger)
        };
        self.context.store.read(with_permit).await
    }

    /// Parses a board's name, and refuses it unless this relay carries that board.
    fn parse_carried_board(&self, board: &str) -> RequestResult<Board> {
        let board = Board::parse(board).filter(|board| self.context.config.carried.includes(board));
        board.ok_or(Refusal::NotFound(
            "This relay carries no board of this name.",
        ))
    }
}

fn query_parameter<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    query
        .split('&')
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

/// Parses a backup's version from the query parameter `name`.
fn parse_version_parameter(query: &str, name: &str) -> RequestResult<BackupVersion> {
    query_parameter(query, name)
        .and_then(BackupVersion::parse)
        .ok_or(Refusal::Malformed("A version is 32 hexadecimal digits."))
}

/// The mailbox whose secret the request bears.
fn authorized_mailbox(headers: &HeaderMap) -> Option<MailboxName> {
    let authorization = headers.get("authorization")?.to_str().ok()?;
    let (scheme, secret) = authorization.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("bearer") {
        return None;
    }
    parse_secret(secret).ok()
}

/// Derives the name of a mailbox or a reader from its secret in hexadecimal.
pub(super) fn parse_secret(secret: &str) -> RequestResult<MailboxName> {
    let bytes = from_hex(secret).ok_or(Refusal::Malformed("A secret is 64 hexadecimal digits."))?;
    Ok(MailboxSecret::from_bytes(bytes).name())
}

pub(super) fn parse_mailbox_name(text: &str) -> RequestResult<MailboxName> {
    from_hex(text).map(MailboxName).ok_or(Refusal::Malformed(
        "A mailbox's name is 32 hexadecimal digits.",
    ))
}
