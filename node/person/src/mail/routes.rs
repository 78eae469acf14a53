//! The route that reads mailboxes at once.

use allod_api::{Items, MailSyncedJson, SyncMail};
use allod_app::server::{Api, Reply, Routes};
use itertools::Itertools;

use super::{ledger::Ledger, polling, polling::Cause};
use crate::mailboxes;

pub fn routes() -> Routes {
    routes!("records", [mail_sync])
}

async fn mail_sync(api: Api, request: SyncMail) -> Reply<Items<MailSyncedJson>> {
    let asked = mailboxes::named_or_all(&api, request.mailbox.as_deref()).await?;
    let addresses: Vec<String> = asked.into_iter().map(|account| account.address).collect();
    let mut outcomes = Vec::new();
    for address in &addresses {
        outcomes.push(polling::read(&api, address, Cause::Person).await);
    }

    let left: Vec<_> = outcomes.into_iter().try_collect()?;
    let told = addresses.clone();
    let forget = move |ledger: &mut Ledger| {
        for address in &told {
            let progress = ledger.of(address);
            (progress.new, progress.skipped) = Default::default();
        }
    };
    let mut ledger = api.change_row(forget).await?;

    let synced = addresses.into_iter().zip(left).map(|(mailbox, left)| {
        let progress = ledger.of(&mailbox);
        MailSyncedJson {
            new: progress.new,
            skipped: [progress.skipped.clone(), left].concat(),
            mailbox,
        }
    });
    Ok(synced.collect())
}
