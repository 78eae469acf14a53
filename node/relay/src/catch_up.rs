//! The requests and answers by which a relay catches up with a linked one (`docs/protocol/relay.md`
//! §26).

use allod_core::relay::json::CURSOR_MAX_BYTES;
use allod_protocol::model::{
    codec::Coded,
    relay::{Area, Category, RelayUrl},
};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::{limits::NOTICES_A_PAGE, notice::Notice};

/// The request-response protocol. Each side writes one message, and closes its half of the stream.
pub const CATCH_UP: &str = "/allod/market/catch-up/1";
/// What precedes the gossipsub version in its protocol's name, and a board in its topic's name.
pub const GOSSIP: &str = "/allod/market/gossip";

/// What one relay sends to a linked one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Asks for a [`NoticePage`] of the notices after a cursor. An empty or unknown cursor reads
    /// from the start.
    Read {
        after: String,
        /// Only the notices of this origin.
        origin: Option<RelayUrl>,
        /// Only these boards. An empty list means all.
        countries: Vec<Area>,
        categories: Vec<Category>,
    },
    /// The sender has stored new notices, which the receiver should read. The answer is empty.
    News,
}

impl Coded for Request {
    const MAX_BYTES: usize = 4_096;
}

/// Notices in the order in which a relay stored them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoticePage {
    /// Who answers. Without this, a relay could pass for linked by naming another's key as its own.
    pub relay: RelayUrl,
    /// Each is an encoded [`Notice`], so that one of a later version does not spoil the page.
    pub notices: Vec<ByteBuf>,
    /// The cursor from which to read on.
    pub next: String,
    /// Whether further notices follow this page.
    pub more: bool,
}

impl Coded for NoticePage {
    // Each notice is preceded by its length, and the rest is room for the other fields.
    const MAX_BYTES: usize = NOTICES_A_PAGE * (Notice::MAX_BYTES + 3) + 512;
}

impl NoticePage {
    /// Decodes a page that is within its limits.
    #[must_use]
    pub fn decode_checked(bytes: &[u8]) -> Option<Self> {
        let page = Self::decode(bytes).ok()?;
        let is_within_limits =
            page.notices.len() <= NOTICES_A_PAGE && page.next.len() <= CURSOR_MAX_BYTES;
        is_within_limits.then_some(page)
    }
}
