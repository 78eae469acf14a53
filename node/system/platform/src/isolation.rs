//! Runs one test in a process of its own, for tests that change or measure the whole process.

use std::process::Command;

/// The variable that marks a test as running in its own child process.
const CHILD: &str = "ALLOD_NODE_TEST_CHILD";

/// Whether this process was started for one test.
pub fn is_alone() -> bool {
    std::env::var_os(CHILD).is_some()
}

/// The command that runs this test in a process of its own, on any system.
pub fn again(test: &str) -> Command {
    let mut command = crate::process::this_program().expect("a running test has a program");
    command
        .args(["--exact", "--nocapture", test])
        .env(CHILD, "1");
    command
}

/// The command that runs the shell `line`, and then this test in a process of its own.
pub fn alone(line: &str, test: &str) -> Command {
    let mut command = Command::new("sh");
    command
        .args(["-c", &format!("{line}; exec \"$0\" \"$@\"")])
        .arg(std::env::current_exe().expect("a running test has a program"));
    command
        .args(["--exact", "--nocapture", test])
        .env(CHILD, "1");
    command
}

/// Runs a test in a process of its own, and asserts that it passes.
pub fn passes_alone(line: &str, test: &str) -> std::process::Output {
    let child = alone(line, test)
        .output()
        .expect("these tests run only where there is a shell");
    let stdout = String::from_utf8_lossy(&child.stdout);
    assert!(
        child.status.success() && stdout.contains("1 passed"),
        "{stdout}{}",
        String::from_utf8_lossy(&child.stderr)
    );
    child
}

/// Asserts that strace is installed, and may trace a child.
pub fn require_strace() {
    let tried = Command::new("strace")
        .args(["-f", "-o", "/dev/null", "true"])
        .output();
    assert!(
        tried.as_ref().is_ok_and(|output| output.status.success()),
        "this test needs strace: {tried:?}"
    );
}
