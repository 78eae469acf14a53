//! The `import folder` command, which adds, lists and removes collected folders, and retries a
//! failed file.

use std::path::PathBuf;

use allod_api::{
    AddFolder, CollectWaitingJson, ListFolderOffers, ListFolders, RemoveFolder, RetryFile,
};
use clap::Subcommand;

use allod_cli::{
    files::absolute_path,
    terminal::{
        CliResult, PagingArgs, Session,
        row::print_table,
        screen::{print_message, print_next_page_hint, print_paragraph},
    },
};

#[derive(Subcommand)]
pub enum Action {
    Add {
        folder: PathBuf,
        #[arg(long, value_name = "FILE")]
        like: Option<String>,
    },
    List(PagingArgs),
    Remove {
        folder: PathBuf,
    },
    Retry {
        file: PathBuf,
    },
}

pub async fn collect(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => list(session, &page).await,
        Action::Add { folder, like } => {
            let folder = absolute_path(&folder)?;
            let success = match &like {
                Some(file) => msg!("statements-watching", folder = &folder, file),
                None => msg!("collect-added", folder = &folder),
            };
            session
                .call_and_report(AddFolder::new(&folder).like(like), success)
                .await
        }
        Action::Remove { folder } => {
            let folder = absolute_path(&folder)?;
            session
                .call_and_report(RemoveFolder::new(&folder), msg!("collect-removed", folder))
                .await
        }
        Action::Retry { file } => {
            let file = absolute_path(&file)?;
            session
                .call_and_report(RetryFile::new(&file), msg!("collect-retried", file))
                .await
        }
    }
}

/// Offers to watch the folder that an imported statement was downloaded to. The import is done, so
/// it must not fail if the offer can't be fetched.
pub async fn print_offers(session: &Session) -> CliResult {
    let Ok(offers) = session.call(ListFolderOffers::new()).await else {
        return Ok(());
    };
    for offer in offers.items {
        print_paragraph(msg!(
            "statements-offer-next",
            folder = offer.folder,
            file = offer.like
        ))?;
    }
    Ok(())
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListFolders::new(), page);
    let folders = pages.fetch_nonempty_or_end("collect-none").await?;
    print_table(&folders, |folder| {
        row! {
            "collect-folder" => folder.folder,
            "statements-column-like" => folder.like,
            "collect-last" => folder.last,
            "collect-records" => folder.records,
        }
    })?;

    for folder in &folders {
        if !folder.readable {
            print_message(msg!("collect-unreadable", folder = &folder.folder))?;
        }
        folder.waiting.iter().try_for_each(print_waiting_file)?;
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Says why a collected file waits, and what to do about it.
pub fn print_waiting_file(waiting: &CollectWaitingJson) -> CliResult {
    let is_given_up = waiting.why.is_given_up();
    let name = match &waiting.inside {
        Some(inside) if is_given_up => format!("{} ({inside})", waiting.file),
        _ => waiting.file.clone(),
    };
    print_message(msg!(waiting.why.message_id(), file = name))?;

    let advice = if is_given_up {
        "collect-again"
    } else {
        "collect-by-hand"
    };
    print_message(msg!(advice, file = &waiting.file))
}
