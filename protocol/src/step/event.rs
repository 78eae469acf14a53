//! The engine's input.

use crate::{
    model::{
        id::{Exchange, Link, Origin, OutboundId, RelationshipId},
        market::BoxAddress,
    },
    step::{
        command::{AnyCommand, Ticket},
        effect::{Channel, Serves},
    },
};

/// One thing that happened to the node.
#[derive(Debug)]
pub enum Event {
    /// A command from our own side.
    Command { ticket: Ticket, command: AnyCommand },
    /// The engine's wake-up time has come. A tick may also come at other times.
    Tick,
    /// All addresses that this node listens on, or those that it announces in their place.
    Listening { addresses: Vec<String> },
    /// This machine's addresses or routes changed, so peers that were not reached may be now.
    NetworkChanged,
    /// A node is connected. `outbound_id` names our dial, if one led to it.
    LinkUp {
        link: Link,
        outbound_id: Option<OutboundId>,
    },
    /// Like `LinkUp`, for a node that called us from a known place.
    Called { link: Link, origin: Origin },
    /// Like `LinkUp`, for a node that called us through one of our boxes.
    CalledAtBox { link: Link, serves: Serves },
    /// A market has stored the post of [`crate::step::effect::Errand::Keep`].
    Stored { outbound_id: OutboundId },
    /// A kept message lay in the box of this peer. `post` is its whole bytes, and the same may come
    /// again.
    Collected { peer: RelationshipId, post: Vec<u8> },
    /// The same for a box of the counter.
    CollectedAtCounter { post: Vec<u8> },
    /// A market has opened our box for this peer.
    BoxOpened {
        peer: RelationshipId,
        address: BoxAddress,
    },
    /// A market says that our box for this peer is not there.
    BoxMissing {
        peer: RelationshipId,
        address: BoxAddress,
    },
    /// A link was closed.
    LinkDown { link: Link },
    /// A dial failed.
    DialFailed { outbound_id: OutboundId },
    /// A request from another node.
    Request {
        link: Link,
        exchange: Exchange,
        channel: Channel,
        bytes: Vec<u8>,
    },
    /// The answer to a request of ours.
    Answered {
        outbound_id: OutboundId,
        bytes: Vec<u8>,
    },
    /// A request of ours got no answer. The other side may or may not have acted on it.
    Failed { outbound_id: OutboundId },
    /// A gossip message of a mailbox topic.
    Hint { topic: u8, bytes: Vec<u8> },
    /// Whether the disk is nearly full, which holds each peer to a small quota. At the start it is
    /// not.
    Room { is_short: bool },
    /// Whether the disk is full, which refuses our commands that add data. At the start it is not.
    Full { is_full: bool },
    /// The vault file on disk is up to date.
    VaultReplaced,
    /// The node is about to stop, so the engine saves what it needs from memory.
    Closing,
}
