//! Grants: lending, taking back, and who has or used what.

use allod_protocol::{
    model::{path::Selector, time::Timestamp},
    step::command::{
        Answer, Direction, GrantState, GrantView, GrantedView, Mode, Purge, RevokedGrant, RevokedView, Unconfirmed,
        UsedView,
    },
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{EntryJson, FieldJson, Items, Time, ToldJson, Word, told};

operations! {
    /// Lends without being asked.
    POST "/v1/grants" Lend(peer: String, selectors: Vec<String>, purpose: String) {
        /// RFC 3339.
        until: Option<String>,
        /// `follow` unless given, `once` or `reference`. With a computed answer it is always `once`.
        mode: Option<String>,
        /// How long after our last word it may still be read, in seconds.
        #[serde(deserialize_with = "allod_formats::json::integer")]
        lease_s: Option<u64>,
        /// The terms to lend under; the person's default unless given.
        terms: Option<String>,
    } -> GrantedJson;

    /// The exact values that would leave for a peer under these selectors.
    POST "/v1/preview" PreviewGrant(selectors: Vec<String>) {
        /// Who would get it. On a company's node it decides what leaves; without it, what anybody would get is shown.
        peer: Option<String>,
        /// Leaves out fields that are not there, or not for this peer; they are refused unless it is true.
        skip_missing: bool,
        /// Shows a computed answer as `peer` was lent it, which may have been in an earlier month.
        as_lent: bool,
    } -> Items<FieldJson>;

    /// Every grant and its state.
    GET "/v1/grants" ListGrants {
        direction: Option<GrantDirection>,
        peer: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<GrantJson>;

    /// One grant with its entries and uses.
    GET "/v1/grants/{id}" ShowGrant[id] -> GrantDetailJson;

    /// Ends a grant that we hold: gives back what was lent, or refuses what a company gives.
    POST "/v1/grants/{id}/give-back" GiveBack[id] {
        /// Also removes the values that a grant in mode `give` brought. This works after its end too.
        remove: bool,
    } -> GaveBackJson;

    /// Takes a grant back, durably, before it answers.
    POST "/v1/grants/{id}/revoke" RevokeGrant[id] -> RevokedJson;

    /// How what is lent was used.
    GET "/v1/used" ListUses {
        since: Option<String>,
        peer: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<UsedJson>;

    /// Who holds this field, or what this peer holds: both directions.
    GET "/v1/access" ShowAccess {
        /// A field. This or `peer`, and not both
        path: Option<String>,
        /// A peer's name here
        peer: Option<String>,
    } -> Items<GrantJson>;
}

states! {
    /// Whether we gave a grant or hold it.
    #[derive(Serialize, Deserialize, ToSchema)]
    #[serde(rename_all = "snake_case")]
    pub enum GrantDirection { Given = "given", Held = "held" }

    /// How long a holder that has not heard of a grant's end can read its copy. The words select message variants.
    pub enum CopyAccess { Over = "over", Until = "until", Open = "open" }
}

impl CopyAccess {
    #[must_use]
    pub fn at(now: Timestamp, readable_until: Option<Time>) -> Self {
        readable_until.map_or(Self::Open, |until| if until.0 <= now { Self::Over } else { Self::Until })
    }
}

impl From<Direction> for GrantDirection {
    fn from(direction: Direction) -> Self {
        match direction {
            Direction::Given => Self::Given,
            Direction::Held => Self::Held,
        }
    }
}

/// One grant.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantJson {
    pub grant: String,
    pub peer: String,
    /// `given` or `held`.
    #[schema(value_type = String)]
    pub direction: Word<GrantDirection>,
    pub selectors: Vec<String>,
    /// Selectors that were revoked while the rest of the grant stays active.
    pub taken_back: Vec<String>,
    pub purpose: String,
    #[schema(value_type = String)]
    pub mode: Word<Mode>,
    pub from: Time,
    pub until: Option<Time>,
    pub lease_until: Option<Time>,
    /// `active`, `suspended`, `revoked` or `expired`.
    #[schema(value_type = String)]
    pub state: Word<GrantState>,
    pub ended_at: Option<Time>,
    /// Its holder ended it.
    pub given_back: bool,
    /// Our clock ran ahead and ended it. `ended_at` is the end that was agreed, which has not come yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ended_early: bool,
    /// `none`, `awaited` or `confirmed`: whether the holder said that it dropped keys and values.
    #[schema(value_type = String)]
    pub purge: Word<Purge>,
    pub purged_at: Option<Time>,
    /// While the purge is awaited: `untold` if the end has not arrived, `heard` if it has, `lost` if the holder has no
    /// record of the grant since a restore.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub unconfirmed: Option<Word<Unconfirmed>>,
    /// Hex of the agreement's hash.
    pub agreement: String,
    pub last_delivery: Option<Time>,
    pub last_use: Option<Time>,
    pub uses: u64,
}

impl GrantJson {
    /// Whether it has not ended.
    #[must_use]
    pub fn is_open(&self) -> bool {
        matches!(self.state.known(), Some(GrantState::Active | GrantState::Suspended))
    }

    #[must_use]
    pub fn is_gift(&self) -> bool {
        self.mode == Mode::Give
    }

    #[must_use]
    pub fn is_held(&self) -> bool {
        self.direction == GrantDirection::Held
    }

    /// Returns until when a holder that was not notified of the end can read its copy. `None` means until it is
    /// notified.
    #[must_use]
    pub fn readable_until(&self) -> Option<Time> {
        self.lease_until.or(self.until)
    }
}

impl From<GrantView> for GrantJson {
    fn from(grant: GrantView) -> Self {
        Self {
            grant: grant.grant,
            peer: grant.peer,
            direction: GrantDirection::from(grant.direction).into(),
            selectors: texts(&grant.selectors),
            taken_back: texts(&grant.taken_back),
            purpose: grant.purpose.as_str().to_owned(),
            mode: grant.mode.into(),
            from: Time(grant.from),
            until: grant.until.and_then(Time::unless_never),
            lease_until: grant.lease_until.and_then(Time::unless_never),
            state: grant.state.into(),
            ended_at: grant.ended_at.and_then(Time::unless_never),
            given_back: grant.given_back,
            ended_early: grant.ended_early,
            purge: grant.purge.into(),
            purged_at: grant.purged_at.and_then(Time::unless_never),
            unconfirmed: grant.unconfirmed.map(Word::Known),
            agreement: grant.agreement,
            last_delivery: grant.last_delivery.and_then(Time::unless_never),
            last_use: grant.last_use.and_then(Time::unless_never),
            uses: grant.uses,
        }
    }
}

/// How often a field was handed out to a purpose, in a period.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UsedJson {
    pub at: Time,
    pub peer: String,
    #[schema(value_type = String)]
    pub direction: Word<GrantDirection>,
    pub grant: String,
    pub path: String,
    pub purpose: String,
    pub count: u64,
    pub from: Time,
    pub to: Time,
    /// Why it was read, in the reader's words.
    pub reason: Option<String>,
    /// The reader keeps it in its own database, where reads are not counted.
    pub kept: bool,
    /// The reader downloaded it into a file, which taking back does not reach. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub downloaded: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unusual: Option<UnusualJson>,
}

impl From<UsedView> for UsedJson {
    fn from(used: UsedView) -> Self {
        Self {
            at: Time(used.at),
            peer: used.peer,
            direction: GrantDirection::from(used.direction).into(),
            grant: used.grant,
            path: used.path,
            purpose: used.purpose.as_str().to_owned(),
            count: used.count,
            from: Time(used.from),
            to: Time(used.to),
            reason: used.reason,
            kept: used.kept,
            downloaded: used.downloaded,
            unusual: used.unusual.map(|month| UnusualJson { count: month.count, usual: month.usual }),
        }
    }
}

/// In the month of a report (UTC), the peer used our things more than three times as often as usual.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UnusualJson {
    pub count: u64,
    pub usual: u64,
}

