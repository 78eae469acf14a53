//! The spending and the income of one month or year, by category and by company. Each figure leads
//! to its payments.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use allod_api::{LEFT_OUT, ListSums, SumGroup, SumJson, SumPeriod};
use allod_finance::{CARD, FUTURE, covered_share, sums::INCOME};
use allod_household_wording::insights::{figures::Series, period::Period};
use allod_messages::figures::{
    group_name, months_before, parse_day, parse_number, payments_link, share,
};
use allod_page::{
    computer::{
        chart::{Chart, Column, short_month, twelve_months},
        links::payee_link,
    },
    framework::{LINES_PER_PAGE, PageContext, PageError, parts::*},
};
use itertools::{Itertools, chain};
use jiff::civil::Date;
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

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
    fn from_query(context: &PageContext, newest: Date) -> Self {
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
}

/// All sums of the screen. Each pair holds those of the chosen period, and those of the one beside
/// it.
pub(super) struct Spending {
    view: View,
    /// The first days of all months in which anything moved.
    months: BTreeSet<Date>,
    /// The days with spending in the first two months, which show where the statements begin.
    first_days: BTreeSet<Date>,
    by_month: Vec<SumJson>,
    future: Vec<SumJson>,
    categories: [Vec<SumJson>; 2],
    income: [Vec<SumJson>; 2],
    left_out: [Vec<SumJson>; 2],
    payees: Vec<SumJson>,
    payers: Vec<SumJson>,
}

