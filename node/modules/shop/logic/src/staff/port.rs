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
use allod_client::staff::{CallerAddress, Progress, Stage};
use allod_daemon::server::socket::ClientLimits;
use allod_data_folder::config::GatewaySettings;
use allod_handlers::server::{Api, Reply, Routes};
use allod_platform::home::replace_file;
use allod_protocol::{back_office::staff::ProxySecret, model::refusal::Refusal};
use allod_runtime::{
    computer::{
        proxy,
        server::{self, ACCEPT_PAUSE},
    },
    failure::{Failure, NodeRefusal},
    system::{run_until_flag, wait_for_flag},
};
use allod_shop_engine::logins::SetProxySecret;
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
    listener::{AcceptedConnection, Listener, find_local_address},
};

const SETTINGS_FILE: &str = "staff.json";
const DEFAULT_PORT: u16 = 8443;
/// The pause before a port is tried again. At a start, the computer may not have its address yet.
const RETRY_PAUSE: Duration = Duration::from_secs(10);
/// A certificate that ends within this time is replaced when the page is opened again.
const RENEWED_WITHIN: Duration = Duration::from_secs(60 * 86_400);

/// Makes the screens for employees, with nobody signed in.
pub type ScreensFactory = Box<dyn Fn() -> Router + Send + Sync>;

/// What the owner chose. It stays when the page is closed, so that tablets keep trusting it if it
/// is opened again.
#[derive(Clone, Default, Serialize, Deserialize)]
struct PortSettings {
    is_open: bool,
    host: String,
    port: u16,
    single_sign_on: bool,
    /// It is absent behind a proxy.
    certificate: Option<StaffCertificateJson>,
}

/// The employees' port of one node.
#[derive(Default)]
struct StaffPort {
    screens: OnceLock<ScreensFactory>,
    state: Mutex<PortState>,
}

#[derive(Default)]
struct PortState {
    settings: PortSettings,
    /// The task that accepts connections, while the port is open.
    task: Option<JoinHandle<()>>,
}

impl PortSettings {
    fn save(&self, home: &Path) -> Reply<()> {
        let path = home.join(SETTINGS_FILE);
        let text = serde_json::json!(self).to_string();
        replace_file(&path, text.as_bytes()).map_err(|error| Failure::io(&path, &error))
    }

    /// Opens the port with the gateway's listener, whose refusals become those of the employees'
    /// page.
    async fn bind(&self, home: &Path) -> Reply<Listener> {
        let address = format!("{}:{}", self.host, self.port);
        let file = self.certificate.is_some().then(|| certificate::FILE.into());
        let settings = GatewaySettings {
            address: Some(address.clone()),
            tls_cert: file.clone(),
            tls_key: file,
            ..GatewaySettings::default()
        };

        let refusal = match Listener::bind(&settings, home).await {
            Ok(Some(listener)) => return Ok(listener),
            Err(NodeRefusal::GatewayPort { address, why }) => {
                NodeRefusal::StaffPort { address, why }
            }
            Ok(None)
            | Err(NodeRefusal::GatewayAddress { .. } | NodeRefusal::GatewayNeedsTls { .. }) => {
                NodeRefusal::StaffAddress { address }
            }
            Err(other) => other,
        };
        Err(refusal.into())
    }
}

impl PortState {
    /// Starts serving the page at this listener, until the node stops.
    fn start(&mut self, api: &Api, listener: Listener) {
        let Some(screens) = api.state::<StaffPort>().screens.get().map(|make| make()) else {
            return;
        };
        let serving = serve(listener, screens, api.clone());
        self.task = Some(tokio::spawn(run_until_flag(api.stopping(), serving)));
    }

    /// Closes the port and all its connections.
    async fn stop(&mut self) {
        if let Some(serving) = self.task.take() {
            serving.abort();
            let _ = serving.await;
        }
    }

    fn to_json(&self) -> StaffPageJson {
        let PortSettings {
            is_open: true,
            host,
            port,
            single_sign_on,
            certificate,
        } = self.settings.clone()
        else {
            return StaffPageJson::default();
        };

        let scheme = if certificate.is_some() {
            "https"
        } else {
            "http"
        };
        StaffPageJson {
            url: Some(format!("{scheme}://{host}:{port}")),
            failing: self.task.is_none(),
            single_sign_on,
            certificate,
            proxy_secret: None,
        }
    }

