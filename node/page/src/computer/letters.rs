//! Screen that shows the progress of a request by letter, and files its answer.

mod channel_choice;
mod contract_notices;
mod draft;
mod letter_screens;
mod mail;
pub mod news;
mod reply_screen;
mod terms;

use allod_api::{
    ANSWER_FILE_KIND, AddLetterStep, AnswerContents, LetterJson, LetterStep, Medium, NextStep,
    RequestState, ShowRight, StepKind, Url, to_texts,
};
use allod_client::letters;
use allod_messages::{
    letter_format::{attachment, long_date},
    letters::{
        standing,
        wording::{self, question_text},
    },
    rights::path,
};
use axum::{
    extract::{DefaultBodyLimit, Multipart, Path},
    response::Response,
    routing,
};
use itertools::chain;
use maud::{Markup, Render, html};

use crate::{
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes, Tab, bdi, marked,
        not_found_screen, parse_choice, parts::*, redirect,
    },
    rights::new_request::request_path,
};

/// The limit for all files of one answer together.
const FILES_MAX_BYTES: usize = 256 * 1024 * 1024;

pub fn routes() -> Routes {
    Routes::new()
        .post("/requests", channel_choice::send)
        .get("/requests/new", channel_choice::new)
        .get("/terms/letter", terms::by_letter)
        .post(contract_notices::PATH, contract_notices::send)
        .get("/requests/{id}/letter/{place}", letter_screens::read)
        .get_post(
            "/requests/{id}/write",
            letter_screens::preview,
            letter_screens::preview,
        )
        .get("/requests/{id}/sent", letter_screens::sending)
        .post("/requests/{id}/send", mail::send)
        .post("/requests/{id}/aside", mail::set_aside)
        .get("/requests/{id}/reply", reply_screen::write)
        .route(
            "/requests/{id}/reply/preview",
            routing::post(reply_screen::preview).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)),
        )
        .post("/requests/{id}/reply/send", reply_screen::send)
        .post("/requests/{id}/step", step)
        .route(
            "/requests/{id}/answer",
            routing::post(file_answer).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)),
        )
        .get("/requests/{id}/calendar", calendar)
        .get("/requests/file/{id}", kept_file)
}

async fn load(context: &PageContext, id: &str) -> Result<LetterJson, PageError> {
    let request = context.call(ShowRight::new(id)).await?;
    request.letter.ok_or_else(|| redirect(path(id)).into())
}

/// The step that a form describes.
fn step_of(id: &str, sent: &FormData) -> AddLetterStep {
    AddLetterStep::new(
        id,
        parse_choice::<StepKind>(sent.value("what")).unwrap_or_default(),
    )
    .by(parse_choice::<Medium>(sent.value("by")).ok())
    .found(AnswerContents {
        covers: to_texts(sent.values("covers")),
        ..AnswerContents::default()
    })
    .named(sent.has("named"))
    .lang(lang().as_str())
    .on(sent.value("on"))
    .received(sent.value("received"))
    .ends(sent.value("ends"))
    .ground(sent.value("ground"))
    .text(sent.value("text"))
}

/// The address of one of the request's screens or forms.
fn below(view: &LetterJson, rest: &str) -> String {
    format!("{}/{rest}", path(&view.proceeding.request))
}

/// The screen of the letter at this place.
fn letter_path(view: &LetterJson, place: usize) -> String {
    below(view, &format!("letter/{place}"))
}

/// Renders an unfolded form that adds the step `what`.
fn step_form(
    context: &PageContext,
    view: &LetterJson,
    what: StepKind,
    button: impl Phrase,
    fields: Markup,
) -> Markup {
    let button = value_button("what", &what.word(), button);
    context.unfolded_form(
        below(view, "step"),
        html! { (fields) div.actions { (button) } },
    )
}

/// Renders the link to a file that came with an answer.
fn file_link(id: &str, name: &str) -> Markup {
    link_to(
        Url::new("/requests/file").segment(id),
        with_screen_reader_text("letter-open-file", name),
    )
}

async fn step(context: PageContext, id: String, sent: FormData) -> PageResult {
    let step = step_of(&id, &sent);
    let home = path(&id);
    let sending = Url::new(&home)
        .literal_segment("sent")
        .with_param("by", sent.value("by"));
    let before = if step.what == StepKind::Sent {
        sending.as_str()
    } else {
        &home
    };
    context.call_or_redirect(&step, before).await?;
    if !step.what.is_letter() {
        return Ok(redirect(&home));
    }

    let view = load(&context, &id).await?;
    let is_mailed = step.by == Some(Medium::Email)
        && view
            .outgoing
            .is_some_and(|outgoing| !outgoing.from.is_empty());
    let letter = format!("{home}/letter/{}", view.proceeding.newest_letter_index());
    Ok(redirect(if is_mailed { &letter } else { sending.as_str() }))
}

