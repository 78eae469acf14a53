//! The logic of a person's own affairs: companies, money, bills, mail and letters. A phone runs
//! only the part that is in [`allod_bills`]. [`LOGIC`] adds all of it to a node.
//!
//! - [`companies`] is the register of who holds the person's data. The other features look up
//!   companies in it.
//! - [`collect`] imports files from watched folders, and [`mail`] reads the mail accounts that
//!   [`mail_accounts`] stores.
//! - [`payments`], [`insights`] and [`bills`] show what was paid and what is due.
//! - [`letters`] writes to companies that have no node. It takes `suggestions` from confirmed bills,
//!   as the checklist of `moving` does.

#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;

mod answers;
pub mod bills;
pub mod books;
pub mod collect;
pub mod collected_statements;
pub mod companies;
pub mod computed;
mod contract_notes;
mod holdings;
mod import_writer;
pub mod insights;
pub mod letters;
pub mod mail;
pub mod mail_accounts;
mod moving;
mod payment_pairing;
pub mod payments;
pub mod suggestions;
pub mod summaries;

use std::time::Duration;

use allod_api::{Day, LimitKind};
use allod_handlers::server::{Api, Logic, Reply, Routes};
use allod_protocol::model::path::Kind;
use allod_runtime::computer::spawn;

use self::companies::{
    directory_files::{companies_find, companies_lists, companies_update},
    uncategorized_payees::{unknown_payees, unknown_payees_answer},
    unsubscribe::{companies_unsubscribe, companies_unsubscribed},
};

/// How long it is reported that a mail's file did not fit.
const REFUSED_FILE_SHOWN_FOR: Duration = Duration::from_secs(7 * 86_400);

/// The household's logic. It needs that of imports.
pub static LOGIC: Logic = Logic {
    routes,
    catalogues: &[allod_household_wording::CATALOGUE],
    jobs: &[&companies::directory_files::PARSE_LIST_JOB],
    contributions: &[&payment_pairing::PAIR],
    start: Some(|api| {
        spawn(collect::watcher::watch_folders(api.clone()));
        spawn(mail::polling::poll_forever(api.clone()));
        spawn(letters::move_plan::run_watcher(api.clone()));
    }),
    wake: Some(|api| {
        collect::watcher::wake(api);
        letters::move_plan::wake_watcher(api);
        mail_accounts::notify_change(api);
    }),
    warm_up: Some(|api| Box::pin(async { drop(books::books(api).await) })),
    wipe: Some(|api| {
        mail_accounts::notify_change(api);
        Box::pin(letters::own_reply::release_pending_attachments(api))
    }),
    reached_limit: Some(|api| {
        let refused_at = bills::attachments::last_quota_rejection(api)?;
        (api.now().since(refused_at) < REFUSED_FILE_SHOWN_FOR).then_some(LimitKind::Mail)
    }),
    read: Some(|api, paths| Box::pin(computed::read_paths(api, paths))),
    history: Some(|api, path| Box::pin(computed::history(api, path))),
    preview: Some(|api, missing, selectors, views| {
        Box::pin(computed::add_to_preview(api, selectors, missing, views))
    }),
    before_lending: Some(|api, selectors| Box::pin(computed::answers_to_lend(api, selectors))),
    summaries: Some(|api, locale, paths| Box::pin(summaries::render_requested(api, locale, paths))),
    after_removal: Some(|api, kind| Box::pin(clean_up_after_removal(api, kind.as_ref()))),
    petname: Some(|api, name| Box::pin(companies::lookup::resolve_petname(api, name.to_owned()))),
    list_rights: Some(|api, list| Box::pin(letters::listing::list_requests(api, list))),
    show_right: Some(|api, id| Box::pin(letters::sending::find_with_outgoing_mail(api, id))),
    ..Logic::NONE
};

fn routes() -> Routes {
    Routes::from([
        (allod_bills::LOGIC.routes)(),
        answers::routes(),
        bills::routes::routes(),
        bills::senders::routes(),
        bills::attachments::routes(),
        bills::paper_bill::routes(),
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

/// Removes what only made sense with records that were just removed. `kind` is their kind, or
/// `None` if they may be of any.
async fn clean_up_after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    contract_notes::remove_orphaned_notes(api, kind).await?;
    letters::move_plan::clean_up_after_removal(api, kind).await
}

/// Copies `text`, unless it is empty.
pub fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// Shortens a caller's text to the part that a refusal quotes.
pub fn excerpt(text: &str) -> String {
    text.chars().take(64).collect()
}

/// The current day by the node's clock.
fn today(api: &Api) -> Day {
    Day::from_timestamp(api.now())
}
