//! The logic of a person's own affairs: companies, money, bills, mail, letters, rules and buying.
//!
//! A phone serves only rules and the register of companies. The module `computer` adds the rest.

#[macro_use]
extern crate allod_app;
#[cfg(not(target_arch = "wasm32"))]
#[macro_use]
extern crate allod_messages;

#[cfg(not(target_arch = "wasm32"))]
mod answers;
pub mod bills;
#[cfg(not(target_arch = "wasm32"))]
pub mod buying;
#[cfg(not(target_arch = "wasm32"))]
pub mod collect;
pub mod companies;
#[cfg(not(target_arch = "wasm32"))]
mod computer;
pub mod insights;
pub mod letters;
#[cfg(not(target_arch = "wasm32"))]
pub mod mail;
#[cfg(not(target_arch = "wasm32"))]
pub mod mailboxes;
pub mod payments;
mod rules;

use allod_app::server::{Hooks, Routes};

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        companies::routes::routes(),
        rules::routes(),
        #[cfg(not(target_arch = "wasm32"))]
        computer::routes(),
    ])
}

/// Adds this crate's part in the handlers of rights requests, terms and removals.
#[must_use]
pub fn with_hooks(hooks: Hooks) -> Hooks {
    Hooks {
        petname: Some(|api, name| Box::pin(companies::lookup::peer(api, name.to_owned()))),
        #[cfg(not(target_arch = "wasm32"))]
        list_rights: Some(|api, list| Box::pin(letters::listing::list(api, list))),
        #[cfg(not(target_arch = "wasm32"))]
        show_right: Some(|api, id| Box::pin(letters::sending::with_outgoing(api, id))),
        #[cfg(not(target_arch = "wasm32"))]
        after_removal: Some(|api, kind| {
            Box::pin(async move {
                allod_app::files::after_removal(api, kind.as_ref()).await?;
                insights::names::after_removal(api, kind.as_ref()).await?;
                letters::move_plan::after_removal(api, kind.as_ref()).await
            })
        }),
        ..hooks
    }
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// As much of a caller's text as a refusal quotes.
fn excerpt(text: &str) -> String {
    text.chars().take(64).collect()
}
