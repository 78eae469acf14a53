//! A phone's running node: the handle to its driver, and the operations that a daemon provides on a
//! computer.

use std::sync::{Arc, OnceLock};

use allod_api::{
    DoctorJson, DownloadBackup, DownloadRelocation, GrantCounts, NodeReach, NodeRole, PeerCounts,
    RunDoctor, Secret, ShowStatus, StatusJson, VaultState,
};
use allod_client::Direct;
use allod_handlers::{
    devices, domain,
    relay_backup::{self, snapshot},
    relocation::{self, Device},
    server::{Api, ApiError, Host, Reply, Routes, input, internal_failure, path_excerpt},
};
use allod_page::framework::{Page, random_token};
use allod_phone_environment::BROWSER;
use allod_protocol::{
    model::time::Now,
    operations::view,
    peer::{
        platform::Platform,
        quiet_start::{IsQuiet, StartCause},
        relays::ManageRelays,
    },
    step::command::{self, Answer, AnyCommand, AnyOutput, NodeKind},
};
use allod_runtime::{
    backup::BackupMetadata,
    doctor::Check,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    lease::Lease,
    limits::ORDERS_MAX,
    memory_store::MemoryStore,
    relay::client_pool::ClientPool,
    system::{BoxFuture, Environment, Instant, System},
};
use allod_upgrade::report::ListLosses;
use axum::{
    Router,
    body::{Body, to_bytes},
    extract::Request,
    http::{Extensions, Uri},
    response::{IntoResponse, Response},
};
use futures::FutureExt;
use tokio::sync::{mpsc, oneshot, watch};
use tower::ServiceExt;
use wasm_bindgen_futures::spawn_local;

use crate::{
    browser,
    driver::{self, Driver, Order},
    home::Home,
    modules, push,
};

/// An app has one node, from the moment at which it has a home.
static NODE: OnceLock<Arc<Node>> = OnceLock::new();

/// The running node, which is the handlers' [`System`].
pub struct Node {
    pub home: Home,
    orders: mpsc::Sender<Order>,
    began: Instant,
    /// It never changes, since a phone's node ends with its document.
    stopping: watch::Sender<bool>,
}

/// The node, unless there is no home yet.
pub fn running() -> Option<&'static Node> {
    NODE.get().map(|node| &**node)
}

fn node() -> &'static Node {
    running().expect("the routes exist only once the node does")
}

/// Notifies the driver that the app is visible or online again.
pub fn wake() {
    // A full queue means that the engine is awake.
    if let Some(node) = running() {
        let _ = node.orders.try_send(Order::Wake);
    }
}

/// Starts the node of a home: its driver, its control API, to which it connects the page, and its
/// background tasks. Returns the handlers' shared state once the engine runs.
pub async fn start(
    home: Home,
    store: MemoryStore,
    page: &Page,
    started_by: StartCause,
) -> Reply<Api> {
    let vault = home.open_vault()?;
    let event_buffer = Arc::new(EventBuffer::new(random_token()));
    let relays = ClientPool::new(BROWSER, Lease::default());
    let (orders, order_receiver) = mpsc::channel(ORDERS_MAX);
    let began = Instant::now();
    let settings = home.settings();
    let driver = Driver {
        home: home.clone(),
        store,
        event_buffer: event_buffer.clone(),
        relays: relays.clone(),
        began,
        started_by,
    };
    let (opened, outcome) = oneshot::channel();
    spawn_local(driver.run(vault, opened, order_receiver));
    outcome.await.map_err(|_| driver::outcome_unknown())??;

    let node = NODE.get_or_init(|| {
        Arc::new(Node {
            home,
            orders,
            began,
            stopping: Default::default(),
        })
    });

    let mut extensions = Extensions::new();
    extensions.insert::<&'static dyn Device>(&**node);
    let api = Api::new(Host {
        system: node.clone(),
        platform: Platform::Phone,
        kind: ConfiguredKind::Person,
        about: BackupMetadata::new(settings.node, settings.name.clone(), ConfiguredKind::Person),
        name: settings.name,
        home: Default::default(),
        shard: None,
        event_buffer,
        relays,
        stopping: node.stopping.subscribe(),
        modules: modules::LOGIC.to_vec(),
        extensions,
    });

    let node_routes = routes!("node", [status, examine, backup, download_relocation]);
    let Routes { router, entries } = Routes::of(&modules::LOGIC).merge(node_routes);
    let no_route = |uri: Uri| async move {
        ApiError::from(NodeRefusal::NoRoute {
            path: path_excerpt(&uri),
        })
    };
    let router = input::reject_unknown_parameters(router, &entries)
        .fallback(no_route)
        .with_state(api.clone());
    let answer = move |request| handle_request(router.clone(), request).boxed();
    page.client()
        .attach(Direct::new(BROWSER, api.stopping(), answer));

    spawn_local(domain::check::check_domains_forever(api.clone()));
    spawn_local(devices::sync_devices_forever(api.clone()));
    spawn_local(relay_backup::renew_forever(api.clone()));
    spawn_local(relocation::follow_forever(api.clone()));
    push::start(api.clone(), node.home.clone());
    Ok(api)
}

