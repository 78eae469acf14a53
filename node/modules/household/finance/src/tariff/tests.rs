//! Tests prices against a plain sum over every reading, and criteria by example.

use allod_protocol::{
    model::{
        relay::{Category, ComputedAnswer},
        value::Scalar,
    },
    wire::offer::{Criterion, Rate},
};
use allod_text::time_text;
use jiff::{Timestamp, tz::TimeZone};
use rust_decimal::{Decimal as Number, RoundingStrategy};
use serde_json::{Value as Json, json};

use super::*;
use crate::{offer, readings::MeterReading};

fn paris() -> TimeZone {
    time_text::find_zone("Europe/Paris").unwrap()
}

fn price(mut price: Json) -> Price {
    price["currency"] = "EUR".into();
    let defaults = offer::Defaults {
        category: Some(Category::Energy),
        ..Default::default()
    };
    offer::from_value(
        &json!({"name": "A", "price": price}),
        time_text::now(),
        &defaults,
    )
    .unwrap()
    .price
}

fn night(rate: &Json) -> Price {
    price(json!({"monthly": "10", "kwh": "0.30", "zone": "Europe/Paris", "rates": [rate]}))
}

/// Readings of equal length that end on 1 December 2026 in Paris. `wh` gets their number, counted
/// from the newest.
fn readings(count: i64, length_s: i64, wh: impl Fn(i64) -> i64) -> Vec<MeterReading> {
    let end_s = "2026-12-01T00:00:00+01:00"
        .parse::<Timestamp>()
        .unwrap()
        .as_second();
    let reading = |back: i64| {
        let end_s = end_s - back * length_s;
        MeterReading {
            start_s: end_s - length_s,
            end_s,
            kwh: Number::new(wh(back), 3),
        }
    };
    (0..count).rev().map(reading).collect()
}

/// Walks the clock from a rate's first minute to its last, for each reading.
fn naive(price: &Price, readings: &[MeterReading]) -> String {
    let zone = time_text::find_zone(&price.zone).unwrap();
    let number = |n: Decimal| n.to_string().parse::<Number>().unwrap();
    let mut sum = number(price.once) + number(price.monthly) * Number::from(12);
    for reading in readings {
        let at = Timestamp::from_second(reading.start_s)
            .unwrap()
            .to_zoned_datetime(zone.clone());
        let minute = i32::from(at.hour()) * 60 + i32::from(at.minute());
        let applies = |rate: &&Rate| {
            let Hours::Between {
                from_minute,
                to_minute,
            } = rate.hours
            else {
                unreachable!()
            };

            let from = i32::from(from_minute);
            let to = i32::from(to_minute);
            (minute - from).rem_euclid(1_440) <= (to - from - 1).rem_euclid(1_440)
                && (rate.days >> (at.weekday().to_monday_one_offset() - 1)) & 1 == 1
        };

        sum += reading.kwh
            * number(
                price
                    .rates
                    .iter()
                    .find(applies)
                    .map_or(price.kwh.unwrap(), |rate| rate.kwh),
            );
    }

    format!(
        "{:.2} EUR",
        sum.round_dp_with_strategy(2, RoundingStrategy::MidpointAwayFromZero)
    )
}

