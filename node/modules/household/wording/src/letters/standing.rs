//! Computes the state and the deadlines of a request by letter from its steps, its law and the day.

use allod_api::{
    ClockStart, Day, LetterStanding, LetterStep, Medium, NextStep, PostedLetter, Proceeding,
    RequestState::{
        self, Answered, Cancelled, Complained, Draft, Extended, Overdue, Partly, Paused, Refused,
        Waiting, Withdrawn,
    },
    RightWord, StepKind,
};
use allod_protocol::model::refusal::Refusal;
use allod_runtime::failure::Failure;

use super::{
    calendar::LegalPeriod,
    contracts,
    law::{self, LAWS, LegalDeadlines},
    refusal::LetterRefusal,
};

/// The day on which a letter arrived, as far as that is known or presumed.
fn arrival(posted: PostedLetter<'_>) -> Day {
    match (posted.sent.received, posted.sent.by) {
        (Some(day), _) => day,
        (None, Some(Medium::Post)) => posted.sent.on.add_days(LAWS.post_days),
        _ => posted.sent.on,
    }
}

/// What the day that [`arrival`] returns is based on: a known day of receipt, the usual delay of
/// the post, or the day of sending.
fn arrival_basis(posted: PostedLetter<'_>) -> ClockStart {
    match (posted.sent.received, posted.sent.by) {
        (Some(_), _) => ClockStart::Received,
        (None, Some(Medium::Post)) => ClockStart::Post,
        _ => ClockStart::Sent,
    }
}

/// The legal periods that apply to this request.
pub fn deadlines(proceeding: &Proceeding) -> &'static LegalDeadlines {
    law::deadlines(proceeding.law, proceeding.governed_by())
}

/// The only valid ways to send the letter of the step at `index`, if it must be on paper. That can
/// apply only to the first letter of a contract's cancellation.
pub fn paper_ways(proceeding: &Proceeding, index: usize) -> Option<&'static [Medium]> {
    if index != 0 {
        return None;
    }
    contracts::paper_ways(proceeding.notice.as_ref()?)
}

/// The last day of the cancelled contract. For a draft it is counted as if the letter arrived
/// today.
pub fn last_day(proceeding: &Proceeding, today: Day) -> Option<Day> {
    if let Some(stated) = proceeding.stated_end() {
        return Some(stated);
    }

    let notice = proceeding.notice.as_ref()?;
    match proceeding.last_posted(StepKind::Request) {
        Some(posted) => contracts::last_day(notice, arrival(posted), posted.sent.by),
        None => contracts::last_day(notice, today, None),
    }
}

/// What answers are compared with: the law's questions, and the paths that the person named.
pub fn questions_and_paths(proceeding: &Proceeding) -> Vec<String> {
    let questions = law::questions(proceeding.law, proceeding.right);
    if questions.is_empty() {
        Vec::new()
    } else {
        [questions, &proceeding.paths].concat()
    }
}

/// Whether the next complaint must go to the company itself and not to the authority. That is so if
/// the law demands this step and it has not been sent yet.
pub fn escalates(proceeding: &Proceeding) -> bool {
    deadlines(proceeding).escalation.is_some()
        && proceeding.last_posted(StepKind::Escalation).is_none()
}

/// Whether a complaint must wait until a reminder was sent, as it must for a contract.
pub fn needs_reminder_first(proceeding: &Proceeding) -> bool {
    proceeding.is_about_contract() && proceeding.last_posted(StepKind::Reminder).is_none()
}

/// The times during which a request's clock stood still.
struct Pauses {
    /// Their length together, including the current one until today.
    days: i64,
    /// The start of the current pause, if there is one.
    since: Option<Day>,
}

/// Adds up the days during which a request's legal deadline was paused. A pause ends when it is
/// resumed or the company answers.
fn count_pauses(proceeding: &Proceeding, today: Day) -> Pauses {
    let mut days = 0;
    let mut since = None;
    for step in &proceeding.steps {
        if step.what == StepKind::Paused {
            // A clock can't stop before it has started.
            let start = match proceeding.posted_letters().first() {
                Some(first) => step.on.max(arrival(*first)),
                None => step.on,
            };
            since = Some(start.min(today));
        } else if (step.what == StepKind::Resumed || step.what.is_answer())
            && let Some(start) = since.take()
        {
            days += step.on.days_since(start).max(0);
        }
    }

    if let Some(start) = since {
        days += today.days_since(start);
    }
    Pauses { days, since }
}

