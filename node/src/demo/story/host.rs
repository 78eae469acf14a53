//! The process that runs the demo's nodes, as the `demo` command sees it.
//!
//! The host prints one [`HostJson`] when its nodes are ready. It stops them and removes their
//! folder when its stdin closes, so it also ends when the command is killed. After the line
//! [`KEEP_LINE`] it no longer watches its stdin.

use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
    process::{Child, Stdio},
    time::Duration,
};

use allod_api::ErrorId;
use allod_protocol::model::refusal::Code;
use serde::{Deserialize, Serialize};

use allod_cli::terminal::{CliError, CliResult, background};

/// The line that lets the host outlive the command.
pub const KEEP_LINE: &str = "keep";
/// How often the command checks whether the host has ended.
const POLL_EVERY: Duration = Duration::from_millis(250);

/// What the host prints when its nodes are ready.
#[derive(Serialize, Deserialize)]
pub struct HostJson {
    /// The temporary folder that has the homes.
    pub folder: PathBuf,
    pub pages: PagesJson,
}

/// The links to the two pages and the web shop, which work as long as the demo runs.
#[derive(Clone, Serialize, Deserialize)]
pub struct PagesJson {
    pub ana: String,
    pub shop: String,
    pub web_shop: String,
}

/// The running host. Dropping it ends the demo, and waits until the folder is removed.
pub struct Host {
    /// It is `None` once the host is kept.
    process: Option<Child>,
    details: HostJson,
}

impl Host {
    /// Starts the host, and waits until its nodes are ready.
    pub async fn start() -> CliResult<Self> {
        let log = tempfile::tempfile().map_err(|error| {
            let message = msg!(
                "demo-no-folder",
                folder = std::env::temp_dir().display(),
                why = error.to_string()
            );
            CliError::failed(Code::Failed, message)
        })?;

        let mut command = background::detached_command()?;
        command.args(["demo", "host"]).stdin(Stdio::piped());

        let (process, first_line) = background::start(command, log)
            .await
            .map_err(reword_for_demo_folder)?;
        let ready = serde_json::from_value(first_line).map_err(CliError::internal)?;
        Ok(Self {
            process: Some(process),
            details: ready,
        })
    }

    /// Lets the host outlive this process.
    pub fn detach(&mut self) -> CliResult {
        if let Some(process) = &mut self.process
            && let Some(stdin) = &mut process.stdin
        {
            writeln!(stdin, "{KEEP_LINE}").map_err(CliError::internal)?;
        }
        self.process = None;
        Ok(())
    }

    /// Waits until the host ends by itself, which it does when one of its nodes is stopped.
    pub async fn wait_until_ended(&mut self) -> CliResult {
        while let Some(process) = &mut self.process {
            match process.try_wait().map_err(CliError::internal)? {
                Some(status) if status.success() => break,
                Some(_) => return Err(CliError::failed(Code::Failed, "demo-broke-off")),
                None => tokio::time::sleep(POLL_EVERY).await,
            }
        }
        Ok(())
    }

    pub fn folder(&self) -> &Path {
        &self.details.folder
    }

    pub fn pages(&self) -> &PagesJson {
        &self.details.pages
    }
}

/// Replaces advice about `--home`, which a demo ignores.
fn reword_for_demo_folder(error: CliError) -> CliError {
    match error {
        CliError::Failed(failure) if failure.id == ErrorId::SocketPathTooLong => {
            CliError::usage(msg!(
                "demo-folder-too-long",
                folder = std::env::temp_dir().display()
            ))
        }
        other => other,
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        let Some(mut process) = self.process.take() else {
            return;
        };
        // This closes its stdin first.
        let _ = process.wait();
        // A host that was killed has left its folder behind.
        let _ = fs::remove_dir_all(&self.details.folder);
    }
}
