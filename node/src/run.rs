//! Runs a node as the whole of this process.
//!
//! [`run`] hardens the process, starts the log and the [`Daemon`], and reports readiness on stdout
//! and to systemd. It then waits for a signal, or for a restart.

mod notice;

use std::{
    io::{self, IsTerminal, Write},
    path::Path,
    process::Command,
    sync::Arc,
    time::Duration,
};

use allod::runtime::daemon::{Daemon, DaemonConfig, Passphrase};
use allod_daemon::Node;
use allod_data_folder::{Prompt, init, logging, passphrase::PassphraseSources};
use allod_messages::{Lang, Messages};
use allod_page::{framework::Page, server::FirstVisit};
use allod_platform::{
    file::display_path,
    process, service,
    signals::{ShutdownCause, Signals},
};
use allod_protocol::step::command::{self, EventKind};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
};
use allod_shop::gateway::listener::ReloadSignal;
use futures::{
    FutureExt,
    future::{Either, OptionFuture},
};
use serde_json::json;
use tokio::time::timeout;

use crate::{control, modules, process::Program, restart::Restarter};

/// How long an unfinished first visit stays open.
const FIRST_VISIT_MAX: Duration = Duration::from_secs(6 * 3_600);

/// How the daemon is started.
pub struct RunOptions {
    pub config: DaemonConfig,
    /// Tells the person at the terminal which peers know a newer copy of this home.
    pub warn: Option<Warn>,
    pub json: bool,
    pub lang: Lang,
    /// Whether a home is made on the page if there is none.
    pub first_visit: bool,
    pub restarter: Option<Arc<Restarter>>,
}

/// What follows a node's clean shutdown.
pub enum Ending {
    Stop(ShutdownCause),
    /// The process goes on as this command.
    Restart(Box<Command>),
}

/// A callback that receives the names of peers.
pub type Warn = Box<dyn FnOnce(&[String]) + Send>;

/// Runs a node until it is told to stop.
pub async fn run(options: RunOptions) -> Result<Ending, Failure> {
    logging::start();
    allod_daemon::hardening::harden()?;
    let RunOptions {
        config: mut parts,
        warn,
        json,
        lang,
        first_visit: may_visit,
        restarter,
    } = options;
    let locked = parts.locked;
    let warn = warn.unwrap_or_else(|| Box::new(|_| {}));

    if !json {
        parts.on_wait = Some(Box::new(move || {
            let text = Messages::of(lang).text("run-awaits-writer");
            // Stderr may be closed.
            let _ = writeln!(io::stderr(), "{text}");
        }));
    }

    let lacks_home = |home: &Path| {
        !home.join(allod_data_folder::config::FILE).exists() || init::is_unfinished(home)
    };
    let page = if may_visit && lacks_home(&parts.home) {
        run_first_visit(&mut parts).await?
    } else {
        Page::for_home(&parts.home, FirstVisit::default(), modules::screens())
    };
    parts.modules = control::logic();
    parts.process = Arc::new(Program {
        page: page.clone(),
        fence: None,
        restarter: restarter.clone(),
    });

    // Until the node is ready, a signal kills it at once. That is safe, since nothing has been
    // acknowledged.
    let daemon = Daemon::start(parts).await?;
    daemon.home().allow_killing();
    let shutdown = listen_for_shutdown(&daemon).map_err(|error| NodeRefusal::Internal {
        what: format!("no signals can be listened to: {error}"),
    })?;

    // Reading the store's files and checking the passphrase used memory that is free again.
    process::give_back_memory();
    // A closed stdout is no reason to stop.
    let _ = print_ready(&daemon, json, lang, &mut io::stdout().lock());

    let mut notifiers = Vec::new();
    let in_terminal = io::stdout().is_terminal() && !json;
    if in_terminal {
        let events = Arc::clone(&daemon.node().event_buffer);
        notifiers.push(tokio::spawn(notice::print_notices(
            events,
            Messages::of(lang),
            locked,
        )));
    }

    // Notify on the desktop if `open` or the service started the node, which they do locked. A node
    // that a program runs with `--json` stays silent.
    let is_unattended = locked || (!json && !in_terminal);
    if is_unattended && allod_platform::desktop::has_services() {
        let nobody_sees_page = !may_visit && !in_terminal;
        notifiers.push(tokio::spawn(
            page.clone().run_notifications(nobody_sees_page),
        ));
    }
    notifiers.push(tokio::spawn(warn_when_outdated(
        Arc::clone(daemon.node()),
        warn,
    )));

    service::report_ready();
    tracing::info!("ready");
    let outcome = serve(daemon, shutdown, restarter.as_deref(), &page).await;
    for task in notifiers {
        task.abort();
    }
    outcome
}

