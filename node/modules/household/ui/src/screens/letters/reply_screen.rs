//! The screen on which the user writes back to a company, reads what would leave, and sends it.
//!
//! The draft lives in the form. The buttons that send belong to a form of their own, which has only
//! what was shown.

use allod_api::{
    ATTACHMENTS_MAX_BYTES, ErrorId, LetterJson, PreviewReply, ReplyDraft, ReplyPreviewJson,
    SEND_DEADLINE, SendReply, UploadAttachment, safe_name, to_texts,
};
use allod_client::{Body, ClientError};
use allod_export::letter_file;
use allod_messages::{letter_format, rights::path};
use allod_page::{
    file_downloads,
    framework::{
        Choice, FormData, PageContext, PageResult, Tab, TextArea, bdi, marked, parts::*, redirect,
        warning_span,
    },
    rights::company_of,
};
use axum::extract::{Multipart, Path};
use maud::{Html, ToHtml, html};

use super::{
    letter_screens::{render_email_options, render_font_note},
    load_letter, mail, path_below, render_file_field,
};
use crate::letter_files as letters;

/// How far the user is with a reply.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Writing,
    Checking,
}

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
    let draft = ReplyDraft {
        reply: sent.value("reply").to_owned(),
        ..ReplyDraft::default()
    };
    show(context, &id, draft, Stage::Writing).await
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

    if fault.is_none() && draft.text.is_empty() && draft.files.is_empty() {
        fault = Some(say_text("letter-own-empty"));
    }

    let stage = if fault.is_some() {
        Stage::Writing
    } else {
        Stage::Checking
    };
    context.flash = fault.map(warning_span);
    show(context, &id, draft, stage).await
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
            show(context, &id, draft, Stage::Checking).await
        }
    }
}

async fn download(context: &PageContext, id: &str, draft: ReplyDraft, format: &str) -> PageResult {
    let shown = context.call(PreviewReply::new(id, draft)).await?;
    if format != "eml" {
        return Ok(letter_file::download(&shown.letter, id, format, &[]));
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
        letter_file::render_reply(&shown, &attached, None),
    ))
}

/// Shows the form, or the reply as it would leave.
async fn show(
    mut context: PageContext,
    id: &str,
    draft: ReplyDraft,
    mut stage: Stage,
) -> PageResult {
    let view = load_letter(&context, id).await?;
    let shown = match context.try_call(PreviewReply::new(id, draft.clone())).await {
        Ok(shown) => shown,
        Err(error) if is_guessed(&error) => {
            let confirm = link_to(mail::correction_path(&view), "letter-own-confirm");
            return Ok(context.redirect_with_message(
                path(id),
                html! { (warning_span(context.refusal_text(&error)?)) " " (confirm) },
            ));
        }
        // The text stays in the form, and the files are chosen again.
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            stage = Stage::Writing;
            let blank = ReplyDraft {
                reply: draft.reply.clone(),
                ..ReplyDraft::default()
            };
            context
                .call_or_redirect(PreviewReply::new(id, blank), path(id))
                .await?
        }
    };

    match stage {
        Stage::Writing => show_form(&context, &view, &draft, &shown),
        Stage::Checking => show_preview(&context, &view, &draft, &shown),
    }
}

fn show_form(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
) -> PageResult {
    let home = path(&view.proceeding.request);
    let company = name_link(company_of(view), &view.proceeding.who);
    let button = html! { button name="do" value="preview" { (say("letter-own-preview")) } };
    let buttons = decision(
        Html::default(),
        secondary_button_to(home, "page-not-now"),
        button,
    );

    context.sheet("page-queue-answer").show(html! {
        (heading("page-queue-answer", company))
        @if let Some(answered) = view.proceeding.find_reply(&draft.reply) {
            (Card::untitled().part(rows([mail::sender_row(view, answered)])).padded(mail::render_text(answered)))
        }
        (render_form(context, view, draft, shown, buttons))
    })
}

