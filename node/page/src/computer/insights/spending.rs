//! The spending and the income of one month or year, by category and by company. Each figure leads
//! to its payments.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use allod_api::{LEFT_OUT, ListSums, SumGroup, SumJson, SumPeriod, Url};
use allod_finance::{CARD, FUTURE, sums::INCOME};
use allod_messages::insights::{
    figures::{Series, group_name, months_before, parse_day, parse_number, share},
    period::{Period, payments_link},
};
use itertools::{Itertools, chain};
use jiff::civil::Date;
use maud::{Markup, Render, html};
use rust_decimal::Decimal;

use super::{
    amounts::total,
    chart::{Chart, Column, short_month, table, titles, twelve_months},
};
use crate::framework::{LINES_PER_PAGE, PageContext, PageError, bdi, parts::*, payee_company_path};

/// The companies that are shown until the user asks for all.
const LARGEST: usize = 10;

/// The days that the screen is about.
struct View {
    /// A month or a year.
    chosen: Period,
    /// What the tables show beside it: the chart's months, or the year before.
    beside: Period,
    /// The first day of the chart's last month.
    last: Date,
}

impl View {
    /// Reads `month=2026-11` or `year=2026`. Without them it shows the month `newest`.
    fn read(context: &PageContext, newest: Date) -> Self {
        let first = |name, rest| {
            format!("{}{rest}", context.query.value(name))
                .parse::<Date>()
                .ok()
        };
        if let Some(first) = first("year", "-01-01") {
            let chosen = Period::year(first);
            let beside = Period::year(months_before(first, 12));
            return Self {
                chosen,
                beside,
                last: months_before(first, -11),
            };
        }

        let first = first("month", "-01").unwrap_or(newest);
        let is_recent = (months_before(newest, 11)..=newest).contains(&first);
        let last = if is_recent {
            newest
        } else {
            first.last_of_year().first_of_month()
        };
        let beside = Period::between(months_before(last, 11), last.last_of_month());
        Self {
            chosen: Period::month(first),
            beside,
            last,
        }
    }

    fn heads(&self, first: &str) -> [String; 3] {
        let name = |period: Period| {
            period
                .name(&locale())
                .unwrap_or_else(|| say_text("insights-column-twelve"))
        };
        [say_text(first), name(self.chosen), name(self.beside)]
    }
}

/// All sums of the screen. Each pair holds those of the chosen period, and those of the one beside
/// it.
pub(super) struct Spending {
    view: View,
    /// The first days of all months in which anything moved.
    months: BTreeSet<Date>,
    by_month: Vec<SumJson>,
    future: Vec<SumJson>,
    categories: [Vec<SumJson>; 2],
    income: [Vec<SumJson>; 2],
    left_out: [Vec<SumJson>; 2],
    payees: Vec<SumJson>,
    payers: Vec<SumJson>,
}

impl Spending {
    pub(super) async fn read(context: &PageContext) -> Result<Self, PageError> {
        let monthly = |of: &str, group: SumGroup| {
            context.list_first_page(ListSums::new().of(of).group(group))
        };
        let by_month = monthly("spend", SumGroup::None).await?;
        let earned = monthly(INCOME, SumGroup::None).await?;
        let others = monthly(LEFT_OUT, SumGroup::Category).await?;
        let (future, others): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|sum| sum.group == FUTURE);
        let months: BTreeSet<Date> = chain!(&by_month, &earned, &others)
            .map(|sum| parse_day(&sum.from))
            .collect();

        let view = View::read(
            context,
            months
                .last()
                .copied()
                .unwrap_or(locale().day_ahead(0).first_of_month()),
        );
        let whole = |period: Period, of: &str, group: SumGroup| {
            period.list_sums().of(of).group(group).by(SumPeriod::Whole)
        };

        let pair = async |of| {
            let chosen = context
                .list_first_page(whole(view.chosen, of, SumGroup::Category))
                .await?;
            Ok::<_, PageError>([
                chosen,
                context
                    .list_first_page(whole(view.beside, of, SumGroup::Category))
                    .await?,
            ])
        };
        let categories = pair("spend").await?;
        let income = pair(INCOME).await?;
        let mut left_out = pair(LEFT_OUT).await?;
        left_out
            .iter_mut()
            .for_each(|sums| sums.retain(|sum| sum.group != FUTURE));

