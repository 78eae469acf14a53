//! A company's customers with all that they lend, as its screens and systems get them.

use super::{Mode, PeerState};
use crate::model::{
    id::{DownloadId, RelationshipId},
    path::{FieldName, RecordPath, Selector},
    purpose::Purpose,
    time::Timestamp,
    value::Value,
};

/// What happens to the values that a read hands out, which decides what their lender is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Usage {
    /// No value is handed out, and nobody is told.
    NoValues,
    /// Each field counts as used once. The lender sees the reason, which may be empty.
    Counted { reason: String },
    /// A system keeps them. The lender is told so once for each grant, and reads are not counted.
    Kept,
    /// They go into this file, which `BeginDownload` has recorded. Each person is noted as being in
    /// it, and each field counts as used once. Both are durable before the answer, and the lender
    /// is told that it was a download.
    Downloaded(DownloadId),
    /// They go to the recipient of this name, so only what running loans allow it is read. The
    /// report to the lender is durable before the answer. It is refused if there is no such value.
    Passed { to: String, reason: String },
    /// The same for a caller who repeats such a read, so nobody is told. It hands out only what was
    /// reported then.
    PassedAgain { to: String },
    /// The node's own search hashes their words, and hands nothing out. Only the first 64 KiB of a
    /// person are read, and nobody is told.
    Indexed,
}

/// One customer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PersonView {
    pub id: RelationshipId,
    /// The petname. Unless the company typed it, the customer chose it, and it proves nothing.
    pub name: String,
    /// The company's own number for this customer, or else the account that it named. Several
    /// people may share one.
    pub customer: Option<String>,
    pub state: PeerState,
    pub since: Timestamp,
    /// The loans that may be read now.
    pub loans: Vec<LoanView>,
    /// Whether values were left out, because the person lends more than one answer holds.
    pub is_cut: bool,
    /// Whether the company's restore keeps this customer's values away for now.
    pub is_paused: bool,
    /// During that pause, the loans that are not known to have ended, without values. Only the
    /// gateway's and the mirror's reads get them.
    pub withheld: Vec<LoanView>,
}

/// One grant that a company holds and may read now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoanView {
    /// The grant's whole id.
    pub grant: String,
    pub purpose: Purpose,
    pub mode: Mode,
    /// When its values were lent, if it does not follow changes.
    pub as_of: Option<Timestamp>,
    pub ends: Option<Timestamp>,
    /// Until when a copy may be read without news from the lender. `None` if there is no such
    /// limit, or no copy.
    pub readable_until: Option<Timestamp>,
    pub selectors: Vec<Selector>,
    /// The copies, in order of path. A grant in mode reference has none. Where loans for one
    /// purpose overlap, only one has the value, and no address mixes current parts with older ones.
    pub records: Vec<(RecordPath, Vec<(FieldName, Value)>)>,
}
