//! Takes over the proxy variables of each command, since the daemon's own are those of the place
//! where it was started.
//!
//! A SOCKS proxy is saved in the home, so that no later start goes around it. The file is not
//! sealed, since it must count before anything connects. So it holds no login.

use std::{
    fs, io,
    path::Path,
    sync::{Arc, Mutex},
};

use allod_api::SYSTEM_PROXY_HEADER;
pub use allod_connect::system_proxy::{socks_for, socks_to_save};
use allod_connect::{
    network,
    system_proxy::{self, Variables, adopt},
};
use allod_data_folder::init::PROXY_FILE;
use allod_handlers::server::PassphraseVerified;
use allod_network::NetworkCommand;
use allod_platform::{home, locked};
use allod_runtime::computer::blocking;
use axum::{
    Router,
    extract::{Request, State},
    middleware::{self, Next},
    response::Response,
};

use crate::Node;

/// Makes this process use the SOCKS proxy that is saved in a home, unless its own variables name
/// another one or `none`. Call it before the first connection.
pub fn recall(dir: &Path) {
    match fs::read_to_string(dir.join(PROXY_FILE)) {
        Ok(saved) => system_proxy::recall(&saved),
        // A file that can't be read may name one.
        Err(_) if dir.join(PROXY_FILE).is_file() => system_proxy::recall(""),
        Err(_) => {}
    }
}

/// Saves this process's SOCKS proxy in a home, or that it has none.
///
/// # Errors
/// If the home can't be written.
pub fn save(dir: &Path) -> io::Result<()> {
    static SAVING: Mutex<()> = Mutex::new(());
    let _guard = locked(&SAVING);

    let file = dir.join(PROXY_FILE);
    match socks_to_save() {
        Some(text) if fs::read_to_string(&file).is_ok_and(|saved| saved == text) => Ok(()),
        Some(text) => home::replace_file(&file, text.as_bytes()),
        None if file.is_file() => home::remove(&file).and_then(|()| home::sync_directory(dir)),
        None => Ok(()),
    }
}

/// Puts the adoption in front of all routes. The check of the passphrase must wrap the result.
pub fn with_adoption(router: Router, node: Arc<Node>) -> Router {
    router.layer(middleware::from_fn_with_state(node, adopt_variables))
}

async fn adopt_variables(
    State(node): State<Arc<Node>>,
    mut request: Request,
    next: Next,
) -> Response {
    // An assistant could name a proxy of its own, to watch or stop her connections.
    let is_trusted =
        !node.gate.is_closed() || request.extensions().get::<PassphraseVerified>().is_some();
    if let Some(header) = request.headers_mut().remove(SYSTEM_PROXY_HEADER)
        && is_trusted
        && let Some(variables) = Variables::decode(header.as_bytes())
        && adopt(variables)
    {
        // This very request must reuse no connection from before.
        network::note_change();
        // This fails only while the node stops.
        let _ = node.network.send(NetworkCommand::ProxyChanged).await;

        // A full disk must not stop a revocation. `doctor` tries again, and reports a failure.
        let dir = node.home.clone();
        let _ = blocking(move || Ok(save(&dir))).await;
    }
    next.run(request).await
}
