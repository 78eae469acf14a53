//! Tests of time zones that a calendar defines itself, and of several versions of an event or card
//! in one file.

use allod_formats::import::{Imported, Reason};

use crate::{
    exports::{read, reasons, rows},
    statements::case,
};

fn calendar(events: &[&str], zones: &str) -> Imported {
    let events: String = events
        .iter()
        .map(|event| format!("BEGIN:VEVENT\n{}\nEND:VEVENT\n", event.replace('|', "\n")))
        .collect();
    read(format!("BEGIN:VCALENDAR\n{events}{zones}END:VCALENDAR\n"))
}

fn cards(cards: &[&str]) -> Imported {
    read(
        cards
            .iter()
            .map(|card| format!("BEGIN:VCARD\n{}\nEND:VCARD\n", card.replace('|', "\n")))
            .collect::<String>(),
    )
}

/// Each part is its start, its two offsets and its rule.
fn zone(name: &str, parts: &[(&str, &str, &str, &str)]) -> String {
    let part = |(start, from, to, rule): &(&str, &str, &str, &str)| {
        format!(
            "BEGIN:STANDARD\nDTSTART:{start}\nTZOFFSETFROM:{from}\nTZOFFSETTO:{to}\n{rule}\nEND:STANDARD\n"
        )
    };
    format!(
        "BEGIN:VTIMEZONE\nTZID:{name}\n{}END:VTIMEZONE\n",
        parts.iter().map(part).collect::<String>()
    )
}

#[test]
fn a_time_is_read_by_the_zone_that_its_file_defines() {
    let dentist = case("t3-ics-own-zone.ics");
    assert_eq!(
        (rows(&dentist, "from").join(""), reasons(&dentist)),
        ("2026-06-16T07:00:00Z".into(), vec![])
    );

    let east = [
        (
            "19870405T020000",
            "-0500",
            "-0400",
            "RRULE:FREQ=YEARLY;BYMONTH=4;BYDAY=1SU;UNTIL=20060402T070000Z",
        ),
        (
            "19871025T020000",
            "-0400",
            "-0500",
            "RRULE:FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU;COUNT=20",
        ),
        (
            "20070311T020000",
            "-0500",
            "-0400",
            "RRULE:FREQ=YEARLY;BYMONTH=3;BYDAY=SU;BYMONTHDAY=8,9,10,11,12,13,14",
        ),
        (
            "20071104T020000",
            "-0400",
            "-0500",
            "RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=1SU;BYMONTH=11",
        ),
    ];
    let south = [
        (
            "16010101T030000",
            "+1030",
            "+0930",
            "RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=4",
        ),
        (
            "16010101T020000",
            "+0930",
            "+1030",
            "RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=10",
        ),
    ];
    let listed = [
        ("20250101T000000", "+0100", "+0300", "RDATE:20260601T000000"),
        ("20260101T000000", "+0300", "+0100", ""),
    ];
    let odd = [("20200101T000000", "+0100", "+0200", "RRULE:FREQ=MONTHLY")];
    let zones = [
        zone("East\\; ours", &east),
        zone("South", &south),
        zone("(UTC+01:00) Ours", &listed),
        zone("Odd", &odd),
    ];
    for (name, time, expected) in [
        ("East; ours", "20060320T120000", "2006-03-20T17:00:00Z"),
        ("East; ours", "20260320T120000", "2026-03-20T16:00:00Z"),
        ("East; ours", "20261028T120000", "2026-10-28T16:00:00Z"),
        ("East; ours", "20260308T023000", "2026-03-08T07:30:00Z"),
        ("East; ours", "20261101T013000", "2026-11-01T05:30:00Z"),
        ("East; ours", "19800701T120000", "1980-07-01T17:00:00Z"),
        ("South", "20260115T120000", "2026-01-15T01:30:00Z"),
        ("South", "20260715T120000", "2026-07-15T02:30:00Z"),
        (
            "(UTC+01:00) Ours",
            "20260701T120000",
            "2026-07-01T09:00:00Z",
        ),
        ("Odd", "20260701T120000", ""),
    ] {
        let event = calendar(
            &[&format!("DTSTART;TZID=\"{name}\":{time}")],
            &zones.concat(),
        );
        assert_eq!(rows(&event, "from"), [expected], "{name} {time}");
        assert_eq!(reasons(&event) == [Reason::NoZone {}], expected.is_empty());
    }
}

