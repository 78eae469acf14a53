//! What the engine wants done in the world, once what it depends on is durable.

use crate::{
    model::id::{Exchange, Link, OutboundId},
    step::answer::{Outcome, Ticket, WatchEvent},
    wire::session::SessionId,
};

/// Which of the two request-response protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Channel {
    /// `/allod/pair/1`
    Pair,
    /// `/allod/session/1`
    Session,
}

/// A message, or the name of one that is put together from the store when it is sent.
#[derive(Debug)]
pub enum Message {
    /// Bytes that no log holds: handshakes.
    Bytes(Vec<u8>),
    /// What this session's peer does not have yet, as the request of this errand.
    Sync { session: SessionRef, outbound_id: OutboundId },
    /// The same, as the answer to the request with this counter.
    SyncAnswer { session: SessionRef, counter: u64 },
}

/// One live session. Its id counts on its own link only, so that two peers who choose the same id learn nothing of each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionRef {
    pub id: SessionId,
    pub link: Link,
}

/// Something to do after the commit.
#[derive(Debug)]
pub enum Effect {
    /// Answer a command.
    Reply { ticket: Ticket, outcome: Outcome },
    /// Tell whoever watches.
    Happened(WatchEvent),
    /// Try these addresses once.
    Dial { outbound_id: OutboundId, addresses: Vec<String> },
    /// Cut a link.
    Close { link: Link },
    /// The peer at this link proved a relationship: keep the link.
    Protect { link: Link },
    /// Send a request; its answer or failure names the errand.
    Send { outbound_id: OutboundId, link: Link, channel: Channel, message: Message },
    /// Answer a request.
    Answer { exchange: Exchange, message: Message },
    /// Refuse a request without a word.
    Refuse { exchange: Exchange },
    /// Gossip to one of the mailbox topics.
    Publish { topic: u8, bytes: Vec<u8> },
    /// Listen to these mailbox topics, and no others.
    Subscribe { topics: Vec<u8> },
    /// Replace the vault file, durably; [`crate::step::event::Event::VaultReplaced`] reports it.
    ReplaceVault,
}
