//! Sends the files of one `import` to the node, one after the other, and adds up its answers.

use std::{
    collections::BTreeMap,
    io,
    path::PathBuf,
    sync::{
        Arc, OnceLock,
        atomic::{AtomicU64, Ordering},
    },
};

use allod_api::{
    FILE_STOPPED, IMPORT_CONTRADICTS, ImportFile, ImportedFileJson, ImportedFileState,
    ImportedJson, Request,
};
use allod_client::{
    Body,
    imports::{
        files::{Content, InputFile},
        survey::send_survey,
    },
};
use allod_core::failure::Failure;
use allod_formats::import::{Format, LooksLike, Topic, Understood};
use allod_messages::{imports::UNSURE, plain};
use allod_protocol::model::refusal::Code;
use clap::Args;
use futures::stream;
use http_body_util::{BodyExt, StreamBody};
use hyper::body::Frame;
use tokio::{fs::File, io::AsyncReadExt};

use super::{queue::FileQueue, table_map};
use crate::terminal::{
    CliError, Done, Explained, Session, answers, asking,
    error::AtPath,
    progress::with_progress,
    screen::{is_json, lang, notice, remark, remark_line, with_try},
};

/// The largest file that the node accepts.
const FILE_MAX_BYTES: u64 = 256 * 1024 * 1024;
/// How much of a file is read and sent at once.
const PIECE_BYTES: usize = 64 * 1024;
/// The node's refusal of a file that no reader takes.
const UNKNOWN: &str = "node-import-unknown";
/// How many unreadable files in folders and archives are named in text output. JSON lists all.
const LEFT_OUT_SHOWN: u64 = 20;

/// The files of one command.
pub struct Batch<'c> {
    session: &'c Session,
    args: &'c ImportArgs,
    /// The files with held-back values, by position and name, each with the map that the person
    /// confirmed.
    held: BTreeMap<(usize, String), Option<String>>,
}

/// Why a file is sent.
#[derive(Clone, Copy)]
enum Sending<'m> {
    /// For the first time, as the options say.
    First,
    /// To see how this map reads it.
    Preview(&'m str),
    /// With the person's answers: the map that was confirmed, whether what others have may change,
    /// and whether known values may be replaced.
    Answered {
        map: Option<&'m str>,
        yes: bool,
        replace: bool,
    },
}

impl<'c> Batch<'c> {
    pub const fn new(session: &'c Session, args: &'c ImportArgs) -> Self {
        Self {
            session,
            args,
            held: BTreeMap::new(),
        }
    }

