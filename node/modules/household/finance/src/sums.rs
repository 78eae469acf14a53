//! Adds up payments, and lists the payments behind each sum.
//!
//! One [`Filter`] serves both, so a list always adds up to its figure. Each month's sums are made
//! once, with the books. Only a request that cuts a month, or that names payees, reads single
//! payments.

#[cfg(test)]
mod tests;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    ops::{Range, RangeInclusive},
};

use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;
use strum::VariantArray;

use super::{Books, FUTURE, OWN_TRANSFER, Payment, REPAID};
use crate::payee::category;

/// The category of all income.
pub const INCOME: &str = "income";
/// The category of refunds where they are listed by themselves. In spending, each has the category
/// of its purchase.
pub const REFUNDS: &str = "refunds";
/// The categories that are no spending.
pub const NON_SPENDING_CATEGORIES: [&str; 5] = [INCOME, REFUNDS, OWN_TRANSFER, REPAID, FUTURE];

/// Every category that can be asked for, those of spending first.
pub fn categories() -> impl Iterator<Item = &'static str> {
    category::ALL
        .into_iter()
        .chain([category::TRANSFERS, category::CARD, category::OTHER])
        .chain(NON_SPENDING_CATEGORIES)
}

/// What is added up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flow {
    /// Payments, less refunds.
    Spending,
    Income,
    /// Refunds, and debits that are no spending. Both are positive here.
    Excluded,
}

impl Flow {
    /// The flow to which a category belongs.
    #[must_use]
    pub fn for_category(category: &str) -> Self {
        match category {
            INCOME => Self::Income,
            _ if NON_SPENDING_CATEGORIES.contains(&category) => Self::Excluded,
            _ => Self::Spending,
        }
    }

    /// The lists of the books whose payments make up this flow.
    const fn lists(self) -> &'static [PaymentList] {
        match self {
            Self::Spending => &[PaymentList::Refunds, PaymentList::Payments],
            Self::Income => &[PaymentList::Income],
            Self::Excluded => &[PaymentList::Refunds, PaymentList::Excluded],
        }
    }
}

/// Which payments count. A part that is `None` lets all through.
#[derive(Clone, Debug)]
pub struct Filter {
    pub flow: Flow,
    pub days: RangeInclusive<Date>,
    pub category: Option<String>,
    /// Exact names, as [`Books::payees`] gives them.
    pub payees: Option<BTreeSet<String>>,
    /// An empty one means the payments whose file names no currency.
    pub currency: Option<String>,
    /// Only the payments at these indexes in [`Books::payments`], oldest first, as a contract lists
    /// them. They take precedence over `payees`.
    pub payment_indexes: Option<Vec<usize>>,
}

impl Filter {
    /// Creates a filter that matches every payment of `flow` within `days`.
    #[must_use]
    pub const fn new(flow: Flow, days: RangeInclusive<Date>) -> Self {
        Self {
            flow,
            days,
            category: None,
            payees: None,
            currency: None,
            payment_indexes: None,
        }
    }

    /// Whether the filter covers whole calendar months and selects no payees or single payments, so
    /// that the cached monthly sums can answer it.
    fn is_whole_months_of_all_payees(&self) -> bool {
        let last_day = *self.days.end();
        let is_whole_months = self.days.start().day() == 1 && last_day == last_day.last_of_month();
        is_whole_months && self.payees.is_none() && self.payment_indexes.is_none()
    }

    /// Whether a line has the filter's category and currency.
    fn matches_line(&self, line: &Line<'_>) -> bool {
        let has_category = self
            .category
            .as_deref()
            .is_none_or(|category| category == line.category);
        let has_currency = self
            .currency
            .as_deref()
            .is_none_or(|currency| currency == &*line.payment.currency);
        has_category && has_currency
    }
}

/// The length of the periods that get a sum each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeriodLength {
    Day,
    Month,
    Year,
    /// One period for all days.
    Whole,
}

