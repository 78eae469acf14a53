//! The fuzz target for what linked relays send each other.

use allod_core::relay::{allowance_proof::AllowanceProof, credentials::Credentials};
use allod_protocol::model::{codec::Coded, relay::RelayUrl};
use allod_relay::{
    catch_up::{NoticePage, Request},
    notice::Notice,
};

/// A notice, a request or a page: each has one encoding, and a notice's signature binds its origin.
/// The headers with proofs, counters and passes are the other texts that only a relay parses.
pub fn gossip(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    for proof in AllowanceProof::parse_header(&text) {
        assert!(AllowanceProof::parse_header(&proof.to_string()) == [proof]);
    }
    credentials(&text);

    notice(bytes);
    if let Ok(request) = Request::decode(bytes) {
        assert_eq!(request.encode(), bytes);
    }
    if let Some(page) = NoticePage::decode_checked(bytes) {
        assert_eq!(page.encode(), bytes);
        page.notices.iter().for_each(|bytes| notice(bytes));
    }
}

fn credentials(text: &str) {
    let credentials = Credentials::parse(text, text);
    let [(_, counters), (_, passes)] = credentials.to_headers();
    assert_eq!(Credentials::parse(&counters, &passes), credentials);

    let [one, other] =
        ["relay.example", "other.example"].map(|host| RelayUrl::parse(host).expect("an address"));
    for pass in credentials.passes {
        let holds_at_both = pass.verify(&one).is_some() && pass.verify(&other).is_some();
        assert!(!holds_at_both, "a pass holds at two markets");
    }
}

fn notice(bytes: &[u8]) {
    let Ok(mut notice) = Notice::decode(bytes) else {
        return;
    };
    assert_eq!(notice.encode(), bytes);
    let other = RelayUrl::parse("other.example").expect("an address");
    if notice.is_valid() && std::mem::replace(&mut notice.statement.origin, other.clone()) != other
    {
        assert!(!notice.is_valid(), "a notice holds under two origins");
    }
}
