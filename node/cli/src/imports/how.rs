//! The command `import --how`, which explains step by step how to get each export. It needs no running node.

use allod_formats::import::{EXPORTS, Format};
use allod_messages::{Lang, Messages};
use serde_json::json;

use super::batch::ImportArgs;
use crate::terminal::{error::Done, screen::Screen};

/// The recipes for programs that fill a collected folder. They need a terminal, so the page does not list them.
const RECIPES: [&str; 3] = ["vdirsyncer", "mbsync", "woob"];

/// Shows the exports that the command names, directly or by their format. If it names none, shows all.
pub fn show(screen: &Screen, args: &ImportArgs) -> Done {
    let words = args.file.iter().filter_map(|word| word.to_str()).chain(args.format.as_deref());
    let named: Vec<_> = words
        .map(|word| Format::parse(word).and_then(Format::export).unwrap_or(word))
        .filter(|word| EXPORTS.contains(word) || RECIPES.contains(word))
        .collect();
    let exports = if named.is_empty() { [&EXPORTS[..], &RECIPES].concat() } else { named };
    if screen.is_json() {
        let item = |export: &&str| {
            let steps = Messages::of(Lang::English).text(format!("import-how-{export}"));
            json!({ "export": export, "steps": steps.lines().collect::<Vec<_>>() })
        };
        return screen.json(&json!({ "items": exports.iter().map(item).collect::<Vec<_>>() }));
    }
    for export in &exports {
        screen.print(&screen.text(format!("import-from-{export}")))?;
        for (number, step) in (1..).zip(screen.text(format!("import-how-{export}")).lines()) {
            screen.print(&format!("  {number}. {step}"))?;
        }
        screen.print("")?;
    }
    screen.print(&screen.text("import-then"))
}
