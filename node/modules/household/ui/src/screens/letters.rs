//! The routes of requests by letter, and what their screens share.

mod channel_choice;
mod contract_notices;
mod draft;
mod letter_screens;
mod mail;
pub mod news;
mod reply_screen;
pub mod request_screen;
mod terms;

use allod_api::{
    ANSWER_FILE_KIND, AddLetterStep, AnswerContents, LetterJson, Medium, ShowRight, StepKind, Url,
    to_texts,
};
use allod_household_wording::letters::wording;
use allod_messages::{letter_format::attachment, rights::path};
use allod_page::framework::{
    FormData, PageContext, PageError, PageResult, Routes, bdi, labelled_control, not_found_screen,
    parse_choice, parts::*, redirect,
};
use axum::{
    extract::{DefaultBodyLimit, Multipart, Path},
    routing,
};
use maud::{Html, html};

use crate::letter_files as letters;

pub use self::request_screen::{render_follow_ups, request_screen};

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
        .get("/requests/{id}/sent", letter_screens::show_sending)
        .post("/requests/{id}/send", mail::send)
        .post("/requests/{id}/aside", mail::set_aside)
        .get("/requests/{id}/reply", reply_screen::write)
        .route(
            "/requests/{id}/reply/preview",
            routing::post(reply_screen::preview).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)),
        )
        .post("/requests/{id}/reply/send", reply_screen::send)
        .post("/requests/{id}/step", add_step)
        .route(
            "/requests/{id}/answer",
            routing::post(file_answer).layer(DefaultBodyLimit::max(FILES_MAX_BYTES)),
        )
        .get("/requests/{id}/calendar", download_calendar_event)
        .get("/requests/file/{id}", download_kept_file)
}

async fn load_letter(context: &PageContext, id: &str) -> Result<LetterJson, PageError> {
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
fn path_below(view: &LetterJson, rest: &str) -> String {
    format!("{}/{rest}", path(&view.proceeding.request))
}

/// The screen of the letter at this place.
fn letter_path(view: &LetterJson, place: usize) -> String {
    path_below(view, &format!("letter/{place}"))
}

/// Renders the link to a file that came with an answer.
fn render_file_link(id: &str, name: &str) -> Html {
    link_to(
        Url::new("/requests/file").segment(id),
        with_screen_reader_text("label-download", bdi(name)),
    )
}

/// Renders the field `file`, which takes several files.
fn render_file_field(label: impl Phrase) -> Html {
    let input = html! { input type="file" id="file" name="file" multiple; };
    labelled_control("file", &label.markup(), input)
}

async fn add_step(context: PageContext, id: String, sent: FormData) -> PageResult {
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

    let view = load_letter(&context, &id).await?;
    let is_mailed = step.by == Some(Medium::Email)
        && view
            .outgoing
            .is_some_and(|outgoing| !outgoing.from.is_empty());
    let letter = format!("{home}/letter/{}", view.proceeding.newest_letter_index());
    Ok(redirect(if is_mailed { &letter } else { sending.as_str() }))
}

async fn file_answer(context: PageContext, Path(id): Path<String>, form: Multipart) -> PageResult {
    let view = load_letter(&context, &id).await?;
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

async fn download_calendar_event(context: PageContext, id: String) -> PageResult {
    let view = load_letter(&context, &id).await?;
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
async fn download_kept_file(context: PageContext, id: String) -> PageResult {
    let kept =
        letters::download_answer_file(context.page.client(), &format!("{ANSWER_FILE_KIND}/{id}"))
            .await;
    let (name, bytes) = kept.map_err(|error| context.error_screen(&error))?;
    Ok(attachment(&name, "application/octet-stream", bytes))
}

/// The link back from a request. A letter about a move belongs to its checklist.
fn render_back_link(view: &LetterJson) -> Html {
    if view.proceeding.moving.is_some() {
        back_link("/move", "moving-title")
    } else {
        back_link("/requests", "label-requests")
    }
}
