//! Puts the state and deadlines of a request by letter into sentences and calendar events.

use allod_api::{
    AnswerFile, Day, Law, LetterJson, LetterReply, LetterStep, MailingOutcome, Medium, NextStep,
    OwnReply, ReplyKind, ReplyMatch, RequestState, RightWord, StepKind, is_privacy_mailbox,
};
use allod_protocol::model::{
    path::{FieldPath, Path},
    schema::Schema,
};
use itertools::Itertools;

use super::{
    contracts,
    law::{self, LAWS},
    standing,
};
use crate::{Facts, Lang, Message, Messages, letter_format::long_date};

/// A sentence about this request and a day. The terminal and the page use the same ones.
pub fn say(view: &LetterJson, lang: Lang, id: &str, day: Day) -> String {
    Messages::of(lang).text(msg!(id, ..facts(view, lang, day)))
}

pub fn facts(view: &LetterJson, lang: Lang, day: Day) -> Facts {
    facts!(
        peer = &view.proceeding.who,
        id = view.proceeding.reference(),
        authority = &view.proceeding.authority,
        to = &view.standing.next_to,
        day = long_date(day.0, lang),
        days = day.since(view.standing.today).unsigned_abs(),
        post = LAWS.post_days.unsigned_abs()
    )
}

/// The state in one line.
pub fn title(view: &LetterJson, lang: Lang) -> String {
    use RequestState::*;
    let state = &view.standing.state;
    let id = match state.known() {
        _ if view.proceeding.is_in_doubt() => "letter-is-in-doubt".to_owned(),
        _ if view.proceeding.mishap().is_some() => "letter-is-bounced".to_owned(),
        Some(Waiting | Overdue) if !view.standing.by_law => "letter-is-asked".to_owned(),
        Some(Draft | Paused | Complained | Answered | Partly | Withdrawn | Cancelled) => {
            format!("letter-is-{state}")
        }
        _ => format!("page-request-is-{state}"),
    };
    say(view, lang, &id, view.standing.due)
}

/// What is asked, in a few words.
pub fn subject(view: &LetterJson, lang: Lang) -> String {
    let is_move = view.proceeding.move_notice().is_some();
    Messages::of(lang).text(if is_move {
        "letter-move-subject".to_owned()
    } else {
        view.proceeding.right.message("right")
    })
}

/// When the contract ends, if this is a cancellation that still counts.
pub fn ending(view: &LetterJson, lang: Lang) -> Option<String> {
    let proceeding = &view.proceeding;
    let state = &view.standing.state;
    if proceeding.right != RightWord::Cancel || state.is_void() {
        return None;
    }

    Some(match standing::last_day(proceeding, view.standing.today) {
        None => Messages::of(lang).text("letter-ends-unknown"),
        Some(day) if *state == RequestState::Draft => say(view, lang, "letter-ends-if-today", day),
        Some(day) if proceeding.said_end().is_some() => say(view, lang, "letter-ends-said", day),
        Some(day) if day < view.standing.today => say(view, lang, "letter-ended-likely", day),
        Some(day) => say(view, lang, "letter-ends-likely", day),
    })
}

/// What the person can do next, and from when.
pub fn advice(view: &LetterJson, lang: Lang) -> Option<String> {
    let next = &view.standing.next;
    let now = if view.is_time() { "-now" } else { "" };
    (*next != NextStep::Nothing).then(|| {
        say(
            view,
            lang,
            &format!("letter-next-{next}{now}"),
            view.standing.next_on,
        )
    })
}

/// How the deadline is counted, while the clock runs.
pub fn clock_notes(view: &LetterJson, lang: Lang) -> Vec<String> {
    let standing = &view.standing;
    if standing.state == RequestState::Paused && view.proceeding.law == Law::Uk {
        return vec![say(view, lang, "letter-pause-restarts", standing.today)];
    }
    if standing.next != NextStep::Remind {
        return Vec::new();
    }

    let extendable_to = if view.is_time() {
        None
    } else {
        standing.extendable_to
    };
    let counted = format!("letter-counted-{}", standing.counted_from);
    let notes = [
        (counted.as_str(), Some(standing.start)),
        (
            "letter-confirm-by",
            standing.confirm_by.filter(|day| *day >= standing.today),
        ),
        ("letter-extendable", extendable_to),
    ];

    notes
        .into_iter()
        .filter_map(|(id, day)| Some(say(view, lang, id, day?)))
        .collect()
}

