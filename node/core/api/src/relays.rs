//! The relays that this node uses.

use crate::{Items, Time};

operations! {
    /// Our relays. Each is asked first, for at most five seconds.
    GET "/v1/relays" ListRelays -> Items<RelayJson>;

    /// Adds a relay, or replaces the settings of one. This request is the consent to contact it.
    /// A new relay must answer.
    POST "/v1/relays" AddRelay(
        /// `https://HOST[:PORT]`, or the host alone.
        relay: String,
    ) {
        /// The categories whose quote requests a company reads on its market. It needs `areas` and
        /// a proven domain.
        sells: Vec<String>,
        /// Where it sells, such as `FR` or `FR-69`.
        areas: Vec<String>,
        /// An `http://`, `https://`, `socks5://` or `socks5h://` proxy for every call to this
        /// relay. Without it, a known relay keeps its proxy.
        proxy: Option<String>,
        /// Contacts a known relay directly from now on. It counts only without `proxy`.
        no_proxy: bool,
    } -> Items<RelayJson>;

    /// Stops using a relay. Our mailboxes there are still read for each peer whose loans to us run.
    POST "/v1/relays/remove" RemoveRelay(relay: String) -> Items<RelayJson>;

    /// The customers whose mailbox a relay has lost, who still lend something and have not been
    /// heard since. They may have left a revocation in it.
    GET "/v1/checks/lost-mailboxes" ListLostMailboxes -> Items<LostMailboxJson>;
}

/// The header in which a command passes its proxy variables on. It is empty if it has none.
pub const SYSTEM_PROXY_HEADER: &str = "allod-system-proxy";

json_structs! {
    /// One of our relays.
    pub struct RelayJson {
        relay: String,
        /// Whether it answered just now.
        online: bool,
        /// How often it releases new quote requests, in seconds. It is null while the relay does
        /// not answer.
        round_s: Option<u64>,
        sells: Vec<String>,
        areas: Vec<String>,
        /// The proxy, without its user name and password.
        proxy?: Option<String>,
        /// Present while a restore has left out the proxy's user name and password. The relay is
        /// not contacted until it is added again with them.
        needs_login?: bool,
        /// A company's key, as `ed25519:HEX`. The relay's operator can give it an allowance.
        company_key?: Option<String>,
        /// The number of customers for which it has one, if the relay has just said so.
        allowance?: Option<u32>,
    }

    /// A customer whose mailbox a relay has lost.
    pub struct LostMailboxJson {
        id: String,
        peer: String,
        relay: String,
        /// When the loss was noticed.
        found: Time,
    }
}

impl RelayJson {
    /// The request that gives this relay's proxy a login, written `USER:PASSWORD` as in a URL, and
    /// leaves its other settings as they are. Returns `None` if it has no proxy.
    #[must_use]
    pub fn with_proxy_login(self, login: &str) -> Option<AddRelay> {
        let (scheme, host) = self.proxy.as_ref()?.split_once("://")?;
        let proxy = format!("{scheme}://{}@{host}", login.trim());
        Some(AddRelay {
            relay: self.relay,
            sells: self.sells,
            areas: self.areas,
            proxy: Some(proxy),
            no_proxy: false,
        })
    }
}
