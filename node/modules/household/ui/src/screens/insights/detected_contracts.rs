//! Renders the contracts that an imported statement shows.

use allod_api::ContractJson;
use allod_household_wording::insights::found::ContractSummary;
use allod_page::framework::{PageContext, bdi, parts::*};
use maud::{Html, ToHtml, html};

use super::contracts::{self, monthly_price, render_other_rhythm, render_rise};
use crate::screens::corrections::not_a_contract_button;

/// Renders a card with the most expensive contracts, and those whose price went up. Before a home
/// exists, there is no `context`, and nothing to link to or to correct.
pub fn sections(summary: &ContractSummary, context: Option<&PageContext>) -> Html {
    let named = summary.highlights();
    let other_count = summary.contracts.len() - named.len();
    let others =
        html! { @if other_count > 0 { (msg!("contracts-with-others", count = other_count)) } };

    let table = Table::new("contracts-place", "label-company")
        .state_column("contracts-column-changes")
        .number_column("contracts-column-month")
        .lines(
            named
                .into_iter()
                .map(|contract| build_line(contract, context)),
        )
        .totals([TableLine::new("page-total")
            .line(others)
            .cell("")
            .number(summary.monthly_cost())]);

    let mut card = Card::new("contracts-place")
        .part(table)
        .footer(footnote("contracts-estimated"));
    if context.is_some() {
        card = card.link(contracts::HERE, "page-see-all");
    }
    card.to_html()
}

fn build_line(contract: &ContractJson, context: Option<&PageContext>) -> TableLine {
    let name = if context.is_some() {
        contracts::link(contract)
    } else {
        bdi(&contract.group)
    };
    let line = TableLine::new(name)
        .badge(letter_badge(&contract.group))
        .cell(render_rise(contract))
        .number_with_hint(monthly_price(contract), render_other_rhythm(contract));

    match context {
        Some(context) => line
            .menu(Menu::new(bdi(&contract.group)).item(not_a_contract_button(context, contract))),
        None => line,
    }
}
