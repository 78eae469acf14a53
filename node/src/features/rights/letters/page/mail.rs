//! The parts of a request's screens that send its letter and show its replies.

use allod_formats::text::plain_lines;
use axum::Router;
use hyper::Method;
use maud::{Markup, Render, html};
use serde_json::json;

use super::{hinted, load, outcomes, step_of};
use crate::{
    client::{self, Body, ClientError, Url},
    features::rights::{
        letters::{
            answer,
            mail::{Kind, Outcome, Reply},
            proceeding::{LetterJson, LetterStepRequest, Outgoing},
            sending::{MailedRequestJson, SEND_DEADLINE, SendLetterRequest},
        },
        shown::path,
    },
    page::{Choice, Page, PageContext, Sent, Shown, bdi, go, post},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/requests/{id}/send", post(send)).route("/requests/{id}/file", post(file))
}

async fn send(context: PageContext, id: String, sent: Sent) -> Shown {
    let asked = SendLetterRequest {
        from: Some(sent.one("from").to_owned()),
        fingerprint: sent.one("fingerprint").to_owned(),
        again: sent.some("again").is_some(),
        dry_run: false,
    };
    let (url, home) = (Url::new("/v1/letters").part(&id).word("send"), path(&id));
    let answer = context.page.client().call(Method::POST, &url, Body::Json(json!(asked)), SEND_DEADLINE).await;
    let mailed: MailedRequestJson = match answer.and_then(client::read) {
        // This is the second click of two, and the request's screen says what the first one did.
        Err(ClientError::Answered(error)) if error.id == "letter-nothing-to-send" => return Ok(go(&home)),
        answer => answer.map_err(|error| context.refused(&home, &error))?,
    };
    let said = if mailed.in_sent_folder { "letter-mail-sent" } else { "letter-mail-sent-no-copy" };
    let to = mailed.request.sent.map(|sent| sent.to).unwrap_or_default();
    Ok(context.done(&home, context.locale.say(said, [("to", bdi(&to).into())])))
}

/// Files a reply as an answer, or sets it aside.
async fn file(context: PageContext, id: String, sent: Sent) -> Shown {
    let (home, reply) = (path(&id), sent.one("reply").to_owned());
    let done = if sent.one("what") == "aside" {
        context.try_post(&Url::new("/v1/letters").part(&id).word("aside"), json!({ "reply": reply })).await
    } else {
        let (view, step) = (load(&context, &id).await?, LetterStepRequest { reply, ..step_of(&context, &sent) });
        answer::file(context.page.client(), &view.proceeding, step, Vec::new()).await.map(drop)
    };
    done.map_err(|error| context.refused(&home, &error))?;
    Ok(go(&home))
}

/// The form that sends the letter which stands above it.
pub fn send_form(context: &PageContext, view: &LetterJson, outgoing: &Outgoing, cautions: &Markup) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    let (to, is_in_doubt) = (bdi(&outgoing.to), proceeding.is_in_doubt());
    let has_bounced = !is_in_doubt && proceeding.outcome_at(&outgoing.to) == Some(Outcome::Bounced);
    html! {
        form.stack.unprinted method="post" action=(context.to(&format!("{}/send", path(&proceeding.request)))) {
            (cautions)
            input type="hidden" name="fingerprint" value=(outgoing.fingerprint);
            @if is_in_doubt { input type="hidden" name="again" value="yes"; }
            @if let [from] = outgoing.from.as_slice() {
                input type="hidden" name="from" value=(from);
                p.lead {
                    (locale.say("letter-mail-goes", [("from", bdi(from).into()), ("to", html! { b { (to) } }.into())]))
                }
            } @else {
                fieldset.part {
                    legend { (locale.say("letter-mail-which", [("to", to.into())])) }
                    div.choices {
                        @for (place, from) in outgoing.from.iter().enumerate() {
                            (Choice::new("radio", "from", &format!("from{place}"), from)
                                .checked(place == 0)
                                .label(from.render()))
                        }
                    }
                }
            }
            div.actions {
                @if has_bounced {
                    a.button href=(correction(view).as_str()) { (locale.word("letter-mail-correct")) }
                    button.second { (locale.word("letter-mail-do-same")) }
                } @else {
                    button { (locale.word(if is_in_doubt { "letter-mail-do-again" } else { "letter-mail-do" })) }
                }
                a.button.second href="/requests" { (locale.word("page-not-now")) }
            }
        }
    }
}

