//! Opens and serves the port at which employees reach the page. It has the gateway's listener and
//! its limits.
//!
//! The address belongs to one computer, so it is kept in a file of the home. No backup has that
//! file, and the port also answers while the vault is locked, to say so.

use std::{
    fs,
    net::{IpAddr, Ipv4Addr, Ipv6Addr},
    path::Path,
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_api::{
    CloseStaffPage, OpenStaffPage, ShowStaffPage, StaffCertificateJson, StaffPageJson,
};
use allod_app::server::{Api, Reply, Routes};
use allod_client::staff::{CallerAddress, Progress, Stage};
use allod_core::{
    computer::proxy,
    failure::{Failure, NodeRefusal},
    system::run_until_flag,
};
use allod_daemon::server::socket::{self, ACCEPT_PAUSE, ClientLimits};
use allod_home::config::GatewaySettings;
use allod_platform::home::replace_file;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::staff::{ProxySecret, SetProxySecret},
};
use axum::{Router, body::Body, http::Request};
use data_encoding::HEXLOWER;
use hyper::body::{Body as _, Incoming};
use rand_core::Rng;
use serde::{Deserialize, Serialize};
use tokio::{
    sync::Mutex,
    task::{JoinHandle, JoinSet},
    time::{sleep, timeout},
};
use tower::ServiceExt;

use super::certificate;
use crate::gateway::{
    connection_limits::{ConnectionLimits, Pool, Slot},
    listener::{Accepted, Listener, own_address},
};

const FILE: &str = "staff.json";
const USUAL_PORT: u16 = 8443;
/// The pause before a port is tried again. At a start, the computer may not have its address yet.
const RETRY_PAUSE: Duration = Duration::from_secs(10);
/// A certificate that ends within this time is replaced when the page is opened again.
const RENEWED_WITHIN: Duration = Duration::from_secs(60 * 86_400);

/// Makes the screens for employees, with nobody signed in.
pub type Screens = Box<dyn Fn() -> Router + Send + Sync>;

/// What the owner chose. It stays when the page is closed, so that tablets keep trusting it if it
/// is opened again.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Choice {
    is_open: bool,
    host: String,
    port: u16,
    single_sign_on: bool,
    /// It is absent behind a proxy.
    certificate: Option<StaffCertificateJson>,
}

#[derive(Default)]
struct Port {
    screens: OnceLock<Screens>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    choice: Choice,
    serving: Option<JoinHandle<()>>,
}

impl Choice {
    fn save(&self, home: &Path) -> Reply<()> {
        let path = home.join(FILE);
        let text = serde_json::json!(self).to_string();
        replace_file(&path, text.as_bytes()).map_err(|error| Failure::io(&path, &error))
    }

    async fn bind(&self, home: &Path) -> Reply<Listener> {
        let address = format!("{}:{}", self.host, self.port);
        let file = self.certificate.as_ref();
        let file = file.map(|_| certificate::FILE.into());
        let settings = GatewaySettings {
            address: Some(address.clone()),
            tls_cert: file.clone(),
            tls_key: file,
            ..<_>::default()
        };

        Err(match Listener::bind(&settings, home).await {
            Ok(Some(listener)) => return Ok(listener),
            Err(NodeRefusal::GatewayPort { address, why }) => {
                NodeRefusal::StaffPort { address, why }
            }
            Ok(None)
            | Err(NodeRefusal::GatewayAddress { .. } | NodeRefusal::GatewayNeedsTls { .. }) => {
                NodeRefusal::StaffAddress { address }
            }
            Err(other) => other,
        }
        .into())
    }
}

impl State {
    fn start(&mut self, api: &Api, listener: Listener) {
        let Some(screens) = api.state::<Port>().screens.get().map(|make| make()) else {
            return;
        };
        self.serving = Some(tokio::spawn(run_until_flag(
            api.stopping(),
            serve(listener, screens, api.clone()),
        )));
    }

    /// Closes the port and all its connections.
    async fn stop(&mut self) {
        if let Some(serving) = self.serving.take() {
            serving.abort();
            let _ = serving.await;
        }
    }

    fn shown(&self) -> StaffPageJson {
        let Choice {
            is_open: true,
            host,
            port,
            single_sign_on,
            certificate,
        } = self.choice.clone()
        else {
            return StaffPageJson::default();
        };

        let url = format!(
            "{}://{host}:{port}",
            if certificate.is_some() {
                "https"
            } else {
                "http"
            }
        );
        let failing = self.serving.is_none();

        StaffPageJson {
            url: Some(url),
            failing,
            single_sign_on,
            certificate,
            proxy_secret: None,
        }
    }

