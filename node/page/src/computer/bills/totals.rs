//! What the person owes. A bill in doubt is in no total.

use std::collections::BTreeMap;

use allod_api::{BillState, Text};
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::bill::{Bill, LIST_PATH, Status, join_with_dots};
use crate::framework::parts::*;

/// The sum of some bills in each currency, and their number.
#[derive(Default)]
pub struct Sum {
    by_currency: BTreeMap<String, Decimal>,
    count: usize,
}

impl Sum {
    pub fn of<'a, 'b: 'a>(bills: impl IntoIterator<Item = &'a Bill<'b>>) -> Self {
        let mut sum = Self::default();
        for bill in bills {
            let amount = sum
                .by_currency
                .entry(bill.currency.as_text().to_owned())
                .or_default();
            *amount = amount.saturating_add(bill.main_amount());
            sum.count += 1;
        }
        sum
    }

    pub fn render_amounts(&self) -> Markup {
        join_short_list(
            self.by_currency
                .iter()
                .map(|(currency, amount)| locale().money(*amount, currency)),
        )
    }

    /// Its figure, which never says "Nothing" while `uncounted` bills may belong to it.
    fn figure(&self, label: impl Phrase, uncounted: usize) -> Figure {
        if self.count == 0 && uncounted == 0 {
            return Figure::new(label, say("label-nothing"));
        }
        if self.count == 0 {
            let hint = msg!("documents-uncounted", count = uncounted);
            return Figure::new(label, say("documents-tag-check")).hint(hint);
        }

        let mut hints = vec![say(msg!("documents-count", count = self.count))];
        if uncounted > 0 {
            hints.push(say(msg!("documents-uncounted-more", count = uncounted)));
        }
        Figure::new(label, self.render_amounts()).hint(join_with_dots(hints))
    }
}

#[derive(Default)]
pub struct Totals {
    /// This includes what is overdue.
    to_pay: Sum,
    overdue: Sum,
    debited: Sum,
    /// How many unpaid bills are in doubt.
    uncounted: usize,
    /// How many of those may be overdue.
    uncounted_late: usize,
    is_surely_late: bool,
}

impl Totals {
    pub fn of(bills: &[Bill<'_>]) -> Self {
        let is_debited =
            |bill: &&Bill<'_>| bill.status == Status::DirectDebit && bill.state == BillState::Due;
        let may_be_late =
            |bill: &&Bill<'_>| bill.due_withheld || bill.days_left().is_some_and(|days| days < 0);
        let uncounted = bills.iter().filter(|bill| bill.is_uncounted());
        Self {
            to_pay: Sum::of(bills.iter().filter(|bill| bill.is_to_pay())),
            overdue: Sum::of(bills.iter().filter(|bill| bill.status == Status::Overdue)),
            debited: Sum::of(bills.iter().filter(is_debited)),
            uncounted: uncounted.clone().count(),
            uncounted_late: uncounted.filter(may_be_late).count(),
            is_surely_late: bills.iter().any(Bill::is_surely_late),
        }
    }

    /// The figures "To pay" and "Overdue".
    pub fn main_figures(&self) -> [Figure; 2] {
        let to_pay = self
            .to_pay
            .figure(link_to(LIST_PATH, "documents-tag-to-pay"), self.uncounted);
        let overdue = self
            .overdue
            .figure(link_to(LIST_PATH, "label-overdue"), self.uncounted_late);
        if self.is_surely_late {
            [to_pay, overdue.late()]
        } else {
            [to_pay, overdue]
        }
    }

    /// The main figures, and that of the direct debits if there are any.
    pub fn all_figures(&self) -> Vec<Figure> {
        let mut figures = Vec::from(self.main_figures());
        if self.debited.count > 0 {
            figures.push(self.debited.figure("documents-by-debit", 0));
        }
        figures
    }

    /// The total below a table of bills, if anything is to pay.
    pub fn table_line(&self) -> Option<TableLine> {
        if self.to_pay.count == 0 {
            return None;
        }

        let scope = html! { @if self.debited.count > 0 { (say("documents-without-debits")) } };
        let line = TableLine::new("documents-total")
            .line(scope)
            .cell("")
            .cell("");
        Some(line.number(self.to_pay.render_amounts()))
    }
}
