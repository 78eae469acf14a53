//! Loads and applies the mutants of `tests/mutants`.
//!
//! Each bug names a text and its replacement. Matching ignores files, layout and comments, so a bug
//! still applies after the code is moved or reformatted.

use std::{
    collections::BTreeMap,
    fs,
    ops::Range,
    path::{Path, PathBuf},
};

/// The directories below which mutants change the files of each `src`.
const SOURCES: [&str; 3] = ["crypto", "protocol", "node"];

pub struct Mutant {
    pub name: String,
    pub claim: String,
    pub takes_out: String,
    /// The words with which `cargo test` selects the test's program, such as
    /// `-p allod-store --lib`.
    pub program: String,
    /// The name of the test that must fail, without its modules.
    pub test: String,
    /// Pairs of the original text and its replacement.
    changes: Vec<(String, String)>,
}

impl Mutant {
    /// Those of a project, by name.
    ///
    /// # Errors
    /// What is wrong with which file.
    pub fn all(root: &Path) -> Result<Vec<Self>, String> {
        let directory = root.join("tests/mutants");
        let entries = fs::read_dir(&directory)
            .map_err(|error| format!("{}: {error}", directory.display()))?;
        let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
        paths.retain(|path| {
            path.extension()
                .is_some_and(|extension| extension == "patch")
        });
        paths.sort();
        let read = |path: &PathBuf| {
            let name = path.file_stem().unwrap_or_default().to_string_lossy();
            let text = fs::read_to_string(path).map_err(|error| format!("{name}: {error}"))?;
            Self::read(&name, &text)
        };
        paths.iter().map(read).collect()
    }

    /// # Errors
    /// What is missing in its text.
    pub fn read(name: &str, text: &str) -> Result<Self, String> {
        let (head, changes) = text
            .split_once("\n\n")
            .ok_or_else(|| format!("{name}: it changes nothing"))?;
        let line = |word: &str| {
            let found = head.lines().find_map(|line| line.strip_prefix(word));
            found
                .map(|rest| rest.trim().to_owned())
                .ok_or_else(|| format!("{name}: no line \"{word}\""))
        };

        let side = |change: &str, mark: char| {
            let lines = change
                .lines()
                .filter_map(|line| line.strip_prefix([' ', mark]));
            lines.collect::<Vec<_>>().join("\n")
        };
        let test = line("Test:")?;
        let (program, test) = test
            .rsplit_once(' ')
            .ok_or_else(|| format!("{name}: its test has no program"))?;

        Ok(Self {
            name: name.to_owned(),
            claim: line("Claim:")?,
            takes_out: line("Takes out:")?,
            program: program.to_owned(),
            test: test.to_owned(),
            changes: changes
                .trim_end()
                .split("\n\n")
                .map(|change| (side(change, '-'), side(change, '+')))
                .collect(),
        })
    }

    /// The new contents of the files that the bug changes.
    ///
    /// # Errors
    /// If a text to replace is missing or ambiguous.
    pub fn put_into(&self, sources: &Sources) -> Result<BTreeMap<PathBuf, String>, String> {
        let mut places = BTreeMap::<&Path, Vec<(Range<usize>, &str)>>::new();
        for (old, new) in &self.changes {
            let found = sources.find(old);
            let &[(path, ref place)] = &found[..] else {
                let places: Vec<String> = found
                    .iter()
                    .map(|(path, place)| sources.line(path, place))
                    .collect();
                let what = if places.is_empty() {
                    "is gone".to_owned()
                } else {
                    format!("stands in {}", places.join(", "))
                };
                return Err(format!("{}: this text {what}:\n{old}", self.name));
            };
            places.entry(path).or_default().push((place.clone(), new));
        }

        let changed = places.into_iter().map(|(path, mut places)| {
            let mut text = sources.0[path].text.clone();
            places.sort_by_key(|(place, _)| std::cmp::Reverse(place.start));
            for (place, new) in places {
                text.replace_range(place, new);
            }
            (path.to_owned(), text)
        });
        Ok(changed.collect())
    }
}

struct Source {
    text: String,
    packed: Packed,
}

/// A text without its comments and white space, and where each byte of it stood.
struct Packed {
    bytes: String,
    places: Vec<usize>,
}

impl Packed {
    fn of(text: &str) -> Self {
        let mut packed = Self {
            bytes: String::new(),
            places: Vec::new(),
        };
        let mut start = 0;
        for line in text.split_inclusive('\n') {
            if !line.trim_start().starts_with("//") {
                for (at, letter) in line
                    .char_indices()
                    .filter(|(_, letter)| !letter.is_whitespace())
                {
                    packed.bytes.push(letter);
                    packed
                        .places
                        .extend((0..letter.len_utf8()).map(|byte| start + at + byte));
                }
            }
            start += line.len();
        }
        packed
    }
}

/// The sources that mutants change, each by its path in the project.
pub struct Sources(BTreeMap<PathBuf, Source>);