/// Returns the steps in the order in which they were noted, each as a day, a sentence and the
/// step's index.
pub fn history(view: &LetterJson, lang: Lang) -> Vec<(Day, String, Option<usize>)> {
    let mut lines = Vec::new();
    let posted = view.proceeding.posted();
    for (place, step) in view.proceeding.steps.iter().enumerate() {
        let id = format!("letter-step-{}", step.what.word());
        if let Some(sent) = posted
            .iter()
            .find(|posted| posted.place == place)
            .map(|posted| posted.sent)
        {
            let by = sent.by.map_or("", Medium::word);
            let id = sent
                .by
                .filter(|by| by.needs_no_letter())
                .map_or(id, |by| format!("letter-step-by-{}", by.word()));
            lines.push((
                sent.on,
                Messages::of(lang).text(msg!(id, by, ..facts(view, lang, sent.on))),
                Some(place),
            ));
            lines.extend(
                sent.received
                    .map(|day| (day, say(view, lang, "letter-step-arrived", day), None)),
            );
        } else if !step.what.is_letter()
            && !matches!(
                step.what,
                StepKind::Sent | StepKind::Checked | StepKind::Bounced
            )
        {
            lines.push((step.on, say(view, lang, &id, step.on), Some(place)));
        }

        let replies = view
            .proceeding
            .written_back()
            .filter(|own| own.after == place as u64 + 1);
        lines
            .extend(replies.map(|own| (own.mailing.day(), own_reply_title(view, lang, own), None)));
    }
    lines
}

/// Where one of the person's replies went, and what became of it.
pub fn own_reply_title(view: &LetterJson, lang: Lang, own: &OwnReply) -> String {
    let id = match own.mailing.outcome {
        MailingOutcome::Sent => "letter-own-is-sent",
        MailingOutcome::Bounced => "letter-own-is-bounced",
        MailingOutcome::Unknown | MailingOutcome::Refused => "letter-own-is-in-doubt",
    };
    let to = if own.mailing.to.is_empty() {
        &view.proceeding.who
    } else {
        &own.mailing.to
    };
    Messages::of(lang).text(msg!(id, to))
}

/// What the person must know before a letter goes out.
pub fn warnings(view: &LetterJson, lang: Lang, step: &LetterStep) -> Vec<String> {
    let messages = Messages::of(lang);
    let proceeding = &view.proceeding;
    let is_unreachable =
        step.address.is_empty() && step.letter.iter().all(|letter| letter.email.is_empty());
    let is_misplaced = proceeding.is_about_contract()
        && step
            .letter
            .iter()
            .any(|letter| is_privacy_mailbox(&letter.email));

    let consequence = match proceeding.move_notice() {
        Some(moving) => format!("letter-warn-move-{}", moving.role.word()),
        None if proceeding
            .notice
            .as_ref()
            .is_some_and(|notice| notice.kind.is_tenancy()) =>
        {
            "letter-warn-tenancy".to_owned()
        }
        None => format!("letter-warn-{}", proceeding.topic()),
    };

    let ids = [
        (step.what == StepKind::Request && messages.has(&consequence))
            .then_some(consequence.as_str()),
        (step.what == StepKind::Escalation).then_some("letter-company-first"),
        step.foreign.then_some("letter-foreign"),
        step.guessed.then_some("letter-guessed"),
        is_misplaced.then_some("letter-privacy-mailbox"),
        (is_unreachable && step.what != StepKind::Complaint).then_some("letter-no-recipient"),
    ];
    let tables = [proceeding.topic(), proceeding.family()];
    let legal = match step.what {
        StepKind::Request => law::text(proceeding.law, lang, &tables, "warning"),
        StepKind::Complaint => law::text(proceeding.law, lang, &tables, "complaint_warning"),
        _ => None,
    };

    let mut notes: Vec<String> = ids
        .into_iter()
        .flatten()
        .map(|id| say(view, lang, id, step.on))
        .chain(legal)
        .collect();
    if step.what == StepKind::Request {
        notes.extend(ending(view, lang));
    }
    notes
}

/// Why a letter that Allod tried to send still waits.
pub fn mishap_note(view: &LetterJson, lang: Lang) -> Option<String> {
    let mailing = view.proceeding.mishap()?;
    let id = if mailing.outcome == MailingOutcome::Unknown {
        "letter-mail-unknown"
    } else {
        "letter-mail-bounced"
    };
    Some(Messages::of(lang).text(msg!(
        id,
        address = &mailing.to,
        ..facts(view, lang, mailing.day())
    )))
}

