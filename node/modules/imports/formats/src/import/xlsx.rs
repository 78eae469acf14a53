//! Reads Excel workbooks (Office Open XML).
//!
//! Each sheet is converted to CSV and read like a table, so a row's number is its line.
//!
//! XLS and ODS are not read: calamine loads them only as a whole grid, which a small file can make
//! huge.

use std::io::{self, Cursor, Read};

use allod_api::{file_format::Format, table::Topic};
use calamine::{DataRef, Reader, Xlsx};
use zip::ZipArchive;

use super::{
    EncodedImport, Hints, ImportError, LooksLike, Position, Reason, Skipped,
    cell_parsing::unambiguous_number,
    detect,
    limits::{COLUMNS_MAX, FILE_MAX_BYTES, RECORDS_MAX},
};

const DAMAGED: ImportError = ImportError::UnknownFormat {
    looks_like: LooksLike::Damaged,
};

/// A sheet that gave no records.
struct FailedSheet {
    name: String,
    size_bytes: usize,
    error: ImportError,
}

/// Reads each sheet of a workbook as a table, and joins their records. A sheet without records is
/// reported as skipped.
///
/// Fails if no sheet gives records, or if a sheet needs an answer from the user and the user's map
/// has fitted none.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    reject_zip_bomb(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    let mut merged = None::<EncodedImport>;
    let mut failed = Vec::new();
    let mut remaining_bytes = FILE_MAX_BYTES;
    let mut any_mapped = false;
    for name in workbook.sheet_names() {
        let text = sheet_to_csv(&mut workbook, &name, remaining_bytes)?;
        remaining_bytes -= text.len();
        if text.is_empty() {
            continue;
        }

        let format = detect::detect_format(text.as_bytes(), "").unwrap_or(Format::Csv);
        let read_with_map = |map| {
            let hints = Hints {
                name: &name,
                format: Some(format),
                map,
                ..*hints
            };
            super::read_encoded(text.as_bytes(), hints)
        };
        let mut sheet = read_with_map(hints.map);
        let is_mapped = hints.map.is_some() && sheet.is_ok();
        if hints.map.is_some() && matches!(sheet, Err(ImportError::NoColumn { .. })) {
            // The map is about another sheet.
            sheet = read_with_map(None).or(sheet);
        }

        any_mapped |= is_mapped;
        match (sheet, &mut merged) {
            (Ok(sheet), None) => {
                merged = Some(EncodedImport {
                    format: Format::Xlsx,
                    ..sheet
                })
            }
            (Ok(sheet), Some(merged)) => {
                merged.records.extend(sheet.records.iter());
                merged.skipped.extend(sheet.skipped);
                if is_mapped || merged.notes.table.is_none() {
                    merged.notes = sheet.notes;
                    merged.shape = sheet.shape;
                }
            }
            (Err(stopped @ ImportError::Stopped { .. }), _) => return Err(stopped),
            (Err(error), _) => failed.push(FailedSheet {
                name,
                size_bytes: text.len(),
                error,
            }),
        }
    }

    // A sheet that merely might hold payments, such as a summary, does not block the others.
    let needs_answer = |sheet: &&FailedSheet| match &sheet.error {
        ImportError::Unsure(preview) => merged.is_none() || !preview.unsure.contains(&Topic::Kind),
        ImportError::NoColumn { .. } => hints.map.is_some(),
        _ => false,
    };
    let blocking = failed.iter().filter(needs_answer).max_by_key(|sheet| {
        (
            matches!(sheet.error, ImportError::Unsure(_)),
            sheet.size_bytes,
        )
    });
    if !any_mapped && let Some(sheet) = blocking {
        return Err(sheet.error.clone());
    }

    let Some(mut merged) = merged else {
        return Err(
            match failed.into_iter().max_by_key(|sheet| sheet.size_bytes) {
                Some(largest) => largest.error,
                None => ImportError::UnknownFormat {
                    looks_like: LooksLike::Empty,
                },
            },
        );
    };
    if merged.records.len() > RECORDS_MAX {
        return Err(ImportError::TooManyRecords);
    }

    merged
        .skipped
        .extend(failed.into_iter().map(|sheet| Skipped {
            place: Position::Sheet(sheet.name),
            reason: Reason::NoTable {},
        }));
    Ok(merged)
}

