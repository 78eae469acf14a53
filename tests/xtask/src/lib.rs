//! The developers' tasks, which `cargo xtask` runs. It has no dependencies, so that it builds in seconds.

pub mod image;
mod lint;
mod long;
mod models;
pub mod package;
mod patch;
mod pictures;
mod planted;
mod shell;
pub mod site;
mod systems;
mod test;
mod timed;
mod trial;
mod web;

use std::{env, path::Path};

use crate::shell::Done;

const HELP: &str = "\
Usage: cargo xtask TASK

  test              Runs the tests, and ends with each suite's times and with what it had to skip.
                    If CI is set, a test that lacks a tool or a permission fails the run.
  shipped           Builds the optimised program, and runs the tests that need it.
  lint              Checks the format, the width of lines, the dependencies (with cargo-deny) and clippy's lints.
  systems           Checks node/platform for Windows and macOS, and the portable crates for WebAssembly.
  phone             Serves the phone's app, a market and an invented shop on this computer, and prints the link.
  test-phone        Builds the phone's app unoptimised, and runs its stories in Chromium.
  web               Builds the phone's app as static files with checksums, in target/web.
  planted [WORD…]   Checks that the tests catch each planted bug, or those with one of these words in their names.
  long [PART…]      Runs the checks that take too long for every change. All of them take many hours.
  pictures          Renews the pictures of the guide and the README. It needs the tools of the browser and mail tests.
  package [PROGRAM] Makes a .deb, a .tar.gz and their checksums in target/package. Without PROGRAM, it builds one.
  release           Makes those, the same for arm64, and the installer for Windows. It installs their tools.
  image [PROGRAM]   Makes a container image in target/image. Without PROGRAM, it builds one.

The parts of `long`:";

/// Runs the task that these words name.
///
/// # Errors
/// What failed, in words for the terminal.
pub fn run(words: &[&str]) -> Done {
    let begun_in = env::current_dir()?;
    env::set_current_dir(shell::root())?;
    match words {
        [] | ["help"] | [.., "--help" | "-h"] => {
            println!("{HELP}");
            long::PARTS.iter().for_each(|part| println!("  {:<18}{}", part.name, part.about));
            Ok(())
        }
        ["test"] => test::run(),
        ["shipped"] => test::shipped(),
        ["lint"] => lint::run(),
        ["systems"] => systems::check(),
        ["phone"] => trial::run(),
        ["test-phone"] => web::test(),
        ["web"] => web::publish(),
        ["planted", words @ ..] => planted::run(words),
        ["long", parts @ ..] => long::run(parts),
        ["pictures"] => pictures::renew(),
        ["package"] => package::make(&shell::build_shipped()?, &package::folder(), package::SMALLEST),
        ["package", program] => package::make(&begun_in.join(program), &package::folder(), package::SMALLEST),
        ["image"] => make_image(&shell::build_shipped()?),
        ["image", program] => make_image(&begun_in.join(program)),
        ["release"] => systems::release(),
        _ => Err(format!("There is no task \"{}\".\ntry: cargo xtask --help", words.join(" ")).into()),
    }
}

fn make_image(program: &Path) -> Done {
    println!("{}", image::make(program, &shell::target().join("image"))?.display());
    Ok(())
}
