//! Gets a table's map at the command line, from the file of `--map` or by asking questions.

use std::{collections::BTreeSet, io, path::Path};

use allod_formats::import::{TableMap, Topic, Understood};
use allod_messages::{
    imports::{self, Question, is_payments, is_readings, map_of},
    plain,
};
use allod_protocol::model::refusal::Code;
use itertools::Itertools;
use strum::IntoEnumIterator;

use crate::{
    files::read_text_at_most,
    terminal::{
        asking,
        error::{CliError, Done},
        forms::cut_off,
        screen::{Table, draw, lang, note, notice, translate},
    },
};

/// The largest map that a request carries.
const MAP_MAX_BYTES: u64 = 16 * 1024;

/// The questions end after this many answers that leave the rows unreadable.
const MISFITS_MAX: usize = 3;

/// The text of a map file.
pub fn text(path: &Path) -> Done<String> {
    let text = read_text_at_most(path, MAP_MAX_BYTES + 1)?;
    if text.len() as u64 > MAP_MAX_BYTES {
        return Err(CliError::file(path, &io::ErrorKind::FileTooLarge.into()));
    }
    Ok(text)
}

/// How the node understood a table, if that is why it did not import it.
pub fn of_refusal(ending: &CliError) -> Option<Understood> {
    let CliError::Failed(failure) = ending else {
        return None;
    };
    serde_json::from_value(failure.table.clone()?).ok()
}

/// Renders the first cells of the file. Each column becomes a line, since a bank's table is wider
/// than a terminal.
fn cells(table: &Understood) -> String {
    const ROWS: usize = 3;
    const CELL_MAX: usize = 22;
    let cut = |cell: &String| cut_off(cell, CELL_MAX);
    let mut headers = vec![
        translate("table-head-number"),
        translate("table-head-title"),
    ];
    headers.extend((1..=ROWS).map(|row| translate(msg!("table-head-row", number = row))));
    let columns = table
        .columns
        .iter()
        .enumerate()
        .filter(|(_, column)| column.holds != "nothing" || !column.values.is_empty());

    let rows = columns.map(|(index, column)| {
        let cells = (0..ROWS).map(|row| column.cells.get(row).map(cut).unwrap_or_default());
        [(index + 1).to_string(), cut(&column.title)]
            .into_iter()
            .chain(cells)
            .collect()
    });
    format!(
        "{}\n{}",
        translate("table-cells"),
        draw(Table::of(headers, rows.collect()))
    )
}

/// The first payments or the totals of the readings, below the sentence `heading`. It is empty if
/// there are none.
pub fn preview(table: &Understood, heading: &str) -> String {
    if !table.readings.is_empty() {
        return format!(
            "{}\n  {}",
            translate(heading),
            imports::readings(table, lang()).join("\n  ")
        );
    } else if table.rows.is_empty() {
        return String::new();
    }

    let row = |payment| {
        let parts = imports::in_words(payment, lang());
        format!(
            "  {}",
            parts.into_iter().filter(|part| !part.is_empty()).join(", ")
        )
    };
    let rows = table.rows.iter().map(row).join("\n");
    format!(
        "{}\n{rows}\n{}",
        translate(heading),
        imports::counts(table, lang())
    )
}

/// Prints what is needed to write a `--map` file, for when no prompt is possible.
pub fn explain(table: &Understood) {
    let map = table
        .map
        .lines()
        .map(|line| format!("  {}", plain(line)).trim_end().to_owned())
        .join("\n");
    let map = format!("{}\n{map}", translate("table-map"));
    for part in [cells(table), preview(table, "table-guess"), map] {
        if !part.is_empty() {
            note(&format!("{part}\n"));
        }
    }
}

