//! The daemon's task that scans the collected folders while the node is unlocked.
//!
//! Anybody can get a file into a downloads folder, so such a file may do less than one that the
//! person names. It replaces and removes no value, adds nothing to a column that is lent, and is
//! never taken as an export of Allod, which could write any record. Its values have a source of
//! their own, so that they change no bill without the person.
//!
//! A file is noted as given up before it is read, and marked as read after its records are durable.
//! If the node stops in between, the file waits for the person, so no file can stop the node at
//! every start.

use std::{
    collections::{HashMap, HashSet},
    fs,
    path::{Path, PathBuf},
    sync::Arc,
    time::{Duration, Instant},
};

use allod_api::{
    CollectWhy, ImportedJson,
    export_layout::is_original,
    file_format::Format,
    table::{TableMap, Topic},
};
use allod_formats::{
    files::{Content, InputFile, InputFiles, Inspected, file_name_of},
    import::{
        self, Budget, EncodedImport, Hints, ImportError, Imported, TableMaps, mail::mbox,
        opening::Opener,
    },
};
use allod_handlers::server::{Api, Reply, rows::short_digest};
use allod_imports::{
    health,
    pairing::Pairing,
    routes::{
        ImportWriter, find_contradiction, is_other_document, strip_origins, undo_import,
        would_disclose,
    },
};
use allod_platform::file::being_written;
use allod_protocol::{
    model::{path::Kind, refusal::Code},
    step::command::{Consent, ImportOrigin},
};
use allod_runtime::{computer::blocking, limits::IMPORT_MAX_BYTES};
use tokio::sync::Notify;

use super::{
    folders::{
        BankFiles, CollectedFolder, CollectedFolders, MARKS_MAX, ReadMark, WAITING_MAX,
        WaitingFile, give_up_reason,
    },
    given_up::UnfinishedFiles,
    scan::{self, ScannedFile},
};
use crate::{
    bills::attachments::SavedMailImport,
    import_writer::import_writer,
    mail::saved::{Repeats, read_saved_mail},
};

/// The most records that one folder adds without the person: thirty years of meter readings.
/// Further files wait for a decision.
const FOLDER_RECORDS_MAX: u64 = 1_000_000;
/// A larger file is no statement that a person has just downloaded: ten years take about 5 MiB.
const STATEMENT_MAX_BYTES: u64 = 16 * 1024 * 1024;
/// The pause between two scans. A file is read once two scans in a row find it unchanged.
const PAUSE: Duration = Duration::from_secs(1);
/// A large folder is scanned less often. The pause is this many times the scan's duration, up to a
/// minute.
const PAUSE_FACTOR: u32 = 200;
const PAUSE_MAX: Duration = Duration::from_mins(1);

/// Wakes the watcher.
#[derive(Default)]
struct ScanSignal(Notify);

/// Starts a scan, after the folders changed or the node was unlocked.
pub fn wake(api: &Api) {
    api.state::<ScanSignal>().0.notify_one();
}

/// What one scan of a folder passes on to the next.
#[derive(Default)]
struct ScanState {
    /// The stamps of the files that need no reading.
    done: HashSet<u64>,
    /// The stamps of the files that the scan found and that were not read yet.
    settling: HashSet<u64>,
    scan_duration: Option<Duration>,
    /// This folder's share of the pause before the next scan.
    pause: Duration,
}

/// Scans the folders until the node stops. Without a folder, and while the node is locked, it only
/// waits for [`wake`].
pub async fn watch_folders(api: Api) {
    let signal = api.state::<ScanSignal>();
    let watching = async {
        let mut states = HashMap::new();
        loop {
            states = scan_folders(&api, states).await;

            let pause: Duration = states.values().map(|state| state.pause).sum();
            let pause = pause.clamp(PAUSE, PAUSE_MAX);
            tokio::select! {
                () = signal.0.notified() => states.clear(),
                () = tokio::time::sleep(pause), if !states.is_empty() => {}
            }
        }
    };
    api.until_stopped(watching).await;
}

