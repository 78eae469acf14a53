//! The instalments of a debt, and how much of it is to pay now.
//!
//! Payments settle the instalments in order. Of the open ones, those whose day has come count now.
//! If there is none, the next one does. An instalment from before the person's statements is taken
//! as paid, since nothing could ever show that it is.

use allod_api::InstalmentState;
use allod_text::{rhythm::Rhythm, time_text::days_between};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{BILL, Confirmations},
    transaction::Transaction,
};

/// An automatic payment comes at most this long before its day. An earlier one is last year's.
const EARLY_DAYS: i64 = 10;
/// A payment comes at most this long after the last instalment.
const LATE_DAYS: i64 = 60;
/// A payment this long before a bill shows a contract that was running already.
const RUNNING_DAYS: i64 = 45;
/// Payments show a plan of at most this many instalments, within this time after the bill.
const SHOWN_COUNT_MAX: usize = 12;
const SHOWN_WITHIN_DAYS: i64 = 400;
/// A bill for this many payments of a running contract is that contract's yearly bill. A smaller
/// multiple may be chance.
const YEARLY_COUNT_MIN: usize = 10;

/// The instalments of a debt.
#[derive(Clone)]
pub struct Plan {
    /// The day and the amount of each, in order. There are at least two.
    instalments: Vec<(Date, Decimal)>,
    /// Whether its days are known. Otherwise only their interval is.
    is_dated: bool,
    /// How many of them the person marked as paid.
    marked_count: usize,
}

/// Where each instalment of a debt stands.
pub struct Progress {
    pub instalments: Vec<Instalment>,
    /// Whether their days are known.
    pub is_dated: bool,
}

pub struct Instalment {
    pub day: Date,
    pub amount: Decimal,
    pub left: Decimal,
    pub state: InstalmentState,
}

impl Plan {
    /// The instalments that a debt's bill states.
    pub fn stated_by(debt: &Debt) -> Option<Self> {
        let bill = &debt.bill;
        let are_positive = bill.instalments.iter().all(|(_, it)| *it > Decimal::ZERO);
        if bill.category != BILL || bill.instalments.len() < 2 || !are_positive {
            return None;
        }

        let mut plan = Self {
            instalments: bill.instalments.clone(),
            is_dated: bill.due.is_some(),
            marked_count: 0,
        };
        if let Some(due) = bill.due
            && bill.is_due_typed
            && plan.days_from_nearest(due) > 0
        {
            plan.anchor(plan.nearest_to(due), due);
        }
        Some(plan)
    }

    /// Whether a payment is near enough to a debt to matter to [`Self::shown_by`].
    pub fn may_show(debt: &Debt, payment: &Transaction) -> bool {
        debt.first_day.is_some_and(|first| {
            (-RUNNING_DAYS..=SHOWN_WITHIN_DAYS).contains(&days_between(first, payment.day))
        })
    }

    /// The instalments that the `payments` to a debt's company show: they are equal, and some
    /// number of them makes up the debt. The first may be another amount.
    pub fn shown_by(debt: &Debt, mut payments: Vec<&Transaction>) -> Option<Self> {
        if debt.bill.category != BILL {
            return None;
        }

        let owed = debt.owed?;
        payments
            .retain(|payment| payment.amount_in_currency_of(&debt.bill) == Some(payment.amount));
        payments.sort_by_key(|payment| payment.day);
        let since_bill = payments.partition_point(|payment| Some(payment.day) < debt.first_day);
        let (before, after) = payments.split_at(since_bill);

        let plan = match after {
            [first, second, ..] if first.amount == second.amount => {
                Self::split(owed, first, second)
            }
            [first, second, third, ..] if second.amount == third.amount => {
                Self::split(owed, first, second)
            }
            _ => None,
        }?;
        let was_running = before
            .iter()
            .any(|payment| payment.amount == after[1].amount);
        (!was_running || plan.instalments.len() >= YEARLY_COUNT_MIN).then_some(plan)
    }

    /// Splits `owed` into the `first` payment and further ones like the `second`, if that leaves at
    /// most the cents that rounding does.
    fn split(owed: Decimal, first: &Transaction, second: &Transaction) -> Option<Self> {
        let gap_days = days_between(first.day, second.day);
        let rhythm = Rhythm::nearest(gap_days);
        if !matches!(rhythm, Rhythm::Months(_)) {
            return None;
        }

        let (count, rounding) = (2..=SHOWN_COUNT_MAX)
            .map(|count| {
                let sum = first.amount + second.amount * Decimal::from(count - 1);
                (count, owed - sum)
            })
            .find(|(count, rest)| rest.abs() * Decimal::ONE_HUNDRED < Decimal::from(*count))?;
        let mut amounts = vec![second.amount; count];
        amounts[0] = first.amount;
        amounts[count - 1] += rounding;

        let days = (0..).map(|position| rhythm.add_intervals(first.day, position));
        Some(Self {
            instalments: days.zip(amounts).collect(),
            is_dated: true,
            marked_count: 0,
        })
    }

