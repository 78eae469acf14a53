//! The first visit: from a language to a home with a passphrase, whose words were written down.
//!
//! No node runs yet, so these screens make the home themselves, as `init` does: the mark of an unfinished home stands until three of the 24
//! words were typed back, and the words are in memory until then and never again. Then the node starts, in the same process, with the
//! passphrase that was chosen.

use std::{path::Path, time::Duration};

use allod_core::{
    daemon,
    daemon::{InitOptions, RestoreOptions, init, restore::read_backup},
    failure::Failure,
};
use allod_protocol::step::command::NodeKind;
use allod_store::EngineName;
use axum::{
    Router,
    extract::{DefaultBodyLimit, Multipart},
    http::StatusCode,
    response::Response,
};
use maud::{Markup, html};
use rand_core::Rng;
use tokio::sync::oneshot;
use zeroize::Zeroizing;

use crate::{
    client::Url,
    messages::{Facts, Lang, Messages},
    page::{
        Field, Guest, Page, Sent, Shown, Speech, back,
        document::bare,
        first_visit::{FirstVisit, START_WITHIN, Stage},
        get, get_post, go, late,
    },
};

/// A backup that is chosen here. Bytes.
const BACKUP_MAX_BYTES: usize = 512 * 1024 * 1024;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/first", get_post(language, speak))
        .route("/first/name", get_post(name, named))
        .route("/first/passphrase", get_post(passphrase, chosen))
        .route("/first/words", get(words))
        .route("/first/check", get_post(check, checked))
        .route("/first/details", get(details))
        .route("/first/restore", get(restore_first).post(restore).layer(DefaultBodyLimit::max(BACKUP_MAX_BYTES)))
}

impl Guest {
    fn step(&self, title: &str, content: &Markup) -> Response {
        bare(&self.speech, StatusCode::OK, title, content)
    }

