//! Files a company's answer: stores each file, imports what can be read, and compares it with what
//! was asked.
//!
//! The command line and the page both do this through the control API.

use std::{
    io::{self, Cursor},
    path::Path,
};

use allod_api::{
    AddLetterStep, AnswerContents, AnswerFile, DownloadFile, FILE_STOPPED, ImportFile,
    ImportedJson, ListRecords, Proceeding, ReadFields, Request, STORED_FILE_MAX_BYTES, StopCause,
    Text, UploadFile, safe_name,
};
use allod_client::{Body, Client, ClientError};
use allod_formats::import::opening::{Opened, Opener};
use allod_household_wording::letters::coverage::covered_questions;
use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped};
use allod_protocol::{model::refusal::Code, record::files};
use axum::body::Bytes;
use serde::Deserialize;
use serde_json::{Value, json};
use unicode_normalization::UnicodeNormalization;

/// How much of a file is searched for answers to the questions.
const SEARCHED_BYTES: usize = 1024 * 1024;
/// The most field names that are noted for one answer.
const FIELD_NAMES_MAX: usize = 100;
/// Limits of the child process that extracts a file's text. An invalid byte grows to three bytes of
/// output.
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance::fixed(30),
    output_bytes: Allowance::fixed(4 * SEARCHED_BYTES as u64),
    children: 2,
};

/// The sandboxed job that extracts the text of a file.
pub static EXTRACT_TEXT: Job = Job::new("words", LIMITS, send_text);

/// Records an answer with its files, and those of its reply. Each file is a name with its bytes.
/// Returns the JSON of the request after this step.
///
/// # Errors
/// The node refuses the step, in which case nothing is imported, or a later request fails.
pub async fn file_answer(
    client: &Client,
    proceeding: &Proceeding,
    mut step: AddLetterStep,
    mut files: Vec<(String, Bytes)>,
) -> Result<Value, ClientError> {
    // A dry run shows whether the step is allowed at all.
    step.id.clone_from(&proceeding.request);
    step.dry_run = true;
    step.found.files = vec![AnswerFile::default(); files.len()];
    client.call(step.to_call().untyped()).await?;

    if let Some(reply) = proceeding.find_reply(&step.reply) {
        for (name, record) in reply.files.iter().zip(&reply.kept) {
            let (_, bytes) = download_answer_file(client, record).await?;
            files.push((name.clone(), bytes.into()));
        }
    }

    let mut filing = AnswerFiler {
        client,
        proceeding,
        import: None,
        found: AnswerContents::default(),
        would_leave: false,
        stopped: None,
    };
    for (name, bytes) in files {
        filing.add_file(name, bytes).await?;
    }

    let mut found = filing.found;
    if found.records > 0 || found.files.iter().any(|file| file.would_leave) {
        found.covers.push("copy".to_owned());
    }

    for list in [&mut found.covers, &mut found.things] {
        list.sort();
        list.dedup();
    }

    found.things.truncate(FIELD_NAMES_MAX);
    client
        .call(step.found(found).dry_run(false).to_call().untyped())
        .await
}

/// Collects what the files of one answer contain.
struct AnswerFiler<'f> {
    client: &'f Client,
    proceeding: &'f Proceeding,
    /// The files of one answer are one import, and are undone together.
    import: Option<String>,
    found: AnswerContents,
    /// Whether records of the current file were left out because a grant would have disclosed them.
    would_leave: bool,
    /// Why the sandbox stopped reading the current file, or one inside it.
    stopped: Option<Stopped>,
}

