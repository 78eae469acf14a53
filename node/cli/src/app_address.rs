//! The `app` command, which shows and sets the address that codes and invitations open.

use allod_api::{AppJson, RemoveApp, SetApp, ShowApp};
use clap::Args;

use crate::terminal::{CliResult, Session, help_notes::HelpNotes, screen::print_message};

commands! {
    App(AppArgs) => app, HelpNotes::json::<AppJson>().example("allod app https://app.example");
}

#[derive(Args)]
pub struct AppArgs {
    url: Option<String>,
    #[arg(long, conflicts_with = "url")]
    remove: bool,
}

async fn app(session: &Session, args: AppArgs) -> CliResult {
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
