//! Finds the system's proxy for a host.
//!
//! It comes from `HTTPS_PROXY`, `ALL_PROXY`, `HTTP_PROXY` and `NO_PROXY`, or else from the settings
//! of macOS and Windows, which are read for each connection. A daemon's variables are those of the
//! place where it was started. So each command passes its own on, and the daemon [adopts](adopt)
//! them.
//!
//! An HTTP proxy is a way out of a network, so a direct connection may take its place. A SOCKS
//! proxy may be Tor, so nothing may, and a new one ends the connections that go around it. The last
//! one that was named stays until a command names another one or `none`. The caller
//! [saves](socks_to_save) it for the next start.

use std::{process::Command, sync::LazyLock};

use allod_protocol::model::address::is_public;
use data_encoding::BASE64;
use http::Uri;
use hyper_util::client::proxy::matcher::Matcher;
use itertools::Itertools;
use tokio::sync::watch;

use crate::{Proxy, proxy::authority};

/// The variables that name a proxy. Each may be in lower case.
const PROXY_VARIABLES: [&str; 3] = ["HTTPS_PROXY", "ALL_PROXY", "HTTP_PROXY"];
/// What a variable says in place of a URL, to remove the daemon's proxies.
const REMOVAL: &str = "none";
/// The variable in which a daemon that restarts in place passes on a command's HTTP proxy.
const ADOPTED_VARIABLE: &str = "ALLOD_ADOPTED_PROXY";

/// Stands for a SOCKS proxy whose address is unknown, so that nothing connects at all.
const UNUSABLE_SOCKS: &str = "socks://";

static GIVEN: LazyLock<watch::Sender<Given>> =
    LazyLock::new(|| watch::Sender::new(Given::read(|name| std::env::var(name).ok())));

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
        Self::read(|name| std::env::var(name).ok())
    }

    /// Picks a SOCKS proxy if any variable names one, then a removal, and else the first proxy.
    pub(crate) fn read(variable: impl Fn(&str) -> Option<String>) -> Option<Self> {
        let values = |name: &str| {
            spellings(name)
                .into_iter()
                .filter_map(|name| variable(&name))
                .map(|value| value.trim().to_owned())
                .filter(|value| !value.is_empty())
                .collect_vec()
        };
        let named = PROXY_VARIABLES.into_iter().flat_map(values).collect_vec();

        // Among several SOCKS proxies, the one that people are told to correct counts.
        let usual = values("ALL_PROXY");
        let socks = usual.iter().chain(&named).find(|url| is_socks(url));
        let removal = named.iter().find(|url| *url == REMOVAL);
        Some(Self {
            proxy: socks.or(removal).or(named.first())?.clone(),
            no_proxy: values("NO_PROXY").into_iter().next().unwrap_or_default(),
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
        is_socks(&self.proxy)
    }

    /// Whether `NO_PROXY` leaves this target to the proxy.
    fn covers(&self, target: &Uri) -> bool {
        // The library's `*` matches no IP address.
        let excepts_all = self.no_proxy.split(',').any(|entry| entry.trim() == "*");
        let matcher = Matcher::builder().all("any.invalid").no(&self.no_proxy);
        !excepts_all && matcher.build_lossy().intercept(target).is_some()
    }
}

/// The proxies that the daemon was given.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Given {
    /// The last SOCKS proxy, or else the proxy of the daemon's start.
    lasting: Option<Variables>,
    /// The HTTP proxy of a command, which is tried first. There is none beside a SOCKS proxy.
    adopted: Option<Variables>,
}

impl Given {
    /// Reads the variables of a daemon's start, with what [`Self::write_to`] has put there.
    pub(crate) fn read(variable: impl Fn(&str) -> Option<String>) -> Self {
        let mut given = Self::at_start(Variables::read(&variable));
        let adopted = variable(ADOPTED_VARIABLE);
        if let Some(adopted) = adopted.and_then(|text| Variables::decode(text.as_bytes())) {
            given.adopt(adopted);
        }
        given
    }

    pub(crate) fn at_start(variables: Option<Variables>) -> Self {
        Self {
            lasting: variables.filter(|variables| variables.proxy != REMOVAL),
            adopted: None,
        }
    }

    pub(crate) fn adopt(&mut self, variables: Variables) {
        if variables.is_socks() || variables.proxy == REMOVAL {
            *self = Self::at_start(Some(variables));
        } else if self.socks().is_none() {
            self.adopted = Some(variables).filter(|named| self.lasting.as_ref() != Some(named));
        }
    }

    /// The SOCKS proxy, if there is one.
    fn socks(&self) -> Option<&Variables> {
        self.lasting.as_ref().filter(|named| named.is_socks())
    }

    /// The URL of the SOCKS proxy that is the only path to this host, if there is one.
    fn socks_for(&self, host: &str) -> Option<&str> {
        let socks = self.socks()?;
        socks.covers(&proxied_target(host)?).then_some(&socks.proxy)
    }

    /// The SOCKS proxy's address without its login, and on a second line its exceptions.
    pub(crate) fn socks_to_save(&self) -> Option<String> {
        let socks = self.socks()?;
        let address = Proxy::parse(&socks.proxy).map(|proxy| proxy.address());
        let address = address.as_deref().unwrap_or(UNUSABLE_SOCKS);
        Some(format!("{address}\n{}\n", socks.no_proxy))
    }

