//! The intervals at which contracts are paid.

use jiff::{Span, civil::Date};

use crate::time_text::days_between;
use Rhythm::{Months, Weeks};

/// The interval between two payments of a contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rhythm {
    /// One, two or four weeks.
    Weeks(u8),
    /// One, two, three, six or twelve months.
    Months(u8),
}

impl Rhythm {
    /// The rhythms that are followed from one payment to the next. Four weeks look like a month at
    /// that distance, and are distinguished from it afterwards.
    pub const CANDIDATES: [Self; 7] = [
        Weeks(1),
        Weeks(2),
        Months(1),
        Months(2),
        Months(3),
        Months(6),
        Months(12),
    ];

    /// The rhythm whose interval is nearest to this many days.
    #[must_use]
    pub fn nearest(days: i64) -> Self {
        Self::CANDIDATES
            .into_iter()
            .min_by_key(|rhythm| (rhythm.days(1) - days).abs())
            .unwrap_or(Months(1))
    }

    /// The days that `count` intervals usually have.
    pub fn days(self, count: i64) -> i64 {
        match self {
            Weeks(weeks) => 7 * i64::from(weeks) * count,
            // Four years have 1,461 days and 48 months. Adding 24 rounds to the nearest day.
            Months(months) => (1_461 * i64::from(months) * count + 24) / 48,
        }
    }

    /// The most days by which an interval may differ. Banks move debits over weekends and holidays.
    pub fn tolerance_days(self) -> i64 {
        match self {
            Weeks(1) => 3,
            Weeks(_) => 4,
            Months(1) => 7,
            Months(2 | 3) => 12,
            Months(_) => 20,
        }
    }

    /// The most payments in a row that may be left out, as a supplier does who is paid ten times a
    /// year.
    pub fn skipped_payments_max(self) -> i64 {
        if matches!(self, Weeks(_) | Months(1)) {
            2
        } else {
            0
        }
    }

    /// The payments in a year.
    pub fn per_year(self) -> u8 {
        match self {
            Weeks(weeks) => 52 / weeks,
            Months(months) => 12 / months,
        }
    }

    /// The day that lies `count` intervals after another.
    pub fn add_intervals(self, day: Date, count: i64) -> Date {
        day.saturating_add(match self {
            Weeks(_) => Span::new().days(self.days(count)),
            Months(months) => Span::new().months(i64::from(months) * count),
        })
    }

    /// How many intervals lie between two days, rounded.
    pub fn intervals_between(self, earlier: Date, later: Date) -> i64 {
        (2 * days_between(earlier, later) / self.days(1) + 1) / 2
    }

    /// Measures how irregular payments on these `days` are: the number of days between the one that
    /// came earliest and the one that came latest, each relative to its due day. An automatic
    /// payment keeps its day, and somebody who visits a shop does not.
    pub fn spread_days(self, days: &[Date]) -> i64 {
        let mut count = 0;
        let mut earliest = 0;
        let mut latest = 0;
        for pair in days.windows(2) {
            count += self.intervals_between(pair[0], pair[1]);
            let late = days_between(self.add_intervals(days[0], count), pair[1]);
            earliest = earliest.min(late);
            latest = latest.max(late);
        }
        latest - earliest
    }
}
