//! The bounds of ranges of keys. A range runs from its start to before its end.

use allod_protocol::step::store::KEY_MAX_BYTES;

/// It is greater than every key.
pub(super) const AFTER_ALL_KEYS: [u8; KEY_MAX_BYTES + 1] = [u8::MAX; KEY_MAX_BYTES + 1];

/// The key that follows this one directly.
pub(super) fn successor(key: &[u8]) -> Vec<u8> {
    [key, &[0]].concat()
}

/// The first key after all that begin with this prefix.
pub(super) fn prefix_end(prefix: &[u8]) -> Vec<u8> {
    match prefix.iter().rposition(|byte| *byte < u8::MAX) {
        Some(last) => [&prefix[..last], &[prefix[last] + 1]].concat(),
        None => AFTER_ALL_KEYS.to_vec(),
    }
}