    /// Takes up what [`Self::socks_to_save`] gave, unless the process's own `variables` replace or
    /// remove it. Any other text stops all connections, since it may have been Tor's address.
    pub(crate) fn recall(&mut self, saved: &str, variables: Option<&Variables>) {
        if variables.is_some_and(|named| named.is_socks() || named.proxy == REMOVAL) {
            return;
        }
        let (address, no_proxy) = saved
            .split_once('\n')
            .filter(|(address, _)| is_socks(address))
            .unwrap_or((UNUSABLE_SOCKS, ""));
        self.adopt(Variables {
            proxy: address.trim().to_owned(),
            no_proxy: no_proxy.trim().to_owned(),
        });
    }

    /// The paths that these proxies allow.
    pub(crate) fn paths_to(&self, host: &str) -> Choice {
        let Some(target) = proxied_target(host) else {
            return Choice::DIRECT;
        };
        let named = self.adopted.iter().chain(&self.lasting);
        let covering = named.filter(|named| named.covers(&target)).collect_vec();
        let proxies = covering.iter().map(|named| Proxy::parse(&named.proxy));
        Choice {
            proxies: proxies.collect(),
            allows_direct: !covering.iter().any(|named| named.is_socks()),
        }
    }

    /// Replaces a command's proxy variables by these proxies.
    pub(crate) fn write_to(&self, command: &mut Command) {
        let names = PROXY_VARIABLES.into_iter().chain(["NO_PROXY"]);
        for name in names.flat_map(spellings) {
            command.env_remove(name);
        }
        if let Some(lasting) = &self.lasting {
            command.env("ALL_PROXY", &lasting.proxy);
            command.env("NO_PROXY", &lasting.no_proxy);
        }

        match &self.adopted {
            Some(adopted) => command.env(ADOPTED_VARIABLE, adopted.encode()),
            None => command.env_remove(ADOPTED_VARIABLE),
        };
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
}

/// Takes over the variables of a command. Returns whether the paths have changed, so that whatever
/// waits should be tried again.
pub fn adopt(variables: Variables) -> bool {
    GIVEN.send_if_modified(|given| {
        let before = given.clone();
        given.adopt(variables);
        *given != before
    })
}

/// The text from which [`recall`] knows the SOCKS proxy again, if there is one. It holds no login.
#[must_use]
pub fn socks_to_save() -> Option<String> {
    GIVEN.borrow().socks_to_save()
}

/// Uses a saved SOCKS proxy, unless this process's variables name another one or `none`. Call it
/// before the first connection.
pub fn recall(saved: &str) {
    let variables = Variables::from_environment();
    GIVEN.send_modify(|given| given.recall(saved, variables.as_ref()));
}

/// Whether a SOCKS proxy is in use.
#[must_use]
pub fn uses_socks() -> bool {
    GIVEN.borrow().socks().is_some()
}

/// The URL, with its login, of the SOCKS proxy that is the only path to this host.
#[must_use]
pub fn socks_for(host: &str) -> Option<String> {
    let host = host.trim_matches(['[', ']']);
    GIVEN.borrow().socks_for(host).map(str::to_owned)
}

/// The URL of the SOCKS proxy, with its login.
pub(crate) fn socks_url() -> Option<String> {
    Some(GIVEN.borrow().socks()?.proxy.clone())
}

/// Resolves once a connection to this host that begins now would go around a SOCKS proxy.
pub(crate) fn superseded(host: &str) -> impl Future<Output = ()> + Send + use<> {
    superseded_in(GIVEN.subscribe(), host)
}

/// Like [`superseded`], for these proxies.
pub(crate) fn superseded_in(
    mut proxies: watch::Receiver<Given>,
    host: &str,
) -> impl Future<Output = ()> + Send + use<> {
    let host = host.trim_matches(['[', ']']).to_owned();
    let taken = proxies.borrow().socks_for(&host).map(str::to_owned);
    async move {
        let is_another = |given: &Given| {
            let required = given.socks_for(&host);
            required.is_some() && required != taken.as_deref()
        };
        // This fails only if the proxies are gone, and then no path is known either.
        let _ = proxies.wait_for(is_another).await;
    }
}

/// Lets the program that takes this one's place begin with the same proxies.
pub fn hand_over(successor: &mut Command) {
    let given = GIVEN.borrow().clone();
    if given != Given::read(|name| std::env::var(name).ok()) {
        given.write_to(successor);
    }
}

/// Whether packets may go to this host without the system's proxy.
#[must_use]
pub fn allows_direct(host: &str) -> bool {
    choose(host).allows_direct
}

/// Forgets a command's HTTP proxy if it is this one, which is out of reach while another path
/// works. The computer has left its network, and a stranger at that address must not get its login.
pub(crate) fn forget(proxy: &Proxy) {
    let is_this = |adopted: &mut Variables| {
        Proxy::parse(&adopted.proxy).is_some_and(|named| named.is_same_as(proxy))
    };
    GIVEN.send_if_modified(|given| given.adopted.take_if(is_this).is_some());
}

/// The paths to this host right now.
pub(crate) fn choose(host: &str) -> Choice {
    let mut choice = GIVEN.borrow().paths_to(host);

    // The library would read this process's variables again, whose proxy may have been removed.
    if Variables::from_environment().is_none()
        && choice.allows_direct
        && let Some(target) = proxied_target(host)
        && let Some(proxy) = Matcher::from_system().intercept(&target)
    {
        choice.proxies.push(Some(Proxy(proxy)));
    }
    choice
}

fn spellings(name: &str) -> [String; 2] {
    [name.to_owned(), name.to_ascii_lowercase()]
}

fn is_socks(url: &str) -> bool {
    url.to_ascii_lowercase().starts_with("socks")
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
