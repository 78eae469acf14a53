//! The `collect` command, which adds, lists and removes collected folders, and retries a failed file.

use std::path::PathBuf;

use allod_api::{AddFolder, CollectedJson, ListFolders, RemoveFolder, RetryFile};
use clap::{Args, Subcommand};

use crate::terminal::{CliError, Done, Pages, PagingArgs, Screen, Session, forms, notes::Notes};

commands! {
    Collect(CollectArgs) => collect,
        Notes::items::<CollectedJson>().example("allod collect add ~/Downloads");
}

#[derive(Args, Debug)]
pub struct CollectArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Add { folder: PathBuf },
    List(PagingArgs),
    Remove { folder: PathBuf },
    Retry { file: PathBuf },
}

pub async fn collect(session: &Session, args: CollectArgs) -> Done {
    let absolute = |path: PathBuf| {
        Done::Ok(std::path::absolute(&path).map_err(|error| CliError::file(&path, &error))?.display().to_string())
    };
    match args.action.unwrap_or_else(|| Action::List(PagingArgs::default())) {
        Action::List(page) => list(session, &page).await,
        Action::Add { folder } => {
            let folder = absolute(folder)?;
            session.order(AddFolder::new(&folder), msg!("collect-added", folder)).await
        }
        Action::Remove { folder } => {
            let folder = absolute(folder)?;
            session.order(RemoveFolder::new(&folder), msg!("collect-removed", folder)).await
        }
        Action::Retry { file } => {
            let file = absolute(file)?;
            session.order(RetryFile::new(&file), msg!("collect-retried", file)).await
        }
    }
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let screen = &session.screen;
    let Some(folders) = Pages::whole(session, ListFolders::new(), page).json_or().await? else { return Ok(()) };
    if folders.is_empty() {
        return screen.say("collect-none");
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
            screen.say(msg!("collect-unreadable", folder = &folder.folder))?;
        }
        for waiting in &folder.waiting {
            let is_given_up = waiting.why.is_given_up();
            let inside = waiting.inside.iter().filter(|_| is_given_up);
            let name = inside.fold(waiting.file.clone(), |file, inside| format!("{file} ({inside})"));
            screen.say(msg!(waiting.why.message(), file = name))?;
            screen.say(msg!(if is_given_up { "collect-again" } else { "collect-by-hand" }, file = &waiting.file))?;
        }
    }
    Ok(())
}
