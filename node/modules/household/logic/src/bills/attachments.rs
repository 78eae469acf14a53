//! Imports the attachments of companies' mail as documents, and the mails whose body is itself a
//! bill or a notice.
//!
//! The file is stored first, then its record, then the mark that it was seen. After a crash between
//! any two of these, the next call completes the import.

use std::{
    collections::BTreeSet,
    sync::atomic::{AtomicU64, Ordering},
};

use allod_api::{
    AcceptDocuments, AcceptedDocumentsJson, DOCUMENT_KIND, ImportedJson, Sender, Subtype,
    WAITING_DOCUMENT_KIND, safe_name,
};
use allod_formats::import::document::{self, Category, DocumentContent, DocumentFile};
use allod_handlers::{
    files,
    index::with_index,
    records::sender,
    server::{
        Api, Reply, Routes,
        input::{parse_kind, parse_record_path},
        internal_failure,
        rows::{SingletonRow, short_digest},
    },
};
use allod_imports::{
    mailed,
    routes::{ImportWriter, would_disclose},
};
use allod_protocol::{
    model::{
        codec::Coded,
        path::{FieldName, Path, RecordPath},
        time::Timestamp,
        value::{Moment, Scalar, Value},
    },
    step::command::{self, FieldView, ImportItem},
};
use allod_runtime::{computer::blocking, failure::Failure, system::locked};
use itertools::Itertools;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use super::{
    listing,
    quota::{self, Quota},
};
use crate::{
    companies::{mail_senders::is_removed, register::RegisterSources, stored_record::set_fields},
    import_writer::import_writer,
};

/// The source of the values that came by mail.
const SOURCE: &str = "mail";
/// How many files are remembered. They fit in one row, and an older one is still known while its
/// record exists.
const SEEN_MAX: usize = 20_000;

/// The route that accepts waiting documents.
pub fn routes() -> Routes {
    routes!("documents", [accept_documents])
}

/// The result of importing one document from a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImportOutcome {
    /// It was stored.
    New,
    /// It was imported before, and may have been removed since.
    Known,
    /// The person marked its sender as not being a company.
    SenderIgnored,
    /// The quota of its sender, or that of all untrusted senders together, is used up.
    OverQuota,
}

/// Remembers imported files, so that one that the person removed is not imported again.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct SeenFiles {
    /// The digests of the files that came by mail, oldest first.
    files: Vec<u64>,
    /// The import to which they all belong.
    import: Option<String>,
}

impl Coded for SeenFiles {}

impl SingletonRow for SeenFiles {
    const NAME: &'static str = "documents.seen";
}

/// Serializes imports. It holds the last time of arrival that was stored, and the quota once it is
/// counted.
#[derive(Default)]
struct ImportLock(Mutex<(u64, Option<Quota>)>);

/// When a file was last rejected in this run, in milliseconds since 1970.
#[derive(Default)]
struct LastQuotaRejection(AtomicU64);

/// When a mail's file last exceeded the quota.
pub fn last_quota_rejection(api: &Api) -> Option<Timestamp> {
    Some(api.state::<LastQuotaRejection>().0.load(Ordering::Relaxed))
        .filter(|at| *at > 0)
        .map(Timestamp::from_millis)
}

/// The mail that a document came with.
pub struct SourceMail<'m> {
    /// It describes this mail alone, so that `proven` says whether the provider confirmed it.
    pub sender: &'m Sender,
    /// When the provider received it, which the sender can't choose unless the mail is saved.
    pub arrived: Timestamp,
    /// The digest that identifies the mail.
    pub digest: u64,
    /// The digest that it shares with its copies, confirmed or not.
    pub shared_digest: u64,
    pub subject: &'m str,
    /// The import that reads it from a file. `None` for a mail in a mail account.
    pub saved: Option<&'m SavedMailImport>,
    /// Whether the document is inside an attached mail, and so not its sender's own.
    pub is_enclosed: bool,
}

impl SourceMail<'_> {
    /// The sender that a saved mail names.
    fn claimed_sender(&self) -> Option<&str> {
        let is_claimed = self.saved.is_some() && !self.is_enclosed;
        is_claimed.then_some(&self.sender.sender)
    }
}

/// The import to which saved mail adds its records.
pub struct SavedMailImport {
    /// The name of the file or folder.
    pub name: String,
    pub is_dry_run: bool,
    /// Decides whether a document that the person removed comes back.
    pub origin: command::ImportOrigin,
    total: std::sync::Mutex<ImportedJson>,
}

