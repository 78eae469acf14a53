//! The parts of a request's screens that send its letter and show its replies.

use allod_api::{
    LetterJson, LetterReply, MailingOutcome, OutgoingMail, ReplyKind, RequestState, SEND_DEADLINE, SendLetter,
    SetReplyAside, Url,
};
use allod_client::{ClientError, letters};
use allod_formats::text::plain_lines;
use allod_messages::{letter_format::long_date, letters::wording, rights::path};
use axum::Router;
use maud::{Markup, Render, html};

use super::{hinted, load, outcomes, step_action, step_of};
use crate::framework::{Choice, FormData, Page, PageContext, PageResult, bdi, go, post};

pub fn routes() -> Router<Page> {
    Router::new().route("/requests/{id}/send", post(send)).route("/requests/{id}/file", post(file))
}

async fn send(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (home, again) = (path(&id), sent.some("again").is_some());
    let asked = SendLetter::new(id).from(sent.one("from")).fingerprint(sent.one("fingerprint")).again(again);
    let mailed = match context.page.client().call_within(asked, SEND_DEADLINE).await {
        // This is the second click of two, and the request's screen says what the first one did.
        Err(ClientError::Answered(error)) if error.id == "letter-nothing-to-send" => return Ok(go(&home)),
        answer => answer.map_err(|error| context.refused(&home, &error))?,
    };
    let said = if mailed.in_sent_folder { "letter-mail-sent" } else { "letter-mail-sent-no-copy" };
    let to = mailed.request.sent.map(|sent| sent.to).unwrap_or_default();
    Ok(context.done(&home, context.locale.say(msg!(said, to = bdi(&to)))))
}

/// Files a reply as an answer, or sets it aside.
async fn file(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (home, reply) = (path(&id), sent.one("reply"));
    let done = if sent.one("what") == "aside" {
        context.try_call(SetReplyAside::new(&id, reply)).await.map(drop)
    } else {
        let (view, step) = (load(&context, &id).await?, step_of(&context, &id, &sent).reply(reply));
        letters::file(context.page.client(), &view.proceeding, step, Vec::new()).await.map(drop)
    };
    done.map_err(|error| context.refused(&home, &error))?;
    Ok(go(&home))
}

/// The form that sends the letter which stands above it.
pub fn send_form(context: &PageContext, view: &LetterJson, outgoing: &OutgoingMail, cautions: &Markup) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    let (to, is_in_doubt) = (bdi(&outgoing.to), proceeding.is_in_doubt());
    let has_bounced = !is_in_doubt && proceeding.outcome_at(&outgoing.to) == Some(MailingOutcome::Bounced);
    html! {
        form.stack.unprinted method="post" action=(context.to(&format!("{}/send", path(&proceeding.request)))) {
            (cautions)
            input type="hidden" name="fingerprint" value=(outgoing.fingerprint);
            @if is_in_doubt { input type="hidden" name="again" value="yes"; }
            @if let [from] = outgoing.from.as_slice() {
                input type="hidden" name="from" value=(from);
                p.lead { (locale.say(msg!("letter-mail-goes", from = bdi(from), to = html! { b { (to) } }))) }
            } @else {
                fieldset.part {
                    legend { (locale.say(msg!("letter-mail-which", to))) }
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
                    a.button href=(correction(view).as_str()) { (locale.say("letter-mail-correct")) }
                    button.second { (locale.say("letter-mail-do-same")) }
                } @else {
                    button { (locale.say(if is_in_doubt { "letter-mail-do-again" } else { "letter-mail-do" })) }
                }
                a.button.second href="/requests" { (locale.say("page-not-now")) }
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
    let is_refused =
        |to: &&String| proceeding.outcome_at(to) == Some(MailingOutcome::Refused) && !proceeding.is_in_doubt();
    let refused = view.outgoing.as_ref().map(|outgoing| &outgoing.to).filter(is_refused);
    let refused = refused.map(|to| locale.text(msg!("letter-mail-refused", address = to)));
    let Some(note) = refused.or_else(|| wording::mishap_note(view, locale.lang())) else { return html! {} };
    html! {
        div.note.bad.unprinted {
            p { (note) }
            @if let Some(mailing) = proceeding.mishap().filter(|_| proceeding.is_in_doubt()) {
                form.actions method="post" action=(step_action(context, view)) {
                    input type="hidden" name="by" value="email";
                    input type="hidden" name="on" value=(String::from(mailing.day()));
                    button.second name="what" value="sent" { (locale.say("letter-mail-it-left")) }
                }
            } @else {
                p { (locale.link(correction(view).as_str(), "letter-mail-correct")) }
            }
        }
    }
}

/// The replies, those that the company surely wrote first, each with the form that files it.
pub fn replies(context: &PageContext, view: &LetterJson) -> Markup {
    let (locale, lang, proceeding) = (&context.locale, context.locale.lang(), &view.proceeding);
    let mut replies = proceeding.arrived();
    replies.sort_by_key(|reply| (reply.kind != ReplyKind::Reply, !reply.sure));
    html! {
        @if !proceeding.replies.is_empty() {
            section.part.unprinted #replies {
                h2 { (locale.say("letter-replies")) }
                ul.ledger {
                    @for reply in replies {
                        li {
                            h3 { (bdi(&wording::reply_title(lang, reply))) }
                            p.soft { (long_date(reply.day().0, lang)) }
                            @for note in wording::reply_notes(view, lang, reply) { p { (note) } }
                            details open[proceeding.is_open(reply)] {
                                summary { (locale.say("letter-reply-read")) }
                                div.opened { (words(context, reply)) (filing(context, view, reply)) }
                            }
                        }
                    }
                }
                @if view.is_full() { p { (locale.say("letter-replies-full")) } }
            }
        }
    }
}

fn words(context: &PageContext, reply: &LetterReply) -> Markup {
    html! {
        blockquote.mail { b { (bdi(&reply.subject)) } "\n\n" bdi { (plain_lines(&reply.text)) } }
        @for (name, record) in reply.files.iter().zip(&reply.kept) {
            p {
                (bdi(name)) " "
                a href=(Url::new("/requests/file").part(record.rsplit('/').next().unwrap_or_default()).as_str()) {
                    (context.locale.say("letter-open-file")) span.unseen { " " (name) }
                }
            }
        }
    }
}

fn filing(context: &PageContext, view: &LetterJson, reply: &LetterReply) -> Markup {
    let (locale, proceeding) = (&context.locale, &view.proceeding);
    if !proceeding.offers(reply) || view.standing.state == RequestState::Draft {
        return html! {};
    }
    let ground = format!("ground-{}", reply.reply);
    html! {
        form.part method="post" action=(context.to(&format!("{}/file", path(&proceeding.request)))) {
            input type="hidden" name="reply" value=(reply.reply);
            p { (locale.say(if reply.files.is_empty() { "letter-reply-what" } else { "letter-reply-what-files" })) }
            div.field {
                label for=(ground) { (hinted(context, "letter-answer-ground")) }
                input type="text" id=(ground) name="ground" autocomplete="off";
            }
            div.actions {
                (outcomes(context, view))
                @if !reply.aside { button.second name="what" value="aside" { (locale.say("letter-reply-do-aside")) } }
            }
        }
    }
}
