//! The limits that others can make a node reach, by the words under which `doctor` and Today report them.

use crate::model::words::words;

words! {
    /// One of our own limits. Reaching it is never the other side's failure.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Limit {
        /// A peer's budget for grants, asks, requests, keys or use reports.
        PeerBudget = "peer-budget",
        /// The size of a peer's log.
        PeerLog = "peer-log",
        /// A peer's share of what we may send through markets.
        MarketShare = "market-share",
        /// The rate of a counter code.
        Counter = "counter",
        /// The number of sessions.
        Sessions = "sessions",
    }
}
