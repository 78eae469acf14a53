//! Runs a command in a pseudo-terminal, using `script` from util-linux.

use std::process::Command;

use super::{BackgroundCommand, Node, require_tools, shell_words::words};

/// Starts a line at a terminal.
#[must_use]
pub fn at_terminal(node: &Node, line: &str) -> BackgroundCommand {
    shell(&format!(
        "exec env --default-signal=INT {}",
        in_shell(node, line)
    ))
}

/// A line as a shell command.
#[must_use]
pub fn in_shell(node: &Node, line: &str) -> String {
    let words = words(line);
    let arguments: Vec<&str> = words.iter().map(String::as_str).collect();
    let plain = node.command(&arguments);
    let quoted =
        |word: &std::ffi::OsStr| format!("'{}'", word.to_string_lossy().replace('\'', r"'\''"));
    let typed: Vec<String> = std::iter::once(plain.get_program())
        .chain(plain.get_args())
        .map(quoted)
        .collect();
    typed.join(" ")
}

/// Starts a shell command at a terminal of 100 columns.
///
/// # Panics
/// If `script` is missing.
#[must_use]
pub fn shell(line: &str) -> BackgroundCommand {
    require_tools(&["script"]);
    let mut command = Command::new("script");
    let line = format!("stty cols 100 rows 60; {line}");
    command.args(["-qefc", &line, "/dev/null"]);
    command
        .env("LC_ALL", "C.UTF-8")
        .env("TZ", "UTC")
        .env("TERM", "xterm")
        .env_remove("ALLOD_HOME");
    BackgroundCommand::start(&mut command)
}