/// Passes a request of the page to the control API's router, with its whole body as the extension
/// that handlers expect. The page has limited the body's size.
async fn handle_request(router: Router, request: Request) -> Response {
    let (mut head, body) = request.into_parts();
    let Ok(body) = to_bytes(body, usize::MAX).await else {
        return ApiError::from(internal_failure("body")).into_response();
    };
    head.extensions
        .insert(input::BufferedBody(Arc::new(Vec::from(body).into())));
    router
        .oneshot(Request::from_parts(head, Body::empty()))
        .await
        .into_response()
}

impl Node {
    /// Sends an order to the driver, and waits for its reply.
    async fn request<T>(&self, order: impl FnOnce(driver::Reply<T>) -> Order) -> Reply<T> {
        let (reply, answer) = oneshot::channel();
        self.orders
            .send(order(reply))
            .await
            .map_err(|_| NodeRefusal::Stopping {})?;
        answer.await.map_err(|_| driver::outcome_unknown())?
    }
}

impl Device for Node {
    fn check_passphrase<'a>(&self, _: &'a Api, _: Option<Secret>) -> BoxFuture<'a, Reply<()>> {
        // Only the phone's own lock protects what a browser stores.
        Box::pin(async { Ok(()) })
    }

    fn has_words(&self) -> bool {
        self.home.settings().has_words
    }

    fn restart<'a>(&self, _: &'a Api) -> BoxFuture<'a, Reply<()>> {
        Box::pin(node().request(Order::Restart))
    }

    fn erase<'a>(&self, _: &'a Api) -> BoxFuture<'a, Reply<()>> {
        let erased = browser::erase("/first?moved=yes");
        Box::pin(async { Ok(erased.await?) })
    }
}

impl System for Node {
    fn run_erased(&self, command: AnyCommand) -> BoxFuture<'_, Result<Answer<AnyOutput>, Failure>> {
        Box::pin(self.request(|reply| Order::Command(command, reply)))
    }

    fn now(&self) -> Now {
        driver::now(self.began)
    }

    fn environment(&self) -> &'static dyn Environment {
        BROWSER
    }
}

async fn status(api: Api, _: ShowStatus) -> Reply<StatusJson> {
    let counts = api.output(command::Status {}).await?;
    let has_relay = !api.output(ManageRelays::List).await?.is_empty();
    let reach = if has_relay {
        NodeReach::Relay
    } else {
        NodeReach::None
    };

    Ok(StatusJson {
        name: node().home.settings().name,
        kind: NodeKind::Person.into(),
        version: env!("CARGO_PKG_VERSION").into(),
        uptime_s: api.system().now().running.as_secs(),
        role: NodeRole::Writer.into(),
        reach: reach.into(),
        peers: Some(PeerCounts {
            paired: counts.peers_paired,
            online: counts.peers_online,
        }),
        records: Some(counts.records),
        fields: Some(counts.fields),
        grants: Some(GrantCounts {
            given: counts.grants_given,
            held: counts.grants_held,
        }),
        due: Some(counts.due),
        older_than: counts.older_than,
        quiet: api.output(IsQuiet).await?,
        moving: api.is_retired(),
        vault: VaultState::Open.into(),
        ..StatusJson::default()
    })
}

/// Runs the phone's only check of `doctor`, which verifies all logs.
async fn examine(api: Api, _: RunDoctor) -> Reply<DoctorJson> {
    let verified = api.output(view::Verify { peer: None }).await?;
    let gaps: Vec<_> = verified.gaps.iter().map(|(id, _)| *id).collect();
    let check = Check::from_log_verification(verified.entries, &gaps);
    let losses = api.output(ListLosses).await?;
    let notes = losses.iter().map(Check::from_loss);
    Ok(allod_messages::doctor::report(
        [check].into_iter().chain(notes),
    ))
}

/// Returns a full backup as a file, and stores the time as that of the last backup.
async fn backup(api: Api, _: DownloadBackup) -> Reply<Response> {
    let backup = snapshot::make_full(&api).await?;
    node()
        .home
        .change_settings(|settings| settings.copied = Some(api.now()))
        .await?;
    Ok(backup.into_response())
}

async fn download_relocation(api: Api, _: DownloadRelocation) -> Reply<Response> {
    let written = relocation::write_file(&api, Vec::new()).await?;
    Ok(written
        .map_err(|_| internal_failure("move"))?
        .into_response())
}
