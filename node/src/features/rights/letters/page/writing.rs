//! Screens for reading a letter, choosing how to send it, and noting when it was sent.

use axum::{Router, response::Response};
use maud::{Markup, Render, html};
use serde_json::json;

use super::{hinted, load, step_of};
use crate::{
    features::rights::{
        json::RequestJson,
        letters::{
            answer::steps_url,
            law::family,
            proceeding::{LetterJson, LetterStepRequest, Medium, Proceeding, Step, What},
        },
        shown::path,
    },
    letter::FORMATS,
    page::{Choice, Field, Page, PageContext, Sent, Shown, Tab, back, bdi, get, get_post, nothing_there},
};

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/requests/{id}/letter/{place}", get(read))
        .route("/requests/{id}/write", get_post(preview, preview))
        .route("/requests/{id}/sent", get(sending))
}

fn download(proceeding: &Proceeding, place: usize, format: &str) -> Response {
    let letter = proceeding.steps[place].letter.clone().unwrap_or_default();
    letter.download(&proceeding.stem(place), format, &proceeding.enclosed(place))
}

async fn read(context: PageContext, named: String, wanted: Sent) -> Shown {
    let (id, place) = named.rsplit_once('/').unwrap_or_default();
    let view = load(&context, id).await?;
    let is_letter = |place: &usize| view.proceeding.steps.get(*place).is_some_and(|step| step.letter.is_some());
    Ok(match (place.parse().ok().filter(is_letter), wanted.some("format")) {
        (Some(place), Some(format)) => download(&view.proceeding, place, format),
        (Some(place), None) => stored(&context, &view, place),
        (None, _) => nothing_there(context).await,
    })
}

/// Shows a stored letter, with the ways to send it if it has not been sent yet.
pub fn stored(context: &PageContext, view: &LetterJson, place: usize) -> Response {
    let (proceeding, locale) = (&view.proceeding, &context.locale);
    let (home, step) = (path(&proceeding.request), &proceeding.steps[place]);
    let below = html! {
        @if view.standing.next == "send" && place == proceeding.newest() {
            form.stack.unprinted action={ (home) "/sent" } {
                (ways(context, view, step))
                div.actions {
                    button { (locale.word("letter-get-ready")) }
                    @match step.what {
                        What::Request => {
                            a href={ "/requests/new?draft=" (proceeding.request) } { (locale.word("letter-change")) }
                        }
                        What::Reminder => {
                            a href={ (home) "/write?what=reminder" } { (locale.word("letter-change")) }
                        }
                        _ => { a href={ (home) "/write?what=complaint" } { (locale.word("letter-change")) } }
                    }
                }
            }
            @if place == 0 {
                form.actions method="post" action=(context.to(&format!("{home}/step"))) {
                    button.plain name="what" value="withdrawn" { (locale.word("letter-discard")) }
                }
            }
        } @else {
            (downloads(context, proceeding, place, ""))
        }
    };
    screen(context, view, place, &format!("letter-title-{}", step.what.word()), &below)
}

/// Previews a reminder or a complaint. Nothing is stored until the person confirms it.
async fn preview(context: PageContext, id: String, sent: Sent) -> Shown {
    let (asked, home) = (LetterStepRequest { dry_run: true, ..step_of(&context, &sent) }, path(&id));
    let draft: RequestJson =
        context.try_post_for(&steps_url(&id), json!(asked)).await.map_err(|error| context.refused(&home, &error))?;
    let Some(view) = draft.letter.filter(|_| asked.what.is_letter()) else {
        return Ok(nothing_there(context).await);
    };
    let (locale, place) = (&context.locale, view.proceeding.newest());
    if !sent.one("format").is_empty() {
        return Ok(download(&view.proceeding, place, sent.one("format")));
    }
    let (step, again) = (&view.proceeding.steps[place], context.to(&format!("{home}/write")));
    let below = html! {
        // A change is shown in the letter before it can be stored.
        details.unprinted open[step.what == What::Complaint] {
            summary { (locale.word("letter-change")) }
            form.opened method="post" action=(again) {
                div.field {
                    label for="text" { (locale.word("letter-own-words")) }
                    textarea #text name="text" maxlength="4000" { (asked.text) }
                }
                @if step.what == What::Complaint && family(view.proceeding.right) == "data" {
                    div.choice {
                        input #named type="checkbox" name="named" checked[asked.named];
                        label for="named" { (hinted(&context, "letter-named")) }
                    }
                }
                div.actions { button.second name="what" value=(asked.what.word()) { (locale.word("letter-update")) } }
            }
        }
        form.stack.unprinted method="post"
            action=(if view.over_allod { again.clone() } else { context.to(&format!("{home}/step")) })
        {
            @for name in ["what", "text", "named"] { input type="hidden" name=(name) value=(sent.one(name)); }
            (ways(&context, &view, step))
            div.actions {
                @if view.over_allod {
                    @for format in FORMATS {
                        button.second name="format" value=(format) { (locale.word(&format!("letter-as-{format}"))) }
                    }
                } @else {
                    button { (locale.word("letter-get-ready")) }
                }
                a href=(home) { (locale.word("page-not-now")) }
            }
        }
    };
    Ok(screen(&context, &view, place, &format!("letter-offer-{}", step.what.word()), &below))
}

