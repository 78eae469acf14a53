//! Writes the summaries of payments that an assistant asks for; see
//! [`allod_protocol::sharing::summary`].
//!
//! They are written in the user's language, since the user reads them first.

use std::cmp::Reverse;

use allod_finance::{
    Books,
    contracts::Contract,
    sums::{Filter, Flow, GroupBy, PeriodLength, Total},
};
use allod_handlers::server::Api;
use allod_messages::{
    assistants::text::{VALUE_MAX_CHARS, visible_text},
    figures::group_name,
    locale::Locale,
};
use allod_protocol::{
    model::{path::FieldPath, value::Value},
    sharing::summary::Summary,
};
use allod_runtime::failure::Failure;
use allod_text::rhythm::Rhythm;
use itertools::Itertools;
use jiff::{Span, civil::Date};

use crate::books;

/// How many months the summary of months goes back.
const MONTHS: i64 = 24;
/// A payee chooses its own name, so it is cut too short to hold instructions for the model.
const NAME_MAX_CHARS: usize = 40;
/// The characters that are reserved for "and 12 more".
const MORE_MAX_CHARS: usize = 40;

/// Returns the path and the text of each summary among `paths`. A summary has a text even if there
/// are no payments, so that an ask does not reveal whether there are any.
///
/// # Errors
/// If a summary is requested and the books can't be loaded.
pub async fn render_requested(
    api: &Api,
    locale: Locale,
    paths: &[FieldPath],
) -> Result<Vec<(FieldPath, Value)>, Failure> {
    let requested: Vec<_> = paths
        .iter()
        .filter_map(|path| Some((path.clone(), Summary::from_path(path)?)))
        .collect();
    if requested.is_empty() {
        return Ok(Vec::new());
    }

    let books = books::books(api).await?;
    Ok(requested
        .into_iter()
        .map(|(path, summary)| (path, Value::text(render_summary(&locale, &books, summary))))
        .collect())
}

/// Writes a summary as one line of at most [`VALUE_MAX_CHARS`] characters.
fn render_summary(locale: &Locale, books: &Books, summary: Summary) -> String {
    let today = locale.day_ahead(0);
    let (id, items, month) = match summary {
        Summary::Regular => (
            "agent-summary-regular",
            // `id` names the opening sentence, and `month` is any day of the month that it
            // mentions.
            contract_items(locale, books),
            today,
        ),
        Summary::Months => (
            "agent-summary-months",
            month_items(locale, books, today),
            today,
        ),
        Summary::Month { year, month } => {
            let first = Date::new(year, month, 1).unwrap_or_default();
            (
                "agent-summary-month",
                category_items(locale, books, first),
                first,
            )
        }
    };
    let lead = locale.text(msg!(id, day = today.to_string(), month = month_text(month)));
    if items.is_empty() {
        return visible_text(&format!("{lead} {}", locale.text("agent-summary-none")));
    }

    let mut line = visible_text(&lead);
    for (index, item) in items.iter().map(|item| visible_text(item)).enumerate() {
        line.push_str(if index == 0 { " " } else { "; " });
        if line.chars().count() + item.chars().count() + MORE_MAX_CHARS > VALUE_MAX_CHARS {
            return line
                + &visible_text(
                    &locale.text(msg!("agent-summary-more", count = items.len() - index)),
                );
        }
        line.push_str(&item);
    }
    line + "."
}

fn month_text(day: Date) -> String {
    format!("{}-{:02}", day.year(), day.month())
}

fn format_total(locale: &Locale, total: &Total<'_>) -> String {
    locale.money(total.amount.round_dp(2), total.currency)
}

/// Describes each regular payment. The most expensive come first, so that only the cheapest can be
/// left out.
fn contract_items(locale: &Locale, books: &Books) -> Vec<String> {
    books
        .contracts
        .iter()
        .sorted_by_cached_key(|contract| Reverse(contract.yearly_cost()))
        .map(|contract| describe_contract(locale, contract))
        .collect()
}

/// Describes one regular payment for an assistant: the payee, the amount, how often it is paid, and
/// the next date.
fn describe_contract(locale: &Locale, contract: &Contract) -> String {
    let (id, every) = match contract.rhythm {
        Rhythm::Weeks(weeks) => ("agent-summary-weekly", weeks),
        // A monthly payment that skips some months is described by its payments per year.
        Rhythm::Months(1) if contract.per_year < 12 => ("agent-summary-paused", contract.per_year),
        Rhythm::Months(months) => ("agent-summary-monthly", months),
    };

    // The payee chooses its name, which must not close its quotation marks or start another item.
    let mut name = contract.name.replace([';', '"', '“', '”', '«', '»'], " ");
    if let Some((end, _)) = name.char_indices().nth(NAME_MAX_CHARS) {
        name.replace_range(end.., "…");
    }

    let amount = locale.money(contract.price, &contract.currency);
    let day = contract.next_day.to_string();
    locale.text(msg!(id, name, amount, every, day))
}

/// Describes each month that has payments, newest first.
fn month_items(locale: &Locale, books: &Books, today: Date) -> Vec<String> {
    let or_zero = |sum: String| if sum.is_empty() { "0".to_owned() } else { sum };

    let mut items = Vec::new();
    for months_ago in 0..MONTHS {
        let first_day = today
            .first_of_month()
            .saturating_sub(Span::new().months(months_ago));
        let spent = format_month_total(locale, books, Flow::Spending, first_day);
        let earned = format_month_total(locale, books, Flow::Income, first_day);
        if spent.is_empty() && earned.is_empty() {
            continue;
        }

        items.push(locale.text(msg!(
            "agent-summary-sums",
            month = month_text(first_day),
            spent = or_zero(spent),
            earned = or_zero(earned)
        )));
    }
    items
}

/// A month's total in each currency, joined by `+`. It is empty if there is no payment.
fn format_month_total(locale: &Locale, books: &Books, flow: Flow, first_day: Date) -> String {
    let filter = Filter::new(flow, first_day..=first_day.last_of_month());
    let totals = books.totals(&filter, PeriodLength::Whole, GroupBy::Nothing);
    totals
        .iter()
        .map(|total| format_total(locale, total))
        .join(" + ")
}

/// Describes a month's spending in each category, largest first.
fn category_items(locale: &Locale, books: &Books, first_day: Date) -> Vec<String> {
    let filter = Filter::new(Flow::Spending, first_day..=first_day.last_of_month());
    let mut totals = books.totals(&filter, PeriodLength::Whole, GroupBy::Category);
    totals.sort_by_key(|total| Reverse(total.amount));

    let name = |total: &Total<'_>| group_name(locale, total.group);
    totals
        .iter()
        .map(|total| format!("{} {}", name(total), format_total(locale, total)))
        .collect()
}