    /// What was said before this screen.
    fn said_first(&self) -> Markup {
        html! { @if let Some(said) = &self.said { p.said #said role="status" { (said) } } }
    }

    fn failed(&self, failure: &Failure) -> Markup {
        let facts: Facts = failure.facts.clone().into();
        late(Messages::of(self.speech.lang()).two_lines(failure.id, &facts).0)
    }
}

fn step(speech: &Speech, number: u64) -> Markup {
    html! { p.soft { (speech.say("page-first-step", [("number", number.into())])) } }
}

async fn language(guest: Guest) -> Response {
    if !matches!(*guest.page.first().stage(), Stage::Asking { .. }) {
        return go("/first/words");
    }
    let part = |lang: Lang| {
        let speech = Speech::new(lang);
        html! {
            div.part lang=(lang.as_str()) {
                p.lead { (speech.word("page-first-what")) }
                div.actions { button name="lang" value=(lang.as_str()) { (speech.word("page-first-language")) } }
            }
        }
    };
    let (english, french) = (Speech::new(Lang::English), Speech::new(Lang::French));
    let content = html! {
        div.top { h1 { "Hello. " span lang="fr" { "Bonjour." } } }
        form.sides.even method="post" action=(guest.to("/first")) { (part(Lang::English)) (part(Lang::French)) }
        form #before.soft method="post" action=(guest.to("/first")) {
            input type="hidden" name="restore" value="yes";
            @for speech in [english, french] {
                @let lang = speech.lang().as_str();
                p lang=(lang) { (speech.word("page-first-before")) " " button.plain form="before" name="lang" value=(lang) { (speech.word("page-first-use-words")) } }
            }
        }
    };
    guest.step("Allod", &content)
}

async fn speak(guest: Guest, sent: Sent) -> Response {
    guest.page.speak(if sent.one("lang") == "fr" { Lang::French } else { Lang::English });
    go(if sent.one("restore").is_empty() { "/first/name" } else { "/first/restore" })
}

async fn name(guest: Guest) -> Response {
    let known = match &*guest.page.first().stage() {
        Stage::Asking { name, .. } => name.clone(),
        Stage::Words { .. } => return go("/first/words"),
        Stage::Over => return go("/"),
    };
    let speech = &guest.speech;
    let content = html! {
        (back("/first", speech.word("page-first-language-word")))
        (guest.said_first())
        form.stack method="post" action=(guest.to("/first/name")) {
            div.part {
                div.top { (step(speech, 1)) h1 { label for="name" { (speech.word("page-first-name")) } } }
                div.field { input #name name="name" autocomplete="name" required aria-describedby=(if guest.said.is_some() { "said where" } else { "where" }) autofocus[guest.said.is_some()] value=(known); span.hint #where { (speech.word("page-first-name-where")) } }
            }
            div.actions { button { (speech.word("page-go-on")) } }
        }
    };
    guest.step(&speech.text("page-first-name", []), &content)
}

async fn named(guest: Guest, sent: Sent) -> Response {
    let typed =
        allod_core::config::own_name(sent.one("name")).filter(|name| allod_protocol::peer::petname::is_own_name(name));
    match (&mut *guest.page.first().stage(), typed) {
        (Stage::Asking { name, .. }, Some(typed)) => *name = typed,
        (Stage::Asking { .. }, None) => return guest.tell("/first/name", guest.speech.word("page-first-name-none")),
        _ => {}
    }
    go("/first/passphrase")
}

async fn passphrase(guest: Guest) -> Response {
    if !matches!(*guest.page.first().stage(), Stage::Asking { .. }) {
        return go("/first/words");
    }
    let speech = &guest.speech;
    let content = html! {
        (back("/first/name", speech.word("page-first-your-name")))
        (guest.said_first())
        form.stack method="post" action=(guest.to("/first/passphrase")) {
            div.part {
                div.top { (step(speech, 2)) h1 { (speech.word("page-first-passphrase")) } p.lead { (speech.word("page-first-passphrase-how")) } }
                (Field::new_passphrase(speech, "page-passphrase", guest.said.is_some()))
            }
            section.part { h2 { (speech.word("page-restart-title")) } p { (speech.word("page-restart-what")) } (crate::screens::restart::choice(speech, false)) }
            div.actions { button { (speech.word("page-go-on")) } }
        }
    };
    guest.step(&speech.text("page-first-passphrase", []), &content)
}

async fn chosen(guest: Guest, sent: Sent) -> Response {
    let typed = match sent.new_passphrase() {
        Ok(typed) => Zeroizing::new(typed.to_owned()),
        Err(wrong) => return guest.tell("/first/passphrase", guest.speech.word(wrong)),
    };
    let (home, visit) = (guest.page.home().to_owned(), guest.page.first().clone());
    let made = tokio::task::spawn_blocking(move || make(&visit, &home, typed, sent.one("auto") == "yes")).await;
    match made {
        Ok(Ok(())) => go("/first/words"),
        Ok(Err(failure)) => guest.tell("/first/passphrase", guest.failed(&failure)),
        Err(_) => go("/first/passphrase"),
    }
}

/// Creates the home, still marked as unfinished. Sending the form twice creates only one.
fn make(visit: &FirstVisit, home: &Path, passphrase: Zeroizing<String>, keyring: bool) -> Result<(), Failure> {
    let mut stage = visit.stage();
    let Stage::Asking { name, .. } = &*stage else { return Ok(()) };
    let (home, name) = (home.to_owned(), name.clone());
    let options = InitOptions { home, name, kind: NodeKind::Person, passphrase: Some(passphrase.clone()) };
    let (unfinished, shown) = init::begin(options)?;
    if let Stage::Asking { made, .. } = std::mem::take(&mut *stage) {
        *stage = Stage::Words { asked: three_of_24(), keyring, home: unfinished, shown, passphrase, made };
    }
    Ok(())
}

fn three_of_24() -> [usize; 3] {
    let mut places = [0; 3];
    let mut rng = allod_platform::rng();
    while places[0] == places[1] || places[1] == places[2] || places[0] == places[2] {
        places = [0; 3].map(|_| (rng.next_u32() % 24) as usize);
    }
    places.sort_unstable();
    places
}

async fn words(guest: Guest) -> Response {
    let words: Zeroizing<String> = match &*guest.page.first().stage() {
        Stage::Words { shown, .. } => shown.phrase.clone(),
        Stage::Asking { .. } => return go("/first"),
        Stage::Over => return go("/"),
    };
    let speech = &guest.speech;
    let content = html! {
        div.top { (step(speech, 3)) h1 { (speech.word("page-first-words")) } p.lead { (speech.word("page-first-words-why")) } }
        ol.words.long lang="en" { @for word in words.split(' ') { li { (word) } } }
        section.note { h2 { (speech.word("page-first-words-once")) } p { (speech.word("page-first-words-care")) } }
        form.actions action="/first/check" { button { (speech.word("page-first-words-done")) } }
    };
    guest.step(&speech.text("page-first-words", []), &content)
}

async fn check(guest: Guest) -> Response {
    let asked = match &*guest.page.first().stage() {
        Stage::Words { asked, .. } => *asked,
        Stage::Asking { .. } => return go("/first"),
        Stage::Over => return go("/"),
    };
    let speech = &guest.speech;
    let [one, two, three] = asked.map(|place| (place as u64 + 1).into());
    let content = html! {
        (back("/first/words", speech.word("page-first-words-again")))
        (guest.said_first())
        form.stack method="post" action=(guest.to("/first/check")) {
            div.part {
                div.top { (step(speech, 4)) h1 { (speech.say("page-first-check", [("one", one), ("two", two), ("three", three)])) } p.lead { (speech.word("page-first-check-why")) } }
                @for place in asked {
                    @let name = format!("w{}", place + 1);
                    div.field { label for=(name) { (speech.say("page-first-word", [("number", (place as u64 + 1).into())])) } input id=(name) name=(name) autofocus[guest.said.is_some() && place == asked[0]] aria-describedby=[guest.said.as_ref().map(|_| "said")] autocomplete="off" autocapitalize="none" spellcheck="false"; }
                }
            }
            div.actions { button { (speech.word("page-check")) } }
        }
    };
    guest.step(&speech.text("page-words-word", []), &content)
}

async fn checked(guest: Guest, sent: Sent) -> Response {
    let passed = {
        let mut stage = guest.page.first().stage();
        let Stage::Words { asked, shown, .. } = &*stage else { return go("/") };
        let words: Vec<&str> = shown.phrase.split(' ').collect();
        let right = asked.iter().all(|place| sent.one(&format!("w{}", place + 1)).eq_ignore_ascii_case(words[*place]));
        right.then(|| std::mem::take(&mut *stage))
    };
    let Some(Stage::Words { home, passphrase, made, keyring, .. }) = passed else {
        return guest.tell("/first/check", guest.speech.word("page-first-check-wrong"));
    };
    if let Err(failure) = home.finish() {
        return guest.step("Allod", &guest.failed(&failure));
    }
    start(&guest, made, Some(passphrase.clone())).await;
    let failed = keyring && !guest.page.set_keyring(Some(passphrase)).await;
    guest.say_next(html! { (guest.speech.word("page-first-check-right")) @if failed { " " span.late { (guest.speech.word("page-keyring-failed")) } } });
    go("/first/details")
}

/// Hands the passphrase to the process that waits for it, and waits for the node.
async fn start(guest: &Guest, made: oneshot::Sender<Option<Zeroizing<String>>>, passphrase: Option<Zeroizing<String>>) {
    guest.page.settle();
    guest.page.start_at_login().await;
    let _ = made.send(passphrase);
    let begun = std::time::Instant::now();
    while begun.elapsed() < START_WITHIN && guest.try_get(&Url::new("/v1/status")).await.is_err() {
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

async fn details(guest: Guest) -> Shown {
    let name = guest.get(&Url::new("/v1/status")).await?["name"].as_str().unwrap_or_default().to_owned();
    let speech = &guest.speech;
    let field = |name, id, kind, complete, value| Field { name, label: speech.word(id), kind, complete, value };
    let content = html! {
        (guest.said_first())
        form.stack method="post" action=(guest.to("/me")) {
            div.part {
                div.top { (step(speech, 5)) h1 { (speech.word("page-first-details")) } p.lead { (speech.word("page-first-details-why")) } }
                (field("name", "page-field-name", "text", "name", &name))
                (crate::screens::today::address_fields(speech, ["", "", ""]))
                (field("phone", "page-field-phone", "tel", "tel", ""))
                (field("email", "page-field-email", "email", "email", ""))
            }
            div.actions { button { (speech.word("page-first-details-keep")) } a href="/" { (speech.word("page-later")) } }
        }
    };
    Ok(guest.step(&speech.text("page-first-details", []), &content))
}

async fn restore_first(guest: Guest) -> Response {
    if !guest.page.first().is_under_way() {
        return go("/");
    }
    let speech = &guest.speech;
    let content = html! {
        (back("/first", speech.word("page-first-language-word")))
        (guest.said_first())
        form.stack method="post" enctype="multipart/form-data" action=(guest.to("/first/restore")) {
            div.part {
                div.top { h1 { (speech.word("page-restore-title")) } p.lead { (speech.word("page-restore-lead")) } }
                div.field { label for="file" { (speech.word("page-restore-file")) } input #file type="file" name="file" required; }
                div.field { label for="words" { (speech.word("page-restore-words")) } textarea #words name="words" autocomplete="off" autocapitalize="none" spellcheck="false" lang="en" required {} }
                (Field::new_passphrase(speech, "page-restore-passphrase", false))
            }
            div.actions { button { (speech.word("page-restore-do")) } }
        }
    };
    guest.step(&speech.text("page-restore-title", []), &content)
}

async fn restore(guest: Guest, form: Multipart) -> Response {
    let (sent, mut files) = Sent::with_files(form).await.unwrap_or_default();
    let typed = match sent.new_passphrase() {
        Ok(typed) => Zeroizing::new(typed.to_owned()),
        Err(wrong) => return guest.tell("/first/restore", guest.speech.word(wrong)),
    };
    let (home, passphrase) = (guest.page.home().to_owned(), Some(typed.clone()));
    let work = move || {
        let ((path, file), phrase) = (files.pop().unwrap_or_default(), Zeroizing::new(sent.exact("words").to_owned()));
        let backup = read_backup(std::io::Cursor::new(file), &path)?;
        daemon::restore(backup, RestoreOptions { home, engine: EngineName::default(), path, phrase, passphrase })
    };
    match tokio::task::spawn_blocking(work).await {
        Ok(Ok(_)) => {
            let stage = std::mem::take(&mut *guest.page.first().stage());
            if let Stage::Asking { made, .. } = stage {
                start(&guest, made, Some(typed)).await;
            }
            guest.tell("/", guest.speech.word("page-restored"))
        }
        Ok(Err(failure)) => guest.tell("/first/restore", guest.failed(&failure)),
        Err(_) => go("/first/restore"),
    }
}
