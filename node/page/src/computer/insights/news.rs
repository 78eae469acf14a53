//! What Today says about contracts and bank statements.
//!
//! A notification names neither a company nor an amount, because whom one pays can be sensitive.

use std::cmp::Reverse;

use allod_api::{ContractJson, ListOfKind, ShowInsights, SumJson};
use allod_client::ClientError;
use allod_messages::{
    Message,
    fields::type_and_value,
    insights::{
        figures::{full_name, parse_day, price, renews_within, rose_within, yearly_rise},
        found::ContractSummary,
    },
};
use allod_protocol::sharing::gift::is_given;
use itertools::Itertools;

use super::{
    amounts::{date, is_within, money},
    cancelled_contracts,
    contracts::{self, cancel_path, compare_path},
};
use crate::{
    computer::corrections::not_a_contract_button,
    framework::{NewsContext, NewsItem, Rank, bdi, parts::*, payee_company_path},
    rights::summary::contract_matter,
};

/// A renewal is shown this many days ahead, since many contracts ask for a month's notice.
const RENEWS_DAYS: i64 = 45;
/// A higher price is news for this many days, so that a first import or a quarterly statement still
/// brings it.
const RISE_DAYS: i64 = 92;
/// After this many days without a payment, Today asks for a newer statement.
const STALE_DAYS: i64 = 14;
/// The kind of the records in which earlier versions noted the renewals that the user wants.
const KEPT_KIND: &str = "renewal";

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let insights = reader.call(ShowInsights::new()).await?;
    let mut kept = reader
        .list_first_page(ListOfKind::new(KEPT_KIND).limit(1000))
        .await?;
    // An earlier version let a company give records of this kind.
    kept.retain(|note| note.record.parse().is_ok_and(|record| !is_given(&record)));
    let is_kept = |contract: &ContractJson| {
        kept.iter().any(|note| {
            *type_and_value(&note.fields, "name").1 == contract.group
                && *type_and_value(&note.fields, "date").1 == contract.to
        })
    };

    let locale = locale();
    let contracts = &insights.contracts;
    let renewing = contracts
        .iter()
        .filter(|contract| renews_within(&locale, contract, RENEWS_DAYS));
    let risen = contracts
        .iter()
        .filter(|contract| {
            contract.replaced_by.is_none() && rose_within(&locale, contract, RISE_DAYS)
        })
        .sorted_by_key(|contract| Reverse(&contract.since));

    let mut items = Vec::new();
    items.extend(
        renewing
            .filter(|contract| !is_kept(contract))
            .map(|contract| build_renewal(reader, contract)),
    );
    items.extend(risen.filter_map(|contract| build_rise(reader, contract)));
    items.extend(
        insights
            .cancelled
            .iter()
            .filter_map(cancelled_contracts::build_item),
    );
    items.extend(insights.week.first().and_then(build_stale_item));

    if let Some(summary) = ContractSummary::new(&locale, contracts) {
        let figure = Figure::new(
            link_to(contracts::HERE, "contracts-place"),
            summary.monthly_cost(),
        );
        items.push(NewsItem::figure(figure.hint("contracts-a-month")));
    }
    Ok(items)
}

fn begin_item(
    reader: &NewsContext,
    rank: Rank,
    contract: &ContractJson,
    line: Message,
) -> NewsItem {
    NewsItem::new(
        rank,
        bdi(&full_name(&locale(), contract)),
        payee_company_path(&contract.group),
        line,
    )
    .matter(contract_matter(&contract.group))
    .action(compare_path(contract), "contracts-compare")
    .menu_link(cancel_path(contract), "insights-end-it")
    .menu_item(not_a_contract_button(reader, contract))
}

fn build_renewal(reader: &NewsContext, contract: &ContractJson) -> NewsItem {
    let day = date(&contract.to);
    let line = msg!(
        "insights-renews",
        amount = money(&contract.value, &contract.unit),
        months = contract.months
    );

    begin_item(reader, Rank::Renews, contract, line)
        .tag(Tone::Plain, msg!("contracts-next", day = &day))
        .deadline(parse_day(&contract.to))
        .money(&contract.value)
        .cause(&contract.from)
        .notification("insights-notice", msg!("insights-notice-renews", day))
}

fn build_rise(reader: &NewsContext, contract: &ContractJson) -> Option<NewsItem> {
    let rise = yearly_rise(contract)?;
    let before = money(contract.before.as_ref()?, &contract.unit);
    let line = msg!(
        "insights-dearer",
        before,
        price = price(&locale(), contract)
    );

    let item = begin_item(reader, Rank::Dearer, contract, line)
        .tag(
            Tone::Plain,
            msg!(
                "contracts-rise",
                amount = locale().money(rise, &contract.unit)
            ),
        )
        .money(rise)
        .cause(contract.since.as_ref()?)
        .notification("insights-notice", "insights-notice-dearer");
    Some(item)
}

/// Asks for a newer statement, if the last week with a payment is long ago.
fn build_stale_item(last_week: &SumJson) -> Option<NewsItem> {
    if is_within(&last_week.to, STALE_DAYS) {
        return None;
    }

    let line = msg!("insights-stale-since", day = date(&last_week.to));
    let item = NewsItem::new(Rank::Ends, "insights-stale-title", "/import", line)
        .icon(Icon::Upload)
        .action("/import", "label-import")
        .cause(&last_week.to);
    Some(item)
}
