//! Runs `backup create` and `export` for a home whose disk has turned read-only.
//!
//! No node can run there. So the command gets one of its own in this process, on a [`RescueCopy`].
//! That node is isolated, and ends with the command.

use std::{cell::RefCell, future::ready, path::Path, sync::Arc, time::Duration};

use allod::runtime::{
    daemon::{Daemon, DaemonConfig, Passphrase},
    process::Process,
};
use allod_cli::{
    CliCommand, Runnable,
    terminal::{
        CliError, CliResult, Session,
        prompt::{PassphraseSource, passphrase_question},
        screen::{eprint_unless_json, lang},
    },
};
use allod_crypto::ProtectionKind;
use allod_daemon::assistants::preferences::Preferences;
use allod_data_folder::{config::Settings, rescue::RescueCopy, vault_file::VaultFile};
use allod_messages::{Lang, locale::Locale};
use allod_platform::{home::SOCKET, local_socket, process, signals::ShutdownCause};
use allod_runtime::failure::{Failure, NodeRefusal};
use tokio::time::{sleep, timeout};
use zeroize::Zeroizing;

use crate::control;

/// A node notices within two seconds that its disk has turned read-only, and then stops.
const NODE_STOPS_WITHIN: Duration = Duration::from_secs(15);
const POLL_EVERY: Duration = Duration::from_millis(100);

/// Whether this command saves data that no running node can give it.
pub async fn is_needed(session: &Session, command: &CliCommand) -> bool {
    // A shard's rows are in its database.
    let has_own_store =
        || Settings::load(&session.home).is_ok_and(|settings| settings.store.postgres.is_none());
    command.rescue_options().is_some()
        && has_own_store()
        && session.is_read_only()
        && wait_until_stopped(&session.home).await
}

/// Waits until no node listens, and returns whether that has happened. One that goes on can still
/// write, as when only this command's container has the disk read-only.
async fn wait_until_stopped(home: &Path) -> bool {
    let stopped = async {
        while local_socket::is_listening(&home.join(SOCKET)) {
            sleep(POLL_EVERY).await;
        }
    };
    timeout(NODE_STOPS_WITHIN, stopped).await.is_ok()
}

/// Runs the command on a copy of the session's home.
pub async fn run(session: &Session, command: CliCommand) -> CliResult {
    process::protect_memory().map_err(CliError::internal)?;
    eprint_unless_json("rescue-begins");
    let file = command
        .rescue_options()
        .and_then(|options| options.passphrase_file.as_deref());
    let passphrase = read_passphrase(session, file).await?;

    let copy = RescueCopy::make(&session.home)?;
    let config = DaemonConfig {
        passphrase: Passphrase::Given(passphrase),
        modules: control::logic(),
        process: Arc::new(Rescue(lang())),
        ..DaemonConfig::new(copy.home())
    };
    let daemon = Box::pin(Daemon::start(config)).await.map_err(|failure| {
        // The usual advice is to set a new passphrase, which a read-only disk can't take.
        if failure == Failure::from(NodeRefusal::WrongPassphrase {}) {
            CliError::failed(failure.code, "rescue-wrong-passphrase")
        } else {
            failure.into()
        }
    })?;

    let on_copy = Session {
        home: copy.home(),
        client: daemon.client().clone().with_lang(lang()),
        on_interrupt: RefCell::new(None),
    };
    let outcome = CliCommand::run(&on_copy, command).await;
    // The copy is deleted, however its store closes.
    let _ = daemon.run_until(ready(ShutdownCause::Requested)).await;
    outcome
}

/// Reads the passphrase, if the home has one.
async fn read_passphrase(
    session: &Session,
    file: Option<&Path>,
) -> CliResult<Option<Zeroizing<String>>> {
    if VaultFile::for_home(&session.home).read()?.protection() == ProtectionKind::None {
        return Ok(None);
    }
    let source = PassphraseSource::find(file)?;
    source.read(passphrase_question(session)).await.map(Some)
}

/// The process of a node in which nothing runs by itself.
struct Rescue(Lang);

impl Process for Rescue {
    fn is_isolated(&self) -> bool {
        true
    }
}

impl Preferences for Rescue {
    fn locale(&self) -> Locale {
        Locale::new(self.0)
    }

    fn uses_keyring(&self) -> bool {
        false
    }
}