    /// Imports all files. Returns the totals if any file was read, and the first failure of a file
    /// that the person named.
    pub async fn bring(&mut self) -> Done<(Option<ImportedJson>, Option<CliError>)> {
        let mut all = ImportedJson::default();
        let mut failed = None;
        let mut left_out = 0;
        let mut may_be_payments = None;
        let mut found = FileQueue::behind(&self.args.file);
        for place in 0.. {
            let Some(file) = found.next().await? else {
                break;
            };

            let answer = self.ask_and_send(place, &file, all.import.as_deref()).await;
            if file.is_named && self.args.file.len() == 1 && place == 0 {
                return Ok((Some(answer?), None));
            }

            let name = plain(&file.name);
            let table = answer
                .as_ref()
                .map_or_else(table_map::of_refusal, |answer| answer.table.clone());
            let (state, records) = match answer {
                Ok(answer) => {
                    let records = answer.records;
                    if !file.is_named && answer.originals.is_none() {
                        remark(msg!("import-file-read", name, count = records));
                    }
                    all.add(&file.name, answer);
                    (ImportedFileState::Read, records)
                }
                Err(CliError::Failed(failure))
                    if !matches!(failure.code, Code::NotRunning | Code::Locked) =>
                {
                    let (what, attempt) = failure.two_lines(lang());
                    let is_expected = !file.is_named && failure.id == UNKNOWN;
                    left_out += u64::from(is_expected);
                    if !is_expected {
                        let what = if failure.id == FILE_STOPPED {
                            what
                        } else {
                            format!("{name}: {what}")
                        };
                        remark_line(&with_try((what, attempt)));
                    } else if left_out <= LEFT_OUT_SHOWN {
                        remark_line(&format!("{name}: {what}"));
                    }

                    let waits = table
                        .as_ref()
                        .is_some_and(|table| self.is_worth_asking(&file, table));
                    if file.is_named
                        || self.args.strict
                        || waits
                        || failure.id == IMPORT_CONTRADICTS
                    {
                        failed = failed.or(Some(CliError::Failed(failure)));
                    } else if failure.id == UNSURE {
                        may_be_payments = may_be_payments.or(Some(CliError::Failed(failure)));
                    }

                    let is_known = matches!(file.content, Content::LeftOut(LooksLike::Picture));
                    (
                        if is_known {
                            ImportedFileState::Known
                        } else {
                            ImportedFileState::Unknown
                        },
                        0,
                    )
                }
                Err(ending) => return Err(ending),
            };

            all.files.push(ImportedFileJson {
                name: file.name,
                state: state.into(),
                records,
                table,
            });
        }

        if left_out > LEFT_OUT_SHOWN {
            remark(msg!("import-and-more", count = left_out - LEFT_OUT_SHOWN));
        }

        let all = Some(all).filter(|all| {
            all.files
                .iter()
                .any(|file| file.state == ImportedFileState::Read)
        });
        if all.is_none() {
            failed = failed.or(may_be_payments);
        }
        Ok((all, failed))
    }

