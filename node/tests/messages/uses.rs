//! Tests each message that the code writes out against both catalogues.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use strum::IntoEnumIterator;

use allod_messages::Lang;

use crate::catalogues::facts_used;

/// What stands before a message's id, without white space. Other types have methods of these names
/// too.
const OPENINGS: [&str; 8] = [
    "msg!(",
    "locale.say(",
    "locale.text(",
    "screen.say(",
    "messages.text(",
    ").say(",
    ").text(",
    "CliError::usage(",
];
/// The types of the parameters through which the page's functions take an id.
const PHRASES: [&str; 3] = [":impl Phrase", ":impl Title", ":impl Into<Message>"];

/// A literal id, with the names of its arguments.
type Use<'c> = (&'c str, Vec<&'c str>);

#[test]
fn each_message_that_is_written_out_exists_and_gets_its_arguments() {
    let is_of_commands = |file: &Path| {
        let is_named = |part| file.with_extension("").iter().any(|name| name == part);
        file.starts_with("src") || is_named("cli") || is_named("commands")
    };
    let code = code_of(|file| {
        !is_of_commands(file) && !file.starts_with("core/api") && !file.starts_with("core/runtime")
    });

    // The command line has one screen, so it calls these as plain functions.
    let on_screen = |code: String, name: &str| code.replace(&format!("{name}(\""), "screen.say(\"");
    let functions = [
        "translate",
        "print_message",
        "print_paragraph",
        "print_with_hint",
        "eprint_message",
        "eprint_unless_json",
    ];

    let code = code
        + &functions
            .into_iter()
            .fold(code_of(is_of_commands), on_screen);
    let page = code_of(is_of_page);
    let in_parts = uses_in_parts(&page);
    let mut faults = Vec::new();
    assert!(
        in_parts.len() > 1_000,
        "only {} messages were found in the page's parts",
        in_parts.len()
    );

    let uses = [uses(&code), in_parts].concat();
    assert!(
        uses.len() > 2_000,
        "only {} messages were found",
        uses.len()
    );

    for lang in Lang::iter() {
        let needed = facts_used(lang);
        for (id, given) in &uses {
            if !needed.contains_key(*id) {
                faults.push(format!("{lang:?} lacks {id}"));
            }

            // The arguments in `..others` are not known here.
            if given.iter().any(|name| name.starts_with("..")) {
                continue;
            }

            for key in ["", ".try", "-shop", "-person"].map(|ending| format!("{id}{ending}")) {
                let missing = needed
                    .get(&key)
                    .into_iter()
                    .flatten()
                    .filter(|name| !given.contains(&name.as_str()));
                faults.extend(
                    missing
                        .map(|name| format!("{lang:?} {key} needs `{name}`, and gets {given:?}")),
                );
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn each_text_that_is_named_like_a_message_of_the_page_is_one() {
    let code = code_of(is_of_page);
    let literals = code
        .match_indices("\"page-")
        .filter_map(|(at, _)| code[at + 1..].split('"').next());
    let ids = Vec::from_iter(literals.filter(|id| !id.contains('{')));
    assert!(ids.len() > 500, "only {} ids were found", ids.len());

    for lang in Lang::iter() {
        let known = facts_used(lang);
        let missing = Vec::from_iter(ids.iter().filter(|id| !known.contains_key(**id)));
        assert!(missing.is_empty(), "{lang:?} lacks {missing:?}");
    }
}

#[test]
fn each_operation_that_the_audit_has_words_for_is_a_handler() {
    let code = code_of(|_| true);
    let ids = facts_used(Lang::English);
    let operations = ids
        .keys()
        .filter_map(|id| id.strip_prefix("audit-operation-"));

    for operation in operations {
        let handler = operation.replace('-', "_");
        let is_function = code.contains(&format!("fn {handler}("));
        let is_closure = code.contains(&format!("{handler}=|"));
        // The page reports what it changes without a route.
        let is_reported = code.contains(&format!(r#"AuditAttempt::new("{handler}")"#));
        assert!(
            is_function || is_closure || is_reported,
            "no handler is named {handler}"
        );
    }
}

#[test]
fn each_check_of_the_doctor_has_a_name_in_both_languages() {
    let folders = [
        "core/daemon",
        "core/data-folder",
        "library",
        "modules/shop/logic",
    ];
    let code = code_of(|file| folders.iter().any(|folder| file.starts_with(folder)));
    let openings = [
        "Check::passed(",
        "Check::problem(",
        "Check::from_failure(",
        "const NAME:&str=",
    ];
    let names: Vec<&str> = openings
        .iter()
        .flat_map(|opening| code.split(opening).skip(1))
        .filter_map(|rest| rest.strip_prefix('"')?.split('"').next())
        .collect();
    assert!(names.len() > 30, "only {} checks were found", names.len());

    for lang in Lang::iter() {
        let known = facts_used(lang);
        for name in &names {
            assert!(
                known.contains_key(&format!("check-{name}")),
                "{lang:?} {name}"
            );
        }
    }
}

#[test]
fn commas_and_brackets_inside_a_value_name_no_argument() {
    let found = uses(
        r#"locale.say(msg!("a",one=f(x,')',y),two="\",z)",three));screen.say("b");row.text("c")"#,
    );
    assert_eq!(
        format!("{found:?}"),
        r#"[("a", ["one", "two", "three"]), ("b", [])]"#
    );
}

#[test]
fn each_message_of_a_page_part_is_found() {
    let found = uses_in_parts(concat!(
        "fn submit_or(yes:impl Phrase,path:&str,no:impl Phrase,){}fn tell(&self,path:&str,said:impl Phrase){}",
        r#"(submit_or("a-b",path("c-d"),"e-f"))(context.tell("g-h",if is("x-y"){"i-j"}else{other}))"k-l""#,
        r#"retell("/","m-n");say_about("o-p","q-r")"#,
    ));
    assert_eq!(
        format!("{found:?}"),
        r#"[("a-b", []), ("e-f", []), ("i-j", []), ("o-p", ["peer"])]"#
    );
}

/// The product's source files, by their paths below `node`.
pub fn source_files() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut unread = vec![root.to_owned()];
    let mut files = Vec::new();
    while let Some(path) = unread.pop() {
        let skipped = ["tests", "tests.rs", "fixtures.rs", "examples", "build.rs"];
        if skipped.iter().any(|name| path.ends_with(name)) {
            continue;
        }

        if path.is_dir() {
            unread.extend(
                fs::read_dir(path)
                    .unwrap()
                    .map(|entry| entry.unwrap().path()),
            );
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path.strip_prefix(root).unwrap().to_owned());
        }
    }
    files
}

pub fn read_source(file: &Path) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap()
}

fn is_of_page(file: &Path) -> bool {
    let parts = ["page", "phone", "screens", "staff_page"];
    file.with_extension("")
        .iter()
        .any(|name| parts.iter().any(|part| name == *part))
}

/// The code of the wanted files, as [`product_code`] gives it.
fn code_of(is_wanted: impl Fn(&Path) -> bool) -> String {
    let files = source_files().into_iter().filter(|file| is_wanted(file));
    files
        .map(|file| product_code(&read_source(&file)))
        .collect()
}

/// A file's code without tests and comments. White space stays only between two words.
fn product_code(text: &str) -> String {
    let mut lines = text.lines();
    let mut code = String::new();
    while let Some(line) = lines.next() {
        if line == "#[cfg(test)]" {
            lines.find(|line| !line.starts_with(' ') && line.ends_with([';', '}']));
        } else if !line.trim_start().starts_with("//") {
            for piece in line.split_whitespace() {
                if code.ends_with(is_of_word) && piece.starts_with(is_of_word) {
                    code.push(' ');
                }
                code.push_str(piece);
            }
        }
    }
    code
}

fn is_of_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Each literal id that follows one of the openings.
fn uses(code: &str) -> Vec<Use<'_>> {
    let openings = OPENINGS
        .iter()
        .flat_map(|opening| code.match_indices(opening));
    let read = |(at, opening): (usize, &str)| {
        let (id, rest) = code[at + opening.len()..]
            .strip_prefix('"')?
            .split_once('"')?;
        let names = Vec::from_iter(
            arguments(rest)
                .iter()
                .skip(1)
                .filter_map(|argument| argument.split('=').next()),
        );

        // With a second argument, `text` adds a fact to one of the doctor's checks.
        let is_fact = !names.is_empty() && opening.ends_with(".text(");
        // Records and letters read their own fields with `text`.
        let is_field = opening == "self.text(" && !id.contains('-');
        (!is_fact && !is_field).then_some((id, names))
    };
    openings.filter_map(read).collect()
}

/// Each literal id that is given as a phrase. A function is known by its name, by whether it is a
/// method, and by its number of parameters.
fn uses_in_parts(code: &str) -> Vec<Use<'_>> {
    // For each function, the places of its phrases, with the arguments that it gives them.
    let mut parts =
        BTreeMap::from([(("say_about", false, 2), BTreeMap::from([(0, vec!["peer"])]))]);
    for (name, rest) in code
        .split("fn ")
        .filter_map(|function| function.split_once('('))
    {
        let mut parameters = arguments(rest);
        let is_method = parameters
            .first()
            .is_some_and(|first| first.ends_with("self"));
        parameters.retain(|parameter| parameter.contains(':'));
        let function = (name.split('<').next().unwrap(), is_method, parameters.len());
        for (place, parameter) in parameters.iter().enumerate() {
            if PHRASES.iter().any(|phrase| parameter.ends_with(phrase)) {
                parts.entry(function).or_default().entry(place).or_default();
            }
        }
    }

    let mut found = Vec::new();
    for (at, _) in code.match_indices('(') {
        let before = code[..at].trim_end_matches(is_of_word);
        let given = arguments(&code[at + 1..]);
        let function = (
            &code[before.len()..at],
            before.ends_with('.') && !before.ends_with(".."),
            given.len(),
        );
        for (place, names) in parts.get(&function).into_iter().flatten() {
            found.extend(
                bare_ids(given[*place])
                    .into_iter()
                    .map(|id| (id, names.clone())),
            );
        }
    }
    found
}

/// The texts in an argument that look like ids, except those that it passes to another call.
fn bare_ids(argument: &str) -> Vec<&str> {
    let mut pieces = argument.split('"');
    let mut ids = Vec::new();
    let mut depth = 0;
    while let Some(code) = pieces.next() {
        depth += code.matches('(').count();
        depth = depth.saturating_sub(code.matches(')').count());
        ids.extend(
            pieces
                .next()
                .filter(|text| depth == 0 && text.contains('-') && !text.contains(['/', '#'])),
        );
    }
    ids
}

/// Splits a call's arguments, up to the bracket that closes it.
fn arguments(rest: &str) -> Vec<&str> {
    let mut letters = rest.char_indices();
    let mut found = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut is_quoted = false;
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => _ = letters.next(),
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '\'' if matches!(letters.clone().nth(1), Some((_, '\''))) => _ = letters.nth(1),
            '(' | '[' | '{' => depth += 1,
            ',' if depth == 0 => {
                found.push(&rest[start..at]);
                start = at + 1;
            }
            ')' if depth == 0 => {
                if start < at {
                    found.push(&rest[start..at]);
                }
                break;
            }
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
    }
    found
}