impl PeriodLength {
    /// The first and the last day of the period around a day.
    #[must_use]
    pub fn period_containing(self, day: Date) -> (Date, Date) {
        match self {
            Self::Day => (day, day),
            Self::Month => (day.first_of_month(), day.last_of_month()),
            Self::Year => (day.first_of_year(), day.last_of_year()),
            Self::Whole => (Date::MIN, Date::MAX),
        }
    }
}

/// What gets a sum of its own, besides each period and each currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupBy {
    Nothing,
    Category,
    /// Payments without a payee have an empty name.
    Payee,
}

impl GroupBy {
    /// The name of the group that a line is summed in.
    fn name_for<'b>(self, line: &Line<'b>) -> &'b str {
        match self {
            Self::Nothing => "",
            Self::Category => line.category,
            Self::Payee => line.payment.payee_name(),
        }
    }
}

/// A payment as it counts in its flow.
pub struct Line<'b> {
    pub payment: &'b Payment,
    pub category: &'static str,
    /// Negative for a refund among spending.
    pub amount: Decimal,
}

/// The sum of one period, currency and group.
#[derive(Debug, PartialEq, Eq)]
pub struct Total<'b> {
    pub period: (Date, Date),
    pub currency: &'b str,
    pub group: &'b str,
    pub amount: Decimal,
    /// The number of lines that were added.
    pub count: u64,
    /// The number of refunds that were subtracted.
    pub refunds: u64,
}

impl Total<'_> {
    /// Counts one more amount.
    pub fn add(&mut self, amount: Decimal) {
        self.amount += amount;
        self.count += 1;
    }
}

/// Totals that are being added up, in the order of their period, currency and group.
#[derive(Default)]
pub struct Totals<'b>(BTreeMap<((Date, Date), &'b str, &'b str), Total<'b>>);

impl<'b> Totals<'b> {
    /// The total of this period, currency and group. A new one is zero.
    pub fn entry(
        &mut self,
        period: (Date, Date),
        currency: &'b str,
        group: &'b str,
    ) -> &mut Total<'b> {
        let zero = Total {
            period,
            currency,
            group,
            amount: Decimal::ZERO,
            count: 0,
            refunds: 0,
        };
        self.0.entry((period, currency, group)).or_insert(zero)
    }

    /// The totals, in the order of their period, currency and group.
    pub fn into_vec(self) -> Vec<Total<'b>> {
        self.0.into_values().collect()
    }
}

/// One of the lists of payments in the [`Books`].
#[derive(Clone, Copy, VariantArray)]
enum PaymentList {
    Payments,
    Refunds,
    Income,
    Excluded,
}

impl PaymentList {
    fn payments(self, books: &Books) -> &[Payment] {
        match self {
            Self::Payments => &books.payments,
            Self::Refunds => &books.refunds,
            Self::Income => &books.income,
            Self::Excluded => &books.excluded,
        }
    }

    /// Makes the line for `amount` of this list as `flow` shows it. A refund is negative in
    /// spending and keeps its purchase's category. Other refunds and all income get a fixed
    /// category.
    fn to_line(self, flow: Flow, payment: &Payment, amount: Decimal) -> Line<'_> {
        let (category, amount) = match (self, flow) {
            (Self::Refunds, Flow::Spending) => (payment.category, -amount),
            (Self::Refunds, _) => (REFUNDS, amount),
            (Self::Income, _) => (INCOME, amount),
            _ => (payment.category, amount),
        };
        Line {
            payment,
            category,
            amount,
        }
    }
}

/// The sum of similar payments in one month.
#[derive(Clone, Copy)]
struct MonthlySum {
    /// The index of the first of them, which shows the month and what they have in common.
    first_index: u32,
    count: u32,
    amount: Decimal,
}

/// The monthly sums of one list, oldest first.
#[derive(Default)]
struct MonthlySums {
    by_category: Vec<MonthlySum>,
    /// Each category of a payee has its own.
    by_payee: Vec<MonthlySum>,
    /// The indexes of each payee's payments, by its name.
    indexes_by_payee: HashMap<String, Vec<u32>>,
}

/// The monthly sums of all lists.
#[derive(Default)]
pub(super) struct Sums([MonthlySums; PaymentList::VARIANTS.len()]);

