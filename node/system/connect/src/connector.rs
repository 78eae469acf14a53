//! Connects by a route, and records how that went.

use std::{net::IpAddr, pin::pin, time::Duration};

use futures::{
    FutureExt,
    future::{Either, select},
};
use tokio::time::{Instant, timeout, timeout_at};

use crate::{
    Cause, ConnectError, Proxy, Route, Stream, attempt::Attempt, direct, failures, system_proxy,
    tls::Tls,
};

/// After this long, what holds an attempt up is recorded although the attempt goes on. A command
/// waits a few seconds at most, and should still learn the cause.
const SLOW_AFTER: Duration = Duration::from_millis(1_500);

/// Opens connections by one route.
pub struct Connector {
    route: Route,
    tls: Tls,
}

impl Connector {
    #[must_use]
    pub fn new(route: Route) -> Self {
        Self {
            route,
            tls: Tls::default(),
        }
    }

    /// Connects to a name or an IP address.
    ///
    /// # Errors
    /// If no path works within `timeout`.
    pub async fn connect(
        &self,
        host: &str,
        port: u16,
        timeout: Duration,
    ) -> Result<Stream, ConnectError> {
        let attempt = || Attempt::new(&self.route, &self.tls, host, port);
        self.run(host, attempt, timeout).await
    }

    /// Like [`Self::connect`], but a path works only if the host proves its name by TLS.
    ///
    /// # Errors
    /// If no path works within `timeout`.
    pub async fn connect_tls(
        &self,
        host: &str,
        port: u16,
        timeout: Duration,
    ) -> Result<Stream, ConnectError> {
        let attempt = || Attempt::new(&self.route, &self.tls, host, port).with_tls();
        self.run(host, attempt, timeout).await
    }

    /// Runs an attempt. On the system's route, a new SOCKS proxy ends it and its connection.
    async fn run<'a>(
        &self,
        host: &str,
        attempt: impl FnOnce() -> Attempt<'a>,
        timeout: Duration,
    ) -> Result<Stream, ConnectError> {
        if !matches!(self.route, Route::System(_)) {
            return run_and_record(&attempt(), timeout).await;
        }

        // The watch begins before the attempt chooses its paths, so that it misses no change.
        let superseded = system_proxy::superseded(host).boxed();
        let attempt = attempt();
        match select(superseded, Box::pin(run_and_record(&attempt, timeout))).await {
            Either::Left(_) => Err(ConnectError::new(Cause::Broken, "")),
            Either::Right((stream, superseded)) => Ok(stream?.ending_with(superseded)),
        }
    }
}

/// Asks the system's SOCKS proxy whether it would serve us, and names no host to it. Returns its
/// address, or `None` if there is no such proxy.
pub async fn probe_socks(timeout: Duration) -> Option<Result<String, ConnectError>> {
    Some(probe_proxy(&system_proxy::socks_url()?, timeout).await)
}

pub(crate) async fn probe_proxy(url: &str, within: Duration) -> Result<String, ConnectError> {
    let proxy = Proxy::parse(url).ok_or_else(|| ConnectError::new(Cause::BadProxy, ""))?;
    let greet = async {
        let addresses = direct::resolve(proxy.host()).await;
        let as_it_is = |stream| async move { Some(Stream::from(stream)) };
        let stream = direct::connect(&addresses, proxy.port(), |_| (), as_it_is).await;
        proxy.greet(stream.ok_or(Cause::ProxyUnreachable)?).await
    };

    match timeout(within, greet)
        .await
        .unwrap_or(Err(Cause::ProxyUnreachable))
    {
        Ok(()) => Ok(proxy.address()),
        Err(cause) => Err(ConnectError::new(cause, proxy.address())),
    }
}

async fn run_and_record(attempt: &Attempt<'_>, timeout: Duration) -> Result<Stream, ConnectError> {
    let deadline = Instant::now() + timeout;
    let mut running = Box::pin(attempt.run());
    loop {
        let next_look = deadline.min(Instant::now() + SLOW_AFTER);
        let has_failed = match timeout_at(next_look, &mut running).await {
            Ok(Some(stream)) => {
                failures::record(attempt.host, attempt.port, None);
                return Ok(stream);
            }
            Ok(None) => true,
            Err(_) => next_look == deadline,
        };

        let error = attempt.error();
        failures::record(attempt.host, attempt.port, Some(error.clone()));
        if has_failed {
            return Err(error);
        }
    }
}

/// Looks up a name that somebody else chose, for a caller that checks its addresses and connects to
/// them one by one. A failed lookup has none. [`failures::last_by_lookup`] tells how it went on.
pub async fn look_up(name: &str) -> Vec<IpAddr> {
    let mut lookup = pin!(direct::resolve(name));
    let addresses = match timeout(SLOW_AFTER, &mut lookup).await {
        Ok(addresses) => addresses,
        Err(_) => {
            failures::record_lookup(name, Err(lookup_error(name)));
            lookup.await
        }
    };

    if addresses.is_empty() {
        failures::record_lookup(name, Err(lookup_error(name)));
    } else {
        failures::record_lookup(name, Ok(&addresses));
    }
    addresses
}

fn lookup_error(name: &str) -> ConnectError {
    let cause = direct::unless_offline(Cause::Lookup);
    match system_proxy::choose(name).proxies.first() {
        Some(Some(proxy)) if cause == Cause::Lookup => {
            ConnectError::new(Cause::Unchecked, proxy.address())
        }
        _ => ConnectError::new(cause, ""),
    }
}
