//! Tests of how the dates and numbers in a table's cells are parsed.

use proptest::prelude::*;

use super::*;

fn numbers(cells: &[&str]) -> Vec<Option<String>> {
    let mut seen = NumberFormat::default();
    cells.iter().for_each(|cell| {
        seen.observe(cell);
    });
    cells
        .iter()
        .map(|cell| {
            seen.parse_amount(cell)
                .map(|amount| amount.signed().to_string())
        })
        .collect()
}

fn days(cells: &[&str]) -> Vec<Option<String>> {
    let mut seen = DateFormat::default();
    cells.iter().for_each(|cell| seen.observe(cell));
    cells
        .iter()
        .map(|cell| seen.parse_date(cell, None).map(|date| date.to_string()))
        .collect()
}

fn some(texts: &[&str]) -> Vec<Option<String>> {
    texts.iter().map(|text| Some((*text).to_owned())).collect()
}

#[test]
fn one_clear_number_tells_how_the_others_are_read() {
    assert_eq!(numbers(&["-36,99", "1.234"]), some(&["-36.99", "1234"]));
    assert_eq!(
        numbers(&["-36.99", "1,234", "1.234"]),
        some(&["-36.99", "1234", "1.234"])
    );
    assert_eq!(numbers(&["1.234.567"]), some(&["1234567"]));
    assert_eq!(
        numbers(&["1'234.50", "−2.5", "12.00-", "+7"]),
        some(&["1234.5", "-2.5", "-12", "7"])
    );
    assert_eq!(
        numbers(&["1 234,50", "1\u{a0}234,5", ",5"]),
        some(&["1234.5", "1234.5", "0.5"])
    );
    assert_eq!(
        numbers(&["0.123", "12345.678"]),
        some(&["0.123", "12345.678"])
    );
}

#[test]
fn a_number_that_can_be_read_in_two_ways_is_none() {
    assert_eq!(numbers(&["1.234", "100"]), [None, Some("100".to_owned())]);
    assert_eq!(numbers(&["1,50", "1.50", "1.234"])[2], None);
    for text in [
        "",
        "-",
        "n/a",
        "1,2,3.4.5",
        "12,",
        "1.23.4",
        "1 2",
        "--1",
        "Room 12",
        "12 %",
        "(5",
        "05 MAR 2021",
        "C12",
    ] {
        assert_eq!(numbers(&[text]), [None], "{text}");
    }
}

#[test]
fn what_stands_beside_a_number_is_read_with_it() {
    for (text, number, currency) in [
        ("-5318,20 €", "-5318.2", Some("EUR")),
        ("($31.50)", "-31.5", Some("$")),
        ("(1 031,50)", "-1031.5", None),
        ("12.30DR", "-12.3", None),
        ("0.75 CR", "0.75", None),
        ("12,30 EUR S", "-12.3", Some("EUR")),
        ("+ £1,100.00", "1100", Some("GBP")),
        ("£-8.99", "-8.99", Some("GBP")),
        ("CHF 12.-", "12", Some("CHF")),
        ("Fr.12.50", "12.5", Some("CHF")),
        ("8,2 kWh", "8.2", Some("kWh")),
    ] {
        let read = NumberFormat::default().parse_amount(text);
        let told = read.map_or_else(String::new, |amount| amount.signed().to_string());
        assert_eq!(
            (told.as_str(), read.and_then(|amount| amount.measure)),
            (number, currency),
            "{text}"
        );
    }
}

#[test]
fn a_month_may_have_a_name_in_any_common_language() {
    for text in [
        "05 MAR 2021",
        "5-Mar-21",
        "Mar 5, 2021",
        "5. März 2021",
        "5 mars 2021",
        "5 de marzo de 2021",
        "2021 Mar 5",
    ] {
        let read = DateFormat::default()
            .parse_date(text, Some(20))
            .map(|date| date.to_string());
        assert_eq!(read.as_deref(), Some("2021-03-05"), "{text}");
    }
    assert_eq!(
        DateFormat::default()
            .parse_date("1er août 2024", None)
            .unwrap()
            .to_string(),
        "2024-08-01"
    );

    for text in ["5 Bahn 2021", "March 2021", "31 Feb 2021", "5 Mar 21 7"] {
        assert_eq!(DateFormat::default().parse_date(text, None), None, "{text}");
    }
}

#[test]
fn an_hour_is_told_from_its_day() {
    assert_eq!(strip_time("2024-03-05T12:30"), ("2024-03-05", true));
    assert_eq!(
        strip_time("May 23, 2023, 12:40:57 PM"),
        ("May 23, 2023", true)
    );
    assert_eq!(strip_time("05.03.2024"), ("05.03.2024", false));
}

#[test]
fn one_clear_day_tells_how_the_others_are_read() {
    assert_eq!(
        days(&["03/04/2026", "13/04/2026"]),
        some(&["2026-04-03", "2026-04-13"])
    );
    assert_eq!(
        days(&["03/04/2026", "04/13/2026"]),
        some(&["2026-03-04", "2026-04-13"])
    );
    assert_eq!(
        days(&["27.5.2018", "2018-05-27", "2018/05/27", "20180527"]),
        vec![Some("2018-05-27".to_owned()); 4]
    );
}

#[test]
fn a_day_that_can_be_read_in_two_ways_is_none() {
    assert_eq!(days(&["03/04/2026"]), [None]);
    assert_eq!(days(&["13/04/2026", "04/13/2026", "03/04/2026"])[2], None);
    assert_eq!(days(&["22.02.18"]), [None]);
    assert_eq!(
        DateFormat::default()
            .parse_date("22.02.18", Some(20))
            .unwrap()
            .to_string(),
        "2018-02-22"
    );

    for text in ["", "2026-02-30", "1.2", "1.2.3.4", "a.b.c", "2026-1-1-1"] {
        assert_eq!(days(&[text]), [None], "{text}");
    }
}

#[test]
fn a_moment_needs_its_zone() {
    for text in [
        "2018-02-25 12:34:56 +0000",
        "2018-02-25T12:34:56Z",
        "2018-02-25 13:34:56 +01:00",
        "2018-02-25 12:34:56 UTC",
    ] {
        assert_eq!(
            parse_instant(text).unwrap().to_string(),
            "2018-02-25T12:34:56Z",
            "{text}"
        );
    }
    assert_eq!(parse_instant("2018-02-25 12:34:56"), None);
}

proptest! {
    #[test]
    fn no_text_makes_it_stumble(text in any::<String>(), digits in "[0-9.,/ +:TZ-]{0,30}") {
        for text in [text, digits] {
            let mut numbers = NumberFormat::default();
            let mut days = DateFormat::default();
            numbers.observe(&text);
            days.observe(&text);
            let _ = (numbers.parse_amount(&text), days.parse_date(&text, Some(20)),
                days.is_ambiguous(&text), strip_time(&text),
                parse_instant(&text));
        }
    }
}