async fn file_answer(context: PageContext, Path(id): Path<String>, form: Multipart) -> PageResult {
    let view = load(&context, &id).await?;
    let broken = |_| context.redirect_with_message(path(&id), failure_text("letter-upload-failed"));
    let (sent, files) = FormData::from_multipart(form).await.map_err(broken)?;

    // A mail has its own day, so the form hides that field while one is chosen.
    let step = match sent.non_empty("reply") {
        Some(reply) => step_of(&id, &sent).reply(reply).on(""),
        None => step_of(&id, &sent),
    };
    let filed = letters::file_answer(context.page.client(), &view.proceeding, step, files).await;
    filed.map_err(|error| context.redirect_with_refusal(path(&id), &error))?;
    Ok(redirect(path(&id)))
}

async fn calendar(context: PageContext, id: String) -> PageResult {
    let view = load(&context, &id).await?;
    let Some(event) = wording::calendar_event(&view, lang()) else {
        return Ok(not_found_screen(context).await);
    };
    Ok(attachment(
        &format!("{}.ics", view.proceeding.reference()),
        "text/calendar; charset=utf-8",
        event,
    ))
}

/// Sends a kept file as a download. A company wrote it, so the browser must never show it as one of
/// our screens.
async fn kept_file(context: PageContext, id: String) -> PageResult {
    let kept =
        letters::download_answer_file(context.page.client(), &format!("{ANSWER_FILE_KIND}/{id}"))
            .await;
    let (name, bytes) = kept.map_err(|error| context.error_screen(&error))?;
    Ok(attachment(&name, "application/octet-stream", bytes))
}

/// Links to a reminder and to a complaint. A request that went over Allod has no `letter`.
pub fn follow_ups(id: &str, letter: Option<&LetterJson>) -> Markup {
    let complaint_first = letter.is_some_and(|view| view.standing.next == NextStep::Complain);
    html! {
        div.actions {
            a.button.second[complaint_first] href={ (path(id)) "/write?what=reminder" } {
                (say("letter-do-remind"))
            }
            @if !letter.is_some_and(|view| standing::needs_reminder_first(&view.proceeding)) {
                a.button.second[!complaint_first] href={ (path(id)) "/write?what=complaint" } {
                    (say("letter-do-complain"))
                }
            }
        }
    }
}

