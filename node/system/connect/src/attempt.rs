//! Tries all paths to one host, and takes the first that works.
//!
//! Proxies come first, and a direct connection follows if that is allowed and they fail or are
//! slow. Before each step, a path notes what has failed if it gets no further. So the cause is
//! known at any moment, also when time runs out.

use std::{net::IpAddr, sync::Mutex, time::Duration};

use allod_platform::locked;
use allod_protocol::model::address::is_public;
use futures::FutureExt;
use tokio::net::TcpStream;

use crate::{
    Cause, ConnectError, Proxy, Reach, Route, Stream, direct,
    race::race,
    system_proxy::{self, Choice},
    tls::Tls,
};

/// How long a proxy is tried alone. A tunnel and a handshake take four round trips.
const HEAD_START: Duration = Duration::from_secs(1);

/// One attempt to connect to a host.
pub struct Attempt<'a> {
    pub host: &'a str,
    pub port: u16,
    route: &'a Route,
    tls: &'a Tls,
    uses_tls: bool,
    proxies: Vec<ProxyPath>,
    allows_direct: bool,
    direct: Stage,
}

struct ProxyPath {
    /// `None` if its URL is unusable.
    proxy: Option<Proxy>,
    stage: Stage,
}

/// What has failed on a path if it gets no further. It is empty until the path is tried.
#[derive(Default)]
struct Stage(Mutex<Option<ConnectError>>);

impl Stage {
    fn set(&self, cause: Cause, via: &str) {
        *locked(&self.0) = Some(ConnectError::new(cause, via));
    }

    fn get(&self) -> Option<ConnectError> {
        locked(&self.0).clone()
    }
}

impl<'a> Attempt<'a> {
    pub fn new(route: &'a Route, tls: &'a Tls, host: &'a str, port: u16) -> Self {
        let host = host.trim_matches(['[', ']']);
        let choice = match route {
            Route::Direct(_) => Choice::DIRECT,
            Route::System(_) => system_proxy::choose(host),
            Route::Proxy(url) => Choice::only(url),
        };
        let to_path = |proxy| ProxyPath {
            proxy,
            stage: Stage::default(),
        };
        Self {
            host,
            port,
            route,
            tls,
            uses_tls: false,
            proxies: choice.proxies.into_iter().map(to_path).collect(),
            allows_direct: choice.allows_direct,
            direct: Stage::default(),
        }
    }

    /// The same attempt, in which a path works only if the host proves its name by TLS.
    pub fn with_tls(self) -> Self {
        Self {
            uses_tls: true,
            ..self
        }
    }

    /// Returns the first connection that comes about. Without one, [`Self::error`] says why.
    pub async fn run(&self) -> Option<Stream> {
        let checked = match self.route {
            Route::Direct(Reach::PublicOnly) | Route::System(Reach::PublicOnly) => {
                Some(self.public_addresses().await?)
            }
            _ => None,
        };

        let mut paths = Vec::new();
        for path in &self.proxies {
            paths.push(self.through_proxy(path).boxed());
        }
        if self.allows_direct {
            paths.push(self.directly(checked).boxed());
        }
        let stream = race(paths, HEAD_START).await?;

        for path in &self.proxies {
            let cause = path.stage.get().map(|error| error.cause);
            if let Some(proxy) = &path.proxy
                && cause == Some(Cause::ProxyUnreachable)
            {
                system_proxy::forget(proxy);
            }
        }
        Some(stream)
    }

    /// What has failed so far. Where a proxy is set, a direct connection is expected to fail, so
    /// the proxy's cause comes first.
    pub fn error(&self) -> ConnectError {
        let direct = self.direct.get();
        let errors = self.proxies.iter().filter_map(|path| path.stage.get());
        // One that is out of reach may belong to another network.
        let Some(error) = errors.min_by_key(|error| error.cause == Cause::ProxyUnreachable) else {
            return direct.unwrap_or_else(|| ConnectError::new(Cause::NoAnswer, ""));
        };

        let has_dialled = self.allows_direct && error.cause != Cause::Unchecked;
        let direct_cause = if has_dialled {
            direct.map(|direct| direct.cause)
        } else {
            None
        };
        ConnectError {
            direct: direct_cause,
            is_proxy_chosen: matches!(self.route, Route::Proxy(_)),
            ..error
        }
    }

