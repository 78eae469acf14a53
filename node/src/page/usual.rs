//! How often a company uses what it has in a month, and whether that is more than usual.

use std::collections::BTreeMap;

use serde_json::Value;

use super::json::{number, text};

/// Earlier months with uses that it takes to speak of a habit.
const MONTHS_MIN: usize = 2;
/// A month is unusual from this many times the usual on.
const UNUSUAL: u64 = 4;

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

/// The median of the months before the newest, if the newest is far above it.
pub fn exceeded(months: &BTreeMap<&str, u64>) -> Option<u64> {
    let mut counts: Vec<u64> = months.values().copied().collect();
    let newest = counts.pop().filter(|_| counts.len() >= MONTHS_MIN)?;
    counts.sort_unstable();
    Some(counts[counts.len() / 2]).filter(|usual| newest / UNUSUAL >= *usual)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_month_is_unusual_only_against_a_habit() {
        let usual = |counts: &[u64]| {
            let report = |(month, count)| serde_json::json!({ "at": format!("2027-0{month}-05"), "count": count, "direction": "given" });
            exceeded(&by_month(&(1..).zip(counts).map(report).collect::<Vec<_>>()))
        };
        assert_eq!([usual(&[2, 30, 1, 9]), usual(&[2, 2, 7]), usual(&[1, 9])], [Some(2), None, None]);
    }
}
