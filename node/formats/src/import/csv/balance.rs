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

/// Two consecutive balances and the sum paid between them: `downwards` if the file is oldest first, `upwards` if it is
/// newest first.
struct Link {
    line: u64,
    first: Decimal,
    second: Decimal,
    downwards: Decimal,
    upwards: Decimal,
}

pub(super) fn check(lines: &[Line<'_>]) -> Verdict {
    let links = links(lines);
    // Some banks repeat today's balance on every line.
    if links.iter().all(|link| link.first == link.second) {
        return Verdict::Follows;
    }
    let (falling, rising) = (links.iter().filter(falls).count(), links.iter().filter(rises).count());
    let holding = falling.max(rising);
    if holding == links.len() {
        return Verdict::Follows;
    }
    if holding * 2 < links.len() {
        return Verdict::Unrelated;
    }
    let holds = |link: &&Link| if falling >= rising { falls(link) } else { rises(link) };
    Verdict::Gaps(links.iter().filter(|link| !holds(link)).map(|link| link.line).collect())
}

/// How many changes of the balance follow from the amounts, and how many there are.
pub(super) fn holding(lines: &[Line<'_>]) -> (usize, usize) {
    let mut links = links(lines);
    links.retain(|link| link.first != link.second);
    (links.iter().filter(falls).count().max(links.iter().filter(rises).count()), links.len())
}

fn falls(link: &&Link) -> bool {
    link.first.plus(link.downwards) == Some(link.second)
}

fn rises(link: &&Link) -> bool {
    link.second.plus(link.upwards) == Some(link.first)
}

fn links(lines: &[Line<'_>]) -> Vec<Link> {
    struct Open {
        balance: Decimal,
        downwards: Decimal,
        upwards: Decimal,
    }
    let nothing = Decimal::new(0, 0);
    let mut open: HashMap<&str, Open> = HashMap::new();
    let mut links = Vec::new();
    for line in lines {
        let before = open.get_mut(line.account);
        let Some(balance) = line.balance else {
            if let Some(before) = before {
                before.downwards = before.downwards.plus(line.amount).unwrap_or(nothing);
                before.upwards = before.upwards.plus(line.amount).unwrap_or(nothing);
            }
            continue;
        };
        if let Some(Open { balance: first, downwards, upwards }) = before {
            let downwards = downwards.plus(line.amount).unwrap_or(nothing);
            links.push(Link { line: line.line, first: *first, second: balance, downwards, upwards: *upwards });
        }
        open.insert(line.account, Open { balance, downwards: nothing, upwards: line.amount });
    }
    links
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
        check(&lines.iter().enumerate().map(line).collect::<Vec<_>>())
    }

    #[test]
    fn balances_follow_in_either_order() {
        assert_eq!(verdict(&[("5", "105"), ("-3", "102"), ("0.5", "102.5")]), Verdict::Follows);
        assert_eq!(verdict(&[("0.5", "102.5"), ("-3", "102"), ("5", "105")]), Verdict::Follows);
        assert_eq!(verdict(&[("5", "105"), ("-3", ""), ("1", "103")]), Verdict::Follows, "not each line tells one");
        assert_eq!(verdict(&[("5", "105")]), Verdict::Follows);
        assert_eq!(verdict(&[("5", "105"), ("-3", "105"), ("1", "105")]), Verdict::Follows, "one balance for all");
    }

    #[test]
    fn a_missing_payment_is_a_gap() {
        assert_eq!(verdict(&[("5", "105"), ("-3", "102"), ("1", "98"), ("1", "99")]), Verdict::Gaps(vec![4]));
        assert_eq!(verdict(&[("5", "1"), ("-3", "7"), ("1", "98"), ("1", "99.5")]), Verdict::Unrelated);
    }
}
