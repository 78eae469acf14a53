//! The commands `import`, `search`, `query` and `insights`.

use std::num::NonZeroUsize;

use allod_api::{
    AVERAGED, ContractJson, FoundJson, IN_BED, ImportedJson, Items, LEFT_OUT, ListContracts,
    RunQuery, Search, ShowInsights, SumJson, SumPeriod, Text, UndoneJson, value_text,
};
use allod_finance::{CARD, sums::INCOME};
use allod_messages::{
    insights::{
        figures::{
            Series, comparison, format_month, format_quantity, full_name, group_name,
            late_debit_warning, months_before, next_payment_text, parse_day, parse_number, price,
            share,
        },
        found::{ContractSummary, NAMED_MAX},
    },
    plain,
    record_text::record_summary,
};
use clap::Args;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;
use serde_json::Value;

use crate::{
    imports::{self, batch::ImportArgs},
    terminal::{
        CliError, CliResult, PagingArgs, Session, Table,
        arguments::{SinceArg, UntilArg, parse_period},
        formatting::fit_cell,
        help_notes::HelpNotes,
        response,
        row::tabulate,
        screen::{
            is_accessible, is_json, locale, print, print_json_or_message, print_message,
            print_next_page_hint, render_table, show_table, translate,
        },
    },
};