    /// Opens the port with new settings, and returns the proxy's secret if there is single sign-on.
    /// After a failure the earlier settings hold, and [`Self::resume`] opens their port again.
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
                find_local_address(Ipv4Addr::UNSPECIFIED.into())
            };
            format!("{host}:{DEFAULT_PORT}")
        });
        let (host, port) = parse_address(&address).ok_or_else(|| NodeRefusal::StaffAddress {
            address: address.chars().take(128).collect(),
        })?;
        let secret = single_sign_on.then(new_proxy_secret);

        self.stop().await;
        // The address is tried first, so that a mistake in it does not replace the certificate that
        // tablets trust.
        if let Err(error) = tokio::net::TcpListener::bind(&address).await {
            let why = error.to_string();
            return Err(NodeRefusal::StaffPort { address, why }.into());
        }

        let certificate = if behind_proxy {
            None
        } else {
            Some(self.reuse_or_create_certificate(api, host)?)
        };
        let mut settings = PortSettings {
            is_open: true,
            host: host.to_owned(),
            port,
            single_sign_on,
            certificate,
        };
        let listener = settings.bind(api.home()).await?;

        // The system chooses a port if the address has 0.
        let bound_port = listener
            .url()
            .rsplit(':')
            .next()
            .and_then(|port| port.parse().ok());
        settings.port = bound_port.unwrap_or(port);

        let proxy_secret = secret
            .as_ref()
            .map(|secret| ProxySecret::from_secret(secret.as_bytes()));
        api.run(SetProxySecret(proxy_secret)).await?;
        settings.save(api.home())?;
        self.settings = settings;
        self.start(api, listener);
        Ok(secret)
    }

    /// The present certificate if it is for this host and does not expire soon, or else a new one.
    fn reuse_or_create_certificate(&self, api: &Api, host: &str) -> Reply<StaffCertificateJson> {
        if let Some(present) = &self.settings.certificate
            && self.settings.host == host
            && present.until.0 > api.now().after(RENEWED_WITHIN)
            && api.home().join(certificate::FILE).exists()
        {
            return Ok(present.clone());
        }
        certificate::create(api.home(), without_brackets(host), api.now())
    }

    /// Opens the chosen port, if it should be open and is not.
    async fn resume(&mut self, api: &Api) {
        if self.settings.is_open
            && self.task.is_none()
            && let Ok(listener) = self.settings.bind(api.home()).await
        {
            self.start(api, listener);
        }
    }
}

/// Splits `HOST:PORT`. The host must be one that a browser can be given, since the certificate is
/// for that one name.
fn parse_address(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    let port = port.parse().ok()?;

    let name = without_brackets(host);
    let is_unspecified = name.parse().is_ok_and(|ip: IpAddr| ip.is_unspecified());
    if name.is_empty() || !name.is_ascii() || is_unspecified {
        return None;
    }
    Some((host, port))
}

/// A host without the brackets around an IPv6 address.
fn without_brackets(host: &str) -> &str {
    host.trim_matches(['[', ']'])
}

fn new_proxy_secret() -> String {
    let mut random = zeroize::Zeroizing::new([0; 32]);
    allod_platform::rng().fill_bytes(&mut *random);
    HEXLOWER.encode(&*random)
}

/// Loads the saved settings, and starts a task that holds the port open while they say so. On a
/// person's node it does nothing.
pub fn start(api: Api, screens: ScreensFactory) {
    if !api.is_company() {
        return;
    }

    let port = api.state::<StaffPort>();
    port.screens.get_or_init(|| screens);
    let saved = fs::read(api.home().join(SETTINGS_FILE))
        .ok()
        .and_then(|bytes| serde_json::from_slice(&bytes).ok());
    if let Ok(mut state) = port.state.try_lock() {
        state.settings = saved.unwrap_or_default();
    }

    tokio::spawn(run_until_flag(api.stopping(), async move {
        loop {
            port.state.lock().await.resume(&api).await;
            sleep(RETRY_PAUSE).await;
        }
    }));
}

/// The routes that show, open and close the port.
pub fn routes() -> Routes {
    routes!(
        "staff",
        [show_staff_page, open_staff_page, close_staff_page]
    )
}

async fn show_staff_page(api: Api, _: ShowStaffPage) -> Reply<StaffPageJson> {
    Ok(api.state::<StaffPort>().state.lock().await.to_json())
}

async fn open_staff_page(api: Api, request: OpenStaffPage) -> Reply<StaffPageJson> {
    if !api.is_company() {
        return Err(Refusal::OnlyCompanies {}.into());
    }

    // A locked node refuses here, before anything is changed.
    api.run(allod_shop_engine::logins::ListLogins).await?;
    api.run_to_completion(|api| async move {
        let port = api.state::<StaffPort>();
        let mut state = port.state.lock().await;
        let opened = state.open(&api, request).await;
        state.resume(&api).await;
        Ok(StaffPageJson {
            proxy_secret: opened?,
            ..state.to_json()
        })
    })
    .await
}

