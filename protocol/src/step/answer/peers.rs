//! Types for pairings and peers in commands and answers.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    model::{
        id::{CodeId, InvitationId, RelationshipId},
        limits::CLOCK_AHEAD_MAX,
        path::Selector,
        purpose::Purpose,
        refusal::Refusal,
        relay::RelayUrl,
        time::Timestamp,
    },
    wire::body::{Mode, NodeKind},
};

pub use allod_crypto::pairing::Emoji;

/// How far something of ours has come. Later stages are greater.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum Delivery {
    /// It is not sent yet, and goes out only while this node runs.
    Queued,
    /// It is waiting at a relay, which says that it stores it for the peer.
    Relayed,
    /// The peer has stored it durably.
    Delivered,
    /// The peer has signed that its copies are gone. Only the end of a grant comes this far.
    Confirmed,
}

impl Delivery {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// How far a command's entries have come towards one peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryStatus {
    /// The peer's petname.
    pub peer: String,
    /// The stage that they have reached.
    pub state: Delivery,
    /// Why the peer has not received it; none if it has.
    pub obstacle: Option<DeliveryObstacle>,
    /// The relays that were offered it, if none took it. There may be another obstacle too.
    pub failing_relays: Vec<RelayUrl>,
    /// The relays through which it can't leave until their proxy has its login again.
    pub relays_lacking_login: Vec<RelayUrl>,
}

/// Why an entry has not reached a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum DeliveryObstacle {
    /// It is not connected.
    Offline,
    /// It is connected, but did not acknowledge in time.
    Unanswered,
    /// This home was restored, and its person has not resumed its grants.
    Suspended,
    /// This home is an older copy than the peer knows, so the peer accepts nothing more from it.
    OlderCopy,
    /// The peer showed two histories: nothing more is lent to it.
    Forked,
    /// It is not connected, and a node that we don't believe says that it is the peer, restored.
    Paused,
    /// Two nodes claim to be the same side.
    Contested,
    /// This home was restored, and the peer takes nothing but revocations until it believes that.
    PausedThere,
    /// The peer is not connected, and no relay took the post for it.
    Relay,
}

