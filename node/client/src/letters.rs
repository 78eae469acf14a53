//! Files a company's answer: keeps each file, imports what can be read, and compares it with what
//! was asked.
//!
//! The command line and the page both do this through the control API.

use std::{
    io::{self, Cursor},
    path::Path,
};

use allod_api::{
    AddLetterStep, AnswerContents, AnswerFile, DownloadFile, FILE_STOPPED, ImportFile, ListRecords,
    Proceeding, ReadFields, Request, STORED_FILE_MAX_BYTES, StopCause, Text, UploadFile, safe_name,
};
use allod_formats::import::{
    Member,
    opening::{Inside, Opener},
};
use allod_messages::letters::coverage::covered;
use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped};
use allod_protocol::{
    model::{refusal::Code, value::Type},
    record::files,
};
use axum::body::Bytes;
use data_encoding::BASE64;
use serde::Deserialize;
use serde_json::{Value, json};
use unicode_normalization::UnicodeNormalization;

use crate::{Body, Client, ClientError};

/// How much of a file is searched for answers to the questions.
const SEARCHED_BYTES: usize = 1024 * 1024;
/// The most field names that are noted for one answer.
const THINGS_MAX: usize = 100;
/// Limits of the child process that extracts a file's text. An invalid byte grows to three bytes of
/// output.
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance::fixed(30),
    output_bytes: Allowance::fixed(4 * SEARCHED_BYTES as u64),
    children: 2,
};

pub static WORDS: Job = Job::new("words", LIMITS, send_words);

/// Notes an answer with its files, and those of its reply. Nothing is imported unless the step
/// itself is allowed.
pub async fn file(
    client: &Client,
    proceeding: &Proceeding,
    mut step: AddLetterStep,
    mut files: Vec<(String, Bytes)>,
) -> Result<Value, ClientError> {
    step.id.clone_from(&proceeding.request);
    step.dry_run = true;
    step.found.files = vec![AnswerFile::default(); files.len()];
    client.call(step.to_call().untyped()).await?;
    for (name, record) in proceeding
        .reply(&step.reply)
        .iter()
        .flat_map(|reply| reply.files.iter().zip(&reply.kept))
    {
        files.push((name.clone(), kept(client, record).await?.1.into()));
    }

    let mut filing = Filing {
        client,
        proceeding,
        import: None,
        found: AnswerContents::default(),
        would_leave: false,
        stopped: None,
    };

    for (name, bytes) in files {
        let kept = keep(client, &name, &bytes).await?;
        let before = filing.found.records;
        filing.open(&name, bytes).await?;
        let would_leave = std::mem::take(&mut filing.would_leave);
        let stopped = StopCause::deserialize(json!(filing.stopped.take())).ok();
        let records = filing.found.records - before;
        filing.found.files.push(AnswerFile {
            name,
            kept,
            records,
            would_leave,
            stopped,
        });
    }

    let mut found = filing.found;
    if found.records > 0 || found.files.iter().any(|file| file.would_leave) {
        found.covers.push("copy".to_owned());
    }

    for list in [&mut found.covers, &mut found.things] {
        list.sort();
        list.dedup();
    }

    found.things.truncate(THINGS_MAX);
    client
        .call(step.found(found).dry_run(false).to_call().untyped())
        .await
}

struct Filing<'f> {
    client: &'f Client,
    proceeding: &'f Proceeding,
    /// The files of one answer are one import, and are undone together.
    import: Option<String>,
    found: AnswerContents,
    /// Whether records of the current file were left out because a grant would have disclosed them.
    would_leave: bool,
    /// Why the current file, or one inside it, was given up.
    stopped: Option<Stopped>,
}

