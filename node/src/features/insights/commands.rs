//! The commands `search`, `query` and `insights`.

use allod_core::finance::{CARD, sums::INCOME};
use clap::Args;
use jiff::civil::Date;
use rust_decimal::Decimal;
use serde_json::{Value, json};

use super::{
    figures::{Series, day, group_name, measure, money, month, months_before, number, share},
    health::{AVERAGED, IN_BED},
    period::Period,
    routes::{By, ContractJson, InsightsJson, LEFT_OUT, SumJson},
};
use crate::{
    api::Items,
    cli::{CliError, Done, Page, Pages, Screen, Session, Table, answers, forms},
    client::Url,
    features::records::search::FoundJson,
    messages::{Facts, plain},
    page::{Locale, beside},
};

/// The default number of search results.
const FOUND_SHOWN: u32 = 50;

/// Characters of the longest bar.
const BAR_WIDTH: usize = 30;

#[derive(Args, Debug)]
pub struct SearchArgs {
    #[arg(required = true, value_name = "TEXT", allow_negative_numbers = true)]
    pub text: Vec<String>,
    #[arg(long, value_name = "KIND")]
    pub kind: Option<String>,
    #[arg(long, value_name = "PEER")]
    pub from: Option<String>,
    #[arg(long, value_name = "PURPOSE", requires = "from")]
    pub purpose: Option<String>,
    #[command(flatten)]
    pub page: Page,
}

pub async fn search(session: &Session, args: SearchArgs) -> Done {
    let url = Url::new("/v1/search").with("q", &args.text.join(" ")).with_some("kind", args.kind.as_deref());

    let locale = Locale::new(session.screen.lang());
    let row = |_: &Screen, found: &FoundJson| {
        let mut record = vec![forms::cell(forms::text(&found.record)), beside(&locale, &found.beside)];
        record.retain(|part| !part.is_empty());
        vec![
            ("column-path", found.path.clone()),
            ("column-value", forms::cell(forms::value(&found.value))),
            ("column-record", record.join(", ")),
        ]
    };
    let url = url.with_some("from", args.from.as_deref()).with_some("purpose", args.purpose.as_deref());
    let empty = if args.from.is_some() { "search-nothing-lent" } else { "search-nothing" };
    let page = Page { limit: args.page.limit.or(Some(FOUND_SHOWN)), ..args.page };
    Pages::new(session, url, &page).show(row, empty).await
}

#[derive(Args, Debug)]
pub struct QueryArgs {
    pub sql: String,
    #[command(flatten)]
    pub page: Page,
}

pub async fn query(session: &Session, args: QueryArgs) -> Done {
    let request = json!({ "sql": args.sql, "limit": args.page.limit, "after": args.page.after });
    let (answer, screen) = (session.post(&Url::new("/v1/query"), request).await?, &session.screen);
    let Items::<Value> { items, next } = answers::read(&answer)?;
    let rows: Vec<_> = items.iter().filter_map(Value::as_object).collect();
    let Some(first) = rows.first().filter(|_| !screen.is_json()) else {
        return screen.json_or_say(&answer, "query-nothing", &Facts::none());
    };
    let cell = |value: &Value| if value.is_null() { "-".to_owned() } else { forms::value(value) };
    let cells = rows.iter().map(|row| row.values().map(cell).collect()).collect();
    screen.table(Table::of(first.keys().cloned().collect(), cells))?;
    screen.note_more(next);
    Ok(())
}

#[derive(Args, Debug)]
pub struct InsightsArgs {
    pub what: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
    #[arg(long, value_name = "PERIOD")]
    pub by: Option<By>,
    #[command(flatten)]
    pub page: Page,
}

