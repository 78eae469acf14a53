//! Tests that each sum equals its payments, whether it was made ahead or not.

use allod_protocol::{
    model::{path::FieldName, value::Value},
    step::command::ImportItem,
};
use jiff::civil::date;

use super::*;

/// Fourteen months of a statement with two currencies, refunds, cash, savings and a salary.
fn books() -> Books {
    let lines = [
        (1, "-12.30", "EUR", "CB MONOPRIX"),
        (1, "-7.05", "GBP", "CB MONOPRIX"),
        (9, "-80", "EUR", "CB DARTY"),
        (14, "80", "EUR", "AVOIR CB DARTY"),
        (15, "-40", "EUR", "RETRAIT DAB"),
        (20, "-100", "EUR", "VIR LIVRET A"),
        (27, "2000", "EUR", "VIR SALAIRE CLAIRVAL"),
        (28, "-3.33", "EUR", "CB MONOPRIX"),
    ];
    let mut records = Vec::new();

    for (year, month) in (1..=12)
        .map(|month| (2023, month))
        .chain([(2024, 1), (2024, 2)])
    {
        for (day, amount, currency, label) in lines {
            let day = date(year, month, day).to_string();
            let fields = [
                ("date", day.as_str()),
                ("amount", amount),
                ("currency", currency),
                ("description", label),
            ];
            let fields =
                fields.map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(text)));
            records.push(ImportItem::new(
                format!("transaction/t{}", records.len()).parse().unwrap(),
                fields.to_vec(),
            ));
        }
    }
    Books::preview("Camille Roussel", &records)
}

#[test]
fn each_sum_is_the_total_of_the_payments_that_it_opens() {
    let books = books();
    let spans = [
        Date::MIN..=Date::MAX,
        date(2023, 2, 1)..=date(2024, 1, 31),
        date(2023, 3, 14)..=date(2023, 9, 9),
    ];
    for (flow, days) in [Flow::Spending, Flow::Income, Flow::Excluded]
        .into_iter()
        .flat_map(|flow| spans.iter().map(move |days| (flow, days)))
    {
        for (step, group) in [
            (PeriodLength::Month, GroupBy::Category),
            (PeriodLength::Year, GroupBy::Payee),
            (PeriodLength::Day, GroupBy::Nothing),
        ] {
            let totals = books.totals(&Filter::new(flow, days.clone()), step, group);
            assert!(!totals.is_empty());
            for total in totals
                .iter()
                .filter(|total| group != GroupBy::Payee || !total.group.is_empty())
            {
                let filter = Filter {
                    flow,
                    days: total.period.0.max(*days.start())..=total.period.1.min(*days.end()),
                    category: (group == GroupBy::Category).then(|| total.group.to_owned()),
                    payees: (group == GroupBy::Payee).then(|| books.find_payees(total.group)),
                    currency: Some(total.currency.to_owned()),
                    payment_indexes: None,
                };
                let lines = books.lines(&filter, 0, usize::MAX);
                assert_eq!(
                    lines.iter().map(|line| line.amount).sum::<Decimal>(),
                    total.amount,
                    "{total:?}"
                );
                assert_eq!(lines.len() as u64, total.count + total.refunds, "{total:?}");
            }
        }
    }
}

#[test]
fn refunds_are_negative_currencies_stay_apart_and_pages_miss_nothing() {
    let books = books();
    let march = date(2023, 3, 1)..=date(2023, 3, 31);
    let filter = Filter::new(Flow::Spending, march);
    let said = |total: &Total<'_>| {
        format!(
            "{} {} {}+{}",
            total.amount, total.currency, total.count, total.refunds
        )
    };
    let totals = books.totals(&filter, PeriodLength::Whole, GroupBy::Nothing);
    assert_eq!(
        Vec::from_iter(totals.iter().map(said)),
        ["55.63 EUR 4+1", "7.05 GBP 1+0"]
    );

    let paged = (0..4)
        .flat_map(|page| books.lines(&filter, page * 2, 2))
        .map(|line| line.amount.to_string());
    assert_eq!(
        Vec::from_iter(paged),
        ["3.33", "40", "-80", "80", "7.05", "12.30"]
    );
    assert!(
        books
            .lines(
                &Filter::new(Flow::Spending, date(2023, 4, 1)..=date(2023, 3, 1)),
                0,
                9
            )
            .is_empty()
    );
}
