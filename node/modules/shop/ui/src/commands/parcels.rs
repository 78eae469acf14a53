//! The `parcel` command, which turns the parcel code of a web shop's order into a label.

use allod_api::{GiveBackParcel, ReadParcel, ReadTypedParcel};
use allod_messages::plain;
use allod_protocol::step::command::Recipient;
use clap::Args;

use allod_cli::terminal::{
    CliResult, Session,
    screen::{eprint_message, print_lines, print_message},
};

#[derive(Args)]
pub struct ParcelArgs {
    code: String,
    #[arg(long, value_name = "NUMBER", required_unless_present = "give_back")]
    order: Option<String>,
    #[arg(long = "for", value_name = "RECIPIENT")]
    recipient: Option<String>,
    #[arg(long, value_name = "NUMBER")]
    corrects: Option<String>,
    #[arg(long, conflicts_with_all = ["order", "recipient", "corrects"])]
    give_back: bool,
}

/// Prints the label of an order, or gives its loan back. Only the label goes to the standard
/// output, so that it can be piped to a printer.
pub async fn parcel(session: &Session, args: ParcelArgs) -> CliResult {
    let Some(order) = args.order else {
        return give_back(session, &args.code).await;
    };

    let to = args.recipient.as_deref();
    let parcel = if args.corrects.is_some() {
        let request = ReadTypedParcel::new(&args.code, &order).corrects(args.corrects);
        session.call_or_print_json(request.to(to)).await?
    } else {
        let request = ReadParcel::new(&args.code, &order);
        session.call_or_print_json(request.to(to)).await?
    };
    print_lines(&parcel.address.label)?;

    if let Some(phone) = parcel.text("phone") {
        eprint_message(msg!("parcel-phone", value = plain(phone)));
    }
    if let Some(email) = parcel.text("email") {
        eprint_message(msg!("parcel-email", value = plain(email)));
    }
    if args.recipient.as_deref() == Some(Recipient::INVOICE) {
        eprint_message("parcel-for-invoice");
    }
    if parcel.moved {
        eprint_message("parcel-moved");
    }
    if args.recipient.is_none() && !parcel.recipients.is_empty() {
        let names = plain(&parcel.recipients.join(", "));
        eprint_message(msg!("parcel-name-recipient", names));
    }
    eprint_message(msg!("parcel-give-back-how", code = &parcel.parcel));
    Ok(())
}

async fn give_back(session: &Session, code: &str) -> CliResult {
    let answer = session
        .call_or_print_json(GiveBackParcel::new(code))
        .await?;
    print_message(if answer.told {
        "parcel-given-back"
    } else {
        "parcel-ended-before"
    })
}
