//! Tests what an offer's file may say, and what its writer is told.

use allod_protocol::{
    model::{postal::Line, value::Decimal},
    wire::offer::{Hours, Rate},
};
use allod_text::lang::Lang;
use strum::IntoEnumIterator;

use super::*;

const NOW: Timestamp = Timestamp::from_millis(1_798_000_000_000);

fn night() -> Json {
    json!({"name": "Night", "category": "energy", "areas": ["fr"], "valid": "10d",
        "price": {"currency": "EUR", "monthly": "15.00", "kwh": 0.27, "zone": "europe/paris", "rates": [
            {"from": "22:00", "to": "06:00", "kwh": "0.12"}, {"hours": "meter", "kwh": "0.1"},
            {"days": [6, 7], "kwh": "0.2"}]},
        "requires": [{"answer": "answer/spend/monthly", "min": "2000 EUR"}, {"answer": "answer/home/area", "is": "FR"}],
        "facts": {"note": "Hydro", "binding_months": 12, "exit_fee": "49.50"},
        "asks": ["contact/me/name", "answer/age/over-18"], "keeps": "1y", "terms": ["sd-base-dp"]})
}

#[test]
fn a_file_is_read_and_written_back_as_the_same_offer() {
    let offer = read(
        format!("\u{feff}{}", night()).as_bytes(),
        NOW,
        &Defaults::default(),
    )
    .unwrap();
    let rates: Vec<_> = offer
        .price
        .rates
        .iter()
        .map(|rate| (rate.hours, rate.days))
        .collect();
    let between = |from_minute, to_minute| Hours::Between {
        from_minute,
        to_minute,
    };
    assert_eq!(
        rates,
        [
            (between(1_320, 360), Rate::EVERY_DAY),
            (Hours::Meter, 0x7f),
            (between(0, 0), 0x60)
        ]
    );
    assert_eq!(
        (offer.price.zone.as_str(), offer.price.kwh),
        ("Europe/Paris", Decimal::parse("0.27"))
    );
    assert_eq!(
        (offer.until.since(NOW).as_secs(), offer.keeps_s),
        (864_000, 31_536_000)
    );
    assert_eq!(
        (offer.terms[0].as_str(), offer.requires[0].min),
        ("SD-BASE-DP", Decimal::parse("2000"))
    );
    assert_eq!(
        from_value(&write(&offer), NOW, &Defaults::default()),
        Ok(offer)
    );
}

#[test]
fn the_whole_address_stands_for_its_lines() {
    let mut file = night();
    file["asks"] = json!(["contact/me/address", "contact/me/country"]);
    let offer = from_value(&file, NOW, &Defaults::default()).unwrap();
    let lines = Line::ALL.map(|line| line.path_in(&postal::home()));
    assert_eq!(offer.asks, lines);

    file["asks"] = json!([
        "contact/me/street",
        "contact/me/postcode",
        "contact/me/city"
    ]);
    let offer = from_value(&file, NOW, &Defaults::default()).unwrap();
    assert!(lines.iter().all(|line| offer.asks.contains(line)));
}

#[test]
fn a_plain_price_takes_the_rest_from_the_defaults() {
    let areas = vec![Area::parse("FR-69").unwrap()];
    let defaults = Defaults {
        category: Some(Category::Moving),
        areas,
        terms: vec!["built-in".to_owned()],
    };
    let file = single_payment_file("Van", &Amount::parse("620.5 eur").unwrap());
    let written = write(&from_value(&file, NOW, &defaults).unwrap());
    let members =
        ["category", "areas", "purpose", "keeps", "terms"].map(|member| written[member].clone());
    assert_eq!(
        json!(members),
        json!(["moving", ["FR-69"], "CustomerCare", "30d", ["built-in"]])
    );
    assert_eq!(written["price"]["once"], "620.5");
    assert_eq!(
        from_value(&file, NOW, &Defaults::default())
            .unwrap_err()
            .member,
        "category"
    );
}