impl DeliveryObstacle {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The progress of a pairing. Later stages are greater.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum PairingStage {
    /// The invitation is open, or the other side is being dialled.
    Open,
    /// Both screens show the words: people compare.
    Comparing,
    /// We confirmed, the other side has not.
    Waiting,
    /// Both confirmed.
    Paired,
    /// It ended without a relationship. [`PairingView::ended`] has the reason.
    Ended,
}

impl PairingStage {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A pairing in progress, or its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairingView {
    /// Our id of the invitation.
    pub id: InvitationId,
    /// How far it has come.
    pub stage: PairingStage,
    /// The peer's petname, once it is known.
    pub peer: Option<String>,
    /// The six words to compare, once they are known.
    pub words: Vec<String>,
    /// The same code as seven emoji.
    pub emoji: Vec<Emoji>,
    /// Why it ended.
    pub ended: Option<Refusal>,
    /// How many other attempts were made with the same invitation.
    pub others_tried: u64,
    /// The account that the inviter says this pairing is for.
    pub account: Option<String>,
    /// The relationship's id, from `Comparing` on, and unless the pairing ended.
    pub person: Option<RelationshipId>,
    /// The customer number that our invitation carried, or else its account.
    pub customer: Option<String>,
    /// A customer who was connected already has used our invitation, so it makes no relationship.
    pub is_returning: bool,
    /// The relays that its invitation names.
    pub relays: Vec<RelayUrl>,
}

/// One of our invitations, as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitationView {
    /// Its id.
    pub id: InvitationId,
    /// When it expires.
    pub expires: Timestamp,
    /// `open`, `used`, `expired`.
    pub state: &'static str,
    /// The relays at which it names a mailbox.
    pub relays: Vec<RelayUrl>,
}

/// The addresses that a new counter code names.
#[derive(Clone, Debug, Default)]
pub enum CodeAddresses {
    /// This node's own.
    #[default]
    Here,
    /// These multiaddrs of a name or a load balancer in front of the company's nodes.
    Front(Vec<String>),
}

/// A counter code that is not withdrawn.
#[derive(Clone, Debug)]
pub struct CodeView {
    /// Its id.
    pub id: CodeId,
    /// What is printed. It holds no secret.
    pub text: String,
    /// When it was made.
    pub made: Timestamp,
    /// The multiaddrs that it names.
    pub addresses: Vec<String>,
    /// Whether they are the company's front, which no node gives out as its own.
    pub is_front: bool,
    /// Whether it is a web shop's checkout code.
    pub is_checkout: bool,
    /// Those of its addresses that are still ours.
    pub still_ours: Vec<String>,
    /// The relays at which it names a mailbox, as far as they are still ours.
    pub relays: Vec<RelayUrl>,
    /// The other relays that it names.
    pub lost_relays: Vec<RelayUrl>,
    /// Whether one of our relays did not take our cards at the last attempt. It may be down, or
    /// refuse them because our clock is wrong.
    pub is_unfiled: bool,
    /// The ask that goes to whoever pairs by it.
    pub ask: Option<PairingAsk>,
    /// The URL to which its picture links.
    pub app: Option<String>,
}

impl CodeView {
    /// Whether this counter code names relays, and we use none of them any more. A phone reaches a
    /// company only through a relay, so it can't pair by such a code.
    #[must_use]
    pub fn is_unusable_for_phones(&self) -> bool {
        self.relays.is_empty() && !self.lost_relays.is_empty()
    }
}

/// An ask for whoever pairs by an invitation or a counter code.
#[derive(Clone, Debug)]
pub struct PairingAsk {
    /// The fields that the company needs.
    pub required: Vec<Selector>,
    /// The fields that it would also like.
    pub optional: Vec<Selector>,
    /// What it wants them for.
    pub purpose: Purpose,
    /// Why it asks, in its own words.
    pub reason: Option<String>,
    /// What the lender gets in return.
    pub benefit: Option<String>,
    /// When the grant is to end, if ever.
    pub until: Option<Timestamp>,
    /// How long the grant is to last from the moment of asking. With `until`, the earlier end
    /// counts.
    pub duration: Option<Duration>,
    /// The mode that it asks for.
    pub mode: Mode,
    /// The name of the company's own terms.
    pub terms: Option<String>,
}

/// A relationship's state as people see it.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    serde::Serialize,
    serde::Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum PeerState {
    /// The pairing is not confirmed by both sides yet.
    Pending,
    /// Both sides confirmed, and the relationship works.
    Paired,
    /// Nothing is exchanged, because a history or an identity is contradictory.
    Frozen,
    /// One side ended the relationship.
    Closed,
    /// This home was restored from a backup. Its grants are suspended until the person resumes
    /// them.
    Restored,
}

impl PeerState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The route that a connection takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Via {
    /// Straight to the peer's address.
    Direct,
    /// Through mailboxes at a relay.
    Relay,
}

impl Via {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A peer and the state of our relationship with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerView {
    /// Its permanent id.
    pub id: RelationshipId,
    /// Its petname.
    pub peer: String,
    /// Who runs it, by its own account.
    pub kind: Option<NodeKind>,
    /// The name in its profile, which proves nothing.
    pub announced_name: String,
    /// The account that our side gave it.
    pub account: Option<String>,
    /// A company's own number for this customer.
    pub customer: Option<String>,
    /// This is a company's node, and the company is not known to have chosen the petname.
    pub self_named: bool,
    /// What a company shows in place of the petname, for a customer who came without a name.
    pub shown_number: Option<String>,
    /// It began with a counter code or a chosen offer, so nobody compared the words then.
    pub by_code: bool,
    /// Whether our person has marked it as another device of theirs.
    pub is_device: bool,
    /// The six words of such a pairing, for comparing later. Empty for any other, and while this side
    /// lacks a part of them.
    pub words: Vec<String>,
    /// The short number that both sides show, from 1000 to 9999. It is not unique, proves nothing,
    /// and names nobody in any command. After an opening, it comes with the company's answer.
    pub number: Option<u16>,
    /// The six words that link it to an account: `words`, or else six that are derived.
    pub receipt_words: Vec<String>,
    /// The domain that it claims, and whether that is proven.
    pub domain: Option<DomainView>,
    /// The domain's part in confirming its restore.
    pub restore_check: Option<RestoreCheckView>,
    /// When we paired.
    pub since: Timestamp,
    /// Whether it is connected now.
    pub online: bool,
    /// How it is connected now; none if it is not.
    pub via: Option<Via>,
    /// The relays at which both sides have a mailbox.
    pub relays: Vec<RelayUrl>,
    /// The other relays that it has signed or lists at its domain. They are not contacted until
    /// our person agrees.
    pub other_relays: Vec<RelayUrl>,
    /// It was full and asked us to come back by then. It is not connected, but news goes to it at
    /// once.
    pub next_visit: Option<Timestamp>,
    /// When we last heard from it.
    pub last_seen: Option<Timestamp>,
    /// Until when our grants held from this peer may be read without hearing from it.
    pub lease_until: Option<Timestamp>,
    /// The sequence of its newest entry that we have.
    pub their_sequence: u64,
    /// The sequence of our newest entry.
    pub our_sequence: u64,
    /// Entries of ours that it has not acknowledged.
    pub queued: u64,
    /// Changes that wait to be written into our log for it.
    pub due: u64,
    /// The state of the relationship.
    pub state: PeerState,
    /// A grant to this peer waits for the person to resume it.
    pub suspended: bool,
    /// This is a company's node, and the customer has not been heard since its restore.
    pub is_away: bool,
    /// It is frozen since this home is an older copy than the peer knows.
    pub knows_newer: bool,
    /// It may hold grants that another copy of this home has made. Revoking everything ends those
    /// too.
    pub may_hold_unlisted: bool,
    /// With `may_hold_unlisted`: when everything was revoked, if the peer has signed that it has
    /// received that.
    pub all_revoked_at: Option<Timestamp>,
    /// The relay that has lost our mailbox for this peer, which lends to us and has not synced
    /// since.
    pub lost_mailbox_at: Option<RelayUrl>,
    /// It is a company that has not announced support for rights requests.
    pub needs_letters: bool,
    /// Doubts about who one of the two sides is, after somebody restored a backup.
    pub doubts: Vec<DoubtView>,
    /// The multiaddrs at which we dial it.
    pub addresses: Vec<String>,
    /// The addresses that we last announced to it.
    pub announced_addresses: Vec<String>,
    /// Why the last dial failed, as a message id, and when.
    pub last_problem: Option<(&'static str, Timestamp)>,
    /// Warnings about it.
    pub concerns: Vec<Concern>,
    /// Our revocations that it has not received.
    pub undelivered_revocations: Option<UndeliveredRevocations>,
}

/// Revocations that a peer has not received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndeliveredRevocations {
    /// The revoked selectors.
    pub selectors: Vec<Selector>,
    /// When the newest of them ended.
    pub ended: Timestamp,
    /// When we last heard from the peer.
    pub since: Timestamp,
    /// Until when an honest peer can read its copies. It may be in the past, or
    /// [`Timestamp::NEVER`].
    pub readable_until: Timestamp,
    /// The stage of the one that has come least far: [`Delivery::Queued`] or [`Delivery::Relayed`].
    pub delivery: Delivery,
    /// The relays that were offered the last post, if none of them took it.
    pub failing_relays: Vec<RelayUrl>,
    /// The relays through which they can't leave until their proxy has its login again.
    pub relays_lacking_login: Vec<RelayUrl>,
    /// Whether a node that we don't believe says that it is the peer, restored. Its answer does not
    /// count.
    pub is_paused: bool,
    /// Whether the peer takes the log of another copy of this home, which may get the answer in our
    /// place.
    pub is_superseded: bool,
    /// Whether everything was revoked, and the peer may hold more than `selectors` from another
    /// copy of this home.
    pub is_everything: bool,
}

/// The last time that one of our limits was reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReachedLimitView {
    /// The limit.
    pub limit: crate::model::limit::Limit,
    /// The petname of the peer that reached it, where the limit is for one peer.
    pub peer: Option<String>,
    /// When it was reached.
    pub at: Timestamp,
}

/// A warning about a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Concern {
    /// Its clock is ahead of ours.
    ClockAhead {
        /// By how much, rounded.
        minutes: u64,
    },
    /// Its clock is behind ours.
    ClockBehind {
        /// By how much, rounded.
        minutes: u64,
    },
    /// It claimed to have an entry that we never wrote, and could not show our signature.
    FalseClaim,
    /// The keys of the relationship have missed a rotation.
    OldKeys {
        /// Their age.
        days: u64,
    },
    /// The disk is nearly full, and its entries wait until there is space.
    OverQuota,
    /// It said that it cannot read an entry of ours.
    Older,
    /// One of its entries waits for an update of this program.
    Newer,
}

