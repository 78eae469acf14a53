//! Measures how long a command takes, on the clock and on the processors.

use std::{
    fmt, fs,
    path::{Path, PathBuf},
    process::{Child, Command},
    time::{Duration, Instant},
};

use crate::shell::{self, Done};

/// The standard library can't tell a child's processor time, but a shell can.
const SCRIPT: &str = r#""$@"; code=$?; times > "$0"; exit $code"#;

/// The time that something took. The processor time lacks that of a daemon which outlived its parent.
#[derive(Clone, Copy, Default)]
pub struct Times {
    pub wall: Duration,
    pub processor: Duration,
}

/// A command that is measured.
pub struct Timed {
    /// Takes the program and its arguments.
    pub command: Command,
    report: PathBuf,
    began: Instant,
}

impl Timed {
    /// `report` names a file that it may use.
    pub fn new(report: &Path) -> Self {
        let mut command = shell::command("sh", "-c");
        command.arg(SCRIPT).arg(report);
        Self { command, report: report.to_owned(), began: Instant::now() }
    }

    /// Waits for the child that was spawned from its command, and returns whether that succeeded.
    pub fn finish(self, mut child: Child) -> Done<(bool, Times)> {
        let has_succeeded = child.wait()?.success();
        let processor = processor_time(&fs::read_to_string(&self.report)?).ok_or("The shell told no times.")?;
        fs::remove_file(&self.report)?;
        Ok((has_succeeded, Times { wall: self.began.elapsed(), processor }))
    }
}

impl fmt::Display for Times {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:>7.0} {:>10.0}", self.wall.as_secs_f64(), self.processor.as_secs_f64())
    }
}

/// The sum of what `times` prints, in words such as `1m2.5s`.
fn processor_time(report: &str) -> Option<Duration> {
    let parse = |word: &str| {
        let (minutes, seconds) = word.strip_suffix('s')?.split_once('m')?;
        let seconds = minutes.parse::<f64>().ok()? * 60.0 + seconds.replace(',', ".").parse::<f64>().ok()?;
        Duration::try_from_secs_f64(seconds).ok()
    };
    report.split_whitespace().map(parse).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_times_of_the_shell_and_its_children_are_added() {
        assert_eq!(processor_time("0m0.25s 0m0.00s\n2m1,50s 0m3.000000s\n"), Some(Duration::from_millis(124_750)));
        assert_eq!(processor_time("real 3"), None);
    }
}
