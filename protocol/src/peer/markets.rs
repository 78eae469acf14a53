//! The markets that our person chose. A node has none until then, and at most three.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{MARKETS_MAX, PEER_BOXES_MAX},
        market::{Area, Category, MarketAccess, MarketUrl, NamedBy},
        refusal::Refusal,
    },
    step::{
        shared::{self, SharedKind},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// One market of ours.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Market {
    /// Its address.
    pub url: MarketUrl,
    /// The URL of the proxy through which it is contacted.
    pub proxy: Option<String>,
    /// The categories whose wishes a company reads there.
    pub sells: Vec<Category>,
    /// Where it sells them.
    pub areas: Vec<Area>,
}

impl Market {
    /// How it may be contacted: at any address, and through its proxy.
    #[must_use]
    pub fn access(&self) -> MarketAccess {
        MarketAccess {
            url: self.url.clone(),
            named_by: NamedBy::Us {
                proxy: self.proxy.clone(),
            },
        }
    }
}

#[derive(Default, Serialize, Deserialize)]
struct MarketsRow(Vec<Market>);

impl Coded for MarketsRow {}

impl MarketsRow {
    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Key::meta("markets"))
    }

    /// Stores this as the list of our markets, and has the change announced to peers and shards.
    /// The markets that it no longer has are added to the list of removed ones.
    fn save(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let mut removed = Removed::load(tx)?;
        removed
            .0
            .splice(..0, load_ours(tx)?.into_iter().map(|market| market.url));
        removed
            .0
            .retain(|url| self.0.iter().all(|market| market.url != *url));
        removed.0.truncate(PEER_BOXES_MAX);
        removed.save(tx);

        tx.put(&Key::meta("markets"), self);
        tx.note(Note::MarketsChanged);
        tx.note(Note::ProfileChanged);
        SHARED.note_changed(tx, "");
        Ok(())
    }
}

/// The markets that were removed from our list, the latest first. One is dropped when it is added
/// again, or is found not to answer.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Removed(pub(crate) Vec<MarketUrl>);

impl Coded for Removed {}

impl Removed {
    const NAME: &str = "removed markets";

    pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(Self::NAME))?.unwrap_or_default())
    }

    pub(crate) fn save(&self, tx: &mut Tx<'_>) {
        if self.0.is_empty() {
            tx.delete(&Key::meta(Self::NAME));
        } else {
            tx.put(&Key::meta(Self::NAME), self);
        }
    }
}

/// A company has one list. Each shard has its own boxes there.
pub(crate) const SHARED: SharedKind = SharedKind {
    prefix: "markets",
    rank: 50,
    ids: |tx| {
        Ok(MarketsRow::load(tx)?
            .map(|_| String::new())
            .into_iter()
            .collect())
    },
    read: |tx, _| Ok(MarketsRow::load(tx)?.map(|row| row.encode())),
    adopt: |tx, _, bytes| {
        let row = match bytes {
            Some(bytes) => shared::decode(bytes)?,
            None => MarketsRow::default(),
        };
        row.save(tx)?;
        Ok(())
    },
};

/// Our markets, in ascending order of address.
pub(crate) fn load_ours(tx: &Tx<'_>) -> StoreResult<Vec<Market>> {
    let MarketsRow(markets) = MarketsRow::load(tx)?.unwrap_or_default();
    Ok(markets)
}

/// How the market at `url` may be contacted. One of `ours` is contacted as configured, and any
/// other only at a public address.
#[must_use]
pub fn access_for(ours: &[Market], url: &MarketUrl) -> MarketAccess {
    match ours.iter().find(|market| market.url == *url) {
        Some(market) => market.access(),
        None => MarketAccess {
            url: url.clone(),
            named_by: NamedBy::Others,
        },
    }
}

/// Lists or changes our markets. The output is the list afterwards.
#[derive(Debug)]
pub enum ManageMarkets {
    /// Changes nothing.
    List,
    /// Adds a market, or replaces the one with the same address.
    Add(Market),
    /// Removes the market with this address.
    Remove(MarketUrl),
}

impl Task for ManageMarkets {
    type Output = Vec<Market>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Market>> {
        let mut markets = load_ours(tx)?;
        match self {
            Self::List => return Ok(markets),
            Self::Add(market) => add_or_replace(&mut markets, market)?,
            Self::Remove(url) => {
                let Some(index) = markets.iter().position(|known| known.url == url) else {
                    return Err(Refusal::NoSuchMarket {
                        market: url.to_string(),
                    }
                    .into());
                };
                markets.remove(index);
            }
        }
        MarketsRow(markets.clone()).save(tx)?;
        Ok(markets)
    }
}

/// Puts a market into a sorted list. It replaces one with the same address.
fn add_or_replace(markets: &mut Vec<Market>, market: Market) -> Result<(), Refusal> {
    match markets.binary_search_by(|known| known.url.cmp(&market.url)) {
        Ok(index) => markets[index] = market,
        Err(_) if markets.len() >= MARKETS_MAX => {
            return Err(Refusal::TooManyMarkets {
                most: MARKETS_MAX as u64,
            });
        }
        Err(index) => markets.insert(index, market),
    }
    Ok(())
}
