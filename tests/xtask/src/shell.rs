//! Runs programs, and finds the project's files.

use std::{
    env,
    error::Error,
    ffi::{OsStr, OsString},
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

/// The outcome of a task. The error is printed as it is.
pub type Done<T = ()> = Result<T, Box<dyn Error + Send + Sync>>;

/// The top folder of the project, in which every task runs.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("this crate lies in tests/xtask")
}

/// The folder in which cargo builds.
pub fn target() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// The path of one of our programs in the release build.
pub fn built(program: &str) -> PathBuf {
    target()
        .join("release")
        .join(program)
        .with_extension(env::consts::EXE_EXTENSION)
}

/// Builds the optimised program, and returns its path.
pub fn build_shipped() -> Done<PathBuf> {
    run(&mut cargo("build --release --bin allod"))?;
    Ok(built("allod"))
}

/// A command whose arguments are the words of `line`.
///
/// It lacks the variables that cargo set for this program. Some build scripts watch those, and
/// would run again. It also finds the programs that `.ci/tools` has installed.
pub fn command(program: impl AsRef<OsStr>, line: &str) -> Command {
    const OURS: [&str; 2] = ["CARGO_MANIFEST_", "CARGO_PKG_"];
    let mut command = Command::new(program);
    for (name, _) in env::vars_os() {
        if OURS
            .iter()
            .any(|ours| name.to_string_lossy().starts_with(ours))
        {
            command.env_remove(name);
        }
    }

    let inherited = env::var_os("PATH").unwrap_or_default();
    let with_tools = env::split_paths(&inherited).chain([target().join("tools/bin")]);
    if let Ok(path) = env::join_paths(with_tools) {
        command.env("PATH", path);
    }

    command.args(line.split_whitespace());
    command
}

/// A command for the cargo that started this program.
pub fn cargo(line: &str) -> Command {
    command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()), line)
}

/// The first text with this key in a line of cargo's JSON, unless it is `null`.
pub fn json_text<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    line.split_once(&format!("\"{key}\":\""))?
        .1
        .split('"')
        .next()
}

/// Runs a command, which must succeed, and lets it print.
pub fn run(command: &mut Command) -> Done {
    output(command.stdout(Stdio::inherit())).map(drop)
}

/// Runs a command, which must succeed, and returns its standard output without the last line break.
pub fn output(command: &mut Command) -> Done<String> {
    let words = [command.get_program()]
        .into_iter()
        .chain(command.get_args())
        .map(OsStr::to_string_lossy);
    let line = Vec::from_iter(words).join(" ");
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("Can't run {line}: {error}"))?;
    if !output.status.success() {
        return Err(format!("Failed: {line}").into());
    }

    Ok(String::from_utf8_lossy(&output.stdout)
        .trim_end()
        .to_owned())
}

/// Whether this program is installed and tells its version.
pub fn has_tool(program: impl AsRef<OsStr>) -> bool {
    command(program, "--version")
        .output()
        .is_ok_and(|output| output.status.success())
}

/// Creates a folder, or empties the one that is there.
pub fn empty_folder(folder: &Path) -> Done {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    Ok(fs::create_dir_all(folder)?)
}

/// The names in a folder, sorted. An archive holds these and not `.`, since unpacking `.` changes
/// who may open the folder in which it is unpacked.
pub fn names_in(folder: &Path) -> Done<Vec<OsString>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.push(entry?.file_name());
    }

    names.sort();
    Ok(names)
}

/// The files below a folder, sorted. Hidden folders and those named `target` are left out.
pub fn files(folder: &Path) -> Done<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if !entry.file_type()?.is_dir() {
            found.push(entry.path());
        } else if entry.file_name() != "target"
            && !entry.file_name().to_string_lossy().starts_with('.')
        {
            found.extend(files(&entry.path())?);
        }
    }

    found.sort();
    Ok(found)
}
