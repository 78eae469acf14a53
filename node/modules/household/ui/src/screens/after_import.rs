//! What the household adds to the screens of imports: mail accounts, collected folders, and the
//! contracts that were found in imported payments.

use std::time::Duration;

use allod_api::ListContracts;
use allod_household_wording::insights::found::ContractSummary;
use allod_imports_ui::screens::ImportExtras;
use allod_page::framework::{NewsContext, PageContext, PageError, news::render_list, parts::*};
use maud::{Html, html};

use crate::screens::{
    bills::paper_bill,
    collected_folders::{self, offer_news},
    insights::detected_contracts::sections,
    mail_accounts,
};

/// How long the screen waits for the contracts. After a large import, it shows the rest first.
const CONTRACTS_TIMEOUT: Duration = Duration::from_secs(2);

pub static EXTRAS: ImportExtras = ImportExtras {
    sources: |context| Box::pin(render_sources(context)),
    around_payments: |context, files| {
        Box::pin(async move {
            html! {
                (render_folder_offer(context).await)
                (even_sides(files, render(context).await))
            }
        })
    },
    hold_as_bill: paper_bill::hold_for_form,
};

/// Renders the mail accounts and the folders from which files are collected.
async fn render_sources(context: &PageContext) -> Result<Html, PageError> {
    Ok(html! {
        @if !context.is_company() { (mail_accounts::section(context).await?) }
        (collected_folders::render_card(context).await?)
    })
}

/// Renders the offer to pick up the bank's next statements, if Allod finds where this one lies.
async fn render_folder_offer(context: &PageContext) -> Html {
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
async fn render(context: &PageContext) -> Html {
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
