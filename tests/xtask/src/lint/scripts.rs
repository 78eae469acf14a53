//! Lints new Python, JavaScript and TypeScript files, and checks the types of those that are not
//! tests.
//!
//! Python has ruff and mypy, and the other two have oxlint and tsc. Each file is checked by itself,
//! and only its own faults count, so it may import an old file that would not pass.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use super::new_files;
use crate::shell::{self, Done, root};

/// The files of this commit are exempt, wherever they are moved.
const LAST_EXEMPT_COMMIT: &str = "9288f7e318ed9df309a3943ee14409deae260b42";

pub fn check() -> Done {
    let mut failed = Vec::new();
    for path in new_files::since(LAST_EXEMPT_COMMIT, root())? {
        let bytes = fs::read(root().join(&path))?;
        let Some(script) = Script::recognise(&path, &String::from_utf8_lossy(&bytes)) else {
            continue;
        };

        if !tools().is_dir() {
            return Err("The linters for scripts are not installed.\ntry: .ci/tools".into());
        }

        if let Err(error) = script.check() {
            eprintln!("{error}");
            failed.push(path);
        }
    }

    if failed.is_empty() {
        return Ok(());
    }

    Err(format!("These new files have faults: {}", failed.join(", ")).into())
}

/// A file in one of the three languages.
struct Script {
    /// Its path from the top of the project.
    path: PathBuf,
    language: Language,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Language {
    Python,
    /// JavaScript or TypeScript with the globals of Node.js.
    Node,
    /// JavaScript or TypeScript with the globals of a browser.
    Browser,
}

impl Script {
    /// Tells a file's language by its extension, or else by its shebang. JavaScript and TypeScript
    /// are for a browser, unless they have a shebang, are CommonJS or import a `node:` module.
    fn recognise(path: &str, text: &str) -> Option<Self> {
        let path = PathBuf::from(path);
        let shebang = text.lines().next().filter(|line| line.starts_with("#!"));
        let is_run_by = |program: &str| {
            let mut words = shebang.unwrap_or_default().split(['/', ' ']);
            words.any(|word| word.starts_with(program))
        };

        let language = if has_extension(&path, &["py", "pyi"]) || is_run_by("python") {
            Language::Python
        } else if has_extension(&path, &["cjs", "cts"]) || is_run_by("node") {
            Language::Node
        } else if !has_extension(&path, JAVASCRIPT_EXTENSIONS) {
            return None;
        } else if text.contains("\"node:") || text.contains("'node:") {
            Language::Node
        } else {
            Language::Browser
        };
        Some(Self { path, language })
    }

    fn check(&self) -> Done {
        match self.language {
            Language::Python => self.check_python(),
            Language::Node => self.check_javascript(r#""lib": ["esnext"], "types": ["node"]"#),
            Language::Browser => self.check_javascript(r#""lib": ["esnext", "dom"], "types": []"#),
        }
    }

    fn check_python(&self) -> Done {
        // Debian 12 has Python 3.11.
        let mut ruff = tool(
            "bin/ruff",
            "check --quiet --isolated --no-cache --target-version py311",
        );
        shell::run(ruff.arg(&self.path))?;
        if self.is_test() {
            return Ok(());
        }

        // The functions of an old file have no annotations, and a new file may still call them.
        let mut mypy = tool(
            "bin/mypy",
            "--strict --allow-untyped-calls --follow-imports silent --no-error-summary --cache-dir",
        );
        shell::run(mypy.arg(tools().join("mypy-cache")).arg(&self.path))
    }

    /// `globals` are the members of tsc's options that say where the script runs.
    fn check_javascript(&self, globals: &str) -> Done {
        let scratch = tools().join("scratch");
        shell::empty_folder(&scratch)?;

        // Both tools skip a file whose extension they don't know, so they get a copy of it.
        let original = root().join(&self.path);
        let mut file = original.clone();
        if !has_extension(&file, JAVASCRIPT_EXTENSIONS) {
            file = scratch.join(&self.path).with_added_extension("js");
            fs::create_dir_all(file.parent().unwrap_or(&scratch))?;
            fs::copy(&original, &file)?;
        }

        let mut oxlint = tool(
            "node_modules/.bin/oxlint",
            "--config .config/oxlint.json --deny-warnings --no-ignore --format unix",
        );
        shell::run(oxlint.arg(&file))?;
        if self.is_test() {
            return Ok(());
        }

        // With `rootDirs`, a copy finds what its original imports.
        let top = root();
        let base = top.join(".config/tsconfig.json");
        let settings = format!(
            r#"{{
                "extends": {base:?},
                "compilerOptions": {{ {globals}, "rootDirs": [{scratch:?}, {top:?}] }},
                "files": [{file:?}]
            }}"#
        );
        fs::write(scratch.join("tsconfig.json"), settings)?;

        let mut tsc = tool("node_modules/.bin/tsc", "--pretty false --project");
        let output = tsc.arg(&scratch).output()?;
        let report = String::from_utf8_lossy(&output.stdout);
        if !output.status.success() && report.is_empty() {
            return Err(format!("tsc failed: {}", String::from_utf8_lossy(&output.stderr)).into());
        }

        let file = file.canonicalize()?;
        let is_own = |path: &Path| path.canonicalize().is_ok_and(|path| path == file);
        match own_faults(&report, is_own).as_slice() {
            [] => Ok(()),
            faults => Err(faults.join("\n").into()),
        }
    }

