//! The screen of a request by letter: its facts, its next step, its replies and its history.

use allod_api::{Day, LetterJson, NextStep, RequestState, StepKind};
use allod_household_wording::letters::{
    standing,
    wording::{self, question_text},
};
use allod_messages::rights::path;
use allod_page::{
    framework::{
        Choice, Field, PageContext, Tab, bdi, help::Topic, labelled_control, marked, parts::*,
    },
    rights::{
        company_of,
        new_request::request_path,
        quote_if_any, render_passed_to,
        summary::{StateLabel, letter_topic},
    },
};
use axum::response::Response;
use maud::{Html, ToHtml, html};

use super::{
    letter_path, letter_screens, mail, path_below, render_back_link, render_file_field,
    render_file_link,
};
use crate::letter_files as letters;

/// Renders the buttons for a reminder and a complaint about a request that went over Allod.
pub fn render_follow_ups(id: &str) -> Html {
    html! {
        (button_to(path(id) + "/write?what=reminder", "letter-do-remind"))
        (secondary_button_to(path(id) + "/write?what=complaint", "letter-do-complain"))
    }
}

/// The screen of one request. For a draft, that is its letter.
pub fn request_screen(context: &PageContext, view: &LetterJson) -> Response {
    if view.standing.state == RequestState::Draft {
        return letter_screens::stored_letter_screen(context, view, 0);
    }

    let main = html! {
        (questions_card(context, view))
        (mail::emails_card(context, view))
        @if view.standing.state != RequestState::Withdrawn { (card(render_answer_fold(context, view))) }
        (history_card(view))
    };
    context
        .screen(Tab::Companies, letter_topic(view))
        .response(html! {
            (render_back_link(view))
            (header(view))
            (render_notice(context, view))
            (figures(key_dates(view)))
            (sides(main, facts_card(context, view).to_html()))
        })
}

/// The header, whose button is the next step. The other steps are in its menu.
fn header(view: &LetterJson) -> PageHeader {
    let proceeding = &view.proceeding;
    let next = &view.standing.next;
    let can_follow_up = view.standing.state.is_unsatisfied() || *next == NextStep::Complain;
    let reminder = (path_below(view, "write?what=reminder"), "letter-do-remind");
    let complaint = (
        path_below(view, "write?what=complaint"),
        "letter-do-complain",
    );

    let mut steps = Vec::new();
    if *next == NextStep::Send {
        steps.push((
            letter_path(view, proceeding.newest_letter_index()),
            "letter-do-review",
        ));
    } else if can_follow_up {
        steps.push(reminder);
        if !standing::needs_reminder_first(proceeding) {
            steps.push(complaint);
        }
        if *next == NextStep::Complain {
            steps.reverse();
        }
    } else if *next == NextStep::Nothing && is_compared(view) && !view.standing.missing.is_empty() {
        steps.push((reminder.0, "letter-do-missing"));
    }

    let company = name_link(company_of(view), &proceeding.who);
    let mut header = PageHeader::new(letter_topic(view))
        .line(html! { (company) " " (StateLabel::of_letter(view)) });
    let mut menu = Menu::new(letter_topic(view));
    for (index, (link, text)) in steps.into_iter().enumerate() {
        if index == 0 {
            header = header.action(button_to(link, text));
        } else {
            menu = menu.link(link, text);
        }
    }
    header.menu(add_rare_actions(menu, view))
}

fn add_rare_actions(mut menu: Menu, view: &LetterJson) -> Menu {
    let next = &view.standing.next;
    if *next != NextStep::Nothing && *next != NextStep::Send {
        if view.standing.state != RequestState::Paused && !view.is_next_step_due() {
            menu = menu.link(path_below(view, "calendar"), "letter-do-calendar");
        }
        menu = menu.link(path_below(view, "sent"), "letter-do-dates");
    }
    if mail::can_write_unprompted(view) {
        menu = menu.link(path_below(view, "reply"), "letter-own-do-other");
    }
    if *next == NextStep::Nothing && is_compared(view) {
        let erasure = request_path(&view.proceeding.addressee(), "erase");
        menu = menu.link(erasure, "page-answer-erase");
    }
    menu
}