impl SavedMailImport {
    /// `import` is the whole id of an import to add to. Without it, the first write begins one.
    pub fn new(name: String, import: Option<String>, is_dry_run: bool) -> Self {
        let total = ImportedJson {
            import,
            format: SOURCE.to_owned(),
            ..ImportedJson::default()
        };
        Self {
            name,
            is_dry_run,
            origin: command::ImportOrigin::Received,
            total: total.into(),
        }
    }

    /// A writer whose result belongs in [`Self::add`].
    pub fn writer(&self) -> Reply<ImportWriter> {
        let import = locked(&self.total).import.clone();
        import_writer(&self.name, import, self.is_dry_run)
    }

    pub fn add(&self, imported: ImportedJson) {
        locked(&self.total).add(&self.name, imported);
    }

    /// The sum of all that was added.
    pub fn total(&self) -> ImportedJson {
        locked(&self.total).clone()
    }
}

/// A document that came by mail.
pub enum MailedDocument {
    /// An attachment, parsed and with its bytes.
    File(DocumentFile, Vec<u8>),
    /// The mail's own text.
    Body(DocumentContent),
}

/// Parses an attachment in the sandbox. Returns `None` unless it is a PDF or an invoice.
///
/// # Errors
/// Fails if the sandbox can't run. No file causes an error by its content.
pub async fn parse_attachment(name: String, bytes: Vec<u8>) -> Reply<Option<MailedDocument>> {
    let parse = move || match document::read(&bytes, &name) {
        Ok(document) => Ok(document.map(|document| MailedDocument::File(document, bytes))),
        Err(stopped) => Err(Failure::from_stopped_reader(stopped, &safe_name(&name))),
    };
    blocking(parse).await
}

impl MailedDocument {
    /// The values that were extracted from the document.
    pub fn content(&self) -> &DocumentContent {
        let (Self::File(DocumentFile { content, .. }, _) | Self::Body(content)) = self;
        content
    }

    pub fn content_mut(&mut self) -> &mut DocumentContent {
        match self {
            Self::File(DocumentFile { content, .. }, _) | Self::Body(content) => content,
        }
    }

    /// Whether it is a bill or a credit note.
    pub fn is_bill(&self) -> bool {
        self.content().category != Category::Other
    }

    /// A placeholder for a mail that may hold a bill which could not be parsed.
    pub fn unparsed(text: String) -> Self {
        Self::Body(DocumentContent {
            subtype: Some(Subtype::Unread),
            text,
            ..DocumentContent::default()
        })
    }
}

