//! Screens of the first visit, which create a home with a passphrase and a recovery phrase.
//!
//! No node runs yet, so these screens make the home themselves, as `init` does. The home stays
//! marked as unfinished until three of the 24 words are typed back, and the words are in memory
//! only until then. The node then starts in the same process, with the chosen passphrase.

mod statement_preview;

use std::{
    mem,
    time::{Duration, Instant},
};

use allod_api::ShowStatus;
use allod_client::first_visit::START_WITHIN;
use allod_core::failure::Failure;
use allod_home::{InitOptions, RestoreOptions, config::normalize_own_name, init};
use allod_messages::Lang;
use allod_protocol::{peer::petname::is_valid_node_name, step::command::NodeKind};
use allod_store::EngineName;
use axum::{
    extract::{DefaultBodyLimit, Multipart},
    http::StatusCode,
    response::Response,
};
use maud::{Markup, html};
use strum::IntoEnumIterator;
use tokio::{sync::oneshot, task::spawn_blocking, time::sleep};
use zeroize::Zeroizing;

use crate::{
    computer::{daily_backups, importing::import_trial, restart},
    framework::{
        Field, FormData, Locale, Page, PageContext, PageResult, Routes, document::bare_screen, get,
        parts::*, redirect,
    },
    recovery::{self, three_of_24, why_failed},
    screens::today::address_fields,
    server::first_visit::Stage,
};

/// The largest backup that can be uploaded here.
const BACKUP_MAX_BYTES: usize = 512 * 1024 * 1024;

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/first", language, speak)
        .get_post("/first/who", who, answered)
        .get_post("/first/name", name, named)
        .route(
            "/first/try",
            get(statement_preview::show)
                .post(statement_preview::read)
                .layer(DefaultBodyLimit::disable()),
        )
        .post("/first/try/drop", statement_preview::drop_file)
        .get_post("/first/passphrase", passphrase, chosen)
        .get("/first/words", words)
        .get_post("/first/check", check, checked)
        .get("/first/details", details)
        .route(
            "/first/restore",
            get(ask_to_restore)
                .post(restore)
                .layer(DefaultBodyLimit::max(BACKUP_MAX_BYTES)),
        )
}

fn screen(title: impl Title, content: &Markup) -> Response {
    bare_screen(StatusCode::OK, title, content)
}

fn step(number: u64) -> Markup {
    muted_paragraph(msg!("page-first-step", number))
}

fn step_heading(number: u64, title: impl Phrase, lead: impl Phrase) -> Markup {
    html! { div.top { (step(number)) h1 { (title.markup()) } (lead_line(lead)) } }
}

/// Whether the home is still to be made.
fn is_asking(context: &PageContext) -> bool {
    matches!(*context.page.first_visit().stage(), Stage::NoHome { .. })
}

async fn language(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let locales: Vec<_> = Lang::iter()
        .map(|lang| (lang.as_str(), Locale::new(lang)))
        .collect();
    let content = html! {
        div.top { h1 { "Hello. " span lang="fr" { "Bonjour." } } }
        form.sides.even method="post" action=(context.form_action("/first")) {
            @for (lang, locale) in &locales {
                div.part lang=(lang) {
                    p.lead { (locale.say("page-first-benefit")) }
                    ul.tight.gains {
                        @for gain in ["renews", "dearer", "letters"] {
                            li.best { (locale.say(format!("page-first-gain-{gain}"))) }
                        }
                    }
                    p { (locale.say("page-first-what")) }
                    div.actions { button name="lang" value=(lang) { (locale.say("page-first-language")) } }
                }
            }
        }
        form #before.soft method="post" action=(context.form_action("/first")) {
            (hidden_field("restore", "yes"))
            @for (lang, locale) in &locales {
                p lang=(lang) {
                    (locale.say("page-first-before")) " "
                    button.plain form="before" name="lang" value=(lang) { (locale.say("page-first-use-words")) }
                }
            }
        }
    };
    screen("Allod".to_owned(), &content)
}

async fn speak(context: PageContext, sent: FormData) -> Response {
    context.page.host().set_lang(sent.lang());
    redirect(if sent.has("restore") {
        "/first/restore"
    } else {
        "/first/who"
    })
}

async fn who(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let content = html! {
        (back_link("/first", "page-first-language-word"))
        (headline("page-first-who"))
        form.sides.even method="post" action=(context.form_action("/first/who")) {
            @for kind in ["person", "company"] {
                div.part {
                    (lead_line(say(format!("page-first-who-{kind}-how"))))
                    div.actions {
                        button name="kind" value=(kind) { (say(format!("page-first-who-{kind}-do"))) }
                    }
                }
            }
        }
        (muted_paragraph("page-first-who-final"))
    };
    screen("page-first-who", &content)
}

async fn answered(context: PageContext, sent: FormData) -> Response {
    // The stage stays locked meanwhile, so that the answer can't change once the home is made.
    if let Stage::NoHome { .. } = &*context.page.first_visit().stage() {
        context.page.set_is_company(sent.value("kind") == "company");
    }
    redirect("/first/name")
}

