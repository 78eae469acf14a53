//! Lists what the sources store, one item a line.
//!
//! | a line begins with | and holds |
//! |---|---|
//! | `type` | a row or a part of one, with its constants and its hand-written encoding |
//! | `text` | a type whose names are stored too, as in JSON and TOML |
//! | `kind`, `extra` | the number and the type of a log entry's body, or of an extra |
//! | `table`, `key` | a row of `tables!` or of `keys!` |
//! | `code` | an expression that builds a key, names a `Meta` row or blinds a tag |
//! | `relay`, `postgres` | a statement of that schema |
//!
//! Constants are replaced by their values, and paths lose their modules. Types of the same name
//! are told apart by a hash of their layout.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use crate::{
    sources::{Item, Sources},
    tokens::{
        Token, at, closing, flatten, is_test, is_word, join, lex, position, split_attributes,
        split_items, split_list,
    },
};

/// The messages of a live session. Any other `Coded` type may be in a row, a log or a mailbox.
const NEVER_STORED: [&str; 3] = ["Resumption", "SessionAnswer", "SessionRequest"];
/// The types whose names are stored: in JSON, in TOML or, for `SecretKind`, in a key.
pub const STORED_AS_TEXT: [&str; 8] = [
    "OutsideFile",
    "PageSettings",
    "Ports",
    "SecretKind",
    "Settings",
    "ShardNotice",
    "ShardSettings",
    "TableMaps",
];
/// The enums whose numbers are parts of keys.
pub const STORED_IN_KEYS: [&str; 3] = ["AuxiliaryRows", "EntryPart", "OfferIndex"];
/// The associated constants whose values are stored.
const CONSTANTS: [&str; 3] = ["NAME", "TYPE", "VERSION"];
/// The traits whose hand-written code decides the bytes.
const ENCODINGS: [&str; 3] = ["Deserialize", "Packed", "Serialize"];
/// A file without one of these is only read for a type that another one uses.
const SIGNS: &str = "Coded|Packed|erialize for|Deserialize<|const NAME:|const TYPE:|Key::|.join(&|.as_bytes())|\
                     tables!|keys!|kinds!|extras!|CREATE TABLE";
/// The types of other crates that may be stored. Their encoding is part of their crates' interface.
const FOREIGN: &str = "BTreeMap BTreeSet Box ByteBuf Date Duration HashMap IpAddr Option PathBuf \
                       PhantomData SmolStr String Vec Zeroizing";
pub const PRIMITIVES: &str =
    "bool char str f32 f64 i8 i16 i32 i64 i128 isize u8 u16 u32 u64 u128 usize";

type Words = Vec<String>;

/// Lists the layouts, in order.
///
/// # Panics
/// If a stored type has a part that can't be resolved.
pub fn list(sources: &Sources) -> BTreeSet<String> {
    let named = STORED_AS_TEXT.iter().chain(&STORED_IN_KEYS);
    let declarations: Words = named
        .flat_map(|name| [format!("struct {name}"), format!("enum {name}")])
        .collect();
    let signs: Vec<&str> = SIGNS
        .split('|')
        .chain(declarations.iter().map(String::as_str))
        .collect();
    let items = sources.items_near(&signs);

    let mut lister = Lister {
        sources,
        impls: BTreeMap::new(),
        seen: BTreeSet::new(),
        lines: Vec::new(),
    };
    for item in &items {
        if let Some(owner) = lister.owner_of(item) {
            lister
                .impls
                .entry(id_of(&owner))
                .or_default()
                .push(Rc::clone(item));
        }
    }
    for item in &items {
        lister.add_roots(item);
    }
    for schema in &sources.schemas {
        lister.add_schema("relay", schema);
    }
    label_types(&lister.lines)
}

struct Lister<'s> {
    sources: &'s Sources,
    /// The `impl` blocks of each type.
    impls: BTreeMap<String, Vec<Rc<Item>>>,
    seen: BTreeSet<(&'static str, String)>,
    lines: Vec<Words>,
}

