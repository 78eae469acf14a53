//! Screen that shows the progress of a request by letter, and files its answer.

mod choosing;
mod mail;
pub(crate) mod moving;
pub mod news;
mod notice;
mod terms;
mod writing;

use allod_api::{
    ANSWER_FILE_KIND, AddLetterStep, AnswerContents, LetterJson, LetterStep, Medium, NextStep, RequestState, ShowRight,
    StepKind, Url,
};
use allod_client::letters;
use allod_messages::{
    letter_format::{attachment, long_date},
    letters::{
        standing,
        wording::{self, question},
    },
    rights::path,
};
use axum::{
    Router,
    extract::{DefaultBodyLimit, Multipart, Path},
    response::Response,
    routing,
};
use maud::{Markup, Render, html};

use crate::framework::{
    Choice, Field, FormData, Page, PageContext, PageError, PageResult, Tab, back, bdi, chosen, get, go, late,
    nothing_there, post,
};

/// The limit for all files of one answer together.
const FILES_MAX_BYTES: usize = 256 * 1024 * 1024;

pub fn routes() -> Router<Page> {
    writing::routes()
        .merge(mail::routes())
        .route("/requests", post(choosing::send))
        .route("/requests/new", get(choosing::new))
        .route("/terms/letter", get(terms::by_letter))
        .route(notice::PATH, post(notice::send))
        .route("/requests/{id}/step", post(step))
        .route("/requests/{id}/answer", routing::post(file_answer).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)))
        .route("/requests/{id}/calendar", get(calendar))
        .route("/requests/file/{id}", get(kept_file))
}

async fn load(context: &PageContext, id: &str) -> Result<LetterJson, PageError> {
    let request = context.call(ShowRight::new(id)).await?;
    request.letter.ok_or_else(|| go(&path(id)).into())
}

/// The step that a form describes.
fn step_of(context: &PageContext, id: &str, sent: &FormData) -> AddLetterStep {
    let covers = sent.all("covers").into_iter().map(str::to_owned).collect();
    AddLetterStep::new(id, chosen::<StepKind>(sent.one("what")).unwrap_or_default())
        .by(chosen::<Medium>(sent.one("by")).ok())
        .found(AnswerContents { covers, ..AnswerContents::default() })
        .named(!sent.one("named").is_empty())
        .lang(context.locale.lang().as_str())
        .on(sent.one("on"))
        .received(sent.one("received"))
        .ends(sent.one("ends"))
        .ground(sent.one("ground"))
        .text(sent.one("text"))
}

/// The target of the forms that add a step.
fn step_action(context: &PageContext, view: &LetterJson) -> String {
    context.to(&format!("{}/step", path(&view.proceeding.request)))
}

async fn step(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (step, home) = (step_of(&context, &id, &sent), path(&id));
    let sending = Url::new(&home).word("sent").with("by", sent.one("by"));
    let before = if step.what == StepKind::Sent { sending.as_str() } else { &home };
    context.try_call(&step).await.map_err(|error| context.refused(before, &error))?;
    if !step.what.is_letter() {
        return Ok(go(&home));
    }
    let view = load(&context, &id).await?;
    let is_mailed = sent.one("by") == "email" && view.outgoing.is_some_and(|outgoing| !outgoing.from.is_empty());
    let letter = format!("{home}/letter/{}", view.proceeding.newest());
    Ok(go(if is_mailed { &letter } else { sending.as_str() }))
}

async fn file_answer(context: PageContext, Path(id): Path<String>, form: Multipart) -> PageResult {
    let view = load(&context, &id).await?;
    let broken = |_| context.tell(&path(&id), late(context.locale.say("letter-upload-failed")));
    let (sent, files) = FormData::with_files(form).await.map_err(broken)?;
    let step = step_of(&context, &id, &sent);
    let filed = letters::file(context.page.client(), &view.proceeding, step, files).await;
    filed.map_err(|error| context.refused(&path(&id), &error))?;
    Ok(go(&path(&id)))
}

async fn calendar(context: PageContext, id: String) -> PageResult {
    let view = load(&context, &id).await?;
    let Some(event) = wording::ics(&view, context.locale.lang()) else { return Ok(nothing_there(context).await) };
    Ok(attachment(&format!("{}.ics", view.proceeding.reference()), "text/calendar; charset=utf-8", event))
}

/// Sends a kept file as a download. A company wrote it, so the browser must never show it as one of our screens.
async fn kept_file(context: PageContext, id: String) -> PageResult {
    let kept = letters::kept(context.page.client(), &format!("{}/{id}", ANSWER_FILE_KIND)).await;
    let (name, bytes) = kept.map_err(|error| context.trouble(&error))?;
    Ok(attachment(&name, "application/octet-stream", bytes))
}

/// Links to a reminder and to a complaint.
pub fn follow_ups(context: &PageContext, id: &str, complaint_first: bool) -> Markup {
    html! {
        div.actions {
            a.button.second[complaint_first] href={ (path(id)) "/write?what=reminder" } {
                (context.locale.say("letter-do-remind"))
            }
            a.button.second[!complaint_first] href={ (path(id)) "/write?what=complaint" } {
                (context.locale.say("letter-do-complain"))
            }
        }
    }
}