async fn name(context: PageContext) -> Response {
    let known = match &*context.page.first_visit().stage() {
        Stage::NoHome { name, .. } => name.clone(),
        Stage::ConfirmingWords { .. } => return redirect("/first/words"),
        Stage::Over => return redirect("/"),
    };
    let content = html! {
        (back_link("/first/who", "page-first-who"))
        (context.said_first())
        (context.form("/first/name", html! {
            div.part {
                div.top { (step(1)) h1 { label for="name" { (say("page-first-name")) } } }
                div.field {
                    input #name name="name" autocomplete=(if context.is_company() { "organization" } else { "name" })
                        required
                        aria-describedby=(if context.flash.is_some() { "said where" } else { "where" })
                        autofocus[context.flash.is_some()] value=(known);
                    span.hint #where { (say("page-first-name-where")) }
                }
            }
            (submit("page-go-on"))
            @if !context.is_company() {
                section.note {
                    (subheading("page-first-try-offer"))
                    (paragraph("page-first-try-how"))
                    p { (value_button("try", "yes", "page-first-try-do")) }
                }
            }
        }))
    };
    screen("page-first-name", &content)
}

async fn named(context: PageContext, sent: FormData) -> Response {
    let typed = normalize_own_name(sent.value("name")).filter(|name| is_valid_node_name(name));
    match (&mut *context.page.first_visit().stage(), typed) {
        (Stage::NoHome { name, .. }, Some(typed)) => *name = typed,
        (Stage::NoHome { .. }, None) => {
            return context.redirect_with_message("/first/name", "page-first-name-none");
        }
        _ => {}
    }

    redirect(if sent.has("try") {
        "/first/try"
    } else {
        "/first/passphrase"
    })
}

async fn passphrase(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let content = html! {
        (back_link("/first/name", "page-first-your-name"))
        (context.said_first())
        (context.form("/first/passphrase", html! {
            div.part {
                (step_heading(2, "page-first-passphrase", "page-first-passphrase-how"))
                (Field::new_passphrase("page-passphrase", context.flash.is_some()))
            }
            section.part {
                (subheading("page-restart-title"))
                (paragraph("page-restart-what"))
                (restart::choice(false))
            }
            (submit("page-go-on"))
        }))
    };
    screen("page-first-passphrase", &content)
}

async fn chosen(context: PageContext, sent: FormData) -> Response {
    let typed = match sent.new_passphrase() {
        Ok(typed) => Zeroizing::new(typed.to_owned()),
        Err(wrong) => return context.redirect_with_message("/first/passphrase", wrong),
    };
    let page = context.page.clone();
    match spawn_blocking(move || make(&page, typed, sent.value("auto") == "yes")).await {
        Ok(Ok(())) => redirect("/first/words"),
        Ok(Err(failure)) => context.redirect_with_message("/first/passphrase", why_failed(failure)),
        Err(_) => redirect("/first/passphrase"),
    }
}

/// Creates the home, still marked as unfinished. Sending the form twice creates only one.
fn make(page: &Page, passphrase: Zeroizing<String>, keyring: bool) -> Result<(), Failure> {
    let mut stage = page.first_visit().stage();
    let Stage::NoHome { name, .. } = &*stage else {
        return Ok(());
    };

    let home = page.home().to_owned();
    let name = name.clone();
    let kind = if page.is_company() {
        NodeKind::Company
    } else {
        NodeKind::Person
    };
    let (home, shown) = init::begin(InitOptions {
        home,
        name,
        kind,
        passphrase: Some(passphrase.clone()),
    })?;

    if let Stage::NoHome { on_created, .. } = mem::take(&mut *stage) {
        *stage = Stage::ConfirmingWords {
            word_numbers: three_of_24(),
            keyring,
            folder: String::new(),
            home,
            initialised: shown,
            passphrase,
            on_created,
        };
    }
    Ok(())
}

async fn words(context: PageContext) -> Response {
    let words = match &*context.page.first_visit().stage() {
        Stage::ConfirmingWords {
            initialised: shown, ..
        } => shown.phrase.clone(),
        Stage::NoHome { .. } => return redirect("/first"),
        Stage::Over => return redirect("/"),
    };
    let content = html! {
        (step_heading(3, "page-first-words", "page-first-words-why"))
        (recovery::words_list(&words))
        form.actions action="/first/check" { (main_button("page-first-words-done")) }
    };
    screen("page-first-words", &content)
}

async fn check(context: PageContext) -> Response {
    let (asked, folder) = match &*context.page.first_visit().stage() {
        Stage::ConfirmingWords {
            word_numbers: asked,
            folder,
            ..
        } => (*asked, folder.clone()),
        Stage::NoHome { .. } => return redirect("/first"),
        Stage::Over => return redirect("/"),
    };
    let [one, two, three] = asked;
    let content = html! {
        (back_link("/first/words", "page-first-words-again"))
        (context.said_first())
        (context.form("/first/check", html! {
            div.part {
                (step_heading(4, msg!("page-first-check", one, two, three), "page-first-check-why"))
                (recovery::word_fields(&context, asked))
            }
            section.part {
                (subheading("backups-first-title"))
                (paragraph("backups-first-why"))
                (Field::text("folder", "backups-first-which", &folder))
            }
            (submit("page-check"))
        }))
    };
    screen("page-words-word", &content)
}

