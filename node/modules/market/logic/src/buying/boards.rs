//! Reads the boards of standing offers, and caches them in memory with their cursors.
//!
//! A relay may lie or never end. So each offer is verified, a read stops at its deadline and goes
//! on next time, and a board that is too large is cut off.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex},
};

use allod_protocol::{
    model::{
        relay::{Board, RelayUrl},
        time::Timestamp,
    },
    wire::post::{Post, SignedOffer},
};
use allod_runtime::{
    relay::{
        client::{RelayClient, RelayError},
        json::{BoardPage, PAGE_MAX},
    },
    system::locked,
};
use data_encoding::HEXLOWER;
use tokio::time::{Instant, timeout_at};

/// The limit for the cached offers of one board at one market. About 5,000 offers of the usual size
/// fit.
const BOARD_MAX_BYTES: usize = 8 << 20;
/// Two boards at each of three markets. The least recently read one is evicted first.
const BOARDS_MAX: usize = 6;
/// The most pages in one read, which is twice what a full board has.
const PAGES_MAX: usize = 100;

type SharedBoard = Arc<tokio::sync::Mutex<CachedBoard>>;

/// The most recently read boards, the newest first. They reveal what the user looks for, so locking
/// the node clears them.
#[derive(Default)]
pub struct BoardCache(Mutex<VecDeque<CacheEntry>>);

struct CacheEntry {
    relay: RelayUrl,
    board: Board,
    contents: SharedBoard,
}

impl CacheEntry {
    fn is_for(&self, relay: &RelayUrl, board: &Board) -> bool {
        self.relay == *relay && self.board == *board
    }
}

/// How much of a board or a page was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadExtent {
    Whole,
    Part,
}

impl BoardCache {
    /// Drops all cached boards.
    pub fn clear(&self) {
        locked(&self.0).clear();
    }

    /// Fetches what is new on a board, until `deadline`. Pages that arrive before a failure stay
    /// cached.
    pub async fn refresh(
        &self,
        client: &RelayClient,
        board: &Board,
        now: Timestamp,
        deadline: Instant,
    ) -> Result<ReadExtent, RelayError> {
        let shared = self.get_or_insert(client.url(), board);
        for page_index in 0..PAGES_MAX {
            let cursor = shared.lock().await.cursor.clone();
            let page = match timeout_at(deadline, client.read_board(board, cursor.as_deref())).await
            {
                Ok(Ok(page)) => page,
                Ok(Err(error)) => {
                    // The cursor may be what the client refused, and would be refused forever.
                    if error == RelayError::NotARelay {
                        shared.lock().await.cursor = None;
                    }
                    return Err(error);
                }
                Err(_) if page_index == 0 => return Err(RelayError::Unreachable),
                Err(_) => break,
            };

            // A concurrent read of this board may have advanced the cursor meanwhile.
            let mut cached = shared.lock().await;
            if cached.cursor != cursor {
                continue;
            }

            let has_more = page.more;
            if cached.apply_page(page, board, now) == ReadExtent::Part {
                break;
            }
            if !has_more {
                return Ok(ReadExtent::Whole);
            }
        }
        Ok(ReadExtent::Part)
    }

    /// Returns the cached offers of a board. Some may have expired.
    pub async fn cached_offers(&self, relay: &RelayUrl, board: &Board) -> Vec<Arc<SignedOffer>> {
        let shared = locked(&self.0)
            .iter()
            .find(|entry| entry.is_for(relay, board))
            .map(|entry| Arc::clone(&entry.contents));
        let Some(shared) = shared else {
            return Vec::new();
        };

        let cached = shared.lock().await;
        cached
            .offers
            .values()
            .map(|offer| Arc::clone(&offer.signed))
            .collect()
    }

    /// Returns a board's cache, which is empty if it is new, and marks it as the most recently
    /// read.
    fn get_or_insert(&self, relay: &RelayUrl, board: &Board) -> SharedBoard {
        let mut entries = locked(&self.0);
        let index = entries.iter().position(|entry| entry.is_for(relay, board));
        let contents = match index.and_then(|index| entries.remove(index)) {
            Some(entry) => entry.contents,
            None => SharedBoard::default(),
        };

        entries.push_front(CacheEntry {
            relay: relay.clone(),
            board: board.clone(),
            contents: Arc::clone(&contents),
        });
        entries.truncate(BOARDS_MAX);
        contents
    }
}

#[derive(Default)]
struct CachedBoard {
    /// Where the next read continues. `None` makes it start over.
    cursor: Option<String>,
    /// The key is the id that is derived from the post's bytes, and not one that the relay claims.
    offers: BTreeMap<String, CachedOffer>,
}

struct CachedOffer {
    signed: Arc<SignedOffer>,
    post_size_bytes: usize,
}

impl CachedBoard {
    /// Adds and removes the offers of one page. If the page does not fit, the next read starts
    /// over, so that it sees what has ended meanwhile.
    fn apply_page(&mut self, page: BoardPage, board: &Board, now: Timestamp) -> ReadExtent {
        if page.restarted || self.cursor.is_none() {
            self.offers.clear();
        }
        for id in &page.gone {
            self.offers.remove(id);
        }
        self.offers
            .retain(|_, cached| cached.signed.offer.until > now);

        let used_bytes = self
            .offers
            .values()
            .map(|cached| cached.post_size_bytes)
            .sum();
        let mut free_bytes = BOARD_MAX_BYTES.saturating_sub(used_bytes);
        let posts = page
            .items
            .iter()
            .take(PAGE_MAX)
            .filter_map(|item| item.decode_body());
        for post in posts {
            let Ok(Post::Offer(signed)) = Post::decode(&post) else {
                continue;
            };
            if !is_valid_on_board(&signed, board, now) {
                continue;
            }
            if post.len() > free_bytes {
                self.cursor = None;
                return ReadExtent::Part;
            }

            let id = HEXLOWER.encode(&Post::id(&post));
            let cached = CachedOffer {
                signed: signed.into(),
                post_size_bytes: post.len(),
            };
            let is_new = self.offers.insert(id, cached).is_none();
            if is_new {
                free_bytes -= post.len();
            }
        }

        self.cursor = Some(page.next.chars().take(256).collect());
        ReadExtent::Whole
    }
}

/// Whether an offer has the board's category and country, and is in force now.
fn is_valid_on_board(signed: &SignedOffer, board: &Board, now: Timestamp) -> bool {
    let offer = &signed.offer;
    offer.category == board.category
        && offer.areas.iter().any(|area| area.overlaps(&board.country))
        && offer.until > now
        && !offer.is_postdated(now)
}
