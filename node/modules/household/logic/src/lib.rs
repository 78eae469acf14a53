//! The logic of a person's own affairs: companies, money, bills, mail, letters and buying. A phone
//! runs none of it.
//!
//! The program adds [`routes()`] to its control API and [`with_hooks`] to the shared handlers. It
//! also starts the background tasks, such as [`collect::watcher::watch_folders`] and
//! [`mail::polling::poll_forever`].
//!
//! - [`companies`] is the register of who holds the person's data. The other features look up
//!   companies in it.
//! - [`collect`] imports files from watched folders, and [`mail`] reads the mail accounts that
//!   [`mail_accounts`] stores.
//! - [`payments`], [`insights`] and [`bills`] show what was paid and what is due.
//! - [`letters`] writes to companies that have no node, and [`buying`] publishes quote requests and
//!   ranks offers. Both take `suggestions` from confirmed bills, as the checklist of `moving` does.

#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;

mod answers;
pub mod bills;
pub mod buying;
pub mod collect;
mod collected_statements;
pub mod companies;
mod contract_notes;
mod holdings;
pub mod insights;
pub mod letters;
pub mod mail;
pub mod mail_accounts;
mod moving;
pub mod payments;
mod suggestions;

use allod_handlers::server::{Api, Hooks, Reply, Routes};
use allod_protocol::model::path::Kind;

use self::companies::{
    directory_files::{companies_find, companies_lists, companies_update},
    uncategorized_payees::{unknown_payees, unknown_payees_answer},
    unsubscribe::{companies_unsubscribe, companies_unsubscribed},
};

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        answers::routes(),
        bills::routes::routes(),
        bills::senders::routes(),
        bills::attachments::routes(),
        bills::paper_bill::routes(),
        buying::routes::routes(),
        collect::routes::routes(),
        holdings::routes(),
        companies::routes::routes(),
        routes!(
            "companies",
            [
                companies_find,
                companies_update,
                companies_lists,
                unknown_payees,
                unknown_payees_answer,
                companies_unsubscribe,
                companies_unsubscribed
            ]
        ),
        insights::routes::routes(),
        insights::sql::routes(),
        letters::routes::routes(),
        letters::terms::routes(),
        mail::private::routes(),
        mail::routes::routes(),
        mail_accounts::routes::routes(),
        moving::routes::routes(),
        payments::routes(),
        suggestions::routes(),
    ])
}

/// Adds this crate's hooks, which the shared handlers call to resolve a company's name, to list and
/// show rights requests, and to clean up after a removal.
#[must_use]
pub fn with_hooks(hooks: Hooks) -> Hooks {
    Hooks {
        petname: Some(|api, name| {
            Box::pin(companies::lookup::resolve_petname(api, name.to_owned()))
        }),
        list_rights: Some(|api, list| Box::pin(letters::listing::list_requests(api, list))),
        show_right: Some(|api, id| Box::pin(letters::sending::find_with_outgoing_mail(api, id))),
        after_removal: Some(|api, kind| Box::pin(clean_up_after_removal(api, kind.as_ref()))),
        ..hooks
    }
}

/// Removes what only made sense with records that were just removed. `kind` is their kind, or
/// `None` if they may be of any.
async fn clean_up_after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    allod_handlers::files::clean_up_after_removal(api, kind).await?;
    contract_notes::remove_orphaned_notes(api, kind).await?;
    letters::move_plan::clean_up_after_removal(api, kind).await
}

/// Copies `text`, unless it is empty.
fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// Shortens a caller's text to the part that a refusal quotes.
fn excerpt(text: &str) -> String {
    text.chars().take(64).collect()
}
