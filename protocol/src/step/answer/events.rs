//! What a node tells its watchers. An event names things, and never holds a value.
//!
//! The first four kinds are enough to keep a copy of records in step. The engine derives them from
//! what each step wrote, so that no way of changing a record can go without one. The others say
//! what happened between this node and its peers. `docs/reference/events.md` lists them all.

use strum::{EnumIter, EnumString, IntoEnumIterator, IntoStaticStr};

use crate::model::{
    id::RelationshipId,
    path::{FieldName, Kind, RecordPath},
    time::Timestamp,
};

/// What has happened. JSON writes it in snake case, and later versions may add cases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum EventKind {
    /// A record is new, has changed, or has lost some of its fields. It has `record`, `fields`, and
    /// `peer` if it is lent.
    RecordChanged,
    /// Nothing of a record can be read any more. It has `record`, and `peer` if it was lent.
    RecordRemoved,
    /// Records of one kind were written or removed, too many to name them. It has `kind`, and
    /// `peer` if they are lent.
    KindChanged,
    /// Events were lost, so anything may have changed.
    Missed,
    /// One side has made a grant to the other. It has `peer`, `grant`, `selectors`.
    Granted,
    /// The lender has taken these selectors back. It has `peer`, `grant`, `selectors`.
    Revoked,
    /// The holder has given a grant back. It has `peer`, `grant`, `selectors`.
    GaveBack,
    /// A grant has reached its agreed end. It has `peer`, `grant`, `selectors`.
    Expired,
    /// The lease of a grant that we hold has run out. Its values return when the lender is heard
    /// again. It has `peer`, `grant`, `selectors`.
    Lapsed,
    /// The holder has confirmed that it removed its copy. It has `peer`, `grant`, `selectors`.
    Purged,
    /// That confirmation does not cover those to whom the holder may have passed the values. It has
    /// `peer`, `grant`, `selectors`.
    RecipientsRemain,
    /// The holder has read or used these values. It has `peer`, `grant`, `selectors`.
    Used,
    /// The holder keeps these values in a database of its own. It has `peer`, `grant`, `selectors`.
    Kept,
    /// A peer asks us to lend. It has `peer`, `ask`, `selectors`.
    Asked,
    /// A grant has answered an ask. It has `peer`, `ask`, `selectors`, `grant`.
    Answered,
    /// A peer has declined our ask. It has `peer`, `ask`, `selectors`.
    Declined,
    /// A peer has withdrawn its ask. It has `peer`, `ask`, `selectors`.
    Withdrawn,
    /// One of our rules has granted an ask. It has `peer`, `id` of the grant.
    RuleLent,
    /// One of our rules has declined an ask. It has `peer`, `id` of the ask.
    RuleRefused,
    /// Both sides have confirmed a pairing. It has `peer`.
    Paired,
    /// A relationship has ended. It has `peer`.
    Closed,
    /// A session with a peer has begun. It has `peer`.
    PeerOnline,
    /// The last session with a peer has ended. It has `peer`.
    PeerOffline,
    /// A customer has scanned our code or invitation. It has `peer`, and `id` of the invitation if
    /// there is one.
    CheckedIn,
    /// Staff have taken customers off the counter's queue.
    Served,
    /// The receipt of our check-in at a company has changed. It has `peer`, `id` of the peer.
    CheckIn,
    /// A peer has sent a message. It has `peer`.
    Message,
    /// A peer has sent a notice, which the log shows. It has `peer`.
    Notice,
    /// A company has reported a data leak. It has `peer`, `id` of the notice.
    Breach,
    /// A linked device has sent an update. It has `peer`.
    Device,
    /// A relay has lost a peer's messages, which may have held a revocation. It has `peer`, the
    /// relay as `id`.
    MailboxLost,
    /// A peer says that it has restored a backup. It has `peer`.
    PeerRestored,
    /// A relationship has resumed after a restore. It has `peer`.
    Resumed,
    /// A second node claims to be the peer, or to be this node. It has `peer`.
    Doubt,
    /// What a restore waits for has changed, be it ours or the peer's. It has `peer`.
    RestoreWaits,
    /// Two versions of a log exist, so nothing is shared with this peer any more. It has `peer`.
    Forked,
    /// A peer has named its website, which is yet to be checked. It has `peer`, the domain as `id`.
    DomainNamed,
    /// A peer's website has stopped proving that it is the peer's. It has `peer`, the domain as
    /// `id`.
    DomainGone,
    /// A peer can't be reached, so its addresses are looked up on its website. It has `peer`, the
    /// domain as `id`.
    PeerUnreached,
    /// A peer says that its website will confirm its restore. It has `peer`, the domain as `id`.
    RestoreSigned,
    /// Terms were proposed. It has `peer`, `id` of the proposal.
    TermsProposed,
    /// Other terms were proposed in reply. It has `peer`, `id` of the proposal.
    TermsCountered,
    /// Both sides have signed terms. It has `peer`, `id` of the proposal.
    TermsAccepted,
    /// Terms were declined. It has `peer`, `id` of the proposal.
    TermsDeclined,
    /// A person has sent us a request about her data. It has `peer`, `id` of the request.
    RightRequested,
    /// A company has received our request. It has `peer`, `id` of the request.
    RightReceived,
    /// A company needs two more months for our request. It has `peer`, `id` of the request.
    RightExtended,
    /// A request was answered or settled. It has `peer`, `id` of the request.
    RightAnswered,
    /// A person has withdrawn her request. It has `peer`, `id` of the request.
    RightWithdrawn,
    /// A request has passed its deadline. It has `peer`, `id` of the request.
    RightOverdue,
    /// The data that answers our request has arrived. It has `peer`, `id` of the request.
    RightDataArrived,
    /// Some of that data did not arrive. It has `peer`, `id` of the request.
    RightDataLost,
    /// A company has received a quote request. It has `id` of the quote request, and `peer` unless
    /// it came from a market.
    QuoteRequest,
    /// A customer has closed her quote request. It has `peer`, `id` of the quote request.
    QuoteRequestEnded,
    /// A quote request of ours has expired. It has `id` of the quote request.
    QuoteRequestChanged,
    /// A company has sent us an offer. It has `peer`.
    Offer,
    /// A market has a new offer for our quote request. It has `id` of the quote request.
    OfferQuoted,
    /// A company has withdrawn an offer. It has `peer`.
    OfferWithdrawn,
    /// A customer has chosen our offer. It has `peer`, `id` of the offer.
    OfferChosen,
    /// A customer has cancelled that choice. It has `peer`, `id` of the offer.
    OfferUnchosen,
    /// Our choice of an offer is ready to be sent. It has `id` of the quote request.
    ChoiceDue,
    /// Our choice is complete, and its details are lent. It has `peer`, `id` of the quote request.
    ChoiceLent,
    /// Our choice has failed, and nothing was lent. It has `id` of the quote request.
    ChoiceFailed,
}

