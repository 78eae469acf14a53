//! Computes the state and the deadlines of a request by letter from its steps, its law and the day.

use allod_api::{
    Day, LetterStanding, LetterStep, Medium, NextStep, PostedLetter, Proceeding,
    RequestState::{
        Answered, Cancelled, Complained, Draft, Extended, Overdue, Partly, Paused, Refused,
        Waiting, Withdrawn,
    },
    RightWord, StepKind,
};
use allod_core::failure::Failure;
use allod_protocol::model::refusal::Refusal;

use super::{
    calendar::Period,
    contracts,
    law::{self, Clock, LAWS},
    refusal::LetterRefusal,
};

fn arrival(posted: PostedLetter<'_>) -> (Day, &'static str) {
    match (posted.sent.received, posted.sent.by) {
        (Some(day), _) => (day, "received"),
        (None, Some(Medium::Post)) => (posted.sent.on.plus(LAWS.post_days), "post"),
        _ => (posted.sent.on, "sent"),
    }
}

pub fn clock(proceeding: &Proceeding) -> &'static Clock {
    law::clock(proceeding.law, proceeding.governed_by())
}

/// The only valid ways to send the letter at this index, if it must be on paper.
pub fn paper_ways(proceeding: &Proceeding, place: usize) -> Option<&'static [Medium]> {
    if place != 0 {
        return None;
    }
    contracts::paper_ways(proceeding.notice.as_ref()?)
}

/// The last day of the cancelled contract. For a draft it is counted as if the letter arrived
/// today.
pub fn last_day(proceeding: &Proceeding, today: Day) -> Option<Day> {
    let posted = proceeding.last_posted(StepKind::Request);
    let (arrival, by) = posted.map_or((today, None), |posted| (arrival(posted).0, posted.sent.by));
    proceeding
        .said_end()
        .or_else(|| contracts::last_day(proceeding.notice.as_ref()?, arrival, by))
}

/// What answers are compared with: the law's questions, and the paths that the person named.
pub fn asked(proceeding: &Proceeding) -> Vec<String> {
    let questions = law::questions(proceeding.law, proceeding.right);
    if questions.is_empty() {
        Vec::new()
    } else {
        [questions, &proceeding.paths].concat()
    }
}

/// Whether the next complaint goes to the company itself.
pub fn escalates(proceeding: &Proceeding) -> bool {
    clock(proceeding).escalation.is_some() && proceeding.last_posted(StepKind::Escalation).is_none()
}

/// Whether a complaint must wait until a reminder was sent, as it must for a contract.
pub fn needs_reminder_first(proceeding: &Proceeding) -> bool {
    proceeding.is_about_contract() && proceeding.last_posted(StepKind::Reminder).is_none()
}

/// Returns for how many days the clock was paused, and the start of the current pause, if any.
fn pauses(proceeding: &Proceeding, today: Day) -> (i64, Option<Day>) {
    let mut days = 0;
    let mut since = None;
    for step in &proceeding.steps {
        if step.what == StepKind::Paused {
            since = Some(
                proceeding
                    .posted()
                    .first()
                    .map_or(step.on, |first| step.on.max(arrival(*first).0))
                    .min(today),
            );
        } else if step.what == StepKind::Resumed || step.what.is_answer() {
            days += since.take().map_or(0, |since| step.on.since(since).max(0));
        }
    }
    (days + since.map_or(0, |since| today.since(since)), since)
}

