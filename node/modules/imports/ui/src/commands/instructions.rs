//! The command `import --how`, which explains step by step how to get each export. It needs no
//! running node.

use allod_api::{Items, file_format::Format};
use allod_cli::terminal::{
    error::CliResult,
    screen::{end_if_json, print, print_message, translate},
};
use allod_messages::{Lang, Messages};
use itertools::Itertools;
use serde::Serialize;

use super::batch::ImportArgs;

/// The messages that explain how to get one export.
struct Guide {
    /// The word that selects it on the command line.
    export: &'static str,
    title_id: &'static str,
    /// The message has one line for each step.
    steps_id: &'static str,
}

/// One guide for each of [`EXPORTS`](allod_api::file_format::EXPORTS), and then the recipes.
const GUIDES: [Guide; 10] = [
    Guide {
        export: "bank",
        title_id: "import-from-bank",
        steps_id: "import-how-bank",
    },
    Guide {
        export: "contacts",
        title_id: "import-from-contacts",
        steps_id: "import-how-contacts",
    },
    Guide {
        export: "energy",
        title_id: "import-from-energy",
        steps_id: "import-how-energy",
    },
    Guide {
        export: "calendar",
        title_id: "import-from-calendar",
        steps_id: "import-how-calendar",
    },
    Guide {
        export: "orders",
        title_id: "import-from-orders",
        steps_id: "import-how-orders",
    },
    Guide {
        export: "health",
        title_id: "import-from-health",
        steps_id: "import-how-health",
    },
    Guide {
        export: "mail",
        title_id: "import-from-mail",
        steps_id: "import-how-mail",
    },
    // These programs fill a collected folder. They need a terminal, so the page omits them.
    Guide {
        export: "vdirsyncer",
        title_id: "import-from-vdirsyncer",
        steps_id: "import-how-vdirsyncer",
    },
    Guide {
        export: "mbsync",
        title_id: "import-from-mbsync",
        steps_id: "import-how-mbsync",
    },
    Guide {
        export: "woob",
        title_id: "import-from-woob",
        steps_id: "import-how-woob",
    },
];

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
        .filter_map(|word| GUIDES.iter().find(|guide| guide.export == word))
        .collect_vec();
    let guides = if named.is_empty() {
        GUIDES.iter().collect()
    } else {
        named
    };

    let all_steps: Items<_> = guides.iter().copied().map(english_steps).collect();
    end_if_json(&all_steps)?;

    for guide in guides {
        print_message(guide.title_id)?;
        for (number, step) in (1..).zip(translate(guide.steps_id).lines()) {
            print(&format!("  {number}. {step}"))?;
        }
        print("")?;
    }
    print_message("import-then")
}

fn english_steps(guide: &Guide) -> StepsJson<'_> {
    let steps = Messages::of(Lang::English).text(guide.steps_id);
    StepsJson {
        export: guide.export,
        steps: steps.lines().map(str::to_owned).collect(),
    }
}

#[cfg(test)]
mod tests {
    use allod_api::file_format::EXPORTS;

    use super::*;

    #[test]
    fn the_guides_begin_with_the_exports_that_the_page_lists() {
        let guided = GUIDES.map(|guide| guide.export);
        assert_eq!(guided[..EXPORTS.len()], EXPORTS);
    }
}
