use std::io::{Cursor, Write};

use allod_api::HEALTH_KIND;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::value::{Scalar, Value};
use zip::{ZipWriter, write::SimpleFileOptions};

use super::*;
use crate::import::{
    self, Archive, ImportItem, LooksLike, Records, field_text,
    limits::{HEALTH_NAMES_MAX, SNIFF_MAX_BYTES},
};

/// A document type that is not well-formed, and declares an entity.
const HEAD: &str = "<?xml version=\"1.0\"?>\n<!DOCTYPE HealthData [\n<!ENTITY big \"x\">\n<!-- it's 'odd -->\n\
                    <!ATTLIST Record\n type CDATA #REQUIRED\n<!ELEMENT Me EMPTY>\n]>\n<HealthData locale=\"fr_FR\">\n";

/// An export with a record for each line of `LIST SOURCE START END VALUE [UNIT]`. A time is
/// `DAY_HH:MM` in March.
fn export_in(offset: &str, lines: &[&str]) -> String {
    let record = |line: &&str| {
        let words: Vec<&str> = line.split(' ').chain(["count"]).collect();
        let [list, source, start, end, value, unit, ..] = words[..] else {
            panic!("{line}")
        };

        let (list, value) = match list {
            "Sleep" => (
                "CategoryTypeIdentifierSleepAnalysis".into(),
                format!("HKCategoryValueSleepAnalysis{value}"),
            ),
            _ => (format!("QuantityTypeIdentifier{list}"), value.to_owned()),
        };
        let [start, end] =
            [start, end].map(|time| format!("2026-03-0{}:00 {offset}", time.replace('_', " ")));
        let model = if source == "Tic" { "Watch" } else { "Thing" };
        format!(
            "<Record type=\"HK{list}\" sourceName=\"{source}\" device=\"&lt;0x1&gt;, model:{model}, a:1\" \
             unit=\"{unit}\" startDate=\"{start}\" endDate=\"{end}\" value=\"{value}\"><MetadataEntry/></Record>\n"
        )
    };
    format!(
        "{HEAD}{}</HealthData>\n",
        lines.iter().map(record).collect::<String>()
    )
}

fn export(lines: &[&str]) -> String {
    export_in("+0100", lines)
}

/// An export that says that it was made on this day of March.
fn export_of(day: u8, lines: &[&str]) -> String {
    let date = format!("<ExportDate value=\"2026-03-0{day} 20:00:00 +0100\"/>");
    export(lines).replace(HEAD, &format!("{HEAD}{date}"))
}

fn read(file: &[u8]) -> EncodedImport {
    import::read_encoded(file, Hints::default()).unwrap()
}

/// The records of a home after these imports, by path.
fn home(exports: &[&str]) -> Vec<ImportItem> {
    let mut all: Vec<ImportItem> = Vec::new();
    for export in exports {
        let stored = all.iter().filter_map(|item| {
            let field = |wanted: &str| {
                Some(
                    &item
                        .fields
                        .iter()
                        .find(|(name, _)| name.as_str() == wanted)?
                        .1,
                )
            };
            Series::from_record(item.record.id.as_str(), field)
        });
        for item in merge(read(export.as_bytes()).records, stored.collect())
            .unwrap()
            .0
            .iter()
        {
            all.retain(|known| known.record != item.record);
            all.push(item);
        }
    }

    all.sort_by_key(|item| item.record.to_string());
    all
}

/// Each value of a field in the records of a kind, behind its day of the month.
fn figures(home: &[ImportItem], kind: &str, field: &str) -> String {
    let figure = |item: &ImportItem| {
        Some(format!(
            "{}={}",
            &item.record.id.as_str()[9..10],
            field_text(&item.fields, field)?
        ))
    };
    home.iter()
        .filter(|item| item.record.kind.as_str() == kind)
        .filter_map(figure)
        .collect::<Vec<_>>()
        .join(" ")
}

fn steps(lines: &[&str]) -> String {
    let lines: Vec<String> = lines
        .iter()
        .map(|line| format!("StepCount {line}"))
        .collect();
    figures(
        &home(&[&export(
            &lines.iter().map(String::as_str).collect::<Vec<_>>(),
        )]),
        "steps",
        "count",
    )
}

