//! Screen that shows the progress of a request by letter, and files its answer.

pub mod choosing;
mod mail;
pub mod moving;
mod notice;
mod writing;

use axum::{
    Router,
    extract::{DefaultBodyLimit, Multipart, Path},
    response::Response,
    routing,
};
use maud::{Markup, Render, html};
use serde::Deserialize;
use serde_json::json;

use super::{
    answer::{self, steps_url},
    deadlines::question,
    proceeding::{Found, LetterJson, LetterStepRequest, Step, What},
};
use crate::{
    client::Url,
    features::rights::{json::RequestJson, shown::path},
    letter::attachment,
    page::{
        Choice, Field, Page, PageContext, Sent, Shown, Tab, Trouble, back, bdi, get, go, late, nothing_there, post,
    },
};

/// The limit for all files of one answer together.
const FILES_MAX_BYTES: usize = 256 * 1024 * 1024;

pub fn routes() -> Router<Page> {
    writing::routes()
        .merge(mail::routes())
        .route(notice::PATH, post(notice::send))
        .route("/requests/{id}/step", post(step))
        .route("/requests/{id}/answer", routing::post(file_answer).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)))
        .route("/requests/{id}/calendar", get(calendar))
        .route("/requests/file/{id}", get(kept_file))
}

async fn load(context: &PageContext, id: &str) -> Result<LetterJson, Trouble> {
    let request: RequestJson = context.get(&Url::new("/v1/rights").part(id)).await?;
    request.letter.ok_or_else(|| go(&path(id)).into())
}

/// The step that a form describes.
fn step_of(context: &PageContext, sent: &Sent) -> LetterStepRequest {
    let [on, received, ends, ground, text] =
        ["on", "received", "ends", "ground", "text"].map(|name| sent.one(name).to_owned());
    LetterStepRequest {
        what: What::deserialize(json!(sent.one("what"))).unwrap_or_default(),
        by: Deserialize::deserialize(json!(sent.one("by"))).ok(),
        found: Found { covers: sent.all("covers").into_iter().map(str::to_owned).collect(), ..Found::default() },
        named: !sent.one("named").is_empty(),
        lang: context.locale.lang().as_str().to_owned(),
        on,
        received,
        ends,
        ground,
        text,
        ..LetterStepRequest::default()
    }
}

async fn step(context: PageContext, id: String, sent: Sent) -> Shown {
    let (step, home) = (step_of(&context, &sent), path(&id));
    let sending = Url::new(&home).word("sent").with("by", sent.one("by"));
    let before = if step.what == What::Sent { sending.as_str() } else { &home };
    context.try_post(&steps_url(&id), json!(step)).await.map_err(|error| context.refused(before, &error))?;
    if !step.what.is_letter() {
        return Ok(go(&home));
    }
    let view = load(&context, &id).await?;
    let is_mailed = sent.one("by") == "email" && view.outgoing.is_some_and(|outgoing| !outgoing.from.is_empty());
    let letter = format!("{home}/letter/{}", view.proceeding.newest());
    Ok(go(if is_mailed { &letter } else { sending.as_str() }))
}

async fn file_answer(context: PageContext, Path(id): Path<String>, form: Multipart) -> Shown {
    let view = load(&context, &id).await?;
    let broken = |_| context.tell(&path(&id), late(context.locale.word("letter-upload-failed")));
    let (sent, files) = Sent::with_files(form).await.map_err(broken)?;
    let step = step_of(&context, &sent);
    let filed = answer::file(context.page.client(), &view.proceeding, step, files).await;
    filed.map_err(|error| context.refused(&path(&id), &error))?;
    Ok(go(&path(&id)))
}

async fn calendar(context: PageContext, id: String) -> Shown {
    let view = load(&context, &id).await?;
    let Some(event) = view.ics(context.locale.lang()) else { return Ok(nothing_there(context).await) };
    Ok(attachment(&format!("{}.ics", view.proceeding.reference()), "text/calendar; charset=utf-8", event))
}

/// Sends a kept file as a download. A company wrote it, so the browser must never show it as one of our screens.
async fn kept_file(context: PageContext, id: String) -> Shown {
    let kept = answer::kept(context.page.client(), &format!("{}/{id}", answer::KEPT)).await;
    let (name, bytes) = kept.map_err(|error| context.trouble(&error))?;
    Ok(attachment(&name, "application/octet-stream", bytes))
}

/// Links to a reminder and to a complaint.
pub fn follow_ups(context: &PageContext, id: &str, complaint_first: bool) -> Markup {
    html! {
        div.actions {
            a.button.second[complaint_first] href={ (path(id)) "/write?what=reminder" } {
                (context.locale.word("letter-do-remind"))
            }
            a.button.second[!complaint_first] href={ (path(id)) "/write?what=complaint" } {
                (context.locale.word("letter-do-complain"))
            }
        }
    }
}

