//! Tests each computation at its edges.

use allod_text::{
    row::{Cell, Row},
    time_text::{add_days, days_between},
};
use jiff::civil::date;

use super::*;

fn as_of(year: i16, month: i8) -> AsOf {
    AsOf {
        first_day: date(year, month, 1),
        zone: TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap(),
    }
}

/// The books of records of one kind, each written as `FIELD=TEXT,…`.
fn books(of: &str, records: &[String]) -> Books {
    let each = |kind: &str, visit: &mut dyn FnMut(&Row)| {
        if kind != of {
            return;
        }
        for (place, record) in records.iter().enumerate() {
            let pairs = record.split(',').filter_map(|pair| pair.split_once('='));
            let cells = pairs.map(|(field, text)| Cell {
                field: field.into(),
                value_type: None,
                text: text.into(),
                is_typed: false,
            });
            visit(&Row {
                id: place.to_string(),
                source: "import:file.csv".into(),
                cells: cells.collect(),
            });
        }
    };
    Books::build("Camille Roussel", date(2026, 12, 25), each)
}

#[test]
fn a_month_begins_and_ends_by_the_local_clock() {
    let zone = as_of(2026, 1).zone;
    let ms = |text: &str| {
        text.parse::<jiff::Timestamp>()
            .unwrap()
            .as_millisecond()
            .unsigned_abs()
    };
    let month =
        |text: &str| AsOf::month_containing(Timestamp::from_millis(ms(text)), zone.clone()).month();
    assert_eq!(
        month("2026-12-31T22:59:59Z").ends.as_millis(),
        ms("2026-12-31T23:00:00Z")
    );
    assert_eq!(
        (
            month("2026-12-31T23:00:00Z").year,
            month("2026-12-31T23:00:00Z").month
        ),
        (2027, 1)
    );
}

#[test]
fn age_is_that_of_the_first_of_the_month() {
    assert_eq!(
        ["2008-12-01", "2008-12-02"].map(|born| age_in_years(born, &as_of(2026, 12))),
        [Ok(18), Ok(17)]
    );
    assert_eq!(
        [2, 3].map(|month| age_in_years("2008-02-29", &as_of(2026, month))),
        [Ok(17), Ok(18)]
    );
    assert_eq!(age_in_years("2026-12-20", &as_of(2026, 12)), Ok(0));

    for unknown in ["", "--03-17", "1604-03-17", "2084-03-17"] {
        assert_eq!(
            age_in_years(unknown, &as_of(2026, 12)),
            Err(MissingData::Birthday),
            "{unknown}"
        );
    }
    assert_eq!(
        [0, 17, 18, 25, 26, 34, 35, 49, 50, 64, 65, 101].map(age_band),
        [0, 0, 18, 18, 26, 26, 35, 35, 50, 50, 65, 65]
    );
}

#[test]
fn an_area_is_a_country_and_two_characters_of_the_postcode() {
    for (country, postcode, expected) in [
        ("France", "69003", "FR-69"),
        (" allemagne", "D-10115", "DE-10"),
        ("UK", "sw1a 1aa", "GB-SW"),
        ("Poland", "00-950", "PL-00"),
        ("jp", "100-0001", "JP-10"),
    ] {
        assert_eq!(home_area(country, postcode).unwrap().as_str(), expected);
    }
    for (country, postcode) in [
        ("", "69003"),
        ("Atlantis", "69003"),
        ("France", ""),
        ("France", "6"),
        ("fr", "é1"),
    ] {
        assert_eq!(
            home_area(country, postcode),
            Err(MissingData::Address),
            "{country} {postcode}"
        );
    }
}

#[test]
fn a_half_is_rounded_up_and_nothing_exceeds_the_cap() {
    let near = |text: &str| round_to_step(text.parse().unwrap(), 500, 20_000);
    assert_eq!(
        ["-900", "249.99", "250", "3249.99", "3250", "99999"].map(near),
        [0, 0, 500, 3_000, 3_500, 20_000]
    );
}

#[test]
fn a_year_is_scaled_up_from_ninety_days_before_the_first() {
    let until = |last: Date, days: usize, kwh: u32| -> Vec<String> {
        last.series(Span::new().days(-1))
            .take(days)
            .map(|day| format!("date={day},amount={kwh},unit=kWh"))
            .collect()
    };
    let of = |records: &[String]| {
        yearly_consumption_kwh(&books("consumption", records), &as_of(2026, 12))
    };
    let november = date(2026, 11, 30);
    assert_eq!(of(&until(november, 90, 8)), Ok(3_000));
    assert_eq!(of(&until(november, 89, 8)), Err(MissingData::Readings));
    assert_eq!(
        of(&until(date(2026, 12, 1), 90, 8)),
        Err(MissingData::Readings)
    );
    assert_eq!(
        of(&[until(november, 365, 8), until(date(2025, 11, 30), 300, 900)].concat()),
        Ok(3_000)
    );
    assert_eq!(of(&until(november, 90, 900)), Ok(20_000));
}

