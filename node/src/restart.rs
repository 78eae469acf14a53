//! Restarts a node with the program that an upgrade has put in place of its own.
//!
//! The node does so by itself if it comes back as it was: unlocked if it is unlocked, and locked if
//! it is locked. Otherwise it goes on serving, and the interfaces offer the restart. No key passes
//! to the new program, which unlocks as after any start. It is tried first, so that a broken
//! upgrade does not end a node that works.

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    sync::{Arc, OnceLock, atomic::Ordering},
    thread,
    time::{Duration, Instant},
};

use allod_api::{Restart, StoppedJson};
use allod_cli::node::RunArgs;
use allod_connect::system_proxy;
use allod_crypto::ProtectionKind;
use allod_daemon::{HasNode, Node, node::blocking_with_keys};
use allod_data_folder::{keyring, passphrase};
use allod_handlers::server::{Api, Reply, Routes};
use allod_messages::Lang;
use allod_page::framework::Page;
use allod_platform::{
    desktop,
    file::{display_path, is_process_local},
    process,
    program::Program,
    service,
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
};
use axum::{
    Router,
    extract::{Request, State},
    middleware::{self, Next},
    response::Response,
};
use tokio::{
    sync::watch,
    time::{sleep, timeout},
};

/// How often the program's file is looked at. A new one must stay the same for that long.
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// How long the new program may take to say that it can start.
const TRIAL_TIMEOUT: Duration = Duration::from_secs(30);
/// How long a restart waits for a moment in which nobody changes anything. Imports take less.
const BUSY_MAX: Duration = Duration::from_secs(600);
/// The time in which a browser loads the screen that announces the restart.
const FAREWELL: Duration = Duration::from_secs(1);

/// What restarts the node of this process.
pub struct Restarter {
    program: Program,
    /// The arguments that the new program gets in any case.
    arguments: Vec<OsString>,
    passphrase_file: Option<PathBuf>,
    started_locked: bool,
    is_json: bool,
    /// The further arguments, once a restart is decided.
    decision: watch::Sender<Option<Vec<OsString>>>,
    /// Each request that may change something holds one of its receivers.
    changes: watch::Sender<()>,
}

/// How a restarted node gets its keys.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Unlocking {
    /// It has no passphrase.
    Unneeded,
    File(PathBuf),
    Keyring,
    /// It waits for its owner.
    ByHand,
}

impl Restarter {
    /// Prepares to repeat this start. The paths must be absolute. Returns `None` if the program's
    /// file can't be found.
    pub fn new(home: &Path, args: &RunArgs, lang: Lang, is_json: bool) -> Option<Self> {
        let mut arguments = vec![OsString::from("run"), option("--home", home)];
        arguments.push(option("--lang", lang.as_str()));
        arguments.extend(args.listen.iter().map(|at| option("--listen", at)));
        arguments.extend(args.announce.iter().map(|at| option("--announce", at)));
        arguments.extend(args.gateway.iter().map(|at| option("--gateway", at)));
        arguments.extend(
            args.gateway_announce
                .iter()
                .map(|at| option("--gateway-announce", at)),
        );
        arguments.extend(args.tls_cert.iter().map(|file| option("--tls-cert", file)));
        arguments.extend(args.tls_key.iter().map(|file| option("--tls-key", file)));

        let credential =
            service::credentials_directory().map(|folder| folder.join(passphrase::CREDENTIAL));
        let passphrase_file = if args.locked {
            None
        } else {
            args.passphrase_file.clone().or(credential)
        };

        Some(Self {
            program: Program::running().ok()?,
            arguments,
            passphrase_file,
            started_locked: args.locked,
            is_json,
            decision: watch::Sender::default(),
            changes: watch::Sender::default(),
        })
    }

    /// Whether another program was installed in place of this one.
    pub fn is_replaced(&self) -> bool {
        self.program.replacement().is_some()
    }

    /// Whether the node stops in order to restart.
    pub fn is_decided(&self) -> bool {
        self.decision.borrow().is_some()
    }

    /// The command that runs the node again, once that is decided.
    pub fn command(&self) -> Option<Command> {
        let decision = self.decision.borrow();
        Some(self.command_with(decision.as_ref()?))
    }

    /// Puts middleware in front of all routes, by which a restart waits for changes under way.
    pub fn track_changes(&self, router: Router) -> Router {
        router.layer(middleware::from_fn_with_state(
            self.changes.clone(),
            track_change,
        ))
    }

    /// Returns when the node should stop in order to restart.
    pub async fn wait_until_due(&self, node: &Node, page: &Page) {
        let mut decision = self.decision.subscribe();
        let requested = async {
            drop(decision.wait_for(Option::is_some).await);
            sleep(FAREWELL).await;
        };
        tokio::select! {
            () = requested => {}
            () = self.watch_program(node, page) => {}
        }
    }