impl AnswerFiler<'_> {
    /// Stores and reads one file, and adds it to the files that were found.
    async fn add_file(&mut self, name: String, bytes: Bytes) -> Result<(), ClientError> {
        let record = store_file(self.client, &name, &bytes).await?;
        let records_before = self.found.records;
        self.read_file_or_archive(&name, bytes).await?;

        // The sandbox and the API have the same words for the cause.
        let stopped = StopCause::deserialize(json!(self.stopped.take())).ok();
        self.found.files.push(AnswerFile {
            name,
            kept: record,
            records: self.found.records - records_before,
            would_leave: std::mem::take(&mut self.would_leave),
            stopped,
        });
        Ok(())
    }

    /// Reads a file, or each file of an archive.
    async fn read_file_or_archive(&mut self, name: &str, bytes: Bytes) -> Result<(), ClientError> {
        let own_name = name.to_owned();
        let file = Cursor::new(bytes.clone());
        let size_bytes = bytes.len() as u64;
        let open = move || Opener::default().open(&own_name, file, Some(size_bytes), 0);
        let mut members = match self.run_sandboxed(open).await {
            Some(Opened::Archive(members)) => members,
            Some(_) => return self.read_file(name, bytes).await,
            None => return Ok(()),
        };

        // The iterator blocks, so it travels to the blocking thread and back for each member.
        while let Some((Some(member), rest)) = self
            .run_sandboxed(move || Ok((members.next().transpose()?, members)))
            .await
        {
            members = rest;
            if let Ok(bytes) = member.content {
                self.read_file(&member.name, bytes.into()).await?;
            }
        }
        Ok(())
    }

    /// Waits for work in a child process, and records why if it is stopped.
    async fn run_sandboxed<T: Send + 'static>(
        &mut self,
        work: impl FnOnce() -> Result<T, Stopped> + Send + 'static,
    ) -> Option<T> {
        let outcome = tokio::task::spawn_blocking(work)
            .await
            .unwrap_or(Err(Stopped::Crashed));
        outcome.inspect_err(|why| self.stopped = Some(*why)).ok()
    }

    /// Searches one file for answers to the questions of the request, and imports its records.
    async fn read_file(&mut self, name: &str, bytes: Bytes) -> Result<(), ClientError> {
        // Its record would describe the file, and be taken for what the company holds about the
        // person.
        if allod_api::file_format::is_pdf(&bytes) {
            return Ok(());
        }

        self.search_text(&bytes).await;
        let Some(imported) = self.import_records(name, bytes).await? else {
            return Ok(());
        };

        self.import = imported.import.or(self.import.take());
        self.found.records += imported.records;
        if let Some(first) = imported.brought.first() {
            self.add_field_names(&first.record).await?;
        }
        Ok(())
    }

    /// Notes which questions of the request the beginning of this file deals with.
    async fn search_text(&mut self, bytes: &Bytes) {
        let start = bytes.slice(..bytes.len().min(SEARCHED_BYTES));
        let extract = move || {
            EXTRACT_TEXT
                .run(&(), Cursor::new(&start), Some(start.len() as u64))?
                .require_frame(4 * SEARCHED_BYTES)
        };
        let text = self.run_sandboxed(extract).await.unwrap_or_default();

        let questions = covered_questions(self.proceeding, &String::from_utf8_lossy(&text));
        self.found.covers.extend(questions);
    }

    /// Imports a file. Returns `None` if the node can't read records from it.
    async fn import_records(
        &mut self,
        name: &str,
        bytes: Bytes,
    ) -> Result<Option<ImportedJson>, ClientError> {
        let company = &self.proceeding.who;
        let request = ImportFile::new()
            .name(name)
            .from(company)
            .import(self.import.as_deref());
        let mut outcome = self
            .client
            .upload(&request, Body::from_bytes(bytes.clone()))
            .await;

        // A table that only might be payments is stored as the company's own rows, which count in
        // no sum.
        let is_ambiguous = |id: &str| id == "node-import-needs-kind" || id == "node-import-unsure";
        if matches!(&outcome, Err(ClientError::Rejected(error)) if is_ambiguous(&error.id)) {
            let request = request.kind(fallback_kind(company, name));
            outcome = self.client.upload(request, Body::from_bytes(bytes)).await;
        }

        match outcome {
            // A letter or a picture is an answer too. The person learns that no record came of it.
            Err(ClientError::Rejected(error)) if error.code == Code::Invalid => {
                self.would_leave |= error.id == "node-import-would-leave";
                if error.id == FILE_STOPPED {
                    let cause = error.facts.get("cause");
                    self.stopped = cause.and_then(|cause| Stopped::deserialize(cause).ok());
                }
                Ok(None)
            }
            outcome => outcome.map(Some),
        }
    }

    /// Notes the names of the fields that this imported record has.
    async fn add_field_names(&mut self, record: &str) -> Result<(), ClientError> {
        let listing = self.client.call(ListRecords::new().prefix(record)).await?;
        for name in listing.items.iter().flat_map(|record| &record.fields) {
            if name != "id" {
                self.found.things.push(name.replace(['_', '.'], " "));
            }
        }
        Ok(())
    }
}

