//! The collected folders, below the form that brings in a file.

use std::path::PathBuf;

use axum::Router;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::{Value, json};

use super::folders::Why;
use crate::{
    client::{ClientError, Url},
    page::{
        Field, Guest, Item, Page, Rank, Reader, Sent, Shown, Speech, Trouble, bdi, go, items, list, number, post, text,
    },
};

/// A browser cannot tell a page the path of a folder, so the usual ones are offered where they exist.
const USUAL: [(&str, &str); 7] = [
    ("Downloads", "page-collect-downloads"),
    ("Téléchargements", "page-collect-downloads"),
    (".thunderbird", "page-collect-mail"),
    ("snap/thunderbird/common/.thunderbird", "page-collect-mail"),
    (".var/app/org.mozilla.Thunderbird/.thunderbird", "page-collect-mail"),
    (".local/share/evolution/mail", "page-collect-mail"),
    ("Maildir", "page-collect-mail"),
];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/collect", post(add))
        .route("/collect/remove", post(remove))
        .route("/collect/retry", post(retry))
}

/// A path that may begin at the user's own folder.
fn absolute(path: &str) -> PathBuf {
    std::env::home_dir().unwrap_or_default().join(path.strip_prefix("~/").unwrap_or(path))
}

fn last_part(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

fn is_given_up(waiting: &Value) -> bool {
    Why::deserialize(&waiting["why"]).is_ok_and(Why::is_given_up)
}

fn why(speech: &Speech, waiting: &Value) -> Markup {
    let name = last_part(text(&waiting["file"]));
    let inside = waiting["inside"].as_str().filter(|_| is_given_up(waiting));
    let name = inside.map_or_else(|| name.to_owned(), |inside| format!("{name} ({inside})"));
    speech.say(&format!("collect-why-{}", text(&waiting["why"])), [("file", name.into())])
}

pub async fn section(guest: &Guest) -> Result<Markup, Trouble> {
    let (folders, speech) = (guest.get(&Url::new("/v1/collect")).await?, &guest.speech);
    let is_new = |path: PathBuf| items(&folders).iter().all(|known| known["folder"].as_str() != path.to_str());
    let offered = USUAL.iter().filter(|(path, _)| absolute(path).canonicalize().is_ok_and(is_new));
    Ok(html! {
        section.part #folders {
            h2 { (speech.word("page-collect-title")) }
            p { (speech.word("page-collect-lead")) }
            @if !items(&folders).is_empty() { ul.ledger { @for folder in items(&folders) { li {
                @let path = text(&folder["folder"]);
                div.row {
                    span.yours { (bdi(path)) }
                    form.end method="post" action=(guest.to("/collect/remove")) { button.plain name="folder" value=(path) { (speech.word("page-collect-stop")) span.unseen { " " (path) } } }
                }
                @if folder["readable"] == false { p.late { (speech.say("collect-unreadable", [("folder", path.into())])) } }
                p.soft { (speech.say("page-collect-brought", [("count", number(&folder["records"]).into()), ("day", speech.day(text(&folder["last"])).into())])) }
                @for waiting in list(&folder["waiting"]) {
                    @if is_given_up(waiting) {
                        @let file = text(&waiting["file"]);
                        p { b { (why(speech, waiting)) } " " (speech.word("page-collect-given-up")) }
                        form.actions method="post" action=(guest.to("/collect/retry")) {
                            button.second name="file" value=(file) {
                                (speech.word("page-collect-retry")) span.unseen { " " (last_part(file)) }
                            }
                        }
                    } @else { p { b { (why(speech, waiting)) } " " (speech.word("page-collect-by-hand")) } }
                }
            } } } }
            details {
                summary.button.second { (speech.word("page-collect-add")) }
                div.opened {
                    @for (path, id) in offered { form.actions method="post" action=(guest.to("/collect")) { button.second name="folder" value=(path) { (speech.word(id)) } span.soft.small { "~/" (path) } } }
                    form.part method="post" action=(guest.to("/collect")) {
                        (Field::text("folder", speech.word("page-collect-which"), ""))
                        div.actions { button { (speech.word("page-collect-do")) } }
                    }
                }
            }
        }
    })
}

async fn add(guest: Guest, sent: Sent) -> Shown {
    change(&guest, &sent, "/v1/collect", "collect-added").await
}

async fn remove(guest: Guest, sent: Sent) -> Shown {
    change(&guest, &sent, "/v1/collect/remove", "collect-removed").await
}

async fn retry(guest: Guest, sent: Sent) -> Shown {
    let file = sent.exact("file");
    let asked = guest.try_post(&Url::new("/v1/collect/retry"), json!({ "file": file })).await;
    asked.map_err(|error| guest.refused("/import", &error))?;
    Ok(guest.tell("/import", guest.speech.say("collect-retried", [("file", last_part(file).into())])))
}

async fn change(guest: &Guest, sent: &Sent, route: &str, done: &str) -> Shown {
    let folder = absolute(sent.one("folder")).display().to_string();
    if !sent.one("folder").is_empty() {
        let changed = guest.try_post(&Url::new(route), json!({ "folder": folder })).await;
        changed.map_err(|error| guest.refused("/import", &error))?;
        guest.say_next(html! { span.best { (guest.speech.say(done, [("folder", folder.into())])) } });
    }
    Ok(go("/import"))
}

/// The files that wait. A stray file is not worth a notification.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (folders, speech) = (reader.get(&Url::new("/v1/collect")).await?, &reader.speech);
    let waiting: Vec<_> = items(&folders).iter().flat_map(|folder| list(&folder["waiting"])).collect();
    let title = speech.say("page-collect-waits", [("count", waiting.len().into())]);
    let item = |first| Item::new(Rank::Waits, title, "/import#folders".to_owned(), why(speech, first));
    Ok(Vec::from_iter(waiting.first().copied().map(item)))
}