    /// Returns once the program is replaced, and a restart is decided that nobody need attend.
    async fn watch_program(&self, node: &Node, page: &Page) {
        let is_unlocked = || node.gate.is_unlocked.load(Ordering::Relaxed);
        let mut seen = None;
        let mut judged = None;
        loop {
            sleep(CHECK_INTERVAL).await;
            let before = std::mem::replace(&mut seen, self.program.replacement());
            // Each situation is judged once, since that may bring up the keyring's dialog.
            let was_unlocked = is_unlocked();
            let situation = Some((seen, was_unlocked));
            if seen.is_none() || seen != before || situation == judged {
                continue;
            }
            judged = situation;

            let _ = timeout(BUSY_MAX, self.changes.closed()).await;
            let unlocking = self.find_unlocking(node, page).await;
            let comes_back_unlocked = unlocking != Unlocking::ByHand;
            // A standby has no keys yet, and gets them from its database.
            if comes_back_unlocked != was_unlocked && node.shard.is_none() {
                tracing::warn!("a new program is installed, and waits for a restart");
                continue;
            }

            let Ok(arguments) = self.try_program(node, &unlocking).await else {
                tracing::warn!("a new program is installed, and does not start");
                continue;
            };
            if is_unlocked() == was_unlocked {
                self.decision.send_replace(Some(arguments));
                return;
            }
        }
    }

    /// Finds out how the node would get its keys. A passphrase counts only if it still opens the
    /// vault.
    async fn find_unlocking(&self, node: &Node, page: &Page) -> Unlocking {
        let is_unprotected = || {
            let vault = node.vault_file.read();
            vault.is_ok_and(|vault| vault.protection() == ProtectionKind::None)
        };
        if node.shard.is_some() || is_unprotected() {
            return Unlocking::Unneeded;
        }

        // A pipe gives its passphrase only once.
        if let Some(file) = &self.passphrase_file
            && file.is_file()
            && !is_process_local(file)
        {
            let path = file.clone();
            if let Ok(text) = blocking_with_keys(move || passphrase::read_file(&path)).await
                && node.check_passphrase(text).await.is_ok()
            {
                return Unlocking::File(file.clone());
            }
        }

        if page.uses_keyring() && desktop::has_services() {
            let home = node.home.clone();
            if let Ok(Some(text)) = blocking_with_keys(move || Ok(keyring::get(&home))).await
                && node.check_passphrase(text).await.is_ok()
            {
                return Unlocking::Keyring;
            }
        }
        Unlocking::ByHand
    }

    /// Asks the installed program whether it can start, and returns its further arguments.
    async fn try_program(
        &self,
        node: &Node,
        unlocking: &Unlocking,
    ) -> Result<Vec<OsString>, Failure> {
        let mut arguments = Vec::new();
        match unlocking {
            Unlocking::File(file) => arguments.push(option("--passphrase-file", file)),
            Unlocking::Unneeded if !self.started_locked => {}
            _ => arguments.push("--locked".into()),
        }
        if self.is_json {
            arguments.push("--json".into());
        }
        // Another node may take the shard over meanwhile.
        if node.shard.is_some() {
            arguments.push("--standby".into());
        }

        let mut trial = self.command_with(&arguments);
        trial.arg("--check");
        if blocking(move || Ok(succeeds_in_time(trial))).await? {
            Ok(arguments)
        } else {
            let program = display_path(self.program.path());
            Err(NodeRefusal::ProgramUnfit { program }.into())
        }
    }

    fn command_with(&self, further: &[OsString]) -> Command {
        let mut command = process::command_for(self.program.path().to_owned());
        command.args(&self.arguments).args(further);
        system_proxy::hand_over(&mut command);
        command
    }
}

/// The route that restarts the node.
pub fn routes() -> Routes {
    routes!("node", [restart])
}

async fn restart(api: Api, request: Restart) -> Reply<StoppedJson> {
    let restarter = api.state::<OnceLock<Arc<Restarter>>>();
    let page = api.state::<OnceLock<Page>>();
    // A demo's nodes share one process.
    let (restarter, page) = restarter
        .get()
        .zip(page.get())
        .ok_or(NodeRefusal::NotInDemo {})?;

    let node = api.node();
    let unlocking = restarter.find_unlocking(node, page).await;
    let arguments = restarter.try_program(node, &unlocking).await?;
    restarter.decision.send_replace(Some(arguments));

    if request.wait {
        let mut stopped = node.shutdown.engine_stopped.subscribe();
        drop(stopped.wait_for(Option::is_some).await);
    }
    Ok(StoppedJson {
        stopped: request.wait,
    })
}

async fn track_change(
    State(changes): State<watch::Sender<()>>,
    request: Request,
    next: Next,
) -> Response {
    let _under_way = (!request.method().is_safe()).then(|| changes.subscribe());
    next.run(request).await
}

/// An argument of the form `name=value`.
fn option(name: &str, value: impl Into<OsString>) -> OsString {
    let mut argument = OsString::from(format!("{name}="));
    argument.push(value.into());
    argument
}

/// Runs a command silently, and kills it if it takes too long. It blocks.
fn succeeds_in_time(mut command: Command) -> bool {
    const POLL_EVERY: Duration = Duration::from_millis(20);
    command
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    let Ok(mut child) = command.spawn() else {
        return false;
    };

    let began = Instant::now();
    while began.elapsed() < TRIAL_TIMEOUT && matches!(child.try_wait(), Ok(None)) {
        thread::sleep(POLL_EVERY);
    }
    // This does nothing to a child that has ended.
    let _ = child.kill();
    child.wait().is_ok_and(|status| status.success())
}
