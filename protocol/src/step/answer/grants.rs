//! Types for asks, grants and their use in commands and answers.

use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    model::{path::Selector, purpose::Purpose, time::Timestamp},
    step::answer::Delivery,
    wire::body::Mode,
};

/// Which way a grant goes, seen from here.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    serde::Serialize,
    serde::Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Direction {
    /// We lend.
    Given,
    /// We hold.
    Held,
}

impl Direction {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Who asked whom.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    serde::Serialize,
    serde::Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum AskDirection {
    /// The peer asked us.
    In,
    /// We asked the peer.
    Out,
}

impl AskDirection {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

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
pub enum AskState {
    Open,
    Granted,
    Partly,
    Declined,
    Withdrawn,
}

impl AskState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Somebody else who gets fields of an ask or a grant, such as a carrier. Its name and site are the
/// holder's word.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Recipient {
    pub name: String,
    pub site: String,
    pub selectors: Vec<Selector>,
    /// The selectors whose values the holder says it has handed over, and when it last did.
    pub passed: Vec<Selector>,
    pub passed_at: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskView {
    pub recipients: Vec<Recipient>,
    pub ask: String,
    pub peer: String,
    pub direction: AskDirection,
    /// Each with whether it is required.
    pub selectors: Vec<(Selector, bool)>,
    pub purpose: Purpose,
    pub reason: Option<String>,
    pub benefit: Option<String>,
    pub mode: Mode,
    pub until: Option<Timestamp>,
    pub at: Timestamp,
    pub state: AskState,
    pub declined_because: Option<String>,
    /// The terms that it brings: the code of a standard set, or `own`.
    pub terms: Option<String>,
    pub grant: Option<String>,
    /// A second grant, which has the computed answers.
    pub answers_grant: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantedView {
    /// A second grant, which has the computed answers among `selectors` and lends them once.
    pub answers_grant: Option<String>,
    /// The id of its agreement, unless that is the built-in one.
    pub signed: Option<String>,
    pub grant: String,
    pub mode: Mode,
    pub peer: String,
    pub selectors: Vec<Selector>,
    pub until: Option<Timestamp>,
    pub lease_until: Option<Timestamp>,
}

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
pub enum GrantState {
    Active,
    Suspended,
    Revoked,
    Expired,
}

impl GrantState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Whether the holder said that it dropped keys and cells.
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
pub enum Purge {
    None,
    Awaited,
    Confirmed,
}

impl Purge {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What is known of a copy whose holder has not signed that it dropped it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Unconfirmed {
    /// The holder has not received the end of the grant, so it can still read its copy.
    Untold,
    /// The holder has received the revocation.
    Heard,
    /// Since a restore the holder's node does not know the grant. Another copy of its data may.
    Lost,
}

impl Unconfirmed {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantView {
    pub recipients: Vec<Recipient>,
    pub grant: String,
    pub peer: String,
    pub direction: Direction,
    pub selectors: Vec<Selector>,
    /// Selectors that were taken back while the grant continues.
    pub taken_back: Vec<Selector>,
    pub purpose: Purpose,
    pub mode: Mode,
    pub from: Timestamp,
    pub until: Option<Timestamp>,
    pub lease_until: Option<Timestamp>,
    pub state: GrantState,
    pub ended_at: Option<Timestamp>,
    /// Its holder ended it.
    pub given_back: bool,
    /// Our clock ran ahead and ended it. `ended_at` is the end that was agreed, which has not come
    /// yet.
    pub ended_early: bool,
    pub purge: Purge,
    pub purged_at: Option<Timestamp>,
    pub unconfirmed: Option<Unconfirmed>,
    /// For a grant of ours: how far it has come with its values, or how far its end has if `purge`
    /// is awaited or the grant is over.
    pub delivery: Option<Delivery>,
    /// Hex of the agreement's hash.
    pub agreement: String,
    pub last_delivery: Option<Timestamp>,
    pub last_use: Option<Timestamp>,
    pub uses: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedGrant {
    pub grant: String,
    pub mode: Mode,
    pub selectors: Vec<Selector>,
    pub at: Timestamp,
    /// The newest version of any of its fields that was delivered, 0 if none was.
    pub delivered_through: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedView {
    /// Those who were allowed to get any of it. A revocation does not reach them.
    pub recipients: Vec<Recipient>,
    pub revoked: Vec<RevokedGrant>,
    pub still_lent: Vec<(String, Selector)>,
    pub purge: Purge,
    /// Until when an honest holder that is cut off may still read.
    pub lease_until: Option<Timestamp>,
    /// Whether the holder has reported a download of any of it.
    pub downloaded: bool,
    /// Whether another copy of our home may have sent the holder what this one has not.
    pub may_hold_unlisted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsedView {
    /// The recipient to whom the holder handed it.
    pub passed_to: Option<String>,
    pub at: Timestamp,
    pub peer: String,
    pub direction: Direction,
    pub grant: String,
    pub path: String,
    pub purpose: Purpose,
    pub count: u64,
    pub from: Timestamp,
    pub to: Timestamp,
    /// Why it was read, in the holder's words.
    pub reason: Option<String>,
    /// The holder keeps it in its own database, where reads are not counted.
    pub kept: bool,
    /// The holder put it into a file, which a revocation does not reach.
    pub downloaded: bool,
    /// Set if the peer used our data far more than usual in the month of this report.
    pub unusual: Option<Unusual>,
}

/// A month with more than three times the usual use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unusual {
    pub count: u64,
    /// The median of the earlier months that had any use.
    pub usual: u64,
}
