//! What a web shop's checkout must ask for, and how both sides read that ask.

use crate::{
    model::{
        limits::LEASE_MAX,
        path::Selector,
        postal::{self, Line},
        time::Timestamp,
    },
    sharing::ask::{self, Ask},
    step::command::{Mode, Recipient},
};

/// What an order asks for beside a name and an address, if one of the shop's carriers gets it.
const CONTACT_DETAILS: [&str; 2] = ["contact/me/phone", "contact/me/email"];

pub(super) fn is_contact_detail(selector: &Selector) -> bool {
    CONTACT_DETAILS.contains(&&*selector.text())
}

/// The ways to reach a customer that any of these carriers gets.
#[must_use]
pub fn contact_details_for(carriers: &[Recipient]) -> Vec<Selector> {
    let named = || carriers.iter().flat_map(|carrier| &carrier.selectors);
    let find = |detail: &str| named().find(|selector| selector.text() == detail).cloned();
    CONTACT_DETAILS.into_iter().filter_map(find).collect()
}

/// Makes the ask of a checkout's preview that of an order at the time `at`: it follows a move, and
/// ends within the longest lease. `None` unless it has only stored fields, with a name and an address.
pub(super) fn to_order_ask(ask: Ask, at: Timestamp) -> Option<Ask> {
    let is_stored_field = |selector: &Selector| {
        matches!(selector, Selector::Field(_)) && !selector.kind().is_computed()
    };
    let selectors: Vec<Selector> = ask.selectors().cloned().collect();
    if !selectors.iter().all(is_stored_field) || !makes_label(&selectors) {
        return None;
    }

    Some(Ask {
        mode: Mode::Follow,
        until: ask::earliest_end(ask.until, Some(LEASE_MAX), at),
        ..ask
    })
}

/// Whether these selectors have the name and the whole address of `contact/me`.
pub(super) fn makes_label(selectors: &[Selector]) -> bool {
    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    selectors.contains(&Selector::Field(postal::home_name()))
        && postal::is_in_whole_address(&street, selectors)
}
