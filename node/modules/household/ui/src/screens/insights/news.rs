//! What Today says about contracts and direct debits.
//!
//! A notification names neither a company nor an amount, because whom one pays can be sensitive.

use std::cmp::Reverse;

use allod_api::{ContractJson, DebitChangeJson, PriceSource, ShowInsights, ShowStatements};
use allod_client::ClientError;
use allod_household_wording::{
    insights::{
        figures::{days_until, full_name, is_near, price, price_at, rose_within, yearly_rise},
        found::ContractSummary,
    },
    statements::as_of,
};
use allod_messages::figures::parse_day;
use allod_page::{
    computer::amounts::{date, money},
    framework::{NewsContext, NewsItem, Rank, bdi, parts::*, payee_company_path},
    rights::summary::contract_matter,
};
use itertools::Itertools;
use maud::html;
use rust_decimal::Decimal;

use super::{
    cancelled_contracts,
    contracts::{self, cancel_path, describe_next_day, edit_path, near_notice_day, offers_link},
};
use crate::screens::corrections::not_a_contract_button;

/// The last day for notice is pressing from this many days before it, since a letter takes time.
const URGENT_DAYS: i64 = 14;
/// A higher price is news for this many days, so that a first import or a quarterly statement still
/// brings it.
const RISE_DAYS: i64 = 92;
/// How many direct debits that have started or stopped get a row.
const DEBIT_CHANGES_MAX: usize = 10;

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let insights = reader.call(ShowInsights::new()).await?;
    let locale = locale();
    let contracts = &insights.contracts;
    let running = contracts
        .iter()
        .filter(|contract| contract.is_running())
        .sorted_by_key(|contract| Reverse(&contract.since));

    let mut items = Vec::new();
    for contract in running {
        let renewal = match near_notice_day(contract) {
            Some(last_day) => build_notice_deadline(reader, contract, last_day),
            None => build_renewal(reader, contract),
        };

        // The row of a payment names its new price already.
        let payment = build_payment(reader, contract);
        if payment.is_none() && contract.replaced_by.is_none() {
            items.extend(
                build_announcement(reader, contract).or_else(|| build_rise(reader, contract)),
            );
        }
        items.extend(renewal);
        items.extend(payment);
    }
    items.extend(
        insights
            .cancelled
            .iter()
            .filter_map(cancelled_contracts::build_item),
    );
    // The person expects the debits of a contract that they cancelled to stop.
    let is_cancelled = |company: &str| insights.cancelled.iter().any(|it| it.company == company);
    let changes = insights
        .debit_changes
        .iter()
        .filter(|change| !is_cancelled(&change.company));
    items.extend(changes.take(DEBIT_CHANGES_MAX).map(build_debit_change));

    if let Some(summary) = ContractSummary::new(&locale, contracts) {
        let figure = Figure::new(
            link_to(contracts::HERE, "contracts-place"),
            summary.monthly_cost(),
        );
        let statements = reader.call(ShowStatements::new()).await?;
        let mut figure = figure.hint("contracts-a-month");
        if statements.end().is_some() {
            figure = figure.remark(as_of(&locale, statements.end()));
        }
        items.push(NewsItem::figure(figure));
    }
    Ok(items)
}

/// Begins an item with the actions that fit the contract. One about a `document` shares its row
/// with what Bills says about that document.
fn begin_item(
    reader: &NewsContext,
    rank: Rank,
    contract: &ContractJson,
    line: impl Phrase,
    document: Option<&String>,
) -> NewsItem {
    let name = bdi(&full_name(&locale(), contract));
    let matter = match document {
        Some(id) => format!("bill/{id}"),
        None => contract_matter(&contract.group),
    };
    let mut item = NewsItem::new(rank, name, contracts::path_of(contract), line)
        .matter(matter)
        .menu_link(edit_path(contract, "/"), "label-edit");

    if let Some((path, text)) = offers_link(contract) {
        item = item.action(path, text);
    }
    if contract.count == 0 {
        return item;
    }
    if contract.can_cancel() {
        item = item.menu_link(cancel_path(contract), "insights-end-it");
    }
    item.menu_item(not_a_contract_button(reader, contract))
}

/// Counts the days to the last one for notice.
fn build_notice_deadline(
    reader: &NewsContext,
    contract: &ContractJson,
    last_day: &str,
) -> Option<NewsItem> {
    let renews = contract.renews.as_ref()?;
    let line = msg!(
        "contracts-news-notice",
        day = date(last_day),
        renews = date(renews)
    );
    let days_left = days_until(&locale(), last_day);
    let (rank, tone) = if days_left <= URGENT_DAYS {
        (Rank::Due, Tone::Ask)
    } else {
        (Rank::Renews, Tone::Plain)
    };

    let item = begin_item(reader, rank, contract, line, None)
        .icon(Icon::Contract)
        .tag(
            tone,
            msg!("contracts-days-left", count = days_left.unsigned_abs()),
        )
        .deadline(parse_day(last_day))
        .money(contract.yearly(&contract.value))
        .cause(renews)
        .notification(
            "contracts-notice-by",
            msg!("contracts-notification-notice", day = date(last_day)),
        );
    Some(item)
}