/// Why reading a file was stopped, in the sandbox's own type.
pub fn stop_cause(file: &AnswerFile) -> Option<Stopped> {
    Stopped::deserialize(json!(file.stopped)).ok()
}

/// Runs in the child process: reads a file from the parent, and sends its text back.
fn send_text(parent: &Parent) -> io::Result<()> {
    parent.send(extract_text(&parent.read_whole_file()?).as_bytes())
}

/// The text of a text file or of a mail. Allod does not read PDFs or pictures.
fn extract_text(start: &[u8]) -> String {
    if start.starts_with(b"%PDF") || start.contains(&0) {
        return String::new();
    }
    match allod_formats::mime::parse(start) {
        Some(mail) if mail.headers().contains("MIME-Version") => {
            allod_formats::mime::readable_text(&mail)
        }
        _ => String::from_utf8_lossy(start).into_owned(),
    }
}

/// A kind for a table that no reader knows. Each company's file gets its own, so that rows with the
/// same id stay apart.
fn fallback_kind(company: &str, file_name: &str) -> String {
    let stem = Path::new(file_name).file_stem().unwrap_or_default();
    format!("from_{}_{}", slug(company), slug(&stem.to_string_lossy()))
}

/// The beginning of a text, in lower-case ASCII letters, digits and underscores.
fn slug(text: &str) -> String {
    let ascii: String = text.nfd().filter(char::is_ascii).take(26).collect();
    ascii
        .to_lowercase()
        .replace(|letter: char| !letter.is_ascii_alphanumeric(), "_")
}

/// Stores a file as it came, and returns its record. One that is too large is not stored, and has
/// an empty record.
async fn store_file(client: &Client, name: &str, bytes: &Bytes) -> Result<String, ClientError> {
    if bytes.len() > STORED_FILE_MAX_BYTES {
        return Ok(String::new());
    }

    let request = UploadFile::new(safe_name(name));
    let stored = client
        .upload(request, Body::from_bytes(bytes.clone()))
        .await?;
    Ok(stored.record)
}

/// Downloads the stored file that has this fingerprint.
///
/// # Errors
/// The node has no such file, or the download breaks off.
pub async fn download_original(client: &Client, fingerprint: &str) -> Result<Vec<u8>, ClientError> {
    let mut download = client.download(DownloadFile::new(fingerprint)).await?;
    let mut bytes = Vec::new();
    while let Some(chunk) = download.next().await? {
        bytes.extend_from_slice(&chunk);
    }
    Ok(bytes)
}

/// Downloads the file that a record of an answer names, and returns its name and its bytes.
///
/// # Errors
/// The node has no such record or file, or the download breaks off.
pub async fn download_answer_file(
    client: &Client,
    record: &str,
) -> Result<(String, Vec<u8>), ClientError> {
    let fields = client.call(ReadFields::new([record])).await?;
    let text_of = |name: &str| {
        let field = fields
            .items
            .iter()
            .find(|field| field.path.rsplit('/').next() == Some(name));
        field.map(|field| field.value.as_text())
    };

    let fingerprint = text_of(files::ORIGINAL).unwrap_or_default();
    let bytes = download_original(client, fingerprint).await?;
    Ok((safe_name(text_of("name").unwrap_or_default()), bytes))
}
