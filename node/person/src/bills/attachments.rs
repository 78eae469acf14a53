//! Imports the files of companies' mail as documents, and the mails that are a bill or a notice
//! themselves.
//!
//! The file is stored first, then its record, then the note that it was seen. A crash between any
//! two leaves what the next call completes.

use std::{
    collections::BTreeSet,
    sync::atomic::{AtomicU64, Ordering},
};

use allod_api::{
    AcceptDocuments, AcceptedDocumentsJson, DOCUMENT_KIND, WAITING_DOCUMENT_KIND, safe_name,
};
use allod_app::{
    files,
    imports::{
        mailed,
        routes::{ImportWriter, parse_import_id, would_disclose},
    },
    index::with_index,
    records::sender,
    server::{
        Api, Reply, Routes,
        input::{parse_kind, parse_record_path},
        internal_failure,
        rows::{SingletonRow, short_digest},
    },
};
use allod_core::{computer::blocking, failure::Failure};
use allod_formats::import::{
    mail::Sender,
    paper::{self, Category, Paper, PaperContent, Subtype},
};
use allod_protocol::{
    model::{
        codec::Coded,
        path::{FieldName, Path, RecordPath},
        time::Timestamp,
        value::{Moment, Scalar, Value},
    },
    step::{
        command,
        command::{FieldView, ImportItem},
    },
};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use super::{listing, quota::Quota};
use crate::companies::{mail_senders::is_removed, register::Sources};

/// The source of the values that came by mail.
const SOURCE: &str = "mail";
/// How many files are remembered. They fit in one row, and an older one is still known while its
/// record exists.
const SEEN_MAX: usize = 20_000;

