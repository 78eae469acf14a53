//! Checks the vectors and the program against `tests/vectors`, which was written from
//! `docs/protocol/` alone.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use allod_harness::{binary, root};

/// Runs the checker over folders of vectors. Returns whether it agreed, and what it printed.
fn run(folders: &[PathBuf], only: Option<&str>) -> (bool, String) {
    let mut command = Command::new("python3");
    command.arg(root().join("tests/vectors/check.py"));
    if let Some(only) = only {
        command.args(["--only", only]);
    }
    outcome(command.args(folders))
}

fn outcome(python: &mut Command) -> (bool, String) {
    let output = python.output().expect("this test needs python3");
    let printed = [output.stdout, output.stderr].concat();
    (
        output.status.success(),
        String::from_utf8_lossy(&printed).into_owned(),
    )
}

#[test]
fn a_second_implementation_pairs_reads_and_is_revoked() {
    let (has_passed, said) = outcome(
        Command::new("python3")
            .arg(root().join("tests/vectors/second.py"))
            .arg(binary()),
    );
    assert!(has_passed, "{said}");
}

fn folders() -> Vec<PathBuf> {
    ["crypto/vectors", "protocol/vectors", "node/relay/vectors"]
        .map(|folder| root().join(folder))
        .to_vec()
}

#[test]
fn another_program_computes_every_vector_from_the_document() {
    let (agrees, said) = run(&folders(), None);
    println!("{said}");
    assert!(agrees, "{said}");
}

/// A digit in the first longer run of hexadecimal, which is never part of what is broken on
/// purpose: that comes last in each file.
fn with_one_digit_changed(text: &str) -> String {
    let is_long = |part: &&str| {
        part.len() >= 64
            && part
                .bytes()
                .all(|b| b.is_ascii_digit() || (b'a'..=b'f').contains(&b))
    };
    let run = text.split('"').find(is_long).unwrap();
    let place = text.find(run).unwrap() + run.len() / 2;
    let digit = if &text[place..=place] == "0" {
        "1"
    } else {
        "0"
    };
    [&text[..place], digit, &text[place + 1..]].concat()
}

#[test]
fn another_program_sees_one_changed_digit_in_any_file() {
    let copies = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join(format!("changed-vectors-{}", std::process::id()));
    let mut files = 0;
    for folder in folders() {
        let copy = copies.join(folder.strip_prefix(root()).unwrap());
        fs::create_dir_all(&copy).unwrap();
        let is_vector = |file: &PathBuf| {
            file.extension()
                .is_some_and(|extension| extension == "json")
        };
        let all = fs::read_dir(&folder)
            .unwrap()
            .map(|file| file.unwrap().path())
            .filter(is_vector);

        let all: Vec<(String, String)> = all
            .map(|file| {
                (
                    file.file_name().unwrap().to_str().unwrap().to_owned(),
                    fs::read_to_string(&file).unwrap(),
                )
            })
            .collect();

        for (name, text) in &all {
            fs::write(copy.join(name), text).unwrap();
        }

        for (name, text) in &all {
            fs::write(copy.join(name), with_one_digit_changed(text)).unwrap();
            let (agrees, said) = run(std::slice::from_ref(&copy), Some(name));
            fs::write(copy.join(name), text).unwrap();
            assert!(
                !agrees && said.contains(&format!("{name}: DIFFERS")),
                "{name}: not seen\n{said}"
            );
            files += 1;
        }

        let (agrees, said) = run(std::slice::from_ref(&copy), None);
        assert!(agrees, "put back, they agree again\n{said}");
    }

    fs::remove_dir_all(&copies).unwrap();
    assert!(files >= 16, "{files} files");
}
