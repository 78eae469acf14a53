//! The `mirror` command, which sets, shows and removes a company's PostgreSQL mirror.

use std::{
    fs::File,
    io::Read,
    path::{Path, PathBuf},
};

use allod_platform::file::others_can_read;
use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{MirrorJson, MirrorRemovedJson};
use crate::{
    cli::{Done, Session, error::CliError, forms, screen::Screen},
    client::{Url, shards::listed},
    messages::Facts,
};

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
    let (screen, route) = (&session.screen, Url::new("/v1/mirror"));
    let answer = match args.action {
        None => session.get(&route).await?,
        Some(Action::Set { url_file, yes }) => {
            session.post(&route, json!({ "url": read_url(screen, &url_file)?, "copies_are_gone": yes })).await?
        }
        Some(Action::Remove { yes }) => {
            let answer = session.post(&route.word("remove"), json!({ "copies_are_gone": yes })).await?;
            let Some(removed) = screen.json_or::<MirrorRemovedJson>(&answer)? else { return Ok(()) };
            screen.say("mirror-removed", &Facts::none())?;
            if !removed.waiting.is_empty() {
                let count = Facts::none().number("count", removed.waiting.len() as u64);
                forms::say_with_try(screen, "mirror-waiting", &count.text("shards", listed(&removed.waiting)))?;
                if !removed.left_copies {
                    return Ok(());
                }
            }
            return screen.say(if removed.left_copies { "mirror-left" } else { "mirror-emptied" }, &Facts::none());
        }
    };
    let Some(mirror) = screen.json_or::<MirrorJson>(&answer)? else { return Ok(()) };
    if mirror.left_copies == Some(true) {
        screen.say("mirror-left", &Facts::none())?;
    }
    screen.say("mirror-place", &Facts::none().text("database", mirror.database))?;
    match mirror.fault {
        Some(fault) => {
            let facts = Facts::none().text("fault", fault).text("sqlstate", mirror.sqlstate.unwrap_or_default());
            forms::say_with_try(screen, "mirror-down", &facts)?;
        }
        None => screen.say(&format!("mirror-state-{}", mirror.state), &Facts::none())?,
    }
    if mirror.due > 0 {
        screen.say("mirror-due", &Facts::none().number("count", mirror.due))?;
    }
    if mirror.locked > 0 {
        forms::say_with_try(screen, "mirror-locked", &Facts::none().number("count", mirror.locked))?;
    }
    Ok(())
}

/// Reads the URL, and warns if other users can read it too.
fn read_url(screen: &Screen, path: &Path) -> Done<String> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(FILE_MAX_BYTES).read_to_end(&mut bytes));
    read.map_err(|error| CliError::file(path, &error))?;
    if others_can_read(path) {
        screen.remark("mirror-file-open", &Facts::none().text("path", path.display().to_string()));
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