commands! {
    Import(ImportArgs) => import,
        HelpNotes::json::<ImportedJson>()
            .with_option::<UndoneJson>("--undo")
            .example("allod import contacts.vcf")
            .with_ask_reminder();
    Search(SearchArgs) => search, HelpNotes::items::<FoundJson>().example("allod search lyon");
    Query(QueryArgs) => query,
        HelpNotes::keys(r#"{"items":[{COLUMN:VALUE}],"next"?}"#)
            .example("allod query 'SELECT name, city FROM contact'");
    Insights(InsightsArgs) => insights,
        HelpNotes::items::<SumJson>().with_option::<ContractJson>("renews, items:");
}

/// The default number of search results.
const FOUND_SHOWN: u32 = 50;

/// Characters of the longest bar.
const BAR_WIDTH: usize = 30;

#[derive(Args)]
pub struct SearchArgs {
    #[arg(required = true, allow_negative_numbers = true)]
    text: Vec<String>,
    #[arg(long)]
    kind: Option<String>,
    #[arg(long, value_name = "PEER")]
    from: Option<String>,
    #[arg(long, requires = "from")]
    purpose: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn search(session: &Session, args: SearchArgs) -> CliResult {
    let row = |found: &FoundJson| {
        let mut record = vec![
            fit_cell(found.record.as_text()),
            record_summary(locale(), &found.beside),
        ];
        record.retain(|part| !part.is_empty());
        row! {
            "column-path" => found.path,
            "column-value" => fit_cell(&value_text(&found.value)),
            "column-record" => record,
        }
    };

    let empty = if args.from.is_some() {
        "search-nothing-lent"
    } else {
        "search-nothing"
    };
    let page = PagingArgs {
        limit: args.page.limit.or(Some(FOUND_SHOWN)),
        ..args.page
    };
    let request = Search::new(args.text.join(" "))
        .kind(args.kind)
        .from(args.from)
        .purpose(args.purpose);
    session
        .paged_listing(request, &page)
        .print(empty, row)
        .await
}

#[derive(Args)]
pub struct QueryArgs {
    sql: String,
    #[command(flatten)]
    page: PagingArgs,
}

async fn query(session: &Session, args: QueryArgs) -> CliResult {
    let limit = args
        .page
        .limit
        .and_then(|limit| NonZeroUsize::new(limit as usize));
    let answer = session
        .call_raw(RunQuery {
            sql: args.sql,
            limit,
            after: args.page.after,
        })
        .await?;
    let Items::<Value> { items, next } = response::parse(&answer)?;
    let rows = items.iter().filter_map(Value::as_object).collect_vec();
    if is_json() || rows.is_empty() {
        return print_json_or_message(&answer, "query-nothing");
    }

    let first = rows[0];
    let cell = |value: &Value| {
        if value.is_null() {
            "-".to_owned()
        } else {
            value_text(value)
        }
    };
    let cells = rows
        .iter()
        .map(|row| row.values().map(cell).collect())
        .collect();
    show_table(Table::new(first.keys().cloned().collect(), cells))?;
    print_next_page_hint(next);
    Ok(())
}

#[derive(Args)]
pub struct InsightsArgs {
    what: Option<String>,
    #[command(flatten)]
    since: SinceArg,
    #[command(flatten)]
    until: UntilArg,
    #[arg(long, value_name = "PERIOD")]
    by: Option<SumPeriod>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn insights(session: &Session, args: InsightsArgs) -> CliResult {
    let what = args.what.as_deref().unwrap_or("spend");
    let is_whole = args.since.since.is_none() && args.until.until.is_none();
    if what == "renews" {
        if !is_whole || args.by.is_some() {
            return Err(CliError::usage("insights-renews-no-period"));
        }
        return contracts(session, &args.page).await;
    }

    let is_spending = what == "spend";
    let is_health = what == "steps" || AVERAGED.contains(&what);
    let is_measured = is_health || what == "energy";
    let is_monthly = is_measured || matches!(what, "spend" | INCOME | LEFT_OUT);
    let by = args.by.unwrap_or(if is_monthly {
        SumPeriod::Month
    } else {
        SumPeriod::Year
    });
    let period = parse_period(&args.since, &args.until)?;
    let mut pages = session.unpaged_listing(period.list_sums().by(by).of(what), &args.page);
    let sums = pages.fetch_or_print_json().await?;

    let beside = async |of: &str| match what {
        "spend" => session
            .call(period.list_sums().by(by).of(of))
            .await
            .map(|sums| sums.items),
        _ => Ok(Vec::new()),
    };
    let left_out = beside(LEFT_OUT).await?;
    let income = beside(INCOME).await?;

    if sums.is_empty() && left_out.is_empty() && income.is_empty() {
        let id = if is_whole && args.page.after.is_none() {
            what
        } else {
            "then"
        };
        return print_message(format!("insights-none-{id}"));
    }

    let charts = Charts { by };
    let overview = session.call(ShowInsights::new()).await?;
    let mut parts = Vec::new();
    if is_measured {
        for series in Series::by_group(&sums) {
            parts.push(charts.used(&series));
            let meter = overview
                .meters
                .iter()
                .find(|meter| meter.group == series.group && meter.unit == series.unit);
            if is_whole
                && let Some(meter) = meter
                && let Some((title, line)) = comparison(locale(), meter)
            {
                parts.push(format!("{title}.\n{line}"));
            }
        }

        if sums.iter().any(|sum| sum.group == IN_BED) {
            parts.push(translate("insights-in-bed-only"));
        }
        if is_health {
            parts.push(translate(format!("insights-how-{what}")));
        }
        if AVERAGED.contains(&what) && by != SumPeriod::Day {
            parts.push(translate("insights-health-means"));
        }
    } else if what == LEFT_OUT {
        parts.extend(charts.left_out(&sums, true));
    } else if what == INCOME {
        parts.extend(
            Series::by_unit(&sums)
                .iter()
                .map(|series| charts.earned(series)),
        );
    } else {
        let group = if is_spending {
            "insights-column-category"
        } else {
            "insights-column-company"
        };
        parts.extend(
            Series::by_unit(&sums)
                .iter()
                .map(|series| charts.spent(series, group)),
        );

        if is_spending {
            parts.push(translate(if sums.is_empty() {
                "insights-nothing-spent"
            } else {
                "insights-guessed"
            }));
            if sums.iter().any(|sum| sum.group == CARD) {
                parts.push(translate("insights-card"));
            }

            parts.extend(Series::by_unit(&income).iter().map(total_income));
            parts.extend(charts.left_out(&left_out, false));
            parts.push(translate("insights-next-payments"));
        }
    }

    if overview.skipped > 0 {
        parts.push(translate(msg!(
            "insights-skipped",
            count = overview.skipped
        )));
    }

    print(&parts.join("\n\n"))?;
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

struct Charts {
    by: SumPeriod,
}

impl Charts {
    fn period(&self, first: Date) -> String {
        match self.by {
            SumPeriod::Day => first.to_string(),
            SumPeriod::Month => format_month(locale(), first),
            SumPeriod::Year | SumPeriod::Whole => first.year().to_string(),
        }
    }

    fn period_title(&self) -> String {
        format!("insights-column-{}", self.by.word())
    }

    fn spent(&self, series: &Series<'_>, group_title: &str) -> String {
        let amount = locale().money(series.total().abs(), series.unit);
        let said = if series.total() < Decimal::ZERO {
            "insights-total-back"
        } else {
            "insights-total"
        };
        let mut title = locale().text(msg!(said, amount, count = series.count()));
        if series.unit.is_empty() {
            title = format!("{title} {}", translate("insights-no-currency"));
        }

        let spent = translate("insights-column-spent");
        let chart = self.money_bars(series, &spent, group_title, |group| {
            group_name(locale(), group)
        });
        format!("{title}\n\n{chart}")
    }

    /// Renders amounts of money by period, and then by group.
    fn money_bars(
        &self,
        series: &Series<'_>,
        amounts: &str,
        group_title: &str,
        name: impl Fn(&str) -> String,
    ) -> String {
        let written = |amount| locale().money(amount, series.unit);
        let periods = series
            .periods()
            .into_iter()
            .map(|(first, sum)| (self.period(first), sum, None));
        let groups = series
            .groups(Date::MIN)
            .into_iter()
            .map(|(group, sum)| (name(group), sum, None));
        let periods = bars(&self.period_title(), amounts, periods.collect(), &written);
        [
            periods,
            bars(group_title, amounts, groups.collect(), &written),
        ]
        .join("\n\n")
    }

    /// Renders income by period and by who paid it.
    fn earned(&self, series: &Series<'_>) -> String {
        let name = |payer: &str| {
            if payer.is_empty() {
                "-".to_owned()
            } else {
                plain(payer)
            }
        };
        let title = translate("insights-group-income");
        [
            total_income(series),
            self.money_bars(series, &title, "insights-column-payer", name),
        ]
        .join("\n\n")
    }

    /// Renders the payments that are not spending, by reason and optionally by period, with a note
    /// that this is a guess.
    fn left_out(&self, sums: &[SumJson], by_period: bool) -> Vec<String> {
        let mut rows = Vec::new();
        for series in Series::by_group(sums) {
            let why = group_name(locale(), series.group);
            let row =
                |period, amount| vec![why.clone(), period, locale().money(amount, series.unit)];
            match by_period {
                true => rows.extend(
                    series
                        .periods()
                        .into_iter()
                        .map(|(first, sum)| row(self.period(first), sum)),
                ),
                false => rows.push(row(String::new(), series.total())),
            }
        }

        if rows.is_empty() {
            return Vec::new();
        }

        let titles = [
            "insights-left-out",
            &self.period_title(),
            "insights-column-sum",
        ]
        .map(translate);
        vec![
            render_table(Table::new(titles.to_vec(), rows)),
            translate("insights-left-out-guessed"),
        ]
    }

    fn used(&self, series: &Series<'_>) -> String {
        let periods = series.periods();
        let before = |first| {
            if self.by == SumPeriod::Year {
                return None;
            }
            periods.get(&months_before(first, 12)).copied()
        };
        let rows = periods
            .iter()
            .map(|(first, sum)| (self.period(*first), *sum, before(*first)))
            .collect();
        let written = |amount| format_quantity(locale(), amount, series.unit);

        bars(
            &self.period_title(),
            &group_name(locale(), series.group),
            rows,
            &written,
        )
    }
}

fn total_income(series: &Series<'_>) -> String {
    let amount = locale().money(series.total(), series.unit);
    locale().text(msg!(
        "insights-total-income",
        amount,
        count = series.count()
    ))
}

/// Rows of a name, an amount and the amount of a year before. A screen reader gets no bars.
fn bars(
    names: &str,
    amounts: &str,
    rows: Vec<(String, Decimal, Option<Decimal>)>,
    written: &dyn Fn(Decimal) -> String,
) -> String {
    let most = rows
        .iter()
        .map(|(_, amount, _)| *amount)
        .fold(Decimal::ZERO, Decimal::max);
    let widest = rows
        .iter()
        .map(|(_, amount, _)| written(*amount).chars().count())
        .max()
        .unwrap_or(0);
    let (width, steps) = if is_accessible() {
        (0, 0)
    } else {
        (widest, BAR_WIDTH)
    };
    let aligned = |amount| format!("{:>width$}", written(amount));

    let cells = rows.into_iter().map(|(name, amount, before)| {
        vec![
            name,
            aligned(amount),
            before.map(aligned).unwrap_or_default(),
            "▇".repeat(share(amount, most, steps)),
        ]
    });

    let titles = vec![
        translate(names),
        amounts.to_owned(),
        translate("insights-column-before"),
        String::new(),
    ];
    render_table(Table::new(titles, cells.collect()))
}

async fn contracts(session: &Session, page: &PagingArgs) -> CliResult {
    session
        .unpaged_listing(ListContracts::new(), page)
        .print("insights-none-renews", |contract| {
            let rise =
                contract
                    .before
                    .as_ref()
                    .zip(contract.since.as_ref())
                    .map(|(before, since)| {
                        let before = locale().money(parse_number(before), &contract.unit);
                        locale().text(msg!(
                            "insights-rose",
                            before,
                            day = locale().date_text(parse_day(since))
                        ))
                    });

            let ended = contract
                .cancelled
                .as_ref()
                .map(|one| {
                    late_debit_warning(locale(), one)
                        .unwrap_or_else(|| locale().text("insights-cancelled-short"))
                })
                .or_else(|| {
                    contract
                        .switched
                        .then(|| locale().text("contracts-switched-short"))
                });

            row! {
                "insights-column-company" => full_name(locale(), contract),
                "insights-column-price" => price(locale(), contract),
                "insights-column-next" => ended.unwrap_or_else(|| next_payment_text(locale(), contract)),
                "insights-column-rose" => rise,
            }
        })
        .await
}

/// Handles `import`, which answers with the contracts. It is here because the figures stand above
/// the imports.
async fn import(session: &Session, args: ImportArgs) -> CliResult {
    imports::import(session, args, show_contracts(session)).await
}

/// Prints the contracts that the payments show. The import is done, so it must not fail for want of
/// them.
async fn show_contracts(session: &Session) -> CliResult {
    let Ok(contracts) = session.call(ListContracts::new()).await else {
        return Ok(());
    };
    ContractSummary::new(locale(), &contracts.items)
        .map_or(Ok(()), |found| print(&found_text(&found)))
}

/// Summarises the contracts of an import.
fn found_text(found: &ContractSummary) -> String {
    let table = tabulate(found.contracts.iter().take(NAMED_MAX), |contract| {
        row! {
            "insights-column-company" => full_name(locale(), contract),
            "insights-column-price" => price(locale(), contract),
        }
    });
    let mut lines = vec![
        String::new(),
        format!("{}.", found.title()),
        render_table(table),
    ];
    lines.extend(found.unnamed_text());
    for (contract, why) in found.price_rises() {
        lines.push(format!(
            "{}. {why}",
            locale().text(msg!(
                "insights-dearer",
                name = full_name(locale(), contract)
            ))
        ));
    }

    lines.push(translate("insights-found-next"));
    lines.join("\n")
}