fn screen(context: &PageContext, view: &LetterJson, place: usize, title: &str, below: &Markup) -> Response {
    let (proceeding, locale, lang) = (&view.proceeding, &context.locale, context.locale.lang());
    let (step, enclosed) = (&proceeding.steps[place], proceeding.enclosed(place));
    let (title, letter) = (view.say(lang, title, step.on), step.letter.clone().unwrap_or_default());
    let missing = letter.missing();
    let content = html! {
        @if view.standing.state == "draft" { (back("/requests", locale.word("page-requests"))) }
        @else { (back(&path(&proceeding.request), locale.word("letter-back"))) }
        div.top.unprinted data-still {
            h1 { (title) }
            @if place > 0 && view.standing.state == "overdue" { p.late { (view.title(lang)) "." } }
            p {
                (view.say(
                    lang,
                    if step.what == What::Complaint { "letter-complaint-lead" } else { "letter-lead" },
                    step.on,
                ))
            }
        }
        (letter.markup())
        p.soft.unprinted { (view.law_note(lang)) }
        @if !missing.is_empty() {
            p.note.unprinted { (locale.say("letter-font-lacks", [("letters", missing.into())])) }
        }
        @if !enclosed.is_empty() {
            section.part.unprinted {
                h2 { (locale.say("letter-enclosed", [("count", enclosed.len().into())])) }
                @for copy in &enclosed { details { summary { (copy.subject) } (copy.markup()) } }
            }
        }
        (below)
    };
    context.question(Tab::Companies, &title, &content)
}

/// Renders the letter's warnings, and a choice for each known way to send it.
fn ways(context: &PageContext, view: &LetterJson, step: &Step) -> Markup {
    let (locale, email) = (&context.locale, step.letter.as_ref().map_or("", |letter| &letter.email));
    let mut ways = vec![("email", email), ("post", &step.address), ("form", &step.web)];
    ways.retain(|(by, to)| !to.is_empty() || *by == "form");
    if step.what == What::Complaint {
        ways.reverse();
    }
    html! {
        @for warning in view.warnings(locale.lang(), step) { p.note { (warning) } }
        fieldset.part {
            legend { (locale.word("letter-how-out")) }
            div.choices {
                @for (place, (by, to)) in ways.iter().enumerate() {
                    @let title = locale.text(&format!("letter-by-{by}"), [("to", to.replace('\n', ", ").into())]);
                    (Choice::new("radio", "by", by, by)
                        .checked(place == 0)
                        .titled(title.render(), locale.word(&format!("letter-by-{by}-hint"))))
                }
            }
        }
    }
}

fn downloads(context: &PageContext, proceeding: &Proceeding, place: usize, best: &str) -> Markup {
    let mut formats = FORMATS;
    formats.sort_by_key(|format| *format != best);
    html! {
        div.actions {
            @for format in formats {
                a.button[format == best] href={ (path(&proceeding.request)) "/letter/" (place) "?format=" (format) } {
                    (context.locale.word(&format!("letter-as-{format}")))
                }
            }
        }
    }
}

/// Offers the newest letter in the chosen format, and asks when it was sent.
async fn sending(context: PageContext, id: String, sent: Sent) -> Shown {
    let view = load(&context, &id).await?;
    let (proceeding, locale, home) = (&view.proceeding, &context.locale, path(&id));
    let place = proceeding.newest();
    let (step, before) =
        (&proceeding.steps[place], proceeding.steps[place..].iter().rfind(|step| step.what == What::Sent));
    let by = step_of(&context, &sent).by.or(before.and_then(|step| step.by)).unwrap_or(Medium::Email);
    let on = String::from(before.map_or(view.standing.today, |step| step.on));
    let received = before.and_then(|step| step.received).map(String::from).unwrap_or_default();
    let title = locale.text(if before.is_some() { "letter-when" } else { "letter-send-now" }, []);
    let content = html! {
        (back(&format!("{home}/letter/{place}"), locale.word("letter-read")))
        div.top data-still {
            h1 { (title) } @if before.is_none() { p.lead { (locale.word(&format!("letter-by-{}-hint", by.word()))) } }
        }
        @if before.is_none() {
            @if by == Medium::Form {
                div.field {
                    label for="copy" { (locale.word("letter-copy")) }
                    textarea #copy readonly rows="12" lang=(proceeding.lang) {
                        (step.letter.clone().unwrap_or_default().text())
                    }
                }
                @if step.web.starts_with("https://") {
                    p { a href=(step.web) target="_blank" rel="noreferrer" { (bdi(&step.web)) } }
                }
            }
            (downloads(&context, proceeding, place, ["eml", "pdf", ""][by as usize]))
        }
        form.part method="post" action=(context.to(&format!("{home}/step"))) {
            @if before.is_none() { h2 { (locale.word("letter-when")) } }
            p { (locale.word("letter-when-why")) }
            input type="hidden" name="by" value=(by.word());
            (Field { name: "on", label: locale.word("letter-sent-on"), kind: "date", complete: "off", value: &on })
            @if by == Medium::Post || before.is_some() {
                @let label = html! {
                    (locale.word("letter-came-on")) " "
                    span.hint { (view.say(locale.lang(), "letter-came-on-hint", step.on)) }
                };
                (Field { name: "received", label, kind: "date", complete: "off", value: &received })
            }
            div.actions {
                button name="what" value="sent" { (locale.word("letter-i-sent")) }
                a href="/requests" { (locale.word("page-not-now")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &title, &content))
}
