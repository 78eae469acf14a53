//! The command `import --how`, which explains step by step how to get each export. It needs no
//! running node.

use allod_api::Items;
use allod_formats::import::{EXPORTS, Format};
use allod_messages::{Lang, Messages};
use itertools::Itertools;
use serde::Serialize;

use super::batch::ImportArgs;
use crate::terminal::{
    error::CliResult,
    screen::{end_if_json, print, print_message, translate},
};

/// The recipes for programs that fill a collected folder. They need a terminal, so the page does
/// not list them.
const RECIPES: [&str; 3] = ["vdirsyncer", "mbsync", "woob"];

#[derive(Serialize)]
struct StepsJson<'a> {
    export: &'a str,
    steps: Vec<String>,
}

/// Shows the exports that the command names, directly or by their format. If it names none, shows
/// all.
pub fn print_instructions(args: &ImportArgs) -> CliResult {
    let words = args
        .file
        .iter()
        .filter_map(|word| word.to_str())
        .chain(args.format.as_deref());
    let named = words
        .map(|word| Format::parse(word).and_then(Format::export).unwrap_or(word))
        .filter(|word| EXPORTS.contains(word) || RECIPES.contains(word))
        .collect_vec();
    let exports = if named.is_empty() {
        [&EXPORTS[..], &RECIPES].concat()
    } else {
        named
    };

    let all_steps: Items<_> = exports.iter().map(|export| english_steps(export)).collect();
    end_if_json(&all_steps)?;

    for export in &exports {
        print_message(format!("import-from-{export}"))?;
        for (number, step) in (1..).zip(translate(format!("import-how-{export}")).lines()) {
            print(&format!("  {number}. {step}"))?;
        }
        print("")?;
    }
    print_message("import-then")
}

fn english_steps(export: &str) -> StepsJson<'_> {
    let steps = Messages::of(Lang::English).text(format!("import-how-{export}"));
    StepsJson {
        export,
        steps: steps.lines().map(str::to_owned).collect(),
    }
}
