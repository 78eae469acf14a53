//! The routes with which a company lists those to whom it hands lent values.

use allod_api::{AddRecipient, ListRecipients, RemoveRecipient};
use allod_app::server::{
    Routes,
    input::{require_purpose, selectors},
};
use allod_protocol::{sharing::recipients::OurRecipients, step::command::Recipient};

pub fn routes() -> Routes {
    routes!(
        "recipients",
        [
            list_recipients = |_: ListRecipients| Ok(OurRecipients::List),
            add_recipient = |AddRecipient {
                                 name,
                                 site,
                                 purpose,
                                 gets,
                             }| Ok(OurRecipients::Add(
                require_purpose(&purpose)?,
                Recipient::new(
                    name.trim().to_owned(),
                    site.trim().to_ascii_lowercase(),
                    selectors(&gets)?
                )
            )),
            remove_recipient = |RemoveRecipient { name }| Ok(OurRecipients::Remove(name))
        ]
    )
}