async fn close_staff_page(api: Api, _: CloseStaffPage) -> Reply<StaffPageJson> {
    api.run_to_completion(|api| async move {
        let port = api.state::<StaffPort>();
        let mut state = port.state.lock().await;
        if std::mem::take(&mut state.settings.is_open) {
            state.stop().await;
            state.settings.save(api.home())?;
        }
        Ok(state.to_json())
    })
    .await
}

/// Accepts the connections from private networks, and drops all others.
async fn serve(listener: Listener, screens: Router, api: Api) {
    let limits = ConnectionLimits::default();
    let mut connections = JoinSet::new();
    connections.spawn(listener.reload_on_signal(&api, "employees", |_| ()));
    loop {
        match listener.accept().await {
            Ok(accepted) if is_private_address(accepted.from) => {
                let served =
                    serve_connection(accepted, limits.clone(), screens.clone(), api.clone());
                connections.spawn(served);
            }
            Ok(_) => {}
            Err(_) => sleep(ACCEPT_PAUSE).await,
        }
        while connections.try_join_next().is_some() {}
    }
}

/// Serves one connection, until it ends or loses its slot.
async fn serve_connection(
    accepted: AcceptedConnection,
    limits: ConnectionLimits,
    screens: Router,
    api: Api,
) {
    let from = accepted.from;
    let client_limits = ClientLimits::default();
    let is_proxied = accepted.is_plain();
    let slot = &Arc::new(limits.take_slot(from));
    let answer = |mut request: Request<Incoming>| {
        let caller = if is_proxied {
            subscriber_network(proxy::caller_address(from, request.headers()))
        } else {
            from
        };
        slot.begin_request(caller);
        if request.body().is_end_stream() {
            slot.complete_request();
        }

        request.extensions_mut().insert(CallerAddress(caller));
        request.extensions_mut().insert(progress_callback(slot));
        let answered = screens.clone().oneshot(request.map(Body::new));
        async move {
            let Ok(response) = answered.await;
            response
        }
    };

    let served = async {
        if let Ok(Ok(stream)) = timeout(client_limits.deadline, accepted.handshake()).await {
            server::serve_connection(
                stream,
                client_limits.deadline,
                wait_for_flag(api.stopping()),
                answer,
            )
            .await;
        }
    };
    tokio::select! {
        () = served => {}
        () = slot.evicted() => {}
    }
}

/// Protects a slot as its request advances. A request that outlives its connection does not keep
/// the slot.
fn progress_callback(slot: &Arc<Slot>) -> Progress {
    let slot = Arc::downgrade(slot);
    Progress(Arc::new(move |stage: Stage| {
        let Some(slot) = slot.upgrade() else { return };
        match stage {
            Stage::Complete => slot.complete_request(),
            Stage::Admitted => {
                // If the pool is full, the connection stays among the anonymous ones.
                let _ = slot.promote(Pool::Programs);
            }
        }
    }))
}

/// One address for all that a subscriber to the internet has. With IPv6 that is usually a /56.
fn subscriber_network(address: IpAddr) -> IpAddr {
    const HOST_BITS: u32 = 128 - 56;
    match address.to_canonical() {
        IpAddr::V6(v6) if !is_private_address(address) => {
            Ipv6Addr::from_bits(v6.to_bits() >> HOST_BITS << HOST_BITS).into()
        }
        other => other,
    }
}

/// Whether a caller is in a private network. A router that forwards the port by mistake then lets
/// nobody in.
fn is_private_address(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => {
            // VPNs give out addresses of 100.64.0.0/10.
            let is_shared = matches!(v4.octets(), [100, 64..128, ..]);
            v4.is_private() || v4.is_loopback() || v4.is_link_local() || is_shared
        }
        IpAddr::V6(v6) => v6.is_loopback() || v6.is_unique_local() || v6.is_unicast_link_local(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guesser_gains_nothing_by_the_addresses_of_his_own_network() {
        let of = |address: &str| subscriber_network(address.parse().unwrap());
        assert_eq!(of("2001:db8:1:200::1"), of("2001:db8:1:2ff::9"));
        assert_ne!(of("2001:db8:1:200::1"), of("2001:db8:1:300::1"));
        assert_ne!(of("fd00::1"), of("fd00::2"));
    }

    #[test]
    fn nobody_from_the_internet_is_answered() {
        let is = |address: &str| is_private_address(address.parse().unwrap());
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
