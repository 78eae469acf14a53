//! Types for asks, grants and their use in commands and answers.

use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    model::{
        id::GrantId, parcel_code::ParcelCode, path::Selector, purpose::Purpose, time::Timestamp,
    },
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

/// The state of an ask.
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
    /// It is not answered yet.
    Open,
    /// All of it was granted.
    Granted,
    /// A part of it was granted.
    Partly,
    /// The side that was asked said no.
    Declined,
    /// The asker withdrew it.
    Withdrawn,
}

impl AskState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Somebody else who gets fields of an ask or a grant, such as a carrier. Its name and site are
/// what the holder claims.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Recipient {
    /// Its name.
    pub name: String,
    /// The host name of its website.
    pub site: String,
    /// What it may get.
    pub selectors: Vec<Selector>,
    /// The selectors whose values the holder says it has passed on.
    pub passed: Vec<Selector>,
    /// When the holder last passed any on.
    pub passed_at: Option<Timestamp>,
}

impl Recipient {
    /// The name that stands for a web shop's own invoices, which outlive an order's loan.
    pub const INVOICE: &str = "invoice";
}

/// An ask, as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskView {
    /// The number of the order for which a web shop asks, because its parcel code does not serve it.
    pub order: Option<String>,
    /// Who else would get some of the fields.
    pub recipients: Vec<Recipient>,
    /// Its id.
    pub ask: String,
    /// The peer's petname.
    pub peer: String,
    /// Who asked whom.
    pub direction: AskDirection,
    /// Each with whether it is required.
    pub selectors: Vec<(Selector, bool)>,
    /// What the fields are wanted for.
    pub purpose: Purpose,
    /// Why, in the asker's words.
    pub reason: Option<String>,
    /// What the lender gets in return, in the asker's words.
    pub benefit: Option<String>,
    /// The mode that it asks for.
    pub mode: Mode,
    /// When the grant is to end, if ever.
    pub until: Option<Timestamp>,
    /// The lease that it proposes in place of the lender's default.
    pub lease: Option<std::time::Duration>,
    /// When it was asked.
    pub at: Timestamp,
    /// Whether and how it was answered.
    pub state: AskState,
    /// The reason that was given for declining it.
    pub declined_because: Option<String>,
    /// The terms that it brings: the code of a standard set, or `own`.
    pub terms: Option<String>,
    /// The id of the grant that answered it.
    pub grant: Option<String>,
    /// A second grant, which has the computed answers.
    pub answers_grant: Option<String>,
}

/// A grant that was just made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantedView {
    /// A second grant, which has the computed answers among `selectors` and lends them once.
    pub answers_grant: Option<String>,
    /// The id of its agreement, unless that is the built-in one.
    pub signed: Option<String>,
    /// Its id.
    pub grant: String,
    /// Its mode.
    pub mode: Mode,
    /// The holder's petname.
    pub peer: String,
    /// What is lent.
    pub selectors: Vec<Selector>,
    /// The record that fills its lines of `contact/me`, if that is another one.
    pub address: Option<String>,
    /// When it ends, if ever.
    pub until: Option<Timestamp>,
    /// Until when the holder may read without hearing from us.
    pub lease_until: Option<Timestamp>,
}

/// The state of a grant.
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
    /// It is in force.
    Active,
    /// It is paused after a restore.
    Suspended,
    /// It was revoked or given back.
    Revoked,
    /// Its time is over.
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
pub enum PurgeState {
    /// There is nothing to purge.
    None,
    /// The holder has not confirmed the purge yet.
    Awaited,
    /// The holder has signed that its copies are gone.
    Confirmed,
}

impl PurgeState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What is known of a copy whose holder has not signed that it dropped it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum UnconfirmedPurge {
    /// The holder has not received the end of the grant, so it can still read its copy.
    Undelivered,
    /// The holder has received the revocation.
    Heard,
    /// Since a restore the holder's node does not know the grant. Another copy of its data may.
    Lost,
    /// The holder never answered the opening that lent it, and may never have read that. The end is
    /// at its relay.
    Unanswered,
}

impl UnconfirmedPurge {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What a read of a parcel code does if that code has served another order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum IfOtherOrder {
    /// The customer is asked about the new order.
    #[default]
    Ask,
    /// It is refused with that order's number, so that staff can compare the two first.
    Refuse,
    /// This is that order's number, which was mistyped. The new one takes its place.
    Correct(String),
}

/// What makes a grant the loan of one order at a web shop.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Parcel {
    /// The code that the order holds in place of her name and street.
    pub code: ParcelCode,
    /// The shop's number of the order, once its staff have used the code or asked her for it.
    pub order: Option<String>,
    /// Whether the shop has made a label from it, for itself or for a carrier. An invoice is none.
    pub is_labelled: bool,
}

impl Parcel {
    /// That of a new grant, in the relationship that has this `tag`.
    pub(crate) fn new(tag: &[u8; 32], grant: GrantId) -> Self {
        Self {
            code: ParcelCode::derive(tag, grant),
            order: None,
            is_labelled: false,
        }
    }
}