#[test]
fn the_newest_year_costs_what_a_sum_over_each_half_hour_gives() {
    let all = readings(400 * 48, 1_800, |back| 40 + back * 7_919 % 613);
    let year = ReadingYear::from_readings(&all, &paris());
    let mut seed = 1_u64;
    let mut below = |end: u64| {
        seed = seed
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % end
    };

    for zone in [
        "Europe/Paris",
        "Australia/Lord_Howe",
        "Asia/Kathmandu",
        "America/Santiago",
    ]
    .repeat(5)
    {
        let mut tariff = price(json!({"once": "49.995", "monthly": "12.3456", "kwh": "0.2016"}));
        tariff.zone = zone.to_owned();
        for _ in 0..=below(5) {
            let [from_minute, to_minute] =
                [below(96), below(96)].map(|quarter| u16::try_from(quarter * 15).unwrap());
            let days = u8::try_from(1 + below(127)).unwrap();
            let kwh = Decimal::new(below(500_000).into(), 6);
            tariff.rates.push(Rate {
                hours: Hours::Between {
                    from_minute,
                    to_minute,
                },
                days,
                kwh,
            });
        }

        let cost = compute_cost(&tariff, &year, &[]).unwrap();
        assert_eq!(
            cost.total.to_string(),
            naive(&tariff, &all[35 * 48..]),
            "{tariff:?}"
        );
        assert_eq!(
            cost.once_cents + cost.fees_cents + cost.energy_cents,
            cost.total.cents
        );
        assert!(
            (cost.months_cents.iter().sum::<i128>() + cost.once_cents - cost.total.cents).abs()
                <= 7
        );
        assert!(cost.is_estimated() == cost.has_cut_readings && cost.months_cents.len() == 12);
    }
}

#[test]
fn fewer_days_are_scaled_up_and_daily_readings_are_spread() {
    let tariff = night(&json!({"from": "22:00", "to": "06:00", "kwh": "0.12"}));
    // A day of 24 kWh costs 8 × 0.12 + 16 × 0.30 = 5.76, and a year of them 2,102.40.
    let told = |readings: &[MeterReading]| {
        let cost = compute_cost(
            &tariff,
            &ReadingYear::from_readings(readings, &paris()),
            &[],
        )
        .unwrap();
        (cost.total.cents, cost.scaled_from_days, cost.is_spread)
    };
    assert_eq!(
        told(&readings(10 * 24, 3_600, |_| 1_000)),
        (222_240, Some(10), false)
    );
    assert_eq!(
        told(&readings(365, 86_400, |_| 24_000)),
        (222_240, None, true)
    );

    let mut with_gap = readings(20, 86_400, |_| 24_000);
    with_gap.drain(5..10);
    assert_eq!(told(&with_gap), (222_240, Some(15), true));

    let half = ReadingYear::from_readings(&with_gap, &paris());
    assert!(half.months()[0].is_partial());
    assert_eq!(
        compute_cost(&tariff, &half, &[]).unwrap().months_cents,
        [500 + 15 * 576]
    );
}

#[test]
fn no_price_is_guessed() {
    let year = readings(48, 1_800, |_| 500);
    let meter = night(&json!({"hours": "meter", "kwh": "0.12"}));
    let year = ReadingYear::from_readings(&year, &paris());
    let hours = HourRange::parse_all("01:30-07:30,12:30-14:30").unwrap();
    assert_eq!(
        compute_cost(&meter, &year, &hours).unwrap().total.cents,
        222_240
    );
    assert_eq!(
        compute_cost(&meter, &year, &[]),
        Err(PricingError::NoOffPeak)
    );

    let no_readings = ReadingYear::from_readings(&[], &TimeZone::UTC);
    assert_eq!(
        compute_cost(&meter, &no_readings, &hours),
        Err(PricingError::NoReadings)
    );

    let mars = Price {
        zone: "Mars/Olympus".into(),
        ..night(&json!({"from": "22:00", "to": "06:00", "kwh": "0"}))
    };
    assert_eq!(
        compute_cost(&mars, &year, &hours),
        Err(PricingError::UnknownZone)
    );

    let fixed = compute_cost(
        &price(json!({"once": "0.005", "monthly": "10"})),
        &no_readings,
        &[],
    )
    .unwrap();
    assert_eq!((fixed.total.cents, fixed.is_estimated()), (12_001, false));

    let huge = ReadingYear::from_readings(&readings(48, 1_800, |_| i64::MAX), &paris());
    assert_eq!(
        compute_cost(&price(json!({"kwh": "999999999"})), &huge, &[]),
        Err(PricingError::OutOfRange)
    );
}

