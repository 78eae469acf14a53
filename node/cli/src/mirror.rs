//! The `mirror` command, which sets, shows and removes a company's PostgreSQL mirror.

use std::{
    fs::File,
    io::Read,
    path::{Path, PathBuf},
};

use allod_api::{MirrorJson, MirrorRemovedJson, RemoveMirror, Request, SetMirror, ShowMirror};
use allod_client::shards::listed;
use allod_platform::file::others_can_read;
use clap::{Args, Subcommand};

use crate::terminal::{Done, Session, error::CliError, forms, notes::Notes, screen::Screen};

commands! {
    Mirror(MirrorArgs) => mirror,
        Notes::json::<MirrorJson>().or::<MirrorRemovedJson>("remove").example("allod mirror set --url-file db.url");
}

/// More than the longest URL that the node takes, so that it refuses a file that was cut here.
const FILE_MAX_BYTES: u64 = 16_384;

#[derive(Args, Debug)]
pub struct MirrorArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Set {
        #[arg(long, value_name = "FILE")]
        url_file: PathBuf,
        #[arg(long, short)]
        yes: bool,
    },
    Remove {
        #[arg(long, short)]
        yes: bool,
    },
}

pub async fn mirror(session: &Session, args: MirrorArgs) -> Done {
    let screen = &session.screen;
    let request = match args.action {
        None => ShowMirror::new().to_call(),
        Some(Action::Set { url_file, yes }) => {
            SetMirror::new(read_url(screen, &url_file)?).copies_are_gone(yes).to_call()
        }
        Some(Action::Remove { yes }) => {
            let Some(removed) = session.answer(RemoveMirror { copies_are_gone: yes }).await? else { return Ok(()) };
            screen.say("mirror-removed")?;
            if !removed.waiting.is_empty() {
                let (count, shards) = (removed.waiting.len(), listed(&removed.waiting));
                forms::say_with_try(screen, msg!("mirror-waiting", count, shards))?;
                if !removed.left_copies {
                    return Ok(());
                }
            }
            return screen.say(if removed.left_copies { "mirror-left" } else { "mirror-emptied" });
        }
    };
    let Some(mirror) = session.answer(request).await? else { return Ok(()) };
    if mirror.left_copies == Some(true) {
        screen.say("mirror-left")?;
    }
    screen.say(msg!("mirror-place", database = mirror.database))?;
    match mirror.fault {
        Some(fault) => {
            forms::say_with_try(screen, msg!("mirror-down", fault, sqlstate = mirror.sqlstate.unwrap_or_default()))?;
        }
        None => screen.say(format!("mirror-state-{}", mirror.state))?,
    }
    if mirror.due > 0 {
        screen.say(msg!("mirror-due", count = mirror.due))?;
    }
    if mirror.locked > 0 {
        forms::say_with_try(screen, msg!("mirror-locked", count = mirror.locked))?;
    }
    Ok(())
}

/// Reads the URL, and warns if other users can read it too.
fn read_url(screen: &Screen, path: &Path) -> Done<String> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(FILE_MAX_BYTES).read_to_end(&mut bytes));
    read.map_err(|error| CliError::file(path, &error))?;
    if others_can_read(path) {
        screen.remark(msg!("mirror-file-open", path = path.display()));
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
