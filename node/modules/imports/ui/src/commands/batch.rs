//! Sends the files of one `import` to the node, one after the other, and adds up its answers.

use std::{
    collections::BTreeMap,
    io,
    path::{Path, PathBuf},
    sync::{
        Arc, OnceLock,
        atomic::{AtomicU64, Ordering},
    },
};

use allod_api::{
    FILE_STOPPED, IMPORT_CONTRADICTS, IMPORT_MAY_REPEAT, ImportFile, ImportedFileJson,
    ImportedFileState, ImportedJson, Request,
    file_format::Format,
    table::{Topic, Understood},
};
use allod_cli::terminal::{
    CliError, CliResult, ExplainError, Session,
    error::AtPath,
    progress::with_progress,
    prompt, response,
    screen::{
        eprint_line_unless_json, eprint_message, eprint_unless_json, is_json, join_with_hint, lang,
    },
};
use allod_client::Body;
use allod_formats::{
    files::{Content, InputFile},
    import::LooksLike,
};
use allod_messages::plain;
use allod_protocol::model::refusal::Code;
use allod_runtime::failure::Failure;
use clap::Args;
use futures::stream;
use http_body_util::{BodyExt, StreamBody};
use hyper::body::Frame;
use tokio::{fs::File, io::AsyncReadExt};

use super::{queue::FileQueue, table_map};
use crate::{mail_upload::MailUpload, wording::UNSURE};

/// The largest file that the node accepts.
const FILE_MAX_BYTES: u64 = 256 * 1024 * 1024;
/// How much of a file is read and sent at once.
const CHUNK_BYTES: usize = 64 * 1024;
/// The node's refusal of a file that no reader takes.
const UNKNOWN_FORMAT: &str = "node-import-unknown";
/// How many unreadable files in folders and archives are named in text output. JSON lists all.
const LEFT_OUT_SHOWN: u64 = 20;

/// The files of one command.
pub struct ImportBatch<'c> {
    session: &'c Session,
    args: &'c ImportArgs,
    /// The files with held-back values, by position and name, each with the person's answers.
    held_back: BTreeMap<(usize, String), Answers>,
}

/// The result of importing all files.
pub struct BatchOutcome {
    /// The sum of the node's answers. It is `None` if no file was read.
    pub totals: Option<ImportedJson>,
    /// The first failure that makes the command fail.
    pub first_failure: Option<CliError>,
}

/// The failures of the files so far.
#[derive(Default)]
struct Failures {
    /// The first one that makes the command fail.
    first_fatal: Option<CliError>,
    /// The first table that may hold payments. It fails the command only if no file was read.
    first_unsure: Option<CliError>,
    /// How many files in folders and archives have an unknown format.
    left_out: u64,
}

