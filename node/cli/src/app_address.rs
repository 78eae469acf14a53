//! The `admin app` command, which shows and sets the address that codes and invitations open.

use allod_api::{RemoveApp, SetApp, ShowApp};
use clap::Args;

use crate::terminal::{CliResult, Session, screen::print_message};

#[derive(Args)]
pub struct AppArgs {
    url: Option<String>,
    #[arg(long, conflicts_with = "url")]
    remove: bool,
}

pub async fn app(session: &Session, args: AppArgs) -> CliResult {
    let answer = match &args.url {
        Some(url) => session.call_or_print_json(SetApp::new(url)).await?,
        None if args.remove => session.call_or_print_json(RemoveApp::new()).await?,
        None => session.call_or_print_json(ShowApp::new()).await?,
    };
    let Some(url) = &answer.url else {
        return print_message("app-none");
    };

    print_message(msg!("app-opens", app = url))?;
    if args.url.is_some() {
        print_message("app-print-again")?;
    }
    Ok(())
}
