//! Whether a seller has proven its domain, and the name under which it is shown.

use allod_protocol::{
    exchanges::quote_requests::Origin,
    peer::domain::{Standing, State},
};

/// Whether this node has verified that the domain names this key, and no later check contradicts
/// it.
pub fn is_proven(domain: &Standing) -> bool {
    matches!(domain.state, State::Proven | State::Stale)
}

/// How a seller is shown: by its domain if somebody verified that, and otherwise by its name.
pub fn seller_label(origin: &Origin) -> &str {
    match origin {
        Origin::Typed { from, .. } => from,
        Origin::Peer {
            domain: Some(domain),
            ..
        } if is_proven(domain) => &domain.domain,
        Origin::Peer { peer, .. } => peer,
        Origin::Relay { seller, .. } => &seller.domain,
    }
}
