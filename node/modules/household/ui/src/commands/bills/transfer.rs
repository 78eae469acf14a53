//! The command `bill transfer`, which shows how to pay a bill.

use std::path::PathBuf;

use allod_api::ShowDocument;
use allod_cli::{
    pairing::qr_output::QrOutput,
    terminal::{
        CliError, CliResult, Session,
        formatting::format_money,
        screen::{is_json, locale, print_bytes, print_json, translate},
    },
};
use allod_household_wording::bills::id_of;
use allod_messages::accounts::transfer_fields;
use allod_protocol::model::refusal::Code;
use clap::Args;

use super::short_id;

#[derive(Args)]
pub struct TransferArgs {
    document: String,
    #[arg(long, value_name = "FILE")]
    png: Option<PathBuf>,
}

pub async fn show(session: &Session, args: &TransferArgs) -> CliResult {
    let request = ShowDocument::new(id_of(&args.document));
    let bill = session.call(request).await?;
    let id = short_id(&bill.document);
    let Some(transfer) = &bill.transfer else {
        let message = msg!("documents-no-transfer", id);
        return Err(CliError::failed(Code::Conflict, message));
    };

    let code = match &transfer.epc_code {
        Some(text) => Some(QrOutput::for_transfer(text, args.png.as_deref())?),
        None if args.png.is_some() => {
            let message = msg!("documents-no-transfer-code", id);
            return Err(CliError::failed(Code::Conflict, message));
        }
        None => None,
    };
    if is_json() {
        return print_json(transfer);
    }

    let mut lines = vec![(
        translate("documents-transfer-payee"),
        transfer.payee.clone(),
    )];
    let fields = transfer_fields(transfer, locale()).into_iter();
    lines.extend(fields.map(|field| (field.label, field.printed)));
    let amount = format_money(&transfer.amount, &transfer.currency);
    lines.push((translate("documents-label-amount"), amount));

    let mut caption = String::new();
    for (label, value) in lines {
        caption += &translate(msg!("documents-transfer-line", label, value));
        caption.push('\n');
    }
    match code {
        Some(code) => code.print(caption, "code-not-drawn"),
        None => print_bytes(caption.as_bytes()),
    }
}
