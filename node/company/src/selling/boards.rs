//! The wishes that a company has read on the boards of its markets, merged and in the order in
//! which they came.
//!
//! This is a cache in memory, which a start or an unlock fills again. No market is believed. An id
//! is computed from the wish's own bytes, and a market takes away only what no other lists. When
//! the cache is full, the market that fills most of it loses its oldest wishes.
//!
//! A wish's key is three quarters of its size and serves only a quote. So only the newest keys are
//! kept, and for any other wish the cursor of its page, by which it can be read again.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_core::market::json::{BoardPage, PAGE_MAX, is_cursor};
use allod_protocol::{
    model::{
        limits::WISH_LIFETIME_MAX,
        market::{Area, Board, BoardKind, MarketUrl, WishId},
        time::Timestamp,
    },
    peer::markets::Market,
    wire::post::{Inbox, Need, Post, Wish},
};
use data_encoding::HEXLOWER;

/// The most memory for wishes, which holds over 100,000 with a short sentence.
const BYTES_MAX: usize = 48 << 20;
/// What a wish takes beside its sentence: its row, three answers and its places in three maps.
const WISH_BYTES: usize = 400;
/// How many wishes keep their key. That is 3 MiB.
const KEYS_MAX: usize = 2_000;
/// A wish is open for the rest of its last day, and its owner's clock may be a day ahead.
const LIFETIME_SLACK: Duration = Duration::from_secs(2 * 86_400);

/// The open wishes on the boards that we follow.
pub struct Boards {
    markets: BTreeMap<MarketUrl, Followed>,
    heard: Merged,
    bytes_max: usize,
}

/// What we follow at one market.
#[derive(Default)]
struct Followed {
    areas: Vec<Area>,
    boards: BTreeMap<Board, Listed>,
}

/// What one market lists on one board.
#[derive(Default)]
struct Listed {
    after: Arc<str>,
    /// The number of each wish, with the cursor that led to its page.
    wishes: BTreeMap<u64, Arc<str>>,
    bytes: usize,
    /// The last end of a wish that was dropped for lack of room.
    cut_until: Option<Timestamp>,
}

/// Each wish once, under a number that grows.
#[derive(Default)]
struct Merged {
    wishes: BTreeMap<u64, BoardWish>,
    numbers: BTreeMap<WishId, u64>,
    keys: BTreeMap<u64, Inbox>,
    last: u64,
}

/// One wish on a board.
pub struct BoardWish {
    pub id: WishId,
    pub need: Need,
    /// How many markets list it.
    listed_by: u8,
}

/// Where the whole of a wish is.
#[derive(Debug, PartialEq, Eq)]
pub enum Whole {
    Here(Wish),
    /// On the page after this cursor, at each of these markets.
    OnPage(Board, Vec<(MarketUrl, Arc<str>)>),
}

/// A page that no honest market sends. Nothing of it was taken.
#[derive(Debug, PartialEq, Eq)]
pub struct BadPage;

impl Default for Boards {
    fn default() -> Self {
        Self {
            markets: BTreeMap::new(),
            heard: Merged::default(),
            bytes_max: BYTES_MAX,
        }
    }
}

impl Boards {
    /// Follows the boards of what these markets are told that we sell, and drops all others.
    pub fn follow(&mut self, ours: &[Market]) {
        let mut before = std::mem::take(&mut self.markets);
        for market in ours {
            let mut followed = Followed {
                areas: market.areas.clone(),
                boards: BTreeMap::new(),
            };

            // Wishes outside our areas were passed over, so other areas need the boards from their
            // start.
            let mut same = before
                .get_mut(&market.url)
                .filter(|known| known.areas == market.areas);
            for category in &market.sells {
                for board in market
                    .areas
                    .iter()
                    .map(|area| Board::new(BoardKind::Wishes, *category, area))
                {
                    let known = same.as_mut().and_then(|known| known.boards.remove(&board));
                    followed
                        .boards
                        .entry(board)
                        .or_insert_with(|| known.unwrap_or_default());
                }
            }
            self.markets.insert(market.url.clone(), followed);
        }

        for mut listed in before
            .into_values()
            .flat_map(|followed| followed.boards.into_values())
        {
            listed.clear(&mut self.heard);
        }
    }

