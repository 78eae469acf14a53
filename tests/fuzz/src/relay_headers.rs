//! The fuzz target for the headers that only a relay parses.

use allod_protocol::model::relay::RelayUrl;
use allod_runtime::relay::{allowance_proof::AllowanceProof, credentials::Credentials};

/// The headers with proofs, counters and passes: each reads back as it is written, and a pass holds
/// at one relay only.
pub fn relay_headers(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    for proof in AllowanceProof::parse_header(&text) {
        assert!(AllowanceProof::parse_header(&proof.to_string()) == [proof]);
    }
    credentials(&text);
}

fn credentials(text: &str) {
    let credentials = Credentials::parse(text, text);
    let [(_, counters), (_, passes)] = credentials.to_headers();
    assert_eq!(Credentials::parse(&counters, &passes), credentials);

    let [one, other] =
        ["relay.example", "other.example"].map(|host| RelayUrl::parse(host).expect("an address"));
    for pass in credentials.passes {
        let holds_at_both = pass.verify(&one).is_some() && pass.verify(&other).is_some();
        assert!(!holds_at_both, "a pass holds at two relays");
    }
}