    /// Changes the choice. After a failure the earlier one holds, and its port is opened again.
    async fn open(&mut self, api: &Api, request: OpenStaffPage) -> Reply<Option<String>> {
        let OpenStaffPage {
            address,
            behind_proxy,
            single_sign_on,
        } = request;
        let address = address.unwrap_or_else(|| {
            let host = if behind_proxy {
                Ipv4Addr::LOCALHOST.into()
            } else {
                own_address(Ipv4Addr::UNSPECIFIED.into())
            };
            format!("{host}:{USUAL_PORT}")
        });

        let bad = || NodeRefusal::StaffAddress {
            address: address.chars().take(128).collect(),
        };
        let (host, port) = address.rsplit_once(':').ok_or_else(bad)?;
        let port = port.parse().map_err(|_| bad())?;
        let name = host.trim_matches(['[', ']']);

        // A certificate is for the one name that a browser is given.
        if name.is_empty()
            || !name.is_ascii()
            || name.parse().is_ok_and(|ip: IpAddr| ip.is_unspecified())
        {
            return Err(bad().into());
        }

        let secret = single_sign_on.then(|| {
            let mut random = zeroize::Zeroizing::new([0; 32]);
            allod_platform::rng().fill_bytes(&mut *random);
            HEXLOWER.encode(&*random)
        });
        self.stop().await;
        let home = api.home();
        let is_same = self.choice.host == host;

        // The address is tried first, so that a mistake in it costs no tablet its trust.
        if let Err(error) = tokio::net::TcpListener::bind(&address).await {
            return Err(NodeRefusal::StaffPort {
                address,
                why: error.to_string(),
            }
            .into());
        }

        let lasts = |known: &StaffCertificateJson| {
            is_same && known.until.0 > api.now().after(RENEWED_WITHIN)
        };
        let certificate = match self.choice.certificate.clone().filter(lasts) {
            _ if behind_proxy => None,
            Some(known) if home.join(certificate::FILE).exists() => Some(known),
            _ => Some(certificate::make(home, name, api.now())?),
        };
        let mut choice = Choice {
            is_open: true,
            host: host.to_owned(),
            port,
            single_sign_on,
            certificate,
        };
        let listener = choice.bind(home).await?;

        choice.port = listener
            .url()
            .rsplit(':')
            .next()
            .and_then(|port| port.parse().ok())
            .unwrap_or(port);
        api.run(SetProxySecret(
            secret
                .as_ref()
                .map(|secret| ProxySecret::from_secret(secret.as_bytes())),
        ))
        .await?;
        choice.save(home)?;
        self.choice = choice;
        self.start(api, listener);
        Ok(secret)
    }

    /// Opens the chosen port, if it should be open and is not.
    async fn resume(&mut self, api: &Api) {
        if self.choice.is_open
            && self.serving.is_none()
            && let Ok(listener) = self.choice.bind(api.home()).await
        {
            self.start(api, listener);
        }
    }
}

/// Keeps the port open while the owner wants it so. On a person's node it does nothing.
pub fn keep_open(api: Api, screens: Screens) {
    if !api.is_company() {
        return;
    }

    let port = api.state::<Port>();
    port.screens.get_or_init(|| screens);
    let saved = fs::read(api.home().join(FILE))
        .ok()
        .and_then(|bytes| serde_json::from_slice(&bytes).ok());
    if let Ok(mut state) = port.state.try_lock() {
        state.choice = saved.unwrap_or_default();
    }

    tokio::spawn(run_until_flag(api.stopping(), async move {
        loop {
            port.state.lock().await.resume(&api).await;
            sleep(RETRY_PAUSE).await;
        }
    }));
}

pub(super) fn routes() -> Routes {
    routes!(
        "staff",
        [show_staff_page, open_staff_page, close_staff_page]
    )
}

async fn show_staff_page(api: Api, _: ShowStaffPage) -> Reply<StaffPageJson> {
    Ok(api.state::<Port>().state.lock().await.shown())
}

async fn open_staff_page(api: Api, request: OpenStaffPage) -> Reply<StaffPageJson> {
    if !api.is_company() {
        return Err(Refusal::OnlyCompanies {}.into());
    }

    // A locked node refuses here, before anything is changed.
    api.run(allod_protocol::sharing::staff::ListLogins).await?;
    api.run_to_completion(|api| async move {
        let port = api.state::<Port>();
        let mut state = port.state.lock().await;
        let opened = state.open(&api, request).await;
        state.resume(&api).await;
        Ok(StaffPageJson {
            proxy_secret: opened?,
            ..state.shown()
        })
    })
    .await
}

