//! `test` runs what `cargo test --workspace` runs, in the same build and in much less time.
//!
//! Cargo builds everything first, and then runs one suite after another. Here a suite starts as soon as it is built.
//! Those that mostly wait for timers and disks run beside the builds and beside those that compute.

use std::{
    collections::{BTreeMap, BTreeSet},
    env,
    fs::{self, File},
    iter,
    path::{Path, PathBuf},
    process::Stdio,
    sync::{Mutex, mpsc},
    thread,
    time::Instant,
};

use crate::{
    shell::{self, Done, cargo, json_text, root},
    timed::{Timed, Times},
};

/// The builds, in their order. Each selects the whole workspace, since that gives every library the features that it
/// has in the program. A narrower selection would build them a second time. The protocol's unit tests are among the
/// other suites, as `engine`.
const BUILDS: [(&str, &str); 5] = [
    ("the program", "build"),
    ("processes", "test --no-run --workspace --test processes"),
    ("faults", "test --no-run --workspace --test faults"),
    ("other suites", "test --no-run --workspace --test *"),
    ("unit tests", "test --no-run --workspace --exclude allod-protocol --lib"),
];

/// The suites that mostly wait, each with the number of its tests that run at once for each core.
const WAITING: [(&str, usize); 2] = [(LONGEST, 2), ("tests/faults", 1)];
const LONGEST: &str = "tests/processes";

/// The tests that search the memory of a running node for secrets. What is left there depends on the optimiser.
const OF_MEMORY: [(&str, &str); 2] =
    [("claims", "c13_no_plaintext_anywhere::"), ("processes", "has_no_key_in_its_memory")];

/// The short form of the simulator's random lives has three for each of its eight kinds of faults.
const LIVES_SHORT: u32 = 24;
/// The optimised simulator is quick enough for this many.
const LIVES_OPTIMISED: u32 = 300;

/// One test program.
struct Suite {
    /// The folder of its package, and its own name unless it has that package's unit tests.
    name: String,
    folder: PathBuf,
    /// The program and its arguments.
    words: Vec<String>,
}

/// What a suite did.
struct Ran {
    name: String,
    has_passed: bool,
    times: Times,
    printed: String,
}

pub fn run() -> Done {
    let (began, logs) = (Instant::now(), &logs("test-logs")?);
    let cores = thread::available_parallelism()?.get();
    let (mut builds, mut known) = (Vec::new(), BTreeSet::new());
    let (queue, queued) = mpsc::channel::<Suite>();
    let queued = Mutex::new(queued);
    let next = || queued.lock().expect("waiting for a suite does not panic").recv().ok();
    let run_queued = || iter::from_fn(next).map(|suite| suite.run(cores + 1, logs));
    let (built, ran) = thread::scope(|scope| {
        let mut lanes = vec![scope.spawn(move || Vec::from_iter(run_queued()))];
        let built = BUILDS.into_iter().try_for_each(|(name, line)| -> Done {
            let (suites, times) = build(line, logs)?;
            builds.push((name, times));
            for suite in suites.into_iter().filter(|suite| known.insert(suite.name.clone())) {
                match WAITING.into_iter().find(|(name, _)| *name == suite.name) {
                    Some((name, each)) => lanes.push(scope.spawn(move || {
                        let mut ran = vec![suite.run(each * cores, logs)];
                        // With one suite at a time, a core would idle during the last test of each.
                        if name == LONGEST {
                            ran.extend(run_queued());
                        }
                        ran
                    })),
                    None => queue.send(suite)?,
                }
            }
            Ok(())
        });
        let last = [Suite::lives("debug", LIVES_SHORT), Suite::by_cargo("doctests", "--doc --")];
        let built = built.and_then(|()| last.into_iter().try_for_each(|suite| Ok(queue.send(suite)?)));
        drop(queue);
        let ran = lanes.into_iter().flat_map(|lane| lane.join().expect("running a suite does not panic"));
        (built, ran.collect::<Done<Vec<Ran>>>())
    });
    built?;
    let ran = ran?;
    println!("\n{:<32} {:>5} {:>7} {:>10}", "seconds", "tests", "wall", "processor");
    builds.iter().for_each(|(name, times)| println!("{:<32} {:>5} {times}", format!("building {name}"), ""));
    ran.iter().for_each(|suite| println!("{:<32} {:>5} {}", suite.name, suite.count("passed"), suite.times));
    let processor = builds.iter().map(|(_, times)| times).chain(ran.iter().map(|suite| &suite.times));
    let all = Times { wall: began.elapsed(), processor: processor.map(|times| times.processor).sum() };
    println!("{:<32} {:>5} {all}", "in all", ran.iter().map(|suite| suite.count("passed")).sum::<usize>());
    conclude(&ran, logs)
}