impl Spending {
    pub(super) async fn load(context: &PageContext) -> Result<Self, PageError> {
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

        let mut first_days = BTreeSet::new();
        if let Some(&first) = months.first() {
            let start = Period::between(first, months_before(first, -1).last_of_month());
            let daily = start.list_sums().group(SumGroup::None).by(SumPeriod::Day);
            let sums = context.list_first_page(daily).await?;
            first_days.extend(sums.iter().map(|sum| parse_day(&sum.from)));
        }

        let view = View::from_query(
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
            first_days,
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

    /// Renders the figures in each currency. `question` follows those in the main one.
    pub(super) fn render(&self, context: &PageContext, question: &Html) -> Html {
        let mut counts = BTreeMap::<&str, u64>::new();
        for sum in chain!(&self.categories, &self.income, &self.left_out).flatten() {
            *counts.entry(&sum.unit).or_default() += sum.count;
        }

        let mut currencies = counts.keys().sorted_by_key(|unit| Reverse(counts[*unit]));
        let choice = Card::untitled()
            .part(self.render_years())
            .padded(self.render_months());
        html! {
            @if let Some(unit) = currencies.next() {
                (choice)
                (figures(self.build_figures(unit, self.view.chosen)))
                (Card::new("insights-by-month").part(self.render_chart(unit)))
                (self.render_tables(context, unit))
                (question)
            } @else {
                @let text = msg!("insights-nothing-then", when = self.view.chosen.when_text(&locale()));
                (choice.part(empty_state(Icon::Chart, text, Html::default())))
            }
            @for unit in currencies { (self.render_other_currency(context, unit)) }
            @for series in Series::by_unit(&self.future) { (render_future(&series)) }
        }
    }

    fn render_other_currency(&self, context: &PageContext, unit: &str) -> Html {
        // A rare currency would otherwise have figures about nothing.
        let is_only_beside = sum_in(&self.categories[0], unit).is_none()
            && sum_in(&self.categories[1], unit).is_some();
        let period = if is_only_beside {
            self.view.beside
        } else {
            self.view.chosen
        };
        html! {
            h2 {
                @if unit.is_empty() { (say("insights-without-currency")) }
                @else { (msg!("insights-in-currency", unit)) }
            }
            (figures(self.build_figures(unit, period)))
            (Card::new("insights-by-month").part(self.render_chart(unit)))
            (self.render_tables(context, unit))
        }
    }

    /// The first day of the chosen period's year.
    fn chosen_year(&self) -> Date {
        self.view
            .chosen
            .since
            .unwrap_or(self.view.last)
            .first_of_year()
    }

    fn render_years(&self) -> Html {
        let years: BTreeSet<Date> = self
            .months
            .iter()
            .map(|month| month.first_of_year())
            .collect();
        let links = years
            .into_iter()
            .map(|year| (Period::year(year).insights_url(), year.year().to_html()));
        tabs(
            "insights-column-year",
            Period::year(self.chosen_year()).insights_url().as_str(),
            links,
        )
    }

    /// Renders links to the months of the chosen year, and to the whole of it.
    fn render_months(&self) -> Html {
        let whole_year = Period::year(self.chosen_year());
        html! {
            nav.months aria-label=(say_text("insights-column-month")) {
                @for first in (0..12).map(|later| months_before(self.chosen_year(), -later)) {
                    @let short = short_month(first);
                    @if self.months.contains(&first) {
                        @let month = Period::month(first);
                        @let name = with_screen_reader_text(short.to_html(), first.year());
                        (nav_link(month.insights_url(), self.view.chosen == month, name))
                    } @else {
                        span.soft aria-hidden="true" { (short) }
                    }
                }
                (nav_link(whole_year.insights_url(), self.view.chosen == whole_year, say("insights-whole-year")))
            }
        }
    }

    /// What was spent in `period`, what came in, and the average month.
    fn build_figures(&self, unit: &str, period: Period) -> Vec<Figure> {
        let locale = locale();
        let side = usize::from(period != self.view.chosen);
        let spent = sum_in(&self.categories[side], unit).unwrap_or_default();
        let label = if spent < Decimal::ZERO {
            "insights-got-back"
        } else {
            "insights-column-spent"
        };
        let link = payments_link(&period.payments_url(unit), locale.money(spent.abs(), unit));
        let mut figures =
            vec![Figure::new(label, link).hint(period.so_far_text(&locale).to_html())];

        if let Some(earned) = sum_in(&self.income[side], unit) {
            let url = period.payments_url(unit).with_param("category", INCOME);
            figures.push(Figure::new(
                "insights-income",
                payments_link(&url, locale.money(earned, unit)),
            ));
        }
        if let Some(average) = self.average(unit) {
            figures.push(Figure::new("insights-average", locale.money(average, unit)));
        }
        figures
    }

    /// What was spent in each month, by its first day.
    fn spent_by_month(&self, unit: &str) -> BTreeMap<Date, Decimal> {
        let series = Series {
            unit,
            group: "",
            sums: of_unit(&self.by_month, unit).collect(),
        };
        series.periods()
    }

    /// The average of the chart's months. It leaves out the newest month, which may be incomplete.
    /// The oldest counts for the share of its days that the statements cover.
    fn average(&self, unit: &str) -> Option<Decimal> {
        let spent = self.spent_by_month(unit);
        let whole_months =
            twelve_months(self.view.last, &spent).filter(|first| self.months.last() != Some(first));
        let firsts = whole_months
            .filter(|first| spent.contains_key(first))
            .collect_vec();
        if firsts.len() < 2 {
            return None;
        }

        let mut total = Decimal::ZERO;
        let mut covered = Decimal::ZERO;
        for first in &firsts {
            total += spent[first];
            covered += if self.months.first() == Some(first) {
                covered_share(*first, &self.first_days)
            } else {
                Decimal::ONE
            };
        }
        Some((total / covered).round_dp(2))
    }

    fn render_tables(&self, context: &PageContext, unit: &str) -> Html {
        let categories = group_pair(&self.categories, unit);
        let mut by_category =
            Card::new("insights-by-category").part(self.build_group_table(&categories, unit));
        if categories.contains_key(CARD) {
            by_category = by_category.footer(footnote("insights-card"));
        }

        let left_out = self.build_group_table(&group_pair(&self.left_out, unit), unit);
        let payers = self.build_payee_table(&named(&self.payers, unit), Some(INCOME));
        even_sides(
            html! { (by_category) (Card::new("insights-left-out").part(left_out)) },
            html! { (self.build_payees_card(context, unit)) (Card::new("insights-income").part(payers)) },
        )
    }

    fn render_chart(&self, unit: &str) -> Html {
        let spent = self.spent_by_month(unit);
        let firsts = twelve_months(self.view.last, &spent).collect_vec();
        if firsts.len() < 2 {
            return Html::default();
        }

        let chart = Chart {
            caption: say_text("insights-by-month"),
            titles: vec![
                say_text("insights-column-month"),
                say_text("insights-column-spent"),
            ],
            columns: firsts
                .iter()
                .map(|first| Column::month(*first, &spent))
                .collect(),
            average: self.average(unit),
            note: None,
            written: &|amount| locale().money(amount, unit),
        };
        let links = firsts
            .iter()
            .map(|first| Period::month(*first).payments_url(unit))
            .collect_vec();
        chart.draw_linked(&links, &|index| self.view.chosen.contains(firsts[index]))
    }

    /// Builds the table of each group's sum in the chosen period and in the one beside it, the
    /// largest first.
    fn build_group_table(&self, groups: &Groups<'_>, unit: &str) -> Table {
        let View { chosen, beside, .. } = self.view;
        let largest = largest_of(
            groups
                .values()
                .map(|[amount, _]| amount.unwrap_or_default()),
        );
        let build_line = |(group, [amount, amount_beside]): (&&str, &[Option<Decimal>; 2])| {
            let url_of = |period: Period| period.payments_url(unit).with_param("category", group);
            let render_cell = |period: Period, amount: Option<Decimal>| match amount {
                Some(amount) => payments_link(&url_of(period), locale().money(amount, unit)),
                None => "–".to_html(),
            };

            let url = url_of(if amount.is_some() { chosen } else { beside });
            let name = link_to(url, group_name(&locale(), group).to_html());
            TableLine::new(with_share(&name, amount.unwrap_or_default(), largest))
                .cell(render_cell(beside, *amount_beside))
                .number(render_cell(chosen, *amount))
        };

        Table::new("insights-by-category", "insights-column-category")
            .number_column(column_title(beside))
            .number_column(column_title(chosen))
            .lines(
                groups
                    .iter()
                    .sorted_by_key(|(_, amounts)| Reverse(*amounts))
                    .map(build_line),
            )
    }

    fn build_payees_card(&self, context: &PageContext, unit: &str) -> Card {
        let payees = named(&self.payees, unit);
        let shown = shown_payees(context);
        let page = payees
            .get(shown.start..shown.end.min(payees.len()))
            .unwrap_or_default();

        let card = Card::new("insights-by-company").part(self.build_payee_table(page, None));
        if context.query.has("companies") {
            card.footer(context.pager(payees.len()))
        } else if payees.len() > LARGEST {
            card.link(
                self.view
                    .chosen
                    .insights_url()
                    .with_param("companies", "all"),
                "page-see-all",
            )
        } else {
            card
        }
    }

    /// Builds the table of who got the chosen period's spending, or with the category of income, of
    /// who paid that.
    fn build_payee_table(&self, sums: &[&SumJson], category: Option<&str>) -> Table {
        let largest = largest_of(sums.iter().map(|sum| parse_number(&sum.value)));
        let build_line = |sum: &&SumJson| {
            let url = self
                .view
                .chosen
                .payments_url(&sum.unit)
                .with_param("payee", &sum.group);
            let amount = parse_number(&sum.value);
            let link = payments_link(
                &url.with_optional_param("category", category),
                locale().money(amount, &sum.unit),
            );
            TableLine::new(with_share(&payee_link(&sum.group), amount, largest)).number(link)
        };

        let title = if category.is_some() {
            "insights-column-payer"
        } else {
            "insights-column-company"
        };
        Table::new(title, title)
            .number_column(column_title(self.view.chosen))
            .lines(sums.iter().map(build_line))
    }
}

fn column_title(period: Period) -> String {
    period
        .name(&locale())
        .unwrap_or_else(|| say_text("insights-column-twelve"))
}

/// Renders the line about payments that are dated in the future, and so in no sum yet.
fn render_future(series: &Series<'_>) -> Html {
    let url = Period::default()
        .payments_url(series.unit)
        .with_param("category", FUTURE);
    let amount = payments_link(&url, locale().money(series.total(), series.unit));
    footnote(msg!("insights-future", count = series.count(), amount))
}

/// The total in one currency, if there is any sum in it.
fn sum_in(sums: &[SumJson], unit: &str) -> Option<Decimal> {
    of_unit(sums, unit)
        .map(|sum| parse_number(&sum.value))
        .sum1()
}

/// The amount that the strokes of a table are measured against. A single line gets no stroke.
fn largest_of(amounts: impl ExactSizeIterator<Item = Decimal>) -> Decimal {
    if amounts.len() > 1 {
        amounts.max().unwrap_or_default()
    } else {
        Decimal::ZERO
    }
}

/// Each group's sum in the chosen period, and in the one beside it.
type Groups<'s> = BTreeMap<&'s str, [Option<Decimal>; 2]>;

fn group_pair<'s>(pair: &'s [Vec<SumJson>], unit: &'s str) -> Groups<'s> {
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
fn with_share(name: &Html, amount: Decimal, most: Decimal) -> Html {
    html! {
        (name)
        @if amount > Decimal::ZERO && most > Decimal::ZERO {
            svg.share aria-hidden="true" { rect width={ (share(amount, most, 100).max(1)) "%" } height="4" rx="2" {} }
        }
    }
}
