//! Reads mail that was saved as a file, for an import or from a collected folder.
//!
//! Its companies and documents belong to that import, so undoing it removes them. Replies stay with
//! their letters.

use std::collections::BTreeSet;

use allod_api::{ImportMail, ImportedJson, MailWhy};
use allod_formats::import::mail::{HeaderReader, HeaderSummary, Provider, mbox};
use allod_handlers::server::{Api, Reply, input::BufferedBody, rows::short_digest};
use allod_mail::BATCH_MAX;
use allod_protocol::step::command::ImportOrigin;
use allod_runtime::{computer::blocking, failure::Failure};
use allod_text::time_text::parse_rfc3339;
use itertools::Itertools;

use super::{
    intake::{self, Findings, Incoming, Intake, MailBody, Place},
    ledger,
};
use crate::{
    bills::attachments::SavedMailImport,
    companies::mail_senders::{import_senders, load_own_email},
};

/// Whether a mail that was read before is read again.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Repeats {
    /// The person asked for it, perhaps after undoing an import.
    Read,
    /// A collected folder shows its old mail at each start.
    Skip,
}

impl MailBody for &[u8] {
    type Error = Failure;

    async fn fetch(&mut self, max_bytes: usize) -> Reply<Vec<u8>> {
        Ok(self[..self.len().min(max_bytes)].to_vec())
    }
}

/// Handles `POST /v1/mail/import`.
pub(super) async fn import_mail(
    api: Api,
    file: BufferedBody,
    request: ImportMail,
) -> Reply<ImportedJson> {
    let mut import = SavedMailImport::new(request.name, request.import, request.dry_run);
    // Whoever imports a whole mailbox again has not chosen each bill in it.
    if import.name.to_lowercase().ends_with(".eml") {
        import.origin = ImportOrigin::Chosen;
    }
    read_saved_mail(&api, file, import, Repeats::Read).await
}

/// Reads the mails of an [`mbox`] piece.
pub async fn read_saved_mail(
    api: &Api,
    piece: impl AsRef<[u8]> + Send + 'static,
    import: SavedMailImport,
    repeats: Repeats,
) -> Reply<ImportedJson> {
    let mails = blocking(move || Ok(mbox::split(piece.as_ref()).collect_vec())).await?;
    let own_address = load_own_email(api).await?.unwrap_or_default();
    let provider = Provider::of_saved_mail(&own_address);
    let header_reader = HeaderReader::new(provider.clone());
    let mut findings = Findings {
        name: import.name.clone(),
        ..Findings::default()
    };

    let mut new_digests = Vec::new();
    for mails in mails.chunks(BATCH_MAX) {
        let headers = intake::parse_headers(&header_reader, mails.to_vec(), &import.name).await?;
        let intake = Intake::load(api, provider.clone(), &own_address, &headers).await?;
        let mut known = match repeats {
            Repeats::Read => BTreeSet::new(),
            Repeats::Skip => {
                let digests = mails.iter().map(|mail| short_digest(mail)).collect();
                ledger::find_known_digests(api, digests).await?
            }
        };

        for (mail, header) in mails.iter().zip(headers) {
            let digest = short_digest(mail);
            if !known.insert(digest) {
                continue;
            }

            new_digests.push(digest);
            match header {
                Some(header) => {
                    let incoming = describe(api, header, mail.len(), &import);
                    let mut body = mail.as_slice();
                    intake.read(incoming, &mut body, &mut findings).await?;
                }
                None => findings.report_skipped("?", MailWhy::Unreadable),
            }
        }
    }

    let batch = findings.batch;
    let companies = batch.mails.into_iter().filter_map(|(_, company)| company);
    let private_billers = batch.kept.into_iter().map(|(_, sender)| sender);
    let senders = intake::merge_by_sender(companies.chain(private_billers), |sender, mail| {
        sender.combine(mail, u32::saturating_add)
    });
    import.add(import_senders(api, senders, import.writer()?).await?);
    if repeats == Repeats::Skip {
        ledger::remember_digests(api, new_digests).await?;
    }

    import.add(ImportedJson {
        mails: Some(mails.len() as u64),
        mail_documents: Some(batch.documents),
        mail_replies: Some(batch.replies),
        skipped_mails: batch.skipped,
        ..ImportedJson::default()
    });
    Ok(import.total())
}

/// Says of a saved mail what a server says of one in its folders.
fn describe<'i>(
    api: &Api,
    mut header: HeaderSummary,
    size_bytes: usize,
    import: &'i SavedMailImport,
) -> Incoming<'i> {
    let now = api.now();
    let arrived = header.arrived.as_deref().and_then(parse_rfc3339);
    Incoming {
        arrived: arrived.unwrap_or(now).min(now),
        size_bytes,
        may_have_files: !header.files.is_empty(),
        file_names: std::mem::take(&mut header.files),
        header,
        place: Place::Saved(import),
    }
}