#[test]
fn an_error_names_the_member() {
    for (at, value, expected) in [
        ("/name", json!("a\u{202e}b"), "name text"),
        ("/category", json!("gas"), "category word"),
        ("/areas", json!(["FR", "fr"]), "areas[1] repeated"),
        ("/valid", json!("2020-01-01"), "valid valid"),
        (
            "/price",
            json!({"currency": "EUR", "montly": 1}),
            "price.montly unknown",
        ),
        ("/price", json!({"currency": "EUR"}), "price no-amount"),
        ("/price/monthly", json!("15,00"), "price.monthly number"),
        ("/price/monthly", json!(-1), "price.monthly number"),
        ("/price/kwh", Json::Null, "price.kwh missing"),
        ("/price/zone", json!("../../etc/passwd"), "price.zone zone"),
        (
            "/price/rates/0/to",
            json!("24:01"),
            "price.rates[0].to time",
        ),
        (
            "/price/rates/1",
            json!({"hours": "meter", "to": "06:00", "kwh": 1}),
            "price.rates[1] hours",
        ),
        (
            "/price/rates/2/days",
            json!([0]),
            "price.rates[2].days[0] days",
        ),
        ("/price/rates/2/days", json!([]), "price.rates[2].days days"),
        (
            "/requires/0/answer",
            json!("answer/age/over-41"),
            "requires[0].answer word",
        ),
        (
            "/requires/0/min",
            json!("2000 USD"),
            "requires[0].min number",
        ),
        (
            "/requires/1",
            json!({"answer": "answer/age/over-18", "min": 1}),
            "requires[1] criterion",
        ),
        (
            "/requires/1",
            json!({"answer": "answer/age/band", "min": 26, "max": 18}),
            "requires[1] criterion",
        ),
        ("/facts", json!({"data_gb": 1}), "facts.data_gb unknown"),
        (
            "/facts/binding_months",
            json!("a year"),
            "facts.binding_months integer",
        ),
        ("/asks", json!(["transaction/*/amount"]), "asks[0] path"),
        ("/asks", json!(["intent/a/text"]), "asks[0] path"),
        ("/keeps", json!("11y"), "keeps keeps"),
        ("/terms", json!(["mine"]), "terms[0] word"),
    ] {
        let mut file = night();
        *file.pointer_mut(at).unwrap() = value;
        let error = from_value(&file, NOW, &Defaults::default()).unwrap_err();
        assert_eq!(
            format!("{} {}", error.member, error.fault.as_str()),
            expected
        );
    }
    assert_eq!(
        parse(b"{\n,"),
        Err(OfferError::for_whole_file(Fault::Json, "2".to_owned()))
    );
}

#[test]
fn amounts_and_hours_have_one_written_form() {
    assert_eq!(Amount::parse(" 620 eur").unwrap().to_string(), "620.00 EUR");
    assert_eq!(
        Amount {
            cents: -5,
            currency: "EUR".to_owned()
        }
        .to_string(),
        "-0.05 EUR"
    );

    for bad in [
        "620",
        "620,00 EUR",
        "-1 EUR",
        "0.001 EUR",
        "1000000000 EUR",
        "1 €",
        "EUR 1",
    ] {
        assert_eq!(Amount::parse(bad), None, "{bad}");
    }

    let ranges = HourRange::parse_all("22h - 24:00; 1H30–7:30").unwrap();
    assert_eq!(
        ranges.iter().map(HourRange::to_string).collect::<Vec<_>>(),
        ["22:00-00:00", "01:30-07:30"]
    );

    for bad in [
        "",
        "22:00",
        "22-6",
        "22:00-06:00, noon",
        "22:5-6:00",
        "22:-6:",
    ] {
        assert_eq!(HourRange::parse_all(bad), None, "{bad}");
    }
}

#[test]
fn every_category_has_facts_in_both_languages() {
    for category in Category::iter() {
        assert!(
            facts::for_category(category)
                .iter()
                .all(|fact| Lang::iter().all(|lang| !fact.label(lang).is_empty()))
        );
    }
    assert!(
        facts::for_category(Category::Moving)
            .iter()
            .any(|fact| fact.name == "packing")
    );
}