/// Scans each folder once. Takes and returns the folders' states, by the fingerprint of their path.
async fn scan_folders(api: &Api, mut previous: HashMap<u64, ScanState>) -> HashMap<u64, ScanState> {
    let CollectedFolders(folders) = api.load_row::<CollectedFolders>().await.unwrap_or_default();

    let mut states = HashMap::new();
    for (path, folder) in folders {
        let id = short_digest(path.as_bytes());
        let previous_state = previous.remove(&id).unwrap_or_default();
        let state = match FolderScan::new(api, path, folder).run(previous_state).await {
            Ok(state) => state,
            Err(failure) => {
                tracing::debug!(id = failure.id, "a collected folder is read again later");
                ScanState {
                    pause: PAUSE_MAX,
                    ..ScanState::default()
                }
            }
        };
        states.insert(id, state);
    }
    states
}

/// What a walk through a folder found.
struct Listing {
    state: ScanState,
    /// The files to read: unchanged since the last scan, and not open for writing.
    ready: Vec<ScannedFile>,
    /// The ids of the marked files that are no longer in the folder.
    missing: HashSet<u64>,
}

/// Walks through a folder, and compares its files with the `previous` scan and with the ids of the
/// `marked` files. It reads the disk, and so may block.
fn list_folder(
    path: &Path,
    home: &Path,
    only: &[BankFiles],
    previous: &ScanState,
    marked: HashSet<u64>,
) -> Listing {
    let started = Instant::now();
    let mut state = ScanState::default();
    let mut ready = Vec::new();
    let mut missing = marked;

    for scanned in scan::list_files(path, home, only) {
        missing.remove(&scanned.name_digest());
        if previous.done.contains(&scanned.stamp) {
            state.done.insert(scanned.stamp);
            continue;
        }

        let is_first_with_stamp = state.settling.insert(scanned.stamp);
        if is_first_with_stamp && previous.settling.contains(&scanned.stamp) {
            ready.push(scanned);
        }
    }

    // Use the faster of the last two scans, since the disk may have been asleep.
    let previous_duration = previous.scan_duration.unwrap_or_default();
    state.pause = started.elapsed().min(previous_duration) * PAUSE_FACTOR;
    state.scan_duration = Some(started.elapsed());

    if !ready.is_empty() {
        let open = being_written(ready.iter().map(|scanned| &*scanned.file.path));
        ready.retain(|scanned| !open.contains(&scanned.file.path));
    }
    Listing {
        state,
        ready,
        missing,
    }
}

/// One scan of one folder.
struct FolderScan<'a> {
    api: &'a Api,
    path: String,
    folder: CollectedFolder,
    /// `folder` as it is in the store.
    saved: CollectedFolder,
    /// The mail from files that hold one message each. These are too many to mark, and are read
    /// together.
    mails: Vec<u8>,
    opener: Opener,
    /// The files of which [`UnfinishedFiles`] has a note.
    unfinished: HashSet<String>,
}

/// What the members of one file share while they are imported. A file that is no archive is its own
/// only member.
struct FileImport {
    budget: Budget,
    /// The id of the import, once a member has been written.
    id: Option<String>,
    /// The import of an earlier version of the file that ended in the middle of a line.
    incomplete_import: Option<String>,
}

impl<'a> FolderScan<'a> {
    fn new(api: &'a Api, path: String, folder: CollectedFolder) -> Self {
        Self {
            api,
            path,
            saved: folder.clone(),
            folder,
            mails: Vec::new(),
            opener: Opener::default(),
            unfinished: HashSet::new(),
        }
    }