/// The screen of one request. For a draft, that is its letter.
pub fn one(context: &PageContext, view: &LetterJson) -> Response {
    let (LetterJson { proceeding, standing, .. }, locale, lang) = (view, &context.locale, context.locale.lang());
    let (home, state) = (path(&proceeding.request), standing.state.clone());
    if state == RequestState::Draft {
        return writing::stored(context, view, 0);
    }
    let (asked, say) = (standing::asked(proceeding), |id| wording::say(view, lang, id, standing.due));
    let is_compared = matches!(state.known(), Some(RequestState::Answered | RequestState::Partly)) && !asked.is_empty();
    let has_reply = proceeding.replies.iter().any(|reply| proceeding.is_open(reply));
    let today = if has_reply { "letter-reply-today" } else { "page-request-today" };
    let clock = wording::clock_notes(view, lang).join(" ");
    let found = asked.len() - standing.missing.len();
    let title = if is_compared && found > 0 && asked.len() > 1 {
        locale.text(msg!("letter-compared", peer = &proceeding.who, found, count = asked.len()))
    } else {
        wording::title(view, lang)
    };
    let content = html! {
        (back("/requests", locale.say("page-requests")))
        div.top { h1 { (title) } p.lead { (wording::subject(view, lang)) } }
        (mail::mishap(context, view))
        (ending(context, view))
        @if is_compared { (compared(context, view)) }
        ol.way {
            @for (day, what, place) in wording::history(view, lang) {
                li {
                    b { (what) }
                    span.soft { (long_date(day.0, lang)) }
                    @if let Some(place) = place { (details(context, view, place)) }
                }
            }
            @if state.is_running() {
                li.now { b { (say(today)) } span.soft { (say("letter-days-left")) } }
                li.ahead { b { (say("page-request-last-day")) } span.soft { (clock) } }
            } @else if state == RequestState::Paused {
                li.now { b { (say("page-request-today")) } span.soft { (clock) } }
            } @else if state == RequestState::Overdue {
                li.now { b { (say(today)) } span.late { (say("letter-days-late")) } }
            }
            @if let Some(advice) = wording::advice(view, lang) { li.ahead { b { (advice) } } }
        }
        @if standing.next == NextStep::Send {
            div.actions { a.button href={ (home) "/letter/" (proceeding.newest()) } { (say("letter-read")) } }
        } @else if state.is_unsatisfied() || standing.next == NextStep::Complain {
            (follow_ups(context, &proceeding.request, standing.next == NextStep::Complain))
        }
        @if standing.next != NextStep::Nothing && standing.next != NextStep::Send {
            div.actions {
                @if state != RequestState::Paused && !view.is_time() {
                    a href={ (home) "/calendar" } { (say("letter-do-calendar")) }
                }
                a href={ (home) "/sent" } { (say("letter-do-dates")) }
            }
        }
        (mail::replies(context, view))
        @if standing.next != NextStep::Nothing {
            section.part { h2 { (say("letter-did-it-answer")) } (answer_form(context, view)) }
            @if state == RequestState::Paused {
                (drawer(context, view, StepKind::Resumed))
            } @else if standing.next == NextStep::Remind && standing::clock(proceeding).pauses {
                (drawer(context, view, StepKind::Paused))
            }
            @if wording::ending(view, lang).is_none() { (drawer(context, view, StepKind::Withdrawn)) }
        } @else if state != RequestState::Withdrawn {
            details { summary { (say("letter-answered-again")) } div.opened { (answer_form(context, view)) } }
        }
    };
    context.screen(Tab::Companies, &title, &content)
}

/// The last day of a cancelled contract, with the forms that correct it.
fn ending(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    let Some(ending) = wording::ending(view, locale.lang()) else { return html! {} };
    let action = step_action(context, view);
    let day = standing::last_day(proceeding, view.standing.today).map(String::from).unwrap_or_default();
    html! {
        section.part {
            p { b { (ending) } " " (locale.say("letter-ends-watched")) }
            details {
                summary { (locale.say("letter-ends-correct")) }
                form.opened method="post" action=(action) {
                    @let label = hinted(context, "letter-ends");
                    (Field { name: "ends", label, kind: "date", complete: "off", value: &day })
                    div.actions { button.second name="what" value="checked" { (locale.say("letter-note-it")) } }
                }
            }
            details {
                summary { (locale.say("letter-goes-on")) }
                form.opened method="post" action=(action) {
                    p { (locale.about("letter-goes-on-hint", &proceeding.who)) }
                    div.actions { button.second name="what" value="withdrawn" { (locale.say("letter-close")) } }
                }
            }
        }
    }
}