/// Fails if the parts of the workbook unpack to more than the largest file. They are really
/// unpacked, since their stated sizes may be false.
fn reject_zip_bomb(bytes: &[u8]) -> Result<(), ImportError> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    let mut remaining_bytes = FILE_MAX_BYTES as u64;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(|_| DAMAGED)?;
        let size =
            io::copy(&mut part.take(remaining_bytes + 1), &mut io::sink()).map_err(|_| DAMAGED)?;
        remaining_bytes = remaining_bytes
            .checked_sub(size)
            .ok_or(ImportError::UnknownFormat {
                looks_like: LooksLike::TooLarge,
            })?;
    }
    Ok(())
}

/// Converts a sheet to text of at most `max_bytes` bytes, with `;` between cells. It is read cell
/// by cell, so that two distant cells can't fill the memory.
fn sheet_to_csv(
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    name: &str,
    max_bytes: usize,
) -> Result<String, ImportError> {
    // A chart is a sheet without cells.
    let Ok(mut cells) = workbook.worksheet_cells_reader(name) else {
        return Ok(String::new());
    };

    let mut text = String::new();
    let mut row = 0;
    let mut column = 0;
    let mut width = 0;
    while let Some(cell) = cells.next_cell().map_err(|_| DAMAGED)? {
        let cell_text = format_cell(cell.get_value());
        let (next_row, next_column) = cell.get_position();
        let next_row = next_row as usize;
        let next_column = next_column as usize;
        if cell_text.is_empty() {
            continue;
        }

        if next_column >= COLUMNS_MAX {
            return Err(ImportError::TooManyColumns {
                columns: next_column + 1,
            });
        }
        if (next_row, next_column) < (row, column) {
            return Err(DAMAGED);
        }

        if text.len() + (next_row - row) + 3 * COLUMNS_MAX + cell_text.len() > max_bytes {
            return Err(ImportError::UnknownFormat {
                looks_like: LooksLike::TooLarge,
            });
        }
        if next_row > row {
            text.extend([";".repeat(width - column), "\n".repeat(next_row - row)]);
            column = 0;
        }

        text.extend([";".repeat(next_column - column), cell_text]);
        row = next_row;
        column = next_column;
        width = width.max(next_column);
    }
    Ok(text + &";".repeat(width - column))
}

/// Formats a cell for a CSV file with `;` between its cells.
fn format_cell(cell: &DataRef<'_>) -> String {
    let quoted = |text: &str| {
        let text = text.trim().replace(['\r', '\n'], " ");
        if text.contains([';', '"']) {
            format!("\"{}\"", text.replace('"', "\"\""))
        } else {
            text
        }
    };
    match cell {
        DataRef::Empty => String::new(),
        DataRef::SharedString(text) => quoted(text),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            quoted(text)
        }
        DataRef::Bool(truth) => truth.to_string(),
        DataRef::Int(number) => number.to_string(),
        DataRef::Error(error) => error.to_string(),
        DataRef::Float(number) => {
            // A spreadsheet shows 15 digits. Further ones are floating-point noise.
            let text = format!("{number:.14e}")
                .parse()
                .unwrap_or(*number)
                .to_string();
            unambiguous_number(text)
        }
        DataRef::DateTime(time) => match time.to_ymd_hms_milli() {
            (year, month, day, 0, 0, 0, _) => format!("{year:04}-{month:02}-{day:02}"),
            (year, month, day, hour, minute, second, _) => {
                format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
            }
        },
    }
}