/// Imports a document, unless it is known. While a grant covers documents, it is stored as a
/// waiting document until the user accepts it.
pub async fn import_document(
    api: &Api,
    content: MailedDocument,
    mail: &SourceMail<'_>,
) -> Reply<ImportOutcome> {
    let &SourceMail {
        sender,
        arrived,
        digest,
        shared_digest,
        subject,
        saved,
        ..
    } = mail;
    let import_lock = api.state::<ImportLock>();
    let mut guard = import_lock.0.lock().await;
    let (last_arrival_millis, quota) = &mut *guard;

    let (mut original, mut item, size) = match &content {
        MailedDocument::File(document, _) => (
            document.original.clone(),
            document.to_import_item(),
            document.size_bytes,
        ),
        MailedDocument::Body(body) => {
            // A mail program may save a mail with other line ends.
            let words = body.text.split_whitespace().join(" ");
            let body_fingerprint = document::fingerprint(
                format!("mail {} {shared_digest} {words}", sender.sender).as_bytes(),
            );
            let title = if subject.is_empty() {
                &sender.name
            } else {
                subject
            };
            let mut item = ImportItem::new(
                document::record_path_for(&body_fingerprint),
                body.fields(title),
            );
            item.identity.source_id = Some(format!("sha256:{body_fingerprint}"));
            (body_fingerprint, item, body.text.len() as u64)
        }
    };

    if sender.proven && confirm_saved_copy(api, &item.record, mail).await? {
        mark_seen(api, Some(short_digest(original.as_bytes())), None).await?;
        return Ok(ImportOutcome::Known);
    }

    // Whoever sends a company's file first must not make it theirs, so another confirmed sender's
    // copy is kept too.
    if sender.proven && came_from_other_sender(api, &item.record, &sender.sender).await? {
        original = document::fingerprint(format!("{original} {}", sender.sender).as_bytes());
        item.record = document::record_path_for(&original);
        item.identity.source_id = Some(format!("sha256:{original}"));
    }

    let seen_digest = short_digest(original.as_bytes());
    let record = document::record_path_for(&original);
    if saved.is_none() && was_seen(api, seen_digest).await? {
        return Ok(ImportOutcome::Known);
    }

    let waiting = RecordPath {
        kind: parse_kind(WAITING_DOCUMENT_KIND)?,
        id: record.id.clone(),
    };
    if document_exists(api, &record).await? || document_exists(api, &waiting).await? {
        match saved {
            Some(import) => import.add(ImportedJson {
                records: 1,
                unchanged: 1,
                ..ImportedJson::default()
            }),
            None => mark_seen(api, Some(seen_digest), None).await?,
        }
        return Ok(ImportOutcome::Known);
    }

    let Some(company) = find_company_name(api, sender).await? else {
        return Ok(ImportOutcome::SenderIgnored);
    };

    let claimed_key = mail.claimed_sender().map(quota::claimed_sender_key);
    let confirmed_sender = sender.proven.then_some(sender.sender.as_str());
    let quota_key = confirmed_sender.or(claimed_key.as_deref());
    // Counting reads every document, so it is done again only before a file is rejected.
    if !quota
        .as_ref()
        .is_some_and(|quota| quota.has_capacity_for(quota_key, size))
    {
        let all = listing::load_listing(api).await?;
        let documents = Vec::from_iter(all.documents.iter().flat_map(|listed| {
            let documents = listed.documents.iter();
            documents.map(move |document| (document.clone(), listed.is_trusted))
        }));
        if !quota
            .insert(Quota::from_documents(&documents))
            .has_capacity_for(quota_key, size)
        {
            api.state::<LastQuotaRejection>()
                .0
                .store(api.now().as_millis(), Ordering::Relaxed);
            return Ok(ImportOutcome::OverQuota);
        }
    }

    // A provider gives whole seconds, and the warnings need to know which of two bills came first.
    let millis = arrived.as_millis().min(api.now().as_millis());
    *last_arrival_millis = if millis / 1_000 == *last_arrival_millis / 1_000 {
        millis.max(*last_arrival_millis + 1)
    } else {
        millis
    };

    let mut add_field = |name, value| {
        item.fields.push((
            FieldName::parse(name).expect("these names are plain words"),
            value,
        ))
    };
    add_field("company", Value::text(company));
    add_field("mail_digest", Value::text(format!("{digest:016x}")));
    add_field("received_at", instant(*last_arrival_millis)?);
    if sender.proven {
        add_field("sender", Value::text(&sender.sender));
        if !sender.host.is_empty() {
            add_field("sender_host", Value::text(&sender.host));
        }
    }

    if let Some(claimed) = mail.claimed_sender() {
        add_field("claimed_sender", Value::text(claimed));
    }

    if would_disclose(api, &BTreeSet::from([record.kind])).await? {
        item = ImportItem::new(waiting, item.fields);
    }
    if let Some(quota) = quota {
        quota.add_file(quota_key, size);
    }

    // The file is deleted unless this guard or a record names it.
    let is_dry_run = saved.is_some_and(|import| import.is_dry_run);
    let _file = match &content {
        MailedDocument::File(document, bytes) if !is_dry_run => {
            Some(files::store_file(api, &document.file_name, bytes).await?)
        }
        _ => None,
    };
    let is_new = match saved {
        Some(import) => write_saved_record(api, item, import).await?,
        None => write_record(api, item, Some(seen_digest)).await?,
    };
    Ok(if is_new {
        ImportOutcome::New
    } else {
        ImportOutcome::Known
    })
}

async fn was_seen(api: &Api, digest: u64) -> Reply<bool> {
    Ok(api.load_row::<SeenFiles>().await?.files.contains(&digest))
}

/// Notes the confirmed sender on a document that came before in a saved mail under that sender's
/// name. Returns whether there is such a document.
async fn confirm_saved_copy(api: &Api, record: &RecordPath, mail: &SourceMail<'_>) -> Reply<bool> {
    let id = record.id.to_string();
    let sender = mail.sender.sender.clone();
    let copy = with_index(api, move |index| {
        let paths = [DOCUMENT_KIND, WAITING_DOCUMENT_KIND].map(|kind| format!("{kind}/{id}"));
        paths.into_iter().find(|path| {
            index.field_text(path, "claimed_sender").as_ref() == Some(&sender)
                && index.field_text(path, "sender").is_none()
        })
    });
    let Some(path) = copy.await? else {
        return Ok(false);
    };

    // The provider's time replaces the one that the file stated.
    let mut fields = vec![
        ("sender", Value::text(&mail.sender.sender)),
        ("received_at", instant(mail.arrived.as_millis())?),
    ];
    if !mail.sender.host.is_empty() {
        fields.push(("sender_host", Value::text(&mail.sender.host)));
    }
    set_fields(api, &path, fields).await?;
    Ok(true)
}

