//! SQL queries, contracts, and sums of what the person spent and used.
//!
//! Amounts are decimal strings, and days are dates.

use std::{fmt, num::NonZeroUsize};

use jiff::{Span, civil::Date};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Items;

/// The value of `of` for payments that are not spending.
pub const LEFT_OUT: &str = "left-out";
/// The values of `of` whose figure for a period is the mean of its days.
pub const AVERAGED: [&str; 3] = ["sleep", "weight", "pulse"];
/// The group of the nights of which only the time in bed is known.
pub const IN_BED: &str = "in_bed";
/// The longest name of a contract, in characters.
pub const CONTRACT_NAME_MAX: usize = 60;

operations! {
    /// One `SELECT` over all own records: a table a kind, a column a field.
    POST "/v1/query" RunQuery(sql: String) {
        #[schema(value_type = Option<usize>, minimum = 1)]
        #[serde(deserialize_with = "allod_text::json::integer")]
        limit: Option<NonZeroUsize>,
        after: Option<String>,
    } -> Items<QueryRowJson>;

    /// What was spent, earned or used, oldest first.
    GET "/v1/insights" ListSums {
        /// `spend` (the default), `income`, `energy`, `steps`, a company's name, `sleep`, `weight`
        /// or `pulse` for the mean of a period's days, or `left-out` for what is guessed to be no
        /// spending, in the groups `refunds`, `own`, `repaid` and `future`
        of: Option<String>,
        /// A company's name, in place of `of`. It is never read as one of the words above
        payee: Option<String>,
        by: Option<SumPeriod>,
        group: Option<SumGroup>,
        /// Only so many groups of each period and unit, the largest first
        largest: Option<usize>,
        /// The first day
        since: Option<String>,
        /// The last day
        until: Option<String>,
    } -> Items<SumJson>;

    /// The contracts, the next to be paid first. Each is made of its payments, its confirmed bills
    /// and price notices, a chosen offer, and the person's corrections.
    GET "/v1/insights/contracts" ListContracts -> Items<ContractJson>;

    /// Corrects the contract whose `record` is `id`, or that has the payment `transaction/{id}`. A
    /// correction wins over all evidence. An absent member stays as it is, and an empty one is
    /// removed.
    POST "/v1/insights/contracts/{id}" CorrectContract[id] {
        /// At most 60 characters.
        name: Option<String>,
        /// What one payment is, such as `29.90`.
        amount: Option<String>,
        /// The time between two payments: 1, 2 or 4 `weeks`, or 1, 2, 3, 6 or 12 `months`.
        every: Option<String>,
        /// A day on which it renews. It then renews on that day each year.
        renews: Option<String>,
        /// The notice period, such as `30 days`, `6 weeks` or `2 months`. It is a year at most.
        notice: Option<String>,
    } -> ContractJson;

    /// The contracts and their changes, and each meter against the year before.
    GET "/v1/insights/overview" ShowInsights -> InsightsJson;
}

json_enums! {
    /// `day`, `month` (the default), `year`, or `whole` for one period.
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum SumPeriod {
        Day,
        Month,
        Year,
        #[cfg_attr(feature = "clap", value(skip))]
        Whole,
    }
}

impl SumPeriod {
    /// Its name in JSON.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Day => "day",
            Self::Month => "month",
            Self::Year => "year",
            Self::Whole => "whole",
        }
    }
}

json_enums! {
    /// For money: `category`, `payee` or `none`. The default is `payee` for income and for a
    /// company, else `category`.
    pub enum SumGroup {
        Category,
        Payee,
        None,
    }
}

json_structs! {
    /// A cancellation that went out, and that was neither refused nor taken back.
    #[derive(Clone)]
    pub struct CancelledJson {
        request: String,
        company: String,
        /// The day on which it went out.
        sent: String,
        last_day: Option<String>,
        /// The person said that day. Otherwise it is counted from the rule.
        sure: bool,
        /// The newest payment after the last day, or after `sent` if that is not known.
        debit: Option<LateDebitJson>,
    }

    #[derive(Clone)]
    pub struct LateDebitJson {
        date: String,
        amount: String,
        currency: String,
    }
}

/// A row: its values by column.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(value_type = Object)]
pub struct QueryRowJson(pub serde_json::Value);

