//! Reads the boards of quote requests at the company's markets, in the background and on request.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use allod_handlers::{
    relays::own_relays::{self, WAIT_MAX},
    server::{Api, Reply},
};
use allod_protocol::{
    exchanges::offers::SELLING_SHARD,
    model::relay::{Board, Category, QuoteRequestId, RelayUrl},
    peer::relays::Relay,
    step::command::{EventKind, WatchEvent},
    wire::post::QuoteRequest,
};
use allod_runtime::{relay::client::RelayClient, system::locked};
use allod_text::time_text::now;
use futures::future::join_all;
use tokio::time::{Instant, sleep, timeout};

use super::boards::{Boards, QuoteRequestLocation, decode_quote_requests};

/// A board is read once a round, but within these bounds, since the relay names its own round.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// The pause after a relay gave no usable answer.
const RETRY_PAUSE: Duration = Duration::from_secs(10);
/// How many pages of one relay are read at full speed. They fill the cache twice over.
const PAGE_BURST: u32 = 2_500;
/// Beyond those, one more page is read in this time. That is eight times the design's million
/// quote requests a day.
const PAGE_INTERVAL: Duration = Duration::from_secs(1);

/// The cached boards, and how far each relay has been read.
#[derive(Default)]
pub struct BoardSync {
    boards: Mutex<Boards>,
    relays: Mutex<BTreeMap<RelayUrl, Arc<MarketSync>>>,
}

/// The state of reading one relay.
#[derive(Default)]
struct MarketSync {
    /// Only the task that holds this lock reads the relay.
    rate_limit: tokio::sync::Mutex<PageRateLimit>,
    /// Whether the last sync reached the end of every board.
    is_current: Mutex<bool>,
}

/// Slows down the reading of a board that never ends.
#[derive(Default)]
struct PageRateLimit {
    /// When the pages so far would have been read, at one for each [`PAGE_INTERVAL`].
    busy_until: Option<Instant>,
}

impl PageRateLimit {
    fn allows_page(&self, now: Instant) -> bool {
        self.busy_until
            .is_none_or(|until| until < now + PAGE_INTERVAL * PAGE_BURST)
    }

    fn record_page(&mut self, now: Instant) {
        self.busy_until = Some(self.busy_until.unwrap_or(now).max(now) + PAGE_INTERVAL);
    }
}

impl BoardSync {
    /// Locks the cached boards.
    pub fn boards(&self) -> MutexGuard<'_, Boards> {
        locked(&self.boards)
    }

    /// Follows these markets from now on, and forgets what all others listed.
    pub fn follow(&self, clients: &[(Relay, RelayClient)]) {
        let selling: Vec<_> = clients
            .iter()
            .map(|(relay, _)| relay.clone())
            .filter(|relay| !relay.sells.is_empty())
            .collect();
        self.boards().follow(&selling);

        let mut states = locked(&self.relays);
        let mut followed = BTreeMap::new();
        for relay in selling {
            let state = states.get(&relay.url).cloned().unwrap_or_default();
            followed.insert(relay.url, state);
        }
        *states = followed;
    }

    /// The relays whose boards are not read to their end.
    pub fn lagging_relays(&self) -> Vec<RelayUrl> {
        let states = locked(&self.relays);
        states
            .iter()
            .filter(|(_, state)| !*locked(&state.is_current))
            .map(|(url, _)| url.clone())
            .collect()
    }

    /// Whether a quote request has left the boards of its category. That is known only while all of
    /// them are read to their end.
    pub fn is_quote_request_gone(&self, quote_request: QuoteRequestId, category: Category) -> bool {
        let urls: Vec<_> = locked(&self.relays).keys().cloned().collect();
        let is_current = self.lagging_relays().is_empty();
        let boards = self.boards();
        let is_followed = urls
            .iter()
            .flat_map(|url| boards.boards_at(url))
            .any(|board| board.category == category);
        is_current
            && is_followed
            && !boards.is_truncated()
            && boards.locate(quote_request).is_none()
    }

    /// Reads what is new at one relay. Returns whether all of it was read.
    async fn sync_relay(&self, api: &Api, client: &RelayClient) -> bool {
        let Some(state) = locked(&self.relays).get(client.url()).cloned() else {
            return true;
        };

        let mut rate_limit = state.rate_limit.lock().await;
        let mut unread = self.boards().boards_at(client.url());
        let mut is_current = true;

        // Each board gets one page in turn, so that a long one holds up no other.
        while !unread.is_empty() && rate_limit.allows_page(Instant::now()) {
            for board in std::mem::take(&mut unread) {
                let has_more = self.read_page(api, client, &board, &mut rate_limit).await;
                match has_more {
                    Some(true) => unread.push(board),
                    Some(false) => {}
                    // The relay answers, so its other boards may still be readable.
                    None if client.answered_within(RETRY_PAUSE) == Some(true) => is_current = false,
                    None => {
                        state.set_current(false);
                        return false;
                    }
                }
            }
        }

        let is_current = is_current && unread.is_empty();
        state.set_current(is_current);
        is_current
    }

    /// Reads the next page of a board into the cache, and announces its new quote requests. Returns
    /// whether another page follows, or `None` if there was no usable answer.
    async fn read_page(
        &self,
        api: &Api,
        client: &RelayClient,
        board: &Board,
        rate_limit: &mut PageRateLimit,
    ) -> Option<bool> {
        let after = self.boards().cursor(client.url(), board)?;
        let page = client.read_board(board, Some(&after)).await.ok()?;
        if page.more {
            rate_limit.record_page(Instant::now());
        }

        let new_quote_requests = self
            .boards()
            .apply_page((client.url(), board), &after, &page, now())
            .ok()?;
        if !new_quote_requests.is_empty() {
            let event = |id: QuoteRequestId| WatchEvent {
                id: Some(id.to_full_string()),
                ..WatchEvent::new(EventKind::QuoteRequest, now())
            };
            api.event_buffer()
                .push(new_quote_requests.into_iter().map(event));
        }
        Some(page.more)
    }
}

