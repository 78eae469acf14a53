//! Creates or opens a data folder, and starts its node.

use std::{
    io,
    path::{Path, PathBuf},
};

use allod_client::ClientError;
use allod_daemon::node::blocking_with_keys;
use allod_data_folder::{InitOptions, config::Settings, init, relocation};
use allod_messages::failure::error_json;
use allod_platform::{file::display_path, home::WithPath};
use allod_protocol::step::command::NodeKind;
use allod_runtime::{
    computer::COMPUTER,
    failure::{Failure, NodeRefusal},
};
use zeroize::Zeroizing;

use crate::{
    node::Node,
    runtime::daemon::{Daemon, DaemonConfig, Passphrase},
};

/// Takes the recovery words of a new node.
type KeepWords = Box<dyn FnOnce(&str) -> io::Result<()> + Send>;

impl Node {
    /// Prepares to start the node whose data is in `folder`.
    ///
    /// On Unix the folder's absolute path must be shorter than about 90 bytes, since it holds a
    /// socket.
    pub fn builder(folder: impl Into<PathBuf>) -> NodeBuilder {
        NodeBuilder {
            folder: folder.into(),
            owner: None,
            passphrase: None,
            keep_words: Box::new(|_| Ok(())),
            listen: Vec::new(),
            announce: Vec::new(),
        }
    }
}

/// The options with which a [`Node`] starts.
///
/// The same lines serve for the first start and for all later ones:
///
/// ```no_run
/// # async fn start(passphrase: &str) -> Result<(), allod::ClientError> {
/// let shop = allod::Node::builder("shop")
///     .create_company("Corner Shop")
///     .passphrase(passphrase)
///     .on_recovery_words(|words| {
///         println!("Write these words down: {words}");
///         Ok(())
///     })
///     .listen("/ip4/0.0.0.0/tcp/4700")
///     .start()
///     .await?;
/// # Ok(())
/// # }
/// ```
#[must_use = "a node runs only after `start`"]
pub struct NodeBuilder {
    folder: PathBuf,
    /// The name and the kind of the node to create, if the folder has none.
    owner: Option<(String, NodeKind)>,
    passphrase: Option<Zeroizing<String>>,
    keep_words: KeepWords,
    listen: Vec<String>,
    announce: Vec<String>,
}

impl NodeBuilder {
    /// Creates a person's node with this name, if the folder is missing or empty. If it holds a
    /// person's node, that one is opened and keeps its name.
    pub fn create(mut self, name: impl Into<String>) -> Self {
        self.owner = Some((name.into(), NodeKind::Person));
        self
    }

    /// Like [`Self::create`], for a company: a node that serves customers.
    pub fn create_company(mut self, name: impl Into<String>) -> Self {
        self.owner = Some((name.into(), NodeKind::Company));
        self
    }

    /// Encrypts a new node's keys with this passphrase, or opens an existing node with it. Without
    /// one, whoever can read the data folder can read the records.
    ///
    /// A passphrase that is easy to guess is refused. Checking one takes 64 MiB, and several
    /// seconds [unless Argon2 is optimised](crate#in-your-cargotoml).
    pub fn passphrase(mut self, passphrase: impl Into<String>) -> Self {
        self.passphrase = Some(Zeroizing::new(passphrase.into()));
        self
    }

    /// Hands a new node's 24 recovery words to `keep`, with a space between each. Only they open
    /// its backups or replace a lost passphrase. The node does not store them, so without this
    /// call they are lost.
    ///
    /// `keep` runs on a thread that may block, and only when the node is created. If it fails, or
    /// the process ends first, the next start creates the node anew, with other words.
    pub fn on_recovery_words(
        mut self,
        keep: impl FnOnce(&str) -> io::Result<()> + Send + 'static,
    ) -> Self {
        self.keep_words = Box::new(keep);
        self
    }

    /// Listens at this address, such as `/ip4/0.0.0.0/tcp/4700` or
    /// `/ip4/0.0.0.0/udp/4700/quic-v1`. Call it once for each address. The port 0 stands for a free
    /// one, which the node remembers.
    ///
    /// Without it, the folder's settings decide. A new person listens only on this machine, and a
    /// new company on all interfaces.
    pub fn listen(mut self, address: impl Into<String>) -> Self {
        self.listen.push(address.into());
        self
    }

    /// Names this address in invitations instead of the listen addresses, as a node behind a
    /// forwarded port must. Call it once for each address.
    pub fn announce(mut self, address: impl Into<String>) -> Self {
        self.announce.push(address.into());
        self
    }

    /// Starts the node, and returns when it answers calls.
    ///
    /// # Errors
    /// [`ClientError::Rejected`], after which nothing is left running. These are its usual codes:
    ///
    /// | code | cause |
    /// |---|---|
    /// | `not_found` | The folder holds no node, and none was to be created. |
    /// | `already_exists` | It holds a company where a person was to be created, or the reverse. |
    /// | `locked` | The passphrase is missing or wrong. |
    /// | `usage` | The name, a new passphrase or an address can't be used. |
    /// | `conflict` | The folder has other files, a node runs there, or a port is taken. |
    ///
    /// A passphrase for a node that has none is a `conflict` too.
    ///
    /// # Panics
    /// Outside a tokio runtime that has I/O and timers, as that of `#[tokio::main]` does.
    pub async fn start(self) -> Result<Node, ClientError> {
        // If the caller gives up, the node is dropped once it runs, which stops it in order.
        let starting = async { self.start_daemon().await.map(Node::run) };
        let started = COMPUTER.run_to_completion(starting).await;
        started.map_err(|failure| error_json(&failure).into())
    }

    async fn start_daemon(self) -> Result<Daemon, Failure> {
        // The program may change its working directory while the node runs.
        let home = std::path::absolute(&self.folder).with_path(&self.folder)?;

        if let Some((name, kind)) = self.owner {
            let options = InitOptions {
                home: home.clone(),
                name,
                kind,
                passphrase: self.passphrase.clone(),
            };
            let keep_words = self.keep_words;
            blocking_with_keys(move || create_unless_present(options, keep_words)).await?;
        }

        let config = DaemonConfig {
            modules: vec![&allod_shop::LOGIC],
            listen: self.listen,
            announce: self.announce,
            passphrase: Passphrase::Given(self.passphrase),
            ..DaemonConfig::new(home)
        };
        Box::pin(Daemon::start(config)).await
    }
}

/// Creates a home, unless the folder has one of this kind.
fn create_unless_present(options: InitOptions, keep_words: KeepWords) -> Result<(), Failure> {
    let home = options.home.clone();
    // Otherwise a node that has moved away would silently be replaced by an empty one.
    relocation::refuse_if_moved(&home)?;

    match init::require_available(&home) {
        Ok(()) => init::init(options, |made| {
            keep_words(&made.phrase).map_err(|error| {
                let detail = error.to_string();
                Failure::from(NodeRefusal::PhraseNotKept { detail })
            })
        }),
        Err(failure) if failure == home_exists(&home) => {
            if Settings::load(&home)?.kind.into_kind() == options.kind {
                Ok(())
            } else {
                Err(failure)
            }
        }
        Err(failure) => Err(failure),
    }
}

fn home_exists(home: &Path) -> Failure {
    let home = display_path(home);
    NodeRefusal::HomeExists { home }.into()
}