pub async fn insights(session: &Session, args: InsightsArgs) -> Done {
    let (screen, what) = (&session.screen, args.what.as_deref().unwrap_or("spend"));
    let is_whole = args.since.is_none() && args.until.is_none();
    if what == "renews" {
        if !is_whole || args.by.is_some() {
            return Err(CliError::usage("insights-renews-no-period", Facts::none()));
        }
        return contracts(session, &args.page).await;
    }
    let is_health = what == "steps" || AVERAGED.contains(&what);
    let is_measured = is_health || what == "energy";
    let is_monthly = is_measured || matches!(what, "spend" | INCOME | LEFT_OUT);
    let by = args.by.unwrap_or(if is_monthly { By::Month } else { By::Year });
    let period = Period::typed(session, args.since.as_deref(), args.until.as_deref())?;
    let url = period.on(Url::new("/v1/insights").with("by", by.word()));
    let mut pages = Pages::whole(session, url.clone().with("of", what), &args.page);
    let Some(sums) = pages.json_or::<SumJson>().await? else { return Ok(()) };
    let beside = async |of| match what {
        "spend" => session.fetch::<Items<SumJson>>(&url.clone().with("of", of)).await.map(|sums| sums.items),
        _ => Ok(Vec::new()),
    };
    let (left_out, income) = (beside(LEFT_OUT).await?, beside(INCOME).await?);
    if sums.is_empty() && left_out.is_empty() && income.is_empty() {
        let id = if is_whole && args.page.after.is_none() { what } else { "then" };
        return screen.say(&format!("insights-none-{id}"), &Facts::none());
    }
    let charts = Charts { screen, locale: Locale::new(screen.lang()), by };
    let overview: InsightsJson = session.fetch(&Url::new("/v1/insights/overview")).await?;
    let mut parts = Vec::new();
    if is_measured {
        for series in Series::by_group(&sums) {
            parts.push(charts.used(&series));
            let meter = overview.meters.iter().find(|meter| meter.group == series.group && meter.unit == series.unit);
            let comparison = meter.filter(|_| is_whole).and_then(|meter| meter.comparison(&charts.locale));
            parts.extend(comparison.map(|(title, line)| format!("{title}.\n{line}")));
        }
        parts.extend(sums.iter().any(|sum| sum.group == IN_BED).then(|| screen.word("insights-in-bed-only")));
        parts.extend(is_health.then(|| screen.word(&format!("insights-how-{what}"))));
        parts.extend((AVERAGED.contains(&what) && by != By::Day).then(|| screen.word("insights-health-means")));
    } else if what == LEFT_OUT {
        parts.extend(charts.left_out(&sums, true));
    } else if what == INCOME {
        parts.extend(Series::by_unit(&sums).iter().map(|series| charts.earned(series)));
    } else {
        let group = if what == "spend" { "insights-column-category" } else { "insights-column-company" };
        parts.extend(Series::by_unit(&sums).iter().map(|series| charts.spent(series, group)));
        if what == "spend" {
            parts.push(screen.word(if sums.is_empty() { "insights-nothing-spent" } else { "insights-guessed" }));
            parts.extend(sums.iter().any(|sum| sum.group == CARD).then(|| screen.word("insights-card")));
            parts.extend(Series::by_unit(&income).iter().map(|series| charts.income(series)));
            parts.extend(charts.left_out(&left_out, false));
            parts.push(screen.word("insights-next-payments"));
        }
    }
    if overview.skipped > 0 {
        parts.push(screen.text("insights-skipped", &Facts::none().number("count", overview.skipped)));
    }
    screen.print(&parts.join("\n\n"))?;
    screen.note_more(pages.rest());
    Ok(())
}

struct Charts<'c> {
    screen: &'c Screen,
    locale: Locale,
    by: By,
}