    /// Resends the files with held-back values after the person has agreed.
    pub async fn again_with_yes(&self, import: Option<&str>) -> Done<Vec<ImportedJson>> {
        let mut answers = Vec::new();
        let mut found = FileQueue::behind(&self.args.file);
        for place in 0.. {
            let Some(file) = found.next().await? else {
                break;
            };
            if let Some(map) = self.held.get(&(place, file.name.clone())) {
                answers.push(
                    self.send(
                        &file,
                        Sending::Answered {
                            map: map.as_deref(),
                            yes: true,
                            replace: false,
                        },
                        import,
                    )
                    .await?,
                );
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
    async fn ask_and_send(
        &mut self,
        place: usize,
        file: &InputFile,
        import: Option<&str>,
    ) -> Done<ImportedJson> {
        let mut map = None;
        let mut answer = self.send(file, Sending::First, import).await;
        let table = answer.as_ref().err().and_then(table_map::of_refusal);
        match table.filter(|table| self.is_worth_asking(file, table)) {
            Some(table) if asking::has_terminal() => {
                let id = if table.unsure.is_empty() {
                    "table-asked"
                } else {
                    "table-unsure"
                };
                notice(msg!(id, file = &file.name));
                let preview =
                    async |map: String| match self.send(file, Sending::Preview(&map), None).await {
                        Err(ending) => table_map::of_refusal(&ending).ok_or(ending),
                        // A file that is no table has no rows to show.
                        Ok(_) => Ok(Understood {
                            map,
                            ..Understood::default()
                        }),
                    };
                map = Some(table_map::ask(table, preview).await?);

                answer = self
                    .send(
                        file,
                        Sending::Answered {
                            map: map.as_deref(),
                            yes: self.args.yes,
                            replace: false,
                        },
                        import,
                    )
                    .await;

                // The person has just seen the rows.
                if !is_json()
                    && let Ok(answer) = &mut answer
                {
                    answer.table = None;
                }
            }
            Some(table) if !is_json() => table_map::explain(&table),
            _ => {}
        }

        if let Err(CliError::Failed(failure)) = &answer
            && failure.id == IMPORT_CONTRADICTS
            && asking::has_terminal()
        {
            remark_line(&failure.two_lines(lang()).0);
            if !asking::ask_yes_no("import-replace-ask").await? {
                return Err(CliError::failed(Code::Declined, "cli-not-confirmed"));
            }

            answer = self
                .send(
                    file,
                    Sending::Answered {
                        map: map.as_deref(),
                        yes: false,
                        replace: true,
                    },
                    import,
                )
                .await;
        }

        let answer = answer?;
        if !answer.held_back.is_empty() {
            self.held.insert((place, file.name.clone()), map);
        }
        Ok(answer)
    }

    /// Sends one file to the node and returns the result. `import` is the import that the file
    /// belongs to.
    async fn send(
        &self,
        file: &InputFile,
        sending: Sending<'_>,
        import: Option<&str>,
    ) -> Done<ImportedJson> {
        let Self { session, args, .. } = self;
        let (answered, ask, dry_run, yes) = match sending {
            Sending::First => (None, args.ask, args.dry_run, args.yes),
            Sending::Preview(map) => (Some(map), true, true, false),
            Sending::Answered { map, yes, .. } => (map, false, args.dry_run, yes),
        };
        let given = args.map.as_deref().map(table_map::text).transpose()?;
        let replace = matches!(sending, Sending::Answered { replace: true, .. });

        // A map from the person's answers already names the kind.
        let kind = if answered.is_some() {
            None
        } else {
            args.kind.as_ref()
        };
        let request = ImportFile {
            dry_run,
            me: args.me,
            yes,
            ask,
            replace,
            ..ImportFile::new()
        }
        .name(&file.name)
        .format(args.format.as_ref())
        .kind(kind)
        .map(answered.or(given.as_deref()))
        .about(args.about.as_ref())
        .number(args.number.as_ref())
        .import(import);

        let upload = async |body| {
            answers::read(
                &session
                    .client
                    .upload(request.to_call().untyped(), body)
                    .await
                    .explained(session)?,
            )
        };

        let path = match &file.content {
            Content::OnDisk(path) => path,
            Content::Unpacked(bytes) => return upload(Body::whole(bytes.clone())).await,
            Content::Mail(survey) => {
                return send_survey(&session.client, &file.name, survey, import, args.dry_run)
                    .await
                    .explained(session);
            }
            Content::Stopped(why) => return Err(Failure::stopped(*why, &file.name).into()),
            Content::LeftOut(what) => {
                return Err(CliError::failed(
                    Code::Invalid,
                    msg!(UNKNOWN, looks_like = what.as_str()),
                ));
            }
        };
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

        let reading = Arc::new(Reading::default());
        let call = upload(body(file, Arc::clone(&reading)));
        let answer = with_progress(call, &reading.sent, size).await;

        // A read error aborts the request. Report it as the file's error, since the node is not at
        // fault.
        reading
            .failed
            .get()
            .map_or(answer, |error| Err(CliError::file(path, error)))
    }
}

/// How much of a file was read, and the error that stopped the reading.
#[derive(Default)]
struct Reading {
    sent: AtomicU64,
    failed: OnceLock<io::Error>,
}

fn body(file: File, reading: Arc<Reading>) -> Body {
    let pieces = stream::unfold((file, reading), |(mut file, reading)| async move {
        let mut piece = vec![0; PIECE_BYTES];
        match file.read(&mut piece).await {
            Ok(0) => None,
            Ok(read) => {
                piece.truncate(read);
                reading.sent.fetch_add(read as u64, Ordering::Relaxed);
                Some((Ok(Frame::data(piece.into())), (file, reading)))
            }
            Err(error) => {
                let kind = reading.failed.get_or_init(|| error).kind();
                Some((Err(kind.into()), (file, reading)))
            }
        }
    });
    Body::Raw(StreamBody::new(pieces).boxed_unsync())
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
    #[arg(long, conflicts_with = "undo")]
    pub how: bool,
    #[arg(long)]
    pub dry_run: bool,
    #[arg(long)]
    pub strict: bool,
    #[arg(long, value_name = "IMPORT", conflicts_with_all = ["file", "me", "format", "kind", "dry_run"])]
    pub undo: Option<String>,
    #[arg(long, short)]
    pub yes: bool,
}
