//! The stored state of a grant, which is the same for lender and holder.
//!
//! The lender uses [`super::lending`] and [`super::revocation`], and the holder [`super::holding`].
//!
//! The states are `Active -> Expired | Revoked`. An ended grant never becomes active again: lending
//! again makes a new grant with fresh keys. An expired grant can still be revoked until its holder
//! confirms the purge, since the holder's clock may be behind. Revoking stops future reads. It
//! cannot undo past ones, and no text in this project may suggest that it does.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, GrantId, LogId, Pseudonym, RelationshipId, Scoped},
        limits::{EPOCH_MAX, LEASE_MAX, LEASE_MIN, SELECTORS_MAX},
        path::{FieldPath, RecordPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
        relay::ComputedAnswer,
        time::Timestamp,
    },
    peer::{case::Case, postings::Postings, relationship::Relationship, subject},
    sharing::recipients,
    step::{
        command::{
            Direction, GrantState, GrantView, Mode, NodeKind, Parcel, PurgeState, Recipient,
            UnconfirmedPurge,
        },
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
    wire::{
        body::{CellContext, CellRef, Granted},
        extras::{AddressNumber, Extras, ForOrder},
        header::Hash,
    },
};

/// One grant's row, the same on both sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    /// The id that the lender chose.
    pub id: GrantId,
    /// The relationship between lender and holder.
    pub relationship: RelationshipId,
    /// Whether we are its lender or its holder.
    pub direction: Direction,
    /// The ask that it answers, if any.
    pub ask: Option<AskId>,
    /// What it lends. Entries refer to a selector by its index here.
    pub selectors: Vec<LentSelector>,
    /// What the values may be used for.
    pub purpose: Purpose,
    /// How the values are lent.
    pub mode: Mode,
    /// When it began.
    pub not_before: Timestamp,
    /// When it expires. `None` if it has no end.
    pub not_after: Option<Timestamp>,
    /// How long after the lender's newest head the holder may read its copy
    /// (`docs/protocol/core.md` §12). An earlier program sent none in mode once.
    pub lease_ms: Option<u64>,
    /// The limit on live reads. It is 0 outside mode reference.
    pub reads_per_hour: u32,
    /// The hash of its agreement, to which every cell is bound.
    #[serde(deserialize_with = "crate::model::codec::array")]
    pub agreement: Hash,
    /// How and when it ended. `None` while it is open.
    pub ended: Option<Ended>,
    /// Whether the holder has confirmed dropping what has ended.
    pub purge: PurgeState,
    /// When the purge was confirmed.
    pub purged_at: Option<Timestamp>,
    /// Columns that are still being delivered, each with the last record that was delivered.
    pub backfill: Vec<(u16, Option<RecordPath>)>,
    /// The sequences of our unacknowledged entries that carry a payload of this grant.
    pub unacknowledged: Vec<u64>,
    /// The newest delivered version, in this grant's own numbering.
    pub delivered_through: u64,
    /// When values were last delivered.
    pub last_delivery: Option<Timestamp>,
    /// When the holder last used it.
    pub last_use: Option<Timestamp>,
    /// How often the holder has used it.
    pub uses: u64,
    /// The live reads of the present hour.
    pub reads: ReadCount,
    /// The id that people see. It differs from `id` only if the peer chose an id that was already
    /// in use here.
    pub shown_id: GrantId,
    /// The position in our log of its newest `Revoked` entry, or of its `Expired` entry.
    pub revoked_in: Option<(LogId, u64)>,
    /// Ended selectors that the holder did not list after a restore. A `Purged` for them might
    /// never arrive.
    pub lost: Vec<u16>,
    /// The gift counter when the grant began. Its `*` covers no later gifts.
    pub gifts_before: u64,
    /// Whether its holder ended it.
    pub given_back: bool,
    /// Whether a system of the holder retains its values.
    pub retention: SystemRetention,
    /// When we last posted a head that renews its lease at a relay. The holder may have fetched it
    /// without replying.
    pub posted_at: Option<Timestamp>,
    /// Whether its `*` covers only the fields that were given one by one, each with its record and
    /// recipient.
    pub is_record_by_record: bool,
    /// Orders the grants that we hold as their lender's log does.
    pub order: u64,
    /// The third parties to which the holder may pass some of it.
    pub recipients: Vec<Recipient>,
    /// For a grant of ours: the position of its `Granted` entry in our log.
    pub granted_in: Option<(LogId, u64)>,
    /// For a grant of ours: the record that fills its lines of `contact/me`, if that is another
    /// one. It changes only when that record is removed, to one that never has a value.
    pub address: Option<RecordPath>,
    /// Grants of one lender with the same number fill those lines from the same record.
    pub address_number: u32,
    /// Present if it is the loan of one order at a web shop.
    pub parcel: Option<Parcel>,
}