    /// Imports the files that are ready, and returns the state for the next scan.
    async fn run(mut self, mut previous: ScanState) -> Reply<ScanState> {
        previous
            .done
            .extend(self.folder.marks.values().map(|mark| mark.stamp));
        for note in UnfinishedFiles::load(self.api).await? {
            if note.folder == self.path {
                previous.done.insert(note.stamp);
                self.unfinished.insert(note.waiting.file);
            }
        }

        let path = PathBuf::from(&self.path);
        let home = self.api.home().to_owned();
        let only = self.folder.only.clone();
        let marked = self.folder.marks.keys().copied().collect();
        let Listing {
            mut state,
            ready,
            missing,
        } = blocking(move || Ok(list_folder(&path, &home, &only, &previous, marked))).await?;

        if self.folder.marks.len() >= MARKS_MAX {
            self.folder.marks.retain(|id, _| !missing.contains(id));
        }

        for scanned in ready {
            self.collect_file(&scanned).await?;
            state.done.insert(scanned.stamp);

            let is_still_collected = self.save().await?;
            if !is_still_collected {
                return Ok(ScanState::default());
            }
        }

        let mails = std::mem::take(&mut self.mails);
        self.import_mail(mails).await?;
        self.save().await?;
        Ok(state)
    }

    /// Stores the folder's state if it changed. Returns `false` if the person has removed the
    /// folder meanwhile.
    async fn save(&mut self) -> Reply<bool> {
        if self.folder == self.saved {
            return Ok(true);
        }
        self.saved = self.folder.clone();

        let path = self.path.clone();
        let folder = self.folder.clone();
        let update = move |CollectedFolders(folders): &mut CollectedFolders| {
            if let Some(stored) = folders.get_mut(&path) {
                // The person may have added a bank during the scan.
                let only = std::mem::take(&mut stored.only);
                *stored = CollectedFolder { only, ..folder };
            }
        };
        let CollectedFolders(before) = self.api.change_row(update).await?;
        Ok(before.contains_key(&self.path))
    }

    /// Inspects a new or changed file, and imports it if Allod can use it.
    async fn collect_file(&mut self, scanned: &ScannedFile) -> Reply<()> {
        if !self.is_wanted(scanned).await? {
            return Ok(());
        }

        let Inspection {
            mark,
            earlier_mark,
            inspected,
        } = self.inspect(scanned).await?;

        let path = &scanned.file.path;
        let relative_path = path.strip_prefix(&self.path).unwrap_or(path);
        let file = relative_path.display().to_string();
        self.folder.waiting.retain(|waiting| waiting.file != file);

        // So far the node holds only a small, validated summary of the file. Most files end here,
        // and cost no write.
        let members = match inspected {
            Inspected::One(InputFile {
                content: Content::Mail(mail),
                ..
            }) if mbox::split(&mail).nth(1).is_none() && earlier_mark.is_none() => {
                self.mails.extend(mail);
                if self.mails.len() >= mbox::PIECE_BYTES {
                    let mails = std::mem::take(&mut self.mails);
                    self.import_mail(mails).await?;
                }
                return self.clear_unfinished(&file).await;
            }
            Inspected::One(InputFile {
                content: Content::LeftOut(_),
                ..
            }) => return self.clear_unfinished(&file).await,
            other => other.into_files(),
        };

        // If the node stops during the import, this note keeps it from reading the file again.
        let interrupted = self.waiting_file(&file, &scanned.file.name, CollectWhy::Interrupted);
        self.mark_unfinished(scanned, interrupted).await?;

        let incomplete_import = match earlier_mark {
            Some(earlier) if earlier.size_bytes < scanned.size_bytes => earlier.open_ended_import,
            _ => None,
        };
        let given_up = self
            .import_members(scanned, &file, members, mark, incomplete_import)
            .await?;
        match given_up {
            Some(given_up) => self.mark_unfinished(scanned, given_up).await,
            None => self.clear_unfinished(&file).await,
        }
    }

