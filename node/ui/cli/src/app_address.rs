//! The `admin app` command, which shows and sets the address that codes and invitations open.

use allod_api::{RemoveApp, SetApp, ShowApp};
use allod_messages::publisher::Proposals;
use clap::Args;

use crate::terminal::{CliError, CliResult, Consent, Session, screen::print_message};

#[derive(Args)]
pub struct AppArgs {
    url: Option<String>,
    #[arg(long, conflicts_with = "url")]
    remove: bool,
    #[arg(long, conflicts_with_all = ["url", "remove"])]
    recommended: bool,
    #[command(flatten)]
    consent: Consent,
}

pub async fn app(session: &Session, args: AppArgs) -> CliResult {
    let proposed = Proposals::of_this_build().app.map(|app| app.to_string());
    let mut new_url = args.url;
    if args.recommended {
        let app = proposed.as_ref();
        let app = app.ok_or_else(|| CliError::usage("proposed-none"))?;
        args.consent.confirm(msg!("proposed-app-ask", app)).await?;
        new_url = Some(app.clone());
    }

    let answer = match &new_url {
        Some(url) => session.call_or_print_json(SetApp::new(url)).await?,
        None if args.remove => session.call_or_print_json(RemoveApp::new()).await?,
        None => session.call_or_print_json(ShowApp::new()).await?,
    };
    let Some(url) = &answer.url else {
        return match proposed {
            Some(app) => print_message(msg!("proposed-app-hint", app)),
            None => print_message("app-none"),
        };
    };

    print_message(msg!("app-opens", app = url))?;
    if new_url.is_some() {
        print_message("app-print-again")?;
    }
    Ok(())
}