impl EventKind {
    /// Every kind that this version has.
    pub fn all() -> impl Iterator<Item = Self> {
        Self::iter()
    }

    /// Whether it is one of the four that keep a copy of records in step.
    #[must_use]
    pub fn is_about_records(self) -> bool {
        matches!(
            self,
            Self::RecordChanged | Self::RecordRemoved | Self::KindChanged | Self::Missed
        )
    }

    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Something that happened. Its [`EventKind`] says which members it has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchEvent {
    /// When it happened.
    pub at: Timestamp,
    /// What happened.
    pub event: EventKind,
    /// The petname of the peer that it concerns.
    pub peer: Option<String>,
    /// That peer's id, which no renaming changes.
    pub peer_id: Option<RelationshipId>,
    /// The record that it concerns.
    pub record: Option<RecordPath>,
    /// The fields of that record that were written, or that can't be read any more.
    pub fields: Vec<FieldName>,
    /// The kind of the records that it concerns.
    pub kind: Option<Kind>,
    /// The id of the grant that it concerns.
    pub grant: Option<String>,
    /// The id of the ask that it concerns.
    pub ask: Option<String>,
    /// The id of anything else that it concerns.
    pub id: Option<String>,
    /// The selectors of the grant or the ask that it concerns.
    pub selectors: Vec<String>,
}

impl WatchEvent {
    /// An event with only its kind and time. The caller fills in what it concerns.
    #[must_use]
    pub fn new(event: EventKind, at: Timestamp) -> Self {
        Self {
            at,
            event,
            peer: None,
            peer_id: None,
            record: None,
            fields: Vec::new(),
            kind: None,
            grant: None,
            ask: None,
            id: None,
            selectors: Vec::new(),
        }
    }
}
