//! News items for Today from payments and meter readings.
//!
//! A notification names neither a company nor an amount, because whom one pays can be sensitive.

use std::cmp::Reverse;

use allod_api::{ContractJson, ListOfKind, ListSums, ShowInsights, SumJson, Url};
use allod_client::ClientError;
use allod_finance::sums::REFUNDS;
use allod_messages::{
    fields::type_and_value,
    insights::{
        figures::{
            comparison, format_quantity, full_name, months_before, parse_day, parse_number,
            price_rise_text, renews_within, rose_within,
        },
        period::{Period, payments_link, usage_sentence},
    },
    letter_format::long_date,
};
use allod_protocol::sharing::gift::is_given;
use itertools::Itertools;
use maud::{Render, html};

use super::{
    amounts::{date, is_within, money, unsigned_list},
    contracts::{self, cancel_path, compare_path},
};
use crate::{
    computer::{corrections::not_a_contract_button, tabs::payee_link},
    framework::{NewsContext, NewsItem, Rank, bdi, parts::*, payee_company_path},
};

/// A renewal is shown this many days ahead, since many contracts ask for a month's notice.
const RENEWS_DAYS: i64 = 45;
/// A higher price is news for this many days, so that a first import or a quarterly statement still
/// brings it.
const DEARER_DAYS: i64 = 92;
/// After this many days without a payment, Today asks for a newer statement.
const STALE_DAYS: i64 = 14;
/// A monthly payment is still expected after this many that no statement covers.
const UNSEEN_MONTHS: i64 = 2;
/// The kind of the records in which earlier versions noted the renewals that the user wants.
const KEPT: &str = "renewal";

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let overview = reader.call(ShowInsights::new()).await?;
    let mut kept = reader
        .list_first_page(ListOfKind::new(KEPT).limit(1000))
        .await?;
    // An earlier version let a company give records of this kind.
    kept.retain(|one| one.record.parse().is_ok_and(|record| !is_given(&record)));
    let is_kept = |contract: &ContractJson| {
        kept.iter().any(|one| {
            *type_and_value(&one.fields, "name").1 == contract.group
                && *type_and_value(&one.fields, "date").1 == contract.to
        })
    };
    let mut news = Vec::new();

    for contract in overview
        .contracts
        .iter()
        .filter(|one| renews_within(&locale(), one, RENEWS_DAYS) && !is_kept(one))
    {
        let item = renewal(contract)
            .action(cancel_path(contract), "insights-end-it")
            .further_actions(not_a_contract_button(reader, contract));
        let line = msg!("insights-notice-renews", day = date(&contract.to));
        news.push(
            item.done_label("insights-keep")
                .notification("insights-notice", line),
        );
    }

    for rise in rises(reader, &overview.contracts) {
        news.push(rise.notification("insights-notice", "insights-notice-dearer"));
    }

    news.extend(super::cancelled_contracts::news(&overview.cancelled));
    news.extend(spending(&overview.week, &overview.refunded));
    let mut meters = overview
        .meters
        .iter()
        .filter(|meter| meter.group != "steps");

    // Old readings are only news where there is no other.
    if let Some(meter) = meters.find(|meter| news.is_empty() || is_within(&meter.last, STALE_DAYS))
    {
        let (title, line) = match comparison(&locale(), meter) {
            Some(comparison) => comparison,
            None => {
                let mut sums = reader
                    .list_first_page(ListSums::new().of("energy").until(&meter.last))
                    .await?
                    .into_iter();
                let last = sums.rfind(|sum| sum.group == meter.group && sum.unit == meter.unit);
                let amount = format_quantity(
                    &locale(),
                    last.map(|sum| parse_number(&sum.value)).unwrap_or_default(),
                    &meter.unit,
                );
                (
                    usage_sentence(&locale(), &meter.group, amount, parse_day(&meter.last)),
                    say_text("insights-one-year"),
                )
            }
        };
        news.push(
            NewsItem::new(
                Rank::Figure,
                title.render(),
                "/insights/energy",
                line.render(),
            )
            .cause(&meter.last),
        );
    }

    news.extend(summary(&overview.contracts));
    Ok(news)
}

/// Says which regular payments are expected within a week, and which longer contract renews next.
fn summary(contracts: &[ContractJson]) -> Vec<NewsItem> {
    let coming = contracts
        .iter()
        .filter(|one| one.is_running() && is_within(&one.to, 0));
    let coming = coming.sorted_by_key(|one| &one.to).collect_vec();
    let week = contracts.iter().filter(|one| is_paid_this_week(one));
    let sums = week
        .clone()
        .map(|one| (&one.unit, parse_number(&one.value)))
        .into_grouping_map()
        .sum();
    let mut items = Vec::new();

    if !sums.is_empty() {
        let amount = join_full_list(
            sums.into_iter()
                .sorted()
                .map(|(unit, sum)| locale().money(sum, unit)),
        );
        let names = join_short_list(
            week.unique_by(|one| &one.group)
                .map(|one| payee_link(&one.group)),
        );
        let line = msg!("insights-coming-week", amount, names);

        items.push(NewsItem::new(
            Rank::Summary,
            "insights-coming",
            contracts::HERE,
            line,
        ));
    }

    if let Some(next) = coming
        .iter()
        .find(|one| renews_within(&locale(), one, i64::MAX))
    {
        let when = msg!(
            "insights-renews-on",
            amount = money(&next.value, &next.unit),
            day = date(&next.to)
        );
        items.push(NewsItem::new(
            Rank::Summary,
            "insights-next-renewal",
            contracts::HERE,
            html! { (contracts::link(next)) ", " (when) "." },
        ));
    }
    items
}