/// Whether a system of the holder retains a grant's values, and whether the lender was notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SystemRetention {
    /// No system does, or the note that one does still waits among the counts of uses.
    No,
    /// A system does, and the lender has not been notified.
    Unreported,
    /// A system does, and the lender has been notified.
    Reported,
}

/// One selector of a grant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LentSelector {
    /// The field or column.
    pub selector: Selector,
    /// When it was revoked.
    pub revoked_at: Option<Timestamp>,
    /// Whether the holder confirmed that it dropped the selector's keys and cells.
    pub purged: bool,
    /// The newest epoch of its key.
    pub epoch: u32,
}

impl LentSelector {
    /// Moves to the next epoch, stopping at [`EPOCH_MAX`]. Only a holder that lies about epochs can
    /// cause that limit to be reached.
    pub(crate) fn begin_epoch(&mut self) {
        self.epoch = EPOCH_MAX.min(self.epoch.saturating_add(1));
    }
}

/// How a grant ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ended {
    /// It was revoked or given back.
    Revoked {
        /// When that happened.
        at: Timestamp,
    },
    /// Its time ran out.
    Expired {
        /// When it expired.
        at: Timestamp,
    },
}

/// Live reads in the present hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ReadCount {
    /// Hours since the Unix epoch.
    pub hour: u64,
    /// How many were answered.
    pub served: u32,
    /// How many were refused.
    pub refused: u32,
}

impl Coded for Grant {}

/// The parameters of a new grant.
#[derive(Clone, Debug)]
pub struct GrantTerms {
    /// What is lent.
    pub selectors: Vec<Selector>,
    /// What it may be used for.
    pub purpose: Purpose,
    /// How it is lent.
    pub mode: Mode,
    /// When the grant expires. `None` for no end.
    pub until: Option<Timestamp>,
    /// The lease of the holder's copy. `None` selects the platform's default.
    pub lease: Option<Duration>,
    /// The ask that the grant answers.
    pub ask: Option<AskId>,
    /// The agreement's hash. `None` selects the person's default terms.
    pub agreement: Option<Hash>,
    /// The record that fills its lines of `contact/me`.
    pub address: RecordPath,
}

/// A grant that follows the changes under one selector, whose index is `selector`. The row is
/// stored under [`Grant::followed_selector`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FollowerRow {
    pub(crate) relationship: RelationshipId,
    pub(crate) selector: u16,
    pub(crate) not_after: Option<Timestamp>,
    /// Whether it lends a line of a saved address as that line of `contact/me`.
    pub(crate) is_lent_as_home: bool,
}

impl Coded for FollowerRow {}