#[test]
fn a_sample_counts_for_the_share_of_its_time_that_no_better_source_covers() {
    assert_eq!(
        steps(&["iPhone 2_09:00 2_09:20 2000", "Watch 2_09:10 2_09:30 2200"]),
        "2=3200"
    );
    assert_eq!(
        steps(&["iPhone 2_09:00 2_09:30 900", "Tic 2_09:10 2_09:20 10"]),
        "2=610",
        "known by its model"
    );
    assert_eq!(
        steps(&["App 2_09:00 2_09:10 1", "iPhone 2_09:00 2_09:10 20"]),
        "2=20"
    );
    assert_eq!(
        steps(&[
            "Bee 2_09:00 2_09:10 1",
            "App 2_09:00 2_09:10 20",
            "Swatches 2_09:00 2_09:10 3"
        ]),
        "2=20"
    );
    assert_eq!(
        steps(&["Watch 2_23:50 3_00:10 100", "iPhone 3_00:00 3_00:20 60"]),
        "2=100 3=30"
    );
    assert_eq!(
        steps(&["Watch 3_00:00 3_00:20 100", "iPhone 2_23:50 3_00:10 60"]),
        "2=30 3=100"
    );
    assert_eq!(
        steps(&[
            "App 2_00:00 2_23:59 4000",
            "App 2_00:00 2_23:59 9000",
            "App 3_08:00 3_08:00 7"
        ]),
        "2=9000 3=7"
    );
}

#[test]
fn a_night_belongs_to_the_day_on_which_it_ends_and_only_sleep_is_sleep() {
    let nights = home(&[&export(&[
        "Sleep iPhone 2_22:00 3_07:00 InBed",
        "Sleep Watch 2_22:00 3_07:00 InBed",
        "Sleep Watch 2_23:00 3_02:00 AsleepCore",
        "Sleep Watch 3_02:00 3_02:30 Awake",
        "Sleep Watch 3_02:30 3_06:00 AsleepREM",
        "Sleep App 2_23:00 3_06:15 AsleepUnspecified",
        "Sleep Watch 3_17:00 3_17:30 Asleep",
        "Sleep iPhone 3_18:00 4_02:00 InBed",
    ])]);
    assert_eq!(figures(&nights, "sleep", "hours_asleep"), "3=7.25");
    assert_eq!(figures(&nights, "sleep", "hours_in_bed"), "3=9 4=8");
}

#[test]
fn weights_become_kilograms_and_a_pulse_has_its_range() {
    let all = home(&[&export(&[
        "BodyMass Scale 1_08:00 1_08:00 154 lb",
        "BodyMass Scale 2_08:00 2_08:00 11 st",
        "BodyMass Scale 3_08:00 3_08:00 70.25 kg",
        "HeartRate Watch 4_08:00 4_08:00 61 count/min",
        "HeartRate Watch 4_08:00 4_08:00 61 count/min",
        "HeartRate Watch 4_07:00 4_07:00 120 count/min",
    ])]);
    assert_eq!(
        figures(&all, HEALTH_KIND, "mean"),
        "1=69.853 2=69.853 3=70.25 4=90.5"
    );

    let pulse = ["offset", "unit", "count", "min", "max"]
        .map(|field| field_text(&all[3].fields, field).unwrap());
    assert_eq!(pulse, ["+01:00", "bpm", "2", "61", "120"]);
    assert!(!all[3].record.to_string().to_lowercase().contains("watch"));
}

#[test]
fn exports_add_up_in_any_order_and_in_any_time_zone() {
    let late = "StepCount Watch 2_23:30 2_23:40 100";
    let phone = "StepCount iPhone 2_23:30 2_23:50 60";
    let older = export(&[late, phone]);
    let later = export(&[late, "StepCount Watch 2_10:00 2_10:10 900"]);
    assert_eq!(
        figures(&home(&[&older, &later]), "steps", "count"),
        "2=1030"
    );
    assert_eq!(home(&[&older, &later]), home(&[&later, &older, &older]));

    let in_summer = export_in(
        "+0200",
        &[
            "StepCount Watch 3_00:30 3_00:40 100",
            "StepCount Watch 2_11:00 2_11:10 900",
        ],
    );
    assert_eq!(home(&[&older, &later, &in_summer]), home(&[&older, &later]));
}

#[test]
fn a_newer_export_replaces_its_days_and_an_older_one_brings_nothing_back() {
    let before = "BodyMass Scale 1_08:00 1_08:00 71 kg";
    let right = "BodyMass Scale 2_08:00 2_08:00 70 kg";
    let removed = [
        "BodyMass Scale 2_09:00 2_09:00 170 kg",
        "BodyMass Scale 3_09:00 3_09:00 180 kg",
        "StepCount Watch 3_10:00 3_10:10 900",
    ];
    let older = export_of(4, &[&[before, right][..], &removed[..]].concat());
    let newer = export_of(5, &[right]);
    let weights = |exports: &[&str]| figures(&home(exports), HEALTH_KIND, "mean");

    assert_eq!(weights(&[&older]), "1=71 2=120 3=180");
    assert_eq!(weights(&[&older, &newer]), "1=71 2=70");
    assert_eq!(figures(&home(&[&older, &newer]), "steps", "count"), "");
    assert_eq!(home(&[&older, &newer, &older]), home(&[&older, &newer]));

    let cut_off = newer.replace("</HealthData>", "");
    assert_eq!(weights(&[&older, &cut_off]), weights(&[&older]));

    let repeated = export_of(6, &[right]);
    assert_eq!(home(&[&newer, &repeated]), home(&[&newer]));
}

