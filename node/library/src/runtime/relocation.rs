//! A computer's part in moving its home to another device.

use std::{
    io::{BufWriter, Seek},
    sync::atomic::Ordering,
};

use allod_api::{DownloadRelocation, Secret};
use allod_crypto::ProtectionKind;
use allod_daemon::{HasNode, server::system_proxy};
use allod_data_folder::backup::backup_file_failure;
use allod_handlers::{
    relocation::{self, Device},
    server::{Api, Reply, Routes},
};
use allod_protocol::model::relay::{Proxy, RelayUrl};
use allod_runtime::{failure::NodeRefusal, relocation::copy::CarriedSettings, system::BoxFuture};
use axum::{
    body::Body,
    http::header::{CONTENT_LENGTH, CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use futures::stream;
use tokio::{fs::File, io::AsyncReadExt};

use super::{lifecycle, process::process_of};

/// How much of the file is read and sent at once.
const PIECE_BYTES: usize = 64 * 1024;

/// The computer, as a move sees it.
pub struct Computer;

impl Device for Computer {
    fn check_passphrase<'a>(
        &self,
        api: &'a Api,
        typed: Option<Secret>,
    ) -> BoxFuture<'a, Reply<()>> {
        Box::pin(api.node().run_to_completion(|node| async move {
            if node.vault_file.read()?.protection() == ProtectionKind::None {
                return Ok(());
            }
            let typed = typed.ok_or(NodeRefusal::NoPassphrase {})?;
            node.check_passphrase(typed.into_zeroizing()).await
        }))
    }

    fn has_words(&self) -> bool {
        // A computer's home is finished only after they were shown.
        true
    }

    fn carried_settings(&self, api: &Api) -> Reply<CarriedSettings> {
        allod_data_folder::relocation::carried_settings(api.home(), system_proxy::socks_to_save())
    }

    fn system_proxy(&self, relay: &RelayUrl) -> Option<Proxy> {
        system_proxy::socks_for(relay.host()).map(|url| Proxy::new(&url))
    }

    fn restart<'a>(&self, api: &'a Api) -> BoxFuture<'a, Reply<()>> {
        Box::pin(async {
            api.node().restart_engine().await?;
            lifecycle::wake_features(api);
            Ok(())
        })
    }

    fn erase<'a>(&self, api: &'a Api) -> BoxFuture<'a, Reply<()>> {
        Box::pin(async {
            let process = process_of(api);
            if process.uses_keyring() {
                process.set_keyring(None).await;
            }

            let shutdown = &api.node().shutdown;
            shutdown.erases_home.store(true, Ordering::Relaxed);
            shutdown.requested.send_replace(true);
            Ok(())
        })
    }
}

/// The route that downloads the file of a move.
pub fn routes() -> Routes {
    routes!("node", [download_relocation])
}

/// Writes the file to the home's disk without a name, and streams it to the caller.
async fn download_relocation(api: Api, _: DownloadRelocation) -> Reply<Response> {
    let to_failure = |error| backup_file_failure(api.home(), &error);
    let file = tempfile::tempfile_in(api.home()).map_err(to_failure)?;
    let written = relocation::write_file(&api, BufWriter::new(file)).await?;

    let rewound = written.and_then(|writer| {
        let mut file = writer.into_inner()?;
        let size_bytes = file.stream_position()?;
        file.rewind()?;
        Ok((file, size_bytes))
    });
    let (file, size_bytes) = rewound.map_err(to_failure)?;

    let headers = [
        (CONTENT_TYPE, "application/octet-stream".to_owned()),
        (CONTENT_LENGTH, size_bytes.to_string()),
    ];
    let pieces = stream::try_unfold(File::from_std(file), |mut file| async move {
        let mut piece = Vec::with_capacity(PIECE_BYTES);
        let read_bytes = file.read_buf(&mut piece).await?;
        std::io::Result::Ok((read_bytes > 0).then_some((piece, file)))
    });
    Ok((headers, Body::from_stream(pieces)).into_response())
}