json_structs! {
    /// The sum of one period, unit and group.
    pub struct SumJson {
        /// The first day.
        from: String,
        /// The last day.
        to: String,
        /// Of spending: what was paid less what came back, which may be less than zero.
        value: String,
        /// A currency or a measure; empty where the file names none.
        unit: String,
        /// The category, the company, or what was measured.
        group: String,
        /// Payments, not counting refunds, or days with a reading.
        count: u64,
    }

    /// Payments that will probably come again.
    pub struct ContractJson {
        /// The day of the last payment. Without any, the day on which its offer was chosen.
        from: String,
        /// The day on which the next one is expected.
        to: String,
        /// A bill states that day.
        day_is_stated?: bool,
        /// The statements of its account go on past that day, and don't show the payment.
        missed?: bool,
        /// Offers could replace it, and the person has a market or a connected company from which
        /// they can come.
        offers_can_come?: bool,
        /// What one payment is. It is 0 if `source` is `unknown`.
        value: String,
        unit: String,
        /// The company.
        group: String,
        /// One of the company's ids in the register. It is empty for a seller that is neither paid
        /// nor connected.
        company_id?: String,
        /// The `c-` id of the connected seller whose offer it came from.
        peer_id?: Option<String>,
        /// Such as `energy` or `other`, guessed from the payments' labels.
        category: String,
        /// It is for tap water.
        is_water?: bool,
        /// Where `value` came from.
        source: PriceSource,
        /// The id of that bill, notice or quote request.
        source_id?: Option<String>,
        /// The price by its payments alone, if their pattern shows the contract.
        paid?: Option<String>,
        /// The price by all evidence, if the person corrected it to another.
        overruled?: Option<String>,
        /// The members of the request that the person has set, other than `name`.
        corrected?: Vec<String>,
        /// The id of the unpaid bill for the next payment.
        bill?: Option<String>,
        /// A price that does not apply yet.
        announced?: Option<AnnouncedPriceJson>,
        /// The next day on which it renews.
        renews?: Option<String>,
        /// The notice period that the person set, such as `2 months`.
        notice?: Option<String>,
        /// The last day on which a notice ends it before `renews`. It may have passed.
        notice_by?: Option<String>,
        /// Months between two payments, or 0 if it is paid by the week.
        months: u8,
        /// Weeks between two payments, or 0 if it is paid by the month.
        weeks: u8,
        /// The payments in a year, such as 13 for four weeks, or 11 if one month is always left
        /// out.
        per_year: u8,
        /// The price before, if it went up when it last changed.
        before: Option<String>,
        /// The first day of the higher price.
        since: Option<String>,
        /// The id of its last payment, which `/v1/payments` takes as `contract` if `paid` is
        /// present. Without any payment, the id of its quote request.
        record: String,
        /// The number of its payments in the last three years.
        count: u64,
        /// The bank's text of its last payment, if the company has several contracts.
        label?: Option<String>,
        /// What the person calls it, or else the words of the bank's text that the company's other
        /// contracts lack.
        name?: Option<String>,
        /// The cancellation that ends it.
        cancelled?: Option<CancelledJson>,
        /// The quote request whose chosen offer replaces it.
        replaced_by?: Option<String>,
        /// That switch has ended it, and the payments don't show otherwise.
        switched?: bool,
        /// The quote request whose chosen offer it came from.
        chosen_for?: Option<String>,
    }

    /// A price that a confirmed notice or schedule announces.
    pub struct AnnouncedPriceJson {
        value: String,
        /// The first day on which it applies.
        from: String,
        /// The id of the document.
        document: String,
    }
}

json_enums! {
    /// Where a contract's price came from.
    #[derive(Default)]
    pub enum PriceSource {
        #[default]
        Payments,
        Bill,
        /// A price notice or a schedule.
        Notice,
        /// The chosen offer, priced for the person's usage.
        Offer,
        /// The chosen offer can't be priced, so the price is that of the contract before.
        Former,
        /// The chosen offer can't be priced, and replaces no contract.
        Unknown,
        /// The person typed it.
        Correction,
    }
}

/// A notice period, or the time between two payments. It is written as `2 months`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContractPeriod {
    Days(u16),
    Weeks(u16),
    Months(u16),
}