        // One more tells whether there are others, and one more may be the payments without a
        // payee.
        let wanted = shown_payees(context).end + 2;
        let payees = context
            .list_first_page(whole(view.chosen, "spend", SumGroup::Payee).largest(wanted))
            .await?;
        let payers = context
            .list_first_page(whole(view.chosen, INCOME, SumGroup::Payee).largest(LARGEST))
            .await?;
        Ok(Self {
            view,
            months,
            by_month,
            future,
            categories,
            income,
            left_out,
            payees,
            payers,
        })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.months.is_empty()
    }

    /// `question` follows the figures in the main currency.
    pub(super) fn render(&self, context: &PageContext, question: &Markup) -> Markup {
        let mut counts = BTreeMap::<&str, u64>::new();
        for sum in chain!(&self.categories, &self.income, &self.left_out).flatten() {
            *counts.entry(&sum.unit).or_default() += sum.count;
        }

        let currencies = counts.keys().sorted_by_key(|unit| Reverse(counts[*unit]));
        html! {
            @if !self.is_empty() {
                (self.choice())
                @if counts.is_empty() {
                    p { (msg!("insights-nothing-then", when = self.view.chosen.when_text(&locale()))) }
                }
            }
            @for (place, unit) in currencies.enumerate() {
                (self.in_currency(context, unit, place == 0))
                @if place == 0 { (question) }
            }
            @for series in Series::by_unit(&self.future) {
                p { (msg!("insights-future", count = series.count(), amount = total(&series, "category", FUTURE))) }
            }
        }
    }

    /// Renders links to each year, and to the months of the chosen one.
    fn choice(&self) -> Markup {
        let view = &self.view;
        let first = view.chosen.since.unwrap_or(view.last);
        let whole_year = Period::year(first);
        let years: BTreeSet<Date> = self
            .months
            .iter()
            .map(|month| month.first_of_year())
            .collect();
        html! {
            nav.periods aria-label=(say_text("insights-choose")) {
                div.local {
                    @for year in years {
                        a href=(Period::year(year).insights_url().as_str())
                            aria-current=[(year.year() == first.year()).then_some("true")]
                        { (year.year()) }
                    }
                }
                div.months {
                    @for one in (0..12).map(|later| months_before(first.first_of_year(), -later)) {
                        @let short = short_month(one);
                        @if self.months.contains(&one) {
                            @let month = Period::month(one);
                            @let name = with_screen_reader_text(short.render(), one.year());
                            (nav_link(month.insights_url(), view.chosen == month, name))
                        } @else {
                            span.soft aria-hidden="true" { (short) }
                        }
                    }
                    (nav_link(whole_year.insights_url(), view.chosen == whole_year, say("insights-whole-year")))
                }
            }
        }
    }

    fn in_currency(&self, context: &PageContext, unit: &str, is_first: bool) -> Markup {
        let view = &self.view;
        let [categories, income, left_out] =
            [&self.categories, &self.income, &self.left_out].map(|pair| groups(pair, unit));
        let sum = |groups: &Groups<'_>, side: usize| {
            groups
                .values()
                .filter_map(|amounts| amounts[side])
                .sum1::<Decimal>()
        };

        // A rare currency would otherwise have a title about nothing.
        let side =
            usize::from(!is_first && sum(&categories, 0).is_none() && !categories.is_empty());
        let period = [view.chosen, view.beside][side];
        let amount = sum(&categories, side).unwrap_or_default();
        let figure = payments_link(
            &period.payments_url(unit),
            locale().money(amount.abs(), unit),
        );
        html! {
            section.part {
                h2 { (period.spending_title(&locale(), figure, amount < Decimal::ZERO)) }
                @if let Some(earned) = sum(&income, 0) {
                    @let payments = view.chosen.payments_url(unit).with_param("category", INCOME);
                    @let amount = payments_link(&payments, locale().money(earned, unit));
                    p { (msg!("insights-came-in", amount, when = view.chosen.when_text(&locale()))) }
                }
                @if unit.is_empty() { (paragraph("insights-no-currency")) }
                (self.chart(unit))
            }
            div.tables {
                @if !categories.is_empty() {
                    div.part {
                        (self.by_group(&categories, unit, "insights-by-category", "insights-column-category"))
                        p.soft.small {
                            (say("insights-guessed")) " " (say("insights-open-to-correct"))
                            @if categories.contains_key(CARD) { " " (say("insights-card")) }
                        }
                    }
                }
                (self.companies(context, unit))
                @if !left_out.is_empty() {
                    div.part {
                        (self.by_group(&left_out, unit, "insights-left-out", "insights-column-why"))
                        (footnote("insights-left-out-guessed"))
                    }
                }
                @if !income.is_empty() {
                    div.part {
                        (self.by_group(&income, unit, "insights-income", "insights-column-category"))
                        (self.by_payee(&named(&self.payers, unit), Some(INCOME)))
                    }
                }
            }
        }
    }

    fn chart(&self, unit: &str) -> Markup {
        let periods = Series {
            unit,
            group: "",
            sums: of_unit(&self.by_month, unit).collect(),
        }
        .periods();
        let firsts: Vec<Date> = twelve_months(self.view.last, &periods).collect();
        if firsts.len() < 2 {
            return Markup::default();
        }

        // The newest month may be incomplete, so the average leaves it out.
        let is_whole = |first: &&Date| self.months.last() != Some(first);
        let whole: Vec<Decimal> = firsts
            .iter()
            .filter(is_whole)
            .filter_map(|first| periods.get(first))
            .copied()
            .collect();
        let average = (whole.len() > 1)
            .then(|| (whole.iter().sum::<Decimal>() / Decimal::from(whole.len())).round_dp(2));
        let written = |amount| locale().money(amount, unit);
        let note = if firsts.iter().all(|first| is_whole(&first)) {
            "insights-average-all"
        } else {
            "insights-average"
        };

        let chart = Chart {
            caption: say_text("insights-by-month"),
            titles: titles(&["month", "spent"]),
            columns: firsts
                .iter()
                .map(|first| Column::month(*first, &periods))
                .collect(),
            average,
            note: average.map(|average| say_text(msg!(note, amount = written(average)))),
            written: &written,
        };

        let links: Vec<Url> = firsts
            .iter()
            .map(|first| Period::month(*first).payments_url(unit))
            .collect();
        chart.draw_linked(&links, &|place| self.view.chosen.contains(firsts[place]))
    }

    /// Renders each group's sum in the chosen period and in the one beside it, the largest first.
    fn by_group(&self, groups: &Groups<'_>, unit: &str, caption: impl Title, head: &str) -> Markup {
        let groups = groups
            .iter()
            .sorted_by_key(|(_, amounts)| Reverse(*amounts))
            .collect_vec();
        let most = match groups.first() {
            Some((_, amounts)) if groups.len() > 1 => amounts[0].unwrap_or_default(),
            _ => Decimal::ZERO,
        };
        let rows = groups.iter().map(|(group, amounts)| {
            let periods = [self.view.chosen, self.view.beside];
            let links =
                periods.map(|period| period.payments_url(unit).with_param("category", group));
            let cells = amounts.iter().zip(&links).map(|(amount, link)| {
                amount.map_or_else(
                    || "–".render(),
                    |amount| payments_link(link, locale().money(amount, unit)),
                )
            });
            let name = link_to(
                &links[usize::from(amounts[0].is_none())],
                group_name(&locale(), group).render(),
            );
            (
                with_share(&name, amounts[0].unwrap_or_default(), most),
                cells.collect(),
            )
        });
        table(caption, &self.view.heads(head), rows.collect())
    }

    fn companies(&self, context: &PageContext, unit: &str) -> Markup {
        let all = named(&self.payees, unit);
        let shown = shown_payees(context);
        let page = all
            .get(shown.start..shown.end.min(all.len()))
            .unwrap_or_default();
        html! {
            @if !page.is_empty() {
                div.part {
                    (self.by_payee(page, None))
                    @if context.query.has("companies") {
                        (context.pager(all.len()))
                    } @else if all.len() > LARGEST {
                        (link_line(
                            self.view.chosen.insights_url().with_param("companies", "all"),
                            "insights-all-companies"
                        ))
                    }
                }
            }
        }
    }

    /// Renders who got the chosen period's spending, or who paid it with the category of income.
    fn by_payee(&self, sums: &[&SumJson], category: Option<&str>) -> Markup {
        let Some(most) = sums.first().map(|sum| parse_number(&sum.value)) else {
            return Markup::default();
        };

        let row = |sum: &&SumJson| {
            let link = self
                .view
                .chosen
                .payments_url(&sum.unit)
                .with_param("payee", &sum.group)
                .with_optional_param("category", category);
            let name =
                html! { a.yours href=(payee_company_path(&sum.group)) { (bdi(&sum.group)) } };
            let amount = parse_number(&sum.value);
            let most = if sums.len() > 1 { most } else { Decimal::ZERO };
            (
                with_share(&name, amount, most),
                vec![payments_link(&link, locale().money(amount, &sum.unit))],
            )
        };

        let [caption, head] = match category {
            None => ["insights-by-company", "insights-column-company"],
            Some(_) => ["insights-by-payer", "insights-column-payer"],
        };
        table(
            caption,
            &self.view.heads(head)[..2],
            sums.iter().map(row).collect(),
        )
    }
}

