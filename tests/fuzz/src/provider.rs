//! The target for what a mail provider sends: a `FETCH` response, and an autoconfig file.

use allod_mail::{
    MailSummary, Server, Service,
    provider::{self, Provider},
};

/// A header is a part of its response, and a server is the one that its URL shows.
pub fn provider(bytes: &[u8]) {
    assert!(MailSummary::parse(bytes).is_none_or(|head| head.header.len() <= bytes.len()));
    if let Some(Provider::Known(found)) = provider::from_autoconfig(bytes, "ana@post.example") {
        assert!(allod_mail::is_user_name(&found.user));
        assert_eq!(
            Server::parse(&found.imap.url(Service::Imap), Service::Imap),
            Some(found.imap)
        );
    }
}