/// Where tokens stand, and how they are read.
#[derive(Clone, Copy)]
struct Scope<'a> {
    item: &'a Rc<Item>,
    /// `type` or `text` where each name must be a type, which is listed too. `code` elsewhere.
    sort: &'static str,
    generics: &'a [Token],
}

impl<'a> Scope<'a> {
    fn new(item: &'a Rc<Item>, sort: &'static str) -> Self {
        Self {
            item,
            sort,
            generics: &[],
        }
    }
}

impl Lister<'_> {
    /// Lists what this item shows to be stored.
    fn add_roots(&mut self, item: &Rc<Item>) {
        let body = item.body();
        match (at(body, 0), at(body, 1)) {
            ("macro_rules", _) => {}
            ("tables" | "keys" | "kinds" | "extras", "!") => self.add_macro_rows(item),
            ("struct" | "enum", name)
                if STORED_AS_TEXT.contains(&name) && item.derives("Deserialize") =>
            {
                self.add_type(item, "text");
            }
            ("enum", name) if STORED_IN_KEYS.contains(&name) => self.add_type(item, "type"),
            ("const", _) if at(body, body.len() - 2).contains("CREATE TABLE allod_store") => {
                let text = at(body, body.len() - 2).trim_matches('"');
                self.add_schema("postgres", &text.replace('\\', ""));
            }
            ("impl", _) => {
                let (of_trait, path) = split_impl(body);
                let name = path.last().map_or("", String::as_str);
                if matches!(of_trait, "Coded" | "Packed") && !NEVER_STORED.contains(&name) {
                    let owner = self
                        .owner_of(item)
                        .unwrap_or_else(|| unresolved(name, item));
                    self.add_type(&owner, "type");
                }
                for member in members(item) {
                    self.add_code(member, item);
                }
            }
            _ => self.add_code(body, item),
        }
    }

    fn add_macro_rows(&mut self, item: &Rc<Item>) {
        let body = item.body();
        let sort = body[0].text.trim_end_matches('s');
        let separator = if sort == "kind" { "," } else { ";" };
        for row in body[2].inner.split(|token| token.text == separator) {
            let (attributes, row) = split_attributes(row);
            if row.is_empty() || is_test(&attributes) {
                continue;
            }

            // An entry's row is `number => Name(Type)`, and an extra's is `number => Type, on kinds`.
            let (code, stored) = match sort {
                "kind" => (&row[..2], row[4].inner.as_slice()),
                "extra" => (
                    &row[..2],
                    &row[3..position(row, ",").expect("an extra names its kinds")],
                ),
                _ => (row, &row[..0]),
            };
            let mut line = vec![sort.to_owned()];
            line.extend(self.render(code, Scope::new(item, "code")));
            line.extend(self.render(stored, Scope::new(item, "type")));
            self.lines.push(line);
        }
    }

    /// Lists the expressions in these tokens that name or place a row.
    fn add_code(&mut self, tokens: &[Token], item: &Rc<Item>) {
        for (index, token) in tokens.iter().enumerate() {
            self.add_code(&token.inner, item);
            let before = |distance| at(tokens, index.wrapping_sub(distance));

            let (sort, code) = match (before(3), before(1), token.text.as_str()) {
                ("Key", "meta" | "bucket_prefix", "(") => {
                    ("code", tokens[index - 3..=index].to_vec())
                }
                ("self", "blind" | "tag", "(") if split_impl(item.body()).1 == ["Tx"] => {
                    ("code", tokens[index - 3..=index].to_vec())
                }
                (_, "join", "(") if at(tokens, index + 2) != "join" => {
                    match key_chain(&tokens[..=index]) {
                        Some(chain) => ("code", chain.to_vec()),
                        None => continue,
                    }
                }
                _ => continue,
            };
            let words = self.render(&code, Scope::new(item, "code"));
            self.lines.push([vec![sort.to_owned()], words].concat());
        }
    }

    fn add_schema(&mut self, sort: &str, sql: &str) {
        let code: Vec<_> = sql
            .lines()
            .filter_map(|line| line.split("--").next())
            .collect();
        let spaced = code
            .join(" ")
            .replace('(', " ( ")
            .replace(')', " ) ")
            .replace(',', " , ");
        for statement in spaced
            .split(';')
            .filter(|statement| !statement.trim().is_empty())
        {
            let words: Words = statement.split_whitespace().map(str::to_owned).collect();
            self.lines
                .push(vec![sort.to_owned(), format!("{:?}", join(&words))]);
        }
    }

    fn add_type(&mut self, item: &Rc<Item>, sort: &'static str) {
        if !self.seen.insert((sort, id_of(item))) {
            return;
        }

        let declaration = self.expand(item);
        let (attributes, body) = split_attributes(&declaration);
        let start = body
            .iter()
            .position(|token| matches!(&*token.text, "{" | "(" | "=" | ";"))
            .expect("a type has a body");
        let scope = Scope {
            item,
            sort,
            generics: &body[2..start],
        };
        let mut line = vec![sort.to_owned(), id_of(item), body[0].text.clone()];
        line.extend(self.render_attributes(&attributes, scope));
        match at(body, start) {
            "=" => line.extend(self.render(&body[start..body.len() - 1], scope)),
            _ => line.extend(self.render_members(&body[start], at(body, 0) == "enum", scope)),
        }

        // Sorted, since the order of `impl` blocks depends on their files.
        let mut additions = BTreeSet::new();
        for block in self.impls.get(&id_of(item)).cloned().unwrap_or_default() {
            let is_encoding = ENCODINGS.contains(&split_impl(block.body()).0);
            for member in members(&block) {
                let name = at(member, 1);
                let code = match at(member, 0) {
                    "const" if CONSTANTS.contains(&name) => {
                        &member[position(member, "=").unwrap_or(0)..member.len() - 1]
                    }
                    _ if is_encoding => &member[2..],
                    _ => continue,
                };
                additions.insert(
                    [
                        vec![name.to_owned()],
                        self.render(code, Scope::new(&block, "code")),
                    ]
                    .concat(),
                );
            }
        }
        line.extend(additions.into_iter().flatten());
        self.lines.push(line);
    }

    /// The declaration of a type. For one like `id!(Name, ..)`, it is taken from the macro.
    fn expand(&self, item: &Rc<Item>) -> Vec<Token> {
        if at(item.body(), 1) != "!" {
            return item.tokens.clone();
        }

        let name = at(item.body(), 0);
        let candidates = self.sources.items_near(&[&format!("macro_rules! {name} ")]);
        let is_definition =
            |found: &&Rc<Item>| at(found.body(), 0) == "macro_rules" && at(found.body(), 2) == name;
        let [definition] = candidates.iter().filter(is_definition).collect::<Vec<_>>()[..] else {
            unresolved(name, item);
        };

        // The first rule is `(pattern) => { $(#[$doc])* declaration .. }`.
        let expansion = split_items(&definition.body()[3].inner[3].inner)[0];
        let start = position(expansion, "#").unwrap_or_else(|| unresolved(name, item));
        expansion[start..]
            .iter()
            .filter(|token| token.text != "$")
            .cloned()
            .collect()
    }

    /// The fields or variants in a group. Each name is followed by a colon.
    fn render_members(&mut self, group: &Token, are_variants: bool, scope: Scope<'_>) -> Words {
        let Some(end) = closing(&group.text) else {
            return Vec::new();
        };

        let mut members = Vec::new();
        for member in split_list(&group.inner) {
            let (attributes, mut member) = split_attributes(member);
            let mut words = self.render_attributes(&attributes, scope);
            if is_test(&attributes) || words.iter().any(|word| word == "\"skip\"") {
                continue;
            }

            if are_variants || group.text == "{" {
                let name = &member[0].text;
                words.extend([
                    if scope.sort == "text" {
                        format!("{name:?}")
                    } else {
                        name.clone()
                    },
                    ":".to_owned(),
                ]);
                member = &member[if are_variants { 1 } else { 2 }..];
            }
            match member {
                [fields] if are_variants => words.extend(self.render_members(fields, false, scope)),
                _ => words.extend(self.render(member, scope)),
            }
            members.push(words);
        }
        [
            vec![group.text.clone()],
            members.join(&",".to_owned()),
            vec![end.to_owned()],
        ]
        .concat()
    }

    /// The options of `serde`, of `cfg` and, where names are stored, of `strum`.
    fn render_attributes(&mut self, attributes: &[&[Token]], scope: Scope<'_>) -> Words {
        let mut words = Vec::new();
        for attribute in attributes {
            if !matches!(
                (at(attribute, 0), scope.sort),
                ("serde" | "cfg", _) | ("strum", "text")
            ) {
                continue;
            }
            for option in split_list(&attribute[1].inner) {
                let value = at(option, 2).trim_matches('"');
                let text = match at(option, 0) {
                    "rename" | "rename_all" | "alias" if scope.sort == "type" => continue,
                    name @ ("from" | "try_from" | "into") => {
                        words.extend(self.render(&lex(value), scope));
                        name.to_owned()
                    }
                    name if let Some((_, function)) = value.rsplit_once("::") => {
                        format!("{name}={function}")
                    }
                    _ => flatten(option).concat().replace('"', ""),
                };
                words.push(format!("{text:?}"));
            }
        }
        words
    }

    fn render(&mut self, mut tokens: &[Token], scope: Scope<'_>) -> Words {
        let mut words = Vec::new();
        while let Some(token) = tokens.split_off_first() {
            if !is_word(&token.text) || words.last().is_some_and(|last| last == "'") {
                words.push(token.text.clone());
                words.extend(self.render(&token.inner, scope));
                words.extend(closing(&token.text).map(str::to_owned));
                continue;
            }

            let mut path = vec![token.text.clone()];
            while at(tokens, 0) == "::" && is_word(at(tokens, 1)) {
                path.push(tokens[1].text.clone());
                tokens = &tokens[2..];
            }
            words.extend(self.render_path(&path, scope));
        }
        words
    }

    fn render_path(&mut self, path: &[String], scope: Scope<'_>) -> Words {
        let name = &path[path.len() - 1];
        if let Some((item, constant)) = self.find_constant(path, scope.item) {
            let start = position(&constant, "=").expect("a constant has a value") + 1;
            return self.render(
                &constant[start..constant.len() - 1],
                Scope::new(&item, "code"),
            );
        }

        if scope.sort == "code" {
            let is_module = |word: &&String| {
                word.starts_with(char::is_lowercase) && !is_among(PRIMITIVES, word)
            };
            let kept = path[..path.len() - 1]
                .iter()
                .skip_while(is_module)
                .chain([name]);
            return kept
                .flat_map(|word| ["::".to_owned(), word.clone()])
                .skip(1)
                .collect();
        }

        let is_generic = path.len() == 1 && position(scope.generics, name).is_some();
        if !is_generic && let Some(item) = self.sources.resolve(&scope.item.module, path) {
            self.add_type(&item, scope.sort);
            vec![id_of(&item)]
        } else if is_generic
            || name == "Self"
            || is_among(FOREIGN, name)
            || is_among(PRIMITIVES, name)
        {
            vec![name.clone()]
        } else {
            unresolved(name, scope.item)
        }
    }

    /// The declaration of the constant that `path` means in `user`, with the item that holds it.
    fn find_constant(&self, path: &[String], user: &Rc<Item>) -> Option<(Rc<Item>, Vec<Token>)> {
        let (name, parents) = path.split_last()?;
        if name.contains(char::is_lowercase) {
            return None;
        }
        if let Some(item) = self.sources.resolve(&user.module, path) {
            return (at(item.body(), 0) == "const")
                .then(|| (Rc::clone(&item), item.body().to_vec()));
        }

        let owner = if parents == ["Self"] {
            self.owner_of(user)?
        } else {
            self.sources.resolve(&user.module, parents)?
        };
        self.impls.get(&id_of(&owner))?.iter().find_map(|block| {
            let constant = members(block).find(|member| at(member, 1) == name)?;
            Some((Rc::clone(block), constant.to_vec()))
        })
    }

    /// The type that an `impl` block is for.
    fn owner_of(&self, block: &Item) -> Option<Rc<Item>> {
        self.sources
            .resolve(&block.module, &split_impl(block.body()).1)
    }
}