impl Concern {
    /// The id of the warning's text in the message catalogues, and the minutes or days that the
    /// text names. The number is 0 for a text that has none.
    #[must_use]
    pub const fn message(self) -> (&'static str, u64) {
        match self {
            Self::ClockAhead { minutes } => ("concern-clock-ahead", minutes),
            Self::ClockBehind { minutes } => ("concern-clock-behind", minutes),
            Self::FalseClaim => ("concern-false-claim", 0),
            Self::OldKeys { days } => ("concern-old-keys", days),
            Self::OverQuota => ("concern-over-quota", 0),
            Self::Older => ("concern-older", 0),
            Self::Newer => ("concern-newer", 0),
        }
    }

    /// The warning that a peer's clock is ahead or behind, given the time that it has just signed.
    /// `None` if the clocks differ by no more than [`CLOCK_AHEAD_MAX`].
    pub(crate) fn from_clock_skew(their_time: Timestamp, our_time: Timestamp) -> Option<Self> {
        let skew = their_time.since(our_time).max(our_time.since(their_time));
        let minutes = (skew.as_secs() + 30) / 60;
        let concern = if their_time > our_time {
            Self::ClockAhead { minutes }
        } else {
            Self::ClockBehind { minutes }
        };
        (skew > CLOCK_AHEAD_MAX).then_some(concern)
    }
}

