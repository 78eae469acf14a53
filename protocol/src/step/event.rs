//! The engine's input.

use crate::{
    model::{
        id::{Exchange, Link, Origin, OutboundId, RelationshipId},
        local_network::{LocalListener, LocalPlace},
        relay::{MailboxAddress, RelayUrl},
    },
    step::{
        command::{AnyCommand, Ticket},
        effect::{Channel, MailboxAudience},
    },
    wire::announcement::Announcement,
};

/// One thing that happened to the node.
#[derive(Debug)]
pub enum Event {
    /// A command from our own side.
    Command {
        /// The number that its answer repeats.
        ticket: Ticket,
        /// The command.
        command: AnyCommand,
    },
    /// The engine's wake-up time has come. A tick may also come at other times.
    Tick,
    /// All addresses that this node listens on, or those that it announces in their place.
    Listening {
        /// The multiaddrs.
        addresses: Vec<String>,
    },
    /// This machine's addresses or routes changed, so peers that were not reached may be now.
    NetworkChanged,
    /// Somebody asks for the announcements in one of our local networks.
    Browsed {
        /// Where we listen in that network.
        listener: LocalListener,
    },
    /// Somebody has announced a host in one of our local networks.
    Announced(Announcement),
    /// A node is connected.
    LinkUp {
        /// The new link.
        link: Link,
        /// Our dial, if one led to it.
        outbound_id: Option<OutboundId>,
    },
    /// A link leads to a private address. This follows its `LinkUp`.
    Located {
        /// The link.
        link: Link,
        /// The address and its network.
        place: LocalPlace,
    },
    /// Like `LinkUp`, for a node that called us from a known network address.
    Called {
        /// The new link.
        link: Link,
        /// Where the call came from.
        origin: Origin,
    },
    /// Like `LinkUp`, for a node that called us through one of our mailboxes.
    CalledAtMailbox {
        /// The new link.
        link: Link,
        /// Whom the mailbox is for.
        serves: MailboxAudience,
    },
    /// A relay has stored the post of [`crate::step::effect::RelayAction::Store`].
    PostStored {
        /// The id of the request to store it.
        outbound_id: OutboundId,
    },
    /// A relayed message was in our mailbox for a peer. The same one may come again.
    Collected {
        /// The peer.
        peer: RelationshipId,
        /// The bytes of the post.
        post: Vec<u8>,
    },
    /// The same for a mailbox of the counter.
    CollectedAtCounter {
        /// The bytes of the post.
        post: Vec<u8>,
    },
    /// An opening was in our mailbox for openings. It comes again after a restart, unless it was
    /// deleted.
    OpeningCollected {
        /// The relay that has it.
        relay: RelayUrl,
        /// The relay's tag for the network that it came from, by which networks take turns.
        sender: u64,
        /// The bytes of the post.
        post: Vec<u8>,
    },
    /// All posts that [`crate::step::effect::RelayAction::CatchUp`] has found came before this.
    CaughtUp {
        /// The id of that request.
        outbound_id: OutboundId,
    },
    /// A relay says that our mailbox for openings is not there, so it has lost our cards too.
    CardsLost,
    /// A relay has opened our mailbox for this peer.
    MailboxOpened {
        /// The peer.
        peer: RelationshipId,
        /// The mailbox.
        address: MailboxAddress,
    },
    /// A relay says that our mailbox for this peer is not there.
    MailboxMissing {
        /// The peer.
        peer: RelationshipId,
        /// The mailbox.
        address: MailboxAddress,
    },
    /// A link was closed.
    LinkDown {
        /// The link.
        link: Link,
    },
    /// A dial failed.
    DialFailed {
        /// The id of the dial.
        outbound_id: OutboundId,
    },
    /// A request from another node.
    Request {
        /// The link that it came on.
        link: Link,
        /// The id that our answer repeats.
        exchange: Exchange,
        /// The protocol that it belongs to.
        channel: Channel,
        /// Its content.
        bytes: Vec<u8>,
    },
    /// The answer to a request of ours.
    Answered {
        /// The id of the request.
        outbound_id: OutboundId,
        /// The content of the answer.
        bytes: Vec<u8>,
    },
    /// A request of ours got no answer. The other side may or may not have acted on it.
    Failed {
        /// The id of the request.
        outbound_id: OutboundId,
    },
    /// A gossip message of a hint topic.
    Hint {
        /// The topic's number.
        topic: u8,
        /// The message.
        bytes: Vec<u8>,
    },
    /// Whether the disk is nearly full, which holds each peer to a small quota. At the start it is
    /// not.
    DiskLow {
        /// The new state.
        is_low: bool,
    },
    /// Whether the disk is full, which refuses our commands that add data. At the start it is not.
    DiskFull {
        /// The new state.
        is_full: bool,
    },
    /// The vault file on disk is up to date.
    VaultReplaced,
    /// The node is about to stop, so the engine saves what it needs from memory.
    Closing,
}