fn instant(millis: u64) -> Reply<Value> {
    let moment = i64::try_from(millis)
        .ok()
        .and_then(|millis| Moment::from_micros(millis.checked_mul(1_000)?))
        .ok_or_else(|| internal_failure("clock"))?;
    Ok(Value::Scalar(Scalar::Instant(moment)))
}

/// Turns waiting documents into documents, which the holders of a grant on documents then receive.
/// Returns how many were accepted.
async fn accept_documents(api: Api, request: AcceptDocuments) -> Reply<AcceptedDocumentsJson> {
    let import_lock = api.state::<ImportLock>();
    let mut accepted = 0;
    let _guard = import_lock.0.lock().await;
    for id in request.documents {
        let waiting = parse_record_path(&format!("{WAITING_DOCUMENT_KIND}/{id}"))?;
        let record = parse_record_path(&format!("{DOCUMENT_KIND}/{id}"))?;
        if !document_exists(&api, &waiting).await? {
            continue;
        }

        let fields = api
            .output(command::Get::new(vec![Path::Record(waiting.clone())], None))
            .await?;
        let to_named_value = |field: FieldView| {
            Some((
                FieldName::parse(sender::field_name(&field)).ok()?,
                field.value,
            ))
        };

        // The person may have imported the same file meanwhile, and corrected it.
        if !document_exists(&api, &record).await? {
            write_record(
                &api,
                ImportItem::new(
                    record,
                    fields.into_iter().filter_map(to_named_value).collect(),
                ),
                None,
            )
            .await?;
        }

        api.run(command::Remove {
            path: Path::Record(waiting),
        })
        .await?;
        accepted += 1;
    }
    Ok(AcceptedDocumentsJson { accepted })
}

/// Whether a document with this path is stored.
async fn document_exists(api: &Api, record: &RecordPath) -> Reply<bool> {
    let record = record.to_string();
    with_index(api, move |index| {
        [files::ORIGINAL, "mail_digest"]
            .iter()
            .any(|field| index.field_text(&record, field).is_some())
    })
    .await
}

/// Whether this document came with a mail that was not confirmed as being from `sender`.
async fn came_from_other_sender(api: &Api, record: &RecordPath, sender: &str) -> Reply<bool> {
    let id = record.id.to_string();
    let sender = sender.to_owned();
    with_index(api, move |index| {
        let mut records = [DOCUMENT_KIND, WAITING_DOCUMENT_KIND]
            .into_iter()
            .map(|kind| format!("{kind}/{id}"));
        records.any(|path| {
            index.field_text(&path, "received_at").is_some()
                && index.field_text(&path, "sender").as_ref() != Some(&sender)
        })
    })
    .await
}

/// The register's name for a sender, or `None` if the person removed it from the register.
async fn find_company_name(api: &Api, sender: &Sender) -> Reply<Option<String>> {
    let sources = RegisterSources::load_without_peers(api).await?;
    if is_removed(&sources.books, sender) {
        return Ok(None);
    }

    Ok(Some(
        sources
            .register()
            .find_by_sender(&sender.sender)
            .map_or(&sender.name, |entry| &entry.name)
            .clone(),
    ))
}

/// Writes a record as a part of a file's import, and returns whether it is new.
async fn write_saved_record(api: &Api, item: ImportItem, import: &SavedMailImport) -> Reply<bool> {
    let records = [item].into_iter().collect();
    let writer = ImportWriter {
        origin: import.origin,
        ..import.writer()?
    };
    let imported = writer.write(api, SOURCE, None, records).await?;
    let is_new = imported.new > 0;
    import.add(imported);
    Ok(is_new)
}

/// Writes a record as a part of the mail accounts' import, and returns whether it is new.
async fn write_record(api: &Api, item: ImportItem, seen_digest: Option<u64>) -> Reply<bool> {
    let import = api.load_row::<SeenFiles>().await?.import;
    let imported = import_writer(SOURCE, import, false)?
        .write(api, SOURCE, None, [item].into_iter().collect())
        .await?;
    mailed::record_import(api, imported.import.clone(), mailed::BILLS).await?;
    mark_seen(api, seen_digest, imported.import).await?;
    Ok(imported.new > 0)
}

/// Remembers a file's digest and the id of the mail's import. The oldest digests are dropped.
async fn mark_seen(api: &Api, digest: Option<u64>, import: Option<String>) -> Reply<()> {
    let change = move |seen: &mut SeenFiles| {
        seen.files.extend(digest);
        seen.files
            .drain(..seen.files.len().saturating_sub(SEEN_MAX));
        seen.import = import.or(seen.import.take());
    };
    api.change_row(change).await.map(drop)
}
