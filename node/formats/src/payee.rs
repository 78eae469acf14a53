//! Extracts the payee from a bank's label.
//!
//! For example, `PRLV SEPA SALLE OURCQ ECH/010227 REF 88` gives Salle Ourcq. The words that banks put around a name are
//! in `payee.toml`.

pub mod brands;
pub mod category;
pub mod means;
pub mod merged;
mod spelling;
pub mod trades;

use std::{collections::HashSet, sync::LazyLock};

use serde::Deserialize;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// The most words in a name, and the most letters in a word.
const WORDS_MAX: usize = 5;
const LETTERS_MAX: usize = 40;

#[derive(Deserialize)]
struct Words {
    before: HashSet<String>,
    transfer: HashSet<String>,
    nobody: HashSet<String>,
    charges: HashSet<String>,
    after: HashSet<String>,
    processors: HashSet<String>,
    small: HashSet<String>,
    landlords: HashSet<String>,
}

static WORDS: LazyLock<Words> =
    LazyLock::new(|| toml::from_str(include_str!("payee.toml")).expect("the table is built in, and a test reads it"));

/// The counterparty of a payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payee {
    /// The name as people write it.
    pub name: String,
    /// The [`key`], which is the same for all spellings of the name.
    pub key: String,
    /// The money was sent by transfer, so this may be a person.
    pub is_transfer: bool,
}

impl Payee {
    /// Whether the label is enough to call this a company: neither a transfer nor the name of a charge.
    #[must_use]
    pub fn is_company(&self) -> bool {
        !self.is_transfer && !self.is_charge()
    }

    /// Whether the name says what was paid rather than to whom.
    #[must_use]
    pub fn is_charge(&self) -> bool {
        WORDS.charges.contains(self.key.split(' ').next().unwrap_or_default())
    }
}

/// Normalises a text to lowercase, without accents, and with one space between its words.
#[must_use]
pub fn key(name: &str) -> String {
    let bare: String = name.to_lowercase().nfd().filter(|letter| !is_combining_mark(*letter)).collect();
    bare.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The payee that a payment's two fields name. Cash and cheques have none.
#[must_use]
pub fn of(counterparty: &str, description: &str) -> Option<Payee> {
    let name = name_in(counterparty).or_else(|| name_in(description))?;
    let is_transfer = |label: &str| key(label).split(' ').take(3).any(|word| WORDS.transfer.contains(word));
    Some(Payee { key: key(&name), name, is_transfer: is_transfer(counterparty) || is_transfer(description) })
}

fn name_in(label: &str) -> Option<String> {
    // A star follows either a payment processor (`PAYPAL *SPOTIFY`) or the shop itself (`AMAZON*2K4`).
    let label = label.replace('*', " * ");
    let mut name: Vec<&str> = Vec::new();
    let mut has_prefix = false;
    for word in label.split_whitespace() {
        let folded = key(word.trim_start_matches('/').split(['/', ':']).next().unwrap_or(word)).replace(' ', "");
        let digits = word.chars().filter(char::is_ascii_digit).count();
        let is_code = digits > 1 || word.len() > LETTERS_MAX || !word.chars().any(char::is_alphabetic);
        if name.is_empty() {
            if WORDS.nobody.contains(&folded) {
                return None;
            }
            let is_prefix = WORDS.before.contains(&folded) || WORDS.transfer.contains(&folded);
            if is_code || is_prefix || (has_prefix && WORDS.small.contains(&folded)) {
                has_prefix = true;
                continue;
            }
        } else if name.len() == 1 && WORDS.charges.contains(&key(name[0])) && WORDS.landlords.contains(&folded) {
            name.clear();
        } else if word == "*" && WORDS.processors.contains(&key(name[0])) {
            name.clear();
            continue;
        } else if (is_code && word != "&") || WORDS.after.contains(&folded) || name.len() == WORDS_MAX {
            break;
        }
        name.push(word.trim_end_matches([',', ';', ':']));
        if word.ends_with([',', ';']) {
            break;
        }
    }
    while name.len() > 1 && name.last().is_some_and(|last| *last == "&" || WORDS.small.contains(&key(last))) {
        name.pop();
    }
    let is_alone = name.len() == 1;
    (!name.is_empty()).then(|| name.iter().map(|word| capitalised(word, is_alone)).collect::<Vec<_>>().join(" "))
}

/// Converts a word from a bank's capitals to title case, unless it looks like an abbreviation.
fn capitalised(word: &str, is_alone: bool) -> String {
    let is_abbreviation = (is_alone && word.len() <= 3) || !key(word).contains(['a', 'e', 'i', 'o', 'u', 'y']);
    if is_abbreviation || word.chars().any(char::is_lowercase) {
        return word.to_owned();
    }
    word.chars().take(1).chain(word.chars().skip(1).flat_map(char::to_lowercase)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_among_a_banks_words_and_numbers() {
        for (label, name) in [
            ("PRLV SEPA SALLE OURCQ ECH/010227 ID EMETTEUR/FR12ZZZ", "Salle Ourcq"),
            ("PAIEMENT PAR CARTE X1234 MONOPRIX 12/01", "Monoprix"),
            ("FACTURE CARTE DU 120127 SNCF CARTE 4974XXXX", "SNCF"),
            ("PRELEVEMENT EUROPEEN 0123 DE: EDF ID: FR47", "EDF"),
            ("CB PAYPAL *SPOTIFY 04/01", "Spotify"),
            ("AMAZON*MK4TZ", "Amazon"),
            ("CARD PAYMENT TO MARKS & SPENCER ON 03-01-2027", "Marks & Spencer"),
            ("DIRECT DEBIT O2 REF 77", "O2"),
            ("LOON'S #14", "Loon's"),
            ("Funkfeld Online AG", "Funkfeld Online"),
            ("CARTE 03/01 LA POSTE", "La Poste"),
            ("PRELEVEMENT AUTOMATIQUE MAIF", "Maif"),
            ("PAIEMENT SANS CONTACT BOULANGERIE PAUL", "Boulangerie Paul"),
            ("GIRO 700100 NWB - KABEL", "NWB"),
        ] {
            assert_eq!(of("", label).map(|payee| payee.name).as_deref(), Some(name), "{label}");
        }
        for label in ["RETRAIT DAB 12/01 LYON", "CARTE X12 RETRAIT DAB LYON", "CHEQUE 123", "12345", ""] {
            assert_eq!(of("", label), None, "{label}");
        }
    }

    #[test]
    fn a_banks_own_words_are_no_company() {
        assert_eq!(of("AUTOMATIC WITHDRAWAL, WATER", ""), None);
        let labels = ["FRAIS TENUE DE COMPTE", "ECHEANCE PRET 00123", "CB GRAND FRAIS"];
        assert_eq!(labels.map(|label| of("", label).unwrap().is_company()), [false, false, true]);
    }

    #[test]
    fn spellings_share_a_key_and_a_transfer_is_marked() {
        let [typed, debit] =
            [of("Clairval Énergie", "Facture"), of("", "PRLV CLAIRVAL ENERGIE S.A.")].map(Option::unwrap);
        assert_eq!((typed.key, debit.is_transfer), (debit.key, false));
        assert!(of("Chloé Besson", "VIR SEPA merci").unwrap().is_transfer);
    }
}