impl Grant {
    /// Creates the row for the body of a `Granted` entry.
    pub(crate) fn new(relationship: RelationshipId, direction: Direction, body: Granted) -> Self {
        let lent = |selector| LentSelector {
            selector,
            revoked_at: None,
            purged: false,
            epoch: 0,
        };
        Self {
            id: body.grant,
            shown_id: body.grant,
            gifts_before: 0,
            given_back: false,
            posted_at: None,
            is_record_by_record: false,
            order: 0,
            recipients: Vec::new(),
            retention: SystemRetention::No,
            relationship,
            direction,
            ask: body.ask,
            selectors: body.selectors.into_iter().map(lent).collect(),
            purpose: body.purpose,
            mode: body.mode,
            not_before: body.not_before,
            not_after: body.not_after,
            lease_ms: body.lease_ms,
            reads_per_hour: body.reads_per_hour,
            agreement: body.agreement,
            ended: None,
            purge: PurgeState::None,
            purged_at: None,
            backfill: Vec::new(),
            unacknowledged: Vec::new(),
            delivered_through: 0,
            last_delivery: None,
            last_use: None,
            uses: 0,
            reads: ReadCount::default(),
            granted_in: None,
            address: None,
            address_number: 0,
            parcel: None,
            revoked_in: None,
            lost: Vec::new(),
        }
    }

    /// The id under which its keys and cells are stored.
    #[must_use]
    pub fn scoped(&self) -> Scoped<GrantId> {
        self.relationship.scope(self.id)
    }

    /// Loads a grant if we have the given role in it.
    pub(crate) fn find_with_direction(
        tx: &Tx<'_>,
        peer: RelationshipId,
        id: GrantId,
        direction: Direction,
    ) -> StoreResult<Option<Self>> {
        Ok(Self::find(tx, peer, id)?.filter(|grant| grant.direction == direction))
    }

    /// The grant's state at `now`.
    #[must_use]
    pub fn state(&self, now: Timestamp) -> GrantState {
        match self.ended {
            Some(Ended::Revoked { .. }) => GrantState::Revoked,
            Some(Ended::Expired { .. }) => GrantState::Expired,
            None if self.not_after.is_some_and(|end| now >= end) => GrantState::Expired,
            None => GrantState::Active,
        }
    }

    /// The grant as the body of its log entry.
    pub(crate) fn to_body(&self) -> Granted {
        Granted {
            grant: self.id,
            ask: self.ask,
            selectors: self
                .selectors
                .iter()
                .map(|lent| lent.selector.clone())
                .collect(),
            purpose: self.purpose.clone(),
            mode: self.mode,
            not_before: self.not_before,
            not_after: self.not_after,
            lease_ms: self.lease_ms,
            reads_per_hour: self.reads_per_hour,
            agreement: self.agreement,
        }
    }

    /// The extras of its log entry.
    pub(crate) fn extras(&self) -> Extras {
        let selectors = self.selectors.iter().map(|lent| &lent.selector);
        let recipients = recipients::to_extra(&self.recipients, selectors);
        let number = (self.address_number > 0).then_some(AddressNumber(self.address_number));
        Extras::from_option(recipients.as_ref())
            .with_optional(number)
            .with_optional(self.parcel.as_ref().map(|_| ForOrder))
    }

    /// The record that fills the lines of `contact/me` under a grant of ours.
    #[must_use]
    pub fn address_record(&self) -> RecordPath {
        self.address.clone().unwrap_or_else(postal::home)
    }

    /// The field whose value a grant of ours delivers as `path`.
    #[must_use]
    pub fn source_of(&self, path: &FieldPath) -> FieldPath {
        match &self.address {
            Some(record) if self.parcel.is_some() => postal::source_for_order(record, path),
            Some(record) => postal::source_of(record, path),
            None => path.clone(),
        }
    }

    /// The selector whose values a grant of ours delivers under `lent`.
    #[must_use]
    pub fn source_selector(&self, lent: &Selector) -> Selector {
        match lent {
            Selector::Field(path) => Selector::Field(self.source_of(path)),
            Selector::Column { .. } => lent.clone(),
        }
    }

    /// What has to change in our records for the selector at `index` to have a new value.
    pub(crate) fn followed_selector(&self, index: u16) -> Selector {
        self.source_selector(self.selector(index))
    }

    /// The recipient of this name, if the grant names one.
    pub(crate) fn recipient(&self, name: &str) -> Option<&Recipient> {
        self.recipients
            .iter()
            .find(|recipient| recipient.name == name)
    }

