//! Tests that imports run one way among each crate's modules and among the crates, as
//! `docs/ARCHITECTURE.md` says.
//!
//! It reads the paths that begin with `crate::` or `super::` in formatted sources. Tests may import
//! anything.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
};

use allod_harness::root;

/// For each module, the modules that it imports from, with one such import.
type Imports = BTreeMap<String, BTreeMap<String, String>>;

/// The folders of `protocol/src`. Each imports only those before it.
const FOLDERS: [&str; 12] = [
    "model",
    "wire",
    "step",
    "peer",
    "record",
    "back_office",
    "sharing",
    "exchanges",
    "dispatch",
    "link",
    "operations",
    "engine",
];

pub const CRATES: [&str; 23] = [
    "crypto",
    "protocol",
    "node",
    "node/api",
    "node/app",
    "node/cli",
    "node/client",
    "node/company",
    "node/core",
    "node/daemon",
    "node/finance",
    "node/formats",
    "node/home",
    "node/mail",
    "node/relay",
    "node/messages",
    "node/network",
    "node/page",
    "node/person",
    "node/platform",
    "node/qr",
    "node/search",
    "node/store",
];

fn imports_of(name: &str, layer: &dyn Fn(&[&str]) -> String) -> Imports {
    let mut imports = Imports::new();
    read(
        &root().join(name).join("src/lib.rs"),
        &[],
        layer,
        &mut imports,
    );
    assert!(!imports.is_empty(), "the imports of {name} were not found");
    imports
}

#[test]
fn no_modules_import_each_other_in_a_circle() {
    for name in CRATES {
        let layer = if name == "node/page" {
            module_of_page
        } else {
            module_of
        };
        assert_no_circle(&imports_of(name, &layer), &format!("{name}/src"));
    }
}

#[test]
fn the_files_of_the_csv_reader_and_of_the_postgres_store_form_no_circle() {
    let folders: [(&str, &[&str]); 2] = [
        ("node/formats", &["import", "csv"]),
        ("node/store", &["postgres"]),
    ];
    for (name, module) in folders {
        let folder = root().join(name).join("src").join(module.join("/"));
        // Each file of the folder counts with its own submodules. All that lies outside is "".
        let file_of = |path: &[&str]| match path.strip_prefix(module) {
            Some([child, ..]) if folder.join(child).with_extension("rs").exists() => {
                (*child).to_owned()
            }
            Some(_) => module.join("::"),
            None => String::new(),
        };

        let mut imports = imports_of(name, &file_of);
        imports.remove("");
        assert!(
            imports.len() > 1,
            "the files of {} were not found",
            folder.display()
        );
        assert_no_circle(&imports, &folder.display().to_string());
    }
}

fn assert_no_circle(imports: &Imports, folder: &str) {
    let shortest = imports
        .keys()
        .filter_map(|module| circle(imports, module))
        .min_by_key(Vec::len);
    assert!(
        shortest.is_none(),
        "a circle in {folder}:\n{}",
        shortest.unwrap_or_default().join("\n")
    );
}

#[test]
fn each_folder_of_the_protocol_imports_only_those_below_it() {
    let rank = |name: &str| {
        FOLDERS
            .iter()
            .position(|folder| *folder == name)
            .expect("each folder has its place")
    };
    let mut imports = imports_of("protocol", &|path| {
        path.first().copied().unwrap_or_default().to_owned()
    });
    imports.remove("");

    for (from, used) in &imports {
        for (to, import) in used
            .iter()
            .filter(|(to, _)| !["refusals", "words"].contains(&to.as_str()))
        {
            assert!(rank(to) < rank(from), "{import}");
        }
    }
}

#[test]
fn no_interface_depends_on_logic_and_a_person_and_a_company_not_on_each_other() {
    let apart: [(&[&str], &[&str]); 3] = [
        (
            &["api", "messages", "client", "page", "cli"],
            &["app", "person", "company", "daemon", "page", "cli"],
        ),
        (
            &["app", "person"],
            &["person", "company", "daemon", "page", "cli"],
        ),
        (
            &["daemon", "company"],
            &["person", "company", "page", "cli"],
        ),
    ];
    for (crates, others) in apart {
        for name in crates {
            let reached = dependencies_of(name);
            let wrong = Vec::from_iter(others.iter().filter(|other| reached.contains(**other)));
            assert!(wrong.is_empty(), "{name} depends on {wrong:?}");
        }
    }
}

/// Our crates that the manifest of this one reaches, also through others, on any target and in its
/// tests.
fn dependencies_of(name: &str) -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    let mut unread = vec![name.to_owned()];
    while let Some(name) = unread.pop() {
        let folder = CRATES
            .iter()
            .find(|folder| Path::new(folder).ends_with(&name))
            .expect("each crate is listed");
        let manifest = std::fs::read_to_string(root().join(folder).join("Cargo.toml")).unwrap();
        let used = manifest
            .lines()
            .filter_map(|line| line.strip_prefix("allod-")?.split(['.', ' ']).next())
            // The crates in `tests/features` have no code, and reach none of ours.
            .filter(|used| !used.ends_with("-features"));
        unread.extend(
            used.map(str::to_owned)
                .filter(|used| reached.insert(used.clone())),
        );
    }
    assert!(
        reached.contains("protocol"),
        "the dependencies of {name} were not found"
    );
    reached
}