#[test]
fn the_newer_version_of_an_event_wins_in_any_order() {
    for (old, new) in [
        (
            "SEQUENCE:9|DTSTAMP:20260302T000000Z",
            "SEQUENCE:10|DTSTAMP:20260301T000000Z",
        ),
        (
            "LAST-MODIFIED:20260301T000000Z|DTSTAMP:20260309T000000Z",
            "LAST-MODIFIED:20260302T000000Z",
        ),
        ("DTSTAMP:20260301T000000Z", "DTSTAMP:20260301T000001Z"),
        (
            "RECURRENCE-ID:20260616T070000Z",
            "RECURRENCE-ID;TZID=Europe/Paris:20260616T090000|SEQUENCE:1",
        ),
    ] {
        let [old, new] =
            [("Old", old), ("New", new)].map(|(title, age)| format!("UID:a|SUMMARY:{title}|{age}"));
        for order in [[&*old, &*new], [&*new, &*old]] {
            let both = calendar(&order, "");
            assert_eq!(both.records, calendar(&[&new], "").records, "{order:?}");
            assert!(
                matches!(reasons(&both)[..], [Reason::OlderVersion { .. }]),
                "{order:?}"
            );
        }
    }

    let moved = calendar(
        &[
            "UID:a|SUMMARY:Choir|LOCATION:Hall",
            "UID:a|SUMMARY:Choir|LOCATION:Church",
        ],
        "",
    );
    assert_eq!(
        (rows(&moved, "place").join(""), reasons(&moved)),
        (
            "Church".into(),
            vec![Reason::OlderVersion { later_line: 7 }]
        )
    );
}

#[test]
fn an_exception_is_no_version_and_a_shared_uid_loses_no_event() {
    let series = calendar(
        &[
            "UID:a|SUMMARY:Choir",
            "UID:a|SUMMARY:Choir|SEQUENCE:3|RECURRENCE-ID;VALUE=DATE:20260616",
        ],
        "",
    );
    assert_eq!((series.records.len(), reasons(&series)), (2, vec![]));

    let bins = calendar(&["UID:1|SUMMARY:Glass", "UID:1|SUMMARY:Document"], "");
    assert_eq!(rows(&bins, "title"), ["Glass", "Document"]);
    assert!(
        bins.records
            .iter()
            .all(|event| event.identity.source_id.is_none())
    );
}

#[test]
fn the_newer_version_of_a_card_wins_in_any_order() {
    for (old, new) in [
        (
            "UID:7|FN:Mira Olsen|TEL:111|REV:20260301T100000Z",
            "UID:7|FN:Mira Olsen|TEL:222|REV:2026-03-01T10:30:00Z",
        ),
        (
            "UID:7|FN:Mira Olsen|TEL:111|REV:2026-03-01T11:00:00+02:00",
            "UID:7|FN:Mira Olsen|TEL:222|REV:20260301T100000Z",
        ),
        (
            "UID:7|FN:Mira Olsen|TEL:111|REV:2025-12-31",
            "UID:7|FN:Mira Berg|TEL:222|REV:20260101",
        ),
        (
            "UID:7|FN:Mira Olsen|TEL:111",
            "UID:7|FN:Mira Olsen|TEL:222|REV:20260101",
        ),
    ] {
        for order in [[old, new], [new, old]] {
            let both = cards(&order);
            assert_eq!(both.records, cards(&[new]).records, "{order:?}");
            assert!(
                matches!(reasons(&both)[..], [Reason::OlderVersion { .. }]),
                "{order:?}"
            );
        }
    }
    assert_eq!(
        cards(&["UID:0|FN:Ana|REV:20250101", "UID:0|FN:Bo|REV:20260101"])
            .records
            .len(),
        2
    );

    let family = ["Ana", "Bo", "Cy", "Di"]
        .iter()
        .zip(1..)
        .map(|(name, day)| format!("UID:0|FN:{name} Berg|REV:2026010{day}"));
    assert_eq!(
        cards(
            &family
                .collect::<Vec<_>>()
                .iter()
                .map(String::as_str)
                .collect::<Vec<_>>()
        )
        .records
        .len(),
        4
    );
}

#[test]
fn a_zone_is_known_in_any_capitals() {
    let event = calendar(
        &["SUMMARY:Dentist|DTSTART;TZID=america/NEW_york:20260105T090000"],
        "",
    );
    assert_eq!(rows(&event, "from"), ["2026-01-05T14:00:00Z"]);
}

#[test]
fn a_moved_occurrence_keeps_its_identity_in_whichever_zone_it_is_named() {
    let moved = |occurrence: &str| {
        let event =
            format!("UID:7|SUMMARY:Choir|RECURRENCE-ID{occurrence}|DTSTART:20260715T170000Z");
        calendar(&[&event], "")
            .records
            .remove(0)
            .identity
            .source_id
            .unwrap()
    };
    assert_eq!(
        moved(";TZID=Europe/Paris:20260714T190000"),
        moved(":20260714T170000Z")
    );
    assert_ne!(moved(":20260721T170000Z"), moved(":20260714T170000Z"));
}
