//! The folders that Allod imports from by itself: their card, the choice of one, and their news.

use allod_api::{
    AddFolder, CollectWaitingJson, CollectedJson, FolderOfferJson, ListFolderOffers, ListFolders,
    RemoveFolder, RetryFile,
};
use allod_client::ClientError;
use allod_finance::coverage::name_pattern;
use allod_page::{
    computer::folder_choice::{FolderChoice, chosen_folder, file_name},
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi,
        parts::*, redirect,
    },
};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

const ADD_PATH: &str = "/collect";
const REMOVE_PATH: &str = "/collect/remove";
const WATCH_PATH: &str = "/collect/watch";
const RETRY_PATH: &str = "/collect/retry";
const CARD_PATH: &str = "/import#folders";

/// The folders that are offered first where they exist, each with the id of its name.
const USUAL_PLACES: [(&str, &str); 9] = [
    ("Downloads", "label-downloads"),
    ("Téléchargements", "label-downloads"),
    (".thunderbird", "folders-mail"),
    ("snap/thunderbird/common/.thunderbird", "folders-mail"),
    (
        ".var/app/org.mozilla.Thunderbird/.thunderbird",
        "folders-mail",
    ),
    ("AppData/Roaming/Thunderbird/Profiles", "folders-mail"),
    ("Library/Thunderbird/Profiles", "folders-mail"),
    (".local/share/evolution/mail", "folders-mail"),
    ("Maildir", "folders-mail"),
];

pub fn routes() -> Routes {
    Routes::new()
        .get_post(ADD_PATH, show_folders, add)
        .post(WATCH_PATH, accept_offer)
        .post(REMOVE_PATH, remove)
        .post(RETRY_PATH, retry)
}

/// Renders their card on the import screen. An employee can't use it, and gets none.
pub async fn render_card(context: &PageContext) -> Result<Html, PageError> {
    if context.employee.is_some() {
        return Ok(Html::default());
    }

    let folders = context.list_first_page(ListFolders::new()).await?;
    let card = Card::new("page-collect-title").id("folders");
    if folders.is_empty() {
        let add = secondary_button_to(ADD_PATH, "page-collect-add");
        return Ok(card
            .part(empty_state(Icon::Folder, "page-collect-empty", add))
            .to_html());
    }

    let list = rows(folders.iter().map(|folder| {
        html! {
            (render_folder(context, folder))
            @for waiting in &folder.waiting { (render_waiting_file(context, waiting)) }
        }
    }));
    Ok(card.link(ADD_PATH, "page-collect-add").part(list).to_html())
}

fn render_folder(context: &PageContext, folder: &CollectedJson) -> Row {
    let name = || bdi(file_name(&folder.folder));
    let day = locale().day(&folder.last);
    let stop =
        html! { (hidden_field("folder", &folder.folder)) (main_button("label-stop-reading")) };

    let mut row = Row::new(name())
        .badge(icon_badge(Tone::Plain, Icon::Folder))
        .line(bdi(&folder.folder))
        .line(msg!("page-collect-brought", count = folder.records, day));
    if !folder.like.is_empty() {
        row = row.line(msg!("statements-only-like", files = folder.like.join(", ")));
    }
    if !folder.readable {
        row = row.tag(Tone::Bad, "page-collect-unreadable");
    }
    row.menu(Menu::new(name()).item(context.post_form(REMOVE_PATH, stop)))
}

fn render_waiting_file(context: &PageContext, waiting: &CollectWaitingJson) -> Row {
    let row = Row::plain(waiting_reason(waiting));
    if !waiting.why.is_given_up() {
        return row.line("page-collect-by-hand");
    }

    let button = row_button("page-try-again", bdi(file_name(&waiting.file)));
    let form = html! { (hidden_field("file", &waiting.file)) (button) };
    row.line("page-collect-given-up")
        .action(context.post_form(RETRY_PATH, form))
}

