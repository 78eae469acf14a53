//! Rights requests: a person asks a company for access or erasure, and the company answers within a calendar month.
//!
//! The company's node signs a receipt by itself, which starts the month. The company may extend it once by two months. An answer or a
//! withdrawal is final. All of it also counts in a relationship that is closed or frozen, since people often ask after they have left.

mod entries;
mod tasks;

use std::time::Duration;

use serde::{Deserialize, Serialize};

pub use entries::{Answered, Explanation, Requested, Right, Step};
pub use tasks::{List, New, Reply, Show, View};

use crate::{
    case::Case,
    codec::Coded,
    happening,
    id::{LogId, RelationshipId, id},
    log,
    refusal::Refusal,
    relationship::Relationship,
    store::StoreFault,
    time::Timestamp,
    tx::{Stop, Tx},
    wire::statement::Open,
};

/// Requests of one peer that may be open at once.
pub const OPEN_MAX: usize = 32;
/// How long after a missed deadline the two sides of a closed relationship keep calling each other.
const PATIENCE: Duration = Duration::from_secs(90 * 86_400);
/// In the statement after a restore: the deadline was extended.
const EXTENDED: (u16, u32) = (0, 1);
/// The verb that lists requests, for refusals.
const VERB: &str = "rights";

id!(
    /// One rights request.
    RequestId, "r-");

/// One request's row, on either side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    relationship: RelationshipId,
    pub shown: RequestId,
    /// Our side asked.
    pub is_ours: bool,
    /// What was asked, with the receipt and the extension as far as this side knows them.
    pub body: Requested,
    /// The company's reasons for taking longer.
    pub extension: Option<Answered>,
    /// The step that ended it.
    pub end: Option<Answered>,
    alarm: Alarm,
    /// Where a request of ours first stood in our log.
    entry: Option<(LogId, u64)>,
}

impl Coded for Request {}

/// What the next deadline is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Alarm {
    AnswerDue,
    StopCalling,
    None,
}

/// Where a request stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Waiting,
    Extended,
    Overdue,
    Answered,
    Partly,
    Refused,
    Withdrawn,
}

impl Request {
    fn new(peer: &Relationship, is_ours: bool, body: Requested) -> Self {
        Self {
            relationship: peer.id,
            shown: body.request,
            is_ours,
            body,
            extension: None,
            end: None,
            alarm: Alarm::AnswerDue,
            entry: None,
        }
    }

    /// The last second for the answer. Without a receipt the month runs from the asking, so that silence cannot stop the clock.
    #[must_use]
    pub fn answer_due(&self) -> Timestamp {
        period_end(self.body.received.unwrap_or(self.body.asked), if self.body.extended { 3 } else { 1 })
    }

    fn state_at(&self, now: Timestamp) -> State {
        match self.end.as_ref().map(|end| end.step) {
            Some(Step::Partly) => State::Partly,
            Some(Step::Refused) => State::Refused,
            Some(Step::Withdrawn) => State::Withdrawn,
            Some(_) => State::Answered,
            None if now >= self.answer_due() => State::Overdue,
            None if self.body.extended => State::Extended,
            None => State::Waiting,
        }
    }

    fn can_be_extended(&self, at: Timestamp) -> bool {
        !self.body.extended && at < self.answer_due()
    }

    /// Records a step of either side.
    fn take(&mut self, tx: &mut Tx<'_>, step: Answered) {
        match step.step {
            Step::Received => self.body.received = Some(step.at),
            Step::Extended => (self.body.extended, self.extension) = (true, Some(step)),
            _ => self.end = Some(step),
        }
        if tx.wall() < self.answer_due() {
            self.alarm = Alarm::AnswerDue;
        }
        self.save(tx);
    }

    /// A step that needs no explanation.
    fn step(&self, step: Step, at: Timestamp) -> Answered {
        Answered { request: self.body.request, step, at, explanation: Explanation::default() }
    }

    fn has_room(tx: &Tx<'_>, peer: &Relationship, is_ours: bool) -> Result<bool, StoreFault> {
        Ok(Self::open_with(tx, peer.id)?.iter().filter(|request| request.is_ours == is_ours).count() < OPEN_MAX)
    }
}

