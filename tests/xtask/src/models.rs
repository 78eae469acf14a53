//! Runs each model of `docs/models` and each of its controls, and says which results are not those
//! expected.
//!
//! `VERIFPAL` may name the prover.

use std::{
    env,
    ffi::OsStr,
    fs::{self, File},
    path::Path,
    thread,
    time::{Duration, Instant},
};

use crate::shell::{self, Done, command};

/// The time after which the prover is stopped.
const PATIENCE: Duration = Duration::from_secs(300);

pub fn run() -> Done {
    let prover = env::var_os("VERIFPAL").unwrap_or_else(|| "verifpal".into());
    if !shell::has_tool(&prover) {
        let advice = "try: cargo +nightly install verifpal --ignore-rust-version";
        return Err(
            format!("verifpal is not installed, and no model was checked.\n{advice}").into(),
        );
    }

    shell::run(&mut command(&prover, "--version"))?;
    let files = shell::files(Path::new("docs/models"))?;
    let scratch = shell::target().join("models");
    shell::empty_folder(&scratch)?;
    let ending_in = |ending: &'static str| {
        files
            .iter()
            .filter(move |file| file.extension() == Some(ending.as_ref()))
    };
    println!(
        "{:<38} {:>8}  {:<12} {:<12} {:>8}",
        "model, or control of it", "sessions", "expected", "found", "time"
    );
    let mut all_hold = true;

    for model in ending_in("vp") {
        let first = line_after(model, "// expect: ")?;
        let (expected, sessions) = first
            .split_once(", sessions: ")
            .ok_or("A model does not name its sessions.")?;
        let row = |name: &str, file: &Path, expected: &str| -> Done<bool> {
            let began = Instant::now();
            let found = verify(&prover, file, sessions, &scratch.join("output"))?;
            let seconds = began.elapsed().as_secs_f64();
            let state = if found == expected { "" } else { "  DIFFERS" };
            println!(
                "{name:<38} {sessions:>8}  {expected:<12} {found:<12.12} {seconds:>6.1} s{state}"
            );
            Ok(found == expected)
        };
        all_hold &= row(&name(model), model, expected)?;

        for control in ending_in("patch") {
            if line_after(control, "model: ")? == name(model) {
                let broken = scratch.join(name(control)).with_extension("vp");
                shell::run(command("patch", "-s -o").args([&broken, model, control]))?;
                all_hold &= row(
                    &format!("- {}", name(control)),
                    &broken,
                    &line_after(control, "expect: ")?,
                )?;
            }
        }
    }

    if !all_hold {
        return Err("Some results are not those expected.".into());
    }

    println!("Every model holds where it should, and every control breaks.");
    Ok(())
}

/// The last line that the prover prints about a model, which is its result code.
fn verify(prover: &OsStr, model: &Path, sessions: &str, output: &Path) -> Done<String> {
    let began = Instant::now();
    let printed = File::create(output)?;
    let mut verify = command(prover, "verify");
    verify
        .arg(model)
        .args(["--sessions", sessions, "--result-code"]);
    let mut child = verify
        .stdout(printed.try_clone()?)
        .stderr(printed)
        .spawn()?;

    while child.try_wait()?.is_none() {
        if began.elapsed() > PATIENCE {
            child.kill()?;
        }
        thread::sleep(Duration::from_millis(50));
    }

    Ok(fs::read_to_string(output)?
        .trim_end()
        .lines()
        .last()
        .unwrap_or_default()
        .to_owned())
}

/// The rest of the first line in a file that begins with `start`.
fn line_after(file: &Path, start: &str) -> Done<String> {
    let rest = fs::read_to_string(file)?
        .lines()
        .find_map(|line| line.strip_prefix(start))
        .map(str::to_owned);
    Ok(rest.ok_or_else(|| {
        format!(
            "{} has no line that begins with \"{start}\".",
            file.display()
        )
    })?)
}

fn name(file: &Path) -> String {
    file.file_stem()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}
