//! The screen of all contracts, and the cards that a company's page shows of its own.

use allod_api::{ContractJson, ListContracts, PriceSource, Text, Url};
use allod_finance::payee::category::OTHER;
use allod_household_wording::insights::{
    figures::{
        full_name, is_near, notice_period, own_name, payments_url, price, price_at, rose_within,
        source_id, yearly_rise,
    },
    found::{ContractSummary, RISE_DAYS},
};
use allod_messages::{Message, figures::group_name, rights};
use allod_page::{
    computer::{
        amounts::{date, is_within, money},
        links::{CONTRACTS_TAB, contracts_tabs},
    },
    framework::{
        LINES_PER_PAGE, PageContext, PageResult, Topic, bdi, call_with_index, parts::*,
        payee_company_path,
    },
    rights::new_request::request_path,
};
use itertools::Itertools;
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

use super::cancelled_contracts::{describe_end, describe_late_debit};
use crate::screens::{
    bills::document_path,
    corrections::{Forms, not_a_contract_button},
    statements,
};

pub const HERE: &str = "/contracts";
pub(super) const EDIT_PATH: &str = "/contracts/edit";

pub(super) async fn show_all(context: PageContext) -> PageResult {
    let mut contracts = call_with_index(&context, ListContracts::new()).await?.items;
    // They come by their next payment. One whose day has passed since the last statement is not the
    // next to be paid.
    contracts.sort_by_cached_key(|contract| (!contract.is_running(), !is_within(&contract.to, 0)));

    let statements_end = statements::load_line(&context).await?;
    let locale = locale();
    let summary = ContractSummary::new(&locale, &contracts);
    let page = context.current_page(&contracts);
    let (running, ended) = page.split_at(page.partition_point(ContractJson::is_running));

    context.screen(CONTRACTS_TAB, "contracts-place").show(html! {
        (heading("contracts-place", statements_end))
        (contracts_tabs(&context, HERE).await?)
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
        .filter_map(|contract| Some((&contract.unit, total_rise(contract)?)));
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

    let renewals = summary
        .contracts
        .iter()
        .filter_map(|contract| Some((contract.renews.as_ref()?, *contract)));
    let ahead = renewals.filter(|(day, _)| is_within(day, 0));
    if let Some((day, contract)) = ahead.min_by_key(|(day, _)| *day) {
        let name = bdi(&full_name(&locale, contract));
        figures.push(Figure::new("insights-next-renewal", date(day)).hint(name));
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

/// How much more a year it costs after its recent rise and the announced one, if it has either.
fn total_rise(contract: &ContractJson) -> Option<Decimal> {
    let mut rise = recent_rise(contract).unwrap_or_default();
    if let Some(announced) = &contract.announced {
        rise += contract.yearly(&announced.value) - contract.yearly(&contract.value);
    }
    (rise > Decimal::ZERO).then_some(rise)
}

/// Renders the tag of a price that went up, if it did.
pub(super) fn render_rise(contract: &ContractJson) -> Html {
    html! {
        @if let Some(rise) = recent_rise(contract) {
            (tag(Tone::Ask, msg!("contracts-rise", amount = locale().money(rise, &contract.unit))))
        }
    }
}

/// The last day for notice, if that is near and has not passed.
pub(super) fn near_notice_day(contract: &ContractJson) -> Option<&String> {
    let day = contract.notice_by.as_ref()?;
    (is_near(&locale(), day) && contract.is_running()).then_some(day)
}

/// Renders the tags of all that changes: a rise, an announced price, and the last day for notice.
fn render_changes(contract: &ContractJson) -> Html {
    html! {
        @if let Some(announced) = &contract.announced {
            @let amount = money(&announced.value, &contract.unit);
            (tag(Tone::Ask, msg!("contracts-announced-short", amount, day = date(&announced.from))))
        } @else {
            (render_rise(contract))
        }
        @if let Some(day) = near_notice_day(contract) {
            " " (tag(Tone::Ask, msg!("contracts-notice-by-short", day = date(day))))
        }
    }
}

/// The screen of what gave its price: its payments, a document, a quote request, or the person's
/// correction.
fn source_path(context: &PageContext, contract: &ContractJson) -> Url {
    let id = contract.source_id.as_text();
    match contract.source {
        PriceSource::Payments => payments_url(contract),
        PriceSource::Bill | PriceSource::Notice => document_path(id),
        PriceSource::Offer | PriceSource::Former | PriceSource::Unknown => quote_request_path(id),
        PriceSource::Correction => edit_path(contract, &context.here()),
    }
}

fn quote_request_path(id: &str) -> Url {
    Url::new("/buy").segment(id)
}

/// Formats what it costs in an average month.
pub(super) fn monthly_price(contract: &ContractJson) -> String {
    if contract.source == PriceSource::Unknown {
        return say_text("contracts-price-unknown");
    }
    locale().money(
        (contract.yearly(&contract.value) / Decimal::from(12)).round_dp(2),
        &contract.unit,
    )
}

/// Renders its price, unless that is the same as its [`monthly_price`].
pub(super) fn render_other_rhythm(contract: &ContractJson) -> Html {
    html! { @if contract.per_year != 12 { (price(&locale(), contract)) } }
}

/// Says when its next payment is, exactly if a bill states that.
pub(super) fn describe_next_day(contract: &ContractJson) -> Message {
    msg!(
        "contracts-next",
        day = date(&contract.to),
        sure = u64::from(contract.day_is_stated)
    )
}

fn render_next_payment(contract: &ContractJson) -> Html {
    if contract.count == 0 && contract.bill.is_none() {
        return say("contracts-not-paid-yet");
    }
    if contract.missed {
        return say(msg!("contracts-missed", day = date(&contract.to)));
    }
    if !is_within(&contract.to, 0) {
        return with_hint(describe_next_day(contract), "statements-not-covered");
    }

    let when = describe_next_day(contract);
    if contract.renews.as_ref() == Some(&contract.to) {
        with_hint(when, "contracts-renews")
    } else {
        say(when)
    }
}

fn begin_line(contract: &ContractJson) -> TableLine {
    let has_category = contract.category != OTHER;
    let has_source = contract.source != PriceSource::Payments;
    let line = html! {
        @if has_category { (group_name(&locale(), &contract.category)) }
        @if has_category && has_source { " · " }
        @if has_source { (say(source_id(contract.source))) }
    };
    TableLine::new(link(contract))
        .badge(letter_badge(&contract.group))
        .line(line)
}

fn build_running_table(
    context: &PageContext,
    contracts: &[ContractJson],
    summary: &ContractSummary<'_>,
) -> Table {
    let build_line = |contract: &ContractJson| {
        let amount = link_to(
            source_path(context, contract),
            monthly_price(contract).to_html(),
        );
        begin_line(contract)
            .cell(render_next_payment(contract))
            .cell(render_changes(contract))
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
                source_path(context, contract),
                price(&locale(), contract).to_html(),
            ))
            .menu(build_line_menu(context, contract))
    };

    Table::new("contracts-ended", "label-company")
        .column("contracts-column-end")
        .state_column("page-status")
        .number_column("contracts-price")
        .lines(contracts.iter().map(build_line))
}

fn render_end(contract: &ContractJson) -> Html {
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

fn render_end_tag(contract: &ContractJson) -> Html {
    tag(
        Tone::Plain,
        if contract.cancelled.is_some() {
            "contracts-cancelled"
        } else {
            "contracts-switched"
        },
    )
}

/// The link to the offer that was chosen or to those that could replace it, and the id of its text.
/// There is none where no offers can come.
pub(super) fn offers_link(contract: &ContractJson) -> Option<(Url, &'static str)> {
    let choice = if contract.count == 0 {
        &contract.chosen_for
    } else {
        &contract.replaced_by
    };
    match choice {
        Some(quote_request) => Some((quote_request_path(quote_request), "contracts-see-choice")),
        None if contract.offers_can_come => Some((compare_path(contract), "contracts-compare")),
        None => None,
    }
}

fn build_line_menu(context: &PageContext, contract: &ContractJson) -> Menu {
    let mut menu = Menu::new(bdi(&full_name(&locale(), contract)));
    if let Some((path, text)) = offers_link(contract) {
        menu = menu.link(path, text);
    }
    let edit = edit_path(contract, &context.here());
    add_endings(menu.link(edit, "label-edit"), context, contract)
}

/// Adds the items that cancel or dismiss a contract. One that was never paid ends with its switch.
fn add_endings(mut menu: Menu, context: &PageContext, contract: &ContractJson) -> Menu {
    if contract.count == 0 {
        return menu;
    }
    if contract.can_cancel() {
        menu = menu.link(cancel_path(contract), "insights-end-it");
    }
    menu.item(not_a_contract_button(context, contract))
}

/// The screen of a contract: its company's page, or that of its choice until it is paid.
pub(super) fn path_of(contract: &ContractJson) -> String {
    match &contract.chosen_for {
        Some(quote_request) if contract.count == 0 => {
            quote_request_path(quote_request).as_str().to_owned()
        }
        _ => payee_company_path(&contract.group),
    }
}

/// A contract's name, as a link to its screen.
pub fn link(contract: &ContractJson) -> Html {
    name_link(path_of(contract), &full_name(&locale(), contract))
}

/// Renders a card for each contract with one company, for its page.
pub fn section(context: &PageContext, contracts: &[ContractJson]) -> Html {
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
    let source = link_to(source_path(context, contract), source_id(contract.source));
    let list = html! {
        (fact("contracts-price", with_hint(price(&locale, contract).to_html(), source)))
        @if contract.is_running() {
            (render_running_facts(contract))
        } @else {
            (fact(render_end_tag(contract), render_end(contract)))
        }
    };

    let name = bdi(&full_name(&locale, contract));
    let edit = edit_path(contract, &context.here());
    let actions = html! {
        @if let Some((path, text)) = offers_link(contract) { (row_link(path, text, &name)) }
        (row_link(edit, "label-edit", &name))
        @if contract.count > 0 { (add_endings(Menu::new(name.clone()), context, contract)) }
    };
    Card::new(title).part(facts(list)).footer(actions)
}

fn render_running_facts(contract: &ContractJson) -> Html {
    let locale = locale();
    let next_payment = match &contract.bill {
        Some(bill) => link_to(document_path(bill), render_next_payment(contract)),
        None => render_next_payment(contract),
    };
    let other_renewal = contract.renews.as_ref().filter(|day| **day != contract.to);

    html! {
        (fact("contracts-column-next", next_payment))
        @if let Some(found) = &contract.overruled {
            (fact("contracts-overruled", money(found, &contract.unit)))
        }
        @if let (Some(_), Some(before), Some(since)) = (recent_rise(contract), &contract.before, &contract.since) {
            (fact(msg!("contracts-before", day = date(since)), money(before, &contract.unit)))
        }
        @if let Some(announced) = &contract.announced {
            @let new_price = price_at(&locale, contract, &announced.value).to_html();
            (fact(
                msg!("contracts-from", day = date(&announced.from)),
                link_to(document_path(&announced.document), new_price),
            ))
        }
        @if let Some(day) = other_renewal { (fact("contracts-renews", date(day))) }
        @if let Some(period) = notice_period(&locale, contract) { (fact("contracts-notice", period)) }
        @if let Some(day) = &contract.notice_by {
            @if is_within(day, 0) {
                (fact("contracts-notice-by", date(day)))
            } @else {
                (fact("contracts-notice-by", say(msg!("contracts-notice-passed", day = date(day)))))
            }
        }
    }
}

/// The form that corrects a contract, and then leads to the path `then`.
pub(super) fn edit_path(contract: &ContractJson, then: &str) -> Url {
    Url::new(EDIT_PATH)
        .with_param("contract", &contract.record)
        .with_param("then", then)
}

pub(super) fn cancel_path(contract: &ContractJson) -> Url {
    request_path(&contract.group, "cancel").with_param("price", contract.paid_price())
}

/// Leads to the user's quote request of that category, or else to a new one with what the payments
/// suggest filled in.
fn compare_path(contract: &ContractJson) -> Url {
    let currency = (!contract.unit.is_empty()).then_some(contract.unit.as_str());
    Url::new("/buy/new")
        .with_param("from", &contract.group)
        .with_param("contract", &contract.record)
        .with_param("category", &contract.category)
        .with_optional_param("currency", currency)
}