    /// Takes the page that followed the cursor `after`, and returns the wishes that are new. A page
    /// for a cursor or a board that is no longer ours changes nothing.
    pub fn take(
        &mut self,
        (market, board): (&MarketUrl, &Board),
        after: &str,
        page: &BoardPage,
        now: Timestamp,
    ) -> Result<Vec<WishId>, BadPage> {
        if page.items.len() > PAGE_MAX || !is_cursor(&page.next) || page.more && page.next == after
        {
            return Err(BadPage);
        }
        let Some(Followed { areas, boards }) = self.markets.get_mut(market) else {
            return Ok(Vec::new());
        };

        let Some(listed) = boards
            .get_mut(board)
            .filter(|listed| *listed.after == *after)
        else {
            return Ok(Vec::new());
        };
        if page.restarted {
            listed.clear(&mut self.heard);
        }

        let mut new = Vec::new();
        let latest = now.after(WISH_LIFETIME_MAX + LIFETIME_SLACK);
        for (id, wish) in wishes_of(page) {
            let need = &wish.need;
            let belongs = need.category == board.category && need.area.country() == board.country;
            let is_open = now < need.until() && need.until() <= latest;
            let is_in_area = areas.iter().any(|area| area.overlaps(&need.area));
            if belongs && is_open && is_in_area && listed.add(&mut self.heard, id, wish) {
                new.push(id);
            }
        }

        for gone in &page.gone {
            let id = HEXLOWER
                .decode(gone.as_bytes())
                .ok()
                .and_then(|bytes| bytes.try_into().ok());
            if let Some(&number) = id.and_then(|id| self.heard.numbers.get(&WishId::from_bytes(id)))
            {
                listed.remove(&mut self.heard, number);
            }
        }

        listed.after = page.next.as_str().into();
        self.make_room();
        new.retain(|id| self.heard.numbers.contains_key(id));
        Ok(new)
    }

    /// Drops the wishes whose last day is over. Markets do not announce that.
    pub fn expire(&mut self, now: Timestamp) {
        let over = self
            .heard
            .wishes
            .iter()
            .filter(|(_, heard)| heard.need.until() <= now);
        let over = Vec::from_iter(over.map(|(number, _)| *number));
        for listed in self
            .markets
            .values_mut()
            .flat_map(|followed| followed.boards.values_mut())
        {
            for number in &over {
                listed.remove(&mut self.heard, *number);
            }
            listed.cut_until.take_if(|until| *until <= now);
        }
    }

    /// Draws the next number, for a wish that came another way and is listed among these.
    pub fn next_number(&mut self) -> u64 {
        self.heard.last += 1;
        self.heard.last
    }

    /// The highest number so far.
    pub fn last_number(&self) -> u64 {
        self.heard.last
    }

    /// The boards that we follow at a market.
    pub fn boards_at(&self, market: &MarketUrl) -> Vec<Board> {
        self.markets
            .get(market)
            .into_iter()
            .flat_map(|followed| followed.boards.keys().cloned())
            .collect()
    }

    /// The cursor from which a board is read on.
    pub fn cursor(&self, market: &MarketUrl, board: &Board) -> Option<Arc<str>> {
        Some(Arc::clone(
            &self.markets.get(market)?.boards.get(board)?.after,
        ))
    }

    /// All wishes by their numbers.
    pub fn wishes(&self) -> &BTreeMap<u64, BoardWish> {
        &self.heard.wishes
    }

    /// The wishes whose id begins like this.
    pub fn named(&self, beginning: &str) -> impl Iterator<Item = &BoardWish> {
        let bytes = WishId::parse_prefix(beginning);
        let first =
            std::array::from_fn(|index| bytes.iter().flatten().nth(index).copied().unwrap_or(0));
        let near = self.heard.numbers.range(WishId::from_bytes(first)..);
        near.take_while(move |(id, _)| {
            bytes
                .as_ref()
                .is_some_and(|bytes| id.as_bytes().starts_with(bytes))
        })
        .filter(move |(id, _)| id.long().starts_with(beginning))
        .filter_map(|(_, number)| self.heard.wishes.get(number))
    }