    /// Records that the selector at `index` was passed to the recipient `name`, and returns `true`.
    /// If the grant does not name that recipient for the selector, it changes nothing and returns
    /// `false`.
    pub(crate) fn mark_passed_on(&mut self, name: &str, index: u16, at: Timestamp) -> bool {
        let selector = self.selector(index).clone();
        let named = self
            .recipients
            .iter_mut()
            .find(|recipient| recipient.name == name && recipient.selectors.contains(&selector));
        let Some(recipient) = named else { return false };
        if !recipient.passed.contains(&selector) {
            recipient.passed.push(selector);
        }

        recipient.passed_at = recipient.passed_at.max(Some(at));
        true
    }

    /// Whether we hold it, and reads may find it. Only its parcel code reads an order's loan.
    pub(crate) fn is_open_to_reads(&self) -> bool {
        self.direction == Direction::Held && self.parcel.is_none()
    }

    /// The shop's number of the order whose loan this is, once that is known.
    pub(crate) fn order_number(&self) -> Option<&str> {
        self.parcel.as_ref()?.order.as_deref()
    }

    /// Whether we lent it at a checkout, and the shop has not reported an order for it.
    pub(crate) fn is_lent_for_unknown_order(&self) -> bool {
        self.direction == Direction::Given && self.parcel.is_some() && self.order_number().is_none()
    }

    /// Records that an order's loan was used for a label or an invoice. The holder may have
    /// corrected the order's number since its last report.
    pub(crate) fn mark_used_for_order(&mut self, order: &str, recipient: Option<&str>) {
        let Some(parcel) = &mut self.parcel else {
            return;
        };

        parcel.order = Some(order.to_owned());
        parcel.is_labelled |= recipient != Some(Recipient::INVOICE);
    }

    /// Whether anything is still lent under it at `now`.
    #[must_use]
    pub fn is_active(&self, now: Timestamp) -> bool {
        self.state(now) == GrantState::Active
    }

    /// Whether we are the grant's lender and it is active.
    pub fn is_lending(&self, now: Timestamp) -> bool {
        self.direction == Direction::Given && self.is_active(now)
    }

    /// Whether revoking would change anything: it is active, or it expired by our clock and the
    /// holder has not confirmed the purge.
    #[must_use]
    pub(crate) fn is_revocable(&self) -> bool {
        match self.ended {
            None => true,
            Some(Ended::Expired { .. }) => self.purge != PurgeState::Confirmed,
            Some(Ended::Revoked { .. }) => false,
        }
    }

    /// The version for the next cells. It counts this grant's deliveries, because a record's own
    /// versions would reveal how often its other fields changed.
    pub(crate) fn next_version(&self) -> u64 {
        match self.mode {
            Mode::Follow | Mode::Give => self.delivered_through + 1,
            Mode::Once | Mode::Reference => self.delivered_through.max(1),
        }
    }

    /// The selector at this index.
    #[must_use]
    pub fn lent_at(&self, selector: u16) -> Option<&LentSelector> {
        self.selectors.get(usize::from(selector))
    }

    /// Like [`Self::lent_at`], but `None` if the selector was revoked.
    pub(crate) fn live_at(&self, index: u16) -> Option<&LentSelector> {
        self.lent_at(index).filter(|lent| lent.revoked_at.is_none())
    }

    /// The selector at an index that is known to exist.
    pub(crate) fn selector(&self, index: u16) -> &Selector {
        &self.selectors[usize::from(index)].selector
    }

    /// The selectors at indexes that are known to exist.
    pub(crate) fn selectors_at(&self, indexes: &[u16]) -> Vec<Selector> {
        indexes
            .iter()
            .map(|index| self.selector(*index).clone())
            .collect()
    }

