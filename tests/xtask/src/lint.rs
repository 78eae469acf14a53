//! `lint` runs the checks that need no test: the format, the width of lines, the dependencies and
//! their features, new scripts, and clippy.

mod new_files;
mod scripts;

use std::{fs, ops::Range, path::Path};

use crate::{
    features,
    shell::{self, Done, cargo, root},
    systems,
};

/// The limit for what rustfmt leaves alone: comments, strings and the bodies of macros.
const COLUMNS_MAX: usize = 120;
/// In test code, a string literal longer than this counts as test data. Bytes.
const TEST_DATA_BYTES: usize = COLUMNS_MAX / 2;

pub fn run() -> Done {
    shell::run(&mut cargo("fmt --all --check"))?;
    check_width()?;
    scripts::check()?;
    features::check()?;
    if !shell::has_tool("cargo-deny") {
        return Err("cargo-deny is not installed.\ntry: cargo install --locked cargo-deny".into());
    }

    shell::run(&mut cargo(
        "deny --log-level error check bans licenses sources",
    ))?;

    // The feature adds the fuzzers' programs, which nothing else compiles.
    shell::run(&mut cargo(
        "clippy --quiet --workspace --all-targets --features allod-fuzz/libfuzzer -- -D warnings",
    ))?;
    systems::lint_portable()
}

fn check_width() -> Done {
    let mut found = Vec::new();
    for file in shell::files(root())? {
        if file
            .extension()
            .is_some_and(|extension| ["rs", "js", "css"].iter().any(|ours| extension == *ours))
        {
            let name = file.strip_prefix(root())?;
            let text = fs::read_to_string(&file)?;
            found.extend(
                wide_lines(name, &text)
                    .iter()
                    .map(|number| format!("{}:{number}\n", name.display())),
            );
        }
    }

    if found.is_empty() {
        return Ok(());
    }

    Err(format!(
        "{}These {} lines are wider than {COLUMNS_MAX} columns.",
        found.concat(),
        found.len()
    )
    .into())
}

/// The numbers of the lines that are too wide even without their URLs and test data.
fn wide_lines(file: &Path, text: &str) -> Vec<usize> {
    let is_test_file = file
        .with_extension("")
        .iter()
        .any(|part| part == "tests" || part == "fixtures");
    let tests_from = if is_test_file {
        0
    } else {
        text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len())
    };
    let mut rest = text.to_owned();

    for literal in string_literals(text).into_iter().rev() {
        if literal.start >= tests_from && literal.len() > TEST_DATA_BYTES {
            rest.replace_range(
                literal.clone(),
                &"\n".repeat(text[literal].matches('\n').count()),
            );
        }
    }

    let width = |line: &str| -> usize {
        let words = line.split_inclusive([' ', '"']);
        words
            .filter(|word| !word.contains("://"))
            .map(|word| word.chars().count())
            .sum()
    };
    rest.lines()
        .zip(1..)
        .filter(|(line, _)| width(line) > COLUMNS_MAX)
        .map(|(_, number)| number)
        .collect()
}

/// Where the contents of Rust's string literals stand in this text.
fn string_literals(text: &str) -> Vec<Range<usize>> {
    let bytes = text.as_bytes();
    let mut at = 0;
    let mut found = Vec::new();
    while at < bytes.len() {
        at += match bytes[at..] {
            [b'/', b'/', ..] => text[at..].find('\n').unwrap_or(text.len()),
            [b'\'', b'"', b'\'', ..] | [b'\'', b'\\', _, ..] => 3,
            [b'"', ..] => {
                let before = text[..at].trim_end_matches('#');
                let close = format!("\"{}", &text[before.len()..at]);
                let mut end = at + 1;
                while end < bytes.len() && !bytes[end..].starts_with(close.as_bytes()) {
                    end += if bytes[end] == b'\\' && !before.ends_with('r') {
                        2
                    } else {
                        1
                    };
                }

                found.push(at + 1..end.min(text.len()));
                end + 1 - at
            }
            _ => 1,
        };
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_urls_and_long_strings_in_tests_may_stick_out() {
        let fits = "é".repeat(COLUMNS_MAX);
        let long = "x".repeat(COLUMNS_MAX);
        let lines = [
            fits,
            format!("// see https://example.org/{long}"),
            format!("// \"{long}"),
            format!("f('\"', '\\\"', \"\\\"{long}\");"),
            format!("f(r#\"\"\n{long}x\\\"#);"),
            format!("f(\"https://example.org\", {long});"),
        ];
        let text = lines.join("\n");
        assert_eq!(wide_lines(Path::new("src/a.rs"), &text), [3, 4, 6, 7]);
        assert_eq!(wide_lines(Path::new("src/a/tests.rs"), &text), [3, 7]);
        assert_eq!(
            wide_lines(
                Path::new("src/a.rs"),
                &format!("#[cfg(test)]\nmod tests {{\n{text}")
            ),
            [5, 9]
        );
    }
}
