//! Screens of the first visit, which create a home with a passphrase and a recovery phrase.
//!
//! No node runs yet, so these screens make the home themselves, as `init` does. The home stays
//! marked as unfinished until three of the 24 words are typed back, and the words are in memory
//! only until then. The node then starts in the same process, with the chosen passphrase.

mod arrival;
mod restore;
mod word_check;

use std::{
    mem,
    time::{Duration, Instant},
};

use allod_api::ShowStatus;
use allod_client::first_visit::START_WITHIN;
use allod_data_folder::{InitOptions, init};
use allod_messages::Lang;
use allod_protocol::step::command::NodeKind;
use allod_runtime::{failure::Failure, own_name::derive_node_name, system::locked};
use allod_text::address::Address;
use axum::{extract::DefaultBodyLimit, http::StatusCode, response::Response};
use futures::future::BoxFuture;
use maud::{Html, ToHtml, html};
use strum::IntoEnumIterator;
use tokio::{sync::oneshot, task::spawn_blocking, time::sleep};
use zeroize::Zeroizing;

use super::reachability;
use crate::{
    computer::{daily_backups, restart},
    framework::{
        Field, FormData, Locale, Page, PageContext, PageResult, Routes, address::AddressForm,
        document::bare_screen, get, parts::*, redirect,
    },
    recovery::{RESTORE, why_failed},
    relocation,
    server::first_visit::Stage,
};

/// The largest backup, or file of a move, that can be uploaded here.
const BACKUP_MAX_BYTES: usize = 512 * 1024 * 1024;

/// The step at which the folder for daily backups is chosen.
const BACKUP_PATH: &str = "/first/backup";

/// A step that a module offers a person before her home exists, to try Allod on her own files.
pub struct Trial {
    pub path: &'static str,
    /// Keeps in the new home what she tried, and says how that went.
    pub keep: for<'c> fn(&'c PageContext) -> BoxFuture<'c, Html>,
    /// The screen on which some of that waits for her, if any does.
    pub unfinished: fn(&PageContext) -> Option<&'static str>,
}

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/first", show_welcome, save_language)
        .get_post("/first/who", ask_kind, save_kind)
        .get_post("/first/name", ask_name, save_name)
        .get_post("/first/passphrase", ask_passphrase, save_passphrase)
        .get("/first/words", show_words)
        .get_post("/first/check", ask_words, check_words)
        .get_post(BACKUP_PATH, ask_backup_folder, save_backup_folder)
        .get("/first/details", ask_details)
        .route(
            relocation::arrival::HERE,
            get(arrival::ask)
                .post(arrival::move_in)
                .layer(DefaultBodyLimit::max(BACKUP_MAX_BYTES)),
        )
        .get(relocation::arrival::KEY, arrival::download_key)
        .route(
            RESTORE,
            get(restore::ask_file)
                .post(restore::take_file)
                .layer(DefaultBodyLimit::max(BACKUP_MAX_BYTES)),
        )
        .get_post(restore::WORDS, restore::ask_words, restore::from_file)
        .route(
            restore::RELAY,
            get(restore::ask_relay).post(restore::from_relay),
        )
}

pub fn screen(title: impl Title, content: &Html) -> Response {
    bare_screen(StatusCode::OK, title, content)
}

/// Renders the top of a step: its title, its number, and the message that the last action left.
fn step_header(context: &PageContext, number: u64, title: impl Phrase) -> Html {
    html! { (heading(title, msg!("page-first-step", number))) (context.said_first()) }
}

/// Whether the home is still to be made.
fn is_asking(context: &PageContext) -> bool {
    matches!(*context.page.first_visit().stage(), Stage::NoHome { .. })
}

async fn show_welcome(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let content = html! {
        (headline(html! { span lang="en" { "Hello." } " " span lang="fr" { "Bonjour." } }))
        (context.form("/first", html! { @for language in Lang::iter() { (render_welcome(language)) } }))
        form #before method="post" action=(context.form_action("/first")) { (hidden_field("restore", "yes")) }
        form #moving method="post" action=(context.form_action("/first")) { (hidden_field("move", "yes")) }
    };
    screen("Allod".to_owned(), &content)
}

/// Renders what Allod does and the ways to begin, in one language.
fn render_welcome(language: Lang) -> Html {
    let locale = Locale::new(language);
    let code = language.as_str();
    let introduction = html! {
        h2 { (locale.say("page-first-benefit")) }
        (paragraph(locale.say("page-first-what")))
        div.actions {
            button.second[language != lang()] name="lang" value=(code) { (locale.say("page-first-language")) }
        }
        p.hint {
            (locale.say("page-first-before")) " "
            button.plain form="moving" name="lang" value=(code) { (locale.say("relocation-in")) }
            " · "
            button.plain form="before" name="lang" value=(code) { (locale.say("page-first-use-words")) }
        }
    };
    html! { div lang=(code) { (Card::untitled().padded(introduction)) } }
}

