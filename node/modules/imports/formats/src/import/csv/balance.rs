//! Checks that each line's running balance follows from the previous one.

use std::collections::HashMap;

use allod_protocol::model::value::Decimal;

/// A line's amount and the balance after it.
pub(super) struct Line<'t> {
    pub(super) line: u64,
    pub(super) account: &'t str,
    pub(super) amount: Decimal,
    pub(super) balance: Option<Decimal>,
}

/// Whether the balances of a table agree with its amounts.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// All balances are consistent, or there are none.
    Consistent,
    /// These lines do not follow from the one before.
    Gaps(Vec<u64>),
    /// Most lines are inconsistent, so the file is filtered or sorted differently.
    Unrelated,
}

/// Two consecutive balances of an account, and the sum that was paid between them in either order
/// of the file.
struct BalanceStep {
    line: u64,
    first: Decimal,
    second: Decimal,
    paid_if_oldest_first: Decimal,
    paid_if_newest_first: Decimal,
}

/// Compares the balances with the amounts, in the order of the file that explains more of them.
pub(super) fn check<'t>(lines: impl Iterator<Item = Line<'t>>) -> Verdict {
    let mut count = 0;
    let mut balance_changes = false;
    let mut gaps_if_oldest_first = Vec::new();
    let mut gaps_if_newest_first = Vec::new();
    for step in balance_steps(lines) {
        count += 1;
        balance_changes |= step.first != step.second;
        if !step.holds_if_oldest_first() {
            gaps_if_oldest_first.push(step.line);
        }
        if !step.holds_if_newest_first() {
            gaps_if_newest_first.push(step.line);
        }
    }

    let gaps = if gaps_if_oldest_first.len() <= gaps_if_newest_first.len() {
        gaps_if_oldest_first
    } else {
        gaps_if_newest_first
    };

    // Some banks repeat today's balance on every line.
    if !balance_changes || gaps.is_empty() {
        return Verdict::Consistent;
    }

    if gaps.len() * 2 > count {
        Verdict::Unrelated
    } else {
        Verdict::Gaps(gaps)
    }
}

/// Returns how many changes of the balance follow from the amounts, and how many changes there are.
/// The rows may be oldest or newest first, and the order that explains more is used.
pub(super) fn count_consistent<'t>(lines: impl Iterator<Item = Line<'t>>) -> (usize, usize) {
    let mut oldest_first = 0;
    let mut newest_first = 0;
    let mut count = 0;
    for step in balance_steps(lines).filter(|step| step.first != step.second) {
        oldest_first += usize::from(step.holds_if_oldest_first());
        newest_first += usize::from(step.holds_if_newest_first());
        count += 1;
    }
    (oldest_first.max(newest_first), count)
}

impl BalanceStep {
    /// Whether the amounts explain this change of the balance, if the file lists its oldest row
    /// first.
    fn holds_if_oldest_first(&self) -> bool {
        self.first.checked_add(self.paid_if_oldest_first) == Some(self.second)
    }

    /// Whether the amounts explain this change of the balance, if the file lists its newest row
    /// first.
    fn holds_if_newest_first(&self) -> bool {
        self.second.checked_add(self.paid_if_newest_first) == Some(self.first)
    }
}

/// Pairs each balance with the previous one of its account. Lines without a balance add to the sum
/// between them.
fn balance_steps<'t>(lines: impl Iterator<Item = Line<'t>>) -> impl Iterator<Item = BalanceStep> {
    struct LastBalance {
        balance: Decimal,
        paid_if_oldest_first: Decimal,
        paid_if_newest_first: Decimal,
    }
    let zero = Decimal::new(0, 0);
    let mut last_balances: HashMap<&str, LastBalance> = HashMap::new();
    lines.filter_map(move |line| {
        let Some(balance) = line.balance else {
            let before = last_balances.get_mut(line.account)?;
            before.paid_if_oldest_first = before
                .paid_if_oldest_first
                .checked_add(line.amount)
                .unwrap_or(zero);
            before.paid_if_newest_first = before
                .paid_if_newest_first
                .checked_add(line.amount)
                .unwrap_or(zero);
            return None;
        };

        let before = last_balances.insert(
            line.account,
            LastBalance {
                balance,
                paid_if_oldest_first: zero,
                paid_if_newest_first: line.amount,
            },
        )?;
        let downwards = before
            .paid_if_oldest_first
            .checked_add(line.amount)
            .unwrap_or(zero);

        Some(BalanceStep {
            line: line.line,
            first: before.balance,
            second: balance,
            paid_if_oldest_first: downwards,
            paid_if_newest_first: before.paid_if_newest_first,
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(lines: &[(&str, &str)]) -> Verdict {
        let decimal = |text: &str| Decimal::parse(text);
        let line = |(index, (amount, balance)): (usize, &(&str, &str))| Line {
            line: index as u64 + 2,
            account: "",
            amount: decimal(amount).unwrap(),
            balance: decimal(balance),
        };
        check(lines.iter().enumerate().map(line))
    }

    #[test]
    fn balances_follow_in_either_order() {
        assert_eq!(
            verdict(&[("5", "105"), ("-3", "102"), ("0.5", "102.5")]),
            Verdict::Consistent
        );
        assert_eq!(
            verdict(&[("0.5", "102.5"), ("-3", "102"), ("5", "105")]),
            Verdict::Consistent
        );
        assert_eq!(
            verdict(&[("5", "105"), ("-3", ""), ("1", "103")]),
            Verdict::Consistent,
            "not each line tells one"
        );
        assert_eq!(verdict(&[("5", "105")]), Verdict::Consistent);
        assert_eq!(
            verdict(&[("5", "105"), ("-3", "105"), ("1", "105")]),
            Verdict::Consistent,
            "one balance for all"
        );
    }

    #[test]
    fn a_missing_payment_is_a_gap() {
        assert_eq!(
            verdict(&[("5", "105"), ("-3", "102"), ("1", "98"), ("1", "99")]),
            Verdict::Gaps(vec![4])
        );
        assert_eq!(
            verdict(&[("5", "1"), ("-3", "7"), ("1", "98"), ("1", "99.5")]),
            Verdict::Unrelated
        );
    }
}
