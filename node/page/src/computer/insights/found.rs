//! Renders the contracts that an imported statement shows.

use allod_api::ContractJson;
use allod_messages::insights::{
    figures::{hint, price},
    found::{Found, NAMED},
};
use maud::{Markup, html};

use crate::{
    computer::corrections::not_a_contract_button,
    framework::{PageContext, bdi, charges_path},
};

/// Renders all but the title. Before a home exists, there is no `context`, and nothing to link to or to correct.
pub fn sections(found: &Found, context: Option<&PageContext>) -> Markup {
    let is_linked = context.is_some();
    let (locale, risen) = (found.locale, found.risen());
    let name = |contract: &ContractJson| {
        let name = bdi(&contract.group);
        html! {
            span.yours {
                @if is_linked { a href=(charges_path(&contract.group)) { (name) } } @else { (name) }
                (hint(contract))
            }
        }
    };
    html! {
        @if !risen.is_empty() {
            section.part {
                h2 { (locale.say("insights-dearer-title")) }
                ul.ledger { @for (contract, why) in &risen { li { (name(contract)) p { (why) } } } }
            }
        }
        section.part {
            h2 { (locale.say("insights-found-dearest")) }
            ul.ledger.short {
                @for contract in found.contracts.iter().take(NAMED) {
                    li {
                        div.row { (name(contract)) span.end { (price(locale, contract)) } }
                        @if let Some(context) = context {
                            @let here = context.here.to_string();
                            div.meta { (not_a_contract_button(context, &contract.group, &contract.value, &here)) }
                        }
                    }
                }
            }
            p.soft {
                @if let Some(others) = found.others() { (others) " " }
                (locale.say("insights-found-guessed"))
            }
            @if is_linked { p { (locale.link("/insights/renews", "insights-found-see")) } }
        }
    }
}
