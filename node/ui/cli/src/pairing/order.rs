//! The part of `peer accept` that lends an address for one order at a web shop.

use allod_api::{
    AskDetailJson, CheckIn, ListAddresses, OrderAddressJson, OrderPreviewJson, OwnCheckInJson,
    PreviewJson,
};
use allod_messages::fields::is_home_line;
use allod_protocol::model::{
    postal,
    refusal::{Code, Refusal},
};
use allod_text::address::Address;
use itertools::Itertools;

use super::check_in::{LendArgs, lacking_selectors, require_lendable};
use crate::{
    peers::descriptions::describe_stranger,
    rules::warn_of_flags,
    terminal::{
        CliError, CliResult, Consent, Session,
        formatting::{describe_selectors, safe_text},
        screen::{end_if_json, eprint_line, eprint_message, lang, print, print_message},
    },
};

/// Shows what a checkout does with her address, lends it, and prints the parcel code.
pub async fn order(
    session: &Session,
    preview: &PreviewJson,
    checkout: &OrderPreviewJson,
    args: &LendArgs,
    consent: Consent,
) -> CliResult {
    let peer = &preview.name;
    let detail = preview.request.as_ref();
    let detail = detail.ok_or(Refusal::CheckoutUnverified {})?;
    if !args.lend {
        let message = msg!("accept-order-needs-lend", site = &checkout.site);
        return Err(CliError::usage(message));
    }
    if consent.yes && detail.may_be_impostor() && preview.unproven.is_none() {
        let message = msg!("check-in-may-be-impostor", peer);
        return Err(CliError::failed(Code::Conflict, message));
    }

    let lend = lacking_selectors(preview);
    let others = other_details(&lend);
    let home = postal::home().to_string();
    let record = args.address.as_deref().unwrap_or(&home);
    require_lendable(detail, if record == home { &lend } else { &others }, args)?;
    let chosen = find_address(checkout, record)?;

    if consent.has_human_reader() {
        eprint_line(&describe_stranger(peer, preview.domain.as_ref()));
        warn_of_flags(&detail.flags);
        explain(detail, checkout, chosen, &others);
    }
    let address = describe_address(session, chosen).await?;
    consent.confirm(msg!("accept-order-ask", address)).await?;

    let request = CheckIn::new(&preview.id)
        .lend(&lend)
        .address(record)
        .accept_terms(args.their_terms);
    let check_in = session.call(request).await?;
    end_if_json(&check_in)?;
    print_code(&check_in)
}

/// The selectors that are neither the name nor a line of the address.
fn other_details(lend: &[String]) -> Vec<String> {
    let name = postal::home_name().text();
    let mut others = lend.to_vec();
    others.retain(|selector| *selector != name && !is_home_line(selector));
    others
}

/// The address in `record`, if an order can go there.
fn find_address<'c>(
    checkout: &'c OrderPreviewJson,
    record: &str,
) -> Result<&'c OrderAddressJson, Refusal> {
    let record = record.to_owned();
    let mut addresses = checkout.addresses.iter();
    match addresses.find(|address| address.record == record) {
        None => Err(Refusal::NotAnAddress { record }),
        Some(found) if found.recipient.is_none() => Err(Refusal::CheckoutNeedsRecipient { record }),
        Some(found) => Ok(found),
    }
}

/// The recipient and the address, on one line.
async fn describe_address(session: &Session, chosen: &OrderAddressJson) -> CliResult<String> {
    let saved = session.call(ListAddresses::new()).await?.items;
    let mut parts = Vec::from_iter(chosen.recipient.clone());
    if let Some(saved) = saved.iter().find(|saved| saved.record == chosen.record) {
        parts.push(Address::from_fields(&saved.lines).one_line(lang()));
    }
    Ok(parts.join(", "))
}

/// Says who gets the address, and what the website keeps.
fn explain(
    detail: &AskDetailJson,
    checkout: &OrderPreviewJson,
    chosen: &OrderAddressJson,
    others: &[String],
) {
    let ask = &detail.ask;
    let peer = &ask.peer;
    eprint_message(msg!("accept-order-reads", peer, day = ask.until));
    if !others.is_empty() {
        let things = describe_selectors(others);
        eprint_message(msg!("accept-order-also", peer, things));
    }

    let carriers = ask.recipients.iter().filter(|one| !one.is_invoice());
    let carriers = carriers.map(|carrier| &carrier.name).collect_vec();
    if !carriers.is_empty() {
        let names = carriers.iter().join(", ");
        eprint_message(msg!("order-carriers", names, count = carriers.len()));
    }

    eprint_message(msg!("order-site-keeps", town = &chosen.town));
    if checkout.invoices {
        eprint_message("order-invoice");
    }
}

fn print_code(check_in: &OwnCheckInJson) -> CliResult {
    let (Some(code), Some(site)) = (&check_in.parcel, &check_in.site) else {
        return Err(Refusal::CheckoutNotSent {}.into());
    };
    let town = check_in.town.as_deref().unwrap_or_default();
    print_message(msg!("accept-order-code", code))?;
    print_message(msg!("accept-order-type", site, town))?;

    if let Some(back) = &check_in.back {
        print_message("accept-order-back")?;
        print(&safe_text(back))?;
    }
    Ok(())
}