impl Sums {
    pub(super) fn from_books(books: &Books) -> Self {
        Self(std::array::from_fn(|index| {
            MonthlySums::from_payments(PaymentList::VARIANTS[index].payments(books))
        }))
    }
}

impl MonthlySums {
    /// Sums payments, which are sorted by day, for each month by payee and by category, and indexes
    /// them by payee.
    fn from_payments(payments: &[Payment]) -> Self {
        let singles = (0..payments.len()).map(|index| single_payment_sum(payments, index));
        let by_payee = merge_sums(payments, singles, Payment::payee_name);
        let by_category = merge_sums(payments, by_payee.iter().copied(), |_| "");

        let places = payments
            .iter()
            .zip(0..)
            .filter_map(|(payment, index)| Some((&payment.payee.as_ref()?.name, index)))
            .into_group_map()
            .into_iter()
            .map(|(name, indexes)| (name.clone(), indexes))
            .collect();
        Self {
            by_category,
            by_payee,
            indexes_by_payee: places,
        }
    }
}

fn single_payment_sum(payments: &[Payment], index: usize) -> MonthlySum {
    MonthlySum {
        first_index: index as u32,
        count: 1,
        amount: payments[index].amount,
    }
}

/// Adds up the partial sums that have the same month, currency, category and `group`. `parts` must
/// come oldest first, and their indexes refer to `payments`.
fn merge_sums(
    payments: &[Payment],
    parts: impl Iterator<Item = MonthlySum>,
    group: fn(&Payment) -> &str,
) -> Vec<MonthlySum> {
    let mut sums: Vec<MonthlySum> = Vec::new();
    let mut index_by_key = HashMap::new();
    let mut month_end = Date::MIN;
    for part in parts {
        let payment = &payments[part.first_index as usize];
        if payment.day > month_end {
            month_end = payment.day.last_of_month();
            index_by_key.clear();
        }

        let index = *index_by_key
            .entry((&payment.currency, payment.category, group(payment)))
            .or_insert(sums.len());
        match sums.get_mut(index) {
            Some(sum) => {
                sum.count += part.count;
                sum.amount += part.amount;
            }
            None => sums.push(part),
        }
    }

    sums.shrink_to_fit();
    sums
}

/// The indexes of the items on these days, in a list that is sorted by day.
fn index_range<T>(
    items: &[T],
    days: &RangeInclusive<Date>,
    day: impl Fn(&T) -> Date,
) -> Range<usize> {
    let start = items.partition_point(|item| day(item) < *days.start());
    let end = items.partition_point(|item| day(item) <= *days.end());
    start..end.max(start)
}

