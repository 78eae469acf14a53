//! TARIFFS: judging 1,000 different tariffs against a year of half-hours, from the readings to
//! prices and verdicts.
//!
//! The floor is one such tariff, which has to put each reading on its clock.

use std::{hint::black_box, time::Instant};

use allod_finance::{
    offer,
    readings::MeterReading,
    tariff::{self, ReadingYear, Verdict},
};
use allod_protocol::{
    model::{relay::ComputedAnswer, value::Scalar},
    wire::offer::Offer,
};
use allod_text::time_text;
use serde_json::json;

use super::measure::{Series, print, verdict};

const TARIFFS: usize = 1_000;
const ITERATIONS: usize = 5;
/// 1 December 2025 in Paris.
const FIRST_S: i64 = 1_764_543_600;

/// Measures and prints.
pub fn run() {
    let reading = |number: i64| MeterReading {
        start_s: FIRST_S + number * 1_800,
        end_s: FIRST_S + (number + 1) * 1_800,
        kwh: format!("0.{:03}", 40 + number * 7_919 % 613)
            .parse()
            .expect("a number"),
    };
    let readings: Vec<MeterReading> = (0..365 * 48).map(reading).collect();
    let offers: Vec<Offer> = (0..TARIFFS).map(made_up).collect();
    let zone = time_text::find_zone("Europe/Paris").expect("a known zone");
    let answers = [(ComputedAnswer::EnergyYearly, Some(Scalar::Integer(6_000)))];

    let judge = |offers: &[Offer]| {
        let began = Instant::now();
        let year = ReadingYear::from_readings(&readings, &zone);
        for offer in offers {
            assert!(
                !black_box(tariff::compute_cost(&offer.price, &year, &[]))
                    .expect("it has a price")
                    .is_estimated()
            );
            assert_eq!(
                tariff::evaluate_criterion(&offer.requires[0], "EUR", &answers),
                Verdict::Met
            );
        }
        began.elapsed()
    };
    let mut series = Series::default();
    for _ in 0..ITERATIONS {
        series.push(judge(&offers[..1]), judge(&offers), 1);
    }

    let reached = verdict(&[(series.figure().median, 1.0)]);
    print(
        "TARIFFS 1,000 against 17,520 half-hours",
        "",
        &series,
        format_args!("goal 1 s: {reached}"),
    );
}

/// A tariff with a night rate and a weekend rate, whose prices and hours differ from the others'.
fn made_up(number: usize) -> Offer {
    let time =
        |hour: usize, step: usize| format!("{:02}:{:02}", hour + number % 3, number / step % 60);
    let zone = ["Europe/Paris", "Europe/London", "Indian/Reunion"][number % 3];
    let file = json!({
        "name": format!("Tariff {number}"),
        "category": "energy",
        "price": {
            "currency": "EUR", "monthly": format!("12.{number:03}"), "kwh": format!("0.2{number:03}"), "zone": zone,
            "rates": [
                { "from": time(21, 1), "to": time(5, 7), "kwh": format!("0.1{number:03}") },
                { "days": [6, 7], "kwh": "0.17" },
            ],
        },
        "requires": [{ "answer": "answer/energy/yearly", "min": number }],
    });
    offer::from_value(&file, time_text::now(), &offer::Defaults::default()).expect("it is an offer")
}