/// Asks about what is uncertain, previews the rows, and returns the map that the person confirmed.
/// `read` makes the node read the file with a map, without importing it.
pub async fn ask(
    mut table: Understood,
    read: impl AsyncFn(String) -> Done<Understood>,
) -> Done<String> {
    note(&cells(&table));
    if !table.unsure.is_empty() && table.has_preview() {
        note(&format!("\n{}", preview(&table, "table-guess")));
    }

    let mut open: BTreeSet<Topic> = table.unsure.iter().copied().collect();
    if open.is_empty() && !table.has_preview() {
        open.extend(Topic::iter());
    }

    // A guess that the person has not been asked about is not offered as the default.
    let mut guessed = open.clone();
    let mut misfits = 0;
    loop {
        while let Some(topic) = open.pop_first() {
            let all = imports::questions(&table, lang());
            let Some(question) = all.iter().find(|question| question.topic == topic) else {
                continue;
            };

            let answers = choose(question, guessed.remove(&topic)).await?;
            let mut map = map_of(&table);
            imports::answer(
                &table,
                &mut map,
                topic,
                &answers.iter().map(String::as_str).collect_vec(),
            );
            table = read(TableMap::to_text(&map, &[])).await?;

            if table.unsure.contains(&topic) {
                misfits += 1;
                if misfits == MISFITS_MAX {
                    return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
                }
                notice("table-does-not-fit");
            }

            open.extend(&table.unsure);
            guessed.extend(&table.unsure);
        }

        if !table.unsure.is_empty() {
            return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
        }

        let map = map_of(&table);
        if !is_payments(&map) && !is_readings(&map) {
            return Ok(map.to_text(&[]));
        }

        note(&format!("\n{}", preview(&table, "table-would-come")));
        loop {
            match asking::line(format!("{} ", translate("table-confirm")))
                .await?
                .trim()
                .to_lowercase()
                .as_str()
            {
                "y" | "yes" | "o" | "oui" => return Ok(map.to_text(&[])),
                "" | "n" | "no" | "non" => {
                    return Err(CliError::failed(Code::Declined, "cli-not-confirmed"));
                }
                "c" | "change" | "corriger" => break open.extend(Topic::iter()),
                _ => {}
            }
        }
    }
}

/// Asks one question until the answer is among its options. A column is typed as its number in the
/// file.
async fn choose(question: &Question, is_guess: bool) -> Done<Vec<String>> {
    let numbered = question
        .options
        .iter()
        .zip(1..)
        .map(|((value, label), place): (_, usize)| {
            (
                if question.is_column() {
                    value.clone()
                } else {
                    place.to_string()
                },
                value,
                label,
            )
        });
    let numbered = numbered.collect_vec();
    note(&format!("\n{}", question.text));
    numbered
        .iter()
        .for_each(|(number, _, label)| note(&format!("  {number:>2}  {label}")));
    let is_several = question.topic == Topic::Out;
    let chosen = numbered
        .iter()
        .filter(|(_, value, _)| question.chosen.contains(value));
    let chosen = chosen.map(|(number, ..)| number.as_str()).join(" ");
    let default = if is_guess && !question.is_column() {
        ""
    } else {
        &chosen
    };
    let prompt = translate(if is_several {
        "table-type-numbers"
    } else {
        "table-type-number"
    });
    let hint = if default.is_empty() {
        String::new()
    } else {
        format!(" [{default}]")
    };

    loop {
        let typed = asking::line(format!("{prompt}{hint}{}", translate("label-colon"))).await?;
        let typed = if typed.trim().is_empty() {
            default
        } else {
            typed.trim()
        };
        if is_several && typed == "0" {
            return Ok(Vec::new());
        }

        let of = |word: &str| {
            numbered
                .iter()
                .find(|(number, ..)| number == word)
                .map(|(_, value, _)| (*value).clone())
        };
        let values: Option<Vec<_>> = typed
            .split([' ', ','])
            .filter(|word| !word.is_empty())
            .map(of)
            .collect();
        if let Some(values) =
            values.filter(|values| values.len() == 1 || is_several && !values.is_empty())
        {
            return Ok(values);
        }
    }
}
