//! The engine's output: effects that the driver performs once the writes that they depend on are
//! durable.

use allod_crypto::sha256;

use crate::{
    model::{
        id::{Exchange, InvitationId, Link, OutboundId, RelationshipId},
        local_network::PrivateAddresses,
        pass::{Pass, PassId},
        relay::{MailboxAddress, MailboxName, MailboxSecret, RelayAccess, RelayUrl, truncate_hash},
    },
    step::answer::{Outcome, Ticket, WatchEvent},
    wire::{announcement::Announcement, post::Post, session::SessionId},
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
        /// The session.
        session: SessionRef,
        /// The id of the request.
        outbound_id: OutboundId,
    },
    /// The same, as the answer to the request with this counter.
    SyncAnswer {
        /// The session.
        session: SessionRef,
        /// The counter of the request.
        counter: u64,
    },
}

/// One live session. Its id is valid only on its link, so that two peers who choose the same id
/// learn nothing of each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionRef {
    /// The id that the initiator chose.
    pub id: SessionId,
    /// The link that the session runs on.
    pub link: Link,
}

/// Something to do on the local networks.
#[derive(Debug)]
pub enum DiscoveryAction {
    /// Ask for all announcements once, and report each as [`crate::step::event::Event::Announced`].
    Browse,
    /// Answer an [`crate::step::event::Event::Browsed`], in the network of this announcement's host.
    Announce(Announcement),
}

/// Something to do after the commit.
#[derive(Debug)]
pub enum Effect {
    /// Answer a command.
    Reply {
        /// The command's ticket.
        ticket: Ticket,
        /// Its output or its refusal.
        outcome: Outcome,
    },
    /// Notify watchers.
    Notify(WatchEvent),
    /// Try these addresses once.
    Dial {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
        /// The multiaddrs to try.
        addresses: Vec<String>,
        /// The private ones among them that may be tried.
        private: PrivateAddresses,
    },
    /// Close a link.
    Close {
        /// The link.
        link: Link,
    },
    /// Keep this link open, since its peer has proved a relationship.
    Protect {
        /// The link.
        link: Link,
    },
    /// Send a request. Its answer or failure carries the same `outbound_id`.
    Send {
        /// The id of the request.
        outbound_id: OutboundId,
        /// The link to send it on.
        link: Link,
        /// The protocol that it belongs to.
        channel: Channel,
        /// Its content.
        message: Message,
    },
    /// Answer a request.
    Answer {
        /// The request.
        exchange: Exchange,
        /// The content of the answer.
        message: Message,
    },
    /// Refuse a request without an answer.
    Refuse {
        /// The request.
        exchange: Exchange,
    },
    /// Gossip to one of the hint topics.
    Publish {
        /// The topic's number.
        topic: u8,
        /// The hint.
        bytes: Vec<u8>,
    },
    /// Listen to these hint topics, and no others.
    Subscribe {
        /// The topics' numbers.
        topics: Vec<u8>,
    },
    /// Do something on the local networks.
    Discovery(DiscoveryAction),
    /// Replace the vault file durably, then report [`crate::step::event::Event::VaultReplaced`].
    ReplaceVault,
    /// Do something at a relay.
    Relay(RelayAction),
}

/// Work at a relay. Links through mailboxes are used like any other once they are up.
#[derive(Debug)]
pub enum RelayAction {
    /// Like [`Effect::Dial`], but tries these mailboxes too unless an address answers soon.
    Dial {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
        /// The multiaddrs to try first.
        addresses: Vec<String>,
        /// The private ones among them that may be tried.
        private: PrivateAddresses,
        /// The mailboxes to try.
        mailboxes: Vec<RelayRoute>,
    },
    /// Opens a mailbox unless it is open, and reads it until it is closed or the engine ends.
    Open(OwnMailbox),
    /// Reads all open mailboxes to their end, and waits ten seconds for a silent relay.
    /// [`crate::step::event::Event::CaughtUp`] follows.
    CatchUp {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
    },
    /// Like [`Self::Open`] for a peer's mailbox, but it takes no calls until it is opened again, and
    /// the relay reports it absent. One that is missing there is reported, and not opened.
    Rest(OwnMailbox),
    /// Stops reading a mailbox, and closes it at its relay.
    Close(OwnMailbox),
    /// Keeps a peer's passes reserved at a mailbox that we have opened for it, and at our counters.
    Reserve {
        /// The mailbox's relay.
        relay: RelayUrl,
        /// The mailbox.
        name: MailboxName,
        /// The passes.
        passes: Vec<PassId>,
    },
    /// Posts to each mailbox what [`Destination::adapt`] gives, once and without a retry.
    /// [`crate::step::event::Event::PostStored`] follows if any relay took them, and else
    /// `Failed`.
    Store {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
        /// The mailboxes.
        mailboxes: Vec<Destination>,
        /// The bytes of the post.
        post: Vec<u8>,
        /// Whether the relays should wake the mailboxes' owner.
        urgency: Urgency,
    },
    /// Like [`Self::Open`], for a mailbox whose secret was just drawn. The relay need not be asked
    /// whether it is there.
    Create(OwnMailbox),
    /// Files a card at a relay, once and without a retry. That also opens `mailbox`, and lets it
    /// take openings. [`crate::step::event::Event::PostStored`] follows, or else `Failed`.
    PublishCard {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
        /// Our mailbox for openings at that relay.
        mailbox: OwnMailbox,
        /// Our present counter there, whose secret can withdraw the card.
        counter: Option<MailboxName>,
        /// The encoded [`crate::wire::card::FiledCard`].
        card: Vec<u8>,
    },
    /// Withdraws the cards that were filed under our counters with any other mailbox, once and
    /// without a retry. [`crate::step::event::Event::PostStored`] follows, or else `Failed`.
    WithdrawCards {
        /// The id that the resulting event repeats.
        outbound_id: OutboundId,
        /// Our mailbox for openings at that relay.
        mailbox: OwnMailbox,
        /// The names of our codes.
        codes: Vec<[u8; 16]>,
    },
    /// Deletes an opening that we have dealt with. A newer post in its slot stays.
    DeleteOpening {
        /// The mailbox in which it lies.
        mailbox: OwnMailbox,
        /// The id of the post.
        post: [u8; 16],
    },
}

