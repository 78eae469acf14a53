//! The limits that others can make a node reach, by the words under which `doctor` and Today report
//! them.

use strum::{EnumString, IntoStaticStr};

/// One of our own limits. Reaching it is never the other side's failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Limit {
    /// A peer's budget for grants, asks, requests, keys or use reports.
    PeerBudget,
    /// The size of a peer's log.
    PeerLog,
    /// A peer's share of what we may send through relays.
    RelayShare,
    /// The rate of a counter code.
    Counter,
    /// The number of sessions.
    Sessions,
}

impl Limit {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the name that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}