fn show_preview(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
) -> PageResult {
    let files = shown.files.iter().map(|file| {
        let download = file_downloads::link(&file.fingerprint);
        Row::plain(marked(bdi(&file.name))).action(row_link(
            download,
            "label-download",
            bdi(&file.name),
        ))
    });
    let update = html! { div.actions { (value_button("do", "preview", "letter-update")) } };
    let main = html! {
        (letter_format::markup(&shown.letter))
        (Card::new("letter-enclosed").part(rows(files)))
        (card(form_fold("letter-change", false, render_form(context, view, draft, shown, update))))
    };

    let answered = view.proceeding.find_reply(&draft.reply);
    let stranger = answered.filter(|email| !shown.recipients.contains(&email.from));
    let sending =
        Card::new("letter-sending").part(render_sending_form(context, view, draft, shown));

    context
        .screen(Tab::Companies, "letter-own-check")
        .show(html! {
            (back_link(path(&view.proceeding.request), "letter-back"))
            (heading("letter-own-check", name_link(company_of(view), &view.proceeding.who)))
            @if let Some(stranger) = stranger {
                (Notice::new(Icon::Mail, msg!("letter-own-not-to", from = bdi(&stranger.from))))
            }
            (sides(main, sending.to_html()))
        })
}

fn render_form(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
    buttons: Html,
) -> Html {
    let action = context.form_action(path_below(view, "reply/preview"));
    let megabytes = ATTACHMENTS_MAX_BYTES / 1_000_000;
    html! {
        form.part method="post" enctype="multipart/form-data" action=(action) data-still {
            (hidden_field("reply", &draft.reply))
            @if !shown.recipients.is_empty() {
                (choice_group("letter-own-to", html! {
                    @for (index, to) in shown.recipients.iter().enumerate() {
                        (Choice::radio("to", &format!("to{index}"), to)
                            .checked(*to == shown.letter.email)
                            .label(bdi(to)))
                    }
                }))
            }
            (TextArea::new("text", "rights-column-text", &draft.text).rows(6))
            @for (index, file) in shown.files.iter().enumerate() {
                (Choice::checkbox("attached", &format!("file{index}"), &file.fingerprint)
                    .checked(true)
                    .label(bdi(&file.name)))
            }
            (render_file_field(msg!("letter-own-files", megabytes)))
            (footnote("letter-own-files-hint"))
            (buttons)
        }
    }
}

/// Renders the button that sends the reply, and the ways in which the user can send it instead.
fn render_sending_form(
    context: &PageContext,
    view: &LetterJson,
    draft: &ReplyDraft,
    shown: &ReplyPreviewJson,
) -> Html {
    let to = &shown.letter.email;
    let by_hand = html! {
        @if !to.is_empty() { (render_email_options(&shown.letter, !shown.files.is_empty())) }
        div.actions {
            @if !to.is_empty() { (value_button("format", "eml", "letter-as-eml")) }
            (value_button("format", "pdf", "letter-as-pdf"))
        }
        @if !shown.files.is_empty() { (footnote("letter-own-pdf-alone")) }
        (render_font_note(&shown.letter))
        div.actions { (value_button("by_hand", "yes", "letter-i-sent")) }
    };

    let fields = html! {
        (hidden_field("reply", &draft.reply)) (hidden_field("to", to)) (hidden_field("text", &draft.text))
        @for file in &shown.files { (hidden_field("attached", &file.fingerprint)) }
        (hidden_field("fingerprint", &shown.fingerprint))
        @if shown.from.is_empty() {
            @if !to.is_empty() { (paragraph(msg!("letter-own-send-it", to = bold(bdi(to))))) }
            (by_hand)
        } @else {
            (mail::render_route(&shown.from, to))
            (submit_or("label-send", path(&view.proceeding.request), "letter-discard"))
            (fold("letter-own-yourself", by_hand))
        }
    };
    context.part_form(path_below(view, "reply/send"), fields)
}

/// Whether a reply was refused because its recipient is only a guess.
fn is_guessed(error: &ClientError) -> bool {
    matches!(error, ClientError::Rejected(error) if error.id == ErrorId::OwnReplyGuessed)
}