impl RelayAction {
    /// The relays that it contacts.
    pub fn relays_mut(&mut self) -> Vec<&mut RelayAccess> {
        match self {
            Self::Dial { mailboxes, .. } => {
                mailboxes.iter_mut().map(|route| &mut route.relay).collect()
            }
            Self::Open(mailbox)
            | Self::Create(mailbox)
            | Self::Rest(mailbox)
            | Self::Close(mailbox)
            | Self::PublishCard { mailbox, .. }
            | Self::WithdrawCards { mailbox, .. }
            | Self::DeleteOpening { mailbox, .. } => vec![&mut mailbox.relay],
            Self::Reserve { .. } | Self::CatchUp { .. } => Vec::new(),
            Self::Store { mailboxes, .. } => mailboxes.iter_mut().map(|to| &mut to.relay).collect(),
        }
    }
}

/// Whether a post is worth a notification to a person whose app is closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    /// It can wait until the app is opened.
    Routine,
    /// It brings a message, a request, an answer, a gift or the report of a leak.
    News,
}

/// A way to call somebody through a relay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelayRoute {
    /// The relay.
    pub relay: RelayAccess,
    /// The mailbox of whoever is called.
    pub to: MailboxName,
    /// Our mailbox at that relay for the answers. Unless the engine has it open, it lasts as long
    /// as the link.
    pub reply: MailboxSecret,
    /// Our passes at that relay. A stranger has none.
    pub passes: Vec<Pass>,
}

/// A mailbox to which a message is posted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    /// The relay that has it.
    pub relay: RelayAccess,
    /// The mailbox.
    pub name: MailboxName,
    /// Our passes at that relay if the message is a recall, or answers a warning of a rival.
    /// Anything else would replace the recall in their slot, and so has none.
    pub passes: Vec<Pass>,
}

impl Destination {
    /// The bytes that this mailbox gets for the post of a [`RelayAction::Store`].
    ///
    /// Everybody knows a company's mailboxes for openings. So an opening has another slot at each
    /// relay, or one relay could replace it at the others with a post that it has kept.
    #[must_use]
    pub fn adapt(&self, post: &[u8]) -> Vec<u8> {
        let Ok(Post::Opening { slot, body }) = Post::decode(post) else {
            return post.to_vec();
        };
        let relay = self.relay.url.as_str().as_bytes();
        let slot = truncate_hash(sha256(&[b"allod/opening/slot/1", &slot, relay]));
        Post::Opening { slot, body }.encode()
    }
}

/// One of our mailboxes, at which others call us.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnMailbox {
    /// The relay that has it.
    pub relay: RelayAccess,
    /// The secret that opens and reads it.
    pub secret: MailboxSecret,
    /// Whom it is for.
    pub audience: MailboxAudience,
}

impl OwnMailbox {
    /// The address at which others post to it.
    #[must_use]
    pub fn address(&self) -> MailboxAddress {
        MailboxAddress {
            relay: self.relay.url.clone(),
            name: self.secret.name(),
        }
    }
}

/// Whom a mailbox of ours is for. A link that comes through it serves nobody else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MailboxAudience {
    /// One peer.
    Peer(RelationshipId),
    /// Whoever accepts this invitation of a person.
    Invitation(InvitationId),
    /// Whoever accepts an invitation of a company, and any of its customers.
    Counter,
    /// Whoever has scanned a company's counter code. It takes openings, and no calls.
    Openings,
}
