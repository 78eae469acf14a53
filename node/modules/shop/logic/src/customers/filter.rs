//! Which customers the table or a download selects, as its request says.

use allod_handlers::server::{Reply, bad_parameter, input::parse_purpose};
use allod_protocol::model::purpose::Purpose;
use allod_search::{contacts::SEARCH_WORDS_MAX, terms};

/// The longest search, in bytes.
const SEARCH_MAX_BYTES: usize = 256;

#[derive(Clone)]
pub struct CustomerFilter {
    /// The search as it was typed, without a label such as "No.".
    pub text: String,
    /// Its normalised words, all of which must match.
    pub words: Vec<String>,
    /// If set, only those who lend for it match, and the words are also looked for in what they
    /// lend for it.
    pub purpose: Option<Purpose>,
    /// Whether the rows are for a screen. That shows the names which customers lend, and its values
    /// count once for each employee and day.
    pub is_for_screen: bool,
}

impl CustomerFilter {
    /// Parses the parameters `search` and `purpose`.
    pub fn parse(search: Option<&str>, purpose: Option<&str>) -> Reply<Self> {
        let search = search.unwrap_or_default();
        if search.len() > SEARCH_MAX_BYTES {
            let why = format!("is longer than {SEARCH_MAX_BYTES} bytes");
            return Err(bad_parameter("search", &why));
        }

        let text = without_label(search);
        let mut words = terms::words(text);
        // A search of only punctuation finds nobody, rather than everybody.
        if words.is_empty() && !text.is_empty() {
            words.push("?".to_owned());
        }
        words.truncate(SEARCH_WORDS_MAX);
        Ok(Self {
            text: text.to_owned(),
            words,
            purpose: purpose.map(parse_purpose).transpose()?,
            is_for_screen: false,
        })
    }

    /// The search as a short number, if it is nothing else.
    pub fn short_number(&self) -> Option<u16> {
        match &self.words[..] {
            [word] => word.parse().ok(),
            _ => None,
        }
    }

    /// Whether it has a digit, and is too long to be a postcode or a short number by chance.
    pub fn is_long_number(&self) -> bool {
        const SIGNS_MIN: usize = 7;

        self.text.len() >= SIGNS_MIN && self.text.contains(|sign: char| sign.is_ascii_digit())
    }

    /// Whether its words are also looked for in lent values.
    pub const fn searches_values(&self) -> bool {
        !self.words.is_empty() && (self.purpose.is_some() || self.is_for_screen)
    }
}

/// A number or a code without the words that screens and receipts write before it, as in "No. 7342".
/// Any other search stays as it is.
fn without_label(search: &str) -> &str {
    const LABEL_WORDS: &str = "no n° nº nr number customer order parcel code \
                               numéro numero de client commande colis";
    let is_label = |word: &str| {
        let word = word.trim_end_matches(['.', ':']).to_lowercase();
        word.is_empty() || LABEL_WORDS.split(' ').any(|known| known == word)
    };

    let search = search.trim();
    // "No.7342" has no space.
    let ends = search.match_indices(['.', '°', 'º', ' ', '\u{a0}', '\u{202f}']);
    let mut splits = ends
        .rev()
        .map(|(at, sign)| search.split_at(at + sign.len()));
    let labelled = splits.find(|(label, rest)| {
        label.split_whitespace().all(is_label) && rest.contains(|sign: char| sign.is_ascii_digit())
    });
    labelled.map_or(search, |(_, rest)| rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_searched_without_the_words_before_it() {
        for (typed, searched) in [
            ("No. 7342", "7342"),
            ("no.7342", "7342"),
            ("N°\u{a0}7342", "7342"),
            ("Customer number 00042", "00042"),
            ("Numéro de client C 17", "C 17"),
            ("Order #1042", "#1042"),
            ("de Vries", "de Vries"),
            ("Ana 12", "Ana 12"),
        ] {
            assert_eq!(without_label(typed), searched);
        }
    }
}