async fn checked(context: PageContext, sent: FormData) -> Response {
    let passed = {
        let mut stage = context.page.first_visit().stage();
        let Stage::ConfirmingWords {
            word_numbers: asked,
            initialised: shown,
            folder,
            ..
        } = &mut *stage
        else {
            return redirect("/");
        };

        sent.value("folder").clone_into(folder);
        recovery::are_right(&shown.phrase, *asked, &sent).then(|| mem::take(&mut *stage))
    };

    let Some(Stage::ConfirmingWords {
        home,
        passphrase,
        on_created: made,
        keyring,
        ..
    }) = passed
    else {
        return context.redirect_with_message("/first/check", "page-first-check-wrong");
    };

    if let Err(failure) = home.finish() {
        return screen("Allod".to_owned(), &why_failed(failure));
    }

    start(&context, made, passphrase.clone()).await;
    let keyring_failed = keyring && !context.page.set_keyring(Some(passphrase)).await;
    let brought = match statement_preview::take(&context) {
        Some(upload) => Some(import_trial(&context, upload).await),
        None => None,
    };
    let backups = daily_backups::begin(&context, sent.non_empty("folder")).await;
    context.set_flash(html! {
        (say("page-first-check-right"))
        (backups)
        @if brought == Some(true) { " " (say("page-first-try-kept")) }
        @if brought == Some(false) { " " (failure_text("page-first-try-not-in")) }
        @if keyring_failed { " " (failure_text("page-keyring-failed")) }
    });
    redirect(match brought {
        _ if context.is_company() => super::reachability::IN_SETUP,
        Some(false) => "/import/done",
        _ => "/first/details",
    })
}

/// Hands the passphrase to the process that waits for it, and waits for the node.
async fn start(
    context: &PageContext,
    made: oneshot::Sender<Option<Zeroizing<String>>>,
    passphrase: Zeroizing<String>,
) {
    context.page.save_settings();
    context.page.enable_autostart().await;
    let _ = made.send(Some(passphrase));
    let begun = Instant::now();
    while begun.elapsed() < START_WITHIN && context.try_call(ShowStatus::new()).await.is_err() {
        sleep(Duration::from_millis(100)).await;
    }
}

async fn details(context: PageContext) -> PageResult {
    let name = context.call(ShowStatus::new()).await?.name;
    let field = |name, id, kind, complete, value| Field {
        name,
        label: say(id),
        input_type: kind,
        autocomplete: complete,
        value,
    };
    let content = html! {
        (context.said_first())
        (context.form("/me", html! {
            div.part {
                (step_heading(5, "page-first-details", "page-first-details-why"))
                (field("name", "page-field-name", "text", "name", &name))
                (address_fields([""; 3]))
                (Field::country("page-field-country"))
                (field("phone", "page-field-phone", "tel", "tel", ""))
                (field("email", "page-field-email", "email", "email", ""))
                (Field::birthday("birthday"))
            }
            (submit_or("page-first-details-keep", "/", "page-later"))
        }))
    };
    Ok(screen("page-first-details", &content))
}

async fn ask_to_restore(context: PageContext) -> Response {
    if !context.page.first_visit().is_in_progress() {
        return redirect("/");
    }
    recovery::restore_screen(
        &context,
        Field::new_passphrase("page-restore-passphrase", false),
    )
}

async fn restore(context: PageContext, form: Multipart) -> Response {
    let (sent, files) = FormData::from_multipart(form).await.unwrap_or_default();
    let typed = match sent.new_passphrase() {
        Ok(typed) => Zeroizing::new(typed.to_owned()),
        Err(wrong) => return context.redirect_with_message("/first/restore", wrong),
    };
    let (backup, path) = match recovery::sent_backup(&context, &sent, files).await {
        Ok(found) => found,
        Err(why) => return context.redirect_with_message("/first/restore", why),
    };
    let home = context.page.home().to_owned();
    let passphrase = Some(typed.clone());

    let work = move || {
        let phrase = Zeroizing::new(sent.untrimmed("words").to_owned());
        allod_home::restore(
            backup,
            RestoreOptions {
                home,
                engine: EngineName::default(),
                path,
                phrase,
                passphrase,
            },
        )
    };

    match spawn_blocking(work).await {
        Ok(Ok((about, _))) => {
            let stage = mem::take(&mut *context.page.first_visit().stage());
            if let Stage::NoHome {
                on_created: made, ..
            } = stage
            {
                start(&context, made, typed).await;
            }
            context.redirect_with_message("/", recovery::restored(about.created_at))
        }
        Ok(Err(failure)) => context.redirect_with_message("/first/restore", why_failed(failure)),
        Err(_) => redirect("/first/restore"),
    }
}
