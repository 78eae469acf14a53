//! The parts of a request's screens that send its letter and show its replies.

use allod_api::{
    ErrorId, LetterJson, LetterReply, MailingOutcome, OutgoingMail, OwnReply, ReplyKind,
    RequestState, SEND_DEADLINE, SendLetter, SetReplyAside, Url,
};
use allod_client::ClientError;
use allod_household_wording::{bills::id_of, letters::wording};
use allod_messages::rights::path;
use allod_page::framework::{Choice, FormData, PageContext, PageResult, bdi, parts::*, redirect};
use allod_text::untrusted::plain_lines;
use maud::{Html, ToHtml, html};

use super::{path_below, render_file_link};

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
        Err(ClientError::Rejected(error)) if error.id == ErrorId::NothingToSend => {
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

/// Says where an email goes, and asks from which mail account if there are several.
pub fn render_route(mail_accounts: &[String], to: &str) -> Html {
    html! {
        @if let [from] = mail_accounts {
            (hidden_field("from", from))
            (paragraph(msg!("letter-mail-goes", from = bdi(from), to = bold(bdi(to)))))
        } @else {
            (choice_group(msg!("letter-mail-which", to = bdi(to)), html! {
                @for (index, from) in mail_accounts.iter().enumerate() {
                    (Choice::radio("from", &format!("from{index}"), from).checked(index == 0).label(from.to_html()))
                }
            }))
        }
    }
}

/// Renders the form that sends the letter through the mail account.
pub fn render_send_form(context: &PageContext, view: &LetterJson, outgoing: &OutgoingMail) -> Html {
    let proceeding = &view.proceeding;
    let is_in_doubt = proceeding.is_in_doubt();
    let (line, button) = if is_in_doubt {
        (
            say("letter-mail-twice"),
            main_button("letter-mail-do-again"),
        )
    } else if proceeding.outcome_at(&outgoing.to) == Some(MailingOutcome::Bounced) {
        (Html::default(), secondary_button("letter-mail-do-again"))
    } else {
        (Html::default(), main_button("label-send"))
    };

    let content = html! {
        (hidden_field("fingerprint", &outgoing.fingerprint))
        @if is_in_doubt { (hidden_field("again", "yes")) }
        (render_route(&outgoing.from, &outgoing.to))
        (decision(line, secondary_button_to("/requests", "page-not-now"), button))
    };
    context.part_form(path_below(view, "send"), content)
}

/// The form that changes the company's address.
pub fn correction_path(view: &LetterJson) -> Url {
    Url::new("/companies/add").with_param("name", &view.proceeding.addressee())
}

/// The warning that the letter was refused, came back or may have left, with what the user can do.
pub fn mishap_notice(context: &PageContext, view: &LetterJson) -> Option<Notice> {
    let proceeding = &view.proceeding;
    if proceeding.is_in_doubt() {
        let fields = html! {
            (hidden_field("what", "sent"))
            (hidden_field("by", "email"))
            (hidden_field("on", String::from(proceeding.failed_mailing()?.day())))
            button.quiet { (say("letter-mail-it-left")) }
        };
        let notice = Notice::warning(wording::mishap_note(view, lang())?.to_html());
        return Some(notice.action(context.post_form(path_below(view, "step"), fields)));
    }

    let text = match &view.outgoing {
        Some(outgoing) if proceeding.outcome_at(&outgoing.to) == Some(MailingOutcome::Refused) => {
            say_text(msg!("letter-mail-refused", address = &outgoing.to))
        }
        _ => wording::mishap_note(view, lang())?,
    };
    Some(Notice::warning(text.to_html()).link(correction_path(view), "label-correct-the-address"))
}

/// A card with the emails about a request. Those that the company surely wrote come first, and the
/// user's own last.
pub fn emails_card(context: &PageContext, view: &LetterJson) -> Card {
    let proceeding = &view.proceeding;
    let mut replies = proceeding.replies_by_arrival();
    replies.sort_by_key(|reply| (reply.kind != ReplyKind::Reply, !reply.sure));

    let received = replies.into_iter().map(|reply| {
        let content = html! { (render_text(reply)) (render_actions(context, view, reply)) };
        sender_row(view, reply).below(fold_open_if(
            "letter-reply-read",
            proceeding.is_open(reply),
            content,
        ))
    });
    let own = proceeding
        .sent_own_replies()
        .map(|own| own_reply_row(view, own));

    Card::new("letter-replies")
        .id("replies")
        .part(rows(received.chain(own)))
        .padded(html! { @if view.is_full() { (footnote("letter-replies-full")) } })
}

/// A row that says who wrote a reply, when, and how far that can be trusted.
pub fn sender_row(view: &LetterJson, reply: &LetterReply) -> Row {
    let is_verified = reply.may_answer() && reply.sure;
    let mut row = Row::new(bdi(&wording::reply_title(lang(), reply))).line(html! {
        (locale().date_text(reply.day().0)) " "
        @if is_verified { (tag(Tone::Good, "letter-sender-verified")) }
        @else if reply.may_answer() { (tag(Tone::Doubt, "page-domain-unverified")) }
    });

    // For a verified sender, the tag takes the place of the first note.
    let notes = wording::reply_notes(view, lang(), reply);
    for note in notes.iter().skip(usize::from(is_verified)) {
        row = row.line(note.to_html());
    }
    row
}

fn own_reply_row(view: &LetterJson, own: &OwnReply) -> Row {
    let text = render_quotation(&own.subject, &own.text, &own.files, &own.kept);
    Row::new(bdi(&wording::own_reply_title(view, lang(), own)))
        .line(locale().date_text(own.mailing.day().0).to_html())
        .below(fold("letter-reply-read", text))
}

/// Renders a reply's subject, text and attachments.
pub fn render_text(reply: &LetterReply) -> Html {
    render_quotation(&reply.subject, &reply.text, &reply.files, &reply.kept)
}

fn render_quotation(subject: &str, text: &str, names: &[String], records: &[String]) -> Html {
    html! {
        blockquote.mail { b { (bdi(subject)) } "\n\n" bdi { (plain_lines(text)) } }
        @for (name, record) in names.iter().zip(records) {
            p { (bdi(name)) " " (render_file_link(id_of(record), name)) }
        }
    }
}

/// The screen on which the user replies to this email.
pub fn reply_path(view: &LetterJson, reply: &str) -> Url {
    Url::new(&path_below(view, "reply")).with_param("reply", reply)
}

fn can_reply(view: &LetterJson) -> bool {
    let posted = view.proceeding.posted_letters();
    view.standing.state != RequestState::Withdrawn
        && posted.iter().any(|posted| posted.written.letter.is_some())
}

/// Whether the user can write to the company although Allod has no email of its to reply to.
pub fn can_write_unprompted(view: &LetterJson) -> bool {
    let is_from_company = |reply: &LetterReply| reply.kind == ReplyKind::Reply && reply.sure;
    can_reply(view) && !view.proceeding.replies.iter().any(is_from_company)
}

fn render_actions(context: &PageContext, view: &LetterJson, reply: &LetterReply) -> Html {
    let buttons = html! {
        @if can_reply(view) { (secondary_button_to(reply_path(view, &reply.reply), "label-reply")) }
        @if view.proceeding.can_file(reply) && !reply.aside {
            (value_button("reply", &reply.reply, "letter-reply-do-aside"))
        }
    };
    html! { @if reply.may_answer() { (context.actions_form(path_below(view, "aside"), buttons)) } }
}
