//! The name and the id that a new home gives itself.

use allod_protocol::{
    model::limits::PETNAME_MAX_BYTES,
    peer::petname::{is_invisible, is_valid_node_name},
};
use rand_core::CryptoRng;
use unicode_normalization::UnicodeNormalization;

use crate::failure::{Failure, NodeRefusal};

/// Normalises and validates a node's own name. It goes into signed entries, and peers refuse a log
/// with an invalid one.
#[must_use]
pub fn normalize_own_name(text: &str) -> Option<String> {
    let name: String = text.trim().nfc().collect();
    let is_valid =
        (1..=PETNAME_MAX_BYTES).contains(&name.len()) && !name.chars().any(char::is_control);
    if is_valid { Some(name) } else { None }
}

/// Derives a node's name from the name that its owner typed, which may be any. A name that peers
/// can use as our petname stays as it is.
///
/// # Errors
/// `NodeRefusal::BadName` if nothing of it is visible.
pub fn derive_node_name(typed: &str) -> Result<String, Failure> {
    if let Some(name) = normalize_own_name(typed).filter(|name| is_valid_node_name(name)) {
        return Ok(name);
    }

    let visible: String = typed
        .chars()
        .filter(|letter| !is_invisible(*letter))
        .nfc()
        .collect();
    let visible = visible.replace('/', "-");
    let words: Vec<&str> = visible
        .split(|letter: char| letter.is_whitespace() || letter.is_control())
        .map(|word| word.trim_start_matches('-'))
        .filter(|word| !word.is_empty())
        .collect();
    let name = shorten(&words.join(" "));
    if name.is_empty() {
        return Err(NodeRefusal::BadName {}.into());
    }

    // A name can still begin like an id, as `a-ha` does, or be a reserved word.
    let candidates = [name.clone(), name.replacen('-', " ", 1), format!("{name}.")];
    let valid = candidates.into_iter().find(|name| is_valid_node_name(name));
    Ok(valid.ok_or(NodeRefusal::BadName {})?)
}

/// Cuts a name after a whole word if it can, so that a peer can still add a number to it.
fn shorten(name: &str) -> String {
    const MAX_BYTES: usize = PETNAME_MAX_BYTES - 8;
    if name.len() <= MAX_BYTES {
        return name.to_owned();
    }

    let start = &name[..name.floor_char_boundary(MAX_BYTES)];
    let (whole_words, _) = start.rsplit_once(' ').unwrap_or((start, ""));
    whole_words.to_owned()
}

/// Draws eight Base32 characters that distinguish this home from the owner's others.
pub fn generate_node_id(rng: &mut dyn CryptoRng) -> String {
    let mut bytes = [0; 5];
    rng.fill_bytes(&mut bytes);
    data_encoding::BASE32_NOPAD
        .encode(&bytes)
        .to_ascii_lowercase()
}