/// The screen of one request. For a draft, that is its letter.
pub fn one(context: &PageContext, view: &LetterJson) -> Response {
    let (LetterJson { proceeding, standing, .. }, locale, lang) = (view, &context.locale, context.locale.lang());
    let (home, state) = (path(&proceeding.request), standing.state.as_str());
    if state == "draft" {
        return writing::stored(context, view, 0);
    }
    let (asked, say) = (proceeding.asked(), |id| view.say(lang, id, standing.due));
    let is_compared = ["answered", "partly"].contains(&state) && !asked.is_empty();
    let is_running = ["waiting", "extended"].contains(&state);
    let has_reply = proceeding.replies.iter().any(|reply| proceeding.is_open(reply));
    let today = if has_reply { "letter-reply-today" } else { "page-request-today" };
    let found = asked.len() - standing.missing.len();
    let title = if is_compared && found > 0 && asked.len() > 1 {
        let parts = [("peer", (&proceeding.who).into()), ("found", found.into()), ("count", asked.len().into())];
        locale.text("letter-compared", parts)
    } else {
        view.title(lang)
    };
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        div.top { h1 { (title) } p.lead { (view.subject(lang)) } }
        (mail::mishap(context, view))
        (ending(context, view))
        @if is_compared { (compared(context, view)) }
        ol.way {
            @for (day, what, place) in view.history(lang) {
                li {
                    b { (what) }
                    span.soft { (day.long(lang)) }
                    @if let Some(place) = place { (details(context, view, place)) }
                }
            }
            @if is_running {
                li.now { b { (say(today)) } span.soft { (say("letter-days-left")) } }
                li.ahead { b { (say("page-request-last-day")) } span.soft { (view.clock_notes(lang).join(" ")) } }
            } @else if state == "paused" {
                li.now { b { (say("page-request-today")) } span.soft { (view.clock_notes(lang).join(" ")) } }
            } @else if state == "overdue" {
                li.now { b { (say(today)) } span.late { (say("letter-days-late")) } }
            }
            @if let Some(advice) = view.advice(lang) { li.ahead { b { (advice) } } }
        }
        @if standing.next == "send" {
            div.actions { a.button href={ (home) "/letter/" (proceeding.newest()) } { (say("letter-read")) } }
        } @else if ["overdue", "refused", "partly"].contains(&state) || standing.next == "complain" {
            (follow_ups(context, &proceeding.request, standing.next == "complain"))
        }
        @if !["", "send"].contains(&standing.next.as_str()) {
            div.actions {
                @if state != "paused" && !view.is_time() {
                    a href={ (home) "/calendar" } { (say("letter-do-calendar")) }
                }
                a href={ (home) "/sent" } { (say("letter-do-dates")) }
            }
        }
        (mail::replies(context, view))
        @if !standing.next.is_empty() {
            section.part { h2 { (say("letter-did-it-answer")) } (answer_form(context, view)) }
            @if state == "paused" {
                (drawer(context, view, What::Resumed))
            } @else if standing.next == "remind" && proceeding.clock().pauses {
                (drawer(context, view, What::Paused))
            }
            @if view.ending(lang).is_none() { (drawer(context, view, What::Withdrawn)) }
        } @else if state != "withdrawn" {
            details { summary { (say("letter-answered-again")) } div.opened { (answer_form(context, view)) } }
        }
    };
    context.screen(Tab::Companies, &title, &content)
}

/// The last day of a cancelled contract, with the forms that correct it.
fn ending(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    let Some(ending) = view.ending(locale.lang()) else { return html! {} };
    let action = context.to(&format!("{}/step", path(&proceeding.request)));
    let day = proceeding.last_day(view.standing.today).map(String::from).unwrap_or_default();
    html! {
        section.part {
            p { b { (ending) } " " (locale.word("letter-ends-watched")) }
            details {
                summary { (locale.word("letter-ends-correct")) }
                form.opened method="post" action=(action) {
                    @let label = hinted(context, "letter-ends");
                    (Field { name: "ends", label, kind: "date", complete: "off", value: &day })
                    div.actions { button.second name="what" value="checked" { (locale.word("letter-note-it")) } }
                }
            }
            details {
                summary { (locale.word("letter-goes-on")) }
                form.opened method="post" action=(action) {
                    p { (locale.about("letter-goes-on-hint", &proceeding.who)) }
                    div.actions { button.second name="what" value="withdrawn" { (locale.word("letter-close")) } }
                }
            }
        }
    }
}