    /// The addresses of a host that somebody else named, if all of them are public. While there are
    /// none, it finds out whether a proxy could have looked the name up.
    async fn public_addresses(&self) -> Option<Vec<IpAddr>> {
        let mut steps = vec![self.look_up().boxed()];
        for path in &self.proxies {
            let probe = async move {
                let (proxy, _) = self.reach_proxy(path).await?;
                path.stage.set(Cause::Unchecked, &proxy.address());
                None
            };
            steps.push(probe.boxed());
        }
        let addresses = race(steps, HEAD_START).await?;

        for path in &self.proxies {
            locked(&path.stage.0).take();
        }
        if !addresses.iter().copied().all(is_public) {
            self.direct.set(Cause::NotPublic, "");
            return None;
        }
        locked(&self.direct.0).take();
        Some(addresses)
    }

    async fn look_up(&self) -> Option<Vec<IpAddr>> {
        self.direct.set(Cause::Lookup, "");
        let addresses = direct::resolve(self.host).await;
        if addresses.is_empty() {
            self.direct.set(direct::unless_offline(Cause::Lookup), "");
            return None;
        }
        Some(addresses)
    }

    /// Connects without a proxy. The addresses that were `checked` are the ones that are dialled,
    /// so a second answer of the name server changes nothing.
    async fn directly(&self, checked: Option<Vec<IpAddr>>) -> Option<Stream> {
        let addresses = match checked {
            Some(addresses) => addresses,
            None => self.look_up().await?,
        };
        let via = direct::families(&addresses);
        let report = |cause| self.direct.set(cause, &via);
        let secure = |stream: TcpStream| self.secure(stream.into(), &self.direct, &via);
        direct::connect(&addresses, self.port, report, secure).await
    }

    async fn through_proxy(&self, path: &ProxyPath) -> Option<Stream> {
        let (proxy, stream) = self.reach_proxy(path).await?;
        let via = proxy.address();

        path.stage.set(Cause::BeyondProxy, &via);
        let tunnel = proxy.tunnel(stream, self.host, self.port).await;
        let tunnel = tunnel.map_err(|cause| path.stage.set(cause, &via)).ok()?;
        self.secure(tunnel, &path.stage, &via).await
    }

    /// Connects to a proxy itself.
    async fn reach_proxy<'p>(&self, path: &'p ProxyPath) -> Option<(&'p Proxy, Stream)> {
        let Some(proxy) = &path.proxy else {
            path.stage.set(Cause::BadProxy, "");
            return None;
        };
        let via = proxy.address();
        let report = |cause| match cause {
            Cause::Offline => path.stage.set(cause, ""),
            _ => path.stage.set(Cause::ProxyUnreachable, &via),
        };

        report(Cause::Lookup);
        let addresses = direct::resolve(proxy.host()).await;
        if addresses.is_empty() {
            report(direct::unless_offline(Cause::Lookup));
            return None;
        }

        let secure = |stream: TcpStream| async move {
            if !proxy.uses_tls() {
                return Some(stream.into());
            }
            self.tls.handshake(stream.into(), proxy.host()).await.ok()
        };
        let stream = direct::connect(&addresses, proxy.port(), report, secure).await?;
        Some((proxy, stream))
    }

    async fn secure(&self, stream: Stream, stage: &Stage, via: &str) -> Option<Stream> {
        if !self.uses_tls {
            return Some(stream);
        }

        stage.set(Cause::Broken, via);
        let encrypted = self.tls.handshake(stream, self.host).await;
        encrypted.map_err(|cause| stage.set(cause, via)).ok()
    }
}
