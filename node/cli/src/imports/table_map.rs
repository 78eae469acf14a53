//! Gets a table's map at the command line, from the file of `--map` or by asking questions.

use std::{
    collections::BTreeSet,
    fs::File,
    io::{self, Read},
    path::Path,
};

use allod_formats::import::{TableMap, Topic, Understood};
use allod_messages::{
    imports::{self, Question, is_payments, map_of},
    plain,
};
use allod_protocol::model::refusal::Code;

use crate::terminal::{
    asking,
    error::{AtPath, CliError, Done},
    forms,
    joined::Joined,
    screen::{Screen, Table},
};

/// The largest map that a request carries.
const MAP_MAX_BYTES: u64 = 16 * 1024;

/// The questions end after this many answers that leave the rows unreadable.
const MISFITS_MAX: usize = 3;

/// The text of a map file.
pub fn text(path: &Path) -> Done<String> {
    let mut text = String::new();
    let read = File::open(path).and_then(|file| file.take(MAP_MAX_BYTES + 1).read_to_string(&mut text));
    let read = read.and_then(|bytes| match bytes as u64 {
        0..=MAP_MAX_BYTES => Ok(()),
        _ => Err(io::ErrorKind::FileTooLarge.into()),
    });
    read.at_path(path)?;
    Ok(text)
}

/// How the node understood a table, if that is why it did not import it.
pub fn of_refusal(ending: &CliError) -> Option<Understood> {
    let CliError::Failed(failure) = ending else { return None };
    serde_json::from_value(failure.table.clone()?).ok()
}

/// Renders the first cells of the file. Each column becomes a line, since a bank's table is wider than a terminal.
fn cells(screen: &Screen, table: &Understood) -> String {
    const ROWS: usize = 3;
    const CELL_MAX: usize = 22;
    let cut = |cell: &String| forms::cut(cell.clone(), CELL_MAX);
    let mut headers = vec![screen.text("table-head-number"), screen.text("table-head-title")];
    headers.extend((1..=ROWS).map(|row| screen.text(msg!("table-head-row", number = row))));
    let columns =
        table.columns.iter().enumerate().filter(|(_, column)| column.holds != "nothing" || !column.values.is_empty());
    let rows = columns.map(|(index, column)| {
        let cells = (0..ROWS).map(|row| column.cells.get(row).map(cut).unwrap_or_default());
        [(index + 1).to_string(), cut(&column.title)].into_iter().chain(cells).collect()
    });
    format!("{}\n{}", screen.text("table-cells"), screen.draw(Table::of(headers, rows.collect())))
}

/// The first payments in words, below the sentence `heading`. It is empty if there are none.
pub fn payments(screen: &Screen, table: &Understood, heading: &str) -> String {
    if table.rows.is_empty() {
        return String::new();
    }
    let row = |payment| {
        let parts = imports::in_words(payment, screen.lang());
        format!("  {}", parts.into_iter().filter(|part| !part.is_empty()).joined(", "))
    };
    let rows = table.rows.iter().map(row).joined("\n");
    format!("{}\n{rows}\n{}", screen.text(heading), imports::counts(table, screen.lang()))
}

/// Prints what is needed to write a `--map` file, for when no prompt is possible.
pub fn explain(screen: &Screen, table: &Understood) {
    let map: Vec<_> = table.map.lines().map(|line| format!("  {}", plain(line)).trim_end().to_owned()).collect();
    let map = format!("{}\n{}", screen.text("table-map"), map.join("\n"));
    for part in [cells(screen, table), payments(screen, table, "table-guess"), map] {
        if !part.is_empty() {
            screen.note(&format!("{part}\n"));
        }
    }
}

/// Asks about what is uncertain, previews the rows, and returns the map that the person confirmed. `read` makes the
/// node read the file with a map, without importing it.
pub async fn ask(
    screen: &Screen,
    mut table: Understood,
    read: impl AsyncFn(String) -> Done<Understood>,
) -> Done<String> {
    screen.note(&cells(screen, &table));
    if !table.unsure.is_empty() && !table.rows.is_empty() {
        screen.note(&format!("\n{}", payments(screen, &table, "table-guess")));
    }
    let mut open: BTreeSet<Topic> = table.unsure.iter().copied().collect();
    if open.is_empty() && table.rows.is_empty() {
        open.extend(Topic::ALL);
    }
    // A guess that the person has not been asked about is not offered as the default.
    let (mut guessed, mut misfits) = (open.clone(), 0);
    loop {
        while let Some(topic) = open.pop_first() {
            let all = imports::questions(&table, screen.lang());
            let Some(question) = all.iter().find(|question| question.topic == topic) else { continue };
            let answers = choose(screen, question, guessed.remove(&topic)).await?;
            let mut map = map_of(&table);
            imports::answer(&table, &mut map, topic, &answers.iter().map(String::as_str).collect::<Vec<_>>());
            table = read(TableMap::to_text(&map, &[])).await?;
            if table.unsure.contains(&topic) {
                misfits += 1;
                if misfits == MISFITS_MAX {
                    return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
                }
                screen.notice("table-does-not-fit");
            }
            open.extend(&table.unsure);
            guessed.extend(&table.unsure);
        }
        if !table.unsure.is_empty() {
            return Err(CliError::failed(Code::Invalid, "cli-table-unreadable"));
        }
        let map = map_of(&table);
        if !is_payments(&map) {
            return Ok(map.to_text(&[]));
        }
        screen.note(&format!("\n{}", payments(screen, &table, "table-would-come")));
        loop {
            match asking::line(format!("{} ", screen.text("table-confirm"))).await?.trim().to_lowercase().as_str() {
                "y" | "yes" | "o" | "oui" => return Ok(map.to_text(&[])),
                "" | "n" | "no" | "non" => {
                    return Err(CliError::failed(Code::Declined, "cli-not-confirmed"));
                }
                "c" | "change" | "corriger" => break open.extend(Topic::ALL),
                _ => {}
            }
        }
    }
}

/// Asks one question until the answer is among its options. A column is typed as its number in the file.
async fn choose(screen: &Screen, question: &Question, is_guess: bool) -> Done<Vec<String>> {
    let numbered = question.options.iter().zip(1..).map(|((value, label), place): (_, usize)| {
        (if question.is_column() { value.clone() } else { place.to_string() }, value, label)
    });
    let numbered: Vec<_> = numbered.collect();
    screen.note(&format!("\n{}", question.text));
    numbered.iter().for_each(|(number, _, label)| screen.note(&format!("  {number:>2}  {label}")));
    let is_several = question.topic == Topic::Out;
    let chosen = numbered.iter().filter(|(_, value, _)| question.chosen.contains(value));
    let chosen = chosen.map(|(number, ..)| number.as_str()).joined(" ");
    let default = if is_guess && !question.is_column() { "" } else { &chosen };
    let prompt = screen.text(if is_several { "table-type-numbers" } else { "table-type-number" });
    let hint = if default.is_empty() { String::new() } else { format!(" [{default}]") };
    loop {
        let typed = asking::line(format!("{prompt}{hint}{}", screen.text("label-colon"))).await?;
        let typed = if typed.trim().is_empty() { default } else { typed.trim() };
        if is_several && typed == "0" {
            return Ok(Vec::new());
        }
        let of = |word: &str| numbered.iter().find(|(number, ..)| number == word).map(|(_, value, _)| (*value).clone());
        let values: Option<Vec<_>> = typed.split([' ', ',']).filter(|word| !word.is_empty()).map(of).collect();
        if let Some(values) = values.filter(|values| values.len() == 1 || is_several && !values.is_empty()) {
            return Ok(values);
        }
    }
}
