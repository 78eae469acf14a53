//! Tests each message that the code writes out against both catalogues.

use std::{fs, path::Path};

use crate::{Lang, tests::facts_used};

/// What stands before a message's id, without white space. Other types have methods of these names too.
const OPENINGS: [&str; 8] =
    ["msg!(", "locale.say(", "locale.text(", "screen.say(", "screen.text(", "messages.text(", ").say(", ").text("];
/// The parts of the page that take several messages.
const PARTS: [&str; 6] = ["heading", "note", "link", "hinted", "submit", "submit_or"];

#[test]
fn each_message_that_is_written_out_exists_and_gets_its_arguments() {
    let node = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let code = ["", "app", "cli", "client", "company", "daemon", "messages", "page", "person"]
        .map(|name| product_code(&node.join(name).join("src")))
        .concat();
    let (uses, mut faults) = (uses(&code), Vec::new());
    assert!(uses.len() > 2_000, "only {} messages were found", uses.len());
    for lang in Lang::ALL {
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
                let missing = needed.get(&key).into_iter().flatten().filter(|name| !given.contains(name));
                faults.extend(missing.map(|name| format!("{lang:?} {key} needs `{name}`, and gets {given:?}")));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn commas_and_brackets_inside_a_value_name_no_argument() {
    let found = uses(r#"locale.say(msg!("a",one=f(x,')',y),two="\",z)",three));screen.say("b");row.text("c")"#);
    assert_eq!(format!("{found:?}"), r#"[("a", ["one", "two", "three"]), ("b", [])]"#);
}

#[test]
fn each_message_of_a_page_part_is_found() {
    let found = uses(r#"(locale.submit_or("a-b",path("c-d"),"e-f"))(locale.link("/g-h","i-j"))"k-l""#);
    assert_eq!(format!("{found:?}"), r#"[("a-b", []), ("e-f", []), ("i-j", [])]"#);
}

/// All code below this path, without tests, comments and white space.
fn product_code(path: &Path) -> String {
    // In the doctor, `text` names a fact and not a message.
    let skipped = ["tests", "tests.rs", "fixtures.rs", "messages/src/uses.rs", "daemon/src/doctor.rs"];
    if skipped.iter().any(|name| path.ends_with(name)) {
        return String::new();
    }
    if path.is_dir() {
        return fs::read_dir(path).unwrap().map(|entry| product_code(&entry.unwrap().path())).collect();
    }
    let is_rust = path.extension().is_some_and(|extension| extension == "rs");
    let text = if is_rust { fs::read_to_string(path).unwrap() } else { String::new() };
    let (mut lines, mut code) = (text.lines(), String::new());
    while let Some(line) = lines.next() {
        if line == "#[cfg(test)]" {
            lines.find(|line| !line.starts_with(' ') && line.ends_with([';', '}']));
        } else if !line.trim_start().starts_with("//") {
            code.extend(line.split_whitespace());
        }
    }
    code
}

/// Each literal id, with the names of its arguments.
fn uses(code: &str) -> Vec<(&str, Vec<String>)> {
    let openings = OPENINGS.iter().flat_map(|opening| code.match_indices(opening));
    let literals = openings.filter_map(|(at, opening)| code[at + opening.len()..].strip_prefix('"')?.split_once('"'));
    let parts = code.split("locale.").filter_map(|call| call.split_once('(')).filter(|(name, _)| PARTS.contains(name));
    let of_parts = parts.flat_map(|(_, rest)| bare_ids(rest)).map(|id| (id, Vec::new()));
    literals.map(|(id, rest)| (id, argument_names(rest))).chain(of_parts).collect()
}

/// The texts among a call's own arguments that are not addresses.
fn bare_ids(rest: &str) -> Vec<&str> {
    let (mut pieces, mut ids, mut depth) = (rest.split('"'), Vec::new(), 0);
    while let Some(code) = pieces.next() {
        for letter in code.chars() {
            match letter {
                '(' => depth += 1,
                ')' if depth == 0 => return ids,
                ')' => depth -= 1,
                _ => {}
            }
        }
        ids.extend(pieces.next().filter(|text| depth == 0 && text.contains('-') && !text.contains(['/', '#'])));
    }
    ids
}

/// Reads `,name=value,name` up to the bracket that closes the call.
fn argument_names(rest: &str) -> Vec<String> {
    let (mut letters, mut outside, mut depth, mut is_quoted) = (rest.chars(), String::new(), 0, false);
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => _ = letters.next(),
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '\'' if letters.clone().nth(1) == Some('\'') => _ = letters.nth(1),
            '(' | '[' | '{' => depth += 1,
            ')' if depth == 0 => break,
            ')' | ']' | '}' => depth -= 1,
            _ if depth == 0 => outside.push(letter),
            _ => {}
        }
    }
    outside.split(',').skip(1).filter_map(|argument| argument.split('=').next()).map(str::to_owned).collect()
}