impl Books {
    /// The sums of what passes the filter, ordered by period, currency and group.
    #[must_use]
    pub fn totals(&self, filter: &Filter, step: PeriodLength, group: GroupBy) -> Vec<Total<'_>> {
        let mut totals = Totals::default();
        for &list in filter.flow.lists() {
            let payments = list.payments(self);
            for sum in self.partial_sums(list, filter, step, group) {
                let line =
                    list.to_line(filter.flow, &payments[sum.first_index as usize], sum.amount);
                if !filter.matches_line(&line) {
                    continue;
                }

                let period = step.period_containing(line.payment.day);
                let total = totals.entry(period, &line.payment.currency, group.name_for(&line));
                total.amount += line.amount;
                if line.amount.is_sign_negative() {
                    total.refunds += u64::from(sum.count);
                } else {
                    total.count += u64::from(sum.count);
                }
            }
        }
        totals.into_vec()
    }

    /// The sums of one list that have the filter's days and payees. They are the cached monthly
    /// sums if those are detailed enough, and single payments otherwise.
    fn partial_sums(
        &self,
        list: PaymentList,
        filter: &Filter,
        step: PeriodLength,
        group: GroupBy,
    ) -> Box<dyn Iterator<Item = MonthlySum> + '_> {
        let payments = list.payments(self);
        if step == PeriodLength::Day || !filter.is_whole_months_of_all_payees() {
            return Box::new(
                self.matching_indexes(list, filter)
                    .map(move |index| single_payment_sum(payments, index)),
            );
        }

        let monthly = &self.sums.0[list as usize];
        let sums = if group == GroupBy::Payee {
            &monthly.by_payee
        } else {
            &monthly.by_category
        };
        let range = index_range(sums, &filter.days, |sum| {
            payments[sum.first_index as usize].day
        });
        Box::new(sums[range].iter().copied())
    }

    /// Up to `limit` of the payments that pass the filter, newest first, after the first `skip`.
    #[must_use]
    pub fn lines(&self, filter: &Filter, skip: usize, limit: usize) -> Vec<Line<'_>> {
        let mut lines = Vec::new();
        for &list in filter.flow.lists() {
            let payments = list.payments(self);
            let line =
                |index: usize| list.to_line(filter.flow, &payments[index], payments[index].amount);
            let matching = self
                .matching_indexes(list, filter)
                .map(line)
                .filter(|line| filter.matches_line(line));
            lines.extend(matching.take(skip.saturating_add(limit)));
        }

        lines.sort_by_key(|line| Reverse(line.payment.day));
        lines.into_iter().skip(skip).take(limit).collect()
    }

    /// The lines of these records on these days, whatever their flow. A refund is given as it
    /// counts in spending.
    #[must_use]
    pub fn lines_of_records(
        &self,
        records: &HashSet<&str>,
        days: &RangeInclusive<Date>,
    ) -> Vec<Line<'_>> {
        let mut lines = Vec::new();
        for &list in PaymentList::VARIANTS {
            let payments = list.payments(self);
            let in_range = payments[index_range(payments, days, |payment| payment.day)].iter();
            let found = in_range.filter(|payment| records.contains(&*payment.record));
            lines
                .extend(found.map(|payment| list.to_line(Flow::Spending, payment, payment.amount)));
        }
        lines.sort_by_key(|line| Reverse(line.payment.day));
        lines
    }

    /// The indexes of the payments with the filter's days and payees, newest first.
    fn matching_indexes(
        &self,
        list: PaymentList,
        filter: &Filter,
    ) -> Box<dyn Iterator<Item = usize>> {
        let range = index_range(list.payments(self), &filter.days, |payment| payment.day);
        if let Some(only) = &filter.payment_indexes {
            let is_listed =
                move |index: &usize| matches!(list, PaymentList::Payments) && range.contains(index);
            return Box::new(only.clone().into_iter().filter(is_listed).rev());
        }
        let Some(payees) = &filter.payees else {
            return Box::new(range.rev());
        };

        let of_payees = payees
            .iter()
            .filter_map(|name| self.sums.0[list as usize].indexes_by_payee.get(name));
        let indexes = of_payees
            .flatten()
            .map(|index| *index as usize)
            .filter(|index| range.contains(index));
        Box::new(indexes.sorted_unstable().rev())
    }

    /// The names of all who were paid or who paid. A name may be repeated.
    pub fn payees(&self) -> impl Iterator<Item = &str> {
        self.sums
            .0
            .iter()
            .flat_map(|monthly| monthly.indexes_by_payee.keys())
            .map(String::as_str)
    }

    /// Returns the names of the payees that a search for `name` means: the one with exactly this
    /// name, or else those that differ only in case, accents or punctuation, or else all whose
    /// names contain these words.
    #[must_use]
    pub fn find_payees(&self, name: &str) -> BTreeSet<String> {
        let all_sums = &self.sums.0;
        if all_sums
            .iter()
            .any(|monthly| monthly.indexes_by_payee.contains_key(name))
        {
            return BTreeSet::from([name.to_owned()]);
        }

        // The spaces make sure that only whole words match.
        let words = format!(
            " {} ",
            allod_text::names::key(self.corrections.display_name(name))
        );
        let keyed = self
            .payees()
            .map(|name| (format!(" {} ", allod_text::names::key(name)), name));
        let found: Vec<_> = keyed.filter(|(key, _)| key.contains(&words)).collect();

        let is_exact = found.iter().any(|(key, _)| *key == words);
        found
            .into_iter()
            .filter(|(key, _)| !is_exact || *key == words)
            .map(|(_, name)| name.to_owned())
            .collect()
    }
}
