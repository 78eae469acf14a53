//! Section of the import screen that manages the collected folders.

use std::path::{MAIN_SEPARATOR_STR, PathBuf, is_separator};

use allod_api::{
    AddFolder, CollectWaitingJson, CollectedJson, ListFolders, RemoveFolder, RetryFile,
};
use allod_client::{ClientError, JsonRequest};
use allod_platform::{file::canonical, shell::resolve_typed_path};
use maud::{Markup, html};

use crate::framework::{
    Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi,
    parts::*, redirect,
};

/// A browser cannot tell a page the path of a folder, so the usual ones are offered where they
/// exist.
const USUAL: [(&str, &str); 9] = [
    ("Downloads", "page-collect-downloads"),
    ("Téléchargements", "page-collect-downloads"),
    (".thunderbird", "page-collect-mail"),
    ("snap/thunderbird/common/.thunderbird", "page-collect-mail"),
    (
        ".var/app/org.mozilla.Thunderbird/.thunderbird",
        "page-collect-mail",
    ),
    ("AppData/Roaming/Thunderbird/Profiles", "page-collect-mail"),
    ("Library/Thunderbird/Profiles", "page-collect-mail"),
    (".local/share/evolution/mail", "page-collect-mail"),
    ("Maildir", "page-collect-mail"),
];

pub fn routes() -> Routes {
    Routes::new()
        .post("/collect", add)
        .post("/collect/remove", remove)
        .post("/collect/retry", retry)
}

fn last_part(path: &str) -> &str {
    path.rsplit(is_separator).next().unwrap_or_default()
}

fn why(waiting: &CollectWaitingJson) -> Markup {
    let mut file = last_part(&waiting.file).to_owned();
    if let Some(inside) = &waiting.inside
        && waiting.why.is_given_up()
    {
        file += &format!(" ({inside})");
    }
    say(msg!(waiting.why.message_id(), file))
}

pub async fn section(context: &PageContext) -> Result<Markup, PageError> {
    let folders = context.list_first_page(ListFolders::new()).await?;
    let is_new = |path: PathBuf| {
        folders
            .iter()
            .all(|known| Some(known.folder.as_str()) != path.to_str())
    };
    let offered = USUAL
        .iter()
        .filter(|(path, _)| canonical(&resolve_typed_path(path)).is_ok_and(is_new));

    Ok(html! {
        section.part #folders {
            (subheading("page-collect-title"))
            (paragraph("page-collect-lead"))
            @if !folders.is_empty() { (ledger(&folders, |folder| row(context, folder))) }
            @let is_for_mail = context.query.value("for") == "mail";
            details open[is_for_mail] {
                summary.button.second { (say("page-collect-add")) }
                div.opened {
                    @if is_for_mail { (paragraph("page-mailbox-thunderbird-folder")) }
                    @for (path, id) in offered {
                        (context.actions_form("/collect", html! {
                            (value_button("folder", path, *id))
                            span.soft.small { (format!("~/{path}").replace('/', MAIN_SEPARATOR_STR)) }
                        }))
                    }
                    (context.part_form("/collect", html! {
                        (Field::text("folder", "page-collect-which", ""))
                        (submit("page-collect-do"))
                    }))
                }
            }
        }
    })
}

fn row(context: &PageContext, folder: &CollectedJson) -> Markup {
    let path = &folder.folder;
    html! {
        div.row {
            span.yours { (bdi(path)) }
            (context.remove_button("/collect/remove", "folder", path, "page-collect-stop"))
        }
        @if !folder.readable { (warning_line(msg!("collect-unreadable", folder = path))) }
        (muted_paragraph(msg!("page-collect-brought", count = folder.records, day = locale().day(&folder.last))))
        @for waiting in &folder.waiting {
            @let advice = if waiting.why.is_given_up() { "page-collect-given-up" } else { "page-collect-by-hand" };
            p { b { (why(waiting)) } " " (say(advice)) }
            @if waiting.why.is_given_up() {
                @let retry = with_screen_reader_text("page-collect-retry", last_part(&waiting.file));
                (context.actions_form("/collect/retry", value_button("file", &waiting.file, retry)))
            }
        }
    }
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    change(
        &context,
        &sent,
        |folder| AddFolder { folder },
        "collect-added",
    )
    .await
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    change(
        &context,
        &sent,
        |folder| RemoveFolder { folder },
        "collect-removed",
    )
    .await
}

async fn retry(context: PageContext, sent: FormData) -> PageResult {
    let file = sent.untrimmed("file");
    context
        .call_or_redirect(RetryFile::new(file), "/import")
        .await?;
    Ok(context.redirect_with_message("/import", msg!("collect-retried", file = last_part(file))))
}

async fn change<R: JsonRequest>(
    context: &PageContext,
    sent: &FormData,
    request: fn(String) -> R,
    done: &str,
) -> PageResult {
    let Some(typed) = sent.non_empty("folder") else {
        return Ok(redirect("/import"));
    };
    let folder = resolve_typed_path(typed).display().to_string();
    context
        .call_or_redirect(request(folder.clone()), "/import")
        .await?;
    Ok(context.redirect_with_success("/import", msg!(done, folder)))
}

/// Returns a news item for the files that wait. A stray file is not worth a notification.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let folders = reader.list_first_page(ListFolders::new()).await?;
    let waiting: Vec<_> = folders.iter().flat_map(|folder| &folder.waiting).collect();
    let title = msg!("page-collect-waits", count = waiting.len());
    let files = Vec::from_iter(waiting.iter().map(|one| one.file.as_str())).join(" ");
    let item =
        |first| NewsItem::new(Rank::Waits, title, "/import#folders", why(first)).cause(files);
    Ok(Vec::from_iter(waiting.first().copied().map(item)))
}
