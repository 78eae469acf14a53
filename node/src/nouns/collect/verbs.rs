//! `collect`: adds, lists and removes the folders that the daemon reads.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::CollectedJson;
use crate::{
    cli::{Done, Ending, Page, Pages, Screen, Session, forms},
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct CollectArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Add { folder: PathBuf },
    List(Page),
    Remove { folder: PathBuf },
}

pub async fn collect(session: &Session, args: CollectArgs) -> Done {
    let url = Url::new("/v1/collect");
    let (url, folder, done) = match args.action.unwrap_or_else(|| Action::List(Page::default())) {
        Action::List(page) => return list(session, Pages::whole(session, url, &page)).await,
        Action::Add { folder } => (url, folder, "collect-added"),
        Action::Remove { folder } => (url.word("remove"), folder, "collect-removed"),
    };
    let folder = std::path::absolute(&folder).map_err(|error| Ending::file(&folder, &error))?.display().to_string();
    session.order(&url, json!({ "folder": folder }), done, &Facts::none().text("folder", folder)).await
}

async fn list(session: &Session, mut pages: Pages<'_>) -> Done {
    let screen = &session.screen;
    let Some(folders) = pages.json_or::<CollectedJson>().await? else { return Ok(()) };
    if folders.is_empty() {
        return screen.say("collect-none", &Facts::none());
    }
    let row = |screen: &Screen, one: &CollectedJson| {
        vec![
            ("collect-folder", forms::text(&one.folder)),
            ("collect-last", screen.time(&one.last)),
            ("collect-records", one.records.to_string()),
        ]
    };
    screen.table(screen.tabulate(&folders, row))?;
    for folder in &folders {
        if !folder.readable {
            screen.say("collect-unreadable", &Facts::none().text("folder", &folder.folder))?;
        }
        for waiting in &folder.waiting {
            let facts = Facts::none().text("file", &waiting.file);
            screen.say(waiting.why.message(), &facts)?;
            screen.say("collect-by-hand", &facts)?;
        }
    }
    Ok(())
}