/// What was lent.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantedJson {
    pub grant: String,
    /// A second grant, which lends the computed answers among `selectors` once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers_grant: Option<String>,
    #[schema(value_type = String)]
    pub mode: Word<Mode>,
    pub peer: String,
    pub selectors: Vec<String>,
    pub until: Option<Time>,
    pub lease_until: Option<Time>,
    /// The id of its agreement, unless that is the built-in one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signed: Option<String>,
    pub told: Vec<ToldJson>,
}

impl From<Answer<GrantedView>> for GrantedJson {
    fn from((granted, who): Answer<GrantedView>) -> Self {
        Self {
            grant: granted.grant,
            answers_grant: granted.answers_grant,
            signed: granted.signed,
            mode: granted.mode.into(),
            peer: granted.peer,
            selectors: texts(&granted.selectors),
            until: granted.until.and_then(Time::unless_never),
            lease_until: granted.lease_until.and_then(Time::unless_never),
            told: told(who),
        }
    }
}

/// A grant, what passed under it, and how it was used.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantDetailJson {
    #[serde(flatten)]
    pub grant: GrantJson,
    pub entries: Vec<EntryJson>,
    pub used: Vec<UsedJson>,
}

/// What was taken back. What was read before stays known.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RevokedJson {
    pub revoked: Vec<RevokedGrantJson>,
    /// What the peer still gets under another grant.
    pub still_lent: Vec<StillLentJson>,
    pub told: Vec<ToldJson>,
    /// `awaited` or `confirmed`.
    #[schema(value_type = String)]
    pub purge: Word<Purge>,
    /// Until when an honest node that hears nothing may still read.
    pub lease_until: Option<Time>,
    /// The peer has reported that it downloaded some of this into a file. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub downloaded: bool,
}

impl From<Answer<RevokedView>> for RevokedJson {
    fn from((view, who): Answer<RevokedView>) -> Self {
        let still = |(grant, selector): (String, Selector)| StillLentJson { grant, selector: selector.to_string() };
        Self {
            revoked: view.revoked.into_iter().map(RevokedGrantJson::from).collect(),
            still_lent: view.still_lent.into_iter().map(still).collect(),
            told: told(who),
            purge: view.purge.into(),
            lease_until: view.lease_until.and_then(Time::unless_never),
            downloaded: view.downloaded,
        }
    }
}

/// One grant that was taken back, in whole or in part.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RevokedGrantJson {
    pub grant: String,
    #[schema(value_type = String)]
    pub mode: Word<Mode>,
    pub selectors: Vec<String>,
    pub at: Time,
    /// The newest version that was handed over; 0 if none was.
    pub delivered_through: u64,
}

impl From<RevokedGrant> for RevokedGrantJson {
    fn from(revoked: RevokedGrant) -> Self {
        Self {
            grant: revoked.grant,
            mode: revoked.mode.into(),
            selectors: texts(&revoked.selectors),
            at: Time(revoked.at),
            delivered_through: revoked.delivered_through,
        }
    }
}

/// A selector that another grant to the same peer covers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StillLentJson {
    pub grant: String,
    pub selector: String,
}

/// A grant that its holder ended.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GaveBackJson {
    pub grant: String,
    pub told: Vec<ToldJson>,
    /// How many values were removed, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub removed: Option<u64>,
}

fn texts(selectors: &[Selector]) -> Vec<String> {
    selectors.iter().map(ToString::to_string).collect()
}
