//! Shows what the person owes. Every sum comes from the API, so that all screens agree.

use allod_api::{OwedAmountJson, OwedJson, OwedSumJson};
use allod_household_wording::statements::as_of;
use allod_page::{computer::amounts::money, framework::parts::*};
use maud::Html;

use super::bill::{LIST_PATH, join_with_dots};

/// Renders a sum's amounts, one for each currency.
pub fn render_amounts(sum: &OwedSumJson) -> Html {
    render_money(&sum.amounts)
}

pub fn render_money(amounts: &[OwedAmountJson]) -> Html {
    let amounts = amounts
        .iter()
        .map(|part| money(&part.amount, &part.currency));
    join_short_list(amounts)
}

/// A sum's figure, which never says "Nothing" while `uncounted` bills may belong to it.
fn build_figure(label: impl Phrase, sum: &OwedSumJson, uncounted: u64) -> Figure {
    if sum.count == 0 && uncounted == 0 {
        return Figure::new(label, say("label-nothing"));
    }
    if sum.count == 0 {
        let hint = msg!("documents-uncounted", count = uncounted);
        return Figure::new(label, say("documents-tag-check")).hint(hint);
    }

    let mut hints = vec![say(msg!("documents-count", count = sum.count))];
    if uncounted > 0 {
        hints.push(say(msg!("documents-uncounted-more", count = uncounted)));
    }
    let value = if sum.amounts.is_empty() {
        say("documents-tag-no-amount")
    } else {
        render_amounts(sum)
    };
    Figure::new(label, value).hint(join_with_dots(hints))
}

/// The figure "To pay", and "Overdue" unless Allod can't tell whether any bill is.
pub fn main_figures(owed: &OwedJson) -> Vec<Figure> {
    let uncounted = owed.in_doubt.count + owed.earlier.count;
    let to_pay = link_to(LIST_PATH, "documents-tag-to-pay");
    let mut figures = vec![build_figure(to_pay, &owed.total, uncounted)];

    let overdue = build_figure(link_to(LIST_PATH, "label-overdue"), &owed.overdue, 0);
    if owed.overdue.count > 0 {
        figures.push(overdue.late());
    } else if uncounted == 0 && owed.awaiting_statement.count == 0 {
        figures.push(overdue);
    }

    let dated = |figure: Figure| figure.remark(as_of(&locale(), owed.as_of.as_deref()));
    figures.into_iter().map(dated).collect()
}

/// The lines below a table of bills: what is to pay by hand, and what stands apart from that.
pub fn table_lines(owed: &OwedJson) -> Vec<TableLine> {
    let lines = [
        (TableLine::new("documents-total"), &owed.total),
        (TableLine::new("documents-later"), &owed.later),
        (TableLine::new("documents-by-debit"), &owed.by_debit),
        (TableLine::new("documents-tag-credit"), &owed.credit),
    ];
    lines
        .into_iter()
        .filter(|(_, sum)| !sum.amounts.is_empty())
        .map(|(line, sum)| line.cell("").cell("").number(render_amounts(sum)))
        .collect()
}
