//! Tests that imports run one way among each crate's modules and among the crates, as
//! `docs/ARCHITECTURE.md` says.
//!
//! It reads the paths that begin with `crate::` or `super::` in formatted sources. Tests may import
//! anything.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    process::Command,
};

use allod_harness::root;

/// A module's path within its crate. That of the crate's root is empty.
type Module = Vec<String>;

/// For each module, the siblings that it imports from, with one such import. A module counts
/// together with its submodules.
type Imports = BTreeMap<Module, BTreeMap<Module, String>>;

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

/// The modules, each with those that it uses.
const MODULES: [(&str, &[&str]); 4] = [
    ("imports", &[]),
    ("household", &["imports"]),
    ("shop", &[]),
    ("market", &["household", "imports", "shop"]),
];

/// The crates that list modules.
const PROGRAMS: [&str; 3] = ["node", "node/library", "node/ui/phone"];

/// Our crates and the libraries that read files, speak mail or write PDF.
const FILES_AND_MAIL: [&str; 14] = [
    "allod-export",
    "allod-formats",
    "allod-imports",
    "allod-mail",
    "calamine",
    "calcard",
    "chardetng",
    "lettre",
    "lopdf",
    "mail-builder",
    "mail-parser",
    "pdf-extract",
    "pdf-writer",
    "zip",
];

/// The folder of each crate of the product, by its package's name.
pub fn crates() -> BTreeMap<String, String> {
    let manifest = std::fs::read_to_string(root().join("Cargo.toml")).unwrap();
    let listed = manifest
        .lines()
        .filter_map(|line| line.strip_suffix("\" }")?.split_once(" = { path = \""));
    listed
        .chain([("allod-phone", "node/ui/phone")])
        .filter(|(_, folder)| !folder.starts_with("tests/"))
        .map(|(name, folder)| (name.to_owned(), folder.to_owned()))
        .collect()
}

/// The imports between siblings in all folders of a crate. Those between a module and its own
/// submodules are left out.
fn imports_of(name: &str) -> Imports {
    let mut imports = Imports::new();
    read(&root().join(name).join("src/lib.rs"), &[], &mut imports);

    // A path may also lead to an item of the parent, which is no sibling.
    let modules: BTreeSet<Module> = imports.keys().cloned().collect();
    for used in imports.values_mut() {
        used.retain(|module, _| modules.contains(module));
    }
    imports
}

#[test]
fn no_modules_import_each_other_in_a_circle() {
    let crates = crates();
    assert!(crates.len() > 40, "{crates:?}");
    for name in crates.values() {
        let imports = imports_of(name);
        let is_one_file =
            ["node/ui/interface", "node/ui/phone/environment"].contains(&name.as_str());
        assert!(
            imports.len() > 1 || is_one_file,
            "the modules of {name} were not found"
        );

        let shortest = imports
            .keys()
            .filter_map(|module| circle(&imports, module))
            .min_by_key(Vec::len);
        assert!(
            shortest.is_none(),
            "a circle in {name}/src:\n{}",
            shortest.unwrap_or_default().join("\n")
        );
    }
}

#[test]
fn each_folder_of_the_protocol_imports_only_those_below_it() {
    let rank = |name: &str| {
        FOLDERS
            .iter()
            .position(|folder| *folder == name)
            .expect("each folder has its place")
    };
    let mut imports = imports_of("protocol");
    imports.retain(|module, _| module.len() == 1);
    assert!(
        imports.values().any(|used| !used.is_empty()),
        "the imports of the protocol were not found"
    );

    for (from, used) in &imports {
        for (to, import) in used {
            assert!(rank(&to[0]) < rank(&from[0]), "{import}");
        }
    }
}

#[test]
fn the_core_imports_no_module_and_a_module_only_those_that_it_uses() {
    for folder in crates()
        .values()
        .filter(|folder| !PROGRAMS.contains(&folder.as_str()))
    {
        let own = module_of(folder);
        let used = MODULES.iter().find(|(name, _)| Some(*name) == own);
        assert_eq!(
            used.is_some(),
            own.is_some(),
            "{folder} is of an unknown module"
        );

        for other in dependencies_of(folder) {
            let Some(module) = module_of(&other).filter(|module| Some(*module) != own) else {
                continue;
            };
            assert!(
                used.is_some_and(|(_, used)| used.contains(&module)),
                "{folder} depends on {other}"
            );
        }
    }
}

#[test]
fn only_a_program_is_compiled_again_after_a_change_to_the_screens_of_bills() {
    for folder in crates()
        .values()
        .filter(|folder| module_of(folder).is_some_and(|name| name != "household"))
    {
        let reached = dependencies_of(folder);
        for screens in ["node/modules/household/ui", "node/modules/household/phone"] {
            assert!(!reached.contains(screens), "{folder} depends on {screens}");
        }
    }
}

#[test]
fn no_interface_depends_on_logic_and_no_logic_on_an_interface() {
    let is_interface = |folder: &str| {
        folder.starts_with("node/ui/") || folder.ends_with("/ui") || folder.ends_with("/phone")
    };
    let is_logic = |folder: &str| {
        ["/handlers", "/daemon", "/logic", "/bills", "/engine"]
            .iter()
            .any(|end| folder.ends_with(end))
    };
    let is_shared = |folder: &str| {
        ["/api", "/client", "/export", "/messages", "/wording"]
            .iter()
            .any(|end| folder.ends_with(end))
    };

    for folder in crates()
        .values()
        .filter(|folder| !PROGRAMS.contains(&folder.as_str()))
    {
        for other in dependencies_of(folder) {
            let is_wrong = if is_interface(folder) {
                is_logic(&other)
            } else {
                is_interface(&other) || (is_shared(folder) && is_logic(&other))
            };
            assert!(!is_wrong, "{folder} depends on {other}");
        }
    }
}

