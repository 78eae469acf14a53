//! Counts a company's monthly uses of lent data, and finds unusual months.

use std::collections::BTreeMap;

use allod_protocol::sharing::usage;

use crate::api::json::UsedJson;

/// The uses in one report. A company may report any number, and sums must not overflow.
pub fn count(used: &UsedJson) -> u64 {
    used.count.min(u32::MAX.into())
}

/// Counts the uses of the person's data by month, with keys such as `2027-01`.
pub fn by_month(used: &[UsedJson]) -> BTreeMap<&str, u64> {
    usage::by_month(used.iter().filter(|one| one.direction == "given").map(|one| {
        let reason = one.reason.as_deref().unwrap_or_default();
        (one.at.get(..7).unwrap_or_default(), [one.path.as_str(), one.purpose.as_str(), reason], count(one))
    }))
}

/// The uses of a usual month, if the newest month is far above that.
pub fn exceeded(used: &[UsedJson]) -> Option<u64> {
    used.iter().rfind(|one| one.direction == "given")?.unusual.as_ref().map(|unusual| unusual.usual)
}
