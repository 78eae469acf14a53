//! The receipt of a person's latest check-in at each company.
//!
//! It only says what she tapped. How far that has come is read from her log, her ask and her
//! grants. Nothing is ever lent because of it.

use serde::{Deserialize, Serialize};

use super::{previews, seen_card::SeenCard};
use crate::{
    model::{
        checkout::Checkout,
        codec::Coded,
        id::{AskId, LogId, RelationshipId},
        limits::{OPENING_PATIENCE, ORDER_PATIENCE},
        path::{RecordPath, Selector},
        postal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{arrival, case::Case, relationship::Relationship, watch_event},
    sharing::{
        ask::Ask,
        grant::{Ended, Grant},
        lent_address,
        status::DeliveryEvidence,
        terms,
    },
    step::{
        command::{
            AskDirection, CheckIn, CheckInState, Delivery, EventKind, OrderView, OwnCheckInView,
            PeerState,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::preview::PreviewBody,
};

/// One receipt's row. No backup holds it.
#[derive(Serialize, Deserialize)]
pub(crate) struct OwnCheckIn {
    pub(super) person: RelationshipId,
    /// The nonce of the scan that she acted on.
    pub(super) scan: [u8; 16],
    pub(super) preview: PreviewBody,
    /// When she tapped.
    pub(super) at: Timestamp,
    /// Where our log has its entry.
    pub(super) entry: (LogId, u64),
    /// The id of the ask that it opened, if it lends anything.
    pub(super) ask: AskId,
    pub(super) lend: Vec<Selector>,
    pub(super) until: Option<Timestamp>,
    /// The record whose address it lends.
    pub(super) address: Option<RecordPath>,
    /// Present if it was a checkout.
    pub(super) order: Option<Order>,
}

impl Coded for OwnCheckIn {}

impl OwnCheckIn {
    pub(crate) fn find(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::own_check_in(person))
    }

    /// The receipts of the checkouts whose parcel code she has not got.
    pub(crate) fn load_awaiting_code(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut receipts: Vec<Self> = tx.scan_values(&Key::table(Table::OwnCheckIns))?;
        receipts.retain(Self::awaits_code);
        Ok(receipts)
    }

    /// Whether it is a checkout whose parcel code she has not got.
    pub(crate) fn awaits_code(&self) -> bool {
        let order = self.order.as_ref();
        order.is_some_and(|order| !order.is_code_given)
    }

    /// Until when she can get the parcel code of a checkout.
    pub(crate) fn code_deadline(&self) -> Timestamp {
        self.at.after(ORDER_PATIENCE)
    }

    pub(super) fn mark_code_given(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(order) = &mut self.order {
            order.is_code_given = true;
        }
        let peer = Relationship::load(tx, self.person)?;
        self.save(tx, &peer);
        Ok(())
    }

    /// The loan of a checkout, unless it has ended.
    pub(crate) fn running_order_loan(&self, tx: &Tx<'_>) -> StoreResult<Option<Grant>> {
        let mut grants = self.load_grants(tx)?.into_iter();
        Ok(grants.find(|grant| grant.parcel.is_some() && grant.is_active(tx.wall())))
    }

    /// Deletes the receipt of a company that she leaves.
    pub(crate) fn delete(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
        if tx.has(&Key::own_check_in(person))? {
            tx.delete(&Key::own_check_in(person));
        }
        Ok(())
    }

    /// Writes the row, and tells the watchers.
    pub(super) fn save(&self, tx: &mut Tx<'_>, peer: &Relationship) {
        tx.put(&Key::own_check_in(self.person), self);
        watch_event::emit_for_case(tx, peer, EventKind::CheckIn, self.person.to_full_string());
    }

    /// Whether a tap on this card only repeats this check-in.
    pub(crate) fn is_repeated_by(
        &self,
        tx: &Tx<'_>,
        seen: &SeenCard,
        tap: &CheckIn,
    ) -> StoreResult<bool> {
        if self.scan != seen.fetched.nonce {
            return Ok(false);
        }

        if self.order.is_some() {
            let address = tap.address.clone().unwrap_or_else(postal::home);
            let is_same = self.address == Some(address) && self.lend == tap.lend;
            return Ok(is_same && self.running_order_loan(tx)?.is_some());
        }

        // With other terms, a second tap may lend what the first could not.
        let has_lent = !self.load_grants(tx)?.is_empty();
        let lent = match self.whole_ask() {
            Some(ask) => previews::lent_already(tx, &ask, tap.address.as_ref())?,
            None => Vec::new(),
        };
        let is_other_address = tap.address.is_some() && tap.address != self.address;
        let is_covered = |one: &Selector| {
            let is_other_line = is_other_address && postal::selects_home_line(one);
            lent.contains(one) || (has_lent && self.lend.contains(one) && !is_other_line)
        };
        Ok(tap.lend.iter().all(is_covered))
    }

    /// The check-in as the person sees it.
    pub(crate) fn view(&self, tx: &Tx<'_>) -> StoreResult<OwnCheckInView> {
        let peer = Relationship::load(tx, self.person)?;
        let grants = self.load_grants(tx)?;
        let words = match self.preview.invitation {
            Some(_) => arrival::receipt_words(tx, &peer)?,
            None => Vec::new(),
        };

        let order = match (&self.order, grants.first()) {
            (Some(order), Some(loan)) => order.view(tx, loan)?,
            _ => None,
        };

        Ok(OwnCheckInView {
            order,
            person: self.person,
            number: peer.number,
            words,
            at: self.at,
            state: self.state(tx, &peer, &grants)?,
            delivery: self.delivery(tx, &peer, &grants)?,
            ask: self.whole_ask().map(|ask| ask.view(&peer.petname)),
            lend: self.lend.clone(),
            until: self.until,
            grants: grants
                .iter()
                .map(|grant| grant.shown_id.to_string())
                .collect(),
            name: peer.petname,
        })
    }

    fn state(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
        grants: &[Grant],
    ) -> StoreResult<CheckInState> {
        // She has no receipt of a company that she has left, so it is the company that has closed.
        if peer.state == PeerState::Closed || grants.iter().any(|grant| grant.given_back) {
            return Ok(CheckInState::GivenBack);
        }

        let is_revoked = |grant: &Grant| matches!(grant.ended, Some(Ended::Revoked { .. }));
        if !grants.is_empty() && grants.iter().all(is_revoked) {
            return Ok(CheckInState::TakenBack);
        }
        // A later tap that kept this relationship has found the company still asleep.
        if peer.opening.is_some() && tx.wall().since(self.at) > OPENING_PATIENCE {
            return Ok(CheckInState::Unanswered);
        }

        Ok(match Ask::find(tx, self.person, self.ask)? {
            Some(ask) if !ask.is_over() => {
                if terms::awaits_company(tx, self.person)? {
                    CheckInState::AwaitingTerms
                } else {
                    CheckInState::TermsAnswered
                }
            }
            Some(_) if grants.is_empty() => CheckInState::NotLent,
            _ => CheckInState::Sent,
        })
    }

    /// How far its entry and its running grants have come.
    fn delivery(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
        grants: &[Grant],
    ) -> StoreResult<Delivery> {
        let evidence = DeliveryEvidence::load(tx, peer)?;
        let mut least = evidence.entry_delivery(self.entry);
        for grant in grants.iter().filter(|grant| grant.ended.is_none()) {
            least = least.min(evidence.grant_delivery(tx, grant)?);
        }
        Ok(least)
    }

    /// The grants that have answered its ask.
    fn load_grants(&self, tx: &Tx<'_>) -> StoreResult<Vec<Grant>> {
        let mut grants = Vec::new();
        if let Some(ask) = Ask::find(tx, self.person, self.ask)? {
            for id in ask.grant.into_iter().chain(ask.answers_grant) {
                grants.extend(Grant::find(tx, self.person, id)?);
            }
        }
        Ok(grants)
    }

    fn whole_ask(&self) -> Option<Ask> {
        let key = (self.person, self.ask);
        previews::shown_ask(&self.preview, key, AskDirection::In, self.at)
    }
}

/// Lists the person's latest check-in at each company, newest first.
#[derive(Debug)]
pub struct ListOwnCheckIns;

impl Task for ListOwnCheckIns {
    type Output = Vec<OwnCheckInView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut views = Vec::new();
        for row in tx.scan_values::<OwnCheckIn>(&Key::table(Table::OwnCheckIns))? {
            views.push(row.view(tx)?);
        }
        views.compact_sort_by_key(|view| std::cmp::Reverse(view.at));
        Ok(views)
    }
}

/// Shows the person's latest check-in at one company, if there is one.
#[derive(Debug)]
pub struct ShowOwnCheckIn {
    /// The `person` of its preview.
    pub person: RelationshipId,
}

impl Task for ShowOwnCheckIn {
    type Output = Option<OwnCheckInView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let row = OwnCheckIn::find(tx, self.person)?;
        Ok(row.map(|row| row.view(tx)).transpose()?)
    }
}

/// What a receipt keeps of a checkout.
#[derive(Serialize, Deserialize)]
pub(crate) struct Order {
    pub(super) checkout: Checkout,
    /// Whether she has got the parcel code, so that an order may hold it.
    pub(super) is_code_given: bool,
}

impl Order {
    /// What the website is to get of this `loan`. `None` until she has got its code, and after its
    /// end.
    fn view(&self, tx: &Tx<'_>, loan: &Grant) -> StoreResult<Option<OrderView>> {
        let Some(parcel) = &loan.parcel else {
            return Ok(None);
        };
        if !self.is_code_given || !loan.is_active(tx.wall()) {
            return Ok(None);
        }

        Ok(Some(OrderView {
            code: parcel.code,
            checkout: self.checkout.clone(),
            lines: lent_address::load_lines(tx, &loan.address_record())?,
        }))
    }
}
