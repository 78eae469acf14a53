//! The `collect` command, which adds, lists and removes collected folders, and retries a failed
//! file.

use std::path::PathBuf;

use allod_api::{AddFolder, CollectedJson, ListFolders, RemoveFolder, RetryFile};
use clap::Subcommand;

use crate::{
    files::absolute,
    terminal::{
        Done, PagingArgs, Session,
        arguments::ActionArgs,
        notes::Notes,
        row::print_table,
        screen::{note_more, say},
    },
};

commands! {
    Collect(ActionArgs<Action>) => collect,
        Notes::items::<CollectedJson>().example("allod collect add ~/Downloads");
}

#[derive(Subcommand)]
pub enum Action {
    Add { folder: PathBuf },
    List(PagingArgs),
    Remove { folder: PathBuf },
    Retry { file: PathBuf },
}

async fn collect(session: &Session, args: ActionArgs<Action>) -> Done {
    let action = args
        .action
        .unwrap_or_else(|| Action::List(PagingArgs::default()));
    match action {
        Action::List(page) => list(session, &page).await,
        Action::Add { folder } => {
            let folder = absolute(&folder)?;
            session
                .order(AddFolder::new(&folder), msg!("collect-added", folder))
                .await
        }
        Action::Remove { folder } => {
            let folder = absolute(&folder)?;
            session
                .order(RemoveFolder::new(&folder), msg!("collect-removed", folder))
                .await
        }
        Action::Retry { file } => {
            let file = absolute(&file)?;
            session
                .order(RetryFile::new(&file), msg!("collect-retried", file))
                .await
        }
    }
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let mut pages = session.list(ListFolders::new(), page);
    let folders = pages.answer_or("collect-none").await?;
    print_table(&folders, |folder| {
        row! {
            "collect-folder" => folder.folder,
            "collect-last" => folder.last,
            "collect-records" => folder.records,
        }
    })?;

    for folder in &folders {
        if !folder.readable {
            say(msg!("collect-unreadable", folder = &folder.folder))?;
        }
        for waiting in &folder.waiting {
            let is_given_up = waiting.why.is_given_up();
            let name = match &waiting.inside {
                Some(inside) if is_given_up => format!("{} ({inside})", waiting.file),
                _ => waiting.file.clone(),
            };
            say(msg!(waiting.why.message(), file = name))?;
            let advice = if is_given_up {
                "collect-again"
            } else {
                "collect-by-hand"
            };
            say(msg!(advice, file = &waiting.file))?;
        }
    }

    note_more(pages.rest());
    Ok(())
}
