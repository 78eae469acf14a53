//! Data subject requests from a person to a company (`docs/protocol/rights.md` §31.1).
//!
//! The company's node signs a receipt automatically, and the company then has a calendar month to
//! answer. It may extend that once by two months. An answer or a withdrawal is final. Requests also
//! work in a closed or frozen relationship, since people often ask after they have left.
//!
//! The company's node carries out access, portability, erasure and rectification itself, in
//! [`crate::operations::fulfil`].

mod contents;
mod entries;
pub(crate) mod parcel;
pub(crate) mod rows;
pub(crate) mod tasks;

use std::time::Duration;

pub use contents::{COMPANY_LOG, Contents, FORMER_VALUE, Item, LENT_COPY, PartBinding};
pub use entries::{Answered, Explanation, RequestStep, Requested, Right, path_covers};
pub use parcel::{Fetch, Parcel, Part, Transfer};
use rows::AuxiliaryRows;
use serde::{Deserialize, Serialize};
pub use tasks::{
    ListArrivedFields, ListRequests, ListWaiting, PreviewCorrections, Reply, RequestView,
    SendNewRequest, SendRequest, ShowRequest,
};
pub(crate) use tasks::{needs_letters, to_view};

use crate::{
    back_office::{audit, downloads, showings, systems},
    model::{
        audit::AuditAction,
        codec::Coded,
        id::{LogId, RelationshipId, id},
        limits::PROOF_RETENTION,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        case::{Case, CaseTable},
        entry_handler::{LogContext, LogLine},
        log,
        relationship::{Freeze, Relationship},
        watch_event,
    },
    step::{
        command::EventKind,
        deadline::Deadline,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{extras::Extras, kind::Draft, statement::OpenCase},
};
pub use crate::{
    model::path::CONCLUDED,
    wire::extras::{AnswerKey, Covered, Outcome, SystemKeeps, SystemOutcome, Tally},
};

/// The most requests of one peer that may be open at once.
pub const OPEN_MAX: usize = 32;
/// How long after a missed deadline the two sides of a closed relationship keep dialling each
/// other.
const DIALLING_GRACE: Duration = Duration::from_secs(90 * 86_400);
/// A seller has this many days to refund a purchase (Directive 2011/83, Article 13).
const REFUND_DAYS: u64 = 14;
/// Marks a request whose deadline was extended, in the statement after a restore.
const EXTENDED: (u16, u32) = (0, 1);
/// The command that lists requests, which refusals mention.
const LIST_COMMAND: &str = "letter list";

id!(
    /// The id of a rights request.
    RequestId,
    "r-"
);

/// The stored state of one rights request, on either side. It is created when the request is sent
/// or arrives, and deleted once it has ended and is no longer retained as proof.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    pub(crate) relationship: RelationshipId,
    /// The id that people see. It differs from the body's only if the peer chose one that was
    /// already in use here.
    pub shown_id: RequestId,
    /// Whether our side made the request.
    pub is_ours: bool,
    /// What was asked, with the receipt and the extension as far as this side knows them.
    pub body: Requested,
    /// The company's reasons for taking longer.
    pub extension: Option<Answered>,
    /// The step that ended it.
    pub end: Option<Answered>,
    alarm: Alarm,
    /// The position in our log at which we first sent the request.
    entry: Option<(LogId, u64)>,
    /// The key that the answer's values are sealed to, while the request is open.
    pub(crate) answer_key: Option<AnswerKey>,
    /// What the company's node did. `None` if the answer is only text.
    pub outcome: Option<Outcome>,
    /// What its other systems did. `None` if the answer says nothing of them.
    pub covered: Option<Covered>,
}

impl Coded for Request {}

/// What the next deadline is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Alarm {
    /// The company's answer is due.
    AnswerDue,
    /// The answer is overdue, and the two sides of a closed relationship stop dialling each other.
    StopCalling,
    /// No deadline is left.
    None,
}

/// Where a request stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestState {
    /// The company has yet to answer, and is still in time.
    Waiting,
    /// The company has extended its deadline, and is still in time.
    Extended,
    /// The deadline has passed without an answer.
    Overdue,
    /// The company has carried it out.
    Answered,
    /// The company has carried out a part of it.
    Partly,
    /// The company has refused it.
    Refused,
    /// The person has withdrawn it.
    Withdrawn,
}

/// The side that makes a request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Asker {
    Us,
    Peer,
}

impl Request {
    fn new(peer: &Relationship, asker: Asker, body: Requested) -> Self {
        Self {
            relationship: peer.id,
            shown_id: body.request,
            is_ours: asker == Asker::Us,
            body,
            extension: None,
            end: None,
            alarm: Alarm::AnswerDue,
            entry: None,
            answer_key: None,
            outcome: None,
            covered: None,
        }
    }