/// The rent is due also while last month's is in no statement yet.
fn is_paid_this_week(contract: &ContractJson) -> bool {
    let week = locale().day_ahead(0)..=locale().day_ahead(7);
    let unseen = if contract.months == 1 && !contract.switched {
        UNSEEN_MONTHS
    } else {
        0
    };
    let is_paid_again =
        contract.is_running() || contract.last_payment_ahead && contract.cancelled.is_none();
    is_paid_again
        && (0..=unseen)
            .any(|months| week.contains(&months_before(parse_day(&contract.to), -months)))
}

fn spending(week: &[SumJson], refunded: &[SumJson]) -> Option<NewsItem> {
    let first = week.first()?;
    let (amount, is_negative) = unsigned_list(week.iter().map(|sum| (&sum.value, &sum.unit)));
    let id = if is_negative {
        "insights-week-back"
    } else {
        "insights-week"
    };
    let title = msg!(id, amount, day = date(&first.to));
    let period = Period::from_sum(first);

    let refund = |sum: &SumJson| {
        payments_link(
            &period
                .payments_url(&sum.unit)
                .with_param("category", REFUNDS),
            money(&sum.value, &sum.unit),
        )
    };
    let refunds = join_full_list(refunded.iter().map(refund));
    let line = html! {
        (msg!("insights-week-count", count = week.iter().map(|sum| sum.count).sum::<u64>()))
        @if !refunded.is_empty() { " " (msg!("insights-week-refunds", amount = refunds)) }
        @if week.len() == 1 && !first.group.is_empty() && first.count > 1 {
            " " (msg!("insights-week-most", name = payee_link(&first.group)))
        }
        " " (link_to("/insights", "page-import-spending")) "."
    };

    if !is_within(&first.to, STALE_DAYS) {
        let line = html! { (title) ". " (line) };
        let item = NewsItem::new(
            Rank::Figure,
            msg!("insights-stale-title", day = date(&first.to)),
            "/import",
            line,
        );
        return Some(item.action("/import", "insights-stale").cause(&first.to));
    }
    Some(
        NewsItem::new(
            Rank::Figure,
            title,
            period.add_to_url(Url::new("/payments")),
            line,
        )
        .cause(&first.value),
    )
}

fn renewal(contract: &ContractJson) -> NewsItem {
    let months = contract.months;
    let on = |id: &str, day: String| {
        msg!(
            id,
            amount = money(&contract.value, &contract.unit),
            day,
            months
        )
    };

    let title = msg!(
        "insights-renews",
        name = &full_name(&locale(), contract),
        months
    );

    // Without its year, the last payment would seem to be on the day of the next.
    let line = on(
        "insights-renews-why",
        long_date(parse_day(&contract.from), lang()),
    );
    NewsItem::new(
        Rank::Renews,
        title,
        payee_company_path(&contract.group),
        line,
    )
    .trailing_text(on("insights-renews-on", date(&contract.to)))
    .deadline(parse_day(&contract.to))
    .money(&contract.value)
    .cause(&contract.from)
    .caveat("insights-renews-guessed")
}

/// Returns the contracts whose price rose lately, the latest first.
fn rises(reader: &NewsContext, contracts: &[ContractJson]) -> Vec<NewsItem> {
    let risen = contracts
        .iter()
        .filter(|one| one.replaced_by.is_none() && rose_within(&locale(), one, DEARER_DAYS));
    let item = |contract: &ContractJson| {
        let more = contract.yearly(&contract.value) - contract.yearly(contract.before.as_ref()?);
        let title = msg!("insights-dearer", name = &full_name(&locale(), contract));
        let line = price_rise_text(&locale(), contract)?.render();
        let item = NewsItem::new(
            Rank::Dearer,
            title,
            payee_company_path(&contract.group),
            line,
        )
        .money(more)
        .cause(contract.since.as_ref()?);
        let item = item
            .action(
                compare_path(contract),
                with_screen_reader_text("wishes-page-compare-offers", bdi(&contract.group)),
            )
            .further_actions(not_a_contract_button(reader, contract));
        Some(item.trailing_text(msg!(
            "insights-dearer-by",
            amount = locale().money(more, &contract.unit)
        )))
    };

    risen
        .sorted_by_key(|contract| Reverse(&contract.since))
        .filter_map(item)
        .collect()
}
