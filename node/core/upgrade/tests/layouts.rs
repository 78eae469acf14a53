//! A stored layout can't change without a new format number, a step and a fixture.
//!
//! `layouts/N.txt` lists what format N stores, and the sources must match the current one.
//! `ALLOD_GOLDENS=write` writes the listing of a new number. For an existing number, it only adds
//! items and follows renames.
//!
//! The test can't see whether rewritten code still makes the same bytes. If it does, edit that line
//! of the listing by hand, and say why in the commit.

#[path = "layouts/changes.rs"]
mod changes;
#[path = "layouts/examples.rs"]
mod examples;
#[path = "layouts/listing.rs"]
mod listing;
#[path = "layouts/sources.rs"]
mod sources;
#[path = "layouts/tokens.rs"]
mod tokens;

use std::{
    collections::{BTreeMap, BTreeSet},
    env, fs, io,
    path::{Path, PathBuf},
};

use allod_upgrade::{CURRENT, Format, STEPS};

use crate::sources::Sources;

const WRITE: &str = "ALLOD_GOLDENS=write cargo test -p allod-upgrade --test layouts";

#[test]
fn the_sources_store_what_the_current_listing_says() {
    let mut found = listing::list(&Sources::read(workspace()));
    found.insert(format_line(&CURRENT));
    for name in listing::STORED_AS_TEXT
        .iter()
        .chain(&listing::STORED_IN_KEYS)
    {
        let mut listed = found
            .iter()
            .filter_map(|line| line.split([' ', '_']).nth(1));
        assert!(
            listed.any(|listed| listed == *name),
            "the stored type `{name}` is not in the sources\ntry: give its new name in tests/layouts/listing.rs"
        );
    }

    let number = CURRENT.home;
    let listed = read_listings().remove(&number);
    if let Some(listed) = &listed {
        let breaking = changes::find_breaking(listed, &found);
        assert!(
            breaking.is_empty(),
            "format {number} is stored differently: {}\n\
             try: raise the numbers in CURRENT, add a step from format {number} and keep a fixture in tests/homes",
            summarize(breaking)
        );
    }

    let listed = listed.unwrap_or_default();
    if env::var("ALLOD_GOLDENS").is_ok_and(|mode| mode == "write") {
        // The other tests read this folder meanwhile.
        let draft = listings_folder().join("draft");
        fs::write(
            &draft,
            found
                .into_iter()
                .map(|line| line + "\n")
                .collect::<String>(),
        )
        .unwrap();
        fs::rename(draft, listings_folder().join(format!("{number}.txt"))).unwrap();
    } else {
        assert!(
            found == listed,
            "layouts/{number}.txt lacks what is new or renamed: {}\ntry: {WRITE}",
            summarize(found.difference(&listed).map(String::as_str).collect())
        );
    }
}

#[test]
fn each_earlier_listing_has_a_step() {
    for (number, listing) in read_listings() {
        assert!(
            formats().any(|format| format.home == number && listing.contains(&format_line(format))),
            "neither CURRENT nor a step has the numbers in layouts/{number}.txt\n\
             try: add a step from these numbers to STEPS"
        );
    }
}

#[test]
fn each_step_raises_the_numbers() {
    let listings = read_listings();
    let relay_schema = |format: &Format| {
        let lines = listings.get(&format.home)?.iter();
        Some(
            lines
                .filter(|line| line.starts_with("relay "))
                .collect::<Vec<_>>(),
        )
    };

    for (old, new) in formats().zip(formats().skip(1)) {
        assert!(
            old.home < new.home
                && old.backup < new.backup
                && old.phone < new.phone
                && old.postgres < new.postgres,
            "`{}` is followed by `{}`\ntry: raise home, backup, phone and postgres together",
            format_line(old),
            format_line(new)
        );

        let is_right = match (relay_schema(old), relay_schema(new)) {
            (Some(before), Some(after)) if before == after => old.relay == new.relay,
            (Some(_), Some(_)) => old.relay < new.relay,
            _ => old.relay <= new.relay,
        };
        assert!(
            is_right,
            "the relay's number goes from {} to {} in format {}\ntry: raise it if its schema changed, and only then",
            old.relay, new.relay, new.home
        );
    }
}

#[test]
fn no_listing_is_missing_since_the_first() {
    /// The formats before this one were never listed.
    const FIRST_LISTED: u32 = 8;

    let listings = read_listings();
    for number in STEPS.iter().map(|step| step.from.home) {
        assert!(
            number < FIRST_LISTED || listings.contains_key(&number),
            "layouts/{number}.txt is missing\ntry: restore it from Git, since a listing is kept for good"
        );
    }
}

#[test]
fn each_format_has_a_fixture() {
    let mut settings = String::new();
    for path in files_in(&workspace().join("tests/homes"), "zip") {
        let mut archive = zip::ZipArchive::new(fs::File::open(path).unwrap()).unwrap();
        for index in 0..archive.len() {
            let file = archive.by_index(index).unwrap();
            if file
                .enclosed_name()
                .is_some_and(|name| name.ends_with("config.toml"))
            {
                settings += &(io::read_to_string(file).unwrap() + "\n");
            }
        }
    }

    for number in formats().map(|format| format.home) {
        assert!(
            settings
                .lines()
                .any(|line| line == format!("format = {number}")),
            "no zip in tests/homes has a data folder of format {number}\n\
             try: make one with tests/homes/make.py and a build that writes this format"
        );
    }
}

/// Every format that opens, oldest first.
fn formats() -> impl Iterator<Item = &'static Format> {
    STEPS.iter().map(|step| &step.from).chain([&CURRENT])
}

fn format_line(format: &Format) -> String {
    let Format {
        home,
        backup,
        phone,
        postgres,
        relay,
    } = format;
    format!(
        "format home {home}, backup {backup}, phone {phone}, postgres {postgres}, relay {relay}"
    )
}

/// Names the first of these lines, each by its beginning.
fn summarize(lines: Vec<&str>) -> String {
    const NAMED_MAX: usize = 12;

    let name = |line: &&str| match line.split(' ').collect::<Vec<_>>()[..] {
        [sort @ ("type" | "text" | "table"), name, ..] => format!("{sort} `{name}`"),
        _ => format!("`{line:.80}`"),
    };
    let names: Vec<_> = lines.iter().take(NAMED_MAX).map(name).collect();
    match lines.len() - names.len() {
        0 => names.join(", "),
        others => format!("{} and {others} more", names.join(", ")),
    }
}

fn read_listings() -> BTreeMap<u32, BTreeSet<String>> {
    let read = |path: PathBuf| {
        let number = path.file_stem().unwrap().to_string_lossy().parse().unwrap();
        (
            number,
            fs::read_to_string(&path)
                .unwrap()
                .lines()
                .map(str::to_owned)
                .collect(),
        )
    };
    files_in(&listings_folder(), "txt").map(read).collect()
}

fn files_in(folder: &Path, extension: &'static str) -> impl Iterator<Item = PathBuf> + use<> {
    let paths = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    paths.filter(move |path| path.extension().is_some_and(|found| found == extension))
}

fn listings_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("layouts")
}

fn workspace() -> &'static Path {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders
        .find(|folder| folder.join("Cargo.lock").exists())
        .expect("the workspace has a lock file")
}
