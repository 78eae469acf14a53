//! The quote requests that a company has read on the boards of its markets, merged and in the order
//! in which they arrived.
//!
//! This is a cache in memory, which a start or an unlock fills again. No relay is trusted. An id is
//! computed from the quote request's own bytes, and a relay can remove only what no other lists.
//! When the cache is full, the market that fills most of it loses its oldest quote requests.
//!
//! A quote request's key is three quarters of its size and is needed only for a quote. So only the
//! newest keys are cached, and for any other request the cursor of its page, by which it can be
//! read again.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_protocol::{
    model::{
        limits::QUOTE_REQUEST_LIFETIME_MAX,
        relay::{Area, Board, BoardKind, QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    peer::relays::Relay,
    wire::post::{Inbox, Need, Post, QuoteRequest},
};
use allod_runtime::relay::json::{BoardPage, PAGE_MAX, is_cursor};
use data_encoding::HEXLOWER;

/// The most memory for quote requests, which holds over 100,000 with a short sentence.
const BYTES_MAX: usize = 48 << 20;
/// What a quote request takes beside its sentence: its row, three answers and its entries in three
/// maps.
const QUOTE_REQUEST_BYTES: usize = 400;
/// How many quote requests keep their key. That is 3 MiB.
const KEYS_MAX: usize = 2_000;
/// A quote request is open for the rest of its last day, and its owner's clock may be a day ahead.
const LIFETIME_SLACK: Duration = Duration::from_secs(2 * 86_400);

/// The open quote requests on the boards that we follow.
pub struct Boards {
    relays: BTreeMap<RelayUrl, FollowedRelay>,
    merged: MergedQuoteRequests,
    bytes_max: usize,
}

/// What we follow at one market.
#[derive(Default)]
struct FollowedRelay {
    areas: Vec<Area>,
    boards: BTreeMap<Board, BoardListing>,
}

/// What one market lists on one board.
#[derive(Default)]
struct BoardListing {
    /// The cursor from which the next page is read.
    cursor: Arc<str>,
    /// The number of each quote request, with the cursor that led to its page.
    quote_requests: BTreeMap<u64, Arc<str>>,
    bytes: usize,
    /// The latest end of a quote request that was evicted because the cache was full.
    truncated_until: Option<Timestamp>,
}

/// Each quote request once, under a number that grows.
#[derive(Default)]
struct MergedQuoteRequests {
    quote_requests: BTreeMap<u64, BoardQuoteRequest>,
    numbers: BTreeMap<QuoteRequestId, u64>,
    keys: BTreeMap<u64, Inbox>,
    last_number: u64,
}

/// One quote request on a board.
pub struct BoardQuoteRequest {
    pub id: QuoteRequestId,
    pub need: Need,
    /// How many markets list it.
    listed_by: u8,
}

/// Where a quote request can be had with its key.
#[derive(Debug, PartialEq, Eq)]
pub enum QuoteRequestLocation {
    Cached(QuoteRequest),
    /// On the page after this cursor, at each of these markets.
    OnPage(Board, Vec<(RelayUrl, Arc<str>)>),
}

/// A page that no honest relay sends. Nothing of it was applied.
#[derive(Debug, PartialEq, Eq)]
pub struct BadPage;

impl Default for Boards {
    fn default() -> Self {
        Self {
            relays: BTreeMap::new(),
            merged: MergedQuoteRequests::default(),
            bytes_max: BYTES_MAX,
        }
    }
}

impl Boards {
    /// Follows the boards of the categories and areas that we sell in at these markets, and drops
    /// all others.
    pub fn follow(&mut self, relays: &[Relay]) {
        let mut previous = std::mem::take(&mut self.relays);
        for relay in relays {
            // Quote requests outside our areas were skipped, so other areas need the boards from
            // their start.
            let reusable = previous
                .get_mut(&relay.url)
                .filter(|known| known.areas == relay.areas);
            self.relays
                .insert(relay.url.clone(), FollowedRelay::new(relay, reusable));
        }

        for followed in previous.into_values() {
            for mut listing in followed.boards.into_values() {
                listing.clear(&mut self.merged);
            }
        }
    }

    /// Applies the page that followed the cursor `after`, and returns the quote requests that are
    /// new. A page for a cursor or a board that is no longer followed changes nothing.
    pub fn apply_page(
        &mut self,
        (relay, board): (&RelayUrl, &Board),
        after: &str,
        page: &BoardPage,
        now: Timestamp,
    ) -> Result<Vec<QuoteRequestId>, BadPage> {
        let is_stuck = page.more && page.next == after;
        if page.items.len() > PAGE_MAX || !is_cursor(&page.next) || is_stuck {
            return Err(BadPage);
        }

        let Some(FollowedRelay { areas, boards }) = self.relays.get_mut(relay) else {
            return Ok(Vec::new());
        };
        let listing = match boards.get_mut(board) {
            Some(listing) if *listing.cursor == *after => listing,
            _ => return Ok(Vec::new()),
        };
        if page.restarted {
            listing.clear(&mut self.merged);
        }

        let mut new_quote_requests = Vec::new();
        let latest_end = now.after(QUOTE_REQUEST_LIFETIME_MAX + LIFETIME_SLACK);
        for (id, quote_request) in decode_quote_requests(page) {
            let need = &quote_request.need;
            let is_on_its_board =
                need.category == board.category && need.area.country() == board.country;
            let is_open = now < need.until() && need.until() <= latest_end;
            let is_in_area = areas.iter().any(|area| area.overlaps(&need.area));
            if is_on_its_board && is_open && is_in_area {
                let is_new = listing.add(&mut self.merged, id, quote_request);
                if is_new {
                    new_quote_requests.push(id);
                }
            }
        }

        for id in page.gone.iter().filter_map(|hex| parse_hex_id(hex)) {
            if let Some(&number) = self.merged.numbers.get(&id) {
                listing.remove(&mut self.merged, number);
            }
        }

        listing.cursor = page.next.as_str().into();
        self.evict_to_limit();
        new_quote_requests.retain(|id| self.merged.numbers.contains_key(id));
        Ok(new_quote_requests)
    }

    /// Drops the quote requests whose last day is over. Markets do not announce that.
    pub fn expire(&mut self, now: Timestamp) {
        let mut expired = Vec::new();
        for (number, quote_request) in &self.merged.quote_requests {
            if quote_request.need.until() <= now {
                expired.push(*number);
            }
        }

        for followed in self.relays.values_mut() {
            for listing in followed.boards.values_mut() {
                for number in &expired {
                    listing.remove(&mut self.merged, *number);
                }
                listing.truncated_until.take_if(|until| *until <= now);
            }
        }
    }

    /// Allocates the next number, for a customer's quote request that is listed among these.
    pub fn allocate_number(&mut self) -> u64 {
        self.merged.last_number += 1;
        self.merged.last_number
    }

    /// The highest number so far.
    pub fn last_number(&self) -> u64 {
        self.merged.last_number
    }

    /// The boards that we follow at a market.
    pub fn boards_at(&self, relay: &RelayUrl) -> Vec<Board> {
        self.relays
            .get(relay)
            .into_iter()
            .flat_map(|followed| followed.boards.keys().cloned())
            .collect()
    }

    /// The cursor from which a board's next page is read.
    pub fn cursor(&self, relay: &RelayUrl, board: &Board) -> Option<Arc<str>> {
        let listing = self.relays.get(relay)?.boards.get(board)?;
        Some(Arc::clone(&listing.cursor))
    }

    /// All quote requests by their numbers.
    pub fn quote_requests(&self) -> &BTreeMap<u64, BoardQuoteRequest> {
        &self.merged.quote_requests
    }

    /// The quote requests whose id begins with this text.
    pub fn find_by_prefix(&self, prefix: &str) -> impl Iterator<Item = &BoardQuoteRequest> {
        // The text fixes the id's leading bytes, and may fix some bits of the next one.
        let leading = QuoteRequestId::parse_prefix(prefix);
        let mut lowest = [0; 16];
        for (byte, given) in lowest.iter_mut().zip(leading.iter().flatten()) {
            *byte = *given;
        }
        let has_leading_bytes = move |id: &QuoteRequestId| {
            leading
                .as_ref()
                .is_some_and(|bytes| id.as_bytes().starts_with(bytes))
        };

        self.merged
            .numbers
            .range(QuoteRequestId::from_bytes(lowest)..)
            .take_while(move |(id, _)| has_leading_bytes(id))
            .filter(move |(id, _)| id.to_full_string().starts_with(prefix))
            .filter_map(|(_, number)| self.merged.quote_requests.get(number))
    }

    /// The quote request with its key, or where to read it again. It is `None` if no market lists
    /// it.
    pub fn locate(&self, id: QuoteRequestId) -> Option<QuoteRequestLocation> {
        let number = self.merged.numbers.get(&id)?;
        let need = self.merged.quote_requests.get(number)?.need.clone();
        if let Some(inbox) = self.merged.keys.get(number) {
            return Some(QuoteRequestLocation::Cached(QuoteRequest {
                need,
                inbox: inbox.clone(),
            }));
        }

        let board = Board::new(BoardKind::QuoteRequests, need.category, &need.area);
        let mut pages = Vec::new();
        for (url, followed) in &self.relays {
            if let Some(listing) = followed.boards.get(&board)
                && let Some(cursor) = listing.quote_requests.get(number)
            {
                pages.push((url.clone(), Arc::clone(cursor)));
            }
        }
        Some(QuoteRequestLocation::OnPage(board, pages))
    }

    /// Whether quote requests that may still be open were evicted because the cache was full.
    pub fn is_truncated(&self) -> bool {
        self.relays
            .values()
            .flat_map(|followed| followed.boards.values())
            .any(|listing| listing.truncated_until.is_some())
    }

    /// Evicts the oldest quote requests of the fullest board at the fullest market, until the cache
    /// is within its limit.
    fn evict_to_limit(&mut self) {
        while self
            .relays
            .values()
            .map(FollowedRelay::bytes)
            .sum::<usize>()
            > self.bytes_max
        {
            let relays = self.relays.values_mut();
            let Some(relay) = relays.max_by_key(|relay| relay.bytes()) else {
                return;
            };
            let listings = relay.boards.values_mut();
            let Some(listing) = listings.max_by_key(|listing| listing.bytes) else {
                return;
            };
            let Some(&oldest) = listing.quote_requests.keys().next() else {
                return;
            };

            let evicted_until = listing.remove(&mut self.merged, oldest);
            listing.truncated_until = evicted_until.max(listing.truncated_until);
        }
    }
}

impl FollowedRelay {
    /// The boards to follow at a market. Those that `previous` has are moved out of it, with their
    /// quote requests.
    fn new(relay: &Relay, mut previous: Option<&mut Self>) -> Self {
        let mut boards = BTreeMap::new();
        for category in &relay.sells {
            for area in &relay.areas {
                let board = Board::new(BoardKind::QuoteRequests, *category, area);
                let known = previous
                    .as_mut()
                    .and_then(|previous| previous.boards.remove(&board));
                boards.entry(board).or_insert(known.unwrap_or_default());
            }
        }

        Self {
            areas: relay.areas.clone(),
            boards,
        }
    }

    fn bytes(&self) -> usize {
        self.boards.values().map(|listing| listing.bytes).sum()
    }
}

impl BoardListing {
    /// Lists a quote request on this board. Returns whether no market has listed it so far.
    fn add(
        &mut self,
        merged: &mut MergedQuoteRequests,
        id: QuoteRequestId,
        quote_request: QuoteRequest,
    ) -> bool {
        let QuoteRequest { need, inbox } = quote_request;
        let is_new = !merged.numbers.contains_key(&id);
        if is_new {
            merged.last_number += 1;
        }
        let number = *merged.numbers.entry(id).or_insert(merged.last_number);
        let entry = merged
            .quote_requests
            .entry(number)
            .or_insert(BoardQuoteRequest {
                id,
                need,
                listed_by: 0,
            });

        let former_cursor = self.quote_requests.insert(number, Arc::clone(&self.cursor));
        if former_cursor.is_none() {
            entry.listed_by += 1;
            self.bytes += entry.bytes();
        }

        merged.keys.insert(number, inbox);
        if merged.keys.len() > KEYS_MAX {
            merged.keys.pop_first();
        }
        is_new
    }

    /// Removes a quote request from this board, and from the cache if no other market lists it.
    /// Returns its end, if it was listed here.
    fn remove(&mut self, merged: &mut MergedQuoteRequests, number: u64) -> Option<Timestamp> {
        self.quote_requests.remove(&number)?;
        let entry = merged.quote_requests.get_mut(&number)?;
        let until = entry.need.until();

        self.bytes -= entry.bytes();
        entry.listed_by -= 1;
        if entry.listed_by == 0 {
            merged.numbers.remove(&entry.id);
            merged.keys.remove(&number);
            merged.quote_requests.remove(&number);
        }
        Some(until)
    }

    fn clear(&mut self, merged: &mut MergedQuoteRequests) {
        while let Some(&number) = self.quote_requests.keys().next() {
            self.remove(merged, number);
        }
        *self = Self::default();
    }
}

impl BoardQuoteRequest {
    fn bytes(&self) -> usize {
        QUOTE_REQUEST_BYTES + self.need.says.len()
    }
}

/// Parses a quote request's id as a relay writes it.
fn parse_hex_id(hex: &str) -> Option<QuoteRequestId> {
    let bytes = HEXLOWER.decode(hex.as_bytes()).ok()?;
    Some(QuoteRequestId::from_bytes(bytes.try_into().ok()?))
}

/// The valid quote requests of a page, each under the id of its own bytes.
pub fn decode_quote_requests(
    page: &BoardPage,
) -> impl Iterator<Item = (QuoteRequestId, QuoteRequest)> {
    page.items.iter().filter_map(|item| {
        let bytes = item.decode_body()?;
        let Ok(Post::QuoteRequest(quote_request)) = Post::decode(&bytes) else {
            return None;
        };
        Some((Post::id(&bytes).into(), quote_request))
    })
}

#[cfg(test)]
mod tests;
