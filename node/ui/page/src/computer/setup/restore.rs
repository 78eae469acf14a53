//! Restores a backup during the first visit. It asks for the file, and then for the 24 words.
//!
//! The file stays in memory between the two screens, so a mistyped word does not lose it. A backup
//! at a relay has a screen of its own, since the words are needed to fetch it.

use std::{io::Cursor, mem, sync::Mutex};

use allod_data_folder::RestoreOptions;
use allod_runtime::{recovery_sheet::RecoverySheet, restore::read_backup, system::locked};
use allod_store::EngineName;
use axum::{body::Bytes, extract::Multipart, response::Response};
use maud::{Html, html};
use tokio::task::spawn_blocking;
use zeroize::Zeroizing;

use super::{is_asking, screen, start_node};
use crate::{
    framework::{Field, FormData, PageContext, labelled_control, parts::*, redirect},
    recovery::{self, FoundBackup, RESTORE, SheetForm, sheet_file_field, why_failed, words_field},
    server::first_visit::Stage,
};

/// The screen that asks for the words, once a file is chosen.
pub const WORDS: &str = "/first/restore/words";
/// The screen that fetches the backup from a relay.
pub const RELAY: &str = "/first/restore/relay";

/// The name and the content of the backup that she chose.
#[derive(Default)]
struct ChosenFile(Mutex<Option<(String, Bytes)>>);

fn chosen_file(context: &PageContext) -> Option<(String, Bytes)> {
    locked(&context.page.screen_state::<ChosenFile>().0).clone()
}

fn set_chosen_file(context: &PageContext, file: Option<(String, Bytes)>) {
    *locked(&context.page.screen_state::<ChosenFile>().0) = file;
}

pub async fn ask_file(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let file = html! { input #file type="file" name="file" required; };
    let content = html! {
        (heading("page-restore-title", "page-restore-file-how"))
        (context.said_first())
        (context.upload_form(RESTORE, html! {
            div.fields { (labelled_control("file", &say("page-restore-file"), file)) }
            (submit_or("page-go-on", "/first", "page-first-back"))
        }))
        p { (link_to(RELAY, "page-restore-at-relay")) }
    };
    screen("page-restore-title", &content)
}

/// Checks that the file is a backup, before she types 24 words for it.
pub async fn take_file(context: PageContext, form: Multipart) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }
    let Ok((_, mut files)) = FormData::from_multipart(form).await else {
        return context.redirect_with_message(RESTORE, failure_text("page-restore-unread"));
    };
    let Some((name, bytes)) = files.pop() else {
        return redirect(RESTORE);
    };
    if let Err(failure) = read_backup(bytes.as_ref(), &name) {
        return context.redirect_with_message(RESTORE, why_failed(failure));
    }

    set_chosen_file(&context, Some((name, bytes)));
    redirect(WORDS)
}

pub async fn ask_words(context: PageContext) -> Response {
    words_screen(&context, &FormData::default())
}

fn words_screen(context: &PageContext, sent: &FormData) -> Response {
    let Some((file, _)) = chosen_file(context) else {
        return redirect(RESTORE);
    };

    let content = html! {
        (heading("page-restore-title", msg!("page-restore-words-how", file)))
        (context.said_first())
        (context.form(WORDS, html! {
            div.fields { (words_field(sent.value("words"), false)) }
            (passphrase_fields(sent))
            (submit_or("page-restore-do", RESTORE, "page-first-back"))
        }))
    };
    screen("page-restore-title", &content)
}

pub async fn from_file(mut context: PageContext, sent: FormData) -> Response {
    let Some((origin, bytes)) = chosen_file(&context) else {
        return redirect(RESTORE);
    };
    let backup = match read_backup(Cursor::new(bytes), &origin) {
        Ok(backup) => backup,
        Err(failure) => return context.redirect_with_message(RESTORE, why_failed(failure)),
    };

    let found = FoundBackup {
        backup,
        origin,
        sheet: RecoverySheet::parse(sent.value("words")),
        holders: Vec::new(),
    };
    let outcome = restore(&context, found, &sent).await;
    outcome.unwrap_or_else(|why| {
        context.flash = Some(why);
        words_screen(&context, &sent)
    })
}

pub async fn ask_relay(context: PageContext) -> Response {
    relay_screen(&context, &SheetForm::default())
}

fn relay_screen(context: &PageContext, form: &SheetForm) -> Response {
    if !is_asking(context) {
        return redirect("/first/words");
    }

    let content = html! {
        (headline("page-restore-title"))
        (context.said_first())
        (context.upload_form(RELAY, html! {
            div.fields {
                (Field::text("relay", "page-restore-relay", form.fields.value("relay")))
                (form.render_text("page-words-word"))
            }
            (card(fold("page-restore-sheet", sheet_file_field())))
            (passphrase_fields(&form.fields))
            (submit_or("page-restore-do", RESTORE, "page-first-back"))
        }))
    };
    screen("page-restore-title", &content)
}

pub async fn from_relay(mut context: PageContext, form: Multipart) -> Response {
    let form = SheetForm::read(form).await;
    let outcome = match form.find_backup(&context).await {
        Ok(found) => restore(&context, found, &form.fields).await,
        Err(why) => Err(why),
    };
    outcome.unwrap_or_else(|why| {
        context.flash = Some(why);
        relay_screen(&context, &form)
    })
}

fn passphrase_fields(sent: &FormData) -> Html {
    Field::new_passphrase_from(sent, "page-restore-passphrase", false)
}

/// Makes the home from a backup, with the passphrase in `sent`, and starts its node. The error is
/// the sentence that says why it could not.
async fn restore(
    context: &PageContext,
    found: FoundBackup,
    sent: &FormData,
) -> Result<Response, Html> {
    let passphrase = Zeroizing::new(sent.new_passphrase().map_err(failure_text)?.to_owned());
    let options = RestoreOptions {
        home: context.page.home().to_owned(),
        engine: EngineName::default(),
        path: found.origin,
        folder: None,
        phrase: found.sheet.words,
        passphrase: Some(passphrase.clone()),
    };
    let work = move || allod_data_folder::restore(found.backup, options);
    let Ok(outcome) = spawn_blocking(work).await else {
        return Ok(redirect(RESTORE));
    };
    let restored = outcome.map_err(why_failed)?;

    set_chosen_file(context, None);
    let stage = mem::take(&mut *context.page.first_visit().stage());
    if let Stage::NoHome { on_created, .. } = stage {
        start_node(context, on_created, passphrase).await;
    }
    Ok(context.redirect_with_message("/", recovery::restored(restored.about.created_at)))
}
