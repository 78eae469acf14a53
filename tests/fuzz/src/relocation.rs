//! What the new device of a move reads, and the key that the old one is given.

use allod_protocol::operations::relocation::{MoveCode, MoveKey};
use allod_runtime::relocation::copy::FetchedCopy;

/// The code and the key of a move, and whatever its relay may hand out as a mark or a copy.
pub fn relocation(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Some(code) = MoveCode::parse(&text) {
        let again = MoveCode::parse(&code.to_text()).expect("what we write, we read");
        assert_eq!(again.mark_key(), code.mark_key());
    }
    if let Some(key) = MoveKey::parse(&text) {
        assert_eq!(MoveKey::parse(&key.to_text()), Some(key));
    }

    let code = MoveCode::parse("move:77777777777777777777777777777777@relay.example");
    let code = code.expect("it is a code");
    assert_eq!(code.mark_key().verify(bytes), None, "no mark is forged");
    assert!(
        FetchedCopy::from_relay(bytes.to_vec(), &code).is_err(),
        "no copy is forged"
    );
}
