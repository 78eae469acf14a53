//! The parts of a request's screens that send its letter and show its replies.

use allod_api::{
    LetterJson, LetterReply, MailingOutcome, OutgoingMail, ReplyKind, RequestState, SEND_DEADLINE,
    SendLetter, SetReplyAside, Url,
};
use allod_client::ClientError;
use allod_formats::text::plain_lines;
use allod_messages::{letter_format::long_date, letters::wording, rights::path};
use maud::{Markup, Render, html};

use super::{below, file_link};
use crate::framework::{Choice, FormData, PageContext, PageResult, bdi, parts::*, redirect};

pub async fn send(context: PageContext, id: String, sent: FormData) -> PageResult {
    let home = path(&id);
    let again = sent.has("again");
    let asked = SendLetter::new(id)
        .from(sent.value("from"))
        .fingerprint(sent.value("fingerprint"))
        .again(again);
    let mailed = match context
        .page
        .client()
        .call_within(asked, SEND_DEADLINE)
        .await
    {
        // This is the second click of two, and the request's screen says what the first one did.
        Err(ClientError::Rejected(error)) if error.id == "letter-nothing-to-send" => {
            return Ok(redirect(&home));
        }
        answer => answer.map_err(|error| context.redirect_with_refusal(&home, &error))?,
    };

    let said = if mailed.in_sent_folder {
        "letter-mail-sent"
    } else {
        "letter-mail-sent-no-copy"
    };
    let to = mailed.request.sent.map(|sent| sent.to).unwrap_or_default();
    Ok(context.redirect_with_success(&home, msg!(said, to = bdi(&to))))
}

pub async fn set_aside(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call_or_redirect(SetReplyAside::new(&id, sent.value("reply")), path(&id))
        .await?;
    Ok(redirect(path(&id)))
}

/// Says where a mail goes, and asks from which mailbox if there are several.
pub fn route(mailboxes: &[String], to: &str) -> Markup {
    html! {
        @if let [from] = mailboxes {
            (hidden_field("from", from))
            (lead_line(msg!("letter-mail-goes", from = bdi(from), to = bold(bdi(to)))))
        } @else {
            (choice_group(msg!("letter-mail-which", to = bdi(to)), html! {
                @for (place, from) in mailboxes.iter().enumerate() {
                    (Choice::radio("from", &format!("from{place}"), from).checked(place == 0).label(from.render()))
                }
            }))
        }
    }
}

/// The form that sends the letter which stands above it.
pub fn send_form(
    context: &PageContext,
    view: &LetterJson,
    outgoing: &OutgoingMail,
    cautions: &Markup,
) -> Markup {
    let proceeding = &view.proceeding;
    let is_in_doubt = proceeding.is_in_doubt();
    let has_bounced =
        !is_in_doubt && proceeding.outcome_at(&outgoing.to) == Some(MailingOutcome::Bounced);
    html! {
        form.stack.unprinted method="post" action=(context.form_action(below(view, "send"))) {
            (cautions)
            (hidden_field("fingerprint", &outgoing.fingerprint))
            @if is_in_doubt { (hidden_field("again", "yes")) }
            (route(&outgoing.from, &outgoing.to))
            div.actions {
                @if has_bounced {
                    (button_to(correction(view), "letter-mail-correct"))
                    (secondary_button("letter-mail-do-same"))
                } @else {
                    (main_button(if is_in_doubt { "letter-mail-do-again" } else { "letter-mail-do" }))
                }
                (secondary_button_to("/requests", "page-not-now"))
            }
        }
    }
}

/// The form that changes the company's address.
pub fn correction(view: &LetterJson) -> Url {
    Url::new("/companies/add").with_param("name", &view.proceeding.addressee())
}

