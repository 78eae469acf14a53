//! The modules of the workspace without their tests, and what a name means in each.

use std::{cell::RefCell, collections::BTreeMap, fs, path::Path, rc::Rc};

use crate::tokens::{
    Token, at, flatten, is_test, is_word, lex, position, split_attributes, split_items, split_list,
};

/// More imports than any name passes through. It ends the search in a cycle of `*` imports.
const IMPORTS_MAX: usize = 8;

/// The source files. One is only split into tokens when it is needed, since most hold no layout.
#[derive(Default)]
pub struct Sources {
    /// The text of each Rust file, by the path of its module.
    pub files: BTreeMap<String, String>,
    /// The text of each SQL file.
    pub schemas: Vec<String>,
    modules: RefCell<BTreeMap<String, Rc<Module>>>,
}

#[derive(Default)]
pub struct Module {
    /// Its items, and those of its inline modules.
    pub items: Vec<Rc<Item>>,
    /// Each name that `use` brings in, or `*`, with its path.
    imports: Vec<(String, Vec<String>)>,
    /// Each submodule's name, and whether it is only for tests.
    children: BTreeMap<String, bool>,
}

pub struct Item {
    pub module: String,
    /// With its attributes.
    pub tokens: Vec<Token>,
}

impl Sources {
    /// Reads every crate below `root`, except for tests and this crate.
    pub fn read(root: &Path) -> Self {
        let mut sources = Self::default();
        sources.read_crates(root);
        sources
    }

    /// The items of the files that contain one of these texts.
    pub fn items_near(&self, texts: &[&str]) -> Vec<Rc<Item>> {
        let mut items = Vec::new();
        for (path, source) in &self.files {
            if texts.iter().any(|text| source.contains(text)) && !self.is_test(path) {
                items.extend(self.module(path).items.iter().cloned());
            }
        }
        items
    }

    /// The type or constant that `path` means in `module`, if the workspace defines it.
    pub fn resolve(&self, module: &str, path: &[String]) -> Option<Rc<Item>> {
        self.find_item(module, path, IMPORTS_MAX)
    }

    fn find_item(&self, from: &str, path: &[String], fuel: usize) -> Option<Rc<Item>> {
        let (name, parents) = path.split_last()?;
        let path = self.find_module(from, parents, fuel)?;
        let module = self.module(&path);

        let is_own = |item: &&Rc<Item>| item.module == path && item.name() == name;
        let own = module.items.iter().find(is_own).cloned();
        own.or_else(|| {
            module
                .paths_to(name)
                .find_map(|target| self.find_item(&path, &target, fuel.checked_sub(1)?))
        })
    }

    fn find_module(&self, from: &str, path: &[String], fuel: usize) -> Option<String> {
        let Some((name, parents)) = path.split_last() else {
            return Some(from.to_owned());
        };
        let parent = self.find_module(from, parents, fuel)?;
        let module = self.module(&parent);

        match name.as_str() {
            "self" => Some(parent),
            "super" => Some(parent.rsplit_once("::")?.0.to_owned()),
            "crate" => Some(parent.split("::").next()?.to_owned()),
            _ if module.children.contains_key(name) => Some(format!("{parent}::{name}")),
            _ if parents.is_empty() && self.files.contains_key(name) => Some(name.clone()),
            _ => {
                let (_, target) = module
                    .imports
                    .iter()
                    .find(|(imported, _)| imported == name)?;
                self.find_module(&parent, target, fuel.checked_sub(1)?)
            }
        }
    }

    fn is_test(&self, path: &str) -> bool {
        path.rsplit_once("::").is_some_and(|(parent, name)| {
            self.is_test(parent) || self.module(parent).children.get(name) == Some(&true)
        })
    }

    fn module(&self, path: &str) -> Rc<Module> {
        if let Some(module) = self.modules.borrow().get(path) {
            return Rc::clone(module);
        }
        self.add_module(path, &lex(self.files.get(path).map_or("", String::as_str)))
    }

    fn add_module(&self, path: &str, tokens: &[Token]) -> Rc<Module> {
        let mut module = Module::default();
        for tokens in split_items(tokens) {
            let (attributes, rest) = split_attributes(tokens);
            let is_test = is_test(&attributes);
            if at(rest, 0) == "mod" {
                module.children.insert(rest[1].text.clone(), is_test);
            }

            match at(rest, 0) {
                _ if is_test => {}
                "use" => module.add_imports(Vec::new(), &rest[1..rest.len() - 1]),
                "mod" if at(rest, 2) == "{" => {
                    let inline =
                        self.add_module(&format!("{path}::{}", at(rest, 1)), &rest[2].inner);
                    module.items.extend(inline.items.iter().cloned());
                }
                _ => module.add_item(path, tokens),
            }
        }

        let module = Rc::new(module);
        self.modules
            .borrow_mut()
            .insert(path.to_owned(), Rc::clone(&module));
        module
    }

