//! What the terminal says about her loan for an order at a web shop.

use allod_api::{GrantJson, RevokedJson, ShowGrant};
use allod_messages::fields::sources_of;
use allod_protocol::{
    model::postal,
    step::command::{GrantState, PurgeState},
};
use allod_text::time_text;

use crate::terminal::{CliResult, Session, screen::print_message};

/// Says who was given the address of an order, and what has become of it if the loan has ended. It
/// prints nothing for another grant.
pub fn print_order(grant: &GrantJson) -> CliResult {
    let Some(parcel) = &grant.parcel else {
        return Ok(());
    };
    let peer = &grant.peer;

    let given = grant.recipients.iter().filter(|one| !one.passed.is_empty());
    if let Some(number) = &parcel.order {
        for carrier in given.filter(|one| !one.is_invoice()) {
            print_message(msg!("order-given", names = &carrier.name, number))?;
        }
    }

    if grant.is_order_stranded(time_text::now()) {
        print_message("order-stranded")?;
    }

    let is_taken_back = grant.state == GrantState::Revoked && !grant.given_back;
    if is_taken_back && !parcel.labelled {
        print_message(msg!("order-cannot-send", peer))?;
    }
    if is_taken_back {
        print_message("order-not-cancelled")?;
    }
    if !grant.is_open() && grant.purge == PurgeState::Confirmed {
        print_message("loan-order-removed")?;
    }
    if !grant.is_open() {
        print_message("order-site-still-keeps")?;
    }
    if grant.is_invoiced() {
        print_message("loan-order-invoiced")?;
    }
    Ok(())
}

/// Says what taking back has done to each order among these grants.
pub async fn print_revoked_orders(session: &Session, answer: &RevokedJson) -> CliResult {
    for revoked in answer.revoked.iter().filter(|it| it.is_for_order) {
        // A locked home may refuse to show the grant.
        let shown = session.call(ShowGrant::new(&revoked.grant).brief(true));
        if let Ok(mut shown) = shown.await {
            // A confirmation that has come since would contradict the lines above.
            shown.grant.purge.clone_from(&answer.purge);
            print_order(&shown.grant)?;
        }
    }
    Ok(())
}

/// The parcel code of an order's loan.
pub fn parcel_code(grant: &GrantJson) -> Option<String> {
    grant.parcel.as_ref().map(|parcel| parcel.code.clone())
}

/// The shop's number of the order that a loan is for, once it has used the code.
pub fn order_number(grant: &GrantJson) -> Option<String> {
    grant.parcel.as_ref()?.order.clone()
}

/// Where the values of these selectors of a grant come from. An order to a saved address lends its
/// recipient in place of her name.
pub fn sources(grant: &GrantJson, selectors: &[String]) -> Vec<String> {
    let mut sources = sources_of(selectors, grant.address.as_deref());
    if let (Some(_), Some(record)) = (&grant.parcel, &grant.address) {
        let name = postal::home_name().text();
        for source in sources.iter_mut().filter(|source| **source == name) {
            *source = format!("{record}/recipient");
        }
    }
    sources
}