#[test]
fn a_phone_compiles_only_the_bills_of_all_modules() {
    let mut reached = dependencies_of("node/ui/phone");
    reached.retain(|folder| module_of(folder).is_some());
    assert_eq!(
        Vec::from_iter(reached),
        [
            "node/modules/household/bills",
            "node/modules/household/phone"
        ]
    );
}

#[test]
fn the_core_needs_no_file_reader_mail_or_pdf_library() {
    assert_eq!(compiled_for("allod-node", &FILES_AND_MAIL), FILES_AND_MAIL);
    for package in [
        "allod",
        "allod-api",
        "allod-client",
        "allod-runtime",
        "allod-store",
    ] {
        let wrong = compiled_for(package, &FILES_AND_MAIL);
        assert!(wrong.is_empty(), "{package} depends on {wrong:?}");
    }
}

#[test]
fn a_node_inside_another_program_has_no_interface_and_no_module_but_the_shop() {
    let crates = crates();
    let is_extra = |folder: &str| {
        folder.contains("/ui") || module_of(folder).is_some_and(|module| module != "shop")
    };
    let extras = crates.iter().filter(|(_, folder)| is_extra(folder));
    let extras = Vec::from_iter(extras.map(|(name, _)| name.as_str()));
    assert!(compiled_for("allod-node", &extras).len() > 15);

    let wrong = compiled_for("allod", &extras);
    assert!(wrong.is_empty(), "the library depends on {wrong:?}");
}

#[test]
fn the_client_needs_no_server_no_tls_and_no_desktop() {
    let heavy = [
        "allod-runtime",
        "allod-messages",
        "axum",
        "libp2p",
        "open",
        "rustls",
    ];
    assert_eq!(compiled_for("allod-node", &heavy), heavy);

    let wrong = compiled_for("allod-client", &heavy);
    assert!(wrong.is_empty(), "the client depends on {wrong:?}");
}

/// Those of `names` that cargo compiles for a program which depends on this package alone.
fn compiled_for<'n>(package: &str, names: &[&'n str]) -> Vec<&'n str> {
    let output = Command::new(env!("CARGO"))
        .args([
            "tree",
            "--frozen",
            "--edges",
            "normal,build",
            "--prefix",
            "none",
        ])
        .args(["--package", package])
        .current_dir(root())
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );

    let tree = String::from_utf8(output.stdout).unwrap();
    let compiled = BTreeSet::from_iter(tree.lines().filter_map(|line| line.split(' ').next()));
    names
        .iter()
        .copied()
        .filter(|name| compiled.contains(name))
        .collect()
}

/// The module to which the crate in this folder belongs.
fn module_of(folder: &str) -> Option<&str> {
    folder.strip_prefix("node/modules/")?.split('/').next()
}

/// The folders of our crates that the manifest in this one reaches, also through others, on any
/// target and in its tests.
fn dependencies_of(folder: &str) -> BTreeSet<String> {
    let crates = crates();
    let mut reached = BTreeSet::new();
    let mut unread = vec![folder.to_owned()];
    while let Some(folder) = unread.pop() {
        let manifest = std::fs::read_to_string(root().join(folder).join("Cargo.toml")).unwrap();
        let used = manifest
            .lines()
            .filter_map(|line| crates.get(line.split(['.', ' ']).next()?));
        unread.extend(used.filter(|used| reached.insert((*used).clone())).cloned());
    }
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

/// Adds a module and the modules that it declares, each with its imports.
fn read(file: &Path, module: &[&str], imports: &mut Imports) {
    let (code, modules) = code_and_modules(file);
    let code = code.join(" ");
    imports.entry(to_module(module)).or_default();
    for (child, file) in &modules {
        read(file, &[module, &[child]].concat(), imports);
    }

    let mut used = Vec::new();
    for (start, _) in code
        .match_indices("crate::")
        .chain(code.match_indices("super::"))
    {
        let is_visibility = code[..start].ends_with("pub(in ");
        let is_inside_path = code[..start].ends_with("::");
        if !is_visibility && !is_inside_path {
            used.extend(paths(module, &code[start..]));
        }
    }

    for path in used {
        // The two paths part at a pair of siblings, unless one of them leads into the other.
        let Some(depth) = module.iter().zip(&path).position(|(from, to)| from != to) else {
            continue;
        };
        let import = format!("{} uses {}", file.display(), path.join("::"));
        imports
            .entry(to_module(&module[..=depth]))
            .or_default()
            .entry(to_module(&path[..=depth]))
            .or_insert(import);
    }
}

fn to_module(path: &[&str]) -> Module {
    path.iter().copied().map(str::to_owned).collect()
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

/// The shortest chain of imports from a module back to itself.
fn circle<'a>(imports: &'a Imports, start: &'a Module) -> Option<Vec<&'a str>> {
    let mut reached = vec![(start, Vec::new())];
    let mut next = 0;
    while let Some((from, chain)) = reached.get(next).cloned() {
        for (to, import) in imports.get(from).into_iter().flatten() {
            let chain = [&chain[..], &[import.as_str()]].concat();
            if to == start {
                return Some(chain);
            }
            if reached.iter().all(|(known, _)| *known != to) {
                reached.push((to, chain));
            }
        }
        next += 1;
    }
    None
}