/// The screen of one request. For a draft, that is its letter.
pub fn one(context: &PageContext, view: &LetterJson) -> Response {
    let LetterJson {
        proceeding,
        standing,
        ..
    } = view;
    let lang = lang();
    let state = standing.state.clone();
    if state == RequestState::Draft {
        return letter_screens::stored(context, view, 0);
    }

    let asked = standing::questions_and_paths(proceeding);
    let worded = |id| wording::sentence(view, lang, id, standing.due).render();
    let is_compared = matches!(
        state.known(),
        Some(RequestState::Answered | RequestState::Partly)
    ) && !asked.is_empty();
    let has_reply = proceeding
        .replies
        .iter()
        .any(|reply| proceeding.is_open(reply));
    let today = match (has_reply, proceeding.has_unfiled_reply()) {
        (true, _) => "letter-reply-today",
        (false, true) => "letter-replied-today",
        (false, false) => "page-request-today",
    };
    let clock = wording::clock_notes(view, lang).join(" ");
    let found = asked.len() - standing.missing.len();

    let title = if is_compared && found > 0 && asked.len() > 1 {
        say_text(msg!(
            "letter-compared",
            peer = &proceeding.who,
            found,
            count = asked.len()
        ))
    } else {
        wording::title(view, lang)
    };

    context.screen(Tab::Companies, &title).response(html! {
        (way_back(view))
        div.top {
            h1 { (title) }
            @let company = name_link(crate::rights::company_of(view), &proceeding.who);
            p.lead { (company) " · " (wording::subject(view, lang)) }
        }
        (mail::mishap(context, view))
        @if let Some(own) = proceeding.lost_reply() {
            div.note.bad {
                p { (bdi(&wording::own_reply_title(view, lang, own))) "." }
                (link_line(mail::reply_path(view, &own.reply), "letter-own-again"))
            }
        }
        (ending(context, view))
        @if is_compared { (compared(context, view)) }
        ol.way {
            @for (day, what, place) in wording::history(view, lang) {
                li {
                    b { (what) }
                    span.soft { (long_date(day.0, lang)) }
                    @if let Some(place) = place { (details(view, place)) }
                }
            }
            @if state.is_running() {
                li.now { b { (worded(today)) } span.soft { (worded("letter-days-left")) } }
                li.ahead { b { (worded("page-request-last-day")) } span.soft { (clock) } }
            } @else if state == RequestState::Paused {
                li.now { b { (worded("page-request-today")) } span.soft { (clock) } }
            } @else if state == RequestState::Overdue {
                li.now { b { (worded(today)) } span.late { (worded("letter-days-late")) } }
            }
            @if let Some(advice) = wording::advice(view, lang) { li.ahead { b { (advice) } } }
        }
        @if standing.next == NextStep::Send {
            (action_row_to(letter_path(view, proceeding.newest_letter_index()), worded("letter-read")))
        } @else if state.is_unsatisfied() || standing.next == NextStep::Complain {
            (follow_ups(&proceeding.request, Some(view)))
        }
        @if standing.next != NextStep::Nothing && standing.next != NextStep::Send {
            div.actions {
                @if state != RequestState::Paused && !view.is_next_step_due() {
                    (link_to(below(view, "calendar"), worded("letter-do-calendar")))
                }
                (link_to(below(view, "sent"), worded("letter-do-dates")))
            }
        }
        (mail::replies(context, view))
        (mail::own_replies(view))
        @if standing.next != NextStep::Nothing {
            section.part { h2 { (worded("letter-did-it-answer")) } (answer_form(context, view)) }
            @if state == RequestState::Paused {
                (drawer(context, view, StepKind::Resumed))
            } @else if standing.next == NextStep::Remind && standing::deadlines(proceeding).pauses {
                (drawer(context, view, StepKind::Paused))
            }
            @if wording::contract_end_note(view, lang).is_none() { (drawer(context, view, StepKind::Withdrawn)) }
        } @else if state != RequestState::Withdrawn {
            details open[has_reply] {
                (summary_line(worded("letter-answered-again")))
                div.opened { (answer_form(context, view)) }
            }
        }
    })
}

/// The last day of a cancelled contract, with the forms that correct it.
fn ending(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let Some(ending) = wording::contract_end_note(view, lang()) else {
        return html! {};
    };

    let day = standing::last_day(proceeding, view.standing.today)
        .map(String::from)
        .unwrap_or_default();
    html! {
        section.part {
            p { b { (ending) } " " (say("letter-ends-watched")) }
            details {
                (summary_line("letter-ends-correct"))
                @let field = Field::date("ends", hinted_label("letter-ends"), &day);
                (step_form(context, view, StepKind::Checked, "letter-note-it", field.render()))
            }
            details {
                (summary_line("letter-goes-on"))
                @let hint = paragraph(say_about("letter-goes-on-hint", &proceeding.who));
                (step_form(context, view, StepKind::Withdrawn, "letter-close", hint))
            }
        }
    }
}

/// The letter of a step, or the company's words and files.
fn details(view: &LetterJson, place: usize) -> Markup {
    let LetterStep {
        letter,
        ground,
        text,
        told,
        found,
        ..
    } = &view.proceeding.steps[place];
    html! {
        @if letter.is_some() {
            (link_line(letter_path(view, place), "letter-read"))
        }
        @for words in [ground, text] { @if !words.is_empty() { p { (quoted(words)) } } }
        @if !told.is_empty() { p { (say("rights-column-passed")) " " (bdi(&told.join(", "))) } }
        @for file in &found.files {
            p {
                (locale().terminal_line(wording::filed_file_message(file)).unwrap_or_default())
                @if file.would_leave { " " (say("node-import-would-leave")) }
                @if let Some(why) = letters::stop_cause(file) { " " (locale().stopped_text(&file.name, why)) }
                @if let Some((_, id)) = file.kept.split_once('/') { " " (file_link(id, &file.name)) }
            }
        }
    }
}

