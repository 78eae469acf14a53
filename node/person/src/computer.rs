//! Registers the features that a phone leaves out.

use allod_app::server::Routes;

use crate::{answers, bills, buying, collect, companies, insights, letters, mail, mailboxes, payments};

pub fn routes() -> Routes {
    Routes::from([
        answers::routes(),
        bills::routes::routes(),
        bills::attachments::routes(),
        buying::routes::routes(),
        collect::routes::routes(),
        companies::directory_files::routes(),
        companies::mail_senders::routes(),
        companies::uncategorized_payees::routes(),
        companies::unsubscribe::routes(),
        insights::routes::routes(),
        insights::sql::routes(),
        letters::routes::routes(),
        letters::replies::routes(),
        letters::sending::routes(),
        letters::terms::routes(),
        mail::routes::routes(),
        mailboxes::routes::routes(),
        payments::routes(),
    ])
}
