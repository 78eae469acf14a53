//! HEALTH: `allod import` of an Apple Health export of 1 GB, as XML and as ZIP, each into a new
//! real daemon.
//!
//! The floor is the same XML parser reading every element and attribute of the same file, and for
//! the ZIP file unpacking it too. Memory is the most that the command, the daemon and their readers
//! had together, with the pages of the program that they share counted once. Three quarters of the
//! export's records are kept, more than in a real one.

use std::{
    fs::{self, File},
    io::{self, BufWriter, Read, Seek, Write},
    path::Path,
    process::{Command, Stdio},
    thread,
    time::{Duration, Instant},
};

use allod_formats::import::health::count_attributes;
use zip::{ZipArchive, ZipWriter, write::SimpleFileOptions};

use super::{
    ENGINES,
    bank::{children, disk_bytes},
    end_to_end::binary,
    machine,
    measure::{line, verdict},
    node::Dir,
};
use crate::real::process::Node;

/// The workload's name. It is run alone, since it needs a gigabyte of disk.
pub const NAME: &str = "HEALTH";
const LOOK_EVERY: Duration = Duration::from_millis(25);
/// The lists of one day: type, source, number of records, seconds of each, unit and lowest value.
const DAY: [(&str, &str, u32, u32, &str, u32); 6] = [
    (
        "QuantityTypeIdentifierHeartRate",
        "Watch",
        320,
        0,
        "count/min",
        50,
    ),
    (
        "QuantityTypeIdentifierStepCount",
        "Watch",
        80,
        500,
        "count",
        10,
    ),
    (
        "QuantityTypeIdentifierStepCount",
        "iPhone",
        50,
        600,
        "count",
        10,
    ),
    ("QuantityTypeIdentifierBodyMass", "Scale", 1, 0, "lb", 120),
    (
        "QuantityTypeIdentifierActiveEnergyBurned",
        "Watch",
        160,
        60,
        "kcal",
        0,
    ),
    (
        "CategoryTypeIdentifierSleepAnalysis",
        "Watch",
        24,
        900,
        "",
        0,
    ),
];

/// Measures and prints. The one argument is the export's size in megabytes.
///
/// # Errors
/// If that is no number, or there is no daemon to run.
pub fn run(arguments: &[String]) -> Result<(), String> {
    let megabytes = arguments
        .first()
        .map_or(Ok(1_000), |word| word.parse::<u64>());
    let megabytes = megabytes.map_err(|_| format!("usage: bench {NAME} [MEGABYTES]"))?;
    let binary = binary().ok_or("no daemon beside this program: cargo xtask bench builds one")?;
    machine::print();
    let dir = Dir::new();
    let xml = dir.at("export.xml");
    let zip = dir.at("export.zip");
    write_export(&xml, megabytes * 1_000_000)
        .and_then(|()| pack(&xml, &zip))
        .expect("the disk takes it");

    for (sort, file) in [("XML", &xml), ("ZIP", &zip)] {
        for engine in ENGINES.map(|engine| engine.as_str()) {
            let mut node = Node::made(
                &binary,
                &dir.at(&format!("{sort}-{engine}")),
                "alice",
                engine,
            );
            node.must_start();
            let floor = parsing_seconds(file).expect("it was just written");
            let empty_bytes = disk_bytes(&node.home);
            let (figure, memory_bytes) = import(&binary, &node, file);
            let ratio = figure / floor;
            let memory = memory_bytes >> 20;
            let disk = disk_bytes(&node.home).saturating_sub(empty_bytes) / 1_000_000;
            let goals = [(ratio, 3.0), (memory as f64, 150.0), (disk as f64, 150.0)];
            let [quick, small, tight] = goals.map(|goal| verdict(&[goal]));
            let heading = format!("{NAME} {megabytes} MB, {sort}");

            line(
                &heading,
                engine,
                format_args!(
                    "{figure:.2} s, parsing {floor:.2} s, ratio {ratio:.1}  goal 3: {quick}"
                ),
            );
            line(
                &format!("{heading}, memory"),
                engine,
                format_args!("{memory} MiB  goal 150 MiB: {small}"),
            );
            line(
                &format!("{heading}, disk"),
                engine,
                format_args!("{disk} MB  goal 150 MB: {tight}"),
            );
        }
    }
    Ok(())
}

