//! What the documents show is what happens: each block of commands in the README and the guide is run, in order, as a reader would.

mod documents {
    mod layers;
}

use std::{fs, process::Command};

use allod_tests::process::{binary, has_tool, root};

/// All blocks of this language, in order.
fn blocks(document: &str, language: &str) -> Vec<String> {
    let fence = format!("```{language}");
    let mut blocks = Vec::new();
    let mut block: Option<String> = None;
    for line in document.lines() {
        match &mut block {
            None if line == fence => block = Some(String::new()),
            Some(_) if line == "```" => blocks.extend(block.take()),
            Some(text) => {
                text.push_str(line);
                text.push('\n');
            }
            None => {}
        }
    }
    blocks
}

/// Runs these blocks as one script in an empty folder, and returns what it printed. None where a tool is missing.
fn run(name: &str, blocks: &[String]) -> Option<String> {
    ["bash", "curl", "timeout"].into_iter().all(has_tool).then_some(())?;
    let script = format!("set -euo pipefail\ntrap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n{}", blocks.concat());
    let place = tempfile::tempdir().expect("a temporary directory");
    let built = binary().parent().expect("it lies in a directory");
    let path = format!("{}:{}", built.display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new("timeout")
        .args(["120", "bash", "-c", &script])
        .current_dir(place.path())
        .env("PATH", path)
        .env("LC_ALL", "C.UTF-8")
        .env("XDG_DATA_HOME", place.path())
        .env_remove("ALLOD_HOME")
        .output()
        .expect("bash runs");
    let said = String::from_utf8_lossy(&output.stdout);
    let complained = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{name} ended with {}:\n{said}\n{complained}", output.status);
    Some(said.into_owned())
}

#[test]
fn the_readmes_tour_runs_as_it_stands() {
    let readme = fs::read_to_string(root().join("README.md")).expect("the README reads");
    let blocks = blocks(&readme, "sh");
    assert!(blocks.len() >= 8, "{} blocks of commands", blocks.len());
    let Some(said) = run("the tour", &blocks) else { return };
    assert!(said.contains("The history is intact"), "the log was not verified:\n{said}");
}

#[test]
fn each_page_of_the_guide_is_linked_and_runs_as_it_stands() {
    let readme = fs::read_to_string(root().join("README.md")).expect("the README reads");
    for page in fs::read_dir(root().join("docs/guide")).expect("the guide is there").flatten() {
        let name = format!("docs/guide/{}", page.file_name().display());
        assert!(readme.contains(&name), "the README does not link {name}");
        run(&name, &blocks(&fs::read_to_string(page.path()).expect("the page reads"), "sh"));
    }
}
