//! SQL queries, contracts, and sums of what the person spent and used.
//!
//! Amounts are decimal strings, and days are dates.

use std::num::NonZeroUsize;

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
        #[serde(deserialize_with = "allod_formats::json::integer")]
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

    /// The contracts that the payments show, the next to renew first.
    GET "/v1/insights/contracts" ListContracts -> Items<ContractJson>;

    /// Names the contract to which the payment `transaction/{id}` belongs.
    POST "/v1/insights/contracts/{id}/name" NameContract[id](
        /// At most 60 characters. An empty one removes the name that the person gave.
        name: String,
    ) -> ContractJson;

    /// The last week of spending, the contracts, and each meter against the year before.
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
        /// The day of the last payment.
        from: String,
        /// The day on which the next one is expected.
        to: String,
        /// The last payment.
        value: String,
        unit: String,
        /// The company.
        group: String,
        /// Such as `energy` or `other`, guessed from the payments' labels.
        category: String,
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
        /// The id of its last payment, which `/v1/payments` takes as `contract`.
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
        /// The wish whose chosen offer replaces it.
        replaced_by?: Option<String>,
        /// The person said that this switch has ended it, and the payments don't show otherwise.
        switched?: bool,
        /// It is paid monthly, and was not paid since that switch was chosen. So one more payment
        /// is likely.
        last_payment_ahead?: bool,
    }
}

impl ContractJson {
    /// Whether neither a cancellation nor a switch ends it.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.cancelled.is_none() && !self.switched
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
        /// The seven days up to the last payment or refund, for each currency. The group is who got
        /// most, if known.
        week: Vec<SumJson>,
        /// The refunds that were taken off in these days, for each currency.
        refunded: Vec<SumJson>,
        /// Records that are in no sum because there were too many meters, units or currencies.
        skipped: u64,
        contracts: Vec<ContractJson>,
        /// All cancellations, also of contracts whose payments have stopped.
        cancelled: Vec<CancelledJson>,
        meters: Vec<MeterJson>,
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
