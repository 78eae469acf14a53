//! Why no connection came about.

use strum::{EnumIter, IntoStaticStr};

/// What failed. Of several causes, the first in this list tells a person most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Cause {
    /// This machine has no route to the internet.
    Offline,
    /// What should name a proxy is no proxy's URL.
    BadProxy,
    /// The proxy wants a login, or another one.
    ProxyLogin,
    /// The proxy itself was not reached, or is no proxy.
    ProxyUnreachable,
    /// Somebody else named the host, and only the system's proxy could look it up. So nobody has
    /// checked that it is public.
    Unchecked,
    /// The proxy does not allow this host or port.
    ProxyRefused,
    /// The name does not exist, or no name server answered.
    Lookup,
    /// The host showed no certificate that this computer trusts.
    Certificate,
    /// Somebody else named the host, and it has an address that is not public.
    NotPublic,
    /// The host answered that it is out of order.
    ServerError,
    /// The proxy did not reach the host.
    BeyondProxy,
    /// A connection came about, and then broke or went silent.
    Broken,
    /// The host, or a firewall, refused the connection.
    Refused,
    /// Nothing came back. Our network may drop the packets, or the host may be off.
    NoAnswer,
    /// Our network carries none of the host's addresses.
    NoRoute,
}

impl Cause {
    /// The word in JSON, by which a message selects its sentence.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether it is usual for one IP family, and so explains nothing while another may work.
    #[must_use]
    pub const fn is_of_one_family(self) -> bool {
        matches!(self, Self::NoRoute)
    }

    /// Whether the attempt ended before it could show anything about the host.
    #[must_use]
    pub const fn is_on_our_side(self) -> bool {
        matches!(
            self,
            Self::Offline
                | Self::BadProxy
                | Self::ProxyLogin
                | Self::ProxyUnreachable
                | Self::Unchecked
                | Self::ProxyRefused
                | Self::Lookup
                | Self::NoRoute
        )
    }
}

/// A connection that failed on every path. Its text names no address, since it may reach a log.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("no connection ({})", .cause.as_str())]
pub struct ConnectError {
    pub cause: Cause,
    /// The path on which that happened: a proxy's address without its login, or the IP families.
    /// It is empty if the cause is none of a single path.
    pub via: String,
    /// If `via` is a proxy: why a direct connection failed too, if one was allowed.
    pub direct: Option<Cause>,
    /// Whether `via` is the proxy of [`crate::Route::Proxy`], and not the system's.
    pub is_proxy_chosen: bool,
}

impl ConnectError {
    #[must_use]
    pub fn new(cause: Cause, via: impl Into<String>) -> Self {
        Self {
            cause,
            via: via.into(),
            direct: None,
            is_proxy_chosen: false,
        }
    }
}
