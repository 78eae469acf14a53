//! The screen on which the user writes back to a company, reads what would leave, and sends it.
//!
//! The draft lives in the form. The buttons that send belong to a form of their own, which has only
//! what was shown.

use allod_api::{
    ATTACHMENTS_MAX_BYTES, LetterJson, PreviewReply, ReplyDraft, ReplyPreviewJson, SEND_DEADLINE,
    SendReply, UploadAttachment, safe_name, to_texts,
};
use allod_client::{Body, ClientError, letters};
use allod_messages::{letter_format, rights::path};
use axum::extract::{Multipart, Path};
use maud::{Markup, html};

use super::{below, letter_screens::by_email, load, mail};
use crate::{
    computer::file_downloads,
    framework::{
        Choice, FormData, PageContext, PageResult, Tab, TextArea, bdi, parts::*, redirect,
        warning_span,
    },
};

fn draft_of(sent: &FormData) -> ReplyDraft {
    let [reply, to, text] = ["reply", "to", "text"].map(|name| sent.value(name).to_owned());
    ReplyDraft {
        reply,
        to,
        text,
        files: to_texts(sent.values("attached")),
    }
}

pub async fn write(context: PageContext, id: String, sent: FormData) -> PageResult {
    screen(
        context,
        &id,
        ReplyDraft {
            reply: sent.value("reply").to_owned(),
            ..ReplyDraft::default()
        },
        false,
    )
    .await
}

pub async fn preview(
    mut context: PageContext,
    Path(id): Path<String>,
    form: Multipart,
) -> PageResult {
    let broken = |_| context.redirect_with_message(path(&id), failure_text("letter-upload-failed"));
    let (sent, files) = FormData::from_multipart(form).await.map_err(broken)?;
    let mut draft = draft_of(&sent);
    let mut fault = None;
    for (name, bytes) in files {
        match context
            .page
            .client()
            .upload(
                UploadAttachment::new(safe_name(&name)),
                Body::from_bytes(bytes),
            )
            .await
        {
            Ok(held) => draft.files.push(held.fingerprint),
            Err(error) => fault = Some(context.refusal_text(&error)?),
        }
    }

    let is_empty = draft.text.is_empty() && draft.files.is_empty();
    context.flash = fault
        .or_else(|| is_empty.then(|| say_text("letter-own-empty")))
        .map(warning_span);
    let is_ready = context.flash.is_none();
    screen(context, &id, draft, is_ready).await
}

pub async fn send(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let home = path(&id);
    let draft = draft_of(&sent);
    let by_hand = sent.has("by_hand");
    if let Some(format) = sent.non_empty("format") {
        return download(&context, &id, draft, format).await;
    }

    let asked = SendReply::new(&id, draft.clone(), sent.value("fingerprint"))
        .from(sent.non_empty("from"))
        .by_hand(by_hand);
    match context
        .page
        .client()
        .call_within(asked, SEND_DEADLINE)
        .await
    {
        Ok(_) if by_hand => Ok(redirect(&home)),
        Ok(mailed) => {
            let said = if mailed.in_sent_folder {
                "letter-own-sent"
            } else {
                "letter-own-sent-no-copy"
            };
            Ok(context.redirect_with_success(&home, msg!(said, to = bdi(&draft.to))))
        }
        // The request's screen says what the first of two clicks did, or that the outcome is not
        // known.
        Err(ClientError::Rejected(error))
            if ["letter-nothing-to-send", "node-mail-outcome-unknown"]
                .contains(&error.id.as_str()) =>
        {
            Ok(redirect(&home))
        }
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            screen(context, &id, draft, true).await
        }
    }
}

async fn download(context: &PageContext, id: &str, draft: ReplyDraft, format: &str) -> PageResult {
    let shown = context.call(PreviewReply::new(id, draft)).await?;
    if format != "eml" {
        return Ok(letter_format::download(&shown.letter, id, format, &[]));
    }

    let mut attached = Vec::new();
    for file in &shown.files {
        let bytes = letters::download_original(context.page.client(), &file.fingerprint).await;
        attached.push((
            file.name.clone(),
            bytes.map_err(|error| context.error_screen(&error))?,
        ));
    }

    Ok(letter_format::attachment(
        &format!("{id}.eml"),
        "message/rfc822",
        letter_format::render_reply(&shown, &attached, None),
    ))
}

