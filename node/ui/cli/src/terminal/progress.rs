//! Shows on stderr how much of a file has been read.
//!
//! After a second, a terminal gets a progress bar. Otherwise a line is printed every five seconds,
//! which is `{"progress":…}` with `--json`.

use std::{
    io::{self, IsTerminal},
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use serde_json::json;
use tokio::time::{interval, sleep};

use super::{
    error::CliResult,
    screen::{eprint_line, eprint_message, is_accessible, is_json},
};

/// Waits for `call` and shows meanwhile how much of the file it has read.
pub async fn with_progress<T>(
    call: impl Future<Output = CliResult<T>>,
    read_bytes: &AtomicU64,
    size_bytes: u64,
) -> CliResult<T> {
    tokio::pin!(call);
    tokio::select! {
        answer = &mut call => return answer,
        () = sleep(Duration::from_secs(1)) => {}
    }

    let has_bar = !is_json() && io::stderr().is_terminal() && !is_accessible();
    let bar = has_bar.then(|| indicatif::ProgressBar::new(size_bytes));
    let mut ticks = interval(if has_bar {
        Duration::from_millis(200)
    } else {
        Duration::from_secs(5)
    });

    let answer = loop {
        tokio::select! {
            answer = &mut call => break answer,
            _ = ticks.tick() => {
                let done_bytes = read_bytes.load(Ordering::Relaxed).min(size_bytes);
                match &bar {
                    Some(bar) => bar.set_position(done_bytes),
                    None => print_progress_line(done_bytes, size_bytes),
                }
            }
        }
    };

    if let Some(bar) = bar {
        bar.finish_and_clear();
    }
    answer
}

fn print_progress_line(done_bytes: u64, size_bytes: u64) {
    if is_json() {
        let progress = json!({ "progress": { "bytes": done_bytes, "of": size_bytes } });
        eprint_line(&progress.to_string());
    } else {
        let percent = (done_bytes * 100).checked_div(size_bytes).unwrap_or(100);
        eprint_message(msg!("import-progress", percent));
    }
}