/// Says that the letter was refused, came back or may have left, and what the user can do about it.
pub fn mishap(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let to = view.outgoing.as_ref().map(|outgoing| &outgoing.to);
    let refused = to.filter(|to| {
        !proceeding.is_in_doubt() && proceeding.outcome_at(to) == Some(MailingOutcome::Refused)
    });
    let refused = refused.map(|address| say_text(msg!("letter-mail-refused", address)));
    let Some(note) = refused.or_else(|| wording::mishap_note(view, lang())) else {
        return html! {};
    };

    let in_doubt = if proceeding.is_in_doubt() {
        proceeding.failed_mailing()
    } else {
        None
    };
    html! {
        div.note.bad.unprinted {
            p { (note) }
            @if let Some(mailing) = in_doubt {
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

/// The replies, those that the company surely wrote first, each with what the user can do about it.
pub fn replies(context: &PageContext, view: &LetterJson) -> Markup {
    let proceeding = &view.proceeding;
    let mut replies = proceeding.replies_by_arrival();
    replies.sort_by_key(|reply| (reply.kind != ReplyKind::Reply, !reply.sure));
    html! {
        @if !proceeding.replies.is_empty() {
            section.part.unprinted #replies {
                (subheading("letter-replies"))
                (ledger(replies, |reply| html! {
                    (about(view, reply))
                    details open[proceeding.is_open(reply)] {
                        (summary_line("letter-reply-read"))
                        div.opened { (words(reply)) (actions(context, view, reply)) }
                    }
                }))
                @if view.is_full() { (paragraph("letter-replies-full")) }
            }
        }
    }
}

/// Who wrote a reply, when, and how far that can be trusted.
pub fn about(view: &LetterJson, reply: &LetterReply) -> Markup {
    html! {
        p { b { (bdi(&wording::reply_title(lang(), reply))) } }
        p.soft { (long_date(reply.day().0, lang())) }
        @for note in wording::reply_notes(view, lang(), reply) { p { (note) } }
    }
}

pub fn words(reply: &LetterReply) -> Markup {
    quotation(&reply.subject, &reply.text, &reply.files, &reply.kept)
}

fn quotation(subject: &str, text: &str, names: &[String], records: &[String]) -> Markup {
    html! {
        blockquote.mail { b { (bdi(subject)) } "\n\n" bdi { (plain_lines(text)) } }
        @for (name, record) in names.iter().zip(records) {
            p { (bdi(name)) " " (file_link(record.rsplit('/').next().unwrap_or_default(), name)) }
        }
    }
}

/// The screen on which the user replies to this mail.
pub fn reply_path(view: &LetterJson, reply: &str) -> Url {
    Url::new(&below(view, "reply")).with_param("reply", reply)
}

fn can_reply(view: &LetterJson) -> bool {
    view.standing.state != RequestState::Withdrawn
        && view
            .proceeding
            .posted_letters()
            .iter()
            .any(|posted| posted.written.letter.is_some())
}

fn actions(context: &PageContext, view: &LetterJson, reply: &LetterReply) -> Markup {
    let buttons = html! {
        @if can_reply(view) { (secondary_button_to(reply_path(view, &reply.reply), "letter-own-do")) }
        @if view.proceeding.can_file(reply) && !reply.aside {
            (value_button("reply", &reply.reply, "letter-reply-do-aside"))
        }
    };
    html! { @if reply.may_answer() { (context.actions_form(below(view, "aside"), buttons)) } }
}

/// What the user wrote back, and the way to reply where Allod has no mail of the company's.
pub fn own_replies(view: &LetterJson) -> Markup {
    let lang = lang();
    let proceeding = &view.proceeding;
    html! {
        @if proceeding.sent_own_replies().next().is_some() {
            section.part {
                (subheading("letter-own-replies"))
                (ledger(proceeding.sent_own_replies(), |own| html! {
                    p { b { (bdi(&wording::own_reply_title(view, lang, own))) } }
                    p.soft { (long_date(own.mailing.day().0, lang)) }
                    (collapsible("letter-reply-read", quotation(&own.subject, &own.text, &own.files, &own.kept)))
                }))
            }
        }
        @if can_reply(view) && !proceeding.replies.iter().any(|reply| reply.kind == ReplyKind::Reply && reply.sure) {
            (link_line(below(view, "reply"), "letter-own-do-other"))
        }
    }
}
