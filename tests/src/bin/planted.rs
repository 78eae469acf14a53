//! Plants one bug after another in a copy of the tree, and reports which suite catches it.
//!
//! ```text
//! planted                 all patches of tests/planted
//! planted c04 forgotten   those whose names contain these words
//! planted --check         only whether each patch fits the tree
//! planted --baseline      first also that each suite passes without a patch
//! ```
//! The copy shares the target directory, to avoid rebuilds, and is reset after each patch. Build nothing else there
//! meanwhile, or a suite may run without its patch. A patch is caught if its suite builds and then fails or times out.
//! The exit code is 1 if a patch does not fit, does not build, or is not caught.

use std::{
    collections::BTreeSet,
    fs,
    io::{Read, Write},
    path::{Path, PathBuf},
    process::{Command, ExitCode, Stdio},
    time::{Duration, Instant},
};

use allod_tests::planted::{Planted, Sources};

/// Cargo's settings for the copy. A bug changes a few lines, so an incremental build is many times faster.
const INCREMENTAL: &str = "
[profile.release.package]
allod-protocol = { incremental = true, codegen-units = 256 }
allod-platform = { incremental = true, codegen-units = 256 }
allod-store = { incremental = true, codegen-units = 256 }
allod-network = { incremental = true, codegen-units = 256 }
allod-formats = { incremental = true, codegen-units = 256 }
allod-core = { incremental = true, codegen-units = 256 }
allod-node = { incremental = true, codegen-units = 256 }
allod-sim = { incremental = true, codegen-units = 256 }
allod-tests = { incremental = true, codegen-units = 256 }
";

/// Longer than any suite runs, several times over.
const SUITE_WITHIN: Duration = Duration::from_secs(900);

/// What came of one suite.
enum Came {
    Passed,
    Failed(Vec<String>),
    Hung,
    NotBuilt(String),
}

struct Ground {
    root: PathBuf,
    tree: PathBuf,
}

impl Ground {
    /// A copy of what belongs to the project, outside of it.
    fn prepare() -> Result<Self, String> {
        let root = Command::new("git").args(["rev-parse", "--show-toplevel"]).output();
        let root = root.map_err(|error| format!("git: {error}"))?;
        if !root.status.success() {
            return Err("this is no repository: go into the project's directory".to_owned());
        }
        let root = PathBuf::from(String::from_utf8_lossy(&root.stdout).trim_end());
        let mark = root.to_string_lossy().bytes().fold(5_381u32, |mark, byte| mark.wrapping_mul(33) ^ u32::from(byte));
        let tree = std::env::temp_dir().join(format!("allod-planted-{mark:08x}"));
        let listed = Command::new("git")
            .args(["ls-files", "--cached", "--others", "--exclude-standard", "-z"])
            .current_dir(&root)
            .output()
            .map_err(|error| format!("git: {error}"))?;
        let listed = String::from_utf8_lossy(&listed.stdout).into_owned();
        let names: BTreeSet<&str> = listed.split('\0').filter(|name| !name.is_empty()).collect();
        let ground = Self { root, tree };
        for name in &names {
            ground.put_back(Path::new(name))?;
        }
        for stale in ground.files_of(&ground.tree)?.iter().filter(|path| !names.contains(path.to_str().unwrap_or(""))) {
            fs::remove_file(ground.tree.join(stale)).map_err(|error| error.to_string())?;
        }
        let config = fs::OpenOptions::new().append(true).open(ground.tree.join(".cargo/config.toml"));
        config.and_then(|mut file| file.write_all(INCREMENTAL.as_bytes())).map_err(|error| error.to_string())?;
        Ok(ground)
    }

    /// Paths relative to the tree.
    fn files_of(&self, directory: &Path) -> Result<Vec<PathBuf>, String> {
        let mut files = Vec::new();
        for entry in fs::read_dir(directory).map_err(|error| error.to_string())?.flatten() {
            let path = entry.path();
            if path.is_dir() {
                files.extend(self.files_of(&path)?);
            } else if let Ok(path) = path.strip_prefix(&self.tree) {
                files.push(path.to_owned());
            }
        }
        Ok(files)
    }

    /// Resets one file to the project's version. An unchanged file is not touched, so that it is not rebuilt.
    fn put_back(&self, name: &Path) -> Result<(), String> {
        let (from, to) = (self.root.join(name), self.tree.join(name));
        let Ok(bytes) = fs::read(&from) else { return Ok(()) };
        if fs::read(&to).is_ok_and(|there| there == bytes) {
            return Ok(());
        }
        fs::create_dir_all(to.parent().unwrap_or(&self.tree))
            .and_then(|()| fs::write(&to, bytes))
            .map_err(|error| format!("{}: {error}", to.display()))
    }

    /// The files that it changed.
    fn apply(&self, planted: &Planted) -> Result<Vec<PathBuf>, String> {
        let changed = planted.put_into(&Sources::of(&self.tree)?)?;
        for (name, text) in &changed {
            fs::write(self.tree.join(name), text).map_err(|error| format!("{}: {error}", name.display()))?;
        }
        Ok(changed.into_keys().collect())
    }