/// A grant, as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantView {
    /// Present if it is the loan of one order.
    pub parcel: Option<Parcel>,
    /// For a grant of ours: the record that fills its lines of `contact/me`, if that is another.
    pub address: Option<String>,
    /// Grants of one lender with the same number fill those lines from the same record.
    pub address_number: u32,
    /// For a grant of ours: whether it keeps a line of the home address up to date, so that another
    /// address can take its place.
    pub can_replace_address: bool,
    /// For a grant of ours: whether it lacks lines of the home address that no other grant gives
    /// its holder for that purpose. Of several such grants, only the oldest has this.
    pub can_complete_address: bool,
    /// Who else may get some of the fields.
    pub recipients: Vec<Recipient>,
    /// Its id.
    pub grant: String,
    /// The peer's petname.
    pub peer: String,
    /// Whether we lend or hold it.
    pub direction: Direction,
    /// What it covers.
    pub selectors: Vec<Selector>,
    /// Selectors that were revoked while the grant continues.
    pub revoked_selectors: Vec<Selector>,
    /// What the values may be used for.
    pub purpose: Purpose,
    /// How the values are passed on.
    pub mode: Mode,
    /// When it began.
    pub from: Timestamp,
    /// When it ends, if ever.
    pub until: Option<Timestamp>,
    /// Until when the holder may read without hearing from the lender.
    pub lease_until: Option<Timestamp>,
    /// When the lease of an active grant runs out or ran out, if that is before the grant's end.
    pub lapses: Option<Timestamp>,
    /// Whether it is in force.
    pub state: GrantState,
    /// When it ended.
    pub ended_at: Option<Timestamp>,
    /// Its holder ended it.
    pub given_back: bool,
    /// Our clock ran ahead and ended it. `ended_at` is the end that was agreed, which has not come
    /// yet.
    pub ended_early: bool,
    /// Whether the holder has confirmed that its copies are gone.
    pub purge: PurgeState,
    /// When it confirmed that.
    pub purged_at: Option<Timestamp>,
    /// What is known of copies whose purge is not confirmed.
    pub unconfirmed: Option<UnconfirmedPurge>,
    /// For a grant of ours: how far it has come with its values, or how far its end has if `purge`
    /// is awaited or the grant is over.
    pub delivery: Option<Delivery>,
    /// For a grant of ours that has ended, in whole or in part: how far that end has come. It is
    /// delivered at once if the holder has no copy to remove.
    pub end_delivery: Option<Delivery>,
    /// Hex of the agreement's hash.
    pub agreement: String,
    /// When a value was last delivered under it.
    pub last_delivery: Option<Timestamp>,
    /// When a value was last used.
    pub last_use: Option<Timestamp>,
    /// How many uses were counted.
    pub uses: u64,
}

/// What a revocation ended of one grant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedGrant {
    /// The grant's id.
    pub grant: String,
    /// Its mode.
    pub mode: Mode,
    /// The revoked selectors.
    pub selectors: Vec<Selector>,
    /// The record that fills its lines of `contact/me`, if that is another one.
    pub address: Option<String>,
    /// For the loan of an order at a web shop: its number, or else its parcel code.
    pub order: Option<String>,
    /// When they were revoked.
    pub at: Timestamp,
    /// The newest version of any of its fields that was delivered, 0 if none was.
    pub delivered_through: u64,
}

/// The result of a revocation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedView {
    /// Those who were allowed to get any of it. A revocation does not reach them.
    pub recipients: Vec<Recipient>,
    /// The grants that it affected.
    pub revoked: Vec<RevokedGrant>,
    /// What the peer still gets under other selectors, each with the id of its grant.
    pub still_lent: Vec<(String, Selector)>,
    /// If it ended an order's loan: the other orders at that shop whose loans go on.
    pub open_orders: Vec<String>,
    /// Whether the holder has confirmed that its copies are gone.
    pub purge: PurgeState,
    /// Until when an honest holder that is cut off may still read. `None` if no date is certain.
    pub lease_until: Option<Timestamp>,
    /// Whether the holder has reported a download of any of it.
    pub downloaded: bool,
    /// Whether another copy of our home may have sent the holder what this one has not.
    pub may_hold_unlisted: bool,
}

/// One line of a use report, as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsedView {
    /// The recipient to whom the holder passed it.
    pub passed_to: Option<String>,
    /// When it was reported.
    pub at: Timestamp,
    /// The peer's petname.
    pub peer: String,
    /// Whether we lend or hold the grant.
    pub direction: Direction,
    /// The grant's id.
    pub grant: String,
    /// The field or column that was used.
    pub path: String,
    /// What it was used for.
    pub purpose: Purpose,
    /// How often it was used.
    pub count: u64,
    /// The time of the first use.
    pub from: Timestamp,
    /// The time of the last use.
    pub to: Timestamp,
    /// Why it was read, in the holder's words.
    pub reason: Option<String>,
    /// The holder keeps it in its own database, where reads are not counted.
    pub kept: bool,
    /// The holder put it into a file, which a revocation does not reach.
    pub downloaded: bool,
    /// Set if the peer used our data far more than usual in the month of this report.
    pub unusual: Option<UnusualUse>,
}

/// A month with more than three times the usual use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnusualUse {
    /// The uses in that month.
    pub count: u64,
    /// The median of the earlier months that had any use.
    pub usual: u64,
}
