//! The `collect` command, which adds, lists and removes collected folders, and retries a failed file.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::CollectedJson;
use crate::{
    cli::{CliError, Done, Page, Pages, Screen, Session, forms},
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
    Retry { file: PathBuf },
}

pub async fn collect(session: &Session, args: CollectArgs) -> Done {
    let url = Url::new("/v1/collect");
    let (url, what, path, done) = match args.action.unwrap_or_else(|| Action::List(Page::default())) {
        Action::List(page) => return list(session, Pages::whole(session, url, &page)).await,
        Action::Add { folder } => (url, "folder", folder, "collect-added"),
        Action::Remove { folder } => (url.word("remove"), "folder", folder, "collect-removed"),
        Action::Retry { file } => (url.word("retry"), "file", file, "collect-retried"),
    };
    let path = std::path::absolute(&path).map_err(|error| CliError::file(&path, &error))?.display().to_string();
    session.order(&url, json!({ what: path }), done, &Facts::none().text(what, path)).await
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
            let is_given_up = waiting.why.is_given_up();
            let inside = waiting.inside.iter().filter(|_| is_given_up);
            let name = inside.fold(waiting.file.clone(), |file, inside| format!("{file} ({inside})"));
            screen.say(waiting.why.message(), &Facts::none().text("file", name))?;
            screen.say(if is_given_up { "collect-again" } else { "collect-by-hand" }, &facts)?;
        }
    }
    Ok(())
}
