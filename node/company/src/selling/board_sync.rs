//! Reads the boards of wishes at our markets, in the background and whenever somebody asks.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use allod_app::{
    markets::{self, own_markets::WAIT_MAX},
    server::Api,
};
use allod_core::{failure::Failure, market::client::MarketClient, system::locked};
use allod_formats::time_text::now;
use allod_protocol::{
    exchanges::offers::SELLING_SHARD,
    model::market::{Board, Category, MarketUrl, WishId},
    peer::markets::Market,
    step::command::WatchEvent,
    wire::post::Wish,
};
use futures::future::join_all;
use tokio::time::{Instant, sleep, timeout};

use super::boards::{Boards, Whole, wishes_of};
use crate::shards::HasShards;

/// The event that tells of a new wish.
pub const EVENT: &str = "intent";
/// A board is read once a round, but within these bounds, since the market names its own round.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// The pause after a market gave no usable answer.
const RETRY: Duration = Duration::from_secs(10);
/// How many pages of one market are read at full speed. They fill the cache twice over.
const PAGES_AT_ONCE: u32 = 2_500;
/// Beyond those, one more page is read in this time. That is eight times the design's million
/// wishes a day.
const PAGE_EVERY: Duration = Duration::from_secs(1);

/// The cache, and how its reading goes.
#[derive(Default)]
pub struct BoardSync {
    boards: Mutex<Boards>,
    readings: Mutex<BTreeMap<MarketUrl, Arc<MarketSync>>>,
}

/// The reading of one market.
#[derive(Default)]
struct MarketSync {
    /// Whoever holds this reads.
    turn: tokio::sync::Mutex<PageRateLimit>,
    /// Whether the last look reached the end of every board.
    is_current: Mutex<bool>,
}

/// Slows down the reading of a board that never ends.
#[derive(Default)]
struct PageRateLimit {
    /// When all pages so far are paid for.
    paid: Option<Instant>,
}

impl PageRateLimit {
    fn is_left(&self, now: Instant) -> bool {
        self.paid
            .is_none_or(|paid| paid < now + PAGE_EVERY * PAGES_AT_ONCE)
    }

    fn spend(&mut self, now: Instant) {
        self.paid = Some(self.paid.unwrap_or(now).max(now) + PAGE_EVERY);
    }
}

impl BoardSync {
    pub fn boards(&self) -> MutexGuard<'_, Boards> {
        locked(&self.boards)
    }

    /// Follows these markets from now on, and forgets what all others listed.
    pub fn follow(&self, ours: &[(Market, MarketClient)]) {
        let selling = Vec::from_iter(
            ours.iter()
                .map(|(market, _)| market.clone())
                .filter(|one| !one.sells.is_empty()),
        );
        self.boards().follow(&selling);
        let mut readings = locked(&self.readings);
        let reading = |market: Market| {
            (
                market.url.clone(),
                readings.get(&market.url).cloned().unwrap_or_default(),
            )
        };
        *readings = selling.into_iter().map(reading).collect();
    }

    /// The markets whose boards are not read to their end.
    pub fn behind(&self) -> Vec<MarketUrl> {
        let readings = locked(&self.readings);
        readings
            .iter()
            .filter(|(_, reading)| !*locked(&reading.is_current))
            .map(|(url, _)| url.clone())
            .collect()
    }

    /// Whether a wish has left the boards of its category. That is known only while all of them are
    /// read to their end.
    pub fn has_lost(&self, wish: WishId, category: Category) -> bool {
        let markets = Vec::from_iter(locked(&self.readings).keys().cloned());
        let is_current = self.behind().is_empty();
        let boards = self.boards();
        let is_followed = markets
            .iter()
            .flat_map(|url| boards.boards_at(url))
            .any(|board| board.category == category);
        is_current && is_followed && !boards.is_cut() && boards.whole(wish).is_none()
    }

    /// Reads what is new at one market. Returns whether all of it was read.
    async fn look(&self, api: &Api, client: &MarketClient) -> bool {
        let Some(reading) = locked(&self.readings).get(client.url()).cloned() else {
            return true;
        };

        let mut allowance = reading.turn.lock().await;
        let mut unread = self.boards().boards_at(client.url());
        let mut is_current = true;

        // Each board gets one page in turn, so that a long one holds up no other.
        while !unread.is_empty() && allowance.is_left(Instant::now()) {
            for board in std::mem::take(&mut unread) {
                match self.read_page(api, client, &board, &mut allowance).await {
                    Some(true) => unread.push(board),
                    Some(false) => {}
                    None if client.answered_within(RETRY) == Some(true) => is_current = false,
                    None => return reading.ended(false),
                }
            }
        }
        reading.ended(is_current && unread.is_empty())
    }

    /// Returns whether another page follows, or `None` if there was no usable answer.
    async fn read_page(
        &self,
        api: &Api,
        client: &MarketClient,
        board: &Board,
        allowance: &mut PageRateLimit,
    ) -> Option<bool> {
        let after = self.boards().cursor(client.url(), board)?;
        let page = client.read_board(board, Some(&after)).await.ok()?;
        if page.more {
            allowance.spend(Instant::now());
        }

        let new = self
            .boards()
            .take((client.url(), board), &after, &page, now())
            .ok()?;
        if !new.is_empty() {
            let event = |id: WishId| WatchEvent {
                id: Some(id.long()),
                ..WatchEvent::new(EVENT, now())
            };
            api.event_buffer().push(new.into_iter().map(event));
        }
        Some(page.more)
    }
}

