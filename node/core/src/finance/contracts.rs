//! Detects contracts from payments that recur at a steady interval and price.

use std::{collections::BTreeMap, ops::RangeInclusive};

use jiff::{Span, civil::Date};
use rust_decimal::Decimal;

use super::{CARD, Payment, days_between};

/// Each interval in months, with the numbers of days that count as it. Banks move debits over weekends and holidays.
const RHYTHMS: [(u8, RangeInclusive<i64>); 5] =
    [(1, 24..=37), (2, 55..=67), (3, 84..=98), (6, 174..=191), (12, 355..=376)];
/// A contract has ended if the statements continue for more than this many days after a missed payment.
const MISSED_DAYS: i64 = 10;
/// Regular payments in these categories are habits, not contracts.
const HABITS: [&str; 4] = ["groceries", "restaurants", "cash", CARD];

/// Payments that will probably come again.
pub struct Contract {
    pub name: String,
    pub currency: String,
    /// The category of its last payment, which is guessed from the label.
    pub category: &'static str,
    /// Months between two payments.
    pub months: u8,
    /// The amount of the last payment.
    pub price: Decimal,
    pub last: Date,
    pub next: Date,
    /// The previous price and the first day of the new one, if the last change was a rise.
    pub rise: Option<(Decimal, Date)>,
    is_foreign: bool,
}

/// Finds the running contracts among payments that are sorted by day. The next to renew comes first.
pub(super) fn find(payments: &[Payment]) -> Vec<Contract> {
    let Some(newest) = payments.last() else { return Vec::new() };
    let mut by_payee: BTreeMap<_, Vec<&Payment>> = BTreeMap::new();
    for payment in payments.iter().filter(|payment| !HABITS.contains(&payment.category)) {
        if let Some(payee) = &payment.payee {
            by_payee.entry((&payee.key, &payment.currency)).or_default().push(payment);
        }
    }
    let mut found = Vec::new();
    for all in by_payee.values() {
        if let Some((contract, _)) = ending(all) {
            found.push(contract);
            continue;
        }
        // A subscription may be mixed with purchases, or with another subscription.
        let mut by_price: BTreeMap<Decimal, Vec<&Payment>> = BTreeMap::new();
        for payment in all {
            by_price.entry(payment.amount).or_default().push(payment);
        }
        for same in by_price.values().filter(|same| same.len() >= 3) {
            found.extend(ending(same).filter(|(_, run)| *run == same.len() || *run >= 6).map(|(contract, _)| contract));
        }
    }
    // A company's rows do not show that the person's statements continue.
    let own = payments.iter().rfind(|payment| !payment.is_foreign).unwrap_or(newest);
    let known_until = |contract: &Contract| if contract.is_foreign { newest.day } else { own.day };
    found.retain(|contract| days_between(contract.next, known_until(contract)) <= MISSED_DAYS);
    found.sort_by_key(|contract| contract.next);
    found
}

/// The contract with which these payments end, and how many of them belong to it.
fn ending(payments: &[&Payment]) -> Option<(Contract, usize)> {
    let [.., before, last] = payments else { return None };
    let (months, days) = RHYTHMS.iter().find(|(_, days)| days.contains(&days_between(before.day, last.day)))?;
    let is_within = |pair: &[&Payment], percent: i64| {
        pair[0].amount.max(pair[1].amount) <= pair[0].amount.min(pair[1].amount) * Decimal::new(100 + percent, 2)
    };
    let fits = |pair: &&[&Payment]| days.contains(&days_between(pair[0].day, pair[1].day)) && is_within(pair, 200);
    let run = &payments[payments.len() - 1 - payments.windows(2).rev().take_while(fits).count()..];
    let is_steady = match run.len() {
        1 => false,
        2 => *months == 12 && payments.len() == 2 && is_within(run, 15),
        3 | 4 => run.windows(2).any(|pair| is_within(pair, if *months == 12 { 15 } else { 0 })),
        _ => true,
    };
    // A bill that differs each month has no price that could rise.
    let rise = run.iter().rposition(|payment| payment.amount != last.amount).filter(|at| {
        run[*at].amount < last.amount && (*months == 12 || (*at > 0 && run[at - 1].amount == run[*at].amount))
    });
    let contract = Contract {
        name: last.payee.as_ref()?.name.clone(),
        currency: last.currency.clone(),
        category: last.category,
        months: *months,
        price: last.amount,
        last: last.day,
        next: last.day.saturating_add(Span::new().months(i64::from(*months))),
        rise: rise.map(|at| (run[at].amount, run[at + 1].day)),
        is_foreign: last.is_foreign,
    };
    is_steady.then_some((contract, run.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each payment is `YY-MM-DD AMOUNT [CURRENCY]`.
    fn found(payments: &str) -> String {
        let payment = |text: &str| {
            let mut words = text.split(' ');
            Payment {
                record: "a".into(),
                day: format!("20{}", words.next().unwrap()).parse().unwrap(),
                amount: words.next().unwrap().parse().unwrap(),
                currency: words.collect(),
                payee: allod_formats::payee::of("Ondelle", "").map(Into::into),
                category: "other",
                is_foreign: false,
                is_guessed: true,
            }
        };
        let said = |contract: &Contract| {
            let rise = contract.rise.map(|(before, since)| format!(", {before} before {since}")).unwrap_or_default();
            format!("{} on {}{rise}", contract.price, contract.next)
        };
        find(&payments.split(", ").map(payment).collect::<Vec<_>>()).iter().map(said).collect()
    }

    #[test]
    fn a_contract_needs_a_rhythm_and_a_rise_needs_a_price() {
        for (payments, contract) in [
            ("26-11-30 9, 26-12-31 9, 27-01-31 9", "9 on 2027-02-28"),
            ("26-01-05 9, 26-02-07 9, 26-03-05 11, 26-04-05 11", "11 on 2026-05-05, 9 before 2026-03-05"),
            ("26-01-05 9, 26-02-05 9, 26-03-05 8", "8 on 2026-04-05"),
            ("25-02-01 390, 26-02-01 390", "390 on 2027-02-01"),
            ("26-01-05 7, 26-01-09 50, 26-02-05 7, 26-03-05 7, 26-03-08 21", "7 on 2026-04-05"),
            ("26-01-05 50, 26-02-05 61, 26-03-05 55, 26-04-05 48, 26-05-05 52", "52 on 2026-06-05"),
            ("26-01-05 9, 26-02-05 9", ""),
            ("25-02-01 40, 26-02-01 70", ""),
            ("26-01-05 9, 26-02-05 9, 26-03-05 9 USD", ""),
            ("26-01-05 9, 26-02-05 9, 26-03-05 9, 26-04-20 1 USD", ""),
        ] {
            assert_eq!(found(payments), contract, "{payments}");
        }
    }
}
