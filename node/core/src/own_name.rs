//! The name and the id that a new home gives itself.

use allod_protocol::{model::limits::PETNAME_MAX_BYTES, peer::petname::is_valid_node_name};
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

/// Like [`normalize_own_name`], but also rejects a name that peers could not use as our petname.
///
/// # Errors
/// `NodeRefusal::BadName` if the name is rejected.
pub fn validate_node_name(name: &str) -> Result<String, Failure> {
    let name = normalize_own_name(name).filter(|name| is_valid_node_name(name));
    Ok(name.ok_or(NodeRefusal::BadName {
        most: PETNAME_MAX_BYTES as u64,
    })?)
}

/// Draws eight Base32 characters that distinguish this home from the owner's others.
pub fn generate_node_id(rng: &mut dyn CryptoRng) -> String {
    let mut bytes = [0; 5];
    rng.fill_bytes(&mut bytes);
    data_encoding::BASE32_NOPAD
        .encode(&bytes)
        .to_ascii_lowercase()
}
