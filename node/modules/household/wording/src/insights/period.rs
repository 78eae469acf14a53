//! The days that a figure covers, in words and in the address of its payments.

use allod_api::{ListPayments, ListSums, NO_CURRENCY, SumJson, Url};
use allod_messages::{
    figures::{format_month, months_before, parse_day},
    letter_format::long_date,
    locale::Locale,
};
use jiff::civil::Date;

/// A span of days, both ends included. An end that is `None` is open.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Period {
    pub since: Option<Date>,
    pub until: Option<Date>,
}

impl Period {
    pub const fn between(since: Date, until: Date) -> Self {
        Self {
            since: Some(since),
            until: Some(until),
        }
    }

    /// The month that has this day.
    pub fn month(day: Date) -> Self {
        Self::between(day.first_of_month(), day.last_of_month())
    }

    /// The year that has this day.
    pub fn year(day: Date) -> Self {
        Self::between(day.first_of_year(), day.last_of_year())
    }

    pub fn from_sum(sum: &SumJson) -> Self {
        Self::between(parse_day(&sum.from), parse_day(&sum.to))
    }

    pub fn contains(self, day: Date) -> bool {
        self.since.is_none_or(|since| since <= day) && self.until.is_none_or(|until| day <= until)
    }

    /// The month or the year that is `steps` earlier, if this is a month or a year.
    pub fn earlier(self, steps: i64) -> Option<Self> {
        match self.since? {
            first if self == Self::month(first) => Some(Self::month(months_before(first, steps))),
            first if self == Self::year(first) => {
                Some(Self::year(months_before(first, steps * 12)))
            }
            _ => None,
        }
    }

    /// Its name, such as `December 2026` or `2026`, if it is a month or a year.
    pub fn name(self, locale: &Locale) -> Option<String> {
        match self.since? {
            first if self == Self::month(first) => Some(format_month(locale, first)),
            first if self == Self::year(first) => Some(first.year().to_string()),
            _ => None,
        }
    }

    /// The end of a sentence about it, such as "in December 2026".
    pub fn when_text(self, locale: &Locale) -> String {
        let date_text = |day| long_date(day, locale.lang());
        match (self.name(locale), self.since, self.until) {
            (Some(name), ..) => locale.text(msg!("insights-when-in", name)),
            (_, Some(since), Some(until)) if since == until => {
                locale.text(msg!("insights-when-on", day = date_text(since)))
            }
            (_, Some(since), Some(until)) => locale.text(msg!(
                "insights-when-between",
                since = date_text(since),
                until = date_text(until)
            )),
            (_, Some(since), None) => {
                locale.text(msg!("insights-when-since", day = date_text(since)))
            }
            (_, None, Some(until)) => {
                locale.text(msg!("insights-when-until", day = date_text(until)))
            }
            (_, None, None) => locale.text("insights-when-ever"),
        }
    }

    /// Works like [`Self::when_text`], and says "so far" if it is the present month or year.
    pub fn so_far_text(self, locale: &Locale) -> String {
        let when = self.when_text(locale);
        if self.name(locale).is_some() && self.contains(locale.day_ahead(0)) {
            return locale.text(msg!("insights-so-far", when));
        }
        when
    }

    /// The request for its sums.
    pub fn list_sums(self) -> ListSums {
        ListSums::new()
            .since(day_text(self.since))
            .until(day_text(self.until))
    }

    /// The request for its payments.
    pub fn list_payments(self) -> ListPayments {
        ListPayments::new()
            .since(day_text(self.since))
            .until(day_text(self.until))
    }

    /// Adds its first and last day to an address.
    pub fn add_to_url(self, url: Url) -> Url {
        url.with_optional_param("since", day_text(self.since).as_deref())
            .with_optional_param("until", day_text(self.until).as_deref())
    }

    /// The URL of the insights screen for this period if it is a month or a year, and otherwise for
    /// the newest month.
    pub fn insights_url(self) -> Url {
        let url = Url::new("/insights");
        match self.since {
            Some(day) if self == Self::month(day) => {
                url.with_param("month", &format!("{}-{:02}", day.year(), day.month()))
            }
            Some(day) if self == Self::year(day) => url.with_param("year", &day.year().to_string()),
            _ => url,
        }
    }

    /// The screen of its spending in one currency. `category` or `payee` may be added.
    pub fn payments_url(self, currency: &str) -> Url {
        let currency = if currency.is_empty() {
            NO_CURRENCY
        } else {
            currency
        };
        self.add_to_url(Url::new("/payments"))
            .with_param("currency", currency)
    }
}

fn day_text(day: Option<Date>) -> Option<String> {
    day.map(|day| day.to_string())
}
