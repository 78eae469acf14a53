//! Judges the strength of a passphrase, and suggests a strong one.

use std::collections::BTreeSet;

use zeroize::Zeroizing;

/// Whether it is short, repetitive, or little more than one of the commonest choices. A thief of the vault's file tries
/// those first.
#[must_use]
pub fn is_weak(passphrase: &str) -> bool {
    const COMMON: [&str; 8] =
        ["password", "passphrase", "motdepasse", "qwerty", "azerty", "abcdef", "123456", "654321"];
    let lower = Zeroizing::new(passphrase.to_lowercase());
    let without = |rest: Zeroizing<String>, word: &&str| Zeroizing::new(rest.replace(word, ""));
    let rest = COMMON.iter().fold(lower.clone(), without);
    let is_sequence = lower.as_bytes().windows(2).all(|pair| pair[0].abs_diff(pair[1]) == 1);
    let is_common = rest.len() < lower.len() && rest.chars().count() < 6;
    let is_number = lower.len() < 20 && lower.bytes().all(|letter| letter.is_ascii_digit());
    lower.chars().count() < 10 || BTreeSet::from_iter(lower.chars()).len() < 5 || is_sequence || is_common || is_number
}

/// A new random passphrase that is strong enough.
#[must_use]
pub fn suggestion() -> String {
    allod_crypto::Phrase::suggest_passphrase(&mut allod_platform::rng())
}