    fn read_crates(&mut self, folder: &Path) {
        let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap_or_default();
        let package = manifest
            .lines()
            .find_map(|line| line.strip_prefix("name = "));
        if let Some(package) = package.map(|name| name.trim_matches('"')) {
            self.read_modules(&folder.join("src"), &package.replace('-', "_"));
        }

        for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
            let name = entry.file_name().into_string().unwrap_or_default();
            let is_skipped = name.starts_with('.')
                || ["src", "target", "tests", "node_modules"].contains(&&*name);
            if entry.file_type().unwrap().is_dir() && !is_skipped {
                self.read_crates(&entry.path());
            }
        }
    }

    fn read_modules(&mut self, folder: &Path, module: &str) {
        for entry in fs::read_dir(folder).unwrap() {
            let file = entry.unwrap().path();
            let path = match file.file_stem().unwrap().to_string_lossy().as_ref() {
                "lib" | "mod" => module.to_owned(),
                name => format!("{module}::{name}"),
            };

            // The steps hold earlier layouts.
            if path.starts_with("allod_upgrade::from_") || path == "allod_upgrade::tests" {
                continue;
            }

            match file.extension().and_then(|extension| extension.to_str()) {
                Some("rs") => {
                    // This only saves time. Clippy keeps the tests at the end of their file.
                    let mut source = fs::read_to_string(&file).unwrap();
                    source.truncate(
                        source
                            .find("\n#[cfg(test)]\nmod tests {")
                            .unwrap_or(source.len()),
                    );
                    self.files.insert(path, source);
                }
                Some("sql") => self.schemas.push(fs::read_to_string(&file).unwrap()),
                _ if file.is_dir() => self.read_modules(&file, &path),
                _ => {}
            }
        }
    }
}

impl Module {
    /// Adds an item, and the types that it declares if it is a macro like `json_enums!`.
    fn add_item(&mut self, path: &str, tokens: &[Token]) {
        let (_, rest) = split_attributes(tokens);
        if at(rest, 0) != "macro_rules" && at(rest, 1) == "!" {
            for inner in split_items(&rest[2].inner) {
                if matches!(at(split_attributes(inner).1, 0), "struct" | "enum") {
                    self.add_item(path, inner);
                }
            }
        }
        self.items.push(Rc::new(Item {
            module: path.to_owned(),
            tokens: tokens.to_vec(),
        }));
    }

    fn add_imports(&mut self, mut path: Vec<String>, tree: &[Token]) {
        let end = position(tree, "as").unwrap_or(tree.len());
        path.extend(
            tree[..end]
                .iter()
                .map(|token| token.text.clone())
                .filter(|text| is_word(text)),
        );

        let last = &tree[tree.len() - 1];
        match last.text.as_str() {
            "{" => {
                split_list(&last.inner).for_each(|branch| self.add_imports(path.clone(), branch))
            }
            "self" => self.imports.push((path[path.len() - 2].clone(), path)),
            name => self.imports.push((name.to_owned(), path)),
        }
    }

    /// The paths that `name` may have been imported from: its own `use`, or else each `*`.
    fn paths_to(&self, name: &str) -> impl Iterator<Item = Vec<String>> {
        let is_named = self.imports.iter().any(|(imported, _)| imported == name);
        self.imports
            .iter()
            .filter_map(move |(imported, path)| match imported.as_str() {
                "*" if !is_named => Some([path.as_slice(), &[name.to_owned()]].concat()),
                imported => (imported == name).then(|| path.clone()),
            })
    }
}

impl Item {
    /// Its tokens from the keyword on.
    pub fn body(&self) -> &[Token] {
        split_attributes(&self.tokens).1
    }

    /// The name of the type or constant that it defines, also with a macro like `id!(Name, ..)`.
    pub fn name(&self) -> &str {
        let body = self.body();
        match at(body, 0) {
            "struct" | "enum" | "type" | "const" => at(body, 1),
            _ if at(body, 1) == "!" && at(body, 2) == "(" => at(&body[2].inner, 0),
            _ => "",
        }
    }

    pub fn derives(&self, name: &str) -> bool {
        let (attributes, _) = split_attributes(&self.tokens);
        flatten(&attributes.concat())
            .iter()
            .any(|word| word == name)
    }
}