/// Why a file is sent.
#[derive(Clone, Copy)]
enum Attempt<'m> {
    /// For the first time, as the options say.
    First,
    /// To see how this map reads it.
    Preview(&'m str),
    /// With the person's answers.
    Answered(&'m Answers),
}

/// What the person has said about one file.
#[derive(Clone, Default)]
struct Answers {
    /// The map that was confirmed.
    map: Option<String>,
    /// Whether what others have may change.
    yes: bool,
    /// Whether known values may be replaced.
    replace: bool,
    same_payments: Option<bool>,
}

impl<'c> ImportBatch<'c> {
    pub const fn new(session: &'c Session, args: &'c ImportArgs) -> Self {
        Self {
            session,
            args,
            held_back: BTreeMap::new(),
        }
    }

    /// Imports all files. A file that fails does not stop the others, unless the node is gone or
    /// locked.
    pub async fn import_all(&mut self) -> CliResult<BatchOutcome> {
        let mut totals = ImportedJson::default();
        let mut failures = Failures::default();
        let mut files = FileQueue::new(&self.args.file);
        let mut mail = MailUpload::new(self.args.dry_run);
        let session = self.session;
        for index in 0.. {
            let Some(file) = files.next().await? else {
                break;
            };
            if let Content::Mail(piece) = &file.content {
                mail.add(&session.client, &file.name, piece, &mut totals.import)
                    .await
                    .explain_error(session)?;
                continue;
            }

            let answer = self
                .import_file(index, &file, totals.import.as_deref())
                .await;
            let is_only_file = file.is_named && self.args.file.len() == 1 && index == 0;
            if is_only_file {
                return Ok(BatchOutcome {
                    totals: Some(answer?),
                    first_failure: None,
                });
            }

            let table = match &answer {
                Ok(answer) => answer.table.clone(),
                Err(error) => table_map::table_from_error(error),
            };
            let (state, records) = match answer {
                Ok(answer) => {
                    let records = answer.records;
                    if !file.is_named && answer.originals.is_none() {
                        eprint_unless_json(msg!(
                            "import-file-read",
                            name = plain(&file.name),
                            count = records
                        ));
                    }
                    totals.add(&file.name, answer);
                    (ImportedFileState::Read, records)
                }
                Err(CliError::Failed(failure))
                    if !matches!(failure.code, Code::NotRunning | Code::Locked) =>
                {
                    self.report_failure(&mut failures, &file, table.as_ref(), *failure);
                    (unread_state(&file), 0)
                }
                Err(error) => return Err(error),
            };

            totals.files.push(ImportedFileJson {
                name: file.name,
                state: state.into(),
                records,
                table,
            });
        }

        let mail = mail.finish(&session.client, &mut totals.import).await;
        if let Some((name, answer)) = mail.explain_error(session)? {
            let records = answer.records;
            totals.add(&name, answer);
            if totals.files.is_empty() && self.args.file.len() == 1 {
                return Ok(BatchOutcome {
                    totals: Some(totals),
                    first_failure: None,
                });
            }

            totals.files.push(ImportedFileJson {
                name,
                state: ImportedFileState::Read.into(),
                records,
                table: None,
            });
        }

        if failures.left_out > LEFT_OUT_SHOWN {
            eprint_unless_json(msg!(
                "import-and-more",
                count = failures.left_out - LEFT_OUT_SHOWN
            ));
        }

        if totals
            .files
            .iter()
            .any(|file| file.state == ImportedFileState::Read)
        {
            Ok(BatchOutcome {
                totals: Some(totals),
                first_failure: failures.first_fatal,
            })
        } else {
            Ok(BatchOutcome {
                totals: None,
                first_failure: failures.first_fatal.or(failures.first_unsure),
            })
        }
    }

    /// Prints why a file was not imported, and adds that to `failures`.
    fn report_failure(
        &self,
        failures: &mut Failures,
        file: &InputFile,
        table: Option<&Understood>,
        failure: allod_cli::terminal::error::Failure,
    ) {
        let name = plain(&file.name);
        let (problem, hint) = failure.message_and_hint(lang());
        if !file.is_named && failure.id == UNKNOWN_FORMAT {
            // Folders and archives usually contain some files of other formats.
            failures.left_out += 1;
            if failures.left_out <= LEFT_OUT_SHOWN {
                eprint_line_unless_json(&format!("{name}: {problem}"));
            }
        } else if failure.id == FILE_STOPPED {
            // This message names the file itself.
            eprint_line_unless_json(&join_with_hint((problem, hint)));
        } else {
            eprint_line_unless_json(&join_with_hint((format!("{name}: {problem}"), hint)));
        }

        let needs_answers = table.is_some_and(|table| self.is_worth_asking(file, table));
        let is_question = [IMPORT_CONTRADICTS, IMPORT_MAY_REPEAT].contains(&&*failure.id);
        let is_fatal = file.is_named || self.args.strict || needs_answers || is_question;
        if is_fatal {
            failures.first_fatal.get_or_insert(failure.into());
        } else if failure.id == UNSURE {
            failures.first_unsure.get_or_insert(failure.into());
        }
    }

    /// Resends the files with held-back values after the person has agreed.
    pub async fn resend_held_back(&self, import: Option<&str>) -> CliResult<Vec<ImportedJson>> {
        let mut answers = Vec::new();
        let mut files = FileQueue::new(&self.args.file);
        for index in 0.. {
            let Some(file) = files.next().await? else {
                break;
            };
            if let Some(given) = self.held_back.get(&(index, file.name.clone())) {
                let agreed = Answers {
                    yes: true,
                    ..given.clone()
                };
                answers.push(self.send(&file, Attempt::Answered(&agreed), import).await?);
            }
        }
        Ok(answers)
    }

    /// An archive may hold many tables of dates and numbers that are not payments. These are listed
    /// without a prompt.
    fn is_worth_asking(&self, file: &InputFile, table: &Understood) -> bool {
        file.is_named || self.args.ask || !table.unsure.contains(&Topic::Kind)
    }

    /// Sends a file, and asks about it if it is a table that the node is not sure of.
    async fn import_file(
        &mut self,
        index: usize,
        file: &InputFile,
        import: Option<&str>,
    ) -> CliResult<ImportedJson> {
        let mut given = Answers {
            yes: self.args.yes,
            ..Answers::default()
        };
        let mut answer = self.send(file, Attempt::First, import).await;
        let table = answer.as_ref().err().and_then(table_map::table_from_error);
        match table.filter(|table| self.is_worth_asking(file, table)) {
            Some(table) if prompt::has_terminal() => {
                let id = if table.unsure.is_empty() {
                    "table-asked"
                } else {
                    "table-unsure"
                };
                eprint_message(msg!(id, file = &file.name));
                let preview = async |map: String| self.preview_with_map(file, map).await;
                given.map = Some(table_map::ask_for_map(table, preview).await?);
                answer = self.send(file, Attempt::Answered(&given), import).await;

                // The person has just seen the rows.
                if !is_json()
                    && let Ok(answer) = &mut answer
                {
                    answer.table = None;
                }
            }
            Some(table) if !is_json() => table_map::print_map_help(&table),
            _ => {}
        }

        if print_if_question(&answer, IMPORT_MAY_REPEAT) {
            given.same_payments = Some(prompt::ask_yes_no("import-same-ask").await?);
            answer = self.send(file, Attempt::Answered(&given), import).await;
        }
        if print_if_question(&answer, IMPORT_CONTRADICTS) {
            if !prompt::ask_yes_no("import-replace-ask").await? {
                return Err(CliError::failed(Code::Declined, "cli-not-confirmed"));
            }
            given.replace = true;
            answer = self.send(file, Attempt::Answered(&given), import).await;
        }

        let answer = answer?;
        if !answer.held_back.is_empty() {
            self.held_back.insert((index, file.name.clone()), given);
        }
        Ok(answer)
    }

    /// Returns how the node reads a table with this map, without importing it.
    async fn preview_with_map(&self, file: &InputFile, map: String) -> CliResult<Understood> {
        match self.send(file, Attempt::Preview(&map), None).await {
            // The node returns a preview as a refusal that carries the table.
            Err(error) => table_map::table_from_error(&error).ok_or(error),
            // A file that is not a table has no rows to show.
            Ok(_) => Ok(Understood {
                map,
                ..Understood::default()
            }),
        }
    }

    /// Builds the request for one file. `import` is the id of the import that the file belongs to.
    fn build_request(
        &self,
        file: &InputFile,
        sending: Attempt<'_>,
        import: Option<&str>,
    ) -> CliResult<ImportFile> {
        let args = self.args;
        let mut request = ImportFile {
            dry_run: args.dry_run,
            me: args.me,
            allow: args.allow.clone(),
            same_payments: args.same_payments,
            ..ImportFile::new()
        };
        let confirmed_map = match sending {
            Attempt::First => {
                request.ask = args.ask;
                request.yes = args.yes;
                None
            }
            Attempt::Preview(map) => {
                request.ask = true;
                request.dry_run = true;
                Some(map)
            }
            Attempt::Answered(given) => {
                request.yes = given.yes;
                request.replace = given.replace;
                request.same_payments = given.same_payments.or(args.same_payments);
                given.map.as_deref()
            }
        };
        let map_from_file = args
            .map
            .as_deref()
            .map(table_map::read_map_file)
            .transpose()?;

        // A map from the person's answers already names the kind.
        let kind = if confirmed_map.is_some() {
            None
        } else {
            args.kind.as_ref()
        };
        let request = request
            .name(&file.name)
            .format(args.format.as_ref())
            .kind(kind)
            .map(confirmed_map.or(map_from_file.as_deref()))
            .about(args.about.as_ref())
            .number(args.number.as_ref())
            .import(import);
        Ok(request)
    }

    /// Sends one file to the node and returns the result.
    async fn send(
        &self,
        file: &InputFile,
        sending: Attempt<'_>,
        import: Option<&str>,
    ) -> CliResult<ImportedJson> {
        let request = self.build_request(file, sending, import)?;

        match &file.content {
            Content::OnDisk(path) => self.upload_from_disk(&request, path).await,
            Content::Unpacked(bytes) | Content::Mail(bytes) => {
                self.upload(&request, Body::from_bytes(bytes.clone())).await
            }
            Content::Stopped(why) => Err(Failure::from_stopped_reader(*why, &file.name).into()),
            Content::LeftOut(format) => Err(CliError::failed(
                Code::Invalid,
                msg!(UNKNOWN_FORMAT, looks_like = format.as_str()),
            )),
        }
    }

    async fn upload(&self, request: &ImportFile, body: Body) -> CliResult<ImportedJson> {
        let call = request.to_call().untyped();
        let answer = self.session.client.upload(call, body).await;
        response::parse(&answer.explain_error(self.session)?)
    }

    /// Streams a file to the node, and shows the progress.
    async fn upload_from_disk(&self, request: &ImportFile, path: &Path) -> CliResult<ImportedJson> {
        let file = File::open(path).await.at_path(path)?;
        let size = file.metadata().await.at_path(path)?.len();
        if size > FILE_MAX_BYTES {
            let message = msg!(
                "cli-file-too-large",
                path = path.display(),
                mebibytes = FILE_MAX_BYTES >> 20
            );
            return Err(CliError::failed(Code::TooLarge, message));
        }

        let progress = Arc::new(UploadProgress::default());
        let call = self.upload(request, streaming_body(file, Arc::clone(&progress)));
        let answer = with_progress(call, &progress.sent_bytes, size).await;

        // A read error aborts the request. Report it as the file's error, since the node is not at
        // fault.
        match progress.read_error.get() {
            Some(error) => Err(CliError::file(path, error)),
            None => answer,
        }
    }
}

/// Prints the refusal with this id if it is the answer, and a terminal can ask about it. Returns
/// whether that is so.
fn print_if_question(answer: &CliResult<ImportedJson>, id: &str) -> bool {
    match answer {
        Err(CliError::Failed(failure)) if failure.id == id && prompt::has_terminal() => {
            let (problem, _) = failure.message_and_hint(lang());
            eprint_line_unless_json(&problem);
            true
        }
        _ => false,
    }
}

/// The state to report for a file that was not imported. A picture is recognised, though not read.
fn unread_state(file: &InputFile) -> ImportedFileState {
    match file.content {
        Content::LeftOut(LooksLike::Picture) => ImportedFileState::Known,
        _ => ImportedFileState::Unknown,
    }
}

/// How much of a file was read, and the error that stopped the reading.
#[derive(Default)]
struct UploadProgress {
    sent_bytes: AtomicU64,
    read_error: OnceLock<io::Error>,
}

/// Makes a request body that reads the file in chunks and updates `progress`.
fn streaming_body(file: File, progress: Arc<UploadProgress>) -> Body {
    let chunks = stream::unfold((file, progress), |(mut file, progress)| async move {
        let mut chunk = vec![0; CHUNK_BYTES];
        match file.read(&mut chunk).await {
            Ok(0) => None,
            Ok(read) => {
                chunk.truncate(read);
                progress
                    .sent_bytes
                    .fetch_add(read as u64, Ordering::Relaxed);
                Some((Ok(Frame::data(chunk.into())), (file, progress)))
            }
            Err(error) => {
                let kind = progress.read_error.get_or_init(|| error).kind();
                Some((Err(kind.into()), (file, progress)))
            }
        }
    });
    Body::Raw(StreamBody::new(chunks).boxed_unsync())
}

#[derive(Args)]
pub struct ImportArgs {
    #[arg(required_unless_present_any = ["undo", "how"])]
    pub file: Vec<PathBuf>,
    #[arg(long)]
    pub me: bool,
    #[arg(long, value_parser = Format::WORDS.to_vec())]
    pub format: Option<String>,
    #[arg(long)]
    pub kind: Option<String>,
    #[arg(long, value_name = "FILE")]
    pub map: Option<PathBuf>,
    #[arg(long, conflicts_with = "undo")]
    pub ask: bool,
    #[arg(long, value_name = "COLUMN")]
    pub about: Option<String>,
    #[arg(long, value_name = "COLUMN", conflicts_with_all = ["about", "undo"])]
    pub number: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with = "undo")]
    pub allow: Vec<String>,
    #[arg(long, value_name = "BOOL", conflicts_with = "undo")]
    pub same_payments: Option<bool>,
    #[arg(long, conflicts_with = "undo")]
    pub how: bool,
    #[arg(long)]
    pub dry_run: bool,
    #[arg(long)]
    pub strict: bool,
    #[arg(long, value_name = "IMPORT")]
    #[arg(conflicts_with_all = ["file", "me", "format", "kind", "dry_run"])]
    pub undo: Option<String>,
    #[arg(long, short)]
    pub yes: bool,
}