/// Builds the program as it is shipped, and runs the tests that need an optimised build.
pub fn shipped() -> Done {
    shell::run(&mut cargo("build --release --workspace --bin allod --bin simulate"))?;
    let (program, logs) = (shell::built("allod"), logs("shipped-logs")?);
    let size_bytes = fs::metadata(&program)?.len();
    println!("The shipped program has {:.1} MB.", size_bytes as f64 / 1e6);
    let mut ran = vec![Suite::lives("release", LIVES_OPTIMISED).run(1, &logs)?];
    for (name, filter) in OF_MEMORY {
        let mut suite = Suite::by_cargo(name, &format!("--test {name} -- {filter}"));
        suite.words.splice(0..0, ["env".to_owned(), format!("ALLOD_BIN={}", program.display())]);
        let mut one = suite.run(2, &logs)?;
        one.has_passed &= one.count("passed") > 0;
        ran.push(one);
    }
    conclude(&ran, &logs)
}

fn logs(name: &str) -> Done<PathBuf> {
    let logs = shell::target().join(name);
    shell::empty_folder(&logs)?;
    Ok(logs)
}

/// Runs one of the builds, and returns the test programs that it made.
fn build(line: &str, logs: &Path) -> Done<(Vec<Suite>, Times)> {
    let (mut timed, messages) = (Timed::new(&logs.join("build.times")), logs.join("build.json"));
    let cargo = cargo(&format!("{line} --message-format json-render-diagnostics"));
    let child =
        timed.command.arg(cargo.get_program()).args(cargo.get_args()).stdout(File::create(&messages)?).spawn()?;
    let (has_succeeded, times) = timed.finish(child)?;
    if !has_succeeded {
        return Err(format!("Failed: cargo {line}").into());
    }
    Ok((fs::read_to_string(messages)?.lines().filter_map(Suite::of_message).collect(), times))
}

/// Repeats what failed and what was skipped, since the end of a long log is what gets read.
fn conclude(ran: &[Ran], logs: &Path) -> Done {
    let failures = ran.iter().flat_map(|suite| suite.printed.split("\nfailures:\n").skip(1));
    let lines = Vec::from_iter(failures.flat_map(|part| part.lines().take_while(|line| !is_result(line))));
    for (at, _) in lines.iter().enumerate().filter(|(_, line)| line.contains(" panicked at ")) {
        lines.iter().skip(at).take(5).for_each(|line| println!("{line:.400}"));
    }
    let printed = String::from_iter(ran.iter().map(|suite| suite.printed.as_str()));
    let skipped = skipped(&printed);
    if !skipped.is_empty() {
        println!("Some tests did not run to their end:");
        skipped.iter().for_each(|(reason, times)| println!("{times:>7} {reason}"));
    }
    let total = |word: &str| ran.iter().map(|suite| suite.count(word)).sum::<usize>();
    println!("{} passed, {} failed", total("passed"), total("failed"));
    let mut failed = Vec::from_iter(ran.iter().filter(|suite| !suite.has_passed).map(|suite| suite.name.as_str()));
    if env::var_os("CI").is_some_and(|value| !value.is_empty()) && skipped.keys().copied().any(fails_ci) {
        failed.push("tests that lack a tool or a permission");
    }
    if !failed.is_empty() {
        return Err(format!("Failed: {}\nAll that they printed is in {}.", failed.join(", "), logs.display()).into());
    }
    println!("{}", if skipped.is_empty() { "All tests pass." } else { "All other tests pass." });
    Ok(())
}

