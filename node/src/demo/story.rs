//! The `demo` command, which checks lending and revoking on nodes of its own, and can leave them
//! running for the user to try.
//!
//! A second process runs the nodes of the [`Actor`]s in a temporary folder. This one fills them
//! through the public commands alone, and checks each step. A failed check ends the demo with its
//! reason. The folder is removed however the demo ends.

mod actors;
pub mod checkout;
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

use allod_cli::{
    node::start::stop_command,
    terminal::{
        CliError, CliResult,
        prompt::has_terminal,
        screen::{
            is_json, print, print_json, print_message, print_paragraph, require_stdout_open,
            translate,
        },
    },
};
use allod_protocol::model::refusal::Code;
use serde::Serialize;
use tokio::task::spawn_blocking;

use self::{
    host::Host,
    node::DemoResult,
    progress::{DemoProgress, Step},
};

pub use self::{
    actors::Actor,
    host::{HostJson, KEEP_LINE, PagesJson},
};

/// What happens once the world is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DemoEnding {
    /// The demo ends.
    End,
    /// The command runs until it is interrupted.
    Stay,
    /// The command returns, and the world runs until one of its nodes is stopped.
    Keep,
}

impl DemoEnding {
    /// What happens without `--keep`. The demo stays only for somebody who sees its links and can
    /// press Ctrl-C.
    #[must_use]
    pub fn from_environment() -> Self {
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
pub async fn run(afterwards: DemoEnding) -> CliResult {
    if !is_json() {
        print_message("demo-title")?;
    }
    let mut host = Host::start().await?;

    let folder = host.folder().to_owned();
    let steps = spawn_blocking(move || populate_and_check(&folder))
        .await
        .map_err(CliError::internal)??;

    match afterwards {
        DemoEnding::End => print_ended(steps),
        DemoEnding::Stay => {
            print_page_links(host.pages())?;
            print_paragraph("demo-stays")?;
            host.wait_until_ended().await?;
            print_message("demo-stopped")
        }
        DemoEnding::Keep => {
            print_left_running(steps, &host)?;
            // Nobody could use or stop the nodes if the output did not arrive.
            require_stdout_open()?;
            host.detach()
        }
    }
}

/// Returns the steps that were checked.
fn populate_and_check(folder: &Path) -> CliResult<Vec<Step>> {
    let mut progress = DemoProgress::default();
    match run_steps(&mut progress, folder) {
        Ok(()) => Ok(progress.into_steps()),
        Err(why) => {
            let message = msg!(
                "demo-failed",
                step = progress.current_number(),
                why = why.to_string()
            );
            Err(CliError::failed(Code::Failed, message))
        }
    }
}

fn run_steps(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    lending::check_lending(progress, folder)?;
    household::populate(progress, folder)?;
    offers::collect_offers(progress, folder)?;
    lending::open_counter(progress, folder)?;
    checkout::open(progress, folder)
}

fn print_ended(steps: Vec<Step>) -> CliResult {
    if is_json() {
        return print_json(&DemoJson {
            steps,
            pages: None,
            homes: None,
            next: "allod demo --keep".to_owned(),
        });
    }
    print_paragraph("demo-ended")
}

fn print_left_running(steps: Vec<Step>, host: &Host) -> CliResult {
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

    print_page_links(host.pages())?;
    print_paragraph(msg!("demo-kept", stop))
}

fn print_page_links(pages: &PagesJson) -> CliResult {
    print_paragraph("demo-your-turn")?;
    // A link has a line of its own, so that no terminal takes a neighbouring word as part of it.
    for (label, link) in [
        ("demo-page-ana", &pages.ana),
        ("demo-page-shop", &pages.shop),
        ("demo-page-web-shop", &pages.web_shop),
    ] {
        print(&format!("  {}\n    {link}", translate(label)))?;
    }

    print("")?;
    let steps = [
        "demo-try-lend",
        "demo-try-see",
        "demo-try-take-back",
        "demo-try-order",
    ];
    for (number, step) in (1..).zip(steps) {
        print(&format!("  {number}. {}", translate(step)))?;
    }
    Ok(())
}
