use allod_api::Means::{self, Card, DirectDebit, Online, Transfer};
use allod_text::rhythm::Rhythm::{Months, Weeks};
use jiff::{Span, civil::Weekday};

use super::*;

/// The payments to one payee, in statements that cover 2025 and 2026.
struct Payee(Means, &'static str, Vec<(Date, i64)>);

fn date(text: &str) -> Date {
    format!("20{text}").parse().unwrap()
}

fn payment(day: Date, cents: i64, means: Means, category: &'static str) -> Payment {
    Payment {
        record: Default::default(),
        day,
        amount: Decimal::new(cents, 2),
        currency: "EUR".into(),
        payee: crate::payee::from_label("Ondelle", "").map(Into::into),
        category,
        is_guessed: true,
        is_from_company: false,
        statements: date("25-01-01")..=date("26-12-31"),
        means: Some(means),
    }
}

/// A number below `below` that looks random.
fn noise(seed: i64, below: i64) -> i64 {
    let mixed = (seed as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    ((mixed ^ mixed >> 29).wrapping_mul(0xbf58_476d_1ce4_e5b9) >> 33) as i64 % below
}

impl Payee {
    fn new(means: Means, category: &'static str) -> Self {
        Self(means, category, Vec::new())
    }

    /// Adds a payment for each interval for which `cents` is not 0. The bank books none at a
    /// weekend.
    fn pays(mut self, first: &str, rhythm: Rhythm, cents: impl Fn(i64) -> i64) -> Self {
        for count in (0..120).filter(|count| cents(*count) != 0) {
            let mut day = rhythm.add_intervals(date(first), count);
            while matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday) {
                day = day.tomorrow().unwrap();
            }
            self.2.push((day, cents(count)));
        }
        self
    }

    /// Adds payments at intervals of `least` to `most` days.
    fn visits(mut self, seed: i64, (least, most): (i64, i64), cents: impl Fn(i64) -> i64) -> Self {
        let mut day = date("25-01-01");
        for count in seed * 1_000..seed * 1_000 + 700 {
            day = day.saturating_add(Span::new().days(least + noise(count, most - least + 1)));
            self.2.push((day, cents(count + 500_000)));
        }
        self
    }

    fn contracts(&self, said: Option<bool>) -> String {
        let mut all: Vec<_> = self
            .2
            .iter()
            .map(|(day, cents)| payment(*day, *cents, self.0, self.1))
            .collect();
        all.retain(|payment| payment.day.year() < 2027);
        all.push(Payment {
            payee: None,
            ..payment(date("26-12-31"), 1, Card, "other")
        });
        all.sort_by_key(|payment| payment.day);

        let text = |one: &Contract| {
            let rise = one
                .price_rise
                .map(|(before, _)| format!(" after {before}"))
                .unwrap_or_default();
            format!("{} x {}{rise}", one.per_year, one.price)
        };
        let mut found: Vec<_> = find(&all, |_| said).running.iter().map(text).collect();
        found.sort();
        found.join(", ")
    }

    #[track_caller]
    fn has(&self, contracts: &str) {
        assert_eq!(self.contracts(None), contracts);
    }
}

#[test]
fn each_rhythm_is_found_on_any_day_by_debit_and_by_card() {
    for rhythm in Rhythm::CANDIDATES.into_iter().chain([Weeks(4)]) {
        for (day, means) in (1..=28).flat_map(|day| [(day, DirectDebit), (day, Card)]) {
            let payee =
                Payee::new(means, "leisure").pays(&format!("25-01-{day:02}"), rhythm, |_| 2_999);
            assert_eq!(
                payee.contracts(None),
                format!("{} x 29.99", rhythm.per_year()),
                "{rhythm:?} {day} {means:?}"
            );
        }
    }
}

#[test]
fn a_supplier_that_is_paid_ten_or_eleven_times_a_year_has_a_contract_and_a_rise() {
    let supplier = || Payee::new(DirectDebit, "energy");
    let price = |month: i64| if month < 12 { 6_800 } else { 7_900 };
    for free in 0..12 {
        let eleven = supplier().pays("25-01-10", Months(1), |month| {
            price(month) * i64::from(month % 12 != free)
        });
        assert_eq!(eleven.contracts(None), "11 x 79.00 after 68.00", "{free}");
    }

    let ten = |month| price(month) * i64::from(!matches!(month % 12, 1 | 2));
    Payee::new(DirectDebit, "taxes")
        .pays("25-01-01", Months(1), ten)
        .has("10 x 79.00 after 68.00");
    let settled = |month| {
        if month % 12 == 11 {
            21_437
        } else {
            price(month)
        }
    };
    supplier()
        .pays("25-01-10", Months(1), settled)
        .has("12 x 79.00 after 68.00");
}

#[test]
fn one_payee_has_several_contracts() {
    let policy = |cents: i64| move |year: i64| cents + year * cents / 20;
    let insurer = Payee::new(DirectDebit, "insurance").pays("25-01-15", Months(12), policy(42_000));
    let insurer = insurer.pays("25-04-15", Months(12), policy(18_000)).pays(
        "25-07-15",
        Months(12),
        policy(38_000),
    );
    insurer.has("1 x 189.00 after 180.00, 1 x 399.00 after 380.00, 1 x 441.00 after 420.00");
    let lines = Payee::new(DirectDebit, "phone").pays("25-01-03", Months(1), |_| 1_999);
    let lines = lines
        .pays("25-01-17", Months(1), |_| 1_999)
        .pays("26-08-04", Months(1), |_| 2_999);
    lines.has("12 x 19.99, 12 x 19.99, 12 x 29.99");
}

#[test]
fn a_subscription_is_found_among_purchases_and_purchases_alone_are_none() {
    for seed in 0..40 {
        let shop = || {
            Payee::new(Online, "shopping").visits(seed, (1, 20), |count| 500 + noise(count, 9_000))
        };
        assert_eq!(shop().contracts(None), "", "{seed}");
        assert_eq!(
            shop().pays("25-03-08", Months(1), |_| 699).contracts(None),
            "12 x 6.99",
            "{seed}"
        );
        assert_eq!(
            shop()
                .pays("25-03-11", Months(12), |_| 6_990)
                .contracts(None),
            "1 x 69.90",
            "{seed}"
        );
    }
}

#[test]
fn habits_are_no_contracts() {
    Payee::new(Card, "groceries")
        .pays("25-01-04", Weeks(1), |_| 1_250)
        .has("");
    Payee::new(Card, "care")
        .pays("25-01-07", Weeks(4), |_| 2_800)
        .has("");
    Payee::new(DirectDebit, "groceries")
        .pays("25-01-04", Weeks(1), |week| 6_000 + noise(week, 5_000))
        .has("");
    Payee::new(Card, "transport")
        .pays("25-01-09", Months(1), |month| 6_000 + noise(month, 1_500))
        .has("");
    Payee::new(Transfer, "transfers")
        .pays("25-05-20", Months(12), |_| 5_000)
        .has("");

    for seed in 0..40 {
        let visits = |means, gaps, cents: fn(i64) -> i64| {
            assert_eq!(
                Payee::new(means, "other")
                    .visits(seed, gaps, cents)
                    .contracts(None),
                "",
                "{seed} {gaps:?}"
            );
        };
        visits(Card, (1, 6), |_| 240);
        visits(Card, (3, 25), |count| {
            [450, 450, 900, 1_200][noise(count, 4) as usize]
        });
        visits(Card, (20, 42), |count| 5_000 + noise(count, 2_000));
        visits(DirectDebit, (2, 20), |count| 1_000 + noise(count, 6_000));
    }
}

#[test]
fn a_box_of_food_at_one_price_is_a_contract_and_the_weekly_shopping_is_none() {
    Payee::new(Card, "groceries")
        .pays("25-01-06", Weeks(1), |_| 5_990)
        .has("52 x 59.90");
    for seed in 0..40 {
        let basket = |week| 4_000 + noise(1_000 * seed + week, 3_000);
        assert_eq!(
            Payee::new(Card, "groceries")
                .pays("25-01-04", Weeks(1), basket)
                .contracts(None),
            "",
            "{seed}"
        );
        let cafe = Payee::new(Card, "other").visits(seed, (2, 9), |count| 250 + noise(count, 400));
        assert_eq!(cafe.contracts(None), "", "{seed}");
    }
}

#[test]
fn only_a_bill_may_differ_each_time_and_it_has_no_rise() {
    Payee::new(Transfer, "energy")
        .pays("25-03-12", Months(6), |half| {
            21_000 + 3_150 * (half % 2) + half
        })
        .has("2 x 241.53");
    Payee::new(DirectDebit, "transport")
        .pays("25-01-20", Months(1), |month| 900 + 101 * month)
        .has("12 x 32.23");
    Payee::new(Transfer, "other")
        .pays("25-01-20", Months(1), |month| 900 + 101 * month)
        .has("");
}

#[test]
fn a_monthly_charge_that_varies_a_little_is_a_contract_without_a_rise() {
    let cents = |month: i64| 2_000 + month * 73 % 200;
    for (means, category) in [(Card, "services"), (Online, "leisure"), (Card, "other")] {
        Payee::new(means, category)
            .pays("25-02-14", Months(1), cents)
            .has("12 x 20.06");
    }
    Payee::new(Card, "services")
        .pays("26-08-14", Months(1), cents)
        .has("12 x 20.92");
    Payee::new(Card, "shopping")
        .pays("25-02-14", Months(1), cents)
        .has("");
}

#[test]
fn an_ended_contract_leaves_no_slower_one_behind() {
    for months in 3..22 {
        let ended = Payee::new(DirectDebit, "insurance")
            .pays("25-01-05", Months(1), |at| 999 * i64::from(at < months));
        assert_eq!(ended.contracts(None), "", "{months}");
    }
}

#[test]
fn a_monthly_contract_needs_three_payments() {
    Payee::new(Card, "leisure")
        .pays("26-11-05", Months(1), |_| 900)
        .has("");
    Payee::new(Card, "leisure")
        .pays("26-10-05", Months(1), |_| 900)
        .has("12 x 9.00");
}

#[test]
fn what_the_person_said_wins() {
    assert_eq!(
        Payee::new(DirectDebit, "phone")
            .pays("25-01-05", Months(1), |_| 900)
            .contracts(Some(false)),
        ""
    );
    assert_eq!(
        Payee::new(Card, "groceries")
            .pays("25-01-06", Weeks(1), |_| 1_800)
            .contracts(Some(true)),
        "52 x 18.00"
    );
    assert_eq!(
        Payee::new(Card, "other")
            .pays("26-11-05", Months(1), |_| 900)
            .contracts(Some(true)),
        "12 x 9.00"
    );
}
