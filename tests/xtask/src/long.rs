//! `long` runs the checks that take too long for every change.

use std::{
    fs,
    path::PathBuf,
    time::{Instant, SystemTime},
};

use crate::{
    models, mutants,
    shell::{self, Done, built, cargo, command, root},
    systems, tiers, web,
};

/// One check that can be run by itself.
pub struct Part {
    pub name: &'static str,
    pub about: &'static str,
    run: fn() -> Done,
}

pub static PARTS: [Part; 14] = [
    Part {
        name: "links",
        about: "Checks the links in the code's documentation.",
        run: links,
    },
    Part {
        name: "older",
        about: "Runs the scenario with the kept binary on either side.",
        run: older,
    },
    Part {
        name: "update",
        about: "Updates a company with standbys and a mirror, node by node.",
        run: update,
    },
    Part {
        name: "properties",
        about: "Tries 20,000 new cases of each property.",
        run: properties,
    },
    Part {
        name: "browser",
        about: "Runs the long forms of the browser tests.",
        run: tiers::long_forms,
    },
    Part {
        name: "phone",
        about: "Runs all the phone's scenarios on the shipped app, and builds it twice.",
        run: phone,
    },
    Part {
        name: "windows",
        about: "Installs the MSI under Wine, and does the whole job.",
        run: systems::windows,
    },
    Part {
        name: "arm",
        about: "Does the whole job with the arm64 package under qemu.",
        run: systems::arm,
    },
    Part {
        name: "macos",
        about: "Checks that the workspace compiles for macOS.",
        run: systems::macos,
    },
    Part {
        name: "wasm",
        about: "Checks the vectors in WebAssembly.",
        run: systems::wasm,
    },
    Part {
        name: "simulation",
        about: "Simulates 10,000 new runs.",
        run: simulation,
    },
    Part {
        name: "faults",
        about: "Runs the long form of each fault.",
        run: || ours("faults", "--soak"),
    },
    Part {
        name: "mutants",
        about: "Checks that the tests catch each mutant.",
        run: || mutants::run(&[]),
    },
    Part {
        name: "models",
        about: "Checks the models of the protocol with Verifpal.",
        run: models::run,
    },
];

/// Runs the parts that are named, or all if none is.
pub fn run(names: &[&str]) -> Done {
    let named = |name: &&str| {
        let part = PARTS.iter().find(|part| part.name == *name);
        part.ok_or_else(|| format!("There is no part \"{name}\".\ntry: cargo xtask --help"))
    };
    let parts: Vec<&Part> = names.iter().map(named).collect::<Result<_, _>>()?;
    let began = Instant::now();
    for part in if parts.is_empty() {
        PARTS.iter().collect()
    } else {
        parts
    } {
        println!("\n== {} ({} s)", part.name, began.elapsed().as_secs());
        (part.run)()?;
    }
    Ok(())
}

fn links() -> Done {
    shell::run(
        cargo("doc --workspace --no-deps --document-private-items")
            .env("RUSTDOCFLAGS", "-D warnings"),
    )
}

/// The program of the commit that `tests/older` names. It is built from git's history, unless
/// `target/older/allod-COMMIT` exists.
fn kept() -> Done<PathBuf> {
    let named = fs::read_to_string(root().join("tests/older"))?;
    let commit = named.trim();
    let folder = shell::target().join("older");
    let kept = folder.join(format!("allod-{commit}"));
    let source = folder.join("source");
    if !kept.exists() {
        shell::empty_folder(&source)?;
        shell::run(
            command("git", "archive -o")
                .arg(source.join("source.tar"))
                .arg(commit),
        )?;
        shell::run(command("tar", "-xmf source.tar").current_dir(&source))?;
        shell::run(
            cargo("build --release --locked --bin allod --target-dir")
                .arg(&folder)
                .current_dir(&source),
        )?;
        fs::copy(folder.join("release/allod"), &kept)?;
    }

    println!("The kept binary is {}", kept.display());
    Ok(kept)
}

fn update() -> Done {
    let older = kept()?;
    shell::run(&mut cargo(
        "build --release --workspace --bin allod --bin faults",
    ))?;
    shell::run(
        command(
            built("faults"),
            "update --soak --strict --customers 24 --older-exe",
        )
        .arg(older),
    )
}

fn older() -> Done {
    let kept = kept()?;
    let scenario = "test --workspace --test end_to_end mixed_versions::";
    ["ALLOD_SHOP", "ALLOD_ALICE"]
        .iter()
        .try_for_each(|side| shell::run(cargo(scenario).env(side, &kept)))
}

fn properties() -> Done {
    let line = "test --release --workspace --lib --test import --test messages --test claims";
    // Optimising each test program as a whole would take longer than its cases.
    let settings = [
        ("CARGO_PROFILE_RELEASE_LTO", "off"),
        ("PROPTEST_CASES", "20000"),
    ];
    shell::run(cargo(line).envs(settings))
}

fn phone() -> Done {
    tiers::run_with_app("binary(processes) & test(/^phone::/)", web::Build::Shipped)?;
    web::check_reproducible()
}

fn simulation() -> Done {
    ours(
        "simulate",
        &format!(
            "--seeds 10000 --from {}",
            SystemTime::UNIX_EPOCH.elapsed()?.as_secs() * 10_000
        ),
    )
}

/// Builds one of our programs beside the optimised `allod`, and runs it.
fn ours(program: &str, line: &str) -> Done {
    shell::run(&mut cargo(&format!(
        "build --release --workspace --bin allod --bin {program}"
    )))?;
    shell::run(&mut command(built(program), line))
}
