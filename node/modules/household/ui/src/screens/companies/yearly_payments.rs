//! What the user paid one company, year by year.

use allod_api::{CompanyJson, ListPayments, ListSums, SumJson, SumPeriod, Url};
use allod_household_wording::insights::{figures::Series, period::Period};
use allod_messages::figures::{parse_day, payments_link};
use maud::{Html, ToHtml, html};

use allod_page::{
    computer::amounts::money,
    framework::{PageContext, PageError, bdi, parts::*},
};

/// How many of a company's names in the statements get their own lines. The total covers all of
/// them.
const SPELLINGS_SHOWN: usize = 8;

/// Loads the card with the payments to a company. It is empty if no money went either way.
pub(super) async fn load_card(
    context: &PageContext,
    company: &CompanyJson,
) -> Result<Html, PageError> {
    let id = &company.who.id;
    let request = || ListPayments::new().company(id).limit(1);
    let Some(paid) = context.call_optional(request()).await? else {
        return Ok(Html::default());
    };

    let mut sums = Vec::new();
    if paid.totals.iter().any(|total| total.count > 0) {
        for payee in paid.payees.iter().take(SPELLINGS_SHOWN) {
            let by_year = ListSums::new().payee(payee).by(SumPeriod::Year);
            sums.extend(context.list_optional(by_year).await?);
        }
    }

    let totals = paid.totals.iter().map(|total| {
        let link = Period::default()
            .payments_url(&total.currency)
            .with_param("company", id);
        let amount = money(&total.amount, &total.currency);
        TableLine::new("page-total")
            .cell(total.count)
            .number(payments_link(&link, amount))
    });
    let lines = year_lines(&sums, paid.payees.len() > 1);
    let needs_totals = lines.len() > 1;
    let mut table = Table::new("label-payments", "insights-column-year")
        .number_column("label-payments")
        .number_column("company-page-paid")
        .lines(lines);
    if needs_totals {
        table = table.totals(totals);
    }

    let payments = Url::new("/payments").with_param("company", id);
    let mut card = Card::new("label-payments").id("paid").part(table);
    if !sums.is_empty() {
        card = card.link(&payments, "page-see-all");
    }

    let income = context.call_optional(request().category("income")).await?;
    if income.is_some_and(|income| !income.items.is_empty()) {
        card = card.footer(link_to(
            payments.with_param("category", "income"),
            "company-page-income",
        ));
    }
    Ok(card.to_html())
}

/// Renders a line for each year of each name. It counts the payments, since a year that has only
/// begun looks cheap.
fn year_lines(sums: &[SumJson], has_several_names: bool) -> Vec<TableLine> {
    let mut lines = Vec::new();
    for series in Series::by_group(sums) {
        for sum in &series.sums {
            let link = Period::from_sum(sum)
                .payments_url(series.unit)
                .with_param("payee", series.group);
            let amount = money(&sum.value, series.unit);
            let line = TableLine::new(parse_day(&sum.from).year().to_html())
                .line(html! { @if has_several_names { (bdi(series.group)) } })
                .cell(sum.count)
                .cell(payments_link(&link, amount));
            lines.push(line);
        }
    }
    lines
}
