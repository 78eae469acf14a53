//! The benchmark's command line: `bench` prints the table, and `bench W1 W2 ...` runs those
//! workloads. `cargo xtask bench` builds and starts it.

use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let outcome = match arguments.split_first() {
        // Memory and starts are measured in a process of their own: the benchmark starts itself for
        // that.
        Some((first, rest)) if first == allod_tests::bench::memory::CHILD => {
            allod_tests::bench::memory::child(rest)
        }
        Some((first, rest)) if first == allod_tests::bench::start::CHILD => {
            allod_tests::bench::start::child(rest)
        }
        Some((first, rest)) if first == allod_tests::bench::customers::NAME => {
            allod_tests::bench::customers::run(rest)
        }
        Some((first, rest)) if first == allod_tests::bench::postgres::NAME => {
            allod_tests::bench::postgres::run(rest)
        }
        Some((first, rest)) if first == allod_tests::bench::health::NAME => {
            allod_tests::bench::health::run(rest)
        }
        Some((first, [uses]))
            if first == "FLOOD" && uses.starts_with(|letter: char| letter.is_ascii_digit()) =>
        {
            uses.parse()
                .map(allod_tests::bench::flood::run_with)
                .map_err(|_| format!("{uses} is no number of uses"))
        }
        Some((first, rest)) if first == allod_tests::bench::mail::NAME => {
            allod_tests::bench::mail::run(rest)
        }
        Some((first, rest)) if allod_tests::bench::relay::NAMES.contains(&first.as_str()) => {
            allod_tests::bench::relay::run(first, rest)
        }
        Some(_) => allod_tests::bench::run(&arguments),
        None => allod_tests::bench::table::run(),
    };

    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}
