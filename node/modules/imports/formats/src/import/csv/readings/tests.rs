use allod_api::table::TableMap;

use crate::import::{Hints, ImportError, read};

/// The totals of a table, or the topics that it asks about.
fn said(name: &str, map: &str, table: &str) -> String {
    let map = Some(map)
        .filter(|map| !map.is_empty())
        .map(|map| TableMap::parse(map).unwrap());
    let hints = Hints {
        map: map.as_ref(),
        zone: Some("Europe/Paris"),
        ..Hints::new(name, None, None)
    };
    match read(table.as_bytes(), hints) {
        Ok(imported) => {
            let sums = imported.notes.table.unwrap().readings.into_iter();
            let sum = |sum: allod_api::table::ReadingSum| {
                format!(
                    "{}{} {} {}",
                    sum.group,
                    if sum.assumed { "?" } else { "" },
                    sum.amount,
                    sum.unit
                )
            };
            sums.map(sum).collect::<Vec<_>>().join(", ")
        }
        Err(ImportError::Unsure(table)) => format!("{:?}", table.unsure),
        Err(other) => panic!("{other:?}"),
    }
}

const HALF_HOURS: &str = "Consumption (kwh),Cost (p),Start,End\n\
    0.25,7,2026-02-09T07:00:00Z,2026-02-09T07:30:00Z\n0.75,9,2026-02-09T07:30:00Z,2026-02-09T08:00:00Z\n";

#[test]
fn energy_that_was_fed_in_and_gas_never_count_as_electricity_drawn() {
    for (table, expected) in [
        (
            "Day;Start time;Register;Volume;Unit\n19/02/2026;12:00;Offtake day;0,25;kWh\n19/02/2026;12:00;Offtake night;0,5;kWh\n\
             19/02/2026;12:00;Injection day;0,4;kWh\n19/02/2026;12:00;Reactive;9,5;kVArh\n",
            "electricity 0.75 kWh, fed_in 0.4 kWh",
        ),
        (
            "Date,Peak kWh,Off-peak kWh,Export kWh,Gas m3,Price per kWh\n2026-02-09,4.5,2.5,1.5,0.8,0.2\n",
            "electricity 7 kWh, fed_in 1.5 kWh, gas 0.8 m³",
        ),
        (
            "Date,Total kWh,Peak kWh,Off-peak kWh\n2026-02-09,7.5,5.0,2.5\n",
            "electricity? 7.5 kWh",
        ),
        (
            "Date;Volume (m3);Energie (kWh)\n19/02/2026;2,5;27,5\n",
            "gas 27.5 kWh",
        ),
        (
            "Date,Usage (kWh)\n2026-02-09,4.5\n2026-02-10,-6.5\n",
            "net? -2 kWh",
        ),
        ("Date,Usage (m3)\n2026-02-09,4.5\n", "[Supply]"),
        (
            "Date,Kitchen kWh,Garage kWh\n2026-02-09,4.5,1.5\n",
            "[Amount, Supply]",
        ),
        (
            "Start,Line,kWh\n2026-02-09 12:00,A,0.5\n2026-02-09 12:00,B,0.2\n",
            "[Direction, Out, Supply]",
        ),
        (
            "Date;Volume;Unit\n19/02/2026;5,5;kWh\n19/02/2026;0,5;m3\n",
            "[Supply]",
        ),
        (
            "Date,Sensor,kWh\n2026-02-09,gasmeter,4.5\n2026-02-10,gasmeter,4.1\n2026-02-11,gasmeter,4.2\n",
            "[Supply]",
        ),
        (
            "Datum,Verbruik\n2026-02-09,4.5\n2026-02-10,3.5\n",
            "[Supply, Measure]",
        ),
        ("Date,Home,Export kWh\n2026-02-09,4.5,1.5\n", "[Amount]"),
    ] {
        assert_eq!(said("x.csv", "", table), expected, "{table}");
    }

    let both = "Date,Electricity used,Gas used\n2026-02-09,4.5,0.5\n";
    assert_eq!(
        said("x.csv", "measure = 'kwh'", both),
        "electricity 4.5 kWh, gas 0.5 m³"
    );

    let lines = "Start,Line,kWh\n2026-02-09 12:00,A,0.5\n2026-02-09 12:00,B,0.2\n";
    assert_eq!(
        said("x.csv", "out = ['A']\ncolumns.direction = 'Line'", lines),
        "electricity 0.5 kWh, fed_in 0.2 kWh"
    );
}