/// The result of verifying a peer's domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum DomainState {
    /// The first check has not ended.
    Checking,
    /// The domain has never answered.
    Unchecked,
    /// The domain names the key.
    Proven,
    /// It was proven, and has not answered or been asked lately.
    Stale,
    /// The domain does not name the key, and never did.
    Denied,
    /// It was proven. Now the domain does not name the key, or the peer does not show it.
    Gone,
}

impl DomainState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A peer's domain as people see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DomainView {
    /// The domain's name.
    pub domain: String,
    /// The domain key that the peer showed.
    pub key: [u8; 32],
    /// Whether the domain names that key.
    pub state: DomainState,
    /// When the domain last named the key.
    pub checked: Option<Timestamp>,
    /// When this domain took the place of another proven one.
    pub moved: Option<Timestamp>,
}

/// The domain that can confirm a company's restore, or that has confirmed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoreCheckView {
    /// The domain's name.
    pub domain: String,
    /// When it confirmed the restore; none while the restore is not believed.
    pub confirmed: Option<Timestamp>,
}

/// Whether the words of a yes belong to a claim that is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimMatch {
    /// They do.
    Listed,
    /// They don't, but the list is full, so newer claims may have pushed theirs out.
    Unlisted,
}

/// One doubt as a person is shown it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DoubtView {
    /// Its id in the catalogues. Those that begin with `doubt-we-` are the peer's doubts about us.
    pub id: &'static str,
    /// The date of the backup, the end of the pause, or when the second node was seen.
    pub at: Option<Timestamp>,
    /// The six words of the claim, where this side may show them.
    pub words: Vec<String>,
}

impl DoubtView {
    pub(crate) const fn new(id: &'static str, at: Option<Timestamp>) -> Self {
        Self {
            id,
            at,
            words: Vec::new(),
        }
    }
}
