//! Recognises the owner's names and accounts in bank labels.

use std::collections::BTreeSet;

use allod_text::{account::compact_reference, address, names::key, row::truncate_label};

use crate::payee::brands::Country;

/// The length of the shortest IBAN. A shorter number may appear in a label by chance.
const IBAN_MIN: usize = 15;
/// A label is searched for this many of the owner's IBANs.
const SEARCHED_MAX: usize = 100;

/// The names and accounts of the person whose statements are read.
#[derive(Default)]
pub(super) struct Owner {
    names: Vec<Name>,
    accounts: BTreeSet<String>,
    ibans: Vec<String>,
    /// Where the owner lives, if Allod knows that country's brands.
    pub(super) country: Option<Country>,
    /// The currency of the owner's country. It is empty if Allod does not know it.
    pub(super) currency: &'static str,
}

/// The words of one name. Those in the middle may be left out.
struct Name {
    given: Vec<String>,
    middle: Vec<String>,
    family: Vec<String>,
}

/// Gives Müller, Muller and Mueller the same spelling.
fn normalize_spelling(word: &str) -> String {
    let pairs = [
        ("ß", "ss"),
        ("œ", "o"),
        ("æ", "a"),
        ("ø", "o"),
        ("ł", "l"),
        ("ue", "u"),
        ("oe", "o"),
        ("ae", "a"),
    ];

    let mut word = word.to_owned();
    for (from, to) in pairs {
        if word.contains(from) {
            word = word.replace(from, to);
        }
    }
    word
}

fn normalized_words(text: &str) -> Vec<String> {
    key(text)
        .split_whitespace()
        .map(normalize_spelling)
        .collect()
}

impl Owner {
    /// Adds a full name, given name first. A single word is ignored, since it identifies nobody.
    pub(super) fn add_name(&mut self, name: &str) {
        let mut words: Vec<&str> = truncate_label(name).split_whitespace().collect();
        let is_title = |word: &&str| {
            matches!(
                key(word).as_str(),
                "m" | "mr" | "mme" | "mrs" | "ms" | "dr" | "prof"
            )
        };
        words.drain(..words.iter().take_while(|word| is_title(word)).count());

        if let [given, middle @ .., family] = &words[..] {
            let name = Name {
                given: normalized_words(given),
                middle: normalized_words(&middle.join(" ")),
                family: normalized_words(family),
            };
            if !name.given.is_empty() && !name.family.is_empty() {
                self.names.push(name);
            }
        }
    }

    /// Adds an account, unless its name has no digit.
    pub(super) fn add_account(&mut self, account: &str) {
        let account = compact_reference(truncate_label(account));
        let is_new = account.bytes().any(|letter| letter.is_ascii_digit())
            && self.accounts.insert(account.clone());
        if is_new && account.len() >= IBAN_MIN && self.ibans.len() < SEARCHED_MAX {
            self.ibans.push(account);
        }
    }

    /// Sets the owner's country from its code or name. It stays unknown for a country whose brands
    /// Allod does not know.
    pub(super) fn set_country(&mut self, country: &str) {
        self.country = match key(country).as_str() {
            "fr" | "france" | "frankreich" => Some(Country::France),
            "de" | "germany" | "deutschland" | "allemagne" => Some(Country::Germany),
            "us" | "usa" | "united states" | "united states of america" | "etats unis" => {
                Some(Country::UnitedStates)
            }
            "gb" | "uk" | "united kingdom" | "great britain" | "england" | "scotland" | "wales"
            | "royaume uni" => Some(Country::Britain),
            _ => None,
        };

        let code = match self.country {
            Some(Country::Britain) => Some("GB"),
            Some(Country::UnitedStates) => Some("US"),
            _ => address::Country::find(country).map(|country| country.code),
        };
        self.currency = code.and_then(address::currency_of).unwrap_or_default();
    }

    pub(super) fn has_name(&self) -> bool {
        !self.names.is_empty()
    }

    pub(super) fn has_account(&self, account: &str) -> bool {
        self.accounts.contains(account)
    }

    /// Whether a label in the form of [`compact_reference`] holds one of the owner's IBANs other
    /// than `except`.
    pub(super) fn has_iban_in(&self, label: &str, except: &str) -> bool {
        self.ibans
            .iter()
            .any(|iban| iban != except && label.contains(iban))
    }

    pub(super) fn is_family_name(&self, word: &str) -> bool {
        if !self.has_name() {
            return false;
        }
        let word = normalize_spelling(word);
        self.names.iter().any(|name| name.family.contains(&word))
    }

    /// Returns how many of the leading words name the owner. They must include the family name, and
    /// the given name or its initial, in any order.
    pub(super) fn match_name(&self, words: &[&str]) -> Option<usize> {
        self.names
            .iter()
            .filter_map(|name| name.match_prefix(words))
            .max()
    }
}

impl Name {
    /// Returns how many of the leading `words` spell this name, in any order. Returns `None` unless
    /// they include the family name, and the given name or its initial.
    fn match_prefix(&self, words: &[&str]) -> Option<usize> {
        let initials: String = self
            .given
            .iter()
            .chain(&self.middle)
            .filter_map(|word| word.chars().next())
            .collect();
        let is_initial = |word: &str| {
            word.chars().count() == 1 || (word.len() <= 3 && initials.starts_with(word))
        };
        let is_part = |word: &String| {
            [&self.given, &self.middle, &self.family]
                .iter()
                .any(|part| part.contains(word))
        };

        let matched: Vec<String> = words
            .iter()
            .map(|word| normalize_spelling(word))
            .take_while(|word| is_part(word) || is_initial(word))
            .collect();

        let has_all = |part: &[String]| part.iter().all(|word| matched.contains(word));
        let first_initial = matched.iter().find(|word| !is_part(word));
        let has_given = has_all(&self.given)
            || first_initial.is_some_and(|word| initials.starts_with(word.as_str()));
        if has_all(&self.family) && has_given {
            Some(matched.len())
        } else {
            None
        }
    }
}
