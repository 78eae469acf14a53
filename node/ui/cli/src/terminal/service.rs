//! The `service` command, which makes the node start at login.

use std::{io, path::Path, time::Duration};

use allod_api::{ShowStatus, Stop};
use allod_data_folder::config::Settings;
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
/// How long a node that was asked to stop may go on answering.
const STOP_DEADLINE: Duration = Duration::from_secs(20);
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
    if wait_until(async || is_running(session).await, START_DEADLINE).await {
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
        require_stop(async || is_running(session).await, STOP_DEADLINE).await?;
    }
    Ok(())
}

/// Waits for a node that was asked to stop, and fails if it still runs after `deadline`.
async fn require_stop(is_running: impl AsyncFn() -> bool, deadline: Duration) -> CliResult {
    if wait_until(async || !is_running().await, deadline).await {
        Ok(())
    } else {
        Err(CliError::failed(Code::Failed, "cli-service-still-runs"))
    }
}

/// Polls until the condition holds. Returns whether it did within `deadline`.
async fn wait_until(condition: impl AsyncFn() -> bool, deadline: Duration) -> bool {
    let wait = async {
        while !condition().await {
            sleep(POLL_INTERVAL).await;
        }
    };
    tokio::time::timeout(deadline, wait).await.is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn removing_the_service_fails_if_the_node_does_not_stop_in_time() {
        let stopped = require_stop(async || false, Duration::ZERO).await;
        assert!(stopped.is_ok());

        let still_running = require_stop(async || true, Duration::ZERO).await;
        assert!(
            matches!(still_running, Err(CliError::Failed(failure)) if failure.id == "cli-service-still-runs")
        );
    }
}
