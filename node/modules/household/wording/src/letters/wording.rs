//! Puts the state and deadlines of a request by letter into sentences and calendar events.

use allod_api::{
    AnswerFile, ClockStart, Day, EarlierRequest, Law, LetterJson, LetterReply, LetterStep,
    MailingOutcome, Medium, MoveRole, NextStep, OwnReply, Proceeding, ReplyKind, ReplyMatch,
    RequestState, RightWord, StepKind, Word, is_privacy_mailbox, placeholder_id,
};
use allod_messages::{Facts, Lang, Message, Messages, letter_format::long_date};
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

/// The facts that every sentence about a request may use.
pub fn facts(view: &LetterJson, lang: Lang, day: Day) -> Facts {
    facts!(
        peer = &view.proceeding.who,
        id = view.proceeding.reference(),
        authority = &view.proceeding.authority,
        to = &view.standing.next_to,
        day = long_date(day.0, lang),
        days = day.days_since(view.standing.today).unsigned_abs(),
        post = LAWS.post_days.unsigned_abs()
    )
}

/// A sentence about when the contract ends. Returns `None` unless the request is a cancellation
/// that was neither refused nor withdrawn.
pub fn contract_end_note(view: &LetterJson, lang: Lang) -> Option<String> {
    let proceeding = &view.proceeding;
    let state = &view.standing.state;
    if proceeding.right != RightWord::Cancel || state.is_void() {
        return None;
    }

    Some(match standing::last_day(proceeding, view.standing.today) {
        None => Messages::of(lang).text("letter-ends-unknown"),
        Some(day) if *state == RequestState::Draft => {
            sentence(view, lang, "letter-ends-if-today", day)
        }
        Some(day) if proceeding.stated_end().is_some() => {
            sentence(view, lang, "letter-ends-said", day)
        }
        Some(day) if day < view.standing.today => sentence(view, lang, "letter-ended-likely", day),
        Some(day) => sentence(view, lang, "letter-ends-likely", day),
    })
}

/// Sentences that explain the deadline: from which day it is counted, by when the company must
/// confirm receipt, and how far it can be extended. They are given only while the next step is a
/// reminder, except for one note about a pause under UK law.
pub fn clock_notes(view: &LetterJson, lang: Lang) -> Vec<String> {
    let standing = &view.standing;
    if standing.state == RequestState::Paused && view.proceeding.law == Law::Uk {
        return vec![sentence(
            view,
            lang,
            "letter-pause-restarts",
            standing.today,
        )];
    }
    if standing.next != NextStep::Remind {
        return Vec::new();
    }

    let counted_id = match &standing.counted_from {
        Word::Known(ClockStart::Received) => "letter-counted-received",
        Word::Known(ClockStart::Sent) => "letter-counted-sent",
        Word::Known(ClockStart::Post) => "letter-counted-post",
        Word::Unknown(word) => &placeholder_id("letter-counted", word),
    };
    let mut notes = vec![sentence(view, lang, counted_id, standing.start)];

    if let Some(day) = standing.confirm_by
        && day >= standing.today
    {
        notes.push(sentence(view, lang, "letter-confirm-by", day));
    }
    if let Some(day) = standing.extendable_to
        && !view.is_next_step_due()
    {
        notes.push(sentence(view, lang, "letter-extendable", day));
    }
    notes
}

/// Returns the lines of a request's history in the order in which they were recorded. Each is a
/// day, a sentence and the index of its step, which is `None` for a letter's arrival and for a
/// reply that the person sent.
pub fn history(view: &LetterJson, lang: Lang) -> Vec<(Day, String, Option<usize>)> {
    let mut lines = Vec::new();
    let posted = view.proceeding.posted_letters();
    for (index, step) in view.proceeding.steps.iter().enumerate() {
        if let Some(letter) = posted.iter().find(|letter| letter.index == index) {
            let sent = letter.sent;
            lines.push((sent.on, sent_sentence(view, lang, step, sent), Some(index)));
            if let Some(day) = sent.received {
                lines.push((day, sentence(view, lang, "letter-step-arrived", day), None));
            }
        } else if !step.what.is_letter()
            && let Some(id) = step_id(step.what)
        {
            lines.push((step.on, sentence(view, lang, id, step.on), Some(index)));
        }

        for reply in view.proceeding.sent_own_replies() {
            if reply.after == index as u64 + 1 {
                lines.push((
                    reply.mailing.day(),
                    own_reply_title(view, lang, reply),
                    None,
                ));
            }
        }
    }
    lines
}

