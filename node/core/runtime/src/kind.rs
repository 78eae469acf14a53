//! The kind of a node, as its settings and backups name it.

use allod_protocol::wire::body::NodeKind;
use serde::Deserialize;

/// Whether a node is a person's or a company's, as the settings write it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ConfiguredKind {
    Person,
    Company,
}

impl ConfiguredKind {
    /// Converts it to the engine's type.
    #[must_use]
    pub const fn into_kind(self) -> NodeKind {
        match self {
            Self::Person => NodeKind::Person,
            Self::Company => NodeKind::Company,
        }
    }
}

impl From<NodeKind> for ConfiguredKind {
    fn from(kind: NodeKind) -> Self {
        match kind {
            NodeKind::Person => Self::Person,
            NodeKind::Company | NodeKind::Agent => Self::Company,
        }
    }
}
