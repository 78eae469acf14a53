//! How a command names the thing that it is about: by its id, or by a text from a user.

use std::fmt;

use crate::model::id::{RelationshipId, ShortId};

/// An id, or a text that the engine has to resolve to one.
///
/// A caller that has the id passes it. It is then never taken for a name, and never ambiguous.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup<Id> {
    /// The id itself.
    Id(Id),
    /// What a user or a program wrote: the beginning of an id, or for a peer also its petname, its
    /// account or its customer number.
    Text(String),
}

/// Names a peer.
pub type PeerLookup = Lookup<RelationshipId>;

impl<Id> Lookup<Id> {
    /// Whether it is this very text.
    #[must_use]
    pub fn is_text(&self, text: &str) -> bool {
        matches!(self, Self::Text(own) if own == text)
    }
}

impl<Id: ShortId> From<Id> for Lookup<Id> {
    fn from(id: Id) -> Self {
        Self::Id(id)
    }
}

impl<Id> From<String> for Lookup<Id> {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl<Id> From<&String> for Lookup<Id> {
    fn from(text: &String) -> Self {
        Self::Text(text.clone())
    }
}

impl<Id> From<&str> for Lookup<Id> {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

/// The text as it was written, or the full id. A refusal names the thing in this way.
impl<Id: fmt::Display> fmt::Display for Lookup<Id> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Id(id) => id.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}
