//! State of the first visit, and the links that lead back to it.

use std::sync::{Arc, Mutex, MutexGuard};

use allod_client::first_visit::{is_same_user, socket_name};
use allod_data_folder::{Initialised, init::Unfinished};
use allod_platform::local_socket::Listener;
use tokio::{io::AsyncWriteExt, sync::oneshot};
use zeroize::Zeroizing;

use crate::framework::{Page, locked};

/// Receives the new home's passphrase once the home is made.
pub type HomeCreated = oneshot::Receiver<Option<Zeroizing<String>>>;

/// Progress of the first visit. If a home exists, it is over from the start.
#[derive(Clone, Default)]
pub struct FirstVisit(Arc<Mutex<Stage>>);

/// How far the first visit has come. Its sender gets the passphrase once the home is finished.
#[derive(Default)]
pub enum Stage {
    #[default]
    Over,
    /// There is no home yet, and the person is asked for a name and a passphrase.
    NoHome {
        name: String,
        on_created: oneshot::Sender<Option<Zeroizing<String>>>,
    },
    /// The home exists, but is marked as unfinished until the person has typed back some of its 24
    /// words.
    ConfirmingWords {
        /// The numbers of the words to type back, from 1.
        word_numbers: [usize; 3],
        keyring: bool,
        home: Unfinished,
        initialised: Initialised,
        passphrase: Zeroizing<String>,
        on_created: oneshot::Sender<Option<Zeroizing<String>>>,
    },
}

impl FirstVisit {
    /// Starts a first visit, and returns it with the receiver that signals the finished home.
    #[must_use]
    pub fn begin() -> (Self, HomeCreated) {
        let (sender, receiver) = oneshot::channel();
        let stage = Stage::NoHome {
            name: String::new(),
            on_created: sender,
        };
        (Self(Arc::new(Mutex::new(stage))), receiver)
    }

    pub fn stage(&self) -> MutexGuard<'_, Stage> {
        locked(&self.0)
    }

    /// Serves new links while the visit lasts, so that a person who closed the browser can
    /// continue.
    pub fn serve_links(page: Page) -> tokio::task::JoinHandle<()> {
        let listener = Listener::bind_named(&socket_name(page.home()));
        tokio::spawn(async move {
            while let Ok(listener) = &listener
                && let Ok(mut stream) = listener.accept().await
            {
                if is_same_user(&stream)
                    && let Ok(link) = page.create_link().await
                {
                    let _ = stream.write_all(link.as_bytes()).await;
                }
            }
        })
    }

    /// Whether the home is not finished yet.
    #[must_use]
    pub fn is_in_progress(&self) -> bool {
        !matches!(*self.stage(), Stage::Over)
    }
}
