//! The entry point of `cargo xtask`. Everything else is in the library, where tests can reach it.

use std::{env, process::ExitCode};

fn main() -> ExitCode {
    let words: Vec<String> = env::args().skip(1).collect();
    match allod_xtask::run(&Vec::from_iter(words.iter().map(String::as_str))) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}