impl Filing<'_> {
    /// Reads a file, or each file of an archive.
    async fn open(&mut self, name: &str, bytes: Bytes) -> Result<(), ClientError> {
        let own_name = name.to_owned();
        let file = Cursor::new(bytes.clone());
        let size_bytes = bytes.len() as u64;
        let mut members = match self
            .wait(move || Opener::default().open(&own_name, file, Some(size_bytes), 0))
            .await
        {
            Some(Inside::Archive(members)) => members,
            Some(_) => return self.read(name, bytes).await,
            None => return Ok(()),
        };

        while let Some((Some(member), rest)) = self
            .wait(move || Ok((members.next().transpose()?, members)))
            .await
        {
            members = rest;
            if let Member {
                name,
                content: Ok(bytes),
                ..
            } = member
            {
                self.read(&name, bytes.into()).await?;
            }
        }
        Ok(())
    }

    /// Waits for work in a child process, and records why if it is stopped.
    async fn wait<T: Send + 'static>(
        &mut self,
        work: impl FnOnce() -> Result<T, Stopped> + Send + 'static,
    ) -> Option<T> {
        let outcome = tokio::task::spawn_blocking(work)
            .await
            .unwrap_or(Err(Stopped::Crashed));
        outcome.inspect_err(|why| self.stopped = Some(*why)).ok()
    }

    async fn read(&mut self, name: &str, bytes: Bytes) -> Result<(), ClientError> {
        // Its record would describe the file, and be taken for what the company holds about the
        // person.
        if allod_formats::import::paper::is_pdf(&bytes) {
            return Ok(());
        }

        let start = bytes.slice(..bytes.len().min(SEARCHED_BYTES));
        let searched = move || {
            WORDS
                .run(&(), Cursor::new(&start), Some(start.len() as u64))?
                .bytes(4 * SEARCHED_BYTES)
        };
        let words = self.wait(searched).await.unwrap_or_default();
        self.found
            .covers
            .extend(covered(self.proceeding, &String::from_utf8_lossy(&words)));
        let who = &self.proceeding.who;
        let import = ImportFile::new()
            .name(name)
            .from(who)
            .import(self.import.as_deref());
        let mut imported = self
            .client
            .upload(&import, Body::whole(bytes.clone()))
            .await;

        // A table that only might be payments is kept as the company's own rows, which count in no
        // sum.
        let is_open = |id: &str| id == "node-import-needs-kind" || id == "node-import-unsure";
        if matches!(&imported, Err(ClientError::Answered(error)) if is_open(&error.id)) {
            imported = self
                .client
                .upload(import.kind(kind(who, name)), Body::whole(bytes.clone()))
                .await;
        }

        let imported = match imported {
            // A letter or a picture is an answer too. The person is told that no record came of it.
            Err(ClientError::Answered(error)) if error.code == Code::Invalid => {
                self.would_leave |= error.id == "node-import-would-leave";
                if error.id == FILE_STOPPED {
                    self.stopped = error
                        .facts
                        .get("cause")
                        .and_then(|cause| Stopped::deserialize(cause).ok());
                }
                return Ok(());
            }
            other => other?,
        };
        self.import = imported.import.or(self.import.take());
        self.found.records += imported.records;

        if let Some(first) = imported.brought.first() {
            let listed = self
                .client
                .call(ListRecords::new().prefix(&first.record))
                .await?;
            let names = listed
                .items
                .iter()
                .flat_map(|record| &record.fields)
                .filter(|name| *name != "id");
            self.found
                .things
                .extend(names.map(|name| name.replace(['_', '.'], " ")));
        }
        Ok(())
    }
}

/// Why a file was given up, as the sandbox names it.
pub fn stopped(file: &AnswerFile) -> Option<Stopped> {
    Stopped::deserialize(json!(file.stopped)).ok()
}

fn send_words(parent: &Parent) -> io::Result<()> {
    parent.send(words(&parent.whole_file()?).as_bytes())
}

/// The text of a text file or of a mail. Allod does not read PDFs or pictures.
fn words(start: &[u8]) -> String {
    if start.starts_with(b"%PDF") || start.contains(&0) {
        return String::new();
    }
    match allod_formats::mime::parse(start) {
        Some(mail) if mail.header("MIME-Version").is_some() => allod_formats::mime::text(&mail),
        _ => String::from_utf8_lossy(start).into_owned(),
    }
}

/// A kind for a table that no reader knows. Each company's file gets its own, so that rows with the
/// same id stay apart.
fn kind(who: &str, name: &str) -> String {
    let slug = |text: &str| {
        let ascii = text
            .nfd()
            .filter(char::is_ascii)
            .take(26)
            .collect::<String>()
            .to_lowercase();
        ascii.replace(|letter: char| !letter.is_ascii_alphanumeric(), "_")
    };
    format!(
        "from_{}_{}",
        slug(who),
        slug(
            &Path::new(name)
                .file_stem()
                .unwrap_or_default()
                .to_string_lossy()
        )
    )
}

/// Stores a file as it came, and returns its record. One that is too large is imported, but not
/// kept.
async fn keep(client: &Client, name: &str, bytes: &Bytes) -> Result<String, ClientError> {
    if bytes.len() > STORED_FILE_MAX_BYTES {
        return Ok(String::new());
    }
    Ok(client
        .upload(UploadFile::new(safe_name(name)), Body::whole(bytes.clone()))
        .await?
        .record)
}

/// The bytes of a stored file.
pub async fn original(client: &Client, fingerprint: &str) -> Result<Vec<u8>, ClientError> {
    let mut download = client.download(DownloadFile::new(fingerprint)).await?;
    let mut bytes = Vec::new();
    while let Some(piece) = download.next().await? {
        bytes.extend_from_slice(&piece);
    }
    Ok(bytes)
}

/// The name and the bytes of a file that was kept.
pub async fn kept(client: &Client, record: &str) -> Result<(String, Vec<u8>), ClientError> {
    let fields = client.call(ReadFields::new([record])).await?;
    let text = |name: &str| {
        let field = fields
            .items
            .iter()
            .find(|field| field.path.rsplit('/').next() == Some(name));
        field.map(|field| field.value.as_text())
    };
    let mut bytes = Vec::new();

    if let Some(fingerprint) = text(files::ORIGINAL) {
        bytes = original(client, fingerprint).await?;
    } else {
        // An earlier release kept the file in the record itself.
        let mut parts: Vec<_> = fields
            .items
            .iter()
            .filter(|field| field.r#type == Type::Bytes)
            .collect();
        parts.sort_by_key(|part| &part.path);
        bytes.extend(
            parts
                .iter()
                .flat_map(|part| BASE64.decode(part.value.as_text().as_bytes()))
                .flatten(),
        );
    }
    Ok((safe_name(text("name").unwrap_or_default()), bytes))
}
