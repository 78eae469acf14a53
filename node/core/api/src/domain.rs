//! Domain proofs, which a company publishes and a person's node checks.

pub use allod_protocol::step::command::DomainState;
use allod_protocol::step::command::RestoreCheckView;

use crate::{DoneJson, Items, PeerJson, Time, Word};

operations! {
    /// Names our domain to all peers from now on, and looks whether its file is in place.
    POST "/v1/domain" ProveDomain(domain: String) {
        /// Replaces the domain's key, which every earlier backup holds. Customers are warned until
        /// the file names it.
        new_key: bool,
    } -> OwnDomainJson;

    /// Our domain, and whether its file is in place.
    GET "/v1/domain" ShowDomain {
        /// Answers at once, without looking at the web site
        unchecked: bool,
    } -> OwnDomainJson;

    /// Drops our domain and its key.
    POST "/v1/domain/remove" RemoveDomain -> DoneJson;

    /// The peers that proved a domain and no longer do.
    GET "/v1/domain/lost" ListLostDomains -> Items<LostDomainJson>;

    /// Checks a peer's domain now.
    POST "/v1/peers/{name}/check" CheckDomain[name] -> PeerJson;
}

json_structs! {
    /// The domain that a peer names.
    #[derive(Clone)]
    pub struct DomainJson {
        /// In ASCII, so that letters of other scripts show as punycode.
        name: String,
        key: String,
        /// `checking`, `unchecked` (it never answered), `denied`, `proven`, `stale` (no answer
        /// lately) or `gone` (it was proven before).
        state: Word<DomainState> as String,
        /// When the domain last named the key.
        checked: Option<Time>,
    }

    /// The domain that can end the pause after a company's restore, or that has ended it in the
    /// last 30 days.
    pub struct RestoreCheckJson from check: RestoreCheckView {
        /// The one that the company had proven before the restore.
        domain: String,
        /// When it confirmed the restore. It is null while the pause lasts, or a further restore
        /// waits.
        confirmed: Option<Time>,
    }
}

/// Formats a name with the registered domain first, so that `bank.example.thief.example` does not
/// read as the bank's.
fn display_domain(name: &str) -> String {
    match allod_text::sender_names::registered_domain(name) {
        Some(registered) if registered != name => format!("{registered} ({name})"),
        _ => name.to_owned(),
    }
}

impl RestoreCheckJson {
    /// The domain as a person is shown it.
    pub fn site(&self) -> String {
        display_domain(&self.domain)
    }
}

impl DomainJson {
    /// The name as a person is shown it.
    pub fn site(&self) -> String {
        display_domain(&self.name)
    }

    /// Whether the site has answered, and does not name the key, or no longer does.
    #[must_use]
    pub fn is_denied(&self) -> bool {
        matches!(
            self.state.known(),
            Some(DomainState::Denied | DomainState::Gone)
        )
    }

    /// Returns the message id for its state. `is_today` says whether it was last checked today. An
    /// unchecked domain has none, since showing it would make it look credible.
    pub fn message_id(&self, is_today: bool) -> Option<&'static str> {
        match self.state.known()? {
            DomainState::Proven if is_today => Some("domain-today"),
            DomainState::Proven => Some("domain-proven"),
            DomainState::Stale => Some("domain-stale"),
            DomainState::Denied => Some("domain-denied"),
            DomainState::Gone => Some("domain-gone"),
            DomainState::Checking | DomainState::Unchecked => None,
        }
    }
}

json_structs! {
    /// Our own domain.
    pub struct OwnDomainJson {
        domain: String,
        key: String,
        /// Where the file has to be.
        url: String,
        /// The text of the file.
        file: String,
        /// What this node found there just now: `proven`, `denied`, or `unchecked` if there was no
        /// answer.
        state: Word<DomainState> as String,
        /// The file that is published names the key, but lists other addresses than `file` does, or
        /// none.
        is_outdated: bool,
        /// When the domain last answered this node, it did not name the card key of `file`, which a
        /// restore and `POST /v1/codes/replace` change. Counter codes fail until it is published.
        lacks_card_key?: bool,
        /// The file is published, but no phone can read it: it comes by a redirect, or without the
        /// header `Access-Control-Allow-Origin`.
        is_hidden_from_phones?: bool,
        /// The domain redirects `url` to another host, so `state` is `denied` whatever is published.
        is_redirected?: bool,
        /// For 30 days after a restore, `file` has a key that ends the customers' pauses once it is
        /// published.
        restore?: Option<RestoreKeyJson>,
    }

    /// The key of our newest restore.
    pub struct RestoreKeyJson {
        /// When the restore was made.
        at: Time,
        /// The domain named this key and the card key when it last answered this node.
        is_published: bool,
    }

    /// A peer whose proof is gone.
    pub struct LostDomainJson {
        peer: String,
        domain: DomainJson,
    }
}
