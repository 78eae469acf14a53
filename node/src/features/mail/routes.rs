//! The route that reads mailboxes at once.

use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    ledger::{Ledger, MailNewJson, MailSkippedJson},
    polling::{self, Cause},
};
use crate::{
    api::{Api, Body, Items, Reply, Routes, routes},
    features::mailboxes,
};

pub fn routes() -> Routes {
    routes!("records", [mail_sync])
}

/// What `POST /v1/mail/sync` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailSyncRequest {
    /// An address; without it, all mailboxes.
    mailbox: Option<String>,
}

/// What came from a mailbox since this route last answered about it, whether by this reading or by itself.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailSyncedJson {
    pub mailbox: String,
    pub new: MailNewJson,
    pub skipped: Vec<MailSkippedJson>,
}

/// Reads the mailboxes, and answers when all their present mail is handled. If one fails, the others are still read.
#[utoipa::path(post, path = "/v1/mail/sync", request_body = MailSyncRequest,
    responses((status = 200, body = Items<MailSyncedJson>)))]
async fn mail_sync(api: Api, Body(request): Body<MailSyncRequest>) -> Reply<Items<MailSyncedJson>> {
    let asked = match &request.mailbox {
        Some(address) => vec![mailboxes::get(&api, address).await?],
        None => mailboxes::all(&api).await?,
    };
    let addresses: Vec<String> = asked.into_iter().map(|mailbox| mailbox.account.address.clone()).collect();
    let mut outcomes = Vec::new();
    for address in &addresses {
        outcomes.push(polling::read(&api, address, Cause::Person).await);
    }
    let left = outcomes.into_iter().collect::<Result<Vec<_>, _>>()?;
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
        MailSyncedJson { new: progress.new, skipped: [progress.skipped.clone(), left].concat(), mailbox }
    });
    Ok(Json(Items::all(synced.collect())))
}
