//! `bill add`, which adds a paper bill from its photo and three values.

use std::path::PathBuf;

use allod_api::{AddPaperBill, STORED_FILE_MAX_BYTES};
use allod_client::Body;
use allod_messages::typed;
use allod_protocol::model::{refusal::Code, value::Type};
use clap::Args;

use allod_cli::{
    files,
    terminal::{
        CliError, CliResult, ExplainError, Session,
        screen::{lang, print_json_or_message},
    },
};

#[derive(Args)]
pub struct AddArgs {
    #[arg(value_name = "FILE")]
    photo: PathBuf,
    #[arg(long, value_name = "WHO")]
    company: String,
    #[arg(long)]
    amount: String,
    #[arg(long, value_name = "DAY")]
    due: Option<String>,
    #[arg(long, value_name = "TEXT")]
    currency: Option<String>,
}

pub async fn add(session: &Session, args: AddArgs) -> CliResult {
    let amount = typed::normalise_amount(&args.amount, lang())
        .ok_or_else(|| CliError::failed(Code::Invalid, "paper-bill-bad-amount"))?;
    let due = args
        .due
        .map(|due| typed::normalise(Type::Date, &due, lang()).unwrap_or(due));
    let name = args.photo.file_name().and_then(|name| name.to_str());
    let request = AddPaperBill::new(args.company, amount)
        .due(due)
        .currency(args.currency)
        .name(name);

    // One byte more lets the node see that the file is too large.
    let bytes = files::read_at_most(&args.photo, STORED_FILE_MAX_BYTES as u64 + 1)?;
    let bill = session
        .client
        .upload(request, Body::from_bytes(bytes))
        .await
        .explain_error(session)?;
    print_json_or_message(&bill, msg!("paper-bill-added", peer = bill.name()))
}
