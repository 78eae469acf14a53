//! Tells a change of stored bytes from an addition or a rename.
//!
//! A line is renamed if only names differ and no name has taken the place of another. Names in
//! quotes are stored, so they can't be renamed.

use std::collections::BTreeSet;

use crate::{
    listing::{PRIMITIVES, is_among},
    tokens::{flatten, is_word, lex},
};

type Line = [String];

/// The lines that keep `new` from having the same number as `old`.
pub fn find_breaking<'l>(old: &'l BTreeSet<String>, new: &'l BTreeSet<String>) -> Vec<&'l str> {
    let split = |lines: &BTreeSet<String>| lines.iter().map(|line| flatten(&lex(line))).collect();
    let listings = Listings {
        old: split(old),
        new: split(new),
    };

    let changed = old.difference(new).filter(|line| {
        let line = flatten(&lex(line));
        !listings
            .new
            .iter()
            .any(|other| listings.is_renamed(&line, other, &[]))
    });
    // A database that exists gets no new table, column or index without a step.
    let created = new
        .difference(old)
        .filter(|line| line.starts_with("relay ") || line.starts_with("postgres "));
    changed.chain(created).map(String::as_str).collect()
}

struct Listings {
    old: Vec<Vec<String>>,
    new: Vec<Vec<String>>,
}

impl Listings {
    /// `assumed` holds the renames of items that are being checked, since a type may contain itself.
    fn is_renamed(&self, old: &Line, new: &Line, assumed: &[(&str, &str)]) -> bool {
        if old.len() != new.len() || old[0] != new[0] {
            return false;
        }
        let next = |index: usize| old.get(index + 1).map_or("", String::as_str);
        let pair = |index: usize| (old[index].as_str(), new[index].as_str());
        let mut differences = (0..old.len()).filter(|index| old[*index] != new[*index]);
        let members: Vec<_> = differences
            .clone()
            .filter(|index| next(*index) == ":")
            .map(pair)
            .collect();

        differences.all(|index| {
            let (from, to) = pair(index);
            if !is_word(from) || !is_word(to) {
                false
            } else if members.contains(&(from, to)) {
                !members.iter().any(|(other, _)| *other == to)
            } else if is_variable(from) && is_variable(to) && !matches!(next(index), "(" | "!") {
                !new.contains(&old[index]) && !old.contains(&new[index])
            } else {
                self.is_item_renamed(from, to, assumed)
            }
        })
    }

    /// Whether the type, table or key `from` is gone, and `to` is new and has the same layout.
    fn is_item_renamed(&self, from: &str, to: &str, assumed: &[(&str, &str)]) -> bool {
        if assumed.contains(&(from, to)) {
            return true;
        }
        let assumed = [assumed, &[(from, to)]].concat();
        let has_successor =
            |old: &Line| named(&self.new, to).any(|new| self.is_renamed(old, new, &assumed));

        named(&self.new, from)
            .chain(named(&self.old, to))
            .next()
            .is_none()
            && named(&self.old, from).next().is_some()
            && named(&self.old, from).all(has_successor)
    }
}

fn named<'l>(lines: &'l [Vec<String>], name: &str) -> impl Iterator<Item = &'l Line> {
    let declares = move |line: &&Line| is_among("type text table key", &line[0]) && line[1] == name;
    lines.iter().map(Vec::as_slice).filter(declares)
}

fn is_variable(word: &str) -> bool {
    word.starts_with(char::is_lowercase)
        && !is_among(PRIMITIVES, word)
        && !is_among("true false struct enum type", word)
}
