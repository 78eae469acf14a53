//! The markets that this node uses.

use crate::{Items, Time};

operations! {
    /// Our markets. Each is asked first, for at most five seconds.
    GET "/v1/markets" ListMarkets -> Items<MarketJson>;

    /// Adds a market, or replaces the settings of one. This request is the consent to contact it.
    /// A new market must answer.
    POST "/v1/markets" AddMarket(
        /// `https://HOST[:PORT]`, or the host alone.
        market: String,
    ) {
        /// The categories whose wishes a company reads there. It needs `areas` and a proven domain.
        sells: Vec<String>,
        /// Where it sells, such as `FR` or `FR-69`.
        areas: Vec<String>,
        /// An `http://`, `https://`, `socks5://` or `socks5h://` proxy for every call to this
        /// market. Without it, a known market keeps its proxy.
        proxy: Option<String>,
        /// Contacts a known market directly from now on. It counts only without `proxy`.
        no_proxy: bool,
    } -> Items<MarketJson>;

    /// Stops using a market. Our boxes there are still read for each peer whose loans to us run.
    POST "/v1/markets/remove" RemoveMarket(market: String) -> Items<MarketJson>;

    /// The customers whose box a market has lost, who still lend something and have not been heard
    /// since. They may have left a revocation in it.
    GET "/v1/checks/lost-boxes" ListLostBoxes -> Items<LostBoxJson>;
}

json_structs! {
    /// One of our markets.
    pub struct MarketJson {
        market: String,
        /// Whether it answered just now.
        online: bool,
        /// How often it releases new wishes, in seconds. It is null while the market does not
        /// answer.
        round_s: Option<u64>,
        sells: Vec<String>,
        areas: Vec<String>,
        /// The proxy, without its user name and password.
        proxy?: Option<String>,
        /// Present while a restore has left out the proxy's user name and password. The market is
        /// not contacted until it is added again with them.
        needs_login?: bool,
        /// A company's key, as `ed25519:HEX`. The market's operator can give it an allowance.
        company_key?: Option<String>,
        /// The number of customers for which it has one, if the market has just said so.
        allowance?: Option<u32>,
    }

    /// A customer whose box a market has lost.
    pub struct LostBoxJson {
        id: String,
        peer: String,
        market: String,
        /// When the loss was noticed.
        found: Time,
    }
}

impl MarketJson {
    /// The request that gives this market's proxy a login, written `USER:PASSWORD` as in a URL, and
    /// leaves its other settings as they are. Returns `None` if it has no proxy.
    #[must_use]
    pub fn with_proxy_login(self, login: &str) -> Option<AddMarket> {
        let (scheme, host) = self.proxy.as_ref()?.split_once("://")?;
        let proxy = format!("{scheme}://{}@{host}", login.trim());
        Some(AddMarket {
            market: self.market,
            sells: self.sells,
            areas: self.areas,
            proxy: Some(proxy),
            no_proxy: false,
        })
    }
}