async fn close_staff_page(api: Api, _: CloseStaffPage) -> Reply<StaffPageJson> {
    api.run_to_completion(|api| async move {
        let port = api.state::<Port>();
        let mut state = port.state.lock().await;
        if std::mem::take(&mut state.choice.is_open) {
            state.stop().await;
            state.choice.save(api.home())?;
        }
        Ok(state.shown())
    })
    .await
}

async fn serve(listener: Listener, screens: Router, api: Api) {
    let limits = ConnectionLimits::default();
    let mut connections = JoinSet::new();
    connections.spawn(listener.keep_reloading(&api, "employees", |_| ()));
    loop {
        match listener.accept().await {
            Ok(accepted) if is_nearby(accepted.from) => {
                connections.spawn(connection(
                    accepted,
                    limits.clone(),
                    screens.clone(),
                    api.clone(),
                ));
            }
            Ok(_) => {}
            Err(_) => sleep(ACCEPT_PAUSE).await,
        }
        while connections.try_join_next().is_some() {}
    }
}

async fn connection(accepted: Accepted, limits: ConnectionLimits, screens: Router, api: Api) {
    let from = accepted.from;
    let pace = ClientLimits::default();
    let is_proxied = accepted.is_plain();
    let slot = &Arc::new(limits.take(from));
    let answer = |mut request: Request<Incoming>| {
        let caller = if is_proxied {
            subscriber_of(proxy::caller_address(from, request.headers()))
        } else {
            from
        };
        slot.begin_request(caller);
        if request.body().is_end_stream() {
            slot.complete_request();
        }

        request.extensions_mut().insert(CallerAddress(caller));
        request.extensions_mut().insert(progress_of(slot));
        let answered = screens.clone().oneshot(request.map(Body::new));
        async move {
            let Ok(response) = answered.await;
            response
        }
    };

    let served = async {
        if let Ok(Ok(stream)) = timeout(pace.deadline, accepted.open()).await {
            socket::serve_connection(stream, pace, api.stopping(), answer).await;
        }
    };
    tokio::select! {
        () = served => {}
        () = slot.evicted() => {}
    }
}

/// Protects a slot as its request advances. A request that outlives its connection does not keep
/// the slot.
fn progress_of(slot: &Arc<Slot>) -> Progress {
    let slot = Arc::downgrade(slot);
    Progress(Arc::new(move |stage: Stage| {
        let Some(slot) = slot.upgrade() else { return };
        match stage {
            Stage::Complete => slot.complete_request(),
            Stage::Admitted => {
                // If the pool is full, the connection stays among those of strangers.
                let _ = slot.promote(Pool::Programs);
            }
        }
    }))
}

/// One address for all that one subscriber to the internet has. With IPv6 that is usually a /56.
fn subscriber_of(address: IpAddr) -> IpAddr {
    const HOST_BITS: u32 = 128 - 56;
    match address.to_canonical() {
        IpAddr::V6(six) if !is_nearby(address) => {
            Ipv6Addr::from_bits(six.to_bits() >> HOST_BITS << HOST_BITS).into()
        }
        other => other,
    }
}

/// Whether a caller is in a private network. A router that forwards the port by mistake then lets
/// nobody in.
fn is_nearby(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(four) => {
            // VPNs give out addresses of 100.64.0.0/10.
            let is_shared = matches!(four.octets(), [100, 64..128, ..]);
            four.is_private() || four.is_loopback() || four.is_link_local() || is_shared
        }
        IpAddr::V6(six) => {
            six.is_loopback() || six.is_unique_local() || six.is_unicast_link_local()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guesser_gains_nothing_by_the_addresses_of_his_own_network() {
        let of = |address: &str| subscriber_of(address.parse().unwrap());
        assert_eq!(of("2001:db8:1:200::1"), of("2001:db8:1:2ff::9"));
        assert_ne!(of("2001:db8:1:200::1"), of("2001:db8:1:300::1"));
        assert_ne!(of("fd00::1"), of("fd00::2"));
    }

    #[test]
    fn nobody_from_the_internet_is_answered() {
        let is = |address: &str| is_nearby(address.parse().unwrap());
        assert!(
            [
                "192.168.1.7",
                "10.0.0.2",
                "::ffff:172.16.0.1",
                "100.100.1.1",
                "fd00::1"
            ]
            .into_iter()
            .all(is)
        );
        assert!(
            !["8.8.8.8", "100.128.0.1", "::ffff:8.8.8.8", "2001:db8::1"]
                .into_iter()
                .any(is)
        );
    }
}
