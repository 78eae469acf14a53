//! Gets a table's map at the command line, from the file of `--map` or by asking questions.

use std::{collections::BTreeSet, io, path::Path};

use allod_api::table::{TableMap, Topic, Understood};
use allod_cli::{
    files::read_text_at_most,
    terminal::{
        error::{CliError, CliResult},
        formatting::truncate,
        prompt,
        screen::{Table, eprint_line, eprint_message, lang, render_table, translate},
    },
};
use allod_messages::plain;
use allod_protocol::model::refusal::Code;
use itertools::Itertools;
use strum::IntoEnumIterator;

use crate::{
    wording as imports,
    wording::{CellContent, Question, is_payments, is_readings, map_of},
};

/// The largest map that a request carries.
const MAP_MAX_BYTES: u64 = 16 * 1024;

/// The questions end after this many answers that leave the rows unreadable.
const FAILED_ANSWERS_MAX: usize = 3;

/// The text of a map file.
pub fn read_map_file(path: &Path) -> CliResult<String> {
    let text = read_text_at_most(path, MAP_MAX_BYTES + 1)?;
    if text.len() as u64 > MAP_MAX_BYTES {
        return Err(CliError::file(path, &io::ErrorKind::FileTooLarge.into()));
    }
    Ok(text)
}

/// How the node understood a table, if that is why it did not import it.
pub fn table_from_error(error: &CliError) -> Option<Understood> {
    let CliError::Failed(failure) = error else {
        return None;
    };
    serde_json::from_value(failure.table.clone()?).ok()
}

/// Renders the first cells of the file. Each column becomes a line, since a bank's table is wider
/// than a terminal.
fn render_sample_cells(table: &Understood) -> String {
    const ROWS: usize = 3;
    const CELL_MAX: usize = 22;
    let truncate_cell = |cell: &String| truncate(cell, CELL_MAX);
    let mut headers = vec![
        translate("table-head-number"),
        translate("table-head-title"),
    ];
    headers.extend((1..=ROWS).map(|row| translate(msg!("table-head-row", number = row))));

    let mut rows = Vec::new();
    for (index, column) in table.columns.iter().enumerate() {
        if CellContent::parse(&column.holds) == Some(CellContent::Nothing)
            && column.values.is_empty()
        {
            continue;
        }

        let mut cells = vec![(index + 1).to_string(), truncate_cell(&column.title)];
        for row in 0..ROWS {
            cells.push(column.cells.get(row).map(truncate_cell).unwrap_or_default());
        }
        rows.push(cells);
    }

    let rendered = render_table(Table::new(headers, rows));
    format!("{}\n{rendered}", translate("table-cells"))
}

/// The first payments or the totals of the readings, below the sentence `heading`. It is empty if
/// there are none.
pub fn render_preview(table: &Understood, heading: &str) -> String {
    if !table.readings.is_empty() {
        return format!(
            "{}\n  {}",
            translate(heading),
            imports::describe_readings(table, lang()).join("\n  ")
        );
    } else if table.rows.is_empty() {
        return String::new();
    }

    let mut rows = Vec::new();
    for payment in &table.rows {
        let parts = imports::describe_payment(payment, lang());
        let line = parts.into_iter().filter(|part| !part.is_empty()).join(", ");
        rows.push(format!("  {line}"));
    }

    let rows = rows.join("\n");
    format!(
        "{}\n{rows}\n{}",
        translate(heading),
        imports::describe_counts(table, lang())
    )
}

/// Prints what is needed to write a `--map` file, for when no prompt is possible.
pub fn print_map_help(table: &Understood) {
    let map = table
        .map
        .lines()
        .map(|line| format!("  {}", plain(line)).trim_end().to_owned())
        .join("\n");
    let map = format!("{}\n{map}", translate("table-map"));
    for part in [
        render_sample_cells(table),
        render_preview(table, "table-guess"),
        map,
    ] {
        if !part.is_empty() {
            eprint_line(&format!("{part}\n"));
        }
    }
}