/// Renders the warning about a letter or a reply that did not arrive, if there is one.
fn render_notice(context: &PageContext, view: &LetterJson) -> Html {
    let lost_reply = || {
        let own = view.proceeding.lost_reply()?;
        let notice = Notice::warning(bdi(&wording::own_reply_title(view, lang(), own)));
        Some(notice.link(mail::reply_path(view, &own.reply), "letter-own-again"))
    };
    html! { @if let Some(notice) = mail::mishap_notice(context, view).or_else(lost_reply) { (notice) } }
}

fn day_text(day: Day) -> String {
    locale().date_text(day.0)
}

/// The next deadline, and the last day of a cancelled contract.
fn key_dates(view: &LetterJson) -> Vec<Figure> {
    let standing = &view.standing;
    let deadline_label = match standing.next.known() {
        Some(NextStep::Remind) if standing.by_law => Some("letter-reply-due"),
        Some(NextStep::Remind) => Some("letter-reply-asked-by"),
        Some(NextStep::Complain) => Some("letter-column-complain-after"),
        Some(NextStep::Inquire) => Some("letter-column-update-by"),
        _ => None,
    };

    let mut dates = Vec::new();
    if let Some(label) = deadline_label {
        let figure = Figure::new(label, day_text(standing.next_on));
        let days = standing.next_on.days_since(standing.today).unsigned_abs();
        dates.push(if !view.is_next_step_due() {
            figure.hint(msg!("letter-days-left", days))
        } else if standing.next == NextStep::Complain {
            figure
        } else {
            figure.late()
        });
    }

    if is_ending_contract(view) {
        dates.push(match standing::last_day(&view.proceeding, standing.today) {
            Some(day) if view.proceeding.stated_end().is_some() => {
                Figure::new("letter-column-end", day_text(day))
            }
            Some(day) => Figure::new("letter-column-likely-end", day_text(day)),
            None => Figure::new("letter-column-end", say("letter-end-unknown")),
        });
    }
    dates
}

/// Whether the request is a cancellation that was neither refused nor withdrawn.
fn is_ending_contract(view: &LetterJson) -> bool {
    wording::contract_end_note(view, lang()).is_some()
}

/// The facts of the request, with the folded forms that change them.
fn facts_card(context: &PageContext, view: &LetterJson) -> Card {
    let proceeding = &view.proceeding;
    let standing = &view.standing;
    let list = facts(html! {
        (fact("letter-reference", proceeding.reference()))
        @if let Some(notice) = proceeding.notice.as_ref().filter(|notice| !notice.number.is_empty()) {
            (fact("contracts-one", bdi(&notice.number)))
        }
        @if matches!(standing.next.known(), Some(NextStep::Complain | NextStep::Inquire)) {
            (fact("letter-column-complain-to", bdi(&standing.next_to)))
        }
    });

    let clock_notes = wording::clock_notes(view, lang());
    let mut section = Card::untitled().part(list);
    if !clock_notes.is_empty() {
        let notes = html! { @for note in clock_notes { p.hint { (note) } } };
        section = section.part(fold("letter-clock", notes));
    }
    section
        .part(render_clock_fold(context, view))
        .part(render_closing_folds(context, view))
        .footer(help_link(Topic::Letters))
}

/// Renders a folded form that adds the step `what`.
fn render_step_fold(
    context: &PageContext,
    view: &LetterJson,
    summary: &'static str,
    what: StepKind,
    fields: Html,
) -> Html {
    let button = if what == StepKind::Withdrawn {
        "letter-close"
    } else {
        "page-save"
    };
    let fields = html! { (hidden_field("what", what.word())) (fields) };
    context.folded_form(summary, path_below(view, "step"), button, fields)
}