/// The letter of a step, or the company's words and files.
fn details(context: &PageContext, view: &LetterJson, place: usize) -> Markup {
    let (Step { letter, ground, text, told, found, .. }, locale) = (&view.proceeding.steps[place], &context.locale);
    html! {
        @if letter.is_some() {
            p { a href={ (path(&view.proceeding.request)) "/letter/" (place) } { (locale.word("letter-read")) } }
        }
        @for words in [ground, text] { @if !words.is_empty() { p { q { (bdi(words)) } } } }
        @if !told.is_empty() { p { (locale.word("rights-column-passed")) " " (bdi(&told.join(", "))) } }
        @for file in &found.files {
            p {
                (locale.terminal("letter-file", &file.facts()).unwrap_or_default())
                @if file.would_leave { " " (locale.word("node-import-would-leave")) }
                @if let Some(why) = file.stopped { " " (locale.stopped(&file.name, why).0) }
                @if let Some((_, id)) = file.kept.split_once('/') {
                    " "
                    a href=(Url::new("/requests/file").part(id).as_str()) {
                        (locale.word("letter-open-file")) span.unseen { " " (file.name) }
                    }
                }
            }
        }
    }
}

/// Each question of the request, and whether an answer deals with it.
fn compared(context: &PageContext, view: &LetterJson) -> Markup {
    let (proceeding, missing, locale) = (&view.proceeding, &view.standing.missing, &context.locale);
    let (home, asked) = (path(&proceeding.request), proceeding.asked());
    let things: Vec<&str> = proceeding.steps.iter().flat_map(|step| &step.found.things).map(String::as_str).collect();
    html! {
        ul.ledger {
            @for one in &asked {
                li {
                    div.row {
                        h2.name { (question(locale.lang(), one)) }
                        p.end {
                            @if missing.contains(one) {
                                b { (locale.word("letter-question-open")) }
                            } @else {
                                span.best { (locale.word("letter-question-found")) }
                            }
                        }
                    }
                    @if one == "copy" && !things.is_empty() {
                        p {
                            (locale.say("letter-things", [("things", html! { mark { (things.join(", ")) } }.into())]))
                            " "
                            a href="/data" { (locale.word("page-place-data")) }
                        }
                    }
                }
            }
        }
        details open[missing.len() == asked.len()] {
            summary { (locale.word("letter-correct")) }
            form.opened method="post" action=(context.to(&format!("{home}/step"))) {
                fieldset.part {
                    legend { (locale.word("letter-correct-which")) }
                    p { (locale.word("letter-correct-why")) }
                    div.choices {
                        @for (place, one) in asked.iter().enumerate() {
                            (Choice::new("checkbox", "covers", &format!("q{place}"), one)
                                .checked(!missing.contains(one))
                                .label(question(locale.lang(), one).render()))
                        }
                    }
                }
                div.actions { button.second name="what" value="checked" { (locale.word("letter-note-it")) } }
            }
        }
        @if view.standing.next.is_empty() {
            div.actions {
                @if !missing.is_empty() {
                    a.button href={ (home) "/write?what=reminder" } { (locale.word("letter-do-missing")) }
                }
                @let erase = Url::new("/requests/new").with("who", &proceeding.addressee()).with("right", "erase");
                a.button.second href=(erase.as_str()) { (locale.word("letter-do-erase")) }
                a href="/requests" { (locale.word("letter-enough")) }
            }
        }
    }
}

/// What an answer can be.
fn outcomes(view: &LetterJson) -> impl Iterator<Item = &'static str> {
    ["answered", "partly", "refused"].into_iter().chain(view.standing.extendable_to.map(|_| "extended"))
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
            (Field { name: "on", label: locale.word("letter-answer-on"), kind: "date", complete: "off", value: &today })
            (Field::text("ground", hinted(context, "letter-answer-ground"), ""))
            div.actions {
                @for what in outcomes(view) {
                    button.second name="what" value=(what) { (locale.word(&format!("letter-it-{what}"))) }
                }
            }
        }
    }
}

/// Renders a collapsed form for a rare step, with an explanation.
fn drawer(context: &PageContext, view: &LetterJson, what: What) -> Markup {
    let (word, today) = (what.word(), view.standing.today);
    let say = |id: &str| view.say(context.locale.lang(), id, today);
    html! {
        details {
            summary { (say(&format!("letter-if-{word}"))) }
            form.opened method="post" action=(context.to(&format!("{}/step", path(&view.proceeding.request)))) {
                p { (say(&format!("letter-if-{word}-hint"))) }
                @if what != What::Withdrawn {
                    div.field {
                        label for=(word) { (say("letter-which-day")) }
                        input type="date" id=(word) name="on" value=(String::from(today));
                    }
                }
                div.actions {
                    button.second name="what" value=(word) {
                        (say(if what == What::Withdrawn { "letter-close" } else { "letter-note-it" }))
                    }
                }
            }
        }
    }
}

/// A label with its hint.
fn hinted(context: &PageContext, id: &str) -> Markup {
    html! { (context.locale.word(id)) " " span.hint { (context.locale.word(&format!("{id}-hint"))) } }
}
