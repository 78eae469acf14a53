//! `letter show` for a request by letter: its deadlines, its history and its replies.

use allod_api::{
    ClockStart, Day, LetterJson, LetterReply, LetterStep, NextStep, RequestState, RightWord,
};
use allod_cli::terminal::{
    CliResult, Row,
    formatting::format_utc_day,
    row::print_table,
    screen::{lang, print, print_lines, print_message, print_properties, translate},
};
use allod_household_wording::letters::{standing, wording};
use allod_messages::plain;
use allod_runtime::failure::Failure;
use itertools::Itertools;

use super::writing::sending_hint;
use crate::letter_files::stop_cause;

/// Prints a request in full. `properties` are those that every request has.
pub fn show(mut properties: Row, view: &LetterJson) -> CliResult {
    let proceeding = &view.proceeding;
    properties.extend(deadline_row(view));
    properties.extend(outcome_row(view));
    print_properties(&properties)?;

    let history = wording::history(view, lang());
    if !history.is_empty() {
        print("")?;
    }
    print_table(history, |(day, event, index)| {
        history_row(day, &event, index.map(|index| &proceeding.steps[index]))
    })?;

    for reply in proceeding.replies_by_arrival() {
        print("")?;
        print_lines(quote_reply(view, reply))?;
        if proceeding.is_open(reply) {
            let id = proceeding.reference();
            print_message(msg!("letter-how-reply", id, reply = &reply.reply))?;
        }
    }

    let mut notes = warnings(view);
    notes.extend(next_command_hint(view));
    if !notes.is_empty() {
        print("")?;
    }
    print_lines(notes)
}

/// The lines that show a reply. A bar stands before its sender's words, so that they can't pass for
/// Allod's.
pub fn quote_reply(view: &LetterJson, reply: &LetterReply) -> Vec<String> {
    let day = format_day(reply.day());
    let mut lines = vec![format!("{day}  {}", wording::reply_title(lang(), reply))];
    for note in wording::reply_notes(view, lang(), reply) {
        lines.push(format!("  {note}"));
    }

    for line in [reply.subject.as_str(), ""]
        .into_iter()
        .chain(reply.text.lines())
    {
        lines.push(format!("  | {}", plain(line)).trim_end().to_owned());
    }

    if !reply.files.is_empty() {
        let files = translate(msg!("letter-reply-files", files = reply.files.join(", ")));
        lines.push(format!("  {files}"));
    }
    lines
}

/// Formats a day as the other dates of a table.
pub fn format_day(day: Day) -> String {
    format_utc_day(&day.noon())
}

/// The dates that matter until the next step.
fn deadline_row(view: &LetterJson) -> Row {
    let standing = &view.standing;
    match standing.next.known() {
        Some(NextStep::Remind) => {
            let start_label = match standing.counted_from.known() {
                Some(ClockStart::Received) => "letter-column-from-arrival",
                Some(ClockStart::Post) => "letter-column-from-estimate",
                Some(ClockStart::Sent) | None => "letter-column-from-sending",
            };
            let confirm_by = standing.confirm_by.filter(|day| *day >= standing.today);
            // A company can extend only before the deadline.
            let extendable_to = if view.is_next_step_due() {
                None
            } else {
                standing.extendable_to
            };
            row! {
                start_label => format_day(standing.start),
                "letter-column-confirm-by" => confirm_by.map(format_day),
                "letter-column-extendable" => extendable_to.map(format_day),
            }
        }
        Some(NextStep::Complain) => row! {
            "letter-column-complain-after" => format_day(standing.next_on),
            "letter-column-complain-to" => standing.next_to,
        },
        Some(NextStep::Inquire) => row! {
            "letter-column-update-by" => format_day(standing.next_on),
            "letter-column-complain-to" => standing.next_to,
        },
        _ => Row::new(),
    }
}

