//! The fuzz target for what linked markets send each other.

use allod_core::market::allowance_proof::AllowanceProof;
use allod_market::{
    catch_up::{NoticePage, Request},
    notice::Notice,
};
use allod_protocol::model::{codec::Coded, market::MarketUrl};

/// A notice, a request or a page: each has one encoding, and a notice's signature binds its origin.
/// The header with a company's proofs is the other text of strangers that only a market parses.
pub fn gossip(bytes: &[u8]) {
    for proof in AllowanceProof::parse_header(&String::from_utf8_lossy(bytes)) {
        assert!(AllowanceProof::parse_header(&proof.to_string()) == [proof]);
    }

    notice(bytes);
    if let Ok(request) = Request::decode(bytes) {
        assert_eq!(request.encode(), bytes);
    }
    if let Some(page) = NoticePage::decode_checked(bytes) {
        assert_eq!(page.encode(), bytes);
        page.notices.iter().for_each(|bytes| notice(bytes));
    }
}

fn notice(bytes: &[u8]) {
    let Ok(mut notice) = Notice::decode(bytes) else {
        return;
    };
    assert_eq!(notice.encode(), bytes);
    let other = MarketUrl::parse("other.example").expect("an address");
    if notice.is_valid() && std::mem::replace(&mut notice.statement.origin, other.clone()) != other
    {
        assert!(!notice.is_valid(), "a notice holds under two origins");
    }
}
