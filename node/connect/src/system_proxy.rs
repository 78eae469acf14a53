//! Finds the system's proxy for a host.
//!
//! It comes from `HTTPS_PROXY`, `ALL_PROXY`, `HTTP_PROXY` and `NO_PROXY`, or else from the settings
//! of macOS and Windows, which are read for each connection. A daemon's variables are those of the
//! place where it was started. So each command passes its own on, and the daemon [adopts](adopt)
//! them, in memory only.
//!
//! An HTTP proxy is a way out of a network, so a direct connection may take its place. A SOCKS
//! proxy may be Tor, so nothing may.

use std::sync::Mutex;

use allod_platform::locked;
use allod_protocol::model::address::is_public;
use data_encoding::BASE64;
use http::Uri;
use hyper_util::client::proxy::matcher::Matcher;
use itertools::Itertools;

use crate::{Proxy, proxy::authority};

/// The variables that name a proxy, the first of which counts. Each may be in lower case.
const PROXY_VARIABLES: [&str; 3] = ["HTTPS_PROXY", "ALL_PROXY", "HTTP_PROXY"];

static ADOPTED: Mutex<Option<Variables>> = Mutex::new(None);

/// The proxy that a process's environment names.
#[derive(Clone, PartialEq, Eq)]
pub struct Variables {
    pub(crate) proxy: String,
    pub(crate) no_proxy: String,
}

impl Variables {
    /// Those of this process, if they name a proxy.
    #[must_use]
    pub fn from_environment() -> Option<Self> {
        Some(Self {
            proxy: PROXY_VARIABLES.into_iter().find_map(variable)?,
            no_proxy: variable("NO_PROXY").unwrap_or_default(),
        })
    }

    /// The value of the header in which a command passes them on.
    #[must_use]
    pub fn encode(&self) -> String {
        BASE64.encode(format!("{}\n{}", self.proxy, self.no_proxy).as_bytes())
    }

    /// Reads what [`Self::encode`] wrote.
    #[must_use]
    pub fn decode(header: &[u8]) -> Option<Self> {
        let text = String::from_utf8(BASE64.decode(header).ok()?).ok()?;
        let (proxy, no_proxy) = text.split_once('\n')?;
        Some(Self {
            proxy: proxy.to_owned(),
            no_proxy: no_proxy.to_owned(),
        })
    }

    fn is_socks(&self) -> bool {
        self.proxy.to_ascii_lowercase().starts_with("socks")
    }

    /// Whether `NO_PROXY` leaves this target to the proxy.
    fn covers(&self, target: &Uri) -> bool {
        // The library's `*` matches no IP address.
        let excepts_all = self.no_proxy.split(',').any(|entry| entry.trim() == "*");
        let matcher = Matcher::builder().all("any.invalid").no(&self.no_proxy);
        !excepts_all && matcher.build().intercept(target).is_some()
    }
}

/// The paths to one host.
pub(crate) struct Choice {
    /// The proxies in the order in which they are tried. `None` is one whose URL is unusable.
    pub(crate) proxies: Vec<Option<Proxy>>,
    pub(crate) allows_direct: bool,
}

impl Choice {
    pub(crate) const DIRECT: Self = Self {
        proxies: Vec::new(),
        allows_direct: true,
    };

    /// No path but the proxy at this URL.
    pub(crate) fn only(url: &str) -> Self {
        Self {
            proxies: vec![Proxy::parse(url)],
            allows_direct: false,
        }
    }

    /// The paths that a command's variables and this process's own allow.
    pub(crate) fn among(adopted: Option<&Variables>, own: Option<&Variables>, host: &str) -> Self {
        let Some(target) = proxied_target(host) else {
            return Self::DIRECT;
        };
        let named = adopted.into_iter().chain(own).dedup();
        let covering = named.filter(|named| named.covers(&target)).collect_vec();
        // No command takes the daemon away from the SOCKS proxy with which it was started.
        if let Some(socks) = covering.iter().rfind(|named| named.is_socks()) {
            return Self::only(&socks.proxy);
        }

        let proxies = covering.iter().map(|named| Proxy::parse(&named.proxy));
        Self {
            proxies: proxies.collect(),
            allows_direct: true,
        }
    }
}

/// Takes over the variables of a command, which are tried before this process's own. Returns
/// whether the paths have changed, so that whatever waits should be tried again.
///
/// A command without any may come from a menu or a timer, so an HTTP proxy stays. A SOCKS proxy
/// goes, since it would block everything once it is gone.
pub fn adopt(variables: Option<Variables>) -> bool {
    let mut adopted = locked(&ADOPTED);
    let next = match variables {
        Some(variables) if Variables::from_environment().as_ref() == Some(&variables) => None,
        Some(variables) => Some(variables),
        None => adopted.clone().filter(|adopted| !adopted.is_socks()),
    };
    let has_changed = *adopted != next;
    *adopted = next;
    has_changed
}

/// Whether packets may go to this host without the system's proxy.
#[must_use]
pub fn allows_direct(host: &str) -> bool {
    choose(host).allows_direct
}

/// Forgets the adopted variables if they name this proxy, which is out of reach while another path
/// works. The computer has left its network, and a stranger at that address must not get its login.
pub(crate) fn forget(proxy: &Proxy) {
    locked(&ADOPTED).take_if(|adopted| {
        Proxy::parse(&adopted.proxy).is_some_and(|named| named.is_same_as(proxy))
    });
}

/// The paths to this host right now.
pub(crate) fn choose(host: &str) -> Choice {
    let adopted = locked(&ADOPTED).clone();
    let own = Variables::from_environment();
    let mut choice = Choice::among(adopted.as_ref(), own.as_ref(), host);

    if own.is_none()
        && choice.allows_direct
        && let Some(target) = proxied_target(host)
        && let Some(proxy) = Matcher::from_system().intercept(&target)
    {
        choice.proxies.push(Some(Proxy(proxy)));
    }
    choice
}

fn variable(name: &str) -> Option<String> {
    let names = [name.to_owned(), name.to_ascii_lowercase()];
    let values = names.into_iter().flat_map(std::env::var);
    values
        .map(|value| value.trim().to_owned())
        .find(|value| !value.is_empty())
}

/// A host as the library matches it. `None` for this machine and its local network, since at a
/// proxy they would mean another.
fn proxied_target(host: &str) -> Option<Uri> {
    let is_local = match host.parse() {
        Ok(address) => !is_public(address),
        Err(_) => matches!(host.rsplit('.').next(), Some("localhost" | "local")),
    };
    if is_local {
        return None;
    }
    format!("https://{}", authority(host, 443)).parse().ok()
}
