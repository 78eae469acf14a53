//! A company's customers with all that they lend, as its screens and systems get them.

use super::{Mode, PeerState, Recipient};
use crate::model::{
    id::{DownloadId, RelationshipId},
    parcel_code::ParcelCode,
    path::{FieldName, RecordPath, Selector},
    purpose::Purpose,
    time::Timestamp,
    value::Value,
};

/// What happens to the values that a read returns, which decides what is reported to their lender.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Usage {
    /// No value is returned, and nothing is reported.
    NoValues,
    /// Each field counts as used once. The lender sees the reason, which may be empty.
    Counted {
        /// Why they are read.
        reason: String,
    },
    /// They are shown on a screen, which may refresh by itself. Each field counts as used once for
    /// each employee and day. The count is durable before the answer.
    Shown {
        /// When the company's current day began.
        day: Timestamp,
        /// Why they are shown. The lender must get a reason, so a read with one always counts.
        reason: String,
        /// If set, no other selector is read.
        only: Option<Vec<Selector>>,
    },
    /// A system retains them. That is reported once for each grant, and reads are not counted.
    Retained,
    /// They go into this file, which `BeginDownload` has recorded. Each person is noted as being in
    /// it, and each field counts as used once. Both are durable before the answer, and the lender
    /// learns that it was a download.
    Downloaded(DownloadId),
    /// They go to a recipient, so only what active grants allow it is read. The report to the
    /// lender is durable before the answer. It is refused if there is no such value, or if
    /// the grants lend it different addresses.
    Passed {
        /// The recipient's name.
        to: String,
        /// Why they are passed on.
        reason: String,
    },
    /// The same for a caller who repeats such a read, so nothing is reported. It returns only what
    /// was reported then.
    PassedAgain {
        /// The recipient's name.
        to: String,
    },
    /// The node's own search hashes their words, and returns nothing. Only the first 64 KiB of a
    /// person are read, and nothing is reported.
    Indexed,
}

/// One customer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PersonView {
    /// The id of the relationship.
    pub id: RelationshipId,
    /// The petname. Unless the company typed it, the customer chose it, and it proves nothing.
    pub name: String,
    /// The company's own number for this customer, or else the account that it named. Several
    /// people may share one.
    pub customer: Option<String>,
    /// The state of the relationship.
    pub state: PeerState,
    /// When it began.
    pub since: Timestamp,
    /// The grants that may be read now.
    pub grants: Vec<HeldGrantView>,
    /// Whether values were left out, because the person lends more than one answer holds.
    pub is_truncated: bool,
    /// Whether the company's restore keeps this customer's values away for now.
    pub is_paused: bool,
    /// During that pause, the grants that are not known to have ended, without values. Only the
    /// gateway's and the mirror's reads get them.
    pub withheld: Vec<HeldGrantView>,
    /// The grants whose lease ran out at their `readable_until`, without values. They can be read
    /// again once the lender is heard.
    pub lapsed: Vec<HeldGrantView>,
}

/// One grant that a company holds and may read now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldGrantView {
    /// The grant's whole id.
    pub grant: String,
    /// What the values may be used for.
    pub purpose: Purpose,
    /// How the values are passed on.
    pub mode: Mode,
    /// When its values were lent, if it does not follow changes.
    pub as_of: Option<Timestamp>,
    /// When it ends, if ever.
    pub ends: Option<Timestamp>,
    /// Until when a copy may be read without news from the lender. `None` if there is no such
    /// limit, or no copy.
    pub readable_until: Option<Timestamp>,
    /// What it covers.
    pub selectors: Vec<Selector>,
    /// The copies, in order of path. A grant in mode reference has none. Where grants for one
    /// purpose overlap, only one has the value, and no address mixes current parts with older ones.
    /// Grants that lend different addresses each have their own.
    pub records: Vec<(RecordPath, Vec<(FieldName, Value)>)>,
}

/// What a parcel code gives for an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParcelOutcome {
    /// The values for its label.
    Label(Box<ParcelView>),
    /// The code does not serve that order. Its customer is asked, and has not answered.
    Asked,
}

/// The loan of one order, with its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParcelView {
    /// The customer.
    pub person: RelationshipId,
    /// The loan's own code. It differs from the order's if she was asked for the loan.
    pub code: ParcelCode,
    /// The loan, with its values of `contact/me`.
    pub loan: HeldGrantView,
    /// Whether its address has changed since it began.
    pub has_moved: bool,
    /// Those to whom its values may be passed.
    pub recipients: Vec<Recipient>,
}

/// What one node knows of a parcel code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParcelSearch {
    /// How many loans have it, counted up to two.
    pub loans: usize,
    /// Whether the node has a relay, at which a loan could wait.
    pub has_relays: bool,
    /// Whether it has taken every new customer's post that it has collected.
    pub has_taken_all: bool,
}