/// The end of a cancelled contract, and the questions that a reply seems to leave open.
fn outcome_row(view: &LetterJson) -> Row {
    let proceeding = &view.proceeding;
    let state = &view.standing.state;
    let mut row = Row::new();

    if proceeding.right == RightWord::Cancel && !state.is_void() {
        let label = if proceeding.stated_end().is_some() {
            "letter-column-end"
        } else {
            "letter-column-likely-end"
        };
        let last_day = standing::last_day(proceeding, view.standing.today);
        row.extend(row! { label => last_day.map(format_day) });
    }

    if matches!(
        state.known(),
        Some(RequestState::Answered | RequestState::Partly)
    ) {
        let missing = view.standing.missing.iter();
        let questions = missing.map(|asked| wording::question_text(lang(), asked));
        row.extend(row! { "letter-column-missing" => questions.collect_vec() });
    }
    row
}

/// One event of the history, with the details of its step if it has one.
fn history_row(day: Day, event: &str, step: Option<&LetterStep>) -> Row {
    let files = step.map_or(&[][..], |step| &step.found.files);
    let records: u64 = files.iter().map(|file| file.records).sum();
    row! {
        "column-at" => format_day(day),
        "column-what" => event,
        "rights-column-ground" => step.map(|step| &step.ground),
        "rights-column-text" => step.map(|step| &step.text),
        "rights-column-passed" => step.map(|step| &step.told),
        "column-files" => files.iter().map(|file| &file.name).join(", "),
        "letter-column-records" => (!files.is_empty()).then_some(records),
    }
}

/// What went wrong with the request's files, mails and replies, and what a pause means in the UK.
fn warnings(view: &LetterJson) -> Vec<String> {
    let mut warnings = view
        .proceeding
        .steps
        .iter()
        .flat_map(file_warnings)
        .collect_vec();
    if view.is_full() {
        warnings.push(translate("letter-replies-full"));
    }
    warnings.extend(wording::mishap_note(view, lang()));
    if view.standing.state == RequestState::Paused {
        warnings.extend(wording::clock_notes(view, lang()));
    }
    warnings
}

/// One warning for each way in which a file of this step was not stored or imported in full.
pub fn file_warnings(step: &LetterStep) -> Vec<String> {
    let mut warnings = Vec::new();
    for file in &step.found.files {
        if file.kept.is_empty() || file.would_leave {
            warnings.push(translate(wording::filed_file_message(file)));
        }
        if file.would_leave {
            warnings.push(translate("node-import-would-leave"));
        }
        if let Some(cause) = stop_cause(file) {
            let failure = Failure::from_stopped_reader(cause, &file.name);
            warnings.push(translate(msg!(failure.id, ..failure.facts.into())));
        }
    }
    warnings
}

/// Names the command that moves the request on, if there is one.
fn next_command_hint(view: &LetterJson) -> Option<String> {
    let LetterJson {
        proceeding,
        standing,
        ..
    } = view;
    // Such a reply is shown with the command that files it.
    let has_likely_answer = proceeding
        .replies
        .iter()
        .any(|reply| proceeding.is_open(reply) && !reply.is_doubtful());

    let hint_id = match standing.next.known() {
        Some(NextStep::Send) => return Some(sending_hint(view)),
        Some(NextStep::Resume) => "letter-how-resume",
        Some(NextStep::Remind) if view.is_next_step_due() => "letter-how-remind",
        Some(NextStep::Complain) if view.is_next_step_due() => "letter-how-complain",
        Some(NextStep::Nothing) => match standing.state.known()? {
            RequestState::Answered if !standing.missing.is_empty() => "letter-how-remind",
            RequestState::Partly => "letter-how-remind",
            RequestState::Refused => "letter-how-complain",
            _ => return None,
        },
        _ if has_likely_answer => return None,
        _ => "letter-how-answer",
    };
    Some(translate(msg!(hint_id, id = proceeding.reference())))
}
