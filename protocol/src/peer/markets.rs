//! The markets that our person chose. A node has none until then, and at most three.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{MARKETS_MAX, PEER_BOXES_MAX},
        market::{Area, Category, MarketAccess, MarketUrl, NamedBy, Proxy, UrlWithLogin},
        refusal::Refusal,
    },
    step::{
        outside_secrets::{SecretKind, SecretSlot, SlotContent},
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
    /// The proxy through which it is contacted.
    pub proxy: Option<Proxy>,
    /// The categories whose wishes a company reads there.
    pub sells: Vec<Category>,
    /// Where it sells them.
    pub areas: Vec<Area>,
}

impl Market {
    /// Whether its proxy lacks the login that it needs.
    #[must_use]
    pub fn needs_login(&self) -> bool {
        self.proxy
            .as_ref()
            .is_some_and(|proxy| proxy.url().is_none())
    }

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
        tx.put(&Key::meta("markets"), self);
        removed.save(tx)?;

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

    /// Stores the list. The boxes at a removed market are still read and closed through its proxy,
    /// so its login is shredded only when it leaves this list without being ours again.
    pub(crate) fn save(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let ours = load_ours(tx)?;
        for url in Self::load(tx)?.0 {
            if !self.0.contains(&url) && ours.iter().all(|market| market.url != url) {
                login_slot(&url).shred(tx)?;
            }
        }

        if self.0.is_empty() {
            tx.delete(&Key::meta(Self::NAME));
        } else {
            tx.put(&Key::meta(Self::NAME), self);
        }
        Ok(())
    }
}

/// Our markets as a company's shards share them, each with its proxy's login.
#[derive(Default, Serialize, Deserialize)]
struct SharedMarkets(Vec<(Market, Option<SlotContent>)>);

impl Coded for SharedMarkets {}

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
    read: |tx, _| {
        let Some(MarketsRow(markets)) = MarketsRow::load(tx)? else {
            return Ok(None);
        };
        let mut item = SharedMarkets::default();
        for market in markets {
            let login = login_slot(&market.url).load(tx)?;
            item.0.push((market, login));
        }
        Ok(Some(item.encode()))
    },
    adopt: |tx, _, bytes| {
        let SharedMarkets(item) = bytes.map(shared::decode).transpose()?.unwrap_or_default();
        let mut markets = Vec::new();
        for (market, login) in item {
            login_slot(&market.url).replace(tx, login)?;
            markets.push(market);
        }
        Ok(MarketsRow(markets).save(tx)?)
    },
};

/// Our markets, in ascending order of address. Their proxies lack their logins, as in any row.
pub(crate) fn load_ours(tx: &Tx<'_>) -> StoreResult<Vec<Market>> {
    let MarketsRow(markets) = MarketsRow::load(tx)?.unwrap_or_default();
    Ok(markets)
}

/// Like [`load_ours`], for a task whose caller contacts the markets.
pub(crate) fn load_with_logins(tx: &Tx<'_>) -> StoreResult<Vec<Market>> {
    let mut markets = load_ours(tx)?;
    for market in &mut markets {
        if let Some(proxy) = &mut market.proxy {
            load_login(tx, &market.url, proxy)?;
        }
    }
    Ok(markets)
}

/// Those of these markets that are not contacted, because a restore has left out their proxy's login.
pub(crate) fn lacking_login(tx: &Tx<'_>, among: &[MarketUrl]) -> StoreResult<Vec<MarketUrl>> {
    let mut lacking = Vec::new();
    for market in load_with_logins(tx)? {
        if market.needs_login() && among.contains(&market.url) {
            lacking.push(market.url);
        }
    }
    Ok(lacking)
}

/// Gives the proxy of a market its login, if it needs one and no restore has left that out.
pub(crate) fn add_proxy_login(tx: &Tx<'_>, market: &mut MarketAccess) -> StoreResult<()> {
    match &mut market.named_by {
        NamedBy::Us { proxy: Some(proxy) } => load_login(tx, &market.url, proxy),
        NamedBy::Us { proxy: None } | NamedBy::Others => Ok(()),
    }
}

/// The slot holds the whole URL, so a login never goes to a proxy that the market had earlier.
fn load_login(tx: &Tx<'_>, market: &MarketUrl, proxy: &mut Proxy) -> StoreResult<()> {
    if proxy.login_version.is_some() {
        let url = login_slot(market).load_text(tx)?;
        proxy.url_with_login = url.map(|url| UrlWithLogin(url.as_str().to_owned()));
    }
    Ok(())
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
            Self::List => return Ok(load_with_logins(tx)?),
            Self::Add(mut market) => {
                store_login(tx, &mut market)?;
                add_or_replace(&mut markets, market)?;
            }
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
        MarketsRow(markets).save(tx)?;
        Ok(load_with_logins(tx)?)
    }
}

/// Stores the login of a market's proxy in place of the former one.
fn store_login(tx: &mut Tx<'_>, market: &mut Market) -> StoreResult<()> {
    let slot = login_slot(&market.url);
    let Some(proxy) = &mut market.proxy else {
        return slot.shred(tx);
    };
    let Some(url) = proxy.url_with_login.take() else {
        return slot.shred(tx);
    };

    proxy.login_version = Some(u64::from_le_bytes(tx.random_bytes()));
    slot.save_text(tx, &url.0)
}

fn login_slot(market: &MarketUrl) -> SecretSlot {
    SecretSlot::new(SecretKind::Proxy, market.as_str())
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