pub fn on(proceeding: &Proceeding, today: Day) -> LetterStanding {
    let clock = clock(proceeding);
    let posted = proceeding.posted();
    let (start, counted_from) = posted
        .first()
        .map_or((today, "sent"), |first| arrival(*first));
    let (paused_days, paused_since) = pauses(proceeding, today);
    let holidays = law::holidays(proceeding.law);
    let end = |period: Period| period.end(holidays, start, paused_days);
    let is_extended = proceeding.last(StepKind::Extended).is_some();
    let due = match clock.extended {
        Some(extended) if is_extended => end(extended),
        _ => end(clock.answer),
    };
    let answered = proceeding
        .steps
        .iter()
        .rposition(|step| step.what.is_answer());

    let mut state = match proceeding.answer().map(|answer| answer.what) {
        Some(StepKind::Answered) => Answered,
        Some(StepKind::Partly) => Partly,
        Some(_) => Refused,
        None if posted.is_empty() => Draft,
        None if posted[0].sent.by.is_some_and(Medium::needs_no_letter) => Cancelled,
        None if paused_since.is_some() => Paused,
        None if today > due => Overdue,
        None if is_extended => Extended,
        None => Waiting,
    };

    let hears = if escalates(proceeding) {
        &proceeding.who
    } else {
        &proceeding.authority
    };

    // An answer settles the letters before it.
    let mut next = match posted.last().filter(|last| Some(last.place) > answered) {
        None => None,
        Some(_) if state == Cancelled => None,
        Some(_) if state == Paused => Some((NextStep::Resume, &proceeding.who, today)),
        Some(_) if state == Waiting || state == Extended => {
            Some((NextStep::Remind, &proceeding.who, due))
        }
        Some(last) => {
            let after = |period: Period| period.end(holidays, arrival(*last).0, 0);
            match last.written.what {
                StepKind::Reminder => {
                    if state == Answered {
                        state = Partly;
                    }
                    Some((
                        NextStep::Complain,
                        hears,
                        LAWS.reminder
                            .end(holidays, last.written.on, 0)
                            .max(last.sent.on),
                    ))
                }
                StepKind::Escalation => {
                    state = Complained;
                    clock
                        .escalation
                        .map(|period| (NextStep::Complain, hears, after(period)))
                }
                StepKind::Complaint => {
                    state = Complained;
                    clock
                        .report
                        .map(|period| (NextStep::Inquire, hears, after(period)))
                }
                _ => Some((NextStep::Remind, &proceeding.who, due)),
            }
        }
    };

    match proceeding.steps.last().map(|step| step.what) {
        Some(StepKind::Withdrawn) => (state, next) = (Withdrawn, None),
        Some(StepKind::Complaint) => next = Some((NextStep::Send, &proceeding.authority, today)),
        _ if proceeding.is_unsent() => next = Some((NextStep::Send, &proceeding.who, today)),
        _ => {}
    }

    let checked = &proceeding.steps[proceeding
        .steps
        .iter()
        .rposition(|step| step.what == StepKind::Checked)
        .unwrap_or(0)..];
    let mut missing = asked(proceeding);
    missing.retain(|asked| !checked.iter().any(|step| step.found.covers.contains(asked)));
    let (next, next_to, next_on) = next.unwrap_or((NextStep::Nothing, hears, today));
    LetterStanding {
        today,
        start,
        counted_from: counted_from.to_owned(),
        due,
        by_law: !clock.courtesy && Some(start) >= clock.binds_from,
        confirm_by: clock.confirm.map(end),
        extendable_to: if is_extended || answered.is_some() {
            None
        } else {
            clock.extended.map(end)
        },
        state: state.into(),
        next: next.into(),
        next_to: next_to.clone(),
        next_on,
        missing,
    }
}

/// Whether this is a valid way for the newest letter. A notice that must be on paper needs its way
/// to be named.
fn goes_by(proceeding: &Proceeding, by: Option<Medium>) -> bool {
    if let Some(notice) = &proceeding.notice
        && proceeding.newest() == 0
    {
        return match by {
            Some(by) => contracts::allows(notice, by),
            None => contracts::paper_ways(notice).is_none(),
        };
    }
    !by.is_some_and(Medium::needs_no_letter)
}

/// Checks that a step can come next.
pub fn allows(proceeding: &Proceeding, step: &LetterStep, today: Day) -> Result<(), Failure> {
    let id = proceeding.reference();
    let standing = on(proceeding, today);
    let paused_since = pauses(proceeding, today).1;
    let earliest = match step.what {
        StepKind::Sent if proceeding.newest() == 0 => None,
        StepKind::Resumed => paused_since,
        _ => proceeding.posted().first().map(|first| first.sent.on),
    };
    let is_explained = !step.found.files.is_empty()
        || [&step.ground, &step.text, &step.reply]
            .iter()
            .any(|words| !words.trim().is_empty());

    let refusal = match (step.what, standing.state.known()) {
        (_, Some(Withdrawn)) => {
            return Err(Refusal::CaseIsOver {
                id,
                verb: "rights".to_owned(),
            }
            .into());
        }
        _ if step.on > today || step.received > Some(today) => LetterRefusal::Future {},
        _ if Some(step.on) < earliest || step.received.is_some_and(|day| day < step.on) => {
            LetterRefusal::OutOfOrder { id }
        }
        _ if step.ends.is_some() && proceeding.right != RightWord::Cancel => {
            LetterRefusal::NoContract { id }
        }
        (StepKind::Sent, _) if !goes_by(proceeding, step.by) => LetterRefusal::WrongWay {},
        (StepKind::Sent | StepKind::Withdrawn, _) => return Ok(()),
        (_, Some(Draft)) => LetterRefusal::NotSent { id },
        (what, Some(Waiting | Extended | Paused)) if what.is_letter() => LetterRefusal::NotLate {
            id,
            peer: proceeding.who.clone(),
        },
        (StepKind::Complaint, _) if needs_reminder_first(proceeding) => {
            LetterRefusal::RemindFirst { id }
        }
        (StepKind::Paused, _) if !clock(proceeding).pauses => LetterRefusal::NoPause { id },
        (StepKind::Paused, _)
            if paused_since.is_some()
                || proceeding.answer().is_some()
                || step.on > standing.due =>
        {
            LetterRefusal::NotRunning { id }
        }
        (StepKind::Resumed, _) if paused_since.is_none() => LetterRefusal::NotPaused { id },
        (StepKind::Extended, _) if standing.extendable_to.is_none() || step.on > standing.due => {
            LetterRefusal::NoExtension { id }
        }
        (StepKind::Extended | StepKind::Refused, _) if !is_explained => {
            LetterRefusal::NeedsGround {}
        }
        _ => return Ok(()),
    };
    Err(refusal.into())
}