/// Says which letter went out, and in which way.
fn sent_sentence(view: &LetterJson, lang: Lang, written: &LetterStep, sent: &LetterStep) -> String {
    let id = match sent.by {
        Some(Medium::Button) => "letter-step-by-button",
        Some(Medium::Insurer) => "letter-step-by-insurer",
        _ => step_id(written.what).unwrap_or_default(),
    };
    let by = sent.by.map_or("", Medium::word);
    Messages::of(lang).text(msg!(id, by, ..facts(view, lang, sent.on)))
}

/// The id of a step's line in the history, unless it only qualifies another step.
fn step_id(kind: StepKind) -> Option<&'static str> {
    match kind {
        StepKind::Request => Some("letter-step-request"),
        StepKind::Reminder => Some("letter-step-reminder"),
        StepKind::Escalation => Some("letter-step-escalation"),
        StepKind::Complaint => Some("letter-step-complaint"),
        StepKind::Paused => Some("letter-step-paused"),
        StepKind::Resumed => Some("letter-step-resumed"),
        StepKind::Extended => Some("letter-step-extended"),
        StepKind::Answered => Some("letter-step-answered"),
        StepKind::Partly => Some("letter-step-partly"),
        StepKind::Refused => Some("letter-step-refused"),
        StepKind::Withdrawn => Some("letter-step-withdrawn"),
        StepKind::Sent | StepKind::Checked | StepKind::Bounced => None,
    }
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
    let proceeding = &view.proceeding;
    let is_unreachable =
        step.address.is_empty() && step.letter.iter().all(|letter| letter.email.is_empty());
    let is_misplaced = proceeding.is_about_contract()
        && step
            .letter
            .iter()
            .any(|letter| is_privacy_mailbox(&letter.email));

    let mut ids = Vec::new();
    match step.what {
        StepKind::Request => ids.extend(consequence_id(proceeding)),
        StepKind::Escalation => ids.push("letter-company-first"),
        _ => {}
    }
    if step.foreign {
        ids.push("letter-foreign");
    }
    if step.guessed {
        ids.push("letter-guessed");
    }
    if is_misplaced {
        ids.push("letter-privacy-mailbox");
    }
    if is_unreachable && step.what != StepKind::Complaint {
        ids.push("letter-no-recipient");
    }

    let mut notes: Vec<String> = ids
        .into_iter()
        .map(|id| sentence(view, lang, id, step.on))
        .collect();
    let tables = [proceeding.topic(), proceeding.family()];
    match step.what {
        StepKind::Request => {
            if let Some(earlier) = &view.earlier {
                notes.insert(0, earlier_note(&proceeding.who, earlier, lang));
            }
            notes.extend(law::find_text(proceeding.law, lang, &tables, "warning"));
            notes.extend(contract_end_note(view, lang));
        }
        StepKind::Complaint => {
            notes.extend(law::find_text(
                proceeding.law,
                lang,
                &tables,
                "complaint_warning",
            ));
        }
        _ => {}
    }
    notes
}

/// The id of the warning about what this request brings about, if it needs one.
fn consequence_id(proceeding: &Proceeding) -> Option<&'static str> {
    if let Some(moving) = proceeding.move_notice() {
        return (moving.role == MoveRole::Energy).then_some("letter-warn-move-energy");
    }

    let is_tenancy = proceeding
        .notice
        .as_ref()
        .is_some_and(|notice| notice.kind.is_tenancy());
    match proceeding.right {
        _ if is_tenancy => Some("letter-warn-tenancy"),
        RightWord::Erase => Some("letter-warn-erase"),
        RightWord::Cancel => Some("letter-warn-cancel"),
        RightWord::Restrict => Some("letter-warn-restrict"),
        _ => None,
    }
}

/// Names the open request to the company `peer` that a new one would repeat.
#[must_use]
pub fn earlier_note(peer: &str, earlier: &EarlierRequest, lang: Lang) -> String {
    let sentence = if earlier.sent {
        "letter-earlier-sent"
    } else {
        "letter-earlier-draft"
    };
    let day = long_date(earlier.on.0, lang);
    Messages::of(lang).text(msg!(sentence, peer, day, id = &earlier.request))
}