/// Asks about what is uncertain, previews the rows, and returns the map that the person confirmed.
/// `reread` makes the node read the file with a map, without importing it.
pub async fn ask_for_map(
    mut table: Understood,
    reread: impl AsyncFn(String) -> CliResult<Understood>,
) -> CliResult<String> {
    eprint_line(&render_sample_cells(&table));
    if !table.unsure.is_empty() && table.has_preview() {
        eprint_line(&format!("\n{}", render_preview(&table, "table-guess")));
    }

    let mut unanswered: BTreeSet<Topic> = table.unsure.iter().copied().collect();
    if unanswered.is_empty() && !table.has_preview() {
        unanswered.extend(Topic::iter());
    }

    // A guess that the person has not been asked about is not offered as the default.
    let mut guessed = unanswered.clone();
    let mut failed_answers = 0;
    loop {
        while let Some(topic) = unanswered.pop_first() {
            let questions = imports::questions(&table, lang());
            let Some(question) = questions.iter().find(|question| question.topic == topic) else {
                continue;
            };

            let is_guess = guessed.remove(&topic);
            let answers = ask_question(question, is_guess).await?;
            let answers = answers.iter().map(String::as_str).collect_vec();

            let mut map = map_of(&table);
            imports::apply_answer(&table, &mut map, topic, &answers);
            table = reread(TableMap::to_text(&map, &[])).await?;

            if table.unsure.contains(&topic) {
                failed_answers += 1;
                if failed_answers == FAILED_ANSWERS_MAX {
                    return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
                }
                eprint_message("table-does-not-fit");
            }

            unanswered.extend(&table.unsure);
            guessed.extend(&table.unsure);
        }

        if !table.unsure.is_empty() {
            return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
        }

        let map = map_of(&table);
        if !is_payments(&map) && !is_readings(&map) {
            return Ok(map.to_text(&[]));
        }

        eprint_line(&format!("\n{}", render_preview(&table, "table-would-come")));
        match ask_for_verdict().await? {
            Verdict::Accept => return Ok(map.to_text(&[])),
            Verdict::Reject => return Err(CliError::failed(Code::Declined, "cli-not-confirmed")),
            Verdict::Change => unanswered.extend(Topic::iter()),
        }
    }
}

/// What the person says to the previewed rows.
enum Verdict {
    Accept,
    Reject,
    Change,
}

async fn ask_for_verdict() -> CliResult<Verdict> {
    loop {
        let answer = prompt::ask_line(format!("{} ", translate("table-confirm"))).await?;
        match answer.trim().to_lowercase().as_str() {
            "y" | "yes" | "o" | "oui" => return Ok(Verdict::Accept),
            "" | "n" | "no" | "non" => return Ok(Verdict::Reject),
            "c" | "change" | "corriger" => return Ok(Verdict::Change),
            _ => {}
        }
    }
}

/// An option of a question, with the number that selects it.
struct NumberedOption<'a> {
    number: String,
    value: &'a String,
    label: &'a str,
}

/// Numbers the options from 1. A column has its number in the file instead.
fn number_options(question: &Question) -> Vec<NumberedOption<'_>> {
    let mut options = Vec::new();
    for (index, (value, label)) in question.options.iter().enumerate() {
        let number = if question.is_column() {
            value.clone()
        } else {
            (index + 1).to_string()
        };
        options.push(NumberedOption {
            number,
            value,
            label,
        });
    }
    options
}

/// Returns the values of the options whose numbers were typed, or `None` if one is unknown.
fn parse_selection(typed: &str, options: &[NumberedOption<'_>]) -> Option<Vec<String>> {
    let mut values = Vec::new();
    for number in typed.split([' ', ',']).filter(|word| !word.is_empty()) {
        let option = options.iter().find(|option| option.number == number)?;
        values.push(option.value.clone());
    }
    Some(values)
}

/// Asks one question until the answer is among its options, and returns the chosen values.
async fn ask_question(question: &Question, is_guess: bool) -> CliResult<Vec<String>> {
    let options = number_options(question);
    eprint_line(&format!("\n{}", question.text));
    for option in &options {
        eprint_line(&format!("  {:>2}  {}", option.number, option.label));
    }

    let default = if is_guess && !question.is_column() {
        String::new()
    } else {
        options
            .iter()
            .filter(|option| question.chosen.contains(option.value))
            .map(|option| &option.number)
            .join(" ")
    };
    let hint = if default.is_empty() {
        String::new()
    } else {
        format!(" [{default}]")
    };
    let allows_several = question.topic == Topic::Out;
    let prompt = translate(if allows_several {
        "table-type-numbers"
    } else {
        "table-type-number"
    });

    loop {
        let line = prompt::ask_line(format!("{prompt}{hint}{}", translate("label-colon"))).await?;
        let typed = if line.trim().is_empty() {
            default.as_str()
        } else {
            line.trim()
        };
        if allows_several && typed == "0" {
            return Ok(Vec::new());
        }

        let values = parse_selection(typed, &options).unwrap_or_default();
        if values.len() == 1 || (allows_several && values.len() > 1) {
            return Ok(values);
        }
    }
}
