//! The inputs and outputs of the courier's state machine.

use std::{
    collections::{HashSet, VecDeque},
    time::Duration,
};

use allod_protocol::{
    model::{
        id::{Exchange, Link, OutboundId},
        pass::{Pass, PassId},
        relay::{MailboxName, MailboxSecret, RelayAccess},
    },
    step::{
        effect::{Channel, RelayAction, RelayRoute, Urgency},
        event::Event,
    },
    wire::{
        frame::{Frame, LinkEnd, Part},
        post::Post,
    },
};

use crate::{
    relay::{
        client::{Reader, RelayError},
        json::{Opened, ReadResponse},
    },
    system::Instant,
};

/// An instruction from the engine's thread to the courier.
pub enum Order {
    Errand(RelayAction),
    Command(LinkCommand),
    /// The network's part of a dial has ended. The courier reports a failure, and the bridge a
    /// success.
    Dialled {
        outbound_id: OutboundId,
        is_up: bool,
    },
    NetworkChanged,
}

/// A command about a link or an exchange that goes through a relay.
pub enum LinkCommand {
    Request {
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    },
    Answer {
        exchange: Exchange,
        bytes: Vec<u8>,
    },
    Refuse {
        exchange: Exchange,
    },
    Close {
        link: Link,
    },
    /// The link's peer has proved a relationship, so the limits on strangers end for this link.
    Protect {
        link: Link,
    },
}

/// One request to a relay.
pub enum Call {
    Read {
        number: u64,
        reader: Reader,
        mailboxes: Vec<(MailboxSecret, Option<String>)>,
        wait: Duration,
    },
    /// Reads resting mailboxes, without a reader.
    ReadResting {
        number: u64,
        mailboxes: Vec<(MailboxSecret, Option<String>)>,
        wait: Duration,
    },
    Open(Vec<MailboxSecret>),
    /// Opens the mailbox for the answers to a dial.
    OpenForDial(RelayRoute),
    Reserve(Vec<(MailboxSecret, Vec<PassId>)>),
    Close(MailboxSecret),
    Post {
        to: MailboxName,
        post: Vec<u8>,
        sender: PostOrigin,
        urgency: Urgency,
        passes: Vec<Pass>,
    },
    /// Posts to our own mailbox for openings, which takes that however full it is.
    PostMarker {
        secret: MailboxSecret,
        post: Vec<u8>,
        sender: PostOrigin,
    },
    FileCard {
        outbound_id: OutboundId,
        secret: MailboxSecret,
        counter: Option<MailboxName>,
        card: Vec<u8>,
    },
    WithdrawCards {
        outbound_id: OutboundId,
        kept: MailboxName,
        codes: Vec<[u8; 16]>,
    },
    Delete(Deletion),
}

/// An opening that is to be deleted from our mailbox.
#[derive(Clone)]
pub struct Deletion {
    pub secret: MailboxSecret,
    pub post: [u8; 16],
}

impl Call {
    /// The passes that it shows.
    pub fn passes(&self) -> &[Pass] {
        match self {
            Self::OpenForDial(RelayRoute { passes, .. }) | Self::Post { passes, .. } => passes,
            Self::Read { .. }
            | Self::ReadResting { .. }
            | Self::Open(_)
            | Self::Reserve(_)
            | Self::Close(_)
            | Self::PostMarker { .. }
            | Self::FileCard { .. }
            | Self::WithdrawCards { .. }
            | Self::Delete(_) => &[],
        }
    }
}

/// Who waits for the outcome of a post.
#[derive(Clone, Copy)]
pub enum PostOrigin {
    Link(Link),
    Dial(LinkEnd),
    RelayedPost(OutboundId),
    Nobody,
}

/// How a [`Call`] ended.
pub enum Outcome {
    Read {
        number: u64,
        mail: Result<ReadResponse, RelayError>,
    },
    Opened {
        names: Vec<MailboxName>,
        refused: Result<HashSet<MailboxName>, RelayError>,
    },
    OpenedForCall {
        name: MailboxName,
        is_open: bool,
    },
    Reserved {
        names: Vec<MailboxName>,
        refused: Result<HashSet<MailboxName>, RelayError>,
    },
    Closed,
    Posted {
        sender: PostOrigin,
        posted: Result<(), RelayError>,
    },
    Filed {
        outbound_id: OutboundId,
        result: Result<Opened, RelayError>,
    },
    CardsWithdrawn {
        outbound_id: OutboundId,
        result: Result<(), RelayError>,
    },
    Deleted {
        deletion: Deletion,
        result: Result<(), RelayError>,
    },
}

/// Our mailbox and the peer's mailbox at one relay.
#[derive(Clone, PartialEq, Eq)]
pub struct MailboxPair {
    pub relay: RelayAccess,
    pub own: MailboxName,
    pub peer: MailboxName,
}

/// What the state machine wants done.
#[derive(Default)]
pub struct Output {
    pub calls: Vec<(RelayAccess, Call)>,
    /// The numbers of reads to interrupt.
    pub cancelled_reads: Vec<u64>,
    pub events: VecDeque<Event>,
    /// The earliest time at which something is due.
    pub wake: Option<Instant>,
    last_number: u64,
}

impl Output {
    /// A number that this courier has not used for a link, an exchange or a read.
    pub fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    /// Whether `deadline` has come. If it has not, this also schedules a wake-up of the state
    /// machine for that time.
    pub fn is_due(&mut self, deadline: Instant, now: Instant) -> bool {
        if deadline > now {
            self.wake_at(deadline);
        }
        deadline <= now
    }

    /// Makes sure that the state machine is woken at this time or earlier.
    pub fn wake_at(&mut self, time: Instant) {
        self.wake = Some(self.wake.map_or(time, |wake| wake.min(time)));
    }

    /// Queues a frame for the peer's mailbox. The ends are ours, then the peer's.
    pub fn post_frame(
        &mut self,
        way: &MailboxPair,
        ends: [LinkEnd; 2],
        part: Part,
        body: Vec<u8>,
        sender: PostOrigin,
    ) {
        let call = Call::Post {
            to: way.peer,
            post: encode_frame(way, ends, part, body),
            sender,
            urgency: Urgency::Routine,
            passes: Vec::new(),
        };
        self.calls.push((way.relay.clone(), call));
    }

    /// Queues the `Open` frame of a dial. The relay remembers its passes for the link's other
    /// frames.
    pub fn post_open(&mut self, way: &MailboxPair, own_end: LinkEnd, passes: Vec<Pass>) {
        let call = Call::Post {
            to: way.peer,
            post: encode_frame(way, [own_end, LinkEnd::NONE], Part::Open, Vec::new()),
            sender: PostOrigin::Dial(own_end),
            urgency: Urgency::Routine,
            passes,
        };
        self.calls.push((way.relay.clone(), call));
    }
}

fn encode_frame(way: &MailboxPair, [from, to]: [LinkEnd; 2], part: Part, body: Vec<u8>) -> Vec<u8> {
    let frame = Frame {
        to,
        from,
        reply: way.own,
        part,
        body,
    };
    Post::Frame(frame.encode()).encode()
}
