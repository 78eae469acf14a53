//! The `loans address` command, which lists a person's addresses, lends another one in place of a
//! loan's, or lends the lines that a loan lacks.

use allod_api::{
    AddressesJson, AskJson, CompleteAddress, GrantDirection, GrantJson, ListAddresses, ListGrants,
    PreviewGrant, ReplaceAddress, SavedAddressJson,
};
use allod_messages::{
    fields::{ME, is_home_line},
    plain,
};
use allod_protocol::model::refusal::Refusal;
use allod_text::address::Address;
use clap::Args;

use crate::{
    grants, passing_on,
    terminal::{
        CliError, CliResult, Consent, Session,
        row::{print_table, tabulate},
        screen::{
            eprint_line, eprint_lines, lang, print_message, purpose_name, render_table, translate,
        },
    },
};

#[derive(Args)]
pub struct AddressesArgs {
    peer: Option<String>,
    #[arg(long, value_name = "RECORD", requires = "peer")]
    r#use: Option<String>,
    #[arg(long, value_name = "ID", requires = "use")]
    loan: Option<String>,
    #[arg(long, requires = "peer", conflicts_with = "use")]
    complete: bool,
    #[command(flatten)]
    consent: Consent,
}

pub async fn addresses(session: &Session, args: AddressesArgs) -> CliResult {
    let request = ListAddresses::new().peer(args.peer.as_deref());
    match (&args.peer, &args.r#use) {
        (Some(peer), Some(record)) => {
            let address = find_line(&session.call(request).await?, record)?;
            let loan = choose_loan(session, peer, args.loan.as_deref()).await?;
            if args.consent.has_human_reader() {
                eprint_lines(passing_on::describe_for_new_loan(peer, &loan.recipients));
            }

            let purpose = purpose_name(&loan.purpose);
            let question = msg!("address-use-ask", peer, address, purpose);
            args.consent.confirm(question).await?;
            let request = ReplaceAddress::new(&loan.grant, record);
            grants::print_granted(session.call_or_print_json(request).await?)
        }
        (Some(peer), None) if args.complete => {
            complete(session, peer, &session.call(request).await?, args.consent).await
        }
        _ => {
            let addresses = session.call_or_print_json(request).await?;
            print_addresses(&addresses, args.peer.is_some())
        }
    }
}

/// Fails if lines of her home are `missing` from a new loan only because it would lend another
/// address: the `chosen` one, or else the one that is proposed for this ask.
pub async fn explain_missing_lines(
    session: &Session,
    ask: &AskJson,
    chosen: Option<&str>,
    missing: &[impl AsRef<str>],
) -> CliResult {
    let lines = Vec::from_iter(
        missing
            .iter()
            .map(AsRef::as_ref)
            .filter(|it| is_home_line(it)),
    );
    if lines.is_empty() {
        return Ok(());
    }

    let record = match chosen {
        Some(record) => record.to_owned(),
        None => {
            let request = ListAddresses::new().peer(&ask.peer).purpose(&ask.purpose);
            session.call(request).await?.proposed
        }
    };
    if record != ME {
        // The node's refusal names what is wrong with that address.
        session
            .call(PreviewGrant::new(&lines).address(record).exact(true))
            .await?;
    }
    Ok(())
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

async fn load_loans(session: &Session, peer: &str) -> CliResult<Vec<GrantJson>> {
    let request = ListGrants::new()
        .peer(peer)
        .direction(GrantDirection::Given);
    Ok(session.call(request).await?.items)
}

/// The loan to this peer whose address is to be replaced. If several keep an address up to date,
/// `id` must name one.
async fn choose_loan(session: &Session, peer: &str, id: Option<&str>) -> CliResult<GrantJson> {
    let mut loans = load_loans(session, peer).await?;
    loans.retain(|loan| loan.can_replace_address);
    if let Some(id) = id {
        loans.retain(|loan| loan.grant.starts_with(id) || id.starts_with(&loan.grant));
    }

    match loans.as_slice() {
        [loan] => Ok(loan.clone()),
        [] => Err(CliError::usage(msg!("address-no-loan", peer))),
        _ => {
            eprint_line(&render_table(tabulate(&loans, grants::summary_row)));
            Err(CliError::usage(msg!("address-which-loan", peer)))
        }
    }
}

/// Lends the whole address under the oldest loan to this peer that lacks a line.
async fn complete(
    session: &Session,
    peer: &str,
    addresses: &AddressesJson,
    consent: Consent,
) -> CliResult {
    let loans = load_loans(session, peer).await?;
    let Some(loan) = loans.iter().find(|loan| loan.can_complete_address) else {
        return print_message(msg!("address-lacks-nothing", peer));
    };

    let address = find_line(addresses, loan.address_record())?;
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
        let is_proposed = is_for_peer && saved.record == addresses.proposed;
        row! {
            "column-path" => saved.record,
            "page-thing-address" => one_line(saved),
            "column-state" => is_proposed.then(|| translate("address-is-proposed")),
        }
    })
}