/// The form that changes the company's address.
fn correction(view: &LetterJson) -> Url {
    Url::new("/companies/add").with("name", &view.proceeding.addressee())
}

/// Says that the letter was refused, came back or may have left, and what the person can do about it.
pub fn mishap(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    let is_refused = |to: &&String| proceeding.outcome_at(to) == Some(Outcome::Refused) && !proceeding.is_in_doubt();
    let refused = view.outgoing.as_ref().map(|outgoing| &outgoing.to).filter(is_refused);
    let refused = refused.map(|to| locale.text("letter-mail-refused", [("address", to.into())]));
    let Some(note) = refused.or_else(|| view.mishap_note(locale.lang())) else { return html! {} };
    html! {
        div.note.bad.unprinted {
            p { (note) }
            @if let Some(mailing) = proceeding.mishap().filter(|_| proceeding.is_in_doubt()) {
                form.actions method="post" action=(context.to(&format!("{}/step", path(&proceeding.request)))) {
                    input type="hidden" name="by" value="email";
                    input type="hidden" name="on" value=(String::from(mailing.day()));
                    button.second name="what" value="sent" { (locale.word("letter-mail-it-left")) }
                }
            } @else {
                p { a href=(correction(view).as_str()) { (locale.word("letter-mail-correct")) } }
            }
        }
    }
}

/// The replies, those that the company surely wrote first, each with the form that files it.
pub fn replies(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, lang, proceeding) = (&context.locale, context.locale.lang(), &view.proceeding);
    let mut replies = proceeding.arrived();
    replies.sort_by_key(|reply| (reply.kind != Kind::Reply, !reply.sure));
    html! {
        @if !proceeding.replies.is_empty() {
            section.part.unprinted #replies {
                h2 { (locale.word("letter-replies")) }
                ul.ledger {
                    @for reply in replies {
                        li {
                            h3 { (bdi(&view.reply_title(lang, reply))) }
                            p.soft { (reply.day().long(lang)) }
                            @for note in view.reply_notes(lang, reply) { p { (note) } }
                            details open[proceeding.is_open(reply)] {
                                summary { (locale.word("letter-reply-read")) }
                                div.opened { (words(context, reply)) (filing(context, view, reply)) }
                            }
                        }
                    }
                }
                @if view.is_full() { p { (locale.word("letter-replies-full")) } }
            }
        }
    }
}

fn words(context: &PageContext, reply: &Reply) -> Markup {
    html! {
        blockquote.mail { b { (bdi(&reply.subject)) } "\n\n" bdi { (plain_lines(&reply.text)) } }
        @for (name, record) in reply.files.iter().zip(&reply.kept) {
            p {
                (bdi(name)) " "
                a href=(Url::new("/requests/file").part(record.rsplit('/').next().unwrap_or_default()).as_str()) {
                    (context.locale.word("letter-open-file")) span.unseen { " " (name) }
                }
            }
        }
    }
}

fn filing(context: &PageContext, view: &LetterJson, reply: &Reply) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    if !proceeding.offers(reply) || view.standing.state == "draft" {
        return html! {};
    }
    let ground = format!("ground-{}", reply.reply);
    html! {
        form.part method="post" action=(context.to(&format!("{}/file", path(&proceeding.request)))) {
            input type="hidden" name="reply" value=(reply.reply);
            p { (locale.word(if reply.files.is_empty() { "letter-reply-what" } else { "letter-reply-what-files" })) }
            div.field {
                label for=(ground) { (hinted(context, "letter-answer-ground")) }
                input type="text" id=(ground) name="ground" autocomplete="off";
            }
            div.actions {
                @for what in outcomes(view) {
                    button.second name="what" value=(what) { (locale.word(&format!("letter-it-{what}"))) }
                }
                @if !reply.aside { button.second name="what" value="aside" { (locale.word("letter-reply-do-aside")) } }
            }
        }
    }
}