impl MarketSync {
    fn set_current(&self, is_current: bool) {
        *locked(&self.is_current) = is_current;
    }
}

/// Follows the boards of one market. It never returns.
pub async fn sync_forever(api: &Api, client: &RelayClient) {
    let sync = api.state::<BoardSync>();
    let mut round = None;
    loop {
        sync.boards().expire(now());
        let is_current = sync.sync_relay(api, client).await;
        if round.is_none() || !is_current {
            round = client
                .fetch_info()
                .await
                .ok()
                .map(|info| Duration::from_secs(info.round_s));
        }

        let pause = match round {
            Some(round) if is_current => round.clamp(PAUSE_MIN, PAUSE_MAX),
            _ => RETRY_PAUSE,
        };
        sleep(pause).await;
    }
}

/// Reads what is new at all our relays, for at most [`WAIT_MAX`].
pub async fn sync_now(api: &Api) -> Reply<()> {
    if !works_at_relays(api) {
        return Ok(());
    }

    let sync = api.state::<BoardSync>();
    let clients = own_relays::clients(api).await?;
    sync.follow(&clients);
    sync.boards().expire(now());

    let looks = clients.iter().map(|(_, client)| async {
        let timed_out = timeout(WAIT_MAX, sync.sync_relay(api, client))
            .await
            .is_err();
        if timed_out && let Some(state) = locked(&sync.relays).get(client.url()) {
            state.set_current(false);
        }
    });
    join_all(looks).await;
    Ok(())
}

/// Returns a quote request with its key, and reads its page again if the cache no longer has the
/// key. It is `None` if no market lists the quote request now.
pub async fn fetch_quote_request(api: &Api, id: QuoteRequestId) -> Reply<Option<QuoteRequest>> {
    let location = api.state::<BoardSync>().boards().locate(id);
    let (board, pages) = match location {
        None => return Ok(None),
        Some(QuoteRequestLocation::Cached(quote_request)) => return Ok(Some(quote_request)),
        Some(QuoteRequestLocation::OnPage(board, pages)) => (board, pages),
    };

    let mut failure = None;
    for (relay, after) in pages {
        let client = own_relays::client(api, &relay).await?;
        match client.read_board(&board, Some(&after)).await {
            Ok(page) => {
                if let Some((_, quote_request)) =
                    decode_quote_requests(&page).find(|(listed, _)| *listed == id)
                {
                    return Ok(Some(quote_request));
                }
            }
            Err(error) => failure = Some(error.to_failure(&relay)),
        }
    }

    failure.map_or(Ok(None), Err)
}

/// Whether this node reads boards, posts and takes choices. Of a company's shards only one does.
pub fn works_at_relays(api: &Api) -> bool {
    api.shard().is_none_or(|shard| shard == SELLING_SHARD)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quote_request_is_not_called_closed_before_its_boards_are_read() {
        assert!(
            !BoardSync::default()
                .is_quote_request_gone(QuoteRequestId::from_bytes([1; 16]), Category::Energy)
        );
    }

    #[test]
    fn a_board_that_never_ends_is_read_slowly() {
        let mut allowance = PageRateLimit::default();
        let start = Instant::now();
        let mut pages_at = |now| {
            std::iter::from_fn(|| {
                allowance
                    .allows_page(now)
                    .then(|| allowance.record_page(now))
            })
            .take(10_000)
            .count()
        };
        assert_eq!(pages_at(start), PAGE_BURST as usize);
        assert_eq!(pages_at(start + PAGE_INTERVAL * 60), 60);
        assert_eq!(
            pages_at(start + PAGE_INTERVAL * 1_000_000),
            PAGE_BURST as usize
        );
    }
}
