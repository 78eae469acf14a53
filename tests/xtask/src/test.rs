//! `test` runs the tests of `cargo test --release --workspace` in much less time, and 300 simulated lives.
//!
//! Unit tests compile each crate a second time, and optimising it again would take far longer than they run. Each suite
//! selects packages that give every dependency the same features as the program does, so no dependency is built twice.

use std::{
    collections::BTreeMap,
    env,
    fs::{self, File},
    io::{self, BufRead, BufReader, Write},
    path::Path,
    process::Command,
    thread,
};

use crate::shell::{self, Done, built, cargo, command};

const WHOLE: Suite = Suite { name: "tests of the whole", selection: "--workspace --test *", unoptimised: &[] };
const UNITS: Suite = Suite {
    name: "unit tests",
    selection: "--workspace --exclude allod-sim --exclude allod-tests --lib --bin xtask",
    // The cryptography stays optimised, since the other crates' tests spend their time in it.
    unoptimised: &["protocol", "platform", "store", "network", "formats", "core", "gateway", "mail", "market", "node"],
};
const HARNESS: Suite = Suite {
    name: "tests of the harness",
    selection: "-p allod-sim -p allod-tests --lib",
    unoptimised: &["sim", "tests"],
};
const EXAMPLES: Suite =
    Suite { name: "doctests", selection: "--workspace --exclude allod-tests --doc", unoptimised: &[] };

/// One call of `cargo test`.
struct Suite {
    name: &'static str,
    selection: &'static str,
    /// The packages that are built without optimisation, each without its `allod-`.
    unoptimised: &'static [&'static str],
}

pub fn run() -> Done {
    let logs = &shell::target().join("test-logs");
    shell::empty_folder(logs)?;
    WHOLE.build()?;
    // From here on two things run side by side, to keep two cores busy.
    let (lives, compiled) = side_by_side(
        || command(built("simulate"), "--seeds 300").output(),
        || HARNESS.build().and_then(|()| UNITS.build()),
    );
    compiled?;
    let (lives, mut held_back) = (lives?, Vec::new());
    let (units, whole) = side_by_side(|| UNITS.run(logs, &mut held_back), || WHOLE.run(logs, &mut io::stdout()));
    io::stdout().write_all(&held_back)?;
    let (harness, examples) = (HARNESS.run(logs, &mut io::stdout()), EXAMPLES.run(logs, &mut io::stdout()));
    io::stdout().write_all(&[lives.stdout, lives.stderr].concat())?;

    let mut printed = String::new();
    for log in shell::files(logs)? {
        printed += &String::from_utf8_lossy(&fs::read(log)?);
    }
    // The end of a long log is what gets read, so each failure's message is repeated there.
    let lines = Vec::from_iter(
        printed
            .split("\nfailures:\n")
            .skip(1)
            .flat_map(|part| part.lines().take_while(|line| !line.starts_with("test result: "))),
    );
    for (at, _) in lines.iter().enumerate().filter(|(_, line)| line.contains(" panicked at ")) {
        lines.iter().skip(at).take(5).for_each(|line| println!("{line:.400}"));
    }
    let skipped = skipped(&printed);
    if !skipped.is_empty() {
        println!("Some tests did not run to their end:");
        skipped.iter().for_each(|(reason, times)| println!("{times:>7} {reason}"));
    }
    let is_ci = env::var_os("CI").is_some_and(|value| !value.is_empty());
    let outcomes = [
        ("simulated lives", lives.status.success()),
        (WHOLE.name, whole?),
        (UNITS.name, units?),
        (HARNESS.name, harness?),
        (EXAMPLES.name, examples?),
        ("tests that lack a tool or a permission", !is_ci || !skipped.keys().copied().any(fails_ci)),
    ];
    let failed = outcomes.iter().filter(|(_, has_passed)| !has_passed).map(|(name, _)| format!("Failed: {name}"));
    let failed = Vec::from_iter(failed);
    if !failed.is_empty() {
        return Err(failed.join("\n").into());
    }
    println!("{}", if skipped.is_empty() { "All tests pass." } else { "All other tests pass." });
    Ok(())
}

impl Suite {
    fn command(&self) -> Command {
        let mut command = cargo(&format!("test --release {}", self.selection));
        for package in self.unoptimised {
            command.arg(format!("--config=profile.release.package.allod-{package}.opt-level=0"));
        }
        // Many tests wait for a disk or a timer.
        command.env("RUST_TEST_THREADS", env::var_os("RUST_TEST_THREADS").unwrap_or_else(|| "3".into()));
        command
    }

    fn build(&self) -> Done {
        shell::run(self.command().arg("--no-run"))
    }

    /// Returns whether all its tests passed. What passing tests print goes to its log, and not to `shown`.
    fn run(&self, logs: &Path, shown: &mut dyn Write) -> Done<bool> {
        let mut log = File::create(logs.join(self.name.replace(' ', "-")).with_extension("log"))?;
        let (printed, pipe) = io::pipe()?;
        let words = ["--no-fail-fast", "--", "--show-output"];
        let mut child = self.command().args(words).stdout(pipe.try_clone()?).stderr(pipe).spawn()?;
        let mut is_hidden = false;
        for line in BufReader::new(printed).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            writeln!(log, "{line}")?;
            is_hidden = line == "successes:" || is_hidden && line != "failures:" && !line.starts_with("test result: ");
            if !is_hidden {
                writeln!(shown, "{line}")?;
            }
        }
        Ok(child.wait()?.success())
    }
}

fn side_by_side<A: Send, B>(one: impl FnOnce() -> A + Send, other: impl FnOnce() -> B) -> (A, B) {
    thread::scope(|scope| {
        let (one, other) = (scope.spawn(one), other());
        (one.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)), other)
    })
}

/// Each line by which a test said that it did not run to its end, and how often it was printed.
fn skipped(printed: &str) -> BTreeMap<&str, usize> {
    let mut reasons = BTreeMap::new();
    for line in printed.lines().filter(|line| line.starts_with("skipped: ") || line.starts_with("not applicable: ")) {
        *reasons.entry(line).or_default() += 1;
    }
    reasons
}

/// The folder of real files is no part of the project, so its absence fails nothing.
fn fails_ci(reason: &str) -> bool {
    reason.starts_with("skipped: ") && !reason.contains("../shared")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_reason_for_skipping_is_counted_and_only_a_missing_tool_fails_ci() {
        let lines = ["skipped: no ip", "0 skipped: a", "not applicable: b", "skipped: no ../shared", "skipped: no ip"];
        let printed = lines.join("\n");
        let reasons = skipped(&printed).into_iter().map(|(reason, times)| (reason, times, fails_ci(reason)));
        assert_eq!(Vec::from_iter(reasons), [(lines[2], 1, false), (lines[3], 1, false), (lines[0], 2, true)]);
    }
}