/// Readings of one length over whole local days. Each is 1 kWh if `uses` accepts its hour.
fn timed(first: Date, days: i64, length_s: i64, uses: impl Fn(i8) -> bool) -> Vec<MeterReading> {
    let month = as_of(2026, 12);
    let second = |day: Date| i64::try_from(month.start_of(day).as_millis() / 1_000).unwrap();
    let starts = (second(first)..second(first + Span::new().days(days)))
        .step_by(length_s.try_into().unwrap());
    let hour = |start_s| {
        month
            .zone
            .to_datetime(jiff::Timestamp::from_second(start_s).unwrap())
            .hour()
    };

    starts
        .map(|start_s| MeterReading {
            start_s,
            end_s: start_s + length_s,
            kwh: u8::from(uses(hour(start_s))).into(),
        })
        .collect()
}

#[test]
fn the_night_follows_the_local_clock_through_both_changes() {
    let share = |readings: Vec<MeterReading>| night_share(&readings, &as_of(2026, 12));
    for first in [date(2026, 2, 15), date(2026, 9, 1)] {
        assert_eq!(
            share(timed(first, 90, 1_800, |hour| matches!(hour, 22 | 5))),
            Ok(100)
        );
        assert_eq!(
            share(timed(first, 90, 3_600, |hour| matches!(hour, 21 | 6))),
            Ok(0)
        );
        assert_eq!(share(timed(first, 90, 3_600, |_| true)), Ok(30));
        assert_eq!(
            share(timed(first, 89, 3_600, |_| true)),
            Err(MissingData::HourlyReadings)
        );
    }

    let first = date(2026, 4, 1);
    assert_eq!(
        share(timed(first, 120, 7_200, |_| true)),
        Err(MissingData::HourlyReadings)
    );
    assert_eq!(
        share(timed(first, 120, 3_600, |_| false)),
        Err(MissingData::HourlyReadings)
    );

    let half_of_each_day = timed(first, 120, 3_600, |_| true)
        .into_iter()
        .step_by(2)
        .collect();
    assert_eq!(share(half_of_each_day), Err(MissingData::HourlyReadings));
}

/// Spending and income from lines of 2026, each written as `MM-DD AMOUNT CURRENCY DESCRIPTION`.
fn means(lines: &[&str]) -> Result<[Scalar; 2], MissingData> {
    let record = |line: &&str| {
        let parts: Vec<&str> = line.splitn(4, ' ').collect();
        format!(
            "date=2026-{},amount={},currency={},description={}",
            parts[0], parts[1], parts[2], parts[3]
        )
    };
    let books = books("transaction", &Vec::from_iter(lines.iter().map(record)));
    let month = as_of(2026, 12);
    let income = books.income.iter().map(|credit| (credit, credit.amount));
    Ok([
        monthly_mean(&books, books.spending(), 250, &month)?,
        monthly_mean(&books, income, 500, &month)?,
    ])
}

#[test]
fn a_partial_month_counts_for_the_days_that_it_covers() {
    for (first, last) in [
        (date(2026, 9, 16), date(2026, 11, 30)),
        (date(2026, 9, 1), date(2026, 11, 10)),
    ] {
        let days = (0..=days_between(first, last)).map(|later| add_days(first, later));
        let lines = Vec::from_iter(
            days.map(|day| format!("{:02}-{:02} -100 EUR Epicerie", day.month(), day.day())),
        );
        let [spent, _] = means(&Vec::from_iter(lines.iter().map(String::as_str))).unwrap();
        assert_eq!(spent, Scalar::Text("3000 EUR".to_owned()), "from {first}");
    }
}

#[test]
fn a_mean_needs_three_months_and_is_of_the_main_currency() {
    let texts = |texts: [&str; 2]| Ok(texts.map(|text| Scalar::Text(text.to_owned())));
    let rent = [
        "09-01 -1125 EUR Loyer",
        "10-01 -1125 EUR Loyer",
        "11-01 -1125 EUR Loyer",
    ];
    let with = |more: &[&str]| means(&[&rent[..], more].concat());
    assert_eq!(means(&rent), texts(["1250 EUR", "0 EUR"]));
    assert_eq!(
        means(&[rent[1], rent[2], "12-01 -1125 EUR Loyer"]),
        Err(MissingData::Statements)
    );
    assert_eq!(
        with(&["12-01 -9000 EUR Garage", "06-03 -90000 JPY Hotel"]),
        texts(["1250 EUR", "0 EUR"])
    );
    assert_eq!(
        with(&["11-28 6390 EUR Salaire"]),
        texts(["1250 EUR", "2000 EUR"])
    );
    assert_eq!(
        with(&["11-02 -90000 EUR Notaire", "11-28 900000 EUR Salaire"]),
        texts(["10000 EUR", "10000 EUR"])
    );

    let neither = [
        "11-04 -3000 EUR CB DARTY",
        "11-12 3000 EUR AVOIR CB DARTY",
        "11-16 -3000 EUR VIR CAMILLE ROUSSEL",
    ];
    assert_eq!(with(&neither), texts(["1250 EUR", "0 EUR"]));

    let odd = rent.map(|line| line.replace("EUR", "FR7612345"));
    assert_eq!(
        means(&odd.each_ref().map(String::as_str)),
        texts(["1250 XXX", "0 XXX"])
    );
}
