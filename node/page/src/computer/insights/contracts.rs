//! The screen of all contracts, and the cards that a company's page shows of its own.

use allod_api::{CONTRACT_NAME_MAX, ContractJson, ListContracts, NameContract, Url};
use allod_formats::payee::category::OTHER;
use allod_messages::{
    insights::{
        figures::{
            full_name, group_name, own_name, payments_url, price, renews_within, rose_within,
            yearly_rise,
        },
        found::{ContractSummary, RISE_DAYS},
    },
    rights,
};
use itertools::Itertools;
use maud::{Markup, Render, html};
use rust_decimal::Decimal;

use super::{
    amounts::{date, is_within, money},
    cancelled_contracts::{describe_end, describe_late_debit},
};
use crate::{
    computer::{corrections::not_a_contract_button, tabs::contracts_tabs},
    framework::{
        FormData, LINES_PER_PAGE, PageContext, PageResult, Tab, Topic, bdi, call_with_index,
        labelled_control, parts::*, payee_company_path, redirect,
    },
    rights::new_request::request_path,
};

pub const HERE: &str = "/contracts";
pub(super) const RENAME_PATH: &str = "/contracts/name";

pub(super) async fn show_all(context: PageContext) -> PageResult {
    let mut contracts = call_with_index(&context, ListContracts::new()).await?.items;
    // They come by their next payment. One whose day has passed since the last statement is not the
    // next to be paid.
    contracts.sort_by_cached_key(|contract| (!contract.is_running(), !is_within(&contract.to, 0)));

    let locale = locale();
    let summary = ContractSummary::new(&locale, &contracts);
    let page = context.current_page(&contracts);
    let (running, ended) = page.split_at(page.partition_point(ContractJson::is_running));

    context.screen(Tab::Contracts, "contracts-place").show(html! {
        (headline("contracts-place"))
        (contracts_tabs(HERE))
        @if let Some(summary) = &summary {
            (figures(build_figures(summary)))
            (card(build_running_table(&context, running, summary)))
        }
        (Card::new("contracts-ended").part(build_ended_table(&context, ended)))
        (context.pager(contracts.len()))
        @if contracts.is_empty() {
            (card(empty_state(Icon::Contract, "insights-none-renews", button_to("/import", "label-import-a-file"))))
        } @else {
            p.hint { (say("contracts-estimated")) " " (help_link(Topic::Figures)) }
        }
    })
}

fn build_figures(summary: &ContractSummary<'_>) -> Vec<Figure> {
    let locale = locale();
    let count = msg!("contracts-count", count = summary.contracts.len());
    let mut figures = vec![Figure::new("contracts-each-month", summary.monthly_cost()).hint(count)];

    let rises = summary
        .contracts
        .iter()
        .filter_map(|contract| Some((&contract.unit, recent_rise(contract)?)));
    let rises = rises.into_grouping_map().sum();
    if !rises.is_empty() {
        let amounts = rises
            .into_iter()
            .sorted()
            .map(|(unit, sum)| format!("+{}", locale.money(sum, unit)));
        figures.push(
            Figure::new("contracts-rises", join_short_list(amounts)).hint("contracts-a-year"),
        );
    }

    let renewing = summary
        .contracts
        .iter()
        .filter(|contract| renews_within(&locale, contract, i64::MAX));
    if let Some(next) = renewing.min_by_key(|contract| &contract.to) {
        figures.push(
            Figure::new("insights-next-renewal", date(&next.to))
                .hint(bdi(&full_name(&locale, next))),
        );
    }
    figures
}

/// How much more a year it costs, if its price went up within the last year.
fn recent_rise(contract: &ContractJson) -> Option<Decimal> {
    if rose_within(&locale(), contract, RISE_DAYS) {
        yearly_rise(contract)
    } else {
        None
    }
}

/// Renders the tag of a price that went up, if it did.
pub(super) fn render_rise(contract: &ContractJson) -> Markup {
    html! {
        @if let Some(rise) = recent_rise(contract) {
            (tag(Tone::Ask, msg!("contracts-rise", amount = locale().money(rise, &contract.unit))))
        }
    }
}

