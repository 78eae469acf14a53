//! Recognises the statements of one bank among all that a folder holds, and finds the folder that
//! an imported statement was downloaded to.
//!
//! Anybody can imitate a bank's file, so a match proves nothing. It only keeps Allod away from the
//! folder's other files. Each statement still waits for the person's yes.

use std::{collections::BTreeSet, fs, io::Read, path::Path};

use allod_api::{
    FolderOfferJson,
    table::{DayOrder, Understood},
};
use allod_finance::coverage::name_pattern;
use allod_formats::import::{self, EncodedImport, Hints, TableMaps};
use allod_handlers::server::rows::short_digest;
use allod_platform::{file::canonical, shell::resolve_typed_path};
use allod_runtime::limits::IMPORT_MAX_BYTES;
use allod_text::{account::compact_reference, row::Row};
use jiff::civil::Date;

use super::folders::{BankFiles, CollectedFolders};

/// The names that systems give the folder for downloads, within the user's own.
const DOWNLOAD_FOLDERS: [&str; 8] = [
    "Downloads",
    "Téléchargements",
    "Descargas",
    "Scaricati",
    "Transferências",
    "Pobrane",
    "Hämtningar",
    "Lataukset",
];
/// How many of an account's files are looked for.
const SOUGHT_MAX: usize = 20;
/// How many accounts of one example are remembered.
const ACCOUNTS_MAX: usize = 8;

impl BankFiles {
    /// Reads the file `example` in `folder` in a child process, and blocks until that is done.
    /// Returns `None` unless it is a statement that Allod can read without a question.
    pub fn learn(home: &Path, folder: &Path, example: &str) -> Option<Self> {
        let path = folder.join(example);
        if path.parent() != Some(folder) || !path.is_file() {
            return None;
        }

        let mut bytes = Vec::new();
        let file = fs::File::open(path).ok()?;
        let mut limited = file.take(IMPORT_MAX_BYTES as u64);
        limited.read_to_end(&mut bytes).ok()?;

        let maps = TableMaps::load(home);
        let hints = Hints {
            maps: Some(&maps),
            ..Hints::new(example, None, None)
        };
        let parsed = import::confined::read(&bytes, hints).ok()?;
        let marks = marks_of(example, &parsed);
        if marks.is_empty() {
            return None;
        }

        Some(Self {
            example: example.to_owned(),
            marks: marks.into_iter().take(ACCOUNTS_MAX).collect(),
            day_order: parsed.notes.table.as_ref().and_then(find_day_order),
        })
    }

    /// Whether a file of this name is worth opening.
    pub fn has_extension_of(&self, name: &str) -> bool {
        let extension = |name: &str| Some(Path::new(name).extension()?.to_ascii_lowercase());
        extension(name) == extension(&self.example)
    }

    /// Whether a name differs from the example's only in its digits and punctuation.
    pub fn has_name_like(&self, name: &str) -> bool {
        name_pattern(name) == name_pattern(&self.example)
    }

    /// Whether a file that was read is a statement of this bank.
    pub fn includes(&self, name: &str, file: &EncodedImport) -> bool {
        !self.marks.is_disjoint(&marks_of(name, file))
    }
}

/// Finds the order of day and month by comparing a table's first cells with the dates that they
/// were read as.
fn find_day_order(table: &Understood) -> Option<DayOrder> {
    let column = table.columns.iter().find(|column| column.holds == "days")?;
    for (cell, row) in column.cells.iter().zip(&table.rows) {
        let date: Date = row.date.parse().ok()?;
        if date.day() == date.month() {
            continue;
        }

        let numbers = cell.split(|sign: char| !sign.is_ascii_digit());
        let written: Vec<i8> = numbers.map_while(|number| number.parse().ok()).collect();
        if written.starts_with(&[date.day(), date.month()]) {
            return Some(DayOrder::Dmy);
        }
        if written.starts_with(&[date.month(), date.day()]) {
            return Some(DayOrder::Mdy);
        }
    }
    None
}

/// The marks of a statement. A file that holds anything but payments has none.
fn marks_of(name: &str, file: &EncodedImport) -> BTreeSet<u64> {
    let kinds = file.records.kinds();
    if !kinds.iter().map(|kind| kind.as_str()).eq(["transaction"]) {
        return BTreeSet::new();
    }

    if let Some(shape) = &file.shape {
        // After the slash stands the sign that prevails, which may differ from month to month.
        let columns = shape.split('/').next().unwrap_or_default();
        return BTreeSet::from([short_digest(columns.as_bytes())]);
    }

    let mut marks = BTreeSet::new();
    for item in file.records.iter() {
        let mut mark = compact_reference(Row::from(&item).short_text("account"));
        if mark.is_empty() {
            mark = name_pattern(name);
        }
        marks.insert(short_digest(mark.as_bytes()));
    }
    marks
}

/// Finds the downloads folder that holds one of an account's `files`, unless Allod collects that
/// account's statements already. It reads the disk, and so may block.
pub fn find_offer(files: &[String], collected: &CollectedFolders) -> Option<FolderOfferJson> {
    let mut banks = collected.0.values().flat_map(|folder| &folder.only);
    if banks.any(|bank| files.contains(&bank.example)) {
        return None;
    }

    let folders = DOWNLOAD_FOLDERS
        .iter()
        .filter_map(|name| canonical(&resolve_typed_path(name)).ok());
    for path in folders {
        let Some(folder) = path.to_str() else {
            continue;
        };
        let is_read_whole = collected.0.get(folder).is_some_and(|it| it.only.is_empty());
        // The name of a collected file begins with its folder.
        let prefix = path.file_name().map(Path::new)?;
        if is_read_whole || files.iter().any(|file| Path::new(file).starts_with(prefix)) {
            return None;
        }

        let mut newest = files.iter().rev().take(SOUGHT_MAX);
        if let Some(file) = newest.find(|file| !file.contains('/') && path.join(file).is_file()) {
            return Some(FolderOfferJson {
                folder: folder.to_owned(),
                like: file.clone(),
            });
        }
    }
    None
}
