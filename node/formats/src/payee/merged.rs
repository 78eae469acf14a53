//! Gives one name in all sums to payees that the person has merged into one company.

use std::collections::HashMap;

use super::{Payee, key};

/// The field of a `company` record that lists the names that were merged.
pub const FIELD: &str = "merged";

/// The name of each merged company, by the names of its parts.
#[derive(Default)]
pub struct Merged(HashMap<String, String>);

impl Merged {
    /// Adds a merged company. `parts` is the JSON list in [`FIELD`], and any other text adds nothing.
    pub fn add(&mut self, name: &str, parts: &str) {
        for part in serde_json::from_str::<Vec<String>>(parts).unwrap_or_default() {
            self.0.entry(letters(&part)).or_insert_with(|| name.to_owned());
        }
    }

    /// The name of the merged company that includes this name, or else the name itself.
    #[must_use]
    pub fn name<'n>(&'n self, name: &'n str) -> &'n str {
        if self.0.is_empty() { name } else { self.0.get(&letters(name)).map_or(name, String::as_str) }
    }

    /// Renames a payee to its merged company, if it has one.
    #[must_use]
    pub fn payee(&self, payee: Payee) -> Payee {
        let name = self.name(&payee.name).to_owned();
        Payee { key: key(&name), name, ..payee }
    }
}

fn letters(name: &str) -> String {
    key(name).replace(' ', "")
}