/// A file's lines without its tests and comments, and each module that it declares with its file. A
/// module may have one file for each system.
pub fn code_and_modules(file: &Path) -> (Vec<String>, Vec<(String, PathBuf)>) {
    let text = std::fs::read_to_string(file).expect("a module has a file");
    let folder = if file.ends_with("lib.rs") {
        file.with_file_name("")
    } else {
        file.with_extension("")
    };
    let mut lines = text.lines();
    let mut code = Vec::new();
    let mut modules = Vec::new();
    let mut files = Vec::new();

    while let Some(line) = lines.next() {
        if line == "#[cfg(test)]" {
            lines.find(|line| !line.starts_with(' ') && line.ends_with([';', '}']));
        } else if let [.., "mod", child, ""] = line.split([' ', ';']).collect::<Vec<_>>()[..] {
            if files.is_empty() {
                files.push(folder.join(child).with_extension("rs"));
            }
            modules.extend(files.drain(..).map(|file| (child.to_owned(), file)));
        } else if !line.trim_start().starts_with("//") {
            let named = line
                .strip_prefix("#[cfg_attr(")
                .and_then(|rest| rest.split_once("path = \"")?.1.split('"').next());
            files.extend(named.map(|named| file.with_file_name(named)));
            code.push(line.to_owned());
        }
    }
    (code, modules)
}

/// Adds the imports of a module and of the modules that it declares.
fn read(file: &Path, module: &[&str], layer: &dyn Fn(&[&str]) -> String, imports: &mut Imports) {
    let (code, modules) = code_and_modules(file);
    let code = code.join(" ");
    let mut used = Vec::new();
    for (child, file) in &modules {
        let child = [module, &[child]].concat();
        read(file, &child, layer, imports);
        used.push(child);
    }

    for (start, _) in code
        .match_indices("crate::")
        .chain(code.match_indices("super::"))
    {
        let is_visibility = code[..start].ends_with("pub(in ");
        if !is_visibility {
            used.extend(paths(module, &code[start..]));
        }
    }

    for path in used.iter().filter(|path| layer(path) != layer(module)) {
        let import = format!("{} uses {}", file.display(), path.join("::"));
        imports
            .entry(layer(module))
            .or_default()
            .entry(layer(path))
            .or_insert(import);
    }
}

/// The absolute paths that the path or `use` tree at the start of `code` names.
fn paths<'a>(module: &[&'a str], code: &'a str) -> Vec<Vec<&'a str>> {
    let is_sign = |letter: char| !letter.is_alphanumeric() && letter != '_';
    let mut path = module.to_vec();
    let mut groups = Vec::new();
    let mut found = Vec::new();
    for piece in code.split_inclusive(is_sign) {
        let (word, sign) = piece.split_at(piece.trim_end_matches(is_sign).len());
        match word {
            "" | "self" => {}
            "crate" => path.clear(),
            "super" => path.truncate(path.len().saturating_sub(1)),
            _ => path.push(word),
        }
        if !word.is_empty() && sign != ":" {
            found.push(path.clone());
        }

        match (sign, groups.last()) {
            (":", _) | (" " | "*", Some(_)) => {}
            ("{", _) => groups.push(path.clone()),
            (",", Some(group)) => path.clone_from(group),
            ("}", Some(_)) => groups.truncate(groups.len() - 1),
            _ => break,
        }
    }
    found
}

/// The module that a path leads into: a top-level one, or one in a folder of the protocol.
fn module_of(path: &[&str]) -> String {
    let is_folder =
        |name: &&str| FOLDERS.contains(name) && !["wire", "record", "engine"].contains(name);
    path[..path.len().min(if path.first().is_some_and(is_folder) {
        2
    } else {
        1
    })]
        .join("::")
}

/// The same for the page, where each feature of computers counts by itself.
fn module_of_page(path: &[&str]) -> String {
    if let ["computer", feature, ..] = path {
        format!("computer::{feature}")
    } else {
        module_of(path)
    }
}

/// The shortest chain of imports from a module back to itself.
fn circle<'a>(imports: &'a Imports, start: &'a str) -> Option<Vec<&'a str>> {
    let mut reached = vec![(start, Vec::new())];
    let mut next = 0;
    while let Some((from, chain)) = reached.get(next).cloned() {
        for (to, import) in imports.get(from).into_iter().flatten() {
            let chain = [&chain[..], &[import.as_str()]].concat();
            if to == start {
                return Some(chain);
            }
            if reached.iter().all(|(known, _)| known != to) {
                reached.push((to, chain));
            }
        }
        next += 1;
    }
    None
}