async fn save_language(context: PageContext, sent: FormData) -> Response {
    context.page.host().set_lang(sent.lang());
    redirect(if sent.has("restore") {
        RESTORE
    } else if sent.has("move") {
        relocation::arrival::HERE
    } else {
        "/first/who"
    })
}

async fn ask_kind(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let option = |kind: &str, line: &'static str, button: &'static str| {
        let content =
            html! { (paragraph(line)) div.actions { (value_button("kind", kind, button)) } };
        Card::untitled().padded(content).to_html()
    };
    let content = html! {
        (back_link("/first", "page-first-back"))
        (heading("page-first-who", "page-first-who-final"))
        (context.form("/first/who", html! {
            (option("person", "page-first-who-person-how", "page-first-who-person-do"))
            (option("company", "page-first-who-company-how", "page-first-who-company-do"))
        }))
    };
    screen("page-first-who", &content)
}

async fn save_kind(context: PageContext, sent: FormData) -> Response {
    // The stage stays locked meanwhile, so that the answer can't change once the home is made.
    if let Stage::NoHome { .. } = &*context.page.first_visit().stage() {
        context.page.set_is_company(sent.value("kind") == "company");
    }
    redirect("/first/name")
}

async fn ask_name(context: PageContext) -> Response {
    let known = match &*context.page.first_visit().stage() {
        Stage::NoHome { name, .. } => name.clone(),
        Stage::ConfirmingWords { .. } => return redirect("/first/words"),
        Stage::Over => return redirect("/"),
    };
    let field = Field {
        autocomplete: if context.is_company() {
            "organization"
        } else {
            "name"
        },
        ..Field::text("name", "label-name", &known)
    };
    let content = html! {
        (back_link("/first/who", "page-first-back"))
        (step_header(&context, 1, "page-first-name"))
        (context.form("/first/name", html! {
            (field.render_invalid_if(context.flash.is_some()))
            (footnote("page-first-name-where"))
            (submit("page-go-on"))
            @if !context.is_company() && context.contribution::<Trial>().is_some() {
                div.actions { (value_button("try", "yes", "page-first-try-do")) }
            }
        }))
    };
    screen("page-first-name", &content)
}

/// The name as it was typed, for the form of her details. The node has only a short form of it.
#[derive(Default)]
struct TypedName(std::sync::Mutex<String>);

async fn save_name(context: PageContext, sent: FormData) -> Response {
    let typed = sent.value("name");
    if let Stage::NoHome { name, .. } = &mut *context.page.first_visit().stage() {
        if derive_node_name(typed).is_err() {
            return context
                .redirect_with_message("/first/name", failure_text("page-first-name-none"));
        }
        typed.clone_into(name);
        typed.clone_into(&mut locked(&context.page.screen_state::<TypedName>().0));
    }

    match context.contribution::<Trial>() {
        Some(trial) if sent.has("try") => redirect(trial.path),
        _ => redirect("/first/passphrase"),
    }
}

async fn ask_passphrase(context: PageContext) -> Response {
    if !is_asking(&context) {
        return redirect("/first/words");
    }

    let content = html! {
        (back_link("/first/name", "page-first-back"))
        (step_header(&context, 2, "page-first-passphrase"))
        (context.form("/first/passphrase", html! {
            (Field::new_passphrase("page-passphrase", context.flash.is_some()))
            (card(restart::render_choice(false)))
            (submit("page-go-on"))
        }))
    };
    screen("page-first-passphrase", &content)
}

async fn save_passphrase(context: PageContext, sent: FormData) -> Response {
    let typed = match sent.new_passphrase() {
        Ok(typed) => Zeroizing::new(typed.to_owned()),
        Err(wrong) => {
            return context.redirect_with_message("/first/passphrase", failure_text(wrong));
        }
    };
    let page = context.page.clone();
    match spawn_blocking(move || create_home(&page, typed, sent.value("auto") == "yes")).await {
        Ok(Ok(())) => redirect("/first/words"),
        Ok(Err(failure)) => context.redirect_with_message("/first/passphrase", why_failed(failure)),
        Err(_) => redirect("/first/passphrase"),
    }
}

/// Creates the home, still marked as unfinished. Sending the form twice creates only one.
fn create_home(page: &Page, passphrase: Zeroizing<String>, keyring: bool) -> Result<(), Failure> {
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
    let (home, initialised) = init::begin(InitOptions {
        home,
        name,
        kind,
        passphrase: Some(passphrase.clone()),
    })?;

    if let Stage::NoHome { on_created, .. } = mem::take(&mut *stage) {
        *stage = Stage::ConfirmingWords {
            word_numbers: word_check::three_of_24(),
            keyring,
            home,
            initialised,
            passphrase,
            on_created,
        };
    }
    Ok(())
}

