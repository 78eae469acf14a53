//! The `addresses` command, which lists a person's addresses, gives a company another one, or lends
//! it the lines that it lacks.

use allod_api::{
    AddressesJson, ChooseAddress, CompleteAddress, GrantDirection, ListAddresses, ListGrants,
    SavedAddressJson,
};
use allod_formats::address::Address;
use allod_messages::{fields::loans_to_complete, plain};
use allod_protocol::model::refusal::Refusal;
use clap::Args;

use crate::{
    grants,
    terminal::{
        CliResult, Consent, Session,
        help_notes::HelpNotes,
        row::print_table,
        screen::{lang, print_message, translate},
    },
};

commands! {
    Addresses(AddressesArgs) => addresses,
        HelpNotes::json::<AddressesJson>()
            .example("allod addresses 'Corner Shop' --use address/office");
}

#[derive(Args)]
pub struct AddressesArgs {
    peer: Option<String>,
    #[arg(long, value_name = "RECORD", requires = "peer")]
    r#use: Option<String>,
    #[arg(long, requires = "peer", conflicts_with = "use")]
    complete: bool,
    #[command(flatten)]
    consent: Consent,
}

async fn addresses(session: &Session, args: AddressesArgs) -> CliResult {
    let request = ListAddresses::new().peer(args.peer.as_deref());
    match (&args.peer, &args.r#use) {
        (Some(peer), Some(record)) => {
            let address = find_line(&session.call(request).await?, record)?;
            let question = msg!("address-use-ask", peer, address);
            args.consent.confirm(question).await?;
            session
                .call_or_print_json(ChooseAddress::new(peer, record))
                .await?;
            print_message(msg!("address-chosen", peer))
        }
        (Some(peer), None) if args.complete => {
            let addresses = session.call(request).await?;
            let address = find_line(&addresses, &addresses.chosen)?;
            complete(session, peer, &address, args.consent).await
        }
        _ => {
            let addresses = session.call_or_print_json(request).await?;
            print_addresses(&addresses, args.peer.is_some())
        }
    }
}

fn one_line(saved: &SavedAddressJson) -> String {
    plain(&Address::from_fields(&saved.lines).one_line(lang()))
}

/// The address in this record, as one line.
fn find_line(addresses: &AddressesJson, record: &str) -> CliResult<String> {
    match addresses.items.iter().find(|saved| saved.record == record) {
        Some(saved) => Ok(one_line(saved)),
        None => {
            let record = record.to_owned();
            Err(Refusal::NotAnAddress { record }.into())
        }
    }
}

/// Lends the whole address under the oldest loan to this peer that lacks a line.
async fn complete(session: &Session, peer: &str, address: &str, consent: Consent) -> CliResult {
    let request = ListGrants::new()
        .peer(peer)
        .direction(GrantDirection::Given);
    let loans = session.call(request).await?.items;
    let Some(loan) = loans_to_complete(&loans).into_iter().next() else {
        return print_message(msg!("address-lacks-nothing", peer));
    };

    consent
        .confirm(msg!("address-complete-ask", peer, address))
        .await?;
    let request = CompleteAddress::new(&loan.grant);
    grants::print_granted(session.call_or_print_json(request).await?)
}

fn print_addresses(addresses: &AddressesJson, is_for_peer: bool) -> CliResult {
    if addresses.items.is_empty() {
        return print_message("address-none");
    }
    print_table(&addresses.items, |saved| {
        let is_chosen = is_for_peer && saved.record == addresses.chosen;
        row! {
            "column-path" => saved.record,
            "page-thing-address" => one_line(saved),
            "column-state" => is_chosen.then(|| translate("address-is-chosen")),
        }
    })
}