/// Runs the node until it is to stop or to restart. An order to stop wins, even if it comes while
/// the node shuts down for a restart.
async fn serve(
    daemon: Daemon,
    shutdown: impl Future<Output = ShutdownCause>,
    restarter: Option<&Restarter>,
    page: &Page,
) -> Result<Ending, Failure> {
    let node = Arc::clone(daemon.node());
    let restart_due = restarter.map(|restarter| restarter.wait_until_due(&node, page));
    let mut shutdown = std::pin::pin!(shutdown);
    let mut is_restarting = false;
    let ending = async {
        tokio::select! {
            cause = &mut shutdown => cause,
            Some(()) = OptionFuture::from(restart_due) => {
                is_restarting = true;
                ShutdownCause::Requested
            }
        }
    };
    let cause = daemon.run_until(ending).await?;

    if !is_restarting || *node.shutdown.requested.borrow() {
        return Ok(Ending::Stop(cause));
    }
    if let Some(cause) = shutdown.now_or_never() {
        return Ok(Ending::Stop(cause));
    }

    tracing::info!("the node restarts");
    Ok(match restarter.and_then(Restarter::command) {
        Some(command) => Ending::Restart(Box::new(command)),
        None => Ending::Stop(cause),
    })
}

/// Listens for the signal that stops the node. A person's node has nothing to reload, so every
/// SIGHUP stops it.
fn listen_for_shutdown(daemon: &Daemon) -> io::Result<impl Future<Output = ShutdownCause> + use<>> {
    let signals = Signals::listen()?;
    let reloads = daemon.api().state::<ReloadSignal>();
    Ok(match daemon.node().settings.kind {
        ConfiguredKind::Company => {
            Either::Left(signals.wait_for_server_shutdown(async move || reloads.send())?)
        }
        _ => Either::Right(signals.wait_for_shutdown()),
    })
}

/// Warns once, as soon as a peer is known to have seen a newer state of this home.
async fn warn_when_outdated(node: Arc<Node>, warn: Warn) {
    loop {
        // The position is taken before the query, so that no event is missed in between.
        let after = node.event_buffer.newest_number();
        if let Ok((status, _)) = node.engine.run(command::Status {}).await
            && !status.older_than.is_empty()
        {
            tracing::warn!(
                peers = status.older_than.len(),
                "this home is an older copy than peers know: nothing more is exchanged with them"
            );
            return warn(&status.older_than);
        }
        node.event_buffer.wait_for(EventKind::Forked, after).await;
    }
}

/// Lets the user create a home on the page, and continues with the passphrase chosen there.
/// Returns that page.
async fn run_first_visit(parts: &mut DaemonConfig) -> Result<Page, Failure> {
    init::require_available(&parts.home)?;
    let (visit, home_created) = FirstVisit::begin();
    let page = Page::for_home(&parts.home, visit, modules::screens());
    let url = page.create_link().await?;
    let links = FirstVisit::serve_links(page.clone());

    // The parent process opens this link in the browser.
    let _ = writeln!(io::stdout(), "{}", json!({ "page": url }));
    let Ok(Ok(passphrase)) = timeout(FIRST_VISIT_MAX, home_created).await else {
        return Err(NodeRefusal::Stopping {}.into());
    };
    links.abort();

    let prompt = passphrase.map(|passphrase| -> Prompt { Box::new(move || Ok(passphrase)) });
    parts.passphrase = Passphrase::Sources(PassphraseSources { file: None, prompt });
    parts.locked = false;
    Ok(page)
}

/// Prints that the node is ready, and where it listens.
fn print_ready(daemon: &Daemon, json: bool, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
    if json {
        writeln!(out, "{}", ready_json(daemon))?;
    } else {
        print_ready_text(daemon, Messages::of(lang), out)?;
    }
    out.flush()
}

/// The JSON line that tells the starting program that the node is ready, with its addresses, its
/// socket and its role.
fn ready_json(daemon: &Daemon) -> serde_json::Value {
    let listen = daemon.node().bound_addresses();
    let mut line =
        json!({ "ready": true, "listen": listen, "socket": display_path(daemon.socket()) });

    let announce = daemon.node().announced();
    if !announce.is_empty() {
        line["announce"] = announce.into();
    }
    if let Some(url) = daemon.gateway_url() {
        line["gateway"] = url.into();
    }
    line["role"] = daemon.node().lease.role().into();
    line
}

fn print_ready_text(daemon: &Daemon, messages: &Messages, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", messages.text("run-ready"))?;
    if daemon.node().lease.is_standby() {
        writeln!(out, "{}", messages.text("run-stands-by"))?;
    }
    for address in daemon.node().bound_addresses() {
        writeln!(out, "  {address}")?;
    }

    let announce = daemon.node().announced();
    if !announce.is_empty() {
        writeln!(out, "{}", messages.text("run-announced"))?;
        writeln!(out, "  {}", announce.join("\n  "))?;
    }

    if let Some(url) = daemon.gateway_url() {
        writeln!(out, "{}", messages.text(msg!("gateway-runs", url)))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
