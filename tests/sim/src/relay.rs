//! The simulated relays: their mailboxes, the posts in them, and how badly they behave.
//!
//! They stand for the real relay together with the daemon's part that calls it. Links through
//! mailboxes are ordinary links of the [`crate::network`], so a cut line keeps two nodes from
//! meeting while their posts still pass.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{
    model::{
        id::Link,
        pass::{Pass, PassId},
        relay::{MailboxName, RelayUrl},
    },
    step::effect::MailboxAudience,
    wire::card::{CardAddress, FiledCard},
};

use crate::network::{NodeId, Process};

/// One mailbox at one relay.
pub type MailboxLocation = (RelayUrl, MailboxName);

/// What the relays do wrong. Chances are out of a million, for each post.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RelayFaults {
    /// They refuse it.
    pub refuses: u32,
    /// They say that they stored it, and did not.
    pub drops: u32,
    /// They store it, and say that they did not.
    pub denies: u32,
    /// They hand it out up to an hour late, perhaps after its successor.
    pub delays: u32,
    /// They also hand out some post that they have ever seen: to its reader, its writer or anybody,
    /// perhaps with a flipped bit. They serve any card that they have ever had.
    pub lies: u32,
    /// They lose their disks.
    pub forgets: u32,
    /// They are full, and take it only if it is small.
    pub full: u32,
    /// They connect a caller, and fail all its requests.
    pub stonewalls: bool,
}

impl RelayFaults {
    pub const FLAKY: Self = Self {
        refuses: 100_000,
        drops: 0,
        denies: 50_000,
        delays: 100_000,
        lies: 0,
        forgets: 10_000,
        full: 500_000,
        stonewalls: false,
    };
    pub const LYING: Self = Self {
        drops: 100_000,
        lies: 500_000,
        ..Self::FLAKY
    };
}

/// A relayed message or an opening that a node gave to a relay.
#[derive(Clone, Debug)]
pub struct Posted {
    pub from: NodeId,
    pub to: MailboxLocation,
    pub at_us: u64,
    pub bytes: Vec<u8>,
    pub urgency: allod_protocol::step::effect::Urgency,
    pub passes: Vec<Pass>,
}

/// All relays of a world.
#[derive(Clone, Debug, Default)]
pub struct SimRelays {
    pub fault_rates: RelayFaults,
    /// How much longer than the line they take to hand out a post.
    pub answer_delay_us: u64,
    /// The relays that do not answer.
    pub down: BTreeSet<RelayUrl>,
    /// The open mailboxes. Each holds the newest post of each slot, as an index into `posted`.
    pub mailboxes: BTreeMap<MailboxLocation, BTreeMap<[u8; 16], usize>>,
    /// The passes that were last reserved at each mailbox. These relays have no limits to lift.
    pub passes: BTreeMap<MailboxLocation, Vec<PassId>>,
    /// Every card that was filed at each relay and address, oldest first, until its counter
    /// withdraws it.
    pub cards: BTreeMap<(RelayUrl, CardAddress), Vec<FiledCard>>,
    /// The mailbox with which each counter has last filed a card at each address, for its shard.
    pub card_filers: BTreeMap<(MailboxLocation, CardAddress, u8), MailboxName>,
    /// Who reads each mailbox, or did so last.
    pub readers: BTreeMap<MailboxLocation, (Process, MailboxAudience)>,
    /// The mailboxes whose readers take no calls.
    pub resting: BTreeSet<MailboxLocation>,
    /// The mailbox that each link came through.
    pub links: BTreeMap<Link, MailboxLocation>,
    /// Every post ever, stored or not.
    pub posted: Vec<Posted>,
    /// Which node has called which relay.
    pub contacted: BTreeSet<(NodeId, RelayUrl)>,
}

impl SimRelays {
    /// The open mailboxes of a node, and whom each serves.
    #[must_use]
    pub fn mailboxes_of(&self, node: NodeId) -> Vec<(MailboxLocation, MailboxAudience)> {
        let own = self
            .readers
            .iter()
            .filter(|(_, (reader, _))| reader.node == node);
        own.map(|(place, (_, serves))| (place.clone(), *serves))
            .collect()
    }
}

/// The address of the relay with this name.
///
/// # Panics
/// If the name is no host name.
#[must_use]
pub fn url(name: &str) -> RelayUrl {
    RelayUrl::parse(&format!("{name}.example")).expect("a host name")
}
