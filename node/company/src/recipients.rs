//! The routes with which a company lists those to whom it hands lent values.

use allod_api::{AddRecipient, ListRecipients, RemoveRecipient};
use allod_app::server::{
    Routes,
    input::{parse_selectors, require_purpose},
};
use allod_protocol::{sharing::recipients::RecipientsTask, step::command::Recipient};

pub fn routes() -> Routes {
    routes!(
        "recipients",
        [
            list_recipients = |_: ListRecipients| Ok(RecipientsTask::List),
            add_recipient = |AddRecipient {
                                 name,
                                 site,
                                 purpose,
                                 gets,
                             }| Ok(RecipientsTask::Add(
                require_purpose(&purpose)?,
                Recipient::new(
                    name.trim().to_owned(),
                    site.trim().to_ascii_lowercase(),
                    parse_selectors(&gets)?
                )
            )),
            remove_recipient = |RemoveRecipient { name }| Ok(RecipientsTask::Remove(name))
        ]
    )
}