    /// The associated data that a cell of the selector at `index` is bound to.
    pub(crate) fn cell_binding<'a>(
        &'a self,
        peer: &'a Relationship,
        index: u16,
        record: Option<Pseudonym>,
        (epoch, version): (u32, u64),
    ) -> CellContext<'a> {
        let log = if self.direction == Direction::Given {
            peer.my_first_log
        } else {
            peer.their_first_log
        };
        let selector = self.selector(index);
        let agreement = &self.agreement;
        CellContext {
            relationship: &peer.tag,
            log,
            grant: self.id,
            selector,
            record,
            epoch,
            version,
            agreement,
        }
    }

    /// The indexes of the grant's live selectors, which are those that have not been revoked.
    #[must_use]
    pub fn live_indexes(&self) -> Vec<u16> {
        let live = self
            .selectors
            .iter()
            .enumerate()
            .filter(|(_, lent)| lent.revoked_at.is_none());
        live.map(|(index, _)| u16::try_from(index).expect("selectors are capped"))
            .collect()
    }

    /// Whether one of its selectors, live or not, is this very field.
    pub(crate) fn names(&self, path: &FieldPath) -> bool {
        self.selectors
            .iter()
            .any(|lent| matches!(&lent.selector, Selector::Field(named) if named == path))
    }

    /// The selectors that have not been revoked.
    pub fn live_selectors(&self) -> impl Iterator<Item = &Selector> {
        self.selectors
            .iter()
            .filter(|lent| lent.revoked_at.is_none())
            .map(|lent| &lent.selector)
    }

    /// The indexes of the live lines of the address that the selector at `index` is a line of.
    /// There are none if it is no line.
    pub(crate) fn address_indexes(&self, index: u16) -> Vec<u16> {
        let line = self.selector(index);
        if postal::Line::of(line).is_none() {
            return Vec::new();
        }

        let mut indexes = self.live_indexes();
        indexes.retain(|other| postal::are_of_one_address(line, self.selector(*other)));
        indexes
    }

    /// Whether `cell` is a line of an address that is lent by name, and `cells` have a value for
    /// one of its live lines.
    pub(crate) fn has_value_beside(&self, cell: &CellRef, cells: &[CellRef]) -> bool {
        if cell.record.is_some() || self.lent_at(cell.selector).is_none() {
            return false;
        }

        let lines = self.address_indexes(cell.selector);
        cells
            .iter()
            .any(|other| !other.gone && lines.contains(&other.selector))
    }

    /// Whether the selector at `index` is a line of an address that the grant lends whole.
    pub(crate) fn lends_whole_address(&self, index: u16) -> bool {
        self.address_indexes(index).len() == postal::Line::ALL.len()
    }

    /// The lease that its holder is known to enforce.
    #[must_use]
    pub fn lease(&self) -> Option<Duration> {
        self.lease_ms.map(Duration::from_millis)
    }

    /// The lease that has to be renewed, since its holder may enforce it. A company does so for a
    /// person's grant that came without one.
    pub(crate) fn lease_to_renew(&self) -> Option<Duration> {
        let is_ours_once = self.direction == Direction::Given && self.mode == Mode::Once;
        self.lease().or(is_ours_once.then_some(LEASE_MAX))
    }

    /// Gives the longest lease to a copy that a company holds of a person, if it came without one.
    /// Returns whether it did.
    pub(crate) fn impose_lease(&mut self, tx: &Tx<'_>, lender: &Relationship) -> StoreResult<bool> {
        let lacks_lease = self.direction == Direction::Held
            && self.mode.is_leased()
            && self.lease_ms.is_none()
            && lender.their_profile.kind != NodeKind::Company
            && subject::is_company(tx)?;
        if lacks_lease {
            self.lease_ms = Some(LEASE_MAX.as_secs() * 1_000);
        }
        Ok(lacks_lease)
    }

    /// What screens call the order whose loan this is: the shop's number, or else the parcel code.
    pub(crate) fn order_name(&self) -> Option<String> {
        let parcel = self.parcel.as_ref()?;
        Some(parcel.order.clone().unwrap_or(parcel.code.to_string()))
    }

    /// The grant as users see it. `newest_head` describes the lender's newest head: its time, and
    /// until when it may be relied on.
    #[must_use]
    pub fn view(
        &self,
        peer: &str,
        now: Timestamp,
        newest_head: Option<(Timestamp, Timestamp)>,
    ) -> GrantView {
        let state = self.state(now);
        let mut live = Vec::new();
        let mut revoked = Vec::new();
        for lent in &self.selectors {
            match lent.revoked_at {
                None => live.push(lent.selector.clone()),
                Some(_) => revoked.push(lent.selector.clone()),
            }
        }
        // A grant that is revoked entirely still shows what it lent.
        if live.is_empty() {
            live = std::mem::take(&mut revoked);
        }

        // A gift only loses its keys, and users must not conclude that its values are gone.
        let shows_purge = self.mode != Mode::Give;

        GrantView {
            parcel: self.parcel.clone(),
            address: self.address.as_ref().map(ToString::to_string),
            address_number: self.address_number,
            can_replace_address: false,
            can_complete_address: false,
            recipients: self.recipients.clone(),
            grant: self.shown_id.to_string(),
            peer: peer.to_owned(),
            direction: self.direction,
            selectors: live,
            revoked_selectors: revoked,
            purpose: self.purpose.clone(),
            mode: self.mode,
            from: self.not_before,
            until: self.not_after,
            lease_until: self.lease_until(newest_head),
            lapses: self.lapses_at(now, newest_head),
            state,
            ended_at: match self.ended_at() {
                None if state == GrantState::Expired => self.not_after,
                ended_at => ended_at,
            },
            given_back: self.given_back,
            ended_early: self.ended_early(now),
            purge: if shows_purge {
                self.purge
            } else {
                PurgeState::None
            },
            purged_at: if shows_purge { self.purged_at } else { None },
            unconfirmed: (shows_purge && self.is_purge_lost()).then_some(UnconfirmedPurge::Lost),
            delivery: None,
            end_delivery: None,
            agreement: hex(&self.agreement),
            last_delivery: self.last_delivery,
            last_use: self.last_use,
            uses: self.uses,
        }
    }

    /// When it ended, if it did.
    #[must_use]
    pub fn ended_at(&self) -> Option<Timestamp> {
        self.ended
            .map(|(Ended::Revoked { at } | Ended::Expired { at })| at)
    }

    /// Whether the grant expired by our clock, and the clock has since been set back to before its
    /// end.
    #[must_use]
    pub fn ended_early(&self, now: Timestamp) -> bool {
        matches!(self.ended, Some(Ended::Expired { at }) if now < at)
    }

    /// Whether the grant has ended and its holder has confirmed dropping all its values. That is
    /// never true of a gift, whose values the holder keeps.
    #[must_use]
    pub fn is_dropped(&self) -> bool {
        self.mode != Mode::Give
            && self.ended.is_some()
            && self.selectors.iter().all(|lent| lent.purged)
    }

    /// Returns the grant as the command `access` shows it for one field.
    ///
    /// An active grant that lends the field is returned whole. Otherwise the copy has only the
    /// selectors that covered the field, and appears as ended, since the holder may remember the
    /// value. `None` if the holder never had the field.
    #[must_use]
    pub(crate) fn narrowed_to_field(&self, path: &FieldPath, now: Timestamp) -> Option<Self> {
        if self.is_active(now) && covers(self, path) {
            return Some(self.clone());
        }

        let was_delivered = self.direction == Direction::Given && self.delivered_through > 0;
        let mut narrowed = self.clone();
        narrowed
            .selectors
            .retain(|lent| was_delivered && lent.selector.covers(path));
        narrowed.recipients = recipients::narrow_to_selectors(
            &self.recipients,
            narrowed.selectors.iter().map(|lent| &lent.selector),
        );

        // A selector that was revoked before the grant ended keeps its own date.
        let revocation_times: Option<Vec<_>> = narrowed
            .selectors
            .iter()
            .map(|lent| lent.revoked_at)
            .collect();
        if let Some(times) = revocation_times
            && let Some(at) = times.into_iter().max()
        {
            narrowed = narrowed.renewed_until(at);
            narrowed.ended = Some(Ended::Revoked { at });
        }
        (!narrowed.selectors.is_empty()).then_some(narrowed)
    }

    /// The grant as it stands for a selector that ended at `end`. A later post renews only the other
    /// selectors, since it carries that end.
    #[must_use]
    pub(crate) fn renewed_until(&self, end: Timestamp) -> Self {
        Self {
            posted_at: self.posted_at.min(Some(end)),
            ..self.clone()
        }
    }

    /// Until when an honest holder may read its copy without hearing from the lender;
    /// [`Timestamp::NEVER`] if there is no limit. `None` if it stores no copy or has never synced.
    /// `newest_head` is as in [`Self::lease_until`].
    #[must_use]
    pub fn readable_until(&self, newest_head: Option<(Timestamp, Timestamp)>) -> Option<Timestamp> {
        if !self.mode.is_leased() {
            None
        } else if self.lease().is_some() {
            self.lease_until(newest_head)
        } else {
            Some(self.not_after.unwrap_or(Timestamp::NEVER))
        }
    }

    /// When the lease runs out or ran out, if the grant is active and ends later. `newest_head` is
    /// as in [`Self::lease_until`]. A head that expired at once means that the lender has paused,
    /// which is not a lapse.
    #[must_use]
    pub fn lapses_at(
        &self,
        now: Timestamp,
        newest_head: Option<(Timestamp, Timestamp)>,
    ) -> Option<Timestamp> {
        let (signed_at, reliable_until) = newest_head?;
        if self.state(now) != GrantState::Active || reliable_until <= signed_at {
            return None;
        }
        self.end_of_lease(self.lease_to_renew()?, newest_head)
            .filter(|lapse| self.not_after.is_none_or(|end| *lapse < end))
    }

    /// Like [`Self::lapses_at`], for a grant of ours whose holder was last heard at `last_contact`.
    /// Only a post that a relay is known to have stored puts the lapse off.
    pub(crate) fn own_lapse(
        &self,
        tx: &Tx<'_>,
        last_contact: Option<Timestamp>,
    ) -> StoreResult<Option<Timestamp>> {
        let stored_at = Postings::load_or_default(tx, self.relationship)?.stored_at;
        let confirmed = Self {
            posted_at: self.posted_at.min(Some(stored_at)),
            ..self.clone()
        };
        let renewed_at = last_contact.unwrap_or(self.not_before);
        Ok(confirmed.lapses_at(tx.wall(), Some((renewed_at, Timestamp::NEVER))))
    }

    /// Until when the grant's lease lets the holder read its copy. `newest_head` holds the time at
    /// which the lender signed its newest head, and until when that head may be relied on. `None`
    /// without a lease or a head.
    #[must_use]
    pub fn lease_until(&self, newest_head: Option<(Timestamp, Timestamp)>) -> Option<Timestamp> {
        self.end_of_lease(self.lease()?, newest_head)
    }

    fn end_of_lease(
        &self,
        lease: Duration,
        newest_head: Option<(Timestamp, Timestamp)>,
    ) -> Option<Timestamp> {
        let (at, until) = newest_head?;
        // The holder may have fetched a newer head that we posted at a relay.
        let at = self.posted_at.map_or(at, |posted| posted.max(at));
        let end = at.after(lease).min(until);
        Some(self.not_after.map_or(end, |not_after| end.min(not_after)))
    }
}