    /// The whole wish, or where to read it again.
    pub fn whole(&self, id: WishId) -> Option<Whole> {
        let number = self.heard.numbers.get(&id)?;
        let need = self.heard.wishes.get(number)?.need.clone();
        if let Some(inbox) = self.heard.keys.get(number) {
            return Some(Whole::Here(Wish {
                need,
                inbox: inbox.clone(),
            }));
        }

        let board = Board::new(BoardKind::Wishes, need.category, &need.area);
        let pages = self.markets.iter().filter_map(|(url, followed)| {
            Some((
                url.clone(),
                Arc::clone(followed.boards.get(&board)?.wishes.get(number)?),
            ))
        });
        let pages = pages.collect();
        Some(Whole::OnPage(board, pages))
    }

    /// Whether wishes that may still be open were dropped for lack of room.
    pub fn is_cut(&self) -> bool {
        self.markets
            .values()
            .flat_map(|followed| followed.boards.values())
            .any(|listed| listed.cut_until.is_some())
    }

    fn make_room(&mut self) {
        while self.markets.values().map(Followed::bytes).sum::<usize>() > self.bytes_max
            && let Some(fullest) = self
                .markets
                .values_mut()
                .max_by_key(|followed| followed.bytes())
            && let Some(listed) = fullest
                .boards
                .values_mut()
                .max_by_key(|listed| listed.bytes)
            && let Some(&oldest) = listed.wishes.keys().next()
        {
            listed.cut_until = listed.remove(&mut self.heard, oldest).max(listed.cut_until);
        }
    }
}

impl Followed {
    fn bytes(&self) -> usize {
        self.boards.values().map(|listed| listed.bytes).sum()
    }
}

impl Listed {
    /// Returns whether no market has listed this wish so far.
    fn add(&mut self, merged: &mut Merged, id: WishId, wish: Wish) -> bool {
        let Wish { need, inbox } = wish;
        let is_new = !merged.numbers.contains_key(&id);
        merged.last += u64::from(is_new);
        let number = *merged.numbers.entry(id).or_insert(merged.last);
        let heard = merged.wishes.entry(number).or_insert(BoardWish {
            id,
            need,
            listed_by: 0,
        });

        if self
            .wishes
            .insert(number, Arc::clone(&self.after))
            .is_none()
        {
            heard.listed_by += 1;
            self.bytes += heard.bytes();
        }

        merged.keys.insert(number, inbox);
        if merged.keys.len() > KEYS_MAX {
            merged.keys.pop_first();
        }
        is_new
    }

    /// Returns the wish's end, if it was listed here.
    fn remove(&mut self, merged: &mut Merged, number: u64) -> Option<Timestamp> {
        self.wishes.remove(&number)?;
        let heard = merged.wishes.get_mut(&number)?;
        let until = heard.need.until();
        self.bytes -= heard.bytes();
        heard.listed_by -= 1;
        if heard.listed_by == 0 {
            merged.numbers.remove(&heard.id);
            merged.keys.remove(&number);
            merged.wishes.remove(&number);
        }
        Some(until)
    }

    fn clear(&mut self, merged: &mut Merged) {
        while let Some(&number) = self.wishes.keys().next() {
            self.remove(merged, number);
        }
        *self = Self::default();
    }
}

impl BoardWish {
    fn bytes(&self) -> usize {
        WISH_BYTES + self.need.says.len()
    }
}

/// The valid wishes of a page, each under the id of its own bytes.
pub fn wishes_of(page: &BoardPage) -> impl Iterator<Item = (WishId, Wish)> {
    page.items.iter().filter_map(|item| {
        let bytes = item.decode_body()?;
        let Ok(Post::Wish(wish)) = Post::decode(&bytes) else {
            return None;
        };
        Some((Post::id(&bytes).into(), wish))
    })
}

#[cfg(test)]
mod tests;
