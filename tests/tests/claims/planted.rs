//! Tests that each planted bug still applies to the tree. The slower `--bin planted` checks that it is caught.

use std::{collections::BTreeMap, path::PathBuf};

use allod_tests::{
    planted::{Planted, Sources},
    process,
};

#[test]
fn every_planted_bug_fits_the_tree() {
    let sources = Sources::of(process::root()).expect("the sources read");
    let planted = Planted::all(process::root()).expect("each is whole");
    let stale: Vec<String> = planted.iter().filter_map(|planted| planted.put_into(&sources).err()).collect();
    assert!(stale.is_empty(), "{}", stale.join("\n\n"));
    println!("{} planted bugs fit", planted.len());
    assert!(planted.len() >= 40, "{}", planted.len());
}

#[test]
fn a_planted_bug_follows_its_text() {
    let planted = "Claim: C1\nTakes out: the check\nSuite: none\n\n fn open(key: Key) {\n-    check(key, now);\n+    let _ = key;\n";
    let planted = Planted::read("no-check", planted).expect("it is whole");
    let tree = |files: &[(&str, &str)]| {
        let files = files.iter().map(|(name, text)| (PathBuf::from(name), (*text).to_owned()));
        Sources::from(files.collect::<BTreeMap<_, _>>())
    };
    let moved = "mod doors {\n    fn open(\n        key: Key) {\n        // Time counts, too.\n        check(key, now);\n    }\n}\n";
    let changed = planted.put_into(&tree(&[("a.rs", "fn other() {}\n"), ("b.rs", moved)])).expect("it has a place");
    let changed: Vec<_> = changed.into_iter().collect();
    assert_eq!(
        changed,
        [(PathBuf::from("b.rs"), "mod doors {\n    fn open(key: Key) {\n    let _ = key;\n    }\n}\n".to_owned())]
    );

    let gone = planted.put_into(&tree(&[("a.rs", "fn open(key: Key) {}\n")])).expect_err("nothing is checked");
    assert!(gone.starts_with("no-check: this text is gone:\nfn open(key: Key) {"), "{gone}");
    let twice = planted.put_into(&tree(&[("a.rs", moved), ("b.rs", moved)])).expect_err("which one?");
    assert!(twice.starts_with("no-check: this text stands in a.rs:2, b.rs:2:\n"), "{twice}");
}