/// A sentence about a failed attempt to mail the letter, if the mail bounced or its outcome is
/// unknown.
pub fn mishap_note(view: &LetterJson, lang: Lang) -> Option<String> {
    let mailing = view.proceeding.failed_mailing()?;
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
    let mut ids = Vec::new();
    if reply.may_answer() {
        ids.push(match reply.matched_by {
            _ if reply.sure => "letter-reply-sure",
            ReplyMatch::Thread => "letter-reply-unsure-thread",
            ReplyMatch::Reference => "letter-reply-unsure-reference",
        });
    }
    if reply.cut {
        ids.push("letter-reply-cut");
    }
    if view.proceeding.has_filed(reply) {
        ids.push("letter-reply-filed");
    } else if reply.aside {
        ids.push("letter-reply-aside");
    }

    let mut notes: Vec<String> = ids
        .into_iter()
        .map(|id| sentence(view, lang, id, reply.day()))
        .collect();
    if let Some(mailing) = view.proceeding.mailing_after_bounce(reply) {
        notes.push(Messages::of(lang).text(msg!(
            "letter-reply-resent",
            address = &mailing.to,
            ..facts(view, lang, mailing.day())
        )));
    }
    notes
}

/// Which law the letters follow, and how old Allod's knowledge of it is.
pub fn law_note(view: &LetterJson, lang: Lang) -> String {
    if let Some(notice) = &view.proceeding.notice {
        return contracts::source_note(notice, lang);
    } else if view.proceeding.move_notice().is_some() {
        return Messages::of(lang).text("letter-cites-nothing");
    }

    let law = Messages::of(lang).text(match view.proceeding.law {
        Law::Eu => "letter-law-eu",
        Law::Fr => "letter-law-fr",
        Law::Uk => "letter-law-uk",
        Law::California => "letter-law-california",
    });
    Messages::of(lang).text(msg!(
        "letter-law-note",
        law,
        ..facts(view, lang, LAWS.as_of)
    ))
}

/// The next deadline as an iCalendar event with an alarm. A later one replaces it in the calendar.
pub fn calendar_event(view: &LetterJson, lang: Lang) -> Option<Vec<u8>> {
    if matches!(
        view.standing.next.known(),
        Some(NextStep::Nothing | NextStep::Send | NextStep::Resume)
    ) {
        return None;
    }

    let day = view.standing.next_on;
    let compact = |day: Day| String::from(day).replace('-', "");
    let summary = ics_text(&sentence(view, lang, "letter-event", day));
    let uid = &view.proceeding.request;
    let sequence = view.proceeding.steps.len();
    let stamp = compact(view.standing.today);
    let start = compact(day);
    let end = compact(day.add_days(1));

    // The alarm rings two days and fifteen hours before the day begins: at 09:00, three days ahead.
    let event = format!(
        "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Allod//Requests//EN\nBEGIN:VEVENT\nUID:{uid}\n\
         SEQUENCE:{sequence}\n\
         DTSTAMP:{stamp}T000000Z\nDTSTART;VALUE=DATE:{start}\nDTEND;VALUE=DATE:{end}\n\
         SUMMARY:{summary}\n\
         BEGIN:VALARM\nACTION:DISPLAY\nDESCRIPTION:{summary}\nTRIGGER:-P2DT15H\n\
         END:VALARM\nEND:VEVENT\nEND:VCALENDAR\n"
    );
    Some(event.replace('\n', "\r\n").into_bytes())
}

/// Escapes a text for iCalendar, and folds it into lines (RFC 5545 §3.1 and §3.3.11).
fn ics_text(text: &str) -> String {
    let escaped = text
        .replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,");

    // Fifteen characters always fit into the 75 bytes of a line.
    let lines = escaped.chars().chunks(15);
    lines.into_iter().map(String::from_iter).join("\n ")
}

/// One of a request's questions, or a path that it names, in the reader's words.
pub fn question_text(lang: Lang, asked: &str) -> String {
    let id = match asked {
        "copy" => "letter-question-copy",
        "purposes" => "letter-question-purposes",
        "source" => "letter-question-source",
        "recipients" => "letter-question-recipients",
        "retention" => "letter-question-retention",
        path => return path_label(path, lang),
    };
    Messages::of(lang).text(id)
}

/// What happened to a file of an answer.
pub fn filed_file_message(file: &AnswerFile) -> Message {
    msg!(
        "letter-file",
        name = &file.name,
        kept = &file.kept,
        count = file.records
    )
}

/// A path in words that a company understands: `City` for `contact/me/city`.
pub fn path_label(path: &str, lang: Lang) -> String {
    if let Ok(Path::Field(FieldPath { record, field })) = path.replace('*', "any").parse()
        && let Some(line) = Schema::for_kind(&record.kind).and_then(|schema| schema.field(&field))
    {
        return lang.pick(&line.en, &line.fr).clone();
    }
    path.split(['/', '_'])
        .filter(|part| !["*", "me"].contains(part))
        .join(" ")
}

/// A sentence about this request and a day. The terminal and the page use the same ones.
pub fn sentence(view: &LetterJson, lang: Lang, id: &str, day: Day) -> String {
    Messages::of(lang).text(msg!(id, ..facts(view, lang, day)))
}
