//! Reads the boards of standing offers, and caches them in memory with their cursors.
//!
//! A market may lie or never end. So each offer is verified, a read stops at its deadline and goes
//! on next time, and a board that is too large is cut off.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex},
};

use allod_core::{
    market::{
        client::{MarketClient, MarketError},
        json::{BoardPage, PAGE_MAX},
    },
    system::locked,
};
use allod_protocol::{
    model::{
        market::{Board, MarketUrl},
        time::Timestamp,
    },
    wire::post::{Post, SignedOffer},
};
use data_encoding::HEXLOWER;
use tokio::time::{Instant, timeout_at};

/// What is kept of one board at one market. It has room for about 5,000 offers of the usual size.
const BOARD_MAX_BYTES: usize = 8 << 20;
/// Two boards at each of three markets. The one that was read longest ago goes first.
const BOARDS_MAX: usize = 6;
/// The most pages in one read, which is twice what a full board has.
const PAGES_MAX: usize = 100;

type Shared = Arc<tokio::sync::Mutex<Cached>>;

/// The boards that were read last. It shows what the user looks for, so `lock` drops it.
#[derive(Default)]
pub struct Boards(Mutex<VecDeque<(MarketUrl, Board, Shared)>>);

/// How far a board was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    Whole,
    Part,
}

impl Boards {
    pub fn forget(&self) {
        locked(&self.0).clear();
    }

    /// Reads what is new on a board. What was read before a failure is kept.
    pub async fn read(
        &self,
        client: &MarketClient,
        board: &Board,
        now: Timestamp,
        end: Instant,
    ) -> Result<Extent, MarketError> {
        let shared = self.entry(client.url(), board);
        for number in 0..PAGES_MAX {
            let after = shared.lock().await.cursor.clone();
            let page = match timeout_at(end, client.read_board(board, after.as_deref())).await {
                Ok(Ok(page)) => page,
                Ok(Err(error)) => {
                    // The cursor may be what the client refused, and would be refused forever.
                    shared
                        .lock()
                        .await
                        .cursor
                        .take_if(|_| error == MarketError::NotAMarket);
                    return Err(error);
                }
                Err(_) if number == 0 => return Err(MarketError::Unreachable),
                Err(_) => break,
            };
            let mut cached = shared.lock().await;
            let more = page.more;

            // Another read of this board may have come further meanwhile.
            if cached.cursor != after {
                continue;
            }
            if cached.take(page, board, now) == Extent::Part {
                break;
            }
            if !more {
                return Ok(Extent::Whole);
            }
        }
        Ok(Extent::Part)
    }

    /// The offers that are cached of a board. Some may have ended.
    pub async fn offers(&self, market: &MarketUrl, board: &Board) -> Vec<Arc<SignedOffer>> {
        let found = locked(&self.0)
            .iter()
            .find(|entry| (&entry.0, &entry.1) == (market, board))
            .map(|entry| Arc::clone(&entry.2));
        let Some(shared) = found else {
            return Vec::new();
        };

        shared
            .lock()
            .await
            .offers
            .values()
            .map(|(offer, _)| Arc::clone(offer))
            .collect()
    }

    fn entry(&self, market: &MarketUrl, board: &Board) -> Shared {
        let mut all = locked(&self.0);
        let place = all
            .iter()
            .position(|entry| (&entry.0, &entry.1) == (market, board));
        let shared = place
            .and_then(|place| all.remove(place))
            .map(|entry| entry.2)
            .unwrap_or_default();
        all.push_front((market.clone(), board.clone(), Arc::clone(&shared)));
        all.truncate(BOARDS_MAX);
        shared
    }
}

#[derive(Default)]
struct Cached {
    cursor: Option<String>,
    /// Each offer with the size of its post, by the id that its bytes give it.
    offers: BTreeMap<String, (Arc<SignedOffer>, usize)>,
}

impl Cached {
    /// Applies one page. If it does not fit, the next read starts over, so that it sees what has
    /// ended meanwhile.
    fn take(&mut self, page: BoardPage, board: &Board, now: Timestamp) -> Extent {
        if page.restarted || self.cursor.is_none() {
            self.offers.clear();
        }

        for id in &page.gone {
            self.offers.remove(id);
        }

        self.offers
            .retain(|_, (signed, _)| signed.offer.until > now);
        let mut room =
            BOARD_MAX_BYTES.saturating_sub(self.offers.values().map(|(_, bytes)| bytes).sum());
        for bytes in page
            .items
            .iter()
            .take(PAGE_MAX)
            .filter_map(|item| item.decode_body())
        {
            let Ok(Post::Offer(signed)) = Post::decode(&bytes) else {
                continue;
            };

            let offer = &signed.offer;
            let belongs = offer.category == board.category
                && offer.areas.iter().any(|at| at.overlaps(&board.country));
            if !belongs || offer.until <= now || offer.is_postdated(now) {
                continue;
            }
            let Some(left) = room.checked_sub(bytes.len()) else {
                self.cursor = None;
                return Extent::Part;
            };

            if self
                .offers
                .insert(
                    HEXLOWER.encode(&Post::id(&bytes)),
                    (signed.into(), bytes.len()),
                )
                .is_none()
            {
                room = left;
            }
        }

        self.cursor = Some(page.next.chars().take(256).collect());
        Extent::Whole
    }
}
