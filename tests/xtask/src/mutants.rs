//! `mutants` applies one mutant after another to a copy of the tree, and runs the test that is
//! meant to catch it.
//!
//! Each test runs without its mutant first, since one that fails anyway proves nothing. The copy is
//! built in `target/mutants`, so that no mutant can end up in the project's own programs.

use std::{
    collections::BTreeSet,
    env, fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Instant,
};

use crate::{
    patch::{Mutant, Sources},
    shell::{self, Done, command, output, root},
};

/// A test that a bug keeps from ending is stopped after this long. The slowest takes a tenth of it.
const TEST_WITHIN_SECONDS: u32 = 600;
/// The exit code with which `timeout` reports that.
const TIMED_OUT: i32 = 124;

/// A package that depends on everything and has no tests. Selected beside another, it gives each
/// library the features that it has in the whole workspace. Without it, cargo would build the
/// libraries anew for each package.
const EVERYTHING: &str = r#"[package]
name = "everything"
edition = "2024"

[dependencies]
allod-node.path = "../node"
allod-tests.path = "../tests"
"#;

/// How a test ended.
enum Verdict {
    Passed,
    /// It holds the names of the tests, or another reason.
    Failed(String),
}

/// The copy of the tree.
struct Scratch {
    tree: PathBuf,
    target: PathBuf,
}

/// Applies the mutants that have one of these words in their names or test programs, or all if
/// there is none.
pub fn run(words: &[&str]) -> Done {
    let mut bugs = Mutant::all(root())?;
    let is_named = |bug: &Mutant| {
        words
            .iter()
            .any(|word| bug.name.contains(word) || bug.program.contains(word))
    };
    bugs.retain(|bug| words.is_empty() || is_named(bug));
    if bugs.is_empty() {
        return Err("No mutant has such a name.\ntry: ls tests/mutants".into());
    }

    let began = Instant::now();
    let scratch = Scratch::prepare()?;
    let sources = Sources::of(root())?;
    let mut changes = Vec::new();
    for bug in &bugs {
        changes.push((bug, bug.put_into(&sources)?));
    }

    // Bugs of one file and one test program follow each other, so that each build has little to
    // redo.
    changes.sort_by_key(|(bug, files)| (&bug.program, files.keys().next().cloned()));
    for (program, test) in BTreeSet::from_iter(bugs.iter().map(|bug| (&bug.program, &bug.test))) {
        println!("without a bug: {test}");
        if let Verdict::Failed(why) = scratch.test(program, test)? {
            return Err(format!("{test} fails without any bug: {why}").into());
        }
    }

    let mut missed = Vec::new();
    for (bug, files) in changes {
        files
            .iter()
            .try_for_each(|(name, text)| fs::write(scratch.tree.join(name), text))?;
        let verdict = scratch.test(&bug.program, &bug.test);
        files.keys().try_for_each(|name| scratch.reset(name))?;
        println!("{} ({}): {}", bug.name, bug.claim, bug.takes_out);
        match verdict {
            Ok(Verdict::Failed(why)) => {
                println!("    caught: {why}");
                continue;
            }
            Ok(Verdict::Passed) => println!("    NOT CAUGHT by {}", bug.test),
            Err(why) => println!("    NOT TRIED: {why}"),
        }
        missed.push(bug.name.as_str());
    }

    println!(
        "{} of {} were caught, in {} s.",
        bugs.len() - missed.len(),
        bugs.len(),
        began.elapsed().as_secs()
    );
    if missed.is_empty() {
        Ok(())
    } else {
        Err(format!("These were not: {}", missed.join(" ")).into())
    }
}

