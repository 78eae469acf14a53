//! The process that hosts the nodes of `allod demo`.
//!
//! Only here does a node become a demo's, with lasting links to its page and a [`Fence`] around its
//! API. The host makes every home itself, in a new temporary folder, and stores nothing that marks
//! it. So no setting or option can run a real home in this way.

use std::{
    env, fs,
    io::{self, BufRead},
    path::Path,
    sync::Arc,
};

use allod::runtime::daemon::{Daemon, DaemonConfig};
use allod_cli::terminal::screen::{lang, print_json};
use allod_data_folder::{InitOptions, logging};
use allod_page::framework::Page;
use allod_platform::{
    file::make_directory_private,
    home::Home,
    signals::{ShutdownCause, Signals},
};
use allod_protocol::peer::domain::ManageDomain;
use allod_runtime::failure::{Failure, NodeRefusal};
use futures::future::join_all;
use strum::IntoEnumIterator;
use tokio::sync::watch;

use crate::{
    control,
    demo::{
        fence::Fence,
        shop::{DemoShop, DemoShopSetup},
        story::{Actor, HostJson, KEEP_LINE, PagesJson, checkout},
        web::DEMO_WEB,
    },
    modules,
    process::Program,
};

/// What the name of a demo's temporary folder begins with.
const FOLDER_PREFIX: &str = "allod-demo-";

/// Runs the demo's nodes until one of them stops, a signal comes, or the `demo` command ends
/// without keeping them. Then it removes their homes.
pub async fn run_host() -> Result<(), Failure> {
    logging::start();
    allod_daemon::hardening::harden()?;
    // A signal that comes while the nodes start must not leave their folder behind.
    let signals = Signals::listen().map_err(|error| NodeRefusal::Internal {
        what: error.to_string(),
    })?;

    remove_abandoned_folders();
    let folder = tempfile::Builder::new().prefix(FOLDER_PREFIX).tempdir();
    let folder = folder.map_err(|error| Failure::io(&env::temp_dir(), &error))?;
    // Windows has no umask, and gives a new folder the rights of its parent.
    make_directory_private(folder.path()).map_err(|error| Failure::io(folder.path(), &error))?;
    // This lock tells other demos that the folder is in use.
    let _lock = Home::open(folder.path())?;

    let fence = Fence::default();
    let mut daemons = Vec::new();
    let mut pages = Vec::new();
    for actor in Actor::iter() {
        let (daemon, page) = start_node(actor, folder.path(), &fence).await?;
        daemons.push(daemon);
        pages.push((actor, page));
    }
    let pages = open_pages(&pages).await?;
    fence.set_web_shop(&pages.web_shop);

    let ending = watch::Sender::new(false);
    let announcement = HostJson {
        folder: folder.path().to_owned(),
        pages,
    };
    if print_json(&announcement).is_err() {
        ending.send_replace(true);
    }
    end_with_stdin(ending.clone());
    end_with_signal(signals, ending.clone());

    let nodes = daemons
        .into_iter()
        .map(|daemon| run_until_ending(daemon, &ending));
    join_all(nodes).await.into_iter().collect()
}

/// Removes what this user's earlier hosts left when they were killed, or lost power. A failure
/// leaves it for next time.
fn remove_abandoned_folders() {
    let Ok(entries) = fs::read_dir(env::temp_dir()) else {
        return;
    };
    for entry in entries.flatten() {
        let has_prefix = entry
            .file_name()
            .to_string_lossy()
            .starts_with(FOLDER_PREFIX);
        let is_folder = entry.file_type().is_ok_and(|kind| kind.is_dir());

        // A host locks its folder before it makes a home. The lock is refused on another user's
        // folder, too.
        let folder = entry.path();
        if has_prefix
            && is_folder
            && Actor::Ana.home_in(&folder).exists()
            && Home::open(&folder).is_ok()
        {
            let _ = fs::remove_dir_all(folder);
        }
    }
}

/// Makes a home without a passphrase, and starts its node on loopback. Returns it with its page.
async fn start_node(actor: Actor, folder: &Path, fence: &Fence) -> Result<(Daemon, Page), Failure> {
    let home = actor.home_in(folder);
    let options = InitOptions {
        home: home.clone(),
        name: actor.name(),
        kind: actor.kind(),
        passphrase: None,
    };
    allod_data_folder::init(options, |_| Ok::<(), Failure>(()))?;

    let page = Page::for_demo(&home, lang(), modules::screens());
    let daemon = Daemon::start(DaemonConfig {
        listen: vec!["/ip4/127.0.0.1/tcp/0".to_owned()],
        modules: control::logic(),
        process: Arc::new(Program {
            page: page.clone(),
            fence: Some(fence.clone()),
            restarter: None,
        }),
        ..DaemonConfig::new(home)
    })
    .await?;
    fence.admit(daemon.node().bound_addresses());

    if let Some(site) = actor.site() {
        let claim = ManageDomain::Prove(site.to_owned());
        daemon.api().system().run(claim).await?;
        DEMO_WEB.add_site(site, daemon.client().clone());
    }
    Ok((daemon, page))
}

/// Opens the two pages that the user gets, and the shop's website.
async fn open_pages(pages: &[(Actor, Page)]) -> Result<PagesJson, Failure> {
    let shop_page = page_of(Actor::Shop, pages);
    let shop = shop_page.demo_link().await?;
    let ana = page_of(Actor::Ana, pages).demo_link().await?;

    let web_shop = DemoShop::start(DemoShopSetup {
        lang: lang(),
        company: shop_page.client().clone(),
        app: checkout::APP,
        customer_link: ana.clone(),
        company_link: shop.clone(),
    });
    let web_shop = web_shop.await.map_err(|error| NodeRefusal::Internal {
        what: format!("the web shop can't listen: {error}"),
    })?;
    Ok(PagesJson {
        ana,
        shop,
        web_shop,
    })
}

fn page_of(wanted: Actor, pages: &[(Actor, Page)]) -> &Page {
    let (_, page) = pages
        .iter()
        .find(|(actor, _)| *actor == wanted)
        .expect("each actor has a node");
    page
}

/// Ends the demo when stdin closes before the line [`KEEP_LINE`].
fn end_with_stdin(ending: watch::Sender<bool>) {
    // This is no task of the runtime, which would wait for it at the end.
    std::thread::spawn(move || {
        let is_kept = io::stdin()
            .lock()
            .lines()
            .map_while(Result::ok)
            .any(|line| line == KEEP_LINE);
        if !is_kept {
            ending.send_replace(true);
        }
    });
}

/// Ends the demo when a stop signal comes.
fn end_with_signal(mut signals: Signals, ending: watch::Sender<bool>) {
    tokio::spawn(async move {
        signals.next().await;
        ending.send_replace(true);
    });
}

/// Runs a node until the demo ends. If the node ends first, so does the demo.
async fn run_until_ending(daemon: Daemon, ending: &watch::Sender<bool>) -> Result<(), Failure> {
    let shutdown = async {
        allod_runtime::system::wait_for_flag(ending.subscribe()).await;
        ShutdownCause::Requested
    };
    let outcome = daemon.run_until(shutdown).await;
    ending.send_replace(true);
    outcome.map(drop)
}
