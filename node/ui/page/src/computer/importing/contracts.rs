//! Shows the contracts that were found in imported payments, and offers to import the next ones.

use std::time::Duration;

use allod_api::ListContracts;
use allod_messages::insights::found::ContractSummary;
use maud::{Html, html};

use crate::{
    computer::{collected_folders::offer_news, insights::detected_contracts::sections},
    framework::{NewsContext, PageContext, news::render_list, parts::*},
};

/// How long the screen waits for the contracts. After a large import, it shows the rest first.
const CONTRACTS_TIMEOUT: Duration = Duration::from_secs(2);

/// Renders the offer to pick up the bank's next statements, if Allod finds where this one lies.
pub(super) async fn render_folder_offer(context: &PageContext) -> Html {
    let reader = NewsContext::for_screen(context);
    match context
        .with_timeout(CONTRACTS_TIMEOUT, offer_news(&reader))
        .await
    {
        Some(Ok(offers)) if !offers.is_empty() => card(render_list(&offers)),
        _ => Html::default(),
    }
}

/// Renders the contracts, or says that there are none yet.
pub(super) async fn render(context: &PageContext) -> Html {
    let request = context.try_call(ListContracts::new());
    let contracts = match context.with_timeout(CONTRACTS_TIMEOUT, request).await {
        Some(Ok(contracts)) => contracts.items,
        Some(Err(_)) => return Html::default(),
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
            Html::default(),
        )),
    }
}
