//! The routes with which a company lists the recipients to whom it passes lent values
//! (`docs/protocol/lending.md` §10.7).

use allod_api::{AddRecipient, ListRecipients, RemoveRecipient};
use allod_handlers::server::{
    Reply, Routes,
    input::{parse_asked_selectors, require_purpose},
};
use allod_protocol::{sharing::recipients::RecipientsTask, step::command::Recipient};

/// The routes of this module.
pub fn routes() -> Routes {
    routes!(
        "recipients",
        [
            list_recipients = |_: ListRecipients| Ok(RecipientsTask::List),
            add_recipient = parse_new_recipient,
            remove_recipient = |RemoveRecipient { name }| Ok(RecipientsTask::Remove(name))
        ]
    )
}

fn parse_new_recipient(request: AddRecipient) -> Reply<RecipientsTask> {
    let purpose = require_purpose(&request.purpose)?;
    let name = request.name.trim().to_owned();
    let site = request.site.trim().to_ascii_lowercase();
    let selectors = parse_asked_selectors(&request.gets)?;
    Ok(RecipientsTask::Add(
        purpose,
        Recipient::new(name, site, selectors),
    ))
}
