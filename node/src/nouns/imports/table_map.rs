//! What a person says about the columns of a table: in the file of `--map`, or asked for the one thing that a table may leave open.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
};

use crate::cli::{
    asking,
    ending::{Done, Ending},
    screen::Screen,
};

/// The largest map that goes with a request. Bytes.
const MAP_MAX_BYTES: u64 = 16 * 1024;
/// The node's refusal of a table in which only a person knows whether the day comes first.
pub const WHICH_DAY: &str = "node-import-which-day";

/// Asks whether the day or the month comes first.
pub async fn ask_days(screen: &Screen) -> Done<&'static str> {
    let question = format!("{} ", screen.word("ask-day-order"));
    let days = loop {
        match asking::line(question.clone()).await?.trim().to_lowercase().as_str() {
            "d" | "day" | "j" | "jour" => break "day-first",
            "m" | "month" | "mois" => break "month-first",
            _ => {}
        }
    };
    Ok(days)
}

/// The map as it goes to the node.
pub fn text(map: Option<&Path>, days: Option<&str>) -> Done<Option<String>> {
    let mut text = days.map(|days| format!("days = \"{days}\"\n")).unwrap_or_default();
    if let Some(path) = map {
        let read = File::open(path).and_then(|file| file.take(MAP_MAX_BYTES + 1).read_to_string(&mut text));
        let read = read.and_then(|bytes| match bytes as u64 {
            0..=MAP_MAX_BYTES => Ok(()),
            _ => Err(io::ErrorKind::FileTooLarge.into()),
        });
        read.map_err(|error| Ending::file(path, &error))?;
    }
    Ok(Some(text).filter(|text| !text.is_empty()))
}