/// Computes a request's status on the day `today`: its state, its deadlines, the person's next
/// step, and the questions that are still unanswered.
pub fn compute(proceeding: &Proceeding, today: Day) -> LetterStanding {
    let clock = deadlines(proceeding);
    let (start, counted_from) = match proceeding.posted_letters().first() {
        Some(first) => (arrival(*first), arrival_basis(*first)),
        None => (today, ClockStart::Sent),
    };
    let pauses = count_pauses(proceeding, today);
    let holidays = law::holidays(proceeding.law);
    let end_of = |period: LegalPeriod| period.end(holidays, start, pauses.days);
    let is_extended = proceeding.last_step(StepKind::Extended).is_some();
    let due = match clock.extended {
        Some(extended) if is_extended => end_of(extended),
        _ => end_of(clock.answer),
    };

    let mut state = state_of_request(proceeding, &pauses, due, today);
    let mut next = None;
    if let Some(letter) = unanswered_letter(proceeding) {
        (state, next) = follow_up(proceeding, letter, state, due, today);
    }

    let send_to = |to| {
        Some(Next {
            step: NextStep::Send,
            to,
            on: today,
        })
    };
    match proceeding.steps.last().map(|step| step.what) {
        Some(StepKind::Withdrawn) => {
            state = Withdrawn;
            next = None;
        }
        Some(StepKind::Complaint) => next = send_to(proceeding.authority.as_str()),
        _ if proceeding.is_unsent() => next = send_to(proceeding.who.as_str()),
        _ => {}
    }
    let next = next.unwrap_or(Next {
        step: NextStep::Nothing,
        to: complaint_recipient(proceeding),
        on: today,
    });

    let can_extend = !is_extended && proceeding.last_answer().is_none();
    LetterStanding {
        today,
        start,
        counted_from: counted_from.into(),
        due,
        by_law: !clock.courtesy && Some(start) >= clock.binds_from,
        confirm_by: clock.confirm.map(end_of),
        extendable_to: if can_extend {
            clock.extended.map(end_of)
        } else {
            None
        },
        state: state.into(),
        next: next.step.into(),
        next_to: next.to.to_owned(),
        next_on: next.on,
        missing: unanswered_questions(proceeding),
    }
}

/// What the person can do next, towards whom, and from when.
struct Next<'p> {
    step: NextStep,
    to: &'p str,
    on: Day,
}

/// The state that the answer and the deadline give a request, before reminders and complaints
/// count.
fn state_of_request(
    proceeding: &Proceeding,
    pauses: &Pauses,
    due: Day,
    today: Day,
) -> RequestState {
    let posted = proceeding.posted_letters();
    match proceeding.last_answer().map(|answer| answer.what) {
        Some(StepKind::Answered) => Answered,
        Some(StepKind::Partly) => Partly,
        Some(_) => Refused,
        None if posted.is_empty() => Draft,
        None if posted[0].sent.by.is_some_and(Medium::needs_no_letter) => Cancelled,
        None if pauses.since.is_some() => Paused,
        None if today > due => Overdue,
        None if proceeding.last_step(StepKind::Extended).is_some() => Extended,
        None => Waiting,
    }
}

/// The last letter that went out, unless an answer came after it. An answer settles the letters
/// before it.
fn unanswered_letter(proceeding: &Proceeding) -> Option<PostedLetter<'_>> {
    let last_answer = proceeding
        .steps
        .iter()
        .rposition(|step| step.what.is_answer());
    let last_letter = proceeding.posted_letters().pop()?;
    (Some(last_letter.index) > last_answer).then_some(last_letter)
}