impl Case for Request {
    type Id = RequestId;
    const TYPE: u16 = 3;
    const OUTLIVES: bool = true;

    fn key(&self) -> (RelationshipId, RequestId) {
        (self.relationship, self.body.request)
    }

    fn show_as(&mut self, id: RequestId) {
        self.shown = id;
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
        Refusal::NoSuchCase { id: id.to_owned(), verb: VERB.to_owned() }
    }

    fn due(&self) -> Option<Timestamp> {
        match self.alarm {
            Alarm::AnswerDue => Some(self.answer_due()),
            Alarm::StopCalling => Some(self.answer_due().after(PATIENCE)),
            Alarm::None => None,
        }
    }

    fn overdue(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> Result<(), Stop> {
        if self.alarm == Alarm::AnswerDue {
            happening::of_case(tx, peer, "right_overdue", self.shown);
            self.alarm = Alarm::StopCalling;
        } else {
            self.alarm = Alarm::None;
            // One more exchange lets the two part.
            tx.touch(peer.id);
        }
        self.save(tx);
        Ok(())
    }

    fn state(&self) -> Vec<(u16, u32)> {
        Vec::from_iter(self.body.extended.then_some(EXTENDED))
    }

    /// Each side resends what the other may have lost. A restore alone never ends a request.
    fn resume(mut self, theirs: Option<&Open>, peer: &Relationship, tx: &mut Tx<'_>) -> Result<(), Stop> {
        let steps = match (self.is_ours, theirs) {
            (true, None) => return log::append(tx, peer, &self.body, None).map(drop),
            (true, Some(_)) => {
                let ours = |end: &Answered| {
                    if end.step == Step::Withdrawn { end.clone() } else { self.step(Step::Settled, end.at) }
                };
                vec![self.end.as_ref().map(ours)]
            }
            (false, None) => Vec::new(),
            (false, Some(theirs)) => {
                self.body.extended |= theirs.state.contains(&EXTENDED);
                self.save(tx);
                vec![self.body.received.map(|at| self.step(Step::Received, at)), self.extension, self.end]
            }
        };
        steps.iter().flatten().try_for_each(|step| log::append(tx, peer, step, None).map(drop))
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        let [ours, other] = [self, theirs].map(|request| request.end.as_ref().map(|end| (end.step, &end.explanation)));
        // A withdrawal can cross the answer, and an extension can come too late.
        let crossed = matches!(ours, Some((Step::Withdrawn, _))) && other.is_some();
        let clock = self.is_over() || self.body.received.is_some() && (theirs.body.extended || !self.body.extended);
        (self.body.right, &self.body.paths) == (theirs.body.right, &theirs.body.paths)
            && (ours == other || crossed)
            && clock
    }
}

/// The last second of a period of months, counted as Regulation 1182/71 does, in UTC: it ends with the same date or the month's last
/// day, and a Saturday or Sunday moves it to Monday. Public holidays differ by country, and are not counted.
fn period_end(start: Timestamp, months: u8) -> Timestamp {
    let day = start.day_after_months(months);
    // Day 0 was a Thursday.
    let weekend = match day % 7 {
        2 => 2,
        3 => 1,
        _ => 0,
    };
    Timestamp::from_millis((day + weekend + 1) * 86_400_000 - 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::value::Moment;

    #[test]
    fn a_period_ends_with_the_same_date_or_the_months_last_day_and_never_on_a_weekend() {
        let at =
            |text: String| Timestamp::from_millis(Moment::parse(&text).unwrap().as_micros().unsigned_abs() / 1_000);
        for (start, months, end) in [
            ("2026-12-14", 1, "2027-01-14"),
            ("2027-03-31", 1, "2027-04-30"),
            ("2028-01-31", 1, "2028-02-29"),
            ("2026-12-16", 1, "2027-01-18"),
            ("2027-01-31", 1, "2027-03-01"),
            ("2027-01-31", 3, "2027-04-30"),
        ] {
            assert_eq!(period_end(at(format!("{start}T23:00:00Z")), months), at(format!("{end}T23:59:59Z")), "{start}");
        }
    }
}
