//! The routes that read mail accounts at once, and saved mail.

use allod_api::{Items, MailNewJson, MailSyncedJson, SyncMail};
use allod_handlers::server::{Api, Reply, Routes};
use itertools::Itertools;

use super::{ledger::Ledger, polling, polling::Trigger, private, saved::import_mail};
use crate::mail_accounts;

pub fn routes() -> Routes {
    routes!("records", [mail_sync, import_mail])
}

/// Reads one mail account or all, and reports what has come since the person last asked.
async fn mail_sync(api: Api, request: SyncMail) -> Reply<Items<MailSyncedJson>> {
    let accounts = mail_accounts::select_accounts(&api, request.mail_account.as_deref()).await?;
    let addresses: Vec<String> = accounts
        .into_iter()
        .map(|account| account.address)
        .collect();

    // Every mail account is read, and then the first failure is reported.
    let mut outcomes = Vec::new();
    for address in &addresses {
        outcomes.push(polling::read_exclusively(&api, address, Trigger::Person).await);
    }
    let unfinished: Vec<_> = outcomes.into_iter().try_collect()?;

    let reported = addresses.clone();
    let reset_news = move |ledger: &mut Ledger| {
        for address in &reported {
            let progress = ledger.progress_mut(address);
            progress.new = MailNewJson::default();
            progress.skipped.clear();
        }
    };
    let mut before_reset = api.change_row(reset_news).await?;

    let has_questions = private::has_questions(&api).await?;
    let synced = addresses
        .into_iter()
        .zip(unfinished)
        .map(|(mail_account, unfinished)| {
            let progress = before_reset.progress_mut(&mail_account);
            MailSyncedJson {
                new: progress.new,
                skipped: [progress.skipped.clone(), unfinished].concat(),
                mail_account,
                has_questions,
            }
        });
    Ok(synced.collect())
}
