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

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// All balances are consistent, or there are none.
    Follows,
    /// These lines do not follow from the one before.
    Gaps(Vec<u64>),
    /// Most lines are inconsistent, so the file is filtered or sorted differently.
    Unrelated,
}

/// Two consecutive balances and the sum paid between them: `downwards` if the file is oldest first,
/// `upwards` if it is newest first.
struct Link {
    line: u64,
    first: Decimal,
    second: Decimal,
    downwards: Decimal,
    upwards: Decimal,
}

pub(super) fn check<'t>(lines: impl Iterator<Item = Line<'t>>) -> Verdict {
    let mut count = 0;
    let mut changes = false;
    let mut not_falling = Vec::new();
    let mut not_rising = Vec::new();
    for link in links(lines) {
        count += 1;
        changes |= link.first != link.second;
        if !link.falls() {
            not_falling.push(link.line);
        }
        if !link.rises() {
            not_rising.push(link.line);
        }
    }

    let gaps = if not_falling.len() <= not_rising.len() {
        not_falling
    } else {
        not_rising
    };

    // Some banks repeat today's balance on every line.
    if !changes || gaps.is_empty() {
        return Verdict::Follows;
    }

    if gaps.len() * 2 > count {
        Verdict::Unrelated
    } else {
        Verdict::Gaps(gaps)
    }
}

/// How many changes of the balance follow from the amounts, and how many there are.
pub(super) fn holding<'t>(lines: impl Iterator<Item = Line<'t>>) -> (usize, usize) {
    let mut falling = 0;
    let mut rising = 0;
    let mut count = 0;
    for link in links(lines).filter(|link| link.first != link.second) {
        falling += usize::from(link.falls());
        rising += usize::from(link.rises());
        count += 1;
    }
    (falling.max(rising), count)
}

impl Link {
    fn falls(&self) -> bool {
        self.first.plus(self.downwards) == Some(self.second)
    }

    fn rises(&self) -> bool {
        self.second.plus(self.upwards) == Some(self.first)
    }
}

fn links<'t>(lines: impl Iterator<Item = Line<'t>>) -> impl Iterator<Item = Link> {
    struct Open {
        balance: Decimal,
        downwards: Decimal,
        upwards: Decimal,
    }
    let nothing = Decimal::new(0, 0);
    let mut open: HashMap<&str, Open> = HashMap::new();
    lines.filter_map(move |line| {
        let Some(balance) = line.balance else {
            let before = open.get_mut(line.account)?;
            before.downwards = before.downwards.plus(line.amount).unwrap_or(nothing);
            before.upwards = before.upwards.plus(line.amount).unwrap_or(nothing);
            return None;
        };

        let before = open.insert(
            line.account,
            Open {
                balance,
                downwards: nothing,
                upwards: line.amount,
            },
        )?;
        let downwards = before.downwards.plus(line.amount).unwrap_or(nothing);

        Some(Link {
            line: line.line,
            first: before.balance,
            second: balance,
            downwards,
            upwards: before.upwards,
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
            Verdict::Follows
        );
        assert_eq!(
            verdict(&[("0.5", "102.5"), ("-3", "102"), ("5", "105")]),
            Verdict::Follows
        );
        assert_eq!(
            verdict(&[("5", "105"), ("-3", ""), ("1", "103")]),
            Verdict::Follows,
            "not each line tells one"
        );
        assert_eq!(verdict(&[("5", "105")]), Verdict::Follows);
        assert_eq!(
            verdict(&[("5", "105"), ("-3", "105"), ("1", "105")]),
            Verdict::Follows,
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