/// The letter of a step, or the company's words and files.
fn details(context: &PageContext, view: &LetterJson, place: usize) -> Markup {
    let (LetterStep { letter, ground, text, told, found, .. }, locale) =
        (&view.proceeding.steps[place], &context.locale);
    html! {
        @if letter.is_some() {
            p { a href={ (path(&view.proceeding.request)) "/letter/" (place) } { (locale.say("letter-read")) } }
        }
        @for words in [ground, text] { @if !words.is_empty() { p { q { (bdi(words)) } } } }
        @if !told.is_empty() { p { (locale.say("rights-column-passed")) " " (bdi(&told.join(", "))) } }
        @for file in &found.files {
            p {
                (locale.terminal(wording::filed(file)).unwrap_or_default())
                @if file.would_leave { " " (locale.say("node-import-would-leave")) }
                @if let Some(why) = letters::stopped(file) { " " (locale.stopped(&file.name, why).0) }
                @if let Some((_, id)) = file.kept.split_once('/') {
                    " "
                    a href=(Url::new("/requests/file").part(id).as_str()) {
                        (locale.say("letter-open-file")) span.unseen { " " (file.name) }
                    }
                }
            }
        }
    }
}

/// Each question of the request, and whether an answer deals with it.
fn compared(context: &PageContext, view: &LetterJson) -> Markup {
    let (proceeding, missing, locale) = (&view.proceeding, &view.standing.missing, &context.locale);
    let (home, asked) = (path(&proceeding.request), standing::asked(proceeding));
    let things: Vec<&str> = proceeding.steps.iter().flat_map(|step| &step.found.things).map(String::as_str).collect();
    html! {
        ul.ledger {
            @for one in &asked {
                li {
                    div.row {
                        h2.name { (question(locale.lang(), one)) }
                        p.end {
                            @if missing.contains(one) {
                                b { (locale.say("letter-question-open")) }
                            } @else {
                                span.best { (locale.say("letter-question-found")) }
                            }
                        }
                    }
                    @if one == "copy" && !things.is_empty() {
                        p {
                            (locale.say(msg!("letter-things", things = html! { mark { (things.join(", ")) } })))
                            " "
                            (locale.link("/data", "page-place-data"))
                        }
                    }
                }
            }
        }
        details open[missing.len() == asked.len()] {
            summary { (locale.say("letter-correct")) }
            form.opened method="post" action=(step_action(context, view)) {
                fieldset.part {
                    legend { (locale.say("letter-correct-which")) }
                    p { (locale.say("letter-correct-why")) }
                    div.choices {
                        @for (place, one) in asked.iter().enumerate() {
                            (Choice::new("checkbox", "covers", &format!("q{place}"), one)
                                .checked(!missing.contains(one))
                                .label(question(locale.lang(), one).render()))
                        }
                    }
                }
                div.actions { button.second name="what" value="checked" { (locale.say("letter-note-it")) } }
            }
        }
        @if view.standing.next == NextStep::Nothing {
            div.actions {
                @if !missing.is_empty() {
                    a.button href={ (home) "/write?what=reminder" } { (locale.say("letter-do-missing")) }
                }
                @let erase = Url::new("/requests/new").with("who", &proceeding.addressee()).with("right", "erase");
                a.button.second href=(erase.as_str()) { (locale.say("letter-do-erase")) }
                (locale.link("/requests", "letter-enough"))
            }
        }
    }
}

/// A button for each thing that an answer can be.
fn outcomes(context: &PageContext, view: &LetterJson) -> Markup {
    let extended = view.standing.extendable_to.map(|_| "extended");
    html! {
        @for what in ["answered", "partly", "refused"].into_iter().chain(extended) {
            button.second name="what" value=(what) { (context.locale.say(format!("letter-it-{what}"))) }
        }
    }
}

fn answer_form(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, today) = (&context.locale, String::from(view.standing.today));
    html! {
        form.part method="post" enctype="multipart/form-data"
            action=(context.to(&format!("{}/answer", path(&view.proceeding.request))))
        {
            div.field {
                label for="file" { (hinted(context, "letter-answer-file")) }
                input type="file" id="file" name="file" multiple;
            }
            (Field { name: "on", label: locale.say("letter-answer-on"), kind: "date", complete: "off", value: &today })
            (Field::text("ground", hinted(context, "letter-answer-ground"), ""))
            div.actions { (outcomes(context, view)) }
        }
    }
}

/// Renders a collapsed form for a rare step, with an explanation.
fn drawer(context: &PageContext, view: &LetterJson, what: StepKind) -> Markup {
    let (word, today) = (what.word(), view.standing.today);
    let say = |id: &str| wording::say(view, context.locale.lang(), id, today);
    html! {
        details {
            summary { (say(&format!("letter-if-{word}"))) }
            form.opened method="post" action=(step_action(context, view)) {
                p { (say(&format!("letter-if-{word}-hint"))) }
                @if what != StepKind::Withdrawn {
                    div.field {
                        label for=(word) { (say("letter-which-day")) }
                        input type="date" id=(word) name="on" value=(String::from(today));
                    }
                }
                div.actions {
                    button.second name="what" value=(word) {
                        (say(if what == StepKind::Withdrawn { "letter-close" } else { "letter-note-it" }))
                    }
                }
            }
        }
    }
}

/// A label with its hint.
fn hinted(context: &PageContext, id: &str) -> Markup {
    html! { (context.locale.hinted(id, format!("{id}-hint"))) }
}