    /// The last second at which the company may answer: one month after its receipt, three if it
    /// extended the deadline, or 14 days for a refund. Without a receipt the time runs from the
    /// request, so that a silent company gains no time.
    #[must_use]
    pub fn answer_due(&self) -> Timestamp {
        let start = self.body.received.unwrap_or(self.body.asked);
        match self.body.right {
            Right::Undo => end_of_working_day(start.day() + REFUND_DAYS),
            _ => period_end(start, if self.body.extended { 3 } else { 1 }),
        }
    }

    fn state_at(&self, now: Timestamp) -> RequestState {
        match self.end.as_ref().map(|end| end.step) {
            Some(RequestStep::Partly) => RequestState::Partly,
            Some(RequestStep::Refused) => RequestState::Refused,
            Some(RequestStep::Withdrawn) => RequestState::Withdrawn,
            Some(_) => RequestState::Answered,
            None if now >= self.answer_due() => RequestState::Overdue,
            None if self.body.extended => RequestState::Extended,
            None => RequestState::Waiting,
        }
    }

    /// Whether the company may extend its deadline at the time `at`. It may do so once, before the
    /// deadline, and never for cancelling a contract or withdrawing from a purchase.
    fn can_be_extended(&self, at: Timestamp) -> bool {
        !matches!(self.body.right, Right::Cancel | Right::Undo)
            && !self.body.extended
            && at < self.answer_due()
    }

    /// Applies a receipt, an extension or an ending to the request, whichever side wrote it, and
    /// saves the request. An ending also shreds the request's temporary data, and schedules the
    /// deletion of the request itself.
    pub(crate) fn record_step(&mut self, tx: &mut Tx<'_>, step: Answered) -> StoreResult<()> {
        if !self.is_ours {
            self.note_own_answer(tx, step.step)?;
        }

        match step.step {
            RequestStep::Received => self.body.received = Some(step.at),
            RequestStep::Extended => {
                self.body.extended = true;
                self.extension = Some(step);
            }
            _ => self.end = Some(step),
        }
        if tx.wall() < self.answer_due() {
            self.alarm = Alarm::AnswerDue;
        }

        if let Some(until) = self.proof_until() {
            Deadline::new(self.relationship, Self::TYPE).schedule(tx, until, self.body.request);
            self.shred_working_data(tx)?;
        }

        self.save(tx);
        Ok(())
    }

    /// Records a step of a customer's request in the company's audit trail. A completed erasure
    /// also marks the downloaded files that contain this customer as due for deletion, and erases
    /// the customer's audit trail if the request covered everything.
    fn note_own_answer(&self, tx: &mut Tx<'_>, step: RequestStep) -> StoreResult<()> {
        if self.body.right == Right::Erase
            && matches!(step, RequestStep::Done | RequestStep::Partly)
        {
            downloads::mark_due_for_person(tx, self.relationship)?;
            // The erasure of one field must not wipe out who looked at the others.
            if self.body.paths.is_empty() {
                audit::erase(tx, self.relationship)?;
                showings::erase(tx, self.relationship)?;
            }
        }

        if !matches!(step, RequestStep::Received | RequestStep::Withdrawn) {
            audit::note_action(tx, self.relationship, AuditAction::Answered);
        }
        Ok(())
    }

    /// Shreds what was only needed while the request was open. The secret key stays until an
    /// answer's parcel has arrived.
    fn shred_working_data(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.answer_key = None;
        AuxiliaryRows::Corrections.shred(tx, self.key())?;
        let system_parts = Key::system_parts_of(self.relationship, self.body.request.into());
        systems::shred_parts(tx, &system_parts, |_| true)?;

        match Parcel::find(tx, self.relationship, self.body.request)? {
            Some(parcel) if self.body.right == Right::Rectify => parcel.close(tx),
            Some(_) => Ok(()),
            None => AuxiliaryRows::Secret.shred(tx, self.key()),
        }
    }

    /// Until when an ended request is retained as proof. `None` while it is open.
    #[must_use]
    pub fn proof_until(&self) -> Option<Timestamp> {
        // The asker chooses the times of its request and of its withdrawal, but not that of the
        // receipt.
        let end = self.end.as_ref()?;
        let received = self.body.received.unwrap_or(end.at);
        Some(end.at.max(received).after(PROOF_RETENTION))
    }

