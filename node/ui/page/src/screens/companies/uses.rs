//! The uses that a company has reported, by month and by purpose.

use allod_api::{UseMonthJson, UseTallyJson, UseTotalsJson};
use allod_messages::{letter_format, purpose_id};
use maud::{Html, html};

use crate::framework::{bdi, parts::*};

/// How many months the chart has room for.
const MONTHS_SHOWN: usize = 11;

/// Renders the disclosure with a company's uses, if it has reported any. Unusual use opens it, and
/// so does a link that leads to it.
pub(super) fn uses_fold(totals: &UseTotalsJson, is_linked_to: bool) -> Html {
    let Some(newest) = totals.months.last() else {
        return Html::default();
    };
    let usual_count = totals.exceeded_usual_count();

    html! {
        details.fold #used open[is_linked_to || usual_count.is_some()] {
            summary { (msg!("page-used-title", count = newest.count, month = month_name(newest))) }
            div.part {
                @if let Some(count) = usual_count { (paragraph(msg!("page-used-unusual", count))) }
                @if totals.months.len() > 1 { (monthly_chart(&totals.months)) }
                (tally_table(&totals.tallies))
                (footnote("page-used-counted"))
            }
        }
    }
}

fn month_name(month: &UseMonthJson) -> String {
    let first_day = format!("{}-01", month.month).parse().unwrap_or_default();
    letter_format::month_name(first_day, lang())
}

fn monthly_chart(months: &[UseMonthJson]) -> Html {
    let shown = &months[months.len().saturating_sub(MONTHS_SHOWN)..];
    let highest = shown.iter().map(|month| month.count).fold(1, u64::max);
    let column_width = 100.0 / MONTHS_SHOWN as f64;

    html! {
        figure.chart {
            svg height="150" role="img" aria-label=(say_text("page-used-chart")) {
                @for (index, month) in shown.iter().enumerate() {
                    @let height = (month.count * 100).div_ceil(highest);
                    @let left = column_width * (index + MONTHS_SHOWN - shown.len()) as f64;
                    @let middle = format!("{:.2}%", left + 4.5);
                    rect.bar.now[index + 1 == shown.len()] x=(format!("{:.2}%", left + 1.5)) y=(126 - height)
                        width="6%" height=(height) rx="2" {}
                    text.say x=(middle) y=(120 - height) { (month.count) }
                    text x=(middle) y="145" { (month_name(month).chars().take(3).collect::<String>()) }
                }
                line.axis x1="0" x2="100%" y1="126" y2="126" {}
            }
        }
    }
}

/// Renders the uses of the newest month.
fn tally_table(tallies: &[UseTallyJson]) -> Table {
    let line = |tally: &UseTallyJson| {
        let purpose = locale().find(&purpose_id(&tally.purpose));
        TableLine::new(selector_name(&tally.path))
            .line(tally.reason.as_deref().map(quoted).unwrap_or_default())
            .cell(bdi(purpose.as_deref().unwrap_or(&tally.purpose)))
            .number(tally.count)
    };
    Table::new("page-used-times", "page-used-what")
        .column("page-used-for")
        .number_column("page-used-times")
        .lines(tallies.iter().map(line))
}