/// Each group's sum in the chosen period, and in the one beside it.
type Groups<'s> = BTreeMap<&'s str, [Option<Decimal>; 2]>;

fn groups<'s>(pair: &'s [Vec<SumJson>], unit: &'s str) -> Groups<'s> {
    let mut groups = Groups::new();
    for (side, sums) in pair.iter().enumerate() {
        for sum in of_unit(sums, unit) {
            groups.entry(&sum.group).or_default()[side] = Some(parse_number(&sum.value));
        }
    }
    groups
}

/// The places of the companies on this page.
fn shown_payees(context: &PageContext) -> std::ops::Range<usize> {
    if context.query.has("companies") {
        context.page_offset()..context.page_offset() + LINES_PER_PAGE
    } else {
        0..LARGEST
    }
}

fn of_unit<'s>(sums: &'s [SumJson], unit: &'s str) -> impl Iterator<Item = &'s SumJson> {
    sums.iter().filter(move |sum| sum.unit == unit)
}

/// The sums of the payees that have a name.
fn named<'s>(sums: &'s [SumJson], unit: &'s str) -> Vec<&'s SumJson> {
    of_unit(sums, unit)
        .filter(|sum| !sum.group.is_empty())
        .collect()
}

/// Renders a name above a stroke whose length shows its part of the largest amount.
fn with_share(name: &Markup, amount: Decimal, most: Decimal) -> Markup {
    html! {
        (name)
        @if amount > Decimal::ZERO && most > Decimal::ZERO {
            svg.share aria-hidden="true" { rect width={ (share(amount, most, 100).max(1)) "%" } height="4" rx="2" {} }
        }
    }
}
