//! The `service` command, which makes the node start at login.

use std::{io, path::Path, time::Duration};

use allod_api::{ShowStatus, Stop};
use allod_home::config::Settings;
use allod_platform::{
    desktop::{
        self,
        autostart::{Autostart, Manager},
    },
    file::canonical,
};
use allod_protocol::model::refusal::Code;
use serde::Serialize;
use tokio::time::sleep;

use super::{
    Session,
    arguments::{ActionArgs, ServiceAction},
    error::{AtPath, CliError, CliResult},
    prompt,
    screen::{end_if_json, is_json, print_message},
};

/// How long a started node may take to answer. After a power cut it reads its whole store.
const START_DEADLINE: Duration = Duration::from_secs(20);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Serialize)]
struct ServiceJson {
    installed: bool,
    running: bool,
    file: String,
}

/// Installs or removes the service, if an action says so, and then prints its status.
pub async fn service(session: &Session, args: ActionArgs<ServiceAction>) -> CliResult {
    let settings = Settings::load(&session.home)?;
    let autostart = Autostart::for_home(&session.home, &settings.node);
    let mut autostart = autostart.ok_or_else(|| CliError::usage("cli-no-home-directory"))?;

    // A shard's writer that was replaced must restart as the standby, since a plain start would be
    // refused.
    autostart.stands_by = settings.store.postgres.is_some();

    match args.action {
        Some(ServiceAction::Install { passphrase_file }) => {
            install(session, &autostart, passphrase_file.as_deref()).await?
        }
        Some(ServiceAction::Remove) => remove(session, &autostart).await?,
        Some(ServiceAction::Status) | None => {}
    }

    let installed = autostart.is_installed();
    let running = is_running(session).await;
    let file = autostart.file.display().to_string();
    end_if_json(&ServiceJson {
        installed,
        running,
        file,
    })?;

    print_message(if installed {
        "service-installed"
    } else {
        "service-absent"
    })?;
    print_message(if running {
        "service-runs"
    } else {
        "service-rests"
    })
}

async fn is_running(session: &Session) -> bool {
    session.try_call_raw(ShowStatus::new()).await.is_ok()
}

async fn install(session: &Session, unit: &Autostart, passphrase_file: Option<&Path>) -> CliResult {
    let status = session.client.call(ShowStatus::new().brief(true)).await;
    if status.is_ok_and(|status| status.demo) {
        return Err(CliError::failed(Code::Declined, "node-not-in-demo"));
    }

    let file = passphrase_file.inspect(|file| prompt::warn_if_others_can_read(file));
    let file = file.map(|file| canonical(file).at_path(file)).transpose()?;
    let autostart_error = |error: io::Error| {
        CliError::failed(
            Code::Failed,
            msg!("cli-no-autostart", why = error.to_string()),
        )
    };

    // An autostart entry is only read by a desktop.
    if unit.manager == Manager::Xdg && !desktop::has_display() && !is_json() {
        print_message("service-needs-desktop")?;
    }

    unit.install(file.as_deref()).map_err(autostart_error)?;
    // A node that already runs in a terminal keeps running there.
    if !is_running(session).await {
        unit.start(file.as_deref()).map_err(autostart_error)?;
    }
    if wait_for_state(session, NodeState::Running).await {
        return Ok(());
    }

    let id = if unit.manager == Manager::Systemd {
        "cli-service-silent"
    } else {
        "cli-open-failed"
    };
    Err(CliError::failed(Code::Failed, msg!(id, unit = &unit.name)))
}

async fn remove(session: &Session, unit: &Autostart) -> CliResult {
    if !unit.is_installed() {
        return Ok(());
    }

    unit.remove().at_path(&unit.file)?;
    if !unit.manager.supervises() && is_running(session).await {
        session.call_raw(Stop::new()).await?;
        wait_for_state(session, NodeState::Stopped).await;
    }
    Ok(())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum NodeState {
    Running,
    Stopped,
}

/// Waits until the node is in this state. Returns whether that happened in time.
async fn wait_for_state(session: &Session, state: NodeState) -> bool {
    let should_run = state == NodeState::Running;
    let wait = async {
        while is_running(session).await != should_run {
            sleep(POLL_INTERVAL).await;
        }
    };
    tokio::time::timeout(START_DEADLINE, wait).await.is_ok()
}
