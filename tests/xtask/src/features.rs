//! Checks that testing one crate, or all at once, gives each library the features that it has in the
//! program.
//!
//! Otherwise cargo compiles that library a second time, with all that depends on it. The crates in
//! `tests/features` ask for the features that a single crate would not get.

use std::collections::BTreeSet;

use crate::shell::{self, Done, cargo};

pub fn check() -> Done {
    let program = builds("--edges normal,build")?;

    let mut found = Vec::new();
    for package in tested_packages()? {
        let tested = builds(&format!("--edges normal,build,dev --package {package}"))?;
        for build in second_builds(&program, &tested) {
            // A crate's own tests compile it anew in any case.
            if build.name() != package {
                found.push(format!(
                    "{package}: {} [{}]\n",
                    build.package, build.features
                ));
            }
        }
    }

    // The workspace has all the program's libraries, so one that it lacks has other features there.
    let workspace = builds("--edges normal,build,dev --workspace")?;
    for build in program.difference(&workspace) {
        found.push(format!("the workspace: {}\n", build.package));
    }

    if found.is_empty() {
        return Ok(());
    }
    Err(format!(
        "{}The tests of these crates would give a library other features than it has in the program.\n\
         try: compare with `cargo tree --edges features --invert LIBRARY`, and correct a manifest in tests/features",
        found.concat()
    )
    .into())
}

/// One way in which a package is compiled.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Build {
    /// Its name and version.
    package: String,
    /// Sorted, and separated by commas.
    features: String,
}

impl Build {
    /// Reads a line of `cargo tree` in the format of [`builds`].
    fn parse(line: &str) -> Option<Self> {
        let mut columns = line.split('|');
        Some(Self {
            package: columns.next()?.to_owned(),
            features: columns.next()?.to_owned(),
        })
    }

    fn name(&self) -> &str {
        self.package.split(' ').next().unwrap_or_default()
    }
}

/// All that cargo compiles for this selection of packages and kinds of dependencies.
fn builds(selection: &str) -> Done<BTreeSet<Build>> {
    let tree = shell::output(&mut cargo(&format!(
        "tree --quiet --prefix none --format {{p}}|{{f}}| {selection}"
    )))?;
    Ok(tree.lines().filter_map(Build::parse).collect())
}

/// Our crates, except the two that only name features and have no tests.
fn tested_packages() -> Done<Vec<String>> {
    let members = builds("--workspace --depth 0")?;
    let names = members.iter().map(|build| build.name().to_owned());
    // The phone's early sheet is only ever built for WebAssembly, and tested in a browser.
    let has_tests = |name: &String| !name.ends_with("-features") && name != "allod-phone-sheet";
    Ok(names.filter(has_tests).collect())
}

/// The builds in `tested` whose package the program has only with other features.
fn second_builds<'t>(program: &BTreeSet<Build>, tested: &'t BTreeSet<Build>) -> Vec<&'t Build> {
    let is_in_program = |build: &&Build| program.iter().any(|ours| ours.package == build.package);
    let others = tested.iter().filter(|build| !program.contains(build));
    others.filter(is_in_program).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_library_of_the_program_with_other_features_is_a_second_build() {
        let parse = |tree: &str| BTreeSet::from_iter(tree.lines().filter_map(Build::parse));
        let program = parse("log v0.4.1|std|\nsyn v2.0.1|full|\n\nsyn v2.0.1|full| (*)");
        let tested =
            parse("log v0.4.1||\nsyn v2.0.1|full| (*)\nsyn v1.0.1||\nproptest v1.0.0|std|");

        let found = second_builds(&program, &tested);
        assert_eq!(
            Vec::from_iter(found.iter().map(|build| build.name())),
            ["log"]
        );
    }
}