/// Renders the form that stops or resumes the clock, where the law has such a pause.
fn render_clock_fold(context: &PageContext, view: &LetterJson) -> Html {
    let can_pause =
        view.standing.next == NextStep::Remind && standing::deadlines(&view.proceeding).pauses;
    let (summary, what) = if view.standing.state == RequestState::Paused {
        ("letter-if-resumed", StepKind::Resumed)
    } else if can_pause {
        ("letter-if-paused", StepKind::Paused)
    } else {
        return Html::default();
    };

    // The form for an answer has the field with the id `on`.
    let input = html! { input type="date" id=(what.word()) name="on" value=(String::from(view.standing.today)); };
    let fields = html! {
        @if what == StepKind::Paused { (footnote(say_about("letter-if-paused-hint", &view.proceeding.who))) }
        (labelled_control(&what.word(), &say("letter-which-day"), input))
    };
    render_step_fold(context, view, summary, what, fields)
}

/// Renders the forms that correct a contract's last day and that close the request.
fn render_closing_folds(context: &PageContext, view: &LetterJson) -> Html {
    let close = |summary, hint| {
        let hint = footnote(say_about(hint, &view.proceeding.who));
        render_step_fold(context, view, summary, StepKind::Withdrawn, hint)
    };

    html! {
        @if is_ending_contract(view) {
            @let last_day = standing::last_day(&view.proceeding, view.standing.today);
            @let value = last_day.map(String::from).unwrap_or_default();
            @let field = Field::date("ends", "letter-column-end", &value).to_html();
            (render_step_fold(context, view, "letter-ends-correct", StepKind::Checked, field))
            (close("letter-goes-on", "letter-goes-on-hint"))
        } @else if view.standing.next != NextStep::Nothing {
            (close("page-request-withdraw", "letter-if-withdrawn-hint"))
        }
    }
}

fn history_card(view: &LetterJson) -> Card {
    let events = wording::history(view, lang()).into_iter();
    let events = events.map(|(day, event, step_index)| {
        let row = Row::plain(event.to_html()).end(html! { span.hint { (day_text(day)) } });
        match step_index {
            Some(index) => add_step_details(row, view, index),
            None => row,
        }
    });
    Card::new("label-history").part(rows(events))
}

/// Adds the link to a step's letter, or the company's words and files.
fn add_step_details(mut row: Row, view: &LetterJson, index: usize) -> Row {
    let step = &view.proceeding.steps[index];
    if step.letter.is_some() {
        row = row.line(link_to(letter_path(view, index), "letter-read"));
    }
    row = row
        .line(quote_if_any(&step.ground))
        .line(quote_if_any(&step.text))
        .line(render_passed_to(&step.told));

    for file in &step.found.files {
        row = row.line(html! {
            (locale().terminal_line(wording::filed_file_message(file)).unwrap_or_default())
            @if file.would_leave { " " (say("node-import-would-leave")) }
            @if let Some(why) = letters::stop_cause(file) { " " (locale().stopped_text(&file.name, why)) }
            @if let Some((_, id)) = file.kept.split_once('/') { " " (render_file_link(id, &file.name)) }
        });
    }
    row
}

/// Whether there is an answer to compare with the request's questions.
fn is_compared(view: &LetterJson) -> bool {
    let state = view.standing.state.known();
    matches!(state, Some(RequestState::Answered | RequestState::Partly))
        && !standing::questions_and_paths(&view.proceeding).is_empty()
}

/// A card with each question of the request, and whether an answer seems to deal with it.
fn questions_card(context: &PageContext, view: &LetterJson) -> Card {
    if !is_compared(view) {
        return Card::untitled();
    }

    let missing = &view.standing.missing;
    let questions = standing::questions_and_paths(&view.proceeding);
    let choices = html! {
        (footnote("letter-correct-why"))
        fieldset aria-label=(say_text("letter-questions")) {
            @for (index, question) in questions.iter().enumerate() {
                (Choice::checkbox("covers", &format!("q{index}"), question)
                    .checked(!missing.contains(question))
                    .label(question_text(lang(), question).to_html()))
            }
        }
    };

    let found = questions.len() - missing.len();
    Card::new("letter-questions")
        .hint(msg!("letter-compared", found, count = questions.len()))
        .part(rows(
            questions
                .iter()
                .map(|question| question_row(view, question)),
        ))
        .part(render_step_fold(
            context,
            view,
            "letter-correct",
            StepKind::Checked,
            choices,
        ))
}