pub fn routes() -> Routes {
    routes!("documents", [accept_documents])
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImportOutcome {
    New,
    /// It was kept before, and may have been removed since.
    Known,
    /// The person said that its sender is not a company.
    NoDocument,
    /// Its sender, or all senders that are not trusted, have stored as much as they may.
    NoRoom,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct SeenFiles {
    /// The files that mail has brought, oldest first.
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
struct LastRefused(AtomicU64);

/// When a mail's file last exceeded the quota.
pub fn last_refused(api: &Api) -> Option<Timestamp> {
    Some(api.state::<LastRefused>().0.load(Ordering::Relaxed))
        .filter(|at| *at > 0)
        .map(Timestamp::from_millis)
}

/// The mail that brings a document.
pub struct Envelope<'m> {
    /// It describes this mail alone, so that `proven` says whether the provider confirmed it.
    pub sender: &'m Sender,
    /// When the provider received it, which the sender can't choose.
    pub arrived: Timestamp,
    pub digest: u64,
    pub subject: &'m str,
}

/// What a mail brings.
pub enum Content {
    File(Paper, Vec<u8>),
    /// Its own words.
    Words(PaperContent),
}

/// Reads a file of a mail in the sandbox. Returns `None` unless it is a PDF or an invoice.
///
/// # Errors
/// Nothing can be parsed now. No file causes an error by its content.
pub async fn read(name: String, bytes: Vec<u8>) -> Reply<Option<Content>> {
    let read = move || match paper::read(&bytes, &name) {
        Ok(paper) => Ok(paper.map(|paper| Content::File(paper, bytes))),
        Err(why) => Err(Failure::from_stopped_reader(why, &safe_name(&name))),
    };
    blocking(read).await
}

impl Content {
    pub fn reading(&mut self) -> &mut PaperContent {
        match self {
            Self::File(
                Paper {
                    content: reading, ..
                },
                _,
            )
            | Self::Words(reading) => reading,
        }
    }

    pub fn is_bill(&self) -> bool {
        let (Self::File(
            Paper {
                content: reading, ..
            },
            _,
        )
        | Self::Words(reading)) = self;
        reading.category != Category::Other
    }

    /// A mail that may hold a bill which could not be read.
    pub fn unread(text: String) -> Self {
        Self::Words(PaperContent {
            subtype: Some(Subtype::Unread),
            text,
            ..PaperContent::default()
        })
    }
}

/// Imports a document, unless it is known. While documents are lent, it waits for the user's
/// approval.
pub async fn import(api: &Api, content: Content, mail: &Envelope<'_>) -> Reply<ImportOutcome> {
    let &Envelope {
        sender,
        arrived,
        digest,
        subject,
    } = mail;
    let turn = api.state::<ImportLock>();
    let mut held = turn.0.lock().await;
    let (last, quota) = &mut *held;
    let (mut original, mut item, size) = match &content {
        Content::File(paper, _) => (
            paper.original.clone(),
            paper.to_import_item(),
            paper.size_bytes,
        ),
        Content::Words(reading) => {
            let own = paper::fingerprint(
                format!("mail {} {digest} {}", sender.sender, reading.text).as_bytes(),
            );
            let title = if subject.is_empty() {
                &sender.name
            } else {
                subject
            };
            let mut item = ImportItem::new(paper::record_path_for(&own), reading.fields(title));
            item.identity.source_id = Some(format!("sha256:{own}"));
            (own, item, reading.text.len() as u64)
        }
    };
    // Whoever sends a company's file first must not make it theirs, so another confirmed sender's
    // copy is kept too.
    if sender.proven && came_from_another(api, &item.record, &sender.sender).await? {
        original = paper::fingerprint(format!("{original} {}", sender.sender).as_bytes());
        item.record = paper::record_path_for(&original);
        item.identity.source_id = Some(format!("sha256:{original}"));
    }
    let mark = short_digest(original.as_bytes());
    let record = paper::record_path_for(&original);
    if api.load_row::<SeenFiles>().await?.files.contains(&mark) {
        return Ok(ImportOutcome::Known);
    }
    let waiting = RecordPath {
        kind: parse_kind(WAITING_DOCUMENT_KIND)?,
        id: record.id.clone(),
    };
    if exists(api, &record).await? || exists(api, &waiting).await? {
        return note(api, Some(mark), None)
            .await
            .map(|()| ImportOutcome::Known);
    }
    let Some(company) = company(api, sender).await? else {
        return Ok(ImportOutcome::NoDocument);
    };
    let from = sender.proven.then_some(sender.sender.as_str());
    // Counting reads every document, so it is done again only before a file is rejected.
    if !quota.as_ref().is_some_and(|quota| quota.fits(from, size)) {
        let debts = listing::read(api, "").await?.into_iter();
        let all = Vec::from_iter(debts.flat_map(|one| {
            one.papers
                .into_iter()
                .map(move |paper| (paper, one.is_trusted))
        }));
        if !quota.insert(Quota::of(&all)).fits(from, size) {
            api.state::<LastRefused>()
                .0
                .store(api.now().as_millis(), Ordering::Relaxed);
            return Ok(ImportOutcome::NoRoom);
        }
    }

    // A provider gives whole seconds, and the warnings need to know which of two bills came first.
    let millis = arrived.as_millis().min(api.now().as_millis());
    *last = if millis / 1_000 == *last / 1_000 {
        millis.max(*last + 1)
    } else {
        millis
    };
    let received = i64::try_from(*last)
        .ok()
        .and_then(|millis| Moment::from_micros(millis.checked_mul(1_000)?));
    let mut add = |name, value| {
        item.fields.push((
            FieldName::parse(name).expect("these names are plain words"),
            value,
        ))
    };
    add("company", Value::text(company));
    add("mail_digest", Value::text(format!("{digest:016x}")));
    add(
        "received_at",
        Value::Scalar(Scalar::Instant(
            received.ok_or_else(|| internal_failure("clock"))?,
        )),
    );
    if sender.proven {
        add("sender", Value::text(&sender.sender));
        if !sender.host.is_empty() {
            add("sender_host", Value::text(&sender.host));
        }
    }
    if would_disclose(api, &BTreeSet::from([record.kind])).await? {
        item = ImportItem::new(waiting, item.fields);
    }
    if let Some(quota) = quota {
        quota.add(from, size);
    }
    // The file is deleted unless this guard or a record names it.
    let _file = match &content {
        Content::File(paper, bytes) => Some(files::store_file(api, &paper.file_name, bytes).await?),
        Content::Words(_) => None,
    };
    Ok(if write(api, item, Some(mark)).await? {
        ImportOutcome::New
    } else {
        ImportOutcome::Known
    })
}

/// Turns the waiting documents into documents, which those who borrow documents then get. Returns
/// how many.
async fn accept_documents(api: Api, request: AcceptDocuments) -> Reply<AcceptedDocumentsJson> {
    let turn = api.state::<ImportLock>();
    let mut accepted = 0;
    let _turn = turn.0.lock().await;
    for id in request.documents {
        let waiting = parse_record_path(&format!("{WAITING_DOCUMENT_KIND}/{id}"))?;
        let record = parse_record_path(&format!("{DOCUMENT_KIND}/{id}"))?;
        if !exists(&api, &waiting).await? {
            continue;
        }

        let fields = api
            .output(command::Get::new(vec![Path::Record(waiting.clone())], None))
            .await?;
        let named = |field: FieldView| {
            Some((
                FieldName::parse(sender::field_name(&field)).ok()?,
                field.value,
            ))
        };

        // The person may have imported the same file meanwhile, and corrected it.
        if !exists(&api, &record).await? {
            write(
                &api,
                ImportItem::new(record, fields.into_iter().filter_map(named).collect()),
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

async fn exists(api: &Api, record: &RecordPath) -> Reply<bool> {
    let record = record.to_string();
    with_index(api, move |index| {
        [files::ORIGINAL, "mail_digest"]
            .iter()
            .any(|field| index.field_text(&record, field).is_some())
    })
    .await
}

/// Whether a mail brought this document, and was not confirmed as this sender's.
async fn came_from_another(api: &Api, record: &RecordPath, sender: &str) -> Reply<bool> {
    let id = record.id.to_string();
    let sender = sender.to_owned();
    with_index(api, move |index| {
        let mut records = [DOCUMENT_KIND, WAITING_DOCUMENT_KIND]
            .into_iter()
            .map(|kind| format!("{kind}/{id}"));
        records.any(|it| {
            index.field_text(&it, "received_at").is_some()
                && index.field_text(&it, "sender").as_ref() != Some(&sender)
        })
    })
    .await
}

/// The register's name of a sender, or `None` if the person took it off the list.
async fn company(api: &Api, sender: &Sender) -> Reply<Option<String>> {
    let sources = Sources::without_peers(api).await?;
    if is_removed(&sources.books, sender) {
        return Ok(None);
    }

    Ok(Some(
        sources
            .join()
            .sender(&sender.sender)
            .map_or(&sender.name, |entry| &entry.name)
            .clone(),
    ))
}

/// Writes a record as a part of the mail's import, and returns whether it is new.
async fn write(api: &Api, item: ImportItem, mark: Option<u64>) -> Reply<bool> {
    let import = api
        .load_row::<SeenFiles>()
        .await?
        .import
        .map(parse_import_id)
        .transpose()?;
    let writing = ImportWriter {
        name: SOURCE.to_owned(),
        import,
        dry_run: false,
        may_change_lent: false,
    };
    let imported = writing
        .write(api, SOURCE, None, [item].into_iter().collect())
        .await?;
    mailed::record_import(api, imported.import.clone(), mailed::BILLS).await?;
    note(api, mark, imported.import).await?;
    Ok(imported.new > 0)
}

async fn note(api: &Api, mark: Option<u64>, import: Option<String>) -> Reply<()> {
    let change = move |seen: &mut SeenFiles| {
        seen.files.extend(mark);
        seen.files
            .drain(..seen.files.len().saturating_sub(SEEN_MAX));
        seen.import = import.or(seen.import.take());
    };
    api.change_row(change).await.map(drop)
}