/// Each question of the request, and whether an answer deals with it.
fn compared(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let missing = &view.standing.missing;
    let asked = standing::questions_and_paths(proceeding);
    let things: Vec<&str> = proceeding
        .steps
        .iter()
        .flat_map(|step| &step.found.things)
        .map(String::as_str)
        .collect();

    html! {
        (ledger(&asked, |one| html! {
            div.row {
                h2.name { (question_text(lang(), one)) }
                p.end {
                    @if missing.contains(one) {
                        (bold("letter-question-open"))
                    } @else {
                        (success_text("letter-question-found"))
                    }
                }
            }
            @if one == "copy" && !things.is_empty() {
                p {
                    (msg!("letter-things", things = marked(things.join(", "))))
                    " "
                    (link_to("/data", "page-place-data"))
                }
            }
        }))
        details open[missing.len() == asked.len()] {
            (summary_line("letter-correct"))
            (step_form(context, view, StepKind::Checked, "letter-note-it", html! {
                fieldset.part {
                    (legend("letter-correct-which"))
                    (paragraph("letter-correct-why"))
                    div.choices {
                        @for (place, one) in asked.iter().enumerate() {
                            (Choice::checkbox("covers", &format!("q{place}"), one)
                                .checked(!missing.contains(one))
                                .label(question_text(lang(), one).render()))
                        }
                    }
                }
            }))
        }
        @if view.standing.next == NextStep::Nothing {
            div.actions {
                @if !missing.is_empty() {
                    (button_to(below(view, "write?what=reminder"), "letter-do-missing"))
                }
                (secondary_button_to(request_path(&proceeding.addressee(), "erase"), "letter-do-erase"))
                (link_to("/requests", "letter-enough"))
            }
        }
    }
}

/// The form that files an answer, whether it is one of the mails or came another way.
fn answer_form(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let extended = view.standing.extendable_to.map(|_| "extended");
    let mails = Vec::from_iter(
        proceeding
            .replies_by_arrival()
            .into_iter()
            .filter(|mail| proceeding.can_file(mail)),
    );

    // A mail that a stranger may have written is never chosen for the user.
    let likely = mails
        .iter()
        .rposition(|mail| mail.sure && proceeding.is_open(mail));
    let by_hand = html! {
        div.field {
            label for="file" { (hinted_label("letter-answer-file")) }
            input type="file" id="file" name="file" multiple;
        }
        (Field::date("on", "letter-answer-on", &String::from(view.standing.today)))
    };

    html! {
        form.part method="post" enctype="multipart/form-data" action=(context.form_action(below(view, "answer"))) {
            @if mails.is_empty() { (by_hand) } @else {
                (choice_group("letter-answer-which", html! {
                    @for (place, mail) in mails.iter().enumerate() {
                        @let hint = html! {
                            (long_date(mail.day().0, lang())) ", " (quoted(&mail.subject)) "."
                            @if !mail.sure { " " (say("letter-answer-unsure")) }
                            @if !mail.files.is_empty() { " " (say("letter-answer-imports")) }
                        };
                        (Choice::radio("reply", &format!("mail{place}"), &mail.reply)
                            .checked(likely == Some(place))
                            .label_with_title(bdi(&wording::reply_title(lang(), mail)), hint))
                    }
                    (Choice::radio("reply", "elsewhere", "").required(true).label(bold("letter-answer-elsewhere")))
                    div.part.if-ticked { (by_hand) }
                }))
            }
            (Field::text("ground", hinted_label("letter-answer-ground"), ""))
            div.actions {
                @for what in chain(["answered", "partly", "refused"], extended) {
                    (value_button("what", what, say(format!("letter-it-{what}"))))
                }
            }
        }
    }
}

/// Renders a collapsed form for a rare step, with an explanation.
fn drawer(context: &PageContext, view: &LetterJson, what: StepKind) -> Markup {
    let word = what.word();
    let today = view.standing.today;
    let worded = |id: &str| wording::sentence(view, lang(), id, today).render();
    let button = worded(if what == StepKind::Withdrawn {
        "letter-close"
    } else {
        "letter-note-it"
    });
    let fields = html! {
        p { (worded(&format!("letter-if-{word}-hint"))) }
        @if what != StepKind::Withdrawn {
            div.field {
                label for=(word) { (worded("letter-which-day")) }
                input type="date" id=(word) name="on" value=(String::from(today));
            }
        }
    };

    html! {
        details { summary { (worded(&format!("letter-if-{word}"))) } (step_form(context, view, what, button, fields)) }
    }
}

/// A label with its hint.
fn hinted_label(id: &'static str) -> Markup {
    with_hint(id, say(format!("{id}-hint")))
}

/// The link back from a request. A letter about a move belongs to its checklist.
fn way_back(view: &LetterJson) -> Markup {
    if view.proceeding.moving.is_some() {
        back_link("/move", "moving-title")
    } else {
        back_link("/requests", "page-requests")
    }
}