impl Suite {
    /// The test program that a line of cargo's JSON announces.
    fn of_message(line: &str) -> Option<Self> {
        let program = json_text(line, "executable")?;
        // The target has a key `test` too, but the one that tells a test from a plain program is the profile's.
        let (profile, _) = line.split_once("\"profile\":{")?.1.split_once('}')?;
        let folder = Path::new(json_text(line, "manifest_path")?).parent()?;
        let mut name = folder.strip_prefix(root()).unwrap_or(folder).to_owned();
        if line.contains("\"kind\":[\"test\"]") {
            name.push(json_text(line, "name")?);
        }
        let (name, words) = (name.display().to_string(), vec![program.to_owned(), "--show-output".to_owned()]);
        profile.contains("\"test\":true").then(|| Self { name, folder: folder.to_owned(), words })
    }

    /// A suite that cargo runs. `selection` includes the `--` after which the options of the tests follow.
    fn by_cargo(name: &str, selection: &str) -> Self {
        let cargo = cargo(&format!("test --quiet --no-fail-fast --workspace {selection} --show-output"));
        let words = [cargo.get_program()].into_iter().chain(cargo.get_args());
        let words = words.map(|word| word.to_string_lossy().into_owned()).collect();
        Self { name: name.to_owned(), folder: root().to_owned(), words }
    }

    /// The simulator's first lives, in the build of this folder.
    fn lives(build: &str, count: u32) -> Self {
        let program = shell::target().join(build).join("simulate").display().to_string();
        let words = vec![program, "--seeds".to_owned(), count.to_string()];
        Self { name: format!("{count} simulated lives"), folder: root().to_owned(), words }
    }

    /// Runs it, and prints its failures and its result. All that it printed goes to its log.
    fn run(self, threads: usize, logs: &Path) -> Done<Ran> {
        let log = logs.join(self.name.replace('/', "-")).with_extension("log");
        let (mut timed, file) = (Timed::new(&log.with_extension("times")), File::create(&log)?);
        timed.command.args(&self.words).current_dir(&self.folder);
        timed.command.env("RUST_TEST_THREADS", env::var("RUST_TEST_THREADS").unwrap_or_else(|_| threads.to_string()));
        println!("{}: running", self.name);
        let child = timed.command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()?;
        let (has_passed, times) = timed.finish(child)?;
        let printed = String::from_utf8_lossy(&fs::read(log)?).into_owned();
        let ran = Ran { name: self.name, has_passed, times, printed };
        if !has_passed {
            // A suite that crashed or did not build lists no failures.
            println!("{}", ran.printed.split_once("\nfailures:\n").map_or(&*ran.printed, |(_, failures)| failures));
        }
        println!("{}: {} after {} s", ran.name, if has_passed { "passed" } else { "FAILED" }, times.wall.as_secs());
        Ok(ran)
    }
}

impl Ran {
    /// The number of tests that `passed` or `failed`.
    fn count(&self, word: &str) -> usize {
        // A test may print the result of one that it started. Only the doctests have several results of their own.
        let results = self.printed.lines().filter(|line| is_result(line));
        let own = results.rev().take(if self.name == "doctests" { usize::MAX } else { 1 });
        let number = |line: &str| line.split_once(&format!(" {word};"))?.0.rsplit(' ').next()?.parse::<usize>().ok();
        own.filter_map(number).sum()
    }
}

fn is_result(line: &str) -> bool {
    line.starts_with("test result: ")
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

    #[test]
    fn only_test_programs_are_suites() {
        let message = |kind: &str, is_test: bool| {
            let manifest = root().join("node/Cargo.toml");
            let target = format!(r#""target":{{"kind":["{kind}"],"name":"cli","test":true}}"#);
            let profile = format!(r#""profile":{{"opt_level":"0","test":{is_test}}}"#);
            format!(r#"{{"manifest_path":"{}",{target},{profile},"executable":"/x"}}"#, manifest.display())
        };
        let name = |line: String| Suite::of_message(&line).map(|suite| suite.name);
        assert_eq!(name(message("test", true)).as_deref(), Some("node/cli"));
        assert_eq!(name(message("lib", true)).as_deref(), Some("node"));
        assert_eq!(name(message("bin", false)), None);
    }
}
