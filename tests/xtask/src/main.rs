//! The developers' tasks, which `cargo xtask` runs. It has no dependencies, so that it builds in seconds.

mod lint;
mod long;
mod models;
mod package;
mod shell;
mod systems;
mod test;

use std::{env, process::ExitCode};

use crate::shell::Done;

const HELP: &str = "\
Usage: cargo xtask TASK

  test                  Runs the tests, and ends by naming what it had to skip.
                        If CI is set, a test that lacks a tool or a permission fails the run.
  lint                  Checks the format, the width of lines, the dependencies (with cargo-deny) and clippy's lints.
  systems               Checks node/platform for Windows and macOS, and the two lower crates for WebAssembly.
  long [PART…]          Runs the checks that take too long for every change. All of them take many hours.
  package [--no-build]  Makes a .deb, a .tar.gz and their checksums in target/package.
  release               Makes those, the same for arm64, and the installer for Windows. It installs their tools.

The parts of `long`:";

fn main() -> ExitCode {
    let words: Vec<String> = env::args().skip(1).collect();
    match run(&Vec::from_iter(words.iter().map(String::as_str))) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: &[&str]) -> Done {
    env::set_current_dir(shell::root())?;
    match words {
        ["test"] => test::run(),
        ["lint"] => lint::run(),
        ["systems"] => systems::check(),
        ["release"] => systems::release(),
        [] | ["help"] | [.., "--help" | "-h"] => {
            println!("{HELP}");
            long::PARTS.iter().for_each(|part| println!("  {:<22}{}", part.name, part.about));
            Ok(())
        }
        ["long", parts @ ..] => long::run(parts),
        ["package"] => shell::run(&mut shell::cargo("build --release --bin allod")).and_then(|()| package::run()),
        ["package", "--no-build"] => package::run(),
        _ => Err(format!("There is no task \"{}\".\ntry: cargo xtask --help", words.join(" ")).into()),
    }
}
