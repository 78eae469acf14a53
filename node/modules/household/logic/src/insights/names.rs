//! Guesses the names of a company's contracts from the bank's labels.

use allod_api::CONTRACT_NAME_MAX;
use itertools::Itertools;

/// The most words of a guessed name.
const WORDS_MAX: usize = 3;
/// Words of a bank's text that say how something was paid, and not what for.
const BANK_WORDS: &str = "prlv prelevement prélèvement sepa vir virement carte paiement ech \
    emetteur mdt mandat ref rum ics lib motif direct debit card payment";

/// The distinct words of a bank's label in lower case, without references and banking terms.
pub fn significant_words(label: &str) -> Vec<String> {
    let is_word = |word: &&str| word.chars().count() > 2 && word.chars().all(char::is_alphabetic);
    let is_bank_word = |word: &str| BANK_WORDS.split(' ').any(|bank_word| bank_word == word);

    label
        .split([' ', '/', ',', ':', '*'])
        .filter(is_word)
        .map(str::to_lowercase)
        .filter(|word| !is_bank_word(word))
        .unique()
        .collect()
}

/// Makes a name of the distinctive words that the labels of a contract's last two payments share.
pub fn guess_name(
    last_label: &str,
    previous_label: &str,
    is_distinctive: impl Fn(&str) -> bool,
) -> Option<String> {
    let previous_words = significant_words(previous_label);
    let name = significant_words(last_label)
        .iter()
        .filter(|word| previous_words.contains(word) && is_distinctive(word))
        .take(WORDS_MAX)
        .join(" ");

    let mut letters = name.chars();
    let capitalized = letters.next()?.to_uppercase().chain(letters);
    Some(capitalized.take(CONTRACT_NAME_MAX).collect())
}
