//! Renders the contracts that an imported statement shows.

use allod_api::ContractJson;
use allod_messages::insights::{
    figures::price,
    found::{ContractSummary, NAMED_MAX},
};
use maud::{Markup, html};

use super::contracts;
use crate::{
    computer::corrections::not_a_contract_button,
    framework::{PageContext, bdi, parts::*},
};

/// Renders all but the title. Before a home exists, there is no `context`, and nothing to link to
/// or to correct.
pub fn sections(found: &ContractSummary, context: Option<&PageContext>) -> Markup {
    let is_linked = context.is_some();
    let risen = found.price_rises();
    let name = |contract: &ContractJson| {
        html! { span.yours { @if is_linked { (contracts::link(contract)) } @else { (bdi(&contract.group)) } } }
    };
    html! {
        @if !risen.is_empty() {
            section.part {
                (subheading("insights-dearer-title"))
                (ledger(&risen, |(contract, why)| html! { (name(contract)) p { (why) } }))
            }
        }
        section.part {
            (subheading("insights-found-dearest"))
            ul.ledger.short {
                @for contract in found.contracts.iter().take(NAMED_MAX) {
                    li {
                        div.row { (name(contract)) span.end { (price(&locale(), contract)) } }
                        @if let Some(context) = context {
                            div.meta { (not_a_contract_button(context, contract)) }
                        }
                    }
                }
            }
            p.soft {
                @if let Some(others) = found.unnamed_text() { (others) " " }
                (say("insights-found-guessed"))
            }
            @if is_linked { (link_line(contracts::HERE, "insights-found-see")) }
        }
    }
}
