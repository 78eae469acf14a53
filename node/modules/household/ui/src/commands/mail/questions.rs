//! The commands that list and answer the questions about mail from private addresses.

use allod_api::{AnswerMailQuestions, ListMailQuestions, UndoMailAnswer};
use clap::Args;

use allod_cli::terminal::{
    CliResult, Session,
    formatting::print_with_hint,
    row::print_table,
    screen::{print_message, translate},
};

#[derive(Args)]
pub struct AnswerArgs {
    #[arg(required = true, value_name = "ID")]
    ids: Vec<String>,
}

pub async fn list(session: &Session) -> CliResult {
    let open = session.call_or_print_json(ListMailQuestions::new()).await?;
    if open.questions.is_empty() {
        return print_message("private-mail-none");
    }

    print_table(&open.questions, |question| {
        let sender = if question.confirmed {
            question.address.clone()
        } else {
            translate(msg!(
                "private-mail-unconfirmed-address",
                address = &question.address
            ))
        };
        row! {
            "private-mail-column-id" => question.id,
            "private-mail-column-sender" => sender,
            "private-mail-column-received" => question.received,
            "private-mail-column-subject" => question.subject,
        }
    })?;
    if open.has_more {
        print_message("private-mail-more")?;
    }
    print_with_hint("private-mail-unopened")
}

pub async fn keep(session: &Session, args: AnswerArgs) -> CliResult {
    let request = AnswerMailQuestions::new(args.ids).keep(true);
    session.call_and_report(request, "private-mail-next").await
}

pub async fn ignore(session: &Session, args: AnswerArgs) -> CliResult {
    let request = AnswerMailQuestions::new(args.ids);
    session
        .call_and_report(request, "private-mail-ignored")
        .await
}

pub async fn undo(session: &Session, address: String) -> CliResult {
    let request = UndoMailAnswer::new(&address);
    session
        .call_and_report(request, msg!("private-mail-undone", address))
        .await
}
