//! The parts of a request's screens that send its letter and show its replies.

use allod_api::{
    LetterJson, LetterReply, MailingOutcome, OutgoingMail, ReplyKind, RequestState, SEND_DEADLINE, SendLetter,
    SetReplyAside, Url,
};
use allod_client::{ClientError, letters};
use allod_formats::text::plain_lines;
use allod_messages::{letter_format::long_date, letters::wording, rights::path};
use maud::{Markup, Render, html};

use super::{below, file_link, hinted_label, load, outcomes, step_of};
use crate::framework::{Choice, FormData, PageContext, PageResult, bdi, go, parts::*};

pub async fn send(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (home, again) = (path(&id), sent.has("again"));
    let asked = SendLetter::new(id).from(sent.one("from")).fingerprint(sent.one("fingerprint")).again(again);
    let mailed = match context.page.client().call_within(asked, SEND_DEADLINE).await {
        // This is the second click of two, and the request's screen says what the first one did.
        Err(ClientError::Answered(error)) if error.id == "letter-nothing-to-send" => return Ok(go(&home)),
        answer => answer.map_err(|error| context.refused(&home, &error))?,
    };
    let said = if mailed.in_sent_folder { "letter-mail-sent" } else { "letter-mail-sent-no-copy" };
    let to = mailed.request.sent.map(|sent| sent.to).unwrap_or_default();
    Ok(context.done(&home, msg!(said, to = bdi(&to))))
}

/// Files a reply as an answer, or sets it aside.
pub async fn file(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (home, reply) = (path(&id), sent.one("reply"));
    let done = if sent.one("what") == "aside" {
        context.try_call(SetReplyAside::new(&id, reply)).await.map(drop)
    } else {
        let (view, step) = (load(&context, &id).await?, step_of(&id, &sent).reply(reply));
        letters::file(context.page.client(), &view.proceeding, step, Vec::new()).await.map(drop)
    };
    done.map_err(|error| context.refused(&home, &error))?;
    Ok(go(&home))
}

/// The form that sends the letter which stands above it.
pub fn send_form(context: &PageContext, view: &LetterJson, outgoing: &OutgoingMail, cautions: &Markup) -> Markup {
    let proceeding = &view.proceeding;
    let (to, is_in_doubt) = (bdi(&outgoing.to), proceeding.is_in_doubt());
    let has_bounced = !is_in_doubt && proceeding.outcome_at(&outgoing.to) == Some(MailingOutcome::Bounced);
    html! {
        form.stack.unprinted method="post" action=(context.to(below(view, "send"))) {
            (cautions)
            (hidden_field("fingerprint", &outgoing.fingerprint))
            @if is_in_doubt { (hidden_field("again", "yes")) }
            @if let [from] = outgoing.from.as_slice() {
                (hidden_field("from", from))
                (lead_line(msg!("letter-mail-goes", from = bdi(from), to = bold(to))))
            } @else {
                (choice_group(msg!("letter-mail-which", to), html! {
                    @for (place, from) in outgoing.from.iter().enumerate() {
                        (Choice::radio("from", &format!("from{place}"), from).checked(place == 0).label(from.render()))
                    }
                }))
            }
            div.actions {
                @if has_bounced {
                    (button_to(correction(view), "letter-mail-correct"))
                    (second_button("letter-mail-do-same"))
                } @else {
                    (main_button(if is_in_doubt { "letter-mail-do-again" } else { "letter-mail-do" }))
                }
                (second_button_to("/requests", "page-not-now"))
            }
        }
    }
}

/// The form that changes the company's address.
fn correction(view: &LetterJson) -> Url {
    Url::new("/companies/add").with("name", &view.proceeding.addressee())
}

/// Says that the letter was refused, came back or may have left, and what the user can do about it.
pub fn mishap(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let to = view.outgoing.as_ref().map(|outgoing| &outgoing.to).filter(|_| !proceeding.is_in_doubt());
    let refused = to.filter(|to| proceeding.outcome_at(to) == Some(MailingOutcome::Refused));
    let refused = refused.map(|address| say_text(msg!("letter-mail-refused", address)));
    let Some(note) = refused.or_else(|| wording::mishap_note(view, lang())) else { return html! {} };
    html! {
        div.note.bad.unprinted {
            p { (note) }
            @if let Some(mailing) = proceeding.mishap().filter(|_| proceeding.is_in_doubt()) {
                (context.actions_form(below(view, "step"), html! {
                    (hidden_field("by", "email"))
                    (hidden_field("on", String::from(mailing.day())))
                    (value_button("what", "sent", "letter-mail-it-left"))
                }))
            } @else {
                (link_line(correction(view), "letter-mail-correct"))
            }
        }
    }
}

/// The replies, those that the company surely wrote first, each with the form that files it.
pub fn replies(context: &PageContext, view: &LetterJson) -> Markup {
    let (lang, proceeding) = (lang(), &view.proceeding);
    let mut replies = proceeding.arrived();
    replies.sort_by_key(|reply| (reply.kind != ReplyKind::Reply, !reply.sure));
    html! {
        @if !proceeding.replies.is_empty() {
            section.part.unprinted #replies {
                (subheading("letter-replies"))
                (ledger(replies, |reply| html! {
                    h3 { (bdi(&wording::reply_title(lang, reply))) }
                    p.soft { (long_date(reply.day().0, lang)) }
                    @for note in wording::reply_notes(view, lang, reply) { p { (note) } }
                    details open[proceeding.is_open(reply)] {
                        (summary_line("letter-reply-read"))
                        div.opened { (words(reply)) (filing(context, view, reply)) }
                    }
                }))
                @if view.is_full() { (paragraph("letter-replies-full")) }
            }
        }
    }
}

fn words(reply: &LetterReply) -> Markup {
    html! {
        blockquote.mail { b { (bdi(&reply.subject)) } "\n\n" bdi { (plain_lines(&reply.text)) } }
        @for (name, record) in reply.files.iter().zip(&reply.kept) {
            p { (bdi(name)) " " (file_link(record.rsplit('/').next().unwrap_or_default(), name)) }
        }
    }
}

fn filing(context: &PageContext, view: &LetterJson, reply: &LetterReply) -> Markup {
    if !view.proceeding.offers(reply) || view.standing.state == RequestState::Draft {
        return html! {};
    }
    let ground = format!("ground-{}", reply.reply);
    let fields = html! {
        (hidden_field("reply", &reply.reply))
        (paragraph(if reply.files.is_empty() { "letter-reply-what" } else { "letter-reply-what-files" }))
        div.field {
            label for=(ground) { (hinted_label("letter-answer-ground")) }
            input type="text" id=(ground) name="ground" autocomplete="off";
        }
        div.actions {
            (outcomes(view))
            @if !reply.aside { (value_button("what", "aside", "letter-reply-do-aside")) }
        }
    };
    context.part_form(below(view, "file"), fields)
}
