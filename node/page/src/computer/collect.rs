//! Section of the import screen that manages the collected folders.

use std::path::PathBuf;

use allod_api::{AddFolder, CollectWaitingJson, ListFolders, RemoveFolder, RetryFile};
use allod_client::{ClientError, Typed};
use allod_platform::{file::canonical, shell::typed_path};
use axum::Router;
use maud::{Markup, html};

use crate::framework::{
    Field, FormData, Item, Locale, Page, PageContext, PageError, PageResult, Rank, Reader, bdi, go, post,
};

/// A browser cannot tell a page the path of a folder, so the usual ones are offered where they exist.
const USUAL: [(&str, &str); 9] = [
    ("Downloads", "page-collect-downloads"),
    ("Téléchargements", "page-collect-downloads"),
    (".thunderbird", "page-collect-mail"),
    ("snap/thunderbird/common/.thunderbird", "page-collect-mail"),
    (".var/app/org.mozilla.Thunderbird/.thunderbird", "page-collect-mail"),
    ("AppData/Roaming/Thunderbird/Profiles", "page-collect-mail"),
    ("Library/Thunderbird/Profiles", "page-collect-mail"),
    (".local/share/evolution/mail", "page-collect-mail"),
    ("Maildir", "page-collect-mail"),
];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/collect", post(add))
        .route("/collect/remove", post(remove))
        .route("/collect/retry", post(retry))
}

fn last_part(path: &str) -> &str {
    path.rsplit(std::path::is_separator).next().unwrap_or_default()
}

fn why(locale: &Locale, waiting: &CollectWaitingJson) -> Markup {
    let name = last_part(&waiting.file);
    let inside = waiting.inside.as_deref().filter(|_| waiting.why.is_given_up());
    let name = inside.map_or_else(|| name.to_owned(), |inside| format!("{name} ({inside})"));
    locale.say(msg!(waiting.why.message(), file = name))
}

pub async fn section(context: &PageContext) -> Result<Markup, PageError> {
    let (folders, locale) = (context.items(ListFolders::new()).await?, &context.locale);
    let is_new = |path: PathBuf| folders.iter().all(|known| Some(known.folder.as_str()) != path.to_str());
    let offered = USUAL.iter().filter(|(path, _)| canonical(&typed_path(path)).is_ok_and(is_new));
    Ok(html! {
        section.part #folders {
            h2 { (locale.say("page-collect-title")) }
            p { (locale.say("page-collect-lead")) }
            @if !folders.is_empty() {
                ul.ledger {
                    @for folder in &folders {
                        li {
                            @let path = &folder.folder;
                            div.row {
                                span.yours { (bdi(path)) }
                                form.end method="post" action=(context.to("/collect/remove")) {
                                    button.plain name="folder" value=(path) {
                                        (locale.say("page-collect-stop")) span.unseen { " " (path) }
                                    }
                                }
                            }
                            @if !folder.readable {
                                p.late { (locale.say(msg!("collect-unreadable", folder = path))) }
                            }
                            @let day = locale.day(&folder.last);
                            p.soft { (locale.say(msg!("page-collect-brought", count = folder.records, day))) }
                            @for waiting in &folder.waiting {
                                @if waiting.why.is_given_up() {
                                    @let file = &waiting.file;
                                    p { b { (why(locale, waiting)) } " " (locale.say("page-collect-given-up")) }
                                    form.actions method="post" action=(context.to("/collect/retry")) {
                                        button.second name="file" value=(file) {
                                            (locale.say("page-collect-retry")) span.unseen { " " (last_part(file)) }
                                        }
                                    }
                                } @else {
                                    p { b { (why(locale, waiting)) } " " (locale.say("page-collect-by-hand")) }
                                }
                            }
                        }
                    }
                }
            }
            @let is_for_mail = context.query.one("for") == "mail";
            details open[is_for_mail] {
                summary.button.second { (locale.say("page-collect-add")) }
                div.opened {
                    @if is_for_mail { p { (locale.say("page-mailbox-thunderbird-folder")) } }
                    @for (path, id) in offered {
                        form.actions method="post" action=(context.to("/collect")) {
                            button.second name="folder" value=(path) { (locale.say(id)) }
                            span.soft.small { (format!("~/{path}").replace('/', std::path::MAIN_SEPARATOR_STR)) }
                        }
                    }
                    form.part method="post" action=(context.to("/collect")) {
                        (Field::text("folder", locale.say("page-collect-which"), ""))
                        (locale.submit("page-collect-do"))
                    }
                }
            }
        }
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    change(&context, &sent, |folder| AddFolder { folder }, "collect-added").await
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    change(&context, &sent, |folder| RemoveFolder { folder }, "collect-removed").await
}

async fn retry(context: PageContext, sent: FormData) -> PageResult {
    let file = sent.exact("file");
    let asked = context.try_call(RetryFile::new(file)).await;
    asked.map_err(|error| context.refused("/import", &error))?;
    Ok(context.tell("/import", context.locale.say(msg!("collect-retried", file = last_part(file)))))
}

async fn change<R: Typed>(context: &PageContext, sent: &FormData, request: fn(String) -> R, done: &str) -> PageResult {
    let folder = typed_path(sent.one("folder")).display().to_string();
    if !sent.one("folder").is_empty() {
        let changed = context.try_call(request(folder.clone())).await;
        changed.map_err(|error| context.refused("/import", &error))?;
        context.say_next(html! { span.best { (context.locale.say(msg!(done, folder))) } });
    }
    Ok(go("/import"))
}

/// Returns a news item for the files that wait. A stray file is not worth a notification.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (folders, locale) = (reader.items(ListFolders::new()).await?, &reader.locale);
    let waiting: Vec<_> = folders.iter().flat_map(|folder| &folder.waiting).collect();
    let title = locale.say(msg!("page-collect-waits", count = waiting.len()));
    let item = |first| Item::new(Rank::Waits, title, "/import#folders".to_owned(), why(locale, first));
    Ok(Vec::from_iter(waiting.first().copied().map(item)))
}