fn question_row(view: &LetterJson, question: &str) -> Row {
    let mut row = Row::plain(question_text(lang(), question).to_html());

    let steps = view.proceeding.steps.iter();
    let held = Vec::from_iter(
        steps
            .flat_map(|step| &step.found.things)
            .map(String::as_str),
    );
    if question == "copy" && !held.is_empty() {
        row = row
            .line(html! { (marked(held.join(", "))) " " (link_to("/data", "page-answer-yours")) });
    }

    if view
        .standing
        .missing
        .iter()
        .any(|missing| missing == question)
    {
        row.tag(Tone::Plain, "letter-question-open")
    } else {
        row.tag(Tone::Good, "letter-question-found")
    }
}

/// Renders the form that files an answer. It is unfolded while an email may be one.
fn render_answer_fold(context: &PageContext, view: &LetterJson) -> Html {
    let proceeding = &view.proceeding;
    let has_open_email = proceeding
        .replies
        .iter()
        .any(|reply| proceeding.is_open(reply));

    let mut outcomes = vec![
        ("answered", "letter-it-answered"),
        ("partly", "letter-it-partly"),
        ("refused", "letter-it-refused"),
    ];
    if view.standing.extendable_to.is_some() {
        outcomes.push(("extended", "letter-it-extended"));
    }

    let action = context.form_action(path_below(view, "answer"));
    html! {
        details.fold #answer open[has_open_email] {
            summary { (say("letter-record-reply")) }
            form.part method="post" enctype="multipart/form-data" action=(action) {
                (render_answer_source(view))
                (choice_group("letter-answer-says", html! {
                    @for (what, label) in outcomes {
                        (Choice::radio("what", &format!("what-{what}"), what).required(true).label(label))
                    }
                }))
                (Field::text("ground", "letter-answer-ground", ""))
                (secondary_submit("page-save"))
            }
        }
    }
}

/// Asks which email is the answer, or for the files and the day of one that came another way.
fn render_answer_source(view: &LetterJson) -> Html {
    let proceeding = &view.proceeding;
    let mut emails = proceeding.replies_by_arrival();
    emails.retain(|email| proceeding.can_file(email));

    // The browser checks the day, since a form that is sent and refused loses its files.
    let today = String::from(view.standing.today);
    let posted = proceeding.posted_letters();
    let earliest = posted.first().map(|first| String::from(first.sent.on));
    let day = html! {
        input type="date" id="on" name="on" value=(today.as_str()) min=[earliest.as_deref()] max=(today.as_str());
    };
    let by_hand = html! {
        (render_file_field("letter-answer-file"))
        (labelled_control("on", &say("letter-answer-on"), day))
    };
    if emails.is_empty() {
        return by_hand;
    }

    // An email that a stranger may have written is never chosen for the user.
    let likely = emails
        .iter()
        .rposition(|email| email.sure && proceeding.is_open(email));
    let choices = html! {
        @for (index, email) in emails.iter().enumerate() {
            @let hint = html! {
                (day_text(email.day())) ", " (quoted(&email.subject))
                @if !email.sure { " " (tag(Tone::Doubt, "page-domain-unverified")) }
                @if !email.files.is_empty() { br; (say("letter-answer-imports")) }
            };
            (Choice::radio("reply", &format!("mail{index}"), &email.reply)
                .checked(likely == Some(index))
                .label(with_hint(bdi(&wording::reply_title(lang(), email)), hint)))
        }
        (Choice::radio("reply", "elsewhere", "").required(true).label("letter-answer-elsewhere"))
        div.if-ticked { div.part { (by_hand) } }
    };
    choice_group("letter-answer-which", choices)
}
