//! State of the first visit, and the socket by which `allod open` finds one that another process serves.

use std::{
    path::Path,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use allod_core::daemon::{Initialised, init::Unfinished};
use allod_platform::{
    home::own_user,
    local_socket::{self, Listener},
};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    sync::oneshot,
};
use zeroize::Zeroizing;

use super::{Page, locked};

/// How long the node may take to start after its home is made.
pub const START_WITHIN: Duration = Duration::from_secs(60);

/// Receives the new home's passphrase once the home is made.
pub type Made = oneshot::Receiver<Option<Zeroizing<String>>>;

/// Progress of the first visit. If a home exists, it is over from the start.
#[derive(Clone, Default)]
pub struct FirstVisit(Arc<Mutex<Stage>>);

#[derive(Default)]
pub enum Stage {
    #[default]
    Over,
    /// No home yet.
    Asking { name: String, made: oneshot::Sender<Option<Zeroizing<String>>> },
    /// The home exists, but is still marked as unfinished.
    Words {
        asked: [usize; 3],
        keyring: bool,
        /// The backup folder that was typed beside a wrong word.
        folder: String,
        home: Unfinished,
        shown: Initialised,
        passphrase: Zeroizing<String>,
        made: oneshot::Sender<Option<Zeroizing<String>>>,
    },
}

impl FirstVisit {
    /// Starts a first visit, and returns it with the receiver that signals the finished home.
    #[must_use]
    pub fn begin() -> (Self, Made) {
        let (made, told) = oneshot::channel();
        (Self(Arc::new(Mutex::new(Stage::Asking { name: String::new(), made }))), told)
    }

    pub(crate) fn stage(&self) -> MutexGuard<'_, Stage> {
        locked(&self.0)
    }

    /// Serves new links while the visit lasts, so that a person who closed the browser can continue.
    pub fn hand_out_links(page: Page) -> tokio::task::JoinHandle<()> {
        let listener = Listener::bind_named(&socket(&page.0.home));
        tokio::spawn(async move {
            while let Ok(listener) = &listener
                && let Ok(mut stream) = listener.accept().await
            {
                if is_own(&stream)
                    && let Ok(link) = page.link().await
                {
                    let _ = stream.write_all(link.as_bytes()).await;
                }
            }
        })
    }

    /// A link to the visit that another process serves for this home, if there is one.
    pub async fn link_to(home: &Path) -> Option<String> {
        let stream = local_socket::connect_named(&socket(home)).await.ok().filter(is_own)?;
        let mut link = String::new();
        tokio::time::timeout(START_WITHIN, stream.take(1_024).read_to_string(&mut link)).await.ok()?.ok()?;
        Some(link).filter(|link| !link.is_empty())
    }

    /// Whether there is no home yet.
    #[must_use]
    pub fn is_under_way(&self) -> bool {
        !matches!(*self.stage(), Stage::Over)
    }
}

/// An abstract socket, since there is no home yet to put one in. Every user can reach it, so both ends check who the
/// other is.
fn socket(home: &Path) -> String {
    let home = std::path::absolute(home).unwrap_or_else(|_| home.to_owned());
    format!("allod-{}", data_encoding::HEXLOWER.encode(&allod_crypto::sha256(&[home.as_os_str().as_encoded_bytes()])))
}

fn is_own(stream: &local_socket::Stream) -> bool {
    local_socket::peer_user(stream) == Some(own_user())
}