impl ContractPeriod {
    /// Reads a number and a unit, which may be singular. Returns `None` for no time at all, and for
    /// more than a year.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let (count, unit) = text.split_at(text.find(|sign: char| !sign.is_ascii_digit())?);
        match (count.parse::<u16>().ok()?, unit.trim()) {
            (count @ 1..=366, "day" | "days") => Some(Self::Days(count)),
            (count @ 1..=52, "week" | "weeks") => Some(Self::Weeks(count)),
            (count @ 1..=12, "month" | "months") => Some(Self::Months(count)),
            (1, "year") => Some(Self::Months(12)),
            _ => None,
        }
    }

    /// The number, and the unit in the plural.
    #[must_use]
    pub const fn parts(self) -> (u16, &'static str) {
        match self {
            Self::Days(count) => (count, "days"),
            Self::Weeks(count) => (count, "weeks"),
            Self::Months(count) => (count, "months"),
        }
    }

    /// The last day that leaves this whole period before `day`: 31 October, for two months before
    /// 1 January.
    #[must_use]
    pub fn last_day_before(self, day: Date) -> Date {
        let period = match self {
            Self::Days(count) => Span::new().days(i64::from(count)),
            Self::Weeks(count) => Span::new().weeks(i64::from(count)),
            Self::Months(count) => Span::new().months(i64::from(count)),
        };
        day.saturating_sub(period)
            .saturating_sub(Span::new().days(1))
    }
}

impl fmt::Display for ContractPeriod {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (count, unit) = self.parts();
        write!(formatter, "{count} {unit}")
    }
}

impl ContractJson {
    /// Whether neither a cancellation nor a switch ends it.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.cancelled.is_none() && !self.switched
    }

    /// Whether it runs, and a letter can end it. That is not so for taxes, a loan, tap water, or
    /// money that is sent to somebody.
    #[must_use]
    pub fn can_cancel(&self) -> bool {
        self.is_running()
            && !self.is_water
            && !["taxes", "loans", "transfers"].contains(&self.category.as_str())
    }

    /// Whether other companies make offers for the same thing.
    #[must_use]
    pub fn can_compare(&self) -> bool {
        !self.is_water && ["energy", "phone", "insurance", "bank"].contains(&self.category.as_str())
    }

    /// Whether it is with the company that has these ids in the register.
    #[must_use]
    pub fn is_with(&self, ids: &[String]) -> bool {
        ids.iter()
            .any(|id| *id == self.company_id || Some(id) == self.peer_id.as_ref())
    }

    /// Whether the person has set this member of [`CorrectContract`].
    #[must_use]
    pub fn is_corrected(&self, member: &str) -> bool {
        self.corrected.iter().any(|name| name == member)
    }

    /// The price by which requests tell it from the company's other contracts.
    #[must_use]
    pub fn paid_price(&self) -> &str {
        self.paid.as_deref().unwrap_or(&self.value)
    }

    /// The announced price, if it applies to the next payment.
    #[must_use]
    pub fn announced_for_next_payment(&self) -> Option<&AnnouncedPriceJson> {
        self.announced
            .as_ref()
            .filter(|announced| announced.from <= self.to)
    }

    /// Converts an amount per billing period into an amount per year.
    #[must_use]
    pub fn yearly(&self, amount: &str) -> Decimal {
        amount.parse::<Decimal>().unwrap_or_default() * Decimal::from(self.per_year)
    }
}

json_structs! {
    /// The latest figures.
    #[derive(Default)]
    pub struct InsightsJson {
        /// Records that are in no sum because there were too many meters, units or currencies.
        skipped: u64,
        contracts: Vec<ContractJson>,
        /// All cancellations, also of contracts whose payments have stopped.
        cancelled: Vec<CancelledJson>,
        /// The direct debits that have started or stopped in the last two months.
        debit_changes: Vec<DebitChangeJson>,
        meters: Vec<MeterJson>,
    }

    /// A direct debit that has started or stopped.
    pub struct DebitChangeJson {
        company: String,
        amount: String,
        currency: String,
        /// The day of the first debit if it has started, and of the last if it has stopped.
        date: String,
        /// The day on which the next debit was expected, if it has stopped.
        missed?: Option<String>,
    }

    /// One thing that is measured, in its latest year against the year before. Only days that both
    /// years have are compared.
    pub struct MeterJson {
        group: String,
        unit: String,
        /// The day of the last reading.
        last: String,
        days: u64,
        value: String,
        before: String,
        sources: Vec<MeterSourceJson>,
    }

    /// A file or a company that readings came from.
    pub struct MeterSourceJson {
        source: String,
        from: String,
        to: String,
    }
}

/// The kind of the records that hold samples of health, such as steps or weight.
pub const HEALTH_KIND: &str = "health";