/// Lower-case hexadecimal.
#[must_use]
pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Checks what a person wants to lend or ask for.
///
/// # Errors
/// A [`Refusal`] if the selectors are empty, repeated, too many or of a reserved kind, if `until`
/// is not in the future, or if the lease is out of range.
pub(crate) fn check_terms(
    selectors: &[Selector],
    until: Option<Timestamp>,
    lease: Option<Duration>,
    now: Timestamp,
) -> Result<(), Refusal> {
    let has_duplicate = selectors
        .iter()
        .enumerate()
        .any(|(index, selector)| selectors[..index].contains(selector));
    if selectors.is_empty() || selectors.len() > SELECTORS_MAX || has_duplicate {
        return Err(Refusal::BadSelection {
            most: SELECTORS_MAX as u64,
        });
    }

    if let Some(reserved) = selectors
        .iter()
        .map(Selector::kind)
        .find(|kind| kind.is_reserved())
    {
        return Err(Refusal::ReservedKind {
            kind: reserved.to_string(),
        });
    }

    if let Some(named) = selectors
        .iter()
        .find(|selector| selector.names_only_for_record())
    {
        return Err(Refusal::OnlyForByName {
            name: named.field().to_string(),
        });
    }

    for selector in selectors {
        ComputedAnswer::from_selector(selector)?;
    }

    if until.is_some_and(|until| until <= now) {
        return Err(Refusal::BadEnd {});
    }

    check_lease(lease)
}