#[test]
fn a_table_that_names_no_supply_is_assumed_to_be_electricity_until_somebody_says() {
    assert_eq!(said("download.csv", "", HALF_HOURS), "electricity? 1 kWh");
    assert_eq!(said("gas-2026.csv", "", HALF_HOURS), "[Supply]");
    assert_eq!(
        said("download.csv", "supply = 'gas'", HALF_HOURS),
        "gas 1 kWh"
    );

    let ids = |map: &str| {
        let map = TableMap::parse(map).unwrap();
        let records = read(
            HALF_HOURS.as_bytes(),
            Hints {
                map: Some(&map),
                ..Hints::default()
            },
        )
        .unwrap()
        .records;

        Vec::from_iter(records.into_iter().flat_map(|one| {
            [one.record.to_string()]
                .into_iter()
                .chain(one.identity.natural_keys)
        }))
    };
    assert_eq!(ids(""), ids("supply = 'electricity'"));
    assert!(ids("supply = 'gas'").iter().all(|id| !ids("").contains(id)));
}

#[test]
fn a_counter_gives_its_differences_and_a_doubtful_one_is_asked_about() {
    let table = |numbers: &[&str]| {
        let rows = numbers
            .iter()
            .zip(10..)
            .map(|(number, hour)| format!("2026-02-09 {hour}:00,{number},0.0\n"));
        format!("time,Import kWh,Export kWh\n{}", rows.collect::<String>())
    };
    assert_eq!(
        said(
            "x.csv",
            "",
            &table(&["5400.0", "5400.5", "5401.0", "5402.0"])
        ),
        "electricity 2 kWh"
    );

    let mut faulty = Vec::from_iter((0..13).map(|hour| format!("{}.5", 5400 + hour)));
    faulty[5..8].fill("0.0".to_owned());
    assert_eq!(
        said(
            "x.csv",
            "",
            &table(&Vec::from_iter(faulty.iter().map(String::as_str)))
        ),
        "electricity 12 kWh"
    );
    assert_eq!(
        said("x.csv", "", &table(&["0.5", "0.6", "0.7"])),
        "electricity 1.8 kWh"
    );
    assert_eq!(
        said("x.csv", "", &table(&["300.0", "320.0", "340.0"])),
        "[Values]"
    );
    assert_eq!(
        said(
            "x.csv",
            "values = 'intervals'",
            &table(&["300.0", "320.0", "340.0"])
        ),
        "electricity 960 kWh"
    );
}

#[test]
fn local_times_keep_the_hour_that_comes_twice_and_power_becomes_energy() {
    let times = |table: &str| {
        let hints = Hints {
            zone: Some("Europe/Paris"),
            ..Hints::new("x.csv", None, None)
        };
        let shown = |one: crate::import::ImportItem| {
            let of = |name| crate::import::field_text(&one.fields, name).unwrap_or_default();
            format!("{}={}", &of("from")[11..16], of("amount"))
        };
        Vec::from_iter(
            read(table.as_bytes(), hints)
                .unwrap()
                .records
                .into_iter()
                .map(shown),
        )
        .join(" ")
    };
    assert_eq!(
        times("Start,kWh\n2026-10-25 02:00,0.5\n2026-10-25 02:00,0.3\n2026-10-25 03:00,0.2\n"),
        "00:00=0.5 01:00=0.3 02:00=0.2"
    );
    assert_eq!(
        times("End time,Import (kW)\n2026-02-19 12:30,2.0\n2026-02-19 13:00,1.0\n"),
        "11:00=1 11:30=0.5"
    );
    assert_eq!(
        times("Fecha;Hora;Consumo_kWh\n19/02/2026;1;0,5\n19/02/2026;2;0,25\n"),
        "23:00=0.5 00:00=0.25"
    );
}
