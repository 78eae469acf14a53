//! Finds the mailing list of a sender.

use allod_api::MailingListJson;
use allod_core::http_client::host_of;
use allod_formats::import::mail::Sender;

/// The site at which a sender offers to unsubscribe.
pub fn offered_by(sender: &Sender) -> Option<MailingListJson> {
    let host = host_of(&sender.unsubscribe).filter(|_| sender.proven)?;
    Some(MailingListJson { sender: sender.sender.clone(), host })
}