/// Checks the lease that a grant is to have in place of the default.
///
/// # Errors
/// If it is shorter than [`LEASE_MIN`] or longer than [`LEASE_MAX`].
pub fn check_lease(lease: Option<Duration>) -> Result<(), Refusal> {
    if lease.is_some_and(|lease| lease < LEASE_MIN || lease > LEASE_MAX) {
        return Err(Refusal::BadLease {
            least_s: LEASE_MIN.as_secs(),
            most_s: LEASE_MAX.as_secs(),
        });
    }
    Ok(())
}

/// Deletes the rows that schedule a grant's expiry.
pub(crate) fn cancel_expiry(tx: &mut Tx<'_>, grant: &Grant) {
    if let Some(end) = grant.not_after {
        tx.delete(&Key::deadline(end, grant.relationship, grant.id));
        tx.delete(&Key::overdue(grant.relationship, end, grant.id));
    }
}

/// Whether two selectors have a field in common.
#[must_use]
pub fn overlap(left: &Selector, right: &Selector) -> bool {
    match (left, right) {
        (Selector::Field(path), selector) | (selector, Selector::Field(path)) => {
            selector.covers(path)
        }
        (Selector::Column { .. }, Selector::Column { .. }) => left == right,
    }
}

/// Whether a grant lends this field.
#[must_use]
pub fn covers(grant: &Grant, path: &FieldPath) -> bool {
    grant
        .selectors
        .iter()
        .any(|lent| lent.revoked_at.is_none() && lent.selector.covers(path))
}