/// What a reply is, and the address that it gives as its sender.
pub fn reply_title(lang: Lang, reply: &LetterReply) -> String {
    let id = match reply.kind {
        ReplyKind::Bounce => "letter-reply-is-bounce",
        _ if reply.delayed => "letter-reply-is-delay",
        ReplyKind::Automatic => "letter-reply-is-automatic",
        ReplyKind::Reply => "letter-reply-is-reply",
    };
    Messages::of(lang).text(msg!(
        id,
        from = &reply.from,
        address = &reply.undelivered_to
    ))
}

/// How far a reply can be trusted, and what became of it.
pub fn reply_notes(view: &LetterJson, lang: Lang, reply: &LetterReply) -> Vec<String> {
    let is_filed = view.proceeding.has_filed(reply);
    let is_unsure = !reply.sure && reply.may_answer();
    let notes = [
        (reply.sure && reply.may_answer()).then_some("letter-reply-sure"),
        is_unsure.then_some(match reply.matched_by {
            ReplyMatch::Thread => "letter-reply-unsure-thread",
            ReplyMatch::Reference => "letter-reply-unsure-reference",
        }),
        reply.cut.then_some("letter-reply-cut"),
        if is_filed {
            Some("letter-reply-filed")
        } else {
            reply.aside.then_some("letter-reply-aside")
        },
    ];

    let resent = view.proceeding.resent(reply).map(|mailing| {
        Messages::of(lang).text(msg!(
            "letter-reply-resent",
            address = &mailing.to,
            ..facts(view, lang, mailing.day())
        ))
    });
    notes
        .into_iter()
        .flatten()
        .map(|id| say(view, lang, id, reply.day()))
        .chain(resent)
        .collect()
}

/// Which law the letters follow, and how old Allod's knowledge of it is.
pub fn law_note(view: &LetterJson, lang: Lang) -> String {
    if let Some(notice) = &view.proceeding.notice {
        return contracts::source_note(notice, lang);
    } else if view.proceeding.move_notice().is_some() {
        return Messages::of(lang).text("letter-cites-nothing");
    }

    let law = Messages::of(lang).text(format!("letter-law-{}", view.proceeding.law.word()));
    Messages::of(lang).text(msg!(
        "letter-law-note",
        law,
        ..facts(view, lang, LAWS.as_of)
    ))
}

/// The next deadline as an iCalendar event with an alarm. A later one replaces it in the calendar.
pub fn ics(view: &LetterJson, lang: Lang) -> Option<Vec<u8>> {
    if matches!(
        view.standing.next.known(),
        Some(NextStep::Nothing | NextStep::Send | NextStep::Resume)
    ) {
        return None;
    }

    let day = view.standing.next_on;
    let compact = |day: Day| String::from(day).replace('-', "");
    let summary = say(view, lang, "letter-event", day)
        .replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,");

    // Fifteen characters always fit into the 75 bytes of a line.
    let summary = summary
        .chars()
        .chunks(15)
        .into_iter()
        .map(String::from_iter)
        .join("\n ");
    let uid = &view.proceeding.request;
    let sequence = view.proceeding.steps.len();
    let stamp = compact(view.standing.today);
    let start = compact(day);
    let end = compact(day.plus(1));

    let event = format!(
        "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Allod//Requests//EN\nBEGIN:VEVENT\nUID:{uid}\n\
         SEQUENCE:{sequence}\n\
         DTSTAMP:{stamp}T000000Z\nDTSTART;VALUE=DATE:{start}\nDTEND;VALUE=DATE:{end}\nSUMMARY:{summary}\n\
         BEGIN:VALARM\nACTION:DISPLAY\nDESCRIPTION:{summary}\nTRIGGER:-P2DT15H\n\
         END:VALARM\nEND:VEVENT\nEND:VCALENDAR\n"
    );
    Some(event.replace('\n', "\r\n").into_bytes())
}

/// One of a request's questions, or a path that it names, in the reader's words.
pub fn question(lang: Lang, asked: &str) -> String {
    Messages::of(lang)
        .find(&format!("letter-question-{asked}"))
        .unwrap_or_else(|| label(asked, lang))
}

/// What happened to a file of an answer.
pub fn filed(file: &AnswerFile) -> Message {
    msg!(
        "letter-file",
        name = &file.name,
        kept = &file.kept,
        count = file.records
    )
}

/// A path in words that a company understands: `City` for `contact/me/city`.
pub fn label(path: &str, lang: Lang) -> String {
    if let Ok(Path::Field(FieldPath { record, field })) = path.replace('*', "any").parse()
        && let Some(line) = Schema::of(&record.kind).and_then(|schema| schema.field(&field))
    {
        return lang.pick(&line.en, &line.fr).clone();
    }
    path.split(['/', '_'])
        .filter(|part| !["*", "me"].contains(part))
        .join(" ")
}