/// Writes days from 2014 on until the file has this size, which for a gigabyte takes ten years.
fn write_export(path: &Path, size_bytes: u64) -> io::Result<()> {
    let mut file = BufWriter::new(File::create(path)?);
    let mut mixed = 1_u32;
    writeln!(
        file,
        "<?xml version=\"1.0\"?>\n<!DOCTYPE HealthData [\n<!ELEMENT HealthData (Record*)>\n]>\n<HealthData>"
    )?;
    for day in 0.. {
        let date = format!(
            "{}-{:02}-{:02}",
            2014 + day / 336,
            day / 28 % 12 + 1,
            day % 28 + 1
        );
        let time = |at: u32| {
            format!(
                "{date} {:02}:{:02}:{:02} +0100",
                at / 3_600,
                at / 60 % 60,
                at % 60
            )
        };

        for (list, source, count, seconds, unit, lowest) in DAY {
            for number in 0..count {
                mixed = mixed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                let start = number * (84_000 / count) + (mixed >> 26);
                let end = time(start + seconds);
                let start = time(start);
                let value = match unit {
                    "" => "HKCategoryValueSleepAnalysisAsleepCore".to_owned(),
                    _ => (lowest + (mixed >> 12) % 90).to_string(),
                };
                writeln!(
                    file,
                    " <Record type=\"HK{list}\" sourceName=\"Ana’s {source}\" sourceVersion=\"10.2\" device=\"&lt;&lt;\
                     HKDevice: 0x3{mixed:08x}&gt;, name:{source}, manufacturer:Apple Inc., model:{source}, hardware:\
                     {source}6,7, software:10.2&gt;\" unit=\"{unit}\" creationDate=\"{end}\" startDate=\"{start}\" \
                     endDate=\"{end}\" value=\"{value}\">\n  <MetadataEntry key=\"HKMotion\" value=\"0\"/>\n </Record>"
                )?;
            }
        }

        if file.stream_position()? >= size_bytes {
            break;
        }
    }

    writeln!(file, "</HealthData>")?;
    // Otherwise the import's commits would wait for this file.
    file.into_inner()?.sync_all()
}

fn pack(xml: &Path, to: &Path) -> io::Result<()> {
    let mut zip = ZipWriter::new(BufWriter::new(File::create(to)?));
    zip.start_file(
        "apple_health_export/export.xml",
        SimpleFileOptions::default().large_file(true),
    )?;
    io::copy(&mut File::open(xml)?, &mut zip)?;
    zip.finish()?.into_inner()?.sync_all()
}

fn parsing_seconds(path: &Path) -> io::Result<f64> {
    let began = Instant::now();
    let mut file = File::open(path)?;
    let parse = |xml: &mut dyn Read| {
        count_attributes(xml).map(|count| assert!(count > 0, "the floor parses"))
    };
    match path.extension().is_some_and(|ending| ending == "zip") {
        true => parse(&mut ZipArchive::new(file)?.by_index(0)?)?,
        false => parse(&mut file)?,
    }
    Ok(began.elapsed().as_secs_f64())
}

/// Imports the file. Returns the seconds, and the most resident bytes of all processes together.
fn import(binary: &Path, node: &Node, file: &Path) -> (f64, u64) {
    let daemon = node.process().expect("it runs");
    let answer = file.with_extension("json");
    let began = Instant::now();
    let mut import = Command::new(binary);
    import
        .arg("--home")
        .arg(&node.home)
        .args(["import", "--json"])
        .arg(file)
        .stdin(Stdio::null());
    let mut import = import
        .stdout(File::create(&answer).expect("the disk takes it"))
        .spawn()
        .expect("it runs");
    let command = import.id();

    let import = thread::spawn(move || {
        assert!(
            import.wait().expect("it runs").success(),
            "the export is imported"
        );
        began.elapsed().as_secs_f64()
    });
    let mut most = 0;
    while !import.is_finished() {
        let all = [daemon, command]
            .into_iter()
            .flat_map(|parent| children(parent).chain([parent]));
        most = most.max(all.map(proportional_bytes).sum());
        thread::sleep(LOOK_EVERY);
    }
    assert!(most > 0, "the memory is counted");

    let answer: serde_json::Value =
        serde_json::from_slice(&fs::read(answer).expect("it is there")).expect("it is JSON");
    assert_eq!(
        answer["skipped"].as_array().map(Vec::len),
        Some(1),
        "only the energy is left out"
    );
    (import.join().expect("it ended"), most)
}

/// A process's resident memory, with its share of the pages that others have too. It is zero after
/// its end.
fn proportional_bytes(process: u32) -> u64 {
    let sums = fs::read_to_string(format!("/proc/{process}/smaps_rollup")).unwrap_or_default();
    let kib = sums.lines().find_map(|line| {
        line.strip_prefix("Pss:")?
            .split_whitespace()
            .next()?
            .parse()
            .ok()
    });
    kib.unwrap_or(0_u64) * 1024
}
