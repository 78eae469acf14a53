//! An Apple Health export comes in by each way, is shown by day, and a day's figure is lent without
//! its samples.

use std::{
    fs,
    io::{Cursor, Write},
};

use allod_harness::{Engine, Node, World, http::Http, pair, until};
use zip::{ZipWriter, write::SimpleFileOptions};

/// A record's list, source, day in March, start, end and value.
type Line<'l> = (&'l str, &'l str, u8, &'l str, &'l str, &'l str);

const STEPS: &str = "QuantityTypeIdentifierStepCount";
const SLEEP: &str = "CategoryTypeIdentifierSleepAnalysis";
const PULSE: &str = "QuantityTypeIdentifierHeartRate";
const FIRST: [Line<'_>; 10] = [
    (STEPS, "iPhone", 2, "09:00", "09:20", "2000"),
    (STEPS, "Watch", 2, "09:10", "09:30", "2200"),
    (
        SLEEP,
        "iPhone",
        1,
        "22:00",
        "23:59",
        "HKCategoryValueSleepAnalysisInBed",
    ),
    (
        SLEEP,
        "Watch",
        1,
        "22:30",
        "23:45",
        "HKCategoryValueSleepAnalysisAsleepDeep",
    ),
    (
        SLEEP,
        "iPhone",
        3,
        "00:00",
        "08:00",
        "HKCategoryValueSleepAnalysisInBed",
    ),
    (PULSE, "App", 2, "08:00", "08:00", "150"),
    (PULSE, "Watch", 2, "08:00", "08:00", "60"),
    (PULSE, "Watch", 3, "08:00", "08:00", "70"),
    (
        "QuantityTypeIdentifierBodyMass",
        "Scale",
        2,
        "07:00",
        "07:00",
        "154",
    ),
    (
        "QuantityTypeIdentifierHeight",
        "Scale",
        2,
        "07:00",
        "07:00",
        "170",
    ),
];

/// An export that is too long for an upload to be inspected whole.
fn export(lines: &[Line<'_>]) -> String {
    let record = |(list, source, day, start, end, value): &Line<'_>| {
        let unit = [(STEPS, "count"), (PULSE, "count/min")]
            .into_iter()
            .find(|(known, _)| known == list);
        format!(
            "<Record type=\"HK{list}\" sourceName=\"{source} d’Ana\" unit=\"{}\" value=\"{value}\" \
             startDate=\"2026-03-0{day} {start}:00 +0100\" endDate=\"2026-03-0{day} {end}:00 +0100\"/>\n",
            unit.map_or("lb", |(_, unit)| unit)
        )
    };
    let padding = "\n".repeat(300_000);
    let records = lines.iter().map(record).collect::<String>();
    format!(
        "<!DOCTYPE HealthData [\n<!ELEMENT HealthData (Record*)>\n]>\n<HealthData>{padding}{records}</HealthData>"
    )
}

pub fn first_export() -> String {
    export(&FIRST)
}

