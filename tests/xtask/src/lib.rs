//! The developers' tasks, which `cargo xtask` runs. It has no dependencies, so that it builds in
//! seconds.

mod book;
mod downloads;
mod features;
pub mod image;
mod lint;
mod long;
mod models;
mod mutants;
pub mod package;
mod patch;
mod pictures;
pub mod shell;
pub mod site;
mod systems;
mod tiers;
mod trial;
mod web;

use std::{env, path::Path};

use crate::shell::Done;

const HELP: &str = "\
Usage: cargo xtask TASK

  ci                Runs the tests that CI adds to `cargo test`. `.ci/tools` installs what they need.
  full [GROUP…]     Runs all other tests, or these groups of them. `.ci/tools full` installs what they need.
  list ci|GROUP     Prints the tests that CI adds, or those of a group.
  lint              Checks the format, the width of lines, the dependencies, clippy's lints, and new scripts.
  phone             Serves the phone's app, a relay and an invented shop on this computer, and prints the link.
  web               Builds the phone's app as static files with checksums, in target/web.
  mutants [WORD…]   Checks that the tests catch each mutant, or those with one of these words in their names.
  long [PART…]      Runs the checks that take too long for every change. All of them take many hours.
  pictures          Renews the pictures of the guide and the README. It needs the tools of the browser and mail tests.
  bench [WORD…]     Builds the shipped program, and prints the table of docs/BENCHMARKS.md or runs these workloads.
  package [PROGRAM] Makes a .deb, a .tar.gz and their checksums in target/package. Without PROGRAM, it builds one.
  release           Makes those, the same for arm64, and the installer for Windows. It installs their tools.
  image [PROGRAM]   Makes a container image in target/image. Without PROGRAM, it builds one.
  book              Builds the documents as one book with search, in target/book. `.ci/tools book` installs mdbook.
  check-tag TAG     Checks that TAG is the workspace's version with a v before it.
  downloads         Gathers what release, image, web and book made in target/downloads, with checksums.";

/// Runs the task that these words name.
///
/// # Errors
/// What failed, in words for the terminal.
pub fn run(words: &[&str]) -> Done {
    let begun_in = env::current_dir()?;
    env::set_current_dir(shell::root())?;
    match words {
        [] | ["help"] | [.., "--help" | "-h"] => {
            print_help();
            Ok(())
        }
        ["ci"] => tiers::ci(),
        ["full", groups @ ..] => tiers::full(groups),
        ["list", name] => tiers::list(name),
        ["lint"] => lint::run(),
        ["phone"] => trial::run(),
        ["web"] => web::publish(),
        ["mutants", words @ ..] => mutants::run(words),
        ["long", parts @ ..] => long::run(parts),
        ["pictures"] => pictures::renew(),
        ["bench", words @ ..] => bench(words),
        ["package"] => package::make(
            &shell::build_shipped()?,
            &package::folder(),
            package::SMALLEST,
        ),
        ["package", program] => package::make(
            &begun_in.join(program),
            &package::folder(),
            package::SMALLEST,
        ),
        ["image"] => make_image(&shell::build_shipped()?),
        ["image", program] => make_image(&begun_in.join(program)),
        ["release"] => systems::release(),
        ["book"] => book::build(),
        ["check-tag", tag] => downloads::check_tag(tag),
        ["downloads"] => downloads::gather(),
        _ => Err(format!(
            "There is no task \"{}\".\ntry: cargo xtask --help",
            words.join(" ")
        )
        .into()),
    }
}

fn print_help() {
    println!("{HELP}");
    for (heading, groups) in [
        ("The groups of `full`", tiers::FULL),
        ("Only when named", tiers::ON_REQUEST),
    ] {
        println!("\n{heading}:");
        for group in groups {
            println!("  {:<18}{}", group.name, group.about);
        }
    }

    println!("\nThe parts of `long`:");
    for part in &long::PARTS {
        println!("  {:<18}{}", part.name, part.about);
    }
}

/// The benchmark measures the program that lies beside it. That one is built alone, as for a
/// package.
fn bench(words: &[&str]) -> Done {
    shell::build_shipped()?;
    shell::run(&mut shell::cargo("build --release --workspace --bin bench"))?;
    shell::run(shell::command(shell::built("bench"), "").args(words))
}

fn make_image(program: &Path) -> Done {
    println!(
        "{}",
        image::make(program, &shell::target().join("image"))?.display()
    );
    Ok(())
}
