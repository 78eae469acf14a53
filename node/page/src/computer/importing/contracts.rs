//! Shows the contracts that were found in imported payments.

use std::time::Duration;

use allod_api::ListContracts;
use allod_messages::{Message, insights::found::ContractSummary};
use maud::{Markup, html};

use crate::{
    computer::insights::detected_contracts::sections,
    framework::{PageContext, parts::*},
};

/// How long the screen waits for the contracts. After a large import, it shows the rest first.
const AWAITED: Duration = Duration::from_secs(2);

/// Renders the top of the screen. `counted` says what came in, and is the title where there is no
/// contract.
pub(super) async fn top(context: &PageContext, counted: Message) -> Markup {
    let answer = context
        .with_timeout(AWAITED, context.try_call(ListContracts::new()))
        .await;
    let is_late = answer.is_none();
    let locale = locale();
    let contracts = answer.and_then(Result::ok).map(|all| all.items);
    html! {
        @if let Some(found) = contracts.as_ref().and_then(|contracts| ContractSummary::new(&locale, contracts)) {
            div.top { h1 { (found.title()) } p.lead { (counted) ". " (say("page-import-only-here")) } }
            (sections(&found, Some(context)))
        } @else {
            div.top {
                h1 { (counted) }
                (lead_line("page-import-only-here"))
                @if is_late {
                    p data-wait {
                        (say("insights-found-waiting")) " "
                        (link_to("/import/done", "page-look-again"))
                    }
                } @else if contracts.is_some() {
                    (paragraph("insights-none-renews"))
                }
            }
        }
    }
}