/// Formats what it costs in an average month.
pub(super) fn monthly_price(contract: &ContractJson) -> String {
    locale().money(
        (contract.yearly(&contract.value) / Decimal::from(12)).round_dp(2),
        &contract.unit,
    )
}

/// Renders its price, unless that is the same as its [`monthly_price`].
pub(super) fn render_other_rhythm(contract: &ContractJson) -> Markup {
    html! { @if contract.per_year != 12 { (price(&locale(), contract)) } }
}

fn render_next_payment(contract: &ContractJson) -> Markup {
    let day = date(&contract.to);
    if !is_within(&contract.to, 0) {
        return say(msg!("contracts-missed", day));
    }

    let when = msg!("contracts-next", day);
    if contract.months >= 3 {
        with_hint(when, "contracts-renews")
    } else {
        say(when)
    }
}

fn begin_line(contract: &ContractJson) -> TableLine {
    let category =
        html! { @if contract.category != OTHER { (group_name(&locale(), &contract.category)) } };
    TableLine::new(link(contract))
        .badge(letter_badge(&contract.group))
        .line(category)
}

fn build_running_table(
    context: &PageContext,
    contracts: &[ContractJson],
    summary: &ContractSummary<'_>,
) -> Table {
    let build_line = |contract: &ContractJson| {
        let amount = link_to(payments_url(contract), monthly_price(contract).render());
        begin_line(contract)
            .cell(render_next_payment(contract))
            .cell(render_rise(contract))
            .number_with_hint(amount, render_other_rhythm(contract))
            .menu(build_line_menu(context, contract))
    };

    Table::new("contracts-place", "label-company")
        .column("contracts-column-next")
        .state_column("contracts-column-changes")
        .number_column("contracts-column-month")
        .lines(contracts.iter().map(build_line))
        .totals([TableLine::new("page-total")
            .cell("")
            .cell("")
            .number(summary.monthly_cost())])
}

fn build_ended_table(context: &PageContext, contracts: &[ContractJson]) -> Table {
    let build_line = |contract: &ContractJson| {
        begin_line(contract)
            .cell(render_end(contract))
            .cell(render_end_tag(contract))
            .number(link_to(
                payments_url(contract),
                price(&locale(), contract).render(),
            ))
            .menu(build_line_menu(context, contract))
    };

    Table::new("contracts-ended", "label-company")
        .column("contracts-column-end")
        .state_column("page-status")
        .number_column("contracts-price")
        .lines(contracts.iter().map(build_line))
}

fn render_end(contract: &ContractJson) -> Markup {
    let Some(cancelled) = &contract.cancelled else {
        return say("contracts-final-bill");
    };
    html! {
        (link_to(rights::path(&cancelled.request), describe_end(cancelled)))
        @if let Some(debit) = describe_late_debit(cancelled) {
            " " span.hint { (failure_text(debit)) } " " span.hint { (say("insights-debit-check")) }
        }
    }
}

fn render_end_tag(contract: &ContractJson) -> Markup {
    tag(
        Tone::Plain,
        if contract.cancelled.is_some() {
            "contracts-cancelled"
        } else {
            "contracts-switched"
        },
    )
}

/// The link to the offers that could replace it, and the id of its text.
fn offers_link(contract: &ContractJson) -> (Url, &'static str) {
    match &contract.replaced_by {
        Some(wish) => (Url::new("/buy").segment(wish), "contracts-see-choice"),
        None => (compare_path(contract), "contracts-compare"),
    }
}

fn build_line_menu(context: &PageContext, contract: &ContractJson) -> Menu {
    let (offers_path, offers_text) = offers_link(contract);
    let menu = Menu::new(bdi(&full_name(&locale(), contract))).link(offers_path, offers_text);
    add_changes(menu, context, contract)
}