impl Grant {
    /// Returns the indexes of the selectors that have ended, and for which the holder's `Purged` is
    /// still expected.
    pub(crate) fn awaiting_purge(&self) -> Vec<u16> {
        let mut indexes = Vec::new();
        for (index, lent) in (0..).zip(&self.selectors) {
            let has_ended = self.ended.is_some() || lent.revoked_at.is_some();
            if has_ended && !lent.purged && !self.lost.contains(&index) {
                indexes.push(index);
            }
        }
        indexes
    }

    /// Whether the purge is unconfirmed and no confirmation is expected, because after a restore
    /// the holder did not list the selectors that remain unconfirmed.
    #[must_use]
    pub fn is_purge_lost(&self) -> bool {
        self.purge == PurgeState::Awaited
            && !self.lost.is_empty()
            && self.awaiting_purge().is_empty()
    }

    /// Records that the holder dropped the keys and cells of these selectors. The purge is
    /// confirmed once all ended selectors are dropped.
    pub(crate) fn mark_purged(&mut self, tx: &mut Tx<'_>, indexes: &[u16]) {
        for index in indexes {
            if let Some(lent) = self.selectors.get_mut(usize::from(*index)) {
                lent.purged = true;
            }
        }

        let is_all_purged = self
            .selectors
            .iter()
            .filter(|lent| self.ended.is_some() || lent.revoked_at.is_some())
            .all(|lent| lent.purged);
        if is_all_purged && self.purge == PurgeState::Awaited {
            self.purge = PurgeState::Confirmed;
            self.purged_at = Some(tx.wall());
        }
        self.save(tx);
    }
}