async fn show_words(context: PageContext) -> Response {
    let words = match &*context.page.first_visit().stage() {
        Stage::ConfirmingWords { initialised, .. } => initialised.phrase.clone(),
        Stage::NoHome { .. } => return redirect("/first"),
        Stage::Over => return redirect("/"),
    };
    let content = html! {
        (step_header(&context, 3, "page-first-words"))
        (paragraph("page-first-words-why"))
        (word_check::words_list(&words))
        form.actions action="/first/check" { (main_button("page-first-words-done")) }
    };
    screen("page-first-words", &content)
}

async fn ask_words(context: PageContext) -> Response {
    let asked = match &*context.page.first_visit().stage() {
        Stage::ConfirmingWords { word_numbers, .. } => *word_numbers,
        Stage::NoHome { .. } => return redirect("/first"),
        Stage::Over => return redirect("/"),
    };
    let [one, two, three] = asked;
    let content = html! {
        (step_header(&context, 3, msg!("page-first-check", one, two, three)))
        (context.form("/first/check", html! {
            (word_check::word_fields(&context, asked))
            (submit_or("page-check", "/first/words", "page-first-words-again"))
        }))
    };
    screen("page-words-word", &content)
}

/// Finishes the home and starts its node, if the three words are right.
async fn check_words(context: PageContext, sent: FormData) -> Response {
    let passed_stage = {
        let mut stage = context.page.first_visit().stage();
        let Stage::ConfirmingWords {
            word_numbers,
            initialised,
            ..
        } = &*stage
        else {
            return redirect("/");
        };
        word_check::are_right(&initialised.phrase, *word_numbers, &sent)
            .then(|| mem::take(&mut *stage))
    };
    let Some(Stage::ConfirmingWords {
        home,
        passphrase,
        on_created,
        keyring,
        ..
    }) = passed_stage
    else {
        return context
            .redirect_with_message("/first/check", failure_text("page-first-check-wrong"));
    };

    if let Err(failure) = home.finish() {
        let content =
            html! { (headline("page-trouble-refused")) (Notice::warning(why_failed(failure))) };
        return screen("page-trouble-refused", &content);
    }

    start_node(&context, on_created, passphrase.clone()).await;
    let has_keyring_failed = keyring && !context.page.set_keyring(Some(passphrase)).await;
    let tried = match context.contribution::<Trial>() {
        Some(trial) => (trial.keep)(&context).await,
        None => Html::default(),
    };

    let message = html! {
        (say("page-first-check-right"))
        (tried)
        @if has_keyring_failed { " " (failure_text("page-keyring-failed")) }
    };
    context.redirect_with_message(BACKUP_PATH, message)
}

/// Hands the passphrase to the process that waits for it, and waits for the node.
async fn start_node(
    context: &PageContext,
    on_created: oneshot::Sender<Option<Zeroizing<String>>>,
    passphrase: Zeroizing<String>,
) {
    context.page.save_settings();
    context.page.enable_autostart().await;
    let _ = on_created.send(Some(passphrase));

    let begun = Instant::now();
    while begun.elapsed() < START_WITHIN && context.try_call(ShowStatus::new()).await.is_err() {
        sleep(Duration::from_millis(100)).await;
    }
}

async fn ask_backup_folder(context: PageContext) -> PageResult {
    let later = secondary_button_to(path_after_backup(&context), "page-later");
    let content = html! {
        (step_header(&context, 4, "backups-page-which"))
        p { (say("backups-first-why")) " " (say("backups-page-where")) }
        (daily_backups::render_folder_choice(&context, BACKUP_PATH, later).await?)
    };
    Ok(screen("backups-page-title", &content))
}

async fn save_backup_folder(context: PageContext, sent: FormData) -> PageResult {
    daily_backups::schedule(&context, &sent, BACKUP_PATH, path_after_backup(&context)).await
}

fn path_after_backup(context: &PageContext) -> &'static str {
    if context.is_company() {
        reachability::IN_SETUP
    } else {
        let trial = context.contribution::<Trial>();
        trial
            .and_then(|trial| (trial.unfinished)(context))
            .unwrap_or("/first/details")
    }
}

async fn ask_details(context: PageContext) -> PageResult {
    let mut own_name = locked(&context.page.screen_state::<TypedName>().0).clone();
    if own_name.is_empty() {
        own_name = context.call(ShowStatus::new()).await?.name;
    }
    let field = |name, label: &'static str, input_type, autocomplete, value| Field {
        input_type,
        autocomplete,
        ..Field::text(name, label, value)
    };
    let content = html! {
        (step_header(&context, 5, "page-first-details"))
        (context.form("/me", html! {
            div.fields {
                (field("name", "label-name", "text", "name", &own_name))
                (field("phone", "label-phone", "tel", "tel", ""))
                (field("email", "page-field-email", "email", "email", ""))
                (Field::birthday("birthday"))
            }
            (AddressForm::new(&Address::default()))
            (decision("page-first-details-why", secondary_button_to("/", "page-later"), main_button("page-save")))
        }))
    };
    Ok(screen("page-first-details", &content))
}
