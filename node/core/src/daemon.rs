//! The parts of a running node: its home, its vault, and the thread that drives the engine.
//!
//! The program's `run` module puts them together.

pub mod background;
pub mod backup;
pub mod bridge;
pub(crate) mod changes;
pub mod clock;
pub mod company;
pub mod database;
pub mod disk_reserve;
pub mod disk_space;
pub mod doctor;
pub mod driver;
pub mod engine;
pub mod event_buffer;
#[cfg(test)]
pub(crate) mod fixtures;
pub mod gate;
pub mod handle;
pub mod hardening;
pub mod home_watch;
pub mod init;
pub mod keyring;
pub mod limits;
pub mod logging;
pub mod node;
pub mod passphrase;
pub mod reach;
pub mod restore;
pub mod vault_file;
pub mod ways;

use std::{path::PathBuf, time::Duration};

use allod_network::StartError;
use allod_platform::{home::HomeError, rng};
use allod_protocol::step::store::StoreFault;

pub use self::{
    engine::MakeOpener,
    init::{InitOptions, Initialised, init},
    node::Node,
    passphrase::{Prompt, set_by_phrase},
    restore::{RestoreOptions, restore},
};
use crate::{
    config::KindWord,
    failure::{Failure, NodeRefusal},
};

/// The control socket's name in the home.
pub const SOCKET: &str = "control.sock";

/// How long the start waits for the listen addresses before it reports readiness without them.
pub const LISTENING_WITHIN: Duration = Duration::from_secs(2);

impl From<HomeError> for Failure {
    fn from(error: HomeError) -> Self {
        let shown = |path: PathBuf| path.display().to_string();
        match error {
            HomeError::Missing { dir } => NodeRefusal::NoHome { home: shown(dir) },
            HomeError::OpenToOthers { path, access } => {
                NodeRefusal::HomeOpenToOthers { path: shown(path), mode: access }
            }
            HomeError::InUse { process } => NodeRefusal::AlreadyRunning {
                process: process.map_or_else(|| "?".to_owned(), |process| process.to_string()),
            },
            HomeError::OfAnother { dir, owner } => NodeRefusal::HomeOfAnother { home: shown(dir), owner: owner.0 },
            HomeError::NotADirectory { dir } => return Self::io(&dir, &"it is not a directory"),
            HomeError::Io { path, detail } => return Self::io(&path, &detail),
        }
        .into()
    }
}

impl From<StoreFault> for Failure {
    fn from(fault: StoreFault) -> Self {
        match fault {
            StoreFault::Damaged { detail } => NodeRefusal::StoreDamaged { detail }.into(),
            StoreFault::Full => allod_protocol::model::refusal::Refusal::DiskFull {}.into(),
            StoreFault::Io { detail } => NodeRefusal::StoreIo { detail }.into(),
        }
    }
}

impl From<allod_store::postgres::Fault> for Failure {
    fn from(fault: allod_store::postgres::Fault) -> Self {
        NodeRefusal::MirrorFailed { fault: fault.word().to_owned(), sqlstate: fault.sqlstate().to_owned() }.into()
    }
}

/// Converts a network start error into the failure for a node of this kind.
pub fn not_listening(error: StartError, kind: KindWord) -> Failure {
    match error {
        StartError::SecretsWouldBeLogged => NodeRefusal::SecretsWouldBeLogged {}.into(),
        StartError::BadAddress { address } => NodeRefusal::BadListen { address }.into(),
        StartError::PortTaken { port, .. } if kind == KindWord::Vendor => {
            NodeRefusal::OwnPortTaken { port: port.into() }.into()
        }
        StartError::PortTaken { address, port } => {
            let free = allod_network::ports::free(&mut rng());
            let listen = address.replace(&format!("/{port}"), &format!("/{free}"));
            NodeRefusal::PortTaken { port: port.into(), listen }.into()
        }
        error => NodeRefusal::NetworkFailed { why: error.to_string() }.into(),
    }
}