impl Sources {
    /// # Errors
    /// What cannot be read.
    pub fn of(root: &Path) -> Result<Self, String> {
        let mut texts = BTreeMap::new();
        let mut directories: Vec<PathBuf> = SOURCES.iter().map(|name| root.join(name)).collect();
        while let Some(directory) = directories.pop() {
            for entry in fs::read_dir(&directory)
                .map_err(|error| format!("{}: {error}", directory.display()))?
                .flatten()
            {
                let path = entry.path();
                if path.is_dir() {
                    directories.push(path);
                } else if path.extension().is_some_and(|extension| extension == "rs")
                    && directory
                        .strip_prefix(root)
                        .is_ok_and(|path| path.iter().any(|name| name == "src"))
                {
                    let text = fs::read_to_string(&path)
                        .map_err(|error| format!("{}: {error}", path.display()))?;
                    texts.insert(path.strip_prefix(root).unwrap_or(&path).to_owned(), text);
                }
            }
        }
        Ok(Self::from(texts))
    }

    fn find(&self, text: &str) -> Vec<(&Path, Range<usize>)> {
        let wanted = Packed::of(text).bytes;
        if wanted.is_empty() {
            return Vec::new();
        }

        let mut found = Vec::new();
        for (path, source) in &self.0 {
            let places = &source.packed.places;
            let matches = source.packed.bytes.match_indices(&wanted);
            found.extend(matches.map(|(at, _)| {
                (
                    path.as_path(),
                    places[at]..places[at + wanted.len() - 1] + 1,
                )
            }));
        }
        found
    }

    fn line(&self, path: &Path, place: &Range<usize>) -> String {
        format!(
            "{}:{}",
            path.display(),
            self.0[path].text[..place.start].matches('\n').count() + 1
        )
    }
}

impl From<BTreeMap<PathBuf, String>> for Sources {
    fn from(texts: BTreeMap<PathBuf, String>) -> Self {
        Self(
            texts
                .into_iter()
                .map(|(path, text)| {
                    (
                        path,
                        Source {
                            packed: Packed::of(&text),
                            text,
                        },
                    )
                })
                .collect(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::{files, root};

    #[test]
    fn every_mutant_fits_the_tree() {
        let sources = Sources::of(root()).expect("the sources read");
        let mutants = Mutant::all(root()).expect("each is whole");
        let stale: Vec<String> = mutants
            .iter()
            .filter_map(|planted| planted.put_into(&sources).err())
            .collect();
        assert!(stale.is_empty(), "{}", stale.join("\n\n"));
        println!("{} mutants fit", mutants.len());
        assert!(mutants.len() >= 40, "{}", mutants.len());
    }

    #[test]
    fn every_mutant_names_a_test_of_its_package() {
        let in_folder = |folder| files(&root().join(folder)).expect("the folder is listed");
        let files = ["crypto", "protocol", "node", "tests"]
            .map(in_folder)
            .concat();
        let read = |file: &PathBuf| fs::read_to_string(file).expect("it is text");
        let has_test = |bug: &Mutant| {
            let words = Vec::from_iter(bug.program.split(' '));
            let package = format!("name = \"{}\"", words[1]);
            let test = format!("fn {}", bug.test);
            let manifest = files
                .iter()
                .find(|file| file.ends_with("Cargo.toml") && read(file).contains(&package));
            let part = if words[2] == "--lib" { "src" } else { "tests" };
            let folder = manifest.expect("the package exists").with_file_name(part);
            let is_source = |file: &&PathBuf| {
                file.starts_with(&folder) && file.extension() == Some("rs".as_ref())
            };
            files
                .iter()
                .filter(is_source)
                .any(|file| read(file).contains(&test))
        };
        let mutants = Mutant::all(root()).expect("each is whole");

        let stale = Vec::from_iter(
            mutants
                .iter()
                .filter(|bug| !has_test(bug))
                .map(|bug| &bug.name),
        );
        assert!(stale.is_empty(), "the tests of these have moved: {stale:?}");
    }

    #[test]
    fn a_mutant_follows_its_text() {
        let planted = "Claim: C1\nTakes out: the check\nTest: --lib none\n\n fn open(key: Key) {\n-    check(key, now);\n+    let _ = key;\n";
        let planted = Mutant::read("no-check", planted).expect("it is whole");
        let tree = |files: &[(&str, &str)]| {
            let files = files
                .iter()
                .map(|(name, text)| (PathBuf::from(name), (*text).to_owned()));
            Sources::from(files.collect::<BTreeMap<_, _>>())
        };
        let moved = "mod doors {\n    fn open(\n        key: Key) {\n        // Time counts, too.\n        check(key, now);\n    }\n}\n";
        let changed = planted
            .put_into(&tree(&[("a.rs", "fn other() {}\n"), ("b.rs", moved)]))
            .expect("it has a place");
        let changed: Vec<_> = changed.into_iter().collect();
        assert_eq!(
            changed,
            [(
                PathBuf::from("b.rs"),
                "mod doors {\n    fn open(key: Key) {\n    let _ = key;\n    }\n}\n".to_owned()
            )]
        );

        let gone = planted
            .put_into(&tree(&[("a.rs", "fn open(key: Key) {}\n")]))
            .expect_err("nothing is checked");
        assert!(
            gone.starts_with("no-check: this text is gone:\nfn open(key: Key) {"),
            "{gone}"
        );
        let twice = planted
            .put_into(&tree(&[("a.rs", moved), ("b.rs", moved)]))
            .expect_err("which one?");
        assert!(
            twice.starts_with("no-check: this text stands in a.rs:2, b.rs:2:\n"),
            "{twice}"
        );
    }
}