pub fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|known| known == word)
}

/// The name of an `impl` block's trait, and the path of its type. Both are empty for other items.
fn split_impl(body: &[Token]) -> (&str, Words) {
    let (mut of_trait, mut path, mut depth) = ("", Vec::new(), 0);
    if at(body, 0) == "impl" {
        for token in body[1..].iter().take_while(|token| token.text != "where") {
            match token.text.as_str() {
                "<" => depth += 1,
                ">" => depth -= 1,
                "for" if depth == 0 => of_trait = std::mem::take(&mut path).pop().unwrap_or(""),
                word if depth == 0 && is_word(word) => path.push(word),
                _ => {}
            }
        }
    }
    (of_trait, path.into_iter().map(str::to_owned).collect())
}

/// The constants and functions of an `impl` block, without those for tests.
fn members(block: &Item) -> impl Iterator<Item = &[Token]> {
    let items = split_items(&block.tokens[block.tokens.len() - 1].inner).into_iter();
    items
        .map(split_attributes)
        .filter_map(|(attributes, member)| (!is_test(&attributes)).then_some(member))
}

/// The expression that ends in the last token, if it joins bytes to what is called a key or a prefix.
fn key_chain(tokens: &[Token]) -> Option<&[Token]> {
    let is_linked = |pair: &[Token]| match (at(pair, 0), at(pair, 1)) {
        ("." | "::", _) | (_, "." | "::" | "?") => true,
        (name, "(") => is_word(name),
        _ => false,
    };
    let start = tokens
        .windows(2)
        .rposition(|pair| !is_linked(pair))
        .map_or(0, |index| index + 1);
    let chain = &tokens[start..];

    let is_key = |token: &Token| {
        token.text == "Key" || token.text.ends_with("key") || token.text.ends_with("prefix")
    };
    let joins_text = at(&chain[chain.len() - 1].inner, 0).starts_with('"');
    (chain.iter().any(is_key) && !joins_text).then_some(chain)
}

