//! The nine rights, as the API and the command line name them.

use allod_protocol::exchanges::rights::Right;
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// One of the nine rights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum RightWord {
    Access,
    Erase,
    Port,
    Rectify,
    Restrict,
    Object,
    Review,
    Cancel,
    Undo,
}

impl RightWord {
    /// The id of one of its sentences.
    pub fn message(self, family: &str) -> String {
        format!("{family}-{}", Right::from(self).word())
    }
}

// Both enums list the rights in the same order.
impl From<RightWord> for Right {
    fn from(word: RightWord) -> Self {
        Self::ALL[word as usize]
    }
}

impl From<Right> for RightWord {
    fn from(right: Right) -> Self {
        Self::value_variants()[right as usize]
    }
}
