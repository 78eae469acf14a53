//! Judges the strength of a passphrase, and suggests a strong one.

use std::collections::BTreeSet;

use zeroize::Zeroizing;

use crate::{
    failure::{Failure, NodeRefusal, PassphraseFault},
    limits::PASSPHRASE_MAX_BYTES,
};

/// The most common choices, which a thief of the vault's file tries first.
const COMMON_WORDS: [&str; 8] = [
    "password",
    "passphrase",
    "motdepasse",
    "qwerty",
    "azerty",
    "abcdef",
    "123456",
    "654321",
];

/// Whether a passphrase is short, repetitive, or little more than one of the most common choices.
#[must_use]
pub fn is_weak(passphrase: &str) -> bool {
    let lowercase = Zeroizing::new(passphrase.to_lowercase());
    let mut uncommon_part = lowercase.clone();
    for word in COMMON_WORDS {
        uncommon_part = Zeroizing::new(uncommon_part.replace(word, ""));
    }

    let is_short = lowercase.chars().count() < 10;
    let is_repetitive = lowercase.chars().collect::<BTreeSet<_>>().len() < 5;
    let is_sequence = lowercase
        .as_bytes()
        .windows(2)
        .all(|pair| pair[0].abs_diff(pair[1]) == 1);
    let is_common = uncommon_part.len() < lowercase.len() && uncommon_part.chars().count() < 6;
    let is_number = lowercase.len() < 20 && lowercase.bytes().all(|byte| byte.is_ascii_digit());
    is_short || is_repetitive || is_sequence || is_common || is_number
}

/// A new random passphrase that is strong enough.
#[must_use]
pub fn generate_suggestion() -> String {
    allod_crypto::Phrase::suggest_passphrase(&mut allod_platform::rng())
}

/// Validates a new passphrase. It must not be empty or too long, nor contain a line break, which
/// nobody could type. Nor may it be easy to guess.
///
/// # Errors
/// `NodeRefusal::BadPassphrase` for its length or a line break. `NodeRefusal::WeakPassphrase`, with
/// a suggestion, if it is easy to guess.
pub fn validate(passphrase: Zeroizing<String>) -> Result<Zeroizing<String>, Failure> {
    if !has_valid_length(&passphrase) || passphrase.contains(['\n', '\r']) {
        Err(malformed_failure(&passphrase))
    } else if is_weak(&passphrase) {
        Err(NodeRefusal::WeakPassphrase {
            suggestion: generate_suggestion(),
        }
        .into())
    } else {
        Ok(passphrase)
    }
}

/// Whether it has from 1 to [`PASSPHRASE_MAX_BYTES`] bytes.
#[must_use]
pub fn has_valid_length(passphrase: &str) -> bool {
    (1..=PASSPHRASE_MAX_BYTES).contains(&passphrase.len())
}

/// The refusal of a passphrase that is empty, too long, or has several lines.
#[must_use]
pub fn malformed_failure(passphrase: &str) -> Failure {
    let fault = match passphrase.len() {
        0 => PassphraseFault::Empty,
        length if length > PASSPHRASE_MAX_BYTES => PassphraseFault::TooLong,
        _ => PassphraseFault::SeveralLines,
    };
    NodeRefusal::BadPassphrase {
        fault: fault.as_str().to_owned(),
        most: PASSPHRASE_MAX_BYTES as u64,
    }
    .into()
}