#[test]
fn a_sellers_zone_moves_no_hours_unseen() {
    let year = ReadingYear::from_readings(&readings(48, 1_800, |back| back * back), &paris());
    let hours = HourRange::parse_all("22:00-06:00").unwrap();
    let meter = night(&json!({"hours": "meter", "kwh": "0"}));
    let stated = night(&json!({"from": "22:00", "to": "06:00", "kwh": "0"}));
    let moved = |price: &Price, zone: &str| Price {
        zone: zone.to_owned(),
        ..price.clone()
    };
    assert_eq!(
        compute_cost(&moved(&meter, "Asia/Tokyo"), &year, &hours),
        compute_cost(&stated, &year, &[])
    );

    for (zone, is_named) in [
        ("Europe/Paris", false),
        ("europe/madrid", false),
        ("Africa/Lagos", true),
    ] {
        assert_eq!(
            foreign_zone(&moved(&stated, zone), &year),
            is_named.then_some(zone)
        );
    }

    let both = Price {
        rates: [meter.rates, stated.rates.clone()].concat(),
        ..stated
    };
    assert!(compute_cost(&both, &year, &hours).is_ok());
    assert_eq!(
        compute_cost(&moved(&both, "Asia/Tokyo"), &year, &hours),
        Err(PricingError::TwoClocks)
    );
}

#[test]
fn no_zone_makes_the_readings_be_walked_twice() {
    let year = ReadingYear::from_readings(&readings(48, 1_800, |_| 500), &paris());
    let all = || {
        Vec::from_iter(
            (-12..=12).map(|hours| year.buckets(Some(&format!("Etc/GMT{hours:+}"))).unwrap()),
        )
    };
    assert!(
        all()
            .iter()
            .zip(all())
            .all(|(first, again)| std::sync::Arc::ptr_eq(first, &again))
    );
}

#[test]
fn a_criterion_says_why_it_fails() {
    let text = |text: &str| Some(Scalar::Text(text.to_owned()));
    let answers = [
        (ComputedAnswer::Over18, Some(Scalar::Boolean(true))),
        (ComputedAnswer::HomeArea, text("FR-69")),
        (ComputedAnswer::EnergyYearly, Some(Scalar::Integer(3_000))),
        (ComputedAnswer::SpendMonthly, text("1250 EUR")),
        (ComputedAnswer::IncomeMonthly, text("2000 CHF")),
        (ComputedAnswer::NightShare, None),
    ];

    for (answer, min, max, is, expected) in [
        ("energy/yearly", "3000", "3000", None, Verdict::Met),
        ("energy/yearly", "3000.5", "", None, Verdict::TooLow),
        ("spend/monthly", "1000", "1249", None, Verdict::TooHigh),
        ("spend/monthly", "", "", text("1250 EUR"), Verdict::Met),
        ("income/monthly", "1000", "", None, Verdict::OtherCurrency),
        ("home/area", "", "", text("FR"), Verdict::Met),
        ("home/area", "", "", text("FR-6"), Verdict::Differs),
        (
            "age/over-18",
            "",
            "",
            Some(Scalar::Boolean(false)),
            Verdict::Differs,
        ),
        ("age/over-18", "0", "", None, Verdict::Unknown),
        (
            "age/over-41",
            "",
            "",
            Some(Scalar::Boolean(true)),
            Verdict::Unknown,
        ),
        ("energy/night-share", "0", "", None, Verdict::Missing),
    ] {
        let min = Decimal::parse(min);
        let max = Decimal::parse(max);
        let criterion = Criterion {
            answer: format!("answer/{answer}"),
            min,
            max,
            is,
        };
        assert_eq!(
            evaluate_criterion(&criterion, "EUR", &answers),
            expected,
            "{answer}"
        );
    }
}

#[test]
fn a_rate_that_begins_within_a_reading_makes_the_price_an_estimate() {
    let year = ReadingYear::from_readings(&readings(365 * 48, 1_800, |_| 500), &paris());
    let from = |time: &str| {
        compute_cost(
            &night(&json!({"from": time, "to": "06:00", "kwh": "0.12"})),
            &year,
            &[],
        )
        .unwrap()
    };
    assert!(!from("22:30").is_estimated() && from("22:38").is_estimated());
}
