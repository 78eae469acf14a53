//! How often a company uses what it has in a month, and whether that is more than usual.

use std::collections::BTreeMap;

use serde_json::Value;

use super::json::{number, text};

/// The uses in one report. A company may report any number, and sums must not overflow.
pub fn count(used: &Value) -> u64 {
    number(&used["count"]).min(u32::MAX.into())
}

/// The uses of the person's things in each month that had some, by `2027-01`.
pub fn by_month(used: &[Value]) -> BTreeMap<&str, u64> {
    let mut months = BTreeMap::new();
    for one in used.iter().filter(|one| one["direction"] == "given") {
        *months.entry(text(&one["at"]).get(..7).unwrap_or_default()).or_default() += count(one);
    }
    months
}

/// The uses of a usual month, if the newest month is far above that.
pub fn exceeded(used: &[Value]) -> Option<u64> {
    used.iter().rfind(|one| one["direction"] == "given")?["unusual"]["usual"].as_u64()
}
