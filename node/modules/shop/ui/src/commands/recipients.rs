//! The `admin recipient` command, `get --for`, and the lines with which other commands say who else
//! gets the values of a grant.

use allod_api::{AddRecipient, ListRecipients, OwnRecipientJson, RemoveRecipient};
use allod_cli::terminal::{
    CliResult, Row, Session, arguments::PagingArgs, formatting::parse_purpose, screen::purpose_name,
};
use clap::{Args, Subcommand};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    // The usual usage has the name last, where `--gets` would take it.
    #[command(override_usage = "allod admin recipient add <NAME> --site <HOST> \
            --purpose <PURPOSE> --gets <SELECTOR>...")]
    Add(AddArgs),
    Remove {
        name: String,
    },
}

#[derive(Args)]
pub struct AddArgs {
    name: String,
    #[arg(long, value_name = "HOST")]
    site: String,
    #[arg(long)]
    purpose: String,
    #[arg(long, value_name = "SELECTOR", required = true, num_args = 1..)]
    gets: Vec<String>,
}

fn recipient_row(recipient: &OwnRecipientJson) -> Row {
    row! {
        "recipients-column-name" => recipient.name,
        "recipients-column-site" => recipient.site,
        "column-purpose" => purpose_name(&recipient.purpose),
        "recipients-column-gets" => recipient.gets,
    }
}

pub async fn recipients(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => {
            session
                .unpaged_listing(ListRecipients::new(), &page)
                .print("recipients-none", recipient_row)
                .await
        }
        Action::Add(AddArgs {
            name,
            site,
            purpose,
            gets,
        }) => {
            let request = AddRecipient::new(&name, site, parse_purpose(&purpose)?, gets);
            session
                .call_and_report(request, msg!("recipients-added", name))
                .await
        }
        Action::Remove { name } => {
            let request = RemoveRecipient::new(&name);
            session
                .call_and_report(request, msg!("recipients-removed", name))
                .await
        }
    }
}