impl MarketSync {
    fn ended(&self, is_current: bool) -> bool {
        *locked(&self.is_current) = is_current;
        is_current
    }
}

/// Follows the boards of one market. It never returns.
pub async fn keep_following(api: &Api, client: &MarketClient) {
    let following = api.state::<BoardSync>();
    let mut round = None;
    loop {
        following.boards().expire(now());
        let is_current = following.look(api, client).await;
        if round.is_none() || !is_current {
            round = client
                .fetch_info()
                .await
                .ok()
                .map(|about| Duration::from_secs(about.round_s));
        }

        let pause = match round {
            Some(round) if is_current => round.clamp(PAUSE_MIN, PAUSE_MAX),
            _ => RETRY,
        };
        sleep(pause).await;
    }
}

/// Reads what is new at all our markets, for at most [`WAIT_MAX`].
pub async fn ask(api: &Api) -> Result<(), Failure> {
    if !works_at_markets(api) {
        return Ok(());
    }

    let following = api.state::<BoardSync>();
    let ours = markets::own_markets::clients(api).await?;
    following.follow(&ours);
    following.boards().expire(now());
    let looks = ours.iter().map(|(_, client)| async {
        if timeout(WAIT_MAX, following.look(api, client))
            .await
            .is_err()
            && let Some(reading) = locked(&following.readings).get(client.url())
        {
            reading.ended(false);
        }
    });
    join_all(looks).await;
    Ok(())
}

/// A wish with its key, which is read again if the cache no longer has that. `None` if no market
/// lists it now.
pub async fn whole(api: &Api, id: WishId) -> Result<Option<Wish>, Failure> {
    let known = api.state::<BoardSync>().boards().whole(id);
    let (board, pages) = match known {
        None => return Ok(None),
        Some(Whole::Here(wish)) => return Ok(Some(wish)),
        Some(Whole::OnPage(board, pages)) => (board, pages),
    };
    let mut failure = None;
    for (market, after) in pages {
        match markets::own_markets::client(api, &market)
            .await?
            .read_board(&board, Some(&after))
            .await
        {
            Ok(page) => {
                if let Some((_, wish)) = wishes_of(&page).find(|(listed, _)| *listed == id) {
                    return Ok(Some(wish));
                }
            }
            Err(error) => failure = Some(error.to_failure(&market)),
        }
    }
    failure.map_or(Ok(None), Err)
}

/// Whether this node reads boards, posts and takes choices. Of a company's shards only one does.
pub fn works_at_markets(api: &Api) -> bool {
    api.shards()
        .is_none_or(|shards| shards.own() == SELLING_SHARD)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wish_is_not_called_closed_before_its_boards_are_read() {
        assert!(!BoardSync::default().has_lost(WishId::from_bytes([1; 16]), Category::Energy));
    }

    #[test]
    fn a_board_that_never_ends_is_read_slowly() {
        let mut allowance = PageRateLimit::default();
        let start = Instant::now();
        let mut pages_at = |now| {
            std::iter::from_fn(|| allowance.is_left(now).then(|| allowance.spend(now)))
                .take(10_000)
                .count()
        };
        assert_eq!(pages_at(start), PAGES_AT_ONCE as usize);
        assert_eq!(pages_at(start + PAGE_EVERY * 60), 60);
        assert_eq!(
            pages_at(start + PAGE_EVERY * 1_000_000),
            PAGES_AT_ONCE as usize
        );
    }
}