/// Shows the form, or the reply as it would leave if it `is_ready`.
async fn screen(
    mut context: PageContext,
    id: &str,
    draft: ReplyDraft,
    mut is_ready: bool,
) -> PageResult {
    let view = load(&context, id).await?;
    let shown = match context.try_call(PreviewReply::new(id, draft.clone())).await {
        Ok(shown) => shown,
        Err(error) if matches!(&error, ClientError::Rejected(error) if error.id == "letter-own-guessed") =>
        {
            let confirm = link_to(mail::correction(&view), "letter-own-confirm");
            return Ok(context.redirect_with_message(
                path(id),
                html! { (warning_span(context.refusal_text(&error)?)) " " (confirm) },
            ));
        }
        // The text stays in the form, and the files are chosen again.
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            is_ready = false;
            let blank = ReplyDraft {
                reply: draft.reply.clone(),
                ..ReplyDraft::default()
            };
            context
                .call_or_redirect(PreviewReply::new(id, blank), path(id))
                .await?
        }
    };
    let peer = &view.proceeding.who;
    let answered = view.proceeding.find_reply(&draft.reply);
    let title = say_text(if is_ready {
        "letter-own-check"
    } else {
        "letter-own-title"
    });
    let form = form(&context, &view, &draft, &shown);

    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(path(id), "letter-back"))
        div.top data-still { h1 { (title) } p.lead { (name_link(crate::rights::company_of(&view), peer)) } }
        @if is_ready {
            (letter_format::markup(&shown.letter))
            @if !shown.files.is_empty() {
                section.part {
                    (subheading(msg!("letter-enclosed", count = shown.files.len())))
                    @for file in &shown.files {
                        p {
                            mark { (bdi(&file.name)) } " "
                            (link_to(file_downloads::link(&file.fingerprint), with_screen_reader_text("letter-open-file", &file.name)))
                        }
                    }
                }
            }
            @if let Some(stranger) = answered.filter(|mail| !shown.recipients.contains(&mail.from)) {
                p.note { (msg!("letter-own-not-to", from = bdi(&stranger.from))) }
            }
            (ways(&context, &view, &draft, &shown))
            (collapsible("letter-change", form))
        } @else {
            @if let Some(answered) = answered { div.part { (mail::about(&view, answered)) (mail::words(answered)) } }
            (form)
        }
    })
}

fn form(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
) -> Markup {
    let limit = msg!(
        "letter-own-files-hint",
        megabytes = ATTACHMENTS_MAX_BYTES / 1_000_000
    );
    html! {
        form.part method="post" enctype="multipart/form-data" action=(context.form_action(below(view, "reply/preview"))) {
            (hidden_field("reply", &draft.reply))
            @if !shown.recipients.is_empty() {
                (choice_group("letter-own-to", html! {
                    @for (place, to) in shown.recipients.iter().enumerate() {
                        (Choice::radio("to", &format!("to{place}"), to)
                            .checked(*to == shown.letter.email)
                            .label(bdi(to)))
                    }
                }))
            }
            (TextArea::new("text", with_hint("letter-own-text", "letter-own-text-hint"), &draft.text).rows(8))
            @for (place, file) in shown.files.iter().enumerate() {
                (Choice::checkbox("attached", &format!("file{place}"), &file.fingerprint)
                    .checked(true)
                    .label(bdi(&file.name)))
            }
            div.field {
                label for="file" { (with_hint("letter-own-files", limit)) }
                input type="file" id="file" name="file" multiple;
            }
            div.actions { button name="do" value="preview" { (say("letter-own-preview")) } }
        }
    }
}

/// The button that sends the reply, and the ways in which the user can send it instead.
fn ways(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
) -> Markup {
    let to = &shown.letter.email;
    let missing = letter_format::unprintable_characters(&shown.letter);
    let by_hand = html! {
        @if !to.is_empty() { (by_email(&shown.letter, !shown.files.is_empty())) }
        div.actions {
            @if !to.is_empty() { (value_button("format", "eml", "letter-as-eml")) }
            (value_button("format", "pdf", "letter-as-pdf"))
        }
        @if !shown.files.is_empty() { (muted_paragraph("letter-own-pdf-alone")) }
        @if !missing.is_empty() { p.note { (msg!("letter-font-lacks", letters = missing)) } }
        div.actions { (value_button("by_hand", "yes", "letter-i-sent")) }
    };

    let fields = html! {
        (hidden_field("reply", &draft.reply)) (hidden_field("to", to)) (hidden_field("text", &draft.text))
        @for file in &shown.files { (hidden_field("attached", &file.fingerprint)) }
        (hidden_field("fingerprint", &shown.fingerprint))
        @if shown.from.is_empty() {
            @if !to.is_empty() { (lead_line(msg!("letter-own-send-it", to = bold(bdi(to))))) }
            (by_hand)
        } @else {
            (mail::route(&shown.from, to))
            (submit_or("letter-own-send", path(&view.proceeding.request), "letter-own-discard"))
            (collapsible("letter-own-yourself", by_hand))
        }
    };
    context.part_form(below(view, "reply/send"), fields)
}
