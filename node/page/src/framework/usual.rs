//! Counts a company's monthly uses of lent data, and finds unusual months.

use std::collections::BTreeMap;

use allod_api::{GrantDirection, Time, UsedJson};
use allod_protocol::sharing::usage;
use jiff::civil::Date;

/// The uses in one report. A company may report any number, and sums must not overflow.
pub fn count(used: &UsedJson) -> u64 {
    used.count.min(u32::MAX.into())
}

/// The first day of a time's month, in UTC.
pub fn month_of(at: Time) -> Date {
    format!("{:.7}-01", at.to_string()).parse().unwrap_or_default()
}

/// Counts the uses of the person's data by the first day of their month.
pub fn by_month(used: &[UsedJson]) -> BTreeMap<Date, u64> {
    usage::by_month(used.iter().filter(|one| one.direction == GrantDirection::Given).map(|one| {
        let reason = one.reason.as_deref().unwrap_or_default();
        (month_of(one.at), [one.path.as_str(), one.purpose.as_str(), reason], count(one))
    }))
}

/// The uses of a usual month, if the newest month is far above that.
pub fn exceeded(used: &[UsedJson]) -> Option<u64> {
    used.iter().rfind(|one| one.direction == GrantDirection::Given)?.unusual.as_ref().map(|unusual| unusual.usual)
}
