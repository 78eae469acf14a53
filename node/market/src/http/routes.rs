//! The routes of a market (`docs/PROTOCOL.md` §25).

use std::{
    collections::HashSet,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use allod_core::market::json::{
    BACKUP_MAX_BYTES, BOXES_PER_READ_MAX, Backup, BackupVersion, Opened, Posted, ReadRequest,
    ReadResponse, StoredVersion, WAIT_MAX_S, from_hex,
};
use allod_protocol::{
    model::{
        limits::{OFFER_MAX_BYTES, POST_MAX_BYTES},
        market::{Board, BoxName, BoxSecret},
    },
    peer::domain::CheckResult,
    wire::{frame::Frame, post::Post},
};
use axum::http::{HeaderMap, Method, Request};
use data_encoding::{BASE64, HEXLOWER};
use hyper::body::Incoming;
use serde_json::json;
use tokio::time::{Instant, timeout_at};

use super::{MeteredBody, Server};
use crate::{
    limits::READ_MAX_BYTES,
    notice::{self, BoardEntry},
    quota::{ClientAddress, Share},
    refusal::{Refusal, RequestResult},
    store::Ledger,
};

const NO_ROUTE: Refusal =
    Refusal::NotFound("There is no such route. GET /v1/market describes this market.");

impl Server {
    /// Passes a request under `/v1/` to its handler, and returns the body of the answer. `share` is
    /// the request's place in the limit on concurrent requests.
    pub(super) async fn route(
        &self,
        request: Request<Incoming>,
        from: ClientAddress,
        share: Share,
    ) -> RequestResult<MeteredBody> {
        let (head, body) = request.into_parts();
        let path = head.uri.path().strip_prefix("/v1/").ok_or(NO_ROUTE)?;
        let query = head.uri.query().unwrap_or_default();
        let store = &self.context.store;
        let owned_box = authorized_box(&head.headers);
        let require_owner = |name: &str| -> RequestResult<BoxName> {
            let name = parse_box_name(name)?;
            if owned_box != Some(name) {
                return Err(Refusal::Forbidden);
            }
            Ok(name)
        };

        match (&head.method, path.split_once('/').unwrap_or((path, ""))) {
            (&Method::OPTIONS, _) => Ok(MeteredBody::default()),
            (&Method::GET, ("market", "")) => self.json_body(&self.about, from),
            (method, ("boxes", rest)) if let Some(name) = rest.strip_suffix("/backup") => {
                self.route_backup(method, require_owner(name)?, query, body, from)
                    .await
            }
            (&Method::GET, ("boxes", rest))
                if let Some(name) = rest.strip_suffix("/backup/version") =>
            {
                let name = require_owner(name)?;
                let version = self
                    .read_fairly(from, move |ledger| ledger.backup_version(name))
                    .await?;
                let version = version.to_string();
                self.json_body(&StoredVersion { version }, from)
            }
            (&Method::PUT, ("boxes", name)) => {
                let name = require_owner(name)?;
                let created = store
                    .write(move |ledger| ledger.open_box(name, from))
                    .await?;
                self.json_body(&Opened { created }, from)
            }
            (&Method::DELETE, ("boxes", name)) => {
                let name = require_owner(name)?;
                store.write(move |ledger| ledger.close_box(name)).await?;
                self.json_body(&json!({}), from)
            }
            (&Method::POST, ("boxes", name)) => {
                let body = self.receive_body(body, POST_MAX_BYTES, from).await?;
                self.post_to_box(parse_box_name(name)?, body, from).await
            }
            (&Method::POST, ("boards", board)) => {
                let body = self.receive_body(body, OFFER_MAX_BYTES, from).await?;
                self.post_to_board(
                    self.parse_carried_board(board)?,
                    body.bytes,
                    owned_box,
                    from,
                )
                .await
            }
            (&Method::GET, ("boards", board)) => self.read_board(board, query, from).await,
            (&Method::POST, ("read", "")) => {
                let (boxes, wait) =
                    parse_read(&self.receive_body(body, READ_MAX_BYTES, from).await?.bytes)?;
                self.read_boxes(boxes, wait, from, share).await
            }
            _ => Err(NO_ROUTE),
        }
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
        name: BoxName,
        query: &str,
        body: Incoming,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let expected = parse_version_parameter(query, "expected")?;
        let store = &self.context.store;
        let bodies = self.backup_bodies.clone();
        match *method {
            Method::GET => {
                self.read_fairly(from, move |ledger| {
                    let body = BASE64.encode(&ledger.load_backup(name, from)?);
                    MeteredBody::json(&Backup { body }, &bodies, from)
                })
                .await
            }
            Method::PUT => {
                let version = parse_version_parameter(query, "version")?;
                let body = Self::receive_body_in(&bodies, body, BACKUP_MAX_BYTES, from).await?;
                store
                    .write(move |ledger| {
                        ledger.put_backup(name, from, expected, version, body.as_ref())
                    })
                    .await?;
                self.json_body(&json!({}), from)
            }
            Method::DELETE => {
                store
                    .write(move |ledger| ledger.delete_backup(name, expected))
                    .await?;
                self.json_body(&json!({}), from)
            }
            _ => Err(NO_ROUTE),
        }
    }

    /// Delivers a post to a box, and answers with its id. A frame of a live connection stays in
    /// memory. A quote, a choice or a kept message is stored on disk.
    async fn post_to_box(
        &self,
        to: BoxName,
        body: MeteredBody,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let id = Post::id(&body.bytes);
        // The sealed bytes are stored from the body, so their copy is dropped.
        match notice::parse_post(&body.bytes)? {
            Post::Frame(frame) => {
                let part = Frame::decode(&frame).ok().map(|frame| frame.part);
                drop(frame);
                let MeteredBody {
                    bytes,
                    shares: _shares,
                } = body;
                // A frame is not written to disk, so it needs no transaction.
                self.context
                    .store
                    .read(move |ledger| ledger.post_frame(to, from, part, (id, bytes)))
                    .await?;
            }
            mut post => {
                if let Post::Kept { sealed, .. } = &mut post {
                    *sealed = Vec::new();
                }
                self.write_with_proof(from, move |ledger| {
                    ledger.post_message(to, from, &post, body.as_ref())
                })
                .await?;
            }
        }

        let id = HEXLOWER.encode(&id);
        self.json_body(&Posted { id }, from)
    }

    /// Posts a wish, an offer or a withdrawal. A wish needs `owned_box`, whose secret came with it.
    async fn post_to_board(
        &self,
        board: Board,
        body: Vec<u8>,
        owned_box: Option<BoxName>,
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
            Post::Wish(wish) => ledger.post_wish(
                wish,
                &entry,
                &body,
                owned_box.ok_or(Refusal::Forbidden)?,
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

    /// Reads boxes after their cursors, and long-polls for up to `wait` if they are empty. A read
    /// that waits releases its `request` share, so that it crowds out no other request. If there is
    /// no capacity for waiting, it is answered at once.
    async fn read_boxes(
        &self,
        boxes: Arc<[(BoxName, String)]>,
        wait: Duration,
        from: ClientAddress,
        request: Share,
    ) -> RequestResult<MeteredBody> {
        let deadline = Instant::now() + wait;
        let waiting_shares = if wait.is_zero() {
            None
        } else {
            self.reserve_waiting(boxes.len(), from)
        };
        let mut watch = None;
        if waiting_shares.is_some() {
            drop(request);
            // The watching begins before the first read, so that no post falls between them.
            let names = boxes.iter().map(|(name, _)| *name).collect();
            watch = Some(self.watchers.watch(names));
        }

        loop {
            let cursors = Arc::clone(&boxes);
            let bodies = self.bodies.clone();
            let reading = self.read_fairly(from, move |ledger| {
                let mail = ledger.read_boxes(&cursors, from)?;
                Ok((
                    mail == ReadResponse::default(),
                    MeteredBody::json(&mail, &bodies, from)?,
                ))
            });
            let (is_empty, answer) = reading.await?;

            let Some(watch) = &watch else {
                return Ok(answer);
            };
            if !is_empty || timeout_at(deadline, watch.woken.notified()).await.is_err() {
                return Ok(answer);
            }
        }
    }

    /// Reserves capacity for one waiting read that watches this many `boxes`. Returns `None`, and
    /// counts that in the metrics, if a limit is reached.
    fn reserve_waiting(&self, boxes: usize, from: ClientAddress) -> Option<[Share; 2]> {
        let (Ok(read), Ok(watched)) = (
            self.waiting_reads.try_acquire(Some(from), 1),
            self.watched_boxes.try_acquire(Some(from), boxes),
        ) else {
            self.counters
                .waits_cut_short
                .fetch_add(1, Ordering::Relaxed);
            return None;
        };
        Some([read, watched])
    }

    /// Runs a read on the database's thread, with only a few at a time from each IPv4 address or
    /// IPv6 /48. The permit moves into the job, so that hanging up does not release it early.
    async fn read_fairly<T: Send + 'static>(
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

    /// Parses a board's name, and refuses it unless this market carries that board.
    fn parse_carried_board(&self, board: &str) -> RequestResult<Board> {
        let board = Board::parse(board).filter(|board| self.context.config.carried.includes(board));
        board.ok_or(Refusal::NotFound(
            "This market carries no board of this name.",
        ))
    }
}

/// The boxes of a read with their cursors, each once, and its wait.
type ParsedRead = (Arc<[(BoxName, String)]>, Duration);

/// Parses the body of `POST /v1/read` into the boxes that its secrets open, each with its cursor,
/// and how long the read may wait.
fn parse_read(body: &[u8]) -> RequestResult<ParsedRead> {
    /// Longer than any cursor of ours. A longer one is cut, and stays unknown.
    const CURSOR_MAX_LETTERS: usize = 64;
    let read: ReadRequest = serde_json::from_slice(body)
        .map_err(|_| Refusal::Malformed("The body is not a read's JSON."))?;
    if read.boxes.len() > BOXES_PER_READ_MAX {
        return Err(Refusal::TooLarge);
    }

    let mut boxes = Vec::with_capacity(read.boxes.len());
    let mut seen_names = HashSet::new();
    for requested in read.boxes {
        let name = box_name_from_secret(&requested.secret)
            .ok_or(Refusal::Malformed("A secret is 64 hexadecimal digits."))?;
        if seen_names.insert(name) {
            let after = requested.after.unwrap_or_default();
            let cursor = after.chars().take(CURSOR_MAX_LETTERS).collect();
            boxes.push((name, cursor));
        }
    }

    let wait = Duration::from_secs(read.wait_s.min(WAIT_MAX_S));
    Ok((boxes.into(), wait))
}

fn query_parameter<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    query
        .split('&')
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

/// Parses a backup's version from the query parameter `name`. Older clients send none, which gives
/// `BackupVersion::NONE`.
fn parse_version_parameter(query: &str, name: &str) -> RequestResult<BackupVersion> {
    let Some(text) = query_parameter(query, name) else {
        return Ok(BackupVersion::NONE);
    };
    BackupVersion::parse(text).ok_or(Refusal::Malformed("A version is 32 hexadecimal digits."))
}

/// The box whose secret the request bears.
fn authorized_box(headers: &HeaderMap) -> Option<BoxName> {
    let authorization = headers.get("authorization")?.to_str().ok()?;
    let (scheme, secret) = authorization.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("bearer") {
        return None;
    }
    box_name_from_secret(secret)
}

/// Derives a box's name from its secret in hexadecimal. `None` if the text is not a secret.
fn box_name_from_secret(secret: &str) -> Option<BoxName> {
    Some(BoxSecret::from_bytes(from_hex(secret)?).name())
}

fn parse_box_name(text: &str) -> RequestResult<BoxName> {
    from_hex(text)
        .map(BoxName)
        .ok_or(Refusal::Malformed("A box's name is 32 hexadecimal digits."))
}