impl Charts<'_> {
    fn period(&self, first: Date) -> String {
        match self.by {
            By::Day => first.to_string(),
            By::Month => month(&self.locale, first),
            By::Year => first.year().to_string(),
        }
    }

    fn period_title(&self) -> String {
        format!("insights-column-{}", self.by.word())
    }

    fn spent(&self, series: &Series<'_>, group_title: &str) -> String {
        let written = |amount| money(&self.locale, amount, series.unit);
        let total = [("amount", written(series.total().abs()).into()), ("count", series.count().into())];
        let said = if series.total() < Decimal::ZERO { "insights-total-back" } else { "insights-total" };
        let mut title = self.locale.text(said, total);
        if series.unit.is_empty() {
            title = format!("{title} {}", self.screen.word("insights-no-currency"));
        }
        let periods = series.periods().into_iter().map(|(first, sum)| (self.period(first), sum, None));
        let groups =
            series.groups(Date::MIN).into_iter().map(|(group, sum)| (group_name(&self.locale, group), sum, None));
        let spent = self.screen.word("insights-column-spent");
        let periods = self.bars(&self.period_title(), &spent, periods.collect(), &written);
        [title, periods, self.bars(group_title, &spent, groups.collect(), &written)].join("\n\n")
    }

    fn income(&self, series: &Series<'_>) -> String {
        let amount = money(&self.locale, series.total(), series.unit);
        self.locale.text("insights-total-income", [("amount", amount.into()), ("count", series.count().into())])
    }

    /// Renders income by period and by who paid it.
    fn earned(&self, series: &Series<'_>) -> String {
        let written = |amount| money(&self.locale, amount, series.unit);
        let name = |payer: &str| if payer.is_empty() { "-".to_owned() } else { plain(payer) };
        let periods = series.periods().into_iter().map(|(first, sum)| (self.period(first), sum, None));
        let payers = series.groups(Date::MIN).into_iter().map(|(payer, sum)| (name(payer), sum, None));
        let title = self.screen.word("insights-group-income");
        let periods = self.bars(&self.period_title(), &title, periods.collect(), &written);
        [self.income(series), periods, self.bars("insights-column-payer", &title, payers.collect(), &written)]
            .join("\n\n")
    }

    /// Renders the payments that are not spending, by reason and optionally by period, with a note that this is a
    /// guess.
    fn left_out(&self, sums: &[SumJson], by_period: bool) -> Vec<String> {
        let mut rows: Vec<Vec<String>> = Vec::new();
        for series in Series::by_group(sums) {
            let why = group_name(&self.locale, series.group);
            let row = |period, amount| vec![why.clone(), period, money(&self.locale, amount, series.unit)];
            match by_period {
                true => rows.extend(series.periods().into_iter().map(|(first, sum)| row(self.period(first), sum))),
                false => rows.push(row(String::new(), series.total())),
            }
        }
        if rows.is_empty() {
            return Vec::new();
        }
        let titles = ["insights-left-out", &self.period_title(), "insights-column-sum"].map(|id| self.screen.word(id));
        vec![self.screen.draw(Table::of(titles.to_vec(), rows)), self.screen.word("insights-left-out-guessed")]
    }

    fn used(&self, series: &Series<'_>) -> String {
        let periods = series.periods();
        let before = |first| periods.get(&months_before(first, 12)).copied().filter(|_| self.by != By::Year);
        let rows = periods.iter().map(|(first, sum)| (self.period(*first), *sum, before(*first))).collect();
        let written = |amount| measure(&self.locale, amount, series.unit);
        self.bars(&self.period_title(), &group_name(&self.locale, series.group), rows, &written)
    }

    /// Rows of a name, an amount and the amount of a year before. A screen reader gets no bars.
    fn bars(
        &self,
        names: &str,
        amounts: &str,
        rows: Vec<(String, Decimal, Option<Decimal>)>,
        written: &dyn Fn(Decimal) -> String,
    ) -> String {
        let most = rows.iter().map(|(_, amount, _)| *amount).max().unwrap_or_default().max(Decimal::ZERO);
        let widest = rows.iter().map(|(_, amount, _)| written(*amount).chars().count()).max().unwrap_or(0);
        let (width, steps) = if self.screen.is_accessible() { (0, 0) } else { (widest, BAR_WIDTH) };
        let aligned = |amount| format!("{:>width$}", written(amount));
        let cells = rows.into_iter().map(|(name, amount, before)| {
            vec![name, aligned(amount), before.map(aligned).unwrap_or_default(), "▇".repeat(share(amount, most, steps))]
        });
        let titles = vec![
            self.screen.word(names),
            amounts.to_owned(),
            self.screen.word("insights-column-before"),
            String::new(),
        ];
        self.screen.draw(Table::of(titles, cells.collect()))
    }
}

async fn contracts(session: &Session, page: &Page) -> Done {
    let locale = Locale::new(session.screen.lang());
    let row = |_: &Screen, contract: &ContractJson| {
        let rise = contract.before.as_ref().zip(contract.since.as_ref()).map(|(before, since)| {
            let before = money(&locale, number(before), &contract.unit);
            locale.text("insights-rose", [("before", before.into()), ("day", locale.date_text(day(since)).into())])
        });
        let ended = contract
            .cancelled
            .as_ref()
            .map(|one| one.warning(&locale).unwrap_or_else(|| locale.text("insights-cancelled-short", [])));
        vec![
            ("insights-column-company", contract.full_name()),
            ("insights-column-price", contract.price(&locale)),
            ("insights-column-next", ended.unwrap_or_else(|| contract.expected(&locale))),
            ("insights-column-rose", rise.unwrap_or_default()),
        ]
    };
    let url = Url::new("/v1/insights/contracts");
    Pages::whole(session, url, page).show(row, "insights-none-renews").await
}
