//! Why the engine's thread ends, and what its waiting callers are told.

use allod_protocol::{model::refusal::Refusal, step::store::StoreFault};
use allod_runtime::{
    failure::{Failure, NodeRefusal, UnknownOutcomeCause},
    lease::ShardEnd,
};

/// Why the thread ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ThreadExit {
    /// It was ordered to stop.
    Stopped,
    /// A commit or a read failed.
    Store(StoreFault),
    /// The vault's file could not be replaced.
    Vault(Failure),
    /// The home could not be brought into the current format.
    Upgrade(Failure),
    /// The node has lost its shard, or has given it up.
    Shard(ShardEnd),
    /// A step panicked, because an invariant was broken.
    Engine(String),
    /// The network task has ended.
    Network,
}

impl ThreadExit {
    /// The failure for a command that the engine has handled, whose commit may have happened.
    pub(super) fn failure_after_handling(&self) -> Failure {
        let cause = match self {
            Self::Store(StoreFault::Full) => UnknownOutcomeCause::DiskFull,
            Self::Store(StoreFault::Io { .. }) | Self::Vault(_) => UnknownOutcomeCause::Other,
            Self::Shard(_) => UnknownOutcomeCause::ShardLost,
            _ => return self.to_failure(),
        };
        NodeRefusal::outcome_unknown(cause).into()
    }

    /// The failure for an order that changed no row.
    pub(super) fn to_failure(&self) -> Failure {
        match self {
            Self::Store(StoreFault::Full) => Refusal::DiskFull {}.into(),
            Self::Store(StoreFault::Damaged { .. }) => Refusal::Damaged {}.into(),
            Self::Store(StoreFault::Io { .. }) => Refusal::StoreFailed {}.into(),
            Self::Vault(failure) | Self::Upgrade(failure) => failure.clone(),
            Self::Shard(ended) => ended.clone().into(),
            Self::Engine(detail) => NodeRefusal::EngineFault {
                detail: detail.clone(),
            }
            .into(),
            Self::Stopped | Self::Network => NodeRefusal::Stopping {}.into(),
        }
    }
}

impl From<StoreFault> for ThreadExit {
    fn from(fault: StoreFault) -> Self {
        Self::Store(fault)
    }
}