/// Says why a file was not imported.
fn waiting_reason(waiting: &CollectWaitingJson) -> Html {
    let name = file_name(&waiting.file);
    let file = match &waiting.inside {
        Some(inside) if waiting.why.is_given_up() => format!("{name} ({inside})"),
        _ => name.to_owned(),
    };
    say(msg!(waiting.why.message_id(), file))
}

async fn show_folders(context: PageContext) -> PageResult {
    // This fails while Allod is locked, so that no folder is listed then.
    context.call(ListFolders::new()).await?;

    let mut header = PageHeader::new("page-collect-which");
    if context.query.value("for") == "mail" {
        header = header.line("page-mail-account-thunderbird-folder");
    }
    let choice = FolderChoice {
        path: ADD_PATH,
        places: &USUAL_PLACES,
        line: say("page-collect-lead"),
        button: "page-collect-do",
        leave: secondary_button_to(CARD_PATH, "page-not-now"),
    };
    context
        .sheet("page-collect-add")
        .show(html! { (header) (choice.render(&context).await) })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Some(folder) = chosen_folder(&sent) else {
        return Ok(redirect(ADD_PATH));
    };
    context
        .call_or_redirect(AddFolder::new(folder), ADD_PATH)
        .await?;
    Ok(context.redirect_with_success("/import", msg!("collect-added", folder)))
}

/// Watches a folder for one bank's statements.
async fn accept_offer(context: PageContext, sent: FormData) -> PageResult {
    let folder = sent.untrimmed("folder");
    let file = sent.untrimmed("like");
    context
        .call_or_redirect(AddFolder::new(folder).like(file), "/")
        .await?;

    let message = msg!("statements-watching", folder = file_name(folder), file);
    Ok(context.redirect_with_success("/", message))
}

/// Returns an item for each bank whose next statements Allod could pick up by itself.
pub async fn offer_news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let offers = reader.list_first_page(ListFolderOffers::new()).await?;
    Ok(offers
        .iter()
        .map(|offer| build_offer(reader, offer))
        .collect())
}

fn build_offer(reader: &NewsContext, offer: &FolderOfferJson) -> NewsItem {
    let name = msg!("statements-offer", folder = file_name(&offer.folder));
    let line = msg!("statements-offer-how", file = &offer.like);
    let form = html! {
        form method="post" action=(reader.form_action(WATCH_PATH)) {
            (hidden_field("folder", &offer.folder))
            (hidden_field("like", &offer.like))
            (row_button("statements-offer-yes", bdi(&offer.like)))
        }
    };

    // A "no" also holds for the bank's next file.
    NewsItem::new(Rank::Ends, name, CARD_PATH, line)
        .icon(Icon::Folder)
        .action_control(form)
        .cause(name_pattern(&offer.like))
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let folder = sent.untrimmed("folder");
    context
        .call_or_redirect(RemoveFolder::new(folder), "/import")
        .await?;
    Ok(context.redirect_with_success("/import", msg!("collect-removed", folder)))
}

async fn retry(context: PageContext, sent: FormData) -> PageResult {
    let file = sent.untrimmed("file");
    context
        .call_or_redirect(RetryFile::new(file), "/import")
        .await?;
    Ok(context.redirect_with_message("/import", msg!("collect-retried", file = file_name(file))))
}

/// Returns a news item for the files that wait. A stray file is not worth a notification.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let folders = reader.list_first_page(ListFolders::new()).await?;
    let waiting = folders
        .iter()
        .flat_map(|folder| &folder.waiting)
        .collect_vec();
    let Some(first) = waiting.first() else {
        return Ok(Vec::new());
    };

    let name = msg!("page-collect-waits", count = waiting.len());
    let item = NewsItem::new(Rank::Waits, name, CARD_PATH, waiting_reason(first))
        .icon(Icon::Folder)
        .cause(waiting.iter().map(|file| &file.file).join(" "));
    Ok(vec![item])
}