    /// Whether the folder is read for this file. If it is read only for some banks, a child process
    /// parses the file to tell. A table that leaves a question open is wanted if its name is like a
    /// statement's, so that the person hears of it.
    async fn is_wanted(&self, scanned: &ScannedFile) -> Reply<bool> {
        if self.folder.only.is_empty() {
            return Ok(true);
        }
        if scanned.size_bytes > STATEMENT_MAX_BYTES {
            return Ok(false);
        }
        let Some(bytes) = read_if_unchanged(scanned.clone(), scanned.file.path.clone()).await?
        else {
            return Ok(false);
        };

        let home = self.api.home().to_owned();
        let banks = self.folder.only.clone();
        let name = scanned.file.name.clone();
        blocking(move || {
            Ok(match parse_file(&home, &name, bytes, &banks) {
                Ok(file) => banks.iter().any(|bank| bank.includes(&name, &file.parsed)),
                Err(ImportError::Unsure(_)) => banks.iter().any(|bank| bank.has_name_like(&name)),
                Err(_) => false,
            })
        })
        .await
    }

    /// Finds out what a file holds. If it only grew since it was read, this looks at the new part.
    async fn inspect(&self, scanned: &ScannedFile) -> Reply<Inspection> {
        let stored_mark = self.folder.marks.get(&scanned.name_digest()).cloned();
        let scanned = scanned.clone();
        let opener = self.opener.clone();

        blocking(move || {
            let earlier_mark = stored_mark.filter(|mark| scanned.continues(mark));
            let start = earlier_mark.as_ref().map_or(0, |mark| mark.size_bytes);
            let new_part = start..scanned.size_bytes;
            Ok(Inspection {
                mark: scanned.to_mark(),
                earlier_mark,
                inspected: scanned
                    .file
                    .inspect(&opener, &Arc::default(), Some(new_part)),
            })
        })
        .await
    }

    /// Imports a file, or the files in an archive, and marks it as read. If a file was given up,
    /// returns it and sets no mark.
    async fn import_members(
        &mut self,
        scanned: &ScannedFile,
        file: &str,
        mut members: InputFiles,
        mut mark: ReadMark,
        incomplete_import: Option<String>,
    ) -> Reply<Option<WaitingFile>> {
        let mut import = FileImport {
            budget: Budget::for_collected(scanned.size_bytes),
            id: None,
            incomplete_import,
        };
        let mut needs_decision = None;
        let mut given_up = None;

        // Unpacking blocks, so the iterator moves to another thread and back for each member.
        while let (Some(InputFile { name, content, .. }), rest) =
            blocking(move || Ok((members.next(), members))).await?
        {
            members = rest;
            // These belong to an export, which is never collected.
            if is_original(&name) {
                continue;
            }

            let is_whole_file = name == scanned.file.name;
            let bytes = match content {
                Content::Mail(mail) => {
                    self.import_mail(mail).await?;
                    continue;
                }
                Content::Stopped(stopped) => {
                    given_up =
                        Some(self.waiting_file(file, &name, give_up_reason(stopped, &name)?));
                    continue;
                }
                Content::Unpacked(bytes) => bytes,
                Content::OnDisk(path) if scanned.size_bytes <= IMPORT_MAX_BYTES as u64 => {
                    match read_if_unchanged(scanned.clone(), path).await? {
                        Some(bytes) => bytes,
                        None => return Ok(None),
                    }
                }
                _ if is_whole_file => return Ok(None),
                _ => continue,
            };
            let is_open_ended = is_whole_file && !bytes.ends_with(b"\n");

            let reason = match self.import_member(&name, bytes, &mut import).await {
                // One file that the engine refuses must not keep the others waiting.
                Err(failure) if !matches!(failure.code, Code::Locked | Code::Failed) => {
                    Some(CollectWhy::Question)
                }
                outcome => outcome?,
            };
            if let Some(reason) = reason {
                let waiting = self.waiting_file(file, &name, reason);
                if reason.is_given_up() {
                    given_up = Some(waiting);
                } else {
                    needs_decision = Some(waiting);
                }
            }
            mark.open_ended_import = if is_open_ended {
                import.id.clone()
            } else {
                None
            };
        }

        if let Some(waiting) = needs_decision {
            self.folder.waiting.insert(0, waiting);
            self.folder.waiting.truncate(WAITING_MAX);
        }
        if given_up.is_none() {
            self.mark_as_read(scanned, mark);
        }
        Ok(given_up)
    }