/// Decides what the person can do next, and from when, while their last `letter` has no answer:
/// resume, remind, complain or inquire. Returns that step with the request's state, which a
/// reminder or a complaint may change. `due` is the deadline for the answer.
fn follow_up<'p>(
    proceeding: &'p Proceeding,
    letter: PostedLetter<'_>,
    state: RequestState,
    due: Day,
    today: Day,
) -> (RequestState, Option<Next<'p>>) {
    let holidays = law::holidays(proceeding.law);
    let to_company = |step, on| Next {
        step,
        to: &proceeding.who,
        on,
    };
    let to_complaint_recipient = |step, on| Next {
        step,
        to: complaint_recipient(proceeding),
        on,
    };
    let after_period = |step, period: Option<LegalPeriod>| {
        let on = period?.end(holidays, arrival(letter), 0);
        Some(to_complaint_recipient(step, on))
    };

    match (state, letter.written.what) {
        (Cancelled, _) => (state, None),
        (Paused, _) => (state, Some(to_company(NextStep::Resume, today))),
        (Waiting | Extended, _) => (state, Some(to_company(NextStep::Remind, due))),
        (_, StepKind::Reminder) => {
            // A reminder after an answer says that the answer was not complete.
            let state = if state == Answered { Partly } else { state };
            let reminder_due = LAWS.reminder.end(holidays, letter.written.on, 0);
            let on = reminder_due.max(letter.sent.on);
            (state, Some(to_complaint_recipient(NextStep::Complain, on)))
        }
        (_, StepKind::Escalation) => {
            let next = after_period(NextStep::Complain, deadlines(proceeding).escalation);
            (Complained, next)
        }
        (_, StepKind::Complaint) => {
            let next = after_period(NextStep::Inquire, deadlines(proceeding).report);
            (Complained, next)
        }
        _ => (state, Some(to_company(NextStep::Remind, due))),
    }
}

/// Who hears the next complaint: the company itself, or the authority.
fn complaint_recipient(proceeding: &Proceeding) -> &str {
    if escalates(proceeding) {
        &proceeding.who
    } else {
        &proceeding.authority
    }
}

/// The questions and paths of a request that no answer has covered. If the person has checked the
/// answers, only that last check and later steps are considered.
fn unanswered_questions(proceeding: &Proceeding) -> Vec<String> {
    let last_check = proceeding
        .steps
        .iter()
        .rposition(|step| step.what == StepKind::Checked);
    let steps = &proceeding.steps[last_check.unwrap_or(0)..];

    let mut questions = questions_and_paths(proceeding);
    questions.retain(|question| {
        !steps
            .iter()
            .any(|step| step.found.covers.contains(question))
    });
    questions
}

/// Whether the newest letter may be sent by this medium. `None` means that no medium was named,
/// which is not enough for a cancellation that must be on paper.
fn is_valid_medium(proceeding: &Proceeding, by: Option<Medium>) -> bool {
    if let Some(notice) = &proceeding.notice
        && proceeding.newest_letter_index() == 0
    {
        return match by {
            Some(by) => contracts::allows_medium(notice, by),
            None => contracts::paper_ways(notice).is_none(),
        };
    }
    !by.is_some_and(Medium::needs_no_letter)
}

/// Checks that a step can come next.
///
/// # Errors
/// The request was withdrawn, the step's days are out of order, or the state or the law does not
/// allow it.
pub fn check_next_step(
    proceeding: &Proceeding,
    step: &LetterStep,
    today: Day,
) -> Result<(), Failure> {
    let id = proceeding.reference();
    let standing = compute(proceeding, today);
    let paused_since = count_pauses(proceeding, today).since;
    let earliest = match step.what {
        StepKind::Sent if proceeding.newest_letter_index() == 0 => None,
        StepKind::Resumed => paused_since,
        _ => proceeding
            .posted_letters()
            .first()
            .map(|first| first.sent.on),
    };
    let is_explained = !step.found.files.is_empty()
        || [&step.ground, &step.text, &step.reply]
            .iter()
            .any(|words| !words.trim().is_empty());

    let refusal = match (step.what, standing.state.known()) {
        (_, Some(Withdrawn)) => {
            return Err(Refusal::CaseIsOver {
                id,
                verb: "letter list".to_owned(),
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
        (StepKind::Sent, _) if !is_valid_medium(proceeding, step.by) => LetterRefusal::WrongWay {},
        (StepKind::Sent | StepKind::Withdrawn, _) => return Ok(()),
        (_, Some(Draft)) => LetterRefusal::NotSent { id },
        (what, Some(Waiting | Extended | Paused)) if what.is_letter() => LetterRefusal::NotLate {
            id,
            peer: proceeding.who.clone(),
        },
        (StepKind::Complaint, _) if needs_reminder_first(proceeding) => {
            LetterRefusal::RemindFirst { id }
        }
        (StepKind::Paused, _) if !deadlines(proceeding).pauses => LetterRefusal::NoPause { id },
        (StepKind::Paused, _)
            if paused_since.is_some()
                || proceeding.last_answer().is_some()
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