#[test]
fn what_is_left_out_is_said() {
    let file = export(&[
        "StepCount &big;&amp; 2_08:00 2_08:10 5",
        "StepCount Watch 2_08:10 2_08:00 5",
        "StepCount Watch 2_08:00 4_08:00 5",
        "StepCount Watch 2_25:00 2_25:10 5",
        "StepCount Watch 2_08:00 2_08:10 -5",
        "StepCount Watch 2_08:00 2_08:10 NaN",
        "BodyMass Scale 2_08:00 2_08:00 3 slug",
        "BodyMassIndex Scale 2_08:00 2_08:00 22",
    ]);

    let found = read(
        file.replace(
            "</HealthData>",
            "<Workout/><Workout><Record/></Workout><Rec",
        )
        .as_bytes(),
    );
    assert_eq!(
        field_text(&found.records.get(0).fields, "source").unwrap(),
        "&big;&amp;"
    );

    let list = |name: &str, reason| (Position::List(name.to_owned()), reason);
    assert_eq!(
        found
            .skipped
            .into_iter()
            .map(|one| (one.place, one.reason))
            .collect::<Vec<_>>(),
        [
            (Position::Item(10), Reason::CutOff {}),
            list("StepCount", Reason::UnreadableSamples { count: 5 }),
            list("BodyMass", Reason::UnreadableSamples { count: 1 }),
            (Position::OtherLists, Reason::OtherMeasure { count: 3 }),
        ]
    );

    let many: Vec<String> = (0..2_000)
        .map(|source| format!("StepCount s{source} 2_08:00 2_08:10 5"))
        .collect();
    let full = read(export(&many.iter().map(String::as_str).collect::<Vec<_>>()).as_bytes());
    assert_eq!(
        (full.records.len(), &full.skipped[0].reason),
        (HEALTH_NAMES_MAX, &Reason::ExportFull {})
    );
}

#[test]
fn an_archive_hands_on_a_small_file_with_the_same_records_unless_it_is_damaged_or_a_bomb() {
    let unpacked = |file: &str, method, change: &dyn Fn(&mut Vec<u8>)| {
        let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
        zip.start_file(
            "apple_health_export/导出.xml",
            SimpleFileOptions::default().compression_method(method),
        )
        .unwrap();
        zip.write_all(file.as_bytes()).unwrap();
        let mut bytes = zip.finish().unwrap().into_inner();
        change(&mut bytes);
        Archive::open(Cursor::new(&bytes), bytes.len() as u64)
            .unwrap()
            .next()
            .unwrap()
            .content
    };
    let stored = zip::CompressionMethod::Stored;
    let deflated = zip::CompressionMethod::Deflated;
    let file =
        export(&["StepCount Watch 2_08:00 2_08:10 5"; 400]) + &" ".repeat(2 * SNIFF_MAX_BYTES * 8);
    let condensed = unpacked(&file, stored, &|_| ()).unwrap();
    assert!(condensed.len() < 2_000 && read(&condensed) == read(file.as_bytes()));

    let other_value = |bytes: &mut Vec<u8>| {
        let at = memchr::memmem::find(bytes, b"\"5\"").unwrap();
        bytes[at + 1] = b'6';
    };
    assert_eq!(
        unpacked(&file, stored, &other_value),
        Err(LooksLike::Damaged)
    );
    assert_eq!(
        unpacked(&format!("{HEAD}{}", " ".repeat(4 << 20)), deflated, &|_| ()),
        Err(LooksLike::TooLarge)
    );
}

#[test]
fn the_node_takes_only_records_that_the_reader_makes() {
    let sound = read(export(&["StepCount Watch 2_08:00 2_08:10 5"]).as_bytes())
        .records
        .get(0);
    let moved = |path: String| ImportItem {
        record: path.parse().unwrap(),
        ..sound.clone()
    };
    let with_samples = |bytes: &[u8]| {
        let mut item = sound.clone();
        item.fields.last_mut().unwrap().1 = Value::Scalar(Scalar::Bytes(bytes.to_vec()));
        item
    };

    let lies = [
        moved(format!("note/{}", sound.record.id)),
        moved("health/other".to_owned()),
        with_samples(&[0, 0]),
        with_samples(&[0, 1, 0]),
        with_samples(&[0xfe, 0xff, 0xff, 0xff, 0xff, 0x7f, 0, 0]),
        with_samples(&[0xff; 30]),
    ];

    for (number, lie) in lies.into_iter().enumerate() {
        assert_eq!(
            merge(Records::from_iter([lie]), Vec::new()),
            Err(Stopped::Crashed),
            "lie {number}"
        );
    }
}