    /// Sets a file's mark, unless it has none yet and the folder has no capacity for more.
    fn mark_as_read(&mut self, scanned: &ScannedFile, mark: ReadMark) {
        let marks = &mut self.folder.marks;
        if marks.len() < MARKS_MAX || marks.contains_key(&scanned.name_digest()) {
            marks.insert(scanned.name_digest(), mark);
        }
    }

    /// Builds the entry of a file that waits from now on. `file` is its path within the folder, and
    /// `name` is that of the file itself or of one inside it.
    fn waiting_file(&self, file: &str, name: &str, reason: CollectWhy) -> WaitingFile {
        let name = file_name_of(Path::new(name)).chars().take(255).collect();
        WaitingFile {
            file: file.to_owned(),
            name,
            reason,
            at: self.api.now(),
        }
    }

    /// Notes a file as given up.
    async fn mark_unfinished(&mut self, scanned: &ScannedFile, waiting: WaitingFile) -> Reply<()> {
        self.unfinished.insert(waiting.file.clone());
        UnfinishedFiles::add(self.api, &self.path, scanned.stamp, waiting).await
    }

    /// Removes the note of a file, if it has one.
    async fn clear_unfinished(&mut self, file: &str) -> Reply<()> {
        let Some(file) = self.unfinished.take(file) else {
            return Ok(());
        };

        let folder = self.path.clone();
        UnfinishedFiles::remove_where(self.api, move |note| {
            note.folder == folder && note.waiting.file == file
        })
        .await
    }

    /// Imports what needs no confirmation. Returns the reason if the file waits for the person.
    async fn import_member(
        &mut self,
        name: &str,
        bytes: Vec<u8>,
        import: &mut FileImport,
    ) -> Reply<Option<CollectWhy>> {
        let incomplete_import = import.incomplete_import.take();

        let home = self.api.home().to_owned();
        let file_name = name.to_owned();
        let banks = self.folder.only.clone();
        let outcome = blocking(move || Ok(parse_file(&home, &file_name, bytes, &banks))).await;
        let ParsedFile {
            mut parsed,
            original,
        } = match outcome {
            Ok(Ok(file)) => file,
            Ok(Err(ImportError::Unsure(_))) => return Ok(Some(CollectWhy::Question)),
            Ok(Err(ImportError::Stopped { file, why })) => {
                return give_up_reason(why, &file).map(Some);
            }
            Ok(Err(ImportError::TooManyRecords)) => return Ok(Some(CollectWhy::Output)),
            _ => return Ok(None),
        };

        let _health_lock = health::merge(self.api, name, &mut parsed).await?;
        let Imported {
            format,
            mut records,
            ..
        } = parsed;
        strip_origins(&mut records);

        let kinds = records.kinds();
        let is_forbidden = format == Format::Allod
            || kinds.iter().any(Kind::is_reserved)
            || !records.subjects().is_empty();
        // A downloads folder is full of manuals and tickets, which are not worth storing.
        if is_forbidden || is_other_document(format, &records) {
            return Ok(None);
        }

        let original_bytes = original.as_ref().map_or(0, Vec::len);
        if !self.has_capacity_for(records.len())
            || !import.budget.charge_records(&records)
            || !import.budget.charge_original(original_bytes)
        {
            return Ok(Some(CollectWhy::Output));
        }
        let pairing = Pairing {
            file: name.to_owned(),
            is_collected: true,
            ..Pairing::default()
        };
        let Ok(records) = pairing.apply(self.api, records).await? else {
            return Ok(Some(CollectWhy::Question));
        };
        let contradiction = find_contradiction(self.api, format, &records).await?;
        if contradiction.is_some() {
            return Ok(Some(CollectWhy::Question));
        }

        // Records that a peer would receive are only counted, and wait for the person.
        let dry_run = would_disclose(self.api, &kinds).await?;
        if !dry_run && let Some(incomplete_import) = incomplete_import {
            let undone = undo_import(self.api, incomplete_import, Consent::Missing).await?;
            self.folder.record_count = self.folder.record_count.saturating_sub(undone.removed);
        }

        let writer = ImportWriter {
            origin: ImportOrigin::Collected,
            ..import_writer(name, import.id.clone(), dry_run)?
        };
        let imported = match original {
            Some(original) => {
                writer
                    .write_document(self.api, format, records, &original)
                    .await?
            }
            None => {
                writer
                    .write(self.api, format.as_str(), None, records)
                    .await?
            }
        };
        if !dry_run {
            self.count_import(&imported);
            import.id.clone_from(&imported.import);
        }

        let has_changes = imported.new + imported.changed > 0;
        let needs_consent = !imported.held_back.is_empty() || (dry_run && has_changes);
        Ok(needs_consent.then_some(CollectWhy::Lent))
    }