    /// Whether it lies in a folder `tests`, or is named as in `test_a.py` or `a.test.js`.
    fn is_test(&self) -> bool {
        let stem = self.path.file_stem().unwrap_or_default().to_string_lossy();
        let mut folders = self.path.parent().into_iter().flatten();
        folders.any(|folder| folder == "tests")
            || stem.starts_with("test_")
            || stem.ends_with(".test")
    }
}

const JAVASCRIPT_EXTENSIONS: &[&str] = &["js", "mjs", "cjs", "jsx", "ts", "mts", "cts", "tsx"];

fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension()
        .is_some_and(|own| extensions.iter().any(|extension| own == *extension))
}

/// The lines of tsc's report, without the faults that it found in other scripts.
fn own_faults(report: &str, is_own: impl Fn(&Path) -> bool) -> Vec<&str> {
    let is_elsewhere = |line: &str| {
        let place = line.split_once("): error TS");
        let path = place.and_then(|(place, _)| Some(Path::new(place.rsplit_once('(')?.0)));
        path.is_some_and(|path| has_extension(path, JAVASCRIPT_EXTENSIONS) && !is_own(path))
    };

    let mut faults = Vec::new();
    let mut counts = true;
    for line in report.lines() {
        // An indented line explains the fault above it.
        if !line.starts_with(' ') {
            counts = !is_elsewhere(line);
        }

        if counts {
            faults.push(line);
        }
    }
    faults
}

/// The folder in which `.ci/tools` installs the four tools.
fn tools() -> PathBuf {
    shell::target().join("tools-lint")
}

fn tool(program: &str, line: &str) -> Command {
    shell::command(tools().join(program), line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_extension_or_the_shebang_tells_the_language() {
        use Language::{Browser, Node, Python};

        for (path, text, expected) in [
            ("a.py", "", Some(Python)),
            ("a.pyi", "", Some(Python)),
            (".ci/a", "#!/usr/bin/env python3\n", Some(Python)),
            ("a.cgi", "#!/usr/bin/python3.11 -u\n", Some(Python)),
            ("a", "#!/usr/bin/env -S node --test\n", Some(Node)),
            ("a.cjs", "", Some(Node)),
            ("a.mts", "import fs from 'node:fs';", Some(Node)),
            ("a.js", "require(\"node:fs\");", Some(Node)),
            ("a.mjs", "", Some(Browser)),
            ("a.jsx", "", Some(Browser)),
            ("a.tsx", "", Some(Browser)),
            ("a", "#!/bin/sh\npython3 a.py", None),
            ("a.md", "node a.js\n#!/usr/bin/env node", None),
            ("a.json", "\"node:fs\"", None),
        ] {
            let language = Script::recognise(path, text).map(|script| script.language);
            assert_eq!(language, expected, "{path}: {text}");
        }
    }

    #[test]
    fn a_folder_or_a_name_marks_a_test() {
        let is_test = |path| Script::recognise(path, "").unwrap().is_test();
        for path in ["tests/a.py", "a/tests/b/c.js", "test_a.py", "a.test.ts"] {
            assert!(is_test(path), "{path}");
        }

        for path in ["docs/examples/a.py", "contests/a.js", "latest.ts"] {
            assert!(!is_test(path), "{path}");
        }
    }

    #[test]
    fn only_the_faults_of_other_scripts_are_dropped() {
        let report = [
            "a/new (1).ts(1,7): error TS2322: Type 'a' is not assignable to type 'b'.",
            "  Types of property 'c' are incompatible.",
            "a/old.js(2,1): error TS7006: Parameter 'd' implicitly has an 'any' type.",
            "  It has an explanation too.",
            "new (1).ts(2,1): error TS2304: Cannot find name 'f'.",
            "tsconfig.json(3,1): error TS5023: Unknown compiler option 'e'.",
            "error TS2688: Cannot find type definition file for 'node'.",
        ];
        assert_eq!(
            own_faults(&report.join("\n"), |path| path == "a/new (1).ts"),
            [report[0], report[1], report[5], report[6]]
        );
    }
}
