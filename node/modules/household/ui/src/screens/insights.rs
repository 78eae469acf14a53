//! Screens for spending, contracts, energy use compared with last year, and health.

mod cancelled_contracts;
mod contract_form;
pub(crate) mod contracts;
pub(crate) mod detected_contracts;
mod duplicates;
mod energy;
mod health;
pub(crate) mod news;
pub(crate) mod readings;
mod spending;

use allod_api::ShowInsights;
use allod_page::framework::{PageContext, PageResult, Routes, Topic, call_with_index, parts::*};
use maud::html;

use self::{
    readings::{
        ENERGY_PATH, HEALTH_PATH, SPENDING_PATH, render_import_hint, render_skipped, render_tabs,
    },
    spending::Spending,
};
use crate::screens::{SPENDING_TAB, corrections::unknown_payees, statements};

pub fn routes() -> Routes {
    Routes::new()
        .get(SPENDING_PATH, show_spending)
        .get(contracts::HERE, contracts::show_all)
        .get_post(
            contracts::EDIT_PATH,
            contract_form::show,
            contract_form::save,
        )
        .get_post(
            statements::DUPLICATES_PATH,
            duplicates::show,
            duplicates::answer,
        )
        .get(ENERGY_PATH, energy::show)
        .get(HEALTH_PATH, health::show)
}

async fn show_spending(context: PageContext) -> PageResult {
    let skipped = call_with_index(&context, ShowInsights::new())
        .await?
        .skipped;
    let spending = Spending::load(&context).await?;
    let question = unknown_payees(&context).await?;
    let statements_end = statements::load_line(&context).await?;
    let tabs = render_tabs(&context, SPENDING_PATH).await?;

    context.screen(SPENDING_TAB, "insights-place").show(html! {
        @if spending.is_empty() {
            (headline("insights-place"))
            (tabs)
            (render_import_hint("insights-empty", "/import"))
        } @else {
            (PageHeader::new("insights-place")
                .line(statements_end)
                .action(secondary_button_to("/import", "label-import-a-file")))
            (tabs)
            (spending.render(&context, &question))
            p.hint { (say("insights-guessed")) " " (help_link(Topic::Figures)) }
        }
        (render_skipped(skipped))
    })
}