/// Announces a renewal that falls on no payment, unless the person has set a notice period.
fn build_renewal(reader: &NewsContext, contract: &ContractJson) -> Option<NewsItem> {
    let renews = contract.renews.as_ref()?;
    if !is_near(&locale(), renews) || contract.notice.is_some() || has_large_payment_ahead(contract)
    {
        return None;
    }

    let day = date(renews);
    let line = msg!("contracts-news-renews", day = &day);
    let item = begin_item(reader, Rank::Renews, contract, line, None)
        .deadline(parse_day(renews))
        .money(contract.yearly(&contract.value))
        .cause(renews)
        .notification("insights-notice", msg!("insights-notice-renews", day));
    Some(item)
}

/// Whether a payment for a quarter or longer is near, of a contract that the person could end.
fn has_large_payment_ahead(contract: &ContractJson) -> bool {
    contract.months >= 3
        && contract.count > 0
        && contract.can_cancel()
        && is_near(&locale(), &contract.to)
}

/// Announces a payment for a quarter or longer, with the price before if it went up.
fn build_payment(reader: &NewsContext, contract: &ContractJson) -> Option<NewsItem> {
    if !has_large_payment_ahead(contract) {
        return None;
    }

    let announced = contract.announced_for_next_payment();
    let (value, before) = match announced {
        Some(announced) => (&announced.value, Some(&contract.value)),
        // A rise that its last payment had already is older news.
        None if contract.since.as_ref() > Some(&contract.from) => {
            (&contract.value, contract.before.as_ref())
        }
        None => (&contract.value, None),
    };
    let is_sure = announced.is_some() || contract.source != PriceSource::Payments;
    let id = if contract.renews.as_ref() == Some(&contract.to) {
        "insights-renews"
    } else {
        "contracts-news-payment"
    };
    let line = html! {
        (msg!(id, amount = money(value, &contract.unit), months = contract.months, sure = u64::from(is_sure)))
        @if let Some(before) = before {
            " · " (msg!("contracts-news-was", amount = money(before, &contract.unit)))
        }
    };

    let document = contract
        .bill
        .as_ref()
        .or(announced.map(|announced| &announced.document))
        .or(document_of_price(contract));
    let day = date(contract.renews.as_ref().unwrap_or(&contract.to));
    let mut item = begin_item(reader, Rank::Renews, contract, line, document)
        .tag(Tone::Plain, describe_next_day(contract))
        .deadline(parse_day(&contract.to))
        .money(value)
        .cause(&contract.from);
    if let Some(before) = before {
        item = item.remark(msg!(
            "contracts-news-changed",
            before = money(before, &contract.unit),
            price = price_at(&locale(), contract, value)
        ));
    }
    if contract
        .renews
        .as_deref()
        .is_some_and(|day| is_near(&locale(), day))
    {
        item = item.notification("insights-notice", msg!("insights-notice-renews", day));
    }
    Some(item)
}

/// The id of the bill or the notice that gave its price.
fn document_of_price(contract: &ContractJson) -> Option<&String> {
    match contract.source {
        PriceSource::Bill | PriceSource::Notice => contract.source_id.as_ref(),
        _ => None,
    }
}

/// Announces a price that does not apply yet.
fn build_announcement(reader: &NewsContext, contract: &ContractJson) -> Option<NewsItem> {
    let announced = contract.announced.as_ref()?;
    let line = msg!(
        "contracts-news-announced",
        price = price_at(&locale(), contract, &announced.value),
        day = date(&announced.from),
        before = money(&contract.value, &contract.unit)
    );
    let rise = contract.yearly(&announced.value) - contract.yearly(&contract.value);

    let document = Some(&announced.document);
    let item = begin_item(reader, Rank::Dearer, contract, line, document)
        .money(rise)
        .cause(&announced.from);
    if rise <= Decimal::ZERO {
        return Some(item);
    }
    Some(add_rise(item, contract, rise))
}

fn build_rise(reader: &NewsContext, contract: &ContractJson) -> Option<NewsItem> {
    if !rose_within(&locale(), contract, RISE_DAYS) {
        return None;
    }

    let rise = yearly_rise(contract)?;
    let before = money(contract.before.as_ref()?, &contract.unit);
    let line = msg!(
        "insights-dearer",
        before,
        price = price(&locale(), contract)
    );

    let document = document_of_price(contract);
    let item = begin_item(reader, Rank::Dearer, contract, line.clone(), document)
        .remark(line)
        .money(rise)
        .cause(contract.since.as_ref()?);
    Some(add_rise(item, contract, rise))
}

/// Adds the tag and the notification of a price that costs `rise` more a year.
fn add_rise(item: NewsItem, contract: &ContractJson, rise: Decimal) -> NewsItem {
    let amount = locale().money(rise, &contract.unit);
    item.tag(Tone::Plain, msg!("contracts-rise", amount))
        .notification("insights-notice", "insights-notice-dearer")
}

/// Announces a direct debit that has started or stopped.
fn build_debit_change(change: &DebitChangeJson) -> NewsItem {
    let day = date(&change.date);
    let (line, notification) = match &change.missed {
        Some(missed) => (
            msg!("statements-debit-stopped", day, missed = date(missed)),
            "statements-notice-stopped",
        ),
        None => (
            msg!(
                "statements-debit-started",
                day,
                amount = money(&change.amount, &change.currency)
            ),
            "statements-notice-started",
        ),
    };

    let path = payee_company_path(&change.company);
    NewsItem::new(Rank::Dearer, bdi(&change.company), path, line)
        .matter(contract_matter(&change.company))
        .money(&change.amount)
        .cause(&change.date)
        .notification("insights-notice", notification)
}