    fn has_capacity_for(&self, records: usize) -> bool {
        self.folder.record_count.saturating_add(records as u64) <= FOLDER_RECORDS_MAX
    }

    /// Reads the new mails of an [`mbox`] piece.
    async fn import_mail(&mut self, piece: Vec<u8>) -> Reply<()> {
        if piece.is_empty() {
            return Ok(());
        }

        let name = file_name_of(Path::new(&self.path));
        let import = SavedMailImport::new(name, self.folder.mail_import.clone(), false);
        let imported = read_saved_mail(self.api, piece, import, Repeats::Skip).await?;

        self.count_import(&imported);
        self.folder.mail_import = imported.import;
        Ok(())
    }

    /// Adds an import to the folder's statistics.
    fn count_import(&mut self, imported: &ImportedJson) {
        if imported.new + imported.changed > 0 {
            self.folder.record_count += imported.new;
            self.folder.last_import_at = Some(self.api.now());
        }
    }
}

/// The result of a first look at a file.
struct Inspection {
    /// The mark to set once the file has been read.
    mark: ReadMark,
    /// The file's stored mark, if bytes were only appended since.
    earlier_mark: Option<ReadMark>,
    inspected: Inspected,
}

/// The records of a file, before they are checked and written.
struct ParsedFile {
    parsed: EncodedImport,
    /// The bytes of a document, which are stored with its record.
    original: Option<Vec<u8>>,
}

/// Parses a file in a child process, and blocks until that is done. If a table doesn't show the
/// order of day and month, and is named like a statement of one of these `banks`, it is read
/// in that bank's order.
fn parse_file(
    home: &Path,
    name: &str,
    bytes: Vec<u8>,
    banks: &[BankFiles],
) -> Result<ParsedFile, ImportError> {
    let maps = TableMaps::load(home);
    let hints = Hints {
        maps: Some(&maps),
        ..Hints::new(name, None, None)
    };

    let bank = banks.iter().find(|bank| bank.has_name_like(name));
    let days = bank.and_then(|bank| bank.day_order);
    let parsed = match import::confined::read(&bytes, hints) {
        Err(ImportError::Unsure(table)) if table.unsure == [Topic::Days] && days.is_some() => {
            let map = TableMap {
                days,
                ..TableMap::parse(&table.map).unwrap_or_default()
            };
            let map = Some(&map);
            import::confined::read(&bytes, Hints { map, ..hints })?
        }
        outcome => outcome?,
    };

    let original = parsed.format.is_document().then_some(bytes);
    Ok(ParsedFile { parsed, original })
}

/// Reads a file. Returns `None` if that fails, or if the file has changed since it was scanned.
async fn read_if_unchanged(scanned: ScannedFile, path: PathBuf) -> Reply<Option<Vec<u8>>> {
    blocking(move || match fs::read(path) {
        Ok(bytes) if scanned.is_unchanged() => Ok(Some(bytes)),
        _ => Ok(None),
    })
    .await
}
