//! The command `spending duplicates`, which asks whether two files have brought the same payments.

use allod_api::{AnswerDuplicates, DuplicatesJson, Items, ListDuplicates};
use allod_household_wording::statements::describe_duplicates;
use clap::Args;

use allod_cli::terminal::{
    CliResult, Session, response,
    screen::{is_json, locale, print_json_or_message, print_message},
};

#[derive(Args)]
pub struct DuplicatesArgs {
    #[arg(long, value_name = "ID")]
    same: Option<String>,
    #[arg(long, value_name = "ID", conflicts_with = "same")]
    different: Option<String>,
}

pub async fn duplicates(session: &Session, args: DuplicatesArgs) -> CliResult {
    let are_same = args.same.is_some();
    let answer = match args.same.or(args.different) {
        Some(id) => {
            session
                .call_raw(AnswerDuplicates::new(id).same(are_same))
                .await?
        }
        None => session.call_raw(ListDuplicates::new()).await?,
    };

    let found: Items<DuplicatesJson> = response::parse(&answer)?;
    if is_json() || found.items.is_empty() {
        return print_json_or_message(&answer, "duplicates-none");
    }
    for duplicates in &found.items {
        print_message(describe_duplicates(locale(), duplicates))?;
        print_message(msg!("duplicates-answer", id = &duplicates.id))?;
    }
    Ok(())
}