    /// Appends the request to our log, with the public key for its answer if it has one. Returns
    /// the entry's sequence number.
    fn send(&self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<u64> {
        let extras = Extras::from_option(self.answer_key.as_ref());
        log::append_with_extras(tx, peer, &self.body, &extras, None)
    }

    /// The extras for the log entry of the answer: what the company's node did, and what its other
    /// systems did.
    pub(crate) fn answer_extras(&self) -> Extras {
        Extras::from_option(self.outcome.as_ref()).with_optional(self.covered.clone())
    }

    /// Whether the company erased or corrected its own records in answer to this request, not
    /// counting lent copies. Restoring an older backup undoes such a change.
    fn has_changed_records(&self) -> bool {
        let changed = |outcome: &Outcome| outcome.done.iter().any(|tally| !tally.lent);
        !self.body.right.brings_records() && self.outcome.as_ref().is_some_and(changed)
    }

    /// A line of the history that names a request by its shown id.
    fn log_line(
        names: &LogContext<'_, '_>,
        line: &'static str,
        id: RequestId,
    ) -> StoreResult<LogLine> {
        let shown = names
            .find_case::<Self>(id)?
            .map_or(id, |request| request.shown_id);
        Ok(LogLine::new(line).fact("id", shown))
    }

    /// Builds the body of a step of this request, with an empty explanation.
    pub(crate) fn plain_step(&self, step: RequestStep, at: Timestamp) -> Answered {
        Answered {
            request: self.body.request,
            step,
            at,
            explanation: Explanation::default(),
        }
    }

    /// Whether `asker` has fewer than [`OPEN_MAX`] open requests in this relationship.
    fn is_below_open_limit(tx: &Tx<'_>, peer: &Relationship, asker: Asker) -> StoreResult<bool> {
        let is_ours = asker == Asker::Us;
        let open = Self::load_open_with(tx, peer.id)?;
        let count = open
            .iter()
            .filter(|request| request.is_ours == is_ours)
            .count();
        Ok(count < OPEN_MAX)
    }
}

/// Appends an entry to our log, and returns its sequence number. Returns `None` and appends nothing
/// if the peer cannot read it, or if we are an older copy of a home, which would fork the log.
fn append_if_possible(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    body: impl Into<Draft>,
    payload: Option<&[u8]>,
) -> StepResult<Option<u64>> {
    if peer.frozen == Some(Freeze::WeAreOlder) {
        return Ok(None);
    }
    ignore_peer_too_old(log::append(tx, peer, body, payload))
}

/// After a restore, resends the requests for which a company erased or corrected records. A company
/// that still knows them ignores the repetition.
pub(crate) fn resend_undone(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for request in Request::load_all_with(tx, peer.id)? {
        if request.is_ours && request.has_changed_records() {
            append_if_possible(tx, peer, &request.body, None)?;
        }
    }
    Ok(())
}

/// The latest time at which a request of ours to this peer for erasure was made or ended. `None` if
/// we made none.
pub(crate) fn last_erasure(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Timestamp>> {
    let mut last = None;
    for request in Request::load_all_with(tx, peer)? {
        if request.is_ours && request.body.right == Right::Erase {
            let ended_at = request.end.map(|end| end.at);
            last = last.max(Some(request.body.asked)).max(ended_at);
        }
    }
    Ok(last)
}

impl Case for Request {
    type Id = RequestId;
    const TYPE: u16 = 3;
    const OUTLIVES_RELATIONSHIP: bool = true;

    fn key(&self) -> (RelationshipId, RequestId) {
        (self.relationship, self.body.request)
    }

    fn set_shown_id(&mut self, id: RequestId) {
        self.shown_id = id;
    }

    fn is_ours(&self) -> bool {
        self.is_ours
    }

    fn is_over(&self) -> bool {
        self.end.is_some()
    }

    fn is_settled(&self) -> bool {
        self.is_over() || self.alarm == Alarm::None
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchCase {
            id: id.to_owned(),
            verb: LIST_COMMAND.to_owned(),
        }
    }

    fn deadline(&self) -> Option<Timestamp> {
        match self.alarm {
            Alarm::AnswerDue => Some(self.answer_due()),
            Alarm::StopCalling => Some(self.answer_due().after(DIALLING_GRACE)),
            Alarm::None => None,
        }
    }

    /// At the first deadline, reports that the answer is overdue. At the second, stops staying in
    /// contact with the peer for this request, which remains open.
    fn on_deadline(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.alarm == Alarm::AnswerDue {
            watch_event::emit_for_case(tx, peer, EventKind::RightOverdue, self.shown_id);
            self.alarm = Alarm::StopCalling;
        } else {
            self.alarm = Alarm::None;
            // One more exchange lets the two sides stop dialling each other.
            tx.note_has_news(peer.id);
        }
        self.save(tx);
        Ok(())
    }

    /// Deletes an ended request, its parcel and its list of received fields once it is no longer
    /// retained as proof.
    fn on_deadline_after_end(self, _: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.proof_until().is_some_and(|until| until <= tx.wall()) {
            for ended in [
                Self::key_prefix(CaseTable::Ended),
                Parcel::key_prefix(CaseTable::Ended),
            ] {
                tx.delete(
                    &ended
                        .join(self.relationship.as_bytes())
                        .join(self.body.request.as_bytes()),
                );
            }
            tx.delete(&Self::key_prefix(CaseTable::Ids).join(self.shown_id.as_bytes()));
            AuxiliaryRows::Arrived.shred(tx, self.key())?;
        }
        Ok(())
    }

    fn stated_state(&self) -> Vec<(u16, u32)> {
        if self.body.extended {
            vec![EXTENDED]
        } else {
            Vec::new()
        }
    }

    /// After a restore, each side resends what the other may have lost: the person their request or
    /// its end, and the company its receipt, extension and answer. `theirs` is `None` if the peer
    /// does not list the request as open. A restore alone never ends a request.
    fn reconcile(
        mut self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let answer_extras = self.answer_extras();
        let steps = match (self.is_ours, theirs) {
            (true, None) => return self.send(tx, peer).map(drop),
            // The company has the old records again, so the request stays in its queue.
            (true, Some(_)) if self.has_changed_records() => Vec::new(),
            (true, Some(_)) => match &self.end {
                Some(end) if end.step == RequestStep::Withdrawn => vec![end.clone()],
                Some(end) => vec![self.plain_step(RequestStep::Settled, end.at)],
                None => Vec::new(),
            },
            (false, None) => Vec::new(),
            (false, Some(theirs)) => {
                self.body.extended |= theirs.state.contains(&EXTENDED);
                self.save(tx);
                let receipt = self
                    .body
                    .received
                    .map(|at| self.plain_step(RequestStep::Received, at));
                [receipt, self.extension, self.end]
                    .into_iter()
                    .flatten()
                    .collect()
            }
        };

        let no_extras = Extras::default();
        for step in &steps {
            let extras = match step.step {
                RequestStep::Done | RequestStep::Partly => &answer_extras,
                _ => &no_extras,
            };
            log::append_with_extras(tx, peer, step, extras, None)?;
        }
        Ok(())
    }

    /// Whether our row and the peer's row of a request are consistent, once both sides have all
    /// entries. The simulator checks this.
    fn agrees_with(&self, theirs: &Self) -> bool {
        let our_end = self.end.as_ref().map(|end| (end.step, &end.explanation));
        let their_end = theirs.end.as_ref().map(|end| (end.step, &end.explanation));
        let is_same_request =
            self.body.right == theirs.body.right && self.body.paths == theirs.body.paths;
        let is_same_end = our_end == their_end
            && self.outcome == theirs.outcome
            && self.covered == theirs.covered;

        // A withdrawal can cross the answer, and an extension can come too late.
        let has_crossed =
            matches!(our_end, Some((RequestStep::Withdrawn, _))) && their_end.is_some();
        let is_same_deadline =
            self.body.received.is_some() && (theirs.body.extended || !self.body.extended);

        is_same_request && (is_same_end || has_crossed) && (self.is_over() || is_same_deadline)
    }
}

/// The last second of a period of months in UTC, counted as in Regulation 1182/71. The period ends
/// on the same date or the month's last day, and a Saturday or Sunday moves it to Monday. Public
/// holidays differ by country, and are not counted.
fn period_end(start: Timestamp, months: u8) -> Timestamp {
    end_of_working_day(start.day_after_months(months))
}

/// The last second of this day since 1970, or of the next Monday if it falls on a weekend.
fn end_of_working_day(day: u64) -> Timestamp {
    // Day 0 was a Thursday, so 2 is a Saturday and 3 is a Sunday.
    let days_to_monday = match day % 7 {
        2 => 2,
        3 => 1,
        _ => 0,
    };
    Timestamp::from_millis((day + days_to_monday + 1) * 86_400_000 - 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::value::Moment;

    #[test]
    fn a_period_ends_with_the_same_date_or_the_months_last_day_and_never_on_a_weekend() {
        let at = |text: String| {
            Timestamp::from_millis(Moment::parse(&text).unwrap().as_micros().unsigned_abs() / 1_000)
        };
        for (start, months, end) in [
            ("2026-12-14", 1, "2027-01-14"),
            ("2027-03-31", 1, "2027-04-30"),
            ("2028-01-31", 1, "2028-02-29"),
            ("2026-12-16", 1, "2027-01-18"),
            ("2027-01-31", 1, "2027-03-01"),
            ("2027-01-31", 3, "2027-04-30"),
        ] {
            assert_eq!(
                period_end(at(format!("{start}T23:00:00Z")), months),
                at(format!("{end}T23:59:59Z")),
                "{start}"
            );
        }
    }
}