    fn run(&self, suite: &[String]) -> Result<Came, String> {
        let target = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| self.root.join("target"), PathBuf::from);
        let cargo = |words: &[&str]| {
            let mut command = allod_tests::process::cargo();
            command.args(["test", "--release"]).args(words).args(suite).current_dir(&self.tree);
            command.env("CARGO_TARGET_DIR", &target).env("RUST_BACKTRACE", "0").stdin(Stdio::null());
            command
        };
        let built = cargo(&["--no-run", "--quiet"]).output().map_err(|error| format!("cargo: {error}"))?;
        if !built.status.success() {
            let said = String::from_utf8_lossy(&built.stderr);
            let errors: Vec<&str> = said.lines().filter(|line| line.starts_with("error")).take(3).collect();
            return Ok(Came::NotBuilt(errors.join("; ")));
        }
        let mut child = cargo(&["--no-fail-fast"])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .map_err(|error| format!("cargo: {error}"))?;
        let mut out = child.stdout.take().expect("its output is piped");
        let reader = std::thread::spawn(move || {
            let mut text = String::new();
            let _ = out.read_to_string(&mut text);
            text
        });
        let end = Instant::now() + SUITE_WITHIN;
        let status = loop {
            if let Some(status) = child.try_wait().map_err(|error| error.to_string())? {
                break status;
            }
            if Instant::now() > end {
                let _ = child.kill();
                let _ = child.wait();
                return Ok(Came::Hung);
            }
            std::thread::sleep(Duration::from_millis(100));
        };
        let text = reader.join().unwrap_or_default();
        let failed = text.lines().filter_map(|line| line.strip_prefix("test ")?.strip_suffix(" ... FAILED"));
        let failed: Vec<String> = failed.map(str::to_owned).collect();
        match (status.success(), failed.is_empty()) {
            (true, _) if !text.contains("test result: ok") => Err("the suite ran no test".to_owned()),
            (true, _) if !text.lines().any(|line| line.starts_with("test ") && line.ends_with("... ok")) => {
                Err("the suite ran no test".to_owned())
            }
            (true, _) => Ok(Came::Passed),
            (false, false) => Ok(Came::Failed(failed)),
            (false, true) => Ok(Came::Failed(vec!["the suite itself ended".to_owned()])),
        }
    }
}

/// The last segment of a test's name.
fn short(name: &str) -> &str {
    name.rsplit("::").next().unwrap_or(name)
}

fn work() -> Result<bool, String> {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let (flags, names): (Vec<String>, Vec<String>) = words.into_iter().partition(|word| word.starts_with("--"));
    if let Some(flag) = flags.iter().find(|flag| !["--check", "--baseline"].contains(&flag.as_str())) {
        return Err(format!("{flag} is none of its flags: --check, --baseline"));
    }
    let ground = Ground::prepare()?;
    let mut patches = Planted::all(&ground.root)?;
    patches.retain(|patch| names.is_empty() || names.iter().any(|word| patch.name.contains(word.as_str())));
    let sources = Sources::of(&ground.tree)?;
    let stale: Vec<String> = patches.iter().filter_map(|patch| patch.put_into(&sources).err()).collect();
    if !stale.is_empty() {
        return Err(stale.join("\n\n"));
    }
    println!("{} patches, all fit", patches.len());
    if flags.iter().any(|flag| flag == "--check") {
        return Ok(true);
    }
    if flags.iter().any(|flag| flag == "--baseline") {
        let suites: BTreeSet<&Vec<String>> = patches.iter().map(|patch| &patch.suite).collect();
        for suite in suites {
            match ground.run(suite)? {
                Came::Passed => println!("passes with nothing taken out: {}", suite.join(" ")),
                Came::Failed(tests) => return Err(format!("{} fails by itself: {tests:?}", suite.join(" "))),
                Came::Hung => return Err(format!("{} does not end", suite.join(" "))),
                Came::NotBuilt(why) => return Err(format!("{} is not built: {why}", suite.join(" "))),
            }
        }
    }
    let (mut caught, began) = (0, Instant::now());
    for patch in &patches {
        let files = ground.apply(patch)?;
        let came = ground.run(&patch.suite);
        for file in &files {
            ground.put_back(file)?;
        }
        let outcome = match came.map_err(|why| format!("{}: {why}", patch.name))? {
            Came::Passed => "NOT CAUGHT".to_owned(),
            Came::NotBuilt(why) => format!("DOES NOT BUILD: {why}"),
            Came::Hung => {
                caught += 1;
                "caught: the suite does not end".to_owned()
            }
            Came::Failed(tests) => {
                caught += 1;
                let more = if tests.len() > 3 { format!(" and {} more", tests.len() - 3) } else { String::new() };
                let tests: Vec<&str> = tests.iter().take(3).map(|test| short(test)).collect();
                format!("caught by {}{more}", tests.join(", "))
            }
        };
        println!("{:<44} {}: {}\n{:>46}{outcome}", patch.name, patch.claim, patch.takes_out, "");
    }
    println!("{caught} of {} caught, in {} s", patches.len(), began.elapsed().as_secs());
    // The copy may have overwritten the project's own binary.
    let _ = allod_tests::process::cargo()
        .args(["build", "--release", "--bin", "allod", "--quiet"])
        .current_dir(&ground.root)
        .status();
    Ok(caught == patches.len())
}

fn main() -> ExitCode {
    match work() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(why) => {
            eprintln!("planted: {why}");
            ExitCode::from(2)
        }
    }
}
