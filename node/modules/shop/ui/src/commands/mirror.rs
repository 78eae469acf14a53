//! The `admin mirror` command, which sets, shows and removes a company's PostgreSQL mirror.

use std::path::{Path, PathBuf};

use allod_api::{
    MirrorJson, MirrorRemovedJson, MirrorState, RemoveMirror, Request, SetMirror, ShowMirror, Text,
    placeholder_id,
};
use allod_cli::{
    files::read_at_most,
    terminal::{
        CliResult, Session,
        arguments::ActionArgs,
        formatting::print_with_hint,
        screen::{eprint_unless_json, print_message},
    },
};
use allod_platform::file::others_can_read;
use clap::Subcommand;

/// More than the longest URL that the node takes, so that it refuses a file that was cut here.
const FILE_MAX_BYTES: u64 = 16_384;

#[derive(Subcommand)]
pub enum Action {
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

pub async fn mirror(session: &Session, args: ActionArgs<Action>) -> CliResult {
    let request = match args.action {
        None => ShowMirror::new().to_call(),
        Some(Action::Set { url_file, yes }) => SetMirror::new(read_url(&url_file)?)
            .copies_are_gone(yes)
            .to_call(),
        Some(Action::Remove { yes }) => {
            let request = RemoveMirror {
                copies_are_gone: yes,
            };
            return print_removed(&session.call_or_print_json(request).await?);
        }
    };
    print_mirror(session.call_or_print_json(request).await?)
}

/// Says that the mirror is removed, and whether its database still holds copies.
fn print_removed(removed: &MirrorRemovedJson) -> CliResult {
    print_message("mirror-removed")?;

    print_message(if removed.left_copies {
        "mirror-left"
    } else {
        "mirror-emptied"
    })
}

fn print_mirror(mirror: MirrorJson) -> CliResult {
    if mirror.left_copies == Some(true) {
        print_message("mirror-left")?;
    }

    print_message(msg!("mirror-place", database = mirror.database))?;
    match mirror.fault {
        Some(fault) => print_with_hint(msg!(
            "mirror-down",
            fault,
            sqlstate = mirror.sqlstate.as_text()
        ))?,
        None => match mirror.state.known() {
            Some(MirrorState::Current) => print_message("mirror-state-current")?,
            Some(MirrorState::Behind) => print_message("mirror-state-behind")?,
            Some(MirrorState::Filling) => print_message("mirror-state-filling")?,
            Some(MirrorState::NeedsUrl) => print_with_hint("secret-missing-mirror")?,
            Some(MirrorState::Down) | None => {
                print_message(placeholder_id("mirror-state", mirror.state.as_str()))?
            }
        },
    }

    if mirror.due > 0 {
        print_message(msg!("mirror-due", count = mirror.due))?;
    }
    if mirror.locked > 0 {
        print_with_hint(msg!("mirror-locked", count = mirror.locked))?;
    }
    Ok(())
}

/// Reads the URL, and warns if other users can read it too.
fn read_url(path: &Path) -> CliResult<String> {
    let bytes = read_at_most(path, FILE_MAX_BYTES)?;
    if others_can_read(path) {
        eprint_unless_json(msg!("mirror-file-open", path = path.display()));
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
