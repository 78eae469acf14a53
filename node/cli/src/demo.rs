//! The `demo` command, which checks lending and revoking on nodes of its own, and can leave them
//! running for the user to try.
//!
//! A second process runs the nodes of the [`Actor`]s in a temporary folder. This one fills them
//! through the public commands alone, and checks each step. A failed check ends the demo with its
//! reason. The folder is removed however the demo ends.

mod cast;
pub mod customer;
mod host;
mod household;
mod lending;
mod node;
mod offers;
mod progress;

use std::{
    io::{self, IsTerminal},
    path::{Path, PathBuf},
};

use allod_protocol::model::refusal::Code;
use serde::Serialize;
use tokio::task::spawn_blocking;

pub use self::{
    cast::Actor,
    host::{HostJson, KEEP, PagesJson},
};
use self::{
    host::Host,
    node::DemoResult,
    progress::{Progress, Step},
};
use crate::{
    node::start::stop_command,
    terminal::{
        CliError, Done,
        asking::has_terminal,
        screen::{is_json, print, print_json, say, say_apart, still_read, translate},
    },
};

/// What happens once the world is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Afterwards {
    /// The demo ends.
    End,
    /// The command runs until it is interrupted.
    Stay,
    /// The command returns, and the world runs until one of its nodes is stopped.
    Keep,
}

impl Afterwards {
    /// What happens without `--keep`. The demo stays only for somebody who sees its links and can
    /// press Ctrl-C.
    #[must_use]
    pub fn by_default() -> Self {
        if has_terminal() && io::stdout().is_terminal() && !is_json() {
            Self::Stay
        } else {
            Self::End
        }
    }
}

#[derive(Serialize)]
struct DemoJson {
    /// The steps that were checked.
    steps: Vec<Step>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pages: Option<PagesJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    homes: Option<HomesJson>,
    /// The command that leaves the world running, or that ends the one that runs.
    next: String,
}

#[derive(Serialize)]
struct HomesJson {
    ana: PathBuf,
    shop: PathBuf,
}

/// Runs the demo. Dropping the future ends it, and returns once its folder is removed.
pub async fn run(afterwards: Afterwards) -> Done {
    if !is_json() {
        say("demo-title")?;
    }
    let mut host = Host::start().await?;

    let folder = host.folder().to_owned();
    let steps = spawn_blocking(move || fill_world(&folder))
        .await
        .map_err(CliError::internal)??;

    match afterwards {
        Afterwards::End => show_end(steps),
        Afterwards::Stay => {
            show_pages(host.pages())?;
            say_apart("demo-stays")?;
            host.until_ended().await?;
            say("demo-stopped")
        }
        Afterwards::Keep => {
            show_kept(steps, &host)?;
            // Nobody could use or stop the nodes if the output did not arrive.
            still_read()?;
            host.keep()
        }
    }
}

/// Returns the steps that were checked.
fn fill_world(folder: &Path) -> Done<Vec<Step>> {
    let mut progress = Progress::default();
    match take_steps(&mut progress, folder) {
        Ok(()) => Ok(progress.into_steps()),
        Err(why) => {
            let message = msg!(
                "demo-failed",
                step = progress.current(),
                why = why.to_string()
            );
            Err(CliError::failed(Code::Failed, message))
        }
    }
}

fn take_steps(progress: &mut Progress, folder: &Path) -> DemoResult {
    lending::check_main_job(progress, folder)?;
    household::fill(progress, folder)?;
    offers::collect(progress, folder)?;
    lending::open_counter(progress, folder)
}

fn show_end(steps: Vec<Step>) -> Done {
    if is_json() {
        return print_json(&DemoJson {
            steps,
            pages: None,
            homes: None,
            next: "allod demo --keep".to_owned(),
        });
    }
    say_apart("demo-ended")
}

fn show_kept(steps: Vec<Step>, host: &Host) -> Done {
    let homes = HomesJson {
        ana: Actor::Ana.home_in(host.folder()),
        shop: Actor::Shop.home_in(host.folder()),
    };
    let stop = stop_command(&homes.ana);
    if is_json() {
        return print_json(&DemoJson {
            steps,
            pages: Some(host.pages().clone()),
            homes: Some(homes),
            next: stop,
        });
    }

    show_pages(host.pages())?;
    say_apart(msg!("demo-kept", stop))
}

fn show_pages(pages: &PagesJson) -> Done {
    say_apart("demo-your-turn")?;
    // A link has a line of its own, so that no terminal takes a neighbouring word as part of it.
    for (label, link) in [
        ("demo-page-ana", &pages.ana),
        ("demo-page-shop", &pages.shop),
    ] {
        print(&format!("  {}\n    {link}", translate(label)))?;
    }
    Ok(())
}
