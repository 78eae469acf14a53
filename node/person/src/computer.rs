//! Registers the features that a phone leaves out.

use allod_app::server::Routes;

use crate::{
    answers, bills, buying, collect,
    companies::{
        directory_files::{companies_find, companies_lists, companies_update},
        mail_senders::companies_senders,
        uncategorized_payees::{unknown_payees, unknown_payees_answer},
        unsubscribe::{companies_unsubscribe, companies_unsubscribed},
    },
    insights, letters, mail, mailboxes, payments,
};

pub fn routes() -> Routes {
    Routes::from([
        answers::routes(),
        bills::routes::routes(),
        bills::attachments::routes(),
        buying::routes::routes(),
        collect::routes::routes(),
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
