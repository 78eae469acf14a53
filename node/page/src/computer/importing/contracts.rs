//! Shows the contracts that were found in imported payments.

use std::time::Duration;

use allod_api::ListContracts;
use allod_messages::insights::found::ContractSummary;
use maud::{Markup, html};

use crate::{
    computer::insights::detected_contracts::sections,
    framework::{PageContext, parts::*},
};

/// How long the screen waits for the contracts. After a large import, it shows the rest first.
const CONTRACTS_TIMEOUT: Duration = Duration::from_secs(2);

/// Renders the contracts, or says that there are none yet.
pub(super) async fn render(context: &PageContext) -> Markup {
    let request = context.try_call(ListContracts::new());
    let contracts = match context.with_timeout(CONTRACTS_TIMEOUT, request).await {
        Some(Ok(contracts)) => contracts.items,
        Some(Err(_)) => return Markup::default(),
        None => {
            let refresh = link_to("/import/done", "page-look-again");
            return html! { div data-wait { (card(empty_state(Icon::Clock, "insights-found-waiting", refresh))) } };
        }
    };

    let locale = locale();
    match ContractSummary::new(&locale, &contracts) {
        Some(found) => html! { h2 { (found.title()) } (sections(&found, Some(context))) },
        None => card(empty_state(
            Icon::Contract,
            "insights-none-renews",
            Markup::default(),
        )),
    }
}
