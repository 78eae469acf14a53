//! The screen of all contracts, and their rows, which a company's page shows too.

use allod_api::{CONTRACT_NAME_MAX, ContractJson, ListContracts, NameContract, Url};
use allod_formats::payee::category::OTHER;
use allod_messages::{
    insights::{
        figures::{
            full_name, late_debit_warning, own_name, payments_url, price, price_rise_text,
            renews_within, rose_within,
        },
        found::{ContractSummary, RISE_DAYS},
    },
    rights,
};
use maud::{Markup, html};

use super::{
    amounts::{date, is_within},
    cancelled_contracts::dates,
};
use crate::{
    computer::corrections::not_a_contract_button,
    framework::{
        FormData, LINES_PER_PAGE, PageContext, PageResult, Tab, bdi, call_with_index, parts::*,
        payee_company_path,
    },
    rights::new_request::request_path,
};

pub const HERE: &str = "/contracts";
/// How many days the title looks ahead for renewals.
const AHEAD: i64 = 61;

/// The parts of the list, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// It is paid for a quarter or longer at a time.
    Renewing,
    Frequent,
    Cancelled,
}

impl Part {
    fn of(contract: &ContractJson) -> Self {
        match contract.months {
            _ if !contract.is_running() => Self::Cancelled,
            3.. => Self::Renewing,
            _ => Self::Frequent,
        }
    }

    fn title(self, is_first: bool) -> &'static str {
        match self {
            Self::Renewing => "contracts-renewing",
            Self::Frequent if is_first => "contracts-coming",
            Self::Frequent => "contracts-frequent",
            Self::Cancelled => "contracts-cancelled",
        }
    }
}

pub async fn all(context: PageContext) -> PageResult {
    let mut all = call_with_index(&context, ListContracts::new()).await?.items;
    // They come by their next payment. One whose day has passed since the last statement is not the
    // next to renew.
    all.sort_by_cached_key(|contract| (Part::of(contract), !is_within(&contract.to, 0)));
    let running = all.iter().filter(|contract| contract.is_running()).count();
    let title = match all
        .iter()
        .filter(|contract| renews_within(&locale(), contract, AHEAD))
        .count()
    {
        0 => msg!("insights-contracts", count = running),
        count => msg!("insights-renew-soon", count),
    };
    let monthly = ContractSummary::new(&locale(), &all).map(|found| found.monthly_cost());

    context.screen(Tab::Contracts, "contracts-place").show(html! {
        div.top {
            h1 { (title) }
            @if let Some(amount) = monthly { (lead_line(msg!("insights-all-cost", count = running, amount))) }
            @if all.is_empty() {
                (lead_line("insights-none-renews"))
                (action_row_to("/import", "page-data-import"))
            } @else {
                (muted_paragraph("insights-renews-guessed"))
            }
        }
        @for alike in context.current_page(&all).chunk_by(|one, other| Part::of(one) == Part::of(other)) {
            @let part = Part::of(&alike[0]);
            section.part {
                (subheading(part.title(part == Part::of(&all[0]))))
                (ledger(alike, |contract| row(&context, contract, &link(contract))))
            }
        }
        (context.pager(all.len()))
    })
}

/// A contract's name, as a link to its company's page.
pub fn link(contract: &ContractJson) -> Markup {
    name_link(
        payee_company_path(&contract.group),
        &full_name(&locale(), contract),
    )
}

/// Renders the contracts with one company, for its page.
pub fn section(context: &PageContext, contracts: &[ContractJson]) -> Markup {
    let name = |contract: &ContractJson| {
        bdi(own_name(&locale(), contract)
            .as_ref()
            .unwrap_or(&contract.group))
    };
    html! {
        @if !contracts.is_empty() {
            section.part #contracts {
                (subheading("contracts-place"))
                (ledger(contracts.iter().take(LINES_PER_PAGE), |contract| row(context, contract, &name(contract))))
                (footnote("insights-renews-guessed"))
            }
        }
    }
}

fn row(context: &PageContext, contract: &ContractJson, title: &Markup) -> Markup {
    let name = bdi(&full_name(&locale(), contract));
    html! {
        div.row {
            h3.name { (title) }
            a.end href=(payments_url(contract).as_str()) { b { (price(&locale(), contract)) } }
        }
        @if let Some(cancelled) = &contract.cancelled {
            p { a href=(rights::path(&cancelled.request)) { (dates(cancelled)) } }
            @if let Some(warning) = late_debit_warning(&locale(), cancelled) { p.late { (warning) "." } }
        } @else if contract.switched {
            (paragraph("contracts-switched"))
        } @else {
            (outlook(contract))
        }
        div.drawers {
            @if contract.is_running() {
                (link_to(cancel_path(contract), with_screen_reader_text("insights-end-it", &name)))
            }
            @if let Some(wish) = &contract.replaced_by {
                (link_to(Url::new("/buy").segment(wish), "wishes-switch-see-choice"))
            } @else {
                (link_to(compare_path(contract), with_screen_reader_text("wishes-page-compare-offers", &name)))
            }
            @let rename = with_screen_reader_text("corrections-rename", &name);
            (context.folded_form(rename, HERE, "page-save", fields(context, contract)))
            (not_a_contract_button(context, contract))
        }
    }
}

/// Says when it is paid next, what a year costs, and whether the price went up.
fn outlook(contract: &ContractJson) -> Markup {
    let next = match Part::of(contract) {
        _ if !is_within(&contract.to, 0) => "contracts-missed",
        Part::Renewing => "contracts-renews",
        _ => "contracts-next",
    };
    let amount = locale().money(contract.yearly(&contract.value), &contract.unit);
    let rise = if rose_within(&locale(), contract, RISE_DAYS) {
        price_rise_text(&locale(), contract)
    } else {
        None
    };

    html! {
        p {
            (msg!(next, day = date(&contract.to)))
            @if contract.per_year > 1 { " " (muted_text(msg!("contracts-yearly", amount))) }
        }
        @if let Some(rise) = rise { p { b { (rise) } } }
    }
}

fn fields(context: &PageContext, contract: &ContractJson) -> Markup {
    let id = format!("name-{}", contract.record);
    html! {
        (hidden_field("contract", &contract.record))
        (hidden_field("then", context.current_uri.to_string()))
        div.field {
            label for=(id) { (with_hint("contracts-name", "contracts-name-hint")) }
            input type="text" id=(id) name="name" value=[&contract.name] maxlength=(CONTRACT_NAME_MAX)
                autocomplete="off";
        }
    }
}

pub async fn rename(context: PageContext, sent: FormData) -> PageResult {
    let named = context
        .call_or_redirect(
            NameContract::new(sent.value("contract"), sent.value("name")),
            sent.return_path(),
        )
        .await?;
    Ok(context.redirect_with_success(
        sent.return_path(),
        msg!("contracts-named", name = &full_name(&locale(), &named)),
    ))
}

pub fn cancel_path(contract: &ContractJson) -> Url {
    request_path(&contract.group, "cancel").with_param("price", &contract.value)
}

/// Leads to the user's wish of that category, or else to a new one with what the payments suggest
/// filled in.
pub fn compare_path(contract: &ContractJson) -> Url {
    let category = Some(contract.category.as_str()).filter(|word| *word != OTHER);
    let currency = Some(contract.unit.as_str()).filter(|unit| !unit.is_empty());
    Url::new("/buy/new")
        .with_param("from", &contract.group)
        .with_optional_param("category", category)
        .with_optional_param("currency", currency)
}
