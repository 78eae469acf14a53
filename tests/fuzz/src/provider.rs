//! The target for what a mail provider sends: a `FETCH` response, a part's content, and an autoconfig file.

use allod_mail::{
    Encoding, Head, Server, Service,
    provider::{self, Provider},
};

/// A section can stand in a command, decoding never makes more bytes, and a server is the one that its URL shows.
pub fn provider(bytes: &[u8]) {
    for part in Head::read(bytes).into_iter().flat_map(|head| head.parts) {
        assert!(part.section.split('.').all(|place| place.parse::<u32>().is_ok()));
    }
    for encoding in [Encoding::Base64, Encoding::QuotedPrintable] {
        assert!(encoding.decode(bytes.to_vec()).is_none_or(|decoded| decoded.len() <= bytes.len()));
    }
    if let Some(Provider::Known(found)) = provider::from_autoconfig(bytes, "ana@post.example") {
        assert!(allod_mail::is_user(&found.user));
        assert_eq!(Server::parse(&found.imap.url(Service::Imap), Service::Imap), Some(found.imap));
    }
}