/// Names a type uniquely, until [`label_types`] takes its module away.
fn id_of(item: &Item) -> String {
    format!("{}@{}", item.name(), item.module)
}

fn label_types(lines: &[Words]) -> BTreeSet<String> {
    let name_of = |id: &str| id.split('@').next().unwrap_or(id).to_owned();
    let mut hashes: BTreeMap<String, BTreeMap<&str, u16>> = BTreeMap::new();
    for line in lines
        .iter()
        .filter(|line| matches!(&*line[0], "type" | "text"))
    {
        let layout: String = line.iter().map(|word| name_of(word)).collect();
        let hash = layout.bytes().fold(0_u16, |hash, byte| {
            hash.wrapping_mul(31).wrapping_add(byte.into())
        });
        *hashes
            .entry(name_of(&line[1]))
            .or_default()
            .entry(&line[1])
            .or_default() ^= hash;
    }

    let label = |word: &String| match hashes.get(&name_of(word)) {
        Some(namesakes) if let Some(hash) = namesakes.get(word.as_str()) => match namesakes.len() {
            1 => name_of(word),
            _ => format!("{}_{hash:04x}", name_of(word)),
        },
        _ => word.clone(),
    };
    lines
        .iter()
        .map(|line| join(&line.iter().map(label).collect::<Words>()))
        .collect()
}

fn unresolved(name: &str, user: &Item) -> ! {
    panic!(
        "the layout of `{name}` is unknown, and {} stores it\n\
         try: declare it as a plain struct or enum, or add it to FOREIGN if another crate keeps its encoding stable",
        user.module
    );
}