fn archive(lines: &[Line<'_>]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    zip.start_file("apple_health_export/exportation.xml", stored)
        .unwrap();
    zip.write_all(export(lines).as_bytes()).unwrap();
    zip.start_file("apple_health_export/electrocardiograms/ecg.csv", stored)
        .unwrap();
    zip.write_all(b"Name,Ana\nLead,I\n").unwrap();
    zip.finish().unwrap().into_inner()
}

fn figures(node: &Node, what: &str) -> String {
    let figure = |sum: &serde_json::Value| {
        let [from, group, value] = ["from", "group", "value"].map(|key| sum[key].as_str().unwrap());
        format!("{} {group} {value}", &from[9..])
    };
    node.items(&format!("spending {what}"))
        .iter()
        .map(figure)
        .collect::<Vec<_>>()
        .join(", ")
}

#[test]
fn a_weight_that_a_newer_export_lacks_goes_and_undoing_brings_it_back() {
    const WEIGHT: &str = "QuantityTypeIdentifierBodyMass";
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let import = |day: u8, lines: &[Line<'_>]| {
        let root = format!("<HealthData><ExportDate value=\"2026-03-0{day} 20:00:00 +0100\"/>");
        let file = world.directory().join("export.xml");
        fs::write(&file, export(lines).replace("<HealthData>", &root)).unwrap();
        ana.run(&format!("import {}", file.display()))
    };

    let right = (WEIGHT, "Scale", 2, "07:00", "07:00", "154");
    let wrong = [2, 3].map(|day| (WEIGHT, "Scale", day, "08:00", "08:00", "374"));
    import(4, &[right, wrong[0], wrong[1]]);
    let before = figures(&ana, "weight --by day");

    let newer = import(5, &[right]);
    assert_eq!(figures(&ana, "weight --by day"), "2 weight 69.85");

    let id = newer["import"].as_str().unwrap();
    ana.run(&format!("import --undo {id}"));
    assert_eq!(figures(&ana, "weight --by day"), before);
}

#[test]
fn exports_add_up_by_each_way_and_a_days_figure_is_lent_without_its_samples() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let folder = world.directory().join("in");
    let first = world.directory().join("export.zip");
    let plain = world.directory().join("export.xml");
    fs::write(&first, archive(&FIRST)).unwrap();
    fs::write(&plain, first_export()).unwrap();
    let said = ana
        .run_text(&format!("import {}", first.display()))
        .expect_success()
        .to_string();
    assert!(
        ["other measurements", "an ECG", "allod spending steps"]
            .iter()
            .all(|part| said.contains(part)),
        "{said}"
    );
    let again = ana.run(&format!("import {}", plain.display()));
    assert_eq!(
        (&again["format"], &again["new"], &again["changed"]),
        (&"apple-health".into(), &0.into(), &0.into())
    );
    assert_eq!(figures(&ana, "steps --by day"), "2 steps 3200");
    assert_eq!(figures(&ana, "sleep --by day"), "2 sleep 1.25, 3 in_bed 8");
    assert_eq!(figures(&ana, "weight --by day"), "2 weight 69.85");
    assert_eq!(
        (
            figures(&ana, "pulse"),
            figures(&ana, "pulse --since 2026-03-03")
        ),
        ("1 pulse 65".into(), "3 pulse 70".into())
    );
    assert!(
        ana.run_text("spending steps")
            .stdout_text()
            .contains("may not match")
    );

    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let head = "--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"export.xml\"";
    let later = export(&[(STEPS, "Watch", 2, "18:00", "18:10", "800")]);
    page.submit(
        "/import",
        "/import",
        &format!("{head}\r\n\r\n{later}\r\n--part--\r\n"),
    );
    assert!(page.get("/import/done").body.contains("/insights/health"));
    ana.run(&format!("import {}", first.display()));
    assert_eq!(
        figures(&ana, "steps --by day"),
        "2 steps 4000",
        "an older export removes nothing"
    );

    fs::create_dir(&folder).unwrap();
    fs::write(
        folder.join("export.zip"),
        archive(&[(STEPS, "iPhone", 2, "18:05", "18:15", "100")]),
    )
    .unwrap();
    ana.run(&format!("import folder add {}", folder.display()));
    until("its change of a day waits", 60, || {
        ana.items("import folder list")[0]["waiting"][0].is_object()
    });
    assert_eq!(figures(&ana, "steps --by day"), "2 steps 4000");
    ana.run(&format!("import {}/export.zip", folder.display()));
    assert_eq!(figures(&ana, "steps --by day"), "2 steps 4050");
    assert!(ana.items("import folder list")[0]["waiting"][0].is_null());

    let names = pair(&ana, &shop);
    let walks = ana.items("data query 'SELECT id FROM health WHERE unit = measure'");
    let samples = format!("health/{}/samples", walks[0]["id"].as_str().unwrap());
    let night = "sleep/2026-03-02/hours_asleep";
    shop.run(&format!(
        "ask {} 'steps/*/count' {night} {samples} --purpose care",
        names.inviter
    ));
    until("the ask is there", 20, || {
        !ana.items("request list --in").is_empty()
    });
    let ask = ana.items("request list --in")[0]["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    assert!(
        ana.try_run(&format!("request answer {ask} --yes")).is_err()
            && ana.items("loans").is_empty(),
        "all is delicate"
    );
    ana.run(&format!(
        "request answer {ask} --only 'steps/*/count' --only {night} --yes"
    ));
    shop.wait_for_value(night, &names.inviter, "1.25");
    let days = || shop.items(&format!("data list steps --from {}", names.inviter));
    until("the steps are there", 20, || !days().is_empty());
    assert_eq!(
        shop.read_lent(
            &format!("{}/count", days()[0]["id"].as_str().unwrap()),
            &names.inviter
        )
        .unwrap(),
        4050
    );
    for path in [&samples, "sleep/2026-03-02/hours_in_bed"] {
        assert!(
            ana.try_run(&format!("get {path}")).is_ok()
                && shop.read_lent(path, &names.inviter).is_err(),
            "{path}"
        );
    }

    // The file holds no record of the lent kind, which only the merge makes.
    fs::write(
        folder.join("next.xml"),
        export(&[(STEPS, "Watch", 5, "10:00", "10:10", "70")]),
    )
    .unwrap();
    until("it waits", 60, || {
        ana.items("import folder list")[0]["waiting"][0]["why"] == "lent"
    });
    assert_eq!(
        (figures(&ana, "steps --by day"), days().len()),
        ("2 steps 4050".into(), 1)
    );
}