/// Adds the items that rename, cancel or dismiss a contract.
fn add_changes(mut menu: Menu, context: &PageContext, contract: &ContractJson) -> Menu {
    let rename_path = Url::new(RENAME_PATH)
        .with_param("contract", &contract.record)
        .with_param("then", &context.current_uri.to_string());

    menu = menu.link(rename_path, "page-company-rename");
    if contract.is_running() {
        menu = menu.link(cancel_path(contract), "insights-end-it");
    }
    menu.item(not_a_contract_button(context, contract))
}

/// A contract's name, as a link to its company's page.
pub fn link(contract: &ContractJson) -> Markup {
    name_link(
        payee_company_path(&contract.group),
        &full_name(&locale(), contract),
    )
}

/// Renders a card for each contract with one company, for its page.
pub fn section(context: &PageContext, contracts: &[ContractJson]) -> Markup {
    html! {
        @if !contracts.is_empty() {
            div.stack #contracts {
                @for contract in contracts.iter().take(LINES_PER_PAGE) { (build_card(context, contract)) }
            }
        }
    }
}

fn build_card(context: &PageContext, contract: &ContractJson) -> Card {
    let locale = locale();
    let title = own_name(&locale, contract).map_or_else(|| say("contracts-one"), |name| bdi(&name));
    let list = html! {
        (fact("contracts-price", link_to(payments_url(contract), price(&locale, contract).render())))
        @if contract.is_running() {
            (fact("contracts-column-next", render_next_payment(contract)))
            @if let (Some(_), Some(before), Some(since)) = (recent_rise(contract), &contract.before, &contract.since) {
                (fact(msg!("contracts-before", day = date(since)), money(before, &contract.unit)))
            }
        } @else {
            (fact(render_end_tag(contract), render_end(contract)))
        }
    };

    let (offers_path, offers_text) = offers_link(contract);
    let name = bdi(&full_name(&locale, contract));
    let actions = html! {
        (row_link(offers_path, offers_text, &name))
        (add_changes(Menu::new(name.clone()), context, contract))
    };
    Card::new(title).part(facts(list)).footer(actions)
}

/// Shows the sheet that asks what to call a contract.
pub(super) async fn ask_for_name(context: PageContext, query: FormData) -> PageResult {
    let contracts = call_with_index(&context, ListContracts::new()).await?.items;
    let Some(contract) = contracts
        .iter()
        .find(|contract| contract.record == query.value("contract"))
    else {
        return Ok(redirect(HERE));
    };

    let input = html! {
        input type="text" id="name" name="name" value=[&contract.name] maxlength=(CONTRACT_NAME_MAX)
            autocomplete="off";
    };
    let fields = html! {
        (hidden_field("contract", &contract.record))
        (hidden_field("then", query.return_path()))
        (labelled_control("name", &with_hint("label-name", "contracts-name-hint"), input))
        (submit_or("page-save", query.return_path(), "page-not-now"))
    };
    context.sheet("page-company-rename").show(html! {
        (heading("page-company-rename", html! { (bdi(&contract.group)) " · " (price(&locale(), contract)) }))
        (context.form(HERE, fields))
    })
}

pub(super) async fn rename(context: PageContext, form: FormData) -> PageResult {
    let request = NameContract::new(form.value("contract"), form.value("name"));
    let contract = context
        .call_or_redirect(request, form.return_path())
        .await?;
    let message = msg!("contracts-named", name = &full_name(&locale(), &contract));
    Ok(context.redirect_with_success(form.return_path(), message))
}

pub fn cancel_path(contract: &ContractJson) -> Url {
    request_path(&contract.group, "cancel").with_param("price", &contract.value)
}

/// Leads to the user's wish of that category, or else to a new one with what the payments suggest
/// filled in.
pub fn compare_path(contract: &ContractJson) -> Url {
    let category = (contract.category != OTHER).then_some(contract.category.as_str());
    let currency = (!contract.unit.is_empty()).then_some(contract.unit.as_str());
    Url::new("/buy/new")
        .with_param("from", &contract.group)
        .with_optional_param("category", category)
        .with_optional_param("currency", currency)
}
