//! `service`: starts the node with the computer, as a systemd service of the person's own.
//!
//! A home that a passphrase protects is started locked, since nobody is there to type it, unless a file holds it.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use allod_crypto::ProtectionKind;
use allod_protocol::refusal::Code;
use serde_json::json;
use tokio::time::sleep;

use super::{
    Session,
    arguments::{self, ServiceAction},
    asking,
    ending::{Done, Ending},
};
use crate::{client::Url, config::Settings, daemon::vault_file::VaultFile, messages::Facts};

/// How long a node that was started may take until it answers: it reads its store through after a loss of power.
const START_DEADLINE: Duration = Duration::from_secs(20);
const PAUSE: Duration = Duration::from_millis(100);

pub async fn service(session: &Session, args: arguments::Service) -> Done {
    let unit = Unit::of(session)?;
    match args.action {
        Some(ServiceAction::Install { passphrase_file }) => unit.install(session, passphrase_file.as_deref()).await?,
        Some(ServiceAction::Remove) => unit.remove()?,
        Some(ServiceAction::Status) | None => {}
    }
    let (installed, runs) = (unit.file.exists(), is_running(session).await);
    let screen = &session.screen;
    if screen.is_json() {
        let file = unit.file.display().to_string();
        return screen.json(&json!({ "installed": installed, "running": runs, "file": file }));
    }
    screen.say(if installed { "service-installed" } else { "service-absent" }, &Facts::none())?;
    screen.say(if runs { "service-runs" } else { "service-rests" }, &Facts::none())
}

async fn is_running(session: &Session) -> bool {
    session.client.get(&Url::new("/v1/status")).await.is_ok()
}

/// What systemd knows of one home.
struct Unit {
    name: String,
    file: PathBuf,
}

impl Unit {
    fn of(session: &Session) -> Done<Self> {
        use etcetera::BaseStrategy;
        let settings = Settings::load(&session.home)?;
        let folders =
            etcetera::choose_base_strategy().map_err(|_| Ending::usage("cli-no-home-directory", Facts::none()))?;
        let is_usual = session.home == folders.data_dir().join("allod");
        let name = if is_usual { "allod.service".to_owned() } else { format!("allod-{}.service", settings.node) };
        let file = folders.config_dir().join("systemd/user").join(&name);
        Ok(Self { name, file })
    }

    async fn install(&self, session: &Session, passphrase_file: Option<&Path>) -> Done {
        let protection = VaultFile::of(&session.home).read()?.protection();
        let how = match passphrase_file {
            Some(file) => {
                asking::warn_of_open_file(&session.screen, file);
                let file = fs::canonicalize(file).map_err(|error| Ending::file(file, &error))?;
                format!(" --passphrase-file {}", quoted(&file))
            }
            None if protection == ProtectionKind::Passphrase => " --locked".to_owned(),
            None => String::new(),
        };
        let program = std::env::current_exe().map_err(|error| Ending::internal(&error.to_string()))?;
        let text = text(&program, &session.home, &how);
        let written =
            fs::create_dir_all(self.file.parent().unwrap_or(&self.file)).and_then(|()| fs::write(&self.file, text));
        written.map_err(|error| Ending::file(&self.file, &error))?;
        let runs = is_running(session).await;
        let ordered = systemctl(&["daemon-reload"]).and_then(|()| {
            // One that runs in a window goes on there until that is closed.
            let orders = ["enable", "--now", &self.name].into_iter().filter(|word| !runs || *word != "--now");
            systemctl(&orders.collect::<Vec<_>>())
        });
        if let Err(why) = ordered {
            let _ = fs::remove_file(&self.file);
            return Err(Ending::failed(Code::Failed, "cli-no-systemd", Facts::none().text("why", why)));
        }
        let mut waited = Duration::ZERO;
        while !is_running(session).await && waited < START_DEADLINE {
            sleep(PAUSE).await;
            waited += PAUSE;
        }
        if waited < START_DEADLINE {
            return Ok(());
        }
        Err(Ending::failed(Code::Failed, "cli-service-silent", Facts::none().text("unit", self.name.clone())))
    }

    fn remove(&self) -> Done {
        if !self.file.exists() {
            return Ok(());
        }
        // What systemd does not know any more is removed all the same.
        let _ = systemctl(&["disable", "--now", &self.name]);
        fs::remove_file(&self.file).map_err(|error| Ending::file(&self.file, &error))?;
        let _ = systemctl(&["daemon-reload"]);
        Ok(())
    }
}

/// Starts when the person logs in, and again after a failure that another start can mend.
fn text(program: &Path, home: &Path, how: &str) -> String {
    format!(
        "[Unit]\nDescription=Allod\n\n\
         [Service]\nType=notify\nExecStart={} --home {} run{how}\nRestart=on-failure\nRestartSec=5\nRestartPreventExitStatus=2 6 7\n\n\
         [Install]\nWantedBy=default.target\n",
        quoted(program),
        quoted(home),
    )
}

/// A path as systemd reads words: in quotes, with its own signs doubled.
fn quoted(path: &Path) -> String {
    let escaped = path.display().to_string().replace('\\', "\\\\").replace('"', "\\\"");
    format!("\"{}\"", escaped.replace('%', "%%").replace('$', "$$"))
}

/// Tells the person's own systemd something, or says why that cannot be.
fn systemctl(order: &[&str]) -> Result<(), String> {
    let mut command = Command::new("systemctl");
    let output = command
        .arg("--user")
        .args(order)
        .stdin(Stdio::null())
        .output()
        .map_err(|error: io::Error| error.to_string())?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    Err(said.lines().next().unwrap_or("it does not say why").trim_end_matches('.').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_reaches_the_node_as_it_is() {
        let text = text(Path::new("/opt/my apps/allod"), Path::new("/home/ana/50% \"mine\" $x"), " --locked");
        assert!(
            text.contains(r#"ExecStart="/opt/my apps/allod" --home "/home/ana/50%% \"mine\" $$x" run --locked"#),
            "{text}"
        );
    }
}