    /// Notes how many instalments the person marked as paid.
    pub fn read_marks(&mut self, debt: &Debt, confirmations: &Confirmations) {
        let is_marked = |count: &usize| {
            let entry = Confirmations::paid_instalments(&debt.bill.id, *count);
            confirmations.confirmed.contains(&entry)
        };
        self.marked_count = (1..=self.instalments.len()).rfind(is_marked).unwrap_or(0);
    }

    /// The different amounts of its instalments.
    pub fn amounts(&self) -> impl Iterator<Item = Decimal> {
        self.instalments.iter().map(|(_, amount)| *amount).unique()
    }

    pub fn last_day(&self) -> Date {
        self.instalments[self.instalments.len() - 1].0
    }

    /// Whether a payment was made while the instalments run. Only a person pays far ahead.
    pub fn is_in_time(&self, debt: &Debt, payment: &Transaction) -> bool {
        let is_far_ahead = days_between(payment.day, self.instalments[0].0) > EARLY_DAYS;
        let is_automatic = payment.is_automatic_for(&debt.bill) || debt.bill.is_direct_debit;
        let is_for_earlier_bill = self.is_dated && is_far_ahead && is_automatic;
        Some(payment.day) >= debt.first_day
            && !is_for_earlier_bill
            && days_between(self.last_day(), payment.day) <= LATE_DAYS
    }

    pub fn days_from_nearest(&self, day: Date) -> i64 {
        days_between(self.instalments[self.nearest_to(day)].0, day).abs()
    }

    /// Works out where each instalment stands.
    ///
    /// `remaining` is what the known payments leave of the debt, and `first_paid_on` the day of
    /// their first. No payment from before `known_from` can be among them.
    pub fn progress(
        mut self,
        remaining: Decimal,
        first_paid_on: Option<Date>,
        known_from: Date,
        today: Date,
    ) -> Progress {
        let mut earlier_count = self
            .instalments
            .partition_point(|(day, _)| *day < known_from);
        if let Some(day) = first_paid_on {
            earlier_count = earlier_count.min(self.nearest_to(day));
            if !self.is_dated {
                self.anchor(earlier_count, day);
            }
        }

        let unpaid = (remaining - sum_of(&self.instalments[..earlier_count])).max(Decimal::ZERO);
        let mut instalments = Vec::new();
        for (position, (day, amount)) in self.instalments.iter().copied().enumerate() {
            let mut left = (unpaid - sum_of(&self.instalments[position + 1..])).max(Decimal::ZERO);
            // The first one that counts also has a reminder's fee.
            if position > earlier_count {
                left = left.min(amount);
            }

            let is_next = instalments.iter().all(|it: &Instalment| it.left.is_zero());
            let state = if position < earlier_count {
                InstalmentState::Earlier
            } else if left.is_zero() {
                InstalmentState::Paid
            } else if position < self.marked_count {
                InstalmentState::MarkedPaid
            } else if day <= today || is_next {
                InstalmentState::Due
            } else {
                InstalmentState::Later
            };
            instalments.push(Instalment {
                day,
                amount,
                left: if state.is_open() { left } else { Decimal::ZERO },
                state,
            });
        }

        Progress {
            instalments,
            is_dated: self.is_dated,
        }
    }

    /// The position of the instalment whose day is nearest to `day`.
    fn nearest_to(&self, day: Date) -> usize {
        let days = self.instalments.iter().map(|(day, _)| *day);
        let nearest = days.position_min_by_key(|other| days_between(other, day).abs());
        nearest.unwrap_or(0)
    }

    /// Moves all instalments, so that the one at `position` falls on `day`.
    fn anchor(&mut self, position: usize, day: Date) {
        let rhythm = Rhythm::nearest(days_between(self.instalments[0].0, self.instalments[1].0));
        let first_step = -i64::try_from(position).unwrap_or_default();
        for (step, (moved, _)) in (first_step..).zip(&mut self.instalments) {
            *moved = rhythm.add_intervals(day, step);
        }
        self.is_dated = true;
    }
}

impl Progress {
    /// What is left of the instalments in this state.
    pub fn sum(&self, state: InstalmentState) -> Decimal {
        let selected = self.instalments.iter().filter(|it| it.state == state);
        selected.map(|instalment| instalment.left).sum()
    }

    /// The day of the first open instalment, if that is known.
    pub fn due(&self) -> Option<Date> {
        if !self.is_dated {
            return None;
        }
        let first_open = self.instalments.iter().find(|it| it.state.is_open());
        first_open.map(|instalment| instalment.day)
    }
}

fn sum_of(instalments: &[(Date, Decimal)]) -> Decimal {
    instalments.iter().map(|(_, amount)| amount).sum()
}
