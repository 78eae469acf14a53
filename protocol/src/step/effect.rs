//! The engine's output: effects that the driver performs once the writes that they depend on are
//! durable.

use crate::{
    model::{
        id::{Exchange, InvitationId, Link, OutboundId, RelationshipId},
        market::{BoxName, BoxSecret, MarketAccess},
    },
    step::answer::{Outcome, Ticket, WatchEvent},
    wire::session::SessionId,
};

/// One of the two request-response protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Channel {
    /// `/allod/pair/1`
    Pair,
    /// `/allod/session/1`
    Session,
}

/// An outgoing message, either ready or built from the store when it is sent.
#[derive(Debug)]
pub enum Message {
    /// Bytes that are in no log, such as a handshake.
    Bytes(Vec<u8>),
    /// A request with what this session's peer does not have yet.
    Sync {
        session: SessionRef,
        outbound_id: OutboundId,
    },
    /// The same, as the answer to the request with this counter.
    SyncAnswer { session: SessionRef, counter: u64 },
}

/// One live session. Its id is valid only on its link, so that two peers who choose the same id
/// learn nothing of each other.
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
    /// Notify watchers.
    Happened(WatchEvent),
    /// Try these addresses once.
    Dial {
        outbound_id: OutboundId,
        addresses: Vec<String>,
    },
    /// Close a link.
    Close { link: Link },
    /// Keep this link open, since its peer has proved a relationship.
    Protect { link: Link },
    /// Send a request. Its answer or failure carries the same `outbound_id`.
    Send {
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        message: Message,
    },
    /// Answer a request.
    Answer {
        exchange: Exchange,
        message: Message,
    },
    /// Refuse a request without an answer.
    Refuse { exchange: Exchange },
    /// Gossip to one of the mailbox topics.
    Publish { topic: u8, bytes: Vec<u8> },
    /// Listen to these mailbox topics, and no others.
    Subscribe { topics: Vec<u8> },
    /// Replace the vault file durably, then report [`crate::step::event::Event::VaultReplaced`].
    ReplaceVault,
    /// Do something at a market.
    Market(Errand),
}

/// Work at a market. Links through boxes are used like any other once they are up.
#[derive(Debug)]
pub enum Errand {
    /// Like [`Effect::Dial`], but tries these boxes too unless an address answers soon.
    Dial {
        outbound_id: OutboundId,
        addresses: Vec<String>,
        boxes: Vec<Route>,
    },
    /// Opens a box unless it is open, and reads it until it is closed or the engine ends.
    Open(OwnBox),
    /// Stops reading a box, and closes it at its market.
    Close(OwnBox),
    /// Posts these bytes to each box, once and without a retry.
    /// [`crate::step::event::Event::Stored`] follows if any market took them, and else `Failed`.
    Keep {
        outbound_id: OutboundId,
        boxes: Vec<(MarketAccess, BoxName)>,
        post: Vec<u8>,
    },
}

/// A way to call somebody through a market.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    pub market: MarketAccess,
    pub to: BoxName,
    /// Our box at that market for the answers. Unless the engine has it open, it lasts as long as
    /// the link.
    pub reply: BoxSecret,
}

/// One of our boxes, at which others call us.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnBox {
    pub market: MarketAccess,
    pub secret: BoxSecret,
    pub serves: Serves,
}

/// Whom a box of ours is for. A link that comes through it serves nobody else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Serves {
    Peer(RelationshipId),
    /// Whoever accepts this invitation of a person.
    Invitation(InvitationId),
    /// Whoever accepts an invitation or scans a counter code of a company.
    Counter,
}