impl Scratch {
    /// Brings the copy up to date. It lies outside the project, or cargo would read the project's
    /// settings twice.
    fn prepare() -> Done<Self> {
        let target = shell::target().join("mutants");
        let mark = target
            .to_string_lossy()
            .bytes()
            .fold(0u32, |mark, byte| mark.wrapping_mul(33) ^ u32::from(byte));
        let scratch = Self {
            tree: env::temp_dir().join(format!("allod-planted-{mark:08x}")),
            target,
        };
        let listed = output(&mut command(
            "git",
            "ls-files --cached --others --exclude-standard -z",
        ))?;

        let names = BTreeSet::from_iter(
            listed
                .split('\0')
                .map(Path::new)
                .filter(|name| root().join(name).is_file()),
        );
        names.iter().try_for_each(|name| scratch.reset(name))?;
        for file in shell::files(&scratch.tree)? {
            if !names.contains(file.strip_prefix(&scratch.tree)?) {
                fs::remove_file(file)?;
            }
        }

        let manifest = fs::read_to_string(scratch.tree.join("Cargo.toml"))?;
        fs::write(
            scratch.tree.join("Cargo.toml"),
            manifest.replacen("members = [", "members = [\"everything\",", 1),
        )?;
        fs::create_dir_all(scratch.tree.join("everything/src"))?;
        fs::write(scratch.tree.join("everything/Cargo.toml"), EVERYTHING)?;
        fs::write(
            scratch.tree.join("everything/src/main.rs"),
            "fn main() {}\n",
        )?;
        Ok(scratch)
    }

    /// Resets one file to the project's version. An unchanged file is not touched, so that it is
    /// not built again.
    fn reset(&self, name: &Path) -> Done {
        let bytes = fs::read(root().join(name))?;
        let copy = self.tree.join(name);
        if fs::read(&copy).is_ok_and(|there| there == bytes) {
            return Ok(());
        }
        fs::create_dir_all(copy.parent().unwrap_or(&self.tree))?;
        Ok(fs::write(copy, bytes)?)
    }

    /// Builds and runs one test. It is an error if it does not build or does not exist.
    fn test(&self, program: &str, test: &str) -> Done<Verdict> {
        if program.contains("allod-tests") {
            self.build("build")?;
        }

        let selection = format!("test -p everything {program}");
        self.build(&format!("{selection} --no-run"))?;
        let mut run = command("timeout", &TEST_WITHIN_SECONDS.to_string());
        run.arg(shell::cargo("").get_program())
            .args(selection.split_whitespace());
        let ran = self
            .inside(&mut run)
            .args(["--", "--include-ignored", test])
            .output()?;
        let printed = String::from_utf8_lossy(&ran.stdout);
        if ran.status.code() == Some(TIMED_OUT) {
            return Ok(Verdict::Failed("the test does not end".to_owned()));
        }

        if !ran.status.success() {
            let failed = printed
                .lines()
                .filter_map(|line| line.strip_prefix("test ")?.strip_suffix(" ... FAILED"));
            let failed = Vec::from_iter(failed).join(", ");
            return Ok(Verdict::Failed(if failed.is_empty() {
                "the test crashed".to_owned()
            } else {
                failed
            }));
        }

        if !printed.contains(" ... ok") {
            return Err(format!("{program} has no test {test}").into());
        }
        Ok(Verdict::Passed)
    }

    fn build(&self, line: &str) -> Done {
        // A mutant often leaves something unused, so warnings are not shown.
        let built = self
            .inside(&mut shell::cargo(&format!(
                "{line} --quiet --message-format short"
            )))
            .output()?;
        let said = String::from_utf8_lossy(&built.stderr);
        let errors = Vec::from_iter(said.lines().filter(|line| line.contains("error")).take(3));
        if built.status.success() {
            Ok(())
        } else {
            Err(format!("it does not build: {}", errors.join("; ")).into())
        }
    }

    fn inside<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        command
            .current_dir(&self.tree)
            .env("CARGO_TARGET_DIR", &self.target)
            .env("RUST_BACKTRACE", "0");
        command
            .env_remove("ALLOD_BIN")
            .env_remove("CARGO_INCREMENTAL")
            .stdin(Stdio::null())
    }
}
