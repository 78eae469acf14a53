//! What the features of computers add to the routes that a phone also has.

use allod_handlers::{computed, server::Hooks};

use crate::{HasNode, assistants, daily_backups};

/// The hooks of a daemon: computed answers, assistants, daily backups and dialling.
pub const HOOKS: Hooks = Hooks {
    read: Some(|api, paths| Box::pin(computed::read_paths(api, paths))),
    history: Some(|api, path| Box::pin(computed::history(api, path))),
    preview: Some(|api, missing, selectors, views| {
        Box::pin(computed::add_to_preview(api, selectors, missing, views))
    }),
    before_lending: Some(|api, selectors| Box::pin(computed::answers_to_lend(api, selectors))),
    describe_ask: Some(|api, ask, detail| {
        Box::pin(assistants::routes::describe_ask(api, ask, detail))
    }),
    before_unproved_answer: Some(|api, ask| {
        Box::pin(assistants::routes::reject_agent_ask(api, ask))
    }),
    after_removal: None,
    backup_until: Some(|api| Box::pin(daily_backups::schedule::holds_until(api))),
    before_dialling: Some(|api, addresses| Box::pin(api.node().allow_dialling(addresses))),
    are_addresses_local: Some(allod_network::is_unreachable_from_outside),
    petname: None,
    list_rights: None,
    show_right: None,
};
