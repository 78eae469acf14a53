//! What the user paid one company, year by year.

use allod_api::{CompanyJson, ContractJson, ListPayments, ListSums, SumJson, SumPeriod, Url};
use allod_messages::insights::{
    figures::{Series, parse_day, parse_number},
    period::{Period, payments_link},
};
use maud::{Markup, Render, html};

use crate::{
    computer::insights::{
        amounts::money,
        chart::{table, titles},
    },
    framework::{PageContext, PageError, parts::*},
};

/// How many of a company's names in the statements get a table. The total covers all of them.
const SPELLINGS_SHOWN: usize = 8;

pub async fn section(
    context: &PageContext,
    one: &CompanyJson,
    contracts: &[ContractJson],
) -> Result<Markup, PageError> {
    let id = &one.who.id;
    let name = &one.who.company;
    let request = || ListPayments::new().company(id).limit(1);
    let Some(paid) = context.call_optional(request()).await? else {
        return Ok(Markup::default());
    };

    let income = context
        .call_optional(request().category("income"))
        .await?
        .unwrap_or_default();
    let mut sums = Vec::new();
    for payee in paid.payees.iter().take(SPELLINGS_SHOWN) {
        sums.extend(
            context
                .list_optional(ListSums::new().payee(payee).by(SumPeriod::Year))
                .await?,
        );
    }

    let amount = join_full_list(paid.totals.iter().map(|total| {
        payments_link(
            &Period::default()
                .payments_url(&total.currency)
                .with_param("company", id),
            money(&total.amount, &total.currency),
        )
    }));
    let all: u64 = paid.totals.iter().map(|total| total.count).sum();
    let regular: u64 = contracts.iter().map(|contract| contract.count).sum();
    let payments = Url::new("/payments").with_param("company", id);
    let first_year = if all > 0 {
        sums.iter().map(year).min()
    } else {
        None
    };

    Ok(html! {
        @if let Some(year) = first_year {
            section.part #paid {
                h2 { (msg!("insights-charged", name, amount, year)) }
                @if (1..all).contains(&regular) { p { (msg!("insights-among-others", regular, all)) } }
                @for series in Series::by_group(&sums) { (by_year(&series)) }
                (link_line(&payments, msg!("payments-of-company", count = all)))
            }
        }
        @if !income.items.is_empty() {
            (link_line(payments.with_param("category", "income"), msg!("payments-see-income", name)))
        }
    })
}

fn year(sum: &SumJson) -> String {
    parse_day(&sum.from).year().to_string()
}

/// The table counts the payments, since a year that has only begun looks cheap.
fn by_year(series: &Series<'_>) -> Markup {
    let rows = series.sums.iter().map(|sum| {
        let link = Period::from_sum(sum)
            .payments_url(series.unit)
            .with_param("payee", series.group);
        (
            year(sum).render(),
            vec![
                sum.count.render(),
                payments_link(&link, locale().money(parse_number(&sum.value), series.unit)),
            ],
        )
    });
    table(
        msg!("insights-total-by-year", name = series.group),
        &titles(&["year", "payments", "spent"]),
        rows.collect(),
    )
}
