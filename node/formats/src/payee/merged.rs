//! The payees that the person said are one company. They share one name in all sums.

use std::collections::HashMap;

use super::{Payee, key};

/// The field of a `company` record that lists the names that were merged.
pub const FIELD: &str = "merged";

/// The name of each merged company, by the names of its parts.
#[derive(Default)]
pub struct Merged(HashMap<String, String>);

impl Merged {
    /// `parts` is the JSON list in [`FIELD`]. Any other text adds nothing.
    pub fn add(&mut self, name: &str, parts: &str) {
        for part in serde_json::from_str::<Vec<String>>(parts).unwrap_or_default() {
            self.0.entry(letters(&part)).or_insert_with(|| name.to_owned());
        }
    }

    /// The name under which this one counts.
    #[must_use]
    pub fn name<'n>(&'n self, name: &'n str) -> &'n str {
        if self.0.is_empty() { name } else { self.0.get(&letters(name)).map_or(name, String::as_str) }
    }

    #[must_use]
    pub fn payee(&self, payee: Payee) -> Payee {
        let name = self.name(&payee.name).to_owned();
        Payee { key: key(&name), name, ..payee }
    }
}

fn letters(name: &str) -> String {
    key(name).replace(' ', "")
}
