//! The engine's input.

use crate::{
    model::id::{Exchange, Link, OutboundId},
    step::{
        command::{AnyCommand, Ticket},
        effect::Channel,
    },
};

/// One thing that happened to the node.
#[derive(Debug)]
pub enum Event {
    /// Our side wants something.
    Command { ticket: Ticket, command: AnyCommand },
    /// The time that the engine asked to be woken at has come, or something else passed.
    Tick,
    /// All addresses that this node listens on, or those that it announces in their place.
    Listening { addresses: Vec<String> },
    /// This machine's addresses or routes changed, so peers that were not reached may be now.
    NetworkChanged,
    /// A node is connected; `errand` is the dial that led to it.
    LinkUp { link: Link, outbound_id: Option<OutboundId> },
    /// A link was closed.
    LinkDown { link: Link },
    /// A dial failed.
    DialFailed { outbound_id: OutboundId },
    /// A request from another node.
    Request { link: Link, exchange: Exchange, channel: Channel, bytes: Vec<u8> },
    /// The answer to a request of ours.
    Answered { outbound_id: OutboundId, bytes: Vec<u8> },
    /// No answer to a request of ours: whether the other side acted is not known.
    Failed { outbound_id: OutboundId },
    /// A gossip message of a mailbox topic.
    Hint { topic: u8, bytes: Vec<u8> },
    /// Whether the disk is nearly full: while it is, each peer is held to a small quota. It begins with room.
    Room { is_short: bool },
    /// Whether the disk is full: while it is, our side's commands that add something are refused. It begins with room.
    Full { is_full: bool },
    /// The vault file on the disk is the newest.
    VaultReplaced,
    /// The node is about to stop: what is only in memory and worth keeping is written.
    Closing,
}
