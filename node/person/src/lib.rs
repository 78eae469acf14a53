//! The logic of a person's own affairs: companies, money, bills, mail, letters and buying. A phone
//! runs none of it.

#[macro_use]
extern crate allod_app;
#[macro_use]
extern crate allod_messages;

mod answers;
pub mod bills;
pub mod buying;
pub mod collect;
pub mod companies;
pub mod insights;
pub mod letters;
pub mod mail;
pub mod mailboxes;
pub mod payments;

use allod_app::server::{Hooks, Routes};

use self::companies::{
    directory_files::{companies_find, companies_lists, companies_update},
    mail_senders::companies_senders,
    uncategorized_payees::{unknown_payees, unknown_payees_answer},
    unsubscribe::{companies_unsubscribe, companies_unsubscribed},
};

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        answers::routes(),
        bills::routes::routes(),
        bills::attachments::routes(),
        buying::routes::routes(),
        collect::routes::routes(),
        companies::routes::routes(),
        routes!(
            "companies",
            [
                companies_find,
                companies_update,
                companies_lists,
                companies_senders,
                unknown_payees,
                unknown_payees_answer,
                companies_unsubscribe,
                companies_unsubscribed
            ]
        ),
        insights::routes::routes(),
        insights::sql::routes(),
        letters::moving::routes(),
        letters::routes::routes(),
        letters::terms::routes(),
        mail::routes::routes(),
        mailboxes::routes::routes(),
        payments::routes(),
    ])
}

/// Adds this crate's part in the handlers of rights requests, terms and removals.
#[must_use]
pub fn with_hooks(hooks: Hooks) -> Hooks {
    Hooks {
        petname: Some(|api, name| Box::pin(companies::lookup::peer(api, name.to_owned()))),
        list_rights: Some(|api, list| Box::pin(letters::listing::list(api, list))),
        show_right: Some(|api, id| Box::pin(letters::sending::with_outgoing(api, id))),
        after_removal: Some(|api, kind| {
            Box::pin(async move {
                allod_app::files::clean_up_after_removal(api, kind.as_ref()).await?;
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
